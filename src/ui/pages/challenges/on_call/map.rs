//! Draws the map, whose nodes are buttons.

use super::controller::{Command, Controller, Msg};
use crate::i18n::Lang;
use crate::scene::Point;
use crate::ui::model::on_call::card::{Card, Row};
use crate::ui::model::on_call::map::{Map, MapNode, Mark, State, Wire};
use crate::ui::model::on_call::shift::{Panel, Press, Shift};
use kit::board::strokes;
use yew::prelude::*;

fn percent(share: f64) -> String {
    format!("{}%", (100.0 * share) as u32)
}

fn position(at: Point) -> String {
    format!("left:{};top:{}", percent(at.x), percent(at.y))
}

pub fn map(shift: &Shift, ctx: &Context<Controller>) -> Html {
    let lang = ctx.props().prefs.lang();
    let Map { nodes, wires, marks } = Map::of(&shift.inquiry, &shift.night.quiet, lang);
    let wire = |Wire { ends: [a, b], is_known }: &Wire| {
        html! { <line x1={percent(a.x)} y1={percent(a.y)} x2={percent(b.x)} y2={percent(b.y)} data-known={is_known.then_some("")} /> }
    };
    // Before the proof, these would name the cause for her. The cards have said the same, so a screen reader skips them.
    let mark = |Mark { at, is_loss, direction, words }: &Mark| {
        html! {
            <span class="night__mark" ~style={position(*at)} data-loss={is_loss.then_some("")} aria-hidden="true">
                <b>{ direction }</b><span>{ words }</span>
            </span>
        }
    };
    html! {
        <div class="night__map" role="group" aria-label={lang.pick("The map", "节点图")} translate="no">
            <svg class="night__wires" aria-hidden="true">{ for wires.iter().map(wire) }</svg>
            <>{ for nodes.iter().map(|it| node(it, shift, ctx)) }</>
            if shift.recovery.is_some() { <>{ for marks.iter().map(mark) }</> }
        </div>
    }
}

fn node(node: &MapNode, shift: &Shift, ctx: &Context<Controller>) -> Html {
    let (lang, name) = (ctx.props().prefs.lang(), node.name);
    let can_ask = shift.recovery.is_none() && node.state != State::Off;
    let onclick = can_ask.then(|| ctx.link().callback(move |_| Msg::Command(Command::Press(Press::Ask(name)))));
    let state = match node.state {
        State::Off | State::Silent => "silent",
        State::Unasked => "unasked",
        State::Answered(_) => "answered",
    };
    let is_culprit =
        shift.recovery.iter().flat_map(|it| it.causes()).any(|cause| cause.places().any(|place| place == name));
    let pictogram = format!("<svg viewBox=\"0 0 24 24\" aria-hidden=\"true\">{}</svg>", strokes(node.pictogram));
    html! {
        <button type="button" class="night__node" ~style={position(node.at)} data-node={name} data-state={state} data-culprit={is_culprit.then_some("")}
            aria-disabled={(!can_ask).then_some("true")} aria-current={(shift.panel == Panel::Card(name)).then_some("true")} {onclick}>
            { Html::from_html_unchecked(pictogram.into()) }
            <b>{ name }</b>{ " " }
            if can_ask && node.state == State::Unasked { <em>{ lang.pick("Ask", "询问") }</em>{ " " } }
            <small>{ &node.caption }</small>
            if let State::Answered(card) = &node.state { { counts(card, lang) } }
        </button>
    }
}

/// A large screen keeps each card's counts on the map, so that they can be compared.
fn counts(card: &Card, lang: Lang) -> Html {
    let row = |Row { peer, sent, heard }: &Row| html! { <><span>{ *peer }</span><span>{ sent.count }</span><span>{ heard.count }</span></> };
    html! {
        <span class="night__counts" aria-hidden="true">
            <span /><span>{ lang.pick("sent", "发出") }</span><span>{ lang.pick("got", "收到") }</span>
            <>{ for card.rows.iter().map(row) }</>
        </span>
    }
}
