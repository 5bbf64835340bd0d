// What goes wrong at the visitor's end: no storage, no network, wrong addresses.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { APP, AT_START, INSPECTING } from '../support/browser.mjs';
import { serve } from '../support/server.mjs';
import { tagged } from '../runner/tags.mjs';
import { isInFull } from '../runner/turns.mjs';

const DIST = process.env.NETSPLIT_DIST ?? join(import.meta.dirname, '../../../dist');
/** How long it may take to save some hundred files, on a busy machine. */
const SAVING_MS = 90_000;

/** Waits until the service worker has what was opened: the lesson once it was told which. */
async function kept(page) {
  await page.evaluate(async () => {
    const isKept = async () => {
      const all = await Promise.all((await caches.keys()).map((name) => caches.open(name)));
      const files = (await Promise.all(all.map((cache) => cache.keys()))).flat().map(({ url }) => url);
      return ['_bg.wasm', '/raft-[^-]+wasm', '/raft-practice-', '/practice-', '/tools-', 'text/raft.en'].every((part) => files.some((url) => url.match(part)));
    };
    while (!(await isKept())) await new Promise((soon) => setTimeout(soon, 20));
  });
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
}

function withFullStorage() {
  Storage.prototype.setItem = () => {
    throw new DOMException('The quota has been exceeded.', 'QuotaExceededError');
  };
}

function withoutStorage() {
  for (const name of ['localStorage', 'sessionStorage']) {
    Object.defineProperty(globalThis, name, {
      get() {
        throw new DOMException('Access is denied for this document.', 'SecurityError');
      },
    });
  }
}

/** Runs a test on a host of its own, and gives it the paths that the host is asked for. */
const overheard = (test) => async (visits) => {
  const asked = [];
  const host = await serve(DIST, { heard: (path) => asked.push(path) });
  visits.address = host.address;
  try {
    await test(visits, asked);
  } finally {
    await visits.close();
    host.close();
  }
};

