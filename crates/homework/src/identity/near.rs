//! Looks again at the work that no clue has matched, for a mistyped ID or another spelling of a name.
//!
//! A name that differs from one row's only in accents is a match. Any other likeness to a student who lacks work is a
//! doubt, which only the teacher can settle, since the work may be that of somebody who is not in the list.

use super::class::OTHERS_NAMED;
use super::folders::Work;
use super::name_index::NameIndex;
use super::roster::{By, Fit, Roster, Rows, hits, is_distinctive};
use crate::hand_in::names::{Spelling, respelled, without_accents, words_of};
use crate::hand_in::who::Basis;
use crate::hand_in::{Doubt, Remedy};
use crate::seat::{plain_id, unsigned};
use engine::i18n::{Lang, say};
use std::collections::{BTreeMap, BTreeSet};

/// A longer ID is not searched for typing errors.
const ID_BYTES_MAX: usize = 24;

/// Matches the `work` that differs from a row only in accents, or that the teacher has paired with one in
/// `same_students`, and returns the doubts about the rest. `solved` has the tasks that each student solves.
pub fn settle(
    roster: &Roster<'_>,
    work: &mut [Work<'_>],
    solved: &[BTreeSet<&str>],
    same_students: &BTreeSet<String>,
    lang: Lang,
) -> Vec<Doubt> {
    let mut doubts = Vec::new();
    if !work.iter().any(|one| is_open(roster, one)) {
        return doubts;
    }
    match_by_accents(roster, work, solved);
    let (search, mut asked) = (Search::new(roster, work, solved), BTreeSet::new());
    for one in work.iter_mut().filter(|one| is_open(roster, one)) {
        let rows = search.candidates(one, &solved[one.at]);
        let own = label(ids(one).last(), name(one));
        let pair = |row: &usize| format!("{own}={}", label(roster.listed[*row].id(), &roster.listed[*row].name));
        if let [row] = Vec::from_iter(rows.iter().filter(|row| same_students.contains(&pair(row))))[..] {
            one.fit = Fit::Found(Rows::from([*row]), By::Name);
            continue;
        }
        let pairs = Vec::from_iter(rows.iter().take(OTHERS_NAMED).map(pair));
        for (row, pair) in rows.iter().zip(&pairs).filter(|(row, _)| asked.insert((one.at, **row))) {
            let (path, who, listed) = (&one.source.path, &one.student.name, roster.listed[*row].full_name());
            let words = say!(
                lang,
                "{path}: {who} is not in the list, but may be {listed}",
                "{path}：{who} 不在名单中，但可能就是 {listed}"
            );
            // Namesakes without IDs have one label, which cannot choose between them.
            doubts.push(match pairs.iter().filter(|other| *other == pair).count() {
                1 => Doubt::new(&words, Remedy::Roster).local(Some(pair)),
                _ => Doubt::new(&words, Remedy::Correction).local(None),
            });
        }
        if !rows.is_empty() {
            one.fit = Fit::Near(Rows::from_iter(rows));
        }
    }
    doubts
}

/// Whether work is unmatched, and may yet be a listed student's. Moodle's worksheet has the number of every account.
fn is_open(roster: &Roster<'_>, work: &Work<'_>) -> bool {
    work.fit == Fit::Nobody && !(work.student.basis == Basis::Moodle && roster.is_worksheet())
}

fn name<'a>(work: &Work<'a>) -> &'a str {
    unsigned(work.source.row_name.as_ref().unwrap_or(&work.student.name)).0
}

/// The IDs that came with work, without a platform's own number. The typed one is the last.
fn ids(work: &Work<'_>) -> Vec<String> {
    let given = work.student.ids.iter().skip(usize::from(work.student.has_number && work.student.basis.is_platform()));
    given.cloned().chain(unsigned(&work.source.typed).1.map(plain_id)).collect()
}

/// One side of a value of `--same-student`: the ID, or else the name. It has nothing that a shell would interpret.
fn label(id: Option<&String>, name: &str) -> String {
    let is_safe = |id: &&String| id.bytes().all(|it| it.is_ascii_alphanumeric());
    id.filter(is_safe).cloned().unwrap_or_else(|| words_of(id.map_or(name, String::as_str)).join("-"))
}

