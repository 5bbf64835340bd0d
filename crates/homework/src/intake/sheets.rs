//! The cells of a workbook, a document or an HTML page, for a list of the class.

use super::archive::{Archive, Refusal, UnpackBudget};
use super::lines::Tasks;
use super::table::Table;
use super::{decoded, markup, workbook};
use crate::hand_in::Columns;
use engine::i18n::{Lang, say};

/// The rows of a sheet or a table that are not empty.
pub type Cells = Vec<Vec<String>>;

/// The sheets or tables of a file, or `None` if it is plain text. An error says what is wrong with it.
pub fn read(bytes: &[u8], lang: Lang) -> Result<Option<Vec<Cells>>, String> {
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
        let (text, _) = decoded(bytes).filter(|_| !bytes.starts_with(b"%PDF")).ok_or_else(unread)?;
        match text.trim_start() {
            text if text.starts_with('<') && markup::is_markup(text) => _ = markup::read_table(text, &mut table),
            text if text.starts_with("<?xml") => return Err(unread()),
            _ => return Ok(None),
        }
    }
    table.end_sheet();
    table.excess.map_or(Ok(table.plain_sheets), |excess| Err(excess.words(lang)))
}

fn read_zip(bytes: &[u8], table: &mut Table<'_>, lang: Lang) -> Result<(), Refusal> {
    let mut budget = UnpackBudget::FULL;
    let mut archive = Archive::open(bytes, &mut budget, lang)?;
    match archive.is_workbook() {
        true => workbook::read(&mut archive, table, lang),
        false => archive.document(lang).map(|text| _ = markup::read_table(&text, table)),
    }
}
