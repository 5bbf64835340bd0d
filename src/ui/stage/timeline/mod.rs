//! The history strip: a slider over the run so far, with its lanes, marks and branches.
//!
//! A *lane* shows one node's states over time, and a *mark* is the symbol of a notable event. A *branch* is an
//! alternative history, and has its own row. The *window* is the visible [`Stretch`] of time.
//!
//! The window depends on the zoom level. At `UNZOOMED` it is the *fitted* window, which reaches from a time that the
//! page chooses (`TimelineProps::since`) to the present, or the whole run if the page chooses none. Higher levels
//! magnify a part of that, and `WHOLE_RUN` zooms out of a fitted window.
//!
//! The style sheet computes the positions, from times in CSS variables: `--from` and `--span` for the window, `--at`
//! and `--end` for an element. Yew's `~style` sets them through the DOM property instead of the attribute.

pub(in crate::ui) mod branches;
mod lanes;

pub use lanes::LanesQuery;

use crate::i18n::fill;
use crate::scene::Stretch;
use crate::session::{BranchInfo, MarkKind, Status, TimelineMark};
use crate::sim::{Micros, NodeId};
use crate::strings::Strings;
use crate::strings::values::mark_kind;
use crate::ui::browser::focus::BY_POINTER;
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::command::Command;
use crate::ui::widgets::icons::{Sign, icon};
use branches::BranchName;
use kit::board::{Flag, within};
use lanes::LanesView;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The window is divided into this many buckets. Each shows at most one mark of each kind.
const MARK_BUCKETS: u64 = 240;
const MARK_KINDS: usize = 5;

type ZoomLevel = i32;
// The two lowest zoom levels.
const WHOLE_RUN: ZoomLevel = -1;
const UNZOOMED: ZoomLevel = 0;

/// The timeline's properties.
#[derive(Properties)]
#[allow(missing_docs)]
pub struct TimelineProps {
    /// The run's status.
    pub status: Status,
    /// The marks of the branch that is shown, in order.
    pub marks: Rc<Vec<TimelineMark>>,
    pub branches: Rc<Vec<BranchInfo>>,
    /// Computes the lanes.
    pub lanes: LanesQuery,
    /// Draws a chart above the slider, on the same stretch of time.
    pub chart: Option<Callback<Stretch, Html>>,
    /// Changes whenever the lanes or the chart do.
    pub revision: u32,
    /// The nodes that take priority when the lanes are chosen.
    pub actors: Rc<Vec<NodeId>>,
    /// The (start, minimum length) of the fitted window. `None` keeps the previous fitted window, if there is one.
    pub since: Option<(Micros, Micros)>,
    /// The labels above the lanes, which point out the reader's actions and their consequences.
    pub flags: Rc<Vec<Flag>>,
    /// Whether to show the zoom buttons and the legend.
    pub zooms: bool,
    /// While the run plays, the slider keeps one value, since a screen reader speaks every change of it.
    #[prop_or_default]
    pub is_playing: bool,
    /// Called with the reader's actions.
    pub on: Callback<Command>,
}

// Yew renders again only if the properties differ. The lists are compared by pointer, which is cheap, and `revision`
// stands in for the lanes and the chart.
impl PartialEq for TimelineProps {
    fn eq(&self, other: &Self) -> bool {
        (&self.status, self.is_playing) == (&other.status, other.is_playing)
            && Rc::ptr_eq(&self.marks, &other.marks)
            && Rc::ptr_eq(&self.branches, &other.branches)
            && Rc::ptr_eq(&self.flags, &other.flags)
            && self.chart.is_some() == other.chart.is_some()
            && (self.revision, self.since, self.zooms) == (other.revision, other.since, other.zooms)
    }
}

