//! Connects a course's quizzes to the lessons' questions, for the page and the command line.

use crate::homework::quiz::{AnswerSheet, Quiz};
use crate::homework::syllabus::Syllabus;
use crate::i18n::Lang;
use crate::lessons::practice::pool_sizes;
use crate::lessons::{Entry, story_names};
use crate::questions::mark;
use practice::{Answer, Moment, Practice};

/// Whether this version has all questions of a quiz.
pub fn is_available(quiz: &Quiz) -> bool {
    let known = pool_sizes(&quiz.lesson);
    quiz.pools.iter().all(|(kind, size)| known.iter().any(|(id, most)| id == kind && size <= most))
}

/// The names of everything in a course that this version lacks, including quizzes.
pub fn lacking(syllabus: &Syllabus, find: fn(&str) -> Option<&'static Entry>) -> Vec<String> {
    let quizzes = syllabus.quizzes.iter().filter(|quiz| !is_available(quiz)).map(Quiz::full_task);
    syllabus.lacking(find, story_names).into_iter().chain(quizzes).collect()
}

/// The questions of an attempt, if its quiz is available.
pub fn moments(practice: &Practice, sheet: &AnswerSheet) -> Option<Vec<Moment>> {
    if sheet.quiz.lesson != practice.lesson.about.id || !is_available(&sheet.quiz) {
        return None;
    }
    let pool = practice.moments();
    let find = |asked: (&str, u32)| pool.iter().find(|it| (practice.kinds[it.kind].id, it.number) == asked).copied();
    sheet.questions().into_iter().map(find).collect()
}

/// Whether exactly the right options were chosen, in any order.
pub fn is_right(answer: &Answer, chosen: &[String]) -> bool {
    chosen.iter().all(|id| answer.has(id)) && answer.ids.iter().all(|id| chosen.contains(id))
}

/// Replays the questions of an attempt, and counts its right answers.
pub fn score(practice: &Practice, sheet: &AnswerSheet) -> Option<usize> {
    let answers = moments(practice, sheet)?.into_iter().map(|moment| mark(practice, moment, Lang::En).1);
    Some(answers.zip(&sheet.answers).filter(|(answer, chosen)| is_right(answer, chosen)).count())
}

/// Fetches the lesson's questions, and then calls [`score`].
#[cfg(target_arch = "wasm32")]
pub async fn fetch_score(sheet: &AnswerSheet) -> Result<Option<usize>, crate::chunk::Missing> {
    let Some(fetch) = crate::lessons::practice::fetch(&sheet.quiz.lesson) else { return Ok(None) };
    Ok(score(fetch.await?, sheet))
}
