//! Groups hand-ins by student, without a roster.
//!
//! A hand-in may have a `who` (from a platform, a table or a mail's sender) and a `name` that the student typed. A
//! `who` from a sender or from a Canvas-like file name is only a guess. Several passes drop wrong guesses, fill in
//! missing names, and record doubts for the teacher. Hand-ins with the same [`key`] then become one student's.
//!
//! Here a `group` is a list of indexes into the hand-ins, not a team. A *signed* name includes an ID, as `Ada (s101)`
//! does, and `unsigned` splits it into (name, ID).

use super::owners;
use crate::hand_in::columns::{is_rounded, rounded_words};
use crate::hand_in::names::{agrees, are_alike};
use crate::hand_in::who::{Basis, Receipts, Who};
use crate::hand_in::{Doubt, HandIn, Note, Pile, RawHandIn, Remedy, Row, Source, Student};
use crate::intake::paths;
use crate::seat::{plain_id, signed, unsigned, unsigned_retyped};
use engine::i18n::{Lang, say};
use std::collections::{BTreeMap, BTreeSet};
use xxhash_rust::xxh64::xxh64;

/// The most names that a doubt quotes.
const QUOTED_MAX: usize = 3;

/// The hand-ins to be grouped, and the `Pile` that receives the result.
pub struct Sorting<'a> {
    pub raw_hand_ins: Vec<RawHandIn>,
    pub pile: &'a mut Pile,
    pub receipts: &'a Receipts,
    pub lang: Lang,
}

