//! Without a list of the class, the students are the platform's accounts, or else the IDs or names that were given.

use super::listed::Listed;
use super::work::Rows;
use crate::hand_in::Student;
use crate::hand_in::names::{agrees, contradict, id_key, name_key};
use crate::hand_in::who::Basis;
use crate::seat::{plain_id, unsigned_retyped};
use std::collections::{BTreeMap, BTreeSet};

/// A list that is made from the hand-ins.
pub struct Unlisted {
    pub listed: Vec<Listed>,
    /// The row of each [`Student`]. One who gave only a name that several rows have has none.
    pub rows: Vec<Option<usize>>,
}

impl Unlisted {
    pub fn new(students: &[Student]) -> Self {
        let mut list = Self { listed: Vec::new(), rows: vec![None; students.len()] };
        let (mut by_id, mut by_name) = (BTreeMap::<String, Vec<usize>>::new(), BTreeMap::<String, Vec<usize>>::new());
        // How the first work of each row came.
        let mut bases = Vec::new();
        let mut order = Vec::from_iter(students.iter().enumerate().map(|(at, it)| (at, it, own_ids(it))));
        // Those who give less may join the row of those who give more.
        order.sort_by_key(|(_, it, ids)| (ids.is_empty() && !it.has_number, name(it).is_empty(), it.basis));
        for (at, student, ids) in order {
            let own_name = name(student);
            let with_name = by_name.get(&name_key(own_name)).map_or(&[][..], Vec::as_slice);
            let is_namesake = |row: &usize| {
                with_name.binary_search(row).is_ok()
                    && have_one_spelling(own_name, unsigned_retyped(&list.listed[*row].name).0)
            };
            let is_same_sender = |row: &usize| student.basis == Basis::Sender && bases[*row] == Basis::Sender;
            let with_id = ids.iter().filter_map(|id| by_id.get(&id_key(id))).flatten().copied();
            let mut known =
                Rows::from_iter(with_id.filter(|row| own_name.is_empty() || is_namesake(row) || is_same_sender(row)));
            // Late work comes in another way, and so perhaps with an ID of another kind.
            let may_be_own = |row: &usize| {
                let has_other_id = list.listed[*row].ids.iter().any(|other| ids.iter().any(|id| contradict(id, other)));
                is_namesake(row) && (ids.is_empty() || bases[*row] != student.basis && !has_other_id)
            };
            if student.has_number && (student.basis.is_platform() || ids.is_empty()) {
                known.clear();
            } else if known.is_empty() && !own_name.is_empty() {
                known.extend(with_name.iter().copied().filter(may_be_own));
            }
            if known.is_empty() {
                known.insert(list.listed.len());
                by_name.entry(name_key(own_name)).or_default().push(list.listed.len());
                list.listed.push(Listed {
                    name: student.name.clone(),
                    number: student.ids.first().cloned(),
                    ..Listed::default()
                });
                bases.push(student.basis);
            }
            list.rows[at] = known.first().copied().filter(|_| known.len() == 1);
            for (id, row) in ids.into_iter().filter_map(|id| Some((id, list.rows[at]?))) {
                by_id.entry(id_key(&id)).or_default().push(row);
                kit::add_once(&mut list.listed[row].ids, id);
            }
        }
        list
    }
}

/// The name that a student goes by, without an ID.
pub fn name(student: &Student) -> &str {
    match unsigned_retyped(&student.name) {
        (_, _) if student.ids.first() == Some(&student.name) => "",
        (name, Some(id)) if plain_id(id).is_ascii() => name,
        _ => &student.name,
    }
}

/// The IDs of a student's account or row, and the typed ones, unless those came with another name than such an account's.
fn own_ids(student: &Student) -> Vec<String> {
    let mut ids = student.known_ids().to_vec();
    // A sender's second address is that of whoever forwarded the mail.
    if student.basis == Basis::Sender {
        ids.truncate(1);
    }
    for source in &student.sources {
        if let (typed_name, Some(id)) = unsigned_retyped(&source.typed)
            && (student.ids.is_empty() || typed_name.is_empty() || agrees(typed_name, &student.name))
            && plain_id(id).is_ascii()
        {
            kit::add_once(&mut ids, plain_id(id));
        }
    }
    ids
}

/// Accents may have been left out, but "Lê An" and "Lệ An" are two people.
fn have_one_spelling(one: &str, other: &str) -> bool {
    let accented = |name: &str| BTreeSet::from_iter(name.to_lowercase().chars().filter(|it| !it.is_ascii()));
    let (own, others) = (accented(one), accented(other));
    own.is_subset(&others) || others.is_subset(&own)
}
