// The chunks of the page: what a visit fetches, when, and what happens when one does not come.

import assert from 'node:assert/strict';
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { APP } from '../support/browser.mjs';
import { netsplit } from '../support/cli.mjs';

const TOP = join(import.meta.dirname, '../../..');
const DIST = process.env.NETSPLIT_DIST ?? join(TOP, 'dist');
// A service worker would fetch in the page's place, where these tests neither see nor refuse it.
const SETTLED = { inside: true, alive: false, serviceWorker: false };

/** Marks the page, so that it shows when another takes its place. */
const mark = (page) => page.evaluate(() => (globalThis.marked = true));
const isMarked = (page) => page.evaluate(() => globalThis.marked === true);

/**
 * The names of the chunks that a page asks for from now on, without their digits, and without what
 * several lessons share. Menus and tabs are left out with `lessons`: they come ahead when the pointer
 * happens to be near.
 */
function asked(page, lessons = true) {
  const names = [];
  page.on('request', (request) => {
    const chunk = /\/([a-z-]+)-[0-9a-f]{8,16}\.wasm$/.exec(request.url());
    const isShared = chunk?.[1] === 'shared';
    const isWanted = chunk && !isShared && !(lessons && ['home', 'actions', 'tools', 'panels', 'parts', 'links', 'faces', 'pages', 'base', 'analysis', 'courses'].includes(chunk[1]));
    if (isWanted && !request.serviceWorker()) names.push(chunk[1]);
  });
  return names;
}

/** Nothing is fetched ahead for such a reader. */
const saveData = () => Object.defineProperty(navigator.connection, 'saveData', { value: true });

/** Goes to an address by its hash, as a link does. */
const go = (page, hash) => page.evaluate((hash) => (location.hash = hash), hash);

async function waitForLesson(page, title) {
  await page.locator('.bar__title', { hasText: title }).waitFor();
  await page.waitForSelector('[data-role=run]');
}

