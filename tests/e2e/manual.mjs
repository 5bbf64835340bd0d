// The site's links into the manual. Press's own tests follow the links within it.

import assert from 'node:assert/strict';
import { findings } from './access.mjs';
import { LAPTOP, PHONE } from './browser.mjs';
import { teacher, toView } from './classroom.mjs';

/** The links of the page for teachers, of Help and of the workshop. */
async function links(page) {
  const shown = () => page.$$eval('[data-role=manual]', (all) => all.map((it) => it.href));
  const ofViews = await shown();
  await toView(page, 'grade');
  ofViews.push(...(await shown()));
  await page.locator('.teach__nav a').first().click();
  await page.getByRole('button', { name: /^(Help|帮助)/ }).click();
  await page.locator('dialog [data-role=manual]').waitFor();
  const first = await shown();
  await page.keyboard.press('Escape');
  await page.evaluate(() => (location.hash = '#/lesson/workshop?task=exactly-once'));
  await page.locator('#tab-brief-functions').click();
  return new Set([...ofViews, ...first, ...(await shown())]);
}

const follow = (tag, options) => async (visits) => {
  const page = await teacher(visits, 'l=retry&v=1', options);
  const addresses = await links(page);
  assert.equal(addresses.size, 7);
  await page.setViewportSize(tag === 'en' ? PHONE : LAPTOP);
  for (const address of addresses) {
    await page.goto(address);
    assert.equal(await page.getAttribute('html', 'lang'), tag, address);
    assert.equal(await page.locator(':target').count(), Number(address.includes('#')), address);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${address} is too wide`);
  }
  assert.deepEqual(await findings(page), []);
};

export default {
  'each link leads to its section, in English on a phone': follow('en', LAPTOP),
  'each link leads to its section, in Chinese and the dark theme': follow('zh-CN', { ...LAPTOP, lang: 'zh', theme: 'dark' }),
};
