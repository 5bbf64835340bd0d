// A learner's own run can be read: the list of messages, the table of nodes, and the account.

import assert from 'node:assert/strict';
import { findings } from '../site/access.mjs';
import { PHONE } from '../support/browser.mjs';

const ROW = '[data-role=in-flight]';
const TABLE = '[data-role=node-table]';
const LINE = '.account__line';

export default {
  async 'a phone lists the messages, tabulates the nodes, and keeps the newest lines in sight'(visits) {
    const lesson = await visits.visit({ ...PHONE, path: '#/lesson/raft?play=1', calm: true });
    const { page } = lesson;
    await page.locator(TABLE).waitFor();
    const box = () => page.locator('.stage').boundingBox();
    const before = await box();
    for (const name of ['S2', 'S1']) {
      await page.locator(TABLE).getByRole('rowheader', { name }).tap();
      await (await lesson.offer('Crash')).tap();
    }
    await lesson.skipTo(`${ROW} .token--hexagon`);
    await lesson.pause();
    const [, candidate] = (await page.innerText(ROW)).match(/^vote for me · term 2\s+(S\d) → S1 S2 S\d S\d$/);
    assert.match(await page.innerText(TABLE), new RegExp(`${candidate}\\s+2\\s+${candidate}\\s+x=1`));
    assert.deepEqual(await box(), before);
    assert.deepEqual(await findings(page), []);

    const { x, y, width, height } = await lesson.thing('node-2').boundingBox();
    const middle = { x: x + width / 2, y: y + height / 2 };
    await page.locator('[data-pick^=message]').last().evaluate((message, { x, y }) => {
      const box = message.getBoundingClientRect();
      message.style.translate = `${x - box.x - box.width / 2}px ${y - box.y - box.height / 2}px`;
    }, middle);
    await page.touchscreen.tap(middle.x, middle.y);
    assert.equal(await page.innerText('.menu h2'), 'S3', 'a message does not hide the middle of a node');
    await page.tap('.menu__close');

    await page.tap(ROW);
    await page.locator('.tray__acts').getByRole('button', { name: 'Drop' }).tap();
    assert.equal(await page.innerText('[data-role=last-act]'), 'You dropped 4 messages');
    assert.ok(await lesson.inView('[data-role=conclusion]'), 'the tray leaves Now in sight');
    await lesson.closeTray();
    await lesson.play();
    await lesson.skipTo('[data-role=crowned]');
    await lesson.pause();

    await page.setViewportSize({ width: 390, height: 664 });
    await page.locator(TABLE).waitFor({ state: 'hidden' });
    const count = await page.locator(LINE).count();
    for (const part of ['[data-role=conclusion]', `${LINE} >> nth=${count - 1}`, `${LINE} >> nth=${count - 2}`]) assert.ok(await lesson.inView(part), part);
    await page.locator(`${LINE}--major button`).first().press('Enter');
    await page.locator('.node--lit', { hasText: candidate }).waitFor();
    assert.ok((await page.locator(LINE).count()) < count, 'a rewind shortens the account');
    await page.tap('[data-role=show-table]');
    await page.locator(TABLE).waitFor();
  },
};
