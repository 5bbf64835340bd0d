//! Qualifies a lesson's outlook, which asks only who reaches whom, where links are slow or lossy or nodes are slow.
//!
//! A link is *poor* if an answer over it takes much of the lesson's timeout, or if it loses many messages. A
//! promise of progress stands only if the lesson would also make it with all poor links cut.

use super::sentences::{Narrator, fix_spacing};
use super::title::percent;
use crate::session::api::session::Session;
use crate::session::lesson::outlook::{Outlook, Progress};
use crate::session::run::any_run::AnyRun;
use crate::session::script::Entry;
use crate::session::view::fault_labels::{mean_latency, short};
use engine::i18n::{Lang, say};
use engine::sim::{Input, LinkSettings, Micros, NodeId};

const POOR_LOSS_PPM: u32 = 200_000;
/// With more poor links, a promise is withdrawn without trying to do without them. The account is read in every frame.
const CUTS_MAX: usize = 64;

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
    /// Orders defects by how much they explain. One of zero is mentioned only if a promise depends on it.
    fn weight(self) -> (u8, u64) {
        match self {
            Self::Slow { round_trip, timeout, .. } => (2 * u8::from(round_trip > timeout), round_trip.0),
            Self::Lossy { ppm } => (1, ppm.into()),
        }
    }
}

fn poor_places(run: &AnyRun) -> Vec<(Place, Defect)> {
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

/// Whether the lesson still promises progress in a copy of the world in which the poor links are cut.
fn is_promised_without(run: &AnyRun, poor: &[(Place, Defect)]) -> bool {
    let mut links = Vec::new();
    for (place, _) in poor {
        match *place {
            Place::Everywhere => return false,
            Place::Node(id) => links.extend(run.state.world.ids().filter(|it| *it != id).map(|other| (id, other))),
            Place::Link(from, to) => links.push((from, to)),
        }
    }
    if links.len() > CUTS_MAX {
        return false;
    }
    let (mut world, mut position) = (run.state.world.copy(), run.state.at.clone());
    world.drop_monitors();
    for input in links.into_iter().flat_map(|(one, other)| [Input::Cut(one, other), Input::Cut(other, one)]) {
        world.step(Some(&Entry { step: position.steps, at: position.now, input }), &mut position);
    }
    world.outlook(Lang::En).is_some_and(|it| it.progress == Progress::Promised)
}

impl Narrator<'_> {
    /// Such as "a round trip to or from S3 can take 400 ms, longer than one of the timeouts (300 ms)".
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
                    true => (lang.pick("messages", "消息"), short(one_way)),
                    false => (lang.pick("a round trip", "一次往返"), short(round_trip)),
                };
                let limit = short(timeout);
                let how = match round_trip > timeout {
                    true => say!(lang, "longer than one of the timeouts ({limit})", "超过了其中一项超时（{limit}）"),
                    false => say!(
                        lang,
                        "a good part of one of the timeouts ({limit})",
                        "占去了其中一项超时（{limit}）的不小一部分"
                    ),
                };
                say!(lang, "{what}{place} can take {took}, {how}", "{place}{what}可能需要 {took}，{how}")
            }
            Defect::Lossy { ppm } => {
                say!(lang, "up to {} % of messages{place} are lost", "{place}消息最多有 {}% 会丢失", percent(ppm))
            }
        }
    }

    /// A sentence on the worst poor link, to follow a statement that makes no promise. It may be empty.
    pub(super) fn remark_on_links(self) -> String {
        let worst = poor_places(self.run).into_iter().max_by_key(|(_, defect)| defect.weight());
        let Some((place, defect)) = worst.filter(|(_, defect)| defect.weight().0 > 0) else { return String::new() };
        let mut words = self.defect(place, defect);
        words.get_mut(..1).map(str::make_ascii_uppercase);
        say!(self.lang, " {words}.", "{words}。")
    }
}

/// What the system can still do, as the account says it.
pub fn outlook(run: &dyn Session, lang: Lang) -> Option<Outlook> {
    qualified_outlook(AnyRun::of(run)?, lang)
}

/// The lesson's outlook, with what slow or lossy links mean for it.
pub(super) fn qualified_outlook(run: &AnyRun, lang: Lang) -> Option<Outlook> {
    let (mut outlook, poor, narrator) = (run.state.world.outlook(lang)?, poor_places(run), Narrator { run, lang });
    if let Some(&(place, defect)) = poor.iter().max_by_key(|(_, defect)| defect.weight()) {
        match outlook.progress {
            Progress::Denied => {}
            Progress::Promised if !is_promised_without(run, &poor) => {
                let words = narrator.defect(place, defect);
                outlook.sentence +=
                    &say!(lang, " But {words}, so that is not certain.", "但 {words}，所以这一点没有保证。");
                outlook.progress = Progress::Unstated;
            }
            _ => outlook.sentence += &narrator.remark_on_links(),
        }
    }
    outlook.sentence = fix_spacing(&outlook.sentence);
    Some(outlook)
}
