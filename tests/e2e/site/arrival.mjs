// A first visit: the pre-rendered pages, the map, and a lesson that opens alive.

import assert from 'node:assert/strict';
import { findings } from './access.mjs';
import { FIRST_VISIT } from '../support/browser.mjs';
import { LESSONS } from '../support/lessons.mjs';
import { SUB_PATH } from '../support/server.mjs';

const LANGUAGES = [
  { tag: 'en', folder: '', word: /leader/ },
  { tag: 'zh-CN', folder: 'zh-CN/', word: /领导者/ },
];

/** The format, width and height of the PNG at an address. */
async function measured(address) {
  const png = Buffer.from(await (await fetch(address)).arrayBuffer());
  return [png.toString('latin1', 1, 4), png.readUInt32BE(16), png.readUInt32BE(20)];
}

/** A lesson opens alive, with one main button and at most 80 words that stay in place. The visit needs `touch`. */
export async function assertAlive(lesson) {
  const { page } = lesson;
  const words = (await page.locator('.story').innerText()).trim().split(/\s+/);
  assert.ok(words.length > 20 && words.length <= 80, `${words.length} words`);
  const main = await page.evaluate(() => {
    const colour = (button) => getComputedStyle(button).backgroundColor;
    const loud = colour(document.querySelector('.story__onward.btn--primary'));
    return [...document.querySelectorAll('.btn')].filter((it) => it.checkVisibility() && colour(it) === loud).map((it) => it.className);
  });
  assert.equal(main.length, 1, `${main}`);
  const start = await lesson.until({ playing: true });
  const hasMoved = await page.evaluate(() => {
    const height = () => document.querySelector('.hook').getBoundingClientRect().bottom;
    const first = height();
    return globalThis.fastForward(() => height() !== first, 5_000);
  });
  assert.equal(hasMoved, false, 'the text below the stage keeps its place');
  await page.locator('.transport__play').tap();
  const paused = await lesson.until({ playing: false });
  assert.notEqual(paused.now_us, start.now_us, 'it ran by itself');
  await lesson.skip(2_000);
  assert.deepEqual(await lesson.status(), paused, 'one tap pauses it');
}

export default {
  async 'without JavaScript the home page says so, and a lesson can be read and has its picture and icon'(visits) {
    // Chromium reports the scripts that it does not load.
    const { page } = await visits.visit({ path: '', scripts: false, expect: [/\.js \(csp\)$/] });
    assert.match(await page.locator('noscript').textContent(), /needs JavaScript/);
    const base = visits.address + SUB_PATH;
    for (const language of LANGUAGES) {
      await page.goto(`${base}${language.folder}raft/`);
      assert.equal(await page.getAttribute('html', 'lang'), language.tag);
      assert.equal(await page.locator('.stage svg .node:visible').count(), 6, 'five servers and a client');
      const cards = page.locator('.reading .prose:visible');
      assert.ok((await cards.count()) > 9, 'the whole story');
      assert.match(await cards.nth(9).innerText(), language.word);
      const picture = new URL(await page.getAttribute('[property="og:image"]', 'content'), page.url());
      assert.equal(picture.href, `${base}pictures/raft.${language.tag}.png`);
      assert.deepEqual(await measured(picture), ['PNG', 1200, 630]);
      const icon = new URL(await page.getAttribute('[rel=apple-touch-icon]', 'href'), page.url());
      assert.deepEqual(await measured(icon), ['PNG', 180, 180]);
    }
  },

  async [`/${SUB_PATH}zh-CN/raft/ becomes the app, shares its run and leads to the map`](visits) {
    const base = visits.address + SUB_PATH;
    // The server has the same files at its root, so a wrong address would load.
    const strays = [];
    const watched = (page) => page.on('request', (request) => request.url().startsWith(base) || strays.push(request.url()));
    const lesson = await visits.visit({ ...FIRST_VISIT, base, path: 'zh-CN/raft/', watched });
    const { page } = lesson;
    assert.deepEqual([await lesson.onward(), await lesson.onward()], ['boot', 'timeout']);
    assert.equal(await page.getAttribute('html', 'lang'), 'zh-CN');
    assert.equal(await page.locator('.stage').count(), 1, 'the still picture is gone');
    const { address, digest } = await lesson.share('分享');
    const friend = await visits.visit({ base: address, path: '', watched });
    await friend.page.locator('.banner').waitFor();
    await friend.until({ digest });

    await lesson.toMap();
    await page.locator('.map').waitFor();
    assert.equal(await page.locator(':is(.map, .home__design) .tile__picture svg').count(), LESSONS.length);
    const entry = (id) => page.locator(`.map [data-lesson=${id}]`).getAttribute('title');
    assert.equal(await entry('paxos'), '先修：Raft', 'Paxos names its prerequisite');
    assert.equal(await entry('retry'), null, 'the retry lesson has none');
    await page.locator('[data-role=language]').click();
    await page.locator('.map [data-lesson=paxos][title="Builds on: Raft"]').waitFor();
    assert.deepEqual(strays, []);
  },

  async 'with reduced motion a lesson opens with a leader and waits for Play'(visits) {
    const lesson = await visits.visit({ path: 'raft/', calm: true });
    await lesson.page.locator('[data-role=crowned]').waitFor();
    const start = await lesson.status();
    await lesson.skip(5_000);
    assert.deepEqual(await lesson.status(), { ...start, playing: false });
    assert.deepEqual(await findings(lesson.page), []);
    await lesson.button('Run').click();
    await lesson.skipTo(`[data-role=run]:not([data-step="${start.step}"])`);
    await lesson.until({ step_min: start.step + 1 });
  },
};
