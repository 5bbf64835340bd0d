//! The questions. Each file is one declaration, apart from `servers`, which four of them share.

mod algorithms;
mod hashing;
mod quorums;
mod raft_sites;
mod raft_timeout;
mod retry;
mod servers;

use super::question::Question;

/// All questions, in the order of [`super::listing::LISTED`].
pub static QUESTIONS: &[&Question] = &[
    &retry::QUESTION,
    &raft_sites::QUESTION,
    &raft_timeout::QUESTION,
    &quorums::QUESTION,
    &algorithms::QUESTION,
    &hashing::QUESTION,
];

/// The question of that name.
pub fn question(id: &str) -> Option<&'static Question> {
    QUESTIONS.iter().copied().find(|question| question.listed.id == id)
}
