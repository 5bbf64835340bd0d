// Faults as a visitor makes them, and what they do to the cluster.

import assert from 'node:assert/strict';
import { AT_START, INSPECTING } from '../support/browser.mjs';

/** What can not be done is in no menu; in the tray it says why and does nothing. */
async function refusesRestart(lesson, leader) {
  const before = await lesson.status();
  await lesson.thing(leader.id).press('Enter');
  assert.equal(await (await lesson.offer(/^Restart/)).count(), 0);
  await lesson.page.keyboard.press('Escape');
  const restart = (await lesson.tray()).getByRole('button', { name: 'Restart all', disabled: true });
  assert.match(await restart.getAttribute('title'), /\w+ \w+/);
  await restart.click({ force: true });
  assert.deepEqual(await lesson.status(), before);
  await lesson.closeTray();
}

/** A message in flight can be dropped, and says why it was lost. */
async function dropsMessage(lesson) {
  const message = lesson.page.locator('.messages [data-pick]').first();
  const pick = await message.getAttribute('data-pick');
  const words = await message.getAttribute('aria-label');
  await message.press('Enter');
  await (await lesson.offer('Drop')).click();
  await lesson.thing(pick).waitFor({ state: 'detached' });
  const lost = lesson.page.locator('.message--lost');
  assert.match(await lost.first().getAttribute('aria-label'), /\(dropped\)/);
  await lesson.tab('Events').click();
  assert.match(await lesson.page.locator('.events__table tbody tr').first().innerText(), /drop/i, words);
}

/** A link says which way it is cut. */
async function cutsAndHeals(lesson, leader) {
  const follower = leader.name === 'S1' ? 'S2' : 'S1';
  const [a, b] = [leader.name, follower].sort();
  const link = lesson.page.locator(`.links [aria-label^="Link between ${a} and ${b}:"]`);
  await link.press('Enter');
  await (await lesson.offer(`Cut ${leader.name}→${follower}`)).click();
  assert.equal(await link.getAttribute('aria-label'), `Link between ${a} and ${b}: cut from ${leader.name} to ${follower} only`);
  await lesson.page.locator('.link--half').waitFor();
  await lesson.partition(a);
  assert.equal(await link.getAttribute('aria-label'), `Link between ${a} and ${b}: cut both ways`);
  await lesson.onNetwork('Heal all');
  assert.equal(await link.getAttribute('aria-label'), `Link between ${a} and ${b}: open`);
}

/** The stage and the tab State show a crash, and what is on the disk after a restart. */
async function crashesAndRestarts(lesson, leader) {
  const shown = async () => {
    const { role, currentTerm } = (await lesson.state())[leader.name];
    return [role, Number(currentTerm)];
  };
  await lesson.tab('State').click();
  assert.deepEqual(await shown(), ['leader', leader.term]);
  await lesson.menu(leader.id, 'Crash');
  assert.match(await lesson.thing(leader.id).getAttribute('aria-label'), /down/);
  assert.deepEqual(await shown(), ['down', leader.term]);
  await lesson.menu(leader.id, 'Restart with a wiped disk');
  assert.deepEqual(await shown(), ['follower', 0]);
}

/** A timer fired by hand starts an election, and Why? says so. */
async function firesTimer(lesson) {
  await lesson.thing('node-2').press('Enter');
  await (await lesson.offer('Time out now')).click();
  const state = await lesson.state();
  assert.equal(state.S3.role, 'candidate');
  await lesson.tab('Events').click();
  await lesson.page.locator('.events__table tbody tr').first().locator('button').last().click();
  const why = lesson.page.locator('.why');
  await why.waitFor();
  assert.ok((await why.locator('li').count()) > 0);
  assert.match(await why.innerText(), /S3/);
}

export default {
  async 'a drop, a cut, a crash and a timeout show on the stage and in the inspector, and what can not be done is refused'(visits) {
    const lesson = await visits.visit(INSPECTING);
    const leader = await lesson.toLeader();
    await refusesRestart(lesson, leader);
    await lesson.takeOver();
    await lesson.pause();
    await lesson.lookInside();
    await dropsMessage(lesson);
    await cutsAndHeals(lesson, leader);
    await crashesAndRestarts(lesson, leader);
    await firesTimer(lesson);
  },

  async 'a question is offered while the run plays on; a schedule crashes the leader, and the task that this solves is kept'(visits) {
    const lesson = await visits.visit(AT_START);
    await lesson.takeOver();
    await lesson.page.locator('.transport__play').click();
    await lesson.skipTo('[data-role=guess]');
    await lesson.skipTo('[data-role=crowned]');
    const guess = lesson.page.locator('[data-role=guess]');
    await guess.locator('summary').click();
    await guess.locator('.option').first().click();
    assert.equal(await guess.locator('.option--right').innerText(), (await lesson.leader()).name);
    await guess.locator('.predict__go').click();
    await guess.waitFor({ state: 'detached' });
    assert.equal((await lesson.status()).playing, true);

    await lesson.onNetwork('Schedule…');
    await lesson.page.locator('dialog[open] button[type=submit]').click();
    await lesson.page.locator('dialog').waitFor({ state: 'detached' });
    await lesson.closeTray();
    await lesson.play();
    await lesson.skipTo('.node--down');
    await lesson.skipTo('.timeline .mark--fault');
    await lesson.skipTo('.story-column__solved');
    assert.match(await lesson.page.innerText('.story-column__solved'), /^Task solved:/);
    assert.equal(await lesson.page.locator('.notice').count(), 0);
    await lesson.pause();
    await lesson.tab('Tasks').click();
    const solved = lesson.page.locator('.task--solved');
    await solved.first().waitFor();
    const ids = await solved.evaluateAll((all) => all.map((it) => it.dataset.id));
    assert.ok(ids.includes('two-terms'), `solved: ${ids}`);
    await lesson.page.reload();
    await lesson.tab('Tasks').click();
    await lesson.page.locator('.task--solved[data-id="two-terms"]').waitFor();
  },
};
