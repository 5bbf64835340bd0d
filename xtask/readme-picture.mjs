// Records the README's animation from a built site: `node readme-picture.mjs DIST OUT.gif`. CHROME names the browser.
//
// It shows Raft's playground on a laptop: the leader crashes, with random timeouts and then without.

import { writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
// @ts-expect-error The package has no types.
import gifenc from 'gifenc';
import { PNG } from 'pngjs';
import { APP, launch } from '../tests/e2e/support/browser.mjs';
import { serve } from '../tests/e2e/support/server.mjs';

const NEXT = '[data-role=suggestion].btn--primary';
const PLAYING = '[data-role=run][data-playing=true]';
const SCREEN = { width: 1366, height: 768 };
/**
 * The time between animation frames: the longest that the app counts in full. A picture is taken every three frames.
 */
const FRAME_MS = 50;
/** How long the GIF shows a picture while the run plays. */
const PICTURE_MS = 80;
const PAUSE_MS = 2_500;
/** More pictures than any press takes. */
const PICTURES_MAX = 200;
/** The palette's transparent index, for pixels that are the same as in the previous picture. */
const CLEAR = 255;
const EXACT_COLOURS = 16;

const [dist, out] = process.argv.slice(2);
if (!dist || !out) {
  console.error('Usage: node readme-picture.mjs DIST OUT.gif');
  process.exit(2);
}

const gif = gifenc.GIFEncoder();
/** @type {Uint32Array | undefined} */
let shown;
const site = await serve(resolve(dist));
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: SCREEN, locale: 'en-GB', colorScheme: 'light' });
  await page.addInitScript(holdFrames);
  await page.goto(`${site.address}#/lesson/raft`);
  await page.waitForSelector(`${APP} .story__onward`);
  await press(page, '#tab-play');
  await page.waitForSelector(NEXT);
  await shoot(page, PAUSE_MS);
  while ((await page.locator(NEXT).count()) > 0) await watch(page, NEXT);
  await watch(page, '[data-role=side]');
  await shoot(page, PAUSE_MS);
  gif.finish();
  await writeFile(out, gif.bytes());
} finally {
  await browser.close();
  site.close();
}

/** Runs in the page: a frame comes only with the event `frame`, so that the animation is the same on any machine. */
function holdFrames() {
  /** @type {Map<number, FrameRequestCallback>} */
  const waiting = new Map();
  let [count, now] = [0, 0];
  globalThis.requestAnimationFrame = (callback) => (waiting.set(++count, callback), count);
  globalThis.cancelAnimationFrame = (id) => void waiting.delete(id);
  addEventListener('frame', (event) => {
    const due = [...waiting.values()];
    waiting.clear();
    now += /** @type {CustomEvent<number>} */ (event).detail;
    for (const callback of due) callback(now);
  });
}

/**
 * @param {import('playwright-core').Page} page
 * @param {string} selector
 */
function press(page, selector) {
  return page.$eval(selector, (/** @type {HTMLElement} */ control) => control.click());
}

/**
 * Presses a control, and takes pictures until the run rests.
 * @param {import('playwright-core').Page} page
 * @param {string} selector
 */
async function watch(page, selector) {
  await press(page, selector);
  await page.waitForSelector(PLAYING);
  for (let picture = 0; (await page.locator(PLAYING).count()) > 0; picture++) {
    if (picture === PICTURES_MAX) throw new Error('The run did not come to rest.');
    await shoot(page, PICTURE_MS);
  }
  await shoot(page, PAUSE_MS);
}

/**
 * Plays three frames, and takes a picture.
 * @param {import('playwright-core').Page} page
 * @param {number} delay How long it is shown, in milliseconds.
 */
async function shoot(page, delay) {
  for (let frame = 0; frame < 3; frame++) {
    await page.evaluate((detail) => dispatchEvent(new CustomEvent('frame', { detail })), FRAME_MS);
  }
  add(await page.screenshot({ animations: 'disabled' }), delay);
}

/**
 * @param {Uint32Array} pixels
 * @param {number} count
 * @returns {number[]} The colours that most pixels have.
 */
function commonest(pixels, count) {
  /** @type {Map<number, number>} */
  const counts = new Map();
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1]).slice(0, count).map(([pixel]) => pixel);
}

/**
 * Adds the pixels that have changed.
 * @param {Buffer} png
 * @param {number} delay In milliseconds.
 */
function add(png, delay) {
  const bytes = new Uint8Array(PNG.sync.read(png).data);
  const pixels = new Uint32Array(bytes.buffer);
  // Quantizing would tint the page's large pale areas, so their colours are kept as they are.
  const exact = commonest(pixels, EXACT_COLOURS);
  const palette = [...exact.map((pixel) => [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255]), ...gifenc.quantize(bytes, CLEAR - exact.length)];
  /** @type {Uint8Array} */
  const nearest = gifenc.applyPalette(bytes, palette);
  const indexed = nearest.map((colour, at) => (exact.includes(pixels[at]) ? exact.indexOf(pixels[at]) : colour));
  const changed = indexed.map((colour, at) => (shown?.[at] === pixels[at] ? CLEAR : colour));
  while (palette.length <= CLEAR) palette.push([0, 0, 0]);
  gif.writeFrame(changed, SCREEN.width, SCREEN.height, { palette, delay, transparent: true, transparentIndex: CLEAR, dispose: 1 });
  shown = pixels;
}
