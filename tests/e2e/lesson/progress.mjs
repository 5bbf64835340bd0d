// What the browser remembers of the stories, and the ways back into them.

import assert from 'node:assert/strict';
import { AT_START, PHONE } from '../support/browser.mjs';

const card = (page) => page.getAttribute('.story__step', 'data-story');
const resume = (page) => page.locator('[data-role=resume]');

async function leaveAtCard4(lesson) {
  await lesson.unasked();
  await lesson.toCard('lost-reply');
  await lesson.toMap();
}

export default {
  async 'Continue returns to the card, also in a course, a finished story leads on, clearing can be undone, and an unknown card is named'(visits) {
    const lesson = await visits.visit({ ...AT_START, path: '#/lesson/retry' });
    const { page } = lesson;
    await leaveAtCard4(lesson);
    await lesson.reopen('#/');
    await resume(page).getByText('card 4 of 8').waitFor();
    await page.getByRole('link', { name: 'Continue: Retry' }).click();
    assert.equal(await card(page), 'lost-reply');
    await lesson.unasked();
    await lesson.toCard(null);
    await page.getByRole('button', { name: /^Next story: / }).click();
    await lesson.toMap();
    await resume(page).getByText(/You have finished 1 of \d+ stories/).waitFor();
    assert.match(await page.getAttribute('[data-role=continue]', 'href'), /retry\?story=storm/);
    assert.equal(await page.evaluate(() => localStorage.getItem('netsplit.solved.retry')), null, 'it earns no marks');
    await lesson.button('Clear progress').click();
    await page.locator('[data-role=continue]').waitFor({ state: 'detached' });
    assert.equal(await page.evaluate(() => localStorage.getItem('netsplit.stories')), '');
    await lesson.button('Undo').click();
    await resume(page).getByText('You have finished 1 of').waitFor();

    const course = 'l=retry&v=1';
    await page.evaluate((course) => localStorage.setItem('netsplit.course', course), course);
    await lesson.follow(`#/lesson/retry?course=${course}`);
    await leaveAtCard4(lesson);
    await lesson.reopen('#/');
    assert.equal(await page.getAttribute('[data-role=continue]', 'href'), `#/lesson/retry?story=lost&card=lost-reply&course=${course}`);
    await lesson.reopen('#/lesson/retry?card=zebra');
    await page.getByText('This story has no card “zebra”').waitFor();
  },

  async 'without storage it lasts as long as the page, on a phone'(visits) {
    const before = () => Object.defineProperty(window, 'localStorage', { get: () => { throw new DOMException('', 'SecurityError'); } });
    const lesson = await visits.visit({ ...AT_START, ...PHONE, lang: 'zh', path: '#/lesson/retry?story=lost', before });
    await leaveAtCard4(lesson);
    await lesson.page.getByRole('link', { name: '继续：重试' }).tap();
    assert.equal(await card(lesson.page), 'lost-reply');
  },
};
