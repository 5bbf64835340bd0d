//! Which challenges are solved, and in how few moves.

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
