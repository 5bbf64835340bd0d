//! Applies the edits of *My story* to the saved stories. A story is a list of moments (slides), and a `Slot` is its
//! number in storage.

use crate::i18n::{Lang, fill};
use crate::strings::StoryStrings;
use crate::ui::browser::documents::documents;
use crate::ui::model::documents::Slot;
use crate::ui::model::my_story::library::{Added, full, name};
use crate::ui::model::my_story::{Moment, Story, TITLE_CHARS_MAX};
use crate::ui::site::my_story::library;
use crate::ui::widgets::bin::BinAct;
use std::rc::Rc;

const UNDO_IN_NOTICE: &str = ".my-story__status button";
const SELECTED_STORY: &str = ".my-story__list [aria-current]";

/// A change of the list of stories.
#[derive(Clone, PartialEq)]
pub enum ListChange {
    /// Adds a story, with a warning if its file's encoding had to be guessed.
    Add(Story, Option<String>),
    /// Why a file was not opened.
    Refuse(String),
    Select(Slot),
    Delete(Slot),
    Bin(BinAct),
    Undo(Slot),
    Edit(Slot, Change),
}

/// A change of one story. Each number is a moment's index.
#[derive(Clone, PartialEq)]
pub enum Change {
    /// `shown` is the story's stored text, as the editor last drew it.
    Title {
        typed: String,
        shown: Rc<str>,
    },
    /// Opens the form of a moment, or closes it.
    Edit(Option<usize>),
    Save(usize, Moment),
    Move(usize, usize),
    Delete(usize),
}

/// What the page shows of the last change.
#[derive(Default, PartialEq)]
pub struct Outcome {
    /// The story that the editor shows. It is in the page's address, so no other tab changes it.
    pub selected: Option<Slot>,
    pub news: String,
    /// The change that the *Undo* button beside the status message (`news`) makes.
    pub undo: Option<ListChange>,
    pub error: Option<String>,
    /// The title exactly as typed. The saved title is trimmed, which would swallow a space while the teacher types.
    pub title: Option<String>,
    pub edited: Option<EditedMoment>,
    /// The selector of what gets the focus.
    pub focus: Option<String>,
}

#[derive(Clone, PartialEq)]
pub struct EditedMoment {
    pub slot: Slot,
    pub index: usize,
    pub original: Moment,
}

/// Makes a change, or returns `None` if it is not possible. `selected` is the story that the editor has shown so far.
pub fn apply(change: ListChange, selected: Option<Slot>, lang: Lang) -> Option<Outcome> {
    let strings = StoryStrings::of(lang);
    let library = library();
    let mut outcome = Outcome { selected, ..Outcome::default() };
    match change {
        ListChange::Edit(slot, change) => outcome = edit(slot, change, lang)?,
        ListChange::Add(story, remark) => match library.add(&story, lang) {
            Ok(Added { slot, .. }) if story.moments.is_empty() => {
                (outcome.selected, outcome.focus) = (Some(slot), Some(".my-story .field input".to_owned()));
            }
            Ok(Added { slot, is_new }) => {
                let news = if is_new { strings.story_added } else { strings.story_known };
                (outcome.selected, outcome.news) =
                    (Some(slot), fill(news, &[story.name(), &remark.unwrap_or_default()]));
            }
            Err(why) => outcome.error = Some(why),
        },
        ListChange::Refuse(why) => outcome.error = Some(why),
        ListChange::Select(slot) => outcome.selected = Some(slot),
        ListChange::Delete(slot) => {
            let binned = library.delete(slot)?;
            outcome.selected = library.last_used();
            outcome.news = fill(strings.deleted, &[&name(&binned.text, lang)]);
            outcome.undo = Some(ListChange::Bin(BinAct::Restore(binned)));
            outcome.focus = Some(UNDO_IN_NOTICE.to_owned());
        }
        ListChange::Bin(BinAct::Restore(binned)) => match documents().restore(&binned) {
            Some(slot) => (outcome.selected, outcome.focus) = (Some(slot), Some(SELECTED_STORY.to_owned())),
            None => outcome.error = Some(full(lang)),
        },
        ListChange::Bin(BinAct::Erase(binned)) => {
            documents().erase(&binned);
            outcome.focus = Some("[data-role=new-story]".to_owned());
        }
        ListChange::Undo(slot) => {
            library.undo(slot);
            outcome.focus = Some("[data-role=undo]".to_owned());
        }
    }
    Some(outcome)
}

fn button_selector(index: usize, role: &str) -> Option<String> {
    Some(format!(".my-story__moment:nth-child({}) [data-role={role}]", index + 1))
}

fn edit(slot: Slot, change: Change, lang: Lang) -> Option<Outcome> {
    let strings = StoryStrings::of(lang);
    let mut story = library().story(slot, lang).ok()?;
    let mut outcome = Outcome { selected: Some(slot), undo: Some(ListChange::Undo(slot)), ..Outcome::default() };
    match change {
        Change::Edit(index) => {
            let open = |index: usize| Some(EditedMoment { slot, index, original: story.moments.get(index)?.clone() });
            return Some(Outcome { edited: index.and_then(open), ..outcome });
        }
        Change::Title { typed, shown } => {
            story.title = typed.chars().take(TITLE_CHARS_MAX).collect();
            library().amend(slot, &shown, &story);
            return Some(Outcome { title: Some(typed), ..outcome });
        }
        Change::Save(index, moment) => {
            *story.moments.get_mut(index)? = moment;
            outcome.focus = button_selector(index, "edit");
        }
        Change::Move(from, to) => {
            story.moments.get(from.max(to))?;
            story.moments.swap(from, to);
            outcome.news = fill(strings.moved, &[&story.moments[to].title, &(to + 1).to_string()]);
            outcome.focus = button_selector(to, if to < from { "up" } else { "down" });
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
