//! Processes save checkpoints on their own, and one crash rolls them back one after another.
//!
//! P2 pays P1 after its own checkpoint, and crashes. That payment is now an *orphan*: received, but in P2's checkpoint
//! never sent. So P1 must roll back too, which makes an orphan of its own payment to P2.
//!
//! A `Landmark` is a part of the diagram behind the nodes, which has a lane for each process. Transfers and requests
//! number the processes from zero, so `from: 1` is P2.

use super::{Card, Script, fact_of_all, keeper, landmark, pay_once, payment_from};
use crate::CheckpointLesson as This;
use crate::backdrop::Landmark;
use crate::bank::{P1, P2, Sim, Step, has, is_working, money, process, total};
use crate::protocol::{Bank, Note, Request, Transfer};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, NodeId};
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, RULE, Rule};
use kit::{
    NO, Question, Setting, YES, ask, crash, everybody_runs, given, is_down, no_or_yes, notes, restart_somebody, track,
};

pub const SCRIPT: Script =
    Script::new("domino", track!("The domino effect", "多米诺效应", ["mode" = "checkpoints"]), CARDS, questions)
        .playground(playground);

const P3: NodeId = NodeId(2);

const P1_LANE: usize = 0;
const P2_LANE: usize = 1;
const P3_LANE: usize = 2;

const CARDS: &[Card] = &[
    Card::new("bank", everybody_runs)
        .pins(|seen| vec![Some(fact_of_all(seen, "balance")), landmark(seen, Landmark::Headline)]),
    Card::new("saved", |_, records| has!(records, Note::Saved(_)))
        .act(|world| pay_once(world, Transfer { amount: 3, from: 1, to: 0 }))
        .pins(|seen| vec![payment_from(seen, P2), landmark(seen, Landmark::Checkpoint(P1_LANE))]),
    Card::new("three", all_saved)
        .act(|world| pay_once(world, Transfer { amount: 2, from: 0, to: 1 }))
        .pins(|seen| vec![payment_from(seen, P1), landmark(seen, Landmark::Checkpoint(P2_LANE))]),
    Card::new("unsaved", |_, records| has!(records, Note::Received(_)))
        .act(|world| pay_once(world, Transfer { amount: 4, from: 1, to: 0 }))
        .pins(|seen| vec![payment_from(seen, P2), landmark(seen, Landmark::Arrow(P2_LANE, P1_LANE))]),
    Card::new("crash", |world, _| is_down(world, P2)).act(|world| crash(world, P2)).pins(|seen| {
        vec![seen.node(P2), landmark(seen, Landmark::Checkpoint(P2_LANE)), landmark(seen, Landmark::Headline)]
    }),
    Card::new("orphan", |_, records| has!(records, Note::Orphan(..))).act(restart_somebody::<This>).pins(|seen| {
        vec![
            seen.node(keeper(seen)),
            landmark(seen, Landmark::Arrow(P2_LANE, P1_LANE)),
            landmark(seen, Landmark::Work(P1_LANE)),
        ]
    }),
    Card::new("domino", |_, records| has!(records, Note::Line)).pins(|seen| {
        vec![
            landmark(seen, Landmark::Arrow(P1_LANE, P2_LANE)),
            landmark(seen, Landmark::Checkpoint(P2_LANE)),
            landmark(seen, Landmark::Line),
        ]
    }),
    Card::new("resume", |world, _| is_working(world))
        .pins(|seen| {
            vec![
                landmark(seen, Landmark::Headline),
                landmark(seen, Landmark::Work(P1_LANE)),
                landmark(seen, Landmark::Work(P3_LANE)),
            ]
        })
        .offer_replay(given!["policy" = "index"], surviving_payments),
];

fn all_saved(world: &Sim, _: &Step) -> bool {
    world.protocol().process_ids().all(|id| process(world, id).is_some_and(|node| node.state.index > 0))
}

fn surviving_payments(world: &Sim, lang: Lang) -> String {
    let states = world.ids().filter_map(|id| process(world, id));
    let kept: u32 = states.flat_map(|node| node.state.sent).sum();
    say!(lang, "{kept} payments survive", "保住了 {kept} 笔付款")
}

// The index of an option of `how-far` is the number of discarded checkpoints.
const TWO_OR_MORE: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Bank>> {
    vec![
        Question::<Bank>::new("how-far")
            .asked_when(|_, records| has!(records, Note::Stopping(_)))
            .options(|_| {
                vec![Text::new("none", "零个"), Text::new("one", "一个"), Text::new("two or more", "至少两个")]
            })
            .answer(|_, records| restored(records, P1).map(|(lost, _)| (lost as usize).min(TWO_OR_MORE)))
            .within(Micros::from_s(30))
            .or_undecided(),
        Question::<Bank>::new("bystander")
            .asked_when(|world, records| world.protocol().processes > 2 && has!(records, Note::Orphan(..)))
            .options(no_or_yes)
            .answer(|_, records| restored(records, P3).map(|(_, kept)| if kept { NO } else { YES }))
            .within(Micros::from_s(30))
            .or_undecided(),
    ]
}

