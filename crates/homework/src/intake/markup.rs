//! HTML, and the markup of Word and LibreOffice, as plain text and as tables.
//!
//! `Writer` makes one pass over the tags, without building a tree. For tables, it marks each table, row and cell with a
//! control character, at which `read_table` then splits the text.

use super::bounds::{self, CELLS_MAX, Excess, TEXT_BYTES_MAX, WRITTEN_CELLS_MAX};
use super::header::Header;
use super::links::links;
use super::table::Table;
use super::tokens::{Tag, Token, tokens};
use std::collections::{BTreeMap, BTreeSet};

/// The elements that begin or end a line, in HTML and in the documents of Word and LibreOffice.
const LINES: [&str; 15] = [
    "p",
    "br",
    "div",
    "li",
    "pre",
    "blockquote",
    "h1",
    "h2",
    "h3",
    "h4",
    "title",
    "w:p",
    "w:br",
    "text:p",
    "text:line-break",
];
const ROWS: [&str; 3] = ["tr", "w:tr", "table:table-row"];
const CELLS: [&str; 5] = ["td", "th", "w:tc", "table:table-cell", "table:covered-table-cell"];
const TABLES: [&str; 3] = ["table", "w:tbl", "table:table"];
const ANCHORS: [&str; 4] = ["a", "text:a", "w:hyperlink", "w:fldsimple"];
/// The most columns that one cell may span. LibreOffice pads each row with a cell that repeats thousands of times.
const REPEATS_MAX: usize = 64;
/// ASCII's group, record and unit separators, which ordinary text does not contain.
const BREAKS: [char; 3] = [TABLE_BREAK, ROW_BREAK, CELL_BREAK];
const TABLE_BREAK: char = '\u{1d}';
const ROW_BREAK: char = '\u{1e}';
const CELL_BREAK: char = '\u{1f}';
/// A repeated cell's text is copied only if it is shorter than this.
const COPIED_BYTES_LIMIT: usize = 256;

/// Whether a text has tags that only markup has.
pub(crate) fn is_markup(text: &str) -> bool {
    let is_known = |name: &str| name == "a" || LINES.contains(&name) || ROWS.contains(&name);
    text.contains('<') && tokens(text).any(|token| matches!(token, Token::Tag(tag) if is_known(&tag.name)))
}

/// The visible text of markup, with a line for each paragraph. A hyperlink to a run is replaced by its target.
pub fn shown(markup: &str) -> String {
    Writer::default().write(markup).text
}

/// Gives a table the rows of markup, if that has a table of hand-ins and is not merely laid out as one.
pub(crate) fn read_table(markup: &str, table: &mut Table<'_>) -> bool {
    // A cell takes two tags, or four with its paragraph.
    let tags_max = CELLS_MAX * if markup.contains("<text:p") { 4 } else { 2 };
    if bounds::count(markup.as_bytes(), b"<") > tags_max {
        table.excess = Some(Excess::Cells);
        return true;
    }
    let writer =
        Writer { is_table: true, skips_hidden: table.plain_sheets.is_some(), ..Writer::default() }.write(markup);
    table.excess = writer.excess();
    if table.is_too_large() {
        return true;
    }
    let text = writer.text;
    let cells = |row: &str| bounds::row(row.split(CELL_BREAK).skip(1).map(str::trim));
    let is_wide = |row: &&str| cells(row).iter().filter(|cell| !cell.is_empty()).count() > 1;
    let has_export =
        text.contains("\"netsplit\"") && !text.split(ROW_BREAK).any(|row| Header::of(&cells(row)).is_some());
    if table.plain_sheets.is_none() && (text.split(ROW_BREAK).filter(is_wide).nth(1).is_none() || has_export) {
        return false;
    }
    for sheet in text.split(TABLE_BREAK) {
        table.end_sheet();
        for row in sheet.split(ROW_BREAK) {
            let (outside, inside) = (row.split(CELL_BREAK).next().unwrap_or_default(), cells(row));
            table.prose(outside);
            table.row(inside);
            if table.is_too_large() {
                return true;
            }
        }
    }
    true
}

fn link_in(target: &str) -> Option<String> {
    Some(links(target).into_iter().find(|it| it.is_whole)?.link.to_owned())
}

