// The playgrounds: a few presses give two outcomes, on every screen.
//
// The option `calm` asks for reduced motion. `findings` lists axe's accessibility violations.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { findings } from '../site/access.mjs';
import { LAPTOP, PHONE } from '../support/browser.mjs';
import { SCREENS, measure } from './legibility.mjs';
import { LESSONS, forEachLesson } from '../support/lessons.mjs';
import { tagged } from '../runner/tags.mjs';

const NEXT = '[data-role=suggestion].btn--primary';
const OUTCOME = '[data-role=outcome]';
const OTHER_SIDE = '[data-role=side]';
const SHOWN_SIDE = '[data-role=shown-side]';
const RESTS = '[data-role=run][data-playing=false]';
/** The longest that a press may play. Three of them take 30 s. */
const PRESS_MS_MAX = 10_000;
/** A laptop has the tools and the whole dock beside the playground's own controls, of which up to four are suggestions. */
const CONTROLS_MAX = { laptop: 33, phone: 17, projector: 18 };
const CHARGES = ['charged once', 'charged twice'];

async function open(visits, path, options = {}) {
  const lesson = await visits.visit({ ...LAPTOP, path, before: 'Element.prototype.requestFullscreen = async () => {};', ...options });
  await lesson.page.locator('[data-role=run]').waitFor();
  return lesson;
}

/** Presses a control, and fast-forwards until the run pauses. */
async function watch(lesson, selector) {
  assert.ok(await lesson.inView(selector), `${selector} is in view`);
  await lesson.page.locator(selector).click();
  await lesson.rendered();
  await lesson.skipTo(RESTS, PRESS_MS_MAX);
}

/** The texts of both sides' outcomes: with the safeguard, then without it. */
async function outcomes(lesson) {
  await lesson.skipTo(OUTCOME);
  return Promise.all([0, 1].map((side) => lesson.page.innerText(`${OUTCOME}[data-side="${side}"]`)));
}

/** Presses each highlighted suggestion, and gives the outcomes. */
export async function follow(lesson, presses = 3) {
  await lesson.page.locator(NEXT).waitFor();
  for (let press = 0; press < presses && (await lesson.page.locator(NEXT).count()) > 0; press++) await watch(lesson, NEXT);
  return outcomes(lesson);
}

async function assertLegible(lesson, screen) {
  await lesson.drawn();
  await lesson.rendered();
  const { overlaps, pins, sentences, controls } = await lesson.page.evaluate(measure);
  assert.deepEqual(overlaps, [], screen.name);
  assert.ok(sentences > 0 && pins.length === sentences, `${screen.name}: pins ${pins} for ${sentences} sentences`);
  assert.ok(controls <= CONTROLS_MAX[screen.name], `${screen.name}: ${controls} controls`);
  await assertWhole(lesson, screen.name);
}

/** The outcome, the account and the other side can all be read at once. */
async function assertWhole(lesson, where) {
  for (const part of [SHOWN_SIDE, '.caused li:last-child', OTHER_SIDE]) assert.ok(await lesson.inView(part), `${where}: ${part}`);
  const hidden = await lesson.page.$eval('.playground__body', (it) => it.scrollHeight - it.clientHeight);
  assert.ok(hidden <= 1, `${where}: ${hidden} px are out of sight`);
}

/** Each side's label and the outcome of the suggested presses, as the native tests recorded them: in English first, then in Chinese. */
function recorded(id, lang) {
  const sides = [...RECORDS[id].matchAll(/^ {2}(\S.*?)( \((good|bad)\))?( \[.*\])?$/gm)].map((line) => line[1]);
  assert.ok(sides.length >= 4, `${id} has too short a record`);
  return lang === 'en' ? sides.slice(0, 2) : sides.slice(2, 4);
}

/** Presses the suggestions on a phone, then checks the other side on each screen. Language and theme vary by lesson. */
async function playsEverywhere(visits, about) {
  const turn = LESSONS.indexOf(about);
  const lang = turn % 3 === 2 ? 'zh' : 'en';
  const lesson = await open(visits, `#/lesson/${about.id}`, { ...PHONE, calm: true, lang, theme: turn % 2 ? 'dark' : 'light' });
  const { page } = lesson;
  await lesson.show('play');
  const both = await follow(lesson);
  assert.equal(new Set(both).size, 2);
  for (const [side, line] of recorded(about.id, lang).entries()) assert.ok(line.endsWith(`: ${both[side]}`), `"${both[side]}" is natively "${line}"`);
  const [laptop, phone, projector] = SCREENS;
  await assertLegible(lesson, phone);
  await watch(lesson, OTHER_SIDE);
  assert.deepEqual(await outcomes(lesson), both);
  assert.deepEqual(await findings(page, '.playground'), []);
  for (const screen of [phone, laptop, projector]) {
    await page.setViewportSize({ width: screen.size.width, height: screen.size.height });
    if (screen.isPresented) await page.keyboard.press('p');
    await page.locator(screen.isPresented ? '.playground--caption' : '.playground--column').waitFor();
    await assertLegible(lesson, screen);
  }
  assert.deepEqual(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('solved'))), []);
}

