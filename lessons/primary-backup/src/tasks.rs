//! The primary-backup tasks, such as forcing a fail-over, two primaries or a lost write, and the runs that refute
//! common mistakes about what a backup guarantees.

use super::PrimaryBackupLesson as This;
use super::properties::{Kept, lost};
use super::store::{book, server_notes, serving};
use super::view::listed;
use crate::protocol::{Happened, Note, Store};
use engine::checks::Monitor;
use engine::sim::{Micros, NodeId, Record, World};
use kit::session::{Refutation, Task};
use kit::{
    Memory, add_once, can_deliver, checklist, is_down, mistake, restarted, runs_at_full_speed, task, when_lasting,
};

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Store>> {
    vec![
        task!("failover", settings: ["variant" = "none", "mode" = "pair", "servers" = 2], failover()),
        task!("blocked", settings: ["variant" = "none", "mode" = "pair", "servers" = 2], |world, _| {
            world.ids().all(|id| runs_at_full_speed(world, id)) => ("every node runs, and none is paused or slow", "所有节点都在运行，没有暂停或变慢");
            asks_again(world) => ("a client has had to repeat its request, and still waits", "客户端已重发请求，仍在等待");
            lasts Micros::from_s(5);
        }),
        task!("two-primaries", settings: ["variant" = "none", "mode" = "pair", "servers" = 2], |world, _, it: Primaries| {
            milestone it.served.len() > 1 => ("a second server becomes primary", "第二台服务器成为主节点");
            serving(world).len() > 1
                => ("both believe it at once (now: {})", "两台同时自认为是主节点（现在：{}）", listed(&serving(world), ", "));
        }),
        task!("lose-one", settings: ["variant" = "none", "mode" = "pair", "wait" = "none", "ship_ms" = 2_000],
          |world, _, it: Writes| {
            milestone it.answered.is_missing_somewhere(world)
                => ("a write is answered, and a server still lacks it", "一次写入已答复，而有服务器还没有它");
            it.is_one_lost => ("that server becomes primary", "这台服务器成为主节点");
        }),
        task!("locate", settings: ["variant" = "none"], |world, step| {
            milestone runs_unheard(world) => ("a server runs, but the view service does not hear it", "服务器在运行，视图服务却听不到它");
            is_wrongly_dead(world, step) => ("the view service counts it as dead", "视图服务认定它已失效");
        }),
        task!("break-fencing", settings: ["variant" = "no-fencing", "wait" = "all"], breaks "one-history"),
        task!("break-alone", settings: ["variant" = "alone", "wait" = "all"], breaks "one-history"),
        task!("break-suffix", settings: ["variant" = "keeps-suffix"], breaks "prefix"),
        task!("break-memory", settings: ["variant" = "forgets-and-leads", "wait" = "all"], breaks "nothing-lost"),
        task!("break-disk", settings: ["variant" = "no-disk-identity", "wait" = "all"], breaks "nothing-lost"),
        task!("build-answer", settings: ["rule" = "answer", "variant" = "none", "mode" = "pair", "servers" = 3, "wait" = "all"],
          |_, step| {
            answering(step).next().is_some() => ("a server answers a client", "有服务器答复了客户端");
        }),
        task!("build-takeover", settings: ["rule" = "takeover", "variant" = "none", "mode" = "pair", "servers" = 3, "wait" = "all"],
            failover()),
    ]
}

