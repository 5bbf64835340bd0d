// The inspector's deeper tabs: the client history, the code, the cut and the waterfall.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { INSPECTING } from './browser.mjs';
import { netsplit } from './cli.mjs';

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

/** Plays for so many steps, and gives what led to the latest message that arrived. */
async function causesAfter(lesson, steps) {
  await lesson.play();
  await lesson.until({ step_min: steps });
  await lesson.pause();
  await lesson.tab('Events').click();
  await lesson.page.getByRole('button', { name: /^Why: .*receives/ }).first().click();
  return lesson.page.locator('.why__chain li button').allTextContents();
}

const CLIENTS = ['run', 'raft', '--script', 'tests/scripts/clients.txt', '--history'];

export default {
  async 'the client history is that of the command line, and rewinds'(visits) {
    const { json } = netsplit(...CLIENTS);
    const lesson = await visits.visit({ ...INSPECTING, path: json.link });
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
  },

  async 'the code has the handler of each step lit, with its place in the paper'(visits) {
    const lesson = await visits.visit(INSPECTING);
    await lesson.tab('Code').click();
    const lit = lesson.page.locator('.code__fn--lit');
    await lesson.page.locator('.code__file').first().waitFor();
    const seen = new Set();
    for (let press = 0; press < 60 && !seen.has('on_request_vote'); press++) {
      const { step } = await lesson.status();
      await lesson.press('Step');
      await lesson.until({ step_min: step + 1 });
      await lesson.page.waitForFunction(() => document.querySelectorAll('.code__fn--lit[open]').length === 1);
      const name = await lit.getAttribute('data-fn');
      seen.add(name);
      assert.ok((await lesson.page.locator('.code__told').innerText()).includes(name));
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

  async 'code that can not be loaded says so, and can be asked for again'(visits) {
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
  },

  async 'a cut is dragged, and says at once whether it is consistent'(visits) {
    const lesson = await visits.visit(INSPECTING);
    await lesson.unasked();
    await lesson.toLeader();
    for (let press = 0; press < 12; press++) await lesson.page.keyboard.press('ArrowRight');
    await lesson.tab('Space-time').click();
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
  },

  async 'the waterfall shows a call and its attempts, and its rows go to their start'(visits) {
    const lesson = await visits.visit({ ...INSPECTING, path: '#/lesson/retry' });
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
    // A lesson that tells of no spans has no such tab.
    const raft = await visits.visit(INSPECTING);
    assert.equal(await raft.tab('Spans').count(), 0);
  },

  async 'Why tells once what happened again and again, and how often it did'(visits) {
    const causes = await causesAfter(await visits.visit(INSPECTING), 200);
    const once = causes.map((words) => words.replace(/ \(\d+ times\)$/, ''));
    assert.ok(once.every((words, k) => words !== once[k + 1]), causes.join('\n'));
    const beats = causes.find((words) => words.includes('heartbeat timer runs out'));
    assert.match(beats, /\(\d{2,} times\)$/);
  },

  async 'Why goes back to the first cause, however often something happened since'(visits) {
    const [first] = await causesAfter(await visits.visit(INSPECTING), 900);
    assert.match(first, /^S\d starts$/);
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
    const phone = await visits.visit({ ...INSPECTING, width: 390, height: 844, touch: true });
    await phone.lookInside();
    assert.equal(await phone.button('Wide view').isVisible(), false, 'it has the whole width there anyway');
  },

  async 'the space-time diagram is moved, magnified, sifted and searched'(visits) {
    const lesson = await visits.visit(INSPECTING);
    await lesson.unasked();
    await lesson.toLeader();
    await lesson.tab('Space-time').click();
    await lesson.button('Wide view').click();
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
  },

  async 'two branches stand below each other, and what differs stands out'(visits) {
    const lesson = await visits.visit(INSPECTING);
    await lesson.unasked();
    const { id } = await lesson.toLeader();
    await lesson.takeOver();
    await walk(lesson, 30);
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
  },

  async 'pictures of the stage and the diagram stand by themselves'(visits) {
    const lesson = await visits.visit({ ...INSPECTING, path: '#/lesson/raft', theme: 'dark' });
    await lesson.unasked();
    await lesson.toLeader();
    await lesson.tab('Space-time').click();
    await lesson.press('Share');
    for (const name of ['stage', 'space-time']) {
      const file = async (end) => {
        const coming = lesson.page.waitForEvent('download');
        await lesson.page.locator(`dialog [data-role=${name}-${end}]`).click();
        const download = await coming;
        assert.equal(download.suggestedFilename(), `netsplit-${name}.${end}`);
        return readFile(await download.path());
      };
      const svg = (await file('svg')).toString();
      assert.doesNotMatch(svg, /class=|var\(|light-dark|url\((?!#|&quot;#)/, 'it needs nothing else');
      assert.match(svg, /Netsplit · .*Raft.* · seed 1 · \d+\.\d+ s/);
      assert.match(svg, /font-family="[^"]*Arial/);
      // It renders on a page of its own, which has no styles: the ground is dark, and letters are there.
      const alone = await lesson.context.newPage();
      await alone.goto(`data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`);
      const shown = await alone.evaluate(() => {
        const root = document.documentElement;
        const name = [...root.querySelectorAll('text')].find((text) => text.textContent === 'S1');
        const { width, height } = name.getBBox();
        return { tag: root.tagName, ground: root.querySelector('rect').getAttribute('fill'), width, height };
      });
      assert.equal(shown.tag, 'svg');
      assert.equal(shown.ground, name === 'stage' ? 'rgb(20, 22, 26)' : 'rgb(28, 31, 37)');
      assert.ok(shown.width > 5 && shown.height > 5, JSON.stringify(shown));
      await alone.close();
      const png = await file('png');
      assert.equal(png.subarray(1, 4).toString(), 'PNG');
      assert.ok(png.length > 10_000 && png.readUInt32BE(16) > 600, `${png.length} bytes, ${png.readUInt32BE(16)} wide`);
    }
  },

  async 'a picture of a broken variant says that it is broken'(visits) {
    const lesson = await visits.visit({ path: '#/lesson/raft?show=variant.vote-not-persisted' });
    await lesson.press('Share');
    const coming = lesson.page.waitForEvent('download');
    await lesson.page.locator('dialog [data-role=stage-svg]').click();
    const svg = (await readFile(await (await coming).path())).toString();
    assert.match(svg, /<text[^>]*>Broken on purpose: Vote not persisted</);
  },

  async 'the state keeps its columns and rows, and shows whole values on demand'(visits) {
    const lesson = await visits.visit(INSPECTING);
    await lesson.unasked();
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
  },
};
