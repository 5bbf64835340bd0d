// The built site in WebKit, Safari's engine: one story, one saved picture, and the workshop.
//
//     node tests/e2e/webkit.mjs
//
// NETSPLIT_DIST is the folder of the built site (dist). It needs WebKitWebDriver and Xvfb on PATH (Debian:
// webkit2gtk-driver, xvfb), and skips its tests without them. One that fails is run once more, and is named as flaky if it
// passes then. The closing line counts.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { delimiter, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { attemptAll, summary } from './runner/attempts.mjs';
import { serve } from './support/server.mjs';
import { OTHER_BROWSERS, isInFull } from './runner/turns.mjs';

const DIST = resolve(process.env.NETSPLIT_DIST ?? join(import.meta.dirname, '../../dist'));
/** The longest that anything may take: a step of the story plays in real time. */
const PATIENCE_MS = 60_000;
/** More than a story has cards. */
const PRESSES_MAX = 20;

const DIGEST_TESTS = {
  async 'the workshop has its editor, the native digest, and a check that finds a failure'(page) {
    const rows = readFileSync(join(import.meta.dirname, '../../crates/workshop/tests/digests.txt'), 'utf8');
    const [, digest, link] = rows.split('\n')[0].split(' ');
    await page.run((link) => (location.hash = `#/lesson/workshop?run=${link}`), link);
    await page.waitFor(`.workshop:has(.cm-content) [data-digest="${digest}"]`);
    await page.press('[data-role=check]');
    await until('The verdict', () => page.run(() => /^Run \d+:/.test(document.querySelector('[data-role=verdict] h2').textContent)));
  },
};

/** These repeat Chromium's tests, and so run only in the other browsers' turn. */
const REPETITIONS = {
  async 'Continue leads through the story of Raft'(page) {
    await page.press('.story__ask input');
    const cards = new Set();
    for (let press = 0; press < PRESSES_MAX && !(await page.has('.story__end')); press++) {
      await page.press('.story__onward');
      await page.waitFor('[data-role=run][data-playing=false]');
      cards.add(await page.run(() => document.querySelector('.story__step')?.dataset.story));
    }
    assert.ok(await page.has('.story__end'), `it came no further than ${[...cards]}`);
    assert.ok(cards.size >= 5, [...cards].join());
  },

  async 'a saved picture has each node where the stage has it'(page) {
    await page.run(() => {
      // The picture is caught on its way to the disk.
      URL.createObjectURL = (blob) => (blob.text().then((text) => (globalThis.saved = text)), 'blob:caught');
      HTMLAnchorElement.prototype.click = () => {};
    });
    await page.press('[data-role=menu] > button');
    await page.press('.bar [aria-label=Share]');
    await page.press('dialog [data-role=stage-svg]');
    await until('the picture', () => page.run(() => 'saved' in globalThis));
    const places = await page.run(namePlaces);
    assert.ok(places.length >= 5, JSON.stringify(places));
    for (const { name, shown, saved } of places) {
      assert.ok(Math.hypot(shown.x - saved.x, shown.y - saved.y) < 1, `${name}: ${JSON.stringify({ shown, saved })}`);
    }
  },
};

/** Where the name of each node stands on the stage and in the saved picture, in the units of the drawing. */
function namePlaces() {
  const picture = new DOMParser().parseFromString(globalThis.saved, 'image/svg+xml').documentElement;
  document.body.append(picture);
  const place = (text) => {
    const matrix = text.ownerSVGElement.getScreenCTM().inverse().multiply(text.getScreenCTM());
    const { x, y } = new DOMPoint(Number(text.getAttribute('x')), Number(text.getAttribute('y'))).matrixTransform(matrix);
    return { x, y };
  };
  return [...document.querySelectorAll('.stage__svg .node__name')].map((text) => {
    // Other plates name it too, as the one that they follow.
    const shown = place(text);
    const away = ({ x, y }) => Math.hypot(x - shown.x, y - shown.y);
    const copies = [...picture.querySelectorAll('text')].filter((it) => it.textContent === text.textContent);
    return { name: text.textContent, shown, saved: copies.map(place).sort((a, b) => away(a) - away(b))[0] };
  });
}

