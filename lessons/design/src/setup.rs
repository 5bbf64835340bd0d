//! The parameters, the broken variants and the rule to build.

use crate::protocol::{Backup, Checks, Design, Payment, Retries, Shop, Standby, Variant};
use crate::scorecard::Choices;
use crate::{DesignLesson as This, view, words};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{Setting, broken, built, given, param};

static ABOUT: About = About {
    id: "design",
    stage: Stage::Recover,
    title: Text::new("Design a system", "设计一个系统"),
    minutes: 60,
    after: &["retry", "load-balancing", "primary-backup"],
};

/// The largest drift of a clock that fencing allows for.
pub const DRIFT_MAX_PPM: i32 = 50_000;

/// The settings that the next three designs share. It has none that they override: a task must name no setting twice.
#[rustfmt::skip]
const USUAL: &[Setting] = given![
    "servers" = 2, "retries" = "backoff", "key" = "on", "payment" = "breaker", "fallback" = "on", "database" = "small",
];
#[rustfmt::skip]
const ONE_SITE: &[Setting] = given![
    "checks" = "shallow", "caches" = 1, "standby" = "off", "failover" = "off", "backup" = "off", "zones" = 1,
    "fencing" = "off",
];
/// A shop that survives the first three incidents. Its retries make a storm of the fourth.
pub const RETRYING: &[Setting] = given![USUAL, ONE_SITE; "queue" = "endless"];
/// [`RETRYING`] with bounded queues, which prevent the storm.
pub const BOUNDED: &[Setting] = given![USUAL, ONE_SITE; "queue" = "bounded"];
/// A shop that survives the incidents of all eight levels.
#[rustfmt::skip]
pub const WINNING: &[Setting] = given![
    USUAL; "queue" = "bounded", "checks" = "deep", "caches" = 2, "standby" = "semi", "failover" = "on", "backup" = "log",
    "zones" = 2, "fencing" = "on"
];
/// The smallest shop with a lease. Without a crowd, the search makes many runs of it in a second.
#[rustfmt::skip]
pub const FENCED: &[Setting] = given![
    "standby" = "semi", "failover" = "on", "fencing" = "on", "key" = "on", "crowd" = "off", "strict" = "off",
];

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::IgnoresKey => {
        id: "ignores-key",
        label: ("The provider ignores the key", "支付方忽略幂等键"),
        when: ["key" = "on"],
        settings: [BOUNDED; "crowd" = "off"],
        breaks: "once",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::IgnoresLease => {
        id: "ignores-lease",
        label: ("The primary ignores its lease", "主库无视租约"),
        when: has_fencing,
        settings: [FENCED;],
        breaks: "one-primary",
        found_within_runs: 100,
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "fencing" {
        line "restart" => { role: Wrong, if_included: Variant::LeaseAtRestart }
        line "stop" => { role: Needed, if_left_out: Variant::IgnoresLease }
        line "drop" => { role: Idle, if_included: Variant::DropsLease }
        line "wait" => { role: Needed, if_left_out: Variant::PromotesEarly }
        line "arrival" => { role: Wrong, if_included: Variant::LeaseFromArrival }
    }
}

/// The first 14 are the choices of a design, in the order of [`crate::scorecard::Choice`].
#[rustfmt::skip]
pub static PARAMS: [Param; 20] = [
    param!("servers", one of [1, 2, 3, 4], default: 1,
        label: ("Servers", "服务器"),
        help: ("Each has four workers.", "每台有四个工作线程。")),
    param!("checks",
        among ["off" => ("off", "关"), "shallow" => ("shallow", "浅层"), "deep" => ("deep", "深层")],
        default: "off",
        label: ("Health checks", "健康检查"),
        help: (
            "The balancer stops using a server that misses two probes. A deep probe also asks the database.",
            "服务器连续两次没有回应探测，均衡器就不再用它。深层探测还会询问数据库。",
        )),
    param!("retries",
        among ["off" => ("off", "关"), "at-once" => ("at once", "立即"), "backoff" => ("backoff", "退避")],
        default: "off",
        label: ("Retries", "重试"),
        help: (
            "A user tries up to twice more: at once, or after about 1 s and 4 s.",
            "用户最多再试两次：立即重试，或者分别等约 1 秒和 4 秒。",
        )),
    param!("key", flag, default: 0,
        label: ("Idempotency key", "幂等键"),
        help: ("The provider recognises an order that it has charged.", "支付方能认出已经扣过款的订单。")),
    param!("payment",
        among ["wait" => ("wait", "一直等"), "timeout" => ("timeout", "超时"), "breaker" => ("breaker", "熔断")],
        default: "wait",
        label: ("Payment", "支付"),
        help: (
            "A worker waits for the provider for ever, or for 0.9 s. A breaker skips the call for 2 s after three timeouts.",
            "工作线程一直等支付方，或者最多等 0.9 秒。熔断器在连续三次超时后，2 秒内不再调用。",
        )),
    param!("fallback", flag, default: 0,
        label: ("Fallback", "降级"),
        help: (
            "If a payment does not come in time, the order is confirmed, and charged later.",
            "支付没有按时完成，就先确认订单，稍后再扣款。",
        )),
    param!("queue", among ["endless" => ("endless", "无限"), "bounded" => ("bounded", "有界")], default: "endless",
        label: ("Queue", "队列"),
        help: (
            "A bounded queue holds five requests, and refuses the rest.",
            "有界队列只容纳五个请求，其余的直接拒绝。",
        )),
    param!("database", among ["small" => ("small", "小型"), "large" => ("large", "大型")], default: "small",
        label: ("Database", "数据库"),
        help: (
            "A small one answers 25 queries a second, and a large one 83.",
            "小型的每秒处理 25 次查询，大型的 83 次。",
        )),
    param!("caches", one of [0, 1, 2], default: 1,
        label: ("Caches", "缓存"),
        help: ("A cache spares the database the requests for pages.", "缓存替数据库挡下页面请求。")),
    param!("standby",
        among [
            "off" => ("off", "关"),
            "async" => ("async", "异步"),
            "sync" => ("sync", "同步"),
            "semi" => ("semi", "半同步"),
            "raft" => ("Raft", "Raft"),
        ],
        default: "off",
        label: ("Standby", "备库"),
        help: (
            "The primary confirms an order at once (async), when the standby has it (sync), or after 1 s at most (semi). With Raft there are three copies, and two must have it.",
            "主库立即确认订单（异步）、等备库收到再确认（同步），或者最多等 1 秒（半同步）。用 Raft 则有三份副本，须有两份收到。",
        )),
    param!("failover", flag, default: 0,
        label: ("Failover", "故障切换"),
        help: (
            "A monitor promotes the standby when the primary falls silent.",
            "主库没有音讯时，监视器把备库提升为主库。",
        )),
    param!("backup",
        among ["off" => ("off", "关"), "snapshots" => ("snapshots", "快照"), "log" => ("log", "日志")],
        default: "off",
        label: ("Backup", "备份"),
        help: (
            "It saves the table every 5 s, or every order in the log.",
            "每 5 秒保存一次整张表，或者保存日志里的每一笔订单。",
        )),
    param!("zones", one of [1, 2, 3], default: 1,
        label: ("Zones", "可用区"),
        help: ("The parts in one zone go offline together.", "同一可用区里的部件会一起掉线。")),
    param!("fencing", flag, default: 0,
        label: ("Fencing", "隔离旧主库"),
        help: (
            "The primary serves only while it has a lease from the monitor.",
            "主库只在持有监视器发给的租约时才提供服务。",
        )),
    param!("crowd", flag, default: 1,
        label: ("Users come from the start", "用户从一开始就来"),
        help: (
            "They send 50 requests a second. Otherwise they wait until you open the shop.",
            "他们每秒发出 50 个请求。否则要等你开店才来。",
        )),
    param!("follow", 0..=100_000, default: 0,
        label: ("Follow request", "跟踪的请求"),
        help: (
            "The messages of this request have words. Every fifth request is an order.",
            "这个请求的消息会显示文字。每五个请求中有一个是订单。",
        )),
    param!("strict", flag, default: 0,
        label: ("Claim more than the design earns", "不论设计如何都作保证"),
        help: (
            "Any lost order or double charge is then a violation, which the failure search can look for.",
            "这样，任何丢单或重复扣款都算违反，故障搜索就能去找它们。",
        )),
    param!("variant", variants VARIANTS,
        help: ("Leaves out a rule that the design relies on.", "去掉设计所依赖的一条规则。")),
    param!("rule", built of RULES),
    param!(edition, newest: 4,
        help: (
            "In edition 1, the backup can miss orders after a failover, and a standby can take a restore. Editions 1 and 2 run the first edition of Raft, and in their links timers can run out too early if a slow node's clock changes its rate. In editions 1 to 3, a primary that gets no lease is never replaced while its heartbeats arrive.",
            "在第 1 版中，故障切换之后备份可能漏掉订单，备库也可能接受恢复。第 1、2 版使用 Raft 的第 1 版；在它们的链接中，如果变慢的节点的时钟改变了快慢，定时器可能提前到期。在第 1 至 3 版中，只要心跳还能送达，收不到租约的主库就永远不会被替换。",
        )),
];

/// The design that the settings describe. Failover without a standby, and fencing without failover, have no effect.
fn design(params: &Params) -> Design {
    let chosen = params.of(&PARAMS);
    let standby = chosen.place("standby", &[Standby::Off, Standby::Async, Standby::Sync, Standby::Semi, Standby::Raft]);
    let has_failover = !matches!(standby, Standby::Off | Standby::Raft) && chosen.is_on("failover");
    Design {
        servers: chosen.count("servers"),
        checks: chosen.place("checks", &[Checks::Off, Checks::Shallow, Checks::Deep]),
        retries: chosen.place("retries", &[Retries::Off, Retries::AtOnce, Retries::Backoff]),
        has_key: chosen.is_on("key"),
        payment: chosen.place("payment", &[Payment::Wait, Payment::Timeout, Payment::Breaker]),
        has_fallback: chosen.is_on("fallback"),
        is_queue_bounded: chosen.is_on("queue"),
        is_database_large: chosen.is_on("database"),
        caches: chosen.count("caches"),
        standby,
        has_failover,
        backup: chosen.place("backup", &[Backup::Off, Backup::Snapshots, Backup::Log]),
        zones: chosen.count("zones"),
        has_fencing: has_failover && chosen.is_on("fencing"),
    }
}

fn has_fencing(params: &Params) -> bool {
    design(params).has_fencing
}

impl Lesson for This {
    type P = Shop;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Build a shop from the parts of other lessons, and see how one cure causes the next failure.",
        "用其他课里的部件搭一家网店，看一种对策如何引出下一次故障。",
    );
    const QUESTION: Text =
        Text::new("Which cures does a shop need, and do they get along?", "一家网店需要哪些对策？它们合得来吗？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const SPEED_MILLI: u32 = 200;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(100), Micros::from_ms(104));
    const CLIENTS_FAIL: bool = true;
    const ROWS: Option<Rows<Shop>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Shop {
        Shop {
            design: design(params),
            is_open: params.is_on(&PARAMS, "crowd"),
            followed: params.number(&PARAMS, "follow") as u32,
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
            edition: params.edition(&PARAMS),
        }
    }
    fn always_had_right_timers(params: &Params) -> bool {
        !params.edition(&PARAMS).is_before(3)
    }
    fn config(_: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, Micros::from_ms(10))
    }
    fn drift_max_ppm(params: &Params) -> Option<i32> {
        has_fencing(params).then_some(DRIFT_MAX_PPM)
    }
    fn offers(params: &Params, key: &str, value: i64) -> bool {
        let Ok(changed) = params.with(&PARAMS, key, value) else { return false };
        params.offers(&PARAMS, key, value) && !Choices::of(&changed).unmet().any(|need| need.choice.param().key == key)
    }
}
