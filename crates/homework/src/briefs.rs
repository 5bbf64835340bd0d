//! The briefs that a course sets in *Design a system*. A brief lists requirements that a student's design must meet. It
//! is a task whose id encodes those requirements, and a teacher may add a title and a story.
//!
//! In a course's address, briefs are written `b=TASK:TITLE:STORY;…`, with the title and the story percent-encoded.

use crate::query::{decoded, encoded, pack, unpack};
use crate::syntax::is_name;

/// The id of the lesson that briefs belong to.
pub const LESSON: &str = "design";
pub const TITLE_CHARS_MAX: usize = 60;
pub const STORY_CHARS_MAX: usize = 300;

pub fn is_brief(task: &str) -> bool {
    task.starts_with("brief-") && is_name(task)
}

/// What a teacher says with a brief. Either may be empty.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Wording {
    pub title: String,
    pub story: String,
}

impl Wording {
    /// `None` if either is damaged or too long.
    pub fn decoded(title: &str, story: &str) -> Option<Self> {
        Self::of(&[decoded(title)?, decoded(story)?])
    }

    /// `None` unless these are a title and a story within their limits.
    pub(crate) fn of(texts: &[String]) -> Option<Self> {
        let [title, story] = texts else { return None };
        let fits = title.chars().count() <= TITLE_CHARS_MAX && story.chars().count() <= STORY_CHARS_MAX;
        fits.then(|| Self { title: title.clone(), story: story.clone() })
    }

    /// The title and the story, compressed for a link.
    pub fn packed(&self) -> String {
        pack(&[&self.title, &self.story])
    }

    pub fn unpack(packed: &str) -> Option<Self> {
        Self::of(&unpack(packed)?)
    }
}

/// A brief that a course assigns.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SetBrief {
    pub task: String,
    pub wording: Wording,
}

/// The value of `b=`. A `:` or `;` within a title or story is encoded twice, so that it differs from the list's
/// separators even after an app has percent-encoded those.
pub(crate) fn write(briefs: &[SetBrief]) -> String {
    let escape = |text: &str| encoded(&text.replace('%', "%25").replace(':', "%3A").replace(';', "%3B"));
    let one = |it: &SetBrief| format!("{}:{}:{}", it.task, escape(&it.wording.title), escape(&it.wording.story));
    Vec::from_iter(briefs.iter().map(one)).join(";")
}

/// Parses the value of `b=`. `None` if it is damaged or repeats a task.
pub(crate) fn read(list: &str) -> Option<Vec<SetBrief>> {
    let mut all: Vec<SetBrief> = Vec::new();
    for one in decoded(list)?.split(';') {
        let mut parts = one.splitn(3, ':');
        let task = parts.next().filter(|task| is_brief(task) && all.iter().all(|it| it.task != *task))?;
        let wording = Wording::decoded(parts.next().unwrap_or_default(), parts.next().unwrap_or_default())?;
        all.push(SetBrief { task: task.to_owned(), wording });
    }
    Some(all)
}
