//! Tests the briefs, which are levels with a client's own budget and targets: which designs win each, which only look
//! as if they would, and what the page says of the winners.
//!
//! `design(n, changes)` is the solution of level n with some changes, and level 0 stands for the starting design.
//! `Incident::Encore` is the incident *Two zones*.

use crate::known::design;
use crate::levels::designs;
use lesson_design::scorecard::{Choice, Choices, Incident, Level, Reason, SEED, Trial};
use testkit::seeds::share;

fn brief(id: &str) -> Level {
    Level::parse_brief(id).unwrap()
}

/// Five seeds. A shortened test run uses only the page's seed.
fn seeds() -> Vec<u64> {
    share(vec![5, 4, 3, 2, SEED])
}

/// `winners.txt` has each brief's name before each design that wins it.
fn winners(level: Level) -> Vec<Choices> {
    let rows = include_str!("winners.txt").lines().filter_map(|row| row.split_once(' '));
    rows.filter(|(id, _)| brief(id) == level).map(|(_, words)| Choices::parse(words).unwrap()).collect()
}

#[test]
fn every_winner_wins_on_five_seeds_and_none_is_cheaper_than_the_page_says() {
    for level in Level::briefs() {
        let all = winners(level);
        assert!(all.contains(&level.solution()), "{}", level.name());
        assert_eq!(all.iter().map(|it| it.coins()).min(), level.cheapest());
        for (winner, seed) in all.into_iter().flat_map(|it| seeds().into_iter().map(move |seed| (it, seed))) {
            let failed = level.incidents().into_iter().find(|it| !level.trial(winner, *it, seed).passes());
            assert_eq!(failed, None, "{}: {}, seed {seed}", level.name(), winner.words(" "));
            assert!(level.affords(winner) && level.refusal(winner).is_none());
        }
    }
}

/// A brief, how the design differs from its cheapest winner, and where and why that fails.
#[rustfmt::skip]
pub const TEMPTING: &[(&str, &str, Incident, Reason)] = &[
    ("start-up", "backup=log key=off", Incident::Loss, Reason::ChargedTwice),
    ("news", "checks=deep", Incident::Database, Reason::NoDatabase),
    ("tickets", "servers=3 database=small", Incident::Rush, Reason::DatabaseSmall),
    ("tickets", "queue=bounded", Incident::Rush, Reason::ServersBusy),
    ("taxi", "standby=sync", Incident::Spares, Reason::WaitsForStandby),
    ("taxi", "fencing=on", Incident::Spares, Reason::NoLease),
    ("taxi", "retries=backoff", Incident::Loss, Reason::Late),
    ("taxi", "failover=off", Incident::Database, Reason::Gone),
    ("bank", "fallback=on key=on", Incident::Cards, Reason::NotCharged),
    ("bank", "standby=semi", Incident::Encore, Reason::NotCopied),
    ("taxi", "standby=raft failover=off", Incident::Spares, Reason::NoMajority),
    ("market", "zones=2", Incident::Zone, Reason::NoMajority),
    ("market", "backup=off", Incident::Deletion, Reason::Deleted),
];

/// A brief, and its cheapest winning design with these changes.
pub fn tempting(id: &str, changes: &str) -> (Level, Choices) {
    (brief(id), design(0, &format!("{} {changes}", brief(id).solution().words(" "))))
}

#[test]
fn each_tempting_design_fails_for_its_reason_on_five_seeds() {
    for (id, changes, incident, reason) in TEMPTING {
        let (level, design) = tempting(id, changes);
        for seed in seeds() {
            assert_eq!(
                level.trial(design, *incident, seed).cell().reason,
                Some(*reason),
                "{id}: {changes}, seed {seed}"
            );
        }
    }
}

#[test]
fn winners_of_different_briefs_differ_in_four_choices() {
    for level in Level::briefs() {
        for other in Level::briefs().filter(|it| *it > level).flat_map(winners) {
            assert!(winners(level).iter().all(|it| it.differences(other).count() >= 4), "{}", other.words(" "));
        }
    }
}

