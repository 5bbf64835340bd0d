// The tests' own watch: every test fails when a page is not silent, so this shows that the watch
// hears.

import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { Visits } from '../support/browser.mjs';
import { NEVER } from '../support/server.mjs';

/** A browser without service workers, as in some private windows: the page asks for everything itself. */
const noWorkers = () => Object.defineProperty(Navigator.prototype, 'serviceWorker', { value: undefined });

async function throwLater(page) {
  const thrown = page.waitForEvent('pageerror');
  await page.evaluate(() => {
    setTimeout(() => {
      throw new Error('thrown');
    });
  });
  await thrown;
}

/** Asks for what never comes, and ends that request with `end`. */
async function askInVain(page, end) {
  const asked = page.waitForRequest(`**/${NEVER}`);
  const failed = page.waitForEvent('requestfailed', (request) => request.url().endsWith(NEVER));
  await page.evaluate((never) => {
    globalThis.call = new AbortController();
    fetch(never, { signal: globalThis.call.signal }).catch(() => {});
  }, NEVER);
  await asked;
  await end();
  await failed;
}

/** Opens a page of a second server. */
async function goElsewhere(page) {
  const other = createServer((_, response) => response.end('elsewhere'));
  await new Promise((listening) => other.listen(0, '127.0.0.1', listening));
  await page.goto(`http://127.0.0.1:${other.address().port}/`).finally(() => other.close().closeAllConnections());
}

export default {
  async 'hears the console, what is thrown, missing or given up, and other hosts, but not what a page leaves behind'(visits) {
    // The problems of this visit are looked at instead of failing the test.
    const apart = new Visits(visits.browser, visits.address);
    try {
      // When a service worker would take the page, and ask in its place, nobody can tell.
      const { page } = await apart.visit({ path: '#/', before: noWorkers });
      assert.deepEqual(apart.problems, [], 'a page that does nothing wrong is silent');
      const heard = async (mischief) => (await mischief, apart.problems.splice(0).join('\n'));
      const giveUp = () => askInVain(page, () => page.evaluate(() => globalThis.call.abort()));
      assert.match(await heard(page.evaluate(() => console.error('ouch'))), /console error: ouch/);
      assert.match(await heard(page.evaluate(() => console.log('hm'))), /console log: hm/);
      assert.match(await heard(throwLater(page)), /uncaught: thrown/);
      assert.match(await heard(giveUp()), /failed to load: .*never/);
      assert.equal(await heard(askInVain(page, () => page.reload())), '');
      assert.match(await heard(giveUp()), /failed to load: .*never/, 'after a reload too');
      assert.match(await heard(page.evaluate(() => fetch('missing.js').then(() => {}))), /404: .*missing\.js/);
      assert.match(await heard(goElsewhere(page)), /asked another host/);
    } finally {
      await apart.close();
    }
  },
};
