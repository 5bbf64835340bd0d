//! An adversary that restarts a server, and answers its next broadcasts with replies from before the crash.
//!
//! That misleads a program that reuses a ballot after a restart, or that matches replies by something that it keeps in
//! memory. The server's first life is the time before the crash, and its second life the time after it. A question is a
//! message that it broadcasts, and each broadcast begins a round. The network is so fast that no retry comes between
//! the two lives.
//!
//! 1. In the first life, the replies to the server's questions are held, or copies of them are.
//! 2. The server restarts, and stays apart while the others do what `Meanwhile` says.
//! 3. In the second life, it gets the held replies as soon as it asks the same type of question.
//! 4. It is cut off, and another server gets a request, whose answer may reveal a contradiction.

use super::{AFTER_ANSWER, HOP, Hunter, OPENING, Sent, Step, chance, crash_and_restart, duplicate_and_hold, pick_one};
use crate::protocol::{Node, Op};
use engine::explore::Planned;
use engine::sim::{Input, MessageFault, MessageId, Micros, NodeId, Random};
use std::collections::BTreeMap;

/// A run is given up after so many messages between servers, since rivals may outbid each other without a pause.
const MESSAGES_MAX: usize = 200;
/// How long the second life lasts after its first question.
const SECOND_LIFE: Micros = Micros(10 * HOP.0);
/// More rounds than a request takes.
const ALL_ROUNDS: u64 = 9;
/// The chances of `is_muted` and of `reads` in [`Lives`].
const MUTED_PERCENT: u64 = 30;
const READS_PERCENT: u64 = 50;
const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);

/// What happens between the two lives.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Meanwhile {
    Nothing,
    /// A rival's first question reaches only this server. Its own acceptor then refuses the former ballot, and so does
    /// not remind it of the value that it has proposed.
    Outbid,
    /// The others serve a request or elect a leader without it.
    Decision,
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum Phase {
    Starting,
    First,
    Between,
    /// The second life, with the time of its end, which is set at its first broadcast.
    Second(Option<Micros>),
    Done,
}

pub struct Lives {
    random: Random,
    meanwhile: Meanwhile,
    /// How many rounds of the first life get their replies. The server crashes in the next round, or when it succeeds.
    rounds_heard: usize,
    /// Whether the questions of the second life are lost.
    is_muted: bool,
    /// Whether both lives are asked to read, where there are reads.
    reads: bool,
    /// The server that restarts: the first to be asked, or to stand for election.
    server: Option<NodeId>,
    phase: Phase,
    /// The type of each of the first life's broadcasts, which are its rounds.
    rounds: Vec<String>,
    /// Its messages to the others and their held replies, each with its round.
    questions: BTreeMap<MessageId, usize>,
    replies: Vec<(MessageId, usize)>,
    /// How many requests have been made. It also gives each write a value of its own.
    requests: i16,
    messages: usize,
}

/// Loses some of the messages that a step has sent over the network.
fn drop_sent(step: &Step<'_>, is_lost: impl Fn(&Sent<'_>) -> bool) -> Vec<Planned> {
    let lost = step.sent().filter(|it| it.from != it.to && is_lost(it));
    step.at_once(lost.map(|it| Input::Message(it.id, MessageFault::Drop)).collect())
}

/// The server that has answered a client or won an election.
fn winner(step: &Step<'_>) -> Option<NodeId> {
    step.answerer().or_else(|| step.new_leader())
}

impl Lives {
    pub fn new(meanwhile: Meanwhile, mut random: Random) -> Self {
        let rounds_heard = match meanwhile {
            Meanwhile::Nothing | Meanwhile::Outbid => pick_one(&mut random, &[1, ALL_ROUNDS]),
            Meanwhile::Decision => pick_one(&mut random, &[0, ALL_ROUNDS]),
        };
        Self {
            is_muted: meanwhile != Meanwhile::Outbid && chance(&mut random, MUTED_PERCENT),
            reads: chance(&mut random, READS_PERCENT),
            random,
            meanwhile,
            rounds_heard: rounds_heard as usize,
            server: None,
            phase: Phase::Starting,
            rounds: Vec::new(),
            questions: BTreeMap::new(),
            replies: Vec::new(),
            requests: 0,
            messages: 0,
        }
    }

