//! From text to acts.

use super::acts::parse_act;
use super::{
    Names, OLD_TIMERS, ScriptError, ScriptText, TEXT_BYTES_MAX, TimedAct, is_too_fine, parse_span, print_span,
};
use crate::session::script::INPUTS_MAX;
use engine::i18n::{Text, text};
use engine::sim::Micros;

/// Refuses a time beyond the end of every run.
fn within_a_run(at: Micros) -> Parsed<()> {
    if at <= Micros::END {
        return Ok(());
    }
    let end = print_span(Micros::END);
    wrong(text!("a run ends at {end}", "一次运行到 {end} 就结束"), Text::new("write an earlier time", "请写更早的时刻"))
}

/// An error in part of a line, with a suggested fix.
pub(super) struct Wrong(pub Text, pub Text);

pub(super) type Parsed<T> = Result<T, Wrong>;

pub(super) fn wrong<T>(what: Text, instead: Text) -> Parsed<T> {
    Err(Wrong(what, instead))
}

/// Refuses a time that has a fraction of a microsecond.
pub(super) fn whole_micros(word: &str) -> Parsed<()> {
    if !is_too_fine(word) {
        return Ok(());
    }
    wrong(
        text!("`{word}` is finer than a microsecond", "`{word}` 的精度超过了微秒"),
        Text::new("write fewer decimals", "请少写几位小数"),
    )
}

const TOO_LONG: Text = Text::new("the script is too long", "脚本太长");

/// Reads a script.
///
/// # Errors
/// At the first line that is wrong, with what to write instead.
pub fn parse(text: &str, names: &dyn Names) -> Result<ScriptText, ScriptError> {
    let mut script = ScriptText::default();
    let mut line_number = 0;
    let at_line = |line, Wrong(wrong, instead)| ScriptError { line, wrong, instead };
    if text.len() > TEXT_BYTES_MAX {
        let instead = text!("keep it below {TEXT_BYTES_MAX} bytes", "请控制在 {TEXT_BYTES_MAX} 字节以内");
        return Err(at_line(1, Wrong(TOO_LONG, instead)));
    }
    for line in text.lines() {
        line_number += 1;
        parse_line(line, line_number, names, &mut script).map_err(|wrong| at_line(line_number, wrong))?;
    }
    Ok(script)
}

fn parse_line(line: &str, number: u32, names: &dyn Names, script: &mut ScriptText) -> Parsed<()> {
    let line = without_comment(line);
    if line.is_empty() {
        return Ok(());
    }
    if script.end.is_some() {
        return wrong(
            Text::new("something follows `end`", "`end` 之后还有内容"),
            Text::new("make `TIME end` the last line", "请把 `时间 end` 写成最后一行"),
        );
    }
    if line == OLD_TIMERS {
        if !script.acts.is_empty() {
            return wrong(
                Text::new("`old timers` follows an act", "`old timers` 写在了操作之后"),
                Text::new("make it the first line", "请把它写成第一行"),
            );
        }
        script.has_old_timers = true;
        return Ok(());
    }
    let (step, line) = split_step(line)?;
    let (time, act) = split_word(line);
    whole_micros(time)?;
    let Some(at) = parse_span(time) else {
        return wrong(
            text!("`{time}` is not a time", "`{time}` 不是时间"),
            Text::new("begin the line with one, such as `250ms` or `1.5s`", "每行请以时间开头，例如 `250ms` 或 `1.5s`"),
        );
    };
    within_a_run(at)?;
    if script.acts.last().is_some_and(|last| last.at > at) {
        return wrong(
            Text::new("its time is before that of the line above", "它的时间早于上一行"),
            Text::new("put the lines in order of time", "请按时间先后排列各行"),
        );
    }
    if act == "end" {
        script.end = Some(at);
        return Ok(());
    }
    let acts = parse_act(act, names)?;
    if step.is_some() && acts.len() > 1 {
        return wrong(
            Text::new("two acts cannot be one step", "两个操作不能是同一步"),
            Text::new("write one direction per line, such as `cut 1>2`", "请每行只写一个方向，例如 `cut 1>2`"),
        );
    }
    if script.acts.len() + acts.len() > INPUTS_MAX {
        return wrong(TOO_LONG, text!("keep it to {INPUTS_MAX} acts", "请不要超过 {INPUTS_MAX} 个操作"));
    }
    script.acts.extend(acts.into_iter().map(|act| TimedAct { line: number, step, at, act }));
    Ok(())
}

/// A comment begins with `#` at the start of a line or after a space.
fn without_comment(line: &str) -> &str {
    let starts = |(at, _): &(usize, &str)| line[..*at].chars().next_back().is_none_or(char::is_whitespace);
    let end = line.match_indices('#').find(starts).map_or(line.len(), |(at, _)| at);
    line[..end].trim()
}

fn split_step(line: &str) -> Parsed<(Option<u32>, &str)> {
    let Some(line) = line.strip_prefix('@') else {
        return Ok((None, line));
    };
    let (step, rest) = split_word(line);
    match step.parse() {
        Ok(step) => Ok((Some(step), rest)),
        Err(_) => wrong(
            text!("`@{step}` is not a step", "`@{step}` 不是步号"),
            Text::new(
                "write the number of a step, such as `@1234`, or leave it out",
                "请写第几步，例如 `@1234`，或者不写",
            ),
        ),
    }
}

/// The first word, and the rest.
pub(super) fn split_word(text: &str) -> (&str, &str) {
    let (word, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    (word, rest.trim())
}
