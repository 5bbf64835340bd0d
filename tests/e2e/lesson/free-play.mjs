// Free play: the run is the learner's, a tool takes one gesture, and the page says what followed the act.
//
// A *hand* is a way to use the tools: mouse, touch or keyboard. A *pick* is the `data-pick` of a node, link or message,
// such as `node-0`. The option `alive` turns autoplay on or off. `unasked` turns off the story's questions. `onward`
// presses Continue. `findings` lists axe's accessibility violations.

import assert from 'node:assert/strict';
import { findings } from '../site/access.mjs';
import { AT_START, LAPTOP, PHONE } from '../support/browser.mjs';
import { ACT } from '../support/lesson.mjs';
import { letters } from '../support/letters.mjs';

/** The explanation of what the last act caused. */
const CAUSED = '[data-role=caused]';
/** A line of the account, unlike "This has made no difference so far". */
const TOLD = `${CAUSED} .account__line`;
/** A message in flight that is not periodic. */
const WORDED = '.message:not(.message--periodic, .message--lost) [data-pick]';
/** The longest that a consequence may take to be told. */
const TOLD_MS = 5_000;
const KEYS = { crash: 'k', cut: 'x', drop: 'r', delay: 'w' };

/** Runs in the page: a place on the screen where a pointer meets the thing with this `data-pick`. */
function placeOf(pick) {
  const thing = document.querySelector(`[data-pick="${pick}"]`);
  const way = thing.querySelector('.link__hit');
  if (!way) {
    const { x, y, width, height } = thing.getBoundingClientRect();
    return [x + width / 2, y + height / 2];
  }
  const places = [0.5, 0.4, 0.6, 0.3, 0.7].map((part) => way.getPointAtLength(way.getTotalLength() * part).matrixTransform(way.getScreenCTM()));
  const { x, y } = places.find(({ x, y }) => thing.contains(document.elementFromPoint(x, y))) ?? places[0];
  return [x, y];
}

/** A hand that clicks or taps at screen coordinates, with `pressAt`. */
function pointer(screen, pressAt) {
  return {
    screen,
    pressAt,
    choose: (page, tool) => page.locator(`[data-tool=${tool}]`)[screen.touch ? 'tap' : 'click'](),
    use: async (page, pick) => pressAt(page, await page.evaluate(placeOf, pick)),
  };
}

const MOUSE = pointer(LAPTOP, (page, [x, y]) => page.mouse.click(x, y));
/** A tablet, since a phone has no row of tools. */
const TOUCH = pointer({ width: 1024, height: 768, touch: true }, (page, [x, y]) => page.touchscreen.tap(x, y));
const KEYBOARD = {
  screen: LAPTOP,
  choose: (page, tool) => page.keyboard.press(KEYS[tool]),
  use: (page, pick) => page.locator(`[data-pick="${pick}"]`).press('Enter'),
};

/** A lesson at the start of its story. */
async function open(visits, options) {
  const lesson = await visits.visit({ ...AT_START, ...LAPTOP, ...options });
  await lesson.page.locator('.story__onward').waitFor();
  return lesson;
}

/** Free play in the run with which a lesson opens, where Raft has a leader. */
async function inPlay(visits, options) {
  const lesson = await open(visits, { alive: true, ...options });
  await lesson.page.keyboard.press('l');
  await lesson.page.locator('.tools').waitFor({ state: 'attached' });
  await lesson.skip(100);
  return lesson;
}

/** The title of the last act, without a frame having passed. */
function title(page) {
  return page.evaluate(async (caused) => (await globalThis.settled(), document.querySelector(`${caused} [data-role=last-act]`)?.textContent ?? ''), CAUSED);
}

/** Sends a request, and gives the `data-pick` of a message that has then been on its way for `ms`. */
async function inFlight(lesson, ms) {
  return lesson.page.evaluate(async ([worded, ms]) => {
    const all = () => [...document.querySelectorAll(worded)].map((it) => it.dataset.pick);
    const old = all();
    const fresh = () => all().find((pick) => !old.includes(pick));
    document.querySelector('[data-role=request]').click();
    if (!(await globalThis.fastForward(fresh, 20_000))) throw new Error('No message was sent.');
    const pick = fresh();
    await globalThis.fastForward(() => false, ms);
    return pick;
  }, [WORDED, ms]);
}

