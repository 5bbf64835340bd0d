//! The page's own address.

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

/// The teacher's words that the address itself has for this brief.
fn given(level: Level) -> Wording {
    let query = query();
    let is_here = level.brief().is_some() && Asked::read(&query).is_ok_and(|asked| asked.level == Some(level));
    wording(&query).ok().filter(|_| is_here).unwrap_or_default()
}

/// Those, or else the ones of the course.
pub fn wording_of(level: Level) -> Wording {
    let of_course = || {
        let task = level.task()?;
        Some(Syllabus::read(&enrolment::course()?).ok()?.briefs.into_iter().find(|it| it.task == task)?.wording)
    };
    Some(given(level)).filter(|it| *it != Wording::default()).or_else(of_course).unwrap_or_default()
}

/// It keeps the language that the present address asks for, and within a brief the teacher's words.
pub fn hash_of(address: Address) -> String {
    let mut hash = address.hash(enrolment::course().as_deref());
    if let Some(lang) = only_lang(&own_part(&query())) {
        hash.insert_str(hash.find("&course=").unwrap_or(hash.len()), &format!("&lang={}", lang.tag()));
    }
    with_wording(&hash, &given(address.level))
}

/// Changes the address without a new entry in the history, and without an event.
pub fn replace_address(address: Address) {
    let history = web_sys::window().and_then(|window| window.history().ok());
    // A browser that limits such calls leaves the address a change behind.
    let _ = history.map(|it| it.replace_state_with_url(&JsValue::NULL, "", Some(&hash_of(address))));
}