    /// A request to `server`, from an idle client if there is one. `None` where the servers hold elections by
    /// themselves.
    fn client_request(&mut self, step: &Step<'_>, after: Micros, server: NodeId, reads: bool) -> Option<Planned> {
        let assignment = step.assignment();
        if assignment.has_leader() {
            return None;
        }
        let is_free = |id: &NodeId| matches!(step.world.node(*id), Some(Node::Client(it)) if it.is_idle());
        let first_client = NodeId(assignment.servers);
        let client = step.world.ids().find(is_free).unwrap_or(first_client);
        self.requests += 1;
        Some(match reads && assignment.ops.contains(&Op::Read) {
            true => step.read(after, client, server),
            false => step.write(after, client, server, self.requests),
        })
    }

    /// Makes the first request. Only S1 coordinates a commit. Elsewhere S2 is asked, since it has rivals with a lower
    /// and a higher id.
    fn begin(&mut self, step: &Step<'_>) -> Vec<Planned> {
        self.phase = Phase::First;
        let server = if step.assignment().ops.contains(&Op::Commit) { S1 } else { S2 };
        Vec::from_iter(self.client_request(step, OPENING, server, self.reads))
    }

    fn first_life(&mut self, step: &Step<'_>, server: NodeId) -> Vec<Planned> {
        if winner(step) == Some(server) {
            return [drop_sent(step, |_| true), self.restart(step, server)].concat();
        }
        if let Some(question) = step.broadcast().filter(|it| it.from == server) {
            let round = self.rounds.len();
            self.questions.extend(step.sent().filter(|it| it.to != server).map(|it| (it.id, round)));
            self.rounds.push(question.kind.to_owned());
        }
        Vec::new()
    }

    /// Another server has got a question of this round. Its replies are kept, and it tells nobody else.
    fn keep_replies(&mut self, step: &Step<'_>, server: NodeId, round: usize) -> Vec<Planned> {
        let crashes_in_round = round >= self.rounds_heard;
        let mut acts = drop_sent(step, |it| it.to != server);
        for reply in step.sent().filter(|it| it.to == server) {
            self.replies.push((reply.id, round));
            acts.extend(step.at_once(match crashes_in_round {
                true => vec![Input::Message(reply.id, MessageFault::Hold)],
                false => duplicate_and_hold(reply.id).into(),
            }));
        }
        if crashes_in_round && self.phase == Phase::First {
            acts.extend(self.restart(step, server));
        }
        acts
    }

    fn restart(&mut self, step: &Step<'_>, server: NodeId) -> Vec<Planned> {
        let mut acts = step.at_once(crash_and_restart(server).into());
        if self.meanwhile == Meanwhile::Nothing {
            acts.extend(self.begin_second_life(step, server));
        } else {
            self.phase = Phase::Between;
            let rival = self.random_other_server(step, server);
            let reads = false;
            acts.extend(self.client_request(step, AFTER_ANSWER, rival, reads));
        }
        acts
    }

    fn random_other_server(&mut self, step: &Step<'_>, server: NodeId) -> NodeId {
        let servers = step.assignment().servers;
        NodeId((server.0 + 1 + self.random.below(u64::from(servers) - 1) as u16) % servers)
    }

    fn begin_second_life(&mut self, step: &Step<'_>, server: NodeId) -> Option<Planned> {
        self.phase = Phase::Second(None);
        self.client_request(step, AFTER_ANSWER, server, self.reads)
    }

    /// Keeps the restarted server apart until `meanwhile` has happened, and then begins its second life.
    fn between(&mut self, step: &Step<'_>, server: NodeId) -> Vec<Planned> {
        let outbids = self.meanwhile == Meanwhile::Outbid && step.broadcast().is_some_and(|it| it.from != server);
        let mut acts = match outbids {
            true => drop_sent(step, |it| it.to != server),
            false => drop_sent(step, |it| it.from == server || it.to == server),
        };
        if outbids || winner(step).is_some_and(|it| it != server) {
            acts.extend(self.begin_second_life(step, server));
        }
        acts.extend(self.deliver_old_replies(step, server));
        acts
    }

