//! The last row of the tray: the acts on what is chosen, or else on the whole network.

use super::super::controls::MenuContext;
use super::super::words;
use super::{Parts, TrayChoice};
use crate::i18n::fill;
use crate::scene::Vital;
use crate::sim::{Input, MessageId, NodeFault, NodeId, Target};
use crate::strings::Strings;
use crate::strings::values::input_error;
use crate::ui::model::command::Command;
use crate::ui::model::player::overlays::Overlay;
use crate::ui::stage::Pick;
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

impl Parts<'_> {
    pub(super) fn acts(&self) -> Html {
        let (kind, name, acts) = match &self.chosen {
            TrayChoice::Network => ("network", self.context.strings().network.to_owned(), Some(self.network_acts())),
            TrayChoice::Node(id) => ("node", self.context.name(*id), self.node_acts(*id)),
            TrayChoice::Messages(ids, name) => ("messages", name.clone(), self.message_acts(ids)),
        };
        html! {
            <div class="tray__acts" data-of={kind} role="group" aria-label={name.clone()}>
                <b>{ name }</b>
                { acts }
                if self.chosen != TrayChoice::Network {
                    <button type="button" class="btn btn--quiet btn--icon" aria-label={words::CLOSE.get(self.context.lang)}
                        onclick={self.on_choose.reform(|_| TrayChoice::Network)}>{ icon(Sign::Close) }</button>
                }
            </div>
        }
    }

    fn node_acts(&self, id: NodeId) -> Option<Html> {
        let context = self.context;
        Some(html! {
            <>
                { context.usual_acts(&context.menu(Pick::Node(id))?) }
                <button type="button" class="btn" aria-haspopup="dialog" onclick={context.send(Command::OpenOverlay(Overlay::Menu(Pick::Node(id))))}>
                    { context.strings().full_menu }
                </button>
            </>
        })
    }

    /// Shows the menu of the first message that is still on the stage, and applies the chosen fault to all of `ids`.
    fn message_acts(&self, ids: &[MessageId]) -> Option<Html> {
        let menu = ids.iter().find_map(|id| self.context.menu(Pick::Message(*id)))?;
        let (ids, on_inputs, on_choose) = (ids.to_vec(), self.context.on_inputs.clone(), self.on_choose.clone());
        let on_inputs = Callback::from(move |inputs: Vec<Input>| {
            if let [Input::Message(_, fault)] = inputs[..] {
                on_inputs.emit(ids.iter().map(|id| Input::Message(*id, fault)).collect());
                on_choose.emit(TrayChoice::Network);
            }
        });
        Some(MenuContext { on_inputs, ..self.context.clone() }.usual_acts(&menu))
    }

    /// The acts on the whole network. An unavailable one is disabled instead of hidden, so that no button moves.
    fn network_acts(&self) -> Html {
        let (context, lang) = (self.context, self.context.lang);
        let (run, scene, strings) = (context.run.0.borrow(), &context.staging.scene, Strings::of(lang));
        let act = |label: &str, role: &'static str, inputs: Vec<Input>, refused: Option<&'static str>| {
            html! {
                <button type="button" class="btn" data-role={role} onclick={refused.is_none().then(|| context.press(inputs))}
                    title={refused} aria-disabled={refused.map(|_| "true")}>{ label.to_owned() }</button>
            }
        };
        let opener = |label: &'static str, onclick: Callback<MouseEvent>| {
            html! { <button type="button" class="btn" aria-haspopup="dialog" {onclick}>{ label }</button> }
        };
        let crashes = run.roles().iter().map(|role| {
            let crash = Input::Node(Target::Role(role.role), NodeFault::Crash);
            let refused = run.check(&crash).err().map(|error| input_error(strings, error));
            act(&fill(strings.actions().crash_role, &[role.label.get(lang)]), "crash-role", vec![crash], refused)
        });
        let down = scene.nodes.iter().filter(|node| node.vital == Vital::Down);
        let restarts: Vec<Input> = down.map(|node| Input::node(node.id, NodeFault::Restart)).collect();
        let none_down = restarts.is_empty().then(|| words::NONE_DOWN.get(lang));
        let none_cut = scene.links.iter().all(|link| !link.cut_ab && !link.cut_ba).then(|| words::NONE_CUT.get(lang));
        html! {
            <>
                { opener(strings.actions().partition, context.send(Command::SetPartitionSide(Vec::new()))) }
                { act(strings.actions().heal_all, "heal-all", vec![Input::HealAll], none_cut) }
                { for crashes }
                { act(words::RESTART_ALL.get(lang), "restart-all", restarts, none_down) }
                { opener(words::LINKS_ALL.get(lang), context.send(Command::OpenOverlay(Overlay::LinkSettings))) }
                { opener(strings.actions().chaos, context.send(Command::OpenOverlay(Overlay::Schedule))) }
            </>
        }
    }
}
