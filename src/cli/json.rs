//! Results as JSON. Field names are stable, as are the values listed here. Human-readable fields use the command
//! line's language, which `--lang en` pins: `title`, `help`, `label`, `claim`, `why`, `words`, `request`, `reply`,
//! and the `summary` of a lesson.
//!
//! `lessons`: `engine`, `lessons[]` of `id`, `stage`, `title`, `summary`, `minutes`, `params[]` of `key`, `help`,
//! `kind` (`choice`, `range`, `flag`), `default`, `choices[]` or `low`, `high`, `unit`; `requests[]` and `lies[]` of `act`
//! (an example: a line of a script without its time) and `params` (of a run that takes it); `stories[]` of
//! `cards[]` (their ids) and `zones` (whether the lesson lays out its own stage); `rules[]` of `id` and `needed[]` (the
//! lines that solve it). With `--variants` also
//! `variants[]` of `name`, `label`, `property` (the one it breaks), `claim`, `runs_max` (the most runs `fuzz` needs
//! to find it), `params` (the settings for those runs), `script[]` and `link` (of the shortest run that shows it),
//! `page` (the page about the real system that had the bug).
//!
//! `questions`: `questions[]` of `id` (`raft/vote/17`), `kind` (`raft/vote`),
//! `form` (`do`, `know`, `work-out`), `case`, `text`, `given` (its fields depend
//! on the kind), `options[]` of `id` and `text`; `choose_all`, `answer[]` (the ids of the right options), `reason`, `link`
//! (the run), `twin` (a second run that is the same to the node, or null) and `page` (the question's address). Only `text`
//! and `reason` depend on the language.
//!
//! `run`: `engine`, `lesson`, `seed`, `params`, `digest`, `step`, `now_us`, `at_limit`, `inputs`,
//! `limit` (`steps`, `work`, or null),
//! `held`, `properties[]` of `id`, `kind` (`always`, `sometimes`, `eventually`), `verdict`
//! (`holding`, `pending`, `violated`, `witnessed`), and for the last two `step`, `at_us`, `why`,
//! and for `holding` an `exception` if something went wrong that the claim does not cover;
//! `tasks[]` of `id`, `fits`, `solved`; `link` (null when the run is too long for one). With
//! `--trace` also `trace[]` of `id`, `step`, `at_us`, `node` (from 1, or null), `kind`, `words`,
//! `cause`, `message` (the number by which scripts name it; null unless one is sent, received or lost), `note` and
//! `values` (of a note: see docs/reference/exports.md);
//! with `--history` also `history[]` of `client` (from 1), `name`, `op`, `request`,
//! `invoked_us`, `invoked_id`, `outcome` (`ok`, `unknown`, `pending`), `reply` (null unless `ok`),
//! `ended_us`, `ended_id` (null while `pending`), and `linearizable`: null where nothing is read and
//! written, else `verdict` (`linearizable`, `not-linearizable`, `gave-up`), `operations`, `pending`,
//! `configurations`, `order[]` (of all, or of what came before the answer that fits nowhere), `core[]`
//! (the fewest that have no order), `stuck` (that operation, or null); with `--print-script` also `script`.
//!
//! `fuzz`: `engine`, `held`, `lessons[]` of `lesson`, `params`, `variant` and `runs_max` (null unless
//! one was named), `from`, `to`, `runs`, `steps`, `violations[]` of `seed`, `property`, `step`,
//! `at_us`, `acts`, `why`, `link`, and `small`: null, or with `--minimise` the same of the smallest
//! run that was made of it, its `runs` (spent on that), `params` and `script[]` besides.
//!
//! `explore`: `engine`, `lesson` with `params`, `seed` and `budgets`, or `model` with `params` and
//! `symmetry`; `distinct`, `generated`, `depth`, `seconds`, `bytes`, `stopped` (`complete`,
//! `violated`, `states`, `bytes`, `time`, `interrupted`), `property` (that was violated in the fewest actions, or
//! null), `link` (of that, or null), `properties[]` of `id`, `kind`, `verdict` as in `run` (or `unknown`,
//! when not every state was visited), and once
//! found `actions`, `path[]` (the actions of a model, the lines of a script), `link`, and for a
//! lesson `inputs`, `step`, `at_us`, `why`.
//!
//! `measure`: `engine`, `experiment`, `params`, `seed`, `trials` (per point), `summary` (`mean` or `share` with its
//! 95 % interval, `median` with the 10th and 90th percentile), `x` and `y` of `label`, `unit`, `log`; `series[]` of
//! `label`; `theory[]` of `label`, `series` (the index of the series it describes; null for a common mistake);
//! `points[]` of `series` (an index), `x`, `trials` (those that yielded a number), `value`, `low`, `high`, `mean`,
//! `min`, `p10`, `p50`, `p90`, `p99`, `max` (null when none did), `theory[]` (in the order above; null where it makes
//! no prediction). Without an experiment: `engine`, `experiments[]` of `experiment`, `lesson`, `title`, `trials`,
//! `params[]` as in `lessons`.
//!
//! `design`: `level` (9 is the open one), `design` (its choices), `coins`, `budget` (or null), `won`, `page` (its
//! address); `cells[]` of `incident` (`server`, `loss`, `provider`, `cache`, `database`, `deletion`, `zone`, `split`,
//! `monitor`, `encore`), `passed`, `reason` (null, `SplitBrain`, `Deleted`, `NotCopied`, `ChargedTwice`, `NotCharged`,
//! `Storm`, `DeadServer`, `NoHealthyServer`, `LostMessage`, `SlowProvider`, `NoCache`, `DatabaseBusy`, `NoDatabase`,
//! `WaitsForStandby`, `TooSlow`), `why`, `pages_percent`, `orders_percent`, `lost`, `charged_twice`, `order_ms` (the
//! median), `failed_but_charged`, `causes[]` of `target` (the field that missed it), `reason` and `why`,
//! `digest`, `link` (of its run in the lesson), `page` (of that run beside the design).
//!
//! `what-if`: see docs/reference/what-if.md.
//!
//! `check`: `engine`, `language` (the version of Python and its prelude), `assignment`, `from`, `to`, `runs`, `held`,
//! `stopped`, `words` (the verdict), `properties[]` of `id`, `claim`, `verdict` (`holding`, `violated`, or `unknown`
//! beside a failure); `costs[]` of `id`, `label`, `value`, `reference`, `limit` (none if a property is violated without
//! faults); `failure`: null, or `property` (or `cost`), `why`, `line` (or null), `seed`, `script[]`, `digest`, `link`,
//! `sides[]` of `title` (human-readable), `step` and `steps[]`. `trace`: null, or with `--trace` `steps[]` and `cut_short`.
//! A step has `step`, `at_us`, `server` (`S1`), `kind` (`start`, `restart`, `crash`, `timer`, `message`, `request`),
//! `handler`, `words`, `timer`; `received`: null, or `message` (its number), `from`, `text`, `repeats` (an earlier step,
//! or null); `origin`: null, or the `step` and `line` that sent the message or set the timer; and `effects[]` of `line`
//! (or null), `words` and `kind`: `print` and `announce` with `text`; `send` and `reply` with `message`, `to`, `text`,
//! `lost`; `set-timer` with `name`, `delay_us`; `cancel-timer` with `name`; `change` with `name`, `before`, `after`
//! (as Python's `repr` writes them, or null); `error`.
//!
//! `grade`: `engine`, `solved`, `submissions[]` of `name`, `task`, `solved`, `why`, `steps`, `faults`, `digest`, `file`,
//! `copied` (`site`, `class`, or null). With `--marks`: `tasks[]`, `students[]` of `name`, `id`, `points[]` (1, 0, or
//! null where nothing was handed in or the point is not known), `total` (null while a doubt concerns the student), `notes[]`. If programs were handed in, there is also `programs` of
//! `language`, `from`, `to`, and their submissions have `property` and `link` (of the failure, or else of the program).
//!
//! `lin`: `file`, `model`, `verdict` (`linearizable`, `not-linearizable`, `gave-up`, `no-success`), `events`, `operations`, `pending`,
//! `failed` (operations without effect) and `ignored` (entries such as faults), neither of which is checked,
//! `configurations`, `limit`, `bound` (the option that ended the search, `interrupted`, or null), `seconds`,
//! `witness[]` (or null) and `counterexample`: null, or `events`, `line`, `longest`, `stuck`, `order[]`, `core[]`,
//! `smallest`. An operation has `process` (a number or a name), `key`, `words`, `called_line`, `returned_line`.
//! `consistency` is the level that was checked. For a weaker one, `verdict` is `sequential`, `causal`, either after
//! `not-`, or `gave-up`; only `sequential` has a `witness`; and `counterexample` has `anomaly` (`unwritten`, `cycle`,
//! `missed`, `overwritten`, `no-order`), `core[]` and `smallest` (null unless the anomaly is `no-order`). With several
//! files: `files[]` of the above, or of `file`, `model`, `consistency`, `verdict` (`refused`) and `why`.
//!
//! `serve`, on one line once it listens: `urls[]`, the loopback address first if it is among them.
//!
//! `fuzz` and `measure` also have `stopped`: `time`, `interrupted`, or null if they finished. `held` is
//! null if `fuzz` stopped early without a violation.

