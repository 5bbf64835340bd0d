//! Finds the draws of a new case, and checks that the recorded nights never change.

use super::rules::{broken_rule, checked_draws, curing_remedies, judge};
use super::{all_cases, begin, press, prove, quiet, settle};
use crate::sim::digest_hex;
use crate::ui::model::on_call::night::{Draw, Night};
use crate::ui::model::on_call::shift::Press;
use crate::ui::model::on_call::{Case, address};
use std::fs;
use std::hash::{BuildHasher, RandomState};
use std::io::Write;

const DRAWS: usize = 24;
const SEEDS: u64 = 36;
/// For each draw, the address of a solution that follows the hints, and the digest of its run at the alert.
const NIGHTS: &str = include_str!("nights.txt");

/// Fair draws, in which all culprits take turns. Their order is random, so that a night's number tells nothing.
fn search(case: &'static Case) -> Vec<Draw> {
    let mut fair = Vec::new();
    for seed in 1..=SEEDS {
        let common = quiet(case, seed);
        let judge = judge(&common);
        for cause in case.causes().into_iter().filter(|cause| common.ending(*cause).is_some()) {
            let draw = Draw { seed, cause };
            match broken_rule(&Night::play(quiet(case, seed), draw), &judge) {
                None => fair.push(draw),
                Some(rule) => println!("{} {seed} {} breaks {rule:?}", case.listed.id, cause.id()),
            }
        }
    }
    let mut chosen = Vec::<Draw>::new();
    while chosen.len() < DRAWS {
        let uses = |draw: &Draw| {
            let count = |is_same: &dyn Fn(&Draw) -> bool| chosen.iter().filter(|it| is_same(it)).count();
            (count(&|it| it.cause == draw.cause), count(&|it| it.seed == draw.seed))
        };
        let rarest = (0..fair.len()).min_by_key(|index| uses(&fair[*index])).expect("too few nights are fair");
        chosen.push(fair.remove(rarest));
    }
    let shuffler = RandomState::new();
    chosen.sort_by_key(|draw| shuffler.hash_one((draw.seed, draw.cause.id())));
    chosen
}

fn append(file: &str, line: &str) {
    let path = format!("{}/src/ui/model/on_call/{file}", env!("CARGO_MANIFEST_DIR"));
    writeln!(fs::OpenOptions::new().append(true).open(path).unwrap(), "{line}").unwrap();
}

fn record(case: &'static Case) {
    for (number, draw) in (1..).zip(search(case)) {
        let mut shift = begin(case, draw);
        prove(&mut shift);
        let cures = curing_remedies(&shift.night, &shift.inquiry.fitting());
        println!(
            "{} {} takes {} looks, and is cured by {cures:?}",
            case.listed.id,
            draw.cause.id(),
            shift.inquiry.asked.len()
        );
        shift.press(Press::Remedy(cures[0]));
        settle(&mut shift);
        let (hash, digest) =
            (address::hash(case, number, shift.presses()), digest_hex(shift.night.run.session.digest()));
        append("draws.txt", &format!("{} {} {}", case.listed.id, draw.seed, draw.cause.id()));
        append("tests/nights.txt", &format!("{hash} {digest}"));
    }
}

/// The presses and the digest of each recorded night of a case.
fn recorded(case: &Case) -> Vec<(&'static str, &'static str)> {
    let own = NIGHTS.lines().filter(|line| line.starts_with(&format!("{}?", case.listed.hash())));
    own.map(|line| line.split_once("&did=").unwrap().1.split_once(' ').unwrap()).collect()
}

#[test]
fn every_case_has_its_recorded_nights_and_none_has_changed() {
    if std::env::var_os("NETSPLIT_WRITE").is_some() {
        all_cases().filter(|case| Draw::all(case).is_empty()).for_each(record);
    }
    for case in all_cases() {
        let counts = (Draw::all(case).len(), recorded(case).len());
        assert_eq!(counts, (DRAWS, DRAWS), "NETSPLIT_WRITE=1 appends the draws of a new case, {}", case.listed.id);
        for (number, (_, digest)) in (1..).zip(recorded(case)) {
            let draw = Draw::of_night(case, number + 5 * DRAWS as u32);
            let night = Night::play(quiet(case, draw.seed), draw);
            assert_eq!(digest_hex(night.run.session.digest()), digest, "night {number} of {}", case.listed.id);
        }
    }
}

#[test]
fn the_recorded_solutions_win_every_tick_and_the_hints_need_no_more_looks_than_the_score_allows() {
    for case in all_cases() {
        let is_node = |press: &&str| case.nodes().contains(press);
        let most = recorded(case).iter().map(|(presses, _)| presses.split(',').filter(is_node).count()).max();
        assert_eq!(most, Some(case.looks_max), "{}", case.listed.id);
        for (draw, (presses, _)) in checked_draws(case).into_iter().zip(recorded(case)) {
            let mut shift = begin(case, draw);
            prove(&mut shift);
            assert_eq!(shift.inquiry.asked, Vec::from_iter(presses.split(',').filter(is_node)), "{}", case.listed.id);
            press(&mut shift, presses);
            assert_eq!(shift.score().map(|score| score.ticks_missed()), Some(0), "{} {presses}", case.listed.id);
        }
    }
}
