//! The chart of a design's result in one incident (a `Cell` of the scorecard). It plots requests a second, or the
//! confirmed orders if too many were lost.
//!
//! A cell holds samples of cumulative counters, taken every half second. Users stop sending at `CLOSES`, and the run
//! ends at `JUDGED`. A curve whose CSS class begins with `area` is filled down to the axis.

use super::words;
use crate::i18n::{Lang, say};
use crate::lessons::design::scorecard::{CLOSES, Cell, Incident, JUDGED, Reason, SAMPLE_EVERY, Sample};
use crate::sim::Micros;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Reads one cumulative counter from a sample.
type Count = fn(&Sample) -> u32;

const ATTEMPTS: Count = |sample| sample.attempts;
const SERVED: Count = |sample| sample.served;
const CONFIRMED: Count = |sample| sample.confirmed;
const LOST: Count = |sample| sample.lost;
/// The side of the drawing, in its own units.
const SIDE: u64 = 1_000;
/// The vertical axis reaches at least `AXIS_TOP_MIN`, and ends at a multiple of `AXIS_STEP`.
const AXIS_TOP_MIN: u32 = 60;
const AXIS_STEP: u32 = 20;
const SAMPLES_PER_SECOND: usize = 2;
const SECONDS_PER_TICK: usize = 5;

/// A counter's value at each sampling time up to `until`. After the run's end, its last value repeats.
fn totals(cell: &Cell, counter: Count, until: Micros) -> Vec<u32> {
    let at = |nth: u64| cell.samples.get(nth as usize).or(cell.samples.last()).map_or(0, counter);
    (0..=until.0 / SAMPLE_EVERY.0).map(at).collect()
}

/// A counter's growth in the second around each sample. That second spans three samples, and shifts inwards at the
/// ends.
fn rates(cell: &Cell, counter: Count, until: Micros) -> Vec<u32> {
    let totals = totals(cell, counter, until);
    let rate = |nth: usize| {
        let latest_start = totals.len() - 1 - SAMPLES_PER_SECOND;
        let start = nth.saturating_sub(SAMPLES_PER_SECOND / 2).min(latest_start);
        totals[start + SAMPLES_PER_SECOND].saturating_sub(totals[start])
    };
    (0..totals.len()).map(rate).collect()
}

fn curve(class: &'static str, values: &[u32], axis_top: u32) -> Html {
    let last = values.len() as u64 - 1;
    let point = |(nth, value): (u64, &u32)| {
        let x = nth * SIDE / last;
        let height = SIDE * u64::from(*value).min(axis_top.into()) / u64::from(axis_top);
        format!("{x} {} ", SIDE - height)
    };
    let line = String::from_iter((0..).zip(values).map(point));
    let d = if class.starts_with("area") { format!("M0 {SIDE}L{line}V{SIDE}z") } else { format!("M{line}") };
    html! { <path {class} {d} /> }
}

/// The curves, each as its CSS class, its label and its values.
fn series(
    cell: &Cell,
    before: Option<&Cell>,
    until: Micros,
    lang: Lang,
) -> Vec<(&'static str, &'static str, Vec<u32>)> {
    // If no database is left to serve, the requests show that better than the orders do.
    let is_outage = matches!(cell.reason, Some(Reason::Gone | Reason::NoMajority));
    if !cell.targets.allows_lost(cell.lost) && !is_outage {
        let (confirmed, lost) = (totals(cell, CONFIRMED, until), totals(cell, LOST, until));
        let kept = confirmed.iter().zip(lost).map(|(all, lost)| all - lost).collect();
        // The kept orders are painted over all confirmed ones, so what still shows of those is the loss.
        return vec![
            ("area area--lost", lang.pick("confirmed, but missing", "已确认却不见了"), confirmed),
            ("area", lang.pick("orders in the primary", "主库里的订单"), kept),
        ];
    }
    let mut all = vec![
        ("area", lang.pick("requests served a second", "每秒得到服务的请求"), rates(cell, SERVED, until)),
        ("line", lang.pick("sent, with retries", "发出的请求，含重试"), rates(cell, ATTEMPTS, until)),
    ];
    let earlier = |cell| {
        (
            "line line--before",
            lang.pick("served before your change", "改动前得到服务的请求"),
            rates(cell, SERVED, until),
        )
    };
    all.extend(before.map(earlier));
    all
}

