// The service worker: what the site is made of is kept, so that it opens without a network. The build writes VERSION
// and FILES above, and REST, what is kept when it was opened or when the reader wants everything. CHECKS has the hash of
// each file whose name has one, and the size of each text. A new build is a new version.

const ROOT = new URL('./', location);
// An origin may have several copies of the site. No path has a space, so no copy's prefix begins with another's.
const PREFIX = `netsplit ${ROOT.pathname} `;
const CACHE = PREFIX + VERSION;
// Browsers may still have caches named without a path, which copies of one version share. These are a copy's own files
// in them, besides its pages; those of a copy in a folder below do not match.
const SHARED_PREFIX = 'netsplit-';
const OWN_FILE = /^([^/]+|(text|code)\/[^/]+\.txt|pictures\/(?!favicon)[^/]+\.svg|inline\/sha256[^/]+)$/;
// It is in the cache of whoever wants everything.
const ALL = new URL('everything', ROOT).href;
const AT_ONCE = 4;
// Files are kept under their bare addresses. A host's `Vary: Origin` would hide them from the requests of a page.
const BY_ADDRESS = { ignoreVary: true };
// What stands in the names of files that never change under that name.
const HASH = /-[0-9a-f]{8,16}((_bg)?\.\w+)$/;
// The files that are on their way into the cache, by their addresses.
const coming = new Map();
// How long the network may take where there is a kept copy, and for how long it is not waited for again after that.
const PATIENCE_MS = 3_000;
const STALL_MS = 30_000;
let stalledUntil = 0;

self.addEventListener('install', (event) => {
  event.waitUntil(keep().then(() => self.skipWaiting()));
});

self.addEventListener('activate', (event) => {
  event.waitUntil(forgetOthers().then(() => self.clients.claim()));
});

self.addEventListener('fetch', (event) => {
  const url = new URL(event.request.url);
  if (event.request.method !== 'GET' || !url.href.startsWith(ROOT.href)) return;
  // The site's folder may also hold its owner's slides, videos and other sites. The browser fetches those itself.
  if (event.request.mode === 'navigate' && pageAt(url) === undefined) return;
  event.respondWith(answer(event.request, url));
});

// The page says which file it loaded. Or it gives a port, to be told how much is kept: then it says whether everything
// is to be.
self.addEventListener('message', (event) => {
  const [port] = event.ports;
  event.waitUntil(port ? tellKept(port, event.data) : keepLoaded(new URL(String(event.data), ROOT).href));
});

async function tellKept(port, isWanted) {
  const tell = (...counts) => port.postMessage(counts);
  try {
    await (isWanted ? keepAll(tell) : missing(tell));
  } catch {
    port.postMessage(null);
  }
}

/** What is not kept yet; `tell` is told how many of how many files are. */
async function missing(tell) {
  const cache = await caches.open(CACHE);
  const kept = new Set((await cache.keys()).map(({ url }) => url));
  const all = [...FILES, ...REST].map((file) => new URL(file, ROOT).href);
  const files = all.filter((file) => !kept.has(file));
  tell(all.length - files.length, all.length);
  return files;
}

async function keepAll(tell) {
  const cache = await caches.open(CACHE);
  await cache.put(ALL, new Response());
  let [done, of] = [0, 0];
  const files = await missing((...counts) => tell(...([done, of] = counts)));
  const some = async () => {
    for (let file = files.pop(); file; file = files.pop()) {
      await add(cache, file);
      tell(++done, of);
    }
  };
  const ends = await Promise.allSettled(Array.from({ length: AT_ONCE }, some));
  if (ends.some(({ status }) => status === 'rejected')) throw new Error('something could not be kept');
}

/** Keeps a file, unless it is kept or on its way. */
function add(cache, file) {
  if (!coming.has(file)) coming.set(file, download(cache, file).finally(() => coming.delete(file)));
  return coming.get(file);
}

