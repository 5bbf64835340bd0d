//! The Paxos tasks, such as provoking a duel or getting a broken variant to choose two values, and the runs that
//! refute common mistakes about promises, votes and leaders.

pub mod released;

use crate::PaxosLesson as This;
use crate::protocol::{Decree, Message, Note, Paxos, Phase, Proposer, Vote};
use crate::story::{Step, chosen, leads};
use crate::view::{names, value_words};
use engine::checks::Monitor;
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId, World};
use kit::session::{Refutation, Task};
use kit::{Memory, add_once, checklist, mistake, noted, notes, task, when};

/// The tasks; their words are in the prose under `task.<id>`.
#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Paxos>> {
    vec![
        task!("overruled", settings: ["mode" = "single", "variant" = "none"], |world, _, it: Progress| {
            it.values(world) >= 2 => ("2 different values were accepted (now {})", "有 2 个不同的值被接受过（目前：{}）", it.values(world));
            chosen(world).is_some() => (|lang| with_choice("a value is chosen", "有一个值被选定", world, lang));
        }),
        task!("unknown", settings: ["mode" = "single", "variant" = "none"], |world, _| {
            votes_in_flight(world) == 0
                => ("no votes or announcements are on their way (now {})", "没有投票或选定通知在途（目前：{}）", votes_in_flight(world));
            informed_machines(world) == 0
                => ("no machines know a chosen value (now {})", "没有机器知道选定的值（目前：{}）", informed_machines(world));
            chosen(world).is_some() => (|lang| with_choice("a value is chosen", "有一个值被选定", world, lang));
        }),
        task!("duel", settings: ["mode" = "single", "variant" = "none", "proposers" = 5, "backoff_ms" = 0],
          |_, _, it: Duel| {
            it.chosen.is_none() => (|lang| {
                with_now(lang.pick("nothing is chosen", "尚未选定任何值"), &String::from_iter(it.chosen.map(|it| value_words(it, lang))), lang)
            });
            it.abandoned >= 8 => ("8 ballots are abandoned for higher ones (now {})", "8 个提案因更高的编号而放弃（目前：{}）", it.abandoned);
        }),
        task!("two-leaders", settings: ["mode" = "multi", "variant" = "none"], |world, _| {
            milestone leaders(world).count() >= 1
                => (|lang| with_names("one machine leads", "有一台机器是领导者", &mut leaders(world).take(1), world, lang));
            leaders(world).count() >= 2
                => (|lang| with_names("another leads at the same time", "另一台同时也是领导者", &mut leaders(world).skip(1), world, lang));
            lasts Micros::from_s(1);
        }),
        task!("gap", settings: ["mode" = "multi", "variant" = "none", "clients" = 2], |_, step| {
            milestone once noted(step, |_, note| matches!(note, Note::Proposed { decree: Decree::NoOp, .. }))
                => ("a new leader proposes a no-op for a gap", "新领导者为空缺提出空操作");
            noted(step, |_, note| matches!(note, Note::Learned { decree: Decree::NoOp, .. }))
                => ("a machine learns that it is chosen", "有机器得知它已被选定");
        }),
        task!("break-promise", settings: ["mode" = "single", "variant" = "promise-forgotten"], breaks "one-chosen"),
        task!("break-votes", settings: ["mode" = "single", "variant" = "votes-ignored"], breaks "one-chosen"),
        task!("break-quorums", settings: ["mode" = "single", "variant" = "quorums-apart"], breaks "one-chosen"),
        task!("break-ballots", settings: ["mode" = "single", "variant" = "same-ballot"], breaks "one-chosen"),
        task!("break-accept", settings: ["mode" = "single", "variant" = "accept-promises-nothing", "nodes" = 3, "proposers" = 2],
            breaks "one-chosen"),
        task!("break-restart", settings: ["mode" = "single", "variant" = "ballot-reused", "nodes" = 3], breaks "one-chosen"),
        task!("build-promise", settings: ["rule" = "promise", "variant" = "none", "mode" = "single", "nodes" = 3],
            chooses()),
        task!("build-value", settings: ["rule" = "value", "variant" = "none", "mode" = "single", "nodes" = 3], chooses()),
    ]
}

/// The refutations, in the order of the prose.
#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Paxos>> {
    vec![
        mistake!("highest-wins", script: "highest-wins", settings: [], when(highest_ballot_gives_way)),
        mistake!("promise-elects", script: "promise-elects", settings: [], when(quorum_was_not_enough)),
        mistake!("accepted-is-chosen", script: "overruled", settings: [], solves "overruled"),
        mistake!("chosen-is-known", script: "unknown", settings: [], solves "unknown"),
        mistake!("always-ends", script: "duel", settings: ["proposers" = 5, "backoff_ms" = 0], solves "duel"),
        mistake!("one-leader", script: "two-leaders", settings: ["mode" = "multi"], solves "two-leaders"),
        mistake!("most-votes", script: "most-votes", settings: [], when(most_reports_lose)),
    ]
}

/// A rule that was built must also make progress.
fn chooses() -> impl Monitor<Paxos> {
    checklist!(|world, _| {
        chosen(world).is_some() => ("a value is chosen", "有一个值被选定");
    })
}

