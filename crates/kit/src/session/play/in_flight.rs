//! The list of the messages in flight. It is read from the world, so it names them whatever room the stage has.
//!
//! Messages that look and read the same form a group. Its *routes* say who sends to whom, as in "S5 → S1 S2". With many
//! messages the list is *condensed*: they are grouped by look alone.

use crate::scene::{Capsule, Glyph};
use crate::session::run::session::Session;
use crate::session::world::world_view::Flight;
use engine::i18n::{Lang, say};
use engine::sim::{MessageId, NodeId};

/// With more messages than this, all of a kind share a row, whatever they carry and wherever they go.
const DETAILED_MAX: usize = 40;
/// The most routes in one row. Further ones get another row.
const ROUTES_MAX: usize = 2;
/// In a longer list of nodes, consecutive ones are written as a range.
const NAMES_MAX: usize = 5;

/// Messages in flight that say the same.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs)]
pub struct FlightRow {
    /// What they say: "vote for me · term 2".
    pub label: String,
    /// Their senders and receivers: "S5 → S1 S2 S3".
    pub routes: String,
    /// The shape and colour of their tokens.
    pub glyph: Glyph,
    /// Whether they are replies, which are drawn outlined.
    pub is_answer: bool,
    pub messages: Vec<MessageId>,
}

/// The rows of all messages in flight that are not periodic, the oldest first.
pub fn in_flight(run: &Session, lang: Lang) -> Vec<FlightRow> {
    let mut flights = run.state.world.flights();
    flights.retain(|flight| !run.is_periodic(flight.sent, flight.id));
    let is_condensed = flights.len() > DETAILED_MAX;
    let mut groups: Vec<(FlightRow, Vec<&Flight>)> = Vec::new();
    for flight in &flights {
        let Some(glyph) = run.trace().glyph(flight.sent) else { continue };
        let label = (!is_condensed).then(|| label_of(run, flight, lang));
        let is_alike = |row: &FlightRow| row.glyph == glyph && label.as_ref().is_none_or(|it| it.verb == row.label);
        if let Some((_, group)) = groups.iter_mut().find(|(row, group)| is_alike(row) && group[0].held == flight.held) {
            group.push(flight);
        } else {
            let Capsule { verb: label, is_answer, .. } = label.unwrap_or_else(|| label_of(run, flight, lang));
            groups.push((
                FlightRow { label, routes: String::new(), glyph, is_answer, messages: Vec::new() },
                vec![flight],
            ));
        }
    }
    let mut rows = Vec::new();
    for (mut row, group) in groups {
        if is_condensed && group.len() > 1 {
            row.label = say!(lang, "{} like “{}”", "{} 条，如“{}”", group.len(), row.label);
        }
        for routes in routes(&group, is_condensed).chunks(ROUTES_MAX) {
            let on_routes = group.iter().filter(|flight| routes.iter().any(|route| route.from.contains(&flight.from)));
            let words = routes
                .iter()
                .map(|route| format!("{} → {}", names(run, &route.from, lang), names(run, &route.to, lang)));
            let routes = Vec::from_iter(words).join("; ");
            rows.push(FlightRow { routes, messages: on_routes.map(|flight| flight.id).collect(), ..row.clone() });
        }
    }
    rows
}

/// A message's label, with its whole text in the field `verb`.
fn label_of(run: &Session, flight: &Flight, lang: Lang) -> Capsule {
    let described = || Capsule::new(run.trace().says(flight.sent, lang).unwrap_or_default());
    let mut capsule = run.trace().capsule(flight.sent, lang).unwrap_or_else(described);
    if let Some((value, _)) = capsule.chip.take() {
        capsule.verb = format!("{} · {value}", capsule.verb);
    }
    if flight.held {
        capsule.verb += lang.pick(" (held)", "（已扣住）");
    }
    capsule
}

/// Sorted senders and receivers. Unless the list is condensed, each sender has a message for each receiver.
struct Route {
    from: Vec<NodeId>,
    to: Vec<NodeId>,
}

#[derive(PartialEq)]
enum Repeats {
    Drop,
    Keep,
}

/// Groups the senders that have the same receivers. A condensed list has a single route.
fn routes(flights: &[&Flight], is_condensed: bool) -> Vec<Route> {
    let sorted = |ids: &mut dyn Iterator<Item = NodeId>, repeats: Repeats| {
        let mut all = Vec::new();
        for id in ids {
            match all.binary_search(&id) {
                Ok(_) if repeats == Repeats::Drop => {}
                Ok(index) | Err(index) => all.insert(index, id),
            }
        }
        all
    };
    let senders = sorted(&mut flights.iter().map(|flight| flight.from), Repeats::Drop);
    if is_condensed {
        return vec![Route { from: senders, to: sorted(&mut flights.iter().map(|flight| flight.to), Repeats::Drop) }];
    }
    let mut routes: Vec<Route> = Vec::new();
    for from in senders {
        let to =
            sorted(&mut flights.iter().filter(|flight| flight.from == from).map(|flight| flight.to), Repeats::Keep);
        match routes.iter_mut().find(|route| route.to == to) {
            Some(route) => route.from.push(from),
            None => routes.push(Route { from: vec![from], to }),
        }
    }
    routes
}

/// "S1 S2 (2 messages)" if S2 comes twice, and "C1–C40 C42" for many.
fn names(run: &Session, nodes: &[NodeId], lang: Lang) -> String {
    let name = |id: NodeId| run.state.world.name(id);
    let has_ranges = nodes.len() > NAMES_MAX && nodes.windows(2).all(|pair| pair[0] != pair[1]);
    // A range needs consecutive ids and the same initial, so that it never runs from "S5" on to "C1".
    let is_next = |a: NodeId, b: NodeId| a.0 + 1 == b.0 && name(a).get(..1) == name(b).get(..1);
    let parts = nodes.chunk_by(|a, b| a == b || has_ranges && is_next(*a, *b)).map(|part| match *part {
        [first, .., last] if first == last => say!(lang, "{} ({} messages)", "{}（{} 条）", name(first), part.len()),
        [first, .., last] => format!("{}–{}", name(first), name(last)),
        _ => name(part[0]),
    });
    Vec::from_iter(parts).join(" ")
}
