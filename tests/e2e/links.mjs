// Share links: what a friend gets, and what is said of links that can not be opened.

import assert from 'node:assert/strict';
import { mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findings } from './access.mjs';
import { AT_START, INSPECTING } from './browser.mjs';
import { netsplit, printed } from './cli.mjs';
import { LESSONS } from './lessons.mjs';
import { tagged } from './tags.mjs';

/** A run with a crash in it, and its link. */
async function shared(visits) {
  const lesson = await visits.visit(AT_START);
  const leader = await lesson.toLeader();
  await lesson.menu(leader.id, 'Crash');
  for (let press = 0; press < 3; press++) await lesson.next();
  return { lesson, status: await lesson.status(), link: await lesson.share() };
}

/** What the page says of a link that it does not open; its start must be offered. */
async function refusal(lesson, run) {
  const { page } = lesson;
  await lesson.revisit(`#/lesson/raft?run=${run}`);
  const alert = page.getByRole('alert');
  const words = await alert.innerText();
  await alert.getByRole('link').click();
  await page.waitForSelector('[data-role=run][data-now-us="0"]');
  return words;
}

export default {
  async 'a run is saved in the formats of other tools, as the command line prints it'(visits) {
    const lesson = await visits.visit(AT_START);
    await lesson.toLeader();
    await lesson.press('Share');
    const { page } = lesson;
    const address = await page.locator('dialog textarea').first().inputValue();
    for (const format of ['csv', 'json', 'edn', 'mermaid', 'shiviz', 'otlp']) {
      const saved = page.waitForEvent('download');
      await page.locator(`[data-role=export-${format}]`).click();
      const text = await readFile(await (await saved).path(), 'utf8');
      const mark = format === 'csv' ? '\ufeff' : '';
      assert.equal(text, mark + printed('run', 'raft', '--link', address, '--lang', 'en', '--export', format).stdout, format);
    }
  },

  'a friend gets the same run, and can play it from its start': tagged(['firefox'], async (visits) => {
    const { status, link } = await shared(visits);
    assert.equal(link.digest, status.digest, 'the dialog shows the digest of the moment');
    const friend = await visits.visit({ path: link.hash });
    assert.deepEqual(await friend.status(), status, 'same step, time and digest');
    const banner = friend.page.locator('.banner');
    await friend.fastest();
    await banner.getByRole('button').first().click();
    await friend.until({ step: status.step, playing: false });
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
    for (const wish of [{}, { lang: 'zh', theme: 'dark' }, { width: 390, height: 844, touch: true }]) {
      const friend = await visits.visit({ ...AT_START, path: hash, ...wish });
      assert.deepEqual(await friend.status(), status);
      const said = friend.page.locator('.said');
      assert.equal(await said.locator('q').innerText(), words);
      assert.match(await said.innerText(), wish.lang ? /分享这次运行的人/ : /the person who shared this run/);
      assert.match(await friend.page.locator('.banner').innerText(), wish.lang ? /分享者/ : /the person who shared it/);
      assert.equal(await friend.page.locator('.story__step').count(), 0, 'no card speaks of something else');
      assert.deepEqual(await findings(friend.page), []);
      await friend.thing('node-0').press('Enter');
      await friend.page.locator('.menu .quick').first().click();
      await said.waitFor({ state: 'detached' });
      await friend.page.locator('[data-role=caused]').waitFor();
    }
    const framed = await visits.visit({ path: embed.match(/#[^"]+/)[0].replaceAll('&amp;', '&'), width: 800, height: 520 });
    assert.ok((await framed.page.locator('.frame__caption').innerText()).includes(words));
  },

  async 'a run that is left by a new seed or a restart can be gone back to'(visits) {
    const { lesson, status } = await shared(visits);
    for (const name of ['New seed', 'Restart']) {
      await lesson.press(name);
      const back = lesson.button('Go back to it');
      await back.waitFor();
      assert.notEqual((await lesson.status()).digest, status.digest);
      await lesson.page.keyboard.press('ArrowRight');
      await back.click();
      assert.deepEqual(await lesson.until({ step: status.step }), status, name);
    }
  },

  'the command line has the same digest for the same link': tagged(['brief'], async (visits) => {
    const { status, link } = await shared(visits);
    const { json } = netsplit('run', 'raft', '--link', link.address);
    assert.equal(json.digest, status.digest);
    assert.equal(json.now_us, status.now_us);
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

  async 'the copy button copies the link'(visits) {
    const { lesson, link } = await shared(visits);
    await lesson.context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await lesson.press('Share');
    const dialog = lesson.page.locator('dialog[open]');
    await dialog.getByRole('button', { name: 'Copy' }).first().click();
    await dialog.getByText('Copied.').waitFor();
    assert.equal(await lesson.page.evaluate(() => navigator.clipboard.readText()), link.address);
  },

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

  'damaged and truncated links say so and offer the start': tagged(['firefox'], async (visits) => {
    const { lesson, link } = await shared(visits);
    const run = link.hash.split('run=')[1];
    const other = run.at(-9) === 'A' ? 'B' : 'A';
    const changed = run.slice(0, -9) + other + run.slice(-8);
    for (const bad of [changed, run.slice(0, run.length / 2), 'nonsense', '1.', `${run}A`]) {
      assert.match(await refusal(lesson, bad), /damaged: characters are missing or changed/, bad);
    }
    await lesson.revisit(`${link.hash}%E3%80%82`);
    await lesson.until({ digest: link.digest });
  }),

  async 'a link of another engine names both versions'(visits) {
    const { lesson, link } = await shared(visits);
    const [version, body] = link.hash.split('run=')[1].split('.');
    const words = await refusal(lesson, `${Number(version) + 41}.${body}`);
    assert.match(words, new RegExp(`engine version ${Number(version) + 41}\\. In this version, ${version},`));
  },

  async 'a link that is too long says so'(visits) {
    assert.match(await refusal(await visits.visit(AT_START), `1.${'A'.repeat(20_000)}`), /longer than any this page makes/);
  },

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
