// A phone: 390 by 844, touched.

import assert from 'node:assert/strict';
import { AT_START, INSPECTING, PHONE } from '../support/browser.mjs';
import { switchLanguage } from '../site/languages.mjs';
import { addStyle } from '../support/lesson.mjs';
import { tagged } from '../runner/tags.mjs';

/** The least width and height of what is meant to be touched, in CSS pixels. */
const TARGET_PX = 44;

/** How much wider than its room the page is, or the card column, which scrolls by itself. */
export function overflow(page) {
  return page.locator('html, body, .story-column, .story__card, .lesson__inspector').evaluateAll((all) => Math.max(...all.map((it) => it.scrollWidth - it.clientWidth)));
}

/** What is too small to be touched, of what is shown and matches the selector. */
export function tooSmall(page, selector) {
  return page.locator(selector).evaluateAll(
    (elements, least) =>
      elements
        .map((element) => ({ element, area: element.getBoundingClientRect() }))
        .filter(({ area }) => area.width > 0 && area.height > 0)
        // Half a pixel is rounding.
        .filter(({ area }) => area.width < least - 0.5 || area.height < least - 0.5)
        .map(({ element, area }) => {
          const name = element.getAttribute('aria-label') || element.textContent.trim();
          return `${name}: ${area.width.toFixed(1)} x ${area.height.toFixed(1)}`;
        }),
    TARGET_PX,
  );
}

async function keepsWayOnInSight(lesson) {
  const { page } = lesson;
  const read = async (end, ...parts) => {
    await page.locator(end).last().scrollIntoViewIfNeeded();
    await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
    for (const part of parts) assert.ok(await lesson.inView(part), `${part} is in view at ${end}`);
  };
  await lesson.lookInside();
  await page.locator('#tab-checks').tap();
  await read('.check-row', '.story__onward');
  await lesson.show('tasks');
  await read('.task', '.stage', '.transport__play');
  assert.ok(await lesson.inView('[data-role=act]'), 'faults are at hand');
  const column = await page.locator('.lesson__story').boundingBox();
  assert.ok(column.height >= PHONE.height * 0.3, `they leave ${column.height} px to read`);
}

async function fitsInEveryTab(lesson, lang) {
  await lesson.lookInside();
  assert.equal(await lesson.button('Wide view').isVisible(), false, 'the inspector has the whole width anyway');
  for (const tab of ['state', 'events', 'space-time', 'code', 'checks']) {
    await lesson.page.locator(`#tab-${tab}`).tap();
    await lesson.page.locator(`#panel-${tab}`).waitFor();
    assert.ok((await overflow(lesson.page)) <= 0, `${lang}: ${tab} is wider than the screen`);
  }
  await lesson.page.locator('.inside').tap();
  for (const section of ['play', 'practice', 'tasks', 'variants', 'setup', 'more', 'story']) {
    await lesson.show(section);
    await lesson.page.locator(`.story-column[data-tab=${section}] .tabs__panel > :not(.coming)`).last().waitFor();
    assert.ok((await overflow(lesson.page)) <= 0, `${lang}: ${section} is wider than the screen`);
  }
}

async function crashesByMenu(lesson, leader) {
  await lesson.thing(leader.id).tap();
  const menu = lesson.page.locator('.menu');
  const area = await menu.boundingBox();
  assert.ok(area.x >= 0 && area.x + area.width <= PHONE.width, 'not beyond the sides');
  assert.ok(area.y >= 0 && area.y + area.height <= PHONE.height + 1, 'not beyond top or bottom');
  await menu.getByRole('button', { name: 'Crash', exact: true }).tap();
  await menu.waitFor({ state: 'detached' });
  assert.equal(await lesson.leader(), null);
  await (await lesson.unfold('menu')).getByRole('button', { name: 'Run', exact: true }).tap();
  await lesson.until({ playing: true });
  await lesson.press('Stop');
  await lesson.until({ playing: false });
}

async function partitionsByDialog(lesson) {
  await lesson.show('play');
  await lesson.onNetwork('Partition…');
  const dialog = lesson.page.locator('dialog[open]');
  const area = await dialog.boundingBox();
  assert.ok(area.x >= 0 && area.x + area.width <= PHONE.width, 'not beyond the sides');
  for (const node of ['node-3', 'node-4']) await lesson.thing(node).tap();
  await dialog.getByRole('button', { name: 'Cut off S4, S5' }).tap();
  await lesson.page.locator('.stage .split').waitFor({ state: 'attached' });
  assert.ok((await overflow(lesson.page)) <= 0);
}

