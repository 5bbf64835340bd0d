// The tray, the flat menus and the chooser of a partition: press a thing, then its act.
//
// The option `calm` asks for reduced motion. `findings` lists axe's accessibility violations.

import assert from 'node:assert/strict';
import { findings } from '../site/access.mjs';
import { LAPTOP, PHONE } from '../support/browser.mjs';
import { ACT, SPARE_CLIENTS, TRAY } from '../support/lesson.mjs';
import { tooSmall } from './phone.mjs';

const ACT_TITLE = '[data-role=last-act]';
const MESSAGE = `${TRAY} [data-thing^=message]`;
const REQUEST = `${TRAY} [data-role=request]`;
const RUN_BUTTON = '.transport__play';
/** A task of PBFT that takes several one-way cuts, and has many messages in flight. */
const TWO_VIEWS = 'pbft?task=views';

async function open(visits, address, options) {
  const lesson = await visits.visit({ ...LAPTOP, path: `#/lesson/${address}`, calm: true, ...options });
  await lesson.page.locator('[data-role=run]').waitFor();
  await lesson.loaded();
  await lesson.drawn();
  return lesson;
}

function inTray({ page }, name) {
  return page.locator(TRAY).getByRole('button', { name, exact: true });
}

async function lastAct(lesson) {
  await lesson.loaded();
  return lesson.page.innerText(ACT_TITLE);
}

async function startAgain(lesson) {
  await lesson.page.click('[data-role=start-again]');
  await lesson.until({ now_us: 0 });
}

/** axe finds nothing in the tray, in the chooser or in the menus. */
async function passesAxe(lesson) {
  const { page } = lesson;
  const found = [];
  const check = async (where, within) => {
    await lesson.loaded();
    found.push(...(await findings(page, within)).map((it) => `${where}: ${it}`));
  };
  await lesson.tray('requests');
  await check('the tray');
  await page.locator(REQUEST).first().click();
  for (const list of ['messages', 'nodes']) {
    await (await lesson.tray(list)).locator(`[data-list=${list}] .choice`).first().click();
    await check(list, TRAY);
  }
  await page.click('.tray__acts > .btn--icon');
  await (await lesson.tray('network')).locator('[aria-haspopup]').first().click();
  await lesson.tick('R1');
  await check('the chooser');
  await page.keyboard.press('Escape');
  await lesson.closeTray();
  for (const kind of ['node', 'link', 'message']) {
    await page.locator(`[data-pick^=${kind}]`).first().press('Enter');
    await check(kind, '.menu');
    await page.keyboard.press('Escape');
  }
  assert.deepEqual(found, []);
}

/** Each list is one stop of Tab, the focus survives acts, and Escape gives it back. */
async function worksByKeyboard(lesson) {
  const { page } = lesson;
  const astray = [];
  const press = async (key, focused) => {
    await page.keyboard.press(key);
    await lesson.loaded();
    if ((await page.locator(`${focused}:focus`).count()) === 0) astray.push(`${key} did not lead to ${focused}`);
  };
  await press('t', TRAY);
  await press('Tab', REQUEST);
  await press('Enter', `:is(${TRAY}, ${TRAY} *)`);
  await page.locator('[data-list=messages]').focus();
  await press('Tab', '[data-list=messages] button');
  await press('Tab', '[data-thing=node-0]');
  const { step } = await lesson.status();
  await press('ArrowRight', '[data-thing=node-1]');
  assert.equal((await lesson.status()).step, step, "the arrows are the list's own");
  await page.locator('.node--open [data-pick=node-1]').waitFor();
  await press('Enter', '[data-thing=node-1]');
  await press('End', ':text("Cut R1→")');
  await press('Enter', ':text("Heal R1→")');
  await press('Home', '[data-thing=node-0]');
  await press('Tab', ':text-is("Crash")');
  await press('Enter', ':text-is("Restart")');
  await press('Shift+Tab', '[data-thing=node-0]');
  await press('Shift+Tab', '[data-list=messages] button');
  await press('Enter', `${TRAY} :text-is("Drop")`);
  await press('Enter', '[data-list=messages]');
  await press('Escape', ACT);
  assert.deepEqual(astray, []);
  assert.equal(await page.locator(TRAY).count(), 0);
}

