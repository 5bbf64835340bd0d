//! The one file that holds all of *My courses*, as JSON.

use super::document::{Document, Kind};
use super::{Item, MyCourses};
use crate::i18n::{Lang, fill};
use crate::strings::{CourseStrings, StoryStrings};
use crate::ui::model::documents::dates::Dates;
use crate::ui::model::documents::{List, Slot};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// More than a browser's storage holds.
pub const FILE_BYTES_MAX: usize = 16 << 20;
const FORMAT: &str = "netsplit-courses";
const VERSION: u32 = 1;
/// The key of the time at which the file was last saved.
const BACKUP_MS: &str = "my-courses.backup";

/// The lists are optional, so that a later version is recognised as that even if it has other fields.
#[derive(Serialize, Deserialize)]
struct File {
    format: String,
    version: u32,
    courses: Option<Vec<String>>,
    drafts: Option<Vec<String>>,
    stories: Option<Vec<String>>,
    briefs: Option<Vec<String>>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    exams: Vec<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    exam_drafts: Vec<String>,
    /// For the name of each list, a record for each of its entries.
    #[serde(default)]
    records: BTreeMap<String, Vec<Record>>,
}

/// The name, the kind and the state of each list of the file.
const LISTS: [(&str, Kind, bool); 6] = [
    ("courses", Kind::Course, false),
    ("drafts", Kind::Course, true),
    ("stories", Kind::Story, false),
    ("briefs", Kind::Brief, false),
    ("exams", Kind::Exam, false),
    ("exam_drafts", Kind::Exam, true),
];

/// An entry's [`Dates`], and its slot, which orders it among drafts and final entries alike.
#[derive(Copy, Clone, Serialize, Deserialize)]
struct Record {
    place: Slot,
    changed: Option<u64>,
    handed_out: Option<u64>,
    based_on: Option<Slot>,
}

/// An entry of the file. `number` counts from one within its list.
struct Entry {
    kind: Kind,
    is_draft: bool,
    number: usize,
    text: String,
    record: Option<Record>,
}

#[derive(Default, PartialEq, Debug)]
pub struct Restored {
    pub added: usize,
    /// How many the browser had already.
    pub known: usize,
    /// A sentence for each document that was not restored.
    pub errors: Vec<String>,
}

fn parse(text: &str, lang: Lang) -> Result<File, String> {
    let strings = CourseStrings::of(lang);
    match serde_json::from_str::<File>(text) {
        Ok(file) if file.format == FORMAT && file.version == VERSION => Ok(file),
        Ok(file) if file.format == FORMAT && file.version > VERSION => Err(StoryStrings::of(lang).newer.to_owned()),
        Err(error) if text.contains(FORMAT) => {
            let pattern = if error.is_eof() { strings.file_cut } else { strings.file_damaged };
            let cause = String::from_iter(error.to_string().chars().take(100));
            Err(fill(pattern, &[&error.line().to_string(), &cause]))
        }
        _ => Err(strings.file_foreign.to_owned()),
    }
}

