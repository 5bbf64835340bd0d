// Share links: what a friend gets, and what is said of links that can not be opened.

import assert from 'node:assert/strict';
import { mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findings } from '../site/access.mjs';
import { AT_START, INSPECTING, PHONE } from '../support/browser.mjs';
import { netsplit, printed } from '../support/cli.mjs';
import { LESSONS } from '../support/lessons.mjs';
import { tagged } from '../runner/tags.mjs';

/** A run with a crash in it, and its link. */
async function shared(visits) {
  const lesson = await visits.visit(AT_START);
  const leader = await lesson.toLeader();
  await lesson.menu(leader.id, 'Crash');
  for (let press = 0; press < 3; press++) await lesson.next();
  return { lesson, status: await lesson.status(), link: await lesson.share() };
}

/** What the page says of a link that it does not open; its start must be offered. */
async function refusal(lesson, run, { loads = false } = {}) {
  const { page } = lesson;
  const hash = `#/lesson/raft?run=${run}`;
  await (loads ? lesson.revisit(hash) : lesson.follow(hash));
  const alert = page.getByRole('alert');
  const words = await alert.innerText();
  await alert.getByRole('link').click();
  await page.waitForSelector('[data-role=run][data-now-us="0"]');
  return words;
}

/** The run that is left by a new seed or a restart can be gone back to. */
async function assertWayBack(lesson, status) {
  for (const name of ['New seed', 'Restart']) {
    await lesson.press(name);
    const back = lesson.button('Go back to it');
    await back.waitFor();
    assert.notEqual((await lesson.status()).digest, status.digest);
    await lesson.page.keyboard.press('ArrowRight');
    await back.click();
    assert.deepEqual(await lesson.until({ step: status.step }), status, name);
  }
}

/** The page of a shared run shows the sharer's words as theirs, until the friend acts. */
async function assertSaid(friend, { status, words, lang }) {
  assert.deepEqual(await friend.status(), status);
  const said = friend.page.locator('.said');
  assert.equal(await said.locator('q').innerText(), words);
  assert.match(await said.innerText(), lang ? /分享这次运行的人/ : /the person who shared this run/);
  assert.match(await friend.page.locator('.banner').innerText(), lang ? /分享者/ : /the person who shared it/);
  assert.equal(await friend.page.locator('.story__step').count(), 0, 'no card speaks of something else');
  assert.deepEqual(await findings(friend.page), []);
  await friend.thing('node-0').press('Enter');
  await friend.page.locator('.menu .quick').first().click();
  await said.waitFor({ state: 'detached' });
  await friend.page.locator('[data-role=caused]').waitFor();
}

