// A browser translates the page. The translator here does to it what Chrome's does: it replaces text nodes with <font>
// elements, joins neighbouring ones, and goes on with whatever appears later.

import assert from 'node:assert/strict';
import { AT_START, LAPTOP } from '../support/browser.mjs';
import { tagged } from '../runner/tags.mjs';

/** Runs in the page. Its translations are in capitals, so that a test can read them. */
function translator() {
  const { replaceWith, remove } = Text.prototype;
  const translate = () => {
    const texts = [];
    for (const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT); walker.nextNode(); ) texts.push(walker.currentNode);
    for (const text of texts) {
      if (!text.data.trim() || !text.isConnected || text.parentElement.closest('font, svg, script, style, textarea, option, [translate=no]')) continue;
      let words = text.data;
      for (let next; (next = text.nextSibling) instanceof Text; remove.call(next)) words += next.data;
      // Edge's translator adds no <font> to a heading that holds only text.
      if (text.parentElement.matches('h2') && text.parentNode.childNodes.length === 1) {
        text.parentElement.setAttribute('_msttexthash', '1');
        if (words !== words.toUpperCase()) text.parentElement.replaceChildren(words.toUpperCase());
        continue;
      }
      const font = document.createElement('font');
      font.innerHTML = '<font></font>';
      font.firstChild.append(words.toUpperCase());
      replaceWith.call(text, font);
    }
  };
  translate();
  globalThis.translate = translate;
  setInterval(translate, 40);
}

/** Waits until the translator has had its turn, and gives what the page then says. */
async function said({ page }, selector = 'body') {
  await page.evaluate(() => globalThis.settled());
  await page.evaluate(() => globalThis.translate());
  return page.$eval(selector, (it) => it.innerText.toUpperCase().replaceAll(/\s+/g, ' '));
}

/** Opens Raft twice, and has the second page translated. */
async function pair(visits) {
  const options = { ...AT_START, ...LAPTOP };
  const [plain, translated] = [await visits.visit(options), await visits.visit(options)];
  await plain.page.evaluate(() => void (globalThis.translate = () => {}));
  await translated.page.evaluate(translator);
  return { plain, translated };
}

/**
 * Performs the steps on a translated page and on a plain one. Each step is [action, selector]: after the action, that
 * element must have the same text on both.
 */
async function alike({ plain, translated }, steps) {
  for (const [place, [step, selector]] of steps.entries()) {
    for (const visit of [plain, translated]) await step(visit, visit === plain);
    assert.equal(await said(translated, selector), await said(plain, selector), `after step ${place + 1}`);
  }
  assert.ok((await translated.page.locator('font').count()) > 20, 'prose is translated');
  return translated;
}

/** Goes to the next card. The frames on the way matter only where a translator changes them. */
const onward = (key) => async (lesson, isPlain) => {
  if (!isPlain) return lesson.onward(key);
  await (key ? lesson.page.keyboard.press(key) : lesson.page.locator('.story__onward').click());
  return lesson.finishAnimation();
};
const click = (selector) => ({ page }) => page.locator(selector).first().click();
const go = (hash, selector) => async ({ page }) => {
  await page.evaluate((hash) => (location.hash = hash), hash);
  await page.locator(selector).first().waitFor();
};

export default {
  'a translated lesson stays true through its story, free play and its tasks': tagged(['brief'], async (visits) => {
    const column = '.lesson__story';
    const translated = await alike(await pair(visits), [
      [(lesson) => lesson.unasked(), column],
      ...Array.from({ length: 4 }, () => [onward(), column]),
      [click('.story__back'), column],
      [(lesson) => lesson.page.keyboard.press('k'), '.tools__row'],
      [async (lesson) => (await lesson.pause(), lesson.thing('node-0').press('Enter')), '[data-role=last-act]'],
      [async (lesson) => (await lesson.pause(), lesson.thing('node-1').press('Enter')), '[data-role=last-act]'],
      [(lesson) => lesson.pause(), '.transport__play'],
      [async (lesson) => (await lesson.show('tasks'), lesson.page.locator('.task').first().waitFor()), '.tasks'],
      [click('[data-role=make-current]'), '.task--asked h2'],
      [(lesson) => lesson.lookInside(), '.inspector [role=tablist]'],
    ]);
    assert.equal(await translated.page.locator(':is(.stage, code, .state__table) font').count(), 0, 'names and code are not');
  }),

  async "a presenter's caption keeps nothing of the one before, and the other pages stay true too"(visits) {
    const both = await pair(visits);
    await alike(both, [
      [async (lesson) => (await lesson.unasked(), lesson.page.keyboard.press('p')), 'h1'],
      ...['PageDown', 'PageUp', 'PageDown'].flatMap((key, turn) => Array.from({ length: turn ? 1 : 9 }, () => [onward(key), '.hall__caption'])),
    ]);
    await alike(both, [
      [({ page }) => page.keyboard.press('p'), 'h1'],
      [go('#/history', '[data-role=verdict]'), 'form'],
      [click('button:has-text("Stale read")'), 'form'],
      [({ page }) => page.locator('[data-role=verdict]').waitFor(), '[data-role=verdict]'],
      [async (visit) => (await click('button:has-text("Late write")')(visit), visit.page.locator('[data-role=verdict]:text-matches("^linearizable", "i"), [data-role=verdict] :text-matches("^linearizable", "i")').waitFor()), '[data-role=verdict]'],
      [go('#/tasks', '[data-lesson=raft]'), 'main'],
      [click('[data-role=language]'), '[data-role=language]'],
      [go('#/', '.map'), '.map'],
    ]);
  },
};
