//! The store of MIT 6.5840's labs since 2025: a put names the version that it expects, and raises it by one.
//!
//! The rules for puts are those of the course's `models1/kv.go`. That model does not look at the version that a get
//! answers, and has no `ErrNoKey`. This one checks both.
//!
//! A `Content` is a value or nil. The methods of [`Model`] after `apply` only prune the search.

use super::datum::Datum;
use super::edn::Wrong;
use super::fields::{Entry, Role, Within};
use super::hand::{Described, written};
use super::names::Names;
use super::operation::{History, Translated, check_known, content, error_at_answer, history, not_empty, wrong};
use super::pair::Call;
use crate::checks::linearizable::register::Content;
use crate::checks::linearizable::{Model, Part};
use crate::i18n::{Text, text};

/// One key of the store. It begins without a value, at version 0.
#[derive(Clone, Debug, Default)]
pub(super) struct Versioned {
    /// Pairs of an observed version and the time by which the key had reached it. Both ascend.
    reached: Vec<(u64, u64)>,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Input {
    /// `Get(true)` answers with the value and the version, and `Get(false)` with the value alone.
    Get(bool),
    /// The value, the expected version, and the reply. One state allows several replies, so the model must know which
    /// to give. The effect does not depend on it.
    Put(Content, u64, Reply),
}

#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Reply {
    Stored,
    /// The key has another version.
    Version,
    /// The put expected a version above 0, but the key was never written.
    NoKey,
    /// Either stored or not, but decided before the return.
    Maybe,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Output {
    Holds(Content, Option<u64>),
    Put(Reply),
}

impl Model for Versioned {
    type Input = Input;
    type Output = Output;
    type State = (Content, u64);

    fn start(&self) -> Self::State {
        (None, 0)
    }

    fn apply(&self, state: &Self::State, input: &Input) -> Option<(Self::State, Output)> {
        let (held, version) = state;
        Some(match input {
            Input::Get(has_version) => (state.clone(), Output::Holds(held.clone(), has_version.then_some(*version))),
            Input::Put(value, expected, recorded) => {
                let version_matches = expected == version;
                let reply = match recorded {
                    Reply::Maybe => Reply::Maybe,
                    _ if version_matches => Reply::Stored,
                    Reply::NoKey if *version == 0 => Reply::NoKey,
                    _ => Reply::Version,
                };
                let after = if version_matches { (value.clone(), version + 1) } else { state.clone() };
                (after, Output::Put(reply))
            }
        })
    }

    /// Whether an operation is read-only, as a get and a refused put are.
    fn observes(&self, _: &Input, output: &Output) -> bool {
        !matches!(output, Output::Put(Reply::Stored | Reply::Maybe))
    }

    /// The latest time at which it is worth trying an unanswered operation. An unanswered get is never worth it.
    /// Versions only grow, so a put changes nothing once the key is past the version that it expects.
    fn useful_until(&self, input: &Input) -> u64 {
        let Input::Put(_, expected, _) = input else {
            return 0;
        };
        let first_higher = self.reached.partition_point(|(version, _)| version <= expected);
        self.reached.get(first_higher).map_or(u64::MAX, |(_, at)| *at)
    }

