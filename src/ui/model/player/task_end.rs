//! Stops the run at the step that solves the current task, and notes what has happened there.

use super::{RunPlayer, seeking};
use crate::checks::Verdict;
use crate::i18n::{Lang, fill};
use crate::session::Session;
use crate::ui::model::modes::TASKS_TAB;
use kit::board::plain_text;
use std::rc::Rc;

/// What solved a task, as lines in each of [`Lang::ALL`]. They are empty if the run was not seen at that step.
pub type TaskEnd = [Vec<String>; 2];

/// The current task and the step that solves it, while the tab *Tasks* shows them.
pub fn solved(player: &RunPlayer) -> Option<(&'static str, u32)> {
    let id = player.sandbox.task().filter(|_| player.modes.tab() == TASKS_TAB)?;
    let task = player.snapshot.tasks.iter().find(|task| task.id == id)?;
    Some((task.id, task.solved?))
}

/// Returns whether it has stopped the run, after which the snapshot is stale.
pub fn notice(player: &mut RunPlayer) -> bool {
    let Some((task, step)) = solved(player) else {
        player.snapshot.task_end = None;
        return false;
    };
    if player.snapshot.task_end.is_some() {
        return false;
    }
    // A frame can take several steps, and the evidence may last for only one.
    let was_running = player.clock.is_running();
    if was_running {
        let mut run = seeking::pause_for_seek(player);
        let has_later_acts = run.script().0.last().is_some_and(|act| act.step >= step);
        run.seek(step);
        if !has_later_acts {
            let now = run.status().now;
            run.take_back(step, now);
        }
    }
    let run = player.run.clone();
    let run = &**run.borrow();
    let is_there = run.status().step == step;
    player.snapshot.task_end =
        Some(Rc::new(Lang::ALL.map(|lang| if is_there { evidence(run, task, lang) } else { Vec::new() })));
    if let Some((title, _)) = player.prose.and_then(|prose| prose.get(&format!("task.{task}"))).filter(|_| is_there) {
        let mut words = fill(player.strings().actions().task_solved_now, &[title]);
        if let Some((_, html)) = player.prose.and_then(|prose| prose.get(&format!("solved.{task}"))) {
            words = words + player.lang.pick(". ", "。") + &plain_text(html);
        }
        player.outbox.announce(&words);
    }
    was_running
}

/// The violation of this step, or else the task's conditions.
fn evidence(run: &Session, task: &str, lang: Lang) -> Vec<String> {
    match run.just_broken().map(|property| property.verdict) {
        Some(Verdict::Violated(_, text)) => vec![text.get(lang).to_owned()],
        _ => run.conditions(task, lang).into_iter().map(|condition| condition.words).collect(),
    }
}
