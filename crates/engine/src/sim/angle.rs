//! Sine and cosine for the small angles used here. The `libm` versions are equally accurate, but include code for
//! angles of millions of turns, which every visitor would have to download.

use core::f64::consts::FRAC_PI_2;

/// π/2 split in two for range reduction: its first 33 bits, whose small multiples are exact, and the remainder.
const QUARTER: (f64, f64) = (1.570_796_326_734_125_6, 6.077_100_506_506_192e-11);

/// The sine and the cosine of an angle in radians, to the last digit or two within some hundred turns.
pub fn sin_cos(angle: f64) -> (f64, f64) {
    let quarters = libm::round(angle / FRAC_PI_2);
    let rest = angle - quarters * QUARTER.0 - quarters * QUARTER.1;
    let (sin, cos) = near_zero(rest);
    // The cast maps NaN to zero.
    match (quarters as i64).rem_euclid(4) {
        0 => (sin, cos),
        1 => (cos, -sin),
        2 => (-sin, -cos),
        _ => (-cos, sin),
    }
}

/// Sine and cosine for at most an eighth of a turn, by Taylor series; the truncation error is below the last digit.
fn near_zero(angle: f64) -> (f64, f64) {
    let square = angle * angle;
    // Horner's rule. `lowest_power` is the lowest power in the series: 1 for the sine, and 0 for the cosine.
    let series = |lowest_power: u32| {
        let mut sum = 1.0;
        for k in (1..=9).rev() {
            let power = f64::from(2 * k + lowest_power);
            sum = 1.0 - square / (power * (power - 1.0)) * sum;
        }
        sum
    };
    (angle * series(1), series(0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn is_as_exact_as_the_library() {
        for step in -100_000..100_000 {
            let angle = f64::from(step) / 8_000.0;
            let (sin, cos) = sin_cos(angle);
            assert!((sin - libm::sin(angle)).abs() < 5e-16, "sine of {angle}");
            assert!((cos - libm::cos(angle)).abs() < 5e-16, "cosine of {angle}");
        }
    }
}
