//! Finds out what a file is, and takes the hand-ins out of it.

use super::archive::{Archive, DEPTH_MAX, Refusal};
use super::audit::Audit;
use super::bounds::{Excess, ROWS_MAX};
use super::lines::claims;
use super::rows::is_or_was_link;
use super::table::Table;
use super::{
    Intake, Lapse, Skipped, Unread, decoded, delimited, formats, inbox, is_systems_own, links, mail, markup, programs,
    workbook,
};
use crate::hand_in::who::Who;
use crate::hand_in::{Claim, Doubt, Note, Row};
use engine::i18n::say;

/// Where a file lies: its name, how deep it is packed, and whose it is by the mail or the receipt around it.
#[derive(Copy, Clone)]
pub struct Place<'a> {
    pub path: &'a str,
    pub depth: usize,
    pub who: Option<&'a Who>,
}

impl Intake<'_> {
    /// Reads a file, and keeps nothing of one that is past a limit.
    pub(super) fn all_or_nothing(&mut self, place: Place<'_>, bytes: &[u8]) -> Result<(), String> {
        let counts = (self.claims.len(), self.files.len(), self.notes.len(), self.skipped.len(), self.unread.len());
        self.file(place, bytes).inspect_err(|_| {
            self.claims.truncate(counts.0);
            self.files.truncate(counts.1);
            self.notes.truncate(counts.2);
            self.skipped.truncate(counts.3);
            self.unread.truncate(counts.4);
        })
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
        if bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"PK\x05\x06") {
            return self.archive(place, bytes);
        }
        let since = self.progress();
        self.unpacked(place, bytes)?;
        self.audit(place, since, [bytes]);
        Ok(())
    }

    /// How many hand-ins and files with unread links there are.
    const fn progress(&self) -> (usize, usize) {
        (self.claims.len(), self.unread.len())
    }

    /// Keeps the links in the parts of a file that have been neither taken nor kept since it was opened.
    fn audit(
        &mut self,
        place: Place<'_>,
        (claims, unread): (usize, usize),
        parts: impl IntoIterator<Item = impl AsRef<[u8]>>,
    ) {
        let taken = self.claims[claims..].iter().map(|claim| &claim.link);
        let kept = self.unread[unread..].iter().flat_map(|it| &it.links);
        let mut audit = Audit::new(taken.chain(kept).chain(&self.teachers_links).map(String::as_str));
        parts.into_iter().for_each(|part| audit.search(part.as_ref()));
        let (path, who, links) = (place.path.to_owned(), place.who.cloned(), audit.unread);
        if !links.is_empty() {
            self.unread.push(Unread { path, who, links });
        }
    }

    /// Reads what is no ZIP file.
    fn unpacked(&mut self, place: Place<'_>, bytes: &[u8]) -> Result<(), String> {
        let lang = self.lang;
        if programs::stem(place.path).is_some() {
            return self.program(place, bytes);
        }
        if let Some(why) = formats::refusal(bytes, lang) {
            return self.skip(place, &why, Lapse::Unread);
        }
        let with_line_feeds = mail::with_line_feeds(bytes);
        if let Some(mails) = mail::mailbox(&with_line_feeds) {
            for (number, one) in (1..).zip(mails) {
                self.inner(place, &format!("{number}.eml"), one)?;
            }
            return Ok(());
        }
        if let Some((sender, parts)) = mail::read(&with_line_feeds) {
            return self.mail(Place { who: sender.as_ref().or(place.who), ..place }, parts);
        }
        let Some((text, guessed)) = decoded(bytes) else {
            return self.take(place, Vec::new());
        };
        // A platform that refuses `.py` gets it under another name.
        if programs::has_head(head(&text)) && claims(&text, self.tasks).is_empty() {
            return self.program(place, bytes);
        }
        if let Some(encoding) = guessed {
            self.note(place, false, &super::guess_words(encoding, lang));
        }
        let skipped = self.skipped.len();
        self.text(place, &text)?;
        // A picture may show a link, and a program may lack its first line.
        let may_be_work = ["<img", "def on_", "run="].iter().any(|it| text.contains(it));
        for one in self.skipped[skipped..].iter_mut().filter(|it| it.lapse == Lapse::Empty && !may_be_work) {
            one.lapse = Lapse::NoLink;
        }
        Ok(())
    }

    /// Reads one of several files in another. If it is past a limit, the others are still read.
    fn inner(&mut self, around: Place<'_>, name: &str, bytes: &[u8]) -> Result<(), String> {
        let path = format!("{}/{name}", around.path);
        let place = Place { path: &path, depth: around.depth + 1, ..around };
        if let Err(why) = self.all_or_nothing(place, bytes) {
            self.skip(place, &why, Lapse::Unread)?;
        }
        match self.claims.len() - self.before > ROWS_MAX {
            true => Err(Excess::Rows.words(self.lang)),
            false => Ok(()),
        }
    }

    fn program(&mut self, place: Place<'_>, bytes: &[u8]) -> Result<(), String> {
        let text = decoded(bytes).map(|(text, _)| text).unwrap_or_default();
        let Some(id) = programs::assignment(place.path, &text, self.assignments) else {
            let why = say!(
                self.lang,
                "it is not clear which assignment it is for; name it like election.py, or begin it with `# netsplit: election`",
                "不清楚它属于哪个编程作业；请按 election.py 的形式命名，或在第一行写上 `# netsplit: election`"
            );
            return self.skip(place, &why, Lapse::Lost);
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
            program: Some(programs::source(bytes).map_err(|error| error.words(self.lang))),
            ..Claim::new(String::new(), Some(task), "")
        };
        self.take(place, vec![claim])
    }

    fn text(&mut self, place: Place<'_>, text: &str) -> Result<(), String> {
        let receipt = Who::of_receipt(place.path, head(text));
        self.receipts.extend(receipt.iter().map(|who| (who.ids[0].clone(), who.name.clone())));
        let place = Place { who: receipt.as_ref().or(place.who), ..place };
        let is_page = receipt.is_some() || text.trim_start().starts_with('<') && markup::is_markup(text);
        let mut table = Table::new(self.tasks, self.columns.clone(), self.lang);
        if is_page && markup::read_table(text, &mut table) || !is_page && delimited::read_json(text, &mut table) {
            return self.table(place, table);
        }
        let shown = is_page.then(|| markup::shown(text));
        let exports = inbox::exports_in(shown.as_deref().unwrap_or(text));
        if exports.is_empty() && !is_page {
            delimited::read(text, &mut table);
            return self.table(place, table);
        }
        let (mut rest, mut found) = (shown.as_deref().unwrap_or(text).to_owned(), Vec::new());
        let skipped = self.skipped.len();
        for export in &exports {
            rest = rest.replacen(export, "\n", 1);
            match inbox::exported("", export, self.lang) {
                Ok(rows) => found.extend(rows.into_iter().map(exported)),
                Err(why) => self.skip(place, &why, Lapse::Lost)?,
            }
        }
        found.extend(claims(&rest, self.tasks));
        match found.is_empty() && self.skipped.len() > skipped {
            true => Ok(()),
            false => self.take(place, found),
        }
    }

    fn table(&mut self, place: Place<'_>, mut table: Table<'_>) -> Result<(), String> {
        table.finish();
        self.teachers_links.append(&mut table.teachers_links);
        if let Some(excess) = table.excess {
            return Err(excess.words(self.lang));
        }
        match (table.has_chosen, &mut self.unfit) {
            (false, Some(titles)) if !table.titles.is_empty() => *titles = table.titles,
            (false, _) => {}
            (true, unfit) => *unfit = None,
        }
        if table.claims.iter().all(|claim| !claim.is_work()) && table.has_scores {
            let why = say!(
                self.lang,
                "it has scores, but no runs; for a package in Moodle, download the Interactions report with the responses",
                "其中只有分数，没有运行；如果是 Moodle 中的课件包，请下载含作答内容的“交互报告”"
            );
            return self.skip(place, &why, Lapse::Unread);
        }
        let count = table.skipped;
        if count > 0 && !table.claims.is_empty() {
            let why = say!(
                self.lang,
                "rows skipped, since they have neither a task nor a link: {count}",
                "有 {count} 行既没有任务也没有链接，已跳过"
            );
            self.note(place, false, &why);
        }
        table.notes.iter().for_each(|why| self.note(place, false, why));
        for doubt in table.claims.iter_mut().filter_map(|claim| claim.source.doubt.as_mut()) {
            *doubt += self.doubts.len();
        }
        for (why, remedy) in table.doubts {
            let path = place.path;
            self.doubts.push(Doubt::new(&say!(self.lang, "{path}: {why}", "{path}：{why}"), remedy));
        }
        self.take(place, table.claims)
    }

    fn archive(&mut self, place: Place<'_>, bytes: &[u8]) -> Result<(), String> {
        let mut archive = match Archive::open(bytes, &mut self.room, self.lang) {
            Ok(archive) => archive,
            Err(Refusal::Limit(why)) => return Err(why),
            Err(Refusal::Damaged) => return self.damaged(place),
        };
        let since = self.progress();
        if archive.is_workbook() || archive.is_document() {
            self.office(place, &mut archive)?;
            self.audit(place, since, archive.parts(|_| true).map(|it| it.1));
            return Ok(());
        }
        self.members(place, &mut archive, bytes)?;
        let taken = self.claims[since.0..].iter().map(|claim| &*claim.link);
        let mut audit = Audit::new(taken);
        for (name, bytes) in archive.parts(|name| name.split('/').any(is_systems_own)) {
            audit.search(&bytes);
            let (path, who) = (format!("{}/{name}", place.path), place.who.cloned());
            let links = Some(std::mem::take(&mut audit.unread)).filter(|it| !it.is_empty());
            self.unread.extend(links.map(|links| Unread { path, who, links }));
        }
        Ok(())
    }

    /// Reads a workbook or a document.
    fn office(&mut self, place: Place<'_>, archive: &mut Archive<'_>) -> Result<(), String> {
        let mut table = Table::new(self.tasks, self.columns.clone(), self.lang);
        let read = match archive.is_workbook() {
            true => workbook::read(archive, &mut table, self.lang).map(|()| None),
            false => archive.document(self.lang).map(Some),
        };
        let text = match read {
            Ok(Some(text)) => text,
            Ok(None) => return self.table(place, table),
            Err(Refusal::Limit(why)) => return Err(why),
            Err(Refusal::Damaged) => return self.damaged(place),
        };
        table.is_in_document = !text.contains("<office:spreadsheet");
        match markup::read_table(&text, &mut table) {
            true => self.table(place, table),
            false => self.take(place, claims(&text, self.tasks)),
        }
    }

    /// Reads the files of an archive.
    fn members(&mut self, place: Place<'_>, archive: &mut Archive<'_>, bytes: &[u8]) -> Result<(), String> {
        let (mut files, guessed) = archive.files(self.lang);
        files.retain(|(_, name)| !name.split('/').any(is_systems_own));
        if let Some(encoding) = guessed {
            let why = say!(
                self.lang,
                "the names of its files are not UTF-8, and were read as {encoding}; check them",
                "其中的文件名不是 UTF-8 编码，已按 {encoding} 读取；请核对"
            );
            self.note(place, false, &why);
        }
        if archive.has_twins(bytes) {
            let why = say!(
                self.lang,
                "several of its files have one name, and only the last of them was read; unpack it, and keep them all",
                "其中有几个文件同名，只读取了最后一个；请先解压，并保留所有文件"
            );
            self.note(place, true, &why);
        }
        let is_alone = files.len() == 1;
        for (at, name) in &files {
            let path = format!("{}/{name}", place.path);
            let inner = Place { path: &path, depth: place.depth + 1, ..place };
            match archive.read(*at, self.lang) {
                Ok(bytes) if is_alone => self.file(inner, &bytes)?,
                Ok(bytes) => self.inner(place, name, &bytes)?,
                Err(Refusal::Limit(why)) if is_alone => return Err(why),
                Err(Refusal::Limit(why)) => self.skip(inner, &why, Lapse::Unread)?,
                Err(Refusal::Damaged) => self.damaged(inner)?,
            }
        }
        match files.is_empty() {
            true => self.take(place, Vec::new()),
            false => Ok(()),
        }
    }

    fn mail(&mut self, place: Place<'_>, parts: Vec<mail::Part>) -> Result<(), String> {
        let (mut written, mut has_files) = (Vec::new(), false);
        for part in parts {
            match part {
                mail::Part::Text(text) => written.extend(claims(&text, self.tasks)),
                mail::Part::Quoted(who, text) => {
                    written.extend(
                        claims(&text, self.tasks).into_iter().map(|claim| Claim { who: Some(who.clone()), ..claim }),
                    );
                }
                mail::Part::File(name, bytes) => {
                    self.inner(place, &name, &bytes)?;
                    has_files = true;
                }
            }
        }
        match written.is_empty() && has_files {
            true => Ok(()),
            false => self.take(place, written),
        }
    }

    /// Takes the hand-ins of one file.
    fn take(&mut self, place: Place<'_>, claims: Vec<Claim>) -> Result<(), String> {
        if claims.len() > ROWS_MAX {
            return Err(Excess::Rows.words(self.lang));
        }
        if claims.is_empty() {
            let why = say!(
                self.lang,
                "nothing is handed in here: it has no solved task, and no link to a run",
                "其中没有提交任何内容：既没有已完成的任务，也没有运行的链接"
            );
            return self.skip(place, &why, Lapse::Empty);
        }
        if claims.iter().all(|claim| claim.program.is_none() && !is_or_was_link(&claim.link)) {
            self.note(place, true, &inbox::without_links(self.lang));
        }
        let file = self.files.len();
        self.files.push(place.path.to_owned());
        // A table's own columns go before the sender, who may be a colleague.
        self.claims.extend(claims.into_iter().map(|claim| Claim {
            file,
            who: claim.who.or(place.who.cloned()),
            ..claim
        }));
        Ok(())
    }

    fn damaged(&mut self, place: Place<'_>) -> Result<(), String> {
        let why = say!(
            self.lang,
            "it is damaged or has a password; download it again, or unpack it yourself",
            "文件已损坏或设有密码；请重新下载，或自行解压"
        );
        self.skip(place, &why, Lapse::Lost)
    }

    fn skip(&mut self, place: Place<'_>, why: &str, lapse: Lapse) -> Result<(), String> {
        let why = say!(self.lang, "skipped: {why}", "已跳过：{why}");
        self.skipped.push(Skipped { path: place.path.to_owned(), who: place.who.cloned(), why, lapse });
        Ok(())
    }

    fn note(&mut self, place: Place<'_>, is_loss: bool, why: &str) {
        let path = place.path;
        let words = say!(self.lang, "{path}: {why}", "{path}：{why}").replace(char::is_control, "");
        self.notes.push(Note { words, is_loss });
    }
}

/// Enough for the first lines, in a text that may be one line of megabytes.
fn head(text: &str) -> &str {
    &text[..text.floor_char_boundary(4_096)]
}

fn exported(row: Row) -> Claim {
    let [name, task, link] = row.cells;
    let found = links::links(&link);
    Claim::new(name, Some(task), found.first().map_or(&link, |it| it.link))
}
