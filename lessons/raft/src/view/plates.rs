//! The layout of the stage, and the facts on the plates of Raft's servers and clients. A plate has room for only its
//! first two or three facts, so their order depends on what matters in the server's situation.
//!
//! A server shows its log, its term and then the facts of its role; an empty log goes after those. A leader also shows
//! its *reach*, the number of members that it can talk with, which moves up when it is in trouble.
//!
//! A `Spot`'s `x` and `y` are fractions of the stage, from its top left corner. A range spreads the nodes along it.

use super::{server_rows, strip};
use crate::outlook::Reach;
use crate::protocol::{Change, Command, Message, Raft, Role, Server, Term, Timer};
use crate::setup::LEADER_ROLE;
use crate::story::{leaders, leads, several_lead};
use crate::words::{term_chip, term_tint};
use crate::{RaftLesson, asked};
use engine::i18n::{Lang, say};
use engine::protocols::client::Waiting;
use engine::sim::{NodeId, Slot, World};
use kit::scene::{Dot, Fact, Form, Piece, SceneSet, Spot, TimerArc, Tint, Zone};
use kit::session::{NodeFacts, Picture};
use kit::{NOBODY, count_reachable, joined, register, timer_arc};

/// Servers in a ring, whose middle is left to the messages. Clients stand where the ring leaves room.
pub fn zones(servers: u16, clients: u16) -> Vec<Zone> {
    let ids = |from, to| (from..to).map(NodeId);
    if servers > 5 {
        return vec![
            Zone::of(Form::Ring, ids(0, servers))
                .on_laptop(Spot::on_stage().x(0.17..=1.0).y(0.0..=1.0).box_width_px(170.0).box_rows(2))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0..=0.78).box_width_px(88.0).box_rows(1)),
            Zone::of(Form::Line, ids(servers, servers + clients))
                .on_laptop(Spot::on_stage().x(0.0).y(0.0..=1.0).box_width_px(116.0).box_rows(1))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(1.0).box_width_px(110.0)),
        ];
    }
    let laptop = Spot::on_stage().box_width_px(200.0).box_rows(3);
    let phone = Spot::on_stage().box_width_px(122.0).box_rows(2);
    // S2 and S5 stand lower if further clients take the top corners.
    let side_y = if clients > 1 { 0.41 } else { 0.33 };
    let mut zones = match servers {
        // A pentagon, clockwise: S1 at the top, S2 and S3 down the right, S4 and S5 up the left.
        5 => vec![
            Zone::of(Form::Line, ids(0, 1)).on_laptop(laptop.x(0.5).y(0.0)).on_phone(phone.x(0.5).y(0.0)),
            Zone::of(Form::Line, ids(1, 3))
                .on_laptop(laptop.x(1.0..=0.83).y(side_y..=1.0))
                .on_phone(phone.x(1.0).y(0.46..=1.0)),
            Zone::of(Form::Line, ids(3, 5))
                .on_laptop(laptop.x(0.17..=0.0).y(1.0..=side_y))
                .on_phone(phone.x(0.0).y(1.0..=0.46)),
        ],
        _ => vec![
            Zone::of(Form::Ring, ids(0, servers))
                .on_laptop(laptop.x(0.05..=0.95).y(0.0..=1.0))
                .on_phone(phone.x(0.0..=1.0).y(0.0..=1.0)),
        ],
    };
    let client = Spot::on_stage().box_rows(1);
    let client_spots = [client.x(0.5).y(1.0), client.x(0.0).y(0.0), client.x(1.0).y(0.0)];
    for (id, spot) in ids(servers, servers + clients).zip(client_spots) {
        zones.push(
            Zone::of(Form::Line, [id]).on_laptop(spot.box_width_px(130.0)).on_phone(spot.box_width_px(84.0)).aside(),
        );
    }
    zones
}

