//! Presenter mode: the audience's caption and questions, and the lecturer's buttons. Part of the chunk `tools`.

use super::{View, play_panel, playground_panel, slides, warnings};
use crate::i18n::fill;
use crate::strings::PlayStrings;
use crate::ui::browser::awake::Awake;
use crate::ui::browser::prose::{QuestionProse, first_sentence, prose_text};
use crate::ui::browser::sheet::Sheet;
use crate::ui::column::predict::option_look;
use crate::ui::column::story::{Showing, sentences};
use crate::ui::lesson_page::remote::Remote;
use crate::ui::model::command::Command;
use crate::ui::model::modes::{Mode, PRACTICE_TAB, STORY_TAB};
use crate::ui::model::player::LessonModel;
use crate::ui::model::player::cards::{self, INTRODUCTION};
use crate::ui::model::player::questions::NO_OPTION;
use crate::ui::model::prose::answer_sentence;
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

/// The styles of presenter mode and of iframes.
pub const STYLE: &str = include_str!("../../../../static/hall.css");

pub fn presenter(view: &View, model: &LessonModel) -> Html {
    if view.player.modes().tab() == PRACTICE_TAB {
        let strings = view.strings.more();
        return html! {
            <>
                <Awake />
                <Remote />
                <div class="practice__lectern" role="group" aria-label={view.strings.presenter}>
                    { icon_button(view, strings.qr_title, "Q", "code", Command::ShowQrCode, Sign::Code) }
                    { icon_button(view, strings.presenter_end, "P", "presenter-end", Command::TogglePresenter, Sign::Close) }
                </div>
            </>
        };
    }
    // Without a caption, the text column has the title, the warning and the question.
    let has_caption = view.player.panels().has_caption();
    html! {
        <>
            <Sheet css={STYLE} />
            <Awake />
            <Remote on={view.on.command.clone()} />
            if has_caption { <h1 class="unseen">{ view.lesson_title() }</h1>{ warnings::changed_protocol(view) } }
            <div class="hall__caption">{ caption(view) }</div>
            <div class="hall__slides" aria-live="polite">{ slides::current_slide(view, model) }</div>
            { lecturers_buttons(view, model) }
            if has_caption { { question(view) } }
        </>
    }
}

/// The caption shows the first available of: a shared link's note, the last act's explanation, and the story's card.
pub fn caption(view: &View) -> Option<Html> {
    let player = view.player;
    if let Some(caption) = super::as_node::caption(view) {
        return player.panels().has_caption().then_some(caption);
    }
    if let Some(note) = player.note() {
        return Some(html! { <q>{ note }</q> });
    }
    let explains_last_act =
        if player.is_free() { player.modes().tab() != STORY_TAB } else { view.explanation.report().is_some() };
    if explains_last_act {
        return Some(play_panel::caption(view));
    }
    let showing = cards::showing(player);
    let id = match (cards::section(player), player.modes().story()) {
        (Some(id), _) => id,
        _ if showing != Showing::Latest => return None,
        // Before any card is reached, the first story shows the lesson's introduction. Later stories show their title.
        (None, Some(story)) if story.place > 0 => return Some(html! { <strong>{ story.title(view.lang) }</strong> }),
        (None, _) => INTRODUCTION.to_owned(),
    };
    let (title, html) = player.prose()?.get(&id).unwrap_or_default();
    // Cards are always shown in full; summaries (`end.`) and *Replay without …* texts only in presenter mode.
    // Any other text is cut to its first sentence.
    let is_card = id.starts_with(INTRODUCTION) || id.starts_with("story.") || html.starts_with("<ol>");
    let shows_full_text =
        is_card || player.panels().is_presenting() && (id.starts_with("end.") || id.starts_with("without."));
    let sentences_so_far = if let Showing::Coming(_, count) = showing { Some(count) } else { None };
    let text = sentences(if shows_full_text { html } else { first_sentence(html) }, sentences_so_far);
    Some(html! { <><strong>{ title }</strong>{ " " }{ text }</> })
}