async function download(cache, file) {
  if (await cache.match(file)) return;
  // The browser's own cache may hold a bad response too.
  for (const mode of [HASH.test(file) ? 'default' : 'no-cache', 'reload']) {
    const response = await fetch(file, { cache: mode });
    if (!response.ok) throw new Error(`${file}: ${response.status}`);
    const bytes = await response.arrayBuffer();
    // Some hosts redirect index.html to its folder. Browsers show no page that is marked as redirected, and a copy is not.
    if (await isWhole(file, bytes)) return cache.put(file, copy(response, bytes));
  }
  throw new Error(`${file} is not the file of this version`);
}

/**
 * A response without its own address, so that it takes that of the request. Use it in place of `clone`: Chromium sometimes
 * aborts a cloned response when it collects garbage, and the page then fails to load.
 */
function copy(response, body = response.body) {
  return new Response(body, response);
}

/** Whether the bytes are this file: not a part of it, and not a page that the host sends for whatever it lacks. */
async function isWhole(file, bytes, integrity) {
  const name = file.slice(ROOT.href.length).split(/[?#]/)[0];
  const check = integrity || CHECKS[name];
  if (String(check).startsWith('sha256-')) {
    return check === `sha256-${btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.digest('SHA-256', bytes))))}`;
  }
  if (name.endsWith('.wasm')) return WebAssembly.validate(bytes);
  const text = new TextDecoder().decode(bytes);
  // Hosts add to pages, so only this much is known of one.
  if (/(^|\/|\.html)$/.test(name)) return text.includes('</html>') && FILES.some((own) => own.endsWith('.js') && HASH.test(own) && text.includes(own));
  // Git may lengthen the ends of lines.
  return bytes.byteLength >= (check ?? 1) && !/^\s*<(!doctype )?html/i.test(text);
}

/** The page may be of another version than this worker, so its file is known by the lasting part of the address. */
async function keepLoaded(file) {
  if (!rest().some((known) => lasting(known) === lasting(file))) return;
  const cache = await caches.open(CACHE);
  // What fails is tried again when it is next opened.
  await Promise.allSettled([file, ...companions(file)].map((one) => add(cache, one)));
}

/** What is kept with a file: a lesson's texts and questions with its chunk, and all inline code where a host has refused any. */
function companions(file) {
  const path = lasting(file).slice(ROOT.href.length);
  const start = path.startsWith('inline/') ? 'inline/' : path.replace(/^(.*)\.wasm$/, 'text/$1.');
  const questions = lasting(file).replace(/\.wasm$/, '-practice.wasm');
  return start === path ? [] : rest().filter((known) => known.startsWith(ROOT.href + start) || lasting(known) === questions);
}

function rest() {
  return REST.map((file) => new URL(file, ROOT).href);
}

async function keep() {
  // Also for a reader who saves data: they have this worker only because they use the site offline.
  const cache = await caches.open(CACHE);
  await Promise.all(FILES.map((file) => add(cache, new URL(file, ROOT).href)));
  // What was kept of another version stays until as much of this one is here.
  if (await caches.match(ALL)) await keepAll(() => {});
  else await keepOpened(cache);
}

/** Keeps of this version what was opened of others. */
async function keepOpened(cache) {
  // A cache without a path has every text, opened or not: only its chunks tell.
  const wasOpened = ({ name, files }) => files.filter((file) => name.startsWith(PREFIX) || HASH.test(file));
  const opened = (await others()).flatMap(wasOpened);
  const names = new Set(opened.map(lasting));
  const files = [...rest().filter((file) => names.has(lasting(file))), ...opened.flatMap(companions)];
  await Promise.all(files.map((file) => add(cache, file)));
}

/** An address without the part that changes with what is there. */
function lasting(url) {
  return url.replace(HASH, '$1');
}

/** The caches of this copy's other versions, the oldest first, each with the files that are this copy's. */
async function others() {
  const isOwn = (file) => file.startsWith(ROOT.href) && (OWN_FILE.test(file.slice(ROOT.href.length)) || REST.includes(file.slice(ROOT.href.length)));
  const found = [];
  for (const name of await caches.keys()) {
    const isShared = name.startsWith(SHARED_PREFIX);
    if (name === CACHE || !(isShared || name.startsWith(PREFIX))) continue;
    const files = (await (await caches.open(name)).keys()).map(({ url }) => url).filter((file) => !isShared || isOwn(file));
    if (!isShared || files.length > 0) found.push({ name, files });
  }
  return found;
}

/** The version before this one is kept: a page of it may still be open. */
async function forgetOthers() {
  for (const { name, files } of (await others()).slice(0, -1)) {
    const cache = await caches.open(name);
    if ((await cache.keys()).length === files.length) await caches.delete(name);
    else await Promise.all(files.map((file) => cache.delete(file)));
  }
}

// The network goes first for what can change under its name, and the cache for what can not.
async function answer(request, url) {
  if (HASH.test(url.pathname)) return unchanging(request);
  const saved = await savedFor(request, url);
  if (!saved) return fetch(request);
  // A host that sends no Cache-Control would let the browser answer with the release before.
  const fresh = fetch(request, { cache: 'no-cache' }).then(async (response) => {
    // A host can stall in the middle of a file, too.
    const whole = response.ok ? copy(response, await response.arrayBuffer()) : response;
    const isStandIn = request.mode !== 'navigate' && /\.(css|js|svg|txt)$/.test(url.pathname) && /html/.test(response.headers.get('content-type'));
    if (response.status >= 500 || (response.ok && isStandIn)) return saved;
    stalledUntil = 0;
    return whole;
  }).catch(() => saved);
  let timer;
  const late = new Promise((done) => {
    timer = setTimeout(() => {
      if (Date.now() >= stalledUntil) stalledUntil = Date.now() + STALL_MS;
      done(saved);
    }, Date.now() < stalledUntil ? 0 : PATIENCE_MS);
  });
  return Promise.race([fresh, late]).finally(() => clearTimeout(timer));
}

/** A file with a hash in its name. A bad copy, which an earlier release may have kept, is thrown away. */
async function unchanging(request) {
  const kept = await caches.match(request, BY_ADDRESS);
  const bytes = await kept?.arrayBuffer();
  if (kept && (await isWhole(request.url, bytes, request.integrity))) return copy(kept, bytes);
  for (const name of kept ? await caches.keys() : []) await (await caches.open(name)).delete(request, BY_ADDRESS);
  return fetch(request).catch(() => fetch(request, { cache: 'reload' }));
}

/** What stands in for the host's answer, if anything does. */
async function savedFor(request, url) {
  const cache = await caches.open(CACHE);
  if (request.mode === 'navigate') {
    const page = pageAt(url);
    const kept = await cache.match(request, { ...BY_ADDRESS, ignoreSearch: true });
    return kept ?? (page ? Response.redirect(atRoot(page, url)) : cache.match(new URL('index.html', ROOT)));
  }
  const kept = (await cache.match(request, BY_ADDRESS)) ?? (await caches.match(request, BY_ADDRESS));
  // A worker reads the name of its program from the fragment of its address, which a kept response lacks.
  return kept && copy(kept);
}

/** The folder of the site's page at an address: empty for the home page, and `undefined` if the site has no page there. */
function pageAt(url) {
  // Hosts redirect to other spellings, which readers then bookmark: in lower case, or without the last slash.
  const path = url.pathname.slice(ROOT.pathname.length).toLowerCase();
  const isAt = (page) => [page, page.slice(0, -1), `${page}index.html`].some((spelling) => spelling.toLowerCase() === path);
  return ['', ...REST.filter((file) => file.endsWith('/'))].find(isAt);
}

// Of the pages that the build makes for each lesson and language only the home page is kept, unless the reader wants
// everything; it shows all that they show, at this address.
function atRoot(page, url) {
  if (url.hash) return ROOT.href + url.hash;
  const [, lang, id] = /^(zh-CN\/)?(?:([\w/-]+)\/)?$/.exec(page) ?? [];
  // A challenge's folder is its route.
  const route = id?.includes('/') ? id : id && `lesson/${id}`;
  return `${ROOT.href}#/${route ?? ''}${lang ? '?lang=zh-CN' : ''}`;
}
