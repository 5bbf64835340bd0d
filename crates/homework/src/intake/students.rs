//! Sorts hand-ins by student.

use super::who::{Who, agrees};
use super::{Claim, HandIn, Student};
use crate::Row;
use crate::seat::{plain_id, unsigned};
use std::collections::{BTreeMap, BTreeSet};

/// The students who handed these in, and each hand-in with its student. `files` names the file of each.
pub fn sorted(
    mut claims: Vec<(usize, Claim)>,
    files: &[String],
    receipts: &[Who],
) -> (Vec<Student>, Vec<HandIn>) {
    drop_wrong_guesses(&mut claims);
    let receipts: BTreeMap<&String, &String> =
        receipts.iter().map(|it| (&it.ids[0], &it.name)).collect();
    let (mut students, mut places) = (Vec::<Student>::new(), BTreeMap::new());
    let mut hand_ins = Vec::with_capacity(claims.len());
    for (file, mut claim) in claims {
        claim
            .who
            .iter_mut()
            .for_each(|who| mend_user_name(who, &receipts));
        if claim.name.is_empty() && claim.who.is_none() {
            claim.name.clone_from(&files[file]);
        }
        let place = *places.entry(key(&claim)).or_insert(students.len());
        if place == students.len() {
            students.push(student(&claim, &receipts));
        }
        let student = &mut students[place];
        if let Some(id) = unsigned(&claim.name).1.map(plain_id) {
            let is_own_name = agrees(&claim.name, &student.name);
            *student.signed.entry(id).or_default() |= is_own_name;
        }
        hand_ins.push((
            claim.who.is_some(),
            HandIn {
                student: place,
                file,
                program: claim.program,
                names_task: claim.task.is_some(),
                row: Row {
                    cells: [claim.name, claim.task.unwrap_or_default(), claim.link],
                    is_damaged: claim.is_damaged,
                },
            },
        ));
    }
    tell_namesakes_apart(&mut students);
    let named = |(is_known, mut hand_in): (bool, HandIn)| {
        if is_known {
            hand_in.row.cells[0].clone_from(&students[hand_in.student].name);
        }
        hand_in
    };
    let hand_ins = hand_ins.into_iter().map(named).collect();
    (students, hand_ins)
}

/// What all hand-ins of one student have in common.
fn key(claim: &Claim) -> String {
    let name = match &claim.who {
        Some(who) if who.has_id() => return format!("id {}", who.ids[0]),
        Some(who) => &who.name,
        None => &claim.name,
    };
    let (name, id) = unsigned(name);
    let words: Vec<&str> = name.split_whitespace().collect();
    format!(
        "name {} {}",
        words.join(" ").to_lowercase(),
        plain_id(id.unwrap_or_default())
    )
}

fn student(claim: &Claim, receipts: &BTreeMap<&String, &String>) -> Student {
    let typed = unsigned(&claim.name).0;
    let name = match &claim.who {
        None => &*claim.name,
        Some(who) if who.is_guess && agrees(typed, &who.name) => typed,
        Some(who) if !who.name.is_empty() => who.name.as_str(),
        Some(who) => match receipts.get(&who.ids[0]) {
            Some(name) => name.as_str(),
            None if typed.is_empty() => who.ids[0].as_str(),
            None => typed,
        },
    };
    Student {
        name: name.to_owned(),
        ids: claim
            .who
            .as_ref()
            .map_or_else(Vec::new, |who| who.ids.clone()),
        signed: BTreeMap::new(),
        is_of_path: claim.who.as_ref().is_some_and(|who| who.is_of_path),
    }
}

/// What is under several names is a list. Of that, a guessed student keeps only the own rows.
fn drop_wrong_guesses(claims: &mut [(usize, Claim)]) {
    let mut typed = BTreeMap::<String, BTreeSet<String>>::new();
    for (_, claim) in claims.iter() {
        if claim.who.as_ref().is_some_and(|who| who.is_guess) && !claim.name.is_empty() {
            typed
                .entry(key(claim))
                .or_default()
                .insert(claim.name.to_lowercase());
        }
    }
    for (_, claim) in claims {
        if typed.get(&key(claim)).is_some_and(|names| names.len() > 1) {
            claim
                .who
                .take_if(|who| who.is_guess && !agrees(&claim.name, &who.name));
        }
    }
}

/// Both Blackboard's title and its user name may have underscores. The receipts tell where the one ends.
fn mend_user_name(who: &mut Who, receipts: &BTreeMap<&String, &String>) {
    if let (true, [id]) = (who.is_of_path, &mut who.ids[..]) {
        let mut ends = id.match_indices('_').map(|(at, _)| id[at + 1..].to_owned());
        if let Some(end) = ends
            .find(|end| receipts.contains_key(end))
            .filter(|_| !receipts.contains_key(id))
        {
            *id = end;
        }
    }
}

fn tell_namesakes_apart(students: &mut [Student]) {
    let mut counts = BTreeMap::<String, usize>::new();
    for student in students.iter() {
        *counts.entry(student.name.clone()).or_default() += 1;
    }
    for student in students {
        if let Some(id) = student.ids.first().filter(|_| counts[&student.name] > 1) {
            student.name = crate::seat::signed(&student.name, id);
        }
    }
}
