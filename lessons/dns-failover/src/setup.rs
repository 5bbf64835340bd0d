//! Parameters, variants and rules.

use super::{DnsLesson as This, plates, words};
use crate::protocol::{Agree, AppCache, DAY_S, Dns, Variant};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Role, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "dns-failover",
    stage: Stage::Recover,
    title: Text::new("DNS failover", "DNS 故障切换"),
    minutes: 40,
    after: &["heartbeat", "retry"],
};

broken! {
    Variant::None => { label: ("Correct", "正确") }
    Variant::TtlFloor => {
        id: "ttl-floor",
        label: ("Caches for at least five minutes", "至少缓存五分钟"),
        breaks: "ttl-kept",
        found_within_runs: 10,
        example_settings: ["ask_every_s" = 0],
        example_seed: 0,
    }
    Variant::CachedForEver => {
        id: "cached-for-ever",
        label: ("Looks the name up only once", "域名只解析一次"),
        breaks: "comes-over",
        found_within_runs: 10,
        example_settings: ["users" = 1],
        example_seed: 0,
    }
    Variant::FailClosed => {
        id: "fail-closed",
        label: ("No healthy site, no address", "没有健康站点就不给地址"),
        when: ["mode" = "failover" | "crowd"],
        settings: ["checkers" = 1, "fails" = 1],
        breaks: "never-empty",
        found_within_runs: 30,
        example_seed: 0,
    }
    Variant::OldVerdictWins => {
        id: "old-verdict-wins",
        label: ("Accepts an outdated verdict", "接受过时的判定"),
        when: ["mode" = "failover" | "crowd"],
        settings: ["checkers" = 1, "probe_s" = 1, "latency_ms" = 400],
        breaks: "newest-verdict",
        found_within_runs: 200,
        example_settings: ["probe_s" = 10, "latency_ms" = 100, "ask_every_s" = 0],
        example_seed: 0,
    }
    Variant::SerialForgotten => {
        id: "serial-forgotten",
        label: ("Forgets to raise the serial", "忘记增加序列号"),
        settings: ["mode" = "zone"],
        breaks: "same-serial-same-zone",
        found_within_runs: 10,
        example_seed: 0,
    }
    Variant::NegativeTooLong => {
        id: "negative-too-long",
        label: ("Caches a missing name for a day", "把否定应答缓存一天"),
        settings: ["mode" = "zone"],
        breaks: "negative-bounded",
        found_within_runs: 30,
        example_settings: ["ask_every_s" = 0],
        example_seed: 0,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "answer", search_settings: ["mode" = "zone", "stale" = "on"] {
        line "left" => { role: Needed, if_left_out: Variant::FullTtl }
        line "floor" => { role: Wrong, if_included: Variant::TtlFloor }
        line "negative" => { role: Needed, if_left_out: Variant::NegativeTooLong }
        line "cap" => { role: Idle, if_included: Variant::CapsTwice }
        line "ask" => { role: Needed, if_left_out: Variant::StaleFirst }
    }
    rule "transfer", search_settings: ["mode" = "zone", "ask_every_s" = 0] {
        line "serial" => { role: Needed, if_left_out: Variant::SerialForgotten }
        line "equal" => { role: Idle, if_included: Variant::SkipsEqual }
        line "compare" => { role: Needed, if_left_out: Variant::NeverTransfers }
        line "swap" => { role: Wrong, if_included: Variant::SerialsSwapped }
    }
}

/// The interval between probes.
#[rustfmt::skip]
pub const PROBE: Param = param!("probe_s", 1..=60 "s", default: 10, when: ["mode" = "failover" | "crowd"],
    label: ("Probe interval", "探测间隔"),
    help: ("Each checker probes both sites this often.", "每个检查器按此间隔探测两个站点。"));
/// The failure threshold.
#[rustfmt::skip]
pub const FAILS: Param = param!("fails", 1..=10, default: 3, when: ["mode" = "failover" | "crowd"],
    label: ("Failure threshold", "失败阈值"),
    help: ("This many failed probes in a row make a site unhealthy.", "探测连续失败这么多次，站点即为不健康。"));

#[rustfmt::skip]
static PARAMS: [Param; 24] = [
    param!("mode",
        among [
            "failover" => ("A site fails", "站点故障"),
            "crowd" => ("Thirty users", "三十个用户"),
            "zone" => ("Copies of a zone", "区域的副本"),
        ],
        default: "failover",
        label: ("Scenario", "场景"),
        help: (
            "The last scenario has no checkers, and its zone expires quickly.",
            "最后一个场景没有检查器，区域也很快过期。",
        )),
    param!("variant", variants VARIANTS,
        help: ("Breaks one rule to show its purpose.", "破坏一条规则，以说明它的作用。")),
    param!("ttl_s", 0..=3_600 "s", default: 45,
        label: ("Time to live (TTL)", "生存时间（TTL）"),
        help: ("A cache may keep an address for this long.", "地址可以缓存这么久。")),
    param!("users", 1..=6, default: 3, when: ["mode" = "failover" | "zone"],
        label: ("Users", "用户数"),
        help: ("Each user always asks the same resolver.", "每个用户总是询问同一个解析器。")),
    param!("resolvers", 1..=3, default: 2, when: ["mode" = "failover" | "zone"],
        label: ("Resolvers", "解析器数"),
        help: ("Each resolver has its own cache.", "每个解析器都有自己的缓存。")),
    param!("secondaries", 0..=2, default: 1,
        label: ("Secondaries", "辅服务器数"),
        help: ("These name servers copy the records of N1.", "这些域名服务器复制 N1 的记录。")),
    param!("checkers", 1..=5, default: 3, when: ["mode" = "failover" | "crowd"],
        label: ("Checkers", "检查器数"),
        help: ("The checkers take turns probing the sites.", "各检查器轮流探测站点。")),
    PROBE,
    FAILS,
    param!("rises", 1..=10, default: 3, when: ["mode" = "failover" | "crowd"],
        label: ("Recovery threshold", "恢复阈值"),
        help: ("This many successful probes in a row make a site healthy.", "探测连续成功这么多次，站点即为健康。")),
    param!("probe_timeout_s", 1..=10 "s", default: 2, when: ["mode" = "failover" | "crowd"],
        label: ("Probe timeout", "探测超时"),
        help: (
            "An unanswered probe fails after this time, or at the next probe.",
            "超过此时间或到下次探测时仍无应答，探测即失败。",
        )),
    param!("agree",
        among ["few" => ("Over 18 %", "超过 18%"), "majority" => ("A majority", "多数"), "all" => ("All", "全部")],
        default: "few", when: ["mode" = "failover" | "crowd"],
        label: ("Checkers needed", "所需检查器"),
        help: ("This share of the checkers must call a site healthy.", "判定站点健康的检查器须达到此比例。")),
    param!("ask_every_s", 0..=60 "s", default: 5,
        label: ("Visit interval", "访问间隔"),
        help: ("At 0, users visit only on request.", "设为 0 时，用户只按指令访问。")),
    param!("app_cache",
        among ["none" => ("None", "无"), "left" => ("Remaining TTL", "剩余 TTL"), "anew" => ("Full TTL", "完整 TTL")],
        default: "none",
        label: ("Application cache", "应用缓存"),
        help: ("Each user keeps an address for this long.", "每个用户把地址保留这么久。")),
    param!("min_ttl_s", 0..=3_600 "s", default: 0,
        label: ("Minimum TTL", "TTL 下限"),
        help: ("Resolvers raise lower TTLs to this value.", "解析器把更低的 TTL 提高到此值。")),
    param!("stale", flag, default: 0,
        label: ("Stale answers", "陈旧应答"),
        help: (
            "Resolvers use an expired address if no name server answers.",
            "域名服务器都不应答时，解析器使用过期的地址。",
        )),
    param!("max_stale_s", 1..=259_200 "s", default: 86_400, when: ["stale" = "on"],
        label: ("Stale limit", "陈旧期限"),
        help: ("An expired address stays usable for this long.", "地址过期后还能使用这么久。")),
    param!("recheck_s", 1..=300 "s", default: 30,
        label: ("Pause after a failed lookup", "解析失败后的间歇"),
        help: ("A resolver waits this long before it asks again.", "解析器等待这么久才再次查询。")),
    param!("refresh_s", 1..=3_600 "s", default: 15,
        label: ("Zone refresh", "区域刷新间隔"),
        help: ("A secondary compares serials this often.", "辅服务器按此间隔比较序列号。")),
    param!("retry_s", 1..=900 "s", default: 5,
        label: ("Zone retry", "区域重试间隔"),
        help: ("A secondary repeats a failed refresh this often.", "辅服务器按此间隔重试失败的刷新。")),
    param!("expire_s", 1..=86_400 "s", default: 40, when: ["mode" = "zone"],
        label: ("Zone expiry", "区域过期时间"),
        help: ("A copy stays valid for this long after a refresh.", "副本在刷新后的这段时间内有效。")),
    param!("minimum_s", 0..=3_600 "s", default: 60,
        label: ("Negative TTL", "否定应答的 TTL"),
        help: ("A cache may remember a missing name for this long.", "“域名不存在”可以缓存这么久。")),
    param!("latency_ms", 1..=500 "ms", default: 100,
        label: ("Message delay, mean", "消息平均延迟"),
        help: ("Delays vary by up to half of this.", "实际延迟最多上下浮动一半。")),
    param!("rule", built of RULES),
];

/// The scenario of a track.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Mode {
    /// A site crashes.
    Failover,
    /// Thirty users move according to plan.
    Crowd,
    /// Secondaries copy the zone.
    Zone,
}

