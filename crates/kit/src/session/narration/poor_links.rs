//! Names the slow or lossy links, or the slow nodes, that best explain why requests fail.
//!
//! A link is *poor* if an answer over it takes much of the lesson's timeout, or if it loses many messages.

use super::sentences::Narrator;
use super::title::percent;
use crate::session::run::session::Session;
use crate::session::view::fault_labels::{mean_latency, short};
use core::mem::discriminant;
use engine::i18n::say;
use engine::sim::{Input, LinkChange, LinkSettings, LinkTo, Micros, NodeFault, NodeId, Power, Target};

const POOR_LOSS_PPM: u32 = 200_000;
/// The most links or nodes that a sentence names.
const PLACES_MAX: usize = 5;

/// Which poor links are worth a sentence. Each includes those after it.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Mention {
    Any,
    /// Those that lose messages.
    Serious,
    /// Those on which a round trip takes longer than the timeout.
    TooSlow,
}

#[derive(Copy, Clone, PartialEq)]
enum Place {
    Everywhere,
    Node(NodeId),
    Link(NodeId, NodeId),
    OneWay(NodeId, NodeId),
}

impl Place {
    fn both_ways(self) -> Self {
        match self {
            Self::OneWay(from, to) => Self::Link(from.min(to), from.max(to)),
            _ => self,
        }
    }
}

#[derive(Copy, Clone, PartialEq)]
enum Defect {
    Slow { one_way: Micros, round_trip: Micros, timeout: Micros },
    Lossy { ppm: u32 },
}

impl Defect {
    /// Orders defects by how much they explain.
    fn weight(self) -> (Mention, u64) {
        match self {
            Self::Slow { round_trip, timeout, .. } if round_trip > timeout => (Mention::TooSlow, round_trip.0),
            Self::Slow { round_trip, .. } => (Mention::Any, round_trip.0),
            Self::Lossy { ppm } => (Mention::Serious, ppm.into()),
        }
    }
}

fn poor_places(run: &Session) -> Vec<(Place, Defect)> {
    let (world, mut found) = (&run.state.world, Vec::new());
    let (network, timeout) = (world.network(), world.timeout());
    let lateness = |id| world.condition(id).map_or(Micros::ZERO, |it| it.slow);
    let mut check = |place: Place, [there, back]: [LinkSettings; 2], late: Micros| {
        let [one_way, way_back] = [there, back].map(|way| mean_latency(way.latency));
        let round_trip = one_way + way_back + late;
        let strained = timeout.filter(|(timeout, trips)| round_trip.0 > timeout.0 / trips && one_way >= way_back);
        if let Some((timeout, _)) = strained {
            // A round trip has no direction.
            let place = if one_way > timeout && one_way > way_back { place } else { place.both_ways() };
            found.push((place, Defect::Slow { one_way, round_trip, timeout }));
        }
        if there.loss_ppm >= POOR_LOSS_PPM {
            let place = if there.loss_ppm == back.loss_ppm { place.both_ways() } else { place };
            found.push((place, Defect::Lossy { ppm: there.loss_ppm }));
        }
    };
    let usual = network.default_settings();
    for (from, to, there) in network.special().filter(|(from, to, _)| network.cut(*from, *to).is_none()) {
        check(Place::OneWay(from, to), [there, network.settings(to, from)], lateness(from).max(lateness(to)));
    }
    for id in world.ids().filter(|id| lateness(*id) > Micros::ZERO) {
        check(Place::Node(id), [LinkSettings::with_latency(usual.latency); 2], lateness(id));
    }
    check(Place::Everywhere, [usual; 2], Micros::ZERO);
    found
}

/// The worst defect, and places of one kind that have it. There is at least one.
pub(super) struct Worst {
    defect: Defect,
    places: Vec<Place>,
}

impl Worst {
    /// `None` unless a defect is bad enough to `mention`.
    pub fn of(run: &Session, mention: Mention) -> Option<Self> {
        let all = poor_places(run);
        let (worst, defect) = *all.iter().max_by_key(|(_, defect)| defect.weight())?;
        let alike =
            all.into_iter().filter(|(place, own)| *own == defect && discriminant(place) == discriminant(&worst));
        let mut places = crate::distinct(alike.map(|(place, _)| place));
        places.truncate(PLACES_MAX);
        (defect.weight().0 >= mention).then_some(Self { defect, places })
    }

