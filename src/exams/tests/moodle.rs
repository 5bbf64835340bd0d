//! Tests the exported bank with a small model of Moodle's importer. Comments name the functions that it imitates.

use super::stored;
use crate::exams::arrangement::Place;
use crate::exams::moodle::{Scope, file};
use crate::exams::{Catalog, Exam, GUIDE, Row};
use crate::i18n::Lang;
use quick_xml::events::Event;
use std::collections::{BTreeMap, BTreeSet};

struct Element {
    name: String,
    attributes: BTreeMap<String, String>,
    /// The XML between its tags.
    inner: String,
}

/// The outermost elements. Panics if tags do not match.
fn parse(xml: &str) -> Vec<Element> {
    let (mut reader, mut elements) = (quick_xml::Reader::from_str(xml), Vec::new());
    loop {
        match reader.read_event().unwrap() {
            Event::Start(tag) => {
                let span = reader.read_to_end(tag.name()).unwrap();
                let attributes =
                    tag.attributes().map(Result::unwrap).map(|it| (it.key.0.to_owned(), it.value.into_owned()));
                let inner = xml[span.start as usize..span.end as usize].to_owned();
                elements.push(Element { name: tag.name().0.to_owned(), attributes: attributes.collect(), inner });
            }
            Event::Eof => return elements,
            _ => {}
        }
    }
}

impl Element {
    /// `getpath` takes a text only if it has no elements in it.
    fn text(&self) -> String {
        let text = parse(&self.inner).remove(0);
        if let Some(html) = text.inner.strip_circumfix("<![CDATA[", "]]>") {
            assert!(text.name == "text" && !html.contains("]]>"));
            return html.trim().to_owned();
        }
        assert!(text.name == "text" && !text.inner.contains(['<', '>', '\0', '\u{ffff}']));
        quick_xml::escape::unescape(text.inner.trim()).unwrap().into_owned()
    }
}

#[derive(Debug)]
struct Imported {
    category: Vec<String>,
    name: String,
    stem: String,
    feedback: String,
    fractions: Vec<f64>,
}

/// Whether a grade is in Moodle's `fraction_options_full`, within the tolerance of `match_grade_options`.
fn is_allowed(fraction: f64) -> bool {
    let proper = [4, 6, 10]
        .into_iter()
        .flat_map(|denominator: u8| (0..=denominator).map(move |numerator| (numerator, denominator)));
    let mut allowed = proper.chain([7, 8, 9, 20].map(|denominator| (1, denominator)));
    allowed.any(|(numerator, denominator)| {
        (fraction.abs() - f64::from(numerator) / f64::from(denominator)).abs() < 0.000_01
    })
}

/// `split_category_path`: only a slash without another beside it separates names.
fn split_path(path: &str) -> Vec<String> {
    let separates = |at: usize| !path[..at].ends_with('/') && !path[at + 1..].starts_with('/');
    let lines =
        String::from_iter(path.char_indices().map(|(at, it)| if it == '/' && separates(at) { '\n' } else { it }));
    lines.lines().map(|name| name.replace("//", "/").trim().to_owned()).collect()
}

fn import(xml: &str) -> Result<Vec<Imported>, String> {
    let quiz = parse(xml).remove(0);
    assert_eq!(quiz.name, "quiz");
    let (mut imported, mut category) = (Vec::new(), Vec::new());
    for question in parse(&quiz.inner) {
        let children = parse(&question.inner);
        let child = |name: &str| children.iter().find(|it| it.name == name).unwrap();
        if question.attributes["type"] == "category" {
            // `create_category_path` skips a later `top`, and a name loses its tags.
            category = split_path(&child("category").text());
            assert_eq!(category.remove(0), "top");
            assert!(
                category.iter().all(|it| (1..=255).contains(&it.chars().count()) && it != "top" && !it.contains('<'))
            );
            continue;
        }
        let name = child("name").text();
        assert_eq!((&*question.name, &*question.attributes["type"]), ("question", "multichoice"));
        assert!(child("idnumber").inner == name && name.len() <= 100);
        let answers = Vec::from_iter(children.iter().filter(|it| it.name == "answer"));
        for part in answers.iter().copied().chain([child("questiontext"), child("generalfeedback")]) {
            let html = part.text();
            assert!(part.inner.starts_with("<text><![CDATA["), "{name} may lose a space");
            assert!(part.attributes["format"] == "html" && !html.is_empty(), "{name}");
            assert_eq!(parse(&format!("<div>{html}</div>")).len(), 1, "{name}");
            assert!(!["<img", "<svg", "href=\"#"].iter().any(|it| html.contains(it)), "{name} needs the site");
        }
        let fractions =
            Vec::from_iter(answers.iter().map(|it| it.attributes["fraction"].parse::<f64>().unwrap() / 100.0));
        // `qtype_multichoice::save_question_options`.
        let gives_full_marks = match child("single").inner.parse::<bool>().unwrap() {
            true => fractions.contains(&1.0),
            false => (fractions.iter().filter(|it| **it > 0.0).sum::<f64>() - 1.0).abs() < 0.005,
        };
        if fractions.len() < 2 || !gives_full_marks || !fractions.iter().copied().all(is_allowed) {
            return Err(format!("{name}: {fractions:?}"));
        }
        imported.push(Imported {
            category: category.clone(),
            name,
            stem: child("questiontext").text(),
            feedback: child("generalfeedback").text(),
            fractions,
        });
    }
    Ok(imported)
}

