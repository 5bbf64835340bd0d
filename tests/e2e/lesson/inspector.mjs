// The inspector's deeper tabs: the client history, the code, the cut and the waterfall.

import assert from 'node:assert/strict';
import { INSPECTING } from '../support/browser.mjs';
import { netsplit } from '../support/cli.mjs';

/** Takes so many steps, back when they are negative. */
async function walk(lesson, steps) {
  // A field that has the focus would take the keys.
  await lesson.page.evaluate(() => document.activeElement.blur());
  for (let k = 0; k < Math.abs(steps); k++) {
    const { step } = await lesson.status();
    await lesson.page.keyboard.press(steps < 0 ? 'ArrowLeft' : 'ArrowRight');
    await lesson.until({ step: step + Math.sign(steps) });
  }
}

async function listsHistory(lesson, json) {
  await lesson.tab('Checks').click();
  const history = lesson.page.locator('.history');
  assert.equal(await history.locator('.op').count(), json.history.length);
  await history.locator('summary').click();
  const rows = await history.locator('tbody tr').allInnerTexts();
  assert.equal(rows.length, json.history.length);
  for (const [k, { name, request, reply, outcome }] of json.history.toReversed().entries()) {
    const words = { ok: reply, unknown: 'unknown', pending: 'still waiting' }[outcome];
    for (const part of [name, request, words]) assert.ok(rows[k].includes(part), `${rows[k]}: ${part}`);
  }
  // The first request, and the moment right after it: nothing else was asked by then.
  await history.locator('tbody tr').last().getByRole('button').first().click();
  await lesson.page.waitForFunction(() => document.querySelectorAll('.history .op').length === 1);
  assert.equal(await history.locator('.op--pending').count(), 1);
  await history.locator('.op').click();
  await lesson.page.locator('.why').getByText(json.history[0].request).first().waitFor();
}

