//! Where a node stands, its name, and its rows in the State tab.
//!
//! The client sends an input to the modules, which square it. Each voter outputs the answer of their majority. Inputs
//! are numbered by `round`. Node ids run in this order: the modules, the voters, the client.

use super::super::{Mode, ModePicture, ModeWording, World};
use crate::protocol::majority::{Computed, Input, Majority, Node, square};
use engine::i18n::Lang;
use engine::sim::NodeId;
use kit::session::{Place, ViewRow};
use kit::{disk_row, memory_row, scene};
use kit::{join_with, row_if, spot};

/// The `durable` flag of a row whose value a crash erases.
const IN_MEMORY: bool = false;

impl ModePicture for Majority {
    /// Modules above, the client to the left below, voters to the right, so that inputs go up,
    /// answers down and outputs to the left, and their arrows stay apart.
    fn places(&self) -> Vec<Place> {
        let modules_y = 126.0;
        let (voter_radius, client_radius) = (40.0, 38.0);
        let modules = scene::row(self.modules, modules_y).into_iter();
        let radius = if self.modules > 5 { 32.0 } else { 42.0 };
        let (client_x, client_y) = (130.0, 440.0);
        // Three voters stand on a diagonal that rises to the right.
        let voters_xy = match self.voters {
            1 => vec![(620.0, 440.0)],
            _ => vec![(400.0, 545.0), (550.0, 475.0), (700.0, 385.0)],
        };
        modules
            .map(|at| Place { at, radius })
            .chain(voters_xy.into_iter().map(|(x, y)| spot(x, y, voter_radius)))
            .chain([spot(client_x, client_y, client_radius)])
            .collect()
    }
    fn name(&self, id: NodeId) -> String {
        match id {
            _ if self.is_module(id) => format!("M{id}"),
            _ if id == self.client_id() => "C".to_owned(),
            _ if self.voters == 1 => "V".to_owned(),
            _ => format!("V{}", id.0 - self.modules + 1),
        }
    }
    fn is_server(&self, id: NodeId) -> bool {
        id != self.client_id()
    }
    /// Modules do not talk with one another, nor do voters.
    fn is_linked(&self, a: NodeId, b: NodeId) -> bool {
        let is_module = |id: NodeId| id.0 < self.modules;
        let is_client = |id: NodeId| id == self.client_id();
        let have_same_role = is_module(a) == is_module(b) && is_client(a) == is_client(b);
        !have_same_role
    }
    fn rows(&self, world: &World, id: NodeId, lang: Lang) -> Vec<ViewRow> {
        let inputs = world.slot(id).filter(|_| id == self.client_id());
        let inputs =
            inputs.map(|slot| disk_row(lang.pick("inputs", "输入次数"), slot.disk.majority.rounds.to_string()));
        let mut rows = Vec::from_iter(inputs);
        let describe = |output| Self::reply(&output, lang);
        match Self::node(world, id) {
            Some(Node::Module { last }) => {
                let number = last.map(|last| format!("{} (#{})", last.input.0, last.round));
                let answer = last.and_then(|last| last.answer);
                rows.extend([
                    row_if(lang.pick("input", "输入"), number, IN_MEMORY),
                    row_if(lang.pick("answer", "答案"), answer, IN_MEMORY),
                ]);
            }
            Some(Node::Voter(voter)) => {
                let answers = voter.answers.iter();
                let answers = answers.map(|(id, value)| format!("{}: {value}", self.name(*id)));
                rows.extend([
                    memory_row(lang.pick("input", "输入"), format!("#{}", voter.round)),
                    memory_row(lang.pick("answers", "各模块的答案"), join_with(answers, ", ")),
                    memory_row(lang.pick("threshold", "多数门槛"), self.threshold().to_string()),
                    row_if(lang.pick("output", "输出"), voter.output.map(describe), IN_MEMORY),
                ]);
            }
            Some(Node::Client(client)) => {
                let waiting = client.waiting.as_ref();
                let number = waiting.map(|waiting| format!("{} (#{})", waiting.input.0, waiting.round));
                let outputs = waiting.into_iter().flat_map(|waiting| &waiting.outputs);
                let outputs = outputs.map(|(id, out)| format!("{}: {}", self.name(*id), describe(*out)));
                rows.extend([
                    row_if(lang.pick("waiting", "等待中"), number, IN_MEMORY),
                    memory_row(lang.pick("outputs", "各表决器的输出"), join_with(outputs, ", ")),
                    row_if(lang.pick("used", "采用的输出"), client.last.map(|(out, _)| describe(out)), IN_MEMORY),
                    memory_row(lang.pick("queue", "队列"), client.queue.len().to_string()),
                ]);
            }
            None => {}
        }
        rows
    }
}

/// True if the value is a module's correct answer to this input.
pub fn is_right(input: Input, value: u32) -> bool {
    square(input) == value
}

/// A module's latest result.
pub fn computed(world: &World, id: NodeId) -> Option<Computed> {
    match Majority::node(world, id)? {
        Node::Module { last } => *last,
        _ => None,
    }
}
