//! A world under its monitors, its story and its questions: the part of a step that is compiled for each lesson.
//!
//! `Typed::watches` has three parts: the properties, the goals of the tasks, and the *stand-ins*. A *safe task* can be
//! solved only while no property is violated. Where a property was corrected, tasks still go by a separate monitor
//! (`has_own_goal`), so that marks do not change. A stand-in is that monitor, run for the safe tasks.

use super::state::{Position, State};
use super::trace::{Trace, kind_of};
use super::world_view::WorldView;
use crate::board::{Ending, History};
use crate::scene::Subject;
use crate::session::api::views::{Answer, EventKind, StoryView, TaskView, TimelineMark};
use crate::session::lesson::declarations::{MarkKind, Prediction, StoryStep, TaskCondition};
use crate::session::lesson::params::{Param, Params};
use crate::session::lesson::recent_events::{Seen, SeenMessage};
use crate::session::lesson::service::Service;
use crate::session::lesson::traits::Taught;
use crate::session::script::Entry;
use core::any::Any;
use core::cell::RefCell;
use engine::checks::{Verdict, Watch};
use engine::i18n::{Lang, Text};
use engine::sim::{Input, MessageId, Micros, NodeId, Record, RecordId, What, World};
use std::rc::Rc;

/// Indexes of a branch's notable events, so that the timeline and the history strip need not scan the trace.
#[derive(Default)]
pub(crate) struct Landmarks {
    pub marks: Vec<TimelineMark>,
    /// Each crash and start of a node, as (step, time, node, is up).
    pub power: Vec<(u32, Micros, NodeId, bool)>,
    /// The faults, the repairs, and the notes that begin or end a state.
    pub changes: Vec<RecordId>,
    /// The writes that a disk dropped, and the crashes that emptied a disk's cache. The trace alone does not show the latter.
    pub lost_writes: Vec<RecordId>,
}

/// A world with its monitors, without the lesson's types. Story steps and questions are identified by index.
pub(crate) trait MonitoredWorld: WorldView + Any {
    fn copy(&self) -> Box<dyn MonitoredWorld>;
    /// Stops checking properties and tasks, in a copy that is only asked about its story and its questions.
    fn drop_monitors(&mut self);
    /// Takes the act of a script or else the world's own next step, and brings `at` up to date. False when there is
    /// no step.
    fn step(&mut self, entry: Option<&Entry>, at: &mut Position) -> bool;
    /// Moves the records of the last step to a trace.
    fn keep(&mut self, trace: &mut dyn Trace, landmarks: &mut Landmarks);
    /// Whether the last step leaves a mark on the timeline.
    fn is_marked(&self) -> bool;
    /// Whether a client's request ended in the last step.
    fn ended_request(&self) -> bool;
    /// Whether the last step sent a message that a reader would follow.
    fn sent_notable_message(&self) -> bool;
    /// An estimate of its memory after this many requests, in units of `WEIGHT_UNIT_BYTES`.
    fn weight(&self, requests: u32) -> usize;
    /// A step of the story, as it is before it is reached.
    fn story_step(&self, index: usize) -> Option<StoryView>;
    /// What the story would do now for a step.
    fn story_act(&self, index: usize) -> Option<Input>;
    /// The subjects of a step's sentences, given the numbers of the records and the messages since the step before.
    fn pins(
        &self,
        index: usize,
        trace: &dyn Trace,
        records: (u32, u32),
        messages: &[Passage],
        is_reached: bool,
    ) -> Vec<Option<Subject>>;
    /// The name of a question, and its options now.
    fn question(&self, index: usize) -> (&'static str, Vec<Text>);
    /// Runs a copy ahead from the time `now`, without further acts, until a question is decided.
    fn answer(&self, index: usize, chosen: usize, now: Micros) -> Answer;
    /// The goal of the nth task that fits the run.
    fn goal(&self, nth: usize) -> Goal<'_>;
    /// Watches the goal of the lesson's task with this index as the nth goal, before the first step.
    fn add_goal(&mut self, nth: usize, task_index: usize);
    fn keep_old_timers(&mut self);
    /// The conditions of the nth task that fits the run, after so many records.
    fn conditions(&self, nth: usize, lang: Lang) -> Vec<TaskCondition>;
    /// The clients' operations in these records, if the lesson draws them.
    fn history(&self, trace: &dyn Trace, records: (u32, u32), lang: Lang) -> Option<History>;
}

/// The unit in which memory is estimated: about the size of a message in flight.
const WEIGHT_UNIT_BYTES: usize = 200;
const LINKS_PER_WEIGHT_UNIT: usize = 3;
/// Copying this many units of memory counts as one unit of work.
const WEIGHT_PER_WORK_UNIT: u64 = 128;

/// How the goal of a task stands.
pub(crate) struct Goal<'a> {
    pub verdict: &'a Verdict,
    /// If the goal was made from a property, the name of that property; otherwise empty.
    pub name: &'a Text,
    /// Whether it counts only while no property is violated.
    pub must_be_safe: bool,
    /// See [`engine::checks::Monitor::wait`].
    pub wait: Option<(Micros, Option<Micros>)>,
}

