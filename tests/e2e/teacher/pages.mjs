// The pages beside the lessons: homework, a teacher's course and guides, broken on purpose.

import assert from 'node:assert/strict';
import { mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findings } from '../site/access.mjs';
import { solve } from '../support/classroom.mjs';
import { netsplit } from '../support/cli.mjs';
import { AT_START, PHONE } from '../support/browser.mjs';
import { tagged } from '../runner/tags.mjs';
const PAGES = ['#/tasks', '#/about', '#/teach', '#/teach?l=retry&v=1', '#/teach/courses', '#/teach/quizzes', '#/teach/grade', '#/course?l=raft:two-terms;retry&v=1', '#/guide', '#/guide/raft', '#/broken/raft', '#/compare/pre-vote', '#/history'];
const BESIDE = ['#/?lessons', '#/challenges', '#/design', '#/what-if', '#/teach'];
const COURSE = 'l=retry;raft:two-terms:vote-not-persisted&title=Week%203&lang=en&v=1';

/** Refuses to keep anything, as a storage that is full does. */
const full = () => {
  Storage.prototype.setItem = () => {
    throw new DOMException('The quota has been exceeded.', 'QuotaExceededError');
  };
};

/** Forbids the storage altogether, as some private windows do. */
const forbidden = () => {
  for (const name of ['localStorage', 'sessionStorage']) {
    Object.defineProperty(globalThis, name, {
      get() {
        throw new DOMException('Access is denied for this document.', 'SecurityError');
      },
    });
  }
};

/** Goes from the lesson to the homework, without a reload. */
async function toHomework(lesson) {
  await lesson.tab('Tasks').click();
  await lesson.page.locator('#panel-tasks').getByRole('link', { name: 'My homework' }).click();
  await shown(lesson.page, 'tasks');
}

/** Waits until the lab has drawn a page and its words are there. */
async function shown(page, name) {
  await page.locator(`[data-page=${name}] h1`).waitFor();
  // Until its words come, a task is called by its id.
  await page.waitForFunction(() => [...document.querySelectorAll('.task h3')].every((it) => !/^[a-z]/.test(it.textContent)));
}

async function switchLanguage(lesson, lang) {
  await lesson.page.locator('[data-role=language]').click();
  await lesson.page.locator(`html[lang=${lang}]`).waitFor();
  await lesson.loaded();
}

async function overflow(page) {
  return page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
}

/** What is exported: its text. */
async function exported(page) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.locator('[data-role=export]').click()]);
  assert.equal(download.suggestedFilename(), 'netsplit-homework.json');
  return readFile(await download.path(), 'utf8');
}

async function imported(page, text, said) {
  const name = 'homework.json';
  await page.locator('[data-role=import]').setInputFiles({ name, mimeType: 'application/json', buffer: Buffer.from(text) });
  await page.locator('[data-role=said]').filter({ hasText: said }).waitFor();
}

