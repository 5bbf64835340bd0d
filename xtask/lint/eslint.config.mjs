// ESLint's recommended rules, for every JavaScript file that exempt.txt does not list. Paths start at the repository's root.

import { readFileSync } from 'node:fs';
import js from '@eslint/js';
import globals from 'globals';

const EXEMPT = readFileSync(new URL('exempt.txt', import.meta.url), 'utf8').trim().split(/\r?\n/);
const GENERATED = ['**/target/', '**/node_modules/', 'dist/', 'dist-dev/', '.tools/', 'test-results/'];

export default [
  { ignores: [...GENERATED, ...EXEMPT] },
  js.configs.recommended,
  // The site's scripts end in .js. Node's end in .mjs, and hand functions to the browser with `page.evaluate`.
  { files: ['**/*.js'], languageOptions: { globals: { ...globals.browser, ...globals.serviceworker } } },
  { files: ['**/*.mjs'], languageOptions: { globals: { ...globals.browser, ...globals.nodeBuiltin } } },
  { files: ['**/*.cjs'], languageOptions: { globals: globals.node } },
];
