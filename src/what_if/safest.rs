//! Names the row that serves most in its worst incident.

use super::figures::Figures;
use super::judge::Fate;
use super::plan::Kind;
use super::question::Shows;
use super::results::Results;
use super::table::Place;
use super::trial::Unmeasured;
use super::units::percent;
use crate::i18n::{Lang, say};

/// A row that serves this much less than the best is not its equal, however the single trials went.
const EQUAL_WITHIN: f64 = 0.05;
/// A row that serves less of its reloads, or of its other requests, in some incident is called safe by nobody.
const SAFE_SHARE_MIN: f64 = 0.5;
/// If more rows than this are safest, the sentence names the others, where that is shorter.
const NAMED_MAX: usize = 2;

/// The verdict on a whole table.
#[derive(Clone, PartialEq, Debug)]
pub enum Safest {
    /// The question names no safest row, or there is only one.
    Unranked,
    /// A cell was not measured, so its row might be the safest.
    Unknown,
    /// Every row loses a confirmed write, or serves under half in some incident.
    NoRow,
    /// The best row, then those that the trials cannot tell from it. Each has its share served in its worst incident.
    Rows(Vec<(usize, f64)>),
}

/// The sentence above a table.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sentence {
    /// The verdict.
    pub lead: String,
    /// What it rests on.
    pub rest: String,
}

/// How a row fares in its worst incident.
struct Worst {
    row: usize,
    share: f64,
    by_trial: Vec<f64>,
}

/// Reloads are judged apart, since a row whose reloads are all old still serves half of its requests.
fn is_unsafe(figures: &Figures) -> bool {
    let kinds = [true, false].map(|is_reload| figures.only(|request| (request.kind == Kind::Reload) == is_reload));
    figures.count(Fate::Lost) > 0
        || kinds.iter().any(|kind| !kind.requests.is_empty() && kind.share(Fate::Served) < SAFE_SHARE_MIN)
}

impl Results {
    /// `None` if the row is not safe in some incident.
    fn worst_of(&self, row: usize) -> Option<Worst> {
        let question = self.table().question;
        let mut worst = Worst { row, share: 1.0, by_trial: vec![1.0; question.trials.into()] };
        for incident in 0..question.incidents.len() {
            let trials = &self.cell(Place { row, incident }).trials;
            let pooled = Figures::of(trials);
            if is_unsafe(&pooled) {
                return None;
            }
            worst.share = worst.share.min(pooled.share(Fate::Served));
            for (least, trial) in worst.by_trial.iter_mut().zip(trials) {
                *least = least.min(Figures::of([trial]).share(Fate::Served));
            }
        }
        Some(worst)
    }

    fn first_unmeasured(&self) -> Option<&Unmeasured> {
        self.table().places().find_map(|place| self.cell(place).unmeasured.as_ref())
    }

    /// The verdict; `None` until the last trial has been run.
    pub fn safest(&self) -> Option<Safest> {
        let table = self.table();
        if !table.question.is_ranked || table.rows.len() == 1 {
            return Some(Safest::Unranked);
        }
        if !table.places().all(|place| self.is_final(place)) {
            return None;
        }
        if self.first_unmeasured().is_some() {
            return Some(Safest::Unknown);
        }
        let mut rows: Vec<Worst> = (0..table.rows.len()).filter_map(|row| self.worst_of(row)).collect();
        rows.sort_by(|a, b| b.share.total_cmp(&a.share));
        let Some(best) = rows.first() else {
            return Some(Safest::NoRow);
        };
        let is_equal = |other: &&Worst| {
            let wins = best.by_trial.iter().zip(&other.by_trial).filter(|(best, other)| best > other).count();
            5 * wins < 4 * best.by_trial.len() && best.share - other.share < EQUAL_WITHIN
        };
        Some(Safest::Rows(rows.iter().filter(is_equal).map(|worst| (worst.row, worst.share)).collect()))
    }

    /// The verdict in words; `None` while there is none.
    pub fn sentence(&self, lang: Lang) -> Option<Sentence> {
        let (lead, rest) = match self.safest()? {
            Safest::Unranked => return None,
            Safest::Unknown => (
                say!(
                    lang,
                    "Some cells were not measured, so no row is named safest.",
                    "有些格子未测量，因此无法指出哪一行最稳妥。"
                ),
                self.first_unmeasured()?.0.get(lang).to_owned(),
            ),
            Safest::NoRow => (say!(lang, "No row is safe here.", "这里没有一行是稳妥的。"), self.why_no_row(lang)),
            Safest::Rows(rows) => return Some(self.naming(&rows, lang)),
        };
        Some(Sentence { lead, rest })
    }

    fn why_no_row(&self, lang: Lang) -> String {
        let mut places = self.table().places();
        let has_reloads = self.table().question.incidents.iter().any(|incident| incident.shows == Shows::SaveAndReload);
        let requests = if has_reloads {
            lang.pick("saves or of its reloads", "保存或读取")
        } else {
            lang.pick("requests", "请求")
        };
        let is_write_lost = places.any(|place| Figures::of(&self.cell(place).trials).count(Fate::Lost) > 0);
        let lost = if is_write_lost {
            lang.pick(", or loses a confirmed write", "，或者丢失了已确认的写入")
        } else {
            ""
        };
        say!(
            lang,
            "In some incident, each serves under half of its {requests}{lost}.",
            "每一行都在某种事故中只处理了不到一半的{requests}{lost}。"
        )
    }

    /// The phrases of these rows in the table's order. A row that was copied and not changed is named once.
    fn phrases(&self, is_wanted: impl Fn(usize) -> bool, lang: Lang) -> Vec<String> {
        let rows = (0..self.table().rows.len()).filter(|row| is_wanted(*row));
        kit::distinct(rows.map(|row| self.table().name(row, lang).phrase))
    }

    fn naming(&self, rows: &[(usize, f64)], lang: Lang) -> Sentence {
        let is_safest = |row| rows.iter().any(|(safest, _)| *safest == row);
        let (named, others) = (self.phrases(is_safest, lang), self.phrases(|row| !is_safest(row), lang));
        let lead = if others.is_empty() {
            say!(lang, "These runs show no row to be safer than another.", "从这些运行中看不出哪一行更稳妥。")
        } else if named.len() > NAMED_MAX && others.len() < named.len() {
            let others = others.join(lang.pick("; and ", "”和“"));
            say!(lang, "Safest here: every row except {others}.", "除了“{others}”，其余各行在这里同样稳妥。")
        } else {
            let named = named.join(lang.pick("; or ", "”或“"));
            say!(lang, "Safest here: {named}.", "这里最稳妥的是“{named}”。")
        };
        let least = rows.iter().map(|(_, share)| *share).fold(1.0, f64::min);
        let share = percent(least, lang);
        let at_least = if least < 1.0 { lang.pick("at least ", "至少") } else { "" };
        let rest = match named.len() {
            1 if least < 1.0 => {
                say!(lang, "It serves {share} in its worst incident.", "在最不利的事故中，它处理了 {share} 的请求。")
            }
            1 => say!(lang, "It serves {share} in every incident.", "在每种事故中，它都处理了 {share} 的请求。"),
            _ if others.is_empty() => {
                say!(
                    lang,
                    "Each serves {at_least}{share} in every incident.",
                    "各行在每种事故中都{at_least}处理了 {share} 的请求。"
                )
            }
            count => say!(
                lang,
                "The {count} safest rows serve {at_least}{share} in every incident.",
                "最稳妥的 {count} 行在每种事故中都{at_least}处理了 {share} 的请求。"
            ),
        };
        Sentence { lead, rest }
    }
}
