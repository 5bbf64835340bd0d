// Runs the end-to-end tests, retries the failed ones, and writes the summary.

const PROBLEM_CHARS_MAX = 400;

/**
 * Tries the tests, `workers` at a time, and then each failed one once more, alone. `attempt` gives `passed`, `failed` or
 * `skipped`. Returns the names of the tests by how they ended; one that passed only the second time is `flaky`.
 */
export async function attemptAll(tests, workers, attempt) {
  const ended = { passed: [], flaky: [], failed: [], skipped: [] };
  const [waiting, again] = [[...tests], []];
  const worker = async () => {
    for (let test = waiting.shift(); test; test = waiting.shift()) {
      const end = await attempt(test);
      if (end === 'failed') again.push(test);
      else ended[end].push(test.name);
    }
  };
  await Promise.all(Array.from({ length: workers }, worker));
  for (const test of again) ended[(await attempt(test)) === 'passed' ? 'flaky' : 'failed'].push(test.name);
  return ended;
}

/**
 * The last lines of a run. xtask/src/test/named.rs and counts.rs read them. They repeat the beginning of each test's entry
 * in `problems`, since often only the end of a long log is kept.
 */
export function summary({ passed, flaky, failed, skipped }, problems = new Map()) {
  const told = (name) => (problems.has(name) ? `${name} (${problems.get(name).replaceAll(/\s+/g, ' ').slice(0, PROBLEM_CHARS_MAX)})` : name);
  return [
    ...flaky.map((name) => `Flaky: ${told(name)}`),
    ...failed.map((name) => `Failed twice: ${told(name)}`),
    `${passed.length + flaky.length} passed, ${failed.length} failed${skipped.length > 0 ? `, ${skipped.length} skipped` : ''}`,
  ];
}
