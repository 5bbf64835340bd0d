//! Runs that break an assumption. The verdict withdraws the claim, and says that the promise was broken.

use engine::checks::Verdict;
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

#[test]
fn a_write_that_is_lost_after_the_view_service_forgets_its_views_is_not_blamed_on_the_protocol() {
    let script = "40ms request C1 cas x 1 101; 200ms cut S1>L; 600ms crash L; 600ms wipe L; 600ms crash S2; \
        700ms wipe S2; 1s end";
    let views = testkit::played::<This>(given!["clients" = 1, "dead_pings" = 10], 3, script).run.properties();
    let verdict = views.into_iter().find(|view| view.id == "nothing-lost").unwrap().verdict;
    assert!(matches!(&verdict, Verdict::Unclaimed(_, why) if why.en.contains("in fact broken")), "{verdict:?}");
}
