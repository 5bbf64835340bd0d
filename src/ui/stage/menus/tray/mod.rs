//! The tray: requests, messages in flight, and nodes with their links, in words. It stays open through any number of acts.

mod acts;
mod lists;

use super::controls::MenuContext;
use super::words;
use crate::ui::browser::focus::{focus_on, is_on_page};
use crate::ui::model::command::Command;
use crate::ui::model::player::overlays::TrayChoice;
use crate::ui::widgets::paged::Paged;
use yew::prelude::*;

/// What the parts of the tray are drawn from.
struct Parts<'a> {
    context: &'a MenuContext,
    chosen: TrayChoice,
    on_choose: Callback<TrayChoice>,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub context: MenuContext,
    pub chosen: TrayChoice,
    pub on_choose: Callback<TrayChoice>,
}

#[component]
pub fn Tray(Props { context, chosen, on_choose }: &Props) -> Html {
    let (strings, lang) = (context.strings(), context.lang);
    let in_flight = || context.staging.scene.messages.iter().filter(|message| message.lost.is_none());
    // A phone shows one list at a time.
    let tab = use_state(|| match chosen {
        TrayChoice::Messages(..) => "messages",
        _ if context.run.0.borrow().requests().is_empty() => "nodes",
        _ => "requests",
    });
    // The node whose requests are listed first. It is chosen once, so that rows do not move when labels change.
    let first = *use_memo((), |()| lists::named_by_task(context));
    let (on_click, on_choose) = use_focus(chosen.clone(), on_choose);
    let on_key =
        context.on.filter_reform(|event: KeyboardEvent| (event.key() == "Escape").then_some(Command::ToggleTray));
    let tab_button = |id: &'static str, label: String| {
        let (set, on_choose) = (tab.setter(), on_choose.clone());
        let onclick = move |_| {
            set.set(id);
            on_choose.emit(TrayChoice::Network);
        };
        html! { <button type="button" data-tab={id} aria-pressed={(*tab == id).to_string()} {onclick}>{ label }</button> }
    };
    let parts = Parts { context, chosen: chosen.clone(), on_choose: on_choose.clone() };
    html! {
        <section class="tray" data-role="tray" data-shown={*tab} aria-label={strings.tray} tabindex="-1"
            onclick={on_click} onkeydown={move |event| _ = on_key.emit(event)} onpointerleave={context.on_point.reform(parts.lit())}>
            <div class="tray__tabs">
                { tab_button("requests", words::REQUESTS.get(lang).to_owned()) }
                { tab_button("messages", format!("{} {}", strings.messages, in_flight().count())) }
                { tab_button("nodes", strings.nodes_and_links.to_owned()) }
                { tab_button("network", strings.network.to_owned()) }
            </div>
            <Paged id="requests" title={words::REQUESTS.get(lang)}>{ parts.requests(first) }</Paged>
            <Paged id="messages" title={crate::ui::stage::words::MESSAGES.get(lang)}>{ parts.messages() }</Paged>
            <Paged id="nodes" title={strings.nodes_and_links}>{ parts.nodes() }</Paged>
            { parts.acts() }
        </section>
    }
}

/// Moves the focus: into the tray when it opens, to a message's acts when it is selected, and back to the list
/// afterwards. A selection that ends by itself, because its message arrived, does not move the focus.
///
/// Returns the tray's click handler, which recovers the focus if the pressed button disappears, and a wrapper of
/// `on_choose` that records which selections the reader made.
#[hook]
fn use_focus(chosen: TrayChoice, on_choose: &Callback<TrayChoice>) -> (Callback<MouseEvent>, Callback<TrayChoice>) {
    let last_pressed = use_mut_ref(|| chosen.clone());
    let to_update = last_pressed.clone();
    let on_choose = on_choose.reform(move |chosen: TrayChoice| {
        to_update.replace(chosen.clone());
        chosen
    });
    let return_selector = use_mut_ref(|| ".tray");
    use_effect_with(chosen, move |chosen| match chosen {
        _ if *chosen != *last_pressed.borrow() => {}
        TrayChoice::Network => focus_on(&return_selector.borrow()),
        TrayChoice::Node(_) => *return_selector.borrow_mut() = "[data-list=nodes]",
        TrayChoice::Messages(..) => {
            *return_selector.borrow_mut() = "[data-list=messages]";
            focus_on(".tray__acts button");
        }
    });
    let was_pressed = use_mut_ref(|| false);
    let pressed = was_pressed.clone();
    use_effect(move || {
        if was_pressed.take() && !is_on_page(":focus") {
            focus_on(".tray");
        }
    });
    (Callback::from(move |_| *pressed.borrow_mut() = true), on_choose)
}