export default {
  'a friend gets the same run, and can play it from its start': tagged(['firefox'], async (visits) => {
    const { status, link } = await shared(visits);
    assert.equal(link.digest, status.digest, 'the dialog shows the digest of the moment');
    const friend = await visits.visit({ path: link.hash });
    assert.deepEqual(await friend.status(), status, 'same step, time and digest');
    const banner = friend.page.locator('.banner');
    await friend.fastest();
    await banner.getByRole('button').first().click();
    await friend.until({ playing: true });
    await friend.skipTo('[data-role=run][data-playing=false]');
    assert.deepEqual(await friend.status(), status, 'it stops at the moment that was shared, and asks nothing before');
    const timeline = friend.page.getByRole('slider', { name: 'Timeline' });
    await timeline.press('Home');
    for (let step = 0; step < status.step; step++) await timeline.press('ArrowRight');
    assert.equal((await friend.status()).digest, status.digest, 'played again, it is the same');
  }),

  async 'whoever shares a run can say something, which is shown as theirs'(visits) {
    const { lesson, status } = await shared(visits);
    const words = '<b>S3</b> leads & run=1: 客户端以为 x=2 已写入。';
    await lesson.press('Share');
    await lesson.page.locator('dialog input').fill(`\u202e${words}\u0007`);
    const [address, embed] = await lesson.page.locator('dialog textarea').evaluateAll((all) => all.map((it) => it.value));
    assert.equal(netsplit('run', 'raft', '--link', address).json.digest, status.digest, 'it is no part of the run');
    const hash = address.slice(address.indexOf('#'));
    await assertSaid(await visits.visit({ ...AT_START, ...PHONE, path: hash }), { status, words });
    await lesson.revisit(hash);
    await assertSaid(lesson, { status, words });
    await lesson.page.emulateMedia({ colorScheme: 'dark' });
    await lesson.revisit(`${hash}&lang=zh-CN`);
    await assertSaid(lesson, { status, words, lang: 'zh' });
    await lesson.page.setViewportSize({ width: 800, height: 520 });
    await lesson.revisit(embed.match(/#[^"]+/)[0].replaceAll('&amp;', '&'));
    assert.ok((await lesson.page.locator('.frame__caption').innerText()).includes(words));
  },

  'a run can be left and gone back to, its link is copied, and the command line has its digest and its exports': tagged(['brief'], async (visits) => {
    const { lesson, status, link } = await shared(visits);
    const { json } = netsplit('run', 'raft', '--link', link.address);
    assert.equal(json.digest, status.digest);
    assert.equal(json.now_us, status.now_us);

    const { page } = lesson;
    await lesson.context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await lesson.press('Share');
    const dialog = page.locator('dialog[open]');
    await dialog.getByRole('button', { name: 'Copy' }).first().click();
    await dialog.getByText('Copied.').waitFor();
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), link.address);
    for (const format of ['csv', 'json', 'edn', 'mermaid', 'shiviz', 'otlp']) {
      const saved = page.waitForEvent('download');
      await page.locator(`[data-role=export-${format}]`).click();
      const text = await readFile(await (await saved).path(), 'utf8');
      const mark = format === 'csv' ? '\ufeff' : '';
      assert.equal(text, mark + printed('run', 'raft', '--link', link.address, '--lang', 'en', '--export', format).stdout, format);
    }
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
    await assertWayBack(lesson, status);
  }),

  'every lesson has the digest of the command line': tagged(['firefox-only', 'digests'], async (visits) => {
    const { page } = await visits.visit(AT_START);
    for (const { id: name } of LESSONS) {
      const stored = await (await fetch(new URL(`text/${name}.runs.txt`, visits.address))).text();
      for (const line of stored.split('\n').filter((line) => line.startsWith('variant.')).slice(0, 2)) {
        const { link, digest } = netsplit('run', name, '--link', line.split(' ')[1]).json;
        await page.evaluate((hash) => (location.hash = hash), link);
        await page.waitForSelector(`[data-digest="${digest}"]`);
      }
      assert.ok(page.url().includes(`${name}?run=`), `${name} has a run to compare`);
    }
  }),

  'a solved task is handed in as a link, which the command line grades': tagged(['firefox'], async (visits) => {
    const lesson = await visits.visit(AT_START);
    await lesson.unasked();
    const leader = await lesson.toLeader();
    await lesson.menu(leader.id, 'Crash');
    await lesson.tab('Tasks').click();
    const task = lesson.page.locator('.task[data-id=two-terms]');
    await task.waitFor();
    for (let press = 0; press < 40 && !(await task.locator('[data-role=hand-in]').count()); press++) {
      const { step } = await lesson.status();
      await lesson.next();
      await lesson.until({ step_min: step + 1 });
    }
    await task.locator('[data-role=hand-in]').click();
    const dialog = lesson.page.locator('dialog[open]');
    await dialog.getByLabel('Your name').fill('Ada');
    const line = await dialog.locator('textarea').inputValue();
    assert.match(line, /^Ada,raft\/two-terms,http/);
    const link = line.split(',').at(-1);
    const file = join(await mkdtemp(join(tmpdir(), 'netsplit-')), 'class.csv');
    await writeFile(file, `name,task,link\nAda,raft/two-terms,${link}\nBob,raft/two-leaders,${link}\n`);
    const [ada, bob] = netsplit('grade', file).json.submissions;
    assert.deepEqual([ada.solved, bob.solved], [true, false]);
    assert.match(ada.faults, /crash 1/);
  }),

  'a link that is damaged, truncated, too long or of another engine says so and offers the start': tagged(['firefox'], async (visits) => {
    const { lesson, link } = await shared(visits);
    const run = link.hash.split('run=')[1];
    const other = run.at(-9) === 'A' ? 'B' : 'A';
    const changed = run.slice(0, -9) + other + run.slice(-8);
    for (const bad of [changed, run.slice(0, run.length / 2), 'nonsense', '1.', `${run}A`]) {
      assert.match(await refusal(lesson, bad, { loads: bad !== 'nonsense' }), /damaged: characters are missing or changed/, bad);
    }
    const [version, body] = run.split('.');
    const words = await refusal(lesson, `${Number(version) + 41}.${body}`, { loads: true });
    assert.match(words, new RegExp(`engine version ${Number(version) + 41}\\. In this version, ${version},`));
    assert.match(await refusal(lesson, `1.${'A'.repeat(20_000)}`, { loads: true }), /longer than any this page makes/);
    await lesson.revisit(`${link.hash}%E3%80%82`);
    await lesson.until({ digest: link.digest });
  }),

  async 'a violated property of a shared run is red in Checks and on the timeline'(visits) {
    const script = 'lessons/raft/scripts/break-vote.txt';
    const { json, status } = netsplit('run', 'raft', '--variant', 'vote-not-persisted', '--script', script);
    assert.equal(status, 1, 'the command line calls it violated');
    const lesson = await visits.visit({ ...INSPECTING, path: json.link });
    assert.equal((await lesson.status()).digest, json.digest);
    await lesson.page.locator('.timeline .mark--violation').first().waitFor({ state: 'attached' });
    await lesson.tab('Checks').click();
    const check = lesson.page.locator('.check-row[data-id="election-safety"]');
    assert.match(await check.getAttribute('class'), /check-row--bad/);
    assert.match(await check.innerText(), /violated/);
    const step = json.properties.find(({ id }) => id === 'election-safety').step;
    await check.getByRole('button').click();
    assert.equal((await lesson.status()).step, step, 'its button goes to the moment');
    const others = lesson.page.locator('.check-row--bad');
    assert.equal(await others.count(), 1, 'only what is violated is red');
    const colour = (selector) => lesson.page.locator(selector).first().evaluate((it) => getComputedStyle(it).color);
    assert.notEqual(
      await colour('.check-row--bad .check-row__light'),
      await colour('.check-row--good .check-row__light'),
    );
  },
};
