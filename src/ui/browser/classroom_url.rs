//! Links that are meant for other machines, on a page that was opened at a loopback address.
//!
//! `netsplit serve` names its address in the room's network as `data-room` of each page. The first load uses none of this.

use crate::homework::query::PORTABLE_CHARS_MAX;
use crate::i18n::fill;
use crate::strings::Strings;
use crate::ui::model::loopback;
use yew::prelude::*;

/// The address as others can open it: the room's in place of a loopback address, if the server named one.
pub fn for_others(address: &str) -> String {
    let in_room = || {
        let page = web_sys::window()?.document()?.document_element()?;
        Some(page.get_attribute("data-room")? + loopback::path(address)?)
    };
    in_room().unwrap_or_else(|| address.to_owned())
}

/// Whether no other machine can open the address, even as [`for_others`] gives it.
pub fn is_out_of_reach(address: &str) -> bool {
    loopback::path(&for_others(address)).is_some()
}

/// Says what may keep others from opening an address.
pub fn note(strings: &Strings, address: &str) -> Html {
    let length = for_others(address).len();
    html! {
        <>
            { reach(strings, address) }
            if length > PORTABLE_CHARS_MAX {
                <p class="notice" data-role="long-link">{ fill(strings.more().link_long, &[&length.to_string()]) }</p>
            }
        </>
    }
}

/// Says who can open a loopback address as [`for_others`] gives it.
fn reach(strings: &Strings, address: &str) -> Html {
    let more = strings.more();
    let (class, words) = match loopback::path(address) {
        None => return Html::default(),
        Some(_) if is_out_of_reach(address) => ("notice", more.link_only_here),
        Some(_) => ("quiet", more.link_in_room),
    };
    html! { <p {class} data-role="reach">{ words }</p> }
}
