//! The editor of *My story*: the list of a story's moments (slides), and the buttons to present, save and share it.

use super::change::{Change, EditedMoment, ListChange, Outcome, apply};
use super::files;
use super::moment_form::MomentForm;
use super::moment_row::MomentRow;
use super::story_list::story_list;
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill};
use crate::strings::{StoryStrings, Strings};
use crate::ui::browser::focus::come_to;
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::storage::use_other_tabs;
use crate::ui::browser::{classroom_url, site_url};
use crate::ui::model::documents::Slot;
use crate::ui::model::my_story::library::full;
use crate::ui::model::my_story::{MOMENTS_MAX, Moment, Story, TITLE_CHARS_MAX, editor_address, presenting_address};
use crate::ui::model::route::{Route, asked};
use crate::ui::model::sharer_note::plain_line;
use crate::ui::model::teach::new_course_address;
use crate::ui::site::my_story::{asked_slot, library};
use crate::ui::site::share::CopyField;
use crate::ui::widgets::dialog::Dialog;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The editor's first state: the story that the URL names, and the result of *Edit a copy* if that led here.
fn initial_outcome(lang: Lang) -> Outcome {
    let (hash, strings) = (site_url::asked(), StoryStrings::of(lang));
    let outcome = Outcome { selected: asked_slot(&hash), ..Outcome::default() };
    keep_selection(outcome.selected);
    match asked(&hash, "copy") {
        Some("added") => Outcome { news: strings.copy_added.to_owned(), ..outcome },
        Some("known") => Outcome { news: strings.copy_known.to_owned(), ..outcome },
        Some("full") => Outcome { error: Some(full(lang)), ..outcome },
        _ => outcome,
    }
}

/// Remembers the selected story: in the URL for a reload, and in storage as the story that the next moment is added to.
fn keep_selection(selected: Option<Slot>) {
    // The teacher may have left while the editor loaded, and `hashchange` fires only after the address has changed.
    if Route::parse(&site_url::asked()) == Route::MyStory {
        site_url::replace(&editor_address(selected));
    }
    selected.inspect(|slot| library().set_last_used(*slot));
}

#[component]
pub fn Editor() -> Html {
    let lang = use_prefs().lang();
    let strings = StoryStrings::of(lang);
    let outcome = use_state(|| initial_outcome(lang));
    use_other_tabs();
    use_effect_with(outcome.clone(), |outcome| outcome.focus.as_deref().map_or((), come_to));
    let (set, before) = (outcome.setter(), outcome.selected);
    let on = Callback::from(move |change| {
        if let Some(outcome) = apply(change, before, lang) {
            if outcome.selected != before {
                keep_selection(outcome.selected);
            }
            set.set(outcome);
        }
    });
    let selected = outcome.selected.filter(|slot| library().text(*slot).is_some());
    let undo = outcome.undo.clone().map(|undo| {
        html! { <button type="button" class="btn" onclick={on.reform(move |_| undo.clone())}>{ strings.undo }</button> }
    });
    html! {
        <div class="my-story">
            <h1>{ strings.name }</h1>
            <p>{ strings.intro }</p>
            <div class="my-story__row">
                if selected.is_none() { <a class="btn btn--primary" href="#/?lessons">{ strings.to_lessons }</a> }
                <button type="button" class="btn" data-role="new-story" onclick={on.reform(|_| ListChange::Add(Story::default(), None))}>{ strings.begin_new }</button>
                { file_chooser(&on, lang) }
            </div>
            if let Some(why) = &outcome.error { <p class="notice notice--bad" role="alert">{ why }</p> }
            if selected != outcome.selected { <p class="notice" role="status">{ strings.gone }</p> }
            { story_list(selected, &on, lang) }
            { selected.map(|slot| selected_story(slot, outcome.title.clone(), &on, lang)) }
            <div class="my-story__status" role="status">
                if !outcome.news.is_empty() {
                    <p class="notice">{ &outcome.news }{ undo }</p>
                }
            </div>
            { outcome.edited.clone().map(|edited| form(edited, &on, lang)) }
        </div>
    }
}

