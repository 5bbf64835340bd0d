//! Finds the links to runs in any text, and repairs those that mail programs and editors have altered.
//!
//! A link is `VERSION.BODY`, such as `2.pxioiGMp…`, usually after `run=` in an address. Its body is URL-safe Base64
//! with a checksum, and the link is *whole* if that checksum is right. So a repair can try candidates until one is
//! whole.

use kit::session::{LINK_CHARS_MAX, LinkError, lesson_of};
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::Range;

/// No link has fewer letters after its dot, and no mail program wraps at fewer.
const BODY_MIN: usize = 16;
/// What stands before a link in an address, also in one that a mail gateway has wrapped once or twice.
const RUN_PREFIXES: [&str; 3] = ["run=", "run%3D", "run%253D"];
/// What editors and mail programs put into a long word so that it can break.
const INVISIBLE: [char; 4] = ['\u{ad}', '\u{200b}', '\u{2060}', '\u{feff}'];

/// What Moodle's filter of smileys takes out of a link. It writes a word in brackets in its place.
const SMILEYS: [&str; 2] = ["8-o", "xx-P"];
/// The most smileys that are restored in one link.
const SMILEYS_MAX: usize = 4;
/// Where a line break was lost, the next line sticks to a link's end. Up to so many characters are cut off to find it.
const STUCK_MAX: usize = 40;
/// The limit for a link outside an address. It suffices for Markdown's `__`.
const STUCK_BARE_MAX: usize = 2;
/// The last pieces joined to a wrapped link may be the words that follow it, so this many ends are tried.
const ENDS_TRIED: usize = 3;

/// A link in a text.
#[derive(PartialEq, Eq, Debug)]
pub struct Found<'a> {
    /// The whole address that it stands in.
    pub address: Range<usize>,
    /// The value of `run=`; the whole address if that is of a stored run.
    pub link: &'a str,
    /// Whether its checksum is right.
    pub is_whole: bool,
}

const fn is_body_char(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || matches!(letter, '-' | '_')
}

const fn is_address_char(letter: char) -> bool {
    letter.is_ascii_graphic() && !matches!(letter, ',' | ';' | '"' | '\'' | '<' | '>' | '(' | ')' | '|' | '\\')
}

/// The longest prefix of `text` whose characters all satisfy `accepts`.
fn prefix_while(text: &str, accepts: fn(char) -> bool) -> &str {
    &text[..text.len() - text.trim_start_matches(accepts).len()]
}

fn is_whole(link: &str) -> bool {
    !matches!(lesson_of(link), Err(LinkError::Damaged | LinkError::TooLong))
}

/// The range of the next text at or after `from` that looks like a link: digits, a dot and a body.
fn next_candidate(text: &str, from: usize) -> Option<Range<usize>> {
    let mut dots = text[from..].match_indices('.').map(|(at, _)| from + at);
    dots.find_map(|dot| {
        let start = text[from..dot].trim_end_matches(|it: char| it.is_ascii_digit());
        let (start, body) = (from + start.len(), prefix_while(&text[dot + 1..], is_body_char));
        (start < dot).then_some(start..dot + 1 + body.len())
    })
}

