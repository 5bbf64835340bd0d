//! Draws a lesson's chart, as lines over time or as bars. Part of the chunk `panels`.

use crate::scene::{Chart, ChartBar, ChartLine, ChartPlot, Stretch, Stroke, decimal};
use crate::sim::Micros;
use crate::ui::stage::px;
use yew::prelude::*;

/// The size of the SVG's view box, which is stretched to fill the available space.
const WIDTH: f64 = 1_000.0;
const HEIGHT: f64 = 100.0;

/// The properties of [`ChartView`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// Asks the run for its numbers.
    pub chart: Callback<Stretch, Option<Chart>>,
    /// The time that its lines cover.
    pub window: Stretch,
    /// Changes whenever the chart's data may have changed.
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

/// The numbered pins of the card's sentences that refer to the line or bar at index `series`.
fn pin_badges(series: usize, pins: &[Option<usize>]) -> Html {
    let matching = pins.iter().enumerate().filter(|(_, pin)| **pin == Some(series));
    matching.map(|(index, _)| html! { <span class="chart__pin">{ index + 1 }</span> }).collect()
}

fn lines(lines: &[ChartLine], pins: &[Option<usize>]) -> Html {
    // Beside the plot, the names are stacked by the heights at which their lines end, and share the room in proportion.
    let height = |line: &ChartLine| line.points.last().map_or(0, |(_, up)| (up.clamp(0.0, 1.0) * HEIGHT) as u32);
    let names = lines.iter().enumerate().map(|(series, line)| {
        let is_lower = |(other, it): &(usize, &ChartLine)| (height(it), *other) < (height(line), series);
        let lower = lines.iter().enumerate().filter(is_lower).map(|(_, it)| height(it));
        let (rank, gap) = (lines.len() - lower.clone().count(), height(line) - lower.max().unwrap_or(0));
        html! {
            <li key={line.label} class={line_class(line)} ~style={format!("--rank:{rank};--gap:{gap}")}>{ pin_badges(series, pins) }{ line.label }{ " " }<b>{ &line.value }</b></li>
        }
    });
    // Each line is thinner than the one under it, so that all are seen where they coincide.
    let count_plain = |lines: &[ChartLine]| lines.iter().filter(|line| line.stroke == Stroke::Plain).count();
    let paths = lines.iter().enumerate().map(|(k, line)| {
html! { <path key={line.label} class={line_class(line)} ~style={format!("--above:{}", count_plain(&lines[k + 1..]))} d={path(line)} /> }
});
    html! {
        <>
            <ul ~style={format!("--gap:{}", HEIGHT as u32 - lines.iter().map(height).max().unwrap_or(0))}>{ for names }</ul>
            <svg viewBox={format!("0 0 {WIDTH} {HEIGHT}")} preserveAspectRatio="none">{ for paths }</svg>
        </>
    }
}

fn line_class(line: &ChartLine) -> String {
    let stroke = match line.stroke {
        Stroke::Plain => "plain",
        Stroke::Dashed => "dashed",
        Stroke::Filled => "filled",
    };
    format!("chart__{stroke} tint-{}", line.tint.0)
}

/// SVG path data for a line, whose points run from 0 to 1 on both axes. A filled line is closed along the x axis.
fn path(line: &ChartLine) -> String {
    let coordinates = |(right, up): &(f64, f64)| {
        let (x, y) = (right * WIDTH, (1.0 - up) * HEIGHT);
        format!("{} {}", px(x), px(y))
    };
    let vertices: Vec<String> = line.points.iter().map(coordinates).collect();
    let polyline = vertices.join("L");
    match (line.stroke, line.points.first(), line.points.last()) {
        (Stroke::Filled, Some(first), Some(last)) => {
            let on_x_axis = |point: &(f64, f64)| coordinates(&(point.0, 0.0));
            format!("M{}L{polyline}L{}Z", on_x_axis(first), on_x_axis(last))
        }
        _ => format!("M{polyline}"),
    }
}

fn bars(bars: &[ChartBar], pins: &[Option<usize>]) -> Html {
    let bar = |(series, bar): (usize, &ChartBar)| {
        html! {
            <li key={bar.label.clone()} class={bar.own.then_some("chart__own")}>
                <span>{ pin_badges(series, pins) }{ &bar.label }</span>
                <i ~style={format!("--share:{:.4}", bar.share)}></i>
                <b>{ &bar.value }</b>
            </li>
        }
    };
    html! { <ul>{ for bars.iter().enumerate().map(bar) }</ul> }
}
