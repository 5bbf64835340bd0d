//! No link is lost silently: each is credited to its student, or reported to the teacher as not graded.

use crate::read;
use crate::samples::{Class, FORMATS, LINKS, NAMES, zipped};
use engine::i18n::Lang;
use netsplit_homework::check::{Checked, Checker};
use netsplit_homework::gradebook::Gradebook;
use netsplit_homework::intake::{HandIn, Pile};
use netsplit_homework::marks::{Marks, Rules};
use std::collections::BTreeSet;

/// The marks in a course in which each link solves a task of its own, so that no lesson is needed.
pub fn marks(pile: &Pile, list: &Gradebook) -> Marks {
    let (checker, mut rules) = (Checker::new(|_| None, &[], Lang::En), Rules::default());
    rules.tasks = LINKS.map(str::to_owned).to_vec();
    let solved = |hand_in: &HandIn| {
        let mut one = checker.check(hand_in).remove(0);
        (one.task, one.grade.solved) = (Some(hand_in.row.cells[2].clone()), true);
        one
    };
    let checked: Vec<Checked> = pile.hand_ins.iter().map(solved).collect();
    Marks::of(pile, &checked, &rules, Some(list), Lang::En)
}

pub fn roster() -> Gradebook {
    let rows = NAMES.iter().zip(101..).map(|(name, number)| format!("{name},s{number}@example.org\n"));
    Gradebook::read_roster(rows.collect::<String>().as_bytes(), Lang::En).unwrap()
}

fn is_reported_lost(pile: &Pile, link: &str) -> bool {
    pile.notes.iter().any(|note| note.is_loss && note.words.contains(link))
}

#[test]
fn a_class_gets_its_known_marks_or_a_refusal_in_every_format() {
    let (roster, seeds) = (roster(), testkit::seeds::runs(1_000));
    for (file, write) in FORMATS {
        let mut fully_read = 0;
        for seed in 0..seeds {
            let mut class = Class::new(seed);
            let bytes = write(&mut class);
            let pile = read(file, &bytes).unwrap();
            let marks = marks(&pile, &roster);
            if !marks.open.is_empty() || !marks.doubts(&pile).is_empty() {
                continue;
            }
            let points = marks.marks.iter().flat_map(|mark| {
                let own = LINKS.into_iter().zip(&mark.hand_ins);
                own.filter_map(|(link, hand_in)| hand_in.map(|_| (&*mark.name, link)))
            });
            class.work.retain(|(_, link)| !is_reported_lost(&pile, link));
            fully_read += u64::from(class.work.len() == LINKS.len());
            assert_eq!(
                points.collect::<BTreeSet<_>>(),
                BTreeSet::from_iter(class.work),
                "{file}, seed {seed}: {}",
                String::from_utf8_lossy(&bytes)
            );
        }
        assert!(fully_read * 10 > seeds, "{file}: only {fully_read} classes were read whole");
    }
}

#[test]
fn a_link_that_is_not_read_is_named_unless_its_student_handed_it_in_too() {
    let pdf = format!("%PDF /URI (?run={})", LINKS[0]);
    let (ada, bo) = ("Ada_1_assignsubmission_file", "Bo_2_assignsubmission_file");
    for (path, text, link, expect) in [
        (format!("{ada}/a.pdf"), &*pdf, LINKS[0], false),
        (format!("{bo}/a.pdf"), &pdf, LINKS[0], true),
        (format!("{ada}/.late.txt"), LINKS[1], LINKS[1], true),
        ("__MACOSX/._a.txt".to_owned(), LINKS[1], LINKS[1], false),
    ] {
        let zip = zipped(&[(&format!("{ada}/a.txt"), LINKS[0]), (&path, text)]);
        assert_eq!(is_reported_lost(&read("a.zip", &zip).unwrap(), link), expect, "{path}");
    }
}

#[test]
fn a_link_that_a_mail_gateway_has_escaped_is_read() {
    let escaped = LINKS[2].replace('_', "-5F");
    let text = format!("https://gateway.example/url?u=raft-3Frun-3D{escaped}&d=1");
    let pile = read("Ada.txt", text.as_bytes()).unwrap();
    assert!(pile.hand_ins[0].row.cells[2].contains(LINKS[2]));
}

#[test]
fn a_link_that_was_deleted_under_tracked_changes_is_named_and_not_graded() {
    let [kept, deleted, ..] = LINKS;
    let text = format!("<w:p><w:t>{kept}</w:t></w:p><w:p><w:delText>{deleted}</w:delText></w:p>");
    let pile = read("Ada.docx", &zipped(&[("word/document.xml", &text)])).unwrap();
    assert_eq!(pile.hand_ins.len(), 1);
    assert!(is_reported_lost(&pile, deleted));
}

#[test]
fn a_text_with_a_nul_byte_is_skipped_for_that_reason() {
    let pile = read("Ada.txt", format!("{}\n\0", LINKS[0]).as_bytes()).unwrap();
    assert!(pile.notes.iter().any(|note| note.is_loss && note.words.contains("NUL byte")));
    assert!(is_reported_lost(&pile, LINKS[0]));
}
