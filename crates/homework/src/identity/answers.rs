//! The teacher's answers about open work, written as `--same-student` takes them.
//!
//! An answer is `A=B`, `A=B:copied` or `A=none`, where A is the *label* of the work and B that of a student, or those of
//! a group's members joined by `+`. A label has nothing that a shell would interpret. For A, the ID or the name on the
//! work will do too, and for B any ID or name that only one student has. An ID by itself says that all who give it are
//! one student.

use super::roster::Roster;
use super::work::{Answer, Rows, Work};
use crate::hand_in::names::plain;
use crate::seat::unsigned_retyped;
use std::collections::BTreeMap;

/// In the place of a student: the work is not from this class.
pub const NOBODY: &str = "none";
/// After a student: the work is theirs, but earns no point.
pub const COPIED: &str = ":copied";

/// The words of a text in lower case, joined by hyphens.
fn label(text: &str) -> String {
    let text = plain(text);
    Vec::from_iter(text.split(|it: char| !it.is_alphanumeric()).filter(|word| !word.is_empty())).join("-")
}

/// The label of work. It depends on no other work, so that an answer holds when further files are graded.
pub fn work_label(work: &Work<'_>) -> String {
    let (student, source) = (work.student, work.source);
    let account_id = student.ids.first().map_or("", |id| id);
    let tag = if account_id.is_empty() { format!("{:04x}", source.tag) } else { String::new() };
    let all = label(&format!("{} {account_id} {} {tag}", student.account_name, source.typed));
    let mut words = Vec::new();
    all.split('-').for_each(|word| kit::add_once(&mut words, word));
    words.join("-")
}

pub struct Answers<'a> {
    /// Each answer as it was given, by the label on its left.
    by_work: BTreeMap<String, &'a str>,
    /// The label of each row.
    pub labels: Vec<String>,
}

impl<'a> Answers<'a> {
    pub fn new(given: &'a [String], roster: &Roster<'_>) -> Self {
        let by_work = given.iter().map(|answer| (label(answer.split('=').next().unwrap_or_default()), answer.as_str()));
        let mut labels = Vec::from_iter(roster.listed.iter().map(|it| label(it.id().unwrap_or(&it.name))));
        let mut counts = BTreeMap::from([(NOBODY.to_owned(), 1)]);
        labels.iter().for_each(|own| *counts.entry(own.clone()).or_default() += 1);
        for (row, own) in labels.iter_mut().enumerate().filter(|(_, own)| counts[*own] > 1) {
            *own = format!("{own}-row-{}", row + 1);
        }
        Self { by_work: by_work.collect(), labels }
    }

    /// The answer about work, as it was given and as it is meant.
    pub fn about(&self, work: &Work<'_>, roster: &Roster<'_>) -> Option<(&'a str, Answer)> {
        if self.by_work.is_empty() {
            return None;
        }
        let names = [&*work.student.account_name, unsigned_retyped(&work.source.typed).0];
        let labels = [work_label(work)].into_iter().chain(work.given_ids().chain(names).map(label));
        labels.filter(|label| !label.is_empty()).find_map(|label| self.to(&label, roster))
    }

    /// The answer with this label on its left, unless its right names no student.
    pub fn to(&self, work_label: &str, roster: &Roster<'_>) -> Option<(&'a str, Answer)> {
        let given = *self.by_work.get(work_label)?;
        let Some((_, students)) = given.split_once('=') else {
            let first = *roster.with_id(given).first()?;
            return Some((given, Answer::Theirs(Rows::from([first]))));
        };
        let rows = |students: &str| students.split('+').map(|it| self.row(it, roster)).collect::<Option<Rows>>();
        let answer = match students.strip_suffix(COPIED) {
            _ if label(students) == NOBODY => Answer::Nobodys,
            Some(students) => Answer::Copied(rows(students)?),
            None => Answer::Theirs(rows(students)?),
        };
        Some((given, answer))
    }

    fn row(&self, student: &str, roster: &Roster<'_>) -> Option<usize> {
        let own = label(student);
        let only = |rows: Rows| rows.first().copied().filter(|_| rows.len() == 1);
        let by_label = self.labels.iter().position(|other| *other == own);
        by_label.or_else(|| only(roster.with_id(student))).or_else(|| only(roster.names.with_name(student)))
    }

    /// The label of a student or a group.
    pub fn label_of(&self, rows: &Rows) -> String {
        Vec::from_iter(rows.iter().map(|row| &*self.labels[*row])).join("+")
    }
}
