//! The properties of a redundant service: enough results for each answer, no common cause of failure, timely takeovers,
//! tested spares, and recovery. Each is checked only under the settings that guarantee it.
//!
//! `Plant` is this lesson's `World`, and `plant` its configuration. Each module runs one program *version*, and
//! shares the power of one *room*. `Poison` triggers a version's bug, and `Trip` cuts a room's power. A plant is
//! *spread* if it survives the loss of any one version or room.

mod released;

use super::RedundancyLesson as This;
use super::monitors::{
    AllBack, all_at_once, capacity_lost, carries_with_drills, disturbance, one_active, outage_unbounded, promoted,
    ready_proved, true_count,
};
use super::parts::{Plant, Step};
use super::setup::BROKEN;
use crate::protocol::{Ask, Message, Node, Note, Redundancy};
use engine::checks::{Watch, sometimes};
use engine::explore::{Planned, random};
use engine::i18n::Text;
use engine::sim::{Micros, Random, What};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Lesson, Params, Service, Tolerance, Traffic};
use kit::{Setting, ask, event_monitor, flight_scan, given, noted, on_note, progress_monitor, stateful_monitor};

/// A search waits only for some minutes. So recovery is claimed only if repairing all modules, one after another, takes
/// at most this long on average.
const ALL_REPAIRS_MAX_MS: u64 = 30_000;
/// Service is claimed to resume only if at least half of all starts succeed.
const START_OK_MIN_PPM: u32 = 500_000;

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Redundancy>] = &[Service::of_stream("served", traffic).for_each_client()];
    // No property rests on a disk.
    const ASSUMES_DURABLE_DISKS: bool = false;
    const PROMISES: &'static [Promise] = &[
        Promise::new(
            "not-all-at-once",
            "No single power cut or bug stops more modules than the service can spare.",
            "一次断电或一个缺陷造成的停机，不会超出服务的承受能力。",
        ),
        Promise::new(
            "true-count",
            "A request succeeds only if enough different modules answer it.",
            "只有足够多的不同模块给出结果，请求才算成功。",
        ),
    ];
    const REQUEST_BYTES: usize = 100;
    #[rustfmt::skip]
    const SAFE_OPTIONS: &'static [&'static [Setting]] = &[
        given!["mode" = "standby", "nodes" = 5, "drill_s" = 10, "restart_s" = 2, "resend" = "on"],
        given!["mode" = "standby", "drill_s" = 10, "preempt" = "on", "start" = "warm", "rate" = 1],
        given!["mode" = "standby", "drill_s" = 10, "drill" = "side", "self_test" = "off", "start_ok_pct" = 70],
        given!["mode" = "repair", "needed" = 1, "crews" = 2, "beta_pct" = 20],
    ];

    fn step_work(world: &Plant) -> u64 {
        flight_scan(world)
    }

    fn properties(params: &Params) -> Vec<Watch<Redundancy>> {
        let plant = Self::protocol(params);
        let [enough_results, fail_separately, repaired, served, all_return] = general_properties();
        let mut all = vec![enough_results];
        all.extend(plant.is_spread().then_some(fail_separately));
        if plant.is_standby {
            all.extend(standby_properties());
        }
        all.push(repaired);
        let are_repairs_quick = plant
            .wear
            .is_none_or(|wear| wear.crews > 0 && wear.mttr.as_ms() * u64::from(plant.modules) <= ALL_REPAIRS_MAX_MS);
        if plant.restart.is_some() && are_repairs_quick {
            all.extend((plant.is_spread() && plant.start_ok_ppm >= START_OK_MIN_PPM).then_some(served));
            all.push(all_return);
        }
        all
    }

    /// The usual requests hit only version A and room 1. Half of the random plans also hit another version or room.
    fn further_faults(params: &Params, setting: &random::Setting, random: &mut Random) -> Vec<Planned> {
        let plant = Self::protocol(params);
        let second_or_third = 1 + random.below(2) as u16;
        let input = match random.below(4) {
            0 => ask(plant.clients()[0], &Ask::Poison(second_or_third)),
            1 => ask(plant.front(), &Ask::Trip(second_or_third)),
            _ => return Vec::new(),
        };
        vec![Planned::once(random.span(Micros::ZERO, setting.faults_for), input)]
    }

    fn tolerance(world: &Plant, _: Micros) -> Option<Tolerance<Redundancy>> {
        Some(crate::tolerance::declared(world))
    }
}

/// A *sometimes* property, which comes true in the first step for which `when` holds.
fn occurs(id: &'static str, name: Text, description: Text, when: fn(&Plant, &Step) -> bool) -> Watch<Redundancy> {
    Watch::sometimes(id, name, description.clone(), event_monitor(description, when))
}

