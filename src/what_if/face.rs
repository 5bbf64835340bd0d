//! What a cell shows: one large figure, at most one small line, its cost, and all its figures once it is pressed.

use super::figures::Figures;
use super::judge::Fate;
use super::plan::{Clients, Kind};
use super::question::{Count, Shows};
use super::results::Results;
use super::table::Place;
use super::trial::Trial;
use super::units::{percent, percent_number, time, two_times, with_percent_sign};
use crate::i18n::{Lang, say};
use crate::sim::Micros;

const GOOD_SHARE_MIN: f64 = 0.99;
const FAIR_SHARE_MIN: f64 = 0.9;
/// Trials whose shares differ by more than this have their range shown.
const SHARE_SPREAD_MAX: f64 = 0.1;

/// How a cell is coloured.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Tone {
    /// At least 99 % are served.
    Good,
    /// At least 90 % are.
    Warning,
    /// Fewer are, or a confirmed write is lost.
    Bad,
    /// Keys are counted, or nothing was measured.
    Plain,
}

/// What a cell shows in the table.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Face {
    /// Its colour and sign.
    pub tone: Tone,
    /// The large figure.
    pub large: String,
    /// The small line.
    pub small: Option<String>,
    /// What the row costs the system here: calls, or needless elections.
    pub cost: Option<String>,
}

/// One figure of a cell that is pressed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Detail {
    /// Its name.
    pub label: String,
    /// Its value in the trial that is played.
    pub own: String,
    /// Its value in all trials together.
    pub pooled: String,
}

impl Results {
    /// What a cell shows of its trials so far; `None` before the first.
    pub fn face(&self, place: Place, lang: Lang) -> Option<Face> {
        let cell = self.cell(place);
        if cell.unmeasured.is_some() {
            return Some(Face {
                tone: Tone::Plain,
                large: say!(lang, "not measured", "未测量"),
                small: None,
                cost: None,
            });
        }
        cell.trials.first()?;
        let shows = self.table().incident(place).shows;
        let pooled = Figures::of(&cell.trials);
        let each: Vec<Figures> = cell.trials.iter().map(|trial| Figures::of([trial])).collect();
        if let Some(keys) = pooled.keys {
            let values = each.iter().filter_map(|figures| figures.keys).map(|ratio| ratio.value());
            let small = range(values, shows, SHARE_SPREAD_MAX * keys.value(), lang);
            return Some(Face { tone: Tone::Plain, large: ratio(keys.value(), shows, lang), small, cost: None });
        }
        let served = pooled.share(Fate::Served);
        let tone = if served < FAIR_SHARE_MIN || pooled.count(Fate::Lost) > 0 {
            Tone::Bad
        } else if served < GOOD_SHARE_MIN {
            Tone::Warning
        } else {
            Tone::Good
        };
        let large = if shows == Shows::SaveAndReload { save_and_reload(&pooled, lang) } else { percent(served, lang) };
        let shares = each.iter().map(|figures| figures.share(Fate::Served));
        let small = warning(&pooled, &each, lang)
            .or_else(|| self.stays_overloaded(place).then(|| say!(lang, "stays overloaded", "持续过载")))
            .or_else(|| range(shares, shows, SHARE_SPREAD_MAX, lang))
            .or_else(|| times(&pooled, &each, shows, lang));
        Some(Face { tone, large, small, cost: cost(&pooled, lang) })
    }

    /// A timeout below the time of a call also fails to the end, even at a service that is nearly idle.
    pub(super) fn overloaded_trials(&self, place: Place) -> usize {
        let count = self.cell(place).trials.iter().filter(|trial| Figures::of([*trial]).ends_overloaded()).count();
        let can_overload =
            || matches!(self.table().plan(place, 0).clients, Clients::Automatic { can_overload: true, .. });
        if count > 0 && can_overload() { count } else { 0 }
    }

    pub(super) fn stays_overloaded(&self, place: Place) -> bool {
        2 * self.overloaded_trials(place) > self.cell(place).trials.len()
    }

