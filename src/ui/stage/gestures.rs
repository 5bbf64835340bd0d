//! Pointer gestures on the stage: catching a moving message, choosing the nearest link, and drawing a stroke that
//! partitions the nodes. Also draws the overlay of free play. Part of the chunk `actions`.
//!
//! A [`Pick`] is a node, a link or a message. `StageTool::Look` means that no tool is selected.
//!
//! A press is interpreted when the pointer goes down. It may *catch* a message at once, which applies the tool's fault.
//! It may *aim* at a nearby message or link, which the following click selects. And it may begin a *stroke*. While a
//! partition is being chosen, `props.meant` holds its two sides.

use super::painter::sort_key;
use super::{NARROW_PX, Pick, Stage, StageProps, keys, parts, px};
use crate::scene::Point;
use crate::ui::browser::chunks::Slot;
use crate::ui::model::partition::side_of_stroke;
use crate::ui::model::stage_tool::StageTool;
use kit::board::{Board, DrawnMarks, Layout, Marks, Showing, Staging, fence};
use web_sys::Element;
use yew::prelude::*;

/// With the tool *Drop* or *Delay*, a press catches the nearest message within this distance.
const REACH_PX: f64 = 44.0;
/// Without a tool a link could be meant too, so the press must be closer.
const LOOK_REACH_PX: f64 = 24.0;
/// People aim behind a moving message, so this fraction of its path behind it also counts as a hit.
const LAG: f64 = 0.32;
/// To measure the distance to a link, it is divided into this many segments.
const LINK_SEGMENTS: u8 = 100;
/// A pointer that moves further than this is dragging.
const DRAG_PX: f64 = 20.0;
/// With more links than this, their ends have no targets.
const TARGETED_LINKS_MAX: usize = 60;
/// The distance from a link's end to its target.
const END_TARGET_OFFSET_PX: f64 = 14.0;
/// On a short link, that distance is at most this fraction of its length.
const END_TARGET_FRACTION_MAX: f64 = 0.3;
/// While a partition is being chosen: the gap between a node and its box, and the inset of the box's tick.
const BOX_PADDING: f64 = 3.0;
const TICK_INSET: f64 = 4.0;
const LEFT_BUTTON: i16 = 0;

/// The last argument is [`Stage::is_narrow`].
type BuildBoard = fn(&Staging, &Marks, &Layout, Showing, bool) -> (Board, DrawnMarks);

/// The parts of the stage that come with the chunk `actions`.
pub struct Gestures {
    pub(super) pointer: fn(&mut Stage, &StageProps, &PointerEvent) -> bool,
    pub(super) board: BuildBoard,
    pub(super) overlay: fn(&Stage, &StageProps) -> Html,
}

/// Filled by the chunk `actions`.
pub(in crate::ui) static GESTURES_SLOT: Slot<Gestures> = Slot::new();

pub static GESTURES: Gestures = Gestures { pointer: Stage::pointer, board, overlay: Stage::overlay };

/// Filled by a page that needs the layout of a resting stage, but nothing else of that chunk.
pub(in crate::ui) static RESTING_BOARD_SLOT: Slot<BuildBoard> = Slot::new();

pub(in crate::ui) static RESTING_BOARD: BuildBoard = board;

/// Builds the board. On a narrow, paused stage without a message list, a message may be drawn away from its link. So
/// while messages can be caught, each label also names the recipient.
fn board(staging: &Staging, marks: &Marks, layout: &Layout, showing: Showing, is_narrow: bool) -> (Board, DrawnMarks) {
    // A narrow stage has no room for repair buttons, so they stand in a row below it.
    let without_repairs = Marks { pins: marks.pins.clone(), remedies: Vec::new(), armed: marks.armed };
    let marks = if is_narrow { &without_repairs } else { marks };
    let may_leave_links = !staging.has_list && showing.resting && layout.size.x < NARROW_PX;
    let addressed = (staging.is_catching && may_leave_links).then(|| {
        let mut addressed = staging.clone();
        for (message, capsule) in staging.scene.messages.iter().zip(&mut addressed.capsules) {
            if let Some((capsule, to)) = capsule.as_mut().zip(staging.scene.nodes.get(message.to.index())) {
                capsule.verb = format!("→{} {}", to.name, capsule.verb);
            }
        }
        addressed
    });
    Board::marked(addressed.as_ref().unwrap_or(staging), marks, layout, showing)
}

