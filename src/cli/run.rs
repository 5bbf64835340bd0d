//! `netsplit run`: one run, its digest and its verdicts.

use super::args::RunArgs;
use super::input::{self, Advice};
use super::offers::Advised;
use super::output::{Colour, Output, padded};
use super::untaken;
use super::words::{file_words, lang, say};
use super::{Failure, Outcome, explain, export, json, linear, select, warn};
use crate::checks::{Kind, Verdict};
use crate::homework::code::carries_code;
use crate::i18n::{Lang, Text};
use crate::lessons::Entry;
use crate::session::export::message_numbers;
use crate::session::words::Act;
use crate::session::words::{
    Limit, NamesOf, ScriptText, TEXT_BYTES_MAX, link_value, link_words, parse, play, print_span,
};
use crate::session::{self, Advance, Moment, Operation, PropertyView, Session};
use crate::sim::Input;
use crate::sim::{ENGINE_VERSION, MessageId, Micros, RecordId, digest_hex};
use crate::strings::MoreStrings;
use crate::strings::values;
use serde_json::{Value, json};
use std::path::Path;

/// The default duration of a run.
const UNTIL_DEFAULT: Micros = Micros::from_s(10);
/// How far it goes after the last act of a script without an end.
const AFTER_SCRIPT: Micros = Micros::from_s(5);

pub(super) fn run(args: &RunArgs, output: &mut Output) -> Result<Outcome, Failure> {
    refuse_mixed_output(args)?;
    args.link.as_deref().map_or(Ok(()), refuse_code)?;
    let entry = select::lesson(&args.lesson)?;
    let mut session = match &args.link {
        Some(link) => {
            let opened = (entry.open_link)(link_value(link));
            opened.map_err(|error| Failure::Input(link_words(&error, Some(entry.about.id), lang())))?
        }
        None => {
            let params = select::params(entry, &args.choices)?;
            (entry.open)(params, args.seed).map_err(|error| select::refused(&error))?
        }
    };
    session.set_questions(false);
    let is_complete = match (&args.script, args.until) {
        (Some(path), until) => play_file(path, entry, session.as_mut(), until)?,
        (None, None) if args.link.is_some() => !session.status().at_limit,
        (None, until) => go_to(session.as_mut(), until.unwrap_or(UNTIL_DEFAULT)),
    };
    session.old_rules_warnings(lang()).iter().for_each(|warning| warn(warning));
    report(session.as_ref(), args, output)?;
    let violated = |view: &PropertyView| matches!(view.verdict, Verdict::Violated(..));
    let status = session.status();
    let limit = Limit::of(&status).filter(|_| !is_complete);
    if let Some(limit) = limit {
        let (now, limit) = (print_span(status.now), limit.words(lang()));
        warn(&say!(
            "the run reached {limit} at {now}; write an earlier `--until`",
            "运行在 {now} 达到了{limit}；请用 `--until` 写一个更早的时刻"
        ));
    }
    Ok(if session.properties().iter().any(violated) {
        Outcome::Violated
    } else if limit.is_some() {
        Outcome::Undecided
    } else {
        Outcome::Held
    })
}

/// Refuses a link from the Python workshop, which holds a program instead of a lesson's run.
pub(super) fn refuse_code(link: &str) -> Result<(), Failure> {
    if !carries_code(link_value(link)) {
        return Ok(());
    }
    Err(Failure::Input(say!(
        "the link carries Python code, and opens on the page; there, save the code as a file for `netsplit check`",
        "这个链接带有 Python 代码，请在网页上打开；在那里把代码存成文件，就可以交给 `netsplit check`"
    )))
}

/// A printed script must be playable, so only JSON can hold a trace, a history or an account beside it.
fn refuse_mixed_output(args: &RunArgs) -> Result<(), Failure> {
    let options = [("--trace", args.trace), ("--history", args.history), ("--explain", args.explain)];
    let Some((option, _)) = options.into_iter().find(|(_, is_on)| *is_on && args.print_script && !args.json) else {
        return Ok(());
    };
    Err(Failure::Input(say!(
        "`{option}` cannot be used with `--print-script`; leave one out, or add `--json` to get both",
        "`{option}` 不能和 `--print-script` 一起用；请去掉一个，或加上 `--json` 同时输出两者"
    )))
}

