// A teacher's whole workflow: making a course, students' hand-ins, a platform's download, and marks in the gradebook.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { strToU8, zipSync } from 'fflate';
import { findings } from '../site/access.mjs';
import { AT_START } from '../support/browser.mjs';
import { afresh, fromRowMenu, grader, saved, solve, teacher, toView, written } from '../support/classroom.mjs';
import { netsplit, printed } from '../support/cli.mjs';

/** Moodle's grading worksheet. Each `#` stands for a grade that is to be filled in. */
const WORKSHEET = [
  'Identifier,Full name,Email address,Grade,Maximum Grade,Last modified (grade)',
  'Participant 7001,张三,s1@example.org,#,10.00,-',
  'Participant 7002,Bo Sample,s2@example.org,#,10.00,-',
  'Participant 7003,Cy Sample,s3@example.org,,10.00,-',
  '',
].join('\n');

const SOLVES_TWO_TERMS = '2.pxioiGMpSkwr4eBiYGBaA4QSDNyMvg_uaDEwMjBcZWzorAITAA';

const hashOf = (address) => address.slice(address.indexOf('#'));

/** Gives an ID on the page of a course. */
async function enrol(lesson, id) {
  await lesson.page.getByLabel('Your student ID').fill(id);
  await lesson.page.getByRole('button', { name: 'Begin' }).click();
  await lesson.page.locator('[data-id=two-terms]').waitFor();
}

async function madeCourse(page) {
  await page.locator('[data-choice=raft]').check();
  await page.locator('[data-role=tasks] [data-role=none]').click();
  for (const task of ['two-terms', 'no-leader']) await page.locator(`[data-choice=${task}]`).check();
  for (const role of ['own', 'hide']) await page.locator(`[data-role=${role}]`).check();
  return page.locator('[data-role=course-link]').inputValue();
}

