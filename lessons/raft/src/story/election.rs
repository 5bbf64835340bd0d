//! A leader is elected, commits a write, crashes and is replaced, and its successor is cut off.
//!
//! The story's cards come first, then its questions, then the playground, which compares random and equal timeouts.
//! Each card has the condition that reaches it, perhaps an `act` that leads there, and one pin for each sentence of
//! its text. Any server may win here, so the pins look up their nodes in the run.

use super::parts::{C1, Pin, READ, S1, answer, client, heal, numbered_on, server, time_out};
use super::{Card, Script, leaders, leads, several_lead};
use crate::RaftLesson as This;
use crate::outlook::Reach;
use crate::protocol::{AppendResult, Message, Note, Raft, Reply};
use crate::setup::LEADER_ROLE;
use crate::view::{has_just_led, soonest, term_of};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeId, Record, What, World};
use kit::register::FIRST_WRITE;
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Picture, Prediction, Seen, SeenMessage};
use kit::{
    Question, ask, count_reachable, crash, crash_role, crashed, everybody_runs, find_in_notes, given, is_awake,
    node_option_index, node_options, noted, restart_somebody, track,
};

type Sent<'a> = SeenMessage<'a, Raft>;

pub const SCRIPT: Script =
    Script::new("raft", track!("Electing a leader", "选举领导者", ["story" = "usual"]), CARDS, questions)
        .fallback_pin(old_leader_or_all)
        .playground(playground);

// The servers stand in a ring. These distances along it choose which of a server's messages carries a pin's number.
const NEIGHBOUR: u16 = 1;
const SECOND_NEIGHBOUR: u16 = 2;

/// For [`leader_appends`]: it does not matter how many servers the leader reaches.
const ANY_REACH: usize = usize::MAX;

const CARDS: &[Card] = &[
    Card::new("boot", everybody_runs).pins(boot_pins),
    Card::new("timeout", election_begins).pins(|seen| {
        let candidate = candidate(seen);
        vec![
            candidate.map(Subject::node),
            fact_of(seen, candidate, "term"),
            all_messages(seen, candidate, SECOND_NEIGHBOUR, &|it| {
                Some(it.from) == candidate && matches!(it.payload, Message::RequestVote(_))
            }),
        ]
    }),
    Card::new("leader", somebody_wins)
        .pins(leader_pins)
        .offer_replay(given!["election_spread_ms" = 0], leader_and_term)
        .compare_outcomes_after(Micros::from_ms(300)),
    Card::new("write", |world, records| leader_appends(world, records, ANY_REACH)).act(first_write).pins(write_pins),
    Card::new("commit", all_know_commit).pins(commit_pins),
    Card::new("crash", leader_crashed).act(crash_role).pins(|seen| {
        let up = running(seen);
        let down: Vec<_> = seen.world.protocol().server_ids().filter(|id| !up.contains(id)).collect();
        vec![seen.nodes(&down), seen.nodes(&up), seen.facts(&up, "timer")]
    }),
    Card::new("reelect", somebody_wins).pins(|seen| {
        let winner = winner_or_candidate(seen);
        vec![seen.messages(|it| is_vote(it, winner)), fact_of(seen, seen.world.player(LEADER_ROLE), "log")]
    }),
    Card::new("rivals", rivals).act(leader_alone).pins(rivals_pins),
    Card::new("heal", |world, _| leaders(world).len() == 1).act(heal).pins(|seen| {
        let old = old_leader(seen);
        let others: Vec<_> = running(seen).into_iter().filter(|id| Some(*id) != old).collect();
        vec![
            old.and_then(|id| seen.links(&[id], &others)),
            fact_of(seen, seen.world.player(LEADER_ROLE), "term"),
            fact_of(seen, old.filter(|id| has_just_led(seen.world, *id)), "deposed"),
        ]
    }),
];

fn boot_pins(seen: &Seen<'_, Raft>) -> Vec<Pin> {
    let first_to_time_out = soonest(seen.world);
    // A pin's number is drawn on its first node, so the servers that have other pins go last.
    let (pinned_already, mut servers): (Vec<_>, Vec<_>) =
        running(seen).into_iter().partition(|id| *id == S1 || Some(*id) == first_to_time_out);
    servers.extend(pinned_already);
    vec![Some(Subject::fact(S1, "log")), seen.nodes(&servers), fact_of(seen, first_to_time_out, "timer")]
}

