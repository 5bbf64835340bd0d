//! The Space-time tab: a line for each node, time along it, and an arrow for each message (Lamport 1978). A click on
//! an arrow or a mark asks why. A cut can be drawn across it, and another branch below it.
//!
//! A *cut* picks a time on each node's line, to test whether those states are consistent. A *branch* is an alternative
//! history, which begins where the reader acted in the past.
//!
//! Each render reads the visible time range from the run, filters it, and lays out one [`Field`] per branch in the
//! available [`Room`]. The [`Scope`] holds the reader's zoom and pan, and yields that range as an [`Axis`].

mod annotations;
mod cut;
mod field;
mod finder;
mod gestures;
mod layout;
mod toolbar;

use super::Describe;
use cut::CutView;
use field::{Drawing, Field};
use gestures::{Grab, Listeners};
use layout::Room;

use crate::i18n::Lang;
use crate::scene::{Axis, Scope};
use crate::session::{BranchInfo, Crossing, Cut, EventRow, News, Sieve, Sort, SpaceTime};
use crate::sim::{Micros, NodeId, RecordId};
use crate::strings::{DiagramStrings, MoreStrings};
use crate::ui::browser::settings::{Prefs, Settings};
use crate::ui::model::command::Command;
use crate::ui::model::queries::{EventQuery, Window};
use crate::ui::stage::px;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The approximate maximum number of messages and events drawn: more would be indistinguishable.
const DRAWN_MAX: usize = 450;
/// The maximum number of messages requested from the run: twice as many as in a busy minute.
const REQUESTED_MAX: usize = 40_000;
/// How much time is shown at first.
const INITIAL_SPAN: Micros = Micros::from_ms(200);

/// The properties of [`SpaceTimePanel`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The lesson.
    #[prop_or_default]
    pub lesson: &'static str,
    /// Changes whenever the query's result changes.
    pub revision: u32,
    /// The time that is shown.
    pub now: Micros,
    /// Gives the window.
    pub query: Callback<Window, SpaceTime>,
    /// Gives rows of the events table.
    pub events: Callback<EventQuery, Vec<EventRow>>,
    /// Describes the run; required for saving a picture.
    #[prop_or_default]
    pub tell: Option<Callback<Describe, String>>,
    /// The branches.
    #[prop_or_default]
    pub branches: Rc<Vec<BranchInfo>>,
    /// The causes that are lit.
    pub why: Rc<[EventRow]>,
    /// Called with the reader's actions.
    pub on: Callback<Command>,
}

/// The diagram's messages.
pub enum Msg {
    /// The pane was resized to this width.
    Width(f64),
    /// Zoom to the next round span: 1, 2 or 5 times a power of ten.
    Zoom {
        /// The next wider one, or the next closer one.
        wider: bool,
    },
    /// Zoom continuously, around the pointer.
    Magnify {
        /// The factor by which to scale the span.
        factor: f64,
        /// The pointer's position along the time axis.
        along: f64,
    },
    /// Pan forwards by this many thousandths of the span, or backwards if negative.
    Pan(i64),
    /// To the beginning of the run.
    First,
    /// Jump to the present, and follow it.
    Present,
    /// The diagram is being dragged.
    Drag {
        /// The start of the visible time range when the drag began.
        from: Micros,
        /// How far the pointer has moved along the axis since.
        by: f64,
    },
    /// Show only the events that involve this node.
    Node(Option<NodeId>),
    /// Show or hide one kind of message or event.
    Toggle(Sort),
    /// Another branch is to be drawn below, or none.
    Compare(Option<usize>),
    /// An event was found.
    Found(Option<(RecordId, Micros)>),
    /// A cut is drawn, moved, or taken away.
    Cut(Option<Cut>),
}

