// A graded quiz, from setting it to its marks. The right answers come from the command line. scorm.mjs tries it in a package.

import assert from 'node:assert/strict';
import { findings } from '../site/access.mjs';
import { LAPTOP } from '../support/browser.mjs';
import { afresh, saved, written } from '../support/classroom.mjs';
import { netsplit } from '../support/cli.mjs';

const hashOf = (address) => address.slice(address.indexOf('#'));

/** Waits for the question at this place of an attempt, and gives its id. */
async function shown(page, place) {
  await page.getByText(`Question ${place} of 10`).waitFor();
  return page.getAttribute('.practice', 'data-question');
}

/** Gives a function that answers a lesson's question at a place, rightly or not, goes on, and gives that question's id. */
export function answerer(lesson) {
  const all = netsplit('questions', lesson).json.questions;
  return async (page, place, isRight = true) => {
    const id = await shown(page, place);
    const { options, answer } = all.find((it) => it.id === id);
    const wrong = options.find((it) => !answer.includes(it.id)) ?? options[0];
    for (const option of isRight ? answer : [wrong.id]) await page.click(`[data-option="${option}"]`);
    await page.click('.practice__next');
    await page.locator('.practice__feedback').waitFor();
    await page.click('.practice__next');
    return id;
  };
}

export default {
  async 'a quiz is set, answered only once in two tabs, passed, edited, imported, and graded without its copy'(visits) {
    const { page } = await visits.visit({ ...LAPTOP, calm: true, path: '#/teach/quizzes' });
    const go = (hash) => page.evaluate((hash) => (location.hash = hash), hash);
    for (const lesson of ['raft', 'paxos']) await page.check(`[data-quiz=${lesson}]`);
    await page.click('[data-role=make-quiz]');
    const course = hashOf(await page.inputValue('[data-role=course-link]'));
    const query = course.split('?')[1];
    const begin = async (id) => {
      await go(course);
      await page.getByLabel('Your student ID').fill(id);
      await page.fill('[data-role=name]', 'Ada');
      await page.getByRole('button', { name: 'Begin' }).click();
    };
    await begin('s1');
    await page.click('[data-lesson=raft] [data-role=take-quiz]');
    const first = await shown(page, 1);
    assert.deepEqual(await findings(page), []);

    const other = await page.context().newPage();
    await other.goto(page.url());
    const answer = answerer('raft');
    assert.equal(await answer(other, 1, false), first);
    await other.close();
    await page.locator('[data-option]').first().click();
    await page.getByRole('alert').filter({ hasText: 'another tab' }).waitFor();
    await page.locator('[data-option]').first().click();
    await page.focus('.practice__title');
    for (const key of ['PageDown', 'Space', 'Enter', 'ArrowRight']) await page.keyboard.press(key);
    await page.locator('[data-option]').first().click();
    assert.equal(await page.locator('.practice__feedback').count(), 0, 'only Check answers');
    for (let place = 2; place <= 10; place++) await answer(page, place);
    await page.getByRole('heading', { name: '9 of 10 right' }).waitFor();
    await page.click('.practice__next');
    await page.click('.task--solved [data-role=hand-in]');
    const line = await page.inputValue('dialog[open] textarea');

    await go(`#/teach?${query}`);
    await page.click('[data-lesson=raft] [data-role=quiz] summary');
    await page.getByLabel('Granting a vote ·').uncheck();
    assert.ok(await page.isChecked('[data-role=accept-earlier]'));
    const edited = hashOf(await page.inputValue('[data-role=course-link]'));
    await go(edited);
    await page.locator('[data-lesson=raft] .task--solved [data-role=hand-in]').waitFor();

    await go(`#/tasks?${query}`);
    await page.locator('[data-role=export][href]').waitFor();
    const exported = await written('homework.json', await saved(page, 'export'));
    await page.evaluate(() => localStorage.clear());
    await begin('s1');
    await go(`#/tasks?${query}`);
    await page.setInputFiles('[data-role=import]', exported);
    await page.getByText(/\b1 of 1\b/).waitFor();

    await afresh(page, `#/teach/grade?${query}`);
    const lines = await written('lines.txt', `${line}\n${line.replace('Ada (s1)', 'Bo (s2)')}\n`);
    await page.locator('[data-role=grading] input[type=file]').first().setInputFiles(lines);
    const review = await page.getAttribute('.marks__point a', 'href');
    assert.deepEqual(await page.locator('.marks__total').allTextContents(), ['1', '0']);
    assert.deepEqual(netsplit('grade', lines, '--course', edited, '--marks').json.students.map((it) => it.total), [1, 0]);
    const fetched = await page.evaluate(() => performance.getEntriesByType('resource').map((it) => it.name).join(' '));
    assert.doesNotMatch(fetched, /raft-practice/, 'the thread has graded, and not the page');
    const again = await written('again.txt', `${line.replace('Ada (s1)', 'Ada L (s1)')}\n`);
    await page.locator('[data-role=grading] input[type=file]').first().setInputFiles(again);
    await page.locator('[data-role=one-student]').first().click();
    await page.locator('[data-role=doubts]').waitFor({ state: 'detached' });
    assert.deepEqual(await page.locator('.marks__total').allTextContents(), ['1', '0']);
    assert.ok(await page.evaluate(() => !globalThis.dispatchEvent(new Event('beforeunload', { cancelable: true }))), 'a reload asks first');
    await go(hashOf(review));
    assert.equal(await shown(page, 1), first);
    assert.equal(await page.textContent('.practice__feedback strong'), 'Not quite.');
  },
};
