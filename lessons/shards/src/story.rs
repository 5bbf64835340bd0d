//! Registers the three stories, and holds the requests, acts and pins that they share.

mod moves;
mod remembers;
mod transfer;

use crate::groups::{Database, Record, Step, World, client, disk, leader};
use crate::protocol::{ADMIN, Account, Action, C1, Entry, Group, Message, Note, Op, Request, Shards, Status};
use crate::view::ranges;
use crate::{ShardsLesson as This, causes, outlook, tasks};
use engine::i18n::{Lang, Text};
use engine::sim::{Input, MessageFault, Micros, NodeFault, NodeId};
use kit::scene::Subject;
use kit::session::{Cause, Outlook, Teaching, TrialRequest};
use kit::{ask, find_in_notes, is_down};

type Script = kit::session::story::Script<Shards>;
type Card = kit::session::story::Card<Shards>;
type Seen<'a> = kit::session::Seen<'a, Shards>;

const A1: NodeId = Group::A.first();

const DEPOSIT: Request = Request { account: Account::Max, action: Action::Deposit(5) };
const MOVE: Request = Request { account: Account::Max, action: Action::Move(Group::B) };
const TRANSFER: Request =
    Request { account: Account::Ann, action: Action::Transfer { payee: Account::Zoe, amount: 30 } };

/// How far ahead a question looks.
const HORIZON: Micros = Micros::from_s(5);

impl Teaching for This {
    kit::teaching!([moves, remembers, transfer], tasks);
    const SAFE_TASKS: &'static [&'static str] = &["survive"];

    fn outlook(world: &World, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn further_causes(shards: &Shards, notes: &[&Record]) -> Vec<Cause> {
        causes::further_causes(shards, notes)
    }
    fn trial_request(_: &Shards) -> Option<TrialRequest<Shards>> {
        Some(TrialRequest::new(("request", "请求"), |_| true))
    }
    fn requests(world: &World) -> Vec<(NodeId, Request)> {
        let database = Database::of(world);
        let back = Request { account: Account::Zoe, action: Action::Transfer { payee: Account::Ann, amount: 30 } };
        let reads = Account::ALL.map(|account| Request { account, action: Action::Read });
        let moves =
            Account::ALL.map(|account| Request { account, action: Action::Move(database.holder(account).other()) });
        let of_c1 = [DEPOSIT, TRANSFER, back].into_iter().chain(reads).map(|request| (C1, request));
        of_c1.chain(moves.map(|request| (ADMIN, request))).collect()
    }
}

/// Whether each group has a leader that has committed its no-op.
fn have_leaders(world: &World, _: Step) -> bool {
    Group::ALL.into_iter().all(|group| leader(world, group).is_some_and(|id| disk(world, id).applied > 0))
}

/// Gives an idle client a request, unless it has sent `count` already.
fn ask_until(world: &World, id: NodeId, count: u64, request: Request) -> Option<Input> {
    let is_idle = client(world, id)?.open.is_none();
    (is_idle && disk(world, id).sequence < count).then(|| ask(id, &request))
}

/// Whether a client has the replies to at least `count` requests, and waits for none.
fn has_replies(world: &World, id: NodeId, count: u64) -> bool {
    disk(world, id).sequence >= count && client(world, id).is_some_and(|it| it.open.is_none())
}

fn has_max(world: &World, group: Group, status: Status) -> bool {
    Database::of(world).has(group, Account::Max, status)
}

fn crash_leader(world: &World) -> Option<Input> {
    Some(Input::node(leader(world, Group::A)?, NodeFault::Crash))
}

fn has_lost_a_server(world: &World) -> bool {
    Group::A.servers().any(|id| is_down(world, id))
}

/// Crashes the leader of group A, unless one of its servers is down already.
fn crash_first_leader(world: &World) -> Option<Input> {
    if has_lost_a_server(world) { None } else { crash_leader(world) }
}

/// Drops a message of this kind, if one is on its way.
fn drop_message(world: &World, is_wanted: fn(&Message) -> bool) -> Option<Input> {
    let (id, _) = world.in_flight().iter().find(|(_, flight)| is_wanted(&flight.payload))?;
    Some(Input::Message(*id, MessageFault::Drop))
}

fn is_copy(message: &Message) -> bool {
    matches!(message, Message::Entry(Entry { op: Op::Install(_), .. }))
}

fn is_request(message: &Message) -> bool {
    matches!(message, Message::Entry(Entry { op: Op::Request { .. }, .. }))
}

/// Points at a group's copy of a shard, in the strip.
fn cell(seen: &Seen, group: Group, account: Account) -> Option<Subject> {
    seen.once_card_reached(Subject::Frame(ranges::cell(group, account)))
}

/// Points at a fact of a group's leader.
fn leader_fact(seen: &Seen, group: Group, fact: &'static str) -> Option<Subject> {
    seen.fact(leader(seen.world, group)?, fact)
}

/// Points at the logs of a group's running servers.
fn running_logs(seen: &Seen, group: Group) -> Option<Subject> {
    let running = Vec::from_iter(kit::running(seen.world, group.servers()));
    if running.is_empty() { None } else { seen.facts(&running, "log") }
}

/// What a sentence points at if the reader's own faults have removed its usual subject.
fn group_a(seen: &Seen) -> Option<Subject> {
    seen.nodes(&Vec::from_iter(Group::A.servers()))
}

/// Whether the running servers of a group have logs of the same length.
fn is_level(world: &World, group: Group) -> bool {
    let running = || kit::running(world, group.servers()).map(|id| disk(world, id));
    running().map(|it| it.raft.log.last_index()).min() == running().map(|it| it.raft.log.last_index()).max()
}

/// The options of a question on which group does something. A group's index is its option.
fn groups_or_neither(_: &World) -> Vec<Text> {
    vec![
        Text::new("group A", "A 组"),
        Text::new("group B", "B 组"),
        Text::new("neither, within five seconds", "五秒内都不会"),
    ]
}

const NEITHER: usize = 2;

/// The option for the group that books a deposit in this step.
fn booking_group(_: &World, step: Step) -> Option<usize> {
    find_in_notes(step, |id, note| match note {
        Note::Deposited { .. } => Some(Group::of(id)? as usize),
        _ => None,
    })
}
