// Keyboard alone: nothing in these tests touches a pointer.

import assert from 'node:assert/strict';
import { AT_START, INSPECTING } from '../support/browser.mjs';
import { ACT, Lesson, TRAY, addStyle } from '../support/lesson.mjs';
import { tagged } from '../runner/tags.mjs';

/** More stops than any page has; past these, Tab is trapped or lost. */
const STOPS_MAX = 140;

/** Presses Tab until what is focused is as wanted. */
async function tabTo(lesson, wanted, key = 'Tab') {
  for (let stop = 0; stop < STOPS_MAX; stop++) {
    await lesson.page.keyboard.press(key);
    const focused = await lesson.focused();
    if (wanted(focused)) return focused;
  }
  throw new Error(`${key} did not come to ${wanted}.`);
}

/**
 * Goes through the whole page with Tab. Gives every stop with whether its focus can be seen: some
 * property that is drawn, of it or of what is in it, differs from when it is not focused.
 */
async function stops(page) {
  await new Lesson(page).loaded();
  await page.evaluate(() => delete globalThis.firstStop);
  const found = [];
  for (let stop = 0; stop < STOPS_MAX; stop++) {
    await page.keyboard.press('Tab');
    const it = await page.evaluate(() => {
      const drawn = ['outlineStyle', 'outlineWidth', 'outlineColor', 'boxShadow', 'stroke', 'strokeWidth', 'fill'];
      const look = (element) =>
        [element, ...element.querySelectorAll('*')].map((part) => {
          const style = getComputedStyle(part);
          return drawn.map((name) => style[name]).join();
        });
      const here = document.activeElement;
      if (here === document.body) return null;
      const isFirst = here === globalThis.firstStop;
      globalThis.firstStop ??= here;
      const focused = look(here);
      const area = here.getBoundingClientRect();
      // The box of a level line has no height, however thick it is drawn.
      const stroke = Math.max(0, ...[...here.querySelectorAll(':scope > .link__wire')].map((line) => parseFloat(getComputedStyle(line).strokeWidth)));
      here.blur();
      const seen = look(here).join(';') !== focused.join(';');
      here.focus({ preventScroll: true });
      const name = here.getAttribute('aria-label') || here.textContent.trim() || here.outerHTML;
      return { isFirst, seen, name: name.slice(0, 80), small: Math.min(area.width, area.height) + stroke < 1 };
    });
    if (!it || it.isFirst) return found;
    found.push(it);
  }
  throw new Error(`Tab was still on its way after ${STOPS_MAX} stops.`);
}

/** Opens a panel of the bar, and presses one of its buttons. Gives the name of the panel's own button. */
async function choose(lesson, role, name) {
  const opener = lesson.page.locator(`[data-role=${role}] > button`);
  await opener.press('Enter');
  await lesson.page.locator(`[data-role=${role}]`).getByRole('button', { name, exact: true }).press('Enter');
  return (await opener.getAttribute('aria-label')) ?? opener.textContent();
}

async function skipsBar(lesson) {
  await lesson.page.keyboard.press('Tab');
  assert.match((await lesson.focused()).name, /Skip to the content/);
  await lesson.page.keyboard.press('Enter');
  assert.equal((await lesson.focused()).tag, 'main');
  assert.match(lesson.page.url(), /raft$/, 'and stays in the lesson');
}

async function goesRoundMenu(lesson) {
  const { keyboard } = lesson.page;
  await lesson.thing('node-0').focus();
  await keyboard.press('ArrowDown');
  assert.equal((await lesson.focused()).pick, 'node-1');
  await keyboard.press('Enter');
  await lesson.page.locator('.menu :focus').waitFor();
  const first = await lesson.focused();
  await keyboard.press('ArrowUp');
  await keyboard.press('ArrowUp');
  const last = await lesson.focused();
  await keyboard.press('ArrowDown');
  await keyboard.press('ArrowDown');
  assert.deepEqual(await lesson.focused(), first);
  assert.notDeepEqual(last, first);
  assert.ok(await lesson.page.locator('.menu :focus').count(), 'the focus stays in the menu');
  await keyboard.press('Escape');
  await lesson.page.locator('.menu').waitFor({ state: 'detached' });
}