/// For each row with work, the tasks that it solves.
fn solved_by_row<'a>(work: &[Work<'_>], solved: &[BTreeSet<&'a str>]) -> BTreeMap<usize, BTreeSet<&'a str>> {
    let mut by_row = BTreeMap::<usize, BTreeSet<&str>>::new();
    for one in work {
        if let Fit::Found(rows, _) = &one.fit {
            rows.iter().for_each(|row| by_row.entry(*row).or_default().extend(&solved[one.at]));
        }
    }
    by_row
}

/// Gives work to the only row that has its name apart from accents. "Lê An" and "Lệ An" are two people, so a row that
/// would get work under both names gets neither's.
fn match_by_accents(roster: &Roster<'_>, work: &mut [Work<'_>], solved: &[BTreeSet<&str>]) {
    let with_work = solved_by_row(work, solved);
    let mut claims = BTreeMap::<usize, Vec<usize>>::new();
    for (index, one) in work.iter().enumerate().filter(|(_, one)| is_open(roster, one)) {
        let rows = roster.unaccented.with_name(&without_accents(name(one)));
        if rows.len() == 1 && one.student.basis != Basis::File {
            let uncontradicted = roster.without_contradicted(rows, &ids(one));
            uncontradicted.into_iter().for_each(|row| claims.entry(row).or_default().push(index));
        }
    }
    for (row, indexes) in claims {
        let own_name = with_work.contains_key(&row).then_some(&*roster.listed[row].name);
        let names = indexes.iter().map(|index| name(&work[*index])).chain(own_name);
        let accented_words = |name| BTreeSet::from_iter(words_of(name).into_iter().filter(|it| !it.is_ascii()));
        let accented = BTreeSet::from_iter(names.map(accented_words).filter(|words| !words.is_empty()));
        let given_ids = BTreeSet::from_iter(indexes.iter().filter_map(|index| ids(&work[*index]).pop()));
        if accented.len() <= 1 && given_ids.len() <= 1 {
            indexes.into_iter().for_each(|index| work[index].fit = Fit::Found(Rows::from([row]), By::Name));
        }
    }
}

/// Patterns of an ID. Two IDs share one if a single character is wrong, missing, or in another place.
fn patterns(id: &str) -> Vec<String> {
    if !is_distinctive(id) || id.len() > ID_BYTES_MAX || id.contains('@') {
        return Vec::new();
    }
    let id = id.trim_start_matches('0');
    let around = |(at, letter): (usize, char)| {
        let (before, after) = (&id[..at], &id[at + letter.len_utf8()..]);
        [format!("{before}?{after}"), format!("{before}{letter}?{after}"), format!("{before}{after} {letter}")]
    };
    id.char_indices().flat_map(around).chain([format!("?{id}")]).collect()
}

/// Finds rows by names and IDs that nearly agree.
struct Search<'a> {
    roster: &'a Roster<'a>,
    respelled: NameIndex,
    by_pattern: BTreeMap<String, Rows>,
    solved_by_row: BTreeMap<usize, BTreeSet<&'a str>>,
}

impl<'a> Search<'a> {
    fn new(roster: &'a Roster<'a>, work: &[Work<'_>], solved: &[BTreeSet<&'a str>]) -> Self {
        let mut by_pattern = BTreeMap::<String, Rows>::new();
        for (row, listed) in roster.listed.iter().enumerate() {
            let keys = listed.ids.iter().flat_map(|id| patterns(id));
            keys.for_each(|key| _ = by_pattern.entry(key).or_default().insert(row));
        }
        let respelled = NameIndex::new(roster.listed.iter().map(|it| respelled(&it.name)));
        Self { roster, respelled, by_pattern, solved_by_row: solved_by_row(work, solved) }
    }

    /// The rows that `work`, which solves `tasks`, may belong to; the likeliest first.
    fn candidates(&self, work: &Work<'_>, tasks: &BTreeSet<&str>) -> Vec<usize> {
        let (ids, own_name) = (ids(work), respelled(name(work)));
        let has_no_name = work.source.typed.is_empty() && !work.student.basis.is_platform();
        let parts = self.roster.own_parts(work.source).into_iter().filter(|_| has_no_name);
        let texts = Vec::from_iter([name(work), unsigned(&work.source.typed).0].into_iter().chain(parts));
        let spelled =
            |_: &str, words: &[&str]| Some(self.respelled.spelled(&Spelling::of(words))).filter(|it| !it.is_empty());
        // A platform has given the whole name, so a part of it is nobody else's.
        let searched = texts.iter().filter(|_| !work.student.basis.is_platform());
        let in_texts = searched.flat_map(|text| hits(&respelled(text), spelled)).flatten();
        let whole = &self.respelled.with_name(&own_name) | &self.respelled.with_words(&own_name);
        let by_name: Rows = in_texts.chain(whole).collect();
        let numbers = texts.iter().flat_map(|text| words_of(text)).filter(|word| word.starts_with(char::is_numeric));
        let keys = ids.iter().cloned().chain(numbers).flat_map(|id| patterns(&id));
        let by_id: Rows = keys.filter_map(|key| self.by_pattern.get(&key)).flatten().copied().collect();
        // A student with other work may have corrected their ID since, or spelled their name in two ways.
        let likely = &(&by_name & &by_id) | &self.roster.without_contradicted(by_name.clone(), &ids);
        let lacks_work =
            |row: &usize| self.solved_by_row.get(row).is_none_or(|own| likely.contains(row) && !tasks.is_subset(own));
        let mut rows = Vec::from_iter(by_name.iter().copied().filter(lacks_work));
        rows.sort_by_key(|row| !by_id.contains(row));
        // IDs are often consecutive, so they count alone only if no name fits.
        if rows.is_empty() { by_id.iter().copied().filter(lacks_work).collect() } else { rows }
    }
}
