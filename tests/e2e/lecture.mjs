// What a lecture needs of the page: several stories in a lesson, and its usual acts close at hand.
//
// `unasked` turns off the story's questions. `onward` presses Continue.

import assert from 'node:assert/strict';
import { AT_START, LAPTOP, PHONE } from './browser.mjs';

const TASKLESS = '[data-role=taskless]';

/** A lesson at the start of a story. */
async function open(visits, address, screen = LAPTOP) {
  const lesson = await visits.visit({ ...AT_START, ...screen, clock: true, path: `#/lesson/${address}` });
  await lesson.page.locator('.story__onward').waitFor();
  return lesson;
}

/** A lesson in free play, once its nodes have started. */
async function inPlay(visits, address) {
  const lesson = await open(visits, address);
  await lesson.unasked();
  await lesson.onward();
  await lesson.page.keyboard.press('l');
  await lesson.page.locator('.tools').waitFor();
  return lesson;
}

async function storiesInPicker(lesson) {
  const stories = (await lesson.unfold('picker')).locator('.tracks button');
  await stories.first().waitFor();
  return stories;
}

/** Waits until the account contains this text. */
const told = (page, hasText) => page.locator('[data-role=caused]', { hasText }).waitFor();

export default {
  async 'a phone offers six stories, and the one that is left takes its settings along'(visits) {
    const lesson = await open(visits, 'raft?story=repair', PHONE);
    await lesson.thing('node-6').waitFor();
    const stories = await storiesInPicker(lesson);
    assert.equal(await stories.count(), 6);
    const last = await stories.last().boundingBox();
    assert.ok(last.y + last.height <= PHONE.height && last.x + last.width <= PHONE.width);
    await stories.first().click();
    await lesson.thing('node-6').waitFor({ state: 'detached' });
  },

  async 'the map leads to each story'(visits) {
    const { page } = await visits.visit({ path: '#/?lessons' });
    const further = page.locator('.map [data-lesson=raft] .map__stories');
    await further.locator('summary').click();
    assert.equal(await further.getByRole('link').count(), 6);
    await further.getByRole('link').last().click();
    await page.waitForURL(/story=members$/);
  },

  async 'a demonstration says that it solves no task, and setting one up leaves it'(visits) {
    const lesson = await open(visits, 'raft?story=repair');
    const { page } = lesson;
    await lesson.show('tasks');
    await page.locator(TASKLESS).waitFor();
    assert.equal(await page.locator('.task').first().getAttribute('data-id'), 'break-apply');
    await page.locator('[data-id=two-terms] [data-role=make-current]').click();
    await page.locator('.task--asked[data-id=two-terms]').waitFor();
    assert.equal(await page.locator(`${TASKLESS}, .task--asked .task__fit`).count(), 0);
  },

  async 'a story that gives away a hidden solution is offered only if the teacher ticks it'(visits) {
    const course = 'hide=1&l=raft:break-commit&v=1';
    assert.equal(await (await storiesInPicker(await open(visits, `raft?course=${course}`))).count(), 5);
    const { page: student } = await visits.visit({ path: `#/course?${course}` });
    await student.locator('[href*="story=repair"]').waitFor();
    assert.equal(await student.locator('[href*="story=figure-8"]').count(), 0);

    const { page } = await visits.visit({ path: `#/teach?${course}` });
    const box = page.getByLabel(/gives away a task/);
    assert.equal(await box.isChecked(), false);
    assert.match(await page.innerText('[data-role=withheld]'), /its tasks: “[^“]+”\. To keep/);
    await box.check();
    await page.locator('[data-role=withheld]').waitFor({ state: 'detached' });
    await page.waitForURL((url) => url.hash.endsWith(`s=raft:raft,repair,figure-8,reads,pre-vote,members&${course}`));
    await page.getByRole('link', { name: 'Open the course' }).click();
    await page.locator('[href*="story=figure-8"]').waitFor();
  },

  async 'a node joins the ring from its own menu'(visits) {
    const lesson = await inPlay(visits, 'consistent-hashing');
    await lesson.thing('node-3').press('Enter');
    const offers = lesson.page.locator('.menu').getByRole('button', { name: /the ring/ });
    assert.equal(await offers.innerText(), 'take S4 into the ring');
    await offers.click();
    await told(lesson.page, /S4 into the ring/);
  },

  async "a node's menu offers its lies and their end; a story without lies offers none"(visits) {
    const lesson = await inPlay(visits, 'voting?story=generals');
    const { page } = lesson;
    await lesson.menu('node-1', /others to retreat/);
    await told(page, /others to retreat/);
    await lesson.menu('node-1', 'be honest again');

    for (const hasLies of [true, false]) {
      if (!hasLies) await (await storiesInPicker(lesson)).nth(1).click();
      await lesson.loaded();
      await lesson.thing('node-1').press('Enter');
      assert.equal(/Make it misbehave/.test(await page.textContent('.menu')), hasLies);
      await page.keyboard.press('Escape');
    }
  },

  async "a laptop's strip has a lane for every acceptor"(visits) {
    const lesson = await inPlay(visits, 'paxos');
    await lesson.menu('node-0', 'Crash');
    await lesson.page.locator('.timeline__lanes .flag').first().waitFor();
    const names = await lesson.page.locator('.timeline__lanes .lane__name').allTextContents();
    assert.deepEqual(names.filter((name) => /^A\d$/.test(name)), ['A1', 'A2', 'A3', 'A4', 'A5']);
  },
};