pub fn facts(world: &World<Raft>, id: NodeId, lang: Lang, node: &mut NodeFacts) {
    let Some(slot) = world.slot(id) else { return };
    if world.protocol().is_server(id) {
        return server_facts(world, (id, slot), lang, node);
    }
    let client = slot.node.as_ref().and_then(|node| node.client());
    if let Some(client) = client {
        // A change of members is a write too, whose value means nothing to the reader.
        let (label, piece) = match (client.waiting, client.seen.filter(|_| !world.protocol().membership)) {
            (Some(Waiting { command: Command::Get { key }, .. }), _) => {
                (lang.pick("reads", "读取"), Piece::Chip(key.to_string(), Tint::NEUTRAL))
            }
            (Some(it), _) => (lang.pick("asks", "请求"), Piece::Chip(asked::short(it.command, lang), Tint::NEUTRAL)),
            (None, Some(value)) => (lang.pick("value", "值"), Piece::Words(value.to_string())),
            (None, None) => (lang.pick("asks", "请求"), Piece::Words(NOBODY.to_owned())),
        };
        node.show(Fact::new("wish", label, vec![piece]));
    }
    node.timer(timer_arc(slot, &Timer::ClientRetry)).inspect(|| {
        let name = |id| RaftLesson::name(world, id);
        let mut rows = register::client_rows(slot.disk.sequence, client, name, lang);
        for row in &mut rows {
            row.value = asked::reworded(&row.value, client);
        }
        rows
    });
}

fn server_facts(world: &World<Raft>, (id, slot): (NodeId, &Slot<Raft>), lang: Lang, node: &mut NodeFacts) {
    let server = slot.node.as_ref().and_then(|node| node.server());
    let term = server.map_or(slot.disk.current_term, |server| server.current_term);
    let (words, tint) = term_chip(term, lang);
    let chip = Piece::Chip(words, tint);
    let mut facts = vec![Fact::new("term", "", vec![chip])];
    facts[0].durable = term == slot.disk.current_term;
    let mut roles = Vec::new();
    if let Some(server) = server {
        facts.extend(running_facts(world, (id, slot), server, lang));
        let (role, timer) = match server.role {
            Role::Follower => (lang.pick("follower", "跟随者"), Timer::Election),
            Role::PreCandidate => (lang.pick("pre-candidate", "预候选人"), Timer::Election),
            Role::Candidate => (lang.pick("candidate", "候选人"), Timer::Election),
            Role::Leader => (lang.pick("leader", "领导者"), Timer::Heartbeat),
        };
        roles.push(role);
        node.tint(tint).timer(timer_arc(slot, &timer));
    }
    if !world.protocol().members(&slot.disk.log).contains(&id) {
        // A phone has no room for both "follower" and "not a member".
        if server.is_none_or(|server| server.role == Role::Follower) {
            roles.clear();
        }
        roles.push(lang.pick("not a member", "非成员"));
    }
    let (cells, hidden_cells) = strip(&slot.disk, server.map_or(0, |server| server.commit_index), lang);
    // The log comes first, unless it is empty.
    let (position, log) = match cells.is_empty() {
        true => (facts.len(), Piece::Words(say!(lang, "empty", "空"))),
        false => (0, Piece::Cells(cells, hidden_cells)),
    };
    let log = Fact::new("log", lang.pick("log", "日志"), vec![log]);
    facts.insert(position, log.on_disk());
    if leads(world, id) {
        insert_reach(&mut facts, world, id, lang);
        let raft = world.protocol();
        facts.extend(raft.membership.then(|| members_fact(raft, slot, lang)));
        node.crowned(true);
    }
    // These come last, beyond the rows of a plate, so they appear only when a story card points at them.
    if let Some(leader) = server.filter(|it| it.role == Role::Leader) {
        facts.extend(leader_facts(world.protocol(), (id, slot), leader, lang));
    } else if server.is_some() && world.protocol().pre_vote && term == 0 {
        facts.push(Fact::words("pre-vote", lang.pick("pre-vote", "预投票"), lang.pick("on", "开启")));
    }
    for fact in facts {
        node.show(fact);
    }
    node.role(roles.join(lang.pick(", ", "，")));
    node.inspect(|| server_rows(world, &slot.disk, server, lang));
}

