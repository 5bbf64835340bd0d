//! The map of a night. It shows the nodes as they were before the fault, and what the learner has been told since.

use super::Name;
use super::card::{Card, arrivals};
use super::inquiry::Inquiry;
use super::night::Quiet;
use crate::i18n::{Lang, say};
use crate::scene::{Pictogram, Point};
use crate::session::RunReader;

/// Where a mark stands, as a share of the way from the sender to the receiver.
const MARK_AT: f64 = 0.56;

/// Its points are shares of its width and height.
#[derive(PartialEq, Debug)]
pub struct Map {
    pub nodes: Vec<MapNode>,
    pub wires: Vec<Wire>,
    pub marks: Vec<Mark>,
}

#[derive(PartialEq, Debug)]
pub struct MapNode {
    pub name: Name,
    pub at: Point,
    pub pictogram: Pictogram,
    /// Its kind, or its role before the fault.
    pub caption: String,
    pub state: State,
}

#[derive(PartialEq, Debug)]
pub enum State {
    Off,
    Unasked,
    Silent,
    Answered(Card),
}

#[derive(PartialEq, Debug)]
pub struct Wire {
    pub ends: [Point; 2],
    /// Whether both ends have answered.
    pub is_known: bool,
}

/// A direction of a link in which messages were lost or late.
#[derive(PartialEq, Debug)]
pub struct Mark {
    pub at: Point,
    pub is_loss: bool,
    pub direction: String,
    pub words: String,
}

impl Map {
    pub fn of(inquiry: &Inquiry, quiet: &Quiet, lang: Lang) -> Self {
        let case = inquiry.case;
        let node = |(name, at)| {
            let (_, plate) = RunReader::of(&quiet.onset.session).plate(quiet.onset.id(name), lang);
            let state = if case.is_off(name) {
                State::Off
            } else if inquiry.asked.contains(&name) {
                Card::of(inquiry, &quiet.evidence, name, lang).map_or(State::Silent, State::Answered)
            } else {
                State::Unasked
            };
            let caption = match state {
                State::Off => say!(lang, "switched off", "已关闭"),
                State::Silent => say!(lang, "no answer", "没有回答"),
                _ if case.has_roles && quiet.was_leader(name) => say!(lang, "was leader", "原是领导者"),
                _ if case.has_roles => say!(lang, "was follower", "原是跟随者"),
                _ => plate.kind.noun.to_lowercase(),
            };
            MapNode { name, at, pictogram: plate.kind.pictogram, caption, state }
        };
        let mut nodes = Vec::from_iter(case.picture.spots().into_iter().map(node));
        nodes.sort_by_key(|it| it.name);
        let find = |name: Name| nodes.iter().find(|it| it.name == name).expect("a link joins nodes of the map");
        let (mut wires, mut marks) = (Vec::new(), Vec::new());
        for (a, b) in case.links() {
            let is_known = [a, b].iter().all(|end| matches!(find(end).state, State::Answered(_)));
            wires.push(Wire { ends: [find(a).at, find(b).at], is_known });
            for (from, to) in [(a, b), (b, a)] {
                let found = inquiry.arrivals(from, to).filter(|it| !it.are_complete() || it.late_ms.is_some());
                let (start, end) = (find(from).at, find(to).at);
                marks.extend(found.map(|found| Mark {
                    at: Point { x: start.x + MARK_AT * (end.x - start.x), y: start.y + MARK_AT * (end.y - start.y) },
                    is_loss: !found.are_complete(),
                    direction: format!("{from} → {to}"),
                    words: arrivals(found, lang),
                }));
            }
        }
        Self { nodes, wires, marks }
    }
}
