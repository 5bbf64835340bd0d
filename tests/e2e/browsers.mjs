// What browsers differ in: their age, their icons, and how long they keep what a page stores.

import assert from 'node:assert/strict';
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';

const STATIC = join(import.meta.dirname, '../../static');

const withSolvedTask = () => localStorage.setItem('netsplit.solved.raft', 'two-terms');

export default {
  async 'the styles need nothing that the oldest browsers lack'(visits) {
    const names = (await readdir(STATIC)).filter((name) => name.endsWith('.css'));
    const sheets = await Promise.all(names.map((name) => readFile(join(STATIC, name), 'utf8')));
    for (const text of [...sheets, await (await fetch(visits.address)).text()]) {
      const css = text.replaceAll(/\/\*.*?\*\//gs, '');
      assert.ok(!css.includes('light-dark('), 'it needs Safari 17.5');
      assert.equal(css.split(/(?<!-)user-select/).length, css.split('-webkit-user-select').length);
    }
  },

  async 'a browser that is too old is told which it needs, in both languages'(visits) {
    const lacks = [
      () => delete Document.prototype.adoptedStyleSheets,
      () => (CSS.supports = (...rule) => !rule.join().includes('color-mix')),
      () => (CSS.supports = (...rule) => !rule.join().includes(':has')),
    ];
    for (const lack of lacks) {
      const page = await visits.browser.newPage();
      visits.visits.push({ context: page.context(), page });
      await page.addInitScript(lack);
      await page.goto(`${visits.address}raft/`, { waitUntil: 'networkidle' });
      for (const lang of ['en', 'zh-CN']) {
        assert.match(await page.locator(`#boot .boot [lang=${lang}]`).innerText(), /Safari 16\.4.*Chrome 111.*Firefox 121/);
      }
    }
  },

  async 'a home screen gets an icon'(visits) {
    const page = `${visits.address}zh-CN/raft/`;
    const [, href] = /rel="apple-touch-icon" href="([^"]+)"/.exec(await (await fetch(page)).text());
    const png = Buffer.from(await (await fetch(new URL(href, page))).arrayBuffer());
    assert.deepEqual([png.toString('latin1', 1, 4), png.readUInt32BE(16), png.readUInt32BE(20)], ['PNG', 180, 180]);
  },

  async 'where solved tasks are shown it says that they may be deleted'(visits) {
    const lesson = await visits.visit({ path: '', before: withSolvedTask });
    const { page } = lesson;
    const isSaid = (within) => page.locator(`${within} [data-role=may-go]`).getByText('Safari').waitFor();
    await isSaid('.home__map');
    await page.locator('.home__featured [data-lesson=raft] .tile__link').click();
    await lesson.tab('Tasks').click();
    await isSaid('.tasks');
    await page.locator('.tasks > a').click();
    await isSaid('[data-page=tasks]');
  },

  async 'a solved task asks for lasting storage, unless that would show a prompt'(visits) {
    const asFirefox = () => Object.defineProperty(navigator, 'userAgent', { value: 'Mozilla/5.0 Gecko/20100101 Firefox/140.0' });
    for (const [watched, asks] of [[null, true], [(page) => page.addInitScript(asFirefox), false]]) {
      const before = () => void (navigator.storage.persist = async () => (globalThis.hasAsked = true));
      const lesson = await visits.visit({ alive: false, before, watched });
      await lesson.unasked();
      await lesson.menu((await lesson.toLeader()).id, 'Crash');
      await lesson.toLeader();
      await lesson.page.getByText('Task solved:').waitFor();
      assert.equal(await lesson.page.evaluate(() => 'hasAsked' in globalThis), asks);
    }
  },
};
