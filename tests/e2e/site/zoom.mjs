// Page zoom of 400 %, and the browser's text size at 200 %.

import assert from 'node:assert/strict';
import { LAPTOP } from '../support/browser.mjs';

/** A window of 1280 × 1024 at 400 %. */
const ZOOMED = { width: 320, height: 256 };

/** Each page, with the parts that must be usable on it. */
const PAGES = {
  '#/': ['h1', 'main .btn--primary'],
  '#/lesson/retry': ['.nodes [data-pick]', '.story__onward'],
  '#/lesson/raft?play=1': ['.nodes [data-pick]', '#tab-tasks', '[data-role=act]'],
  '#/lesson/raft?practice=vote.17': ['[data-option]'],
  '#/challenges/retry/charged-twice': ['.nodes [data-pick]', '[data-role=forward]'],
  '#/design': ['[data-part]'],
  '#/teach/grade': ['[data-role=grading] textarea'],
  '#/tasks': ['[data-role=name]'],
};

async function doubleTheText(page) {
  const session = await page.context().newCDPSession(page);
  await session.send('Page.enable');
  await session.send('Page.setFontSizes', { fontSizes: { standard: 32, fixed: 26 } });
}

/** Whether the element can be scrolled to, so that its middle is in sight and uncovered. */
function isReachable(element) {
  element.scrollIntoView({ block: 'center', behavior: 'instant' });
  const { x, y, width, height } = element.getBoundingClientRect();
  const top = document.elementFromPoint(x + width / 2, y + height / 2);
  return top !== null && (element.closest('.node') ?? element).contains(top);
}

async function problems(visits, options) {
  const found = [];
  for await (const { page, path } of visits.each(Object.keys(PAGES), { ...options, calm: true })) {
    for (const part of PAGES[path]) {
      const element = await page.locator(part).filter({ visible: true }).first().elementHandle();
      await page.waitForFunction(isReachable, element).catch(() => found.push(`${path}: ${part} is out of reach`));
    }
    const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    if (overflow > 0) found.push(`${path} scrolls sideways by ${overflow} px`);
  }
  return found;
}

export default {
  async 'no page scrolls sideways or hides a control, at 400 % zoom or with text at 200 %'(visits) {
    assert.deepEqual(await problems(visits, ZOOMED), []);
    assert.deepEqual(await problems(visits, { ...LAPTOP, watched: doubleTheText }), []);
  },
};
