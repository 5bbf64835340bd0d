//! An edit of a course that was handed out. Students may have passed that version, and by default their passes still count.

use super::document::read_course;
use super::links::SavedLinks;
use super::versions::newer_version;
use crate::homework::earlier::Earlier;
use crate::homework::syllabus::Syllabus;
use crate::lessons::Entry;
use crate::ui::model::documents::{Documents, List};

/// The course in the editor, beside its version that students have.
pub struct Revision<'a> {
    edited: &'a Syllabus,
    sent: Syllabus,
}

impl<'a> Revision<'a> {
    /// `None` for a course that was never handed out. If the sent version is gone from the list, what the edit itself
    /// remembers of it stands in.
    pub fn of(edited: &'a Syllabus, documents: &Documents) -> Option<Self> {
        let sent = SavedLinks::courses(documents).sent_version(&edited.query()).and_then(|it| read_course(&it).ok());
        let sent = sent.or_else(|| (edited.earlier != Earlier::default()).then(|| edited.clone()))?;
        Some(Self { edited, sent })
    }

    pub fn accepts_earlier(&self) -> bool {
        self.edited.clone().accepting(&self.sent) == *self.edited
    }

    /// Whether the edit would void passes, so that the teacher has a choice.
    pub fn affects_passes(&self) -> bool {
        let earlier = self.edited.clone().accepting(&self.sent).earlier;
        !earlier.quizzes.is_empty() || earlier.has_shared_seeds()
    }

    /// How many tasks of the sent version earn no point in the edit. A replaced quiz is the teacher's choice instead.
    pub fn dropped_tasks(&self, find: fn(&str) -> Option<&'static Entry>) -> usize {
        let rules = self.edited.clone().accepting(&self.sent).rules(find, &[]);
        let is_dropped = |task: &&String| !rules.tasks.contains(task) && !rules.earlier_tasks.contains_key(*task);
        self.sent.rules(find, &[]).tasks.iter().filter(is_dropped).count()
    }

    /// The query of the version that has replaced the sent one.
    pub fn successor(&self, documents: &Documents) -> Option<String> {
        let sent = SavedLinks::courses(documents).sent_version(&self.edited.query())?;
        documents.get(&List::Courses.id(newer_version(documents, documents.find(List::Courses, &sent)?)?))
    }

    /// The course after the teacher's choice.
    pub fn with_choice(&self, accepts_earlier: bool) -> Syllabus {
        self.chosen(self.edited.clone(), accepts_earlier)
    }

    /// The course after a further change. Own seeds that are turned on again are those that students already have.
    pub fn after(&self, mut changed: Syllabus) -> Syllabus {
        let sent_key = self.sent.key.clone().or(self.sent.earlier.key.clone().flatten());
        changed.key = changed.key.map(|new| self.edited.key.clone().or(sent_key).unwrap_or(new));
        self.chosen(changed, self.accepts_earlier())
    }

    fn chosen(&self, course: Syllabus, accepts_earlier: bool) -> Syllabus {
        let mut course = course.accepting(&self.sent);
        if !accepts_earlier {
            course.earlier.quizzes.clear();
            course.earlier.key.take_if(|key| key.is_none());
        }
        course
    }
}
