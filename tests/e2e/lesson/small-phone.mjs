// A phone of 360 by 640: no control covers another, and options that need scrolling show that they are there.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { PHONE } from '../support/browser.mjs';
import { LESSONS } from '../support/lessons.mjs';
import { tagged } from '../runner/tags.mjs';

const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

const ROUNDS = read('src/ui/model/challenge/tests/links.txt').trim().split('\n');
const QUESTION_COUNT = 8;

/** Runs in the page: what is wrong with the controls inside `root`, and with those of them that match `option`. */
function flaws(root, option) {
  const INSET_PX = 3;
  const isAt = (it, x, y) => it.contains(document.elementFromPoint(x, y));
  const seenCorners = (it) => {
    const { left, right, top, bottom } = it.getBoundingClientRect();
    return [left + 4 * INSET_PX, right - 4 * INSET_PX].flatMap((x) => [top + INSET_PX, bottom - INSET_PX].filter((y) => isAt(it, x, y))).length;
  };
  const isSignSeen = (sign) => {
    const { right, bottom } = sign.getBoundingClientRect();
    return isAt(sign, right - 30, bottom - 12);
  };
  const found = [];
  const options = [...document.querySelectorAll(option)];
  const hidden = options.filter((it) => seenCorners(it) === 0);
  const hasSign = [...document.querySelectorAll('.option-count')].some(isSignSeen);
  if (hidden.length > 0 && !hasSign) found.push(`nothing shows that “${hidden[0].textContent}” is there`);
  if (hasSign && options.every((it) => seenCorners(it) === 4)) found.push('the sign of more options is shown, but there are none');
  const controls = [...document.querySelectorAll(`${root} button`)].filter((it) => it.checkVisibility({ visibilityProperty: true }));
  for (const control of controls) {
    control.scrollIntoView({ block: 'center' });
    if (seenCorners(control) < 4) found.push(`“${control.textContent}” is covered`);
  }
  return found;
}

const SMALL = { ...PHONE, width: 360, height: 640, calm: true, before: `globalThis.flaws = ${flaws}` };

/** Runs in the page: opens each tool's list at several moments of a round. Gives the flaws, and the longest list's length. */
async function visitLists() {
  const all = (role) => [...document.querySelectorAll(`[data-role=${role}]:not([aria-disabled=true])`)];
  const press = async (control) => {
    control?.click();
    await globalThis.settled();
    // New buttons ignore a finger for a moment.
    for (const animation of document.querySelector('.challenge__buttons').getAnimations({ subtree: true })) animation.finish();
  };
  const isList = (tool) => tool.textContent.endsWith('…');
  const [found, lengths] = [[], [0]];
  const look = async () => {
    for (let index = 0; index < all('tool').filter(isList).length; index++) {
      await press(all('tool').filter(isList)[index]);
      lengths.push(all('target').length);
      const title = document.querySelector('#targets-title').textContent;
      found.push(...globalThis.flaws('.challenge', '[data-role=target]').map((flaw) => `${title} ${flaw}`));
      await press(all('cancel')[0]);
    }
  };
  await look();
  // The first tools send requests, whose messages fill the lists.
  for (const [role, index] of [['tool', 0], ['tool', 1], ['forward', 0]]) {
    await press(all(role)[index]);
    await press(all('target')[0]);
    await look();
  }
  return { found, longest: Math.max(...lengths) };
}

