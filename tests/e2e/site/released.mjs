// What releases kept of a student's practice, quizzes and challenges opens whole. Native tests open their other samples.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { LAPTOP } from '../support/browser.mjs';

const sample = async (file) => JSON.parse(await readFile(new URL(`../../it/released/${file}`, import.meta.url), 'utf8'));

async function assertAsks(page, place, id) {
  await page.getByText(`Question ${place}`).waitFor();
  assert.equal(await page.getAttribute('.practice', 'data-question'), id);
}

export default {
  async 'a best score, a round, a passed quiz and an attempt of 0.1.7 go on where they stood'(visits) {
    const [local, session] = await Promise.all(['storage-0.1.7.json', 'session-0.1.7.json'].map(sample));
    const store = ([local, session]) => void (Object.assign(localStorage, local), Object.assign(sessionStorage, session));
    const watched = (page) => page.addInitScript(store, [local, session]);
    const lesson = await visits.visit({ ...LAPTOP, calm: true, path: '#/lesson/raft?practice=vote.32', watched });
    const { page } = lesson;
    await assertAsks(page, '3 of 6', 'raft/vote/32');
    await lesson.follow('#/');
    await page.locator('.map [data-lesson=raft] [data-role=best-round]', { hasText: '5 of 6' }).waitFor();

    await lesson.follow(`#/course?${local['netsplit.course']}`);
    await page.locator('[data-lesson=raft]').getByText('See the answers').waitFor();
    await page.click('[data-lesson=paxos] [data-role=take-quiz]');
    await assertAsks(page, '4 of 10', 'paxos/acceptor/35');
    await page.getByText('attempt 2').waitFor();
  },

  async 'the challenges that were solved in 0.1.8 keep their moves'(visits) {
    const local = await sample('storage-0.1.8.json');
    const watched = (page) => page.addInitScript((local) => void Object.assign(localStorage, local), local);
    const { page } = await visits.visit({ ...LAPTOP, calm: true, path: '#/challenges', watched });
    await page.getByText('2 of 21 solved').waitFor();
    assert.match(await page.innerText('[data-solved]'), /Charge a customer twice.*2 moves ★/s);
  },
};
