//! The kit's `session` stays small where a newcomer enters it.

use super::Breach;

/// The folder that this rule concerns.
pub const SESSION: &str = "crates/kit/src/session/";
const TOP_FILES_MAX: usize = 15;
const FLAT: &str = "session has at most 15 files at its top: put a new one in the folder of its job";

pub fn breaches(paths: &[&str]) -> Vec<Breach> {
    let count = paths.iter().filter_map(|path| path.strip_prefix(SESSION)).filter(|file| !file.contains('/')).count();
    if count <= TOP_FILES_MAX {
        return Vec::new();
    }
    vec![Breach { path: format!("{SESSION}mod.rs"), line: 1, found: format!("{count} files"), rule: FLAT }]
}

#[test]
fn a_sixteenth_file_at_the_top_is_caught() {
    let (top, inner) = (format!("{SESSION}a.rs"), format!("{SESSION}run/b.rs"));
    let count = |files: usize| breaches(&[vec![&*top; files], vec![&*inner]].concat()).len();
    assert_eq!([count(15), count(16)], [0, 1]);
}
