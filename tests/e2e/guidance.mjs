// The page guides its reader: focus, hints, questions and the climax.

import assert from 'node:assert/strict';
import { findings } from './access.mjs';
import { AT_START, INSPECTING, LAPTOP, PHONE } from './browser.mjs';
import { tagged } from './tags.mjs';

const BROKEN = '#/lesson/raft?show=variant.vote-not-persisted';

const hasFocus = (page, selector) => page.locator(`${selector}:focus`).waitFor();

/** Presses a key until the element has the focus. */
async function tabTo(page, selector, key = 'Tab') {
  for (let press = 0; (await page.locator(`${selector}:focus`).count()) === 0; press++) {
    assert.ok(press < 60, `${key} does not reach ${selector}`);
    await page.keyboard.press(key);
  }
}

/** Follows the second skip link, which must lead to the element. */
async function skipTo(page, selector) {
  await tabTo(page, '.skip + .skip', 'Shift+Tab');
  await page.keyboard.press('Enter');
  await hasFocus(page, selector);
}

/** Opens Raft without questions and continues to a card. */
async function atCard(visits, card, options) {
  const lesson = await visits.visit({ ...AT_START, clock: true, ...options });
  await lesson.unasked();
  await lesson.toCard(card);
  return lesson;
}

const isClipped = (locator) => locator.evaluate((it) => it.scrollHeight > it.clientHeight + 1);

