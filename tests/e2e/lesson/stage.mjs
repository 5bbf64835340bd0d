// What happens on the stage is seen to happen, and nothing that is opened or said covers what one needs.

import assert from 'node:assert/strict';
import { AT_START, INSPECTING, PHONE } from '../support/browser.mjs';
import { KEEP_CUTS, SIDES, SPARE_CLIENTS } from '../support/lesson.mjs';

/** Remembers which parts of the stage change in a way that can be seen. */
function watch(page) {
  return page.evaluate(() => {
    window.moments = new Set();
    document.addEventListener('transitionrun', ({ target }) => {
      for (let it = target; it && it.tagName !== 'svg'; it = it.parentElement) {
        for (const name of it.classList) window.moments.add(name);
      }
    });
  });
}

/** What has changed so, once two frames have shown how things stand. */
function moments(page) {
  const frames = () => new Promise((shown) => requestAnimationFrame(() => requestAnimationFrame(shown)));
  return page.evaluate(frames).then(() => page.evaluate(() => [...window.moments]));
}

/** Goes to the moment at which every node has started. */
async function toStart(lesson) {
  const timeline = lesson.page.getByRole('slider', { name: 'Timeline' });
  await timeline.press('Home');
  for (let node = 0; node < 6; node++) await timeline.press('ArrowRight');
}

/** True when two boxes share more than a line. */
function meet(a, b) {
  const apart = (from, size) => a[from] + a[size] <= b[from] + 1 || b[from] + b[size] <= a[from] + 1;
  return !apart('x', 'width') && !apart('y', 'height');
}

/** The boxes of everything that matches, with their names. */
function boxes(page, selector) {
  return page.locator(selector).evaluateAll((all) =>
    all
      .map((it) => ({ it, box: it.getBoundingClientRect() }))
      .filter(({ box }) => box.width > 0 && box.height > 0)
      .map(({ it, box: { x, y, width, height } }) => ({
        name: it.getAttribute('aria-label') || it.textContent.trim().slice(0, 30), x, y, width, height,
      })),
  );
}

async function coversNothing(page, what, selector) {
  const area = await page.locator(what).boundingBox();
  assert.ok(area, `${what} is there`);
  for (const box of await boxes(page, selector)) assert.ok(!meet(area, box), `${what} covers ${box.name}`);
}

/** A client's request, made by its menu. */
async function ask(lesson) {
  await lesson.thing('node-5').press('Enter');
  await lesson.page.locator('.menu__group button').first().click();
}

/** The names of the nodes that a line on the stage runs through. */
function runsThrough(page, line) {
  return page.locator(line).evaluate((line) => {
    const places = Array.from({ length: line.getTotalLength() / 4 }, (_, k) => line.getPointAtLength(4 * k));
    const isHit = (shape) => {
      const own = shape.getScreenCTM().inverse().multiply(line.getScreenCTM());
      return places.some((place) => shape.isPointInFill(place.matrixTransform(own)));
    };
    const nodes = [...document.querySelectorAll('.nodes > g')];
    return nodes.filter((node) => isHit(node.querySelector('.node__shape'))).map((node) => node.textContent);
  });
}

/** With less motion nothing moves but the state. The leader must be down. */
async function fadesUnlessCalm(lesson, leader) {
  const { page } = lesson;
  for (const calm of [true, false]) {
    await page.emulateMedia({ reducedMotion: calm ? 'reduce' : 'no-preference' });
    await lesson.menu(leader.id, 'Restart');
    await lesson.drawn();
    await watch(page);
    await lesson.menu(leader.id, 'Crash');
    await page.locator('.sign--down').waitFor();
    await page.locator('.node--down').evaluate((node) => node.classList.add('node--dim'));
    const moved = await moments(page);
    if (calm) assert.deepEqual(moved, []);
    else assert.ok(moved.includes('node'), 'otherwise a plate fades as it dims');
  }
}