export default {
  async 'the scripts of tasks are nowhere in the wasm'() {
    const files = (await readdir(DIST)).filter((name) => name.endsWith('.wasm'));
    const wasm = await Promise.all(files.map((name) => readFile(join(DIST, name))));
    const has = (text) => wasm.some((bytes) => bytes.includes(text));
    assert.ok(has('election_min_ms'), 'what is in the wasm is found');
    const lessons = join(TOP, 'lessons');
    const scripts = (await readdir(lessons, { recursive: true })).filter((path) => path.endsWith('.txt') && path.includes('scripts'));
    assert.ok(scripts.length > 60, 'the scripts are found');
    for (const path of scripts) {
      assert.ok(!has((await readFile(join(lessons, path), 'utf8')).trim()), path);
    }
  },

  async 'from lesson to lesson and home no page is loaded again, and pointing at a tile fetches its lesson ahead'(visits) {
    const { page } = await visits.visit(SETTLED);
    await mark(page);
    const names = asked(page);
    await waitForLesson(page, 'Raft');
    for (const [id, title] of [['paxos', 'Paxos'], ['retry', 'Retry'], ['consistent-hashing', 'Consistent hashing']]) {
      await go(page, `#/lesson/${id}`);
      await waitForLesson(page, title);
    }
    await go(page, '#/');
    await page.locator('.glimpse .stage__svg').waitFor();
    await page.locator('.map .tile__link', { hasText: 'Paxos' }).click();
    await waitForLesson(page, 'Paxos');
    await go(page, '#/');
    const come = page.waitForResponse(/\/voting-[0-9a-f]{8,16}\.wasm$/);
    await page.locator('.map .tile__link[href$="/voting"]').hover();
    await come;
    await page.locator('.map .tile__link[href$="/voting"]').click();
    await waitForLesson(page, 'Voting');
    assert.ok(await isMarked(page), 'it is the same page');
    assert.deepEqual(names.toSorted(), ['challenges', 'consistent-hashing', 'paxos', 'retry', 'voting'], 'each chunk is fetched once');
  },

  async 'a first visit fetches its lesson and no other, and one to a card shows its partition before anything is pressed'(visits) {
    let names;
    const lesson = await visits.visit({ ...SETTLED, path: '', inside: false, before: saveData, watched: (page) => (names = asked(page, false)) });
    const { page } = lesson;
    for (const [path, chunks] of [['', ['base', 'home', 'retry']], ['#/lesson/raft', ['actions', 'raft']], ['#/lesson/voting', ['actions', 'voting']]]) {
      if (path) await lesson.revisit(path);
      await page.locator('.stage svg').waitFor();
      assert.deepEqual(names.splice(0).sort(), chunks, path);
    }
    await lesson.revisit('#/lesson/raft?story=figure-8&card=eight-three');
    await page.locator('.story__step[data-story=eight-three]').waitFor();
    assert.ok((await page.locator('.stage__svg .split').count()) > 0);
  },

  async 'all that an address needs is asked for before the program has come'(visits) {
    const { link } = netsplit('run', 'raft', '--until', '1s').json;
    const late = [];
    let lesson, hasCome;
    const watched = (page) => page.context().route(/\.(wasm|txt)$/, async (route) => {
      const url = route.request().url();
      if (hasCome) late.push(url);
      if (url.endsWith('_bg.wasm')) hasCome = await sleep(500, true);
      await route.continue();
    });
    for (const [path, there] of [
      [link.slice(link.indexOf('#')), '[data-role=run]'],
      ['#/lesson/raft?task=two-terms', '.task--asked .prose > *'],
      ['#/lesson/raft?embed=1', '[data-role=run]'],
    ]) {
      hasCome = false;
      await lesson?.revisit(path);
      lesson ??= await visits.visit({ ...SETTLED, path, inside: false, before: saveData, watched });
      await lesson.page.locator(there).first().waitFor();
      assert.deepEqual([hasCome, late], [true, []], path);
    }
  },

  async 'a lesson plays before the chunk of actions has come, a press waits for it, and the menus come once and unasked'(visits) {
    let release, names, menus;
    const held = new Promise((come) => (release = come));
    const watched = (page) => {
      [names, menus] = [asked(page, false), page.waitForResponse(/\/tools-\w+\.wasm$/)];
      return page.context().route(/\/actions-\w+\.wasm$/, (route) => held.then(() => route.continue()));
    };
    // Fast-forwarding would wait for the chunk.
    const lesson = await visits.visit({ path: 'raft/', realTime: true, watched });
    const { page } = lesson;
    const step = await page.getAttribute('[data-role=run]', 'data-step');
    await page.waitForSelector(`[data-role=run]:not([data-step="${step}"])`);
    await menus;
    await page.locator('.story__onward').click();
    await page.locator('.coming [role=status]').waitFor();
    release();
    await page.locator('.story__step').waitFor();
    assert.equal(await page.locator('.coming').count(), 0);
    await lesson.menu('node-0', 'Crash');
    assert.deepEqual(names, [...new Set(names)]);
  },

  async 'a chunk that does not come is told, and comes when it is asked for again'(visits) {
    const expect = [/^failed to load: .*\.wasm/, /^console error: Failed to load resource: net::ERR_FAILED/];
    const cases = [
      // The lesson of a first visit, another lesson, a menu, a tab, and the lab.
      { chunk: 'voting', path: '#/lesson/voting', open: async () => {}, there: '.story__onward' },
      { chunk: 'paxos', path: '#/lesson/raft', open: (page) => go(page, '#/lesson/paxos'), there: '.bar__title:text("Paxos")' },
      { chunk: 'actions', path: '#/lesson/raft', open: async () => {}, there: '.story__onward' },
      { chunk: 'actions', path: 'raft/', alive: true, inside: false, open: (page) => page.locator('.story__onward').click(), there: '.story__step' },
      { chunk: 'tools', path: '#/lesson/raft', open: (page) => page.locator('.story__onward').press('?'), there: 'dialog' },
      { chunk: 'panels', path: '#/lesson/raft', inside: false, open: (page) => page.locator('.story__onward').press('i'), there: '.inspector table' },
      { chunk: 'home', path: '', open: async () => {}, there: '.map' },
      { chunk: 'lab', path: '#/lesson/raft', open: (page) => page.locator('#tab-measure').click(), there: '.measure' },
      { chunk: 'raft-lab', path: '#/lesson/raft', open: (page) => page.locator('#tab-measure').click(), there: '.measure' },
    ];
    let refused = null;
    const isRefused = (route) => route.request().url().match(/\/([a-z-]+)-[0-9a-f]{8,16}\.wasm$/)?.[1] === refused;
    const watched = (page) => page.context().route(/\.wasm$/, (route) => (isRefused(route) ? route.abort() : route.continue()));
    const lesson = await visits.visit({ path: '#/nowhere', expect, watched });
    const { page } = lesson;
    for (const { chunk, path, inside = true, alive = false, open, there } of cases) {
      await lesson.loaded();
      await page.evaluate(([inside, alive]) => {
        localStorage.clear();
        sessionStorage.clear();
        if (inside) localStorage.setItem('netsplit.inside', 'open');
        if (!alive) localStorage.setItem('netsplit.open', 'start');
        // From another query the address is loaded anew, even if only its hash would differ.
        history.replaceState(null, '', '?left');
      }, [inside, alive]);
      refused = chunk;
      await page.goto(visits.address + path);
      await page.waitForSelector(APP);
      await open(page);
      const alert = page.getByRole('alert').filter({ hasText: 'could not be loaded' });
      await alert.waitFor();
      refused = null;
      await page.getByRole('button', { name: 'Try again' }).click();
      await page.locator(there).first().waitFor();
      assert.equal(await alert.count(), 0, chunk);
    }
  },
};