/// What a pointer that is down is doing.
#[derive(Default)]
pub(super) struct Press {
    /// The pointer's path so far. Empty if this press cannot start a stroke.
    stroke: Vec<Point>,
    /// A nearby message or link, which the click selects instead of the element under the pointer.
    pub aimed: Option<Pick>,
    /// Whether the press has already caught a message or become a drag, so that its click is ignored.
    pub is_spent: bool,
}

impl Stage {
    /// Returns whether the stage has to be rendered again.
    fn pointer(&mut self, props: &StageProps, event: &PointerEvent) -> bool {
        let (Some(tool), Some(svg), true) = (props.tool, self.svg.cast::<Element>(), event.is_primary()) else {
            return false;
        };
        let (area, zoom) = (svg.get_bounding_client_rect(), self.size.x / self.board.size.x);
        let at = Point {
            x: (f64::from(event.client_x()) - area.left()) / zoom,
            y: (f64::from(event.client_y()) - area.top()) / zoom,
        };
        match (event.type_().as_str(), self.press.stroke.first()) {
            ("pointerdown", _) if event.button() == LEFT_BUTTON => {
                self.press = self.begin_press(props, tool, at, event)
            }
            ("pointermove", Some(from)) if self.press.is_spent || from.distance(at) > DRAG_PX => {
                // Capture fails if the pointer is already gone, which is harmless.
                let _ = svg.set_pointer_capture(event.pointer_id());
                self.press.stroke.push(at);
                self.press.is_spent = true;
                return true;
            }
            (end @ ("pointerup" | "pointercancel"), Some(_)) => {
                let stroke = core::mem::take(&mut self.press.stroke);
                if self.press.is_spent && end == "pointerup" {
                    let centres: Vec<_> = self.board.scene.nodes.iter().map(|node| (node.id, node.at)).collect();
                    props.on_side.emit(side_of_stroke(&stroke, &centres));
                }
                return self.press.is_spent;
            }
            _ => {}
        }
        false
    }

    fn begin_press(&self, props: &StageProps, tool: StageTool, at: Point, event: &PointerEvent) -> Press {
        // While a partition is being chosen, a stroke may start anywhere.
        if !props.meant.is_empty() {
            return Press { stroke: vec![at], ..Press::default() };
        }
        // Browsers move a finger's press to a nearby node or button, so its stroke may begin on anything.
        let is_finger_stroke = event.pointer_type() == "touch" && matches!(tool, StageTool::Look | StageTool::Cut);
        // Repair buttons and the hint handle their own clicks.
        if keys::is_within(event, ".remedy, .coach") {
            return Press { stroke: Vec::from_iter(is_finger_stroke.then_some(at)), ..Press::default() };
        }
        let hit = event.target().and_then(keys::picked);
        let is_catching = tool.fault().is_some();
        // A message is caught when the pointer goes down: by the click it may have arrived.
        let with_dots = true;
        let caught = || props.painter.message_near(at, REACH_PX, LAG, with_dots).map(Pick::Message);
        if let Some(pick) = is_catching.then(|| caught().or_else(|| self.link_end_near(at))).flatten() {
            props.on_pick.emit(pick);
            return Press { is_spent: true, ..Press::default() };
        }
        let is_on_background = !matches!(hit, Some(Pick::Node(_) | Pick::Message(_)));
        // Messages that are drawn as mere dots must not attract a click.
        let with_dots = false;
        let aimed = props.painter.message_near(at, LOOK_REACH_PX, LAG, with_dots).map(Pick::Message);
        let is_on_link = matches!(hit, Some(Pick::Link(..)));
        let link = || is_on_link.then(|| self.nearest_link(props, at)).flatten();
        let begins_stroke = is_finger_stroke || tool == StageTool::Cut || (tool == StageTool::Look && is_on_background);
        Press {
            stroke: Vec::from_iter(begins_stroke.then_some(at)),
            aimed: aimed.filter(|_| is_on_background && tool == StageTool::Look).or_else(link),
            ..Press::default()
        }
    }

