//! The stage. The kit's [`Board`] draws it; this makes its parts pressable, and the [`Painter`] moves them between
//! steps.

pub(super) mod gestures;
pub(super) mod in_flight;
mod keys;
pub(super) mod menus;
mod message;
pub(super) mod node_table;
mod painter;
mod parts;
pub(super) mod pick;
pub(super) mod picture;
pub(super) mod shapes;
pub(super) mod terms;
pub(super) mod timeline;
mod tool_bar;
pub(super) mod transport;
pub(super) mod violation_card;
pub(super) mod words;

pub(super) use super::model::stage_tool::StageTool;
pub use keys::element_of;
pub(super) use keys::picked;
pub use painter::Painter;
pub use pick::Pick;
pub use shapes::px;
pub(super) use tool_bar::ToolBar;

use crate::i18n::{Lang, fill};
use crate::scene::{Glyph, Point, Vital};
use crate::sim::{Input, Micros, NodeId};
use crate::strings::Strings;
use crate::ui::browser::animation::is_touch;
use crate::ui::browser::prose::Prose;
use crate::ui::browser::size::Watch;
use crate::ui::stage::terms::{Named, Part, legend};
use gestures::{GESTURES_SLOT, Press, RESTING_BOARD_SLOT};
use kit::board::{Board, Changes, DrawnMarks, Fitting, Layout, Marks, Showing, Staging};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The reference size on a laptop. A stage larger than its reference size is magnified instead of spread out.
const LAPTOP_SIZE: Point = Point { x: 1006.0, y: 470.0 };
/// The reference size in presenter mode. It is smaller, so that everything is magnified more.
const PRESENTER_SIZE: Point = Point { x: 900.0, y: 375.0 };
/// Free play leaves a presenter's stage less space. This reference size keeps the magnification the same.
const PRESENTER_PLAY_SIZE: Point = Point { x: 870.0, y: 362.0 };
/// A narrower window is taken for a phone's.
const PHONE_WIDTH_LIMIT: f64 = 600.0;
/// A narrower stage is a phone's.
const NARROW_PX: f64 = 560.0;
/// The stage of a phone.
const PHONE_SIZE: Point = Point { x: 390.0, y: 412.0 };
/// The reference size in presenter mode beside a large chart or table of logs.
const PRESENTER_SIDE_SIZE: Point = Point { x: 390.0, y: 364.0 };
/// Plates have no room on a stage smaller than this, so there the whole drawing is made smaller.
const MIN_SIZE: Point = Point { x: 320.0, y: 270.0 };

/// If the stage's height changes by this much, as when an opening gives way to the controls, the plates glide.
const GLIDE_HEIGHT_MIN_PX: f64 = 100.0;

/// The stage's properties.
#[derive(Properties)]
pub struct StageProps {
    /// What to draw.
    pub staging: Rc<Staging>,
    /// The time, while the run stands still.
    #[prop_or_default]
    pub resting: Option<Micros>,
    /// The language.
    pub lang: Lang,
    /// The lesson's prose, whose glossary names the kinds of messages.
    #[prop_or_default]
    pub prose: Option<Prose>,
    /// Updates the moving parts.
    pub painter: Painter,
    /// The thing whose menu is open.
    #[prop_or_default]
    pub open: Option<Pick>,
    /// The nodes that a *Why?* lights.
    #[prop_or_default]
    pub lit: Rc<Vec<NodeId>>,
    /// The nodes involved in the violation that is shown. All others are dimmed.
    #[prop_or_default]
    pub guilty: Rc<Vec<NodeId>>,
    /// The items that the hovered word refers to, which are highlighted.
    #[prop_or_default]
    pub named: Named,
    /// While a partition is being chosen: the chosen side and the other.
    #[prop_or_default]
    pub meant: Rc<Vec<Vec<NodeId>>>,
    /// The tool in hand. Without one, things can only be pressed.
    #[prop_or_default]
    pub tool: Option<StageTool>,
    /// The annotations of free play, such as repair buttons.
    #[prop_or_default]
    pub marks: Option<Rc<Marks>>,
    /// The repair on a fault was pressed.
    #[prop_or_default]
    pub on_repair: Callback<Vec<Input>>,
    /// True in presenter mode.
    #[prop_or_default]
    pub far: bool,
    /// The size above which the drawing is magnified, in place of the usual one.
    #[prop_or_default]
    pub reference_size: Option<Point>,
    /// The size at which it is drawn until it has been measured, in place of a guess.
    #[prop_or_default]
    pub first_size: Option<Point>,
    /// True for a low stage that keeps the size of its letters, and leaves out the nodes that stand aside.
    #[prop_or_default]
    pub is_compact: bool,
    /// Whether one node shows the hint "Click to break it".
    #[prop_or_default]
    pub coach: bool,
    /// True when the space key opens menus too; false while it plays and pauses.
    #[prop_or(true)]
    pub space_opens: bool,
    /// Something was clicked, or Enter pressed on it.
    pub on_pick: Callback<Pick>,
    /// A stroke was drawn round these nodes.
    #[prop_or_default]
    pub on_side: Callback<Vec<NodeId>>,
}

