//! ZIP files: archives, and the workbooks and documents that are made as one.

use crate::text::guessed_encoding;
use engine::i18n::{Lang, say};
use std::io::{Cursor, Read};
use zip::ZipArchive;

/// The most files in an archive, with those of the archives in it.
pub const FILES_MAX: usize = 50_000;
/// The largest total size of an archive's unpacked files.
pub const UNPACKED_BYTES_MAX: u64 = 256 << 20;
/// The largest ZIP file. It may hold videos, which are not unpacked.
pub const ARCHIVE_BYTES_MAX: u64 = 1 << 30;
/// The largest other file, in an archive or by itself.
pub const FILE_BYTES_MAX: u64 = 64 << 20;
/// How deep archives, workbooks and mails may lie in one another.
pub const DEPTH_MAX: usize = 4;
/// The endings of files that hold no work, and are not unpacked.
const MEDIA: [&str; 9] = ["mp4", "mov", "mkv", "avi", "webm", "wmv", "mp3", "wav", "m4a"];

/// How many more files and bytes one download may unpack. This guards against ZIP bombs.
pub struct UnpackBudget {
    files: usize,
    bytes: u64,
}

impl UnpackBudget {
    pub const FULL: Self = Self { files: FILES_MAX, bytes: UNPACKED_BYTES_MAX };
}

/// Why a ZIP file, or a file in one, is not read.
pub enum Refusal {
    Damaged,
    /// It is past a limit, which the words name.
    Limit(String),
}

/// An archive within the limits.
pub struct Archive<'a> {
    pub zip: ZipArchive<Cursor<&'a [u8]>>,
}

impl<'a> Archive<'a> {
    /// Opens an archive, and deducts the file count and the sizes in its directory from `budget`.
    pub fn open(bytes: &'a [u8], budget: &mut UnpackBudget, lang: Lang) -> Result<Self, Refusal> {
        let mut zip = ZipArchive::new(Cursor::new(bytes)).map_err(|_| Refusal::Damaged)?;
        let files = budget.files.checked_sub(zip.len()).ok_or_else(|| {
            Refusal::Limit(say!(
                lang,
                "it holds more than {FILES_MAX} files; split it",
                "它包含的文件超过 {FILES_MAX} 个；请拆成几份"
            ))
        })?;
        let mut size = 0;
        for index in 0..zip.len() {
            let file = zip.by_index_raw(index).map_err(|_| Refusal::Damaged)?;
            let name = file.name().map_err(|_| Refusal::Damaged)?;
            size += if file.size() > FILE_BYTES_MAX || is_media(&name) { 0 } else { file.size() };
        }
        let most = UNPACKED_BYTES_MAX >> 20;
        let bytes = budget.bytes.checked_sub(size).ok_or_else(|| {
            Refusal::Limit(say!(
                lang,
                "it unpacks to more than {most} MiB; unpack it, and take out what is no homework",
                "它解压后超过 {most} MiB；请先解压，并去掉不是作业的文件"
            ))
        })?;
        *budget = UnpackBudget { files, bytes };
        Ok(Self { zip })
    }

    /// The indexes and names of its files, sorted by name; and the names' encoding, if that had to be guessed.
    pub fn files(&mut self, lang: Lang) -> (Vec<(usize, String)>, Option<&'static str>) {
        /// Bit 11 of a file's general purpose flags.
        const UTF_8_FLAG: u16 = 1 << 11;
        // Each name as the library reads it, and its bytes where the archive does not say that they are UTF-8.
        let mut names = Vec::new();
        for index in 0..self.zip.len() {
            if let Ok(file) = self.zip.by_index_raw(index)
                && file.is_file()
                && let Ok(name) = file.name()
            {
                // The library takes any valid UTF-8 for UTF-8, but some names in GBK are valid UTF-8 too.
                let is_known = name.is_ascii() || file.flags().as_u16() & UTF_8_FLAG != 0;
                names.push((index, name.into_owned(), (!is_known).then(|| file.name_raw().to_vec())));
            }
        }
        // Windows writes all names in its own code page, and one name is too short to tell which.
        let all: Vec<u8> = names.iter().flat_map(|it| &it.2).flat_map(|raw| raw.iter().chain(b"\n")).copied().collect();
        let encoding = match std::str::from_utf8(&all) {
            Ok(_) => Some(encoding_rs::UTF_8),
            Err(_) if is_like_dos(&all) => None,
            Err(_) => Some(guessed_encoding(&all, lang == Lang::Zh || is_like_gb2312(&all))),
        };
        let decoded = |(index, name, raw): (usize, String, Option<Vec<u8>>)| match raw.zip(encoding) {
            Some((raw, encoding)) => (index, encoding.decode_without_bom_handling(&raw).0.replace('\\', "/")),
            None => (index, name.replace('\\', "/")),
        };
        let mut files: Vec<(usize, String)> = names.into_iter().map(decoded).collect();
        files.sort_by(|one, other| one.1.cmp(&other.1));
        (files, Some(encoding.map_or("CP437", encoding_rs::Encoding::name)).filter(|name| *name != "UTF-8"))
    }

