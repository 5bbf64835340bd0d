//! Plays the nights as the page does. `rules` has what makes a night fair, and `draws` finds and keeps the nights.

mod draws;
mod endings;
mod rules;

use super::address::{self, Address, Damage};
use super::cause::Cause;
use super::inquiry::Verdict;
use super::listing::LISTED;
use super::night::{Draw, Night, Quiet};
use super::reply::Reply;
use super::run::Run;
use super::shift::{Panel, Press, Shift};
use super::{Case, cases};
use crate::i18n::Lang;
use crate::lessons::find;

fn all_cases() -> impl Iterator<Item = &'static Case> {
    LISTED.iter().map(|listed| cases::of(listed))
}

fn case(id: &str) -> &'static Case {
    all_cases().find(|case| case.listed.id == id).unwrap()
}

fn cause(case: &Case, id: &str) -> Cause {
    case.causes().into_iter().find(|cause| cause.id() == id).unwrap()
}

fn quiet(case: &'static Case, seed: u64) -> Quiet {
    Quiet::after(Run::to_onset(case, seed, find(case.listed.lesson).unwrap().opening))
}

fn begin(case: &'static Case, draw: Draw) -> Shift {
    let mut shift = Shift::begin(Night::play(quiet(case, draw.seed), draw));
    settle(&mut shift);
    shift
}

fn settle(shift: &mut Shift) {
    while shift.has_work() {
        shift.work();
    }
}

fn begin_with(id: &str, culprit: &str) -> Shift {
    begin(case(id), Draw { seed: 1, cause: cause(case(id), culprit) })
}

/// The presses are written as in an address.
fn press(shift: &mut Shift, presses: &str) {
    let address = Address::parse(&format!("?night=1&did={presses}"), shift.case());
    assert_eq!(address.damage, None, "{presses}");
    address.presses.into_iter().for_each(|press| shift.press(press));
    settle(shift);
}

fn reply(shift: &Shift) -> String {
    let Panel::Verdict(verdict) = &shift.panel else { panic!("there is no verdict") };
    Reply::of(verdict, &shift.inquiry, Lang::En).spoken(Lang::En)
}

/// Follows the hints, and names the cause.
fn prove(shift: &mut Shift) {
    while let Some(node) = shift.inquiry.best_to_ask() {
        shift.press(Press::Ask(node));
    }
    shift.press(Press::Guess(shift.night.draw.cause));
    settle(shift);
    if matches!(shift.panel, Panel::Verdict(Verdict::CouldBe { .. })) {
        press(shift, "alike");
    }
}

#[test]
fn a_right_guess_wins_nothing_until_the_evidence_rules_out_its_rivals() {
    let mut shift = begin_with("failed-payments", "one-way.S.C2");
    press(&mut shift, "one-way.S.C2");
    assert!(reply(&shift).starts_with("Could be."));
    press(&mut shift, "C2,one-way.S.C2");
    assert!(reply(&shift).ends_with("rule out: S has crashed. Messages from C2 to S are lost."), "{}", reply(&shift));
    press(&mut shift, "alike");
    assert!(reply(&shift).starts_with("They can be told apart.") && shift.recovery.is_none());
    press(&mut shift, "S,one-way.C2.S");
    assert!(reply(&shift).contains("You saw: From C2 to S, all arrived."), "{}", reply(&shift));
    assert!(reply(&shift).contains("With your guess: From C2 to S, 0 of "), "{}", reply(&shift));
    press(&mut shift, "one-way.C2.S,one-way.S.C2");
    assert!(reply(&shift).contains("Of the 8 causes on offer, only this one fits"));
    press(&mut shift, "remedy-1");
    assert!(shift.score().is_none());
    press(&mut shift, "remedy-3");
    let score = shift.score().unwrap();
    assert_eq!((score.looks, score.mistakes, score.ticks()), (2, 2, [true, false, false]));
}

#[test]
fn where_nothing_tells_causes_apart_a_remedy_must_cure_them_all() {
    let mut shift = begin_with("timeouts", "frozen.S2");
    press(&mut shift, "B1,alike,remedy-1");
    let cured = shift.recovery.as_ref().unwrap().applied[0].cured.clone().unwrap();
    assert_eq!(Vec::from_iter(cured.into_iter().map(Cause::id)), ["crashed.S2", "frozen.S2"]);
    assert!(shift.score().is_none());
    press(&mut shift, "remedy-2");
    assert_eq!(shift.score().unwrap().ticks(), [true, true, false]);
}

#[test]
fn a_remedy_acts_on_what_the_earlier_ones_left() {
    let mut shift = begin_with("hanging-reads", "crashed.S2");
    press(&mut shift, "R1,crashed.S2,remedy-1,remedy-3");
    assert!(shift.score().is_none(), "the only copy is gone");
    assert_eq!(shift.case().remedies[2].why_it_failed(Lang::En), "An earlier remedy got in its way.");
    press(&mut shift, "undo,remedy-3");
    assert_eq!(shift.score().unwrap().ticks(), [true, true, false]);

    let mut shift = begin_with("wrong-results", "two-wrong.M1.M2");
    press(&mut shift, "V,two-wrong.M1.M2,remedy-3,remedy-2");
    assert!(shift.score().is_some(), "a module that was switched off can be replaced");
}

#[test]
fn the_address_restores_a_shift_with_its_mistakes() {
    let mut shift = begin_with("no-answers", "deaf.S2");
    // Some of these presses do not fit their moment.
    press(
        &mut shift,
        "remedy-2,S1,S1,deaf.S3,slow.S2,S2,mute.S2,deaf.S2,S3,remedy-3,remedy-3,remedy-1,undo,remedy-2,undo",
    );
    let hash = address::hash(shift.case(), 7, shift.presses());
    let did = hash.strip_prefix("#/challenges/on-call/no-answers?night=7&did=").unwrap();
    assert!(did.ends_with("S2,mute.S2,deaf.S2,undo,remedy-2"), "{did}");
    let mut again = begin_with("no-answers", "deaf.S2");
    press(&mut again, did);
    let [score, same] = [&shift, &again].map(|it| it.score().map(|it| (it.looks, it.mistakes, it.ticks())).unwrap());
    assert_eq!((score, score.0, score.2), (same, 2, [true, false, false]));
}

#[test]
fn a_damaged_address_keeps_what_can_be_used() {
    let many = format!("night=1&did={}", ["S1"; 101].join(","));
    for (query, night, presses, damage) in [
        ("", None, 0, None),
        ("night=12).", Some(12), 0, None),
        ("night=3&did=S1%2Cdeaf.S2。", Some(3), 2, None),
        ("night=0", None, 0, Some(Damage::Night)),
        ("night=-1", None, 0, Some(Damage::Night)),
        ("night=99999999999&did=S1", None, 0, Some(Damage::Night)),
        ("did=S1", None, 0, Some(Damage::Night)),
        ("night=2&did=S1,S2,dea", Some(2), 2, Some(Damage::Presses)),
        ("night=2&did=remedy-4", Some(2), 0, Some(Damage::Presses)),
        (&many, Some(1), 100, Some(Damage::Presses)),
    ] {
        let address = Address::parse(&format!("#/challenges/on-call/no-answers?{query}"), case("no-answers"));
        assert_eq!((address.night, address.presses.len(), address.damage), (night, presses, damage), "{query}");
    }
}
