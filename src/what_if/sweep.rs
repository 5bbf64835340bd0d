//! The breaking point: one incident in several sizes, and how far each row gets.

use super::figures::Figures;
use super::judge::Fate;
use super::results::Results;
use super::safest::Safest;
use super::table::{Place, Table};
use super::trouble::Trouble;
use super::units::{percent, set_time};
use crate::i18n::{Lang, Text, say};

/// The sizes of a sweep, in quarters of the user's.
pub(super) const QUARTERS: [i64; 7] = [1, 2, 4, 6, 8, 12, 20];
/// A row that serves less has broken. Its cell would be red.
const HOLDING_SHARE: f64 = 0.9;

/// The incident whose size a question varies.
#[derive(Debug)]
pub struct Sweep {
    /// The incident.
    pub trouble: Trouble,
    /// The number that is its size, in milliseconds.
    pub key: &'static str,
    /// What a row must do.
    pub demand: Demand,
    /// The sizes within a sentence, in the plural: "freezes".
    pub sizes: Text,
}

/// What it means that a row holds.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Demand {
    /// In every trial it serves again at the end. No policy can serve during a freeze.
    Recovers,
    /// It serves nine requests in ten, and loses no write.
    Serves,
}

/// One size of a sweep.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Size {
    /// The value of the swept number.
    pub ms: i64,
    /// The `incident` of its cells' places. At the user's own size, that is the table's column.
    pub column: usize,
}

impl Table {
    /// The column of the incident that is swept.
    pub fn swept_column(&self) -> Option<usize> {
        let sweep = self.question.sweep.as_ref()?;
        self.question.incidents.iter().position(|incident| incident.trouble == sweep.trouble)
    }

    /// The sizes of the sweep in ascending order, as far as the number's range allows; none without a sweep.
    pub fn sizes(&self) -> Vec<Size> {
        let (Some(sweep), Some(own_column)) = (&self.question.sweep, self.swept_column()) else { return Vec::new() };
        let own = self.numbers.get(sweep.key);
        let allows = |ms| self.numbers.iter().any(|(spec, _)| spec.key == sweep.key && spec.allows(ms));
        let size = |(quarters, column): (i64, usize)| {
            let ms = own * quarters / 4;
            allows(ms).then_some(Size { ms, column: if ms == own { own_column } else { column } })
        };
        let mut sizes = Vec::from_iter(QUARTERS.into_iter().zip(self.question.incidents.len()..).filter_map(size));
        sizes.dedup_by_key(|size| size.ms);
        sizes
    }

    /// Says what the sweep varies, and what it counts.
    pub fn sweep_title(&self, lang: Lang) -> Option<String> {
        let sizes = self.question.sweep.as_ref()?.sizes.get(lang);
        let incident = self.title(Place { row: 0, incident: self.swept_column()? }, lang);
        Some(say!(
            lang,
            "The share that is served in “{incident}”, with shorter and longer {sizes}.",
            "在“{incident}”中改变{sizes}的长短，看有多少请求得到处理。"
        ))
    }

    /// The cells of the sweep, size by size.
    pub fn points(&self) -> Vec<Place> {
        let of_size = |size: Size| (0..self.rows.len()).map(move |row| Place { row, incident: size.column });
        self.sizes().into_iter().flat_map(of_size).collect()
    }

    /// The size of a cell that is not in the table itself.
    pub fn size_at(&self, place: Place) -> Option<i64> {
        if place.incident < self.question.incidents.len() {
            return None;
        }
        self.sizes().iter().find(|size| size.column == place.incident).map(|size| size.ms)
    }
}

/// How a row fares at one size.
enum Standing {
    Holds,
    Breaks,
    Unknown,
}

impl Results {
    /// The share of a cell's requests that were served, once the cell is final, and if it was measured.
    pub fn served(&self, place: Place) -> Option<f64> {
        let cell = self.cell(place);
        (self.is_final(place) && cell.unmeasured.is_none()).then(|| Figures::of(&cell.trials).share(Fate::Served))
    }

    fn unrecovered(&self, place: Place) -> usize {
        self.cell(place).trials.iter().filter(|trial| Figures::of([*trial]).ends_overloaded()).count()
    }

    fn standing(&self, sweep: &Sweep, place: Place) -> Standing {
        let Some(served) = self.served(place) else { return Standing::Unknown };
        let holds = match sweep.demand {
            Demand::Recovers => self.unrecovered(place) == 0,
            Demand::Serves => served >= HOLDING_SHARE && Figures::of(&self.cell(place).trials).count(Fate::Lost) == 0,
        };
        if holds { Standing::Holds } else { Standing::Breaks }
    }

