//! Seeded random presses through stories, playgrounds, tasks and lectures. A failure is shrunk to a short sequence.
//!
//! An *armed* fault waits for the next message on a link. A *clicker* is the remote with which a lecturer presses
//! *Continue*. `command_of` in the parent module defines the names of the presses.

use super::{Page, message_name};
use crate::i18n::Lang;
use crate::session::script::Entry;
use crate::sim::{MessageId, Micros};
use crate::ui::model::cards::Way;
use crate::ui::model::command::ArmedFault;
use crate::ui::model::onward::Slide;
use crate::ui::model::player::RunId;
use crate::ui::model::player::clock::Resume;
use crate::ui::model::player::overlays::TrayChoice;
use crate::ui::model::player::{RunPlayer, cards};
use kit::board::Ending;
use proptest::prelude::*;
use proptest::test_runner::{RngSeed, TestRunner};
use std::collections::BTreeSet;
use std::rc::Rc;

/// An entry with commas is pressed as a whole, so that states which take several presses are reached often.
#[rustfmt::skip]
const PRESSES: &[&str] = &[
    "continue", "continue, continue", "back", "space", "run", "step", "step-back", "next", "skip", "frames 3", "frames 30",
    "tab story", "tab play", "tab tasks", "tab more", "card 1", "without", "answer 0", "questions", "stops",
    "menu 0", "menu 1, crash", "link 0 1", "close", "tool k", "tool x", "tool r", "request", "repair", "partition",
    "tray", "tray, tray-request, step, first-message", "first-message", "drop", "crash-role",
    "undo", "start-again", "new-seed", "return", "branch 0", "suggest 0", "suggest 1", "side", "present", "inside", "why", "arm 0 1",
];

/// Presses that make several acts, go back, and act or arm a fault there.
#[rustfmt::skip]
const REWINDING_PRESSES: &[&str] = &[
    "request, frames 60", "request, frames 60, request, frames 60", "request, step", "step-back, step-back, step-back", "seek 0", "seek 4", "end",
    "skip, frames 9", "skip, frames 9, undo", "undo", "branch 0", "branch 0, end, undo", "branch 1",
    "arm 3 0", "arm 3 0, seek 0, run, frames 60", "fastest", "run, frames 60", "next, frames 9", "step, step, step",
];

/// No lecture here takes half as many presses of a clicker.
const CLICKS_MAX: usize = 200;

fn assert_invariants(player: &RunPlayer) {
    let status = player.run.borrow().status();
    assert!(Rc::ptr_eq(&player.run, &player.modes.shown_run()), "the stage has the run that `Modes` shows");
    if player.clock.is_running() {
        assert_eq!(player.pause_reason(), None);
    } else {
        assert_eq!(player.snapshot.status, status, "a paused page shows its run's moment");
        assert_eq!(player.snapshot.digest, Some(player.run.borrow().digest()));
        assert!(!player.is_free() || status.in_past || player.pause_reason().is_some(), "a pause has its reason");
    }
    if let Some(TrayChoice::Messages(ids, name)) = player.overlays.tray_choice() {
        assert_eq!(message_name(player, ids[0]).as_ref(), Some(name), "the tray acts on the message that it names");
    }
    assert_eq!(player.explanation.playground().is_some(), player.modes.playground().is_some());
    assert!(player.snapshot.question.is_some() || !player.questions.is_shown());
}

/// The run, before a press.
struct Before {
    run_id: RunId,
    step: u32,
    acts: Vec<Entry>,
    armed: Option<ArmedFault>,
}

impl Before {
    fn of(player: &RunPlayer) -> Self {
        let run = player.run.borrow();
        Self {
            run_id: player.run_id(),
            step: run.status().step,
            acts: run.script().0,
            armed: player.sandbox.armed_fault(),
        }
    }

    /// One press may make several acts, but at one time. A playground's suggestion spreads its acts out.
    fn assert_one_act_undone(&self, player: &RunPlayer) {
        let kept = player.run.borrow().script().0;
        let lost = Vec::from_iter(self.acts.iter().filter(|act| !kept.contains(act)));
        let is_one = lost.iter().all(|act| act.at == lost[0].at);
        assert!(is_one || player.modes.playground().is_some(), "Undo discards one act at most: {lost:?}");
    }