/** A menu never covers the thing that it is of. */
async function opensMenusBeside(lesson) {
  // In the page, so that the menus are not painted.
  const opened = await lesson.page.locator('.stage [data-pick]').evaluateAll(async (things) => {
    const press = (key) => {
      document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
      return globalThis.settled();
    };
    const boxesOf = (selector) => [...document.querySelectorAll(selector)].map((it) => it.getBoundingClientRect().toJSON());
    const opened = [];
    for (const pick of things.map((it) => it.dataset.pick)) {
      document.querySelector(`[data-pick=${pick}]`).focus();
      await press('Enter');
      const own = `.node:has([data-pick=${pick}]) .node__shape, .link[data-pick=${pick}] .link__wire, .message:has([data-pick=${pick}]) .message__shape`;
      opened.push({ pick, menu: boxesOf('.menu:has(.menu__quick)')[0], own: boxesOf(own) });
      await press('Escape');
      if (document.querySelector('.menu')) throw new Error(`The menu of ${pick} stays open.`);
    }
    return opened;
  });
  assert.ok(opened.length > 0);
  for (const { pick, menu, own } of opened) {
    assert.ok(menu?.width > 0, `${pick} has a menu`);
    assert.ok(!own.some((box) => box.width > 0 && box.height > 0 && meet(menu, box)), `the menu covers ${pick}`);
  }
}

/** What is chosen among things on the stage is chosen beside it, and lights them. */
async function choosesBeside(lesson) {
  const { page } = lesson;
  const before = await page.locator('.stage').boundingBox();
  await (await lesson.tray('nodes')).locator('[data-thing=node-0]').focus();
  await page.locator('.node--open').waitFor();
  await coversNothing(page, '.tray', '.stage');
  for (const name of ['Partition…', 'Every link…', 'Schedule…']) {
    await lesson.onNetwork(name);
    await coversNothing(page, 'dialog[open]', '.stage');
    assert.deepEqual(await page.locator('.stage').boundingBox(), before, `${name} does not move the stage`);
    await page.keyboard.press('Escape');
    await page.locator('dialog').waitFor({ state: 'detached' });
  }
  await lesson.closeTray();
}

/** A notice covers nothing that one may need. The run must have a leader, and gets a second branch. */
async function notifiesBeside(lesson) {
  const { page } = lesson;
  await lesson.menu((await lesson.leader()).id, 'Crash');
  while ((await page.getByText(/Task solved:/).count()) === 0) await lesson.next();
  await toStart(lesson);
  await lesson.menu('node-0', 'Crash');
  await page.locator('.notice').first().waitFor({ state: 'attached' });
  await coversNothing(page, '.notices', '.lesson__controls, .stage, .tools, .tabs__tab, .story__drive, .play__acts button');
  const free = await page.getByRole('slider', { name: 'Timeline' }).evaluate((track) => {
    const { x, width, bottom } = track.getBoundingClientRect();
    return track.contains(document.elementFromPoint(x + width / 2, bottom - 8));
  });
  assert.ok(free, 'the timeline can be reached');
  await lesson.press('Step');
  await page.getByText('You changed the past').waitFor({ state: 'detached' });
}

/** A line across the stage parts the network, clients and all; a partition with one way open replaces it. */
async function partsByLine(lesson) {
  const { page } = lesson;
  await lesson.onNetwork('Partition…');
  const { x, y, width, height } = await page.locator('.stage').boundingBox();
  await page.mouse.move(x + width / 2 + 20, y + 4);
  await page.mouse.down();
  await page.mouse.move(x + width / 2 + 20, y + height - 4, { steps: 5 });
  await page.mouse.up();
  await lesson.confirmSides();
  await page.locator('.split').waitFor({ state: 'attached' });
  assert.equal(await page.locator('dialog').count(), 0, 'the panel is done');
  const cut = await page.locator('.link--cut').evaluateAll((all) => all.map((it) => it.getAttribute('aria-label')));
  assert.ok(cut.some((name) => /S2 and C1/.test(name)), `the client is cut off too: ${cut}`);
  await lesson.partition('S4', 'S5', SPARE_CLIENTS, /One way/);
  // Three servers on one side, two on the other.
  await page.waitForFunction(() => document.querySelectorAll('.link--half').length === 6);
  assert.equal(await page.locator('.link--cut:not(.link--half)').count(), 0);
}

/** The line of a partition runs through no node, be it a client. */
async function partsBetweenNodes(lesson) {
  const { page } = lesson;
  for (const groups of [['S4', 'S5', SPARE_CLIENTS], ['S3', SPARE_CLIENTS, KEEP_CUTS]]) {
    await lesson.onNetwork('Partition…');
    await lesson.tick(...groups);
    await page.locator('.split--meant').waitFor({ state: 'attached' });
    assert.deepEqual(await runsThrough(page, '.split--meant'), [], `${groups}, while they are chosen`);
    await lesson.confirmSides();
    await page.locator('.split').waitFor({ state: 'attached' });
    assert.deepEqual(await runsThrough(page, '.split'), [], String(groups));
  }
}

