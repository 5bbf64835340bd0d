// Records what the home page shows after its reply is dropped, frame by frame, for `early.js` to play.

/**
 * A part's markup, or those of its pieces between quotation marks that differ from the frame before, by their index.
 * @typedef {string | Record<number, string>} Change
 */

/**
 * @typedef {object} Recording
 * @property {number} frameMs The time from one frame to the next.
 * @property {string[]} selectors The parts of the page that change.
 * @property {[number, Change][][]} frames In each frame, the changes, each with the index of its part.
 * @property {string} lastClass The class of the figure in the last frame.
 */

/** The longest frame that the app counts in full: `FRAME_MS_MAX` in src/ui/model/pace.rs. */
const FRAME_MS = 50;
const STAGE = '.glimpse .stage svg';
const CAPTION = ['.glimpse [role=status]', '.hero__start'];

/**
 * Runs in the page. Drops the reply, and gives the app one frame after the other until it stops.
 * @param {{ selectors: string[], frameMs: number }} wish
 */
async function dropReply({ selectors, frameMs }) {
  /** @type {FrameRequestCallback[]} */
  const waiting = [];
  const real = { requestAnimationFrame, cancelAnimationFrame };
  Object.assign(globalThis, { requestAnimationFrame: waiting.push.bind(waiting), cancelAnimationFrame: () => waiting.pop() });
  const rendered = () => new Promise((done) => setTimeout(done));
  document.querySelector('.hero__lose')?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  await rendered();
  const frames = [];
  for (let frame = waiting.pop(); frame; frame = waiting.pop()) {
    frame(frames.length * frameMs);
    await rendered();
    frames.push(selectors.map((selector) => document.querySelector(selector)?.innerHTML ?? ''));
  }
  Object.assign(globalThis, real);
  return { frames, lastClass: document.querySelector('.glimpse')?.className ?? '' };
}

/**
 * @param {string} before
 * @param {string} after
 * @returns {Change}
 */
function change(before, after) {
  const [old, pieces] = [before.split('"'), after.split('"')];
  if (!before || old.length !== pieces.length) return after;
  return Object.fromEntries([...pieces.entries()].filter(([index, piece]) => piece !== old[index]));
}

/**
 * Records the run in both layouts of the stage.
 * @param {import('playwright-core').Page} page
 * @param {{ open: (size: Size) => Promise<void>, wide: Size, tall: Size, still: (markup: string) => Promise<string> }} way
 *   `open` shows the home page at a size, with the reply waiting. `still` makes a stage's markup that of a picture.
 * @returns {Promise<Recording>}
 * @typedef {{ width: number, height: number }} Size
 */
export async function record(page, { open, wide, tall, still }) {
  /** @param {Size} size */
  const take = async (size) => {
    await open(size);
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    const taken = await page.evaluate(dropReply, { selectors: [STAGE, ...CAPTION], frameMs: FRAME_MS });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    for (const frame of taken.frames) frame[0] = await still(frame[0]);
    return taken;
  };
  const [{ frames, lastClass }, onPhone] = [await take(wide), await take(tall)];
  if (!lastClass.includes('glimpse--broken') || frames.length !== onPhone.frames.length) {
    throw new Error('Dropping the reply on the home page does not end in a second charge, at one time in both layouts.');
  }
  const whole = frames.map((parts, index) => [onPhone.frames[index][0], ...parts]);
  /** @type {(parts: string[], index: number) => [number, Change][]} */
  const changes = (parts, index) => {
    const before = whole[index - 1] ?? parts.map(() => '');
    return [...parts.keys()].filter((part) => parts[part] !== before[part]).map((part) => [part, change(before[part], parts[part])]);
  };
  return { frameMs: FRAME_MS, selectors: ['.glimpse .stage__svg--tall', STAGE, ...CAPTION], frames: whole.map(changes), lastClass };
}