/// The timeline.
#[component]
pub fn Timeline(props: &TimelineProps) -> Html {
    let strings = use_prefs().strings();
    let zoom = use_state(|| UNZOOMED);
    let previous_start = use_mut_ref(|| Micros::ZERO);
    let branch_ends = props.branches.iter().map(|branch| branch.known_until);
    let run_end = branch_ends.max().unwrap_or_default().max(props.status.now);
    let whole_run = Stretch { from: Micros::ZERO, span: horizon(run_end) };
    let level = if props.zooms { *zoom } else { UNZOOMED };
    let fitted = use_fitted_window(props);
    let mut window = fitted.filter(|_| level > WHOLE_RUN).unwrap_or(whole_run);
    if level > UNZOOMED {
        window = zoom_into(window, level.unsigned_abs(), *previous_start.borrow(), props.status.now);
    }
    *previous_start.borrow_mut() = window.from;
    let level_min = if fitted.is_some() { WHOLE_RUN } else { UNZOOMED };
    let rows = props.branches.iter();
    let rows = rows.map(|branch| branch_row(props, branch, window));
    html! {
        <>
            if let Some(chart) = &props.chart { <div class="chart" data-role="chart">{ chart.emit(window) }</div> }
            <section class="timeline" aria-label={strings.timeline}>
                <ul class="timeline__rows" ~style={format!("--from:{};--span:{}", window.from.0, window.span.0)}>{ for rows }</ul>
                if props.zooms { { zoom_buttons(strings, window, level_min, &zoom, &previous_start) } }
                <div class="timeline__ends">
                    <span>{ window.from.to_string() }</span>
                    if props.zooms { { legend(strings, &props.marks) } }
                    <span>{ (window.from + window.span).to_string() }</span>
                </div>
            </section>
        </>
    }
}

/// The part of `outer` that a zoom level shows. It stays at `previous_start` for as long as it contains `now`.
fn zoom_into(outer: Stretch, level: u32, previous_start: Micros, now: Micros) -> Stretch {
    // `Stretch::of` counts from zero, so its times are relative to the start of `outer`.
    let mut window = Stretch::of(outer.span, level, previous_start - outer.from, now - outer.from);
    window.from += outer.from;
    window
}

/// Where the window began at the previous render.
type PreviousStart = Rc<RefCell<Micros>>;
/// A start so late that the window cannot contain the present, which makes [`zoom_into`] place the window anew.
const NO_PREVIOUS_START: Micros = Micros::MAX;

fn zoom_buttons(
    strings: &Strings,
    window: Stretch,
    level_min: ZoomLevel,
    zoom: &UseStateHandle<ZoomLevel>,
    previous_start: &PreviousStart,
) -> Html {
    // A button without a target level is disabled.
    let button = |name: &'static str, sign: Sign, target: Option<ZoomLevel>| {
        let (zoom, previous_start) = (zoom.setter(), previous_start.clone());
        let press = move |_: MouseEvent| {
            if let Some(level) = target {
                *previous_start.borrow_mut() = NO_PREVIOUS_START;
                zoom.set(level);
            }
        };
        html! {
            <button type="button" class="btn btn--quiet btn--icon" aria-label={name} title={name}
                aria-disabled={target.is_none().then_some("true")} onclick={press}>{ icon(sign) }</button>
        }
    };
    let closer = window.can_be_closer().then_some(**zoom + 1);
    let farther = (**zoom > level_min).then_some(**zoom - 1);
    html! {
        <div class="timeline__zoom">
            { button(strings.actions().zoom_in, Sign::Plus, closer) }
            { button(strings.actions().zoom_out, Sign::Minus, farther) }
        </div>
    }
}

/// The window from just before `props.since` to the present. Without `since`, the last window is kept for as long as it
/// contains the present, so that it does not move while the reader drags the slider.
#[hook]
fn use_fitted_window(props: &TimelineProps) -> Option<Stretch> {
    let (kept, now) = (use_mut_ref(|| None::<Stretch>), props.status.now);
    let mut kept = kept.borrow_mut();
    if let Some((since, span_min)) = props.since {
        *kept = Some(Stretch::fitted(since, now, span_min));
    }
    kept.take_if(|window| now < window.from || now > window.from + window.span);
    *kept
}

/// The end of the scale, rounded up to 1, 2, 5, 10 ... seconds so that marks stay in place as the run grows.
fn horizon(until: Micros) -> Micros {
    let mut end = Micros::from_s(1).0;
    while end < until.0 {
        let leading_digit = end / 10u64.pow(end.ilog10());
        end = if leading_digit == 2 { end / 2 * 5 } else { end * 2 };
    }
    Micros(end)
}