/// A hyperlink to a run whose closing tag has not been read yet.
struct Anchor {
    /// The offset of its caption in the output.
    from: usize,
    link: String,
}

impl Anchor {
    fn of(target: &str, from: usize) -> Option<Self> {
        Some(Self { from, link: link_in(target)? })
    }

    fn end(self, text: &mut String) {
        // A caption that itself contains a link is kept, since it may contain the student's name too.
        if !links(&text[self.from..]).iter().any(|it| it.is_whole) {
            text.truncate(self.from);
        }
        text.extend([" ?run=", &self.link, " "]);
    }
}

/// A cell that has not ended yet.
struct Cell {
    /// Where it begins in the text.
    from: usize,
    /// For how many columns it stands.
    repeats: usize,
    /// For how many further rows it stands.
    rows_below: usize,
    /// Whether each of its columns has its text, as in LibreOffice. In HTML only the first has.
    is_copied: bool,
    /// The link in its formula, as in `HYPERLINK("…"; "run")`.
    formula: Option<Anchor>,
}

/// Turns markup into text.
#[derive(Default)]
struct Writer {
    text: String,
    /// Whether [`BREAKS`] stand before each table, row and cell.
    is_table: bool,
    anchor: Option<Anchor>,
    /// The links that Word keeps in another file, by their relationships' IDs.
    targets: BTreeMap<String, Option<String>>,
    cell: Option<Cell>,
    /// How many columns of the present row have ended.
    column: usize,
    /// By its column, each cell that spans rows, with how many it has yet to fill.
    spanning: BTreeMap<usize, (String, usize)>,
    /// Whether hidden sheets are left out. LibreOffice hides one by its style.
    skips_hidden: bool,
    last_style: String,
    hidden_styles: BTreeSet<String>,
    is_hidden: bool,
    /// How many cells have begun.
    cells: usize,
    /// How many cells have ended, counting each repetition.
    repeated_cells: usize,
    /// Word may keep an address in a field, whose instruction is not shown.
    instruction: String,
    is_instruction: bool,
    /// A comment on a cell is no part of its value.
    is_comment: bool,
}

impl Writer {
    fn write(mut self, markup: &str) -> Self {
        for token in tokens(markup) {
            match token {
                _ if self.excess().is_some() => break,
                Token::Text(text) => self.words(&text),
                Token::Tag(tag) => self.tag(&tag),
            }
        }
        self.end_anchor();
        self.text = self.text.replace('\u{a0}', " ");
        self
    }

    fn excess(&self) -> Option<Excess> {
        if self.is_table && (self.cells > CELLS_MAX || self.repeated_cells > WRITTEN_CELLS_MAX) {
            return Some(Excess::Cells);
        }
        // Many hyperlinks can refer to one long address, so the file's size does not bound the text.
        (self.text.len() > TEXT_BYTES_MAX).then_some(Excess::Text)
    }

    fn words(&mut self, words: &str) {
        if self.is_instruction {
            self.instruction += words;
        } else if !self.is_comment && !self.is_hidden {
            self.text += words;
        }
    }

    fn end_anchor(&mut self) {
        if let Some(anchor) = self.anchor.take() {
            anchor.end(&mut self.text);
        }
    }

