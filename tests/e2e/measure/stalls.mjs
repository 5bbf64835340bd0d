// How long costly links block the page; a measurement, not a test: `node tests/e2e/measure/stalls.mjs ['#/lesson/...' ...]`.
// The target is that no task of the page takes more than 200 ms.

import { join } from 'node:path';
import { AT_START, Visits, launch } from '../support/browser.mjs';
import { FLOOD, slowLinks } from '../support/costly.mjs';
import { serve } from '../support/server.mjs';

function observe() {
  globalThis.stalls = [];
  new PerformanceObserver((list) => stalls.push(...list.getEntries().map(({ duration }) => duration))).observe({ type: 'longtask' });
}

/** The longest task while something is done, in milliseconds. The browser reports none below 50. */
async function longest(page, act) {
  await page.evaluate(() => (stalls.length = 0));
  await act();
  await page.waitForTimeout(2_000);
  return page.evaluate(() => Math.max(0, ...stalls));
}

const site = await serve(process.env.NETSPLIT_DIST ?? join(import.meta.dirname, '../../../dist'));
const browser = await launch();
const rows = {};
for (const link of [FLOOD, slowLinks(), ...process.argv.slice(2)]) {
  const { page, context } = await new Visits(browser, site.address).visit({ ...AT_START, before: observe, smooth: true });
  rows[link.slice(0, 32)] = {
    open_ms: await longest(page, async () => {
      await page.evaluate((hash) => (location.hash = hash), link);
      await page.locator('.banner').waitFor({ timeout: 60_000 });
    }),
    step_back_ms: await longest(page, async () => {
      for (let press = 0; press < 2; press++) await page.keyboard.press('ArrowLeft', { delay: 300 });
    }),
    play_ms: await longest(page, () => page.locator('.transport__play').click({ force: true })),
  };
  await context.close();
}
console.table(rows);
await browser.close();
site.close();
