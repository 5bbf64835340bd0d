//! The briefs that a course sets in *Design a system*. Each is a task whose id has all its terms.
//!
//! In a course's address they are `b=TASK:TITLE:STORY;…`, with the teacher's words percent-encoded.

use crate::query::{decoded, encoded, pack, unpack};
use crate::syntax::is_name;

/// The lesson that they belong to.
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

    pub fn packed(&self) -> String {
        pack(&[&self.title, &self.story])
    }

    pub fn unpack(packed: &str) -> Option<Self> {
        Self::of(&unpack(packed)?)
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SetBrief {
    pub task: String,
    pub wording: Wording,
}

/// The words are encoded twice, so that their colons stay apart from those of the list even if an app has encoded these.
pub(crate) fn write(briefs: &[SetBrief]) -> String {
    let word = |text: &str| encoded(&text.replace('%', "%25").replace(':', "%3A").replace(';', "%3B"));
    let one = |it: &SetBrief| format!("{}:{}:{}", it.task, word(&it.wording.title), word(&it.wording.story));
    Vec::from_iter(briefs.iter().map(one)).join(";")
}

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
