//! Read-only queries about the position in a story. A *card* is the text for one step of the story. The card shown is
//! normally the last that the run has reached, unless the learner has selected another (`OwnedRun::selected_card`).

use super::RunPlayer;
use super::clock::Target;
use crate::session::{Drive, Without};
use crate::sim::Micros;
use crate::ui::model::cards::{Showing, Way as PlaybackState};
use crate::ui::model::modes::{Mode, STORY_TAB};
use crate::ui::model::story_progress::{Bookmark, Standing, StoryId};

/// The id of the section of prose that introduces a lesson.
pub const INTRODUCTION: &str = "hook";

/// The index of the last card that the run has reached.
pub fn latest(player: &RunPlayer) -> Option<usize> {
    player.snapshot.cards.iter().rposition(|card| card.reached.is_some())
}

pub fn has_reached_last(player: &RunPlayer) -> bool {
    player.snapshot.cards.last().is_none_or(|card| card.reached.is_some())
}

pub fn is_at_summary(player: &RunPlayer) -> bool {
    player.modes.shown().selected_card == Some(player.snapshot.cards.len())
}

/// Whether presenter mode covers the stage with the story's summary.
pub fn has_summary_slide(player: &RunPlayer) -> bool {
    let needs_stage = player.panels.has_inspector() || player.overlays.is_tray_open() || player.clock.is_running();
    player.panels.has_caption() && is_at_summary(player) && !needs_stage
}

/// Whether the story's cards describe this run. Every other kind of run has a text of its own.
fn cards_describe_run(player: &RunPlayer) -> bool {
    let shown = player.modes.shown();
    let is_learners = player.is_free() && shown.is_own() || player.modes.playground().is_some();
    let has_own_text = player.replay_without.is_some() || shown.watched().is_some() || player.note().is_some();
    !(player.modes.is_autoplay() || is_learners || has_own_text)
}

/// Whether the page is a lesson's opening: the stage, which plays by itself, without the timeline and the dock.
pub fn is_opening(player: &RunPlayer) -> bool {
    let has_panel = player.panels.is_presenting() || player.panels.has_inspector() || player.overlays.is_tray_open();
    player.modes.is_autoplay() && player.modes.tab() == STORY_TAB && !player.is_free() && !has_panel
}

/// Whether the page has only the story's own buttons, without the timeline and the rest of the dock.
pub fn hides_controls(player: &RunPlayer) -> bool {
    let (shown, panels) = (player.modes.shown(), &player.panels);
    let follows_story = shown.mode == Mode::Story && player.modes.tab() == STORY_TAB;
    let is_other_run = shown.watched().is_some() || player.note().is_some() || player.explanation.report().is_some();
    follows_story && !(is_other_run || panels.wants_controls() || panels.has_inspector() || panels.is_presenting())
}

/// The index of the card at whose exact step and time the run is paused.
pub fn paused_at(player: &RunPlayer) -> Option<usize> {
    if player.clock.is_running() || !cards_describe_run(player) {
        return None;
    }
    let status = &player.snapshot.status;
    // A new run has already executed all steps at time zero, so it may be a few steps past its first card.
    let is_at_start = status.now == Micros::ZERO && player.modes.shown().interrupted.is_none();
    let is_now = |(step, at): (u32, Micros)| at == status.now && (step == status.step || is_at_start);
    player.snapshot.cards.iter().rposition(|card| card.reached.is_some_and(is_now))
}

/// The index of the card that the run is heading for. `None` if its text could give away the answer to a question.
fn upcoming_card(player: &RunPlayer) -> Option<usize> {
    player.clock.drive().filter(|drive| !drive.asks() && player.snapshot.question.is_none())?.step()
}

/// The index of the card whose sentence numbers are drawn on the stage. `None` while the card's text is hidden.
pub fn on_stage(player: &RunPlayer) -> Option<usize> {
    let is_covered = player.panels.has_inspector() || player.snapshot.violation.is_some();
    let index = if player.clock.drive().is_some() { upcoming_card(player) } else { paused_at(player) }?;
    let is_shown =
        player.modes.tab() == STORY_TAB && player.modes.shown().selected_card.is_none_or(|selected| selected == index);
    (is_shown && !is_covered).then_some(index)
}

