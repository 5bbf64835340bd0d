//! Finds whose each piece of work is, applies the teacher's answers, and joins the work that has one author.

use super::answers::{Answers, work_label};
use super::listed::{Listed, group_parts};
use super::roster::Roster;
use super::work::{By, Fit, Open, Rows, Why, Work};
use super::{clues, folders, unlisted};
use crate::hand_in::names::{id_key, name_key, words_of};
use crate::hand_in::who::Basis;
use crate::hand_in::{Doubt, Remedy, Source, Student};
use engine::i18n::{Lang, say};
use std::collections::{BTreeMap, BTreeSet};

/// The students among whom work is assigned.
#[derive(Copy, Clone)]
pub enum List<'a> {
    /// A gradebook or a roster.
    Given(&'a [Listed]),
    Made(&'a unlisted::Unlisted),
}

/// A student or a group, with all that they handed in; or work that is nobody's, or nobody's yet.
pub struct Author<'a> {
    /// The student of the author's first hand-in.
    pub student: &'a Student,
    pub name: &'a str,
    /// Their rows in the list, and how those were found.
    pub rows: Rows,
    pub by: Option<By>,
    pub sources: Vec<&'a Source>,
    /// Whether the work awaits the teacher's answer.
    pub is_open: bool,
}

pub struct Class<'a> {
    pub roster: Roster<'a>,
    /// Whether the teacher has given a list.
    pub has_list: bool,
    pub answers: Answers<'a>,
    /// The work of each source of each student, in their order.
    pub work: Vec<Work<'a>>,
    /// The index in `work` at which each student's begins.
    first_work: Vec<usize>,
    pub authors: Vec<Author<'a>>,
    /// The index in `authors` for each of `work`.
    pub author_indexes: Vec<usize>,
    pub doubts: Vec<Doubt>,
    /// The indexes of the doubts in `Pile::doubts` that no list has settled.
    pub unsettled: BTreeSet<usize>,
    /// For each row that names a folder with work, a path in that folder.
    pub named_paths: BTreeMap<usize, &'a str>,
    pub lang: Lang,
}

impl<'a> Class<'a> {
    pub fn new(students: &'a [Student], list: List<'a>, given_answers: &'a [String], lang: Lang) -> Self {
        let roster = match list {
            List::Given(listed) => Roster::new(listed, students),
            List::Made(made) => Roster::new(&made.listed, students),
        };
        let (mut work, mut first_work) = (Vec::new(), Vec::new());
        for (at, student) in students.iter().enumerate() {
            first_work.push(work.len());
            for source in &student.sources {
                let fit = match list {
                    List::Given(_) => clues::fit(&roster, student, source),
                    List::Made(made) => match made.rows[at] {
                        Some(row) => clues::fit_unlisted(&roster, row, source),
                        None => clues::fit(&roster, student, source),
                    },
                };
                work.push(Work { student, source, fit, answer: None });
            }
        }
        let has_list = matches!(list, List::Given(_));
        if !has_list || roster.names.is_empty() {
            open_shared_ids(&mut work, &roster);
        }
        open_merged_accounts(&mut work);
        let (doubts, named_paths) = folders::share(&roster, &mut work, lang);
        let mut class = Self {
            answers: Answers::new(given_answers, &roster),
            unsettled: unsettled(&work, has_list),
            roster,
            has_list,
            work,
            first_work,
            authors: Vec::new(),
            author_indexes: Vec::new(),
            doubts,
            named_paths,
            lang,
        };
        for work in class.work.iter_mut().filter(|work| work.open().is_some()) {
            work.answer = class.answers.about(work, &class.roster);
        }
        class.join_authors();
        class.doubt_groups();
        class
    }

    /// The index in `work` of a student's source.
    pub fn work_index(&self, student: usize, source: usize) -> usize {
        self.first_work[student] + source
    }

    /// Whether a doubt about the file of this work is unsettled. Nobody is then asked whose it is.
    pub fn is_doubtful(&self, source: &Source) -> bool {
        source.doubt.is_some_and(|doubt| self.unsettled.contains(&doubt))
    }

    fn join_authors(&mut self) {
        // Work without rows is told apart by its label.
        let mut index_by_key = BTreeMap::<Result<&Rows, String>, usize>::new();
        for work in &self.work {
            let (rows, by) = work.owners().unzip();
            let index = *index_by_key.entry(rows.ok_or_else(|| work_label(work))).or_insert(self.authors.len());
            if index == self.authors.len() {
                let (student, rows) = (work.student, rows.cloned().unwrap_or_default());
                let listed = rows.first().map(|row| &*self.roster.listed[*row].name);
                let name = listed.filter(|name| by != Some(By::Group) && !name.is_empty()).unwrap_or(&student.name);
                self.authors.push(Author {
                    student,
                    name,
                    rows,
                    by,
                    sources: Vec::new(),
                    is_open: work.open().is_some(),
                });
            }
            self.authors[index].sources.push(work.source);
            self.author_indexes.push(index);
        }
    }