    /// Whether this input sets the defect at one of the places.
    fn covers(&self, input: &Input) -> bool {
        let has = |place: Place| self.places.contains(&place) || self.places.contains(&place.both_ways());
        match (input, self.defect) {
            (Input::Node(Target::Node(id), NodeFault::Slow(_)), _) => has(Place::Node(*id)),
            (Input::Link(links, LinkChange::Latency(_)), Defect::Slow { .. })
            | (Input::Link(links, LinkChange::Loss(_)), Defect::Lossy { .. }) => match *links {
                LinkTo::All => has(Place::Everywhere),
                LinkTo::OneWay(from, to) => has(Place::OneWay(from, to)),
            },
            _ => false,
        }
    }
}

impl Narrator<'_> {
    fn places(self, places: &[Place]) -> String {
        let lang = self.lang;
        let name = |place: &Place| match *place {
            Place::Everywhere => String::new(),
            Place::Node(id) => self.name(id),
            Place::Link(one, other) => format!("{}–{}", self.name(one), self.name(other)),
            Place::OneWay(from, to) => format!("{}→{}", self.name(from), self.name(to)),
        };
        let names = Vec::from_iter(places.iter().map(name)).join(lang.pick(", ", "、"));
        match *places {
            [Place::Everywhere] => String::new(),
            [Place::Node(_), ..] => say!(lang, " to or from {names}", "{names} 收发的"),
            [Place::Link(a, b)] => say!(lang, " between {} and {}", "{} 与 {} 之间的", self.name(a), self.name(b)),
            [Place::OneWay(a, b)] => say!(lang, " from {} to {}", "{} 发给 {} 的", self.name(a), self.name(b)),
            _ => say!(lang, " on the links {names}", "链路 {names} 上的"),
        }
    }

    /// Such as "A round trip to or from S3 takes about 400 ms, longer than the ballot timeout (300 ms)."
    fn defect(self, worst: &Worst) -> String {
        let lang = self.lang;
        let place = self.places(&worst.places);
        match worst.defect {
            Defect::Slow { one_way, round_trip, timeout } => {
                // Some links carry messages in one direction only, so a round trip is named only where it takes one.
                let (what, took) = match one_way > timeout {
                    true => (lang.pick("A message", "一条消息"), short(one_way)),
                    false => (lang.pick("A round trip", "一次往返"), short(round_trip)),
                };
                let (name, limit) = (self.run.state.world.timeout_name(lang), short(timeout));
                let how = match round_trip > timeout {
                    true => say!(lang, "longer than {name} ({limit})", "超过了{name}（{limit}）"),
                    false => say!(lang, "a good part of {name} ({limit})", "占去了{name}（{limit}）的不小一部分"),
                };
                say!(lang, "{what}{place} takes about {took}, {how}.", "{place}{what}大约需要 {took}，{how}。")
            }
            Defect::Lossy { ppm } => {
                say!(lang, "About {} % of messages{place} are lost.", "{place}消息大约有 {}% 会丢失。", percent(ppm))
            }
        }
    }

    /// A sentence on the worst links, if they lose messages or are too slow.
    pub(super) fn poor_links(self) -> Option<String> {
        Some(self.defect(&Worst::of(self.run, Mention::Serious)?))
    }

    /// Why requests fail: the worst links, if they are bad enough to `mention`, and the nodes that do not run. Those
    /// suffice if they are all the faults of the run. Otherwise a last sentence says that others may matter, even
    /// repaired ones, whose damage can last.
    pub(super) fn obstacles(self, mention: Mention) -> Option<String> {
        let (lang, world, script) = (self.lang, &self.run.state.world, &self.run.branch().script);
        let worst = Worst::of(self.run, mention)?;
        let mut words = self.defect(&worst);
        let is_stopped = |id| world.condition(id).is_some_and(|it| !matches!(it.power, Power::Up | Power::Off));
        let stopped = Vec::from_iter(world.ids().filter(|id| is_stopped(*id)));
        match stopped.len() {
            0 => {}
            1 => words += &say!(lang, " {} is not running.", "{} 没有运行。", self.list(&stopped)),
            _ => words += &say!(lang, " {} are not running.", "{} 都没有运行。", self.list(&stopped)),
        }
        let is_named = |input: &Input| match input {
            Input::Node(Target::Node(id), NodeFault::Crash | NodeFault::Pause) => stopped.contains(id),
            _ => worst.covers(input),
        };
        let done = &script.0[..script.count_before(self.run.state.at.steps)];
        if done.iter().any(|entry| entry.input.is_fault() && !is_named(&entry.input)) {
            words += lang.pick(" Other faults may play a part too.", "其他故障也可能有影响。");
        }
        Some(words)
    }
}