/// The links of a text. One that is damaged is found if it stands in an address.
pub fn links(text: &str) -> Vec<Found<'_>> {
    let (mut found, mut from, mut previous_end) = (Vec::new(), 0, 0);
    while let Some(range) = next_candidate(text, from) {
        from = range.end;
        let written = &text[range.clone()];
        // A trailing `_` or `-` may belong to the link, or be Markdown's emphasis or a dash.
        let forms = [written, written.trim_end_matches(['-', '_'])].into_iter();
        let whole = forms.filter(|it| it.len() > BODY_MIN).find(|it| is_whole(it));
        let before = &text[previous_end..range.start];
        let has_run_prefix = RUN_PREFIXES.iter().any(|mark| before.ends_with(mark));
        let mut shorter = (BODY_MIN..written.len()).rev().take(STUCK_MAX).map(|end| &written[..end]);
        let unstuck = (whole.is_none() && has_run_prefix).then(|| shorter.find(|it| is_whole(it))).flatten();
        let whole = whole.or(unstuck);
        if whole.is_some() || has_run_prefix {
            let start = previous_end + before.trim_end_matches(is_address_char).len();
            from = match unstuck {
                Some(link) => range.start + link.len(),
                // The address may go on, as in `&lang=zh`.
                None => from + prefix_while(&text[from..], is_address_char).len(),
            };
            previous_end = from;
            found.push(Found { address: start..from, link: whole.unwrap_or(written), is_whole: whole.is_some() });
        }
    }
    if found.is_empty() {
        found.extend(stored_run(text));
    }
    found
}

/// A link without its version, to which the digits of a word before it may stick.
pub fn body(link: &str) -> &str {
    link.rsplit('.').next().unwrap_or(link)
}

/// Every link of a text whose checksum is right, wherever it stands, unless its [`body`] is known.
pub(crate) fn whole_besides<'a>(text: &'a str, known: &BTreeSet<&str>) -> impl Iterator<Item = &'a str> {
    text.match_indices('.').filter_map(move |(dot, _)| {
        let start = text[..dot].strip_suffix(|it: char| it.is_ascii_digit())?.len();
        let written = &text[start..dot + 1 + prefix_while(&text[dot + 1..], is_body_char).len()];
        let has_run_prefix = RUN_PREFIXES.iter().any(|mark| text[..start].ends_with(mark));
        let stuck = if has_run_prefix { STUCK_MAX } else { STUCK_BARE_MAX };
        let mut forms = (BODY_MIN..=written.len()).rev().take(stuck + 1).map(|end| &written[..end]);
        let is_known = |link: &&str| known.contains(body(link));
        forms.find(|link| is_known(link) || is_whole(link)).filter(|link| !is_known(link))
    })
}

/// The address of one of the site's stored runs.
fn stored_run(text: &str) -> Option<Found<'_>> {
    let at = text.find("?show=")?;
    let start = text[..at].trim_end_matches(is_address_char).len();
    let address = start..at + prefix_while(&text[at..], is_address_char).len();
    Some(Found { link: &text[address.clone()], address, is_whole: false })
}

/// The text with every link that was wrapped over several lines, escaped, or lost letters to smileys, whole again.
pub(crate) fn unwrapped(text: &str) -> Cow<'_, str> {
    if text.contains(INVISIBLE) {
        return unwrapped(&text.replace(INVISIBLE, "")).into_owned().into();
    }
    let (mut mended, mut copied_until, mut from) = (String::new(), 0, 0);
    while let Some(range) = next_candidate(text, from) {
        let (written, rest) = (&text[range.clone()], &text[range.end..]);
        let restored = with_smileys(written, rest, SMILEYS_MAX).or_else(|| Some((unescaped(written)?, rest)));
        let (link, end) = match restored {
            Some((link, rest)) => (Some(link), text.len() - rest.len()),
            None => join_wrapped(text, &range),
        };
        from = end;
        if let Some(link) = link {
            mended += &text[copied_until..range.start];
            mended += &link;
            copied_until = end;
        }
    }
    if copied_until == 0 { text.into() } else { (mended + &text[copied_until..]).into() }
}

/// The whole link in which a mail gateway has written `_` as `-5F` and `-` as `-2D`.
fn unescaped(written: &str) -> Option<String> {
    let link = written.replace("-5F", "_").replace("-2D", "-");
    (link != written && is_whole(&link)).then_some(link)
}