/// A button with an icon, whose tooltip has its label and its key.
pub fn icon_button(
    view: &View,
    label: &'static str,
    key: &str,
    role: &'static str,
    command: Command,
    sign: Sign,
) -> Html {
    html! {
        <button type="button" class="btn btn--icon" data-role={role} title={format!("{label} ({key})")} aria-label={label}
            onclick={view.send(command)}>{ icon(sign) }</button>
    }
}

fn lecturers_buttons(view: &View, model: &LessonModel) -> Html {
    let strings = view.strings.more();
    let has_column = view.player.panels().presents_column();
    let offers_playground = view.player.modes().shown().mode != Mode::Story && view.explanation.playground().is_none();
    html! {
        <div class="hall__lectern" role="group" aria-label={view.strings.presenter}>
            if let Some(text) = position(view, model) { <span class="hall__counter" data-role="counter">{ text }</span> }
            <button type="button" class="btn" aria-expanded={has_column.to_string()} onclick={view.send(Command::ToggleColumn)}>
                { if has_column { strings.hide_story } else { strings.show_story } }
            </button>
            if offers_playground { { playground_panel::open_button(view) } }
            { icon_button(view, view.strings.inspector_open, "I", "look", Command::ToggleInspector, Sign::Inside) }
            { icon_button(view, strings.quiz_title, "M", "quiz", Command::OpenQuiz, Sign::Quiz) }
            { icon_button(view, strings.qr_title, "Q", "code", Command::ShowQrCode, Sign::Code) }
            { icon_button(view, strings.presenter_end, "P", "presenter-end", Command::TogglePresenter, Sign::Close) }
        </div>
    }
}

/// Where the lecture is, as in "Story 2 of 6 · 3/9".
fn position(view: &View, model: &LessonModel) -> Option<String> {
    let (lecture, index) = model.presenter().lecture(view.player)?;
    let strings = PlayStrings::of(view.lang);
    let story = fill(strings.lecture_story, &[&(index + 1).to_string(), &lecture.stories.len().to_string()]);
    Some(match cards::latest(view.player).filter(|_| view.player.modes().shown().mode == Mode::Story) {
        _ if model.presenter().slide().is_some() => story,
        Some(card) => format!("{story} · {}/{}", card + 1, view.snapshot.cards.len()),
        None if view.explanation.playground().is_some() => format!("{story} · {}", strings.lecture_playground),
        None => story,
    })
}

/// A question to the audience. Its options have numbers and not letters, since the key B blanks the screen.
fn question(view: &View) -> Option<Html> {
    let question = view.snapshot.question.as_ref().filter(|_| view.player.questions().is_shown())?;
    let (title, html) = view.player.prose()?.get(&format!("predict.{}", question.id)).unwrap_or_default();
    let parts = QuestionProse::parse(html);
    let options = question.options.iter().enumerate().map(|(index, option)| {
        let (option_class, _icon) = option_look(index, question.answer, parts.is_luck());
        html! {
            <li>
                <button type="button" class={option_class} disabled={question.answer.is_some()}
                    onclick={view.send(Command::Answer(index))}>
                    <kbd translate="no">{ index + 1 }</kbd><span>{ option.get(view.lang) }</span>
                </button>
            </li>
        }
    });
    let outcome = parts.outcome(question, view.lang);
    let (next, label) = match outcome {
        Some(_) => (Command::DismissQuestion, view.strings.actions().predict_go_on),
        None => (Command::Answer(NO_OPTION), view.strings.more().predict_show),
    };
    Some(html! {
        <section class="predict hall__question" tabindex="-1" aria-labelledby="predict-title">
            <h2 id="predict-title">{ title }</h2>
            if outcome.is_none() { { prose_text(parts.question) } }
            <ol class="predict__options">{ for options }</ol>
            <div class="predict__outcome">
                if let Some(outcome) = outcome {
                    <p><strong>{ answer_sentence(question, view.lang) }</strong></p>
                    { prose_text(outcome.reason) }
                }
            </div>
            <button type="button" class="btn btn--primary predict__go" title="Page Down" onclick={view.send(next)}>{ label }</button>
        </section>
    })
}
