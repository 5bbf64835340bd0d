// What the browser remembers of the stories, and the ways back into them.

import assert from 'node:assert/strict';
import { AT_START, PHONE } from './browser.mjs';

const card = (page) => page.getAttribute('.story__step', 'data-story');
const resume = (page) => page.locator('[data-role=resume]');

async function leaveRetryAtCard4(visits, options) {
  const lesson = await visits.visit({ ...AT_START, path: '#/lesson/retry', clock: true, ...options });
  await lesson.unasked();
  await lesson.toCard('lost-reply');
  await lesson.toMap();
  return lesson;
}

export default {
  async 'Continue returns to the card, a finished story leads on, and clearing can be undone'(visits) {
    const lesson = await leaveRetryAtCard4(visits);
    const { page } = lesson;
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
  },

  async 'without storage it lasts as long as the page, on a phone'(visits) {
    const before = () => Object.defineProperty(window, 'localStorage', { get: () => { throw new DOMException('', 'SecurityError'); } });
    const { page } = await leaveRetryAtCard4(visits, { ...PHONE, lang: 'zh', path: '#/lesson/retry?story=lost', before });
    await page.getByRole('link', { name: '继续：重试' }).tap();
    assert.equal(await card(page), 'lost-reply');
  },

  async 'a story that was left in a course goes on there, and an unknown card is named'(visits) {
    const course = 'l=retry&v=1';
    const before = `localStorage.setItem('netsplit.course', '${course}')`;
    const lesson = await leaveRetryAtCard4(visits, { path: `#/lesson/retry?course=${course}`, before });
    await lesson.reopen('#/');
    assert.equal(await lesson.page.getAttribute('[data-role=continue]', 'href'), `#/lesson/retry?story=lost&card=lost-reply&course=${course}`);
    await lesson.reopen('#/lesson/retry?card=zebra');
    await lesson.page.getByText('This story has no card “zebra”').waitFor();
  },
};
