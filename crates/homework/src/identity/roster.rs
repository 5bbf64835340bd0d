//! Finds the students of a roster in what came with a hand-in: its path, its row, its sender and the typed name.
//!
//! Texts are searched for runs of words that equal an ID, a name or a group's name. A search gives the matching rows,
//! and what they matched by: `hw2_s101.txt` gives the row with the ID `s101`, and `By::Id`. Each match is a clue.
//!
//! An *ID* is one that students know, such as a user name. A *number* is a platform's internal key. A `Source` is the
//! file or table row that held a hand-in, and a *part* is one component of its path.

use super::groups::{Groups, TITLES};
use super::listed::Listed;
use super::name_index::NameIndex;
use super::work::{By, Fit, Rows, intersection};
use crate::hand_in::names::{id_key, id_shape, name_key, plain, searchable, with_local_part, words, words_of};
use crate::hand_in::who::Basis;
use crate::hand_in::{Source, Student};
use crate::intake::paths::parts as path_parts;
use crate::seat::{unsigned, unsigned_retyped};
use std::collections::{BTreeMap, BTreeSet};

/// The most words in a name or an ID.
pub const WORDS_MAX: usize = 8;

type Index = BTreeMap<String, Rows>;

/// A list of students, to be searched.
#[derive(Default)]
pub struct Roster<'a> {
    pub listed: &'a [Listed],
    /// Rows by the platform's internal number for the student.
    numbers: Index,
    ids: Index,
    /// The kinds of its IDs.
    id_shapes: BTreeSet<String>,
    /// Whether it has any ID that a student has typed.
    pub has_typed_ids: bool,
    pub names: NameIndex,
    groups: Groups,
    /// Possible groups: the cells under unknown titles in Moodle's grading worksheet.
    others: Groups,
    /// The unknown titles of columns whose cells were found in the paths, and so taken for IDs.
    pub titles_in_paths: Vec<String>,
    /// How many parts all paths begin with. Those are the teacher's own folders.
    pub shared: usize,
    /// The names that were typed in each group's files, or that those files bear.
    authors: BTreeMap<Rows, BTreeSet<String>>,
}

impl<'a> Roster<'a> {
    pub fn new(listed: &'a [Listed], students: &[Student]) -> Self {
        let names = NameIndex::new(listed.iter().map(|it| unsigned_retyped(&it.name).0));
        let id_shapes = listed.iter().flat_map(|it| &it.ids).map(|id| id_shape(id)).collect();
        let mut roster = Self { listed, names, id_shapes, ..Self::default() };
        for (row, one) in listed.iter().enumerate() {
            let enter = |index: &mut Index, keys: &mut dyn Iterator<Item = String>| {
                keys.for_each(|key| _ = index.entry(key).or_default().insert(row))
            };
            enter(&mut roster.numbers, &mut one.number.iter().cloned());
            // A shared value fits several rows, and so decides nothing alone.
            let ids = one.ids.iter().chain(&one.shared_ids);
            enter(&mut roster.ids, &mut ids.flat_map(|id| with_local_part(id)).map(id_key));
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
        let mut typed_ids = sources().filter_map(|source| unsigned_retyped(&source.typed).1);
        roster.has_typed_ids = typed_ids.any(|id| !roster.with_id(id).is_empty());
        for source in sources() {
            if let Some(Fit::Found(group, _)) = roster.group_in(source) {
                let member = roster.member_in(source, &group).first().map(|row| listed[*row].name.as_str());
                let author = Some(unsigned(&source.typed).0).filter(|it| !it.is_empty()).or(member).map(name_key);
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
                columns.entry(title).or_default().entry(id_key(cell)).or_default().insert(row);
            }
        }
        columns.retain(|_, column| {
            let rows_in = |source: &&Source| -> Option<Rows> {
                let parts = self.own_parts(source).into_iter();
                parts.flat_map(|part| hits(part, |exact, _| column.get(&id_key(exact)).cloned())).next()
            };
            let found: Vec<Rows> = sources.iter().filter_map(rows_in).collect();
            // A word that all paths have, such as the year, names nobody.
            let varies = sources.len() == 1 || found.iter().any(|rows| *rows != found[0]);
            varies && found.len() * 2 >= sources.len()
        });
        self.titles_in_paths = columns.keys().map(|title| (*title).to_owned()).collect();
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

    pub(crate) fn has_groups(&self) -> bool {
        !self.groups.is_empty()
    }

    /// The group for which a platform has named an account.
    pub(crate) fn group_of_account(&self, student: &Student) -> Option<Fit> {
        let name = student.basis.is_platform().then_some(&student.account_name)?;
        let may_be_group = || student.basis == Basis::Moodle && self.names.with_name(name).is_empty();
        self.groups.named(name).or_else(|| self.others.named(name).filter(|_| may_be_group()))
    }

    pub(crate) fn with_number(&self, number: &str) -> Rows {
        self.numbers.get(number).cloned().unwrap_or_default()
    }

    /// The rows that have an ID, or failing that, the part of it before its `@`.
    pub(crate) fn with_id(&self, id: &str) -> Rows {
        // What stands before the `@` of a private address may be anybody's user name, unless it has digits.
        let user = id.split_once('@').map(|it| it.0).filter(|user| user.contains(char::is_numeric));
        [id].into_iter().chain(user).find_map(|id| self.ids.get(&id_key(id))).cloned().unwrap_or_default()
    }

    /// Whether it has IDs of this one's kind.
    pub(crate) fn has_ids_like(&self, id: &str) -> bool {
        self.id_shapes.contains(&id_shape(id))
    }

    /// The rows of the first ID with digits in a text, and the text without it.
    pub(crate) fn take_id(&self, text: &str) -> Option<(Rows, String)> {
        let look_up = |exact: &str, _: &[&str]| {
            let is_whole = exact == plain(text);
            let rows = self.ids.get(&id_key(exact))?;
            (is_whole || exact.contains(char::is_numeric) && is_distinctive(exact))
                .then(|| (rows.clone(), exact.to_owned()))
        };
        let (rows, id) = hits(text, look_up).into_iter().next()?;
        Some((rows, searchable(text).replacen(&id, " ", 1)))
    }

    /// The parts of a path that can name its student, the innermost first.
    pub(crate) fn own_parts<'s>(&self, source: &'s Source) -> Vec<&'s str> {
        let parts: Vec<&str> = path_parts(&source.path).skip(self.shared).filter(|_| !source.is_shared).collect();
        // Where nothing shows which folders are the teacher's, only the file and its own folder count against a typed name.
        let most = if self.shared == 0 && !source.typed.is_empty() { 2 } else { parts.len() };
        // The site names its file after the typed name, which shows only who pressed *Hand in*.
        let is_sites = |part: &str| part.starts_with("netsplit-") && part.ends_with(".txt") && !source.typed.is_empty();
        parts.into_iter().rev().take(most).map(|part| if is_sites(part) { "" } else { part }).collect()
    }

