//! Replays a run without monitors, and turns its last step into a practice question with its answer.

use crate::step::{effects, handler_node};
use crate::{Answer, Field, Form, Given, Kind, Outcome, View};
use engine::i18n::Lang;
use engine::sim::{Cx, Effects, Micros, NodeId, Protocol, Random, Record, Sink, Slot, World};
#[cfg(not(target_arch = "wasm32"))]
use engine::sim::{Input, MessageFault, NodeFault, Payload, What};
use kit::session::script::Entry;
use kit::session::{Params, Taught};

/// The question that one [`Kind`] makes of a step, with the right answer.
pub struct Marked {
    /// The node whose handler ran.
    pub me: NodeId,
    /// What is given.
    pub given: Box<dyn Given>,
    /// See [`Kind::answer`].
    pub answer: Answer,
    /// See [`Kind::truth`].
    pub truth: String,
}

/// A [`Replay`] without its lesson's types. Kinds go by their indexes.
pub trait Simulation {
    /// Applies an act, or else takes the world's own next step.
    fn step(&mut self, act: Option<&Entry>);
    /// When the world's next event is due.
    fn next_at(&self) -> Option<Micros>;
    /// The question that the last step gives, if any.
    fn mark(&self, kind: usize, variation: u8, lang: Lang) -> Option<Marked>;
    /// The answer if the last step's handler is run again with other parameters, such as a broken variant.
    fn answer_with(&self, params: &Params, kind: usize, variation: u8) -> Option<Answer>;
    /// See [`Kind::state_after`].
    fn state_after(&self, kind: usize, variation: u8, lang: Lang) -> Option<Vec<Field>>;
    /// See [`Kind::reveal`].
    fn reveal(&self, kind: usize, variation: u8, node: NodeId, lang: Lang) -> Option<Field>;
    /// Whether an act is possible now.
    #[cfg(not(target_arch = "wasm32"))]
    fn allows(&self, input: &Input) -> bool;
    /// The acts that depend on the state: each request, each timer's firing, each lie, and each message's loss.
    #[cfg(not(target_arch = "wasm32"))]
    fn offers(&self) -> Vec<Input>;
    /// For each message sent so far, its time of sending and the input that would drop it.
    #[cfg(not(target_arch = "wasm32"))]
    fn losses(&self) -> Vec<(Micros, Input)>;
    /// A hash of all that has set off a node's handlers, with the times.
    #[cfg(not(target_arch = "wasm32"))]
    fn inputs_digest(&self, node: NodeId) -> u64;
}

/// A [`Kind`]'s value as a trait object that can read the answer from a step of the protocol `P`.
pub trait Marker<P: Protocol>: Given {
    fn mark(&self, outcome: &Outcome<'_, P>, lang: Lang) -> Option<(Answer, String)>;
    fn state_after(&self, outcome: &Outcome<'_, P>, lang: Lang) -> Vec<Field>;
    fn reveal(&self, node: &Slot<P>, lang: Lang) -> Option<Field>;
}

impl<K: Kind> Marker<K::P> for K {
    fn mark(&self, outcome: &Outcome<'_, K::P>, lang: Lang) -> Option<(Answer, String)> {
        Some((self.answer(outcome)?, self.truth(outcome, lang)))
    }

    fn state_after(&self, outcome: &Outcome<'_, K::P>, lang: Lang) -> Vec<Field> {
        Kind::state_after(self, outcome, lang)
    }

    fn reveal(&self, node: &Slot<K::P>, lang: Lang) -> Option<Field> {
        <K as Kind>::reveal(node, lang)
    }
}

type Reader<P> = fn(&View<'_, P>) -> Option<Box<dyn Marker<P>>>;

/// [`Kind::given`], as an object.
pub fn reader<K: Kind>(view: &View<'_, K::P>) -> Option<Box<dyn Marker<K::P>>> {
    Some(Box::new(K::given(&View { sees_all: K::FORM == Form::WorkOut, ..*view })?))
}

/// A run of one lesson.
pub struct Replay<L: Taught> {
    world: World<L::P>,
    /// The same world, one step behind. Stepping twice is cheaper than copying at every step.
    before: World<L::P>,
    last_act: Option<Entry>,
    trace: Vec<Record<L::P>>,
    /// Where the last step's records begin.
    last_step: usize,
    readers: &'static [Reader<L::P>],
}

impl<L: Taught> Replay<L> {
    /// A run before its first step.
    pub fn new(params: &Params, seed: u64, readers: &'static [Reader<L::P>]) -> Self {
        let world = kit::session::new_world::<L>(L::protocol(params), params, seed);
        Self { before: world.clone(), world, last_act: None, trace: Vec::new(), last_step: 0, readers }
    }

    /// `None` unless exactly one handler ran in the last step.
    fn view(&self, variation: u8) -> Option<View<'_, L::P>> {
        let mut triggers = self.trace[self.last_step..].iter().filter_map(|it| Some((it, handler_node(it)?)));
        let (trigger, me) = triggers.next().filter(|_| triggers.next().is_none())?;
        let slot = self.before.slot(me)?;
        Some(View {
            protocol: self.world.protocol(),
            me,
            node: slot.node.as_ref(),
            disk: &slot.disk,
            now: trigger.at,
            variation,
            trigger,
            world: &self.world,
            trace: &self.trace,
            name: L::name,
            sees_all: false,
        })
    }
}

fn advance<P: Protocol>(world: &mut World<P>, act: Option<&Entry>, sink: &mut dyn Sink<P>) {
    match act {
        Some(act) => world.apply(&act.input, act.at, sink),
        None => _ = world.step(sink),
    }
}

fn outcome<'a, P: Protocol>(
    view: &View<'a, P>,
    node: &'a P::Node,
    disk: &'a P::Disk,
    effects: &'a Effects<P>,
) -> Outcome<'a, P> {
    let Effects { sends, notes, replies, .. } = effects;
    Outcome { me: view.me, node, disk, sends, notes, replies, world: view.world, trace: view.trace }
}

