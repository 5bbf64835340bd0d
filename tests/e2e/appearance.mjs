// Themes, forced colours, presenter mode, embedding, reduced motion.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { findings } from './access.mjs';
import { APP, AT_START, INSPECTING } from './browser.mjs';
import { letters } from './letters.mjs';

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

export default {
  async 'the theme follows the device, can be chosen, and is remembered'(visits) {
    const light = await visits.visit({ path: '' });
    assert.ok((await lightness(light.page)) > 200);
    const dark = await visits.visit({ path: '', theme: 'dark' });
    assert.ok((await lightness(dark.page)) < 60);
    await dark.button('Theme: match device').click();
    assert.ok((await lightness(dark.page)) > 200, 'light was chosen on a dark device');
    await dark.page.reload();
    await dark.page.waitForSelector(APP);
    assert.ok((await lightness(dark.page)) > 200, 'and stays');
    await dark.button('Theme: light').click();
    assert.ok((await lightness(dark.page)) < 60);
  },

  async 'presenter mode enlarges, and hides the story until it is asked for'(visits) {
    const lesson = await visits.visit();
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
  },

  async 'nothing but its key or its cross ends presenter mode'(visits) {
    for (const before of [granting, refusing]) {
      const lesson = await visits.visit({ before });
      const { page } = lesson;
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
      if (before === granting) await page.waitForFunction(() => window.wishes.includes('dark'));
    }
  },

  async 'the hall is asked, and answers by number, or is told by the clicker'(visits) {
    for (const [key, wrong] of [['PageDown', 0], ['1', null]]) {
      const lesson = await visits.visit({ path: '#/lesson/retry', width: 1280, height: 720, clock: true });
      const { page } = lesson;
      await page.keyboard.press('p');
      await page.locator('.hall__caption').waitFor();
      const question = page.locator('.hall__question');
      for (let press = 0; press < 12 && !(await question.count()); press++) {
        await lesson.onward('PageDown');
      }
      const options = question.getByRole('listitem').getByRole('button');
      assert.match(await options.first().innerText(), /^1/);
      assert.ok(await lesson.inView('.stage'), 'the question leaves the stage uncovered');
      assert.deepEqual(await findings(page), []);
      await page.keyboard.press('6');
      assert.equal(await question.locator('.option--right').count(), 0, 'a number that is no option is none');
      await page.keyboard.press(key);
      await question.locator('.option--right').waitFor();
      if (wrong !== null) assert.equal(await question.locator('.option--wrong').count(), wrong, 'nobody has chosen');
      await page.keyboard.press('PageDown');
      await question.waitFor({ state: 'detached' });
    }
  },

  async 'the hall reads what the story has come to, and takes the moment along'(visits) {
    for (const lang of ['en', 'zh']) {
      const lesson = await visits.visit({ ...AT_START, width: 1280, height: 720, lang, clock: true });
      const { page } = lesson;
      await lesson.onward();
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
  },

  async 'the hall reads the whole of a card beside a chart, and the letters of the stage'(visits) {
    const lesson = await visits.visit({ ...AT_START, path: '#/lesson/retry?story=storm', width: 1280, height: 720, clock: true });
    const { page } = lesson;
    await lesson.onward();
    const card = await page.locator('.story__step .sentences').innerText();
    await page.keyboard.press('p');
    assert.equal(await page.locator('.hall__caption .sentences').innerText(), card);
    for (const part of ['.hall__caption .sentences :is(ol, p)', '.main-chart figure > p', '.main-chart li', '.main-chart svg']) assert.ok(await lesson.inView(part), part);
    assert.ok(await page.locator('.main-chart figure > p').evaluate((it) => it.scrollWidth <= it.clientWidth), 'its title is whole');
    await frames(page, 3);
    assert.ok((await smallest(page)) >= 19, `${await smallest(page)} px`);
  },

  async 'embedded, there is the stage with its tools and two buttons, a caption, and the way to the same moment'(visits) {
    const lesson = await visits.visit(AT_START);
    await lesson.toLeader();
    const { embed } = await lesson.share();
    assert.match(embed, /title="Raft/);
    const source = embed.match(/src="([^"]+)"/)[1].replaceAll('&amp;', '&');
    for (const [width, height, letters_px] of [[800, 520, 14], [400, 300, 10]]) {
      const framed = await visits.visit({ path: source.slice(source.indexOf('#')), width, height });
      const { page } = framed;
      assert.equal((await framed.status()).digest, (await lesson.status()).digest);
      assert.equal(await page.locator('button:not(.tools *, .in-flight *)').count(), 2);
      assert.ok((await smallest(page)) >= letters_px, `${await smallest(page)} px in ${width}`);
      await framed.thing('node-0').press('Enter');
      const menu = await page.locator('.menu').boundingBox();
      assert.ok(menu.x >= 0 && menu.y >= 0 && menu.x + menu.width <= width && menu.y + menu.height <= height, 'its menu fits');
      await page.keyboard.press('Escape');
      await page.locator('.transport__play').click();
      await framed.until({ step_min: (await framed.status()).step + 1 });
      const opened = framed.context.waitForEvent('page');
      await page.locator('.frame__open').click();
      const here = await framed.until({ playing: false });
      const own = await opened;
      await own.waitForSelector(`[data-role=run][data-digest="${here.digest}"]`);
      await own.locator('.bar').waitFor();
      const overflow = await page.evaluate(() => document.documentElement.scrollHeight - innerHeight);
      assert.ok(overflow <= 0, 'it needs no scrolling');
    }
  },

  async 'embedded in another page it tells its height, and its one button leads through the story'(visits) {
    const { page } = await visits.visit({ path: '' });
    await page.setContent(`<iframe src="${visits.address}#/lesson/paxos?embed=1" width="800" height="300"></iframe>`);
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
    await frame.locator('.frame__caption').filter({ hasNotText: before || 'nothing' }).waitFor();
    await frame.locator('[data-role=run]:not([data-step="0"])').waitFor();
  },

  async 'a broken variant is named while it is presented, and in a frame'(visits) {
    const path = '#/lesson/raft?show=variant.vote-not-persisted';
    for (const [lang, words] of [['en', 'Broken on purpose: Vote not persisted'], ['zh', /^故意出错：./]]) {
      const { page } = await visits.visit({ path, lang });
      await page.keyboard.press('p');
      await page.locator('.hall__caption').waitFor();
      const framed = await visits.visit({ path: `${path}&embed=1`, lang, width: 400, height: 300 });
      // What could be clicked is in sight, and nothing covers it.
      for (const place of [page, framed.page]) await place.getByText(words).filter({ visible: true }).click({ trial: true });
    }
  },

  async 'a saved picture shows what the stage shows, with its pictograms and pins'(visits) {
    for (const [name, theme] of [['retry', 'light'], ['consistent-hashing', 'dark']]) {
      const lesson = await visits.visit({ ...AT_START, path: `#/lesson/${name}`, theme, width: 1366, height: 768, clock: true, calm: true });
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
        const coming = page.waitForEvent('download');
        await page.locator(`[data-role=stage-${end}]`).click();
        const saved = `data:${type};base64,${await readFile(await (await coming).path(), 'base64')}`;
        assert.deepEqual(await unlike(page, [shown, saved], stage, [stage, ...parts]), [], `${name}.${end}`);
      }
    }
  },

  async 'committed entries of a log are filled, and stored ones are dashed'(visits) {
    for (const theme of ['light', 'dark']) {
      const lesson = await visits.visit({ ...AT_START, theme, calm: true });
      await lesson.unasked();
      await lesson.toLeader();
      await lesson.menu('node-5', 'write x = 1');
      const [committed, stored] = ['.cell--solid rect', '.cell:not(.cell--solid) rect'].map((it) => lesson.page.locator(it).first());
      while (!(await committed.count())) await lesson.next();
      const border = (cell) => cell.evaluate((it) => getComputedStyle(it).strokeDasharray);
      assert.equal(await border(committed), 'none');
      assert.notEqual(await border(stored), 'none');
      const apart = contrast(await worn(committed, 'fill'), await worn(stored, 'fill'));
      assert.ok(apart >= 3, `${theme}: ${apart}`);
    }
  },

  async 'with forced colours one sees which tab, step and moment it is'(visits) {
    const faint = [];
    for (const theme of ['light', 'dark']) {
      const watched = (page) => page.emulateMedia({ forcedColors: 'active' });
      const lesson = await visits.visit({ ...AT_START, theme, watched, clock: true });
      const { page } = lesson;
      await lesson.onward();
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
  },

  async 'nothing moves before play, and messages glide while it plays'(visits) {
    const lesson = await visits.visit({ ...AT_START, smooth: true });
    const places = () => lesson.page.locator('.messages > *').evaluateAll((all) => all.map((it) => it.getAttribute('transform')).join());
    await lesson.toLeader();
    const still = await lesson.status();
    const before = await places();
    assert.ok(before.length > 0, 'messages are in flight');
    await frames(lesson.page, 12);
    assert.equal(await places(), before);
    assert.deepEqual(await lesson.status(), still);
    assert.ok((await moves(lesson)) > FEW, 'they move between steps');
  },

  async 'messages are on the way from their sender to their receiver'(visits) {
    const lesson = await visits.visit({ ...AT_START, smooth: true });
    await lesson.toLeader();
    assert.deepEqual(await astray(lesson.page), []);
    await moves(lesson);
    await lesson.pause();
    // Where it was paused, no message may be on its way.
    while (!(await lesson.page.locator('.messages > *').count())) await lesson.press('Step');
    assert.deepEqual(await astray(lesson.page), []);
  },

  async 'with reduced motion messages step instead of gliding'(visits) {
    const lesson = await visits.visit({ ...INSPECTING, calm: true, smooth: true });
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
  Object.defineProperty(navigator, 'wakeLock', { value: { request: async () => (window.wishes.push('lit'), lock) } });
}

function refusing() {
  window.wishes = [];
  const refuse = (wish) => async () => {
    window.wishes.push(wish);
    throw new TypeError('refused');
  };
  Element.prototype.requestFullscreen = refuse('full');
  Object.defineProperty(navigator, 'wakeLock', { value: { request: refuse('lit') } });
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