    /// All figures of one trial, beside those of its cell.
    pub fn details(&self, place: Place, trial: &Trial, lang: Lang) -> Vec<Detail> {
        let (own, pooled) = (Figures::of([trial]), Figures::of(&self.cell(place).trials));
        let incident = self.table().incident(place);
        let mut details = Vec::new();
        let mut add = |label: String, value: &dyn Fn(&Figures) -> Option<String>| {
            if let (None, None) = (value(&own), value(&pooled)) {
                return;
            }
            let text = |figures| value(figures).unwrap_or_else(|| "–".to_owned());
            details.push(Detail { label, own: text(&own), pooled: text(&pooled) });
        };
        if pooled.keys.is_some() {
            let label = self.table().filled(&incident.title, lang);
            add(label, &|figures| Some(ratio(figures.keys?.value(), incident.shows, lang)));
            return details;
        }
        let of_all = |figures: &Figures, fate| {
            let (count, all) = (figures.count(fate), figures.requests.len());
            Some(say!(lang, "{count} of {all}", "{count} / {all}"))
        };
        add(say!(lang, "Served", "已处理"), &|figures| of_all(figures, Fate::Served));
        add(say!(lang, "Failed or late", "失败或超时"), &|figures| of_all(figures, Fate::Failed));
        if pooled.count(Fate::Old) > 0 {
            add(say!(lang, "Old data", "读到旧数据"), &|figures| of_all(figures, Fate::Old));
        }
        if pooled.count(Fate::Lost) > 0 {
            add(say!(lang, "Showed a lost write", "发现写入丢失"), &|figures| of_all(figures, Fate::Lost));
        }
        if incident.shows == Shows::SaveAndReload {
            let label = say!(lang, "Median of saves / of reloads", "保存 / 读取的中位数");
            add(label, &|figures| Some(save_and_reload(figures, lang)));
        } else {
            add(say!(lang, "Median", "中位数"), &|figures| figures.median().map(time));
        }
        add(say!(lang, "Slow (99th percentile)", "慢请求（第 99 百分位）"), &|figures| {
            figures.slow().map(time)
        });
        add(say!(lang, "Slowest that was answered", "得到答复的最慢请求"), &|figures| {
            figures.longest().map(time)
        });
        add(say!(lang, "Calls per request", "每个请求的调用次数"), &|figures| {
            Some(format!("{:.1}", figures.load()?))
        });
        add(say!(lang, "Needless elections", "多余的选举"), &|figures| Some(figures.elections?.to_string()));
        details
    }

    /// What theory expects of a cell, as a sentence.
    pub fn theory_sentence(&self, place: Place, lang: Lang) -> Option<String> {
        let theory = self.table().theory(place)?;
        let value = ratio(theory.value, self.table().incident(place).shows, lang);
        let reason = theory.reason.get(lang);
        Some(say!(lang, "Theory gives {value}. {reason}", "理论值是 {value}。{reason}"))
    }

    /// The note that goes wherever the figures go.
    pub fn caveat(&self, lang: Lang) -> String {
        let question = self.table().question;
        let trials = question.trials;
        let has_slow = question.incidents.iter().any(|incident| incident.shows == Shows::Slow);
        let slow = if has_slow {
            lang.pick(" “Slow” is the 99th percentile.", "“慢请求”指第 99 百分位。")
        } else {
            ""
        };
        let elections = if matches!(question.count, Count::RequestsAndElections) {
            lang.pick(" Elections are averages per run.", "选举次数是每次运行的平均值。")
        } else {
            ""
        };
        say!(
            lang,
            "Each cell has {trials} simulated runs.{slow}{elections} This is a small model: use it to compare, then measure your own system.",
            "每格有 {trials} 次模拟运行。{slow}{elections}这只是一个小模型：用它来比较，再实测你自己的系统。"
        )
    }
}

/// A ratio of keys or a share of requests, without its sign.
fn number(value: f64, shows: Shows) -> String {
    match shows {
        Shows::Multiple => format!("{value:.2}"),
        // More keys moved or lost is worse, so rounding down would flatter a row.
        Shows::Percent if (0.01..0.99).contains(&value) => format!("{:.0}", 100.0 * value),
        _ => percent_number(value),
    }
}

fn ratio(value: f64, shows: Shows, lang: Lang) -> String {
    let number = number(value, shows);
    if shows == Shows::Multiple { format!("{number} ×") } else { with_percent_sign(&number, lang) }
}