impl Sorting<'_> {
    /// Puts the hand-ins and their students into the pile.
    pub fn sort(mut self) {
        self.drop_wrong_guesses();
        self.split_mailing_lists();
        self.check_guessed_owners();
        self.check_rounded_ids();
        self.name_the_nameless();
        self.check_typed_names();
        self.name_owners();
        self.check_sole_owner();
        let mut index_by_key = BTreeMap::new();
        let mut has_who = Vec::new();
        for raw in std::mem::take(&mut self.raw_hand_ins) {
            let student_index = *index_by_key.entry(key(&raw)).or_insert(self.pile.students.len());
            if student_index == self.pile.students.len() {
                self.pile.students.push(student(&raw, self.receipts));
            }
            has_who.extend(raw.is_work().then_some(raw.who.is_some()));
            self.add_to_student(raw, student_index);
        }
        tell_namesakes_apart(&mut self.pile.students);
        // Where a `who` is known, the name of its student replaces the typed one.
        for (hand_in, _) in self.pile.hand_ins.iter_mut().zip(has_who).filter(|(_, has_who)| *has_who) {
            let [name, _task, _link] = &mut hand_in.row.cells;
            name.clone_from(&self.pile.students[hand_in.student].name);
        }
    }

    fn add_to_student(&mut self, raw: RawHandIn, student_index: usize) {
        let (is_work, path) = (raw.is_work(), self.pile.files.get(raw.file).cloned().unwrap_or_default());
        let typed = if raw.basis == Basis::Typed { raw.name.clone() } else { String::new() };
        let mut source = Source { path, typed, ..raw.source };
        let student = &mut self.pile.students[student_index];
        // Namesakes' lines may stand in one text, so work ends at another name, and where a task comes again.
        let is_own = |it: &&HandIn| (it.student, it.source + 1) == (student_index, student.sources.len());
        let mut before = self.pile.hand_ins.iter().rev().take_while(is_own).peekable();
        let is_continued = before.peek().is_some() && !before.any(|it| raw.task.as_ref() == Some(&it.row.cells[1]));
        source.tag = student.sources.last().map_or(0, |last| last.tag);
        if !is_continued || student.sources.last() != Some(&source) {
            let name = String::from_iter(paths::parts(&source.path).rev().take(2));
            source.tag = xxh64((name + &raw.link).as_bytes(), 0) as u32;
            student.sources.push(source);
        }
        if is_work {
            self.pile.hand_ins.push(HandIn {
                student: student_index,
                source: student.sources.len() - 1,
                file: raw.file,
                program: raw.program,
                label: raw.label,
                names_task: raw.task.is_some(),
                row: Row { cells: [raw.name, raw.task.unwrap_or_default(), raw.link] },
            });
        }
    }

    /// The indexes of the hand-ins, grouped by the key that `by` gives. Those without a key are left out.
    fn grouped<K: Ord>(&self, by: impl Fn(&RawHandIn) -> Option<K>) -> Vec<Vec<usize>> {
        let mut groups = BTreeMap::<K, Vec<usize>>::new();
        for (at, raw) in self.raw_hand_ins.iter().enumerate().filter(|(_, raw)| raw.is_work()) {
            if let Some(key) = by(raw) {
                groups.entry(key).or_default().push(at);
            }
        }
        groups.into_values().collect()
    }

    /// Attaches one new doubt to those hand-ins at the indexes `about` that have none yet.
    fn doubt(&mut self, about: &[usize], why: &str, remedy: Remedy) {
        let mut undoubted = about.iter().filter(|at| self.raw_hand_ins[**at].source.doubt.is_none()).peekable();
        let Some(first) = undoubted.peek() else { return };
        let path = &self.pile.files[self.raw_hand_ins[**first].file];
        for at in undoubted.copied().collect::<Vec<_>>() {
            self.raw_hand_ins[at].source.doubt = Some(self.pile.doubts.len());
        }
        self.pile.doubts.push(Doubt::new(&say!(self.lang, "{path}: {why}", "{path}：{why}"), remedy));
    }

    /// Like [`Self::doubt`], for one that leaves the marks of other students alone.
    fn local_doubt(&mut self, about: &[usize], why: &str, remedy: Remedy) {
        let count = self.pile.doubts.len();
        self.doubt(about, why, remedy);
        self.pile.doubts[count..].iter_mut().for_each(|doubt| doubt.is_local = true);
    }

    fn typed_names(&self, group: &[usize]) -> BTreeSet<String> {
        let names = group.iter().map(|at| self.raw_hand_ins[*at].name.to_lowercase());
        names.filter(|name| !name.is_empty()).collect()
    }

    /// If a guessed student's hand-ins bear several typed names, they are a list of many students' work. The guess is
    /// dropped wherever the typed name disagrees with it.
    fn drop_wrong_guesses(&mut self) {
        for group in self.grouped(|raw| raw.is_guessed().then(|| key(raw))) {
            if self.typed_names(&group).len() > 1 {
                for at in group {
                    let raw = &mut self.raw_hand_ins[at];
                    raw.who.take_if(|who| !raw.name.is_empty() && !agrees(&raw.name, &who.name));
                }
            }
        }
    }

    /// An address that sends under several names is a mailing list's, and tells nobody apart.
    fn split_mailing_lists(&mut self) {
        for group in self.grouped(|raw| (raw.who.as_ref()?.basis == Basis::Sender).then(|| key(raw))) {
            let mut names = group.iter().filter_map(|at| self.raw_hand_ins[*at].who.as_ref()).map(|who| &who.name);
            let first = names.find(|name| !name.is_empty());
            if first.is_some_and(|first| names.any(|name| !name.is_empty() && !are_alike(first, name))) {
                for at in group {
                    self.raw_hand_ins[at]
                        .who
                        .iter_mut()
                        .filter(|who| !who.name.is_empty())
                        .for_each(|who| who.ids.clear());
                }
            }
        }
    }

    /// Handles a guessed student whose files for one task seem, by their names, to be several people's. A Canvas guess
    /// is dropped, unless other students' files confirm the naming pattern. A mail's sender gets a doubt.
    fn check_guessed_owners(&mut self) {
        let is_from_canvas = paths::is_canvas(self.raw_hand_ins.iter().flat_map(|raw| &raw.who));
        for group in self.grouped(|raw| (raw.is_guessed() && raw.name.is_empty()).then(|| (key(raw), raw.task.clone())))
        {
            let Some(who) = self.raw_hand_ins[group[0]].who.clone() else {
                continue;
            };
            let paths: Vec<String> = group
                .iter()
                .map(|at| original_file_name(&self.pile.files[self.raw_hand_ins[*at].file], &who))
                .collect();
            let names = owners::names(&paths.iter().map(String::as_str).collect::<Vec<_>>());
            let names: BTreeSet<String> = names.into_iter().filter(|name| !name.is_empty()).collect();
            // Canvas gives the files of one student different names.
            let files: BTreeSet<usize> = group.iter().map(|at| self.raw_hand_ins[*at].file).collect();
            let has_duplicate_names =
                who.basis == Basis::Canvas && paths.iter().collect::<BTreeSet<_>>().len() < files.len();
            let seems_one_student = names.len() < 2 && !has_duplicate_names;
            if seems_one_student || who.basis == Basis::Canvas && is_from_canvas {
                continue;
            }
            if who.basis == Basis::Canvas {
                group.iter().for_each(|at| self.raw_hand_ins[*at].who = None);
                continue;
            }
            let (sender, names) = (signed(&who.name, &who.ids.concat()), quoted(names.iter()));
            let why = say!(
                self.lang,
                "{sender} sent several files for one task, which may be the work of several students: {names}",
                "{sender} 为同一任务发来了多个文件，它们可能属于不同的学生：{names}"
            );
            self.doubt(&group, &why, Remedy::Roster);
        }
    }

    fn check_rounded_ids(&mut self) {
        for group in
            self.grouped(|raw| raw.who.as_ref().filter(|who| who.basis == Basis::Columns)?.ids.first().cloned())
        {
            let mut ids = self.raw_hand_ins[group[0]].who.iter().flat_map(|who| &who.ids);
            if let Some(why) = ids.find(|id| is_rounded(id)).map(|id| rounded_words(id, self.lang)) {
                self.doubt(&group, &why, Remedy::OtherFile);
            }
        }
    }

    /// Gives each nameless link the only name that was typed in its file, or else the file's path. In the second case,
    /// adds a doubt if the file seems to hold several students' work.
    fn name_the_nameless(&mut self) {
        let is_named = |raw: &&RawHandIn| raw.who.as_ref().is_some_and(|who| who.basis == Basis::Columns);
        let named_tables: BTreeSet<usize> = self.raw_hand_ins.iter().filter(is_named).map(|raw| raw.file).collect();
        for group in self.grouped(|raw| (raw.who.is_none() && raw.program.is_none()).then_some(raw.file)) {
            let (typed_name_count, file) = (self.typed_names(&group).len(), self.raw_hand_ins[group[0]].file);
            let (nameless, named): (Vec<usize>, Vec<usize>) =
                group.iter().partition(|at| self.raw_hand_ins[**at].name.is_empty());
            let is_table = group.iter().any(|at| !self.raw_hand_ins[*at].source.cells.is_empty());
            let (name, basis) = match typed_name_count {
                1 if !is_table => (self.raw_hand_ins[named[0]].name.clone(), Basis::Typed),
                _ => (self.pile.files[file].clone(), Basis::File),
            };
            let work: BTreeSet<_> =
                nameless.iter().map(|at| (&self.raw_hand_ins[*at].task, &self.raw_hand_ins[*at].link)).collect();
            let tasks: BTreeSet<_> = work.iter().map(|(task, _)| *task).collect();
            let rows: BTreeSet<_> = nameless.iter().map(|at| &self.raw_hand_ins[*at].source.cells).collect();
            let has_task_with_several_links =
                work.iter().filter(|(task, _)| task.is_some()).count() > tasks.iter().filter(|it| it.is_some()).count();
            let has_named_rows = named_tables.contains(&file);
            let seems_shared = typed_name_count > 0 || has_named_rows || has_task_with_several_links || rows.len() > 1;
            if basis == Basis::File && seems_shared {
                let count = nameless.len();
                let why = say!(
                    self.lang,
                    "it seems to hold the work of several students, and nothing says whose some links are: {count}",
                    "其中似乎有多名学生的作业，而有 {count} 个链接看不出属于谁"
                );
                self.doubt(&nameless, &why, if is_table { Remedy::Roster } else { Remedy::Correction });
            }
            for at in group {
                let raw = &mut self.raw_hand_ins[at];
                raw.source.is_shared |= typed_name_count > 1;
                if raw.name.is_empty() {
                    (raw.name, raw.basis) = (name.clone(), basis);
                }
            }
        }
    }

    /// Where each student has a folder, a name that was typed in two of them may be that of two people.
    fn check_typed_names(&mut self) {
        let is_typed = |raw: &RawHandIn| raw.who.is_none() && raw.basis == Basis::Typed && raw.program.is_none();
        let files = self.pile.files.iter().map(String::as_str);
        let folders: Vec<&str> = files.map(|path| path.rsplit_once(['/', '\\']).map_or("", |it| it.0)).collect();
        let mut typed = BTreeMap::<&str, BTreeSet<String>>::new();
        for raw in self.raw_hand_ins.iter().filter(|raw| is_typed(raw)) {
            typed.entry(folders[raw.file]).or_default().insert(key(raw));
        }
        let mut doubts = Vec::new();
        // An ID that was typed too tells namesakes apart.
        for group in self.grouped(|raw| (is_typed(raw) && unsigned(&raw.name).1.is_none()).then(|| key(raw))) {
            let folders_with_name: BTreeSet<&str> =
                group.iter().map(|at| folders[self.raw_hand_ins[*at].file]).collect();
            // A folder is personal if only one name was typed in it.
            let personal: Vec<&str> = folders_with_name.into_iter().filter(|folder| typed[folder].len() == 1).collect();
            if let Some([one, other]) = personal.windows(2).find(|pair| owners::are_of_two(pair[0], pair[1])) {
                let name = &self.raw_hand_ins[group[0]].name;
                let why = say!(
                    self.lang,
                    "the name {name:?} is typed in both {one:?} and {other:?}, which may be the folders of two students",
                    "{one:?} 和 {other:?} 中都填写了姓名 {name:?}，而它们可能是两名学生的文件夹"
                );
                doubts.push((group, why));
            }
        }
        doubts.iter().for_each(|(group, why)| self.local_doubt(group, why, Remedy::Roster));
    }

    /// One folder with all programs may be a student's, or the place where the teacher saved everybody's.
    fn check_sole_owner(&mut self) {
        let owners = self.grouped(|raw| (raw.basis == Basis::Folder).then(|| key(raw)));
        for group in self.grouped(|raw| (raw.basis == Basis::Folder && owners.len() == 1).then(|| raw.task.clone())) {
            if group.iter().any(|at| self.raw_hand_ins[*at].program != self.raw_hand_ins[group[0]].program) {
                let (count, name) = (group.len(), &self.raw_hand_ins[group[0]].name);
                let why = say!(
                    self.lang,
                    "this is one of {count} programs for one assignment that differ, and all bear the one name {name:?}",
                    "同一编程作业有 {count} 份不尽相同的程序，这是其中之一，而它们只有同一个名字 {name:?}"
                );
                self.doubt(&group, &why, Remedy::Correction);
            }
        }
    }

    /// Names the students of the programs that bear no name, and that no platform has named.
    fn name_owners(&mut self) {
        let unnamed = self
            .raw_hand_ins
            .iter_mut()
            .filter(|raw| raw.program.is_some() && raw.who.is_none() && raw.name.is_empty());
        let unnamed: Vec<_> = unnamed.collect();
        let paths: Vec<&str> = unnamed.iter().map(|raw| &*self.pile.files[raw.file]).collect();
        let (names, mut seen) = (owners::names(&paths), BTreeSet::new());
        for ((raw, name), path) in unnamed.into_iter().zip(names).zip(paths) {
            if !name.is_empty() && !seen.insert((name.to_lowercase(), raw.task.clone())) {
                let words = say!(
                    self.lang,
                    "{path}: taken as a further program of {name} for the same assignment; the best one counts",
                    "{path}：已视为 {name} 为同一编程作业提交的又一份程序；按最好的一份计分"
                );
                self.pile.notes.push(Note { words: words.replace(char::is_control, ""), is_loss: false });
            }
            (raw.name, raw.basis) =
                if name.is_empty() { (path.to_owned(), Basis::File) } else { (name, Basis::Folder) };
        }
    }
}

