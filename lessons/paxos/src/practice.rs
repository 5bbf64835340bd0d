//! The questions of the tab *Practice*, and the fields that they share. All are about one value, and majorities.

mod acceptor;
mod chosen;
mod value;

use crate::protocol::{self, Ballot, Decree, Vote};
use crate::view::{tint, value_tint, value_words};
use crate::{OPENING, PaxosLesson};
use engine::i18n::{Lang, say};
use practice::{Field, Value};
use serde::{Serialize, Serializer};

practice::kinds!(PaxosLesson: acceptor::Acceptor, value::Proposal, chosen::Chosen);

/// The values that proposers want. They lie above all ballot numbers, so that nobody confuses the two.
const VALUES: [protocol::Value; 3] = [7, 8, 9];
/// The highest ballot number in a question.
const NUMBER_MAX: u64 = 6;

/// A vote for a plain number.
#[derive(Copy, Clone, PartialEq, Serialize)]
struct GivenVote {
    #[serde(serialize_with = "as_pair")]
    ballot: Ballot,
    value: protocol::Value,
}

impl GivenVote {
    fn of(vote: &Vote) -> Option<Self> {
        let Decree::Value(value) = vote.decree else { return None };
        Some(Self { ballot: vote.ballot, value })
    }
}

fn as_pair<S: Serializer>(ballot: &Ballot, to: S) -> Result<S::Ok, S::Error> {
    (ballot.number, ballot.proposer).serialize(to)
}

fn ballot_order(lang: Lang) -> &'static str {
    lang.pick("Ballots are ordered like decimals: 1.2 < 1.3 < 2.1.", "编号像小数一样比较：1.2 < 1.3 < 2.1。")
}

fn ballot_chip(ballot: Ballot, lang: Lang) -> Value {
    Value::chip(say!(lang, "ballot {ballot}", "编号 {ballot}"), tint(ballot))
}

fn value_chip(value: protocol::Value, lang: Lang) -> Value {
    Value::chip(value_words(Decree::Value(value), lang), value_tint(Decree::Value(value)))
}

fn vote_field(id: &str, label: &str, vote: Option<GivenVote>, lang: Lang) -> Field {
    let chips = vote.map(|it| [ballot_chip(it.ballot, lang), value_chip(it.value, lang)]);
    Field::new(id, label, chips.into_iter().flatten()).or(lang.pick("nothing", "无"))
}

/// What an acceptor says that it has accepted.
fn report_field(id: &str, acceptor: &str, vote: Option<GivenVote>, lang: Lang) -> Field {
    vote_field(id, &say!(lang, "{acceptor} accepted", "{acceptor} 已接受"), vote, lang)
}
