//! Values of parameters by their names, looked up while the lesson is compiled: a name that is not
//! there does not compile.

use crate::session::{Choice, Param, ParamKind, Rule};
use engine::i18n::Text;

/// A parameter and its value.
pub type Setting = (&'static str, i64);

/// Parses settings written as on the command line: choice names, `on` and `off`, integers.
///
/// # Panics
/// When the lesson has no such parameter, or the parameter no such value. In a constant, that is
/// an error of the compiler.
pub const fn by_name<const N: usize>(specs: &[Param], words: [(&'static str, &'static str); N]) -> [Setting; N] {
    let mut settings = [("", 0); N];
    let mut at = 0;
    while at < N {
        let (key, word) = words[at];
        settings[at] = (key, value(spec(specs, key), word));
        at += 1;
    }
    settings
}

const fn spec<'a>(specs: &'a [Param], key: &str) -> &'a Param {
    let mut at = 0;
    while at < specs.len() {
        if is_same(specs[at].key, key) {
            return &specs[at];
        }
        at += 1;
    }
    panic!("the lesson has no parameter of this name")
}

const fn value(spec: &Param, word: &str) -> i64 {
    match &spec.kind {
        ParamKind::Choice(choices) => {
            let mut at = 0;
            while at < choices.len() {
                if is_same(choices[at].name, word) {
                    return choices[at].value;
                }
                at += 1;
            }
            panic!("the parameter has no choice of this name")
        }
        ParamKind::Flag => {
            assert!(is_same(word, "on") || is_same(word, "off"), "on or off");
            is_same(word, "on") as i64
        }
        ParamKind::Range(low, high, _) => {
            let number = whole(word);
            assert!(*low <= number && number <= *high, "out of range");
            number
        }
        ParamKind::Span(..) => panic!("a span has no name"),
        // A rule's name selects its required lines.
        ParamKind::Rule(rules) => {
            let mut at = 0;
            while at < rules.len() {
                if is_same(rules[at].id, word) {
                    return Rule::value(at, rules[at].needed());
                }
                at += 1;
            }
            panic!("the lesson has no rule of this name")
        }
    }
}

/// A whole number of a few digits.
const fn whole(word: &str) -> i64 {
    let digits = word.as_bytes();
    assert!(!digits.is_empty() && digits.len() < 10, "a whole number");
    let (mut number, mut at) = (0, 0);
    while at < digits.len() {
        assert!(digits[at].is_ascii_digit(), "a whole number");
        number = number * 10 + (digits[at] - b'0') as i64;
        at += 1;
    }
    number
}

pub(crate) const fn is_same(one: &str, other: &str) -> bool {
    let (one, other) = (one.as_bytes(), other.as_bytes());
    if one.len() != other.len() {
        return false;
    }
    let mut at = 0;
    while at < one.len() {
        if one[at] != other[at] {
            return false;
        }
        at += 1;
    }
    true
}

/// The place of a name in a list.
///
/// # Panics
/// When the name is not in the list.
pub const fn position(names: &[&str], name: &str) -> i64 {
    let mut at = 0;
    while at < names.len() {
        if is_same(names[at], name) {
            return at as i64;
        }
        at += 1;
    }
    panic!("the list has no such name")
}

/// How many settings several lists hold together.
pub const fn total(parts: &[&[Setting]]) -> usize {
    let (mut count, mut at) = (0, 0);
    while at < parts.len() {
        count += parts[at].len();
        at += 1;
    }
    count
}

/// Concatenates lists of settings; [`total`] gives the length. If a parameter occurs twice, the later value wins.
pub const fn joined<const N: usize>(parts: &[&[Setting]]) -> [Setting; N] {
    let mut all = [("", 0); N];
    let (mut count, mut part) = (0, 0);
    while part < parts.len() {
        let mut at = 0;
        while at < parts[part].len() {
            all[count] = parts[part][at];
            count += 1;
            at += 1;
        }
        part += 1;
    }
    all
}

/// The choices of the parameter `edition`, from 1 to `NEWEST`.
pub const fn editions<const NEWEST: usize>() -> [Choice; NEWEST] {
    const NAMES: [&str; 9] = ["1", "2", "3", "4", "5", "6", "7", "8", "9"];
    let mut choices = [const { Choice { value: 0, name: "", label: Text::new("", ""), when: None } }; NEWEST];
    let mut index = 0;
    while index < NEWEST {
        let label = match NEWEST - index {
            1 => Text::new("Corrected", "已修正"),
            2 => Text::new("As in old links", "与旧链接相同"),
            _ => Text::new("As in still older links", "与更早的链接相同"),
        };
        // A constant function cannot drop a `Text`, so the placeholder is forgotten.
        let choice = Choice { value: index as i64 + 1, name: NAMES[index], label, when: None };
        core::mem::forget(core::mem::replace(&mut choices[index], choice));
        index += 1;
    }
    choices
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::param;
    use std::panic::catch_unwind;

    static PARAMS: [Param; 3] = [
        param!("size", one of [3, 5], default: 3,
            label: ("Size", "大小"),
            help: ("How many.", "多少。")),
        param!("fast", flag, default: 0,
            label: ("Fast", "快"),
            help: ("Whether.", "是否。")),
        param!("wait", 10..=500 "ms", default: 20,
            label: ("Wait", "等待"),
            help: ("How long.", "多久。")),
    ];

    #[test]
    fn words_stand_for_values() {
        let found = by_name(&PARAMS, [("size", "5"), ("fast", "on"), ("wait", "500")]);
        assert_eq!(found, [("size", 5), ("fast", 1), ("wait", 500)]);
        assert_eq!(by_name(&PARAMS, [("fast", "off")]), [("fast", 0)]);
    }

    #[test]
    fn names_and_values_that_are_not_there_are_refused() {
        for (key, word) in [
            ("sizes", "5"),
            ("size", "4"),
            ("fast", "1"),
            ("wait", "9"),
            ("wait", "501"),
            ("wait", "1x"),
            ("wait", ""),
            ("wait", "9999999999"),
        ] {
            assert!(catch_unwind(|| by_name(&PARAMS, [(key, word)])).is_err(), "{key} = {word}");
        }
        assert!(catch_unwind(|| position(&["a", "b"], "c")).is_err());
    }

    #[test]
    fn a_row_is_offered_only_when_its_condition_holds() {
        use crate::session::Params;
        fn is_fast(params: &Params) -> bool {
            params.is_on(&ROWS, "fast")
        }
        static ROWS: [Param; 2] = [
            param!("fast", flag, default: 0, label: ("Fast", "快"), help: ("Whether.", "是否。")),
            param!("gear", among ["low" => ("Low", "低"), "high" => ("High", "高") when is_fast], default: "low",
                label: ("Gear", "档位"), help: ("Which.", "哪一档。")),
        ];
        let slow = Params::defaults(&ROWS);
        let fast = slow.with(&ROWS, "fast", 1).unwrap();
        assert_eq!([0, 1].map(|gear| slow.offers(&ROWS, "gear", gear)), [true, false]);
        assert_eq!([0, 1].map(|gear| fast.offers(&ROWS, "gear", gear)), [true, true]);
    }

    #[test]
    fn lists_are_joined_in_order() {
        let parts: &[&[Setting]] = &[&[("a", 1)], &[], &[("b", 2), ("a", 3)]];
        assert_eq!(total(parts), 3);
        assert_eq!(joined::<3>(parts), [("a", 1), ("b", 2), ("a", 3)]);
    }
}
