//! A CSV file in which single cells can be replaced, while every other byte stays.

use crate::intake::bounds::{Excess, Size};
use crate::intake::rows::{ENDS, Record, records, separator};
use crate::text::decode;
use encoding_rs::{Encoding, UTF_16BE, UTF_16LE};
use engine::i18n::{Lang, say};
use std::collections::BTreeMap;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sheet {
    /// The rows that are not empty.
    pub records: Vec<Vec<String>>,
    /// The byte offset of each record in `text`.
    starts: Vec<usize>,
    text: String,
    bytes: Vec<u8>,
    pub separator: char,
    encoding: &'static Encoding,
    has_byte_order_mark: bool,
    /// The name of the encoding, if that had to be guessed.
    pub guessed: Option<&'static str>,
}

pub fn open_quote_words(line: usize, lang: Lang) -> String {
    say!(
        lang,
        "a cell in line {line} begins with a quote, and takes in what follows; close its quote, or remove it",
        "第 {line} 行有一个单元格以引号开头，把后面的内容都包了进去；请补上右引号，或删去这个引号"
    )
}

impl Sheet {
    pub fn read(bytes: &[u8], lang: Lang) -> Result<Self, String> {
        let Some(decoded) = decode(bytes).unless_binary() else {
            return Err(say!(lang, "it is no CSV file; save it as CSV", "它不是 CSV 文件；请另存为 CSV"));
        };
        let mut sheet = Self {
            records: Vec::new(),
            starts: Vec::new(),
            separator: separator(&decoded.text),
            bytes: bytes.to_vec(),
            encoding: decoded.encoding.unwrap_or(encoding_rs::UTF_8),
            has_byte_order_mark: Encoding::for_bom(bytes).is_some(),
            guessed: decoded.guess(),
            text: decoded.text.into_owned(),
        };
        sheet.parse().map_err(|excess| excess.words(lang))?;
        match sheet.starts.iter().find_map(|start| sheet.open_quote(*start)) {
            Some(offset) => Err(open_quote_words(sheet.line_at(offset), lang)),
            None => Ok(sheet),
        }
    }

    /// The offset of a quote in this record that the end of the file closes, or a quote that opens a later cell.
    fn open_quote(&self, mut start: usize) -> Option<usize> {
        loop {
            let end = self.cell_end(start);
            let cell = self.text[start..end].trim_end();
            let runs_on = !cell.ends_with('"') && (cell.contains(ENDS) || cell.contains(self.separator));
            if cell.starts_with('"') && (runs_on || cell.matches('"').count() % 2 == 1) {
                return Some(start);
            }
            start = self.text[end..].starts_with(self.separator).then_some(end + 1)?;
        }
    }

    /// The number of the line in which a record begins, from one.
    pub fn line_of(&self, record: usize) -> usize {
        self.line_at(self.starts[record])
    }

    /// The lines in which a record is written, up to the next record.
    pub fn lines_of(&self, record: usize) -> impl Iterator<Item = &str> {
        let end = self.starts.get(record + 1).copied().unwrap_or(self.text.len());
        self.text[self.starts[record]..end].split(ENDS)
    }

    fn line_at(&self, offset: usize) -> usize {
        self.text[..offset].replace("\r\n", "\n").split(ENDS).count()
    }

    fn parse(&mut self) -> Result<(), Excess> {
        let mut size = Size::default();
        for Record { mut cells, range } in records(&self.text, self.separator) {
            size.add(&mut cells)?;
            if !cells.is_empty() {
                self.starts.push(range.start);
                self.records.push(cells);
            }
        }
        Ok(())
    }

    /// Whether encoding the unchanged text gives `bytes` back.
    pub(crate) fn is_written_as(&self, bytes: &[u8]) -> bool {
        self.encoded(&self.text) == bytes
    }

    /// The text with cells of `column` replaced. `numbers` maps a record's index to its new cell. A record that is too
    /// short is padded with separators.
    pub(crate) fn with_column(&self, column: usize, numbers: &BTreeMap<usize, String>) -> String {
        let (mut text, mut copied) = (String::new(), 0);
        for (record, number) in numbers {
            let (mut start, mut missing) = (self.starts[*record], 0);
            for _ in 0..column {
                start = self.cell_end(start);
                match self.text[start..].starts_with(self.separator) {
                    true => start += 1,
                    false => missing += 1,
                }
            }
            let is_quoted = self.text[start..].starts_with('"') || number.contains(self.separator);
            let quote = if is_quoted { "\"" } else { "" };
            text += &self.text[copied..start];
            text.extend(std::iter::repeat_n(self.separator, missing));
            text.extend([quote, number, quote]);
            copied = self.cell_end(start);
        }
        text + &self.text[copied..]
    }

    /// The offset just after the cell that begins at `start`.
    fn cell_end(&self, start: usize) -> usize {
        let mut rest = &self.text[start..];
        // A doubled quote closes the cell and opens it again.
        while let Some(inside) = rest.strip_prefix('"') {
            rest = inside.split_once('"').map_or("", |(_, after)| after);
        }
        let rest = rest.trim_start_matches(|it| it != self.separator && !ENDS.contains(&it));
        self.text.len() - rest.len()
    }

    /// A text in the file's own encoding.
    pub fn encoded(&self, text: &str) -> Vec<u8> {
        let text = [if self.has_byte_order_mark { "\u{feff}" } else { "" }, text].concat();
        match self.encoding {
            it if it == UTF_16LE => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            it if it == UTF_16BE => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            _ => {
                // Decoding cannot always be undone, so each cell gets its own bytes back. A grade is in ASCII.
                let is_end = |byte: &u8| [self.separator as u8, b'\r', b'\n'].contains(byte);
                let original = self.bytes.split(is_end).filter(|it| !it.is_ascii());
                let original: BTreeMap<Vec<u8>, &[u8]> = original
                    .map(|it| (self.encoding.decode_without_bom_handling(it).0.as_bytes().to_vec(), it))
                    .collect();
                let mut bytes = Vec::new();
                for piece in text.as_bytes().split_inclusive(is_end) {
                    let (cell, end) = piece.split_at(piece.len() - usize::from(piece.last().is_some_and(is_end)));
                    bytes.extend([original.get(cell).copied().unwrap_or(cell), end].concat());
                }
                bytes
            }
        }
    }
}