    /// Adds a doubt for each group whose members the list may not show rightly.
    fn doubt_groups(&mut self) {
        let groups = self.authors.iter().filter(|it| it.by == Some(By::Group));
        let groups: BTreeMap<&str, &Rows> = groups.map(|it| (it.name, &it.rows)).collect();
        for (whole, members) in &groups {
            // The cell "Team 1, Tuesday" may name one group or two, and is read both ways.
            let is_mixed = |part: &&str| part != whole && groups.get(part).is_some_and(|it| !it.is_disjoint(members));
            if let Some(part) = group_parts(whole).find(is_mixed) {
                let why = say!(
                    self.lang,
                    "the members of {whole:?} may also be in {part:?}. If each student has one group, title that column `group`",
                    "{whole:?} 的成员可能也属于 {part:?}。如果每名学生只有一个小组，请把该列的列名写成“组名”"
                );
                self.doubts.push(Doubt::new(&why, Remedy::OtherFile));
            }
            let first = members.first().map(|row| &self.roster.listed[*row]);
            if let Some(only) = first.filter(|it| members.len() == 1 && it.may_be_merged) {
                let why = say!(
                    self.lang,
                    "the list gives the group of {whole:?} only one member, {}, and the next row no group; write the group into every row",
                    "名单中 {whole:?} 所在的小组只有一名成员 {}，而下一行没有小组；请在每一行都写上小组",
                    only.full_name()
                );
                self.doubts.push(Doubt::new(&why, Remedy::OtherFile));
            }
        }
    }
}

/// Where no list says which name goes with an ID, an ID that stands beside several names may be that of any of them.
fn open_shared_ids(work: &mut [Work<'_>], roster: &Roster<'_>) {
    let mut names = BTreeMap::<String, BTreeSet<String>>::new();
    for (id, one) in work.iter().filter_map(|one| Some((id_key(one.own_id()?), one))) {
        names.entry(id).or_default().extend(Some(name_key(unlisted::name(one.student))).filter(|it| !it.is_empty()));
    }
    for one in work.iter_mut().filter(|one| one.own_id().is_some_and(|id| names[&id_key(id)].len() > 1)) {
        if let Fit::Found(rows, _) = &one.fit {
            // A list of IDs alone does not show whose ID the other student should have typed.
            let may_be_anybodys = roster.names.is_empty();
            one.fit = Fit::Open(Open { why: Why::SharedId, may_be_anybodys, ..Open::among(rows.clone()) });
        }
    }
}

/// Two accounts of one platform are two people, or two groups, so they cannot both be the same rows.
fn open_merged_accounts(work: &mut [Work<'_>]) {
    let key = |one: &Work<'_>| {
        let Fit::Found(rows, by) = &one.fit else { return None };
        let student = one.student;
        let is_account = student.basis.is_platform() && !student.ids.is_empty();
        // Each member of a group may hand in for it. Moodle's groups are two if their names differ only in signs.
        match by {
            By::Group if student.basis == Basis::Moodle => Some((
                (student.basis, rows.clone(), words_of(&student.account_name).concat()),
                student.account_name.clone(),
            )),
            By::Id | By::Name if is_account => {
                Some(((student.basis, rows.clone(), String::new()), student.ids[0].clone()))
            }
            _ => None,
        }
    };
    let mut accounts = BTreeMap::<_, BTreeSet<String>>::new();
    for (rows, account) in work.iter().filter_map(key) {
        accounts.entry(rows).or_default().insert(account);
    }
    for one in work.iter_mut() {
        if let Some((found, _)) = key(one).filter(|(found, _)| accounts[found].len() > 1) {
            let (_, rows, _) = found;
            one.fit = Fit::Open(Open { may_be_anybodys: true, likeliest: rows.clone(), ..Open::among(rows) });
        }
    }
}

/// The doubts about files that still stand. A list settles one if it assigns any of the work that the doubt is about.
fn unsettled(work: &[Work<'_>], has_list: bool) -> BTreeSet<usize> {
    let doubts = |is_wanted: &dyn Fn(&Work<'_>) -> bool| -> BTreeSet<usize> {
        work.iter().filter(|one| is_wanted(one)).filter_map(|one| one.source.doubt).collect()
    };
    &doubts(&|_| true) - &doubts(&|one| has_list && one.open().is_none_or(|open| !open.named.is_empty()))
}
