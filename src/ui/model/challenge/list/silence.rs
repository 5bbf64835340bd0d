//! Challenges on what a missing message can and cannot tell.

use super::harms;
use crate::i18n::Lang;
use crate::questions::Told;
use crate::session::Session;
use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::harm::has_crashed_unheard;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::terms::Term;
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Fix, NearMiss, Pace, setup};
use kit::session::RunReader;

const PAYMENT: Picture =
    Picture::new(&["C1", "S"], 300.0, &[PlateRows::of_clients("C"), PlateRows::of("S", &["charges"])]);
const PAY: Tool = Tool::new(("Pay 5", "付款 5"), "request C1 pay 5");

/// The task also counts a server that is suspected just after a restart, before its first heartbeat has come. Here the
/// server that is trusted again must not have started since the monitor last heard it before.
fn is_alarm_false(run: &dyn Session, solved_at_step: u32) -> bool {
    let Some(reader) = RunReader::of(run) else { return false };
    let mut records = reader.records().rev().skip_while(|record| record.step >= solved_at_step);
    let arrival = records.find_map(|record| match reader.content(record.id, Lang::En)? {
        Told::Delivered(server, ..) => Some((server, record.step)),
        _ => None,
    });
    arrival.is_some_and(|(server, step)| !has_crashed_unheard(reader, server, step))
}

pub static CHALLENGES: [Challenge; 3] = [
    Challenge {
        lesson: "retry",
        task: setup::FIRST_TASK,
        settings: setup::FIRST_SETTINGS,
        start: "",
        picture: PAYMENT,
        tools: &[PAY, Tool::DROP],
        pace: Pace::stopping_at(&[Pattern::SENDING, Pattern::ANSWER]),
        best_moves: 2,
        title: ("Charge a customer twice", "让顾客被扣两次款"),
        system: (
            "A client that gets no receipt sends its payment again. This service cannot tell a repeated payment from a new one.",
            "客户端收不到收据，就会重发付款。这个服务分不清重发的付款和新的付款。",
        ),
        terms: &[],
        goal: ("One payment is charged twice", "同一笔付款被扣了两次"),
        harm: harms::charged_twice,
        hints: [
            (
                "Which message can vanish after the service has already charged?",
                "服务已经扣款之后，还有哪条消息可能丢失？",
            ),
            (
                "Pay, and go on until the receipt is on its way. Drop it, and go on.",
                "付款，然后继续，直到收据发出。丢弃收据，再继续。",
            ),
        ],
        near_miss: Some(NearMiss {
            event: Pattern::note_with("charged", r#""sequence":2"#),
            why: ("That is another payment. None has been charged twice.", "那是另一笔付款。还没有哪笔被扣两次。"),
        }),
        evidence: None,
        is_win: None,
        flaw: (
            "The service charged every copy of the payment that reached it. Copies will come, because a client cannot tell a lost request from a lost reply.",
            "付款每送达一次，服务就扣一次款。重发是免不了的，因为客户端分不清丢的是请求还是回复。",
        ),
        remedy: (
            "Every attempt at a payment carries the same number, called an idempotency key. The service remembers the keys that it has charged.",
            "同一笔付款的每次尝试都带着同一个编号，叫作幂等键。服务会记住已经扣过款的键。",
        ),
        fix: Some(Fix {
            settings: "variant=none",
            names: [("Without a key", "没有幂等键"), ("With a key", "有幂等键")],
            results: [("charged twice", "扣了两次"), ("never charged twice", "没有重复扣款")],
            system: (
                "A client that gets no receipt sends its payment again, with the same key. This service remembers the keys that it has charged.",
                "客户端收不到收据，就会带着同一个键重发付款。这个服务会记住已经扣过款的键。",
            ),
            event: Some(Pattern::note("known-key")),
            price: (
                "The service has to store every key, here for a day. A copy that comes later counts as a new payment.",
                "服务必须保存每个键，这里是保存一天。更晚到达的副本仍会被当成新的付款。",
            ),
            settles_in: Micros::from_s(3),
        }),
    },
    Challenge {
        lesson: "retry",
        task: "failed-but-charged",
        settings: "cache=off breaker=none budget=none",
        start: "",
        picture: PAYMENT,
        tools: &[
            PAY,
            Tool::crash(("Crash the service", "让服务崩溃"), "S"),
            Tool::new(("Cut the link", "切断链路"), "cut {0}")
                .on("C1-S")
                .repaired_by(("Heal the link", "接通链路"), "heal {0}"),
        ],
        pace: Pace::stopping_at(&[Pattern::ANSWER]).and_before_a_fault_at(&[Pattern::SENDING]),
        best_moves: 2,
        title: ("Failed, but charged", "报告失败，却已扣款"),
        system: (
            "The client tries a payment four times, and then reports a failure. It knows only what replies tell it.",
            "客户端对一笔付款最多尝试四次，然后报告失败。它只能从回复中得知结果。",
        ),
        terms: &[Term::new(
            ("key", "键"),
            ("a number that marks all attempts at one payment", "一个编号，标明各次尝试属于同一笔付款"),
        )],
        goal: ("A charged payment is reported as failed", "已扣款的付款被报告为失败"),
        harm: harms::failed_but_charged,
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
        remedy: (
            "While no reply gets through, nothing can tell the two apart. Whoever gets such a failure must read it as “unknown”, and ask again when the service is back in reach.",
            "只要回复送不到，就没有办法分清这两种情况。收到这种失败的一方必须把它当作“结果未知”，等联系得上服务再去查询。",
        ),
        fix: None,
    },
    Challenge {
        lesson: "heartbeat",
        task: "false-alarm",
        settings: "nodes=3",
        start: "500ms end",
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
        title: ("A false alarm", "一次误报"),
        system: (
            "Each server keeps sending the monitor a heartbeat, which says “I am alive”. After 350 ms of silence, the monitor suspects that the server has crashed.",
            "每台服务器不断向监控器发送心跳，意思是“我还活着”。沉默达到 350 ms，监控器就怀疑它已经崩溃。",
        ),
        terms: &[],
        goal: ("The monitor has to take back a false alarm", "监控器不得不撤回一次误报"),
        harm: harms::false_alarm,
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
        remedy: (
            "A longer timeout makes false alarms rarer, but finds real crashes later. So a system must stay correct when a suspicion is wrong.",
            "加长超时能减少误报，但发现真正的崩溃也会更晚。所以即使怀疑错了，系统也必须保持正确。",
        ),
        fix: None,
    },
];
