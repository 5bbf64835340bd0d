//! Shares, times and settings as text.

use crate::i18n::{Lang, Text, say};
use crate::session::{Param, ParamKind};
use crate::sim::Micros;

/// The unit of a number that is kept in thousandths, and read and written as a percentage with one decimal.
pub(super) const TENTHS_OF_PERCENT: &str = "‰";

/// A parameter's value as an address writes it.
pub fn word(spec: &Param, value: i64) -> String {
    if let ParamKind::Range(_, _, TENTHS_OF_PERCENT) = spec.kind {
        (value as f64 / 10.0).to_string()
    } else {
        spec.word(value)
    }
}

/// A parameter with the range, the unit and the default that users see.
pub fn shown(spec: &Param) -> Param {
    let (kind, default) = match spec.kind {
        ParamKind::Range(low, high, TENTHS_OF_PERCENT) => {
            (ParamKind::Range(low / 10, high / 10, "%"), spec.default / 10)
        }
        ParamKind::Range(low, high, unit) => (ParamKind::Range(low, high, unit), spec.default),
        ParamKind::Choice(choices) => (ParamKind::Choice(choices), spec.default),
        ParamKind::Flag => (ParamKind::Flag, spec.default),
        ParamKind::Span(..) | ParamKind::Rule(_) => unreachable!("no question has such a parameter"),
    };
    Param { key: spec.key, label: spec.label.clone(), help: spec.help.clone(), kind, default, when: spec.when }
}

pub(super) fn both(words: impl Fn(Lang) -> String) -> Text {
    Text::made(words(Lang::En), words(Lang::Zh))
}

/// A share from 0 to 1 as a number of percent. It is rounded down, so that only all is 100, and only none is 0.
pub(super) fn percent_number(share: f64) -> String {
    // The small addend keeps 0.29 from becoming 28 through a float's last bit.
    let tenths = (share * 1000.0 + 1e-9) as u64;
    match tenths {
        0 if share > 0.0 => "<0.1".to_owned(),
        1..10 | 991..1000 => format!("{}.{}", tenths / 10, tenths % 10),
        _ => (tenths / 10).to_string(),
    }
}

pub(super) fn with_percent_sign(number: &str, lang: Lang) -> String {
    say!(lang, "{number} %", "{number}%")
}

/// A share from 0 to 1 in percent, rounded down.
pub fn percent(share: f64, lang: Lang) -> String {
    with_percent_sign(&percent_number(share), lang)
}

/// A rate, rounded to two digits.
pub(super) fn two_digits(rate: f64) -> f64 {
    let millionths = (rate * 1e6) as u64;
    let step = 10u64.pow(millionths.max(100).ilog10() - 1);
    ((millionths + step / 2) / step * step) as f64 / 1e6
}

/// A measured time's number and unit. It has two digits, since a model's times are no more exact than that.
fn rounded(Micros(us): Micros) -> (f64, &'static str) {
    let step = 10u64.pow(us.max(100).ilog10() - 1);
    let us = (us + step / 2) / step * step;
    if us >= 1_000_000 { (us as f64 / 1e6, "s") } else { (us as f64 / 1e3, "ms") }
}

/// A measured time, rounded to two digits.
pub fn time(span: Micros) -> String {
    let (number, unit) = rounded(span);
    format!("{number} {unit}")
}

/// Two measured times with a sign between them, and the unit only once if they share it.
pub(super) fn two_times(first: Micros, between: &str, second: Micros) -> String {
    let (number, unit) = rounded(first);
    let first = if unit == rounded(second).1 { number.to_string() } else { time(first) };
    format!("{first}{between}{}", time(second))
}

/// A time that the user set, exactly.
pub fn set_time(ms: i64) -> String {
    if ms >= 1000 { format!("{} s", ms as f64 / 1e3) } else { format!("{ms} ms") }
}

/// A parameter's value with its unit, exactly.
pub fn amount(spec: &Param, value: i64, lang: Lang) -> String {
    match spec.kind {
        ParamKind::Range(_, _, "ms") => set_time(value),
        ParamKind::Range(_, _, "%" | TENTHS_OF_PERCENT) => with_percent_sign(&word(spec, value), lang),
        _ => spec.word(value),
    }
}

/// What a parameter takes, to complete "It takes …".
pub(super) fn accepted(spec: &Param, lang: Lang) -> String {
    match spec.kind {
        ParamKind::Range(low, high, TENTHS_OF_PERCENT) => {
            let (low, high) = (word(spec, low), word(spec, high));
            say!(
                lang,
                "a number from {low} to {high} % with at most one decimal",
                " {low} 到 {high}% 之间、最多一位小数的数"
            )
        }
        ParamKind::Range(low, high, unit) => {
            let high = format!("{high} {unit}");
            let high = high.trim_end();
            say!(lang, "a whole number from {low} to {high}", " {low} 到 {high} 之间的整数")
        }
        ParamKind::Flag => say!(lang, "on or off", " on 或 off"),
        _ => {
            let names = spec.kind.choices().iter().map(|choice| choice.name).collect::<Vec<_>>().join(", ");
            say!(lang, "one of {names}", " {names} 之一")
        }
    }
}
