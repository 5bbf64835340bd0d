// A clock that a test can fast-forward from inside the page. The app computes every frame, but the browser paints
// few of them. Playwright's own clock costs a round trip and a paint per frame.

/** Installs `pending` in the page: how many of its `loads` are under way, and which of its `timers` without delay wait. */
export function countPending() {
  const pending = (globalThis.pending = { loads: 0, timers: new Set() });
  const { setTimeout, clearTimeout } = globalThis;
  const loads = [
    [globalThis, ['fetch']],
    [Response.prototype, ['text', 'arrayBuffer']],
    [WebAssembly, ['compile', 'compileStreaming', 'instantiate', 'instantiateStreaming']],
  ];
  for (const [owner, names] of loads) {
    for (const name of names) {
      const load = owner[name];
      owner[name] = function (...values) {
        pending.loads++;
        return load.apply(this, values).finally(() => pending.loads--);
      };
    }
  }
  globalThis.setTimeout = (callback, ms, ...values) => {
    if (ms > 0) return setTimeout(callback, ms, ...values);
    const id = setTimeout(() => (pending.timers.delete(id), callback(...values)));
    pending.timers.add(id);
    return id;
  };
  globalThis.clearTimeout = (id) => (pending.timers.delete(id), clearTimeout(id));
  pending.nextTask = () => new Promise((resume) => setTimeout(resume));
}

/**
 * Installs `fastForward` and `settled` in the page, which needs `countPending`. Time passes as usual between its calls,
 * but with `isHeld` the app gets no frame, so a run stands still and costs nothing.
 */
export function installClock({ isHeld } = {}) {
  /** The longest frame that the app counts in full: `FRAME_MS_MAX` in src/ui/model/pace.rs. */
  const FRAME_MS = 50;
  const FRAMES_PER_TASK = 100;
  const { requestAnimationFrame, cancelAnimationFrame, setTimeout, clearTimeout } = globalThis;
  const { now } = Date;
  const frames = new Map();
  const timers = new Map();
  let skipped_ms = 0;
  /** Whether each callback is the app's. The frames of the editor, of Playwright and of a test are never held. */
  const isOfApp = new WeakMap();

  const fire = (pending, id, ...values) => {
    const entry = pending.get(id);
    pending.delete(id);
    entry?.callback(...values);
  };
  // The app also calls the workshop's editor, which then asks for frames of its own.
  const isCalledByApp = () => {
    const [callers, app] = new Error().stack.split('wasm-function');
    return app !== undefined && !callers.includes('/workshop/editor');
  };
  const frameTime = () => performance.now() + skipped_ms;
  Date.now = () => now() + skipped_ms;
  globalThis.requestAnimationFrame = (callback) => {
    if (!isOfApp.has(callback)) isOfApp.set(callback, isCalledByApp());
    const id = requestAnimationFrame(() => (isHeld && isOfApp.get(callback)) || fire(frames, id, frameTime()));
    frames.set(id, { callback });
    return id;
  };
  globalThis.setTimeout = (callback, ms = 0, ...values) => {
    const id = setTimeout(() => fire(timers, id), ms);
    timers.set(id, { callback: () => callback(...values), ms, due: Date.now() + ms });
    return id;
  };
  globalThis.cancelAnimationFrame = (id) => (frames.delete(id), cancelAnimationFrame(id));
  globalThis.clearTimeout = (id) => (timers.delete(id), clearTimeout(id));

  const { nextTask } = globalThis.pending;

  /** Yew renders in microtasks, and continues a long render in a timer without delay. */
  async function rendered() {
    for (let turn = 0; turn < 40; turn++) {
      for (const [id, { ms }] of [...timers]) if (ms === 0) fire(timers, id);
      await null;
    }
  }

  /** Waits until the page has what it asked for, and has rendered it. Skipped time would otherwise run out meanwhile. */
  async function settled() {
    for (await rendered(); globalThis.pending.loads > 0; await rendered()) await nextTask();
  }
  globalThis.settled = settled;

  /** Fires each timer at its due time, and then one frame. */
  async function skip(ms) {
    const end = Date.now() + ms;
    for (const [id, { due }] of [...timers].sort(([, a], [, b]) => a.due - b.due)) {
      if (due > end) break;
      skipped_ms += Math.max(0, due - Date.now());
      fire(timers, id);
      await rendered();
    }
    skipped_ms += Math.max(0, end - Date.now());
    for (const id of [...frames.keys()]) fire(frames, id, frameTime());
    await settled();
  }

  /** Skips ahead until `isDone()` holds, by `most_ms` at most. Returns whether it holds. */
  globalThis.fastForward = async (isDone, most_ms, frame_ms = FRAME_MS) => {
    await settled();
    for (let frame = 1; !isDone() && frame * frame_ms <= most_ms; frame++) {
      await skip(frame_ms);
      // The messages of workers arrive only between tasks.
      if (frame % FRAMES_PER_TASK === 0) await nextTask();
    }
    return Boolean(isDone());
  };
}

/**
 * Gives the page a frame every 50 ms, the longest that the app counts in full. A run then plays at its usual speed, and
 * the browser paints a third as much.
 */
export function fewerFrames() {
  /** The browser's next frame comes at most 17 ms after this pause. */
  const PAUSE_MS = 35;
  const { requestAnimationFrame, setTimeout } = globalThis;
  const waiting = new Map();
  let lastId = 0;
  let isComing = false;
  let drawn_ms = -Infinity;

  function draw(frame_ms) {
    [isComing, drawn_ms] = [false, frame_ms];
    for (const [id, callback] of [...waiting]) {
      try {
        if (waiting.delete(id)) callback(frame_ms);
      } catch (error) {
        reportError(error);
      }
    }
  }
  globalThis.requestAnimationFrame = (callback) => {
    if (!isComing) setTimeout(() => requestAnimationFrame(draw), Math.max(0, drawn_ms + PAUSE_MS - performance.now()));
    isComing = true;
    waiting.set(++lastId, callback);
    return lastId;
  };
  globalThis.cancelAnimationFrame = (id) => void waiting.delete(id);
}
