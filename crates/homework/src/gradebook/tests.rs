//! Tests that handed-in files are matched to the right rows of a roster.

use super::Gradebook;
use crate::identity::class::{Class, List};
use crate::identity::given::Given;
use crate::intake::Intake;
use engine::i18n::Lang;

const LINK: &str = "1.YHd3k2MpSkwr4eBiYGBaA4QSDIyMvgfOqzAwMjAcZTrQu50RQgIA";
const CLASS: &str = "name,student id,email,groups
Ada Example,s101,ada@example.org,Group 1-11
Bo Sample,s102,,\"Group 1-11, R&D\"
Sam Twin,s103,,Group 11-1
Sam Twin,s104,,R&D
Zoë Müller,s105,,Team C++
김민수,s106,,Team C#
Li Nan,s107,,Lab 1/2
Lin An,s108,,Lab 12
Ma Neng,s109,,Row 2-34
ใหม่ ดี,s110,,Row 2-34
Di Unnumbered,,,Row 2-34
";

fn list(text: &str) -> Gradebook {
    Gradebook::read_roster(text.as_bytes(), Lang::En).unwrap()
}

/// The roster rows, numbered from one, that `files` are credited to; `?` if the teacher has to decide. Each file is a
/// path and a text, in which `$` stands for [`LINK`].
fn rows(files: &[(&str, &str)], list: &Gradebook) -> String {
    let mut intake = Intake::new(&[], Lang::En);
    for (path, text) in files {
        intake.add(path, text.replace('$', LINK).as_bytes()).unwrap();
    }
    let pile = intake.finish();
    let class = Class::new(&pile.students, List::Given(&list.students), &[], Lang::En);
    if !class.doubts.is_empty() || class.authors.iter().any(|author| author.is_open) {
        return "?".to_owned();
    }
    let rows = class.authors.iter().flat_map(|author| &author.rows);
    rows.map(|row| (row + 1).to_string()).collect::<Vec<_>>().join(" ")
}

/// Each case is a description, a file's path, its text, and the expected rows of [`CLASS`].
#[rustfmt::skip]
const CASES: &[(&str, &str, &str, &str)] = &[
    ("a platform's group against a typed ID", "Group 11-1_7_assignsubmission_file/a.txt", "Ada (s101),$", "?"),
    ("a sender's address against the path", "Bo Sample.eml", "From: <ada@example.org>\n\n$", "?"),
    ("a platform's name against the path", "Bo Sample_7_assignsubmission_file/s101.txt", "$", "?"),
    ("a member in a group's folder", "Group 1-11/s102.txt", "$", "2"),
    ("the path against a typed name", "Bo Sample.txt", "Ada Example,$", "?"),
    ("a member's name in a group's file", "Group 1-11/a.txt", "Ada Example,$", "1 2"),
    ("an ID in a typed name", "a.txt", "Bo s102,$", "2"),
    ("a part of a name", "a.txt", "Ada,$", "1"),
    ("a row without an ID", "a.txt", "Di Unnumbered,$", "11"),
    ("namesakes", "Sam Twin.txt", "$", "?"),
    ("an ID chooses among namesakes", "Sam Twin.txt", "Sam Twin (s104),$", "4"),
    ("a group chooses among namesakes", "Group 11-1/Sam Twin.txt", "$", "3"),
    ("an ID against a name", "a.txt", "Bo Sample (s101),$", "?"),
    ("an ID against the path", "Bo Sample.txt", "Ada (s101),$", "?"),
    ("decomposed letters in a path", "Zoe\u{308} Mu\u{308}ller.txt", "$", "5"),
    ("decomposed letters that were typed", "a.txt", "Zoe\u{308},$", "5"),
    ("decomposed Hangul", "\u{1100}\u{1175}\u{11b7}민수.txt", "$", "6"),
    ("other accents", "Zoé Muller.txt", "$", "5"),
    ("another tone mark", "ใหม้ ดี.txt", "$", "?"),
    ("the same letters in other words", "Lin An.txt", "$", "8"),
    ("a stranger with the same letters", "Man Eng.txt", "$", "?"),
    ("a name run together", "nengma.txt", "$", "9"),
    ("two names run together", "linan.txt", "$", "?"),
    ("a group's numbers", "group_11_1/a.txt", "$", "3"),
    ("another group's numbers", "Row 234/a.txt", "$", "?"),
    ("a group's signs", "Team C#/a.txt", "$", "6"),
    ("a group with other signs", "R+D_7_assignsubmission_file/a.txt", "$", "?"),
    ("a quoted header", "a.eml", "From: <ada@example.org>\nTo: t@x.org\n\nFrom: <t@x.org>\nMIME-Version: 1.0\n\n$", "1"),
    ("a quiz's right answer", "a.csv", "name,Response 1,Right answer 1\nAda Example,$,$\nBo Sample,-,$", "1"),
    ("a group without its signs", "Team C/a.txt", "$", "?"),
    ("a group as Moodle escapes it", "Ramp;D_7_assignsubmission_file/a.txt", "$", "2 4"),
    ("groups that Moodle writes alike", "Lab 12_7_assignsubmission_file/a.txt", "$", "?"),
    ("a group as Canvas writes it", "row234_55_90001_a.txt", "$", "9 10 11"),
    ("groups that Canvas writes alike", "group111_55_90001_a.txt", "$", "?"),
];

