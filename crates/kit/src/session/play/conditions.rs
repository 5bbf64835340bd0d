//! What the page asks of a run about its tasks, its links and its notes.

use crate::scene::decimal;
use crate::session::lesson::declarations::{StatedTask, TaskCondition};
use crate::session::lesson::rows::Rank;
use crate::session::run::session::Session;
use crate::session::view::fault_labels::short;
use engine::checks::Kind;
use engine::i18n::{Lang, say};
use engine::sim::{LinkSettings, Micros, NodeId, RecordId};

impl Session {
    /// The teacher-defined task that an input of the run carries, if any. It is judged anew at each call.
    pub fn stated_task(&self) -> Option<StatedTask> {
        let read = self.stated_task_reader()?;
        self.script().before(self.status().step).0.iter().find_map(|act| read(&act.input, act.step + 1))
    }

    /// How the link from one node to another treats messages now.
    pub fn link_settings(&self, from: NodeId, to: NodeId) -> LinkSettings {
        self.state.world.network().settings(from, to)
    }

    /// The rank of the note that a record holds.
    pub fn rank(&self, note: RecordId) -> Option<Rank> {
        Some(self.state.world.note_row(self.trace(), note, Lang::En)?.rank)
    }

    /// The conditions of a task as they stand; none unless the run has the task's settings.
    pub fn conditions(&self, task: &str, lang: Lang) -> Vec<TaskCondition> {
        // A run has goals only for the tasks whose settings it `fits`.
        let nth = self.tasks().iter().filter(|task| task.fits).position(|view| view.id == task);
        let Some(nth) = nth else {
            return Vec::new();
        };
        let (world, goal) = (&self.state.world, self.state.world.goal(nth));
        let mut conditions = world.conditions(nth, lang);
        if goal.must_be_safe {
            let mut line =
                TaskCondition::new(!self.state.at.is_unsafe, lang.pick("every property holds", "所有性质都成立"));
            line.is_lost = !line.is_met;
            conditions.push(line);
        }
        // Only a goal that was made from a property has a name, which is that of the property.
        let is_about_property = !goal.name.en.is_empty();
        if is_about_property {
            let name = goal.name.get(lang);
            let mut properties = self.properties().into_iter();
            let words = match properties.any(|it| it.name == *goal.name && it.kind == Kind::Sometimes) {
                true => say!(lang, "bring this about: “{name}”", "让这种情况出现：“{name}”"),
                false => say!(lang, "break the property “{name}”", "违反性质“{name}”"),
            };
            conditions.push(TaskCondition::new(goal.is_met(), words));
        }
        if goal.wait.is_some() {
            // The goal must last for a while. `add_wait_progress` writes the text of this line.
            let mut line = TaskCondition::new(false, "");
            line.wait = goal.wait;
            conditions.push(line);
        }
        for line in &mut conditions {
            // Once the task is solved, all its conditions stay met.
            line.is_met |= goal.is_met();
            line.is_lost &= !line.is_met;
            add_wait_progress(line, self.now, lang);
        }
        conditions
    }
}

/// For a condition that must last, appends its progress ("1.5 s of 3 s"), and sets the time at which it will be met.
fn add_wait_progress(line: &mut TaskCondition, now: Micros, lang: Lang) {
    let Some((span, since)) = line.wait else { return };
    let elapsed = since.map_or(Micros::ZERO, |since| (now - since.min(now)).min(span));
    let elapsed = decimal(elapsed.0 as f64 / 1e6, 1);
    let what = if line.words.is_empty() { lang.pick("all this lasts", "以上持续成立") } else { &line.words };
    line.words = say!(lang, "{what}: {elapsed} s of {}", "{what}：{elapsed} s / {}", short(span));
    line.met_at = since.map(|since| since + span).filter(|_| !line.is_met);
}
