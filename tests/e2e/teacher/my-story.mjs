// My story: collecting moments, editing them, and presenting them from a link, a file or a course.
//
// A moment is one slide of a teacher's own story: a step of a run, with a title and sentences. `findings` lists axe's
// accessibility violations.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { findings } from '../site/access.mjs';
import { LAPTOP, PHONE } from '../support/browser.mjs';

const HALL = { width: 1280, height: 720 };
const MARKUP = '<img src=x> & "so" on';
const titles = (page) => page.$$eval('.my-story__moment [data-role=edit]', (all) => all.map((it) => it.ariaLabel.replace('Edit: ', '')));
const stories = (page) => page.locator('.my-story__list b').allTextContents();
const released = (file) => readFile(new URL(`../../it/released/${file}`, import.meta.url), 'utf8');
const openFile = (page, buffer) => page.locator('input[type=file]').setInputFiles({ name: 'week.txt', mimeType: 'text/plain', buffer });

/** Adds the moment that the lesson shows, and returns the digest of its run. */
async function add(lesson, fields) {
  const { page } = lesson;
  await (await lesson.unfold('menu')).getByRole('button', { name: 'Add to my story' }).click();
  await page.getByText('Ask a question').click();
  for (const [name, words] of Object.entries(fields)) await page.locator('dialog').getByRole('textbox', { name }).fill(words);
  await page.getByRole('button', { name: 'Add', exact: true }).click();
  await page.locator('[data-role=added]').waitFor();
  return (await lesson.status()).digest;
}

async function press(lesson, key) {
  await lesson.page.keyboard.press(key);
  await lesson.rendered();
}

/** Gives the third sentence of the moment "Leader" to S2 with the mouse, and the first to S4 with the keyboard. */
async function point(page) {
  await page.getByLabel('Edit: Leader').click();
  await page.getByRole('button', { name: 'Sentence 3' }).click();
  await page.locator('dialog [data-pick=node-1]').click();
  await page.locator('dialog [data-pick=node-3]').press('Enter');
  assert.deepEqual(await page.locator('dialog [aria-pressed]').allTextContents(), ['Sentence 1 · S4', 'Sentence 2', 'Sentence 3 · S2', 'Preview']);
  assert.deepEqual(await findings(page), []);
  await page.getByRole('button', { name: 'Save', exact: true }).click();
}

async function assertPointers(page) {
  assert.deepEqual(await page.locator('.pin').allTextContents(), ['1', '3']);
  assert.equal(await page.locator('.hall__caption li').count(), 3);
  assert.equal(await page.locator('.node:not(.node--dim, .node--absent)').count(), 2);
}

