// Takes the manual's screenshots from a built site: `node screenshots.mjs DIST FOLDER`. CHROME names the browser.
// It follows the guides' steps, so that each picture shows its guide's own example.

import { join, resolve } from 'node:path';
import { APP, launch } from '../tests/e2e/support/browser.mjs';
import { serve } from '../tests/e2e/support/server.mjs';

/** What the guides tell the reader to type, and the buttons that are found by their labels. */
const TEXTS = {
  en: {
    add: 'Add to my story',
    pay: 'Pay 5',
    question: 'Is it safe to retry?',
    answer: 'Only with the same key',
    story: 'Paying twice',
    exam: ['Midterm', '12 March, 10:00', 'You have 20 minutes. No notes.'],
    weeks: ['Week 1', 'Week 2'],
  },
  'zh-CN': {
    add: '加入我的故事',
    pay: '付款 5',
    question: '重试安全吗？',
    answer: '只有用同一个键才安全',
    story: '重复付款',
    exam: ['期中考试', '3 月 12 日 10:00', '闭卷，限时 20 分钟。'],
    weeks: ['第 1 周', '第 2 周'],
  },
};

const SCREEN = { width: 1280, height: 720 };
const EXAM = 'retry.client.1.13,retry.charged.1.11,retry.service.1.6';
const MARGIN = '.teach:has(.my-courses) { margin: -1rem; padding: 1rem; }';
/** Retry's default tasks, each with the number of replies to drop. */
const TASKS = { recognised: 1, 'failed-but-charged': Infinity, 'charged-twice': 1 };
const STEPS_MAX = 100;

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {typeof TEXTS.en} Texts */

const [dist, folder] = process.argv.slice(2);
if (!dist || !folder) {
  console.error('Usage: node screenshots.mjs DIST FOLDER');
  process.exit(2);
}

const site = await serve(resolve(dist));
const browser = await launch();
try {
  for (const [lang, texts] of Object.entries(TEXTS)) {
    const visit = () => browser.newPage({ viewport: SCREEN, locale: lang, colorScheme: 'light', bypassCSP: true });
    const [page, student] = [await visit(), await visit()];
    /** @type {(name: string, selector?: string) => Promise<Buffer>} */
    const shoot = (name, selector) => {
      const options = { path: join(folder, `${name}.${lang}.png`), animations: /** @type {const} */ ('disabled'), style: MARGIN };
      return (selector ? page.locator(selector) : page).screenshot(options);
    };
    await point(page, texts);
    await shoot('pointers');
    await finishStory(page, texts);
    const course = await makeCourse(page, texts.weeks[0], 'retry');
    await makeCourse(page, texts.weeks[1], 'heartbeat');
    await open(page, '#/teach/courses', '.my-courses');
    await shoot('my-courses', '.teach');
    await grade(page, course, await handIns(student, course));
    await student.close();
    await shoot('marks', '[data-role=marks]');
    await makeExam(page, lang, texts);
    await shoot('exam');
    await page.setViewportSize(SCREEN);
    await open(page, '#/lesson/workshop?task=exactly-once', '.cm-content');
    await page.locator('[data-role=check]').click();
    await page.locator('[data-role=why]').waitFor();
    await shoot('workshop');
    await sendReceipt(page, texts);
    await shoot('challenge');
    await open(page, '#/lesson/raft?practice=vote.17', '[data-option]');
    await shoot('practice');
    await open(page, '#/design', '[data-part]');
    await page.locator('[data-tested=true]').waitFor();
    await shoot('design-game');
    await open(page, '#/lesson/retry?card=lost-reply&lecture=1', '.hall__caption li');
    await shoot('presenter');
    await page.close();
  }
} finally {
  await browser.close();
  site.close();
}

/**
 * @param {Page} page
 * @param {string} hash
 * @param {string} awaited The selector of something that shows when the page is ready.
 */
async function open(page, hash, awaited) {
  await page.goto('about:blank');
  await page.goto(site.address + hash, { waitUntil: 'networkidle' });
  await page.waitForSelector(APP);
  await page.waitForSelector(awaited);
}

/**
 * Opens the form that adds one of Retry's cards to My story.
 * @param {Page} page
 * @param {Texts} texts
 * @param {string} card
 */
async function openForm(page, texts, card) {
  await open(page, `#/lesson/retry?card=${card}`, '.pin');
  await page.locator('[data-role=menu] > button').click();
  await page.getByRole('button', { name: texts.add }).click();
}

/**
 * Fills in a moment with a question, whose first sentence points at the service.
 * @param {Page} page
 * @param {Texts} texts
 */
async function point(page, texts) {
  await openForm(page, texts, 'lost-reply');
  await page.locator('.moment-form summary').click();
  await page.locator('.moment-form details textarea').first().fill(texts.question);
  await page.locator('.moment-form details input').fill(texts.answer);
  await page.locator('.pointer-picker [aria-pressed]').first().click();
  await page.locator('.pointer-picker [data-pick=node-0]').click();
}

