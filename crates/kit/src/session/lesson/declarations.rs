//! The building blocks of lessons: places, roles, requests, story steps, tasks, broken variants.

use crate::scene::{Mark, Point};
pub use engine::checks::TaskCondition;
use engine::checks::Watch;
use engine::i18n::Text;
use engine::sim::{Input, Lie, Micros, NodeId, Payload, Protocol, Record, World};
use std::rc::Rc;

/// The stages of handling a fault, by which the lesson map is ordered.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Stage {
    /// Keep it from mattering.
    Prevent,
    /// Notice it.
    Detect,
    /// Find it.
    Locate,
    /// Undo it.
    Recover,
    /// Decide together in spite of it.
    Agree,
}

impl Stage {
    /// Every stage, in order.
    pub const ALL: [Self; 5] = [Self::Prevent, Self::Detect, Self::Locate, Self::Recover, Self::Agree];
}

/// A lesson's entry in the lesson map.
#[derive(Debug)]
#[allow(missing_docs)]
pub struct About {
    /// Its name in addresses and on the command line.
    pub id: &'static str,
    /// Where on the map it is.
    pub stage: Stage,
    pub title: Text,
    /// How long it takes.
    pub minutes: u16,
    /// The lessons that it builds on, by their names in addresses.
    pub after: &'static [&'static str],
}

/// One story, as the map and a course offer it. The first of a lesson is its core, and the others go further.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Story {
    /// Its name in addresses: `#/lesson/locks?story=redlock`.
    pub name: &'static str,
    /// How long it takes: usually a minute a card, and three for its questions.
    pub minutes: u8,
    /// What it means for the lesson's tasks, if its runs solve none.
    pub demonstration: Option<Demonstration>,
}

/// A story whose runs cannot solve tasks, because merely watching it would otherwise solve some.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Demonstration {
    /// The tasks that a student can solve by imitating it.
    pub gives_away: &'static [&'static str],
    /// The tasks that its end recommends.
    pub leads_to: &'static [&'static str],
}

impl Story {
    /// A story by its name and its minutes.
    pub const fn new(name: &'static str, minutes: u8) -> Self {
        Self { name, minutes, demonstration: None }
    }
}

/// A node's position and size.
#[derive(Copy, Clone, PartialEq, Debug)]
#[allow(missing_docs)]
pub struct Place {
    /// Its middle.
    pub at: Point,
    pub radius: f64,
}

impl Place {
    /// The places of so many nodes in a ring that fills the stage.
    pub(crate) fn ring(count: u16) -> Vec<Self> {
        let (from, to) = (Point { x: 110.0, y: 110.0 }, Point { x: 690.0, y: 510.0 });
        let radius = f64::min(44.0, 500.0 / f64::from(count));
        let points = crate::scene::ring(count, from, to).into_iter();
        points.map(|at| Self { at, radius }).collect()
    }
}

/// A role that faults can name, such as the leader.
#[derive(Debug)]
pub struct Role {
    /// Its number for [`engine::sim::Target::Role`].
    pub role: u8,
    /// Its name in scripts.
    pub name: &'static str,
    /// Its name on the page.
    pub label: Text,
}

/// The backdrop behind the nodes, and its views in the State tab.
#[derive(Clone, Default)]
pub struct Backdrop {
    /// The marks drawn behind the nodes.
    pub marks: Rc<[Mark]>,
    /// The views that the State tab shows in addition to the nodes.
    pub views: Vec<NodeView>,
}

impl Role {
    /// A role by its number, its name in scripts and its name on the page.
    pub const fn new(role: u8, name: &'static str, label: Text) -> Self {
        Self { role, name, label }
    }
}

/// Something that the reader can have a client ask.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs)]
pub struct RequestChoice {
    /// The client.
    pub node: NodeId,
    /// A description of the request.
    pub label: Text,
    pub request: Payload,
}

