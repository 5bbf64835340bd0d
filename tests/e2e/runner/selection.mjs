// The runner's choice of tests: nothing is left out unnoticed.

import assert from 'node:assert/strict';
import { attemptAll, summary } from './attempts.mjs';
import { select, testsOf, topicsIn } from './select.mjs';
import { tagged } from './tags.mjs';
import { commandFor } from './turns.mjs';

const test = (...tags) => tagged(tags, () => {});

const ALL = testsOf('t', {
  plain: test(),
  short: test('brief', 'firefox'),
  'a story': test('lesson:a'),
  'a deep': test('lesson:a', 'thorough', 'firefox-only'),
  'a sample': test('lesson:a', 'sample'),
  'b story': test('lesson:b'),
  'b sample': test('lesson:b', 'sample'),
  'b deep': test('lesson:b', 'thorough', 'repetition'),
});

const chosen = (wish) => select(ALL, wish, ['a']).map(({ name }) => name);

export default {
  'tags, lessons and words choose tests, and the long ones come first'() {
    assert.deepEqual(chosen({}), ['Firefox: t: short', 't: a story', 'Firefox: t: a deep', 't: b story', 't: b sample', 't: plain', 't: short']);
    assert.deepEqual(chosen({ tags: ['brief'] }), ['t: short']);
    assert.deepEqual(chosen({ tags: ['firefox'] }), ['Firefox: t: short', 'Firefox: t: a deep']);
    assert.deepEqual(chosen({ lessons: ['b'] }), ['t: b story', 't: b sample']);
    assert.deepEqual(chosen({ lessons: ['b'], isThorough: true }), ['t: b story', 't: b deep']);
    assert.deepEqual(chosen({ words: ['plain', 'b st'] }), ['t: b story', 't: plain']);
  },

  'out of its turn a lesson gets one visit, Firefox only its digests and a repetition its sample, and every test of a feature still runs'() {
    const ofB = (inFull) => select(ALL, { lessons: ['b'], inFull }, ['b']).map(({ name }) => name);
    assert.deepEqual([ofB('b'), ofB('b,screens')], [['t: b story', 't: b sample'], ['t: b story', 't: b deep']]);
    const all = testsOf('t', {
      feature: test('firefox'),
      digest: test('firefox-only', 'digests'),
      ...Object.fromEntries(['raft', 'b'].flatMap((id) => [[id, test(`lesson:${id}`)], [`${id} visit`, test(`lesson:${id}`, 'visit')]])),
    });
    const inTurn = (inFull) => select(all, { inFull }).map(({ name }) => name.replace('t: ', '')).sort();
    assert.deepEqual(inTurn('workshop'), ['Firefox: digest', 'b visit', 'feature', 'raft']);
    assert.deepEqual(inTurn('b, browsers'), ['Firefox: digest', 'Firefox: feature', 'b', 'feature', 'raft']);
    assert.deepEqual(inTurn(undefined), inTurn('b,browsers'));
    assert.equal(commandFor("t: it's", 'b'), `NETSPLIT_IN_FULL='b' node tests/e2e/run.mjs 't: it'\\''s'`);
  },

  'an unknown tag, lesson or word, and a choice of nothing, are errors'() {
    assert.throws(() => testsOf('t', { one: test('breif') }), /unknown tag breif/);
    assert.throws(() => chosen({ tags: ['breif'] }), /No test has the tag breif/);
    assert.throws(() => chosen({ lessons: ['c'] }), /No test has the tag lesson:c/);
    assert.throws(() => select(ALL, {}, ['gone']), /No test has the tag lesson:gone/);
    assert.throws(() => chosen({ words: ['plain', 'gone'] }), /"gone" selects no test/);
    assert.throws(() => chosen({ tags: ['firefox'], lessons: ['a', 'b'] }), /"b" selects no test/);
    assert.throws(() => chosen({ tags: ['brief', 'firefox'] }), /select no test/);
  },

  async 'a failed test is run once more, alone and last, and is named as flaky or as failed'() {
    const ends = { flaky: ['failed', 'passed'], broken: ['failed', 'failed'], sound: ['passed'], lacking: ['skipped'] };
    const begun = [];
    let running = 0;
    const ended = await attemptAll(Object.keys(ends).map((name) => ({ name })), 2, async ({ name }) => {
      begun.push([name, ++running]);
      await null;
      running--;
      return ends[name].shift();
    });
    assert.deepEqual(begun.slice(4), [['flaky', 1], ['broken', 1]]);
    assert.deepEqual(summary(ended), ['Flaky: flaky', 'Failed twice: broken', '2 passed, 1 failed, 1 skipped']);
    assert.equal(summary(ended, new Map([['broken', 'Timeout\n    at a.mjs:3']]))[1], 'Failed twice: broken (Timeout at a.mjs:3)');
  },

  'a file that nothing runs, two topics of one name, and a topic without tests are errors'() {
    const sources = {
      'site/topic.mjs': "import { help } from '../support/helper.mjs';\nexport default {};",
      'support/helper.mjs': 'export function help() {}',
      'program.mjs': '// node tests/e2e/program.mjs',
    };
    assert.deepEqual(topicsIn(sources), ['site/topic.mjs']);
    assert.throws(() => topicsIn({ ...sources, 'lesson/topic.mjs': 'export default {};' }), /Two topics are called topic/);
    assert.throws(() => topicsIn({ ...sources, 'site/helper.mjs': 'export const tests = {};' }), /Nothing runs site\/helper\.mjs/);
    assert.throws(() => testsOf('topic', {}), /has no test/);
  },
};
