//! Recomputes the snapshot and the `ActExplanation` after a command or a frame.
//!
//! The snapshot is what the views draw, and its [`Staging`] is the contents of the stage. An *interruption* is a
//! question or a violation that pauses the run. A *drive* is the playback towards the next card.

use super::outbox::Effect;
use super::overlays::Overlay;
use super::snapshot::set_if_changed;
use super::violation::FailedProperty;
use super::{PageKind, RunPlayer, announcer, cards, playground, switching, task_end};
use crate::session::{Drive, Session, short};
use crate::sim::{Input, MessageFault};
use crate::ui::model::focus::{after_card, before_card, keep_actors};
use crate::ui::model::modes::{Authorship, Mode, PLAY_TAB, STORY_TAB};
use crate::ui::model::prose::QuestionProse;
use crate::ui::model::stage_tool::DELAY;
use kit::board::Staging;
use kit::session::{TableView, in_flight, remedies};
use std::cell::LazyCell;
use std::rc::Rc;

/// How long the search for an act's consequences may compute at a time: half a frame.
const SEARCH_BUDGET_MS: f64 = 8.0;

impl RunPlayer {
    /// Recomputes `snapshot` and `explanation`, which are stale once the run has changed. Commands end with this. Call
    /// it mid-command only between changing the run and reading either, as `cards::*` and `situation` do.
    pub fn refresh(&mut self) {
        refresh_panels(self);
        if task_end::notice(self) {
            refresh_panels(self);
        }
        refresh_interruptions(self);
        self.refresh_stage();
        refresh_explanation(self);
        playground::seek_outcome(self);
        refresh_marks(self);
        announcer::announce(self);
        // Query the causes again if they have no text, which happens until the code that describes events has loaded.
        if let Some(event) = self.panels.causes().last().filter(|event| event.words.is_empty()) {
            self.panels.show_causes(self.run.borrow().why(event.id, self.lang));
        }
    }

    /// A reduced [`Self::refresh`] that keeps the first download small. Autoplay has no cards, questions or acts.
    pub fn refresh_autoplay(&mut self) {
        refresh_panels(self);
        self.refresh_autoplay_stage();
    }

    pub(super) fn refresh_autoplay_stage(&mut self) {
        let run = self.run.borrow();
        self.snapshot.status = run.status();
        let mut staging = run.staging(self.clock.linger(run.status().now), None, self.lang);
        staging.is_opening = true;
        self.snapshot.set_staging(staging);
    }

    pub(super) fn refresh_stage(&mut self) {
        self.snapshot.status = self.run.borrow().status();
        self.snapshot.staged_card = cards::on_stage(self);
        let run = self.run.clone();
        let run = &**run.borrow();
        let mut staging = staging(self, run);
        // The messages in flight are listed whenever the learner is in control.
        staging.has_list = authorship(self).is_some();
        let rows = if staging.has_list { in_flight(run, self.lang) } else { Vec::new() };
        set_if_changed(&mut self.snapshot.in_flight, rows);
        let may_have_table = self.is_free() && self.page == PageKind::Lesson && !self.panels.is_presenting();
        self.snapshot.node_table =
            may_have_table.then(|| TableView::read(run, &mut staging, self.lang)).flatten().map(Rc::new);
        self.overlays.forget_stale_messages(self.run_id(), &staging.scene);
        if *self.snapshot.staging != staging {
            self.snapshot.set_staging(staging);
        }
    }

    /// Spends one time budget on computing a playground's comparison run and the last act's consequences. Returns
    /// whether both are complete. If not, it emits `Effect::ComputeExplanationSoon` to be called again.
    pub fn compute_explanation(&mut self) -> bool {
        let run = self.run.borrow();
        let is_out_of_time = self.platform.budget(SEARCH_BUDGET_MS);
        let is_comparison_done =
            self.modes.playground_mut().is_none_or(|playground| playground.work(&run, &is_out_of_time));
        let is_complete = is_comparison_done && self.explanation.find_consequences(&run, &is_out_of_time);
        if !is_complete {
            self.outbox.emit(Effect::ComputeExplanationSoon);
        }
        is_complete
    }
}

fn refresh_panels(RunPlayer { snapshot, run, modes, course, clock, .. }: &mut RunPlayer) {
    snapshot.read_panels(&run.borrow(), modes.shown(), course.as_deref(), clock.is_running());
}

/// Finds the question or the violation at which the run is paused.
fn refresh_interruptions(player: &mut RunPlayer) {
    // Free play does not stop for a question. It offers it as an optional guess.
    if player.is_free() && (!player.questions.is_shown() || player.modes.playground().is_some()) {
        player.questions.make_optional(&mut player.run.borrow_mut());
    }
    let mut run = player.run.borrow_mut();
    let asks = player.questions.are_enabled() && !player.modes.is_autoplay();
    player.snapshot.question = run.prediction().filter(|_| asks);
    if player.snapshot.question.is_none() {
        player.questions.show(false);
    }
    player.snapshot.violation = violation(player, &run);
}

