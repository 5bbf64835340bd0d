//! The time window of a diagram: panning, zooming, and the labels on its axis.

use super::Axis;
use engine::sim::Micros;

const SPAN_MIN: Micros = Micros::from_ms(1);
const SPAN_MAX: Micros = Micros::from_s(600);
/// The tenths of the window that lie before the present; the rest shows where messages are heading.
const PAST_TENTHS: u64 = 9;

/// The part of time that a diagram shows.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Scope {
    /// Its start; `None` while the window scrolls to follow the present.
    pub from: Option<Micros>,
    /// How much time it spans.
    pub span: Micros,
}

impl Scope {
    /// A window of length `span` that follows the present.
    pub const fn along(span: Micros) -> Self {
        Self { from: None, span }
    }

    /// The visible window for a given present time. It never starts before the run does.
    pub fn axis(self, now: Micros) -> Axis {
        let from = self.from.unwrap_or(now - past(self.span));
        Axis { from, until: from + self.span }
    }

    /// The next round span: 1, 2 or 5 times a power of ten.
    pub fn round(self, wider: bool) -> Micros {
        let power = 10_u64.pow(self.span.0.max(1).ilog10());
        let spans = [power / 2, power, power * 2, power * 5, power * 10].map(Micros);
        let found = match wider {
            true => spans.into_iter().find(|span| *span > self.span),
            false => spans.into_iter().rev().find(|span| *span < self.span),
        };
        found.unwrap_or(self.span)
    }

    /// Zooms to the length `span`, keeping the time `around` at its position. Without `around`, a window that follows
    /// the present keeps doing so, and any other zooms round its middle.
    pub fn zoomed(self, now: Micros, span: Micros, around: Option<Micros>) -> Self {
        let span = span.clamp(SPAN_MIN, SPAN_MAX);
        if self.from.is_none() && around.is_none() {
            return Self::along(span);
        }
        let axis = self.axis(now);
        let around = around.unwrap_or(axis.from + Micros(self.span.0 / 2));
        let before = u128::from((around - axis.from).0) * u128::from(span.0);
        let before = before / u128::from(self.span.0.max(1));
        let before = Micros(u64::try_from(before).unwrap_or(u64::MAX));
        Self { from: Some(around - before), span }
    }

    /// Moves the start of the window. A window that is moved up to the present follows it from then on.
    pub fn moved(self, now: Micros, from: Micros) -> Self {
        let latest = now - past(self.span);
        Self { from: Some(from).filter(|from| *from < latest), ..self }
    }

    /// Pans by the given thousandths of its span; backwards if negative.
    pub fn panned(self, now: Micros, thousandths: i64) -> Self {
        let by = Micros(self.span.0 / 1_000 * thousandths.unsigned_abs());
        let from = self.axis(now).from;
        self.moved(now, if thousandths < 0 { from - by } else { from + by })
    }

    /// Centres the window on `at`, unless that time is already visible.
    pub fn showing(self, now: Micros, at: Micros) -> Self {
        let axis = self.axis(now);
        match (axis.from..=axis.until).contains(&at) {
            true => self,
            false => Self { from: Some(at - Micros(self.span.0 / 2)), ..self },
        }
    }

    /// The window after time has advanced from `before` to `now`. If the present has just left it, it starts to follow.
    pub fn gone_on(self, before: Micros, now: Micros) -> Self {
        let axis = self.axis(before);
        match (axis.from..=axis.until).contains(&before) && now > axis.until {
            true => Self::along(self.span),
            false => self,
        }
    }
}

fn past(span: Micros) -> Micros {
    Micros(span.0 / 10 * PAST_TENTHS)
}

