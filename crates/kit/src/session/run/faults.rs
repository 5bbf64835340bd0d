//! The faults over time: when each began, and how long it lasted. They are read from the trace, so they
//! rewind with the run.

use super::session::Session;
use crate::session::api::views::FaultSpan;
use crate::session::world::trace::{AnyEvent, AnyRecord};
use core::mem::discriminant;
use core::ops::Range;
use engine::i18n::Lang;
use engine::sim::{DiskFault, Input, LinkChange, LinkTo, Micros, NodeFault, NodeId};

impl Session {
    /// The faults that still last, and the last `count` of those that ended at or after `since`.
    pub(super) fn faults_now(&self, since: Micros, count: usize, lang: Lang) -> Vec<FaultSpan> {
        // A torn write counts as this input. The record names the node, so the target is not read.
        let crash = Input::node(NodeId(0), NodeFault::Crash);
        let mut faults = Faults::new(self.state.world.node_count());
        for record in self.branch().trace.range(0, self.state.at.records) {
            let input = match record.what {
                AnyEvent::Input(input) => input,
                AnyEvent::TornWrite => &crash,
                _ => continue,
            };
            faults.read(Fault { record, input, node: record.node, until: None, links: 0 });
        }
        let mut left = count;
        let mut found: Vec<FaultSpan> = faults
            .all
            .iter()
            .rev()
            // Ongoing faults are always included, however long ago they began.
            .filter(|fault| match fault.until {
                None => true,
                Some(until) => {
                    let is_included = until >= since && left > 0;
                    left -= usize::from(is_included);
                    is_included
                }
            })
            .map(|fault| FaultSpan {
                record: fault.record.id,
                at: fault.record.at,
                until: fault.until,
                words: self.row(&fault.record, lang).words,
            })
            .collect();
        found.reverse();
        found
    }
}

/// A fault, with its end if it has been repaired.
struct Fault<'a> {
    record: AnyRecord<'a>,
    input: &'a Input,
    /// The affected node.
    node: Option<NodeId>,
    until: Option<Micros>,
    /// The number of links it cut that have not yet been healed.
    links: usize,
}

/// The faults that have begun.
struct Faults<'a> {
    /// All, in order.
    all: Vec<Fault<'a>>,
    /// The indexes in `all` of the faults that still last, except for cuts.
    open: Vec<usize>,
    nodes: u16,
    /// For each link, at `from * nodes + to`, the index of the fault that cut it, until it is healed.
    cut_by: Vec<Option<usize>>,
}

impl<'a> Faults<'a> {
    fn new(nodes: u16) -> Self {
        Self { all: Vec::new(), open: Vec::new(), nodes, cut_by: Vec::new() }
    }

    /// Takes in the next input, with the node that it hit.
    fn read(&mut self, fault: Fault<'a>) {
        let (at, nodes) = (fault.record.at, usize::from(self.nodes));
        let all = 0..nodes.pow(2);
        let single_link = |from: &NodeId, to: &NodeId| {
            let index = from.index() * nodes + to.index();
            index..index + 1
        };
        match fault.input {
            Input::Cut(from, to) => self.cut(fault, single_link(from, to), |_| true),
            Input::Heal(from, to) => self.heal(at, single_link(from, to), |_| true),
            Input::HealAll => self.heal(at, all, |_| true),
            Input::Partition(groups) => {
                let group = |id| groups.iter().position(|group| group.contains(&NodeId(id)));
                let group_of: Vec<Option<usize>> = (0..self.nodes).map(group).collect();
                // A partition heals the links within each group, and cuts those between groups.
                let groups_at = |(from, to): (NodeId, NodeId)| Some((group_of[from.index()]?, group_of[to.index()]?));
                self.heal(at, all.clone(), |link| groups_at(link).is_some_and(|(a, b)| a == b));
                self.cut(fault, all, |link| groups_at(link).is_some_and(|(a, b)| a != b));
            }
            // A schedule's acts are reported as they happen.
            Input::Every(_) => {}
            _ => self.begin(fault),
        }
    }

    /// Ends the faults that this input repairs or replaces, and records the input if it is a fault itself.
    fn begin(&mut self, mut fault: Fault<'a>) {
        let (at, act) = (fault.record.at, (fault.input, fault.node));
        let all = &mut self.all;
        self.open.retain(|index| {
            let begun = &mut all[*index];
            let is_over = is_ended_by((begun.input, begun.node), act);
            if is_over {
                begun.until = Some(at);
            }
            !is_over
        });
        if !fault.input.is_fault() {
            return;
        }
        if lasts(fault.input) {
            self.open.push(all.len());
        } else {
            fault.until = Some(at);
        }
        all.push(fault);
    }

    /// The link at an index of `cut_by`.
    fn link(&self, index: usize) -> (NodeId, NodeId) {
        let end = |node| NodeId(u16::try_from(node).expect("a place is that of two nodes"));
        let nodes = usize::from(self.nodes);
        (end(index / nodes), end(index % nodes))
    }

    /// Cuts links. A link that is already cut stays attributed to the earlier fault, and an act that cuts none is not
    /// a fault.
    fn cut(&mut self, mut fault: Fault<'a>, indexes: Range<usize>, is_cut: impl Fn((NodeId, NodeId)) -> bool) {
        self.cut_by.resize(usize::from(self.nodes).pow(2), None);
        for index in indexes {
            if self.cut_by[index].is_none() && is_cut(self.link(index)) {
                self.cut_by[index] = Some(self.all.len());
                fault.links += 1;
            }
        }
        if fault.links > 0 {
            self.all.push(fault);
        }
    }

    /// Heals links. A fault lasts until the last link it cut is healed.
    fn heal(&mut self, at: Micros, indexes: Range<usize>, is_healed: impl Fn((NodeId, NodeId)) -> bool) {
        for index in indexes {
            let by = self.cut_by.get(index).copied().flatten();
            let Some(by) = by.filter(|_| is_healed(self.link(index))) else {
                continue;
            };
            self.cut_by[index] = None;
            let fault = &mut self.all[by];
            fault.links -= 1;
            if fault.links == 0 {
                fault.until = Some(at);
            }
        }
    }
}

/// Whether a fault lasts until it is undone. Cuts are not asked about, since `cut_by` tracks them.
fn lasts(input: &Input) -> bool {
    match input {
        Input::Node(_, fault) => !matches!(
            fault,
            NodeFault::RestartWiped | NodeFault::Skew(_) | NodeFault::Disk(DiskFault::Loses | DiskFault::Tears)
        ),
        // No latency counts as a repair, so a change of latency would otherwise never end.
        Input::Link(_, change) => !matches!(change, LinkChange::Latency(_)),
        _ => false,
    }
}

/// Whether the later of two acts ends the fault that the earlier one began; each comes with the node it affected.
fn is_ended_by((fault, node): (&Input, Option<NodeId>), (later, later_node): (&Input, Option<NodeId>)) -> bool {
    match (fault, later) {
        (Input::Node(_, fault), Input::Node(_, later)) => node == later_node && ends_at_node(*fault, *later),
        (Input::Link(links, change), Input::Link(others, other)) => {
            let same = links == others || *others == LinkTo::All;
            same && discriminant(change) == discriminant(other)
        }
        _ => false,
    }
}

fn ends_at_node(fault: NodeFault, later: NodeFault) -> bool {
    match fault {
        NodeFault::Crash => matches!(later, NodeFault::Restart | NodeFault::RestartWiped),
        NodeFault::Pause => matches!(later, NodeFault::Resume | NodeFault::Crash),
        _ => discriminant(&fault) == discriminant(&later),
    }
}
