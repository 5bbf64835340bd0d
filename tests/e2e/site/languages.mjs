// Both languages: `lang` on the document, and no English left where Chinese is asked for.

import assert from 'node:assert/strict';
import { INSPECTING, PATIENCE_MS } from '../support/browser.mjs';
import { tagged } from '../runner/tags.mjs';

/**
 * What stays as it is in every language: names, identifiers of the algorithm, keys, units.
 * A letter alone, such as a group's, is no word.
 */
const SAME = /^(?:Netsplit|Raft|Paxos|PBFT|MapReduce|HDFS|DNS|Enter|Esc|Ctrl|ms|ppm|etcd|put|get|cas|nextIndex|matchIndex|www)$/;

/**
 * The visible texts and the names that screen readers say, in whose words no Chinese is found.
 * Code, keys, citations and what is marked as another language are left out.
 */
function english(page) {
  return page.evaluate((same) => {
    const apart = 'code, kbd, pre, script, style, textarea, body [lang=en], .node__name, .message__letters, cite, q, a[href^=http], #read-sources li';
    const foreign = (text) => {
      const words = text.match(/[A-Za-z]{2,}/g) ?? [];
      return !/[\u4e00-\u9fff]/.test(text) && words.some((word) => !new RegExp(same).test(word));
    };
    const shown = (element) => element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
    const found = [];
    const walk = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walk.nextNode(); node; node = walk.nextNode()) {
      const holder = node.parentElement;
      if (!holder.closest(apart) && shown(holder) && foreign(node.data)) found.push(node.data.trim());
    }
    for (const element of document.querySelectorAll('[aria-label], [title], [placeholder], [alt]')) {
      if (element.closest(apart) || !shown(element)) continue;
      for (const name of ['aria-label', 'title', 'placeholder', 'alt']) {
        const text = element.getAttribute(name);
        if (text && foreign(text)) found.push(`${name}: ${text}`);
      }
    }
    return found;
  }, SAME.source);
}

/** Waits until no English is left; the live region says what it has to say a moment later. */
async function untilChinese(page) {
  let left = await english(page);
  for (let look = 0; look * 200 < PATIENCE_MS && left.length > 0; look++) {
    await page.waitForTimeout(200);
    left = await english(page);
  }
  assert.deepEqual(left, []);
}

/** Presses the switch, even where it is out of sight, and waits until the page has the other language's texts. */
export function switchLanguage(page) {
  return page.evaluate(async () => {
    const root = document.documentElement;
    const { lang } = root;
    document.querySelector('[data-role=language]').click();
    if (!(await globalThis.fastForward(() => root.lang !== lang, 5_000))) throw new Error(`The page stays in ${lang}.`);
  });
}

async function switchesAndRemembers(lesson) {
  await lesson.toLeader();
  const before = await lesson.status();
  await lesson.page.locator('[data-role=language]').click();
  await lesson.page.waitForFunction(() => document.documentElement.lang === 'zh-CN');
  assert.deepEqual(await lesson.status(), before, 'the run stands where it stood');
  await untilChinese(lesson.page);
  await lesson.page.reload();
  await lesson.page.waitForSelector('[data-role=run]');
  assert.equal(await lesson.page.getAttribute('html', 'lang'), 'zh-CN');
  await lesson.page.locator('[data-role=language]').click();
  await lesson.page.waitForFunction(() => document.documentElement.lang === 'en');
}

async function isChineseThroughout(lesson) {
  const { page } = lesson;
  const leader = await lesson.toLeader();
  assert.deepEqual(await english(page), [], 'with a leader');
  for (const pick of [leader.id, 'link-0-1']) {
    await lesson.thing(pick).press('Enter');
    assert.deepEqual(await english(page), [], `the menu of ${pick}`);
    await page.locator('.menu button:not(.menu__close)').first().click();
  }
  for (const tab of ['events', 'space-time', 'checks']) {
    await page.locator(`#tab-${tab}`).click();
    await page.locator(`#panel-${tab}`).waitFor();
    assert.deepEqual(await english(page), [], tab);
  }
  await page.locator('#tab-measure').click();
  await page.locator('.measure').getByText('开始测量').waitFor();
  await page.locator('#tab-checks').click();
  for (const section of ['tasks', 'variants', 'setup', 'more', 'story']) {
    await lesson.show(section);
    await page.locator(`.story-column[data-tab=${section}]`).waitFor();
    // Reading gives the English names of two mechanisms, inside Chinese sentences.
    assert.deepEqual(await english(page), section === 'more' ? ['read index', 'Read index', 'CheckQuorum'] : [], section);
  }
  for (const role of ['picker', 'menu']) {
    await lesson.unfold(role);
    assert.deepEqual(await english(page), [], role);
    await page.keyboard.press('Escape');
  }
  const doors = (await lesson.tray()).locator('[aria-haspopup=dialog]');
  assert.deepEqual(await english(page), [], 'the tray');
  for (let door = 0; door < (await doors.count()); door++) {
    await doors.nth(door).click();
    await page.locator('dialog[open]').waitFor();
    assert.deepEqual(await english(page), [], await doors.nth(door).textContent());
    await page.keyboard.press('Escape');
    await page.locator('dialog').waitFor({ state: 'detached' });
  }
  for (const name of ['分享', '帮助']) {
    await lesson.press(name);
    await page.locator('dialog[open]').waitFor();
    assert.deepEqual(await english(page), [], name);
    await page.keyboard.press('Escape');
    await page.locator('dialog').waitFor({ state: 'detached' });
  }
}

export default {
  'home, refusals and unknown addresses are Chinese for those who read Chinese': tagged(['brief'], async (visits) => {
    const lesson = await visits.visit({ path: '', lang: 'zh' });
    const { page } = lesson;
    assert.equal(await page.getAttribute('html', 'lang'), 'zh-CN');
    assert.match(await page.title(), /[\u4e00-\u9fff]/);
    assert.deepEqual(await english(page), []);
    for (const path of ['#/lesson/raft?run=1.AAAA', '#/lesson/raft?run=99.AAAA', '#/nowhere']) {
      await lesson.follow(path);
      assert.deepEqual(await english(page), [], path);
      assert.match(await page.locator('main').innerText(), /[\u4e00-\u9fff]/);
    }
    await lesson.follow('#/');
    await switchLanguage(page);
    assert.ok((await english(page)).length > 10, 'the English page is full of English words');
  }),

  async 'the switch, which is remembered, or a link makes all of a lesson Chinese: its menus, dialogs and tabs'(visits) {
    const lesson = await visits.visit(INSPECTING);
    await switchesAndRemembers(lesson);
    await lesson.revisit('#/lesson/raft?lang=zh-CN');
    assert.equal(await lesson.page.getAttribute('html', 'lang'), 'zh-CN');
    await untilChinese(lesson.page);
    await isChineseThroughout(lesson);
  },
};
