// The challenges. Native tests play every round; these cover what only the page does.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { findings } from './access.mjs';
import { LAPTOP, PHONE } from '../support/browser.mjs';

const SOLVED = readFileSync(new URL('../../../src/ui/model/challenge/tests/links.txt', import.meta.url), 'utf8').trim().split('\n');
const FIRST = '#/challenges/retry/charged-twice';
const FORWARD = '[data-role=forward]';
const RESTS = '.challenge[data-playing=false]';
const CONTROLS_MAX = 11;

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor();

/** The controls on the screen, apart from nodes, links and messages. */
const controlCount = (page) => page.locator('a:visible, button:visible').count();

export default {
  async 'a finger solves the first challenge while the stage moves, tries each patch, and breaks the one with a hole'(visits) {
    const visit = await visits.visit({ ...PHONE, path: '#/challenges' });
    const { page } = visit;
    const tap = async (control) => {
      await control.tap();
      await visit.rendered();
      await visit.skipTo(RESTS);
    };
    await page.getByRole('link', { name: 'Start with 1' }).tap();
    const filled = page.locator('.challenge .btn--primary');
    assert.equal(await filled.innerText(), 'Pay 5', 'the only move is the filled button');
    await visit.button('Pay 5').tap();
    await page.locator('.challenge[data-playing=true]').waitFor();
    await visit.skipTo(RESTS);
    assert.equal(await filled.innerText(), 'Go on');
    await tap(page.locator(FORWARD));
    await page.reload();
    await tap(visit.button('Drop a message…'));
    await tap(page.locator('.message.named [data-pick]'));
    for (let press = 0; press < 2; press++) await tap(page.locator(FORWARD));
    await heading(page, 'You broke it');
    assert.match(await page.innerText('[data-state=parted]'), /payments taken 1\s+≠\s+times charged 2/);
    assert.match(await page.textContent('.challenge__earlier'), /is lost.*times out/, 'the win shows its causes');
    assert.match(await page.locator('.stage--harmed .named').textContent(), /Service/);
    assert.match(await page.innerText('.challenge__score'), /In 2 moves\. The best known is 2\./);
    await visit.skip(2_000);
    assert.match(await page.textContent('#announcer'), /Solved: One payment is charged twice/);
    assert.deepEqual(await findings(page), []);

    await page.reload();
    await heading(page, 'This run breaks it');

    const patch = (hasText) => page.locator('[data-role=patch]', { hasText });
    await tap(visit.button('Now repair it'));
    assert.match(await patch('Wait longer').locator('del').textContent(), /wait 250 ms/);
    assert.deepEqual(await findings(page), []);
    await tap(patch('Wait longer'));
    await heading(page, 'It still breaks');
    await tap(visit.button('Choose again'));
    assert.match(await patch('Wait longer').innerText(), /did not help/);
    await tap(patch('Store each'));
    await heading(page, 'This is an idempotency key');
    assert.match(await page.innerText('.challenge__text'), /recognises request 1 of the client by its key.*The price\. /s);
    await page.locator('[data-state=held]').waitFor();

    await tap(visit.button('Break another patch'));
    await page.reload();
    await page.getByText('round 2').waitFor();
    for (const control of [visit.button('Pay 5'), page.locator(FORWARD), visit.button('Drop a message…')]) await tap(control);
    await tap(page.locator('[data-role=target]'));
    for (const name of ['Crash the service', 'Restart the service', 'Go on', 'Go on']) await tap(visit.button(name));
    await heading(page, 'You broke the patch too');
    await tap(visit.button('Now repair it'));
    assert.match(await patch('Remember each').innerText(), /you broke it/);
    await tap(patch('Store each'));
    await tap(visit.button('Try to break it'));
    await heading(page, /Break “Store each/);
    await page.getByRole('link', { name: 'Challenges' }).tap();
    await page.getByRole('link', { name: 'Continue with 2' }).waitFor();
    assert.match(await page.innerText('[data-solved]'), /Charge a customer twice.*2 moves ★/s);
    assert.deepEqual(await findings(page), []);
  },

  async 'the keyboard solves one in Chinese and never loses the focus, and refused storage gets a warning'(visits) {
    const before = () => {
      Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError'); };
    };
    const visit = await visits.visit({ ...LAPTOP, lang: 'zh', theme: 'dark', calm: true, before, path: '#/challenges/raft/break-vote' });
    const { page } = visit;
    const press = async (...keys) => {
      for (const key of keys) {
        await page.keyboard.press(key);
        await visit.rendered();
        assert.equal(await page.locator('.challenge :focus').count(), 1, `after ${key}`);
      }
    };
    await page.locator('[data-role=hint]').focus();
    await press('Enter');
    assert.match(await page.innerText(':focus'), /两次票/);
    await page.locator(FORWARD).focus();
    await press('Enter', 'Shift+Tab', 'Shift+Tab', 'Shift+Tab', 'Enter');
    assert.deepEqual(await findings(page), []);
    await press('Escape', 'Shift+Tab', 'Shift+Tab', 'Shift+Tab', 'Enter', 'Tab', 'Enter', 'Shift+Tab', 'Shift+Tab', 'Shift+Tab');
    assert.equal(await page.innerText(':focus'), '重启 S2');
    await press('Enter', 'Tab', 'Tab', 'Tab', 'Enter', 'Enter', 'Enter');
    assert.equal(await page.innerText('h1:focus'), '你把它弄坏了');
    await page.getByRole('alert').filter({ hasText: '拒绝保存' }).waitFor();
  },

  async 'a small phone shows the stage, the harm, the goal and at most 11 controls of each round, and a shared solution solves nothing'(visits) {
    const visit = await visits.visit({ ...PHONE, height: 664, calm: true, path: '#/' });
    const { page } = visit;
    await page.locator('.hero .node').first().waitFor();
    assert.ok(await visit.inView('[data-role=challenges]'), "the home page's button");
    for (const hash of SOLVED) {
      await visit.follow(hash);
      await page.locator('.challenge__news').getByText('Somebody did this in').waitFor();
      for (const part of ['.challenge > .stage', '[data-role=harm]', '[data-role=goal]', '.challenge__tools .btn', FORWARD]) {
        assert.ok(await visit.inView(part), `${hash}: ${part}`);
      }
      assert.ok((await controlCount(page)) <= CONTROLS_MAX, hash);
    }
    await visit.follow('#/challenges');
    await page.getByText('0 of 21 solved').waitFor();
  },

  async 'a dare opens the unsolved round, the run of its sender comes after the win, and the last page counts the rounds'(visits) {
    const visit = await visits.visit({ ...LAPTOP, calm: true, path: SOLVED[0].replace('?run=', '?dare=') });
    const { page } = visit;
    const press = async (...names) => {
      for (const name of names) {
        await visit.button(name).first().press('Enter');
        await visit.rendered();
      }
    };
    await visit.context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await heading(page, 'Charge a customer twice');
    assert.equal(await page.innerText('.challenge__news'), 'Somebody did this in 2 moves. Can you?');
    await press('Pay 5', 'Go on');
    await page.reload();
    await press('Drop a message…');
    await page.keyboard.press('Enter');
    await press('Go on', 'Go on');
    assert.match(await page.innerText('.challenge__score'), /The sender took 2\./);
    await press("Watch the sender's run");
    assert.match(await page.innerText('.challenge__moves'), /Pay 5\s+Drop a message: /);
    await press('Back to mine', 'Copy a link to dare a friend');
    assert.match(await page.evaluate(() => navigator.clipboard.readText()), /#\/challenges\/retry\/charged-twice\?dare=2\./);
    await visit.follow('#/challenges/end');
    await heading(page, 'You won 1 of 30 rounds');
    assert.equal(await page.getByRole('link', { name: /Duplicate request.*rounds won: 1 of 2/ }).count(), 1);
    assert.deepEqual(await findings(page), []);
  },

  async 'a challenge asks for all its files while its page is read, and the home page fetches the first one ahead'(visits) {
    const before = () => {
      const { fetch } = globalThis;
      globalThis.chunks = [];
      globalThis.fetch = (what, ...rest) => {
        const [, name] = /([\w-]+)-\w+\.wasm$/.exec(what) ?? [];
        if (name) globalThis.chunks.push(document.readyState === 'loading' ? name : `late ${name}`);
        return fetch(what, ...rest);
      };
    };
    const chunks = ({ page }) => page.evaluate(() => globalThis.chunks.toSorted());
    for (const [path, lesson] of [['#/challenges/next', 'retry'], ['#/challenges/raft/break-log', 'raft']]) {
      const visit = await visits.visit({ ...LAPTOP, calm: true, before, path });
      await visit.page.locator('[data-role=tool]').first().click();
      await visit.page.waitForURL(/run=/);
      assert.deepEqual(await chunks(visit), ['challenges', 'links', 'netsplit-web', lesson, 'shared']);
    }
    const home = await visits.visit({ ...LAPTOP, calm: true, before, path: '#/' });
    await home.page.waitForFunction(() => globalThis.chunks.includes('late challenges'));
    const ahead = await chunks(home);
    await home.page.locator('[data-role=challenges]').click();
    await heading(home.page, 'Charge a customer twice');
    assert.deepEqual(await chunks(home), ahead);
  },

  async 'after a drop on the home page come the patches, whose verdict survives a reload and leads back to them'(visits) {
    const visit = await visits.visit({ ...LAPTOP, calm: true, path: '#/' });
    const { page } = visit;
    await page.locator('.hero__lose').click();
    await page.locator('[data-role=hero-repair]').waitFor();
    await page.locator('[data-role=challenges]').click();
    await visit.button('Now repair it').press('Enter');
    await page.locator('[data-role=patch]', { hasText: 'Store each' }).press('Enter');
    await heading(page, 'This is an idempotency key');
    await page.reload();
    await heading(page, 'This is an idempotency key');
    await visit.button('Back to the patches').press('Enter');
    assert.match(await page.locator('[data-role=patch]', { hasText: 'Store each' }).innerText(), /holds/);
    await visit.follow('#/challenges/next');
    await heading(page, 'Failed, but charged');
    const [premise, goal, news, tools] = await Promise.all(['.challenge__text > p', '[data-role=goal]', '.challenge__news', '.challenge__tools'].map((it) => page.locator(it).boundingBox()));
    assert.ok(goal.y > premise.y && goal.y < news.y, 'the goal follows the text');
    assert.ok(Math.abs(tools.y - (news.y + news.height)) < 60, 'the news stands just above the buttons');
  },

  async 'a run that reaches its limit says so, also after a reload, and Undo frees it'(visits) {
    const visit = await visits.visit({ ...LAPTOP, calm: true, path: '#/challenges/load-balancing/captured' });
    const { page } = visit;
    const limit = page.locator('.challenge__news').getByText('has reached its limit');
    for (let press = 0; press < 120 && !(await limit.count()); press++) await page.locator(FORWARD).press('Enter');
    await limit.waitFor();
    await page.reload();
    await limit.waitFor();
    await visit.button('Undo').press('Enter');
    await limit.waitFor({ state: 'detached' });
  },

  async 'a damaged address gets a message'(visits) {
    const visit = await visits.visit({ ...LAPTOP, calm: true, path: '#/challenges/retry/charged-tw' });
    const alert = (hasText) => visit.page.getByRole('alert').filter({ hasText }).waitFor();
    await alert('There is no challenge “retry/charged-tw”');
    await visit.follow(SOLVED[0].slice(0, -9));
    await alert('damaged or cut off');
    await visit.follow(`${FIRST}?${SOLVED[1].split('?')[1]}`);
    await alert('was not played in this challenge');
    await heading(visit.page, 'Charge a customer twice');
  },
};
