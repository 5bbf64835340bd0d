// The site on real hosts: strict policies, files that were tampered with, and a new version while a tab is open.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { appendFile, cp, mkdtemp, readFile, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { APP, FIRST_VISIT } from '../support/browser.mjs';
import { SUB_PATH, serve } from '../support/server.mjs';
import { tagged } from '../runner/tags.mjs';

const DIST = process.env.NETSPLIT_DIST ?? join(import.meta.dirname, '../../../dist');
const STRICTEST = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'";
/** How long it may take to save some hundred files, on a busy machine. */
const SAVING_MS = 90_000;
/** For a file that is no page, the browser looks for `favicon.ico` in vain. */
const NO_ICON = /^console error: .* 404|favicon\.ico/;

/** Runs a test on a host of its own, with a copy of the site that the test may change, unless it `onlyReads`. */
const hosted = (test, { onlyReads = false, ...options } = {}) => async (visits) => {
  const folder = onlyReads ? DIST : await mkdtemp(join(tmpdir(), 'netsplit-'));
  if (!onlyReads) await cp(DIST, folder, { recursive: true });
  const host = await serve(folder, options);
  visits.address = host.address;
  const file = async (name) => join(folder, (await readdir(folder)).find((file) => name.test(file)));
  try {
    await test(visits, { folder, file, close: host.close });
  } finally {
    await visits.close();
    host.close();
    if (!onlyReads) await rm(folder, { recursive: true });
  }
};

/** Turns the site into its next version, in which every script and wasm file has another name. */
async function redeploy({ folder, file }) {
  const renamed = (text) => text.replaceAll(/-([0-9a-f]{8})(?=(_bg)?\.(wasm|js))/g, '-$1ff').replace('VERSION = "', '$&next');
  const hash = (text) => createHash('sha256').update(text).digest('base64');
  const script = await readFile(await file(/^netsplit-web.*js$/), 'utf8');
  for (const name of await readdir(folder, { recursive: true })) {
    const path = join(folder, name);
    if (/\.(html|js)$/.test(name)) await writeFile(path, renamed(await readFile(path, 'utf8')).replaceAll(hash(script), hash(renamed(script))));
    await rename(path, join(folder, renamed(name)));
  }
}

/** Waits until the service worker controls the page and has kept Raft with its texts. */
function raftIsKept(page) {
  return page.evaluate(async () => {
    const at = (file) => document.documentElement.dataset.root + file;
    const texts = ['en', 'en.more', 'zh-CN', 'zh-CN.more', 'runs'].map((part) => `text/raft.${part}.txt`);
    const files = [...Object.keys(JSON.parse(document.getElementById('files').text)['/raft']), ...texts];
    const areKept = async () => (await Promise.all(files.map((file) => caches.match(at(file))))).every(Boolean);
    while (!(navigator.serviceWorker.controller?.scriptURL === at('offline.js') && (await areKept()))) await new Promise((soon) => setTimeout(soon, 50));
  });
}

/** Has the browser look for a new service worker; returns the state that it ends in. */
function update(page) {
  return page.evaluate(async () => {
    const { installing, waiting, active } = await (await navigator.serviceWorker.ready).update();
    const worker = installing ?? waiting ?? active;
    while (!['activated', 'redundant'].includes(worker.state)) await new Promise((changed) => (worker.onstatechange = changed));
    return worker.state;
  });
}

/** Gives the service worker alone a new version, and installs it. */
async function nextWorker(page, folder) {
  const path = join(folder, 'offline.js');
  await writeFile(path, (await readFile(path, 'utf8')).replace('VERSION = "', '$&next'));
  assert.equal(await update(page), 'activated');
}

/** The paths of the files in each cache of the origin, by its name. */
function cached(page) {
  return page.evaluate(async () => {
    const paths = async (name) => (await (await caches.open(name)).keys()).map(({ url }) => new URL(url).pathname);
    return Object.fromEntries(await Promise.all((await caches.keys()).map(async (name) => [name, await paths(name)])));
  });
}

/** What fails on the home page without a host: its own stage is of a lesson that was never opened. */
const UNOPENED = [/^failed to load: .*\/retry-\w+\.wasm/, /^console error: Failed to load resource: net::ERR_FAILED/];

/** Takes the host away, and opens Raft again with a menu, a tab and the home page. */
async function reopen(lesson, { close }) {
  const { page } = lesson;
  close();
  await page.reload();
  await page.waitForSelector(`${APP} [data-role=run]`);
  await lesson.tab('Tasks').click();
  await page.locator('.task .prose').first().waitFor();
  assert.match((await lesson.share()).hash, /run=/);
  await (await lesson.unfold('picker')).getByRole('link').click();
  await page.locator('.map .tile__picture svg').first().waitFor();
}

