//! `WorldView`: read-only access to a world without the lesson's types. Most methods only forward to the `World` or to
//! one of the lesson's traits.

use super::monitored::Typed;
use super::playground::{AnyPlayground, TypedPlayground, played};
use super::state::State;
use super::trace::Trace;
use super::trial::{AnyTrialRequest, TypedTrialRequest};
use crate::scene::{Chart, Fact, Glance, Lamp, LogRow, NodeKind, SceneSet, Site};
use crate::session::api::views::PropertyView;
use crate::session::lesson::aftermath::{Aftermath, Cause, Conclusion};
use crate::session::lesson::declarations::{Backdrop, Gauge, Handled, LieChoice, NodeView, RequestChoice};
use crate::session::lesson::harm::Harm;
use crate::session::lesson::logs::LogWords;
use crate::session::lesson::outlook::Outlook;
use crate::session::lesson::params::Params;
use crate::session::lesson::playground::Promise;
use crate::session::lesson::rows::{NoteRow, Rank};
use crate::session::lesson::samples::{Past, Sample};
use crate::session::lesson::traits::{RequestOf, Taught, TimerOf};
use core::ops::Range;
use engine::checks::InFact;
use engine::i18n::{Lang, Text};
use engine::internal::words::Told;
use engine::sim::{
    Clock, Input, InputError, Leg, Lie, MessageId, Micros, Network, NodeId, Payload, Power, Protocol, RecordId, Slot,
    What, Writes,
};

/// The faults of a node.
pub(crate) struct Condition<'a> {
    pub power: Power,
    pub writes: Writes<()>,
    pub clock: &'a Clock,
    pub slow: Micros,
    pub lie: Lie,
}

pub(crate) fn condition<P: Protocol>(slot: &Slot<P>) -> Condition<'_> {
    Condition {
        power: slot.power,
        writes: match slot.writes {
            Writes::Durable => Writes::Durable,
            Writes::Cached(_) => Writes::Cached(Box::new(())),
            Writes::LosesNext(fault) => Writes::LosesNext(fault),
            Writes::TearsNext(fault) => Writes::TearsNext(fault),
        },
        clock: &slot.clock,
        slow: slot.slow,
        lie: slot.lie,
    }
}

/// A message on its way. The record `sent` has its content.
pub(crate) struct Flight {
    pub id: MessageId,
    pub from: NodeId,
    pub to: NodeId,
    pub sent: RecordId,
    pub leg: Leg,
    pub held: bool,
}

impl Flight {
    /// The time at the middle of its `leg`, the part of its journey that is now scheduled.
    pub(crate) fn halfway_at(&self) -> Micros {
        Micros(self.leg.from_at.0.midpoint(self.leg.until_at.0))
    }

    /// Where it is at the time `at`, in parts per million of its way.
    pub fn at_ppm(&self, at: Micros) -> u32 {
        if self.held { self.leg.from_ppm } else { self.leg.at_ppm(at) }
    }
}