fn summary(cell: &Cell, lang: Lang) -> String {
    let (served, sent) = (rates(cell, SERVED, CLOSES), rates(cell, ATTEMPTS, CLOSES));
    let (least, most) = (served.iter().min().unwrap_or(&0), sent.iter().max().unwrap_or(&0));
    let (confirmed, lost) = (cell.orders.served, cell.lost);
    say!(
        lang,
        "At worst, {least} requests a second are served. At most {most} a second are sent. Of {confirmed} confirmed orders, {lost} are lost.",
        "最差时每秒有 {least} 个请求得到服务，每秒最多发出 {most} 个。{confirmed} 笔已确认的订单中，丢失 {lost} 笔。"
    )
}

fn percent(at: Micros, until: Micros) -> String {
    let permille = at.min(until).0 * 1_000 / until.0;
    format!("{}.{}%", permille / 10, permille % 10)
}

fn figure(incident: Incident, cell: &Cell, before: Option<&Cell>, until: Micros, overlay: Html, lang: Lang) -> Html {
    let series = series(cell, before, until, lang);
    let highest = series.iter().flat_map(|(_, _, values)| values.iter().copied()).max().unwrap_or(0);
    let axis_top = highest.max(AXIS_TOP_MIN).next_multiple_of(AXIS_STEP);
    let fault = |(nth, (from, to)): (usize, (Micros, Micros))| {
        let style = format!("left: {}; width: {}", percent(from, until), percent(to.min(until) - from, until));
        html! { <div class="curves__fault" ~style={style}><span>{ words::fault_label(incident, nth, lang) }</span></div> }
    };
    let tick = |second: u64| html! { <span ~style={format!("left: {}", percent(Micros::from_s(second), until))}>{ format!("{second} s") }</span> };
    let name = incident.name(lang);
    html! {
        <figure class="curves">
            <figcaption>
                <b>{ say!(lang, "Your shop in the incident “{name}”", "你的网店在“{name}”事故中") }</b>
                { for series.iter().map(|(class, name, _)| html! { <span><i class={*class} />{ *name }</span> }) }
            </figcaption>
            <div class="curves__scale" aria-hidden="true"><span>{ axis_top }</span><span>{ axis_top / 2 }</span><span>{ "0" }</span></div>
            <div class="curves__plot">
                { for incident.spans().into_iter().enumerate().map(fault) }
                <svg viewBox={format!("0 0 {SIDE} {SIDE}")} preserveAspectRatio="none" role="img" aria-label={summary(cell, lang)}>
                    { for series.iter().map(|(class, _, values)| curve(class, values, axis_top)) }
                </svg>
                { overlay }
            </div>
            <div class="curves__times" aria-hidden="true">{ for (0..until.0 / 1_000_000).step_by(SECONDS_PER_TICK).map(tick) }</div>
        </figure>
    }
}

/// The chart up to the time when users stop sending requests. `before` is the result before the design's last change.
pub fn of_cell(incident: Incident, cell: &Cell, before: Option<&Cell>, lang: Lang) -> Html {
    figure(incident, cell, before, CLOSES, Html::default(), lang)
}

/// The chart of the whole run, with a marker at `now`. Pressing it seeks to that time.
pub fn overview(incident: Incident, cell: &Cell, now: Micros, seek: Callback<Micros>, lang: Lang) -> Html {
    let oninput = move |event: InputEvent| {
        let ms = event.target_dyn_into::<HtmlInputElement>().and_then(|input| input.value().parse().ok());
        ms.into_iter().for_each(|ms| seek.emit(Micros::from_ms(ms)));
    };
    let overlay = html! {
        <>
            <div class="curves__closed" ~style={format!("left: {}", percent(CLOSES, JUDGED))}>{ lang.pick("no new requests", "不再有新请求") }</div>
            <input type="range" min="0" max={JUDGED.as_ms().to_string()} step="100" value={now.as_ms().to_string()} {oninput}
                aria-label={lang.pick("Time in the run", "运行中的时刻")} aria-valuetext={now.to_string()} data-role="seek" />
            <div class="curves__now" ~style={format!("left: {}", percent(now, JUDGED))} />
        </>
    };
    figure(incident, cell, None, JUDGED, overlay, lang)
}
