// Tags say when a test runs. A topic writes `'its name': tagged(['brief'], async (visits) => { ... })`.

/** What each tag means. A test of one lesson also has the tag `lesson:ID`. */
export const TAGS = {
  brief: "part of --brief, on trunk's build: it needs no chunk, pre-rendered page, service worker or policy, and no lesson but retry and raft",
  firefox: "runs in Firefox as well, when it is the other browsers' turn",
  'firefox-only': 'the same, but not in Chromium, where another test does as much',
  digests: 'compares digests, and so runs in Firefox every time',
  visit: 'runs only for a lesson that is not tested in full, in the place of all its other tests',
  thorough: 'runs for the lessons of THOROUGH, and for any lesson with --thorough',
  repetition: "repeats another test on a further screen, language or theme, or for more cases; runs in the other screens' turn",
  sample: 'is left out for a lesson that gets the thorough tests and their repetitions, since one of them checks all of it',
  slow: 'starts early, so that no core waits for it at the end',
};

/** The test with these tags. The function that is given stays as it is. */
export function tagged(tags, test) {
  return Object.assign((visits) => test(visits), { tags });
}
