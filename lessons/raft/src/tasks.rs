//! The tasks on Raft: provoke elections, rival leaders and stalls in the correct protocol, break a property in each
//! broken variant, and build the rules for voting, committing and appending.

pub mod mistakes;

pub use mistakes::refutations;

use crate::RaftLesson as This;
use crate::protocol::{Index, Note, Raft, Reply, Term};
use crate::setup::LEADER_ROLE;
use crate::story::{leads, log, several_lead};
use engine::checks::Monitor;
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId, Power, Record, What, World};
use kit::session::{Picture, Task};
use kit::{Memory, checklist, noted, notes, task};

type Step<'a> = &'a [Record<Raft>];

const MINUTE: Micros = Micros::from_s(60);
/// This many successive leaders cannot be explained by a split vote or a lost message.
const LEADERS_MANY: u32 = 8;

/// The tasks; their words are in the prose under `task.<id>`.
#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Raft>> {
    vec![
        task!("two-terms", settings: ["variant" = "none"], |world, _, it: Elections| {
            milestone it.recent_term(world).is_some() => ("a leader is elected", "选出一个领导者");
            it.has_two_terms => ("within a minute of that, an election is won in another term", "此后一分钟内，另一个任期的选举成功");
        }),
        task!("two-leaders", settings: ["variant" = "none"], |world, step| {
            several_lead(world) => ("two servers believe that they lead", "两台服务器都自认为是领导者");
            is_answered(step, Reply::Written) => ("a write is confirmed while both do", "在此期间，一次写入得到确认");
        }),
        task!("lost-entry", settings: ["variant" = "none"], |world, _, it: OwnEntries| {
            milestone it.is_any_on_minority(world)
                => ("a leader appends an entry that no majority stores", "领导者追加了一个条目，而多数派没有存下它");
            it.is_any_deleted => ("that server deletes the entry", "这台服务器删除了该条目");
        }),
        task!("no-leader", settings: ["variant" = "none", "nodes" = 5], |world, _| {
            all_run(world) => ("every node runs, and none is paused or slow", "所有节点都在运行，没有暂停或变慢");
            !world.protocol().server_ids().any(|id| leads(world, id)) => (|lang| no_leader_label(world, lang));
            lasts Micros::from_s(10);
        }),
        task!("deaf-leader", settings: ["variant" = "none", "nodes" = 5, "check_quorum" = "off"], |world, _| {
            all_run(world) => ("every node runs, and none is paused or slow", "所有节点都在运行，没有暂停或变慢");
            followers_talk(world) => ("a server leads, and the others can talk to each other", "有领导者，其余服务器能互相通信");
            client_waits(world) => ("a client waits for its answer", "有客户端在等待答复");
            lasts Micros::from_s(5);
        }),
        task!("stale-read", settings: ["variant" = "none", "reads" = "lease"], breaks "fresh-reads"),
        task!("replace-server", settings: ["variant" = "none", "nodes" = 5, "membership" = "on"], |world, _| {
            has_spare_joined(world) => ("the leader has committed that S5 joins", "领导者已提交 S5 的加入");
            has_another_left(world) => ("the leader has committed that another server leaves", "领导者已提交另一台服务器的退出");
        }),
        task!("needs-snapshot", settings: ["variant" = "none", "nodes" = 5, "snapshot_after" = 5], |world, step| {
            milestone is_one_behind_snapshot(world)
                => ("a follower lacks entries that the leader keeps only in its snapshot", "跟随者缺少的条目，领导者只留在快照里");
            noted(step, |_, note| matches!(note, Note::SnapshotInstalled { .. }))
                => ("the follower installs that snapshot", "跟随者装入这个快照");
        }),
        task!("break-vote", settings: ["variant" = "vote-not-persisted"], breaks "election-safety"),
        task!("break-commit", settings: ["variant" = "commit-by-counting"], breaks "leader-completeness"),
        task!("break-log", settings: ["variant" = "no-up-to-date-check"], breaks "leader-completeness"),
        task!("half-cut", settings: [
            "variant" = "none", "nodes" = 3, "pre_vote" = "off", "no_op" = "off"
        ], |world, _, it: Elections| {
            no_server_is_down(world) => ("no server is down", "没有服务器宕机");
            it.was_won_with_one_cut => ("an election is won while a single link is cut", "只有一条链路被切断时，有选举选出领导者");
            it.wins >= LEADERS_MANY => ("{} elections are won: {} so far", "{} 次选举选出领导者：目前 {} 次", LEADERS_MANY, it.wins);
        }),
        task!("break-disk", settings: ["variant" = "term-vote-apart", "nodes" = 5], breaks "election-safety"),
        task!("break-pre-vote", settings: ["variant" = "pre-vote-for-any-log", "nodes" = 3, "pre_vote" = "on"],
            breaks "pre-vote-holds"),
        task!("break-count", settings: ["variant" = "pre-vote-counted", "nodes" = 3, "pre_vote" = "on", "election_spread_ms" = 600],
            breaks "election-safety"),
        task!("break-silent", settings: ["variant" = "silent-leader-counts", "nodes" = 3, "pre_vote" = "on"],
            breaks "pre-vote-holds"),
        task!("break-reads", settings: ["variant" = "reads-unconfirmed", "nodes" = 5], breaks "fresh-reads"),
        task!("break-members", settings: ["variant" = "early-change", "nodes" = 5, "membership" = "on", "clients" = 2],
            breaks "leader-completeness"),
        task!("break-snapshot", settings: ["variant" = "log-kept", "nodes" = 3, "snapshot_after" = 1, "clients" = 2],
            breaks "log-matching"),
        task!("break-roster", settings: ["variant" = "members-forgotten", "nodes" = 3, "membership" = "on", "snapshot_after" = 2],
            breaks "leader-completeness"),
        task!("break-apply", settings: ["variant" = "commits-too-far", "nodes" = 3, "clients" = 2],
            breaks "state-machine-safety"),
        task!("build-vote", settings: ["rule" = "vote", "variant" = "none", "nodes" = 3], committed()),
        task!("build-commit", settings: ["rule" = "commit", "variant" = "none", "nodes" = 5], committed()),
        task!("build-accept", settings: ["rule" = "accept", "variant" = "none", "nodes" = 3], committed()),
    ]
}

