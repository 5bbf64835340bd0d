//! Read-only queries on the progress of the job, and on whether its output files are right.

use crate::protocol::{COORDINATOR, Counts, Disk, INPUT, Job, Line, MapReduce, Node, STORE, Variant, Worker};
use engine::sim::{NodeId, Record, World};

pub type Step<'a> = &'a [Record<MapReduce>];

pub const W1: NodeId = NodeId(2);
pub const W2: NodeId = NodeId(3);
pub const W3: NodeId = NodeId(4);

pub fn disk(world: &World<MapReduce>, id: NodeId) -> &Disk {
    &world.slots()[id.index()].disk
}

pub fn job(world: &World<MapReduce>) -> Option<&Job> {
    disk(world, COORDINATOR).job.as_ref()
}

pub fn worker(world: &World<MapReduce>, id: NodeId) -> Option<&Worker> {
    match world.node(id)? {
        Node::Worker(worker) => Some(worker),
        _ => None,
    }
}

pub fn maps_done(world: &World<MapReduce>) -> u8 {
    job(world).map_or(0, Job::maps_done)
}

pub fn has_ended(world: &World<MapReduce>) -> bool {
    job(world).is_some_and(|job| job.took.is_some())
}

/// What a reader of a reduce's final files finds, if there are any.
pub fn final_lines(world: &World<MapReduce>, reduce: u8) -> Option<Vec<Line>> {
    let mut files = disk(world, STORE).finals.iter().filter(|it| it.reduce == reduce).peekable();
    files.peek()?;
    Some(files.flat_map(|it| it.lines.iter().copied()).collect())
}

/// The correct count of each word in the input.
pub fn right_counts() -> Counts {
    let count = |word| INPUT.iter().flat_map(|line| line.iter()).filter(|it| **it == word).count() as u8;
    [0, 1, 2].map(count)
}

/// The sums of each word in these lines.
pub fn sums(lines: &[Line]) -> [u32; 3] {
    [0, 1, 2].map(|word| lines.iter().filter(|it| it.word == word).map(|it| u32::from(it.count)).sum())
}

/// The lines of a final file that is wrong. Where words are dealt at random, only both files together can be judged.
pub fn wrong_lines(world: &World<MapReduce>, reduce: u8) -> Option<Vec<Line>> {
    let (lines, mut right) = (final_lines(world, reduce)?, right_counts().map(u32::from));
    if world.protocol().variants.has(Variant::RandomSplit) {
        let both = [lines, final_lines(world, 1 - reduce)?].concat();
        return (sums(&both) != right).then_some(both);
    }
    // The first reduce counts word 0 (red), and the second words 1 and 2 (blue and green).
    let words_of_other_reduce = if reduce == 0 { 1..3 } else { 0..1 };
    right[words_of_other_reduce].fill(0);
    (sums(&lines) != right).then_some(lines)
}
