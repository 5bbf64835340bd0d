// A SCORM package's scripts without a browser. launch.js runs against the mock of Moodle, on a clock that the test moves.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { setImmediate as settled } from 'node:timers/promises';
import { player } from './moodle.mjs';

const sourceOf = (file) => readFile(new URL(`../../../static/scorm/${file}`, import.meta.url), 'utf8');
const addressOf = (source) => `data:text/javascript;base64,${Buffer.from(source).toString('base64')}`;
const progress = addressOf(await sourceOf('progress.js'));
export const { hashed, responses, resumed, suspended } = await import(progress);
export const { Ledger, hasCredit } = await import(addressOf((await sourceOf('ledger.js')).replace('./progress.js', progress)));
const LAUNCH = (await sourceOf('launch.js')).replace(/^import .*/m, '');
const AsyncFunction = (async () => {}).constructor;

/** The timers and the `Date` of one tab. While it sleeps, time passes and no timer fires. */
function clock() {
  const timers = new Set();
  let now_ms = Date.UTC(2026, 0);
  const globals = {
    Date: { now: () => now_ms },
    setTimeout: (callback, ms) => timers.add({ callback, due_ms: now_ms + ms }),
  };
  async function wait(seconds) {
    for (let second = 0; second < seconds; second += 1) {
      now_ms += 1000;
      for (const timer of [...timers].filter(({ due_ms }) => due_ms <= now_ms)) {
        timers.delete(timer);
        timer.callback();
      }
      await settled();
    }
  }
  return { globals, wait, sleep: (seconds) => (now_ms += 1000 * seconds) };
}

/**
 * Opens a package in a tab. `tracks` are the server's values, and `storage` gives the browser's. The tab's `writes` count
 * its calls that may change the LMS. While its `isOffline` is set, its requests are lost.
 */
export async function opened(tracks, storage, course, { hasPlatform = true } = {}) {
  const { globals, wait, sleep } = clock();
  const tab = { isOffline: false, writes: 0, reloads: 0, wait, sleep };
  const API = player(tracks, (changed) => tab.isOffline || Object.assign(tracks, changed));
  for (const name of ['LMSSetValue', 'LMSCommit', 'LMSFinish']) {
    const call = API[name];
    API[name] = (...values) => {
      tab.writes += 1;
      return call(...values);
    };
  }
  const window = Object.assign(new EventTarget(), { API: hasPlatform ? API : undefined, location: { reload: () => (tab.reloads += 1) } });
  const iframe = Object.assign(new EventTarget(), { contentWindow: new EventTarget() });
  const p = { classList: { toggle: (_, isOn) => (tab.isMarked = isOn) } };
  const dialog = { open: false, showModal: () => (dialog.open = true), close: () => (dialog.open = false) };
  const elements = { p, iframe, dialog };
  for (const name of ['button', '#question', '#reason', '#no', '#yes']) elements[name] = new EventTarget();
  const scope = {
    ...globals,
    Ledger,
    hasCredit,
    window,
    addEventListener: window.addEventListener.bind(window),
    document: { hidden: false, documentElement: {}, querySelector: (name) => elements[name] },
    location: { pathname: '/7/mod_scorm/content/1/launch.html' },
    localStorage: storage(),
    fetch: async () => (tab.isOffline ? Promise.reject(new TypeError('offline')) : { ok: true, json: async () => course }),
    IntersectionObserver: class { observe() {} },
  };
  await new AsyncFunction(...Object.keys(scope), LAUNCH)(...Object.values(scope));
  iframe.dispatchEvent(new Event('load'));
  await wait(10);
  return Object.assign(tab, {
    storage: window.netsplitStorage,
    status: () => p.textContent,
    isAsking: () => dialog.open,
    /** Presses `no` or `yes` in the dialog, which must be open. */
    answer(id) {
      assert.ok(dialog.open, 'the package asks');
      elements[`#${id}`].dispatchEvent(new Event('click'));
      return wait(10);
    },
    fire: (type) => window.dispatchEvent(new Event(type)),
    input: (type) => iframe.contentWindow.dispatchEvent(new Event(type)),
    /** Solves a task with a press, and waits until the package has sent it or given up. */
    solve(task, run) {
      const [lesson, id] = task.split('/');
      tab.input('click');
      tab.storage.setItem(`netsplit.solved.${lesson}`, `${id}=${run}`);
      return wait(10);
    },
  });
}