/** From Raft's variants to the list of all that are broken, and on to a run that fails its check. */
async function playBrokenVariant(lesson) {
  await lesson.show('variants');
  await lesson.page.locator('#panel-variants').getByRole('link', { name: 'Broken on purpose' }).click();
  const { page } = lesson;
  await shown(page, 'broken');
  assert.equal(await page.locator('details[data-lesson]').count(), 1);
  await page.getByRole('link', { name: 'All lessons' }).click();
  await page.waitForFunction(() => document.querySelectorAll('details[data-lesson]').length > 1);
  for (const { id, params } of netsplit('lessons').json.lessons) {
    const { choices, default: correct } = params.find(({ key }) => key === 'variant');
    const listed = await page.locator(`[data-lesson=${id}] [data-variant]`).evaluateAll((all) => all.map((it) => it.dataset.variant));
    assert.deepEqual(listed, choices.filter((name) => name !== correct), id);
  }
  await page.locator('[data-lesson=raft] > summary').click();
  await page.locator('[data-lesson=raft] [data-variant=vote-not-persisted] h3 a').click();
  await page.waitForFunction(() => document.activeElement?.dataset.variant === 'vote-not-persisted');
  assert.match(page.url(), /#\/broken\/raft\/vote-not-persisted$/);
  const run = page.locator('[data-variant=vote-not-persisted]').getByRole('link', { name: /Show me a run/ });
  await run.click();
  await page.locator('.banner').waitFor();
  await lesson.lookInside(true);
  await page.locator('#tab-checks').click();
  await lesson.play();
  await lesson.skipTo('.check-row--bad');
  await page.locator('.check-row--bad').first().waitFor();
}

async function solveBesideAnotherTab(lesson, address) {
  const other = await lesson.context.newPage();
  await other.goto(`${address}#/tasks`);
  await shown(other, 'tasks');
  assert.equal(await other.locator('.task--solved').count(), 0);
  await solve(lesson);
  await other.locator('[data-id=two-terms].task--solved').waitFor();
  assert.equal(await other.locator('.task--solved').count(), 1);
  await other.close();
}

/** The map says how many tasks are solved, as the open tab Tasks does. */
async function checkCountOnMap(lesson) {
  await lesson.page.locator('#panel-tasks .task--solved').first().waitFor();
  const count = await lesson.page.locator('#panel-tasks .task--solved').count();
  await lesson.toMap();
  await lesson.page.locator('.map [data-lesson=raft]').getByText(`tasks solved: ${count}`).waitFor();
  assert.equal(await lesson.page.locator('.map').getByText('tasks solved').count(), 1, 'and of no other lesson');
}

/** The command line and a teacher's page grade a line and an exported file alike. */
async function checkGrades(teach, line, text) {
  const folder = await mkdtemp(join(tmpdir(), 'netsplit-'));
  await writeFile(join(folder, 'class.csv'), `${line}\nBob,raft/two-termz,${line.split(',').at(-1)}\n`);
  await writeFile(join(folder, 'ada.json'), text);
  const { submissions } = netsplit('grade', folder).json;
  const rows = submissions.map(({ name, task, solved, why }) => [name, task, solved, why]);
  assert.ok(rows.some(([name, task, solved]) => name === 'Lovelace, Ada' && task === 'raft/two-terms' && solved), rows.join('\n'));

  await teach.revisit('#/teach/grade');
  await shown(teach.page, 'teach');
  const grading = teach.page.locator('[data-role=grading]');
  await grading.locator('input[type=file]').first().setInputFiles(['ada.json', 'class.csv'].map((file) => join(folder, file)));
  await teach.page.waitForFunction((count) => document.querySelectorAll('[data-solved]').length === count, rows.length);
  const graded = await grading.locator('[data-solved]').evaluateAll((all) =>
    all.map((row) => [row.cells[0].textContent, row.cells[1].textContent, row.dataset.solved === 'true', row.cells[3].textContent]),
  );
  const titles = { 'raft/two-terms': 'Two leaders, one after the other' };
  assert.deepEqual(graded, rows.map(([name, id, ...rest]) => [name, titles[id] ?? id, ...rest]));
}

/** A browser that has solved nothing takes an exported file, refuses bad ones, and forgets only when told to. */
async function checkImport(other, text, solved) {
  await other.follow('#/tasks');
  await shown(other.page, 'tasks');
  assert.equal(await other.page.locator('.task--solved').count(), 0);
  for (const [bad, why] of [
    ['name,task,link', /is not homework/],
    [text.slice(0, -30), /is damaged/],
    [text.replace('"version": 1', '"version": 7'), /newer version/],
    [' '.repeat(5_000_000), /too large/],
  ]) {
    await imported(other.page, bad, why);
    assert.equal(await other.page.locator('.task--solved').count(), 0);
  }
  const forged = JSON.parse(text);
  forged.solved.raft = { 'lost-entry': forged.solved.raft['two-terms'] };
  await imported(other.page, JSON.stringify(forged), /0 added.* 1 left out: the run does not solve/);
  assert.equal(await other.page.locator('.task--solved').count(), 0, 'a run is played before it is believed');
  await imported(other.page, text, new RegExp(`${solved} added`));
  assert.equal(await other.page.locator('.task--solved').count(), solved);
  assert.equal(await other.page.getByLabel('Your name').inputValue(), 'Ada');
  await imported(other.page, text, /0 added/);
  await imported(other.page, 'nonsense', /is not homework/);
  assert.equal(await other.page.locator('.task--solved').count(), solved, 'a bad file loses nothing');
  await other.button('Forget all…').click();
  await other.button('No, keep it').click();
  assert.equal(await other.page.locator('.task--solved').count(), solved);
  await other.button('Forget all…').click();
  await other.button('Yes, forget my work').click();
  await other.page.getByText('Your work has been forgotten.').waitFor();
  await other.page.reload();
  await shown(other.page, 'tasks');
  assert.equal(await other.page.locator('.task--solved').count(), 0);
}

/** A task in My homework leads to its lesson, which opens at it and as it asks. */
async function followTask(page) {
  await shown(page, 'tasks');
  // A lesson with solved tasks is open already.
  const folded = page.locator('[data-lesson=raft]:not([open]) > summary');
  if (await folded.isVisible()) await folded.click();
  const task = page.locator('[data-lesson=raft] [data-id=break-vote]');
  await task.locator('summary').first().click();
  await task.locator('.prose').waitFor();
  await task.locator('h3 a').click();
  await page.locator('.task--asked[data-id=break-vote] .prose').first().waitFor();
  await page.locator('[data-role=on-purpose]').waitFor();
  const isInSight = () => {
    const { top, bottom } = document.querySelector('.task--asked h2').getBoundingClientRect();
    return top >= 0 && bottom <= innerHeight;
  };
  await page.waitForFunction(isInSight);
}

async function chooseRaftByKeyboard(page) {
  await page.locator('[data-choice=raft]').focus();
  await page.keyboard.press('Space');
  await page.locator('[data-role=course-link]').waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.dataset.choice), 'raft', 'the focus stays');
  for (let press = 0; press < 3; press++) await page.keyboard.press('Tab');
  const inside = await page.evaluate(() => document.activeElement.closest('[data-lesson]').dataset.lesson);
  assert.equal(inside, 'raft');
}

