//! Resource limits for a check.

/// The default limit on explored configurations, which are the states of the search.
pub const LIMIT_DEFAULT: u64 = 5_000_000;

/// The default for [`Limits::effort`], in search steps.
const EFFORT: u64 = 10_000_000;
/// The least effort per operation, which raises the budget of a long history.
const EFFORT_PER_OPERATION: u64 = 1_000;

/// The resource limits of a check.
pub struct Limits<'a> {
    /// How many configurations are explored for each key.
    pub configurations: u64,
    /// The approximate limit on the memory of one key's search.
    pub bytes: u64,
    /// Polled during the search. Returns true once time has run out.
    pub is_late: &'a dyn Fn() -> bool,
    /// The budget, in search steps, for finding where a history fails, and again for finding why. A long history gets
    /// more. Zero turns both off.
    pub effort: u64,
    /// Called once, as soon as the history is known to fail. The search for the explanation follows.
    pub on_failure: &'a dyn Fn(),
}

/// The bound at which a check gave up.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Bound {
    /// The configuration limit.
    Configurations,
    /// The memory limit.
    Memory,
    /// The time limit.
    Time,
}

impl Limits<'_> {
    /// A limit on configurations, with no time limit.
    pub const fn of(configurations: u64) -> Self {
        Self { configurations, bytes: u64::MAX, is_late: &|| false, effort: EFFORT, on_failure: &|| () }
    }

    /// The limits for explaining a failure in a history of this length: effort replaces the limit on configurations.
    pub(super) fn of_explanation(&self, operations: usize) -> Self {
        let effort_min = EFFORT_PER_OPERATION * operations as u64;
        Self {
            configurations: u64::MAX,
            effort: if self.effort == 0 { 0 } else { self.effort.max(effort_min) },
            ..*self
        }
    }
}