async function until(what, isThere) {
  for (const end = Date.now() + PATIENCE_MS; !(await isThere()); await sleep(100)) {
    if (Date.now() > end) throw new Error(`${what} did not come.`);
  }
}

/** Sends a command of WebDriver. */
async function command(method, address, body) {
  const response = await fetch(address, { method, body: body && JSON.stringify(body), signal: AbortSignal.timeout(PATIENCE_MS) });
  const { value } = await response.json();
  if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
  return value;
}

/** The page of a WebDriver session. */
class Page {
  constructor(session) {
    this.session = session;
  }

  run(script, ...args) {
    return command('POST', `${this.session}/execute/sync`, { script: `return (${script})(...arguments)`, args });
  }

  has(selector) {
    return this.run((selector) => document.querySelector(selector) !== null, selector);
  }

  waitFor(selector) {
    return until(selector, () => this.has(selector));
  }

  async press(selector) {
    await this.waitFor(selector);
    await this.run((selector) => document.querySelector(selector).click(), selector);
  }
}

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}

/** The display and the driver of the test that runs. */
const started = [];

function stopDriver() {
  for (const child of started.splice(0)) child.kill();
}

/** Starts a display and a driver on it, and gives the driver's address. */
async function startDriver() {
  const xvfb = spawn('Xvfb', ['-displayfd', '1', '-screen', '0', '1366x900x24', '-nolisten', 'tcp'], { stdio: ['ignore', 'pipe', 'ignore'] });
  started.push(xvfb);
  const [display] = await once(xvfb.stdout, 'data', { signal: AbortSignal.timeout(PATIENCE_MS) });
  const port = await freePort();
  const env = { ...process.env, DISPLAY: `:${String(display).trim()}`, GDK_BACKEND: 'x11', WEBKIT_DISABLE_COMPOSITING_MODE: '1' };
  started.push(spawn('WebKitWebDriver', [`--port=${port}`], { env, stdio: 'ignore' }));
  const driver = `http://127.0.0.1:${port}`;
  await until('WebKitWebDriver', () => command('GET', `${driver}/status`).catch(() => false));
  return driver;
}

/**
 * Runs one test as a first visit to Raft, and says `passed` or `failed`. Each has a display of its own, so that a browser
 * that hangs cannot disturb the next one.
 */
async function attempt({ name, test }, address) {
  let session;
  try {
    const driver = await startDriver();
    session = `${driver}/session/${(await command('POST', `${driver}/session`, { capabilities: {} })).sessionId}`;
    await command('POST', `${session}/url`, { url: `${address}raft/` });
    const page = new Page(session);
    await page.waitFor('body:not(:has(> #boot)) [data-role=run]');
    await test(page);
    console.log(`ok      ${name}`);
    return 'passed';
  } catch (error) {
    console.log(`FAILED  ${name}\n${error.stack.replaceAll(/^/gm, '    ')}`);
    return 'failed';
  } finally {
    // A browser that no longer answers ends with its display.
    if (session) await command('DELETE', session).catch(() => {});
    stopDriver();
  }
}

async function main() {
  const inTurn = { ...DIGEST_TESTS, ...(isInFull(OTHER_BROWSERS) && REPETITIONS) };
  const tests = Object.entries(inTurn).map(([title, test]) => ({ name: `WebKit: ${title}`, test }));
  const folders = (process.env.PATH ?? '').split(delimiter);
  const absent = ['WebKitWebDriver', 'Xvfb'].find((name) => !folders.some((folder) => existsSync(join(folder, name))));
  if (absent) {
    console.log(`${absent} is not on PATH, so nothing ran in WebKit. Debian has the packages webkit2gtk-driver and xvfb.`);
    console.log(`0 passed, 0 failed, ${tests.length} skipped`);
    return;
  }
  process.on('exit', stopDriver);
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
  let ended = { passed: [], flaky: [], failed: tests.map(({ name }) => name), skipped: [] };
  try {
    const { address } = await serve(DIST);
    ended = await attemptAll(tests, 1, (test) => attempt(test, address));
  } catch (error) {
    console.log(error.stack);
  }
  if (ended.failed.length > 0) console.log('To repeat: node tests/e2e/webkit.mjs');
  process.stdout.write(`${summary(ended).join('\n')}\n`, () => process.exit(ended.failed.length === 0 ? 0 : 1));
}

await main();
