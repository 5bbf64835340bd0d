//! A brief: a level of the design game in which a client sets the budget, the incidents and the targets.
//!
//! A teacher's own brief travels in URLs and task ids as seven numbers, its *terms*. This file parses and prints them.
//!
//! The terms are the budget in coins, the set of incidents, the percentages of pages and of orders to serve, the most
//! orders that may be lost or unpaid, and the time limit for orders. A URL has them as `key=value` pairs (`pairs`,
//! `read`), and a task id joins them with hyphens (`code`, `of_code`).

use super::{Incident, Targets};
use core::ops::RangeInclusive;
use engine::i18n::{Text, text};
use serde::{Deserialize, Serialize};

/// A term that sets no limit.
const ANY: u16 = u16::MAX;

/// One number of a brief.
struct Term {
    key: &'static str,
    range: RangeInclusive<u16>,
    allows_any: bool,
    /// `None` if it must be given.
    default: Option<u16>,
}

/// In the order of [`Brief::terms`]. The bare shop costs 8 coins, and no order is confirmed within 100 ms.
static TERMS: [Term; 7] = [
    Term { key: "budget", range: 8..=60, allows_any: false, default: None },
    Term { key: "incidents", range: 1..=u16::MAX, allows_any: false, default: None },
    Term { key: "pages", range: 0..=100, allows_any: false, default: Some(95) },
    Term { key: "orders", range: 0..=100, allows_any: false, default: Some(95) },
    Term { key: "lost", range: 0..=1_000, allows_any: true, default: Some(0) },
    Term { key: "unpaid", range: 0..=1_000, allows_any: true, default: Some(0) },
    Term { key: "ms", range: 100..=20_000, allows_any: true, default: Some(ANY) },
];

/// The index of `incidents` in [`TERMS`].
const INCIDENTS_TERM: usize = 1;

impl Term {
    fn read(&self, word: &str) -> Result<u16, Text> {
        if self.key == "incidents" {
            return word.split(',').map(str::trim).try_fold(0, |all, id| {
                let incident = Incident::of_briefs().find(|it| it.id().eq_ignore_ascii_case(id));
                let id = truncated(id);
                let incident =
                    incident.ok_or_else(|| text!("a brief has no incident `{id}`", "委托没有 `{id}` 这种事故"))?;
                Ok(all | bit(incident))
            });
        }
        let number = word.parse().ok().filter(|number| self.range.contains(number));
        let no_limit = (self.allows_any && word == "any").then_some(ANY);
        number.or(no_limit).ok_or_else(|| self.range_error(&truncated(word)))
    }

    fn range_error(&self, word: &str) -> Text {
        let key = self.key;
        let (least, most) = self.range.clone().into_inner();
        text!(
            "`{key}` cannot be `{word}`; it is a whole number from {least} to {most}",
            "`{key}` 不能是 `{word}`；它须是 {least} 到 {most} 的整数"
        )
    }
}

/// Shortens invalid input for an error message.
fn truncated(word: &str) -> String {
    word.chars().take(24).collect()
}

fn format_term(term: u16) -> String {
    if term == ANY { "any".to_owned() } else { term.to_string() }
}

const fn bit(incident: Incident) -> u16 {
    1 << incident as u16
}