/** The lessons in which every story has a playground, with their later stories. */
const LECTURES = {
  raft: ['repair', 'figure-8', 'reads', 'pre-vote', 'members'],
  paxos: ['many-values', 'duel'],
  'consistent-hashing': ['system', 'virtual-nodes', 'ranges'],
  retry: ['storm', 'jitter'],
  voting: ['quorums', 'generals', 'three-generals'],
};

/**
 * A demonstration takes five presses: two choose the story, and one opens Play. That leaves two suggestions, or one where
 * the side without the safeguard is what is demonstrated. Only the story of quorums needs more.
 */
const PRESSES = { ranges: 1, reads: 1, 'many-values': 1, storm: 1, jitter: 1, duel: 1, 'three-generals': 1, quorums: 3 };

/** Each later story opens its own playground under Play, and an audience can read both sides. */
async function playsLecture(visits, id) {
  const projector = SCREENS[2];
  const lesson = await open(visits, `#/lesson/${id}?play=1`, { ...projector.size, calm: true });
  const { page } = lesson;
  const questions = new Set([await page.innerText('.playground__question')]);
  for (const [place, story] of LECTURES[id].entries()) {
    await lesson.using(page.locator('.tracks button').nth(place + 1), (it) => it.click());
    assert.equal(questions.add(await page.innerText('.playground__question')).size, place + 2, story);
    await page.keyboard.press('p');
    await page.locator('.playground--caption').waitFor();
    assert.equal(new Set(await follow(lesson, PRESSES[story] ?? 2)).size, 2, story);
    await assertLegible(lesson, projector);
    await watch(lesson, OTHER_SIDE);
    await assertLegible(lesson, projector);
    await page.keyboard.press('p');
  }
}

/** What the native tests recorded. A lesson from an older template has no playground, and no record. */
const RECORDS = {};
const recordIn = (folder) => readFile(new URL(`../../../lessons/${folder}/playground.txt`, import.meta.url), 'utf8').catch(() => null);
for (const { id } of LESSONS) RECORDS[id] = (await recordIn(`${id}/recorded`)) ?? (await recordIn(id));
assert.ok(RECORDS.raft, 'the records are found');

