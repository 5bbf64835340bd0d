//! The challenges' lines of promise and fact.

use crate::mode::Mode;
use crate::protocol::Voting;
use crate::protocol::majority::{Input, Majority, Output, square};
use engine::i18n::{Lang, say};
use kit::session::harm::{Call, Figure, Harm, Played, TaskHarm};

pub const ALL: &[TaskHarm<Voting>] = &[("break-silence", wrong_result), ("break-input", wrong_result)];

/// What the line shows before the first request.
const FIRST_INPUT: Input = Input(7);

fn wrong_result(played: &Played<Voting>, lang: Lang) -> Harm {
    let calls = played.calls();
    let input = |call: &Call<Voting>| Majority::request_of(call.request).copied().unwrap_or(FIRST_INPUT);
    let output = |call: &Call<Voting>| Majority::reply_of(call.reply?).copied();
    let wrong = calls.iter().find(|call| matches!(output(call), Some(Output::Value(it)) if it != square(input(call))));
    let shown = wrong.or_else(|| calls.iter().rfind(|call| call.reply.is_some())).or(calls.last());
    let asked = shown.map_or(FIRST_INPUT, input);
    let result = match shown.and_then(output) {
        Some(Output::Value(value)) => value.to_string(),
        Some(Output::NoMajority) => say!(lang, "no result", "没有结果"),
        None => "–".to_owned(),
    };
    let promise = Figure::new(say!(lang, "{}² is", "{}² 等于", asked.0), square(asked));
    Harm::new(promise, Figure::new(lang.pick("the client got", "客户端得到"), result))
        .parted_if(wrong.is_some(), wrong.map(|call| call.client))
}
