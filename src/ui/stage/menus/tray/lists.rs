//! The tray's three lists: requests, messages in flight, and nodes with their links.

use super::super::choices::ItemBuilder;
use super::super::controls::MenuContext;
use super::super::model::Item;
use super::super::quick::of_link;
use super::super::words;
use super::{Parts, TrayChoice};
use crate::i18n::fill;
use crate::scene::{SceneMessage, SceneNode, Vital};
use crate::sim::{Input, NodeId};
use crate::ui::model::task_text::best_match;
use crate::ui::stage::Pick;
use crate::ui::stage::pick::tag;
use yew::prelude::*;

/// With more nodes than this, choosing one hides the others, so that its links fit on the list's first page.
const NODES_BESIDE_LINKS_MAX: usize = 6;

/// Adds a value to the group with this key. Groups keep the order of their first values.
fn add_to_group<K: PartialEq, V>(groups: &mut Vec<(K, Vec<V>)>, key: K, value: V) {
    match groups.iter_mut().find(|(own, _)| *own == key) {
        Some((_, values)) => values.push(value),
        None => groups.push((key, vec![value])),
    }
}

/// The node of the request that the task speaks of.
pub(super) fn named_by_task(context: &MenuContext) -> Option<NodeId> {
    let requests = context.run.0.borrow().requests();
    let labels: Vec<String> = requests.iter().map(|it| it.label.get(context.lang).to_owned()).collect();
    Some(requests[best_match(context.task, &labels)?].node)
}

impl TrayChoice {
    fn pick(&self) -> Option<Pick> {
        match self {
            Self::Node(id) => Some(Pick::Node(*id)),
            Self::Messages(ids, _) if ids.len() == 1 => Some(Pick::Message(ids[0])),
            Self::Network | Self::Messages(..) => None,
        }
    }
}

