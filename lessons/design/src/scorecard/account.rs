//! An account: a few sentences that explain the result of a run by following one request, from the fault to its end.
//!
//! The run is replayed to collect events. Then `choice` picks those that matter, and `words` makes a sentence of each.

mod choice;
mod faults;
mod words;

pub use faults::Fault;

use super::{Cell, Trial};
use crate::properties::Records;
use crate::protocol::{BALANCER, Call, Message, Note, PRIMARY, Part, Request, STANDBY, USERS};
use crate::state::{self, ShopWorld};
use engine::i18n::{Lang, Text};
use engine::sim::{Input, LossReason, MessageId, Micros, NodeId, What};

/// A database with so many queries is not keeping up.
const QUERIES_MANY: usize = 4;

#[derive(Clone, Debug, PartialEq)]
pub struct Sentence {
    /// The number of steps that the run has taken just after the event.
    pub step: u32,
    pub at: Micros,
    /// Where it happens.
    pub node: NodeId,
    pub words: Text,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Account {
    /// The name of the request, such as "order 35".
    pub request: Option<Text>,
    /// The step at which a replay starts: just before the first event, or before the request is sent if that is sooner.
    pub start: u32,
    pub sentences: Vec<Sentence>,
}

/// Something that an account may tell.
#[derive(Clone, Debug)]
enum Event {
    Fault(Input),
    Rush,
    Retry(Call),
    /// A message that belongs to the request is lost.
    Lost {
        message: Message,
        from: NodeId,
        to: NodeId,
        is_random: bool,
    },
    /// A database has committed the order. If it has a standby, the flag says whether that had the order too.
    Commit(Option<bool>),
    /// The request has ended with this attempt.
    End {
        call: Call,
        is_served: bool,
        has_timed_out: bool,
    },
    /// The primary comes under this strain.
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
    if world.protocol().design.has_raft() && !state::has_majority(world) {
        return Some(Strain::NoMajority);
    }
    let database = state::database(world, primary)?;
    if primary == PRIMARY && !state::serves(world, primary) {
        Some(Strain::NoLease)
    } else if database.is_stalled(world.now()) {
        Some(Strain::WaitsForStandby)
    } else {
        (database.work.len() >= QUERIES_MANY).then_some(Strain::Busy)
    }
}

/// An event with its time and place, which a [`Sentence`] takes over.
struct Occurrence {
    step: u32,
    at: Micros,
    node: NodeId,
    event: Event,
}

/// Collects the faults, the turning points such as a failover, and the events of one request.
#[derive(Default)]
struct EventLog {
    request: u32,
    /// The step in which the users first sent the request.
    start: u32,
    in_flight: Vec<(MessageId, Message)>,
    /// The primary's strain after the previous step. Only a change is logged.
    strain: Option<Strain>,
    all: Vec<Occurrence>,
}

impl EventLog {
    fn observe(&mut self, world: &ShopWorld, records: Records) {
        for record in records {
            let event = match &record.what {
                What::Input { input, .. } if faults::has_sentence(input) => Event::Fault((**input).clone()),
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
                    Event::Lost {
                        message: lost.clone(),
                        from: *from,
                        to: *to,
                        is_random: *reason == LossReason::Chance,
                    }
                }
                What::Noted { node, note } => match self.event(world, records, *node, *note) {
                    Some(event) => event,
                    None => continue,
                },
                _ => continue,
            };
            // The node at which the sentence is shown. The balancer stands in for the network.
            let node = match &event {
                Event::Lost { to, is_random: false, .. } => *to,
                Event::Fault(Input::Partition(groups)) => node_for_partition(world, groups),
                _ => record.node().unwrap_or(BALANCER),
            };
            self.all.push(Occurrence { step: record.step + 1, at: record.at, node, event });
        }
        let node = state::acting_primary(world);
        let before = core::mem::replace(&mut self.strain, strain(world, node));
        if let Some(strain) = self.strain.filter(|_| self.strain != before) {
            self.all.push(Occurrence { step: world.steps(), at: world.now(), node, event: Event::Strain(strain) });
        }
    }

    /// The event for a note, unless the note is irrelevant to the request.
    fn event(&self, world: &ShopWorld, records: Records, node: NodeId, note: Note) -> Option<Event> {
        let request = match note {
            Note::Ended { call, is_served: false } if call.request != self.request => {
                return Some(Event::Served { percent: state::served_percent(world)? });
            }
            // A turning point concerns every request, and so the followed one too.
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
                Event::Commit(has_standby.then(|| state::disk(world, STANDBY).orders.contains(order)))
            }
            Note::Ended { call, is_served } => {
                let has_timed_out = kit::noted(records, |_, note| matches!(note, Note::TimedOut { .. }));
                Event::End { call, is_served, has_timed_out }
            }
            _ => Event::Note(note),
        })
    }
}

/// The node at which a partition is shown: a database in the first group, or else that group's first node.
fn node_for_partition(world: &ShopWorld, groups: &[Vec<NodeId>]) -> NodeId {
    let mut nodes = groups.iter().flatten().copied();
    let is_database = |id: &NodeId| matches!(world.protocol().design.part(*id), Part::Database(_));
    groups.first().and_then(|first| first.iter().copied().find(is_database)).or(nodes.next()).unwrap_or(BALANCER)
}

impl Trial {
    /// Replays the run to explain `cell`, which must be the result of this trial.
    pub fn account(&self, cell: &Cell) -> Account {
        let Some(request) = cell.request else { return Account::default() };
        let mut log = EventLog { request, ..EventLog::default() };
        let world = self.play(&mut |world, records| {
            log.observe(world, records);
            // Play on to the end.
            true
        });
        let chosen = log.choose(cell);
        let steps_before_events = chosen.iter().map(|index| log.all[*index].step - 1);
        let start = steps_before_events.fold(log.start, u32::min);
        let sentence = |(_, occurrence): (usize, &Occurrence)| {
            let [en, zh] = Lang::ALL.map(|lang| words::sentence(&world, request, occurrence, lang));
            Sentence { step: occurrence.step, at: occurrence.at, node: occurrence.node, words: Text::made(en, zh) }
        };
        let sentences = log.all.iter().enumerate().filter(|(index, _)| chosen.contains(index)).map(sentence);
        let [en, zh] = Lang::ALL.map(|lang| crate::words::request_name(request, lang));
        Account { request: Some(Text::made(en, zh)), start, sentences: sentences.collect() }
    }
}
