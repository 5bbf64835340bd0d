//! The view *My courses*: a list for each kind of document, the file of them all, and the bin.

mod backup;
mod row;
pub(super) mod summary;

use super::edited_course::new_course;
use super::teach::{Props, head};
use crate::homework::course::Course;
use crate::i18n::{Lang, fill};
use crate::lessons::{abouts, position};
use crate::strings::{CourseStrings, LabStrings, StoryStrings};
use crate::ui::browser::documents::documents;
use crate::ui::browser::focus::come_to;
use crate::ui::browser::storage::use_other_tabs;
use crate::ui::model::documents::Slot;
use crate::ui::model::documents::bin::Binned;
use crate::ui::model::my_courses::document::Kind;
use crate::ui::model::my_courses::{MyCourses, distinct_names, versions};
use crate::ui::model::paths::{PATHS, Path};
use crate::ui::model::teach::{View, new_course_address};
use crate::ui::widgets::bin::{BinAct, bin};
use crate::ui::widgets::dropdown::Dropdown;
use row::Row;
use yew::prelude::*;

/// What the view says after the last press.
#[derive(Default, PartialEq)]
struct Outcome {
    news: String,
    errors: Vec<String>,
    /// What *Undo* brings back.
    deleted: Option<Binned>,
}

impl Outcome {
    fn of(result: Result<String, String>) -> Self {
        let errors = Vec::from_iter(result.clone().err());
        Self { news: result.unwrap_or_default(), errors, deleted: None }
    }
}

fn mine(lang: Lang) -> MyCourses<'static> {
    MyCourses::new(documents(), lang)
}

#[component]
pub fn CourseList(props: &Props) -> Html {
    let lang = props.lang;
    let strings = CourseStrings::of(lang);
    use_other_tabs();
    let outcome = use_state(Outcome::default);
    use_effect_with((outcome.news.clone(), outcome.errors.clone()), |_| come_to(".my-courses__status:not(:empty)"));
    let set_outcome = outcome.setter();
    let on_bin = Callback::from(move |act| {
        set_outcome.set(Outcome::of(match act {
            BinAct::Restore(binned) => mine(lang).bring_back(&binned).map(|()| strings.brought_back.to_owned()),
            BinAct::Erase(binned) => {
                documents().erase(&binned);
                Ok(strings.erased.to_owned())
            }
        }));
    });
    let undo = outcome.deleted.clone().map(|binned| {
        let onclick = on_bin.reform(move |_| BinAct::Restore(binned.clone()));
        html! { <button type="button" class="btn" data-role="undo" {onclick}>{ StoryStrings::of(lang).undo }</button> }
    });
    html! {
        <div class="my-courses">
            { head(strings.name, new_course_buttons(lang)) }
            <div class="my-courses__status" tabindex="-1" aria-live="polite">
                if mine(lang).has_unsaved() { <p class="notice notice--bad">{ strings.refused }</p> }
                if !outcome.news.is_empty() { <p class="notice">{ &outcome.news }{ undo }</p> }
                { for outcome.errors.iter().map(|why| html! { <p class="notice notice--bad">{ why }</p> }) }
            </div>
            if mine(lang).is_empty() { <p class="beside__result">{ strings.empty }</p> }
            { for Kind::ALL.map(|kind| list(kind, &outcome.setter(), lang)) }
            { backup::note(lang) }
            <div class="beside__row">
                { backup::save_button(outcome.setter(), lang) }
                { backup::file_chooser(outcome.setter(), lang) }
                { bin(mine(lang).binned(), &on_bin, lang) }
            </div>
        </div>
    }
}

/// The documents of one kind, the newest first.
fn list(kind: Kind, set_outcome: &UseStateSetter<Outcome>, lang: Lang) -> Html {
    let items = mine(lang).items(kind);
    let names = distinct_names(&items, lang);
    let row = |slot| {
        let (item, name) = items.iter().zip(&names).find(|(item, _)| item.slot == slot)?;
        Some(
            html! { <Row key={slot} item={item.clone()} name={name.clone()} dates={mine(lang).dates(item)} set_outcome={set_outcome.clone()} {lang} /> },
        )
    };
    let with_older =
        |(slot, older): (Slot, Vec<Slot>)| {
            let folded = (!older.is_empty()).then(|| html! {
            <li key={format!("before {slot}")} class="my-courses__older">
                <details>
                    <summary>{ fill(CourseStrings::of(lang).older_versions, &[&older.len().to_string()]) }</summary>
                    <ul class="my-courses__list">{ for older.iter().rev().copied().filter_map(row) }</ul>
                </details>
            </li>
        });
            row(slot).into_iter().chain(folded)
        };
    let listed = match kind {
        Kind::Course => versions::folded(documents()),
        _ => items.iter().map(|item| (item.slot, Vec::new())).collect(),
    };
    html! {
        if !items.is_empty() {
            <section>
                <h2>{ kind.plural(lang) }</h2>
                <ul class="my-courses__list">{ for listed.into_iter().rev().flat_map(with_older) }</ul>
            </section>
        }
    }
}

fn new_course_buttons(lang: Lang) -> Html {
    let (lab, empty) = (LabStrings::of(lang), new_course());
    let path_link = |path: &Path| {
        let titles = path.lessons.iter().filter_map(|id| Some(abouts()[position(id)?].title.get(lang)));
        let mut syllabus = empty.clone();
        syllabus.course = Course { lang: empty.course.lang, ..path.course(lang) };
        html! {
            <a class="btn btn--quiet" href={new_course_address(&syllabus.query())}>
                <strong>{ path.title.get(lang) }</strong>
                <small>{ Vec::from_iter(titles).join(lang.pick(" · ", "、")) }</small>
                <small class="quiet">{ fill(lab.teach_path_minutes, &[&path.minutes().to_string()]) }</small>
            </a>
        }
    };
    html! {
        <div class="beside__row">
            <Dropdown role="paths" class="btn" face={Html::from(lab.teach_paths)}>{ for PATHS.iter().map(path_link) }</Dropdown>
            <a class="btn btn--primary" href={View::Editor.address(&empty.query())}>{ CourseStrings::of(lang).new_course }</a>
        </div>
    }
}
