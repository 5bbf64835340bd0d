// The stage is calm, and what happens on it is felt.

import assert from 'node:assert/strict';
import { LAPTOP } from '../support/browser.mjs';

/** Runs in the page: lists each animation that starts. */
function listAnimations() {
  globalThis.animations = [];
  document.addEventListener('animationstart', ({ animationName }) => globalThis.animations.push(animationName));
}

/** A follower's log is highlighted when it gets an entry, and idle links recede unless more contrast is wanted. */
async function assertCalm(lesson) {
  const { page } = lesson;
  await lesson.skipTo('.node:not(.node--crowned) .fact__changed + .fact .cell');
  assert.equal(await page.locator('.fact__changed + .fact .timer__bar').count(), 0);
  const strength = () => page.locator('.link__wire').first().evaluate((wire) => getComputedStyle(wire).strokeOpacity);
  assert.equal(await strength(), '0.42');
  await page.emulateMedia({ contrast: 'more' });
  assert.equal(await strength(), '1');
  assert.match(await page.innerText('.signs'), /survives a crash.*not settled/s);
}

export default {
  async 'an opening is only its stage, and a crash by keyboard lands once and brings the controls'(visits) {
    for (const calm of [false, true]) {
      const lesson = await visits.visit({ ...LAPTOP, alive: true, inside: false, calm, before: listAnimations });
      const { page } = lesson;
      await page.locator('.stage .node').first().waitFor();
      assert.ok((await page.locator('.stage').boundingBox()).height >= 640);
      assert.equal(await page.locator('.lesson__strip, .lesson__controls :is(button, select):visible').count(), 1);
      assert.equal(await page.getAttribute('.hook [data-role=challenge]', 'href'), '#/challenges/raft');
      if (!calm) await assertCalm(lesson);
      await lesson.menu('node-0', 'Crash');
      await page.locator('.lesson--free .node--down').waitFor();
      await page.locator('[data-role=undo]').waitFor();
      await lesson.skip(1_000);
      await lesson.drawn();
      const started = await page.evaluate(() => globalThis.animations);
      assert.deepEqual(started.filter((name) => ['jolt', 'shock'].includes(name)).sort(), calm ? [] : ['jolt', 'shock']);
    }
  },
};
