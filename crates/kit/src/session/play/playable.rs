//! [`Playable`]: what the page asks of a run besides [`Session`].

use crate::board::{Card, Lanes, Trail};
use crate::scene::{Chart, Stretch, decimal};
use crate::session::api::session::Session;
use crate::session::lesson::declarations::{StatedTask, TaskCondition};
use crate::session::lesson::rows::Rank;
use crate::session::run::any_run::AnyRun;
use crate::session::view::fault_labels::short;
use engine::checks::Kind;
use engine::i18n::{Lang, Text, say};
use engine::sim::{LinkSettings, MessageId, Micros, NodeId, RecordId};

/// Further operations on a run. They are kept out of [`Session`], all of whose methods are in the first download.
#[doc(hidden)]
pub trait Playable {
    /// The history up to the present, in at most `count` lanes: the `actors` first, and idle nodes last.
    fn lanes(&self, stretch: Stretch, actors: &[NodeId], count: usize, lang: Lang) -> Lanes;
    /// What a card of the story points at, so far.
    fn card(&self, index: usize, lang: Lang) -> Option<Card>;
    /// The way of a message that is in flight or has ended recently.
    fn trail(&self, message: MessageId, lang: Lang) -> Option<Trail>;
    /// The chart, with its lines on this stretch of time.
    fn chart_in(&self, stretch: Stretch, lang: Lang) -> Option<Chart>;
    /// An independent copy of the run up to the present.
    fn fork(&self) -> Option<Box<dyn Session>>;
    /// Goes back to the time `at`, just before a step, and forgets what came after it on this branch.
    fn take_back(&mut self, step: u32, at: Micros);
    /// The conditions of a task as they stand; none unless the run has the task's settings.
    fn conditions(&self, task: &str, lang: Lang) -> Vec<TaskCondition>;
    /// The teacher-defined task that an input of the run carries, if any. It is judged anew at each call.
    fn stated_task(&self) -> Option<StatedTask>;
    /// The time that the lesson's system takes to recover from a fault.
    fn pace(&self) -> Micros;
    /// How the link from one node to another treats messages now.
    fn link_settings(&self, from: NodeId, to: NodeId) -> Option<LinkSettings>;
    /// Describes a failure that does not violate the property, because the property exempts faulty nodes.
    fn exception(&self, property: &str) -> Option<Text>;
    /// The rank of the note that a record holds.
    fn rank(&self, note: RecordId) -> Option<Rank>;
}

impl Playable for dyn Session + '_ {
    fn lanes(&self, stretch: Stretch, actors: &[NodeId], count: usize, lang: Lang) -> Lanes {
        AnyRun::of(self).map_or_else(Lanes::default, |run| run.history_lanes(stretch, actors, count, lang))
    }

    fn card(&self, index: usize, lang: Lang) -> Option<Card> {
        Some(AnyRun::of(self)?.card(index, lang))
    }

    fn trail(&self, message: MessageId, lang: Lang) -> Option<Trail> {
        AnyRun::of(self)?.trail(message, lang)
    }

    fn chart_in(&self, stretch: Stretch, lang: Lang) -> Option<Chart> {
        AnyRun::of(self)?.chart_in(Some(stretch), lang)
    }

    fn stated_task(&self) -> Option<StatedTask> {
        let read = AnyRun::of(self)?.stated_task_reader()?;
        self.script().before(self.status().step).0.iter().find_map(|act| read(&act.input, act.step + 1))
    }

    fn pace(&self) -> Micros {
        AnyRun::of(self).map_or(Micros::ZERO, AnyRun::pace)
    }

    fn link_settings(&self, from: NodeId, to: NodeId) -> Option<LinkSettings> {
        Some(AnyRun::of(self)?.state.world.network().settings(from, to))
    }

    fn exception(&self, property: &str) -> Option<Text> {
        AnyRun::of(self)?.exception(property)
    }

    fn rank(&self, note: RecordId) -> Option<Rank> {
        let run = AnyRun::of(self)?;
        Some(run.state.world.note_row(run.trace(), note, Lang::En)?.rank)
    }

    fn fork(&self) -> Option<Box<dyn Session>> {
        Some(AnyRun::of(self)?.fork().boxed())
    }

    fn take_back(&mut self, step: u32, at: Micros) {
        if let Some(run) = self.as_any_mut().and_then(|run| run.downcast_mut::<AnyRun>()) {
            run.take_back(step, at);
        }
    }

    fn conditions(&self, task: &str, lang: Lang) -> Vec<TaskCondition> {
        // A run has goals only for the tasks whose settings it `fits`.
        let nth = self.tasks().iter().filter(|task| task.fits).position(|view| view.id == task);
        let (Some(run), Some(nth)) = (AnyRun::of(self), nth) else {
            return Vec::new();
        };
        let (world, goal) = (&run.state.world, run.state.world.goal(nth));
        let mut conditions = world.conditions(nth, lang);
        if goal.must_be_safe {
            let mut line =
                TaskCondition::new(!run.state.at.is_unsafe, lang.pick("every property holds", "所有性质都成立"));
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
            add_wait_progress(line, run.now, lang);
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
