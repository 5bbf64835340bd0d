//! Plots an experiment: measured points with error bars, the curves of formulas, and a table of the numbers.
//!
//! A [`Theory`] is a formula. Its `about` is the index of the series that it predicts. If that is `None`, the formula
//! is a common *mistake*, which is drawn dashed for comparison.
//!
//! A *series* is one measured line. A [`Sample`] sums up its trials at one x: a `value`, and an error bar (its
//! *spread*) from `low` to `high`. A [`Scale`] maps values to coordinates.

mod ends;

use crate::i18n::{Lang, Text, fill};
use crate::scene::{Point, Scale, Shape, Tint, decimal, tick_words};
use crate::session::experiment::{Axis, Sample, Series, Summary, Theory};
use crate::session::measurement::Measurement;
use crate::strings::LabStrings;
use crate::ui::stage::shapes::{outline, px};
use ends::{End, labelled};
use yew::prelude::*;

/// The size of the figure. A unit is about a pixel.
const WIDTH: f64 = 380.0;
const HEIGHT: f64 = 250.0;
/// The edges of the area between the axes. The lines' labels stand to its right.
const LEFT: f64 = 46.0;
const RIGHT: f64 = 250.0;
const TOP: f64 = 26.0;
const BOTTOM: f64 = 208.0;
/// Where the texts around that area stand.
const X_TICKS_BASELINE: f64 = BOTTOM + 15.0;
const X_TITLE_BASELINE: f64 = HEIGHT - 8.0;
const Y_TICKS_RIGHT: f64 = LEFT - 6.0;
const END_LABELS_BOTTOM: f64 = HEIGHT - 20.0;
const HALF_TEXT_HEIGHT: f64 = 4.0;
const MARKER_RADIUS: f64 = 4.2;

/// A mistaken formula is clipped if it exceeds the rest of the plot by more than this factor.
const MISTAKE_FACTOR_MAX: f64 = 3.0;
/// Shares that all stay below this value would look flat on an axis that ends at 1.
const SMALL_SHARE: f64 = 0.25;

static POINTS_AND_LINES: Text =
    Text::new("Solid lines are theory. Trials add points. ", "实线是理论值。每次试验的结果画成点。");

/// The shapes of the series, in order.
const SHAPES: [Shape; 6] = [Shape::Circle, Shape::Square, Shape::Diamond, Shape::Triangle, Shape::Hexagon, Shape::Pill];

fn shape(series: usize) -> Shape {
    SHAPES[series % SHAPES.len()]
}

/// The dashes of the mistakes, in order.
const DASHES: [&str; 3] = ["5 4", "1.5 3", "8 3 1.5 3"];
/// These blues are hard to tell apart. If a plot has both, the dark one is replaced by an unused colour from `SPARE`.
const LIGHT_BLUE: Tint = Tint(2);
const DARK_BLUE: Tint = Tint(5);
const SPARE: [Tint; 5] = [Tint(7), Tint(3), Tint(1), Tint(4), Tint(6)];

/// The colour in which this plot draws a line of that tint.
fn display_tint(run: &Measurement, wanted: Tint) -> Tint {
    let experiment = run.experiment();
    let series = (experiment.series)(run.params());
    let is_used =
        |tint: Tint| series.iter().any(|it| it.tint == tint) || experiment.theory.iter().any(|it| it.tint == tint);
    let spare = SPARE.into_iter().find(|spare| !is_used(*spare));
    spare.filter(|_| wanted == DARK_BLUE && is_used(LIGHT_BLUE)).unwrap_or(wanted)
}

/// The series, in the colours of this plot.
fn recoloured_series(run: &Measurement) -> Vec<Series> {
    let mut all = (run.experiment().series)(run.params());
    for series in &mut all {
        series.tint = display_tint(run, series.tint);
    }
    all
}

fn tint(tint: Tint) -> String {
    format!("tint-{}", tint.0)
}

/// Every point that has results, as (series index, x, sample).
fn samples(run: &Measurement) -> Vec<(usize, f64, Sample)> {
    let places = (0..run.series_count()).flat_map(|series| (0..run.xs().len()).map(move |point| (series, point)));
    let sample = |(series, point)| Some((series, run.xs()[point], run.sample(series, point)?));
    places.filter_map(sample).collect()
}

