//! The rows of a file of submissions: CSV as spreadsheets write it, and as hands damage it.
//!
//! One damaged row must not cost the others their grades: an unclosed quote would swallow the rest of the file, so
//! quoted text is checked before it is accepted.

use super::bounds::{Excess, ROWS_MAX};
use crate::hand_in::Row;
use engine::i18n::{Lang, say};
use kit::session::words::link_value;
use kit::session::{LinkError, lesson_of};

/// The columns that a file has, by the names that its first row may give them.
const COLUMNS: [[&str; 2]; 3] = [["name", "姓名"], ["task", "任务"], ["link", "链接"]];
/// The possible column separators, likeliest first.
pub const SEPARATORS: [char; 3] = [',', ';', '\t'];
/// The line terminators, used singly or together.
pub const ENDS: [char; 2] = ['\n', '\r'];
/// The most line terminators within one row. Without a bound, a file of unclosed quotes would take quadratic time.
const ENDS_MAX: usize = 100;
/// A cell that is longer, in bytes, is no column's name: it may be a link, however damaged.
const TITLE_MAX: usize = 64;
/// Cells beyond this column are ignored. Spreadsheets have no more columns.
const CELLS_MAX: usize = 16_384;

/// Whether there is a link to a run, whole or damaged.
pub fn has_link(row: &Row) -> bool {
    is_or_was_link(&row.cells[2])
}

/// Whether a cell holds a link to a run, whole or damaged.
pub fn is_or_was_link(link: &str) -> bool {
    let is_cut = link.split_once('.').is_some_and(|it| it.0.parse::<u32>().is_ok());
    is_cut || link.contains("run=") || link.contains("?show=") || lesson_of(link) != Err(LinkError::Damaged)
}

/// The submissions in a file, without the header row. An error describes a problem with the file as a whole, and how
/// to fix it.
pub fn rows(bytes: &[u8], lang: Lang) -> Result<Vec<Row>, String> {
    let mut rest = decoded(bytes, lang)?.trim_start_matches('\u{feff}');
    let separator = separator(rest);
    let (mut positions, mut rows) = ([0, 1, 2], Vec::new());
    let (mut is_first, mut widest) = (true, 0);
    loop {
        rest = rest.trim_start_matches(ENDS);
        if rest.is_empty() {
            break;
        }
        if rows.len() == ROWS_MAX {
            return Err(Excess::Rows.words(lang));
        }
        let (cells, after, is_damaged) = next(rest, separator, positions);
        rest = after;
        widest = widest.max(cells.len());
        if std::mem::take(&mut is_first)
            && let Some(named) = header(&cells, lang)?
        {
            positions = named;
            continue;
        }
        let cell = |index: usize| cells.get(index).cloned().unwrap_or_default();
        rows.push(Row { cells: positions.map(cell), is_damaged });
    }
    if widest == 1 {
        return Err(say!(
            lang,
            "no row has more than one column; separate name, task and link by commas, semicolons or \
             tabs",
            "每一行都只有一列；请用逗号、分号或制表符分隔姓名、任务和链接"
        ));
    }
    Ok(rows)
}

fn decoded(bytes: &[u8], lang: Lang) -> Result<&str, String> {
    if bytes.starts_with(b"\xff\xfe") || bytes.starts_with(b"\xfe\xff") {
        return Err(say!(lang, "it is UTF-16; save it as `CSV UTF-8`", "它是 UTF-16 编码的；请另存为 `CSV UTF-8`"));
    }
    std::str::from_utf8(bytes).map_err(|error| {
        let before = String::from_utf8_lossy(&bytes[..error.valid_up_to()]);
        let line = 1 + before.replace("\r\n", "\n").matches(ENDS).count();
        say!(
            lang,
            "line {line} is not UTF-8; save it as `CSV UTF-8`",
            "第 {line} 行不是 UTF-8 编码；请另存为 `CSV UTF-8`"
        )
    })
}

/// The separator that yields the most lines with all columns, or failing that, with two.
pub fn separator(text: &str) -> char {
    let columns = |separator: char| {
        let wide = |count: usize| {
            let lines = text.split(ENDS);
            let cells = lines.map(|line| line_cells(line, separator).len());
            cells.filter(|cells| *cells >= count).count()
        };
        (wide(COLUMNS.len()), wide(2))
    };
    // `max_by_key` takes the last of equals, so reversing lets the likeliest separator win a tie.
    let likeliest = SEPARATORS.into_iter().rev().max_by_key(|it| columns(*it));
    likeliest.unwrap_or(SEPARATORS[0])
}

/// The column positions, if this row is a header. Naming only some columns is an error: the contents of the others
/// must not be guessed.
fn header(cells: &[String], lang: Lang) -> Result<Option<[usize; 3]>, String> {
    let names: Vec<String> = cells.iter().map(|cell| cell.to_lowercase()).collect();
    let index = |column: [&str; 2]| names.iter().position(|name| column.contains(&&**name));
    let found = COLUMNS.map(index);
    if let [Some(name), Some(task), Some(link)] = found {
        return Ok(Some([name, task, link]));
    }
    // A submission may come from a student named Link.
    let is_title = |cell: &String| cell.len() <= TITLE_MAX && !cell.contains("run=") && !is_link(cell);
    if found == [None; 3] || !cells.iter().all(is_title) {
        return Ok(None);
    }
    let lacking = COLUMNS.iter().zip(found);
    let lacking = lacking.filter_map(|([name, _], index)| index.is_none().then_some(*name));
    let lacking = lacking.collect::<Vec<_>>().join(", ");
    Err(say!(
        lang,
        "the first row names its columns, but has no {lacking}; name them name, task, link",
        "首行写的是列名，其中却没有 {lacking}；请把列名写成 name、task、link（姓名、任务、链接）"
    ))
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
pub fn line_cells(line: &str, separator: char) -> Vec<String> {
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
        let rows = rows(file.as_bytes(), Lang::En).expect("it can be read");
        let words = |row: &Row| row.cells.join("|") + if row.is_damaged { "!" } else { "" };
        let found: Vec<String> = rows.iter().map(words).collect();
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
        check("link,name,task\nl,\"a\n\n, b\",t", &["a\n\n, b|t|l"]);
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
        check("Name;Link;Task\n\"a\nb\";l;t", &["a\nb|t|l"]);
    }

    #[test]
    fn a_file_that_is_wrong_as_a_whole_is_refused() {
        let check = |bytes: &[u8], expect: &str| {
            let why = rows(bytes, Lang::En).expect_err(expect);
            assert!(why.contains(expect), "{why}");
        };
        check(b"\xff\xfea\0,\0t\0", "it is UTF-16");
        check(b"\xfe\xff\0a\0,\0t", "it is UTF-16");
        // GBK.
        check(b"a,t,l\r\n\xd5\xc5\xc8\xfd,t,l", "line 2 is not UTF-8; save it");
        check(b"a|t|l\nb|t|l", "no row has more than one column");
        check(b"\"a,t,l\"\n\"b,t,l\"", "no row has more than one column");
        check(b"name\na", "has no task, link;");
        check(b"Student,Task,LINK\na,t,l", "has no name;");
        check("姓名\t链接\na\tl".as_bytes(), "has no task;");
    }

    #[test]
    fn who_is_called_like_a_column_is_no_header() {
        let long = "x".repeat(TITLE_MAX + 1);
        check(&format!("Link,t,{long}"), &[&format!("Link|t|{long}")]);
        check("Link,t,#?run=x", &["Link|t|#?run=x"]);
    }
}