/// A rule that was built must also make progress.
fn committed() -> impl Monitor<Raft> {
    checklist!(|_, step| {
        noted(step, |_, note| matches!(note, Note::Committed { .. })) => ("a leader commits an entry", "领导者提交一个条目");
    })
}

/// The elections that were won.
#[derive(Clone, Hash, Default)]
struct Elections {
    wins: u32,
    last_term: Option<Term>,
    last_at: Micros,
    /// Whether two were won in different terms within a minute. After a loss of data, one term can be won twice.
    has_two_terms: bool,
    was_won_with_one_cut: bool,
}

impl Memory<Raft> for Elections {
    fn observe(&mut self, world: &World<Raft>, step: Step) {
        let mut is_won = false;
        for (_, note) in notes(step) {
            let Note::BecameLeader { term } = *note else { continue };
            self.has_two_terms |= self.recent_term(world).is_some_and(|recent| recent != term);
            self.last_term = Some(term);
            self.last_at = world.now();
            is_won = true;
        }
        self.wins += u32::from(is_won);
        self.was_won_with_one_cut |= is_won && is_one_link_cut(world);
    }
}

impl Elections {
    fn recent_term(&self, world: &World<Raft>) -> Option<Term> {
        self.last_term.filter(|_| world.now() - self.last_at <= MINUTE)
    }
}

/// The entries that servers appended while they led.
#[derive(Clone, Hash, Default)]
struct OwnEntries {
    entries: Vec<(NodeId, Index)>,
    is_any_deleted: bool,
}

