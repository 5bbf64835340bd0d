// Presenter mode with a clicker (a presentation remote), and restoring a run after the browser discards its tab.

import assert from 'node:assert/strict';
import { AT_START, LAPTOP } from './browser.mjs';

const BLANK = '[data-role=blank]';

async function presented(visits) {
  const lesson = await visits.visit({ ...AT_START, ...LAPTOP, clock: true });
  await lesson.unasked();
  await lesson.toCard('leader');
  await lesson.page.keyboard.press('p');
  await lesson.page.locator('.hall__caption').waitFor();
  return lesson;
}

export default {
  async 'a hidden tab that is discarded without a word keeps its run'(visits) {
    const lesson = await visits.visit(AT_START);
    const { page } = lesson;
    await lesson.menu((await lesson.toLeader()).id, 'Crash');
    await lesson.loaded();
    const { digest } = await lesson.pause();
    await page.evaluate(() => {
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
      // A discarded tab gets no further event, so later writes must not count.
      Storage.prototype.setItem = () => {};
    });
    await page.reload();
    await lesson.until({ digest });
  },

  async 'a clicker goes on after a click on the timeline, a node or the tray, and closes the code'(visits) {
    const lesson = await visits.visit({ ...LAPTOP, clock: true, path: '#/lesson/retry?story=lost&card=known-key&lecture=1' });
    const { page } = lesson;
    await page.locator('.hall__caption strong').waitFor();
    await page.locator('.timeline__track').click({ position: { x: 150, y: 10 } });
    const before = await lesson.status();
    for (let press = 0; press < 3; press++) {
      await page.keyboard.press('PageDown');
      await lesson.skip(500);
    }
    assert.ok((await lesson.status()).step > before.step);
    for (const [open, selector, key] of [
      [() => page.keyboard.press('q'), '.code dialog', 'ArrowRight'],
      [() => page.locator('.stage .node').first().click(), '.menu', 'PageDown'],
      [() => page.keyboard.press('t').then(() => page.locator('.tray [data-list=nodes] button').first().click()), '.tray', 'ArrowRight'],
    ]) {
      await open();
      await page.locator(selector).waitFor();
      await page.keyboard.press(key);
      await page.locator(selector).waitFor({ state: 'detached' });
    }
  },

  async 'presenter mode survives a reload, until it is ended'(visits) {
    const lesson = await presented(visits);
    const { page } = lesson;
    const [before, caption] = [await lesson.status(), await page.innerText('.hall__caption')];
    await page.reload();
    await page.locator('.presenter .hall__caption strong').waitFor();
    assert.deepEqual([await lesson.status(), await page.innerText('.hall__caption')], [before, caption]);
    await page.keyboard.press('p');
    await page.reload();
    await lesson.until({ digest: before.digest });
    await lesson.loaded();
    assert.equal(await page.locator('.presenter').count(), 0);
  },

  async 'while presenting, the dot and B blank the screen, and the key that ends it does nothing else'(visits) {
    const lesson = await presented(visits);
    const { page } = lesson;
    const before = await lesson.status();
    for (const [blank, back] of [['.', '.'], ['b', 'PageDown'], ['B', 'b']]) {
      // The key is held, and repeats.
      for (let repeat = 0; repeat < 4; repeat++) await page.keyboard.down(blank);
      await page.keyboard.up(blank);
      assert.deepEqual(await page.locator(BLANK).boundingBox(), { x: 0, y: 0, ...LAPTOP });
      await page.keyboard.press(back);
      await page.locator(BLANK).waitFor({ state: 'detached' });
      await lesson.skip(500);
      assert.deepEqual(await lesson.status(), before, blank);
    }
  },
};
