// A lesson page as a test sees it. Everything is read from what a visitor can see or hear, or from
// the data attributes on the stage; nothing waits for a time to pass.

/** What is there once the app has taken the place of the page that the build made. */
export const APP = 'body:not(:has(> #boot)) main:not(.boot)';

export const ACT = '[data-role=act]';
export const TRAY = '[data-role=tray]';
export const SIDES = '[data-role=sides]';
/** Options of a partition. */
export const SPARE_CLIENTS = 'Clients reach both sides';
export const KEEP_CUTS = 'Keep present cuts';

const RUN = '[data-role=run]';
/** The longest that one press of Continue may play. */
const SKIP_MS_MAX = 35_000;
const RENDER_MS_MAX = 2_000;
const LOAD_MS_MAX = 15_000;

/** Adds CSS rules to a page in a way that its content security policy allows. */
export function addStyle(page, rules) {
  return page.evaluate(async (rules) => void document.adoptedStyleSheets.push(await new CSSStyleSheet().replace(rules)), rules);
}

/** Runs in the page: where the run stands, or `null` if that is not as wanted. */
function standing([selector, { step_min = 0, ...wanted }]) {
  const dataset = document.querySelector(selector)?.dataset;
  if (!dataset) return null;
  const status = { step: Number(dataset.step), now_us: Number(dataset.nowUs), digest: dataset.digest ?? null, playing: dataset.playing === 'true' };
  return status.step >= step_min && Object.entries(wanted).every(([key, value]) => status[key] === value) ? status : null;
}

/**
 * Runs in the page: waits until it has rendered what it was asked to. On a busy machine Yew breaks a render off, and
 * continues it in a timer. A page that keeps itself busy, or whose load is held up, is looked at after `most_ms`.
 */
async function rendered([isLoaded, most_ms]) {
  const { pending } = globalThis;
  const isBusy = () => pending.timers.size > 0 || (isLoaded && pending.loads > 0);
  for (const end_ms = performance.now() + most_ms; pending && isBusy() && performance.now() < end_ms; ) await pending.nextTask();
}

export class Lesson {
  constructor(page, context) {
    this.page = page;
    this.context = context;
  }

  /** Waits until the page has rendered. The helpers that read the page, and those that use a control, do so themselves. */
  rendered() {
    return this.page.evaluate(rendered, [false, RENDER_MS_MAX]);
  }

  /** The same, once the chunks and texts that the page has asked for are there. */
  loaded() {
    return this.page.evaluate(rendered, [true, LOAD_MS_MAX]);
  }

  /** Where the run stands: step, now_us, digest (`null` while it plays), playing. */
  async status() {
    await this.rendered();
    const status = await this.page.evaluate(standing, [RUN, {}]);
    if (!status) throw new Error('The page shows no run.');
    return status;
  }

  /** Waits until the run stands so. `wanted` has any of what `status` gives, and `step_min`. */
  async until(wanted) {
    // It mostly does already, and looking costs less than waiting.
    const now = await this.page.evaluate(standing, [RUN, wanted]);
    return now ?? (await this.page.waitForFunction(standing, [RUN, wanted])).jsonValue();
  }

  /** Loads the site anew at this hash, as a new entry of the history does. It is cheaper than a visit, and keeps what is stored. */
  async reopen(hash) {
    await this.page.evaluate((hash) => history.replaceState(null, '', hash), hash);
    await this.page.reload();
    await this.page.waitForSelector(APP);
  }

  /** Loads the site anew at this hash, as a visitor who was never here. It is cheaper than a visit. */
  async revisit(hash) {
    await this.page.evaluate(() => (localStorage.clear(), sessionStorage.clear()));
    await this.reopen(hash);
  }

