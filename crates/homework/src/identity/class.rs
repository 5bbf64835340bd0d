//! Groups a class's hand-ins by author, who is a student or a group.
//!
//! Each source (a file or a table's row) is matched against the roster, which gives a `Fit`. Sources that match the
//! same roster rows have one author. An ambiguous match becomes a `Doubt`, which the teacher must settle.

use super::clues;
use super::folders::{self, Work};
use super::listed::{Listed, group_parts};
use super::near;
use super::roster::{By, Fit, Roster, Rows};
use crate::hand_in::names::{are_alike, with_local_part, words_of};
use crate::hand_in::who::Basis;
use crate::hand_in::{Doubt, Remedy, Source, Student};
use crate::seat::{plain_id, unsigned};
use engine::i18n::{Lang, say};
use std::collections::{BTreeMap, BTreeSet};

/// The most students that one message names.
pub(crate) const OTHERS_NAMED: usize = 3;

/// A student or a group, with all that they handed in.
pub struct Author<'a> {
    /// The student of the author's first hand-in.
    pub student: &'a Student,
    pub name: &'a str,
    /// Their rows in the roster, and how those were found.
    pub rows: Rows,
    pub by: Option<By>,
    pub sources: Vec<&'a Source>,
    pub ids: BTreeSet<&'a str>,
    /// The IDs that they typed, as in `Ada (s101)`, each with whether the typed name is their own.
    pub signed: BTreeMap<String, bool>,
    /// Whether it is in doubt whose some of their work is.
    pub is_doubtful: bool,
}

/// The authors of all hand-ins, matched against the roster `listed`, which may be empty.
pub struct Class<'a> {
    pub authors: Vec<Author<'a>>,
    pub doubts: Vec<Doubt>,
    /// The doubts about unmatched work whose name or ID is nearly a listed student's.
    pub near_misses: Vec<Doubt>,
    /// The indexes of the doubts in `Pile::doubts` that the roster has not settled.
    pub unsettled: BTreeSet<usize>,
    /// The rows that the work of a local doubt may belong to.
    pub doubtful_rows: Rows,
    /// `author_indexes[student][source]` is an index into `authors`.
    pub author_indexes: Vec<Vec<usize>>,
    /// For each row that names a folder with work, a path in that folder.
    pub named_paths: BTreeMap<usize, &'a str>,
    pub listed: &'a [Listed],
    pub lang: Lang,
}

impl<'a> Class<'a> {
    /// Those who only typed their names, with one of the IDs `same_students`, become one author. `solved` has the tasks
    /// that each student's hand-ins solve.
    pub fn new(
        students: &'a [Student],
        solved: &[BTreeSet<&str>],
        listed: &'a [Listed],
        same_students: &BTreeSet<String>,
        lang: Lang,
    ) -> Self {
        let roster = (!listed.is_empty()).then(|| Roster::new(listed, students));
        let mut work = match_sources(students, roster.as_ref());
        let (doubts, named_paths) =
            roster.as_ref().map(|roster| folders::share(roster, &mut work, lang)).unwrap_or_default();
        let near_misses =
            roster.map(|roster| near::settle(&roster, &mut work, solved, same_students, lang)).unwrap_or_default();
        let mut class = Self {
            authors: Vec::new(),
            doubts,
            near_misses,
            unsettled: BTreeSet::new(),
            doubtful_rows: Rows::new(),
            author_indexes: vec![Vec::new(); students.len()],
            named_paths,
            listed,
            lang,
        };
        // An author is keyed by roster rows (`Ok`), or without a match by the student's index (`Err`).
        let mut index_by_key = BTreeMap::<Result<Rows, usize>, usize>::new();
        let mut first_with_id = BTreeMap::new();
        for Work { at, student, source, fit } in work {
            let same_id = student.signed.keys().chain(&student.ids).find(|id| same_students.contains(*id));
            let first = same_id
                .filter(|_| student.basis == Basis::Typed)
                .map_or(at, |id| *first_with_id.entry(id).or_insert(at));
            let is_doubtful = match fit {
                Fit::Found(..) => false,
                Fit::Nobody => source.doubt.is_some() && same_id.is_none(),
                Fit::Several(_) | Fit::Mixed(_) | Fit::Near(_) => true,
            };
            let (rows, by) = class.rows_or_doubt(student, source, fit).unzip();
            let author_index = *index_by_key.entry(rows.clone().ok_or(first)).or_insert(class.authors.len());
            if author_index == class.authors.len() {
                let rows = rows.unwrap_or_default();
                let row = rows
                    .first()
                    .map(|row| &*listed[*row].name)
                    .filter(|name| by != Some(By::Group) && !name.is_empty());
                let (name, sources) = (row.unwrap_or(&student.name), Vec::new());
                class.authors.push(Author {
                    student,
                    name,
                    rows,
                    by,
                    sources,
                    ids: BTreeSet::new(),
                    signed: BTreeMap::new(),
                    is_doubtful: false,
                });
            }
            class.authors[author_index].is_doubtful |= is_doubtful;
            class.join(author_index, student, source);
            class.author_indexes[at].push(author_index);
        }
        class.doubt_split_groups();
        class.doubts.dedup();
        class
    }

