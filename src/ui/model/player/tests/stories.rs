//! What a story shows between its cards: replays, questions and properties.

use super::{Page, WAIT_FRAMES};
use crate::checks::Verdict;
use crate::i18n::Lang;
use crate::scene::Point;
use crate::sim::{Input, NodeFault, NodeId};
use crate::ui::model::cards::Showing;
use crate::ui::model::command::Command;
use crate::ui::model::modes::STORY_TAB;
use crate::ui::model::player::{RunPlayer, cards};
use crate::ui::model::story_progress::StoryId;
use kit::board::{self, Board, Layout};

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

/// The lesson's own introduction is written for its first story.
#[test]
fn a_later_story_opens_with_its_first_card_or_its_own_introduction() {
    let mut without = Vec::new();
    for story in StoryId::all().filter(|story| story.place > 0) {
        let page = Page::open(&format!("#/lesson/{}?story={}", story.lesson, story.name()));
        let player = page.player();
        let introduction = player.prose.unwrap().introduction(Some(player.snapshot.cards[0].id));
        if cards::latest(player).is_none() && introduction == cards::INTRODUCTION {
            without.push((story.lesson, story.name()));
        }
    }
    assert!(without.is_empty(), "these need a section `hook.FIRST-STEP`: {without:?}");
}

#[test]
fn seeing_a_story_as_a_node_gives_nothing_away_and_leads_back_to_its_card() {
    let moment = |player: &RunPlayer| (player.snapshot.status.step, player.snapshot.status.now);
    let mut page = Page::open("#/lesson/foundations?story=silence&card=slow");
    let before = moment(page.player());
    page.command(Command::SeeAsNode(Some(NodeId(0))));
    assert_eq!(moment(page.press("frames 100")), before);

    page.command(Command::SeeAsNode(None));
    let player = page.player();
    assert_eq!((player.modes.tab(), player.panels.viewpoint(), moment(player)), (STORY_TAB, None, before));
    assert_eq!(cards::section(player).as_deref(), Some("story.slow"));
    assert_eq!(page.press("continue, wait").snapshot.question.as_ref().map(|it| it.id), Some("slowed"));

    // A reader who has acted is shown what came of it.
    page.command(Command::SeeAsNode(Some(NodeId(0))));
    page.command(Command::Inject(vec![Input::node(NodeId(1), NodeFault::Crash)]));
    page.command(Command::SeeAsNode(None));
    assert!(page.player().is_free());
}

/// Whether a laptop's stage draws each node.
fn drawn_nodes(player: &RunPlayer) -> Vec<bool> {
    let staging = &player.snapshot.staging;
    let mut layout = Layout::default();
    layout.update(staging, Point { x: 1_000.0, y: 600.0 });
    let showing =
        board::Showing { now: player.snapshot.status.now, resting: false, lang: Lang::En, name_of: &|_| None };
    Board::moving(staging, &layout, showing).figures.iter().map(|it| !it.class.contains("node--absent")).collect()
}

#[test]
fn no_node_leaves_the_stage_on_the_way_to_the_next_card() {
    let is_at_card = |player: &RunPlayer| player.snapshot.staging.card.as_ref().is_some_and(|card| card.is_reached);
    let mut page = Page::open("#/lesson/retry?card=ask");
    page.press("questions");
    for _ in 1..page.player().snapshot.cards.len() {
        let at_card = drawn_nodes(page.player());
        page.press("continue");
        while page.player().clock.is_running() {
            let has_left =
                at_card.iter().zip(drawn_nodes(page.player())).any(|(was_drawn, is_drawn)| *was_drawn && !is_drawn);
            assert!(!has_left || is_at_card(page.player()), "at {:?}", page.player().snapshot.status.now);
            page.press("frames 1");
        }
    }
}