impl Goal<'_> {
    pub fn is_met(&self) -> bool {
        matches!(self.verdict, Verdict::Witnessed(..))
    }
}

/// The world in which a run with these parameters begins. Those of a stored run may ask for old timers.
pub fn new_world<L: Taught>(protocol: L::P, params: &Params, seed: u64) -> World<L::P> {
    let mut world = World::new(protocol, L::config(params, seed));
    if params.has_old_timers {
        world.keep_old_timers();
    }
    world
}

/// What all states of a run share.
pub(crate) struct RunShared<L: Taught> {
    story: Vec<StoryStep<L::P>>,
    predictions: Vec<Prediction<L::P>>,
    /// How many of the watches are properties. The others are goals.
    pub properties: usize,
    /// How many of the last watches are stand-ins.
    stand_ins: usize,
    pub memo: RefCell<L::Memo>,
}

pub(crate) struct Typed<L: Taught> {
    pub world: World<L::P>,
    /// The properties, then the goals of the tasks, then the stand-ins.
    pub watches: Vec<Watch<L::P>>,
    pub shared: Rc<RunShared<L>>,
    /// The records of the last step.
    records: Vec<Record<L::P>>,
}

impl<L: Taught> Typed<L> {
    /// The state before the first step, and the lesson's tasks. Only those that fit the run are watched.
    pub fn start(protocol: L::P, params: &Params, seed: u64) -> (State, Vec<TaskView>) {
        let mut watches = Vec::new();
        for watch in L::properties(params) {
            // A constant condition, so that the code is linked only into lessons that have a service.
            watches.push(if const { L::SERVICES.is_empty() } {
                watch
            } else {
                Service::apply(L::SERVICES, L::pace(params), watch)
            });
        }
        let mut shared = RunShared::<L> {
            story: L::story(params),
            predictions: L::predictions(params),
            properties: watches.len(),
            stand_ins: 0,
            memo: RefCell::default(),
        };
        let mut tasks = Vec::new();
        for task in L::tasks() {
            let fits = L::sets_tasks(params) && fits(params, L::PARAMS, task.params);
            tasks.push(TaskView { id: task.id, params: task.params, fits, solved: None });
            if fits {
                watches.push(L::released_goal(task.id, params).unwrap_or(task.goal));
            }
        }
        if const { !L::SAFE_TASKS.is_empty() } && tasks.iter().any(|task| task.fits && L::SAFE_TASKS.contains(&task.id))
        {
            let corrected = watches[..shared.properties].iter().filter(|watch| watch.has_own_goal());
            let stand_ins = Vec::from_iter(corrected.map(|watch| watch.clone().as_goal(watch.id)));
            shared.stand_ins = stand_ins.len();
            watches.extend(stand_ins);
        }
        let world = new_world::<L>(protocol, params, seed);
        let at =
            Position { event_at: world.next_at(), asked: vec![None; shared.predictions.len()], ..Position::default() };
        let world = Box::new(Self { world, watches, shared: Rc::new(shared), records: Vec::new() });
        (State { world, at, request_work: L::REQUEST_WORK }, tasks)
    }

    /// The work of the last step besides that of the world. A disk that is set to spoil its next write adds to it,
    /// because the world copies that disk before every handler.
    fn count_work(&self, at: &mut Position) {
        at.own_work += L::step_work(&self.world);
        if self.world.is_a_write_at_risk() {
            at.own_work += L::weight(&self.world) as u64 / WEIGHT_PER_WORK_UNIT;
        }
        // An input is the first record of its step, and the only one of its kind.
        match &self.records[0].what {
            What::Input { input, .. } => {
                at.own_work += input.weight() as u64;
                at.requests += u32::from(matches!(**input, Input::Request(..)));
            }
            What::Ignored { input, .. } => at.own_work += input.weight() as u64,
            _ => {}
        }
    }

