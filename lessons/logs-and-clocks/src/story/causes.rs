//! A slow clock lists a receipt before its payment, and counters tell what could have caused what.

use super::{
    B1, B2, B3, BEHIND_US, Card, Script, bank_facts, check, first_entry, has_b3, is_b2_behind, is_settled, knows,
    last_entry, lists_receipt, loses_nothing, offset_us, order, pay, payment, pays, set_b2_back, sort, sorts_by,
    vector_question,
};
use crate::ClocksLesson as This;
use crate::properties::{has_collected, written};
use crate::protocol::{Clocks, Entry, Event, Note, Order, Request, Standing, sorted, sorted_since};
use crate::view::{SHOWN, clocks, collected};
use crate::words::vector;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, Record, World};
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction};
use kit::{Question, ask, given, track};

pub const SCRIPT: Script = Script::new(
    "causes",
    track!("What could have caused what", "谁可能影响过谁", ["mode" = "counters", "story" = "skew"]),
    CARDS,
    questions,
)
.playground(playground);

const CARDS: &[Card] = &[
    Card::new("pay", |_, records| pays(records))
        .act(|world| pay(world, B1, B2))
        .pins(|seen| vec![seen.fact(B1, "logged"), payment(seen), order(seen)]),
    Card::new("sorted", |world, _| lists_receipt(world, Standing::Sound))
        .pins(|seen| vec![order(seen), last_entry(seen, B2)]),
    Card::new("skew", |world, _| is_b2_behind(world))
        .act(set_b2_back)
        .pins(|seen| vec![seen.fact(B2, "clock"), order(seen)])
        .only_if(has_b3),
    Card::new("early", |world, _| sorts_by(world, Order::Clock) && lists_receipt(world, Standing::Early))
        .act(|world| pay(world, B3, B2))
        .pins(|seen| vec![payment(seen), last_entry(seen, B2), last_entry(seen, B3)])
        .only_if(has_b3),
    Card::new("lamport", |world, _| sorts_by(world, Order::Lamport))
        .act(|world| sort(world, Order::Lamport))
        .pins(|seen| vec![bank_facts(seen, "lamport"), seen.fact(B2, "rule"), last_entry(seen, B2)])
        .only_if(has_b3),
    Card::new("concurrent", |world, _| newest_is_last(world) == Some(false))
        .act(|world| check(world, B3))
        .pins(|seen| vec![seen.fact(B3, "lamport"), last_entry(seen, B2)])
        .only_if(has_b3),
    Card::new("vector", |world, _| sorts_by(world, Order::Vector))
        .act(|world| sort(world, Order::Vector))
        .pins(|seen| vec![seen.fact(B2, "known"), first_entry(seen, B3), last_entry(seen, B2)])
        .only_if(has_b3),
    Card::new("known", |world, _| knows(world, B1, B3))
        .act(|world| pay(world, B2, B1))
        .pins(|seen| vec![payment(seen), seen.fact(B1, "known"), seen.fact(B1, "rule")])
        .only_if(has_b3)
        .offer_replay(given!["variant" = "vector-pruned"], vector_of_b1),
];

fn vector_of_b1(world: &World<Clocks>, lang: Lang) -> String {
    say!(lang, "B1's vector is {}", "B1 的向量是 {}", vector(&clocks(world, B1)))
}

/// Whether the most recently collected entry is last on the stage; `None` unless it records a bank checking its
/// books.
fn newest_is_last(world: &World<Clocks>) -> Option<bool> {
    let disk = collected(world)?;
    let newest = disk.log.last()?;
    let (last, _) = sorted_since(&disk.log, disk.order, disk.log.len().saturating_sub(SHOWN)).pop()?;
    (newest.event == Event::Checked).then_some(last == newest)
}

/// The least skew between payer and receiver at which the learner is asked about a payment.
const WORTH_ASKING_US: i64 = 100_000;

// The options of "first-line".
const PAYMENT_FIRST: usize = 0;
const RECEIPT_FIRST: usize = 1;

