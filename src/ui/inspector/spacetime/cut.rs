//! The cut in the space-time diagram: a movable handle on each node's line, and the result: whether the cut is
//! consistent and which messages cross it.
//!
//! A *cut* picks a time on each node's line. A message that is sent before the cut and not received by then is *in
//! flight* across it. One that is received before the cut but sent after it makes the cut inconsistent (`broken`).
//!
//! Positions are pairs (`lane`, `along`): perpendicular to the time axis, and along it. [`Field::xy`] converts a
//! position or a size to SVG's axes, since time may run to the right (`across`) or down.

use super::field::Field;
use crate::i18n::{Lang, fill};
use crate::session::EventRow;
use crate::session::{Crossing, Cut, CutMove, SpaceTime, SpaceTimeArrow};
use crate::sim::{Micros, NodeId, RecordId};
use crate::strings::{DiagramStrings, Strings};
use crate::ui::model::command::Command;
use crate::ui::model::queries::EventQuery;
use crate::ui::stage::px;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The maximum number of messages named at once, and the maximum number listed.
const NAMED_MAX: usize = 3;
const LISTED_MAX: usize = 12;
/// The sizes of a handle and of its touch target: across the node's line, then along it.
const GRIP: (f64, f64) = (26.0, 11.0);
const TOUCH_TARGET: (f64, f64) = (44.0, 28.0);

/// The data and callbacks for drawing a cut.
pub struct CutView<'a> {
    pub lang: Lang,
    pub diagram: &'a Rc<SpaceTime>,
    pub field: Field,
    /// The present moment.
    pub now: Micros,
    /// The cut, within the window.
    pub cut: &'a Cut,
    /// The messages that cross the cut.
    pub crossing: &'a Crossing<'a>,
    /// The element that spans the nodes' lines on screen.
    pub area: &'a NodeRef,
    /// The handle that is being dragged.
    pub dragged: Rc<RefCell<Option<NodeId>>>,
    /// Gives rows of the events table.
    pub events: &'a Callback<EventQuery, Vec<EventRow>>,
    /// Takes the cut that the reader wants.
    pub set: Callback<Cut>,
}

