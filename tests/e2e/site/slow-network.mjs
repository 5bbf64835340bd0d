// A first visit on a slow line: controls are pressed before the chunks that they need are there.

import assert from 'node:assert/strict';
import { APP, FIRST_VISIT, LAPTOP, PHONE } from '../support/browser.mjs';
import { tagged } from '../runner/tags.mjs';

const FIRST = { ...FIRST_VISIT, path: 'raft/', before: holdChunks };
// Links to sources lead to other sites.
const CONTROLS = 'button, a[href]:not([href^="https:"]), input, select, summary, [role=button], [role=slider]';
const WAITING = 'main.boot, .coming, p.quiet[role=status]:text-matches("^Loading"):visible';
const TROUBLE = '[role=alert], .notice--bad';

/** Forgets earlier visits, and holds back each chunk but those of the lesson and its story until `release` is called. */
function holdChunks() {
  localStorage.clear();
  sessionStorage.clear();
  const released = new Promise((release) => (globalThis.release = release));
  const { fetch } = globalThis;
  globalThis.fetch = async (what, ...rest) => {
    if (String(what).endsWith('.wasm') && !/\/(netsplit-web|shared|raft|actions)-\w+\.wasm$/.test(what)) await released;
    return fetch(what, ...rest);
  };
}

/** Holds back only the chunk `tools`, which has the menus, until `release` is called. */
function holdMenus() {
  const released = new Promise((release) => (globalThis.release = release));
  const { fetch } = globalThis;
  globalThis.fetch = async (what, ...rest) => {
    if (/\/tools-\w+\.wasm$/.test(what)) await released;
    return fetch(what, ...rest);
  };
}

const release = (page) => page.evaluate(() => globalThis.release());

/** Presses the first control that is not among `done`, without pointing at it. Gives its name; `null` if none is left. */
async function pressNext([selector, done]) {
  const nameOf = ({ dataset, title, ariaLabel, textContent, className }) =>
    (dataset.pick?.split('-')[0] ?? dataset.role ?? (ariaLabel || title || textContent.trim() || className)).replaceAll(/[\d.]+/g, '');
  // A control in a closed panel is one press away.
  const isNew = (it) => (it.getClientRects().length > 0 || it.closest('.dropdown__panel')) && !it.closest('.picker__cards li + li') && !done.includes(nameOf(it));
  const control = [...document.querySelectorAll(selector)].find(isNew);
  if (!control) return null;
  const name = nameOf(control);
  if (control.dataset.pick) control.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
  else control.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
  await globalThis.fastForward(() => false, 100);
  await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  return name;
}

/**
 * A test that presses every control while the chunks are held back. If a press shows a loading state, the chunks are
 * released, and loading must end without an error. The page is then opened again, with the chunks held back.
 */
const everyControl = (screen) => async (visits) => {
  const { page } = await visits.visit({ ...FIRST, ...screen });
  const [done, waited] = [[], []];
  for (let isFresh = true; ; ) {
    const name = await page.evaluate(pressNext, [CONTROLS, done]);
    if (name === null && isFresh) break;
    if (name !== null) done.push(name);
    const waits = (await page.locator(WAITING).count()) > 0;
    if (waits) {
      waited.push(name);
      await release(page);
      await page.locator(WAITING).first().waitFor({ state: 'detached' });
    }
    // What is still loading may yet show trouble, and leaving the page would break it off.
    await page.waitForFunction(() => globalThis.pending.loads === 0);
    assert.deepEqual(await page.locator(TROUBLE).allTextContents(), [], name);
    isFresh = waits || name === null || name === 'language';
    if (isFresh) {
      await page.goto(visits.address + FIRST.path);
      await page.waitForSelector(APP);
    }
  }
  for (const name of ['Share', 'Help', 'Tasks', 'Look inside', 'node']) {
    assert.ok(waited.includes(name), `${name} is not among ${waited}`);
  }
  assert.ok(done.length > 25, done.join());
};

/** Begins Raft's story without questions. */
async function begun(visits, options) {
  const lesson = await visits.visit({ ...FIRST, ...options });
  await lesson.page.locator('.story__ask input').evaluate((box) => box.click());
  await lesson.page.locator('.story__onward').evaluate((button) => button.click());
  return lesson;
}

export default {
  'every control of a first visit, laptop': tagged(['slow'], everyControl(LAPTOP)),
  'every control of a first visit, phone': tagged(['slow', 'repetition'], everyControl(PHONE)),

  async 'a page that arrives just after it was left does not bring the user back'(visits) {
    const arrivals = { '#/story': '[data-role=new-story]', '#/design?level=1': '.designer' };
    for await (const { page, path } of visits.each(Object.keys(arrivals), { before: holdChunks })) {
      // A browser changes the address first, and fires `hashchange` in a later task.
      await page.evaluate(() => history.pushState(null, '', '#/teach'));
      await release(page);
      await page.locator(arrivals[path]).waitFor({ state: 'attached' });
      assert.equal(await page.evaluate(() => location.hash), '#/teach', path);
    }
  },

  async 'presenting can be given up while it waits, and the code for a hall has the link'(visits) {
    const { page } = await visits.visit(FIRST);
    await page.keyboard.press('p');
    await page.locator('.coming button').click();
    await page.locator(':root:not(.presenter)').waitFor();
    await page.locator('.coming').waitFor({ state: 'detached' });

    await page.evaluate(() => (document.documentElement.dataset.room = 'http://192.0.2.7:8000'));
    await page.keyboard.press('q');
    await page.locator('.coming').waitFor();
    await release(page);
    await page.locator('.code__squares').waitFor();
  },

  async 'a solved task is kept with its run'(visits) {
    const lesson = await begun(visits);
    const { page } = lesson;
    const leader = await lesson.toLeader();
    // Unlike a menu, the tool Crash needs no further chunk.
    await page.keyboard.press('k');
    await lesson.thing(leader.id).press('Enter');
    await lesson.toLeader();
    await page.waitForFunction(() => localStorage.getItem('netsplit.solved.raft'));
    await release(page);
    await page.waitForFunction(() => /two-terms=\d+\./.test(localStorage.getItem('netsplit.solved.raft')));
  },

  async 'a stuck story offers its repair'(visits) {
    const lesson = await begun(visits, { before: undefined });
    for (let crash = 0; crash < 3; crash++) {
      await lesson.thing((await lesson.toLeader()).id).press('Enter');
      await (await lesson.offer('Crash')).click();
    }
    // A reload brings back the run, but not the menus, whose chunk finds the repairs.
    await lesson.page.addInitScript(holdMenus);
    await lesson.page.reload();
    await lesson.page.waitForSelector(APP);
    const stuck = lesson.page.locator('main').getByText('cannot continue');
    for (let press = 0; press < 9 && !(await stuck.count()); press++) await lesson.onward();
    assert.equal(await stuck.count(), 1);
    await release(lesson.page);
    await lesson.button('Repair it and go on').waitFor();
  },
};
