// Which tests there are, and which of them run. A file, tag or word that leads to no test is an error.

import { readFile, readdir } from 'node:fs/promises';
import { posix, sep } from 'node:path';
import { TAGS } from './tags.mjs';
import { OTHER_BROWSERS, OTHER_SCREENS, isInFull } from './turns.mjs';

/** The lessons that always get the thorough set. `cargo xtask sweep` gives it to all. */
const THOROUGH = ['raft'];

/** The tags with which a test starts early. Most tests of a lesson are longer than the others. */
const isLong = (tag) => tag === 'slow' || tag === 'firefox' || tag.startsWith('lesson:');

/** A topic's name is that of its file, without the folder. */
const nameOf = (file) => posix.parse(file).name;

/**
 * The topics among `sources`, which maps the paths of files below tests/e2e to their text. A topic has a default export. Every other
 * file is imported by one, or is a program whose comment shows its command.
 */
export function topicsIn(sources) {
  const files = Object.keys(sources).sort();
  const isTopic = (file) => /^export default /m.test(sources[file]);
  const isProgram = (file) => sources[file].includes(`node tests/e2e/${file}`);
  const importsOf = (file) => [...sources[file].matchAll(/ from '(\.[^']+)';/g)].map(([, path]) => posix.join(posix.dirname(file), path));
  const imported = new Set(files.flatMap(importsOf));
  const idle = files.filter((file) => !isTopic(file) && !isProgram(file) && !imported.has(file));
  if (idle.length > 0) throw new Error(`Nothing runs ${idle.join(', ')}. A topic gives its tests with \`export default\`.`);
  const topics = files.filter(isTopic);
  const twin = topics.find((file) => topics.some((other) => other !== file && nameOf(other) === nameOf(file)));
  if (twin) throw new Error(`Two topics are called ${nameOf(twin)}. Tests are chosen by that name, so rename one.`);
  return topics;
}

/** The tests of one topic, each with `name`, `run` and `tags`. Here the tag `firefox` marks the run in Firefox. */
export function testsOf(topic, exported) {
  if (Object.keys(exported).length === 0) throw new Error(`The topic ${topic} has no test.`);
  return Object.entries(exported).flatMap(([title, run]) => {
    const [name, given] = [`${topic}: ${title}`, run.tags ?? []];
    const unknown = given.find((tag) => !Object.hasOwn(TAGS, tag) && !tag.startsWith('lesson:'));
    if (unknown) throw new Error(`"${name}" has the unknown tag ${unknown}: see tests/e2e/runner/tags.mjs.`);
    const tags = given.filter((tag) => !tag.startsWith('firefox'));
    const inChromium = { name, run, tags };
    const inFirefox = { name: `Firefox: ${name}`, run, tags: [...tags.filter((tag) => tag !== 'brief'), 'firefox'] };
    if (given.includes('firefox-only')) return [inFirefox];
    return given.includes('firefox') ? [inChromium, inFirefox] : [inChromium];
  });
}

/** Every test of every topic below tests/e2e. */
export async function allTests() {
  const at = (file) => new URL(`../${file}`, import.meta.url);
  const paths = (await readdir(at('.'), { recursive: true })).map((path) => path.replaceAll(sep, '/'));
  const files = paths.filter((file) => /\.[cm]?js$/.test(file));
  const sources = await Promise.all(files.map(async (file) => [file, await readFile(at(file), 'utf8')]));
  // One at a time: Node 26 can end an import too early if another one is awaiting a module that both need.
  const ofTopic = async (file) => testsOf(nameOf(file), (await import(at(file))).default);
  return (await Array.fromAsync(topicsIn(Object.fromEntries(sources)), ofTopic)).flat();
}

/** Whether a test runs when the lessons and parts of `inFull` have their turn. A test of a feature always does. */
function hasTurn({ tags }, inFull) {
  if (tags.includes('firefox') && !tags.includes('digests') && !isInFull(OTHER_BROWSERS, inFull)) return false;
  const lesson = tags.find((tag) => tag.startsWith('lesson:'))?.slice('lesson:'.length);
  return lesson === undefined || isInFull(lesson, inFull) !== tags.includes('visit');
}

/**
 * The tests to run, the long ones first. They have all of `tags`, are of one of `lessons`, and have one of `words` in
 * their names; an empty list leaves nothing out. With `isThorough` every lesson gets the thorough set. `inFull` is the
 * value of NETSPLIT_IN_FULL.
 */
export function select(all, { tags = [], lessons = [], words = [], isThorough = false, inFull = 'all' }, thorough = THOROUGH) {
  const known = new Set(all.flatMap((test) => test.tags));
  const named = [...lessons, ...thorough];
  const unknown = [...tags, ...named.map((id) => `lesson:${id}`)].find((tag) => !known.has(tag));
  if (unknown) throw new Error(`No test has the tag ${unknown}. There are: ${[...known].sort().join(', ')}.`);

  const isOf = (test, id) => test.tags.includes(`lesson:${id}`);
  const isNamed = (test, word) => test.name.includes(word);
  const isInDepth = (test) => isThorough || thorough.some((id) => isOf(test, id));
  const repeats = isThorough || isInFull(OTHER_SCREENS, inFull);
  const tests = all
    .filter((test) => hasTurn(test, inFull))
    .filter((test) => isInDepth(test) || !test.tags.includes('thorough'))
    .filter((test) => repeats || !test.tags.includes('repetition'))
    .filter((test) => !(repeats && isInDepth(test) && test.tags.includes('sample')))
    .filter((test) => tags.every((tag) => test.tags.includes(tag)))
    .filter((test) => lessons.length === 0 || lessons.some((id) => isOf(test, id)))
    .filter((test) => words.length === 0 || words.some((word) => isNamed(test, word)));

  const inVain = words.find((word) => !tests.some((test) => isNamed(test, word))) ?? lessons.find((id) => !tests.some((test) => isOf(test, id)));
  if (inVain !== undefined) throw new Error(`"${inVain}" selects no test.`);
  if (tests.length === 0) throw new Error('These options select no test.');
  return tests.toSorted((a, b) => b.tags.some(isLong) - a.tags.some(isLong));
}
