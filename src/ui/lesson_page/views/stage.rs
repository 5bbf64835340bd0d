//! The stage, where nodes and messages are drawn, and its row of tools.

use super::{View, late_views};
use crate::sim::digest_hex;
use crate::strings::PlayStrings;
use crate::ui::browser::chunks::Chunk;
use crate::ui::browser::focus::is_on_page;
use crate::ui::browser::sheet::Sheet;
use crate::ui::model::command::Command;
use crate::ui::model::player::PageKind;
use crate::ui::model::player::overlays::Overlay;
use crate::ui::model::stage_tool::StageTool;
use crate::ui::stage::in_flight::InFlight;
use crate::ui::stage::node_table::node_table;
use crate::ui::stage::{Stage, ToolBar, picked};
use std::rc::Rc;
use yew::prelude::*;

/// These styles load with the tool bar, which keeps them out of the first download.
const PLAY_STYLE: &str = include_str!("../../../../static/play.css");
const FOOT_STYLE: &str = include_str!("../../../../static/foot.css");
const ACCOUNT_STYLE: &str = include_str!("../../../../static/account.css");
const PLAYGROUND_STYLE: &str = include_str!("../../../../static/playground.css");

/// The ARIA landmark around the stage. Style sheets and tests read the run's state from its attributes.
pub fn landmark(view: &View, class: &'static str, content: Html) -> Html {
    let snapshot = view.snapshot;
    html! {
        <section {class} aria-label={view.strings.stage_name} data-role="run" data-has-card={view.staging.card.as_ref().filter(|card| !card.pins.is_empty()).map(|_| "")}
            data-step={snapshot.status.step.to_string()} data-now-us={snapshot.status.now.0.to_string()}
            data-digest={snapshot.digest.map(digest_hex)} data-playing={view.player.clock().is_running().to_string()}
            onpointerenter={|_| Chunk::Tools.ahead()} onfocusin={|_| Chunk::Tools.ahead()}>
            { content }
        </section>
    }
}

pub fn with_tools(view: &View, stage: Html) -> Html {
    landmark(
        view,
        "lesson__stage",
        html! { <>{ view.late(|views| views.tool_bar) }{ stage }{ view.late(|views| views.stage_foot) }</> },
    )
}

pub fn styles() -> Html {
    html! {
        <>
            <Sheet css={PLAY_STYLE} />
            <Sheet css={PLAYGROUND_STYLE} />
            <Sheet css={FOOT_STYLE} />
            <Sheet css={ACCOUNT_STYLE} />
        </>
    }
}

pub fn tool_bar(view: &View) -> Html {
    let sandbox = view.player.sandbox();
    html! {
        <>
            { styles() }
            if view.player.is_free() { <ToolBar tool={sandbox.tool()} has_hint={sandbox.shows_tool_hint()} on={&view.on.command} /> }
        </>
    }
}

/// The repairs of a narrow stage, the list of the messages in flight, and the table of nodes.
pub fn foot(view: &View) -> Html {
    let View { player, snapshot, staging, lang, on, .. } = view;
    let is_far = player.panels().is_presenting();
    // A playground that has come to rest has its outcomes there.
    let has_outcomes =
        player.is_guided() && view.explanation.playground().is_some_and(|it| it.is_resting || it.is_settled);
    let needs_room_below =
        is_far || has_outcomes || player.overlays().is_tray_open() || player.page() != PageKind::Lesson;
    let unfolds = !player.clock().is_running() && !needs_room_below;
    let has_periodic = staging.scene.messages.iter().any(|message| message.lost.is_none());
    let has_repairs = !view.stage_marks.remedies.is_empty();
    html! {
        if staging.has_list {
            <div class="stage-foot">
                { repairs(view) }
                <InFlight rows={snapshot.in_flight.clone()} {has_periodic} {unfolds} has_one_line={is_far || has_repairs} lang={*lang} on={&on.command} />
                if let Some(table) = &snapshot.node_table { { node_table(table, staging, *lang, &on.press) } }
            </div>
        }
    }
}

/// A button for each fault that lasts. `foot.css` shows the row only below a stage that is too narrow for them.
fn repairs(view: &View) -> Html {
    let buttons = view.stage_marks.remedies.iter().map(|remedy| {
        let onclick = view.send(Command::Inject(remedy.inputs.clone()));
        html! { <button key={remedy.words.clone()} type="button" {onclick}><span>{ &remedy.words }</span></button> }
    });
    html! { <div class="repairs" role="group" aria-label={PlayStrings::of(view.lang).repairs}>{ for buttons }</div> }
}

pub fn stage(view: &View) -> Html {
    let tool = view.player.tool();
    let class = classes!(
        "stage",
        view.snapshot.violation.as_ref().map(|_| "stage--broken"),
        (tool == StageTool::Cut).then_some("stage--cut"),
        (tool == StageTool::Crash).then_some("stage--crash"),
        tool.fault().map(|_| "stage--catch")
    );
    let send = view.on.command.clone();
    let onfocusin = view.on.hover.reform(move |event: FocusEvent| {
        // Pause while a message has keyboard focus: delivering it would remove its element and lose the focus.
        if is_on_page(".message :focus-visible") {
            send.emit(Command::PauseUntilAct);
        }
        picked(event.target()?)
    });
    html! {
        <div {class} translate="no" {onfocusin} onpointerleave={view.on.hover.reform(|_| None)}
            onpointerover={view.on.hover.reform(|event: PointerEvent| picked(event.target()?))}>
            { drawing(view) }
        </div>
    }
}

fn drawing(view: &View) -> Html {
    let View { player, snapshot, on, .. } = view;
    let is_presenting = player.panels().is_presenting();
    let frozen_at = (!player.clock().is_running() || player.clock().holds_messages()).then_some(snapshot.status.now);
    let selected = match player.overlays().current() {
        Some(Overlay::Menu(thing)) => Some(*thing),
        None if player.overlays().is_tray_open() => view.hovered_thing,
        _ => None,
    };
    let partition_sides =
        player.overlays().partition().map_or_else(Vec::new, |draft| draft.sides(&snapshot.nodes).into());
    let mut marked_nodes = Vec::from_iter(player.panels().causes().iter().filter_map(|event| event.node));
    marked_nodes.extend_from_slice(view.explanation.marked_nodes());
    let nodes_of_violation = snapshot.violation.as_ref().map(|violation| violation.nodes.clone()).unwrap_or_default();
    let named = late_views().and_then(|views| (views.things_of_hovered_term)(view)).unwrap_or_default();
    let marks = (player.is_free() || view.explanation.report().is_some()).then(|| view.stage_marks.clone());
    let shows_hint = view.needs_stage_hint && player.modes().is_autoplay() && !is_presenting;
    html! {
        <Stage staging={view.staging.clone()} prose={player.prose()} lang={view.lang} painter={view.painter.clone()}
            resting={frozen_at} open={selected} meant={Rc::new(partition_sides)} lit={Rc::new(marked_nodes)}
            guilty={nodes_of_violation} {named} {marks} coach={shows_hint} far={is_presenting} tool={Some(player.tool())}
            space_opens={!view.has_shortcuts} on_pick={&on.press} on_side={&on.choose_side} on_repair={&on.inject} />
    }
}
