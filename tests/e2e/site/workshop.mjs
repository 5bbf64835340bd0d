// The workshop: a student writes a node in Python, and watches it fail.
//
// The option `calm` asks for reduced motion. The hook `watched` gets the page before it opens. `findings` lists axe's
// accessibility violations.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { findings } from './access.mjs';
import { LAPTOP, PHONE } from '../support/browser.mjs';
import { saved } from '../support/classroom.mjs';
import { afresh } from '../support/classroom.mjs';
import { tagged } from '../runner/tags.mjs';

const TESTS = join(import.meta.dirname, '../../../crates/workshop/tests');
const ELECTION = await readFile(join(TESTS, 'solutions/election/reference.py'), 'utf8');
/** A vote that arrives twice counts twice. */
const WRONG = ELECTION.replace('node.votes = {me}', 'node.votes = [me]').replace('votes.add(', 'votes.append(');
/** The time allowed for a check of 500 runs, on a busy machine. */
const CHECK_MS = 200_000;

const role = (page, name) => page.locator(`[data-role=${name}]`);
const draft = (page, id) => page.evaluate((key) => localStorage.getItem(key), `netsplit.workshop.draft.${id}`);

async function open(visits, query, options = {}) {
  const lesson = await visits.visit({ ...LAPTOP, path: `#/lesson/workshop?${query}`, ...options });
  await ready(lesson.page);
  return lesson;
}

async function ready(page) {
  await page.locator('.cm-content').waitFor();
  await role(page, 'run').waitFor();
}

/** Replaces the program, as an input method would: without the editor's own indenting. */
async function type(page, source) {
  await page.locator('.cm-content').click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
}

async function verdict(page, words, timeout) {
  await role(page, 'verdict').getByText(words).waitFor({ timeout });
}

/** Fast-forwards the run that the program has begun, until its verdict has these words. */
async function playToVerdict(page, words) {
  const hasCome = (words) => globalThis.fastForward(() => document.querySelector('[data-role=verdict]')?.textContent.includes(words), 60_000);
  assert.ok(await page.evaluate(hasCome, words), words);
  await verdict(page, words);
}

async function fromMenu(page, name) {
  await role(page, 'menu').locator('> button').click();
  await role(page, name).first().click();
}

async function sharedAddress(page) {
  await role(page, 'share').click();
  const address = await page.locator('dialog[open] textarea').first().inputValue();
  await page.keyboard.press('Escape');
  return address;
}

/** Waits until the editor points at a line with this code. */
async function pointsAt(page, code) {
  const line = page.locator('.cm-main', { hasText: code });
  await line.waitFor();
  await inEditor(page, line);
}

/** Waits until the editor has scrolled to something. */
async function inEditor(page, locator) {
  await page.waitForFunction((element) => {
    const [own, frame] = [element, element.closest('.cm-scroller')].map((it) => it.getBoundingClientRect());
    return own.top >= frame.top - 1 && own.bottom <= frame.bottom + 1;
  }, await locator.elementHandle());
}

/**
 * Checks that the failure shows the steps of both leaders, and that the repeated vote leads to the line that counted
 * it.
 */
async function fromBothSidesToTheLine(page) {
  const sides = await role(page, 'sides').locator('> *').all();
  assert.equal(sides.length, 2);
  for (const side of sides) assert.match(await side.innerText(), /gets vote\(term=\d+\)[^]*announces leader/);
  const repeat = role(page, 'sides').locator('ol > li', { hasText: /a repeat of step.*node\.votes:/ }).first();
  const [, step] = /^step (\d+)/.exec(await repeat.innerText());
  await repeat.locator('[data-role=step]').click();
  await page.locator(`[data-role=run][data-step="${step}"]`).waitFor({ state: 'attached' });
  await pointsAt(page, 'node.votes.append(');
}

/** Each server tells the others of itself, and keeps a long list of what it hears. */
const TALKER = `def on_start():
    node.heard = []
    for peer in peers:
        send(peer, "hello", name=me)
${'\n'.repeat(40)}
def on_message(src, msg):
    node.heard.append(str(src) * 300 + "end")
    print("from", src)

def on_request(req):
    pass
`;

