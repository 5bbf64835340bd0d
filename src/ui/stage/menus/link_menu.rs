//! The part of a link's menu that holds for both directions, or for one.

use super::choices::{Maker, link_groups};
use super::controls::Acting;
use super::model::Kind;
use super::words;
use crate::i18n::{Text, fill};
use crate::sim::{Input, LinkTo, MessageFault, NodeId};
use crate::ui::model::command::{ArmedFault, Command};
use crate::ui::model::stage_tool::DELAY;
use crate::ui::stage::Pick;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub acting: Acting,
    pub a: NodeId,
    pub b: NodeId,
}

/// The direction, what happens to the next message, and the settings.
#[component]
pub fn LinkActs(Props { acting, a, b }: &Props) -> Html {
    let (strings, lang) = (acting.strings(), acting.lang);
    let chosen = use_state(|| None::<(NodeId, NodeId)>);
    let ((from, to), is_one_way) = (chosen.unwrap_or((*a, *b)), chosen.is_some());
    let direction = |way: Option<(NodeId, NodeId)>| {
        let (set, arrow) =
            (chosen.setter(), way.map(|(from, to)| format!("{}→{}", acting.name(from), acting.name(to))));
        html! {
            <button type="button" class="btn choice" aria-pressed={(way == *chosen).to_string()} onclick={move |_| set.set(way)}>
                { arrow.unwrap_or_else(|| words::CUT_BOTH.get(lang).to_owned()) }
            </button>
        }
    };
    let next = |label: &'static Text, fault| {
        let press = acting.on.reform(move |_| Command::ToggleArmedFault(ArmedFault { from, to, is_one_way, fault }));
        let label = label.get(lang);
        html! { <button type="button" class="btn" aria-label={fill(strings.on_next, &[label])} onclick={press}>{ label }</button> }
    };
    html! {
        <div class="menu__directed">
            <div key="direction" class="menu__group">
                <h3 class="menu__heading">{ strings.direction }</h3>
                <div class="menu__acts">{ for [None, Some((*a, *b)), Some((*b, *a))].map(direction) }</div>
            </div>
            <div key="next" class="menu__group">
                <h3 class="menu__heading">{ strings.next_message }</h3>
                <div class="menu__acts">
                    { next(&words::DROP, MessageFault::Drop) }
                    { next(&words::DELAY, MessageFault::Delay(DELAY)) }
                    { next(&words::DUPLICATE, MessageFault::Duplicate) }
                </div>
            </div>
            <div key={format!("{from}{is_one_way}")} class="menu__acts">{ settings(acting, (from, to), is_one_way) }</div>
        </div>
    }
}

fn settings(acting: &Acting, (from, to): (NodeId, NodeId), is_one_way: bool) -> Html {
    let (run, pick) = (acting.run.0.borrow(), Pick::Link(from, to));
    let make = Maker { session: &**run, pick, lang: acting.lang };
    let of = |from, to| link_groups(&make, from, to).into_iter().flat_map(|group| group.items);
    let on_inputs = acting.on_inputs.reform(move |mut inputs: Vec<Input>| {
        inputs.retain(|input| !is_one_way || matches!(input, Input::Link(way, _) if *way == LinkTo::OneWay(from, to)));
        inputs
    });
    let directed = Acting { on_inputs, ..acting.clone() };
    let fields = of(from, to).zip(of(to, from)).filter_map(|(item, back)| {
        let (Kind::Amount(amount), Kind::Amount(back)) = (item.kind, back.kind) else { return None };
        Some(directed.setting(pick, &item.label, amount, (!is_one_way).then_some(back.value)))
    });
    fields.collect()
}
