// A story is walked by Continue alone. It is then played at the fastest speed, where each card must still stay long
// enough to be read. The clock is fast-forwarded, so minutes take seconds.

import assert from 'node:assert/strict';
import { AT_START, LAPTOP, PHONE } from '../support/browser.mjs';
import { tagged } from '../runner/tags.mjs';

const VISITS = { en: { lang: 'en' }, zh: { lang: 'zh', ...PHONE } };
/** The shortest time in which a newcomer can follow an event. */
const SIGHT_MS = 800;

/** The current card and the progress of the story. */
function standing(page) {
  return page.evaluate(() => ({
    id: document.querySelector('.story__step')?.dataset.story,
    reached: document.querySelectorAll('.story__dot--reached').length,
    steps: document.querySelectorAll('.story__dot').length,
    step: Number(document.querySelector('[data-role=run]').dataset.step),
  }));
}

/** Presses Continue until the story is at its end, and returns how it stood at the last card. */
async function walk(lesson) {
  const { page } = lesson;
  let before = await standing(page);
  // The introduction has no dots.
  while (before.steps === 0 || before.reached < before.steps) {
    await lesson.onward();
    const after = await standing(page);
    assert.ok(after.reached > before.reached, `Continue after ${before.id} came to nothing`);
    before = after;
  }
  await lesson.onward();
  await page.locator('.story__end').waitFor();
  return before;
}

/** Runs in the page: replays the run at the fastest speed, and returns the cards in the order of their appearance. */
export async function replay(last) {
  const find = (selector) => document.querySelector(selector);
  const cards = [];
  const observer = new MutationObserver(() => {
    const card = find('.story__step');
    if (!card || card.dataset.story === cards.at(-1)?.id) return;
    cards.push({ id: card.dataset.story, at: Date.now(), text: card.querySelector('.prose').textContent });
  });
  const until = async (what, isThere, ...times) => {
    if (!(await globalThis.fastForward(isThere, ...times))) throw new Error(`${what} did not come after ${cards.map(({ id }) => id)}`);
  };
  const step = () => Number(find('[data-role=run]').dataset.step);
  const speed = () => find('.transport__speed input');
  const setSpeed = (value) => Object.assign(speed(), { value }).dispatchEvent(new InputEvent('input', { bubbles: true }));
  observer.observe(find('.story'), { childList: true, subtree: true });
  find('.timeline__track[role=slider]').dispatchEvent(new KeyboardEvent('keydown', { key: 'Home', bubbles: true, cancelable: true }));
  await until('The start', () => step() === 0 && !find('.story__end'), 1_000);
  setSpeed(speed().max);
  find('.transport__play').click();
  await until('The last step', () => step() >= last.step, 60_000);
  // Only reading is left, and that needs few frames.
  setSpeed(0);
  await until('The last card', () => cards.at(-1)?.id === last.id, 600_000, 2_000);
  observer.disconnect();
  return cards;
}

