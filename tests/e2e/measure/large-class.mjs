// What 15,000 hand-ins cost the page for teachers: `node tests/e2e/measure/large-class.mjs`, on the built site. They are the stored
// solutions of every lesson, ten to a student. Memory is the peak of the page's process with its thread, on Linux.
// The targets are 500 MB, and no task over 200 ms.

import { existsSync } from 'node:fs';
import { readFile, readdir } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { Visits, launch } from '../support/browser.mjs';
import { grader, saved, written } from '../support/classroom.mjs';
import { serve } from '../support/server.mjs';

const HAND_INS = 15_000;
const inTree = (path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

const solutions = [];
for (const lesson of await readdir(inTree('lessons'))) {
  const places = ['recorded/runs.txt', 'runs.txt'].map((file) => inTree(`lessons/${lesson}/${file}`));
  const runs = await readFile(places.find(existsSync), 'utf8');
  for (const [, task, link] of runs.matchAll(/^task\.(\S+) (\S+)/gm)) solutions.push(`${lesson}/${task},${link}`);
}
const lines = Array.from({ length: HAND_INS }, (_, nth) => `Student ${Math.floor(nth / 10)},${solutions[nth % solutions.length]}`);
const file = await written('class.csv', lines.join('\n'));

const site = await serve(process.env.NETSPLIT_DIST ?? inTree('dist'));
const browser = await launch();
const page = await grader(new Visits(browser, site.address));
await page.evaluate(() => {
  globalThis.longest = 0;
  const note = (tasks) => (globalThis.longest = Math.max(globalThis.longest, ...tasks.getEntries().map((task) => task.duration)));
  new PerformanceObserver(note).observe({ type: 'longtask' });
});
const began = performance.now();
await page.locator('[data-role=files]').setInputFiles(file);
await page.locator('[data-role=graded]').waitFor({ timeout: 600_000 });
const seconds = (performance.now() - began) / 1000;
await page.locator('[data-role=marks]').getByRole('button', { name: 'Total' }).click();
await saved(page, 'save-marks');

const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
const peak = async ({ id }) => Number(/VmHWM:\s*(\d+)/.exec(await readFile(`/proc/${id}/status`, 'utf8'))[1]) / 1024;
const megabytes = Math.max(...(await Promise.all(processInfo.filter(({ type }) => type === 'renderer').map(peak))));
console.log(await page.locator('[data-role=graded]').textContent());
console.log({ seconds: Math.round(seconds), megabytes: Math.round(megabytes), longest_task_ms: await page.evaluate(() => globalThis.longest) });
await browser.close();
site.close();
