//! The checks of Paxos's four safety properties. They read only the nodes' notes and the users' requests and
//! replies, and keep their own record of these.
//!
//! An *instance* is a position in the log, and a *decree* the value or command for it. `op` is a client's number for a
//! request. A register's *session* holds a client's last applied number and its reply. `has_lost_data` changes only
//! the wording of a violation.

use crate::protocol::{
    Answer, Command, Decree, FIRST_INSTANCE, Instance, Mode, Note, Paxos, Register, Reply, Request, Value, Vote,
};
use crate::view::name;
use crate::words::decree as label;
use core::hash::Hash;
use engine::checks::{Monitor, Signal};
use engine::i18n::{Lang, Text, say, text};
use engine::sim::{NodeId, Record, What, World};
use kit::bilingual;
use kit::register;
use litemap::LiteMap;

/// A safety property that is fed a run's events. A method that returns a text reports a violation.
pub(super) trait Invariant: Clone + Hash + 'static {
    /// A node noted something.
    fn noted(&mut self, paxos: &Paxos, id: NodeId, note: &Note) -> Option<Text>;
    /// A disk has lost data, in this step or before.
    fn lost_data(&mut self) {}
    /// A user asked something.
    fn invoked(&mut self, id: NodeId, op: u64, request: Request) {
        let _ = (id, op, request);
    }
    /// This machine replied to a user.
    fn replied(&mut self, paxos: &Paxos, route: ReplyRoute, op: u64, answer: Answer) -> Option<Text> {
        let _ = (paxos, route, op, answer);
        None
    }
}

/// The recipient of a reply, and the machine that sent it.
#[derive(Copy, Clone)]
pub(super) struct ReplyRoute {
    pub id: NodeId,
    pub by: NodeId,
}

/// Finds who answered node `id` in this step: for a client the sender of the delivered message, for a proposer
/// itself.
fn reply_route(paxos: &Paxos, records: &[Record<Paxos>], id: NodeId) -> ReplyRoute {
    let mut senders = records.iter().filter_map(|record| match record.what {
        What::Delivered { from, to, .. } if to == id && !paxos.is_machine(id) => Some(from),
        _ => None,
    });
    let by = senders.next().unwrap_or(id);
    ReplyRoute { id, by }
}

/// Checks an invariant over the records of a run.
#[derive(Clone, Hash)]
pub(super) struct Always<C>(pub(super) C);

impl<C: Invariant> Monitor<Paxos> for Always<C> {
    fn observe(&mut self, world: &World<Paxos>, records: &[Record<Paxos>]) -> Signal {
        let paxos = world.protocol();
        if world.last_data_loss().is_some() {
            self.0.lost_data();
        }
        // A node may learn, answer and be asked the next thing in one step, in this order.
        let wrong_note = records.iter().find_map(|record| match &record.what {
            What::Noted { node, note } => self.0.noted(paxos, *node, note),
            _ => None,
        });
        let wrong_answer = records.iter().find_map(|record| match record.what {
            What::Replied { node, op, reply: Some(answer) } => {
                let route = reply_route(paxos, records, node);
                self.0.replied(paxos, route, op, answer)
            }
            _ => None,
        });
        for record in records {
            if let What::Invoked { node, op, request } = record.what {
                self.0.invoked(node, op, request);
            }
        }
        let broken = wrong_note.or(wrong_answer);
        broken.map_or(Signal::Quiet, Signal::Hit)
    }
}

/// The start of a sentence that names the instance. It is empty if there is only one.
fn instance_prefix(paxos: &Paxos, instance: Instance, lang: Lang) -> String {
    match paxos.mode {
        Mode::Single => String::new(),
        Mode::Multi => say!(lang, "In instance {instance}, ", "在实例 {instance} 中，"),
    }
}

/// The acceptors that gave a vote, such as `A1 and A2`.
fn voters(paxos: &Paxos, votes: &[(Vote, NodeId)], of: Vote, lang: Lang) -> String {
    let voters = votes.iter().filter(|(vote, _)| *vote == of);
    let mut names: Vec<String> = voters.map(|(_, id)| name(paxos, *id)).collect();
    let last = names.pop().unwrap_or_default();
    if names.is_empty() {
        return last;
    }
    let others = names.join(lang.pick(", ", "、"));
    say!(lang, "{others} and {last}", "{others}、{last}")
}

/// The labels of two decrees. With `tells_apart`, equal labels are extended by the client and the request number.
fn labels(paxos: &Paxos, decrees: [Decree; 2], tells_apart: bool, lang: Lang) -> [String; 2] {
    let is_alike = tells_apart && label(decrees[0]) == label(decrees[1]);
    decrees.map(|decree| match decree {
        Decree::Command { client, sequence, .. } if is_alike => {
            let (what, who) = (label(decree), name(paxos, client));
            say!(lang, "{what} (request {sequence} of {who})", "{what}（{who} 的请求 {sequence}）")
        }
        _ => label(decree),
    })
}

