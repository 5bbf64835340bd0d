// Working on a task: its own run, the skip to its next change, and the controls that it needs.

import assert from 'node:assert/strict';
import { findings } from '../site/access.mjs';
import { AT_START, LAPTOP, PHONE } from '../support/browser.mjs';

const TASK = '.task--asked';
const RESTS = '[data-role=run][data-playing=false]';

/** For each condition of the current task, whether it is met. */
async function met(lesson) {
  // The conditions are read five times a second.
  await lesson.page.waitForTimeout(250);
  return lesson.page.locator(`${TASK} [data-met]`).evaluateAll((all) => all.map((it) => it.dataset.met === 'true'));
}

/** Presses Skip, which plays until a condition changes. Returns which conditions are then met. */
async function skipToChange(lesson) {
  await lesson.page.click('[data-role=skip]');
  await lesson.rendered();
  await lesson.skipTo(RESTS);
  return met(lesson);
}

/** Leaves the current task for another. */
async function turnTo(lesson, id) {
  const { page } = lesson;
  await page.click('[data-role=all-tasks] > summary');
  await lesson.unfoldList();
  await page.click(`[data-id=${id}] [data-role=make-current]`);
}

/** A violation that solves the task is a success, and hides neither the hand-in nor the timeline. */
async function solvesByViolation(lesson) {
  const { page } = lesson;
  await lesson.follow('#/lesson/logs-and-clocks?task=break-receive');
  await page.locator(TASK).waitFor();
  assert.match(await page.textContent('.nodes'), /Lamport clock/);
  await lesson.menu('node-0', /pay B2/i);
  await lesson.skipTo('.task--ended');
  assert.match(await page.innerText('.task--ended'), /^Task solved: .*\n.*Lamport/s);
  assert.equal(await page.locator('.climax, .stage--broken, .news .notice, [data-playing=true]').count(), 0);
  for (const role of ['hand-in', 'next-task']) assert.ok(await lesson.inView(`${TASK} [data-role=${role}]`), role);
  assert.ok(await page.getByRole('slider', { name: 'Timeline' }).isVisible());
}

/** The nodes stay in place while the sides of a partition are chosen. */
async function choosesSidesInPlace(lesson) {
  await lesson.follow('#/lesson/quorum-replication?task=stand-in-stale');
  await lesson.page.locator(`${TASK} .conditions`).waitFor();
  const stage = () => lesson.page.locator('.stage').boundingBox();
  const before = await stage();
  await lesson.menu('node-1', 'Cut off…');
  await lesson.page.locator('.side-box--chosen').first().waitFor();
  assert.deepEqual(await stage(), before);
}

/** A line that is lost says so, and its Undo goes back to before the act that lost it. */
async function undoesLoss(lesson) {
  const { page } = lesson;
  await lesson.follow('#/lesson/cache?task=two-queries');
  const [cache, other] = await Promise.all([/^Cache/, /^Database/].map((name) => page.locator('.nodes').getByRole('button', { name }).getAttribute('data-pick')));
  await lesson.menu(other, 'Pause');
  await lesson.menu(cache, 'Crash');
  await lesson.menu(cache, 'Restart');
  await page.getByText('can no longer come true').waitFor();
  assert.deepEqual(await findings(page, TASK), []);
  await page.click('[data-role=undo-loss]');
  await page.locator('.conditions__lost').waitFor({ state: 'detached' });
  assert.deepEqual(await met(lesson), [true, false]);
  assert.equal(await page.locator('.nodes .node--paused').count(), 1, 'the earlier act stays');
}

/** The goal stays in view, and every message that can be dropped is named. */
async function keepsGoalInView(lesson) {
  const { page } = lesson;
  await lesson.tab('Tasks').tap();
  await page.tap('[data-id=overtake] [data-role=make-current]');
  await page.tap(`${TASK} .task__hint summary`);
  await page.locator(`${TASK} .task__hint p`).last().scrollIntoViewIfNeeded();
  assert.ok(await lesson.inView(`${TASK} [data-role=conditions]`));
  await page.tap(`${TASK} .task__hint summary`);
  await (await lesson.tray('requests')).locator('[data-role=request]').first().tap();
  await page.tap('.transport__play');
  await lesson.skipTo('.message');
  const named = (await lesson.tray('messages')).getByRole('button', { name: /\w.*, \w+→\w+$/ });
  assert.deepEqual([await named.count(), await page.locator('.message').count()], [2, 2]);
  await lesson.skip(1_500);
  for (const part of [`${TASK} [data-role=conditions]`, '[data-role=caused] li:last-child']) assert.ok(await lesson.inView(part), part);
}

/** The course's first task says how to begin, its hint shows when it is unfolded, and the tray makes room for Hand in. */
async function solvesFirstTask(lesson) {
  const { page } = lesson;
  await page.setViewportSize({ width: 390, height: 660 });
  await lesson.follow('#/lesson/foundations?task=left-waiting');
  await page.locator('[data-role=how-to-begin]').waitFor();
  await page.tap(`${TASK} .task__hint summary`);
  await page.waitForTimeout(100);
  assert.ok(await lesson.inView(`${TASK} .task__hint p`));
  await page.tap(`${TASK} .task__hint summary`);
  const tray = await lesson.tray('nodes');
  await tray.locator('[data-thing=node-0]').tap();
  await tray.getByRole('button', { name: /N1 ?→ ?N2/ }).tap();
  await (await lesson.tray('requests')).locator('[data-role=request]').first().tap();
  await page.tap('.transport__play');
  await lesson.skipTo('.task--ended');
  await tray.waitFor({ state: 'detached' });
  await page.waitForTimeout(100);
  assert.ok(await lesson.inView(`${TASK} [data-role=hand-in]`));
}

