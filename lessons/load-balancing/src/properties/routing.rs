//! Monitors of a balancer's choices. Most are named after a property, and return a description of its violation in this
//! step. A first `&mut` argument is the monitor's memory. A `Seat` is a server among the current candidates.
//!
//! A run has at most two balancers, so `memories` has two elements. A server is *drained* by an operator, *marked down*
//! by probes, and *ejected* after failed requests. With `too_few` usable servers, the balancer is in *panic mode* and
//! ignores the last two. A returning server is *ramping*, or in *slow start*, while its weight rises to the full value.

use super::super::parts::{Site, Step, balancer_at, chosen};
use crate::protocol::{Ask, Backend, Balancer, ERRORS_MAX, Note, Outcome, Policy, Seat, Timer};
use engine::i18n::{Text, text};
use engine::sim::{Input, Micros, NodeId, What};
use kit::{add_once, count_reachable, inputs, noted, notes, restarted, runs_at_full_speed};

/// The number of open requests that counts as a herd.
const HERD: u32 = 6;
/// The number of excess requests that a returning server tolerates.
const EXCESS: u64 = 3;
/// The percentage of its weight that a server has outside slow start.
const FULL_PCT: u32 = 100;

/// The balancer that acted in this step.
fn acting_balancer<'a>(world: &'a Site, records: &Step) -> Option<(NodeId, &'a Balancer)> {
    let id = records.last()?.node()?;
    Some((id, balancer_at(world, id)?))
}

/// A monitor's memory of one balancer. A restart of the balancer clears it.
fn memory_of<'a, M: Default>(memories: &'a mut [M; 2], id: NodeId, world: &Site, records: &Step) -> &'a mut M {
    // The balancers' ids follow those of the servers.
    let balancer_index = usize::from(id.0 - world.protocol().servers);
    let memory = &mut memories[balancer_index];
    if restarted(world, records) {
        *memory = M::default();
    }
    memory
}

fn fired_timer(records: &Step) -> Option<Timer> {
    records.iter().find_map(|record| match record.what {
        What::Fired { timer, .. } => Some(timer),
        _ => None,
    })
}

/// A restarted balancer knows nothing of drains, ejections, slow starts and turns.
pub fn balancer_restarted(world: &Site, records: &Step) -> Option<Text> {
    (restarted(world, records) && acting_balancer(world, records).is_some()).then(|| {
        Text::new("a balancer restarted, and forgot what it knew of the servers.", "均衡器重启，忘记了各服务器的状态。")
    })
}

pub fn restart_or_manual_readmission(world: &Site, records: &Step) -> Option<Text> {
    let is_fired_by_hand = || inputs(records).next().is_some();
    if matches!(fired_timer(records), Some(Timer::Ejection(_))) && is_fired_by_hand() {
        return Some(Text::new("an ejection was ended by hand.", "一次摘除被手动结束。"));
    }
    balancer_restarted(world, records)
}

pub fn restart_or_slow_start(world: &Site, records: &Step) -> Option<Text> {
    if round_robin_choice(world, records).is_some_and(|(_, it)| it.seats.iter().any(|seat| seat.ramping)) {
        return Some(Text::new("a server was in slow start.", "有服务器处于慢启动。"));
    }
    balancer_restarted(world, records)
}

pub fn ejected_unused(world: &Site, records: &Step) -> Option<Text> {
    let (server, (_, balancer)) = (routed_server(records)?, acting_balancer(world, records)?);
    let it = &balancer.backends[server.index()];
    let is_removed = it.drained || ((!it.up || it.ejected) && !world.protocol().too_few(balancer));
    is_removed.then(|| text!("S{server} was out of service, but got a request.", "S{server} 已被移出，却收到了请求。"))
}

/// Remembers which balancer was told to drain which server, since the balancer may not.
pub fn drain_forgotten(drains: &mut Vec<(NodeId, NodeId)>, world: &Site, records: &Step) -> Option<Text> {
    for record in records {
        let What::Input { input, node: Some(id) } = &record.what else { continue };
        let Input::Request(_, request) = &**input else { continue };
        match request.read::<Ask>() {
            Some(Ask::Drain(server)) => add_once(drains, (*id, server)),
            Some(Ask::Undrain(server)) => drains.retain(|it| *it != (*id, server)),
            _ => {}
        }
    }
    let (server, (id, _)) = (routed_server(records)?, acting_balancer(world, records)?);
    drains
        .contains(&(id, server))
        .then(|| text!("S{server} was drained, but got a request.", "S{server} 已被排空，却收到了请求。"))
}

/// The server to which a balancer forwards a request in this step. A message that the learner duplicates is sent in a
/// step without a delivery, and does not count.
fn routed_server(records: &Step) -> Option<NodeId> {
    chosen(records).filter(|_| records.iter().any(|it| matches!(it.what, What::Delivered { .. })))
}

