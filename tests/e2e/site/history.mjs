// The page that checks a recorded history.

import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { findings, wear } from './access.mjs';
import { PHONE } from '../support/browser.mjs';
import { switchLanguage } from './languages.mjs';

const path = '#/history';
const button = (page, name) => page.getByRole('button', { name, exact: true });
const verdict = (page, name) => page.getByRole('heading', { name, exact: true }).waitFor();
const status = (page, hasText) => page.locator('[data-role=status]', { hasText }).waitFor();
const hand = (page, hasText) => page.locator('[data-role=hand] [role=status]', { hasText }).waitFor();
const step = (page, hasText) => page.locator('.checker__steps button', { hasText });
const marked = (page, mark) => page.locator(`[data-role=explanation] .lanes__${mark} text`);
const choose = (page, content) =>
  page.locator('input[type=file]').setInputFiles({ name: 'run.log', mimeType: 'text/plain', buffer: Buffer.from(content) });

/** Operations that all overlap, one for each value. */
const together = (f, values) =>
  ['invoke', 'ok'].flatMap((type) => values.map((value, process) => `${process} :${type} :${f} ${value}\n`)).join('');

async function paste(page, text) {
  await page.locator('textarea').fill(text);
  await button(page, 'Check').click();
}

/** Drops a file that repeats a text. The page makes the file, because sending megabytes to it is slow. */
async function drop(page, text, times = 1) {
  const dataTransfer = await page.evaluateHandle(([part, count]) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([part.repeat(count)], 'run.json'));
    return transfer;
  }, [text, times]);
  await page.locator('textarea').dispatchEvent('drop', { dataTransfer });
}

async function tellsLevels(page) {
  const level = (hasText) => page.locator('[data-role=level]', { hasText }).waitFor();
  const headings = () => page.locator('[data-role=weaker] h3').allTextContents();
  await button(page, 'Stale read').click();
  await level('meets: sequential consistency');
  await button(page, 'Two views of two writes').click();
  await level('meets: causal consistency');
  assert.deepEqual(await headings(), ['Not sequentially consistent', 'Causally consistent']);
  assert.equal(await page.locator('[data-role=weaker] tbody tr').count(), 4);
  await paste(page, '0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read nil');
  await level('not even causally consistent');
  assert.deepEqual(await headings(), ['Not causally consistent']);
  await button(page, 'Late write').click();
  await verdict(page, 'Linearizable');
  assert.equal(await page.locator('[data-role=level]').count(), 0);
}

async function triesOrder(page) {
  await button(page, 'Stale read').click();
  await verdict(page, 'Not linearizable');
  assert.deepEqual(await marked(page, 'core').allTextContents(), ['× read -> 2', '× read -> 1']);
  await button(page, 'Racing producers').click();
  await verdict(page, 'Linearizable');
  await button(page, 'Two lock holders').click();
  await verdict(page, 'Not linearizable');
  await button(page, 'Late write').click();
  await verdict(page, 'Linearizable');
  assert.deepEqual(await marked(page, 'ordered').allTextContents(), ['2. write 1 (outcome unknown)', '1. write 2', '3. read -> 1']);
  for (const [operation, answer] of [
    ['read', /Real time.*write 2/],
    ['write 2', '1 of 3'],
    ['read', /The model.*the value is 2/],
    ['write 1', '2 of 3'],
    ['read', 'explains every answer'],
  ]) {
    await step(page, operation).press('Enter');
    await hand(page, answer);
    assert.ok(await step(page, operation).evaluate((it) => it === document.activeElement));
  }
  await button(page, 'Undo').click();
  await hand(page, '2 of 3');
  await button(page, 'Start again').click();
  await hand(page, '0 of 3');
}

async function asksForField(page) {
  await paste(page, '{"op": "read", "value": 1, "result": "ok", "call": 1, "return": 2}');
  await status(page, /could be in `result` or in `value`/);
  await page.getByLabel('Fields (--field)').fill('--field output=value');
  await page.keyboard.press('Enter');
  await verdict(page, 'Not linearizable');
  await page.getByLabel('Fields (--field)').fill('');
}