fn leader_pins(seen: &Seen<'_, Raft>) -> Vec<Pin> {
    let (leader, winner) = (seen.world.player(LEADER_ROLE), winner_or_candidate(seen));
    let has_voted = |id| leader.and_then(|leader| server(seen.world, leader)).is_some_and(|it| it.votes.contains(&id));
    vec![
        all_messages(seen, winner, NEIGHBOUR, &|it| is_vote(it, winner)),
        leader.and_then(|id| seen.node(id)),
        // A heartbeat to a voter would cover its vote.
        one_message(seen, leader, SECOND_NEIGHBOUR, &|it| is_append(it, leader) && !has_voted(it.to)),
    ]
}

fn write_pins(seen: &Seen<'_, Raft>) -> Vec<Pin> {
    let leader = seen.world.player(LEADER_ROLE);
    let is_waiting = |id: &NodeId| client(seen.world, *id).is_some_and(|it| it.waiting.is_some());
    let writer = seen.world.protocol().client_ids().find(is_waiting);
    vec![
        writer.map(|id| Subject::fact(id, "wish")),
        fact_of(seen, leader, "log"),
        all_messages(seen, leader, SECOND_NEIGHBOUR, &|it| is_append(it, leader)),
    ]
}

fn commit_pins(seen: &Seen<'_, Raft>) -> Vec<Pin> {
    let leader = seen.world.player(LEADER_ROLE);
    let followers = running(seen).into_iter().filter(|id| Some(*id) != leader).collect();
    let has_follower_stored = seen.message(is_stored).is_some();
    let has_committed = seen.noted(|note| matches!(note, Note::Committed { .. })).is_some();
    vec![
        has_follower_stored.then_some(Subject::Facts(followers, "log")),
        leader.filter(|_| has_committed).map(|id| Subject::fact(id, "copies")),
        answer(seen),
    ]
}

fn rivals_pins(seen: &Seen<'_, Raft>) -> Vec<Pin> {
    let (leader, old) = (seen.world.player(LEADER_ROLE), old_leader(seen));
    let voters = running(seen).into_iter().filter(|id| ![leader, old].contains(&Some(*id)));
    // Until a rival is elected, the isolated server is still the newest leader.
    let isolated_leader = old.or(leader);
    let has_lost_message = seen.message(|it| it.lost && Some(it.from) == isolated_leader).is_some();
    vec![
        isolated_leader.filter(|_| has_lost_message).map(Subject::node),
        seen.once_card_reached(Subject::Nodes(leader.into_iter().chain(voters).collect())),
        fact_of(seen, leader, "reach"),
    ]
}

/// The fallback pin, for a card that the learner's own faults have triggered in an unplanned way.
fn old_leader_or_all(seen: &Seen<'_, Raft>) -> Pin {
    seen.nodes(&old_leader(seen).map_or_else(|| running(seen), |id| vec![id]))
}

fn running(seen: &Seen<'_, Raft>) -> Vec<NodeId> {
    seen.world.protocol().server_ids().filter(|id| seen.world.node(*id).is_some()).collect()
}

fn fact_of(seen: &Seen<'_, Raft>, id: Option<NodeId>, name: &'static str) -> Pin {
    seen.fact(id?, name)
}

fn old_leader(seen: &Seen<'_, Raft>) -> Option<NodeId> {
    let (world, leader) = (seen.world, seen.world.player(LEADER_ROLE));
    let old = leaders(world).into_iter().filter(|id| Some(*id) != leader).min_by_key(|id| term_of(world, *id));
    // With CheckQuorum, it may have stepped down by itself.
    old.or(seen.noted(|note| matches!(note, Note::SteppedDown { .. })))
}

fn candidate(seen: &Seen<'_, Raft>) -> Option<NodeId> {
    seen.noted(|note| matches!(note, Note::BecameCandidate { .. }))
}

