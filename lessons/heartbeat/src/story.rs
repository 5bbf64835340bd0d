//! Lists the three stories (a fixed timeout, φ and SWIM), and has the conditions, faults and pins that they share.
//!
//! In the helpers for pins, `seen` holds the world and the events since the previous card, and the returned `Subject`
//! is what a sentence of the card points at.

mod phi;
mod swim;
mod timeout;

pub use phi::{phi, runs, silence_us};

use crate::properties::trusts;
use crate::protocol::{Heartbeat, Never, Note};
use crate::{HeartbeatLesson as This, experiments, outlook, tasks};
use engine::i18n::Lang;
use engine::sim::{Input, Micros, NodeFault, NodeId, Record, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Seen, Teaching};
use kit::{crash, crashed, is_down, notes};

type Script = kit::session::story::Script<Heartbeat>;
type Card = kit::session::story::Card<Heartbeat>;

/// The server that the story crashes.
const S1: NodeId = NodeId(0);
/// The server whose heartbeats the story cuts off.
const S2: NodeId = NodeId(1);

impl Teaching for This {
    kit::teaching!([timeout, phi, swim], tasks, crate::harms::ALL);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn timeout(protocol: &Self::P) -> Option<Micros> {
        Some(protocol.swim.as_ref().map_or_else(|| protocol.timeout(), |swim| swim.period))
    }
    fn outlook(world: &World<Heartbeat>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    /// These nodes take no requests.
    fn requests(_: &World<Heartbeat>) -> Vec<(NodeId, Never)> {
        Vec::new()
    }
}

fn monitor(seen: &Seen<'_, Heartbeat>) -> NodeId {
    seen.world.protocol().monitor()
}

fn monitor_fact(seen: &Seen<'_, Heartbeat>, fact: &'static str) -> Option<Subject> {
    seen.fact(monitor(seen), fact)
}

/// Points at the latest delivered message of a server, once the run has reached the card.
fn last_arrival_from(seen: &Seen<'_, Heartbeat>, id: NodeId) -> Option<Subject> {
    seen.once_card_reached(seen.message(|it| it.from == id && it.arrived)?)
}

fn s1_crashes(world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> bool {
    crashed(records) && is_down(world, S1)
}

fn suspects_s1(world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> bool {
    is_down(world, S1) && monitor_notes(world, records, &Note::Suspected { node: S1 })
}

fn trusts_s1(world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> bool {
    monitor_notes(world, records, &Note::Trusted { node: S1 })
}

/// Whether the monitor makes this note in a step.
fn monitor_notes(world: &World<Heartbeat>, records: &[Record<Heartbeat>], wanted: &Note) -> bool {
    let monitor = world.protocol().monitor();
    notes(records).any(|(id, note)| id == monitor && note == wanted)
}

/// Whether the monitor suspects a server, and that server the monitor.
pub fn suspicion(world: &World<Heartbeat>, server: NodeId) -> [bool; 2] {
    let monitor = world.protocol().monitor();
    [(monitor, server), (server, monitor)].map(|(watcher, target)| trusts(world, watcher, target) == Some(false))
}

/// Crashes S1, but only after the monitor has received a heartbeat from it.
fn crash_s1(world: &World<Heartbeat>) -> Option<Input> {
    let monitor = world.node(world.protocol().monitor())?.monitor()?;
    let is_known = monitor.servers.first()?.newest.is_some();
    crash(world, S1).filter(|_| is_known)
}

fn restart_s1(world: &World<Heartbeat>) -> Option<Input> {
    is_down(world, S1).then(|| Input::node(S1, NodeFault::Restart))
}