#[test]
fn every_winner_gives_up_what_the_page_says() {
    use Incident::{Database, Deletion, Server, Zone};
    let given_up: [(&str, &[Incident]); 6] = [
        ("market", &[Incident::Spares, Incident::Rush, Incident::Cards]),
        ("start-up", &[Deletion, Server, Database]),
        ("news", &[Database]),
        ("tickets", &[Database]),
        ("taxi", &[Server, Deletion]),
        ("bank", &[Zone, Incident::Provider]),
    ];
    for (id, incidents) in given_up {
        for winner in winners(brief(id)) {
            assert!(incidents.iter().all(|it| !Trial::of(winner, *it, SEED).passes()), "{id}: {}", winner.words(" "));
        }
    }
}

#[test]
fn the_design_of_level_8_is_wrong_where_the_page_says() {
    let reason = |id, incident| brief(id).trial(design(8, ""), incident, SEED).cell().reason;
    assert!(Level::briefs().all(|level| !level.is_won_by(design(8, ""))));
    assert_eq!(reason("tickets", Incident::Rush), Some(Reason::DatabaseSmall));
    assert_eq!(reason("taxi", Incident::Loss), Some(Reason::Late));
    assert_eq!(reason("taxi", Incident::Spares), Some(Reason::NoLease));
    assert_eq!(reason("bank", Incident::Cards), Some(Reason::NotCharged));
    assert_eq!(reason("bank", Incident::Encore), Some(Reason::NotCopied));
}

/// Whether a design has the parts without which an incident of the brief must fail.
fn has_the_bare_parts(design: Choices, level: Level) -> bool {
    const LOG_BACKUP: u8 = 2;
    const ASYNC_STANDBY: u8 = 1;
    let may_lose_nothing_in =
        |incident| level.incidents().contains(&incident) && level.brief().unwrap().targets.lost_max == Some(0);
    // Lost messages need retries with a key, and a slow provider needs the fallback.
    let takes_all_orders = [Choice::Retries, Choice::Key, Choice::Fallback].iter().all(|it| design.get(*it) > 0);
    let backs_up_log = design.get(Choice::Backup) == LOG_BACKUP;
    let waits_for_other_zone = design.get(Choice::Zones) > 1 && design.get(Choice::Standby) > ASYNC_STANDBY;
    (level != brief("market") || takes_all_orders)
        && (!may_lose_nothing_in(Incident::Deletion) || backs_up_log)
        && (!may_lose_nothing_in(Incident::Encore) || waits_for_other_zone)
}

/// Unless `NETSPLIT_SWEEP` is set, only the first brief is searched.
#[test]
fn no_other_design_wins() {
    let count = if std::env::var_os("NETSPLIT_SWEEP").is_some() { usize::MAX } else { 1 };
    let search = |level: Level| {
        let mut incidents = level.incidents();
        let mut found = designs(level);
        found.retain(|design| has_the_bare_parts(*design, level));
        found.retain(|design| {
            let failed = incidents.iter().position(|it| !level.trial(*design, *it, SEED).passes());
            // The incident that stopped one design is likely to stop the next.
            if let Some(index) = failed {
                incidents[..=index].rotate_right(1);
            }
            failed.is_none()
        });
        found.iter().for_each(|design| println!("{} {}", level.name(), design.words(" ")));
        found
    };
    let searched = || Level::briefs().take(count);
    assert_eq!(Vec::from_iter(searched().map(search)), Vec::from_iter(searched().map(winners)));
}

#[test]
fn a_failure_is_explained_by_what_the_client_minds() {
    for (id, changes, incident, words) in [
        ("news", "servers=2", Incident::Database, "they held the workers"),
        ("bank", "queue=endless checks=shallow", Incident::Encore, "pages waited in endless queues"),
        ("bank", "failover=off", Incident::Encore, "nothing told the standby to take over"),
    ] {
        let (level, choices) = tempting(id, changes);
        let explanation =
            level.trial(choices, incident, SEED).cell().explanation(choices, engine::i18n::Lang::En).unwrap();
        assert!(explanation.contains(words), "{id}, {changes}: {explanation}");
    }
}
