//! The list of a story's moments, and the ways to present, save and share it.

use super::files;
use super::moment_row::MomentRow;
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill};
use crate::strings::{StoryStrings, Strings};
use crate::ui::browser::focus::come_to;
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::storage::use_other_tabs;
use crate::ui::browser::{classroom_url, site_url};
use crate::ui::model::my_story::{MOMENTS_MAX, Moment, Story, TITLE_CHARS_MAX};
use crate::ui::model::route::{MY_STORY, asked};
use crate::ui::model::sharer_note::plain_line;
use crate::ui::site::moment_form::MomentForm;
use crate::ui::site::my_story;
use crate::ui::site::share::CopyField;
use crate::ui::widgets::dialog::Dialog;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// What the teacher does.
#[derive(Clone)]
pub enum Change {
    Title(String),
    /// Opens the form of the moment at this place, or closes it.
    Edit(Option<usize>),
    Save(usize, Moment),
    Move(usize, usize),
    Delete(usize),
    /// Takes another story, with a remark on it.
    Replace(Story, Option<String>),
    Undo,
}

/// What the page shows of the last change.
#[derive(Default, PartialEq)]
struct Outcome {
    news: String,
    error: Option<String>,
    /// The title with the spaces that are being typed.
    title: Option<String>,
    edited: Option<(usize, Moment)>,
    /// The selector of what gets the focus.
    focus: Option<String>,
}

fn control(place: usize, role: &str) -> Option<String> {
    Some(format!(".my-story__moment:nth-child({}) [data-role={role}]", place + 1))
}

/// `None` for a change that is not possible.
fn apply(change: Change, lang: Lang) -> Option<Outcome> {
    let (strings, mut outcome) = (StoryStrings::of(lang), Outcome::default());
    let mut story = my_story::kept(lang).unwrap_or_default();
    match change {
        Change::Edit(place) => {
            return Some(Outcome {
                edited: place.and_then(|it| Some((it, story.moments.get(it)?.clone()))),
                ..outcome
            });
        }
        Change::Undo => {
            my_story::undo();
            return Some(Outcome { focus: Some("[data-role=undo]".to_owned()), ..outcome });
        }
        Change::Title(typed) => {
            (story.title, outcome.title) = (typed.chars().take(TITLE_CHARS_MAX).collect(), Some(typed))
        }
        Change::Save(place, moment) => {
            (*story.moments.get_mut(place)?, outcome.focus) = (moment, control(place, "edit"))
        }
        Change::Move(from, to) => {
            story.moments.get(from.max(to))?;
            story.moments.swap(from, to);
            outcome.news = fill(strings.moved, &[&story.moments[to].title, &(to + 1).to_string()]);
            outcome.focus = control(to, if to < from { "up" } else { "down" });
        }
        Change::Delete(place) => {
            outcome.news = fill(strings.deleted, &[&story.moments.get(place)?.title]);
            outcome.focus = Some(".my-story__status button".to_owned());
            story.moments.remove(place);
        }
        Change::Replace(other, remark) => {
            let replaced = my_story::set_aside(&other).then_some(strings.replaced);
            (outcome.news, story) = (Vec::from_iter(remark.as_deref().into_iter().chain(replaced)).join(" "), other);
        }
    }
    let is_kept = if outcome.title.is_some() { my_story::amend(&story) } else { my_story::keep(&story) };
    Some(Outcome { error: (!is_kept).then(|| strings.not_kept.to_owned()), ..outcome })
}

/// What came of *Edit a copy*, if the teacher arrives from there.
fn arrival(strings: &StoryStrings) -> Outcome {
    let copy = asked(&site_url::asked(), "copy").map(str::to_owned);
    site_url::replace(MY_STORY);
    match copy.as_deref() {
        Some("replaced") => Outcome { news: strings.replaced.to_owned(), ..Outcome::default() },
        Some(_) => Outcome { error: Some(strings.not_kept.to_owned()), ..Outcome::default() },
        None => Outcome::default(),
    }
}

fn restore_button(on: &Callback<Change>, lang: Lang) -> Option<Html> {
    let story = my_story::replaced(lang)?;
    let words = fill(StoryStrings::of(lang).restore, &[story.name()]);
    Some(
        html! { <button type="button" class="btn" onclick={on.reform(move |_| Change::Replace(story.clone(), None))}>{ words }</button> },
    )
}

