// The browser, and the visits that tests make with it. Every visit is a fresh profile, and
// whatever its pages say on the console, throw, fail to load or ask of another host is kept: a
// test that does not expect it fails.

import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium, firefox } from 'playwright-core';
import { countPending, fewerFrames, installClock } from './clock.mjs';
import { Lacking } from '../runner/missing-program.mjs';
import { APP, Lesson } from './lesson.mjs';

const NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];

export { APP };

/** How long anything may take before it counts as not happening. Debug builds are slow. */
export const PATIENCE_MS = 15_000;

const UNUSED_FEATURES = [
  // Each new profile would start extra renderers, which cost about half a second of CPU.
  'WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'SpareRendererForSitePerProcess',
  // This list replaces Playwright's, which relies on these being off.
  'AvoidUnnecessaryBeforeUnloadCheckSync', 'BoundaryEventDispatchTracksNodeRemoval', 'DestroyProfileOnBrowserClose',
  'HttpsUpgrades', 'MediaRouter', 'OptimizationHints', 'PaintHolding', 'RenderDocument', 'ThirdPartyStoragePartitioning', 'Translate',
];

export function launch({ args = [], ...options } = {}) {
  return chromium.launch({
    executablePath: options.executablePath ?? program('CHROME', NAMES),
    ...options,
    args: [
      ...args,
      // A container's root can not have Chromium's sandbox; it opens only this site here.
      '--no-sandbox',
      '--disable-gpu',
      '--disable-quic',
      '--disable-dev-shm-usage',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      '--no-first-run',
      `--disable-features=${UNUSED_FEATURES}`,
    ],
  });
}

/** A browser with a window, which a screen reader can read. `CHROME` may name one that has none. */
export function launchOnDesktop(env) {
  return launch({ executablePath: program('DESKTOP_CHROME', NAMES), headless: false, env, args: ['--force-renderer-accessibility'] });
}

/** The system's own Firefox, driven over WebDriver BiDi. Playwright 1.65 sends a command that Firefox ESR 153 lacks. */
export function launchFirefox() {
  return firefox.launch({ channel: 'moz-firefox', executablePath: program('FIREFOX', ['firefox-esr', 'firefox']) });
}

function program(variable, names) {
  if (process.env[variable]) return process.env[variable];
  const folders = (process.env.PATH ?? '').split(delimiter);
  const found = names.flatMap((name) => folders.map((folder) => join(folder, name))).find(existsSync);
  if (!found) throw new Lacking(`${names[0]} was not found: install it, or name it in ${variable}.`);
  return found;
}

export const PHONE = { width: 390, height: 844, touch: true };
export const LAPTOP = { width: 1366, height: 768 };
/** A visitor without any stored settings, whose browser lets the site install its service worker. */
export const FIRST_VISIT = { inside: false, alive: true, serviceWorker: true };
/** The default. A service worker makes requests in the page's place, where a test cannot intercept them, and its caching costs time. */
export const NO_WORKER = { serviceWorker: false };
/** A returning visitor who has set lessons to wait at the start of their story. */
export const AT_START = { ...NO_WORKER, alive: false };
/** The same visitor, with the inspector open. */
export const INSPECTING = { ...AT_START, inside: true };

/** A visitor's screen, language and taste. */
const USUAL = {
  ...FIRST_VISIT,
  ...NO_WORKER,
  path: '#/lesson/raft',
  width: 1280,
  height: 800,
  lang: 'en',
  theme: 'light',
  touch: false,
  calm: false,
  scripts: true,
  // Waits until the app has replaced the pre-rendered page.
  waits: true,
  // Lets a run play by itself. Otherwise it moves only when the test fast-forwards it: see clock.mjs.
  realTime: false,
  // Plays in real time at the browser's own frame rate, for those who look at frames: see `fewerFrames`.
  smooth: false,
  base: null,
  before: null,
  watched: null,
  expect: [],
};

/** What one test has: the site's address, visits, and what those did wrong. */
export class Visits {
  constructor(browser, address) {
    this.browser = browser;
    this.address = address;
    this.visits = [];
    this.problems = [];
  }

