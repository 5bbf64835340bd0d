//! Reads and writes the URL of *Design a system*, which holds the level and the design.

use crate::homework::briefs::Wording;
use crate::homework::syllabus::Syllabus;
use crate::lessons::design::scorecard::{Address, Level};
use crate::ui::browser::{enrolment, site_url};
use crate::ui::model::design::asked::{Asked, own_part, with_wording, wording};
use crate::ui::model::route::only_lang;
use wasm_bindgen::JsValue;

/// What follows the `?`.
pub fn query() -> String {
    site_url::asked().split_once('?').map_or("", |(_, query)| query).to_owned()
}

/// The title and story that the URL gives this level, if it is a brief (a client's order for a design).
fn wording_in_url(level: Level) -> Wording {
    let query = query();
    let names_level = level.brief().is_some() && Asked::read(&query).is_ok_and(|asked| asked.level == Some(level));
    wording(&query).ok().filter(|_| names_level).unwrap_or_default()
}

/// A teacher's title and story for this level: from the URL, or else from the course.
pub fn wording_of(level: Level) -> Wording {
    let of_course = || {
        let task = level.task()?;
        Some(Syllabus::read(&enrolment::course()?).ok()?.briefs.into_iter().find(|it| it.task == task)?.wording)
    };
    Some(wording_in_url(level)).filter(|it| *it != Wording::default()).or_else(of_course).unwrap_or_default()
}

/// The URL fragment for `address`. It keeps the current course and language, and the wording of the same brief.
pub fn hash_of(address: Address) -> String {
    let mut hash = address.hash(enrolment::course().as_deref());
    if let Some(lang) = only_lang(&own_part(&query())) {
        hash.insert_str(hash.find("&course=").unwrap_or(hash.len()), &format!("&lang={}", lang.tag()));
    }
    with_wording(&hash, &wording_in_url(address.level))
}

/// Changes the address without a new entry in the history, and without an event.
pub fn replace_address(address: Address) {
    let history = web_sys::window().and_then(|window| window.history().ok());
    // If the browser throttles this call, the URL stays out of date until the next change.
    let _ = history.map(|it| it.replace_state_with_url(&JsValue::NULL, "", Some(&hash_of(address))));
}