/// Which card the text column shows, and how much of it.
pub fn showing(player: &RunPlayer) -> Showing {
    if let Some(replay_without) = &player.replay_without {
        Showing::Without(replay_without.card)
    } else if let Some(index) = player.modes.shown().selected_card {
        if index < player.snapshot.cards.len() { Showing::Turned(index) } else { Showing::Summary }
    } else if let Some(index) = upcoming_card(player) {
        let sentences_shown = player.snapshot.staging.card.as_ref().map_or(0, |card| card.told());
        Showing::Coming(index, sentences_shown)
    } else if player.clock.drive().and_then(Drive::step).is_some() && player.snapshot.question.is_none() {
        Showing::HeldBack
    } else {
        Showing::Latest
    }
}

/// The playback state, which decides what the story's main button does. `Stuck(true)` can be repaired; `Stands` is
/// an ordinary pause.
pub fn playback_state(player: &RunPlayer) -> PlaybackState {
    let shown = player.modes.shown();
    let awaits_answer = player.snapshot.question.as_ref().is_some_and(|question| question.answer.is_none());
    let learner_controls_playback = player.is_free() || shown.is_started_by_run_button;
    let was_played_to_end = learner_controls_playback && player.snapshot.status.next_at.is_none();
    match player.clock.target() {
        _ if player.modes.is_autoplay() => PlaybackState::Alive,
        Some(Target::Drive(drive)) if player.clock.is_running() => PlaybackState::Driven(drive.haste()),
        _ if player.clock.is_running() => PlaybackState::Plays,
        _ if awaits_answer => PlaybackState::Asks(player.questions.is_shown()),
        Some(Target::BlockedCard) => PlaybackState::Stuck(!(player.platform.repairs)(&player.run.borrow()).is_empty()),
        _ if was_played_to_end && shown.selected_card.is_none() => PlaybackState::Played,
        _ => PlaybackState::Stands,
    }
}

/// The id of the section of prose that describes this moment.
pub fn section(player: &RunPlayer) -> Option<String> {
    if let Some(id) = player.modes.shown().watched() {
        return Some(id.to_owned());
    }
    let cards = &player.snapshot.cards;
    if player.modes.is_autoplay() {
        let first_card = cards.first().map(|card| card.id);
        return Some(player.prose.map_or(INTRODUCTION.to_owned(), |prose| prose.introduction(first_card)));
    }
    Some(match showing(player) {
        Showing::HeldBack => return None,
        Showing::Without(card) => format!("without.{card}"),
        Showing::Summary => format!("end.{}", cards.last()?.id),
        Showing::Turned(index) | Showing::Coming(index, _) => format!("story.{}", cards[index].id),
        Showing::Latest => format!("story.{}", cards[latest(player)?].id),
    })
}

/// The *Replay without …* that the current card offers.
pub fn offered_replay_without(player: &RunPlayer) -> Option<&'static Without> {
    let card = player.snapshot.cards[paused_at(player)?].id;
    player.run.borrow().without().iter().find(|offer| offer.card == card)
}

/// The learner's progress in the story. `None` outside a story, before it has begun, and in somebody else's run.
pub fn progress(player: &RunPlayer) -> Option<Standing> {
    let shown = player.modes.shown();
    let index = latest(player).filter(|_| shown.mode == Mode::Story && shown.own)?;
    let story = StoryId::running(player.modes.lesson()?, player.run.borrow().params())?;
    let cards = &player.snapshot.cards;
    let is_finished = is_at_summary(player);
    let bookmark = Bookmark { card: cards[index].id.to_owned(), number: index as u8 + 1, count: cards.len() as u8 };
    // Some stories are at their first card before the learner has done anything.
    let has_begun = index > 0 || player.snapshot.status.step > 0;
    has_begun.then(|| Standing { is_finished, bookmark: (!is_finished).then_some(bookmark), ..Standing::new(story) })
}
