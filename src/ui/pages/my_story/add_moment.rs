//! The dialog *Add to my story*. It saves the run's current state with a caption, as one slide (a `Moment`) of a
//! teacher's own story.

use super::moment_form::MomentForm;
use crate::i18n::{Lang, fill};
use crate::session::LinkError;
use crate::strings::values::link_error;
use crate::strings::{PlayStrings, StoryStrings};
use crate::ui::browser::focus::focus_on;
use crate::ui::browser::settings::use_prefs;
use crate::ui::lesson_page::views::View;
use crate::ui::model::documents::Slot;
use crate::ui::model::my_story::{LINES_MAX, Moment, Story, editor_address};
use crate::ui::model::player::cards;
use crate::ui::site::my_story::library;
use crate::ui::widgets::dialog::Dialog;
use kit::board::plain_text;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

pub fn adding(view: &View) -> Html {
    let content = match current_moment(view) {
        Ok(moment) => html! { <AddMoment {moment} /> },
        Err(error) => html! { <p class="notice notice--bad">{ link_error(view.strings, &error) }</p> },
    };
    html! { <Dialog key="add" title={PlayStrings::of(view.lang).add_to_story} on_close={&view.on.close}>{ content }</Dialog> }
}

/// Converts a card's sentence from HTML to plain text. The Markdown renderer emits only these four entities.
fn sentence(html: &str) -> String {
    let escapes = [("\n", " "), ("&quot;", "\""), ("&lt;", "<"), ("&gt;", ">"), ("&amp;", "&")];
    escapes.iter().fold(plain_text(html).trim().to_owned(), |text, (escape, letter)| text.replace(escape, letter))
}

/// The run's current state as a `Moment`, prefilled with the story card's text or else the last act's consequences.
fn current_moment(view: &View) -> Result<Moment, LinkError> {
    // Forking drops everything after the current step, which would only lengthen the link.
    let run = view.player.run().borrow().fork().link()?;
    let card = cards::paused_at(view.player).map(|index| format!("story.{}", view.snapshot.cards[index].id));
    if let Some((title, html)) = card.and_then(|id| view.player.prose()?.get(&id)) {
        // A card's sentences are list items. `has_numbers` keeps their numbered pins on the stage.
        let text = Vec::from_iter(html.split("<li>").skip(1).map(sentence)).join("\n");
        return Ok(Moment { run, title: title.to_owned(), text, has_numbers: true, ..Moment::default() });
    }
    let consequences = view.explanation.report().into_iter().flat_map(|report| &report.consequences);
    let past = consequences.filter(|it| it.at <= view.snapshot.status.now).take(LINES_MAX);
    let mut sentences = Vec::from_iter(past.map(|it| &*it.sentence));
    // Unless the acts were a playground's suggestions, add the main events after the last one, and the conclusion.
    if let Some((report, chapter)) =
        view.explanation.report().filter(|it| !it.is_suggested).zip(view.explanation.chapters().last())
    {
        let main_events = chapter.lines.iter().filter(|line| line.is_major).map(|line| &*line.sentence);
        sentences.extend(main_events.take(LINES_MAX - 1).chain(report.conclusion.as_deref()));
    }
    Ok(Moment { run, text: sentences.join("\n"), ..Moment::default() })
}

#[derive(PartialEq, Properties)]
struct Props {
    moment: Moment,
}

/// Adds a moment to the story stored in `slot`, or to a new story if there is none.
/// Returns the moment's number (from 1), and the story's slot.
fn add(moment: Moment, slot: Option<Slot>, lang: Lang) -> Result<(usize, Slot), String> {
    let library = library();
    // Another tab may have deleted the story.
    let slot = slot.filter(|slot| library.text(*slot).is_some());
    let slot = slot.map_or_else(|| library.add(&Story::default(), lang).map(|added| added.slot), Ok)?;
    let mut story = library.story(slot, lang)?;
    story.add(moment, lang)?;
    library.save(slot, &story);
    library.set_last_used(slot);
    Ok((story.moments.len(), slot))
}

fn story_chooser(slot: &UseStateHandle<Option<Slot>>, lang: Lang) -> Html {
    let strings = StoryStrings::of(lang);
    let stories = library().stories(lang);
    let set = slot.setter();
    let onchange = move |event: Event| set.set(event.target_unchecked_into::<HtmlSelectElement>().value().parse().ok());
    html! {
        if !stories.is_empty() {
            <label class="field moment-story">
                <span>{ strings.add_to }</span>
                <select {onchange}>
                    { for stories.iter().map(|it| html! { <option value={it.slot.to_string()} selected={**slot == Some(it.slot)}>{ &it.name }</option> }) }
                    <option value="" selected={slot.is_none()}>{ strings.new_story }</option>
                </select>
            </label>
        }
    }
}

#[component]
fn AddMoment(props: &Props) -> Html {
    let lang = use_prefs().lang();
    let strings = StoryStrings::of(lang);
    let added = use_state(|| None::<(usize, Slot)>);
    let set = added.setter();
    use_effect_with(added.is_some(), |_| focus_on("[data-role=added] button"));
    let slot = use_state(|| library().last_used());
    let chosen = *slot;
    let on_save = move |moment| add(moment, chosen, lang).map(|it| set.set(Some(it)));
    let Some((number, used)) = *added else {
        return html! {
            <>
                { story_chooser(&slot, lang) }
                <MomentForm moment={props.moment.clone()} is_kept=false on_save={Callback::from(on_save)} />
            </>
        };
    };
    html! {
        <>
            <p id="added">{ fill(strings.added, &[&number.to_string()]) }</p>
            if library().is_unsaved(used) { <p class="notice notice--bad" role="alert">{ strings.not_kept }</p> }
            <p class="fields__end" data-role="added">
                <button type="button" class="btn btn--primary" data-close="true" aria-describedby="added">{ strings.stay }</button>
                <a class="btn" href="#/?lessons">{ strings.to_lessons }</a>
                <a class="btn" href={editor_address(Some(used))}>{ strings.open }</a>
            </p>
        </>
    }
}
