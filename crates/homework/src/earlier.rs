//! What an edited course remembers of its versions that were handed out, so that their passes still count.
//!
//! In the course's address, `was=` lists their quizzes in the form of `quiz=`. `was-own=` is their key if that was another,
//! and `-` if they had none.

use crate::course::NONE;
use crate::query::{decoded, value};
use crate::quiz::Quiz;
use crate::syntax::is_name;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Earlier {
    /// A pass of one of these counts for the quiz that its lesson has now.
    pub quizzes: Vec<Quiz>,
    /// The earlier value of `Syllabus::key`, if it was another.
    pub key: Option<Option<String>>,
}

impl Earlier {
    pub fn is_in(query: &str) -> bool {
        value(query, "was").or(value(query, "was-own")).is_some()
    }

    /// Whether an earlier version had no own seeds, so that any seed counts.
    pub fn has_shared_seeds(&self) -> bool {
        self.key == Some(None)
    }

    /// `None` if it is damaged.
    pub(crate) fn read(query: &str) -> Option<Self> {
        let quizzes = match value(query, "was") {
            Some(list) => decoded(list)?.split(';').map(Quiz::read).collect::<Option<_>>()?,
            None => Vec::new(),
        };
        let key = value(query, "was-own").map(|key| (key != NONE).then(|| key.to_owned()));
        key.iter().flatten().all(|key| is_name(key)).then_some(Self { quizzes, key })
    }

    /// Its part of the address, with a `&` after each value.
    pub(crate) fn write(&self) -> String {
        let quizzes = Vec::from_iter(self.quizzes.iter().map(Quiz::write)).join(";");
        let quizzes = (!quizzes.is_empty()).then(|| format!("was={quizzes}&"));
        let key = self.key.as_ref().map(|key| format!("was-own={}&", key.as_deref().unwrap_or(NONE)));
        quizzes.into_iter().chain(key).collect()
    }
}
