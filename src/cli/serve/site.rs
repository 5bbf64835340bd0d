//! A built site in memory. Requests look names up here and never reach the file system, so no path leaves the site.

use super::super::words::{io_words, say};
use super::headers::{self, Rules};
use flate2::{Compression, write::GzEncoder};
use hyper::body::Bytes;
use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Cursor, Read, Write};
use std::path::Path;
use std::sync::OnceLock;
use xxhash_rust::xxh64::xxh64;
use zip::ZipArchive;

/// The page of a folder.
pub(super) const INDEX: &str = "index.html";
const SIZE_MAX_MIB: u64 = 256;
const FILES_MAX: usize = 20_000;

pub(super) struct Site {
    /// By their paths below the base, such as `raft/index.html`.
    files: BTreeMap<String, File>,
    base: String,
    pub rules: Rules,
}

pub(super) struct File {
    pub bytes: Bytes,
    /// Weak, since it stands for the compressed form too.
    pub etag: String,
    gzip: OnceLock<Option<Bytes>>,
}

impl File {
    fn new(bytes: Vec<u8>) -> Self {
        Self { etag: format!("W/\"{:016x}\"", xxh64(&bytes, 0)), bytes: bytes.into(), gzip: OnceLock::new() }
    }

    /// The file in gzip, if that is shorter. It is compressed when first asked for.
    pub fn gzip(&self) -> Option<Bytes> {
        let compress = || {
            let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
            encoder.write_all(&self.bytes).ok()?;
            let gzip = encoder.finish().ok()?;
            (gzip.len() < self.bytes.len()).then(|| gzip.into())
        };
        self.gzip.get_or_init(compress).clone()
    }
}

impl Site {
    /// Reads a folder, without symbolic links and without names that start with a dot.
    pub fn from_folder(folder: &Path) -> Result<Self, String> {
        let name = folder.display().to_string();
        let unreadable = |error| unreadable(&name, &error);
        // Only the top is looked at before a folder is refused, however much lies below.
        let entries = fs::read_dir(folder).map_err(unreadable)?.flatten();
        let files = entries.filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_file()));
        let names = files.filter_map(|entry| entry.file_name().into_string().ok());
        if !is_site(&names.collect::<Vec<_>>()) {
            return Err(say!(
                "{name} is no built Netsplit site; name the dist/ of `cargo xtask build`, or the site's unpacked ZIP",
                "{name} 不是构建好的 Netsplit 网站；请指定 `cargo xtask build` 生成的 dist/，或网站 ZIP 解压后的文件夹"
            ));
        }
        let mut files = Files::default();
        files.add_folder(folder, "").map_err(unreadable)?;
        files.into_site(&name)
    }

    /// Reads the ZIP that `cargo xtask package` writes.
    pub fn from_zip(zip: &[u8]) -> Result<Self, String> {
        let name = say!("the site in this program", "本程序内置的网站");
        let mut files = Files::default();
        let read = files.add_zip(zip);
        read.map_err(|error| unreadable(&name, &error))?;
        files.into_site(&name)
    }

    /// The path at which the site expects to be served; it begins and ends with a slash.
    pub fn base(&self) -> &str {
        &self.base
    }

    pub fn file(&self, path: &str) -> Option<&File> {
        self.files.get(path)
    }

    /// Tells each page the origin at which other machines reach it, for the links that it makes: see `src/ui/browser/classroom_url.rs`.
    pub fn name_room(&mut self, origin: &str) {
        let named = format!("<html data-room=\"{origin}\" ");
        for (path, file) in &mut self.files {
            if path.ends_with(INDEX)
                && let Ok(page) = str::from_utf8(&file.bytes)
            {
                *file = File::new(page.replacen("<html ", &named, 1).into());
            }
        }
    }
}

/// Whether these are the files at the top of a built site: the page and its WebAssembly.
fn is_site(names: &[String]) -> bool {
    let is_wasm = |name: &String| name.starts_with("netsplit-web") && name.ends_with(".wasm");
    names.iter().any(|name| name == INDEX) && names.iter().any(is_wasm)
}

/// A build with `--public-url /sub/path/` works only at that path, which the link to its script shows.
fn base(index: &str) -> Option<&str> {
    let (_, rest) = index.split_once("<link rel=\"modulepreload\" href=\"")?;
    let (script, _) = rest.split_once('"')?;
    let folder = &script[..=script.rfind('/')?];
    folder.starts_with('/').then_some(folder)
}

fn unreadable(name: &str, error: &io::Error) -> String {
    if error.kind() == io::ErrorKind::FileTooLarge {
        return say!(
            "{name} holds more than {SIZE_MAX_MIB} MiB or {FILES_MAX} files; remove what is no part of the site",
            "{name} 超过 {SIZE_MAX_MIB} MiB 或 {FILES_MAX} 个文件；请移除不属于网站的内容"
        );
    }
    let error = io_words(error);
    say!(
        "{name} cannot be read: {error}; give `--site` the folder of a built site",
        "无法读取 {name}：{error}；请用 `--site` 指定构建好的网站所在的文件夹"
    )
}

