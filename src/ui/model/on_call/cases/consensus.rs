//! The cases of servers that elect a leader.

use super::{USUAL, map};
use crate::ui::model::on_call::cause::{CRASHED, DEAF, MUTE, slow};
use crate::ui::model::on_call::remedy::{RESTART, SWITCH_OFF, Target};
use crate::ui::model::on_call::users::Good;
use crate::ui::model::on_call::{Case, Ending, LogLine, listing};

const DEAF_FOLLOWER: Ending = Ending {
    fault: "deaf",
    at: "S",
    of_leaders: Some(false),
    account: (
        "{0} could send, but not hear. It missed the leader's messages, so it started election after election, and these kept deposing healthy leaders.",
        "{0} 能发送，却收不到。它听不到领导者，于是一次又一次发起选举，不断把正常的领导者赶下台。",
    ),
    moral: (
        "Raft survives a dead server better than a deaf one.",
        "比起只发不收的服务器，Raft 更经得起彻底停掉的服务器。",
    ),
    prevention: (
        "With pre-vote, a server starts an election only once a majority has agreed.",
        "有了预投票，服务器要先得到多数同意，才能发起选举。",
    ),
    story: "pre-vote",
};

pub static NO_ANSWERS: Case = Case {
    listed: &listing::NO_ANSWERS,
    settings: "edition=3 write_every_ms=200",
    good: Good::within(300),
    picture: map(&["S1", "S5 - S2", "- S4 - S3 -"]),
    suspects: "S1 S2 S3 S4 S5",
    faults: &[CRASHED, slow(120), DEAF, MUTE],
    log: &[LogLine { nodes: "S", note: "became-candidate", words: ("I start an election", "我发起选举") }],
    has_roles: true,
    remedies: &[RESTART, SWITCH_OFF, SWITCH_OFF.on(Target::Innocent)],
    looks_max: 3,
    system: (
        "Five servers keep one log with Raft. They elect a leader, which answers a request once most servers have stored it. A server that hears no leader starts an election.",
        "五台服务器用 Raft 维护同一份日志。它们选出一个领导者；多数服务器存下请求后，领导者才答复。听不到领导者的服务器会发起选举。",
    ),
    hint: ("Does every server answer the messages that it is sent?", "每台服务器都回应了发给它的消息吗？"),
    endings: &[
        DEAF_FOLLOWER,
        Ending {
            of_leaders: Some(true),
            account: (
                "The leader, {0}, could send, but not hear. So it served no request. Yet its messages still reached the others, and they saw no reason to elect a new leader.",
                "领导者 {0} 能发送，却收不到，所以处理不了任何请求。但它的消息仍能到达其他服务器，它们也就没有理由另选领导者。",
            ),
            prevention: (
                "With CheckQuorum, a leader that hears no majority steps down. Pre-vote then keeps it from disturbing the next one.",
                "有了 CheckQuorum，听不到多数的领导者会退位。预投票再防止它干扰下一任领导者。",
            ),
            ..DEAF_FOLLOWER
        },
    ],
    ..USUAL
};
