//! Fields of the course editor whose change may be refused, as when the course's link has no room for it.

use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, Text};
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub static TOO_LONG: Text = Text::new(
    "The course’s link would be too long: it has at most 8,000 characters. Shorten your own texts, or make a second course.",
    "课程的链接会超过 8,000 个字符的上限。请缩短你自己写的文字，或另建一门课程。",
);

/// Whether the course no longer fits into a link. Even ticking a lesson can cause that, if the teacher's texts are
/// long.
pub fn is_too_long(syllabus: &Syllabus) -> bool {
    !syllabus.is_empty() && Syllabus::read(&syllabus.query()).is_err()
}

/// Makes the change, or says at the field why not. Returns whether it was made.
fn apply(input: &HtmlInputElement, changed: Result<Syllabus, Text>, set: &Callback<Syllabus>, lang: Lang) -> bool {
    input.set_custom_validity(changed.as_ref().err().map_or("", |why| why.get(lang)));
    input.report_validity();
    changed.map(|changed| set.emit(changed)).is_ok()
}

/// The handler of a box to tick.
pub fn tick(changed: Result<Syllabus, Text>, set: &Callback<Syllabus>, lang: Lang) -> Callback<Event> {
    let set = set.clone();
    Callback::from(move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        if !apply(&input, changed.clone(), &set, lang) {
            input.set_checked(false);
        }
    })
}

/// The handler of a field into which a link is pasted.
pub fn link_field(
    syllabus: &Syllabus,
    set: &Callback<Syllabus>,
    lang: Lang,
    add: impl Fn(&Syllabus, &str) -> Result<Syllabus, Text> + 'static,
) -> Callback<InputEvent> {
    let (syllabus, set) = (syllabus.clone(), set.clone());
    Callback::from(move |event: InputEvent| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let link = input.value();
        let changed = if link.is_empty() { Ok(syllabus.clone()) } else { add(&syllabus, &link) };
        if apply(&input, changed, &set, lang) {
            input.set_value("");
        }
    })
}
