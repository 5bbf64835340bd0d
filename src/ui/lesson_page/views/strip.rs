//! The strip below the stage: the timeline, the lesson's chart, and the table of the servers' logs.
//! When a story's card is about the chart or the table, that figure is drawn large beside the stage instead.

use super::View;
use super::inspector::INSIDE_SLOT;
use crate::i18n::Text;
use crate::scene::Stretch;
use crate::sim::Micros;
use crate::strings::PlayStrings;
use crate::ui::browser::animation::is_phone;
use crate::ui::browser::chunks::Chunk;
use crate::ui::browser::deferred::Deferred;
use crate::ui::browser::focus::leave_after_pointer;
use crate::ui::browser::sheet::Sheet;
use crate::ui::inspector::chart::Props as ChartProps;
use crate::ui::inspector::logs::{self, LogsPanel, Setting};
use crate::ui::model::command::Command;
use crate::ui::model::modes::Mode;
use crate::ui::model::player::cards;
use crate::ui::model::run::OpenedRun;
use crate::ui::stage::timeline::Timeline;
use kit::board::Card;
use kit::session::LogReader;
use yew::prelude::*;

static IN_STORY: Text = Text::new("In the story", "讲解中");
static IN_REPLAY: Text = Text::new("In this replay", "重放中");

/// In a story, the timeline starts at the previous card, or at an earlier one that is at most this many steps back.
const CARD_STEPS_MAX: u32 = 60;
const CARD_SPAN_MIN: Micros = Micros::from_ms(4);
/// Outside a story, the timeline shows about this many seconds of recent playback, at the lesson's default speed.
const RECENT_S: u64 = 16;
/// After an act, the timeline reaches back to include earlier acts within this many seconds of playback.
const EARLIER_ACTS_S: u64 = 64;
/// The timeline starts at least this many seconds of playback before the last act.
const LEAD_S: u64 = 1;
/// The start of the recent window advances in jumps of this many seconds of playback.
const SHIFT_S: u64 = 4;

pub fn strip(view: &View) -> Html {
    let snapshot = view.snapshot;
    // Without a slider below it, the chart need not keep to the timeline's window.
    let own_window = (cards::hides_controls(view.player) || cards::is_opening(view.player)).then(|| whole_run(view));
    let chart = chart(view).filter(|_| !has_large_chart(view));
    let chart = chart.map(|chart| chart.reform(move |window| own_window.unwrap_or(window)));
    html! {
        <div class="lesson__strip">
            { replay_without_outcomes(view).unwrap_or_default() }
            { small_logs(view).unwrap_or_default() }
            <Deferred>
                <Timeline status={snapshot.status.clone()} marks={snapshot.marks.clone()} branches={snapshot.branches.clone()}
                    lanes={&view.queries.lanes} revision={snapshot.revision} actors={view.lane_nodes.clone()}
                    since={timeline_window(view)} flags={view.explanation.timeline_flags().clone()}
                    {chart} zooms={view.player.is_free()}
                    is_playing={view.player.clock().is_running()} on={&view.on.command} />
            </Deferred>
        </div>
    }
}

/// The timeline's start time and minimum span. `None` keeps the current window, such as while paused after a rewind.
fn timeline_window(view: &View) -> Option<(Micros, Micros)> {
    let status = &view.snapshot.status;
    if view.player.modes().shown().mode == Mode::Story && view.explanation.report().is_none() {
        let earlier_cards = view.snapshot.cards[..view.snapshot.staged_card?].iter().filter_map(|card| card.reached);
        let mut starts = earlier_cards.rev().chain([(0, Micros::ZERO)]);
        let previous = starts.next()?;
        let (_, start) = starts.take_while(|(step, _)| status.step - step <= CARD_STEPS_MAX).last().unwrap_or(previous);
        return Some((start, CARD_SPAN_MIN));
    }
    // Simulated microseconds per second of playback. `usual_milli` is the default speed in thousandths of real time.
    let us_per_s = u64::from(view.player.clock().usual_milli()) * 1_000;
    let recent = Micros((status.now.0 - status.now.0 % (SHIFT_S * us_per_s)).saturating_sub(RECENT_S * us_per_s));
    // Skip the time before the timeline's first mark, unless the lesson has a chart, which may have data there.
    let first_mark = view.snapshot.marks.first().filter(|mark| mark.at <= status.now && view.queries.chart.is_none());
    let last_act = view.explanation.report().map(|report| {
        let acts =
            report.flags.iter().map(|flag| flag.at).filter(|at| *at + Micros(EARLIER_ACTS_S * us_per_s) >= report.at);
        acts.fold(report.at - Micros(LEAD_S * us_per_s), Micros::min)
    });
    let start = last_act.unwrap_or(first_mark.map_or(recent, |mark| mark.at.max(recent)));
    (view.player.clock().is_running() || !status.in_past).then_some((start, Micros(us_per_s)))
}

