//! The teacher's own stories in a course: the editor's checkboxes, and the links on the student's page.
//!
//! A course holds each story *packed*: compressed into text for its link. The editor lists those, ticked, and then the
//! stories that are only saved in this browser. One handler serves all checkboxes, and learns from their `data-`
//! attributes which story is meant.

use super::fields::{TOO_LONG, link_field, tick};
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, Text};
use crate::strings::LabStrings;
use crate::ui::browser::documents::documents;
use crate::ui::browser::storage::use_other_tabs;
use crate::ui::model::documents::{List, Slot};
use crate::ui::model::my_story::Story;
use crate::ui::model::route::MY_STORY;
use crate::ui::site::my_story::library;
use web_sys::HtmlInputElement;
use yew::prelude::*;

fn try_add(syllabus: &Syllabus, story: &Story) -> Result<Syllabus, Text> {
    let extended = story.packed().and_then(|packed| syllabus.clone().with_story(packed, &story.lessons()));
    extended.ok_or_else(|| TOO_LONG.clone())
}

/// The course after `input` was toggled. Only a story that is not in the course has `data-slot`, its number in storage,
/// so that attribute means "add".
fn toggled(syllabus: &Syllabus, input: &HtmlInputElement, lang: Lang) -> Result<Syllabus, Text> {
    if let Some(slot) = input.get_attribute("data-slot").and_then(|slot| slot.parse().ok()) {
        return try_add(syllabus, &library().story(slot, lang).map_err(|why| Text::made(why.clone(), why))?);
    }
    let mut without = syllabus.clone();
    without.own_stories.retain(|packed| Some(packed) != input.get_attribute("data-packed").as_ref());
    Ok(without)
}

#[derive(PartialEq, Properties)]
struct BoxesProps {
    /// The course's stories, packed.
    included: Vec<String>,
    /// The revision of the saved stories. It is a property only so that a change renders the boxes again.
    revision: u32,
    lang: Lang,
}

/// A checkbox for each story. Rendering parses and compresses every saved story, which is slow, so no property may
/// change while the teacher types.
#[component]
fn Boxes(BoxesProps { included, lang, .. }: &BoxesProps) -> Html {
    use_other_tabs();
    let (lang, library) = (*lang, library());
    let checkbox = |packed: &str, slot: Option<Slot>, title: String| {
        html! {
            <label key={packed} class="check">
                <input type="checkbox" checked={slot.is_none()} data-packed={packed.to_owned()} data-slot={slot.map(|it| it.to_string())} />
                <span>{ title }</span>
            </label>
        }
    };
    let name = |packed: &str| Story::unpack(packed, lang).map_or_else(|why| why, |it| it.name().to_owned());
    let mut listed = included.clone();
    let saved_boxes = library.stories(lang).into_iter().filter(|it| it.moments > 0).filter_map(|summary| {
        let story = library.story(summary.slot, lang).ok()?;
        // A story that is too long to pack is listed too, under its slot. Ticking it then says why it cannot be added.
        let packed = story.packed().unwrap_or_else(|| summary.slot.to_string());
        if listed.contains(&packed) {
            return None;
        }
        listed.push(packed.clone());
        Some(checkbox(
            &packed,
            Some(summary.slot),
            format!("{} · {}", story.name(), LabStrings::of(lang).teach_story_kept),
        ))
    });
    included.iter().map(|packed| checkbox(packed, None, name(packed))).chain(saved_boxes).collect()
}

pub fn chooser(syllabus: &Syllabus, set: &Callback<Syllabus>, lang: Lang) -> Html {
    let (lab, before, on_change) = (LabStrings::of(lang), syllabus.clone(), set.clone());
    let onchange = move |event: Event| {
        let changed = toggled(&before, &event.target_unchecked_into(), lang);
        let apply_or_refuse = tick(changed, &on_change, lang);
        apply_or_refuse.emit(event);
    };
    let pasted = link_field(syllabus, set, lang, move |syllabus, link| {
        try_add(syllabus, &Story::of_link(link, lang).map_err(|why| Text::made(why.clone(), why))?)
    });
    html! {
        <fieldset data-role="own-stories">
            <legend>{ lab.teach_stories }</legend>
            <div {onchange}><Boxes included={syllabus.own_stories.clone()} revision={documents().revision(List::Stories)} {lang} /></div>
            <label class="field"><span>{ lab.teach_story_link }</span><input autocomplete="off" spellcheck="false" oninput={pasted} /></label>
        </fieldset>
    }
}

pub fn in_course(syllabus: &Syllabus, lang: Lang) -> Option<Html> {
    let story_link = |(index, packed): (usize, &String)| match Story::unpack(packed, lang) {
        Ok(story) => {
            html! { <a class="btn" href={format!("{MY_STORY}?n={}&course={}", index + 1, syllabus.query())}>{ story.name() }</a> }
        }
        Err(why) => html! { <p class="notice notice--bad" role="alert">{ why }</p> },
    };
    (!syllabus.own_stories.is_empty()).then(|| {
        html! {
            <section class="beside__lesson" data-role="own-stories">
                <h2>{ LabStrings::of(lang).course_stories }</h2>
                <div class="beside__row">{ for syllabus.own_stories.iter().enumerate().map(story_link) }</div>
            </section>
        }
    })
}
