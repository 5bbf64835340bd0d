//! Draws one question, open or answered.

use super::{Props, markup};
use crate::i18n::fill;
use crate::questions::Question;
use crate::strings::PracticeStrings;
use crate::ui::column::variants::is_taken;
use crate::ui::model::practice::picture::Picture;
use crate::ui::model::practice::round::{Press, Round, Turn, option_digit};
use crate::ui::model::practice::run_links::run_links;
use crate::ui::model::practice::variant_that_chooses;
use crate::ui::model::route::{LessonRoute, WATCH};
use crate::ui::widgets::icons::{Sign, icon};
use practice::Choice;
use yew::prelude::*;

/// Options with no more letters than this stand side by side.
const SHORT_OPTION_LEN: usize = 3;

pub struct QuestionView<'a> {
    pub question: &'a Question,
    pub turn: Turn,
    pub round: &'a Round,
    pub tab: &'a Props,
    pub on_press: &'a Callback<Press>,
    pub strings: &'static PracticeStrings,
    /// What stands above the question.
    pub banner: Html,
}

/// A mark for each question of the round.
pub fn progress(round: &Round) -> Html {
    let mark = |(index, turn): (usize, &Turn)| match turn.is_right {
        Some(true) => html! { <i class="is-right">{ "✓" }</i> },
        Some(false) => html! { <i class="is-wrong">{ "✕" }</i> },
        None => html! { <i class={(index == round.shown()).then_some("is-shown")} /> },
    };
    html! { <span class="practice__marks" aria-hidden="true">{ for round.turns().iter().enumerate().map(mark) }</span> }
}