fn quoted<'a>(names: impl Iterator<Item = &'a String>) -> String {
    names.take(QUOTED_MAX).map(|name| format!("{name:?}")).collect::<Vec<_>>().join(", ")
}

/// A path without what Canvas put before the file's name, or without the mails that the file lies in.
fn original_file_name(path: &str, who: &Who) -> String {
    let file = paths::parts(path).next_back().unwrap_or(path);
    match who.basis {
        // `NAME_USER_UPLOAD_original.py`, with `LATE` after the name if it was late.
        Basis::Canvas => file.replace("_LATE_", "_").splitn(4, '_').last().unwrap_or(file).to_owned(),
        // In an attached archive, the folders may name students, so they are kept.
        _ if path.contains(".zip/") && path.rfind(".zip/") > path.rfind(".eml/") => {
            path.rsplit(".zip/").next().unwrap_or(file).to_owned()
        }
        _ if file.ends_with(".eml") => String::new(),
        _ => file.to_owned(),
    }
}

/// The key by which hand-ins are grouped. Its prefix keeps equal numbers from different numbering schemes apart.
fn key(raw: &RawHandIn) -> String {
    let (typed_name, typed_id) = unsigned_retyped(&raw.name);
    let name = match &raw.who {
        // A group's number can be a participant's too.
        Some(who) if who.basis == Basis::Moodle => return format!("moodle {} {}", who.ids[0], who.name),
        // Students may have filled in the row themselves, so each of its cells is a clue.
        Some(who) if who.basis == Basis::Columns && who.has_id() => return format!("row {:?} {}", who.ids, who.name),
        Some(who) if who.has_id() => {
            // 0 is an ID that students know, 1 a number from Canvas, and 2 a number from Brightspace.
            let kind = if who.basis == Basis::Brightspace { 2 } else { u8::from(who.has_number) };
            return format!("id {kind} {}", who.ids[0]);
        }
        Some(who) => &who.name,
        None => typed_name,
    };
    let words: Vec<&str> = name.split_whitespace().collect();
    format!("name {} {}", words.join(" ").to_lowercase(), plain_id(typed_id.unwrap_or_default()))
}