    /// The server exchanges nothing but its questions and their replies.
    fn second_life(&mut self, step: &Step<'_>, server: NodeId) -> Vec<Planned> {
        let asks = step.broadcast().is_some_and(|it| it.from == server);
        let wins = winner(step) == Some(server);
        let may_send = asks && !wins && !self.is_muted;
        let replies_to_server = step.heard().is_some_and(|(_, from, _)| from == server);
        let mut acts = drop_sent(step, |sent| match sent.from == server {
            true => !may_send,
            false => sent.to == server && !replies_to_server,
        });
        let needs_end = self.phase == Phase::Second(None);
        if needs_end && (asks || wins) {
            acts.extend(self.hand_over(step, server));
        }
        acts.extend(self.deliver_old_replies(step, server));
        acts
    }

    /// Plans the end of the second life. The server is cut off, and a successor gets a request, so that it must find
    /// the outcome again. The rest restart and get no more requests, so that none of them settles it first.
    fn hand_over(&mut self, step: &Step<'_>, server: NodeId) -> Vec<Planned> {
        let (end, successor) = (step.world.now() + SECOND_LIFE, self.random_other_server(step, server));
        self.phase = Phase::Second(Some(end));
        let rest = Vec::from_iter(step.servers().filter(|it| *it != server && *it != successor));
        let clients = Vec::from_iter(step.world.ids().filter(|it| !step.world.protocol().is_server(*it)));
        let mut inputs = Vec::from_iter(rest.iter().copied().flat_map(crash_and_restart));
        inputs.push(Input::Partition(vec![rest, clients]));
        let faults = step.isolate(server).into_iter().chain(step.at_once(inputs));
        let mut acts = Vec::from_iter(faults.map(|act| Planned { at: end, ..act }));
        let reads = true;
        acts.extend(self.client_request(step, SECOND_LIFE, successor, reads));
        acts
    }

    /// If the server asks as it did in a round of its first life, it gets that round's replies at once.
    fn deliver_old_replies(&mut self, step: &Step<'_>, server: NodeId) -> Vec<Planned> {
        let kind = step.broadcast().filter(|it| it.from == server).map(|it| it.kind);
        let round = self.replies.iter().map(|(_, round)| *round).find(|it| Some(self.rounds[*it].as_str()) == kind);
        let due = self.replies.extract_if(.., |(_, it)| Some(*it) == round);
        step.at_once(due.map(|(id, _)| Input::Message(id, MessageFault::DeliverNow)).collect())
    }
}

impl Hunter for Lives {
    fn after(&mut self, step: &Step<'_>) -> Vec<Planned> {
        let assignment = step.assignment();
        self.messages += usize::from(step.heard().is_some());
        if self.phase == Phase::Starting {
            return self.begin(step);
        }
        let active = if assignment.has_leader() { step.broadcast().map(|it| it.from) } else { step.asked() };
        self.server = self.server.or(active);
        let Some(server) = self.server else {
            return Vec::new();
        };
        if let Some(round) = step.heard().and_then(|(id, ..)| self.questions.remove(&id)) {
            return self.keep_replies(step, server, round);
        }
        match self.phase {
            Phase::First => self.first_life(step, server),
            Phase::Between => self.between(step, server),
            Phase::Second(Some(end)) if step.world.now() >= end => {
                // Wait for the successor's answer, unless there was no request or it needs the isolated server.
                let expects_answer = !assignment.has_leader() && assignment.trial.minority_fails;
                if step.answered_client().is_some() || !expects_answer {
                    self.phase = Phase::Done;
                }
                Vec::new()
            }
            Phase::Second(_) => self.second_life(step, server),
            Phase::Starting | Phase::Done => Vec::new(),
        }
    }

    fn is_done(&self) -> bool {
        self.phase == Phase::Done || self.messages > MESSAGES_MAX
    }
}
