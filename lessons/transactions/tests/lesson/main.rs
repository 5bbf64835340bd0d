//! The tests that every lesson passes.
#![cfg(not(target_arch = "wasm32"))]

mod dead_bank;
mod practice;

testkit::lesson_tests!(lesson_transactions::ENTRY, lacks {}; history_judge);

#[test]
fn a_forgotten_vote_still_counts_and_the_stage_names_the_total_of_the_alarm() {
    use engine::{i18n::Lang, sim::Micros};
    use kit::scene::Piece;
    use lesson_transactions::TransactionsLesson as This;

    let staged = |acts: &str| {
        let script = format!("0ms latency all fixed 20ms\n0ms request C1 share 12 1\n{acts}");
        let played = testkit::played::<This>(kit::given!["variant" = "vote-forgotten"], 1, &script);
        played.run.staging(Micros::ZERO, None, Lang::En)
    };
    let promised = staged("45ms end");
    assert!(promised.plates[1].facts.iter().any(|fact| fact.id == "log" && !fact.durable));
    let decided = staged("45ms crash B2\n50ms restart B2\n65ms end");
    let votes = decided.plates[3].facts.iter().find(|fact| fact.id == "progress").unwrap();
    assert_eq!(votes.value, [Piece::Words("3 of 3".into())]);
    assert_eq!(decided.scene.sets[0].label, "in banks or pending: 294, vanished: 6");
}
