// What an act costs late in a run; a measurement, not a test: `node tests/e2e/measure/late-act.mjs [LESSON ...]`.
// Free play runs to step 20,000, a node is crashed, and the next three seconds are watched at reading speed. The targets
// are 60 frames a second, and no task of more than 100 ms.

import { join } from 'node:path';
import { LAPTOP, Visits, launch } from '../support/browser.mjs';
import { installClock } from '../support/clock.mjs';
import { LESSONS } from '../support/lessons.mjs';
import { serve } from '../support/server.mjs';

const STEPS = 20_000;

/** Runs in the page: crashes the first node. The browser reports no task below 50 ms. */
async function crashAndWatch() {
  const tasks = [0];
  new PerformanceObserver((list) => tasks.push(...list.getEntries().map(({ duration }) => duration))).observe({ type: 'longtask' });
  await new Promise((soon) => setTimeout(soon));
  document.querySelector('.nodes [data-pick]').dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
  let frames = 0;
  for (const end_ms = performance.now() + 3_000; performance.now() < end_ms; frames++) await new Promise(requestAnimationFrame);
  return { frames_a_second: Math.round(frames / 3), longest_task_ms: Math.max(...tasks), title: document.querySelector('[data-role=last-act]')?.textContent };
}

const site = await serve(process.env.NETSPLIT_DIST ?? join(import.meta.dirname, '../../../dist'));
const browser = await launch();
const rows = {};
for (const id of process.argv.length > 2 ? process.argv.slice(2) : LESSONS.map(({ id }) => id)) {
  const lesson = await new Visits(browser, site.address).visit({ ...LAPTOP, path: `#/lesson/${id}`, smooth: true, before: installClock });
  await lesson.page.keyboard.press('l');
  await lesson.fastest();
  const isLate = (steps) => {
    const { step, playing } = document.querySelector('[data-role=run]').dataset;
    return Number(step) >= steps || playing === 'false';
  };
  await lesson.page.evaluate(`fastForward(() => (${isLate})(${STEPS}), 200_000)`);
  await lesson.pace({ index: 0 });
  await lesson.page.keyboard.press('k');
  rows[id] = { step: (await lesson.status()).step, ...(await lesson.page.evaluate(crashAndWatch)) };
  await lesson.context.close();
}
console.table(rows);
await browser.close();
site.close();