    /// Shows the last step to the monitors.
    fn monitor(&mut self, at: &mut Position) {
        if Watch::observe_all(&mut self.watches, &self.world, &self.records) {
            let properties = self.watches[..self.shared.properties].iter();
            at.violations = properties.filter(|watch| matches!(watch.verdict, Verdict::Violated(..))).count();
        }
        if const { !L::SAFE_TASKS.is_empty() } && !at.is_unsafe {
            let is_violated =
                |watch: &Watch<L::P>| !watch.has_own_goal() && matches!(watch.verdict, Verdict::Violated(..));
            // A stand-in is a goal: it is settled once its property is violated.
            at.is_unsafe = at.violations > 0 && self.watches[..self.shared.properties].iter().any(is_violated)
                || self.watches[self.watches.len() - self.shared.stand_ins..].iter().any(Watch::is_settled);
        }
        // A task that needs every property to hold cannot be solved now, so take back a hit of this step.
        if at.is_unsafe {
            for goal in &mut self.watches[self.shared.properties..] {
                if matches!(goal.verdict, Verdict::Witnessed(mark, _) if mark.step == at.steps)
                    && L::SAFE_TASKS.contains(&goal.id)
                {
                    goal.verdict = Verdict::Pending;
                }
            }
        }
    }

    /// Shows the last step to the story and the questions.
    fn observe(&self, at: &mut Position) {
        let (world, records) = (&self.world, &self.records[..]);
        if let Some(step) = self.shared.story.get(at.story.len())
            && (step.when)(world, records)
        {
            at.story.push(Some((at.steps, at.now)));
        }
        for index in 0..at.asked.len() {
            if at.asked[index].is_none() && (self.shared.predictions[index].when)(world, records) {
                at.asked[index] = Some(at.steps);
            }
        }
    }
}

/// Whether a run has the parameters that a task is set in.
fn fits(params: &Params, specs: &[Param], task: &[(&str, i64)]) -> bool {
    task.iter().all(|(key, value)| params.get(specs, key) == *value)
}

fn mark_of<L: Taught>(record: &Record<L::P>) -> Option<MarkKind> {
    match &record.what {
        What::Noted { note, .. } => L::mark(note),
        What::Input { input, .. } if kind_of(input) == EventKind::Client => Some(MarkKind::Client),
        What::Input { .. } | What::Spoiled { .. } => Some(MarkKind::Fault),
        _ => None,
    }
}

impl<L: Taught> MonitoredWorld for Typed<L> {
    fn copy(&self) -> Box<dyn MonitoredWorld> {
        Box::new(Self {
            world: self.world.clone(),
            watches: self.watches.clone(),
            shared: Rc::clone(&self.shared),
            records: Vec::new(),
        })
    }

    fn drop_monitors(&mut self) {
        self.watches = Vec::new();
    }

    fn step(&mut self, entry: Option<&Entry>, at: &mut Position) -> bool {
        self.records.clear();
        let world = &mut self.world;
        match entry {
            Some(entry) => world.apply(&entry.input, entry.at, &mut self.records),
            None if world.step(&mut self.records) => {}
            None => return false,
        }
        (at.steps, at.now, at.records) = (world.steps(), world.now(), world.records());
        (at.event_at, at.world_work) = (world.next_at(), world.work());
        self.count_work(at);
        if let Some(loss) = self.world.last_data_loss() {
            at.note_loss(loss);
        }
        if !self.watches.is_empty() {
            self.monitor(at);
        }
        self.observe(at);
        true
    }

    fn keep(&mut self, trace: &mut dyn Trace, landmarks: &mut Landmarks) {
        for record in &self.records {
            let (step, at) = (record.step, record.at);
            let power = match record.what {
                What::Sent { .. } | What::Delivered { .. } => continue,
                What::Booted { node } => Some((node, true)),
                _ => record.crashed().map(|node| (node, false)),
            };
            if let Some((node, is_up)) = power {
                landmarks.power.push((step, at, node, is_up));
            }
            let mark = mark_of::<L>(record);
            if let Some(kind) = mark {
                landmarks.marks.push(TimelineMark { step, at, kind });
            }
            let is_change = match &record.what {
                What::Noted { note, .. } => {
                    L::ROWS.is_some_and(|rows| (rows.note)(note, None, Lang::En).phase.is_some())
                }
                _ => mark == Some(MarkKind::Fault),
            };
            if is_change {
                landmarks.changes.push(record.id);
                if self.world.last_data_loss().is_some_and(|loss| loss.record == record.id && !loss.is_wipe) {
                    landmarks.lost_writes.push(record.id);
                }
            }
        }
        trace.typed_mut::<L>().0.append(&mut self.records);
    }

