//! The page on which a student takes a course's quiz, and on which anyone reads the answers that were handed in.

use super::keys::without_double_presses;
use super::page::{Props, random_seed, use_keys_and_focus};
use super::question::{QuestionView, back_button, progress};
use super::summary::missed_cases;
use crate::homework::quiz::{AnswerSheet, PASS_MARK, QUESTIONS, Quiz};
use crate::i18n::{Lang, fill};
use crate::questions::Question;
use crate::strings::{PracticeStrings, QuizStrings};
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::{enrolment, site_url};
use crate::ui::model::practice::attempt::Attempt;
use crate::ui::model::practice::round::Press;
use crate::ui::model::route::LessonRoute;
use crate::ui::site::quiz_progress::{save, saved};
use crate::ui::widgets::live_region::Live;
use practice::Practice;
use yew::prelude::*;

#[derive(Copy, Clone, PartialEq)]
enum Problem {
    NotInCourse,
    DamagedLink,
    QuestionsMissing,
    ChangedInOtherTab,
    NotSaved,
}

impl Problem {
    fn notice(self, lang: Lang) -> Html {
        let strings = QuizStrings::of(lang);
        let text = match self {
            Self::NotInCourse => strings.not_set,
            Self::DamagedLink => strings.damaged,
            Self::QuestionsMissing => strings.lacking,
            Self::ChangedInOtherTab => strings.moved_on,
            Self::NotSaved => strings.unkept,
        };
        html! { <div class="notice notice--bad" role="alert">{ text }</div> }
    }
}

#[derive(Clone, PartialEq)]
struct State {
    attempt: Attempt,
    /// Whether the answers come from a handed-in link. They are then read-only, and earn no credit.
    is_review: bool,
    warning: Option<Problem>,
}

impl State {
    fn open(practice: &'static Practice, route: &LessonRoute) -> Result<Self, Problem> {
        if let Some(link) = &route.run {
            let sheet = AnswerSheet::of_link(link).filter(|it| it.is_complete() && it.quiz.lesson == route.id);
            let Attempt { sheet, round } =
                Attempt::of(practice, sheet.ok_or(Problem::DamagedLink)?).ok_or(Problem::QuestionsMissing)?;
            return Ok(Self { attempt: Attempt { sheet, round: round.rewound() }, is_review: true, warning: None });
        }
        let quiz = route.course.as_ref().and_then(|query| Quiz::in_course(query, &route.id));
        Self::resume(practice, &quiz.filter(|quiz| route.task == Some(quiz.task())).ok_or(Problem::NotInCourse)?)
    }

    /// Continues the saved attempt, or starts one. The seed is a random one of the student's seeds: with a fixed seed,
    /// a private browser window would preview the questions.
    fn resume(practice: &'static Practice, quiz: &Quiz) -> Result<Self, Problem> {
        Attempt::resume(practice, quiz, saved(quiz), enrolment::seed(random_seed()))
            .map(Self::saving)
            .ok_or(Problem::QuestionsMissing)
    }

    /// Saves the attempt and wraps it in a state. So an answer is always saved before its feedback is drawn.
    fn saving(attempt: Attempt) -> Self {
        let is_saved = save(&attempt);
        Self { attempt, is_review: false, warning: (!is_saved).then_some(Problem::NotSaved) }
    }

    fn after(
        mut self,
        practice: &'static Practice,
        press: Press,
        question: Option<&Question>,
    ) -> Result<Self, Problem> {
        if self.is_review {
            self.attempt.round.press(press, question);
            return Ok(self);
        }
        let quiz = &self.attempt.sheet.quiz;
        if self.attempt.is_outdated(&saved(quiz)) {
            return Ok(Self { warning: Some(Problem::ChangedInOtherTab), ..Self::resume(practice, quiz)? });
        }
        self.attempt.after(practice, press, question).map(Self::saving).ok_or(Problem::QuestionsMissing)
    }
}

#[component]
pub fn QuizPage(&Props { practice, ref tab }: &Props) -> Html {
    let lang = use_prefs().lang();
    let state = use_state_eq(|| State::open(practice, tab.quiz.as_ref().ok_or(Problem::NotInCourse)?));
    let content = match (*state).clone() {
        Ok(shown) => {
            html! { <AttemptView page={Props { practice, tab: tab.clone() }} state={shown} set={state.setter()} /> }
        }
        Err(problem) => html! { <div class="page">{ problem.notice(lang) }{ course_link(tab, "btn", lang) }</div> },
    };
    html! { <><h1 class="unseen">{ fill(QuizStrings::of(lang).title, &[practice.lesson.about.title.get(lang)]) }</h1>{ content }</> }
}

