//! A faulty disk may break a property of any lesson, but it must never cause a panic or a hang.

use crate::Tested;
use crate::seeds::seeds;
use engine::i18n::Lang;
use engine::sim::{DiskFault, Input, Micros, NodeFault, Random};
use kit::entry::Entry;
use kit::session::{Params, Session};
use std::panic::catch_unwind;

/// Reads a run as the page does.
fn look_at(run: &Session) {
    let now = run.status().now;
    run.scene(Micros::ZERO, Lang::En);
    run.views(Lang::En);
    run.chart(Lang::En);
    run.history(20, Lang::En);
    run.faults(Micros::ZERO, 20, Lang::En);
    run.spans(Micros::ZERO, now, 20, Lang::En);
    run.space_time(Micros::ZERO, now, 20);
}

/// Strikes servers and clients at random with disk faults, crashes and pauses, while clients send requests.
fn mistreat(entry: &Entry, params: &Params, seed: u64) {
    const STEPS_MAX: u32 = 20_000;
    const ROUNDS: u32 = 150;
    const LOOK_EVERY: u32 = 15;
    const WAITS_MS: [u64; 4] = [3, 15, 60, 400];
    // A fault that is listed twice is twice as likely.
    const FAULTS: [NodeFault; 7] = [
        NodeFault::Disk(DiskFault::Lies),
        NodeFault::Disk(DiskFault::Loses),
        NodeFault::Disk(DiskFault::Loses),
        NodeFault::Disk(DiskFault::Tears),
        NodeFault::Disk(DiskFault::Sound),
        NodeFault::Crash,
        NodeFault::Pause,
    ];
    let mut run = (entry.open)(params.clone(), seed).expect("these are allowed");
    run.set_questions(false);
    run.set_violation_stops(false);
    let mut random = Random::stream(seed, 0);
    let mut below = |count: usize| random.below(count as u64) as usize;
    let nodes = run.nodes();
    let mut has_struck_a_disk = false;
    for round in 1..=ROUNDS {
        // Each round strikes one node, revives about a third of the nodes, and sends one request.
        let mut acts = vec![Input::node(nodes[below(nodes.len())].0, FAULTS[below(FAULTS.len())])];
        for (id, ..) in nodes.iter().filter(|_| below(3) == 0) {
            acts.extend([NodeFault::Restart, NodeFault::Resume].map(|cure| Input::node(*id, cure)));
        }
        let requests = run.requests();
        let choice = requests.get(below(requests.len().max(1)));
        acts.extend(choice.map(|choice| Input::Request(choice.node, choice.request.clone())));
        for act in acts {
            let is_of_disk = matches!(act, Input::Node(_, NodeFault::Disk(_)));
            // Some acts are refused, such as the restart of a running node.
            has_struck_a_disk |= run.inject(act).is_ok() && is_of_disk;
        }
        let before = run.status();
        let wait = Micros::from_ms(WAITS_MS[below(WAITS_MS.len())]);
        run.advance(before.now + wait, STEPS_MAX);
        assert_eq!(run.status().now, before.now + wait, "the run hangs");
        if round.is_multiple_of(LOOK_EVERY) {
            look_at(&run);
        }
    }
    assert_eq!(has_struck_a_disk, entry.has_disks);
    if let Ok(link) = run.link() {
        // Any verdict will do.
        let _ = (entry.linearity)(&link, 100, Lang::En);
    }
}

pub fn it_neither_panics_nor_hangs_on_faulty_disks(entry: &Tested) {
    const RUNS: u64 = 2;
    let mut failed = Vec::new();
    let entry: &Entry = entry;
    for (setting, params) in entry.fuzzed().iter().enumerate() {
        let fails = |seed: &u64| catch_unwind(|| mistreat(entry, params, *seed)).is_err();
        failed.extend((0..seeds(RUNS)).find(fails).map(|seed| (entry.about.id, setting, seed)));
    }
    assert_eq!(failed, [], "lesson, setting and seed");
}
