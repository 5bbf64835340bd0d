// The tab Practice, and See as this node. The right answers come from the command line. hardship.mjs tries it offline.

import assert from 'node:assert/strict';
import { findings } from '../site/access.mjs';
import { AT_START, LAPTOP, PHONE } from '../support/browser.mjs';
import { netsplit } from '../support/cli.mjs';
import { addStyle } from '../support/lesson.mjs';
import { overflow, tooSmall } from './phone.mjs';

const FEEDBACK = '.practice__feedback';

const questions = (...args) => netsplit('questions', ...args, '--lang', 'en').json.questions;

/** Waits for the question at this place of the round, and gives its id. */
async function shown(lesson, place) {
  await lesson.page.getByText(`Question ${place} of 6`).waitFor();
  await lesson.rendered();
  return lesson.page.getAttribute('.practice', 'data-question');
}

/** Waits until a press would not be taken for the second half of a double one. */
const ready = (lesson) => lesson.page.evaluate(() => Promise.all(document.querySelector('.practice, .practice-summary').getAnimations().map((it) => it.finished)));

/** Presses a key, and waits until the page listens for the next. */
async function press(lesson, key) {
  await ready(lesson);
  await lesson.page.keyboard.press(key);
  await lesson.rendered();
}

/** A mistake leads to the variant that makes it, Back to its feedback, and that to the rule. */
async function followMistake(lesson, question) {
  await lesson.follow(question.page);
  const { page } = lesson;
  await page.click('[data-option=grant]');
  const link = page.getByRole('link', { name: 'See what this mistake can break' });
  assert.match(await link.getAttribute('href'), /variant\.no-up-to-date-check/);
  await link.click();
  await page.locator('.on-purpose').waitFor();
  await lesson.thing('node-0').waitFor();
  await page.goBack();
  assert.equal(await shown(lesson, 1), question.id);
  await page.getByRole('link', { name: 'The rule in Reading' }).click();
  await page.locator('#read-rules').waitFor();
}