use super::words::lang;
use crate::checks::{Kind, Verdict};
use crate::session::export::{message_numbers, note_values};
use crate::session::words::{NamesOf, ScriptText, print};
use crate::session::{
    EventKind, EventRow, Operation, Outcome, Param, ParamKind, Params, PropertyView, Rule, Session, Stage,
};
use crate::sim::MessageId;
use serde_json::{Map, Value, json};

pub(super) fn stage_name(stage: Stage) -> &'static str {
    match stage {
        Stage::Prevent => "prevent",
        Stage::Detect => "detect",
        Stage::Locate => "locate",
        Stage::Recover => "recover",
        Stage::Agree => "agree",
    }
}

pub(super) fn kind_name(kind: Kind) -> &'static str {
    match kind {
        Kind::Always => "always",
        Kind::Sometimes => "sometimes",
        Kind::Eventually => "eventually",
    }
}

pub(super) fn param(spec: &Param) -> Value {
    let mut value = json!({
        "key": spec.key,
        "help": spec.help.get(lang()),
        "default": spec.word(spec.default),
    });
    match &spec.kind {
        ParamKind::Choice(choices) => {
            value["kind"] = "choice".into();
            value["choices"] = choices.iter().map(|choice| choice.name).collect();
        }
        ParamKind::Range(low, high, unit) => {
            value["kind"] = "range".into();
            value["low"] = (*low).into();
            value["high"] = (*high).into();
            value["unit"] = (*unit).into();
        }
        ParamKind::Flag => value["kind"] = "flag".into(),
        ParamKind::Rule(rules) => {
            let lines = |rule: &Rule| rule.lines.iter().map(|line| line.id).collect::<Vec<_>>();
            let rule = |rule: &Rule| json!({ "id": rule.id, "lines": lines(rule) });
            value["kind"] = "rule".into();
            value["rules"] = rules.iter().map(rule).collect();
        }
        ParamKind::Span(low, high, unit) => {
            value["kind"] = "span".into();
            value["low"] = (*low).into();
            value["high"] = (*high).into();
            value["unit"] = (*unit).into();
        }
    }
    value
}