#[component]
pub fn Editor() -> Html {
    let lang = use_prefs().lang();
    let strings = StoryStrings::of(lang);
    let outcome = use_state(|| arrival(strings));
    use_other_tabs();
    use_effect_with(outcome.clone(), |outcome| outcome.focus.as_deref().map_or((), come_to));
    let set = outcome.setter();
    let on = Callback::from(move |change| apply(change, lang).map_or((), |it| set.set(it)));
    let kept = my_story::kept(lang);
    let (story, count) = (kept.clone().unwrap_or_default(), kept.as_ref().map_or(0, |it| it.moments.len()));
    let title = outcome.title.clone().filter(|typed| plain_line(typed) == story.title).unwrap_or(story.title.clone());
    let typed = on.reform(|event: InputEvent| Change::Title(event.target_unchecked_into::<HtmlInputElement>().value()));
    let row = |(place, moment): (usize, &Moment)| html! { <MomentRow moment={moment.clone()} {place} is_last={place + 1 == count} on={&on} /> };
    let undo = |role: Option<&'static str>| {
        html! { <button type="button" class="btn" data-role={role} disabled={!my_story::can_undo()} onclick={on.reform(|_| Change::Undo)}>{ strings.undo }</button> }
    };
    html! {
        <div class="my-story">
            <h1>{ strings.name }</h1>
            <p>{ strings.intro }</p>
            <div class="my-story__row">
                if count > 0 { <a class="btn btn--primary" href={format!("{MY_STORY}?at=0")}>{ strings.present }</a> }
                if count > 0 { <button type="button" class="btn" onclick={|_| come_to(".my-story .copy button, .my-story section [tabindex]")}>{ strings.share }</button> }
                <a class={classes!("btn", (count == 0).then_some("btn--primary"))} href="#/?lessons">{ strings.to_lessons }</a>
                { file_chooser(&on, outcome.setter(), lang) }
                if count > 0 || kept.is_err() {
                    <button type="button" class="btn" onclick={move |_| files::save(lang)}>{ strings.save_file }</button>
                    <button type="button" class="btn" onclick={on.reform(|_| Change::Replace(Story::default(), None))}>{ strings.begin_new }</button>
                }
                { undo(Some("undo")) }
                { restore_button(&on, lang) }
            </div>
            if let Some(why) = outcome.error.clone().or(kept.err()) { <p class="notice notice--bad" role="alert">{ why }</p> }
            if count > 0 {
                <label class="field"><span>{ strings.story_title }</span><input maxlength={TITLE_CHARS_MAX.to_string()} value={title} oninput={typed} /></label>
                <p class="quiet">{ fill(strings.count, &[&count.to_string(), &MOMENTS_MAX.to_string()]) }</p>
                <ol>{ for story.moments.iter().enumerate().map(row) }</ol>
                { sharing(&story, lang) }
            }
            <div class="my-story__status" role="status">
                if !outcome.news.is_empty() { <p class="notice">{ &outcome.news }{ undo(None) }</p> }
            </div>
            { outcome.edited.clone().map(|edited| form(edited, &on, lang)) }
        </div>
    }
}

fn form((place, moment): (usize, Moment), on: &Callback<Change>, lang: Lang) -> Html {
    let (strings, original, save) = (StoryStrings::of(lang), moment.clone(), on.clone());
    let on_save = Callback::from(move |edited| {
        let is_unchanged = my_story::kept(lang)?.moments.get(place) == Some(&original);
        is_unchanged.then(|| save.emit(Change::Save(place, edited))).ok_or(strings.changed_elsewhere.to_owned())
    });
    html! {
        <Dialog title={strings.edit} on_close={on.reform(|()| Change::Edit(None))}>
            <MomentForm {moment} is_kept=true {on_save} />
        </Dialog>
    }
}

fn file_chooser(on: &Callback<Change>, set: UseStateSetter<Outcome>, lang: Lang) -> Html {
    let (strings, on) = (StoryStrings::of(lang), on.clone());
    let chosen = move |event: Event| {
        let (input, on, set) = (event.target_unchecked_into::<HtmlInputElement>(), on.clone(), set.clone());
        let Some(file) = input.files().and_then(|files| files.get(0)) else { return };
        // The same file can then be chosen again.
        input.set_value("");
        spawn_local(async move {
            match files::open(&file, lang).await {
                Ok((story, remark)) => on.emit(Change::Replace(story, remark)),
                Err(why) => set.set(Outcome {
                    error: Some(fill(strings.not_opened, &[&file.name(), &why])),
                    ..Outcome::default()
                }),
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
                { classroom_url::note(Strings::of(lang), &site) }
                if let Some(course) = course {
                    <p><a class="btn" href={format!("#/teach?{}", course.query())}>{ strings.to_course }</a></p>
                } else {
                    <p class="quiet">{ strings.course_long }</p>
                }
            } else {
                <p class="notice" tabindex="-1">{ strings.link_long }</p>
            }
        </section>
    }
}
