//! A student's answers to a quiz, the questions that they are for, and the link that carries them.
//!
//! Hand-ins depend on both the draw and the link, so neither may change under this [`FORMAT`].

use super::{QUESTIONS, Quiz};
use kit::session::{seal_link, unseal_link};
use serde::{Deserialize, Serialize};
use xxhash_rust::xxh64::xxh64;

const FORMAT: [u8; 5] = *b"quiz1";

/// One attempt at a quiz.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AnswerSheet {
    pub quiz: Quiz,
    pub seed: u64,
    pub earlier_attempts: u16,
    /// The ids of the chosen options, for each question that has been answered.
    pub answers: Vec<Vec<String>>,
}

/// The contents of the link. It is an empty run with an appendix, so that it is found wherever a run's link is, and
/// whatever plays runs refuses it.
#[derive(Serialize, Deserialize)]
struct Stored {
    empty_run: [u8; 8],
    format: [u8; 5],
    quiz: String,
    seed: u64,
    earlier_attempts: u16,
    answers: Vec<Vec<String>>,
}

impl AnswerSheet {
    pub fn first(quiz: Quiz, seed: u64) -> Self {
        Self { quiz, seed, earlier_attempts: 0, answers: Vec::new() }
    }

    pub fn next_attempt(&self) -> Self {
        Self { earlier_attempts: self.earlier_attempts.wrapping_add(1), ..Self::first(self.quiz.clone(), self.seed) }
    }

    /// The number of the attempt, from one.
    pub fn attempt(&self) -> u32 {
        u32::from(self.earlier_attempts) + 1
    }

    pub fn is_complete(&self) -> bool {
        self.answers.len() == QUESTIONS
    }

    /// The kind and the number of each question.
    ///
    /// The seed shuffles each pool, and the pools take turns to fill a deck. Each attempt takes the deck's next ten, so
    /// no question comes again until all have come.
    pub fn questions(&self) -> Vec<(&str, u32)> {
        let mut deck = Vec::new();
        for (kind, size) in &self.quiz.pools {
            let hash = |number: u32| xxh64(format!("{kind}/{number}").as_bytes(), self.seed);
            let mut pool = Vec::from_iter((1..=*size).map(|number| (0, hash(number), kind.as_str(), number)));
            pool.sort_unstable();
            pool.iter_mut().enumerate().for_each(|(place, (turn, ..))| *turn = place);
            deck.extend(pool);
        }
        deck.sort_unstable();
        let dealt = usize::from(self.earlier_attempts) * QUESTIONS % deck.len();
        deck.iter().cycle().skip(dealt).take(QUESTIONS).map(|&(.., kind, number)| (kind, number)).collect()
    }

    /// The sheet as a value of `run=`.
    pub fn link(&self) -> String {
        let Self { quiz, seed, earlier_attempts, answers } = self.clone();
        let stored = Stored { empty_run: [0; 8], format: FORMAT, quiz: quiz.write(), seed, earlier_attempts, answers };
        seal_link(&postcard::to_vec(&stored).expect("plain data always serialises"))
    }

    /// `None` if the link is damaged, or carries something else.
    pub fn of_link(link: &str) -> Option<Self> {
        let Stored { empty_run, format, quiz, seed, earlier_attempts, answers } =
            postcard::from_bytes(&unseal_link(link).ok()?).ok()?;
        let is_sound = empty_run == [0; 8] && format == FORMAT && answers.len() <= QUESTIONS;
        is_sound.then_some(Self { quiz: Quiz::read(&quiz)?, seed, earlier_attempts, answers })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kit::session::{LinkError, lesson_of};
    use std::collections::BTreeSet;

    fn sheet(quiz: &str, seed: u64) -> AnswerSheet {
        AnswerSheet::first(Quiz::read(quiz).unwrap(), seed)
    }

    #[test]
    fn kinds_take_turns_and_no_question_comes_again_until_all_have_come() {
        for seed in 0..20 {
            let first = sheet("raft:vote.45,kept.36", seed);
            assert_eq!(first.questions().iter().filter(|(kind, _)| *kind == "vote").count(), 5);
            assert_eq!(first, sheet("raft:kept.36,vote.45", seed));
            assert_ne!(first.questions(), sheet("raft:vote.45,kept.36", seed + 1).questions());
            let attempts = Vec::from_iter(std::iter::successors(Some(first), |it| Some(it.next_attempt())).take(20));
            let asked = Vec::from_iter(attempts.iter().flat_map(AnswerSheet::questions));
            assert_eq!(asked.len(), 200);
            assert!(asked.windows(81).all(|all| BTreeSet::from_iter(all).len() == 81));
        }
    }

    #[test]
    fn a_link_is_read_back_whole_or_not_at_all_and_is_no_run() {
        let mut sheet = sheet("raft:vote.45", u64::MAX).next_attempt();
        sheet.answers = vec![vec!["S1".to_owned(), "S3".to_owned()]; QUESTIONS];
        let link = sheet.link();
        assert_eq!(AnswerSheet::of_link(&link).as_ref(), Some(&sheet));
        assert_eq!(lesson_of(&link), Err(LinkError::Refused));
        assert!((0..link.len()).all(|end| AnswerSheet::of_link(&link[..end]).is_none()));
        sheet.answers.push(Vec::new());
        assert_eq!(AnswerSheet::of_link(&sheet.link()), None);
    }
}
