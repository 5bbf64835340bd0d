//! Choosing a network partition: the reader picks one side, by pressing nodes or drawing a stroke, and this module
//! turns the choice into inputs.

use crate::scene::{Point, SceneLink};
use crate::sim::{Input, NodeId};
use kit::board::intersection;

/// A stroke is a loop if the gap between its ends is less than this part of its length.
const LOOP_GAP: f64 = 0.3;
/// The direction of a stroke's end is measured over so many pixels, since a hand slips as it lets go.
const END_PX: f64 = 40.0;
/// Further than any stage is wide.
const FAR_PX: f64 = 10_000.0;
/// Pairs without a link are cut too, since they may get one later, but only if the sides make at most this many pairs.
const PAIRS_MAX: usize = 200;

/// Each node, with its name and whether it is a server.
type Nodes = [(NodeId, String, bool)];

/// How the sides are cut apart.
#[derive(Copy, Clone, Default, PartialEq, Debug)]
pub struct Options {
    /// Clients are on neither side, and reach both.
    pub spares_clients: bool,
    /// The chosen side hears nothing, but can still send.
    pub is_one_way: bool,
    /// Earlier cuts stay, which can make a third group.
    pub keeps_cuts: bool,
}

/// What the reader has chosen so far.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct PartitionDraft {
    pub side: Vec<NodeId>,
    pub options: Options,
}

impl PartitionDraft {
    /// Moves a node to the other side. A client that was on neither goes to the chosen one.
    pub fn toggle(&mut self, id: NodeId, nodes: &Nodes) {
        let [chosen, others] = self.sides(nodes);
        // Pressing a spared client ends the sparing of all clients.
        let has_side = chosen.contains(&id) || others.contains(&id);
        self.options.spares_clients &= has_side;
        self.side.retain(|other| *other != id);
        self.side.extend((!chosen.contains(&id)).then_some(id));
    }

    /// The chosen side, and the other.
    pub fn sides(&self, nodes: &Nodes) -> [Vec<NodeId>; 2] {
        let sided = nodes.iter().filter(|(.., is_server)| *is_server || !self.options.spares_clients);
        let (chosen, others) = sided.map(|(id, ..)| *id).partition(|id| self.side.contains(id));
        [chosen, others]
    }

    /// The inputs that create the partition; none if a side is empty.
    pub fn inputs(&self, nodes: &Nodes, links: &[SceneLink]) -> Vec<Input> {
        let [chosen, others] = self.sides(nodes);
        let Options { spares_clients, is_one_way, keeps_cuts } = self.options;
        if chosen.is_empty() || others.is_empty() {
            return Vec::new();
        }
        // `Input::Partition` replaces the earlier cuts among the nodes that it lists. If clients are left out, or
        // the cut is one-way, the earlier cuts must be healed first.
        let has_cuts = links.iter().any(|link| link.cut_ab || link.cut_ba);
        let heal = (has_cuts && !keeps_cuts && (spares_clients || is_one_way)).then_some(Input::HealAll);
        if !is_one_way && !keeps_cuts {
            return heal.into_iter().chain([Input::Partition(vec![chosen, others])]).collect();
        }
        // `Input::Partition` can neither cut one way nor keep earlier cuts, so cut each direction by itself.
        let needs_cut = |(from, to): &(NodeId, NodeId)| {
            // A link has the lower id as `a`.
            let link = links.iter().find(|it| (it.a, it.b) == (*from.min(to), *from.max(to)));
            let Some(link) = link else { return chosen.len() * others.len() <= PAIRS_MAX };
            let is_cut_already = if link.a == *from { link.cut_ab } else { link.cut_ba };
            !(keeps_cuts && is_cut_already)
        };
        let inward = others.iter().flat_map(|from| chosen.iter().map(move |to| (*from, *to)));
        let directions =
            inward.flat_map(|(from, to)| [Some((from, to)), (!is_one_way).then_some((to, from))]).flatten();
        heal.into_iter().chain(directions.filter(needs_cut).map(|(from, to)| Input::Cut(from, to))).collect()
    }
}