/// See the methods of the same names in [`engine::sim::World`], [`crate::session::Session`] and the traits of a lesson.
pub(crate) trait WorldView {
    fn node_count(&self) -> u16;
    fn condition(&self, id: NodeId) -> Option<Condition<'_>>;
    fn network(&self) -> &Network;
    fn flights(&self) -> Vec<Flight>;
    fn on_its_way(&self, message: MessageId, now: Micros) -> Option<u32>;
    fn shortest_way(&self) -> Option<Micros>;
    fn is_background(&self, message: MessageId) -> bool;
    fn outlook(&self, lang: Lang) -> Option<Outlook>;
    fn harm(&self, task: &str, states: [&State; 2], trace: &dyn Trace, lang: Lang) -> Option<Harm>;
    fn trial_request(&self) -> Option<Box<dyn AnyTrialRequest>>;
    /// The timeout, and how many round trips must fit into it.
    fn timeout(&self) -> Option<(Micros, u64)>;
    fn timeout_name(&self, lang: Lang) -> &'static str;
    /// The lesson's conclusion from these records, given the fault's first, and the one that sent a dropped message.
    fn conclusion(
        &self,
        trace: &dyn Trace,
        records: Range<u32>,
        fault: u32,
        dropped: Option<RecordId>,
        lang: Lang,
    ) -> Option<Conclusion>;
    fn further_causes(&self, trace: &dyn Trace, records: Range<u32>) -> Vec<Cause>;
    fn playground(&self, params: &Params) -> Option<Box<dyn AnyPlayground>>;
    fn promises(&self) -> &'static [Promise];
    /// The words of the table of logs, and whether it is open at first.
    fn logs(&self, params: &Params) -> Option<(LogWords, bool)>;
    fn log_rows(&self, params: &Params, indexes: Range<u64>, lang: Lang) -> Vec<LogRow>;
    /// Those of these records that may have overwritten entries, the latest first.
    fn overwrites(&self, params: &Params, trace: &dyn Trace, records: Range<u32>) -> Vec<RecordId>;
    fn gauges(&self, past: &Past<'_>, lang: Lang) -> Vec<Gauge>;
    fn side(&self, nodes: &[NodeId], lang: Lang) -> Option<String>;
    /// The row of the note that a record holds. A lesson without rows ranks its notes by their marks.
    fn note_row(&self, trace: &dyn Trace, id: RecordId, lang: Lang) -> Option<NoteRow>;
    fn player(&self, role: u8) -> Option<NodeId>;
    fn check(&self, input: &Input) -> Result<Option<NodeId>, InputError>;
    fn name(&self, id: NodeId) -> String;
    /// The properties that tolerate wiped disks; `None` if the lesson assumes nothing of disks.
    fn tolerate_wipes(&self) -> Option<&'static [&'static str]>;
    fn is_server(&self, id: NodeId) -> bool;
    fn is_linked(&self, a: NodeId, b: NodeId) -> bool;
    fn glance(&self, id: NodeId, lang: Lang) -> Glance;
    fn kind(&self, id: NodeId, lang: Lang) -> NodeKind;
    fn facts(&self, id: NodeId, lang: Lang) -> Option<Vec<Fact>>;
    fn program_step(&self, id: NodeId) -> Option<&'static str>;
    fn outcome(&self, card: &str, lang: Lang) -> String;
    fn lying(&self, lang: Lang) -> &'static str;
    fn shows_clocks(&self) -> bool;
    fn inspect(&self, id: NodeId, lang: Lang) -> NodeView;
    fn sets(&self, lang: Lang) -> Vec<SceneSet>;
    fn sites(&self, lang: Lang) -> Vec<Site>;
    fn lamps(&self, lang: Lang) -> Vec<Lamp>;
    fn backdrop_key(&self) -> u64;
    fn backdrop(&self, lang: Lang) -> Backdrop;
    fn sample(&self) -> Sample;
    fn chart(&self, past: &Past<'_>, lang: Lang) -> Option<Chart>;
    fn property(&self, index: usize) -> Option<(PropertyView, InFact<'_>)>;
    fn requests(&self) -> Vec<RequestChoice>;
    fn lies(&self, node: NodeId) -> Vec<LieChoice>;
    fn timers(&self, node: NodeId, lang: Lang) -> Vec<(Micros, String, Payload)>;
    /// The content of a record.
    fn content<'a>(&self, trace: &'a dyn Trace, id: RecordId, lang: Lang) -> Option<Told<'a>>;
    /// The handler that a record set off.
    fn handler(&self, trace: &dyn Trace, id: RecordId) -> Option<&'static str>;
    fn timer(&self, timer: &Payload, lang: Lang) -> Option<String>;
    fn request(&self, request: &Payload, lang: Lang) -> Option<String>;
    fn lie(&self, lie: Lie, lang: Lang) -> Option<String>;
    fn parse_request(&self, words: &str) -> Option<Payload>;
    fn print_request(&self, request: &Payload) -> Option<String>;
    fn parse_lie(&self, words: &str) -> Option<Lie>;
    fn print_lie(&self, lie: Lie) -> Option<String>;
}

impl dyn super::monitored::MonitoredWorld {
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.node_count()).map(NodeId)
    }
}

