//! Reads the times of a history: numbers in any unit, or dates with times as in ISO 8601.

use super::datum::Datum;
use jiff::fmt::temporal::Pieces;
use jiff::tz::Offset;

const TICKS_PER_NANOSECOND: i128 = 1_000_000_000;

/// How a time is written. Times of different forms cannot be compared.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub(super) enum Form {
    Number,
    /// With `Z` or an offset from UTC.
    Universal,
    /// With neither.
    Local,
}

#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub(super) struct Time {
    pub form: Form,
    /// In 10⁻¹⁸ of a number's unit or of a second, so that whole numbers and decimals compare exactly.
    pub ticks: i128,
}

impl Time {
    pub fn read(datum: &Datum) -> Option<Self> {
        match datum.name() {
            // JSON often has numbers of 64 bits as strings.
            Some(text) => Self::number(text).or_else(|| Self::iso(text)),
            None => Self::number(&datum.to_string()),
        }
    }

    fn number(written: &str) -> Option<Self> {
        let (whole, part) = written.split_once('.').unwrap_or((written, ""));
        if whole.is_empty() || !part.bytes().all(|digit| digit.is_ascii_digit()) {
            return None;
        }
        // Pad or cut the fraction to 18 digits, and drop the point.
        let ticks = format!("{whole}{part:0<18.18}").parse().ok()?;
        Some(Self { form: Form::Number, ticks })
    }

    fn iso(written: &str) -> Option<Self> {
        let pieces = Pieces::parse(written).ok()?;
        let (form, offset) = match pieces.to_numeric_offset() {
            Some(offset) => (Form::Universal, offset),
            // The name of a zone gives no offset without a database of zones.
            None if pieces.time_zone_annotation().is_some() => return None,
            None => (Form::Local, Offset::UTC),
        };
        let instant = offset.to_timestamp(pieces.date().to_datetime(pieces.time()?)).ok()?;
        Some(Self { form, ticks: instant.as_nanosecond() * TICKS_PER_NANOSECOND })
    }
}
