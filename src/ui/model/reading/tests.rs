//! Tests that the tab *Reading* has the same cards and questions as the played story, and that its figures are legible.

use super::*;
use crate::i18n::Lang;
use crate::lessons::{Entry, all, find, prose, stories};
use crate::scene::Glyph;
use std::collections::BTreeSet;
use testkit::suites::drive::press;

fn column(width: f64, lang: Lang) -> Column<'static> {
    Column { width, lang, name_of: &|_: &Glyph| None, text_of: &|_| "" }
}

/// A story as the page plays it, at sixty frames a second.
fn played(lesson: &'static Entry, place: usize) -> Box<Session> {
    let mut run = StoryReader::new(lesson.opening, place, 1).unwrap().run;
    while press(&mut run).is_some() {}
    run
}

/// The questions that a run has met. Their steps depend on the frames at which the story acts.
fn questions(run: &Session) -> BTreeSet<usize> {
    run.questions_met().into_iter().map(|(index, _)| index).collect()
}

#[test]
fn every_story_is_read_as_the_page_plays_it_and_each_figure_is_legible() {
    for lesson in all() {
        let (id, mut sections) = (lesson.about.id, Vec::new());
        for place in 0..stories(id).len() {
            let column = column(700.0, Lang::ALL[place % 2]);
            let mut reader = StoryReader::new(lesson.opening, place, 1).unwrap();
            while let Some(passage) = reader.next(column) {
                match passage {
                    Passage::Card(card) => {
                        let (run, at) = (&*reader.run, reader.run.story().iter().position(|it| it.id == card.id));
                        let staging = run.staging(Micros::ZERO, Some(run.card(at.unwrap(), column.lang)), column.lang);
                        assert_eq!(column.board(&staging, run.status().now).flaws(), [""; 0], "{id}: {}", card.id);
                        let pins = card.figure.svg.matches("<g class=\"pin\">").count()
                            + card.figure.chart_pins.iter().flatten().count();
                        assert_eq!(pins, staging.card.unwrap().pins.len(), "{id}: {}", card.id);
                        assert!(
                            card.figure.size.x <= column.width && !card.figure.words.is_empty(),
                            "{id}: {}",
                            card.id
                        );
                        sections.extend(card.replay.as_ref().map(|_| format!("without.{}", card.id)));
                        sections.push(format!("story.{}", card.id));
                    }
                    Passage::Question(question) => {
                        let view = &question.view;
                        assert!(view.answer.unwrap().right.unwrap() < view.options.len(), "{id}: {}", view.id);
                    }
                }
            }
            assert!(reader.is_at_end(), "{id}, story {place}");
            assert_eq!(questions(&reader.run), questions(&played(lesson, place)), "{id}, story {place}");
        }
        let is_of_story = |name: &&str| name.starts_with("story.") || name.starts_with("without.");
        let written = prose(id, Lang::En).iter().map(|section| section.0).filter(is_of_story);
        assert_eq!(Vec::from_iter(written.filter(|name| !sections.iter().any(|it| it == name))), [""; 0], "{id}");
    }
}

#[test]
fn a_figure_is_cropped_to_its_nodes_and_a_replay_ends_otherwise() {
    let mut reader = StoryReader::new(find("retry").unwrap().opening, 0, 1).unwrap();
    let passages = core::iter::from_fn(|| reader.next(column(700.0, Lang::En)));
    let cards: Vec<_> =
        passages.filter_map(|it| if let Passage::Card(card) = it { Some(card) } else { None }).collect();
    let first = &cards[0].figure;
    assert!(
        first.size.y < 300.0 && first.words.contains("pay 5") && !first.words.contains("Backup"),
        "{}",
        first.words
    );
    let replay = cards.iter().find_map(|card| card.replay.as_ref()).unwrap();
    assert!(replay.figure.words.contains("2×") && replay.outcomes[0] != replay.outcomes[1], "{}", replay.figure.words);
}

#[test]
fn lessons_with_rules_have_a_run_without_faults_and_a_line_for_each_of_its_rounds() {
    use normal_run::{NormalRun, SECTION};
    // For each lesson, the number of messages in each round.
    let expected: [(&str, &[usize]); _] = [
        ("retry", &[1, 1]),
        ("voting", &[3, 3, 1]),
        ("consistent-hashing", &[1, 1, 1, 1]),
        ("paxos", &[5, 5, 5, 10]),
        ("raft", &[4, 4, 4, 4, 1, 4, 4, 1]),
        ("pbft", &[1, 3, 9, 12, 4]),
        ("isolation", &[1; 6]),
        ("message-log", &[1, 4, 4, 2, 3]),
    ];
    for (id, messages) in expected {
        for lang in Lang::ALL {
            let html = prose(id, lang).iter().find(|section| section.0 == SECTION).unwrap().2;
            let run = NormalRun::play(find(id).unwrap().opening, html).expect(id);
            assert_eq!(Vec::from_iter(run.rounds.iter().map(Vec::len)), messages, "{id}");
            assert_eq!(html.matches("<li>").count(), messages.len(), "{id}");
        }
    }
}
