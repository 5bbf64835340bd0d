// Links for other machines on a page that was opened at a loopback address, and a site that is served wrongly or not at all.

import assert from 'node:assert/strict';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { strFromU8, unzipSync } from 'fflate';
import { APP } from '../support/browser.mjs';
import { saved } from '../support/classroom.mjs';

const DIST = resolve(process.env.NETSPLIT_DIST ?? join(import.meta.dirname, '../../../dist'));
const EDITOR = '#/teach?l=raft:two-terms&v=1';
/**
 * The server's address in the classroom's network. It is from a range reserved for documentation, and nothing is sent
 * to it.
 */
const ROOM = 'http://192.0.2.7:8000';
const WARNING = /Other machines cannot open.*--host 0\.0\.0\.0/;

/**
 * Gives pages the attribute that `netsplit serve --host 0.0.0.0` gives them.
 * @param {import('playwright-core').Page} page
 */
function inRoom(page) {
  return page.addInitScript((room) => {
    new MutationObserver(() => document.documentElement?.setAttribute('data-room', room)).observe(document, { childList: true });
  }, ROOM);
}

export default {
  async 'links, the package and the QR code come with a warning, or name the room if the server has one'(visits) {
    const lesson = await visits.visit({ path: 'raft/' });
    const { page } = lesson;
    await page.keyboard.press('q');
    assert.match(await page.locator('.code [data-role=reach]').innerText(), WARNING);
    assert.equal(await page.locator('.code__squares').count(), 0);
    await page.keyboard.press('Escape');
    await lesson.follow(EDITOR);
    await page.locator('[data-role=package]').waitFor();
    assert.ok((await page.locator('[data-role=course-link]').inputValue()).startsWith(visits.address));
    assert.match(await page.locator('[data-role=reach]').innerText(), WARNING);
    await saved(page, 'package');
    await page.locator('[data-role=package-reach]').waitFor();

    await inRoom(page);
    await page.goto(`${visits.address}raft/`);
    await page.waitForSelector(APP);
    assert.ok((await lesson.share()).address.startsWith(`${ROOM}/raft/#`));
    await page.keyboard.press('q');
    await page.locator('.code__squares').waitFor();
    await page.goto(visits.address + EDITOR);
    await page.locator('[data-role=package]').waitFor();
    assert.ok((await page.locator('[data-role=course-link]').inputValue()).startsWith(`${ROOM}/#/course?`));
    assert.match(await page.locator('[data-role=reach]').innerText(), /only in that network/);
    const files = unzipSync(await saved(page, 'package'));
    assert.equal(await page.locator('[data-role=package-reach]').count(), 0);
    assert.ok(strFromU8(files['index.html']).includes(`data-public="${ROOM}/"`));
  },

  async 'a page that cannot start names the cause: a disk, scripts of a wrong type, or a file that does not come'(visits) {
    const page = await visits.browser.newPage({ serviceWorkers: 'block', locale: 'en' });
    visits.visits.push({ context: page.context(), page });
    const says = async (address, words) => {
      await page.goto(address);
      await page.locator('#boot').getByText(words).waitFor();
    };
    const fromDisk = (file) => says(pathToFileURL(join(DIST, file)).href, 'needs a web server. Run netsplit serve');
    await page.route(/\.js$/, async (route) => route.fulfill({ response: await route.fetch(), contentType: 'text/plain' }));
    await says(visits.address, 'sends scripts with a wrong type');
    await page.unrouteAll({ behavior: 'wait' });
    await page.route(/\.wasm$/, (route) => route.abort());
    await says(visits.address, 'could not be loaded');
    await page.unrouteAll({ behavior: 'wait' });
    await fromDisk('index.html');
    await fromDisk('raft/index.html');
    // A Chinese browser is otherwise sent on to the Chinese page.
    await page.addInitScript(() => Object.defineProperties(navigator, { language: { value: 'zh-CN' }, languages: { value: ['zh-CN'] } }));
    await fromDisk('index.html');
  },
};
