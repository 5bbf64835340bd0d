//! A long list shows its first items, and folds the rest.

use crate::i18n::fill;
use yew::prelude::*;

const SHOWN: usize = 6;

/// How many of a list's items are shown. A single further item takes no more room than the fold would.
pub fn shown_count(count: usize) -> usize {
    if count > SHOWN + 1 { SHOWN } else { count }
}

/// The fold around `count` items, if there are any. `{0}` in its label is their number.
pub fn fold(label: &str, count: usize, is_open: bool, items: Html) -> Html {
    html! {
        if count > 0 {
            <details class="long-list" data-role="rest-of-list" open={is_open}>
                <summary>{ fill(label, &[&count.to_string()]) }</summary>
                { items }
            </details>
        }
    }
}
