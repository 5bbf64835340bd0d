// The tray, the flat menus and the chooser of a partition: press a thing, then its act.
//
// The option `calm` asks for reduced motion. The option `alive` turns autoplay on or off. `findings` lists axe's
// accessibility violations.

import assert from 'node:assert/strict';
import { findings } from './access.mjs';
import { LAPTOP, PHONE } from './browser.mjs';
import { ACT, SIDES, SPARE_CLIENTS, TRAY } from './lesson.mjs';
import { tooSmall } from './phone.mjs';

const ACT_TITLE = '[data-role=last-act]';
const MESSAGE = `${TRAY} [data-thing^=message]`;
const REQUEST = `${TRAY} [data-role=request]`;
const RUN_BUTTON = '.transport__play';
const CUTS = '.link--cut, .link--half';
/** A task of PBFT that takes several one-way cuts, and has many messages in flight. */
const TWO_VIEWS = 'pbft?task=views';

/** A lesson whose run moves only when the test skips time. */
async function open(visits, address, options) {
  const lesson = await visits.visit({ ...LAPTOP, path: `#/lesson/${address}`, clock: true, calm: true, ...options });
  await lesson.page.locator('[data-role=run]').waitFor();
  await lesson.loaded();
  await lesson.drawn();
  await lesson.page.evaluate(() => globalThis.holdFrames());
  return lesson;
}

/** Raft's free play, running and with a leader. */
async function inRaft(visits) {
  const lesson = await open(visits, 'raft', { alive: true });
  await lesson.page.keyboard.press('l');
  await lesson.page.locator('.lesson--free').waitFor();
  if (!(await lesson.status()).playing) await lesson.page.click(RUN_BUTTON);
  return lesson;
}

function inTray({ page }, name) {
  return page.locator(TRAY).getByRole('button', { name, exact: true });
}

/** "Runs" if time passes, or else the dock's reason why it does not. */
async function clock(lesson) {
  const { now_us } = await lesson.status();
  await lesson.skip(200);
  const later = await lesson.status();
  return later.now_us > now_us ? 'Runs' : lesson.page.innerText('.lesson__controls [data-role=reason]');
}

async function lastAct(lesson) {
  await lesson.loaded();
  return lesson.page.innerText(ACT_TITLE);
}