/// What the tasks about a single value need to know of a run.
#[derive(Clone, Hash, Default)]
struct Progress {
    accepted: Vec<Decree>,
}

impl Memory<Paxos> for Progress {
    fn observe(&mut self, _: &World<Paxos>, step: Step) {
        for (_, note) in notes(step) {
            if let Note::Accepted { vote, .. } = note {
                add_once(&mut self.accepted, vote.decree);
            }
        }
    }
}

/// What the task `duel` needs to know. A value stays chosen, although later ballots overwrite its votes.
#[derive(Clone, Hash, Default)]
struct Duel {
    /// The votes until a value is chosen, each with its acceptor.
    votes: Vec<(NodeId, Vote)>,
    chosen: Option<Decree>,
    /// The ballots that were abandoned for higher ones until then.
    abandoned: u32,
}

impl Memory<Paxos> for Duel {
    fn observe(&mut self, world: &World<Paxos>, step: Step) {
        for (id, note) in notes(step) {
            match *note {
                _ if self.chosen.is_some() => {}
                Note::Accepted { vote, .. } => {
                    add_once(&mut self.votes, (id, vote));
                    let count = self.votes.iter().filter(|(_, other)| *other == vote).count();
                    self.chosen = (count >= world.protocol().phase_2_quorum().into()).then_some(vote.decree);
                }
                Note::Preempted { .. } => self.abandoned += 1,
                _ => {}
            }
        }
    }
}

impl Progress {
    /// How many different values were accepted: the chosen one, and the others.
    fn values(&self, world: &World<Paxos>) -> usize {
        let chosen = chosen(world).map(|vote| vote.decree);
        usize::from(chosen.is_some()) + self.accepted.iter().filter(|it| Some(**it) != chosen).count()
    }
}

/// A line of a checklist, followed by the present state in brackets unless `now` is empty.
fn with_now(asked: &str, now: &str, lang: Lang) -> String {
    if now.is_empty() { asked.to_owned() } else { say!(lang, "{asked} (now {now})", "{asked}（目前：{now}）") }
}

fn with_choice(en: &str, zh: &str, world: &World<Paxos>, lang: Lang) -> String {
    let value = chosen(world).map_or_else(String::new, |vote| value_words(vote.decree, lang));
    with_now(lang.pick(en, zh), &value, lang)
}

fn with_names(en: &str, zh: &str, ids: &mut dyn Iterator<Item = NodeId>, world: &World<Paxos>, lang: Lang) -> String {
    with_now(lang.pick(en, zh), &names(world.protocol(), &Vec::from_iter(ids), lang), lang)
}

fn leaders(world: &World<Paxos>) -> impl Iterator<Item = NodeId> {
    world.protocol().machine_ids().filter(move |id| leads(world, *id))
}

/// How many machines know a chosen value, on their disks if they are down.
fn informed_machines(world: &World<Paxos>) -> usize {
    let knows = |id: &NodeId| world.slot(*id).is_some_and(|slot| !slot.disk.ledger.is_empty());
    world.protocol().machine_ids().filter(knows).count()
}

/// How many messages in flight could reveal a choice.
fn votes_in_flight(world: &World<Paxos>) -> usize {
    let tells = |message: &Message| matches!(message, Message::Accepted { .. } | Message::Chosen { .. });
    world.in_flight().values().filter(|flight| tells(&flight.payload)).count()
}

fn proposer(world: &World<Paxos>, id: NodeId) -> Option<&Proposer> {
    Some(&world.node(id)?.machine()?.proposer)
}

/// The proposer with the highest ballot proposes the value that another was asked to propose.
fn highest_ballot_gives_way(world: &World<Paxos>, step: Step) -> bool {
    noted(step, |id, note| {
        let own = proposer(world, id).and_then(|proposer| proposer.value);
        matches!(note, Note::Proposed { reported: true, .. }) && own == Some(2)
    })
}

/// A proposer that had a quorum of promises has to abandon its ballot.
fn quorum_was_not_enough(world: &World<Paxos>, step: Step) -> bool {
    let quorum = usize::from(world.protocol().quorums.phase_1);
    noted(step, |id, note| {
        let fails = |proposer: &Proposer| proposer.phase != Phase::Two && proposer.promises.len() >= quorum;
        matches!(note, Note::Preempted { .. }) && proposer(world, id).is_some_and(fails)
    })
}

/// A proposer proposes a reported value, although most of the acceptors that promised report another.
fn most_reports_lose(world: &World<Paxos>, step: Step) -> bool {
    noted(step, |id, note| {
        let Note::Proposed { instance, decree, reported: true, .. } = note else {
            return false;
        };
        let promises = proposer(world, id).map_or(&[][..], |proposer| &proposer.promises);
        let votes = promises.iter().filter_map(|acceptor| {
            let slot = world.slot(*acceptor)?;
            slot.disk.votes.get(instance).copied()
        });
        let (same, others): (Vec<_>, Vec<_>) = votes.partition(|vote| vote.decree == *decree);
        same.len() < others.len()
    })
}