pub(super) const fn bit_set(mut incidents: &[Incident]) -> u16 {
    let mut bits = 0;
    while let [incident, others @ ..] = incidents {
        bits |= bit(*incident);
        incidents = others;
    }
    bits
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Brief {
    pub budget: u8,
    /// A bit set, indexed by the number of each [`Incident`].
    pub(super) incidents: u16,
    pub targets: Targets,
}

impl Brief {
    fn listed_incidents(self) -> impl Iterator<Item = Incident> {
        Incident::of_briefs().filter(move |it| self.incidents & bit(*it) != 0)
    }

    /// The incidents to run. If the targets are lower than usual, a day without faults comes first, on which the usual
    /// targets apply.
    pub(super) fn incidents(self) -> Vec<Incident> {
        let calm = (self.targets.of_calm_day() != self.targets).then_some(Incident::Calm);
        calm.into_iter().chain(self.listed_incidents()).collect()
    }

    pub(super) fn terms(self) -> [u16; 7] {
        let Targets { pages_percent, orders_percent, lost_max, unpaid_max, slow_ms_max, .. } = self.targets;
        let [lost, unpaid, ms] = [lost_max, unpaid_max, slow_ms_max].map(|limit| limit.map_or(ANY, |it| it as u16));
        [self.budget.into(), self.incidents, pages_percent as u16, orders_percent as u16, lost, unpaid, ms]
    }

    pub(super) fn of_terms(terms: [u16; 7]) -> Result<Self, Text> {
        let is_wrong = |(term, value): &(&Term, u16)| !(term.range.contains(value) || term.allows_any && *value == ANY);
        if let Some((term, value)) = TERMS.iter().zip(terms).find(is_wrong) {
            return Err(term.range_error(&format_term(value)));
        }
        let [budget, incidents, pages, orders, limits @ ..] = terms;
        let unknown_bits = Incident::of_briefs().fold(incidents, |rest, known| rest & !bit(known));
        if unknown_bits != 0 {
            return Err(Text::new("the brief has an incident that is unknown here", "这份委托含有未知的事故"));
        }
        let [lost_max, unpaid_max, slow_ms_max] = limits.map(|limit| (limit != ANY).then_some(limit.into()));
        let targets = Targets {
            pages_percent: pages.into(),
            orders_percent: orders.into(),
            lost_max,
            unpaid_max,
            slow_ms_max,
            ..Targets::USUAL
        };
        Ok(Self { budget: budget as u8, incidents, targets })
    }

    /// Its terms as one name, such as `13-8210-95-95-10-0-any`.
    pub(super) fn code(self) -> String {
        self.terms().map(format_term).join("-")
    }

    /// Parses [`Self::code`]. `None` if the text has another form, and an error if a term is out of range.
    pub(super) fn of_code(code: &str) -> Option<Result<Self, Text>> {
        let terms = Vec::from_iter(code.split('-').take(TERMS.len()).map(|word| word.parse().unwrap_or(ANY)));
        let terms: [_; 7] = terms.try_into().ok()?;
        // Every word that is no number was read as `ANY`. Printing the terms again rejects all such words but "any".
        (terms.map(format_term).join("-") == code).then(|| Self::of_terms(terms))
    }

    /// Whether an address gives one of its terms under this key.
    pub fn has_key(key: &str) -> bool {
        TERMS.iter().any(|term| term.key == key)
    }

    /// Reads the terms that are given, each with its key.
    pub fn read(given: &[(&str, String)]) -> Result<Self, Text> {
        let mut terms = [0; 7];
        for (term, value) in TERMS.iter().zip(&mut terms) {
            let key = term.key;
            let mut words = given.iter().filter(|(own, _)| *own == key).map(|(_, word)| word.trim());
            let first = words.next();
            if words.any(|other| Some(other) != first) {
                return Err(text!("`{key}` has two different values", "`{key}` 有两个不同的值"));
            }
            *value = match (first, term.default) {
                (None, Some(default)) => default,
                (None | Some(""), _) => return Err(text!("the brief lacks `{key}`", "这份委托缺少 `{key}`")),
                (Some(word), _) => term.read(word)?,
            };
        }
        Self::of_terms(terms)
    }

    /// Each term with its key. The budget comes last, since it is required: a truncated URL is then refused.
    pub fn pairs(self) -> Vec<(&'static str, String)> {
        let mut all = Vec::from_iter(TERMS.iter().map(|term| term.key).zip(self.terms().map(format_term)));
        all[INCIDENTS_TERM].1 = Vec::from_iter(self.listed_incidents().map(Incident::id)).join(",");
        all.rotate_left(1);
        all
    }
}
