// The tab Reading: the lesson as one illustrated page. Native tests draw the figures of every lesson.

import assert from 'node:assert/strict';
import { findings } from '../site/access.mjs';
import { LAPTOP, PHONE } from '../support/browser.mjs';
import { LESSONS } from '../support/lessons.mjs';

/** How far below the window's top a section lies when its address is opened. */
const SECTION_TOP_PX = 60;
const FIGURE = '[data-role=figure]';
/** The page, once it has finished loading. */
const WHOLE = '[data-role=reading][aria-busy=false]';

const cardsOf = (id) => LESSONS.find((lesson) => lesson.id === id).stories.flatMap((story) => story.cards);
const drawn = (page) => page.locator(`${FIGURE}:has(.stage svg)`).count();
const height = (page) => page.evaluate(() => document.documentElement.scrollHeight);
const top = (locator) => locator.evaluate((it) => Math.round(it.getBoundingClientRect().top));

/** The size of the smallest letters in the figures, in CSS pixels. */
function smallestLetters(page) {
  const sizes = (all) => all.map((text) => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a);
  return page.locator(`${FIGURE} .stage text:visible`).evaluateAll(sizes).then((all) => Math.min(...all));
}

async function cardPlaysAndKeepsPlace(lesson) {
  const { page } = lesson;
  await lesson.reopen('#/lesson/retry?read=lost.known-key');
  await page.locator(WHOLE).waitFor();
  const card = page.locator('[data-card=known-key]');
  assert.ok(Math.abs((await top(card)) - SECTION_TOP_PX) < 10);
  const [story, replay] = [0, 1].map((nth) => card.locator('[role=img]').nth(nth));
  assert.match(await story.getAttribute('aria-label'), /charged\D*1×/);
  const before = await height(page);
  await card.getByRole('button', { name: /without a key/ }).click();
  assert.match(await replay.getAttribute('aria-label'), /charged\D*2×/);
  assert.deepEqual([await story.isVisible(), await replay.isVisible(), await height(page)], [false, true, before]);
  await page.evaluate(() => scrollBy(0, -77));
  await lesson.drawn();
  const place = await top(card);
  await card.getByRole('link', { name: /^Play from here/ }).click();
  await page.locator('.story__step[data-story=known-key]').waitFor();
  for (const come of [() => page.goBack(), () => page.reload()]) {
    await come();
    await page.locator(WHOLE).waitFor();
    assert.equal(await top(card), place);
  }
  await lesson.show('story');
  await page.reload();
  await page.locator('[data-role=run]').waitFor();
}

async function courseHidesAndKeepsLinks(lesson) {
  const { page } = lesson;
  const course = 'hide=1&l=raft&v=1';
  await lesson.follow(`#/lesson/raft?read=1&course=${course}`);
  await page.locator(WHOLE).waitFor();
  assert.deepEqual(await page.locator('.reader [data-story]').evaluateAll((all) => all.map((it) => it.dataset.story)), ['raft']);
  assert.equal(await page.locator('.reader :is(.solutions, .reader__end details)').count(), 0);
  const links = await page.locator('.reader a[href^="#/lesson"]:not(.prose *)').evaluateAll((all) => all.map((it) => it.getAttribute('href')));
  assert.ok(links.length > 20 && links.every((link) => link.endsWith(`course=${course}`)));
}

export default {
  async 'every card has a figure that is drawn when near and moves no text, and an address that Back and a reload return to'(visits) {
    const lesson = await visits.visit({ ...LAPTOP, path: '#/lesson/retry' });
    const { page } = lesson;
    await lesson.show('more');
    const [count, before] = [cardsOf('retry').length, await height(page)];
    assert.equal(await page.locator(`[data-card] ${FIGURE}`).count(), count);
    assert.ok((await drawn(page)) < count / 2);
    assert.equal(await page.locator('[data-role=run]').isVisible(), false);
    await page.keyboard.press('PageDown');
    await page.waitForFunction(() => scrollY > 300);
    await page.locator('.reader__contents').getByRole('link', { name: 'The retry storm' }).click();
    await page.locator('[data-card=load] .chart svg').waitFor();
    await page.locator('.reader__contents [aria-current]', { hasText: 'Twenty clients' }).waitFor();
    // The browser prints as soon as this event is over.
    const undrawn = () => (dispatchEvent(new Event('beforeprint')), document.querySelectorAll('.reader .stage:empty').length);
    assert.equal(await page.evaluate(undrawn), 0);
    const letters = await smallestLetters(page);
    assert.ok(letters >= 13.95, `letters of ${letters} px`);
    await page.emulateMedia({ media: 'print' });
    assert.equal(await page.locator('.reader .answer:visible, .reader__play:visible').count(), 0);
    const [asked, answered] = await Promise.all(['.reader__question > h3', '.reader__answers h3:visible'].map((it) => page.locator(it).allTextContents()));
    assert.ok(asked.length > 5);
    assert.deepEqual(answered, asked);
    assert.ok((await top(page.locator('.reader__answers'))) > (await top(page.locator('#read-sources'))));
    assert.equal(await page.locator('.reader__layer:visible').count(), await page.locator('.reader__layer').count());
    await page.emulateMedia({ media: 'screen' });
    await page.locator('.reader .answer[open]').first().waitFor({ state: 'detached' });
    await page.waitForFunction((before) => document.documentElement.scrollHeight === before, before);
    await cardPlaysAndKeepsPlace(lesson);
  },

  async 'it opens at the address of the story that was left, has the rules on one screen, and hides what a course hides'(visits) {
    const lesson = await visits.visit({ ...LAPTOP, path: '#/lesson/raft?story=reads' });
    const { page } = lesson;
    await lesson.show('more');
    assert.match(page.url(), /raft\?read=story.reads&story=reads$/);
    assert.ok(Math.abs((await top(page.locator('.reader [data-story=reads]'))) - SECTION_TOP_PX) < 10);
    await page.locator('.reader__contents a').first().click();
    assert.match(page.url(), /\?read=rules&story=reads$/);
    const rules = await page.locator('.rules').boundingBox();
    assert.ok(rules.y >= 0 && rules.y + rules.height <= LAPTOP.height);
    assert.equal(await page.locator('[data-role=rounds] [role=img]').last().getAttribute('aria-label'), 'S1 → C1');
    await lesson.show('story');
    assert.match(page.url(), /raft\?story=reads$/);
    await courseHidesAndKeepsLinks(lesson);
  },

  async 'an answer unfolds its explanation, on a phone, in Chinese and dark, and axe finds nothing'(visits) {
    const { page } = await visits.visit({ ...PHONE, lang: 'zh', theme: 'dark', path: '#/lesson/retry?read=lost.lost-reply' });
    await page.locator(WHOLE).waitFor();
    const question = page.locator('[data-card=lost-reply] + .reader__question');
    await question.getByRole('button').first().tap();
    assert.match(await question.locator('.answer[open]').innerText(), /不太对。/);
    await question.getByRole('button').last().tap();
    assert.match(await question.locator('.answer[open]').innerText(), /答对了。/);
    assert.ok((await smallestLetters(page)) >= 12.95);
    await page.evaluate(() => scrollTo(0, 0));
    assert.deepEqual(await findings(page), []);
  },
};
