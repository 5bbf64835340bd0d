// What a user wrote outlasts a link, a closed dialog and any number of replacements.

import assert from 'node:assert/strict';
import { LAPTOP } from './browser.mjs';

async function withStored(visits, stored, hash) {
  const { page } = await visits.visit({ ...LAPTOP, path: '#/story' });
  await page.evaluate(([stored, hash]) => Object.assign(localStorage, stored) && (location.hash = hash), [stored, hash]);
  return page;
}

export default {
  async "a design comes back after a friend's was changed in its place"(visits) {
    const page = await withStored(visits, { 'netsplit.drafts.design': 'level=1&servers=2&checks=shallow' }, '#/design?level=1&servers=4');
    await page.click('[data-role=start-again]');
    await page.reload();
    await page.getByText('Your other designs (1)').click();
    await page.getByRole('link', { name: 'Open your design for 12 coins' }).click();
    await page.getByText('Won with 12 coins').waitFor();
  },

  async "a brief's form keeps what was typed, also if that is no brief yet"(visits) {
    const page = await withStored(visits, {}, '#/design?write=1');
    await page.fill('[name=story]', '100 % & 更多');
    await page.fill('[name=budget]', 'abc');
    await page.reload();
    assert.deepEqual([await page.inputValue('[name=story]'), await page.inputValue('[name=budget]')], ['100 % & 更多', 'abc']);
    await page.getByRole('button', { name: 'Discard it' }).click();
    assert.equal(await page.inputValue('[name=story]'), '');
  },

  async 'the oldest of many Python drafts stays'(visits) {
    const earlier = Array.from({ length: 12 }, (_, nth) => `# ${nth}`).join('\0');
    const stored = { 'netsplit.workshop.earlier.counter': earlier, 'netsplit.workshop.draft.counter': '# mine' };
    const page = await withStored(visits, stored, '#/lesson/workshop?task=counter');
    await page.locator('[data-role=starter]').dispatchEvent('click');
    await page.locator('[data-role=earlier]').nth(12).waitFor({ state: 'attached' });
  },

  async 'a course whose link a platform may refuse says so'(visits) {
    const page = await withStored(visits, {}, `#/teach?my=2.${'a'.repeat(2000)}&l=retry&v=1`);
    await page.locator('[data-role=long-link]').waitFor();
  },
};
