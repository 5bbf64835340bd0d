//! The monitor learns its timeout from the heartbeats, and grows patient when they become irregular.

use super::{
    Card, S1, S2, Script, crash_s1, last_arrival_from, monitor, monitor_fact, restart_s1, s1_crashes, suspects_s1,
    timeout, trusts_s1,
};
use crate::protocol::{Heartbeat, LocalUs, OUTAGE, Watched};
use crate::view::span;
use crate::{HeartbeatLesson as This, properties};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeFault, NodeId, Power, World};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, given, inputs, track};

pub const SCRIPT: Script = Script::new(
    "phi",
    track!("A timeout that is learned (φ)", "学习得到的超时（φ）", ["scheme" = "monitor", "mode" = "phi"]),
    CARDS,
    questions,
);

const CARDS: &[Card] = &[
    Card::new("learn", |world, _| has_learned(world))
        .fast_forward()
        .pins(|seen| vec![intervals(seen), monitor_fact(seen, "timeout")]),
    Card::new("late", |world, _| phi(world, world.protocol().monitor(), S2) >= 1.0 && !runs(world, S2))
        .act(pause)
        .pins(|seen| vec![Some(Subject::node(S2)), seen.fact(S2, "silence"), seen.node(monitor(seen))]),
    Card::new("on-time", |world, _| runs(world, S2) && phi(world, world.protocol().monitor(), S2) < 0.5)
        .act(resume)
        .pins(|seen| vec![last_arrival_from(seen, S2), seen.fact(S2, "silence"), monitor_fact(seen, "threshold")]),
    Card::new("restless", |world, _| timeouts_are_long(world))
        .act(add_jitter)
        .fast_forward()
        .pins(|seen| vec![intervals(seen), monitor_fact(seen, "timeout"), monitor_fact(seen, "steady")]),
    Card::new("silence", s1_crashes)
        .act(crash_s1)
        .pins(|seen| vec![seen.node(S1), seen.fact(S1, "silence"), monitor_fact(seen, "timeout")]),
    Card::new("threshold", suspects_s1).pins(|seen| {
        vec![Some(Subject::fact(S1, "silence")), monitor_fact(seen, "suspects"), monitor_fact(seen, "steady")]
    }),
    Card::new("kept", trusts_s1)
        .act(end_outage)
        .pins(|seen| vec![seen.fact(S1, "verdict"), monitor_fact(seen, "gap"), monitor_fact(seen, "timeout")])
        .offer_replay(given!["variant" = "outages-count"], timeout_for_s1)
        .compare_outcomes_after(Micros::from_ms(200)),
];

/// The latency that makes heartbeats irregular: from a few milliseconds to most of an interval.
const JITTERY: Latency = Latency::Uniform(Micros::from_ms(5), Micros::from_ms(90));

fn intervals(seen: &Seen<'_, Heartbeat>) -> Option<Subject> {
    Some(Subject::fact(monitor(seen), "intervals"))
}

fn timeout_for_s1(world: &World<Heartbeat>, lang: Lang) -> String {
    let both = world.protocol().accrual.as_ref().zip(watched(world, S1));
    let timeout = span(both.map_or(0, |(accrual, view)| accrual.patience(&view.intervals)));
    say!(lang, "timeout for S1: {timeout}", "S1 的超时：{timeout}")
}

fn watched(world: &World<Heartbeat>, server: NodeId) -> Option<&Watched> {
    properties::watched(world, world.protocol().monitor(), server)
}

/// The time since a monitor last heard a server, by the monitor's clock.
pub fn silence_us(world: &World<Heartbeat>, monitor: NodeId, server: NodeId) -> u64 {
    let heard_at = properties::watched(world, monitor, server).and_then(|watched| watched.heard_at);
    heard_at
        .zip(world.slot(monitor))
        .map_or(0, |(at, slot)| slot.clock.monotonic(world.now()).0.saturating_add_signed(-at))
}

/// Restarts S1 once its silence counts as an outage.
fn end_outage(world: &World<Heartbeat>) -> Option<Input> {
    let heartbeat = world.protocol();
    restart_s1(world).filter(|_| silence_us(world, heartbeat.monitor(), S1) > heartbeat.interval.0 * OUTAGE)
}

/// φ of a server now: -log10 of the probability that its next heartbeat comes later still.
pub fn phi(world: &World<Heartbeat>, monitor: NodeId, server: NodeId) -> f64 {
    let (Some(accrual), Some(watched)) = (&world.protocol().accrual, properties::watched(world, monitor, server))
    else {
        return 0.0;
    };
    let (mean, deviation) = accrual.usual(&watched.intervals);
    let silence = silence_us(world, monitor, server) as f64;
    let later = accrual.distribution.later(silence, mean.max(1) as f64, deviation.max(1) as f64);
    // Beyond some twenty deviations it no longer matters how small it is.
    libm::log10(later.max(1e-99)).abs()
}

pub fn runs(world: &World<Heartbeat>, id: NodeId) -> bool {
    world.slot(id).is_some_and(|slot| slot.power == Power::Up)
}

/// Whether the monitor remembers as many intervals of every server as it can.
fn has_learned(world: &World<Heartbeat>) -> bool {
    let heartbeat = world.protocol();
    let is_full = |id| {
        let known = watched(world, id).map_or(0, |watched| watched.intervals.len());
        let window = heartbeat.accrual.as_ref().map(|accrual| accrual.window);
        window.is_some_and(|window| known >= usize::from(window))
    };
    heartbeat.server_ids().all(is_full)
}

/// Whether the monitor allows every server twice the interval of its heartbeats.
fn timeouts_are_long(world: &World<Heartbeat>) -> bool {
    let heartbeat = world.protocol();
    let twice = LocalUs::try_from(heartbeat.interval.0 * 2).unwrap_or(LocalUs::MAX);
    let mut servers = heartbeat.server_ids().filter(|id| runs(world, *id));
    servers.all(|id| {
        let allowed = heartbeat.accrual.as_ref().zip(watched(world, id));
        allowed.is_some_and(|(accrual, watched)| accrual.patience(&watched.intervals) >= twice)
    })
}

fn pause(world: &World<Heartbeat>) -> Option<Input> {
    runs(world, S2).then(|| Input::node(S2, NodeFault::Pause))
}

fn resume(world: &World<Heartbeat>) -> Option<Input> {
    let power = world.slot(S2)?.power;
    matches!(power, Power::Paused(_)).then(|| Input::node(S2, NodeFault::Resume))
}

fn jitter() -> Input {
    Input::Link(LinkTo::All, LinkChange::Latency(JITTERY))
}

fn add_jitter(world: &World<Heartbeat>) -> Option<Input> {
    let is_steady = world.network().default_settings().latency != JITTERY;
    is_steady.then(jitter)
}

// The options of "patience".
const SHORTER: usize = 0;
const LONGER: usize = 1;

/// The questions of the story on the fixed timeout, and one on how jitter changes the learned timeout.
fn questions(params: &Params) -> Vec<Prediction<Heartbeat>> {
    let mut all = timeout::questions(params);
    all.push(
        Question::<Heartbeat>::new("patience")
            .asked_when(|world, records| {
                inputs(records).any(|input| *input == jitter()) && runs(world, world.protocol().monitor())
            })
            .options(|_| {
                vec![
                    Text::new("less than two heartbeat intervals", "不到两个心跳间隔"),
                    Text::new("two intervals or more", "两个间隔或更长"),
                ]
            })
            .answer(|world, _| timeouts_are_long(world).then_some(LONGER))
            .within(Micros::from_s(5))
            .otherwise(SHORTER),
    );
    all
}