// The options of "where-listed".
const AT_THE_END: usize = 0;
const FURTHER_UP: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Clocks>> {
    vec![
        Question::<Clocks>::new("first-line")
            .asked_when(|world, records| {
                sorts_by(world, Order::Clock) && pays_into_the_past(world, records) && loses_nothing(world)
            })
            .options(|_| vec![Text::new("the payment", "付款"), Text::new("the receipt", "收款")])
            .answer(first_line)
            .within(Micros::from_s(5))
            .or_undecided(),
        Question::<Clocks>::new("where-listed")
            .asked_when(|world, records| {
                let entry = written(world, records);
                let checks = entry.is_some_and(|entry| entry.event == Event::Checked);
                checks && sorts_by(world, Order::Lamport) && loses_nothing(world)
            })
            .options(|_| vec![Text::new("at the end", "在末尾"), Text::new("further up", "在更靠前的地方")])
            .answer(where_listed)
            .within(Micros::from_s(5))
            .or_undecided(),
        vector_question("next-vector"),
    ]
}

/// Whether a payment is sent to a bank whose clock is behind the payer's.
fn pays_into_the_past(world: &World<Clocks>, records: &[Record<Clocks>]) -> bool {
    let Some(Entry { bank, event: Event::Paid { to }, .. }) = written(world, records) else {
        return false;
    };
    offset_us(world, *bank) - offset_us(world, *to) >= WORTH_ASKING_US
}

