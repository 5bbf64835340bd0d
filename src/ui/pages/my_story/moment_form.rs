//! The form for one moment (slide) of *My story*: its texts, and what its sentences point at in the picture.

use super::pointer_picker::PointerPicker;
use crate::i18n::fill;
use crate::strings::StoryStrings;
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::sheet::Sheet;
use crate::ui::model::my_story::{LINES_MAX, Moment, TEXT_CHARS_MAX};
use std::cell::RefCell;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub const STYLE: &str = include_str!("../../../../static/my-story.css");

thread_local! {
    /// Unsaved edits, as pairs of the original and the edited moment. They outlive the dialog, which a stray click
    /// closes.
    static UNSAVED: RefCell<Vec<(Moment, Moment)>> = const { RefCell::new(Vec::new()) };
}

fn set_unsaved(original: &Moment, typed: Option<Moment>) {
    UNSAVED.with_borrow_mut(|all| {
        all.retain(|it| it.0 != *original);
        all.extend(typed.map(|typed| (original.clone(), typed)));
    });
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub moment: Moment,
    /// Whether the moment is already in the story. The checkbox for the numbers of the lesson's card is then always
    /// offered, since they may have been turned off earlier.
    pub is_kept: bool,
    /// Saves the moment, or returns why it cannot.
    pub on_save: Callback<Moment, Result<(), String>>,
}

#[component]
pub fn MomentForm(props: &Props) -> Html {
    let lang = use_prefs().lang();
    let (strings, original) = (StoryStrings::of(lang), props.moment.clone());
    let unsaved = || UNSAVED.with_borrow(|all| all.iter().find(|it| it.0 == original).cloned());
    let draft = use_state(|| unsaved().map_or_else(|| original.clone(), |it| it.1));
    let (error, has_question) = (use_state(|| None::<String>), *use_state(|| !draft.question.is_empty()));
    let on_change = {
        let (draft, original) = (draft.setter(), original.clone());
        Callback::from(move |changed: Moment| {
            set_unsaved(&original, Some(changed.clone()));
            draft.set(changed);
        })
    };
    let on_input = |change: fn(&mut Moment, String)| {
        let draft = draft.clone();
        on_change.reform(move |event: InputEvent| {
            let mut changed = (*draft).clone();
            // The cast also works for a text area, which has the same `value` property.
            change(&mut changed, event.target_unchecked_into::<HtmlInputElement>().value());
            changed
        })
    };
    let line = |label: &'static str, value: &str, change| {
        html! { <label class="field"><span>{ label }</span><input value={value.to_owned()} oninput={on_input(change)} autocomplete="off" /></label> }
    };
    let sentence = |label: &'static str, value: &str, change| {
        html! { <label class="field"><span>{ label }</span><textarea rows="2" value={value.to_owned()} oninput={on_input(change)} /></label> }
    };
    let submit = {
        let (draft, error, on_save) = ((*draft).clone(), error.setter(), props.on_save.clone());
        let original = original.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            let saved = draft.clone().checked(lang).and_then(|moment| on_save.emit(moment));
            error.set(saved.map(|()| set_unsaved(&original, None)).err());
        }
    };
    html! {
        <form class="moment-form" onsubmit={submit}>
            <Sheet css={STYLE} />
            { line(strings.title, &draft.title, |it, typed| it.title = typed) }
            <label class="field">
                <span>{ strings.text }</span>
                <textarea rows="7" value={draft.text.clone()} oninput={on_input(Moment::set_text)} />
                <small class="field__help">{ fill(strings.text_help, &[&LINES_MAX.to_string(), &TEXT_CHARS_MAX.to_string()]) }</small>
            </label>
            <PointerPicker moment={(*draft).clone()} on_change={&on_change} {lang} />
            if (original.has_numbers || props.is_kept) && !draft.has_pointers() {
                <label class="check">
                    <input type="checkbox" checked={draft.has_numbers} oninput={on_input(|it, _| it.has_numbers ^= true)} />
                    <span>{ strings.numbers }</span>
                </label>
            }
            <details open={has_question}>
                <summary>{ strings.ask }</summary>
                { sentence(strings.question, &draft.question, |it, typed| it.question = typed) }
                { line(strings.answer, &draft.answer, |it, typed| it.answer = typed) }
                { sentence(strings.reason, &draft.reason, |it, typed| it.reason = typed) }
            </details>
            if let Some(why) = &*error { <p class="notice notice--bad" role="alert">{ why }</p> }
            <button type="submit" class="btn btn--primary">{ if props.is_kept { strings.save } else { strings.add } }</button>
        </form>
    }
}
