//! The course that the URL belongs to, and the student's identity in it.
//!
//! To discourage copying, a course can give each student their own seeds. They derive from the course's key (`own=` in
//! its query) and the student's ID.
//!
//! A course is stored entirely in a URL query. A SCORM package is a copy of the site with one course, which a learning
//! platform hosts.

use super::{site_url, storage};
use crate::homework::course::Part;
use crate::homework::query::value;
use crate::homework::seat::Seat;
use crate::ui::model::lecture::LECTURE;
use crate::ui::model::route::{LessonRoute, Page, Route, asked, asks_playground};

/// The query of the course that the address is in.
pub fn course() -> Option<String> {
    match Route::parse(&site_url::asked()) {
        Route::Lesson(route) | Route::Designer(route) => route.course,
        Route::Page(Page::Course | Page::Tasks, query) if !query.is_empty() => Some(query),
        _ => None,
    }
}

/// The current course's key. `None` unless the course has per-student seeds.
pub fn key() -> Option<String> {
    Some(value(&course()?, "own")?.to_owned())
}

/// The student ID that the reader entered for the current course.
pub fn id() -> Option<String> {
    id_for(&key()?)
}

/// The student ID that the reader entered for the course with this key.
pub fn id_for(key: &str) -> Option<String> {
    storage::get(&format!("id.{key}")).filter(|id| !id.trim().is_empty())
}

/// Keeps the reader's ID for this course.
pub fn set_id(id: &str) {
    if let Some(key) = key() {
        storage::set(&format!("id.{key}"), id.trim());
    }
}

/// The source of this student's seeds. `None` without a course key or an ID.
pub fn own() -> Option<Seat> {
    Some(Seat::of(&key()?, &id()?))
}

/// This student's replacement for a seed, or the seed itself if there are no per-student seeds.
pub fn seed(usual_seed: u64) -> u64 {
    own().map_or(usual_seed, |seat| seat.seed(usual_seed))
}

/// A suffix for storage keys, which keeps progress apart by course and student. Empty without per-student seeds.
pub fn scope() -> String {
    scope_of(key().as_deref())
}

/// The [`scope`] of the course with this key.
pub fn scope_of(key: Option<&str>) -> String {
    // The student's replacement for seed 0 serves as a fingerprint of their ID.
    let suffix = key.map(|key| format!(".{key}.{}", id_for(key).map_or(0, |id| Seat::of(key, &id).seed(0))));
    suffix.unwrap_or_default()
}

/// The hash to redirect to, if this route may not be shown as it is. A student who needs an ID goes to the course's
/// page first. A SCORM package holds one course: its lessons' URLs get that course added, and other URLs lead to its
/// page.
pub fn detour(route: &Route) -> Option<String> {
    let package_query = site_url::packed_course();
    let to_course = |query: &str| Some(format!("#/course?{query}"));
    match (route, &package_query) {
        (Route::Page(Page::Course, query), _) if package_query.as_ref().is_none_or(|it| it == query) => None,
        // Whoever presents the stories is no student.
        (Route::Lesson(_), None) if asked(&site_url::asked(), LECTURE).is_some() => None,
        _ if key().is_some() && id().is_none() => to_course(&course()?),
        // Outside a package, every other route is allowed.
        (_, None) => None,
        // A teacher's story in the packaged course.
        (Route::MyStory, Some(query)) if site_url::asked().ends_with(query) => None,
        (Route::Designer(lesson), Some(query)) if lesson.course.is_none() && Part::of(query, &lesson.id).is_some() => {
            let hash = site_url::asked();
            let separator = if hash.contains('?') { '&' } else { '?' };
            Some(format!("{hash}{separator}course={query}"))
        }
        (Route::Lesson(lesson) | Route::Designer(lesson), Some(query)) if Part::of(query, &lesson.id).is_some() => {
            redirect_into_course(lesson, query)
        }
        (Route::Page(Page::Tasks, query), Some(packaged)) if query == packaged => None,
        (_, Some(query)) => to_course(query),
    }
}

/// The current lesson's hash with the course `query` added, or `None` if it has that course already.
///
/// A `LessonRoute` does not represent the playground, so that is read from the current hash.
fn redirect_into_course(lesson: &LessonRoute, query: &str) -> Option<String> {
    let mut in_course = lesson.clone();
    let query_start = if asks_playground(&site_url::asked()) { "?play=1&" } else { "?" };
    let previous_course = in_course.course.replace(query.to_owned());
    (previous_course.as_deref() != Some(query)).then(|| in_course.hash().replacen('?', query_start, 1))
}
