// The tests of every lesson, each in one visit: whoever adds a lesson gets them. A lesson that is tested in full has two,
// and any other has a short one. thorough.mjs has more.

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { findings } from '../site/access.mjs';
import { assertAlive } from '../site/arrival.mjs';
import { APP, PATIENCE_MS, PHONE } from '../support/browser.mjs';
import { tryNoLines } from './build.mjs';
import { netsplit, printed } from '../support/cli.mjs';
import { LESSONS, forEachLesson } from '../support/lessons.mjs';
import { tagged } from '../runner/tags.mjs';
import { walkStories } from '../support/story-walk.mjs';

/** Steps until the run stands at that step, or has nothing left to do. */
export async function step(lesson, until) {
  await lesson.unasked();
  // In the page, so that the moments on the way are not painted.
  return lesson.page.evaluate(async (until) => {
    const now = () => Number(document.querySelector('[data-role=run]').dataset.step);
    const press = () => document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: '.', bubbles: true, cancelable: true }));
    for (let before = -1; now() < until && now() !== before; ) {
      before = now();
      // As in `Lesson.next`.
      press();
      press();
      await globalThis.settled();
    }
    return now();
  }, until);
}

/** The languages in which the page is wider than the screen. The page is left in the other language. */
function overflowing(page) {
  return page.evaluate(async () => {
    const root = document.documentElement;
    const look = () => (root.scrollWidth > root.clientWidth ? [root.lang] : []);
    const [lang, before] = [root.lang, look()];
    document.querySelector('[data-role=language]').click();
    if (!(await globalThis.fastForward(() => root.lang !== lang, 5_000))) throw new Error(`The page stays in ${lang}.`);
    return [...before, ...look()];
  });
}

/** Opens one tab of the inspector after the other, then each section of the card column, and looks at its panel. */
export async function eachTab(lesson, { rules }, look) {
  const { page } = lesson;
  await lesson.lookInside();
  const tabs = await page.locator('.inspector [role=tab]').evaluateAll((all) => all.map((tab) => tab.id));
  assert.ok(tabs.length >= 6, `${tabs}`);
  for (const tab of tabs) {
    const panel = `#${tab.replace('tab-', 'panel-')}`;
    await page.locator(`#${tab}`).click();
    await page.locator(panel).waitFor();
    await page.evaluate(() => globalThis.settled());
    await look(tab, panel);
  }
  for (const section of ['tasks', 'build', 'variants', 'setup', 'more', 'story']) {
    if (section === 'build' && rules.length === 0) continue;
    await lesson.show(section);
    const panel = `.story-column[data-tab=${section}] > .tabs > [role=tabpanel]`;
    await page.locator(section === 'tasks' ? `${panel} .tasks` : panel).waitFor();
    await page.evaluate(() => globalThis.settled());
    await look(section, panel);
  }
}

/** Opens all stored runs or one of each kind by their hash, the first by loading the site if it `loads`; each must take a step. */
export async function playStored(lesson, name, address, { isThorough = false, loads = true } = {}) {
  const response = await fetch(new URL(`text/${name}.runs.txt`, address));
  // The solution of a level is a design, which opens on a page of its own: see design.mjs.
  const lines = (await response.text()).trim().split('\n').filter((line) => !line.startsWith('task.level-'));
  const all = lines.map((line) => line.split(' ')[0]);
  assert.ok(all.some((run) => run.startsWith('task.')) && all.some((run) => run.startsWith('mistake.')));
  // A mistake that the lesson does not list has no card, and opens all the same.
  const prose = await readFile(join(import.meta.dirname, `../../../lessons/${name}/en.md`), 'utf8');
  const unlisted = all.filter((run) => run.startsWith('mistake.') && !new RegExp(`\\{#${run}[ }]`).test(prose));
  const kind = (run) => (unlisted.includes(run) ? 'unlisted' : run.split('.')[0]);
  const runs = all.filter((run) => isThorough || run === all.find((other) => kind(other) === kind(run)));
  if (loads) await lesson.reopen(`#/lesson/${name}?show=${runs[0]}`);
  // In the page: a round trip and a paint for each wait would cost more than the runs.
  await lesson.page.evaluate(async ([name, runs, unlisted, patience_ms]) => {
    const until = async (isDone, what) => {
      for (const end = Date.now() + patience_ms; !isDone(); await new Promise((soon) => setTimeout(soon, 5))) {
        if (Date.now() > end) throw new Error(what);
      }
    };
    const isSeen = (selector) => {
      const it = document.querySelector(selector);
      return it?.checkVisibility({ visibilityProperty: true }) && it.offsetWidth > 0 && it.offsetHeight > 0;
    };
    const now = () => Number(document.querySelector('[data-role=run]').dataset.step);
    for (const run of runs) {
      const last = document.querySelector('[data-role=run]');
      location.hash = `#/lesson/${name}?show=${run}`;
      const isOpen = () => (unlisted.includes(run) ? !last.isConnected && isSeen('.story__card') : isSeen(`.story__step[data-story="${run}"]`));
      await until(() => isSeen('.banner') && isOpen(), `${run} did not open`);
      const before = now();
      document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true, cancelable: true }));
      await until(() => now() > before, `${run} took no step`);
    }
  }, [name, runs, unlisted, PATIENCE_MS]);
}

/** Goes from the map into a lesson, takes steps, shares the run, goes back, and opens the link. */
export async function fromMapAndBack(lesson, name, steps) {
  const { page } = lesson;
  await page.locator(`:is(.map, .home__design) a[href="#/lesson/${name}"]`).click();
  await page.waitForSelector('[data-role=run]');
  await page.locator('.lesson__story h1').waitFor({ state: 'attached' });
  assert.ok((await step(lesson, steps)) > 0);
  const link = await lesson.share();
  assert.ok(link.hash.startsWith(`#/lesson/${name}?`), `the map led to ${link.hash}`);
  await page.goBack();
  await page.locator('.home__map').waitFor();
  await page.evaluate((hash) => (location.hash = hash), link.hash);
  await page.locator('.banner').waitFor();
  await lesson.until({ digest: link.digest });
}

