//! Each patch does what its lines say. `lines.txt` has the runs.

use super::{begin, list, named, opening, played};
use crate::i18n::Lang;
use crate::scene::Piece;
use crate::session::{Params, Session};
use crate::sim::Micros;
use crate::ui::model::challenge::attempt::{self, Attempt};
use crate::ui::model::challenge::program::{Change, Program, diff};
use crate::ui::model::challenge::{Patch, System};
use kit::session::RunReader;
use kit::session::export::note_values;

fn run_of(system: System, script: &str) -> Box<Session> {
    let opening = opening(system.challenge);
    let mut run = attempt::open(system, opening, &Params::defaults(opening.params));
    attempt::play_script(&mut run, system.challenge.start);
    attempt::play_script(&mut run, &script.replace("; ", "\n"));
    run
}

/// The times in milliseconds of a node's notes that have this name, and all these parts in their values.
fn times_of(run: &Session, node: &str, name: &str, parts: &[&str]) -> Vec<u64> {
    let reader = RunReader::of(run);
    let times = reader.records().filter_map(|record| {
        let (own_name, values) = note_values(run, record.id)?;
        let fits = reader.name(record.node?) == node && own_name == name;
        (fits && parts.iter().all(|part| values.contains(part))).then_some(record.at.0 / 1_000)
    });
    times.collect()
}

fn check_claim(run: &Session, claim: &str, place: &str) {
    let words = Vec::from_iter(claim.split(' '));
    let [node, name, ref parts @ .., expected] = words[..] else { panic!("{claim}") };
    let times = times_of(run, node, name, parts);
    let is_true = match expected[1..].split_once('-') {
        Some((from, to)) => {
            times.first().is_some_and(|at| (from.parse::<u64>().unwrap()..=to.parse().unwrap()).contains(at))
        }
        None => expected == format!("x{}", times.len()),
    };
    assert!(is_true, "{place}: not `{claim}`, but at {times:?}");
}

fn check_case(system: System, case: &str) {
    let (nodes, rest) = case.split_once(" || ").unwrap();
    for first in nodes.split(' ') {
        let mut filled = rest.to_owned();
        for (index, node) in [first].into_iter().chain(nodes.split(' ').filter(|it| *it != first)).enumerate() {
            filled = filled.replace(&format!("{{{index}}}"), node);
        }
        let (script, claims) = filled.split_once(" || ").unwrap();
        let run = run_of(system, script);
        for claim in claims.split("; ") {
            check_claim(&run, claim, &format!("{}, {script}", system.patch.unwrap().name.0));
        }
    }
}

/// Each block's system, the lines that it quotes, and its cases.
fn blocks() -> impl Iterator<Item = (System, Vec<&'static str>, Vec<&'static str>)> {
    include_str!("lines.txt").split("\n\n").skip(1).map(|block| {
        let (head, rows) = block.split_once('\n').unwrap();
        let (task, name) = head.split_once(": ").unwrap();
        let patch = named(task).challenge.patches.iter().find(|it| it.name.0 == name).expect(head);
        let quoted = Vec::from_iter(rows.lines().filter_map(|row| row.strip_prefix("> ")));
        (named(task).with(patch), quoted, Vec::from_iter(rows.lines().filter(|row| !row.starts_with('>'))))
    })
}

#[test]
fn each_patch_does_what_its_lines_say_with_every_choice_of_node_and_with_restarts() {
    for (system, _, cases) in blocks() {
        for case in cases {
            check_case(system, case);
        }
    }
}

#[test]
fn the_runs_were_written_for_the_lines_that_the_patches_show() {
    let quoted_of = |patch: &Patch| {
        let block = blocks().find(|(system, ..)| system.patch == Some(patch));
        block.map_or_else(Vec::new, |(_, quoted, _)| quoted)
    };
    for challenge in list::all() {
        for patch in challenge.patches {
            let quoted = quoted_of(patch);
            for (line, _) in diff(challenge, patch).into_iter().filter(|(_, change)| *change == Change::Added) {
                assert!(quoted.contains(&line.words.0.trim()), "no run tries “{}”", line.words.0);
            }
            for words in quoted {
                let is_shown = patch.program.iter().any(|line| line.words.0.trim() == words);
                assert!(is_shown, "“{}” has no line “{words}”", patch.name.0);
            }
        }
    }
}

/// The rows of a node's plate that show this fact.
fn drawn(attempt: &Attempt, id: &str) -> Vec<String> {
    let drawing = attempt.round().picture.draw(attempt.run(), &Program::of(attempt.system), Micros::ZERO, Lang::En);
    let facts = drawing.staging.plates.into_iter().flat_map(|plate| plate.facts);
    let pieces = facts.filter(|fact| fact.id == id).flat_map(|fact| fact.value);
    let texts = pieces.filter_map(|piece| match piece {
        Piece::Words(text) | Piece::Chip(text, _) => Some(text),
        Piece::Cells(cells, _) => Some(String::from_iter(cells.into_iter().map(|cell| cell.label))),
        _ => None,
    });
    texts.collect()
}

#[test]
fn the_state_that_a_round_attacks_is_drawn() {
    let system = named("charged-twice+key-in-memory");
    assert_eq!(drawn(&begin(system), "keys"), ["none"]);
    assert_eq!(drawn(&played(system, "request C1 pay 5, go"), "keys"), ["key 1"]);
    assert_eq!(drawn(&played(system, "request C1 pay 5, go, crash S, restart S"), "keys"), ["none"]);
    let asked_again = "crash M1, request C compute 7, go, restart M1, request C compute 12";
    assert_eq!(drawn(&played(named("break-silence+last-answer"), asked_again), "answers"), ["M2: 49", "M3: 49"]);
}

#[test]
fn a_wrong_result_on_its_way_is_not_called_right() {
    let presses = "crash M1, request C compute 12, go, restart M1, request C compute 7, step 2";
    let attempt = played(named("break-silence+last-answer"), presses);
    assert_eq!((attempt.is_solved(), attempt.near_miss()), (false, None));
}