fn failover() -> impl Monitor<Store> {
    checklist!(|world, step, it: Primaries| {
        milestone it.crashed_primaries(world).next().is_some() => ("a server that was primary is down", "当过主节点的服务器已宕机");
        milestone serving(world).iter().any(|id| it.is_successor(world, *id)) => ("another server is primary", "另一台服务器是主节点");
        answering(step).any(|id| it.is_successor(world, id)) => ("it answers a client's request", "它答复了客户端的请求");
    })
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Store>> {
    vec![
        mistake!("replicated", script: "lose-one", settings: ["wait" = "none", "ship_ms" = 2_000], solves "lose-one"),
        mistake!("has-a-backup", script: "empty-backup", settings: [], when_lasting(Micros::from_s(5), nobody_takes_over)),
        mistake!("fast-timeout", script: "break-alone", settings: ["variant" = "alone", "dead_pings" = 2],
            breaks "one-history"),
        mistake!("old-primary-notices", script: "long-deposed", settings: [],
            when_lasting::<Store>(Micros::from_s(3), |world| serving(world).len() > 1)),
        mistake!("two-copies", script: "blocked", settings: [], solves "blocked"),
        mistake!("single-point", script: "no-log-node", settings: [], |world, step| {
            is_down(world, world.protocol().server.keeper()) && answering(step).next().is_some()
        }),
        mistake!("restart", script: "restart", settings: ["variant" = "forgets-and-leads"], breaks "nothing-lost"),
        mistake!("success-first", script: "success-first", settings: ["variant" = "ack-early"], breaks "nothing-lost"),
        mistake!("same-server", script: "failover", settings: [], solves "failover"),
        mistake!("semi-synchronous", script: "degraded", settings: ["wait" = "at-most"], solves "lose-one"),
        mistake!("view-in-memory", script: "view-in-memory", settings: ["servers" = 3, "view_in" = "memory"],
            breaks "nothing-lost"),
        mistake!("list-as-log", script: "list-as-log", settings: [],
            |world, step| restarted(world, step) && has_logged_silence(world)),
    ]
}

/// The servers that are or were primary.
#[derive(Clone, Hash, Default)]
struct Primaries {
    served: Vec<NodeId>,
}

impl Memory<Store> for Primaries {
    fn observe(&mut self, world: &World<Store>, _: &[Record<Store>]) {
        for id in serving(world) {
            add_once(&mut self.served, id);
        }
    }
}

impl Primaries {
    fn crashed_primaries(&self, world: &World<Store>) -> impl Iterator<Item = NodeId> {
        self.served.iter().copied().filter(|id| is_down(world, *id))
    }

    fn is_successor(&self, world: &World<Store>, id: NodeId) -> bool {
        self.crashed_primaries(world).any(|other| other != id)
    }
}

/// The answered writes. They are as long as a log, so only the task that needs them keeps them.
#[derive(Clone, Hash, Default)]
struct Writes {
    answered: Kept,
    is_one_lost: bool,
}

impl Memory<Store> for Writes {
    fn observe(&mut self, world: &World<Store>, step: &[Record<Store>]) {
        self.is_one_lost |= lost(&mut self.answered, world, step).is_some();
    }
}

/// The servers that answer a client in this step.
fn answering(step: &[Record<Store>]) -> impl Iterator<Item = NodeId> {
    server_notes(step).filter(|(_, note)| matches!(note, Note::Answered { .. })).map(|(id, _)| id)
}

fn asks_again(world: &World<Store>) -> bool {
    let waiting = |id| world.node(id)?.client()?.waiting;
    world.ids().filter_map(waiting).any(|it| it.attempts > 1)
}

fn runs_unheard(world: &World<Store>) -> bool {
    let server = &world.protocol().server;
    server.replica_ids().any(|id| runs_at_full_speed(world, id) && !can_deliver(world, id, server.keeper()))
}

fn is_wrongly_dead(world: &World<Store>, step: &[Record<Store>]) -> bool {
    server_notes(step).any(|(_, note)| matches!(note, Note::Silent(id) if runs_at_full_speed(world, *id)))
}

/// The primary is down and a backup runs, but no server serves.
fn nobody_takes_over(world: &World<Store>) -> bool {
    let Some(book) = book(world) else { return false };
    let primary_is_down = book.view.first().is_some_and(|id| is_down(world, id));
    let backup_runs = book.view.members.iter().skip(1).any(|id| world.node(*id).is_some());
    primary_is_down && backup_runs && serving(world).is_empty()
}

fn has_logged_silence(world: &World<Store>) -> bool {
    book(world).is_some_and(|book| book.events.iter().any(|event| matches!(event.what, Happened::Silent(_))))
}