/** The script for a workshop that is still being built waits until the build has ended. */
async function checkPendingScript(page) {
  const states = ['pending', 'pending', 'done'];
  await page.route('**/workshop-state.txt', (route) => route.fulfill({ body: states.shift() }));
  const script = await readFile(join(import.meta.dirname, '../../../xtask/pending-workshop.js'), 'utf8');
  await page.evaluate(`${script} pendingWorkshop`);
  assert.deepEqual([states, await page.evaluate(() => 'pendingWorkshop' in globalThis)], [[], false]);
}

/** A crash by hand makes the starter of `unique-ids` fail, and is tried again after an edit. */
async function crashByHand(lesson) {
  const { page } = lesson;
  const next = page.getByRole('button', { name: 'Step', exact: true });
  while ((await page.locator('.stage').getByText(/id → \d/).count()) < 2) await next.click();
  for (const server of ['node-0', 'node-1', 'node-2']) {
    await lesson.menu(server, 'Crash');
    await lesson.menu(server, 'Restart');
  }
  await page.locator('.transport__pace').selectOption({ index: 2 });
  await page.locator('.transport__play').click();
  await lesson.skipTo('.stage--broken', 60_000);
  await verdict(page, 'An id was given out twice');
  await type(page, await readFile(join(TESTS, 'solutions/unique-ids/reference.py'), 'utf8'));
  await role(page, 'try-again').click();
  await verdict(page, 'survives that failure');
  await checkSavedFile(page);
}

/** A saved program bears its student's name and ID. */
async function checkSavedFile(page) {
  await fromMenu(page, 'save');
  await page.getByLabel('Your name').fill('Ada');
  await page.getByLabel('Your student ID').fill('s101');
  assert.match(String(await saved(page, 'save-program')), /^# netsplit: unique-ids\n# student: Ada \(s101\)\n/);
}

/** Errors and runaways name their line, in Chinese, and what is printed stays text. */
async function checkErrors(page) {
  for (const [source, words] of [
    ['def on_start()：\n    pass\n', /第 1 行.*全角标点/],
    ['def on_start():\n    while True:\n        pass\n', /第 [23] 行.*没有结束/],
    ['import js\n', /第 1 行.*无法访问浏览器/],
  ]) {
    await type(page, source);
    await page.keyboard.press('ControlOrMeta+Enter');
    await verdict(page, words);
  }
  await type(page, 'node.role = "<i>x</i>"\nprint("<img src=x>")\ndef on_request(req):\n    reply(req, 1 / 0)\n');
  await role(page, 'run-program').click();
  await playToVerdict(page, '第 4 行：ZeroDivisionError');
  await page.locator('#tab-run-console').click();
  assert.match(await role(page, 'prints').innerText(), /^0\.000 s\s+S1\s+<img src=x>\s+第 2 行$/);
  assert.match(await page.locator('.stage').textContent(), /出错/);
  assert.equal(await page.locator('.workshop :is(img, i)').count(), 0);
}

/** After a check that fails, each tab is accessible and fits, and the keyboard can leave the editor. */
async function checkAccess(page) {
  await role(page, 'check').click();
  await role(page, 'why').waitFor({ timeout: CHECK_MS });
  assert.deepEqual(await findings(page), []);
  for (const tab of ['functions', 'checks', 'hints']) {
    await page.locator(`#tab-brief-${tab}`).click();
    assert.deepEqual(await findings(page, '.workshop__brief'), [], tab);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), tab);
  }
  for (const tab of ['step', 'console', 'timeline']) {
    await page.locator(`#tab-run-${tab}`).click();
    assert.deepEqual(await findings(page, '.debugger'), [], tab);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= document.documentElement.clientWidth), tab);
  }
  await page.locator('.cm-content').focus();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  assert.equal(await page.evaluate(() => document.activeElement.dataset.role), 'run-program');
}