    fn is_marked(&self) -> bool {
        self.records.iter().any(|record| mark_of::<L>(record).is_some())
    }

    fn ended_request(&self) -> bool {
        self.records.iter().any(|record| matches!(record.what, What::Replied { .. }))
    }

    fn sent_notable_message(&self) -> bool {
        self.records.iter().any(|record| match &record.what {
            What::Sent { message, from, to, .. } if from != to => {
                let flight = self.world.in_flight().get(message);
                flight.is_some_and(|flight| !L::is_background(&self.world, flight))
            }
            _ => false,
        })
    }

    fn weight(&self, requests: u32) -> usize {
        let world = &self.world;
        world.in_flight().len()
            + world.network().links_known() / LINKS_PER_WEIGHT_UNIT
            + requests as usize * L::REQUEST_BYTES / WEIGHT_UNIT_BYTES
            + L::weight(world)
    }

    fn story_step(&self, index: usize) -> Option<StoryView> {
        let step = self.shared.story.get(index)?;
        Some(StoryView {
            id: step.id,
            reached: None,
            skipped: false,
            act: None,
            acts: step.act.is_some(),
            catches: step.catches,
            skims: step.skims,
        })
    }

    fn story_act(&self, index: usize) -> Option<Input> {
        self.shared.story.get(index)?.act?(&self.world)
    }

    fn pins(
        &self,
        index: usize,
        trace: &dyn Trace,
        (from, until): (u32, u32),
        passages: &[Passage],
        is_reached: bool,
    ) -> Vec<Option<Subject>> {
        let (trace, mut messages) = (&trace.typed::<L>().0, Vec::new());
        for passage in passages {
            if let Some(What::Sent { from, to, payload, .. }) = trace.get(passage.sent).map(|record| &record.what) {
                messages.push(SeenMessage {
                    from: *from,
                    to: *to,
                    payload: &**payload,
                    arrived: passage.ending == Ending::Arrived,
                    lost: matches!(passage.ending, Ending::Lost(..)),
                    sent: passage.sent,
                });
            }
        }
        let (world, records) = (&self.world, trace.range(from, until).collect());
        let seen = Seen { world, records, messages, is_reached };
        self.shared.story.get(index).map_or_else(Vec::new, |step| L::pins(step.id, &seen))
    }

    fn question(&self, index: usize) -> (&'static str, Vec<Text>) {
        let prediction = &self.shared.predictions[index];
        (prediction.id, (prediction.options)(&self.world))
    }

    fn answer(&self, index: usize, chosen: usize, now: Micros) -> Answer {
        let prediction = &self.shared.predictions[index];
        let (mut world, mut records) = (self.world.clone(), Vec::new());
        while world.step_by(now + prediction.horizon, &mut records) {
            if let Some(option) = (prediction.decided)(&world, &records) {
                return Answer { chosen, right: Some(option), waited: None };
            }
            records.clear();
        }
        Answer { chosen, right: prediction.otherwise, waited: Some(prediction.horizon) }
    }

    fn goal(&self, nth: usize) -> Goal<'_> {
        let watch = &self.watches[self.shared.properties + nth];
        Goal {
            verdict: &watch.verdict,
            name: &watch.name,
            must_be_safe: L::SAFE_TASKS.contains(&watch.id),
            wait: watch.wait(),
        }
    }

    fn keep_old_timers(&mut self) {
        self.world.keep_old_timers();
    }

    fn add_goal(&mut self, nth: usize, task_index: usize) {
        self.watches.insert(self.shared.properties + nth, L::tasks().swap_remove(task_index).goal);
    }

    fn history(&self, trace: &dyn Trace, (first, until): (u32, u32), lang: Lang) -> Option<History> {
        // A constant condition, so that the code which draws a history is linked only where there is one.
        if const { L::HISTORY.is_none() } {
            return None;
        }
        let clients = self.world.ids().filter(|id| !L::is_server(&self.world, *id));
        Some(History::new(clients.collect(), L::HISTORY?(&mut trace.typed::<L>().0.range(first, until), lang)))
    }

    fn conditions(&self, nth: usize, lang: Lang) -> Vec<TaskCondition> {
        self.watches[self.shared.properties + nth].checklist(&self.world, lang)
    }
}

/// A message that was on its way in a stretch of records.
pub(crate) struct Passage {
    pub sent: RecordId,
    pub id: MessageId,
    pub from: NodeId,
    pub to: NodeId,
    pub ending: Ending,
    /// Whether its receiver noted something, or ended a request.
    pub had_effect: bool,
    /// When it ended, or the present.
    pub until: Micros,
}