/** A bent stroke previews two sides, and cuts nothing until it is confirmed. */
async function partsByBentStroke(lesson) {
  const { page } = lesson;
  const before = await lesson.status();
  // Round three sides of one node. The straight line between the stroke's ends would pass above it.
  const { x, y, width, height } = await lesson.thing('node-0').boundingBox();
  const [left, right, top, bottom] = [x - 8, x + width + 8, (await page.locator('.stage').boundingBox()).y + 4, y + height + 8];
  await page.mouse.move(left, top);
  await page.mouse.down();
  for (const corner of [[left, bottom], [right, bottom], [right, top]]) await page.mouse.move(...corner, { steps: 4 });
  await page.mouse.up();
  const chosen = page.locator('.sides__nodes label:first-child:has(:checked)');
  const name = await chosen.innerText();
  const counts = (...parts) => Promise.all(parts.map((part) => page.locator(part).count()));
  assert.deepEqual(await counts(`${SIDES} :checked`, '.side-box--chosen', '.split--meant', '.link--cut, .link--half'), [1, 1, 1, 0]);
  await lesson.skip(200);
  assert.deepEqual(await lesson.status(), before);
  await lesson.confirmSides();
  await lesson.loaded();
  assert.match(await page.innerText('[data-role=last-act]'), new RegExp(`^You cut ${name} off`));
  const own = await page.locator(`.link[aria-label*="${name}"]`).count();
  assert.deepEqual(await counts('.link--cut, .link--half', `.link--cut[aria-label*="${name}"]`, '.side-box'), [own, own, 0]);
}

/** A finger's stroke may begin on a node. */
async function strokesFromNode(lesson) {
  const { x, y, height } = await lesson.thing('node-0').boundingBox();
  const screen = await lesson.context.newCDPSession(lesson.page);
  const touch = (type, ...touchPoints) => screen.send('Input.dispatchTouchEvent', { type, touchPoints });
  await touch('touchStart', { x: x + 12, y: y + height - 4 });
  for (const right of [40, 80, 160]) await touch('touchMove', { x: x + right, y: y + height + 4 });
  await touch('touchEnd');
  await lesson.page.locator(SIDES).waitFor();
}