/** Makes `COURSE` in the editor. */
async function makeCourse(teach) {
  await chooseRaftByKeyboard(teach.page);
  // The lessons stand in the order in which they were ticked.
  await teach.page.locator('[data-choice=raft]').uncheck();
  for (const id of ['retry', 'raft']) await teach.page.locator(`[data-choice=${id}]`).check();
  for (const all of await teach.page.locator('[data-role=tasks] [data-role=all]').all()) await all.click();
  await teach.page.locator('[data-lesson=raft]').getByText('They are not homework').click();
  const boxes = (role) => teach.page.locator(`[data-lesson=raft] [data-role=${role}] input`);
  for (const [role, kept] of [['tasks', 'two-terms'], ['variants', 'vote-not-persisted']]) {
    for (const box of await boxes(role).all()) {
      if ((await box.getAttribute('data-choice')) !== kept) await box.uncheck();
    }
  }
  await teach.page.locator('[value=en]').check();
  await teach.page.getByLabel('Course title').fill('Week 3');
  // The choice outlives the language switch and a reload.
  await teach.page.locator('[data-role=language]').click();
  await teach.page.getByText('发给班级的链接').waitFor();
  await teach.page.reload();
  await shown(teach.page, 'teach');
  const address = await teach.page.locator('[data-role=course-link]').inputValue();
  assert.equal(address.slice(address.indexOf('#')), `#/course?${COURSE}`);
}

