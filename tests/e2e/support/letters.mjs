// How large the letters on the stage are.

/** What is written on the stage, with its class and the size of its letters in pixels of the screen. */
export function letters(page) {
  return page.evaluate(() => {
    const all = document.querySelectorAll('.stage text');
    return [...all]
      .filter((text) => text.textContent && text.getClientRects().length > 0)
      .map((text) => {
        const { a, b } = text.getScreenCTM();
        const px = parseFloat(getComputedStyle(text).fontSize) * Math.hypot(a, b);
        return { kind: text.classList[0] ?? text.parentElement.classList[0], words: text.textContent, px };
      });
  });
}