/// The range of the trials' values, if they differ by more than `spread_max`.
fn range(values: impl Iterator<Item = f64>, shows: Shows, spread_max: f64, lang: Lang) -> Option<String> {
    let (low, high) = values.fold((f64::MAX, 0.0), |(low, high), value| (value.min(low), value.max(high)));
    if high - low <= spread_max || number(low, shows) == number(high, shows) {
        return None;
    }
    let range = format!("{}–{}", number(low, shows), number(high, shows));
    let range = if shows == Shows::Multiple { range } else { with_percent_sign(&range, lang) };
    Some(say!(lang, "runs: {range}", "各次：{range}"))
}

fn cost(pooled: &Figures, lang: Lang) -> Option<String> {
    if let Some(load) = pooled.load() {
        return Some(say!(lang, "{load:.1} calls per request", "每个请求调用 {load:.1} 次"));
    }
    let elections = pooled.elections_per_trial().filter(|count| *count > 0.0)?;
    Some(say!(lang, "{elections:.1} needless elections", "多余选举 {elections:.1} 次"))
}

/// What matters more than the share that is served.
fn warning(pooled: &Figures, each: &[Figures], lang: Lang) -> Option<String> {
    let (losing, runs) = (each.iter().filter(|figures| figures.count(Fate::Lost) > 0).count(), each.len());
    if losing > 0 {
        return Some(say!(lang, "write lost in {losing} of {runs} runs", "{runs} 次中有 {losing} 次丢失写入"));
    }
    if pooled.count(Fate::Old) > 0 {
        let old = percent(pooled.only(|request| request.kind == Kind::Reload).share(Fate::Old), lang);
        return Some(say!(lang, "{old} of reloads old", "{old} 读到旧数据"));
    }
    None
}

fn save_and_reload(pooled: &Figures, lang: Lang) -> String {
    let save = pooled.only(|request| matches!(request.kind, Kind::Save(_))).median();
    let reload = pooled.only(|request| request.kind == Kind::Reload).median();
    let one = |median: Option<Micros>| median.map_or_else(|| say!(lang, "fails", "失败"), time);
    match (save, reload) {
        (Some(save), Some(reload)) => two_times(save, " / ", reload),
        (None, None) => say!(lang, "both fail", "都失败"),
        _ => format!("{} / {}", one(save), one(reload)),
    }
}

/// One time, or the range of the trials' times if the longest is half as long again as the shortest.
fn time_range(each: &[Figures], of: fn(&Figures) -> Option<Micros>, pooled: &Figures) -> Option<String> {
    let times: Vec<Micros> = each.iter().map(of).collect::<Option<_>>()?;
    let (low, high) = (*times.iter().min()?, *times.iter().max()?);
    if 2 * high.0 > 3 * low.0 { Some(two_times(low, "–", high)) } else { of(pooled).map(time) }
}

fn times(pooled: &Figures, each: &[Figures], shows: Shows, lang: Lang) -> Option<String> {
    let served = pooled.share(Fate::Served);
    // Failed requests are the slowest, so the times of the others alone would flatter the cell.
    if served < GOOD_SHARE_MIN {
        let served = percent(served, lang);
        let has_median = shows == Shows::SaveAndReload && pooled.longest().is_some();
        return has_median.then(|| say!(lang, "{served} served", "处理了 {served}"));
    }
    match (shows, pooled.slow().map(time)) {
        (Shows::Slow, Some(slow)) => Some(say!(lang, "slow: {slow}", "慢请求：{slow}")),
        (Shows::Slow | Shows::Median, _) => {
            let median = time_range(each, Figures::median, pooled)?;
            Some(say!(lang, "median: {median}", "中位数：{median}"))
        }
        // The longest wait of the served requests would hide the one that was longer still.
        (Shows::LongestWait, _) if pooled.count(Fate::Failed) > 0 => {
            let (failed, all) = (pooled.count(Fate::Failed), pooled.requests.len());
            Some(say!(lang, "{failed} of {all} failed", "{all} 个中有 {failed} 个失败"))
        }
        (Shows::LongestWait, _) => {
            let wait = time_range(each, Figures::longest, pooled)?;
            Some(say!(lang, "waits {wait}", "等待 {wait}"))
        }
        _ => None,
    }
}
