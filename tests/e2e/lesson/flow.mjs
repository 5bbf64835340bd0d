// The way of a first visitor: from the map into Raft, choose a speed, and rewind it.

import assert from 'node:assert/strict';
import { AT_START } from '../support/browser.mjs';
import { SUB_PATH } from '../support/server.mjs';

export default {
  async 'below a sub-path, the map leads into the lesson, which waits for play, and a link stays below the path'(visits) {
    const lesson = await visits.visit({ ...AT_START, path: '', base: visits.address + SUB_PATH });
    await lesson.page.getByRole('heading', { level: 1 }).waitFor();
    await lesson.page.locator('.map a[href="#/lesson/raft"]').first().click();
    await lesson.page.waitForSelector('[data-role=run]');
    await lesson.skip(500);
    assert.match(lesson.page.url(), /#\/lesson\/raft$/);
    assert.match(await lesson.page.title(), /Raft/);
    const status = await lesson.status();
    assert.equal(status.now_us, 0);
    assert.equal(status.playing, false);
    await lesson.toLeader();
    const { address } = await lesson.share();
    assert.ok(address.startsWith(visits.address + SUB_PATH), `a link stays below the path: ${address}`);
    await lesson.page.goBack();
    await lesson.page.locator('.home__map').waitFor();
  },

  async 'a press on the timeline goes there, and the speed is said in words and as the time that passes in a second'(visits) {
    const lesson = await visits.visit(AT_START);
    await lesson.toLeader();
    const before = await lesson.status();
    const timeline = lesson.page.getByRole('slider', { name: 'Timeline' });
    const area = await timeline.boundingBox();
    await timeline.click({ position: { x: 1, y: area.height / 2 } });
    assert.ok((await lesson.status()).step < before.step, 'a press on the timeline goes there');

    for (const [lang, paces, spoken] of [
      ['en', ['Normal', 'Fast', 'Fastest'], /^1 s here is [\d.]+ m?s in the system$/],
      ['zh', ['正常', '快速', '最快'], /^现实中的 1 秒是系统中的 [\d.]+ m?s$/],
    ]) {
      if (lang === 'zh') await lesson.page.click('[data-role=language]');
      await lesson.page.locator(`html[lang^=${lang}]`).waitFor();
      const speed = (await lesson.unfold('menu')).locator('.transport__speed');
      const seen = new Set();
      const look = async () => {
        await lesson.loaded();
        const words = await speed.locator('output').innerText();
        assert.match(words, /^[\d.]+ m?s\/s$/);
        assert.match(await speed.locator('input').getAttribute('aria-valuetext'), spoken);
        seen.add(words);
      };
      for (const pace of paces) {
        await lesson.page.locator('.lesson__controls .transport__pace').selectOption(pace);
        await look();
      }
      await speed.locator('input').fill('0');
      await look();
      assert.equal(seen.size, 4, [...seen].join());
    }
  },
};