  /**
   * Opens the site in a fresh profile, as a first visit without a service worker unless the options say otherwise: see `USUAL`. `before` is a function that runs in
   * the page before the site does, `watched` is given the page before it opens; `expect` lists
   * patterns of console messages that may come.
   */
  async visit(options = {}) {
    const wish = { ...USUAL, ...options };
    const context = await this.browser.newContext({
      viewport: { width: wish.width, height: wish.height },
      locale: wish.lang === 'zh' ? 'zh-CN' : 'en-GB',
      colorScheme: wish.theme,
      reducedMotion: wish.calm ? 'reduce' : 'no-preference',
      hasTouch: wish.touch,
      isMobile: wish.touch,
      javaScriptEnabled: wish.scripts,
    });
    context.setDefaultTimeout(PATIENCE_MS);
    const page = await context.newPage();
    this.visits.push({ context, page });
    this.watch(page, wish.expect);
    if (wish.inside) await page.addInitScript(keep, ['netsplit.inside', 'open']);
    if (!wish.alive) await page.addInitScript(keep, ['netsplit.open', 'start']);
    if (!wish.serviceWorker) await context.addInitScript(withoutServiceWorker);
    await page.addInitScript(countPending);
    if (!wish.smooth) await page.addInitScript(fewerFrames);
    if (!wish.smooth) await page.addInitScript(installClock, { isHeld: !wish.realTime });
    if (wish.before) await page.addInitScript(wish.before);
    await wish.watched?.(page);
    await page.goto((wish.base ?? this.address) + wish.path);
    if (wish.scripts && wish.waits) await page.waitForSelector(APP);
    return new Lesson(page, context);
  }

  /**
   * Opens one address after the other as a first visit, in one page: that is cheaper than a profile for each. With `stays`
   * it follows them as links, for addresses whose loading another test checks.
   */
  async *each([first, ...others], { stays = false, ...options } = {}) {
    const lesson = await this.visit({ ...options, path: first });
    yield { page: lesson.page, path: first };
    for (const path of others) {
      await (stays ? lesson.follow(path) : lesson.revisit(path));
      yield { page: lesson.page, path };
    }
  }

  watch(page, expect) {
    const home = new URL(this.address).origin;
    const note = (what) => {
      if (!expect.some((pattern) => pattern.test(what))) this.problems.push(what);
    };
    // Chromium logs this, without a reason, for a request that was given up. `requestfailed` judges that request.
    const isGivenUp = (message) => /^Fetch API cannot load \S+\. ?$/.test(message.text());
    page.on('console', (message) => isGivenUp(message) || note(`console ${message.type()}: ${message.text()}`));
    page.on('pageerror', (error) => note(`uncaught: ${error.message}`));
    page.on('crash', () => note('the page crashed'));
    const left = departures(page);
    const ended = endedThreads(page);
    page.on('requestfailed', (request) => {
      if (!left(request) && !ended(request)) note(`failed to load: ${request.url()} (${request.failure()?.errorText})`);
    });
    page.on('response', (response) => {
      if (response.status() >= 400) note(`${response.status()}: ${response.url()}`);
    });
    page.on('request', (request) => {
      const { origin, protocol } = new URL(request.url());
      if (protocol.startsWith('http') && origin !== home) note(`asked another host: ${request.url()}`);
    });
  }

  /** Keeps a picture of every page of a test that failed. */
  async picture(folder, name) {
    const file = name.replace(/[^\w\u4e00-\u9fff]+/g, '-');
    for (const [k, { page }] of this.visits.entries()) {
      const path = join(folder, `${file}-${k + 1}.png`);
      await page.screenshot({ path }).catch(() => {});
    }
  }

  async close() {
    await Promise.all(this.visits.map(({ context }) => context.close()));
  }
}

/** Registers nothing, like Playwright's own way to block service workers, which also writes to the console. */
function withoutServiceWorker() {
  if (globalThis.ServiceWorkerContainer) ServiceWorkerContainer.prototype.register = async () => {};
}

/** Keeps a setting, where the browser lets a page keep anything, unless there is one. */
function keep([key, value]) {
  try {
    if (localStorage.getItem(key) === null) localStorage.setItem(key, value);
  } catch {}
}

/**
 * Tells which requests failed only because their page was left: the browser gives up what a page
 * still loads when another takes its place. Whatever else fails, or is given up by the page itself,
 * is the page's fault.
 */
function departures(page) {
  const asked = new Map();
  let leaving = false;
  let departed = 0;
  page.on('request', (request) => {
    asked.set(request, asked.size);
    if (request.isNavigationRequest() && request.frame() === page.mainFrame()) leaving = true;
  });
  // Until the other page takes its place, the one that is left still asks for things.
  page.on('framenavigated', (frame) => {
    if (leaving && frame === page.mainFrame()) departed = asked.size;
  });
  page.on('domcontentloaded', () => (leaving = false));
  const before = (request) => leaving || asked.get(request) < departed;
  return (request) => request.failure()?.errorText === 'net::ERR_ABORTED' && before(request);
}

/** Tells which requests failed only because a search had its answer, and ended a thread that was still loading code. */
function endedThreads(page) {
  let threads = 0;
  page.on('worker', () => threads++);
  const isGivenUp = (request) => ['net::ERR_ABORTED', 'NS_BINDING_ABORTED'].includes(request.failure()?.errorText);
  return (request) => threads > 0 && isGivenUp(request) && /\.(wasm|js)$/.test(new URL(request.url()).pathname);
}
