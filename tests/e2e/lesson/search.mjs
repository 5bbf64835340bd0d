// "Find me a failure" in the Checks tab, and the verdict on the history.

import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findings } from '../site/access.mjs';
import { INSPECTING, PHONE } from '../support/browser.mjs';
import { netsplit } from '../support/cli.mjs';
import { tagged } from '../runner/tags.mjs';

const SPLIT = join(import.meta.dirname, '../../../lessons/transactions/scripts/split.txt');

/** Opens the search, and first the inspector, which gives way to any tab of the card column. */
async function openSearch(lesson) {
  const { page } = lesson;
  await lesson.lookInside();
  await page.locator('#tab-checks').click();
  await page.locator('[data-role=search-open]').click();
  await page.locator('[data-role=search]').waitFor();
}

/** Presses the button and waits until the search is over. */
async function searched(page) {
  await page.locator('[data-role=search-go]').click();
  // The result of an earlier search must be gone.
  await page.evaluate(() => globalThis.settled());
  await page.locator('[data-role=search-result]').waitFor({ timeout: 60_000 });
  return page.locator('[data-role=search-result]').evaluate(({ dataset }) => ({ ...dataset }));
}

/** Goes on until a property is violated, with the Checks tab open. */
async function violated(lesson) {
  const { page } = lesson;
  await page.locator('#tab-checks').click();
  for (let press = 0; (await page.locator('.check-row--bad').count()) === 0; press++) {
    assert.ok(press < 60, 'the stored run breaks something');
    const { step } = await lesson.status();
    await lesson.next();
    await lesson.until({ step_min: step + 1 });
  }
}

/** Presses the button and gives the verdict on the history. */
async function judge(page) {
  await page.locator('[data-role=linear-go]').click();
  await page.locator('[data-role=linear]').waitFor();
  await page.locator('[data-role=linear-go]').isEnabled();
  return page.locator('[data-role=linear]').getAttribute('data-verdict');
}

async function choose(page, key, index) {
  await page.locator(`[data-role=search] [data-key=${key}]`).selectOption({ index });
}

async function findsAlikeOnThreads(page) {
  const foundOn = async (cores) => {
    await page.evaluate((value) => void Object.defineProperty(navigator, 'hardwareConcurrency', { value, configurable: true }), cores);
    let threads = 0;
    page.on('worker', () => threads++);
    const found = await searched(page);
    assert.equal(threads, cores);
    assert.equal(found.found, 'true');
    return [found, await page.locator('[data-role=search-result]').textContent()];
  };
  assert.deepEqual(await foundOn(3), await foundOn(1));
  await page.evaluate(() => delete navigator.hardwareConcurrency);
}

async function findsNothing(page) {
  const found = await searched(page);
  assert.equal(found.found, 'false');
  const said = await page.locator('[data-role=search-result]').textContent();
  assert.match(said, /in 200 runs under random faults \([\d\u202f]+ steps\), and in [\d\u202f]+ states/);
  assert.match(said, /The search reached its limit on|All states within the limits/);
  assert.match(said, /not a proof/);
  const tick = 'svg path[d="M5 12.5l4.5 4.5L19 7.5"]';
  assert.notEqual(await page.locator(`.check-row--good ${tick}`).count(), 0, 'a property that holds has a tick');
  assert.equal(await page.locator(`[data-role=search-result] ${tick}`).count(), 0);
}

async function stopsSearch(lesson) {
  const { page } = lesson;
  await choose(page, 'effort', 2);
  await page.locator('[data-role=search-go]').click();
  await page.locator('[data-role=search-progress]').filter({ hasText: 'runs a second' }).waitFor();
  assert.ok(await lesson.toLeader());
  // It goes on while another tab is open.
  await page.locator('#tab-state').click();
  await page.locator('.state').waitFor();
  await page.locator('#tab-checks').click();
  await page.locator('[data-state=working]').waitFor();
  assert.equal(await page.locator('[data-role=linear-go]').isDisabled(), true, 'one thing at a time');
  await page.locator('[data-role=search-go]').click();
  await page.locator('[data-state=idle]').waitFor();
  const said = await page.locator('[data-role=search-progress]').textContent();
  assert.match(said, /^Stopped\. Nothing had been found\. [\d\u202f]+ of 20\u202f000 runs were tried/);
}

async function searchesEverySchedule(page) {
  await choose(page, 'how', 1);
  await page.locator('.search__budgets summary').click();
  for (const [key, value] of Object.entries({ timers: 1, requests: 0, crashes: 0, duplicates: 1 })) {
    await page.locator(`[data-role=search] [data-key=${key}]`).fill(String(value));
    await page.locator(`[data-role=search] [data-key=${key}]`).blur();
  }
  const found = await searched(page);
  assert.equal(found.found, 'true');
  const said = await page.locator('[data-role=search-result]').textContent();
  assert.match(said, /The search stopped at the first violation/);
  assert.match(said, /” is violated.*Actions until it is violated: \d+/);
  await page.locator('[data-role=search-play]').first().click();
  await page.locator('.check-row--bad').first().waitFor();
}