impl StageProps {
    fn draws_same_board(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.staging, &other.staging)
            && (self.resting, self.lang, self.coach) == (other.resting, other.lang, other.coach)
            && (self.prose, self.far) == (other.prose, other.far)
            && self.painter == other.painter
            && self.marks == other.marks
    }
}

impl PartialEq for StageProps {
    fn eq(&self, other: &Self) -> bool {
        self.draws_same_board(other)
            && (&self.lit, &self.guilty, &self.meant) == (&other.lit, &other.guilty, &other.meant)
            && (&self.named, self.tool) == (&other.named, other.tool)
            && (self.open, self.space_opens) == (other.open, other.space_opens)
    }
}

/// What happens to the stage.
pub enum StageMsg {
    /// It has this size, in CSS pixels.
    Size(Point),
    /// A pointer went down, moved, or went up.
    Pointer(PointerEvent),
    /// There was a click, on this thing or on none.
    Click(Option<Pick>),
}

/// The stage. It fills the element that holds it.
pub struct Stage {
    svg: NodeRef,
    watch: Option<Watch>,
    size: Point,
    layout: Layout,
    fitting: Fitting,
    board: Rc<Board>,
    marks: DrawnMarks,
    press: Press,
    /// The node that the hint points at.
    hinted: Option<NodeId>,
    /// The nodes that are down, and whose crash the reader has watched.
    struck: Vec<NodeId>,
    /// False while `size` is a guess.
    is_measured: bool,
    /// When the plates move, each glides in from its old position. These are the offsets to start from.
    glide_offsets: Vec<Point>,
    /// How many glides there have been. Its parity alternates between two identical CSS animations.
    glide_count: u32,
}

impl Component for Stage {
    type Message = StageMsg;
    type Properties = StageProps;