    /// Fills `reached` from the answers in a history.
    fn fitted(&self, history: &[Part<'_, Self>]) -> Self {
        let observed_version = |part: &Part<'_, Self>| {
            let answer = part.operation.answer.as_ref().filter(|_| part.is_needed)?;
            let version = match (&part.operation.input, &answer.output) {
                (_, Output::Holds(_, version)) => (*version)?,
                (Input::Put(_, expected, _), Output::Put(Reply::Stored)) => expected + 1,
                _ => return None,
            };
            Some((version, answer.at.max(part.operation.called)))
        };
        let mut reached: Vec<(u64, u64)> = history.iter().filter_map(observed_version).collect();
        reached.sort_unstable();
        // Reaching a version implies having reached all lower ones, so each gets the earliest time of any above it.
        let mut earliest = u64::MAX;
        for (_, at) in reached.iter_mut().rev() {
            earliest = earliest.min(*at);
            *at = earliest;
        }
        Self { reached }
    }
}

impl Described for Versioned {
    fn describe(&self, (held, version): &Self::State, _: &Input, _: &Names) -> Text {
        let value = held.as_ref().map_or_else(|| "nil".to_owned(), written);
        text!("the value is {value} at version {version}", "值为 {value}，版本号为 {version}")
    }
}

fn parse_error_reply(value: &Datum) -> Option<Reply> {
    match value.name()? {
        "ErrVersion" => Some(Reply::Version),
        "ErrNoKey" => Some(Reply::NoKey),
        "ErrMaybe" => Some(Reply::Maybe),
        _ => None,
    }
}

/// Whether a value is one of the errors that this model reads as an answer.
pub(super) fn is_reply(value: &Datum) -> bool {
    parse_error_reply(value).is_some()
}

/// Takes `ErrVersion`, `ErrNoKey` or `ErrMaybe` out of an entry, so that it counts as an answer and not as a failure.
pub(super) fn reply(entry: &mut Entry<'_>, within: &[Within]) -> Option<Datum> {
    // If the error is in the field that the user named as the status, that field then reads "ok".
    let mut named = entry.named.iter_mut();
    if let Some((_, status)) = named.find(|it| it.0 == Role::Status && is_reply(&it.1.value)) {
        return Some(std::mem::replace(&mut status.value, Datum::Text("ok".to_owned())));
    }
    let all = entry.remove(within, &["err", "error", "status"]);
    let (replies, others): (Vec<_>, _) = all.into_iter().partition(|it| is_reply(&it.value));
    entry.rest.extend(others);
    replies.into_iter().next().map(|it| it.value)
}

/// Merges the separate version and error fields into `[argument, answer]`. The version joins a put's argument or a
/// get's answer, as `{:value V, :version N}`. An error replaces the answer, except that a get's `ErrNoKey` is version
/// 0.
pub(super) fn merge_version(
    is_get: bool,
    [argument, answer]: [Option<Datum>; 2],
    version: Option<Datum>,
    reply: Option<Datum>,
) -> [Option<Datum>; 2] {
    let with_version = |value: Option<Datum>, version: Option<Datum>| {
        let Some(version) = version else { return value };
        let pairs = [("value", value.unwrap_or(Datum::Nil)), ("version", version)];
        Some(Datum::map(pairs.map(|(name, it)| (Datum::Keyword(name.to_owned()), it)).into()))
    };
    match (is_get, reply.as_ref().and_then(parse_error_reply)) {
        (false, _) => [with_version(argument, version), reply.or(answer)],
        (true, None) => [argument, with_version(answer, version)],
        (true, Some(Reply::NoKey)) => [argument, with_version(answer, Some(Datum::Number(0)))],
        (true, Some(_)) => [argument, reply],
    }
}

/// Translates calls. A value with its version is a map of `value` and `version`.
pub(super) fn store_history(calls: &mut [Call]) -> Result<History<Versioned>, Wrong> {
    history(calls, |call| {
        check_known(call, "versioned-kv", &["get", "put"])?;
        if call.key.is_none() {
            return Err(wrong(call, text!("the operation has no key; write `key`", "操作没有键；请写出 `key`")));
        }
        match &call.end {
            _ if call.f == "put" => put(call),
            None => Ok((Input::Get(false), None)),
            Some((_, answer)) if is_reply(answer) => Err(unexpected_answer(call, answer)),
            Some((_, answer)) => {
                let (value, version) = value_and_version(call, answer)?;
                Ok((Input::Get(version.is_some()), Some(Output::Holds(value, version))))
            }
        }
    })
}

fn put(call: &Call) -> Result<Translated<Versioned>, Wrong> {
    let (value, Some(version)) = value_and_version(call, &call.argument)? else {
        let why = text!(
            "the put has no version; write the one that it expects as `version`, name its field with `--field version=NAME`, or use the model `kv`",
            "这个 put 没有版本号；请把它期望的版本号写在 `version` 中，或用 `--field version=字段名` 指明字段，或改用模型 `kv`"
        );
        return Err(wrong(call, why));
    };
    let Some((_, answer)) = &call.end else {
        return Ok((Input::Put(value, version, Reply::Stored), None));
    };
    let is_echo = *answer == call.argument || Some(answer) == call.argument.get("value");
    let is_done = matches!(answer, Datum::Nil | Datum::Bool(true)) || matches!(answer.name(), Some("ok" | "OK"));
    let reply = parse_error_reply(answer).or((is_echo || is_done).then_some(Reply::Stored));
    let reply = reply.ok_or_else(|| unexpected_answer(call, answer))?;
    Ok((Input::Put(value, version, reply), Some(Output::Put(reply))))
}

fn value_and_version(call: &Call, both: &Datum) -> Result<(Content, Option<u64>), Wrong> {
    let value = not_empty(content(both.get("value").unwrap_or(&Datum::Nil)));
    match both.get("version") {
        None => Ok((not_empty(content(both)), None)),
        Some(Datum::Number(version @ 0..)) => Ok((value, Some(version.unsigned_abs()))),
        Some(other) => {
            let why = text!(
                "the version is {other}; write a whole number from 0",
                "版本号是 {other}；请写一个不小于 0 的整数"
            );
            Err(wrong(call, why))
        }
    }
}

fn unexpected_answer(call: &Call, answer: &Datum) -> Wrong {
    let f = &call.f;
    let why = text!(
        "`{f}` answers {answer}; write `err` as OK or ErrNoKey, or for a put also as ErrVersion or ErrMaybe",
        "`{f}` 的答复是 {answer}；`err` 请写 OK 或 ErrNoKey，put 还可以写 ErrVersion 或 ErrMaybe"
    );
    error_at_answer(call, why)
}

#[cfg(test)]
mod tests {
    use super::super::unreduced::{assert_agrees, random_history};
    use super::*;
    use crate::checks::linearizable::{Answer, Limits, Operation, Value, Verdict, check_by_key_within};

