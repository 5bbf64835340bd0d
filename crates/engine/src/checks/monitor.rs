//! Monitors: they observe every step of a run, and rewind with its world.
//!
//! A [`Monitor`] turns each step into a [`Signal`], and a [`Watch`] turns those into a [`Verdict`]. A hit *violates* a
//! safety property, and *witnesses* (shows to be true) one of the other kinds. A property is *unclaimed* once the run
//! breaks an assumption of the protocol, for example by wiping a disk: the protocol then promises nothing.

use super::TaskCondition;
use crate::i18n::{Lang, Text};
use crate::sim::{Input, InputError, Micros, Protocol, Record, RecordId, What, World};
use core::hash::{Hash, Hasher};
use std::rc::Rc;

/// The kind of claim a property makes.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Kind {
    /// It holds after every step (safety).
    Always,
    /// It can be seen to happen at least once.
    Sometimes,
    /// It eventually holds once faults have ceased (liveness).
    Eventually,
}

/// A moment of a run.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Mark {
    /// The step after which it was seen.
    pub step: u32,
    /// When.
    pub at: Micros,
    /// The last record of that step.
    pub record: RecordId,
}

/// A monitor's observation in one step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Signal {
    /// Nothing new.
    Quiet,
    /// The event it watches for, with a description: a violation for an *always*, a witness for the other kinds.
    Hit(Text),
    /// An *eventually* starts over, because a fault happened.
    Reset,
}

/// The status of a property.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// Not seen yet. An *eventually* about a state is also pending whenever that state has ended, and one that
    /// promises service whenever clients go without it.
    Pending,
    /// Holding so far.
    Holding,
    /// Violated, first at this step.
    Violated(Mark, Text),
    /// Seen, first at this step. For an *eventually* about a state: true since this step.
    Witnessed(Mark, Text),
    /// Not claimed since this step, which broke one of its assumptions. The text says how, as a clause that
    /// can follow "because".
    Unclaimed(Mark, Text),
}

/// Whether a safety property actually held, even if its assumptions did not.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum InFact<'a> {
    /// None has been found.
    NoViolation,
    /// It was broken at this step.
    Broken(Mark, &'a Text),
    /// Not known: an assumption is broken, and the monitor ignores the violations that this may cause.
    Unknown,
}

/// Watches one property over the steps of a run. Like a node, it is a value: a copy can resume from here later, and
/// its memory is hashed, so that a search can distinguish two states that differ only in their history.
///
/// An *eventually* is about a state if its monitor also hits in a step in which nothing happens. It is then witnessed only
/// for as long as the monitor hits in every step.
pub trait Monitor<P: Protocol>: Clone + Hash + 'static {
    /// True for a monitor to which a step without notes means nothing. It is spared such steps, which are most.
    const NEEDS_NOTES: bool = false;

    /// Looks at the world after a step, and at the records of that step.
    fn observe(&mut self, world: &World<P>, records: &[Record<P>]) -> Signal;

    /// For a monitor that hits once something has held for a span of time: that span, and since when it has held.
    fn wait(&self) -> Option<(Micros, Option<Micros>)> {
        None
    }

    /// For the goal of a task: the lines that must all hold, as they stand.
    fn checklist(&self, world: &World<P>, lang: Lang) -> Vec<TaskCondition> {
        let _ = (world, lang);
        Vec::new()
    }
}

const fn needs_notes<P: Protocol, M: Monitor<P>>(_: &M) -> bool {
    M::NEEDS_NOTES
}

/// A type-erased monitor.
trait AnyMonitor<P: Protocol> {
    fn observe(&mut self, world: &World<P>, records: &[Record<P>]) -> Signal;
    fn clone_box(&self) -> Box<dyn AnyMonitor<P>>;
    fn hash_memory(&self, hasher: &mut dyn Hasher);
    fn wait(&self) -> Option<(Micros, Option<Micros>)>;
    fn checklist(&self, world: &World<P>, lang: Lang) -> Vec<TaskCondition>;
}

