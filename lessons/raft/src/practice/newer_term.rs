//! `raft/newer-term`: what a message proves about terms and their leaders.
//!
//! The learner is a server that receives a message, and judges a claim about the others. One step can give three
//! questions, one for each claim.
//!
//! `given` takes the question from a step of a recorded run, `answer` reads the solution from what that step did,
//! and `explain` names the case and outlines the fields that decide it.

use super::{GivenRole, TERM_MAX, term_field, vote_field};
use crate::protocol::{Message, Note, Raft, Term};
use engine::i18n::{Lang, Text, say};
use engine::sim::{NodeId, What};
use practice::{Answer, CANNOT_TELL, Case, Explanation, Form, Kind, NO, Outcome, Prompt, View, WrongRule, YES};
use serde::Serialize;

#[derive(Serialize)]
pub struct NewerTerm {
    servers: usize,
    role: GivenRole,
    term: Term,
    voted_for: Option<String>,
    message: Heard,
    claim: Claim,
}

#[derive(Serialize)]
struct Heard {
    from: String,
    rpc: Rpc,
    term: Term,
}

#[derive(Copy, Clone, PartialEq, Serialize)]
enum Rpc {
    RequestVote,
    AppendEntries,
    AppendEntriesReply,
}

/// The statement that the learner judges as true, false or impossible to tell.
#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum Claim {
    /// Some server has gone beyond the term that the node was in.
    NewerTerm,
    /// This server has won the message's term.
    Elected {
        server: String,
        #[serde(skip)]
        id: NodeId,
    },
}

// The claims, by `View::variation`.
const NEWER_TERM_BEGUN: u8 = 0;
const SENDER_ELECTED: u8 = 1;
/// The candidate that this server voted for has won, although another server sends AppendEntries.
const OWN_CHOICE_ELECTED: u8 = 2;

