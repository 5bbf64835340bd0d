//! Particular sequences of presses, each for one rule.

use super::Page;
use crate::i18n::Lang;
use crate::lessons::prose;
use crate::session::Status;
use crate::sim::{Input, Micros, NodeFault, NodeId};
use crate::strings::PlayStrings;
use crate::ui::model::cards::Way;
use crate::ui::model::command::Command;
use crate::ui::model::onward::Slide;
use crate::ui::model::player::clock::{Clock, Resume};
use crate::ui::model::player::overlays::TrayChoice;
use crate::ui::model::player::{RunPlayer, cards};
use crate::ui::model::prose::Prose;

fn card(player: &RunPlayer) -> String {
    cards::section(player).unwrap()
}

/// The table of reasons in the teaching guide. The record has the remaining one, *Violation*.
#[test]
fn a_clock_that_is_paused_in_the_present_has_a_label() {
    let busy = Page::open("#/lesson/raft").player().snapshot.status.clone();
    let quiet = Status { next_at: None, ..busy.clone() };
    for (resume, status, has_skipped, label, stays_paused_in_tray) in [
        (Resume::OnAct, &busy, false, Some("Your move"), true),
        (Resume::OnAct, &quiet, true, Some("Your move"), true),
        (Resume::OnAct, &busy, true, Some("Act or skip"), true),
        (Resume::OnCloseOrAct, &busy, false, Some("On hold"), false),
        (Resume::OnCloseOrAct, &quiet, false, Some("All is quiet"), true),
        (Resume::OnTrayClose, &busy, false, Some("Press Run"), true),
        (Resume::Manually, &busy, false, Some("Stopped"), true),
        (Resume::Manually, &Status { at_limit: true, ..busy.clone() }, false, Some("At the limit"), true),
        (Resume::Manually, &Status { in_past: true, ..busy.clone() }, false, None, true),
    ] {
        let mut clock = Clock::new(1);
        clock.pause(resume);
        assert_eq!(clock.pause_label(status, has_skipped, PlayStrings::EN), label);
        assert_eq!(clock.stays_paused_in_tray(status), stays_paused_in_tray);
        clock.run();
        assert_eq!(clock.pause_label(status, has_skipped, PlayStrings::EN), None);
        assert!(!clock.stays_paused_in_tray(status));
    }
}

#[test]
fn a_message_that_reuses_an_id_is_not_chosen_in_the_tray() {
    for way_back in ["undo", "start-again", "step-back, step-back"] {
        let mut page = Page::open("#/lesson/pbft?task=views");
        page.press("tray, tray-request, step, first-message");
        page.press(way_back);
        assert_eq!(page.press("tray-request, step").overlays.tray_choice(), Some(&TrayChoice::Network), "{way_back}");
    }
}

#[test]
fn late_prose_of_another_lesson_or_language_is_ignored() {
    let mut player = Page::open("#/lesson/raft").model.player;
    let own = player.prose();
    for (lesson, lang) in [("retry", Lang::En), ("raft", Lang::Zh)] {
        assert!(!player.receive_prose(lesson, lang, Some(Prose(prose(lesson, lang)))));
        assert!(own.is_some() && player.prose() == own);
    }
}

#[test]
fn the_first_downloads_autoplay_shows_what_the_whole_player_would() {
    let [mut small, mut whole] = [(); 2].map(|()| Page::open("#/lesson/retry").model.player);
    whole.clock.choose_speed(Some(whole.clock.usual_milli()));
    for frame_ms in (0..200).map(|frame| f64::from(frame) * 50.0) {
        assert_eq!(small.autoplay_frame(frame_ms), whole.frame(frame_ms));
        assert!(small.snapshot.staging == whole.snapshot.staging, "at {frame_ms} ms");
    }
}

#[test]
fn a_question_is_not_asked_again_when_the_same_run_restarts() {
    let mut page = Page::open("#/lesson/raft?card=timeout");
    assert!(page.press("continue, answer 0").snapshot.question.is_some());
    assert!(page.press("restart").snapshot.question.is_none());
    assert_eq!(card(page.press("continue, wait")), "story.timeout");
    assert_eq!(card(page.press("continue, wait")), "story.leader");
}

#[test]
fn a_leader_that_is_crashed_early_takes_the_story_with_it() {
    let mut page = Page::open("#/lesson/raft?card=leader");
    assert_eq!(card(page.press("questions, tray, crash-role, tray")), "story.crash");
    assert_eq!(card(page.press("continue, wait")), "story.reelect");
}