/** Raft shows only what `COURSE` took of it, and each of its links stays in the course. */
async function checkNoWayOut(course) {
  await course.show('variants');
  assert.equal(await course.page.locator('.variant').count(), 2);
  assert.equal(await course.page.locator('.variants').getByRole('link').count(), 0, 'no way out of the course');
  await course.show('setup');
  assert.equal(await course.page.locator('[data-key=variant] option').count(), 2);
  assert.equal(await course.page.locator('[data-role=language]').count(), 0);
  await course.show('more');
  assert.equal(await course.page.locator('.solutions li').count(), 1, 'the solution of the one task');
  await course.page.locator('.reader').getByRole('link', { name: 'Show me a run' }).first().click();
  await course.page.locator('.banner').waitFor();
  assert.match(course.page.url(), /course=l=retry/, 'a stored run leads out of no course');
  await (await course.unfold('picker')).getByRole('link', { name: 'The course' }).click();
  await shown(course.page, 'course');
  assert.equal(await course.page.locator('h1').textContent(), 'Week 3');
}

/** A student's sheet has the questions of the guide, and none of its answers. */
async function checkSheet(page) {
  const answer = page.locator('details .prose').first();
  const words = (await answer.textContent()).trim();
  await page.getByRole('link', { name: "Student's sheet" }).click();
  await page.locator('.beside__lines').first().waitFor();
  assert.ok((await page.locator('article').count()) > 10);
  assert.ok(!(await page.locator('main').textContent()).includes(words));
  assert.equal(await page.locator('main details, main hr, main a[href*="show="]').count(), 0);
}

const hrefs = (links) => links.evaluateAll((all) => all.map((it) => it.getAttribute('href')));

/** The bar leads to the pages from anywhere but a lesson. A phone has them in a menu. Opening a course would add a link. */
async function checkBar(lesson, { touch } = {}) {
  const { page } = lesson;
  for (const path of ['#/', '#/tasks', '#/broken/raft', '#/nowhere']) {
    await lesson.follow(path);
    const links = page.locator('.bar__pages a');
    assert.deepEqual(await hrefs(links), BESIDE);
    if (touch) {
      assert.equal(await links.first().isVisible(), false);
      await page.locator('.bar__more').tap();
    }
    await page.locator('.bar__pages a[href="#/teach"]').click();
    await shown(page, 'teach');
    assert.equal(await links.first().isVisible(), !touch, 'the menu closes');
  }
}

async function checkFit(page, where) {
  assert.ok((await overflow(page)) <= 0, `${where} is wider than the screen`);
  const small = await page.locator('.beside .btn, .beside .check, .beside nav a').evaluateAll((all) =>
    all
      .map((it) => ({ name: it.textContent, area: it.getBoundingClientRect() }))
      .filter(({ area }) => area.width > 0 && (area.height < 43.5 || area.width < 43.5))
      .map(({ name }) => name),
  );
  assert.deepEqual(small, [], where);
}

