// Set-up's download of chromedriver, from a local stand-in for Chrome for Testing. This test opens no page.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, truncate } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { zipSync } from 'fflate';
import { Lacking } from './missing-program.mjs';

const SCRIPT = join(import.meta.dirname, '../../../xtask/driver.mjs');

// A program that starts only if it is whole. Random bytes do not compress, so the archive is unpacked in many pieces.
const PROGRAM = Buffer.from(`#!/bin/sh\ntail -n 1 "$0" | grep -q '^end$'\nexit\n${randomBytes(1 << 20).toString('base64')}\nend\n`);
/** A zip entry made on Unix (3), whose file mode is in the upper 16 bits of its attributes. */
const EXECUTABLE = [PROGRAM, { os: 3, attrs: 0o100755 << 16 }];

export default {
  async "the driver of Chrome's own version is downloaded once, and again if it was cut short, and a failure is reported"(visits) {
    if (!process.env.CHROME) throw new Lacking('CHROME must name the browser, as it does under `cargo xtask test`.');
    const server = createServer(({ url }, response) => {
      if (!url.startsWith(`/mirror/${visits.browser.version()}/`)) return response.writeHead(404).end();
      response.end(zipSync({ [basename(url, '.zip')]: { chromedriver: EXECUTABLE } }));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const folder = await mkdtemp(join(tmpdir(), 'netsplit-driver-'));
    const fetchFrom = (path) => promisify(execFile)(process.execPath, [SCRIPT, process.env.CHROME, folder, `http://127.0.0.1:${server.address().port}/${path}`]);
    try {
      await assert.rejects(fetchFrom('gone'), /404/);
      const driver = (await fetchFrom('mirror')).stdout.trim();
      assert.ok(PROGRAM.equals(await readFile(driver)));
      assert.equal((await fetchFrom('gone')).stdout.trim(), driver);
      await truncate(driver, PROGRAM.length >> 1);
      assert.ok(PROGRAM.equals(await readFile((await fetchFrom('mirror')).stdout.trim())));
    } finally {
      server.close();
      await rm(folder, { recursive: true });
    }
  },
};
