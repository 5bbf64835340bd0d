//! Commands in a playground. Its run has two *sides*: with the protocol's safeguard, and without it.
//! Pressing a suggestion plans acts, which the kit's `Player` performs when their time comes.

use super::clock::{Resume, Target};
use super::outbox::{Focus, NoticeKind};
use super::{RunPlayer, switching};
use crate::i18n::fill;
use crate::session::short;
use crate::sim::Micros;
use crate::strings::PlayStrings;
use crate::ui::model::modes::Event;
use kit::session::playground::{OutcomesAhead, Tick};

pub const WITH_SAFEGUARD: usize = 0;
pub const WITHOUT_SAFEGUARD: usize = 1;

/// What the forward button of a presenter's remote (the *clicker*) does in a playground. The steps come in this order.
#[derive(Copy, Clone)]
pub enum ClickerStep {
    Suggestion(usize),
    /// Skips to the time at which the outcomes are known.
    Outcome(Micros),
    OtherSide,
    /// A suggestion that shows the safeguard's limits, so it is pressed on the side with the safeguard.
    OptionalSuggestion(usize),
    Leave,
}

/// The clicker's next step, or `None` outside a playground.
pub fn next_clicker_step(player: &RunPlayer) -> Option<ClickerStep> {
    let view = player.explanation.playground()?;
    let settles_at = match view.ahead {
        Some(OutcomesAhead::Settle { at, .. }) => Some(at),
        Some(OutcomesAhead::KeepChanging(_)) => view.horizon.filter(|at| *at > player.snapshot.status.now),
        None => view.horizon,
    };
    let outcome_at = match player.modes.playground()?.is_under_way() {
        true => view.horizon,
        false => settles_at.filter(|_| !view.is_settled),
    };
    let is_new = |index: &usize| !player.sandbox.has_clicked(*index);
    let open = view.suggestions.iter().enumerate().filter(|(_, it)| it.is_possible && !it.is_done && !it.starts_over);
    let optional = open.map(|(index, _)| index).find(is_new);
    Some(match (view.next.filter(is_new), outcome_at) {
        (Some(index), _) => ClickerStep::Suggestion(index),
        (None, Some(at)) => ClickerStep::Outcome(at),
        _ if view.side == WITH_SAFEGUARD && !player.sandbox.has_compared_sides() => ClickerStep::OtherSide,
        _ => optional.map_or(ClickerStep::Leave, ClickerStep::OptionalSuggestion),
    })
}

/// Opens the playground at its start.
pub(super) fn open(player: &mut RunPlayer) {
    player.panels.show_inspector(false);
    switching::switch(player, Event::Playground);
    player.outbox.focus(Focus::NextSuggestion);
}

/// Deselects the tool and switches to reading speed, for a playground that has just been shown.
pub(super) fn enter(player: &mut RunPlayer) {
    player.sandbox.put_tool_down();
    player.clock.choose_speed(None);
    play_plans_or_wait(player);
}

/// Plays if a suggestion is unfinished, or else waits for the learner's next act.
pub(super) fn play_plans_or_wait(player: &mut RunPlayer) {
    if player.modes.playground().is_some_and(|playground| playground.is_under_way()) {
        player.clock.run();
    } else {
        player.clock.pause(Resume::OnAct);
    }
}

/// Prepares for a suggestion or a change of sides: closes menus and the banner, and clears the clock's target. A
/// playground that was opened from a shared link becomes the learner's own run.
fn take_control(player: &mut RunPlayer) {
    if let Some(playground) = player.modes.playground() {
        player.modes.own_from(playground.first_step());
    }
    player.origin.close_banner();
    player.overlays.close();
    player.clock.clear_target();
    player.outbox.withdraw_return_offer();
}

pub(super) fn press_suggestion(player: &mut RunPlayer, index: usize) {
    let suggestion = player.explanation.playground().and_then(|view| view.suggestions.get(index));
    if !suggestion.is_some_and(|suggestion| suggestion.is_possible) {
        return;
    }
    take_control(player);
    let result = player.modes.playground_mut().map(|playground| playground.press(&mut player.run.borrow_mut(), index));
    if result == Some(Tick::Refused) {
        player.outbox.notify(NoticeKind::Info, PlayStrings::of(player.lang).not_possible);
    }
    if !player.clock.is_running() {
        play_plans_or_wait(player);
    }
    player.outbox.focus(Focus::AwayFromSuggestion);
}

/// Switches to `side` and replays the acts so far on it. Does nothing if that side is already shown.
pub(super) fn show_side(player: &mut RunPlayer, side: usize) {
    let is_other = player.explanation.playground().is_some_and(|view| view.side != side);
    let Some(playground) = player.modes.playground_mut().filter(|_| is_other) else { return };
    playground.switch(&mut player.run.borrow_mut());
    take_control(player);
    switching::on_run_changed(player);
    player.sandbox.put_tool_down();
    play_plans_or_wait(player);
}

/// Begins the way to the final outcomes. The run plays as usual until it is known where those lie.
pub(super) fn go_to_outcome(player: &mut RunPlayer) {
    player.seeks_outcome = true;
    // The button goes away with "so far".
    player.outbox.focus(Focus::Outcome);
    seek_outcome(player);
    if player.seeks_outcome {
        player.clock.run();
    }
}

/// Skips to where the outcomes settle, once no armed fault can change that. Says so if they are final as they are, or
/// never settle.
pub(super) fn seek_outcome(player: &mut RunPlayer) {
    let is_ready = player.seeks_outcome && player.sandbox.armed_fault().is_none();
    let Some(view) = player.explanation.playground().filter(|it| is_ready && it.awaited.is_none()) else { return };
    let (now, strings) = (player.snapshot.status.now, PlayStrings::of(player.lang));
    let remark = |pattern, span| Some(fill(pattern, &[&short(span)]));
    let (target, remark) = match view.ahead {
        Some(OutcomesAhead::Settle { at, unchanged_for }) => {
            (at, unchanged_for.and_then(|span| remark(strings.outcome_stays, span)))
        }
        // Far enough for the account to show what keeps happening.
        Some(OutcomesAhead::KeepChanging(span)) => (now + Micros(span.0 / 2), remark(strings.outcome_varies, span)),
        None => return,
    };
    player.seeks_outcome = false;
    if let Some(remark) = remark {
        player.outbox.notify(NoticeKind::Info, &remark);
    }
    if target > now {
        player.clock.run_to(Target::Time(target));
    }
}

/// The time of the next planned act, or of the suggestion's end.
pub(super) fn planned_at(player: &RunPlayer) -> Option<Micros> {
    player.modes.playground()?.next_at(&player.run.borrow())
}

/// Performs a planned act that is due. At a suggestion's end the run pauses, unless the learner's own act has
/// consequences still to come.
pub(super) fn perform_planned_act(player: &mut RunPlayer) {
    let result = player.modes.playground_mut().map(|playground| playground.tick(&mut player.run.borrow_mut()));
    if result == Some(Tick::Refused) {
        player.outbox.notify(NoticeKind::Info, PlayStrings::of(player.lang).not_possible);
    } else if result == Some(Tick::Rests) {
        player.clock.end_skip();
        let has_more_consequences = player.explanation.report().is_some_and(|report| report.next_at.is_some());
        let view = player.explanation.playground();
        let keeps_playing = view.is_some_and(|view| view.has_own_acts && (has_more_consequences || !view.is_settled));
        if !keeps_playing {
            play_plans_or_wait(player);
        }
    }
}