pub(super) fn params(specs: &[Param], params: &Params) -> Value {
    let pair = |spec: &Param| {
        let value = spec.word(params.get(specs, spec.key));
        (spec.key.to_owned(), Value::from(value))
    };
    Value::Object(specs.iter().map(pair).collect::<Map<_, _>>())
}

pub(super) fn property(session: &Session, view: &PropertyView) -> Value {
    let mut value = json!({ "id": view.id, "kind": kind_name(view.kind) });
    let (verdict, mark) = match &view.verdict {
        Verdict::Pending => ("pending", None),
        Verdict::Holding => ("holding", None),
        Verdict::Violated(mark, why) => ("violated", Some((mark, why))),
        Verdict::Unclaimed(mark, why) => ("unclaimed", Some((mark, why))),
        Verdict::Witnessed(mark, why) => ("witnessed", Some((mark, why))),
    };
    value["verdict"] = verdict.into();
    if let Some(exception) = session.exception(view.id) {
        value["exception"] = exception.get(lang()).into();
    }
    if let Some((mark, why)) = mark {
        value["step"] = mark.step.into();
        value["at_us"] = mark.at.0.into();
        value["why"] = why.get(lang()).into();
    }
    value
}

fn event(session: &Session, row: &EventRow, message: Option<&MessageId>) -> Value {
    let (note, values) = note_values(session, row.id).unzip();
    let kind = match row.kind {
        EventKind::Fault => "fault",
        EventKind::Note => "note",
        EventKind::Message => "message",
        EventKind::Timer => "timer",
        EventKind::Client => "client",
    };
    json!({
        "id": row.id.0,
        "step": row.step,
        "at_us": row.at.0,
        "node": row.node.map(|node| u32::from(node.0) + 1),
        "kind": kind,
        "words": row.words,
        "cause": row.cause.map(|cause| cause.0),
        "message": message.map(|message| message.0),
        "note": note,
        "values": values.and_then(|it| it.parse::<Value>().ok()),
    })
}

/// Everything that happened up to the present moment, in order.
pub(super) fn trace(session: &Session) -> Value {
    let count = usize::try_from(session.record_count()).unwrap_or(usize::MAX);
    let rows = session.events(None, count, None, &[], lang());
    let numbers = message_numbers(session);
    let event = |row: &EventRow| event(session, row, numbers.get(&row.id));
    rows.iter().rev().map(event).collect()
}

pub(super) fn outcome_name(outcome: &Outcome) -> &'static str {
    match outcome {
        Outcome::Answered(_) => "ok",
        Outcome::Unknown => "unknown",
        Outcome::Pending => "pending",
    }
}

fn operation(operation: &Operation) -> Value {
    let reply = match &operation.outcome {
        Outcome::Answered(words) => Some(words),
        Outcome::Unknown | Outcome::Pending => None,
    };
    json!({
        "client": u32::from(operation.client.0) + 1,
        "name": operation.name,
        "op": operation.op,
        "request": operation.request,
        "invoked_us": operation.invoked.at.0,
        "invoked_id": operation.invoked.record.0,
        "outcome": outcome_name(&operation.outcome),
        "reply": reply,
        "ended_us": operation.ended.map(|end| end.at.0),
        "ended_id": operation.ended.map(|end| end.record.0),
    })
}

/// The clients' requests and responses, in request order.
pub(super) fn history(session: &Session) -> Value {
    let operations = session.history(usize::MAX, lang());
    operations.iter().map(operation).collect()
}

/// The script of the run up to the present moment, with its exact steps.
pub(super) fn script(session: &Session) -> String {
    let mut text = ScriptText::of(&session.script(), Some(session.status().now));
    text.has_old_timers = session.has_old_timers();
    print(&text, &NamesOf(session))
}
