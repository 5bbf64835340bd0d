// How the site loads on a slow phone; a measurement, not a test: `node tests/e2e/measure/load.mjs [/raft/ ...]`.
//
// It serves dist/ with brotli and opens it with a processor four times as slow and Slow 4G, as Chromium's developer
// tools have them. For the home page and for each lesson, in a fresh profile, it prints when something was to be
// read, when the app had taken over, and by how much the page shifted: the median of three loads.
// `--lighthouse` has Lighthouse judge the home
// page and Raft too, as a phone that is really slowed down; of three times it prints the middle one. npx fetches it,
// since nothing else needs it.
// `--against=FOLDER` compares with another built site instead, in turns. *Start the story* is pressed the moment the
// app has taken over, and `card` is when its first card is there. Each figure is the median of seven loads.
//
// The targets are a first paint within 1.5 s, a playable lesson within 3.5 s, and a layout shift of at most 0.05.

import { execFile } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { APP, launch } from '../support/browser.mjs';
import { serve } from '../support/server.mjs';

const dist = process.env.NETSPLIT_DIST ?? fileURLToPath(new URL('../../../dist', import.meta.url));
/** Chromium's own Slow 4G: 1.6 Mbit/s and 150 ms, by the factors with which it applies them to each request. */
const SLOW_4G = { offline: false, downloadThroughput: (1.6e6 / 8) * 0.9, uploadThroughput: (750e3 / 8) * 0.9, latency: 150 * 3.75 };
const CPU = 4;
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, deviceScaleFactor: 2 };
const LIGHTHOUSE = 'lighthouse@12.8.2';

const site = await serve(dist, { brotli: true });
const browser = await launch();
const asked = process.argv.slice(2).filter((word) => word.startsWith('/')).map((path) => path.slice(1));
const against = process.argv.find((word) => word.startsWith('--against='))?.slice('--against='.length);
const other = against && (await serve(against, { brotli: true }));
console.log(`address                      ${other ? '  app, ms     other     ratio  card, ms     other     ratio' : 'read, ms   app, ms   shift'}`);
for (const path of asked.length > 0 ? asked : await paths()) {
  const cells = await (other ? compared(path) : alone(path));
  console.log(`${`/${path}`.padEnd(28)} ${cells.map((cell) => String(cell).padStart(9)).join(' ')}`);
}
if (other) other.close();
await browser.close();
if (process.argv.includes('--lighthouse')) for (const path of ['', 'raft/']) await judge(path);
site.close();

function median(loads, key) {
  return loads.map((it) => it[key]).sort((a, b) => a - b)[loads.length >> 1];
}

async function alone(path) {
  const loads = [await load(site.address + path), await load(site.address + path), await load(site.address + path)];
  return [Math.round(median(loads, 'read')), Math.round(median(loads, 'app')), median(loads, 'shift').toFixed(3)];
}

async function compared(path) {
  const [ours, theirs] = [[], []];
  for (let round = 0; round < 7; round++) {
    ours.push(await load(site.address + path, true));
    theirs.push(await load(other.address + path, true));
  }
  return ['app', 'card'].flatMap((key) => {
    const [own, others] = [median(ours, key), median(theirs, key)];
    return [Math.round(own), Math.round(others), (own / others).toFixed(2)];
  });
}

/** The pages that the site's home page leads to. */
async function paths() {
  const context = await browser.newContext({ javaScriptEnabled: false, locale: 'en-GB' });
  const page = await context.newPage();
  await page.goto(site.address);
  const links = await page.locator('.map .tile__link').evaluateAll((all) => all.map((link) => link.getAttribute('href')));
  await context.close();
  const lessons = links.map((link) => link.replace(/^[./]*/, ''));
  return ['', ...lessons, `zh-CN/${lessons[0]}`, `#/lesson/${lessons[0].replace('/', '')}`];
}

/** Opens a page as a phone would, and waits until nothing comes any more. */
async function load(address, starts = false) {
  const context = await browser.newContext({ ...PHONE, locale: 'en-GB' });
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  await devtools.send('Network.enable');
  await devtools.send('Network.emulateNetworkConditions', SLOW_4G);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: CPU });
  await page.addInitScript(observe, [APP, starts]);
  await page.goto(address, { waitUntil: 'commit' });
  // Polling for the app would take time from the slowed processor.
  await sleep(6_000);
  await page.waitForSelector(APP, { timeout: 60_000 });
  const seen = await page.evaluate(() => ({
    read: performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? NaN,
    shift: globalThis.shift,
    app: globalThis.app,
    card: globalThis.card,
  }));
  await context.close();
  return seen;
}

/** Adds up the shifts of the layout that the visitor did not cause, and notes when the app had taken over. */
function observe([selector, starts]) {
  const taken = new MutationObserver(() => {
    if (!document.querySelector(selector)) return;
    if (!globalThis.app) {
      globalThis.app = performance.now();
      if (starts) document.querySelector('.story__onward').click();
    }
    if (starts && !document.querySelector('.story__step')) return;
    globalThis.card = performance.now();
    taken.disconnect();
  });
  taken.observe(document, { childList: true, subtree: true });
  globalThis.shift = 0;
  new PerformanceObserver((list) => {
    for (const entry of list.getEntries()) if (!entry.hadRecentInput) globalThis.shift += entry.value;
  }).observe({ type: 'layout-shift', buffered: true });
}

/** Has Lighthouse judge a page, and prints its four numbers. */
async function judge(path) {
  const all = [];
  for (let time = 0; time < 3; time++) all.push(await judgement(path));
  all.sort((a, b) => a.categories.performance.score - b.categories.performance.score);
  const { categories, audits } = all[1];
  const scores = Object.values(categories).map(({ title, score }) => `${title} ${Math.round(score * 100)}`);
  console.log(`/${path}: ${scores.join(', ')}`);
  const lost = Object.values(audits).filter(({ score, scoreDisplayMode }) => score !== null && score < 0.9 && scoreDisplayMode !== 'informative');
  for (const { title, displayValue } of lost) console.log(`    ${title}${displayValue ? `: ${displayValue}` : ''}`);
}

async function judgement(path) {
  const out = fileURLToPath(new URL('../../../target/lighthouse.json', import.meta.url));
  const flags = ['--quiet', '--output=json', `--output-path=${out}`, '--throttling-method=devtools', '--chrome-flags=--headless=new --no-sandbox'];
  await promisify(execFile)('npx', ['--yes', LIGHTHOUSE, site.address + path, ...flags]);
  const said = JSON.parse(readFileSync(out, 'utf8'));
  rmSync(out);
  return said;
}
