// The page guides its reader: focus, hints, questions and the climax.

import assert from 'node:assert/strict';
import { findings } from '../site/access.mjs';
import { AT_START, INSPECTING } from '../support/browser.mjs';
import { tagged } from '../runner/tags.mjs';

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

async function dimsAllButGuilty(lesson) {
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
}

export default {
  'the keyboard alone leads through a story, its question, a word that highlights its node, and its end': tagged(['brief'], async (visits) => {
    const lesson = await visits.visit();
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
    await hasFocus(page, '.story__onward');
    assert.deepEqual(await findings(page), []);
    assert.equal(await lesson.onward('Enter'), 'leader');
    await hasFocus(page, '.story__onward');
    await tabTo(page, '.story__step .w-leader', 'Shift+Tab');
    await page.locator('.named[data-role=crowned]').waitFor();
    await tabTo(page, '.story__onward');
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
    const lesson = await visits.visit({ path: BROKEN });
    const { page } = lesson;
    await page.locator('.banner').waitFor();
    assert.match(await page.locator('.on-purpose').innerText(), /Broken on purpose: /);
    await tabTo(page, '.banner .btn--primary');
    await page.keyboard.press('Enter');
    await lesson.skipTo('.climax');
    await hasFocus(page, '.climax');
    await skipTo(page, '.climax');
    await tabTo(page, '.climax button:text("Share this")');
    await page.keyboard.press('Enter');
    const address = await page.locator('dialog[open] textarea').first().inputValue();
    const told = await page.locator('.climax').innerText();
    assert.match(told, /S\d/, 'it names who did it');
    await page.keyboard.press('Escape');
    await hasFocus(page, '.climax button');
    for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
    await lesson.until({ playing: true });
    await hasFocus(page, '.transport__play');
    const friend = await visits.visit({ base: address, path: '' });
    assert.equal(await friend.page.locator('.climax').innerText(), told);
  },

  async 'a violation dims all but the guilty and tops the checks, and a missed "eventually" property stops its run at the end'(visits) {
    const lesson = await visits.visit({ ...INSPECTING, path: '#/lesson/raft?show=task.break-log', calm: true });
    const { page } = lesson;
    await dimsAllButGuilty(lesson);
    await lesson.follow('#/lesson/retry?show=variant.never-half-opens');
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

  async "a question raised by a node's menu is only offered, and that of a shared link stops the run and stays"(visits) {
    const lesson = await visits.visit(AT_START);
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

    await lesson.revisit(hash);
    await lesson.page.locator('.predict', { hasText: 'Who leads next' }).waitFor();
    const asked = await lesson.status();
    await lesson.skip(30_000);
    assert.deepEqual(await lesson.status(), { ...asked, playing: false });
    assert.ok(await lesson.page.locator('.predict__options button').first().isEnabled());
  },
};