#[test]
fn every_question_is_imported_with_its_answer_and_a_category_for_its_case() {
    let catalog = Catalog::whole();
    assert_eq!(catalog.pools.iter().filter(|it| it.kind == GUIDE).count(), crate::lessons::abouts().len());
    for (pool, lang) in catalog.pools.iter().flat_map(|pool| Lang::ALL.map(|lang| (pool, lang))) {
        let row =
            Row { lesson: pool.about.id.into(), kind: pool.kind.into(), names: vec![pool.entries[0].name.clone()] };
        let bank = import(&file(&Exam { rows: vec![row], ..Exam::new(lang) }, &catalog, Scope::WholePools)).unwrap();
        let fixed = catalog.find(pool.about.id, GUIDE).filter(|_| pool.kind != GUIDE).map_or(0, |it| it.entries.len());
        assert_eq!(bank.len(), pool.entries.len() + fixed);
        let mut cases = BTreeMap::new();
        for entry in &pool.entries {
            let (item, found) = (entry.item(lang), bank.iter().find(|it| it.name == pool.id(entry)).unwrap());
            let right = entry.item(Lang::En).options.iter().map(|it| it.1);
            assert!(found.fractions.iter().map(|it| *it > 0.0).eq(right), "{found:?}");
            assert_eq!(found.feedback, item.reason);
            assert!(found.stem.contains(pool.about.title.get(lang)), "{found:?} does not name its lesson");
            assert_eq!(found.stem.contains("style=\"overflow-x: auto\""), pool.kind != GUIDE, "{found:?}");
            for of_page in ["your card", "the card", "the stage", "in messages", "卡片", "舞台", "画面"] {
                assert!(!found.stem.contains(of_page), "{found:?} speaks of the page");
            }
            if item.is_choose_all && item.options.iter().any(|it| !it.1) {
                assert!(found.fractions.iter().sum::<f64>().abs() < 0.000_01, "ticking everything pays in {found:?}");
            }
            assert_eq!(*cases.entry(entry.case).or_insert(&found.category), &found.category);
        }
        assert_eq!(BTreeSet::from_iter(cases.values()).len(), if pool.kind == GUIDE { 1 } else { cases.len() });
    }
}

/// The manual tells teachers to draw from a whole kind.
#[test]
fn a_draw_from_a_kind_gives_no_letter_to_seven_in_ten_students() {
    for pool in Catalog::whole().pools.iter().filter(|pool| pool.kind != GUIDE) {
        let mut counts = BTreeMap::<String, usize>::new();
        for item in pool.entries.iter().map(|entry| entry.item(Lang::En)).filter(|item| item.is_ordered) {
            *counts.entry(Place::new(0, item).right_letters()).or_default() += 1;
        }
        assert!(counts.values().all(|count| count * 10 < pool.entries.len() * 7), "{}: {counts:?}", pool.kind);
    }
}

#[test]
fn grades_that_moodle_would_refuse_are_caught() {
    let exam = Exam::read("in=en&versions=1&q=raft.electable.1&v=1", Lang::En).unwrap();
    let xml = file(&exam, &Catalog::whole(), Scope::WholePools);
    assert!(import(&xml).is_ok());
    for (right, wrong) in [("33.33333", "33.33"), ("33.33333", "30"), ("<single>false", "<single>true")] {
        assert!(import(&xml.replace(right, wrong)).is_err(), "{wrong}");
    }
}

#[test]
fn the_chosen_questions_come_once_below_a_title_that_stays_text() {
    let (catalog, mut exam) = (Catalog::whole(), stored());
    let plain = ["top", "$system$", "/TCP/IP // 2026/", "Q&A &lt; \"期中\""].map(|title| (title, title));
    for (title, expected) in plain.into_iter().chain([("<b>]]>", "＜b＞]]＞"), ("a\0b\u{ffff}", "a b")]) {
        exam.set_title(title);
        let bank = import(&file(&exam, &catalog, Scope::Chosen)).unwrap();
        let names = Vec::from_iter(bank.iter().map(|it| it.name.as_str()));
        assert_eq!(names, ["raft/vote/5", "raft/vote/9", "raft/guide/one-leader", "paxos/chosen/12"]);
        assert_eq!(bank[0].category[0], format!("Netsplit {expected}"));
        assert_eq!(bank[0].category[2..], ["Granting a vote", "A candidate from an earlier term"]);
    }
}
