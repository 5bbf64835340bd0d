//! Finds the list of the class among the sheets of a workbook, or among the tables of a page.

use super::HEADER_ROWS_MAX;
use crate::hand_in::columns::{Column, column};
use crate::intake::sheets::Cells;
use engine::i18n::{Lang, say};
use std::collections::BTreeSet;

/// How many cells of a row are known titles.
pub fn known_titles(cells: &[String]) -> usize {
    cells.iter().filter(|cell| column(cell).is_some_and(|kind| kind != Column::Score)).count()
}

/// The index of the first row with the most known titles. A line such as "Name: Networks" may stand above it.
fn header(sheet: &Cells) -> usize {
    (0..sheet.len().min(HEADER_ROWS_MAX)).rev().max_by_key(|row| known_titles(&sheet[*row])).unwrap_or(0)
}

/// The list as CSV. It is made of the sheets with the most known titles, such as one for each section.
pub fn as_csv(mut sheets: Vec<Cells>, lang: Lang) -> Result<Vec<u8>, String> {
    sheets.retain(|sheet| !sheet.is_empty());
    for sheet in &mut sheets {
        sheet.iter_mut().flatten().for_each(|cell| *cell = Vec::from_iter(cell.split_whitespace()).join(" "));
        sheet.drain(..header(sheet));
    }
    let most = sheets.iter().map(|sheet| known_titles(&sheet[0])).max();
    sheets.retain(|sheet| Some(known_titles(&sheet[0])) == most);
    if sheets.iter().any(|sheet| sheet[0] != sheets[0][0]) {
        return Err(say!(
            lang,
            "several of its sheets or tables may list the class; save the right one as CSV",
            "其中有多个工作表或表格都可能是名单；请把正确的那一个另存为 CSV"
        ));
    }
    let mut writer =
        csv::WriterBuilder::new().flexible(true).quote_style(csv::QuoteStyle::Always).from_writer(Vec::new());
    // A student may stand in the sheet of the whole class and again in a section's. Equal rows of one sheet are namesakes.
    let mut earlier_rows = BTreeSet::new();
    for sheet in &sheets {
        let mut new_rows = sheet.iter().filter(|row| !earlier_rows.contains(row));
        new_rows.try_for_each(|row| writer.write_record(row)).map_err(|error| error.to_string())?;
        earlier_rows.extend(sheet);
    }
    writer.into_inner().map_err(|error| error.to_string())
}
