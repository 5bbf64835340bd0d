//! The tests that every lesson passes, and those of this one.
#![cfg(not(target_arch = "wasm32"))]

mod assumptions;
mod client_timeout;
mod lasting;
mod logs;

testkit::lesson_tests!(lesson_primary_backup::ENTRY, lacks {}; history_judge);

#[test]
fn no_plate_says_that_all_have_a_write_which_a_backup_lacks() {
    use engine::{i18n::Lang, sim::Micros};
    use kit::scene::Piece;
    use lesson_primary_backup::PrimaryBackupLesson;
    let states = |servers, wait, fault: &str| {
        let script = format!("1s request C1 put x 1; {fault} 1500ms request C1 put x 2; 1800ms end");
        let run = testkit::played::<PrimaryBackupLesson>(&[("servers", servers), ("wait", wait)], 1, &script).run;
        let plates = run.staging(Micros::ZERO, None, Lang::En).plates;
        let facts = plates.iter().flat_map(|plate| &plate.facts).filter(|fact| fact.id == "state");
        Vec::from_iter(facts.map(|fact| fact.value[0].clone()))
    };
    let (wait_for_all, wait_for_none, words) = (0, 2, |text: &str| Piece::Words(text.to_owned()));
    assert_eq!(states(3, wait_for_all, "")[0], Piece::Good("all have it".to_owned()));
    assert_eq!(states(2, wait_for_all, "1400ms cut S1>S2;"), ["not safe yet", "stored"].map(words));
    assert_eq!(states(3, wait_for_none, "1400ms cut S1>S3;"), ["did not wait", "stored", "stored"].map(words));
}