    /// The cell "Team 1, Tuesday" may name one group or two, and is read both ways. Adds a doubt if work came both from
    /// "Team 1, Tuesday" and from "Team 1".
    fn doubt_split_groups(&mut self) {
        let groups = self.authors.iter().filter(|it| it.by == Some(By::Group));
        let groups: BTreeMap<&str, &Rows> = groups.map(|it| (it.name, &it.rows)).collect();
        for (whole, members) in &groups {
            let is_mixed = |part: &&str| part != whole && groups.get(part).is_some_and(|it| !it.is_disjoint(members));
            if let Some(part) = group_parts(whole).find(is_mixed) {
                let why = say!(
                    self.lang,
                    "the members of {whole:?} may also be in {part:?}. If each student has one group, title that column `group`",
                    "{whole:?} 的成员可能也属于 {part:?}。如果每名学生只有一个小组，请把该列的列名写成“组名”"
                );
                self.doubts.push(Doubt::new(&why, Remedy::OtherFile));
            }
        }
    }

    /// The first of these students, for a message.
    fn names(&self, rows: &Rows) -> String {
        let names = rows.iter().take(OTHERS_NAMED).map(|row| self.listed[*row].full_name());
        Vec::from_iter(names).join(self.lang.pick(", ", "、"))
    }

    /// The rows of a clear match, and how they were found. An ambiguous match adds a doubt instead.
    fn rows_or_doubt(&mut self, student: &Student, source: &Source, fit: Fit) -> Option<(Rows, By)> {
        let (lang, who) = (self.lang, &student.name);
        let mut is_local = false;
        if let Fit::Several(rows) | Fit::Mixed(rows) | Fit::Near(rows) = &fit {
            self.doubtful_rows.extend(rows);
            // Work from Moodle under a name that none of these has is a group's. The list then lacks everybody's groups.
            let is_namesake = |row: &usize| are_alike(unsigned(who).0, &self.listed[*row].name);
            is_local = student.basis != Basis::Moodle || rows.iter().any(is_namesake);
        }
        let names = |rows: Rows| self.names(&rows);
        let (why, remedy) = match fit {
            Fit::Found(rows, By::Group)
                if rows.len() == 1 && rows.iter().any(|row| self.listed[*row].may_be_merged) =>
            {
                (
                    say!(
                        lang,
                        "the list gives this group only one member, {}, and the next row no group; write the group into every row",
                        "名单中这个小组只有一名成员 {}，而下一行没有小组；请在每一行都写上小组",
                        names(rows)
                    ),
                    Remedy::OtherFile,
                )
            }
            Fit::Found(rows, by) => return Some((rows, by)),
            Fit::Nobody | Fit::Near(_) => {
                self.unsettled.extend(source.doubt);
                return None;
            }
            Fit::Several(rows) if student.basis == Basis::Moodle && !self.listed[0].is_participant => (
                say!(
                    lang,
                    "the work of {who} fits several students: {}. Take the assignment's grading worksheet, which tells them apart",
                    "{who} 的作业对得上多名学生：{}。请改用该作业的评分工作表，它能区分这些学生",
                    names(rows)
                ),
                Remedy::OtherFile,
            ),
            Fit::Several(rows) => (
                say!(
                    lang,
                    "the work of {who} fits several students: {}",
                    "{who} 的作业对得上多名学生：{}",
                    names(rows)
                ),
                Remedy::Correction,
            ),
            Fit::Mixed(rows) => (
                say!(
                    lang,
                    "the work of {who} has one student's ID and another's name: {}",
                    "{who} 的作业带着一名学生的标识和另一名学生的姓名：{}",
                    names(rows)
                ),
                Remedy::Correction,
            ),
        };
        let path = &source.path;
        self.doubts.push(Doubt { is_local, ..Doubt::new(&say!(lang, "{path}: {why}", "{path}：{why}"), remedy) });
        None
    }

