// A static file server over the built site, as plain as any host: files, types, 404. The same
// files are also served below a path, since course pages often live there.

import { createReadStream } from 'node:fs';
import { readFile, readdir, stat } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join, normalize, sep } from 'node:path';
import { brotliCompressSync } from 'node:zlib';

const TYPES = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
};

/** The path below which the site is served a second time. */
export const SUB_PATH = 'sub/path/';

/** What the server never answers: a test gives it up. */
export const NEVER = 'never';

/**
 * Serves `dist` on a free port; gives its address, which ends in a slash, and `close`. With `brotli` it compresses as
 * most hosts do, and pages name their own addresses whole, as those do that were built for one host. It sends the
 * content security policy of the site's `_headers`, unless `policy` is another one, or `null` for none, and the origins
 * that `_headers` allows. With `tidy` it redirects `index.html` to its folder. `heard` is given the path of each request.
 * `instead` is given each request and its response, and returns true if it deals with them itself.
 */
export async function serve(dist, { brotli = false, policy, tidy = false, heard, instead } = {}) {
  const index = await stat(join(dist, 'index.html')).catch(() => null);
  if (!index) throw new Error(`There is no built site in ${dist}: run \`cargo xtask build\` first.`);
  const headers = await readFile(join(dist, '_headers'), 'utf8').catch(() => '');
  if (policy === undefined) policy = /Content-Security-Policy: (.*)/.exec(headers)?.[1];
  const origins = /Access-Control-Allow-Origin: (.*)/.exec(headers)?.[1];
  const server = createServer((request, response) => {
    heard?.(request.url);
    if (instead?.(request, response)) return;
    if (tidy && request.url.endsWith('/index.html')) return response.writeHead(308, { location: './' }).end();
    if (origins) response.setHeader('access-control-allow-origin', origins);
    if (policy) response.setHeader('content-security-policy', policy);
    answer({ dist, brotli }, request, response);
  });
  await new Promise((listening) => server.listen(0, '127.0.0.1', listening));
  const address = `http://127.0.0.1:${server.address().port}/`;
  // Hosts compress beforehand. Doing it on request would add a second to the first visit that is measured.
  for (const name of brotli ? await readdir(dist, { recursive: true }) : []) {
    if (/\.(html|js|wasm)$/.test(name)) await small(join(dist, name), address + name);
  }
  return {
    address,
    close: () => server.close().closeAllConnections(),
  };
}

const compressed = new Map();

/** A file as a host keeps it that compresses once. */
async function small(file, address) {
  if (!compressed.has(file)) {
    const plain = await readFile(file);
    compressed.set(file, brotliCompressSync(file.endsWith('.html') ? whole(plain.toString(), address) : plain));
  }
  return compressed.get(file);
}

/** A page with whole addresses where search engines ask for them. */
function whole(page, address) {
  const named = /(<link rel="(?:canonical|alternate)"[^>]*? href=")([^"]*)/g;
  return page.replace(named, (_, before, href) => before + new URL(href, address));
}

async function answer({ dist, brotli }, request, response) {
  if (request.url === `/${NEVER}`) return;
  const file = fileOf(dist, request.url);
  const found = file && (await stat(file).catch(() => null));
  if (!found?.isFile()) {
    response.writeHead(404, { 'content-type': 'text/plain' }).end('Not found');
    return;
  }
  const type = TYPES[extname(file)] ?? 'application/octet-stream';
  if (brotli && !type.startsWith('image/png')) {
    const body = await small(file, `http://${request.headers.host}${request.url}`);
    response.writeHead(200, { 'content-type': type, 'content-encoding': 'br', 'content-length': body.length });
    response.end(body);
    return;
  }
  response.writeHead(200, { 'content-type': type, 'content-length': found.size });
  createReadStream(file).pipe(response);
}

/** The file that an address asks for; `null` when it would lie outside of the site. */
function fileOf(dist, url) {
  let path = decodeURIComponent(new URL(url, 'http://localhost').pathname).slice(1);
  if (path.startsWith(SUB_PATH)) path = path.slice(SUB_PATH.length);
  if (path === '' || path.endsWith('/')) path += 'index.html';
  const file = normalize(join(dist, path));
  return file.startsWith(normalize(dist) + sep) ? file : null;
}
