// The story: Continue makes its next step happen, cards stay for as long as it takes to read them, and
// questions wait.

import assert from 'node:assert/strict';
import { findings } from '../site/access.mjs';
import { AT_START, LAPTOP, PHONE } from '../support/browser.mjs';
import { tagged } from '../runner/tags.mjs';

const CARD = '.story__step[data-story]';

async function keepsInspector({ page }) {
  const way = page.locator('[data-role=inside]');
  assert.equal(await way.getAttribute('aria-expanded'), 'false');
  assert.equal(await page.locator('.inspector').count(), 0);
  await page.locator('[data-role=take-over]').click();
  await way.click();
  await page.locator('#panel-state table').first().waitFor();
  await page.reload();
  await page.locator('#panel-state table').first().waitFor();
  await page.keyboard.press('i');
  await page.waitForFunction(() => !document.querySelector('.inspector'));
}

async function survivesDiscarding(lesson) {
  await lesson.menu((await lesson.toLeader()).id, 'Crash');
  await lesson.loaded();
  const { digest } = await lesson.pause();
  await lesson.page.evaluate(() => {
    document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
    // A discarded tab gets no further event, so later writes must not count.
    Storage.prototype.setItem = () => {};
  });
  await lesson.page.reload();
  await lesson.until({ digest });
}

async function timersRunOut(lesson, words) {
  const { page } = lesson;
  assert.match(await page.locator(CARD).innerText(), words);
  const times = await page.locator('.timer__left').allTextContents();
  assert.equal(times.length, 5);
  for (const time of times) assert.match(time, /^[\d.]+ m?s$/);
  const left = () => page.locator('.arc').evaluateAll((all) => all.map((arc) => parseFloat(arc.getAttribute('stroke-dasharray'))));
  const before = await left();
  const { step } = await lesson.status();
  await page.keyboard.press('ArrowRight');
  await lesson.until({ step: step + 1 });
  const shorter = (await left()).filter((part, k) => part < before[k]);
  assert.ok(shorter.length >= before.length - 1, 'all but that of the timer that has just run out are shorter');
}

async function wordAndLeaderPoint({ page }, leader) {
  const word = page.locator('.story__step .w-leader').first();
  await word.hover();
  const named = page.locator('.node.named');
  await named.waitFor();
  assert.equal(await named.count(), 1);
  assert.equal(await named.locator('[data-pick]').getAttribute('data-pick'), leader.id);
  await page.locator('.story__step h2').hover();
  await page.waitForFunction(() => !document.querySelector('.named'));
  await page.locator('[data-role=crowned] .node__hit').hover();
  const isMarked = (it) => getComputedStyle(it).backgroundColor !== 'rgba(0, 0, 0, 0)';
  await page.waitForFunction(isMarked, await word.elementHandle());
  assert.deepEqual(await findings(page), []);
}

async function promptHidesAnswer({ page }) {
  const prompt = page.locator('.prompt');
  assert.match(await prompt.locator('h3').innerText(), /^Why .*\?$/);
  const answer = prompt.locator('.answer .prose');
  assert.equal(await answer.isVisible(), false);
  await prompt.locator('summary').click();
  assert.match(await answer.innerText(), /leader/);
  assert.deepEqual(await findings(page), []);
}

/** Waits until the beginning of something is where it can be read. */
function beginsInView(page, selector) {
  return page.waitForFunction((selector) => {
    const found = document.querySelector(selector);
    const { x, y, width } = found.getBoundingClientRect();
    return found.contains(document.elementFromPoint(x + width / 2, y + 4));
  }, selector);
}

/** Goes from the card `timeout` through its question. `labels` are those of Continue before the question and at it. */
async function throughQuestion({ page }, labels, answer) {
  const next = page.locator('.story__onward');
  assert.equal(await page.locator('.predict').count(), 0);
  await beginsInView(page, '.story__step h2');
  assert.equal(await next.innerText(), labels[0]);
  await next.click();
  await beginsInView(page, '.predict h2');
  assert.equal(await page.locator(CARD).isVisible(), false, 'it takes the place of the card');
  assert.equal(await page.locator('.notes .pin:visible').count(), 0, 'whose numbers go with it');
  assert.equal(await next.innerText(), labels[1]);
  await answer();
  await beginsInView(page, '.predict__outcome p');
  assert.equal(await page.locator('.predict > .btn').count(), 0, 'the story has one button that goes on');
  await next.click();
  await page.locator('.predict').waitFor({ state: 'detached' });
}

