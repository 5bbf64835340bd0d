//! Whose a hand-in is. There is one rule: work is assigned by itself only if exactly one student, or one group, fits all
//! its clues. Otherwise it stays open, until the teacher answers.
//!
//! 1. [`students`] sorts the hand-ins by what they say of their author: a platform's file name (`intake::paths`), a
//!    table's columns, a sender, the typed name, or a folder ([`owners`]).
//! 2. [`listed`] reads the list of the class, whose columns [`given`] helps to recognise. [`joining`] finds the rows
//!    of one student, in one list or in two. Without a list, [`unlisted`] makes a list from the hand-ins.
//! 3. [`clues`] applies the rule. [`roster`], [`name_index`] and [`groups`] look the clues up, and [`folders`] gives the
//!    work in a folder to all rows that name it, if those are a group.
//! 4. [`answers`] reads what the teacher has said of open work, and [`likeness`] orders the students to suggest.
//! 5. [`class`] joins the work that has the same author.

pub mod answers;
pub mod class;
mod clues;
mod finish;
mod folders;
pub mod given;
mod groups;
pub mod joining;
pub mod likeness;
pub mod listed;
mod name_index;
mod owners;
pub mod roster;
mod students;
pub mod unlisted;
pub mod work;