#[test]
fn the_story_causes_no_fault_during_a_task_and_has_its_card_back_afterwards() {
    let mut page = Page::open("#/lesson/raft?card=leader");
    let at_card = page.player().snapshot.digest;
    assert_eq!(page.press("tab tasks").snapshot.status.now, Micros::ZERO, "the task has a fresh run");
    let player = page.press("menu 0, crash, fastest, run, frames 3, continue, frames 6");
    assert!(player.clock.is_running(), "no question has paused it");
    assert!(player.snapshot.staging.scene.nodes.iter().any(|node| node.glance.crowned));
    assert_eq!(player.snapshot.staged_card, None);
    let inputs = Vec::from_iter(player.run.borrow().script().0.into_iter().map(|entry| entry.input));
    assert_eq!(inputs, [Input::node(NodeId(0), NodeFault::Crash)]);
    assert_eq!(page.press("tab story").snapshot.digest, at_card);
    assert_eq!(card(page.player()), "story.leader");
}

#[test]
fn a_clicker_does_not_bring_the_story_into_a_run_that_was_taken_over_at_a_question() {
    let mut page = Page::open("#/lesson/raft?card=timeout");
    let player = page.press("continue, tool k, continue, continue, continue, frames 10");
    assert!(player.is_free() && player.questions.guess().is_some());
}

#[test]
fn after_both_sides_a_clicker_reaches_an_optional_suggestion() {
    let mut page = Page::open("#/lesson/voting?story=three-generals&play=1");
    let view = page.press("present, continue, wait, continue, wait, continue, wait").explanation.playground().unwrap();
    assert!(view.is_settled && view.outcomes.as_ref().unwrap().iter().all(|it| it.is_good == Some(false)));
    let report = page.press("continue, wait").explanation.report().unwrap();
    assert!(report.consequences.iter().any(|it| it.sentence.contains("the traitor G2 reports")));
    page.press("continue");
    assert_eq!(page.model.presenter.slide(), Some(Slide::Closing));
}

#[test]
fn a_clicker_goes_from_one_story_of_a_lecture_to_the_next_and_back() {
    let mut page = Page::open("#/lesson/retry?story=jitter&lecture=lost,jitter");
    let story = |player: &RunPlayer| player.modes.story().unwrap().name();
    let player = page.press("back");
    assert!(story(player) == "lost" && player.modes.playground().is_some());
    assert_eq!(story(page.press("continue, continue, wait, continue, wait, continue")), "jitter");
}

#[test]
fn a_story_says_that_it_is_blocked_when_only_a_later_card_has_an_act() {
    let mut page = Page::open("#/lesson/voting?story=three-generals&card=two-orders");
    page.press("tray, tray-request, step, continue, wait, repair-story, wait");
    assert_eq!(cards::playback_state(page.player()), Way::Stuck(false));
}

#[test]
fn a_replay_keeps_its_end_through_a_jump_to_the_next_event() {
    let end = |presses| Page::open("#/lesson/retry?card=known-key").press(presses).snapshot.status.clone();
    assert_eq!(end("without, next, next, run, wait"), end("without, wait"));
}

#[test]
fn one_press_reaches_the_final_outcome_and_a_second_says_that_it_stays() {
    let mut page = Page::open("#/lesson/raft?play=1");
    let [s1, s2, s3, s5] = [0, 1, 2, 4].map(NodeId);
    let crash = |id| vec![Input::node(id, NodeFault::Crash)];
    for inputs in [crash(s2), crash(s5), vec![Input::Cut(s1, s3), Input::Cut(s3, s1)]] {
        page.command(Command::Inject(inputs));
    }
    assert!(page.press("outcome").outbox.notices().is_empty());
    let view = page.press("wait").explanation.playground().unwrap();
    assert!(view.is_settled && view.outcomes.as_ref().unwrap()[0].words == "S4 takes over", "{view:?}");
    assert!(page.press("outcome").outbox.notices()[0].text.contains("does not change in the next 10 s"));
}

#[test]
fn a_press_on_the_outcome_lets_an_armed_fault_strike_first() {
    let mut page = Page::open("#/lesson/retry?play=1");
    let player = page.press("arm 0 3, suggest 1, outcome, frames 60");
    assert!(player.sandbox.armed_fault().is_none() && player.explanation.playground().unwrap().is_settled);
}
