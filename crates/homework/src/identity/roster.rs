//! Finds the students of a roster in what came with a hand-in: its path, its row, its sender and the typed name.
//!
//! Texts are searched for runs of words that equal an ID, a name or a group's name. A search gives the matching rows,
//! and what they matched by: `hw2_s101.txt` gives the row with the ID `s101`, and `By::Id`. `clues` ranks the results.
//!
//! An *ID* is one that students know, such as a user name. A *number* is a platform's internal key. A `Source` is the
//! file or table row that held a hand-in, and a *part* is one component of its path.

use super::groups::{Groups, TITLES};
use super::listed::Listed;
use super::name_index::NameIndex;
use crate::hand_in::names::{
    Spelling, are_alike, contradict, plain, searchable, with_local_part, without_accents, words, words_of,
};
use crate::hand_in::who::Basis;
use crate::hand_in::{Source, Student};
use crate::intake::paths::parts as path_parts;
use crate::seat::unsigned;
use std::collections::{BTreeMap, BTreeSet};

/// The most words in a name or an ID.
const WORDS_MAX: usize = 8;

/// Indexes of rows in a roster.
pub type Rows = BTreeSet<usize>;
type Index = BTreeMap<String, Rows>;

/// What a student was found by.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum By {
    Id,
    Name,
    Group,
}

/// The result of matching a hand-in against the roster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fit {
    /// One student's, or all these members'.
    Found(Rows, By),
    /// It could be the work of any of these.
    Several(Rows),
    /// Its ID is one student's, and its name another's.
    Mixed(Rows),
    /// Nobody's, but its name or its ID is nearly that of these, who lack work.
    Near(Rows),
    Nobody,
}

/// A list of students, to be searched.
#[derive(Default)]
pub struct Roster<'a> {
    pub listed: &'a [Listed],
    /// Rows by the platform's internal number for the student.
    numbers: Index,
    ids: Index,
    pub names: NameIndex,
    /// The names without their accents.
    pub unaccented: NameIndex,
    groups: Groups,
    /// Possible groups: the cells under unknown titles in Moodle's grading worksheet.
    others: Groups,
    /// How many parts all paths begin with. Those are the teacher's own folders.
    pub shared: usize,
    /// The names that were typed in each group's files, or that those files bear.
    authors: BTreeMap<Rows, BTreeSet<String>>,
}

impl<'a> Roster<'a> {
    pub fn new(listed: &'a [Listed], students: &[Student]) -> Self {
        let names = NameIndex::new(listed.iter().map(|it| &it.name));
        let unaccented = NameIndex::new(listed.iter().map(|it| without_accents(&it.name)));
        let mut roster = Self { listed, names, unaccented, ..Self::default() };
        for (row, one) in listed.iter().enumerate() {
            let enter = |index: &mut Index, keys: &mut dyn Iterator<Item = String>| {
                keys.for_each(|key| _ = index.entry(key).or_default().insert(row))
            };
            enter(&mut roster.numbers, &mut one.number.iter().cloned());
            enter(&mut roster.ids, &mut one.ids.iter().flat_map(|id| with_local_part(id)).map(plain));
            one.groups.iter().for_each(|name| roster.groups.add(name, row));
            one.others.iter().for_each(|cell| roster.others.add(cell, row));
        }
        let sources = || students.iter().flat_map(|it| &it.sources).filter(|it| !it.path.is_empty());
        if let Some(first) = sources().next().filter(|_| students.len() > 1) {
            let common = |other: &Source| {
                path_parts(&first.path).zip(path_parts(&other.path)).take_while(|(a, b)| a == b).count()
            };
            roster.shared = sources().map(common).min().unwrap_or(0);
        }
        roster.add_columns_in_paths(&sources().collect::<Vec<_>>());
        for source in sources() {
            if let Some(Fit::Found(group, _)) = roster.group_in(source) {
                let member = roster.member_in(source, &group).first().map(|row| listed[*row].name.as_str());
                let author = Some(&*source.typed).filter(|it| !it.is_empty()).or(member).map(plain);
                roster.authors.entry(group).or_default().extend(author);
            }
        }
        roster
    }

