// Faults as a visitor makes them, and what they do to the cluster.

import assert from 'node:assert/strict';
import { AT_START, INSPECTING } from './browser.mjs';
import { KEEP_CUTS } from './lesson.mjs';

/** Chooses a number of servers in the set-up, and begins anew with it. */
async function withServers(lesson, count) {
  await lesson.show('setup');
  const panel = lesson.page.locator('.story-column .setup');
  await panel.getByLabel('Servers').selectOption(String(count));
  await panel.getByRole('button', { name: 'Restart with these settings' }).click();
  await lesson.thing(`node-${count - 1}`).waitFor();
  await lesson.show('story');
}

/** Whether each link of the stage is cut, by the names of its ends, in words. */
async function links(lesson) {
  const words = await lesson.page.locator('.links [data-pick]').evaluateAll((all) => all.map((it) => it.getAttribute('aria-label')));
  return Object.fromEntries(words.map((text) => text.match(/^Link between (.+): (.+)$/).slice(1)));
}

export default {
  async 'nine servers are parted 3-3-3 by two partitions, and nobody leads'(visits) {
    const lesson = await visits.visit(AT_START);
    await withServers(lesson, 9);
    await lesson.takeOver();
    const { step } = await lesson.status();
    await lesson.partition('S1', 'S2', 'S3');
    assert.equal((await lesson.status()).step, step + 1, 'one act');
    await lesson.partition('S4', 'S5', 'S6', KEEP_CUTS);
    const state = await links(lesson);
    const between = (a, b) => state[`S${a} and S${b}`];
    for (let a = 1; a <= 9; a++) {
      for (let b = a + 1; b <= 9; b++) {
        const same = Math.ceil(a / 3) === Math.ceil(b / 3);
        assert.equal(between(a, b), same ? 'open' : 'cut both ways', `S${a} and S${b}`);
      }
    }
    await lesson.page.locator('.stage .split').waitFor({ state: 'attached' });
    await lesson.play();
    await lesson.until({ step_min: step + 300 });
    await lesson.pause();
    assert.equal(await lesson.leader(), null, 'three of nine elect nobody');
    await lesson.onNetwork('Heal all');
    await lesson.play();
    await lesson.untilOtherLeader(null);
    await lesson.pause();
  },

  async 'a cut one way stops what goes that way only'(visits) {
    const lesson = await visits.visit(AT_START);
    const leader = await lesson.toLeader();
    const follower = leader.name === 'S1' ? 'S2' : 'S1';
    const [a, b] = [leader.name, follower].sort();
    const link = lesson.page.locator(`.links [aria-label^="Link between ${a} and ${b}:"]`);
    await link.press('Enter');
    await (await lesson.offer(`Cut ${leader.name}→${follower}`)).click();
    assert.equal(await link.getAttribute('aria-label'), `Link between ${a} and ${b}: cut from ${leader.name} to ${follower} only`);
    await lesson.page.locator('.link--half').waitFor();
    await lesson.play();
    // It hears no heartbeats any more, stands for election, and its requests still get through.
    const next = await lesson.untilOtherLeader(leader.name);
    await lesson.pause();
    assert.ok(next.term > leader.term);
  },

  async 'messages in flight can be dropped, and say why they were lost'(visits) {
    const lesson = await visits.visit(INSPECTING);
    await lesson.toLeader();
    await lesson.takeOver();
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
  },

  async 'a timer fired by hand starts an election, and Why? says so'(visits) {
    const lesson = await visits.visit(INSPECTING);
    await lesson.page.keyboard.press('ArrowRight');
    for (let k = 0; k < 8; k++) await lesson.page.keyboard.press('ArrowRight');
    await lesson.page.getByRole('slider', { name: 'Timeline' }).press('Home');
    for (let k = 0; k < 6; k++) await lesson.page.keyboard.press('ArrowRight');
    await lesson.takeOver();
    await lesson.thing('node-2').press('Enter');
    await lesson.page.locator('.menu__quick').getByRole('button', { name: 'Time out now' }).click();
    const state = await lesson.state();
    assert.equal(state.S3.role, 'candidate');
    await lesson.tab('Events').click();
    await lesson.page.locator('.events__table tbody tr').first().locator('button').last().click();
    const why = lesson.page.locator('.why');
    await why.waitFor();
    assert.ok((await why.locator('li').count()) > 0);
    assert.match(await why.innerText(), /S3/);
  },

  async 'a crashed server comes back from its disk, and a wiped one without it'(visits) {
    const lesson = await visits.visit(INSPECTING);
    const leader = await lesson.toLeader();
    await lesson.menu(leader.id, 'Crash');
    await lesson.menu(leader.id, 'Restart');
    let state = await lesson.state();
    assert.equal(state[leader.name].role, 'follower');
    assert.equal(Number(state[leader.name].currentTerm), leader.term);
    await lesson.menu(leader.id, 'Crash');
    await lesson.menu(leader.id, 'Restart with a wiped disk');
    state = await lesson.state();
    assert.equal(Number(state[leader.name].currentTerm), 0);
  },

  async 'what can not be done is in no menu; in the tray it says why and does nothing'(visits) {
    const lesson = await visits.visit(AT_START);
    const leader = await lesson.toLeader();
    const before = await lesson.status();
    await lesson.thing(leader.id).press('Enter');
    assert.equal(await (await lesson.offer(/^Restart/)).count(), 0);
    await lesson.page.keyboard.press('Escape');
    const restart = (await lesson.tray()).getByRole('button', { name: 'Restart all', disabled: true });
    assert.match(await restart.getAttribute('title'), /\w+ \w+/);
    await restart.click({ force: true });
    assert.deepEqual(await lesson.status(), before);
  },

  async 'a client writes, a majority stores it, and it is committed'(visits) {
    const lesson = await visits.visit(INSPECTING);
    await lesson.toLeader();
    await (await lesson.tray()).locator('[data-role=request]').first().click();
    await lesson.closeTray();
    await lesson.play();
    await lesson.page.locator('.cell--solid').first().waitFor();
    await lesson.pause();
    await lesson.page.locator('.timeline .mark--commit').first().waitFor({ state: 'attached' });
    const state = await lesson.state();
    const committed = Object.values(state).filter(({ commitIndex }) => Number(commitIndex) >= 1);
    assert.ok(committed.length >= 1);
  },

  async 'a question is offered while the run plays on, and its answer comes from the run'(visits) {
    const lesson = await visits.visit({ ...AT_START, clock: true });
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
  },

  async 'the leader can be crashed every so often by a schedule'(visits) {
    const lesson = await visits.visit(AT_START);
    await lesson.onNetwork('Schedule…');
    await lesson.page.locator('dialog[open] button[type=submit]').click();
    await lesson.page.locator('dialog').waitFor({ state: 'detached' });
    await lesson.closeTray();
    await lesson.play();
    await lesson.page.locator('.timeline .mark--fault').first().waitFor({ state: 'attached' });
    // It is down for a moment only, so every frame is looked at.
    await lesson.page.waitForFunction(() => document.querySelector('.node--down'));
    await lesson.pause();
  },

  async 'a solved task is told, kept, and found again after a reload'(visits) {
    const lesson = await visits.visit(AT_START);
    const first = await lesson.toLeader();
    await lesson.menu(first.id, 'Crash');
    await lesson.play();
    await lesson.page.getByText(/Task solved:/).first().waitFor();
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