/// Inserts a leader's reach: last if it reaches everybody, else first if it lacks a majority or has a rival, and
/// otherwise just after the facts that a phone shows.
fn insert_reach(facts: &mut Vec<Fact>, world: &World<Raft>, leader: NodeId, lang: Lang) {
    const FACTS_ON_PHONE: usize = 2;
    let reach = Reach::of(world, leader);
    let Reach { reached, all } = reach;
    let words = say!(lang, "{reached} of {all}", "{reached}/{all} 台");
    let count = if reach.is_majority() { Piece::Words(words) } else { Piece::Bad(words) };
    let is_in_trouble = !reach.is_majority() || several_lead(world);
    let position = if reached == all {
        facts.len()
    } else if is_in_trouble {
        0
    } else {
        FACTS_ON_PHONE
    };
    // With the reach in front, or with changes of members, the term goes before the log so that it stays visible.
    let is_short_of_rows = position == 0 || world.protocol().membership;
    if is_short_of_rows && facts[0].id == "log" {
        facts.swap(0, 1);
    }
    facts.insert(position, Fact::new("reach", lang.pick("can reach", "可联系"), vec![count]));
}

/// What a leader keeps track of: copies of its last entry, replies to its last round, and reads.
fn leader_facts(raft: &Raft, (id, slot): (NodeId, &Slot<Raft>), leader: &Server, lang: Lang) -> Vec<Fact> {
    let (log, rounds) = (&slot.disk.log, &leader.rounds);
    let members = raft.members(log);
    let own = usize::from(members.contains(&id));
    let followers_reaching = |progress: &[u64], least: u64| {
        members.iter().filter(|other| **other != id && progress.get(other.index()) >= Some(&least)).count()
    };
    let share = |some: usize, all: usize| say!(lang, "{some} of {all}", "{some}/{all} 台");
    let mut facts = Vec::new();
    if log.last_index() > 0 {
        let copies = share(own + followers_reaching(&leader.match_index, log.last_index()), members.len());
        facts.push(Fact::words("copies", lang.pick("copies", "副本"), copies));
    }
    if rounds.last > 0 {
        let replies = share(followers_reaching(&rounds.answered, rounds.last), members.len() - own);
        facts.push(Fact::words("replies", lang.pick("replies", "答复"), replies));
    }
    if !rounds.waiting.is_empty() {
        facts.push(Fact::words("read", "", lang.pick("a read waits", "读请求在等待")));
    }
    facts
}

/// The members that a leader counts.
fn members_fact(raft: &Raft, slot: &Slot<Raft>, lang: Lang) -> Fact {
    let members = raft.members(&slot.disk.log);
    let numbers = match members.len() == usize::from(raft.servers) {
        true => format!("1–{}", raft.servers),
        false => joined(members.iter().map(|id| (id.0 + 1).to_string()), ","),
    };
    Fact::words("members", lang.pick("members", "成员"), numbers)
}

/// A majority of the old members and one of the new members, with as few servers in common as possible. It is `None`
/// unless the leader's last entry removes a member.
pub fn majorities(world: &World<Raft>, lang: Lang) -> Option<Vec<SceneSet>> {
    let (raft, log) = (world.protocol(), &world.slot(world.player(LEADER_ROLE)?)?.disk.log);
    let change = Change::of(log.get(log.last_index())?.command)?;
    if !raft.membership || change.joins {
        return None;
    }
    let (mut old, mut new) = (raft.members_at(log, log.last_index() - 1), raft.members(log));
    // The old majority is the first servers. The new one takes all the others, and fills up from the end of the old.
    old.truncate(old.len() / 2 + 1);
    let (in_old_majority, mut picked): (Vec<_>, Vec<_>) = new.iter().partition(|id| old.contains(id));
    picked.extend(in_old_majority.into_iter().rev());
    picked.truncate(new.len() / 2 + 1);
    new.retain(|id| picked.contains(id));
    let set = |nodes: Vec<NodeId>, tint, which| {
        let names = joined(nodes.iter().map(|id| RaftLesson::name(world, *id)), " ");
        SceneSet { label: format!("{which}{names}"), nodes, tint }
    };
    Some(vec![
        set(old, Tint(2), lang.pick("old majority: ", "旧的多数派：")),
        set(new, Tint(7), lang.pick("new majority: ", "新的多数派：")),
    ])
}