    /// What goes wrong in a cell that breaks, to follow "At 2 s, ".
    fn harm(&self, sweep: &Sweep, place: Place, lang: Lang) -> String {
        let figures = Figures::of(&self.cell(place).trials);
        let (failed, runs) = (self.unrecovered(place), figures.trials);
        match sweep.demand {
            Demand::Recovers if self.overloaded_trials(place) > 0 && figures.load() > Some(1.0) => say!(
                lang,
                "its retries keep the service overloaded in {failed} of {runs} runs",
                "{runs} 次运行中有 {failed} 次因重试而持续过载"
            ),
            Demand::Recovers => {
                say!(
                    lang,
                    "most requests still fail at the end of {failed} of {runs} runs",
                    "{runs} 次运行中有 {failed} 次到结束时仍有大半请求失败"
                )
            }
            Demand::Serves if figures.count(Fate::Lost) > 0 => {
                say!(lang, "it loses a confirmed write", "它丢失了已确认的写入")
            }
            Demand::Serves => {
                say!(lang, "it serves {}", "它只处理了 {} 的请求", percent(figures.share(Fate::Served), lang))
            }
        }
    }

    /// How far a row gets, as whole sentences; `None` until all its points are final.
    pub fn reach(&self, row: usize, lang: Lang) -> Option<String> {
        let sweep = self.table().question.sweep.as_ref()?;
        let points = self.table().sizes().into_iter().map(|size| (size.ms, Place { row, incident: size.column }));
        let points = Vec::from_iter(points);
        if !points.iter().all(|(_, place)| self.is_final(*place)) {
            return None;
        }
        // A size below the others can contradict another number.
        let mut points = points.into_iter().skip_while(|(_, place)| self.served(*place).is_none()).peekable();
        let mut held = None;
        while let Some((ms, _)) = points.next_if(|(_, place)| matches!(self.standing(sweep, *place), Standing::Holds)) {
            held = Some(set_time(ms));
        }
        let sizes = sweep.sizes.get(lang);
        let holds = held.map(|size| match sweep.demand {
            Demand::Recovers => {
                say!(lang, "Recovers from {sizes} of up to about {size}.", "{sizes}不超过约 {size} 时都能恢复。")
            }
            Demand::Serves => say!(
                lang,
                "Serves at least 90 % with {sizes} of up to {size}.",
                "{sizes}不超过 {size} 时，至少处理 90% 的请求。"
            ),
        });
        let end = match points.next() {
            None if holds.is_none() => say!(lang, "Not measured.", "未测量。"),
            None => say!(lang, "That is the most that was tried.", "这是试过的最大值。"),
            Some((ms, place)) => {
                let size = set_time(ms);
                let even =
                    if holds.is_none() { lang.pick("Even at", "即使只有") } else { lang.pick("At", "达到") };
                match self.standing(sweep, place) {
                    Standing::Unknown => say!(lang, "{size} was not measured.", "{size} 未测量。"),
                    _ => say!(lang, "{even} {size}, {}.", "{even} {size} 时，{}。", self.harm(sweep, place, lang)),
                }
            }
        };
        Some(Vec::from_iter(holds.into_iter().chain([end])).join(lang.pick(" ", "")))
    }

    /// The points that the verdict needs: those of the named rows, up to twice the user's size.
    pub(super) fn margin(&self) -> Vec<Place> {
        let table = self.table();
        let (Some(sweep), Some(Safest::Rows(rows))) = (&table.question.sweep, self.safest()) else { return Vec::new() };
        if table.swept_column().is_some_and(|column| self.contest().set_aside.contains(&column)) {
            return Vec::new();
        }
        let own = table.numbers.get(sweep.key);
        let is_near = |place: &Place| table.size_at(*place).is_some_and(|ms| ms > own && ms <= 2 * own);
        table.points().into_iter().filter(|place| rows.contains(&place.row) && is_near(place)).collect()
    }

    /// For each named row that breaks within that margin, a sentence that says so.
    pub(super) fn warnings(&self, lang: Lang) -> Vec<String> {
        let (table, margin) = (self.table(), self.margin());
        let Some(sweep) = &table.question.sweep else { return Vec::new() };
        let is_one_row = margin.iter().all(|place| table.rows[place.row] == table.rows[margin[0].row]);
        let warning = |row| {
            let breaks = |place: &&Place| place.row == row && matches!(self.standing(sweep, **place), Standing::Breaks);
            let place = *margin.iter().find(breaks)?;
            let (title, harm) = (table.title(place, lang), self.harm(sweep, place, lang));
            let name = table.name(row, lang).phrase;
            let which = if is_one_row { String::new() } else { say!(lang, " for {name}", "“{name}”的") };
            Some(say!(
                lang,
                "But there is little margin{which}: in “{title}”, {harm}.",
                "但{which}余量很小：在“{title}”中，{harm}。"
            ))
        };
        kit::distinct((0..table.rows.len()).filter_map(warning))
    }
}