#[derive(PartialEq, Properties)]
struct AttemptProps {
    page: Props,
    state: State,
    set: UseStateSetter<Result<State, Problem>>,
}

#[component]
fn AttemptView(AttemptProps { page, state, set }: &AttemptProps) -> Html {
    let lang = use_prefs().lang();
    let &Props { practice, ref tab } = page;
    let round = &state.attempt.round;
    let moment = round.turn().map(|turn| turn.moment);
    let question = use_memo((moment, lang), |_| moment.map(|moment| Question::new(practice, moment, lang)));
    let on_press = {
        let (state, set, question) = (state.clone(), set.clone(), question.clone());
        let apply = move |press| set.set(state.clone().after(practice, press, (*question).as_ref()));
        without_double_presses(Callback::from(apply))
    };
    use_keys_and_focus(round, &on_press, tab);
    let Some((question, turn)) = (*question).as_ref().zip(round.turn()) else {
        return result_page(page, state, &on_press, lang);
    };
    let wrong = round.turns().iter().filter(|it| it.is_right == Some(false)).count();
    let cannot_pass = !state.is_review && wrong > QUESTIONS - PASS_MARK;
    let banner = html! {
        <>
            { banner(page, state, lang) }
            if cannot_pass { <div class="notice" role="status">{ QuizStrings::of(lang).cannot_pass }</div> }
        </>
    };
    QuestionView { question, turn, round, tab, banner, on_press: &on_press, strings: PracticeStrings::of(lang) }.draw()
}

fn course_link(tab: &super::Props, class: &'static str, lang: Lang) -> Option<Html> {
    let href = format!("#/course?{}", tab.course.as_ref()?.query());
    Some(html! { <a {class} {href}>{ QuizStrings::of(lang).to_course }</a> })
}

fn banner(page: &Props, state: &State, lang: Lang) -> Html {
    let strings = QuizStrings::of(lang);
    let number = state.attempt.sheet.attempt().to_string();
    let text = match state.attempt.round.score().filter(|_| state.is_review) {
        Some(score) => fill(strings.review, &[page.practice.lesson.about.title.get(lang), &number, &score.to_string()]),
        None => fill(strings.attempt, &[&number]),
    };
    html! {
        <>
            <div class="practice__banner"><span>{ text }</span>{ course_link(&page.tab, "", lang) }</div>
            { state.warning.map(|it| it.notice(lang)) }
        </>
    }
}

fn result_page(page: &Props, state: &State, on_press: &Callback<Press>, lang: Lang) -> Html {
    let (strings, practice_strings) = (QuizStrings::of(lang), PracticeStrings::of(lang));
    let round = &state.attempt.round;
    let verdict = match site_url::packed_course() {
        _ if !state.attempt.is_passed() => strings.failed,
        Some(_) => strings.passed_in_lms,
        None => strings.passed,
    };
    let score = round.score().map(|it| fill(practice_strings.score, &[&it.to_string(), &QUESTIONS.to_string()]));
    html! {
        <div class="page practice-summary">
            { banner(page, state, lang) }
            <h2 class="practice__title" tabindex="-1">{ score.clone() }</h2>
            <Live text={format!("{} {}", score.unwrap_or_default(), if state.is_review { "" } else { verdict })} />
            <p>{ progress(round) }</p>
            if !state.is_review { <strong data-role="verdict">{ verdict }</strong> }
            { missed_cases(page.practice, round, &page.tab, lang) }
            <div class="practice__buttons">
                { back_button(on_press, practice_strings) }
                if state.is_review || state.attempt.is_passed() {
                    { course_link(&page.tab, "btn btn--primary practice__next", lang) }
                } else {
                    <button type="button" class="btn btn--primary practice__next" onclick={on_press.reform(|_| Press::Forward)}>{ strings.again }</button>
                }
            </div>
        </div>
    }
}

/// Tells a student whose course sets a quiz that the tab's round is not that quiz.
pub fn reminder(tab: &super::Props, lang: Lang) -> Option<Html> {
    let quiz = Quiz::in_course(tab.course.as_ref()?.query(), tab.lesson)?;
    let href = LessonRoute { task: Some(quiz.task()), ..tab.route() }.hash();
    let strings = QuizStrings::of(lang);
    Some(
        html! { <div class="practice__banner"><span>{ strings.ungraded }</span><a {href}>{ strings.to_quiz }</a></div> },
    )
}