/// One way in which the reader can make a node lie.
#[derive(Clone, PartialEq, Debug)]
pub struct LieChoice {
    /// A description of its behaviour.
    pub label: Text,
    /// The lie; zero is to be honest.
    pub lie: Lie,
}

/// The kind of mark that an event leaves on the timeline.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum MarkKind {
    /// A fault or a cure.
    Fault,
    /// A change of role.
    Role,
    /// Something was settled.
    Commit,
    /// A client asked or was answered.
    Client,
    /// A property was violated.
    Violation,
}

/// The condition that a run must meet for a story step to be reached, a prediction to be asked, and so on.
pub type When<P> = fn(&World<P>, &[Record<P>]) -> bool;

/// The act, if any, that the page offers to perform for the reader in this world.
pub type Offer<P> = fn(&World<P>) -> Option<Input>;

/// One step of the story. Its words are in the lesson's prose under `story.<id>`.
pub struct StoryStep<P: Protocol> {
    /// Its name.
    pub id: &'static str,
    /// The event that this step describes; watched for once the previous step has been reached.
    pub when: When<P>,
    /// The act that the story performs to trigger the event.
    pub act: Option<Offer<P>>,
    /// True when the act is done to a message, and has to wait for one.
    pub catches: bool,
    /// True when the step is about metrics over time, so individual messages need not be followed.
    pub skims: bool,
}

impl<P: Protocol> StoryStep<P> {
    /// A step whose messages are worth following.
    pub const fn new(id: &'static str, when: When<P>, act: Option<Offer<P>>) -> Self {
        Self { id, when, act, catches: false, skims: false }
    }

    /// The step with an act that is done to a message on its way.
    pub const fn catching(self) -> Self {
        Self { catches: true, ..self }
    }
}

/// A question asked when the run reaches a certain point. Its text is in the lesson's prose under `predict.<id>`; the
/// options and the correct answer come from the world.
pub struct Prediction<P: Protocol> {
    /// Its name.
    pub id: &'static str,
    /// The moment to ask.
    pub when: When<P>,
    /// The options at that moment.
    pub options: fn(&World<P>) -> Vec<Text>,
    /// The index of the option that comes true, looked for after each step of a clone that runs
    /// ahead without further faults; `None` until it is decided.
    pub decided: fn(&World<P>, &[Record<P>]) -> Option<usize>,
    /// How far to run ahead at most.
    pub horizon: Micros,
    /// The option when nothing was decided by then, if one is true of every such run.
    pub otherwise: Option<usize>,
}

/// A task. Its words are in the lesson's prose under `task.<id>`.
pub struct Task<P: Protocol> {
    /// Its name in links and in homework.
    pub id: &'static str,
    /// The parameters that it is set in, as (key, value); others are free.
    pub params: &'static [(&'static str, i64)],
    /// The monitor whose hit solves the task.
    pub goal: Watch<P>,
    /// A script that solves it; see `session::script` for the form.
    pub solution: &'static str,
    /// A script that looks like a solution, but does not solve the task.
    pub tempting: &'static str,
}

/// A counterexample: a stored run that refutes a misconception. Its words are in the lesson's prose under
/// `mistake.<id>`.
pub struct Refutation<P: Protocol> {
    /// The mistake.
    pub id: &'static str,
    /// The parameters of the run, as (key, value); others are at their defaults.
    pub params: &'static [(&'static str, i64)],
    /// The script of acts; see [`crate::session::words`].
    pub script: &'static str,
    /// A monitor that hits in that run, on something that the misconception says is impossible.
    pub shows: Watch<P>,
}

