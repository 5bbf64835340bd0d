// The editor of exams. Native tests cover what an exam and a bank contain.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { inflateSync } from 'node:zlib';
import { findings } from '../site/access.mjs';
import { LAPTOP } from '../support/browser.mjs';
import { printed } from '../support/cli.mjs';

/** How many pieces of text the page has when it is printed. */
async function printedTexts(page) {
  const streams = (await page.pdf()).toString('latin1').matchAll(/FlateDecode[^>]*>> stream\n(.*?)\nendstream/gs);
  return [...streams].flatMap(([, bytes]) => inflateSync(Buffer.from(bytes, 'latin1')).toString('latin1').match(/^BT$/gm) ?? []).length;
}

export default {
  async 'an exam that is opened from its link has its page numbers'(visits) {
    const { page } = await visits.visit({ ...LAPTOP, calm: true, path: '#/teach/exam?in=en&versions=1&q=raft.vote.1&v=2' });
    await page.locator('.paper__question').waitFor();
    const numbered = await printedTexts(page);
    await page.evaluate(() => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync('@page version-0 { @bottom-center { content: "" !important; } }');
      document.adoptedStyleSheets.push(sheet);
    });
    assert.equal(numbered - (await printedTexts(page)), 1, "the only page's number");
  },

  async 'an exam is printed without answers, saved as the command line saves it, and kept after a change'(visits) {
    const { page } = await visits.visit({ ...LAPTOP, calm: true, path: '#/teach/exam' });
    const questions = page.locator('.paper__question');
    await page.locator('[data-lesson=paxos] input').check();
    await page.locator('[data-kind=guide] select').selectOption('1');
    await page.locator('[data-role=title]').fill('<b>Q&A</b>');
    await page.locator('[data-role=date]').fill('12 March');
    await page.locator('[data-role=instructions]').fill('No books.\nNo phones.');
    await page.locator('[data-role=points]').selectOption('3');
    await page.locator('[data-role=versions]').selectOption('26');
    await page.locator('[data-role=repeats]').waitFor();
    await page.locator('[data-role=versions]').selectOption('2');
    await page.locator('[data-role=repeats]').waitFor({ state: 'detached' });
    assert.deepEqual(await findings(page), []);

    const [link, texts] = [page.url(), await questions.allTextContents()];
    assert.equal(texts.length, 4);
    for (const [role, ...format] of [['exam', 'html', '--only', 'A'], ['key', 'key'], ['bank', 'moodle'], ['pools', 'moodle', '--whole-pools']]) {
      const [file] = await Promise.all([page.waitForEvent('download'), page.locator(`[data-role=save-${role}]`).click()]);
      assert.equal(await readFile(await file.path(), 'utf8'), printed('questions', link, '--export', ...format).stdout, role);
    }

    await page.getByLabel('Show the key').check();
    await page.evaluate(() => { globalThis.print = () => document.body.setAttribute('data-printed', ''); });
    await page.locator('[data-role=print]').click();
    await page.locator('[data-printed]').waitFor();
    await page.emulateMedia({ media: 'print' });
    const onPaper = await page.locator('body').innerText();
    assert.match(onPaper, /^<b>Q&A<\/b>\s+Version A.*12 March.*12 in all.*No books\.\nNo phones.*A-4\./s);
    assert.doesNotMatch(onPaper, /Replace|Answer key|practice=|Version B/);
    await page.emulateMedia({ media: null });
    const addressAfter = (event) => page.evaluate(async (event) => {
      globalThis.dispatchEvent(new Event(event));
      await Promise.resolve();
      return globalThis.location.hash;
    }, event);
    assert.equal(await addressAfter('beforeprint'), '#/teach/exam?', 'a printed header would open the key');
    assert.match(await addressAfter('afterprint'), /[?&]q=/);

    await page.getByRole('button', { name: 'Version B', exact: true }).click();
    await page.getByRole('button', { name: 'Print version B' }).waitFor();
    assert.equal((await page.pdf({ width: '210mm', height: '900mm' })).toString('latin1').match(/\/Type \/Page\b/g).length, 1);
    const [file] = await Promise.all([page.waitForEvent('download'), page.locator('[data-role=save-exam]').click()]);
    assert.equal(await readFile(await file.path(), 'utf8'), printed('questions', link, '--export', 'html', '--only', 'B').stdout);
    await page.getByRole('button', { name: 'Version A', exact: true }).click();

    await page.locator('[data-role=replace]').first().click();
    await page.locator('[data-role=saved]', { hasText: 'as a draft' }).waitFor();
    assert.ok((await questions.allTextContents()).filter((text) => !texts.includes(text)).length >= 1);
    // A row is a lesson, a kind and a moment for each version, and then those of versions that were left out.
    const rows = (address) => new URLSearchParams(address.split('?').pop()).get('q').split(',').map((row) => row.split('.', 4).join());
    assert.equal(rows(page.url()).filter((row) => !rows(link).includes(row)).length, 1);
    await page.evaluate(() => { location.hash = '#/teach/courses'; });
    await page.reload();
    await page.locator(`a[href="${new URL(link).hash}"]`).first().click();
    await questions.first().waitFor();
    assert.deepEqual(await questions.allTextContents(), texts);
  },
};
