//! The views of the page for teachers, and their addresses.

#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum View {
    Lecture,
    Courses,
    /// Its query is the edited course.
    Editor,
    Quizzes,
    /// Its query is the edited exam.
    Exam,
    /// Its query is the graded course, if one is chosen.
    Grade,
}

impl View {
    /// Those that the navigation lists.
    pub const LISTED: [Self; 4] = [Self::Lecture, Self::Courses, Self::Quizzes, Self::Grade];

    const fn path(self) -> &'static str {
        match self {
            Self::Lecture | Self::Editor => "teach",
            Self::Courses => "teach/courses",
            Self::Quizzes => "teach/quizzes",
            Self::Exam => "teach/exam",
            Self::Grade => "teach/grade",
        }
    }

    /// The view at an address, and its query.
    pub fn at(hash: &str) -> Option<(Self, &str)> {
        let (path, query) = hash.split_once('?').unwrap_or((hash, ""));
        let view =
            Self::LISTED.into_iter().chain([Self::Exam]).find(|view| view.path() == path.trim_matches(['#', '/']))?;
        Some((if view == Self::Lecture && names_course(query) { Self::Editor } else { view }, query))
    }

    pub fn address(self, query: &str) -> String {
        let mark = if query.is_empty() { "" } else { "?" };
        format!("#/{}{mark}{query}", self.path())
    }
}

/// Begins the editor's query if the site itself proposes the course. Any other course may be one that students have.
pub const NEW_MARK: &str = "new=1&";

/// The address at which a teacher begins a course from the proposal in `query`.
pub fn new_course_address(query: &str) -> String {
    View::Editor.address(&[NEW_MARK, query].concat())
}

/// Whether a query is meant as a course, or as an exam. It may still be damaged.
pub fn names_course(query: &str) -> bool {
    query.split('&').any(|pair| !pair.is_empty() && !pair.starts_with("lang="))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::model::route::{Page, Route};

    #[test]
    fn each_view_has_an_address_on_the_page_for_teachers() {
        let with_course = [View::Editor, View::Grade].map(|view| (view, "l=raft&v=1"));
        for (view, query) in View::LISTED.map(|view| (view, "")).into_iter().chain(with_course) {
            let address = view.address(query);
            assert_eq!(View::at(&address), Some((view, query)));
            assert!(matches!(Route::parse(&address), Route::Page(Page::Teach, _)), "{address}");
        }
        assert_eq!(View::at("#/teach/grades"), None);
        assert_eq!(View::at(crate::exams::ADDRESS), Some((View::Exam, "")));
    }

    #[test]
    fn a_released_address_opens_the_editor_if_it_has_a_course() {
        let view = |hash| View::at(hash).unwrap().0;
        assert_eq!(["#/teach", "#teach/", "#/teach?", "#/teach?lang=en"].map(view), [View::Lecture; 4]);
        assert_eq!(["#/teach?l=raft&v=1", "#/teach/?l=&title=A&v=1", "#/teach?l=ra"].map(view), [View::Editor; 3]);
    }
}
