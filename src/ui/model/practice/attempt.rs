//! An attempt at a course's quiz: a round, and the sheet that records its answers.

use super::round::{Press, Round};
use crate::homework::quiz::{AnswerSheet, PASS_MARK, Quiz};
use crate::questions::Question;
use crate::quizzes::moments;
use practice::Practice;

#[derive(Clone, PartialEq, Debug)]
pub struct Attempt {
    pub sheet: AnswerSheet,
    pub round: Round,
}

/// What the browser keeps of a quiz.
#[derive(Default)]
pub struct Saved {
    pub latest: Option<AnswerSheet>,
    /// The attempt that has earned the point.
    pub passed: Option<AnswerSheet>,
}

impl Attempt {
    /// Rebuilds an attempt from its sheet. Like the other functions that return an attempt, it gives `None` if this
    /// release lacks some of the quiz's questions.
    pub fn of(practice: &'static Practice, sheet: AnswerSheet) -> Option<Self> {
        Some(Self { round: Round::answered(practice, &moments(practice, &sheet)?, &sheet.answers), sheet })
    }

    /// Goes on from what is saved. Only a first attempt takes the seed.
    pub fn resume(practice: &'static Practice, quiz: &Quiz, saved: Saved, seed: u64) -> Option<Self> {
        if let Some(passed) = saved.passed {
            return Self::of(practice, passed);
        }
        let latest = Self::of(practice, saved.latest.unwrap_or_else(|| AnswerSheet::first(quiz.clone(), seed)))?;
        // A pass that is missing from `saved.passed` was revoked, as by a teacher's reset in an LMS, so start a new
        // attempt.
        if latest.is_passed() { Self::of(practice, latest.sheet.next_attempt()) } else { Some(latest) }
    }

    pub fn is_passed(&self) -> bool {
        self.round.score().is_some_and(|score| score >= PASS_MARK)
    }

    /// Whether another tab has gone on, and so may have revealed the answer to the question that is open here.
    pub fn is_outdated(&self, saved: &Saved) -> bool {
        saved.passed.as_ref().or(saved.latest.as_ref()) != Some(&self.sheet)
    }

    /// Applies a press, and records any new answer on the sheet. `question` is the one shown, or `None` at the result,
    /// where going forward after a failure begins the next attempt.
    pub fn after(mut self, practice: &'static Practice, press: Press, question: Option<&Question>) -> Option<Self> {
        if press == Press::Forward && question.is_none() && !self.is_passed() {
            return Self::of(practice, self.sheet.next_attempt());
        }
        self.round.press(press, question);
        let newly_answered = self.round.turns().get(self.sheet.answers.len()).filter(|turn| turn.is_right.is_some());
        self.sheet.answers.extend(newly_answered.zip(question).map(|(turn, question)| turn.chosen_ids(question)));
        Some(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::Lang;
    use crate::lessons::practice::{IDS, find, pool_sizes};
    use crate::quizzes::score;

    fn resume(lesson: &str, saved: Saved, seed: u64) -> Attempt {
        Attempt::resume(find(lesson).unwrap(), &Quiz::new(lesson, pool_sizes(lesson)).unwrap(), saved, seed).unwrap()
    }

    fn saved(attempt: &Attempt) -> Saved {
        Saved { latest: AnswerSheet::of_link(&attempt.sheet.link()), passed: None }
    }

    /// Chooses the right options or all wrong ones, in another language than grading's, and goes on.
    fn answer(attempt: Attempt, is_right: bool) -> Attempt {
        let practice = find(&attempt.sheet.quiz.lesson).unwrap();
        let question = Question::new(practice, attempt.round.turn().unwrap().moment, Lang::Zh);
        let options = question.prompt.options.iter().enumerate();
        let ticks = options.filter(|(_, it)| question.answer.has(&it.id) == is_right).map(|(at, _)| Press::Option(at));
        // Where every option is right, one alone is wrong.
        let presses = ticks.chain(
            (!is_right && question.answer.ids.len() == question.prompt.options.len()).then_some(Press::Option(0)),
        );
        let presses = presses.chain([Press::Forward; 2]);
        presses.fold(attempt, |attempt, press| attempt.after(practice, press, Some(&question)).unwrap())
    }

    fn finished(lesson: &str, right: usize) -> Attempt {
        (0..10).map(|index| index < right).fold(resume(lesson, Saved::default(), 1), answer)
    }

    #[test]
    fn every_pool_is_counted_and_numbered_without_a_gap() {
        for lesson in IDS {
            let pool = find(lesson).unwrap().moments();
            for (kind, (id, size)) in pool_sizes(lesson).iter().enumerate() {
                assert!(pool.iter().filter(|it| it.kind == kind).map(|it| it.number).eq(1..=*size), "{lesson}/{id}");
            }
        }
    }

    #[test]
    fn nine_right_pass_in_every_lesson_and_grading_counts_the_same() {
        for (lesson, right) in IDS.iter().flat_map(|lesson| [(lesson, 8), (lesson, 9)]) {
            let attempt = finished(lesson, right);
            assert_eq!(attempt.is_passed(), right == 9, "{lesson}");
            assert_eq!(score(find(lesson).unwrap(), &attempt.sheet), Some(right), "{lesson}");
        }
    }

    #[test]
    fn a_choice_can_be_changed_and_counts_only_once_it_is_checked() {
        let (practice, open) = (find("paxos").unwrap(), resume("paxos", Saved::default(), 1));
        let question = Question::new(practice, open.round.turn().unwrap().moment, Lang::En);
        let after = |presses: &[Press]| {
            presses.iter().fold(open.clone(), |it, press| it.after(practice, *press, Some(&question)).unwrap())
        };
        assert_eq!(after(&[Press::Forward]), open);
        assert_eq!(after(&[Press::Option(0), Press::Option(1)]).sheet, open.sheet);
        let checked = after(&[Press::Option(0), Press::Option(1), Press::Forward, Press::Option(0)]);
        assert_eq!(checked.sheet.answers, [[question.prompt.options[1].id.clone()]]);
    }

    #[test]
    fn an_answer_stands_after_a_reload_and_in_another_tab() {
        let other_tab = resume("raft", Saved::default(), 1);
        let attempt = answer(other_tab.clone(), false);
        assert_eq!(resume("raft", saved(&attempt), 2), attempt);
        assert!(other_tab.is_outdated(&saved(&attempt)) && !attempt.is_outdated(&saved(&attempt)));
    }

    #[test]
    fn a_failure_or_a_reset_leads_to_the_next_attempt_and_a_kept_pass_does_not() {
        let [failed, passed] = [8, 10].map(|right| finished("raft", right));
        let onward = |attempt: &Attempt| attempt.clone().after(find("raft").unwrap(), Press::Forward, None).unwrap();
        assert_eq!(onward(&failed).sheet, failed.sheet.next_attempt());
        assert_eq!(resume("raft", saved(&passed), 2), onward(&failed));
        assert_eq!(onward(&passed), passed);
        assert_eq!(resume("raft", Saved { passed: Some(passed.sheet.clone()), ..saved(&failed) }, 2), passed);
    }
}
