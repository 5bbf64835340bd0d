//! Puts the verdict on a table into words.

use super::compare::{Edge, Measure};
use super::figures::Figures;
use super::judge::Fate;
use super::results::Results;
use super::safest::{Contest, LeftOut, Safest};
use super::table::Place;
use super::units::percent;
use crate::i18n::{Lang, say};

/// The sentence above a table.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sentence {
    /// The verdict.
    pub lead: String,
    /// What it rests on, and what it leaves out.
    pub rest: String,
}

impl Sentence {
    /// Both parts.
    pub fn whole(&self, lang: Lang) -> String {
        say!(lang, "{} {}", "{}{}", self.lead, self.rest)
    }
}

impl Results {
    /// The verdict in words; `None` while there is none.
    pub fn sentence(&self, lang: Lang) -> Option<Sentence> {
        let (safest, contest) = (self.safest().filter(|_| self.wanted().is_empty())?, self.contest());
        let none = || say!(lang, "No row is named safest.", "无法指出哪一行最稳妥。");
        let close =
            || say!(lang, "These runs are too close to name a row.", "这些运行的差别太小，无法指出哪一行最稳妥。");
        let (lead, grounds) = match &safest {
            Safest::Unranked => return None,
            Safest::Unknown => {
                let why = self.table().places().find_map(|place| self.cell(place).unmeasured.as_ref())?;
                (none(), Some(why.0.get(lang).to_owned()))
            }
            Safest::NoRow(failed) => (none(), failed.map(|place| self.failure(place, lang))),
            Safest::TradeOff(edges) => {
                let is_clear = edges.iter().all(|edge| edge.is_clear);
                let lead = if is_clear { say!(lang, "It is a trade-off.", "这里需要权衡。") } else { none() };
                let [first, second] = edges.map(|edge| self.advantage(&edge, lang));
                (lead, Some(say!(lang, "{first} {second}", "{first}{second}")))
            }
            Safest::Close(rows) => {
                let names = self.phrases(rows, lang).join(lang.pick("; ", "”“"));
                (
                    close(),
                    Some(say!(
                        lang,
                        "None of these clearly beats the others: {names}.",
                        "“{names}”之中没有明显更好的。"
                    )),
                )
            }
            Safest::Rows(rows) => {
                let names = self.phrases(rows, lang).join(lang.pick("; or ", "”或“"));
                (
                    say!(lang, "Safest here: {names}.", "这里最稳妥的是“{names}”。"),
                    Some(self.record(rows, &contest, lang)),
                )
            }
        };
        let set_aside = contest.set_aside.iter().map(|incident| {
            let title = self.table().title(Place { row: 0, incident: *incident }, lang);
            say!(lang, "No row that is compared can survive “{title}”.", "参与比较的各行都无法承受“{title}”。")
        });
        let left_out = contest.left_out.iter().map(|why| left_out(*why, lang));
        let rest = Vec::from_iter(grounds.into_iter().chain(self.warnings(lang)).chain(set_aside).chain(left_out))
            .join(lang.pick(" ", ""));
        Some(Sentence { lead, rest })
    }

    /// A row that was copied and not changed is named once.
    fn phrases(&self, rows: &[usize], lang: Lang) -> Vec<String> {
        kit::distinct(rows.iter().map(|row| self.table().name(*row, lang).phrase))
    }

    /// The least that the named rows serve.
    fn record(&self, rows: &[usize], contest: &Contest, lang: Lang) -> String {
        let counts = |place: &Place| rows.contains(&place.row) && contest.incidents.contains(&place.incident);
        let served = |place| Figures::of(&self.cell(place).trials).share(Fate::Served);
        let least = self.table().places().filter(counts).map(served).fold(1.0, f64::min);
        let share = percent(least, lang);
        let subject =
            if self.phrases(rows, lang).len() == 1 { lang.pick("It", "它") } else { lang.pick("Each", "它们") };
        let at_least = if least < 1.0 { lang.pick("at least ", "至少") } else { "" };
        let incident = if contest.set_aside.is_empty() {
            lang.pick("incident", "每种")
        } else {
            lang.pick("incident that it can survive", "能承受的每种")
        };
        say!(
            lang,
            "{subject} serves {at_least}{share} in every {incident}.",
            "在{incident}事故中，{subject}都{at_least}处理了 {share} 的请求。"
        )
    }

    fn failure(&self, place: Place, lang: Lang) -> String {
        let (row, title) = (self.table().name(place.row, lang).phrase, self.table().title(place, lang));
        if self.survives(place) {
            return say!(
                lang,
                "In some runs of “{title}”, the service stays overloaded even with {row}.",
                "在“{title}”的某些运行中，即使采用“{row}”，服务也会持续过载。"
            );
        }
        say!(
            lang,
            "In “{title}”, most requests of some kind fail even with {row}.",
            "在“{title}”中，即使采用“{row}”，某一类请求也大多失败。"
        )
    }

    fn advantage(&self, edge: &Edge, lang: Lang) -> String {
        let (row, title) = (self.table().name(edge.place.row, lang).phrase, self.table().title(edge.place, lang));
        let (what, [own, other]) = match edge.measure {
            Measure::Served => (lang.pick("more is served", "处理的请求更多"), edge.values.map(|it| percent(it, lang))),
            Measure::Load => (
                lang.pick("a request takes fewer calls", "每个请求的调用更少"),
                edge.values.map(|it| format!("{it:.1}")),
            ),
            Measure::Elections => (
                lang.pick("a run has fewer needless elections", "每次运行的多余选举更少"),
                edge.values.map(|it| format!("{it:.1}")),
            ),
        };
        let doubt =
            if edge.is_clear { "" } else { lang.pick(", which is too close to call", "，但还不足以下结论") };
        say!(
            lang,
            "In “{title}”, {what} with {row}: {own} against {other}{doubt}.",
            "在“{title}”中，“{row}”{what}（{own} 对 {other}）{doubt}。"
        )
    }
}

fn left_out(why: LeftOut, lang: Lang) -> String {
    let rows = match why {
        LeftOut::LosesWrite => lang.pick("that lose a write", "丢失写入"),
        LeftOut::ReadsOld => lang.pick("whose reads can be old", "可能读到旧数据"),
        LeftOut::Overloaded => lang.pick("that stay overloaded", "持续过载"),
        LeftOut::Unmeasured => lang.pick("that were not measured", "未测量"),
    };
    say!(lang, "Rows {rows} are not considered.", "{rows}的行不参与比较。")
}
