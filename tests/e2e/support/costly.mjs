// Links that ask for as much work as a run allows.

import { netsplit } from './cli.mjs';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** 200 clients whose messages never arrive. */
export const FLOOD = '#/lesson/retry?run=1.GOHArWMtSi0pqpSawMzAxCDC1XCZj4GFCchiSGFgANJMASwaDce4UhiZTjMysDIwMDT09M5jOgNiMx1osf0wmfM_DDCicAA';
/** An act at the last microsecond that 64 bits can count. */
export const END_OF_TIME = '#/lesson/retry?run=1.aH0z8GMtSi0pqpRiYmBg4PjC_EGPheUE4wJ5JhGmFAYGJiYGpgAWjYZjXCmMjCz_YYCRmRXBRmICAA';

/** Nine servers whose messages take a minute. */
export function slowLinks() {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-'));
  writeFileSync(join(folder, 'script'), '0s latency all fixed 60s\n60s end\n');
  const { link } = netsplit('run', 'raft', '--nodes', '9', '--script', join(folder, 'script')).json;
  rmSync(folder, { recursive: true });
  return link;
}
