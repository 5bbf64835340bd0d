//! Tests each story's questions against the keys that their headings in `en.md` declare, and records what the page says
//! to each wrong option. The heading's form is in docs/reference/lesson-prose.md.

use crate::i18n::Lang;
use crate::lessons::{Entry, all, prose};
use crate::session::{Answer, Drive, Driven, Params, PredictionView, Session};
use crate::ui::model::prose::{Prose, QuestionProse, spoken};
use crate::ui::model::walk::{Stop, Walk};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use testkit::seeds::seeds;
use testkit::suites::drive::FRAME_US;
use testkit::suites::story::tracks;

/// The seed that a visitor begins with.
const FIRST_SEED: u64 = 1;
/// A visitor's seed is always played, and so are some others, since a course can give each student one.
const OTHER_SEEDS: u64 = 5;

/// What a question's heading declares.
#[derive(Default)]
struct Declared {
    /// The number of the option that its reason argues for, from one.
    key: Option<usize>,
    /// Whether the answer differs from seed to seed.
    varies: bool,
    is_off_path: bool,
}

fn folder(lesson: &Entry) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons").join(lesson.about.id)
}

fn declarations(markdown: &str) -> BTreeMap<&str, Declared> {
    let mut all = BTreeMap::new();
    for (_, attributes) in markdown.lines().filter_map(|line| line.strip_suffix('}')?.split_once("{#predict.")) {
        let (mut words, mut declared) = (attributes.split(' '), Declared::default());
        let id = words.next().unwrap();
        for word in words {
            match word {
                ".plain" => {}
                ".luck" | "key=varies" => declared.varies = true,
                "off-path" => declared.is_off_path = true,
                _ => declared.key = Some(word.strip_prefix("key=").and_then(|it| it.parse().ok()).expect(attributes)),
            }
        }
        all.insert(id, declared);
    }
    all
}

fn answered(run: &mut Session) -> PredictionView {
    run.answer(0);
    run.prediction().unwrap()
}

/// The questions of the tab *Story*: *Continue* is pressed until the end, at sixty frames a second.
fn asked_in_story(run: &mut Session) -> Vec<PredictionView> {
    let mut asked = Vec::new();
    while let Some(mut drive) = Drive::begin_unwatched(run) {
        loop {
            match drive.frame(run, FRAME_US) {
                Driven::Going | Driven::Violation => {}
                Driven::Question => {
                    asked.push(answered(run));
                    run.pass_question();
                }
                Driven::Arrived => break,
                ended => panic!("{}, seed {}: {ended:?}", run.about().id, run.seed()),
            }
        }
    }
    asked
}

fn asked_in_reading(run: &mut Session) -> Vec<PredictionView> {
    let (mut walk, mut asked) = (Walk::default(), Vec::new());
    while let Some(stop) = walk.next(run) {
        if stop == Stop::Question {
            asked.push(answered(run));
        }
    }
    asked
}

/// The questions of each of a lesson's stories.
fn asked(lesson: &Entry, seed: u64, play: fn(&mut Session) -> Vec<PredictionView>) -> Vec<Vec<PredictionView>> {
    let played = |params: Params| play(&mut (lesson.open)(params, seed).unwrap());
    tracks(lesson).into_iter().map(played).collect()
}

/// How the questions of one pass through all stories differ from their declarations.
fn faults(declared: &BTreeMap<&str, Declared>, stories: &[Vec<PredictionView>], seed: u64) -> Vec<String> {
    let mut faults = Vec::new();
    for (number, questions) in (1..).zip(stories) {
        if questions.len() < 2 {
            faults.push(format!("story {number} asks fewer than two questions"));
        }
        for PredictionView { id, options, answer } in questions {
            let Declared { key, varies, is_off_path } = declared[id];
            let Some(right) = answer.unwrap().right else {
                faults.push(format!("{id}: the run does not answer it"));
                continue;
            };
            if !varies && key != Some(right + 1) {
                let words = options[right].get(Lang::En);
                faults.push(format!("{id}: the key is {key:?}, but the run gives {}, “{words}”", right + 1));
            }
            if is_off_path && seed == FIRST_SEED {
                faults.push(format!("{id}: it is marked `off-path`, but asked"));
            }
        }
    }
    for (id, declared) in declared {
        if !declared.is_off_path && !stories.iter().flatten().any(|question| question.id == *id) {
            faults.push(format!("{id}: it is never asked, and not marked `off-path`"));
        }
    }
    faults
}

/// A line for the question, and one for what the page says to each wrong option.
fn record(lesson: &Entry, question: &PredictionView, lang: Lang) -> String {
    let (title, html) = Prose(prose(lesson.about.id, lang)).get(&format!("predict.{}", question.id)).unwrap();
    let (parts, answer) = (QuestionProse::parse(html), question.answer.unwrap());
    let mut lines = format!("{}: {title} {}\n", question.id, spoken(parts.question));
    for chosen in (0..question.options.len()).filter(|chosen| answer.right != Some(*chosen)) {
        let missed = PredictionView { answer: Some(Answer { chosen, ..answer }), ..question.clone() };
        let outcome = parts.outcome(&missed, lang).unwrap();
        lines += &format!("  {} {}\n", outcome.result, spoken(outcome.feedback.unwrap_or_default()));
    }
    lines
}

#[test]
fn each_question_is_asked_and_has_its_declared_key_and_its_recorded_feedback() {
    let mut found = Vec::new();
    for lesson in all() {
        let (id, markdown) = (lesson.about.id, std::fs::read_to_string(folder(lesson).join("en.md")).unwrap());
        let declared = declarations(&markdown);
        let mut check = |tab: &str, seed: u64, stories: &[Vec<PredictionView>]| {
            found.extend(faults(&declared, stories, seed).iter().map(|it| format!("{id}, {tab}, seed {seed}: {it}")));
        };
        let first = asked(lesson, FIRST_SEED, asked_in_story);
        check("Story", FIRST_SEED, &first);
        for seed in FIRST_SEED..=FIRST_SEED + seeds(OTHER_SEEDS) {
            check("Reading", seed, &asked(lesson, seed, asked_in_reading));
        }
        for seed in FIRST_SEED + 1..=FIRST_SEED + seeds(OTHER_SEEDS) {
            check("Story", seed, &asked(lesson, seed, asked_in_story));
        }

        let in_language = |lang| first.iter().flatten().map(move |question| record(lesson, question, lang));
        let lines: String = Lang::ALL.into_iter().flat_map(in_language).collect();
        let path = folder(lesson).join("recorded/predictions.txt");
        if std::env::var_os("NETSPLIT_WRITE").is_some() {
            std::fs::write(&path, &lines).unwrap();
        }
        if std::fs::read_to_string(&path).ok() != Some(lines) {
            found.push(format!("{id}: run this test with NETSPLIT_WRITE=1, and read recorded/predictions.txt"));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}
