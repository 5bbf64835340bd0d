//! The faults that may last for ever, while every healthy worker still finishes its jobs.

use crate::protocol::{Fence, Locks, Mode, Reply, Request};
use engine::sim::{Micros, NodeId};
use kit::session::{EACH_REQUEST, Faulty, Tolerance};

pub fn declared(locks: &Locks) -> Tolerance<Locks> {
    let (servers, workers) = (Vec::from_iter(locks.server_ids()), Vec::from_iter(locks.worker_ids()));
    let peers = [servers, vec![locks.storage()]].concat();
    let all_but_one = || Faulty::among(&workers, workers.len() - 1).down();
    // Both properties are about every worker that runs. The healthy ones are still judged by their requests.
    let waits = ("a faulty worker may itself wait for ever", "有故障的工作节点自己可能永远等下去");
    let running = || all_but_one().cut(&peers).excusing("served", waits).excusing("freed", waits);
    let mut slow = running().slow(locks.ttl).slow_links(&peers, locks.ttl);
    if locks.fence == Fence::Stamp {
        let reason = ("a late read replaces the stamp of the next holder", "迟到的读取会替换下一个持有者的标记");
        slow = slow.excusing(EACH_REQUEST, reason);
    }
    let mut tolerance = Tolerance::<Locks>::of([]).provided(|world, _| lease_is_long_enough(world.protocol()));
    for workers in [all_but_one(), running(), slow] {
        tolerance = tolerance.or([workers, lock_servers(locks), slightly_slow(locks, locks.storage())]);
    }
    tolerance.serving(|request| *request != Request::Look, |reply| *reply == Reply::Added)
}

/// Redlock renews nothing, so a whole job must fit into a lease. A long job leaves a fifth of it for the messages.
fn lease_is_long_enough(locks: &Locks) -> bool {
    let messages = locks.timeout + locks.timeout;
    match locks.mode {
        Mode::Redlock => locks.ttl >= locks.think + messages && locks.ttl.0 / 5 >= locks.timeout.0,
        Mode::Lease | Mode::Queue => locks.ttl >= messages,
    }
}

fn lock_servers(locks: &Locks) -> Faulty {
    if locks.mode != Mode::Redlock {
        return slightly_slow(locks, Locks::SERVICE);
    }
    let (servers, workers) = (Vec::from_iter(locks.server_ids()), Vec::from_iter(locks.worker_ids()));
    let minority = Faulty::among(&servers, servers.len() - locks.majority());
    minority.down().cut(&workers).slow(locks.ttl).slow_links(&workers, locks.ttl)
}

/// A node that every job needs must answer within a worker's timeout.
fn slightly_slow(locks: &Locks, id: NodeId) -> Faulty {
    Faulty::among(&[id], 1).slow(Micros(locks.timeout.0 / 4))
}