/// At most one value is chosen per instance. This counts every vote, which no node can do.
#[derive(Clone, Hash, Default)]
pub(super) struct OneChosen {
    votes: LiteMap<Instance, Vec<(Vote, NodeId)>>,
    chosen: LiteMap<Instance, Vote>,
    has_lost_data: bool,
}

impl Invariant for OneChosen {
    fn lost_data(&mut self) {
        self.has_lost_data = true;
    }

    fn noted(&mut self, paxos: &Paxos, id: NodeId, note: &Note) -> Option<Text> {
        let Note::Accepted { instance, vote } = *note else {
            return None;
        };
        let votes = self.votes.entry(instance).or_default();
        if !votes.contains(&(vote, id)) {
            votes.push((vote, id));
        }
        let same = votes.iter().filter(|(other, _)| *other == vote).count();
        if same < usize::from(paxos.phase_2_quorum()) {
            return None;
        }
        let first = *self.chosen.entry(instance).or_insert(vote);
        (first.decree != vote.decree).then(|| {
            bilingual(|lang| {
                let [a, b] = [first, vote].map(|vote| voters(paxos, votes, vote, lang));
                let [one, other] = labels(paxos, [first.decree, vote.decree], self.has_lost_data, lang);
                let prefix = instance_prefix(paxos, instance, lang);
                say!(
                    lang,
                    "{prefix}{a} chose {one}, but then {b} chose {other}.",
                    "{prefix}{a} 选定了 {one}，之后 {b} 却选定了 {other}。"
                )
            })
        })
    }
}

/// All nodes learn the same value. This remembers the first node to learn each instance, and its value.
#[derive(Clone, Hash, Default)]
pub(super) struct Agreement {
    learned: LiteMap<Instance, (NodeId, Decree)>,
    has_lost_data: bool,
}

impl Invariant for Agreement {
    fn lost_data(&mut self) {
        self.has_lost_data = true;
    }

    fn noted(&mut self, paxos: &Paxos, id: NodeId, note: &Note) -> Option<Text> {
        let Note::Learned { instance, decree } = *note else {
            return None;
        };
        let (who, first) = *self.learned.entry(instance).or_insert((id, decree));
        (first != decree).then(|| {
            let (a, b) = (name(paxos, who), name(paxos, id));
            bilingual(|lang| {
                let [first, second] = labels(paxos, [first, decree], self.has_lost_data, lang);
                let prefix = instance_prefix(paxos, instance, lang);
                // The first machine may have forgotten its value, and may even be the second.
                if self.has_lost_data {
                    return say!(
                        lang,
                        "{prefix}{a} learned that {first} was chosen, but later {b} learned that it was {second}.",
                        "{prefix}{a} 曾得知选定的是 {first}，之后 {b} 却得知是 {second}。"
                    );
                }
                say!(
                    lang,
                    "{prefix}{a} believes that {first} was chosen, but {b} believes that it was {second}.",
                    "{prefix}{a} 认为选定的是 {first}，{b} 却认为是 {second}。"
                )
            })
        })
    }
}

/// Only requested values and no-ops are accepted or learned.
#[derive(Clone, Hash, Default)]
pub(super) struct Validity {
    asked: Vec<Decree>,
}

impl Invariant for Validity {
    fn noted(&mut self, paxos: &Paxos, id: NodeId, note: &Note) -> Option<Text> {
        let decree = match *note {
            Note::Accepted { vote, .. } => vote.decree,
            Note::Learned { decree, .. } => decree,
            _ => return None,
        };
        if decree == Decree::NoOp || self.asked.iter().rev().any(|asked| *asked == decree) {
            return None;
        }
        let (who, what) = (name(paxos, id), label(decree));
        Some(text!("{who} has {what}, which nobody ever proposed.", "{who} 得到了 {what}，但没有谁提出过它。"))
    }

    fn invoked(&mut self, id: NodeId, op: u64, request: Request) {
        self.asked.push(match request {
            Request::Propose(value) => Decree::Value(value),
            Request::Ask(command) => Decree::Command { client: id, sequence: op, command },
        });
    }
}

/// Every answer is right and not stale. This applies the first decree learned in each instance to a register of its
/// own, in order, and compares the clients' replies with that register's.
#[derive(Clone, Hash, Default)]
pub(super) struct Answers {
    /// The decrees learned but not yet applied.
    learned: LiteMap<Instance, Decree>,
    applied: Instance,
    register: Register,
    /// A single value, once learned.
    value: Option<Decree>,
    /// For each client, the number of its last applied request, and the instance that holds it.
    last_applied: LiteMap<NodeId, (u64, Instance)>,
    /// The highest instance of any request that was answered.
    answered: Instance,
    /// The value of `answered` when each client sent its pending request.
    asked_after: LiteMap<NodeId, Instance>,
    /// Each client's last command whose number had been applied already, and the value of its key when it was sent.
    /// Only a client that has lost data uses a number again.
    reused: LiteMap<NodeId, (Command, Option<Value>)>,
    has_lost_data: bool,
}

