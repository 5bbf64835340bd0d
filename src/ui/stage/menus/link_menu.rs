//! The lower part of a network link's menu. The reader chooses one direction or both, and can then arm a fault for the
//! next message, or change settings such as latency and loss.

use super::choices::{ItemBuilder, link_groups};
use super::controls::MenuContext;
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
    pub context: MenuContext,
    /// `a` and `b` are the nodes at the link's ends.
    pub a: NodeId,
    pub b: NodeId,
}

/// The messages that the controls affect: those from `from` to `to`, and unless `is_one_way` also those that go back.
#[derive(Copy, Clone, PartialEq)]
struct Direction {
    from: NodeId,
    to: NodeId,
    is_one_way: bool,
}

#[component]
pub fn LinkControls(Props { context, a, b }: &Props) -> Html {
    let strings = context.strings();
    let both_ways = Direction { from: *a, to: *b, is_one_way: false };
    let a_to_b = Direction { from: *a, to: *b, is_one_way: true };
    let b_to_a = Direction { from: *b, to: *a, is_one_way: true };
    let chosen = use_state(|| both_ways);
    // A new key replaces the fields, which discards what was typed for another direction.
    let settings_key = format!("{}{}", chosen.from, chosen.is_one_way);
    html! {
        <div class="menu__directed">
            <div key="direction" class="menu__group">
                <h3 class="menu__heading">{ strings.direction }</h3>
                <div class="menu__acts">
                    { direction_button(context, both_ways, &chosen) }
                    { direction_button(context, a_to_b, &chosen) }
                    { direction_button(context, b_to_a, &chosen) }
                </div>
            </div>
            <div key="next" class="menu__group">
                <h3 class="menu__heading">{ strings.next_message }</h3>
                <div class="menu__acts">
                    { fault_button(context, *chosen, &words::DROP, MessageFault::Drop) }
                    { fault_button(context, *chosen, &words::DELAY, MessageFault::Delay(DELAY)) }
                    { fault_button(context, *chosen, &words::DUPLICATE, MessageFault::Duplicate) }
                </div>
            </div>
            <div key={settings_key} class="menu__acts">{ setting_fields(context, *chosen) }</div>
        </div>
    }
}

fn direction_button(context: &MenuContext, direction: Direction, chosen: &UseStateHandle<Direction>) -> Html {
    let label = if direction.is_one_way {
        format!("{}→{}", context.name(direction.from), context.name(direction.to))
    } else {
        words::CUT_BOTH.get(context.lang).to_owned()
    };
    let is_chosen = direction == **chosen;
    let setter = chosen.setter();
    let onclick = move |_| setter.set(direction);
    html! { <button type="button" class="btn choice" aria-pressed={is_chosen.to_string()} {onclick}>{ label }</button> }
}

/// A button that arms `fault` for the next message in this direction.
fn fault_button(context: &MenuContext, direction: Direction, label: &'static Text, fault: MessageFault) -> Html {
    let Direction { from, to, is_one_way } = direction;
    let onclick = context.send(Command::ToggleArmedFault(ArmedFault { from, to, is_one_way, fault }));
    let label = label.get(context.lang);
    let spoken_label = fill(context.strings().on_next, &[label]);
    html! { <button type="button" class="btn" aria-label={spoken_label} {onclick}>{ label }</button> }
}

/// A number field for each setting. If both directions are chosen and their values differ, the field shows both.
fn setting_fields(context: &MenuContext, direction: Direction) -> Html {
    let Direction { from, to, is_one_way } = direction;
    let context = restricted_to(direction, context);
    let run = context.run.0.borrow();
    let link = Pick::Link(from, to);
    let builder = ItemBuilder { session: &run, pick: link, lang: context.lang };
    let settings = |from, to| link_groups(&builder, from, to).into_iter().flat_map(|group| group.items);
    let fields = settings(from, to).zip(settings(to, from)).filter_map(|(forward, reverse)| {
        let Kind::Amount(amount) = forward.kind else { return None };
        let Kind::Amount(reverse_amount) = reverse.kind else { return None };
        let reverse_value = (!is_one_way).then_some(reverse_amount.value);
        Some(context.setting(link, &forward.label, amount, reverse_value))
    });
    fields.collect()
}

/// A field emits one input for each direction of the link. The returned context passes on only those for `direction`.
fn restricted_to(direction: Direction, context: &MenuContext) -> MenuContext {
    let on_inputs = context.on_inputs.reform(move |mut inputs: Vec<Input>| {
        if direction.is_one_way {
            let chosen = LinkTo::OneWay(direction.from, direction.to);
            inputs.retain(|input| matches!(input, Input::Link(link, _) if *link == chosen));
        }
        inputs
    });
    MenuContext { on_inputs, ..context.clone() }
}
