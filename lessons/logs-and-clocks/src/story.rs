//! Lists the four stories on clocks and backups and the requests that a learner can make, and has the inputs,
//! conditions, pins and question that the stories share.
//!
//! In the helpers for pins, `seen` holds the world and the events since the previous card, and the returned `Subject`
//! is what a sentence of the card points at.

mod backup;
mod causes;
mod hybrid;
mod lamport_and_vector;

use crate::properties::{entry_of, is_complete, written};
use crate::protocol::{Clocks, Event, Message, Note, Order, Request, Stamp, Standing};
use crate::view::{clocks, collected, place_in_table};
use crate::words::vector;
use crate::{ClocksLesson as This, experiments, outlook, tasks};
use engine::i18n::{Lang, Text};
use engine::sim::What;
use engine::sim::{Input, Micros, NodeFault, NodeId, Record, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Lesson, Outlook, Params, Prediction, Seen, Teaching, TrialRequest};
use kit::{Question, ask, runs_at_full_speed, sent};

type Script = kit::session::story::Script<Clocks>;
type Card = kit::session::story::Card<Clocks>;

const B1: NodeId = NodeId(0);
/// The bank whose clock the story sets back.
const B2: NodeId = NodeId(1);
const B3: NodeId = NodeId(2);

/// How far the story sets that clock back, in microseconds.
const BEHIND_US: i64 = 1_000_000;
/// The largest backup that is offered, in entries.
const BACKUP_ENTRIES_MAX: usize = 7;