/// The space-time diagram.
pub struct SpaceTimePanel {
    /// The visible time range. `Scope::along` makes one that follows the present.
    scope: Scope,
    /// The end of the known time range at the last render.
    end: Micros,
    width: f64,
    pub(super) filter: Sieve,
    /// Every kind of message and event seen so far, so that their filter buttons stay when the window moves.
    pub(super) sorts: RefCell<Vec<Sort>>,
    /// The branch that is drawn below.
    pub(super) other: Option<usize>,
    /// The event that the text search has selected.
    found: Option<RecordId>,
    pub(super) cut: Option<Cut>,
    /// Where the drag that pans the diagram began.
    grab: Grab,
    pane: NodeRef,
    /// The element in which the cut's handles move.
    area: NodeRef,
    /// The node whose handle of the cut is being dragged.
    dragged: Rc<RefCell<Option<NodeId>>>,
    listeners: Option<Listeners>,
}

/// One branch as it is drawn.
pub(super) struct Shown {
    pub diagram: SpaceTime,
    /// The time up to which the branch has been simulated.
    pub known: Micros,
    /// How many of the messages and events in the window are left out.
    pub left_out: usize,
    /// The events unique to this branch, when two are compared.
    pub news: Option<News>,
}

impl Component for SpaceTimePanel {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        Self {
            scope: Scope::along(INITIAL_SPAN),
            end: ctx.props().now,
            width: layout::WIDTH,
            filter: Sieve::default(),
            sorts: RefCell::default(),
            other: None,
            found: None,
            cut: None,
            grab: Grab::default(),
            pane: NodeRef::default(),
            area: NodeRef::default(),
            dragged: Rc::default(),
            listeners: None,
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        let branches = &ctx.props().branches;
        // A restarted run has different branches, and the current branch need not be shown twice.
        let is_comparable = |id: &usize| branches.get(*id).is_some_and(|branch| !branch.current);
        self.other = self.other.filter(is_comparable);
        let end = self.end_of(ctx.props());
        // If the present has just left the window, start following it.
        self.scope = self.scope.gone_on(self.end, end);
        self.end = end;
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let end = self.end;
        let (axis_start_px, axis_end_px) = self.room().time();
        match msg {
            // A pane without width is being removed.
            Msg::Width(width) if width < 1.0 || (width - self.width).abs() < 1.0 => return false,
            Msg::Width(width) => self.width = width,
            Msg::Zoom { wider } => {
                self.scope = self.scope.zoomed(end, self.scope.round(wider), None);
            }
            Msg::Magnify { factor, along } => {
                let fraction = ((along - axis_start_px) / (axis_end_px - axis_start_px)).clamp(0.0, 1.0);
                let offset = Micros((self.scope.span.0 as f64 * fraction) as u64);
                let around = self.scope.axis(end).from + offset;
                let span = Micros((self.scope.span.0 as f64 * factor) as u64);
                self.scope = self.scope.zoomed(end, span, Some(around));
            }
            Msg::Pan(thousandths) => self.scope = self.scope.panned(end, thousandths),
            Msg::First => self.scope = self.scope.moved(end, Micros::ZERO),
            Msg::Present => self.scope = Scope::along(self.scope.span),
            Msg::Drag { from, by } => {
                let moved = by.abs() / (axis_end_px - axis_start_px) * self.scope.span.0 as f64;
                let moved = Micros(moved as u64);
                let from = if by > 0.0 { from - moved } else { from + moved };
                self.scope = self.scope.moved(end, from);
            }
            Msg::Node(node) => self.filter.node = node,
            Msg::Toggle(sort) => self.filter.toggle(sort),
            Msg::Compare(other) => self.compare(ctx.props(), other),
            Msg::Found(found) => {
                self.found = found.map(|found| found.0);
                if let Some((_, at)) = found {
                    self.scope = self.scope.showing(end, at);
                }
            }
            Msg::Cut(cut) => self.cut = cut,
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if first {
            self.listeners = gestures::listen(ctx.link(), &self.pane);
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, lang) = (ctx.props(), lang(ctx));
        let axis = self.scope.axis(self.end);
        // A comparison reads the current branch by its id, which includes its known future. `None` reads up to
        // now.
        let branch = self.other.and_then(|_| current(&props.branches));
        let unfiltered = read_window(props, axis, branch);
        // Any omitted message could make a cut inconsistent or be in flight across it.
        let can_check_cut = self.other.is_none() && unfiltered.arrows.len() <= DRAWN_MAX;
        let usable_cut = self.cut.as_ref().filter(|cut| can_check_cut && cut.nodes() == unfiltered.names.len());
        let diagram_and_cut = usable_cut.map(|cut| (Rc::new(unfiltered.clone()), cut.within(axis.from, props.now)));
        let crossing = diagram_and_cut.as_ref().map(|(diagram, cut)| cut.crossing(diagram)).unwrap_or_default();

        let shown = self.filtered_branches(props, axis, unfiltered);
        let nodes: Vec<usize> = shown.iter().map(|one| one.diagram.names.len()).collect();
        let (fields, height) = self.room().fields(axis, &nodes);
        let cut_view = diagram_and_cut.as_ref().zip(fields.first()).map(|((diagram, cut), field)| CutView {
            lang,
            diagram,
            field: *field,
            now: props.now,
            cut,
            crossing: &crossing,
            area: &self.area,
            dragged: self.dragged.clone(),
            events: &props.events,
            set: ctx.link().callback(|cut| Msg::Cut(Some(cut))),
        });
        // A new cut runs straight across, halfway through the visible past.
        let middle = Micros((axis.from.0 + props.now.0.max(axis.from.0)) / 2);
        let names = shown.first().map_or(&[][..], |one| &one.diagram.names);
        // The number of children is constant, so that Yew keeps the pane's element, and with it the listeners.
        html! {
            <div class="space-time">
                { self.tools(ctx, lang, names, Cut::level(names.len(), middle)) }
                if self.cut.is_some() && !can_check_cut {
                    <p class="cut-verdict" role="status">{ DiagramStrings::of(lang).cut_crowded }</p>
                }
                { cut_view.as_ref().map(CutView::verdict).unwrap_or_default() }
                { self.pane(ctx, (lang, height), &fields, &shown, &crossing, cut_view.as_ref()) }
                { annotations::caption(lang, &shown) }
                { cut_view.as_ref().map(|cut| cut.table(&props.on)).unwrap_or_default() }
            </div>
        }
    }
}

fn lang(ctx: &Context<SpaceTimePanel>) -> Lang {
    let prefs = ctx.link().context::<Prefs>(Callback::noop());
    // Outside of the app, in tests of this component, the settings are those that were kept.
    prefs.map_or_else(|| Settings::load().lang, |(prefs, _)| prefs.lang())
}

/// The branch that is shown on the stage.
fn current(branches: &[BranchInfo]) -> Option<usize> {
    branches.iter().position(|branch| branch.current)
}

/// The time at which two branches diverge. The one with the larger id is never the other's ancestor.
fn divergence_time(branches: &[BranchInfo], a: usize, b: usize) -> Micros {
    let (young, old) = (a.max(b), a.min(b));
    match branches.get(young).and_then(|branch| branch.parent) {
        Some((parent, _, at)) if parent == old => at,
        Some((parent, _, at)) => at.min(divergence_time(branches, parent, old)),
        None => Micros::ZERO,
    }
}

fn read_window(props: &Props, axis: Axis, branch: Option<usize>) -> SpaceTime {
    props.query.emit(Window { from: axis.from, until: axis.until, count_max: REQUESTED_MAX, branch })
}

impl SpaceTimePanel {
    fn room(&self) -> Room {
        Room::of(self.width, self.other.is_some())
    }