/** All messages of a kind are dropped as one act, a delay can be edited, and a long list turns pages. */
async function actsOnMessages(lesson) {
  const { page } = lesson;
  await lesson.tray();
  await page.locator(REQUEST).first().click();
  await page.locator('.lesson__controls [data-role=reason]', { hasText: 'Press Run' }).waitFor();
  await page.click(RUN_BUTTON);
  await lesson.skipTo(`${TRAY} [aria-label^="all "]`);
  const [before, flying] = [await lesson.pause(), await page.locator(MESSAGE).count()];
  const all = inTray(lesson, /^all /).first();
  const count = Number((await all.getAttribute('aria-label')).match(/\d+/)[0]);
  await all.click();
  await inTray(lesson, 'Drop').click();
  assert.match(await lastAct(lesson), new RegExp(`^You dropped .*\\b${count}\\b`));
  assert.equal(await page.locator(MESSAGE).count(), flying - count);
  await page.click('[data-role=undo]');
  await lesson.until({ digest: before.digest });

  await page.locator(MESSAGE).first().click();
  const delay = page.locator(TRAY).getByRole('spinbutton');
  assert.equal(await delay.inputValue(), '200');
  await delay.fill('35');
  await delay.press('Enter');
  assert.match(await lastAct(lesson), /^You delayed .*\b35\sms/);
  await page.locator(MESSAGE).first().click();
  await inTray(lesson, 'Duplicate').click();
  await page.locator('[data-role=caused]', { hasText: 'You duplicated ' }).waitFor();

  await page.setViewportSize({ width: 1024, height: 768 });
  if (!(await lesson.status()).playing) await page.click(RUN_BUTTON);
  const turn = '[data-list=messages] .paged__turn';
  await lesson.skipTo(turn);
  await lesson.pause();
  const pages = Number((await page.innerText(turn)).split('/')[1]);
  for (const shown of [...Array(pages).keys(), 0]) {
    await page.locator(turn, { hasText: `${shown + 1}/${pages}` }).waitFor();
    const ends = [await lesson.inView('[data-list=messages] .choice'), await lesson.inView(`${MESSAGE} >> nth=-1`)];
    assert.deepEqual(ends, [shown === 0, shown === pages - 1], `the list's ends on page ${shown + 1}`);
    await page.click(turn);
  }
}

/** A link's menu sets one direction, shows the present values, and awaits the next message one way. */
async function setsOneDirection(lesson) {
  const { page } = lesson;
  const { name: leader } = await lesson.leader();
  const follower = leader === 'S1' ? 'S2' : 'S1';
  const link = page.locator(`.links [aria-label^="Link between ${[leader, follower].sort().join(' and ')}:"]`);
  const [there, back] = [`${leader}→${follower}`, `${follower}→${leader}`];
  const field = page.locator('.menu').getByRole('spinbutton', { name: 'Latency' });
  const latency = async (way) => {
    await (await lesson.offer(way)).click();
    await lesson.rendered();
    return field.inputValue();
  };
  await link.press('Enter');
  const usual = await latency(there);
  await field.fill('37');
  await field.press('Enter');
  await field.waitFor({ state: 'detached' });
  await link.press('Enter');
  assert.deepEqual((await field.getAttribute('placeholder')).split(' / ').sort(), ['37', usual].sort());
  assert.deepEqual([await latency(there), await latency(back)], ['37', usual]);

  // A follower only answers, so the leader's message has to get through first.
  await (await lesson.offer('Drop the next message')).click();
  await page.locator('.armed').waitFor();
  await lesson.skipTo('.message--lost');
  assert.match(await page.locator('.message--lost').getAttribute('aria-label'), new RegExp(`${follower} → ${leader}`));
  assert.equal(await page.locator('.armed').count(), 0, 'only one is struck');
}

