//! A list of buttons under a heading. It is one stop of the Tab key, and turns pages if it is longer than its room.

use super::icons::{Sign, icon};
use super::roving::use_roving;
use crate::i18n::fill;
use crate::strings::TrayStrings;
use crate::ui::browser::settings::use_prefs;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The value of its `data-list` attribute.
    pub id: &'static str,
    pub title: &'static str,
    pub children: Html,
}

/// The page that is shown, counted from 1, and the number of pages.
fn position(list: &Element) -> (i32, i32) {
    const ROUNDING_PX: i32 = 4;
    let page_height = list.client_height().max(1);
    // Divides and rounds up, but an overflow within the browser's rounding error makes no further page.
    let pages = |height: i32| (height - ROUNDING_PX + page_height - 1) / page_height;
    (pages(list.scroll_top() + page_height), pages(list.scroll_height()))
}

#[component]
pub fn Paged(props: &Props) -> Html {
    let strings = TrayStrings::of(use_prefs().lang());
    let (list, on_key) = use_roving();
    let shown = use_state_eq(|| (1, 1));
    let (page, pages) = *shown;
    let measure = {
        let list = list.clone();
        Callback::from(move |()| shown.set(list.cast::<Element>().map_or((1, 1), |list| position(&list))))
    };
    let on_scroll = measure.reform(|_| ());
    use_effect(move || measure.emit(()));
    let turn = {
        let list = list.clone();
        move |_| list.cast::<Element>().map_or((), |list| list.set_scroll_top(page % pages * list.client_height()))
    };
    html! {
        <div class="paged" data-list={props.id} tabindex="-1">
            <h2>{ props.title }</h2>
            <div ref={list} class="paged__list" role="toolbar" aria-label={props.title} onkeydown={on_key} onscroll={on_scroll}>
                { props.children.clone() }
            </div>
            if pages > 1 {
                <button type="button" class="btn btn--quiet paged__turn" tabindex="-1" onclick={turn}
                    aria-label={fill(strings.next_page, &[&page.to_string(), &pages.to_string()])}>
                    { format!("{page}/{pages}") }{ icon(Sign::Unfold) }
                </button>
            }
        </div>
    }
}