fn violation(player: &RunPlayer, run: &Session) -> Option<FailedProperty> {
    // The task's own card tells of a violation that solves it.
    let solves_task = task_end::solved(player).is_some_and(|(_, step)| step == run.status().step);
    if player.clock.is_running() || !player.stops_at_violations || solves_task {
        return None;
    }
    let node_of = |record| run.why(record, player.lang).last()?.node;
    match run.just_broken().filter(|_| switching::pauses_at_violations(player)) {
        Some(property) => FailedProperty::violated(&property, &player.snapshot.names, node_of, player.lang),
        None => FailedProperty::overdue(&player.origin.overdue_property(run)?, run, player.lang),
    }
}

/// Builds the stage's contents, highlighting the nodes that the current card or question is about.
fn staging(player: &RunPlayer, run: &Session) -> Staging {
    let RunPlayer { snapshot, clock, overlays, modes, lang, .. } = player;
    let linger = clock.linger(snapshot.status.now);
    let is_after_card = cards::is_at_summary(player) || snapshot.question.is_some();
    let hidden_card = clock.drive().and_then(Drive::step).filter(|_| !player.is_free());
    let mut staging = match snapshot.staged_card {
        Some(index) => run.staging(linger, Some(run.card(index, *lang)), *lang),
        None if is_after_card && modes.shown().mode == Mode::Story => after_card(run, linger, *lang),
        None => run.staging(linger, hidden_card.map(|index| before_card(run, index, *lang)), *lang),
    };
    let section = match snapshot.staged_card {
        Some(index) => snapshot.cards.get(index).map(|card| format!("story.{}", card.id)),
        None => snapshot.question.as_ref().map(|question| format!("predict.{}", question.id)),
    };
    if let Some((_, html)) = section.and_then(|id| player.prose?.get(&id)) {
        // Keep the nodes in view that the text names. Of a question, only the part before the answer counts.
        staging.show_named(QuestionProse::parse(html).question);
    }
    if clock.drive().is_some() {
        keep_actors(&mut staging, &snapshot.staging);
    }
    if player.has_large_logs() {
        staging.make_way_for_logs();
    }
    if !player.is_free() && (player.replay_without.is_some() || clock.drive().is_some()) {
        // Phones hide uninvolved nodes only if the staging has a card, so add an empty one if necessary.
        staging.card.get_or_insert_default();
    }
    // Messages can be caught while the tray is open, or a tool for messages is selected.
    staging.is_catching = overlays.is_tray_open() || player.tool().fault().is_some();
    let needs_all_nodes = overlays.is_tray_open() || !matches!(overlays.current(), None | Some(Overlay::Menu(_)));
    staging.is_opening = modes.is_autoplay() && !needs_all_nodes;
    label_delays(run, &mut staging);
    staging
}

/// Labels each delayed message with the sum of its delays.
fn label_delays(run: &Session, staging: &mut Staging) {
    let script = LazyCell::new(|| run.script().0);
    // Reading the script is slow, so skip the messages that cannot have been delayed.
    let maybe_delayed = staging.scene.messages.iter().filter(|message| {
        let was_rescheduled_midway = message.leg.from_ppm > 0;
        was_rescheduled_midway || message.leg.whole() >= DELAY
    });
    for message in maybe_delayed {
        let delays = script.iter().filter_map(|entry| match entry.input {
            Input::Message(id, MessageFault::Delay(by)) if id == message.id => Some(by),
            _ => None,
        });
        staging.delayed.extend(delays.reduce(|sum, by| sum + by).map(|sum| (message.id, format!("+{}", short(sum)))));
    }
}

/// Which acts the page explains; `None` unless the learner is in control. In a story that holds after an act, until the
/// run pauses at a card, which explains it better.
fn authorship(player: &RunPlayer) -> Option<Authorship> {
    let shown = player.modes.shown();
    let first_act_step = shown.interrupted.filter(|_| cards::paused_at(player).is_none());
    if player.is_free() { Some(shown.authorship) } else { first_act_step.map(Authorship::since) }
}

fn refresh_explanation(player: &mut RunPlayer) {
    let run = player.run.clone();
    let run = &**run.borrow();
    let authorship = authorship(player);
    player.explanation.select_act(run, authorship, player.modes.playground_mut(), player.lang);
    player.compute_explanation();
    player.explanation.update_contents(run, player.modes.playground(), player.lang);
    let last = player.explanation.chapters().last().and_then(|chapter| chapter.lines.last());
    let reveals_answer = last.is_some_and(|last| player.questions.is_guess_spoiled_by(last.at));
    if reveals_answer && !(player.platform.is_guess_unfolded)() {
        player.questions.drop_guess();
    }
}

fn refresh_marks(player: &mut RunPlayer) {
    let staging = &player.snapshot.staging;
    let explanation_tab = if player.is_free() { PLAY_TAB } else { STORY_TAB };
    let is_in_column = player.modes.tab() == explanation_tab && !player.panels.has_inspector();
    let is_visible = (is_in_column || player.panels.is_presenting()) && player.note().is_none();
    let offers_repairs = player.is_free() && !player.is_guided();
    let mut repairs = if offers_repairs { remedies(&player.run.borrow(), staging, player.lang) } else { Vec::new() };
    // Do not offer to repair faults that belong to the playground's set-up.
    repairs.retain(|repair| !player.modes.playground().is_some_and(|playground| playground.undoes_start(repair)));
    let armed = player.sandbox.armed_fault().filter(|_| player.is_free());
    player.explanation.update_marks(&staging.scene, is_visible, repairs, armed, player.lang);
}