/// The whole link that `start` becomes when the smileys after it are put back, and the text after that.
fn with_smileys<'a>(start: &str, rest: &'a str, smileys_left: usize) -> Option<(String, &'a str)> {
    let inside = rest.strip_prefix('[').filter(|_| smileys_left > 0)?;
    let rest = inside[prefix_while(inside, |it| it.is_alphabetic() || it == ' ').len()..].strip_prefix(']')?;
    let piece = prefix_while(rest, is_body_char);
    SMILEYS.iter().find_map(|smiley| {
        let (link, rest) = ([start, smiley, piece].concat(), &rest[piece.len()..]);
        with_smileys(&link, rest, smileys_left - 1).or_else(|| is_whole(&link).then_some((link, rest)))
    })
}

/// Joins the candidate at `range` with the pieces that follow it after white space. Returns the link if that makes it
/// whole, and the offset at which to continue.
fn join_wrapped(text: &str, range: &Range<usize>) -> (Option<String>, usize) {
    // A quoted mail begins its lines with `>`, and quoted-printable ends them with `=`.
    let is_gap = |letter: char| letter.is_whitespace() || matches!(letter, '>' | '=');
    let mut link = text[range.clone()].to_owned();
    // `ends` has, after each joined piece, the length of the link and the offset in the text.
    let (mut end, mut ends) = (range.end, Vec::new());
    while link.len() <= LINK_CHARS_MAX {
        let rest = text[end..].trim_start_matches(is_gap);
        let piece = prefix_while(rest, is_body_char);
        if piece.is_empty() || ends.is_empty() && is_whole(&link) {
            break;
        }
        link += piece;
        end = text.len() - rest.len() + piece.len();
        ends.push((link.len(), end));
        // A short piece did not fill its line, so the link cannot go on.
        if piece.len() < BODY_MIN {
            break;
        }
    }
    let mut last = ends.iter().rev().take(ENDS_TRIED);
    match last.find(|(length, _)| is_whole(&link[..*length])) {
        Some(&(length, end)) => (Some(link[..length].to_owned()), end),
        // Continue before the last piece, which may be the version of another link.
        None => (None, ends.iter().rev().nth(1).map_or(range.end, |(_, offset)| *offset)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LINK: &str = "1.YHd3k2MpSkwr4eBiYGBaA4QSDIyMvgfOqzAwMjAcZTrQu50RQgIA";

    #[test]
    fn a_link_is_found_in_any_wrapping() {
        for form in [
            "L",
            "see <https://example.org/v1.2/#/lesson/raft?run=L>.",
            "_https://example.org/#/lesson/raft?run=L_",
            "[run](https://example.org/#/lesson/raft?run=L&lang=zh)",
            "https://example.org/?url=x%3Frun%3DL&data=05%7C02",
            "链接：https://example.org/#/lesson/raft?run=L。",
        ] {
            let text = form.replace('L', LINK);
            let found: Vec<_> = links(&text).iter().map(|it| (it.link, it.is_whole)).collect();
            assert_eq!(found, [(LINK, true)], "{form}");
        }
    }

    #[test]
    fn an_escaped_line_break_ends_an_address() {
        assert_eq!(links(&format!("#?run={LINK}\\nhttps://example.org/#?run={LINK}")).len(), 2);
    }

    #[test]
    fn a_damaged_link_is_found_only_in_an_address() {
        let cut = &LINK[..40];
        assert_eq!(links(&format!("version 1.2 and {cut}")), []);
        assert!(!links(&format!("a,#?run={cut}"))[0].is_whole);
    }

    #[test]
    fn a_link_is_put_together_wherever_it_was_broken() {
        for gap in ["\n", "\r\n> ", "=\r\n", " ", "\u{200b}"] {
            for at in 2..LINK.len() {
                let text = format!("?run={}{gap}{}\nThanks, Ada", &LINK[..at], &LINK[at..]);
                assert_eq!(unwrapped(&text), format!("?run={LINK}\nThanks, Ada"), "{at}");
            }
        }
        let two = format!("{LINK}\n{LINK}\n{} {LINK}", &LINK[..30]);
        assert_eq!(unwrapped(&two), two);
    }
}
