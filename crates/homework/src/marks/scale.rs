//! From a total of points to the grade in a gradebook.

use super::{Mark, Marks};
use engine::i18n::{Lang, say};

/// What stands before a maximum in the title of a column, in lower case: Blackboard's, Brightspace's, a quiz's, a teacher's.
const BEFORE: [&str; 11] = [
    "total pts",
    "maxpoints",
    " out of",
    "(out of",
    "max",
    "满分",
    "总分",
    "gesamtpunkt",
    "grade/",
    "bewertung/",
    "(/",
];
/// What follows a maximum in a title.
const AFTER: [&str; 6] = ["分)", "分）", "points)", "pts)", "punkte)", "points]"];
/// The most bytes between a keyword of [`BEFORE`] and its number.
const GAP_BYTES_MAX: usize = 12;

/// How totals become grades.
#[derive(Copy, Clone, PartialEq, Debug, Default)]
pub struct Scale {
    /// The grade for all tasks; `None` where a grade is the total itself.
    pub(crate) maximum: Option<f64>,
    /// Whether the maximum was read from the gradebook, and not given by the teacher.
    pub(crate) is_read: bool,
    /// Whether grades are written with a decimal comma.
    pub(crate) has_comma: bool,
}

impl Scale {
    /// The scale on which all tasks together give this grade; without one, a grade is the total itself.
    pub fn new(maximum: Option<f64>) -> Self {
        Self { maximum, ..Self::default() }
    }

    /// A maximum as it is written, with a point or a comma; `None` unless it is a number above 0.
    pub fn parse(written: &str) -> Option<f64> {
        number(written).filter(|it| it.is_finite() && *it > 0.0)
    }

    /// Parses a maximum that a teacher typed. "10,000" is refused, since it may mean ten.
    pub fn parse_given(written: &str, lang: Lang) -> Result<f64, String> {
        match Self::parse(written) {
            Some(_) if is_ambiguous(written) && written.contains(',') => Err(say!(
                lang,
                "the comma may mean decimals or thousands; write the maximum without it",
                "逗号既可能是小数点，也可能是千位分隔符；请写出不带逗号的满分"
            )),
            Some(maximum) => Ok(maximum),
            None => Err(say!(lang, "it must be a number above 0, such as 10", "必须是大于 0 的数，例如 10")),
        }
    }

    /// A student's grade, unless nothing of theirs could be graded, or one of their points is not known.
    pub fn grade(&self, mark: &Mark, marks: &Marks) -> Option<String> {
        let tasks = f64::from(u32::try_from(marks.out_of().max(1)).unwrap_or(u32::MAX));
        let grade = self
            .maximum
            .map_or_else(|| mark.total.to_string(), |most| format!("{:.2}", f64::from(mark.total) * most / tasks));
        let is_known = !mark.is_withheld && mark.hand_ins.iter().flatten().all(|at| marks.point(mark, *at).is_some());
        (mark.has_work && is_known).then(|| if self.has_comma { grade.replace('.', ",") } else { grade })
    }

    /// The scale in a sentence.
    pub fn words(&self, marks: &Marks, lang: Lang) -> String {
        let count = marks.out_of();
        let tasks = match marks.is_of_package && count < marks.tasks.len() {
            true => say!(
                lang,
                "Tasks: {count}, since the package has none in Python.",
                "共 {count} 个任务（课件包不含 Python 编程作业）。"
            ),
            false => say!(lang, "Tasks: {count}.", "共 {count} 个任务。"),
        };
        match (self.maximum, self.is_read) {
            (Some(most), true) => say!(
                lang,
                "{tasks} Scaled to {most}, the gradebook's maximum.",
                "{tasks}已按成绩册的满分 {most} 换算。"
            ),
            (Some(most), false) => say!(
                lang,
                "{tasks} Scaled to {most}, the maximum that you gave.",
                "{tasks}已按你给出的满分 {most} 换算。"
            ),
            (None, _) => say!(lang, "{tasks} Unscaled: one point for each task.", "{tasks}未换算：每个任务 1 分。"),
        }
    }
}

/// A number with a point or a comma, and perhaps with its thousands set apart.
pub fn number(written: &str) -> Option<f64> {
    let plain = match has_decimal_comma(written) {
        true => written.replace('.', "").replace(',', "."),
        false => written.replace(',', ""),
    };
    plain.trim().parse().ok()
}

/// Whether a comma is the decimal mark in a number. Before three digits it sets thousands apart, unless a point does.
pub(crate) fn has_decimal_comma(written: &str) -> bool {
    let parts = written.trim().rsplit_once(',');
    parts.is_some_and(|(whole, part)| {
        !part.contains('.')
            && (part.len() != 3 || whole.contains('.') || whole == "0" || whole.len() > 3 && !whole.contains(','))
    })
}

