//! *Skip* fast-forwards to a playground's outcome, a task's next change, or an act's next consequence.
//!
//! A task is a list of *conditions*, each of which is met, not met yet, or lost for good.

use super::clock::{Resume, Target};
use super::outbox::NoticeKind;
use super::{RunPlayer, seeking};
use crate::i18n::{Lang, fill};
use crate::session::{Advance, Session, short};
use crate::sim::Micros;
use crate::strings::PlayStrings;
use crate::ui::model::modes::TASKS_TAB;

/// A skip in a task gives up after this many *paces*. A pace is the time the system needs to recover from a fault.
const PACES_MAX: u64 = 12;
/// A skip spreads each pace over at least this many frames, so that the learner sees time pass.
const FRAMES_PER_PACE: u64 = 2;
/// How long a skip may compute in one frame.
const BUDGET_MS: f64 = 24.0;

/// A skip to the next change of a task's conditions.
#[derive(Clone)]
pub struct TaskSkip {
    task: &'static str,
    start_conditions: Vec<Option<bool>>,
    start_step: u32,
    start_at: Micros,
}

impl TaskSkip {
    /// Whether the skip should end because a condition has changed. A task with a single condition shows no partial
    /// progress, so its skip also ends at the next mark on the timeline.
    fn has_arrived(&self, run: &Session) -> bool {
        let steps = self.start_step..run.status().step;
        let is_at_mark = self.start_conditions.len() == 1 && run.marks().iter().any(|mark| steps.contains(&mark.step));
        is_at_mark || conditions(run, self.task) != self.start_conditions
    }
}

/// Whether each condition of a task is met; `None` for one that cannot be met any more.
pub fn conditions(run: &Session, task: &str) -> Vec<Option<bool>> {
    run.conditions(task, Lang::En).iter().map(|it| (!it.is_lost).then_some(it.is_met)).collect()
}

pub fn skip(player: &mut RunPlayer) {
    let horizon = player.explanation.playground().filter(|view| !view.is_settled).and_then(|view| view.horizon);
    let outcome_at = horizon.filter(|at| *at > player.snapshot.status.now);
    let consequence_at = player.explanation.report().and_then(|report| report.next_at);
    let target = outcome_at.map(Target::Time).or_else(|| task_target(player)).or(consequence_at.map(Target::Time));
    if player.snapshot.status.at_limit {
        seeking::explain_standstill(player);
    } else if player.sandbox.armed_fault().is_some() {
        // Play normally, because a skip would miss the message that the armed fault waits for.
        player.clock.run();
    } else if let Some(target) = target {
        if let Target::TaskChange(skip) = &target {
            player.sandbox.push_skip(skip.start_step, skip.start_at);
        }
        player.clock.run_to(target);
    } else {
        seeking::go_to_next_event(player);
        // The learner did not ask for a pause, so their next act ends it.
        if !player.clock.is_running() {
            player.clock.pause(Resume::OnAct);
        }
    }
}

/// The target of a skip in the current task. If the first unmet condition only needs time to pass, this is the time by
/// which all such conditions are met. Otherwise it is the next change of any condition.
fn task_target(player: &RunPlayer) -> Option<Target> {
    let id = player.sandbox.task().filter(|_| player.modes.tab() == TASKS_TAB)?;
    let task = player.snapshot.tasks.iter().find(|task| task.id == id && task.solved.is_none())?.id;
    let run = player.run.borrow();
    let all = run.conditions(task, Lang::En);
    // `met_at` is known only for a condition that needs nothing but time.
    let mut due_times = all.iter().filter(|condition| !condition.is_met).map(|condition| condition.met_at);
    if let Some(first) = due_times.next().flatten() {
        return Some(Target::Time(due_times.flatten().fold(first, Micros::max)));
    }
    let start_conditions = conditions(&run, task);
    let skip = TaskSkip { task, start_conditions, start_step: run.status().step, start_at: run.status().now };
    (!all.is_empty()).then_some(Target::TaskChange(skip))
}

/// Plays one frame of a task's skip. The conditions are read after every step, since one may hold for a single step.
pub fn task_frame(player: &mut RunPlayer, skip: &TaskSkip) {
    let is_out_of_time = player.platform.budget(BUDGET_MS);
    let pace_us = player.run.borrow().pace().0;
    let frame_end = player.run.borrow().status().now + Micros(pace_us / FRAMES_PER_PACE);
    while !skip.has_arrived(&player.run.borrow()) {
        let status = player.run.borrow().status();
        let give_up_at = skip.start_at + Micros(pace_us * PACES_MAX);
        let Some(next_at) = status.next_at.filter(|at| *at <= give_up_at) else {
            player.outbox.notify(NoticeKind::Info, &nothing_changed(status.now - skip.start_at, player.lang));
            break;
        };
        if status.now >= frame_end || is_out_of_time() {
            return;
        }
        let steps_max = 1;
        let ended = player.run.borrow_mut().advance(next_at, steps_max);
        match ended {
            Advance::Question => player.questions.make_optional(&mut player.run.borrow_mut()),
            Advance::Violation | Advance::Limit => return player.stop(ended),
            _ => {}
        }
    }
    player.clock.pause(Resume::OnAct);
}

fn nothing_changed(skipped: Micros, lang: Lang) -> String {
    let strings = PlayStrings::of(lang);
    let pattern = if skipped == Micros::ZERO { strings.no_change_due } else { strings.no_change };
    fill(pattern, &[&short(Micros::from_ms(skipped.as_ms().max(1)))])
}