    /// If a fault is still armed after a press, no message on its link may have been both sent and delivered
    /// meanwhile. This replays the steps of the press on a copy of the run.
    fn assert_no_message_escaped(&self, player: &RunPlayer) {
        let is_armed =
            |fault: &ArmedFault| player.run_id() == self.run_id && player.sandbox.armed_fault() == Some(*fault);
        let Some(ArmedFault { from, to, is_one_way: false, .. }) = self.armed.filter(is_armed) else { return };
        let mut run = Box::new(player.run.borrow().fork());
        let mut in_flight = |step: u32| {
            run.seek(step);
            let ids = run.scene(Micros::ZERO, Lang::En).messages.into_iter();
            BTreeSet::from_iter(
                ids.filter(|it| [(from, to), (to, from)].contains(&(it.from, it.to)) && it.lost.is_none())
                    .map(|it| it.id),
            )
        };
        let step_now = player.run.borrow().status().step;
        let in_flight_at_either_end = &in_flight(self.step) | &in_flight(step_now);
        let in_flight_meanwhile = BTreeSet::from_iter((self.step..step_now).flat_map(in_flight));
        let is_delivered = |id: &&MessageId| was_delivered(player, **id);
        assert_eq!(
            in_flight_meanwhile.difference(&in_flight_at_either_end).find(is_delivered),
            None,
            "no message passes an armed fault"
        );
    }
}

fn was_delivered(player: &RunPlayer, id: MessageId) -> bool {
    player.run.borrow().trail(id, Lang::En).is_some_and(|trail| !matches!(trail.ending, Ending::Lost(..)))
}

/// Opens an address and makes random presses, many times. `finish` gets each page afterwards.
fn press_at_random(address: &str, presses: &'static [&str], finish: fn(Page)) {
    let cases = testkit::seeds::seeds(400) as u32;
    let config = ProptestConfig { cases, failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..Default::default() };
    let sequences = prop::collection::vec(prop::sample::select(presses), 1..30);
    let result = TestRunner::new(config).run(&sequences, |sequence| {
        let mut page = Page::open(address);
        for press in sequence.iter().flat_map(|presses| presses.split(", ")) {
            let before = Before::of(page.player());
            page.try_press(press);
            match press.split(' ').next() {
                Some("undo") => before.assert_one_act_undone(page.player()),
                Some("frames" | "step" | "next" | "skip") => before.assert_no_message_escaped(page.player()),
                _ => {}
            }
            assert_invariants(page.player());
            let has_message = matches!(page.player().overlays.tray_choice(), Some(TrayChoice::Messages(..)));
            assert!(page.player().run_id() == before.run_id || !has_message, "no chosen message outlives its run");
        }
        finish(page);
        Ok(())
    });
    result.unwrap_or_else(|failure| panic!("{address}: {failure}"));
}

/// Whatever came before, the tray stops time, and closing it does not leave the clock waiting for the tray.
fn open_and_close_tray(mut page: Page) {
    if page.player().overlays.is_tray_open() {
        page.press("tray");
    }
    assert!(!page.press("tray").clock.is_running());
    assert!(!page.press("tray").clock.resumes(Resume::OnTrayClose));
}

/// The clicker alone reaches the last slide. Only if a fault blocks the story does the lecturer need a button.
fn click_to_the_end(mut page: Page) {
    if !page.player().panels.is_presenting() {
        page.press("present");
    }
    for _ in 0..CLICKS_MAX {
        if page.model.presenter.slide() == Some(Slide::Closing) {
            return;
        }
        assert_invariants(page.press(match cards::playback_state(page.player()) {
            // The flag says whether the fault that blocks the story can be repaired.
            Way::Stuck(true) => "repair-story",
            Way::Stuck(false) => "restart",
            _ => "continue, frames 2",
        }));
    }
    panic!(
        "the clicker does not reach the end, but {:?} at {:?}",
        cards::playback_state(page.player()),
        page.player().snapshot.status
    );
}

#[test]
fn in_stories() {
    for address in ["#/lesson/raft", "#/lesson/retry?card=known-key", "#/lesson/raft?show=variant.vote-not-persisted"] {
        press_at_random(address, PRESSES, open_and_close_tray);
    }
}

#[test]
fn in_playgrounds() {
    for address in ["#/lesson/paxos?play=1", "#/lesson/retry?play=1"] {
        press_at_random(address, PRESSES, open_and_close_tray);
    }
}

#[test]
fn in_tasks() {
    for address in ["#/lesson/pbft?task=views", "#/lesson/raft?task=two-terms"] {
        press_at_random(address, PRESSES, open_and_close_tray);
    }
}

#[test]
fn in_lectures() {
    for address in
        ["#/lesson/retry?story=lost&lecture=lost", "#/lesson/voting?story=three-generals&lecture=three-generals"]
    {
        press_at_random(address, PRESSES, click_to_the_end);
    }
}

#[test]
fn with_rewinds_and_branches() {
    press_at_random("#/lesson/retry?task=charged-twice", REWINDING_PRESSES, open_and_close_tray);
}
