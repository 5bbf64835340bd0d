//! The tray: requests, messages in flight, and nodes with their links, in words. It stays open through any number of acts.

mod acts;
mod lists;

use super::controls::Acting;
use super::words;
use crate::sim::{MessageId, NodeId};
use crate::ui::browser::focus::{focus_on, is_on_page};
use crate::ui::model::free_play_act::PlayAct;
use crate::ui::widgets::paged::Paged;
use yew::prelude::*;

/// Whose acts the last row shows.
#[derive(Clone, PartialEq)]
enum Chosen {
    Network,
    Node(NodeId),
    /// One message or all of a kind, and their name.
    Messages(Vec<MessageId>, String),
}

/// What the parts of the tray are drawn from.
struct Parts<'a> {
    acting: &'a Acting,
    chosen: Chosen,
    on_choose: Callback<Chosen>,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub acting: Acting,
}

#[component]
pub fn Tray(Props { acting }: &Props) -> Html {
    let (strings, lang) = (acting.strings(), acting.lang);
    let flying = || acting.staging.scene.messages.iter().filter(|message| message.lost.is_none());
    // A phone shows one list at a time.
    let tab = use_state(|| if acting.run.0.borrow().requests().is_empty() { "nodes" } else { "requests" });
    // Decided once, since labels change with the run.
    let first = *use_memo((), |()| lists::named_by_task(acting));
    let asked = use_state(|| Chosen::Network);
    let chosen = match &*asked {
        Chosen::Messages(ids, _) if !flying().any(|message| ids.contains(&message.id)) => Chosen::Network,
        chosen => chosen.clone(),
    };
    let on_click = use_focus((*asked).clone());
    let on_choose = {
        let (acting, was_holding) = (acting.clone(), matches!(chosen, Chosen::Messages(..)));
        Callback::from(move |chosen: Chosen| {
            match chosen {
                Chosen::Messages(..) => acting.on_play.emit(PlayAct::Wait),
                _ if was_holding => acting.on_close.emit(()),
                _ => {}
            }
            asked.set(chosen);
        })
    };
    let on_key =
        acting.on_play.filter_reform(|event: KeyboardEvent| (event.key() == "Escape").then_some(PlayAct::Tray));
    let tab_button = |id: &'static str, label: String| {
        let (set, on_choose) = (tab.setter(), on_choose.clone());
        let onclick = move |_| {
            set.set(id);
            on_choose.emit(Chosen::Network);
        };
        html! { <button type="button" data-tab={id} aria-pressed={(*tab == id).to_string()} {onclick}>{ label }</button> }
    };
    let parts = Parts { acting, chosen, on_choose: on_choose.clone() };
    html! {
        <section class="tray" data-role="tray" data-shown={*tab} aria-label={strings.tray} tabindex="-1"
            onclick={on_click} onkeydown={move |event| _ = on_key.emit(event)} onpointerleave={acting.on_point.reform(parts.lit())}>
            <div class="tray__tabs">
                { tab_button("requests", words::REQUESTS.get(lang).to_owned()) }
                { tab_button("messages", format!("{} {}", strings.messages, flying().count())) }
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

/// The focus goes into the tray when it opens, to a message's acts when it is chosen, and back to the list afterwards.
/// Returns the handler of presses, after which the tray takes the focus from a button that has gone.
#[hook]
fn use_focus(chosen: Chosen) -> Callback<MouseEvent> {
    let home = use_mut_ref(|| ".tray");
    use_effect_with(chosen, move |chosen| match chosen {
        Chosen::Network => focus_on(&home.borrow()),
        Chosen::Node(_) => *home.borrow_mut() = "[data-list=nodes]",
        Chosen::Messages(..) => {
            *home.borrow_mut() = "[data-list=messages]";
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
    Callback::from(move |_| *pressed.borrow_mut() = true)
}