/// The chosen scenario.
pub fn mode(params: &Params) -> Mode {
    params.place(&PARAMS, "mode", &[Mode::Failover, Mode::Crowd, Mode::Zone])
}

impl Lesson for This {
    type P = Dns;

    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Move users to another site by changing a DNS record, and measure how long caches keep sending them to the old one.",
        "修改一条 DNS 记录，把用户引向另一个站点，并测量缓存还会把他们送往旧站点多久。",
    );
    const QUESTION: Text = Text::new("The backup is ready. Will users find it?", "备用站点已就绪，用户找得到吗？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const ROLES: &'static [Role] = &[
        Role::new(0, "primary", Text::new("the primary", "主服务器")),
        Role::new(1, "live-site", Text::new("a site", "一个站点")),
    ];
    const SPEED_MILLI: u32 = 1_000;
    // Every user has been served, and a query is on its way to R1.
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(4_800), Micros::from_ms(4_863));
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[
        ("ProbeFailed", "site"),
        ("Changed", "zone"),
        ("Transferred", "serial"),
        ("Fetched", "name answer"),
        ("AllFailed", "name"),
    ];
    const ROWS: Option<Rows<Dns>> = Some(Rows::new(words::message, words::note, plates::facts));

    fn protocol(params: &Params) -> Dns {
        let chosen = params.of(&PARAMS);
        let count = |key| chosen.count(key);
        let seconds = |key| chosen.number(key) as u32;
        let span = |key| Micros::from_s(chosen.number(key));
        let mut dns = Dns {
            secondaries: count("secondaries"),
            checkers: count("checkers"),
            resolvers: count("resolvers"),
            users: count("users"),
            probe_every: span("probe_s"),
            probe_timeout: span("probe_timeout_s"),
            fails: count("fails"),
            rises: count("rises"),
            agree: chosen.place("agree", &[Agree::Few, Agree::Majority, Agree::All]),
            ttl_s: seconds("ttl_s"),
            minimum_s: seconds("minimum_s"),
            refresh: span("refresh_s"),
            retry: span("retry_s"),
            expire_s: DAY_S,
            min_ttl_s: seconds("min_ttl_s"),
            max_stale_s: seconds("max_stale_s") * u32::from(chosen.is_on("stale")),
            recheck_s: seconds("recheck_s"),
            ask_every: span("ask_every_s"),
            app_cache: chosen.place("app_cache", &[AppCache::None, AppCache::Left, AppCache::Anew]),
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
        };
        match mode(params) {
            Mode::Failover => {}
            Mode::Crowd => (dns.users, dns.resolvers) = (30, 3),
            Mode::Zone => (dns.checkers, dns.expire_s) = (0, seconds("expire_s")),
        }
        dns
    }

    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }

    /// A twelfth of the longest failover. A search waits 24 paces for recovery, and so allows twice that time.
    fn pace(params: &Params) -> Micros {
        let dns = Self::protocol(params);
        let layers = 1 + u32::from(dns.app_cache == AppCache::Anew);
        let cached = Micros::from_s((layers * dns.ttl_s.max(dns.min_ttl_s)).max(dns.recheck_s).into());
        Micros((dns.detection() + dns.refresh.max(dns.retry) + cached + dns.ask_every).0 / 12)
    }
}
