//! Finds out what a file is, and takes the hand-ins out of it.
//!
//! Archives, mailboxes and mails are read recursively. Each file ends in `take`, which keeps its hand-ins, or in
//! `skip`, which records why it has none. An `Err` means that a limit was exceeded. Afterwards, `audit` searches the
//! raw bytes for links that the format's reader missed.

use super::archive::{Archive, DEPTH_MAX, Refusal};
use super::audit::Audit;
use super::bounds::{Excess, ROWS_MAX};
use super::lines::find_hand_ins;
use super::table::Table;
use super::{
    Intake, SkipKind, Skipped, Unread, delimited, formats, inbox, is_systems_own, links, mail, markup, programs,
    workbook,
};
use crate::hand_in::who::Who;
use crate::hand_in::{Doubt, Note, RawHandIn, Row};
use crate::text::{decode, guess_words};
use engine::i18n::say;
use kit::session::{LinkError, lesson_of};

/// Where a file lies: its name, how deep it is packed, and whose it is by the mail or the receipt around it.
#[derive(Copy, Clone)]
pub struct Location<'a> {
    pub path: &'a str,
    pub depth: usize,
    pub who: Option<&'a Who>,
}

impl Location<'_> {
    /// The path of a file that lies in this one.
    fn path_of(&self, name: &str) -> String {
        format!("{}/{name}", self.path)
    }
}

