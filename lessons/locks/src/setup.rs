//! The parameters, variants and rules, and the initial world.

use super::{LocksLesson as This, view, words};
use crate::protocol::{Fence, Locks, Mode, Variant, session_timeout};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Role, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About =
    About {
        id: "locks", stage: Stage::Recover, title: Text::new("Locks", "分布式锁"), minutes: 55, after: &["retry"]
    };

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::NoToken => {
        id: "no-token",
        label: ("The storage ignores tokens", "存储不检查令牌"),
        when: ["mode" = "lease" | "queue"],
        settings: ["ttl_ms" = 1_000],
        breaks: "no-stale-access",
        found_within_runs: 500,
        example_settings: ["ttl_ms" = 10_000],
        example_seed: 1,
    }
    Variant::WritesOnly => {
        id: "writes-only",
        label: ("Only writes carry a token", "只有写入携带令牌"),
        when: ["mode" = "lease" | "queue"],
        settings: ["ttl_ms" = 1_000],
        breaks: "no-lost-update",
        found_within_runs: 500,
        example_settings: ["ttl_ms" = 10_000],
        example_seed: 1,
    }
    Variant::LeaseFromReply => {
        id: "lease-from-reply",
        label: ("Counts the lease from the reply", "从收到答复起计算租约"),
        when: ["mode" = "lease" | "queue"],
        settings: ["ttl_ms" = 1_000],
        breaks: "exclusion",
        found_within_runs: 500,
        example_settings: ["ttl_ms" = 10_000],
        example_seed: 1,
    }
    Variant::ReleaseUnchecked => {
        id: "release-unchecked",
        label: ("Releases any holder's lock", "释放时不核对持有者"),
        breaks: "exclusion",
        found_within_runs: 500,
        example_seed: 1,
    }
    Variant::NoRecheck => {
        id: "no-recheck",
        label: ("Takes the lock when woken", "被唤醒就直接持锁"),
        when: ["mode" = "queue"],
        settings: ["mode" = "queue"],
        breaks: "exclusion",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::NoGuid => {
        id: "no-guid",
        label: ("A retry queues twice", "重试导致重复排队"),
        when: ["mode" = "queue"],
        settings: ["mode" = "queue"],
        breaks: "served",
        found_within_runs: 100,
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "fence", search_settings: ["ttl_ms" = 1_000, "check" = "off"] {
        line "equal" => { role: Wrong, if_included: Variant::RefusesEqual }
        line "lower" => { role: Needed, if_left_out: Variant::NoToken }
        line "higher" => { role: Wrong, if_included: Variant::RefusesHigher }
        line "read" => { role: Needed, if_left_out: Variant::WritesOnly }
        line "known" => { role: Idle, if_included: Variant::ReadRequired }
    }
    rule "queue" {
        line "guid" => { role: Needed, if_left_out: Variant::NoGuid }
        line "search" => { role: Idle, if_included: Variant::SearchesList }
        line "first" => { role: Wrong, if_included: Variant::WatchesFirst }
        line "again" => { role: Needed, if_left_out: Variant::NoRecheck }
    }
}

#[rustfmt::skip]
static PARAMS: [Param; 14] = [
    param!("mode",
        among [
            "lease" => ("Lease", "租约"),
            "queue" => ("Queue (ZooKeeper)", "队列（ZooKeeper）"),
            "redlock" => ("Redlock", "Redlock"),
        ],
        default: "lease",
        label: ("Algorithm", "算法"),
        help: (
            "One service grants the lock, or a majority of five servers does.",
            "锁由一个服务授予，或由五台服务器中的多数授予。",
        )),
    param!("workers", 2..=5, default: 3,
        label: ("Workers", "工作节点数"),
        help: ("Each worker runs one job at a time.", "每个工作节点一次只执行一个作业。")),
    param!("variant", variants VARIANTS,
        help: ("Removes one rule to show its purpose.", "去掉一条规则，看看它的作用。")),
    param!("ttl_ms", 500..=60_000 "ms", default: 10_000,
        label: ("Lease length", "租约时长"),
        help: ("The queue limits this to between 4 and 40 seconds.", "队列会把它限制在 4 至 40 秒之间。")),
    param!("fence",
        among [
            "token" => ("The token, if any", "令牌（如果有）"),
            "stamp" => ("The last reader's stamp", "最后读取者的标记"),
            "none" => ("Nothing", "不检查"),
        ],
        default: "token",
        label: ("The storage checks", "存储检查"),
        help: ("Redlock has no tokens, so only a stamp protects its data.", "Redlock 没有令牌，只能靠标记保护数据。")),
    param!("check", flag, default: 1,
        label: ("Check the lease before writing", "写入前检查租约"),
        help: ("The write follows 100 ms after the check.", "检查之后 100 毫秒发出写入。")),
    param!("watch",
        among [
            "predecessor" => ("Their predecessor", "各自的前驱"),
            "all" => ("The holder", "持有者") when ["mode" = "queue"],
        ],
        default: "predecessor",
        label: ("Waiters watch", "等待者监视"),
        help: ("Only for the queue.", "仅用于队列。")),
    param!("lock_delay_ms", 0..=60_000 "ms", default: 0,
        label: ("Lock delay", "锁延迟"),
        help: (
            "Only for the lease: an expired lock stays blocked this long.",
            "仅用于租约：到期的锁在这段时间内不再授予。",
        )),
    param!("restart_delay_ms", 0..=60_000 "ms", default: 0,
        label: ("Restart delay", "重启延迟"),
        help: (
            "Only for Redlock: a restarted server refuses requests this long.",
            "仅用于 Redlock：服务器重启后在这段时间内拒绝请求。",
        )),
    param!("think_ms", 0..=5_000 "ms", default: 400,
        label: ("Length of a short job", "短作业时长"),
        help: ("The holder computes this long after its read.", "持有者读取之后计算这么久。")),
    param!("work_every_ms", 0..=60_000 "ms", default: 0,
        label: ("Rest between automatic jobs", "自动作业的间隔"),
        help: ("Zero: a job starts only when you request it.", "0 表示只在你要求时才开始作业。")),
    param!(latency 1..=100, default: 20),
    param!("rule", built of RULES),
    param!(edition, newest: 4,
        help: (
            "In edition 1, the queue's service recognises a repeated create, which ZooKeeper does not. In links of editions 1 and 2, timers can run out too early if a slow node's clock changes its rate. In editions 1 to 3, a waiter that gets no answer in time can keep the lock for ever.",
            "在第 1 版中，队列的锁服务认得出重复的创建请求，ZooKeeper 则不会。在第 1、2 版的链接中，如果变慢的节点的时钟改变了快慢，定时器可能提前到期。在第 1 至 3 版中，无法及时收到答复的等待者可能永远占着锁。",
        )),
];

impl Lesson for This {
    type P = Locks;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "A lease can expire while its holder is paused. Fencing tokens keep the holder from doing harm when it wakes up.",
        "租约可能在持有者暂停时到期；防护令牌使它恢复之后也无法造成破坏。",
    );
    const QUESTION: Text =
        Text::new("The lock's owner falls asleep. Is the data safe?", "锁的持有者暂停了，数据还安全吗？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const ROLES: &'static [Role] = &[Role::new(0, "holder", Text::new("the holder", "持有者"))];
    const SPEED_MILLI: u32 = 70;
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[
        ("Issued", "token node"),
        ("Released Expired", "token woken"),
        ("Watching", "token watched"),
        ("Holds Read Found", "token"),
        ("Decided", "writes"),
        ("Wrote", "token old new"),
        ("Refused", "node is_write"),
    ];
    const ROWS: Option<Rows<Locks>> = Some(Rows::new(words::message, words::note, view::facts));
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(10), Micros::from_ms(60));

    fn protocol(params: &Params) -> Locks {
        let chosen = params.of(&PARAMS);
        let variants = kit::variants(params, &PARAMS, VARIANT_BY_CHOICE);
        let ms = |key| chosen.ms(key);
        let mode = chosen.place("mode", &[Mode::Lease, Mode::Queue, Mode::Redlock]);
        let usual = Locks::new(mode, chosen.count("workers"));
        Locks {
            ttl: match mode {
                Mode::Queue => session_timeout(ms("ttl_ms")),
                Mode::Lease | Mode::Redlock => ms("ttl_ms"),
            },
            lock_delay: ms("lock_delay_ms"),
            restart_delay: ms("restart_delay_ms"),
            think: ms("think_ms"),
            rest: ms("work_every_ms"),
            timeout: usual.timeout.max(Micros(4 * ms("latency_ms").0)),
            fence: chosen.place("fence", &[usual.fence, Fence::Stamp, Fence::None]),
            checks: chosen.is_on("check"),
            herd: chosen.place("watch", &[false, true]),
            variants,
            edition: params.edition(&PARAMS),
            ..usual
        }
    }
    fn always_had_right_timers(params: &Params) -> bool {
        !params.edition(&PARAMS).is_before(3)
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    /// Half of the time for which a crashed holder blocks the lock.
    fn pace(params: &Params) -> Micros {
        let locks = Self::protocol(params);
        Micros((locks.ttl + locks.lock_delay).0 / 2)
    }
    /// Random drift stays within the lease's allowance, so mutual exclusion remains under test.
    fn drift_max_ppm(_: &Params) -> Option<i32> {
        Some(3_000)
    }
}