/**
 * Adds that moment and the next card, and gives the story its title.
 * @param {Page} page
 * @param {Texts} texts
 */
async function finishStory(page, texts) {
  await page.locator('.moment-form [type=submit]').click();
  await openForm(page, texts, 'known-key');
  await page.locator('.moment-form [type=submit]').click();
  await open(page, '#/story', '.my-story__moment');
  await page.locator('.my-story .field input').first().fill(texts.story);
  await page.keyboard.press('Tab');
}

/**
 * Makes a course of one lesson with its default tasks, and hands it out. Gives the hash of its link.
 * @param {Page} page
 * @param {string} title
 * @param {string} lesson
 */
async function makeCourse(page, title, lesson) {
  await open(page, '#/teach?l=&v=1', '[data-role=title]');
  await page.fill('[data-role=title]', title);
  for (const box of [`[data-choice=${lesson}]`, '[data-role=own]', '[data-role=hide]']) await page.check(box);
  await page.dispatchEvent('[data-role=course-link]', 'copy');
  return new URL(await page.inputValue('[data-role=course-link]')).hash;
}

/**
 * Ada solves three tasks, Bo one, and Cy hands in Ada's links. Gives their lines.
 * @param {Page} page
 * @param {string} course
 */
async function handIns(page, course) {
  const ada = await solve(page, course, { name: 'Ada', id: '1001', count: 3 });
  await page.evaluate('localStorage.clear(), sessionStorage.clear()');
  const bo = await solve(page, course, { name: 'Bo', id: '1002', count: 1 });
  return [ada, bo, ada.replaceAll('Ada (1001)', 'Cy (1003)')].join('\n');
}

/**
 * Solves the course's first `count` tasks, and gives the text to hand in.
 * @param {Page} page
 * @param {string} course
 * @param {{ name: string, id: string, count: number }} student
 */
async function solve(page, course, { name, id, count }) {
  await open(page, course, '[data-role=id]');
  await page.fill('[data-role=id]', id);
  await page.keyboard.press('Enter');
  for (const [task, drops] of Object.entries(TASKS).slice(0, count)) {
    await open(page, course, '[data-id]');
    await page.click(`[data-id=${task}] h3 a`);
    await page.click('[data-role=act]');
    await page.locator('[data-role=request]').first().click();
    await page.keyboard.press('Escape');
    await dropReplies(page, drops);
  }
  await open(page, course, '[data-id]');
  await page.click('.bar__pages [href^="#/tasks"]');
  await page.fill('[data-role=name]', name);
  await page.click('[data-role=hand-in-all]');
  return page.inputValue('dialog[open] textarea');
}

/**
 * Steps until the task is solved, and drops the first `count` replies. Requests and replies take turns.
 * @param {Page} page
 * @param {number} count
 */
async function dropReplies(page, count) {
  for (let [step, dropped] = [0, 0]; (await page.locator('.task--ended').count()) === 0; step++) {
    if (step > STEPS_MAX) throw new Error(`The task is not solved at ${page.url()}`);
    const reply = page.locator(`.messages [data-pick=message-${2 * dropped + 1}]`);
    if (dropped < count && (await reply.count()) > 0) {
      await reply.press('Enter');
      await page.locator('.menu__quick button').first().click();
      dropped++;
    }
    await page.getByRole('button', { name: /^(Step|前进一步)$/ }).click();
    await page.waitForSelector('[data-playing=false]');
  }
}

/**
 * @param {Page} page
 * @param {string} course
 * @param {string} lines
 */
async function grade(page, course, lines) {
  await open(page, course.replace('#/course', '#/teach/grade'), '[data-role=grading]');
  await page.fill('[data-role=grading] textarea', lines);
  await page.click('[data-role=grading] .btn--primary');
}

/**
 * Opens an exam on Retry, in a window that is tall enough for its first question.
 * @param {Page} page
 * @param {string} lang
 * @param {Texts} texts
 */
async function makeExam(page, lang, texts) {
  await page.setViewportSize({ ...SCREEN, height: 1100 });
  await open(page, `#/teach/exam?in=${lang}&versions=2&q=${EXAM}&v=1`, '.paper');
  for (const [index, text] of texts.exam.entries()) await page.getByRole('textbox').nth(index).fill(text);
  await page.keyboard.press('Tab');
}

/**
 * Plays the first challenge until the receipt is on its way.
 * @param {Page} page
 * @param {Texts} texts
 */
async function sendReceipt(page, texts) {
  await open(page, '#/challenges/retry/charged-twice', '.node');
  const forward = page.locator('[data-role=forward]');
  for (const button of [page.getByRole('button', { name: texts.pay }), forward]) {
    await button.click();
    await page.waitForSelector('.challenge[data-playing=true]');
    await page.waitForSelector('.challenge[data-playing=false]');
  }
}
