//! Presenter mode: what the audience sees besides the stage, and the lecturer's controls. Part of the tools chunk.

use super::remote::Remote;
use super::update::NO_OPTION;
use super::{LessonPage, Mode, STORY_TAB, Words};
use crate::i18n::fill;
use crate::session::PredictionView;
use crate::ui::browser::awake::Awake;
use crate::ui::browser::prose::{Prose, first_sentence, halves, prose_text};
use crate::ui::browser::sheet::Sheet;
use crate::ui::column::predict::standing;
use crate::ui::column::story::{Showing, sentences};
use crate::ui::model::act::Act;
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

/// How presenter mode and frames look: the first visit waits for neither.
pub const STYLE: &str = include_str!("../../../static/hall.css");

/// A button with a sign, whose tooltip has its words and its key.
pub(super) fn lectern_button(
    (words, key): (&'static str, &str),
    role: &'static str,
    sign: Sign,
    on: &Callback<Act>,
    act: Act,
) -> Html {
    html! {
        <button type="button" class="btn btn--icon" data-role={role} title={format!("{words} ({key})")}
            aria-label={words} onclick={on.reform(move |_| act.clone())}>{ icon(sign) }</button>
    }
}

impl LessonPage {
    /// Draws it.
    pub(super) fn presenter(&self) -> Html {
        html! {
            <>
                <Sheet css={STYLE} />
                <Awake />
                <Remote on={&self.links.act} />
                if !self.panes.story { { self.unseen_title() } }
                if !self.panes.story { { self.broken_on_purpose() } }
                <div class="hall__caption">{ self.line() }</div>
                <div class="hall__slides" aria-live="polite">{ self.slide() }</div>
                { self.lectern() }
                { self.question() }
            </>
        }
    }

    /// The lesson's heading for screen readers, for views without the story column.
    pub(super) fn unseen_title(&self) -> Html {
        let Some(run) = &self.run else {
            return Html::default();
        };
        let title = run.borrow().about().title.get(self.lang()).to_owned();
        html! { <h1 class="unseen">{ title }</h1> }
    }

    /// The story's card; a sharer's note takes precedence.
    pub(super) fn line(&self) -> Html {
        if let Some(said) = self.said() {
            return html! { <q>{ said }</q> };
        }
        let is_interrupted = !self.is_free() && self.free.report.is_some();
        if self.is_free() && self.modes.tab() != STORY_TAB || is_interrupted {
            return self.play_caption();
        }
        // Before its first card, the first story has the lesson's introduction, and a later one its title.
        let later = self.modes.story().filter(|story| story.place > 0 && self.showing() == Showing::Latest);
        if let Some(story) = later.filter(|_| self.card().is_none()) {
            return html! { <strong>{ story.title(self.lang()) }</strong> };
        }
        let card = self.card().or_else(|| (self.showing() == Showing::Latest).then(|| "hook".to_owned()));
        let (Words::Here(prose), Some(card)) = (self.reading.words, card) else {
            return Html::default();
        };
        let (title, html) = prose.get(&card).unwrap_or_default();
        let told = match self.showing() {
            Showing::Coming(_, told) => Some(told),
            _ => None,
        };
        // An audience gets all of a story. The words of a stored run are long, and a frame has room for a card alone.
        let is_of_story = self.panes.presenter && (card.starts_with("end.") || card.starts_with("without."));
        let is_whole = is_of_story || card == "hook" || card.starts_with("story.") || html.starts_with("<ol>");
        let html = if is_whole { html } else { first_sentence(html) };
        html! { <><strong>{ title }</strong>{ " " }{ sentences(html, told) }</> }
    }

    /// The lecturer's own buttons.
    fn lectern(&self) -> Html {
        let strings = self.prefs.strings();
        let more = strings.more();
        let story = match self.panes.story {
            true => more.hide_story,
            false => more.show_story,
        };
        let button = |words, key, role, act, sign| lectern_button((words, key), role, sign, &self.links.act, act);
        html! {
            <div class="hall__lectern" role="group" aria-label={strings.presenter}>
                { self.lecture_counter() }
                <button type="button" class="btn" aria-expanded={self.panes.story.to_string()}
                    onclick={self.links.act.reform(|_: MouseEvent| Act::Story)}>{ story }</button>
                if self.modes.shown().mode != Mode::Story && self.free.playground.is_none() { { self.playground_button() } }
                { button(strings.inspector_open, "I", "look", Act::Inside, Sign::Inside) }
                { button(more.quiz_title, "M", "quiz", Act::Quiz, Sign::Quiz) }
                { button(more.qr_title, "Q", "code", Act::Code, Sign::Code) }
                { button(more.presenter_end, "P", "presenter-end", Act::Presenter, Sign::Close) }
            </div>
        }
    }

    /// A question to the audience, in the caption's place. The story has it too, where that is shown.
    fn question(&self) -> Html {
        match (&self.data.prediction, self.reading.words) {
            (Some(question), Words::Here(prose)) if !self.panes.story && self.story_state.question_seen => {
                self.asked(question, prose)
            }
            _ => Html::default(),
        }
    }

    fn asked(&self, question: &PredictionView, prose: Prose) -> Html {
        let (lang, strings, act) = (self.lang(), self.prefs.strings(), &self.links.act);
        let (title, html) = prose.get(&format!("predict.{}", question.id)).unwrap_or_default();
        let (words, rest) = halves(html);
        let (explanation, _) = halves(rest);
        // B blanks the screen, so the options have numbers here.
        let options = ('1'..).zip(&question.options).enumerate();
        let options = options.map(|(index, (number, text))| {
            let (class, _) = standing(index, question.answer);
            html! {
                <li>
                    <button type="button" {class} disabled={question.answer.is_some()}
                        onclick={act.reform(move |_: MouseEvent| Act::Answer(index))}>
                        <kbd translate="no">{ number }</kbd><span>{ text.get(lang) }</span>
                    </button>
                </li>
            }
        });
        let right = question.answer.map(|answer| answer.right);
        let right = right.and_then(|right| question.options.get(right));
        let (next, name) = match right {
            Some(_) => (Act::PassQuestion, strings.actions().predict_go_on),
            None => (Act::Answer(NO_OPTION), strings.more().predict_show),
        };
        html! {
            <section class="predict hall__question" tabindex="-1" aria-labelledby="predict-title">
                <h2 id="predict-title">{ title }</h2>
                if right.is_none() { { prose_text(words) } }
                <ol class="predict__options">{ for options }</ol>
                <div role="status">
                    if let Some(right) = right {
                        <p><strong>{ fill(strings.actions().predict_answer, &[right.get(lang)]) }</strong></p>
                        { prose_text(explanation) }
                    }
                </div>
                <button type="button" class="btn btn--primary predict__go" title="Page Down"
                    onclick={act.reform(move |_: MouseEvent| next.clone())}>{ name }</button>
            </section>
        }
    }
}
