//! The one file that holds all of *My courses*, as JSON.

use super::MyCourses;
use super::document::{Document, Kind};
use crate::i18n::{Lang, fill};
use crate::strings::{CourseStrings, StoryStrings};
use crate::ui::model::documents::List;
use serde::{Deserialize, Serialize};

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
    match serde_json::from_str::<File>(text.trim_start_matches('\u{feff}')) {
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
        let texts = |kind, is_draft| {
            Some(self.items(kind).into_iter().filter(|item| item.is_draft == is_draft).map(|item| item.text).collect())
        };
        let file = File {
            format: FORMAT.to_owned(),
            version: VERSION,
            courses: texts(Kind::Course, false),
            drafts: texts(Kind::Course, true),
            stories: texts(Kind::Story, false),
            briefs: texts(Kind::Brief, false),
            exams: texts(Kind::Exam, false).unwrap_or_default(),
            exam_drafts: texts(Kind::Exam, true).unwrap_or_default(),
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
            ..
        } = parse(text, self.lang)?
        else {
            return Err(strings.file_incomplete.to_owned());
        };
        let lists = [
            (Kind::Course, false, courses),
            (Kind::Course, true, drafts),
            (Kind::Story, false, stories),
            (Kind::Brief, false, briefs),
            (Kind::Exam, false, exams),
            (Kind::Exam, true, exam_drafts),
        ];
        if lists.iter().any(|(.., texts)| texts.len() > List::Courses.capacity()) {
            return Err(strings.file_large.to_owned());
        }
        let mut restored = Restored::default();
        for (kind, is_draft, texts) in lists {
            let label = match (kind, is_draft) {
                (Kind::Exam, true) => strings.exam_draft,
                (_, true) => strings.draft,
                (_, false) => kind.name(self.lang),
            };
            for (number, text) in (1..).zip(texts) {
                match self.add_if_new(kind, &text, is_draft) {
                    Ok(true) => restored.added += 1,
                    Ok(false) => restored.known += 1,
                    Err(why) => {
                        restored.errors.push(fill(strings.item_not_restored, &[label, &u32::to_string(&number), &why]))
                    }
                }
            }
        }
        Ok(restored)
    }

    fn add_if_new(self, kind: Kind, text: &str, is_draft: bool) -> Result<bool, String> {
        let clean = Document::read(kind, text.trim(), self.lang)?.write();
        // A draft cannot stand in for a final course, since the next edit would change it.
        if self.items(kind).iter().any(|item| (item.text == clean || item.text == text) && (is_draft || !item.is_draft))
        {
            return Ok(false);
        }
        self.add(kind, &clean, is_draft).map(|()| true)
    }
}
