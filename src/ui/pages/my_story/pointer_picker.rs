//! The picture in the form of a story's moment (slide). The teacher selects a sentence and presses a node, link or
//! message, which then carries that sentence's number. That is the sentence's pointer.
//!
//! A moment that `has_numbers` still uses the pins of the lesson's card, and setting any pointer replaces those.
//! `linger` is how long a lost message stays in the picture.

use super::runs::{card, replay};
use crate::i18n::{Lang, fill};
use crate::session::Session;
use crate::strings::StoryStrings;
use crate::ui::model::my_story::pointers::{linger, target_name};
use crate::ui::model::my_story::{LINES_MAX, Moment};
use crate::ui::model::thing::Thing;
use crate::ui::stage::{Painter, Stage};
use crate::ui::widgets::icons::{Sign, icon};
use kit::board::Staging;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub moment: Moment,
    pub on_change: Callback<Moment>,
    pub lang: Lang,
}

/// Which sentence the next press on the picture is for.
#[derive(Copy, Clone)]
enum Selection {
    FirstWithoutPointer,
    Sentence(usize),
    Preview,
}

/// Replays the moment's run in the background. The state is `None` until that has finished.
#[hook]
fn use_run(moment: Moment) -> UseStateHandle<Option<Box<Session>>> {
    let run = use_state(|| None);
    let set = Rc::new(run.setter());
    use_effect_with(moment.run.clone(), move |_| {
        // The effect's cleanup drops the setter, which cancels the replay.
        let picker = Rc::downgrade(&set);
        spawn_local(async move {
            if let (Some(run), Some(set)) = (replay(&moment, &picker).await, picker.upgrade()) {
                set.set(Some(run));
            }
        });
        move || drop(set)
    });
    run
}

/// What the stage draws. While a pointer is being chosen nothing fades, so that everything can be seen and pressed.
fn staging(run: &Session, moment: &Moment, is_choosing: bool, lang: Lang) -> Staging {
    let mut card = if is_choosing { moment.pointer_card(run, lang) } else { card(run, moment, lang) };
    if let Some(card) = card.as_mut().filter(|_| is_choosing) {
        // A card that is reached dims what it does not point at. `others` lists the further nodes to draw.
        card.is_reached = false;
        card.others = run.nodes().iter().map(|(id, ..)| *id).collect();
    }
    run.staging(linger(run), card, lang)
}

/// The stage ignores a press on a message that was just lost, so the latest few get buttons.
fn lost_messages(run: &Session, on_pick: &Callback<Thing>, lang: Lang) -> Html {
    let messages = run.scene(linger(run), lang).messages;
    let lost = messages.iter().rev().filter(|it| it.lost.is_some()).map(|it| Thing::Message(it.id));
    let button = |message: Thing| {
        let label = fill(StoryStrings::of(lang).lost_message, &[&target_name(message, run, lang)?]);
        Some(
            html! { <button type="button" class="btn btn--link" onclick={on_pick.reform(move |_| message)}>{ label }</button> },
        )
    };
    lost.filter_map(button).take(LINES_MAX).collect()
}

#[component]
pub fn PointerPicker(Props { moment, on_change, lang }: &Props) -> Html {
    let (lang, strings) = (*lang, StoryStrings::of(*lang));
    let selection = use_state(|| Selection::FirstWithoutPointer);
    let painter = use_memo((), |()| Painter::default());
    let run = use_run(moment.clone());
    let Some(run) = run.as_deref() else { return Html::default() };
    painter.set_now(run.status().now);
    let count = moment.sentences().count();
    // The index of the sentence that gets the next pointer, or `None` for the preview.
    let selected = match *selection {
        Selection::Sentence(index) if index < count => Some(index),
        Selection::Preview => None,
        _ => moment.sentences().position(|(_, pointer)| pointer.is_none() && !moment.has_numbers),
    };
    let set_pointer = {
        let (moment, selection) = (moment.clone(), selection.setter());
        on_change.reform(move |(index, pointer): (usize, Option<Thing>)| {
            selection.set(Selection::FirstWithoutPointer);
            let mut changed = Moment { has_numbers: false, ..moment.clone() };
            changed.pointers[index] = pointer;
            changed
        })
    };
    let choice = |label: String, is_pressed: bool, chosen: Selection| {
        let selection = selection.setter();
        html! { <button type="button" class="btn" aria-pressed={is_pressed.to_string()} onclick={move |_| selection.set(chosen)}>{ label }</button> }
    };
    let sentence = |(index, (_, pointer)): (usize, (&str, Option<Thing>))| {
        let number = (index + 1).to_string();
        let target = pointer.and_then(|it| target_name(it, run, lang)).map(|name| format!(" · {name}"));
        html! {
            <span>
                { choice(fill(strings.sentence, &[&number]) + &target.unwrap_or_default(), selected == Some(index), Selection::Sentence(index)) }
                if pointer.is_some() {
                    <button type="button" class="btn btn--quiet btn--icon" aria-label={fill(strings.pointer_remove, &[&number])}
                        onclick={set_pointer.reform(move |_| (index, None))}>{ icon(Sign::Close) }</button>
                }
            </span>
        }
    };
    let hint = match selected {
        Some(index) => fill(strings.pointers_next, &[&(index + 1).to_string()]),
        None if count == 0 => strings.pointers_no_text.to_owned(),
        None => strings.pointers_preview.to_owned(),
    };
    let on_pick = selected.map_or_else(Callback::noop, |index| set_pointer.reform(move |thing| (index, Some(thing))));
    let lost = selected.map(|_| lost_messages(run, &on_pick, lang));
    let staging = Rc::new(staging(run, moment, selected.is_some(), lang));
    html! {
        <div class="pointer-picker" role="group" aria-label={strings.pointers}>
            <p role="status"><b>{ strings.pointers }</b>{ " " }{ hint }if moment.has_numbers { { " " }{ strings.pointers_replace } }</p>
            <div class="my-story__row">
                <>{ for moment.sentences().enumerate().map(sentence) }</>
                { choice(strings.pointers_show.to_owned(), selected.is_none(), Selection::Preview) }
                { lost }
            </div>
            <div class="stage" translate="no" data-has-card={(selected.is_none() && (moment.has_numbers || moment.has_pointers())).then_some("")}>
                <Stage {staging} resting={run.status().now} {lang}
                    painter={(*painter).clone()} {on_pick} />
            </div>
        </div>
    }
}