/// The number of checkpoints that a process discards in this step, and whether it keeps its memory.
fn restored(records: &Step, id: NodeId) -> Option<(u32, bool)> {
    match notes(records).next()? {
        (at, Note::Restored { lost, kept }) if at == id => Some((*lost, *kept)),
        _ => None,
    }
}

/// The index in `setup::RULES` of the rule for the recovery line, which a learner can assemble from clauses.
const LINE_RULE: usize = 0;
/// Turns off the search for orphans, which no named variant does. The mask keeps only the rule's clause "whole".
const NO_SEARCH: &[Setting] = &[(RULE, Rule::value(LINE_RULE, 1 << 4))];

/// A payer returns to a checkpoint from before its payment, with the payee or alone.
fn playground() -> Playground<Bank> {
    let search = Safeguard::new(
        (
            Text::new("Joint rollback", "联合回滚方式"),
            // A periodic checkpoint would soon save the payment.
            given!["gap_ms" = 30_000],
        ),
        (Text::new("Solo rollback", "单独回滚方式"), NO_SEARCH),
    );
    let scene = Text::new(
        "Three processes hold 10 coins each. A crashed one returns to its checkpoint, a saved state. \
         Others may have to roll back with it.",
        "三个进程各有 10 枚硬币。崩溃的进程会回滚到检查点，即保存过的状态；其他进程可能也得一起回滚。",
    );
    let save = [
        WaitMs(50),
        Do(|_| Some(ask(P1, &Request::Checkpoint(0)))),
        WaitMs(50),
        Do(|_| Some(ask(P2, &Request::Checkpoint(1)))),
        WaitMs(50),
    ];
    let pay = Do(|_| Some(ask(P2, &Request::Pay(Transfer { amount: 3, from: 1, to: 0 }))));
    let fail =
        [Do(|world| crash(world, P2)), WaitMs(100), Do(|_| Some(Input::node(P2, NodeFault::Restart))), WaitMs(360)];
    Playground::new(search, Micros::from_ms(400), outcome, explain)
        .start(scene, &save)
        .suggest(Text::new("Let P2 pay P1", "让 P2 付款给 P1"), &[pay, WaitMs(110)])
        .suggest(Text::new("Crash and restart P2", "让 P2 崩溃并重启"), &fail)
}

fn outcome(played: &Played<Bank>, lang: Lang) -> Outcome {
    let Some((held, moving)) = money(played.world) else {
        return Outcome::neutral(say!(lang, "not recovered yet", "尚未恢复"));
    };
    let (sum, initial_total) = (held + moving, total(played.world));
    let gap = sum.abs_diff(initial_total);
    let words = match sum - initial_total {
        0 => say!(lang, "still {sum} coins", "仍是 {sum} 枚"),
        1.. => say!(lang, "{sum} coins: {gap} from nowhere", "{sum} 枚：凭空多出 {gap} 枚"),
        _ => say!(lang, "{sum} coins: {gap} lost", "{sum} 枚：少了 {gap} 枚"),
    };
    Outcome::new(sum == initial_total, words)
}

fn explain(played: &Played<Bank>, lang: Lang) -> Vec<Sentence> {
    // What P2 has paid since its latest checkpoint.
    let (mut sentences, mut unsaved) = (Vec::new(), 0);
    for (record, node, note) in played.notes() {
        let (node, words) = match *note {
            Note::Saved(_) if node == P2 => {
                unsaved = 0;
                continue;
            }
            Note::Paid(payment) => {
                unsaved = payment.amount;
                let words = say!(
                    lang,
                    "P2 pays P1 {unsaved} coins. P2's checkpoint, saved before this payment, still holds those coins.",
                    "P2 向 P1 支付 {unsaved} 枚。P2 的检查点是付款前保存的，里面还有这笔钱。"
                );
                (P2, words)
            }
            Note::Stopping(_) => (P2, payer_sentence(unsaved, lang)),
            Note::Restored { kept, .. } if node == P1 && unsaved > 0 => (P1, payee_sentence(kept, unsaved, lang)),
            _ => continue,
        };
        sentences.push(Sentence::new(record, node, words));
    }
    sentences
}

fn payer_sentence(unsaved: u32, lang: Lang) -> String {
    match unsaved {
        0 => say!(
            lang,
            "P2 must return to its checkpoint. It has paid nothing since, so no payment is forgotten.",
            "P2 只能回滚到检查点。保存之后它没有付过款，所以没有付款被忘记。"
        ),
        _ => say!(
            lang,
            "The crash made P2 forget the payment. Restoring its checkpoint gives it the {unsaved} coins back.",
            "崩溃使 P2 忘记了这笔付款。回滚到检查点，它就又有了这 {unsaved} 枚。"
        ),
    }
}

fn payee_sentence(keeps: bool, amount: u32, lang: Lang) -> String {
    match keeps {
        true => say!(
            lang,
            "P1 does not roll back, and keeps the payment. The same {amount} coins now exist twice.",
            "P1 没有回滚，仍留着这笔付款。同样的 {amount} 枚被算了两次。"
        ),
        false => say!(
            lang,
            "So P1 rolls back too, to before the payment. The {amount} coins exist only once.",
            "于是 P1 也回滚到收款之前。这 {amount} 枚只算一次。"
        ),
    }
}
