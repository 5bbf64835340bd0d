//! `netsplit measure`: many trials of a lesson's own code, on all cores.

use super::args::MeasureArgs;
use super::interrupt::{Deadline, Stop};
use super::output::{Colour, Output, aligned_right, padded, progress};
use super::words::{lang, say};
use super::{Failure, Outcome, json, lessons as listing, select, warn};
use crate::lessons;
use crate::session::Params;
use crate::session::experiment::{Axis, Experiment, Sample, Summary};
use crate::session::measurement::{Measurement, Trial};
use crate::sim::ENGINE_VERSION;
use rayon::prelude::*;
use serde_json::{Value, json};
use unicode_width::UnicodeWidthStr;

/// Trials are handed to the cores in blocks of this many.
const BLOCK: usize = 4_096;
/// The columns of a point's plotted value and its two bounds.
const PLOTTED_COLUMNS: usize = 3;
/// The plotted columns, and min, p50, p99, max and mean.
const ALL_COLUMNS: usize = PLOTTED_COLUMNS + 5;

pub(super) fn measure(args: &MeasureArgs, output: &mut Output) -> Result<Outcome, Failure> {
    let Some(name) = &args.experiment else {
        if args.trials.is_some() || args.max_seconds.is_some() || !args.params.is_empty() {
            return Err(Failure::Input(say!(
                "these options need an experiment; name one from the list that `netsplit measure` prints",
                "这些选项需要指定实验；请写出名称；`netsplit measure` 会列出全部实验"
            )));
        }
        list(args, output)?;
        return Ok(Outcome::Held);
    };
    let experiment = select::experiment(name)?;
    let specs = (experiment.id, experiment.params);
    let params = select::with_all(specs, Params::defaults(specs.1), &args.params)?;
    let trials = args.trials.unwrap_or(experiment.trials);
    let mut measurement = Measurement::new(experiment, params, args.seed, trials);
    let stopped = run_all(&mut measurement, &Deadline::after(args.max_seconds));
    if args.json {
        output.json(&measured_json(&measurement, stopped))?;
    } else {
        report(&measurement, output)?;
    }
    let Some(stop) = stopped else {
        return Ok(Outcome::Held);
    };
    let (why, done, total) = (stop.words(), measurement.done(), measurement.total());
    warn(&say!("{why} after {done} of {total} trials", "{why}：共 {total} 次试验，完成了 {done} 次"));
    Ok(Outcome::Undecided)
}

/// Runs the trials. Returns the reason if some were left out.
fn run_all(measurement: &mut Measurement, deadline: &Deadline) -> Option<Stop> {
    let bar = progress(measurement.experiment().id, measurement.total());
    while deadline.stop().is_none() {
        let block = std::iter::from_fn(|| measurement.next_trial()).take(BLOCK);
        let block: Vec<Trial> = block.collect();
        if block.is_empty() {
            break;
        }
        let run = |trial| {
            let value = measurement.run(trial);
            bar.inc(1);
            (trial, value)
        };
        let in_time = block.par_iter().filter(|_| deadline.stop().is_none());
        for (trial, value) in in_time.map(run).collect::<Vec<_>>() {
            measurement.put(trial, value);
        }
    }
    bar.finish_and_clear();
    deadline.stop().filter(|_| !measurement.is_done())
}

fn list(args: &MeasureArgs, output: &mut Output) -> Result<(), Failure> {
    let all = || {
        let of = |entry: &'static lessons::Entry| {
            let experiments = (entry.experiments)().iter();
            experiments.map(move |experiment| (entry.about.id, experiment))
        };
        lessons::all().iter().flat_map(of)
    };
    if args.json {
        let experiment = |(lesson, experiment): (&str, &Experiment)| {
            json!({
                "experiment": experiment.id,
                "lesson": lesson,
                "title": experiment.title.get(lang()),
                "trials": experiment.trials,
                "params": experiment.params.iter().map(json::param).collect::<Vec<_>>(),
            })
        };
        let experiments: Vec<Value> = all().map(experiment).collect();
        return Ok(output.json(&json!({ "engine": ENGINE_VERSION, "experiments": experiments }))?);
    }
    for (lesson, experiment) in all() {
        let lesson = output.paint(lesson, Colour::Dim);
        let title = experiment.title.get(lang());
        output.line(&format!("{}  {title}  [{lesson}]", experiment.id))?;
        for spec in experiment.params {
            output.line(&format!("    {}", listing::param_line(spec)))?;
        }
    }
    Ok(())
}

