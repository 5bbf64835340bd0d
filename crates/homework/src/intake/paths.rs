//! The students in the paths of a platform's download.
//!
//! Each platform names its files in its own pattern, and has a parser here whose comment shows an example. Canvas's
//! pattern is loose enough to match ordinary names, so its matches are only guesses. A match is a `Who`, whose
//! `ids[0]` is the platform's number or user name for the student. A `part` is one component of a path.

use crate::hand_in::names::is_plain;
use crate::hand_in::who::{Basis, Who};
use crate::seat::{plain_id, unsigned};
use std::collections::{BTreeMap, BTreeSet};

/// The folders in which Teams keeps a folder for each student.
const TEAMS: [&str; 4] = ["Submitted files", "Working files", "已提交的文件", "Eingereichte Dateien"];

/// The shortest keys that are taken for a platform's. Shorter ones may count sheets or copies.
const BRIGHTSPACE_FOLDER_DIGITS_MIN: usize = 3;
const SAKAI_ID_CHARS_MIN: usize = 3;
const CANVAS_UPLOAD_DIGITS_MIN: usize = 4;
/// Year, month, day, hour and minute.
const TIME_FIELDS: usize = 5;

/// The student of each of these files, where a platform has named one.
pub fn students(paths: &[&str]) -> Vec<Option<Who>> {
    let guesses: Vec<Vec<Who>> = paths.iter().map(|path| parts(path).filter_map(canvas).collect()).collect();
    let mut nested_names = BTreeMap::<&String, BTreeSet<&String>>::new();
    for [outer, inner] in guesses.iter().flat_map(|chain| chain.array_windows::<2>()) {
        nested_names.entry(&outer.ids[0]).or_default().insert(&inner.name);
    }
    // A folder that matches Canvas's pattern is no student's if it contains several students' files, or contains one
    // student's and has a year as its number.
    let is_student =
        |who: &&Who| nested_names.get(&who.ids[0]).is_none_or(|names| names.len() < 2 && !is_year(&who.ids[0]));
    let student = |(path, guesses): (&&str, &Vec<Who>)| {
        let named = parts(path).find_map(|part| moodle(part).or_else(|| blackboard(part)));
        let named = named.or_else(|| parts(path).find_map(brightspace)).or_else(|| teams(path)).or_else(|| sakai(path));
        named.or_else(|| guesses.iter().find(is_student).cloned())
    };
    paths.iter().zip(&guesses).map(student).collect()
}

/// Whether the download really is from Canvas: several names match its pattern, and no two share a number.
pub(crate) fn is_canvas<'a>(students: impl Iterator<Item = &'a Who>) -> bool {
    let mut names = BTreeMap::<&String, BTreeSet<&String>>::new();
    for who in students.filter(|who| who.basis == Basis::Canvas) {
        names.entry(&who.ids[0]).or_default().insert(&who.name);
    }
    let all: BTreeSet<_> = names.values().flatten().collect();
    all.len() > 1 && names.values().all(|of_one| of_one.len() == 1)
}

pub fn parts(path: &str) -> impl DoubleEndedIterator<Item = &str> {
    path.split(['/', '\\'])
}

impl Who {
    /// The student of Blackboard's receipt, whose first line is `Name: Ada Example (s101)`. In another language, the
    /// name of the file must confirm the ID.
    pub(crate) fn of_receipt(path: &str, text: &str) -> Option<Self> {
        let mut lines = text.lines();
        let (key, value) = lines.next()?.split_once([':', '：'])?;
        let (name, id) = unsigned(value);
        let is_english = key == "Name" && lines.next()?.starts_with("Assignment: ");
        let is_confirmed = is_receipt_of(path, id?);
        Self::new(name, &[id?], Basis::Blackboard).filter(|_| is_english || is_confirmed)
    }
}

