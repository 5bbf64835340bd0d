//! *My courses*: the courses, exams, stories and briefs that a teacher has made in this browser.

pub mod document;
pub mod file;
pub mod links;
pub mod revision;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub mod versions;

use super::documents::bin::Binned;
use super::documents::dates::Dates;
use super::documents::{Documents, Id, List, Slot};
use super::my_story::Story;
use super::my_story::library::{self, Library};
use crate::homework::earlier::Earlier;
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill};
use crate::strings::{CourseStrings, StoryStrings};
use document::{Document, Kind, read_course};
use links::{SavedLink, stored};

/// A stored document. It stays text, so that one of a later release can still be listed, saved and deleted.
#[derive(Clone, PartialEq, Debug)]
pub struct Item {
    pub kind: Kind,
    pub slot: Slot,
    pub text: String,
    /// Only a course or an exam can be a draft: see [`links`].
    pub is_draft: bool,
}

impl Item {
    fn read(kind: Kind, slot: Slot, stored: &str) -> Self {
        let SavedLink { query: text, is_draft } = SavedLink::read(stored);
        Self { kind, slot, text, is_draft }
    }

    fn id(&self) -> Id {
        self.kind.list().id(self.slot)
    }

    fn stored(&self) -> String {
        stored(&self.text, self.is_draft)
    }

    pub fn document(&self, lang: Lang) -> Result<Document, String> {
        Document::read(self.kind, &self.text, lang)
    }

    pub fn name(&self, lang: Lang) -> String {
        let title = self.document(lang).ok().map(|document| document.title().to_owned());
        title.filter(|title| !title.is_empty()).unwrap_or_else(|| StoryStrings::of(lang).untitled.to_owned())
    }

    fn with_title(&self, title: &str, lang: Lang) -> Result<Self, String> {
        let mut document = self.document(lang)?;
        document.set_title(title);
        let renamed = Self { text: document.write(), ..self.clone() };
        renamed.document(lang).map_err(|_| CourseStrings::of(lang).no_room_for_name)?;
        Ok(renamed)
    }
}

/// The items' names. Those of one kind that share a name are numbered, as in `Week 1 (version 2)`. An exam's
/// versions are its papers, so it gets a bare number.
pub fn distinct_names(items: &[Item], lang: Lang) -> Vec<String> {
    let strings = CourseStrings::of(lang);
    let all = Vec::from_iter(items.iter().map(|item| (item.kind, item.name(lang))));
    let distinct = |(index, own): (usize, &(Kind, String))| {
        let count = |among: &[(Kind, String)]| among.iter().filter(|other| *other == own).count();
        match count(&all) {
            1 => own.1.clone(),
            _ => fill(
                if own.0 == Kind::Exam { strings.numbered } else { strings.version },
                &[&own.1, &count(&all[..=index]).to_string()],
            ),
        }
    };
    all.iter().enumerate().map(distinct).collect()
}

/// The error message for a list that is full.
pub fn full(lang: Lang) -> String {
    fill(CourseStrings::of(lang).full, &[&List::Courses.capacity().to_string()])
}

/// An empty course that inherits the newest course's instructions, language and hiding of solutions. Its students get
/// their own seeds from `key`, so that neither a friend's link nor one of another week counts.
pub fn next_course(documents: &Documents, key: String) -> Syllabus {
    let mut next = Syllabus { key: Some(key), ..Syllabus::default() };
    // Prefer the teacher's own courses: one that was only pasted in for grading may be a colleague's. Among equals,
    // `max_by_key` returns the last, which is the newest.
    let courses = documents.all(List::Courses).filter_map(|(slot, text)| {
        let link = SavedLink::read(&text);
        let is_own = link.is_draft || documents.dates(&List::Courses.id(slot)).handed_out_ms.is_some();
        Some((is_own, read_course(&link.query).ok()?))
    });
    if let Some((_, last)) = courses.max_by_key(|(is_own, _)| *is_own) {
        next.instructions = last.instructions;
        next.course.lang = last.course.lang;
        next.hides_solutions = last.hides_solutions;
    }
    next
}

/// The operations of the page *My courses*. Errors are messages for the user, in `lang`.
#[derive(Copy, Clone)]
pub struct MyCourses<'a> {
    documents: &'a Documents,
    library: Library<'a>,
    lang: Lang,
}

