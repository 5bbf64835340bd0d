//! *My story*: a presentation that a teacher makes. Each slide is a *moment*: a run at one point in time, with a title,
//! a few sentences and perhaps a question.

mod file;
pub mod library;
pub mod pointers;
mod position;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

#[cfg(target_arch = "wasm32")]
pub use file::check_size;
pub use position::{Phase, Position};

use super::documents::Slot;
use super::route::{MY_STORY, asked};
use super::sharer_note::plain_line;
use super::thing::Thing;
use crate::i18n::{Lang, fill};
use crate::session::{LINK_CHARS_MAX, LinkError, Session, lesson_of};
use crate::strings::StoryStrings;
use kit::session::{seal_link, unseal_link};

pub const MOMENTS_MAX: usize = 30;
/// The limits of a moment's words, in characters. All of them fit under a projected stage.
pub const TITLE_CHARS_MAX: usize = 80;
pub const TEXT_CHARS_MAX: usize = 450;
pub const QUESTION_CHARS_MAX: usize = 200;
pub const LINES_MAX: usize = 4;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Story {
    pub title: String,
    pub moments: Vec<Moment>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Moment {
    pub title: String,
    /// A sentence or two on each line.
    pub text: String,
    pub question: String,
    pub answer: String,
    pub reason: String,
    /// Whether the stage has the numbers and arrows of the card at this moment. The lines are then numbered too.
    pub has_numbers: bool,
    /// What each line points at. Pointers take the place of a card's numbers.
    pub pointers: [Option<Thing>; LINES_MAX],
    /// The link of the run at this moment.
    pub run: String,
}

/// The key of a story's slot in an address. With it, each tab keeps to its own story.
pub const SLOT: &str = "slot";

/// The address of the editor, at this story.
pub fn editor_address(slot: Option<Slot>) -> String {
    slot.map_or_else(|| MY_STORY.to_owned(), |slot| format!("{MY_STORY}?{SLOT}={slot}"))
}

/// The address that presents one of the browser's stories from a moment on. 0 is the title slide.
pub fn presenting_address(slot: Slot, moment: usize) -> String {
    format!("{MY_STORY}?at={moment}&{SLOT}={slot}")
}

/// Checks the length of a field's text. The error calls the field `name`.
fn within(text: &str, name: &str, chars_max: usize, lang: Lang) -> Result<(), String> {
    let count = text.chars().count();
    match count <= chars_max {
        true => Ok(()),
        false => Err(fill(StoryStrings::of(lang).too_long, &[name, &count.to_string(), &chars_max.to_string()])),
    }
}

impl Moment {
    /// The id of the run's lesson. `None` if the link is damaged, or this release lacks the lesson.
    pub fn lesson(&self) -> Option<&'static str> {
        Some(crate::lessons::abouts()[crate::lessons::position(&lesson_of(&self.run).ok()?)?].id)
    }

    /// Removes invisible characters and empty lines, and validates the fields.
    pub fn checked(mut self, lang: Lang) -> Result<Self, String> {
        let strings = StoryStrings::of(lang);
        for line in [&mut self.title, &mut self.question, &mut self.answer, &mut self.reason] {
            *line = plain_line(line);
        }
        self.text = Vec::from_iter(self.text.lines().map(plain_line).filter(|it| !it.is_empty())).join("\n");
        self.check_lengths(lang)?;
        self.pointers[self.text.lines().count()..].fill(None);
        match (self.question.is_empty(), self.answer.is_empty()) {
            _ if self.title.is_empty() => Err(strings.no_title.to_owned()),
            _ if self.has_numbers && self.has_pointers() => Err(strings.numbers_and_pointers.to_owned()),
            (false, true) => Err(strings.no_answer.to_owned()),
            (true, _) if self.answer.len() + self.reason.len() > 0 => Err(strings.no_question.to_owned()),
            _ => Ok(self),
        }
    }

    fn check_lengths(&self, lang: Lang) -> Result<(), String> {
        let strings = StoryStrings::of(lang);
        within(&self.title, strings.title, TITLE_CHARS_MAX, lang)?;
        within(&self.text, strings.text, TEXT_CHARS_MAX, lang)?;
        within(&self.question, strings.question, QUESTION_CHARS_MAX, lang)?;
        within(&self.answer, strings.answer, QUESTION_CHARS_MAX, lang)?;
        within(&self.reason, strings.reason, TEXT_CHARS_MAX, lang)?;
        match self.text.lines().count() <= LINES_MAX {
            true => Ok(()),
            false => Err(fill(strings.too_many_lines, &[&LINES_MAX.to_string()])),
        }
    }
}

impl Story {
    pub fn add(&mut self, moment: Moment, lang: Lang) -> Result<(), String> {
        if self.moments.len() >= MOMENTS_MAX {
            return Err(fill(StoryStrings::of(lang).too_many_moments, &[&MOMENTS_MAX.to_string()]));
        }
        self.moments.push(moment);
        Ok(())
    }

    /// Its title, or else that of its first moment.
    pub fn name(&self) -> &str {
        self.moments.first().filter(|_| self.title.is_empty()).map_or(&self.title, |first| &first.title)
    }

    /// The lessons of its moments, each once.
    pub fn lessons(&self) -> Vec<&'static str> {
        kit::distinct(self.moments.iter().filter_map(Moment::lesson))
    }

    /// Its file, packed as a run is for a link; `None` if that is too long.
    pub fn packed(&self) -> Option<String> {
        Some(seal_link(self.write().as_bytes())).filter(|packed| packed.len() <= LINK_CHARS_MAX)
    }

    pub fn unpack(packed: &str, lang: Lang) -> Result<Self, String> {
        let strings = StoryStrings::of(lang);
        match unseal_link(packed).map(String::from_utf8) {
            Ok(Ok(text)) => Self::read(&text, lang),
            Err(LinkError::OtherVersion(_)) => Err(strings.newer.to_owned()),
            _ => Err(strings.link_damaged.to_owned()),
        }
    }

    /// The address that presents it.
    pub fn hash(&self) -> Option<String> {
        Some(format!("{MY_STORY}?s={}", self.packed()?))
    }

    pub fn of_link(link: &str, lang: Lang) -> Result<Self, String> {
        let hash = link.trim().rsplit('#').next().unwrap_or_default();
        Self::unpack(asked(hash, "s").unwrap_or_default(), lang)
    }
}

/// Whether `later` continues `earlier`: the settings and the acts so far are the same, and more time has passed.
pub fn leads_to(earlier: &Session, later: &Session) -> bool {
    let (from, to) = (earlier.status(), later.status());
    let script = later.script();
    (earlier.about().id, earlier.params(), earlier.seed()) == (later.about().id, later.params(), later.seed())
        && from.step <= to.step
        && from.now < to.now
        && earlier.script().before(from.step) == script.before(from.step)
        && script.at_step(from.step).is_none_or(|act| act.at >= from.now)
}
