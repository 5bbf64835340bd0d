// The ways into the lessons from the map: its search, and its paths.

import assert from 'node:assert/strict';
import { findings } from './access.mjs';
import { PHONE } from './browser.mjs';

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

  async 'a path filters the tiles, stays chosen, and starts a course of its lessons'(visits) {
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
    assert.match(page.url(), /#\/teach\?l=retry;heartbeat;cache;quorum-replication;raft&/);
    assert.equal(await page.getByLabel('Course title').inputValue(), 'For one afternoon');
  },
};
