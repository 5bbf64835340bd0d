//! Tables that are written as text: with separators, or as JSON.

use super::bounds::{CELLS_MAX, Excess, ROWS_MAX, WRITTEN_CELLS_MAX, count};
use super::header::Header;
use super::links::{links, unwrapped};
use super::rows::{ENDS, LIST_WIDTH, Record, SEPARATORS, line_cells, records, separator};
use super::table::Table;
use serde::de::IgnoredAny;
use serde_json::Value;

/// How many lines are searched for the header.
const HEADER_LINES_MAX: usize = 40;

/// Gives a table the rows of a text with separators, until it is too large.
pub fn read(text: &str, table: &mut Table<'_>) {
    if count(text.as_bytes(), b",;\t\n") > WRITTEN_CELLS_MAX {
        table.excess = Some(Excess::Cells);
        return;
    }
    let text = unwrapped(text);
    let header = header_of(&text);
    let separator = header.as_ref().map_or_else(|| separator(&text), |header| header.separator);
    // What stands above the header of a platform's export is no work.
    let text = &text[header.and_then(|header| header.export_from).unwrap_or(0)..];
    let mut records = records(text, separator).peekable();
    while let Some(Record { mut cells, range }) = records.next().filter(|_| !table.is_too_large()) {
        // A mail program may have broken the line within the address, or before it.
        let line = text[range].trim_end();
        let is_broken =
            (line.contains("#/") || line.contains("http") || line.ends_with(separator)) && links(line).is_empty();
        let is_rest_of_address = |next: &Record| {
            is_broken
                && matches!(&next.cells[..], [cell] if links(cell).first().is_some_and(|it| it.address.start == 0))
        };
        if let Some(rest) = records.next_if(is_rest_of_address) {
            cells = line_cells(&[line, &text[rest.range]].concat(), separator);
        }
        table.row(cells);
    }
}

/// What the header of a text shows.
struct Layout {
    separator: char,
    /// The header's byte offset, unless it has name, task and link.
    export_from: Option<usize>,
}

fn header_of(text: &str) -> Option<Layout> {
    let (mut at, mut fallback) = (0, None);
    for line in text.split(ENDS).take(HEADER_LINES_MAX).take_while(|line| links(line).is_empty()) {
        // Reversed, so that the likeliest separator wins a tie in `max_by_key`.
        let splits = SEPARATORS.into_iter().rev().filter(|it| line.contains(*it)).map(|it| (it, line_cells(line, it)));
        if let Some((separator, cells)) = splits.max_by_key(|(_, cells)| cells.len()) {
            if let Some(header) = Header::of(&cells) {
                return Some(Layout { separator, export_from: header.list().is_none().then_some(at) });
            }
            // A line of unknown titles is taken for the header if the rows below it all have its width.
            let mut rows = records(&text[at..], separator).take(HEADER_LINES_MAX);
            if fallback.is_none() && cells.len() > LIST_WIDTH && rows.all(|row| row.cells.len() == cells.len()) {
                fallback = Some(Layout { separator, export_from: Some(at) });
            }
        }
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
