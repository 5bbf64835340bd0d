//! The story of two-phase commit: the banks promise and the coordinator decides, so its crash leaves them all waiting.
//! The playground shows why a waiting bank must not give up.
//!
//! A bank that has voted yes is *in doubt*, and keeps its account locked. It asks the coordinator T for the outcome
//! (`Inquire`), and with the setting `help` the other banks too (`Help`).

use super::{
    B1, B2, Card, MONEY, STAYS_IN_DOUBT, Script, coordinator_crashed_midway, crash_in, fact_of_banks,
    fact_of_banks_at_card, fact_of_banks_in, final_outcome, from_coordinator, last_bank, latest_message, log,
    outcome_option, outcomes, progress, start_transfer,
};
use crate::TransactionsLesson as This;
use crate::protocol::{Body, Note, Phase, Request, State, Transactions};
use crate::queries::{
    Record, World, all_locked, balances, bank_wrote, banks, coordinator, coordinator_is_down, disk, locks,
    opening_total, pending, rounds,
};
use engine::explore::drive;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, NodeId, What};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction};
use kit::{Question, ask, everybody_runs, given, noted, on_note, restart_somebody, sent, track};

pub const SCRIPT: Script =
    Script::new("2pc", track!("Two-phase commit", "两阶段提交", ["mode" = "2pc"]), CARDS, questions)
        .playground(playground);

const CARDS: &[Card] = &[
    Card::new("accounts", everybody_runs)
        .pins(|seen| vec![Some(fact_of_banks(seen, "balance")), Some(MONEY), Some(progress(seen))]),
    Card::new("prepare", on_note!(Note::Began(..))).act(start_transfer).pins(|seen| {
        vec![
            latest_message(seen, |body| matches!(body, Body::Ask(_))),
            from_coordinator(seen, |body| matches!(body, Body::Prepare(..))),
            seen.once_card_reached(progress(seen)),
        ]
    }),
    Card::new("promise", on_note!(Note::Wrote(_, State::Prepared))).pins(|seen| {
        vec![fact_of_banks_in(seen, State::Prepared, "log"), latest_message(seen, |body| matches!(body, Body::Yes(_)))]
    }),
    Card::new("decide", on_note!(Note::Wrote(_, State::Committed)))
        .act(start_transfer)
        .pins(|seen| vec![seen.once_card_reached(log(seen)), from_coordinator(seen, |body| body == Body::Commit)]),
    Card::new("book", on_note!(Note::Booked(..))).pins(|seen| {
        vec![
            fact_of_banks_in(seen, State::Committed, "balance"),
            latest_message(seen, |body| body == Body::Ack),
            seen.once_card_reached(MONEY),
        ]
    }),
    Card::new("crash", coordinator_crashed_midway).act(|world| crash_in(world, Phase::Voting)).pins(|seen| {
        let promises = all_locked(seen.world).then(|| fact_of_banks(seen, "log"));
        vec![promises, seen.node(coordinator(seen.world)), seen.once_card_reached(log(seen))]
    }),
    Card::new("blocked", asked_in_vain).pins(|seen| {
        let help = seen.message(|it| it.arrived && it.payload.body == Body::Help);
        // The last bank comes first, since the message `help` is drawn between the first two.
        let locked = Subject::Facts((0..=last_bank(seen.world).0).rev().map(NodeId).collect(), "lock");
        vec![
            latest_message(seen, |body| body == Body::Inquire),
            help.or(fact_of_banks_at_card(seen, "log")),
            seen.once_card_reached(locked),
        ]
    }),
    Card::new("presume", |world, _| locks(world) == 0).act(restart_after_asking).pins(|seen| {
        let restarted = seen.world.node(coordinator(seen.world)).map(|_| log(seen));
        vec![restarted, from_coordinator(seen, |body| body == Body::Abort), fact_of_banks_at_card(seen, "lock")]
    }),
];

