//! Lists the two stories (a backup takes over, a chain mends itself), and has the questions, actions and pins that
//! they share. The view service is the `keeper` node, and its `Book` holds the current view.
//!
//! The *first* server of a view is the primary or the head of the chain. A function from `Seen` to a `Subject` picks
//! what a pin points at. One that returns `Option<usize>` settles a question: it gives the index of the right option,
//! or `None` while the question is open.

mod chain;
mod takeover;

use super::store::{book, disk, find_server_note, replica, server_notes, serving};
use super::{PrimaryBackupLesson as This, experiments, outlook, tasks};
use crate::protocol::{Book, Message, Mode, Note, Store, Wait};
use engine::i18n::{Lang, Text};
use engine::protocols::register::{Command, Key};
use engine::protocols::served::Message as Sent;
use engine::sim::{Input, Micros, NodeId, Record, What, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::story::Pins;
use kit::session::{Outlook, Params, Prediction, Seen, Teaching, TrialRequest};
use kit::{NO, Question, YES, register};
use kit::{ask, can_talk, crashed, is_down, no_or_yes, node_option_index, node_options, restarted};

type Script = kit::session::story::Script<Store>;
type Card = kit::session::story::Card<Store>;

impl Teaching for This {
    kit::teaching!([takeover, chain], tasks, crate::harms::ALL);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn timeout(protocol: &Self::P) -> Option<Micros> {
        Some(protocol.server.dead_time())
    }
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("the silence that the view service allows", "视图服务允许的沉默时间")
    }
    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(TrialRequest::<Self::P>::new(("write", "写入"), |it| matches!(it, Command::Put { key: Key(0), .. })))
    }
    fn outlook(world: &World<Store>, lang: Lang) -> Option<Outlook> {
        outlook::outlook(world, lang)
    }
    fn requests(world: &World<Store>) -> Vec<(NodeId, Command)> {
        let written = |id| world.slot(id).map_or(0, |slot| slot.disk.sequence);
        register::asks(world.protocol().client_ids(), written).collect()
    }
}

fn first_member(seen: &Seen<'_, Store>) -> NodeId {
    book(seen.world).and_then(|book| book.view.members.first().copied()).unwrap_or(NodeId(0))
}

fn last_member(seen: &Seen<'_, Store>) -> NodeId {
    book(seen.world).and_then(|book| book.view.members.last().copied()).unwrap_or(NodeId(0))
}

fn keeper(seen: &Seen<'_, Store>) -> NodeId {
    seen.world.protocol().server.keeper()
}

fn among_servers(seen: &Seen<'_, Store>, is: fn(&Message) -> bool) -> Option<Subject> {
    seen.messages(|it| matches!(it.payload, Sent::Server(message) if is(message)))
}

fn request(seen: &Seen<'_, Store>) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Sent::Ask { .. }))
}

fn answer(seen: &Seen<'_, Store>) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Sent::Answer { .. }))
}

/// Pins the forwarding of a write, on its first hop if possible: the last hop's arrow would cross the tail's
/// answer.
fn forward(seen: &Seen<'_, Store>) -> Option<Subject> {
    let first = first_member(seen);
    let hop = seen.message(|it| it.from == first && matches!(it.payload, Sent::Server(Message::Forward { .. })));
    hop.or_else(|| among_servers(seen, |it| matches!(it, Message::Forward { .. })))
}

fn acks(seen: &Seen<'_, Store>) -> Option<Subject> {
    among_servers(seen, |it| matches!(it, Message::Ack { .. }))
}

fn copy(seen: &Seen<'_, Store>) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Sent::Server(Message::Install { .. } | Message::Fix(..))))
}

/// Pins the view service's view as soon as it is announced, even before the card is reached.
fn view(seen: &Seen<'_, Store>) -> Option<Subject> {
    let announced = among_servers(seen, |it| matches!(it, Message::View(_)));
    announced.map(|_| Subject::fact(keeper(seen), "view")).or_else(|| seen.fact(keeper(seen), "view"))
}

fn crash_pins(seen: &Seen<'_, Store>) -> Pins {
    let down = seen.world.protocol().server.replica_ids().find(|id| is_down(seen.world, *id));
    vec![down.and_then(|id| seen.node(id)), seen.fact(keeper(seen), "heard")]
}

fn return_pins(seen: &Seen<'_, Store>) -> Pins {
    vec![view(seen), copy(seen), seen.fact(last_member(seen), "log")]
}