impl<L: Taught> WorldView for Typed<L> {
    fn node_count(&self) -> u16 {
        self.world.protocol().node_count()
    }

    fn condition(&self, id: NodeId) -> Option<Condition<'_>> {
        self.world.slot(id).map(condition)
    }

    fn network(&self) -> &Network {
        self.world.network()
    }

    fn flights(&self) -> Vec<Flight> {
        let mut all = Vec::new();
        for (&id, flight) in self.world.in_flight().iter() {
            all.push(Flight {
                id,
                from: flight.from,
                to: flight.to,
                sent: flight.sent,
                leg: flight.leg,
                held: flight.held,
            });
        }
        all
    }

    fn on_its_way(&self, message: MessageId, now: Micros) -> Option<u32> {
        Some(self.world.in_flight().get(&message)?.at_ppm(now))
    }

    fn shortest_way(&self) -> Option<Micros> {
        let mut shortest: Option<Micros> = None;
        for (_, flight) in self.world.in_flight().iter() {
            let way = flight.leg.whole();
            if !flight.held && way > Micros::ZERO && !L::is_background(&self.world, flight) {
                shortest = Some(shortest.unwrap_or(way).min(way));
            }
        }
        shortest
    }

    fn is_background(&self, message: MessageId) -> bool {
        let flight = self.world.in_flight().get(&message);
        flight.is_some_and(|flight| L::is_background(&self.world, flight))
    }

    fn gauges(&self, past: &Past<'_>, lang: Lang) -> Vec<Gauge> {
        L::gauges(&self.world, past, lang)
    }

    fn outlook(&self, lang: Lang) -> Option<Outlook> {
        L::outlook(&self.world, lang)
    }

    fn harm(&self, task: &str, states: [&State; 2], trace: &dyn Trace, lang: Lang) -> Option<Harm> {
        let (_, harm) = L::HARMS.iter().find(|(id, _)| *id == task)?;
        Some(harm(&played::<L>(states, trace), lang))
    }

    fn trial_request(&self) -> Option<Box<dyn AnyTrialRequest>> {
        Some(Box::new(TypedTrialRequest::<L>(L::trial_request(self.world.protocol())?)))
    }

    fn timeout_name(&self, lang: Lang) -> &'static str {
        L::timeout_name(self.world.protocol(), lang)
    }

    fn timeout(&self) -> Option<(Micros, u64)> {
        Some((L::timeout(self.world.protocol())?, L::ROUND_TRIPS))
    }

    fn conclusion(
        &self,
        trace: &dyn Trace,
        records: Range<u32>,
        fault: u32,
        dropped: Option<RecordId>,
        lang: Lang,
    ) -> Option<Conclusion> {
        let trace = &trace.typed::<L>().0;
        let dropped = dropped.and_then(|sent| match &trace.get(sent)?.what {
            What::Sent { from, to, payload, .. } => Some((*from, *to, &**payload)),
            _ => None,
        });
        let [earlier, records] =
            [records.start..fault, fault..records.end].map(|it| trace.range(it.start, it.end).collect());
        L::reason(&Aftermath { world: &self.world, records, earlier, dropped }, lang)
    }

    fn further_causes(&self, trace: &dyn Trace, records: Range<u32>) -> Vec<Cause> {
        let records = trace.typed::<L>().0.range(records.start, records.end);
        let notes = Vec::from_iter(records.filter(|record| matches!(record.what, What::Noted { .. })));
        L::further_causes(self.world.protocol(), &notes)
    }

    fn playground(&self, params: &Params) -> Option<Box<dyn AnyPlayground>> {
        Some(Box::new(TypedPlayground::<L>(L::playground(params)?)))
    }

    fn promises(&self) -> &'static [Promise] {
        L::PROMISES
    }

    fn logs(&self, params: &Params) -> Option<(LogWords, bool)> {
        L::logs(params).map(|logs| (logs.words, logs.is_open))
    }

    fn log_rows(&self, params: &Params, indexes: Range<u64>, lang: Lang) -> Vec<LogRow> {
        L::logs(params).map_or_else(Vec::new, |logs| (logs.rows)(&self.world, indexes, lang))
    }

    fn overwrites(&self, params: &Params, trace: &dyn Trace, records: Range<u32>) -> Vec<RecordId> {
        L::logs(params).map_or_else(Vec::new, |logs| {
            let records = trace.typed::<L>().0.range(records.start, records.end).rev();
            records.filter(|it| (logs.overwrites)(it)).map(|it| it.id).collect()
        })
    }

    fn tolerate_wipes(&self) -> Option<&'static [&'static str]> {
        L::ASSUMES_DURABLE_DISKS.then_some(L::TOLERATE_WIPES)
    }

    fn side(&self, nodes: &[NodeId], lang: Lang) -> Option<String> {
        L::side(&self.world, nodes, lang)
    }

    fn note_row(&self, trace: &dyn Trace, id: RecordId, lang: Lang) -> Option<NoteRow> {
        let What::Noted { note, .. } = &trace.typed::<L>().0.get(id)?.what else {
            return None;
        };
        Some(match L::ROWS {
            Some(rows) => (rows.note)(note, Some(&self.world), lang),
            None => NoteRow::new(
                if L::mark(note).is_some() { Rank::Major } else { Rank::Minor },
                L::note(&self.world, note, lang),
            ),
        })
    }

    fn player(&self, role: u8) -> Option<NodeId> {
        self.world.player(role)
    }

    fn check(&self, input: &Input) -> Result<Option<NodeId>, InputError> {
        self.world.check(input)
    }

    fn name(&self, id: NodeId) -> String {
        L::name(&self.world, id)
    }

    fn is_server(&self, id: NodeId) -> bool {
        L::is_server(&self.world, id)
    }

    fn is_linked(&self, a: NodeId, b: NodeId) -> bool {
        L::is_linked(&self.world, a, b)
    }

    fn glance(&self, id: NodeId, lang: Lang) -> Glance {
        L::glance(&self.world, id, lang)
    }

    fn kind(&self, id: NodeId, lang: Lang) -> NodeKind {
        L::kind(&self.world, id, lang)
    }

    fn facts(&self, id: NodeId, lang: Lang) -> Option<Vec<Fact>> {
        L::facts(&self.world, id, lang)
    }

    fn program_step(&self, id: NodeId) -> Option<&'static str> {
        L::program_step(&self.world, id)
    }

    fn lying(&self, lang: Lang) -> &'static str {
        L::lying(lang)
    }

    fn shows_clocks(&self) -> bool {
        L::SHOWS_CLOCKS
    }

    fn outcome(&self, card: &str, lang: Lang) -> String {
        L::outcome(card, &self.world, lang)
    }

    fn inspect(&self, id: NodeId, lang: Lang) -> NodeView {
        L::inspect(&self.world, id, lang)
    }

    fn sets(&self, lang: Lang) -> Vec<SceneSet> {
        L::sets(&self.world, lang)
    }

    fn sites(&self, lang: Lang) -> Vec<Site> {
        L::sites(&self.world, lang)
    }

    fn lamps(&self, lang: Lang) -> Vec<Lamp> {
        L::lamps(&self.world, &self.watches[..self.shared.properties], lang)
    }

    fn backdrop_key(&self) -> u64 {
        L::backdrop_key(&self.world)
    }

    fn backdrop(&self, lang: Lang) -> Backdrop {
        L::backdrop(&self.world, &mut self.shared.memo.borrow_mut(), lang)
    }

    fn sample(&self) -> Sample {
        L::SAMPLING.map_or_else(Sample::default, |sampling| (sampling.read)(&self.world))
    }

    fn chart(&self, past: &Past<'_>, lang: Lang) -> Option<Chart> {
        L::chart(&self.world, past, &mut self.shared.memo.borrow_mut(), lang)
    }

    fn property(&self, index: usize) -> Option<(PropertyView, InFact<'_>)> {
        self.watches[..self.shared.properties].get(index).map(|watch| (PropertyView::of(watch), watch.in_fact()))
    }

    fn requests(&self) -> Vec<RequestChoice> {
        let mut all = Vec::new();
        for (node, request) in &L::requests(&self.world) {
            all.push(RequestChoice {
                node: *node,
                label: Text::made(L::request(request, Lang::En), L::request(request, Lang::Zh)),
                request: Payload::of(request),
            });
        }
        all
    }

    fn lies(&self, node: NodeId) -> Vec<LieChoice> {
        L::lies(&self.world, node)
    }

    fn timers(&self, node: NodeId, lang: Lang) -> Vec<(Micros, String, Payload)> {
        let mut all = Vec::new();
        if let Some(slot) = self.world.slot(node) {
            for (timer, armed) in slot.timers.iter() {
                all.push((armed.fire_at, L::timer(timer, lang), Payload::of(timer)));
            }
        }
        all
    }

    fn content<'a>(&self, trace: &'a dyn Trace, id: RecordId, lang: Lang) -> Option<Told<'a>> {
        let says = trace.says(id, lang).unwrap_or_default();
        Some(match &trace.typed::<L>().0.get(id)?.what {
            What::Input { input, node } => Told::Input(input, *node),
            What::Ignored { input, error } => Told::Ignored(input, *error),
            What::Booted { node } => Told::Booted(*node),
            What::Sent { from, to, .. } => Told::Sent(*from, *to, says),
            What::Delivered { from, to, .. } => Told::Delivered(*from, *to, says),
            What::Lost { from, to, reason, .. } => Told::Lost(*from, *to, says, *reason),
            What::Fired { node, timer } => Told::Fired(*node, L::timer(timer, lang)),
            What::Invoked { node, request, .. } => Told::Invoked(*node, L::request(request, lang)),
            What::Replied { node, reply, .. } => {
                Told::Replied(*node, reply.as_ref().map(|reply| L::reply(reply, lang)))
            }
            What::Spoiled { node, torn } => Told::Spoiled(*node, *torn),
            What::Noted { node, note } => Told::Noted(*node, L::note(&self.world, note, lang)),
        })
    }

    fn handler(&self, trace: &dyn Trace, id: RecordId) -> Option<&'static str> {
        let trace = trace.typed::<L>();
        let of = |node, handled| Some(L::handler(&self.world, node, handled));
        match &trace.0.get(id)?.what {
            What::Booted { node } => of(*node, Handled::Boot),
            What::Delivered { to, .. } => of(*to, Handled::Message(trace.payload(id)?)),
            What::Fired { node, timer } => of(*node, Handled::Timer(timer)),
            What::Input { input, .. } => match &**input {
                Input::Request(node, request) => of(*node, Handled::Request(&request.read()?)),
                _ => None,
            },
            _ => None,
        }
    }

    fn timer(&self, timer: &Payload, lang: Lang) -> Option<String> {
        Some(L::timer(&timer.read::<TimerOf<L>>()?, lang))
    }

    fn request(&self, request: &Payload, lang: Lang) -> Option<String> {
        Some(L::request(&request.read::<RequestOf<L>>()?, lang))
    }

    fn lie(&self, lie: Lie, lang: Lang) -> Option<String> {
        L::lie(&self.world, lie, lang)
    }

    fn parse_request(&self, words: &str) -> Option<Payload> {
        Some(Payload::of(&L::parse_request(words)?))
    }

    fn print_request(&self, request: &Payload) -> Option<String> {
        Some(L::print_request(&request.read()?))
    }

    fn parse_lie(&self, words: &str) -> Option<Lie> {
        L::parse_lie(&self.world, words)
    }

    fn print_lie(&self, lie: Lie) -> Option<String> {
        L::print_lie(&self.world, lie)
    }
}
