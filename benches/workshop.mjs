// The speed and the memory of the workshop's check on one core, over 10,000 runs of the reference Raft, on Linux:
//
//     cargo xtask package
//     node benches/workshop.mjs
//
// The packaged command line makes them in one go. The browser makes twenty checks in one thread.
// An argument names another number of checks.
// The target is 15 runs a second in both.
//
//     node benches/workshop.mjs --against=FOLDER
//
// compares this site with the built site in that folder instead. They take turns at five checks each, on all cores.
// Every check is the first of a new visit, and is timed from the press of its button, two seconds after the page is ready.

import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { launch } from '../tests/e2e/support/browser.mjs';
import { serve } from '../tests/e2e/support/server.mjs';

/** @import { Browser, Page } from 'playwright-core' */

const TOP = join(import.meta.dirname, '..');
const DIST = process.env.NETSPLIT_DIST ?? join(TOP, 'dist');
const { values: { against }, positionals } = parseArgs({ options: { against: { type: 'string' } }, allowPositionals: true });
const CHECKS = Number(positionals[0] ?? (against ? 5 : 20));
const READING_MS = 2_000;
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

/**
 * A new visit to the assignment, with the reference as its draft.
 * @param {Browser} browser
 * @param {string} address
 * @param {number} [cores] What the page is told, in place of the truth.
 */
async function visit(browser, address, cores) {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  const given = { source: readFileSync(RAFT, 'utf8'), cores };
  await page.addInitScript(({ source, cores }) => {
    if (cores) Object.defineProperty(navigator, 'hardwareConcurrency', { value: cores });
    localStorage.setItem('netsplit.workshop.draft.raft', source);
  }, given);
  await page.goto(`${address}#/lesson/workshop?task=raft`);
  await page.locator('[data-role=run]').waitFor();
  return page;
}

/**
 * The seconds that a check takes to pass.
 * @param {Page} page
 */
function check(page) {
  // Timed within the page: Playwright's own waiting polls too seldom.
  return page.locator('[data-role=verdict]').evaluate((verdict) => new Promise((resolve, reject) => {
    const began = performance.now();
    const observer = new MutationObserver(() => {
      const tone = verdict.getAttribute('data-tone');
      if (tone === 'busy') return;
      observer.disconnect();
      if (tone === 'good') resolve((performance.now() - began) / 1000);
      else reject(new Error(`The reference did not pass: ${verdict.textContent}`));
    });
    observer.observe(verdict, { attributeFilter: ['data-tone'] });
    document.querySelector('[data-role=check]')?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  }));
}

/** @param {Browser} browser */
async function pageMb(browser) {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  return Math.max(...processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => residentMb(id)));
}

/** @param {Browser} browser */
async function onOneCore(browser) {
  const site = await serve(DIST);
  const page = await visit(browser, site.address, 1);
  for (let count = 1; count <= CHECKS; count++) {
    const rate = RUNS / (await check(page));
    console.log(`browser, after ${count * RUNS} runs: ${rate.toFixed(0)} a second; ${await pageMb(browser)} MB`);
  }
  site.close();
}

/**
 * @param {Browser} browser
 * @param {string[]} folders
 */
async function compare(browser, folders) {
  const sites = await Promise.all(folders.map(async (folder) => ({ folder, server: await serve(folder), times: /** @type {number[]} */ ([]) })));
  for (let round = 0; round < CHECKS; round++) {
    for (const { folder, server, times } of round % 2 ? sites.toReversed() : sites) {
      const page = await visit(browser, server.address);
      await page.waitForTimeout(READING_MS);
      times.push(await check(page));
      console.log(`${folder}: ${times[round].toFixed(2)} s`);
      await page.close();
    }
  }
  const [own, other] = sites.map(({ times }) => times.sort((a, b) => a - b)[Math.floor(CHECKS / 2)]);
  console.log(`medians on ${availableParallelism()} cores: ${own.toFixed(2)} s against ${other.toFixed(2)} s, a ratio of ${(own / other).toFixed(2)}`);
  sites.forEach(({ server }) => server.close());
}

if (!against) await commandLine();
const browser = await launch();
await (against ? compare(browser, [DIST, against]) : onOneCore(browser));
await browser.close();