/** Shows a frame with Raft on another page; `heard` there has the messages from it. */
async function showFrame(visits, page, attributes) {
  await page.goto(`${visits.address}text/raft.runs.txt`);
  await page.evaluate((frame) => {
    globalThis.heard = [];
    addEventListener('message', ({ data }) => globalThis.heard.push(data));
    document.body.innerHTML = frame;
  }, `<iframe src="${visits.address}raft/#/lesson/raft?embed=1" width="800" ${attributes}></iframe>`);
  await page.frameLocator('iframe').locator('.frame__bar').waitFor();
}

/** Runs a test on a host whose answers it can replace, by setting `trouble.answer`. */
const troubled = (test, options) => (visits) => {
  const trouble = {};
  return hosted((_, host) => test(visits, host, trouble), { ...options, instead: (...both) => trouble.answer?.(...both) })(visits);
};

/** Lets a test do at once, with `askAgain`, what the page does every 20 s while it saves the site. */
function withAskAgain() {
  const usual = setInterval;
  globalThis.setInterval = (work, ms) => usual(ms === 20_000 ? (globalThis.askAgain = work) : work, ms);
}

/** Presses the button that saves everything, and has the browser end the service worker when it asks for the chunk of Voting. */
async function saveInterrupted(page, trouble) {
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('ServiceWorker.enable');
  const hangs = new Promise((asked) => (trouble.answer = ({ url }) => /^\/voting-\w+\.wasm/.test(url) && (asked(), true)));
  await page.locator('[data-role=offline] button').click();
  await hangs;
  await cdp.send('ServiceWorker.stopAllWorkers');
  trouble.answer = null;
  await page.evaluate(() => globalThis.askAgain());
}

/** Saves the site while the host sends a part of a file, or a page in its place. Neither is kept. */
async function saveDamaged(page, { file }, trouble) {
  const half = (await readFile(await file(/^paxos-\w+\.wasm/))).subarray(0, 8);
  const bodies = [[/^\/paxos-/, half], [/^\/voting-|text\/paxos\.en\.txt/, '<!doctype html><html></html>'], [/text\/paxos\.zh-CN\.txt/, 'a']];
  trouble.answer = ({ url }, response) => bodies.some(([path, body]) => path.test(url) && response.writeHead(200, { 'cache-control': 'max-age=9999' }).end(body));
  await page.evaluate(() => (location.hash = '#/'));
  await page.locator('[data-role=offline] button').click();
  await page.getByText('Some files could not be saved').waitFor({ timeout: SAVING_MS });
  assert.deepEqual(Object.values(await cached(page)).flat().filter((path) => bodies.some(([bad]) => bad.test(path))), []);
  trouble.answer = null;
}

/** A test of an update that first breaks off, and then comes whole. */
const updated = ({ savesData }) => troubled(async (visits, host, trouble) => {
  const lesson = await visits.visit({ inside: true, alive: false, serviceWorker: true, expect: [/favicon|offline\.js/] });
  const { page } = lesson;
  await raftIsKept(page);
  await lesson.toLeader();
  const { digest } = await lesson.share();
  const isNextAfterReload = async () => {
    await page.reload();
    await page.waitForSelector(`${APP} [data-digest="${digest}"]`);
    return /-\w{8}ff\.js$/.test(await page.locator('script[type=module]').getAttribute('src'));
  };
  await redeploy(host);
  // No script of a test runs in a service worker.
  if (savesData) await appendFile(join(host.folder, 'offline.js'), "Object.defineProperty(navigator.connection, 'saveData', { value: true });");
  const chunk = await host.file(/^raft-\w+\.wasm/);
  await rename(chunk, `${chunk}.away`);
  assert.equal(await update(page), 'redundant');
  trouble.answer = ({ socket }) => socket.destroy();
  assert.equal(await isNextAfterReload(), false);

  await rename(`${chunk}.away`, chunk);
  trouble.answer = null;
  assert.equal(await update(page), 'activated');
  host.close();
  assert.equal(await isNextAfterReload(), true);
});

