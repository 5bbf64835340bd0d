//! A course as a SCORM 1.2 package: a ZIP file with a manifest at its root.

use engine::i18n::{Lang, say};
use html_escape::encode_double_quoted_attribute as escaped;
use std::collections::BTreeSet;
use std::io::{Cursor, Write};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

/// The page that the LMS opens.
pub const LAUNCH: &str = "launch.html";

/// The characters that an LMS keeps for a student between visits.
const SAVED_MAX: usize = 4_096;
/// The longest note that `static/scorm/ledger.js` appends to the saved tasks, with its space.
const NOTE_MAX: usize = " @1234567:9999:9999:".len();

/// Why no package can be made of these tasks, each written `lesson/task`: once all are solved, their names alone would
/// not fit into what the LMS keeps. `static/scorm/progress.js` writes each lesson's name once.
pub fn refusal(tasks: &[String], lang: Lang) -> Option<String> {
    let names = tasks.iter().filter_map(|task| task.split_once('/'));
    let lessons: BTreeSet<&str> = names.clone().map(|(lesson, _)| lesson).collect();
    let names = lessons.into_iter().chain(names.map(|(_, task)| task));
    let needed = names.map(|name| name.len() + 1).sum::<usize>() + NOTE_MAX - 1;
    let count = tasks.len();
    (needed > SAVED_MAX).then(|| {
        say!(
            lang,
            "This course has too many tasks for one package. The names of its {count} tasks take {needed} characters, and an LMS keeps only {SAVED_MAX} for each student. Split the course into two packages.",
            "这门课程的任务太多，放不进一个课件包：{count} 个任务的名称共占 {needed} 个字符，而学习平台只为每个学生保存 {SAVED_MAX} 个字符。请把课程拆成两个课件包。"
        )
    })
}

/// A package that is being written.
pub struct Package {
    zip: ZipWriter<Cursor<Vec<u8>>>,
    files: Vec<String>,
}

impl Default for Package {
    fn default() -> Self {
        Self { zip: ZipWriter::new(Cursor::default()), files: Vec::new() }
    }
}

impl Package {
    /// Adds a file. `None` if it has one of that name.
    pub fn add(&mut self, name: &str, bytes: &[u8]) -> Option<()> {
        self.zip.start_file(name, SimpleFileOptions::default()).ok()?;
        self.files.push(name.to_owned());
        self.zip.write_all(bytes).ok()
    }

    /// The package, under this title.
    pub fn finish(mut self, title: &str) -> Option<Vec<u8>> {
        let manifest = manifest(title, &self.files);
        self.add("imsmanifest.xml", manifest.as_bytes())?;
        Some(self.zip.finish().ok()?.into_inner())
    }
}

/// Without `sco` Moodle takes the package for a plain file, which reports nothing.
fn manifest(title: &str, files: &[String]) -> String {
    let title = title.replace(char::is_control, " ");
    let title = escaped(&title);
    let file = |name: &String| format!("      <file href=\"{}\"/>\n", escaped(name));
    let files: String = files.iter().map(file).collect();
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="netsplit" version="1" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>{title}</title>
      <item identifier="tasks" identifierref="site"><title>{title}</title></item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="site" type="webcontent" adlcp:scormtype="sco" href="{LAUNCH}">
{files}    </resource>
  </resources>
</manifest>
"#
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_package_is_refused_from_the_first_character_that_would_not_be_kept() {
        // Saved as `raft/a,b retry/NAME`, and the note.
        let course =
            |letters: usize| ["raft/a", &format!("retry/{}", "x".repeat(letters)), "raft/b"].map(str::to_owned);
        let room = SAVED_MAX - NOTE_MAX - "raft/a,b retry/".len();
        assert_eq!(refusal(&course(room), Lang::En), None);
        let why = refusal(&course(room + 1), Lang::En).unwrap();
        assert!(why.contains("3 tasks take 4097 characters"), "{why}");
    }
}
