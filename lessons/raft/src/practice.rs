//! The questions of the tab *Practice*, and the fields that they share.

mod append;
mod commit;
mod logs;
mod newer_term;
mod vote;

use crate::protocol::{Log, Raft, Role, Term};
use crate::words::{term_chip, term_tint};
use crate::{OPENING, RaftLesson};
use engine::i18n::{Lang, Text, say};
use engine::sim::Slot;
use practice::{Field, Value};
use serde::Serialize;

practice::kinds!(RaftLesson: vote::Vote, append::Append, commit::Commit, newer_term::NewerTerm, logs::Electable, logs::Kept);

/// The longest log and the highest term in a question.
const ENTRIES_MAX: usize = 6;
const TERM_MAX: Term = 9;

static LEGEND: Text = Text::new(
    "In a Raft log, t2 means an entry of term 2. The number above an entry is its index.",
    "在 Raft 的日志中，t2 表示任期 2 的条目，条目上方的数字是它的索引。",
);

/// The terms of a log's entries, if it is small enough to think about.
fn terms(log: &Log) -> Option<Vec<Term>> {
    let is_small = log.entries().len() <= ENTRIES_MAX && log.last_term() <= TERM_MAX;
    is_small.then(|| log.entries().iter().map(|entry| entry.term).collect())
}

fn term_value(term: Term, lang: Lang) -> Value {
    let (words, tint) = term_chip(term, lang);
    Value::chip(words, tint)
}

fn term_field(id: &str, term: Term, lang: Lang) -> Field {
    Field::new(id, lang.pick("term", "任期"), [term_value(term, lang)])
}

fn vote_field(voted_for: Option<&str>, term: Term, lang: Lang) -> Field {
    let vote = match voted_for {
        Some(name) => say!(lang, "{name}, in term {term}", "{name}（任期 {term}）"),
        None => say!(lang, "nobody in term {term}", "任期 {term} 内尚未投票"),
    };
    Field::words("vote", lang.pick("voted for", "已投给"), vote)
}

fn entry_value(term: Term) -> Value {
    Value::chip(format!("t{term}"), term_tint(term))
}

/// The field `log`: each entry's term, below its index.
fn log_field(terms: &[Term], lang: Lang) -> Field {
    let entries = terms.iter().zip(1..).map(|(term, index)| entry_value(*term).captioned(index));
    Field::new("log", lang.pick("log", "日志"), entries).or(lang.pick("empty", "空"))
}

/// Another server's log by its terms. The stage labels entries with their commands.
fn revealed_log(slot: &Slot<Raft>, lang: Lang) -> Option<Field> {
    let terms = terms(&slot.disk.log).filter(|terms| !terms.is_empty())?;
    Some(Field::new("log", lang.pick("log", "日志"), terms.into_iter().map(entry_value)))
}

/// A role in a cluster without pre-vote.
#[derive(Copy, Clone, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
enum GivenRole {
    Follower,
    Candidate,
    Leader,
}

impl GivenRole {
    fn of(role: Role) -> Self {
        match role {
            Role::Follower | Role::PreCandidate => Self::Follower,
            Role::Candidate => Self::Candidate,
            Role::Leader => Self::Leader,
        }
    }

    fn name(self, lang: Lang) -> &'static str {
        match self {
            Self::Follower => lang.pick("follower", "跟随者"),
            Self::Candidate => lang.pick("candidate", "候选人"),
            Self::Leader => lang.pick("leader", "领导者"),
        }
    }
}
