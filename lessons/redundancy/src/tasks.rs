//! The tasks on redundancy, in which the learner defeats the spares by partitions, hidden defects and common causes,
//! and the runs that refute common mistakes. `Plant` is this lesson's `World`, and `plant` its configuration. A module
//! is *sound* if it runs and can deliver results.
//!
//! `lie` gives a module's hidden defect: `HOLLOW` and `STUCK` stop its results, and `OFF` disables its takeover. A
//! *drill* tests a spare, which the front end F then shows as *ready*. A *poison* request halts the modules of one
//! program version.

use super::RedundancyLesson as This;
use super::parts::{M1, M2, Plant, Step, can_serve, count, is_active, is_ready, is_sound, lie, module, runs, stopped};
use super::story::{has_failed, is_masked};
use crate::protocol::{Cause, HOLLOW, Note, OFF, Redundancy, STUCK, State};
use engine::sim::{Input, Micros, NodeFault, NodeId};
use kit::session::{Refutation, Task};
use kit::{Memory, find_in_notes, inputs, is_down, mistake, noted, task, when, when_lasting};

/// How long the outage of the task "silent" must last.
const OUTAGE: Micros = Micros::from_s(20);
/// How soon a spare must take over in the task "quick".
const HANDOVER: Micros = Micros::from_ms(500);

/// The tasks; their words are in the prose under `task.<id>`.
#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Redundancy>> {
    vec![
        task!("twins", settings: ["mode" = "standby", "variant" = "none", "nodes" = 2], |world, _| {
            count(world, is_active) > 1 => ("two modules are active: {} now", "两个模块同时主用：目前为 {}", count(world, is_active));
            lasts Micros::from_s(10);
        }),
        task!("quick", settings: [
            "mode" = "standby", "variant" = "none", "interval_ms" = 1000, "start" = "hot", "drill" = "off"
        ], |world, step, it: Progress| {
            never inputs(step).any(speeds_up_timers)
                => ("no timer is fired by hand, and no clock is sped up", "不手动触发定时器，也不调快时钟");
            is_down(world, M1) => ("M1 has crashed", "M1 已崩溃");
            it.m1_left_at.is_some_and(|at| world.now() - at <= HANDOVER) && takes_over(step)
                => ("a spare then takes over, within 0.5 s after M1 was last active", "随后备机完成接管，距 M1 不再主用不超过 0.5 秒");
        }),
        task!("silent", settings: [
            "mode" = "standby", "variant" = "none", "nodes" = 2, "drill_s" = 10, "start" = "hot"
        ], |world, _, it: Progress| {
            milestone count(world, is_falsely_ready) > 0 => ("a spare with a defect is shown as ready", "有故障的备机显示为就绪");
            it.outage_since.is_some() => ("the active module then crashes, and the service is out", "此时主用模块崩溃，服务中断");
            waits OUTAGE, since it.outage_since => ("the outage lasts", "服务持续中断");
        }),
        task!("domino", settings: [
            "mode" = "standby", "variant" = "none", "nodes" = 3, "versions" = 2, "resend" = "on"
        ], |world, step| {
            most_poisoned(world) > 1
                => ("one request halts two modules: {} now", "一个请求使两个模块停机：目前为 {}", most_poisoned(world));
            count(world, runs) == 0 => ("no module is left running: {} now", "不剩运行中的模块：目前为 {}", count(world, runs));
            poisons_another(world, step) => ("that request is what stops the last one", "最后一个模块正是因这个请求而停机");
        }),
        task!("blind-spot", settings: [
            "mode" = "standby", "variant" = "none", "nodes" = 2, "drill" = "side", "drill_s" = 10
        ], |world, step, it: Progress| {
            it.blind_drills >= 2
                => ("a spare with a defect passes two drills: {} now", "有故障的备机通过两次演练：目前为 {}", it.blind_drills);
            !can_serve(world) => ("no sound module is active", "没有完好的主用模块");
            noted(step, |_, note| *note == Note::Ignores)
                => ("the spare's timer runs out, but it does not take over", "备机的定时器到期，它却没有接管");
        }),
        task!("break-promotion", settings: ["mode" = "standby", "variant" = "never-promotes"], breaks "promoted"),
        task!("break-ping", settings: [
            "mode" = "standby", "variant" = "untested-standby", "nodes" = 2, "drill_s" = 10
        ], |world, step| {
            milestone count(world, has_defect) > 0 => ("a module has a defect", "一个模块有故障");
            passes_with_defect(world, step)
                => ("it passes F's check as a spare", "它作为备机通过了 F 的检查");
        }),
        task!("break-version", settings: ["mode" = "together", "variant" = "same-mistake", "nodes" = 3, "needed" = 2, "rooms" = 3],
            breaks "not-all-at-once"),
        task!("break-room", settings: ["mode" = "together", "variant" = "same-room", "nodes" = 3, "needed" = 2, "versions" = 3],
            breaks "not-all-at-once"),
        task!("break-capacity", settings: ["mode" = "standby", "variant" = "standby-too-small", "rate" = 6, "capacity" = 10],
            breaks "carries"),
        task!("build-count", settings: ["rule" = "count", "mode" = "together", "variant" = "none"], |world, step| {
            milestone stopped(world) > 0 => ("a module has stopped", "有模块停机");
            is_masked(world, step) => ("a request is still served", "请求仍然成功");
        }),
        task!("build-takeover", settings: ["rule" = "takeover", "mode" = "standby", "variant" = "none"], |_, step| {
            takes_over(step) => ("a spare takes over", "备机完成接管");
        }),
    ]
}