impl Memory<Raft> for OwnEntries {
    fn observe(&mut self, world: &World<Raft>, step: Step) {
        let entries = &mut self.entries;
        for (id, note) in notes(step) {
            match *note {
                Note::Appended { first, last } if leads(world, id) => {
                    entries.extend((first..=last).map(|index| (id, index)))
                }
                Note::Appended { first, .. } => entries.retain(|&(other, index)| other != id || index < first),
                Note::Truncated { from } => {
                    self.is_any_deleted |= entries.iter().any(|&(other, index)| other == id && index >= from)
                }
                _ => {}
            }
        }
    }
}

impl OwnEntries {
    /// Whether one of them is stored by no majority.
    fn is_any_on_minority(&self, world: &World<Raft>) -> bool {
        let raft = world.protocol();
        self.entries.iter().any(|&(id, index)| {
            let stores = |other: &NodeId| log(world, *other).get(index) == log(world, id).get(index);
            raft.server_ids().filter(stores).count() < raft.majority()
        })
    }
}

fn no_leader_label(world: &World<Raft>, lang: Lang) -> String {
    match world.player(LEADER_ROLE).map(|id| This::name(world, id)) {
        Some(name) => say!(lang, "no server leads: {name} still does", "没有领导者：{name} 仍在领导"),
        None => say!(lang, "no server leads", "没有领导者"),
    }
}

fn no_server_is_down(world: &World<Raft>) -> bool {
    world.protocol().server_ids().all(|id| world.node(id).is_some())
}

fn all_run(world: &World<Raft>) -> bool {
    let mut slots = world.slots().iter();
    slots.all(|slot| slot.power == Power::Up && slot.slow == Micros::ZERO)
}

/// Whether a client receives this answer.
pub fn is_answered(step: Step, answer: Reply) -> bool {
    step.iter().any(|record| matches!(record.what, What::Replied { reply, .. } if reply == Some(answer)))
}

fn client_waits(world: &World<Raft>) -> bool {
    let waits = |id| world.node(id)?.client()?.waiting;
    world.protocol().client_ids().any(|id| waits(id).is_some())
}

/// Whether there is a leader, and no link between the other servers is cut or loses everything.
fn followers_talk(world: &World<Raft>) -> bool {
    let leader = world.player(LEADER_ROLE);
    let is_leader_or_client = |id: NodeId| Some(id) == leader || !world.protocol().is_server(id);
    let others = || world.protocol().server_ids().filter(|id| !is_leader_or_client(*id));
    let carries = |from, to| world.network().settings(from, to).loss_ppm < 1_000_000;
    leader.is_some()
        && world.network().cuts().all(|(from, to)| is_leader_or_client(from) || is_leader_or_client(to))
        && others().all(|from| others().all(|to| from == to || carries(from, to)))
}

/// Whether exactly one link between servers is cut, in one direction or both.
fn is_one_link_cut(world: &World<Raft>) -> bool {
    let raft = world.protocol();
    let mut cuts = world.network().cuts().filter(|(from, to)| raft.is_server(*from) && raft.is_server(*to));
    cuts.next().is_some_and(|(from, to)| cuts.all(|other| other == (to, from)))
}

/// The members, as far as the leader has committed their changes.
fn committed_members(world: &World<Raft>) -> Option<Vec<NodeId>> {
    let leader = world.player(LEADER_ROLE)?;
    Some(world.protocol().members_at(log(world, leader), world.node(leader)?.server()?.commit_index))
}

fn has_spare_joined(world: &World<Raft>) -> bool {
    committed_members(world).is_some_and(|members| members.contains(&NodeId(world.protocol().servers - 1)))
}

fn has_another_left(world: &World<Raft>) -> bool {
    let mut others = (0..world.protocol().servers - 1).map(NodeId);
    committed_members(world).is_some_and(|members| others.any(|id| !members.contains(&id)))
}

fn is_one_behind_snapshot(world: &World<Raft>) -> bool {
    let covered = world.player(LEADER_ROLE).map_or(0, |leader| log(world, leader).covered());
    world.protocol().server_ids().any(|id| log(world, id).last_index() < covered)
}
