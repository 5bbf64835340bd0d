//! A leader that is cut off stores a record, but cannot confirm it.

use super::{
    Card, Script, ack, appends, cells, controller, controller_fact, has_started, heal, in_sync_set, is_confirmed,
    produce, producer_fact, producers_tally, send, tally, yes_if_confirmed,
};
use crate::MessageLogLesson as This;
use crate::cluster::{B1, B2, B3, Step, World, copies, database, disk, is_kept, leads, view};
use crate::protocol::{Message, MessageLog, Note, Request, Variant};
use crate::words::broker;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros};
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Lesson, Params, Prediction};
use kit::{NO, Question, ask, find_in_notes, given, no_or_yes, phrases, track};

pub const SCRIPT: Script = Script::new(
    "acks",
    track!(
        "Stored is not safe",
        "存下不等于安全",
        ["story" = "acks", "brokers" = 3, "consumers" = 1, "min_insync" = 2]
    ),
    CARDS,
    questions,
)
.fallback_pin(controller)
.playground(playground);

const CARDS: &[Card] = &[
    Card::new("log", has_started).pins(|seen| {
        vec![
            seen.node(seen.world.protocol().producer()),
            seen.nodes(&Vec::from_iter(seen.world.protocol().broker_ids())),
            controller_fact(seen, "leader"),
        ]
    }),
    Card::new("stored", |world, _| copies(world, 1) > 0)
        .act(|world| send(world, 1))
        .pins(|seen| vec![produce(seen), cells(seen, &[B1], 1), producer_fact(seen, "waiting")]),
    Card::new("copied", |world, _| copies(world, 1) == 3).only_if(has_three_brokers).pins(|seen| {
        let records = seen.all_carrying(|it| matches!(it, Message::Records { entries, .. } if !entries.is_empty()));
        vec![records, in_sync_set(seen)]
    }),
    Card::new("confirmed", |world, _| is_confirmed(world, 1))
        .pins(|seen| vec![seen.fact(B1, "watermark"), cells(seen, &[B1], 1), ack(seen)]),
    Card::new("read", |world, _| !database(world).applied.is_empty()).pins(|seen| {
        let protocol = seen.world.protocol();
        let delivery = seen.carrying(|it| matches!(it, Message::Deliver { .. }));
        vec![delivery.or_else(|| seen.node(protocol.consumer_ids().next()?)), seen.fact(protocol.database(), "applied")]
    }),
    Card::new("cut-off", |world, _| copies(world, 2) > 0)
        .only_if(has_three_brokers)
        .act(|world| cut_off(world).or_else(|| send(world, 2)))
        .pins(|seen| vec![seen.node(B1), cells(seen, &[B1], 2), producer_fact(seen, "waiting")]),
    Card::new("elected", |world, _| leads(world, B2))
        .only_if(has_three_brokers)
        .fast_forward()
        .pins(|seen| vec![controller_fact(seen, "epoch"), cells(seen, &[B2, B3], 1), seen.node(B1)]),
    Card::new("repeated", |world, _| disk(world, B2).log.len() >= 2)
        .only_if(has_three_brokers)
        .act(heal)
        .pins(|seen| vec![seen.between(seen.world.protocol().producer(), B2), cells(seen, &[B2], 2)]),
    Card::new("kept", |world, _| is_confirmed(world, 2) && view(world).in_sync.has(B1))
        .only_if(has_three_brokers)
        .pins(|seen| vec![cells(seen, &[B1], 2), ack(seen)])
        .offer_replay(given!["variant" = "acks-one"], producers_tally)
        .compare_outcomes_after(Micros::from_ms(500)),
];

/// This story is told in runs of any settings, and most of its cards name B2 and B3.
fn has_three_brokers(params: &Params) -> bool {
    This::protocol(params).brokers == 3
}

/// Separates B1 and the producer from the other brokers and the controller; `None` once B1 is cut off.
fn cut_off(world: &World) -> Option<Input> {
    let protocol = world.protocol();
    let sides =
        vec![vec![B1, protocol.producer()], protocol.broker_ids().skip(1).chain([protocol.controller()]).collect()];
    world.network().cut(B1, protocol.controller()).is_none().then_some(Input::Partition(sides))
}

const COPIES_OPTIONS: &[Text] = &[
    Text::new("one", "一个"),
    Text::new("two", "两个"),
    Text::new("three", "三个"),
    Text::new("no confirmation within three seconds", "三秒内得不到确认"),
];

/// The index of the last of the `COPIES_OPTIONS`.
const NOT_IN_TIME: usize = 3;

