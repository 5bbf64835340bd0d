// Themes, forced colours, presenter mode, embedding, reduced motion.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { findings, wear } from './access.mjs';
import { APP, AT_START, LAPTOP } from '../support/browser.mjs';
import { switchLanguage } from './languages.mjs';
import { letters } from '../support/letters.mjs';

/** A colour that an element wears, or a part of it such as `::before`, as it shows upon the page: red, green and blue. */
function worn(element, property, part) {
  return element.evaluate(
    (element, [property, part]) => {
      const canvas = new OffscreenCanvas(1, 1).getContext('2d');
      const style = getComputedStyle(element, part);
      const paint = (colour, opacity) => {
        canvas.globalAlpha = opacity;
        canvas.fillStyle = colour;
        canvas.fillRect(0, 0, 1, 1);
      };
      paint(getComputedStyle(document.body).backgroundColor, 1);
      paint(style[property], Number(style.opacity));
      return [...canvas.getImageData(0, 0, 1, 1).data].slice(0, 3);
    },
    [property, part],
  );
}

/** How light the page's background is, from 0 to 255. */
async function lightness(page) {
  const [r, g, b] = await worn(page.locator('body'), 'backgroundColor');
  return (r + g + b) / 3;
}

/** The contrast of two colours, from 1 to 21 (WCAG 2.2). */
function contrast(one, other) {
  const linear = (part) => (part / 255 <= 0.04045 ? part / 255 / 12.92 : ((part / 255 + 0.055) / 1.055) ** 2.4);
  const light = ([r, g, b]) => 0.2126 * linear(r) + 0.7152 * linear(g) + 0.0722 * linear(b) + 0.05;
  const [low, high] = [light(one), light(other)].sort((a, b) => a - b);
  return high / low;
}

const BROKEN = '#/lesson/raft?show=variant.vote-not-persisted';
const BROKEN_WORDS = { en: 'Broken on purpose: Vote not persisted', zh: /^故意出错：./ };

/** What could be clicked is in sight, and nothing covers it. */
function namesVariant(page, lang) {
  return page.getByText(BROKEN_WORDS[lang]).filter({ visible: true }).click({ trial: true });
}

async function enlarges(lesson) {
  const size = () => lesson.page.evaluate(() => parseFloat(getComputedStyle(document.documentElement).fontSize));
  const before = await size();
  const story = lesson.page.locator('.lesson__story');
  await lesson.page.keyboard.press('p');
  await story.waitFor({ state: 'hidden' });
  assert.ok((await size()) > before);
  await lesson.button('Show the story').click();
  await story.waitFor();
  await lesson.page.keyboard.press('p');
  assert.equal(await size(), before);
  assert.equal(await story.isVisible(), true);
}

/** `browser` is `granting` or `refusing`. */
async function presentsUntilEnded(lesson, browser) {
  const { page } = lesson;
  await page.evaluate(browser);
  const presents = () => page.evaluate(() => document.documentElement.classList.contains('presenter'));
  await lesson.press('Presenter mode');
  await page.locator('.hall__caption').waitFor();
  await page.waitForFunction(() => window.wishes.includes('full') && window.wishes.includes('lit'));
  for (const key of ['Escape', 'Space', 'Space', 'PageDown', 'PageUp', 'i', 'i']) {
    await page.keyboard.press(key);
    assert.ok(await presents(), key);
  }
  await page.locator('[data-role=presenter-end]').click();
  await page.locator('.hall__caption').waitFor({ state: 'detached' });
  assert.equal(await presents(), false);
  if (browser === granting) await page.waitForFunction(() => window.wishes.includes('dark'));
}