export default {
  async 'with a storage that is full, or none, everything works for as long as the page lasts'(visits) {
    const lesson = await visits.visit({ before: withFullStorage });
    await lesson.page.locator('[data-role=language]').click();
    await lesson.page.waitForFunction(() => document.documentElement.lang === 'zh-CN');
    assert.ok(await lesson.toLeader());

    await lesson.page.addInitScript(withoutStorage);
    await lesson.reopen('#/lesson/raft');
    await assert.rejects(lesson.page.evaluate(() => localStorage.length), /denied/);
    const leader = await lesson.toLeader();
    await lesson.menu(leader.id, 'Crash');
    await lesson.page.locator('[data-role=language]').click();
    await lesson.page.waitForFunction(() => document.documentElement.lang === 'zh-CN');
    await lesson.show('tasks');
    await lesson.page.locator('#panel-tasks').waitFor();
  },

  async 'without a network what was loaded works and opens again, and a lesson that is not kept says so and leads home'(visits) {
    // The browser itself asks for the icon again when the address changes; nothing depends on it.
    const expect = [/^failed to load: .*favicon/, /^console error: Failed to load resource: net::ERR_INTERNET_DISCONNECTED$/];
    const lesson = await visits.visit({ ...INSPECTING, path: '', expect, serviceWorker: true });
    // Pointing at a tile fetches its lesson.
    await lesson.page.locator('.home__featured [data-lesson=raft] .tile__link').hover();
    await kept(lesson.page);
    await lesson.context.setOffline(true);
    await lesson.page.locator('.home__featured [data-lesson=raft] .tile__link').click();
    await lesson.page.waitForSelector('[data-role=run]');
    const leader = await lesson.toLeader();
    await lesson.menu(leader.id, 'Crash');
    const next = await lesson.toLeader();
    assert.ok(next.term > leader.term);
    const { hash, digest } = await lesson.share();
    await lesson.page.evaluate((hash) => (location.hash = hash), hash);
    await lesson.page.locator('.banner').waitFor();
    assert.equal((await lesson.status()).digest, digest);

    await lesson.revisit('#/lesson/raft');
    assert.ok((await lesson.toLeader()).term > 0);
    await lesson.page.locator('[data-role=language]').click();
    await lesson.page.locator('.lesson__story h1').waitFor();
    await lesson.show('practice');
    await lesson.page.locator('[data-question^="raft/"]').waitFor();
    await lesson.page.locator('[data-role=language]').click();

    // Only from here on may a file be missing.
    expect.push(/net::ERR_/, /^failed to load/);
    await lesson.page.evaluate(() => (location.hash = '#/lesson/paxos'));
    await lesson.page.getByRole('alert').getByText('not saved on this device').waitFor();
    await lesson.page.getByRole('link', { name: 'Go to the lesson map' }).click();
    await lesson.page.locator('.home__map').waitFor();
    await lesson.context.setOffline(false);
  },

  'under Save-Data nothing is fetched ahead, but everything can be kept, and then every lesson and page opens without a network': tagged(['slow'], overheard(async (visits, asked) => {
    const expect = [/favicon/, /net::ERR_INTERNET_DISCONNECTED/];
    const before = () => {
      Object.defineProperty(navigator.connection, 'saveData', { value: true });
      navigator.storage.persist = async () => (globalThis.hasAsked = true);
    };
    const lesson = await visits.visit({ path: 'raft/', expect, before, serviceWorker: true });
    const { page, context } = lesson;
    for (const part of ['[data-role=run]', '.transport__play', '.story__onward']) await page.locator(part).hover();
    await lesson.skip(1_000);
    await page.waitForLoadState('networkidle');
    const code = asked.filter((path) => /\.(js|wasm)$/.test(path)).map((path) => path.replace(/-\w{8}/, ''));
    assert.deepEqual(code.sort(), ['/netsplit-web.js', '/netsplit-web_bg.wasm', '/raft.wasm', '/shared.wasm']);
    await lesson.tray();

    await lesson.follow('#/');
    const offline = page.locator('[data-role=offline]');
    await offline.getByRole('button').click();
    await offline.getByText(/Everything is saved.*Safari/).waitFor({ timeout: SAVING_MS });
    assert.ok(await page.evaluate(() => globalThis.hasAsked), 'the browser is asked to keep the copy');
    await context.setOffline(true);
    for (const word of ['Chubby', '定位']) {
      await page.getByRole('searchbox').fill(word);
      await page.locator('[data-role=hits] mark', { hasText: word }).first().waitFor();
    }
    const lessons = await page.locator('.map .tile__link, .home__levels a').evaluateAll((all) => all.map((it) => it.getAttribute('href')));
    for (const id of lessons.map((hash) => hash.split('/').at(-1)).filter((id) => isInFull(id))) {
      // The page that the build made for it, and the app in it.
      await page.goto(`${visits.address}zh-CN/${id}/`);
      await page.locator(`${APP} [data-role=run]`).waitFor();
      assert.match(page.url(), new RegExp(`zh-CN/${id}/$`));
      await page.locator('#tab-tasks').click();
      await page.locator('#panel-tasks .task .prose').first().waitFor();
    }
    await page.goto(`${visits.address}#/challenges/raft/break-vote`);
    await page.locator('.challenge .nodes .node').first().waitFor();
    await page.goto(`${visits.address}#/challenges/on-call/no-answers`);
    await page.locator('.night__node').first().waitFor();
    await page.goto(`${visits.address}#/what-if/quorums?row=3,2,2`);
    await page.locator('.what-if[data-complete=true]').waitFor();
    await page.goto(`${visits.address}#/teach`);
    await page.locator('[data-page=teach] [data-role=offline]').getByText('Everything is saved').waitFor();
    await context.setOffline(false);
  })),

  async 'a text that does not come is told, and the run goes on'(visits) {
    const expect = [/^failed to load: .*text/, /^console error: Failed to load resource: net::ERR_FAILED/];
    const lesson = await visits.visit({
      ...AT_START,
      expect,
      before: () => {
        const fetched = globalThis.fetch;
        let refused = 0;
        globalThis.fetch = (what, ...rest) =>
          /(^|\/)text\//.test(String(what)) && refused++ < 2
            ? Promise.reject(new TypeError('Failed to fetch'))
            : fetched(what, ...rest);
      },
    });
    const column = lesson.page.locator('.lesson__story');
    await column.getByRole('alert').waitFor();
    assert.ok(await lesson.toLeader());
    await column.getByRole('button').click();
    await column.locator('h1').waitFor();
  },

  async 'a run of very many steps keeps the page alive, and is there after the reload that a site built anew asks for'(visits) {
    // A service worker would ask in the page's place, where nothing can be put in its way.
    const before = () => Object.defineProperty(Navigator.prototype, 'serviceWorker', { value: undefined });
    const lesson = await visits.visit({ ...INSPECTING, before, expect: [/404/, /lab-\w+\.wasm.*integrity/] });
    const { page } = lesson;
    const leader = await lesson.toLeader();
    const far = (await lesson.status()).step + 1_000;
    await lesson.play();
    await page.evaluate((far) => globalThis.fastForward(() => document.querySelector('[data-role=run]').dataset.step >= far, 15_000), far);
    await lesson.until({ step_min: far });
    const paused = await lesson.pause();
    await lesson.menu(leader.id, 'Crash');
    const { step } = await lesson.status();
    assert.equal(step, paused.step + 1);
    // The old files are gone, and the page is another.
    await page.route(/\/lab-[^/]*\.wasm$/, (route) => route.fulfill({ status: 404, body: 'Not found' }));
    await page.route(/\/index\.html$/, (route) => route.fulfill({ body: '<link href="./netsplit-web-0123456789abcdef.js">' }));
    await lesson.show('measure');
    await page.getByText('This site was updated while you had it open').waitFor();
    await page.unroute(/\/lab-[^/]*\.wasm$/);
    await page.getByRole('button', { name: 'Reload' }).click();
    await page.waitForSelector('[data-role=run]');
    await lesson.until({ step_min: step });
    await lesson.skip(500);
    assert.equal((await lesson.status()).step, step);
    await page.getByRole('slider', { name: 'Timeline' }).press('Home');
    assert.equal((await lesson.status()).step, 0);
  },

  async 'an unknown address says so and leads home'(visits) {
    const lesson = await visits.visit({ path: '#/nowhere' });
    const leadsHome = async () => {
      await lesson.page.locator('main a').first().click();
      await lesson.page.locator('.home__map').waitFor();
    };
    await leadsHome();
    // While the page loads, a script looks the lesson up in an object.
    for (const name of ['constructor', '__proto__']) await lesson.revisit(`#/lesson/${name}`).then(leadsHome);
    for (const name of ['nothing', '']) await lesson.follow(`#/lesson/${name}`).then(leadsHome);
  },
};
