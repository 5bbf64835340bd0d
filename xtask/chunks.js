// What loads the chunks of the page. The build puts it in place of the splitter's own script, and
// fills in FILES: the file of each chunk, its hash, and the chunks that it needs. The entries of the
// lab and of the workshop come with the chunk `links`, which the page always loads before them.
const FILES = {files};
const there = {};
// The modules that the page asked for before this script was loaded.
const started = {};

// A response with an integrity check arrives whole, so there is nothing to stream.
const compile = async (asked) => WebAssembly.compile(await (await asked).arrayBuffer());

// Takes the answer to the request that ahead.js has made for a chunk, if any, and keeps it from making another.
function take(name) {
  const answers = globalThis.ahead ?? {};
  const answer = answers[name];
  answers[name] = null;
  return answer;
}

// Fetches a chunk with all that it needs, once; one that did not come is asked for again.
const chunk = (name) =>
  (there[name] ??= load(name).catch((error) => {
    delete there[name];
    throw error;
  }));

async function load(name) {
  const [file, integrity, ...needs] = FILES[name];
  const others = Promise.all(needs.map(chunk));
  const asked = started[name] ?? compile(take(name) ?? fetch(new URL(file, import.meta.url), { integrity }));
  delete started[name];
  const [module] = await Promise.all([asked, others]);
  await WebAssembly.instantiate(module, { e: wasm });
  for (const files of WebAssembly.Module.customSections(module, "files"))
    Object.assign(FILES, JSON.parse(new TextDecoder().decode(files)));
}

// The page asks for a chunk by a call that is told what came of it.
const SPLITS = new Proxy({}, {
  get: (_, split) => async (told, data) => {
    const name = split.slice("__wasm_split_load_".length);
    const come = await chunk(name).then(() => true, () => false);
    wasm.__indirect_function_table.get(told)(data, come);
  },
});
