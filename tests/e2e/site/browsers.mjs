// What browsers differ in: their age, and how long they keep what a page stores.

import assert from 'node:assert/strict';
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';

const STATIC = join(import.meta.dirname, '../../../static');

const asFirefox = () => Object.defineProperty(navigator, 'userAgent', { value: 'Mozilla/5.0 Gecko/20100101 Firefox/140.0' });

/** Solves a task of Raft. Returns whether the page has asked for lasting storage. */
async function asksOnSolving(lesson) {
  await lesson.unasked();
  await lesson.menu((await lesson.toLeader()).id, 'Crash');
  await lesson.toLeader();
  await lesson.page.locator('main').getByText('Task solved:').waitFor();
  return lesson.page.evaluate(() => 'hasAsked' in globalThis);
}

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

  async 'a browser that is too old or has no WebAssembly is told what it needs, in both languages'(visits) {
    const context = await visits.browser.newContext();
    const open = async (path, lack) => {
      const page = await context.newPage();
      visits.visits.push({ context, page });
      await page.addInitScript(lack);
      await page.goto(visits.address + path, { waitUntil: 'networkidle' });
      return page.locator('#boot');
    };
    const lacks = [
      () => delete Document.prototype.adoptedStyleSheets,
      () => (CSS.supports = (...rule) => !rule.join().includes('color-mix')),
      () => (CSS.supports = (...rule) => !rule.join().includes(':has')),
    ];
    for (const lack of lacks) {
      const boot = await open('raft/', lack);
      for (const lang of ['en', 'zh-CN']) {
        assert.match(await boot.locator(`.boot [lang=${lang}]`).innerText(), /Safari 16\.4.*Chrome 111.*Firefox 121/);
      }
    }
    const boot = await open('', () => delete globalThis.WebAssembly);
    await boot.getByText('lacks WebAssembly').waitFor();
    await boot.getByText('缺少').waitFor();
  },

  async 'a solved task asks for lasting storage unless that would show a prompt, and is shown with a warning that it may be deleted'(visits) {
    const before = () => void (navigator.storage.persist = async () => (globalThis.hasAsked = true));
    const lesson = await visits.visit({ alive: false, before });
    const { page } = lesson;
    assert.equal(await asksOnSolving(lesson), true);

    const isSaid = (within) => page.locator(`${within} [data-role=may-go]`).getByText('Safari').waitFor();
    await lesson.follow('#/');
    await isSaid('.home__map');
    await page.locator('.home__featured [data-lesson=raft] .tile__link').click();
    await lesson.tab('Tasks').click();
    await isSaid('.tasks');
    await page.locator('.tasks > a').click();
    await isSaid('[data-page=tasks]');

    await page.addInitScript(asFirefox);
    await lesson.revisit('#/lesson/raft');
    assert.equal(await asksOnSolving(lesson), false);
  },
};
