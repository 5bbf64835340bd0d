//! Groups the inputs of a script into gestures. A gesture is one action in the interface, and can make several inputs:
//! cutting a link both ways makes two.

use crate::session::script::Entry;
use engine::i18n::Lang;
use engine::sim::{Input, Micros, NodeFault, NodeId, Target};

/// The inputs of one gesture: at one time, and in consecutive steps. There is at least one.
#[derive(Copy, Clone, PartialEq)]
pub(super) struct Gesture<'a>(pub &'a [Entry]);

impl<'a> Gesture<'a> {
    pub fn step(self) -> u32 {
        self.0[0].step
    }

    pub fn at(self) -> Micros {
        self.0[0].at
    }

    /// The subject of its sentence: "You " from the step `own_from` on, and "Someone " before, as in a shared link.
    pub fn author(self, own_from: u32, lang: Lang) -> &'static str {
        if self.step() >= own_from { lang.pick("You ", "你") } else { lang.pick("Someone ", "有人") }
    }

    pub fn first(self) -> &'a Input {
        &self.0[0].input
    }

    pub fn inputs(self) -> impl Iterator<Item = &'a Input> + Clone {
        self.0.iter().map(|entry| &entry.input)
    }

    /// The nodes that it names. Of a partition, those outside its largest group.
    pub fn nodes(self) -> Vec<NodeId> {
        let mut nodes = Vec::new();
        for input in self.inputs() {
            match input {
                Input::Node(Target::Node(id), _) | Input::FireTimer(id, _) | Input::Request(id, _) => nodes.push(*id),
                Input::Cut(..) if matches!(self.first(), Input::Partition(_)) => {}
                Input::Cut(a, b) | Input::Heal(a, b) => nodes.extend([a, b]),
                Input::Partition(groups) => {
                    let largest = groups.iter().max_by_key(|group| group.len());
                    nodes.extend(groups.iter().filter(|group| Some(*group) != largest).flatten());
                }
                _ => {}
            }
        }
        nodes
    }
}

/// The gestures among these entries, the latest first. Starting repeated requests and stopping schedules are left out,
/// because the page does those by itself.
pub(super) fn acts(entries: &[Entry]) -> impl Iterator<Item = Gesture<'_>> {
    entries.chunk_by(continues).rev().map(Gesture).filter(|act| match act.first() {
        Input::Every(schedule) => !matches!(schedule.input, Input::Request(..)),
        Input::StopSchedules => false,
        _ => true,
    })
}

/// Whether the `next` entry belongs to the same gesture.
pub(super) fn continues(one: &Entry, next: &Entry) -> bool {
    one.step + 1 == next.step && one.at == next.at && is_one_gesture(&one.input, &next.input)
}

fn is_one_gesture(one: &Input, next: &Input) -> bool {
    match (one, next) {
        (Input::Partition(_) | Input::Cut(..), Input::Cut(..)) | (Input::Link(..), Input::Link(..)) => true,
        (Input::Message(one, fault), Input::Message(other, other_fault)) => one != other && fault == other_fault,
        _ => is_repair(one) && is_repair(next),
    }
}

pub(super) fn is_repair(input: &Input) -> bool {
    match input {
        Input::Node(_, NodeFault::Skew(_)) => false,
        Input::Node(..) => !input.is_fault(),
        _ => matches!(input, Input::Heal(..) | Input::HealAll),
    }
}