export default {
  async 'a course that was handed out stays in My courses, beside its next version and a brief'(visits) {
    const page = await teacher(visits, 'b=brief-of-later:Tickets:&l=design&title=One&v=1');
    const names = () => page.locator('.my-courses li b').allTextContents();
    const press = (name, button) => page.getByRole('group', { name, exact: true }).getByText(button).click();
    assert.match(await page.locator('[data-role=left-out]').first().innerText(), /Tickets brief-of-later/);
    await page.locator('[data-role=course-link]').dispatchEvent('copy');
    await page.locator('[data-role=title]').fill('Two');
    await page.locator('[data-choice=tracing]').check();
    assert.equal(await page.getByRole('checkbox', { name: '(warm-up)' }).first().isChecked(), false);
    await toView(page, 'courses');
    assert.deepEqual(await names(), ['Two', 'One']);
    await fromRowMenu(page, 'Two', 'Rename');
    await page.getByLabel('New name').fill('<i>2');
    await page.keyboard.press('Enter');
    await page.locator('[data-role=row-menu] > :focus').waitFor();
    await press('<i>2', 'Edit');
    assert.equal(await page.locator('[data-role=title]').inputValue(), '<i>2');
    await page.goBack();
    await fromRowMenu(page, 'One', 'Make a copy');
    await fromRowMenu(page, 'One', 'Delete');
    assert.deepEqual(await names(), ['One (copy)', '<i>2']);
    await page.getByRole('button', { name: 'Undo' }).click();
    await page.evaluate(() => (location.hash = '#/design?write=1'));
    await page.locator('[name=title]').fill('Shop');
    await page.locator('[data-role=set]').click();
    await page.getByRole('link', { name: 'My courses' }).click();
    await page.getByRole('heading', { name: 'Briefs' }).waitFor();
    assert.deepEqual(await names(), ['One (copy)', '<i>2', 'One', 'Shop']);
    await press('One', 'Edit');
    await page.getByRole('checkbox', { name: 'Brief: Shop · 15 min' }).waitFor();
  },

  async 'a passed program belongs to the ID under which it was passed, and stays when own seeds are turned off'(visits) {
    const query = 'own=0a1b&py=election&l=&v=1';
    const student = await visits.visit({ path: `#/course?${query}` });
    const { page } = student;
    const solvedUnder = async (id) => {
      await page.getByRole('button', { name: 'Change' }).click();
      await page.fill('[data-role=id]', id);
      await page.getByRole('button', { name: 'Use this ID' }).click();
      await page.locator('[data-role=id-given]', { hasText: id }).waitFor();
      return page.locator('.task--solved[data-assignment=election]').count();
    };
    await page.fill('[data-role=id]', 's1');
    await page.getByRole('button', { name: 'Begin' }).click();
    await student.follow(`#/tasks?${query}`);
    // A program is imported unchecked, and a link of another version unread.
    const link = netsplit('run', 'retry', '--until', '1ms').json.link.replace(/.*run=\d+/, '99');
    const file = { netsplit: 'homework', version: 1, name: 'Ada', solved: { workshop: { election: link } } };
    await page.setInputFiles('[data-role=import]', await written('homework.json', JSON.stringify(file)));
    await page.locator('.task--solved[data-assignment=election]').waitFor({ state: 'attached' });
    await student.follow(`#/course?${query}`);
    assert.deepEqual([await solvedUnder('s2'), await solvedUnder('S1')], [0, 1]);
    await student.follow('#/course?was-own=0a1b&py=election&l=&v=3');
    await page.locator('[data-role=id-given]').waitFor({ state: 'detached' });
    await page.locator('.task--solved[data-assignment=election]').waitFor();
  },

  async 'one student solves, one copies and one hands in nothing: the marks are in the worksheet'(visits) {
    const office = await teacher(visits);
    const course = await madeCourse(office);
    assert.match(course, /#\/course\?own=\w{12}&hide=1&l=raft:two-terms,no-leader&v=1$/);

    const honest = await visits.visit({ ...AT_START, path: hashOf(course) });
    await enrol(honest, ' S1 ');
    await honest.page.getByRole('link', { name: /Open the lesson/ }).click();
    await solve(honest);
    await honest.tab('Reading').click();
    await honest.page.locator('#read-questions').waitFor();
    assert.equal(await honest.page.locator('.solutions').count(), 0);
    await honest.tab('Tasks').click();
    await honest.page.getByRole('link', { name: 'My homework' }).click();
    await honest.page.getByRole('link', { name: 'The course' }).click();
    await honest.page.getByRole('link', { name: 'Go to handing in' }).waitFor();
    await honest.page.getByRole('link', { name: 'My work' }).click();
    await honest.page.getByLabel('Your name').fill('张三');
    const file = await saved(honest.page, 'export');
    await honest.page.locator('[data-role=hand-in-all]').click();
    const lines = await honest.page.locator('dialog[open] textarea').inputValue();
    assert.match(lines, /^张三 \(S1\),raft\/two-terms,/);
    const [handIn] = await Promise.all([honest.page.waitForEvent('download'), honest.page.locator('[data-role=save-hand-in]').click()]);
    assert.equal(handIn.suggestedFilename(), 'netsplit-张三-S1.txt');
    const upload = await written(handIn.suggestedFilename(), await readFile(await handIn.path()));
    const [checked, unchecked] = [['--course', course], ['--ignore-seeds']].map((flags) => printed('grade', upload, '--marks', ...flags));
    assert.match(checked.stdout, /\n张三 \(S1\),s1,1,/);
    assert.match(unchecked.stdout, /\n张三 \(S1\),s1,1,/);

    const copier = honest;
    await copier.revisit(hashOf(course));
    await enrol(copier, 's2');
    await copier.page.getByRole('link', { name: 'My homework' }).click();
    await copier.page.locator('[data-role=import]').setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer: file });
    await copier.page.getByText('with one of your seeds: 1').waitFor();
    assert.equal(await copier.page.locator('.task--solved').count(), 0);

    const text = (lines) => strToU8(`<p>${lines.replace(/https?:\S+/g, '<a href="$&">$&</a>')}</p>`);
    const download = await written('submissions.zip', zipSync({
      '张三_7001_assignsubmission_onlinetext/onlinetext.html': text(lines),
      'Bo Sample_7002_assignsubmission_onlinetext/onlinetext.html': text(lines.replace('张三', 'Bo Sample')),
    }));
    const worksheet = await written('worksheet.csv', WORKSHEET.replaceAll('#', ''));
    const expected = WORKSHEET.replace('#', '5.00').replace('#', '0.00');
    assert.equal(printed('grade', download, '--course', course, '--into', worksheet, '--same-student', 'bo-sample-7002-s1=7002:copied').stdout, expected);

    // The teacher grades on another computer.
    const { page } = copier;
    await afresh(page, '#/teach/courses');
    await toView(office, 'courses');
    await page.locator('[data-role=restore]').setInputFiles(await written('courses.json', await saved(office, 'save-courses')));
    await page.getByText('Added: 1').waitFor();
    await toView(page, 'grade');
    await page.locator('[data-role=files]').setInputFiles(download);
    await page.locator('[data-role=no-course]').waitFor();
    assert.equal(await page.locator('[data-role=marks]').count(), 0, 'own seeds need the course');
    await page.locator('[data-role=no-course] input').check();
    await page.locator('[data-role=marks], [data-role=open]').first().waitFor();
    await page.getByLabel('The course to grade').selectOption({ index: 1 });
    await page.locator('[data-role=no-course]').waitFor({ state: 'detached' });
    // The hand-ins and their course outlast a look at another view.
    for (const view of ['courses', 'grade']) await toView(page, view);
    await page.locator('[data-role=gradebook]').setInputFiles(worksheet);
    await page.getByText('That student handed in the same run.').waitFor();
    await page.getByRole('button', { name: 'Bo Sample (s2@example.org)' }).click();
    await page.getByRole('button', { name: 'Copied: no points' }).click();
    await page.getByText('Handed in nothing: Cy Sample').waitFor();
    assert.equal(String(await saved(page, 'save-gradebook')), expected);
    assert.match(String(await saved(page, 'save-marks')), /^\ufeffname,id,.*\nBo Sample,7002,0,,0,.*same run as 张三.*\nCy Sample,7003,,,0,nothing/);
    assert.match(await page.locator('[data-task="raft/two-terms"]').innerText(), /1 \/ 3/);
    const names = page.locator('[data-role=marks] tbody th');
    await page.locator('[data-role=marks]').getByRole('button', { name: 'Total' }).click();
    assert.deepEqual(await names.allTextContents(), ['张三', 'Bo Sample', 'Cy Sample']);
    assert.equal(await page.locator('.marks__point a').getAttribute('href'), lines.split(',').at(-1));
    // axe counts a button that is scrolled half under the bar as too small.
    await page.evaluate(() => scrollTo(0, 0));
    assert.deepEqual(await findings(page), []);
  },

  async 'late work adds to the marks, and work for another week names its course'(visits) {
    const [one, two] = ['l=raft:two-terms&title=Week%201&v=1', 'l=raft:no-leader&title=Week%202&v=1'];
    const page = await grader(visits, two);
    await page.evaluate((one) => localStorage.setItem('netsplit.my-courses.0', one), one);
    const names = () => page.locator('[data-role=marks] tbody th').allTextContents();
    const choose = async (name, count) => {
      const buffer = Buffer.from(`${name},raft/two-terms,https://example.org/#/lesson/raft?run=${SOLVES_TWO_TERMS}\n`);
      await page.locator('[data-role=files]').setInputFiles({ name: 'hand-in.txt', mimeType: 'text/plain', buffer });
      await page.getByText(`${count} of ${count} graded`).waitFor();
    };
    await choose('Ada', 1);
    await page.locator('[data-role=marks]').getByText('tasks that this course does not set: raft/two-terms').waitFor();
    await page.getByRole('button', { name: 'Grade with “Week 1”' }).click();
    await page.locator('[data-role=other-course]').waitFor({ state: 'detached' });
    await page.locator('[data-role=roster]').setInputFiles(await written('roster.csv', 'Name,Student ID\nAda,1\nBo,2\nCy,3\n'));
    await page.getByText('Handed in nothing: Bo; Cy').waitFor();
    for (const name of ['Bo', 'Bo']) await choose(name, 2);
    await page.getByText('Handed in nothing: Cy').waitFor();
    assert.equal(await page.locator('[data-role=given] li').count(), 2);
    await page.getByLabel('Leave out hand-in.txt', { exact: true }).click();
    await page.getByText('Handed in nothing: Ada; Cy').waitFor();
    await page.locator('[data-role=clear-given]').click();
    await choose('Di', 1);
    assert.deepEqual(await names(), ['Di']);
  },

  async 'a course sets an assignment, and the page grades its programs as the command line does'(visits) {
    const page = await teacher(visits);
    await page.locator('input[data-assignment=exactly-once]').check();
    const course = await page.locator('[data-role=course-link]').inputValue();
    assert.match(course, /#\/course\?py=exactly-once&l=&v=1$/);
    const program = (file) => readFile(new URL(`../../../crates/workshop/${file}.py`, import.meta.url));
    const download = await written('submissions.zip', zipSync({
      'Ada_7001_assignsubmission_file/node.py': await program('tests/solutions/exactly-once/reference'),
      'Bo_7002_assignsubmission_file/node.py': await program('starters/exactly-once'),
    }));
    await page.getByRole('link', { name: 'Grade', exact: true }).click();
    await page.locator('[data-role=first-seed]').fill('100');
    await page.locator('[data-role=runs]').fill('20');
    // Without the course, nothing says what these files are for.
    const chooser = page.getByLabel('The course to grade');
    await chooser.selectOption({ index: 0 });
    await page.locator('[data-role=files]').setInputFiles(download);
    await page.getByText('it is not clear which assignment').first().waitFor();
    await chooser.selectOption({ index: 1 });
    await page.locator('[data-role=conditions]', { hasText: 'seeds 100..120' }).waitFor();
    assert.match(String(await saved(page, 'save-marks')), /^\ufeffname,id,workshop\/exactly-once,total,notes\nAda,7001,1,1,\nBo,7002,0,0,.*fails in run 1.*\n$/);
    await page.getByText('Every hand-in').click();
    const rows = printed('grade', download, '--course', course, '--seeds', '100..120').stdout;
    assert.equal(String(await saved(page, 'save-grades')), `\ufeff${rows}`);
    assert.ok(rows.includes(hashOf(await page.locator('[data-solved=false] a').getAttribute('href'))));
    // axe takes a field that is half scrolled under the bar for a small one.
    await page.evaluate(() => scrollTo(0, 0));
    assert.deepEqual(await findings(page), []);
    await page.goBack();
    await page.getByRole('link', { name: 'Open the course' }).click();
    // The page for teachers has links of the same name.
    await page.locator('.teach').waitFor({ state: 'detached' });
    const door = await page.getByRole('link', { name: 'Exactly once' }).getAttribute('href');
    assert.equal(door, '#/lesson/workshop?task=exactly-once&course=py=exactly-once&l=&v=1');
  },

  async 'a stored solution that is continued solves nothing, and a course with own seeds asks for the ID and refuses another seed'(visits) {
    const lesson = await visits.visit({ ...AT_START, path: '#/lesson/raft?show=task.two-terms' });
    await lesson.page.locator('.timeline__track[role=slider]').first().press('End');
    const { step } = await lesson.until({ step_min: 50 });
    await lesson.menu((await lesson.leader()).id, 'Crash');
    await lesson.skip(1000);
    await lesson.until({ step_min: step + 1 });
    await lesson.tab('Tasks').click();
    await lesson.page.locator('[data-id=two-terms]:not(.task--solved)').waitFor();
    assert.doesNotMatch(await lesson.page.evaluate(() => localStorage.getItem('netsplit.solved.raft') ?? ''), /two-terms/);

    const course = 'own=0a1b&l=raft&v=1';
    await lesson.revisit(`#/lesson/raft?course=${course}`);
    const { page } = lesson;
    await page.getByLabel('Your student ID').fill('s1');
    await page.keyboard.press('Enter');
    await page.locator('[data-role=id-given]').waitFor();
    await page.evaluate((hash) => (location.hash = hash), `#/lesson/raft?show=task.two-terms&course=${course}`);
    await lesson.tab('Tasks').click();
    await page.locator('[data-role=foreign-seed] button').click();
    await page.locator('[data-role=foreign-seed]').waitFor({ state: 'detached' });
    await lesson.follow('#/lesson/raft?task=two-terms');
    await page.getByRole('link', { name: 'Work on it in the course' }).click();
    await page.locator('[data-role=course-offer]').waitFor({ state: 'detached' });
    await page.locator('.task--asked[data-id=two-terms]').waitFor();
    assert.ok(page.url().endsWith(`course=${course}`));
    assert.equal(await page.locator('[data-role=foreign-seed]').count(), 0);
  },

  async 'a story is offered by itself, on the map and in a course'(visits) {
    const lesson = await visits.visit({ path: '#/?lessons' });
    const { page } = lesson;
    const tile = page.locator('.map [data-lesson=locks]');
    await tile.locator('summary').click();
    await tile.getByRole('link', { name: /Redlock\s*\d+ min/ }).click();
    await page.locator('.bar__subtitle', { hasText: 'Redlock' }).waitFor();
    assert.match(page.url(), /#\/lesson\/locks\?story=redlock$/);

    await lesson.follow('#/teach?l=locks&v=1');
    const ticked = () => page.$$eval('[data-role=tasks] input:checked', (all) => all.map((box) => box.dataset.choice));
    await page.locator('[data-role=tasks] input').first().uncheck();
    const chosen = await ticked();
    for (const story of ['leases', 'leases', 'leases', 'redlock']) {
      await page.locator(`[data-story=${story}]`).click();
      assert.deepEqual(await ticked(), chosen, 'a story leaves the chosen tasks alone');
    }
    await page.getByRole('link', { name: 'Open the course' }).click();
    await page.getByRole('link', { name: /Open the lesson/ }).click();
    await page.locator('.bar__subtitle', { hasText: 'ZooKeeper' }).waitFor();
  },
};
