// A story shows only its own buttons, until the reader takes over.

import assert from 'node:assert/strict';
import { findings } from '../site/access.mjs';
import { AT_START, LAPTOP } from '../support/browser.mjs';

/** The names of the controls in sight, apart from those on the stage and on the card. */
function controls(page) {
  return page.locator('button, a[href], input, select, summary, [role=slider]').evaluateAll((all) => {
    const isCounted = (it) => it.checkVisibility({ visibilityProperty: true }) && !it.closest('.stage, .story__card') && it.getBoundingClientRect().top >= 0;
    return all.filter(isCounted).map((it) => it.ariaLabel ?? it.textContent.trim());
  });
}

export default {
  async 'a card has at most 14 controls, and Show controls or a key adds the rest without changing the run'(visits) {
    const lesson = await visits.visit({ ...AT_START, ...LAPTOP, calm: true });
    const { page } = lesson;
    for (const [story, takeOver] of [['raft?story=figure-8', () => lesson.button('Show controls').press('Enter')], ['retry?story=storm', () => page.keyboard.press('t')], ['paxos', () => lesson.button('Show controls').click()]]) {
      await lesson.revisit(`#/lesson/${story}`);
      await lesson.onward();
      const [few, status] = [await controls(page), await lesson.status()];
      assert.ok(few.length <= 14, `${story}: ${few}`);
      assert.deepEqual(few.slice(-2), ['Show again', 'Show controls']);
      assert.deepEqual(await findings(page), []);
      await takeOver();
      await page.locator('.transport__play').waitFor();
      assert.ok((await controls(page)).includes('Look inside'));
      assert.deepEqual(await lesson.status(), status);
      assert.notEqual((await lesson.focused()).tag, 'body');
    }
    await lesson.onward();
    assert.ok(await page.locator('.timeline').isVisible(), 'they stay');
  },

  async "the storm's queue has a tile for each waiting call, and its chart names each line at its end"(visits) {
    const lesson = await visits.visit({ ...AT_START, ...LAPTOP, calm: true, path: '#/lesson/retry?story=storm&card=budget' });
    const { page } = lesson;
    await page.locator('.story__step[data-story=budget]').waitFor();
    const tiles = (kind) => page.getAttribute(`.tiles--${kind}`, 'd').then((data) => data.split('M').length - 1);
    const [, waiting, abandoned] = /calls waiting (\d+), of those, given up (\d+)/.exec(await page.getAttribute('.node:has(.tiles) [data-pick]', 'aria-label')).map(Number);
    // The legend has one tile of each kind, and one worker holds a call that was given up.
    assert.deepEqual([await tiles('abandoned'), (await tiles('first')) + (await tiles('retry'))], [abandoned + 2, waiting - abandoned + 2]);
    assert.ok((await page.locator('.message').count()) < 10, 'no waiting call is drawn twice');
    const top = async (name) => (await page.locator('.chart li', { hasText: name }).boundingBox()).y;
    const tops = [await top('calls sent'), await top('can handle'), await top('answered in time')];
    assert.ok(tops[0] < tops[1] && tops[1] < tops[2], `${tops}`);
  },
};