    fn tag(&mut self, tag: &Tag) {
        let [table, row, cell] = if self.is_table { BREAKS } else { ['\n', '\n', '\t'] };
        let (name, is_end, is_empty) = (&*tag.name, tag.is_end, tag.is_empty);
        let structures = [&ANCHORS[..], &CELLS, &ROWS, &TABLES, &LINES, &["w:fldchar"]];
        if self.anchor.is_some() && structures.iter().any(|all| all.contains(&name)) {
            self.end_anchor();
        }
        let here = self.text.len();
        match name {
            "office:annotation" => self.is_comment = self.cell.is_some() && !is_end && !is_empty,
            // Text that was deleted under "Track changes".
            "w:deltext" => self.is_comment = !is_end && !is_empty,
            _ if self.is_comment => {}
            _ if CELLS.contains(&name) => {
                self.end_cell();
                if !is_end {
                    self.begin_cell(tag, cell);
                }
                if is_empty {
                    self.end_cell();
                }
            }
            "style:style" => tag.attribute("style:name").unwrap_or_default().clone_into(&mut self.last_style),
            "style:table-properties" if tag.attribute("table:display") == Some("false") => {
                self.hidden_styles.insert(self.last_style.clone());
            }
            "relationship" => {
                let id = tag.attribute("id").unwrap_or_default();
                self.targets.insert(id.to_owned(), tag.attribute("target").and_then(link_in));
            }
            _ if ANCHORS.contains(&name) => {
                let related = tag.attribute("r:id").and_then(|id| self.targets.get(id)?.clone());
                let link = related.or_else(|| tag.attributes.iter().find_map(|(_, value)| link_in(value)));
                self.anchor = link.map(|link| Anchor { from: here, link });
            }
            "w:instrtext" => self.is_instruction = !is_end && !is_empty,
            "w:fldchar" => self.anchor = Anchor::of(&std::mem::take(&mut self.instruction), here),
            _ if ROWS.contains(&name) => self.end_row(row),
            _ if TABLES.contains(&name) => {
                self.end_row(table);
                self.spanning.clear();
                let style = tag.attribute("table:style-name").filter(|_| self.skips_hidden);
                self.is_hidden = style.is_some_and(|style| self.hidden_styles.contains(style));
            }
            "text:s" | "text:tab" | "w:tab" => self.text.push(' '),
            // A page may be laid out as a table, so its breaks count.
            _ if self.cell.is_some() && name.ends_with(":p") && !self.is_table => self.text.push(' '),
            _ if LINES.contains(&name) => self.text.push('\n'),
            _ => {}
        }
    }

    /// Repeats the cells from above that stand at the present column.
    fn carry_down(&mut self) {
        while let Some((text, rows)) = self.spanning.get_mut(&self.column).filter(|(_, rows)| *rows > 0)
            && self.text.len() <= TEXT_BYTES_MAX
        {
            self.text += text;
            *rows -= 1;
            self.column += 1;
            self.repeated_cells += 1;
        }
    }

    fn end_row(&mut self, mark: char) {
        self.end_cell();
        if self.column > 0 {
            self.carry_down();
        }
        self.column = 0;
        self.text.push(mark);
    }

    fn begin_cell(&mut self, tag: &Tag, mark: char) {
        let count = |name| tag.attribute(name).filter(|_| self.is_table).and_then(|it| it.trim().parse::<usize>().ok());
        let repeats = count("table:number-columns-repeated").or(count("colspan")).unwrap_or(1).clamp(1, REPEATS_MAX);
        // In HTML, 0 spans all remaining rows.
        let rows_below = count("rowspan").unwrap_or(1).wrapping_sub(1);
        self.carry_down();
        let from = self.text.len();
        self.text.push(mark);
        self.cells += 1;
        let formula = tag.attribute("table:formula").and_then(|formula| Anchor::of(formula, self.text.len()));
        self.cell = Some(Cell { from, repeats, rows_below, is_copied: tag.name.starts_with("table:"), formula });
    }

    fn end_cell(&mut self) {
        let Some(Cell { from, repeats, rows_below, is_copied, formula }) = self.cell.take() else { return };
        if let Some(formula) = formula.filter(|it| !self.text[from..].contains(&it.link)) {
            formula.end(&mut self.text);
        }
        let (whole, blank) = (from..self.text.len(), from..from + 1);
        let repeated = if is_copied && whole.len() < COPIED_BYTES_LIMIT { whole.clone() } else { blank };
        (1..repeats).for_each(|_| self.text.extend_from_within(repeated.clone()));
        for nth in (0..repeats).filter(|_| rows_below > 0) {
            let text = &self.text[if nth == 0 { whole.clone() } else { repeated.clone() }];
            self.spanning.insert(self.column + nth, (text.to_owned(), rows_below));
        }
        self.column += repeats;
        self.repeated_cells += repeats;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markup_is_read_as_it_is_shown() {
        let markup = "<P class=\"a\">O&#39;Neil&nbsp;<b>A</b><wbr>b<br/>1 < 2 <https://example.org></p>";
        assert!(is_markup(markup));
        assert_eq!(shown(markup), "\nO'Neil Ab\n1 < 2 <https://example.org>\n");
        assert_eq!(shown("<td title='a > b'>A<!-- <p>B --></td><td\ncolspan = 2>C"), "\tA\tC");
        assert!(!is_markup("Ada <ada@example.org>, <https://example.org>, <b"));
    }
}
