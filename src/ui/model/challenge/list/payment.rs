//! A payment that is charged twice, and three patches for it.

use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::program::Line;
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Class, Held, NearMiss, Pace, Patch, Round, setup};

pub const PAY: Tool = Tool::new(("Pay 5", "付款 5"), "request C1 pay 5");
pub const CRASH_SERVICE: Tool = Tool::crash(("Crash the service", "让服务崩溃"), "S");

const CHARGED: Pattern = Pattern::note("charged");
const KNOWN_KEY: Pattern = Pattern::note("known-key");
const CALL: Pattern = Pattern::SENDING.of("C1");

const SEND: Line = Line::event("C", ("send “pay 5”", "发送“付款 5”"), CALL);
const SEND_AGAIN: Line =
    Line::event("C", ("if none came, send it again", "没等到，就再发一次"), Pattern::note("timed-out"));
const REPEAT_RECEIPT: Line = Line::event("S", ("\u{2003}only repeat the receipt", "\u{2003}就只重发收据"), KNOWN_KEY);
const SEND_RECEIPT: Line = Line::event("S", ("send a receipt", "发出收据"), CHARGED);

const FIRST: Round = Round {
    task: setup::FIRST_TASK,
    settings: "",
    picture: Picture::new(&["C1", "S"], 320.0, &[PlateRows::of_clients("C"), PlateRows::of("S", &[])]),
    tools: &[PAY, Tool::DROP],
    pace: Pace::stopping_at(&[Pattern::SENDING, Pattern::ANSWER]),
    best_moves: 2,
    system: ("You are the network between a client and a service.", "你就是客户端和服务之间的网络。"),
    goal: ("One payment is charged twice", "同一笔付款被扣了两次"),
    hints: [
        ("Which message can vanish after the service has already charged?", "服务已经扣款之后，还有哪条消息可能丢失？"),
        (
            "Pay, and go on until the receipt is on its way. Drop it, and go on.",
            "付款，然后继续，直到收据发出。丢弃收据，再继续。",
        ),
    ],
    near_miss: Some(NearMiss {
        event: Pattern::note("charged").again(),
        why: ("That is another payment. None has been charged twice.", "那是另一笔付款。还没有哪笔被扣两次。"),
    }),
    evidence: None,
    is_win: None,
    flaw: (
        "The client cannot tell a lost request from a lost receipt, so it sends again. The service charges every copy.",
        "客户端分不清丢的是请求还是收据，所以会重发。每送达一次，服务就扣一次款。",
    ),
};

const KEY_IN_MEMORY: Round = Round {
    picture: Picture::new(&["C1", "S"], 320.0, &[PlateRows::of_clients("C"), PlateRows::of("S", &["keys"])]),
    tools: &[PAY, Tool::DROP, CRASH_SERVICE],
    best_moves: 4,
    system: (
        "All copies of a payment now carry the same number, its key.",
        "现在同一笔付款的每次发送都带着同一个编号，叫作键。",
    ),
    hints: [
        ("How long does the service remember a key?", "服务能把一个键记多久？"),
        (
            "Drop the receipt, as before. Then crash the service and restart it, before the payment comes again.",
            "像之前一样丢弃收据。然后趁付款还没再次送达，让服务崩溃并重启。",
        ),
    ],
    near_miss: Some(NearMiss {
        event: KNOWN_KEY,
        why: ("The service still knew that key, so it did not charge again.", "服务还记得这个键，所以没有再次扣款。"),
    }),
    flaw: (
        "The restart emptied the service's memory. The charge had survived on disk but its key had not, so the next copy looked new.",
        "重启清空了服务的内存。扣款记录留在了磁盘上，键却没有，所以再次送达的付款看起来是新的。",
    ),
    ..FIRST
};

pub static CHARGED_TWICE: Challenge = Challenge {
    lesson: "retry",
    settings: setup::FIRST_SETTINGS,
    start: "",
    title: ("Charge a customer twice", "让顾客被扣两次款"),
    known_as: ("Duplicate request", "重复请求"),
    moral: (
        "A retry repeats what has been done, unless it has an idempotency key.",
        "重试会把做过的事再做一遍，除非它带着幂等键。",
    ),
    program: &[
        SEND,
        Line::event("C", ("wait 250 ms for a receipt", "等收据，最多 250 ms"), CALL),
        SEND_AGAIN,
        Line::event("S", ("charge the card", "扣款"), CHARGED),
        SEND_RECEIPT,
    ],
    terms: &[],
    first: FIRST,
    remedy: (
        "The key and the charge reach the disk in one write, so no crash can part them.",
        "键和扣款在同一次写入中存盘，所以任何崩溃都不能把两者分开。",
    ),
    patches: &[
        Patch {
            name: ("Remember each payment's key", "记住每笔付款的键"),
            settings: "variant=key-in-memory",
            program: &[
                Line::event("S", ("if its key is in memory,", "如果内存里有它的键，"), KNOWN_KEY),
                REPEAT_RECEIPT,
                Line::event("S", ("else charge, and remember the key", "否则扣款，并记住这个键"), CHARGED),
                SEND_RECEIPT,
            ],
            event: Some(KNOWN_KEY),
            settles_in: Micros::from_s(3),
            class: Class::Hole { id: "key-in-memory", round: &KEY_IN_MEMORY },
        },
        Patch {
            name: ("Wait longer", "多等一会儿"),
            settings: "timeout_ms=2500",
            program: &[SEND, Line::event("C", ("wait 2.5 s for a receipt", "等收据，最多 2.5 s"), CALL), SEND_AGAIN],
            event: None,
            settles_in: Micros::from_s(3),
            class: Class::Useless {
                attack: "0s request C1 pay 5\n110ms drop 1\n3s end",
                why: (
                    "A lost receipt never comes, however long the client waits.",
                    "丢失的收据永远不会来，客户端等多久都没用。",
                ),
            },
        },
        Patch {
            name: ("Store each payment's key", "保存每笔付款的键"),
            settings: "variant=none",
            program: &[
                Line::event("S", ("if its key is on disk,", "如果磁盘上有它的键，"), KNOWN_KEY),
                REPEAT_RECEIPT,
                Line::event("S", ("else charge, and store the key", "否则扣款，并保存这个键"), CHARGED),
                SEND_RECEIPT,
            ],
            event: Some(KNOWN_KEY),
            settles_in: Micros::from_s(3),
            class: Class::Holds {
                held: Held::KnownAs(("This is an idempotency key", "这就是幂等键")),
                system: KEY_IN_MEMORY.system,
                price: (
                    "The service has to store every key, here for a day. A copy that comes later counts as a new payment.",
                    "服务必须保存每个键，这里是保存一天。更晚到达的副本仍会被当成新的付款。",
                ),
            },
        },
    ],
};
