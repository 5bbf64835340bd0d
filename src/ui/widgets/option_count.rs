//! The sign that a list of options goes on below the edge of its scrolling box.

use crate::i18n::{Lang, say};
use yew::prelude::*;

/// Place it directly after the options. It stays at the lower edge until the last option scrolls over it: see
/// `base.css`.
pub fn option_count(count: usize, lang: Lang) -> Html {
    let text = if count == 1 {
        say!(lang, "1 option ↓", "1 个选项 ↓")
    } else {
        say!(lang, "{count} options ↓", "{count} 个选项 ↓")
    };
    html! { <div class="option-count" data-text={text} aria-hidden="true"></div> }
}