/// A known bug (a mutant): how a broken variant is found and demonstrated. Its text is in the lesson's prose under
/// `variant.<name>`, and the account of a real system with the same bug is under `real.<name>`.
#[derive(Copy, Clone, Debug)]
pub struct Breakage {
    /// The variant: the name of a choice of the parameter `variant`.
    pub variant: &'static str,
    /// The parameters that it is looked for in, its own among them, as (key, value); others are at
    /// their defaults.
    pub params: &'static [(&'static str, i64)],
    /// The property that it breaks.
    pub property: &'static str,
    /// Within how many runs under random faults, from seed 0 on, the search finds it.
    pub runs_max: u32,
    /// The parameters of the stored run, in the same form: it may need fewer nodes.
    pub shown_in: &'static [(&'static str, i64)],
    /// The seed of the stored run.
    pub seed: u64,
    /// The script of the stored run, the shortest one found; see [`crate::session::words`].
    pub script: &'static str,
}

/// A part of a lesson, selected by parameters, with a story of its own.
#[derive(Debug)]
#[allow(missing_docs)]
pub struct Track {
    pub title: Text,
    /// The parameters that choose it, as (key, value); a run that has them all is of this track.
    pub params: &'static [(&'static str, i64)],
}

impl Track {
    /// Whether a task with these parameters can be solved without leaving the track.
    pub fn admits(&self, task: &[(&str, i64)]) -> bool {
        let mut own = self.params.iter();
        own.all(|(key, value)| task.iter().all(|set| set.0 != *key || set.1 == *value))
    }
}

/// The event that triggered a handler.
#[derive(Debug)]
pub enum Handled<'a, P: Protocol> {
    /// The node started.
    Boot,
    /// A message arrived.
    Message(&'a P::Message),
    /// A timer fired.
    Timer(&'a P::Timer),
    /// A user asked something.
    Request(&'a P::Request),
}

/// One row of a node's view.
#[derive(Clone, PartialEq, Debug)]
pub struct ViewRow {
    /// The name of the variable, in the paper's words.
    pub name: &'static str,
    /// Its value, in words.
    pub value: String,
    /// True when it is on disk.
    pub durable: bool,
}

/// A node as shown in the State tab.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs)]
pub struct NodeView {
    pub name: String,
    /// Its role, or that it is down.
    pub role: String,
    /// Its variables.
    pub rows: Vec<ViewRow>,
}

/// The meaning of a reply in an exported history.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Returned {
    /// The update took effect.
    Done,
    /// The request certainly had no effect.
    Failed,
    /// The read found this value, or an empty register.
    Value(Option<u64>),
    /// The read found several values, of which this is the greatest. No sequential order explains that result.
    Conflict(u64),
}

/// A card's offer of *Replay without …*. Its text is in the lesson's prose under `without.<card>`.
#[derive(Debug)]
pub struct Without {
    /// The step of the story.
    pub card: &'static str,
    /// The parameters that remove the safeguard, as (key, value).
    pub params: &'static [(&'static str, i64)],
    /// How long after the card both runs go on, before their outcomes are compared.
    pub after: Micros,
}

impl Without {
    /// The offer of a card.
    pub const fn new(card: &'static str, params: &'static [(&'static str, i64)], after: Micros) -> Self {
        Self { card, params, after }
    }
}

/// A figure by which a system under load is judged: see [`crate::session::Teaching::gauges`].
#[derive(Clone, PartialEq, Debug)]
pub struct Gauge {
    /// Its name, as the subject of a sentence: "Failed requests".
    pub name: &'static str,
    /// Its value, in whole units.
    pub value: u32,
    /// What follows the number, with its space: " %", " ms".
    pub unit: &'static str,
    /// The least difference that is more than chance.
    pub noticeable: u32,
}

impl Gauge {
    /// A figure with this name, value and unit.
    pub fn new(name: &'static str, value: u32, unit: &'static str, noticeable: u32) -> Self {
        Self { name, value, unit, noticeable }
    }
}

/// A task defined by a teacher, not by a lesson. An input of the run carries the definition, which the id encodes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StatedTask {
    /// Its name, which no task of the lesson has.
    pub id: String,
    /// The step that solves it.
    pub solved: Option<u32>,
}

/// Reads a [`StatedTask`] from an act that is done in this step, and judges it.
pub(crate) type ReadStatedTask = fn(&Input, u32) -> Option<StatedTask>;