impl<P: Protocol, M: Monitor<P>> AnyMonitor<P> for M {
    fn observe(&mut self, world: &World<P>, records: &[Record<P>]) -> Signal {
        Monitor::observe(self, world, records)
    }

    fn clone_box(&self) -> Box<dyn AnyMonitor<P>> {
        Box::new(self.clone())
    }

    fn hash_memory(&self, mut hasher: &mut dyn Hasher) {
        self.hash(&mut hasher);
    }

    fn wait(&self) -> Option<(Micros, Option<Micros>)> {
        Monitor::wait(self)
    }

    fn checklist(&self, world: &World<P>, lang: Lang) -> Vec<TaskCondition> {
        Monitor::checklist(self, world, lang)
    }
}

/// A property with its monitor and status.
pub struct Watch<P: Protocol> {
    /// Its name in links, on the command line and in tests.
    pub id: &'static str,
    /// The kind of claim.
    pub kind: Kind,
    /// Its name, as the field knows it.
    pub name: Text,
    /// The claim, in one sentence.
    pub claim: Text,
    /// Its status.
    pub verdict: Verdict,
    monitor: Box<dyn AnyMonitor<P>>,
    /// Hits when an assumption of the claim is broken.
    breach: Option<Box<dyn AnyMonitor<P>>>,
    needs_notes: bool,
    /// See [`Watch::regardless`].
    regardless: Option<Box<dyn AnyMonitor<P>>>,
    /// See [`Watch::while_true`].
    condition: Option<fn(&World<P>) -> bool>,
    /// See [`Watch::except_while`].
    objection: Option<Box<dyn AnyMonitor<P>>>,
    /// See [`Watch::with_goal`]. It has seen no step.
    goal: Option<Rc<dyn AnyMonitor<P>>>,
    /// The first hit of `regardless`. For an *eventually*, its first witness since it started over.
    first_hit: Option<(Mark, Text)>,
    /// Whether its witness can end: true for an *eventually*, except in a search.
    can_lapse: bool,
    is_about_a_state: bool,
}

impl<P: Protocol> Watch<P> {
    /// A property that nothing has been seen of yet.
    pub fn new(id: &'static str, kind: Kind, name: Text, claim: Text, monitor: impl Monitor<P>) -> Self {
        let verdict = if kind == Kind::Always { Verdict::Holding } else { Verdict::Pending };
        Self {
            id,
            kind,
            name,
            claim,
            verdict,
            needs_notes: needs_notes(&monitor),
            monitor: Box::new(monitor),
            breach: None,
            regardless: None,
            condition: None,
            objection: None,
            goal: None,
            first_hit: None,
            can_lapse: kind == Kind::Eventually,
            is_about_a_state: false,
        }
    }

    /// A property that holds after every step.
    pub fn always(id: &'static str, name: Text, claim: Text, monitor: impl Monitor<P>) -> Self {
        Self::new(id, Kind::Always, name, claim, monitor)
    }

    /// Something that can be seen to happen.
    pub fn sometimes(id: &'static str, name: Text, claim: Text, monitor: impl Monitor<P>) -> Self {
        Self::new(id, Kind::Sometimes, name, claim, monitor)
    }

    /// A property that eventually holds once faults have ceased.
    pub fn eventually(id: &'static str, name: Text, claim: Text, monitor: impl Monitor<P>) -> Self {
        Self::new(id, Kind::Eventually, name, claim, monitor)
    }

    /// Makes the claim depend on an assumption: from the step at which `breach` hits, it is [`Verdict::Unclaimed`].
    ///
    /// The property's own monitor keeps running, and must itself ignore violations due to the breach. An *always* stays
    /// unclaimed unless that monitor finds a violation. An *eventually* is claimed again when it starts over.
    pub fn unless(self, breach: impl Monitor<P>) -> Self {
        Self { needs_notes: self.needs_notes && needs_notes(&breach), breach: Some(Box::new(breach)), ..self }
    }