export default {
  async 'lesson 1 opens with two nodes, and a tail follows its message'(visits) {
    const lesson = await visits.visit({ path: '#/lesson/retry' });
    const { page } = lesson;
    await lesson.skipTo('[data-role=flight]');
    assert.equal(await page.locator('.node:visible').count(), 2);
    const ends = await page.evaluate(async () => {
      const seen = [];
      await globalThis.fastForward(() => {
        const [tail, message] = ['.flight__tail', '.message'].map((it) => document.querySelector(it));
        // The path begins and ends at the tail's point, so its wide end lies halfway.
        if (tail) seen.push([tail.getPointAtLength(tail.getTotalLength() / 2).x, message.transform.baseVal.getItem(0).matrix.e]);
        return seen.length >= 15;
      }, 20_000);
      return seen;
    });
    assert.ok(new Set(ends.map(([x]) => x)).size > 5, 'it moves');
    assert.deepEqual(ends.filter(([arrow, message]) => Math.abs(arrow - message) > 2), []);
  },

  async 'a hint says that the stage can be clicked, covers no lamp and no history, and goes with the first click'(visits) {
    for (const screen of [{}, PHONE]) {
      const lesson = await visits.visit({ ...screen, path: '#/lesson/isolation', calm: true });
      const covered = await lesson.page.locator('.stage .coach rect').evaluate((rect) => {
        const hint = rect.getBoundingClientRect();
        const boxes = [...document.querySelectorAll('.stage .lamps text')].map((text) => text.getBoundingClientRect());
        return boxes.map((box) => box.left < hint.right && hint.left < box.right && box.top < hint.bottom && hint.top < box.bottom);
      });
      assert.deepEqual([...new Set(covered)], [false]);

      await lesson.page.emulateMedia({ reducedMotion: 'no-preference' });
      await lesson.follow('#/lesson/raft');
      const hint = lesson.page.locator('.stage .coach', { hasText: screen.touch ? 'Tap to break it' : 'Click to break it' });
      await hint.waitFor();
      await hint.locator('text').click();
      await lesson.page.locator('.node--open').waitFor();
      await lesson.page.keyboard.press('Escape');
      await hint.waitFor({ state: 'detached' });
      await lesson.page.reload();
      await lesson.page.waitForSelector('body:not(:has(> #boot)) [data-pick=node-1]');
      assert.equal(await hint.count(), 0, 'nor does it come again');
    }
  },

  async 'an election, a commit, a loss, a crash and a heal each leave their mark, a leap shows how things stood, and with less motion nothing fades'(visits) {
    const lesson = await visits.visit(AT_START);
    const { page } = lesson;
    await lesson.unasked();
    const leader = await lesson.toLeader();
    await lesson.takeOver();
    await page.locator('[data-role=crowned] .crown').waitFor();
    await ask(lesson);
    while ((await page.locator('.cell--solid').count()) === 0) await lesson.next();
    await page.locator('.timeline .mark--commit').first().waitFor({ state: 'attached' });
    await lesson.partition('S4', 'S5', SPARE_CLIENTS);
    await page.locator('.split').waitFor({ state: 'attached' });
    await lesson.onNetwork('Heal all');
    await page.locator('.split').waitFor({ state: 'detached' });
    // Closing the tray lets the clock run, and the message must not arrive before it is dropped.
    await lesson.pause();
    const message = page.locator('.messages [data-pick]').first();
    while ((await message.count()) === 0) await lesson.next();
    await lesson.menu(await message.getAttribute('data-pick'), 'Drop');
    await page.locator('.message__cross').first().waitFor();
    await lesson.menu(leader.id, 'Crash');
    const crashed = page.locator('.node--down .sign--down', { hasText: 'crashed' });
    await crashed.waitFor();
    const { step } = await lesson.status();
    await page.getByRole('slider', { name: 'Timeline' }).press('Home');
    await lesson.until({ step: 0 });
    await crashed.waitFor({ state: 'detached' });
    assert.equal(await page.locator('.crown, .cell--solid, .message__cross').count(), 0);
    await page.getByRole('slider', { name: 'Timeline' }).press('End');
    await lesson.until({ step });
    await crashed.waitFor();

    await fadesUnlessCalm(lesson, leader);
  },

  async 'on a laptop, no menu, panel or notice covers what one needs, and a new branch leaves the stage where it is'(visits) {
    const lesson = await visits.visit(INSPECTING);
    const { page } = lesson;
    const resize = (size) => page.setViewportSize(size).then(() => lesson.drawn());
    await choosesBeside(lesson);
    await lesson.lookInside(false);
    await choosesBeside(lesson);
    await lesson.lookInside();
    await lesson.unasked();
    await lesson.toLeader();
    for (const size of [{ width: 1024, height: 640 }, { width: 700, height: 900 }, page.viewportSize()]) {
      await resize(size);
      await opensMenusBeside(lesson);
    }

    await lesson.takeOver();
    const before = await page.locator('.stage').boundingBox();
    await notifiesBeside(lesson);
    for (let branch = 2; branch < 5; branch++) {
      if (branch > 2) {
        await toStart(lesson);
        await lesson.menu('node-0', branch % 2 ? 'Pause' : 'Crash');
      }
      await page.locator('.branch').nth(branch - 1).waitFor({ state: 'attached' });
      assert.deepEqual(await page.locator('.stage').boundingBox(), before, `with ${branch} branches`);
    }
    await lesson.button('Branch 2').click();
    await page.getByRole('slider', { name: 'Timeline' }).press('End');
    await page.locator('.node--down [data-pick=node-0]').waitFor();
  },

  async "on a phone, no menu, panel or notice covers what one needs, and a finger's stroke may begin on a node"(visits) {
    const lesson = await visits.visit({ ...INSPECTING, ...PHONE });
    await lesson.unasked();
    await lesson.toLeader();
    await opensMenusBeside(lesson);
    await lesson.takeOver();
    await choosesBeside(lesson);
    await lesson.pause();
    await notifiesBeside(lesson);
    await lesson.lookInside(false);
    await lesson.follow('#/lesson/raft?play=1');
    await lesson.drawn();
    await strokesFromNode(lesson);
  },

  async 'a line or a bent stroke parts the network, and the line of a partition runs through no node'(visits) {
    // The plates are at their sides at once, and do not glide there.
    const lesson = await visits.visit({ ...AT_START, calm: true });
    await partsByLine(lesson);
    await lesson.onNetwork('Heal all');
    await partsBetweenNodes(lesson);
    await lesson.follow('#/lesson/voting?play=1');
    await lesson.drawn();
    await partsByBentStroke(lesson);
  },
};
