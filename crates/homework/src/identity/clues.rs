//! The one rule. Each clue of a piece of work gives a set of students, and the work is assigned only if exactly one
//! student, or one group, fits all of them.
//!
//! The clues are its account, the name and the ID that were typed, and what stands in its path or in its table's row. An
//! *account* is what a platform or a mail says of the author. Where it is in the list, a name or an ID that fits nobody
//! is no clue.

use super::roster::{Roster, WORDS_MAX};
use super::work::{By, Fit, Open, Rows, Why, intersection};
use crate::hand_in::columns::is_mail;
use crate::hand_in::names::{are_alike, words_of};
use crate::hand_in::who::Basis;
use crate::hand_in::{Source, Student};
use crate::seat::unsigned_retyped;

/// Where a clue comes from.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Origin {
    Account,
    Typed,
    /// A path or a table's cell.
    Place,
    /// A name with a word that its row lacks. It can agree with other clues, but decides nothing alone.
    SharedWord,
}

struct Clue {
    rows: Rows,
    by: By,
    origin: Origin,
}

struct Clues<'a> {
    roster: &'a Roster<'a>,
    all: Vec<Clue>,
    /// The group whose joint work it is, or the groups whose it may be.
    group: Option<Fit>,
}

/// Whose the work from this source is, by a list of the class.
pub fn fit(roster: &Roster<'_>, student: &Student, source: &Source) -> Fit {
    let mut clues = Clues { roster, all: Vec::new(), group: None };
    clues.add_account(student);
    clues.add_typed(&source.typed);
    clues.add_places(student, source);
    clues.decide()
}

/// Whose it is without a list, if `row` was made for its student. Only the typed name can be somebody else's.
pub fn fit_unlisted(roster: &Roster<'_>, row: usize, source: &Source) -> Fit {
    let account = Clue { rows: Rows::from([row]), by: By::Id, origin: Origin::Account };
    let mut clues = Clues { roster, all: vec![account], group: None };
    clues.add_name(unsigned_retyped(&source.typed).0);
    clues.decide()
}