    /// Adds a second monitor to an *always* whose own monitor ignores violations due to a broken assumption. `broken`
    /// hits at any violation, whatever the cause, so that a verdict or a search can mention it. It fails no search, and
    /// solves no task.
    pub fn regardless(self, broken: impl Monitor<P>) -> Self {
        Self { regardless: Some(Box::new(broken)), ..self }
    }

    /// For an *eventually* that events witness, but that claims a state: it is witnessed only while `holds` is true too.
    pub fn while_true(self, holds: fn(&World<P>) -> bool) -> Self {
        Self { condition: Some(holds), needs_notes: false, ..self }
    }

    /// For an *eventually*: it is not witnessed in a step in which `objection` hits. That monitor sees every step, also
    /// those before the last fault. It changes no search and no task.
    pub fn except_while(self, objection: impl Monitor<P>) -> Self {
        Self { objection: Some(Box::new(objection)), needs_notes: false, ..self }
    }

    /// For a property whose verdict was corrected after a release: tasks go on using this monitor, so that no mark changes.
    pub fn with_goal(self, released: impl Monitor<P>) -> Self {
        Self { goal: Some(Rc::new(released)), ..self }
    }

    /// Whether [`Watch::with_goal`] has given tasks another monitor.
    pub fn has_own_goal(&self) -> bool {
        self.goal.is_some()
    }

    /// Turns the monitor into a task's goal, where the aim is to cause the violation.
    pub fn as_goal(mut self, id: &'static str) -> Self {
        if let Some(goal) = self.goal.take() {
            (self.monitor, self.needs_notes) = (goal.clone_box(), false);
        }
        Self { id, kind: Kind::Sometimes, verdict: Verdict::Pending, breach: None, ..self.for_search() }
    }

    /// A search makes requests until its end, so it asks only whether an *eventually* came about since the last fault.
    pub(crate) fn for_search(mut self) -> Self {
        if let Some((mark, text)) = self.first_hit.take().filter(|_| self.can_lapse) {
            self.verdict = Verdict::Witnessed(mark, text);
        }
        Self { regardless: None, objection: None, can_lapse: false, ..self }
    }