export default {
  'the keyboard alone leads through a story, its question and its end': tagged(['brief'], async (visits) => {
    const lesson = await visits.visit({ clock: true });
    const { page } = lesson;
    await page.locator('.story__onward').waitFor();
    for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
    for (const card of ['boot', 'timeout']) {
      await hasFocus(page, '.story__onward');
      assert.equal(await lesson.onward('Enter'), card);
    }
    await hasFocus(page, '.story__onward');
    await page.keyboard.press('Enter');
    await hasFocus(page, '.predict');
    await skipTo(page, '.predict');
    await tabTo(page, '.predict__options button');
    await page.keyboard.press('Enter');
    await hasFocus(page, '.predict__go');
    assert.deepEqual(await findings(page), []);
    assert.equal(await lesson.onward('Enter'), 'leader');
    await hasFocus(page, '.story__onward');
    for (let press = 0; (await lesson.onward('PageDown')) !== 'heal'; press++) {
      assert.ok(press < 20, 'the story ends');
      assert.notEqual((await lesson.focused()).tag, 'body', 'the focus is never lost');
    }
    await page.keyboard.press('PageDown');
    await hasFocus(page, '.story__end');
    assert.ok(await lesson.inView('.story__end h2'));
    assert.deepEqual(await findings(page), []);
  }),

  async 'the keyboard alone reaches a violation, shares it and goes on'(visits) {
    const lesson = await visits.visit({ path: BROKEN, clock: true });
    const { page } = lesson;
    await page.locator('.banner').waitFor();
    await tabTo(page, '.banner .btn--primary');
    await page.keyboard.press('Enter');
    await lesson.skipTo('.climax');
    await hasFocus(page, '.climax');
    await skipTo(page, '.climax');
    await tabTo(page, '.climax button:text("Share this")');
    await page.keyboard.press('Enter');
    const address = await page.locator('dialog[open] textarea').first().inputValue();
    const friend = await visits.visit({ base: address, path: '' });
    assert.equal(await friend.page.locator('.climax').innerText(), await page.locator('.climax').innerText());
    await page.keyboard.press('Escape');
    await hasFocus(page, '.climax button');
    for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
    await lesson.until({ playing: true });
    await hasFocus(page, '.transport__play');
  },

  async 'a violation dims all but the guilty, and its check moves to the top'(visits) {
    const lesson = await visits.visit({ ...INSPECTING, path: '#/lesson/raft?show=task.break-log', clock: true, calm: true });
    const { page } = lesson;
    await lesson.lookInside();
    await lesson.tab('Checks').click();
    const top = page.locator('.check-row').first();
    const before = await top.getAttribute('data-id');
    await lesson.fastest();
    await page.locator('.transport__play').click();
    await lesson.skipTo('.climax');
    assert.match(await top.getAttribute('class'), /check-row--bad/);
    assert.notEqual(await top.getAttribute('data-id'), before);
    const dimmed = (selector) => page.locator(selector).evaluateAll((all) => [...new Set(all.map((it) => getComputedStyle(it).opacity < 0.5))]);
    assert.deepEqual(await dimmed('.stage .node--guilty'), [false]);
    assert.deepEqual(await dimmed('.stage :is(.link, .node:not(.node--guilty))'), [true]);
  },

  async 'a run that misses an "eventually" property stops at its end, and says so'(visits) {
    const lesson = await visits.visit({ ...INSPECTING, path: '#/lesson/retry?show=variant.never-half-opens', clock: true });
    const { page } = lesson;
    const reach = async () => {
      await lesson.fastest();
      await page.locator('.transport__play').click();
      await lesson.skipTo('.climax');
      assert.match(await page.locator('.climax').innerText(), /this promise is still not kept/);
      assert.equal((await lesson.status()).playing, false);
    };
    await reach();
    // The same for a branch that the search finds.
    await page.locator('.timeline__track[role=slider]').press('Home');
    await lesson.lookInside();
    await lesson.tab('Checks').click();
    await page.locator('[data-role=search-open]').click();
    await page.locator('[data-role=search] [data-key=from]').selectOption({ label: 'The moment shown' });
    for (const role of ['search-go', 'search-play']) await page.locator(`[data-role=${role}]`).click({ timeout: 60_000 });
    await page.locator('.branch').nth(1).waitFor();
    await reach();
  },

  async 'an "eventually" property is pending, not violated, while a majority is down'(visits) {
    const lesson = await visits.visit({ ...INSPECTING, clock: true });
    const { page } = lesson;
    await lesson.tab('Checks').click();
    for (const node of ['node-0', 'node-1', 'node-2']) await lesson.menu(node, 'Crash');
    await lesson.play();
    await lesson.skip(2_000);
    assert.equal((await lesson.status()).playing, true);
    assert.equal(await page.locator('.check-row[data-id=progress]').getAttribute('class'), 'check-row');
    await lesson.onNetwork('Restart all');
    await lesson.thing('node-5').press('Enter');
    await page.locator('.menu__group button').first().click();
    await lesson.skipTo('.check-row--good[data-id=progress]');
  },

  async "a question raised by a node's menu is only offered, and that of a shared link stops the run and stays"(visits) {
    const lesson = await visits.visit({ ...AT_START, clock: true });
    const leader = await lesson.toLeader();
    await lesson.menu(leader.id, 'Crash');
    await lesson.pause();
    const { hash } = await lesson.share();
    await lesson.button('Run').click();
    assert.match(await lesson.page.locator('[data-role=guess] summary').innerText(), /Who leads next/);
    await lesson.skipTo('[data-role=crowned]');
    assert.equal((await lesson.status()).playing, true);
    // The column has told the answer by now.
    await lesson.page.locator('[data-role=guess]').waitFor({ state: 'detached' });

    const friend = await visits.visit({ path: hash, clock: true });
    await friend.page.locator('.predict', { hasText: 'Who leads next' }).waitFor();
    const asked = await friend.status();
    await friend.skip(30_000);
    assert.deepEqual(await friend.status(), { ...asked, playing: false });
    assert.ok(await friend.page.locator('.predict__options button').first().isEnabled());
  },

  async 'the stage keeps its size, and Continue its place'(visits) {
    const lesson = await atCard(visits, 'timeout', LAPTOP);
    const boxes = () => Promise.all(['.stage', '.story__onward'].map((part) => lesson.page.locator(part).boundingBox()));
    const before = await boxes();
    for (let press = 0; press < 8; press++) {
      const card = await lesson.onward();
      assert.deepEqual(await boxes(), before, card ?? 'the end');
    }
    await lesson.lookInside();
    assert.deepEqual(await boxes(), before, 'the inspector');
  },

  async 'Help explains cells and timers, and its legend is whole'(visits) {
    const lesson = await visits.visit({ ...AT_START, width: 1024 });
    await lesson.press('Help');
    const legend = lesson.page.locator('dialog .legend');
    assert.match(await legend.innerText(), /A timer[^]*Solid[^]*Dashed/);
    assert.equal(await isClipped(legend), false);
  },

  async 'a word highlights its node on focus and on a tap'(visits) {
    const word = '.story__step .w-leader';
    const named = '.named[data-role=crowned]';
    const laptop = await atCard(visits, 'leader');
    await tabTo(laptop.page, word, 'Shift+Tab');
    await laptop.page.locator(named).waitFor();
    const phone = await atCard(visits, 'leader', PHONE);
    assert.equal(await phone.page.locator(named).count(), 0);
    await phone.page.locator(word).first().tap();
    await phone.skip(1_000);
    assert.equal(await phone.page.locator(named).count(), 1, 'the highlight outlasts the touch');
  },

  async 'a card asks for an explanation and hides the answer until it is opened'(visits) {
    const lesson = await atCard(visits, 'commit');
    const prompt = lesson.page.locator('.prompt');
    assert.match(await prompt.locator('h3').innerText(), /^Why .*\?$/);
    const answer = prompt.locator('.answer .prose');
    assert.equal(await answer.isVisible(), false);
    await prompt.locator('summary').click();
    assert.match(await answer.innerText(), /leader/);
    assert.deepEqual(await findings(lesson.page), []);
    await lesson.onward();
    assert.equal(await prompt.count(), 0);
  },

  async 'a presenter has the card, the inspector on I and the quiz on M'(visits) {
    const lesson = await atCard(visits, 'timeout', { width: 1280, height: 720 });
    const { page } = lesson;
    const press = async (key, selector, state) => {
      await page.keyboard.press(key);
      await page.locator(selector).waitFor({ state });
    };
    await press('p', '.hall__caption');
    assert.ok(await lesson.inView('.hall__caption li:last-child'));
    assert.ok((await page.locator('.hall__caption > strong').evaluate((it) => parseFloat(getComputedStyle(it).fontSize))) >= 720 / 30);
    await press('i', '.inspector');
    await press('i', '.inspector', 'detached');
    const before = await lesson.status();
    await press('m', '.quiz[data-question="1"] dialog');
    assert.equal(await page.locator('.quiz__answer').count(), 0);
    await press('PageDown', '.quiz__answer');
    assert.deepEqual(await findings(page), []);
    await press('PageDown', '.quiz[data-question="2"] dialog');
    await press('m', '.quiz', 'detached');
    assert.deepEqual(await lesson.status(), before, 'the keys of the quiz do not move the run');
  },
};
