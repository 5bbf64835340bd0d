// A user's courses, stories and briefs survive reloads, other tabs, deletion and a full storage.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { findings } from '../site/access.mjs';
import { LAPTOP } from '../support/browser.mjs';
import { afresh, fromRowMenu, toView } from '../support/classroom.mjs';

const released = (file) => new URL(`../../it/released/${file}`, import.meta.url);
/** The contents of localStorage as release 0.1.6 wrote them. */
const OF_0_1_6 = JSON.parse(await readFile(released('storage-0.1.6.json'), 'utf8'));
const names = (page) => page.locator('.my-courses li b').allTextContents();
const inRow = (page, name, control) => page.getByRole('group', { name, exact: true }).getByText(control);

async function secondTab(page, hash) {
  const tab = await page.context().newPage();
  await tab.goto(page.url().replace(/#.*/, hash));
  return tab;
}

async function withStored(visits, stored, hash) {
  // A reload finds only what the page has kept.
  const store = (stored) => performance.getEntriesByType('navigation')[0].type === 'navigate' && Object.assign(localStorage, stored);
  const { page } = await visits.visit({ ...LAPTOP, path: hash, watched: (page) => page.addInitScript(store, stored) });
  return page;
}

/** What a full browser refused is saved once there is room. */
async function checkFullStorage(page) {
  await page.evaluate(() => {
    // Fills the storage completely, with ever smaller items.
    for (let size = 1 << 22, count = 0; size > 0; count += 1) {
      try {
        localStorage.setItem(`filler${count}`, 'x'.repeat(size));
      } catch {
        size >>= 1;
      }
    }
  });
  const restore = () => page.locator('[data-role=restore]').setInputFiles(released('courses-0.1.6.json').pathname);
  await restore();
  await page.getByText('refuses to keep').waitFor();
  await page.evaluate(() => localStorage.clear());
  await restore();
  await page.getByText('refuses to keep').waitFor({ state: 'detached' });
  await page.reload();
  await page.getByText('出租车').waitFor();
  assert.equal((await names(page)).length, 5);
}

/** Grade chooses a course by itself only if exactly one was handed out. */
async function checkChoiceOfGrade(page) {
  const handOut = async () => {
    await page.getByRole('link', { name: 'Open the course' }).dispatchEvent('contextmenu');
    await page.getByText('This version is saved').waitFor();
  };
  const gradeSays = async (words) => {
    const tab = await secondTab(page, '#/teach/grade');
    await tab.getByText(words).waitFor();
    await tab.close();
  };
  const writeDraft = async (title) => {
    await page.locator('[data-role=title]').fill(title);
    await page.getByText('as a draft').waitFor();
  };
  await writeDraft('First');
  await gradeSays('Without a course, every task');
  await handOut();
  await writeDraft('Second');
  await gradeSays('The marks are for the course “First”');
  await handOut();
  await gradeSays('Without a course, every task');
}

export default {
  async 'every deleted course comes back from the bin after a reload, and what a full browser refused is saved once there is room'(visits) {
    const page = await withStored(visits, OF_0_1_6, '#/teach/courses');
    for (const name of ['Week 9', 'Week 10']) await fromRowMenu(page, name, 'Delete');
    await page.reload();
    await page.getByText('Bin (3)').click();
    assert.deepEqual(await findings(page), []);
    await page.getByLabel('Delete for good: Week 2').click();
    for (const name of ['Week 9', 'Week 10']) await page.getByRole('button', { name: `Bring back “${name}”` }).click();
    await page.locator('[data-role=bin]').waitFor({ state: 'detached' });
    assert.deepEqual(await names(page), ['Week 10', 'Week 9', 'Week 3: 重试', 'Week 9: 指向', '出租车']);

    await afresh(page, '#/teach/courses');
    await page.locator('[data-role=restore]').waitFor({ state: 'attached' });
    await checkFullStorage(page);
  },

  async 'a course stays as it was handed out, however its link was taken, and Grade chooses it only if it is the only one'(visits) {
    const page = await withStored(visits, {}, '#/teach?new=1&l=locks&v=1');
    const link = page.getByRole('link', { name: 'Open the course' });
    const ways = {
      middle: () => link.dispatchEvent('auxclick', { button: 1 }),
      touch: () => link.dispatchEvent('pointercancel'),
      menu: () => link.dispatchEvent('contextmenu'),
      drag: () => page.locator('[data-role=course-link]').dispatchEvent('dragstart'),
      address: async () => (await secondTab(page, await link.getAttribute('href'))).getByRole('heading', { name: 'address' }).waitFor(),
      draft() {},
    };
    for (const [title, take] of Object.entries(ways)) {
      await page.locator('[data-role=title]').fill(title);
      await link.and(page.locator(`[href*="title=${title}"]`)).waitFor();
      await take();
      await page.getByText(title === 'draft' ? 'as a draft' : 'This version is saved').waitFor();
    }
    await toView(page, 'courses');
    assert.deepEqual(await names(page), Object.keys(ways).reverse());
    assert.equal(await page.locator('.my-courses li b:visible').count(), 2, 'older versions are folded');
    const dates = () => page.locator('.my-courses__date').allTextContents();
    assert.deepEqual(await dates(), ['Draft · changed today', ...Array(5).fill('Handed out today')]);
    await page.evaluate(() => {
      localStorage.setItem('netsplit.my-courses.0.dates', `0 ${new Date(2020, 0, 12).getTime()}`);
      navigator.clipboard.writeText = async (text) => void (window.copied = text);
    });
    await inRow(page, 'draft', 'Copy the link').click();
    const copied = await page.evaluate(() => window.copied);
    assert.equal(copied.replace(/own=\w{12}/, 'own=KEY'), `${visits.address}#/course?own=KEY&l=locks&title=draft&v=1`);
    assert.deepEqual(await dates(), [...Array(5).fill('Handed out today'), 'Handed out on 12 January 2020']);
    await page.getByText('Older versions (5)').click();
    assert.deepEqual(await findings(page), []);
    await inRow(page, 'menu', 'Edit').click();
    await page.getByRole('link', { name: 'Edit the newest version' }).click();
    await page.locator('[data-role=successor]').waitFor({ state: 'detached' });
    assert.equal(await page.inputValue('[data-role=title]'), 'draft');

    await afresh(page, '#/teach?new=1&l=locks&v=1');
    await checkChoiceOfGrade(page);
  },

  async "on another computer, an edit of a course's link keeps its seeds and says what it voids"(visits) {
    const page = await withStored(visits, {}, '#/teach?own=94056b9a599a&l=raft:two-terms,two-leaders&v=1');
    const ownSeeds = page.locator('[data-role=own]');
    await ownSeeds.uncheck();
    await ownSeeds.check();
    assert.match(await page.inputValue('[data-role=course-link]'), /[?&]own=94056b9a599a/);
    await page.locator('[data-choice=two-leaders]').uncheck();
    await page.locator('[data-role=dropped-tasks]', { hasText: 'not in this one: 1.' }).waitFor();

    await afresh(page, '#/teach?l=raft:two-terms&v=1');
    await ownSeeds.check();
    assert.ok(await page.isChecked('[data-role=accept-earlier]'));
    await page.locator('[aria-live]', { hasText: 'Grade everybody with this new link' }).waitFor({ state: 'attached' });

    await afresh(page, '#/teach?new=1&l=raft:two-terms&v=1');
    const proposed = await page.inputValue('[data-role=course-link]');
    assert.match(proposed, /[?&]own=/);
    await page.reload();
    assert.equal(await page.inputValue('[data-role=course-link]'), proposed);
    await ownSeeds.uncheck();
    await page.getByText('as a draft').waitFor();
    assert.doesNotMatch(await page.inputValue('[data-role=course-link]'), /own/);
  },

  async 'a student who changes their ID is first told what becomes of their work'(visits) {
    const page = await withStored(visits, {}, '#/course?own=0a1b&l=raft:two-terms&v=1');
    for (const id of ['s1', 's2']) {
      await page.fill('[data-role=id]', id);
      await page.keyboard.press('Enter');
      await page.locator('[data-role=id-given]', { hasText: id }).getByRole('button').click();
      await page.getByText(`enter ${id} again to get it all back`).waitFor();
      assert.equal(await page.inputValue('[data-role=id]:focus'), id);
    }
  },

  async 'another tab changes neither the lecture nor the story in the editor'(visits) {
    const page = await withStored(visits, OF_0_1_6, '#/teach/courses');
    const editor = await secondTab(page, await inRow(page, 'Week 9: 指向', 'Edit').getAttribute('href'));
    const lecture = await secondTab(page, await editor.getByRole('link', { name: 'Present', exact: true }).getAttribute('href'));
    await inRow(page, 'Week 3: 重试', 'Edit').click();
    await page.getByLabel('Title of the story').fill('Other');
    await editor.getByRole('button', { name: /^Other/ }).waitFor();
    for (const tab of [editor, lecture]) await tab.reload();
    assert.equal(await editor.getByLabel('Title of the story').inputValue(), 'Week 9: 指向');
    await lecture.locator('[data-role=slide]').getByText('Week 9: 指向').waitFor();
    await editor.getByRole('button', { name: 'Delete this story' }).click();
    await lecture.reload();
    await lecture.getByText('look in the bin').waitFor();
  },

  async "a brief's form keeps what is no brief yet, a saved brief opens as itself, and each tab keeps what it typed"(visits) {
    const page = await withStored(visits, {}, '#/design?write=1');
    await page.fill('[name=story]', '100 % & 更多');
    await page.fill('[name=budget]', 'abc');
    await page.reload();
    assert.deepEqual([await page.inputValue('[name=story]'), await page.inputValue('[name=budget]')], ['100 % & 更多', 'abc']);
    await page.getByRole('button', { name: 'Discard it' }).click();
    assert.equal(await page.inputValue('[name=story]'), '');

    const open = async (name) => {
      await page.evaluate(() => (location.hash = '#/teach/courses'));
      await inRow(page, name, 'Edit').click();
      assert.equal(await page.inputValue('[name=title]'), name);
    };
    for (const title of ['A', 'B']) {
      await page.fill('[name=title]', title);
      await page.click('[data-role=try]');
      await open('A');
    }
    await page.fill('[name=title]', 'C');
    await open('A');
    const other = await secondTab(page, new URL(page.url()).hash);
    await page.getByText('Unfinished briefs (1)').click();
    await page.getByRole('button', { name: 'Go on with “C”' }).click();
    await other.fill('[name=title]', 'D');
    for (const tab of [page, other]) await tab.reload();
    assert.deepEqual([await page.inputValue('[name=title]'), await other.inputValue('[name=title]')], ['C', 'D']);
  },

  async 'the course editor reads no story while one types, and says when a platform may refuse its link'(visits) {
    const page = await withStored(visits, OF_0_1_6, '#/teach?new=1&l=locks&v=1');
    await page.getByRole('checkbox', { name: /Week 3: 重试/ }).check();
    await page.locator('[data-role=title]').click();
    await page.evaluate(() => {
      const { getItem } = Storage.prototype;
      window.keysRead = [];
      Storage.prototype.getItem = function (key) {
        window.keysRead.push(key);
        return getItem.call(this, key);
      };
    });
    await page.keyboard.type('Week 11');
    await page.waitForURL(/title=Week%2011/);
    const keys = await page.evaluate(() => window.keysRead);
    assert.deepEqual(['my-courses', 'my-stories'].map((list) => keys.some((key) => key.includes(list))), [true, false]);

    await afresh(page, `#/teach?my=2.${'a'.repeat(2000)}&l=retry&v=1`);
    await page.locator('[data-role=long-link]').waitFor();
  },
};