/// The files that were read so far.
#[derive(Default)]
struct Files {
    files: BTreeMap<String, File>,
    size_bytes: u64,
}

impl Files {
    fn add(&mut self, path: String, content: impl Read) -> io::Result<()> {
        let room_bytes = (SIZE_MAX_MIB << 20) - self.size_bytes;
        let mut bytes = Vec::new();
        let size_bytes = content.take(room_bytes + 1).read_to_end(&mut bytes)? as u64;
        if size_bytes > room_bytes || self.files.len() == FILES_MAX {
            return Err(io::ErrorKind::FileTooLarge.into());
        }
        self.size_bytes += size_bytes;
        self.files.insert(path, File::new(bytes));
        Ok(())
    }

    fn add_folder(&mut self, folder: &Path, prefix: &str) -> io::Result<()> {
        for entry in fs::read_dir(folder)? {
            let entry = entry?;
            let (name, kind) = (entry.file_name(), entry.file_type()?);
            let Some(name) = name.to_str().filter(|name| !name.starts_with('.')) else {
                continue;
            };
            if kind.is_dir() {
                self.add_folder(&entry.path(), &format!("{prefix}{name}/"))?;
            } else if kind.is_file() {
                self.add(format!("{prefix}{name}"), fs::File::open(entry.path())?)?;
            }
        }
        Ok(())
    }

    fn add_zip(&mut self, zip: &[u8]) -> io::Result<()> {
        let mut archive = ZipArchive::new(Cursor::new(zip))?;
        for index in 0..archive.len() {
            let entry = archive.by_index(index)?;
            if entry.is_file() {
                self.add(entry.name()?.into_owned(), entry)?;
            }
        }
        Ok(())
    }

    fn into_site(mut self, name: &str) -> Result<Site, String> {
        let text = |file: &File| String::from_utf8_lossy(&file.bytes).into_owned();
        let rules = self.files.remove(headers::FILE);
        let rules = Rules::parse(&rules.as_ref().map(text).unwrap_or_default());
        let rules = rules.map_err(|line| {
            say!(
                "{name}: line {line} of _headers is invalid; write a path, and `Name: value` below it",
                "{name}：_headers 的第 {line} 行无效；请先写路径，再在下面写 `Name: value`"
            )
        })?;
        let index = self.files.get(INDEX).map(text).unwrap_or_default();
        Ok(Site { base: base(&index).unwrap_or("/").to_owned(), files: self.files, rules })
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use zip::{ZipWriter, write::SimpleFileOptions};

    /// A site of these paths and texts, by way of a ZIP.
    pub fn site(files: &[(&str, &str)]) -> Site {
        let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
        for (path, text) in files {
            zip.start_file(*path, SimpleFileOptions::default()).unwrap();
            zip.write_all(text.as_bytes()).unwrap();
        }
        Site::from_zip(zip.finish().unwrap().get_ref()).unwrap()
    }

    #[test]
    fn a_zip_is_read_and_a_broken_one_is_refused() {
        assert_eq!(site(&[("a/b.js", "1")]).file("a/b.js").unwrap().bytes, "1");
        assert!(Site::from_zip(b"PK").is_err());
    }

    #[test]
    fn pages_name_the_room_and_change_their_tags_with_it() {
        let page = "<html lang=\"en\">";
        let mut site = site(&[("raft/index.html", page), ("a.js", page)]);
        site.name_room("http://192.0.2.7:81");
        let [named, other] = ["raft/index.html", "a.js"].map(|path| site.file(path).unwrap());
        let expect = "<html data-room=\"http://192.0.2.7:81\" lang=\"en\">";
        assert_eq!(named.bytes, expect);
        assert_eq!(other.bytes, page);
        assert_ne!(named.etag, other.etag);
    }

    #[test]
    fn a_site_may_reach_its_limits_but_not_pass_them() {
        let mut files = Files { size_bytes: (SIZE_MAX_MIB << 20) - 2, ..Files::default() };
        assert!(files.add("a".into(), &b"12"[..]).is_ok());
        let error = files.add("b".into(), &b"3"[..]).unwrap_err();
        assert!(unreadable("dist", &error).contains("more than 256 MiB"));
        let mut files = Files::default();
        let added = (0..=FILES_MAX).filter(|n| files.add(n.to_string(), io::empty()).is_ok());
        assert_eq!(added.count(), FILES_MAX);
    }

    #[test]
    fn the_base_is_where_the_page_looks_for_its_script() {
        for (href, expect) in [("./a.js", "/"), ("/a.js", "/"), ("/b/c/a.js", "/b/c/")] {
            let page = format!("<link rel=\"modulepreload\" href=\"{href}\">");
            assert_eq!(site(&[(INDEX, &page)]).base(), expect);
        }
    }
}