impl<L: Taught> Simulation for Replay<L> {
    fn step(&mut self, act: Option<&Entry>) {
        if self.before.steps() < self.world.steps() {
            advance(&mut self.before, self.last_act.as_ref(), &mut ());
        }
        (self.last_act, self.last_step) = (act.cloned(), self.trace.len());
        advance(&mut self.world, act, &mut self.trace);
    }

    fn next_at(&self) -> Option<Micros> {
        self.world.next_at()
    }

    fn mark(&self, kind: usize, variation: u8, lang: Lang) -> Option<Marked> {
        let view = self.view(variation)?;
        let given = self.readers[kind](&view)?;
        let (slot, effects) = (self.world.slot(view.me)?, effects(view.trace, view.trigger));
        let (answer, truth) = given.mark(&outcome(&view, slot.node.as_ref()?, &slot.disk, &effects), lang)?;
        Some(Marked { me: view.me, given, answer, truth })
    }

    fn state_after(&self, kind: usize, variation: u8, lang: Lang) -> Option<Vec<Field>> {
        let view = self.view(variation)?;
        let (slot, effects) = (self.world.slot(view.me)?, effects(view.trace, view.trigger));
        Some(self.readers[kind](&view)?.state_after(&outcome(&view, slot.node.as_ref()?, &slot.disk, &effects), lang))
    }

    fn answer_with(&self, params: &Params, kind: usize, variation: u8) -> Option<Answer> {
        let view = self.view(variation)?;
        let (protocol, slot) = (L::protocol(params), self.before.slot(view.me)?);
        let (mut disk, mut random, mut effects) = (slot.disk.clone(), Random::stream(0, 0), Effects::new());
        let cx = Cx::new(view.me, slot.clock.read(view.now), slot.lie, &mut random, &mut effects);
        let cx = &mut cx.with_monotonic_us(slot.clock.monotonic(view.now).0);
        let mut node = slot.node.clone().unwrap_or_else(|| protocol.boot(&mut disk, cx));
        if let Some((from, message)) = view.message() {
            protocol.on_message(&mut node, &mut disk, from, message, cx);
        } else if let Some(timer) = view.timer() {
            protocol.on_timer(&mut node, &mut disk, timer.clone(), cx);
        } else if let Some(request) = view.request() {
            protocol.on_request(&mut node, &mut disk, request, cx);
        }
        let (answer, _) = self.readers[kind](&view)?.mark(&outcome(&view, &node, &disk, &effects), Lang::En)?;
        Some(answer)
    }

    fn reveal(&self, kind: usize, variation: u8, node: NodeId, lang: Lang) -> Option<Field> {
        self.readers[kind](&self.view(variation)?)?.reveal(self.world.slot(node)?, lang)
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn allows(&self, input: &Input) -> bool {
        self.world.check(input).is_ok()
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn offers(&self) -> Vec<Input> {
        let world = &self.world;
        let mut all = Vec::new();
        for (node, request) in L::requests(world) {
            all.extend((!L::is_setting(&request)).then(|| Input::Request(node, Payload::of(&request))));
        }
        for (node, slot) in world.ids().zip(world.slots()) {
            all.extend(slot.timers.keys().map(|timer| Input::FireTimer(node, Payload::of(timer))));
            all.extend(L::lies(world, node).iter().map(|it| Input::node(node, NodeFault::Lie(it.lie))));
        }
        all.extend(world.in_flight().iter().map(|(id, _)| Input::Message(*id, MessageFault::Drop)));
        all
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn losses(&self) -> Vec<(Micros, Input)> {
        let loss = |record: &Record<L::P>| match record.what {
            What::Sent { message, .. } => Some((record.at, Input::Message(message, MessageFault::Drop))),
            _ => None,
        };
        self.trace.iter().filter_map(loss).collect()
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn inputs_digest(&self, node: NodeId) -> u64 {
        use std::hash::{DefaultHasher, Hash, Hasher};
        let hasher = &mut DefaultHasher::new();
        for record in self.trace.iter().filter(|it| handler_node(it) == Some(node)) {
            (record.at, crate::step::delivered(&self.trace, record)).hash(hasher);
            match &record.what {
                What::Fired { timer, .. } => timer.hash(hasher),
                What::Input { input, .. } => input.hash(hasher),
                _ => {}
            }
        }
        hasher.finish()
    }
}