export default {
  async 'home fits in both languages and leads into the lesson, and what is too wide or too small is found'(visits) {
    const lesson = await visits.visit({ ...PHONE, path: '' });
    const { page } = lesson;
    for (const lang of ['en', 'zh']) {
      if (lang === 'zh') await switchLanguage(page);
      assert.ok((await overflow(page)) <= 0, `${lang}: home is wider than the screen`);
      assert.deepEqual(await tooSmall(page, '.bar button, .bar a:not(.skip), .btn--primary'), [], lang);
      await page.locator('.home__featured [data-lesson=raft] .tile__link').tap();
      await page.waitForSelector('[data-role=run]');
      await lesson.follow('#/');
    }
    await addStyle(page, '.hero { width: 450px; } .bar button { width: 30px; min-width: 0; }');
    assert.ok((await overflow(page)) > 0);
    assert.ok((await tooSmall(page, '.bar button')).length > 0);
  },

  async 'the lesson fits in both languages and every tab, and the way on stays in sight while they are read'(visits) {
    const lesson = await visits.visit({ ...INSPECTING, ...PHONE });
    await keepsWayOnInSight(lesson);
    await lesson.show('story');
    await lesson.toLeader();
    await fitsInEveryTab(lesson, 'en');
    await switchLanguage(lesson.page);
    await fitsInEveryTab(lesson, 'zh');
  },

  async 'each card is to be read at once, and from its title on if it is longer than the screen'(visits) {
    const lesson = await visits.visit({ ...PHONE });
    const { page } = lesson;
    const hook = await page.locator('.hook .prose').first().boundingBox();
    const begin = await page.locator('.story__onward').boundingBox();
    assert.ok(begin.y - hook.y > 60, 'three lines of what the lesson is about');
    await lesson.unasked();
    for (const card of ['boot', 'timeout', 'leader']) {
      assert.equal(await lesson.onward(), card);
      for (const part of ['.story__step h2', '.story__step .prose']) assert.ok(await lesson.inView(part), `${card}: ${part} is in view`);
    }
    await page.evaluate(() => localStorage.setItem('netsplit.open', 'start'));
    await page.setViewportSize({ width: PHONE.width, height: 560 });
    await lesson.follow('#/lesson/tracing');
    const card = page.locator('.story__card');
    await lesson.unasked();
    let scrolled = 0;
    for (let press = 0; press < 4; press++) {
      scrolled += await card.evaluate((it) => ((it.scrollTop = it.scrollHeight), it.scrollTop));
      const name = await lesson.onward();
      assert.ok(await lesson.inView('.story__step h2'), name);
    }
    assert.ok(scrolled > 0, 'some of these cards are long');
  },

  async 'the story can be followed in landscape, at 200 % zoom and at 320 pixels'(visits) {
    const followsStory = async (lesson) => {
      const { width, height } = lesson.page.viewportSize();
      for (const card of ['boot', 'timeout']) {
        const where = `${width}x${height}, ${card}`;
        assert.equal(await lesson.onward(), card);
        assert.ok((await overflow(lesson.page)) <= 0, `${where}: the page is wider than the screen`);
        for (const part of ['.stage', '.story__step h2', '.story__onward']) {
          assert.ok(await lesson.inView(part), `${where}: ${part} is in view`);
        }
      }
    };
    const phone = await visits.visit({ ...PHONE, width: 844, height: 390 });
    await followsStory(phone);
    await phone.page.setViewportSize({ width: 320, height: 640 });
    await phone.revisit('#/lesson/raft');
    await followsStory(phone);
    await followsStory(await visits.visit({ width: 683, height: 384 }));
  },

  'controls are large enough, and menus and the dialog of partitions lie on the screen and work by touch': tagged(['brief'], async (visits) => {
    const lesson = await visits.visit({ ...AT_START, ...PHONE });
    const leader = await lesson.toLeader();
    const controls = '.bar button, .bar a:not(.skip), .lesson__controls button, .story__drive button, .tabs__tab, .timeline__track, [data-pick="node-0"]';
    for (const role of ['picker', 'menu']) {
      await lesson.unfold(role);
      assert.deepEqual(await tooSmall(lesson.page, controls), [], role);
      await lesson.page.keyboard.press('Escape');
    }
    await crashesByMenu(lesson, leader);
    await lesson.show('tasks');
    assert.deepEqual(await tooSmall(lesson.page, controls), []);
    await lesson.thing('node-0').tap();
    assert.deepEqual(await tooSmall(lesson.page, '.menu button:not([type=submit])'), []);
    await lesson.page.keyboard.press('Escape');
    await partitionsByDialog(lesson);
  }),
};