    fn create(ctx: &Context<Self>) -> Self {
        // The first render is off-screen, where nothing can be measured, so guess the size from the window.
        let width = web_sys::window().and_then(|window| window.inner_width().ok()?.as_f64());
        let is_narrow = width.is_some_and(|width| width < PHONE_WIDTH_LIMIT);
        let mut stage = Self {
            svg: NodeRef::default(),
            watch: None,
            size: ctx.props().first_size.unwrap_or(if is_narrow { PHONE_SIZE } else { LAPTOP_SIZE }),
            layout: if ctx.props().is_compact { Layout::compact() } else { Layout::default() },
            fitting: Fitting::default(),
            board: Rc::default(),
            marks: DrawnMarks::default(),
            press: Press::default(),
            hinted: None,
            struck: Vec::new(),
            is_measured: false,
            glide_offsets: Vec::new(),
            glide_count: 0,
        };
        stage.layout.changes.note(&ctx.props().staging.plates, js_sys::Date::now(), false);
        stage.draw(ctx.props());
        stage
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &StageProps) -> bool {
        let props = ctx.props();
        if !props.draws_same_board(before) {
            let old = self.board.clone();
            self.note_changes(props, before);
            self.draw(props);
            if props.staging.partition != before.staging.partition {
                self.glide_from(&old);
            }
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: StageMsg) -> bool {
        match msg {
            StageMsg::Size(size) => {
                let was_measured = core::mem::replace(&mut self.is_measured, true);
                if size == self.size {
                    return false;
                }
                let (old, is_leap) = (self.board.clone(), (size.y - self.size.y).abs() >= GLIDE_HEIGHT_MIN_PX);
                self.size = size;
                self.draw(ctx.props());
                if was_measured && is_leap {
                    self.glide_from(&old);
                }
            }
            StageMsg::Pointer(event) => {
                return GESTURES_SLOT.get().is_some_and(|gestures| (gestures.pointer)(self, ctx.props(), &event));
            }
            StageMsg::Click(hit) => {
                let press = core::mem::take(&mut self.press);
                if let Some(pick) = press.aimed.or(hit).filter(|_| !press.is_spent) {
                    ctx.props().on_pick.emit(pick);
                }
                return false;
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, board) = (ctx.props(), &self.board);
        let (lang, space_opens) = (props.lang, props.space_opens);
        let hinted = self.hinted.map(Pick::Node);
        let on_click = ctx.link().callback(move |event: MouseEvent| {
            let on_hint = hinted.filter(|_| keys::is_within(&event, ".coach"));
            StageMsg::Click(on_hint.or_else(|| keys::clicked(&event)))
        });
        let pointer = ctx.link().callback(StageMsg::Pointer);
        let on_key = props.on_pick.filter_reform(move |event| keys::on_key(event, space_opens));
        // In free play and beside the hint, the messages matter more than the notes.
        let are_messages_on_top = props.marks.is_some() || props.coach;
        let class = classes!(
            "stage__svg",
            (!props.meant.is_empty()).then_some("stage__svg--cutting"),
            // An animation starts again when its name changes.
            (self.glide_count > 0)
                .then_some(["stage__svg--glide", "stage__svg--glide-again"][self.glide_count as usize % 2]),
            props.named.part.map(Part::class),
            self.layout.has_discs.then_some("stage__svg--discs"),
            props.resting.map(|_| "stage__svg--paused"),
            self.is_narrow().then_some("stage__svg--narrow"),
        );
        html! {
            <svg ref={self.svg.clone()} {class} role="group" aria-label={words::STAGE.get(lang)}
                viewBox={format!("0 0 {} {}", px(board.size.x), px(board.size.y))} preserveAspectRatio="xMinYMin"
                onclick={on_click} onkeydown={move |event| _ = on_key.emit(event)}
                onpointerdown={&pointer} onpointermove={&pointer} onpointerup={&pointer} onpointercancel={&pointer}>
                <g class="ground">{ parts::markup(&board.ground) }</g>
                { parts::layer("backdrop", &board.backdrop) }
                if !board.lamps.is_empty() {
                    <g class="lamps" role="img" aria-label={board.lamp_words.clone()}>{ parts::markup(&board.lamps) }</g>
                }
                <g class="links" role="group" aria-label={words::LINKS.get(lang)}>{ parts::links(board, props) }</g>
                { parts::layer("trails", &board.trails) }
                { parts::layer("flights", &board.flights.shared) }
                { parts::layer("flights", &board.flights.own) }
                <g class="nodes" role="group" aria-label={words::NODES.get(lang)}>{ parts::nodes(board, &self.glide_offsets, &self.struck, props) }</g>
                { parts::layer("flights", &board.flights.over_plates) }
                if are_messages_on_top { { parts::layer("notes", &board.notes) } }
                <g class="messages" role="group" aria-label={words::MESSAGES.get(lang)}>{ message::all(board, props) }</g>
                if !are_messages_on_top { { parts::layer("notes", &board.notes) } }
                if board.scene.undrawn > 0 {
                    <text x="50%" y="99%" text-anchor="middle" font-size="14">
                        { fill(Strings::of(lang).undrawn, &[&board.scene.undrawn.to_string()]) }
                    </text>
                }
                { GESTURES_SLOT.get().map(|gestures| (gestures.overlay)(self, props)) }
            </svg>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let Some(svg) = self.svg.cast::<Element>() else {
            return;
        };
        if self.watch.is_none() {
            let on_size = ctx.link().callback(StageMsg::Size);
            self.watch = svg.parent_element().and_then(|frame| Watch::new(frame, on_size));
        }
        ctx.props().painter.attach(&self.board, &svg);
    }
}

impl Stage {
    /// CSS pixels per unit of the drawing: above 1 if the stage exceeds its reference size, and below 1 only if it is
    /// smaller than `MIN_SIZE`.
    fn zoom(&self, props: &StageProps) -> f64 {
        let scale_to_fit = |size: Point| f64::min(self.size.x / size.x, self.size.y / size.y);
        let presenter_size = if props.marks.is_some() { PRESENTER_PLAY_SIZE } else { PRESENTER_SIZE };
        let min_size = if props.is_compact || props.reference_size.is_some() || props.staging.has_discs(self.size.x) {
            // These layouts adapt to any height, so only the width can shrink them.
            Point { y: 0.0, ..MIN_SIZE }
        } else {
            MIN_SIZE
        };
        let reference_size = match (props.staging.is_beside_main_picture(), props.far) {
            (true, true) => PRESENTER_SIDE_SIZE,
            (true, false) => PHONE_SIZE,
            (false, true) => presenter_size,
            (false, false) => LAPTOP_SIZE,
        };
        scale_to_fit(props.reference_size.unwrap_or(reference_size)).max(1.0).min(scale_to_fit(min_size))
    }

    /// This uses the width on the screen. The drawing's own width depends on the height, which the row of repairs
    /// changes, so the row could appear and disappear for ever.
    fn is_narrow(&self) -> bool {
        self.size.x < NARROW_PX
    }

    /// Finds the facts that have changed and the nodes that have crashed since the board was last drawn.
    fn note_changes(&mut self, props: &StageProps, before: &StageProps) {
        // Neither a translation nor a run that starts again is a change of what a node holds.
        if props.lang != before.lang || props.staging.stepped_at < before.staging.stepped_at {
            self.layout.changes = Changes::default();
        }
        let stays_paused = props.resting.is_some() && before.resting.is_some();
        self.layout.changes.note(&props.staging.plates, js_sys::Date::now(), stays_paused);
        let is_scrubbing = stays_paused && props.resting != before.resting;
        for (node, earlier) in props.staging.scene.nodes.iter().zip(&before.staging.scene.nodes) {
            if node.vital != Vital::Down {
                self.struck.retain(|id| *id != node.id);
            } else if earlier.vital != Vital::Down && !is_scrubbing {
                self.struck.push(node.id);
            }
        }
    }

    /// Lets the plates glide from their places on an earlier board, if any has moved.
    fn glide_from(&mut self, old: &Board) {
        let pairs = old.figures.iter().zip(&self.board.figures);
        let moves = pairs.map(|(was, is)| Point { x: was.area.at.x - is.area.at.x, y: was.area.at.y - is.area.at.y });
        if moves.clone().any(|by| by != Point::default()) {
            self.glide_offsets = moves.collect();
            self.glide_count += 1;
        }
    }

    fn draw(&mut self, props: &StageProps) {
        let (x, y) = (self.size.x / self.zoom(props), self.size.y / self.zoom(props));
        let name_of = |glyph: &Glyph| Some(legend(props.prose?).find(|kind| kind.is_of(glyph))?.name);
        let hint = || {
            if is_touch() { &words::TAP } else { &words::CLICK }
        };
        let showing = Showing {
            now: props.resting.unwrap_or_default(),
            resting: props.resting.is_some(),
            lang: props.lang,
            name_of: &name_of,
        };
        let (staging, marks) = (&*props.staging, props.marks.clone().unwrap_or_default());
        let is_narrow = self.is_narrow();
        let mut draw = |layout: &Layout| match GESTURES_SLOT.get().map(|it| &it.board).or(RESTING_BOARD_SLOT.get()) {
            Some(build) => {
                let (board, drawn_marks) = build(staging, &marks, layout, showing, is_narrow);
                self.marks = drawn_marks;
                board
            }
            None => Board::moving(staging, layout, showing),
        };
        let mut board = self.fitting.draw(&mut self.layout, staging, Point { x, y }, showing.resting, &mut draw);
        self.hinted = node_for_hint(&board, staging).filter(|_| props.coach);
        if let Some(server) = self.hinted {
            board.hint(&self.layout, server, hint().get(props.lang));
        }
        self.board = Rc::new(board);
    }
}

/// The node for the hint "Click to break it": the leader, or else a server, preferably one with room above
/// it.
fn node_for_hint(board: &Board, staging: &Staging) -> Option<NodeId> {
    let nodes = &board.scene.nodes;
    let leader = nodes.iter().find(|node| node.glance.crowned).map(|node| node.id);
    let is_below_top_row = |id: NodeId| {
        let node = nodes.iter().find(|node| node.id == id);
        node.is_some_and(|node| nodes.iter().any(|other| other.at.y < node.at.y))
    };
    // Lamps leave no room for a hint above the top row.
    let with_room = staging.servers.iter().find(|id| staging.lamps.is_empty() || is_below_top_row(**id));
    leader.or(with_room.or(staging.servers.first()).copied())
}
