// What Orca says in five short journeys through the built site. `cargo xtask sweep --only screen-reader` installs
// what this needs, and runs it.
//
//     node tests/e2e/screen-reader.mjs [PART OF A JOURNEY'S NAME]
//
// NETSPLIT_DIST is the folder of the built site (dist). With NETSPLIT_SPEECH set, all speech is printed.

import assert from 'node:assert/strict';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { attemptAll, summary } from './runner/attempts.mjs';
import { AT_START, LAPTOP, Visits, launchOnDesktop } from './support/browser.mjs';
import { solve } from './support/classroom.mjs';
import { Orca } from './support/orca.mjs';
import { serve } from './support/server.mjs';

const DIST = resolve(process.env.NETSPLIT_DIST ?? join(import.meta.dirname, '../../dist'));
const VISITOR = { ...LAPTOP, ...AT_START, realTime: true };
const RESTS = '[data-playing=false]';
/** A default voice speaks about 175. */
const WORDS_A_MINUTE_MAX = 200;
const LISTENING_MS = 15_000;

const orca = new Orca();
const words = (text) => text.toLowerCase().match(/[a-z]+/g) ?? [];

function logged(speech) {
  if (process.env.NETSPLIT_SPEECH) console.log(`        ♪ ${speech}`);
  return speech;
}

async function open(visits, options) {
  const visit = await visits.visit({ ...VISITOR, ...options });
  // A new window has its focus in the address bar.
  await visit.page.bringToFront();
  // Orca moves the focus when it has read a new page.
  logged(await orca.heard());
  return visit;
}

/** Moves the focus, and gives what Orca says of its new place. */
async function reach(control) {
  await control.focus();
  return logged(await orca.heard());
}

/** Presses Enter on a control, and gives what Orca says until the run, if there is one, rests. */
async function use(control) {
  await reach(control);
  orca.press('Return');
  const first = await orca.heard();
  await control.page().waitForFunction(() => !document.querySelector('[data-playing=true]'), null, { timeout: 60_000 });
  return logged(`${first} ${await orca.heard()}`);
}

function assertOnceInOrder(speech, sentences) {
  const heard = words(speech).join(' ');
  const places = sentences.map((sentence) => {
    const parts = heard.split(words(sentence).join(' '));
    assert.equal(parts.length - 1, 1, `“${sentence}” is spoken once in “${speech}”`);
    return parts[0].length;
  });
  assert.deepEqual(places, places.toSorted((a, b) => a - b), `the order in “${speech}”`);
}

async function assertCalm(where) {
  await sleep(LISTENING_MS);
  const speech = logged(orca.said());
  const rate = (speech.split(/\s+/).length * 60_000) / LISTENING_MS;
  console.log(`        ${rate} words a minute, with the focus on ${where}`);
  assert.ok(rate < WORDS_A_MINUTE_MAX, speech);
}