export default {
  async 'famous failures and what is broken on purpose can be found, linked and played'(visits) {
    const lesson = await visits.visit({ ...AT_START, path: '', lang: 'zh' });
    const { page } = lesson;
    await page.locator('main a[href="#/broken/famous"]').click();
    const failures = page.locator('[data-famous]');
    for (const lang of ['zh-CN', 'en']) {
      if (lang === 'en') await switchLanguage(lesson, lang);
      await failures.first().waitFor();
      assert.ok((await failures.count()) >= 10);
      assert.equal(await failures.locator('svg').count(), await failures.count(), 'each has a picture');
      assert.deepEqual(await findings(page), [], lang);
    }
    await failures.filter({ hasText: 'Cloudflare' }).locator('.tile__link').click();
    await page.locator('[data-role=run]').waitFor();
    await lesson.follow('#/lesson/raft');
    await playBrokenVariant(lesson);
  },

  async 'runs stand side by side: what is broken in one is broken in all, and what differs is counted'(visits) {
    const { page } = await visits.visit({ path: '#/compare' });
    await page.locator('a[href="#/compare/pre-vote"]').click();
    await page.locator('a[href="#/compare/pre-vote"][aria-current=page]').waitFor();
    const stages = page.locator('.compare figure');
    await stages.nth(1).waitFor();
    const served = () => page.locator('.beside__wide tbody tr').evaluateAll((rows) => rows.map((row) => Number(row.cells[1].textContent)));
    for (let skips = 0; skips < 2; skips++) {
      await page.getByRole('button', { name: 'Skip 10 s' }).click();
      const skip = (s) => globalThis.fastForward(() => parseFloat(document.querySelector('[data-role=now]').textContent) >= s, 5000);
      assert.ok(await page.evaluate(skip, 10 * (skips + 1)));
    }
    const [without, withIt] = await served();
    assert.deepEqual((await page.locator('.beside__wide thead th').allTextContents()).slice(0, 2), ['Served', 'Failed']);
    assert.ok(without + 10 < withIt, `${without} and ${withIt} served`);
    await stages.first().locator('[data-pick="node-3"]').click();
    await page.waitForFunction(() => [...document.querySelectorAll('.compare figure')].every((it) => it.querySelector('.node--down')));

    const { runs } = netsplit('compare', 'pre-vote', '--until', '5s').json;
    const links = runs.map(({ lesson, link }) => `${new URL(page.url()).origin}/#/lesson/${lesson}?run=${link}`);
    const fields = page.locator('form input');
    await fields.nth(0).fill('nothing');
    await fields.nth(1).fill(links[1]);
    await page.getByRole('button', { name: 'Compare', exact: true }).click();
    await page.locator('form ~ [role=alert]').waitFor();
    await fields.nth(0).fill(links[0]);
    await page.getByRole('button', { name: 'Compare', exact: true }).click();
    await page.waitForFunction(() => location.hash.startsWith('#/compare?raft='));
    await stages.nth(1).getByText('Pre-vote: on').waitFor();
    assert.equal(await page.locator('form ~ [role=alert]').count(), 0);
    await page.getByRole('button', { name: /^Open: / }).first().click();
    await page.locator('.banner').waitFor();
    await page.goBack();
    await stages.nth(1).waitFor();
    await page.goto(page.url().replace('raft=', 'raft=1.broken'));
    await page.reload();
    await page.locator('.notice--bad').waitFor();
  },

  async 'what is solved shows in another tab and on the map, outlives a reload, is graded, and goes to another browser'(visits) {
    const lesson = await visits.visit(AT_START);
    await lesson.context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await solveBesideAnotherTab(lesson, visits.address);
    await lesson.tab('Tasks').click();
    await lesson.page.locator('#panel-tasks [data-id=two-terms] [data-role=hand-in]').click();
    const dialog = lesson.page.locator('dialog[open]');
    await dialog.getByLabel('Your name').fill('Lovelace, Ada');
    await dialog.getByRole('button', { name: 'Copy' }).click();
    await dialog.getByText('Copied.').waitFor();
    const line = await lesson.page.evaluate(() => navigator.clipboard.readText());
    await dialog.getByRole('button', { name: 'Close' }).click();
    await checkCountOnMap(lesson);
    await lesson.page.goBack();

    await toHomework(lesson);
    assert.match(await lesson.page.title(), /^My homework/);
    const task = lesson.page.locator('[data-lesson=raft] [data-id=two-terms]');
    assert.match(await task.getAttribute('class'), /task--solved/);
    await lesson.page.locator('[data-role=hand-in-all]').click();
    assert.ok((await dialog.locator('textarea').inputValue()).split('\n').includes(line), 'the name is remembered');
    await dialog.getByRole('button', { name: 'Close' }).click();
    const toGrade = await exported(lesson.page);
    await lesson.page.getByLabel('Your name').fill('Ada');
    await lesson.page.reload();
    await shown(lesson.page, 'tasks');
    assert.equal(await lesson.page.getByLabel('Your name').inputValue(), 'Ada');
    const solved = await lesson.page.locator('.task--solved').count();
    assert.ok(solved > 0);
    const text = await exported(lesson.page);
    await task.getByRole('link', { name: /Open the run/ }).click();
    await lesson.page.locator('.banner').waitFor();
    assert.ok((await lesson.status()).step > 0);

    await checkGrades(lesson, line, toGrade);
    await checkImport(lesson, text, solved);
  },

  async 'a browser that keeps nothing is told of once, and homework can still be exported'(visits) {
    const lesson = await visits.visit({ ...AT_START, before: full });
    for (const storage of [full, forbidden]) {
      if (storage === forbidden) {
        await lesson.page.addInitScript(forbidden);
        await lesson.revisit('#/lesson/raft');
      }
      await solve(lesson);
      const told = lesson.page.locator('.notices').getByText('Your browser could not save this');
      await told.waitFor();
      assert.equal(await told.count(), 1);
      await toHomework(lesson);
      await lesson.page.locator('[data-role=unkept]').waitFor();
      const solved = JSON.parse(await exported(lesson.page)).solved;
      assert.match(solved.raft['two-terms'], /^\d+\./);
      // Without a storage the page keeps the name too.
      await lesson.page.getByLabel('Your name').fill('Ada');
      assert.equal(JSON.parse(await exported(lesson.page)).name, 'Ada');
    }
  },

  async 'what older visits kept still reads as solved, and an open task leads to its lesson'(visits) {
    const before = () => localStorage.setItem('netsplit.solved.raft', 'two-terms lost-entry');
    const lesson = await visits.visit({ before });
    await lesson.tab('Tasks').click();
    await lesson.page.locator('.task--solved').first().waitFor();
    assert.equal(await lesson.page.locator('.task--solved').count(), 2);
    await toHomework(lesson);
    const task = lesson.page.locator('[data-id=two-terms]');
    await task.getByText('Its run was not saved').waitFor();
    await followTask(lesson.page);
  },

  async 'a teacher makes a course, and a class takes it'(visits) {
    const course = await visits.visit({ ...AT_START, path: '#/teach?l=&v=1', lang: 'zh' });
    await switchLanguage(course, 'en');
    await shown(course.page, 'teach');
    await makeCourse(course);
    await course.revisit(`#/course?${COURSE}`);
    await shown(course.page, 'course');
    assert.equal(await course.page.locator('h1').textContent(), 'Week 3');
    assert.equal(await course.page.evaluate(() => document.documentElement.lang), 'en', 'its one language is worn');
    assert.equal(await course.page.locator('[data-role=language]').count(), 0);
    const lessons = await course.page.locator('[data-lesson]').evaluateAll((all) => all.map((it) => it.dataset.lesson));
    assert.deepEqual(lessons, ['retry', 'raft']);
    assert.equal(await course.page.locator('[data-role=framed]').count(), 0, 'only a frame is warned of');
    await course.page.locator('[data-lesson=retry]').getByRole('link', { name: /Open the lesson/ }).click();
    await course.page.waitForSelector('[data-role=run]');
    await (await course.unfold('picker')).getByRole('link', { name: 'The course' }).click();
    await shown(course.page, 'course');
    await course.page.locator('[data-lesson=raft]').getByRole('link', { name: /Open the lesson/ }).click();
    await course.page.waitForSelector('[data-role=run]');
    await course.page.getByRole('link', { name: 'The course · Week 3' }).waitFor();
    await course.tab('Tasks').click();
    await course.page.locator('.task').first().waitFor();
    assert.deepEqual(await course.page.locator('.task').evaluateAll((all) => all.map((it) => it.dataset.id)), ['two-terms']);
    // Homework is that of the course.
    await course.page.locator('.tasks').getByRole('link', { name: 'My homework' }).click();
    await shown(course.page, 'tasks');
    const asked = course.page.locator('[data-lesson] .task');
    assert.deepEqual(await course.page.locator('[data-lesson]').evaluateAll((all) => all.map((it) => it.dataset.lesson)), ['retry', 'raft']);
    assert.deepEqual(await asked.evaluateAll((all) => all.filter((it) => it.closest('[data-lesson=raft]')).map((it) => it.dataset.id)), ['two-terms']);
    assert.equal(await course.page.locator('[data-role=language]').count(), 0);
    await course.page.locator('[data-page=tasks]').getByRole('link', { name: 'The course' }).click();
    await shown(course.page, 'course');
    await course.page.goBack();
    await course.page.goBack();
    await checkNoWayOut(course);
    // From now on it is found without its link.
    await course.page.goto(`${visits.address}#/`);
    await course.page.locator('.bar__pages').getByRole('link', { name: 'My work' }).click();
    await course.page.locator('[data-page=tasks]').getByRole('link', { name: 'The course' }).click();
    await course.page.locator('[data-page=course] h1:text-is("Week 3")').waitFor();
  },

  async "a guide is printed black on white with its addresses, and a student's sheet has none of its answers"(visits) {
    const { page } = await visits.visit({ path: '#/guide/raft', theme: 'dark' });
    await shown(page, 'guide');
    await page.locator('[data-run^="task."]').first().waitFor();
    assert.match(await page.title(), /^Raft · Teacher guides/);
    const worn = () =>
      page.evaluate(() => {
        const { color, backgroundColor } = getComputedStyle(document.querySelector('.beside h2'));
        const link = document.querySelector('[data-run^="task."] p:last-child a');
        const bar = getComputedStyle(document.querySelector('.bar')).display;
        return { color, backgroundColor, bar, after: getComputedStyle(link, '::after').content };
      });
    assert.notEqual((await worn()).bar, 'none');
    await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
    const { color, bar, after } = await worn();
    assert.equal(color, 'rgb(0, 0, 0)');
    assert.equal(bar, 'none');
    assert.match(after, /show=task\./);
    assert.equal(await page.locator('.beside button').first().isVisible(), false);
    await page.emulateMedia({ media: 'screen' });
    const printed = page.evaluate(() => new Promise((done) => (window.print = () => done(true))));
    await page.getByRole('button', { name: 'Print' }).click();
    assert.equal(await printed, true);
    await page.locator('[data-run^="task."] p:last-child a').first().click();
    await page.locator('.banner').waitFor();
    await page.goBack();
    await checkSheet(page);
  },

  'each opens by its address and can be read by everybody, and the bar, the tab Reading and help lead to them': tagged(['slow'], async (visits) => {
    const lesson = await visits.visit({ ...AT_START, path: PAGES[0] });
    for (const path of PAGES) {
      if (path !== PAGES[0]) await lesson.revisit(path);
      await shown(lesson.page, path.match(/\w+/)[0]);
      assert.deepEqual(await findings(lesson.page), [], path);
    }
    await checkBar(lesson);
    await lesson.follow('#/lesson/raft');
    await lesson.page.waitForSelector('[data-role=run]');
    assert.equal(await lesson.page.locator('.bar__pages').count(), 0);
    await lesson.show('more');
    await lesson.page.locator('.reader__end nav').waitFor();
    assert.deepEqual(await hrefs(lesson.page.locator('.reader__end nav a')), BESIDE);
    await lesson.press('Help');
    await lesson.page.locator('dialog[open]').getByRole('link', { name: 'Teach', exact: true }).click();
    await shown(lesson.page, 'teach');
  }),

  'on a phone they fit and can be touched in both languages, can be read in the dark, and are reached from the bar': tagged(['slow'], async (visits) => {
    const lesson = await visits.visit({ ...PHONE, path: '', lang: 'zh', theme: 'dark' });
    const { page } = lesson;
    await checkBar(lesson, PHONE);
    for (const lang of ['zh-CN', 'en']) {
      if (lang === 'en') await switchLanguage(lesson, lang);
      for (const path of PAGES) {
        await lesson.follow(path);
        await shown(page, path.match(/\w+/)[0]);
        await checkFit(page, `${lang}: ${path}`);
        if (lang !== 'en') assert.deepEqual(await findings(page), [], path);
      }
    }
    await lesson.follow('#/tasks');
    await followTask(page);
  }),
};