/// The scale of the measured quantity. It covers all spreads and formulas, and any mistaken formulas that are not far
/// off.
fn y_scale(run: &Measurement, samples: &[(usize, f64, Sample)]) -> Scale {
    let experiment = run.experiment();
    let predicted = |theory: &Theory| {
        let xs = run.xs().iter();
        let predicted = xs.filter_map(|x| (theory.value)(run.params(), *x));
        predicted.collect::<Vec<f64>>()
    };
    let (correct, mistakes): (Vec<&Theory>, Vec<&Theory>) =
        experiment.theory.iter().partition(|theory| theory.about.is_some());
    let spreads = samples.iter().flat_map(|(.., sample)| {
        // An interval can reach below zero, where a logarithmic axis has nothing.
        let low = if experiment.y.log { sample.low.max(sample.min) } else { sample.low };
        [low, sample.value, sample.high]
    });
    let mut numbers: Vec<f64> = spreads.collect();
    numbers.extend(correct.into_iter().flat_map(predicted));
    if experiment.summary == Summary::Share && !experiment.y.log {
        // An axis of shares runs from 0 to 1, unless all of them are small.
        let largest = numbers.iter().copied().fold(0.0, f64::max);
        let is_small = (f64::MIN_POSITIVE..SMALL_SHARE).contains(&largest);
        numbers.push(0.0);
        numbers.extend((!is_small).then_some(1.0));
    }
    let top = numbers.iter().copied().fold(f64::NEG_INFINITY, f64::max);
    let is_near = |value: &f64| top <= 0.0 || *value <= MISTAKE_FACTOR_MAX * top;
    numbers.extend(mistakes.into_iter().flat_map(predicted).filter(is_near));
    Scale::new(experiment.y.log, numbers, (BOTTOM, TOP))
}

/// The plot.
pub fn figure(run: &Measurement, lang: Lang) -> Html {
    let experiment = run.experiment();
    let samples = samples(run);
    let x = Scale::new(experiment.x.log, run.xs().iter().copied(), (LEFT, RIGHT));
    let y = y_scale(run, &samples);
    let name = fill(
        LabStrings::of(lang).plot_name,
        &[experiment.title.get(lang), &axis_label(&experiment.y, lang), &axis_label(&experiment.x, lang)],
    );
    let series = recoloured_series(run);
    let ends = line_ends(run, &samples, (&x, &y), lang);
    let (ends, bottom) = labelled(ends, (RIGHT, WIDTH), END_LABELS_BOTTOM);
    let has_theory = |index| experiment.theory.iter().any(|theory| theory.about == Some(index));
    let paths = series.iter().enumerate().filter(|(index, _)| !has_theory(*index));
    let paths = paths.map(|(index, series)| connecting_line(index, series, &samples, (&x, &y)));
    let points = samples.iter().map(|(index, at, sample)| point(*index, &series[*index], (x.at(*at), sample), &y));
    html! {
        <svg class="plot" viewBox={format!("0 0 {} {}", px(WIDTH), px(HEIGHT.max(bottom)))} role="img"
            aria-label={name}>
            { x_axis(&x, &experiment.x, lang) }
            { y_axis(&y, &experiment.y, lang) }
            { for experiment.theory.iter().map(|theory| curve(theory, run, &x, &y)) }
            { ends }
            { for paths }
            { for points }
        </svg>
    }
}

/// Where each series and each mistake ends. A series that has no point yet ends where its formula does.
fn line_ends(run: &Measurement, samples: &[(usize, f64, Sample)], (x, y): (&Scale, &Scale), lang: Lang) -> Vec<End> {
    let theories = run.experiment().theory;
    let end_of = |theory: &Theory| x.curve_end(y, |x| (theory.value)(run.params(), x));
    let series = recoloured_series(run).into_iter().enumerate();
    let series = series.filter_map(|(index, series)| {
        let last = samples.iter().rfind(|(series, ..)| *series == index);
        let measured = last.map(|(_, at, sample)| Point { x: x.at(*at), y: y.at(sample.value) });
        let mut own = theories.iter().filter(|it| it.about == Some(index));
        Some(End {
            at: measured.or_else(|| own.find_map(end_of))?,
            words: series.label.get(lang).to_owned(),
            tint: series.tint,
            shape: Some(shape(index)),
        })
    });
    let mistakes = theories.iter().filter(|theory| theory.about.is_none());
    let mistakes = mistakes.filter_map(|theory| {
        let (kind, space) = (LabStrings::of(lang).plot_mistake, lang.pick(" ", ""));
        Some(End {
            at: end_of(theory)?,
            words: format!("{kind}{space}{}", theory.label.get(lang)),
            tint: display_tint(run, theory.tint),
            shape: None,
        })
    });
    series.chain(mistakes).collect()
}

fn axis_label(axis: &Axis, lang: Lang) -> String {
    let label = axis.label.get(lang);
    match axis.unit {
        "" => label.to_owned(),
        unit => format!("{label} / {unit}"),
    }
}

