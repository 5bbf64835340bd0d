//! What was handed in and could not be read. It is named with its student, and withholds a mark that it could raise.

use super::{Mark, Marks};
use crate::hand_in::{Doubt, Lack, MaySolve, Remedy, Source};
use crate::identity::class::{Author, Class};
use crate::identity::work::{Fit, Rows};
use crate::replay::check::Checked;
use engine::i18n::{Lang, say};
use std::collections::{BTreeMap, BTreeSet};

/// A link that could not be played.
pub(super) fn of_link(hand_in: &Checked) -> Option<Lack> {
    let may_solve = hand_in.task.clone().map_or(MaySolve::Any, MaySolve::Task);
    (hand_in.is_unread && !hand_in.grade.solved).then(|| Lack { words: hand_in.grade.why.clone(), may_solve })
}

/// Gives each mark the unread files of its authors, and those `unowned` ones that lie with their work or bear their name.
pub(super) fn note(marks: &mut [Mark], authors: &[Vec<&Author<'_>>], class: &Class<'_>, unowned: &[Source]) {
    let folder = |path: &str| path.rfind(['/', '\\']).unwrap_or(0);
    let mut rows_by_path = BTreeMap::<&str, BTreeSet<&Rows>>::new();
    for author in class.authors.iter().filter(|_| !unowned.is_empty()) {
        for path in author.sources.iter().flat_map(|it| [&*it.path, &it.path[..folder(&it.path)]]) {
            rows_by_path.entry(path).or_default().insert(&author.rows);
        }
    }
    for (source, lack) in unowned.iter().filter_map(|source| Some((source, source.lack.as_ref()?))) {
        let in_folder = rows_by_path.get(&source.path[..folder(&source.path)]).filter(|authors| authors.len() == 1);
        let mut rows = Rows::from_iter(class.roster.in_path(source, None).into_iter().flat_map(|(rows, _)| rows));
        if let Some(Fit::Found(members, _)) = class.roster.group_in(source).filter(|_| rows.is_empty()) {
            rows = members;
        }
        let beside = rows_by_path.get(&*source.path).or(in_folder.filter(|_| rows.is_empty()));
        rows.extend(beside.into_iter().flatten().copied().flatten());
        for row in rows {
            marks[row].notes.push(lack.words.clone());
            marks[row].unread.push(lack.clone());
        }
    }
    for (mark, authors) in marks.iter_mut().zip(authors) {
        let lacks = authors.iter().flat_map(|author| &author.sources).filter_map(|source| source.lack.clone());
        mark.unread.extend(lacks.filter(|lack| lack.may_solve != MaySolve::Nothing));
    }
}

impl Marks {
    /// A warning for each student whose mark is given although something of theirs was not read.
    pub fn unread_cautions(&self, lang: Lang) -> Vec<String> {
        let given = self.marks.iter().filter(|mark| !mark.is_withheld);
        given.filter_map(|mark| self.unread_words(mark, |_| true, lang)).collect()
    }

    /// The student's name with their unread work that `is_wanted`, if there is any.
    fn unread_words(&self, mark: &Mark, is_wanted: impl Fn(&&Lack) -> bool, lang: Lang) -> Option<String> {
        let what = kit::distinct(mark.unread.iter().filter(is_wanted).map(|lack| &*lack.words)).join(" | ");
        (!what.is_empty())
            .then(|| say!(lang, "{}: {what}", "{}：{what}", self.full_name(mark)).replace(char::is_control, " "))
    }

    /// Withholds each mark that unread work could raise, and adds a doubt that names the work.
    pub(super) fn withhold_for_unread(&mut self, lang: Lang) {
        for at in 0..self.marks.len() {
            let mark = &self.marks[at];
            let Some(words) = self.unread_words(mark, |lack| !mark.is_withheld && self.could_raise(mark, lack), lang)
            else {
                continue;
            };
            self.doubts.push(Doubt::new(&words, Remedy::Unread).local());
            let mark = &mut self.marks[at];
            (mark.is_withheld, mark.is_unsure) = (true, false);
            mark.notes.insert(0, say!(lang, "no marks yet: some work could not be read", "暂无成绩：有作业无法读取"));
        }
    }

    fn could_raise(&self, mark: &Mark, lack: &Lack) -> bool {
        let lacks_point = |best: &Option<usize>| best.is_none_or(|best| !self.findings[best].counts);
        self.tasks.iter().zip(&mark.hand_ins).filter(|(_, best)| lacks_point(best)).any(|(task, _)| {
            match &lack.may_solve {
                MaySolve::Nothing => false,
                MaySolve::Task(own) => own == task,
                MaySolve::Programs => task.split('/').next() == Some(workshop::ID),
                MaySolve::Any => true,
            }
        })
    }
}