async function slowLinkStaysAtQuestion(visits) {
  const { page } = await visits.visit({ ...LAPTOP, path: '#/lesson/foundations?story=silence&card=slow' });
  await page.locator('.story__step[data-story=slow]').waitFor();
  await page.locator('.story__onward').click();
  await page.locator('.predict').waitFor();
  assert.equal(await page.$eval('.link--poor .link__wire', (it) => getComputedStyle(it).opacity), '1');
}

export default {
  async 'Reload, Back and Forward come back to the moment and the inspector as they were, and a discarded tab to its run'(visits) {
    const lesson = await visits.visit(AT_START);
    const { page } = lesson;
    const start = await lesson.status();
    await keepsInspector(lesson);
    await lesson.toLeader();
    const card = await page.locator(CARD).getAttribute('data-story');
    const { digest } = await lesson.status();
    assert.notEqual(digest, start.digest);
    await page.reload();
    await lesson.until({ digest });
    assert.equal(await page.locator(CARD).getAttribute('data-story'), card);
    assert.equal(await page.getAttribute('[data-role=inside]', 'aria-expanded'), 'false');
    assert.deepEqual(await findings(page), []);
    await lesson.toMap();
    await page.locator('.map .tile__link[href$="/raft"]').click();
    await lesson.until({ digest: start.digest });
    await page.goBack();
    await page.locator('.map').waitFor();
    await page.goBack();
    await lesson.until({ digest });
    await page.goForward();
    await page.locator('.map').waitFor();
    await page.goForward();
    await lesson.until({ digest: start.digest });
    await survivesDiscarding(lesson);
  },

  async 'timers and messages say what they are, a word and its node point at each other, and Help has the legend'(visits) {
    const lesson = await visits.visit({ ...AT_START, lang: 'zh' });
    const { page } = lesson;
    for (const [lang, timer, messages] of [['zh', /定时器/, /心跳|票|追加/], ['en', /timer/, /heartbeat|vote|append/]]) {
      if (lang === 'en') {
        await page.$eval('[data-role=language]', (it) => it.click());
        await page.locator('html[lang=en]').waitFor();
        await lesson.follow('#/lesson/raft?story=raft');
      }
      await timersRunOut(lesson, timer);
      const leader = await lesson.toLeader();
      const said = await page.locator('.messages .message__words').allTextContents();
      assert.ok(said.length > 0, 'messages are on their way');
      for (const one of said) assert.match(one, messages);
      await wordAndLeaderPoint(lesson, leader);
    }
    await page.setViewportSize({ width: 1024, height: 800 });
    await lesson.press('Help');
    const legend = page.locator('dialog .legend');
    assert.match(await legend.innerText(), /A timer[^]*Solid[^]*Dashed/);
    assert.ok(await legend.evaluate((it) => it.scrollHeight <= it.clientHeight + 1), 'the legend is whole');
  },

  async 'the stage and Continue keep their places through Raft, whose cards ask why, sum up and offer tasks'(visits) {
    const lesson = await visits.visit({ ...AT_START, ...LAPTOP });
    const { page } = lesson;
    await lesson.unasked();
    await lesson.toCard('timeout');
    const boxes = () => Promise.all(['.stage', '.story__onward'].map((part) => page.locator(part).boundingBox()));
    const before = await boxes();
    for (const card of ['leader', 'write', 'commit', 'crash', 'reelect', 'rivals', 'heal', null]) {
      await lesson.toCard(card);
      assert.deepEqual(await boxes(), before, card ?? 'the end');
      if (card === 'commit') await promptHidesAnswer(lesson);
      if (card === 'crash') assert.equal(await page.locator('.prompt').count(), 0);
    }
    await lesson.showControls();
    const withControls = await boxes();
    assert.deepEqual(withControls[1], before[1], 'Show controls');
    await lesson.lookInside();
    assert.deepEqual(await boxes(), withControls, 'the inspector');
    await lesson.lookInside(false);

    const end = page.locator('.story__end');
    assert.match(await end.innerText(), /What you can defend now[^]*Practice\s+Task: /);
    assert.equal(await end.locator('.btn').count(), 2);
    assert.match(await page.locator('.story__onward').innerText(), /^Next story: /);
    const sentences = (await end.locator('.prose').innerText()).split(/[.](?:\s|$)/).filter(Boolean);
    assert.equal(sentences.length, 3, 'it is said in three sentences');
    const solved = await page.evaluate(() => localStorage.getItem('netsplit.solved.raft'));
    assert.equal(solved, null, 'the story solves no task');
    await end.getByRole('button', { name: 'Task: ' }).first().click();
    await page.locator('#panel-tasks .task').first().waitFor();
    await lesson.show('story');
    await lesson.press('Restart');
    await page.waitForFunction(() => document.querySelector('.story__step')?.dataset.story === 'boot');
  },

  'in Chinese on a phone, a clicker drives it and goes back, a question waits for its card, and a word is tapped': tagged(['brief'], async (visits) => {
    const lesson = await visits.visit({ ...AT_START, ...PHONE, lang: 'zh' });
    const { page } = lesson;
    await lesson.unasked();
    assert.ok(await page.locator('.story__onward').isVisible(), 'Continue is in view');
    const first = await page.locator(CARD).getAttribute('data-story');
    const second = await lesson.onward('PageDown');
    const { digest } = await lesson.status();
    assert.notEqual(second, first);
    await page.keyboard.press('PageUp');
    await page.waitForFunction((first) => document.querySelector('.story__step')?.dataset.story === first, first);
    assert.equal(await lesson.onward('Space'), second);
    assert.equal((await lesson.status()).digest, digest, 'what was known is played again');
    assert.equal(await page.locator('.branches button').count(), 0, 'and nothing branched');

    await lesson.follow('#/lesson/raft?story=raft');
    await lesson.toCard('timeout');
    await throughQuestion(lesson, ['看问题', '跳过此题'], () => page.locator('.predict__options button').last().click());
    await lesson.finishAnimation();
    const named = page.locator('.named[data-role=crowned]');
    assert.equal(await named.count(), 0);
    await page.locator('.story__step .w-leader').first().tap();
    await lesson.skip(1_000);
    assert.equal(await named.count(), 1, 'the highlight outlasts the touch');
  }),

  async 'it waits at a question, which a click on a server answers, and at a fault, which can be repaired'(visits) {
    const lesson = await visits.visit({ ...AT_START, ...LAPTOP });
    const { page } = lesson;
    await lesson.toCard('timeout');
    let right;
    await throughQuestion(lesson, ['To the question', 'Skip the question'], async () => {
      await page.locator('.node', { hasText: 'candidate' }).locator('[data-pick]').click();
      right = await page.locator('.option--right').innerText();
      assert.equal(await page.locator('.menu, .option--wrong, .option--guessed').count(), 0);
    });
    await lesson.finishAnimation();
    assert.equal((await lesson.leader()).name, right);

    await lesson.unasked();
    for (let crash = 0; crash < 3; crash++) {
      const leader = await lesson.leader();
      const thing = leader ? lesson.thing(leader.id) : page.locator('.nodes .node:not(.node--down) [data-pick]').first();
      await thing.click();
      await page.getByRole('button', { name: 'Crash', exact: true }).or(page.getByRole('menuitem', { name: 'Crash', exact: true })).first().click();
    }
    await lesson.onward();
    await page.locator('main').getByText('A fault keeps the story from continuing.').waitFor();
    await page.getByRole('button', { name: 'Repair it and go on' }).click();
    await page.locator('.node--down').first().waitFor({ state: 'detached' });
    await lesson.skipTo('.story__step:not([data-story=crash])');
    await slowLinkStaysAtQuestion(visits);
  },

  async 'when a property breaks time stops and the stage says what happened, unless that is switched off'(visits) {
    const lesson = await visits.visit({ ...AT_START, path: '#/lesson/raft?show=variant.vote-not-persisted', lang: 'zh' });
    const { page } = lesson;
    assert.match(await page.locator('.on-purpose').innerText(), /故意出错：/);
    await page.locator('.on-purpose').waitFor();
    await lesson.fastest();
    await page.locator('.banner .btn--primary').click();
    const climax = page.locator('.climax');
    await lesson.skipTo('.climax');
    const { step } = await lesson.until({ playing: false });
    assert.match(await climax.innerText(), /S\d/, 'it names who did it');
    assert.ok((await page.locator('.node--guilty').count()) > 0, 'who did it is ringed');
    assert.deepEqual(await findings(page), []);
    // Back to before it, and there again.
    await climax.getByRole('button').nth(1).click();
    await climax.waitFor({ state: 'detached' });
    await page.locator('.transport__play').click();
    await lesson.skipTo('.climax');
    assert.equal((await lesson.until({ playing: false })).step, step);
    await climax.getByRole('button').first().click();
    await page.locator('.why').waitFor();
    await climax.locator('.btn--primary').click();
    await climax.waitFor({ state: 'detached' });
    await lesson.until({ playing: true });

    await lesson.pause();
    await lesson.lookInside(false);
    await page.locator('.timeline__track[role=slider]').press('Home');
    await lesson.until({ step: 0 });
    await lesson.using(page.locator('.story__stops input'), (it) => it.uncheck());
    await page.locator('.transport__play').click();
    await lesson.skipTo('[data-role=inside] .tabs__alarm');
    await lesson.skip(200);
    assert.equal(await climax.count(), 0);
    const after = await lesson.status();
    assert.ok(after.playing && after.step > step, 'the run goes on');
  },
};