fn summary_name(summary: Summary) -> &'static str {
    match summary {
        Summary::Mean => "mean",
        Summary::RootMeanSquare => "root mean square",
        Summary::Share => "share",
        Summary::Median => "median",
    }
}

/// The column headings for each point's plotted value and its two bounds.
fn summary_heads(summary: Summary) -> [String; 3] {
    let (plotted, from, to) = match summary {
        Summary::Mean => (say!("mean", "均值"), say!("95% from", "95% 下限"), say!("to", "上限")),
        Summary::RootMeanSquare => {
            (say!("root mean square", "均方根"), say!("95% from", "95% 下限"), say!("to", "上限"))
        }
        Summary::Share => (say!("share", "比例"), say!("95% from", "95% 下限"), say!("to", "上限")),
        Summary::Median => (say!("median", "中位数"), "p10".to_owned(), "p90".to_owned()),
    };
    [plotted, from, to]
}

fn report(measurement: &Measurement, output: &mut Output) -> Result<(), Failure> {
    let experiment = measurement.experiment();
    let series = (experiment.series)(measurement.params());
    let (trials, seed) = (measurement.trials(), measurement.seed());
    let (id, title) = (experiment.id, experiment.title.get(lang()));
    output.line(&say!(
        "{id}: {title}, {trials} trials per point, seed {seed}",
        "{id}：{title}，每个点试验 {trials} 次，种子 {seed}"
    ))?;
    output.line(&say!("y: {}", "y：{}", axis_label(&experiment.y)))?;
    let mut rows = vec![head(experiment)];
    for (index, series) in series.iter().enumerate() {
        for point in 0..measurement.xs().len() {
            let mut row = vec![series.label.get(lang()).to_owned(), number(measurement.xs()[point])];
            row.extend(cells(measurement.sample(index, point), experiment.summary));
            let predicted = measurement.theory(index, point).into_iter();
            row.extend(predicted.map(|value| value.map_or_else(|| "-".to_owned(), number)));
            rows.push(row);
        }
    }
    table(&rows, output)?;
    for (index, theory) in experiment.theory.iter().enumerate() {
        let what = match theory.about {
            Some(_) => say!("theory", "理论"),
            None => say!("a common mistake", "常见错误"),
        };
        let (number, label) = (index + 1, theory.label.get(lang()));
        output.line(&say!("({number}) {what}: {label}", "({number}) {what}：{label}"))?;
    }
    Ok(())
}

fn axis_label(axis: &Axis) -> String {
    let label = axis.label.get(lang());
    match axis.unit {
        "" => label.to_owned(),
        unit => format!("{label} [{unit}]"),
    }
}

fn head(experiment: &Experiment) -> Vec<String> {
    let plotted = summary_heads(experiment.summary);
    let unit = experiment.x.unit;
    let x = format!("x {unit}").trim_end().to_owned();
    let mut head = vec![say!("series", "系列"), x, say!("trials", "试验次数")];
    head.extend(plotted);
    // Trials that yield 0 or 1 need no further statistics.
    if experiment.summary != Summary::Share {
        head.extend([say!("min", "最小"), "p50".to_owned(), "p99".to_owned()]);
        head.extend([say!("max", "最大"), say!("mean", "均值")]);
    }
    head.extend((1..=experiment.theory.len()).map(|index| format!("({index})")));
    head
}