export default {
  'no damaged file is kept, saving goes on after a break, and the saved site works on a host that fails, hangs or is gone': troubled(async (visits, host, trouble) => {
    const lesson = await visits.visit({ ...FIRST_VISIT, path: 'raft/', expect: [/./], before: withAskAgain });
    const { page } = lesson;
    await raftIsKept(page);
    await saveDamaged(page, host, trouble);
    await page.goto(`${visits.address}paxos/`);
    await page.waitForSelector(`${APP} [data-role=run]`);

    await lesson.follow('#/');
    await saveInterrupted(page, trouble);
    await page.getByText('Everything is saved').waitFor({ timeout: SAVING_MS });
    const answers = [(_, response) => response.writeHead(503).end('Busy'), (_, response) => response.writeHead(200).write('<') || true, () => true];
    for (const answer of answers) {
      trouble.answer = answer;
      // This lesson was never opened, so only saving can have kept it.
      await page.goto(`${visits.address}voting/`);
      await page.waitForSelector(`${APP} [data-role=run]`);
    }
    host.close();
    await page.goto(`${visits.address}#/lesson/workshop?task=exactly-once`);
    await page.locator('[data-role=check]:enabled').click();
    await page.locator('[data-role=verdict]').getByText(/Run \d+:/).waitFor();
  }, { onlyReads: true }),

  'after a deployment an open page says so, although the browser has cached the old one': troubled(async (visits, host, trouble) => {
    trouble.answer = (_, response) => void response.setHeader('cache-control', 'max-age=600');
    const { page } = await visits.visit({ inside: false, alive: true, serviceWorker: false, path: 'raft/', expect: [/./] });
    await page.evaluate((address) => fetch(`${address}index.html`).then((it) => it.text()), visits.address);
    await redeploy(host);
    await page.evaluate(() => (location.hash = '#/lesson/paxos'));
    await page.getByRole('button', { name: 'Reload' }).waitFor();
    assert.doesNotMatch(await page.getByRole('alert').innerText(), /connection/);
  }),

  async 'the build writes a policy into the headers that the other tests run under, and into every page, where it refuses injected code'(visits) {
    const { headers } = await fetch(visits.address, { method: 'HEAD' });
    assert.match(headers.get('content-security-policy'), /^default-src 'self'/);
    const pages = (await readdir(DIST, { recursive: true })).filter((name) => name.endsWith('.html'));
    assert.ok(pages.length > 10);
    for (const name of pages) {
      const [, policy] = /http-equiv="Content-Security-Policy" content="([^"]*)"/.exec(await readFile(join(DIST, name), 'utf8'));
      assert.ok(policy.replaceAll(/ 'sha256-\S+'/g, '').startsWith(`${STRICTEST};`), `${name}: ${policy}`);
    }
    await hosted(async () => {
      const { page } = await visits.visit({ expect: [/Content.Security.Policy/] });
      const ran = await page.evaluate(() => {
        document.head.append(Object.assign(document.createElement('script'), { text: 'globalThis.injected = true' }));
        return 'injected' in globalThis;
      });
      assert.equal(ran, false);
    }, { policy: null, onlyReads: true })(visits);
  },

  'under a header that allows no inline code at all, a lesson works, and opens again offline': hosted(async (visits, host) => {
    // The browser reports the inline code that it refused, before the page loads it from files.
    const expect = [/inline (script|style)/];
    const lesson = await visits.visit({ path: 'raft/', inside: true, alive: false, serviceWorker: true, expect });
    const { page } = lesson;
    assert.equal(await page.locator('.lesson').evaluate((it) => getComputedStyle(it).display), 'grid');
    await raftIsKept(page);
    await lesson.menu((await lesson.toLeader()).id, 'Crash');
    await page.locator('#tab-checks').click();
    await page.locator('[data-role=search-open]').click();
    await page.locator('[data-role=search-go]').click();
    await page.locator('[data-role=search-progress]:has-text("runs a second"), [data-role=search-result]').first().waitFor();
    expect.push(...UNOPENED);
    await page.evaluate(() => (localStorage.clear(), sessionStorage.clear()));
    await reopen(lesson, host);
  }, { policy: STRICTEST, onlyReads: true }),

  'a script or chunk that was changed does not run': hosted(async (visits, { file }) => {
    const page = await visits.browser.newPage({ serviceWorkers: 'block', locale: 'en' });
    visits.visits.push({ context: page.context(), page });
    // Each file stays valid: wasm gets an empty custom section, the script a line break.
    for (const name of [/^panels-/, /^raft-\w+\.wasm/, /_bg\.wasm$/, /^netsplit-web.*js$/]) {
      const path = await file(name);
      const original = await readFile(path);
      await appendFile(path, path.endsWith('.js') ? '\n' : Buffer.from([0, 1, 0]));
      await page.goto(`${visits.address}#/lesson/raft`);
      if (name.test('panels-')) await page.locator(`${APP} .story__onward`).press('i');
      await page.getByText('could not be loaded').first().waitFor();
      await page.goto('about:blank');
      await writeFile(path, original);
    }
  }),

  'an update that breaks off leaves the old version usable offline, and a whole one keeps the lesson and its run': tagged(['firefox'], updated({ savesData: false })),

  'under Save-Data an update keeps the lesson and its run too': updated({ savesData: true }),

  async 'a first visit has no settings, asks for nothing of other lessons, and opens again offline although the host redirects index.html'(visits) {
    const asked = [];
    const test = async (_, host) => {
      const lesson = await visits.visit({ ...FIRST_VISIT, path: 'raft/', expect: UNOPENED });
      const { page } = lesson;
      await page.locator('.lesson--alive').waitFor();
      assert.equal(await page.locator('.inspector').count(), 0);
      assert.deepEqual(await page.evaluate(() => Object.keys(localStorage)), []);
      await lesson.skip(1_000);
      await raftIsKept(page);
      assert.deepEqual(asked.filter((path) => /^\/(text\/(?!raft\.)|code\/|pictures\/|inline\/|pages-)/.test(path)), []);
      assert.ok(asked.length <= 40, asked.join(' '));
      await reopen(lesson, host);
    };
    await hosted(test, { tidy: true, onlyReads: true, heard: (path) => asked.push(path) })(visits);
  },

  'two copies on one origin leave each other their caches': hosted(async (visits, { folder, close }) => {
    const { page } = await visits.visit({ ...FIRST_VISIT, alive: false });
    await raftIsKept(page);
    await cp(DIST, join(folder, 'copy'), { recursive: true });
    await page.goto(`${visits.address}copy/#/lesson/raft`);
    await raftIsKept(page);
    await nextWorker(page, join(folder, 'copy'));
    await nextWorker(page, join(folder, 'copy'));
    const own = Object.values(await cached(page)).map((paths) => paths.find((path) => path.endsWith('/index.html')));
    assert.deepEqual(own, ['/index.html', '/copy/index.html', '/copy/index.html']);
    close();
    await page.goto(`${visits.address}#/lesson/raft`);
    await page.waitForSelector(`${APP} [data-role=run]`);
  }),

  'caches named without a path are taken over, and emptied of this copy alone': hosted(async (visits, { folder }) => {
    const mine = ['index.html', 'paxos-0123abcd.wasm', 'text/voting.en.txt', 'code/voting.txt', 'pictures/raft.svg', 'zh-CN/raft/'];
    const theirs = mine.map((file) => `/${SUB_PATH}${file}`);
    const watched = async (page) => {
      await page.goto(`${visits.address}favicon.svg`);
      await page.evaluate(async (all) => {
        for (const [name, files] of all) for (const file of files) await (await caches.open(name)).put(file, new Response());
      }, [['netsplit-1', mine], ['netsplit-2', theirs], ['netsplit-3', [...mine, ...theirs]]]);
    };
    const { page } = await visits.visit({ ...FIRST_VISIT, alive: false, watched, expect: [NO_ICON] });
    await raftIsKept(page);
    const taken = Object.values(await cached(page)).at(-1).join(' ');
    assert.match(taken, /\/paxos-\w+\.wasm/);
    assert.match(taken, /text\/paxos\.en\.txt/);
    assert.doesNotMatch(taken, /voting/);
    await nextWorker(page, folder);
    const left = Object.entries(await cached(page)).filter(([name]) => name.startsWith('netsplit-'));
    assert.deepEqual(left, [['netsplit-2', theirs], ['netsplit-3', theirs]]);
  }),

  async 'the offered frame is as high as it asks to be, of Canvas too, and works in a sandbox, where a course offers a tab'(visits) {
    const { embed } = await (await visits.visit({ inside: true, alive: false, serviceWorker: false })).share();
    const height = Number(/height="(\d+)"/.exec(embed)[1]);
    const page = await visits.browser.newPage();
    visits.visits.push({ context: page.context(), page });
    visits.watch(page, [NO_ICON, /preloaded/]);
    await showFrame(visits, page, `height="${height}"`);
    await page.waitForFunction(() => globalThis.heard.length >= 2);
    const [own, canvas] = await page.evaluate(() => globalThis.heard);
    assert.deepEqual(canvas, { subject: 'lti.frameResize', height: own.netsplit.height });
    assert.ok(Math.abs(canvas.height - height) <= 2, `${canvas.height} of ${height}`);

    await showFrame(visits, page, 'height="663" sandbox="allow-scripts"');
    const frame = page.frameLocator('iframe');
    await frame.locator('[data-pick=node-0]').press('Enter');
    await frame.locator('.menu').waitFor();
    const away = frame.locator('[data-role=framed] a[target=_blank]');
    assert.equal(await away.count(), 0, 'an embedded lesson keeps no work');
    const course = `${visits.address}raft/#/course?l=raft&v=1`;
    await page.locator('iframe').evaluate((it, src) => (it.src = src), course);
    assert.equal(await away.getAttribute('href'), course);
    assert.equal(await frame.locator('[data-lesson]').count(), 0, 'a course is not worked in a frame');
  },
};
