// The site's links into the manual, *About*, and *Report a mistake*. Press's own tests follow the links within it.

import assert from 'node:assert/strict';
import { findings } from './access.mjs';
import { LAPTOP, PHONE } from '../support/browser.mjs';
import { teacher, toView } from '../support/classroom.mjs';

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

/** Follows each link on this screen, and checks that its page is in the language `tag`. */
async function followAll(page, tag, screen) {
  const addresses = await links(page);
  assert.equal(addresses.size, 8);
  await page.setViewportSize(screen);
  for (const address of addresses) {
    await page.goto(address);
    assert.equal(await page.getAttribute('html', 'lang'), tag, address);
    assert.equal(await page.locator(':target').count(), Number(address.includes('#')), address);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${address} is too wide`);
  }
  assert.deepEqual(await findings(page), []);
}

/** *Report a mistake* copies a link that opens the same run, and *About* says who wrote the lessons. */
async function reportsMistake(visits) {
  const lesson = await visits.visit({ ...PHONE, path: '#/lesson/retry?story=lost&card=lost-reply' });
  const { page, context } = lesson;
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const report = async () => {
    await (await lesson.unfold('menu')).getByRole('button', { name: 'Report a mistake' }).click();
    await page.getByText('A report with a link to this run is copied').waitFor();
    assert.deepEqual(await findings(page), []);
    return page.evaluate(() => navigator.clipboard.readText());
  };
  const [{ digest }, card] = [await lesson.status(), await page.innerText('.story__step h2')];
  const lines = (await report()).split('\n');
  assert.match(lines.at(-4), /^Netsplit \d/);
  assert.deepEqual(lines.slice(-3, -1), ['Retry', `Card: ${card}`]);
  await lesson.revisit(new URL(lines.at(-1)).hash);
  assert.equal((await lesson.status()).digest, digest);
  await lesson.follow('#/challenges/retry/charged-twice');
  await page.locator('[data-role=tool]').first().click();
  await page.waitForURL(/run=/);
  assert.match(await report(), /#\/challenges\/retry\/charged-twice\?run=\S+$/);
  await lesson.follow('#/');
  await page.getByRole('link', { name: 'About Netsplit' }).click();
  await page.getByText('Language models wrote the program and the lessons').waitFor();
}

export default {
  'a mistake is reported with a link to its run, and About says who wrote the lessons': reportsMistake,

  async 'each link leads to its section, in English on a phone, and in Chinese and the dark theme'(visits) {
    const page = await teacher(visits, 'l=retry&v=1', LAPTOP);
    const editor = page.url();
    await followAll(page, 'en', PHONE);

    await page.evaluate(() => (localStorage.clear(), localStorage.setItem('netsplit.lang', 'zh-CN')));
    await page.setViewportSize(LAPTOP);
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.goto(editor);
    await page.locator('[data-role=package]').waitFor();
    await followAll(page, 'zh-CN', LAPTOP);
  },
};