impl QuestionView<'_> {
    pub fn draw(&self) -> Html {
        let Self { question, strings, .. } = self;
        let (is_answered, options) = (self.turn.is_right.is_some(), &question.prompt.options);
        let Picture { main, history, twins } = Picture::of_question(question, is_answered);
        let count =
            fill(strings.question_of, &[&(self.round.shown() + 1).to_string(), &self.round.turns().len().to_string()]);
        let are_short = options.iter().all(|it| it.text.len() <= SHORT_OPTION_LEN);
        let id = format!("{}/{}/{}", self.tab.lesson, question.kind().id, question.moment.number);
        // A new Yew key replaces the element, so the next question starts unscrolled and with its rule collapsed.
        Html::from_iter([html! {
            <div key={id.clone()} class="practice" data-question={id.clone()}>
                <div class="practice__head">
                    { self.banner.clone() }
                    <p id="practice-count">{ count }if !self.tab.is_presenting { { progress(self.round) } }</p>
                    <h2 class="practice__title" tabindex="-1" aria-describedby="practice-count">
                        <span>{ question.identity() }</span>{ " " }{ &question.prompt.situation }
                    </h2>
                    // A listener needs the question before what is given.
                    <p class="unseen">{ question.task() }</p>
                </div>
                <section class="practice__picture" aria-label={strings.picture} tabindex="0">{ markup(main) }</section>
                { markup(history) }
                <div class="practice__ask">
                    <p id="practice-task" aria-hidden="true">{ question.task() }</p>
                    <div class={classes!("practice__options", are_short.then_some("practice__options--short"))} role="group" aria-labelledby="practice-task"
                        tabindex={self.tab.is_presenting.then_some("-1")}>
                        { for options.iter().enumerate().map(|(index, option)| self.option(index, option)) }
                    </div>
                    if is_answered { { self.feedback() } }
                    <details open={self.turn.is_right == Some(false) && twins.is_empty() && !self.tab.is_presenting}>
                        <summary>{ strings.show_rule }</summary><p>{ (question.kind().rule)(question.lang) }</p>
                    </details>
                </div>
                if !twins.is_empty() { <section class="practice__twins" aria-label={strings.both_runs} tabindex="0">{ markup(twins) }</section> }
                if is_answered || self.round.needs_check(question) || self.tab.is_presenting { { self.buttons() } }
            </div>
        }])
    }

    fn option(&self, index: usize, option: &Choice) -> Html {
        let (is_unanswered, is_chosen) = (self.turn.is_right.is_none(), self.turn.has_chosen(index));
        let (is_right, is_multi_select) =
            (!is_unanswered && self.question.answer.has(&option.id), self.question.prompt.is_choose_all);
        let (letter, digit) = (char::from(b'A' + index as u8).to_string(), option_digit(&self.question.prompt, index));
        let digit = digit.map(|it| it.to_string()).unwrap_or_default();
        // A clicker sends B for a blank screen, so a class votes by digits. An option that is a digit needs none above it.
        let (key, keys) = match self.tab.is_presenting {
            true => (if digit == option.text { String::new() } else { digit.clone() }, digit),
            false => (letter.clone(), format!("{letter} {digit}")),
        };
        let (class, symbol, verdict) = match is_right {
            true => (Some("is-right"), "✓", self.strings.right_option),
            false if is_chosen && !is_unanswered => (Some("is-wrong"), "✕", self.strings.wrong_option),
            false => (None, &*key, ""),
        };
        html! {
            <button type="button" {class} data-option={option.id.clone()} aria-keyshortcuts={keys}
                aria-pressed={self.round.needs_check(self.question).then(|| is_chosen.to_string())} aria-disabled={(!is_unanswered).then_some("true")}
                onclick={self.on_press.reform(move |_| Press::Option(index))}>
                <i aria-hidden="true">{ symbol }</i><span class="unseen">{ verdict }</span><span>{ &option.text }</span>
                if is_multi_select && is_right && !is_chosen && !self.turn.is_blank() { <small>{ self.strings.missed_option }</small> }
            </button>
        }
    }

    fn feedback(&self) -> Html {
        let Self { question, strings, tab, turn, .. } = self;
        let verdict = if turn.is_right == Some(true) { strings.right } else { strings.wrong };
        let right = question.prompt.options.iter().filter(|it| question.answer.has(&it.id)).map(|it| it.text.clone());
        let runs = run_links(question, &tab.route()).into_iter();
        html! {
            <div class="practice__feedback" tabindex="-1">
                <p>
                    if !turn.is_blank() { <strong>{ verdict }</strong> }
                    <span class="unseen">{ format!(" {} {}.", strings.right_option, kit::joined(right, ", ")) }</span>
                    { " " }{ &question.explanation.reason }
                </p>
                <p class="practice__links">
                    <a href={tab.reading(question.kind().section)}>{ strings.rule_in_reading }</a>
                    { for runs.map(|run| html! { <a href={run.address}>{ run.label }</a> }) }
                </p>
                { self.broken_variant_link() }
            </div>
        }
    }

    /// After a wrong answer, a link to the failing run of a broken variant that makes the same choice. That run may be
    /// a task's solution, so a course can hide the link.
    fn broken_variant_link(&self) -> Option<Html> {
        let Self { question, tab, turn, .. } = self;
        let is_wanted = turn.is_right == Some(false) && !tab.course.as_ref().is_some_and(|it| it.hides_solutions());
        let (_, chosen) =
            question.prompt.options.iter().enumerate().find(|(index, _)| is_wanted && turn.has_chosen(*index))?;
        let variant = variant_that_chooses(question, &chosen.id).filter(|it| is_taken(&tab.course, it))?;
        let route = LessonRoute { show: Some(format!("variant.{}", variant.name)), ..tab.route() };
        Some(
            html! { <a class="btn" href={format!("{}&{WATCH}=1", route.hash())} title={variant.label.get(question.lang)}>{ icon(Sign::Play) }{ self.strings.see_break }</a> },
        )
    }

    fn buttons(&self) -> Html {
        let Self { strings, turn, round, on_press, .. } = self;
        let is_ready = turn.is_right.is_some() || !turn.is_blank() || self.tab.is_presenting;
        let label = match turn.is_right {
            None if self.tab.is_presenting => strings.reveal,
            None => strings.check,
            Some(_) if round.shown() + 1 == round.turns().len() && !self.tab.is_presenting => strings.to_summary,
            Some(_) => strings.next,
        };
        html! {
            <div class="practice__buttons">
                if round.shown() > 0 { { back_button(on_press, strings) } }
                <button type="button" class="btn btn--primary practice__next" aria-disabled={(!is_ready).to_string()}
                    onclick={is_ready.then(|| on_press.reform(|_| Press::Forward))}>{ label }{ icon(Sign::Onward) }</button>
            </div>
        }
    }
}

pub fn back_button(on_press: &Callback<Press>, strings: &PracticeStrings) -> Html {
    html! {
        <button type="button" class="btn btn--icon" aria-label={strings.previous} title={strings.previous}
            onclick={on_press.reform(|_| Press::Back)}>{ icon(Sign::Backward) }</button>
    }
}