impl Clues<'_> {
    fn add(&mut self, rows: Rows, by: By, origin: Origin) {
        self.all.push(Clue { rows, by, origin });
    }

    fn of(&self, origin: Origin) -> impl Iterator<Item = &Clue> {
        self.all.iter().filter(move |clue| clue.origin == origin)
    }

    fn has_listed_account(&self) -> bool {
        self.of(Origin::Account).any(|clue| !clue.rows.is_empty())
    }

    fn add_account(&mut self, student: &Student) {
        let (roster, basis, name) = (self.roster, student.basis, &*student.account_name);
        // For a group, Moodle's number is the group's own.
        if let Some(group) = roster.group_of_account(student) {
            let members = match &group {
                Fit::Found(members, _) => members.clone(),
                Fit::Open(open) => open.named.clone(),
            };
            self.add(members, By::Group, Origin::Account);
            self.group = Some(group);
            return;
        }
        self.add_number(student);
        let ids = student.known_ids();
        let first_listed = ids.iter().position(|id| !roster.with_id(id).is_empty());
        let is_any_listed = first_listed.is_some();
        // The address of whoever forwarded a mail counts only if its author's is not in the list.
        for id in &ids[..first_listed.filter(|_| basis == Basis::Sender).map_or(ids.len(), |first| first + 1)] {
            let rows = roster.with_id(id);
            // A student may write from a private address, and a platform may have IDs of several kinds.
            if !rows.is_empty() || !is_any_listed && !is_mail(id) && roster.has_ids_like(id) {
                let is_account = basis != Basis::Columns || is_mail(id);
                self.add(rows, By::Id, if is_account { Origin::Account } else { Origin::Typed });
            }
        }
        let rows = roster.names.with_name(name);
        if !rows.is_empty() {
            self.add(rows, By::Name, if basis.is_platform() { Origin::Account } else { Origin::Typed });
        } else if basis == Basis::Sender {
            // A sender may be a tutor, so only what fits is a clue.
            roster.search(name, None).into_iter().for_each(|(rows, by)| self.add(rows, by, Origin::Typed));
        } else if !basis.is_guess() {
            self.add_name(name);
        }
    }

    /// The platform's own number counts only if the list is that platform's.
    fn add_number(&mut self, student: &Student) {
        let roster = self.roster;
        let Some(number) = student.ids.first().filter(|_| student.has_number) else { return };
        let mut rows = roster.with_number(number);
        match (student.basis, roster.is_worksheet()) {
            (Basis::Moodle, true) => {
                // Under another name, the number may be an unlisted group's that equals a student's by chance.
                rows.retain(|row| !roster.has_groups() || are_alike(&roster.listed[*row].name, &student.account_name));
                self.add(rows, By::Id, Origin::Account);
            }
            (Basis::Canvas | Basis::Columns, false)
                if !rows.is_empty() && (student.basis == Basis::Canvas || roster.with_id(number).is_empty()) =>
            {
                self.add(rows, By::Id, Origin::Account);
            }
            _ => {}
        }
    }

    fn add_typed(&mut self, typed: &str) {
        let (name, id) = unsigned_retyped(typed);
        self.add_name(name);
        let Some(id) = id else { return };
        let rows = self.roster.with_id(id);
        // The list may have no IDs of the kind that students were asked for.
        let should_be_listed = self.roster.has_ids_like(id) || self.roster.has_typed_ids && id.is_ascii();
        if !rows.is_empty() || should_be_listed && !self.has_listed_account() {
            self.add(rows, By::Id, Origin::Typed);
        }
    }

    /// A name as it was written, perhaps with an ID in it.
    fn add_name(&mut self, name: &str) {
        let roster = self.roster;
        let rows = roster.names.with_name(name);
        if !rows.is_empty() {
            return self.add(rows, By::Name, Origin::Typed);
        }
        if let Some((rows, rest)) = roster.take_id(name) {
            self.add(rows, By::Id, Origin::Typed);
            return self.add_name(&rest);
        }
        let words = words_of(name);
        if words.is_empty() || roster.names.is_empty() || roster.group_at(name).is_some() {
            return;
        }
        let (longer, only_row) = (roster.names.with_all_words(&words), roster.names.only_row_sharing(&words));
        if !longer.is_empty() && (words.len() > 1 || only_row.is_some()) {
            self.add(longer, By::Name, Origin::Typed);
        } else if !self.has_listed_account() {
            let without = |at| roster.names.with_words(&[&words[..at], &words[at + 1..]].concat());
            let shorter = (0..words.len()).filter(|_| (3..=WORDS_MAX).contains(&words.len())).flat_map(without);
            self.add(shorter.chain(only_row).collect(), By::Name, Origin::SharedWord);
        }
    }

    fn add_places(&mut self, student: &Student, source: &Source) {
        let roster = self.roster;
        // A platform has given the whole name, so a part of it is nobody else's.
        let has_whole_name = student.basis.is_platform() && !student.basis.is_guess();
        let number = student.ids.first().filter(|_| student.has_number && student.basis.is_platform());
        let in_path = roster.in_path(source, number.map(String::as_str));
        for (rows, by) in in_path.into_iter().chain(roster.search(&source.cells.join(" "), None)) {
            if !has_whole_name || by == By::Id && !rows.is_empty() {
                self.add(rows, by, Origin::Place);
            }
        }
        let Some(group) = roster.group_in(source).filter(|_| self.group.is_none()) else { return };
        let is_personal =
            self.of(Origin::Place).next().is_some() || !student.basis.is_students_own() && !self.all.is_empty();
        match group {
            Fit::Found(members, _) => {
                let in_file_name = roster.member_in(source, &members);
                if !is_personal
                    && roster.works_jointly(&members)
                    && (in_file_name.is_empty() || source.typed.is_empty())
                {
                    self.group = Some(Fit::Found(members.clone(), By::Group));
                }
                let is_whole_group = self.group.is_some() || in_file_name.is_empty();
                self.add(if is_whole_group { members } else { in_file_name }, By::Group, Origin::Place);
            }
            Fit::Open(_) if is_personal => {}
            Fit::Open(_) => self.group = Some(group),
        }
    }

    /// For example, in a class with Ann Lee and Bo Li:
    ///
    /// | the clues | the result |
    /// | --- | --- |
    /// | Ann Lee's account, and the typed name "Ann Lee" | Ann Lee |
    /// | a name that two students of the list have | open, `Why::Several` |
    /// | Ann Lee's account, and the typed name "Bo Li" | open, `Why::Conflict`; Ann Lee is likeliest |
    /// | only the typed name "Cy Ma" | open, `Why::Nobody`; it may be anybody's |
    /// | a group's account, and the typed name of one member | the whole group |
    fn decide(self) -> Fit {
        let common = fitting_all(self.all.iter());
        let members = match &self.group {
            Some(Fit::Found(members, _)) => Some(members),
            _ => None,
        };
        if members.is_some_and(|members| self.all.iter().all(|clue| !clue.rows.is_disjoint(members))) {
            return Fit::Found(members.cloned().unwrap_or_default(), By::Group);
        }
        let deciding = self.all.iter().filter(|clue| clue.origin != Origin::SharedWord);
        if let Some(by) = deciding.map(|clue| clue.by).min().filter(|_| common.len() == 1 && self.group.is_none()) {
            return Fit::Found(common, if by == By::Id { By::Id } else { By::Name });
        }
        let fitting = || self.all.iter().filter(|clue| !clue.rows.is_empty());
        let mut named: Rows = fitting().flat_map(|clue| &clue.rows).copied().collect();
        let mut why = match fitting_all(fitting()).len() {
            0 if !named.is_empty() => Why::Conflict,
            2.. if !common.is_empty() => Why::Several,
            _ => Why::Nobody,
        };
        if let Some(Fit::Open(groups)) = &self.group {
            named.extend(&groups.named);
            why = Why::Several;
        }
        let is_fit_name = self.all.iter().filter(|clue| clue.by != By::Id).map(|clue| !clue.rows.is_empty());
        let is_author_named = self.has_listed_account() || is_fit_name.min() == Some(true);
        let account = Some(fitting_all(self.of(Origin::Account))).filter(|rows| rows.len() == 1);
        let likeliest = members.cloned().or(account).unwrap_or_default();
        Fit::Open(Open { why, named, may_be_anybodys: !is_author_named, likeliest })
    }
}

/// The rows that fit all of these clues.
fn fitting_all<'a>(clues: impl Iterator<Item = &'a Clue>) -> Rows {
    intersection(&Vec::from_iter(clues.map(|clue| &clue.rows)))
}