/// Which entry for the last payment is listed first, once the collector has both.
fn first_line(world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<usize> {
    if !has_collected(records) || !is_settled(world) {
        return None;
    }
    let disk = collected(world)?;
    let is_receipt = |entry: &&Entry| matches!(entry.event, Event::WasPaid { .. });
    let receipt = disk.log.iter().rev().find(is_receipt)?;
    let at = disk.log.position((receipt.bank, receipt.number))?;
    let standing = disk.log.standing(at, disk.order);
    Some(if standing == Standing::Early { RECEIPT_FIRST } else { PAYMENT_FIRST })
}

/// Whether the newest entry is listed last, once the collector has it.
fn where_listed(world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<usize> {
    if !has_collected(records) || !is_settled(world) {
        return None;
    }
    newest_is_last(world).map(|is_last| if is_last { AT_THE_END } else { FURTHER_UP })
}

/// A payment, the report of its receipt and the confirmation each take at most this long.
const DELAY_MAX_MS: u64 = 30;

/// A slow clock puts a receipt before its payment, and Lamport times mend that if receivers adopt them.
fn playground() -> Playground<Clocks> {
    let rule = Safeguard::new(
        (Text::new("Payer's number used", "付款方编号被采用"), &[]),
        (Text::new("Payer's number ignored", "付款方编号被忽略"), given!["variant" = "receive-ignored"]),
    );
    let scene = Text::new(
        "B2's clock is a second behind. Banks also number their events: Lamport time. A receiver should pick a number above the payer's.",
        "B2 的时钟慢了一秒。银行还给事件编号，即 Lamport 时间。收款方的编号应当大于付款方的。",
    );
    let skew = Do(|_| Some(Input::node(B2, NodeFault::Skew(-BEHIND_US))));
    // Two events put B1's count ahead of B2's.
    let check = || Do(|_| Some(ask(B1, &Request::Check)));
    let start = [WaitMs(10), skew, check(), WaitMs(70), check(), WaitMs(70)];
    let pay = Do(|_| Some(ask(B1, &Request::Pay(B2))));
    Playground::new(rule, Micros::from_ms(2 * DELAY_MAX_MS), outcome, explain)
        .start(scene, &start)
        .suggest(Text::new("Let B1 pay B2", "让 B1 付款给 B2"), &[pay, WaitMs(3 * DELAY_MAX_MS)])
        .suggest(Text::new("Sort by Lamport time", "按 Lamport 时间排序"), &[Do(by_lamport), WaitMs(10)])
}

fn by_lamport(world: &World<Clocks>) -> Option<Input> {
    let collector = world.protocol().collector();
    Some(ask(collector, &Request::Sort(Order::Lamport)))
}

/// Whether the collector lists each payment above its receipt; `None` until it has such a pair.
fn lists_payments_first(world: &World<Clocks>) -> Option<bool> {
    let disk = collected(world)?;
    let (mut is_listed, mut has_pair) = (vec![false; disk.log.len()], false);
    for (row, _) in sorted(&disk.log, disk.order) {
        if let Event::WasPaid { by, entry } = row.event
            && let Some(payment) = disk.log.position((by, entry))
        {
            if !*is_listed.get(payment)? {
                return Some(false);
            }
            has_pair = true;
        }
        *is_listed.get_mut(disk.log.position((row.bank, row.number))?)? = true;
    }
    has_pair.then_some(true)
}

fn outcome(played: &Played<Clocks>, lang: Lang) -> Outcome {
    let is_by_clock = collected(played.world).is_some_and(|disk| disk.order == Order::Clock);
    match lists_payments_first(played.world) {
        Some(false) if is_by_clock => {
            Outcome::new(false, say!(lang, "by the clocks, receipt before payment", "按时钟，收款早于付款"))
        }
        Some(true) => Outcome::new(true, say!(lang, "payment listed before its receipt", "付款排在收款之前")),
        Some(false) => Outcome::new(false, say!(lang, "receipt listed before its payment", "收款排在付款之前")),
        None => Outcome::neutral(say!(lang, "L lists no completed payment", "L 上没有已完成的付款")),
    }
}

fn explain(played: &Played<Clocks>, lang: Lang) -> Vec<Sentence> {
    let mut sentences = Vec::from_iter(explain_receipt(played, lang).into_iter().flatten());
    sentences.extend(explain_sorting(played, lang));
    sentences
}

/// The receipt by the clocks, and by the counters.
fn explain_receipt(played: &Played<Clocks>, lang: Lang) -> Option<[Sentence; 2]> {
    let (record, ..) = played.notes().find(|(_, node, _)| *node == B2)?;
    let last = |bank| played.world.slot(bank)?.disk.log.last();
    let (payment, receipt) = (last(B1)?, last(B2)?);
    let early_ms = payment.clock_us.div_euclid(1_000) - receipt.clock_us.div_euclid(1_000);
    let clocks = say!(
        lang,
        "By the clocks, B2 is paid {early_ms} ms before B1 pays. That cannot be.",
        "按时钟，B2 收款比 B1 付款还早 {early_ms} ms。这不可能。"
    );
    let (paid, got) = (payment.stamp.time, receipt.stamp.time);
    let counters = match got > paid {
        true => say!(
            lang,
            "The payment carries B1's number {paid}, so B2 gives the receipt number {got}.",
            "付款带着 B1 的编号 {paid}，于是 B2 把收款编为 {got}。"
        ),
        false => say!(
            lang,
            "The payment carries number {paid}. B2 ignores that, and gives the receipt number {got}.",
            "付款带着编号 {paid}，B2 却不理会，把收款编为 {got}。"
        ),
    };
    Some([Sentence::new(record, B1, clocks), Sentence::new(record, B2, counters)])
}

/// The log once it is sorted by Lamport time.
fn explain_sorting(played: &Played<Clocks>, lang: Lang) -> Option<Sentence> {
    let (sorts, collector, _) = played.notes().find(|(_, _, note)| matches!(note, Note::Sorts(_)))?;
    let (last, ..) = played.notes().next_back()?;
    let (record, words) = match lists_payments_first(played.world) {
        Some(true) => (
            last,
            say!(
                lang,
                "Sorted by these numbers, the cause comes before its effect, whatever the clocks say.",
                "按编号排序，原因就排在结果之前，与时钟准不准无关。"
            ),
        ),
        Some(false) => (
            last,
            say!(
                lang,
                "Sorted by these numbers, the receipt still comes first: separate counters disagree, just like clocks.",
                "按编号排序，收款仍在前面：各数各的计数器，和时钟一样对不上。"
            ),
        ),
        None => (
            sorts,
            say!(
                lang,
                "L now sorts by the events' numbers, not by the clocks.",
                "L 现在按事件的编号排序，不再看时钟。"
            ),
        ),
    };
    Some(Sentence::new(record, collector, words))
}