async function keepsTextAsText({ page, context }) {
  const sent = [];
  context.on('request', (request) => sent.push(`${request.method()} ${request.url()}`));
  const value = '"</text><img src=secret>"';
  await paste(page, `0 :invoke :read nil\n0 :ok :read ${value}\n[1 :invoke :read nil]`);
  await verdict(page, 'Not linearizable');
  await status(page, /Line 3: .*left out/);
  await page.getByText(`enter ${value} as the initial value`).first().waitFor();
  assert.equal(await page.locator('.checker :is(img, style, [style])').count(), 0);
  await page.getByRole('textbox', { name: 'Initial value' }).fill(value);
  await page.locator('[data-role=verdict]').waitFor({ state: 'detached' });
  await page.keyboard.press('Enter');
  await verdict(page, 'Linearizable');
  await paste(page, '0 :invoke :wrote 1');
  await status(page, /Line 1: .*did you mean/);
  assert.deepEqual(sent.filter((it) => !it.startsWith('GET ') || it.includes('secret')), []);
  await page.getByRole('textbox', { name: 'Initial value' }).fill('');
}

async function readsFiles(page) {
  await drop(page, ' ', (8 << 20) + 1);
  await status(page, 'larger than 8 MiB');
  await choose(page, [0x1f, 0x8b, 0xff]);
  await status(page, 'contains no operation');
  await choose(page, gzipSync(together('write', [1])));
  await status(page, 'cannot be read as text');
  await choose(page, Array.from({ length: 5000 }, (_, n) => together('write', [n])).join('') + together('read', [7]));
  await page.getByText('of 5001 operations').waitFor();
  const { x } = await marked(page, 'core').first().boundingBox();
  assert.ok(x > 0 && x < page.viewportSize().width, 'the conflict is scrolled into view');
  await drop(page, '{"process": 0, "type": "invoke", "f": "write", "value": 1}');
  await verdict(page, 'No verdict');
  await status(page, 'no operation succeeded');
  await drop(page, together('write', [1]));
  await verdict(page, 'Linearizable');
}

async function stopsThread(page) {
  const twelve = [...Array(12).keys()];
  const rounds = (f, ...all) => all.map((values) => together(f, values)).join('');
  await page.locator('.checker select').selectOption('queue');
  const started = page.waitForEvent('worker');
  await paste(page, rounds('enqueue', twelve, [90], [91]) + rounds('dequeue', twelve, [91], [90]));
  const worker = await started;
  await Promise.all([new Promise((closed) => worker.once('close', closed)), button(page, 'Stop').click()]);
  await status(page, 'was stopped');
}

export default {
  async 'each example gets its verdict and its strongest level, and an order can be tried with the keyboard'(visits) {
    const { page } = await visits.visit({ path });
    await triesOrder(page);
    await tellsLevels(page);
  },

  async "one's own history is pasted, chosen or dropped, stays text and in the browser, and its search can be stopped"(visits) {
    const visit = await visits.visit({ path });
    const { page } = visit;
    await verdict(page, 'Not linearizable');
    await asksForField(page);
    await keepsTextAsText(visit);
    await readsFiles(page);
    await stopsThread(page);
  },

  async 'a result fits a phone and is accessible, in both languages and themes'(visits) {
    const { page } = await visits.visit({ ...PHONE, path });
    const look = async (answer) => {
      await page.locator('[data-role=examples] button').first().tap();
      await step(page, 'write 2').tap();
      await hand(page, answer);
      const heights = await page.locator('.checker .btn').evaluateAll((all) => all.map((it) => it.offsetHeight));
      assert.ok(Math.min(...heights) >= 44, `${heights}`);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
      assert.deepEqual(await findings(page), []);
    };
    await look('Real time');
    await switchLanguage(page);
    await wear(page, { colorScheme: 'dark' });
    await look('实时顺序');
  },
};