/** Four words a second. A Chinese word counts as one and a half characters. */
function readingMs(text) {
  const count = (pattern) => text.match(pattern)?.length ?? 0;
  return (count(/[a-z0-9']+/gi) + count(/[\u4e00-\u9fff]/g) / 1.5) * 250;
}

export function assertReadable(cards) {
  assert.ok(cards.length > 1, 'the cards were observed');
  assert.equal(new Set(cards.map(({ id }) => id)).size, cards.length, `a card came twice: ${cards.map(({ id }) => id)}`);
  for (const [k, next] of cards.slice(1).entries()) {
    const { id, at, text } = cards[k];
    assert.ok(next.at - at >= 0.95 * readingMs(text), `${id} stayed for ${next.at - at} of ${readingMs(text)} ms`);
  }
}

export async function eachStory(visits, name, lang) {
  const lesson = await visits.visit({ ...AT_START, ...VISITS[lang], path: `#/lesson/${name}` });
  const { page } = lesson;
  await lesson.unasked();
  await page.locator('.story__onward').waitFor();
  const tracks = await page.locator('.tracks button').count();
  for (let track = 0; track < Math.max(tracks, 1); track++) {
    const choice = page.locator('.tracks button').nth(track);
    if (tracks > 0 && (await choice.isEnabled())) await lesson.using(choice, (it) => it.click());
    assertReadable(await page.evaluate(replay, await walk(lesson)));
    await lesson.pause();
  }
}

/** Runs in the page: keeps in `seen` the longest unbroken time for which each sight was on Raft's stage. */
function watchRaft() {
  const all = (selector) => [...document.querySelectorAll(`.stage ${selector}`)];
  // On a phone a leader's plate has no row for its term, unless a card points at that.
  const term = (node) => Number((node.querySelector('[aria-label]') ?? node).ariaLabel.match(/(?:term|任期) (\d+)/)?.[1]);
  const seen = (globalThis.seen = {});
  const streaks = {};
  let [before_ms, dashed, loser] = [];
  const look = (now_ms) => {
    const leaders = all('[data-role=crowned]').sort((a, b) => term(a) - term(b));
    // A plate is drawn anew when it changes, so it is the node that is kept.
    dashed ??= all('.cell:not(.cell--solid)')[0]?.closest('.node');
    const cell = dashed?.querySelector('.cell');
    if (leaders.length > 1) loser = leaders[0];
    const sights = {
      'a vote is given': all('.message:not(.message--lost) .message__words').some((it) => /^(my vote|投你一票)$/.test(it.textContent)),
      'a cell is dashed': cell && !cell.matches('.cell--solid'),
      'that cell is solid': cell?.matches('.cell--solid'),
      'two servers lead': leaders.length === 2,
      'the loser follows': loser && leaders.length === 1 && leaders[0] !== loser && term(loser) === term(leaders[0]),
    };
    for (const [sight, isThere] of Object.entries(sights)) {
      // A late frame on a busy machine counts no more than it does in the app.
      streaks[sight] = isThere ? (streaks[sight] ?? 0) + Math.min(now_ms - (before_ms ?? now_ms), 50) : 0;
      seen[sight] = Math.max(seen[sight] ?? 0, streaks[sight]);
    }
    before_ms = now_ms;
    requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

async function newcomer(visits, options) {
  const lesson = await visits.visit(options);
  const { page } = lesson;
  const cards = new Set([await lesson.onward()]);
  await page.evaluate(watchRaft);
  for (let press = 0; (await page.locator('.story__end').count()) === 0; press++) {
    assert.ok(press < 20, `the story is stuck after ${[...cards]}`);
    assert.ok(await lesson.inView('.story__onward'), `Continue is in view after ${[...cards]}`);
    cards.add(await lesson.onward());
    assert.ok(await lesson.inView('.stage'), `the stage is in view after ${[...cards]}`);
  }
  await lesson.skip(1_000);
  assert.deepEqual([...cards], ['boot', 'timeout', 'leader', 'write', 'commit', 'crash', 'reelect', 'rivals', 'heal', null]);
  const seen = Object.entries(await page.evaluate(() => globalThis.seen));
  assert.equal(seen.filter(([, ms]) => ms >= SIGHT_MS).length, 5, seen.join('; '));
}

const NEWCOMERS = [
  { lang: 'en', path: 'raft/', device: 'laptop', screen: LAPTOP, tags: [] },
  { lang: 'zh', path: 'zh-CN/raft/', device: 'phone', screen: PHONE, tags: [] },
  { lang: 'zh', path: 'zh-CN/raft/', device: 'laptop', screen: LAPTOP, tags: ['firefox-only'] },
];

export default Object.fromEntries(
  NEWCOMERS.map(({ lang, path, device, screen, tags }) => [
    `a newcomer sees a vote, a commit, two leaders and the loser: ${lang}, ${device}`,
    tagged(tags, (visits) => newcomer(visits, { ...screen, lang, path })),
  ]),
);
