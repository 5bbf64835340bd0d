//! Decides whether the runs give reason to name a row. Often they do not.

use super::compare::{Edge, Sample};
use super::figures::Figures;
use super::judge::Fate;
use super::plan::Kind;
use super::results::Results;
use super::table::Place;

/// A row survives an incident if it serves this share of its reloads, and of its other requests.
const SURVIVING_SHARE: f64 = 0.5;

/// The verdict on a whole table.
#[derive(Clone, PartialEq, Debug)]
pub enum Safest {
    /// The question names no safest row, or there is only one.
    Unranked,
    /// Every row is left out, and some only because it was not measured.
    Unknown,
    /// Every row is left out, or the best one fails in this cell.
    NoRow(Option<Place>),
    /// Each of two rows does better than the other somewhere. It is too close to call unless both edges are clear.
    TradeOff([Edge; 2]),
    /// None of these rows is clearly better than the others.
    Close(Vec<usize>),
    /// These rows tie, and beat all their rivals.
    Rows(Vec<usize>),
}

/// Why a row is neither named nor a rival.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub(super) enum LeftOut {
    LosesWrite,
    ReadsOld,
    Overloaded,
    Unmeasured,
}

/// The rows that compete, and the incidents that count.
pub(super) struct Contest {
    pub rows: Vec<usize>,
    pub left_out: Vec<LeftOut>,
    pub incidents: Vec<usize>,
    pub set_aside: Vec<usize>,
}

impl Results {
    fn left_out(&self, row: usize) -> Option<LeftOut> {
        let table = self.table();
        let any = |test: &dyn Fn(Place) -> bool| table.places().any(|place| place.row == row && test(place));
        let is_unmeasured = any(&|place| self.cell(place).unmeasured.is_some());
        if !is_unmeasured && (table.question.may_read_old)(&table.rows[row]) {
            Some(LeftOut::ReadsOld)
        } else if any(&|place| Figures::of(&self.cell(place).trials).count(Fate::Lost) > 0) {
            Some(LeftOut::LosesWrite)
        } else if any(&|place| self.stays_overloaded(place)) {
            Some(LeftOut::Overloaded)
        } else {
            is_unmeasured.then_some(LeftOut::Unmeasured)
        }
    }

    /// Reloads are judged apart, since a row whose reloads all fail still serves half of its requests.
    pub(super) fn survives(&self, place: Place) -> bool {
        let figures = Figures::of(&self.cell(place).trials);
        let kinds = [true, false].map(|is_reload| figures.only(|request| (request.kind == Kind::Reload) == is_reload));
        kinds.iter().all(|kind| kind.requests.is_empty() || kind.share(Fate::Served) >= SURVIVING_SHARE)
    }

    pub(super) fn contest(&self) -> Contest {
        let table = self.table();
        let reasons = Vec::from_iter((0..table.rows.len()).map(|row| self.left_out(row)));
        let rows = Vec::from_iter((0..table.rows.len()).filter(|row| reasons[*row].is_none()));
        // It takes arithmetic to say that a row could not survive. Runs show only that it did not.
        let is_hopeless =
            |place| !self.survives(place) && table.theory(place).is_some_and(|theory| theory.value <= SURVIVING_SHARE);
        let (set_aside, incidents) = (0..table.question.incidents.len())
            .partition(|&incident| !rows.is_empty() && rows.iter().all(|&row| is_hopeless(Place { row, incident })));
        Contest { rows, left_out: kit::distinct(reasons.into_iter().flatten()), incidents, set_aside }
    }

    /// The verdict; `None` until the last trial has been run.
    pub fn safest(&self) -> Option<Safest> {
        let table = self.table();
        if !table.question.is_ranked || table.rows.iter().all(|row| *row == table.rows[0]) {
            return Some(Safest::Unranked);
        }
        table.places().all(|place| self.is_final(place)).then(|| self.decide(&self.contest()))
    }

    fn decide(&self, contest: &Contest) -> Safest {
        let Contest { rows, left_out, incidents, set_aside } = contest;
        if rows.is_empty() {
            return if left_out.contains(&LeftOut::Unmeasured) { Safest::Unknown } else { Safest::NoRow(None) };
        }
        let mut edges = Vec::new();
        for &incident in incidents {
            let samples = Vec::from_iter(rows.iter().map(|&row| Sample::of(self, Place { row, incident })));
            edges.extend(samples.iter().flat_map(|own| samples.iter().flat_map(|other| own.edges(other))));
        }
        let of_pair = |row, rival| edges.iter().filter(move |edge| (edge.place.row, edge.rival) == (row, rival));
        let beats = |row, rival| of_pair(row, rival).any(|edge| edge.is_clear) && of_pair(rival, row).next().is_none();
        let (best, rivals): (Vec<usize>, Vec<usize>) =
            rows.iter().partition(|row| edges.iter().all(|edge| edge.rival != **row));
        if best.is_empty() || !best.iter().all(|row| rivals.iter().all(|rival| beats(*row, *rival))) {
            let mut unbeaten =
                Vec::from_iter(rows.iter().copied().filter(|row| !rows.iter().any(|other| beats(*other, *row))));
            if unbeaten.len() < 2 {
                unbeaten.clone_from(rows);
            }
            return trade_off(&edges, &unbeaten).map_or(Safest::Close(unbeaten), Safest::TradeOff);
        }

        let table = self.table();
        let is_single =
            |incident: &&usize| rivals.is_empty() && table.question.incidents[**incident].trouble.is_single_failure();
        let required = Vec::from_iter(incidents.iter().chain(set_aside.iter().filter(is_single)));
        let mut cells = table.places().filter(|place| best.contains(&place.row) && required.contains(&&place.incident));
        if let Some(failed) = cells.find(|place| !self.survives(*place) || self.overloaded_trials(*place) > 0) {
            return Safest::NoRow(Some(failed));
        }
        let is_one_row = best.iter().all(|row| table.rows[*row] == table.rows[best[0]]);
        let beats_nothing = rivals.is_empty() && left_out.iter().all(|why| *why == LeftOut::Unmeasured);
        if beats_nothing && !is_one_row { Safest::Close(best) } else { Safest::Rows(best) }
    }
}

/// The two opposed edges among these rows that say most: clear ones first, and then large ones.
fn trade_off(edges: &[Edge], rows: &[usize]) -> Option<[Edge; 2]> {
    let weight = |edge: &Edge| {
        let [a, b] = edge.values;
        f64::from(u8::from(edge.is_clear)) + (a - b).abs() / a.max(b)
    };
    let among = || edges.iter().filter(|edge| rows.contains(&edge.place.row) && rows.contains(&edge.rival));
    let opposed = |first: &Edge, second: &Edge| (first.place.row, first.rival) == (second.rival, second.place.row);
    let pairs =
        among().flat_map(|first| among().filter(move |second| opposed(first, second)).map(|second| [*first, *second]));
    let lesser = |[first, second]: &[Edge; 2]| weight(first).min(weight(second));
    pairs.filter(|[first, second]| weight(first) >= weight(second)).max_by(|a, b| lesser(a).total_cmp(&lesser(b)))
}
