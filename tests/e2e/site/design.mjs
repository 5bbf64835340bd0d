// Design a system: the editor, the scorecard, a cell's run, the search, and handing in.
//
// A scorecard has a cell for each incident that the design must survive. A brief is a scenario with its own targets and
// budget. `findings` lists axe's accessibility violations.

import assert from 'node:assert/strict';
import { findings } from './access.mjs';
import { LAPTOP, PHONE } from '../support/browser.mjs';
import { afresh, written } from '../support/classroom.mjs';
import { netsplit } from '../support/cli.mjs';
import { Lesson } from '../support/lesson.mjs';

/** A design that fails only the cache's incident in level 4. */
const STORM = 'servers=2&checks=shallow&retries=backoff&key=on&payment=breaker&fallback=on';
const WINNING =
  'servers=2&checks=deep&retries=backoff&key=on&payment=breaker&fallback=on&queue=bounded&caches=2&standby=semi&failover=on&backup=log&zones=2&fencing=on';

const role = (page, name) => page.locator(`[data-role=${name}]`);
const part = (page, name) => page.locator(`[data-part=${name}]`);
const isFocused = (page, selector) => page.locator(`${selector}:focus`).waitFor();

/** Waits until the scorecard is whole; gives the incidents that failed. */
async function failed(page) {
  await page.locator('[data-tested=true]').waitFor();
  return page.locator('[data-role=cell][data-passed=false]').evaluateAll((cells) => cells.map((cell) => cell.dataset.incident));
}

/** Goes to another design without loading the site anew, and waits for its scorecard. */
async function turnTo(page, query) {
  await new Lesson(page, page.context()).follow(`#/design${query}`);
  await failed(page);
}

async function opened(visits, query, options = LAPTOP) {
  const { page } = await visits.visit({ path: `#/design${query}`, ...options });
  await failed(page);
  return page;
}

/** One's own design comes back after a friend's was changed in its place. */
async function checkOwnDesignReturns(page) {
  await afresh(page, '#/design?level=1&servers=4', { 'netsplit.drafts.design': 'level=1&servers=2&checks=shallow' });
  await page.click('[data-role=start-again]');
  await page.reload();
  await page.getByText('Your other designs (1)').click();
  await page.getByRole('link', { name: 'Open your design for 12 coins' }).click();
  await page.getByText('Won with 12 coins').waitFor();
}

/** On a phone a change of `STORM` can be undone, and a damaged address names its cause. */
async function checkUndoAndDamage(page) {
  await part(page, 'server-1').tap();
  await page.locator('[name=queue][value=bounded]').tap();
  await page.locator('[data-role=cell][data-incident=cache][data-passed=true]').waitFor({ state: 'attached' });
  assert.deepEqual(await findings(page), []);
  await role(page, 'done').tap();
  await role(page, 'undo').tap();
  await page.locator('[data-role=cell][data-incident=cache][data-passed=false]').waitFor();
  assert.match(page.url(), /&lang=en$/);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.width);
  const causes = { 'level=12': /no level `?12/, 'servers=9': /servers.*9/, 'fencing=on': /needs.*failover/, 'level=1&key=on': /level 2/ };
  for (const [query, cause] of Object.entries(causes)) {
    await page.evaluate((query) => (location.hash = `#/design?${query}`), query);
    await role(page, 'problem').filter({ hasText: cause }).waitFor();
  }
}

/** On a projector the whole board shows, clear of the last change and the tip about keys. */
async function checkProjector(page) {
  await page.setViewportSize({ width: 1280, height: 720 });
  await turnTo(page, `?brief=market&${WINNING}`);
  await part(page, 'standby').click();
  await page.locator('[name=standby][value=raft]').click();
  await role(page, 'news').getByText('It fixed').waitFor();
  await failed(page);
  await page.keyboard.press('Escape');
  await page.locator('.drawing__keys').waitFor();
  const selectors = ['.designer__board', '[data-role=news]', '.drawing__keys', '[data-part=third-zone]'];
  const [board, news, keys, zone] = await Promise.all(selectors.map((it) => page.locator(it).boundingBox()));
  const cut = await page.locator('.designer__board').evaluate((it) => it.scrollHeight - it.clientHeight);
  const isClear = { news: news.y + news.height <= board.y, keys: keys.x >= zone.x + zone.width };
  assert.deepEqual({ cut, ...isClear }, { cut: 0, news: true, keys: true });
}