/// Plays a script file up to `until`, or to its end. Returns false if a limit stops the run first.
fn play_file(path: &Path, entry: &Entry, session: &mut Session, until: Option<Micros>) -> Result<bool, Failure> {
    let name = file_words(path);
    let advice = Advice {
        unreadable: say!("check the path", "请检查路径"),
        too_large: say!("shorten the script", "请缩短脚本"),
    };
    let text = input::printable(input::text(path, TEXT_BYTES_MAX as u64, &advice)?);
    let script_error = |why: String| Failure::Input(say!("{name}, {why}", "{name}，{why}"));
    let names = Advised(NamesOf(session), entry);
    let mut script = parse(&text, &names).map_err(|error| script_error(error.words(lang())))?;
    let end = until.unwrap_or_else(|| end_of(&script));
    script.acts.retain(|timed| timed.at <= end);
    script.end = None;
    // Acts are played one by one, so that an ignored request can be reported with its line.
    for timed in std::mem::take(&mut script.acts) {
        let line = timed.line;
        script.acts = vec![timed];
        match play(session, &script) {
            Ok(()) => {}
            Err(error) if error.is_limit() => return Ok(false),
            Err(error) => return Err(script_error(error.words(lang()))),
        }
        if let Act::Input(Input::Request(node, payload)) = &script.acts[0].act
            && let Some(why) = untaken::reason(session, *node, payload)
        {
            warn(&say!(
                "{name}, line {line}: the request was not taken: {why}",
                "{name}，第 {line} 行：请求没有被接受：{why}"
            ));
        }
    }
    Ok(go_to(session, end))
}

fn end_of(script: &ScriptText) -> Micros {
    let after_last = script.acts.last().map(|timed| timed.at + AFTER_SCRIPT);
    script.end.or(after_last).unwrap_or(UNTIL_DEFAULT)
}

/// Moves the run to `until`. Returns false if a limit stops the run first.
fn go_to(session: &mut Session, until: Micros) -> bool {
    if session.status().known_until >= until {
        session.seek_time(until);
    } else {
        while session.advance(until, u32::MAX) == Advance::Question {}
    }
    let status = session.status();
    !status.at_limit || status.next_at.is_none_or(|next| next > until)
}

fn report(session: &Session, args: &RunArgs, output: &mut Output) -> Result<(), Failure> {
    if let Some(format) = args.export {
        return export::print(session, format, args.key.as_deref(), output);
    }
    if args.json {
        return Ok(output.json(&report_json(session, args))?);
    }
    if args.print_script {
        // The summary is printed as comments, so that the whole output is a script.
        for line in summary(session) {
            output.line(&format!("# {line}"))?;
        }
        return Ok(output.line(json::script(session).trim_end())?);
    }
    if args.trace {
        print_trace(session, output)?;
    }
    if args.history {
        for operation in session.history(usize::MAX, lang()) {
            output.line(&history_line(&operation))?;
        }
    }
    if args.explain {
        for line in explain::lines(session) {
            output.line(&line)?;
        }
    }
    for line in summary(session) {
        output.line(&line)?;
    }
    for view in session.properties() {
        let line = property_line(session, &view, output);
        output.line(&line)?;
    }
    let verdict = args.history.then(|| linear::linearity(session)).flatten();
    for line in verdict.iter().flat_map(linear::lines) {
        output.line(&line)?;
    }
    if let Ok(link) = session.link() {
        output.line(&page_link(session.about().id, &link))?;
    }
    Ok(())
}

/// One record a line. A send, a receipt or a loss has the number of its message, before its cause.
fn print_trace(session: &Session, output: &mut Output) -> Result<(), Failure> {
    let numbers = message_numbers(session);
    let mut trace = String::new();
    let _ = session.print_trace(&mut trace, lang());
    for (line, record) in trace.lines().zip((0..).map(RecordId)) {
        let Some(MessageId(number)) = numbers.get(&record) else {
            output.line(line)?;
            continue;
        };
        let (event, cause) = line.split_at(line.rfind("  <- ").unwrap_or(line.len()));
        let message = say!("[message {number}]", "[消息 {number}]");
        output.line(&format!("{event}  {message}{cause}"))?;
    }
    Ok(())
}

/// A client's request as `invoked..ended  client  request  outcome`; one without an end is pending.
fn history_line(operation: &Operation) -> String {
    let at = |moment: Moment| print_span(moment.at);
    let ended = operation.ended.map_or_else(String::new, at);
    let outcome = match &operation.outcome {
        session::Outcome::Answered(reply) => say!("ok: {reply}", "答复：{reply}"),
        session::Outcome::Unknown => say!("unknown", "未知"),
        session::Outcome::Pending => say!("pending", "仍在等待"),
    };
    let (name, request) = (&operation.name, &operation.request);
    let began = at(operation.invoked);
    format!("{began}..{ended}  {name} #{}  {request}  {outcome}", operation.op)
}

/// The address of a run on the page.
pub(super) fn page_link(lesson: &str, link: &str) -> String {
    format!("#/lesson/{lesson}?run={link}")
}

