//! What the browser keeps of a course's quiz. All tabs share it, so that none can answer a question again.

use super::progress::{keep, solved_before};
use crate::homework::quiz::{AnswerSheet, Quiz};
use crate::homework::{Solved, merge};
use crate::ui::browser::{enrolment, storage};
use crate::ui::model::practice::attempt::{Attempt, Saved};

fn key(lesson: &str, task: &str) -> String {
    format!("attempt.{lesson}.{task}{}", enrolment::scope())
}

pub fn is_begun(lesson: &str, task: &str) -> bool {
    storage::get(&key(lesson, task)).is_some()
}

/// The score and the link of the best attempt that has failed.
pub fn best_failure(lesson: &str, task: &str) -> Option<(usize, String)> {
    let stored = storage::get(&format!("best-{}", key(lesson, task)))?;
    let (score, link) = stored.split_once(' ')?;
    Some((score.parse().ok()?, link.to_owned()))
}

pub fn saved(quiz: &Quiz) -> Saved {
    let task = quiz.task();
    let read = |link: String| AnswerSheet::of_link(&link).filter(|sheet| sheet.quiz == *quiz);
    let solved = solved_before(&quiz.lesson).into_iter().find(|it| it.id == task);
    Saved {
        latest: storage::get(&key(&quiz.lesson, &task)).and_then(read),
        passed: solved.and_then(|it| read(it.link?)),
    }
}

/// Saves an attempt, and its point if it has passed. False if the browser refuses.
pub fn save(attempt: &Attempt) -> bool {
    let Attempt { sheet, .. } = attempt;
    let (lesson, task) = (&sheet.quiz.lesson, sheet.quiz.task());
    let mut is_kept = storage::set(&key(lesson, &task), &sheet.link());
    if attempt.is_passed() {
        let mut solved = solved_before(lesson);
        merge(&mut solved, &[Solved { id: task, link: Some(sheet.link()) }]);
        is_kept = keep(lesson, &solved);
    } else if let Some(score) = attempt.round.score()
        && best_failure(lesson, &task).is_none_or(|(best, _)| best < score)
    {
        storage::set(&format!("best-{}", key(lesson, &task)), &format!("{score} {}", sheet.link()));
    }
    is_kept
}
