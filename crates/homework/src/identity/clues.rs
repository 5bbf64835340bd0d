//! Matches a hand-in to rows of the roster, by trying clues from the most to the least reliable.
//!
//! For example, the path `Sam Twin.txt` may match two namesakes, and the typed name `Sam (s104)` then chooses one.
//! `unsigned` splits such a typed name into the name and the ID.

use super::roster::{By, Fit, Roster, Rows};
use crate::hand_in::names::without_accents;
use crate::hand_in::who::Basis;
use crate::hand_in::{Source, Student};
use crate::seat::{plain_id, unsigned};

/// What can tell whose a hand-in is. "Sure" means that [`Evidence::is_sure`] holds.
#[derive(Copy, Clone)]
enum Clue {
    /// The group that a platform names, or its own number for the student.
    SureNumber,
    /// An ID from the platform, from a table's column, or beside the typed name.
    SureId,
    SureName,
    /// An ID or a whole name in the other cells of its row.
    Cells,
    /// An ID or a whole name in its path.
    Path,
    /// A group in its row, its path or its typed name.
    Group,
    /// The IDs of [`Self::SureId`], sure or not.
    AnyId,
    TypedName,
    /// An ID anywhere in the typed name.
    IdInTypedName,
    /// The name of [`Self::SureName`], sure or not.
    AnyName,
    /// That name as a part of a listed one, such as a first name.
    PartOfName,
}

/// The first clue that finds anybody decides. If it finds namesakes, later clues can only choose among those.
const ORDER: [Clue; 11] = [
    Clue::SureNumber,
    Clue::SureId,
    Clue::SureName,
    Clue::Cells,
    Clue::Path,
    Clue::Group,
    Clue::AnyId,
    Clue::TypedName,
    Clue::IdInTypedName,
    Clue::AnyName,
    Clue::PartOfName,
];

/// What a clue says.
enum Lead {
    /// The work is that of one of these rows.
    Among(Rows, By),
    /// No later clue can change this.
    Settled(Fit),
}

/// The roster rows that the hand-ins from one file or table row belong to.
pub fn fit(roster: &Roster<'_>, student: &Student, source: &Source) -> Fit {
    let evidence = Evidence::new(roster, student, source);
    let typed_id_rows = roster.with_ids(evidence.typed_id().as_slice());
    // Only a platform, a table or a sender outweighs the ID that was typed.
    let must_match_typed_id = student.basis.is_students_own() && !typed_id_rows.is_empty();
    match evidence.by_first_clue() {
        Fit::Found(rows, _) if must_match_typed_id && rows.is_disjoint(&typed_id_rows) => {
            Fit::Mixed(&rows | &typed_id_rows)
        }
        fit => fit,
    }
}

struct Evidence<'a> {
    roster: &'a Roster<'a>,
    student: &'a Student,
    source: &'a Source,
    in_path: Option<(Rows, By)>,
    group: Option<Fit>,
}

impl<'a> Evidence<'a> {
    fn new(roster: &'a Roster<'a>, student: &'a Student, source: &'a Source) -> Self {
        // A platform has given the whole name, so a part of it is nobody else's.
        let is_named = student.basis.is_platform() && !student.basis.is_guess();
        let is_usable = |(rows, by): &(Rows, By)| !rows.is_empty() && (!is_named || *by == By::Id);
        Self {
            roster,
            student,
            source,
            in_path: Some(roster.in_path(source)).filter(is_usable),
            group: roster.group_in(source),
        }
    }

    fn by_first_clue(&self) -> Fit {
        let mut found = Rows::new();
        for lead in ORDER.into_iter().filter_map(|clue| self.lead(clue)) {
            let (rows, by) = match lead {
                Lead::Settled(fit) if found.is_empty() => return fit,
                Lead::Among(rows, by) | Lead::Settled(Fit::Found(rows, by)) => (rows, by),
                Lead::Settled(_) => continue,
            };
            if found.is_empty() {
                found = rows;
            } else if !found.is_disjoint(&rows) {
                found = &found & &rows;
            }
            if found.len() == 1 {
                return Fit::Found(found, by);
            }
        }
        match found.is_empty() {
            true => Fit::Nobody,
            false => Fit::Several(found),
        }
    }

    fn lead(&self, clue: Clue) -> Option<Lead> {
        let Self { roster, student, source, .. } = self;
        let name = unsigned(source.row_name.as_ref().unwrap_or(&student.name)).0;
        let among = |(rows, by)| Lead::Among(rows, by);
        let named = |rows| Lead::Among(roster.without_contradicted(rows, &self.all_ids()), By::Name);
        Some(match clue {
            Clue::SureNumber | Clue::SureId | Clue::SureName if !self.is_sure() => return None,
            Clue::AnyName | Clue::PartOfName if student.basis == Basis::File => return None,
            Clue::SureNumber => Lead::Settled(roster.by_number(student, source, name)?),
            Clue::SureId => Lead::Settled(roster.checked(roster.with_ids(&self.ids()), name)?),
            Clue::SureName | Clue::AnyName => named(roster.names.with_name(name)),
            Clue::Cells => among(roster.search(&source.cells.join(" "))),
            Clue::Path => among(self.in_path.clone()?),
            Clue::Group => match self.group.clone()? {
                Fit::Found(members, _) if !roster.works_jointly(&members) => {
                    Lead::Among(roster.member_in(source, &members), By::Name)
                }
                fit => Lead::Settled(fit),
            },
            Clue::AnyId => Lead::Among(roster.with_ids(&self.all_ids()), By::Id),
            Clue::TypedName => named(roster.names.with_name(unsigned(&source.typed).0)),
            Clue::IdInTypedName => among(Some(roster.search(&source.typed)).filter(|(_, by)| *by == By::Id)?),
            Clue::PartOfName => {
                // "José García" is a part of "José García López", but may as well be "Jose Garcia".
                let longer = Some(roster.names.with_words(name)).filter(|rows| !rows.is_empty())?;
                named(&longer | &roster.unaccented.with_name(&without_accents(name)))
            }
        })
    }

    /// Whether the student's name and IDs outrank the clues in the path and the row.
    fn is_sure(&self) -> bool {
        let is_trusted = match self.student.basis {
            Basis::Typed => self.in_path.is_none() && !self.is_of_whole_group(),
            basis => !basis.is_students_own(),
        };
        is_trusted && self.source.doubt.is_none()
    }

    /// Whether the file may be a whole group's. Its typed name then shows only which member pressed *Hand in*.
    fn is_of_whole_group(&self) -> bool {
        match &self.group {
            Some(Fit::Found(members, _)) => {
                self.roster.works_jointly(members) && self.roster.member_in(self.source, members).is_empty()
            }
            group => group.is_some(),
        }
    }

    /// The IDs that came with the student, without a platform's own number.
    fn ids(&self) -> Vec<String> {
        let student = self.student;
        if student.ids.is_empty() && !student.basis.is_platform() {
            return Vec::from_iter(self.typed_id());
        }
        // Under "ID" a table may have either kind of number.
        let number_may_be_id = student.basis == Basis::Columns && self.is_sure();
        let ids = student.ids.iter().skip(usize::from(student.has_number && !number_may_be_id));
        ids.cloned().collect()
    }

    fn typed_id(&self) -> Option<String> {
        unsigned(&self.source.typed).1.map(plain_id)
    }

    fn all_ids(&self) -> Vec<String> {
        self.ids().into_iter().chain(self.typed_id()).collect()
    }
}