    /// The latest time to draw: the present, or the end of the longer branch while two are compared.
    fn end_of(&self, props: &Props) -> Micros {
        let ends = [self.other, self.other.and_then(|_| current(&props.branches))];
        let ends = ends.into_iter().flatten().filter_map(|id| props.branches.get(id));
        ends.map(|branch| branch.known_until).max().unwrap_or(props.now)
    }

    /// Draws another branch below, and shows where the two part.
    fn compare(&mut self, props: &Props, other: Option<usize>) {
        self.other = other;
        self.end = self.end_of(props);
        self.scope = match self.divergence_time(props) {
            // Put the divergence a quarter of the way into the window.
            Some(at) => Scope { from: Some(at - Micros(self.scope.span.0 / 4)), ..self.scope },
            None => Scope::along(self.scope.span),
        };
    }

    fn divergence_time(&self, props: &Props) -> Option<Micros> {
        let current = current(&props.branches)?;
        Some(divergence_time(&props.branches, current, self.other?))
    }

    /// The current branch and the compared one, if any, after the reader's filter and thinned to about `DRAWN_MAX`.
    fn filtered_branches(&self, props: &Props, axis: Axis, unfiltered: SpaceTime) -> Vec<Shown> {
        let other = self.other.map(|id| read_window(props, axis, Some(id)));
        let news = other.as_ref().map(|other| (unfiltered.news(other), other.news(&unfiltered)));
        let (own_news, other_news) = news.unzip();
        let all = [(Some(unfiltered), own_news), (other, other_news)];
        let mut shown = Vec::new();
        for (diagram, news) in all {
            let Some(mut diagram) = diagram else { continue };
            let is_current = shown.is_empty();
            annotations::keep_sorts(&self.sorts, &diagram);
            diagram.sift(&self.filter);
            let survives_thinning = |id| {
                let is_cause = |row: &EventRow| row.id == id;
                is_current && (self.found == Some(id) || props.why.iter().any(is_cause))
            };
            let left_out = diagram.thin(DRAWN_MAX, survives_thinning);
            let branch = if is_current { current(&props.branches) } else { self.other };
            let branch = branch.filter(|_| self.other.is_some());
            let branch = branch.and_then(|id| props.branches.get(id));
            shown.push(Shown { diagram, known: branch.map_or(props.now, |branch| branch.known_until), left_out, news });
        }
        shown
    }

