// Orca on a desktop of its own: a display, a session bus and a speech server that plays no sound. Orca's log tells
// what it queued for speech. Keys go through the display, since Orca never sees those that Playwright sends.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** Orca has finished once it queued nothing for this long. It waits a little before it speaks a live region. */
const QUIET_MS = 1500;
const PATIENCE_MS = 30_000;

const FILES = {
  '.config/speech-dispatcher/speechd.conf':
    'AudioOutputMethod "alsa"\nAudioALSADevice "null"\nAddModule "espeak-ng" "sd_espeak-ng" "espeak-ng.conf"\nDefaultModule espeak-ng\n',
  // Otherwise the log is written in blocks.
  '.local/share/orca/orca-customizations.py': 'import orca.debug\norca.debug.debugFile.reconfigure(line_buffering=True)\n',
};

async function until(what, isReady) {
  for (const end = Date.now() + PATIENCE_MS; !isReady(); await sleep(100)) {
    if (Date.now() > end) throw new Error(`${what} did not start.`);
  }
}

export class Orca {
  #home = mkdtempSync(join(tmpdir(), 'netsplit-orca-'));
  #log = join(this.#home, 'orca.log');
  #programs = [];
  #heardCount = 0;
  /** The environment of a program on this desktop. */
  env = {
    ...process.env,
    HOME: this.#home,
    XDG_RUNTIME_DIR: this.#home,
    XDG_CONFIG_HOME: join(this.#home, '.config'),
    XDG_DATA_HOME: join(this.#home, '.local/share'),
    LANGUAGE: 'en',
    // Orca needs the system's Python, and not one that stands before it on PATH.
    PATH: '/usr/bin:/bin',
    ACCESSIBILITY_ENABLED: '1',
    GSETTINGS_BACKEND: 'memory',
    DBUS_SESSION_BUS_ADDRESS: `unix:path=${this.#home}/bus`,
    SPEECHD_ADDRESS: `unix_socket:${this.#home}/speechd.sock`,
  };

  #run(program, args, output = 'ignore') {
    const child = spawn(program, args, { env: this.env, detached: true, stdio: ['ignore', output, 'ignore'] });
    this.#programs.push(child);
    return child;
  }

  async start() {
    const home = this.#home;
    for (const [path, text] of Object.entries(FILES)) {
      mkdirSync(dirname(join(home, path)), { recursive: true });
      writeFileSync(join(home, path), text);
    }
    const display = this.#run('Xvfb', ['-displayfd', '1', '-screen', '0', '1400x1000x24', '-nolisten', 'tcp'], 'pipe');
    this.env.DISPLAY = `:${String(await once(display.stdout, 'data')).trim()}`;
    this.#run('dbus-daemon', ['--session', '--nofork', `--address=${this.env.DBUS_SESSION_BUS_ADDRESS}`]);
    await until('D-Bus', () => existsSync(join(home, 'bus')));
    this.#run('/usr/libexec/at-spi-bus-launcher', ['--launch-immediately', '--a11y=1', '--screen-reader=1']);
    this.#run('openbox', []);
    this.#run('speech-dispatcher', ['-s', '-t', '0', '-c', 'unix_socket', '-S', join(home, 'speechd.sock')]);
    await until('The speech server', () => existsSync(join(home, 'speechd.sock')) && existsSync(join(home, 'at-spi')));
    this.#run('orca', ['--disable', 'braille', '--debug-file', this.#log]);
    await until('Orca, of which a user can run only one,', () => existsSync(this.#log) && this.#utterances().length > 0);
  }

  #utterances() {
    return [...readFileSync(this.#log, 'utf8').matchAll(/SPEECH OUTPUT: '(.*?)' ?(?:voice=\w+ ?)?\{/g)].map(([, words]) => words);
  }

  /** What Orca has said since it was last asked. */
  said() {
    const all = this.#utterances();
    const fresh = all.slice(this.#heardCount);
    this.#heardCount = all.length;
    return fresh.join(' ');
  }

  /** The same, once it has finished. */
  async heard() {
    for (let count = -1, end = Date.now() + PATIENCE_MS; count < this.#utterances().length && Date.now() < end; ) {
      count = this.#utterances().length;
      await sleep(QUIET_MS);
    }
    return this.said();
  }

  /** Presses a key, named as in xdotool. */
  press(key) {
    execFileSync('xdotool', ['key', key], { env: this.env });
  }

  stop() {
    // Orca handles a polite signal only at its next event. The others end their own helpers.
    for (const child of this.#programs.toReversed()) child.kill(child.spawnfile === 'orca' ? 'SIGKILL' : 'SIGTERM');
    rmSync(this.#home, { recursive: true, force: true, maxRetries: 5 });
  }
}