    /// What [`Self::search`] finds in a source's path. A number beside a name fits nobody if it only looks like an ID.
    pub(crate) fn in_path(&self, source: &Source, platforms_number: Option<&str>) -> Vec<(Rows, By)> {
        let mut all = Vec::new();
        for part in self.own_parts(source) {
            let found = self.search(part, platforms_number);
            let has_only_names = !found.is_empty() && found.iter().all(|(_, by)| *by == By::Name);
            let is_id = |number: &String| Some(&**number) != platforms_number && self.has_ids_like(number);
            if has_only_names && source.typed.is_empty() && numbers_in(part).iter().any(is_id) {
                all.push((Rows::new(), By::Id));
            }
            all.extend(found);
        }
        all
    }

    /// The `members` whose names share a word with the source's file name.
    pub(crate) fn member_in(&self, source: &Source, members: &Rows) -> Rows {
        let words = self.own_parts(source).first().map_or_else(Vec::new, |file| words_of(file));
        let is_named = |row: &usize| words.iter().any(|word| self.names.has_word(*row, word));
        members.iter().copied().filter(is_named).collect()
    }

    /// The group that a source's cells, path or typed name mention.
    pub(crate) fn group_in(&self, source: &Source) -> Option<Fit> {
        let cells = source.cells.iter().map(String::as_str);
        let mut texts = cells.chain(self.own_parts(source)).chain([unsigned(&source.typed).0]);
        let group = texts.find_map(|text| self.group_at(text))?;
        (!matches!(&group, Fit::Found(members, _) if self.is_section(members))).then_some(group)
    }

    /// The group that a text mentions, unless it mentions several.
    pub(crate) fn group_at(&self, text: &str) -> Option<Fit> {
        if self.groups.is_empty() {
            return None;
        }
        // A group "2" is named by "Group 2", but not by "Sheet 2".
        let mut all = hits(text, |_, words| {
            let joined = words.concat();
            let is_distinctive = joined.chars().count() > 2 && !joined.chars().all(char::is_numeric);
            let after_group_word = || {
                let rest = TITLES.iter().find_map(|title| words[0].strip_prefix(title))?;
                self.groups.in_text(&[&[rest], &words[1..]].concat(), text)
            };
            self.groups.in_text(words, text).filter(|_| is_distinctive).or_else(after_group_word)
        });
        all.pop().filter(|_| all.is_empty())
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

    /// The rows of each ID and each whole name in a text. A platform's own number is left out, lest it match an ID.
    pub fn search(&self, text: &str, platforms_number: Option<&str>) -> Vec<(Rows, By)> {
        hits(text, |exact, words| {
            let number =
                self.numbers.get(exact).filter(|rows| rows.iter().all(|row| !self.listed[*row].is_participant));
            let key = id_key(exact);
            let by_id =
                self.ids.get(&key).or(number).filter(|_| is_distinctive(&key) && Some(exact) != platforms_number);
            let by_name = Some(self.names.with_words(words)).filter(|rows| !rows.is_empty());
            match (by_id, by_name) {
                (Some(ids), Some(names)) => Some((ids | &names, By::Name)),
                (Some(ids), None) => Some((ids.clone(), By::Id)),
                (None, names) => Some((names?, By::Name)),
            }
        })
    }
}

/// Whether the results of a search name exactly one student.
pub(crate) fn names_one(found: &[(Rows, By)]) -> bool {
    intersection(&Vec::from_iter(found.iter().map(|(rows, _)| rows))).len() == 1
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