/// A branch's row: a bar over the time that it has simulated, and its name if there are several branches.
fn branch_row(props: &TimelineProps, branch: &BranchInfo, window: Stretch) -> Html {
    let forked_at = branch.parent.map_or(Micros::ZERO, |(_id, _step, time)| time);
    let bar_style = format!("{};--end:{}", style_at(forked_at), branch.known_until.0);
    let name = (props.branches.len() > 1).then(|| {
        let parent = branch.parent.and_then(|(id, ..)| props.branches.iter().find(|other| other.id == id));
        html! { <BranchName branch={branch.clone()} parent={parent.cloned()} on={&props.on} /> }
    });
    let switch = {
        let (id, on) = (branch.id, props.on.clone());
        move |_: MouseEvent| on.emit(Command::ShowBranch(id))
    };
    html! {
        <li key={branch.id} class={classes!("branch", branch.current.then_some("branch--current"))}>
            { name }
            if branch.current {
                <div class="timeline__current">
                    <LanesView query={&props.lanes} revision={props.revision} actors={props.actors.clone()} {window}
                        flags={props.flags.clone()} now={props.status.now} />
                    <Track status={props.status.clone()} is_playing={props.is_playing} {window} marks={props.marks.clone()} {bar_style}
                        on={&props.on} />
                </div>
            } else {
                <div class="timeline__track" onclick={switch}><div class="timeline__known" ~style={bar_style} /></div>
            }
        </li>
    }
}

#[derive(Properties)]
struct TrackProps {
    status: Status,
    is_playing: bool,
    window: Stretch,
    marks: Rc<Vec<TimelineMark>>,
    /// The inline style of the bar that covers the simulated time.
    bar_style: String,
    on: Callback<Command>,
}

impl PartialEq for TrackProps {
    fn eq(&self, other: &Self) -> bool {
        (&self.status, self.window, &self.bar_style) == (&other.status, other.window, &other.bar_style)
            && Rc::ptr_eq(&self.marks, &other.marks)
            && self.is_playing == other.is_playing
    }
}

/// The branch that is shown: a slider over its time.
#[component]
fn Track(props: &TrackProps) -> Html {
    let strings = use_prefs().strings();
    let track = use_node_ref();
    let dragging = use_mut_ref(|| false);
    let status = &props.status;
    let seek = {
        let (track, window, known, on) = (track.clone(), props.window, status.known_until, props.on.clone());
        move |event: &PointerEvent| {
            if let Some(at) = track.cast::<Element>().map(|track| time_at(&track, event, window)) {
                on.emit(Command::SeekTime(at.min(known)));
            }
        }
    };
    let on_down = {
        let (dragging, seek, track) = (dragging.clone(), seek.clone(), track.clone());
        move |event: PointerEvent| {
            *dragging.borrow_mut() = true;
            if let Some(track) = track.cast::<Element>() {
                // Capture fails if the pointer is already gone, which is harmless.
                let _ = track.set_pointer_capture(event.pointer_id());
            }
            seek(&event);
        }
    };
    let on_move = {
        let dragging = dragging.clone();
        move |event: PointerEvent| {
            if *dragging.borrow() {
                seek(&event);
            }
        }
    };
    let on_up = move |_: PointerEvent| *dragging.borrow_mut() = false;
    let on_key = {
        let (status, marks, on) = (status.clone(), props.marks.clone(), props.on.clone());
        move |event: KeyboardEvent| {
            if let Some(command) = command_for_key(&event.key(), &status, &marks) {
                event.prevent_default();
                event.stop_propagation();
                on.emit(command);
            }
        }
    };
    let steps = [status.step, status.steps_known].map(|step| step.to_string());
    let steps = fill(strings.step_of, &[&steps[0], &steps[1]]);
    let (now, end, text) = match props.is_playing {
        true => (Micros::ZERO, Micros::ZERO, strings.lang().pick("playing", "正在播放").to_owned()),
        false => (status.now, status.known_until, format!("{}, {steps}", status.now)),
    };
    html! {
        <div ref={track} class="timeline__track" role="slider" tabindex="0" aria-label={strings.timeline}
            title={strings.timeline_hint} aria-valuemin="0"
            aria-valuemax={end.as_ms().to_string()}
            aria-valuenow={now.as_ms().to_string()} aria-valuetext={text}
            onpointerdown={on_down} onpointermove={on_move} onpointerup={on_up.clone()}
            onpointercancel={on_up} onkeydown={on_key}>
            <div class="timeline__known" ~style={props.bar_style.clone()} />
            <div class="timeline__marks" aria-hidden="true">{ marks(&props.marks, props.window) }</div>
            <div class="timeline__now" ~style={style_at(status.now)} />
        </div>
    }
}