impl<'a> MyCourses<'a> {
    pub fn new(documents: &'a Documents, lang: Lang) -> Self {
        Self { documents, library: Library::open(documents), lang }
    }

    fn each(self, kind: Kind) -> impl Iterator<Item = Item> {
        let written = self.documents.all(kind.list()).filter(|(_, text)| *text != Story::default().write());
        written.map(move |(slot, text)| Item::read(kind, slot, &text))
    }

    /// The stored items of one kind, without blank stories.
    pub fn items(self, kind: Kind) -> Vec<Item> {
        self.each(kind).collect()
    }

    pub fn dates(self, item: &Item) -> Dates {
        self.documents.dates(&item.id())
    }

    pub fn is_empty(self) -> bool {
        Kind::ALL.into_iter().all(|kind| self.each(kind).next().is_none())
    }

    /// Whether the browser has refused to store an item.
    pub fn has_unsaved(self) -> bool {
        Kind::ALL.into_iter().any(|kind| self.documents.has_unsaved(kind.list()))
    }

    fn full_error(self, list: List) -> String {
        if list == List::Stories { library::full(self.lang) } else { full(self.lang) }
    }

    fn add(self, kind: Kind, text: &str, is_draft: bool) -> Result<Slot, String> {
        let slot = self.documents.add(kind.list(), &stored(text, is_draft));
        slot.ok_or_else(|| self.full_error(kind.list()))
    }

    /// Adds a copy, and returns what to tell the teacher. A course with own seeds gets `new_key`, so that it asks for new
    /// passes.
    pub fn duplicate(self, item: &Item, new_key: String) -> Result<String, String> {
        let strings = CourseStrings::of(self.lang);
        let room = item.kind.title_chars_max() - strings.copy_suffix.chars().count();
        let name = String::from_iter(item.name(self.lang).chars().take(room)) + strings.copy_suffix;
        let (mut copy, mut news) = (item.with_title(&name, self.lang)?.document(self.lang)?, strings.added);
        if let Document::Course(course) = &mut copy {
            course.key = course.key.take().and(Some(new_key));
            course.earlier = Earlier::default();
            news = match course.key {
                None => strings.added_with_old_passes,
                Some(_) if course.assignments.is_empty() => strings.added_with_new_seeds,
                Some(_) => strings.added_with_old_programs,
            };
        }
        self.add(item.kind, &copy.write(), matches!(item.kind, Kind::Course | Kind::Exam))?;
        Ok(fill(news, &[&name]))
    }

    /// Another tab may have changed an item since it was shown.
    fn check_unchanged(self, item: &Item) -> Result<(), String> {
        let is_unchanged = self.documents.get(&item.id()) == Some(item.stored());
        is_unchanged.ok_or_else(|| CourseStrings::of(self.lang).changed_elsewhere.to_owned())
    }

    /// A final course stays final, since no mark depends on its title.
    pub fn rename(self, item: &Item, title: &str) -> Result<Item, String> {
        self.check_unchanged(item)?;
        let renamed = item.with_title(title, self.lang)?;
        match item.kind {
            Kind::Story => self.library.save(item.slot, &Story::read(&renamed.text, self.lang)?),
            Kind::Course | Kind::Brief | Kind::Exam => {
                self.documents.write(&item.id(), Some(&item.stored()), &renamed.stored())
            }
        }
        Ok(renamed)
    }

    /// Moves an item to the bin.
    pub fn delete(self, item: &Item) -> Result<Binned, String> {
        self.check_unchanged(item)?;
        match item.kind {
            Kind::Story => _ = self.library.delete(item.slot),
            Kind::Course | Kind::Brief | Kind::Exam => self.documents.delete(&item.id()),
        }
        Ok(Binned { list: item.kind.list(), slot: item.slot, text: item.stored() })
    }

    /// What the bin has of courses, exams, stories and briefs, each with its name.
    pub fn binned(self) -> Vec<(String, Binned)> {
        let of_kind = |kind: Kind| {
            let named = move |it: Binned| (Item::read(kind, it.slot, &it.text).name(self.lang), it);
            self.documents.binned(kind.list()).into_iter().map(named)
        };
        Kind::ALL.into_iter().flat_map(of_kind).collect()
    }

    pub fn bring_back(self, binned: &Binned) -> Result<(), String> {
        self.documents.restore(binned).map(drop).ok_or_else(|| self.full_error(binned.list))
    }
}