/// Whether a bank that is asked does not know the outcome either. Without `help`, whether a bank asks the
/// coordinator.
fn asked_in_vain(world: &World, records: &[Record]) -> bool {
    match world.protocol().help {
        true => noted(records, |_, note| matches!(note, Note::CannotHelp(_))),
        false => sent(records).any(|(_, message)| message.body == Body::Inquire),
    }
}

fn banks_ask_each_other(world: &World) -> bool {
    let mut flights = world.in_flight().values();
    flights.any(|flight| flight.payload.body == Body::Help)
}

/// Restarts the coordinator only after the banks have asked each other, so that the question `recovery` comes first.
fn restart_after_asking(world: &World) -> Option<Input> {
    restart_somebody::<This>(world).filter(|_| !banks_ask_each_other(world))
}

fn questions(_: &Params) -> Vec<Prediction<Transactions>> {
    vec![
        Question::<Transactions>::new("who-decides")
            .asked_when(coordinator_crashed_midway)
            .options(outcomes)
            .answer(final_outcome)
            .within(Micros::from_s(5))
            .otherwise(STAYS_IN_DOUBT),
        Question::<Transactions>::new("recovery")
            .asked_when(nobody_knew)
            .options(outcomes)
            .answer(after_restart)
            .within(Micros::from_s(60))
            .otherwise(STAYS_IN_DOUBT),
        Question::<Transactions>::new("late-prepare")
            .asked_when(prepared_late)
            .options(outcomes)
            .answer(final_outcome)
            .within(Micros::from_s(5))
            .otherwise(STAYS_IN_DOUBT),
    ]
}

/// Whether the banks have finished asking, and are all still in doubt while the coordinator is down.
fn nobody_knew(world: &World, records: &[Record]) -> bool {
    asked_in_vain(world, records) && !banks_ask_each_other(world) && coordinator_is_down(world) && all_locked(world)
}

/// The option of [`outcomes`] that comes true in a copy of the world whose coordinator restarts.
fn after_restart(world: &World, _: &[Record]) -> Option<usize> {
    let tx = banks(world).find_map(|id| disk(world, id).promise)?.tx;
    let (mut copy, mut records) = (world.clone(), Vec::new());
    let restart = Input::node(coordinator(world), NodeFault::Restart);
    copy.apply(&restart, world.now(), &mut records);
    let until = world.now() + Micros::from_s(60);
    drive(&mut copy, &mut [], &[], until, &mut records);
    Some(match locks(&copy) {
        0 => outcome_option(&copy, tx),
        _ => STAYS_IN_DOUBT,
    })
}

/// A bank has voted yes in a transaction that the coordinator has forgotten.
fn prepared_late(world: &World, records: &[Record]) -> bool {
    matches!(bank_wrote(world, records), Some((.., State::Prepared)))
        && world.node(coordinator(world)).is_some()
        && rounds(world).is_empty()
}

fn playground() -> Playground<Transactions> {
    let patience = Safeguard::new(
        (Text::new("Banks wait", "银行坚持等待"), &[]),
        (Text::new("Banks give up", "银行自行中止"), given!["variant" = "doubt-aborts"]),
    );
    let scene = Text::new(
        "B1 promised to pay 10, and B2 to receive it. Both should wait for T's decision, \
         which is on its way: commit (go ahead).",
        "B1 已承诺转出 10，B2 已承诺入账。它们都应等待 T 的决定；“提交”的决定正在路上。",
    );
    // The opening wait ends when T has sent its commit, and no bank has received it.
    Playground::new(patience, Micros::from_ms(300), outcome, explain)
        .start(scene, &[WaitMs(10), Do(transfer), WaitMs(75)])
        .suggest(Text::new("Cut off B2", "隔离 B2"), &[Do(cut_off), WaitMs(350)])
        .suggest(Text::new("Reconnect B2", "恢复 B2 的连接"), &[Do(reconnect), WaitMs(300)])
}

