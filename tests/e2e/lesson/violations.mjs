// The page reports a violation with its causes, keeps the current task in view, and truncates no name.
//
// `.climax` is the card that announces a violation.

import assert from 'node:assert/strict';
import { AT_START, INSPECTING, LAPTOP, PHONE } from '../support/browser.mjs';
import { LESSONS } from '../support/lessons.mjs';
import { isInFull } from '../runner/turns.mjs';

/** Plays the lesson Retry until the customer is charged twice, and asks why. */
async function assertAnnounced(lesson, { lang, headline, reasons, lost }) {
  const { page } = lesson;
  await lesson.revisit(`#/lesson/retry?show=task.charged-twice&lang=${lang}`);
  await page.locator('.banner .btn--primary').click();
  await lesson.skipTo('.climax');
  assert.match(await page.locator('.climax h2').innerText(), headline);
  await page.locator('.climax button').first().click();
  assert.match(await page.locator('.why__reasons').innerText(), reasons);
  assert.ok((await page.locator('.why__reasons li').count()) <= 5);
  assert.match(await page.locator('.why__chain').textContent(), lost);
  const [inspector, close, wide, why] = await Promise.all(['.lesson__inspector', '.inside', '.wide', '.why'].map((it) => page.locator(it).boundingBox()));
  assert.ok(wide.y >= inspector.y && wide.x >= close.x + close.width && wide.y + wide.height <= why.y, '"Wide view" has a place of its own');
}

/** The texts of the names in the State tab that are cut, and of the tabs that are cut or touch the next one. */
function cramped(page) {
  return page.evaluate(() => {
    const names = [...document.querySelectorAll('.state__table th')].filter((it) => it.scrollWidth > it.clientWidth);
    const list = document.querySelector('.inspector .tabs__list').getBoundingClientRect();
    const tabs = [...document.querySelectorAll('.inspector .tabs__tab')].filter((tab) => {
      const range = document.createRange();
      range.selectNodeContents(tab);
      const [words, own] = [range.getBoundingClientRect(), tab.getBoundingClientRect()];
      return own.right > list.right || words.left - own.left < 6;
    });
    return [...names, ...tabs].map((it) => it.textContent);
  });
}

export default {
  async 'a task that was set up stays first and uncovered, and its double charge is announced as broken, with the lost reply under Why?'(visits) {
    const lesson = await visits.visit({ ...AT_START, ...LAPTOP, path: '#/lesson/retry' });
    const { page } = lesson;
    await lesson.tab('Tasks').click();
    await page.locator('.task[data-id=charged-twice] [data-role=make-current]').click();
    const current = '.task:first-child[data-id=charged-twice][aria-current]';
    await page.locator(`${current}:focus`).waitFor();
    await lesson.tab('Story').click();
    await lesson.tab('Tasks').click();
    assert.equal(await page.locator('.task:visible').count(), 1);
    assert.ok((await (await lesson.tray()).boundingBox()).x >= 360);
    assert.ok(await lesson.inView(`${current} > h2`));

    await assertAnnounced(lesson, { lang: 'en', headline: /^“.+” is violated/, reasons: /from S to C1 is lost[^]*charges 5/, lost: /charges 5[^]*lost from S to C1/ });
    await assertAnnounced(lesson, { lang: 'zh-CN', headline: /^“.+”被违反/, reasons: /丢失[^]*扣款 5/, lost: /扣款 5[^]*消息丢失/ });
  },

  async 'no lesson cuts a name or a tab inside, or describes a node by its name alone'(visits) {
    const ids = LESSONS.map(({ id }) => id).filter((id) => isInFull(id));
    for (const screen of [{ ...LAPTOP, lang: 'en' }, { ...PHONE, lang: 'zh' }]) {
      const lesson = await visits.visit({ ...INSPECTING, ...screen, path: `#/lesson/${ids[0]}` });
      const { page } = lesson;
      for (const id of ids) {
        const last = await page.waitForSelector('[data-role=run]');
        if (id !== ids[0]) {
          await page.evaluate((id) => (location.hash = `#/lesson/${id}`), id);
          await page.waitForFunction((last) => !last.isConnected, last);
        }
        if (screen.touch) await lesson.lookInside();
        await page.locator('.state__table').first().waitFor();
        assert.deepEqual(await cramped(page), [], id);
        await page.locator('[data-pick^=node-]').last().press('Enter');
        const [name, detail] = await Promise.all(['h2', 'p'].map((it) => page.locator(`.menu__title ${it}`).innerText()));
        assert.notEqual(detail, name, id);
      }
    }
  },
};