/// Whether the view has as many members as wanted, and all of them hold its log.
fn full_view(world: &World<Store>, records: &[Record<Store>]) -> bool {
    let wanted = usize::from(world.protocol().server.members);
    let is_full = |book: &Book| book.confirmed && book.view.members.len() == wanted;
    book(world).is_some_and(is_full) && server_notes(records).any(|(_, note)| matches!(note, Note::Confirmed(_)))
}

fn first_write(world: &World<Store>) -> Option<Input> {
    let client = world.protocol().client_ids().next()?;
    Some(ask(client, &register::FIRST_WRITE))
}

/// The last client reads what the first one wrote.
fn read(world: &World<Store>) -> Option<Input> {
    let client = world.protocol().client_ids().last()?;
    Some(ask(client, &Command::Get { key: Key(0) }))
}

/// Whether the first server of the current view has just crashed.
fn first_crashed(world: &World<Store>, records: &[Record<Store>]) -> bool {
    let first = book(world).and_then(|book| book.view.first());
    crashed(records) && first.is_some_and(|id| is_down(world, id))
}

/// A member of the current view that is neither first nor last.
fn middle(world: &World<Store>) -> Option<NodeId> {
    let members = &book(world)?.view.members;
    (members.len() > 2).then(|| members[1])
}

fn middle_crashed(world: &World<Store>, records: &[Record<Store>]) -> bool {
    let is_chain = world.protocol().server.mode == Mode::Chain;
    is_chain && crashed(records) && middle(world).is_some_and(|id| is_down(world, id))
}

// The options of "when-answered".
const AFTER_FIRST_SERVER: usize = 0;
const AFTER_ALL_SERVERS: usize = 1;

// The first option of "successor". The servers follow.
const NOBODY: usize = 0;

// The options of "gap". They are in the order of `no_or_yes`, so "stuck" shares `somebody_serves`.
const STAYS_DOWN: usize = 0;
const SERVES_AGAIN: usize = 1;

// The options of "returns-as".
const AS_FIRST: usize = 0;
const BEHIND_FIRST: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Store>> {
    vec![
        Question::<Store>::new("when-answered")
            .asked_when(has_unreplicated_write)
            .options(|_| {
                vec![
                    Text::new("when the first server has written it down", "第一台服务器写下之后"),
                    Text::new("not before all servers have written it down", "要等所有服务器都写下"),
                ]
            })
            .answer(answered_when)
            .within(Micros::from_s(5))
            .otherwise(AFTER_ALL_SERVERS),
        Question::<Store>::new("successor")
            .asked_when(|world, records| first_crashed(world, records) && is_confirmed(world) && !may_lose(world))
            .options(|world| {
                let nobody = Text::new("nobody within five seconds", "五秒内没有");
                node_options::<This>(world, nobody, world.protocol().server.replica_ids())
            })
            .answer(successor)
            .within(Micros::from_s(5))
            .otherwise(NOBODY),
        Question::<Store>::new("gap")
            .asked_when(middle_crashed)
            .options(|_| {
                vec![
                    Text::new("no, not until the server is back", "不能，要等它回来"),
                    Text::new("yes, after a moment", "能，过一会儿就恢复"),
                ]
            })
            .answer(somebody_serves)
            .within(Micros::from_s(5))
            .otherwise(STAYS_DOWN),
        Question::<Store>::new("returns-as")
            .asked_when(outsider_restarted)
            .options(|_| {
                vec![
                    Text::new("the first place", "排在第一位"),
                    Text::new("a place behind the server in charge, if any", "即使加入，也排在负责的服务器之后"),
                ]
            })
            .answer(returns_as)
            .within(Micros::from_s(5))
            .otherwise(BEHIND_FIRST),
        // Not asked if the deposed server answers in the same step, which leaves nothing to predict.
        Question::<Store>::new("zombie-write")
            .asked_when(|world, records| deposed_asked(world, records) && deposed_answers(world, records).is_none())
            .options(no_or_yes)
            .answer(deposed_answers)
            .within(Micros::from_s(3))
            .otherwise(NO),
        Question::<Store>::new("survives")
            .asked_when(|world, records| first_crashed(world, records) && is_confirmed(world) && may_lose(world))
            .options(no_or_yes)
            .answer(survives)
            .within(Micros::from_s(5))
            .or_undecided(),
        Question::<Store>::new("stuck")
            .asked_when(|world, records| first_crashed(world, records) && !is_confirmed(world))
            .options(no_or_yes)
            .answer(somebody_serves)
            .within(Micros::from_s(5))
            .otherwise(NO),
    ]
}

