// Which repetitions run. xtask/src/test/turns.rs chooses them by the commit, and names them in NETSPLIT_IN_FULL.

/** The name that stands for the repetitions in Firefox and WebKit. */
export const OTHER_BROWSERS = 'browsers';

/** The name that stands for the repetitions on a further screen, language or theme. */
export const OTHER_SCREENS = 'screens';

/** Whether a lesson, `OTHER_BROWSERS` or `OTHER_SCREENS` is tested in full. Without the variable, everything is. */
export function isInFull(name, names = process.env.NETSPLIT_IN_FULL) {
  const listed = names?.split(',').map((it) => it.trim()) ?? ['all'];
  return name === 'raft' || listed.includes(name) || listed.includes('all');
}

/** The command that runs one test again, as this run did. */
export function commandFor(name, names = process.env.NETSPLIT_IN_FULL) {
  const quoted = (text) => `'${text.replaceAll("'", "'\\''")}'`;
  return `${names === undefined ? '' : `NETSPLIT_IN_FULL=${quoted(names)} `}node tests/e2e/run.mjs ${quoted(name)}`;
}
