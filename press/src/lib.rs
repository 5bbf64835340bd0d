//! Renders the prose of the lessons at build time. The site's build writes it to files that the page
//! fetches; the build script writes it to the table behind `lessons::prose`.

pub mod code;
pub mod formula;
pub mod glossary;
pub mod looks;
mod luck;
pub mod marks;
pub mod prose;
pub mod rust;

use glossary::Glossary;
use marks::Forms;
use prose::{FILES, Section, Text, lesson_name, sections};
use std::fs;
use std::path::{Path, PathBuf};

/// Reads and renders the prose of every lesson in a folder of lessons. The error names the file.
pub fn texts(lessons: &Path) -> Result<Vec<Text>, String> {
    let mut texts = Vec::new();
    for folder in folders(lessons)? {
        let lesson = lesson_name(&folder)?;
        let glossary = glossary_of(&folder)?;
        let first = texts.len();
        for (index, (_, tag)) in FILES.into_iter().enumerate() {
            let path = folder.join(format!("{tag}.md"));
            let source = read(&path, "every lesson has its prose in en.md and zh-CN.md")?;
            let path = path.display().to_string();
            texts.push(text(&lesson, &glossary, index, (&path, &source))?);
        }
        luck::check_languages(&texts[first..])?;
    }
    Ok(texts)
}

/// Renders one lesson's prose in the language at `index` of [`FILES`]. Errors name `path`.
pub fn text(lesson: &str, glossary: &Glossary, index: usize, (path, source): (&str, &str)) -> Result<Text, String> {
    let (lang, tag) = FILES[index];
    let mut sections = sections(path, source, &Forms::new(glossary, index))?;
    glossary.is_used(tag, &sections)?;
    let on_stage = glossary.on_stage(index).into_iter();
    let on_stage = on_stage.filter(|(_, rows)| !rows.is_empty());
    sections.extend(on_stage.map(Section::plain));
    Ok(Text { lesson: lesson.to_owned(), lang, tag, sections })
}

/// The files that [`texts`] reads.
pub fn sources(lessons: &Path) -> Result<Vec<PathBuf>, String> {
    let per_lesson = |folder: &PathBuf| SOURCES.map(|file| folder.join(file));
    Ok(folders(lessons)?.iter().flat_map(per_lesson).collect())
}

/// What a lesson's prose is made from.
const SOURCES: [&str; 3] = ["glossary.txt", "en.md", "zh-CN.md"];
/// What tests record of a lesson.
const RECORDED: [&str; 3] = ["runs.txt", "digests.txt", "measured.txt"];

/// Where a lesson has a file. What tests write is in `recorded/`, and what must never change in `released/`. A lesson from a
/// template before 0.1.6 has those files at the top of its folder, with all others.
#[doc(hidden)]
pub fn find_file(folder: &Path, name: &str) -> Option<PathBuf> {
    ["recorded", "released", ""].into_iter().map(|part| folder.join(part).join(name)).find(|path| path.exists())
}

/// The path of a file that tests write, even if it does not exist yet.
#[doc(hidden)]
pub fn record_path(folder: &Path, name: &str) -> PathBuf {
    find_file(folder, name).unwrap_or_else(|| folder.join("recorded").join(name))
}

/// The glossary of every lesson in a folder of lessons: the lesson's name, and its terms.
pub fn glossaries(lessons: &Path) -> Result<Vec<(String, Glossary)>, String> {
    let per_lesson = |folder: PathBuf| Ok((lesson_name(&folder)?, glossary_of(&folder)?));
    folders(lessons)?.into_iter().map(per_lesson).collect()
}

fn glossary_of(folder: &Path) -> Result<Glossary, String> {
    let path = folder.join("glossary.txt");
    let source = read(&path, "every lesson has its terms in glossary.txt")?;
    Glossary::parse(&path.display().to_string(), &source)
}

/// The stored runs of every lesson: its name, and a line for each run with its name and link.
pub fn runs(lessons: &Path) -> Result<Vec<(String, String)>, String> {
    let per_lesson = |folder: PathBuf| {
        let path = record_path(&folder, "runs.txt");
        let runs = fs::read_to_string(&path);
        let runs = runs.map_err(|error| {
            let path = path.display();
            format!("{path}: {error}; `NETSPLIT_WRITE=1 cargo test -p lesson-NAME tasks::` writes it")
        })?;
        Ok((lesson_name(&folder)?, runs))
    };
    folders(lessons)?.into_iter().map(per_lesson).collect()
}

