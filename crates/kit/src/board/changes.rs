//! Remembers which facts of the nodes have just changed, so that their rows can be highlighted.
//!
//! Times are milliseconds of the reader's clock, since a highlight is for the eye and lasts as long at every speed.

use super::staging::Plate;
use crate::scene::{Fact, Piece};
use engine::sim::NodeId;

/// How long a row is highlighted. `.fact__changed` in `static/stage.css` fades it in the same time.
const HIGHLIGHT_MS: f64 = 1_200.0;
/// A change continues a streak if it follows the one before within this time.
const STREAK_GAP_MS: f64 = 1_500.0;
/// A row with a longer streak keeps counting, which is no news.
const STREAK_MAX: u32 = 2;

struct Row {
    id: &'static str,
    value: Vec<Piece>,
    changed_at_ms: f64,
    /// How many changes have followed each other closely.
    streak: u32,
    is_highlighted: bool,
}

/// The facts that each node has shown.
#[derive(Default)]
pub struct Changes {
    nodes: Vec<Vec<Row>>,
}

impl Changes {
    /// Takes note of the plates that are shown at `now_ms`. The facts of a node that is seen for the first time are
    /// not changes. With `is_paused`, highlights stay for as long as no fact changes.
    pub fn note(&mut self, plates: &[Plate], now_ms: f64, is_paused: bool) {
        let known_count = self.nodes.len();
        self.nodes.resize_with(plates.len(), Vec::new);
        let mut has_changed = false;
        for (index, (plate, rows)) in plates.iter().zip(&mut self.nodes).enumerate() {
            rows.retain(|row| plate.facts.iter().any(|fact| fact.id == row.id));
            for fact in plate.facts.iter().filter(|fact| !is_clock(fact)) {
                let known = rows.iter().position(|row| row.id == fact.id);
                if known.is_some_and(|known| rows[known].value == fact.value) {
                    continue;
                }
                let earlier = known.map(|known| rows.swap_remove(known));
                let recent = earlier.filter(|row| now_ms - row.changed_at_ms < STREAK_GAP_MS);
                let is_change = index < known_count;
                let streak = recent.map_or(0, |row| row.streak) + u32::from(is_change);
                let is_highlighted = is_change && streak <= STREAK_MAX;
                rows.push(Row {
                    id: fact.id,
                    value: fact.value.clone(),
                    changed_at_ms: now_ms,
                    streak,
                    is_highlighted,
                });
                has_changed = true;
            }
        }
        if has_changed || !is_paused {
            for row in self.nodes.iter_mut().flatten() {
                row.is_highlighted &= now_ms - row.changed_at_ms < HIGHLIGHT_MS;
            }
        }
    }

    pub(super) fn is_highlighted(&self, node: NodeId, fact: &str) -> bool {
        let rows = self.nodes.get(node.index());
        rows.is_some_and(|rows| rows.iter().any(|row| row.id == fact && row.is_highlighted))
    }
}

/// Whether a fact is a timer or a span of time, such as "silent 43 ms", which changes by itself.
fn is_clock(fact: &Fact) -> bool {
    fact.value.iter().any(|piece| match piece {
        Piece::Timer(_) => true,
        Piece::Words(words) | Piece::Good(words) | Piece::Bad(words) => words.ends_with(" ms") || words.ends_with(" s"),
        _ => false,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::{NodeKind, Pictogram};

    /// Shows two nodes: the first with these values in turn, each at its time, and the second with a constant one.
    /// Returns whether the first is highlighted after each.
    fn highlights(values: &[(f64, &str)], is_paused: bool) -> Vec<bool> {
        let plate = |value: &str| Plate {
            kind: NodeKind { noun: "Server", pictogram: Pictogram::Disk },
            facts: vec![Fact::words("log", "log", value)],
        };
        let mut changes = Changes::default();
        let show = |(now_ms, value): &(f64, &str)| {
            changes.note(&[plate(value), plate("same")], *now_ms, is_paused);
            assert!(!changes.is_highlighted(NodeId(1), "log"));
            changes.is_highlighted(NodeId(0), "log")
        };
        values.iter().map(show).collect()
    }

    #[test]
    fn a_change_is_highlighted_for_a_moment_or_while_paused() {
        let values = [(0.0, "a"), (100.0, "b"), (1_200.0, "b"), (1_400.0, "b")];
        assert_eq!(highlights(&values, false), [false, true, true, false]);
        assert_eq!(highlights(&values, true), [false, true, true, true]);
    }

    #[test]
    fn a_row_that_keeps_counting_is_no_news_until_it_has_rested() {
        let values = [(0.0, "0"), (500.0, "1"), (1_000.0, "2"), (1_500.0, "3"), (2_900.0, "4"), (9_000.0, "5")];
        assert_eq!(highlights(&values, false), [false, true, true, false, false, true]);
    }

    #[test]
    fn a_span_of_time_is_never_highlighted() {
        assert_eq!(highlights(&[(0.0, "43 ms"), (5_000.0, "1.2 s")], false), [false, false]);
    }
}
