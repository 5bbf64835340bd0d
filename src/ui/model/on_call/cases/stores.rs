//! The cases of stores that spread or copy their data.

use super::{USUAL, map};
use crate::session::{Operation, Returned};
use crate::ui::model::on_call::cause::{CRASHED, LOSSY, ONE_WAY, RESTARTED, WIPED, slow};
use crate::ui::model::on_call::remedy::{REPLACE, RESTART, Remedy, Target};
use crate::ui::model::on_call::users::Good;
use crate::ui::model::on_call::{Case, Ending, LogLine, Traffic, listing};

const FILL: (u64, &str) = (10, "request C1 fill");
const ROUTER_LINKS: &str = "R1-S1 R1-S2 R1-S3 R1-S4";

const LEAVE: Remedy = Remedy::new(
    ("Remove {0} from the store", "把 {0} 移出存储"),
    ("The router tries to move its keys to the other servers.", "路由器会设法把它的键搬到其他服务器上。"),
    &["request R1 leave {0}"],
);

#[rustfmt::skip]
const READS: &[&str] = &[
    "C1 get k1", "C1 get k2", "C1 get k3", "C1 get k4", "C1 get k5", "C1 get k6", "C1 get k7", "C1 get k8",
    "C1 get k9", "C1 get k10", "C1 get k11", "C1 get k12", "C1 get k13", "C1 get k14", "C1 get k15", "C1 get k16",
    "C1 get k17", "C1 get k18", "C1 get k19", "C1 get k20", "C1 get k21", "C1 get k22", "C1 get k23", "C1 get k24",
];

pub static HANGING_READS: Case = Case {
    listed: &listing::HANGING_READS,
    settings: "edition=5 nodes=4 replicas=1",
    start: &[FILL],
    traffic: Some(Traffic { period_ms: 170, requests: READS }),
    good: Good::Reply { patience_ms: 1_000, is_right: |read| matches!(read.returned, Some(Returned::Value(Some(_)))) },
    onset_ms: 4_000,
    picture: map(&["S1 - S2", "R1", "S3 - S4"]),
    links: ROUTER_LINKS,
    suspects: "S1 S2 S3 S4",
    faults: &[CRASHED],
    remedies: &[
        REPLACE.fails(("The only copy of its keys was on the old disk.", "它那些键的唯一副本在旧磁盘上。")),
        LEAVE.fails((
            "No running server has its keys, so they cannot move.",
            "运行中的服务器都没有这些键，所以搬不走。",
        )),
        RESTART,
    ],
    looks_max: 1,
    system: (
        "A router, R1, passes each read to the one server that stores its key. There are no other copies. The client waits for each read before it sends the next.",
        "路由器 R1 把每次读取交给存有那个键的唯一一台服务器，没有别的副本。客户端等上一次读取完成，才发出下一次。",
    ),
    hint: ("Which node talks to all the servers?", "哪个节点和所有服务器都有往来？"),
    endings: &[Ending {
        fault: "crashed",
        at: "S",
        of_leaders: None,
        account: (
            "{0} had crashed, and its disk held the only copy of its keys. The client kept waiting for one of them, and all its other reads waited behind that one.",
            "{0} 崩溃了，而它那些键的唯一副本就在它的磁盘上。客户端一直在等其中一个键，其他读取都排在后面。",
        ),
        moral: ("Spreading data is not the same as copying it.", "把数据分散开，不等于有了副本。"),
        prevention: (
            "With three copies of each key, the router asks another server instead.",
            "如果每个键有三份副本，路由器就会改问另一台服务器。",
        ),
        story: "system",
    }],
    ..USUAL
};