/** One pass through the tabs. axe sees the whole page at the first, and every third panel: lessons take turns at which. */
async function checkTabs(visit, lesson) {
  const { page } = visit;
  let turn = LESSONS.indexOf(lesson);
  await eachTab(visit, lesson, async (tab, panel) => {
    assert.deepEqual(await overflowing(page), [], `${tab} is wider than the screen`);
    if (tab === 'tab-state') assert.deepEqual(await findings(page), [], tab);
    else if (turn++ % 3 === 0) assert.deepEqual(await findings(page, panel), [], tab);
  });
}

/** On the opening screen, a crash is named at once and something follows. */
async function crash(lesson) {
  const { page } = lesson;
  const server = page.locator('.nodes .node:not(.node--down) [data-pick]').first();
  await server.press('Enter');
  await (await lesson.offer('Crash')).click();
  await page.evaluate(() => globalThis.settled());
  assert.match(await page.innerText('[data-role=last-act]'), /^You crashed /);
  assert.equal(await page.getAttribute('#tab-play', 'aria-selected'), 'true');
  assert.match(await page.locator('[data-role=caused] li').first().innerText(), /\w+ \w+/);
  for (const part of ['.transport__play', '[data-role=act]']) assert.ok(await lesson.inView(part), part);
}

/** Under Tasks, nobody but the learner breaks anything. Gives the run's link. */
async function work(lesson) {
  const { page } = lesson;
  await lesson.show('tasks');
  await lesson.fastest();
  await page.$eval('[data-role=run]', ({ dataset }) => dataset.playing === 'true' || document.querySelector('.transport__play').click());
  for (const key of ['PageDown', 'PageDown']) {
    await page.keyboard.press(key);
    await lesson.skip(150);
  }
  await lesson.pause();
  const link = await lesson.share();
  const { address } = link;
  const { stdout: script } = printed('run', address.match(/lesson\/([\w-]+)/)[1], '--link', address, '--print-script');
  const acts = script.split('\n').filter((line) => line.startsWith('@') && !line.includes(' request '));
  assert.equal(acts.length, 1, script);
  assert.match(acts[0], / crash /);
  return link;
}

/** Opens a lesson's page on a phone. Every other lesson is in the dark theme. */
async function openPage(visits, lesson) {
  const { id } = lesson;
  const theme = LESSONS.indexOf(lesson) % 2 ? 'dark' : 'light';
  // Trunk's build has no page of its own for any lesson.
  const hasPages = (await fetch(`${visits.address}raft/`, { method: 'HEAD' })).ok;
  return visits.visit({ ...PHONE, theme, path: hasPages ? `${id}/` : `#/lesson/${id}` });
}

/** Each lesson has a chunk of its own, which only a fresh load has to wait for. */
async function loadLink(visit, { id }, { address, hash, digest }) {
  assert.equal(netsplit('run', id, '--link', address).json.digest, digest);
  await visit.revisit(hash);
  await visit.page.locator('.banner').waitFor();
  await visit.until({ digest });
}

/** Opens the search for failures and the tab Practice, for each of which a lesson has a further chunk. */
async function openChunks(visit, { id }) {
  const { page } = visit;
  await visit.lookInside();
  await page.locator('#tab-checks').click();
  await page.locator('[data-role=search-open]').click();
  await page.locator('[data-role=search-go]').waitFor();
  if (!existsSync(join(import.meta.dirname, `../../../lessons/${id}/recorded/practice.txt`))) return;
  await visit.show('practice');
  await page.locator('.practice[data-question]').waitFor();
}

/** All that a lesson has besides its story, on a phone. Every fifth lesson goes by the map. */
async function useTools(visits, lesson) {
  const { id, rules } = lesson;
  const visit = await openPage(visits, lesson);
  const { page } = visit;
  await assertAlive(visit);
  await crash(visit);
  const link = await work(visit);

  await page.evaluate(() => localStorage.setItem('netsplit.open', 'start'));
  if (LESSONS.indexOf(lesson) % 5 === 0) {
    await page.goto(visits.address);
    await page.waitForSelector(APP);
    await fromMapAndBack(visit, id, 40);
  }
  await loadLink(visit, lesson, link);

  await checkTabs(visit, lesson);
  if (rules.length > 0) {
    await tryNoLines(visit);
    assert.deepEqual(await findings(page, '[data-role=build]'), []);
  }
  await openChunks(visit, lesson);
  await page.evaluate(() => localStorage.setItem('netsplit.inside', 'closed'));
  // The link above has shown that this lesson's chunk is awaited. The rest of a fresh load is the same for all.
  await playStored(visit, id, visits.address, { loads: LESSONS.indexOf(lesson) % 7 === 1 });
}

export default forEachLesson([], (lesson) => ({
  'Continue leads through its stories, whose hardest cards can be read on every screen': tagged(['sample'], (visits) => walkStories(visits, lesson)),
  'its page, a crash, the map, its link, its tabs, a rule and its stored runs work on a phone': (visits) => useTools(visits, lesson),
  'its page, a crash, its link and its chunks work': tagged(['visit'], async (visits) => {
    const visit = await openPage(visits, lesson);
    await crash(visit);
    await visit.skip(500);
    await visit.pause();
    await loadLink(visit, lesson, await visit.share());
    await openChunks(visit, lesson);
  }),
}));