    /// What the run shows of an *always*, apart from its assumptions.
    pub fn in_fact(&self) -> InFact<'_> {
        match (&self.first_hit, &self.regardless, &self.verdict) {
            (Some((mark, text)), ..) => InFact::Broken(*mark, text),
            (None, None, Verdict::Unclaimed(..)) => InFact::Unknown,
            _ => InFact::NoViolation,
        }
    }

    /// For an *always* that can be unclaimed: a property that is violated once this one is unclaimed and in fact broken.
    /// `None` if its monitors cannot tell that, or if that has happened already.
    pub fn broken_in_fact(&self) -> Option<Self> {
        if self.regardless.is_none() || self.breach.is_none() || self.unclaimed_failure().is_some() {
            return None;
        }
        Some(Self::always(self.id, self.name.clone(), self.claim.clone(), BrokenInFact(self.clone())))
    }

    fn unclaimed_failure(&self) -> Option<&Text> {
        match (&self.verdict, self.in_fact()) {
            (Verdict::Unclaimed(..), InFact::Broken(_, how)) => Some(how),
            _ => None,
        }
    }

    /// Hashes its memory while that still matters: once settled, it stops observing.
    pub fn hash_memory(&self, hasher: &mut dyn Hasher) {
        if !self.is_settled() {
            self.monitor.hash_memory(hasher);
        }
    }

    /// See [`Monitor::wait`].
    pub fn wait(&self) -> Option<(Micros, Option<Micros>)> {
        self.monitor.wait()
    }

    /// See [`Monitor::checklist`].
    pub fn checklist(&self, world: &World<P>, lang: Lang) -> Vec<TaskCondition> {
        self.monitor.checklist(world, lang)
    }

    /// Whether it was violated or witnessed.
    pub fn is_settled(&self) -> bool {
        matches!(self.verdict, Verdict::Violated(..) | Verdict::Witnessed(..))
    }

    /// Shows a step to each watch. True when one of them is violated by it.
    pub fn observe_all(watches: &mut [Self], world: &World<P>, records: &[Record<P>]) -> bool {
        Self::observe_each(watches, world, records, false)
    }

    /// Like [`Watch::observe_all`]. With `stops_at_violation`, the watches after the first violated one do not see the step.
    pub(crate) fn observe_each(
        watches: &mut [Self],
        world: &World<P>,
        records: &[Record<P>],
        stops_at_violation: bool,
    ) -> bool {
        let mut has_notes = false;
        for record in records {
            has_notes |= matches!(record.what, What::Noted { .. });
        }
        let mut has_broken = false;
        for watch in watches {
            watch.observe_regardless(world, records);
            if (has_notes || !watch.needs_notes) && watch.is_broken_by(world, records) {
                has_broken = true;
                if stops_at_violation {
                    break;
                }
            }
        }
        has_broken
    }

    /// Looks at one step. The first violation or witness stays; only an *eventually* starts over, or ends with its state.
    pub fn observe(&mut self, world: &World<P>, records: &[Record<P>]) {
        self.observe_regardless(world, records);
        self.is_broken_by(world, records);
    }

    #[inline(always)]
    fn is_broken_by(&mut self, world: &World<P>, records: &[Record<P>]) -> bool {
        if self.is_settled() && !matches!(self.kind, Kind::Eventually) {
            return false;
        }
        let is_broken = match self.monitor.observe(world, records) {
            signal if self.can_lapse => {
                self.update_liveness(world, records, signal);
                false
            }
            Signal::Quiet => false,
            Signal::Reset => {
                self.verdict = Verdict::Pending;
                false
            }
            Signal::Hit(text) => self.is_broken_by_hit(world, text),
        };
        if self.breach.is_some() {
            self.observe_breach(world, records);
        }
        is_broken
    }

    /// Keeps an *eventually* witnessed for as long as it is true.
    #[inline(never)]
    fn update_liveness(&mut self, world: &World<P>, records: &[Record<P>], signal: Signal) {
        let has_objection =
            self.objection.as_mut().is_some_and(|it| matches!(it.observe(world, records), Signal::Hit(_)));
        let hit = match signal {
            Signal::Reset => {
                (self.verdict, self.first_hit) = (Verdict::Pending, None);
                // The state may hold already, and in an idle system no later step would show that.
                self.state_that_holds(world)
            }
            Signal::Hit(text) => Some(text),
            Signal::Quiet => None,
        };
        let was_witnessed = matches!(self.verdict, Verdict::Witnessed(..));
        if let Some(text) = hit.as_ref().filter(|_| !was_witnessed) {
            self.is_about_a_state = self.state_that_holds(world).is_some();
            self.first_hit.get_or_insert_with(|| (mark(world), text.clone()));
        }
        let first = self.first_hit.as_ref().map(|(_, text)| text);
        let witness = match self.condition {
            Some(holds) => first.filter(|_| holds(world)),
            None if self.is_about_a_state => hit.as_ref(),
            None => hit.as_ref().or(first),
        };
        match (witness.filter(|_| !has_objection), was_witnessed) {
            (Some(text), false) => self.verdict = Verdict::Witnessed(mark(world), text.clone()),
            (None, true) => self.verdict = Verdict::Pending,
            _ => {}
        }
    }

    /// Probes a copy of the monitor with an empty step. If it hits, it watches a state and not an event.
    fn state_that_holds(&self, world: &World<P>) -> Option<Text> {
        match self.monitor.clone_box().observe(world, &[idle_record(world)]) {
            Signal::Hit(text) => Some(text),
            Signal::Quiet | Signal::Reset => None,
        }
    }

    #[inline(always)]
    fn observe_regardless(&mut self, world: &World<P>, records: &[Record<P>]) {
        if let Some(broken) = &mut self.regardless
            && self.first_hit.is_none()
            && let Signal::Hit(text) = broken.observe(world, records)
        {
            self.first_hit = Some((mark(world), text));
        }
    }

    #[inline(never)]
    fn observe_breach(&mut self, world: &World<P>, records: &[Record<P>]) {
        let is_open = matches!(self.verdict, Verdict::Holding | Verdict::Pending);
        if (is_open || self.kind == Kind::Eventually)
            && let Some(breach) = &mut self.breach
            && let Signal::Hit(text) = breach.observe(world, records)
            && is_open
        {
            self.verdict = Verdict::Unclaimed(mark(world), text);
        }
    }

    #[cold]
    fn is_broken_by_hit(&mut self, world: &World<P>, text: Text) -> bool {
        if self.is_settled() {
            return false;
        }
        let mark = mark(world);
        self.verdict = match self.kind {
            Kind::Always => Verdict::Violated(mark, text),
            Kind::Sometimes | Kind::Eventually => Verdict::Witnessed(mark, text),
        };
        self.kind == Kind::Always
    }
}