impl Teaching for This {
    kit::teaching!([causes, lamport_and_vector, hybrid, backup], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(TrialRequest::<Self::P>::new(("payment", "付款"), |it| matches!(it, Request::Pay(_))).shown_by(
            |_, record| {
                matches!(record.what, What::Noted { note: Note::Wrote { event: Event::WasPaid { .. }, .. }, .. })
            },
        ))
    }
    fn outlook(world: &World<Clocks>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    /// First the payments, so that everybody pays in turn.
    fn requests(world: &World<Clocks>) -> Vec<(NodeId, Request)> {
        let clocks = world.protocol();
        let banks = clocks.banks;
        let pays = (1..banks).flat_map(move |offset| {
            (0..banks).map(move |bank| {
                let to = NodeId((bank + offset) % banks);
                (NodeId(bank), Request::Pay(to))
            })
        });
        let checks = clocks.bank_ids().map(|bank| (bank, Request::Check));
        let is_hybrid = clocks.goes_by_hybrid();
        let suits_mode = |order: Order| match order {
            Order::Lamport | Order::Vector => !is_hybrid,
            Order::Hybrid => is_hybrid,
            Order::Clock | Order::Arrival | Order::Causal => true,
        };
        let orders = Order::ALL.into_iter();
        let orders = orders.filter(|order| suits_mode(*order) && !sorts_by(world, *order));
        let sorts = orders.map(|order| (clocks.collector(), Request::Sort(order)));
        let backup_source = collected(world).filter(|_| clocks.backs_up);
        let largest_backup = backup_source.map_or(0, |disk| disk.log.len().min(BACKUP_ENTRIES_MAX));
        let sizes = (0..).take(largest_backup + 1).filter(|_| clocks.backs_up);
        let backups = sizes.map(|size| (clocks.collector(), Request::BackUp(size)));
        pays.chain(checks).chain(sorts).chain(backups).chain(cuts(world)).chain(comparisons(world)).collect()
    }
}

/// While vectors are shown, any two of the three newest entries can be compared.
fn comparisons(world: &World<Clocks>) -> Vec<(NodeId, Request)> {
    let disk = collected(world).filter(|disk| disk.order == Order::Vector);
    let newest = |age| disk?.log.iter().nth_back(age).map(|entry| (entry.bank, entry.number));
    let request = |(one, other)| Some((world.protocol().collector(), Request::Compare([newest(one)?, newest(other)?])));
    let pairs_of_ages = [(1, 0), (2, 0), (2, 1)];
    pairs_of_ages.into_iter().filter_map(request).collect()
}

/// The requests that set the *cut*, which says how many entries of each bank the backup includes: a snapshot, or one
/// more entry of a bank. After its last entry, the count restarts at zero.
fn cuts(world: &World<Clocks>) -> Vec<(NodeId, Request)> {
    let clocks = world.protocol();
    let Some(disk) = collected(world).filter(|_| clocks.backs_up) else {
        return Vec::new();
    };
    let next = |bank: NodeId| {
        let count = disk.cut.get(bank.index()).copied().unwrap_or(0);
        Request::Cut(bank, (count + 1) % (disk.log.last_of(bank) + 1))
    };
    let banks = clocks.bank_ids().filter(|bank| disk.log.last_of(*bank) > 0);
    let requests = banks.map(next).chain([Request::Snapshot]);
    requests.map(|request| (clocks.collector(), request)).collect()
}

/// With two banks, a story ends after the first payment, because the rest needs B3.
fn has_b3(params: &Params) -> bool {
    This::protocol(params).banks != 2
}

fn collector(seen: &Seen<'_, Clocks>) -> NodeId {
    seen.world.protocol().collector()
}

fn order(seen: &Seen<'_, Clocks>) -> Option<Subject> {
    seen.fact(collector(seen), "order")
}

fn payment(seen: &Seen<'_, Clocks>) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Message::Payment { .. }))
}

fn bank_facts(seen: &Seen<'_, Clocks>, fact: &'static str) -> Option<Subject> {
    seen.once_card_reached(Subject::Facts(seen.world.protocol().bank_ids().collect(), fact))
}

/// Points at an entry in the collector's table or, for `None`, at the line that ends the backup.
fn table_row(seen: &Seen<'_, Clocks>, entry: Option<(NodeId, u32)>) -> Option<Subject> {
    seen.once_card_reached(place_in_table(seen.world, entry).unwrap_or(Subject::node(collector(seen))))
}

fn first_entry(seen: &Seen<'_, Clocks>, bank: NodeId) -> Option<Subject> {
    table_row(seen, Some((bank, 1)))
}

fn last_entry(seen: &Seen<'_, Clocks>, bank: NodeId) -> Option<Subject> {
    table_row(seen, Some((bank, collected(seen.world).map_or(0, |disk| disk.log.last_of(bank)))))
}

/// Whether a payment sets out in this step.
fn pays(records: &[Record<Clocks>]) -> bool {
    sent(records).any(|(_, message)| matches!(message, Message::Payment { .. }))
}

/// Whether every payment has arrived, and the collector knows of it.
fn is_settled(world: &World<Clocks>) -> bool {
    let mut flights = world.in_flight().values();
    let is_payment = |message: &Message| matches!(message, Message::Payment { .. });
    !flights.any(|flight| !flight.held && is_payment(&flight.payload)) && is_complete(world)
}

/// Requests a payment, once earlier payments have arrived and the collector has every entry.
fn pay(world: &World<Clocks>, from: NodeId, to: NodeId) -> Option<Input> {
    let both_run = world.node(from).is_some() && world.node(to).is_some();
    (both_run && is_settled(world)).then(|| ask(from, &Request::Pay(to)))
}

fn check(world: &World<Clocks>, bank: NodeId) -> Option<Input> {
    let runs = world.node(bank).is_some();
    (runs && is_settled(world)).then(|| ask(bank, &Request::Check))
}

fn sort(world: &World<Clocks>, order: Order) -> Option<Input> {
    let collector = world.protocol().collector();
    let runs = world.node(collector).is_some();
    (runs && !sorts_by(world, order)).then(|| ask(collector, &Request::Sort(order)))
}

fn set_b2_back(world: &World<Clocks>) -> Option<Input> {
    (!is_b2_behind(world)).then(|| Input::node(B2, NodeFault::Skew(-BEHIND_US)))
}

/// How far the clock of a bank is ahead of the true time, in microseconds.
pub fn offset_us(world: &World<Clocks>, id: NodeId) -> i64 {
    let slot = world.slot(id);
    slot.map_or(0, |slot| slot.clock.offset_us(world.now()))
}

fn is_b2_behind(world: &World<Clocks>) -> bool {
    offset_us(world, B2) <= -BEHIND_US / 2
}

/// Whether the collector sorts by this.
pub fn sorts_by(world: &World<Clocks>, order: Order) -> bool {
    collected(world).is_some_and(|disk| disk.order == order)
}

/// Whether the collected log has a receipt entry with the given standing.
pub fn lists_receipt(world: &World<Clocks>, wanted: Standing) -> bool {
    collected(world).is_some_and(|disk| disk.log.has_receipt(disk.order, wanted))
}

/// Whether a bank knows of an event at another.
fn knows(world: &World<Clocks>, id: NodeId, other: NodeId) -> bool {
    world.node(id).is_some() && clocks(world, id).vector.get(other.index()) > Some(&0)
}

/// The question which vector the receiver of a payment will write.
fn vector_question(id: &'static str) -> Prediction<Clocks> {
    Question::<Clocks>::new(id)
        .asked_when(|world, records| {
            let differ = |[a, b, c]: [Stamp; 3]| a != b && b != c && a != c;
            let is_payment = pays(records) && sorts_by(world, Order::Vector);
            is_payment && guesses(world).is_some_and(differ) && loses_nothing(world)
        })
        .options(|world| {
            let guesses = guesses(world).into_iter().flatten();
            guesses.map(|guess| Text::same(vector(&guess))).collect()
        })
        .answer(next_vector)
        .within(Micros::from_s(5))
        .or_undecided()
}

/// The ways a receiver could handle a payment's vector: count only the event itself, take the element-wise maximum,
/// or add the vectors.
fn candidate_vectors(own: &Stamp, payment: &Stamp, bank: NodeId) -> [Stamp; 3] {
    let combine: [fn(u32, u32) -> u32; 3] = [|own, _| own, u32::max, |own, other| own + other];
    combine.map(|combine| {
        let numbers = own.vector.iter().zip(&payment.vector);
        let mut vector: Vec<u32> = numbers.map(|(own, other)| combine(*own, *other)).collect();
        if let Some(number) = vector.get_mut(bank.index()) {
            *number += 1;
        }
        Stamp { vector, ..Stamp::zero(0) }
    })
}

/// The [`candidate_vectors`] for the first payment in flight.
fn guesses(world: &World<Clocks>) -> Option<[Stamp; 3]> {
    let mut flights = world.in_flight().values();
    let (to, payment) = flights.find_map(|flight| match &*flight.payload {
        Message::Payment { stamp, .. } => Some((flight.to, stamp)),
        _ => None,
    })?;
    Some(candidate_vectors(&clocks(world, to), payment, to))
}

/// The index of the candidate vector that a receiver has written in this step.
fn next_vector(world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<usize> {
    let receipt = written(world, records)?;
    let Event::WasPaid { by, entry } = receipt.event else {
        return None;
    };
    let log = &world.slot(receipt.bank)?.disk.log;
    // The receipt is the last entry, so the one before it has the bank's earlier vector.
    let before = log.len().checked_sub(2).and_then(|index| log.get(index));
    let own = before.map_or_else(|| Stamp::zero(world.protocol().banks), |entry| entry.stamp.clone());
    let payment = entry_of(world, (by, entry))?;
    let guesses = candidate_vectors(&own, &payment.stamp, receipt.bank);
    let mut guesses = guesses.iter();
    guesses.position(|guess| guess.vector == receipt.stamp.vector)
}

/// Whether all nodes and links work. The questions have no option for a payment or an entry that does not arrive.
fn loses_nothing(world: &World<Clocks>) -> bool {
    let network = world.network();
    let works = |from, to| from == to || (network.cut(from, to).is_none() && network.settings(from, to).loss_ppm == 0);
    world.ids().all(|from| runs_at_full_speed(world, from) && world.ids().all(|to| works(from, to)))
}
