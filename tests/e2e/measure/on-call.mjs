// How long a night of On call keeps a slow phone waiting; a measurement, not a test: `node tests/e2e/measure/on-call.mjs`.
// Each case is opened three times, with the processor slowed four times, and a guess is made as soon as the alert shows. The
// times are medians: from the engine's start to the alert, from the guess to its reply, and the page's longest task from the
// start to the replay. The targets are 1.5 s, 1.5 s and 50 ms. The browser reports no task below 50 ms.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { APP, PHONE, Visits, launch } from '../support/browser.mjs';
import { serve } from '../support/server.mjs';

const ROOT = join(import.meta.dirname, '../../..');
const ROUNDS = 3;

/**
 * Runs in the page, from its first line on.
 * @param {{ app: string, presses: string[] }} night
 */
async function play({ app, presses }) {
  /** @type {PerformanceEntry[]} */
  const tasks = [];
  new PerformanceObserver((list) => tasks.push(...list.getEntries())).observe({ type: 'longtask' });
  const pause = () => new Promise((resume) => requestAnimationFrame(() => setTimeout(resume)));
  /** @param {string} selector */
  const appears = async (selector) => {
    while (!document.querySelector(selector)) await pause();
    return performance.now();
  };
  /** @param {string} selector */
  const click = async (selector) => {
    await appears(selector);
    /** @type {HTMLElement} */ (document.querySelector(selector)).click();
    await pause();
  };
  /** @param {string} cause */
  const choose = async (cause) => {
    await click('[data-role=name]');
    await click(`input[value=${cause.split('.')[0]}]`);
    await appears(`option[value="${cause}"]`);
    const place = /** @type {HTMLSelectElement} */ (document.querySelector('.night select'));
    place.value = cause;
    place.dispatchEvent(new Event('change', { bubbles: true }));
    await appears('[data-role=check]:not([aria-disabled])');
  };
  const started = await appears(app);
  const alerted = await appears('.night');
  for (const node of presses.filter((it) => /^[A-Z]/.test(it))) await click(`[data-node=${node}]`);
  const isAmbiguous = presses.includes('alike');
  await choose(presses.find((it) => it.includes('.')) ?? 'crashed.S1');
  const guessed = performance.now();
  await click('[data-role=check]');
  const replied = await appears('.night:not([data-screen=naming])');
  if (!isAmbiguous) {
    await click(`[data-role=remedy]:nth-of-type(${presses.at(-1)?.at(-1)})`);
    await appears('.night .stage');
  }
  await pause();
  const longest_task_ms = Math.max(0, ...tasks.filter((it) => it.startTime >= started).map((it) => it.duration));
  Object.assign(globalThis, { measured: { alert_ms: alerted - started, reply_ms: replied - guessed, longest_task_ms } });
}

const nights = readFileSync(join(ROOT, 'src/ui/model/on_call/tests/nights.txt'), 'utf8').split('\n').filter((it) => it.includes('?night=1&'));
const site = await serve(process.env.NETSPLIT_DIST ?? join(ROOT, 'dist'));
const browser = await launch();
/** @type {Record<string, Record<string, number>>} */
const rows = {};
for (const night of nights) {
  const [path, did] = night.split(' ')[0].split('&did=');
  /** @param {import('playwright-core').Page} page */
  const watched = async (page) => {
    await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: 4 });
    await page.addInitScript(play, { app: APP, presses: did.split(',') });
  };
  /** @type {Record<string, number>[]} */
  const rounds = [];
  while (rounds.length < ROUNDS) {
    const { page, context } = await new Visits(browser, site.address).visit({ ...PHONE, path, smooth: true, waits: false, watched });
    rounds.push(await (await page.waitForFunction(() => Reflect.get(globalThis, 'measured'), null, { polling: 500 })).jsonValue());
    await context.close();
  }
  /** @param {string} key */
  const median = (key) => Math.round(rounds.map((it) => it[key]).toSorted((a, b) => a - b)[ROUNDS >> 1]);
  rows[path.split(/[/?]/)[3]] = Object.fromEntries(Object.keys(rounds[0]).map((key) => [key, median(key)]));
}
console.table(rows);
await browser.close();
site.close();
