//! Takes hand-ins as they come: archives, workbooks, documents, mails, markup, tables, exported files and
//! programs, in any encoding. What is no hand-in is named in a note, and never becomes a student.

mod archive;
mod lines;
mod links;
mod mail;
mod owners;
mod programs;
mod students;
mod table;
mod text;
mod who;

pub use archive::{DEPTH_MAX, FILE_BYTES_MAX, FILES_MAX, UNPACKED_BYTES_MAX};
pub(crate) use text::decoded;

use crate::rows::ROWS_MAX;
use crate::{Row, code, inbox};
use archive::{Archive, Refusal, Room};
use engine::i18n::{Lang, say};
use lines::{Tasks, claims};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use table::Table;
use who::Who;

/// A task that there is.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TaskName {
    /// Its lesson.
    pub lesson: String,
    /// Its ID.
    pub id: String,
    /// Its title in each language.
    pub titles: Vec<String>,
}

impl TaskName {
    /// The task of a lesson, with its titles.
    pub fn new(lesson: &str, id: &str, titles: Vec<String>) -> Self {
        let (lesson, id) = (lesson.to_owned(), id.to_owned());
        Self { lesson, id, titles }
    }
}

/// Somebody who handed something in.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Student {
    /// As the platform has it, or else as it was typed.
    pub name: String,
    /// What the platform knows the student by, in lower case.
    pub ids: Vec<String>,
    /// The IDs on the student's hand-ins, each with whether the name beside it is the student's own.
    pub(crate) signed: BTreeMap<String, bool>,
    /// Whether the name of a file gave the ID.
    pub(crate) is_of_path: bool,
}

/// A link or a program that was handed in.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct HandIn {
    /// A place in [`Pile::students`].
    pub student: usize,
    /// A place in [`Pile::files`].
    pub file: usize,
    /// Name, task and link.
    pub row: Row,
    /// False for a link by itself, which is handed in for every task that its run solves.
    pub names_task: bool,
    /// The source in a file of Python, or why there is none in it.
    pub(crate) program: Option<Result<String, String>>,
}

/// What the teacher should know of a file.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Note {
    /// The name of the file, and what there is to say.
    pub words: String,
    /// Whether somebody's work may be missing because of it.
    pub is_loss: bool,
}

/// All that was handed in.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Pile {
    /// In the order of their first hand-ins.
    pub students: Vec<Student>,
    /// The files that have hand-ins. One in an archive is named as if that were a folder.
    pub files: Vec<String>,
    /// In the order of the files.
    pub hand_ins: Vec<HandIn>,
    /// What was skipped, refused or guessed.
    pub notes: Vec<Note>,
}

/// A hand-in as it is written.
struct Claim {
    who: Option<Who>,
    name: String,
    task: Option<String>,
    link: String,
    is_damaged: bool,
    program: Option<Result<String, String>>,
}

impl Claim {
    fn new(name: String, task: Option<String>, link: &str) -> Self {
        let link = link.to_owned();
        Self {
            who: None,
            name,
            task,
            link,
            is_damaged: false,
            program: None,
        }
    }
}

/// Where a file lies: its name, how deep it is packed, and whose it is by what is around it.
#[derive(Copy, Clone)]
struct Place<'a> {
    path: &'a str,
    depth: usize,
    who: Option<&'a Who>,
}

/// Reads files one by one.
pub struct Intake<'a> {
    tasks: Tasks<'a>,
    /// The assignments that were set.
    assignments: &'a [String],
    lang: Lang,
    files: Vec<String>,
    claims: Vec<(usize, Claim)>,
    /// Each with the ID of the student whose file it is about, if it matters only while that one has no hand-in.
    notes: Vec<(Note, Option<String>)>,
    receipts: Vec<Who>,
    room: Room,
    /// How many hand-ins there were before the present download.
    before: usize,
}

impl<'a> Intake<'a> {
    /// Begins with nothing. Notes are in this language.
    pub const fn new(tasks: &'a [TaskName], lang: Lang) -> Self {
        Self {
            tasks: Tasks(tasks),
            assignments: &[],
            lang,
            files: Vec::new(),
            claims: Vec::new(),
            notes: Vec::new(),
            receipts: Vec::new(),
            room: Room::FULL,
            before: 0,
        }
    }

    /// Names the assignments that were set. If there is only one, a program need not say that it is for that one.
    pub const fn with_assignments(mut self, assignments: &'a [String]) -> Self {
        self.assignments = assignments;
        self
    }

    /// Reads a file. Of one that is past a limit nothing is taken, and the error says which.
    pub fn add(&mut self, path: &str, bytes: &[u8]) -> Result<(), String> {
        let notes = self.notes.len();
        (self.room, self.before) = (Room::FULL, self.claims.len());
        let read = self.file(
            Place {
                path,
                depth: 0,
                who: None,
            },
            bytes,
        );
        read.map_err(|why| {
            self.claims.truncate(self.before);
            self.notes.truncate(notes);
            say!(self.lang, "{path}: {why}", "{path}：{why}")
        })
    }