impl Intake<'_> {
    /// Reads a file, and keeps nothing of one that is past a limit.
    pub(super) fn all_or_nothing(&mut self, location: Location<'_>, bytes: &[u8]) -> Result<(), String> {
        let (hand_ins, files, notes, skipped, unread) =
            (self.raw_hand_ins.len(), self.files.len(), self.notes.len(), self.skipped.len(), self.unread.len());
        self.file(location, bytes).inspect_err(|_| {
            self.raw_hand_ins.truncate(hand_ins);
            self.files.truncate(files);
            self.notes.truncate(notes);
            self.skipped.truncate(skipped);
            self.unread.truncate(unread);
        })
    }

    fn file(&mut self, location: Location<'_>, bytes: &[u8]) -> Result<(), String> {
        let lang = self.lang;
        if location.depth > DEPTH_MAX {
            return Err(say!(
                lang,
                "it is packed more than {DEPTH_MAX} levels deep; unpack it",
                "它的压缩嵌套超过 {DEPTH_MAX} 层；请先解压"
            ));
        }
        if bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"PK\x05\x06") {
            return self.archive(location, bytes);
        }
        let since = self.progress();
        self.plain_file(location, bytes)?;
        self.audit(location, since, [bytes]);
        Ok(())
    }

    /// How many hand-ins and files with unread links there are.
    const fn progress(&self) -> (usize, usize) {
        (self.raw_hand_ins.len(), self.unread.len())
    }

    /// Records as unread the links in `parts` that nothing accounts for. The pair is `progress()` from before the file
    /// was read.
    fn audit(
        &mut self,
        location: Location<'_>,
        (first_hand_in, first_unread): (usize, usize),
        parts: impl IntoIterator<Item = impl AsRef<[u8]>>,
    ) {
        let taken = self.raw_hand_ins[first_hand_in..].iter().map(|raw| &raw.link);
        let kept = self.unread[first_unread..].iter().flat_map(|it| &it.links);
        let mut audit = Audit::new(taken.chain(kept).chain(&self.teachers_links).map(String::as_str));
        parts.into_iter().for_each(|part| audit.search(part.as_ref()));
        let (path, who, links) = (location.path.to_owned(), location.who.cloned(), audit.unread);
        if !links.is_empty() {
            self.unread.push(Unread { path, who, links });
        }
    }

    /// Reads what is no ZIP file.
    fn plain_file(&mut self, location: Location<'_>, bytes: &[u8]) -> Result<(), String> {
        let lang = self.lang;
        if programs::stem(location.path).is_some() {
            return self.program(location, bytes);
        }
        if let Some(why) = formats::refusal(bytes, lang) {
            return self.skip(location, &why, SkipKind::Unread);
        }
        if bytes.starts_with(b"From") && bytes.contains(&b'\r') && !bytes.contains(&b'\n') {
            let why = say!(
                lang,
                "it is a mail whose lines end with a carriage return alone; save it again from the mail program",
                "这封邮件的各行只以回车符结尾；请用邮件程序重新保存"
            );
            return self.skip(location, &why, SkipKind::Unread);
        }
        if let Some(mails) = mail::mailbox(bytes) {
            for (number, one) in (1..).zip(mails) {
                self.inner(location, &format!("{number}.eml"), one)?;
            }
            return Ok(());
        }
        if let Some((sender, parts)) = mail::read(bytes) {
            return self.mail(Location { who: sender.as_ref().or(location.who), ..location }, parts);
        }
        let Some(decoded) = decode(bytes).unless_binary() else {
            let why = say!(
                lang,
                "it has a NUL byte, so it is not read as text; if it is a text, remove such bytes and save it as UTF-8",
                "其中含有 NUL 字节，因此没有按文本读取；如果它是文本，请删除这些字节，并以 UTF-8 编码保存"
            );
            return self.skip(location, &why, SkipKind::Unread);
        };
        let text = &decoded.text;
        // Students rename a program if their platform refuses `.py`, so check its first line too.
        if programs::has_head(head(text)) && find_hand_ins(text, self.tasks).is_empty() {
            return self.program(location, bytes);
        }
        if let Some(encoding) = decoded.guess() {
            self.note(location, false, &guess_words(encoding, lang));
        }
        let skipped = self.skipped.len();
        self.text(location, text)?;
        // A picture may show a link.
        let may_be_work = ["<img", "run="].iter().any(|it| text.contains(it));
        for one in self.skipped[skipped..].iter_mut().filter(|it| it.kind == SkipKind::Empty && !may_be_work) {
            one.kind = SkipKind::NoLink;
        }
        Ok(())
    }

    /// Reads one of several files in another. If it is past a limit, the others are still read.
    fn inner(&mut self, parent: Location<'_>, name: &str, bytes: &[u8]) -> Result<(), String> {
        let path = parent.path_of(name);
        let location = Location { path: &path, depth: parent.depth + 1, ..parent };
        if let Err(why) = self.all_or_nothing(location, bytes) {
            self.skip(location, &why, SkipKind::Unread)?;
        }
        if self.raw_hand_ins.len() - self.before > ROWS_MAX { Err(Excess::Rows.words(self.lang)) } else { Ok(()) }
    }

    fn program(&mut self, location: Location<'_>, bytes: &[u8]) -> Result<(), String> {
        let text = decode(bytes).unless_binary().map(|it| it.text).unwrap_or_default();
        let Some(id) = programs::assignment(location.path, &text, self.assignments) else {
            let why = say!(
                self.lang,
                "it is not clear which assignment it is for; name it like election.py, or begin it with `# netsplit: election`",
                "不清楚它属于哪个编程作业；请按 election.py 的形式命名，或在第一行写上 `# netsplit: election`"
            );
            return self.skip(location, &why, SkipKind::Program);
        };
        if !self.assignments.is_empty() && !self.assignments.iter().any(|set| set == id) {
            let why = say!(
                self.lang,
                "its first line names `{id}`, which the course does not set",
                "它的第一行写的是 `{id}`，而课程没有布置这个编程作业"
            );
            self.note(location, false, &why);
        }
        if text.lines().any(|line| programs::has_head(line) && !line.trim_end().ends_with(id)) {
            self.skip(location, &programs::pasted_words(self.lang), SkipKind::Program)?;
        }
        let task = format!("{}/{id}", workshop::ID);
        let raw = RawHandIn {
            program: Some(programs::source(bytes).map_err(|error| error.words(self.lang))),
            ..RawHandIn::new(programs::student(&text).to_owned(), Some(task), "")
        };
        self.take(location, vec![raw])
    }

    fn text(&mut self, location: Location<'_>, text: &str) -> Result<(), String> {
        let receipt = Who::of_receipt(location.path, head(text));
        self.receipts.extend(receipt.iter().map(|who| (who.ids[0].clone(), who.name.clone())));
        let location = Location { who: receipt.as_ref().or(location.who), ..location };
        let is_page = receipt.is_some() || text.trim_start().starts_with('<') && markup::is_markup(text);
        let mut table = Table::new(self.tasks, self.columns.clone(), self.lang);
        if is_page && markup::read_table(text, &mut table) || !is_page && delimited::read_json(text, &mut table) {
            return self.table(location, table);
        }
        let shown = is_page.then(|| markup::shown(text));
        let exports = inbox::exports_in(shown.as_deref().unwrap_or(text));
        if exports.is_empty() && !is_page {
            delimited::read(text, &mut table);
            return self.table(location, table);
        }
        let (mut rest, mut found) = (shown.as_deref().unwrap_or(text).to_owned(), Vec::new());
        for export in &exports {
            rest = rest.replacen(export, "\n", 1);
            match inbox::exported("", export, self.lang) {
                Ok(rows) => found.extend(rows.into_iter().map(exported)),
                Err(why) => self.skip(location, &why, SkipKind::Lost)?,
            }
        }
        found.extend(self.hand_ins_in(location, &rest)?);
        self.take(location, found)
    }

    /// The hand-ins of a text, which may be markup. A program in it is named as not graded.
    fn hand_ins_in(&mut self, location: Location<'_>, text: &str) -> Result<Vec<RawHandIn>, String> {
        if programs::is_pasted_in(text) || markup::is_markup(text) && programs::is_pasted_in(&markup::shown(text)) {
            self.skip(location, &programs::pasted_words(self.lang), SkipKind::Program)?;
        }
        Ok(find_hand_ins(text, self.tasks))
    }

    fn table(&mut self, location: Location<'_>, mut table: Table<'_>) -> Result<(), String> {
        table.finish();
        self.teachers_links.append(&mut table.teachers_links);
        if let Some(excess) = table.excess {
            return Err(excess.words(self.lang));
        }
        match (table.has_chosen, &mut self.unmatched_titles) {
            (false, Some(titles)) if !table.titles.is_empty() => *titles = table.titles,
            (false, _) => {}
            (true, unmatched_titles) => *unmatched_titles = None,
        }
        if table.raw_hand_ins.iter().all(|raw| !raw.is_work()) && table.has_scores {
            let why = say!(
                self.lang,
                "it has scores, but no runs; for a package in Moodle, download the Interactions report with the responses",
                "其中只有分数，没有运行；如果是 Moodle 中的课件包，请下载含作答内容的“交互报告”"
            );
            return self.skip(location, &why, SkipKind::Unread);
        }
        if table.has_program {
            self.skip(location, &programs::pasted_words(self.lang), SkipKind::Program)?;
        }
        let count = table.skipped;
        if count > 0 && !table.raw_hand_ins.is_empty() {
            let why = say!(
                self.lang,
                "rows skipped, since they have neither a task nor a link: {count}",
                "有 {count} 行既没有任务也没有链接，已跳过"
            );
            self.note(location, false, &why);
        }
        table.notes.iter().for_each(|why| self.note(location, false, why));
        for doubt in table.raw_hand_ins.iter_mut().filter_map(|raw| raw.source.doubt.as_mut()) {
            *doubt += self.doubts.len();
        }
        for (why, remedy) in table.doubts {
            let path = location.path;
            self.doubts.push(Doubt::new(&say!(self.lang, "{path}: {why}", "{path}：{why}"), remedy));
        }
        self.take(location, table.raw_hand_ins)
    }

    fn archive(&mut self, location: Location<'_>, bytes: &[u8]) -> Result<(), String> {
        let mut archive = match Archive::open(bytes, &mut self.budget, self.lang) {
            Ok(archive) => archive,
            Err(Refusal::Limit(why)) => return Err(why),
            Err(Refusal::Damaged) => return self.damaged(location),
        };
        let since = self.progress();
        if archive.is_workbook() || archive.is_document() {
            self.office(location, &mut archive)?;
            self.audit(location, since, archive.parts(|_| true).map(|it| it.1));
            return Ok(());
        }
        self.members(location, &mut archive, bytes)?;
        // Hidden and system files were not read, but links in them are still reported.
        let taken = self.raw_hand_ins[since.0..].iter().map(|raw| &*raw.link);
        let mut audit = Audit::new(taken);
        for (name, bytes) in archive.parts(|name| name.split('/').any(is_systems_own)) {
            audit.search(&bytes);
            let (path, who) = (location.path_of(&name), location.who.cloned());
            let links = Some(std::mem::take(&mut audit.unread)).filter(|it| !it.is_empty());
            self.unread.extend(links.map(|links| Unread { path, who, links }));
        }
        Ok(())
    }

    /// Reads a workbook or a document.
    fn office(&mut self, location: Location<'_>, archive: &mut Archive<'_>) -> Result<(), String> {
        let mut table = Table::new(self.tasks, self.columns.clone(), self.lang);
        let read = match archive.is_workbook() {
            true => workbook::read(archive, &mut table, self.lang).map(|()| None),
            false => archive.document(self.lang).map(Some),
        };
        let text = match read {
            Ok(Some(text)) => text,
            Ok(None) => return self.table(location, table),
            Err(Refusal::Limit(why)) => return Err(why),
            Err(Refusal::Damaged) => return self.damaged(location),
        };
        table.is_in_document = !text.contains("<office:spreadsheet");
        if markup::read_table(&text, &mut table) {
            return self.table(location, table);
        }
        let found = self.hand_ins_in(location, &text)?;
        self.take(location, found)
    }

    /// Reads the files of an archive.
    fn members(&mut self, location: Location<'_>, archive: &mut Archive<'_>, bytes: &[u8]) -> Result<(), String> {
        let (mut files, guessed) = archive.files(self.lang);
        files.retain(|(_, name)| !name.split('/').any(is_systems_own));
        if let Some(encoding) = guessed {
            let why = say!(
                self.lang,
                "the names of its files are not UTF-8, and were read as {encoding}; check them",
                "其中的文件名不是 UTF-8 编码，已按 {encoding} 读取；请核对"
            );
            self.note(location, false, &why);
        }
        if archive.has_duplicate_names(bytes) {
            let why = say!(
                self.lang,
                "several of its files have one name, and only the last of them was read; unpack it, and keep them all",
                "其中有几个文件同名，只读取了最后一个；请先解压，并保留所有文件"
            );
            self.note(location, true, &why);
        }
        let is_alone = files.len() == 1;
        for (at, name) in &files {
            let path = location.path_of(name);
            let inner = Location { path: &path, depth: location.depth + 1, ..location };
            match archive.read(*at, self.lang) {
                Ok(bytes) if is_alone => self.file(inner, &bytes)?,
                Ok(bytes) => self.inner(location, name, &bytes)?,
                Err(Refusal::Limit(why)) if is_alone => return Err(why),
                Err(Refusal::Limit(why)) => self.skip(inner, &why, SkipKind::Unread)?,
                Err(Refusal::Damaged) => self.damaged(inner)?,
            }
        }
        if files.is_empty() { self.take(location, Vec::new()) } else { Ok(()) }
    }

    fn mail(&mut self, location: Location<'_>, parts: Vec<mail::Part>) -> Result<(), String> {
        let (mut written, mut has_files) = (Vec::new(), false);
        for part in parts {
            match part {
                mail::Part::Text(text) => written.extend(self.hand_ins_in(location, &text)?),
                mail::Part::Quoted(who, text) => {
                    let found = self.hand_ins_in(Location { who: Some(&who), ..location }, &text)?;
                    written.extend(found.into_iter().map(|raw| RawHandIn { who: Some(who.clone()), ..raw }));
                }
                mail::Part::Damaged(name) => {
                    let why = say!(
                        self.lang,
                        "this part of the mail cannot be decoded; save it from your mail program, or ask for it again",
                        "邮件的这一部分无法解码；请用邮件程序把它另存出来，或请对方重新发送"
                    );
                    self.skip(Location { path: &location.path_of(&name), ..location }, &why, SkipKind::Lost)?;
                }
                mail::Part::Signature(name) => {
                    let why = say!(self.lang, "it seems to belong to the signature", "它看起来是邮件签名的一部分");
                    self.skip(Location { path: &location.path_of(&name), ..location }, &why, SkipKind::Empty)?;
                }
                mail::Part::File(name, bytes) => {
                    self.inner(location, &name, &bytes)?;
                    has_files = true;
                }
            }
        }
        if written.is_empty() && has_files { Ok(()) } else { self.take(location, written) }
    }

    /// Takes the hand-ins of one file.
    fn take(&mut self, location: Location<'_>, raw_hand_ins: Vec<RawHandIn>) -> Result<(), String> {
        if raw_hand_ins.len() > ROWS_MAX {
            return Err(Excess::Rows.words(self.lang));
        }
        if raw_hand_ins.is_empty() && self.skipped.last().is_some_and(|it| it.path == location.path) {
            return Ok(());
        }
        if raw_hand_ins.is_empty() {
            let why = say!(
                self.lang,
                "nothing is handed in here: it has no solved task, and no link to a run",
                "其中没有提交任何内容：既没有已完成的任务，也没有运行的链接"
            );
            return self.skip(location, &why, SkipKind::Empty);
        }
        if raw_hand_ins.iter().all(|raw| raw.program.is_none() && !is_or_was_link(&raw.link)) {
            self.note(location, true, &inbox::without_links(self.lang));
        }
        let file = self.files.len();
        self.files.push(location.path.to_owned());
        // A table's own columns go before the sender, who may be a colleague.
        self.raw_hand_ins.extend(raw_hand_ins.into_iter().map(|raw| RawHandIn {
            file,
            who: raw.who.or(location.who.cloned()),
            ..raw
        }));
        Ok(())
    }

    fn damaged(&mut self, location: Location<'_>) -> Result<(), String> {
        let why = say!(
            self.lang,
            "it is damaged or has a password; download it again, or unpack it yourself",
            "文件已损坏或设有密码；请重新下载，或自行解压"
        );
        self.skip(location, &why, SkipKind::Lost)
    }

    fn skip(&mut self, location: Location<'_>, why: &str, kind: SkipKind) -> Result<(), String> {
        let why = say!(self.lang, "skipped: {why}", "已跳过：{why}");
        self.skipped.push(Skipped { path: location.path.to_owned(), who: location.who.cloned(), why, kind });
        Ok(())
    }

    /// Adds a message for the teacher. `is_loss` says that a student's work may be missing.
    fn note(&mut self, location: Location<'_>, is_loss: bool, why: &str) {
        let path = location.path;
        let words = say!(self.lang, "{path}: {why}", "{path}：{why}").replace(char::is_control, "");
        self.notes.push(Note { words, is_loss });
    }
}

/// Whether a cell holds a link to a run, whole or damaged.
fn is_or_was_link(link: &str) -> bool {
    let is_cut = link.split_once('.').is_some_and(|it| it.0.parse::<u32>().is_ok());
    is_cut || link.contains("run=") || link.contains("?show=") || lesson_of(link) != Err(LinkError::Damaged)
}

/// Enough for the first lines, in a text that may be one line of megabytes.
fn head(text: &str) -> &str {
    &text[..text.floor_char_boundary(4_096)]
}

fn exported(row: Row) -> RawHandIn {
    let [name, task, link] = row.cells;
    let found = links::links(&link);
    RawHandIn::new(name, Some(task), found.first().map_or(&link, |it| it.link))
}
