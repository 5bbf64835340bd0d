// Accessibility by axe-core: home and lesson, both languages, light and dark, and what opens over
// the page. Contrast is measured by axe in the colours that are really worn.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { AT_START, INSPECTING, PHONE } from '../support/browser.mjs';
import { switchLanguage } from './languages.mjs';
import { tagged } from '../runner/tags.mjs';

const AXE = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Every violation that axe finds, in words. `within` limits the search to a part that has changed. */
export async function findings(page, within) {
  // A page that is still loading has no heading yet.
  await page.locator('h1').first().waitFor({ state: 'attached' });
  if (await page.evaluate(() => !globalThis.axe)) await page.evaluate(AXE);
  return page.evaluate(async (within) => {
    const options = { resultTypes: ['violations'], selectors: false, rules: { 'target-size': { enabled: true } } };
    // Folded source code is thousands of hidden elements. axe needs seconds to skip them, so they are set aside.
    const folded = [...document.querySelectorAll('#panel-code details:not([open]) > :not(summary)')].map((part) => [part, new Comment()]);
    for (const [part, place] of folded) part.replaceWith(place);
    const { violations } = await globalThis.axe.run(within ?? document, options);
    for (const [part, place] of folded) place.replaceWith(part);
    return violations.flatMap(({ id, nodes }) =>
      nodes.map(({ html, failureSummary }) => `${id}: ${html.slice(0, 160)}\n${failureSummary}`),
    );
  }, within);
}

/** Changes what the device prefers, as `emulateMedia` does, and waits until the colours have stopped changing. */
export async function wear(page, media) {
  await page.emulateMedia(media);
  await page.evaluate(async () => {
    const changing = () => document.getAnimations().filter((it) => it instanceof CSSTransition);
    while (changing().length > 0) await Promise.allSettled(changing().map((it) => it.finished));
  });
}

async function check(lesson, where, within) {
  assert.deepEqual(await findings(lesson.page, within), [], where);
}

/** Waits for the source of the protocol, and unfolds a function of it. */
async function unfolded(page) {
  await page.locator('[data-file=election] > summary').click();
  await page.locator('[data-fn=on_request_vote] > summary').click();
}

/** The language decides the markup and the theme the colours, so English in light and Chinese in dark show axe all of both. */
async function toChineseAndDark(page) {
  await switchLanguage(page);
  await wear(page, { colorScheme: 'dark' });
}

async function hearsOfBreach(page) {
  await page.evaluate(() => {
    const picture = document.createElement('img');
    picture.src = 'data:image/gif;base64,R0lGODlhAQABAAAAACw=';
    document.querySelector('main').append(picture, document.createElement('h2'));
    for (const textContent of ['a', 'b']) {
      const style = 'display: block; width: 9px; height: 9px; padding: 0';
      document.querySelector('h1').append(Object.assign(document.createElement('button'), { textContent, style }));
    }
  });
  const found = (await findings(page)).join();
  for (const rule of [/image-alt/, /empty-heading/, /target-size/]) assert.match(found, rule);
}

/** thorough.mjs shows axe each tab of a run without faults, and with the code folded. */
async function checkFaults(lesson) {
  const { page } = lesson;
  const leader = await lesson.toLeader();
  await lesson.thing('link-0-1').press('Enter');
  await page.locator('.quick').first().click();
  await lesson.thing(leader.id).press('Enter');
  await check(lesson, 'with a menu and a cut');
  await page.locator('.quick').first().click();
  for (const tab of ['events', 'space-time', 'code', 'checks']) {
    await page.locator(`#tab-${tab}`).click();
    await page.locator(`#panel-${tab}`).waitFor();
    if (tab === 'code') await unfolded(page);
    await check(lesson, tab, tab === 'events' ? undefined : `#panel-${tab}`);
  }
  await lesson.show('tasks');
  await page.locator('.story-column[data-tab=tasks] .tasks').waitFor();
  await check(lesson, 'tasks');
}

async function checkDialogs(lesson) {
  for (const name of ['Share', 'Help', 'Every link…', 'Schedule…']) {
    await (name.endsWith('…') ? lesson.onNetwork(name) : lesson.press(name));
    await lesson.page.locator('dialog[open]').waitFor();
    await check(lesson, name);
    await lesson.page.keyboard.press('Escape');
    await lesson.page.locator('dialog').waitFor({ state: 'detached' });
  }
}

const STORIES = [{ lang: 'en', theme: 'light' }, { ...PHONE, lang: 'zh', theme: 'dark' }];

const story = Object.fromEntries(
  STORIES.map((skin) => [
    `a card, the panels of the bar, and a replay, ${skin.lang}, ${skin.theme}`,
    async (visits) => {
      const lesson = await visits.visit({ ...AT_START, ...skin, path: '#/lesson/retry' });
      const { page } = lesson;
      await check(lesson, 'before the story');
      await lesson.unasked();
      for (let press = 0; (await page.locator('.story__without').count()) === 0; press++) {
        assert.ok(press < 12, 'a card offers a replay');
        await page.locator('.story__onward').click();
        await lesson.skipTo('[data-role=run][data-playing=false]');
      }
      await check(lesson, 'at a card');
      for (const role of ['picker', 'menu']) {
        const panel = await lesson.unfold(role);
        await check(lesson, role);
        await page.keyboard.press('Escape');
        await panel.waitFor({ state: 'hidden' });
      }
      await page.locator('.story__without').click();
      await lesson.skipTo('[data-role=run][data-playing=false]');
      await page.locator('.outcomes').waitFor();
      await check(lesson, 'in a replay');
    },
  ]),
);

export default {
  'home in both languages and themes, a link that is refused, and an unknown address; axe hears of a breach': tagged(['brief'], async (visits) => {
    const visit = await visits.visit({ path: '' });
    await visit.loaded();
    await check(visit, 'home');
    for (const path of ['#/lesson/raft?run=1.AAAA', '#/nowhere']) {
      await visit.follow(path);
      await check(visit, path);
    }
    await visit.follow('#/');
    await toChineseAndDark(visit.page);
    await check(visit, 'home, in Chinese and dark');
    await hearsOfBreach(visit.page);
  }),

  async 'the lesson in the middle of a run, in both languages and themes, its dialogs, presenter mode and embed'(visits) {
    const lesson = await visits.visit(INSPECTING);
    const { page } = lesson;
    await checkFaults(lesson);
    await checkDialogs(lesson);
    await lesson.follow('#/lesson/raft?embed=1');
    await page.locator('.frame').waitFor();
    await check(lesson, 'embed');
    await lesson.revisit('#/lesson/raft');
    await toChineseAndDark(page);
    await page.keyboard.press('p');
    await page.locator('.hall__caption').waitFor();
    await check(lesson, 'presenter mode');
    await page.keyboard.press('p');
    await lesson.lookInside();
    await checkFaults(lesson);
  },

  ...story,
};