    /// Takes a column of an unknown kind for one of IDs if its cells all differ, and stand in at least half of the paths.
    fn add_columns_in_paths(&mut self, sources: &[&Source]) {
        let mut columns = BTreeMap::<&str, Index>::new();
        for (row, one) in self.listed.iter().enumerate() {
            for (title, cell) in one.unique_cells.iter().filter(|it| is_distinctive(&it.1)) {
                columns.entry(title).or_default().entry(plain(cell)).or_default().insert(row);
            }
        }
        columns.retain(|_, column| {
            let rows_in = |source: &&Source| -> Option<Rows> {
                let parts = self.own_parts(source).into_iter();
                parts.flat_map(|part| hits(part, |exact, _| column.get(exact).cloned())).next()
            };
            let found: Vec<Rows> = sources.iter().filter_map(rows_in).collect();
            // A word that all paths have, such as the year, names nobody.
            let varies = sources.len() == 1 || found.iter().any(|rows| *rows != found[0]);
            varies && found.len() * 2 >= sources.len()
        });
        for (cell, rows) in columns.into_values().flatten() {
            self.ids.entry(cell).or_default().extend(rows);
        }
    }

    /// Whether a group's files are one piece of work, and not each member's own.
    pub(crate) fn works_jointly(&self, members: &Rows) -> bool {
        self.authors.get(members).is_none_or(|authors| authors.len() < 2)
    }

    /// Whether it is Moodle's grading worksheet, whose rows are called participants. No other list has Moodle's numbers.
    pub(crate) fn is_worksheet(&self) -> bool {
        self.listed.iter().find(|it| !it.may_be_remark).is_some_and(|it| it.is_participant)
    }

    /// Matches by the group that a platform names, or by its internal number for the student. `None` leaves the
    /// decision to other clues, as when the roster comes from another platform.
    pub fn by_number(&self, student: &Student, source: &Source, name: &str) -> Option<Fit> {
        let possible_group = || {
            let may_be_group = student.basis == Basis::Moodle && self.names.with_name(name).is_empty();
            may_be_group.then(|| self.others.named(name)).flatten()
        };
        // For a group, Moodle's number is the group's own.
        if student.basis.is_platform()
            && let Some(group) = self.groups.named(name).or_else(possible_group)
        {
            return Some(group);
        }
        let number = student.ids.first().filter(|_| student.has_number)?;
        let rows = self.numbers.get(number).cloned().unwrap_or_default();
        let is_alike = rows.iter().any(|row| are_alike(&self.listed[*row].name, name));
        match (student.basis, self.is_worksheet()) {
            // With a different name, the number may be an unlisted group's that equals a student's by chance.
            (Basis::Moodle, true) if !is_alike && !self.groups.is_empty() => Some(Fit::Nobody),
            (Basis::Moodle, true) => Some(self.checked(rows, name).unwrap_or(Fit::Nobody)),
            // The name differs and the path names somebody else, so the file may only look like Canvas's.
            (Basis::Canvas, false) if !is_alike && !self.in_path(source).0.is_subset(&rows) => None,
            (Basis::Canvas | Basis::Columns, false) => self.checked(rows, name),
            _ => None,
        }
    }

    /// Cross-checks `rows`, which were found by ID, against the name beside that ID. `None` if there are no rows.
    pub fn checked(&self, rows: Rows, name: &str) -> Option<Fit> {
        let first = *rows.first()?;
        let by_full_name = Some(self.names.with_name(name)).filter(|rows| !rows.is_empty());
        let is_other_spelling = by_full_name.is_none() && are_alike(&self.listed[first].name, name);
        let by_name = by_full_name.unwrap_or_else(|| self.names.with_words(name));
        let by_both: Rows = rows.intersection(&by_name).copied().collect();
        Some(if by_both.len() == 1 {
            Fit::Found(by_both, By::Id)
        } else if rows.len() > 1 {
            Fit::Several(rows)
        } else if by_name.is_empty() || is_other_spelling {
            Fit::Found(rows, By::Id)
        } else {
            Fit::Mixed(&rows | &by_name)
        })
    }

