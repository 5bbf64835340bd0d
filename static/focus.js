// Keeps a keyboard user's place when the app removes the focused element, such as a message that has arrived. The focus
// would fall to the body, from where a screen reader starts the page again. It goes to the nearest part that is left.
(() => {
  /** The focused element and its ancestors, the nearest first. @type {Element[]} */
  let path = [];
  /** The app moves the focus itself after many changes, and has this long to do so. */
  const GRACE_MS = 60;

  function recover() {
    const [lost] = path;
    if (!lost || lost.isConnected || document.activeElement !== document.body) return;
    const part = path.find((it) => it.isConnected && it.matches("[tabindex], section, dialog, main")) ?? document.querySelector("main");
    if (!(part instanceof HTMLElement || part instanceof SVGElement)) return;
    if (!part.hasAttribute("tabindex")) part.tabIndex = -1;
    part.focus({ preventScroll: true });
  }

  const removals = new MutationObserver(() => {
    if (path[0].isConnected) return;
    removals.disconnect();
    setTimeout(recover, GRACE_MS);
  });

  document.addEventListener("focusin", (event) => {
    const isByKeyboard = event.target instanceof Element && event.target.matches(":focus-visible");
    path = isByKeyboard ? event.composedPath().filter((it) => it instanceof Element) : [];
    if (isByKeyboard) removals.observe(document.body, { childList: true, subtree: true });
    else removals.disconnect();
  });
})();