impl Answers {
    fn current_value(&self, command: Command) -> Option<Value> {
        self.register.values.get(&command.key()).copied()
    }

    /// A command that reuses a request number is not applied, and gets the earlier request's reply. Returns whether
    /// that reply happens to be right for it, by the key's value when it was sent or now.
    fn is_right_despite_reuse(&self, id: NodeId, reply: Reply) -> bool {
        let Some(&(command, when_sent)) = self.reused.get(&id) else {
            return false;
        };
        [when_sent, self.current_value(command)].into_iter().any(|held| match command {
            Command::Get { .. } => reply == Reply::Value(held),
            Command::Put { value, .. } => reply == Reply::Written && held == Some(value),
            Command::Cas { expect, .. } => reply == Reply::Swapped(false) && held != expect,
        })
    }

    fn apply(&mut self) {
        while let Some(decree) = self.learned.remove(&(self.applied + 1)) {
            self.applied += 1;
            if let Decree::Command { client, sequence, command } = decree {
                self.register.apply(client, sequence, command);
                let (last, instance) = self.last_applied.entry(client).or_default();
                if sequence > *last {
                    (*last, *instance) = (sequence, self.applied);
                }
            }
        }
    }
}

impl Invariant for Answers {
    fn lost_data(&mut self) {
        self.has_lost_data = true;
    }

    fn noted(&mut self, _: &Paxos, _: NodeId, note: &Note) -> Option<Text> {
        if let Note::Learned { instance, decree } = *note {
            if instance == FIRST_INSTANCE {
                self.value.get_or_insert(decree);
            }
            if instance > self.applied && self.learned.get(&instance).is_none() {
                self.learned.insert(instance, decree);
                self.apply();
            }
        }
        None
    }

    fn invoked(&mut self, id: NodeId, op: u64, request: Request) {
        self.asked_after.insert(id, self.answered);
        if let Request::Ask(command) = request
            && self.register.sessions.get(&id).is_some_and(|session| session.sequence == op)
        {
            let held = self.current_value(command);
            self.reused.insert(id, (command, held));
        }
    }

    fn replied(&mut self, paxos: &Paxos, route: ReplyRoute, op: u64, answer: Answer) -> Option<Text> {
        let id = route.id;
        let reply = match answer {
            Answer::Chosen(value) if self.value == Some(Decree::Value(value)) => return None,
            Answer::Chosen(value) => {
                let who = name(paxos, id);
                return Some(text!(
                    "{who} says that {value} was chosen, but a different value was learned first.",
                    "{who} 说选定的是 {value}，但最先得知的并不是它。"
                ));
            }
            Answer::Register(reply) => reply,
        };
        let session = self.register.sessions.get(&id);
        let matches_register = session.is_some_and(|session| (session.sequence, session.reply) == (op, reply));
        let instance = self.last_applied.get(&id).map_or(0, |(_, instance)| *instance);
        let answered_before_asking = self.asked_after.get(&id).copied().unwrap_or(0);
        self.answered = self.answered.max(instance);
        // A command must come later in the log than every command that was answered before it was sent.
        let is_stale = instance <= answered_before_asking && !self.is_right_despite_reuse(id, reply);
        (!matches_register || is_stale)
            .then(|| describe_wrong_answer(paxos, route, reply, matches_register, self.has_lost_data))
    }
}

/// Describes a wrong answer. If it matches the register, then its fault is that it is stale.
fn describe_wrong_answer(
    paxos: &Paxos,
    route: ReplyRoute,
    reply: Reply,
    matches_register: bool,
    has_lost_data: bool,
) -> Text {
    let (who, by) = (name(paxos, route.id), name(paxos, route.by));
    bilingual(|lang| {
        let reply = register::reply(reply, lang);
        let why = match matches_register {
            true => lang.pick(
                "That was the answer to an earlier request with the same number.",
                "这是对先前一个编号相同的请求的答复。",
            ),
            // Another command may have been chosen since in the same instance.
            false if has_lost_data => {
                lang.pick("That does not follow from the commands that were learned first.", "这与最先得知的命令不符。")
            }
            false => lang.pick("That does not follow from the chosen commands.", "这与选定的命令不符。"),
        };
        say!(lang, "{by} answered {who}: {reply}. {why}", "{by} 答复 {who}：{reply}。{why}")
    })
}
