//! The addresses of challenges: `#/challenges`, and `#/challenges/LESSON/TASK` with an optional `?run=`.

use super::Challenge;
use super::list;
use super::progress::Progress;
use crate::homework::query::{unstuck, value};
use crate::ui::model::route::{CHALLENGES, NEXT_CHALLENGE};

pub enum Asked<'a> {
    List,
    /// With the link of a run, if the address has one.
    Challenge(&'static Challenge, Option<&'a str>),
    /// The name of a challenge that does not exist.
    Unknown(&'a str),
}

pub fn parse<'a>(hash: &'a str, progress: &Progress) -> Asked<'a> {
    let (path, query) = hash.split_once('?').unwrap_or((hash, ""));
    let id = path.strip_prefix(CHALLENGES).unwrap_or_default().trim_matches('/');
    let (lesson, task) = id.split_once('/').unwrap_or((id, ""));
    match list::all().find(|it| (it.lesson, it.first.task) == (lesson, unstuck(task))) {
        Some(challenge) => Asked::Challenge(challenge, value(query, "run")),
        None if unstuck(id) == NEXT_CHALLENGE => {
            list::unsolved(progress).map_or(Asked::List, |it| Asked::Challenge(it, None))
        }
        None if unstuck(id).is_empty() => Asked::List,
        None => Asked::Unknown(id),
    }
}
