//! The rows of a file of submissions: CSV as spreadsheets write it, and as hands damage it.
//!
//! One damaged row must not cost the others their grades: an unclosed quote would swallow the rest of the file, so
//! quoted text is checked before it is accepted.

use kit::session::words::link_value;
use kit::session::{LinkError, lesson_of};

/// A list has a name, a task and a link in each row.
const COLUMN_COUNT: usize = 3;
/// The possible column separators, likeliest first.
pub(crate) const SEPARATORS: [char; 3] = [',', ';', '\t'];
/// The line terminators, used singly or together.
pub const ENDS: [char; 2] = ['\n', '\r'];
/// The most line terminators within one row. Without a bound, a file of unclosed quotes would take quadratic time.
const ENDS_MAX: usize = 100;
/// Cells beyond this column are ignored. Spreadsheets have no more columns.
const CELLS_MAX: usize = 16_384;

/// Whether a cell holds a link to a run, whole or damaged.
pub(crate) fn is_or_was_link(link: &str) -> bool {
    let is_cut = link.split_once('.').is_some_and(|it| it.0.parse::<u32>().is_ok());
    is_cut || link.contains("run=") || link.contains("?show=") || lesson_of(link) != Err(LinkError::Damaged)
}

/// The separator that yields the most lines with all columns, or failing that, with two.
pub fn separator(text: &str) -> char {
    let columns = |separator: char| {
        let wide = |count: usize| {
            let lines = text.split(ENDS);
            let cells = lines.map(|line| line_cells(line, separator).len());
            cells.filter(|cells| *cells >= count).count()
        };
        (wide(COLUMN_COUNT), wide(2))
    };
    // `max_by_key` takes the last of equals, so reversing lets the likeliest separator win a tie.
    let likeliest = SEPARATORS.into_iter().rev().max_by_key(|it| columns(*it));
    likeliest.unwrap_or(SEPARATORS[0])
}

fn is_link(cell: &str) -> bool {
    lesson_of(link_value(cell)).is_ok()
}

/// The cells of a text's first row, the remaining text, and whether the row has an unclosed quote. A row is one line
/// unless a quoted cell continues on the next. `positions` has the columns of name, task and link.
pub fn next(text: &str, separator: char, positions: [usize; 3]) -> (Vec<String>, &str, bool) {
    let line = text_before(text, &ENDS);
    let after = &text[line.len()..];
    if let Some((cells, _)) = quoted_cells(line, separator) {
        return (cells, after, false);
    }
    let end = text.match_indices(ENDS).nth(ENDS_MAX);
    let lines = end.map_or(text, |(end, _)| &text[..end]);
    if let Some((cells, rest)) = quoted_cells(lines, separator) {
        let end = lines.len() - rest.len();
        if is_single_row(&cells, &lines[..end], separator, positions) {
            return (cells, &text[end..], false);
        }
    }
    (line_cells(line, separator), after, true)
}

/// Whether several lines are one row: it has all columns, and has not swallowed another.
fn is_single_row(cells: &[String], lines: &str, separator: char, positions: [usize; 3]) -> bool {
    let is_full = |cells: &[String]| positions.iter().all(|index| *index < cells.len());
    let is_row = |line: &str| {
        let cells = line_cells(line, separator);
        is_full(&cells) && is_link(&cells[positions[2]])
    };
    let before = lines.rfind(ENDS).unwrap_or(0);
    is_full(cells) && !lines[..before].split(ENDS).any(is_row)
}

/// The cells of one line. A quote that is not closed in it is left out.
pub(crate) fn line_cells(line: &str, separator: char) -> Vec<String> {
    let mut cells = Vec::new();
    let mut rest = line;
    loop {
        let inside = rest.strip_prefix('"');
        let quoted = inside.and_then(|inside| quoted(inside, separator));
        let (cell, after) = quoted.unwrap_or_else(|| {
            let rest = inside.unwrap_or(rest);
            let cell = text_before(rest, &[separator]);
            (cell.to_owned(), &rest[cell.len()..])
        });
        cells.push(cell.trim().to_owned());
        match after.strip_prefix(separator) {
            Some(after) if cells.len() < CELLS_MAX => rest = after,
            _ => return cells,
        }
    }
}

/// The cells of a text's first row according to RFC 4180, and the remaining text; `None` if a quote is not closed.
fn quoted_cells(text: &str, separator: char) -> Option<(Vec<String>, &str)> {
    let mut cells = Vec::new();
    let mut rest = text;
    loop {
        let (cell, after) = match rest.strip_prefix('"') {
            Some(inside) => quoted(inside, separator)?,
            None => {
                let cell = text_before(rest, &[separator, ENDS[0], ENDS[1]]);
                (cell.to_owned(), &rest[cell.len()..])
            }
        };
        if cells.len() < CELLS_MAX {
            cells.push(cell.trim().to_owned());
        }
        match after.strip_prefix(separator) {
            Some(after) => rest = after,
            None => return Some((cells, after)),
        }
    }
}