impl Axis {
    /// At most `count_max` ticks at round times, with labels that share one unit and have enough decimals to be
    /// distinct.
    pub fn marks(self, count_max: u64) -> Vec<(Micros, String)> {
        let step = self.step(count_max);
        let in_ms = step < 1_000 || self.until < Micros::from_s(1);
        let (unit, name) = if in_ms { (1_000, "ms") } else { (1_000_000, "s") };
        let (mut decimals, mut scale) = (0, 1);
        while !(step * scale).is_multiple_of(unit) {
            (decimals, scale) = (decimals + 1, scale * 10);
        }
        let words = |at: Micros| {
            let number = at.0 / (unit / scale);
            match decimals {
                0 => format!("{number} {name}"),
                _ => format!("{}.{:02$} {name}", number / scale, number % scale, decimals),
            }
        };
        let ticks = self.round_moments(step).into_iter();
        ticks.map(|at| (at, words(at))).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Micros = Micros::from_ms(1_000);

    #[test]
    fn it_goes_along_with_the_present_until_it_is_moved() {
        let scope = Scope::along(Micros::from_ms(200));
        assert_eq!(scope.axis(NOW).from, Micros::from_ms(820));
        assert_eq!(scope.axis(Micros::from_ms(50)).from, Micros::ZERO);
        let back = scope.panned(NOW, -500);
        assert_eq!(back.from, Some(Micros::from_ms(720)));
        assert_eq!(back.axis(NOW + NOW), back.axis(NOW), "it stays");
        assert_eq!(back.panned(NOW, 500), scope, "and goes along again");
        assert_eq!(scope.panned(NOW, 500), scope, "there is nothing later");
    }

    #[test]
    fn the_moment_under_the_pointer_stays_there() {
        let scope = Scope::along(Micros::from_ms(200));
        let at = Micros::from_ms(870);
        let ppm = scope.axis(NOW).ppm(at);
        for span_ms in [10, 40, 800, 1_000] {
            let zoomed = scope.zoomed(NOW, Micros::from_ms(span_ms), Some(at));
            assert_eq!(zoomed.span, Micros::from_ms(span_ms));
            assert_eq!(zoomed.axis(NOW).ppm(at), ppm, "{span_ms} ms");
        }
        let near = scope.zoomed(NOW, Micros::from_ms(20), None);
        assert_eq!(near, Scope::along(Micros::from_ms(20)));
        let least = scope.zoomed(NOW, Micros::ZERO, None);
        assert_eq!(least.span, Micros::from_ms(1));
    }

    #[test]
    fn spans_are_round() {
        let mut scope = Scope::along(Micros::from_ms(20));
        let mut spans = Vec::new();
        for _ in 0..5 {
            scope.span = scope.round(true);
            spans.push(scope.span.as_ms());
        }
        assert_eq!(spans, [50, 100, 200, 500, 1_000]);
        assert_eq!(scope.round(false), Micros::from_ms(500));
        assert_eq!(Scope::along(Micros(1_234)).round(false), Micros(1_000));
    }

    #[test]
    fn the_present_does_not_run_out_of_sight() {
        let fixed = Scope { from: Some(Micros::from_ms(900)), span: Micros::from_ms(200) };
        let later = |ms| fixed.gone_on(NOW, Micros::from_ms(ms));
        assert_eq!(later(1_050), fixed);
        assert_eq!(later(1_101), Scope::along(fixed.span));
        let past = Scope { from: Some(Micros::ZERO), ..fixed };
        assert_eq!(past.gone_on(NOW, NOW + NOW), past, "who looks at the past stays there");
        assert_eq!(past.showing(NOW, Micros::from_ms(150)), past);
        assert_eq!(past.showing(NOW, Micros::from_ms(700)).from, Some(Micros::from_ms(600)));
    }

    #[test]
    fn the_axis_speaks_in_round_numbers_of_one_unit() {
        let check = |from_us, until_us, expect: &[&str]| {
            let axis = Axis { from: Micros(from_us), until: Micros(until_us) };
            let words: Vec<String> = axis.marks(5).into_iter().map(|mark| mark.1).collect();
            assert_eq!(words, expect);
        };
        check(0, 200_000, &["0 ms", "50 ms", "100 ms", "150 ms", "200 ms"]);
        check(820_000, 1_020_000, &["0.85 s", "0.90 s", "0.95 s", "1.00 s"]);
        check(0, 60_000_000, &["0 s", "20 s", "40 s", "60 s"]);
        check(1_350_100, 1_351_000, &["1350.2 ms", "1350.4 ms", "1350.6 ms", "1350.8 ms", "1351.0 ms"]);
    }
}