pub fn capped(world: &Site, records: &Step) -> Option<Text> {
    let (_, balancer) = acting_balancer(world, records)?;
    let count = balancer.count(|it| it.ejected);
    (count > world.protocol().cap())
        .then(|| text!("{count} servers are ejected at once.", "{count} 台服务器同时被摘除。"))
}

pub fn never_nobody(world: &Site, records: &Step) -> Option<Text> {
    if world.protocol().panic_pct == 0 || !noted(records, |_, note| *note == Note::NoServer) {
        return None;
    }
    let (id, balancer) = acting_balancer(world, records)?;
    let is_reachable = |server: NodeId| count_reachable(world, id, [server].into_iter()) == 1;
    let works = |it: &&Backend| !it.drained && runs_at_full_speed(world, it.id) && is_reachable(it.id);
    let server = balancer.backends.iter().find(works)?.id;
    Some(text!(
        "The balancer answered \"no server\", although S{server} is running and reachable.",
        "S{server} 仍在运行且可以连通，均衡器却答复“无服务器”。"
    ))
}

/// A server with more than half of the open requests loses every comparison with a server of equal weight.
pub fn share_bounded(world: &Site, records: &Step) -> Option<Text> {
    let (server, (_, balancer)) = (routed_server(records)?, acting_balancer(world, records)?);
    let it = &balancer.backends[server.index()];
    let mut pool = balancer.seats.iter().map(|seat| &balancer.backends[seat.id.index()]);
    // The counts before this choice, and so without the request that was just routed.
    let (held, total) = (it.open - 1, pool.clone().map(|it| it.open).sum::<u32>() - 1);
    let applies = matches!(balancer.settings.policy, Policy::Least | Policy::TwoChoices)
        && pool.len() > 1
        && pool.all(|other| (other.weight, other.ramp_pct) == (it.weight, it.ramp_pct));
    (applies && held >= HERD && 2 * held > total).then(|| {
        text!(
            "S{server} already held {held} of {total} open requests, and got another.",
            "{total} 个未完成请求中已有 {held} 个在 S{server}，它却又得到一个。"
        )
    })
}

/// The candidates, and the latest round of choices among them.
type Round = (Vec<Seat>, Vec<NodeId>);

/// A round has as many choices as the sum of the weights. If no server exceeds its weight, all counts are exact.
pub fn fair(memories: &mut [Round; 2], world: &Site, records: &Step) -> Option<Text> {
    let (id, balancer) = acting_balancer(world, records)?;
    let (seats, round) = memory_of(memories, id, world, records);
    if *seats != balancer.seats {
        seats.clone_from(&balancer.seats);
        round.clear();
    }
    let server = routed_server(records)?;
    if balancer.settings.policy != Policy::RoundRobin || seats.iter().any(|seat| seat.ramping) {
        return None;
    }
    if round.len() as u32 == seats.iter().map(|seat| seat.weight).sum::<u32>() {
        round.remove(0);
    }
    round.push(server);
    let got = round.iter().filter(|it| **it == server).count() as u32;
    let weight = balancer.backends[server.index()].weight;
    (got > weight).then(|| {
        text!(
            "S{server} has weight {weight}, but got {got} requests in one round.",
            "S{server} 的权重为 {weight}，却在一轮中得到 {got} 个请求。"
        )
    })
}

/// The server that round robin chose in this step, and its balancer.
fn round_robin_choice<'a>(world: &'a Site, records: &Step) -> Option<(NodeId, &'a Balancer)> {
    let (server, (_, balancer)) = (routed_server(records)?, acting_balancer(world, records)?);
    (balancer.settings.policy == Policy::RoundRobin).then_some((server, balancer))
}

/// Finds a server that is two requests ahead of another. A count becomes `None` for good once its server is not a
/// candidate of weight 1 at some turn, or any server is in slow start.
pub fn turns_kept(memories: &mut [Vec<Option<u32>>; 2], world: &Site, records: &Step) -> Option<Text> {
    let (id, _) = acting_balancer(world, records)?;
    let counts = memory_of(memories, id, world, records);
    let (server, Balancer { seats, backends, .. }) = round_robin_choice(world, records)?;
    counts.resize(backends.len(), Some(0));
    let ramps = seats.iter().any(|seat| seat.ramping);
    for (count, it) in counts.iter_mut().zip(backends) {
        if ramps || it.weight != 1 || seats.iter().all(|seat| seat.id != it.id) {
            *count = None;
        }
    }
    let got = counts[server.index()]? + 1;
    counts[server.index()] = Some(got);
    let behind = counts.iter().position(|it| it.is_some_and(|it| it + 1 < got))?;
    let other = backends[behind].id;
    Some(text!(
        "S{server} has had two requests more than S{other}, although both were always candidates.",
        "S{server} 和 S{other} 一直都是候选，前者却多得了两个请求。"
    ))
}

/// The monitor's own record of when a server has to be ejected.
#[derive(Clone, Copy, Default, Hash)]
pub struct Ban {
    failures_in_a_row: u32,
    /// The server must get no request before this time on the balancer's clock.
    until: Micros,
}