fn questions(_: &Params) -> Vec<Prediction<MessageLog>> {
    let is_stranded = |world: &World, step: Step| appends(step) && cut_off(world).is_none();
    vec![
        Question::<MessageLog>::new("copies")
            .asked_when(|_, step| appends(step))
            .options(|_| COPIES_OPTIONS.to_vec())
            .answer(copies_at_confirmation)
            .within(Micros::from_s(3))
            .otherwise(NOT_IN_TIME),
        Question::<MessageLog>::new("stranded")
            .asked_when(is_stranded)
            .options(no_or_yes)
            .answer(yes_if_confirmed)
            .within(Micros::from_s(3))
            .otherwise(NO),
    ]
}

/// The option for how many brokers have a record when the producer gets its confirmation. Index 0 is one copy.
fn copies_at_confirmation(world: &World, step: Step) -> Option<usize> {
    find_in_notes(step, |_, note| match note {
        Note::Acknowledged { number } => copies(world, *number).checked_sub(1),
        _ => None,
    })
}

/// How long the playground runs after a message is sent: long enough for an election.
const SENT_MS: u64 = 1_500;
const HEALED_MS: u64 = 2_000;

fn playground() -> Playground<MessageLog> {
    let waiting = Safeguard::new(
        (Text::new("Late confirmation", "复制后确认的队列"), &[]),
        (Text::new("Early confirmation", "提前确认的队列"), given!["variant" = "acks-one"]),
    );
    let scene = Text::new(
        "The producer P sends messages to the leader B1, and B2 and B3 copy them. B1 can say “saved” early, before those copies exist, or late, after them. K replaces a leader that it cannot hear.",
        "生产者 P 把消息发给领导者 B1，B2 和 B3 负责复制。B1 可以提前回答“已保存”，也可以等副本到位再回答。K 收不到领导者的消息时，会另选一个。",
    );
    let send = Do(|world: &World| Some(ask(world.protocol().producer(), &Request::Send)));
    Playground::new(waiting, Micros::from_ms(SENT_MS), outcome, explain)
        .start(scene, &[WaitMs(500)])
        .suggest(Text::new("Cut off P and B1", "隔离 P 和 B1"), &[Do(cut_off), WaitMs(100)])
        .suggest(Text::new("Send a message", "发送一条消息"), &[send, WaitMs(SENT_MS)])
        .suggest(Text::new("Heal the network", "恢复网络"), &[Do(heal), WaitMs(HEALED_MS)])
}

fn outcome(played: &Played<MessageLog>, lang: Lang) -> Outcome {
    let confirmed = Vec::from_iter(played.notes().filter_map(|(.., note)| match note {
        Note::Acknowledged { number } => Some(*number),
        _ => None,
    }));
    if confirmed.is_empty() {
        return Outcome::neutral(say!(lang, "nothing confirmed", "没有确认任何消息"));
    }
    Outcome::new(confirmed.iter().all(|number| is_kept(played.world, *number)), tally(played.world, &confirmed, lang))
        .keyed("counts")
}

fn explain(played: &Played<MessageLog>, lang: Lang) -> Vec<Sentence> {
    let confirms_early = played.world.protocol().variants.has(Variant::AcksOne);
    let mut sentences = Vec::new();
    for (record, node, note) in played.notes() {
        let words = phrases! { lang, match note {
            Note::Appended { number, .. } if confirms_early => say("{} stores m{number} and says “saved”, although nobody else has it.",
                "{} 存下 m{number} 就回答“已保存”，而别的代理都还没有它。", broker(node)),
            Note::Appended { number, .. } if node == B1 => say("B1 stores m{number}, and will say “saved” only once B2 and B3 have it.",
                "B1 存下了 m{number}，要等 B2 和 B3 也有了它，才回答“已保存”。"),
            Note::Elected { leader, .. } => say("K hears nothing from B1, and makes {} the leader.", "K 收不到 B1 的消息，任命 {} 为领导者。", broker(*leader)),
            Note::Truncated { .. } if confirms_early => say("B1 deletes the only copy, since the new leader lacks it. P has no reason to send it again.",
                "新领导者没有这条消息，于是 B1 删掉了唯一的一份。P 没有理由再发一次。"),
            Note::Confirmed { number, .. } if !confirms_early && node != B1 => say("P was still waiting, so it sent m{number} to {}, which confirms it once it is copied.",
                "P 一直在等，于是把 m{number} 发给了 {}；复制完成后，它才得到确认。", broker(node)),
            _ => continue,
        } };
        sentences.push(Sentence::new(record, node, words));
    }
    sentences
}
