//! What a story shows between its cards: replays, questions and properties.

use super::{Page, WAIT_FRAMES};
use crate::checks::Verdict;
use crate::i18n::Lang;
use crate::sim::{Input, NodeFault, NodeId};
use crate::ui::model::cards::Showing;
use crate::ui::model::command::Command;
use crate::ui::model::player::{RunPlayer, cards};

#[test]
fn a_replay_without_something_ends_otherwise_and_leads_back() {
    for story in [
        "raft?card=leader",
        "paxos?card=inherit",
        "voting?story=quorums&card=pass-on",
        "consistent-hashing?card=newcomer",
    ] {
        let (_, card) = story.rsplit_once('=').unwrap();
        let mut page = Page::open(&format!("#/lesson/{story}"));
        let moment = |player: &RunPlayer| (player.snapshot.status.clone(), player.snapshot.digest);
        let before = moment(page.press("questions"));

        let player = page.press("without, wait");
        assert_eq!(cards::section(player), Some(format!("without.{card}")));
        assert!(!player.clock.is_running(), "{story}");
        let replay = player.replay_without().unwrap();
        assert!(player.snapshot.status.now >= replay.ends_at, "{story}");
        let [with, without] = [&replay.story_outcome, &replay.replay_outcome].map(|it| it.get(Lang::En));
        assert!(with != without && !with.is_empty() && !without.is_empty(), "{story}: {with} | {without}");

        let player = page.press("continue");
        assert_eq!(cards::section(player), Some(format!("story.{card}")));
        assert!(player.replay_without().is_none() && moment(player) == before, "{story}");
    }
}

#[test]
fn a_question_holds_back_the_title_that_would_answer_it() {
    let mut page = Page::open("#/lesson/retry?card=crash");
    // The first frame looks ahead for a question.
    page.press("continue, frames 1");
    for _ in 0..WAIT_FRAMES {
        if !page.player().clock.is_running() {
            break;
        }
        assert_eq!(cards::showing(page.player()), Showing::HeldBack);
        page.press("frames 1");
    }
    assert_eq!(page.player().snapshot.question.as_ref().map(|it| it.id), Some("while-down"));
    assert!(page.player().questions.is_shown());
    assert_ne!(cards::section(page.player()).as_deref(), Some("story.backup"));
    assert_eq!(cards::section(page.press("answer 0, continue, frames 1")).as_deref(), Some("story.backup"));
}

#[test]
fn an_eventually_property_is_pending_and_not_violated_while_a_majority_is_down() {
    let progress =
        |player: &RunPlayer| player.snapshot.properties.iter().find(|it| it.id == "progress").unwrap().verdict.clone();
    let mut page = Page::open("#/lesson/raft?story=raft");
    let player = page.press("questions, tool k, menu 0, menu 1, menu 2, fastest");
    assert_eq!(player.run.borrow().script().0.len(), 3, "three servers have crashed");
    if !player.clock.is_running() {
        page.press("run");
    }
    let player = page.press("frames 40");
    assert!(player.clock.is_running());
    assert!(matches!(progress(player), Verdict::Pending));

    page.command(Command::Inject(Vec::from_iter((0..3).map(|id| Input::node(NodeId(id), NodeFault::Restart)))));
    page.press("request");
    assert!((0..WAIT_FRAMES).any(|_| matches!(progress(page.press("frames 1")), Verdict::Witnessed(..))));
}