fn transfer(world: &World) -> Option<Input> {
    Some(ask(world.protocol().client(0), &Request::Move(10, B1, B2)))
}

fn cut_off(world: &World) -> Option<Input> {
    let others = world.ids().filter(|id| *id != B2).collect();
    Some(Input::Partition(vec![others, vec![B2]]))
}

fn reconnect(world: &World) -> Option<Input> {
    let cut = world.network().cut(coordinator(world), B2);
    cut.map(|_| Input::HealAll)
}

/// Reads the disks, as the sum on the stage does.
fn outcome(played: &Played<Transactions>, lang: Lang) -> Outcome {
    let world = played.world;
    let (sum, pending) = (balances(world), pending(world));
    let lost = opening_total(world) - sum - pending;
    let words = match (lost, pending) {
        (0, 0) => say!(lang, "nothing lost: banks hold {sum}", "分文不少，总额 {sum}"),
        (0, _) => {
            let due = pending.abs();
            return Outcome::neutral(say!(lang, "{due} still pending, nothing lost", "{due} 仍在途，没有丢失"));
        }
        (1.., 0) => say!(lang, "{lost} vanished: banks hold {sum}", "消失了 {lost}，总额 {sum}"),
        (1.., _) => say!(lang, "{lost} vanished", "消失了 {lost}"),
        _ => say!(lang, "{} appeared from nowhere", "凭空多出 {}", -lost),
    };
    Outcome::new(lost == 0, words)
}

/// One sentence each for the debit, for B2's doubt, and for the arrival of the decision at B2. The first
/// message that either bank receives after the start is the commit.
fn explain(played: &Played<Transactions>, lang: Lang) -> Vec<Sentence> {
    const DEBIT: usize = 0;
    const DOUBT: usize = 1;
    const DECISION: usize = 2;
    let amount = disk(played.start, B2).promise.map_or(0, |it| it.delta);
    let (mut sentences, mut has_given_up) = ([None, None, None], false);
    for record in &played.records {
        let (index, node, words) = match record.what {
            What::Delivered { to: B1, .. } => (
                DEBIT,
                B1,
                say!(
                    lang,
                    "B1 hears the commit and takes {amount} out of its account.",
                    "B1 收到“提交”，从账户中扣除 {amount}。"
                ),
            ),
            What::Noted { node: B2, note: Note::Wrote(_, State::Aborted) } => {
                has_given_up = true;
                (
                    DOUBT,
                    B2,
                    say!(
                        lang,
                        "B2 hears nothing and gives up. It drops its promise to add the {amount}.",
                        "B2 收不到决定，便自行中止，放弃了入账 {amount} 的承诺。"
                    ),
                )
            }
            // A bank writes to another only to ask for the decision.
            What::Sent { from: B2, to: B1, .. } => (
                DOUBT,
                B2,
                say!(
                    lang,
                    "B2 hears nothing, but waits. The {amount} is pending, safe in the promise on B2's disk.",
                    "B2 收不到决定，但继续等待。这笔钱（{amount}）仍在途，记在 B2 磁盘上的承诺里。"
                ),
            ),
            What::Delivered { to: B2, .. } if has_given_up => (
                DECISION,
                B2,
                say!(
                    lang,
                    "The commit reaches B2 too late. The {amount} left B1, but no bank will ever add it.",
                    "“提交”到达 B2 时已经太晚。B1 扣了 {amount}，却再也没有银行入账。"
                ),
            ),
            What::Delivered { to: B2, .. } => (
                DECISION,
                B2,
                say!(
                    lang,
                    "The commit reaches B2, which keeps its promise and adds the {amount}.",
                    "“提交”到达 B2，它履行承诺，入账 {amount}。"
                ),
            ),
            _ => continue,
        };
        sentences[index].get_or_insert(Sentence::new(record, node, words));
    }
    sentences.into_iter().flatten().collect()
}
