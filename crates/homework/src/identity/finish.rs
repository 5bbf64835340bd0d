//! Ends an intake: gives each file its student, and notes whose work may be missing.
//!
//! The intake has three lists: `files` that were read, files that were `skipped`, and `unread` links, which were seen
//! in a file but led to no hand-in. A student (`Who`) may be named by a file's path or by its content, and `Basis` says
//! by what evidence. A note with `is_loss` warns the teacher that work may have gone ungraded.

use super::students::{self, Sorting};
use crate::hand_in::who::{Basis, Who};
use crate::hand_in::{Columns, Doubt, Lack, MaySolve, Note, Pile, RawHandIn, Remedy, Source};
use crate::intake::{Intake, SkipKind, Skipped, Unread, paths};
use engine::i18n::say;
use std::collections::BTreeSet;

/// The most links of one file that a message to the teacher quotes.
const LINKS_NAMED: usize = 10;
/// The most text files without a link that are reported by name. A platform may put one into every folder.
const SIDE_FILES_NAMED: usize = 5;

/// What was not graded in a file.
struct Ungraded {
    path: String,
    who: Option<Who>,
    lack: Lack,
}

impl Intake<'_> {
    /// Assigns all hand-ins to students, and returns them with the messages about what was not read.
    pub fn finish(mut self) -> Pile {
        // All paths are examined together, since a platform's naming pattern shows across files.
        let paths = self
            .files
            .iter()
            .chain(self.skipped.iter().map(|it| &it.path))
            .chain(self.unread.iter().map(|it| &it.path));
        let mut path_students = paths::students(&paths.map(String::as_str).collect::<Vec<_>>());
        path_students.iter_mut().flatten().for_each(|who| students::mend_user_name(who, &self.receipts));
        // Split the result into the three lists again. Those of `files` remain.
        let unread_students = path_students.split_off(self.files.len() + self.skipped.len());
        let skipped_students = path_students.split_off(self.files.len());
        let is_from_canvas = paths::is_canvas(path_students.iter().chain(&skipped_students).flatten());
        for raw in &mut self.raw_hand_ins {
            let from_path = path_students.get(raw.file).cloned().flatten();
            // A file that is certainly one student's is theirs, whatever a table inside it says.
            if from_path.as_ref().is_some_and(|who| is_from_canvas || !who.basis.is_guess()) {
                raw.source.doubt = None;
                raw.who.take_if(|who| who.basis == Basis::Columns);
            }
            raw.who = more_reliable(from_path, raw.who.take());
        }
        let all_files = self.files.len() + self.skipped.len();
        let counts = (all_files, self.skipped.len());
        let mut lacks = self.note_skipped(skipped_students);
        lacks.extend(self.note_unread(unread_students));
        let mut pile = Pile { files: self.files, notes: self.notes, doubts: self.doubts, counts, ..Pile::default() };
        // A student without other work gets a placeholder too, and so still appears in the marks.
        for Ungraded { path, who, lack } in lacks {
            match who {
                Some(who) => self.raw_hand_ins.push(RawHandIn::lacking(who, lack)),
                None if lack.may_solve == MaySolve::Nothing => {}
                None => pile.unread.push(Source { path, lack: Some(lack), ..Source::default() }),
            }
        }
        if let Some(titles) = self.unmatched_titles.filter(|_| self.columns != Columns::default()) {
            let words = say!(self.lang, "no table has the columns that were chosen", "没有哪个表格含有所选的列");
            self.raw_hand_ins.iter_mut().for_each(|raw| raw.source.doubt = Some(pile.doubts.len()));
            pile.doubts.push(Doubt::new(&words, Remedy::Columns(titles)));
        }
        Sorting { raw_hand_ins: self.raw_hand_ins, pile: &mut pile, receipts: &self.receipts, lang: self.lang }.sort();
        pile
    }

    /// Reports the links that led to no hand-in, unless their student handed them in with another file. `path_students`
    /// has the student, if any, whom each file's path names.
    fn note_unread(&mut self, path_students: Vec<Option<Who>>) -> Vec<Ungraded> {
        let mut lacks = Vec::new();
        let raw_hand_ins = self.raw_hand_ins.iter().filter(|_| !self.unread.is_empty());
        let own: BTreeSet<_> = raw_hand_ins.filter_map(|it| Some((identity(it.who.as_ref()?), &it.link))).collect();
        for (Unread { path, who, links }, from_path) in self.unread.iter().zip(path_students) {
            let who = more_reliable(from_path, who.clone());
            let student = who.as_ref().map(identity);
            let is_lost = |link: &&String| student.clone().is_none_or(|it| !own.contains(&(it, *link)));
            let lost: Vec<&str> = links.iter().filter(is_lost).map(String::as_str).collect();
            if lost.is_empty() {
                continue;
            }
            let (count, first) = (lost.len(), lost[..lost.len().min(LINKS_NAMED)].join(" "));
            let more = if count > LINKS_NAMED { " …" } else { "" };
            let words = say!(
                self.lang,
                "{path}: links that are in it, but were not graded: {count}. Copy each into a list with its student's name, and grade that too: {first}{more}",
                "{path}：其中有 {count} 个链接没有评分。请把它们连同学生姓名抄进一份列表，再一并评分：{first}{more}"
            );
            self.notes.push(Note { words: words.replace(char::is_control, ""), is_loss: true });
            let file = paths::parts(path).next_back().unwrap_or_default();
            let words = say!(self.lang, "{file}: a link in it was not graded", "{file}：其中有链接没有评分");
            lacks.push(Ungraded { path: path.clone(), who, lack: Lack { words, may_solve: MaySolve::Any } });
        }
        lacks
    }

    /// Reports the skipped files.
    fn note_skipped(&mut self, path_students: Vec<Option<Who>>) -> Vec<Ungraded> {
        let students_with_work =
            self.raw_hand_ins.iter().filter(|raw| raw.is_work()).filter_map(|raw| raw.who.as_ref());
        let students_with_work: BTreeSet<(String, Vec<String>)> = students_with_work.map(identity).collect();
        let is_brightspace = path_students
            .iter()
            .flatten()
            .chain(self.raw_hand_ins.iter().flat_map(|it| &it.who))
            .any(|who| who.basis == Basis::Brightspace);
        let (mut side_files, mut lacks) = (Vec::new(), Vec::new());
        for (skipped, from_path) in std::mem::take(&mut self.skipped).into_iter().zip(path_students) {
            let (Skipped { path, why, kind, .. }, who) = (&skipped, more_reliable(from_path, skipped.who.clone()));
            let has_other_work = who.as_ref().is_some_and(|who| students_with_work.contains(&identity(who)));
            let is_receipt = skipped.who.as_ref().is_some_and(|who| who.basis == Basis::Blackboard);
            let file = paths::parts(path).next_back().unwrap_or_default();
            let may_hold_work = *kind >= SkipKind::Unread;
            // Files that the platform itself added are not worth a note.
            let is_mere_receipt = is_receipt && has_other_work && !may_hold_work;
            let is_brightspace_index = is_brightspace && file == "index.html" && who.is_none();
            if is_mere_receipt || is_brightspace_index {
                continue;
            }
            let words = say!(self.lang, "{path}: {why}", "{path}：{why}").replace(char::is_control, "");
            match kind {
                SkipKind::NoLink => side_files.push(words),
                SkipKind::Refused => {}
                _ => self.notes.push(Note { words, is_loss: !has_other_work || *kind >= SkipKind::Lost }),
            }
            let may_solve = match kind {
                SkipKind::NoLink | SkipKind::Empty => MaySolve::Nothing,
                SkipKind::Program => MaySolve::Programs,
                SkipKind::Unread | SkipKind::Lost | SkipKind::Refused => MaySolve::Any,
            };
            let lack = Lack { words: say!(self.lang, "{file}: {why}", "{file}：{why}"), may_solve };
            lacks.extend((!has_other_work || may_hold_work).then(|| Ungraded { path: path.clone(), who, lack }));
        }
        if side_files.len() > SIDE_FILES_NAMED {
            let more = side_files.split_off(SIDE_FILES_NAMED).len();
            side_files.push(say!(self.lang, "Further texts without a link: {more}", "另有 {more} 个文本不含链接"));
        }
        // If no work was found at all, the texts without a link were probably meant as work.
        let is_loss = !self.raw_hand_ins.iter().any(RawHandIn::is_work);
        self.notes.extend(side_files.into_iter().map(|words| Note { words, is_loss }));
        lacks
    }
}

/// A key for comparing students: the first ID, or the name if there is no ID.
fn identity(who: &Who) -> (String, Vec<String>) {
    let name = if who.has_id() { "" } else { &who.name };
    (name.to_owned(), who.ids.iter().take(1).cloned().collect())
}

/// Chooses between the student named by a file's path and the one named by its content.
fn more_reliable(from_path: Option<Who>, own: Option<Who>) -> Option<Who> {
    match (from_path, own) {
        // Blackboard's receipt has the exact user name, which its file name may not show. A table's columns outrank a
        // guess from the path.
        (_, Some(own)) if own.basis == Basis::Blackboard => Some(own),
        (Some(who), Some(own)) if who.basis.is_guess() && own.basis == Basis::Columns => Some(own),
        (from_path, own) => from_path.or(own),
    }
}