async function readsCard(lesson) {
  const { page } = lesson;
  const card = await page.locator('.story__step h2').innerText();
  const sentences = await page.locator('.story__step .sentences li').allInnerTexts();
  await page.keyboard.press('p');
  const caption = page.locator('.hall__caption');
  const words = await caption.innerText();
  assert.ok(words.startsWith(card) && words.length > card.length + 10, words);
  assert.deepEqual(await caption.locator('li').allInnerTexts(), sentences, 'it has every sentence');
  assert.ok(await caption.evaluate((it) => it.scrollHeight <= it.clientHeight + 1), 'all of it can be seen');
  await page.evaluate(() => (document.documentElement.dataset.room = 'http://192.0.2.7:8000'));
  await page.keyboard.press('q');
  const code = await page.locator('.code__squares').boundingBox();
  assert.ok(code.height > 720 * 0.6 && code.y + code.height <= 720, `${code.height}`);
  assert.deepEqual(await findings(page), []);
  await page.keyboard.press('q');
  await page.locator('.code__squares').waitFor({ state: 'detached' });
}

async function readsBesideChart(lesson) {
  const { page } = lesson;
  await lesson.onward();
  const card = await page.locator('.story__step .sentences').innerText();
  await page.keyboard.press('p');
  assert.equal(await page.locator('.hall__caption .sentences').innerText(), card);
  for (const part of ['.hall__caption .sentences :is(ol, p)', '.main-chart figure > p', '.main-chart li', '.main-chart svg']) assert.ok(await lesson.inView(part), part);
  assert.ok(await page.locator('.main-chart figure > p').evaluate((it) => it.scrollWidth <= it.clientWidth), 'its title is whole');
  await frames(page, 3);
  assert.ok((await smallest(page)) >= 19, `${await smallest(page)} px`);
}

async function leadsInAnotherPage(page, address) {
  await page.setContent(`<iframe src="${address}#/lesson/paxos?embed=1" width="800" height="300"></iframe>`);
  await page.evaluate(() => {
    addEventListener('message', ({ data, source }) => {
      const frame = document.querySelector('iframe');
      if (data?.netsplit && source === frame.contentWindow) frame.style.height = `${data.netsplit.height}px`;
    });
    // It may have spoken before anybody listened.
    document.querySelector('iframe').width = '801';
  });
  await page.waitForFunction(() => document.querySelector('iframe').clientHeight > 480);
  const frame = page.frameLocator('iframe');
  const before = await frame.locator('.frame__caption').innerText();
  await frame.locator('.transport__play').click();
  await frame.locator('body').evaluate(() => globalThis.fastForward(() => document.querySelector('[data-playing=false]'), 35_000));
  await frame.locator('.frame__caption').filter({ hasNotText: before || 'nothing' }).waitFor();
  await frame.locator('[data-role=run]:not([data-step="0"])').waitFor();
}

async function fitsFrame(framed, width, height, letters_px) {
  const { page } = framed;
  await page.setViewportSize({ width, height });
  await framed.drawn();
  await framed.rendered();
  assert.equal(await page.locator('button:not(.tools *, .in-flight *)').count(), 2);
  assert.ok((await smallest(page)) >= letters_px, `${await smallest(page)} px in ${width}`);
  await framed.thing('node-0').press('Enter');
  const menu = await page.locator('.menu').boundingBox();
  assert.ok(menu.x >= 0 && menu.y >= 0 && menu.x + menu.width <= width && menu.y + menu.height <= height, 'its menu fits');
  await page.keyboard.press('Escape');
  const overflow = await page.evaluate(() => document.documentElement.scrollHeight - innerHeight);
  assert.ok(overflow <= 0, 'it needs no scrolling');
}

async function opensSameMoment(framed) {
  const { page } = framed;
  const { step } = await framed.status();
  await page.locator('.transport__play').click();
  await framed.skipTo(`[data-role=run]:not([data-step="${step}"])`);
  await framed.until({ step_min: step + 1 });
  const opened = framed.context.waitForEvent('page');
  await page.locator('.frame__open').click();
  const here = await framed.until({ playing: false });
  const own = await opened;
  await own.waitForSelector(`[data-role=run][data-digest="${here.digest}"]`);
  await own.locator('.bar').waitFor();
  const overflow = await page.evaluate(() => document.documentElement.scrollHeight - innerHeight);
  assert.ok(overflow <= 0, 'it needs no scrolling');
  await own.close();
}

