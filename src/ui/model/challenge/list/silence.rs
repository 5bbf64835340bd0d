//! Challenges on what a missing message can and cannot tell.

use super::payment::{CRASH_SERVICE, PAY};
use crate::i18n::Lang;
use crate::questions::Told;
use crate::session::Session;
use crate::sim::{Input, Micros, NodeFault, NodeId};
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::terms::Term;
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, NearMiss, Pace, Round};
use kit::session::RunReader;

/// Whether, before a step, a node is down or has started since the last of its messages that arrived.
fn has_crashed_unheard(reader: RunReader, node: NodeId, step: u32) -> bool {
    let mut is_heard = false;
    for record in reader.records().rev().skip_while(|record| record.step >= step) {
        match reader.content(record.id, Lang::En) {
            Some(Told::Delivered(from, ..)) => is_heard |= from == node,
            Some(Told::Booted(id)) if id == node => return !is_heard,
            Some(Told::Input(Input::Node(_, NodeFault::Crash), Some(id))) if id == node => return true,
            _ => {}
        }
    }
    false
}

/// The task also counts a server that is suspected just after a restart, before its first heartbeat has come. Here the
/// server that is trusted again must not have started since the monitor last heard it before.
fn is_alarm_false(run: &Session, solved_at_step: u32) -> bool {
    let reader = RunReader::of(run);
    let mut records = reader.records().rev().skip_while(|record| record.step >= solved_at_step);
    let arrival = records.find_map(|record| match reader.content(record.id, Lang::En)? {
        Told::Delivered(server, ..) => Some((server, record.step)),
        _ => None,
    });
    arrival.is_some_and(|(server, step)| !has_crashed_unheard(reader, server, step))
}

pub static FAILED_BUT_CHARGED: Challenge = Challenge {
    lesson: "retry",
    settings: "cache=off breaker=none budget=none",
    start: "",
    title: ("Failed, but charged", "报告失败，却已扣款"),
    known_as: ("Unknown outcome", "结果未知"),
    moral: ("A timeout does not say whether it happened.", "超时说明不了事情有没有发生。"),
    program: &[],
    terms: &[Term::new(
        ("key", "键"),
        ("a number that marks all attempts at one payment", "一个编号，标明各次尝试属于同一笔付款"),
    )],
    first: Round {
        task: "failed-but-charged",
        settings: "",
        picture: Picture::new(&["C1", "S"], 300.0, &[PlateRows::of_clients("C"), PlateRows::of("S", &["charges"])]),
        tools: &[
            PAY,
            CRASH_SERVICE,
            Tool::new(("Cut the link", "切断链路"), "cut {0}")
                .on("C1-S")
                .repaired_by(("Heal the link", "接通链路"), "heal {0}"),
        ],
        pace: Pace::stopping_at(&[Pattern::ANSWER]).and_before_a_fault_at(&[Pattern::SENDING]),
        best_moves: 2,
        system: (
            "The client tries a payment four times, and then reports a failure. It knows only what replies tell it.",
            "客户端对一笔付款最多尝试四次，然后报告失败。它只能从回复中得知结果。",
        ),
        goal: ("A charged payment is reported as failed", "已扣款的付款被报告为失败"),
        hints: [
            ("One attempt must get through. What must never come back?", "必须有一次尝试送达。什么东西绝不能回来？"),
            (
                "Pay. Cut the link once the payment has arrived, and let time pass.",
                "付款。等付款送达后切断链路，然后让时间过去。",
            ),
        ],
        near_miss: Some(NearMiss {
            event: Pattern::note("stopped-trying"),
            why: ("That payment failed, but the service had not charged it.", "这笔付款失败了，但服务当时并没有扣款。"),
        }),
        evidence: None,
        is_win: None,
        flaw: (
            "The service charged, but no receipt got back. To the client, that looks exactly like a payment that never arrived.",
            "服务扣了款，但没有一张收据送回来。在客户端看来，这和付款根本没送到完全一样。",
        ),
    },
    remedy: (
        "While no reply gets through, nothing can tell the two apart. Whoever gets such a failure must read it as “unknown”, and ask again when the service is back in reach.",
        "只要回复送不到，就没有办法分清这两种情况。收到这种失败的一方必须把它当作“结果未知”，等联系得上服务再去查询。",
    ),
    patches: &[],
};

pub static FALSE_ALARM: Challenge = Challenge {
    lesson: "heartbeat",
    settings: "nodes=3",
    start: "500ms end",
    title: ("A false alarm", "一次误报"),
    known_as: ("False suspicion", "误判"),
    moral: ("A pause is as silent as a crash.", "暂停和崩溃一样沉默。"),
    program: &[],
    terms: &[],
    first: Round {
        task: "false-alarm",
        settings: "",
        picture: Picture::new(
            &["M", "S1 S2 S3"],
            112.0,
            &[PlateRows::of("M", &["suspects"]), PlateRows::of("S", &["verdict", "silence"])],
        ),
        tools: &[
            Tool::crash(("Crash a server", "让服务器崩溃"), "S1 S2 S3"),
            Tool::pause(("Pause a server", "暂停服务器"), "S1 S2 S3"),
        ],
        pace: Pace::stopping_at(&[Pattern::note("suspected"), Pattern::note("trusted")])
            .in_spans(Micros::from_ms(200), Micros::from_s(1)),
        best_moves: 2,
        system: (
            "Each server keeps sending the monitor a heartbeat, which says “I am alive”. After 350 ms of silence, the monitor suspects that the server has crashed.",
            "每台服务器不断向监控器发送心跳，意思是“我还活着”。沉默达到 350 ms，监控器就怀疑它已经崩溃。",
        ),
        goal: ("The monitor has to take back a false alarm", "监控器不得不撤回一次误报"),
        hints: [
            ("What can keep a server silent without a crash?", "除了崩溃，还有什么能让服务器沉默？"),
            (
                "Pause a server until it is suspected. Then resume it, and wait.",
                "暂停一台服务器，直到它被怀疑。然后让它继续，再等一等。",
            ),
        ],
        near_miss: Some(NearMiss {
            event: Pattern::note("trusted"),
            why: (
                "That server crashed during its silence, so the suspicion does not count. Undo, or start again.",
                "这台服务器在沉默期间崩溃过，所以这次怀疑不算数。请撤销或重新开始。",
            ),
        }),
        evidence: None,
        is_win: Some(is_alarm_false),
        flaw: (
            "The server was only paused. The monitor sees nothing but silence, and a pause is as silent as a crash.",
            "服务器只是暂停了。监控器能看到的只有沉默，而暂停和崩溃一样沉默。",
        ),
    },
    remedy: (
        "A longer timeout makes false alarms rarer, but finds real crashes later. So a system must stay correct when a suspicion is wrong.",
        "加长超时能减少误报，但发现真正的崩溃也会更晚。所以即使怀疑错了，系统也必须保持正确。",
    ),
    patches: &[],
};
