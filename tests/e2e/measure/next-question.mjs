// How soon the next practice question appears; a measurement, not a test: `node tests/e2e/measure/next-question.mjs [LESSON ...]`.
// The time runs from the press of the button until the frame with the new question is painted. The target is 100 ms.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { LAPTOP, Visits, launch } from '../support/browser.mjs';
import { LESSONS } from '../support/lessons.mjs';
import { serve } from '../support/server.mjs';

const ROOT = join(import.meta.dirname, '../../..');
/** Four rounds. */
const QUESTIONS = 24;

/** Runs in the page: answers the open question, and gives the milliseconds that the next takes to appear. */
async function answerAndGoOn() {
  const find = (selector) => document.querySelector(selector);
  const press = async (button, awaited) => {
    // The page ignores a press that follows the last too soon.
    find('.practice, .practice-summary').getAnimations().forEach((it) => it.finish());
    const start_ms = performance.now();
    find(button).click();
    do {
      await new Promise(requestAnimationFrame);
      if (performance.now() - start_ms > 10_000) throw new Error(`${awaited} did not appear.`);
    } while (!find(awaited));
    // A frame is painted after its callbacks, and before the next task.
    await new Promise((soon) => setTimeout(soon));
    return performance.now() - start_ms;
  };
  const [next, feedback] = ['.practice__next:not([aria-disabled=true])', '.practice__feedback'];
  await press('[data-option]', next);
  if (!find(feedback)) await press(next, feedback);
  const ms = await press(next, `.practice:not(:has(${feedback})), .practice-summary`);
  return find('.practice-summary') ? press(next, '.practice') : ms;
}

const hasPractice = (id) => existsSync(join(ROOT, 'lessons', id, 'recorded/practice.txt'));
const site = await serve(process.env.NETSPLIT_DIST ?? join(ROOT, 'dist'));
const browser = await launch();
const rows = {};
for (const id of process.argv.length > 2 ? process.argv.slice(2) : LESSONS.map(({ id }) => id).filter(hasPractice)) {
  const lesson = await new Visits(browser, site.address).visit({ ...LAPTOP, path: `#/lesson/${id}?practice=1`, smooth: true });
  await lesson.page.locator('.practice').waitFor();
  await lesson.loaded();
  const times = [];
  while (times.length < QUESTIONS) times.push(Math.round(await lesson.page.evaluate(answerAndGoOn)));
  times.sort((a, b) => a - b);
  rows[id] = { median_ms: times[QUESTIONS / 2], longest_ms: times.at(-1) };
  await lesson.context.close();
}
console.table(rows);
await browser.close();
site.close();