/// A table for tests in a browser, which can read no folder, as Rust source: (lesson, file, content) of each lesson's
/// prose and records. It only names the files, so that a change of one compiles the tests and not the library.
pub fn records(lessons: &Path) -> Result<String, String> {
    let mut table = "&[\n".to_owned();
    for folder in folders(lessons)? {
        let lesson = lesson_name(&folder)?;
        for file in SOURCES.into_iter().chain(RECORDED) {
            let path = std::path::absolute(if RECORDED.contains(&file) {
                record_path(&folder, file)
            } else {
                folder.join(file)
            });
            let path = path.map_err(|error| format!("{}: {error}", folder.display()))?;
            table += &format!("    ({lesson:?}, {file:?}, include_str!({path:?})),\n");
        }
    }
    Ok(table + "]\n")
}

/// The links of the runs which the site stores or has stored, as Rust source: a text for each lesson, with a link on
/// each line. Most runs of a release are still stored, so each link is given once.
pub fn stored_runs(lessons: &Path) -> Result<String, String> {
    let mut table = "&[\n".to_owned();
    for folder in folders(lessons)? {
        let mut links: Vec<String> = Vec::new();
        for file in run_lists(&folder)?.iter().filter(|file| file.exists()) {
            let rows = read(file, "it lists a lesson's stored runs")?;
            for link in rows.lines().filter_map(|row| row.rsplit(' ').next()) {
                if !links.iter().any(|listed| listed == link) {
                    links.push(link.to_owned());
                }
            }
        }
        table += &format!("    {:?},\n", links.join("\n"));
    }
    Ok(table + "]\n")
}

/// The text of each lesson's `index.txt` after the lesson's name, as a table in Rust, and the files that it is made of.
pub fn indexes(lessons: &Path) -> Result<(String, Vec<PathBuf>), String> {
    table_of(lessons, "index.txt", "it lists the terms by which a story is found")
}

/// Like [`indexes`], for each lesson's `tile.svg`.
pub fn tile_pictures(lessons: &Path) -> Result<(String, Vec<PathBuf>), String> {
    table_of(lessons, "tile.svg", "it is the picture on the lesson's tile")
}

/// Like [`indexes`], for each lesson's `runs.txt`.
#[doc(hidden)]
pub fn run_tables(lessons: &Path) -> Result<(String, Vec<PathBuf>), String> {
    table_of(lessons, "runs.txt", "it lists a lesson's stored runs")
}

/// Rust source for a table of (lesson, content of the file `name`), and the paths that were read. A lesson without the
/// file has no row. `purpose` is added to the message of a read error.
fn table_of(lessons: &Path, name: &str, purpose: &str) -> Result<(String, Vec<PathBuf>), String> {
    let (mut table, mut files) = ("&[\n".to_owned(), Vec::new());
    for folder in folders(lessons)? {
        if let Some((lesson, file)) = folder.file_name().zip(find_file(&folder, name)) {
            table += &format!("    ({lesson:?}, {:?}),\n", read(&file, purpose)?);
            files.push(file);
        }
    }
    Ok((table + "]\n", files))
}

/// The files that [`stored_runs`] reads.
pub fn stored_run_sources(lessons: &Path) -> Result<Vec<PathBuf>, String> {
    let lists = folders(lessons)?.into_iter().map(|it| run_lists(&it));
    Ok(lists.collect::<Result<Vec<_>, _>>()?.concat())
}

/// A lesson's `runs.txt`, which a new lesson may lack yet, and the `released*.txt` of each release that had the lesson.
fn run_lists(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let at = |error: std::io::Error| format!("{}: {error}", folder.display());
    let mut lists = vec![record_path(folder, "runs.txt")];
    let released = folder.join("released");
    let folder = if released.is_dir() { &released } else { folder };
    for entry in fs::read_dir(folder).map_err(at)? {
        let name = entry.map_err(at)?.file_name();
        let name = name.to_string_lossy();
        if name.starts_with("released") && name.ends_with(".txt") {
            lists.push(folder.join(&*name));
        }
    }
    lists[1..].sort();
    Ok(lists)
}

/// A folder of this name is not taken for a lesson.
pub const KIT: &str = "kit";

/// The folders of lessons, in order, so that the output is the same on every machine.
fn folders(parent: &Path) -> Result<Vec<PathBuf>, String> {
    let at = |error: std::io::Error| format!("{}: {error}", parent.display());
    let mut found = Vec::new();
    for entry in fs::read_dir(parent).map_err(at)? {
        let path = entry.map_err(at)?.path();
        if path.is_dir() && !path.ends_with(KIT) {
            found.push(path);
        }
    }
    found.sort();
    Ok(found)
}

fn read(path: &Path, purpose: &str) -> Result<String, String> {
    fs::read_to_string(path).map_err(|error| format!("{}: {error}; {purpose}", path.display()))
}
