//! Finds every whole link in a file without understanding its format, so that a reader cannot lose one in silence.

use super::archive::{Archive, UnpackBudget};
use super::links::{body, unwrapped, whole_besides};
use crate::text::decode;
use data_encoding::BASE64_MIME;
use engine::i18n::Lang;
use html_escape::decode_html_entities;
use std::collections::BTreeSet;

/// A shorter line of letters and digits begins no block of Base64.
const BASE64_LINE_MIN: usize = 40;

/// The links of a file that are not accounted for.
pub struct Audit<'a> {
    known: BTreeSet<&'a str>,
    budget: UnpackBudget,
    pub unread: BTreeSet<String>,
}

impl<'a> Audit<'a> {
    pub fn new(accounted: impl Iterator<Item = &'a str>) -> Self {
        Self { known: accounted.map(body).collect(), budget: UnpackBudget::FULL, unread: BTreeSet::new() }
    }

    /// Searches a part of the file as it is, without its tags, and with its Base64 decoded.
    pub fn search(&mut self, bytes: &[u8]) {
        let text = decode(bytes).text;
        self.search_markup(&text);
        self.search_packed(bytes);
        let is_base64 =
            |line: &&str| !line.is_empty() && line.bytes().all(|it| it.is_ascii_alphanumeric() || b"+/=".contains(&it));
        let end = if text.contains('\n') { '\n' } else { '\r' };
        let mut lines = text.split(end).map(str::trim_end);
        while let Some(first) = lines.find(|line| line.len() >= BASE64_LINE_MIN && is_base64(line)) {
            let block: String = [first].into_iter().chain(lines.by_ref().take_while(is_base64)).collect();
            // A block that was cut off is read as far as it goes.
            if let Ok(bytes) = BASE64_MIME.decode(&block.as_bytes()[..block.len() / 4 * 4]) {
                self.search_markup(&String::from_utf8_lossy(&bytes));
                self.search_packed(&bytes);
            }
        }
    }

    /// Searches a document or a workbook that is embedded or attached.
    fn search_packed(&mut self, bytes: &[u8]) {
        if bytes.starts_with(b"PK")
            && let Ok(mut archive) = Archive::open(bytes, &mut self.budget, Lang::En)
        {
            for (_, part) in archive.parts(|_| true) {
                self.search_markup(&String::from_utf8_lossy(&part));
            }
        }
    }

    fn search_markup(&mut self, text: &str) {
        self.search_text(text);
        if text.contains("</") {
            // A word processor may break a link into several elements.
            let shown = text.split('<').filter_map(|it| Some(it.split_once('>')?.1));
            self.search_text(&decode_html_entities(&shown.collect::<String>()));
        }
    }

    fn search_text(&mut self, text: &str) {
        let text = unwrapped(text);
        self.unread.extend(whole_besides(&text, &self.known).map(str::to_owned));
    }
}
