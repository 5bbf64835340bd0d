//! Finds the list of a class among the sheets of a workbook, or among the tables of a document or an HTML page.

use super::archive::{Archive, Refusal, UnpackBudget};
use super::lines::Tasks;
use super::table::Table;
use super::{markup, workbook};
use crate::hand_in::Columns;
use crate::hand_in::columns::{Column, column, is_like_id, is_mail};
use crate::text::decode;
use engine::i18n::{Lang, say};
use std::collections::BTreeSet;

/// How many rows are searched for the header.
const HEADER_ROWS_MAX: usize = 20;

/// The rows of a sheet or a table that are not empty.
pub type Cells = Vec<Vec<String>>;

/// The list as CSV, or `None` if the file is plain text. An error says what is wrong with it.
pub(crate) fn as_csv(bytes: &[u8], lang: Lang) -> Result<Option<Vec<u8>>, String> {
    let unread = || {
        say!(
            lang,
            "it cannot be read as XLSX, ODS, HTML or CSV; open it in a spreadsheet, and save it as XLSX without a password",
            "无法按 XLSX、ODS、HTML 或 CSV 格式读取；请用电子表格软件打开，并另存为不设密码的 XLSX"
        )
    };
    let mut table = Table::new(Tasks(&[]), Columns::default(), lang);
    table.plain_sheets = Some(Vec::new());
    if bytes.starts_with(b"PK\x03\x04") {
        read_zip(bytes, &mut table, lang).map_err(|refusal| match refusal {
            Refusal::Limit(why) => why,
            Refusal::Damaged => unread(),
        })?;
    } else {
        let text = decode(bytes).unless_binary().filter(|_| !bytes.starts_with(b"%PDF")).ok_or_else(unread)?.text;
        match text.trim_start() {
            text if text.starts_with('<') && markup::is_markup(text) => _ = markup::read_table(text, &mut table),
            text if text.starts_with("<?xml") => return Err(unread()),
            _ => return Ok(None),
        }
    }
    table.end_sheet();
    table.excess.map_or(Ok(()), |excess| Err(excess.words(lang)))?;
    table.plain_sheets.map(|sheets| joined(sheets, lang)).transpose()
}

fn read_zip(bytes: &[u8], table: &mut Table<'_>, lang: Lang) -> Result<(), Refusal> {
    let mut budget = UnpackBudget::FULL;
    let mut archive = Archive::open(bytes, &mut budget, lang)?;
    match archive.is_workbook() {
        true => workbook::read(&mut archive, table, lang),
        false => archive.document(lang).map(|text| _ = markup::read_table(&text, table)),
    }
}

/// The kinds of a row's known titles. A word that the next or the last row has in the same place, as in a column of
/// roles, is no title.
fn titles(rows: &[Vec<String>], row: usize) -> Vec<Column> {
    let neighbours = [row.wrapping_sub(1), row + 1].map(|at| rows.get(at).filter(|other| **other != rows[row]));
    let is_value = |at: usize| {
        let is_same = |other: &&Vec<String>| other.get(at) == rows[row].get(at) && other.len() == rows[row].len();
        at > 0 && neighbours.iter().flatten().any(is_same)
    };
    let kinds = rows[row].iter().enumerate().filter(|(at, _)| !is_value(*at)).filter_map(|(_, cell)| column(cell));
    kinds.filter(|kind| *kind != Column::Score).collect()
}

pub(crate) fn has_id(cells: &[String]) -> bool {
    cells.iter().any(|cell| is_mail(cell) || is_like_id(cell))
}

/// The index of a list's header, in any format: the first row with the most known titles. Lines such as "Group, Tuesday"
/// or "Email, office@example.edu" may stand above it, but no other list.
pub(crate) fn header(rows: &[Vec<String>], lang: Lang) -> Result<Option<usize>, String> {
    let of_students = |row: usize| titles(rows, row).into_iter().filter(|kind| kind.is_of_students()).count();
    let rank = |row: &usize| {
        let cells = &rows[*row];
        (
            !cells.iter().any(|cell| is_mail(cell)),
            titles(rows, *row).len(),
            of_students(*row),
            !has_id(cells),
            cells.len(),
        )
    };
    let titled = (0..rows.len().min(HEADER_ROWS_MAX)).filter(|row| !titles(rows, *row).is_empty());
    let Some(header) = titled.clone().rev().max_by_key(rank) else { return Ok(None) };
    let is_listed = |row: usize| has_id(&rows[row]) && titles(rows, row).is_empty();
    // A list without a header may have headings such as "Group, Tuesday".
    if header > 1 && of_students(header) == 0 && is_listed(0) && is_listed(1) {
        return Ok(None);
    }
    let mut above = titled.filter(|row| row + 2 < header && of_students(*row) > 0);
    if let Some(other) = above.find(|row| is_listed(row + 1) && is_listed(row + 2)) {
        let [other, header] = [other, header].map(|row| rows[row].join(", "));
        return Err(say!(
            lang,
            "both {other:?} and {header:?} may be the header of the class; remove the rows that are not part of its list",
            "{other:?} 和 {header:?} 都可能是名单的表头；请删去不属于名单的行"
        ));
    }
    Ok(Some(header))
}

/// The sheets with the most known titles, such as one for each section, as one CSV file.
fn joined(mut sheets: Vec<Cells>, lang: Lang) -> Result<Vec<u8>, String> {
    sheets.retain(|sheet| !sheet.is_empty());
    for sheet in &mut sheets {
        sheet.iter_mut().flatten().for_each(|cell| *cell = Vec::from_iter(cell.split_whitespace()).join(" "));
        sheet.drain(..header(sheet, lang)?.unwrap_or(0));
    }
    let most = sheets.iter().map(|sheet| titles(sheet, 0).len()).max();
    sheets.retain(|sheet| Some(titles(sheet, 0).len()) == most);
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
