// The keys of a clicker (a presentation remote), and the other keys of presenter mode.

import assert from 'node:assert/strict';
import { findings } from '../site/access.mjs';
import { AT_START, INSPECTING, LAPTOP } from '../support/browser.mjs';

const BLANK = '[data-role=blank]';
const HALL = { width: 1280, height: 720 };

async function spaceGoesOn(lesson) {
  const { page } = lesson;
  await lesson.unasked();
  for (const tab of ['Checks', 'Story']) {
    await lesson.tab(tab).click();
    await page.keyboard.press('Space');
    await lesson.until({ playing: true });
    await page.keyboard.press('Space');
    await lesson.until({ playing: false });
  }
  await lesson.show('tasks');
  const pace = (await lesson.unfold('menu')).locator('.transport__pace');
  await pace.click();
  await page.keyboard.press('Escape');
  await pace.selectOption({ index: 2 });
  await page.keyboard.press('Space');
  await lesson.until({ playing: true });
}

async function opensInspectorAndQuiz(lesson) {
  const { page } = lesson;
  const press = async (key, selector, state) => {
    await page.keyboard.press(key);
    await page.locator(selector).waitFor({ state });
  };
  await press('i', '.inspector');
  await press('i', '.inspector', 'detached');
  const before = await lesson.status();
  await press('m', '.quiz[data-question="1"] dialog');
  assert.equal(await page.locator('.quiz__answer').count(), 0);
  await press('PageDown', '.quiz__answer');
  assert.deepEqual(await findings(page), []);
  await press('PageDown', '.quiz[data-question="2"] dialog');
  await press('m', '.quiz', 'detached');
  await lesson.skip(500);
  assert.deepEqual(await lesson.status(), before, 'the keys of the quiz do not move the run');
}

/** The key that ends the blank screen must do nothing else. */
async function blanksScreen(lesson) {
  const { page } = lesson;
  const before = await lesson.status();
  for (const [blank, back] of [['.', '.'], ['b', 'PageDown'], ['B', 'b']]) {
    // The key is held, and repeats.
    for (let repeat = 0; repeat < 4; repeat++) await page.keyboard.down(blank);
    await page.keyboard.up(blank);
    assert.deepEqual(await page.locator(BLANK).boundingBox(), { x: 0, y: 0, ...HALL });
    await page.keyboard.press(back);
    await page.locator(BLANK).waitFor({ state: 'detached' });
    await lesson.skip(500);
    assert.deepEqual(await lesson.status(), before, blank);
  }
}

async function survivesReloadUntilEnded(lesson) {
  const { page } = lesson;
  const [before, caption] = [await lesson.status(), await page.innerText('.hall__caption')];
  await page.reload();
  await page.locator('.presenter .hall__caption strong').waitFor();
  assert.deepEqual([await lesson.status(), await page.innerText('.hall__caption')], [before, caption]);
  await page.keyboard.press('p');
  await page.reload();
  await lesson.until({ digest: before.digest });
  await lesson.loaded();
  assert.equal(await page.locator('.presenter').count(), 0);
}

export default {
  async 'space and a clicker go on wherever the mouse was last, and a clicker closes the code, a menu and the tray'(visits) {
    const lesson = await visits.visit({ ...INSPECTING, ...LAPTOP });
    const { page } = lesson;
    await spaceGoesOn(lesson);
    await lesson.follow('#/lesson/retry?story=lost&card=known-key&lecture=1');
    await page.locator('.hall__caption strong').waitFor();
    await page.locator('.timeline__track').click({ position: { x: 150, y: 10 } });
    const before = await lesson.status();
    for (let press = 0; press < 3; press++) {
      await page.keyboard.press('PageDown');
      await lesson.skip(500);
    }
    assert.ok((await lesson.status()).step > before.step);
    for (const [open, selector, key] of [
      [() => page.keyboard.press('q'), '.code dialog', 'ArrowRight'],
      [() => page.locator('.stage .node').first().click(), '.menu', 'PageDown'],
      [() => page.keyboard.press('t').then(() => page.locator('.tray [data-list=nodes] button').first().click()), '.tray', 'ArrowRight'],
    ]) {
      await open();
      await page.locator(selector).waitFor();
      await page.keyboard.press(key);
      await page.locator(selector).waitFor({ state: 'detached' });
    }
  },

  async 'presenter mode has the card, the inspector on I, the quiz on M and a blank screen on the dot and B, and survives a reload'(visits) {
    const lesson = await visits.visit({ ...AT_START, ...HALL });
    const { page } = lesson;
    await lesson.unasked();
    await lesson.toCard('timeout');
    await page.keyboard.press('p');
    await page.locator('.hall__caption').waitFor();
    assert.ok(await lesson.inView('.hall__caption li:last-child'));
    assert.ok((await page.locator('.hall__caption > strong').evaluate((it) => parseFloat(getComputedStyle(it).fontSize))) >= HALL.height / 30);
    await opensInspectorAndQuiz(lesson);
    await blanksScreen(lesson);
    await page.keyboard.press('PageDown');
    await lesson.finishAnimation();
    await survivesReloadUntilEnded(lesson);
  },
};