/// Whether this is the name of Blackboard's receipt for a student.
fn is_receipt_of(path: &str, id: &str) -> bool {
    let stem = parts(path).next_back().and_then(|file| file.strip_suffix(".txt"));
    let is_receipt = stem.and_then(|stem| stem.rsplit('_').next()).is_some_and(is_time);
    is_receipt && stem.and_then(blackboard).is_some_and(|who| who.ids[0].ends_with(&plain_id(id)))
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_year(number: &str) -> bool {
    number.len() == 4 && number.starts_with("20")
}

/// `2026-03-02-09-15-00`, and whatever follows.
fn is_time(text: &str) -> bool {
    text.split('-').take(TIME_FIELDS).filter(|it| is_number(it)).count() == TIME_FIELDS
        && text.split('-').next().is_some_and(is_year)
}

/// `Ada Example_7001_assignsubmission_file`
fn moodle(part: &str) -> Option<Who> {
    let (name, number) = part.split_once("_assignsubmission_")?.0.rsplit_once('_')?;
    Who::new(name, &[number], Basis::Moodle).filter(|_| is_number(number))
}

/// `Homework 2_s101_attempt_2026-03-02-09-15-00.txt`, with "attempt" in the teacher's language.
fn blackboard(part: &str) -> Option<Who> {
    let (at, _) = part.match_indices('_').find(|(at, _)| is_time(&part[at + 1..]))?;
    let (before, word) = part[..at].rsplit_once('_')?;
    // Any program may add the time to a name, so of the words in Latin letters only Blackboard's own count.
    let is_attempt = ["attempt", "Versuch", "tentative", "intento", "poging", "tentativa"].contains(&word)
        || ["尝试", "嘗試", "試行", "시도", "محاولة", "попытка"].contains(&word);
    let (_title, user_name) = before.split_once('_')?;
    Who::new("", &[user_name], Basis::Blackboard).filter(|_| is_attempt)
}

/// `397063-2557369 - Ada Example - Sep 24, 2026 926 PM`
fn brightspace(part: &str) -> Option<Who> {
    let mut fields = part.split(" - ");
    let ((user, folder), name) = (fields.next()?.split_once('-')?, fields.next()?);
    let has_date = fields.any(|field| field.split(|it: char| !it.is_ascii_digit()).any(is_year));
    let fits_pattern = is_number(user)
        && is_number(folder)
        && folder.len() >= BRIGHTSPACE_FOLDER_DIGITS_MIN
        && !is_year(folder)
        && has_date;
    Who::new(name, &[user], Basis::Brightspace).filter(|_| fits_pattern)
}

/// `Submitted files/Ada Example/Lab 2/Version 1/raft.py`
fn teams(path: &str) -> Option<Who> {
    let mut below = parts(path).skip_while(|part| !TEAMS.contains(part)).skip(1);
    let name = below.next()?;
    // A student's folder has at least two levels below it: an assignment and a file.
    if below.nth(1).is_none() || name.contains(char::is_numeric) {
        return None;
    }
    let no_ids: [&str; 0] = [];
    Who::new(name, &no_ids, Basis::Teams)
}

/// `Example, Ada(aexample)/Submission attachment(s)/raft.py`
fn sakai(path: &str) -> Option<Who> {
    parts(path).rev().skip(1).find_map(|folder| {
        let (name, id) = folder.strip_suffix(')')?.rsplit_once('(')?;
        let (last, first) = name.split_once(", ")?;
        // The `(1)` that a browser appends to a second download is no ID.
        let is_id = !name.ends_with(' ') && !id.contains(' ') && id.len() >= SAKAI_ID_CHARS_MIN;
        Who::new(&format!("{first} {last}"), &[id], Basis::Sakai).filter(|_| is_id)
    })
}

/// `exampleada_LATE_340934_208490284_homework.json`, `exampleada_340934_text.html`, or of a quiz
/// `example_ada340934_question_55_208490284_raft.py`
fn canvas(part: &str) -> Option<Who> {
    if let Some((student, rest)) = part.split_once("_question_") {
        let name = student.trim_end_matches(|it: char| it.is_ascii_digit());
        let fits_pattern =
            rest.split('_').take(2).filter(|it| is_number(it)).count() == 2 && name.len() < student.len();
        return Who::new(&name.replace('_', " "), &[&student[name.len()..]], Basis::Canvas).filter(|_| fits_pattern);
    }
    let mut fields = part.split('_').filter(|field| *field != "LATE");
    let (name, number, next) = (fields.next()?, fields.next()?, fields.next()?);
    let is_upload =
        is_number(next) && next.len() >= CANVAS_UPLOAD_DIGITS_MIN && fields.next().is_some() && part.contains('.');
    let fits_pattern = is_number(number) && (is_upload || ["text.html", "link.html"].contains(&next));
    // Canvas writes names in lower case. A generic word, such as `hw`, is no name.
    let is_name = !name.contains(char::is_uppercase) && (name.is_empty() || !is_plain(name));
    Who::new(name, &[number], Basis::Canvas).filter(|_| fits_pattern && is_name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_platform_names_the_student_in_its_own_way() {
        for (path, expect) in [
            ("a.zip/Ada E_7001_assignsubmission_file/h.json", "Ada E 7001"),
            ("c\\张伟_12_assignsubmission_onlinetext_o.html", "张伟 12"),
            ("eada_LATE_340934_208490284_h.json", "eada 340934"),
            ("ds_2026_1015_graded/eada_340934_text.html", "eada 340934"),
            ("ds_2026_1015_graded.zip/eada_340934_text.html", "eada 340934"),
            ("e_ada101_question_55_90001_raft.py", "e ada 101"),
            ("Sheet 2_a_b1_attempt_2026-03-02-09-15-00.txt", " a_b1"),
            ("Lab 2_s1_尝试_2026-03-02-09-15-00_raft.py", " s1"),
            ("397063-2557369 - Ada E - Sep 24, 2026 926 PM/raft.py", "Ada E 397063"),
            ("Submitted files/Ada E/Lab 2/Version 1/raft.py", "Ada E "),
            ("2026-2027 - Systems - Lab 2 of 2026/a/h.json", ""),
            ("Submitted files/Week 3/ada/h.json", ""),
            ("class/ada.json", ""),
            ("hw_3_7001_ada.py", ""),
            ("sheet_2026_03_final.csv", ""),
            ("my_first_attempt_2.csv", ""),
            ("my_class_export_2026-03-02-09-15-00.csv", ""),
        ] {
            let who = students(&[path]).pop().flatten();
            assert_eq!(who.map_or_else(String::new, |it| format!("{} {}", it.name, it.ids.concat())), expect, "{path}");
        }
    }
}
