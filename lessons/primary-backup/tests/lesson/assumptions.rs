//! Runs that break an assumption. The verdict withdraws the claim, and says that the promise was broken.

use engine::checks::Verdict;
use kit::session::Session;
use kit::{Setting, given};
use lesson_primary_backup::PrimaryBackupLesson as This;

/// Why a property is not claimed at the end of a script.
fn why_unclaimed(settings: &[Setting], script: &str, id: &str) -> String {
    let views = testkit::played::<This>(settings, 1, script).run.properties();
    match views.into_iter().find(|view| view.id == id).unwrap().verdict {
        Verdict::Unclaimed(_, why) => why.en.to_string(),
        other => panic!("{id} is {other:?}"),
    }
}

#[test]
fn the_write_of_a_wiped_client_passes_for_a_repeat() {
    let script = "500ms request C1 put x 1; 700ms crash C1; 800ms wipe C1; 900ms request C1 put x 2; 1500ms end";
    let why = why_unclaimed(&[], script, "nothing-lost");
    assert!(why.contains("a client lost") && why.contains("no log has that write"), "{why}");
}

#[test]
fn a_wait_that_is_ended_by_hand_outruns_a_lease() {
    let script = "1030ms cut S1-L; 1030ms fire L silence of S1; \
        1050ms request C2 put x 1; 1090ms request C1 get x; 1.5s end";
    let why = why_unclaimed(given!["reads" = "lease"], script, "fresh-read");
    assert!(why.contains("ended by hand") && why.contains("in fact broken"), "{why}");
}
