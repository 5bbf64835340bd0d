//! Quizzes: a lesson's practice, set as a task of a course.
//!
//! In a course's address they are `quiz=raft:vote.45,append.45;paxos:value.36`: each kind of question, with the size that
//! its pool had when the quiz was set. Pools only grow, so later questions change nothing.

mod answers;

pub use answers::AnswerSheet;

use crate::query::{decoded, value};
use crate::syntax::is_name;
use xxhash_rust::xxh64::xxh64;

/// How many questions an attempt has.
pub const QUESTIONS: usize = 10;
/// How many right answers earn the point.
pub const PASS_MARK: usize = 9;
const KINDS_MAX: usize = 32;
const POOL_MAX: u32 = 999;

pub fn is_quiz(task: &str) -> bool {
    task.starts_with("quiz-") && is_name(task)
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Quiz {
    pub lesson: String,
    /// The id of each kind, and how many of its questions are drawn from. They are sorted.
    pub pools: Vec<(String, u32)>,
}

impl Quiz {
    /// `None` if a kind comes twice, or if the pools are too small for an attempt or beyond the limits.
    pub fn new(lesson: &str, pools: &[(&str, u32)]) -> Option<Self> {
        let mut pools = Vec::from_iter(pools.iter().map(|(kind, size)| ((*kind).to_owned(), *size)));
        pools.sort_unstable();
        let is_sound = is_name(lesson)
            && pools.len() <= KINDS_MAX
            && pools.iter().all(|(kind, size)| is_name(kind) && (1..=POOL_MAX).contains(size))
            && pools.windows(2).all(|pair| pair[0].0 != pair[1].0)
            && pools.iter().map(|(_, size)| *size as usize).sum::<usize>() >= QUESTIONS;
        is_sound.then(|| Self { lesson: lesson.to_owned(), pools })
    }

    /// The quiz that the course with this query sets in a lesson.
    pub fn in_course(query: &str, lesson: &str) -> Option<Self> {
        read_all(query)?.into_iter().find(|quiz| quiz.lesson == lesson)
    }

    /// Its id as a task. That depends on the pools, so answers to an easier quiz do not count for this one.
    pub fn task(&self) -> String {
        format!("quiz-{:06x}", xxh64(self.write().as_bytes(), 0) >> 40)
    }

    /// Its task id in the form `lesson/task`.
    pub fn full_task(&self) -> String {
        format!("{}/{}", self.lesson, self.task())
    }

    pub(crate) fn write(&self) -> String {
        let pools = Vec::from_iter(self.pools.iter().map(|(kind, size)| format!("{kind}.{size}")));
        format!("{}:{}", self.lesson, pools.join(","))
    }

    pub(crate) fn read(text: &str) -> Option<Self> {
        let (lesson, pools) = text.split_once(':')?;
        let pools = pools.split(',').map(|pool| {
            let (kind, size) = pool.split_once('.')?;
            Some((kind, size.parse().ok()?))
        });
        Self::new(lesson, &pools.collect::<Option<Vec<_>>>()?)
    }
}

/// The quizzes in a course's query; `None` if their list is damaged.
pub(crate) fn read_all(query: &str) -> Option<Vec<Quiz>> {
    let mut all: Vec<Quiz> = Vec::new();
    if let Some(list) = value(query, "quiz") {
        for text in decoded(list)?.split(';') {
            all.push(Quiz::read(text).filter(|quiz| all.iter().all(|it| it.lesson != quiz.lesson))?);
        }
    }
    Some(all)
}