fn mark<P: Protocol>(world: &World<P>) -> Mark {
    Mark { step: world.steps(), at: world.now(), record: RecordId(world.records().saturating_sub(1)) }
}

/// The record of a step in which nothing happens: that of a refused act.
fn idle_record<P: Protocol>(world: &World<P>) -> Record<P> {
    let what = What::Ignored { input: Box::new(Input::StopSchedules), error: InputError::AtLimit };
    Record { id: RecordId(world.records()), step: world.steps(), at: world.now(), cause: None, blame: None, what }
}

impl<P: Protocol> Clone for Watch<P> {
    fn clone(&self) -> Self {
        Self {
            name: self.name.clone(),
            claim: self.claim.clone(),
            verdict: self.verdict.clone(),
            monitor: self.monitor.clone_box(),
            breach: self.breach.as_ref().map(|breach| breach.clone_box()),
            regardless: self.regardless.as_ref().map(|broken| broken.clone_box()),
            objection: self.objection.as_ref().map(|objection| objection.clone_box()),
            goal: self.goal.clone(),
            first_hit: self.first_hit.clone(),
            ..*self
        }
    }
}

/// See [`Watch::broken_in_fact`].
#[derive(Clone)]
struct BrokenInFact<P: Protocol>(Watch<P>);

impl<P: Protocol> Hash for BrokenInFact<P> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let watch = &self.0;
        (core::mem::discriminant(&watch.verdict), watch.first_hit.is_some()).hash(hasher);
        for monitor in [&watch.regardless, &watch.breach].into_iter().flatten() {
            monitor.hash_memory(hasher);
        }
    }
}

impl<P: Protocol> Monitor<P> for BrokenInFact<P> {
    fn observe(&mut self, world: &World<P>, records: &[Record<P>]) -> Signal {
        self.0.observe(world, records);
        self.0.unclaimed_failure().cloned().map_or(Signal::Quiet, Signal::Hit)
    }
}

#[derive(Clone)]
struct Stateless<F>(F);

/// A stateless monitor has no memory to hash.
impl<F> Hash for Stateless<F> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl<P, F> Monitor<P> for Stateless<F>
where
    P: Protocol,
    F: Fn(&World<P>, &[Record<P>]) -> Option<Text> + Clone + 'static,
{
    fn observe(&mut self, world: &World<P>, records: &[Record<P>]) -> Signal {
        (self.0)(world, records).map_or(Signal::Quiet, Signal::Hit)
    }
}

/// A stateless monitor, built from a function that reports its observation.
pub fn sometimes<P: Protocol>(
    detect: impl Fn(&World<P>, &[Record<P>]) -> Option<Text> + Clone + 'static,
) -> impl Monitor<P> {
    Stateless(detect)
}
