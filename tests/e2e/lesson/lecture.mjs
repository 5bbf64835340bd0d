// What a lecture needs of the page: several stories in a lesson, and its usual acts close at hand.
//
// `unasked` turns off the story's questions.

import assert from 'node:assert/strict';
import { AT_START, LAPTOP, PHONE } from '../support/browser.mjs';

const TASKLESS = '[data-role=taskless]';

/** Takes the lesson over for free play, once its nodes have started. */
async function toPlay(lesson) {
  await lesson.unasked();
  await lesson.page.locator('.story__onward').click();
  await lesson.finishAnimation();
  await lesson.page.keyboard.press('l');
  await lesson.page.locator('.tools').waitFor();
}

async function storiesInPicker(lesson) {
  const stories = (await lesson.unfold('picker')).locator('.tracks button');
  await stories.first().waitFor();
  return stories;
}

/** Waits until the account contains this text. */
const told = (page, hasText) => page.locator('[data-role=caused]', { hasText }).waitFor();

async function joinsRing(lesson) {
  await lesson.thing('node-3').press('Enter');
  const offers = lesson.page.locator('.menu').getByRole('button', { name: /the ring/ });
  assert.equal(await offers.innerText(), 'take S4 into the ring');
  await offers.click();
  await told(lesson.page, /S4 into the ring/);
}

async function liesOnlyAmongGenerals(lesson) {
  const { page } = lesson;
  await lesson.menu('node-1', /others to retreat/);
  await told(page, /others to retreat/);
  await lesson.menu('node-1', 'be honest again');

  for (const hasLies of [true, false]) {
    if (!hasLies) await (await storiesInPicker(lesson)).nth(1).click();
    await lesson.loaded();
    await lesson.thing('node-1').press('Enter');
    await page.locator('.menu').waitFor();
    await lesson.moreActs();
    assert.equal(/Make it misbehave/.test(await page.textContent('.menu')), hasLies);
    await page.keyboard.press('Escape');
  }
}

async function hasLaneForEachAcceptor(lesson) {
  await lesson.menu('node-0', 'Crash');
  await lesson.skipTo('.timeline__lanes .flag');
  await lesson.page.locator('.timeline__lanes .flag').first().waitFor();
  const names = await lesson.page.locator('.timeline__lanes .lane__name').allTextContents();
  assert.deepEqual(names.filter((name) => /^A\d$/.test(name)), ['A1', 'A2', 'A3', 'A4', 'A5']);
}

export default {
  async "the map and a phone's picker offer six stories, and a demonstration is left with its settings for a story or a task"(visits) {
    const lesson = await visits.visit({ ...AT_START, ...PHONE, path: '#/?lessons' });
    const { page } = lesson;
    const further = page.locator('.map [data-lesson=raft] .map__stories');
    await further.locator('summary').click();
    assert.equal(await further.getByRole('link').count(), 6);
    await further.getByRole('link').last().click();
    await page.waitForURL(/story=members$/);
    await page.locator('.story__onward').waitFor();

    await lesson.follow('#/lesson/raft?story=repair');
    await lesson.thing('node-6').waitFor();
    const stories = await storiesInPicker(lesson);
    assert.equal(await stories.count(), 6);
    const last = await stories.last().boundingBox();
    assert.ok(last.y + last.height <= PHONE.height && last.x + last.width <= PHONE.width);
    await stories.first().click();
    await lesson.thing('node-6').waitFor({ state: 'detached' });

    await (await storiesInPicker(lesson)).nth(1).click();
    await lesson.thing('node-6').waitFor();
    await lesson.show('tasks');
    await page.locator(TASKLESS).waitFor();
    assert.equal(await page.locator('.task').first().getAttribute('data-id'), 'break-apply');
    await page.locator('[data-id=two-terms] [data-role=make-current]').click();
    await page.locator('.task--asked[data-id=two-terms]').waitFor();
    assert.equal(await page.locator(`${TASKLESS}, .task--asked .task__fit`).count(), 0);
  },

  async 'a story that gives away a hidden solution is offered only if the teacher ticks it'(visits) {
    const course = 'hide=1&l=raft:break-commit&v=1';
    const lesson = await visits.visit({ ...AT_START, ...LAPTOP, path: `#/lesson/raft?course=${course}` });
    const { page } = lesson;
    assert.equal(await (await storiesInPicker(lesson)).count(), 5);
    await lesson.follow(`#/course?${course}`);
    await page.locator('[href*="story=repair"]').waitFor();
    assert.equal(await page.locator('[href*="story=figure-8"]').count(), 0);

    await lesson.follow(`#/teach?${course}`);
    const box = page.getByLabel(/gives away a task/);
    assert.equal(await box.isChecked(), false);
    assert.match(await page.innerText('[data-role=withheld]'), /its tasks: “[^“]+”\. To keep/);
    await box.check();
    await page.locator('[data-role=withheld]').waitFor({ state: 'detached' });
    await page.waitForURL((url) => url.hash.endsWith(`s=raft:raft,repair,figure-8,reads,pre-vote,members&${course}`));
    await page.getByRole('link', { name: 'Open the course' }).click();
    await page.locator('[href*="story=figure-8"]').waitFor();
  },

  async "a node's menu has the lesson's own acts: it joins the ring, lies where the story has lies, and crashes in its own lane"(visits) {
    const lesson = await visits.visit({ ...AT_START, ...LAPTOP, path: '#/lesson/consistent-hashing' });
    await toPlay(lesson);
    await joinsRing(lesson);
    await lesson.follow('#/lesson/voting?story=generals');
    await toPlay(lesson);
    await liesOnlyAmongGenerals(lesson);
    await lesson.follow('#/lesson/paxos');
    await toPlay(lesson);
    await hasLaneForEachAcceptor(lesson);
  },
};