async function dialogsKeepFocus(lesson) {
  for (const name of ['Help', 'Share']) {
    const opener = await choose(lesson, 'menu', name);
    await lesson.page.locator('dialog[open]').waitFor();
    for (let stop = 0; stop < 12; stop++) {
      await lesson.page.keyboard.press('Tab');
      const inside = await lesson.page.evaluate(() => {
        const here = document.activeElement;
        return here === document.body || Boolean(here.closest('dialog'));
      });
      assert.ok(inside, `${name} lost the focus to ${(await lesson.focused()).name}`);
    }
    await lesson.page.keyboard.press('Escape');
    await lesson.page.locator('dialog').waitFor({ state: 'detached' });
    assert.equal((await lesson.focused()).name, opener);
  }
}

async function panelsLeavePage(lesson) {
  // An opening has no button for the tray.
  await lesson.page.keyboard.press('t');
  for (const name of ['Every link…', 'Schedule…', 'Partition…']) {
    await lesson.button(name).press('Enter');
    const panel = lesson.page.locator('dialog[open]');
    await panel.locator(':focus').waitFor();
    await lesson.thing('node-0').focus();
    assert.equal((await lesson.focused()).pick, 'node-0', `${name} lets the stage be used`);
    await lesson.page.keyboard.press('Escape');
    await panel.waitFor({ state: 'detached' });
    assert.equal((await lesson.focused()).name, name);
  }
  await lesson.page.keyboard.press('Escape');
  await lesson.page.locator('.lesson--opening .story__onward:focus').waitFor();
}

/** Raft's *Experiments* leads to its questions, and folds its variants. */
async function runsFoldedVariant({ page }) {
  await page.locator('#tab-variants').press('Enter');
  const variant = page.locator('.variant[data-id=vote-not-persisted]');
  await variant.waitFor();
  const questions = await page.locator('.what-if-links a').evaluateAll((all) => all.map((it) => it.getAttribute('href')));
  assert.deepEqual(questions, ['#/what-if/raft-sites', '#/what-if/raft-timeout', '#/what-if/algorithms']);
  assert.equal(await page.locator('.variant :is(.prose, button):visible').count(), 0, 'only titles are shown');
  await variant.locator('summary').first().press('Enter');
  await variant.getByRole('button', { name: 'Run this one' }).press('Enter');
  await variant.and(page.locator('[aria-current]')).locator('button:focus').waitFor();
}

/** A field of *Set-up* keeps the focus while it is edited, and is never folded while it is changed or wrong. */
async function editsFoldedFields({ page }) {
  const shown = () => page.locator('.story-column [data-key]:visible').evaluateAll((all) => all.map((it) => it.dataset.key));
  const field = (key) => page.locator(`.story-column [data-key=${key}]`);
  const type = async (key, text) => {
    await field(key).press('ControlOrMeta+a');
    await page.keyboard.type(text);
    assert.equal(await field(key).and(page.locator(':focus')).inputValue(), text);
  };
  await page.locator('[data-section=setup]').press('Enter');
  await field('nodes').waitFor();
  assert.deepEqual(await shown(), ['nodes', 'variant', 'pre_vote', 'election_min_ms', 'latency_ms', 'check_quorum']);
  const more = page.locator('.setup__more > summary');
  await more.press('Enter');
  await type('election_spread_ms', '1500');
  await type('clients', '9');
  await more.press('Enter');
  await field('clients').and(page.locator('[aria-invalid]:not(details *)')).waitFor();
  await type('election_spread_ms', '150');
  assert.equal((await shown()).length, 8, 'a field that is back at its default stays');
  // Its first digit alone is out of range.
  await type('election_min_ms', '300');
}

