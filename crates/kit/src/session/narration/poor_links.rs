//! Names the slow or lossy link, or the slow node, that best explains why requests fail.
//!
//! A link is *poor* if an answer over it takes much of the lesson's timeout, or if it loses many messages.

use super::sentences::Narrator;
use super::title::percent;
use crate::session::run::session::Session;
use crate::session::view::fault_labels::{mean_latency, short};
use engine::i18n::say;
use engine::sim::{LinkSettings, Micros, NodeId};

const POOR_LOSS_PPM: u32 = 200_000;

/// Which poor links are worth a sentence. Each includes those after it.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Mention {
    Any,
    /// Those that lose messages.
    Serious,
    /// Those on which a round trip takes longer than the timeout.
    TooSlow,
}

#[derive(Copy, Clone)]
enum Place {
    Everywhere,
    Node(NodeId),
    Link(NodeId, NodeId),
}

#[derive(Copy, Clone)]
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
    let mut check = |place, ways: [LinkSettings; 2], late: Micros| {
        let [there, back] = ways.map(|way| mean_latency(way.latency));
        let (one_way, round_trip) = (there.max(back), there + back + late);
        let slow = timeout
            .filter(|(timeout, trips)| round_trip.0 > timeout.0 / trips)
            .map(|(timeout, _)| Defect::Slow { one_way, round_trip, timeout });
        let ppm = ways[0].loss_ppm.max(ways[1].loss_ppm);
        found.extend(
            slow.into_iter().chain((ppm >= POOR_LOSS_PPM).then_some(Defect::Lossy { ppm })).map(|it| (place, it)),
        );
    };
    let usual = network.default_settings();
    for (from, to, there) in network.special().filter(|(from, to, _)| network.cut(*from, *to).is_none()) {
        check(Place::Link(from, to), [there, network.settings(to, from)], lateness(from).max(lateness(to)));
    }
    for id in world.ids().filter(|id| lateness(*id) > Micros::ZERO) {
        check(Place::Node(id), [LinkSettings::with_latency(usual.latency); 2], lateness(id));
    }
    check(Place::Everywhere, [usual; 2], Micros::ZERO);
    found
}

impl Narrator<'_> {
    /// Such as "a round trip to or from S3 takes about 400 ms, longer than the ballot timeout (300 ms)".
    fn defect(self, place: Place, defect: Defect) -> String {
        let lang = self.lang;
        let place = match place {
            Place::Everywhere => String::new(),
            Place::Node(id) => say!(lang, " to or from {}", "{} 收发的", self.name(id)),
            Place::Link(one, other) => {
                say!(
                    lang,
                    " between {} and {}",
                    "{} 与 {} 之间的",
                    self.name(one.min(other)),
                    self.name(one.max(other))
                )
            }
        };
        match defect {
            Defect::Slow { one_way, round_trip, timeout } => {
                // Some links carry messages in one direction only, so a round trip is named only where it takes one.
                let (what, took) = match one_way > timeout {
                    true => (lang.pick("a message", "一条消息"), short(one_way)),
                    false => (lang.pick("a round trip", "一次往返"), short(round_trip)),
                };
                let (name, limit) = (self.run.state.world.timeout_name(lang), short(timeout));
                let how = match round_trip > timeout {
                    true => say!(lang, "longer than {name} ({limit})", "超过了{name}（{limit}）"),
                    false => say!(lang, "a good part of {name} ({limit})", "占去了{name}（{limit}）的不小一部分"),
                };
                say!(lang, "{what}{place} takes about {took}, {how}", "{place}{what}大约需要 {took}，{how}")
            }
            Defect::Lossy { ppm } => {
                say!(lang, "about {} % of messages{place} are lost", "{place}消息大约有 {}% 会丢失", percent(ppm))
            }
        }
    }

    /// A sentence on the worst poor link, if that is bad enough to `mention`.
    pub(super) fn poor_link(self, mention: Mention) -> Option<String> {
        self.worst_of(poor_places(self.run), mention)
    }

    /// The same, of the links that are slow.
    pub(super) fn slow_link(self, mention: Mention) -> Option<String> {
        let mut places = poor_places(self.run);
        places.retain(|(_, defect)| matches!(defect, Defect::Slow { .. }));
        self.worst_of(places, mention)
    }

    fn worst_of(self, places: Vec<(Place, Defect)>, mention: Mention) -> Option<String> {
        let worst = places.into_iter().max_by_key(|(_, defect)| defect.weight());
        let (place, defect) = worst.filter(|(_, defect)| defect.weight().0 >= mention)?;
        let mut words = self.defect(place, defect);
        words.get_mut(..1).map(str::make_ascii_uppercase);
        Some(say!(self.lang, "{words}.", "{words}。"))
    }
}