/// Where a pointer is in time.
fn time_at(track: &Element, event: &PointerEvent, window: Stretch) -> Micros {
    let area = track.get_bounding_client_rect();
    let fraction = (f64::from(event.client_x()) - area.left()) / area.width().max(1.0);
    window.from + Micros((within(fraction, 0.0, 1.0) * window.span.0 as f64) as u64)
}

/// The action for a key pressed on the slider: move by a step, to a mark, or to either end.
fn command_for_key(key: &str, status: &Status, marks: &[TimelineMark]) -> Option<Command> {
    let here = status.step;
    Some(match key {
        "ArrowLeft" | "ArrowDown" => Command::StepBack,
        "ArrowRight" | "ArrowUp" => Command::SeekStep((here + 1).min(status.steps_known)),
        "Home" => Command::SeekStep(0),
        "End" => Command::SeekStep(status.steps_known),
        // A presenter's remote sends these keys to turn the story's cards, so a slider focused by a click ignores them.
        "PageUp" | "PageDown" if BY_POINTER.get() => return None,
        // `SeekStep` takes a count of completed steps, so `mark.step + 1` is just after the mark.
        "PageUp" => {
            let next = marks.iter().map(|mark| mark.step + 1).find(|step| *step > here);
            Command::SeekStep(next.unwrap_or(status.steps_known))
        }
        "PageDown" => {
            let before = marks.iter().rev().map(|mark| mark.step + 1).find(|step| *step < here);
            Command::SeekStep(before.unwrap_or(0))
        }
        _ => return None,
    })
}

/// The marks, each kind with its own shape, colour and height.
fn marks(marks: &[TimelineMark], window: Stretch) -> Html {
    let mut last_bucket_by_kind = [None; MARK_KINDS];
    marks
        .iter()
        .filter(|mark| mark.at >= window.from && mark.at <= window.from + window.span)
        .filter(|mark| {
            let bucket = mark.at.0 * MARK_BUCKETS / window.span.0;
            // The marks are in order of time, so this keeps the first of each kind in each bucket.
            let previous_bucket = last_bucket_by_kind[mark.kind as usize].replace(bucket);
            previous_bucket != Some(bucket)
        })
        .map(|mark| {
            html! { <svg class="mark-place" ~style={style_at(mark.at)}>{ shape(mark.kind) }</svg> }
        })
        .collect()
}

/// A mark's SVG path, centred on x = 0. In the order below: a triangle, a diamond, a bar, a circle and a cross.
fn shape(kind: MarkKind) -> Html {
    let (class, d) = match kind {
        MarkKind::Fault => ("mark mark--fault", "M-5 1H5L0 10Z"),
        MarkKind::Role => ("mark mark--role", "M0 2L5 7L0 12L-5 7Z"),
        MarkKind::Commit => ("mark mark--commit", "M-1 14H1V26H-1Z"),
        MarkKind::Client => ("mark mark--client", "M0 16A4 4 0 1 1 0 24A4 4 0 1 1 0 16Z"),
        MarkKind::Violation => ("mark mark--violation", "M-6 3L-3 0L0 3L3 0L6 3L3 6L6 9L3 12L0 9L-3 12L-6 9L-3 6Z"),
    };
    html! { <path {class} {d} /> }
}

/// The legend for the kinds of marks that are present.
fn legend(strings: &Strings, marks: &[TimelineMark]) -> Html {
    const KINDS: [MarkKind; MARK_KINDS] =
        [MarkKind::Fault, MarkKind::Role, MarkKind::Commit, MarkKind::Client, MarkKind::Violation];
    let present = KINDS.into_iter().filter(|kind| marks.iter().any(|mark| mark.kind == *kind));
    let items = present.map(|kind| {
        // These two shapes are drawn in the lower half of the slider, so the view box starts lower.
        let top = if matches!(kind, MarkKind::Commit | MarkKind::Client) { 12 } else { -1 };
        html! {
            <li>
                <svg width="14" height="14" viewBox={format!("-7 {top} 14 14")} aria-hidden="true">{ shape(kind) }</svg>
                { mark_kind(strings, kind) }
            </li>
        }
    });
    html! { <ul class="timeline__legend">{ for items }</ul> }
}

/// The inline style for an element at a given time. The style sheet computes its position and animates it when the
/// window changes.
fn style_at(at: Micros) -> String {
    format!("--at:{}", at.0)
}
