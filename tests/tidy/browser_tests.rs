//! Limits the number of end-to-end tests, since each costs seconds in every run.

use super::Breach;

const FOLDER: &str = "tests/e2e/";
/// How many tests the topics may declare. One that a loop repeats, as for each lesson, counts once.
const TESTS_MAX: usize = 300;

const TOO_MANY: &str = "a test belongs in the browser only if it needs layout, focus, touch, storage across tabs, chunks \
    or a service worker: test the model natively, or add to a test that opens the same page";

/// How many tests a file declares: the quoted names at the first level of its default export.
fn count(text: &str) -> usize {
    let exported = text.lines().skip_while(|line| !line.starts_with("export default "));
    let members = exported.filter_map(|line| line.strip_prefix("  "));
    members.filter(|member| member.trim_start_matches("async ").starts_with(['\'', '"', '['])).count()
}

pub fn breaches(files: &[(String, String)]) -> Vec<Breach> {
    let tests: usize = files.iter().filter(|(path, _)| path.starts_with(FOLDER)).map(|(_, text)| count(text)).sum();
    let found = format!("{tests} tests, of at most {TESTS_MAX}");
    Vec::from_iter((tests > TESTS_MAX).then(|| Breach { path: FOLDER.to_owned(), line: 1, found, rule: TOO_MANY }))
}

#[test]
fn one_test_too_many_is_caught() {
    let topic = "const A = [\n  'no test',\n];\nexport default {\n  async 'one'(visits) {\n    'no test';\n  },\n  \
        \"it's two\": tagged([], two),\n};";
    let files = |topics| vec![(format!("{FOLDER}a.mjs"), topic.to_owned()); topics];
    let more = (format!("{FOLDER}b.mjs"), "export default {\n  'three'() {},\n};".to_owned());
    let mut all = files(TESTS_MAX / 2);
    all.extend(vec![more.clone(); TESTS_MAX % 2]);
    assert_eq!(breaches(&all), []);
    all.push(more);
    assert_eq!(breaches(&all)[0].rule, TOO_MANY);
}
