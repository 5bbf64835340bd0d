// The speed and the memory of the workshop's check in a browser, on one core:
//
//     cargo xtask build
//     node benches/workshop.mjs
//
// It presses Check on the reference Raft twenty times, or as often as its argument says.
// A check starts its own thread, so each time includes that start.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { launch } from '../tests/e2e/browser.mjs';
import { serve } from '../tests/e2e/server.mjs';

const TOP = join(import.meta.dirname, '..');
const CHECKS = Number(process.argv[2] ?? 20);
const RUNS = 500;
const RAFT = readFileSync(join(TOP, 'crates/workshop/tests/solutions/raft/reference.py'), 'utf8');

const site = await serve(process.env.NETSPLIT_DIST ?? join(TOP, 'dist'));
const browser = await launch();
const page = await browser.newPage();
await page.addInitScript((source) => {
  Object.defineProperty(navigator, 'hardwareConcurrency', { value: 1 });
  localStorage.setItem('netsplit.workshop.draft.raft', source);
}, RAFT);
await page.goto(`${site.address}#/lesson/workshop?task=raft`);

/** The resident memory of the page's process, where the system tells it as Linux does. */
async function residentMb() {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  const renderers = processInfo.filter(({ type }) => type === 'renderer');
  const kb = renderers.map(({ id }) => Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))?.[1]));
  return Math.round(Math.max(...kb) / 1000);
}

for (let check = 1; check <= CHECKS; check++) {
  await page.locator('[data-role=check]').click();
  const began = performance.now();
  await page.locator('[data-tone=busy]').waitFor();
  await page.getByText(`No failure in ${RUNS} runs`).waitFor({ timeout: 0 });
  const rate = RUNS / ((performance.now() - began) / 1000);
  const memory = process.platform === 'linux' ? `, ${await residentMb()} MB` : '';
  console.log(`${check * RUNS} runs: ${rate.toFixed(0)} a second${memory}`);
}
await browser.close();
site.close();
