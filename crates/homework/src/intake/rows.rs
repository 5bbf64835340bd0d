//! The rows of a text with separators, as the `csv` crate reads them.
//!
//! A quote that is not closed takes the following lines into its cell. Such a cell is searched as text, and `audit` names
//! any link that this misses.

use super::bounds;
use std::ops::Range;

/// A list has a name, a task and a link in each row.
pub const LIST_WIDTH: usize = 3;
/// The possible column separators, likeliest first.
pub(crate) const SEPARATORS: [char; 3] = [',', ';', '\t'];
/// The line terminators, used singly or together.
pub const ENDS: [char; 2] = ['\n', '\r'];

/// A row that is not blank.
pub struct Record {
    pub cells: Vec<String>,
    /// Where it is in the text, without its line terminators.
    pub range: Range<usize>,
}

pub fn records(text: &str, separator: char) -> impl Iterator<Item = Record> {
    let mut builder = csv::ReaderBuilder::new();
    builder.has_headers(false).flexible(true).delimiter(u8::try_from(separator).unwrap_or(b','));
    let (mut reader, mut record) = (builder.from_reader(text.as_bytes()), csv::StringRecord::new());
    std::iter::from_fn(move || {
        let from = reader.position().byte() as usize;
        reader.read_record(&mut record).ok()?.then_some(())?;
        let written = text.get(from..reader.position().byte() as usize)?.trim_end_matches(ENDS);
        let range = from + written.len() - written.trim_start_matches(ENDS).len()..from + written.len();
        Some(Record { cells: bounds::row(record.iter().map(str::trim)), range })
    })
}

/// The cells of one line.
pub(crate) fn line_cells(line: &str, separator: char) -> Vec<String> {
    records(line, separator).next().map_or_else(Vec::new, |record| record.cells)
}

/// The separator that splits the most of the first rows. A tie goes to the one that gives more of them a list's columns.
pub fn separator(text: &str) -> char {
    const SAMPLE_ROWS: usize = 1_000;
    const SAMPLE_BYTES: usize = 256 << 10;
    let sample = &text[..text.floor_char_boundary(SAMPLE_BYTES)];
    let score = |separator: &char| {
        let widths = Vec::from_iter(records(sample, *separator).take(SAMPLE_ROWS).map(|record| record.cells.len()));
        let count = |least: usize| widths.iter().filter(|width| **width >= least).count();
        (count(2), count(LIST_WIDTH), widths.iter().sum::<usize>())
    };
    // `max_by_key` takes the last of equals, so reversing lets the likeliest separator win a tie.
    SEPARATORS.into_iter().rev().filter(|it| sample.contains(*it)).max_by_key(score).unwrap_or(SEPARATORS[0])
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks the rows of a file, each with its cells between bars, and that each is found again at its place.
    #[track_caller]
    fn check(file: &str, expect: &[&str]) {
        let separator = separator(file);
        assert_eq!(Vec::from_iter(records(file, separator).map(|it| it.cells.join("|"))), expect, "{file:?}");
        for record in records(file, separator) {
            assert_eq!(line_cells(&file[record.range], separator), record.cells);
        }
    }

    #[test]
    fn cells_are_read_as_spreadsheets_write_them() {
        check("\r\n a , t,l \r\n\r\nb,t,m\n", &["a|t|l", "b|t|m"]);
        check("a,t,l\rb,t,m", &["a|t|l", "b|t|m"]);
        check("\"say \"\"a\"\"\",\"t\" ,l,more", &["say \"a\"|t|l|more"]);
        check("link,name,task\nl,\"a\n\n, b\",t", &["link|name|task", "l|a\n\n, b|t"]);
    }

    #[test]
    fn separators_are_those_of_most_lines() {
        check("a;t;l\nb, c;t;m", &["a|t|l", "b, c|t|m"]);
        check("a\tt\tl\n\"b\tc\"\tt\tm", &["a|t|l", "b\tc|t|m"]);
        check("a;b;c\nd;e,t,l\nf,t,m", &["a;b;c", "d;e|t|l", "f|t|m"]);
    }
}
