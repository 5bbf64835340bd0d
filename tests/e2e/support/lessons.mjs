// The lessons, as the command line lists them.

import assert from 'node:assert/strict';
import { netsplit } from './cli.mjs';
import { tagged } from '../runner/tags.mjs';

/** Each has `id`, `stories` (of `cards` and `zones`) and `rules` (of `id` and `needed`): see src/cli/json.rs. */
export const LESSONS = netsplit('lessons').json.lessons;

for (const { id, stories, rules } of LESSONS) {
  assert.ok(stories && rules, 'The command line is older than these tests: `cargo build --bin netsplit` renews it.');
  assert.ok(stories.length > 0 && stories.every(({ cards }) => cards.length > 1), `${id} lacks a story of several cards.`);
}

/**
 * The tests that `testsOf(lesson)` gives for each lesson. They get the lesson's name and tag, and `tags` besides their own.
 */
export function forEachLesson(tags, testsOf) {
  const ofLesson = (lesson) =>
    Object.entries(testsOf(lesson)).map(([name, test]) => [
      `${lesson.id}: ${name}`,
      tagged([`lesson:${lesson.id}`, ...tags, ...(test.tags ?? [])], test),
    ]);
  return Object.fromEntries(LESSONS.flatMap(ofLesson));
}
