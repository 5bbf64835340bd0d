//! A database loses power, and its log redoes the committed transfer and undoes the unfinished one.
//!
//! Accounts are numbered from zero, two to a page. C1's transfer from account 2 to account 4 commits, but the credited
//! page does not reach the disk, so recovery must redo it. C2's transfer from account 0 never commits, but the debited
//! page does reach the disk, so recovery must undo it. Undo logs a compensation record (`Clr`).
//!
//! A `Landmark` is a part of the drawing of the memory and the disk, and `store` is the database's disk.

use super::{Card, Script, landmark};
use crate::CheckpointLesson as This;
use crate::backdrop::{Landmark, Status};
use crate::bank::{DATABASE, Sim, Step, database, has, is_confirmed_on_disk, is_working, money, store};
use crate::protocol::{Bank, Entry, Node, Note, Request, Timer, Transfer, page_of};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeId, Payload};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{
    NO, Question, YES, ask, crash, crashed, everybody_runs, given, no_or_yes, restart_somebody, restarted, track,
};

pub const SCRIPT: Script =
    Script::new("wal", track!("Write-ahead log", "预写日志", ["mode" = "wal"]), CARDS, questions);

const C1: NodeId = NodeId(1);
const C2: NodeId = NodeId(2);

const COMMITTED: Transfer = Transfer { amount: 10, from: 2, to: 4 };
const DEBITED_PAGE: usize = 1;
const CREDITED_PAGE: usize = 2;

const UNFINISHED: Transfer = Transfer { amount: 30, from: 0, to: 5 };
/// The page that `UNFINISHED` debits.
const STOLEN_PAGE: usize = 0;

const CARDS: &[Card] = &[
    Card::new("pages", everybody_runs).pins(|seen| {
        vec![
            seen.node(DATABASE),
            landmark(seen, Landmark::InMemory(STOLEN_PAGE)),
            landmark(seen, Landmark::OnDisk(CREDITED_PAGE)),
        ]
    }),
    Card::new("update", updates)
        .act(|world| order(world, C1, COMMITTED))
        .pins(|seen| vec![landmark(seen, Landmark::InMemory(DEBITED_PAGE)), landmark(seen, Landmark::Tail)]),
    Card::new("commit", |_, records| has!(records, Note::Confirmed(..))).pins(|seen| {
        let reply = seen.message(|it| it.from == DATABASE).or(seen.node(DATABASE));
        vec![record(seen, Status::Commit), reply, landmark(seen, Landmark::OnDisk(CREDITED_PAGE))]
    }),
    Card::new("steal", is_stolen).act(steal).pins(|seen| {
        vec![
            landmark(seen, Landmark::OnDisk(STOLEN_PAGE)),
            landmark(seen, Landmark::Tail),
            record(seen, Status::Uncommitted),
        ]
    }),
    Card::new("power", |_, records| crashed(records)).act(|world| crash(world, DATABASE)).pins(|seen| {
        vec![
            seen.node(DATABASE),
            landmark(seen, Landmark::OnDisk(CREDITED_PAGE)),
            landmark(seen, Landmark::OnDisk(STOLEN_PAGE)),
        ]
    }),
    Card::new("redo", |_, records| has!(records, Note::Redone(_, Some(_)))).act(restart_somebody::<This>).pins(
        |seen| vec![seen.node(DATABASE), record(seen, Status::Redo), landmark(seen, Landmark::InMemory(CREDITED_PAGE))],
    ),
    Card::new("undo", |_, records| has!(records, Note::Logged(_, Entry::End(_)))).pins(|seen| {
        vec![
            record(seen, Status::Uncommitted),
            landmark(seen, Landmark::InMemory(STOLEN_PAGE)),
            record(seen, Status::Clr),
        ]
    }),
    Card::new("open", |world, _| is_working(world))
        .pins(|seen| {
            vec![
                landmark(seen, Landmark::InMemory(STOLEN_PAGE)),
                landmark(seen, Landmark::InMemory(DEBITED_PAGE)),
                seen.node(C2),
            ]
        })
        .offer_replay(given!["variant" = "redo-blind"], sum_of_accounts),
];

fn record(seen: &Seen<'_, Bank>, status: Status) -> Option<Subject> {
    landmark(seen, Landmark::Record(status))
}

fn sum_of_accounts(world: &Sim, lang: Lang) -> String {
    let sum = money(world).map_or(0, |(held, moving)| held + moving);
    say!(lang, "the accounts hold {sum}", "账户总额为 {sum}")
}

fn updates(_: &Sim, records: &Step) -> bool {
    has!(records, Note::Logged(_, Entry::Update(_)))
}

fn order(world: &Sim, client: NodeId, transfer: Transfer) -> Option<Input> {
    let is_idle = matches!(world.node(client)?, Node::Client(node) if node.queue.is_empty());
    is_idle.then(|| ask(client, &Request::Move(transfer)))
}

/// Starts a transfer, and writes its first page as soon as the log allows.
fn steal(world: &Sim) -> Option<Input> {
    let db = database(world)?;
    if db.active.is_empty() {
        return order(world, C2, UNFINISHED);
    }
    let is_due = db.dirty[STOLEN_PAGE] && db.buffer[STOLEN_PAGE].lsn <= store(world).flushed();
    is_due.then(|| Input::FireTimer(DATABASE, Payload::of(&Timer::PageWrite)))
}

/// Whether the page that an unfinished transfer has debited is on disk. Databases call such a write a *steal*.
fn is_stolen(world: &Sim, _: &Step) -> bool {
    let txn = database(world).and_then(|db| db.active.first());
    txn.is_some_and(|txn| txn.transfer.is_some_and(|order| store(world).pages[page_of(order.from)].lsn >= txn.first))
}

/// The third option of `in-or-out`, after "no" and "yes".
const STILL_RECOVERING: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Bank>> {
    vec![
        Question::<Bank>::new("in-table")
            .asked_when(updates)
            .options(no_or_yes)
            .answer(|world, records| is_confirmed_on_disk(world, records).map(|on_disk| if on_disk { YES } else { NO }))
            .within(Micros::from_s(10))
            .or_undecided(),
        Question::<Bank>::new("in-or-out")
            .asked_when(|world, records| undo_has_begun(world, records) == Some(false))
            .options(|world| {
                let mut options = no_or_yes(world);
                options.push(Text::new("recovery will not end within two minutes", "恢复不会在两分钟内结束"));
                options
            })
            .answer(|_, records| has!(records, Note::Logged(_, Entry::End(_))).then_some(NO))
            .within(Micros::from_s(120))
            .otherwise(STILL_RECOVERING),
        Question::<Bank>::new("again")
            .asked_when(|world, records| undo_has_begun(world, records) == Some(true))
            .options(no_or_yes)
            .answer(undoes_twice)
            .within(Micros::from_s(120))
            .otherwise(NO),
    ]
}

/// If the database restarts with updates to undo: whether an earlier recovery had begun to undo.
fn undo_has_begun(world: &Sim, records: &Step) -> Option<bool> {
    let work = database(world)?.recovery.as_ref()?;
    (restarted(world, records) && !work.undo.is_empty())
        .then(|| matches!(store(world).log.last(), Some((_, Entry::Clr(..)))))
}

/// Whether the next compensation record repeats an earlier one.
fn undoes_twice(world: &Sim, records: &Step) -> Option<usize> {
    let ((_, last), earlier) = store(world).log.split_last()?;
    has!(records, Note::Logged(_, Entry::Clr(..)))
        .then(|| if earlier.iter().any(|(_, entry)| entry == last) { YES } else { NO })
}