impl Kind for NewerTerm {
    type P = Raft;
    const ID: &str = "newer-term";
    const TITLE: &Text = &Text::new("What a message proves about terms", "消息能证明任期的哪些情况");
    const FORM: Form = Form::Know;
    const VARIATIONS: u8 = 3;
    const CASES: &[Case] = &[
        Case::new("higher-term", "A message carries a higher term", "消息带来更高的任期").answered(YES),
        Case::new("same-term", "No news of a higher term", "没有更高任期的消息").answered(CANNOT_TELL),
        Case::new("own-term", "A candidate for the term that you lead", "有人竞选你所领导的任期").answered(NO),
        Case::new("leader-heard", "Only a leader sends AppendEntries", "只有领导者才发 AppendEntries").answered(YES),
        Case::new("other-leader", "Another server has won that term", "该任期已由别的服务器当选").answered(NO),
        Case::new("candidate-heard", "A candidate may have won already", "候选人可能已经当选").answered(CANNOT_TELL),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "A message shows how things stood when it was sent. Terms never go back, only a leader sends AppendEntries, and a term has at most one leader. But others can begin an election, or win one, before you hear of it.",
            "消息只反映发出时的情况。任期不会倒退，只有领导者才发送 AppendEntries，每个任期至多有一个领导者。但在你得知之前，别的服务器就可能发起选举，甚至当选。",
        )
    }

    fn given(view: &View<'_, Raft>) -> Option<Self> {
        let ((from, message), server) = (view.message()?, view.node?.server()?);
        let (role, own_term) = (GivenRole::of(server.role), server.current_term);
        let term = message.term().filter(|it| own_term > 0 && (own_term..=TERM_MAX).contains(it))?;
        let rpc = match message {
            Message::RequestVote(_) if term > own_term || role == GivenRole::Leader => Rpc::RequestVote,
            Message::AppendEntries(_) => Rpc::AppendEntries,
            Message::AppendEntriesReply(_) if role == GivenRole::Leader => Rpc::AppendEntriesReply,
            _ => return None,
        };
        let elected = |id: NodeId| Claim::Elected { server: view.name(id), id };
        let claim = match (view.variation, rpc) {
            (NEWER_TERM_BEGUN, _) => Claim::NewerTerm,
            (SENDER_ELECTED, Rpc::RequestVote | Rpc::AppendEntries) => elected(from),
            (OWN_CHOICE_ELECTED, Rpc::AppendEntries) => {
                elected(server.voted_for.filter(|id| *id != from && *id != view.me)?)
            }
            _ => return None,
        };
        Some(Self {
            servers: view.protocol.server_ids().count(),
            role,
            term: own_term,
            voted_for: server.voted_for.map(|id| view.name(id)),
            message: Heard { from: view.name(from), rpc, term },
            claim,
        })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let Heard { from, rpc, term } = &self.message;
        let situation = match rpc {
            Rpc::RequestVote => say!(lang, "{from} asks for your vote.", "{from} 请求你投票。"),
            Rpc::AppendEntries => say!(lang, "{from} sends you AppendEntries.", "{from} 发来 AppendEntries。"),
            Rpc::AppendEntriesReply => {
                say!(lang, "{from} answers your AppendEntries.", "{from} 答复了你的 AppendEntries。")
            }
        };
        let claim = match &self.claim {
            Claim::NewerTerm => say!(
                lang,
                "Has any server begun a term above {} by now?",
                "此刻是否已有服务器进入高于 {} 的任期？",
                self.term
            ),
            Claim::Elected { server, .. } => say!(
                lang,
                "Has {server} won the election of term {term} by now?",
                "此刻 {server} 是否已赢得任期 {term} 的选举？"
            ),
        };
        let question = say!(
            lang,
            "There are {} servers, and a message can take any time. {claim}",
            "共有 {} 台服务器，消息的延迟没有上限。{claim}",
            self.servers
        );
        Prompt::new(situation, question)
            .role(self.role.name(lang))
            .state(term_field("term", self.term, lang))
            .state(vote_field(self.voted_for.as_deref(), self.term, lang))
            .event(term_field("heard-term", *term, lang))
            .claim(lang)
    }

    fn answer(&self, outcome: &Outcome<'_, Raft>) -> Option<Answer> {
        Some(Answer::truth(self.is_true(outcome)))
    }

    fn truth(&self, outcome: &Outcome<'_, Raft>, lang: Lang) -> String {
        let (own, term) = (self.term, self.message.term);
        match (&self.claim, self.is_true(outcome)) {
            (Claim::NewerTerm, true) => say!(lang, "A term above {own} has begun.", "高于 {own} 的任期已经开始。"),
            (Claim::NewerTerm, false) => say!(lang, "Term {own} is still the newest.", "任期 {own} 仍是最新的。"),
            (Claim::Elected { server, .. }, true) => {
                say!(lang, "{server} has won term {term}.", "{server} 已在任期 {term} 当选。")
            }
            (Claim::Elected { server, .. }, false) => {
                say!(lang, "{server} has not won term {term}.", "{server} 没有在任期 {term} 当选。")
            }
        }
    }

    fn wrong_rules(&self, right: &Answer) -> Vec<WrongRule> {
        vec![WrongRule::new("what you have not heard of has not happened", NO).only_if(right.has(CANNOT_TELL))]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let Heard { from, rpc, term } = &self.message;
        let (case, reason) = match (&self.claim, rpc) {
            (Claim::NewerTerm, _) if *term > self.term => (
                "higher-term",
                say!(
                    lang,
                    "{from} was in term {term} when it sent this, and terms never go back. A term begins with its election, whether or not anybody wins.",
                    "{from} 发出这条消息时已在任期 {term}，而任期不会倒退。选举一发起，任期就开始了，不论是否有人当选。"
                ),
            ),
            (Claim::NewerTerm, _) => (
                "same-term",
                say!(
                    lang,
                    "The message shows only that {from} was in term {term} when it sent it. Another server's election timer may have expired, and you would not know until a message with the higher term reached you.",
                    "这条消息只说明 {from} 发出它时在任期 {term}。别的服务器可能已经选举超时，而在带有更高任期的消息到达之前，你无从得知。"
                ),
            ),
            (Claim::Elected { server, .. }, Rpc::AppendEntries) if server == from => (
                "leader-heard",
                say!(
                    lang,
                    "Only a leader sends AppendEntries, so {from} has won term {term}, with or without your vote. That stays true even if it has since crashed or stepped down.",
                    "只有领导者才发送 AppendEntries，所以不论有没有你的一票，{from} 都已在任期 {term} 当选。即使它随后崩溃或退位，这个事实也不变。"
                ),
            ),
            (Claim::Elected { server, .. }, Rpc::AppendEntries) => (
                "other-leader",
                say!(
                    lang,
                    "Only a leader sends AppendEntries, so {from} has won term {term}. Each server votes once in a term, so {server} cannot have a majority in it too.",
                    "只有领导者才发送 AppendEntries，所以任期 {term} 当选的是 {from}。每台服务器在一个任期只投一票，{server} 不可能也得到多数票。"
                ),
            ),
            // Only RequestVote is left. `given` admits one of the receiver's own term only if the receiver leads.
            _ if *term == self.term => (
                "own-term",
                say!(
                    lang,
                    "You lead term {term}, so a majority voted for you. Each server votes once in a term, so {from} cannot have a majority in it too.",
                    "你是任期 {term} 的领导者，说明多数派把票投给了你。每台服务器在一个任期只投一票，{from} 不可能也得到多数票。"
                ),
            ),
            _ => (
                "candidate-heard",
                say!(
                    lang,
                    "{from} was a candidate for term {term} when it sent this, and a majority need not include you. It may have won while the request was on its way, or it may still lack the votes.",
                    "{from} 发出请求时是任期 {term} 的候选人，而多数派不一定要包括你。请求还在路上时它就可能已经当选，也可能至今没有凑够票。"
                ),
            ),
        };
        Explanation::new(case, reason).outline(&["term", "heard-term"])
    }
}

impl NewerTerm {
    fn is_true(&self, outcome: &Outcome<'_, Raft>) -> bool {
        match self.claim {
            Claim::NewerTerm => outcome.world.slots().iter().any(|slot| slot.disk.current_term > self.term),
            Claim::Elected { id, .. } => outcome.trace.iter().any(|record| match record.what {
                What::Noted { node, note: Note::BecameLeader { term } } => node == id && term == self.message.term,
                _ => false,
            }),
        }
    }
}
