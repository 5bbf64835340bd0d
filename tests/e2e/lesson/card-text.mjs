// How a story's card appears: its title first, then each sentence when its event happens. Also its replays.
//
// The option `calm` asks for reduced motion, and `unasked` turns off the story's questions.

import assert from 'node:assert/strict';
import { AT_START, LAPTOP } from '../support/browser.mjs';

const STANDS = '[data-role=run][data-playing=false]';

/**
 * Presses Continue, and returns each state of the story's column until the run stops: `card` is the visible card, and
 * `told` the numbers of its visible sentences, such as '12'.
 */
function sights(page) {
  return page.evaluate(async (stands) => {
    const isShown = (element) => element?.checkVisibility({ visibilityProperty: true });
    const seen = [];
    document.querySelector('.story__onward').click();
    // The first frame looks ahead for a question.
    await globalThis.fastForward(() => false, 50);
    await globalThis.fastForward(() => {
      const card = document.querySelector('.story__step');
      const sentences = [...document.querySelectorAll('.story__step .sentences li')];
      const sight = {
        card: isShown(card?.querySelector('h2')) ? card.dataset.story : null,
        told: sentences.flatMap((sentence, place) => (isShown(sentence) ? [place + 1] : [])).join(''),
      };
      if (JSON.stringify(sight) !== JSON.stringify(seen.at(-1))) seen.push(sight);
      return document.querySelector(stands);
    }, 35_000);
    return seen;
  }, STANDS);
}

/** Plays the card's replay to its end and goes back to the story. Returns both outcomes. */
async function replayWithout(lesson) {
  const { page } = lesson;
  const before = await lesson.status();
  const card = await page.getAttribute('.story__step', 'data-story');
  await page.locator('.story__without').click();
  await page.locator(`.story__step[data-story="without.${card}"]`).waitFor();
  await lesson.skipTo(STANDS);
  const outcomes = await page.locator('.outcomes dd').allInnerTexts();
  assert.equal(new Set([...outcomes, '…', '']).size, 4, `two different outcomes: ${outcomes.join(' | ')}`);
  assert.ok(await lesson.inView('.outcomes'));
  await lesson.button('Back to the story').click();
  await page.locator(`.story__step[data-story="${card}"]`).waitFor();
  assert.deepEqual(await lesson.status(), before);
  assert.equal(await page.locator('.outcomes').count(), 0);
  return outcomes;
}

async function showAgain(lesson) {
  const before = await lesson.status();
  await lesson.page.locator('[data-role=again]').click();
  assert.ok((await lesson.until({ playing: true })).step < before.step);
  await lesson.skipTo(STANDS);
  assert.deepEqual(await lesson.status(), before);
  assert.equal(await lesson.page.locator('.branch').count(), 1, 'nothing branched');
}

const solved = (page) => page.evaluate(() => localStorage.getItem('netsplit.solved.retry'));

async function chargeTwiceFromSetUp(lesson) {
  const { page } = lesson;
  await lesson.show('tasks');
  await page.locator('.task[data-id=charged-twice] .task__fit button').click();
  await page.locator('.task--asked[data-id=charged-twice]').waitFor();
  await lesson.request();
  await lesson.until({ playing: true });
  await page.locator('[data-tool=drop]').click();
  const reply = '[data-pick^=message][aria-label*="→ C1"]';
  await lesson.skipTo(reply);
  // While the tool Drop is chosen, a message waits halfway along its link.
  await lesson.skip(1_000);
  await page.locator(reply).click({ force: true });
  await lesson.skipTo('.task--ended');
  assert.match(await solved(page), /charged-twice/);
}

export default {
  async 'a card plays again and tells its title before its sentences; charging twice solves a task by hand, but not in a replay'(visits) {
    const lesson = await visits.visit({ ...AT_START, ...LAPTOP, path: '#/lesson/retry', calm: true });
    const { page } = lesson;
    await lesson.unasked();
    await lesson.toCard('retry');
    await showAgain(lesson);

    await lesson.toCard('lost-reply');
    const seen = await sights(page);
    assert.deepEqual([...new Set(seen.map(({ card }) => card))], ['known-key']);
    const shown = seen.map((sight) => sight.told);
    assert.deepEqual([shown[0], shown.at(-1)], ['', '123']);
    assert.ok(shown.length > 2, `they do not come all at once: ${shown}`);
    assert.deepEqual(shown, ['', '1', '12', '123'].filter((part) => shown.includes(part)));

    const [withKey, without] = await replayWithout(lesson);
    assert.equal(withKey, 'customer charged 1×');
    assert.match(without, /^customer charged [2-9]×$/);
    assert.equal(await solved(page), null);

    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await lesson.follow('#/lesson/retry?story=lost');
    await chargeTwiceFromSetUp(lesson);
  },
};
