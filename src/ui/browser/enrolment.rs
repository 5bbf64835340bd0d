//! The course that the page is in, and the reader's own seeds if it gives each student some.

use super::{site_url, storage};
use crate::homework::course::Part;
use crate::homework::query::value;
use crate::homework::seat::Seat;
use crate::ui::model::route::{Page, Route, asks_designer, asks_playground};

/// The query of the course that the address is in.
pub fn course() -> Option<String> {
    match Route::parse(&site_url::asked()) {
        Route::Lesson(route) => route.course,
        Route::Page(Page::Course | Page::Tasks, query) if !query.is_empty() => Some(query),
        _ => None,
    }
}

/// The key of that course, if it gives each student their own seeds.
pub fn key() -> Option<String> {
    Some(value(&course()?, "own")?.to_owned())
}

/// The ID that the reader gave in such a course.
pub fn id() -> Option<String> {
    storage::get(&format!("id.{}", key()?)).filter(|id| !id.trim().is_empty())
}

/// Keeps the reader's ID for this course.
pub fn set_id(id: &str) {
    if let Some(key) = key() {
        storage::set(&format!("id.{key}"), id.trim());
    }
}

/// The reader's seeds in such a course.
pub fn own() -> Option<Seat> {
    Some(Seat::of(&key()?, &id()?))
}

/// This seed, or in such a course the reader's own that stands for it.
pub fn seed(like: u64) -> u64 {
    own().map_or(like, |seat| seat.seed(like))
}

/// What tells the reader's progress in such a course from all other: a run from before it does not count there.
pub fn scope() -> String {
    let both = key().map(|key| format!(".{key}.{}", seed(0)));
    both.unwrap_or_default()
}

/// Where the page must go instead of this route: a student gives an ID first, and a package has only its course.
pub fn detour(route: &Route) -> Option<String> {
    let packed = site_url::packed_course();
    let to_course = |query: &str| Some(format!("#/course?{query}"));
    match (route, &packed) {
        (Route::Page(Page::Course, query), _) if packed.as_ref().is_none_or(|it| it == query) => None,
        _ if key().is_some() && id().is_none() => to_course(&course()?),
        (_, None) => None,
        // The address of one of its own stories.
        (Route::NotFound, Some(query)) if site_url::asked().ends_with(query) => None,
        (Route::Lesson(lesson), Some(query)) if Part::of(query, &lesson.id).is_some() => {
            let mut inside = lesson.clone();
            let hash = site_url::asked();
            if asks_designer(&hash) && lesson.course.is_none() {
                return Some(format!("{hash}{}course={query}", if hash.contains('?') { '&' } else { '?' }));
            }
            let mark = if asks_playground(&hash) { "?play=1&" } else { "?" };
            (inside.course.replace(query.clone()) != packed).then(|| inside.hash().replacen('?', mark, 1))
        }
        (Route::Page(Page::Tasks, query), Some(own)) if query == own => None,
        (_, Some(query)) => to_course(query),
    }
}
