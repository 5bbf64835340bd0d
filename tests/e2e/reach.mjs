// Links for other machines on a page that was opened at a loopback address, and a site that is served wrongly or not at all.

import assert from 'node:assert/strict';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { strFromU8, unzipSync } from 'fflate';
import { saved, teacher } from './classroom.mjs';

const DIST = resolve(process.env.NETSPLIT_DIST ?? join(import.meta.dirname, '../../dist'));
const COURSE = 'l=raft:two-terms&v=1';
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
  async 'without a room, the link for a class and the package come with a warning'(visits) {
    const page = await teacher(visits, COURSE);
    assert.ok((await page.locator('[data-role=course-link]').inputValue()).startsWith(visits.address));
    assert.match(await page.locator('[data-role=reach]').innerText(), WARNING);
    await page.locator('[data-role=package-reach]').waitFor();
  },

  async 'in a room, the link for a class and the package name its address'(visits) {
    const page = await teacher(visits, COURSE, { watched: inRoom });
    assert.ok((await page.locator('[data-role=course-link]').inputValue()).startsWith(`${ROOM}/#/course?`));
    assert.match(await page.locator('[data-role=reach]').innerText(), /only in that network/);
    assert.equal(await page.locator('[data-role=package-reach]').count(), 0);
    const files = unzipSync(await saved(page, 'package'));
    assert.ok(strFromU8(files['index.html']).includes(`data-public="${ROOM}/"`));
  },

  async 'without a room, a warning takes the place of the QR code'(visits) {
    const { page } = await visits.visit({ path: 'raft/' });
    await page.keyboard.press('q');
    assert.match(await page.locator('.code [data-role=reach]').innerText(), WARNING);
    assert.equal(await page.locator('.code__squares').count(), 0);
  },

  async 'in a room, a run is shared with its address, and has a QR code'(visits) {
    const lesson = await visits.visit({ path: 'raft/', watched: inRoom });
    assert.ok((await lesson.share()).address.startsWith(`${ROOM}/raft/#`));
    await lesson.page.keyboard.press('q');
    await lesson.page.locator('.code__squares').waitFor();
  },

  async 'a page that is opened from a disk asks for a server'(visits) {
    for (const [locale, file] of [['en', 'index.html'], ['zh-CN', 'index.html'], ['en', 'raft/index.html']]) {
      const page = await visits.browser.newPage({ locale });
      await page.goto(pathToFileURL(join(DIST, file)).href);
      await page.locator('#boot').getByText('needs a web server. Run netsplit serve').waitFor();
      await page.close();
    }
  },

  async 'a host that sends scripts with a wrong type is named as the cause'(visits) {
    const page = await visits.browser.newPage({ serviceWorkers: 'block', locale: 'en' });
    await page.route(/\.js$/, async (route) => route.fulfill({ response: await route.fetch(), contentType: 'text/plain' }));
    await page.goto(visits.address);
    await page.locator('#boot').getByText('sends scripts with a wrong type').waitFor();
    await page.close();
  },
};