/** Crashes a node with the tool's key, and waits for its first consequence. */
async function crash(lesson, pick) {
  await KEYBOARD.choose(lesson.page, 'crash');
  await KEYBOARD.use(lesson.page, pick);
  assert.match(await title(lesson.page), /^You crashed /);
  await lesson.skipTo(`${CAUSED} li`, TOLD_MS);
}

/** Each act is undone, and the last tool is put down. */
async function usesEachTool(lesson, hand) {
  const { page } = lesson;
  const leader = await lesson.leader();
  const message = () => inFlight(lesson, 600);
  for (const [tool, thing, words] of [
    ['crash', () => leader.id, new RegExp(`^You crashed .*${leader.name}`)],
    ['cut', () => 'link-0-1', /^You cut .*S1.*S2/],
    ['drop', message, /^You (dropped|lost) /],
    ['delay', message, /^You delayed /],
  ]) {
    await hand.choose(page, tool);
    await page.locator(`[data-tool=${tool}][aria-pressed=true]`).waitFor();
    await hand.use(page, await thing());
    assert.match(await title(page), words);
    assert.equal(await page.locator('.menu, .tools__hint').count(), 0, `${tool} asks nothing more, and its hint is gone`);
    await lesson.skipTo(`${CAUSED} li`, TOLD_MS);
    if (tool === 'crash') await lesson.skipTo(`${CAUSED} li + li`);
    await page.keyboard.press('u');
    assert.doesNotMatch(await title(page), words);
  }
  await hand.choose(page, 'delay');
  await page.locator('[data-tool][aria-pressed=true]').waitFor({ state: 'detached' });
}

/** Presses where a moving message was 300 ms earlier, as a person would. Nine of ten presses must drop it. */
async function catches(lesson, hand) {
  const { page } = lesson;
  await hand.choose(page, 'drop');
  const missed = [];
  for (let attempt = 1; attempt <= 10; attempt++) {
    const pick = await inFlight(lesson, 100 * attempt);
    const place = await page.evaluate(placeOf, pick);
    await lesson.skip(300);
    assert.equal(await lesson.thing(pick).count(), 1, 'it has not arrived');
    await hand.pressAt(page, place);
    const told = await title(page);
    if ((await lesson.thing(pick).count()) > 0) missed.push(`after ${100 * attempt} ms: ${told}`);
  }
  assert.ok(missed.length <= 1, missed.join('\n'));
}

/** What is shown outside the stage and is too small: targets below 44 px, the account's lines below 24 px, and text below 13 px. */
function tooSmall(page) {
  return page.evaluate(() => {
    const shown = (selector) => [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility({ visibilityProperty: true }));
    const targets = shown('.lesson__controls :is(button, select), .play :is(button:not(.btn--link), summary), .climax button, .tabs__tab, .remedy, .repairs button')
      .filter((it) => Math.min(it.getBoundingClientRect().width, it.getBoundingClientRect().height) < (it.closest('.account') ? 23.5 : 43.5));
    const hasText = (it) => [...it.childNodes].some((node) => node instanceof Text && node.data.trim());
    const texts = shown('body *:not(.stage *)').filter((it) => hasText(it) && parseFloat(getComputedStyle(it).fontSize) < 12.99);
    return [...targets, ...texts].map((it) => `${it.getAttribute('class') ?? it.localName}: ${it.textContent}`);
  });
}

/** A drag from empty ground parts the network, the rift heals it, and Undo takes that back. */
async function partsAndHeals(lesson) {
  const { page } = lesson;
  const { x, y, width, height } = await page.locator('.stage').boundingBox();
  await page.mouse.move(x + width / 2 + 20, y + 4);
  await page.mouse.down();
  await page.mouse.move(x + width / 2 + 20, y + height - 4, { steps: 3 });
  await page.mouse.up();
  await lesson.confirmSides();
  assert.match(await title(page), /^You cut /);
  await page.locator('.split').waitFor({ state: 'attached' });
  await lesson.skip(1_000);
  const parted = await lesson.pause();
  await page.locator('.stage').getByRole('button', { name: 'Heal all' }).click();
  assert.equal(await title(page), 'You healed the network');
  assert.equal(await page.locator('.split, .link--cut').count(), 0);
  await page.locator('[data-role=undo]').click();
  assert.match(await title(page), /^You cut /);
  assert.deepEqual(await lesson.status(), parted);
}

