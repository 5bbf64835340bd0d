// Helpers that act as a teacher or a student, for the tests of courses, grading and SCORM packages.

import { mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Lesson } from './lesson.mjs';

/**
 * The course editor, once it can make a package.
 * @param {import('./browser.mjs').Visits} visits
 */
export async function teacher(visits, query = '', options = {}) {
  const { page } = await visits.visit({ path: `#/teach?${query || 'l=&v=1'}`, ...options });
  await page.locator(query ? '[data-role=package]' : '[data-role=title]').waitFor();
  return page;
}

/**
 * The view Grade, once it can grade.
 * @param {import('./browser.mjs').Visits} visits
 */
export async function grader(visits, query = '', options = {}) {
  const { page } = await visits.visit({ path: `#/teach/grade?${query}`, ...options });
  await page.locator('[data-role=grading]').waitFor();
  return page;
}

/**
 * @param {import('playwright-core').Page} page
 * @param {'courses' | 'quizzes' | 'grade'} view
 */
export async function toView(page, view) {
  await page.evaluate((view) => (location.hash = `#/teach/${view}`), view);
  await page.locator(`.teach__nav [aria-current][href$=${view}]`).waitFor();
}

/**
 * Presses an item in the menu of a row of My courses.
 * @param {import('playwright-core').Page} page
 * @param {string} name
 * @param {string} item
 */
export async function fromRowMenu(page, name, item) {
  await page.getByLabel(`More for “${name}”`).click();
  await page.getByRole('button', { name: item, exact: true }).click();
}

/**
 * Loads the site anew at this hash, in a browser that has kept nothing but `stored`. It is cheaper than a visit.
 * @param {import('playwright-core').Page} page
 * @param {string} hash
 */
export async function afresh(page, hash, stored = {}) {
  await page.evaluate((stored) => (localStorage.clear(), sessionStorage.clear(), void Object.assign(localStorage, stored)), stored);
  await new Lesson(page, page.context()).reopen(hash);
}

/** Presses a button; gives the bytes that the browser saves. */
export async function saved(page, role) {
  const [download] = await Promise.all([page.waitForEvent('download', { timeout: 60_000 }), page.locator(`[data-role=${role}]`).click()]);
  return readFile(await download.path());
}

/** Writes a file into a folder of its own; gives its path. */
export async function written(name, content) {
  const path = join(await mkdtemp(join(tmpdir(), 'netsplit-')), name);
  await writeFile(path, content);
  return path;
}

/** Solves Raft's task "two-terms". */
export async function solve(lesson) {
  const leader = await lesson.toLeader();
  await lesson.menu(leader.id, 'Crash');
  await lesson.play();
  await lesson.page.evaluate(() => globalThis.fastForward(() => document.body.textContent.includes('Task solved:'), 60_000));
  await lesson.page.locator('main').getByText('Task solved:').first().waitFor();
  await lesson.pause();
}
