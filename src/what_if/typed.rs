//! Values as people type them, and as chats pass them on.

use super::units::TENTHS_OF_PERCENT;
use crate::session::words::parse_span;
use crate::session::{Param, ParamKind};

/// Without the full-width forms of a Chinese keyboard.
pub(super) fn narrowed(text: &str) -> String {
    let narrow = |letter: char| match u32::from(letter) {
        wide @ 0xff01..=0xff5e => char::from((wide - 0xfee0) as u8),
        _ => letter,
    };
    text.chars().map(narrow).collect()
}

/// The end of an address, without the punctuation that a chat took into the link, and whatever follows that.
/// [`crate::homework::query::unstuck`] would also cut `300,3` and `10 s`, and so change what they mean.
pub(super) fn unstuck(value: &str) -> String {
    let mut value = narrowed(value);
    let is_stuck = |(index, letter): &(usize, char)| {
        let is_punctuation = !letter.is_alphanumeric() && !letter.is_whitespace() && *letter != '%';
        let rest = value[index + letter.len_utf8()..].trim_start();
        is_punctuation && !rest.starts_with(|next: char| next.is_ascii_alphanumeric())
    };
    let end = value.char_indices().find(is_stuck).map_or(value.len(), |(index, _)| index);
    value.truncate(end);
    value
}

/// `1,000` as `1000`. Any other comma stays, since `1,5` may mean one and a half.
fn ungrouped(number: &str) -> String {
    let is_group = |part: &str| part.bytes().take_while(u8::is_ascii_digit).count() == 3;
    let is_grouped = !number.starts_with(['0', ',']) && number.split(',').skip(1).all(is_group);
    if is_grouped { number.replace(',', "") } else { number.to_owned() }
}

/// A value that the parameter allows. A number may have its unit, and a time another one, as in `0.5 s`.
pub(super) fn parse(spec: &Param, word: &str) -> Option<i64> {
    let word = narrowed(word).trim().to_ascii_lowercase();
    let ParamKind::Range(_, _, unit) = spec.kind else {
        return spec.parse(&word);
    };
    let word = ungrouped(&word).replace("毫秒", "ms").replace('秒', "s");
    let (number, given) = word.split_at(word.find(|it: char| !it.is_ascii_digit() && it != '.').unwrap_or(word.len()));
    match given.trim_start() {
        "" | "%" if unit == TENTHS_OF_PERCENT => {
            let (whole, decimals) = number.split_once('.').unwrap_or((number, ""));
            let tenths = decimals.trim_end_matches('0');
            (tenths.len() <= 1 && !number.trim_matches('.').is_empty())
                .then(|| spec.parse(&format!("{whole}{tenths:0<1}")))?
        }
        given if given.is_empty() || given == unit => spec.parse(number),
        given if unit == "ms" => {
            let span = parse_span(&format!("{number}{given}")).filter(|span| span.0.is_multiple_of(1000))?;
            spec.parse(&(span.0 / 1000).to_string())
        }
        _ => None,
    }
}