fn student(raw: &RawHandIn, receipts: &Receipts) -> Student {
    let typed = unsigned(&raw.name).0;
    let account_name = raw.who.as_ref().map_or("", |who| match &*who.name {
        "" => receipts.get(&who.ids[0]).map_or("", String::as_str),
        name => name,
    });
    let name = match &raw.who {
        None => &*raw.name,
        Some(who) if who.basis.is_guess() && agrees(typed, &who.name) => typed,
        Some(_) if !account_name.is_empty() => account_name,
        Some(who) if typed.is_empty() => who.ids[0].as_str(),
        Some(_) => typed,
    };
    Student {
        name: name.to_owned(),
        ids: raw.who.as_ref().map_or_else(Vec::new, |who| who.ids.clone()),
        account_name: account_name.to_owned(),
        basis: raw.who.as_ref().map_or(raw.basis, |who| who.basis),
        has_number: raw.who.as_ref().is_some_and(|who| who.has_number),
        sources: Vec::new(),
    }
}

/// Removes the rest of an assignment's title from a user name. Blackboard's file names begin `TITLE_USER`, and both may
/// contain underscores, so the user names in its receipts decide.
pub(crate) fn mend_user_name(who: &mut Who, receipts: &Receipts) {
    if let (Basis::Blackboard, [id]) = (who.basis, &mut who.ids[..]) {
        let mut ends = id.match_indices('_').map(|(at, _)| id[at + 1..].to_owned());
        if let Some(end) = ends.find(|end| receipts.contains_key(end)).filter(|_| !receipts.contains_key(id)) {
            *id = end;
        }
    }
}

fn tell_namesakes_apart(students: &mut [Student]) {
    let id = |student: &Student| {
        let typed = || student.sources.iter().find_map(|source| unsigned(&source.typed).1);
        student.ids.first().map(String::as_str).or_else(typed).map(str::to_owned)
    };
    let mut ids = BTreeMap::<String, BTreeSet<String>>::new();
    for student in students.iter() {
        ids.entry(student.name.clone()).or_default().extend(id(student));
    }
    for student in students {
        if let Some(id) = id(student).filter(|_| ids[&student.name].len() > 1) {
            student.name = signed(&student.name, &id);
        }
    }
}