/// Resolves to "yes" when a node begins to serve.
fn somebody_serves(_: &World<Store>, records: &[Record<Store>]) -> Option<usize> {
    find_server_note(records, |_, note| matches!(note, Note::Serves(_)).then_some(SERVES_AGAIN))
}

/// Whether the view service knows that all members of the current view hold its log.
fn is_confirmed(world: &World<Store>) -> bool {
    book(world).is_some_and(|book| book.confirmed)
}

/// Whether a first server has written something down that another member still lacks, and has yet to answer.
fn has_unreplicated_write(world: &World<Store>, records: &[Record<Store>]) -> bool {
    let is_first = |id: &NodeId| serving(world).contains(id) && !is_deposed(world, *id);
    let members = book(world).map_or(0, |book| book.view.members.len());
    let appended = |(id, note): (NodeId, &Note)| matches!(note, Note::Appended(_)) && is_first(&id);
    members > 1 && server_notes(records).any(appended) && answered_when(world, records).is_none()
}

/// Whether all members of a view held the record being acknowledged.
fn answered_when(world: &World<Store>, records: &[Record<Store>]) -> Option<usize> {
    find_server_note(records, |id, note| {
        let Note::Answered { index, .. } = note else {
            return None;
        };
        let mut members = disk(world, id)?.seen.members.iter();
        let holds = |id: &NodeId| disk(world, *id).is_some_and(|disk| disk.last() >= *index);
        Some(if members.all(holds) { AFTER_ALL_SERVERS } else { AFTER_FIRST_SERVER })
    })
}

fn successor(world: &World<Store>, records: &[Record<Store>]) -> Option<usize> {
    let serves = find_server_note(records, |id, note| matches!(note, Note::Serves(_)).then_some(id))?;
    node_option_index(world, world.protocol().server.replica_ids(), serves)
}

/// Whether a server outside the view has just restarted, while the first member serves and reaches the view service.
fn outsider_restarted(world: &World<Store>, records: &[Record<Store>]) -> bool {
    let Some(book) = book(world) else { return false };
    let is_outsider = |id| replica(world, id).is_some() && !book.view.members.contains(&id);
    let is_in_charge = |id: NodeId| serving(world) == [id] && can_talk(world, id, world.protocol().server.keeper());
    restarted(world, records)
        && records.iter().any(|record| matches!(record.what, What::Booted { node } if is_outsider(node)))
        && book.view.first().is_some_and(is_in_charge)
}

/// Whether the server that came back is in charge once the view is full again. As the newest member, it is last.
fn returns_as(world: &World<Store>, records: &[Record<Store>]) -> Option<usize> {
    let members = &book(world)?.view.members;
    let is_full = members.len() == usize::from(world.protocol().server.members);
    let confirmed = server_notes(records).any(|(_, note)| matches!(note, Note::Confirmed(_)));
    let last = *members.last()?;
    let is_serving = serving(world).contains(&last);
    (is_full && confirmed).then_some(if is_serving { AS_FIRST } else { BEHIND_FIRST })
}

/// Whether a server takes itself for first in a view that is over.
fn is_deposed(world: &World<Store>, id: NodeId) -> bool {
    let Some(now) = book(world).map(|book| &book.view) else {
        return false;
    };
    let serves = replica(world, id).and_then(|node| node.serves);
    serves.is_some_and(|view| view < now.number) && now.first() != Some(id)
}

fn deposed_asked(world: &World<Store>, records: &[Record<Store>]) -> bool {
    server_notes(records).any(|(id, note)| matches!(note, Note::Appended(_)) && is_deposed(world, id))
}

/// Resolves to "yes" when a deposed server answers a client.
fn deposed_answers(world: &World<Store>, records: &[Record<Store>]) -> Option<usize> {
    find_server_note(records, |id, note| {
        let answers = matches!(note, Note::Answered { .. }) && is_deposed(world, id);
        answers.then_some(YES)
    })
}

/// Whether answered writes may be missing on backups.
fn may_lose(world: &World<Store>) -> bool {
    world.protocol().server.wait != Wait::All
}

/// Resolves to "yes" if the new primary's log is at least as long as that of every crashed server.
fn survives(world: &World<Store>, records: &[Record<Store>]) -> Option<usize> {
    let serves = find_server_note(records, |id, note| matches!(note, Note::Serves(_)).then_some(id))?;
    let length = |id| disk(world, id).map_or(0, |disk| disk.last());
    let mut down = world.protocol().server.replica_ids();
    let longer = down.any(|id| is_down(world, id) && length(id) > length(serves));
    Some(if longer { NO } else { YES })
}