export default {
  async 'the whole flow'(visits) {
    const lesson = await visits.visit({ ...INSPECTING, path: '' });
    const { keyboard } = lesson.page;
    await tabTo(lesson, (it) => it.class === 'tile__link' && it.name.includes('Raft'));
    await keyboard.press('Enter');
    await lesson.page.waitForSelector('[data-role=run]');

    await tabTo(lesson, ({ name }) => name === 'Menu');
    await keyboard.press('Enter');
    await tabTo(lesson, ({ tag }) => tag === 'input');
    await keyboard.press('End');
    await tabTo(lesson, ({ tag }) => tag === 'input');
    await keyboard.press('Space');
    await keyboard.press('Escape');
    assert.equal((await lesson.focused()).name, 'Menu', 'Escape gives the focus back');
    await tabTo(lesson, ({ name, tag }) => tag === 'button' && name === 'Run');
    await keyboard.press('Space');
    await lesson.until({ playing: true });
    await keyboard.press('Space');
    await lesson.until({ playing: false });
    const leader = await lesson.toLeader();

    await tabTo(lesson, ({ pick }) => pick === leader.id, 'Shift+Tab');
    await keyboard.press('Enter');
    await lesson.page.locator('.menu :focus').waitFor();
    assert.equal((await lesson.focused()).name, 'Crash', 'the first act has the focus');
    await keyboard.press('Escape');
    await lesson.page.locator('.menu').waitFor({ state: 'detached' });
    assert.equal((await lesson.focused()).pick, leader.id, 'Escape gives the focus back');
    await keyboard.press('Enter');
    await lesson.page.locator('.menu :focus').waitFor();
    await keyboard.press('Enter');
    await lesson.page.locator('.menu').waitFor({ state: 'detached' });
    assert.equal(await lesson.leader(), null, 'it has crashed');
    assert.equal((await lesson.focused()).pick, leader.id, 'the focus is where it was');

    const { step } = await lesson.status();
    await keyboard.press('ArrowLeft');
    assert.equal((await lesson.status()).step, step - 1);
    assert.equal((await lesson.leader()).name, leader.name, 'left rewinds');
    await keyboard.press('ArrowRight');
    assert.equal((await lesson.status()).step, step);
    const next = await lesson.toLeader();
    assert.ok(next.term > leader.term);

    await runsFoldedVariant(lesson);
    await editsFoldedFields(lesson);
  },

  async 'single keys work wherever the focus rests and on a Cyrillic keyboard, until they are switched off'(visits) {
    const lesson = await visits.visit(AT_START);
    const { page } = lesson;
    await lesson.unasked();
    await page.evaluate(() => document.activeElement.blur());
    for (const playing of [true, false]) {
      await page.keyboard.press('Space');
      await lesson.until({ playing });
    }
    const start = await lesson.status();
    await page.keyboard.press('.');
    await lesson.skipTo('[data-role=run][data-playing=false]');
    const { step } = await lesson.until({ step_min: start.step + 1 });
    for (const state of ['visible', 'detached']) {
      await page.evaluate(() => document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: 'з', code: 'KeyP', bubbles: true })));
      await page.locator('.hall__caption').waitFor({ state });
    }
    await page.keyboard.press('?');
    await page.getByLabel('Keyboard shortcuts').uncheck();
    await page.keyboard.press('Escape');
    await page.locator('dialog').waitFor({ state: 'detached' });
    await page.evaluate(() => document.activeElement.blur());
    await page.keyboard.press('.');
    await page.keyboard.press('?');
    assert.equal((await lesson.status()).playing, false);
    await lesson.skip(1_000);
    await lesson.press('Step');
    assert.equal((await lesson.status()).step, step + 1, 'only the button moved it');
    assert.equal(await page.locator('dialog').count(), 0);
  },

  async 'the focus outlives an answer, a violation and the panel of partitions'(visits) {
    const lesson = await visits.visit(AT_START);
    const { page } = lesson;
    const lost = [];
    for (const [how, press] of [['by key', (it) => it.press('Enter')], ['by pointer', (it) => it.click()]]) {
      const look = async (gone, what) => {
        await page.locator(gone).first().waitFor({ state: 'detached' });
        // On a busy machine Yew lets frames through between its changes and what is done after them.
        const isKept = () => document.activeElement !== document.body;
        await page.waitForFunction(isKept).catch(() => lost.push(`${what}, ${how}`));
      };
      if (how === 'by pointer') await lesson.revisit('#/lesson/raft');
      await lesson.takeOver();
      const inTray = (name) => page.locator(TRAY).getByRole('button', { name });
      await press(page.locator(ACT));
      await press(inTray('Partition…'));
      await page.getByRole('checkbox', { name: 'S1' }).press('Space');
      await press(lesson.button('Cut off S1'));
      await look('dialog', 'after a partition was cut');
      await page.locator('.stage .split').waitFor({ state: 'attached' });
      await press(inTray('Heal all'));
      await look('.split', 'after the links were healed');
      await lesson.toLeader();
      await press(inTray('Crash the leader'));
      await press(page.locator(ACT));
      await look(TRAY, 'after the tray was closed');
      await press(page.locator('[data-role=guess] summary'));
      await press(page.locator('.predict__options button').first());
      await look('.predict__options button:enabled', 'after a guess');
      await press(page.locator('.predict__go'));
      await look('.predict', 'after the answer to a guess was read');
      await lesson.show('story');
      await lesson.toCard('timeout');
      await press(page.locator('.story__onward'));
      await lesson.skipTo('.predict__options');
      await press(page.locator('.predict__options button').first());
      await look('.predict__options button:enabled', 'after a question was answered');
      await press(page.locator('.story__onward'));
      await look('.predict', 'after the answer was read');
      await lesson.follow('#/lesson/raft?show=variant.vote-not-persisted');
      await lesson.fastest();
      await press(page.locator('.banner .btn--primary'));
      await lesson.skipTo('.climax');
      await press(page.locator('.climax .btn--primary'));
      await look('.climax', 'after "Go on" past a violation');
    }
    assert.deepEqual(lost, []);
  },

  async 'the focus stays on the stage when its message is dropped'(visits) {
    const { page } = await visits.visit({ ...AT_START, path: '#/lesson/retry?card=lost-reply' });
    await page.locator('.pin').first().waitFor();
    const message = page.locator('.messages [data-pick]').first();
    while ((await message.count()) === 0) await page.keyboard.press('ArrowLeft');
    await message.press('Enter');
    await page.locator('.menu').getByRole('button', { name: 'Drop' }).press('Enter');
    await page.locator('.menu').waitFor({ state: 'detached' });
    await page.locator('.lesson__stage:focus-within').waitFor();
  },

  'the focus goes past the bar, round a menu, and into dialogs and panels, which give it back': tagged(['brief'], async (visits) => {
    const lesson = await visits.visit();
    await skipsBar(lesson);
    await dialogsKeepFocus(lesson);
    await goesRoundMenu(lesson);
    await panelsLeavePage(lesson);
  }),

  async 'every stop of Tab can be seen, Tab comes round, and a stop that can not be seen is found'(visits) {
    const lesson = await visits.visit({ ...INSPECTING, path: '' });
    const { page } = lesson;
    const onHome = await stops(page);
    assert.ok(onHome.length > 5);
    assert.deepEqual(onHome.filter((stop) => !stop.seen || stop.small), []);
    await addStyle(page, '.btn--primary:focus-visible { outline: none !important; }');
    const unseen = (await stops(page)).filter((stop) => !stop.seen);
    assert.deepEqual(unseen.map(({ name }) => name), ['Start the challenges']);
    await lesson.reopen('#/lesson/raft');
    await lesson.toLeader();
    await page.evaluate(() => document.activeElement.blur());
    const seen = await stops(page);
    assert.ok(seen.length > 30, `only ${seen.length} stops`);
    assert.deepEqual(seen.filter((stop) => !stop.seen || stop.small), []);
  },
};