/** The questions with the most text, each with its lesson and title. */
function longestQuestions() {
  const ofLesson = (lesson) => [...read(`lessons/${lesson.id}/en.md`).matchAll(/^## (.*) \{#predict\..*\}\n[^]*?^(?=---|## )/gm)].map(([text, title]) => ({ lesson, title, length: text.length }));
  return LESSONS.flatMap(ofLesson).sort((one, other) => other.length - one.length).slice(0, QUESTION_COUNT);
}

/** Runs in the page: presses Continue until the story ends. Gives the titles of its questions, and the flaws. */
async function walkStory() {
  const find = (selector) => document.querySelector(selector);
  const overlap = (one, other, from, to) => Math.min(one[to], other[to]) - Math.max(one[from], other[from]);
  // Outlines may touch.
  const meet = (one, other) => overlap(one, other, 'left', 'right') > 2 && overlap(one, other, 'top', 'bottom') > 2;
  const boxes = (selector) => [...document.querySelectorAll(selector)].map((it) => it.getBoundingClientRect());
  const [titles, found] = [[], []];
  for (let press = 0; press < 40 && !find('.story__end'); press++) {
    find('.story__onward').click();
    await globalThis.settled();
    // A clicker's key ends what is playing.
    find('[data-playing=true]')?.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true, cancelable: true }));
    await globalThis.fastForward(() => find('[data-role=run][data-playing=false]'), 35_000);
    const title = find('.story__card > .predict h2')?.textContent;
    if (title) {
      titles.push(title);
      found.push(...globalThis.flaws('.story', '.predict .option').map((flaw) => `${title} ${flaw}`));
    }
    const isCovered = (dot) => boxes('.notes > .node__shape').some((callout) => meet(callout, dot));
    if (boxes('.message__shape').some(isCovered)) found.push(`${find('.story__card h2:not([hidden] *)').textContent}: a callout covers a message`);
  }
  return { titles, found };
}

export default {
  'the lists of every round of the challenges can be used': tagged(['slow'], async (visits) => {
    const visit = await visits.visit({ ...SMALL, path: '#/challenges' });
    const [all, lengths] = [[], []];
    for (const [index, hash] of ROUNDS.entries()) {
      await visit.follow(hash);
      await visit.page.locator('[data-role=forward]').waitFor();
      const { found, longest } = await visit.page.evaluate(visitLists);
      all.push(...new Set(found.map((flaw) => `line ${index + 1} of links.txt: ${flaw}`)));
      lengths.push(longest);
    }
    assert.deepEqual(all, []);
    assert.ok(Math.max(...lengths) >= 6, `the longest lists had ${lengths} targets`);
  }),

  'the longest questions show their options, and no callout covers a message': tagged(['slow'], async (visits) => {
    const questions = longestQuestions();
    const lesson = await visits.visit({ ...SMALL, path: '#/challenges' });
    const { page } = lesson;
    const [all, met] = [[], []];
    for (const { id, stories } of new Set(questions.map((it) => it.lesson))) {
      await lesson.follow(`#/lesson/${id}`);
      await page.locator('.story__onward').waitFor();
      const isDone = () => questions.every((it) => it.lesson.id !== id || met.includes(it.title));
      for (let story = 0; story < stories.length && !isDone(); story++) {
        if (story > 0) await page.locator('.tracks button').nth(story).evaluate((it) => it.click());
        await lesson.loaded();
        await lesson.drawn();
        const { titles, found } = await page.evaluate(walkStory);
        met.push(...titles);
        all.push(...found.map((flaw) => `${id}: ${flaw}`));
      }
    }
    assert.deepEqual(all, []);
    assert.ok(met.includes(questions[0].title), `${questions[0].title} is not among ${met}`);
  }),

  async 'repairs stand in a row below the drawing, which keeps its size'(visits) {
    const lesson = await visits.visit({ ...SMALL, path: '#/lesson/raft?play=1' });
    const { page } = lesson;
    // An act of one's own ends the guidance, and with it the larger drawing. This one needs no repair.
    await lesson.request();
    await page.locator('.playground:not(.playground--guided)').waitFor();
    await lesson.drawn();
    const drawing = await page.locator('.stage').boundingBox();
    for (const node of ['node-0', 'node-1', 'node-2', 'node-3']) await lesson.menu(node, 'Crash');
    await lesson.pause();
    assert.equal(await page.locator('.stage .remedy').count(), 0);
    assert.deepEqual(await page.locator('.stage').boundingBox(), drawing);
    assert.deepEqual(await page.evaluate(() => globalThis.flaws('.repairs', '.repairs button')), []);
    await lesson.button('Restart S2').tap();
    await lesson.rendered();
    assert.deepEqual(await page.locator('.repairs button').allTextContents(), ['Restart S1', 'Restart S3', 'Restart S4']);
  },
};
