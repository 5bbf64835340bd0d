//! The challenges' lines of promise and fact.

use crate::protocol::{Decree, Paxos, Vote};
use crate::story::choices;
use engine::i18n::Lang;
use kit::distinct;
use kit::session::harm::{Figure, Harm, Played, TaskHarm};

pub const ALL: &[TaskHarm<Paxos>] = &[("break-quorums", two_values), ("break-promise", two_values)];

/// A value is chosen by the vote that completes its quorum, before anybody learns of it.
fn two_values(played: &Played<Paxos>, lang: Lang) -> Harm {
    let value = |vote: Vote| if let Decree::Value(value) = vote.decree { Some(value) } else { None };
    let chosen = distinct(choices(played).into_iter().filter_map(|(.., vote)| value(vote)));
    let fact = Figure::list(lang.pick("chosen", "已选定"), chosen.iter().map(ToString::to_string), lang);
    Harm::new(Figure::new(lang.pick("values allowed", "允许选定的值"), lang.pick("one", "一个")), fact)
        .parted_if(chosen.len() > 1, played.world.protocol().proposers())
}
