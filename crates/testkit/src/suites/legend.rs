//! Checks that the legend has exactly the messages that appear on the stage, and that each glossary term for a part of
//! the stage names something that is drawn.

use crate::seeds::seeds;
use crate::{Lack, Tested};
use engine::i18n::Lang;
use engine::sim::Micros;
use kit::scene::{Glyph, Scene, SceneMessage, Shape};
use kit::session::{Session, Tally};
use std::fs;
use std::path::{Path, PathBuf};

/// How many steps of a run are looked at.
const STEPS: u32 = 2_500;

/// The columns of the table `legend`, which has a row for each kind of message.
const LETTERS: usize = 0;
const SHAPE: usize = 1;
/// The columns of the table `named`, which has a row for each term that names something on the stage.
const ELEMENT: usize = 1;
const SPELLINGS: usize = 2;

/// The rows of a tab-separated table that the build generates from the glossary, as a section of the prose.
fn rows(entry: &Tested, lang: Lang, section: &str) -> Vec<Vec<&'static str>> {
    let sections = entry.prose(lang);
    let found = sections.iter().find(|(name, ..)| *name == section);
    // A lesson without any has no such section.
    let text = found.map_or("", |(_, _, text)| text);
    text.lines().map(|row| row.split('\t').collect()).collect()
}

/// All Rust source of a lesson. A legend row for a message that no stored run sends is accepted if its letters appear
/// there.
fn source(entry: &Tested) -> String {
    fn read(folder: &Path) -> String {
        let entries = fs::read_dir(folder).expect("a lesson has a folder");
        let paths = entries.map(|entry| entry.expect("it can be read").path());
        let read = |path: PathBuf| match path.extension() {
            _ if path.is_dir() => read(&path),
            Some(end) if end == "rs" => fs::read_to_string(&path).expect("it can be read"),
            _ => String::new(),
        };
        paths.map(read).collect()
    }
    read(&entry.folder().join("src"))
}

fn shape_name(shape: Shape) -> String {
    format!("{shape:?}").to_lowercase()
}

/// The legend's rows that match a glyph. A row begins with the letters and the shape; an empty shape matches any.
fn kinds<'a>(legend: &'a [Vec<&'static str>], glyph: &Glyph) -> Vec<&'a Vec<&'static str>> {
    let shape = shape_name(glyph.shape);
    let is_match = |row: &&Vec<&str>| row[LETTERS] == glyph.letters && (row[SHAPE].is_empty() || row[SHAPE] == shape);
    legend.iter().filter(is_match).collect()
}

/// Calls `visit` after each step of a stored run, for as long as it gives true; returns its last answer.
fn each_step(entry: &Tested, line: &str, mut visit: impl FnMut(&Session) -> bool) -> bool {
    let (_, link) = line.split_once(' ').expect("a name and a link");
    let mut run = (entry.open_link)(link).expect("a stored run opens");
    run.set_questions(false);
    run.seek(0);
    for _ in 0..STEPS {
        if !visit(&run) {
            return false;
        }
        if !run.step() {
            break;
        }
    }
    true
}

pub fn every_message_is_in_the_legend_once_and_every_line_is_of_a_message(entry: &Tested) {
    let (id, source) = (entry.about.id, source(entry));
    let legend = rows(entry, Lang::En, "legend");
    let mut unmatched = legend.clone();
    unmatched.retain(|row| !source.contains(&format!("\"{}\"", row[LETTERS])));
    let (stored, mut has_messages) = (entry.rows("runs.txt"), false);
    for (index, line) in (0..).zip(&stored) {
        // After its quota of stored runs, the test continues only while some row is unmatched or no message has
        // appeared.
        if index >= seeds(stored.len() as u64) && has_messages && unmatched.is_empty() {
            break;
        }
        let mut tally = Tally::default();
        each_step(entry, line, |run| {
            let sent_before = tally.messages;
            run.tally(&mut tally);
            // A message keeps its glyph, so only a step that sends one can bring another to the stage.
            if tally.messages == sent_before {
                return true;
            }
            for SceneMessage { glyph, .. } in &run.scene(Micros::ZERO, Lang::En).messages {
                let kinds = kinds(&legend, glyph);
                let [kind] = kinds[..] else {
                    panic!("{id}: {glyph:?} is in the legend {} times", kinds.len());
                };
                unmatched.retain(|row| row != kind);
                has_messages = true;
            }
            true
        });
    }
    assert!(has_messages, "{id}: no stored run has a message");
    assert!(unmatched.is_empty(), "{id}: no message has the letters of {unmatched:?}");
}

pub fn what_words_name_is_on_the_stage_in_both_languages(entry: &Tested) {
    for lang in Lang::ALL {
        let id = entry.about.id;
        let mut unmatched = rows(entry, lang, "named");
        entry.assert_has(Lack::StageTerms, !unmatched.is_empty());
        for line in entry.rows("runs.txt") {
            let is_any_left = each_step(entry, &line, |run| {
                let scene = run.scene(Micros::ZERO, lang);
                unmatched.retain(|row| !is_on_stage(entry, run, &scene, row[ELEMENT], row[SPELLINGS]));
                !unmatched.is_empty()
            });
            if !is_any_left {
                break;
            }
        }
        assert_eq!(unmatched, Vec::<Vec<&str>>::new(), "{id} in {lang:?}: named nowhere on the stage");
    }
}

/// Whether the stage shows an element of the kind `on_stage`. For a role, `forms` lists its spellings, with commas.
fn is_on_stage(entry: &Tested, run: &Session, scene: &Scene, on_stage: &str, forms: &str) -> bool {
    let servers = run.nodes().iter().filter(|(.., server)| *server).count();
    let mut nodes = scene.nodes.iter().map(|node| &node.glance);
    match on_stage {
        "role" => nodes.any(|glance| forms.split(',').any(|form| form == glance.role)),
        "servers" => servers > 0,
        "clients" => servers < scene.nodes.len(),
        "cells" => nodes.any(|glance| !glance.strip.is_empty()),
        "settled" => nodes.any(|glance| glance.strip.iter().any(|cell| cell.solid)),
        "badges" => nodes.any(|glance| !glance.badge.is_empty()),
        "dots" => nodes.any(|glance| !glance.dots.is_empty()),
        "arcs" => nodes.any(|glance| glance.arc.is_some()),
        "piles" => super::stage::draws_pile(entry, run),
        other => panic!("`{other}` is nothing on the stage"),
    }
}