    /// Unpacks the file at `index`. A file whose size differs from the directory's counts as damaged.
    pub fn read(&mut self, index: usize, lang: Lang) -> Result<Vec<u8>, Refusal> {
        let file = self.zip.by_index(index).map_err(|_| Refusal::Damaged)?;
        let (size, mut bytes, most) = (file.size(), Vec::new(), FILE_BYTES_MAX >> 20);
        if size > FILE_BYTES_MAX {
            return Err(Refusal::Limit(say!(lang, "it unpacks to more than {most} MiB", "它解压后超过 {most} MiB")));
        }
        if file.name().is_ok_and(|name| is_media(&name)) {
            return Ok(bytes);
        }
        match file.take(size + 1).read_to_end(&mut bytes).map(u64::try_from) {
            Ok(Ok(count)) if count == size => Ok(bytes),
            _ => Err(Refusal::Damaged),
        }
    }

    /// The files with such names, as far as they can be read. macOS's `._` files only say where a file came from.
    pub fn parts(&mut self, is_wanted: impl Fn(&str) -> bool) -> impl Iterator<Item = (String, Vec<u8>)> {
        (0..self.zip.len()).filter_map(move |index| {
            let name = self.zip.name_for_index(index)?.ok().filter(|name| is_wanted(name) && !name.contains("._"))?;
            Some((name.into_owned(), self.read(index, Lang::En).ok()?))
        })
    }

    fn text(&mut self, name: &str, lang: Lang) -> Result<String, Refusal> {
        let bytes = self.read(self.zip.index_for_name(name).ok_or(Refusal::Damaged)?, lang)?;
        Ok(String::from_utf8_lossy_owned(bytes))
    }

    /// The names of a Word document's parts of one kind. Word Online writes `document2.xml`.
    fn word_parts(&self, kind: &str) -> Vec<String> {
        let names = self.zip.file_names().flatten().filter_map(|name| name.strip_prefix("word/").map(str::to_owned));
        names.filter(|name| name.starts_with(kind) && name.ends_with(".xml")).collect()
    }

    /// Whether this is a document of Word, or a document or a spreadsheet of LibreOffice.
    pub(crate) fn is_document(&self) -> bool {
        !self.word_parts("document").is_empty() || self.zip.index_for_name("content.xml").is_some()
    }

    /// Its markup, with the notes after the text. Each part of a Word document follows the addresses of its links.
    pub fn document(&mut self, lang: Lang) -> Result<String, Refusal> {
        let parts = ["document", "footnotes", "endnotes"].map(|kind| self.word_parts(kind));
        if parts[0].is_empty() {
            return self.text("content.xml", lang);
        }
        let markup = |name: &String| {
            let relations = self.text(&format!("word/_rels/{name}.rels"), lang);
            Ok(relations.unwrap_or_default() + &self.text(&format!("word/{name}"), lang)?)
        };
        parts.iter().flatten().map(markup).collect()
    }

    /// Whether its directory counts more files than there are names. The library keeps one file for each name.
    pub(crate) fn has_duplicate_names(&self, bytes: &[u8]) -> bool {
        // The "end of central directory" record has the file count at offset 10, or 0xffff in ZIP64.
        const END_RECORD_BYTES: usize = 22;
        let end = bytes.len().saturating_sub(END_RECORD_BYTES + self.zip.comment().len());
        matches!(bytes[end..], [b'P', b'K', 5, 6, _, _, _, _, _, _, low, high, ..]
if (self.zip.len() + 1..0xffff).contains(&usize::from(u16::from_le_bytes([low, high]))))
    }

    pub(crate) fn is_workbook(&self) -> bool {
        self.zip.index_for_name("xl/workbook.xml").is_some()
    }
}

fn is_media(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, ending)| MEDIA.iter().any(|it| it.eq_ignore_ascii_case(ending)))
}

/// Whether the bytes look like DOS code page 437 or 850: all non-ASCII bytes are in the range of its accented letters
/// (up to 0xa5, and 0xe1 for ß), never three in a row, and seldom two.
fn is_like_dos(bytes: &[u8]) -> bool {
    bytes.iter().all(|byte| *byte <= 0xa5 || *byte == 0xe1)
        && bytes.windows(3).all(|three| three.iter().any(u8::is_ascii))
        && bytes.windows(2).filter(|two| !two[0].is_ascii() && !two[1].is_ascii()).count() * 4
            <= bytes.iter().filter(|it| !it.is_ascii()).count()
}

/// Whether all that is not ASCII are pairs of bytes in the range of the common Chinese characters.
fn is_like_gb2312(bytes: &[u8]) -> bool {
    let is_character = |pair: &[u8]| matches!(pair, [0xa1..=0xa3 | 0xb0..=0xf7, 0xa1..=0xfe]);
    bytes.split(u8::is_ascii).all(|run| run.chunks(2).all(is_character))
}
