//! The page's one region for announcements to screen readers. It is given plain text, because a screen reader speaks
//! the parts of nested markup in any order.

use super::focus::find;
use crate::i18n::Lang;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// How long an announcement stays in the document, where a reader would otherwise come upon it again.
const KEPT_MS: u32 = 20_000;

/// The region. It must outlive every page, since a new region is not spoken.
pub fn region() -> Html {
    html! { <div id="announcer" class="unseen" aria-live="polite" /> }
}

/// Removes the announcements, unless they are known to be in this language.
pub fn set_lang(lang: Lang) {
    let Some(region) = find("#announcer") else { return };
    if region.get_attribute("lang").as_deref() != Some(lang.tag()) {
        region.set_text_content(None);
    }
    // The name is valid, so this cannot fail.
    let _ = region.set_attribute("lang", lang.tag());
}

pub fn announce(text: &str) {
    let add = || {
        let region = find("#announcer").filter(|_| !text.is_empty())?;
        let line = region.owner_document()?.create_element("p").ok()?;
        line.set_text_content(Some(text));
        region.append_child(&line).ok()?;
        Some(Timeout::new(KEPT_MS, move || line.remove()).forget())
    };
    // Before the app is in the document, there is nothing to announce.
    let _ = add();
}
