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

  async 'the link in a guide presents its lecture, which a clicker walks forwards and backwards'(visits) {
    const lesson = await visits.visit({ ...HALL, path: '#/guide/retry' });
    const { page } = lesson;
    const counter = (words) => `[data-role=counter]:text-is("${words}")`;
    await page.getByRole('link', { name: 'Present this lecture' }).click();
    await page.locator('.presenter [data-role=counter]').waitFor();
    await clickUntil(lesson, 'PageDown', counter('Story 1 of 3 · playground'));
    await clickUntil(lesson, 'PageDown', counter('Story 2 of 3 · 1/6'));
    await clickUntil(lesson, 'PageUp', counter('Story 1 of 3 · playground'));
    await click(lesson, 'PageUp');
    assert.equal(await page.innerText('.hall__caption > strong'), 'What you can defend now');
    await clickUntil(lesson, 'PageUp', counter('Story 1 of 3 · 7/8'));
    await page.reload();
    await page.locator(`.presenter ${counter('Story 1 of 3 · 7/8')}`).waitFor();
  },

  async 'a course is presented from lesson to lesson, and says when it is over'(visits) {
    const lesson = await visits.visit({ ...HALL, path: '#/course?s=locks:redlock;retry:jitter&l=locks;retry&v=1' });
    const { page } = lesson;
    await page.getByRole('link', { name: 'Present its stories' }).click();
    await page.locator('[data-role=counter]', { hasText: 'Story 1 of 2' }).waitFor();
    await lesson.reopen(page.url().replace(/.*#/, '#').replace('&lecture', '&card=last&lecture'));
    await page.locator('.hall__lectern').waitFor();
    await clickUntil(lesson, 'PageDown', '[data-role=counter]:has-text("Story 2 of 2")');
    assert.match(page.url(), /lesson\/retry\?story=jitter&lecture=course&course=/);
    await clickUntil(lesson, 'PageDown', '.notice:has-text("the last story of this lecture")');
  },
};