fn selected_story(slot: Slot, typed_title: Option<String>, on_list: &Callback<ListChange>, lang: Lang) -> Html {
    let strings = StoryStrings::of(lang);
    let on = on_list.reform(move |change| ListChange::Edit(slot, change));
    let read = library().story(slot, lang);
    let story = read.clone().unwrap_or_default();
    let count = story.moments.len();
    let title = typed_title.filter(|typed| plain_line(typed) == story.title).unwrap_or(story.title.clone());
    let shown = std::rc::Rc::<str>::from(library().text(slot).unwrap_or_default());
    let typed = on.reform(move |event: InputEvent| Change::Title {
        typed: event.target_unchecked_into::<HtmlInputElement>().value(),
        shown: shown.clone(),
    });
    let row = |(index, moment): (usize, &Moment)| html! { <MomentRow moment={moment.clone()} {slot} {index} is_last={index + 1 == count} on={&on} /> };
    html! {
        <div class="my-story__selected">
            if let Err(why) = &read {
                <p class="notice notice--bad" role="alert">{ why }</p>
            } else {
                <label class="field"><span>{ strings.story_title }</span><input maxlength={TITLE_CHARS_MAX.to_string()} value={title} oninput={typed} /></label>
            }
            <div class="my-story__row">
                if count > 0 {
                    <a class="btn btn--primary" href={presenting_address(slot, 0)}>{ strings.present }</a>
                    <button type="button" class="btn" onclick={|_| come_to(".my-story .copy button, .my-story section [tabindex]")}>{ strings.share }</button>
                }
                <a class={classes!("btn", (count == 0).then_some("btn--primary"))} href="#/?lessons">{ strings.to_lessons }</a>
                if count > 0 || read.is_err() {
                    <button type="button" class="btn" onclick={move |_| files::save(slot, lang)}>{ strings.save_file }</button>
                }
                <button type="button" class="btn" data-role="undo" disabled={!library().can_undo(slot)}
                    onclick={on_list.reform(move |_| ListChange::Undo(slot))}>{ strings.undo }</button>
                <button type="button" class="btn btn--danger" onclick={on_list.reform(move |_| ListChange::Delete(slot))}>{ strings.delete_story }</button>
            </div>
            if count > 0 {
                <p class="quiet">{ fill(strings.count, &[&count.to_string(), &MOMENTS_MAX.to_string()]) }</p>
                <ol>{ for story.moments.iter().enumerate().map(row) }</ol>
                { sharing(&story, lang) }
            }
        </div>
    }
}

fn form(EditedMoment { slot, index, original }: EditedMoment, on: &Callback<ListChange>, lang: Lang) -> Html {
    let strings = StoryStrings::of(lang);
    let on = on.reform(move |change| ListChange::Edit(slot, change));
    let on_close = on.reform(|()| Change::Edit(None));
    let moment = original.clone();
    let on_save = Callback::from(move |edited| {
        let is_unchanged = library().story(slot, lang)?.moments.get(index) == Some(&original);
        is_unchanged.then(|| on.emit(Change::Save(index, edited))).ok_or(strings.changed_elsewhere.to_owned())
    });
    html! {
        <Dialog title={strings.edit} {on_close}>
            <MomentForm {moment} is_kept=true {on_save} />
        </Dialog>
    }
}

fn file_chooser(on: &Callback<ListChange>, lang: Lang) -> Html {
    let (strings, on) = (StoryStrings::of(lang), on.clone());
    let chosen = move |event: Event| {
        let (input, on) = (event.target_unchecked_into::<HtmlInputElement>(), on.clone());
        let Some(file) = input.files().and_then(|files| files.get(0)) else { return };
        // The same file can then be chosen again.
        input.set_value("");
        spawn_local(async move {
            match files::open(&file, lang).await {
                Ok((story, remark)) => on.emit(ListChange::Add(story, remark)),
                Err(why) => on.emit(ListChange::Refuse(fill(strings.not_opened, &[&file.name(), &why]))),
            }
        });
    };
    html! { <label class="btn"><input type="file" class="unseen" onchange={chosen} />{ strings.open_file }</label> }
}

fn sharing(story: &Story, lang: Lang) -> Html {
    let (strings, site) = (StoryStrings::of(lang), site_url::site());
    let course = story.packed().and_then(|packed| Syllabus::default().with_story(packed, &story.lessons()));
    html! {
        <section>
            <h2>{ strings.share }</h2>
            if let Some(hash) = story.hash() {
                <p>{ strings.link_note }</p>
                <CopyField label={strings.link} text={classroom_url::for_others(&site) + &hash} />
                { classroom_url::note(Strings::of(lang), &format!("{site}{hash}")) }
                if let Some(course) = course {
                    <p><a class="btn" href={new_course_address(&course.query())}>{ strings.to_course }</a></p>
                } else {
                    <p class="quiet">{ strings.course_long }</p>
                }
            } else {
                <p class="notice" tabindex="-1">{ strings.link_long }</p>
            }
        </section>
    }
}
