// Answers presses on a pre-rendered page until the app replaces it. On the home page, dropping the reply plays frames
// that the build has recorded from the real run (`recording.mjs`). Any other control waits, and is pressed in the app,
// and what was typed into the search is typed again.
(() => {
  const DROP = '[data-role="hero-button"]';
  const DROPS = ".hero__lose, .glimpse :is(.message, .link)";
  const CONTROLS = 'button[data-role], [data-pick], [data-role="hero-repair"]';
  /** Longer than any recording, so that the app goes to where its run stops. */
  const TO_THE_END_MS = 60_000;
  const RENDER_TURNS_MAX = 20;

  /** The controls that were pressed, in order. @type {Set<string>} */
  const pressed = new Set();
  /** How much of the recording has been shown, once the reply is dropped. @type {number | undefined} */
  let shownMs;
  /** The control that has the focus. @type {string | undefined} */
  let focused;
  /** The search field of the pre-rendered page, once something is typed into it. @type {HTMLInputElement | undefined} */
  let typedInto;
  let isSubmitted = false;

  /** @param {string} selector */
  const find = (selector) => document.querySelector(selector);

  /** @param {string} selector */
  const focus = (selector) => {
    const control = twinOf(selector);
    if (control instanceof HTMLElement) control.focus({ preventScroll: true });
  };

  /**
   * A name by which the same control is found in the app: its place among its like, and their selector.
   * @param {Element} control
   */
  function nameOf(control) {
    const role = control.getAttribute("data-role");
    if (!role) return `0 [data-pick="${control.getAttribute("data-pick")}"]`;
    const selector = `[data-role="${role}"]`;
    return `${[...document.querySelectorAll(selector)].indexOf(control)} ${selector}`;
  }

  /** @param {string} name */
  function twinOf(name) {
    const [index, selector] = name.split(" ");
    return document.querySelectorAll(selector)[Number(index)];
  }

  /** Whether the next challenge may be something other than the start of the first, which only the app can tell. */
  function hasSolvedOne() {
    try { return shownMs !== undefined || localStorage.getItem("netsplit.challenges"); } catch { return false; }
  }

  function play() {
    shownMs = 0;
    // The recording comes after the picture, and is whole once something follows it.
    if (!find("#recording + *")) return void requestAnimationFrame(() => find("#boot") && play());
    /** @type {import("./recording.mjs").Recording} */
    const { frameMs, lastClass, selectors, frames } = JSON.parse(find("#recording")?.textContent ?? "");
    const [figure, parts] = [find(".glimpse"), selectors.map(find)];
    const pieces = selectors.map(() => [""]);
    const last = frames.length - 1;
    let [index, beganMs] = [-1, 0];
    /** @param {number} due */
    const show = (due) => {
      const changed = new Set();
      for (; index < Math.min(due, last); index++) {
        for (const [part, change] of frames[index + 1]) {
          pieces[part] = typeof change === "string" ? change.split('"') : Object.assign(pieces[part], change);
          changed.add(part);
        }
      }
      const hadFocus = focused;
      parts.forEach((part, at) => part && changed.has(at) && (part.innerHTML = pieces[at].join('"')));
      if (hadFocus && document.activeElement === document.body) focus(hadFocus);
      shownMs = index < last ? index * frameMs : TO_THE_END_MS;
      if (index === last) figure?.setAttribute("class", lastClass);
    };
    /** @param {number} nowMs */
    const onFrame = (nowMs) => {
      if (!figure?.isConnected || index === last) return;
      beganMs ||= nowMs;
      show(Math.floor((nowMs - beganMs) / frameMs));
      requestAnimationFrame(onFrame);
    };
    show(matchMedia("(prefers-reduced-motion: reduce)").matches ? last : 0);
    requestAnimationFrame(onFrame);
  }

  /** @param {HTMLInputElement} early */
  function typeAgain({ value, selectionStart, selectionEnd }) {
    const field = find('[data-role="topic"]');
    if (!(field instanceof HTMLInputElement)) return;
    field.value = value;
    field.setSelectionRange(selectionStart, selectionEnd);
    field.dispatchEvent(new InputEvent("input", { bubbles: true }));
    if (isSubmitted) field.form?.requestSubmit();
  }

  /** Repeats in the app what was done on the pre-rendered page. */
  async function handOver() {
    if (focused) focus(focused);
    if (typedInto) typeAgain(typedInto);
    const drop = find(DROP);
    if (shownMs !== undefined && drop) {
      // `Hero` reads this, and goes on from the same moment.
      drop.setAttribute("data-shown-ms", String(shownMs));
      click(drop);
      drop.removeAttribute("data-shown-ms");
    }
    for (const name of pressed) {
      // The app may need several tasks to render the result of one press, which can bring the next control.
      for (let turn = 0; turn === 0 || (turn < RENDER_TURNS_MAX && !twinOf(name)); turn++) {
        await new Promise((rendered) => setTimeout(rendered));
      }
      click(twinOf(name));
    }
  }

  /** @param {Element | undefined} control */
  const click = (control) => control?.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true }));

  addEventListener("click", (event) => {
    const { target } = event;
    if (!(target instanceof Element) || !target.closest("#boot")) return;
    if (shownMs === undefined && target.closest(DROPS)) return play();
    const control = target.closest(hasSolvedOne() ? `${CONTROLS}, a[data-role="challenges"]` : CONTROLS);
    if (!control || control.matches('[aria-disabled="true"]')) return;
    event.preventDefault();
    control.setAttribute("aria-busy", "true");
    pressed.add(nameOf(control));
  });
  addEventListener("input", ({ target }) => {
    if (!(target instanceof HTMLInputElement) || !target.closest("#boot")) return;
    typedInto = target;
    isSubmitted = false;
  });
  addEventListener("submit", (event) => {
    if (!find("#boot")) return;
    event.preventDefault();
    isSubmitted = true;
  });
  addEventListener("focusin", ({ target }) => {
    focused = target instanceof Element && target.matches("#boot [data-role]") ? nameOf(target) : undefined;
  });
  // The app opens another page then, which was not pressed.
  addEventListener("hashchange", () => {
    if (!find("#boot")) return;
    pressed.clear();
    isSubmitted = false;
  });

  let body = document.body;
  new MutationObserver((_, observer) => {
    body ??= document.body;
    if (body === document.body) return;
    observer.disconnect();
    handOver();
  }).observe(document.documentElement, { childList: true });
})();
