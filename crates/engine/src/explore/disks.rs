//! Disk faults for random plans. They are optional, because a lost write breaks the assumptions of a correct protocol.
//!
//! They are drawn from a stream of their own, so that the other acts of a seed stay the same.

use super::Planned;
use super::random::{Plan, Setting};
use crate::sim::{DiskFault, Input, Micros, NodeFault, Random};

/// A separate random stream keeps the other acts of a plan the same.
const DISKS_STREAM: u64 = 1 << 50;
/// The most episodes of each kind of fault.
const EPISODES_MAX: u64 = 4;
/// The longest episode, in multiples of [`Setting::pace`], the protocol's recovery time.
const EPISODE_PACES: u64 = 6;

/// Adds episodes of these faults to a plan that begins at time zero. An episode strikes each server with probability
/// one half. It ends before the quiet time with a reboot, since a lost write may stay hidden while memory survives.
pub fn add_faults(plan: &mut Plan, seed: u64, setting: &Setting, faults: &[DiskFault]) {
    let mut random = Random::stream(seed, DISKS_STREAM);
    let latest = plan.quiet_from - Micros(1);
    let longest = Micros(setting.pace.0.saturating_mul(EPISODE_PACES));
    for &fault in faults {
        for _ in 0..random.between(1, EPISODES_MAX) {
            // Drawing the end first lets episodes cover the start, where some protocols do all their writes.
            let end = random.span(Micros::ZERO, latest);
            let begin = end - random.span(Micros::ZERO, longest).min(end);
            let episode = [
                (begin, NodeFault::Disk(fault)),
                (end, NodeFault::Crash),
                (end, NodeFault::Disk(DiskFault::Sound)),
                (end, NodeFault::Restart),
            ];
            for &id in setting.servers.iter().filter(|_| random.below(2) == 0) {
                plan.acts.extend(episode.map(|(at, fault)| Planned {
                    at,
                    input: Input::node(id, fault),
                    undo_after: None,
                }));
            }
        }
    }
    super::runner::sort(&mut plan.acts);
}