export default {
  async "a phone keeps a task's goal, its nodes and its hand-in in view, and a line that is lost can be undone"(visits) {
    const lesson = await visits.visit({ ...AT_START, ...PHONE, path: '#/lesson/broadcast' });
    await keepsGoalInView(lesson);
    await undoesLoss(lesson);
    await solvesByViolation(lesson);
    await choosesSidesInPlace(lesson);
    await solvesFirstTask(lesson);
  },

  async 'on a phone, a solved task says what it showed, and the table of nodes has the whole result'(visits) {
    const lesson = await visits.visit({ ...PHONE, path: '#/lesson/voting?task=outvote-the-truth', calm: true });
    const { page } = lesson;
    await page.locator(TASK).waitFor();
    for (const module of ['node-0', 'node-1', 'node-2']) await lesson.menu(module, /too high by 1/);
    await lesson.request();
    await lesson.play();
    await lesson.skipTo('.task--ended');
    assert.match(await page.innerText('[data-role=task-showed]'), /^A vote finds what most modules say/);
    assert.match(await page.innerText('.node-table tfoot'), /output\s+50.*result\s+50\s*wrong/s);
    const isCut = (all) => all.some((it) => it.scrollWidth > it.clientWidth || it.scrollHeight > it.clientHeight + 1);
    assert.equal(await page.locator('.node-table, .node-table td').evaluateAll(isCut), false);
    for (const part of ['.node-table tfoot', `${TASK} [data-role=next-task]`]) assert.ok(await lesson.inView(part), part);
    assert.deepEqual(await findings(page), []);
  },

  async 'Skip stands still at the very step of a change, and a reload, Undo and another task keep what they should'(visits) {
    const lesson = await visits.visit({ ...AT_START, ...LAPTOP, path: '#/lesson/retry' });
    const { page } = lesson;
    await lesson.show('tasks');
    await page.click('[data-id=failed-but-charged] [data-role=make-current]');
    await lesson.request();
    assert.deepEqual(await skipToChange(lesson), [true, false]);
    const there = await lesson.status();
    await page.click('[data-tool=drop]');
    await lesson.skip(1_000);
    assert.deepEqual(await lesson.status(), there, 'a tool does not set it going');
    await lesson.press('Step back');
    assert.deepEqual(await met(lesson), [false, false]);
    await lesson.press('Step');
    assert.deepEqual(await skipToChange(lesson), [false, false]);
    await page.click('[data-role=undo]');
    await lesson.until({ digest: there.digest });

    await page.reload();
    await page.locator(`${TASK}[data-id=failed-but-charged]`).waitFor();
    assert.equal((await lesson.status()).digest, there.digest);
    assert.deepEqual(await findings(page, TASK), []);
    await turnTo(lesson, 'recognised');
    await lesson.until({ now_us: 0 });
    await lesson.button('Go back to it').click();
    await lesson.until({ digest: there.digest });
    assert.equal(await page.getAttribute(TASK, 'data-id'), 'failed-but-charged');
    await turnTo(lesson, 'recognised');
    await lesson.request();
    await page.click('[data-role=undo]');
    await page.locator('[data-role=undo][aria-disabled=true]').waitFor();
  },

  async 'the controls that a task speaks of are in view'(visits) {
    const lesson = await visits.visit({ ...LAPTOP, path: '#/lesson/locks?task=break-reads' });
    const { page } = lesson;
    await lesson.menu('node-1', 'Pause');
    await page.locator('.node--paused').waitFor();
    await turnTo(lesson, 'two-believe');
    await page.click('.task--asked .task__hint summary');
    await lesson.thing('node-2').click();
    assert.ok(await lesson.inView('.menu .amount:has-text("Clock rate")'));
    await lesson.follow('#/lesson/redundancy?task=break-room');
    await lesson.tray();
    assert.ok(await lesson.inView('.tray [data-role=request]:has-text("cut power")'));

    await lesson.follow('#/lesson/self-healing');
    await lesson.show('tasks');
    await page.locator('.task').first().waitFor();
    assert.equal(await page.locator('.task:visible').count(), 6);
    await lesson.unfoldList();
    await page.locator('.task', { hasText: 'Outlast a pause' }).locator('[data-role=make-current]').click();
    await page.locator('.lesson__controls [data-role=reason]', { hasText: 'Your move' }).waitFor();
    await page.locator('.node', { hasText: 'Kubelet' }).locator('[data-pick]').first().press('Enter');
    await (await lesson.offer(/threshold 5/i)).waitFor();
    await page.keyboard.press('Escape');

    await lesson.follow('#/lesson/raft?task=lost-entry');
    await (await lesson.tray()).getByRole('button', { name: 'read x' }).waitFor();
    assert.equal(await page.isVisible('[data-section=build]'), false, 'Build is behind All tasks');
    await lesson.show('build');
  },
};