/** A screen reader hears the consequence of a crash, axe finds nothing, and a reload keeps Play. */
async function hearsAndReloads(lesson) {
  const { page } = lesson;
  await crash(lesson, (await lesson.leader()).id);
  await lesson.skipTo(`${TOLD}--major`);
  await lesson.pause();
  const heard = page.locator('#announcer');
  await heard.filter({ hasText: await page.locator(`${TOLD}--major`).first().innerText() }).waitFor({ state: 'attached' });
  assert.doesNotMatch(await heard.textContent(), / lost/, 'only bold lines are heard');
  const [told, before] = [await title(page), await lesson.pause()];
  for (const colorScheme of ['light', 'dark']) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    assert.deepEqual(await findings(page), [], colorScheme);
  }
  await page.reload();
  await page.locator('#tab-play[aria-selected=true]').waitFor();
  await page.locator(`${CAUSED} [data-role=last-act]`, { hasText: told }).waitFor();
  assert.deepEqual(await lesson.status(), before);
}

async function showsWholePlot(lesson) {
  const { page } = lesson;
  await lesson.show('measure');
  await page.locator('.measure [data-key=trials]').waitFor({ state: 'attached' });
  await page.locator('.measure details').evaluateAll((folds) => folds.forEach((fold) => (fold.open = true)));
  await page.locator('.measure [data-key=trials]').fill('5');
  await page.locator('[data-role=measure-run]').tap();
  await page.locator('[data-role=measure][data-running=false] .plot__point').first().waitFor({ state: 'attached' });
  const plot = page.locator('.measure svg:has(.plot__point)').first();
  await plot.evaluate((it) => it.scrollIntoView({ block: 'center' }));
  const { x, width } = await plot.boundingBox();
  assert.ok(x >= 0 && x + width <= PHONE.width && (await lesson.inView('.measure svg:has(.plot__point)')), 'the plot is whole');
}

async function showsWholeAlarm(lesson) {
  const { page } = lesson;
  await lesson.follow('#/lesson/retry?show=task.charged-twice');
  await page.locator('.banner .btn--primary').tap();
  await lesson.skipTo('.climax');
  const count = await page.locator('.climax button').count();
  assert.ok(count > 2);
  for (let nth = 0; nth < count; nth++) assert.ok(await lesson.inView(`.climax button >> nth=${nth}`), `button ${nth + 1} of ${count}`);
  assert.deepEqual(await tooSmall(page), []);
}

