// A mock of Moodle's SCORM 1.2 player, with the habits that can lose a student's work.

/**
 * The API of one launch. It reads `tracks`, the server's values, once. A commit posts only the values that changed since
 * the last one, and answers "true" even if `post` fails. The count of interactions leaves out gaps, and `refused` matches
 * the elements that this LMS lacks. The function uses nothing outside itself, so that a page can run its source.
 */
export function player(tracks, post, refused = /^$/) {
  const values = { ...tracks };
  const posted = { ...tracks };
  const slot = (name) => /^cmi\.interactions\.(\d+)\./.exec(name)?.[1];
  let count = new Set(Object.keys(tracks).map(slot).filter(Boolean)).size;
  const formats = [
    [/suspend_data/, /^.{0,4096}$/],
    [/student_response/, /^.{0,255}$/],
    [/\.id$/, /^[!-~]{1,255}$/],
    [/score/, /^(100|\d\d?(\.\d+)?)$/],
    [/lesson_status/, /^(passed|completed|failed|incomplete|browsed)$/],
    [/session_time/, /^\d{2,4}:\d\d:\d\d$/],
  ];
  const commit = () => {
    const changed = Object.fromEntries(Object.entries(values).filter(([name, value]) => posted[name] !== value));
    Object.assign(posted, changed);
    try {
      post(changed);
    } catch {
      // Moodle reports success even if the request fails.
    }
    return 'true';
  };
  return {
    LMSInitialize: () => 'true',
    LMSGetValue(name) {
      if (refused.test(name) || slot(name)) return '';
      return name === 'cmi.interactions._count' ? count : (values[name] ?? '');
    },
    LMSSetValue(name, value) {
      const isMalformed = formats.some(([element, format]) => element.test(name) && !format.test(value));
      if (refused.test(name) || isMalformed || Number(slot(name)) > count) return 'false';
      if (Number(slot(name)) === count) count += 1;
      values[name] = name.includes('score') ? String(Number(value)) : value;
      return 'true';
    },
    LMSCommit: commit,
    LMSFinish() {
      values['cmi.core.lesson_status'] ??= 'completed';
      return commit();
    },
  };
}

/** The responses in a student's row of the interactions report. It has a column for each slot up to the last id. */
export function responsesIn(tracks) {
  const slots = Object.keys(tracks).map((name) => Number(/^cmi\.interactions\.(\d+)\.id$/.exec(name)?.[1] ?? -1));
  return Array.from({ length: Math.max(-1, ...slots) + 1 }, (_, slot) => tracks[`cmi.interactions.${slot}.student_response`] ?? '');
}

/** The runs in that row, as sorted `task=run`, with their pieces joined as `netsplit grade` joins them. */
export function runsIn(tracks) {
  const lines = responsesIn(tracks).map((cell) => cell.trim()).filter(Boolean).join('\n').replaceAll('\nmore:', '');
  return [...new Set([...lines.matchAll(/,(\S+),\?run=(\S+)/g)].map(([, task, run]) => `${task}=${run}`))].sort();
}
