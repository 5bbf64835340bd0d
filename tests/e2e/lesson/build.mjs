// The tab where a rule is built of lines.

import assert from 'node:assert/strict';
import { mkdtemp, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AT_START } from '../support/browser.mjs';
import { netsplit } from '../support/cli.mjs';

async function opened(visits, options) {
  const lesson = await visits.visit({ ...AT_START, ...options });
  await lesson.show('build');
  await lesson.page.locator('[data-role=build]').waitFor();
  return lesson;
}

/** Tries the lines that are chosen, and says what came of it. */
async function tried(page) {
  await page.locator('[data-role=build-try]').click();
  return ended(page);
}

async function ended(page) {
  const end = page.locator('[data-role=build]:not([data-state=idle], [data-state=working])');
  await end.waitFor({ timeout: 120_000 });
  return end.getAttribute('data-state');
}

/** Tries the first rule with no line at all. A few runs break that, and show that the lesson's search has loaded. */
export async function tryNoLines(lesson) {
  await lesson.show('build');
  await lesson.page.locator('[data-role=build]').waitFor();
  assert.equal(await tried(lesson.page), 'broke');
}

/** Chooses the needed lines of each rule: they must hold, and solve its task. */
export async function buildRules(lesson, rules) {
  const { page } = lesson;
  await lesson.show('build');
  await page.locator('[data-role=build]').waitFor();
  for (const { id, needed } of rules) {
    const choice = page.locator(`.build__rules [data-rule=${id}]`);
    if (await choice.count()) await choice.click();
    for (const line of needed) await page.locator(`[data-line=${line}]`).check();
    assert.equal(await tried(page), 'held', id);
    assert.ok(await page.locator('[data-role=hand-in]').count(), `${id} is solved`);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
    assert.ok(wide <= 0, `${id}: nothing is wider than the phone`);
  }
}

export default {
  async 'a rule is built with the keyboard alone: it fails, is mended, and is handed in'(visits) {
    const { page } = await opened(visits);
    // Until then the space key belongs to the run: a pointer opened the tab.
    await page.keyboard.press('Tab');
    const press = async (selector, key) => {
      await page.locator(selector).focus();
      await page.keyboard.press(key);
    };
    const tries = async () => {
      await press('[data-role=build-try]', 'Enter');
      return ended(page);
    };
    await press('[data-line=once]', 'Space');
    await press('[data-line=disk]', 'Space');
    assert.equal(await tries(), 'broke');
    assert.ok(await page.locator('.build__end').evaluate((it) => it.contains(document.activeElement)));
    await press('[data-role=build-play]', 'Enter');
    await page.locator('[data-role=built]').waitFor();
    await page.locator('.climax').waitFor();
    await page.locator('[data-role=build]').waitFor();
    assert.ok(await page.locator('[data-line=once]').isChecked(), 'the lines are those of the run');
    await press('[data-line=up-to-date]', 'Space');
    await press('[data-line=leader]', 'Space');
    assert.equal(await tries(), 'held');
    assert.equal(await page.locator('[data-role=hand-in]').count(), 0, 'a line too many solves nothing');
    await press('[data-line=leader]', 'Space');
    assert.equal(await tries(), 'held');
    await press('[data-role=hand-in]', 'Enter');
    const dialog = page.locator('dialog[open]');
    await dialog.getByLabel('Your name').fill('Ada');
    const line = await dialog.locator('textarea').inputValue();
    const file = join(await mkdtemp(join(tmpdir(), 'netsplit-')), 'class.csv');
    await writeFile(file, `name,task,link\n${line}\n`);
    const [ada] = netsplit('grade', file).json.submissions;
    assert.deepEqual([ada.name, ada.solved], ['Ada', true]);
  },
};
