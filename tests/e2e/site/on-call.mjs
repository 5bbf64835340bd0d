// On call. Native tests check the nights; these cover what only the page does.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { findings } from './access.mjs';
import { LAPTOP, PHONE } from '../support/browser.mjs';

/** The first night of each case: the address of a solution, and the digest that was recorded natively. */
const FIRST_NIGHTS = readFileSync(new URL('../../../src/ui/model/on_call/tests/nights.txt', import.meta.url), 'utf8')
  .split('\n').filter((line) => line.includes('?night=1&')).map((line) => line.split(' '));
const firstNight = (id) => FIRST_NIGHTS.find(([hash]) => hash.includes(`/${id}?`))[0].split('&did=');

const screen = (page, name) => page.locator(`.night[data-screen=${name}][data-busy=false]`).waitFor();

export default {
  async 'a finger asks, guesses, reloads and cures, and the keyboard does so in Chinese without losing the focus'(visits) {
    const [path, solution] = firstNight('failed-payments');
    const [, from, to] = /one-way\.(\w+)\.(\w+)/.exec(solution);
    const visit = await visits.visit({ ...PHONE, height: 660, path });
    let { page } = visit;
    const guess = async (cause) => {
      await page.locator('[data-role=name]').tap();
      await page.getByRole('radio', { name: 'A link cut one way' }).check();
      await page.getByLabel('Where?').selectOption(`one-way.${cause}`);
      assert.deepEqual(await findings(page), []);
      await visit.button('Check my guess').tap();
    };
    await screen(page, 'alert');
    await page.locator(`[data-node=${from}]`).tap();
    await guess(`${from}.${to}`);
    await screen(page, 'verdict');
    assert.equal(await page.innerText('h1'), 'Could be');
    await page.locator(`[data-node=${to}]`).tap();
    assert.match(await page.innerText('.night__card'), /0 of \d+ arrived/);
    assert.deepEqual(await findings(page), []);
    await guess(`${to}.${from}`);
    await visit.button('Watch the night with your guess').tap();
    await page.locator('.night .stage .node').first().waitFor();
    await page.reload();
    await page.getByRole('heading', { name: 'That would look different' }).waitFor();
    assert.equal(await page.locator('[data-state=answered]').count(), 2);
    assert.deepEqual(await findings(page), []);
    await guess(`${from}.${to}`);
    await page.getByRole('button', { name: /^Restart/ }).first().tap();
    await visit.skipTo('[data-failed]');
    await page.getByRole('button', { name: /^Reroute/ }).tap();
    await visit.skipTo('.night .stage .message');
    assert.match(await page.innerText('.night__ticks'), /✓\s*Nodes asked: 2.*○\s*Wrong guesses: 1.*○\s*Your first remedy did not/s);
    await visit.skipTo('[data-role=replay][data-playing=false]');
    assert.equal(await page.locator('.night .stage .named').count(), 2, 'both ends of the link are marked');
    assert.deepEqual(await findings(page), []);
    assert.equal(await page.evaluate(() => localStorage.getItem('netsplit.challenges')), 'on-call/failed-payments=2');

    ({ page } = await visits.visit({ ...LAPTOP, lang: 'zh', theme: 'dark', calm: true, path: firstNight('timeouts')[0] }));
    const press = async (...keys) => {
      for (const key of keys) {
        await page.keyboard.press(key);
        await page.locator('.night[data-busy=false] :focus').waitFor();
      }
    };
    await page.locator('[data-role=hint]').focus();
    await press('Enter', 'Tab', 'Enter');
    const [, next] = /接下来问 (\w+)/.exec(await page.locator('.challenge__hint', { hasText: '接下来问' }).innerText());
    await page.locator(`[data-node=${next}]`).press('Enter');
    await page.locator('#announcer', { hasText: /发给 S1：\d+ 条，平时/ }).waitFor({ state: 'attached' });
    await page.locator('[data-role=name]').press('Enter');
    await press('Tab', 'Space', 'Tab');
    const silent = await page.locator('.night__counts').evaluate((it) => [...it.children].find((cell) => cell.nextSibling.nextSibling.textContent === '0').textContent);
    await page.locator('select:focus').selectOption(`crashed.${silent}`);
    await page.locator('[data-role=check]').press('Enter');
    await page.locator('[data-role=alike]').press('Enter');
    await screen(page, 'remedies');
    await press('Tab', 'Enter');
    await page.getByText('对 2/3 种有效').first().waitFor();
    assert.deepEqual(await findings(page), []);
    await press('Tab', 'Enter');
    await page.locator('h1:focus', { hasText: '可以回去睡了' }).waitFor();
  },

  async 'every case plays as it does natively, a shared solution solves nothing, and a damaged address says why'(visits) {
    const visit = await visits.visit({ ...PHONE, height: 660, calm: true, path: '#/challenges/on-call/payments' });
    const { page } = visit;
    const alert = (hasText) => page.getByRole('alert').filter({ hasText }).waitFor();
    await alert('There is no challenge “on-call/payments”');
    assert.ok(await visit.inView('[data-role=on-call]'), 'the list offers it on its first screen');
    assert.equal(await page.locator('li > a[href*="/on-call/"]').count(), FIRST_NIGHTS.length);
    await visit.follow('#/guide/raft');
    await page.locator('[data-role=on-call] a', { hasText: 'Five servers, no answers' }).waitFor();
    for (const [hash, digest] of FIRST_NIGHTS) {
      await visit.follow(hash);
      await page.locator(`.night[data-digest="${digest}"]`).waitFor();
      assert.equal(await page.locator('[data-won]').count(), 3, hash);
    }
    assert.equal(await page.evaluate(() => localStorage.getItem('netsplit.challenges')), null);
    await visit.follow('#/challenges/on-call/no-answers?night=first');
    await alert('is not a whole number');
    assert.match(page.url(), /no-answers\?night=\d+$/);
    await visit.follow('#/challenges/on-call/no-answers?night=2&did=S1,dea');
    await alert('damaged or cut off');
    await page.getByRole('heading', { name: 'What S1 saw' }).waitFor();
  },
};