/// What the clients ask and hear. The front end may serve a request whose answer is then lost.
fn traffic(world: &Plant, step: &Step) -> Option<Traffic> {
    step.iter().find_map(|record| match &record.what {
        What::Sent { payload, .. } if matches!(**payload, Message::Request(_)) => Some(Traffic::Asked),
        What::Delivered { to, from, .. } if *from == world.protocol().front() => match world.node(*to)? {
            Node::Client(was_served) => was_served.map(Traffic::ended),
            _ => None,
        },
        _ => None,
    })
}

fn served(_: &Plant, step: &Step) -> Option<Text> {
    noted(step, |_, note| matches!(note, Note::Served(_)))
        .then(|| Text::new("A request was served.", "请求得到了处理。"))
}

#[rustfmt::skip]
fn general_properties() -> [Watch<Redundancy>; 5] {
    [
        Watch::always("true-count", Text::new("Enough results", "结果数量足够"), Text::new(
            "A request succeeds only with results from k different modules. In standby, k is 1.",
            "只有 k 个不同的模块给出结果，请求才算成功。备用方式下 k 为 1。",
        ), stateful_monitor(true_count)),
        Watch::always("not-all-at-once", Text::new("Modules fail separately", "模块不会一起失效"), Text::new(
            "One request or one power cut never stops more modules than the service can spare.",
            "一个请求或一次断电造成的停机模块数，不会超过服务所能承受的数量。",
        ), stateful_monitor(all_at_once)),
        occurs("repaired", Text::new("A module returns", "模块恢复"),
            Text::new("A halted module returns to service.", "停机的模块重新投入使用。"), on_note!(Note::Back)),
        Watch::eventually("served", Text::new("Service resumes", "服务恢复"),
            Text::new("After the last fault, a request is served again.", "最后一次故障之后，请求重新得到处理。"),
            progress_monitor(served)),
        Watch::eventually("all-back", Text::new("All modules return", "所有模块恢复"),
            Text::new("After the last fault, no module stays halted.", "最后一次故障之后，没有模块一直停机。"),
            AllBack::default())
            .while_true(|world| world.protocol().module_ids().all(|id| crate::parts::runs(world, id))),
    ]
}

#[rustfmt::skip]
fn standby_properties() -> [Watch<Redundancy>; 7] {
    [
        Watch::always("promoted", Text::new("A sound spare takes over", "完好的备机必定接管"), Text::new(
            "With accurate clocks and fast, reliable links, a sound spare ends an outage within four intervals plus its skew, its start and a round trip. Each other module that tries to take over extends this limit.",
            "时钟和链路正常时，完好的备机会在四个间隔加偏移时间、启动时间和一次往返之内恢复服务。其他模块每尝试一次接管，时限就相应延长。",
        ), stateful_monitor(promoted)).unless(sometimes(outage_unbounded)),
        Watch::always("one-active", Text::new("One active module", "只有一个主用模块"), Text::new(
            "With accurate clocks and fast, reliable links, two modules that hear each other are both active for at most one interval and a round trip.",
            "时钟和链路正常时，两个互通的模块同时充当主用模块的时间，不超过一个间隔加一次往返。",
        ), stateful_monitor(one_active)).unless(sometimes(disturbance)),
        Watch::always("ready-proved", Text::new("Ready means tested", "就绪须经检验"), Text::new(
            "A module that is shown as ready has done a job within the last n drill intervals plus five seconds.",
            "显示为就绪的模块，在最近 n 个演练间隔加五秒之内完成过任务。",
        ), stateful_monitor(ready_proved)),
        Watch::always("carries", Text::new("The spare carries the load", "备机能承担负载"), Text::new(
            "With accurate clocks, fast, reliable links and no paused module, the active module refuses a job only if it follows the previous one within the time that a job takes at the rated capacity.",
            "时钟和链路正常且没有模块暂停时，只有任务与上一个任务的间隔不超过额定容量下处理一个任务的时间，主用模块才会拒绝它。",
        ), stateful_monitor(carries_with_drills)).unless(sometimes(capacity_lost)).with_goal(released::carries()),
        occurs("took-over", Text::new("A takeover", "发生接管"),
            Text::new("A spare becomes active.", "备机成为主用模块。"), on_note!(Note::TookOver)),
        occurs("drilled", Text::new("A successful drill", "演练成功"),
            Text::new("A spare passes a drill.", "备机通过演练。"), on_note!(Note::Passed(_))),
        occurs("found-broken", Text::new("A defect is found", "发现故障"),
            Text::new("F takes a module out of service.", "F 停用一个模块。"), on_note!(Note::FoundBroken(_))),
    ]
}
