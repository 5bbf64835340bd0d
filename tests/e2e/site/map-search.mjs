// The ways into the lessons from the map: its search, and its paths.

import assert from 'node:assert/strict';
import { findings } from './access.mjs';
import { PHONE } from '../support/browser.mjs';

/** No tile of the home page stands alone beside a gap, whichever path is chosen. */
async function assertNoneAlone(page) {
  for (const width of [1366, 1024, 768, 390]) {
    await page.setViewportSize({ width, height: 768 });
    for (const path of await page.locator('[data-role=path]').all()) {
      await path.dispatchEvent('click');
      const alone = await page.locator('.home .tile, .map__failure, .home__pages li').evaluateAll((tiles) => {
        const boxes = tiles.map((tile) => tile.getBoundingClientRect());
        const isAlone = (box) => box.width > 0 && box.width < innerWidth * 0.8 && boxes.filter(({ y }) => Math.abs(y - box.y) < 2).length === 1;
        return tiles.filter((_, index) => isAlone(boxes[index])).map((tile) => tile.textContent);
      });
      assert.deepEqual(alone, [], `at ${width}`);
    }
  }
}

export default {
  async 'a term finds its story in either language, and Enter opens it'(visits) {
    const { page } = await visits.visit({ path: '#/?lessons', ...PHONE });
    const field = page.getByRole('searchbox', { name: 'Find a topic' });
    const first = (hasText) => page.locator('[data-role=hits] li:first-child', { hasText }).waitFor();
    await field.fill('幂等');
    await first('Retry');
    await field.fill('<img src=x> zebra');
    await page.getByRole('status').filter({ hasText: 'No story has this term' }).waitFor();
    await field.fill('CAP');
    await first('Consistency models');
    assert.deepEqual(await findings(page), []);
    await field.press('Enter');
    await page.waitForURL(/consistency.*story=cap/);
    await page.getByRole('img', { name: /^linearizable: yes/ }).waitFor();
  },

  async 'a path filters the tiles, leaves none alone beside a gap, stays chosen, and starts a course of its lessons'(visits) {
    const { page } = await visits.visit({ path: '#/?lessons', calm: true });
    const lessons = () => page.locator('.map .tile').evaluateAll((all) => all.map((it) => it.dataset.lesson));
    await page.getByRole('button', { name: 'For one afternoon' }).press('Enter');
    await page.locator('.map--path .tile__link').nth(1).click();
    await page.waitForSelector('[data-role=run]');
    await page.goBack();
    await page.locator('.map--path').waitFor();
    assert.deepEqual(await lessons(), ['retry', 'heartbeat', 'cache', 'quorum-replication', 'raft']);
    await page.getByRole('link', { name: /start a course/ }).click();
    await page.locator('.beside__lessons').waitFor();
    assert.match(page.url(), /#\/teach\?new=1&l=retry;heartbeat;cache;quorum-replication;raft&/);
    assert.equal(await page.getByLabel('Course title').inputValue(), 'For one afternoon');
    await page.goBack();
    await page.locator('.map--path').waitFor();
    await assertNoneAlone(page);
  },
};
