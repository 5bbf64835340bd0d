//! The stage. The kit's [`Board`] draws it; this makes its parts pressable, and the [`Painter`] moves them between
//! steps.

mod keys;
mod message;
mod painter;
mod parts;
pub mod pick;
pub mod shapes;
pub mod words;

pub(super) use keys::picked;
pub use keys::{element_of, focus};
pub use painter::Painter;
pub use pick::Pick;
pub use shapes::px;

use crate::i18n::{Lang, fill};
use crate::scene::{Glyph, Point, SceneLink, Way, crossed};
use crate::sim::{Micros, NodeId};
use crate::strings::Strings;
use crate::ui::named::{Named, Part, legend};
use crate::ui::panels::prose::Prose;
use crate::ui::play::is_touch;
use crate::ui::size::Watch;
use kit::board::{Board, Layout, Showing, Staging, fence, segment};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The stage of a laptop. A larger one is drawn as this is, and enlarged.
const USUAL: Point = Point {
    x: 1006.0,
    y: 470.0,
};
/// An audience sees a smaller stage, enlarged more.
const FAR: Point = Point { x: 900.0, y: 375.0 };
/// The stage of a phone.
const TALL: Point = Point { x: 390.0, y: 412.0 };
/// Plates have no room on a stage smaller than this, so there the whole drawing is made smaller.
const LEAST: Point = Point { x: 320.0, y: 270.0 };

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
    /// The nodes by which a property has just broken; all others step back.
    #[prop_or_default]
    pub guilty: Rc<Vec<NodeId>>,
    /// The items that the hovered word refers to, which are highlighted.
    #[prop_or_default]
    pub named: Named,
    /// The groups that are being chosen for a partition: the line between them is shown.
    #[prop_or_default]
    pub meant: Rc<Vec<Vec<NodeId>>>,
    /// True while a line drawn across links cuts them.
    #[prop_or_default]
    pub cutting: bool,
    /// True when it is seen from far away.
    #[prop_or_default]
    pub far: bool,
    /// True while a node says that it can be pressed.
    #[prop_or_default]
    pub coach: bool,
    /// True when the space key opens menus too; false while it plays and pauses.
    #[prop_or(true)]
    pub space_opens: bool,
    /// Something was clicked, or Enter pressed on it.
    pub on_pick: Callback<Pick>,
    /// A line was drawn across these links.
    #[prop_or_default]
    pub on_cut: Callback<Vec<(NodeId, NodeId)>>,
}

impl StageProps {
    fn has_board_of(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.staging, &other.staging)
            && (self.resting, self.lang, self.coach) == (other.resting, other.lang, other.coach)
            && (self.prose, self.far) == (other.prose, other.far)
            && self.painter == other.painter
    }
}

impl PartialEq for StageProps {
    fn eq(&self, other: &Self) -> bool {
        self.has_board_of(other)
            && (&self.lit, &self.guilty, &self.meant) == (&other.lit, &other.guilty, &other.meant)
            && self.named == other.named
            && (self.open, self.cutting, self.space_opens)
                == (other.open, other.cutting, other.space_opens)
    }
}

/// What happens to the stage.
pub enum StageMsg {
    /// It has this size, in CSS pixels.
    Size(Point),
    /// A pointer went down, here, while cutting.
    Down(Point, i32),
    /// It moved.
    Move(Point),
    /// It went up, or away.
    Up,
}

/// The stage. It fills the element that holds it.
pub struct Stage {
    svg: NodeRef,
    watch: Option<Watch>,
    size: Point,
    layout: Layout,
    board: Rc<Board>,
    /// The line that the pointer draws.
    drawn: Option<(Point, Point)>,
}

impl Component for Stage {
    type Message = StageMsg;
    type Properties = StageProps;

