//! What happens to the request that a cell names, from the fault to the result. Each sentence tells of one event.

mod choice;
mod faults;
mod words;

pub use faults::Fault;

use super::{Cell, Trial};
use crate::books::{self, ShopWorld};
use crate::properties::Records;
use crate::protocol::{BALANCER, Call, Message, Note, PRIMARY, Part, Request, STANDBY, USERS};
use engine::i18n::{Lang, Text};
use engine::sim::{Input, LossReason, MessageId, Micros, NodeId, What};

/// A database with so many queries is not keeping up.
const QUERIES_MANY: usize = 4;

#[derive(Clone, Debug, PartialEq)]
pub struct Sentence {
    /// How many steps are behind once its event has happened.
    pub step: u32,
    pub at: Micros,
    /// Where it happens.
    pub node: NodeId,
    pub words: Text,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Account {
    /// "order 35".
    pub request: Option<Text>,
    /// How many steps are behind just before the first sentence, or before the request is first sent if that is sooner.
    pub start: u32,
    pub sentences: Vec<Sentence>,
}

/// Something that an account may tell.
#[derive(Clone, Debug)]
enum Event {
    Fault(Input),
    Rush,
    Retry(Call),
    /// A message of the request, lost between these nodes, and whether by chance.
    Lost(Message, NodeId, NodeId, bool),
    /// A database has committed the order, and whether the standby had it then.
    Commit(Option<bool>),
    /// The request has ended with this attempt.
    End {
        call: Call,
        is_served: bool,
        has_timed_out: bool,
    },
    /// The primary gets into this state.
    Strain(Strain),
    /// Another request has failed, and this share of the latest ones was served.
    Served {
        percent: u32,
    },
    Note(Note),
}

/// What keeps a running primary from its work. No note tells of these, so they are read from its state.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Strain {
    NoLease,
    NoMajority,
    WaitsForStandby,
    Busy,
}

fn strain(world: &ShopWorld, primary: NodeId) -> Option<Strain> {
    if world.protocol().design.has_raft() && !books::has_majority(world) {
        return Some(Strain::NoMajority);
    }
    let database = books::database(world, primary)?;
    if primary == PRIMARY && !books::serves(world, primary) {
        Some(Strain::NoLease)
    } else if database.is_stalled(world.now()) {
        Some(Strain::WaitsForStandby)
    } else {
        (database.work.len() >= QUERIES_MANY).then_some(Strain::Busy)
    }
}

struct Occurrence {
    step: u32,
    at: Micros,
    node: NodeId,
    event: Event,
}

/// Collects the faults, the turns of the run, and the events of one request.
#[derive(Default)]
struct Witness {
    request: u32,
    start: u32,
    in_flight: Vec<(MessageId, Message)>,
    strain: Option<Strain>,
    all: Vec<Occurrence>,
}

impl Witness {
    fn observe(&mut self, world: &ShopWorld, records: Records) {
        for record in records {
            let event = match &record.what {
                What::Input { input, .. } if faults::is_told(input) => Event::Fault((**input).clone()),
                What::Input { input, .. } if **input == kit::ask(USERS, &Request::Rush) => Event::Rush,
                What::Sent { message, from, payload, .. } => {
                    let Some(call) = payload.call().filter(|call| call.request == self.request) else { continue };
                    self.in_flight.push((*message, (**payload).clone()));
                    match (*from, call.attempt) {
                        (USERS, 2..) => Event::Retry(call),
                        (USERS, _) => {
                            self.start = record.step;
                            continue;
                        }
                        _ => continue,
                    }
                }
                What::Lost { message, from, to, reason, .. } => {
                    let Some((_, lost)) = self.in_flight.iter().find(|(id, _)| id == message) else { continue };
                    Event::Lost(lost.clone(), *from, *to, *reason == LossReason::Chance)
                }
                What::Noted { node, note } => match self.event(world, records, *node, *note) {
                    Some(event) => event,
                    None => continue,
                },
                _ => continue,
            };
            let node = match &event {
                Event::Lost(_, _, to, false) => *to,
                Event::Fault(Input::Partition(groups)) => place_of_partition(world, groups),
                _ => record.node().unwrap_or(BALANCER),
            };
            self.all.push(Occurrence { step: record.step + 1, at: record.at, node, event });
        }
        let node = books::acting_primary(world);
        let before = core::mem::replace(&mut self.strain, strain(world, node));
        if let Some(strain) = self.strain.filter(|_| self.strain != before) {
            self.all.push(Occurrence { step: world.steps(), at: world.now(), node, event: Event::Strain(strain) });
        }
    }

    fn event(&self, world: &ShopWorld, records: Records, node: NodeId, note: Note) -> Option<Event> {
        let request = match note {
            Note::Ended { call, is_served: false } if call.request != self.request => {
                return Some(Event::Served { percent: books::served_percent(world)? });
            }
            Note::Stands { .. }
            | Note::Elected { .. }
            | Note::GoesAlone
            | Note::Promotes
            | Note::TakesOver
            | Note::Deletes { .. }
            | Note::Restores { .. } => self.request,
            Note::Ended { call, .. }
            | Note::ToldOfCard { call }
            | Note::NoServer { call }
            | Note::Fails { call, .. } => call.request,
            Note::Queues { call, .. } | Note::Refuses { call, .. } => call.request,
            Note::Defers { order } | Note::Commits { order } => order,
            Note::DeclinesCard { order } | Note::Charges { order } | Note::ChargesAgain { order } => order,
            _ => return None,
        };
        (request == self.request).then(|| match note {
            Note::Commits { order } => {
                let has_standby = world.protocol().design.has_standby() && node != STANDBY;
                Event::Commit(has_standby.then(|| books::disk(world, STANDBY).orders.contains(order)))
            }
            Note::Ended { call, is_served } => {
                let has_timed_out = kit::noted(records, |_, note| matches!(note, Note::TimedOut { .. }));
                Event::End { call, is_served, has_timed_out }
            }
            _ => Event::Note(note),
        })
    }
}

/// A database in the first group, or else its first node.
fn place_of_partition(world: &ShopWorld, groups: &[Vec<NodeId>]) -> NodeId {
    let mut nodes = groups.iter().flatten().copied();
    let is_database = |id: &NodeId| matches!(world.protocol().design.part(*id), Part::Database(_));
    groups.first().and_then(|first| first.iter().copied().find(is_database)).or(nodes.next()).unwrap_or(BALANCER)
}

impl Trial {
    /// The account of its own cell.
    pub fn account(&self, cell: &Cell) -> Account {
        let Some(request) = cell.request else { return Account::default() };
        let mut witness = Witness { request, ..Witness::default() };
        let world = self.play(&mut |world, records| {
            witness.observe(world, records);
            true
        });
        let chosen = witness.choose(cell);
        let start = chosen.iter().map(|place| witness.all[*place].step - 1).fold(witness.start, u32::min);
        let sentence = |(_, told): (usize, &Occurrence)| {
            let [en, zh] = Lang::ALL.map(|lang| words::sentence(&world, request, told, lang));
            Sentence { step: told.step, at: told.at, node: told.node, words: Text::made(en, zh) }
        };
        let sentences = witness.all.iter().enumerate().filter(|(place, _)| chosen.contains(place)).map(sentence);
        let [en, zh] = Lang::ALL.map(|lang| crate::words::request_name(request, lang));
        Account { request: Some(Text::made(en, zh)), start, sentences: sentences.collect() }
    }
}
