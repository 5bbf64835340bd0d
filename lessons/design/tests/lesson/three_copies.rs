//! Tests the design option `standby=raft`, in which three databases agree by Raft.

use engine::i18n::Lang;
use lesson_design::scorecard::{Choices, Incident, Level, SEED};

#[test]
fn no_level_offers_it() {
    let raft = Choices::parse("standby=raft").unwrap();
    assert!(Level::all().all(|level| level.refusal(raft).is_some()));
    assert!(Level::briefs().all(|level| level.refusal(raft).is_none()));
    for (words, cause) in [("zones=3", "`standby=raft`"), ("standby=raft failover=on", "`standby=async|sync|semi`")] {
        let why = Level::parse_brief("market").unwrap().refusal(Choices::parse(words).unwrap()).unwrap();
        assert!(why.en.ends_with(cause), "{why:?}");
    }
}

#[test]
fn the_crash_of_its_leader_is_told_as_an_election() {
    let market = Level::parse_brief("market").unwrap();
    let trial = market.trial(market.solution(), Incident::Database, SEED);
    let sentences = trial.account(&trial.cell()).sentences;
    assert_eq!(sentences.len(), 4);
    for (sentence, words) in sentences.iter().zip(["D1 crashes", "asks for votes", "leads term 2", "is confirmed"]) {
        assert!(sentence.words.get(Lang::En).contains(words), "{sentences:?}");
    }
}

#[test]
fn a_leader_that_is_cut_off_from_both_others_confirms_nothing() {
    use lesson_design::DesignLesson as This;
    let commits = |cuts: &str| {
        let script = format!("{cuts}; 1s request U order; 3s end");
        let played = testkit::played::<This>(kit::given!["standby" = "raft", "crowd" = "off"], 1, &script);
        played.notes().filter(|(_, note)| format!("{note:?}").starts_with("Commits")).count()
    };
    assert_eq!(["1s cut D1-D2", "1s cut D1-D2; 1s cut D1-D3"].map(commits), [1, 0]);
}