    /// All that was read.
    pub fn finish(mut self) -> Pile {
        self.name_owners();
        let (students, hand_ins) = students::sorted(self.claims, &self.files, &self.receipts);
        let present: BTreeSet<&String> = students.iter().flat_map(|it| it.ids.first()).collect();
        let notes = self.notes.into_iter();
        let notes = notes.map(|(note, id)| Note {
            is_loss: note.is_loss && id.is_none_or(|id| !present.contains(&id)),
            ..note
        });
        Pile {
            notes: notes.collect(),
            students,
            files: self.files,
            hand_ins,
        }
    }

    fn file(&mut self, place: Place<'_>, bytes: &[u8]) -> Result<(), String> {
        let lang = self.lang;
        if place.depth > DEPTH_MAX {
            return Err(say!(
                lang,
                "it is packed more than {DEPTH_MAX} levels deep; unpack it",
                "它的压缩嵌套超过 {DEPTH_MAX} 层；请先解压"
            ));
        }
        let own = Who::of_path(place.path);
        let place = Place {
            who: own.as_ref().or(place.who),
            ..place
        };
        if bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"PK\x05\x06") {
            return self.archive(place, bytes);
        }
        if programs::stem(place.path).is_some() {
            return self.program(place, bytes);
        }
        if let Some((sender, parts)) = mail::read(bytes) {
            return self.mail(
                Place {
                    who: place.who.or(sender.as_ref()),
                    ..place
                },
                parts,
            );
        }
        let Some((text, guessed)) = decoded(bytes) else {
            return self.take(place, Vec::new());
        };
        // A platform that refuses `.py` gets it under another name.
        if programs::has_head(&text) && claims(&text, self.tasks).is_empty() {
            return self.program(place, bytes);
        }
        if let Some(encoding) = guessed {
            self.note(
                place,
                false,
                &say!(
                    lang,
                    "it is not UTF-8, and was read as {encoding}; check the names",
                    "它不是 UTF-8 编码，已按 {encoding} 读取；请核对姓名"
                ),
            );
        }
        self.text(place, &text)
    }

    fn program(&mut self, place: Place<'_>, bytes: &[u8]) -> Result<(), String> {
        let text = decoded(bytes).map(|(text, _)| text).unwrap_or_default();
        let Some(id) = programs::assignment(place.path, &text, self.assignments) else {
            let why = say!(
                self.lang,
                "skipped: it is not clear which assignment it is for; name it like election.py, or begin it with `# netsplit: election`",
                "已跳过：不清楚它属于哪个编程作业；请按 election.py 的形式命名，或在第一行写上 `# netsplit: election`"
            );
            self.note(place, true, &why);
            return Ok(());
        };
        if !self.assignments.is_empty() && !self.assignments.iter().any(|set| set == id) {
            let why = say!(
                self.lang,
                "its first line names `{id}`, which the course does not set",
                "它的第一行写的是 `{id}`，而课程没有布置这个编程作业"
            );
            self.note(place, false, &why);
        }
        let task = format!("{}/{id}", workshop::ID);
        let claim = Claim {
            program: Some(code::source(bytes).map_err(|error| error.words(self.lang))),
            ..Claim::new(String::new(), Some(task), "")
        };
        self.take(place, vec![claim])
    }

    /// Names the students of the programs that no platform has named.
    fn name_owners(&mut self) {
        let all = self.claims.iter_mut();
        let unnamed = all.filter(|(_, claim)| claim.program.is_some() && claim.who.is_none());
        let unnamed: Vec<_> = unnamed.collect();
        let paths: Vec<&str> = unnamed.iter().map(|it| &*self.files[it.0]).collect();
        let (names, mut seen) = (owners::names(&paths), BTreeSet::new());
        for (((_, claim), name), path) in unnamed.into_iter().zip(names).zip(paths) {
            if !name.is_empty() && !seen.insert((name.to_lowercase(), claim.task.clone())) {
                let words = say!(
                    self.lang,
                    "{path}: taken as a further program of {name} for the same assignment; the best one counts",
                    "{path}：已视为 {name} 为同一编程作业提交的又一份程序；按最好的一份计分"
                );
                let (words, is_loss) = (words.replace(char::is_control, ""), false);
                self.notes.push((Note { words, is_loss }, None));
            }
            claim.name = name;
        }
    }

    fn text(&mut self, place: Place<'_>, text: &str) -> Result<(), String> {
        let receipt = Who::of_receipt(text);
        self.receipts.extend(receipt.clone());
        let place = Place {
            who: receipt.as_ref().or(place.who),
            ..place
        };
        let is_page =
            receipt.is_some() || text.trim_start().starts_with('<') && text::is_markup(text);
        let shown = is_page.then(|| text::shown(text));
        let exports = inbox::exports_in(shown.as_deref().unwrap_or(text));
        for export in &exports {
            match inbox::exported("", export, self.lang) {
                Ok(rows) => self.take(place, rows.into_iter().map(exported).collect())?,
                Err(why) => self.note(place, true, &why),
            }
        }
        if !exports.is_empty() {
            return Ok(());
        }
        if let Some(shown) = shown {
            return self.take(place, claims(&shown, self.tasks));
        }
        let mut table = Table::new(self.tasks);
        table.read(text);
        self.table(place, table)
    }

    fn table(&mut self, place: Place<'_>, table: Table<'_>) -> Result<(), String> {
        if table.is_too_long() {
            return Err(self.too_long());
        }
        let count = table.skipped;
        if count > 0 && !table.claims.is_empty() {
            self.note(
                place,
                false,
                &say!(
                    self.lang,
                    "rows skipped, since they have neither a task nor a link: {count}",
                    "有 {count} 行既没有任务也没有链接，已跳过"
                ),
            );
        }
        self.take(place, table.claims)
    }

    fn archive(&mut self, place: Place<'_>, bytes: &[u8]) -> Result<(), String> {
        let mut archive = match Archive::open(bytes, &mut self.room, self.lang) {
            Ok(archive) => archive,
            Err(Refusal::Limit(why)) => return Err(why),
            Err(Refusal::Damaged) => return self.damaged(place),
        };
        if archive.is_workbook() {
            let mut table = Table::new(self.tasks);
            return match archive.sheets(&mut table) {
                Some(()) => self.table(place, table),
                None => self.damaged(place),
            };
        }
        if let Some(at) = archive.document() {
            return match archive.read(at) {
                Some(markup) => {
                    self.take(place, claims(&String::from_utf8_lossy(&markup), self.tasks))
                }
                None => self.damaged(place),
            };
        }
        let mut files = archive.files();
        files.retain(|(_, name)| !name.split('/').any(is_systems_own));
        if files.is_empty() {
            return self.take(place, Vec::new());
        }
        for (at, name) in files {
            let path = format!("{}/{name}", place.path);
            let inner = Place {
                path: &path,
                depth: place.depth + 1,
                ..place
            };
            match archive.read(at) {
                Some(bytes) => self.file(inner, &bytes)?,
                None => self.damaged(inner)?,
            }
        }
        Ok(())
    }

    fn mail(&mut self, place: Place<'_>, parts: Vec<mail::Part>) -> Result<(), String> {
        let mut written = Vec::new();
        for part in parts {
            match part {
                mail::Part::Text(text) => written.extend(claims(&text, self.tasks)),
                mail::Part::File(name, bytes) => {
                    let path = format!("{}/{name}", place.path);
                    self.file(
                        Place {
                            path: &path,
                            depth: place.depth + 1,
                            ..place
                        },
                        &bytes,
                    )?;
                }
            }
        }
        self.take(place, written)
    }

    /// Takes the hand-ins of one file.
    fn take(&mut self, place: Place<'_>, claims: Vec<Claim>) -> Result<(), String> {
        if self.claims.len() - self.before + claims.len() > ROWS_MAX {
            return Err(self.too_long());
        }
        if claims.is_empty() {
            let why = say!(
                self.lang,
                "skipped: nothing is handed in here: it has no solved task, and no link to a run",
                "已跳过：其中没有提交任何内容：既没有已完成的任务，也没有运行的链接"
            );
            self.note(place, true, &why);
            if let Some((_, id)) = self.notes.last_mut() {
                *id = place.who.and_then(|who| who.ids.first().cloned());
            }
            return Ok(());
        }
        if claims
            .iter()
            .all(|claim| claim.program.is_none() && !crate::rows::is_or_was_link(&claim.link))
        {
            self.note(place, true, &inbox::without_links(self.lang));
        }
        let file = self.files.len();
        self.files.push(place.path.to_owned());
        for mut claim in claims {
            // A table's own columns go before a guess.
            let around = place.who.filter(|who| !who.is_guess || claim.who.is_none());
            claim.who = around.cloned().or(claim.who);
            self.claims.push((file, claim));
        }
        Ok(())
    }

    fn too_long(&self) -> String {
        say!(
            self.lang,
            "it has more than {ROWS_MAX} rows; split it",
            "它超过 {ROWS_MAX} 行；请拆成几个文件"
        )
    }

    fn damaged(&mut self, place: Place<'_>) -> Result<(), String> {
        self.note(place, true, &say!(
            self.lang,
            "skipped: it is damaged or has a password; download it again, or unpack it yourself",
            "已跳过：文件已损坏或设有密码；请重新下载，或自行解压"
        ));
        Ok(())
    }

    fn note(&mut self, place: Place<'_>, is_loss: bool, why: &str) {
        let path: String = place.path.chars().filter(|it| !it.is_control()).collect();
        let words = say!(self.lang, "{path}: {why}", "{path}：{why}");
        self.notes.push((Note { words, is_loss }, None));
    }
}

fn exported(row: Row) -> Claim {
    let [name, task, link] = row.cells;
    let found = links::links(&link);
    Claim::new(name, Some(task), found.first().map_or(&link, |it| it.link))
}

/// Whether a file or folder of this name is one that systems add by themselves.
pub fn is_systems_own(name: &str) -> bool {
    let is_hidden = name.starts_with('.') && !matches!(name, "." | "..");
    is_hidden || name.starts_with("~$") || ["__MACOSX", "Thumbs.db", "desktop.ini"].contains(&name)
}