impl MyCourses<'_> {
    pub fn export(self) -> String {
        let items =
            LISTS.map(|(_, kind, is_draft)| Vec::from_iter(self.each(kind).filter(|it| it.is_draft == is_draft)));
        let record = |item: &Item| {
            let Dates { changed_ms, handed_out_ms, based_on } = self.dates(item);
            Record { place: item.slot, changed: changed_ms, handed_out: handed_out_ms, based_on }
        };
        let records = LISTS.iter().zip(&items).filter(|(_, items)| !items.is_empty());
        let records =
            records.map(|((name, ..), items)| ((*name).to_owned(), items.iter().map(record).collect())).collect();
        let [courses, drafts, stories, briefs, exams, exam_drafts] =
            items.map(|items| Vec::from_iter(items.into_iter().map(|item| item.text)));
        let [courses, drafts, stories, briefs] = [courses, drafts, stories, briefs].map(Some);
        let file = File {
            format: FORMAT.to_owned(),
            version: VERSION,
            courses,
            drafts,
            stories,
            briefs,
            exams,
            exam_drafts,
            records,
        };
        serde_json::to_string_pretty(&file).expect("lists of strings are valid JSON") + "\n"
    }

    pub fn mark_backed_up(self) {
        self.documents.set_hint(BACKUP_MS, &self.documents.now_ms().to_string());
    }

    /// How many documents were added or changed since the file was last saved. `None` if that time is unknown, or if the browser
    /// has refused a change, which then has no date.
    pub fn changed_since_backup(self) -> Option<usize> {
        let backup_ms: u64 = self.documents.hint(BACKUP_MS).filter(|_| !self.has_unsaved())?.parse().ok()?;
        let items = Kind::ALL.into_iter().flat_map(|kind| self.each(kind));
        Some(items.filter(|item| self.dates(item).changed_ms > Some(backup_ms)).count())
    }

    /// Adds each document that the browser lacks. A damaged one does not keep the others out.
    pub fn restore(self, text: &str) -> Result<Restored, String> {
        let strings = CourseStrings::of(self.lang);
        let File {
            courses: Some(courses),
            drafts: Some(drafts),
            stories: Some(stories),
            briefs: Some(briefs),
            exams,
            exam_drafts,
            records,
            ..
        } = parse(text, self.lang)?
        else {
            return Err(strings.file_incomplete.to_owned());
        };
        let lists = [courses, drafts, stories, briefs, exams, exam_drafts];
        if lists.iter().any(|texts| texts.len() > List::Courses.capacity()) {
            return Err(strings.file_large.to_owned());
        }
        let mut entries = Vec::new();
        for ((name, kind, is_draft), texts) in LISTS.into_iter().zip(lists) {
            // After an edit by hand, the records may belong to other entries.
            let records = records.get(name).filter(|records| records.len() == texts.len());
            let entry =
                |(index, text)| Entry { kind, is_draft, number: index + 1, text, record: records.map(|it| it[index]) };
            entries.extend(texts.into_iter().enumerate().map(entry));
        }
        entries.sort_by_key(|entry| entry.record.map_or(Slot::MAX, |it| it.place));
        Ok(self.add_entries(&entries))
    }

    fn add_entries(self, entries: &[Entry]) -> Restored {
        let (strings, mut restored) = (CourseStrings::of(self.lang), Restored::default());
        // For each kind and place in the file, the slot that the entry has here.
        let mut slots = BTreeMap::new();
        for &Entry { kind, is_draft, number, ref text, record } in entries {
            let (slot, is_new) = match self.add_if_new(kind, text, is_draft) {
                Ok(added) => added,
                Err(why) => {
                    let label = match (kind, is_draft) {
                        (Kind::Exam, true) => strings.exam_draft,
                        (_, true) => strings.draft,
                        (_, false) => kind.name(self.lang),
                    };
                    restored.errors.push(fill(strings.item_not_restored, &[label, &number.to_string(), &why]));
                    continue;
                }
            };
            *(if is_new { &mut restored.added } else { &mut restored.known }) += 1;
            let Some(Record { place, changed, handed_out, based_on }) = record else { continue };
            slots.insert((kind as u8, place), slot);
            if is_new {
                let based_on = based_on.and_then(|place| slots.get(&(kind as u8, place)).copied());
                self.documents.set_dates(
                    &kind.list().id(slot),
                    Dates { changed_ms: changed, handed_out_ms: handed_out, based_on },
                );
            }
        }
        restored
    }

    /// The document's slot, and whether it was added.
    fn add_if_new(self, kind: Kind, text: &str, is_draft: bool) -> Result<(Slot, bool), String> {
        let clean = Document::read(kind, text.trim(), self.lang)?.write();
        // A draft cannot stand in for a final course, since the next edit would change it.
        match self.each(kind).find(|item| (item.text == clean || item.text == text) && (is_draft || !item.is_draft)) {
            Some(known) => Ok((known.slot, false)),
            None => Ok((self.add(kind, &clean, is_draft)?, true)),
        }
    }
}
