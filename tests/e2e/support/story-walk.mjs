// One walk through the stories of a lesson. The thorough walk measures every card on a laptop, a phone and a projector, in
// both languages, and replays each story for its reading time. The usual one measures each story's longest caption and
// fullest stage: the lesson's native `stage::` tests lay out every card. `NETSPLIT_FIGURES=1` prints what was measured.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { LAPTOP } from './browser.mjs';
import { assertReadable, replay } from '../lesson/cards.mjs';
import { SCREENS, flaws, measure } from '../lesson/legibility.mjs';

/** How much of the screen the drawing takes at the median card, if the lesson has zones. */
const SHARE_MIN = 0.38;
/** A stage counts as fuller than another if it has more than this many times as many texts. */
const FULLER = 1.1;
/** The longest that one press of Continue may play. */
const PRESS_MS_MAX = 35_000;

/** Gives the page `measure`, and disables full screen, in which a window cannot be resized. */
const PREPARE = `globalThis.measure = ${measure}; Element.prototype.requestFullscreen = async () => {};`;

/** Runs in the page: measures the card on this screen in the page's language, in the other one, or in both. */
async function inLanguages({ size, isPresented, languages }) {
  const root = document.documentElement;
  const until = async (what, isThere) => {
    if (!(await globalThis.fastForward(isThere, 5_000))) throw new Error(`${what} did not come.`);
  };
  if (root.classList.contains('presenter') !== isPresented) {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'p', bubbles: true, cancelable: true }));
    await until('The other mode', () => Boolean(document.querySelector('.hall__caption')) === isPresented);
  }
  // The stage learns its size from a frame.
  const stage = document.querySelector('.stage__svg');
  for (let isResized = false; !isResized; ) {
    isResized = innerWidth === size.width && innerHeight === size.height;
    await new Promise((drawn) => {
      const observer = new ResizeObserver(() => drawn(observer.disconnect()));
      observer.observe(stage.parentElement);
    });
  }
  await globalThis.settled();
  const { lang } = root;
  const first = languages === 'other' ? [] : [{ lang, ...globalThis.measure() }];
  if (languages === 'same') return first;
  document.querySelector('[data-role=language]').click();
  await until('The other language', () => root.lang !== lang && document.querySelector('.story__step'));
  return [...first, { lang: root.lang, ...globalThis.measure() }];
}

/** Runs in the page: presses Continue if `isPressed`, waits until the run stops, and returns the state of the story. */
async function standing({ isPressed, isHurried, most_ms }) {
  const find = (selector) => document.querySelector(selector);
  const speed = find('.transport__speed input');
  if (isHurried) Object.assign(speed, { value: speed.max }).dispatchEvent(new InputEvent('input', { bubbles: true }));
  await globalThis.settled();
  if (isPressed) find('.story__onward').click();
  if (!(await globalThis.fastForward(() => find('[data-role=run][data-playing=false]'), most_ms))) throw new Error('The run did not stop.');
  return {
    id: find('.story__step')?.dataset.story,
    dots: document.querySelectorAll('.story__dot--reached').length,
    step: Number(find('[data-role=run]').dataset.step),
    isOver: Boolean(find('.story__end')),
    texts: document.querySelectorAll('.stage__svg text').length,
  };
}

/** The card with the longest caption. */
function wordiest(prose, cards) {
  const length = (card) => prose.split(`{#story.${card}}`)[1]?.split('\n## ')[0].length ?? 0;
  return cards.toSorted((one, other) => length(other) - length(one))[0];
}

/** Plays a lesson's stories, and measures their cards on each screen. */
class Walk {
  /** What was measured: `story`, `card`, `screen`, `zones` and `seen`. */
  rows = [];
  /** Each card begins on the screen of the last one. That saves a resize, and has Continue pressed on each in turn. */
  screens = [...SCREENS];

  constructor(page, isThorough) {
    this.page = page;
    this.isThorough = isThorough;
  }

  async measureCard(card, { zones, cards }) {
    for (const screen of this.screens) {
      const { width, height } = screen.size;
      if (screen !== this.screens[0]) await this.page.setViewportSize({ width, height });
      const one = screen === this.screens[1] ? 'other' : 'same';
      const languages = this.isThorough ? 'both' : one;
      for (const seen of await this.page.evaluate(inLanguages, { ...screen, languages })) this.rows.push({ story: cards[0], card, screen, zones, seen });
    }
    this.screens.unshift(this.screens.pop());
  }

