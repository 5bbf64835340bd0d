//! The lasting faults under which transfers between B1 and B2 go on.

use crate::protocol::{Mode, Node, Reason, Reply, Request, Transactions};
use crate::queries::{World, banks, coordinator, disk};
use engine::sim::{Micros, NodeId};
use kit::session::{EACH_REQUEST, Faulty, Lasting, Tolerance};

type Because = (&'static str, &'static str);

const NEEDS_ALL: Because =
    ("a transfer needs the coordinator and each of its banks", "转账需要协调者和参与其中的每家银行");
const STAYS_OPEN: Because =
    ("a transaction ends only when all of its banks have the outcome", "所有参与的银行都得知结果之后，事务才算结束");

pub fn declared(world: &World, pace: Micros) -> Tolerance<Transactions> {
    let protocol = world.protocol();
    let (all, banks) = (Vec::from_iter(world.ids()), Vec::from_iter(banks(world)));
    let coordinator = [coordinator(world)];
    let clients = Vec::from_iter((0..protocol.clients).map(|index| protocol.client(index)));
    let any_fault = |nodes: &[NodeId], count, peers: &[NodeId]| {
        Faulty::among(nodes, count).down().cut(peers).slow(pace).slow_links(peers, pace)
    };
    let (_, bystanders) = banks.split_at(2);
    let other_banks = any_fault(bystanders, bystanders.len(), &all);
    let other_clients = any_fault(&clients, clients.len() - 1, &coordinator);
    // The timeouts leave room for this much.
    let lag = Micros(protocol.delay_max.0 / 2);
    let a_little_slow = Faulty::among(&all, 1).slow(lag).slow_links(&all, lag);
    let banks_apart = Faulty::among(&banks, banks.len()).cut(&banks).slow_links(&banks, pace);
    let other_banks = other_banks.excusing(if protocol.mode == Mode::Saga { "ended" } else { "unlocked" }, STAYS_OPEN);
    let tolerance = Tolerance::<Transactions>::of([other_banks, other_clients])
        .or([a_little_slow])
        .not(Lasting::Down, NEEDS_ALL)
        .not(Lasting::Cut, NEEDS_ALL);
    let tolerance = match protocol.mode {
        Mode::TwoPhase | Mode::Saga => tolerance.or([banks_apart]),
        Mode::ThreePhase => {
            let no_coordinator = Faulty::among(&coordinator, 1).down().excusing(EACH_REQUEST, NEEDS_ALL);
            tolerance.or([no_coordinator]).provided(can_three_phases_end)
        }
    };
    if !may_cancel(protocol) {
        return tolerance;
    }
    tolerance.serving(
        |request| matches!(request, Request::Move(..)),
        |reply| matches!(reply, Reply::Committed | Reply::Aborted(Reason::Funds | Reason::Cancelled)),
    )
}

/// Whether a transfer can be cancelled without any fault. A saga is if the money is lacking. In two-phase commit, an
/// impatient bank can ask another before that has voted, which then aborts.
fn may_cancel(protocol: &Transactions) -> bool {
    match protocol.mode {
        Mode::TwoPhase => protocol.help && protocol.doubt < protocol.delay_max + protocol.delay_max,
        Mode::ThreePhase => false,
        Mode::Saga => true,
    }
}

/// A transaction must have begun. And a bank that has restarted since its vote may wait for every other bank.
fn can_three_phases_end(world: &World, faulty: &[NodeId]) -> bool {
    let waits_for_faulty = |id: NodeId| {
        let has_restarted = matches!(world.node(id), Some(Node::Bank(memory)) if memory.restarted);
        has_restarted && disk(world, id).promise.is_some_and(|it| it.banks.ids().any(|bank| faulty.contains(&bank)))
    };
    disk(world, coordinator(world)).last > 0 && !banks(world).filter(|id| !faulty.contains(id)).any(waits_for_faulty)
}
