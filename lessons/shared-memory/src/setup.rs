//! The parameters, the broken variants and the rules to build.

use super::{SharedMemoryLesson as This, view, words};
use crate::protocol::{Abd, Variant, Writers};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Role, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "shared-memory",
    stage: Stage::Recover,
    title: Text::new("Shared memory over messages", "消息之上的共享内存"),
    minutes: 40,
    after: &["quorum-replication"],
};

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::NoWriteBack => {
        id: "no-write-back",
        label: ("Reads do not write back", "读取不回写"),
        settings: ["write_every_ms" = 200],
        breaks: "order",
        found_within_runs: 200,
        example_settings: ["write_every_ms" = 0],
        example_seed: 1,
    }
    Variant::OwnClock => {
        id: "own-clock",
        label: ("Stamps come from clocks", "用时钟作版本戳"),
        when: ["mode" = "several"],
        settings: ["mode" = "several"],
        breaks: "order",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::NoCompare => {
        id: "no-compare",
        label: ("Servers do not compare stamps", "服务器不比较版本戳"),
        settings: ["mode" = "several"],
        breaks: "grows",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::CountsAnswers => {
        id: "counts-answers",
        label: ("Counts answers, not servers", "数应答而不数服务器"),
        settings: ["write_every_ms" = 200],
        breaks: "order",
        found_within_runs: 500,
        example_settings: ["write_every_ms" = 0],
        example_seed: 1,
    }
    Variant::SameStamp => {
        id: "same-stamp",
        label: ("Stamps omit the writer", "版本戳不含写者"),
        when: ["mode" = "several"],
        settings: ["mode" = "several"],
        breaks: "one-value",
        found_within_runs: 100,
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "read", search_settings: ["write_every_ms" = 200] {
        line "majority" => { role: Needed, if_left_out: Variant::FirstAnswer }
        line "frequent" => { role: Wrong, if_included: Variant::MostFrequent }
        line "first" => { role: Idle, if_included: Variant::FirstOfEqual }
        line "back" => { role: Needed, if_left_out: Variant::NoWriteBack }
        line "wait" => { role: Needed, if_left_out: Variant::ReturnsEarly }
    }
    rule "write", search_settings: ["clients" = 2, "write_every_ms" = 200] {
        line "clock" => { role: Wrong, if_included: Variant::OwnClock }
        line "own" => { role: Needed, if_left_out: Variant::OwnCounterIgnored }
        line "name" => { role: Needed, if_left_out: Variant::SameStamp }
        line "compare" => { role: Needed, if_left_out: Variant::NoCompare }
        line "equal" => { role: Idle, if_included: Variant::EqualStored }
    }
}

#[rustfmt::skip]
static PARAMS: [Param; 12] = [
    param!("mode",
        among ["one" => ("One writer", "单写者"), "several" => ("Several writers", "多写者")],
        default: "one",
        label: ("Writers", "写者"),
        help: (
            "Either only C1 writes, or every client does. All clients read.",
            "只有 C1 能写，或每个客户端都能写。所有客户端都能读。",
        )),
    param!("nodes", one of [3, 5, 7], default: 3,
        label: ("Servers", "服务器数"),
        help: ("Any minority of them may be down.", "宕机的服务器只要不到一半，就不影响读写。")),
    param!("variant", variants VARIANTS,
        help: ("Changes one rule to show its purpose.", "改动一条规则，看看它为何存在。")),
    param!("clients", 2..=4, default: 3,
        label: ("Clients", "客户端数"),
        help: ("Each client runs the algorithm itself.", "每个客户端自己执行算法。")),
    param!("keys", 1..=2, default: 1,
        label: ("Registers", "寄存器数"),
        help: ("The registers x and y are independent.", "寄存器 x 和 y 互不相干。")),
    param!("fast", flag, default: 0,
        label: ("Fast reads", "快速读取"),
        help: (
            "A read skips the write-back if all its answers have the same stamp.",
            "若所有应答的版本戳相同，读取就省去回写。",
        )),
    param!("ask",
        among ["all" => ("All servers", "所有服务器"), "majority" => ("A random majority", "随机的多数派")],
        default: "all",
        label: ("A query goes to", "查询对象"),
        help: ("A repeated query always goes to all silent servers.", "重发的查询总是发给所有未应答的服务器。")),
    param!("wait",
        among ["majority" => ("A majority", "多数派"), "all" => ("All servers", "所有服务器")],
        default: "majority",
        label: ("A client waits for", "等待对象"),
        help: (
            "If clients wait for all servers, a single crash stops them.",
            "若要等所有服务器，一台崩溃就会让客户端停下。",
        )),
    param!(latency 1..=1_000, default: 12),
    param!("resend_ms", 100..=5_000 "ms", default: 200,
        label: ("Resend after", "重发间隔"),
        help: ("A client gives up after 30 attempts.", "客户端尝试 30 次后放弃。")),
    param!("write_every_ms", 0..=60_000 "ms", default: 0,
        label: ("Each client asks every", "客户端自动请求间隔"),
        help: (
            "The mean time between automatic requests. Zero turns them off.",
            "自动请求的平均间隔。0 表示不自动请求。",
        )),
    param!("rule", built of RULES),
];

impl Lesson for This {
    type P = Abd;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Build one linearizable register from unreliable servers (ABD), and see why even a read has to write.",
        "用不可靠的服务器构造一个可线性化的寄存器（ABD），看看为什么连读操作也必须写。",
    );
    const QUESTION: Text = Text::new("Can three servers act as one variable?", "三台服务器能当作一个变量用吗？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const ROLES: &'static [Role] = &[Role::new(0, "newest", Text::new("the freshest server", "值最新的服务器"))];
    const SPEED_MILLI: u32 = 15;
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[
        ("Stamped Found", "key version"),
        ("Replaced", "node key version"),
        ("Overtaken", "stamp"),
        ("Returned", "command version"),
        ("GaveUp", "operation"),
    ];
    const ROWS: Option<Rows<Abd>> = Some(Rows::new(words::message, words::note, view::facts));
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(10), Micros::from_ms(15));
    const CLIENTS_FAIL: bool = true;

    fn protocol(params: &Params) -> Abd {
        let chosen = params.of(&PARAMS);
        let writers = chosen.place("mode", &[Writers::One, Writers::Several]);
        let plain = Abd::new(writers, chosen.count("nodes"));
        Abd {
            clients: chosen.count("clients"),
            keys: u8::try_from(chosen.get("keys")).unwrap_or(1),
            quorum: chosen.place("wait", &[plain.quorum, plain.servers]),
            fast: chosen.is_on("fast"),
            asks_few: chosen.place("ask", &[false, true]),
            resend: chosen.ms("resend_ms"),
            period: chosen.ms("write_every_ms"),
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
            ..plain
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    fn pace(params: &Params) -> Micros {
        let chosen = params.of(&PARAMS);
        Micros(10 * chosen.ms("latency_ms").0) + chosen.ms("resend_ms")
    }
}
