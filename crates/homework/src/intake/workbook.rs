//! The rows of an Excel workbook.

use super::archive::{Archive, Refusal};
use super::bounds::{CELLS_MAX, COLUMNS_MAX, Excess, TEXT_BYTES_MAX, WRITTEN_CELLS_MAX, count};
use super::links::links;
use super::table::Table;
use calamine::{Data, Reader, SheetVisible, Xlsx};
use engine::i18n::Lang;
use std::collections::BTreeMap;

/// Gives a table the rows of every sheet, until it is too large.
pub fn read(archive: &mut Archive<'_>, table: &mut Table<'_>, lang: Lang) -> Result<(), Refusal> {
    // `calamine` trusts the sizes in the ZIP directory and the counts in the XML, so check both first.
    let mut tags = 0;
    for index in 0..archive.zip.len() {
        let part = archive.read(index, lang)?;
        tags += count(&part, b"<");
        if tags > WRITTEN_CELLS_MAX {
            return Err(Refusal::Limit(Excess::Cells.words(lang)));
        }
        let xml = String::from_utf8_lossy(&part);
        let is_parsed = xml.contains("sheetData") || xml.contains("uniqueCount");
        if is_parsed && tags_of(&xml).any(has_absurd_number) {
            return Err(Refusal::Damaged);
        }
    }
    sheets(archive, table).ok_or(Refusal::Damaged)
}

/// The tags of XML. Its text may hold a student's code, which looks like attributes.
fn tags_of(xml: &str) -> impl Iterator<Item = &str> {
    xml.split('<').map(|rest| {
        let mut quote = None;
        let is_end = |letter: char| {
            quote = match (quote, letter) {
                (None, '"' | '\'') => Some(letter),
                _ => quote.filter(|open| *open != letter),
            };
            quote.is_none() && letter == '>'
        };
        &rest[..rest.find(is_end).unwrap_or(rest.len())]
    })
}

/// Whether a tag has a count for which `calamine` would reserve gigabytes, or a cell reference that is out of range.
/// Excel's column names have at most three letters.
fn has_absurd_number(tag: &str) -> bool {
    let is_large = |digits: &str| !digits.is_empty() && digits.parse().map_or(true, |it: usize| it > CELLS_MAX);
    let is_absurd = |value: &str| {
        value.split(|it: char| !it.is_ascii_digit()).any(is_large)
            || value.split(':').any(|reference| reference.matches(char::is_alphabetic).count() > 3)
    };
    tag.match_indices('=').any(|(at, _)| {
        let name = tag[..at].trim_end().rsplit(|it: char| !it.is_ascii_alphabetic()).next();
        let value = || tag[at + 1..].trim_start().strip_prefix(['"', '\''])?.split(['"', '\'']).next();
        matches!(name, Some("uniqueCount" | "si" | "r" | "ref"))
            && !tag[..at].ends_with(":r")
            && value().is_some_and(is_absurd)
    })
}

fn sheets(archive: &Archive<'_>, table: &mut Table<'_>) -> Option<()> {
    let mut book = Xlsx::new(archive.zip.clone().into_inner()).ok()?;
    let mut bytes = 0;
    // A hidden sheet may list last year's class, but work in one is still work.
    let is_list = table.plain_sheets.is_some();
    let sheets = book.sheets_metadata().iter().filter(|it| !is_list || it.visible == SheetVisible::Visible);
    for sheet in Vec::from_iter(sheets.map(|it| it.name.clone())) {
        let hyperlinks = book.hyperlinks_by_sheet_name(&sheet).unwrap_or_default().into_iter();
        let hyperlinks: BTreeMap<(u32, u32), String> = hyperlinks
            .map(|it| {
                (it.range.start, format!("{}#{}", it.target.unwrap_or_default(), it.location.unwrap_or_default()))
            })
            .collect();
        let Ok(mut reader) = book.worksheet_cells_reader(&sheet) else {
            continue;
        };
        table.end_sheet();
        let (mut row, mut cells) = (0, Vec::new());
        while let Some(cell) = reader.next_cell_with_formula().ok()?.filter(|_| !table.is_too_large()) {
            let (at, column) = cell.pos;
            if std::mem::replace(&mut row, at) != at {
                table.row(std::mem::take(&mut cells));
            }
            let text =
                with_link(Data::from(cell.value).to_string(), hyperlinks.get(&cell.pos).or(cell.formula.as_ref()));
            if text.trim().is_empty() {
                continue;
            }
            // Many cells can refer to one long shared string, so the file's size does not bound the text.
            bytes += text.len();
            table.excess = table.excess.or((bytes > TEXT_BYTES_MAX).then_some(Excess::Text));
            cells.resize(usize::try_from(column).ok()?.min(COLUMNS_MAX), String::new());
            cells.push(text.trim().to_owned());
        }
        table.row(cells);
    }
    Some(())
}

/// A cell's text, or the run that its hyperlink or formula points to if the text has no valid link itself.
fn with_link(words: String, target: Option<&String>) -> String {
    let run = target.and_then(|target| links(target).into_iter().find(|it| it.is_whole));
    match run.filter(|_| !links(&words).iter().any(|it| it.is_whole)) {
        Some(run) => format!("?run={}", run.link),
        None => words,
    }
}