/// Finds a request to a server that should be ejected, by counting its failures independently of the balancer.
pub fn errors_bounded(memories: &mut [Vec<Ban>; 2], world: &Site, records: &Step) -> Option<Text> {
    let (protocol, (id, balancer)) = (world.protocol(), acting_balancer(world, records)?);
    let bans = memory_of(memories, id, world, records);
    bans.resize(balancer.backends.len(), Ban::default());
    let now = world.slot(id)?.clock.monotonic(world.now());
    // A reader can end an ejection early by firing its timer.
    if let Some(Timer::Ejection(server)) = fired_timer(records) {
        bans[server.index()] = Ban::default();
    }
    for (_, note) in notes(records).filter(|_| balancer.settings.passive) {
        match *note {
            Note::Ejected(server, span) => bans[server.index()] = Ban { failures_in_a_row: 0, until: now + span },
            Note::Closed(server, Outcome::Served) => bans[server.index()].failures_in_a_row = 0,
            Note::Closed(server, outcome) if outcome != Outcome::Busy && !balancer.backends[server.index()].ejected => {
                let ban = &mut bans[server.index()];
                ban.failures_in_a_row += 1;
                if ban.failures_in_a_row >= ERRORS_MAX && balancer.count(|it| it.ejected) < protocol.cap() {
                    *ban = Ban { failures_in_a_row: 0, until: now + protocol.base };
                }
            }
            _ => {}
        }
    }
    let server = routed_server(records)?;
    (now < bans[server.index()].until && !protocol.too_few(balancer)).then(|| {
        text!(
            "S{server} has just failed five requests in a row, and got another.",
            "S{server} 刚刚连续失败五次，却又得到一个请求。"
        )
    })
}

/// Remembers each ejection until it is due to end: the balancer, the server, and that time on the balancer's clock.
pub fn ejection_cut_short(bans: &mut Vec<(NodeId, NodeId, Micros)>, world: &Site, records: &Step) -> Option<Text> {
    let (id, balancer) = acting_balancer(world, records)?;
    let now = world.slot(id)?.clock.monotonic(world.now());
    bans.retain(|(owner, _, until)| *owner != id || now < *until);
    for (_, note) in notes(records) {
        if let Note::Ejected(server, span) = *note {
            bans.push((id, server, now + span));
        }
    }
    let server = routed_server(records).filter(|_| !world.protocol().too_few(balancer))?;
    bans.iter().any(|(owner, banned, _)| (*owner, *banned) == (id, server)).then(|| {
        text!("S{server} got a request before its ejection was due to end.", "S{server} 的摘除期未满，却收到了请求。")
    })
}

/// The account of a returning server since the candidates last changed.
#[derive(Clone, Default, Hash)]
pub struct Account {
    /// The seconds since the server returned; `None` outside slow start.
    back_s: Option<u16>,
    /// The sum of its slow-start weights over all choices, in hundredths.
    earned: u64,
    got: u64,
}

/// Finds a server in slow start that gets more requests from round robin than its weight has earned.
///
/// At each choice, round robin credits every candidate with its weight, and the chosen one pays the sum of all weights.
/// That sum is at least `price`, the total weight of the servers outside slow start. Credits start at zero, and a
/// server in debt is never chosen. Hence (requests - 1) * price <= earned credit.
pub fn no_flood(memories: &mut [(Vec<Seat>, Vec<Account>); 2], world: &Site, records: &Step) -> Option<Text> {
    let (protocol, (id, balancer)) = (world.protocol(), acting_balancer(world, records)?);
    let (seats, accounts) = memory_of(memories, id, world, records);
    accounts.resize(balancer.backends.len(), Account::default());
    if *seats != balancer.seats {
        seats.clone_from(&balancer.seats);
        accounts.iter_mut().for_each(|it| (it.earned, it.got) = (0, 0));
    }
    if fired_timer(records) == Some(Timer::Tick) {
        for it in accounts.iter_mut() {
            it.back_s = it.back_s.map(|s| s + 1).filter(|s| *s < protocol.slow_start_s);
        }
    }
    for (_, note) in notes(records) {
        if let Note::Returned(server) = note {
            accounts[server.index()].back_s = Some(0);
        }
    }
    let server = routed_server(records).filter(|_| balancer.settings.policy == Policy::RoundRobin)?;
    let mut price = 0;
    for seat in seats {
        let it = &mut accounts[seat.id.index()];
        it.earned += u64::from(seat.weight * it.back_s.map_or(FULL_PCT, |s| protocol.ramp_pct(s)));
        price += u64::from(if seat.ramping { 0 } else { seat.weight * FULL_PCT });
    }
    let it = &mut accounts[server.index()];
    it.got += 1;
    let got = it.got;
    (it.back_s.is_some() && got.saturating_sub(EXCESS) * price > it.earned).then(|| {
        text!(
            "S{server} has only just returned, and has already been sent {got} requests.",
            "S{server} 刚刚恢复，就已被分配了 {got} 个请求。"
        )
    })
}
