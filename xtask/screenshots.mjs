// Takes the manual's screenshots from a built site: `node screenshots.mjs DIST FOLDER`. CHROME names the browser.

import { join, resolve } from 'node:path';
import { APP, launch } from '../tests/e2e/support/browser.mjs';
import { serve } from '../tests/e2e/support/server.mjs';

/** What the teacher and the students type, and the one button that is found by its label. */
const TEXTS = {
  en: {
    add: 'Add to my story',
    moment: 'Did the payment go through?',
    sentences: 'The client has heard nothing.\nBut the service has charged the card.',
    weeks: ['Week 1: retries', 'Week 2: tracing'],
    students: ['Student A', 'Student B'],
  },
  'zh-CN': {
    add: '加入我的故事',
    moment: '付款成功了吗？',
    sentences: '客户端没有收到任何回复。\n但服务已经扣款了。',
    weeks: ['第 1 周：重试', '第 2 周：追踪'],
    students: ['学生甲', '学生乙'],
  },
};

const EXAM = 'retry.service.1.6,retry.client.1.13,retry.charged.1.11';
const MARGIN = '.teach:has(.my-courses) { margin: -1rem; padding: 1rem; }';

/** @typedef {import('playwright-core').Page} Page */

const [dist, folder] = process.argv.slice(2);
if (!dist || !folder) {
  console.error('Usage: node screenshots.mjs DIST FOLDER');
  process.exit(2);
}

const site = await serve(resolve(dist));
const browser = await launch();
try {
  for (const [lang, texts] of Object.entries(TEXTS)) {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, locale: lang, colorScheme: 'light', bypassCSP: true });
    /** @type {(name: string, selector?: string) => Promise<Buffer>} */
    const shoot = (name, selector = 'body') => page.locator(selector).screenshot({ path: join(folder, `${name}.${lang}.png`), animations: 'disabled', style: MARGIN });
    await point(page, texts);
    await shoot('pointers');
    await page.locator('.moment-form [type=submit]').click();
    await grade(page, texts);
    await shoot('marks', '[data-role=marks]');
    await open(page, '#/teach/courses', '.my-courses');
    await shoot('my-courses', '.teach');
    await open(page, `#/teach/exam?title=${encodeURIComponent(texts.weeks[0])}&in=${lang}&versions=2&q=${EXAM}&v=1`, '.paper');
    await page.screenshot({ path: join(folder, `exam.${lang}.png`) });
    await open(page, '#/lesson/workshop?task=exactly-once', '.cm-content');
    await shoot('workshop');
    await open(page, '#/lesson/retry?card=lost-reply&lecture=1', '.hall__caption li');
    await shoot('presenter');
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
 * Fills in a moment whose two sentences point at two nodes.
 * @param {Page} page
 * @param {typeof TEXTS.en} texts
 */
async function point(page, texts) {
  await open(page, '#/lesson/retry?card=lost-reply', '.pin');
  await page.locator('[data-role=menu] > button').click();
  await page.getByRole('button', { name: texts.add }).click();
  await page.locator('.moment-form input').first().fill(texts.moment);
  await page.locator('.moment-form textarea').first().fill(texts.sentences);
  await page.locator('.pointer-picker [aria-pressed]').first().click();
  for (const node of [3, 0]) await page.locator(`.pointer-picker [data-pick=node-${node}]`).click();
}

/**
 * Solves the second week's task as one student, and grades that run under two students' names.
 * @param {Page} page
 * @param {typeof TEXTS.en} texts
 */
async function grade(page, { weeks, students }) {
  const courses = ['retry', 'tracing:break-job'].map((lessons, week) => `own=term&l=${lessons}&title=${encodeURIComponent(weeks[week])}&v=1`);
  await open(page, `#/course?${courses[1]}`, '[data-role=id]');
  await page.locator('[data-role=id]').fill('1001');
  await page.keyboard.press('Enter');
  await page.locator('[data-id=break-job] h3 a').click();
  await page.locator('[data-role=act]').click();
  await page.locator('[data-role=request]').first().click();
  await page.locator('.transport__play').click();
  await page.locator('.task [data-role=hand-in]').click({ timeout: 120_000 });
  await page.locator('dialog [data-role=name]').fill(students[0]);
  const line = await page.locator('dialog textarea').inputValue();
  await open(page, '#/teach/grade', '[data-role=grading]');
  for (const course of courses) await page.locator('[data-role=earlier]').fill(course);
  await page.locator('[data-role=grading] textarea').fill(`${line}\n${line.replace(/^.*?,/, `${students[1]} (1002),`)}`);
  await page.locator('[data-role=grading] .btn--primary').click();
}
