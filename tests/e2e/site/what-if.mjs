// What if: the table and its address, its fields, its worker, and a cell's run. `findings` lists axe's violations.

import assert from 'node:assert/strict';
import { findings } from './access.mjs';
import { switchLanguage } from './languages.mjs';
import { tagged } from '../runner/tags.mjs';
import { LAPTOP, PHONE } from '../support/browser.mjs';
import { saved } from '../support/classroom.mjs';
import { netsplit, printed } from '../support/cli.mjs';

const role = (page, name) => page.locator(`[data-role=${name}]`);
const cell = (page, name) => page.locator(`[data-cell="${name}"]`);
const complete = (page) => page.locator('.what-if[data-complete=true]').waitFor({ timeout: 60_000 });
const hash = (page) => page.evaluate(() => location.hash);

/** Runs in the page: reports four cores, and keeps the first order from the worker until `sendOrder` is called. */
function holdFirstOrder() {
  Object.defineProperty(navigator, 'hardwareConcurrency', { value: 4 });
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (order) {
    Worker.prototype.postMessage = postMessage;
    globalThis.sendOrder = () => postMessage.call(this, order);
  };
}

/** Types over what a field holds. */
async function type(page, key, text) {
  await page.locator(`input[data-key=${key}]`).focus();
  await page.keyboard.type(text);
}

/** The page's CSV, its sentence and its marked rows are what the command makes of its address. */
async function checkAgainstCommand(page, site) {
  await complete(page);
  const address = await hash(page);
  const csv = (await saved(page, 'csv')).toString();
  assert.equal(csv.replaceAll(site, ''), `\ufeff${printed('what-if', address, '--csv').stdout}`);
  const { words, rows } = netsplit('what-if', address).json;
  assert.equal(await role(page, 'verdict').textContent(), words);
  const { served, due } = rows[0].cells[2].figures;
  assert.equal(Math.floor(parseFloat(await cell(page, '1.3').locator('strong').textContent())), Math.floor((100 * served) / due));
  await page.locator('#announcer').getByText(words).waitFor({ state: 'attached' });
}