/// Reads a quoted cell from just after its opening quote, and returns it with the remaining text; `None` if it is not
/// closed. On the same line, text after the closing quote belongs to the cell; but a quote on a later line that is
/// followed by more text opens another cell there.
fn quoted(inside: &str, separator: char) -> Option<(String, &str)> {
    let mut cell = String::new();
    let mut rest = inside;
    loop {
        let at = rest.find('"')?;
        cell.push_str(&rest[..at]);
        rest = &rest[at + 1..];
        match rest.strip_prefix('"') {
            Some(after) => {
                cell.push('"');
                rest = after;
            }
            None => break,
        }
    }
    let more = text_before(rest, &[separator, ENDS[0], ENDS[1]]);
    if cell.contains(ENDS) && !more.trim().is_empty() {
        return None;
    }
    cell.push_str(more);
    Some((cell, &rest[more.len()..]))
}

/// The text before the first of these characters.
fn text_before<'a>(text: &'a str, ends: &[char]) -> &'a str {
    &text[..text.find(ends).unwrap_or(text.len())]
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks the rows of a file, each with its cells between bars, and `!` behind a damaged one.
    #[track_caller]
    fn check(file: &str, expect: &[&str]) {
        let (mut rest, mut found) = (file.trim_start_matches(ENDS), Vec::new());
        while !rest.is_empty() {
            let (mut cells, after, is_damaged) = next(rest, separator(file), [0, 1, 2]);
            cells.resize(COLUMN_COUNT, String::new());
            found.push(cells.join("|") + if is_damaged { "!" } else { "" });
            rest = after.trim_start_matches(ENDS);
        }
        assert_eq!(found, expect, "{file:?}");
    }

    #[test]
    fn cells_are_read_as_spreadsheets_write_them() {
        check("a,t,l", &["a|t|l"]);
        check("\r\n a , t,l \r\n\r\nb,t,m\n", &["a|t|l", "b|t|m"]);
        check("a,t,l\rb,t,m", &["a|t|l", "b|t|m"]);
        check("\"a, b\",\"t\" ,l", &["a, b|t|l"]);
        check("\"say \"\"a\"\"\",t,l,more", &["say \"a\"|t|l"]);
        check("\"\",\"\"\"\",l", &["|\"|l"]);
        check("a \"b\" c,t,l", &["a \"b\" c|t|l"]);
        check("\"a\"b,t,l", &["ab|t|l"]);
        check("a\nb,t\nc,t,l", &["a||", "b|t|", "c|t|l"]);
    }

    #[test]
    fn a_line_break_in_quotes_belongs_to_the_cell() {
        check("\"a\nb\",t,l\nc,t,m", &["a\nb|t|l", "c|t|m"]);
        check("a,t,l\r\nb,\"t\",\"\r\nm\r\n\"", &["a|t|l", "b|t|m"]);
        check("link,name,task\nl,\"a\n\n, b\",t", &["link|name|task", "l|a\n\n, b|t"]);
    }

    #[test]
    fn a_quote_that_is_not_closed_costs_its_own_line_only() {
        check("\"a,t,l\nb,t,m\nc,t,n", &["a|t|l!", "b|t|m", "c|t|n"]);
        check("a,t,\"l\nb,t,m", &["a|t|l!", "b|t|m"]);
        check("\"a,t,l\n\"b\",t,m\nc,t,n", &["a|t|l!", "b|t|m", "c|t|n"]);
        check("\"a,t,l\n\"b,t,m\nc,t,n", &["a|t|l!", "b|t|m!", "c|t|n"]);
        check("\"a,t,l\nb,\"t, u\",m", &["a|t|l!", "b|t, u|m"]);
        check("\"a,t,l\nb,t,\"m\nn\"", &["a|t|l!", "b|t|m\nn"]);
        check("\"a, b\",t,\"l\nc,t,m", &["a, b|t|l!", "c|t|m"]);
        // A quote that closes only after `ENDS_MAX` lines counts as unclosed.
        let lines = "\n".repeat(ENDS_MAX + 1);
        let file = format!("\"a{lines}b\",t,l\nc,t,m");
        check(&file, &["a||!", "b\"|t|l", "c|t|m"]);
        // The quote is closed, but the result is not a valid row.
        check("\"a\nb\",t\nc,t,m", &["a||!", "b\"|t|", "c|t|m"]);
    }

    #[test]
    fn separators_are_those_of_most_lines() {
        check("a;t;l\nb, c;t;m", &["a|t|l", "b, c|t|m"]);
        check("a\tt\tl\n\"b\tc\"\tt\tm", &["a|t|l", "b\tc|t|m"]);
        check("a;b;c\nd;e,t,l\nf,t,m", &["a;b;c||", "d;e|t|l", "f|t|m"]);
        check("Name;Link;Task\n\"a\nb\";l;t", &["Name|Link|Task", "a\nb|l|t"]);
    }
}
