//! The cases of servers that elect a leader.

use super::{USUAL, map};
use crate::ui::model::on_call::cause::{CRASHED, DEAF, LOSSY, MUTE, ONE_WAY, slow};
use crate::ui::model::on_call::remedy::{NOT_THE_CULPRIT, RESTART, RESTART_BESIDE_CUT, Remedy, SWITCH_OFF, Target};
use crate::ui::model::on_call::users::Good;
use crate::ui::model::on_call::{Case, Ending, LogLine, Traffic, listing};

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
        "对 Raft 来说，只发不收的服务器比彻底停掉的更麻烦。",
    ),
    prevention: (
        "With pre-vote, it would first ask whether the others would vote for it. It would hear no yes, and start no election.",
        "有了预投票，它会先问别人愿不愿意投票给它。它听不到任何同意，也就不会发起选举。",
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
    remedies: &[RESTART_BESIDE_CUT, SWITCH_OFF, SWITCH_OFF.on(Target::Innocent).fails(NOT_THE_CULPRIT)],
    looks_max: 3,
    system: (
        "Five servers keep one log with Raft. They elect a leader, which answers a request once most servers have stored it. A server that hears no leader starts an election, and the old leader must then step down.",
        "五台服务器用 Raft 维护同一份日志。它们选出一个领导者；多数服务器存下请求后，领导者才答复。听不到领导者的服务器会发起选举，原来的领导者随即必须退位。",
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

const SLOW_MAJORITY: Ending = Ending {
    fault: "slow",
    at: "S",
    of_leaders: None,
    account: (
        "Every request needs three of the five servers, and only three were running. So each had to wait for {0}, which was slow. It still is, but now the others can do without it.",
        "每个请求都需要五台服务器中的三台，而在运行的只有三台。所以每个请求都得等变慢了的 {0}。它现在仍然慢，但其他服务器不必再等它。",
    ),
    moral: ("With two of five servers off, there is no margin left.", "五台服务器关掉两台，就没有余量了。"),
    prevention: (
        "Maintain one server at a time. Then one more can fail, and three still remain.",
        "一次只维护一台服务器。这样再少一台，也还凑得出多数。",
    ),
    story: "many-values",
};

pub static MAINTENANCE: Case = Case {
    listed: &listing::MAINTENANCE,
    settings: "edition=2 mode=multi write_every_ms=200",
    start: &[(1, "crash S4"), (1, "crash S5")],
    good: Good::within(300),
    picture: map(&["S1", "S3 - S2", "- S4 - S5 -"]),
    off: "S4 S5",
    suspects: "S1 S2 S3",
    faults: &[CRASHED, slow(300), ONE_WAY, LOSSY],
    log: &[LogLine { nodes: "S", note: "prepared", words: ("I try to become leader", "我争取成为领导者") }],
    has_roles: true,
    remedies: &[
        SWITCH_OFF.fails(("A request needs three running servers.", "一个请求需要三台在运行的服务器。")),
        RESTART.fails(("It comes back on the same machine and the same network.", "它回来时，机器和网络都还是原样。")),
        Remedy::new(
            ("Switch {0} back on", "重新开启 {0}"),
            ("Its maintenance has to wait.", "它的维护只好推迟。"),
            &["restart {0}"],
        )
        .on(Target::Named("S4")),
    ],
    looks_max: 3,
    system: (
        "Five servers keep one log with Paxos. Their leader answers a request once three servers have accepted it. S4 and S5 are switched off for maintenance.",
        "五台服务器用 Paxos 维护同一份日志。三台服务器接受一个请求后，领导者才答复。S4 和 S5 因维护而关闭。",
    ),
    hint: (
        "If nothing arrives from a server, did it really send nothing? Ask both ends.",
        "听不到一台服务器，它就真的没出声吗？问问链路的两端。",
    ),
    endings: &[
        SLOW_MAJORITY,
        Ending {
            fault: "one-way",
            account: (
                "Every request needs three of the five servers, and only three were running. So losing the messages from {0} to {1} was enough to hold up requests, and left the other follower with nothing to answer. The link is still cut.",
                "每个请求都需要五台服务器中的三台，而在运行的只有三台。所以只要从 {0} 到 {1} 的消息丢失，请求就会卡住，另一个跟随者也就无话可答。这条链路现在仍然不通。",
            ),
            ..SLOW_MAJORITY
        },
    ],
    ..USUAL
};

pub static STUCK_TRANSFERS: Case = Case {
    listed: &listing::STUCK_TRANSFERS,
    // Servers that start late lose the first election, so other servers lead on other nights.
    start: &[(1, "crash A{0}"), (1, "crash B{1}"), (2_000, "restart A{0}"), (2_000, "restart B{1}")],
    traffic: Some(Traffic { period_ms: 1_000, requests: &["C1 transfer Ann Zoe 1", "C1 transfer Zoe Ann 1"] }),
    good: Good::within(1_500),
    onset_ms: 5_000,
    picture: map(&["A1 - - - B1", "- A2 - B2 -", "A3 - - - B3"]),
    suspects: "A1 A2 A3 B1 B2 B3",
    suspect_links: "A1-B1 A1-B2 A1-B3 A2-B1 A2-B2 A2-B3 A3-B1 A3-B2 A3-B3",
    faults: &[CRASHED, slow(300), ONE_WAY],
    log: &[LogLine {
        nodes: "",
        note: "repeated",
        words: ("I repeat a message to the other group", "我向另一组重发消息"),
    }],
    has_roles: true,
    remedies: &[
        SWITCH_OFF.on(Target::Innocent).fails(NOT_THE_CULPRIT),
        RESTART.fails((
            "It helps only if another server then becomes leader.",
            "只有随后换了别的服务器当领导者，重启才有用。",
        )),
        SWITCH_OFF,
    ],
    looks_max: 4,
    system: (
        "Group A keeps some accounts, and group B the others. Each group has three servers, and elects a leader. For a transfer between the groups, the two leaders must agree.",
        "A 组保管一部分账户，B 组保管其余的。每组有三台服务器，各自选出领导者。跨组转账时，两个领导者必须达成一致。",
    ),
    hint: ("Which two servers must talk to each other for a transfer?", "一笔转账需要哪两台服务器互相通信？"),
    endings: &[Ending {
        fault: "one-way",
        at: "",
        of_leaders: Some(true),
        account: (
            "{0} and {1} led their groups, and the messages from {0} to {1} were lost. Each group still heard its own leader, so neither elected a new one. The link is still cut, but the new leader does not need it.",
            "{0} 和 {1} 是各自组的领导者，而从 {0} 到 {1} 的消息全都丢了。每组仍能听到自己的领导者，所以哪一组也没有另选。链路仍然不通，只是新的领导者用不到它。",
        ),
        moral: ("Every group can be healthy while the whole is stuck.", "每一组都正常，整体却可能卡住。"),
        prevention: (
            "So watch whole transfers, and not only whether each group has a leader.",
            "所以要监视整笔转账，而不只是看每组有没有领导者。",
        ),
        story: "transfer",
    }],
    ..USUAL
};
