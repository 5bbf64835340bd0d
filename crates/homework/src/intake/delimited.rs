//! Tables that are written as text: with separators, or as JSON.
//!
//! A platform's export is well-formed CSV, and goes to the `csv` crate. A list of names, tasks and links may have been
//! pasted together by hand, so it goes to the tolerant parser in `rows`.

use super::bounds::{self, CELLS_MAX, Excess, ROWS_MAX, WRITTEN_CELLS_MAX, count};
use super::header::Header;
use super::links::{links, unwrapped};
use super::rows::{ENDS, SEPARATORS, line_cells, next, separator};
use super::table::Table;
use serde::de::IgnoredAny;
use serde_json::Value;

/// How many lines are searched for the header.
const HEADER_LINES_MAX: usize = 40;
/// How many bytes are sampled to detect the separator, if there is no header.
const SAMPLE_BYTES: usize = 256 << 10;
/// The columns of name, task and link in a list without a header.
const DEFAULT_COLUMNS: [usize; 3] = [0, 1, 2];

/// Gives a table the rows of a text with separators, until it is too large.
pub fn read(text: &str, table: &mut Table<'_>) {
    if count(text.as_bytes(), b",;\t\n") > WRITTEN_CELLS_MAX {
        table.excess = Some(Excess::Cells);
        return;
    }
    let text = unwrapped(text);
    let (separator, columns) = match header_of(&text) {
        // A header without name, task and link is that of a platform's export.
        Some((at, separator, None)) => return table.rows(csv_rows(&text[at..], separator)),
        Some((_, separator, Some(columns))) => (separator, columns),
        None => (separator(&text[..text.floor_char_boundary(SAMPLE_BYTES)]), DEFAULT_COLUMNS),
    };
    let (mut rest, mut broken_start) = (&*text, String::new());
    while !rest.is_empty() && !table.is_too_large() {
        let (cells, after, is_damaged) = next(rest, separator, columns);
        let line = &rest[..rest.len() - after.len()];
        rest = after.trim_start_matches(ENDS);
        // A mail program may have broken the line within the address, or before it.
        let is_broken = links(line).is_empty()
            && (line.contains("#/") || line.contains("http") || line.trim_end().ends_with(separator));
        let next_line = &rest[..rest.find(ENDS).unwrap_or(rest.len())];
        let is_rest_of_address =
            |line: &str| links(line).first().is_some_and(|it| it.address.start == 0) && !line.contains(separator);
        if is_broken && is_rest_of_address(next_line) {
            line.trim_end().clone_into(&mut broken_start);
        } else if broken_start.is_empty() {
            table.row(cells, is_damaged);
        } else {
            let (rejoined, is_damaged) = (std::mem::take(&mut broken_start) + line, false);
            table.row(line_cells(&rejoined, separator), is_damaged);
        }
    }
}

/// Parses well-formed CSV, in which a quoted cell may span many lines.
fn csv_rows(text: &str, separator: char) -> impl Iterator<Item = Vec<String>> {
    let mut reader = csv::ReaderBuilder::new();
    reader.has_headers(false).flexible(true).delimiter(u8::try_from(separator).unwrap_or(b','));
    let records = reader.from_reader(text.as_bytes()).into_records().flatten();
    records.map(|record| bounds::row(record.iter().map(str::trim)))
}

/// The header's byte offset, its separator, and the columns of name, task and link if it has all three.
fn header_of(text: &str) -> Option<(usize, char, Option<[usize; 3]>)> {
    let (mut at, mut fallback) = (0, None);
    for line in text.split(ENDS).take(HEADER_LINES_MAX).take_while(|line| links(line).is_empty()) {
        // Reversed, so that the likeliest separator wins a tie in `max_by_key`.
        let splits = SEPARATORS.into_iter().rev().map(|it| (it, line_cells(line, it)));
        let (separator, cells) = splits.max_by_key(|(_, cells)| cells.len())?;
        if let Some(header) = Header::of(&cells) {
            return Some((at, separator, header.list()));
        }
        // A line of unknown titles is taken for the header if the rows below it all have its width.
        let is_regular = || csv_rows(&text[at..], separator).take(HEADER_LINES_MAX).all(|row| row.len() == cells.len());
        fallback =
            fallback.or_else(|| (cells.len() > DEFAULT_COLUMNS.len() && is_regular()).then_some((at, separator, None)));
        at += line.len() + 1;
    }
    fallback
}

/// Gives a table the rows of a JSON list of objects. Returns whether the text was taken for such a list.
pub(crate) fn read_json(text: &str, table: &mut Table<'_>) -> bool {
    let text = text.trim_start();
    if !text.starts_with('[') || serde_json::from_str::<IgnoredAny>(text).is_err() {
        return false;
    }
    // Parsed JSON can take a hundred times the memory of its text, so check the limits first. Opening brackets
    // stand in for rows, and commas for cells.
    let limits = [(&b"{["[..], ROWS_MAX, Excess::Rows), (b",", CELLS_MAX, Excess::Cells)];
    if let Some((.., excess)) = limits.iter().find(|(marks, most, _)| count(text.as_bytes(), marks) > *most) {
        table.excess = Some(*excess);
        return true;
    }
    let Ok(Value::Array(list)) = serde_json::from_str(text) else {
        return false;
    };
    // Moodle writes a list for each sheet.
    let rows = list
        .iter()
        .flat_map(|it| it.as_array().map_or(std::slice::from_ref(it), Vec::as_slice))
        .filter_map(Value::as_object);
    // The key "netsplit" marks the site's own homework file, which is no table.
    let Some(first) = rows.clone().next().filter(|first| !first.contains_key("netsplit")) else {
        return false;
    };
    // A long link is split over numbered columns, so "Response 2" must sort before "Response 10".
    let mut titles: Vec<String> = first.keys().cloned().collect();
    titles.sort_by_cached_key(|title| (title.trim_end_matches(|it: char| it.is_ascii_digit()).to_owned(), title.len()));
    let cell = |value: Option<&Value>| match value {
        Some(Value::String(text)) => text.trim().to_owned(),
        None | Some(Value::Null) => String::new(),
        Some(other) => other.to_string(),
    };
    if titles.len().saturating_mul(rows.clone().count()) > WRITTEN_CELLS_MAX {
        table.excess = Some(Excess::Cells);
    }
    let rows = rows.map(|row| titles.iter().map(|title| cell(row.get(title))).collect());
    table.rows([titles.clone()].into_iter().chain(rows));
    true
}