export default {
  async 'a crash by hand is tried again, and a message, a change and a print lead to their lines, also after an edit'(visits) {
    const lesson = await open(visits, 'task=unique-ids', { calm: true });
    const { page } = lesson;
    await crashByHand(lesson);

    await type(page, TALKER);
    await page.reload();
    await ready(page);
    await page.locator('.stage').getByRole('button', { name: 'S1 → S2: hello' }).press('Enter');
    await role(page, 'this-step').getByText('S1 starts').waitFor();
    await pointsAt(page, 'send(peer, "hello"');
    await page.keyboard.press('Escape');

    const next = page.getByRole('button', { name: 'Step', exact: true });
    while (!(await page.locator('#tab-run-console').innerText()).includes('(6)')) await next.click();
    const change = role(page, 'this-step').locator('[data-kind=change]').first();
    assert.doesNotMatch(await change.innerText(), /\d{300}/);
    await change.getByRole('button', { name: /more characters/ }).click();
    assert.match(await change.innerText(), /line 47\s+node\.heard.* ?'\d{300}end'/);
    await pointsAt(page, 'node.heard.append(');

    await page.locator('#tab-run-console').click();
    await role(page, 'printer').selectOption('S2');
    const prints = role(page, 'prints').locator('li');
    await prints.nth(2).waitFor({ state: 'detached' });
    assert.deepEqual((await prints.locator('samp').allInnerTexts()).sort(), ['from 1', 'from 3']);
    await prints.first().getByRole('button').first().click();
    await prints.first().and(page.locator('[aria-current]')).waitFor();
    assert.equal(await prints.last().getAttribute('class'), 'debugger__later');
    await pointsAt(page, 'print("from"');

    await type(page, `# one\n# two\n${TALKER}`);
    await role(page, 'inside').click();
    await page.getByRole('button', { name: 'node.heard' }).click();
    await page.locator('.state__row--whole').getByRole('button', { name: 'line 49' }).first().press('Enter');
    await pointsAt(page, 'node.heard.append(');
    assert.ok(await page.locator('.cm-focused').isVisible());

    await fromMenu(page, 'plain');
    await page.keyboard.press('Escape');
    await page.locator('.state__row--whole').getByRole('button', { name: 'line 49' }).first().click();
    const selected = await page.locator('textarea:focus').evaluate((field) => field.value.slice(field.selectionStart, field.selectionEnd));
    assert.match(selected, /^ +node\.heard\.append\(.*\)$/);
  },

  async 'the editor has room, completes the API, searches, and shows what is hidden'(visits) {
    const { page } = await open(visits, 'task=raft');
    const heights = await Promise.all(['.cm-scroller', '.cm-line'].map(async (it) => (await page.locator(it).first().boundingBox()).height));
    assert.ok(heights[0] / heights[1] >= 28, `${heights}`);

    const types = await readFile(join(TESTS, '../../python/netsplit.pyi'), 'utf8');
    const given = [...types.matchAll(/^(?:def )?([a-z]\w*)[(:]/gim)].map(([, name]) => name);
    const handlers = [...types.matchAll(/^ {4}(def [a-z]\w*)/gm)].map(([, start]) => start);
    assert.ok(given.includes('peers') && handlers.includes('def on_timer'));
    for (const name of [...given, ...handlers]) {
      await type(page, name.slice(0, -1));
      await page.keyboard.type(name.slice(-1));
      await page.locator('[role=option][aria-selected] .cm-completionLabel').getByText(name.replace('def ', ''), { exact: true }).waitFor();
      assert.match(await page.locator('.cm-completionInfo').innerText(), /\w+ \w+/, name);
      await page.keyboard.press('Escape');
    }

    await type(page, `x = 1\ny = x\u200b\n${'\n'.repeat(80)}def on_start():\n    needle = 1\n`);
    // The second run has the same error as the first.
    for (let run = 0; run < 2; run++) {
      await role(page, 'search').click();
      await page.locator('.cm-search [name=search]').fill('');
      await page.keyboard.type('needle');
      await page.keyboard.press('Enter');
      await inEditor(page, page.locator('.cm-searchMatch-selected'));
      await role(page, 'run-program').click();
      await inEditor(page, page.locator('.cm-wrong'));
    }
    assert.equal(await page.locator('.cm-wrong .cm-invisible').innerText(), 'U+200B zero-width space');
    assert.deepEqual(await findings(page, '.workshop__code'), []);
  },

  async 'a check can be stopped, and its result does not depend on the number of cores'(visits) {
    const { page } = await open(visits, 'task=election', { calm: true });
    const results = [];
    for (const value of [1, 3]) {
      // The page starts its threads when it opens.
      await page.addInitScript((value) => Object.defineProperty(navigator, 'hardwareConcurrency', { value, configurable: true }), value);
      await page.reload();
      await ready(page);
      await type(page, ELECTION);
      await role(page, 'check').click();
      await page.waitForFunction(() => document.querySelector('progress')?.value > 5, null, { timeout: CHECK_MS });
      assert.equal(page.workers().length, value);
      const ended = page.workers().map((worker) => worker.waitForEvent('close'));
      await role(page, 'stop').click();
      await Promise.all(ended);
      await type(page, WRONG);
      await role(page, 'check').click();
      await verdict(page, /Run \d+:/, CHECK_MS);
      results.push(await role(page, 'verdict').innerText());
    }
    assert.equal(results[0], results[1]);
  },

  async '25 servers are checked and traced on 32 cores, within the memories that the browser allows'(visits) {
    const watched = (page) => page.addInitScript(() => Object.defineProperty(navigator, 'hardwareConcurrency', { value: 32 }));
    const { page } = await open(visits, 'task=cheap-broadcast', { watched, calm: true });
    const right = await readFile(join(TESTS, 'solutions/cheap-broadcast/reference.py'), 'utf8');
    await type(page, right);
    await role(page, 'check').click();
    await page.waitForFunction(() => document.querySelector('progress')?.value > 5, null, { timeout: CHECK_MS });
    await role(page, 'stop').click();
    await type(page, right.replace('values=list(values)', 'values=list(disk.values)'));
    await role(page, 'check').click();
    await verdict(page, /Bytes between servers.* The limit is/, CHECK_MS);
  },

  'a wrong election has its failure played, is mended and passes': tagged(['slow'], async (visits) => {
    const lesson = await open(visits, 'task=election');
    const { page } = lesson;
    await type(page, WRONG);
    await role(page, 'check').click();
    await verdict(page, /Run \d+: Two leaders in one term/, CHECK_MS);
    await verdict(page, /S\d and S\d both lead term \d+/);
    await page.locator('[data-role=run][data-playing=true]').waitFor();
    await lesson.skipTo('.stage--broken', 60_000);
    assert.match(await page.locator('.cm-content').innerText(), /on_message/, 'the handler that ran is in sight');
    await role(page, 'why').click();
    await fromBothSidesToTheLine(page);
    await role(page, 'causes').click();
    await page.locator('.why details').evaluate((chain) => (chain.open = true));
    await page.locator('.why').getByText(/vote\(term=\d+\)/).first().waitFor();
    await role(page, 'try-again').click();
    await verdict(page, 'Tried again: Two leaders');
    await type(page, ELECTION);
    await role(page, 'try-again').click();
    await verdict(page, 'survives that failure');
    await role(page, 'check').click();
    await verdict(page, 'No failure in 500 runs', CHECK_MS);
    await role(page, 'hand-in').click();
    await role(page, 'name').fill('Ada');
    assert.match(await page.locator('dialog[open] textarea').inputValue(), /Ada.*workshop.*election.*\?run=/);
    await page.keyboard.press('Escape');
    await page.evaluate(() => (location.hash = '#/lesson/workshop'));
    assert.match(await page.locator('li:has(.tile__foot--good)').innerText(), /Elect a leader/);
  }),

  'every assignment has the digest that it has natively': tagged(['firefox', 'digests'], async (visits) => {
    const rows = (await readFile(join(TESTS, 'digests.txt'), 'utf8')).trim().split('\n').map((line) => line.split(' '));
    assert.equal(rows.length, 10);
    const { page } = await visits.visit({ ...LAPTOP, path: '#/lesson/workshop' });
    for (const [id, digest, link] of rows) {
      await page.evaluate((link) => (location.hash = `#/lesson/workshop?run=${link}`), link);
      await page.locator(`[data-role=run][data-digest="${digest}"]`).waitFor().catch(() => assert.fail(`${id} has another digest`));
    }
  }),

  async 'a draft survives a reload, a link and the starter, and the oldest of many stays'(visits) {
    const { page } = await open(visits, 'task=counter');
    await type(page, '# theirs\n');
    await role(page, 'run-program').click();
    await playToVerdict(page, 'no function on_request');
    const address = await sharedAddress(page);
    const digest = await role(page, 'run').getAttribute('data-digest');

    await afresh(page, '#/lesson/workshop?task=counter');
    await ready(page);
    const shown = () => page.locator('.cm-content').innerText();
    await type(page, '# mine\n');
    await page.reload();
    await ready(page);
    assert.match(await shown(), /mine/);
    await page.goto(address);
    await role(page, 'foreign').waitFor();
    await ready(page);
    assert.equal(await role(page, 'run').getAttribute('data-digest'), digest);
    await page.locator('.cm-content').pressSequentially('x');
    assert.deepEqual([(await shown()).trim(), await draft(page, 'counter')], ['# theirs', '# mine\n']);
    await role(page, 'adopt').click();
    await fromMenu(page, 'earlier');
    assert.equal(await draft(page, 'counter'), '# mine\n');
    await fromMenu(page, 'starter');
    await fromMenu(page, 'earlier');
    assert.match(await shown(), /mine/);

    const earlier = Array.from({ length: 12 }, (_, nth) => `# ${nth}`).join('\0');
    await afresh(page, '#/lesson/workshop?task=counter', { 'netsplit.workshop.earlier.counter': earlier, 'netsplit.workshop.draft.counter': '# mine' });
    await role(page, 'starter').dispatchEvent('click');
    await role(page, 'earlier').nth(12).waitFor({ state: 'attached' });
  },

  async 'a lesson leads to it and fetches none of it, a build is waited for, and what is missing or damaged is said'(visits) {
    const asked = [];
    const watched = (page) => page.on('request', (request) => asked.push(request.url()));
    const expect = [];
    const lesson = await visits.visit({ path: '#/lesson/retry', watched, expect });
    const { page } = lesson;
    await lesson.tab('Tasks').click();
    await role(page, 'assignment').first().waitFor();
    assert.deepEqual(asked.filter((url) => url.includes('workshop')), []);
    await checkPendingScript(page);
    await role(page, 'assignment').first().click();
    await ready(page);
    assert.match(await page.title(), /^Exactly once · Workshop/);

    expect.push(/ERR_FAILED|python-/);
    await page.route('**/python-*.wasm', (route) => route.abort(), { times: 1 });
    await lesson.reopen('#/lesson/workshop?task=paxos');
    await verdict(page, 'cargo xtask workshop');
    await role(page, 'reload').click();
    await ready(page);
    for (const [query, words] of [['task=nope', /no assignment/], ['run=1.abc', /link/]]) {
      await page.evaluate((query) => (location.hash = `#/lesson/workshop?${query}`), query);
      await page.getByRole('alert').getByText(words).waitFor();
    }
  },

  async 'it is accessible on a laptop and on a phone, errors and runaways name their line, and what is printed stays text'(visits) {
    const laptop = await open(visits, 'task=exactly-once', { theme: 'dark', calm: true });
    await checkAccess(laptop.page);
    const phone = await open(visits, 'task=exactly-once', { ...PHONE, lang: 'zh', calm: true });
    await checkAccess(phone.page);
    await checkErrors(phone.page);
  },
};
