// The end-to-end tests: the built site in a real browser, as visitors meet it.
//
//     node tests/e2e/run.mjs [--brief] [--thorough] [--lesson ID]... [--tag TAG]... [part of a test's name]...
//
// --tag runs only the tests with that tag of tags.mjs. --brief is --tag brief, for which trunk's development build is
// enough. --lesson runs only the tests of that lesson. --thorough gives every lesson the tests of thorough.mjs.
// NETSPLIT_DIST is the folder of the built site (dist), CHROME and FIREFOX the browsers (found on PATH),
// NETSPLIT_CLI the command line (target/debug/netsplit), which lists the lessons, and NETSPLIT_WORKERS how many tests
// run at once. NETSPLIT_IN_FULL leaves out the repetitions that it does not name: see turns.mjs.
// Pictures of failed tests go to test-results/.
// A test whose browser is missing is skipped, and says why. One that fails is run once more, alone, after the others: if it
// passes then, the last lines name it as flaky. The closing line counts.

import { mkdir, rm } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { attemptAll, summary } from './runner/attempts.mjs';
import { Visits, launch, launchFirefox } from './support/browser.mjs';
import { Lacking } from './runner/missing-program.mjs';
import { allTests, select } from './runner/select.mjs';
import { serve } from './support/server.mjs';
import { commandFor } from './runner/turns.mjs';

const ROOT = resolve(dirname(fileURLToPath(import.meta.url)), '../..');
const PICTURES = join(ROOT, 'test-results');

const OPTIONS = {
  brief: { type: 'boolean' },
  thorough: { type: 'boolean' },
  lesson: { type: 'string', multiple: true },
  tag: { type: 'string', multiple: true },
};

/** The longest that one test may take: a lesson with three stories, on a busy machine. */
const TEST_MS_MAX = 300_000;

/** How many tests run at once: one more than two cores, because a test often waits for a frame. */
const WORKERS = Number(process.env.NETSPLIT_WORKERS ?? Math.min(3, availableParallelism() + 1));

/** The browsers that were needed so far, by the functions that launch them. */
const browsers = new Map();

/** The milliseconds that the tests of each topic have taken. */
const spent = new Map();

/** Why each test last failed, by its name. */
const problems = new Map();

async function main() {
  const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
  const tags = [...(values.tag ?? []), ...(values.brief ? ['brief'] : [])];
  const inFull = process.env.NETSPLIT_IN_FULL;
  const tests = select(await allTests(), { tags, lessons: values.lesson, words: positionals, isThorough: values.thorough, inFull });
  const site = await serve(resolve(process.env.NETSPLIT_DIST ?? join(ROOT, 'dist')));
  await rm(PICTURES, { recursive: true, force: true });
  const started = performance.now();
  const ended = await attemptAll(tests, WORKERS, (test) => attempt(test, site.address));
  for (const browser of browsers.values()) await (await browser).close();
  site.close();
  const topics = [...spent].sort(([, a], [, b]) => b - a).map(([topic, ms]) => `${topic} ${seconds(ms)}`);
  console.log(`\nBy topic, with ${WORKERS} tests at once: ${topics.join(', ')}`);
  console.log(`\n${seconds(performance.now() - started)} in all`);
  if (values.brief) console.log(`--brief left out all but ${tests.length} tests.`);
  for (const name of ended.failed) console.log(`To repeat: ${commandFor(name)}${values.thorough ? ' --thorough' : ''}`);
  console.log(summary(ended, problems).join('\n'));
  process.exitCode = ended.failed.length > 0 || ended.passed.length + ended.flaky.length === 0 ? 1 : 0;
}

/** Runs one test, and says what came of it: `passed`, `failed` or `skipped`. */
async function attempt({ name, run, tags }, address) {
  const start = tags.includes('firefox') ? launchFirefox : launch;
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
  const [topic] = name.split(':');
  spent.set(topic, (spent.get(topic) ?? 0) + performance.now() - started);
  const took = seconds(performance.now() - started);
  console.log(`${problem ? 'FAILED' : 'ok    '} ${took.padStart(7)}  ${name}`);
  if (problem) {
    problems.set(name, problem);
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
