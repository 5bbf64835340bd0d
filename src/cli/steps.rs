//! The steps of a student's program, for the terminal and as JSON.

use super::output::{Output, padded};
use super::words::{lang, say};
use serde_json::{Value, json};
use std::io;
use workshop::Trace;
use workshop::trace::{Effect, EffectKind, Event, Fate, Sent, Step};

/// Without `--trace`, a long line keeps this many characters of its start and of its end.
const START_CHARS: usize = 140;
const END_CHARS: usize = 100;
/// A line is shortened only if that omits more than this.
const OMITTED_BYTES_MIN: usize = 40;

/// Every step, with whole values.
pub(super) fn print_all(trace: &Trace, output: &mut Output) -> io::Result<()> {
    for line in trace.steps().iter().flat_map(|step| lines(trace, step)) {
        output.line(&line)?;
    }
    match trace.is_cut_short() {
        true => output
            .line(&say!("  (the rest of the run is too large for a trace)", "  （这次运行的其余部分太大，未能记录）")),
        false => Ok(()),
    }
}

/// Prints the steps that led to a failure. A contradiction has two *sides*, one for each conflicting event. Any other
/// failure has one.
pub(super) fn print_sides(trace: &Trace, keeps_long_lines: bool, output: &mut Output) -> io::Result<()> {
    for side in trace.sides() {
        let title = side.title.get(lang());
        output.line(&say!("{title}:", "{title}："))?;
        for line in side.steps.iter().flat_map(|step| lines(trace, step)) {
            output.line(&if keeps_long_lines { line } else { shortened(&line) })?;
        }
    }
    Ok(())
}

fn shortened(line: &str) -> String {
    let from = line.char_indices().nth(START_CHARS);
    let until = line.char_indices().nth_back(END_CHARS);
    let Some(((from, _), (until, _))) = from.zip(until).filter(|(a, b)| a.0 + OMITTED_BYTES_MIN < b.0) else {
        return line.to_owned();
    };
    let (start, count, end) = (&line[..from], line[from..until].chars().count(), &line[until..]);
    say!("{start}… ({count} more with --trace) …{end}", "{start}…（另有 {count} 个字符，可用 --trace 查看）…{end}")
}

/// A heading for a step, and a line for each of its effects.
fn lines(trace: &Trace, step: &Step) -> Vec<String> {
    let (number, at, heading) = (step.number, step.at, trace.heading(step, lang()));
    let origin = match step.origin().map(|it| (it.step, it.line)) {
        Some((step, Some(line))) => say!(" (from step {step}, line {line})", "（来自第 {step} 步，第 {line} 行）"),
        Some((step, None)) => say!(" (from step {step})", "（来自第 {step} 步）"),
        None => String::new(),
    };
    // A side may hold only some of a step's effects.
    let full_step = &trace.steps()[trace.steps().partition_point(|it| it.record < step.record)];
    let part = match (step.effects.len(), full_step.effects.len()) {
        (shown, all) if shown == all => String::new(),
        (shown, all) => say!(" [{shown} of {all} effects]", "［{all} 项效果中的 {shown} 项］"),
    };
    let head =
        say!("  step {number}, {at}: {heading}{origin}{part}", "  第 {number} 步，{at}：{heading}{origin}{part}");
    let effect = |effect: &Effect| {
        let line = effect.line.map(|line| say!("line {line}", "第 {line} 行"));
        let line = padded(&line.unwrap_or_default(), 9);
        format!("    {line} {}", trace.words(step, effect, lang()))
    };
    [head].into_iter().chain(step.effects.iter().map(effect)).collect()
}

pub(super) fn all_json(trace: &Trace) -> Value {
    json!({ "steps": steps_json(trace, trace.steps()), "cut_short": trace.is_cut_short() })
}

pub(super) fn sides_json(trace: &Trace) -> Value {
    let sides = trace.sides().into_iter().map(|side| {
        let (title, steps) = (side.title.get(lang()), steps_json(trace, &side.steps));
        json!({ "title": title, "step": side.step, "steps": steps })
    });
    sides.collect()
}

fn steps_json(trace: &Trace, steps: &[Step]) -> Value {
    steps.iter().map(|step| step_json(trace, step)).collect()
}

fn step_json(trace: &Trace, step: &Step) -> Value {
    let (kind, timer) = match &step.event {
        Event::Start => ("start", None),
        Event::Restart => ("restart", None),
        Event::Crash => ("crash", None),
        Event::Timer(name, _) => ("timer", Some(name)),
        Event::Request(_) => ("request", None),
        _ => ("message", None),
    };
    let received = step.delivery().map(|it| {
        let from = trace.name(it.from);
        json!({ "message": it.id.0, "from": from, "text": &*it.text, "repeats": it.repeats })
    });
    let effects = step.effects.iter().map(|effect| {
        let mut value = effect_json(trace, &effect.kind);
        value["line"] = effect.line.into();
        value["words"] = trace.words(step, effect, lang()).into();
        value
    });
    json!({
        "step": step.number,
        "at_us": step.at.0,
        "server": trace.name(step.server),
        "kind": kind,
        "handler": step.handler(),
        "words": trace.heading(step, lang()),
        "timer": timer,
        "received": received,
        "origin": step.origin().map(|it| json!({ "step": it.step, "line": it.line })),
        "effects": effects.collect::<Vec<_>>(),
    })
}

fn effect_json(trace: &Trace, effect: &EffectKind) -> Value {
    let sent = |kind, sent: &Sent| {
        let (to, lost) = (trace.name(sent.to), trace.fate(sent.id) == Fate::Lost);
        json!({ "kind": kind, "message": sent.id.0, "to": to, "text": &*sent.text, "lost": lost })
    };
    match effect {
        EffectKind::Print(text) => json!({ "kind": "print", "text": text }),
        EffectKind::Send(it) => sent("send", it),
        EffectKind::Reply(it) => sent("reply", it),
        EffectKind::Announce(text) => json!({ "kind": "announce", "text": text }),
        EffectKind::SetTimer(name, delay) => {
            json!({ "kind": "set-timer", "name": name, "delay_us": delay.0 })
        }
        EffectKind::CancelTimer(name) => json!({ "kind": "cancel-timer", "name": name }),
        EffectKind::Change(it) => {
            let (before, after) = (it.before.as_deref(), it.after.as_deref());
            json!({ "kind": "change", "name": &*it.name, "before": before, "after": after })
        }
        _ => json!({ "kind": "error" }),
    }
}