/// How many trials yielded a number, and their statistics; dashes if none did.
fn cells(sample: Option<Sample>, summary: Summary) -> Vec<String> {
    let all = |sample: &Sample| {
        let plotted = [sample.value, sample.low, sample.high];
        let more = [sample.min, sample.p50, sample.p99, sample.max, sample.mean];
        plotted.into_iter().chain(more).map(number).collect()
    };
    let numbers: Vec<String> = sample.as_ref().map_or_else(|| vec!["-".to_owned(); ALL_COLUMNS], all);
    let shown = if summary == Summary::Share { PLOTTED_COLUMNS } else { ALL_COLUMNS };
    let trials = sample.map_or(0, |sample| sample.trials).to_string();
    std::iter::once(trials).chain(numbers.into_iter().take(shown)).collect()
}

/// Formats a number with about four significant digits.
fn number(value: f64) -> String {
    match value.abs() {
        size if size < 1e-12 => "0".to_owned(),
        size if size >= 1_000.0 || value.fract() == 0.0 => format!("{value:.0}"),
        size if size >= 100.0 => format!("{value:.1}"),
        size if size >= 1.0 => format!("{value:.2}"),
        size if size >= 0.001 => format!("{value:.4}"),
        _ => format!("{value:.2e}"),
    }
}

/// Rows in columns: the first to the left, numbers to the right.
fn table(rows: &[Vec<String>], output: &mut Output) -> Result<(), Failure> {
    let columns = rows.first().map_or(0, Vec::len);
    let width = |column: usize| rows.iter().map(|row| row[column].width()).max();
    let widths: Vec<usize> = (0..columns).map(|c| width(c).unwrap_or(0)).collect();
    for row in rows {
        let cell = |(column, cell): (usize, &String)| match column {
            0 => padded(cell, widths[0]),
            _ => aligned_right(cell, widths[column]),
        };
        let cells: Vec<String> = row.iter().enumerate().map(cell).collect();
        output.line(cells.join("  ").trim_end())?;
    }
    Ok(())
}

fn measured_json(measurement: &Measurement, stopped: Option<Stop>) -> Value {
    let experiment = measurement.experiment();
    let axis = |axis: &Axis| json!({ "label": axis.label.get(lang()), "unit": axis.unit, "log": axis.log });
    let series = (experiment.series)(measurement.params());
    let theory =
        experiment.theory.iter().map(|theory| json!({ "label": theory.label.get(lang()), "series": theory.about }));
    let indices = (0..series.len()).flat_map(|series| (0..measurement.xs().len()).map(move |point| (series, point)));
    json!({
        "engine": ENGINE_VERSION,
        "experiment": experiment.id,
        "params": json::params(experiment.params, measurement.params()),
        "seed": measurement.seed(),
        "trials": measurement.trials(),
        "stopped": stopped.map(Stop::name),
        "summary": summary_name(experiment.summary),
        "x": axis(&experiment.x),
        "y": axis(&experiment.y),
        "series": series.iter().map(|series| json!({ "label": series.label.get(lang()) })).collect::<Vec<_>>(),
        "theory": theory.collect::<Vec<_>>(),
        "points": indices.map(|(series, point)| point_json(measurement, series, point)).collect::<Vec<_>>(),
    })
}

fn point_json(measurement: &Measurement, series: usize, point: usize) -> Value {
    let sample = measurement.sample(series, point);
    let of = |get: fn(&Sample) -> f64| sample.as_ref().map(get);
    json!({
        "series": series,
        "x": measurement.xs()[point],
        "trials": sample.map_or(0, |sample| sample.trials),
        "value": of(|sample| sample.value),
        "low": of(|sample| sample.low),
        "high": of(|sample| sample.high),
        "mean": of(|sample| sample.mean),
        "min": of(|sample| sample.min),
        "p10": of(|sample| sample.p10),
        "p50": of(|sample| sample.p50),
        "p90": of(|sample| sample.p90),
        "p99": of(|sample| sample.p99),
        "max": of(|sample| sample.max),
        "theory": measurement.theory(series, point),
    })
}

#[cfg(test)]
mod tests {
    use super::number;

    #[test]
    fn zero_has_no_sign() {
        assert_eq!([-0.0, -1e-17, -0.5].map(number), ["0", "0", "-0.5000"]);
    }
}
