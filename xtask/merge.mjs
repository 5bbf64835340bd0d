// Runs binaryen's wasm-merge once for each list of arguments in a file of JSON. Its script is made to run once in a
// process, and most of that time goes into decoding and compiling its own wasm. Here all runs share that work.
//
//     node xtask/merge.mjs FILE

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { compileFunction } from 'node:vm';

const SCRIPT = join(import.meta.dirname, '../node_modules/binaryen/bin/wasm-merge');
const script = compileFunction(readFileSync(SCRIPT, 'utf8').replace(/^#!.*/, ''), ['Module', 'WebAssembly', 'require', '__dirname']);

/** @type {WebAssembly.Module | undefined} */
let compiled;

/** The first run's `WebAssembly`, which keeps the module that it compiles. */
const keeping = Object.assign(Object.create(WebAssembly), {
  async instantiate(/** @type {BufferSource} */ bytes, /** @type {WebAssembly.Imports} */ imports) {
    const result = await WebAssembly.instantiate(bytes, imports);
    compiled = result.module;
    return result;
  },
});

/**
 * Emscripten's hook for a module that is compiled already.
 * @param {WebAssembly.Imports} imports
 * @param {(instance: WebAssembly.Instance) => void} receive
 */
function instantiateWasm(imports, receive) {
  if (compiled) WebAssembly.instantiate(compiled, imports).then(receive);
}

for (const words of JSON.parse(readFileSync(process.argv[2], 'utf8'))) {
  process.argv = [process.execPath, SCRIPT, ...words];
  await new Promise((postRun) => {
    script({ postRun, instantiateWasm: compiled && instantiateWasm }, keeping, createRequire(SCRIPT), dirname(SCRIPT));
  });
  if (process.exitCode) throw new Error(`wasm-merge could not make ${words.at(-1)}.`);
}
