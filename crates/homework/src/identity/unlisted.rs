//! Without a list of the class, the students are the platform's accounts, or else the IDs or names that were given.

use super::listed::Listed;
use crate::hand_in::Student;
use crate::hand_in::columns::is_mail;
use crate::hand_in::names::{agrees, id_key, name_key};
use crate::hand_in::who::Basis;
use crate::seat::{plain_id, unsigned_retyped};
use std::collections::BTreeMap;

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
        let mut order = Vec::from_iter(students.iter().enumerate().map(|(at, it)| (at, it, own_ids(it))));
        // Those who give less may join the row of those who give more.
        order.sort_by_key(|(_, it, ids)| (ids.is_empty() && !it.has_number, name(it).is_empty(), it.basis));
        for (at, student, ids) in order {
            let is_namesake = |row: &usize| are_one_name(name(student), unsigned_retyped(&list.listed[*row].name).0);
            let is_account = student.basis.is_platform() || student.basis == Basis::Sender;
            let known = match ids.first() {
                _ if is_account && student.has_number => Vec::new(),
                Some(id) => {
                    let rows = by_id.get(&id_key(id)).into_iter().flatten().copied();
                    rows.filter(|row| is_mail(id) || name(student).is_empty() || is_namesake(row)).collect()
                }
                None if student.has_number => Vec::new(),
                None => {
                    by_name.get(&name_key(name(student))).into_iter().flatten().copied().filter(is_namesake).collect()
                }
            };
            list.rows[at] = match known[..] {
                [row] => Some(row),
                [] => {
                    let row = list.listed.len();
                    ids.iter().for_each(|id| by_id.entry(id_key(id)).or_default().push(row));
                    by_name.entry(name_key(name(student))).or_default().push(row);
                    let number = student.ids.first().cloned();
                    list.listed.push(Listed { name: student.name.clone(), number, ids, ..Listed::default() });
                    Some(row)
                }
                _ => None,
            };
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
fn are_one_name(one: &str, other: &str) -> bool {
    let accented = |name: &str| Vec::from_iter(name.to_lowercase().chars().filter(|it| !it.is_ascii()));
    let (own, others) = (accented(one), accented(other));
    let is_within = |few: &[char], many: &[char]| few.iter().all(|letter| many.contains(letter));
    name_key(one) == name_key(other) && (is_within(&own, &others) || is_within(&others, &own))
}
