//! The parameters, the broken variants and the rules to build.

use super::parts::{ROOT, S1, S2};
use super::{SelfHealingLesson as This, view, words};
use crate::protocol::{Backoff, Healing, Mode, Probing, Reconciling, Strategy, Tree, Variant};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "self-healing",
    stage: Stage::Recover,
    title: Text::new("Self-healing", "自愈"),
    minutes: 55,
    after: &["heartbeat", "retry"],
};

broken! {
    Variant::None => { label: ("Correct", "正确") }
    Variant::NeverGivesUp => {
        id: "never-gives-up",
        label: ("Never gives up", "永不放弃"),
        when: ["mode" = "supervisor"],
        breaks: "escalates",
        found_within_runs: 20,
        example_seed: 0,
    }
    Variant::DependencyInLiveness => {
        id: "dependency-in-liveness",
        label: ("Liveness checks the database", "存活检查依赖数据库"),
        when: ["mode" = "probes"],
        settings: ["mode" = "probes"],
        breaks: "kills-only-hung",
        found_within_runs: 50,
        example_seed: 0,
    }
    Variant::NoBackoff => {
        id: "no-backoff",
        label: ("Restarts without backoff", "重启不退避"),
        when: ["mode" = "probes"],
        settings: ["mode" = "probes"],
        breaks: "restart-rate",
        found_within_runs: 20,
        example_settings: ["workers" = 1],
        example_seed: 0,
    }
    Variant::NoStartupProbe => {
        id: "no-startup-probe",
        label: ("No startup probe", "没有启动探针"),
        when: ["mode" = "probes"],
        settings: ["mode" = "probes"],
        breaks: "spares-starting",
        found_within_runs: 20,
        example_settings: ["workers" = 1, "work_ms" = 4000],
        example_seed: 0,
    }
    Variant::StaleWrite => {
        id: "stale-write",
        label: ("The store accepts any plan", "存储接受任何计划"),
        when: ["mode" = "reconcile"],
        settings: ["mode" = "reconcile"],
        breaks: "no-older-version",
        found_within_runs: 50,
        example_seed: 0,
    }
    Variant::OlderVersion => {
        id: "older-version",
        label: ("Hosts forget the plan version", "主机忘记计划版本"),
        when: ["mode" = "reconcile"],
        settings: ["mode" = "reconcile"],
        breaks: "one-instance",
        found_within_runs: 50,
        example_seed: 0,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "restart", when: ["mode" = "probes" | "reconcile"], search_settings: ["workers" = 2] {
        line "database" => { role: Wrong, if_included: Variant::DependencyInLiveness }
        line "backoff" => { role: Needed, if_left_out: Variant::NoBackoff }
        line "reset" => { role: Wrong, if_included: Variant::ResetsAtReady }
        line "unready" => { role: Idle, if_included: Variant::KillsOnlyUnready }
        line "startup" => { role: Needed, if_left_out: Variant::NoStartupProbe }
    }
    rule "plan", when: ["mode" = "probes" | "reconcile"], search_settings: ["resync_ms" = 800] {
        line "base" => { role: Needed, if_left_out: Variant::StaleWrite }
        line "generation" => { role: Idle, if_included: Variant::ChecksGeneration }
        line "wait" => { role: Needed, if_left_out: Variant::MovesAtOnce }
        line "silence" => { role: Wrong, if_included: Variant::TrustsSilence }
        line "seen" => { role: Needed, if_left_out: Variant::OlderVersion }
    }
}

#[rustfmt::skip]
pub static PARAMS: [Param; 24] = [
    param!("mode",
        among [
            "supervisor" => ("Supervisors", "监督树"),
            "probes" => ("Probes and restarts", "探针与重启"),
            "reconcile" => ("Reconciliation", "调谐"),
        ],
        default: "supervisor",
        label: ("Design", "方案"),
        help: ("The mechanism that repairs failures.", "修复故障的机制。")),
    param!("variant", variants VARIANTS,
        help: ("Breaks one rule, to show its purpose.", "破坏一条规则，看看它的作用。")),
    param!("latency_ms", 1..=100 "ms", default: 50,
        label: ("Message delay, mean", "消息平均延迟"),
        help: ("Delays vary by half of this either way.", "实际延迟上下浮动一半。")),
    param!("strategy",
        among [
            "one_for_one" => ("one_for_one", "one_for_one"),
            "rest_for_one" => ("rest_for_one", "rest_for_one"),
            "one_for_all" => ("one_for_all", "one_for_all"),
        ],
        default: "one_for_one", when: ["mode" = "supervisor"],
        label: ("Strategy", "重启策略"),
        help: (
            "Restarts the failed worker, the later workers too, or all workers.",
            "只重启出错的进程、连同其后的进程，或者全部重启。",
        )),
    param!("max_r", 0..=20, default: 1, when: ["mode" = "supervisor"],
        label: ("Restarts allowed", "允许的重启次数"),
        help: ("One more exit within the window makes a supervisor give up.", "窗口内再多一次退出，监督者就放弃。")),
    param!("max_t_s", 1..=60 "s", default: 5, when: ["mode" = "supervisor"],
        label: ("Restart window", "重启窗口"),
        help: ("Older restarts do not count.", "更早的重启不计入。")),
    param!("let_it_crash", flag, default: 0, when: ["mode" = "supervisor"],
        label: ("Let it crash", "任其崩溃"),
        help: ("W2 exits when its call is refused.", "调用被拒绝时，W2 退出。")),
    param!("workers", 1..=30, default: 4, when: ["mode" = "probes"],
        label: ("Workers", "工作进程数"),
        help: ("They share one database.", "它们共用一个数据库。")),
    param!("period_ms", 200..=10000 "ms", default: 1000, when: ["mode" = "probes"],
        label: ("Probe period", "探测周期"),
        help: ("The value used is always longer than the timeout.", "实际取值总是大于超时。")),
    param!("timeout_ms", 50..=5000 "ms", default: 500, when: ["mode" = "probes"],
        label: ("Probe timeout", "探测超时"),
        help: ("The value used is at least four message delays.", "实际取值至少为消息延迟的四倍。")),
    param!("threshold", 1..=10, default: 3, when: ["mode" = "probes"],
        label: ("Failure threshold", "失败阈值"),
        help: ("A worker is killed after this many missed probes in a row.", "连续这么多次探测失败后，进程被终止。")),
    param!("base_ms", 0..=10000 "ms", default: 1000, when: ["mode" = "probes"],
        label: ("First pause", "初始退避"),
        help: ("Each further failure doubles it. Zero turns backoff off.", "每多失败一次就加倍。零表示不退避。")),
    param!("cap_ms", 1000..=300000 "ms", default: 30000, when: ["mode" = "probes"],
        label: ("Longest pause", "退避上限"),
        help: ("Doubling stops here.", "加倍到此为止。")),
    param!("reset_s", 1..=600 "s", default: 60, when: ["mode" = "probes"],
        label: ("Backoff reset", "退避重置"),
        help: ("Running for this long clears a worker's failures.", "进程运行这么久后，失败次数清零。")),
    param!("jitter", flag, default: 1, when: ["mode" = "probes"],
        label: ("Jitter", "随机抖动"),
        help: ("Shortens each pause at random, by up to half.", "随机缩短每次退避，至多一半。")),
    param!("max_starting", 0..=30, default: 9, when: ["mode" = "probes"],
        label: ("Concurrent starts", "同时启动数"),
        help: ("Zero means no limit.", "零表示不限。")),
    param!("startup_ms", 1000..=60000 "ms", default: 4900, when: ["mode" = "probes"],
        label: ("Startup deadline", "启动期限"),
        help: ("A worker that takes longer to start is killed.", "启动超过这个时间的进程会被终止。")),
    param!("work_ms", 10..=10000 "ms", default: 500, when: ["mode" = "probes"],
        label: ("Database work per start", "每次启动的查询耗时"),
        help: ("The value used is always below the startup deadline.", "实际取值总是小于启动期限。")),
    param!("lanes", 1..=4, default: 1, when: ["mode" = "probes"],
        label: ("Concurrent database jobs", "数据库并发数"),
        help: ("Further jobs wait in a queue.", "其余查询排队等待。")),
    param!("resync_ms", 200..=5000 "ms", default: 500, when: ["mode" = "reconcile"],
        label: ("Resync period", "重新同步周期"),
        help: ("The store repeats its state this often.", "存储每隔这么久重发一次状态。")),
    param!("force", flag, default: 0, when: ["mode" = "reconcile"],
        label: ("Replace silent hosts", "替换失联主机"),
        help: ("Their replicas move, and may then run twice.", "迁走其上的副本，副本可能因此运行两份。")),
    param!("grace_s", 1..=60 "s", default: 3, when: ["mode" = "reconcile"],
        label: ("Silence allowed", "失联宽限期"),
        help: ("The value used is at least three resync periods.", "实际取值至少为重新同步周期的三倍。")),
    param!("rule", built of RULES),
    param!(edition, newest: 4,
        help: (
            "In editions 1 to 3, a copy of a probe makes a sound worker say that it is not ready. In editions 1 and 2, an old heartbeat can bring back a host that was declared lost, and a slow supervisor may never finish stopping. In edition 1, the kubelet also overlooks an answer if its next probe is fired before the timeout.",
            "在第 1 至 3 版中，探测的副本会让正常的进程回答自己尚未就绪。在第 1、2 版中，旧的心跳可能撤销主机已报废的宣告，缓慢的监督者也可能永远停不下来。在第 1 版中，如果下次探测在超时之前被触发，kubelet 还会漏掉已收到的答复。",
        )),
];

pub fn mode(params: &Params) -> Mode {
    params.place(&PARAMS, "mode", &[Mode::Supervisor, Mode::Probes, Mode::Reconcile])
}

/// The given number of mean message delays.
fn delays(params: &Params, count: u64) -> Micros {
    Micros(count * params.ms(&PARAMS, "latency_ms").0)
}

fn seconds(params: &Params, key: &str) -> Micros {
    Micros::from_s(params.number(&PARAMS, key))
}

/// The kubelet's settings, adjusted so that a lone healthy worker can start and pass its probes.
fn probing(params: &Params) -> Probing {
    let chosen = params.of(&PARAMS);
    let (ms, count) = (|key| chosen.ms(key), |key| chosen.count(key) as u8);
    let timeout = ms("timeout_ms").max(delays(params, 4));
    Probing {
        period: ms("period_ms").max(timeout + delays(params, 1)),
        timeout,
        threshold: count("threshold"),
        startup: ms("startup_ms"),
        max_starting: count("max_starting"),
        backoff: Backoff {
            base: ms("base_ms"),
            cap: ms("cap_ms"),
            reset: seconds(params, "reset_s"),
            jitter: chosen.is_on("jitter"),
        },
        // A start also takes four messages, each of up to 1½ mean delays.
        work: ms("work_ms").min(ms("startup_ms") - delays(params, 7)),
        lanes: count("lanes"),
    }
}

impl Lesson for This {
    type P = Healing;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Supervisors, probes and controllers repair failures automatically, and sometimes the repair causes the outage.",
        "监督者、探针和控制器能自动修复故障，但修复本身有时也会造成事故。",
    );
    const QUESTION: Text = Text::new("When does a restart make things worse?", "自动重启何时会适得其反？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const SPEED_MILLI: u32 = 200;
    // S1 is starting its workers.
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::ZERO, Micros::from_ms(250));
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] =
        &[("Launched", "incarnation"), ("Kills", "node cause"), ("Ignored", "version")];
    const ROWS: Option<Rows<Healing>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Healing {
        let chosen = params.of(&PARAMS);
        let (mode, resync) = (mode(params), chosen.ms("resync_ms"));
        let variants = kit::variants(params, &PARAMS, VARIANT_BY_CHOICE);
        Healing {
            mode,
            // In the tree, the workers are the nodes before S1.
            workers: if mode == Mode::Probes { chosen.count("workers") } else { S1.0 },
            tree: Tree {
                parents: vec![S1, S1, S1, S2, ROOT, ROOT],
                strategy: chosen.place("strategy", &Strategy::ALL),
                max_r: chosen.count("max_r"),
                max_t: seconds(params, "max_t_s"),
                let_it_crash: chosen.is_on("let_it_crash"),
            },
            probing: probing(params),
            reconciling: Reconciling {
                resync,
                force: chosen.is_on("force"),
                grace: seconds(params, "grace_s").max(Micros(3 * resync.0)),
            },
            variants,
            edition: params.edition(&PARAMS),
        }
    }
    fn always_had_right_timers(params: &Params) -> bool {
        !params.edition(&PARAMS).is_first()
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, delays(params, 1))
    }
    /// The longest repairs take about a dozen messages in sequence.
    fn pace(params: &Params) -> Micros {
        delays(params, 20).max(Micros::from_s(1))
    }
}