/** In a course with own seeds, a level that is won by way of the lesson counts. */
async function winByWayOfLesson(page, course) {
  await afresh(page, `#/lesson/design?course=${course}`, { 'netsplit.id.0a1b': 's1' });
  await new Lesson(page, page.context()).show('more');
  await page.getByRole('link', { name: 'build a shop of your own' }).click();
  await part(page, 'server-2').click();
  await part(page, 'balancer').click();
  await page.locator('[name=checks][value=shallow]').click();
  await role(page, 'won').getByRole('button').click();
  await role(page, 'name').fill('Ada');
  const work = await written('work.csv', await page.locator('dialog[open] textarea').inputValue());
  const { students } = netsplit('grade', work, '--course', course, '--marks').json;
  assert.deepEqual(students.map(({ id, total }) => [id, total]), [['s1', 1]]);
}

export default {
  async "level 1 is won by keyboard, is graded, and is kept, also beside a friend's design"(visits) {
    const page = await opened(visits, '');
    assert.deepEqual(await failed(page), ['server']);
    await part(page, 'server-2').press('Enter');
    await page.getByText('Last change').waitFor();
    assert.deepEqual(await failed(page), ['server']);
    assert.match(await role(page, 'reason').innerText(), /kept sending requests/);
    await part(page, 'balancer').press('Enter');
    await isFocused(page, '[name=checks]:checked');
    await page.locator('[name=checks]:checked').press('ArrowDown');
    await role(page, 'won').waitFor();
    await page.keyboard.press('Escape');
    await isFocused(page, '[data-part=balancer]');
    assert.deepEqual(await findings(page), []);
    await page.locator('.levels--bar .level--won').waitFor();

    await role(page, 'won').getByRole('button').click();
    await role(page, 'name').fill('Ada');
    const work = await written('work.csv', await page.locator('dialog[open] textarea').inputValue());
    assert.deepEqual(netsplit('grade', work).json.submissions.map(({ task, solved }) => [task, solved]), [['design/level-1', true]]);
    await page.keyboard.press('Escape');
    await role(page, 'next-level').click();
    await page.getByRole('heading', { name: /loses messages/ }).waitFor();
    assert.deepEqual(await failed(page), ['loss']);
    await page.evaluate(() => (location.hash = '#/design?level=1'));
    await page.reload();
    await role(page, 'won').waitFor();
    assert.equal(await role(page, 'undo').getAttribute('aria-disabled'), null, 'a reload keeps what can be undone');

    // A solution that is only looked at earns nothing.
    await page.evaluate(() => (location.hash = '#/lesson/design?show=task.level-2'));
    await role(page, 'won').filter({ hasText: 'level 3' }).waitFor();
    await role(page, 'watch').click();
    await role(page, 'account').waitFor();
    await page.evaluate(() => globalThis.fastForward(() => false, 1000));
    assert.equal(await page.locator('.levels--bar .level--won').count(), 1);
    await checkOwnDesignReturns(page);
  },

  async 'a cell opens as the run that the command line judges, and Back returns to the design'(visits) {
    const page = await opened(visits, `?level=4&${STORM}`, { ...LAPTOP, lang: 'zh', theme: 'dark' });
    const { cells } = netsplit('design', '--level', '4', ...STORM.split('&').flatMap((pair) => ['--param', pair])).json;
    assert.deepEqual(await failed(page), cells.filter((cell) => !cell.passed).map((cell) => cell.incident));
    assert.deepEqual(await findings(page), []);
    await role(page, 'watch').click();
    // Seeks to a sentence of the account, and returns the rows of the piles that the stage draws there.
    const rowsOfBricks = async (sentence) => {
      await sentence.click();
      await sentence.and(page.locator('[aria-current]')).waitFor();
      return page.locator('.pile');
    };
    await (await rowsOfBricks(page.locator('.told').last())).nth(15).waitFor({ state: 'attached' });
    await (await rowsOfBricks(page.locator('.told').first())).nth(1).waitFor({ state: 'detached' });
    await role(page, 'to-verdict').click();
    await page.locator(`[data-role=run][data-digest="${cells[3].digest}"]`).waitFor();
    assert.deepEqual(await findings(page), []);
    await page.locator('[data-role=cell][data-incident=server]').click();
    await role(page, 'to-verdict').click();
    await page.locator(`[data-role=run][data-digest="${cells[0].digest}"]`).waitFor();
    // With the other server down too, the verdict is that of the reader's run.
    await page.locator('.told').first().click();
    await page.keyboard.press('k');
    await page.locator('[data-pick=node-5]').press('Enter');
    await role(page, 'verdict').getByText('你的运行：尚无结论').waitFor();
    await role(page, 'to-verdict').click();
    await role(page, 'verdict').getByText('你的运行：未通过').waitFor();
    assert.equal(await page.locator('.nodes .node--down').count(), 1);
    await role(page, 'watch-again').click();
    await role(page, 'verdict').getByText('服务器：通过').waitFor();
    await page.goBack();
    await isFocused(page, '[data-role=watch]');
    assert.deepEqual(await failed(page), ['cache']);
  },

  async 'a brief starts from the bare shop, is judged by its targets, says what its win gave up, and fits a projector'(visits) {
    const page = await opened(visits, '?brief=tickets');
    assert.deepEqual(await failed(page), ['deletion', 'rush']);
    assert.match(await role(page, 'targets').innerText(), /98\s% of pages.*1200\sms.*invented/s);
    assert.equal(await page.locator('.designer .new').count(), 0);
    await part(page, 'server-2').click();
    await part(page, 'backup').click();
    await page.locator('[name=backup][value=log]').click();
    await part(page, 'database').click();
    await page.locator('[name=database][value=large]').click();
    await role(page, 'won').getByText('No design does it for less').waitFor();
    assert.match(await role(page, 'given-up').innerText(), /nothing takes over/);
    assert.deepEqual(await findings(page), []);
    await page.evaluate(() => (location.hash = '#/design?brief=taxi&retries=backoff&key=on&cell=loss&watch=1'));
    await role(page, 'to-verdict').click();
    await page.locator('.lamp--out', { hasText: 'speed' }).waitFor();
    assert.equal(await page.locator('.levels--bar .level--won').getAttribute('data-level'), 'tickets');
    await checkProjector(page);
  },

  async 'on a phone three copies in three zones win the market and elect a leader, a change can be undone, and a damaged address names its cause'(visits) {
    const page = await opened(visits, `?brief=market&${WINNING}`, { ...PHONE, lang: 'zh' });
    await part(page, 'standby').tap();
    await page.locator('[name=standby][value=raft]').tap();
    await role(page, 'done').tap();
    await part(page, 'third-zone').tap();
    await role(page, 'sum-up').tap();
    await role(page, 'ending').waitFor();
    assert.deepEqual(await findings(page), []);
    await page.keyboard.press('Escape');
    await page.locator('[data-role=cell][data-incident=database]').tap();
    await role(page, 'watch').tap();
    await role(page, 'account').getByText(/任期 2 的领导者/).tap();
    await page.locator('[data-role=crowned]:not(:has([data-pick=node-3]))').waitFor();

    await afresh(page, `#/design?level=4&${STORM}&lang=en`);
    await failed(page);
    await checkUndoAndDamage(page);
  },

  async 'a teacher writes a brief and sets it, and its win is graded and opens on its scorecard'(visits) {
    const TITLE = '<b>Buns</b> & 面包; 5%';
    const page = await opened(visits, '?write=1');
    const field = (name) => page.locator(`.brief-form [name=${name}]`);
    await role(page, 'proof').getByText('own designs wins').waitFor();
    await field('title').fill(TITLE);
    await field('budget').fill('5');
    await role(page, 'proof').getByText(/“Coins.*cannot be 5/).waitFor();
    await field('budget').fill('9');
    for (const name of ['loss', 'cache']) await field(name).uncheck();
    await role(page, 'proof').getByText('No design is known').waitFor();
    assert.deepEqual(await findings(page), []);
    await role(page, 'set').click();
    await page.locator('[data-brief=brief-bank]').check();
    await role(page, 'brief-link').fill('https://example.org/#/design?brief=news');
    await page.locator('[data-brief=brief-news]:checked').waitFor();
    await role(page, 'own').check();
    await page.waitForURL(/own=/);
    const course = await role(page, 'course-link').inputValue();
    await page.evaluate((course) => {
      localStorage.setItem(`netsplit.id.${course.match(/own=(\w+)/)[1]}`, 's1');
      location.hash = new URL(course).hash;
    }, course);
    await page.getByRole('link', { name: `Brief: ${TITLE}` }).click();
    await page.getByRole('heading', { name: TITLE, exact: true }).waitFor();
    await part(page, 'backup').click();
    await role(page, 'won').getByRole('button').click();
    await role(page, 'name').fill('Ada');
    const work = await written('work.csv', await page.locator('dialog[open] textarea').inputValue());
    const { tasks, students } = netsplit('grade', work, '--course', course, '--marks').json;
    assert.deepEqual([tasks.length, students.map(({ id, total }) => [id, total])], [3, [['s1', 1]]]);
    await page.keyboard.press('Escape');
    await role(page, 'write').dispatchEvent('click');
    await role(page, 'proof').getByText('won it yourself').waitFor();
    await page.goBack();
    await page.locator('.task--solved a.btn').click();
    await role(page, 'won').getByText('Won with 9 coins').waitFor();
  },

  async "a course's instructions reach the student, whose last level leads to handing in, and counts by way of the lesson too"(visits) {
    const course = 'own=0a1b&l=design:level-1&v=1';
    const { page } = await visits.visit({ ...LAPTOP, path: `#/teach?new=1&${course}` });
    const instructions = 'By Friday,\n<b>in Moodle</b> & nowhere else.';
    await page.getByLabel('Instructions for your students').fill(instructions);
    assert.match(await role(page, 'workload').innerText(), /^Tasks set: 1\. Allow about 15 minutes/);
    await page.getByRole('link', { name: 'Open the course' }).click();
    await page.getByLabel('Your student ID').fill('s1');
    await role(page, 'name').fill('Ada');
    await page.getByRole('button', { name: 'Begin' }).click();
    await page.locator('[data-id=level-1] h3 a').click();
    await part(page, 'server-2').press('Enter');
    await part(page, 'balancer').press('Enter');
    await page.locator('[name=checks]:checked').press('ArrowDown');
    await role(page, 'won').waitFor();
    await page.keyboard.press('Escape');
    await role(page, 'won').locator('.btn--primary').click();
    assert.equal(await page.innerText('dialog [data-role=instructions] p'), instructions);
    assert.match(await page.locator('dialog textarea').inputValue(), /^Ada \(s1\),design\/level-1,/);
    await page.locator('dialog textarea').hover();
    await page.mouse.down();
    await page.mouse.move(5, 5);
    await page.mouse.up();
    await page.getByRole('link', { name: 'hand them all in at once' }).click();
    await page.getByRole('link', { name: 'The course' }).click();
    await page.getByRole('link', { name: 'Go to handing in' }).waitFor();
    await page.getByRole('link', { name: 'Teach', exact: true }).click();
    await page.getByRole('link', { name: 'Grade', exact: true }).click();
    await page.getByText('Its tasks: 1.').waitFor();
    await page.getByLabel('The course to grade').selectOption('');
    await page.getByText('Without a course, every task').waitFor();
    await page.getByRole('button', { name: 'Use the course that you opened last' }).click();
    await page.getByText('Its tasks: 1.').waitFor();
    await role(page, 'grading').waitFor();
    assert.equal(await role(page, 'first-seed').isVisible(), false, 'the course has no program');
    await winByWayOfLesson(page, course);
  },

  async 'the search makes the winning design lose an order, and leads to Raft'(visits) {
    const page = await opened(visits, `?level=open&${WINNING}`);
    assert.deepEqual(await failed(page), ['monitor', 'encore']);
    assert.equal(await role(page, 'failed').innerText(), 'Failed: Monitor, Two zones');
    const coins = await page.locator('.part:not(.part--ghost) .coin').allTextContents();
    assert.equal(coins.reduce((sum, coin) => sum + parseInt(coin), 0), 28);
    await role(page, 'break').click();
    await role(page, 'faults').locator('li').first().waitFor({ timeout: 200_000 });
    assert.equal(await role(page, 'last-words').getByRole('link').getAttribute('href'), '#/lesson/raft');
    assert.doesNotMatch(await role(page, 'faults').innerText(), /\bD\d|\|/);
    await page.locator('.part .tag', { hasText: 'fault 1' }).first().waitFor();
    await role(page, 'watch-find').click();
    await role(page, 'account').waitFor();
    await page.reload();
    await role(page, 'account').getByText(/never gets|has no copy/).first().waitFor();
  },
};
