// The speed and the memory of the workshop's check on one core, over 10,000 runs of the reference Raft, on Linux:
//
//     cargo xtask package
//     node benches/workshop.mjs
//
// The packaged command line makes them in one go. The browser makes twenty checks, each of which starts its own thread.
// Both times include starting the interpreter. An argument names another number of checks.
// The target is 15 runs a second in both.

import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { launch } from '../tests/e2e/browser.mjs';
import { serve } from '../tests/e2e/server.mjs';

const TOP = join(import.meta.dirname, '..');
const CHECKS = Number(process.argv[2] ?? 20);
const RUNS = 500;
const RAFT = join(TOP, 'crates/workshop/tests/solutions/raft/reference.py');

/**
 * The resident memory of a process.
 * @param {number | undefined} id
 */
function residentMb(id) {
  return Math.round(Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))?.[1]) / 1000);
}

async function commandLine() {
  const words = ['check', 'raft', RAFT, '--seeds', `0..${CHECKS * RUNS}`];
  const began = performance.now();
  const child = spawn('taskset', ['-c', '0', join(TOP, 'target/release-files/netsplit'), ...words]);
  /** @type {number[]} */
  const memory = [];
  const watch = setInterval(() => memory.push(residentMb(child.pid)), 2_000);
  const status = await new Promise((resolve) => child.on('exit', resolve));
  clearInterval(watch);
  if (status !== 0) throw new Error(`netsplit ${words.join(' ')} exited with ${status}`);
  const rate = (CHECKS * RUNS) / ((performance.now() - began) / 1000);
  const early = memory[Math.floor(memory.length / 10)];
  console.log(`command line: ${rate.toFixed(0)} runs a second; ${early} MB after a tenth, at most ${Math.max(...memory)} MB`);
}

await commandLine();

const site = await serve(process.env.NETSPLIT_DIST ?? join(TOP, 'dist'));
const browser = await launch();
const page = await browser.newPage();
await page.addInitScript((source) => {
  Object.defineProperty(navigator, 'hardwareConcurrency', { value: 1 });
  localStorage.setItem('netsplit.workshop.draft.raft', source);
}, readFileSync(RAFT, 'utf8'));
await page.goto(`${site.address}#/lesson/workshop?task=raft`);

async function pageMb() {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  return Math.max(...processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => residentMb(id)));
}

for (let check = 1; check <= CHECKS; check++) {
  await page.locator('[data-role=check]').click();
  const began = performance.now();
  await page.locator('[data-tone=busy]').waitFor();
  await page.getByText(`No failure in ${RUNS} runs`).waitFor({ timeout: 0 });
  const rate = RUNS / ((performance.now() - began) / 1000);
  console.log(`browser, after ${check * RUNS} runs: ${rate.toFixed(0)} a second; ${await pageMb()} MB`);
}
await browser.close();
site.close();
