//! The levels: what wins each, what does not, and how many solutions it has.
//!
//! `design(n, changes)` is the solution of level n with some changes, and level 0 stands for the starting design. The
//! search for all solutions is slow, so it covers only two levels unless `NETSPLIT_SWEEP` is set.

use crate::known::design;
use lesson_design::scorecard::{Choice, Choices, Incident, Level, SEED, Trial};
use std::collections::BTreeSet;

fn numbered() -> impl Iterator<Item = Level> {
    Level::all().filter(|level| *level != Level::OPEN)
}

/// That each level is won by its own solution is checked by the tests that all lessons share.
#[test]
fn no_level_is_won_by_the_solution_of_the_one_before() {
    for level in Level::all() {
        assert!(!level.is_won_by(design(level.number() - 1, "")), "{level:?}");
    }
}

#[test]
fn the_solution_of_a_task_is_that_of_its_level() {
    for (level, task) in numbered().zip((lesson_design::ENTRY.task_scripts)()) {
        // The line is `TIME request U submit LEVEL CHOICES…`, so the choices follow five words.
        let words = task.solution.lines().next().unwrap().splitn(6, ' ').last().unwrap();
        assert_eq!((level.task(), Choices::parse(words)), (Some(task.id.to_owned()), Ok(level.solution())));
        assert_eq!(level.cheapest(), Some(level.solution().coins()));
    }
}

#[test]
fn a_design_that_passes_wins_nothing_if_it_is_too_dear_or_not_offered() {
    for changes in ["servers=3 checks=deep", "key=on"] {
        assert!(Trial::of(design(1, changes), Incident::Server, SEED).passes());
        assert!(!Level::FIRST.is_won_by(design(1, changes)), "{changes}");
    }
}

#[test]
fn only_the_first_submission_of_a_run_is_judged() {
    let solves = |first: &str| {
        let script = format!("0s request U submit {first}; 0s request U submit 1 servers=2 checks=shallow; 1ms end");
        let played = testkit::played::<lesson_design::DesignLesson>(&[], 1, &script);
        kit::session::Session::tasks(&played.run).iter().filter(|task| task.solved.is_some()).count()
    };
    // The second submission would win. The first wins, loses, is for another level, or is for no level.
    assert_eq!(["1 servers=2 checks=deep", "1", "2", "200"].map(solves), [1, 0, 0, 0]);
}

/// Every design that a level offers and affords.
pub fn designs(level: Level) -> Vec<Choices> {
    let mut all = vec![Choices::default()];
    for choice in Choice::all().filter(|choice| choice.level() <= level.number()) {
        all = all
            .into_iter()
            .flat_map(|design| level.values(choice).map(move |value| design.with(choice, value)))
            .collect();
    }
    all.retain(|design| level.refusal(*design).is_none() && level.affords(*design));
    all
}

/// Whether a design has the choices without which the level cannot be won. This cuts the search to a twelfth.
fn has_the_bare_parts(design: Choices, level: Level) -> bool {
    let least =
        [(Choice::Retries, 1), (Choice::Key, 1), (Choice::Failover, 1), (Choice::Backup, 1), (Choice::Zones, 2)];
    level.number() < 5
        || least.iter().all(|(choice, least)| choice.level() > level.number() || design.get(*choice) >= *least)
}

/// Levels only add incidents, so a design that is refuted stays so.
fn solutions(level: Level, refuted: &mut BTreeSet<Choices>) -> Vec<Choices> {
    let (mut all, mut incidents) = (designs(level), level.incidents());
    all.retain(|design| has_the_bare_parts(*design, level) && !refuted.contains(design));
    all.retain(|design| {
        let failed = incidents.iter().position(|incident| !Trial::of(*design, *incident, SEED).passes());
        if let Some(index) = failed {
            refuted.insert(*design);
            // The incident that stopped one design is likely to stop the next.
            incidents[..=index].rotate_right(1);
        }
        failed.is_none()
    });
    all
}

/// How many designs each level affords, and how many win it.
const COUNTS: [(usize, usize); 8] =
    [(7, 2), (45, 6), (219, 4), (2_112, 12), (12_450, 4), (43_296, 4), (136_554, 8), (208_482, 5)];

#[test]
fn the_solutions_of_each_level_are_counted() {
    let last = if std::env::var_os("NETSPLIT_SWEEP").is_some() { 8 } else { 2 };
    let (mut refuted, mut before, mut counts) = (BTreeSet::new(), Vec::new(), Vec::new());
    for level in numbered().take(last) {
        let found = solutions(level, &mut refuted);
        for design in &found {
            println!("level {}, {} coins: {}", level.number(), design.coins(), design.words(" "));
            assert!(!before.contains(design), "it won the level before too");
        }
        assert_eq!(found.iter().map(|design| design.coins()).min(), level.cheapest());
        counts.push((designs(level).len(), found.len()));
        before = found;
    }
    assert_eq!(counts, COUNTS[..last]);
}

/// No kind of standby passes both outages of zones, however much is spent on the other parts.
#[test]
fn no_standby_passes_the_open_level() {
    for standby in ["off failover=off", "async", "sync", "semi"] {
        let dearest = design(8, &format!("servers=4 database=large fencing=off standby={standby}"));
        let passes = [Incident::Zone, Incident::Encore].map(|incident| Trial::of(dearest, incident, SEED).passes());
        assert_ne!(passes, [true, true], "{standby}");
    }
}