export default {
  "by keyboard, numbers and rows change the address, stale work is dropped, the figures are the command's, and a cell plays": tagged(['brief'], async (visits) => {
    const { page } = await visits.visit({ ...LAPTOP, path: '#/what-if?row=300,3', before: holdFirstOrder, realTime: true });
    await page.waitForFunction(() => globalThis.sendOrder);
    const entries = await page.evaluate(() => history.length);
    await type(page, 'queue', '20');
    await page.evaluate(() => globalThis.sendOrder());

    await type(page, 'busy', '999');
    await page.getByRole('alert').getByText(/5 to 95 %.*“999”.*still uses 60 %/).waitFor();
    assert.equal(await page.locator('[data-key=busy][aria-invalid=true]').inputValue(), '999');

    await role(page, 'add-row').press('Enter');
    await type(page, 'attempts', '0');
    const refusal = page.locator('dialog').getByRole('alert');
    await refusal.waitFor();
    await page.keyboard.press('Backspace');
    await page.keyboard.type('1');
    await refusal.waitFor({ state: 'detached' });
    assert.equal(await page.locator('input[data-key=attempts]:focus').inputValue(), '1');
    await page.keyboard.press('Enter');
    await page.locator('[data-role=add-row]:focus').waitFor();
    const address = '#/what-if/retry?queue=20&row=300,3,200,0&row=300,1,200,0';
    assert.deepEqual([await hash(page), await page.evaluate(() => history.length)], [address, entries]);
    await checkAgainstCommand(page, visits.address);
    assert.equal(page.workers().length, 3);
    assert.deepEqual(await findings(page), []);

    await page.locator('[data-swept=true]').waitFor({ timeout: 60_000 });
    const { sweep } = netsplit('what-if', address, '--sweep').json.rows[1];
    await role(page, 'sweep').locator('li').nth(1).getByText(sweep.words).waitFor();
    await role(page, 'sweep').getByText('The points as a table').press('Enter');
    await cell(page, '2.3@3000').press('Enter');
    await page.locator('dialog').getByText('Service freezes for about 3 s').waitFor();
    await page.locator('dialog .stage .node').first().waitFor();
    assert.equal(await hash(page), `${address}&cell=2.3@3000`);
    await page.keyboard.press('Escape');
    await page.locator('[data-cell="2.3@3000"]:focus').waitFor();
    await page.waitForFunction((address) => location.hash === address, address);

    for (const close of [() => page.keyboard.press('Escape'), () => page.goBack()]) {
      await cell(page, '2.3').press('Enter');
      await page.locator('dialog .stage .node').first().waitFor();
      assert.equal(await hash(page), `${address}&cell=2.3`);
      await close();
      await page.locator('[data-cell="2.3"]:focus').waitFor();
      await page.waitForFunction((address) => location.hash === address, address);
    }
  }),

  async 'in Chinese on a small phone, six rows fit, a damaged address and an unmeasured cell say why, and the menu leads on'(visits) {
    const rows = ['3,1,1', '3,2,2', '3,1,3', '5,3,3', '1,1,1', '3,4,1'].map((row) => `row=${row}`).join('&');
    const lesson = await visits.visit({ ...PHONE, width: 360, theme: 'dark', path: `#/what-if/quorums?lang=zh-CN&lag_ms=x&${rows}` });
    const { page } = lesson;
    await role(page, 'complaints').getByText(/lag_ms.*“x”.*200/).waitFor();
    await complete(page);
    const spills = (all) => all.filter((it) => it.scrollWidth > it.clientWidth).map((it) => it.textContent);
    assert.deepEqual(await page.locator('html, .what-if__cell').evaluateAll(spills), []);
    assert.deepEqual(await findings(page), []);
    await cell(page, '6.1').tap();
    await role(page, 'unmeasured').getByText('R').waitFor();
    await page.locator('dialog [data-close]').tap();
    await page.waitForFunction(() => !location.hash.includes('cell='));

    await page.locator('.what-if__name').last().tap();
    assert.deepEqual(await findings(page, 'dialog'), []);
    await role(page, 'remove-row').tap();
    await page.locator('[data-number=lag_ms]').tap();
    await page.locator('input[data-key=lag_ms]').fill('300');
    await page.getByRole('button', { name: '完成' }).tap();
    await switchLanguage(page);
    await page.getByRole('columnheader', { name: /takes 300 ms/ }).waitFor();
    assert.equal(await hash(page), `#/what-if/quorums?lag_ms=300&${rows.replace('&row=3,4,1', '')}&lang=en`);

    for (const [title, header] of [['Which retry policy?', /freezes/], ['Which N, R and W?', /takes 300 ms/]]) {
      await role(page, 'questions').getByRole('button').tap();
      await page.getByRole('link', { name: title }).tap();
      await page.getByRole('columnheader', { name: header }).waitFor();
    }
    await role(page, 'questions').getByRole('button').tap();
    await page.getByRole('link', { name: 'How many modules should vote?' }).tap();
    await page.getByText('netsplit measure voting-nmr').waitFor({ state: 'attached' });
  },

  async 'with reduced motion a cell waits for Play, its sites are drawn and fail, and the lesson opens a run that was counted'(visits) {
    const address = '#/what-if/raft-sites?row=2,2,1&cell=1.4';
    const lesson = await visits.visit({ ...PHONE, calm: true, path: address });
    const { page } = lesson;
    const sites = () => page.locator('dialog .zone__caption').allTextContents();
    await page.locator('dialog .stage .node').first().waitFor({ timeout: 60_000 });
    await lesson.skip(3_000);
    assert.deepEqual(await sites(), ['Site 1', 'Site 2', 'Site 3']);
    await page.getByRole('button', { name: 'Play' }).tap();
    await lesson.skip(3_000);
    assert.deepEqual(await sites(), ['Site 1 is down', 'Site 2', 'Site 3']);
    await page.getByRole('list', { name: 'The nodes at this moment' }).getByText(/Site 1 is down · S2, down/).waitFor();
    assert.deepEqual(await findings(page, 'dialog'), []);

    const typical = await role(page, 'open-in-lesson').getAttribute('href');
    await role(page, 'worst-run').tap();
    await page.locator(`[data-role=open-in-lesson]:not([href="${typical}"])`).waitFor();
    await page.locator('dialog .stage .node').first().waitFor();
    await page.getByRole('slider').press('End');
    const end = await role(page, 'trial').getAttribute('data-now-us');
    const worst = await role(page, 'open-in-lesson').getAttribute('href');
    const { trials } = netsplit('what-if', address).json.rows[0].cells[3];
    const { steps, figures } = trials.find((trial) => trial.link === worst);
    assert.equal(figures.longest_us, Math.max(...trials.map((trial) => trial.figures.longest_us)));
    await role(page, 'open-in-lesson').tap();
    await page.locator(`[data-role=run][data-step="${steps}"][data-now-us="${end}"]`).waitFor();
  },

  async 'a worker that fails is told and tried again, a linked cell then plays, and only its own lesson is fetched'(visits) {
    const asked = [];
    const watched = (page) => {
      page.context().on('request', (request) => asked.push(new URL(request.url()).pathname));
      return page.context().route('**/lab.js', (route) => route.abort(), { times: 1 });
    };
    const { page } = await visits.visit({ path: '#/what-if/retry?row=1000,1&cell=1.2', watched, realTime: true, expect: [/lab\.js|ERR_FAILED/] });
    await role(page, 'failed').getByRole('button', { name: 'Try again' }).click();
    await page.locator('dialog .stage .node').first().waitFor();
    await page.keyboard.press('Escape');
    await page.locator('[data-cell="1.2"]:focus').waitFor();
    assert.equal(await hash(page), '#/what-if/retry?row=1000,1,200,0');
    assert.deepEqual(asked.filter((path) => /\/(lab|pages|raft)-.*\.wasm$/.test(path)), []);
  },
};
