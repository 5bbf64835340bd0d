//! Wraps a link, and reports when the user may have passed it on. Editors then save their draft as final.

use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub class: &'static str,
    /// The link may have left the page: it was copied, dragged, opened in any tab, or its context menu was opened.
    pub on_taken: Callback<()>,
    pub children: Html,
}

#[component]
pub fn HandOut(Props { class, on_taken, children }: &Props) -> Html {
    let taken = on_taken.clone();
    // On iOS a long press is no `contextmenu`, but cancels the touch. `pointerdown` is too early: what the callback adds to the
    // page would move the link away before the click.
    let onpointercancel = move |event: PointerEvent| {
        if event.target_dyn_into::<Element>().is_some_and(|target| target.tag_name() == "A") {
            taken.emit(());
        }
    };
    html! {
        <div class={*class} {onpointercancel} onclick={on_taken.reform(|_| ())} onauxclick={on_taken.reform(|_| ())}
            oncontextmenu={on_taken.reform(|_| ())} oncopy={on_taken.reform(|_| ())} ondragstart={on_taken.reform(|_| ())}>{ children.clone() }</div>
    }
}
