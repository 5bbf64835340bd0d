//! Which card of a story is shown while the run goes on.

use crate::session::Haste;

/// What the story shows.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Default)]
pub enum Showing {
    /// The latest card that the run has come to.
    #[default]
    Latest,
    /// The card that the run is heading for: its index, and how many of its sentences are shown so far.
    Coming(usize, usize),
    /// No card: a question comes first, and the card would answer it.
    HeldBack,
    /// The card at this index, which the reader turned to.
    Turned(usize),
    /// The story's summary: what the reader has learnt, and where to go next.
    Summary,
    /// The text of the *Replay without …* that the card with this id offers.
    Without(&'static str),
}

/// The playback state of a story's run.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Default)]
pub enum Way {
    /// The run is paused.
    #[default]
    Stands,
    /// The run plays because the reader pressed *Run*.
    Plays,
    /// The reader played it to its end. Cards may still be waiting to be read.
    Played,
    /// The run plays towards the next card, at this pace.
    Driven(Haste),
    /// The run is paused at a question; true if the reader has already been taken to it.
    Asks(bool),
    /// The run is paused and the story cannot reach its next step from here; true if there is a fault that can be
    /// repaired.
    Stuck(bool),
    /// The story has not started; the lesson is autoplaying.
    Alive,
}

/// The index of the card to show after `shown`, and the delay in milliseconds; `None` if `shown` stays. While the run
/// plays, cards advance one by one, after the reading time that is left (`left_ms`). When it is paused or rewound, the
/// latest card is shown at once.
pub fn next_card(shown: usize, latest: usize, is_playing: bool, left_ms: f64) -> Option<(usize, f64)> {
    match is_playing && latest > shown {
        true => Some((shown + 1, left_ms.max(0.0))),
        false => (latest != shown).then_some((latest, 0.0)),
    }
}

#[cfg(test)]
mod tests {
    use super::next_card;

    #[test]
    fn play_skips_no_card_and_leaves_none_before_it_is_read() {
        assert_eq!(next_card(1, 5, true, 900.0), Some((2, 900.0)));
        assert_eq!(next_card(1, 5, true, -20.0), Some((2, 0.0)));
        assert_eq!(next_card(5, 5, true, 900.0), None);
    }

    #[test]
    fn a_step_or_a_rewind_shows_its_card_at_once() {
        assert_eq!(next_card(1, 5, false, 900.0), Some((5, 0.0)));
        assert_eq!(next_card(5, 1, true, 900.0), Some((1, 0.0)));
    }
}