fn winner_or_candidate(seen: &Seen<'_, Raft>) -> Option<NodeId> {
    seen.noted(|note| matches!(note, Note::BecameLeader { .. })).or(candidate(seen))
}

/// One matching message: if possible, one to or from the server that is `ring_offset` positions after `from`.
fn one_message(
    seen: &Seen<'_, Raft>,
    from: Option<NodeId>,
    ring_offset: u16,
    is_wanted: &dyn Fn(&Sent<'_>) -> bool,
) -> Pin {
    let peer = NodeId((from?.0 + ring_offset) % seen.world.protocol().servers);
    seen.message(|it| is_wanted(it) && [it.from, it.to].contains(&peer)).or_else(|| seen.message(is_wanted))
}

/// All matching messages. The pin's number is drawn on the message that [`one_message`] chooses.
fn all_messages(
    seen: &Seen<'_, Raft>,
    from: Option<NodeId>,
    ring_offset: u16,
    is_wanted: &dyn Fn(&Sent<'_>) -> bool,
) -> Pin {
    numbered_on(one_message(seen, from, ring_offset, is_wanted), seen.messages(is_wanted))
}

fn is_vote(it: &Sent<'_>, winner: Option<NodeId>) -> bool {
    Some(it.to) == winner && it.arrived && matches!(it.payload, Message::RequestVoteReply(reply) if reply.vote_granted)
}

fn is_append(it: &Sent<'_>, leader: Option<NodeId>) -> bool {
    Some(it.from) == leader && matches!(it.payload, Message::AppendEntries(_))
}

fn is_stored(it: &Sent<'_>) -> bool {
    match it.payload {
        Message::AppendEntriesReply(reply) => {
            it.arrived && matches!(reply.result, AppendResult::Success { match_index: 1.. })
        }
        _ => false,
    }
}

fn leader_and_term(world: &World<Raft>, lang: Lang) -> String {
    let terms = world.protocol().server_ids().map(|id| term_of(world, id));
    let term = terms.max().unwrap_or(0);
    match world.player(LEADER_ROLE).map(|id| This::name(world, id)) {
        Some(name) => say!(lang, "{name} leads in term {term}", "{name} 在任期 {term} 当选"),
        None => say!(lang, "term {term}, and still no leader", "已到任期 {term}，仍无领导者"),
    }
}

/// Whether a server can exchange messages with fewer than `than` servers.
fn reaches_fewer(world: &World<Raft>, id: NodeId, than: usize) -> bool {
    count_reachable(world, id, world.protocol().server_ids()) < than
}

fn election_begins(_: &World<Raft>, records: &[Record<Raft>]) -> bool {
    noted(records, |_, note| matches!(note, Note::BecameCandidate { .. }))
}

fn somebody_wins(_: &World<Raft>, records: &[Record<Raft>]) -> bool {
    noted(records, |_, note| matches!(note, Note::BecameLeader { .. }))
}

fn leader_crashed(world: &World<Raft>, records: &[Record<Raft>]) -> bool {
    crashed(records) && world.player(LEADER_ROLE).is_none()
}

/// The index of the first entry that a client asked for.
fn first_client_entry(world: &World<Raft>, id: NodeId) -> Option<u64> {
    let mut entries = world.slot(id)?.disk.log.numbered();
    let asked = entries.find(|(_, entry)| !entry.is_no_op());
    asked.map(|(index, _)| index)
}

/// Whether a leader appends a client's command while it can reach fewer than `reach_below` servers.
fn leader_appends(world: &World<Raft>, records: &[Record<Raft>], reach_below: usize) -> bool {
    noted(records, |id, note| {
        matches!(note, Note::Appended { .. })
            && leads(world, id)
            && first_client_entry(world, id).is_some()
            && reaches_fewer(world, id, reach_below)
    })
}

/// Whether there is a leader, and every server it can reach knows that a client's entry is committed.
fn all_know_commit(world: &World<Raft>, _: &[Record<Raft>]) -> bool {
    let Some(leader) = world.player(LEADER_ROLE) else {
        return false;
    };
    let Some(asked) = first_client_entry(world, leader) else {
        return false;
    };
    let reached = |id: &NodeId| count_reachable(world, leader, [*id].into_iter()) > 0;
    let knows = |id| server(world, id).is_some_and(|it| it.commit_index >= asked);
    let mut servers = world.protocol().server_ids().filter(reached);
    servers.all(knows)
}

/// Whether a second server leads. With CheckQuorum the first may have stepped down by then.
fn rivals(world: &World<Raft>, records: &[Record<Raft>]) -> bool {
    several_lead(world) || somebody_wins(world, records)
}

/// The leader on one side of the network, and all other servers on the other, once all of them run.
fn leader_alone(world: &World<Raft>) -> Option<Input> {
    if let Some(restart) = restart_somebody::<This>(world) {
        return Some(restart);
    }
    isolate(world, world.player(LEADER_ROLE)?)
}

fn isolate(world: &World<Raft>, leader: NodeId) -> Option<Input> {
    let others = world.protocol().server_ids().filter(|id| *id != leader);
    Some(Input::Partition(vec![vec![leader], others.collect()]))
}

fn first_write(world: &World<Raft>) -> Option<Input> {
    let client = world.protocol().client_ids().next()?;
    Some(ask(client, &FIRST_WRITE))
}

/// The first option of `server_options`. The running servers follow.
const NOBODY_WINS: usize = 0;
// The options of "minority-write".
const DOES_NOT_COMMIT: usize = 0;
const COMMITS: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Raft>> {
    let within = Micros::from_s(5);
    vec![
        Question::<Raft>::new("first-leader")
            .asked_when(election_begins)
            .options(|world| server_options(world, Text::new("nobody in this term", "这一任期无人当选")))
            .answer(|world, records| {
                let next_term = |_, note: &Note| matches!(note, Note::BecameCandidate { term } if *term > 1);
                winner(world, records).or_else(|| noted(records, next_term).then_some(NOBODY_WINS))
            })
            .within(within)
            .otherwise(NOBODY_WINS),
        Question::<Raft>::new("successor")
            .asked_when(leader_crashed)
            .options(|world| server_options(world, Text::new("nobody within five seconds", "五秒内无人当选")))
            .answer(winner)
            .within(within)
            .otherwise(NOBODY_WINS),
        Question::<Raft>::new("minority-write")
            .asked_when(|world, records| leader_appends(world, records, world.protocol().majority()))
            .options(|_| {
                vec![
                    Text::new("no, not while it is cut off", "不会，只要它仍被隔离"),
                    Text::new("yes, it commits the entry", "会，它会提交这个条目"),
                ]
            })
            .answer(|world, records| {
                let cut_off = |id, note: &Note| {
                    matches!(note, Note::Committed { .. }) && reaches_fewer(world, id, world.protocol().majority())
                };
                noted(records, cut_off).then_some(COMMITS)
            })
            .within(within)
            .otherwise(DOES_NOT_COMMIT),
    ]
}

/// The option for the server that has just become leader.
fn winner(world: &World<Raft>, records: &[Record<Raft>]) -> Option<usize> {
    let won = find_in_notes(records, |id, note| matches!(note, Note::BecameLeader { .. }).then_some(id))?;
    node_option_index(world, world.protocol().server_ids(), won)
}

/// The options of [`winner`].
fn server_options(world: &World<Raft>, nobody: Text) -> Vec<Text> {
    node_options::<This>(world, nobody, world.protocol().server_ids())
}

/// Random delays would break the tie that equal timeouts cause.
const EQUAL_DELAYS: LinkChange = LinkChange::Latency(Latency::Fixed(Micros::from_ms(12)));

fn playground() -> Playground<Raft> {
    let timeouts = Safeguard::new(
        (Text::new("Random timeouts", "超时随机"), &[]),
        (Text::new("Equal timeouts", "超时相同"), given!["election_spread_ms" = 0]),
    );
    let scene = Text::new(
        "S1 leads, and all servers store x = 1. A server that hears no leader for too long times out and asks for votes.",
        "S1 是领导者，各服务器都存有 x = 1。服务器到超时还收不到领导者的消息，就会请求投票。",
    );
    let start = [
        WaitMs(1),
        Do(|_| Some(Input::Link(LinkTo::All, EQUAL_DELAYS))),
        // Equal timeouts would not even elect a first leader.
        Do(|_| time_out(S1)),
        WaitMs(50),
        Do(|_| Some(ask(C1, &FIRST_WRITE))),
        WaitMs(89),
    ];
    let crash_leader = Do(|world: &World<Raft>| crash(world, world.player(LEADER_ROLE)?));
    let read = Do(|_| Some(ask(C1, &READ)));
    // The client waits 500 ms for the old leader before it asks another server.
    Playground::new(timeouts, Micros::from_ms(600), outcome, explain)
        .start(scene, &start)
        .suggest(Text::new("Crash the leader", "让领导者崩溃"), &[crash_leader, WaitMs(300)])
        .suggest(Text::new("Read x", "读取 x"), &[read, WaitMs(600)])
        .offer(Text::new("Cut off the leader", "隔离领导者"), &[Do(cut_off), WaitMs(600)])
}

/// The leader, if it can commit.
fn able_leader(world: &World<Raft>) -> Option<NodeId> {
    let is_able = |id: &NodeId| is_awake(world, *id) && Reach::of(world, *id).is_majority();
    world.player(LEADER_ROLE).filter(is_able)
}

fn cut_off(world: &World<Raft>) -> Option<Input> {
    isolate(world, able_leader(world)?)
}

/// Who leads now, and how the client's last request has fared since that election.
fn outcome(played: &Played<Raft>, lang: Lang) -> Outcome {
    let mut notes = played.notes();
    let won = notes.rfind(|(.., note)| matches!(note, Note::BecameLeader { .. }));
    let leader = able_leader(played.world);
    let who = match (leader, won) {
        (Some(id), Some((_, winner, _))) if id == winner && leads(played.start, id) => {
            say!(lang, "S{id} is elected again", "S{id} 再次当选")
        }
        (Some(id), Some((_, winner, _))) if id == winner => {
            say!(lang, "S{id} takes over", "S{id} 接任")
        }
        (Some(id), _) => say!(lang, "S{id} still leads", "S{id} 仍是领导者"),
        (None, Some(_)) => say!(lang, "no working leader", "没有能工作的领导者"),
        (None, None) => say!(lang, "nobody takes over", "无人接任"),
    };
    let client = client(played.world, C1);
    let last = played.replies().next_back();
    let has_given_up = last.is_some_and(|(.., reply)| reply.is_none());
    let last = last.filter(|(record, ..)| won.is_none_or(|(won, ..)| won.id < record.id));
    let (is_served, words) = match last.and_then(|(.., reply)| reply) {
        _ if has_given_up || client.is_some_and(|client| client.waiting.is_some()) => {
            (false, say!(lang, "{who}; C1 has no answer", "{who}，C1 没有得到答复"))
        }
        Some(Reply::Value(Some(value))) if leader.is_some() => {
            (true, say!(lang, "{who}; C1 reads {value}", "{who}，C1 读到 {value}"))
        }
        _ => (true, who),
    };
    match leader {
        Some(_) if !is_served => Outcome::neutral(words),
        _ => Outcome::new(leader.is_some(), words),
    }
}

/// The most sentences that an explanation has.
const SENTENCES_MAX: usize = 3;

/// Tells what followed the last fault.
fn explain(played: &Played<Raft>, lang: Lang) -> Vec<Sentence> {
    let (mut all, raft) = (played.records.iter(), played.world.protocol());
    let fault = all.rposition(|record| record.crashed().is_some() || isolated(record).is_some());
    let records = &played.records[fault.unwrap_or(0)..];
    let mut sentences = explain_election(raft, records, lang);
    sentences.extend(explain_read(played.world, records, fault.is_some(), lang));
    if let Some(&record) = records.first().filter(|_| sentences.len() < SENTENCES_MAX)
        && let Some(id) = isolated(record)
    {
        let words = say!(
            lang,
            "S{id} still thinks it leads, but without a majority it can confirm no write.",
            "S{id} 仍自认为是领导者，但联系不到多数派，无法确认任何写入。"
        );
        sentences.insert(0, Sentence::new(record, id, words));
    }
    sentences
}

/// The server that this record isolates, if it is a partition made by [`cut_off`].
fn isolated(record: &Record<Raft>) -> Option<NodeId> {
    let What::Input { input, .. } = &record.what else {
        return None;
    };
    match &**input {
        Input::Partition(sides) => sides.first()?.first().copied(),
        _ => None,
    }
}

/// Sentences on how an election began and ended: the last one that was won, or else the first one.
fn explain_election(raft: &Raft, records: &[&Record<Raft>], lang: Lang) -> Vec<Sentence> {
    let (mut candidates, mut won) = (Vec::new(), None);
    for &record in records {
        if let What::Noted { node, note } = &record.what {
            match note {
                Note::BecameCandidate { term } => candidates.push((record, *node, *term)),
                Note::BecameLeader { term } => won = Some((record, *node, *term)),
                _ => {}
            }
        }
    }
    candidates.retain(|(.., its_term)| won.is_none_or(|(.., term)| *its_term == term));
    let Some(&(first, id, term)) = candidates.first() else {
        return Vec::new();
    };
    let tied = candidates.iter().filter(|(record, ..)| record.at == first.at).count();
    let words = match tied {
        1 => say!(
            lang,
            "S{id} hears no leader and times out first, so it asks the others for votes.",
            "S{id} 收不到领导者的消息，最先超时，于是请求其他服务器投票。"
        ),
        _ => say!(
            lang,
            "{tied} servers time out at the same moment, and each gives its one vote to itself.",
            "{tied} 台服务器同时超时，都把唯一的一票投给了自己。"
        ),
    };
    let mut sentences = vec![Sentence::new(first, id, words)];
    let (majority, all) = (raft.majority(), raft.servers);
    if let Some((record, id, _)) = won {
        let words = say!(
            lang,
            "S{id} becomes leader as soon as it has a majority: {majority} of {all} votes.",
            "S{id} 得到 {all} 票中的 {majority} 票，已过半数，成为领导者。"
        );
        sentences.push(Sentence::new(record, id, words));
    } else if let Some(&(record, id, _)) = candidates.iter().find(|(.., its_term)| *its_term > term) {
        let words = match tied {
            1 => say!(lang, "Nobody gets a majority, so S{id} tries again.", "无人得票过半，S{id} 重新发起选举。"),
            _ => say!(
                lang,
                "Nobody gets the {majority} of {all} votes needed. They time out together again, and the tie repeats.",
                "当选需要 {all} 票中的 {majority} 票，无人达到。它们又同时超时，选票再次被瓜分。"
            ),
        };
        sentences.push(Sentence::new(record, id, words));
    }
    sentences
}

/// A sentence on how far C1's read has come.
fn explain_read(world: &World<Raft>, records: &[&Record<Raft>], is_after_fault: bool, lang: Lang) -> Option<Sentence> {
    let leader = able_leader(world);
    records.iter().rev().find_map(|&record| {
        let words = match (&record.what, leader) {
            (What::Replied { reply, .. }, Some(id)) => match (*reply)? {
                Reply::Value(Some(value)) if is_after_fault => say!(
                    lang,
                    "C1 finds S{id} and reads x = {value}. The write survived, because a majority had stored it.",
                    "C1 找到 S{id}，读到 x = {value}。这次写入早已存到多数派上，所以没有丢失。"
                ),
                Reply::Value(Some(value)) => {
                    say!(lang, "C1 reads x = {value} from the leader, S{id}.", "C1 从领导者 S{id} 读到 x = {value}。")
                }
                _ => return None,
            },
            (What::Invoked { .. }, None) => say!(
                lang,
                "C1 cannot read x: only a leader with a majority may answer.",
                "C1 读不到 x：只有得到多数派支持的领导者才能答复。"
            ),
            (What::Sent { to, payload, .. }, Some(_))
                if matches!(**payload, Message::ClientRequest { .. })
                    && !(is_awake(world, *to) && Reach::of(world, *to).is_majority()) =>
            {
                say!(
                    lang,
                    "C1 asks a former leader, S{to}, and waits before it tries another server.",
                    "C1 询问的是原领导者 S{to}，要等待一段时间才会改问其他服务器。"
                )
            }
            _ => return None,
        };
        Some(Sentence::new(record, C1, words))
    })
}