  /** Goes to another hash without loading the site anew, and waits until the page has what it needs for that. */
  async follow(hash) {
    await this.page.evaluate((hash) => new Promise((changed) => {
      if (new URL(hash, location).href === location.href) throw new Error(`The page is at ${hash} already.`);
      addEventListener('hashchange', () => setTimeout(changed), { once: true });
      location.hash = hash;
    }), hash);
    await this.loaded();
  }

  /** Waits for a whole frame, from which the stage learns its size. */
  drawn() {
    return this.page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  }

  /** Fast-forwards by `ms`. */
  skip(ms) {
    return this.page.evaluate((ms) => globalThis.fastForward(() => false, ms), ms);
  }

  /** Fast-forwards until a CSS selector matches. */
  async skipTo(selector, most_ms = SKIP_MS_MAX) {
    const skip = ([selector, ms]) => globalThis.fastForward(() => document.querySelector(selector), ms);
    if (!(await this.page.evaluate(skip, [selector, most_ms]))) throw new Error(`${selector} did not appear.`);
  }

  /** Clicks Continue or presses `key`, fast-forwards until the run stops, and returns the name of the card: `null` at the end. */
  async onward(key) {
    if (key) await this.page.keyboard.press(key);
    else await this.page.locator('.story__onward').click();
    await this.skipTo(`${RUN}[data-playing=false]`);
    return this.page.getAttribute('.story__step, .story__end, .hook', 'data-story');
  }

  /** Presses Continue until the run stands at the card of this name. */
  async toCard(card) {
    for (let press = 0; press < 20; press++) {
      await this.page.locator('.story__onward').click();
      await this.finishAnimation();
      if ((await this.page.getAttribute('.story__step, .story__end, .hook', 'data-story')) === card) return;
    }
    throw new Error(`Continue did not lead to the card ${card}.`);
  }