#[test]
fn all_clues_must_agree_and_no_two_names_become_one() {
    let class = list(CLASS);
    for (what, path, text, expect) in CASES {
        assert_eq!(rows(&[(path, text)], &class), *expect, "{what}");
    }
}

#[test]
fn two_groups_of_a_platform_never_share_one_of_the_list() {
    let files = ["Row 2.34_7_assignsubmission_file/a.txt", "Row 2 34_8_assignsubmission_file/a.txt"];
    assert_eq!(rows(&files.map(|path| (path, "$")), &list(CLASS)), "?");
}

#[test]
fn a_roster_lends_its_ids_only_to_the_one_student_of_that_name() {
    let book = list("name\nAda M. Example\nSample Bo\nChris Li\nLi An\nSam A Twin\nSam B Twin\n");
    let roster = list(
        "name,student id\nAda Example,s101\nBo Sample,s102\nChristopher Li,s103\nJulian Roe,s105\nSam Twin,s104\n",
    );
    let students = book.with_roster(&roster).joined(&Given::default(), Lang::En).students;
    let ids: Vec<String> = students.iter().map(|it| it.ids.concat()).collect();
    assert_eq!(ids, ["s101", "s102", "", "", "", ""]);
}

#[test]
fn a_name_that_begins_another_is_not_that_one() {
    let roster = list("name,student id\nWang Lin,s101\nDaniela Roe,s102\n");
    let book = list("name\nWang Li\nDaniel Roe\n").with_roster(&roster);
    assert!(book.joined(&Given::default(), Lang::En).students.iter().all(|it| it.ids.is_empty()));
}

#[test]
fn one_id_beside_two_listed_names_is_a_doubt() {
    let class = list("name,student id\nWang Li,1001\nWang Lei,1002\nWang Lin,1003\n");
    for (second, expect) in [("Wang Lei", "?"), ("Wang Lin", "?"), ("Wang Lii", "?"), ("LI Wang", "1")] {
        let table = format!("name,student id,link\nWang Li,1001,$\n{second},1001,$\n");
        assert_eq!(rows(&[("a.csv", &table)], &class), expect, "{second}");
    }
}

#[test]
fn groups_are_told_apart_however_their_list_was_typed() {
    for groups in ["Red, Lab", "Red,Lab", "Lab; Red"] {
        let class = list(&format!("name,groups\nAda,Red\nBo,\"{groups}\"\nCy,Lab\n"));
        let work = ("Red_7_assignsubmission_file/a.txt", "$");
        assert_eq!(rows(&[work], &class), "1 2", "{groups}");
    }
}

#[test]
fn each_of_several_mails_in_one_file_has_its_own_sender() {
    let class = list("name,email\nAda,ada@x.org\nBo,bo@x.org\n");
    for mail in [
        "From:\t<#@x.org>\nSent:\tThursday\nTo:\tTess\nSubject:\tWork\n\n$\n\n",
        "From: <#@x.org>\nSubject: Work\nDate: 1 October\nTo: t@x.org\n\n$\n\n\u{c}",
        "\u{feff}From: <#@x.org>\nTo: t@x.org\nMIME-Version: 1.0\n\n$\n\n",
    ] {
        let both = mail.replace('#', "bo") + &mail.replace('#', "ada");
        assert_eq!(rows(&[("a.txt", &both)], &class), "2 1", "{mail}");
    }
    let reply = "From: <ada@x.org>\nTo: Tess\n\nFrom: Tess <t@x.org>\nSent: Monday\n\n$";
    assert_eq!(rows(&[("a.txt", reply)], &class), "1");
}

#[test]
fn a_part_of_a_list_of_groups_does_not_take_anothers_work() {
    let class = list("name,groups\nAda,\"Lab, Red\"\nBo,\"Lab, Blue\"\n");
    assert_eq!(rows(&[("Lab/a.txt", "Ada,$")], &class), "1");
    let files = ["Lab_7_assignsubmission_file/a.txt", "Lab, Red_8_assignsubmission_file/a.txt"];
    assert_eq!(rows(&files.map(|path| (path, "$")), &class), "?");
}
