// A lecture by clicker: whole summaries and reasons, and the way from story to story.

import assert from 'node:assert/strict';
import { findings } from './access.mjs';

const HALL = { width: 1280, height: 720, clock: true, calm: true, before: 'Element.prototype.requestFullscreen = async () => {};' };
const STANDS = '[data-role=run][data-playing=false]';

async function click(lesson, key) {
  await lesson.page.keyboard.press(key);
  await lesson.rendered();
  await lesson.skipTo(STANDS);
}

/** Presses a key until a selector of Playwright matches. */
async function clickUntil(lesson, key, selector) {
  for (let press = 0; (await lesson.page.locator(selector).count()) === 0; press++) {
    assert.ok(press < 25, `${key} does not lead to ${selector}`);
    await click(lesson, key);
  }
}

/** Whether all of an element is on the screen, without scrolling within it. */
const isWhole = (page, selector) => page.$eval(selector, (it) => it.scrollHeight <= it.clientHeight + 1 && it.getBoundingClientRect().bottom <= innerHeight);

async function presented(visits, query) {
  const lesson = await visits.visit({ ...HALL, path: `#/lesson/${query}` });
  await lesson.page.keyboard.press('p');
  await lesson.page.locator('.hall__lectern').waitFor();
  return lesson;
}

export default {
  async 'a question keeps its table and only the links in use, and its answer has the reason'(visits) {
    const lesson = await presented(visits, 'raft?story=repair');
    const { page } = lesson;
    await clickUntil(lesson, 'PageDown', '.hall__question');
    assert.ok(await lesson.inView('[data-role=logs] tbody'));
    const idle = page.locator('.link:not(.link--used) .link__wire');
    assert.deepEqual([...new Set(await idle.evaluateAll((all) => all.map((it) => getComputedStyle(it).opacity)))], ['0']);
    await click(lesson, 'PageDown');
    assert.match(await page.innerText('.hall__question [role=status]'), /What happens: no\s+Voters first compare/);
    assert.ok((await isWhole(page, '.hall__question')) && (await lesson.inView('[data-role=logs] tbody')));
    assert.deepEqual(await findings(page), []);
  },

  async 'the longest summaries are shown whole, with a table and without'(visits) {
    for (const story of ['raft', 'members']) {
      const lesson = await presented(visits, `raft?story=${story}&card=last`);
      await clickUntil(lesson, 'PageDown', '.story__end');
      const words = (selector) => lesson.page.locator(`${selector} .prose`).textContent();
      assert.equal(await words('.hall__caption'), await words('.story__end'));
      assert.ok(await isWhole(lesson.page, '.hall__caption'), story);
    }
  },
};