/// What a running server has to say besides its term and its log.
fn running_facts(world: &World<Raft>, (id, slot): (NodeId, &Slot<Raft>), server: &Server, lang: Lang) -> Vec<Fact> {
    let (raft, log) = (world.protocol(), &slot.disk.log);
    let (is_leader, is_follower) = (server.role == Role::Leader, server.role == Role::Follower);
    let mut facts = Vec::new();
    // The election timer gets a row only without a reachable leader, when it matters whose runs out first.
    let is_reachable = |leader: &NodeId| count_reachable(world, id, [*leader].into_iter()) == 1;
    if is_follower && !leaders(world).iter().any(is_reachable) {
        // A full bar is the longest timeout, so that the servers' bars can be compared.
        let on_one_scale = |timer: TimerArc| TimerArc { armed_at: timer.fire_at - raft.election_timeout_max, ..timer };
        let timer = timer_arc(slot, &Timer::Election).map(on_one_scale).map(Piece::Timer);
        let label = lang.pick("timer", "计时");
        facts.extend(timer.map(|timer| Fact::new("timer", label, vec![timer])));
    }
    if is_follower && has_just_led(world, id) {
        let deposed = lang.pick("leader no more", "不再是领导者");
        facts.push(Fact::words("deposed", "", deposed));
    }
    let last = log.last_index();
    if last > 0 && (is_leader || is_follower) && server.commit_index >= last {
        let words = say!(lang, "log committed", "日志已提交");
        // Green would say that all is well with a leader that can commit nothing more.
        let is_stuck = is_leader && !Reach::of(world, id).is_majority();
        let piece = if is_stuck { Piece::Words } else { Piece::Good };
        facts.push(Fact::new("commit", "", vec![piece(words)]));
    } else if is_leader && log.last_term() == server.current_term {
        // An entry of an earlier term might be committed without this leader's knowledge, but not one of its own.
        let not_yet = lang.pick("not committed", "尚未提交");
        facts.push(Fact::words("commit", "", not_yet));
    }
    let members = raft.members(log);
    if !is_follower {
        let dot =
            |of: &NodeId| Dot { of: *of, tint: term_tint(server.current_term), filled: server.votes.contains(of) };
        let dots: Vec<Dot> = members.iter().map(dot).collect();
        let got = dots.iter().filter(|dot| dot.filled).count();
        let count = Piece::Words(format!("{got}/{}", dots.len()));
        let label = lang.pick("votes", "得票");
        facts.push(Fact::new("votes", label, vec![count, Piece::Dots(dots)]));
    }
    let name = |id| RaftLesson::name(world, id);
    if let Some(leader) = server.leader.filter(|_| !is_leader) {
        let label = lang.pick("follows", "跟随");
        facts.push(Fact::words("leader", label, name(leader)));
    }
    if let Some(voted) = server.voted_for.filter(|_| is_follower) {
        let mut vote = Fact::words("vote", lang.pick("voted for", "投票给"), name(voted));
        vote.durable = slot.disk.voted_for == Some(voted);
        facts.push(vote);
    }
    facts
}

/// The term that a server has on disk.
pub fn term_of(world: &World<Raft>, id: NodeId) -> Term {
    world.slot(id).map_or(0, |slot| slot.disk.current_term)
}

/// Whether a server led a moment ago, judging by its AppendEntries, or replies to them, that are still in flight.
pub fn has_just_led(world: &World<Raft>, id: NodeId) -> bool {
    let mut flights = world.in_flight().values();
    flights.any(|flight| match *flight.payload {
        Message::AppendEntries(_) => flight.from == id,
        Message::AppendEntriesReply(_) => flight.to == id,
        _ => false,
    })
}

/// The server whose election timer runs out first.
pub fn soonest(world: &World<Raft>) -> Option<NodeId> {
    let due = |id| Some((timer_arc(world.slot(id)?, &Timer::Election)?.fire_at, id));
    let first = world.protocol().server_ids().filter_map(due).min();
    first.map(|(_, id)| id)
}
