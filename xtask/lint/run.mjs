// `npm run lint`: ESLint for every JavaScript file that exempt.txt does not list, and TypeScript's strict `checkJs` for
// those of them that are not tests.

import { spawnSync } from 'node:child_process';
import { join, relative, resolve, sep } from 'node:path';
import { ESLint } from 'eslint';

const ROOT = join(import.meta.dirname, '../..');
const TSC = join(ROOT, 'node_modules/typescript/bin/tsc');
const STRICT = '--allowJs --checkJs --strict --noEmit --skipLibCheck --target esnext --module nodenext --moduleDetection force --types node';

/**
 * The errors that `tsc` finds in these files, or in no file. It also reports those of the exempt files that they import.
 * @param {string[]} files
 */
function typeErrors(files) {
  const options = [...STRICT.split(' '), '--pretty', 'false'];
  const { status, stdout, stderr } = spawnSync(process.execPath, [TSC, ...options, ...files], { cwd: ROOT, encoding: 'utf8' });
  // The further lines of an error are indented.
  const errors = stdout.split(/^(?=\S)/m).filter(Boolean);
  if (status !== 0 && errors.length === 0) throw new Error(`tsc did not run: ${stderr}`);
  return errors.filter((error) => {
    const file = /^(.+?)\(\d+,\d+\): /.exec(error)?.[1];
    return !file || files.includes(resolve(ROOT, file));
  });
}

const eslint = new ESLint({ cwd: ROOT, overrideConfigFile: join(import.meta.dirname, 'eslint.config.mjs') });
const results = await eslint.lintFiles('.');
const problems = results.flatMap(({ messages }) => messages);
process.stdout.write(await (await eslint.loadFormatter()).format(results));
console.log(`ESLint: ${results.length} files, ${problems.length} problems`);

const sources = results.map(({ filePath }) => filePath).filter((file) => !relative(ROOT, file).split(sep).includes('tests'));
const errors = typeErrors(sources);
process.stdout.write(errors.join(''));
console.log(`tsc --checkJs: ${sources.length} files, ${errors.length} errors`);

process.exitCode = problems.length + errors.length > 0 ? 1 : 0;
