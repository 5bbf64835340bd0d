//! Designs whose result under an incident is known. Each must have the same verdict, for the same reason, on ten seeds.

use lesson_design::scorecard::{Cell, Choice, Choices, Incident, Level, Reason, Trial};
use std::ops::RangeInclusive;

/// The solution of a level, or for 0 the starting design, with some changes.
pub fn design(level: u8, changes: &str) -> Choices {
    let mut design = Level::numbered(level).map_or_else(Choices::default, Level::solution);
    for change in changes.split_whitespace() {
        let choice = Choice::all().find(|it| change.starts_with(it.param().key)).unwrap();
        design = design.with(choice, Choices::parse(change).unwrap().get(choice));
    }
    design
}

/// The arguments of [`design`], that design's price, the incident, the reason for failing it, and the percentage of
/// orders that are served.
pub type Known = (u8, &'static str, u8, Incident, Option<Reason>, RangeInclusive<u32>);

#[rustfmt::skip]
pub const KNOWN: [Known; 31] = {
    use {Incident::*, Reason::*};
    [
        // level, changes             coins  incident  reason                 % of orders served
        (0, "servers=3",                 14, Server,   Some(DeadServer),      65..=75),
        (1, "",                          12, Server,   None,                  95..=100),
        (2, "key=off",                   12, Loss,     Some(ChargedTwice),    95..=100),
        (2, "",                          13, Loss,     None,                  95..=100),
        (2, "servers=4",                 19, Provider, Some(SlowProvider),    5..=15),
        (3, "payment=timeout",           14, Provider, Some(SlowProvider),    10..=25),
        (3, "payment=timeout servers=3", 17, Provider, None,                  100..=100),
        (3, "",                          16, Provider, None,                  100..=100),
        (3, "retries=off key=off",       15, Provider, Some(ChargedTwice),    100..=100),
        (3, "retries=off",               16, Cache,    Some(DatabaseBusy),    65..=87),
        (3, "",                          16, Cache,    Some(Storm),           10..=30),
        (4, "retries=at-once",           16, Cache,    Some(DatabaseBusy),    85..=94),
        (4, "",                          16, Cache,    None,                  95..=100),
        (3, "database=large caches=0",   17, Cache,    None,                  100..=100),
        (3, "caches=0 backup=log",       16, Deletion, Some(Overloaded),      0..=10),
        (5, "standby=async",             20, Database, Some(NotCopied),       100..=100),
        (5, "",                          20, Database, None,                  100..=100),
        (5, "",                          20, Deletion, Some(Deleted),         100..=100),
        (6, "backup=snapshots",          21, Deletion, Some(Deleted),         100..=100),
        (6, "",                          22, Deletion, None,                  100..=100),
        (7, "zones=1",                   24, Zone,     Some(ZoneOffline),     55..=65),
        (7, "caches=1",                  24, Zone,     Some(NoCache),         75..=93),
        (7, "standby=sync",              26, Zone,     Some(WaitsForStandby), 65..=80),
        (7, "",                          26, Zone,     None,                  100..=100),
        (7, "",                          26, Split,    Some(SplitBrain),      100..=100),
        (7, "standby=sync",              26, Split,    Some(OldPrimary),      80..=94),
        (7, "fencing=on",                27, Split,    Some(CutOffServer),    78..=94),
        (8, "",                          28, Split,    None,                  100..=100),
        (8, "",                          28, Encore,   Some(NotCopied),       100..=100),
        (8, "",                          28, Monitor,  Some(NoLease),         8..=16),
        (7, "",                          26, Monitor,  None,                  100..=100),
    ]
};

fn cell(level: u8, changes: &str, incident: Incident) -> Cell {
    Trial::of(design(level, changes), incident, 1).cell()
}

#[test]
fn every_known_answer_holds_on_ten_seeds() {
    let mut wrong = Vec::new();
    for (level, changes, coins, incident, reason, served) in KNOWN {
        let design = design(level, changes);
        assert_eq!((design.coins(), design.unmet().next()), (coins, None), "D{level} {changes}");
        for seed in 1..=testkit::seeds::seeds(10) {
            let cell = Trial::of(design, incident, seed).cell();
            let found = (cell.reason, cell.orders.percent());
            if found.0 != reason || !served.contains(&found.1) {
                wrong.push(format!("D{level} {changes}, {incident:?}, seed {seed}: {found:?}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_quick_verdict_is_that_of_the_cell() {
    for (level, changes, _, incident, reason, _) in KNOWN {
        let passes = Trial::of(design(level, changes), incident, 1).passes();
        assert_eq!(passes, reason.is_none(), "D{level} {changes}, {incident:?}");
    }
}

#[test]
fn the_starting_design_fails_every_incident_of_the_levels() {
    for incident in &Incident::ALL[..8] {
        assert!(cell(0, "", *incident).reason.is_some(), "{incident:?}");
    }
}

#[test]
fn the_losses_are_as_large_as_their_causes() {
    // Ten orders come each second.
    let lost = |level, changes, incident| cell(level, changes, incident).lost;
    assert!((3..=7).contains(&lost(5, "standby=async", Incident::Database)), "half a second since the last shipment");
    assert!((70..=78).contains(&lost(5, "", Incident::Deletion)), "all of 7.5 s");
    assert!((21..=27).contains(&lost(6, "backup=snapshots", Incident::Deletion)), "2.5 s since the last snapshot");
    assert!((100..=116).contains(&lost(7, "", Incident::Split)), "every second order for 21.5 s");
}

#[test]
fn waiting_shows_in_the_time_of_an_order() {
    let ms = |level, changes, incident| cell(level, changes, incident).order_ms;
    assert!((950..=1_050).contains(&ms(3, "payment=timeout servers=3", Incident::Provider)));
    assert!((100..=120).contains(&ms(3, "", Incident::Provider)));
    // Without a monitor, that incident is an ordinary day.
    let [alone, waiting] = ["", "standby=sync"].map(|changes| ms(4, changes, Incident::Monitor));
    assert!((50..=75).contains(&(waiting - alone)), "{alone} ms and {waiting} ms");
}
