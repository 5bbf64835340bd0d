//! A piece of work, and what is known of whose it is.

use crate::hand_in::who::Basis;
use crate::hand_in::{Source, Student};
use crate::seat::unsigned_retyped;
use std::collections::BTreeSet;

/// Indexes of rows in a roster.
pub type Rows = BTreeSet<usize>;

/// The rows that are in all of these sets; none if there is no set.
pub fn intersection(sets: &[&Rows]) -> Rows {
    let smallest = sets.iter().copied().min_by_key(|rows| rows.len());
    smallest.into_iter().flatten().copied().filter(|row| sets.iter().all(|rows| rows.contains(row))).collect()
}

/// What a student was found by.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum By {
    Id,
    Name,
    Group,
    Answer,
}

/// Whose work is, by its clues.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fit {
    /// One student's, or all these members'.
    Found(Rows, By),
    Open(Open),
}

/// What the clues say of work that they do not assign.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Open {
    pub why: Why,
    /// The students whom any clue names.
    pub named: Rows,
    /// Whether no name and no account has been recognised, so that its author need not be among those.
    pub may_be_anybodys: bool,
    /// The student or the group that its account or its folder belongs to. It may be empty.
    pub likeliest: Rows,
}

impl Open {
    /// Work that may be that of any of these students.
    pub const fn among(named: Rows) -> Self {
        Self { why: Why::Several, named, may_be_anybodys: false, likeliest: Rows::new() }
    }
}

/// Why work is open.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Why {
    /// It has no clue, or one that fits nobody.
    Nobody,
    /// Several students fit all its clues.
    Several,
    /// Its ID stands beside several names, and no list says which is right.
    SharedId,
    /// Its clues name different students.
    Conflict,
}

/// What the teacher has said of work.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Answer {
    /// It counts for these students.
    Theirs(Rows),
    /// These students have handed it in, but it earns no point.
    Copied(Rows),
    /// It is not from this class.
    Nobodys,
}

/// What was handed in under one name, in one file or one row of a table.
pub struct Work<'a> {
    pub student: &'a Student,
    pub source: &'a Source,
    pub fit: Fit,
    pub answer: Option<Answer>,
}

impl<'a> Work<'a> {
    /// The students whose work it is, and how that is known.
    pub fn owners(&self) -> Option<(&Rows, By)> {
        match (&self.fit, &self.answer) {
            (Fit::Found(rows, by), _) => Some((rows, *by)),
            (_, Some(Answer::Theirs(rows) | Answer::Copied(rows))) => Some((rows, By::Answer)),
            _ => None,
        }
    }

    /// What its clues say, if it awaits the teacher's answer.
    pub const fn open(&self) -> Option<&Open> {
        match (&self.fit, &self.answer) {
            (Fit::Open(open), None) => Some(open),
            _ => None,
        }
    }

    /// The ID that was typed beside the name.
    pub fn typed_id(&self) -> Option<&'a str> {
        unsigned_retyped(&self.source.typed).1
    }

    /// The first ID that its student has given, unless a platform or a mail says who that is.
    pub fn own_id(&self) -> Option<&'a str> {
        self.given_ids().next().filter(|_| self.student.basis == Basis::Columns || self.student.basis.is_students_own())
    }

    /// The IDs that came with it, without a platform's own number. The typed one is the last.
    pub fn given_ids(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        self.student.known_ids().iter().map(String::as_str).chain(self.typed_id())
    }
}