/// The nodes that a drawn stroke selects. A loop selects those inside it. An open stroke is extended at both ends to
/// divide the stage, and selects the side with fewer nodes.
pub fn side_of_stroke(stroke: &[Point], centres: &[(NodeId, Point)]) -> Vec<NodeId> {
    let (&[first, .., last], Some((_, any_centre))) = (stroke, centres.first()) else {
        return Vec::new();
    };
    // Ray casting: a node is beyond the path if the line to it from `reference` crosses the path an odd number of
    // times.
    let split_by_path = |reference: Point, path: &[Point]| -> (Vec<NodeId>, Vec<NodeId>) {
        // Shift by a fraction of a pixel, so that the line does not pass exactly through a vertex of the stroke.
        let reference = Point { x: reference.x + 0.013, y: reference.y + 0.017 };
        let (mut beyond, mut same_side) = (Vec::new(), Vec::new());
        for (id, centre) in centres {
            let crossings = path.windows(2).filter_map(|ends| intersection((reference, *centre), (ends[0], ends[1])));
            if crossings.count() % 2 == 1 { &mut beyond } else { &mut same_side }.push(*id);
        }
        (beyond, same_side)
    };
    let length: f64 = stroke.windows(2).map(|ends| ends[0].distance(ends[1])).sum();
    if first.distance(last) <= LOOP_GAP * length {
        let far_outside = Point { x: -FAR_PX, y: -FAR_PX };
        let closed_loop = [stroke, &[first]].concat();
        let (inside, _) = split_by_path(far_outside, &closed_loop);
        return inside;
    }
    let extend = |end: Point, inner: Point| inner.toward(end, FAR_PX / inner.distance(end));
    let before = extend(first, *stroke.iter().find(|at| at.distance(first) > END_PX).unwrap_or(&last));
    let after = extend(last, *stroke.iter().rfind(|at| at.distance(last) > END_PX).unwrap_or(&first));
    let (one, other) = split_by_path(*any_centre, &[&[before], stroke, &[after]].concat());
    if one.len() < other.len() { one } else { other }
}

#[cfg(all(test, not(feature = "split")))]
mod tests {
    use super::*;
    use crate::i18n::Lang;
    use crate::sim::Micros;

    #[test]
    fn a_stroke_chooses_the_nodes_on_its_smaller_side_however_it_bends() {
        let at = |(x, y): &(i32, i32)| Point { x: f64::from(*x), y: f64::from(*y) };
        // Three in the upper row, and two below the first and the last.
        let centres = [(100, 100), (300, 100), (500, 100), (100, 300), (500, 300)];
        let centres: Vec<_> = (0..).map(NodeId).zip(centres.iter().map(at)).collect();
        let check = |stroke: &[(i32, i32)], expect: &[u16]| {
            let side = side_of_stroke(&stroke.iter().map(at).collect::<Vec<_>>(), &centres);
            assert_eq!(side.iter().map(|id| id.0).collect::<Vec<_>>(), expect, "{stroke:?}");
        };
        check(&[(200, 50), (200, 100), (200, 150)], &[0, 3]);
        check(&[(400, 20), (400, 200), (200, 200), (200, 380)], &[2, 4]);
        check(&[(200, 20), (200, 200), (400, 200), (400, 20)], &[1]);
        check(&[(50, 50), (550, 50), (550, 150), (50, 150), (50, 80)], &[0, 1, 2]);
        check(&[(20, 0), (20, 400)], &[]);
        check(&[(20, 0)], &[]);
    }

    #[test]
    fn a_second_partition_replaces_the_first_unless_its_cuts_are_kept() {
        let check = |options: Options, expect: &str| {
            let raft = crate::lessons::find("raft").unwrap();
            let params = raft.first_params().with_each(raft.params, &[("nodes", 3)]).unwrap();
            let mut run = (raft.open)(params, 1).unwrap();
            for (id, options) in [(NodeId(0), Options::default()), (NodeId(1), options)] {
                let mut draft = PartitionDraft { side: Vec::new(), options };
                let (nodes, links) = (run.nodes(), run.scene(Micros::ZERO, Lang::En).links);
                assert_eq!(draft.inputs(&nodes, &links), []);
                draft.toggle(id, &nodes);
                draft.inputs(&nodes, &links).into_iter().for_each(|input| run.inject(input).unwrap());
            }
            let links = run.scene(Micros::ZERO, Lang::En).links;
            let symbol =
                |link: &SceneLink| ["", "<", ">", "|"][2 * usize::from(link.cut_ab) + usize::from(link.cut_ba)];
            let cuts =
                links.iter().filter(|it| !symbol(it).is_empty()).map(|it| format!("{}{}{}", it.a, symbol(it), it.b));
            assert_eq!(cuts.collect::<Vec<_>>().join(" "), expect, "{options:?}");
        };
        let usual = Options::default();
        // `1|2` is cut both ways, and `1>2` only from 1 to 2. Node 4 is the client.
        check(usual, "1|2 2|3 2|4");
        check(Options { spares_clients: true, ..usual }, "1|2 2|3");
        check(Options { is_one_way: true, ..usual }, "1>2 2<3 2<4");
        check(Options { keeps_cuts: true, ..usual }, "1|2 1|3 1|4 2|3 2|4");
    }
}