    /// Removes the rows that have none of `ids`, but a different ID of the same form.
    pub(crate) fn without_contradicted(&self, mut rows: Rows, ids: &[String]) -> Rows {
        rows.retain(|row| {
            let own = &self.listed[*row].ids;
            ids.iter().any(|id| own.contains(id)) || !ids.iter().any(|id| own.iter().any(|other| contradict(id, other)))
        });
        rows
    }

    /// The rows that have one of `ids`, or failing that, the part of one before its `@`.
    pub(crate) fn with_ids(&self, ids: &[String]) -> Rows {
        let whole: Rows = ids.iter().filter_map(|id| self.ids.get(&plain(id))).flatten().copied().collect();
        // What stands before the `@` of a private address may be anybody's user name, unless it has digits.
        let local = ids
            .iter()
            .filter_map(|id| id.split_once('@'))
            .filter(|(user, _)| whole.is_empty() && user.contains(char::is_numeric));
        &whole | &local.filter_map(|(user, _)| self.ids.get(user)).flatten().copied().collect()
    }

    /// The parts of a path that can name its student, the innermost first.
    pub(crate) fn own_parts<'s>(&self, source: &'s Source) -> Vec<&'s str> {
        let parts: Vec<&str> = path_parts(&source.path).skip(self.shared).filter(|_| !source.is_shared).collect();
        // Where nothing shows which folders are the teacher's, only the file and its own folder count against a typed name.
        let most = if self.shared == 0 && !source.typed.is_empty() { 2 } else { parts.len() };
        parts.into_iter().rev().take(most).collect()
    }

    /// The rows whose IDs or names appear in a source's path.
    pub(crate) fn in_path(&self, source: &Source) -> (Rows, By) {
        // In `Ada_7001_assignsubmission_file`, 7001 is Moodle's number. It is removed, lest it match somebody's ID.
        let own = |part: &str| match part.split_once("_assignsubmission_") {
            Some((before, after)) => self.search(&format!("{} {after}", before.trim_end_matches(char::is_numeric))),
            None => match self.search(part) {
                (rows, By::Name) => (self.without_contradicted(rows, &numbers_in(part)), By::Name),
                found => found,
            },
        };
        let found = self.own_parts(source).into_iter().map(own).filter(|found| !found.0.is_empty());
        // An outer folder can choose among namesakes. If it names somebody else, the work could be either's.
        found
            .reduce(|(inner, inner_by), (outer, outer_by)| match &inner & &outer {
                both if both.is_empty() => (&inner | &outer, inner_by),
                both => (both, inner_by.min(outer_by)),
            })
            .unwrap_or((Rows::new(), By::Id))
    }

    /// The `members` whose names share a word with the source's file name.
    pub(crate) fn member_in(&self, source: &Source, members: &Rows) -> Rows {
        let words = self.own_parts(source).first().map_or_else(Vec::new, |file| words_of(file));
        let is_named = |row: &usize| words.iter().any(|word| self.names.has_word(*row, word));
        members.iter().copied().filter(is_named).collect()
    }

    /// The group that a source's cells, path or typed name mention. A text with several mentions is ignored.
    pub(crate) fn group_in(&self, source: &Source) -> Option<Fit> {
        // A group "2" is named by "Group 2", but not by "Sheet 2".
        let found = |text: &str| {
            hits(text, |_, words| {
                let joined = words.concat();
                let is_distinctive = joined.chars().count() > 2 && !joined.chars().all(char::is_numeric);
                let after_group_word = || {
                    let rest = TITLES.iter().find_map(|title| words[0].strip_prefix(title))?;
                    self.groups.in_text(&[&[rest], &words[1..]].concat(), text)
                };
                self.groups.in_text(words, text).filter(|_| is_distinctive).or_else(after_group_word)
            })
        };
        let texts =
            source.cells.iter().map(String::as_str).chain(self.own_parts(source)).chain([unsigned(&source.typed).0]);
        texts
            .filter(|_| !self.groups.is_empty())
            .map(found)
            .find_map(|mut all| if all.len() == 1 { all.pop() } else { None })
            .filter(|fit| !matches!(fit, Fit::Found(members, _) if self.is_section(members)))
    }

    /// Whether a group is made of several smaller ones, as a tutor's is. A folder with its name is not its joint work.
    fn is_section(&self, members: &Rows) -> bool {
        const SAMPLED_MEMBERS: usize = 12;
        let names = members.iter().take(SAMPLED_MEMBERS).flat_map(|row| &self.listed[*row].groups);
        let is_subgroup = |name: &&String| {
            let lists_several = name.contains(", ");
            !lists_several
                && matches!(self.groups.named(name), Some(Fit::Found(rows, _)) if rows != *members && rows.is_subset(members))
        };
        names.collect::<BTreeSet<_>>().into_iter().filter(is_subgroup).count() > 1
    }

    /// The students whose IDs or whole names stand in a text. If some rows fit every match, only those are returned.
    /// The `By` is the strongest among the matches.
    pub fn search(&self, text: &str) -> (Rows, By) {
        let found = hits(text, |exact, words| {
            let number =
                self.numbers.get(exact).filter(|rows| rows.iter().all(|row| !self.listed[*row].is_participant));
            let by_id = self.ids.get(exact).or(number).filter(|_| is_distinctive(exact));
            let by_name = Some(self.names.spelled(&Spelling::of(words))).filter(|rows| !rows.is_empty());
            match (by_id, by_name) {
                (Some(ids), Some(names)) => Some((ids | &names, By::Name)),
                (Some(ids), None) => Some((ids.clone(), By::Id)),
                (None, names) => Some((names?, By::Name)),
            }
        });
        let by = found.iter().map(|(_, by)| *by).min().unwrap_or(By::Id);
        let all = || found.iter().map(|(rows, _)| rows.clone());
        let common = all().reduce(|one, other| &one & &other).filter(|rows| !rows.is_empty());
        (common.unwrap_or_else(|| all().flatten().collect()), by)
    }
}