export default {
  ...forEachLesson([], (about) => (RECORDS[about.id] ? { 'its presses give two outcomes, which can be read on every screen': (visits) => playsEverywhere(visits, about) } : {})),
  ...forEachLesson([], ({ id }) => (LECTURES[id] ? { 'each of its stories has one': (visits) => playsLecture(visits, id) } : {})),

  async 'the suggestions stay in place, and an optional one changes the outcome'(visits) {
    const lesson = await open(visits, '#/lesson/voting?play=1', PHONE);
    const { page } = lesson;
    for (const { width, height } of [PHONE, LAPTOP]) {
      await page.setViewportSize({ width, height });
      if (width === LAPTOP.width) await lesson.revisit('#/lesson/voting?play=1');
      await page.locator(NEXT).waitFor();
      const places = () => page.$$eval('[data-role=suggestion]', (all) => all.map((it) => it.getBoundingClientRect().toJSON()));
      const before = await places();
      assert.equal(await page.locator(`${SHOWN_SIDE}, ${OTHER_SIDE}`).count(), 0, 'nothing has happened yet');
      const [right] = await follow(lesson);
      await watch(lesson, '[data-role=suggestion][data-done=false]');
      assert.notEqual((await outcomes(lesson))[0], right);
      assert.deepEqual(await places(), before);
    }
  },

  async "a phone shows the outcome and the whole account of the learner's own act, and the outcomes stay in place"(visits) {
    const lesson = await open(visits, '#/lesson/paxos?play=1', { ...PHONE, calm: true });
    const { page } = lesson;
    await lesson.menu('node-3', 'Crash');
    // While the outcomes agree, each is as wide as its text.
    const place = async (side) => ({ ...(await page.locator(side).boundingBox()), width: undefined });
    const places = async () => [await place(SHOWN_SIDE), await place(OTHER_SIDE)];
    const before = await places();
    await page.locator('[data-role=idle]', { hasText: 'Press “Let P1 claim the seat”' }).waitFor();
    await page.locator(NEXT).click();
    assert.match((await outcomes(lesson))[0], /only P1 gets the seat/i);
    await assertWhole(lesson, 'phone');
    assert.deepEqual(await places(), before);
    await lesson.skipTo(RESTS);
    assert.equal(await page.innerText('.lesson__controls [data-role=reason]'), 'All is quiet');
    assert.ok(await lesson.inView('.lesson__controls [data-role=reason]'));
  },

  'it works by keyboard, is heard, and survives other tabs, a reload and a link': tagged(['brief'], async (visits) => {
    const lesson = await open(visits, '#/lesson/retry?play=1');
    const { page } = lesson;
    await page.locator(NEXT).focus();
    for (let press = 0; press < 3; press++) {
      await page.keyboard.press('Enter');
      await lesson.rendered();
      await lesson.skipTo(RESTS);
    }
    await page.locator('#announcer', { hasText: /charges 5 again.*Without a key: charged twice/ }).waitFor({ state: 'attached' });
    assert.deepEqual(await findings(page), []);
    const [status, { hash }] = [await lesson.status(), await lesson.share()];
    await lesson.show('tasks');
    await page.locator('.task').first().waitFor();
    assert.equal(await page.locator('.task--solved, .on-purpose, .pin').count(), 0);
    for (const comeBack of [() => lesson.show('play'), () => page.reload(), () => lesson.revisit(hash)]) {
      await comeBack();
      await page.locator('[data-role=broken]').waitFor();
      assert.deepEqual([await outcomes(lesson), await lesson.status()], [CHARGES, status]);
    }
  }),

  async "the start waits through a tool and a menu, the switch replays the learner's own act, and both sides say how they stand so far"(visits) {
    const lesson = await open(visits, '#/lesson/raft?play=1');
    const { page } = lesson;
    const start = await lesson.status();
    await lesson.thing('node-0').click();
    await page.locator('.menu').waitFor();
    await page.keyboard.press('Escape');
    await page.locator('[data-tool=crash]').click();
    await lesson.skip(500);
    assert.deepEqual(await lesson.status(), start);
    await lesson.thing('node-2').click();
    await outcomes(lesson);
    // After a learner's own act the run may play on, so the test waits for the outcome and not for a pause.
    assert.ok(await lesson.inView(OTHER_SIDE));
    await page.click(OTHER_SIDE);
    await lesson.skipTo(`${SHOWN_SIDE} ${OUTCOME}[data-side="1"]`, PRESS_MS_MAX);
    await lesson.skipTo('[data-role=last-act]', PRESS_MS_MAX);
    assert.equal(await page.innerText('[data-role=last-act]'), 'You crashed S3');
    assert.deepEqual(await findings(page), []);
    await page.locator('[data-role=start-again]').click();
    assert.deepEqual(await lesson.status(), start);

    await lesson.revisit('#/lesson/raft?play=1');
    await page.locator(NEXT).waitFor();
    await watch(lesson, NEXT);
    await page.locator(SHOWN_SIDE, { hasText: /so far\s*See the end\s*S4 takes over/ }).waitFor();
    assert.match(await page.innerText(OTHER_SIDE), /so far\s+Watch\s+nobody takes over/i);
    assert.equal(await page.locator('.outcome[data-good]').count(), 0);
  },

  async 'one press on an outcome that says "so far" reaches the final one, and the focus stays there'(visits) {
    const lesson = await open(visits, '#/lesson/raft?play=1');
    const { page } = lesson;
    await page.locator('[data-tool=crash]').click();
    await lesson.thing('node-0').click();
    await page.locator(SHOWN_SIDE, { hasText: /so far/ }).click();
    await lesson.skipTo(`${SHOWN_SIDE} ${OUTCOME}`, PRESS_MS_MAX);
    assert.match(await page.innerText(':focus'), /^Random timeouts\s+S4 takes over/);
    assert.equal(await page.locator('[data-role=to-outcomes]').count(), 0);
  },

  async 'a clicker steps through the presses and the switch, and back'(visits) {
    const lesson = await open(visits, '#/lesson/retry');
    const { page } = lesson;
    await page.keyboard.press('p');
    await page.locator('[data-role=to-playground]').click();
    const start = await lesson.status();
    const click = async (key, times) => {
      for (let press = 0; press < times; press++) {
        await page.keyboard.press(key);
        await lesson.rendered();
        await lesson.skipTo(RESTS);
      }
    };
    await click('PageDown', 3);
    assert.match(await page.innerText(SHOWN_SIDE), /^Without a key.*\s+charged twice/);
    assert.deepEqual(await findings(page), []);
    await click('PageUp', 3);
    assert.deepEqual(await lesson.status(), start);
  },

  async 'it works in a frame, where an armed drop shows on its link'(visits) {
    const lesson = await open(visits, '#/lesson/retry?play=1&embed=1', { width: 800, height: 560 });
    await lesson.page.getByRole('button', { name: 'Drop the next reply' }).click();
    await lesson.page.locator('.armed', { hasText: 'drop the next' }).waitFor();
    await lesson.skipTo(RESTS);
    assert.deepEqual(await follow(lesson), CHARGES);
    await watch(lesson, OTHER_SIDE);
    assert.ok(await lesson.inView('[data-role=broken]'));
    assert.deepEqual(await findings(lesson.page), []);
  },

  async "a learner who breaks something keeps that run, and a replica that is cut off keeps its client"(visits) {
    const lesson = await open(visits, '#/lesson/counters');
    await lesson.cutOff('node-0');
    assert.match(await lesson.page.innerText('[data-role=last-act]'), /^You cut R1 and C1 off/);
    await lesson.page.locator('[data-role=to-playground]').click();
    await lesson.page.locator(NEXT).waitFor();
  },
};
