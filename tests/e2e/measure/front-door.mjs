// How soon the home page and the first challenge answer on a slow phone; a measurement, not a test:
// `node tests/e2e/measure/front-door.mjs BASELINE [FOLDER]`, where FOLDER is dist/ by default.
//
// Both built sites are served with brotli, and visited in turns, each time in a new profile. The network is Chromium's
// Slow 4G, and the processor is slowed four times. Each time is the median of five visits.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { APP, launch } from '../support/browser.mjs';
import { serve } from '../support/server.mjs';
import { slowPhone } from '../support/slow-phone.mjs';

const ROUNDS = 5;
const CHALLENGE = 'challenges/retry/charged-twice';

/** Runs in the page. Looks in every frame, as a visitor does, who presses `pressed` until `wanted` shows. */
function watch({ wanted, pressed }) {
  globalThis.reached = new Promise((done) => {
    const look = () => {
      if ([...document.querySelectorAll(wanted)].some((it) => it.checkVisibility())) return setTimeout(() => done(performance.now()));
      if (pressed) document.querySelector(pressed)?.click();
      requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  });
}

/** Each visit to the site in a folder: its address, what it waits for, and what it presses meanwhile. */
function visits(folder) {
  const challenge = existsSync(join(folder, CHALLENGE)) ? `${CHALLENGE}/` : `#/${CHALLENGE}`;
  const playable = `${APP} [data-role=tool]`;
  return {
    'challenge 1 is readable': { path: challenge, wanted: '.challenge h1' },
    'challenge 1 is playable': { path: challenge, wanted: playable },
    'the same, at its #/ address': { path: `#/${CHALLENGE}`, wanted: playable },
    'home answers a press': { path: '', wanted: '.glimpse .message--lost', pressed: '.hero__lose' },
    'home runs': { path: '', wanted: `${APP} .glimpse .stage svg` },
    'Raft runs': { path: 'raft/', wanted: `${APP} [data-role=run]` },
    'Raft, at its #/ address': { path: '#/lesson/raft', wanted: `${APP} [data-role=run]` },
  };
}

async function waitMs(browser, site, { path, ...watched }) {
  const page = await slowPhone(browser, { slowdown: 4 });
  await page.addInitScript(watch, watched);
  await page.goto(site.address + path, { waitUntil: 'commit' });
  const ms = await page.evaluate(() => Promise.race([globalThis.reached, new Promise((_, fail) => setTimeout(fail, 30_000, 'it never appeared'))]));
  await page.context().close();
  return ms;
}

const [baseline, built = join(import.meta.dirname, '../../../dist')] = process.argv.slice(2);
if (!baseline) throw new Error('Name the folder of a built site to compare with.');
const folders = [baseline, built];
const sites = await Promise.all(folders.map((folder) => serve(folder, { brotli: true })));
const browser = await launch();
const median = (all) => all.sort((a, b) => a - b)[all.length >> 1];
const rows = {};
for (const name of Object.keys(visits(built))) {
  const times = [[], []];
  for (let round = 0; round < ROUNDS; round++) {
    for (const [place, site] of sites.entries()) times[place].push(await waitMs(browser, site, visits(folders[place])[name]));
  }
  const [before, after] = times.map(median);
  rows[name] = { 'baseline, ms': Math.round(before), ms: Math.round(after), ratio: Number((after / before).toFixed(2)) };
}
console.table(rows);
await browser.close();
for (const site of sites) site.close();