/** Saves a picture from the open share dialog, and gives its bytes. */
async function saved(page, name, end) {
  const coming = page.waitForEvent('download');
  await page.locator(`dialog [data-role=${name}-${end}]`).click();
  const download = await coming;
  assert.equal(download.suggestedFilename(), `netsplit-${name}.${end}`);
  return readFile(await download.path());
}

async function savesWhatIsShown(lesson, name) {
  const { page } = lesson;
  await lesson.unasked();
  for (let press = 0; press < 2; press++) await lesson.onward();
  const stage = await page.locator('.stage').boundingBox();
  const shown = `data:image/png;base64,${(await page.screenshot({ clip: stage })).toString('base64')}`;
  const parts = [];
  for (const selector of ['.pictogram', '.pin', '.node__text']) {
    const all = await page.locator(`.stage ${selector}`).filter({ visible: true }).all();
    assert.ok(all.length > 0, selector);
    for (const one of all) parts.push({ selector, ...(await one.boundingBox()) });
  }
  await lesson.press('Share');
  for (const [end, type] of [['svg', 'image/svg+xml'], ['png', 'image/png']]) {
    const picture = `data:${type};base64,${(await saved(page, 'stage', end)).toString('base64')}`;
    assert.deepEqual(await unlike(page, [shown, picture], stage, [stage, ...parts]), [], `${name}.${end}`);
  }
  await page.keyboard.press('Escape');
}