/** Asks why the last operation of the history ended so. */
async function tellsWhyInSight(page) {
  await page.locator('.history summary').click();
  await page.locator('.history td button').last().click();
  const why = page.locator('.why');
  await why.waitFor();
  const { top, below } = await why.evaluate((card) => {
    const { top, left, width } = card.getBoundingClientRect();
    const below = document.elementFromPoint(left + width / 2, top + 20);
    return { top, below: card.contains(below) };
  });
  assert.ok(top >= 0 && below, `the card begins at ${top}`);
}

export default {
  async 'a failure is found, by three threads as by one, is played as a branch, and its link is graded'(visits) {
    const lesson = await visits.visit(INSPECTING);
    const { page } = lesson;
    await page.getByRole('tab', { name: 'Tasks' }).click();
    await lesson.unfoldList();
    await page.locator('[data-id=break-vote]').getByRole('button').first().click();
    await openSearch(lesson);
    await choose(page, 'effort', 1);
    await findsAlikeOnThreads(page);
    await choose(page, 'from', 1);
    await choose(page, 'property', 1);
    const found = await searched(page);
    assert.equal(found.found, 'true');
    assert.equal(found.property, 'election-safety');
    assert.match(await page.locator('.search__found').textContent(), /^“Election Safety” is violated/i);
    // Played from here, it comes to the violation.
    const before = await lesson.status();
    await lesson.context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.locator('.search__ways').getByRole('button', { name: 'Copy its link' }).click();
    await page.locator('.search__ways').getByText('Copied.').waitFor();
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    await page.locator('[data-role=search-play]').click();
    assert.equal((await lesson.until({ playing: false })).step, before.step);
    await lesson.play();
    await lesson.skipTo('.check-row--bad[data-id=election-safety]');
    await lesson.pause();
    const { address, digest } = await lesson.share();
    const file = join(tmpdir(), `netsplit-search-${process.pid}.csv`);
    await writeFile(file, `name,task,link\nAda,raft/break-vote,${address}\nBo,raft/break-vote,${copied}\n`);
    const [ada, bo] = netsplit('grade', file).json.submissions;
    assert.deepEqual([ada.solved, ada.digest, bo.solved], [true, digest, true]);
    await lesson.revisit(address.slice(address.indexOf('#')));
    assert.equal((await lesson.status()).digest, digest, 'for a new visitor it is the same run');
  },

  'the smallest run from the start opens, and is as broken': tagged(['firefox'], async (visits) => {
    const lesson = await visits.visit(INSPECTING);
    const { page } = lesson;
    await page.getByRole('tab', { name: 'Tasks' }).click();
    await lesson.unfoldList();
    await page.locator('[data-id=break-log]').getByRole('button').first().click();
    // A pause that ends at once changes nothing, so no failure needs it. A crash might help the one that is found.
    await lesson.menu('node-1', 'Pause');
    await lesson.menu('node-1', 'Resume');
    await openSearch(lesson);
    await choose(page, 'from', 1);
    const found = await searched(page);
    assert.equal(found.found, 'true');
    await page.locator('[data-role=search-smallest]').click();
    await page.locator('.banner').waitFor({ state: 'attached' });
    await lesson.lookInside();
    await page.locator('#tab-checks').click();
    await page.locator('.check-row--bad').first().waitFor();
  }),

  async 'in correct Raft a search says how much it tried, can be stopped, and finds a failure only with lying disks'(visits) {
    const lesson = await visits.visit(INSPECTING);
    const { page } = lesson;
    await openSearch(lesson);
    assert.equal(await judge(page), 'none');
    assert.match(await page.locator('[data-role=linear]').textContent(), /No client has sent/);
    await findsNothing(page);
    await choose(page, 'disk-faults', 3);
    assert.match(await page.locator('[data-role=disks-note]').textContent(), /even a correct algorithm/);
    assert.equal((await searched(page)).found, 'true');
    await choose(page, 'disk-faults', 0);
    await stopsSearch(lesson);
    await lesson.follow('#/lesson/heartbeat');
    await openSearch(lesson);
    assert.equal(await page.locator('[data-role=search] [data-key^=disk]').count(), 0, 'a lesson without disks offers no disk faults');
  },

  async 'a planted bug is found at the first press from the settings that break it, or among every schedule within bounds'(visits) {
    const lesson = await visits.visit(INSPECTING);
    const { page } = lesson;
    await lesson.tab('Experiments').click();
    await page.locator('.variant').first().waitFor();
    assert.equal(await page.locator('.variant:visible').count(), 7, 'the correct protocol, and six variants');
    await lesson.unfoldList();
    const variant = page.locator('.variant[data-id=commit-by-counting]');
    await variant.locator('summary').click();
    await variant.getByRole('button', { name: 'Find a run that fails' }).click();
    const found = variant.locator('[data-role=search-run]');
    await found.waitFor({ timeout: 60_000 });
    assert.deepEqual(await findings(page), []);
    const run = await found.getAttribute('href');
    await found.click();
    await page.getByText('The search found this run').waitFor();
    assert.equal(await page.locator('.inspector').count(), 0, 'the inspector would cover the explanation');
    await page.locator('.climax').waitFor();
    await lesson.revisit(run);
    await lesson.lookInside();
    await page.locator('#tab-checks').click();
    await page.locator('.check-row--bad').first().waitFor();
    await lesson.follow('#/lesson/raft?show=variant.revote-refused');
    await openSearch(lesson);
    await searchesEverySchedule(page);
  },

  async 'the checks say why a property is not claimed, and why a history is not judged'(visits) {
    const { link } = netsplit('run', 'transactions', '--param', 'mode=3pc', '--script', SPLIT).json;
    const lesson = await visits.visit({ ...INSPECTING, path: link.slice(link.indexOf('#')) });
    const { page } = lesson;
    await page.locator('#tab-checks').click();
    const row = page.locator('.check-row[data-id=atomic]');
    await row.getByText(/^Not claimed since [\d.]+ m?s, because /).waitFor();
    assert.equal(await row.getAttribute('class'), 'check-row');
    assert.match(await page.locator('.checks [role=status]').first().textContent(), /Not claimed: \d/);
    await lesson.follow('#/lesson/voting?show=variant.first-answer');
    await violated(lesson);
    await openSearch(lesson);
    assert.equal(await judge(page), 'none');
    assert.match(await page.locator('[data-role=linear]').textContent(), /no single copy/);
  },

  async 'why an operation ended so is told in sight, and what was found goes with its run'(visits) {
    const lesson = await visits.visit({ ...INSPECTING, path: '#/lesson/voting?show=variant.reads-one' });
    const { page } = lesson;
    await violated(lesson);
    await tellsWhyInSight(page);
    await page.locator('[data-role=search-open]').click();
    assert.equal(await judge(page), 'no');
    // What is violated already is not looked for, and that is said.
    await choose(page, 'from', 1);
    const found = await searched(page);
    assert.equal(found.found, 'false');
    assert.match(await page.locator('[data-role=passed-over]').textContent(), /Already violated.*: \S+/);
    // Another run is another matter.
    await lesson.press('New seed');
    await page.locator('[data-role=search-result]').waitFor({ state: 'detached' });
    assert.equal(await page.locator('[data-role=linear]').count(), 0);
  },

  async 'a search that finds no violation shows a run in which an unclaimed promise is in fact broken'(visits) {
    const { link } = netsplit('run', 'foundations', '--param', 'mode=timeout', '--until', '0s').json;
    const lesson = await visits.visit({ ...INSPECTING, path: link.slice(link.indexOf('#')) });
    const { page } = lesson;
    await openSearch(lesson);
    assert.equal((await searched(page)).found, 'false');
    assert.match(await page.locator('[data-role=search-result]').textContent(), /^No property broke while its assumptions held/);
    await page.locator('[data-role=broken-in-fact] [data-role=search-play]').click();
    await lesson.until({ playing: false });
    await lesson.play();
    const skipToBreak = () => {
      const row = () => document.querySelector('.check-row[data-id=agreement]');
      return globalThis.fastForward(() => row().textContent.includes('in fact broken'), 30_000);
    };
    assert.ok(await page.evaluate(skipToBreak));
  },

  async 'on a phone and in Chinese, a history is judged, and what can not be ordered is named and explained in sight'(visits) {
    const lesson = await visits.visit({ ...INSPECTING, ...PHONE, path: '#/lesson/voting?show=variant.reads-one', lang: 'zh' });
    const { page } = lesson;
    await lesson.lookInside();
    await violated(lesson);
    await tellsWhyInSight(page);
    await page.locator('.why__head button').click();
    await page.locator('[data-role=search-open]').click();
    assert.equal(await judge(page), 'no');
    assert.match(await page.locator('[data-role=linear]').textContent(), /不可线性化/);
    assert.deepEqual(await findings(page), []);
    // Before the answer that fits nowhere, everything fits.
    const { step } = await lesson.status();
    await page.keyboard.press('ArrowLeft');
    await page.waitForFunction((step) => Number(document.querySelector('[data-role=run]').dataset.step) < step, step);
    assert.equal(await judge(page), 'yes');
  },
};
