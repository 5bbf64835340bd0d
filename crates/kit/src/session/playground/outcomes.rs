//! The outcomes of a playground's two sides: the lesson's words and, where those are equal, what a client was told.

use super::setup::{Setup, Side};
use crate::session::lesson::playground::Outcome;
use crate::session::run::session::Session;
use crate::session::script::Entry;
use crate::session::world::state::State;
use crate::session::world::trace::AnyEvent;
use engine::i18n::{Lang, say};
use engine::sim::{Input, Micros};

/// How many of the learner's latest requests are compared.
const REQUESTS_MAX: usize = 4;

/// Each side is a run, and a state that it has been in.
pub(super) fn outcomes(setup: &Setup, sides: [(&Session, &State); 2], lang: Lang) -> [Outcome; 2] {
    let mut both = Side::BOTH.map(|side| {
        let (run, state) = sides[side];
        setup.playground.outcome([&setup.starts[side].state, state], run.trace(), lang)
    });
    if both[0].words == both[1].words {
        let [one, other] = Side::BOTH.map(|side| answers(setup, side, sides[side], lang));
        for (age, ((at, one), (other_at, other))) in one.into_iter().zip(other).enumerate() {
            let Some((one, other)) = one.zip(other).filter(|(one, other)| at == other_at && one != other) else {
                continue;
            };
            let when = if age == 0 { "" } else { lang.pick("for an earlier request, ", "对更早的一个请求，") };
            for (outcome, told) in both.iter_mut().zip([one, other]) {
                outcome.words = say!(lang, "{}; {when}{told}", "{}；{when}{told}", outcome.words);
            }
            break;
        }
    }
    both
}

/// The time of each of the learner's latest requests, the last first, and what its client has been told.
pub(super) fn answers(
    setup: &Setup,
    side: Side,
    (run, state): (&Session, &State),
    lang: Lang,
) -> Vec<(Micros, Option<String>)> {
    let script = &run.branch().script;
    let acts = &script.0[..script.count_before(state.at.steps)];
    let latest = acts.iter().rev().take_while(|it| it.step >= setup.starts[side].state.at.steps);
    let requests = latest.filter(|it| matches!(it.input, Input::Request(..))).take(REQUESTS_MAX);
    requests.map(|it| (it.at, answer(run, state, it, lang))).collect()
}

/// What the client has been told of a request by the time of a state. `None` if the request has not begun.
fn answer(run: &Session, state: &State, entry: &Entry, lang: Lang) -> Option<String> {
    let (Input::Request(client, payload), trace) = (&entry.input, run.trace()) else { return None };
    let (request, name) = (state.world.request(payload, lang)?, state.world.name(*client));
    let mut records = trace.range(run.first_record(entry.step, entry.at)?.id.0, state.at.records);
    let number = records.find_map(|record| match record.what {
        AnyEvent::Invoked { client: by, op } if by == *client => {
            (record.step == entry.step || trace.request(record.id, lang)?.0 == request).then_some(op)
        }
        _ => None,
    })?;
    let end =
        records.find(|it| matches!(it.what, AnyEvent::Replied { client: by, op, .. } if (by, op) == (*client, number)));
    Some(match end.map(|end| trace.reply(end.id, lang)) {
        Some(Some((reply, _))) => say!(lang, "{name} is told “{reply}”", "{name} 得到答复“{reply}”"),
        Some(None) => say!(lang, "{name} gives up", "{name} 放弃了"),
        None => say!(lang, "{name} has no answer", "{name} 没有得到答复"),
    })
}