export default {
  async 'it holds the clock through several acts, until Run or until it closes; a pressed message holds it too'(visits) {
    const lesson = await inRaft(visits);
    const { page } = lesson;
    const press = (name) => () => inTray(lesson, name).click();
    const pressMessage = async () => {
      await lesson.skipTo(MESSAGE);
      await page.locator(MESSAGE).first().click();
    };
    for (const [when, act, expected] of [
      ['it opens', () => lesson.tray(), 'Press Run'],
      ['it closes', () => lesson.closeTray(), 'Runs'],
      ['it opens again', () => lesson.tray(), 'Press Run'],
      ['a request', () => page.locator(REQUEST).first().click(), 'Press Run'],
      ['a node is chosen', () => page.click('[data-thing=node-0]'), 'Press Run'],
      ['a cut', press('Cut S1→S2'), 'Press Run'],
      ['Run', () => page.click(RUN_BUTTON), 'Runs'],
      ['an act while it runs', press('Heal S1→S2'), 'Runs'],
      ['a message is pressed', pressMessage, 'On hold'],
      ['its act', press('Duplicate'), 'Runs'],
      ['a partition begins', press('Partition…'), 'On hold'],
      ['it is cancelled', () => page.keyboard.press('Escape'), 'Runs'],
    ]) {
      await act();
      assert.equal(await clock(lesson), expected, when);
    }
    assert.match(await page.innerText('[data-role=caused]'), /You duplicated /);
  },

  async "a phone solves PBFT's two views in it, with the goal in view and every target large enough"(visits) {
    const lesson = await open(visits, TWO_VIEWS, PHONE);
    const { page } = lesson;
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
    assert.equal((await lesson.status()).now_us, 0, 'all at one moment');
    await skip();
    for (const control of [tab('messages'), tab('network'), tab('nodes'), node('R2')]) await tap(control);
    await tap(inTray(lesson, 'Heal R2→R4'));
    await skip();
    await page.locator('.task--solved[data-id=views]').waitFor();
  },

  async 'all messages of a kind are dropped as one act, a delay can be edited, and a long list turns pages'(visits) {
    const lesson = await open(visits, TWO_VIEWS);
    const { page } = lesson;
    await lesson.tray();
    await page.locator(REQUEST).first().click();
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
  },

  async "a link's menu sets one direction, shows the present values, and awaits the next message one way"(visits) {
    const lesson = await inRaft(visits);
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
  },

  async "a write can be sent to Raft's deposed leader, and its link replays to the same digest"(visits) {
    const lesson = await open(visits, 'raft?task=lost-entry');
    const { page } = lesson;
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

  async 'a bent stroke previews two sides, and cuts nothing until it is confirmed'(visits) {
    const lesson = await open(visits, 'voting?play=1');
    const { page } = lesson;
    const before = await lesson.status();
    // Round three sides of one node. The straight line between the stroke's ends would pass above it.
    const { x, y, width, height } = await lesson.thing('node-0').boundingBox();
    const [left, right, top, bottom] = [x - 8, x + width + 8, (await page.locator('.stage').boundingBox()).y + 4, y + height + 8];
    await page.mouse.move(left, top);
    await page.mouse.down();
    for (const corner of [[left, bottom], [right, bottom], [right, top]]) await page.mouse.move(...corner, { steps: 4 });
    await page.mouse.up();
    const chosen = page.locator('.sides__nodes label:first-child:has(:checked)');
    const name = await chosen.innerText();
    const counts = (...parts) => Promise.all(parts.map((part) => page.locator(part).count()));
    assert.deepEqual(await counts(`${SIDES} :checked`, '.side-box--chosen', '.split--meant', CUTS), [1, 1, 1, 0]);
    await lesson.skip(200);
    assert.deepEqual(await lesson.status(), before);
    await lesson.confirmSides();
    assert.match(await lastAct(lesson), new RegExp(`^You cut ${name} off`));
    const own = await page.locator(`.link[aria-label*="${name}"]`).count();
    assert.deepEqual(await counts(CUTS, `.link--cut[aria-label*="${name}"]`, '.side-box'), [own, own, 0]);
  },

  async "a finger's stroke may begin on a node"(visits) {
    const lesson = await visits.visit({ ...PHONE, clock: true, path: '#/lesson/raft?play=1' });
    await lesson.loaded();
    const { x, y, height } = await lesson.thing('node-0').boundingBox();
    const screen = await lesson.context.newCDPSession(lesson.page);
    const touch = (type, ...touchPoints) => screen.send('Input.dispatchTouchEvent', { type, touchPoints });
    await touch('touchStart', { x: x + 12, y: y + height - 4 });
    for (const right of [40, 80, 160]) await touch('touchMove', { x: x + right, y: y + height + 4 });
    await touch('touchEnd');
    await lesson.page.locator(SIDES).waitFor();
  },

  async 'by keyboard, each list is one stop of Tab, the focus survives acts, and Escape gives it back'(visits) {
    const lesson = await open(visits, TWO_VIEWS);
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
  },

  async 'axe finds nothing in it, in the menus or in the chooser, on a laptop and a phone'(visits) {
    const found = [];
    for (const screen of [LAPTOP, { ...PHONE, lang: 'zh', theme: 'dark' }]) {
      const lesson = await open(visits, TWO_VIEWS, screen);
      const { page } = lesson;
      const check = async (where, within) => {
        await lesson.loaded();
        found.push(...(await findings(page, within)).map((it) => `${screen.width} px, ${where}: ${it}`));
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
    }
    assert.deepEqual(found, []);
  },
};
