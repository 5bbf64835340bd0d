//! From a total of points to the grade in a gradebook.

use super::{Mark, Marks};
use crate::seat::plain_id;
use engine::i18n::{Lang, say};

/// What Blackboard, Brightspace and Moodle's quiz write before the maximum in the title of a column, in lower case.
const PLATFORM_FORMS: [&str; 5] = ["[total pts", "[gesamtpunkt", "maxpoints:", "grade/", "bewertung/"];
/// What marks a number as points: before it, and after it.
const LEADS: [&str; 7] = ["max", "maximum", "out of", "total", "满分", "总分", "/"];
const UNITS: [&str; 8] = ["points", "point", "pts", "pt", "p", "marks", "punkte", "分"];
/// What shows that the points in a title may be only a part of the maximum.
const SIGNS_OF_SUMS: [&str; 11] = [" per ", "+", "×", " x ", "plus", "bonus", "extra ", "best ", " each", "每", "加"];
const CLAUSE_ENDS: [char; 6] = ['(', ')', '[', ']', ',', ';'];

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

/// A number in a title, with the words of its clause.
struct Numbered<'a> {
    /// Spaces may set its thousands apart.
    number: &'a str,
    before: &'a str,
    after: &'a str,
    /// What ends the clause before its own. The first clause is the assignment's name.
    opener: Option<char>,
}

impl Numbered<'_> {
    fn is_points(&self) -> bool {
        let is_unit =
            |unit: &&str| self.after.strip_prefix(unit).is_some_and(|it| !it.starts_with(char::is_alphabetic));
        UNITS.iter().any(is_unit) || self.after.is_empty() && LEADS.iter().any(|lead| self.before.ends_with(lead))
    }

    /// Whether its clause says nothing else about it, such as "late: -2 points" does.
    fn is_plain(&self) -> bool {
        let has_unit = UNITS.contains(&self.after);
        if self.opener.is_some() {
            // "Groups, max 3" goes on with what stands before the comma.
            let may_go_on = !has_unit && self.before.starts_with("max") && !matches!(self.opener, Some('(' | '['));
            return (has_unit || self.after.is_empty())
                && (self.before.is_empty() || LEADS.contains(&self.before))
                && !may_go_on;
        }
        // In "Lab 3 points", the number may be that of the lab.
        let follows_number = has_unit && self.before.ends_with(|it: char| it.is_ascii_digit());
        let has_lead =
            (has_unit || self.after.is_empty()) && ["out of", "满分"].iter().any(|lead| self.before.ends_with(lead));
        (follows_number || has_lead) && !self.number.contains(' ')
    }
}

fn numbers(title: &str) -> Vec<Numbered<'_>> {
    let digits = |text: &str| text.len() - text.trim_start_matches(|it: char| it.is_ascii_digit()).len();
    let (mut all, mut end) = (Vec::new(), 0);
    while let Some(start) = title[end..].find(|it: char| it.is_ascii_digit()).map(|at| end + at) {
        end = start + digits(&title[start..]);
        while let Some(rest) = title[end..].strip_prefix(['.', ',', ' '])
            && (digits(rest) == 3 || digits(rest) > 0 && !title[end..].starts_with(' '))
        {
            end += 1 + digits(rest);
        }
        let [before, after] = [title[..start].rsplit(CLAUSE_ENDS).next(), title[end..].split(CLAUSE_ENDS).next()]
            .map(|words| words.unwrap_or_default().trim_matches([' ', '.', ':']));
        let opener = title[..start].chars().rfind(|it| CLAUSE_ENDS.contains(it));
        all.push(Numbered { number: &title[start..end], before, after, opener });
    }
    all
}

/// The maximum in a column's title, as text: that of a platform's own form, or the only number that is marked as points,
/// as in "HW 1 (out of 20)" and "HW 1 (20 points)".
pub(crate) fn in_title(title: &str) -> Option<String> {
    let title = plain_id(title).replace(char::is_whitespace, " ");
    if let Some((_, rest)) = PLATFORM_FORMS.iter().find_map(|form| title.rsplit_once(form)) {
        return Some(numbers(rest.split([']', '>']).next()?).first()?.number.replace(' ', ""));
    }
    // In Moodle's "Assignment: Best 3 out of 5 (Real)", all but the last bracket is the activity's name.
    let from = title.rfind('(').filter(|_| is_moodles_title(&title)).unwrap_or(0);
    let points = Vec::from_iter(numbers(&title).into_iter().filter(Numbered::is_points));
    let is_sum = SIGNS_OF_SUMS.iter().any(|sign| title.replace("c++", "").contains(sign));
    match &points[..] {
        [only] if only.is_plain() && !is_sum && title[from..].contains(only.number) => {
            Some(only.number.replace(' ', ""))
        }
        _ => None,
    }
}

/// Whether a title has the form of those in Moodle's export, such as "Quiz: Week 1 (Real)".
fn is_moodles_title(title: &str) -> bool {
    title.contains(':') && title.ends_with(')')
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
            ("Lab 1 (max 2 pages) (20 points)", Some(20.0)),
            ("Lab 1 (max. 3 people, 20 pts)", Some(20.0)),
            ("C++ lab 1: 20 points", Some(20.0)),
            ("Lab 1 (max 2 pages)", None),
            ("Lab 1 (20 + 5 points)", None),
            ("Lab 1 (20 points, 5 bonus)", None),
            ("Lab 1 (4 x 5 points)", None),
            ("Lab 1 (late: -2 points)", None),
            ("Lab 1 (20 points, late: -2 points)", None),
            ("Lab 1 (pass: 10 points)", None),
            ("Lab 1 (5 points per task)", None),
            ("Lab 1 (10-20 points)", None),
            ("Lab 1 100 points", None),
            ("Lab 3 points", None),
            ("HW 4x5 points", None),
            ("HW (5 points, per task)", None),
            ("Lab (groups, max 3)", None),
            ("作业迟交扣2分", None),
            ("Assignment: Lab (20 points) (Percentage)", None),
            ("作业1（30分钟）", None),
        ] {
            assert_eq!(in_title(title).and_then(|it| Scale::parse(&it)), expect, "{title}");
        }
    }
}