fn summary(session: &Session) -> Vec<String> {
    let (status, specs) = (session.status(), session.param_specs());
    let choice = |spec: &crate::session::Param| {
        let value = session.params().get(specs, spec.key);
        format!(" {}={}", spec.key, spec.word(value))
    };
    let params: String = specs.iter().map(choice).collect();
    let limit = match Limit::of(&status) {
        Some(Limit::Steps) => say!(" (step limit reached)", "，已达到步数上限"),
        Some(Limit::Work) => say!(" (work limit reached)", "，已达到工作量上限"),
        None => String::new(),
    };
    let (seed, now, step) = (session.seed(), print_span(status.now), status.step);
    let (id, digest) = (session.about().id, digest_hex(session.digest()));
    vec![
        format!("{id} seed={seed}{params}"),
        say!("at {now}, after {step} steps{limit}", "时刻 {now}，共 {step} 步{limit}"),
        say!("digest {digest}", "摘要 {digest}"),
    ]
}

/// A property's status and kind, in columns.
pub(super) fn property_head(verdict: &'static str, colour: Colour, kind: Kind, output: &Output) -> String {
    let words = match (lang(), verdict) {
        (Lang::En, _) => verdict,
        (Lang::Zh, "violated") => "被违反",
        (Lang::Zh, "witnessed") => "已见到",
        (Lang::Zh, "unclaimed") => "不作保证",
        (Lang::Zh, "holding") => "成立",
        (Lang::Zh, "pending") if kind == Kind::Eventually => "尚未实现",
        (Lang::Zh, "pending") => "尚未见到",
        (Lang::Zh, "unknown") => "尚未确定",
        (Lang::Zh, other) => other,
    };
    let verdict = output.paint(&padded(words, 9), colour);
    let (kind, _) = values::property_kind(MoreStrings::of(lang()), kind);
    format!("{verdict}  {}", padded(kind, 10))
}

fn property_line(session: &Session, view: &PropertyView, output: &Output) -> String {
    let when_and_why = |mark: &crate::checks::Mark, why: &Text| {
        let (at, step, why) = (print_span(mark.at), mark.step, why.get(lang()));
        say!("at {at}, step {step}: {why}", "于 {at}，第 {step} 步：{why}")
    };
    let (name, colour, rest) = match &view.verdict {
        Verdict::Pending => ("pending", Colour::Dim, String::new()),
        Verdict::Holding => (
            "holding",
            Colour::Good,
            session.exception(view.id).map(|it| it.get(lang()).to_owned()).unwrap_or_default(),
        ),
        Verdict::Violated(mark, why) => ("violated", Colour::Bad, when_and_why(mark, why)),
        Verdict::Witnessed(mark, why) => ("witnessed", Colour::Good, when_and_why(mark, why)),
        Verdict::Unclaimed(mark, why) => {
            let (at, step, why) = (print_span(mark.at), mark.step, why.get(lang()));
            let since = say!(
                "not claimed since {at}, step {step}, because {why}",
                "自 {at}（第 {step} 步）起不作保证，因为{why}"
            );
            ("unclaimed", Colour::Dim, since)
        }
    };
    let head = property_head(name, colour, view.kind, output);
    format!("{head}  {}  {rest}", view.id).trim_end().to_owned()
}

fn report_json(session: &Session, args: &RunArgs) -> Value {
    let status = session.status();
    let properties = session.properties();
    let violated = |view: &PropertyView| matches!(view.verdict, Verdict::Violated(..));
    let task = |task: crate::session::TaskView| json!({ "id": task.id, "fits": task.fits, "solved": task.solved });
    let id = session.about().id;
    let mut value = json!({
        "engine": ENGINE_VERSION,
        "lesson": id,
        "seed": session.seed(),
        "params": json::params(session.param_specs(), session.params()),
        "digest": digest_hex(session.digest()),
        "step": status.step,
        "now_us": status.now.0,
        "at_limit": status.at_limit,
        "limit": Limit::of(&status).map(Limit::name),
        "inputs": session.script().0.len(),
        "held": !properties.iter().any(violated),
        "properties": properties.iter().map(|view| json::property(session, view)).collect::<Vec<_>>(),
        "tasks": session.tasks().into_iter().map(task).collect::<Vec<_>>(),
        "link": session.link().ok().map(|link| page_link(id, &link)),
    });
    if args.trace {
        value["trace"] = json::trace(session);
    }
    if args.history {
        value["history"] = json::history(session);
        let linearity = linear::linearity(session);
        value["linearizable"] = linearity.as_ref().map_or(Value::Null, linear::json);
    }
    if args.explain {
        value["account"] = explain::json(session);
    }
    if args.print_script {
        value["script"] = json::script(session).into();
    }
    value
}
