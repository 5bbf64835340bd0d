//! Whose a hand-in is. It is decided in three stages, and what a stage cannot settle becomes a
//! [`Doubt`](crate::hand_in::Doubt), which withholds the marks that it may change.
//!
//! 1. Without a list of the class, [`students`] sorts hand-ins by the most trusted `Basis` that each has: a
//!    platform's file name (`intake::paths`), a table's columns, a sender, the typed name, or a folder ([`owners`]).
//! 2. With a list ([`listed`], whose columns [`given`] helps to read), [`clues`] finds each hand-in's rows in it. The order of the clues is stated there.
//!    [`roster`], [`name_index`] and [`groups`] look them up; `hand_in::names` says when two spellings are one name.
//!    [`folders`] then gives the work in a folder to all rows that name it, if those are a group. [`near`] looks
//!    again at what is left, for typing errors.
//! 3. [`class`] joins the hand-ins that have the same rows.

pub mod class;
mod clues;
mod finish;
mod folders;
pub mod given;
mod groups;
pub mod listed;
mod name_index;
mod near;
mod owners;
pub mod roster;
mod students;