fn x_axis(x: &Scale, axis: &Axis, lang: Lang) -> Html {
    let tick = |tick: f64| {
        let at = px(x.at(tick));
        html! {
            <>
                <line class="plot__grid" x1={at.clone()} x2={at.clone()} y1={px(BOTTOM)} y2={px(TOP)} />
                <text class="plot__across" x={at} y={px(X_TICKS_BASELINE)}>{ tick_words(tick) }</text>
            </>
        }
    };
    let middle = px((LEFT + RIGHT) / 2.0);
    html! {
        <g aria-hidden="true">
            { for x.ticks().into_iter().map(tick) }
            <line class="plot__axis" x1={px(LEFT)} x2={px(RIGHT)} y1={px(BOTTOM)} y2={px(BOTTOM)} />
            <text class="plot__across" x={middle} y={px(X_TITLE_BASELINE)}>{ axis_label(axis, lang) }</text>
        </g>
    }
}

fn y_axis(y: &Scale, axis: &Axis, lang: Lang) -> Html {
    let tick = |tick: f64| {
        let at = y.at(tick);
        html! {
            <>
                <line class="plot__grid" x1={px(LEFT)} x2={px(RIGHT)} y1={px(at)} y2={px(at)} />
                <text class="plot__up" x={px(Y_TICKS_RIGHT)} y={px(at + HALF_TEXT_HEIGHT)}>{ tick_words(tick) }</text>
            </>
        }
    };
    html! {
        <g aria-hidden="true">
            { for y.ticks().into_iter().map(tick) }
            <line class="plot__axis" x1={px(LEFT)} x2={px(LEFT)} y1={px(BOTTOM)} y2={px(TOP)} />
            <text x="4" y="13">{ axis_label(axis, lang) }</text>
        </g>
    }
}

fn curve(theory: &Theory, run: &Measurement, x: &Scale, y: &Scale) -> Html {
    let path = x.curve(y, |x| (theory.value)(run.params(), x));
    line(theory, run, path)
}

/// A path in the colour and dashes of a formula.
fn line(theory: &Theory, run: &Measurement, path: String) -> Html {
    let mut mistakes = (run.experiment().theory.iter()).filter(|other| other.about.is_none());
    let nth = mistakes.position(|other| std::ptr::eq(other, theory));
    let class = classes!("plot__curve", nth.map(|_| "plot__curve--mistake"), tint(display_tint(run, theory.tint)));
    html! { <path {class} d={path} stroke-dasharray={nth.map(|nth| DASHES[nth % DASHES.len()])} /> }
}

/// A thin line from point to point, for a series that no formula is about.
fn connecting_line(index: usize, series: &Series, samples: &[(usize, f64, Sample)], (x, y): (&Scale, &Scale)) -> Html {
    let own = samples.iter().filter(|(series, ..)| *series == index);
    let places = own.map(|(_, at, sample)| format!("{},{}", px(x.at(*at)), px(y.at(sample.value))));
    let places = places.collect::<Vec<_>>().join(" ");
    html! { <polyline class={classes!("plot__join", tint(series.tint))} points={places} /> }
}

fn point(index: usize, series: &Series, (at, sample): (f64, &Sample), y: &Scale) -> Html {
    let (low, high) = (y.at(sample.low), y.at(sample.high));
    // The error bar: a vertical line, with a cap 6 units wide at each end.
    let cap_left = at - 3.0;
    let spread = format!("M{0} {1}V{2}M{3} {1}h6M{3} {2}h6", px(at), px(low), px(high), px(cap_left));
    html! {
        <g class={classes!("plot__point", tint(series.tint))}>
            <path d={spread} />
            <g transform={format!("translate({} {})", px(at), px(y.at(sample.value)))}>
                { outline(shape(index), MARKER_RADIUS, "plot__mark") }
            </g>
        </g>
    }
}

/// The legend for the marks and lines.
fn legend(run: &Measurement, lang: Lang) -> Html {
    let (experiment, strings) = (run.experiment(), LabStrings::of(lang));
    let series = recoloured_series(run);
    let marks = series.iter().enumerate().map(|(index, series)| {
        html! {
            <li>
                <svg class={classes!("plot__point", tint(series.tint))} viewBox="-12 -7 24 14" aria-hidden="true">
                    <path d="M0 -7V7" />{ outline(shape(index), MARKER_RADIUS, "plot__mark") }
                </svg>
                <span>{ series.label.get(lang) }</span>
            </li>
        }
    });
    let lines = experiment.theory.iter().map(|theory| {
        let is_mistake = theory.about.is_none();
        let kind = if is_mistake { strings.plot_mistake } else { strings.plot_theory };
        html! {
            <li>
                <svg viewBox="-12 -7 24 14" aria-hidden="true">{ line(theory, run, "M-12 0H12".to_owned()) }</svg>
                <span><b class={is_mistake.then_some("plot__wrong")}>{ kind }</b>{ " " }{ theory.label.get(lang) }</span>
            </li>
        }
    });
    html! { <ul class="plot-legend">{ for marks }{ for lines }</ul> }
}

