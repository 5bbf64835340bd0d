//! Tests the hints in briefs (levels with a client's own targets): each missed target has a cause, and following the
//! hints meets every target.

use crate::briefs::tempting;
use crate::reasons::random_design;
use engine::i18n::Lang;
use engine::sim::Random;
use lesson_design::scorecard::{Cell, Choice, Choices, Incident, Level, SEED};

fn count_missed_targets(cell: &Cell) -> usize {
    let targets = cell.targets;
    let are_met = [
        targets.allows_lost(cell.lost),
        cell.twice == 0,
        cell.pages.percent() >= targets.pages_percent,
        cell.orders.percent() >= targets.orders_percent,
        targets.allows_unpaid(cell.unpaid),
        targets.allows_slow(cell.slow_ms),
    ];
    are_met.iter().filter(|is_met| !**is_met).count()
}

/// Applies hints until every target is met. If they run out or go in a circle, the error lists the steps taken.
fn follow_hints(level: Level, incident: Incident, mut design: Choices) -> Result<(), String> {
    let mut history = format!("{}, {incident:?}, `{}`", level.name(), design.words(" "));
    let mut tried = Vec::new();
    while !tried.contains(&design) {
        tried.push(design);
        let cell = level.trial(design, incident, SEED).cell();
        assert_eq!(cell.causes.len(), count_missed_targets(&cell), "{history}");
        assert!(cell.causes.iter().all(|it| !cell.explanation_of(*it, design, Lang::Zh).is_empty()), "{history}");
        let Some(reason) = cell.reason else { return Ok(()) };
        history += &format!(": {reason:?}");
        let Some(cure) = cell.cure(design) else { break };
        history += &format!(", so {:?}={}", cure.choice, cure.value);
        design = cure.applied(design);
        assert!(level.refusal(design).is_none(), "{history}");
    }
    Err(history)
}

#[test]
fn in_random_designs_the_hints_lead_to_meeting_every_target() {
    let cells =
        Vec::from_iter(Level::briefs().flat_map(|level| level.incidents().into_iter().map(move |it| (level, it))));
    for seed in 0..testkit::seeds::seeds(150) {
        // The stride makes a few seeds reach every brief.
        let (level, incident) = cells[seed as usize * 11 % cells.len()];
        follow_hints(level, incident, random_design(level, &mut Random::stream(seed, 1))).unwrap();
    }
}

#[test]
fn the_sentences_name_the_cause_that_the_hint_removes() {
    for (id, changes, incident, phrases, hinted) in [
        ("bank", "zones=1", Incident::Encore, ["in zone A", "backup survived"], Choice::Zones),
        ("bank", "zones=1 failover=off", Incident::Encore, ["Every copy", "in zone A"], Choice::Zones),
        ("market", "zones=2", Incident::Zone, ["no majority", "in zone A"], Choice::Zones),
        ("taxi", "retries=backoff", Incident::Loss, ["lost on the way", "Backoff"], Choice::Retries),
        (
            "taxi",
            "retries=backoff standby=semi failover=off",
            Incident::Loss,
            ["lost on the way", "Backoff"],
            Choice::Retries,
        ),
        ("start-up", "retries=at-once key=off queue=endless", Incident::Cache, ["twice", "retries kept"], Choice::Key),
    ] {
        let (level, design) = tempting(id, changes);
        let cell = level.trial(design, incident, SEED).cell();
        let why = cell.explanation(design, Lang::En).unwrap();
        assert!(phrases.iter().all(|it| why.contains(it)), "{id}, {changes}: {why}");
        assert_eq!(cell.cure(design).unwrap().choice, hinted, "{id}, {changes}");
    }
}

#[test]
fn the_winning_bank_charges_orders_that_it_never_confirms() {
    let (level, design) = tempting("bank", "");
    let counts = [Incident::Calm, Incident::Cards].map(|it| level.trial(design, it, SEED).cell().failed_but_charged);
    assert_eq!(counts, [0, 109]);
}