    /// The diagram itself.
    fn pane(
        &self,
        ctx: &Context<Self>,
        (lang, height): (Lang, f64),
        fields: &[Field],
        shown: &[Shown],
        crossing: &Crossing,
        cut: Option<&CutView>,
    ) -> Html {
        let (props, link) = (ctx.props(), ctx.link());
        let across = self.room().across;
        let from = self.scope.axis(self.end).from;
        // Only the current branch, at index 0, has highlights and takes clicks.
        let nothing = Crossing::default();
        let drawings = shown.iter().zip(fields).enumerate();
        let drawings: Vec<Drawing> = drawings
            .map(|(index, (one, field))| Drawing {
                field: *field,
                diagram: &one.diagram,
                known: one.known,
                why: if index == 0 { &props.why } else { &[] },
                found: self.found.filter(|_| index == 0),
                crossing: if index == 0 { crossing } else { &nothing },
                news: one.news.as_ref(),
                on: (index == 0).then_some(&props.on),
            })
            .collect();
        let name = MoreStrings::of(lang).space_time_name;
        // The handles of a cut would be hidden within an image.
        let role = if cut.is_some() { "group" } else { "img" };
        let class = classes!("space-time__pane", across.then_some(gestures::ACROSS));
        let size = format!("0 0 {} {}", px(self.width), px(height));
        html! {
            <div ref={self.pane.clone()} {class} tabindex="0" role="group" aria-label={DiagramStrings::of(lang).pane}
                onkeydown={link.batch_callback(|event: KeyboardEvent| gestures::key(&event))}
                onpointerdown={gestures::down(&self.grab, across, from)}
                onpointermove={gestures::drag(link, &self.grab, &self.pane, across)}
                onpointerup={gestures::drop(&self.grab)} onpointercancel={gestures::drop(&self.grab)}>
                <svg class="space-time__svg" viewBox={size} {role} aria-label={name}>
                    { annotations::clip(fields) }
                    { annotations::marks(fields, self.width) }
                    { for drawings.iter().map(Drawing::lanes) }
                    { annotations::now(lang, fields, props.now) }
                    <g clip-path="url(#space-time-clip)">{ for drawings.iter().map(Drawing::draw) }</g>
                    { self.comparison_labels(lang, props, fields) }
                    { for cut.map(CutView::draw) }
                </svg>
            </div>
        }
    }

    /// The names of two branches, and where they part.
    fn comparison_labels(&self, lang: Lang, props: &Props, fields: &[Field]) -> Html {
        let (Some(other), Some(at)) = (self.other, self.divergence_time(props)) else {
            return Html::default();
        };
        let current = current(&props.branches).unwrap_or(0);
        let names = [current, other].map(|id| annotations::branch_name(lang, &props.branches, id));
        annotations::divergence(lang, fields, &names, at)
    }
}