export default {
  async 'a round by keyboard survives a reload and marks the tile, and a mistake is named and leads to its variant and its rule'(visits) {
    const all = questions('raft');
    const lesson = await visits.visit({ ...LAPTOP, calm: true, path: '#/lesson/raft?practice=vote.2' });
    const { page } = lesson;
    for (let place = 1; place <= 6; place++) {
      const id = await shown(lesson, place);
      if (place === 4) {
        await page.reload();
        assert.equal(await shown(lesson, place), id);
      }
      const { options, answer, choose_all, reason } = all.find((it) => it.id === id);
      if (place === 1) assert.ok(await page.evaluate(() => document.documentElement.scrollHeight <= innerHeight), 'nothing to scroll to');
      if (place === 1) await press(lesson, 'a');
      await page.locator('[data-option]').first().focus();
      if (place === 1) await press(lesson, 'Shift+B');
      assert.equal(await page.locator(FEEDBACK).count(), 0, 'a letter answers only among the options, and without Shift');
      for (const chosen of place === 1 ? ['grant'] : answer) await press(lesson, 'abcdef'[options.findIndex((it) => it.id === chosen)]);
      if (choose_all) await page.press('.practice__next', 'Enter');
      await page.locator(FEEDBACK, { hasText: reason }).waitFor();
      assert.equal(await page.textContent(`${FEEDBACK} strong`), place === 1 ? 'Not quite.' : 'Right.', id);
      await press(lesson, 'Enter');
    }
    await page.getByRole('heading', { name: '5 of 6 right' }).waitFor();
    assert.deepEqual(await page.locator('.practice-summary h4').allTextContents(), ['A second candidate in one term']);
    await lesson.toMap();
    await page.locator('.map [data-lesson=raft] [data-role=best-round]', { hasText: '5 of 6' }).waitFor();
    await followMistake(lesson, questions('raft', '--kind', 'vote').find((it) => it.case === 'longer-but-older'));
  },

  async 'a phone has room for four tabs and for twins, which can be played, and has the language in its menu'(visits) {
    const question = questions('retry', '--kind', 'charged').find(({ twin }) => twin);
    const lesson = await visits.visit({ ...PHONE, calm: true, path: question.page });
    const { page } = lesson;
    // A phone's own typeface may be much wider than the usual one.
    await addStyle(page, ':root { --sans: "DejaVu Sans", Verdana, sans-serif !important; }');
    assert.equal(await shown(lesson, 1), question.id);
    for (const part of ['[data-role=picker] > button', '#tab-story', '#tab-play', '#tab-practice', '#tab-tasks', '[data-role=menu] > button']) {
      assert.ok(await lesson.inView(part), part);
    }
    assert.deepEqual(await tooSmall(page, '.tabs__tab, [data-option]'), []);
    assert.ok((await overflow(page)) <= 0, 'the open question fits');
    assert.equal(await page.locator('.twin, .stage').count(), 0);
    await page.tap('[data-option=cannot-tell]');
    await page.locator('.twin').nth(1).waitFor();
    assert.ok((await overflow(page)) <= 0, 'the twins fit');
    assert.deepEqual(await findings(page), []);
    assert.ok(await page.isHidden('[data-role=language]'));
    await lesson.using(page.locator('[data-role=menu-language]'), (it) => it.tap());
    for (const [name, link] of [['打开其中一次运行', question.link], ['打开另一次运行', question.twin]]) {
      await page.getByRole('link', { name }).tap();
      await lesson.until({ digest: netsplit('run', 'retry', '--link', link).json.digest });
      await lesson.thing('node-0').waitFor();
      await page.goBack();
      await page.locator(FEEDBACK).waitFor();
    }

    await ready(lesson);
    // The animation stands still, so that a slow machine cannot turn the double tap into two single ones.
    await addStyle(page, '.practice.practice.practice { animation-play-state: paused !important; }');
    await page.tap('.practice__next');
    await page.getByText('第 2 题').waitFor();
    const option = page.locator('[data-option]').first();
    await option.scrollIntoViewIfNeeded();
    const { x, y } = await option.boundingBox();
    await page.touchscreen.tap(x + 9, y + 9);
    await lesson.rendered();
    assert.equal(await page.locator(`${FEEDBACK}, [data-option][aria-pressed=true]`).count(), 0, 'a double tap answers nothing');
  },

  async "a story's last card leads to practice, a damaged address is named, and a clicker reveals an answer only in presenter mode"(visits) {
    const lesson = await visits.visit({ ...AT_START, ...LAPTOP, path: '#/lesson/retry?story=lost&card=lost-reply' });
    await lesson.page.locator('[data-story=lost-reply]').waitFor();
    await lesson.unasked();
    await lesson.toCard(null);
    await lesson.page.click('[data-role=to-practice]');
    assert.match(await shown(lesson, 1), /^retry\//);

    await lesson.revisit('#/lesson/retry?practice=zebra');
    const { page } = lesson;
    await page.getByRole('alert').filter({ hasText: '“zebra”' }).waitFor();
    await lesson.follow('#/lesson/retry?practice=charged.999');
    await page.getByRole('alert').filter({ hasText: '“charged.999”' }).waitFor();
    await lesson.button('Start a round').click();
    const first = await shown(lesson, 1);
    await press(lesson, 'PageDown');
    assert.equal(await page.locator(FEEDBACK).count(), 0);
    await page.setViewportSize({ width: 1024, height: 768 });
    await press(lesson, 'p');
    await page.locator('[data-role=presenter-end]').waitFor();
    assert.equal(await page.locator('[role=tab]:visible, .practice__marks').count(), 0);
    await press(lesson, 'b');
    await page.locator('[data-role=blank]').waitFor();
    await press(lesson, 'b');
    await press(lesson, '1');
    await page.locator(FEEDBACK).waitFor();
    for (let place = 2; place <= 6; place++) {
      await press(lesson, 'PageDown');
      assert.notEqual(await shown(lesson, place), first);
      await press(lesson, 'PageDown');
      await page.locator(FEEDBACK).waitFor();
      await ready(lesson);
      assert.ok(await lesson.inView(FEEDBACK));
    }
    await press(lesson, 'PageDown');
    await page.getByRole('heading', { name: 'That was the last question.' }).waitFor();
    await press(lesson, 'PageUp');
    await shown(lesson, 6);
    for (const mode of [':root:not(.presenter)', '.presenter']) {
      await press(lesson, 'p');
      await page.locator(`${mode} .practice`).waitFor();
      assert.equal(await shown(lesson, 1), first);
      assert.equal(await page.locator(FEEDBACK).count(), 0, 'a rehearsal leaves no answer showing');
    }
  },

  async 'a node does not see that another was crashed from the tray'(visits) {
    const lesson = await visits.visit({ ...AT_START, ...LAPTOP });
    const { page } = lesson;
    const leader = await lesson.toLeader();
    await lesson.menu(leader.id, 'See as this node');
    await page.locator('.as-node .party--own', { hasText: leader.name }).waitFor();
    const tray = await lesson.tray('nodes');
    await tray.locator(`[data-thing=${leader.id === 'node-0' ? 'node-1' : 'node-0'}]`).click();
    await tray.getByRole('button', { name: 'Crash', exact: true }).click();
    await lesson.closeTray();
    await lesson.skip(500);
    assert.equal(await page.locator('.stage, .account, [data-role=last-act], [data-role=in-flight]').count(), 0);
    assert.doesNotMatch(await page.innerText('.lesson'), /reaches|crashe[sd]/i);
    await page.click('[data-role=see-all]');
    await page.locator('[data-role=last-act]', { hasText: /crash/i }).waitFor();
  },
};
