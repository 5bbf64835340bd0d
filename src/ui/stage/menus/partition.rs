//! The panel in which a partition's side is chosen. The stage previews it, and nothing is cut until it is confirmed.

use super::controls::MenuContext;
use super::panel::Panel;
use super::words;
use crate::i18n::fill;
use crate::sim::NodeId;
use crate::ui::model::command::Command;
use crate::ui::model::partition::{Options, PartitionDraft};
use crate::ui::stage::Pick;
use yew::prelude::*;

/// A larger side is given as the number of its nodes.
const NAMES_MAX: usize = 5;

/// `on_pick` moves a node to the other side, as a press on the stage does.
pub(in crate::ui) fn partition_panel(context: &MenuContext, draft: &PartitionDraft, on_pick: &Callback<Pick>) -> Html {
    let (strings, lang, options) = (context.strings(), context.lang, draft.options);
    let (nodes, links) = (context.run.0.borrow().nodes(), &context.staging.scene.links);
    let ([chosen, others], inputs) = (draft.sides(&nodes), draft.inputs(&nodes, links));
    let checkbox = |words: &str, checked: bool, onchange: Callback<Event>| {
        html! { <label class="check"><input type="checkbox" {checked} {onchange} />{ words.to_owned() }</label> }
    };
    let node = |&(id, ref name, _): &(NodeId, String, bool)| {
        checkbox(name, chosen.contains(&id), on_pick.reform(move |_| Pick::Node(id)))
    };
    // The checkbox for the option that `field` selects.
    let option = |words: &str, field: fn(&mut Options) -> &mut bool| {
        let mut toggled = options;
        let flag = field(&mut toggled);
        let is_on = *flag;
        *flag = !is_on;
        checkbox(words, is_on, context.on.reform(move |_| Command::SetPartitionOptions(toggled)))
    };
    let names = |side: &[NodeId]| match side.len() {
        ..=NAMES_MAX => side.iter().map(|id| context.name(*id)).collect::<Vec<_>>().join(lang.pick(", ", "、")),
        count => fill(strings.node_count, &[&count.to_string()]),
    };
    let (is_ready, generic_label) = (!inputs.is_empty(), words::CUT_OFF.get(lang).to_owned());
    let (label, note) = match is_ready {
        true => (fill(strings.cut_off_these, &[&names(&chosen)]), fill(strings.from_those, &[&names(&others)])),
        false if chosen.is_empty() || others.is_empty() => (generic_label, strings.side_missing.to_owned()),
        false => (generic_label, strings.cut_already.to_owned()),
    };
    // Sparing the clients takes a server for each side, and at least one client.
    let can_spare_clients = (2..nodes.len()).contains(&context.staging.servers.len());
    let has_cuts = links.iter().any(|link| link.cut_ab || link.cut_ba);
    let submit = context.on_inputs.reform(move |event: SubmitEvent| {
        event.prevent_default();
        inputs.clone()
    });
    html! {
        <Panel low=true name={strings.partition_panel} title={strings.choose_side} on_close={&context.on_close}>
            <form class="sides" data-role="sides" onsubmit={submit}>
                <div class="sides__nodes" role="group" aria-label={strings.chosen_side}>{ for nodes.iter().map(node) }</div>
                <div class="sides__options">
                    if can_spare_clients { { option(strings.spare_clients, |it| &mut it.spares_clients) } }
                    { option(strings.one_way, |it| &mut it.is_one_way) }
                    if has_cuts { { option(strings.keep_cuts, |it| &mut it.keeps_cuts) } }
                </div>
                <div class="sides__end">
                    <button type="submit" class="btn btn--primary" disabled={!is_ready}>{ label }</button>
                    <p role="status">{ note }</p>
                </div>
            </form>
        </Panel>
    }
}