impl Parts<'_> {
    /// What stays lit on the stage when the pointer leaves the tray.
    pub(super) fn lit(&self) -> impl Fn(PointerEvent) -> Option<Pick> + use<> {
        let pick = self.chosen.pick();
        move |_| pick
    }

    /// A button that selects or deselects `target`. Hovering or focusing it highlights the target on the stage.
    fn choice(&self, target: TrayChoice, text: String, label: String, is_faulty: bool) -> Html {
        let (pick, is_chosen, point) = (target.pick(), target == self.chosen, &self.context.on_point);
        let press = self.on_choose.reform(move |_| if is_chosen { TrayChoice::Network } else { target.clone() });
        html! {
            <button key={pick.map(tag).unwrap_or_default()} type="button" data-thing={pick.map(tag)} aria-label={label}
                class={classes!("btn", "choice", is_faulty.then_some("choice--faulty"))} aria-pressed={is_chosen.to_string()}
                onclick={press} onpointerenter={point.reform(move |_| pick)} onfocus={point.reform(move |_| pick)}>{ text }</button>
        }
    }

    /// A row for each node that has requests. A node that is down keeps its row, so that no button moves.
    pub(super) fn requests(&self, first: Option<NodeId>) -> Html {
        let (context, run) = (self.context, self.context.run.0.borrow());
        let mut rows: Vec<(NodeId, Vec<Item>)> = Vec::new();
        for choice in run.requests() {
            let node = choice.node;
            let item = ItemBuilder { session: &run, pick: Pick::Node(node), lang: context.lang }.request(choice);
            // Clear the refusal, since a refused item would get no button.
            add_to_group(&mut rows, node, Item { refused: None, ..item });
        }
        if let Some(index) = rows.iter().position(|(id, _)| Some(*id) == first) {
            // Move the row of `first` to the top.
            rows[..=index].rotate_right(1);
        }
        let row = |(id, items): &(NodeId, Vec<Item>)| {
            let (pick, name) = (Pick::Node(*id), context.name(*id));
            let is_off = context.staging.scene.nodes.get(id.index()).is_some_and(|node| node.vital != Vital::Up);
            html! {
                <div key={id.0} class="tray__row" role="group" aria-label={name.clone()} aria-disabled={is_off.then_some("true")}
                    onpointerenter={context.on_point.reform(move |_| Some(pick))} onfocusin={context.on_point.reform(move |_| Some(pick))}>
                    <b>{ name }</b><div>{ context.items(pick, items) }</div>
                </div>
            }
        };
        html! { if rows.is_empty() { <p>{ words::NO_REQUESTS.get(context.lang) }</p> } else { { for rows.iter().map(row) } } }
    }

    /// One row for each group of messages with the same label. Periodic messages come last.
    pub(super) fn messages(&self) -> Html {
        let (staging, strings) = (&self.context.staging, self.context.strings());
        let mut rows: Vec<(String, Vec<&SceneMessage>)> = Vec::new();
        for is_periodic in [false, true] {
            let all = staging.scene.messages.iter().zip(&staging.capsules);
            for (message, capsule) in
                all.filter(|(it, _)| it.lost.is_none() && staging.periodic.contains(&it.id) == is_periodic)
            {
                let label = capsule.as_ref().map(|it| match &it.chip {
                    Some((value, _)) => format!("{} {value}", it.verb),
                    None => it.verb.clone(),
                });
                add_to_group(&mut rows, label.unwrap_or_else(|| message.glyph.letters.to_owned()), message);
            }
        }
        for (_, messages) in &mut rows {
            messages.sort_unstable_by_key(|message| (message.from, message.to, message.id));
        }
        let row = |(label, messages): &(String, Vec<&SceneMessage>)| {
            let each = messages.iter().map(|message| {
                let route = format!("{}→{}", self.context.name(message.from), self.context.name(message.to));
                let text = if message.held { fill(strings.held, &[&route]) } else { route };
                let name = [label.as_str(), self.context.lang.pick(", ", "，"), &text].concat();
                self.choice(TrayChoice::Messages(vec![message.id], name.clone()), text, name, message.held)
            });
            let all = (messages.len() > 1).then(|| {
                let name = fill(strings.all_of, &[&messages.len().to_string(), label]);
                let ids = messages.iter().map(|message| message.id).collect();
                let is_faulty = false;
                self.choice(TrayChoice::Messages(ids, name.clone()), strings.all.to_owned(), name, is_faulty)
            });
            html! { <div key={label.clone()} class="tray__row"><b>{ label }</b><div>{ for all.into_iter().chain(each) }</div></div> }
        };
        html! { if rows.is_empty() { <p>{ strings.no_messages }</p> } else { { for rows.iter().map(row) } } }
    }

    /// The nodes, and the links that leave the chosen one.
    pub(super) fn nodes(&self) -> Html {
        let nodes = &self.context.staging.scene.nodes;
        let chosen = if let TrayChoice::Node(id) = self.chosen { Some(id) } else { None };
        let is_shown =
            |node: &&SceneNode| nodes.len() <= NODES_BESIDE_LINKS_MAX || chosen.is_none_or(|id| id == node.id);
        let name = |node: &SceneNode| {
            self.choice(TrayChoice::Node(node.id), node.name.clone(), node.words.clone(), node.vital != Vital::Up)
        };
        html! {
            <div class="tray__nodes">
                <>{ for nodes.iter().filter(is_shown).map(name) }</>
                if let Some(id) = chosen { { self.links_from(id) } } else { <p>{ self.context.strings().choose_node }</p> }
            </div>
        }
    }

    /// Each link can be cut both ways, or only on the way out.
    fn links_from(&self, id: NodeId) -> Html {
        let (context, staging) = (self.context, &self.context.staging);
        let run = context.run.0.borrow();
        let own = staging.scene.links.iter().filter(|link| link.a == id || link.b == id);
        let acts = own.flat_map(|link| {
            let (pick, other) = (Pick::Link(link.a, link.b), if link.a == id { link.b } else { link.a });
            let builder = ItemBuilder { session: &run, pick, lang: context.lang };
            let [mut both, from_a, from_b] = of_link(&builder, link, (&context.name(link.a), &context.name(link.b)));
            both.label += &format!(" {}⇄{}", context.name(id), context.name(other));
            [both, if link.a == id { from_a } else { from_b }].map(|act| (Some(pick), act))
        });
        let buttons = acts.map(|(pick, act)| {
            // The act on a link that is cut is to heal it.
let is_cut = matches!(act.inputs[0], Input::Heal(..));
            html! {
                <button type="button" class={classes!("btn", "tray__link", is_cut.then_some("choice--faulty"))} onclick={context.press(act.inputs)}
                    onpointerenter={context.on_point.reform(move |_| pick)} onfocus={context.on_point.reform(move |_| pick)}>{ act.label }</button>
            }
        });
        buttons.collect()
    }
}
