// How long each kind of first visit waits on Slow 4G; a measurement, not a test:
// `node tests/e2e/measure/first-visit.mjs [FOLDER ...]`, by default for dist/.
//
// Each built site is served with brotli. Raft is opened in a new profile, without a service worker, and with the
// processor at its own speed. The sites take turns, and each time is the median of five visits. The targets, as
// multiples of the plain lesson's time, are 1.35 for a shared link, and 1.7 for the first crash, a task and a frame.

import { join } from 'node:path';
import { APP, launch } from '../support/browser.mjs';
import { netsplit } from '../support/cli.mjs';
import { serve } from '../support/server.mjs';
import { slowPhone } from '../support/slow-phone.mjs';

const ROUNDS = 5;
const STAGE = `${APP} [data-role=run]`;

const { link } = netsplit('run', 'raft', '--until', '1s').json;
/** Each visit: its hash, and what must appear in turn. All but the last are pressed at once. */
const VISITS = {
  lesson: ['', STAGE],
  link: [link.slice(link.indexOf('#')), STAGE],
  crash: ['', `${APP} .nodes [data-pick]`, '.menu .quick', '[data-role=caused]'],
  task: ['#/lesson/raft?task=two-terms', `${APP} .task--asked .prose > *`],
  frame: ['#/lesson/raft?embed=1', STAGE],
};

/** Runs in the page. `reached` resolves to the time at which the last of the selectors matched. */
function follow(selectors) {
  globalThis.reached = new Promise((done) => {
    const observer = new MutationObserver(() => {
      const found = document.querySelector(selectors[0]);
      if (!found) return;
      selectors.shift();
      if (selectors.length > 0) return found.dispatchEvent(new MouseEvent('click', { bubbles: true }));
      observer.disconnect();
      done(performance.now());
    });
    observer.observe(document, { childList: true, subtree: true });
  });
}

async function waitMs(browser, site, [hash, ...selectors]) {
  const page = await slowPhone(browser, { slowdown: 1 });
  await page.addInitScript(follow, selectors);
  await page.goto(`${site.address}raft/${hash}`, { waitUntil: 'commit' });
  const ms = await page.evaluate(() => Promise.race([globalThis.reached, new Promise((_, fail) => setTimeout(fail, 30_000, 'it never appeared'))]));
  await page.context().close();
  return ms;
}

const folders = process.argv.length > 2 ? process.argv.slice(2) : [join(import.meta.dirname, '../../../dist')];
const sites = await Promise.all(folders.map((folder) => serve(folder, { brotli: true })));
const browser = await launch();
const times = sites.map(() => ({}));
for (let round = 0; round < ROUNDS; round++) {
  for (const [name, visit] of Object.entries(VISITS)) {
    for (const [place, site] of sites.entries()) (times[place][name] ??= []).push(await waitMs(browser, site, visit));
  }
}
const median = (all) => all.sort((a, b) => a - b)[all.length >> 1];
for (const [place, own] of times.entries()) {
  const row = ([name, all]) => [name, { ms: Math.round(median(all)), ratio: Number((median(all) / median(own.lesson)).toFixed(2)) }];
  console.log(folders[place]);
  console.table(Object.fromEntries(Object.entries(own).map(row)));
}
await browser.close();
for (const site of sites) site.close();
