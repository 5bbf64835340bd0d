//! The numbers under the stage, drawn: lines over time, or bars that fill. It is part of the panels' chunk; the page
//! keeps the room for it.

use crate::scene::{Chart, ChartBar, ChartLine, ChartPlot, Stretch, Stroke, decimal};
use crate::sim::Micros;
use crate::ui::stage::px;
use yew::prelude::*;

/// How many units the drawing is wide and high; it is stretched to the room that there is.
const SIZE: (f64, f64) = (1_000.0, 100.0);

/// The properties of [`ChartView`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// Asks the run for its numbers.
    pub chart: Callback<Stretch, Option<Chart>>,
    /// The time that its lines cover.
    pub window: Stretch,
    /// Changes whenever they may have changed.
    pub revision: u32,
    /// For each sentence of the card, the line or bar that it is about.
    #[prop_or_default]
    pub pins: Vec<Option<usize>>,
}

/// The chart. Screen readers get a one-sentence summary; the State tab has the numbers.
#[component]
pub fn ChartView(props: &Props) -> Html {
    let Some(chart) = props.chart.emit(props.window) else {
        return Html::default();
    };
    let (class, plot) = match &chart.plot {
        ChartPlot::Lines(all) => ("chart__lines", lines(all, &props.pins)),
        ChartPlot::Bars(all) => ("chart__bars", bars(all, &props.pins)),
    };
    html! {
        <figure {class} role="img" aria-label={chart.words}>
            <p>{ chart.title }</p>
            { plot }
            if matches!(chart.plot, ChartPlot::Lines(_)) {
                <div class="chart__times"><span>{ seconds(props.window.from) }</span><span>{ seconds(props.window.from + props.window.span) }</span></div>
            }
        </figure>
    }
}

fn seconds(at: Micros) -> String {
    format!("{} s", decimal(at.0 as f64 / 1e6, if at.0 < 1_000_000 { 3 } else { 1 }))
}

/// The numbers of the sentences about the line or bar at a place.
fn numbers(place: usize, pins: &[Option<usize>]) -> Html {
    let own = pins.iter().enumerate().filter(|(_, pin)| **pin == Some(place));
    own.map(|(index, _)| html! { <span class="chart__pin">{ index + 1 }</span> }).collect()
}

fn lines(lines: &[ChartLine], pins: &[Option<usize>]) -> Html {
    let names = lines.iter().enumerate().map(|(place, line)| {
        html! {
            <li key={line.label} class={look(line)}>{ numbers(place, pins) }{ line.label }{ " " }<b>{ &line.value }</b></li>
        }
    });
    // Each line is thinner than the one under it, so that all are seen where they coincide.
    let plain = |lines: &[ChartLine]| lines.iter().filter(|line| line.stroke == Stroke::Plain).count();
    let drawn = lines.iter().enumerate().map(|(k, line)| {
html! { <path key={line.label} class={look(line)} ~style={format!("--above:{}", plain(&lines[k + 1..]))} d={path(line)} /> }
});
    html! {
        <>
            <ul>{ for names }</ul>
            <svg viewBox={format!("0 0 {} {}", SIZE.0, SIZE.1)} preserveAspectRatio="none">{ for drawn }</svg>
        </>
    }
}

fn look(line: &ChartLine) -> String {
    let stroke = match line.stroke {
        Stroke::Plain => "plain",
        Stroke::Dashed => "dashed",
        Stroke::Filled => "filled",
    };
    format!("chart__{stroke} tint-{}", line.tint.0)
}

fn path(line: &ChartLine) -> String {
    let place = |(right, up): &(f64, f64)| {
        let (x, y) = (right * SIZE.0, (1.0 - up) * SIZE.1);
        format!("{} {}", px(x), px(y))
    };
    let places: Vec<String> = line.points.iter().map(place).collect();
    let way = places.join("L");
    match (line.stroke, line.points.first(), line.points.last()) {
        (Stroke::Filled, Some(first), Some(last)) => {
            let ground = |point: &(f64, f64)| place(&(point.0, 0.0));
            format!("M{}L{way}L{}Z", ground(first), ground(last))
        }
        _ => format!("M{way}"),
    }
}

fn bars(bars: &[ChartBar], pins: &[Option<usize>]) -> Html {
    let bar = |(place, bar): (usize, &ChartBar)| {
        html! {
            <li key={bar.label.clone()} class={bar.own.then_some("chart__own")}>
                <span>{ numbers(place, pins) }{ &bar.label }</span>
                <i ~style={format!("--share:{:.4}", bar.share)}></i>
                <b>{ &bar.value }</b>
            </li>
        }
    };
    html! { <ul>{ for bars.iter().enumerate().map(bar) }</ul> }
}
