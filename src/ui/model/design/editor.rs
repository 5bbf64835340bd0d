//! A design while it is edited: its changes, its scorecard so far, and what the last change did.
//!
//! A design (`Choices`) is tested against each *incident* of its level, such as a crashed server. Each result is a
//! `Cell` of the scorecard. A cell has failed if it has a `reason`.

use crate::lessons::design::scorecard::{Address, Cell, Choices, Incident, Level};

/// The smallest change in the share of served requests that counts, in percentage points.
const NOTICEABLE_POINTS: u32 = 5;

/// What the last change did to a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trend {
    Fixed,
    Better,
    /// Better in one figure and worse in another, as when fixing one problem uncovers the next.
    Mixed,
    Worse,
}

/// Whether `cell` is noticeably worse than `other` in any figure. Lost orders and latency count only if
/// they miss their target.
fn is_worse(cell: &Cell, other: &Cell) -> bool {
    let serves_fewer = other.served_percent() >= cell.served_percent() + NOTICEABLE_POINTS;
    let loses_a_tenth_more = cell.lost > other.lost + other.lost / 10;
    let is_a_fifth_slower = cell.slow_ms > other.slow_ms + other.slow_ms / 5;
    let has_half_more_duplicates = cell.twice > other.twice + other.twice / 2;
    serves_fewer
        || (loses_a_tenth_more && !cell.targets.allows_lost(cell.lost))
        || (is_a_fifth_slower && !cell.targets.allows_slow(cell.slow_ms))
        || has_half_more_duplicates
}

impl Trend {
    /// `None` if the cell passed both times, or has hardly changed.
    pub fn between(before: &Cell, now: &Cell) -> Option<Self> {
        match (before.reason, now.reason) {
            (Some(_), None) => Some(Self::Fixed),
            (None, Some(_)) => Some(Self::Worse),
            (None, None) => None,
            _ if is_worse(now, before) && is_worse(before, now) => Some(Self::Mixed),
            _ if is_worse(now, before) => Some(Self::Worse),
            _ => is_worse(before, now).then_some(Self::Better),
        }
    }
}

/// A cell, and the design that was tested for it.
#[derive(Clone, Debug, PartialEq)]
pub struct Tested {
    pub choices: Choices,
    pub cell: Cell,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Editor {
    pub level: Level,
    pub choices: Choices,
    /// The design that came with a link.
    pub foreign: Option<Choices>,
    /// The cell that the reader opened since the last change.
    pub pressed: Option<Incident>,
    /// The designs that *Undo* goes back to, the oldest first.
    pub undone: Vec<Choices>,
    /// The latest result of each incident. After a change, the old ones stay until they are replaced.
    cells: Vec<Option<Tested>>,
    /// The last whole scorecard before this design.
    before: Vec<Tested>,
}

impl Editor {
    pub fn new(address: Address, is_own: bool) -> Self {
        let (level, choices, cells) = (address.level, address.choices, vec![None; address.level.incidents().len()]);
        let foreign = (!is_own).then_some(choices);
        Self { level, choices, foreign, pressed: address.cell, undone: Vec::new(), cells, before: Vec::new() }
    }

    /// Whether the reader made it. A design that came with a link wins nothing for them.
    pub fn is_own(&self) -> bool {
        self.foreign != Some(self.choices)
    }

    /// The level and its design, whichever cell is open.
    pub fn design(&self) -> Address {
        Address::of(self.level, self.choices)
    }

    pub fn address(&self) -> Address {
        Address { cell: self.pressed, ..self.design() }
    }

    pub fn change(&mut self, choices: Choices) {
        if choices != self.choices {
            self.undone.push(self.choices);
            self.set(choices);
        }
    }

    pub fn can_undo(&self) -> bool {
        !self.undone.is_empty()
    }

    pub fn undo(&mut self) {
        if let Some(choices) = self.undone.pop() {
            self.set(choices);
        }
    }

    fn set(&mut self, choices: Choices) {
        if self.is_tested() {
            self.before = self.cells.iter().flatten().cloned().collect();
        }
        (self.choices, self.pressed) = (choices, None);
    }

    /// The incident to test next. The newest comes first, since the learner works on that one.
    pub fn wanted(&self) -> Option<Incident> {
        let newest_first = self.level.incidents().into_iter().rev();
        self.pressed.into_iter().chain(newest_first).find(|incident| self.fresh(*incident).is_none())
    }

    pub fn is_tested(&self) -> bool {
        self.wanted().is_none()
    }

    fn cell_index(&self, incident: Incident) -> Option<usize> {
        self.level.incidents().iter().position(|it| *it == incident)
    }

    /// Stores a test's result, unless the design has changed since the test began.
    pub fn take(&mut self, incident: Incident, tested: Tested) {
        if let Some(index) = self.cell_index(incident).filter(|_| tested.choices == self.choices) {
            self.cells[index] = Some(tested);
        }
    }

    /// The latest result, which may be of an earlier design.
    pub fn latest(&self, incident: Incident) -> Option<&Tested> {
        self.cells.get(self.cell_index(incident)?)?.as_ref()
    }

    /// An incident's result for the current design, if that has been tested.
    pub fn fresh(&self, incident: Incident) -> Option<&Cell> {
        self.latest(incident).filter(|it| it.choices == self.choices).map(|it| &it.cell)
    }

    /// The design that the trends compare this one with.
    pub fn earlier(&self) -> Option<Choices> {
        self.before.first().map(|it| it.choices).filter(|choices| *choices != self.choices)
    }

    /// An incident's result for the [earlier](Self::earlier) design.
    pub fn before(&self, incident: Incident) -> Option<&Cell> {
        self.earlier().and(self.before.get(self.cell_index(incident)?)).map(|it| &it.cell)
    }

    pub fn trend(&self, incident: Incident) -> Option<Trend> {
        Trend::between(self.before(incident)?, self.fresh(incident)?)
    }

    pub fn with_trend(&self, trend: Trend) -> Vec<Incident> {
        self.level.incidents().iter().copied().filter(|incident| self.trend(*incident) == Some(trend)).collect()
    }

    /// How many of the latest results are passes.
    pub fn passed(&self) -> usize {
        self.cells.iter().flatten().filter(|it| it.cell.reason.is_none()).count()
    }

    /// The incident whose details are shown: the pressed one, else the first that got worse, else the first that
    /// failed, else the level's newest.
    pub fn open_cell(&self) -> Incident {
        let all = self.level.incidents();
        let has_failed = |incident: &Incident| self.latest(*incident).is_some_and(|it| it.cell.reason.is_some());
        let worse = self.with_trend(Trend::Worse).first().copied();
        self.pressed.or(worse).or(all.iter().copied().find(has_failed)).unwrap_or(all[all.len() - 1])
    }

    pub fn has_passed_all(&self) -> bool {
        self.is_tested() && self.passed() == self.cells.len()
    }

    pub fn is_won(&self) -> bool {
        self.has_passed_all() && self.level.affords(self.choices)
    }

    /// The coins that are left after a design is paid; less than zero if it is over the budget.
    pub fn left_after(&self, choices: Choices) -> Option<i16> {
        Some(i16::from(self.level.budget()?) - i16::from(choices.coins()))
    }
}
