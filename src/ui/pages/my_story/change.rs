//! What a teacher can do in the editor, and what the page then shows.

use crate::i18n::{Lang, fill};
use crate::strings::StoryStrings;
use crate::ui::model::my_story::{Moment, Story, TITLE_CHARS_MAX};
use crate::ui::site::my_story::library;

const UNDO_IN_NOTICE: &str = ".my-story__status button";
const SELECTED_STORY: &str = ".my-story__list [aria-current]";

/// A change of the list of stories. Each number is a story's slot.
#[derive(Clone)]
pub enum ListChange {
    /// With a remark on its file.
    Add(Story, Option<String>),
    Select(usize),
    Delete(usize),
    DeleteForGood(usize),
    Undo(usize),
    Edit(usize, Change),
}

/// A change of one story. Each number is a moment's index.
#[derive(Clone)]
pub enum Change {
    Title(String),
    /// Opens the form of a moment, or closes it.
    Edit(Option<usize>),
    Save(usize, Moment),
    Move(usize, usize),
    Delete(usize),
}

/// What the page shows of the last change.
#[derive(Default, PartialEq)]
pub struct Outcome {
    pub news: String,
    /// The slot for which the news offers *Undo*.
    pub undo: Option<usize>,
    pub error: Option<String>,
    /// The title with the spaces that are being typed.
    pub title: Option<String>,
    pub edited: Option<EditedMoment>,
    /// The selector of what gets the focus.
    pub focus: Option<String>,
}

#[derive(Clone, PartialEq)]
pub struct EditedMoment {
    pub slot: usize,
    pub index: usize,
    pub original: Moment,
}

/// `None` for a change that is not possible.
pub fn apply(change: ListChange, lang: Lang) -> Option<Outcome> {
    let strings = StoryStrings::of(lang);
    let library = library();
    let mut outcome = Outcome::default();
    match change {
        ListChange::Edit(slot, change) => return edit(slot, change, lang),
        ListChange::Add(story, remark) => match library.add(&story, lang) {
            Ok(_) if story.moments.is_empty() => outcome.focus = Some(".my-story .field input".to_owned()),
            Ok(_) => outcome.news = fill(strings.story_added, &[story.name(), &remark.unwrap_or_default()]),
            Err(why) => outcome.error = Some(why),
        },
        ListChange::Select(slot) => library.select(slot),
        ListChange::Delete(slot) => {
            let story = library.stories(lang).into_iter().find(|it| it.slot == slot)?;
            library.delete(slot);
            outcome.news = fill(strings.deleted, &[&story.name]);
            outcome.undo = Some(slot);
            outcome.focus = Some(UNDO_IN_NOTICE.to_owned());
        }
        ListChange::DeleteForGood(slot) => {
            library.clear_undo(slot);
            outcome.focus = Some("[data-role=new-story]".to_owned());
        }
        ListChange::Undo(slot) => {
            library.undo(slot);
            outcome.focus = Some(if library.can_undo(slot) { "[data-role=undo]" } else { SELECTED_STORY }.to_owned());
        }
    }
    Some(outcome)
}

fn control(index: usize, role: &str) -> Option<String> {
    Some(format!(".my-story__moment:nth-child({}) [data-role={role}]", index + 1))
}

fn edit(slot: usize, change: Change, lang: Lang) -> Option<Outcome> {
    let strings = StoryStrings::of(lang);
    let mut story = library().story(slot, lang).ok()?;
    let mut outcome = Outcome { undo: Some(slot), ..Outcome::default() };
    match change {
        Change::Edit(index) => {
            let open = |index: usize| Some(EditedMoment { slot, index, original: story.moments.get(index)?.clone() });
            return Some(Outcome { edited: index.and_then(open), ..outcome });
        }
        Change::Title(typed) => {
            story.title = typed.chars().take(TITLE_CHARS_MAX).collect();
            library().amend(slot, &story);
            return Some(Outcome { title: Some(typed), ..outcome });
        }
        Change::Save(index, moment) => {
            *story.moments.get_mut(index)? = moment;
            outcome.focus = control(index, "edit");
        }
        Change::Move(from, to) => {
            story.moments.get(from.max(to))?;
            story.moments.swap(from, to);
            outcome.news = fill(strings.moved, &[&story.moments[to].title, &(to + 1).to_string()]);
            outcome.focus = control(to, if to < from { "up" } else { "down" });
        }
        Change::Delete(index) => {
            outcome.news = fill(strings.deleted, &[&story.moments.get(index)?.title]);
            outcome.focus = Some(UNDO_IN_NOTICE.to_owned());
            story.moments.remove(index);
        }
    }
    library().save(slot, &story);
    Some(outcome)
}
