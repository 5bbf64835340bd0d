// Set-up's download of chromedriver, from a local stand-in for Chrome for Testing. This test opens no page.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { zipSync } from 'fflate';
import { Lacking } from './lacking.mjs';

const SCRIPT = join(import.meta.dirname, '../../xtask/driver.mjs');

export default {
  async "the driver of Chrome's own version is downloaded once, and a failure is reported"(visits) {
    if (!process.env.CHROME) throw new Lacking('CHROME must name the browser, as it does under `cargo xtask test`.');
    const server = createServer(({ url }, response) => {
      if (!url.startsWith(`/mirror/${visits.browser.version()}/`)) return response.writeHead(404).end();
      const program = Buffer.from('a driver');
      response.end(zipSync({ [basename(url, '.zip')]: { chromedriver: program, 'chromedriver.exe': program } }));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const folder = await mkdtemp(join(tmpdir(), 'netsplit-driver-'));
    const fetchFrom = (path) => promisify(execFile)(process.execPath, [SCRIPT, process.env.CHROME, folder, `http://127.0.0.1:${server.address().port}/${path}`]);
    try {
      await assert.rejects(fetchFrom('gone'), /404/);
      for (const path of ['mirror', 'gone']) assert.equal(await readFile((await fetchFrom(path)).stdout.trim(), 'utf8'), 'a driver');
    } finally {
      server.close();
      await rm(folder, { recursive: true });
    }
  },
};