export default {
  async 'a fault in the story is told in the place of its card, after a reload too, until Undo or Continue; a task begins without it'(visits) {
    const lesson = await open(visits);
    const { page } = lesson;
    const crashFirst = async () => {
      await lesson.thing('node-0').click();
      await (await lesson.offer('Crash')).click();
      await page.locator('.node--down').waitFor();
    };
    await lesson.unasked();
    await lesson.toCard('leader');
    await crashFirst();
    await page.reload();
    await page.locator('[data-role=last-act]', { hasText: /^You crashed .*S1/ }).waitFor();
    await page.getByRole('button', { name: 'Undo' }).click();
    await page.locator('.story__step[data-story=leader]').waitFor();
    assert.equal(await page.locator('.node--down').count(), 0);

    await lesson.unasked();
    await crashFirst();
    assert.match(await title(page), /^You crashed .*S1/);
    assert.equal(await page.getAttribute('#tab-story', 'aria-selected'), 'true');
    assert.equal(await page.locator('.story__step').isVisible(), false, 'no card claims to describe it');
    assert.deepEqual(await findings(page), []);
    assert.notEqual(await lesson.onward(), 'leader');
    assert.equal(await page.locator(CAUSED).count(), 0);

    await lesson.toCard('crash');
    await lesson.takeOver();
    await lesson.loaded();
    await page.reload();
    await page.locator('#tab-play[aria-selected=true]').waitFor();
    await lesson.show('tasks');
    await page.locator('.task').first().waitFor();
    assert.equal(await page.locator('.node--down').count(), 0, "the story's crash is not the learner's");
  },

  async 'each tool takes one gesture of a mouse, a drag parts the network, and a click where a message was 0.3 s ago drops it'(visits) {
    const lesson = await inPlay(visits, MOUSE.screen);
    await usesEachTool(lesson, MOUSE);
    await catches(lesson, MOUSE);
    // A second press puts the tool down.
    await MOUSE.choose(lesson.page, 'drop');
    await partsAndHeals(lesson);
  },

  async 'each tool takes one gesture of a finger, and a tap where a message was 0.3 s ago drops it'(visits) {
    const lesson = await inPlay(visits, TOUCH.screen);
    await usesEachTool(lesson, TOUCH);
    await catches(lesson, TOUCH);
  },

  async 'each tool takes one key, a screen reader hears what follows, and a reload keeps Play'(visits) {
    const lesson = await inPlay(visits, KEYBOARD.screen);
    await usesEachTool(lesson, KEYBOARD);
    await hearsAndReloads(lesson);
  },

  async 'an act with nothing to follow says so, and offers the request'(visits) {
    const lesson = await inPlay(visits);
    const { page } = lesson;
    await lesson.skip(20_000);
    const { id: leader } = await lesson.leader();
    const followers = [0, 1, 2].filter((node) => `node-${node}` !== leader).slice(0, 2);
    await KEYBOARD.choose(page, 'cut');
    await KEYBOARD.use(page, `link-${followers.join('-')}`);
    await title(page);
    assert.match(await page.innerText(`${CAUSED} .caused__ending`), /^This has made no difference so far\./);
    await page.locator(`${CAUSED} .caused__ending button`).click();
    assert.match(await title(page), /^You cut /);
    assert.match(await page.innerText(CAUSED), /You gave Client C1 the request/);
    await lesson.skipTo('[data-role=outcome] strong');
    assert.match(await page.innerText('[data-role=outcome]'), /^C1.*“write x = \d+”/);
    await page.keyboard.press('u');
    assert.match(await title(page), /^You cut /);
    assert.doesNotMatch(await page.innerText(CAUSED), /You gave/);
    assert.match(await page.innerText('[data-role=outcome]'), /^\s*Still true/);
  },

  async "a link's end awaits the next message, a focused message waits, and one's own request ends the others"(visits) {
    const lesson = await inPlay(visits, { path: '#/lesson/retry' });
    const { page } = lesson;
    await lesson.skipTo(WORDED);
    await page.keyboard.press('Tab');
    await page.locator(WORDED).first().focus();
    await lesson.until({ playing: false });

    await page.locator('[data-role=request]').click();
    await lesson.skipTo('[data-role=idle]', 60_000);

    await MOUSE.choose(page, 'drop');
    const end = await page.evaluate(() => {
      const way = document.querySelector('.link[aria-label*="C1"] .link__hit');
      const { x, y } = way.getPointAtLength(14).matrixTransform(way.getScreenCTM());
      return [x, y];
    });
    await MOUSE.pressAt(page, end);
    await page.locator('.armed', { hasText: 'drop the next' }).waitFor();
    await page.locator('[data-role=request]').click();
    await lesson.skipTo('.message--lost');
    assert.match(await title(page), /^You (dropped|lost) /);
    assert.equal(await page.locator('.armed').count(), 0, 'only one is struck');
  },

  async 'a phone keeps Stop, the tray and the ways back at hand, shows a plot and an alarm whole, and all is large enough'(visits) {
    const lesson = await inPlay(visits, PHONE);
    const { page } = lesson;
    assert.equal(await page.locator('.tools').isVisible(), false);
    await lesson.menu((await lesson.leader()).id, 'Crash');
    await lesson.skipTo(`${CAUSED} li + li`);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    assert.deepEqual(await findings(page), []);
    assert.deepEqual(await tooSmall(page), []);
    assert.deepEqual((await letters(page)).filter(({ px }) => px < 12.99), []);
    for (const [section, end] of [['play', '.play__told > *'], ['tasks', '.task']]) {
      await lesson.show(section);
      await page.locator(end).last().scrollIntoViewIfNeeded();
      for (const part of ['.transport__play', ACT, '[data-role=skip]', '[data-role=undo]', '[data-role=start-again]']) {
        assert.ok(await lesson.inView(part), `${section}: ${part}`);
      }
    }
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await showsWholePlot(lesson);
    await showsWholeAlarm(lesson);
  },

  async "presenter mode, a frame and the workshop's stage tell a crash"(visits) {
    const lesson = await visits.visit({ ...AT_START, ...LAPTOP });
    const { page } = lesson;
    await page.keyboard.press('p');
    await page.locator('.hall__caption').waitFor();
    for (const [hash, holder] of [[null, '.hall__caption'], ['#/lesson/raft?embed=1', '.frame__caption'], ['#/lesson/workshop?task=unique-ids', '.workshop']]) {
      if (hash) await lesson.reopen(hash);
      await lesson.menu('node-0', 'Crash');
      assert.match(await title(page), /^You crashed .*S1/, holder);
      assert.ok(await lesson.inView(`${holder} ${CAUSED} [data-role=last-act]`), holder);
    }
  },
};
