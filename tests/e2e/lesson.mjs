// A lesson page as a test sees it. Everything is read from what a visitor can see or hear, or from
// the data attributes on the stage; nothing waits for a time to pass.

/** What is there once the app has taken the place of the page that the build made. */
export const APP = 'body:not(:has(> #boot)) main:not(.boot)';

const RUN = '[data-role=run]';
/** The longest that one press of Continue may play. */
const SKIP_MS_MAX = 35_000;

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

export class Lesson {
  constructor(page, context) {
    this.page = page;
    this.context = context;
  }

  /** Where the run stands: step, now_us, digest (`null` while it plays), playing. */
  async status() {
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

  /** Waits for a whole frame, from which the stage learns its size. */
  drawn() {
    return this.page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  }

  /** Fast-forwards by `ms`. The visit needs `clock`. */
  skip(ms) {
    return this.page.evaluate((ms) => globalThis.fastForward(() => false, ms), ms);
  }

  /** Fast-forwards until a CSS selector matches. The visit needs `clock`. */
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

  /** Presses Continue until the run stands at the card of this name. The visit needs `clock`. */
  async toCard(card) {
    for (let press = 0; press < 20; press++) if ((await this.onward()) === card) return;
    throw new Error(`Continue did not lead to the card ${card}.`);
  }

  /** Leaves the lesson for the map, or for its course, by the link in the picker. */
  async toMap() {
    await (await this.unfold('picker')).locator('> a').click();
  }

  /** Opens the inspector, or closes it, unless it is so. */
  async lookInside(isOpen = true) {
    const inDock = this.page.locator('[data-role=inside]');
    if ((await inDock.getAttribute('aria-expanded')) !== String(isOpen)) {
      await this.using((await inDock.isVisible()) ? inDock : this.page.locator('.more__narrow > :first-child'), (it) => it.click());
    }
    await this.page.locator('.inspector').waitFor({ state: isOpen ? 'visible' : 'detached' });
  }

  /** Whether an element is on the screen and uncovered, from its top to its bottom. */
  inView(selector) {
    return this.page.locator(selector).first().evaluate((element) => {
      const { x, width, top, bottom } = element.getBoundingClientRect();
      return [top + 4, bottom - 4].every((y) => element.contains(document.elementFromPoint(x + width / 2, y)));
    });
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

  /** Opens the `menu` or the `picker` of the bar, or `break` of the dock, unless it is open. Gives its panel. */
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
    if (!role) return;
    await this.page.$eval(`[data-role=${role}] > button`, (it) => {
      if (it.ariaExpanded === 'true') it.click();
      if (it.parentElement.contains(document.activeElement)) document.activeElement.blur();
    });
  }

  /** Clicks the button of this name: one in sight, or else one in a panel of the bar or the dock. */
  async press(name) {
    const all = this.page.getByRole('button', { name, exact: typeof name === 'string', includeHidden: true });
    await all.first().waitFor({ state: 'attached' });
    const seen = all.filter({ visible: true });
    await this.using((await seen.count()) > 0 ? seen.first() : all.first(), (it) => it.click());
  }

  /** Shows a section of the card column: `story`, `tasks`, `build`, `variants`, `measure`, `setup` or `more`. */
  async show(section) {
    const part = { build: 'tasks', measure: 'variants', setup: 'variants' }[section] ?? section;
    const tab = this.page.locator(`.story-column #tab-${part}`);
    await tab.waitFor({ state: 'attached' });
    // On a phone the tabs are out of sight in the story, and under whatever covers the column.
    if ((await tab.isVisible()) && (await this.inView(`#tab-${part}`))) await tab.click();
    else await (await this.unfold('picker')).locator('.picker__parts').getByText(await tab.textContent()).click();
    if (part !== section) await this.page.locator(`[data-section=${section}]`).click();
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
    // In a phone's story the dock is out of sight, and the bar's menu has a button of its own.
    const inDock = this.page.locator('.transport__play');
    await this.using((await inDock.isVisible()) ? inDock : this.page.locator('.more__narrow > :last-child'), (it) => it.click());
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
  next() {
    return this.page.evaluate(() => {
      const on = document.activeElement ?? document.body;
      const press = () => on.dispatchEvent(new KeyboardEvent('keydown', { key: '.', bubbles: true, cancelable: true }));
      press();
      press();
    });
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
  leader() {
    return this.page.evaluate(() => {
      const node = document.querySelector('[data-role=crowned]');
      if (!node) return null;
      // A low plate has its noun and its name in one text.
      const name = (node.querySelector('.node__name') ?? node.querySelector('.node__noun')).textContent.split(' ').at(-1);
      const { ariaLabel, dataset } = node.querySelector('[data-pick]');
      return { id: dataset.pick, name, term: Number(ariaLabel.match(/(?:term|任期) ?(\d+)/)[1]) };
    });
  }

  /** Waits for a leader other than the one with that name; it may do so while the run plays. */
  async untilOtherLeader(name) {
    await this.page.waitForFunction((name) => {
      const node = document.querySelector('[data-role=crowned]');
      return node && (node.querySelector('.node__name') ?? node.querySelector('.node__noun')).textContent.split(' ').at(-1) !== name;
    }, name);
    return this.leader();
  }

  /** The State tab as it is shown: node -> variable -> text, with the role under `role`. */
  state() {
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

  /** Opens the menu of a thing by keyboard, and presses one of its buttons, be it among the usual ones or not. */
  async menu(pick, name) {
    await this.thing(pick).press('Enter');
    await (await this.offer(name)).click();
    await this.page.locator('.menu').waitFor({ state: 'detached' });
  }

  /** A button of the open menu, which is asked for more when the usual ones lack it. */
  async offer(name) {
    const menu = this.page.locator('.menu');
    await menu.waitFor();
    const button = menu.getByRole('button', { name, exact: typeof name === 'string' });
    if ((await button.count()) === 0) await menu.getByRole('button', { name: 'More', exact: true }).click();
    return button;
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
  focused() {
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