    /// Adds a source to an author. Adds a doubt if that merges two accounts of one platform.
    fn join(&mut self, author_index: usize, student: &'a Student, source: &'a Source) {
        let author = &mut self.authors[author_index];
        let (first, name) = (author.student, author.name);
        // Two accounts of one platform are two people, or two groups.
        let is_other_group = || {
            let [one, other] = [first, student].map(|it| unsigned(&it.name).0);
            student.basis == Basis::Moodle && one != other && words_of(one).concat() == words_of(other).concat()
        };
        let is_account =
            student.basis.is_platform() && student.has_number && (author.by != Some(By::Group) || is_other_group());
        if is_account && first.basis == student.basis && first.ids != student.ids {
            let (one, other) = (&first.name, &student.name);
            let why = say!(
                self.lang,
                "the work of both {one} and {other} fits {name}. Take the list that the platform exports for this assignment",
                "{one} 和 {other} 的作业都对得上 {name}。请改用平台为这份作业导出的名单"
            );
            self.doubts.push(Doubt::new(&why, Remedy::OtherFile));
        }
        author.sources.push(source);
        author.ids.extend(student.ids.iter().flat_map(|id| with_local_part(id)));
        if let Some((id, is_own_name)) =
            unsigned(&source.typed).1.and_then(|id| student.signed.get_key_value(&plain_id(id)))
        {
            *author.signed.entry(id.clone()).or_default() |= *is_own_name;
        }
    }
}

/// Matches each source of each student against the roster.
fn match_sources<'a>(students: &'a [Student], roster: Option<&Roster<'_>>) -> Vec<Work<'a>> {
    let mut work = Vec::new();
    for (at, student) in students.iter().enumerate() {
        let fit = |source: &Source| roster.map_or(Fit::Nobody, |roster| clues::fit(roster, student, source));
        let mut fits: Vec<Fit> = student.sources.iter().map(fit).collect();
        propagate_match(student, &mut fits);
        work.extend(student.sources.iter().zip(fits).map(|(source, fit)| Work { at, student, source, fit }));
    }
    work
}

/// If a platform or a table identified the student, and all matched sources agree, applies that match to the student's
/// other sources too.
fn propagate_match(student: &Student, fits: &mut [Fit]) {
    let is_sure = (student.basis.is_platform() || student.basis == Basis::Columns)
        && student.sources.iter().all(|it| it.doubt.is_none());
    // A row with this student's ID and another's name stays in doubt.
    let mut rows = student.sources.iter().zip(&*fits);
    if rows.any(|(source, fit)| source.row_name.is_some() && matches!(fit, Fit::Mixed(_))) {
        return;
    }
    let mut found = fits.iter().filter(|fit| matches!(fit, Fit::Found(..)));
    let rows = |fit: &Fit| {
        if let Fit::Found(rows, _) = fit { Some(rows.clone()) } else { None }
    };
    if let Some(first) = found.next().filter(|first| is_sure && found.all(|other| rows(other) == rows(first))).cloned()
    {
        fits.fill(first);
    }
}