  /** Ends what is playing as a clicker does. The walks through each lesson have drawn those frames already. */
  async finishAnimation() {
    await this.page.evaluate(async () => {
      await globalThis.settled();
      document.querySelector('[data-playing=true]')?.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true, cancelable: true }));
    });
    await this.skipTo(`${RUN}[data-playing=false]`);
  }

  /** Leaves the lesson for the map, or for its course, by the link in the picker. */
  async toMap() {
    await (await this.unfold('picker')).locator('> a').click();
  }

  /** Presses Show controls, if a story hides the timeline and the dock. A phone has no such button, but the keys do the same. */
  async showControls() {
    await this.rendered();
    await this.page.waitForFunction(() => {
      document.querySelector('[data-role=take-over]')?.click();
      return !document.querySelector('.lesson--plain');
    });
  }

  /** Opens the inspector, or closes it, unless it is so. */
  async lookInside(isOpen = true) {
    if (isOpen) await this.showControls();
    const inDock = this.page.locator('[data-role=inside]');
    if ((await inDock.getAttribute('aria-expanded')) !== String(isOpen)) {
      await this.using((await inDock.isVisible()) ? inDock : this.page.locator('.more__narrow > :first-child'), (it) => it.click());
    }
    await this.page.locator('.inspector').waitFor({ state: isOpen ? 'visible' : 'detached' });
  }

  /** Whether an element is on the screen and uncovered, from its top to its bottom. */
  async inView(selector) {
    await this.rendered();
    return this.page.locator(selector).first().evaluate((element) => {
      const { x, width, top, bottom } = element.getBoundingClientRect();
      return [top + 4, bottom - 4].every((y) => element.contains(document.elementFromPoint(x + width / 2, y)));
    });
  }

  /** Shows all of a long list of tasks or variants. */
  async unfoldList() {
    await this.page.locator('.tasks .task, .variants .variant').first().waitFor();
    const fold = this.page.locator('[data-role=rest-of-list]:not([open]) > summary');
    if (await fold.isVisible()) await fold.click();
  }

  button(name) {
    return this.page.getByRole('button', { name, exact: true });
  }

  tab(name) {
    return this.page.getByRole('tab', { name });
  }

  /** The thing on the stage with that name in `data-pick`, such as `node-0`. */
  thing(pick) {
    return this.page.locator(`[data-pick="${pick}"]`);
  }

  /** Opens the `menu` or the `picker` of the bar, unless it is open. Gives its panel. */
  async unfold(role) {
    const button = this.page.locator(`[data-role=${role}] > button`);
    if ((await button.getAttribute('aria-expanded')) === 'false') await button.click();
    return this.page.locator(`[data-role=${role}] > .dropdown__panel`);
  }

  /** Does something with a control, having opened the panel that hides it. That panel is closed afterwards. */
  async using(control, use) {
    const role = await control.evaluate((it) => it.closest('.dropdown__panel[hidden]')?.parentElement.dataset.role);
    if (role) await this.unfold(role);
    await use(control);
    await this.rendered();
    if (!role) return;
    await this.page.$eval(`[data-role=${role}] > button`, (it) => {
      if (it.ariaExpanded === 'true') it.click();
      if (it.parentElement.contains(document.activeElement)) document.activeElement.blur();
    });
  }

  /** Clicks the button of this name: one in sight, or else one in a panel of the bar. */
  async press(name) {
    const all = this.page.getByRole('button', { name, exact: typeof name === 'string', includeHidden: true });
    await all.first().waitFor({ state: 'attached' });
    const isHiddenByStory = (it) => it.matches('.lesson--plain > :is(.lesson__controls, .lesson__strip) *') && !it.checkVisibility();
    if (await all.last().evaluate(isHiddenByStory)) await this.showControls();
    const seen = all.filter({ visible: true });
    await this.using((await seen.count()) > 0 ? seen.first() : all.first(), (it) => it.click());
  }

  /** Shows a section of the card column: `story`, `play`, `practice`, `tasks`, `build`, `variants`, `measure`, `setup` or `more`. */
  async show(section) {
    const part = { build: 'tasks', measure: 'variants', setup: 'variants' }[section] ?? section;
    const tab = this.page.locator(`.story-column #tab-${part}`);
    await tab.waitFor({ state: 'attached' });
    // A phone's bar has room for only some of the tabs.
    if ((await tab.isVisible()) && (await this.inView(`#tab-${part}`))) await tab.click();
    else await (await this.unfold('picker')).locator('.picker__parts').getByText(await tab.textContent()).click();
    if (section === 'build') {
      await this.loaded();
      const folded = this.page.locator('[data-role=all-tasks]:not([open]) > summary');
      if (await folded.isVisible()) await folded.click();
    }
    if (part !== section) await this.page.locator(`[data-section=${section}]`).click();
    if (section === 'variants' || section === 'setup') {
      await this.page.locator(`[data-section=${section}][aria-pressed=true]`).waitFor();
      // Tests of text and layout are to see every variant and field.
      await this.page.locator('#panel-variants details').evaluateAll((all) => all.forEach((it) => it.setAttribute('open', '')));
    }
    if (section === 'practice') await this.page.locator('.practice__title').waitFor();
    if (section === 'more') await this.page.locator('[data-role=reading][aria-busy=false]').waitFor();
  }

  /** Makes a story's run the learner's, standing where it stood. A first fault would do so too, but sets it playing. */
  async takeOver() {
    const isStory = await this.page.evaluate(async () => {
      if (!document.querySelector('.lesson:not(.lesson--free, .lesson--alive, .lesson--embed) .story-column')) return false;
      // The key L, and then Pause if that set the run playing. No frame comes between them, unless the machine is busy.
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'l', bubbles: true, cancelable: true }));
      for (let turn = 0; turn < 40; turn++) await null;
      while (!document.querySelector('.lesson--free')) await globalThis.pending.nextTask();
      if (document.querySelector('[data-role=run]').dataset.playing === 'true') document.querySelector('.transport__play').click();
      return true;
    });
    if (!isStory) return;
    await this.page.locator('.tools').waitFor({ state: 'attached' });
    // A render that was broken off may show only now that the run plays.
    await this.rendered();
    await this.pause();
  }

  /** Switches questions off, so that a run plays through. */
  unasked() {
    return this.using(this.page.locator('.story__ask input'), (it) => it.uncheck());
  }

  /** Sets the speed to the fastest there is. */
  fastest() {
    return this.using(this.page.locator('.transport__speed input'), async (it) => it.fill(await it.getAttribute('max')));
  }

  /** Presses play, at the fastest speed and without questions. */
  async play() {
    await this.unasked();
    await this.fastest();
    await this.showControls();
    // In a phone's story the dock is out of sight, and the bar's menu has a button of its own.
    const inDock = this.page.locator('.transport__play');
    if ((await this.status()).playing) return;
    await this.using((await inDock.isVisible()) ? inDock : this.page.locator('.more__narrow > button').last(), (it) => it.click());
  }

  /** Pauses if it plays, and waits until it stands still. */
  async pause() {
    // Looked at and pressed at once: in between a run may come to rest by itself.
    await this.page.$eval(RUN, ({ dataset }) => {
      if (dataset.playing === 'true') document.querySelector('.transport__play').click();
    });
    return this.until({ playing: false });
  }

  /** Goes to the next event worth seeing at once: the second press arrives where the first only sets out for. */
  async next() {
    await this.page.evaluate(() => {
      const on = document.activeElement ?? document.body;
      const press = () => on.dispatchEvent(new KeyboardEvent('keydown', { key: '.', bubbles: true, cancelable: true }));
      press();
      press();
    });
    await this.loaded();
  }

  /** Goes from one event worth seeing to the next until there is a leader; gives it as `leader` does. */
  async toLeader() {
    await this.page.waitForSelector('[data-role=run]');
    for (let press = 0; press < 60; press++) {
      const leader = await this.leader();
      if (leader) return leader;
      const { step } = await this.status();
      await this.next();
      await this.until({ step_min: step + 1 });
    }
    throw new Error('Sixty events worth seeing went by without a leader.');
  }

  /** The leader on the stage: its number, name and term; `null` when there is none. */
  async leader() {
    await this.rendered();
    return this.page.evaluate(() => {
      const node = document.querySelector('[data-role=crowned]');
      if (!node) return null;
      const { ariaLabel, dataset } = node.querySelector('[data-pick]');
      return { id: dataset.pick, name: ariaLabel.match(/S\d+/)[0], term: Number(ariaLabel.match(/(?:term|任期) ?(\d+)/)[1]) };
    });
  }

  /** Waits for a leader other than the one with that name; it may do so while the run plays. */
  async untilOtherLeader(name) {
    await this.page.waitForFunction((name) => {
      const node = document.querySelector('[data-role=crowned]');
      return node && node.querySelector('[data-pick]').ariaLabel.match(/S\d+/)[0] !== name;
    }, name);
    return this.leader();
  }

  /** The State tab as it is shown: node -> variable -> text, with the role under `role`. */
  async state() {
    await this.rendered();
    return this.page.evaluate(() => {
      const seen = (cell) => {
        const copy = cell.cloneNode(true);
        for (const hidden of copy.querySelectorAll('.unseen')) hidden.remove();
        return copy.textContent;
      };
      const nodes = {};
      for (const table of document.querySelectorAll('.state__table')) {
        const names = [...table.querySelectorAll('thead th')].slice(1).map((head) => {
          const name = head.firstChild.textContent;
          nodes[name] = { role: head.querySelector('small').textContent };
          return name;
        });
        for (const row of table.querySelectorAll('tbody tr')) {
          const variable = row.querySelector('th code').textContent;
          row.querySelectorAll('td').forEach((cell, k) => {
            nodes[names[k]][variable] = seen(cell);
          });
        }
      }
      return nodes;
    });
  }

  /** Opens the menu of a thing by keyboard, and presses one of its buttons. A story is taken over first. */
  async menu(pick, name) {
    await this.takeOver();
    await this.thing(pick).press('Enter');
    await (await this.offer(name)).click();
    await this.page.locator('.menu').waitFor({ state: 'detached' });
  }

  /** A button of the open menu. */
  async offer(name) {
    const menu = this.page.locator('.menu');
    await menu.waitFor();
    const button = menu.getByRole('button', { name, exact: typeof name === 'string' });
    if (!(await button.count())) await this.moreActs();
    return button;
  }

  /** Unfolds the rarer acts of the open menu, if it has any. */
  async moreActs() {
    for (const more of await this.page.locator('.menu [data-role=more-acts][aria-expanded=false]').all()) await more.click();
  }

  /** Opens the tray unless it is open, and gives it. A phone turns to `requests`, `messages`, `nodes` or `network`. */
  async tray(list) {
    await this.showControls();
    const [button, tray] = [this.page.locator(ACT), this.page.locator(TRAY)];
    if (await this.page.locator('.lesson--opening').count()) await this.page.keyboard.press('t');
    else if ((await button.getAttribute('aria-expanded')) === 'false') await button.click();
    await tray.waitFor();
    await this.rendered();
    const tab = tray.locator(`[data-tab=${list}]`);
    if (list && (await tab.isVisible())) await tab.click();
    return tray;
  }

  async closeTray() {
    await this.page.click(ACT);
    await this.page.locator(TRAY).waitFor({ state: 'detached' });
  }

  /** Sends the tray's first request, and closes the tray. */
  async request() {
    await (await this.tray('requests')).locator('[data-role=request]').first().click();
    await this.closeTray();
  }

  /** Presses a button in the tray's row Network. The tray is closed afterwards, unless the button opens a panel. */
  async onNetwork(name) {
    await (await this.tray('network')).getByRole('button', { name, exact: true }).click();
    if (name.endsWith('…')) await this.page.locator('dialog[open]').waitFor();
    else await this.closeTray();
  }

  /** Ticks nodes and options in the open chooser of a partition. */
  async tick(...names) {
    for (const name of names) await this.page.locator(SIDES).getByRole('checkbox', { name, exact: true }).check();
  }

  /** Confirms the partition that is being chosen. */
  async confirmSides() {
    await this.page.click(`${SIDES} [type=submit]`);
    await this.page.locator(SIDES).waitFor({ state: 'detached' });
  }

  /** Makes a partition through the tray, with these nodes and options ticked. */
  async partition(...names) {
    await this.onNetwork('Partition…');
    await this.tick(...names);
    await this.confirmSides();
    await this.closeTray();
  }

  /** Cuts a node off through its menu, with these options ticked. */
  async cutOff(pick, ...options) {
    await this.menu(pick, 'Cut off…');
    await this.tick(...options);
    await this.confirmSides();
  }

  /** Chooses one of the named speeds in the bar's menu. */
  pace(option) {
    return this.using(this.page.locator('.more__pace select'), (it) => it.selectOption(option));
  }

  /** What the share dialog says: address, embed code, digest. It is closed again. */
  async share(name = 'Share') {
    await this.press(name);
    const dialog = this.page.locator('dialog[open]');
    await dialog.waitFor();
    const [address, embed] = await dialog.locator('textarea').evaluateAll((fields) => fields.map((f) => f.value));
    const digest = await dialog.locator('[data-role=digest]').textContent();
    await this.page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
    return { address, embed, digest, hash: address.slice(address.indexOf('#')) };
  }

  /** What has the focus: its tag, name and `data-pick`. */
  async focused() {
    await this.rendered();
    return this.page.evaluate(() => {
      const it = document.activeElement;
      return {
        tag: it.tagName.toLowerCase(),
        name: it.getAttribute('aria-label') || it.textContent.trim(),
        pick: it.dataset?.pick ?? null,
        class: it.getAttribute('class') ?? '',
      };
    });
  }
}