/// Whether an ID is long enough to be looked for in a text. A short number may be that of a sheet or a copy.
pub(crate) fn is_distinctive(id: &str) -> bool {
    id.len() >= if id.chars().all(char::is_numeric) { 4 } else { 3 }
}

/// The numbers in a part of a path that may be IDs. A short one may count sheets, and one that begins as a year does may
/// be a date.
fn numbers_in(part: &str) -> Vec<String> {
    let is_like_id =
        |word: &String| word.len() >= 4 && !word.starts_with("20") && word.chars().all(|it| it.is_ascii_digit());
    words_of(part).into_iter().filter(is_like_id).collect()
}

/// Calls `look_up` on the runs of consecutive words in `text`, passing each as a substring and as words. Returns the
/// results for the longest matching runs; a run within another match does not count.
pub fn hits<T>(text: &str, look_up: impl Fn(&str, &[&str]) -> Option<T>) -> Vec<T> {
    let text = searchable(text);
    let (words, mut found, mut words_matched) = (words(&text), Vec::new(), 0);
    for (first, word) in words.iter().enumerate() {
        // The year in `2026-03-02` is no ID.
        let is_date = word.len() == 4 && matches!(text.as_bytes()[word.end..], [b'-', _, _, b'-', ..]);
        let mut run = Vec::new();
        let runs = words.iter().enumerate().skip(first).take(WORDS_MAX).filter_map(|(last, end)| {
            run.push(&text[end.clone()]);
            Some((last + 1, look_up(&text[word.start..end.end], &run)?))
        });
        if let Some((end, hit)) = runs.last().filter(|(end, _)| *end > words_matched && !is_date) {
            words_matched = end;
            found.push(hit);
        }
    }
    found
}