const JOURNEYS = {
  async "a story's cards are spoken once and in order"(visits) {
    const visit = await open(visits, { path: '#/lesson/retry' });
    const { page } = visit;
    await visit.unasked();
    let cards = 0;
    while ((await page.locator('.story__end').count()) === 0) {
      const speech = await use(page.locator('.story__onward'));
      const sentences = await page.locator('.story__step .sentences li').allInnerTexts();
      assertOnceInOrder(speech, sentences);
      assert.doesNotMatch(speech, /drop message/);
      cards += Number(sentences.length > 0);
    }
    assert.ok(cards >= 5, `${cards} cards`);
  },

  async 'a fault in Raft is explained, at a pace that can be heard'(visits) {
    const visit = await open(visits, { path: '#/lesson/raft' });
    const { page } = visit;
    await use(visit.tab('Play'));
    assert.match(await reach(page.getByRole('button', { name: /^Server S2/ })), /follower.*log x=1/);
    const speech = await use(visit.button('Crash the leader'));
    assert.match(speech, /hears no leader.*becomes leader.*takes over/s);
    await reach(page.locator('.transport__play'));
    orca.press('Return');
    await assertCalm('Run');
    await page.getByRole('slider').first().focus();
    await assertCalm('the timeline');
    assert.equal(await page.locator(RESTS).count(), 0, 'the run played all the while');
  },

  async 'a graded question comes first, takes no reading key for an answer, and says its verdict'(visits) {
    const { page } = await open(visits, { path: '#/teach/quizzes' });
    await page.check('[data-quiz=raft]');
    await page.click('[data-role=make-quiz]');
    await page.goto(await page.inputValue('[data-role=course-link]'));
    await page.getByLabel('Your student ID').fill('s1');
    await page.fill('[data-role=name]', 'Ada');
    await page.getByRole('button', { name: 'Begin' }).click();
    await use(page.locator('[data-lesson=raft] [data-role=take-quiz]'));
    let read = '';
    for (let line = 0; line < 3; line++) {
      orca.press('Down');
      read += ` ${logged(await orca.heard())}`;
    }
    assert.ok(words(read).join(' ').includes(words(await page.innerText('#practice-task')).slice(0, 4).join(' ')), read);
    await reach(page.getByText('Show the rule'));
    orca.press('shift+b');
    await orca.heard();
    assert.equal(await page.locator('.practice__feedback, [data-option][aria-pressed=true]').count(), 0);
    await use(page.locator('[data-option]').first());
    assert.match(await use(page.locator('.practice__next')), /Right|Not quite/);
  },

  async 'a challenge is solved, and says so'(visits) {
    const visit = await open(visits, { path: '#/challenges/retry/charged-twice' });
    const { page } = visit;
    const forward = page.locator('[data-role=forward]');
    await use(visit.button('Pay 5'));
    assert.match(await use(forward), /charges/);
    await use(visit.button('Drop a message…'));
    assert.match(await reach(page.locator('.message.named [data-pick]')), /receipt/);
    let speech = await use(page.locator('.message.named [data-pick]'));
    for (let press = 0; press < 2; press++) speech = await use(forward);
    assert.match(speech + logged(await orca.heard()), /Solved: One payment is charged twice/);
    await use(page.locator('[data-role=repair]'));
    assert.match((await use(page.locator('[data-role=patch]').last())) + logged(await orca.heard()), /idempotency key/);
  },

  async 'a solved task is handed in'(visits) {
    const visit = await open(visits, { realTime: false });
    const { page } = visit;
    await visit.context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await solve(visit);
    assert.match(logged(await orca.heard()), /Task solved/);
    await visit.tab('Tasks').click();
    assert.match(await use(page.locator('#panel-tasks [data-id=two-terms] [data-role=hand-in]')), /Hand in.*dialog/is);
    await page.getByLabel('Your name').fill('Ada');
    assert.match(await use(page.locator('dialog[open]').getByRole('button', { name: 'Copy' })), /Copied/);
  },
};

async function attempt([name, journey], address) {
  const browser = await launchOnDesktop(orca.env);
  try {
    orca.said();
    await journey(new Visits(browser, address));
    console.log(`ok      ${name}`);
    return 'passed';
  } catch (error) {
    console.log(`FAILED  ${name}\n${error.stack.replaceAll(/^/gm, '    ')}`);
    return 'failed';
  } finally {
    await browser.close();
  }
}

const chosen = Object.entries(JOURNEYS).filter(([name]) => name.includes(process.argv[2] ?? ''));
assert.ok(chosen.length > 0, `no journey's name has “${process.argv[2]}”`);
process.on('exit', () => orca.stop());
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
await orca.start();
const { address } = await serve(DIST);
const ended = await attemptAll(chosen.map((entry) => ({ name: entry[0], entry })), 1, ({ entry }) => attempt(entry, address));
process.stdout.write(`${summary(ended).join('\n')}\n`, () => process.exit(ended.failed.length === 0 ? 0 : 1));
