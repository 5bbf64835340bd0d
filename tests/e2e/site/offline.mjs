// Which requests the service worker answers, and with what, once the host is gone. These tests open no page.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { runInNewContext } from 'node:vm';

const SOURCE = await readFile(new URL('../../../static/offline.js', import.meta.url), 'utf8');
const ROOT = 'https://site.example/course/';
const SCRIPT = 'netsplit-web-0123abcd.js';
const FILES = ['index.html', SCRIPT, 'app.css'];
const REST = ['paxos/', 'raft/', 'text/raft.en.txt', 'zh-CN/', 'zh-CN/raft/'];

/** Chromium sometimes aborts a response that was cloned, so the worker must clone none. */
class Uncloned extends Response {
  clone() {
    throw new Error('The worker cloned a response.');
  }
}

/** Caches that have these files from a host that sends `Vary: Origin`. Each holds its own name. */
function cachesWith(files) {
  const match = async (request, { ignoreSearch = false, ignoreVary = false } = {}) => {
    const file = String(request.url ?? request).slice(ROOT.length).split(ignoreSearch ? /[?#]/ : '#')[0];
    const differs = request.headers?.has('origin') && !ignoreVary;
    return files.includes(file) && !differs ? new Uncloned(file) : undefined;
  };
  return { match, open: async () => ({ match }) };
}

/** The name of the file with which the worker answers, or where it redirects to; `null` if it does not answer. */
async function answer(path, mode = 'navigate', fetch = () => Promise.reject(new TypeError('the host is gone'))) {
  const listeners = {};
  const self = { addEventListener: (kind, listener) => (listeners[kind] = listener) };
  const site = { VERSION: '1', FILES, REST, CHECKS: {}, location: `${ROOT}offline.js`, caches: cachesWith([...FILES, 'paxos/']) };
  runInNewContext(SOURCE, { ...site, self, fetch, URL, Response, TextDecoder, setTimeout, clearTimeout });
  const request = { url: ROOT + path, method: 'GET', mode, headers: new Headers({ origin: new URL(ROOT).origin }) };
  let answered = null;
  listeners.fetch({ request, respondWith: (response) => (answered = response) });
  const response = await answered;
  return response && (response.headers.get('location')?.slice(ROOT.length) ?? response.text());
}

export default {
  async 'what else lies in the folder of the site is left to the browser'() {
    for (const path of ['slides.pdf', 'notes-20260101.pdf', 'other-course/', 'other-course/#/', 'raft/notes.html', 'zh-CN/other/', 'copy/raft/']) {
      assert.equal(await answer(path), null, path);
    }
  },

  async 'a page opens at each spelling of its address'() {
    const pages = {
      '': 'index.html',
      'index.html?from=mail': 'index.html',
      'paxos/?from=mail': 'paxos/',
      raft: '#/lesson/raft',
      'raft/index.html': '#/lesson/raft',
      'raft/#/tasks': '#/tasks',
      'zh-CN/': '#/?lang=zh-CN',
      'zh-CN/raft/': '#/lesson/raft?lang=zh-CN',
      'zh-cn/raft/': '#/lesson/raft?lang=zh-CN',
    };
    for (const [path, shown] of Object.entries(pages)) assert.equal(await answer(path), shown, path);
  },

  async 'a file is found although its host varies its answers by origin'() {
    for (const file of [SCRIPT, 'app.css']) assert.equal(await answer(file, 'cors'), file);
  },

  async 'a host that is there answers for a file that can change'() {
    assert.equal(await answer('app.css', 'cors', async () => new Uncloned('from the host')), 'from the host');
  },
};
