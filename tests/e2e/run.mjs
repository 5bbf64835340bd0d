// The end-to-end tests: the built site in a real browser, as visitors meet it.
//
//     node tests/e2e/run.mjs [--brief] [part of a test's name ...]
//
// --brief runs only the tests of BRIEF, for which trunk's development build is enough.
// NETSPLIT_DIST is the folder of the built site (dist), CHROME and FIREFOX the browsers (found on PATH),
// NETSPLIT_CLI the command line (target/debug/netsplit). Pictures of failed tests go to
// test-results/. A test that failed beside another runs once more, alone: a machine under load can
// make a page late, and a fault of the site fails again. What passed only then is named at the end.
// A test that lacks Firefox or the command line is skipped, and says why. The closing line counts.

import { mkdir, rm } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { Visits, launch, launchFirefox } from './browser.mjs';
import { Lacking } from './lacking.mjs';
import { serve } from './server.mjs';

const ROOT = resolve(dirname(fileURLToPath(import.meta.url)), '../..');
const PICTURES = join(ROOT, 'test-results');
const TOPICS = ['collector', 'arrival', 'door', 'flow', 'story', 'telling', 'guidance', 'candour', 'cards', 'links', 'faults', 'stage', 'legible', 'keyboard', 'phone', 'languages', 'appearance', 'hardship', 'chunks', 'access', 'every', 'inspector', 'measure', 'pages', 'term', 'scorm', 'history', 'search', 'workshop', 'build', 'hosts', 'limits', 'late', 'browsers'];

/** The tests that also run in Firefox, by parts of their names. */
const IN_FIREFOX = [
  'Continue alone leads through it, in English',
  'two leaders and the loser: zh, laptop',
  'links: a solved task is handed in',
  'links: a friend gets the same run',
  'links: damaged and truncated links',
  'links: every lesson has the digest',
  'search: the smallest run from the start',
  'hosts: a new version keeps',
  'workshop: every assignment has the digest',
];

/** The short pass, by parts of names. These need no chunks, pre-rendered pages, service worker or policy, and make few visits. */
const BRIEF = [
  'the map leads to it and back, and its link replays',
  'guidance: the keyboard alone leads through a story',
  'keyboard: dialogs keep the focus inside',
  'links: the command line has the same digest',
  'phone: menus open by touch',
  'story: the keys of a clicker drive it in Chinese',
  'languages: home is Chinese',
  'access: home, en, light',
];

/** The longest that one test may take: a lesson with three stories, on a busy machine. */
const TEST_MS_MAX = 300_000;

/** How many failed tests are tried again. */
const AGAIN_MAX = 5;

/** The browsers that were needed so far, by the functions that launch them. */
const browsers = new Map();

async function main() {
  const { values, positionals } = parseArgs({ options: { brief: { type: 'boolean' } }, allowPositionals: true });
  const site = await serve(resolve(process.env.NETSPLIT_DIST ?? join(ROOT, 'dist')));
  await rm(PICTURES, { recursive: true, force: true });
  const named = await wanted(positionals);
  const tests = named.filter(({ isBrief }) => isBrief || !values.brief);
  const leftOut = named.length - tests.length;
  const count = { passed: 0, failed: 0, skipped: 0 };
  const again = [];
  const started = performance.now();
  const worker = async () => {
    for (let test = tests.shift(); test; test = tests.shift()) {
      const outcome = await attempt(test, site.address);
      if (outcome === 'failed') again.push(test);
      else count[outcome] += 1;
    }
  };
  await Promise.all(Array.from({ length: Math.min(2, availableParallelism()) }, worker));
  const late = await alone(again, site.address);
  count.passed += late.length;
  count.failed += again.length - late.length;
  for (const browser of browsers.values()) await (await browser).close();
  site.close();
  console.log(`\n${seconds(performance.now() - started)} in all`);
  for (const name of late) console.log(`passed only when it ran alone: ${name}`);
  if (values.brief) console.log(`--brief left out ${leftOut} of ${named.length} tests.`);
  console.log(`${count.passed} passed, ${count.failed} failed${count.skipped > 0 ? `, ${count.skipped} skipped` : ''}`);
  process.exitCode = count.failed > 0 || count.passed === 0 ? 1 : 0;
}

/** The names of those tests that pass when nothing runs beside them; many failures are no accident. */
async function alone(tests, address) {
  const late = [];
  if (tests.length > AGAIN_MAX) return late;
  for (const test of tests) {
    if ((await attempt(test, address)) === 'passed') late.push(test.name);
  }
  return late;
}

/** Every test, or those whose names have one of the words. */
async function wanted(words) {
  const topics = await Promise.all(TOPICS.map((topic) => import(`./${topic}.mjs`)));
  const all = topics.flatMap((topic, k) =>
    Object.entries(topic.default).map(([name, run]) => ({ name: `${TOPICS[k]}: ${name}`, run })),
  );
  const named = (part) => {
    const found = all.filter(({ name }) => name.includes(part));
    if (found.length === 0) throw new Error(`No test is named "${part}".`);
    return found;
  };
  for (const test of BRIEF.flatMap(named)) test.isBrief = true;
  const again = IN_FIREFOX.flatMap(named).map(({ name, run }) => ({ name: `Firefox: ${name}`, run, start: launchFirefox }));
  return [...all, ...again].filter(({ name }) => words.length === 0 || words.some((word) => name.includes(word)));
}

/** Runs one test, and says what came of it: `passed`, `failed` or `skipped`. */
async function attempt({ name, run, start = launch }, address) {
  try {
    if (!browsers.has(start)) browsers.set(start, start());
  } catch (error) {
    if (error instanceof Lacking) return skipped(name, error);
    throw error;
  }
  const visits = new Visits(await browsers.get(start), address);
  const started = performance.now();
  let problem = null;
  try {
    await within(TEST_MS_MAX, run(visits));
    if (visits.problems.length > 0) problem = `It was not silent:\n${visits.problems.join('\n')}`;
  } catch (error) {
    if (error instanceof Lacking && visits.problems.length === 0) {
      await visits.close();
      return skipped(name, error);
    }
    problem = [error.stack ?? String(error), ...visits.problems].join('\n');
  }
  const took = seconds(performance.now() - started);
  console.log(`${problem ? 'FAILED' : 'ok    '} ${took.padStart(7)}  ${name}`);
  if (problem) {
    console.log(problem.replaceAll(/^/gm, '    '));
    await mkdir(PICTURES, { recursive: true });
    await visits.picture(PICTURES, name);
  }
  await visits.close();
  return problem ? 'failed' : 'passed';
}

function skipped(name, { message }) {
  console.log(`${'skipped'.padEnd(14)}  ${name}\n    ${message}`);
  return 'skipped';
}

function within(most_ms, work) {
  let timer;
  const late = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`It took longer than ${seconds(most_ms)}.`)), most_ms);
  });
  return Promise.race([work, late]).finally(() => clearTimeout(timer));
}

function seconds(ms) {
  return `${(ms / 1000).toFixed(1)} s`;
}

await main();
