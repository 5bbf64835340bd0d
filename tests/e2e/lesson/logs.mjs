// The table that shows the servers' replicated logs, one row for each server.
//
// The option `calm` asks for reduced motion, and `unasked` turns off the story's questions.

import assert from 'node:assert/strict';
import { findings } from '../site/access.mjs';
import { LAPTOP, PHONE } from '../support/browser.mjs';
import { netsplit } from '../support/cli.mjs';

const LOGS = '[data-role=logs]';

/** The values in each row, with a minus before those that were overwritten. */
async function rows(lesson) {
  await lesson.drawn();
  await lesson.rendered();
  return lesson.page.locator(`${LOGS} tbody tr`).evaluateAll((all) =>
    all.map((row) => [...row.querySelectorAll('del, td b')].map((it) => (it.localName === 'del' ? '-' : '') + it.lastChild.textContent).join(' ')),
  );
}

/** The address of a run in which nine servers have over a thousand entries. */
function nineLongLogs() {
  const settings = ['nodes=9', 'clients=3', 'write_every_ms=50'].flatMap((it) => ['--param', it]);
  const { link } = netsplit('run', 'raft', ...settings, '--until', '30s').json;
  return link.slice(link.indexOf('#'));
}

/** The table is one press away, and replaces the text under State. */
async function isOnePressAway(lesson, address) {
  const { page } = lesson;
  await lesson.lookInside(false);
  await lesson.follow(`#/lesson/${address}`);
  // An opening gets its strip with the inspector.
  await lesson.rendered();
  await page.keyboard.press('i');
  await page.locator('[data-role=show-logs]').click();
  assert.ok((await rows(lesson)).length > 1 && (await lesson.inView(LOGS)), address);
  await lesson.lookInside();
  await page.locator(`.state ${LOGS}`).waitFor();
  if (address === 'raft') assert.match(await page.textContent(`.state ${LOGS}`), /nextIndex \d+ matchIndex \d+/);
  assert.doesNotMatch(await page.innerText('.state'), /log\[\]/);
}

export default {
  async 'it is one press away in three lessons; it shows what was overwritten, takes pins, and goes back in time'(visits) {
    const lesson = await visits.visit({ ...LAPTOP, path: '#/lesson/raft?story=figure-8', calm: true });
    const { page } = lesson;
    await lesson.unasked();
    await lesson.toCard('eight-lost');
    assert.deepEqual(await rows(lesson), ['x=1 x=2', 'x=1 -x=2 y=3', 'x=1 -x=2 y=3', 'x=1 y=3', 'x=1 y=3']);
    assert.deepEqual(await page.locator('.logs__pin').allTextContents(), ['2', '1']);
    assert.match(await page.locator(`${LOGS} tbody tr`).nth(1).textContent(), /S2.*overwritten: term 2 x=2.*term 3 y=3/);
    const [table, stage] = [await page.locator(LOGS).boundingBox(), await page.locator('.stage').boundingBox()];
    assert.ok(table.width > stage.width && table.height >= stage.height, 'the table is the main picture');
    assert.deepEqual(await page.locator('.node:not(.node--absent) .node__name--alone').allTextContents(), ['C1'], 'no idle client');
    assert.equal(await page.locator('.message, .node .cell').count(), 0, 'no nameless message, and no log twice');
    for (const colorScheme of ['light', 'dark']) {
      await page.emulateMedia({ colorScheme });
      assert.deepEqual(await findings(page, LOGS), [], colorScheme);
    }
    await page.keyboard.press('PageUp');
    assert.deepEqual(await rows(lesson), ['x=1 x=2', 'x=1 x=2', 'x=1 x=2', 'x=1', 'x=1 y=3']);
    for (const address of ['paxos?story=many-values', 'primary-backup', 'raft']) await isOnePressAway(lesson, address);
  },

  async 'of nine logs of a thousand, a phone reaches any entry and an audience sees every row'(visits) {
    const lesson = await visits.visit({ ...PHONE, path: nineLongLogs(), before: 'Element.prototype.requestFullscreen = async () => {};' });
    const { page } = lesson;
    await page.locator('[data-role=show-logs]').tap();
    const first = async () => Number(await page.locator(`${LOGS} thead th`).nth(1).textContent());
    assert.equal((await rows(lesson)).length, 9);
    assert.ok((await first()) > 1_000);
    await page.locator(`${LOGS} input`).fill('500');
    await lesson.rendered();
    assert.equal(await first(), 500);
    assert.deepEqual(await findings(page, LOGS), []);

    await page.setViewportSize({ width: 1280, height: 720 });
    await page.locator(`${LOGS} input`).blur();
    await page.keyboard.press('p');
    await page.locator('html.presenter').waitFor();
    assert.equal((await rows(lesson)).length, 9);
    for (const row of ['first', 'last']) assert.ok(await lesson.inView(`${LOGS} tbody tr:${row}-child`), row);
  },
};