async function savesWhatStandsAlone(lesson) {
  await lesson.unasked();
  await lesson.toLeader();
  await lesson.lookInside();
  await lesson.tab('Space-time').click();
  await lesson.press('Share');
  for (const name of ['stage', 'space-time']) {
    const svg = (await saved(lesson.page, name, 'svg')).toString();
    assert.doesNotMatch(svg, /class=|var\(|light-dark|url\((?!#|&quot;#)/, 'it needs nothing else');
    assert.match(svg, /Netsplit · .*Raft.* · seed 1 · \d+\.\d+ s/);
    assert.match(svg, /font-family="[^"]*Arial/);
    // It renders on a page of its own, which has no styles: the ground is dark, and letters are there.
    const alone = await lesson.context.newPage();
    await alone.goto(`data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`);
    const shown = await alone.evaluate(() => {
      const root = document.documentElement;
      const name = [...root.querySelectorAll('text')].find((text) => text.textContent === 'S1');
      const { width, height } = name.getBBox();
      return { tag: root.tagName, ground: root.querySelector('rect').getAttribute('fill'), width, height };
    });
    assert.equal(shown.tag, 'svg');
    assert.equal(shown.ground, name === 'stage' ? 'rgb(20, 22, 26)' : 'rgb(28, 31, 37)');
    assert.ok(shown.width > 5 && shown.height > 5, JSON.stringify(shown));
    await alone.close();
    const png = await saved(lesson.page, name, 'png');
    assert.equal(png.subarray(1, 4).toString(), 'PNG');
    assert.ok(png.length > 10_000 && png.readUInt32BE(16) > 600, `${png.length} bytes, ${png.readUInt32BE(16)} wide`);
  }
  await lesson.page.keyboard.press('Escape');
}

async function contrastsInForcedColours(page) {
  const faint = [];
  for (const theme of ['light', 'dark']) {
    await wear(page, { forcedColors: 'active', colorScheme: theme });
    const look = async (name, least, ...colours) => {
      const apart = contrast(...(await Promise.all(colours)));
      if (apart < least) faint.push(`${theme}: ${name} has a contrast of ${apart.toFixed(1)}`);
    };
    const ground = (selector, part) => worn(page.locator(selector).first(), 'backgroundColor', part);
    const tab = '.tabs__tab[aria-selected=true]';
    await look('the tab beside the others', 3, ground(tab), ground('.tabs__tab[aria-selected=false]'));
    await look('what is written on the tab', 4.5, ground(tab), worn(page.locator(tab).first(), 'color'));
    await look('the step beside the others', 3, ground('.story__dot--reached'), ground('.story__dot:not(.story__dot--reached)'));
    await look('the line of the timeline', 3, ground('body'), ground('.timeline__track', '::before'));
    await look('its past', 3, ground('body'), ground('.timeline__known'));
    await look('its moment', 3, ground('body'), ground('.timeline__now'));
  }
  assert.deepEqual(faint, []);
  await wear(page, { forcedColors: 'none' });
}

async function contrastsInLog(lesson) {
  await lesson.unasked();
  await lesson.toLeader();
  await lesson.menu('node-5', 'write x = 1');
  const [committed, stored] = ['.cell--solid rect', '.cell:not(.cell--solid) rect'].map((it) => lesson.page.locator(it).first());
  while (!(await committed.count())) await lesson.next();
  const border = (cell) => cell.evaluate((it) => getComputedStyle(it).strokeDasharray);
  assert.equal(await border(committed), 'none');
  assert.notEqual(await border(stored), 'none');
  for (const theme of ['light', 'dark']) {
    await wear(lesson.page, { colorScheme: theme });
    const apart = contrast(await worn(committed, 'fill'), await worn(stored, 'fill'));
    assert.ok(apart >= 3, `${theme}: ${apart}`);
  }
}

export default {
  async 'the theme follows the device, can be chosen, and is remembered'(visits) {
    const visit = await visits.visit({ path: '' });
    assert.ok((await lightness(visit.page)) > 200);
    await wear(visit.page, { colorScheme: 'dark' });
    assert.ok((await lightness(visit.page)) < 60);
    await visit.button('Theme: match device').click();
    assert.ok((await lightness(visit.page)) > 200, 'light was chosen on a dark device');
    await visit.page.reload();
    await visit.page.waitForSelector(APP);
    assert.ok((await lightness(visit.page)) > 200, 'and stays');
    await visit.button('Theme: light').click();
    assert.ok((await lightness(visit.page)) < 60);
  },

  async 'presenter mode enlarges, hides the story, names a broken variant, and is ended only by its key or its cross'(visits) {
    const lesson = await visits.visit();
    const { page } = lesson;
    await enlarges(lesson);
    for (const browser of [granting, refusing]) await presentsUntilEnded(lesson, browser);
    await lesson.follow(BROKEN);
    await page.keyboard.press('p');
    await page.locator('.hall__caption').waitFor();
    await namesVariant(page, 'en');
    await switchLanguage(page);
    await namesVariant(page, 'zh');
  },

  async 'the hall is asked, and answers by number, or is told by the clicker'(visits) {
    const lesson = await visits.visit({ path: '#/lesson/retry', width: 1280, height: 720 });
    const { page } = lesson;
    for (const [key, wrong] of [['PageDown', 0], ['1', null]]) {
      if (key === '1') await lesson.revisit('#/lesson/retry');
      await page.keyboard.press('p');
      await page.locator('.hall__caption').waitFor();
      const question = page.locator('.hall__question');
      for (let press = 0; press < 12 && !(await question.count()); press++) {
        await lesson.onward('PageDown');
      }
      const options = question.getByRole('listitem').getByRole('button');
      assert.match(await options.first().innerText(), /^1/);
      assert.ok(await lesson.inView('.stage'), 'the question leaves the stage uncovered');
      if (key === 'PageDown') assert.deepEqual(await findings(page), []);
      await page.keyboard.press('6');
      assert.equal(await question.locator('.option--right').count(), 0, 'a number that is no option is none');
      await page.keyboard.press(key);
      await question.locator('.option--right').waitFor();
      if (wrong !== null) assert.equal(await question.locator('.option--wrong').count(), wrong, 'nobody has chosen');
      await page.keyboard.press('PageDown');
      await question.waitFor({ state: 'detached' });
    }
  },

  async 'the hall reads the whole of a card, in both languages and beside a chart, and takes the moment along'(visits) {
    const lesson = await visits.visit({ ...AT_START, path: '#/lesson/retry?story=storm', width: 1280, height: 720 });
    const { page } = lesson;
    await readsBesideChart(lesson);
    await page.keyboard.press('p');
    await lesson.follow('#/lesson/raft');
    await lesson.onward();
    await readsCard(lesson);
    await page.keyboard.press('p');
    await switchLanguage(page);
    await readsCard(lesson);
  },

  async 'embedded, a lesson tells its height, fits its frame, names a broken variant, and leads on and to the same moment'(visits) {
    const lesson = await visits.visit({ ...AT_START, path: '' });
    const { page } = lesson;
    await leadsInAnotherPage(page, visits.address);
    await lesson.revisit('#/lesson/raft');
    await lesson.toLeader();
    const { embed, digest } = await lesson.share();
    assert.match(embed, /title="Raft/);
    const source = embed.match(/src="([^"]+)"/)[1].replaceAll('&amp;', '&');
    await lesson.revisit(source.slice(source.indexOf('#')));
    assert.equal((await lesson.status()).digest, digest);
    await fitsFrame(lesson, 800, 520, 14);
    await fitsFrame(lesson, 400, 300, 10);
    await opensSameMoment(lesson);
    await lesson.follow(`${BROKEN}&embed=1`);
    await namesVariant(page, 'en');
    await lesson.reopen(`${BROKEN}&embed=1&lang=zh-CN`);
    await namesVariant(page, 'zh');
  },

  async 'saved pictures show what the stage shows, stand by themselves, and name a broken variant'(visits) {
    const lesson = await visits.visit({ ...AT_START, ...LAPTOP, path: '#/lesson/retry', calm: true });
    const { page } = lesson;
    await savesWhatIsShown(lesson, 'retry');
    await wear(page, { colorScheme: 'dark' });
    await lesson.follow('#/lesson/consistent-hashing');
    await savesWhatIsShown(lesson, 'consistent-hashing');
    await lesson.follow('#/lesson/raft');
    await savesWhatStandsAlone(lesson);
    await lesson.follow(BROKEN);
    await lesson.press('Share');
    assert.match((await saved(page, 'stage', 'svg')).toString(), /<text[^>]*>Broken on purpose: Vote not persisted</);
  },

  async 'in both themes, forced colours show the tab, step and moment, and committed entries differ from stored ones'(visits) {
    const lesson = await visits.visit({ ...AT_START, calm: true });
    await lesson.onward();
    await contrastsInForcedColours(lesson.page);
    await contrastsInLog(lesson);
  },

  async 'messages stand still before play, then glide from sender to receiver, or step with reduced motion'(visits) {
    const lesson = await visits.visit({ ...AT_START, smooth: true });
    const places = () => lesson.page.locator('.messages > *').evaluateAll((all) => all.map((it) => it.getAttribute('transform')).join());
    await lesson.toLeader();
    const still = await lesson.status();
    const before = await places();
    assert.ok(before.length > 0, 'messages are in flight');
    await frames(lesson.page, 12);
    assert.equal(await places(), before);
    assert.deepEqual(await lesson.status(), still);
    assert.deepEqual(await astray(lesson.page), []);
    assert.ok((await moves(lesson)) > FEW, 'they move between steps');
    await lesson.pause();
    // Where it was paused, no message may be on its way.
    while (!(await lesson.page.locator('.messages > *').count())) await lesson.press('Step');
    assert.deepEqual(await astray(lesson.page), []);
    await lesson.page.emulateMedia({ reducedMotion: 'reduce' });
    await lesson.revisit('#/lesson/raft');
    await lesson.lookInside();
    await lesson.toLeader();
    const moved = await moves(lesson);
    assert.ok(moved <= FEW, `they stand still between steps, but moved in ${moved} frames`);
    await lesson.fastest();
    await lesson.until({ step_min: (await lesson.status()).step + 20 });
    const running = await lesson.page.evaluate(
      () => document.getAnimations().filter((one) => one.effect.getComputedTiming().duration > 1).length,
    );
    assert.equal(running, 0, 'no animation of the style sheets runs either');
  },
};

/** A browser that shows a page on the full screen and keeps it lit, and one that does neither. */
function granting() {
  window.wishes = [];
  const lock = { release: async () => window.wishes.push('dark') };
  Element.prototype.requestFullscreen = async () => window.wishes.push('full');
  Object.defineProperty(navigator, 'wakeLock', { value: { request: async () => (window.wishes.push('lit'), lock) }, configurable: true });
}

function refusing() {
  window.wishes = [];
  const refuse = (wish) => async () => {
    window.wishes.push(wish);
    throw new TypeError('refused');
  };
  Element.prototype.requestFullscreen = refuse('full');
  Object.defineProperty(navigator, 'wakeLock', { value: { request: refuse('lit') }, configurable: true });
}

/** Messages that are not near the link between the nodes that their words name. A link bends round other plates. */
function astray(page) {
  return page.evaluate(() => {
    const place = (element) => element.getAttribute('transform').match(/^translate\((-?[\d.]+) (-?[\d.]+)\)$/).slice(1).map(Number);
    const away = ([x, y], ends) => {
      const links = [...document.querySelectorAll('.link')];
      const way = links.find((link) => ends.every((name) => link.ariaLabel.includes(name))).querySelector('.link__hit');
      const points = Array.from({ length: 101 }, (_, k) => way.getPointAtLength((way.getTotalLength() * k) / 100));
      return Math.min(...points.map((point) => Math.hypot(point.x - x, point.y - y)));
    };
    const messages = [...document.querySelectorAll('.messages > g')];
    if (messages.length === 0) return ['there is no message'];
    return messages
      .map((message) => {
        const [, from, to] = (message.querySelector('[aria-label]') ?? message).ariaLabel.match(/(\w+) → (\w+)/);
        return { words: `${from} → ${to}`, far: away(place(message), [from, to]) };
      })
      // A message keeps to its side of the link, and steps up to 28 pixels further while the run stands.
      .filter(({ far }) => far > 42)
      .map(({ words, far }) => `${words} is ${far.toFixed(0)} away`);
  });
}

/** The parts of the stage whose mean colour differs between two pictures of it. */
function unlike(page, sources, stage, parts) {
  return page.evaluate(async ([sources, stage, parts]) => {
    const [one, other] = await Promise.all(sources.map(async (src) => {
      const image = Object.assign(new Image(), { src });
      await image.decode();
      const canvas = new OffscreenCanvas(stage.width, stage.height).getContext('2d', { willReadFrequently: true });
      canvas.drawImage(image, 0, 0, stage.width, (image.height * stage.width) / image.width);
      return ({ x, y, width, height }) => {
        const { data } = canvas.getImageData(x - stage.x, y - stage.y, width, height);
        return data.reduce((sum, value) => sum + value) / data.length;
      };
    }));
    return parts.map((part) => ({ ...part, apart: Math.abs(one(part) - other(part)) })).filter(({ apart }) => apart > 4);
  }, [sources, stage, parts]);
}

/** The size of the smallest letters on the stage, in pixels. */
async function smallest(page) {
  return Math.min(...(await letters(page)).map(({ px }) => px));
}

/** Lets so many frames go by. */
function frames(page, count) {
  return page.evaluate(async (count) => {
    for (let frame = 0; frame < count; frame++) await new Promise(requestAnimationFrame);
  }, count);
}

/**
 * Of forty frames, so many at most show what belongs to the step before: on a busy machine Yew lets a frame
 * through between its changes and what is done after them.
 */
const FEW = 3;

/** Plays slowly, and counts the frames of forty in which messages moved and no step was taken. */
async function moves(lesson) {
  await lesson.unasked();
  await lesson.page.locator('.transport__play').click();
  await lesson.until({ playing: true });
  return lesson.page.evaluate(async () => {
    const run = document.querySelector('[data-role=run]');
    const look = () => ({
      step: run.dataset.step,
      places: new Map([...document.querySelectorAll('.messages > *')].map((it) => [it, it.getAttribute('transform')])),
    });
    let moved = 0;
    let before = look();
    for (let frame = 0; frame < 40; frame++) {
      await new Promise(requestAnimationFrame);
      const now = look();
      if (now.step === before.step) {
        moved += [...now.places].some(([it, place]) => before.places.has(it) && before.places.get(it) !== place) ? 1 : 0;
      }
      before = now;
    }
    return moved;
  });
}