async function showsWaterfall(lesson) {
  await lesson.unasked();
  await lesson.menu('node-0', 'Crash');
  await lesson.menu('node-3', 'pay 5');
  for (let press = 0; press < 6; press++) await lesson.page.keyboard.press('ArrowRight');
  await lesson.tab('Spans').click();
  const rows = lesson.page.locator('.span-row');
  await rows.nth(1).waitFor();
  assert.match(await rows.first().getAttribute('aria-label'), /^C1: pay 5 #1, since/);
  assert.match(await rows.nth(1).getAttribute('aria-label'), /^C1: attempt 1, /);
  await rows.first().press('ArrowDown');
  assert.equal(await lesson.page.evaluate(() => document.activeElement.getAttribute('tabindex')), '0');
  const { step } = await lesson.status();
  await rows.nth(1).press('Enter');
  await lesson.page.waitForFunction((step) => Number(document.querySelector('[data-role=run]').dataset.step) < step, step);
}

async function dragsCut(lesson) {
  await lesson.button('Draw a cut').click();
  const verdict = lesson.page.locator('.cut-verdict');
  assert.match(await verdict.innerText(), /^Consistent/);
  // Up to the last event at one node, and before every event at all others.
  const handles = lesson.page.getByRole('slider', { name: /^Cut of/ });
  const count = await handles.count();
  assert.equal(count, await lesson.page.locator('.lane').count());
  const area = lesson.page.locator('.cut__area');
  await area.evaluate((area) => area.scrollIntoView({ block: 'center' }));
  const grip = handles.first().locator('.cut__grip');
  const middle = ({ x, y, width, height }) => [x + width / 2, y + height / 2];
  const [x, y] = middle(await grip.boundingBox());
  const [, to] = middle(await area.boundingBox());
  assert.ok(to > y, `the cut begins above the middle: ${y}, ${to}`);
  await lesson.page.mouse.move(x, y);
  await lesson.page.mouse.down();
  await lesson.page.mouse.move(x, to, { steps: 6 });
  const [, held] = middle(await grip.boundingBox());
  assert.ok(Math.abs(held - to) < 2, `the handle is under the pointer: ${held}, ${to}`);
  await lesson.page.mouse.up();
  await lesson.page.mouse.move(x, y);
  const [, left] = middle(await grip.boundingBox());
  assert.equal(left, held, 'a handle that was let go stays');
  await handles.first().press('End');
  for (let k = 1; k < count; k++) await handles.nth(k).press('Home');
  assert.match(await verdict.innerText(), /^Not consistent: .* from /);
  assert.ok((await lesson.page.locator('.arrow--broken').count()) > 0);
  await handles.first().press('Home');
  assert.match(await verdict.innerText(), /^Consistent/);
  const rows = await lesson.page.locator('.cut-table tbody tr').count();
  assert.equal(rows, count);
  await lesson.button('Remove the cut').click();
  assert.equal(await handles.count(), 0);
}

async function movesDiagram(lesson) {
  const pane = lesson.page.locator('.space-time__pane--across');
  await pane.waitFor();
  const times = () => lesson.page.locator('.axis__time').allTextContents();
  const seen = async () => (await times()).map((words) => Number.parseFloat(words) * (words.endsWith('ms') ? 1 : 1000));
  const changed = (before) =>
    lesson.page.waitForFunction(
      (before) => [...document.querySelectorAll('.axis__time')].map((time) => time.textContent).join() !== before,
      before.join(),
    );
  const first = await times();
  assert.ok(first.length >= 4 && first.every((words) => /^[\d.]+ (ms|s)$/.test(words)), first.join());
  // The wheel magnifies round the pointer, and a drag moves.
  const box = await pane.boundingBox();
  await lesson.page.mouse.move(box.x + box.width / 2, box.y + 60);
  await lesson.page.mouse.wheel(0, -480);
  await changed(first);
  const near = await seen();
  assert.ok(near.at(-1) - near[0] < 100, near.join());
  const before = await times();
  await lesson.page.mouse.down();
  await lesson.page.mouse.move(box.x + box.width / 2 + 200, box.y + 60, { steps: 4 });
  await lesson.page.mouse.up();
  await changed(before);
  assert.ok((await seen())[0] < near[0], 'what was earlier comes in from the left');
  assert.equal(await lesson.page.locator('.why').count(), 0, 'a drag is no click');
  // By keys, and back to the present.
  const { step } = await lesson.status();
  await pane.focus();
  await lesson.page.keyboard.press('Home');
  await lesson.page.waitForFunction(() => document.querySelector('.axis__time').textContent.startsWith('0 '));
  assert.equal((await lesson.status()).step, step, 'the arrows are its own');
  await lesson.button('To now').click();
  await lesson.page.locator('.space-time__now').waitFor();
}

async function siftsDiagram(lesson) {
  const pane = lesson.page.locator('.space-time__pane--across');
  // A search steps through its hits and shows each.
  const find = lesson.page.getByRole('searchbox', { name: 'Find events' });
  await find.fill('becomes leader');
  const told = lesson.page.locator('.finder [role=status]');
  await told.getByText(/^1 of 1, at .*leader/).waitFor();
  await lesson.page.locator('.point--lit').waitFor();
  await find.fill('no such thing');
  await told.getByText('Nothing found.').waitFor();
  // Votes are hidden, and come again.
  await pane.focus();
  for (let press = 0; press < 4; press++) await lesson.page.keyboard.press('-');
  const votes = lesson.page.getByRole('button', { name: /^V\? / });
  const count = () => lesson.page.locator('.arrow').count();
  const all = await count();
  await votes.click();
  await lesson.page.waitForFunction((all) => document.querySelectorAll('.arrow').length < all, all);
  await votes.click();
  await lesson.page.waitForFunction((all) => document.querySelectorAll('.arrow').length === all, all);
}

async function comparesBranches(lesson, { id }) {
  await lesson.takeOver();
  await walk(lesson, 18);
  await walk(lesson, -15);
  await lesson.menu(id, 'Crash');
  await walk(lesson, 12);
  await lesson.tab('Space-time').click();
  const lanes = await lesson.page.locator('.lane').count();
  await lesson.page.locator('[data-role=compare]').selectOption({ index: 1 });
  await lesson.page.locator('.parted').waitFor();
  assert.equal(await lesson.page.locator('.lane').count(), 2 * lanes);
  assert.match(await lesson.page.locator('.parted').textContent(), /Branch 2.*Main run.*diverge at/);
  for (const look of ['.is-news', '.is-known']) assert.ok((await lesson.page.locator(look).count()) > 0, look);
  assert.match(await lesson.page.locator('.space-time__told').innerText(), /unique to one branch are highlighted: \d+ .* \d+ below/);
}

async function keepsLayout(lesson) {
  const layout = () =>
    lesson.page.evaluate(() => {
      const cells = [...document.querySelectorAll('.state__table :is(th, td)')];
      return cells.map((cell) => {
        const { x, y, width, height } = cell.getBoundingClientRect();
        return [x, y, width, height].map(Math.round).join();
      });
    });
  const before = await layout();
  await lesson.toLeader();
  for (let steps = 0; steps < 40; steps++) {
    assert.deepEqual(await layout(), before, `${steps} steps after the election`);
    await walk(lesson, 1);
  }
  const row = lesson.page.locator('.state__table tbody tr').filter({ hasText: 'nextIndex' }).first();
  const cut = () => row.locator('td').evaluateAll((cells) => cells.some((cell) => cell.scrollWidth > cell.clientWidth));
  assert.equal(await cut(), true);
  await row.getByRole('button').press('Enter');
  assert.equal(await cut(), false);
}

async function foldsCauses(lesson) {
  const { page } = lesson;
  await lesson.play();
  assert.ok(await page.evaluate(() => globalThis.fastForward(() => document.querySelector('[data-role=run]').dataset.step >= 200, 60_000)));
  await lesson.pause();
  await lesson.tab('Events').click();
  await page.getByRole('button', { name: /^Why: .*receives/ }).first().click();
  await lesson.rendered();
  const causes = await page.locator('.why__chain li button').allTextContents();
  const once = causes.map((words) => words.replace(/ \(\d+ times\)$/, ''));
  assert.ok(once.every((words, k) => words !== once[k + 1]), causes.join('\n'));
  const beats = causes.find((words) => words.includes('heartbeat timer runs out'));
  assert.match(beats, /\(\d{2,} times\)$/);
}

export default {
  async "the client history is that of the command line, and it and the waterfall go back to a call's start"(visits) {
    const { json } = netsplit('run', 'raft', '--script', 'tests/scripts/clients.txt', '--history');
    const lesson = await visits.visit({ ...INSPECTING, path: json.link });
    await listsHistory(lesson, json);
    assert.equal(await lesson.tab('Spans').count(), 0, 'a lesson that tells of no spans has no such tab');
    await lesson.follow('#/lesson/retry');
    await showsWaterfall(lesson);
  },

  async 'code that can not be loaded can be asked for again, and has the handler of each step lit'(visits) {
    const before = () => {
      const { fetch } = window;
      window.fetch = async (file, ...rest) => {
        const answer = /(^|\/)code\//.test(String(file)) && (await new Promise((done) => (window.answer = done)));
        if (answer === 'refused') throw new Error('refused');
        return answer === 'missing' ? new Response('', { status: 404 }) : fetch(file, ...rest);
      };
    };
    const lesson = await visits.visit({ ...INSPECTING, before });
    await lesson.tab('Code').click();
    for (const answer of ['refused', 'missing', 'served']) {
      await lesson.page.getByRole('status').getByText('Loading the source…').waitFor();
      await lesson.page.evaluate((answer) => window.answer(answer), answer);
      if (answer === 'served') break;
      await lesson.page.getByRole('alert').getByText('The source could not be loaded').waitFor();
      await lesson.button('Try again').click();
    }
    await lesson.page.locator('.code__file').first().waitFor();
    const lit = lesson.page.locator('.code__fn--lit');
    const seen = new Set();
    for (let press = 0; press < 60 && !seen.has('on_request_vote'); press++) {
      const { step } = await lesson.status();
      await lesson.press('Step');
      await lesson.until({ step_min: step + 1 });
      await lesson.page.waitForFunction(() => document.querySelectorAll('.code__fn--lit[open]').length === 1);
      const name = await lit.getAttribute('data-fn');
      seen.add(name);
      assert.ok((await lesson.page.locator('.code__told').first().innerText()).includes(name));
    }
    assert.ok(seen.has('on_election_timeout') && seen.has('on_request_vote'), [...seen].join());
    const paper = lit.getByRole('link', { name: 'figure 2', exact: true });
    assert.match(await paper.getAttribute('href'), /^https:.*raft\.pdf/);
    assert.ok(await paper.isVisible());
    // It is scrolled to within its pane, and the page stays where it is.
    const inView = await lit.evaluate((element) => {
      const pane = element.closest('.code__pane').getBoundingClientRect();
      const top = element.getBoundingClientRect().top;
      return top >= pane.top - 1 && top < pane.bottom && scrollY === 0;
    });
    assert.ok(inView);
  },

  async 'the space-time diagram is cut, moved, magnified, sifted and searched, and compares two branches'(visits) {
    const lesson = await visits.visit(INSPECTING);
    await lesson.unasked();
    const leader = await lesson.toLeader();
    await walk(lesson, 12);
    await lesson.tab('Space-time').click();
    await dragsCut(lesson);
    await lesson.button('Wide view').click();
    await movesDiagram(lesson);
    await siftsDiagram(lesson);
    await lesson.tab('State').click();
    await lesson.page.keyboard.press('Escape');
    await comparesBranches(lesson, leader);
  },

  async 'every tab can have the room of the stage, by keyboard, and gives it back'(visits) {
    const lesson = await visits.visit(INSPECTING);
    const box = (selector) => lesson.page.locator(selector).boundingBox();
    const narrow = await box('.inspector');
    await lesson.button('Wide view').press('Enter');
    const [wide, stage, play] = [await box('.inspector'), await box('svg.stage__svg'), await box('.transport__play')];
    assert.ok(wide.width > 2 * narrow.width, `${wide.width} is not much more than ${narrow.width}`);
    assert.ok(stage.width > 250 && stage.x + stage.width <= wide.x + 1, 'the stage steps aside and is seen');
    const scroller = await box('.lesson__inspector');
    assert.ok(play.y > scroller.y + scroller.height - 1, 'what plays the run stays below');
    for (const tab of ['Events', 'Space-time', 'Code', 'Checks', 'Measure', 'State']) {
      await lesson.tab(tab).click();
      assert.equal((await box('.inspector')).width, wide.width, tab);
      const beyond = await lesson.page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert.ok(beyond <= 0, `${tab}: the page scrolls sideways by ${beyond}`);
    }
    // Escape belongs to a dialog first.
    await lesson.press('Share');
    await lesson.page.locator('dialog[open]').waitFor();
    await lesson.page.keyboard.press('Escape');
    await lesson.page.locator('dialog').waitFor({ state: 'detached' });
    assert.equal((await box('.inspector')).width, wide.width);
    await lesson.page.keyboard.press('Escape');
    await lesson.page.locator('.inspector--wide').waitFor({ state: 'detached' });
    assert.equal((await box('.inspector')).width, narrow.width);
  },

  async 'as the run goes on, the state keeps its columns and rows, and Why tells once what happened again and again'(visits) {
    const lesson = await visits.visit(INSPECTING);
    await lesson.unasked();
    await keepsLayout(lesson);
    await foldsCauses(lesson);
  },
};
