// The page at its limits: costly links, crowds of messages, and workers that die.

import assert from 'node:assert/strict';
import { AT_START, INSPECTING } from '../support/browser.mjs';
import { END_OF_TIME, FLOOD, slowLinks } from '../support/costly.mjs';

/** While `globalThis.slow` is set, every step of a replay seems to use up its slice. */
function slowClock() {
  const { now } = Date;
  let extra_ms = 0;
  Date.now = () => now() + (extra_ms += globalThis.slow ? 50 : 0);
}

export default {
  async 'a costly link can be stopped, and opens with its limits named'(visits) {
    const lesson = await visits.visit({ ...AT_START, before: slowClock });
    const { page } = lesson;
    await page.evaluate((hash) => ((globalThis.slow = true), (location.hash = hash)), FLOOD);
    await page.getByRole('progressbar').waitFor();
    await lesson.button('Stop').click();
    await page.getByText('You stopped the replay.').waitFor();
    await page.evaluate(() => (globalThis.slow = false));
    await lesson.button('Try again').click();
    await page.getByText(/not drawn: \d+/).waitFor({ timeout: 60_000 });
    assert.ok((await page.locator('.messages > g').count()) <= 900);
    await page.keyboard.press('.');
    await page.locator('.notice', { hasText: 'has reached its limit' }).waitFor();
  },

  async 'a link from the end of time opens or says why not, and the diagram cuts long messages to its window at the closest zoom'(visits) {
    const lesson = await visits.visit({ ...INSPECTING, path: END_OF_TIME });
    await lesson.page.locator('.timeline, [role=alert]').first().waitFor();

    await lesson.follow(slowLinks());
    await lesson.tab('Space-time').click();
    const closer = lesson.page.locator('#panel-space-time').getByRole('button', { name: 'Zoom in' });
    for (let press = 0; press < 12; press++) await closer.dispatchEvent('click');
    const lengths = await lesson.page.locator('.space-time__svg path').evaluateAll((all) => all.map((path) => path.getTotalLength()));
    assert.ok(lengths.length > 50 && Math.max(...lengths) < 20_000, `${lengths.length} lines, up to ${Math.max(...lengths)}`);
  },

  async 'a worker that throws or falls silent is reported'(visits) {
    let body;
    const watched = (page) => page.context().route(/lab\.js/, (route) => route.fulfill({ body, contentType: 'text/javascript' }));
    const lesson = await visits.visit({ ...INSPECTING, watched, expect: [/died/] });
    const { page } = lesson;
    await page.locator('#tab-checks').click();
    await page.locator('[data-role=search-open]').click();
    body = 'throw new Error("died")';
    await page.locator('[data-role=search-go]').click();
    await page.getByText('stopped responding').waitFor();
    body = 'close()';
    await page.locator('[data-role=search-go]').click();
    await page.locator('[data-state=working]').waitFor();
    await page.getByText('stopped responding').waitFor({ state: 'detached' });
    await page.evaluate(() => fastForward(() => false, 61_000, 1_000));
    await page.getByText('stopped responding').waitFor();
  },
};