impl CutView<'_> {
    fn strings(&self) -> &'static DiagramStrings {
        DiagramStrings::of(self.lang)
    }

    fn nodes(&self) -> impl Iterator<Item = (NodeId, &String)> {
        (0..).map(NodeId).zip(&self.diagram.names)
    }

    /// The part of the window that has happened.
    fn past(&self) -> (Micros, Micros) {
        let axis = self.field.axis;
        (axis.from, self.now.min(axis.until))
    }

    /// The frontier with its handles, as a part of the diagram.
    pub fn draw(&self) -> Html {
        let field = &self.field;
        let along = |id| field.along(self.cut.at(id));
        let handles: Vec<(f64, f64)> = self.nodes().map(|(id, _)| (field.lane(id), along(id))).collect();
        // Extend the line from the outermost handles to the field's edges.
        let start = handles.first().map(|&(_, along)| (field.lanes.0, along));
        let end = handles.last().map(|&(_, along)| (field.lanes.1, along));
        let line: Vec<String> = start
            .into_iter()
            .chain(handles.iter().copied())
            .chain(end)
            .map(|(lane, along)| field.xy(lane, along))
            .map(|(x, y)| format!("{} {}", px(x), px(y)))
            .collect();
        let class = classes!(
            "cut",
            (!self.crossing.is_consistent()).then_some("cut--broken"),
            field.across.then_some("cut--across"),
        );
        let (x, y) = field.xy(field.lanes.0, field.time.0);
        let (width, height) = field.xy(field.lanes.1 - field.lanes.0, field.time.1 - field.time.0);
        html! {
            <g {class}>
                <rect ref={self.area.clone()} class="cut__area" x={px(x)} y={px(y)} width={px(width)}
                    height={px(height)} />
                <polyline class="cut__line" points={line.join(" ")} />
                { for self.nodes().map(|(id, name)| self.handle(id, name)) }
            </g>
        }
    }

    fn handle(&self, node: NodeId, name: &str) -> Html {
        let field = &self.field;
        let (x, y) = field.at(node, self.cut.at(node));
        // To a screen reader, the handle is a slider over the times at which this node has events.
        let (window_start, _) = self.past();
        let (count, passed) = self.cut.passed(self.diagram, node, window_start);
        let bar = |class: &'static str, (wide, long): (f64, f64)| {
            let (width, height) = field.xy(f64::min(wide, field.gap()), long);
            html! {
                <rect {class} x={px(x - width / 2.0)} y={px(y - height / 2.0)} width={px(width)}
                    height={px(height)} rx={px(f64::min(width, height) / 2.0)} />
            }
        };
        let strings = self.strings();
        let at = self.cut.at(node).to_string();
        let text = match self.describe_last_event(node) {
            Some((_, words)) => fill(strings.cut_after, &[&at, &words]),
            None => fill(strings.cut_before_all, &[&at]),
        };
        html! {
            <g key={node.0} class="cut__handle" role="slider" tabindex="0"
                aria-orientation={if field.across { "horizontal" } else { "vertical" }}
                aria-label={fill(strings.cut_handle, &[name])}
                aria-valuemin="0" aria-valuemax={count.to_string()}
                aria-valuenow={passed.to_string()} aria-valuetext={text}
                onkeydown={self.on_key(node)} onpointerdown={self.on_down(node)}
                onpointermove={self.on_move(node)} onpointerup={self.on_up()}
                onpointercancel={self.on_up()}>
                { bar("cut__taken", TOUCH_TARGET) }
                { bar("cut__grip", GRIP) }
            </g>
        }
    }

    fn on_key(&self, node: NodeId) -> Callback<KeyboardEvent> {
        let (diagram, cut, set) = (self.diagram.clone(), self.cut.clone(), self.set.clone());
        let ends = self.past();
        Callback::from(move |event: KeyboardEvent| {
            let Some(by) = move_for_key(&event.key()) else {
                return;
            };
            event.prevent_default();
            event.stop_propagation();
            set.emit(cut.with(node, cut.moved(&diagram, node, by, ends)));
        })
    }

    fn on_down(&self, node: NodeId) -> Callback<PointerEvent> {
        let dragged = self.dragged.clone();
        Callback::from(move |event: PointerEvent| {
            // Dragging a handle must not pan the diagram.
            event.stop_propagation();
            *dragged.borrow_mut() = Some(node);
            if let Some(target) = event.target_dyn_into::<Element>() {
                // Capture fails if the pointer is already gone, which is harmless.
                let _ = target.set_pointer_capture(event.pointer_id());
            }
        })
    }

    fn on_move(&self, node: NodeId) -> Callback<PointerEvent> {
        let (dragged, area) = (self.dragged.clone(), self.area.clone());
        let (cut, set) = (self.cut.clone(), self.set.clone());
        let (field, (from, now)) = (self.field, self.past());
        Callback::from(move |event: PointerEvent| {
            if *dragged.borrow() != Some(node) {
                return;
            }
            if let Some(area) = area.cast::<Element>() {
                let at = time_at(&area, &event, &field);
                set.emit(cut.with(node, at.clamp(from, now)));
            }
        })
    }

    fn on_up(&self) -> Callback<PointerEvent> {
        let dragged = self.dragged.clone();
        Callback::from(move |_: PointerEvent| *dragged.borrow_mut() = None)
    }

    /// Whether the cut is consistent, with the messages in flight across it or the reason it is not.
    pub fn verdict(&self) -> Html {
        let (strings, crossing) = (self.strings(), self.crossing);
        let words = if !crossing.is_consistent() {
            fill(strings.cut_broken, &[&self.name_list(&crossing.broken)])
        } else {
            let channels = match crossing.in_flight[..] {
                [] => strings.cut_channels_empty.to_owned(),
                _ => fill(strings.cut_in_flight, &[&self.name_list(&crossing.in_flight)]),
            };
            format!("{} {channels}", strings.cut_consistent)
        };
        let class = match crossing.is_consistent() {
            true => "cut-verdict cut-verdict--good",
            false => "cut-verdict cut-verdict--bad",
        };
        html! { <p {class} role="status">{ words }</p> }
    }

    /// Lists the first few messages by name, and counts the rest.
    fn name_list(&self, arrows: &[&SpaceTimeArrow]) -> String {
        let strings = self.strings();
        let names: Vec<String> = arrows.iter().take(NAMED_MAX).map(|arrow| self.name(arrow)).collect();
        let names = names.join(strings.comma);
        match arrows.len().saturating_sub(NAMED_MAX) {
            0 => names,
            more => fill(strings.cut_and_more, &[&names, &more.to_string()]),
        }
    }

    fn name(&self, arrow: &SpaceTimeArrow) -> String {
        let strings = self.strings();
        let node_name = |id: NodeId| self.diagram.names.get(id.index()).map_or("?", String::as_str);
        let words = match arrow.lost {
            true => strings.cut_message_lost,
            false => strings.cut_message,
        };
        fill(words, &[arrow.letters, node_name(arrow.from), node_name(arrow.to)])
    }

    /// The cut as a table, and the messages that it divides.
    pub fn table(&self, on: &Callback<Command>) -> Html {
        let strings = self.strings();
        let row = |(id, name): (NodeId, &String)| {
            let last = self.describe_last_event(id);
            let (at, words) = match last {
                Some((at, words)) => (at.to_string(), words),
                None => (String::new(), strings.cut_none.to_owned()),
            };
            html! {
                <tr key={id.0}>
                    <th scope="row">{ name }</th>
                    <td>{ words }</td>
                    <td>{ at }</td>
                </tr>
            }
        };
        let page = Strings::of(self.lang);
        html! {
            <>
                { self.messages(on) }
                <div class="scroll" tabindex="0" role="group" aria-label={strings.cut_table}>
                    <table class="cut-table">
                        <caption class="unseen">{ strings.cut_table }</caption>
                        <thead><tr>
                            <th scope="col">{ page.more().filter_node }</th>
                            <th scope="col">{ strings.cut_column_event }</th>
                            <th scope="col">{ page.more().column_time }</th>
                        </tr></thead>
                        <tbody>{ for self.nodes().map(row) }</tbody>
                    </table>
                </div>
            </>
        }
    }

    /// The messages that cross the cut; the reader can ask for the causes of each.
    fn messages(&self, on: &Callback<Command>) -> Html {
        let strings = self.strings();
        let broken = self.crossing.broken.iter().map(|a| (a, strings.cut_breaks));
        let in_flight = self.crossing.in_flight.iter().map(|arrow| (arrow, strings.cut_crosses));
        let item = |(arrow, what): (&&SpaceTimeArrow, &'static str)| {
            let id = arrow.ended.unwrap_or(arrow.sent);
            html! {
                <li key={arrow.message.0}>
                    <button type="button" class="btn btn--link"
                        onclick={on.reform(move |_| Command::ShowCauses(id))}>{ self.name(arrow) }</button>
                    <span class="quiet">{ what }</span>
                </li>
            }
        };
        let items: Vec<Html> = broken.chain(in_flight).take(LISTED_MAX).map(item).collect();
        if items.is_empty() {
            return html! {};
        }
        html! { <ul class="cut-messages" aria-label={strings.cut_messages}>{ for items }</ul> }
    }

    /// The time and the description of the node's last event before the cut.
    fn describe_last_event(&self, node: NodeId) -> Option<(Micros, String)> {
        let (id, at) = self.cut.last_event(self.diagram, node)?;
        // Fetch the row of this one event: the latest, of any kind, before the next id.
        let rows = self.events.emit(EventQuery {
            before: Some(RecordId(id.0.saturating_add(1))),
            count: 1,
            node: Some(node),
            kinds: Vec::new(),
        });
        Some((at, rows.into_iter().next().map_or_else(String::new, |row| row.words)))
    }
}

/// The move for a key pressed on a handle. The keys follow the direction of time: down or to the right.
fn move_for_key(key: &str) -> Option<CutMove> {
    Some(match key {
        "ArrowDown" | "ArrowRight" => CutMove::Later,
        "ArrowUp" | "ArrowLeft" => CutMove::Earlier,
        "Home" => CutMove::First,
        "End" => CutMove::Last,
        _ => return None,
    })
}

/// Where a pointer is in time, on an area that spans a field.
fn time_at(area: &Element, event: &PointerEvent, field: &Field) -> Micros {
    let area = area.get_bounding_client_rect();
    let fraction = match field.across {
        true => (f64::from(event.client_x()) - area.left()) / area.width().max(1.0),
        false => (f64::from(event.client_y()) - area.top()) / area.height().max(1.0),
    };
    field.time_at(field.time.0 + fraction * (field.time.1 - field.time.0))
}