/// Whether a number's one mark may be the decimal mark or set thousands apart, as in "10,000" and "1.000".
pub fn is_ambiguous(written: &str) -> bool {
    written.trim().split_once(['.', ',']).is_some_and(|(whole, part)| {
        matches!(whole.parse(), Ok(1..=999_u16)) && part.len() == 3 && part.parse::<u16>().is_ok()
    })
}

/// The maximum in a column's title, as text. It is the number shortly after a keyword of [`BEFORE`], as in "HW 1 (out
/// of 20)", or else the one just before a keyword of [`AFTER`], as in "HW 1 (20 points)".
pub(crate) fn in_title(title: &str) -> Option<String> {
    let (title, is_number_char) = (title.to_lowercase(), |it: char| it.is_ascii_digit() || it == '.' || it == ',');
    // In Moodle's "Assignment: Best 3 out of 5 (Real)", all but the last bracket is the activity's name.
    let bracket = title.rfind(['(', '（']).filter(|_| is_moodles_title(&title));
    let title = &title[bracket.unwrap_or(0)..];
    let number_after = |mark: &&str| {
        let rest =
            title.rsplit_once(mark)?.1.trim_start_matches(|it: char| !it.is_ascii_digit() && !"])）>|".contains(it));
        let is_near = title.len() - rest.len() <= title.rfind(mark)? + mark.len() + GAP_BYTES_MAX;
        let unit = rest.trim_start_matches(is_number_char);
        // A space may set thousands apart.
        let group = unit.strip_prefix(char::is_whitespace).unwrap_or(unit);
        let beyond = group.trim_start_matches(|it: char| it.is_ascii_digit());
        let unit = match group.len() - beyond.len() {
            3 => beyond.trim_start_matches(is_number_char),
            _ => unit,
        };
        // "10 % of the total" and "max 3 attempts" are no maxima.
        let is_other_unit = |it: char| {
            it == '%'
                || it == '％'
                || it.is_alphabetic() && *mark == "max" && !unit.trim_start().starts_with(['p', '分'])
        };
        Some(&rest[..rest.len() - unit.len()])
            .filter(|number| is_near && !number.is_empty() && !unit.trim_start().starts_with(is_other_unit))
    };
    let number_before = |mark: &&str| title.rsplit_once(mark)?.0.trim_end().rsplit(|it| !is_number_char(it)).next();
    // "Max-flow 2" has no maximum.
    let is_usable_keyword = |mark: &&&str| **mark != "max" || ["(max", "[max"].iter().any(|it| title.contains(it));
    BEFORE
        .iter()
        .filter(is_usable_keyword)
        .find_map(number_after)
        .or_else(|| AFTER.iter().find_map(number_before))
        .map(|number| number.replace(char::is_whitespace, ""))
}

/// Whether a title has the form of those in Moodle's export, such as "Quiz: Week 1 (Real)".
fn is_moodles_title(title: &str) -> bool {
    title.contains([':', '：']) && title.ends_with([')', '）'])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_gives_its_maximum_and_no_other_number() {
        for (title, expect) in [
            ("Lab 2 [Total Pts: 100 Score] |664617", Some(100.0)),
            ("Lab 2 [Total Pts: up to 1,000.00 Score] |664617", Some(1000.0)),
            ("Sheet 1 Points Grade <Numeric MaxPoints:10 Weight:5>", Some(10.0)),
            ("作业1（满分20）", Some(20.0)),
            ("作业1(25分)", Some(25.0)),
            ("Blatt 3 (max. 7,5)", Some(7.5)),
            ("Blatt (max. 1 000)", Some(1000.0)),
            ("Lab [Total Pts: 1,000 Score] |1", Some(1000.0)),
            ("作业1（占总分10%，满分100）", Some(100.0)),
            ("作业1（占总分10%）", None),
            ("Lab 2 (max 3 attempts)", None),
            ("Max-flow 2", None),
            ("HW 1: Raft (out of 20)", Some(20.0)),
            ("Assignment: Best 3 out of 5 (Real)", None),
            ("Timeout of 5 s", None),
            ("Lab 2 [Gesamtpunktzahl: 1.000,00 Punkte] |66", Some(1000.0)),
            ("Quiz: Quiz 1 (Real)", None),
            ("Homework 1 (77)", None),
        ] {
            assert_eq!(in_title(title).and_then(|it| Scale::parse(&it)), expect, "{title}");
        }
    }
}