    fn put_at(version: u64, value: u32) -> Input {
        Input::Put(Some(Value::Number(i64::from(value))), version, Reply::Stored)
    }

    #[test]
    fn timeouts_are_judged_as_without_reductions() {
        for seed in 0..2_000 {
            let history = random_history::<Versioned>(seed, |below| {
                let (version, value) = (u64::from(below(3)), below(2));
                let held = (version > 0).then_some(Value::Number(i64::from(value)));
                match below(3) {
                    0 => (Input::Get(true), Output::Holds(held, Some(version))),
                    _ => (put_at(version, value), Output::Put(Reply::Stored)),
                }
            });
            assert_agrees(&Versioned::default(), &history);
        }
    }

    #[test]
    fn it_is_forgotten_which_of_two_timeouts_raised_the_version() {
        let mut history: Vec<Operation<Versioned>> = Vec::new();
        let mut call = |input: Input, output: Option<Output>| {
            let called = 2 * history.len() as u64;
            let answer = output.map(|output| Answer { at: called + 1, output });
            history.push(Operation { client: 0, called, input, answer });
        };
        // In each round, either of two timed-out puts raised the version. A search that remembered which would face
        // 2^50 cases before it could reject the last get.
        for round in 0..50 {
            call(put_at(2 * round, 1), None);
            call(put_at(2 * round, 2), None);
            call(put_at(2 * round + 1, 3), Some(Output::Put(Reply::Stored)));
        }
        call(Input::Get(false), Some(Output::Holds(None, None)));
        let (keys, limits) = (vec![0; history.len()], Limits { effort: 0, ..Limits::of(1_000) });
        let report = check_by_key_within(&Versioned::default(), &history, &keys, &limits);
        assert!(matches!(report.verdict, Verdict::Not(_)), "{report:?}");
    }
}
