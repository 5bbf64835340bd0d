//! The limits of a table. A few bytes can stand for millions of cells, so the size of its file is no limit.

use engine::i18n::{Lang, say};

/// The largest number of rows in a file. A row of two bytes takes hundreds of bytes to grade.
pub const ROWS_MAX: usize = 100_000;
/// The most columns, counted up to the last one that is not empty.
pub const COLUMNS_MAX: usize = 4_096;
/// The most cells, counted as non-empty rows times columns.
pub const CELLS_MAX: usize = 2_000_000;
/// The most cells in the file, including the empty ones with which a spreadsheet pads the table.
pub(crate) const WRITTEN_CELLS_MAX: usize = 4 * CELLS_MAX;
pub const TEXT_BYTES_MAX: usize = 64 << 20;

/// The limit that a table is past.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Excess {
    Rows,
    Columns,
    Cells,
    Text,
}

impl Excess {
    /// The error message.
    pub fn words(self, lang: Lang) -> String {
        let mib = TEXT_BYTES_MAX >> 20;
        match self {
            Self::Rows => {
                say!(lang, "it has more than {ROWS_MAX} rows; split it", "它超过 {ROWS_MAX} 行；请拆成几个文件")
            }
            Self::Columns => say!(
                lang,
                "it has more than {COLUMNS_MAX} columns; delete those that are not needed",
                "它超过 {COLUMNS_MAX} 列；请删去不需要的列"
            ),
            Self::Cells => say!(
                lang,
                "it has more than {CELLS_MAX} cells; split it",
                "它超过 {CELLS_MAX} 个单元格；请拆成几个文件"
            ),
            Self::Text => say!(
                lang,
                "its cells hold more than {mib} MiB of text; split it",
                "各单元格的文字合计超过 {mib} MiB；请拆成几个文件"
            ),
        }
    }
}

/// How large a table has become.
#[derive(Default)]
pub struct Size {
    rows: usize,
    columns: usize,
    bytes: usize,
}

impl Size {
    /// Adds a row to the totals, and fails if they exceed a limit. Empty rows count only above the first content.
    /// Trailing empty cells are removed if there are very many, or nothing else.
    pub fn add(&mut self, cells: &mut Vec<String>) -> Result<(), Excess> {
        const PADDING_MAX: usize = 256;
        let filled = cells.iter().rposition(|cell| !cell.is_empty()).map_or(0, |last| last + 1);
        self.rows += usize::from(filled > 0 || self.columns == 0 && !cells.is_empty());
        if filled == 0 || cells.len() > filled + PADDING_MAX {
            cells.truncate(filled);
            cells.shrink_to_fit();
        }
        self.columns = self.columns.max(filled);
        self.bytes += cells.iter().map(String::len).sum::<usize>();
        match self {
            _ if self.columns > COLUMNS_MAX => Err(Excess::Columns),
            _ if self.rows > ROWS_MAX => Err(Excess::Rows),
            _ if self.rows * self.columns > CELLS_MAX => Err(Excess::Cells),
            _ if self.bytes > TEXT_BYTES_MAX => Err(Excess::Text),
            _ => Ok(()),
        }
    }
}

/// Collects a row's cells. Beyond [`COLUMNS_MAX`] it keeps one non-empty cell, so that [`Size::add`] refuses the row.
pub fn row<'a>(mut cells: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut row: Vec<String> = cells.by_ref().take(COLUMNS_MAX).map(str::to_owned).collect();
    row.extend(cells.find(|cell| !cell.is_empty()).map(str::to_owned));
    row
}

/// How many bytes of `text` are among `wanted`.
pub fn count(text: &[u8], wanted: &[u8]) -> usize {
    let mut counts = [0; 256];
    for byte in text {
        counts[usize::from(*byte)] += 1;
    }
    wanted.iter().map(|byte| counts[usize::from(*byte)]).sum()
}