  /** Presses Continue from the start of a story to its end. Each press must lead to the next card that it declares. */
  async story({ cards, zones }, isAlive, prose) {
    const longest = wordiest(prose, cards);
    let fullest = Infinity;
    const stand = (isPressed, here) => this.page.evaluate(standing, { isPressed, isHurried: !this.isThorough && Boolean(here?.id), most_ms: PRESS_MS_MAX });
    let here = isAlive ? {} : await stand(false);
    for (const [place, card] of cards.entries()) {
      // A story that was chosen may stand at its first card already.
      if (place > 0 || !here.id) here = await stand(true, here);
      assert.deepEqual([here.id, here.dots], [card, place + 1], `Continue did not lead to ${card}, but to ${here.id}`);
      // Which stage is the fullest shows only at the end, so each that is clearly fuller than all before it is measured.
      if (this.isThorough || card === longest || here.texts > FULLER * fullest) await this.measureCard(card, { zones, cards });
      fullest = place === 0 ? here.texts : Math.max(fullest, here.texts);
    }
    assert.ok((await stand(true)).isOver, `the story does not end after ${here.id}`);
    return here;
  }
}

function assertLegible(id, rows, isThorough) {
  const told = ({ card, screen, zones, seen }) => flaws(seen, screen, zones).map((flaw) => `${card}, ${screen.name}, ${seen.lang}: ${flaw}`);
  assert.deepEqual(rows.flatMap(told), []);
  for (const screen of SCREENS) {
    const own = rows.filter((row) => row.screen === screen);
    const seen = own.map((row) => row.seen);
    const median = (key) => seen.map((it) => it[key]).sort((a, b) => a - b)[seen.length >> 1];
    const share = median('share');
    // The smallest font size, and the largest number of controls.
    const [letters, controls] = [Math.min(...seen.map((it) => it.letters)), Math.max(...seen.map((it) => it.controls))];
    if (process.env.NETSPLIT_FIGURES) console.log(id, screen.name, { measured: seen.length, share, letters, controls });
    // On a projector a long caption takes its room from the stage. A card about logs or a chart gives them the most room.
    // One story may have a chart below its stage, and the next none.
    const layoutOf = (row) => `${row.story} ${row.seen.isBesidePicture}`;
    for (const layout of new Set(screen.isPresented ? [] : own.map(layoutOf))) {
      const places = new Set(own.filter((row) => layoutOf(row) === layout).map((row) => row.seen.places));
      assert.equal(places.size, 1, `${screen.name}: the stage and Continue stay in their places, and were at ${[...places]}`);
    }

    // The usual walk measures only the hardest cards, so its medians would mean nothing.
    if (!isThorough) continue;
    if (own.every((row) => row.zones)) assert.ok(share >= SHARE_MIN, `${screen.name}: the drawing takes ${share} of the screen`);
    assert.ok(median('letters') >= (screen.lettersMedian ?? 0), `${screen.name}: the median card has letters of ${median('letters')} px`);
    for (const kind of ['node__noun', 'message__words']) assert.ok(seen.some((it) => it.kinds.includes(kind)), `${screen.name}: no ${kind} was seen`);
  }
}

/** Walks every story of a lesson, in one visit. Only the thorough walk plays them at their own speed. */
export async function walkStories(visits, { id, stories }, { isThorough = false } = {}) {
  const lesson = await visits.visit({ ...LAPTOP, path: `#/lesson/${id}`, calm: true, before: PREPARE });
  const { page } = lesson;
  await lesson.unasked();
  await page.locator('.story__onward').waitFor();
  const choices = page.locator('.tracks button');
  assert.equal(Math.max(1, await choices.count()), stories.length, 'the page offers every story');
  const walk = new Walk(page, isThorough);
  const prose = await readFile(new URL(`../../../lessons/${id}/en.md`, import.meta.url), 'utf8');
  for (const [place, story] of stories.entries()) {
    if (place > 0) await choices.nth(place).evaluate((it) => it.click());
    const last = await walk.story(story, place === 0, prose);
    if (!isThorough) continue;
    assertReadable(await page.evaluate(replay, last));
    await lesson.pause();
    // Play lasts until Continue is pressed.
    await page.evaluate(standing, { isPressed: true, most_ms: PRESS_MS_MAX });
  }
  assertLegible(id, walk.rows, isThorough);
}
