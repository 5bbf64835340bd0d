//! Commands in a story: going from card to card, answering its questions, and *Replay without …*.

use super::clock::{Resume, Target};
use super::outbox::Focus;
use super::questions::NO_OPTION;
use super::{RunPlayer, cards, seeking, switching};
use crate::i18n::Text;
use crate::session::Drive;
use crate::sim::{Micros, NodeId};
use crate::ui::model::modes::Event;

/// *Replay without …*: the story's faults, played on a system that lacks a safeguard.
pub struct ReplayWithout {
    /// The id of the card that offered the replay.
    pub card: &'static str,
    pub story_outcome: Text,
    pub replay_outcome: Text,
    pub ends_at: Micros,
}

/// Plays to the story's next card, or shows the summary after the last.
pub fn play_to_next_card(player: &mut RunPlayer) {
    player.overlays.show_tray(false);
    switching::end_replay_without(player);
    if player.snapshot.question.is_some() {
        // The question has the focus, and is about to disappear.
        player.outbox.focus(Focus::ContinueOrRunButton);
    }
    player.outbox.withdraw_return_offer();
    player.modes.step(Event::Continue);
    player.modes.select_card(None);
    player.run.borrow_mut().pass_question();
    let run = player.run.borrow();
    // Resume an unfinished `Drive`, because a new one would inject the same faults again.
    if player.clock.drive().is_some_and(|drive| !drive.is_to_event() && !drive.is_there(&run)) {
        player.clock.run();
    } else if let Some(drive) = Drive::begin(&run) {
        player.clock.run_to(Target::Drive(drive));
    } else {
        player.clock.end_drive();
        let summary_index = player.snapshot.cards.len();
        player.modes.select_card(Some(summary_index));
        player.outbox.focus(Focus::StorySummary);
    }
}

/// The run's step at the card that *Back* leads to.
pub fn previous_card_step(player: &RunPlayer) -> Option<u32> {
    let mut steps = player.snapshot.cards.iter().filter_map(|card| card.reached).map(|(step, _)| step);
    let latest = steps.next_back();
    let has_left_latest = cards::is_at_summary(player) || player.clock.drive().is_some() || player.questions.is_shown();
    if has_left_latest { latest } else { steps.next_back() }
}

/// Goes to a card that the run reached at this step.
pub fn go_to_card(player: &mut RunPlayer, step: u32) {
    player.modes.resume_story();
    if player.modes.is_autoplay() {
        switching::take_over(player);
    }
    seeking::pause_for_seek(player).seek(step);
    player.questions.show(false);
}

/// Shows the pending question instead of the story's card.
pub fn show_question(player: &mut RunPlayer) {
    player.questions.show(true);
    player.panels.show_inspector(false);
    player.outbox.focus(Focus::Question);
}

/// Answers the pending question, or else the optional question of free play. An invalid `option` is ignored.
pub fn answer(player: &mut RunPlayer, option: usize) {
    let is_accepted = match &player.snapshot.question {
        Some(question) => question.answer.is_none() && (option == NO_OPTION || option < question.options.len()),
        None => player.questions.answer_guess(option),
    };
    if !is_accepted {
        return;
    }
    player.outbox.focus(Focus::ButtonAfterAnswer);
    if player.snapshot.question.is_some() {
        player.clock.pause(Resume::Manually);
        player.modes.select_card(None);
        player.run.borrow_mut().answer(option);
        player.questions.show(true);
        player.outbox.focus(Focus::Answer);
    }
}

/// The open question's option that names this node. "Which server?" can be answered by pressing the server.
pub fn option_naming(player: &RunPlayer, node: NodeId) -> Option<usize> {
    let question = player.snapshot.question.as_ref().filter(|it| player.questions.is_shown() && it.answer.is_none())?;
    let (_, name) = player.snapshot.names.get(node.index())?;
    question.options.iter().position(|option| option.get(player.lang) == name)
}

/// Starts the *Replay without …* that the current card offers. It begins at the time of the previous card.
pub fn start_replay_without(player: &mut RunPlayer) {
    let Some((offer, lesson)) = cards::offered_replay_without(player).zip(player.modes.lesson()) else { return };
    let Ok([story, mut replay]) = offer.both(&player.run.borrow(), lesson.open) else { return };
    let end = replay.status();
    player.replay_without = Some(ReplayWithout {
        card: offer.card,
        story_outcome: kit::bilingual(|lang| story.outcome(offer.card, lang)),
        replay_outcome: kit::bilingual(|lang| replay.outcome(offer.card, lang)),
        ends_at: end.now,
    });
    let card_before = player.snapshot.cards.iter().filter_map(|card| card.reached).nth_back(1);
    replay.seek_time(card_before.map_or(Micros::ZERO, |(_, at)| at));
    player.modes.step(Event::ReplayWithout(replay));
    switching::on_run_changed(player);
    player.outbox.focus(Focus::ContinueButton);
    player.replay_to(end.step, end.now, None);
}
