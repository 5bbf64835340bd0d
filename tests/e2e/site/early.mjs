// Presses on the pre-rendered home page and first challenge, before the wasm has arrived.

import assert from 'node:assert/strict';
import { findings } from './access.mjs';
import { APP, LAPTOP, PHONE } from '../support/browser.mjs';

const CHALLENGE = 'challenges/retry/charged-twice/';
const TWICE = 'One payment, and the customer is charged twice.';

/** Holds back the page's wasm until `release` is called. */
function holdProgram() {
  const released = new Promise((release) => (globalThis.release = release));
  const { fetch } = globalThis;
  globalThis.fetch = async (what, ...rest) => {
    if (String(what).endsWith('_bg.wasm')) await released;
    return fetch(what, ...rest);
  };
}

async function prerendered(visits, options) {
  const { page } = await visits.visit({ ...options, before: holdProgram, waits: false });
  await page.locator('#boot .stage svg:visible').waitFor();
  return page;
}

/** Lets the app replace the page, and waits until it has been given every early press. */
async function start(page) {
  await page.evaluate(() => globalThis.release());
  await page.waitForSelector(APP);
  await page.evaluate(() => globalThis.fastForward(() => false, 0));
}

const caption = (page) => page.locator('.glimpse [role=status]');
const stageWords = (page) => page.locator('.stage svg:visible').evaluate((svg) => [...svg.querySelectorAll('text')].map((it) => it.textContent));

export default {
  async 'a tap on the reply plays the recording, which ends as the app does, and solves the challenge in two moves'(visits) {
    const page = await prerendered(visits, { ...PHONE, path: '' });
    await page.locator('.glimpse .message:visible').tap();
    assert.match(await caption(page).innerText(), /The client waits/);
    await caption(page).getByText(TWICE).waitFor();
    const recorded = await stageWords(page);
    assert.deepEqual(await findings(page), []);
    await start(page);
    assert.equal(await caption(page).innerText(), TWICE);
    assert.deepEqual(await stageWords(page), recorded);
    await page.getByRole('link', { name: 'Repair it' }).tap();
    await page.getByRole('heading', { name: 'You broke it' }).waitFor();
    assert.match(await page.innerText('.challenge__score'), /\b2 moves/);
  },

  async 'the app goes on from the middle of the recording, without a press from the waiting reply, and with what was typed'(visits) {
    const page = await prerendered(visits, { ...LAPTOP, path: '' });
    // The recording gets no frames but those of `fastForward`.
    await page.evaluate(() => {
      const frames = [];
      const { requestAnimationFrame } = globalThis;
      globalThis.requestAnimationFrame = (frame) => frames.push(frame);
      document.querySelector('.hero__lose').click();
      for (const ms of [1, 2_501]) frames.pop()(ms);
      globalThis.requestAnimationFrame = requestAnimationFrame;
    });
    const recorded = await stageWords(page);
    await start(page);
    assert.match(await caption(page).innerText(), /The client waits/);
    assert.deepEqual(await stageWords(page), recorded);
    const endsWithin = (ms) => page.evaluate((ms) => globalThis.fastForward(() => document.querySelector('.glimpse--broken'), ms), ms);
    assert.equal(await endsWithin(1_500), true, 'the 2.5 s that were shown are not played again');

    const untouched = await prerendered(visits, { ...LAPTOP, path: '' });
    await start(untouched);
    assert.equal(await caption(untouched).innerText(), 'Click the reply to drop it.');

    const typing = await prerendered(visits, { ...LAPTOP, path: '' });
    await typing.getByRole('searchbox').click();
    await typing.keyboard.type('charged tw');
    await start(typing);
    await typing.keyboard.type('ice');
    assert.equal(await typing.getByRole('searchbox').inputValue(), 'charged twice');
    await typing.locator('[data-role=hits] li', { hasText: 'The customer was charged twice' }).waitFor();
  },

  async 'with the keyboard and reduced motion the result shows at once, the focus stays, and Repair it waits for the app'(visits) {
    const page = await prerendered(visits, { ...LAPTOP, path: '', calm: true });
    await page.locator('.hero__lose').press('Enter');
    assert.equal(await caption(page).innerText(), TWICE);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    assert.equal(await page.locator(':focus[aria-busy]').innerText(), 'Repair it');
    await start(page);
    await page.getByRole('heading', { name: 'You broke it' }).waitFor();
  },

  async 'the home page leads to the first challenge, where an early press takes effect exactly once'(visits) {
    for (const [lang, folder, press] of [['en', '', (pay) => pay.dblclick()], ['zh', 'zh-CN/', (pay) => pay.press('Enter')]]) {
      const page = await prerendered(visits, { ...PHONE, lang, path: folder, calm: true });
      await page.locator('[data-role=challenges]').click();
      await page.waitForURL(visits.address + folder + CHALLENGE, { waitUntil: 'commit' });
      const [pay, heading] = [page.locator('[data-role=tool]').first(), await page.innerText('h1')];
      await press(pay);
      await page.locator('[data-role=tool][aria-busy]').waitFor();
      assert.deepEqual(await findings(page), []);
      const before = await page.locator('.challenge__buttons').boundingBox();
      await start(page);
      await page.waitForURL(/run=/);
      assert.deepEqual([await page.innerText('h1'), await page.locator('.challenge__buttons').boundingBox()], [heading, before]);
      assert.equal(await pay.evaluate((it) => it === document.activeElement), true);
      const usual = await visits.visit({ ...PHONE, lang, path: folder + CHALLENGE, calm: true });
      assert.equal(usual.page.url(), visits.address + folder + CHALLENGE);
      await usual.page.locator('[data-role=tool]').first().click();
      await usual.page.waitForURL(/run=/);
      assert.equal(page.url(), usual.page.url(), 'the run is that of one press');
    }
  },

  async 'a visitor who has dropped the reply is led to the repair of the first challenge'(visits) {
    const page = await prerendered(visits, { ...LAPTOP, path: '', calm: true });
    await page.locator('.hero__lose').click();
    await page.locator('[data-role=challenges]').click();
    await start(page);
    await page.getByRole('button', { name: 'Now repair it' }).waitFor();
  },
};
