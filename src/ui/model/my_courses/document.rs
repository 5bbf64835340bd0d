//! A course, a story, a brief or an exam, and the text as which it is stored.

use crate::exams::{self, Exam};
use crate::homework::briefs::{self, SetBrief};
use crate::homework::course::{self, Trouble};
use crate::homework::syllabus::Syllabus;
use crate::i18n::Lang;
use crate::lessons::design::scorecard::Level;
use crate::strings::{CourseStrings, StoryStrings};
use crate::ui::model::design::asked::{Asked, brief_query, wording};
use crate::ui::model::documents::List;
use crate::ui::model::my_story::{self, Story};
use crate::ui::model::sharer_note::plain_line;

#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Kind {
    Course,
    Story,
    Brief,
    Exam,
}

impl Kind {
    pub const ALL: [Self; 4] = [Self::Course, Self::Exam, Self::Story, Self::Brief];

    pub const fn list(self) -> List {
        match self {
            Self::Course => List::Courses,
            Self::Story => List::Stories,
            Self::Brief => List::Briefs,
            Self::Exam => List::Exams,
        }
    }

    pub fn name(self, lang: Lang) -> &'static str {
        let strings = CourseStrings::of(lang);
        match self {
            Self::Course => strings.course,
            Self::Story => strings.story,
            Self::Brief => strings.brief,
            Self::Exam => strings.exam,
        }
    }

    pub fn plural(self, lang: Lang) -> &'static str {
        let strings = CourseStrings::of(lang);
        match self {
            Self::Course => strings.courses,
            Self::Story => strings.stories,
            Self::Brief => strings.briefs,
            Self::Exam => strings.exams,
        }
    }

    pub fn title_chars_max(self) -> usize {
        match self {
            Self::Course => course::TITLE_CHARS_MAX,
            Self::Story => my_story::TITLE_CHARS_MAX,
            Self::Brief => briefs::TITLE_CHARS_MAX,
            Self::Exam => exams::TITLE_CHARS_MAX,
        }
    }
}

pub enum Document {
    Course(Syllabus),
    Story(Story),
    Brief(Level, SetBrief),
    Exam(Exam),
}

/// Like [`Syllabus::read`], but it also reads what the editor writes while no lesson is ticked.
pub fn read_course(query: &str) -> Result<Syllabus, Trouble> {
    if !query.split('&').any(|pair| pair == "l=") {
        return Syllabus::read(query);
    }
    let mut syllabus = Syllabus::read(&format!("l=none&{query}"))?;
    syllabus.course.lessons.clear();
    Ok(syllabus)
}

fn read_brief(query: &str) -> Option<Document> {
    let level = Asked::read(query).ok()?.level.filter(|level| level.brief().is_some())?;
    Some(Document::Brief(level, SetBrief { task: level.task()?, wording: wording(query).ok()? }))
}

impl Document {
    pub fn read(kind: Kind, text: &str, lang: Lang) -> Result<Self, String> {
        let damaged = || CourseStrings::of(lang).link_damaged.to_owned();
        match kind {
            Kind::Course => read_course(text).map(Self::Course).map_err(|trouble| match trouble {
                Trouble::Damaged => damaged(),
                Trouble::Newer => StoryStrings::of(lang).newer.to_owned(),
            }),
            Kind::Story => Story::read(text, lang).map(Self::Story),
            Kind::Brief => read_brief(text).ok_or_else(damaged),
            Kind::Exam => Exam::read(text, lang).map(Self::Exam),
        }
    }

    pub fn write(&self) -> String {
        match self {
            Self::Course(syllabus) => syllabus.query(),
            Self::Story(story) => story.write(),
            Self::Brief(level, brief) => brief_query(*level, &brief.wording),
            Self::Exam(exam) => exam.query(),
        }
    }

    /// It may be empty.
    pub fn title(&self) -> &str {
        match self {
            Self::Course(syllabus) => &syllabus.course.title,
            Self::Story(story) => story.name(),
            Self::Brief(_, brief) => &brief.wording.title,
            Self::Exam(exam) => &exam.title,
        }
    }

    pub fn set_title(&mut self, typed: &str) {
        let title = match self {
            Self::Course(syllabus) => &mut syllabus.course.title,
            Self::Story(story) => &mut story.title,
            Self::Brief(_, brief) => &mut brief.wording.title,
            Self::Exam(exam) => &mut exam.title,
        };
        *title = plain_line(typed);
    }
}