/// What the points, lines and bars of every plot are.
pub fn key(run: &Measurement, lang: Lang) -> Html {
    let (experiment, strings) = (run.experiment(), LabStrings::of(lang));
    let has_theory = experiment.theory.iter().any(|it| it.about.is_some());
    let spread = fill(strings.plot_spread, &[spread_label(strings, experiment.summary)]);
    html! { <p class="quiet plot-key">{ has_theory.then(|| POINTS_AND_LINES.get(lang)) }{ spread }</p> }
}

fn spread_label(strings: &LabStrings, summary: Summary) -> &'static str {
    match summary {
        Summary::Mean | Summary::RootMeanSquare | Summary::Share => strings.plot_interval,
        Summary::Median => strings.plot_tenths,
    }
}

/// The numbers of the plot, as a table.
pub fn numbers(run: &Measurement, lang: Lang) -> Html {
    let (experiment, strings) = (run.experiment(), LabStrings::of(lang));
    let value = match experiment.summary {
        Summary::Mean => strings.plot_mean,
        Summary::RootMeanSquare => strings.plot_rms,
        Summary::Share => strings.plot_share,
        Summary::Median => strings.plot_median,
    };
    let series = (experiment.series)(run.params());
    let unit = |axis: &Axis| match axis.unit {
        "" => Html::default(),
        unit => html! { <small>{ " " }{ unit }</small> },
    };
    let rows = series
        .iter()
        .enumerate()
        .flat_map(|(index, series)| (0..run.xs().len()).map(move |point| row(run, (index, point), series, lang)));
    html! {
        <details class="measure__numbers">
            <summary>{ strings.plot_numbers }</summary>
            { legend(run, lang) }
            <div class="scroll" tabindex="0" role="group" aria-label={strings.plot_numbers}>
                <table>
                    <caption>
                        { axis_label(&experiment.y, lang) }{ " · " }{ spread_label(strings, experiment.summary) }
                    </caption>
                    <thead>
                        <tr>
                            <th scope="col">{ experiment.x.label.get(lang) }{ unit(&experiment.x) }</th>
                            <th scope="col">{ strings.plot_series }</th>
                            <th scope="col">{ value }</th>
                            <th scope="col">{ strings.plot_from }</th>
                            <th scope="col">{ strings.plot_to }</th>
                            <th scope="col">{ strings.plot_theory }</th>
                            <th scope="col">{ "p99" }</th>
                            <th scope="col">{ strings.plot_max }</th>
                            <th scope="col">{ strings.plot_trials }</th>
                        </tr>
                    </thead>
                    <tbody>{ for rows }</tbody>
                </table>
            </div>
        </details>
    }
}

fn row(run: &Measurement, (series, point): (usize, usize), spec: &Series, lang: Lang) -> Html {
    let sample = run.sample(series, point);
    let cell = |get: fn(&Sample) -> f64| {
        html! { <td>{ sample.as_ref().map_or_else(|| "–".to_owned(), |sample| number(get(sample))) }</td> }
    };
    let formulas = run.experiment().theory.iter();
    let own =
        formulas.zip(run.theory(series, point)).find(|(theory, _)| theory.about.is_some_and(|about| about == series));
    let predicted = own.and_then(|(_, value)| value);
    html! {
        <tr>
            <th scope="row">{ number(run.xs()[point]) }</th>
            <td>{ spec.label.get(lang) }</td>
            { cell(|sample| sample.value) }
            { cell(|sample| sample.low) }
            { cell(|sample| sample.high) }
            <td>{ predicted.map_or_else(|| "–".to_owned(), number) }</td>
            { cell(|sample| sample.p99) }
            { cell(|sample| sample.max) }
            <td>{ sample.map_or(0, |sample| sample.trials) }</td>
        </tr>
    }
}

/// Formats a number with about four significant digits.
fn number(value: f64) -> String {
    let places = match value.abs() {
        size if size >= 1_000.0 => 0,
        size if size >= 100.0 => 1,
        size if size >= 1.0 => 2,
        _ => 4,
    };
    decimal(value, places)
}
