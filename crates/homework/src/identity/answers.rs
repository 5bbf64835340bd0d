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
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// In the place of a student: the work is not from this class.
pub const NOBODY: &str = "none";
/// After a student: the work is theirs, but earns no point.
pub const COPIED: &str = ":copied";

/// The words of a text in lower case, joined by hyphens.
pub fn label(text: &str) -> String {
    let text = plain(text);
    Vec::from_iter(text.split(|it: char| !it.is_alphanumeric()).filter(|word| !word.is_empty())).join("-")
}

/// The label of work. It depends on no other work, so that an answer holds when further files are graded.
pub fn work_label(work: &Work<'_>) -> String {
    let (student, source) = (work.student, work.source);
    let account_id = student.ids.first().map_or("", |id| id);
    // Only a platform's account is certainly one person's.
    let is_one_persons = student.basis.is_platform() && !account_id.is_empty();
    let tag = if is_one_persons { String::new() } else { format!("{:08x}", source.tag) };
    let all = label(&format!("{} {account_id} {} {tag}", student.account_name, source.typed));
    kit::distinct(all.split('-')).join("-")
}

pub struct Answers<'a> {
    /// The answers as they were given, by the label on their left.
    by_work: BTreeMap<String, BTreeSet<&'a str>>,
    /// Those that have settled something.
    pub used: RefCell<BTreeSet<String>>,
    /// The label of each row.
    pub labels: Vec<String>,
}

impl<'a> Answers<'a> {
    pub fn new(given: &'a [String], roster: &Roster<'_>) -> Self {
        let mut by_work = BTreeMap::<String, BTreeSet<&str>>::new();
        for answer in given {
            by_work.entry(label(answer.split('=').next().unwrap_or_default())).or_default().insert(answer);
        }
        let mut labels = Vec::from_iter(roster.listed.iter().map(|it| label(it.id().unwrap_or(&it.name))));
        let mut counts = BTreeMap::from([(NOBODY.to_owned(), 1)]);
        labels.iter().for_each(|own| *counts.entry(own.clone()).or_default() += 1);
        for (row, own) in labels.iter_mut().enumerate().filter(|(_, own)| counts[*own] > 1) {
            *own = format!("{own}-row-{}", row + 1);
        }
        Self { by_work, used: RefCell::default(), labels }
    }

    /// The answer about work.
    pub fn about(&self, work: &Work<'_>, roster: &Roster<'_>) -> Option<Answer> {
        if self.by_work.is_empty() {
            return None;
        }
        let names = [&*work.student.account_name, unsigned_retyped(&work.source.typed).0];
        let labels = [work_label(work)].into_iter().chain(work.given_ids().chain(names).map(label));
        labels.filter(|label| !label.is_empty()).find_map(|label| self.to(&label, roster))
    }

    /// The answer with this label on its left, unless there are several, or its right names no student.
    pub fn to(&self, work_label: &str, roster: &Roster<'_>) -> Option<Answer> {
        let given = *self.by_work.get(work_label).filter(|all| all.len() == 1)?.first()?;
        let rows = |students: &str| students.split('+').map(|it| self.row(it, roster)).collect::<Option<Rows>>();
        let answer = match given.split_once('=').map(|(_, right)| (right, right.strip_suffix(COPIED))) {
            None => Answer::Theirs(Rows::from([roster
                .listed
                .iter()
                .position(|it| it.ids.iter().any(|id| label(id) == work_label))?])),
            Some((right, _)) if label(right) == NOBODY => Answer::Nobodys,
            Some((_, Some(students))) => Answer::Copied(rows(students)?),
            Some((students, None)) => Answer::Theirs(rows(students)?),
        };
        self.used.borrow_mut().insert(given.to_owned());
        Some(answer)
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