export default {
  async 'on a laptop it works by keyboard, axe finds nothing, and it acts on one message or on all of a kind'(visits) {
    const lesson = await open(visits, TWO_VIEWS);
    await worksByKeyboard(lesson);
    await startAgain(lesson);
    await passesAxe(lesson);
    await startAgain(lesson);
    await actsOnMessages(lesson);
  },

  async "a phone solves PBFT's two views in it, with the goal in view and every target large enough, and axe finds nothing in Chinese"(visits) {
    const lesson = await open(visits, TWO_VIEWS, { ...PHONE, lang: 'zh', theme: 'dark' });
    const { page } = lesson;
    await passesAxe(lesson);
    await startAgain(lesson);
    await page.$eval('[data-role=language]', (it) => it.click());
    await page.locator('html[lang=en]').waitFor();
    await lesson.loaded();

    const node = (name) => page.locator('[data-thing^=node]', { hasText: name });
    const tab = (list) => page.locator(`${TRAY} [data-tab=${list}]`);
    const tap = async (control) => {
      await control.tap();
      assert.ok(await lesson.inView('[data-role=conditions]'), `the goal is in view after ${control}`);
      assert.deepEqual(await tooSmall(page, `:is(${TRAY}, .lesson__controls) button`), []);
    };
    const skip = async () => {
      await page.tap('[data-role=skip]');
      await lesson.skipTo('[data-role=run][data-playing=false], .task--solved');
    };
    await lesson.tray('nodes');
    await tap(node('R3'));
    for (const to of ['R1', 'R2', 'R4']) await tap(inTray(lesson, `Cut R3→${to}`));
    await tap(node('R2'));
    await tap(inTray(lesson, 'Cut R2→R4'));
    await tap(tab('requests'));
    await tap(page.locator(REQUEST).first());
    await lesson.skip(500);
    assert.equal((await lesson.status()).now_us, 0, 'all at one moment');
    await skip();
    for (const control of [tab('messages'), tab('network'), tab('nodes'), node('R2')]) await tap(control);
    await tap(inTray(lesson, 'Heal R2→R4'));
    await skip();
    await page.locator('.task--solved[data-id=views]').waitFor();
  },

  async "a link's menu sets one direction; a write can be sent to Raft's deposed leader, and its link replays to the same digest"(visits) {
    const lesson = await open(visits, 'raft');
    const { page } = lesson;
    await page.keyboard.press('l');
    await page.locator('.lesson--free').waitFor();
    if (!(await lesson.status()).playing) await page.click(RUN_BUTTON);
    await setsOneDirection(lesson);

    await lesson.follow('#/lesson/raft?task=lost-entry');
    await lesson.until({ now_us: 0 });
    // Left to itself, the client would ask S1.
    await page.click(RUN_BUTTON);
    await lesson.skip(100);
    await lesson.menu('node-2', 'Time out now');
    await lesson.skipTo('[data-role=crowned] [data-pick=node-2]');
    await lesson.cutOff('node-2', SPARE_CLIENTS);
    await lesson.pace('Fast');
    await lesson.skipTo('[data-role=crowned] [data-pick]:not([data-pick=node-2])');
    await lesson.pace('Normal');
    await lesson.thing('node-2').press('Enter');
    await page.locator('.menu__group', { hasText: 'Send a request here' }).getByRole('button', { name: /write/ }).first().click();
    await lesson.skipTo('.messages [aria-label*="C1 → "]');
    assert.match(await page.locator('.messages [aria-label*="C1 → "]').getAttribute('aria-label'), /C1 → S3/);
    await lesson.skipTo('.node:has([data-pick=node-2]) .cell');
    const { step, digest } = await lesson.pause();
    await lesson.revisit((await lesson.share()).hash);
    assert.equal((await lesson.until({ step, playing: false })).digest, digest);
  },
};