pub static LATE_ANSWERS: Case = Case {
    listed: &listing::LATE_ANSWERS,
    settings: "edition=5 nodes=4 ask_every_ms=200",
    start: &[FILL],
    good: Good::within(150),
    onset_ms: 5_000,
    picture: map(&["R1", "S1 - S4", "- S2 - S3 -"]),
    suspects: "S1 S2 S3 S4",
    suspect_links: ROUTER_LINKS,
    faults: &[CRASHED, slow(150), LOSSY],
    log: &[LogLine { nodes: "R", note: "fails-over", words: ("I try another server", "我改试另一台服务器") }],
    remedies: &[
        RESTART.fails(("The machine is as slow as before.", "机器还是一样慢。")),
        LEAVE,
        Remedy::new(
            ("Add a server, {0}", "增加一台服务器 {0}"),
            ("It takes over some keys from the others.", "它从其他服务器接手一部分键。"),
            &["request R1 join {0}"],
        )
        .on(Target::Named("S5"))
        .fails(("Many keys still have a copy on the slow server.", "很多键仍有一份副本在那台慢的服务器上。")),
    ],
    looks_max: 4,
    system: (
        "A router, R1, passes reads and writes to four servers. Each key is on three of them, and a write waits for all three. An answer is good if it comes within 150\u{a0}ms.",
        "路由器 R1 把读写交给四台服务器。每个键存在其中三台上，写入要等三台都完成。150\u{a0}ms 以内到达的答复才算正常。",
    ),
    hint: (
        "Counts do not show delay. What do you learn once you have asked both ends of a link?",
        "从数量上看不出延迟。问过一条链路的两端之后，你能多知道什么？",
    ),
    endings: &[Ending {
        fault: "slow",
        at: "S",
        of_leaders: None,
        account: (
            "{0} handled every message late, and held up the writes that needed it. It still answered the router's checks, so the router never counted it as failed.",
            "{0} 处理每条消息都很迟，拖住了需要它的写入。它仍然回应路由器的检查，所以路由器一直没把它算作故障。",
        ),
        moral: (
            "A slow server can pass a check that a dead one fails.",
            "停掉的服务器通不过的检查，慢的服务器却能通过。",
        ),
        prevention: (
            "So watch how long each server takes, and remove one that lags.",
            "所以要监视每台服务器的用时，把拖后腿的移出去。",
        ),
        story: "system",
    }],
    ..USUAL
};

/// The value is 5 at first, and 7 from just after the onset.
const SECOND_WRITE_MS: u64 = 3_400;

fn finds_latest_value(read: &Operation) -> bool {
    let latest = if read.invoked.at.as_ms() < SECOND_WRITE_MS { 5 } else { 7 };
    // A client that has just read nothing writes the 7 beside the old one, and a read then returns both.
    [Some(Returned::Value(Some(latest))), Some(Returned::Conflict(latest))].contains(&read.returned)
}

pub static MISSING_VALUE: Case = Case {
    listed: &listing::MISSING_VALUE,
    settings: "variant=joins-empty r=1 w=1 repair=off compare_ms=0 clients=1",
    start: &[(100, "request C1 put 5"), (SECOND_WRITE_MS, "request C1 put 7")],
    traffic: Some(Traffic { period_ms: 200, requests: &["C1 get S1", "C1 get S2", "C1 get S3"] }),
    good: Good::Reply { patience_ms: 1_000, is_right: finds_latest_value },
    picture: map(&["C1 - S1", "S2 - S3"]),
    suspects: "S1 S2 S3",
    suspect_links: "S1-S2 S1-S3 S2-S3",
    faults: &[RESTARTED, WIPED, ONE_WAY],
    has_quotes: true,
    remedies: &[
        RESTART.fails(("Its disk is still empty.", "它的磁盘还是空的。")),
        REPLACE.fails(("The new disk is empty too.", "新磁盘也是空的。")),
        Remedy::new(
            ("Write the 7 again", "再写一次 7"),
            ("The write is sent to all three servers.", "这次写入会发给全部三台服务器。"),
            &["request C1 put 7"],
        ),
    ],
    looks_max: 1,
    system: (
        "Three servers each keep a copy of one value, x. The client, C1, has just changed it from 5 to 7. It reads from each server in turn, and a server answers from its own copy.",
        "三台服务器各存着同一个值 x 的一份副本。客户端 C1 刚把它从 5 改成了 7。它轮流向各台服务器读取，服务器按自己的副本答复。",
    ),
    hint: (
        "If a server had only missed the last write, which value would it hold?",
        "如果一台服务器只是错过了最后一次写入，它存的会是什么？",
    ),
    endings: &[Ending {
        fault: "wiped",
        at: "S",
        of_leaders: None,
        account: (
            "{0} came back with an empty disk, and at once answered reads as if nothing had ever been written.",
            "{0} 带着空磁盘回来，立刻就开始答复读取，好像从来没有人写入过。",
        ),
        moral: ("A server that has lost its disk is not the same server.", "丢了磁盘的服务器，已经不是原来那台了。"),
        prevention: (
            "It should copy the data from the others before it answers.",
            "它应该先从其他服务器复制数据，再作答复。",
        ),
        story: "empty-disk",
    }],
    ..USUAL
};
