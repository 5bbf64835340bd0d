// The workshop's way to the interpreter and the editor, for the page and for its threads.

/**
 * The name and the integrity hash of each file. The build fills them in.
 * @type {Record<'python' | 'editor', [string, string]>}
 */
// @ts-expect-error: the build defines it.
const files = FILES; // eslint-disable-line no-undef

/** One instance of the interpreter: see `Machine` in crates/python. */
class Machine {
  #functions;
  #memory;

  /**
   * @param {WebAssembly.Module} module
   * @param {string[]} names The exports that `call` numbers.
   */
  constructor(module, names) {
    const { exports } = new WebAssembly.Instance(module);
    this.#functions = names.map((name) => /** @type {(...args: number[]) => number | undefined} */ (exports[name]));
    this.#memory = new Uint8Array(/** @type {WebAssembly.Memory} */ (exports.memory).buffer);
  }

  /**
   * The result; NaN after a trap; Infinity if the browser's own stack or memory ran out.
   * @param {number} index
   * @param {number} a
   * @param {number} b
   * @param {number} c
   * @param {number} d
   */
  run(index, a, b, c, d) {
    try {
      return this.#functions[index](a, b, c, d) ?? 0;
    } catch (error) {
      return error instanceof WebAssembly.RuntimeError ? NaN : Infinity;
    }
  }

  /**
   * @param {number} at
   * @param {Uint8Array} to
   */
  read(at, to) {
    to.set(this.#memory.subarray(at, at + to.length));
  }

  /**
   * @param {number} at
   * @param {Uint8Array} from
   */
  write(at, from) {
    this.#memory.set(from, at);
  }
}

/**
 * Fetches the interpreter, and gives the function that makes an instance of it.
 * @param {string} names The exports to call, with spaces between them.
 */
export async function python(names) {
  const [name, integrity] = files.python;
  const response = await fetch(new URL(name, import.meta.url), { integrity });
  const module = await WebAssembly.compile(await response.arrayBuffer());
  return () => new Machine(module, names.split(' '));
}

/** Fetches the editor: see editor.js. */
export async function editor() {
  const [name, integrity] = files.editor;
  const src = new URL(name, import.meta.url).href;
  // `import` checks no hash, but it takes the module that this element has checked.
  const script = Object.assign(document.createElement('script'), { type: 'module', src, integrity });
  await new Promise((resolve, reject) => {
    script.onload = resolve;
    script.onerror = reject;
    document.head.append(script);
  }).finally(() => script.remove());
  return (await import(src)).mount;
}
