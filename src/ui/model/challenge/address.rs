//! The addresses of challenges: `#/challenges`, `#/challenges/end`, `#/challenges/LESSON`,
//! `#/challenges/LESSON/TASK` with optional links, and `#/challenges/on-call/CASE`.

use super::progress::Progress;
use super::{Challenge, Patch, list};
use crate::homework::query::{unstuck, value};
use crate::ui::model::on_call::listing::{self, LISTED, Listed, ON_CALL};
use crate::ui::model::route::{CHALLENGES, NEXT_CHALLENGE, challenge_hash};

/// In the place of a challenge's id, the last page.
pub const END: &str = "end";

pub enum Asked<'a> {
    List,
    End,
    Challenge(&'static Challenge, Links<&'a str>),
    /// A case of *On call*. Its own page reads the rest of the address.
    Case(&'static Listed),
    /// The name of a challenge that does not exist.
    Unknown(&'a str),
}

/// The runs in a challenge's address.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Links<T> {
    /// The reader's own.
    pub run: Option<T>,
    /// Somebody's solution, which the reader is dared to match.
    pub dare: Option<T>,
}

impl Links<&str> {
    pub fn hash(&self, challenge: &Challenge) -> String {
        let (hash, separator) = (challenge_hash(&challenge.id(), self.run), if self.run.is_some() { '&' } else { '?' });
        hash + &self.dare.map(|dare| format!("{separator}dare={dare}")).unwrap_or_default()
    }
}

/// The address of a patch's verdict, from that of the solution which is replayed on it.
pub fn with_patch(hash: &str, challenge: &Challenge, patch: &Patch) -> String {
    let number = challenge.patches.iter().take_while(|other| *other != patch).count() + 1;
    format!("{hash}&patch={number}")
}

/// The patch whose verdict an address asks for.
pub fn asked_patch(hash: &str, challenge: &Challenge) -> Option<&'static Patch> {
    let (_, query) = hash.split_once('?')?;
    let number: usize = unstuck(value(query, "patch")?).parse().ok()?;
    challenge.patches.get(number.checked_sub(1)?)
}

pub fn parse<'a>(hash: &'a str, progress: &Progress) -> Asked<'a> {
    let (path, query) = hash.split_once('?').unwrap_or((hash, ""));
    let id = path.strip_prefix(CHALLENGES).unwrap_or_default().trim_matches('/');
    let (lesson, task) = id.split_once('/').unwrap_or((id, ""));
    if let Some(case) = LISTED.iter().find(|it| (ON_CALL, it.id) == (lesson, unstuck(task))) {
        return Asked::Case(case);
    }
    match list::all().find(|it| (it.lesson, it.first.task) == (lesson, unstuck(task))) {
        Some(challenge) => Asked::Challenge(challenge, Links { run: value(query, "run"), dare: value(query, "dare") }),
        None => match unstuck(id) {
            NEXT_CHALLENGE => list::unsolved(progress).map_or(Asked::End, |it| Asked::Challenge(it, Links::default())),
            END => Asked::End,
            ON_CALL if task.is_empty() => Asked::Case(listing::next(progress)),
            "" => Asked::List,
            lesson => list::of_lesson(lesson, progress)
                .map_or(Asked::Unknown(id), |it| Asked::Challenge(it, Links::default())),
        },
    }
}
