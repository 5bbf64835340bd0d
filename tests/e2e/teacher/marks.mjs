// The page grades platforms' downloads as the command line does, and asks where it is unsure.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { findings } from '../site/access.mjs';
import { grader, saved, toView, written } from '../support/classroom.mjs';
import { printed } from '../support/cli.mjs';

const caseOf = (name) => fileURLToPath(new URL(`../../it/cli_grade/cases/${name}`, import.meta.url));
const MOODLE = (await readFile(caseOf('moodle/course-link.txt'), 'utf8')).trim().split('?')[1];
const ONE_TASK = 'l=raft:two-terms&v=1';

/** Grades a file by itself on the page, and waits for the account. */
async function grade(page, file) {
  await (await page.$('[data-role=clear-given]'))?.click();
  await page.locator('[data-role=account]').waitFor({ state: 'detached' });
  await page.locator('[data-role=files]').setInputFiles(file);
  await page.locator('[data-role=account]').waitFor();
}

async function checkFormats(page, course, files) {
  for (const file of files.map(caseOf)) {
    await grade(page, file);
    assert.equal(String(await saved(page, 'save-marks')), printed('grade', file, '--course', course, '--marks').stdout, file);
  }
}

export default {
  async "Moodle's formats give the marks of the command line, and a gradebook is filled only when its students and its maximum are clear"(visits) {
    const page = await grader(visits, MOODLE);
    await checkFormats(page, MOODLE, ['moodle/scorm-interactions.xlsx', 'moodle/hw1-worksheet.csv']);
    // A quiz's report only names its attachments, so marks are withheld until the teacher settles that.
    for (const file of ['moodle/quiz-responses.ods', 'moodle/quiz-responses.json'].map(caseOf)) {
      await grade(page, file);
      const settled = page.locator('[data-role=unread] input');
      await page.locator('[data-role=doubts]').waitFor();
      await settled.check();
      await page.locator('[data-role=doubts]').waitFor({ state: 'detached' });
      const marks = printed('grade', file, '--course', MOODLE, '--marks', '--ignore-unread').stdout;
      assert.equal(String(await saved(page, 'save-marks')), marks, file);
      await settled.uncheck();
    }

    const choose = (name) => page.locator('[data-role=gradebook]').setInputFiles(caseOf(`moodle/${name}`));
    const filled = (download, book, ...more) => printed('grade', caseOf(`moodle/${download}`), '--course', MOODLE, '--into', caseOf(`moodle/${book}`), ...more).stdout;
    await grade(page, caseOf('moodle/group-swap.zip'));
    await choose('gradebook.csv');
    await page.locator('[data-role=doubts]').waitFor();
    assert.equal(await page.locator('[data-role=save-marks], [data-role=save-gradebook], [data-role=marks]').count(), 0);
    await choose('group-swap-worksheet.csv');
    assert.equal(String(await saved(page, 'save-gradebook')), filled('group-swap.zip', 'group-swap-worksheet.csv'));

    await grade(page, caseOf('moodle/scorm-interactions.txt'));
    await page.locator('[data-role=cautions]', { hasText: 'the score 100' }).waitFor();
    await choose('gradebook.csv');
    await page.locator('[data-role=column]').selectOption({ index: 12 });
    await page.locator('[data-role=scale]', { hasText: 'Enter the maximum' }).waitFor();
    assert.ok(await page.locator('[data-role=save-gradebook]').isDisabled());
    await page.locator('[data-role=maximum]').fill('100');
    assert.equal(String(await saved(page, 'save-gradebook')), filled('scorm-interactions.txt', 'gradebook.csv', '--column', '12', '--max', '100'));
    // axe counts a button that is scrolled half under the bar as too small.
    await page.evaluate(() => scrollTo(0, 0));
    assert.deepEqual(await findings(page), []);
  },

  async 'other formats give those marks too, decomposed names match, and a gradebook keeps its bytes and its excuses'(visits) {
    const page = await grader(visits, ONE_TASK);
    await checkFormats(page, ONE_TASK, ['public/2e/form.csv', 'public/4c/hw.mbox', 'public/7g/a.xls']);
    await checkFormats(page, ONE_TASK, ['quirks/thunderbird-mixed.mbox', 'quirks/header-like.zip', 'quirks/comment.ods']);

    const book = (grade) => Buffer.from(`name,student id,grade\r\n"Zoë Müller",s101,${grade}\r\nBo Sample,s102,EX\r\n`, 'latin1');
    await grade(page, ['quirks/mac-names.zip', 'quirks/count.xlsx'].map(caseOf));
    await page.getByText('count.xlsx: skipped').waitFor();
    await page.locator('[data-role=gradebook]').setInputFiles(await written('book.csv', book('')));
    await page.getByText('book.csv: it is not UTF-8').waitFor();
    await page.fill('[data-role=maximum]', '1');
    await page.locator('[data-role=scale]', { hasText: '"EX" stays' }).waitFor();
    assert.deepEqual(await saved(page, 'save-gradebook'), book('1.00'));
    assert.deepEqual(await findings(page, '[data-role=filling]'), []);
  },

  async 'open submissions withhold marks until they are answered, one by one or all whose ID is exact'(visits) {
    const [one, other] = (await readFile(caseOf('public/7e/l.csv'), 'utf8')).match(/https\S+/g);
    const page = await grader(visits, ONE_TASK);
    const names = ['Lea Okafor (412394)', 'Kit (500001)', 'Bill (500002)', 'Pat Guest', 'Pepe'];
    const lines = names.map((name) => `${name},raft/two-terms,${one}\n`).join('');
    const roster = 'Name,Student ID\nJose Garcia,598000\nLea Okafor,412349\nWingyan Lau,500001\nWilliam Hart,500002\nXavier Roe,700000\n';
    const totals = async () => (await page.locator('.marks__total').allTextContents()).join();
    const card = (name) => page.locator('[data-role=open-submission]', { hasText: `“${name}` });
    // Pasted lines count although files are chosen next.
    await page.fill('[data-role=grading] textarea', `José García,raft/two-terms,${other}`);
    await grade(page, await written('lines.txt', lines));
    await page.locator('[data-role=roster]').setInputFiles(await written('class.csv', roster));
    await page.getByRole('heading', { name: 'Whose work is this? (5)' }).waitFor();
    assert.equal(await totals(), '1,,,,');
    assert.deepEqual(await findings(page, '[data-role=open]'), []);

    await page.click('[data-role=accept-exact]');
    await card('Lea').getByRole('button', { name: 'Lea Okafor (412349)' }).click();
    await card('Pat').locator('[data-role=not-in-class]').click();
    await card('Pepe').locator('[data-role=not-in-class]').dispatchEvent('click', { detail: 2 });
    assert.equal(await totals(), '1,1,1,1,1,');
    await card('Pepe').locator('select').selectOption('Xavier Roe (700000)');
    await page.click('[data-role=give-to]');
    await page.locator('[data-role=open]').waitFor({ state: 'detached' });
    assert.equal(await totals(), '1,1,1,1,1,1');

    for (const view of ['courses', 'grade']) await toView(page, view);
    await page.getByText('Do without class.csv').waitFor();
    assert.equal(await totals(), '1,1,1,1,1,1');
    await page.getByText('Your answers: 5').click();
    await page.getByRole('button', { name: /^Undo: .*Lea Okafor/ }).click();
    await card('Lea').waitFor();
    await grade(page, await written('lines.txt', lines));
    assert.equal(await page.locator('[data-role=drop-list], [data-role=answers]').count(), 0, 'clearing forgets the choices');

    await grade(page, await written('cut.txt', `Ada,raft/two-terms,${one}\nBo,raft/two-terms,${other.slice(0, -9)}\n`));
    await page.locator('[data-role=doubts]', { hasText: 'Bo: the link is damaged' }).waitFor();
    assert.equal(await totals(), '1,');
    await page.getByLabel('Give the marks without what could not be read').check();
    await page.locator('[data-role=cautions]', { hasText: 'Bo: the link is damaged' }).waitFor();
    assert.equal(await totals(), '1,0');
  },

  async 'the teacher settles what is not clear: whose a shared run is, and the columns, from a list or by a roster'(visits) {
    const [one, other] = (await readFile(caseOf('public/7e/l.csv'), 'utf8')).match(/https\S+/g);
    const form = await written('form.csv', `Name,Answer,Vihje\nAda,${other},${one}\nBo,,${one}\nCy,,${one}\n`);
    const page = await grader(visits, ONE_TASK);
    await grade(page, form);
    await page.locator('[data-role=doubts]', { hasText: 'may be part of the question' }).waitFor();
    await page.locator('[data-role=shared-runs]').selectOption({ index: 1 });
    const { stdout } = printed('grade', form, '--course', ONE_TASK, '--marks', '--ignore-shared-runs');
    assert.equal(String(await saved(page, 'save-marks')), stdout);

    const namesakes = await written('form.csv', `Name,Code,Answer\nSam,a7001,${one}\nSam,a7002,${other}\n`);
    const names = async () => (await page.locator('[data-role=marks]').waitFor(), page.locator('[data-role=marks] tbody th').allTextContents());
    await grade(page, namesakes);
    await page.locator('[data-role=id-column]').selectOption('Code');
    assert.deepEqual(await findings(page), []);
    await page.locator('[data-role=use-columns]').click();
    assert.deepEqual(await names(), ['Sam (a7001)', 'Sam (a7002)']);
    await grade(page, namesakes);
    await page.locator('[data-role=roster]').setInputFiles(await written('class.csv', 'Sam,a7001\nSam,a7002\nTom,a7003\n'));
    await page.locator('[data-role=drop-list]').waitFor();
    await page.locator('[data-role=roster]').setInputFiles(await written('class.pdf', '%PDF-1.4'));
    await page.getByRole('alert').filter({ hasText: 'class.pdf' }).waitFor();
    assert.equal(await page.textContent('[data-role=drop-list]'), 'Do without class.csv');
    assert.deepEqual(await names(), ['Sam (a7001)', 'Sam (a7002)', 'Tom']);
  },
};
