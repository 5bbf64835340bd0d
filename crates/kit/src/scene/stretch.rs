//! The stretch of time that a timeline shows.

use engine::sim::Micros;

/// The magnification of each zoom level.
const ZOOM_FACTOR: u64 = 4;

/// The shortest time that is shown.
const SPAN_MIN: Micros = Micros::from_ms(10);

/// A stretch of time.
#[derive(Copy, Clone, PartialEq, Debug)]
pub struct Stretch {
    /// Its beginning.
    pub from: Micros,
    /// How long it is.
    pub span: Micros,
}

impl Stretch {
    /// The visible part of the time up to `until` at the given zoom level: the stretch starting at `from`, moved only
    /// if `now` is outside it.
    pub fn of(until: Micros, zoom: u32, from: Micros, now: Micros) -> Self {
        let span = Micros(until.0 / ZOOM_FACTOR.pow(zoom)).max(SPAN_MIN);
        let shows_now = from <= now && now <= from + span;
        let from = match shows_now {
            true => from,
            // Put `now` a quarter of the way into the stretch.
            false => now - Micros(span.0 / 4).min(now),
        };
        Self { from: from.min(until - span), span }
    }

    /// A stretch that covers `since` to `now` with a margin on each side, and is at least `span_min` long. Above that
    /// minimum, the interval fills at least 70 % of it. It grows in steps of 20 %, so that the timeline is seldom
    /// rescaled.
    pub fn fitted(since: Micros, now: Micros, span_min: Micros) -> Self {
        let mut span = span_min.0.max(Micros::from_ms(1).0);
        let without_margins = |span: u64| span - span / 8;
        while without_margins(span) < (now - since).0 {
            span += span / 5;
        }
        let left_margin = Micros(span / 12);
        Self { from: since - left_margin, span: Micros(span) }
    }

    /// Whether it can be zoomed in further.
    pub fn can_be_closer(self) -> bool {
        self.span > SPAN_MIN
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_moves_only_when_the_present_is_not_in_it() {
        let ms = Micros::from_ms;
        let of = |zoom, from, now| {
            let stretch = Stretch::of(ms(2_000), zoom, ms(from), ms(now));
            (stretch.from.as_ms(), stretch.span.as_ms())
        };
        assert_eq!(of(0, 0, 700), (0, 2_000));
        assert_eq!(of(1, 0, 400), (0, 500), "still in it");
        assert_eq!(of(1, 0, 800), (675, 500), "beyond it");
        assert_eq!(of(1, 675, 100), (0, 500), "before it, at the start");
        assert_eq!(of(1, 0, 1_999), (1_500, 500), "never beyond the end");
        assert!(!Stretch::of(ms(2_000), 9, Micros::ZERO, ms(5)).can_be_closer());
    }
}