    fn create(ctx: &Context<Self>) -> Self {
        // The page is made out of sight, where nothing has a size yet.
        let width = web_sys::window().and_then(|window| window.inner_width().ok()?.as_f64());
        let is_narrow = width.is_some_and(|width| width < 600.0);
        let mut stage = Self {
            svg: NodeRef::default(),
            watch: None,
            size: if is_narrow { TALL } else { USUAL },
            layout: Layout::default(),
            board: Rc::default(),
            drawn: None,
        };
        stage.draw(ctx.props());
        stage
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &StageProps) -> bool {
        if !ctx.props().has_board_of(before) {
            self.draw(ctx.props());
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: StageMsg) -> bool {
        match msg {
            StageMsg::Size(size) if size == self.size => return false,
            StageMsg::Size(size) => {
                self.size = size;
                self.draw(ctx.props());
            }
            StageMsg::Down(at, pointer) => {
                if let Some(svg) = self.svg.cast::<Element>() {
                    // Capture fails if the pointer is already gone, which is harmless.
                    let _ = svg.set_pointer_capture(pointer);
                }
                self.drawn = Some((at, at));
            }
            StageMsg::Move(at) => match &mut self.drawn {
                Some((_, to)) => *to = at,
                None => return false,
            },
            StageMsg::Up => match self.drawn.take() {
                Some((from, to)) if from.distance(to) > 20.0 => {
                    ctx.props().on_cut.emit(self.links_under(from, to));
                }
                Some(_) => {}
                None => return false,
            },
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, board) = (ctx.props(), &self.board);
        let (lang, space_opens) = (props.lang, props.space_opens);
        let on_click = props
            .on_pick
            .filter_reform(|event: MouseEvent| keys::picked(event.target()?));
        let on_key = props
            .on_pick
            .filter_reform(move |event| keys::on_key(event, space_opens));
        let class = classes!(
            "stage__svg",
            props.cutting.then_some("stage__svg--cutting"),
            props.named.part.map(Part::class),
        );
        html! {
            <svg ref={self.svg.clone()} {class} role="group" aria-label={words::STAGE.get(lang)}
                viewBox={format!("0 0 {} {}", px(board.size.x), px(board.size.y))} preserveAspectRatio="xMinYMin"
                onclick={move |event| _ = on_click.emit(event)} onkeydown={move |event| _ = on_key.emit(event)}
                onpointerdown={self.pointer(ctx, |at, event| StageMsg::Down(at, event.pointer_id()))}
                onpointermove={self.pointer(ctx, |at, _| StageMsg::Move(at))}
                onpointerup={self.pointer(ctx, |_, _| StageMsg::Up)}
                onpointercancel={self.pointer(ctx, |_, _| StageMsg::Up)}>
                { parts::layer("backdrop", &board.backdrop) }
                <g class="ground">{ parts::markup(&board.ground) }</g>
                if props.meant.len() > 1 {
                    <path class="split--meant" d={fence(&board.scene, &props.meant, board.size)} />
                }
                <g class="links" role="group" aria-label={words::LINKS.get(lang)}>{ parts::links(board, props) }</g>
                { parts::layer("trails", &board.trails) }
                <g class="nodes" role="group" aria-label={words::NODES.get(lang)}>{ parts::nodes(board, props) }</g>
                <g class="messages" role="group" aria-label={words::MESSAGES.get(lang)}>{ message::all(board, props) }</g>
                { parts::layer("notes", &board.notes) }
                if board.scene.undrawn > 0 {
                    <text x="50%" y="99%" text-anchor="middle" font-size="14">
                        { fill(Strings::of(lang).undrawn, &[&board.scene.undrawn.to_string()]) }
                    </text>
                }
                if let Some((from, to)) = self.drawn {
                    <path class="lasso" d={segment(from, to)} />
                }
            </svg>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let Some(svg) = self.svg.cast::<Element>() else {
            return;
        };
        if self.watch.is_none() {
            let on_size = ctx.link().callback(StageMsg::Size);
            self.watch = svg
                .parent_element()
                .and_then(|frame| Watch::new(frame, on_size));
        }
        ctx.props().painter.attach(&self.board, &svg);
    }
}

impl Stage {
    /// How many CSS pixels a unit of the drawing is.
    fn zoom(&self, props: &StageProps) -> f64 {
        let within = |size: Point| f64::min(self.size.x / size.x, self.size.y / size.y);
        within(if props.far { FAR } else { USUAL })
            .max(1.0)
            .min(within(LEAST))
    }

    fn draw(&mut self, props: &StageProps) {
        let (x, y) = (
            self.size.x / self.zoom(props),
            self.size.y / self.zoom(props),
        );
        self.layout.update(&props.staging, Point { x, y });
        let name_of =
            |glyph: &Glyph| Some(legend(props.prose?).find(|kind| kind.is_of(glyph))?.name);
        let hint = || {
            if is_touch() {
                &words::TAP
            } else {
                &words::CLICK
            }
        };
        let showing = Showing {
            now: props.resting.unwrap_or_default(),
            resting: props.resting.is_some(),
            lang: props.lang,
            name_of: &name_of,
        };
        let mut board = Board::new((*props.staging).clone(), &self.layout, showing);
        if let Some(server) = props.staging.servers.first().filter(|_| props.coach) {
            board.hint(&self.layout, *server, hint().get(props.lang));
        }
        self.board = Rc::new(board);
    }

    /// The links that a line crosses. They are drawn up to the edges of plates, but reach to their middles.
    fn links_under(&self, from: Point, to: Point) -> Vec<(NodeId, NodeId)> {
        let mut scene = self.board.scene.clone();
        let middle = |id: NodeId| scene.nodes[id.index()].at;
        let pieces = scene.links.iter().flat_map(|link| {
            let first = Way::line(middle(link.a), link.way.from);
            let last = Way::line(link.way.to, middle(link.b));
            [first, link.way, last].map(|way| SceneLink { way, ..*link })
        });
        scene.links = pieces.collect();
        let mut links = crossed(&scene, from, to);
        links.dedup();
        links
    }

    /// A pointer event as a message, with its place in the drawing; nothing unless cutting.
    fn pointer(
        &self,
        ctx: &Context<Self>,
        make: fn(Point, &PointerEvent) -> StageMsg,
    ) -> Callback<PointerEvent> {
        let (svg, cutting, zoom) = (
            self.svg.clone(),
            ctx.props().cutting,
            self.zoom(ctx.props()),
        );
        ctx.link().batch_callback(move |event: PointerEvent| {
            let area = svg
                .cast::<Element>()
                .filter(|_| cutting)?
                .get_bounding_client_rect();
            let x = (f64::from(event.client_x()) - area.left()) / zoom;
            let y = (f64::from(event.client_y()) - area.top()) / zoom;
            Some(make(Point { x, y }, &event))
        })
    }
}
