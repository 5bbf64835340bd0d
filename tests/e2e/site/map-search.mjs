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
  async 'the map opens at its address, a term finds its story in either language, and Enter opens it'(visits) {
    const { page } = await visits.visit({ path: '#/?lessons', ...PHONE });
    const field = page.getByRole('searchbox', { name: 'Find a topic' });
    await page.waitForFunction(() => Math.abs(document.querySelector('.home__map')?.getBoundingClientRect().y) < innerHeight / 4);
    const first = (hasText) => page.locator('[data-role=hits] li:first-child', { hasText }).waitFor();
    await field.fill('幂等');
    await first('Retry');
    await field.fill('<img src=x> zebra');
    await page.getByRole('status').filter({ hasText: 'Nothing was found' }).waitFor();
    await field.fill('CAP');
    await first('Consistency models');
    assert.deepEqual(await findings(page), []);
    await field.press('Enter');
    await page.waitForURL(/consistency.*story=cap/);
    await page.getByRole('img', { name: /^linearizable: yes/ }).waitFor();
  },

  async 'a word that is no term is found in the text, which is fetched only for a search, and Enter opens its passage'(visits) {
    const asked = [];
    const watched = (page) => page.on('request', (request) => asked.push(request.url()));
    const { page } = await visits.visit({ path: '#/?lessons', watched, ...PHONE });
    const field = page.getByRole('searchbox', { name: 'Find a topic' });
    const fetched = () => asked.filter((url) => /topics-|text\/search/.test(url)).map((url) => url.split('/').at(-1).replace(/-\w{8}/, ''));
    await page.locator('.map .tile').last().waitFor();
    assert.deepEqual(fetched(), []);
    // A real case, an explanation in the other language, and a story's card.
    for (const [query, marked, shown] of [['Consul', 'Consul', 'Consul'], ['故障预防', '预防', 'Prevent'], ['have beaten only one algorithm', 'beaten', 'Fischer']]) {
      await field.fill(query);
      await page.locator('[data-role=hits] li:first-child mark', { hasText: marked }).first().waitFor();
      await page.getByRole('status').filter({ hasText: 'Results: ' }).waitFor();
      assert.deepEqual(await findings(page), []);
      await field.press('Enter');
      const passage = page.locator('[data-role=reading] :focus', { hasText: shown });
      await passage.waitFor();
      assert.ok(Math.abs((await passage.boundingBox()).y) < PHONE.height / 4, `${query} is at the top`);
      await page.goBack();
      const opened = page.locator('[data-role=hits] a:focus', { hasText: marked });
      await opened.waitFor();
      const { y, height } = await opened.boundingBox();
      assert.ok(y >= 0 && y + height <= PHONE.height, `Back shows the result for ${query}`);
    }
    await field.fill('rolling back the failed node');
    await page.locator('[data-role=hits] li', { hasText: /Misconception: .Rolling back/ }).waitFor();
    assert.deepEqual(fetched(), ['topics.wasm', 'search.en.txt', 'search.zh-CN.txt']);
  },

  async 'a symptom is answered in the list, its run plays when it is opened, and an example leads to a playground'(visits) {
    const { page } = await visits.visit({ path: '', realTime: true });
    await page.getByRole('searchbox').click();
    // Fetching the search must not take the focus from the field.
    await page.waitForFunction(() => performance.getEntriesByType('resource').some(({ name }) => name.includes('text/search')));
    await page.keyboard.type('Is R + W > N enough?');
    await page.locator('[data-role=hits]:not([aria-busy]) li:first-child', { hasText: 'covers only acknowledged writes' }).waitFor();
    assert.deepEqual(await findings(page), []);
    await page.keyboard.press('Enter');
    await page.waitForURL(/quorum-replication/);
    await page.locator('.stage .message').first().waitFor();
    await page.goBack();
    await page.getByRole('button', { name: 'The customer got two e-mails' }).click();
    await page.locator('[data-role=hits] li:first-child', { hasText: 'Give the provider a key' }).getByRole('link').click();
    await page.getByRole('button', { name: 'Order, and crash the app' }).click();
    await page.locator('[data-role=shown-side][data-place="1"]', { hasText: 'no e-mail for m1' }).waitFor();
  },

  async 'a text that does not come is not taken for one without the word'(visits) {
    const expect = [/^failed to load: .*text\/search/, /net::ERR_FAILED/];
    const { page } = await visits.visit({ path: '#/?lessons', expect });
    await page.route('**/text/search.*', (route) => route.abort(), { times: 1 });
    await page.getByRole('searchbox').fill('Chubby');
    await page.getByRole('status').filter({ hasText: 'could not be loaded' }).waitFor();
    await page.getByRole('button', { name: 'Try again' }).click();
    await page.locator('[data-role=hits] mark', { hasText: 'Chubby' }).waitFor();
    // Enter does not wait for the results.
    await page.getByRole('searchbox').fill('Consul');
    await page.keyboard.press('Enter');
    await page.waitForURL(/raft.*read=/);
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
    assert.match(page.url(), /#\/teach\?new=1&own=\w+&l=retry;heartbeat;cache;quorum-replication;raft&/);
    assert.equal(await page.getByLabel('Course title').inputValue(), 'For one afternoon');
    await page.goBack();
    await page.locator('.map--path').waitFor();
    await assertNoneAlone(page);
  },
};
