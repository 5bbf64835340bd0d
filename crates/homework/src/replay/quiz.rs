//! Grades the answers to a quiz. The caller counts the right ones, since the questions are in the lessons.

use super::check::Checked;
use super::grade::Grade;
use crate::hand_in::HandIn;
use crate::quiz::{AnswerSheet, PASS_MARK, QUESTIONS};
use engine::i18n::{Lang, say};
use kit::session::words::link_value;

impl AnswerSheet {
    /// The answers in a hand-in, if that is what it has.
    pub fn handed_in(hand_in: &HandIn) -> Option<Self> {
        Self::of_link(link_value(&hand_in.row.cells[2]))
    }

    /// The result of that hand-in. `score` is `None` if this version lacks some of the quiz's questions.
    pub fn checked(&self, hand_in: &HandIn, score: Option<usize>, lang: Lang) -> Checked {
        let [name, named_task, link] = &hand_in.row.cells;
        let (task, attempt) = (self.quiz.full_task(), self.attempt());
        let is_misnamed = hand_in.names_task && *named_task != task && *named_task != self.quiz.task();
        let verdict = match score {
            _ if is_misnamed => Err(say!(
                lang,
                "the link has answers to `{task}`, not to `{named_task}`",
                "链接中是 `{task}` 的答案，不是 `{named_task}` 的"
            )),
            _ if !self.is_complete() => Err(say!(lang, "the quiz was not finished", "测验没有做完")),
            None => Err(say!(
                lang,
                "this version lacks some of the quiz's questions; grade with the version that made it",
                "这个版本缺少该测验的部分题目；请用生成它的版本评分"
            )),
            Some(right) => Ok(right),
        };
        let why = match &verdict {
            Ok(right) => say!(
                lang,
                "{right} of {QUESTIONS} right in attempt {attempt}",
                "第 {attempt} 次作答，{QUESTIONS} 题答对 {right} 题"
            ),
            Err(why) => why.clone(),
        };
        let solved = matches!(verdict, Ok(PASS_MARK..));
        let written = if hand_in.names_task { named_task.clone() } else { task.clone() };
        Checked {
            task: (!is_misnamed).then_some(task),
            link: verdict.is_ok().then(|| link_value(link).to_owned()),
            seed: self.seed,
            // Honest students do not share a seed, even in a course without own seeds.
            print: solved.then_some(self.seed),
            ..Checked::unplayed(hand_in, Grade { name: name.clone(), task: written, solved, why, run: None })
        }
    }
}
