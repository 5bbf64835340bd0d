// Presenter mode, driven by a clicker (a presentation remote): questions, summaries, and moving between stories.

import assert from 'node:assert/strict';
import { findings } from '../site/access.mjs';

/** A lecture hall's projector, with reduced motion (`calm`). */
const HALL = { width: 1280, height: 720, calm: true, before: prepareHall };
const SLIDE = '[data-role=slide]';

function prepareHall() {
  Element.prototype.requestFullscreen = async () => {};
  // A press can lead to another story's address. `popstate` fires at once, but the page follows only at `hashchange`.
  addEventListener('popstate', () => {
    globalThis.navigated = new Promise((done) => addEventListener('hashchange', () => done(), { once: true }));
  });
}

/** Presses a key of the clicker, and waits for the navigation and the animation that follow. */
async function click(lesson, key) {
  await lesson.page.keyboard.press(key);
  await lesson.rendered();
  await lesson.page.evaluate(() => globalThis.navigated);
  await lesson.finishAnimation();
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

/** Goes to a lesson, and presents it. */
async function present(lesson, query) {
  await lesson.follow(`#/lesson/${query}`);
  await lesson.page.keyboard.press('p');
  await lesson.page.locator('.hall__lectern').waitFor();
}

async function questionKeepsTable(lesson) {
  const { page } = lesson;
  await clickUntil(lesson, 'PageDown', '.hall__question');
  assert.ok(await lesson.inView('[data-role=logs] tbody'));
  const idle = page.locator('.link .link__wire');
  assert.deepEqual([...new Set(await idle.evaluateAll((all) => all.map((it) => getComputedStyle(it).opacity)))], ['0']);
  await click(lesson, 'PageDown');
  assert.match(await page.innerText('.hall__question .predict__outcome'), /In this run the answer is “no”\.\s+Voters first compare/);
  assert.ok((await isWhole(page, '.hall__question')) && (await lesson.inView('[data-role=logs] tbody')));
  assert.deepEqual(await findings(page), []);
}

async function cardsShowTheirSubjects(lesson) {
  const { page } = lesson;
  const open = async (query) => {
    await lesson.follow(`#/lesson/${query}&lecture=1`);
    await page.locator('.hall__caption li').first().waitFor();
    await lesson.drawn();
  };
  await present(lesson, 'design?card=shop');
  const wires = await page.locator('.link__wire').evaluateAll((all) => all.filter((it) => getComputedStyle(it).opacity === '1').length);
  assert.equal(wires, 9);
  assert.equal(await page.locator('[data-role=chart]').count(), 0);
  await open('clock-sync?card=asked');
  const words = await page.textContent('.stage');
  assert.ok(words.includes('takes 10 ms') && words.includes('takes 70 ms') && !words.includes('clock −'), words);
  await open('retry?story=storm&card=load');
  assert.ok((await page.locator('[data-role=chart] svg').boundingBox()).height > HALL.height / 3);
  assert.deepEqual(await findings(page), []);
}

async function longestSummariesFit(lesson) {
  for (const story of ['raft', 'members']) {
    await present(lesson, `raft?story=${story}&card=last`);
    await clickUntil(lesson, 'PageDown', '.story__end');
    const points = await lesson.page.locator(`${SLIDE} li`).allTextContents();
    assert.equal(points.length, 3);
    assert.deepEqual(points.join(' ').split(/\s+/), (await lesson.page.textContent('.story__end .prose')).trim().split(/\s+/));
    assert.ok((await isWhole(lesson.page, SLIDE)) && !(await lesson.page.isVisible('.stage')), story);
  }
}

export default {
  async "a hall sees a question's table and reason, the longest summaries whole, and a card's links, times or chart"(visits) {
    const lesson = await visits.visit({ ...HALL, path: '#/lesson/raft?story=repair' });
    await lesson.page.keyboard.press('p');
    await lesson.page.locator('.hall__lectern').waitFor();
    await questionKeepsTable(lesson);
    await longestSummariesFit(lesson);
    await cardsShowTheirSubjects(lesson);
  },

  async "a clicker walks a guide's lecture forwards and backwards, and a course's from lesson to lesson until it is over"(visits) {
    const lesson = await visits.visit({ ...HALL, path: '#/guide/retry' });
    const { page } = lesson;
    const counter = (words) => `[data-role=counter]:text-is("${words}")`;
    await page.getByRole('link', { name: 'Present this lecture' }).click();
    await page.locator('.presenter [data-role=counter]').waitFor();
    await clickUntil(lesson, 'PageDown', counter('Story 1 of 3 · playground'));
    await clickUntil(lesson, 'PageDown', counter('Story 2 of 3 · 1/6'));
    await clickUntil(lesson, 'PageUp', counter('Story 1 of 3 · playground'));
    await click(lesson, 'PageUp');
    assert.equal(await page.innerText(`${SLIDE} h2`), 'What you can defend now');
    await clickUntil(lesson, 'PageUp', counter('Story 1 of 3 · 7/8'));
    await page.reload();
    await page.locator(`.presenter ${counter('Story 1 of 3 · 7/8')}`).waitFor();

    await lesson.follow('#/course?s=locks:redlock;retry:jitter&l=locks;retry&v=1');
    await page.getByRole('link', { name: 'Present its stories' }).click();
    await page.locator('[data-role=counter]', { hasText: 'Story 1 of 2' }).waitFor();
    await lesson.follow(page.url().replace(/.*#/, '#').replace('&lecture', '&card=last&lecture'));
    await page.locator('.hall__lectern').waitFor();
    await clickUntil(lesson, 'PageDown', '[data-role=counter]:has-text("Story 2 of 2")');
    assert.match(page.url(), /lesson\/retry\?story=jitter&lecture=course&course=/);
    await clickUntil(lesson, 'PageDown', `${SLIDE}:has-text("End of the lecture")`);
    assert.equal(await page.locator(`${SLIDE} li`).count(), 2);
    await click(lesson, 'PageUp');
    assert.equal(await page.getByText('End of the lecture').count(), 0);

    await lesson.follow('#/teach?own=0a1b&l=retry&v=1');
    await page.getByRole('link', { name: 'Present its stories' }).click();
    await page.locator('[data-role=counter]', { hasText: 'Story 1 of 3' }).waitFor();
  },

  async 'a lecture from the page for teachers opens with its question, and every press of an arrow has an effect at once'(visits) {
    const lesson = await visits.visit({ ...HALL, path: '#/teach' });
    const { page } = lesson;
    await page.getByLabel('Lesson to present').selectOption('paxos');
    await page.getByRole('link', { name: 'Present this lecture' }).click();
    assert.match(await page.innerText(`${SLIDE} h2`), /\?$/);
    assert.deepEqual(await findings(page), []);
    const shown = async () => [await page.innerText('main'), await page.getAttribute('[data-role=run]', 'data-playing')];
    for (let press = 0; !(await page.getByLabel('What followed').getByText('acceptors are left').isVisible()); press++) {
      assert.ok(press < 50, 'the last press of the playground is not reached');
      const before = await shown();
      await page.keyboard.press('ArrowRight');
      await lesson.rendered();
      const after = await shown();
      assert.notDeepEqual(after, before);
      assert.ok(before[1] === 'false' || after[1] === 'false', 'a press ends the animation');
    }
    assert.equal(await page.locator('.playground [data-role=broken]').count(), 0, 'the optional act has the safeguard');
    assert.equal(await page.locator('.playground .btn:visible').count(), 1);
    const { step } = await lesson.status();
    await click(lesson, 'Shift+ArrowLeft');
    assert.equal((await lesson.status()).step, step - 1);
  },
};
