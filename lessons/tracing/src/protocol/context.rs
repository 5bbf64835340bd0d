//! The header that travels with a request and ties its spans together, `traceparent` (Trace Context 2024).

use serde::Serialize;

/// The flag bit indicating that the trace is recorded.
pub const SAMPLED: u8 = 1;
/// The flag bit indicating that the trace id is random.
pub const RANDOM: u8 = 2;

/// The context of the sending span, as carried in a header.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Context {
    /// The number of the trace.
    pub trace: u128,
    /// The number of the span.
    #[serde(serialize_with = "super::ids::in_hex")]
    pub span: u64,
    /// The trace flags, one bit each.
    pub flags: u8,
}

impl Context {
    /// The header. Flags that this version does not know are not sent on.
    pub fn header(self) -> String {
        let Self { trace, span, flags } = self;
        let flags = flags & (SAMPLED | RANDOM);
        format!("00-{trace:032x}-{span:016x}-{flags:02x}")
    }
}

/// Parses a header; `None` if it must be ignored, which restarts the trace. A header of a later
/// version must begin with the fields that this version knows.
///
/// The fields are the version (2 hex digits), the trace id (32), the span id (16) and the flags (2),
/// with dashes between them: 55 characters in all.
pub fn parse(header: &str) -> Option<Context> {
    let header = header.trim_matches([' ', '\t']);
    let (version, rest) = (header.get(..2)?, header.get(55..)?);
    let ends_properly = rest.is_empty() || (version != "00" && rest.starts_with('-'));
    let mut dashes = [2, 35, 52].into_iter();
    let has_dashes = dashes.all(|at| header.as_bytes()[at] == b'-');
    let context = Context {
        trace: hex(header.get(3..35)?)?,
        span: u64::try_from(hex(header.get(36..52)?)?).ok()?,
        flags: u8::try_from(hex(header.get(53..55)?)?).ok()?,
    };
    let is_valid = hex(version)? != 0xff && context.trace != 0 && context.span != 0;
    (ends_properly && has_dashes && is_valid).then_some(context)
}

/// Parses hexadecimal digits; only lower case is allowed.
fn hex(digits: &str) -> Option<u128> {
    let is_digit = |byte: u8| matches!(byte, b'0'..=b'9' | b'a'..=b'f');
    let number = u128::from_str_radix(digits, 16).ok();
    number.filter(|_| digits.bytes().all(is_digit))
}
