// Accessibility by axe-core: home and lesson, both languages, light and dark, and what opens over
// the page. Contrast is measured by axe in the colours that are really worn.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { AT_START, INSPECTING, PHONE } from './browser.mjs';
import { tagged } from './tags.mjs';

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

async function check(lesson, where, within) {
  assert.deepEqual(await findings(lesson.page, within), [], where);
}

/** Waits for the source of the protocol, and unfolds a function of it. */
async function unfolded(page) {
  await page.locator('[data-file=election] > summary').click();
  await page.locator('[data-fn=on_request_vote] > summary').click();
}

// The language decides the markup and the theme the colours, so two skins show axe all of both.
const SKINS = [{ lang: 'en', theme: 'light' }, { lang: 'zh', theme: 'dark' }];

const home = Object.fromEntries(
  SKINS.map(({ lang, theme }) => [
    `home, ${lang}, ${theme}`,
    tagged(lang === 'en' ? ['brief'] : [], async (visits) => check(await visits.visit({ path: '', lang, theme }), 'home')),
  ]),
);

const lesson = Object.fromEntries(
  SKINS.map(({ lang, theme }) => [
    `the lesson in the middle of a run, ${lang}, ${theme}`,
    async (visits) => {
      const lesson = await visits.visit({ ...INSPECTING, lang, theme });
      const leader = await lesson.toLeader();
      await check(lesson, 'with a leader');
      await lesson.thing('link-0-1').press('Enter');
      await lesson.page.locator('.quick').first().click();
      await lesson.thing(leader.id).press('Enter');
      await check(lesson, 'with a menu and a cut');
      await lesson.page.locator('.quick').first().click();
      for (const tab of ['events', 'space-time', 'code', 'checks']) {
        await lesson.page.locator(`#tab-${tab}`).click();
        await lesson.page.locator(`#panel-${tab}`).waitFor();
        if (tab === 'code') await unfolded(lesson.page);
        await check(lesson, tab, tab === 'events' ? undefined : `#panel-${tab}`);
      }
      for (const section of ['tasks', 'variants', 'setup']) {
        await lesson.show(section);
        await lesson.page.locator(`.story-column[data-tab=${section}] .${section}`).waitFor();
        await check(lesson, section, section === 'tasks' ? undefined : '.story-column');
      }
    },
  ]),
);

const STORIES = [{ lang: 'en', theme: 'light' }, { ...PHONE, lang: 'zh', theme: 'dark' }];

const story = Object.fromEntries(
  STORIES.map((skin) => [
    `a card, the panels of the bar, and a replay, ${skin.lang}, ${skin.theme}`,
    async (visits) => {
      const lesson = await visits.visit({ ...AT_START, ...skin, path: '#/lesson/retry', clock: true });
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
  async 'axe hears of a breach'(visits) {
    const { page } = await visits.visit({ path: '' });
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
  },

  ...home,
  ...lesson,
  ...story,

  async 'the dialogs'(visits) {
    const lesson = await visits.visit(INSPECTING);
    await lesson.toLeader();
    for (const name of ['Share', 'Help', 'Every link…', 'Schedule…']) {
      await (name.endsWith('…') ? lesson.onNetwork(name) : lesson.press(name));
      await lesson.page.locator('dialog[open]').waitFor();
      await check(lesson, name);
      await lesson.page.keyboard.press('Escape');
      await lesson.page.locator('dialog').waitFor({ state: 'detached' });
    }
  },

  async 'presenter mode, embed, phone, and a link that is refused'(visits) {
    const lesson = await visits.visit({ ...INSPECTING, theme: 'dark' });
    await lesson.page.keyboard.press('p');
    await lesson.page.locator('.hall__caption').waitFor();
    await check(lesson, 'presenter mode');
    const embed = await visits.visit({ path: '#/lesson/raft?embed=1' });
    await embed.page.locator('.frame').waitFor();
    await check(embed, 'embed');
    const phone = await visits.visit({ ...AT_START, ...PHONE });
    await phone.lookInside();
    await check(phone, 'phone');
    await check(await visits.visit({ path: '#/lesson/raft?run=1.AAAA' }), 'refused');
    await check(await visits.visit({ path: '#/nowhere' }), 'not found');
  },
};