/// The refutations, in the order of the prose.
#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Redundancy>> {
    vec![
        mistake!("twice", script: "twice", settings: ["mode" = "repair", "nodes" = 2, "needed" = 1, "crews" = 0, "mtbf_s" = 20],
            |world, _| has_failed(world) && stopped(world) == 2 && world.now() < Micros::from_s(40)),
        mistake!("more-nines", script: "break-room", settings: ["nodes" = 7, "needed" = 1, "rooms" = 1],
            |world, _| has_failed(world) && stopped(world) == 7),
        mistake!("harmonic", script: "build-count", settings: ["needed" = 1], solves "build-count"),
        mistake!("it-beats", script: "it-beats", settings: ["mode" = "standby", "self_test" = "off"], when(is_useless)),
        mistake!("free-spare", script: "free-spare", settings: ["mode" = "standby", "nodes" = 2, "drill" = "off"],
            when(is_useless)),
        mistake!("instant", script: "build-takeover", settings: ["mode" = "standby", "nodes" = 2],
            |world, _| has_failed(world) && is_sound(world, M2)),
        mistake!("no-backup", script: "break-version", settings: ["versions" = 1], solves "domino"),
        mistake!("listed", script: "break-promotion", settings: ["mode" = "standby", "variant" = "never-promotes"],
            breaks "promoted"),
        mistake!("any-node", script: "any-node", settings: [], when_lasting::<Redundancy>(Micros::from_s(2),
            |world| is_down(world, world.protocol().front()) && count(world, is_sound) == 3)),
    ]
}

/// What the tasks need to know of a run.
#[derive(Clone, Hash, Default)]
struct Progress {
    /// When M1 ceased to be active.
    m1_left_at: Option<Micros>,
    /// When the active module crashed beside a defective spare that was shown as ready, if the outage still lasts.
    outage_since: Option<Micros>,
    /// The drills that a spare has passed with its takeover switched off.
    blind_drills: u32,
}

impl Memory<Redundancy> for Progress {
    fn observe(&mut self, world: &Plant, step: &Step) {
        self.m1_left_at = (!is_active(world, M1)).then(|| self.m1_left_at.unwrap_or(world.now()));
        let is_module = |id: NodeId| id < world.protocol().front();
        if step.iter().filter_map(|record| record.crashed()).any(is_module) {
            self.outage_since =
                (count(world, is_falsely_ready) > 0 && count(world, is_active) == 0).then(|| world.now());
        }
        self.outage_since = self.outage_since.filter(|_| !can_serve(world));
        if noted(step, |_, note| matches!(note, Note::Passed(id) if lie(world, *id) == OFF)) {
            self.blind_drills += 1;
        }
    }
}

fn has_defect(world: &Plant, id: NodeId) -> bool {
    matches!(lie(world, id), HOLLOW | STUCK | OFF)
}

/// Whether a defective module is shown as ready.
fn is_falsely_ready(world: &Plant, id: NodeId) -> bool {
    runs(world, id) && is_ready(world, id) && has_defect(world, id)
}

fn speeds_up_timers(input: &Input) -> bool {
    matches!(input, Input::FireTimer(..) | Input::Node(_, NodeFault::Drift(1..)))
}

fn takes_over(step: &Step) -> bool {
    noted(step, |_, note| *note == Note::TookOver)
}

/// Whether a request halts a module in this step, while another is still halted by the same request.
fn poisons_another(world: &Plant, step: &Step) -> bool {
    let halt = find_in_notes(step, |_, note| match note {
        Note::Halted(cause @ Cause::Poison(_)) => Some(State::Halted(*cause)),
        _ => None,
    });
    halt.is_some_and(|halt| count_in_state(world, halt) > 1)
}

/// The most modules that one request keeps halted.
fn most_poisoned(world: &Plant) -> usize {
    let states = world.ids().filter_map(|id| Some(module(world, id)?.state));
    let halts = states.filter(|state| matches!(state, State::Halted(Cause::Poison(_))));
    halts.map(|halt| count_in_state(world, halt)).fold(0, usize::max)
}

/// The number of modules in this state.
fn count_in_state(world: &Plant, state: State) -> usize {
    let modules = world.ids().filter_map(|id| module(world, id));
    modules.filter(|module| module.state == state).count()
}

/// Whether the active module sends heartbeats but no results.
fn is_useless(world: &Plant, _: &Step) -> bool {
    has_failed(world) && count(world, is_active) > 0 && !can_serve(world)
}

fn passes_with_defect(world: &Plant, step: &Step) -> bool {
    noted(step, |_, note| matches!(note, Note::Passed(id) if has_defect(world, *id)))
}
