// How soon What if answers a changed number on a slow phone; a measurement, not a test:
// `node tests/e2e/measure/what-if.mjs [QUESTION?NUMBERS ...]`.
//
// The targets are first figures within 1 s, the whole table within 4 s, its chart within 10 s more, and no block of the page
// above 50 ms, with the processor slowed four times. Chromium hardly slows a worker, so the times are four times those at full
// speed. The blocks are measured with the page slowed, and one below 50 ms shows as 0.
// Each figure is the median of three changes.

import { join } from 'node:path';
import { PHONE, Visits, launch } from '../support/browser.mjs';
import { serve } from '../support/server.mjs';

const SLOWDOWN = 4;
const CHANGES = 3;
const rows = (...all) => all.map((row) => `row=${row}`).join('&');
const USUAL = ['retry', 'raft-sites', 'raft-timeout', 'quorums', 'algorithms', 'hashing'];
const LARGE = [
  'retry?call_ms=5000&slow_ms=30000&wait_ms=60000&freeze_ms=30000&row=30000,3,10000&row=10000,10,1000',
  `retry?busy=90&queue=500&workers=64&${rows('1000,1', '300,3', '300,10', '100,10,10', '1000,3', '1000,10')}`,
  `raft-sites?between_ms=500&wait_ms=30000&${rows('9', '5,4', '3,3,3', '4,4,1', '3,2,2', '7')}`,
  `raft-timeout?run_ms=60000&away_ms=20000&${rows('150,off', '150,on', '300,on', '500,on', '1000,on', '5000,on')}`,
  `quorums?delay_ms=200&lag_ms=2000&wait_ms=30000&${rows('5,1,1', '5,3,3', '5,5,5', '5,1,5', '5,5,1', '5,2,4')}`,
  `algorithms?delay_ms=200&notice_ms=5000&wait_ms=30000&${rows('sync,5', 'async,5', 'quorums,5', 'raft,5', 'paxos,5', 'raft,3')}`,
  `hashing?copies=3&failed=4&${rows('ring,256', 'ring,255', 'ring,254', 'ring,253', 'ring,252', 'rendezvous')}`,
];

/** Runs in the page: takes one off the first number, or puts it back, and times what follows. */
async function change() {
  const field = document.querySelector('.what-if__numbers input');
  field.dataset.first ??= field.value;
  const has = (selector) => document.querySelector(selector) !== null;
  const blocks = [0];
  const observer = new PerformanceObserver((list) => blocks.push(...list.getEntries().map(({ duration }) => duration)));
  observer.observe({ type: 'longtask' });
  // The change needs a task of its own, since the observer does not see this one.
  await new Promise((soon) => setTimeout(soon));
  const start_ms = performance.now();
  const until = async (isThere) => {
    do await new Promise(requestAnimationFrame);
    while (!isThere());
    return performance.now() - start_ms;
  };
  field.value = field.value === field.dataset.first ? field.value - 1 : field.dataset.first;
  field.dispatchEvent(new InputEvent('input', { bubbles: true }));
  const first_ms = await until(() => has('[data-tone]:not([data-tone=empty])'));
  const every_cell_ms = has('[data-tone=empty]') ? await until(() => !has('[data-tone=empty]')) : first_ms;
  const whole_ms = await until(() => has('[data-complete=true]'));
  const chart_ms = (await until(() => !has('[data-swept=false]'))) - whole_ms;
  await new Promise((later) => setTimeout(later, 100));
  observer.disconnect();
  return { first_ms, every_cell_ms, whole_ms, chart_ms, block_ms: Math.max(...blocks) };
}

/** Makes the changes; gives a function for the median of one of their figures. */
async function medians(page) {
  const all = [];
  while (all.length < CHANGES) all.push(await page.evaluate(change));
  return (figure) => Math.round(all.map((one) => one[figure]).sort((a, b) => a - b)[(CHANGES - 1) / 2]);
}

const site = await serve(process.env.NETSPLIT_DIST ?? join(import.meta.dirname, '../../../dist'));
const browser = await launch();
const table = [];
for (const address of process.argv.length > 2 ? process.argv.slice(2) : [...USUAL, ...LARGE]) {
  const { page, context } = await new Visits(browser, site.address).visit({ ...PHONE, path: `#/what-if/${address}`, smooth: true });
  await page.locator('[data-complete=true]').waitFor({ timeout: 120_000 });
  if (await page.locator('[data-role=complaints]').count()) throw new Error(await page.textContent('[data-role=complaints]'));
  const fast = await medians(page);
  await (await context.newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });
  const slowed = await medians(page);
  table.push({
    table: address.slice(0, 40),
    first_ms: SLOWDOWN * fast('first_ms'),
    every_cell_ms: SLOWDOWN * fast('every_cell_ms'),
    whole_ms: SLOWDOWN * fast('whole_ms'),
    chart_ms: SLOWDOWN * fast('chart_ms'),
    block_ms: slowed('block_ms'),
    not_measured: await page.locator('[data-tone]', { hasText: 'not measured' }).count(),
  });
  await context.close();
}
console.table(table);
await browser.close();
site.close();
