//! Which challenges are solved, and in how few moves.

/// Stands among the entries from a first win on the home page until the first challenge's own page is opened.
const REPAIR_DUE: &str = "repair-due";

/// The stored text is `LESSON/TASK=MOVES` for each, and `LESSON/TASK+PATCH=MOVES` for a later round, with spaces
/// between. Entries that this release does not know stay.
#[derive(Clone, PartialEq, Default, Debug)]
pub struct Progress(pub String);

impl Progress {
    fn entries(&self) -> impl Iterator<Item = (&str, usize)> {
        self.0.split(' ').filter_map(|entry| entry.split_once('=').and_then(|(id, it)| Some((id, it.parse().ok()?))))
    }

    pub fn is_begun(&self) -> bool {
        self.entries().next().is_some()
    }

    pub fn is_repair_due(&self) -> bool {
        self.0.split(' ').any(|entry| entry == REPAIR_DUE)
    }

    pub fn with_repair_due(&self, is_due: bool) -> Self {
        let others = self.0.split_whitespace().filter(|entry| *entry != REPAIR_DUE);
        Self(Vec::from_iter(others.chain(is_due.then_some(REPAIR_DUE))).join(" "))
    }

    /// The fewest moves in which a challenge was solved.
    pub fn moves(&self, id: &str) -> Option<usize> {
        self.entries().find(|(known, _)| *known == id).map(|(_, moves)| moves)
    }

    pub fn with(&self, id: &str, moves: usize) -> Self {
        let entry = format!("{id}={}", self.moves(id).map_or(moves, |best| best.min(moves)));
        let others = self.0.split_whitespace().filter(|entry| entry.split('=').next() != Some(id));
        Self(Vec::from_iter(others.chain([entry.as_str()])).join(" "))
    }
}
