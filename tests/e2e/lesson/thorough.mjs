// The full set of tests for a lesson, of which every.mjs runs a sample: both languages and themes, both projectors,
// every rule and stored run, touch, and Firefox. They run for the lessons of THOROUGH in select.mjs, and with
// --thorough for any lesson.

import assert from 'node:assert/strict';
import { findings } from '../site/access.mjs';
import { AT_START, INSPECTING, PHONE } from '../support/browser.mjs';
import { buildRules } from './build.mjs';
import { eachStory } from './cards.mjs';
import { eachTab, fromMapAndBack, playStored, step } from './every.mjs';
import { forEachLesson } from '../support/lessons.mjs';
import { letters } from '../support/letters.mjs';
import { tagged } from '../runner/tags.mjs';
import { walkStories } from '../support/story-walk.mjs';

const PROJECTORS = [[1280, 720], [1920, 1080]];

/** Runs axe on the whole page once, and then on each panel that was closed. */
async function checkTabs(visits, lesson, skin) {
  const visit = await visits.visit({ ...INSPECTING, ...skin, path: `#/lesson/${lesson.id}` });
  const { page } = visit;
  await step(visit, 40);
  await page.locator('.inspector [role=tabpanel]').first().waitFor();
  assert.deepEqual(await findings(page), []);
  await eachTab(visit, lesson, async (tab, panel) => {
    if (tab !== 'tab-state') assert.deepEqual(await findings(page, panel), [], tab);
  });
  return visit;
}

/**
 * Checks the font sizes in presenter mode over the run's first steps. story-walk.mjs measures only where a card stops the
 * run.
 */
async function checkHall(visits, { id }) {
  const path = `#/lesson/${id}`;
  let visit;
  for (const [width, height] of PROJECTORS) {
    await visit?.page.evaluate(() => document.fullscreenElement && document.exitFullscreen());
    await visit?.page.setViewportSize({ width, height });
    await visit?.reopen(path);
    visit ??= await visits.visit({ path, width, height });
    await visit.page.keyboard.press('p');
    await visit.page.locator('.hall__caption').waitFor();
    await visit.drawn();
    const kinds = new Set();
    for (let press = 0; press < 25; press++) {
      const written = await letters(visit.page);
      assert.deepEqual(written.filter(({ px }) => px < height / 38), [], `a thirty-eighth of ${height} is ${height / 38}`);
      for (const { kind } of written) kinds.add(kind);
      await visit.page.keyboard.press('Shift+ArrowRight');
    }
    for (const kind of ['node__noun', 'message__words']) assert.ok(kinds.has(kind), `${kind} was seen`);
  }
}

export default forEachLesson(['thorough'], (lesson) => ({
  'every card can be read in both languages on every screen': tagged(['repetition'], (visits) => walkStories(visits, lesson, { isThorough: true })),

  'Continue alone leads through it, in English': tagged(['firefox-only'], (visits) => eachStory(visits, lesson.id, 'en')),

  'Continue alone leads through it, in Chinese on a phone': (visits) => eachStory(visits, lesson.id, 'zh'),

  'the map leads to it and back, and its link replays': tagged(lesson.id === 'raft' ? ['brief'] : [], async (visits) => {
    await fromMapAndBack(await visits.visit({ ...AT_START, path: '' }), lesson.id, 20);
  }),

  async 'its tabs, in English and light; a friend gets the same run'(visits) {
    const visit = await checkTabs(visits, lesson, { lang: 'en', theme: 'light' });
    await visit.lookInside();
    assert.ok((await step(visit, 60)) > 0);
    const { hash, digest } = await visit.share();
    const friend = await visits.visit({ ...AT_START, path: hash });
    await friend.page.locator('.banner').waitFor();
    await friend.until({ digest });
  },

  'its tabs, in Chinese and dark': tagged(['repetition'], (visits) => checkTabs(visits, lesson, { lang: 'zh', theme: 'dark' })),

  'the last row of a hall can read its stage': (visits) => checkHall(visits, lesson),

  'each of its stored runs opens': tagged(['repetition'], async (visits) => {
    await playStored(await visits.visit({ ...AT_START, ...PHONE, path: '' }), lesson.id, visits.address, { isThorough: true });
  }),

  ...(lesson.rules.length > 0 && {
    'the right lines of its rules hold, on a phone and in Chinese': tagged(['repetition'], async (visits) => {
      const visit = await visits.visit({ ...AT_START, ...PHONE, lang: 'zh', path: `#/lesson/${lesson.id}` });
      await buildRules(visit, lesson.rules);
      assert.deepEqual(await findings(visit.page), []);
    }),
  }),
}));