/// During *Replay without …*, compares the story's outcome with the replay's, which is hidden until the replay ends.
fn replay_without_outcomes(view: &View) -> Option<Html> {
    let replay_without = view.player.replay_without()?;
    let replay = if view.snapshot.status.now >= replay_without.ends_at {
        replay_without.replay_outcome.get(view.lang)
    } else {
        "…"
    };
    Some(html! {
        <dl class="outcomes" aria-live="polite">
            <div><dt>{ IN_STORY.get(view.lang) }</dt><dd>{ replay_without.story_outcome.get(view.lang) }</dd></div>
            <div><dt>{ IN_REPLAY.get(view.lang) }</dt><dd>{ replay }</dd></div>
        </dl>
    })
}

pub fn large_figure(view: &View) -> Option<Html> {
    if view.player.has_large_logs() {
        // The table marks the leader's `nextIndex` and `matchIndex` only if the card's text mentions them.
        let (_, text) = cards::section(view.player).and_then(|id| view.player.prose()?.get(&id)).unwrap_or_default();
        let setting = Setting::Main { next: text.contains("nextIndex"), matched: text.contains("matchIndex") };
        return Some(html! { <><Sheet css={logs::STYLE} />{ log_table(view, setting) }</> });
    }
    let chart = chart(view).filter(|_| has_large_chart(view))?;
    Some(html! { <div class="main-chart" data-role="chart">{ chart.emit(whole_run(view)) }</div> })
}

fn whole_run(view: &View) -> Stretch {
    Stretch::fitted(Micros::ZERO, view.snapshot.status.now, CARD_SPAN_MIN)
}

fn has_large_chart(view: &View) -> bool {
    view.staging.card.as_ref().is_some_and(Card::is_about_chart)
}

/// A function that draws the lesson's chart for a stretch of time.
fn chart(view: &View) -> Option<Callback<Stretch, Html>> {
    let card = view.staging.card.as_ref();
    // Presenter mode hides the chart while the card is about something else, to make room for the card's text.
    let has_other_card = view.snapshot.staged_card.is_some() && card.is_some_and(|card| !card.is_about_chart());
    let query = view.queries.chart.clone().filter(|_| !(has_other_card && view.player.panels().is_presenting()))?;
    let revision = view.snapshot.revision;
    let pins = card.map_or_else(Vec::new, Card::chart_pins);
    let loading = view.loading(&[Chunk::Panels]);
    Some(Callback::from(move |window| match INSIDE_SLOT.get() {
        Some(chunk) => (chunk.panels.chart)(ChartProps { chart: query.clone(), window, revision, pins: pins.clone() }),
        None => loading.clone(),
    }))
}

/// `None` if the run's servers have no logs.
pub fn log_table(view: &View, setting: Setting) -> Option<Html> {
    LogReader::about(&view.player.run().borrow()).map(|_| {
        html! {
            <>
                <LogsPanel key={view.player.run_id().generation} run={OpenedRun(view.player.run().clone())}
                    staging={view.staging.clone()} revision={view.snapshot.revision} {setting} />
            </>
        }
    })
}

/// The button that toggles the log table, and the table itself unless it is already drawn large beside the stage.
fn small_logs(view: &View) -> Option<Html> {
    let (_, is_open_by_default) = LogReader::about(&view.player.run().borrow())?;
    let panels = view.player.panels();
    // In a playground on a phone, the table starts closed to leave room for the text.
    let is_open =
        panels.wants_logs().unwrap_or(is_open_by_default && (view.explanation.playground().is_none() || !is_phone()));
    let viewing_distance = if panels.is_presenting() { Setting::Far } else { Setting::Near };
    let onclick = view.on.command.reform(move |event| {
        leave_after_pointer(event);
        Command::ShowLogs(!is_open)
    });
    Some(html! {
        <>
            <Sheet css={logs::STYLE} />
            <button type="button" class="btn logs-switch" data-role="show-logs" aria-pressed={is_open.to_string()} {onclick}>
                { PlayStrings::of(view.lang).compare_logs }
            </button>
            if is_open && !view.player.has_large_logs() {
                { log_table(view, viewing_distance) }
            }
        </>
    })
}