export default {
  async 'moments of two lessons get pointers and an order, and are presented from their link in another browser'(visits) {
    const teacher = await visits.visit({ ...LAPTOP, path: '#/lesson/raft?card=leader' });
    const leader = await add(teacher, { Title: 'Leader', Sentences: 'One\nTwo\nThree' });
    await teacher.reopen('#/lesson/retry?card=lost-reply');
    const lost = await add(teacher, { Title: 'Lost', Sentences: MARKUP, Question: 'Again?', Answer: 'Yes', Reason: 'A key.' });
    await teacher.follow('#/lesson/retry?card=last');
    const last = await add(teacher, { Title: 'Last' });
    await teacher.page.getByRole('link', { name: 'Open my story' }).click();
    await point(teacher.page);
    await teacher.page.getByLabel('Move down: Leader').press('Enter');
    await press(teacher, 'Enter');
    assert.deepEqual(await titles(teacher.page), ['Lost', 'Last', 'Leader'], 'the focus follows the moment');
    assert.deepEqual(await findings(teacher.page), []);

    const link = await teacher.page.getByLabel('Link to the story').inputValue();
    const hall = await visits.visit({ ...HALL, path: link.slice(link.indexOf('#')) });
    const { page } = hall;
    const caption = async () => (await page.innerText('.hall__caption')).split(/\n+/);
    await page.locator('[data-role=slide]').waitFor();
    await press(hall, 'PageDown');
    await hall.until({ digest: lost });
    assert.deepEqual(await caption(), ['Lost', MARKUP]);
    assert.equal(await page.locator('.pin').count(), 1, 'one line has one number');
    assert.deepEqual(await findings(page), []);
    await press(hall, 'ArrowRight');
    assert.deepEqual(await caption(), ['Again?']);
    await press(hall, 'PageDown');
    assert.deepEqual(await caption(), ['Again?', 'Yes', 'A key.']);
    await press(hall, 'PageDown');
    await page.locator('[data-playing=true]').waitFor();
    await hall.skipTo('.hall__caption li');
    await hall.until({ digest: last });
    await press(hall, 'PageDown');
    await hall.until({ digest: leader });
    await assertPointers(page);
    await page.reload();
    await hall.until({ digest: leader });
    await hall.menu('node-0', 'Crash');
    await page.locator('[data-role=to-story]').click();
    await hall.until({ digest: leader });
    await press(hall, 'PageDown');
    assert.deepEqual(await page.locator('[data-role=slide] li').allTextContents(), ['Lost', 'Last', 'Leader']);
    assert.deepEqual(await page.evaluate(() => Object.keys(localStorage).filter((key) => !key.endsWith('coached'))), []);
  },

  async 'copies are added beside the stories of 0.1.5, a deletion is undone, and a refused write is reported'(visits) {
    const teacher = await visits.visit({ ...LAPTOP, path: '#/story' });
    const { page } = teacher;
    await page.evaluate((stored) => Object.assign(localStorage, JSON.parse(stored)), await released('storage-0.1.5.json'));
    await page.reload();
    const link = (await released('story-link-0.1.5.txt')).trim();
    const copy = async (news) => {
      await page.evaluate((hash) => (location.hash = hash), link);
      await page.getByRole('button', { name: 'Edit a copy' }).click();
      await page.getByText(news).waitFor();
    };
    await copy('no copy was added');
    await page.getByLabel('Title of the story').fill('Mine');
    await copy('The copy was added');
    await copy('no copy was added');
    await page.getByLabel('Title of the story').fill('Ours');
    await page.getByRole('button', { name: /^Week 2/ }).click();
    await page.getByRole('button', { name: 'Delete this story' }).click();
    await page.reload();
    await page.getByText('Bin (1)').click();
    assert.deepEqual(await findings(page), []);
    await page.getByRole('button', { name: 'Bring back “Week 2”' }).click();
    assert.deepEqual(await stories(page), ['Mine', 'Week 2', 'Ours']);
    await page.evaluate(() => {
      Storage.prototype.setItem = () => {
        throw new Error('full');
      };
    });
    await copy('The copy was added');
    await page.getByRole('button', { name: /^Mine/ }).click();
    assert.match(await page.getByRole('alert').innerText(), /refuses to keep/);
    assert.equal(await page.getByText('Not saved').count(), 1);
  },

  async 'its file opens in any encoding, a damaged one changes nothing, and a course has it without a task'(visits) {
    const teacher = await visits.visit({ ...PHONE, path: '#/lesson/retry?card=lost-reply' });
    const { page } = teacher;
    const digest = await add(teacher, { Title: 'Lost', Sentences: 'One.' });
    await page.getByRole('link', { name: 'Open my story' }).click();
    const [saved] = await Promise.all([page.waitForEvent('download'), page.getByText('Save as a file').click()]);
    const text = await readFile(await saved.path(), 'utf8');
    await openFile(page, Buffer.from(text.replace('Text:', 'Txet:')));
    assert.match(await page.getByRole('alert').innerText(), /^week.txt was not opened.* Line 7: /);
    assert.deepEqual(await titles(page), ['Lost']);
    await openFile(page, Buffer.from(text.replace('Lost', '丢失'), 'utf16le'));
    await page.getByLabel('Edit: 丢失').waitFor();
    await openFile(page, Buffer.from(text.slice(text.indexOf('Format')).replace('Lost', 'Réponse égarée'), 'latin1'));
    await page.getByText('read as windows-1252').waitFor();
    await page.getByLabel('Delete: Réponse égarée').click();
    await page.getByRole('status').getByRole('button', { name: 'Undo' }).click();
    assert.deepEqual(await stories(page), ['Lost', '丢失', 'Réponse égarée']);
    await page.getByRole('link', { name: 'Put it in a course' }).click();
    await page.getByRole('link', { name: 'Grade', exact: true }).click();
    await page.getByText('Its tasks: 0.').waitFor();
    await page.goBack();
    await page.getByRole('link', { name: 'Open the course' }).click();
    await page.fill('[data-role=id]', 's1');
    await page.keyboard.press('Enter');
    await page.getByRole('link', { name: 'Réponse égarée' }).click();
    await page.getByRole('button', { name: 'Continue' }).click();
    await teacher.until({ digest });
    assert.ok((await page.locator('.stage').boundingBox()).height > 400, 'a phone has room for the picture');
    await page.getByRole('link', { name: 'End presenting' }).click();
    await page.locator('html:not(.presenter) [data-role=own-stories]').waitFor();
  },
};