    /// The link nearest to `at`. Among close links, the browser's hit test would always choose the one drawn last.
    fn nearest_link(&self, props: &StageProps, at: Point) -> Option<Pick> {
        let samples = parts::drawn_links(&self.board, props).flat_map(|(link, _)| {
            (0..=LINK_SEGMENTS).map(move |k| (link, link.way.at(f64::from(k) / f64::from(LINK_SEGMENTS))))
        });
        let (link, _) = samples.min_by_key(|(_, point)| sort_key(point.distance(at)))?;
        Some(Pick::Link(link.a, link.b))
    }

    /// A target near both ends of each link that is not fully cut, with the direction that leaves from that end.
    fn link_ends(&self) -> impl Iterator<Item = (Pick, Point)> {
        let links = self.board.scene.links.iter().filter(|link| !(link.cut_ab && link.cut_ba));
        links.filter(|_| self.board.scene.links.len() <= TARGETED_LINKS_MAX).flat_map(|link| {
            let fraction =
                f64::min(END_TARGET_OFFSET_PX / link.way.from.distance(link.way.to).max(1.0), END_TARGET_FRACTION_MAX);
            [
                (Pick::Link(link.a, link.b), link.way.at(fraction)),
                (Pick::Link(link.b, link.a), link.way.at(1.0 - fraction)),
            ]
        })
    }

    fn link_end_near(&self, at: Point) -> Option<Pick> {
        let near = self.link_ends().filter(|(_, end)| end.distance(at) <= REACH_PX / 2.0);
        near.min_by_key(|(_, end)| sort_key(end.distance(at))).map(|(pick, _)| pick)
    }

    /// The line between the sides that are being chosen, and a box on each node, which is ticked on the chosen side.
    fn partition_preview(&self, props: &StageProps) -> Option<Html> {
        let (board, chosen) = (&self.board, props.meant.first()?);
        let boxes = board.scene.nodes.iter().zip(&board.figures).map(|(node, figure)| {
            let (Point { x, y }, size) = (figure.area.at, figure.area.size);
            let (tick_x, tick_y) = (x + size.x / 2.0 - TICK_INSET, y + size.y / 2.0 - TICK_INSET);
            let corner = format!("translate({} {})", px(tick_x), px(tick_y));
            let (left, top) = (x - size.x / 2.0 - BOX_PADDING, y - size.y / 2.0 - BOX_PADDING);
            let (width, height) = (size.x + 2.0 * BOX_PADDING, size.y + 2.0 * BOX_PADDING);
            html! {
                <g class={classes!("side-box", chosen.contains(&node.id).then_some("side-box--chosen"))}>
                    <rect x={px(left)} y={px(top)} width={px(width)} height={px(height)} rx="13" />
                    if !figure.is_dot { <g transform={corner}><circle r="11" /><path d="M-5 0l3.5 4L5-4" /></g> }
                </g>
            }
        });
        let line = fence(&board.scene, &props.staging.servers, &props.meant, board.size);
        Some(html! { <g aria-hidden="true"><path class="split--meant" d={line} />{ for boxes }</g> })
    }

    /// What lies over the board: the numbers of consequences, the repairs, and lines that are being drawn.
    fn overlay(&self, props: &StageProps) -> Html {
        let stroke: Vec<String> = self.press.stroke.iter().map(|at| format!("{},{}", px(at.x), px(at.y))).collect();
        let ends = self.link_ends().filter(|_| props.tool.and_then(StageTool::fault).is_some());
        let buttons = self.marks.buttons.iter().map(|(remedy, markup)| {
            let inputs = remedy.inputs.clone();
            let repair = props.on_repair.reform(move |()| inputs.clone());
            let on_key = repair.filter_reform(|event: KeyboardEvent| {
                matches!(event.key().as_str(), "Enter" | " ").then(|| event.prevent_default())
            });
            html! {
                <g key={remedy.words.clone()} class="remedy" role="button" tabindex="0" aria-label={remedy.words.clone()}
                    onclick={repair.reform(|_: MouseEvent| ())} onkeydown={move |event| _ = on_key.emit(event)}>
                    { parts::markup(markup) }
                </g>
            }
        });
        html! {
            <>
                { self.partition_preview(props) }
                <g class="link-ends">{ for ends.map(|(_, at)| html! { <circle cx={px(at.x)} cy={px(at.y)} r="3.5" /> }) }</g>
                <g class="remedies">{ for buttons }</g>
                { parts::layer("play-marks", &self.marks.markup) }
                if stroke.len() > 1 { <polyline class="lasso" points={stroke.join(" ")} /> }
            </>
        }
    }
}
