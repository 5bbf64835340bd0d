//! Tests that the scorecard names the true cause of a failure, and that following its hints leads to a design that
//! passes.
//!
//! A `Cell` is the result of one design under one incident. Its hint, or *cure*, changes one choice. `design(n,
//! changes)` is the solution of level n with some changes, and level 0 stands for the starting design.
//! `Incident::Encore` is the incident *Two zones*.

use crate::known::design;
use engine::i18n::Lang;
use engine::sim::Random;
use lesson_design::scorecard::{Cell, Choice, Choices, Incident, Level, Reason, SEED, Trial};

/// The poorest designs need about eight hints for the incident *Zone*.
const HINTS_MAX: usize = 12;
const OFF: u8 = 0;
/// From this value of `Choice::Standby` on, the primary waits for another copy.
const SYNC_STANDBY: u8 = 2;

pub fn random_design(level: Level, random: &mut Random) -> Choices {
    let mut design = Choices::default();
    for choice in Choice::all() {
        let values = level.values(choice);
        design = design.with(choice, values.start + random.below(values.len() as u64) as u8);
    }
    level.restricted(design)
}

/// A design and an incident, in a level that has both.
#[derive(Clone, Copy)]
struct Case {
    level: Level,
    incident: Incident,
    design: Choices,
}

impl Case {
    /// The incidents take turns. The level is any that has the incident, and the design any that the level offers.
    fn random(number: u64) -> Self {
        let mut random = Random::stream(number, 0);
        let incident = Incident::ALL[number as usize % Incident::ALL.len()];
        let levels = Vec::from_iter(Level::all().filter(|level| level.incidents().contains(&incident)));
        let level = levels[random.below(levels.len() as u64) as usize];
        Self { level, incident, design: random_design(level, &mut random) }
    }

    fn with(self, choice: Choice, value: u8) -> Self {
        Self { design: self.design.with(choice, value).pruned(), ..self }
    }

    fn trial(self) -> Trial {
        Trial::of(self.design, self.incident, SEED)
    }

    /// The incident *Monitor* only crashes the monitor. A design without failover has none, so that run has no fault.
    fn passes_without_a_fault(self) -> bool {
        Self { incident: Incident::Monitor, ..self.with(Choice::Failover, OFF) }.trial().passes()
    }

    fn described(self, cell: &Cell) -> String {
        let why = cell.explanation(self.design, Lang::En).unwrap_or_default();
        let design = self.design.words(" ");
        format!("level {}, {:?}, design `{design}`: {:?}. {why}", self.level.name(), self.incident, cell.reason)
    }

    /// Whether this reason is possible, going only by the incident and the design. The scorecard goes by the run
    /// instead, so this is an independent check.
    fn can_fail_for(self, reason: Reason) -> bool {
        // Whether the design has more than the least: a second server, a bounded queue, any cache, and so on.
        let has = |choice: Choice| self.design.get(choice) > choice.values().start;
        let is = |incident: Incident| self.incident == incident;
        let is_outage = is(Incident::Zone) || is(Incident::Encore);
        let loses_primary = is_outage || is(Incident::Database) || is(Incident::Split);
        let loses_cache = is(Incident::Cache) && has(Choice::Caches);
        match reason {
            Reason::SplitBrain | Reason::OldPrimary => {
                is(Incident::Split) && has(Choice::Failover) && !has(Choice::Fencing)
            }
            Reason::Deleted => is(Incident::Deletion),
            Reason::NotCopied | Reason::SlowFailover => loses_primary && has(Choice::Failover),
            Reason::ChargedTwice => !has(Choice::Key),
            Reason::NotCharged => has(Choice::Fallback),
            Reason::DeadServer => is_outage || is(Incident::Server),
            Reason::NoHealthyServer => is(Incident::Server) && !has(Choice::Servers),
            Reason::ZoneOffline => is_outage,
            Reason::LostMessage => is(Incident::Loss),
            Reason::SlowProvider => is(Incident::Provider),
            Reason::NoCache => is_outage && self.design.get(Choice::Caches) == 1,
            Reason::NoDatabase => loses_primary && !has(Choice::Failover),
            Reason::CutOffServer => is(Incident::Split) && has(Choice::Servers),
            Reason::NoLease => is(Incident::Monitor) && has(Choice::Fencing),
            Reason::WaitsForStandby => {
                (is_outage || is(Incident::Split)) && self.design.get(Choice::Standby) >= SYNC_STANDBY
            }
            Reason::Overloaded => !has(Choice::Caches) && !self.passes_without_a_fault(),
            Reason::Storm => {
                loses_cache && has(Choice::Retries) && !has(Choice::Queue) && self.passes_without_a_fault()
            }
            Reason::DatabaseBusy | Reason::WaitsForCache => loses_cache && self.passes_without_a_fault(),
            Reason::TooFewWorkers => self.passes_without_a_fault(),
            // Only briefs have these.
            Reason::Gone | Reason::Late | Reason::ServersBusy | Reason::DatabaseSmall | Reason::NoMajority => false,
            // It names no cause.
            Reason::TooSlow => false,
        }
    }
}

/// Follows the hints until the cell passes, and checks each reason on the way. No design passes *Two zones*: there the
/// hints end with a standby that loses orders, and the result is `None`.
fn follow_hints(mut case: Case, mut cell: Cell) -> Option<Case> {
    let mut history = String::new();
    for _ in 0..HINTS_MAX {
        let Some(reason) = cell.reason else { return Some(case) };
        history += &format!("\n  {}", case.described(&cell));
        assert!(
            cell.causes.iter().all(|it| case.can_fail_for(it.reason)),
            "not all of {:?} can be:{history}",
            cell.causes
        );
        let Some(cure) = cell.cure(case.design) else {
            assert_eq!((case.incident, reason), (Incident::Encore, Reason::NotCopied), "no hint is left:{history}");
            return None;
        };
        let next = case.with(cure.choice, cure.value);
        assert!(case.level.refusal(next.design).is_none(), "the level does not offer {cure:?}:{history}");
        case = next;
        cell = case.trial().cell();
    }
    panic!("the hints lead to no cure:{history}");
}

#[test]
fn in_random_designs_the_reason_is_the_cause_and_the_hints_lead_to_the_cure() {
    for case in (0..testkit::seeds::seeds(300)).map(Case::random) {
        let cell = case.trial().cell();
        let described = case.described(&cell);
        assert_eq!(case.trial().passes(), cell.reason.is_none(), "the grader's verdict differs: {described}");
        let Some(reason) = cell.reason else { continue };
        let Some(passing) = follow_hints(case, cell.clone()) else { continue };
        // The blamed part matters if the cured design fails without its change. A key is the exception: it always ends
        // double charges, but a later cure may also end the retries that caused them.
        let blamed = cell.cure(case.design).unwrap().choice;
        let undone = passing.with(blamed, case.design.get(blamed));
        assert!(
            reason == Reason::ChargedTwice || !undone.trial().passes(),
            "{blamed:?} does not matter, since `{}` passes: {described}",
            undone.design.words(" ")
        );
    }
}

/// Checks a cell's reason, a part of its sentence in each language, and what its hint points at.
#[track_caller]
fn check(design: Choices, incident: Incident, reason: Reason, words: [&str; 2], hinted: Choice) {
    let case = Case { level: Level::OPEN, incident, design };
    let cell = case.trial().cell();
    let described = case.described(&cell);
    assert_eq!((cell.reason, cell.cure(design).unwrap().choice), (Some(reason), hinted), "{described}");
    for (lang, words) in [Lang::En, Lang::Zh].into_iter().zip(words) {
        let why = cell.explanation(design, lang).unwrap();
        assert!(why.contains(words), "`{why}` lacks `{words}`: {described}");
    }
}

#[test]
fn a_shop_that_is_always_overloaded_has_no_storm() {
    let words = ["even without a fault", "即使没有故障"];
    check(design(3, "caches=0 backup=log"), Incident::Deletion, Reason::Overloaded, words, Choice::Caches);
}

#[test]
fn failed_deep_checks_are_traced_to_their_cause() {
    let unpromoted = design(4, "checks=deep standby=semi");
    let words = ["standby to take over. So no server passed its deep health checks", "备库接替它。于是没有一台"];
    check(unpromoted, Incident::Database, Reason::NoDatabase, words, Choice::Failover);
    check(design(8, ""), Incident::Monitor, Reason::NoLease, ["lease", "租约"], Choice::Fencing);
    check(design(7, "zones=1"), Incident::Zone, Reason::ZoneOffline, ["zone", "可用区"], Choice::Zones);
}

#[test]
fn a_primary_without_a_lease_is_not_called_unreachable() {
    check(design(8, "checks=shallow"), Incident::Monitor, Reason::NoLease, ["lease", "租约"], Choice::Fencing);
}

#[test]
fn two_primaries_are_blamed_only_for_what_was_accepted_after_the_takeover() {
    let slow = design(7, "servers=4 caches=0 standby=async");
    check(slow, Incident::Zone, Reason::NotCopied, ["before it had every order", "还没拿到"], Choice::Standby);
    let words = ["108 confirmed orders were lost. Another 7", "108 笔已确认的订单。另有 7 笔"];
    check(design(7, "standby=async"), Incident::Split, Reason::SplitBrain, words, Choice::Fencing);
}

#[test]
fn an_old_primary_that_waits_for_its_successor_needs_fencing() {
    check(design(7, "standby=sync"), Incident::Split, Reason::OldPrimary, ["old primary", "旧主库"], Choice::Fencing);
}

#[test]
fn a_server_that_alone_is_cut_off_from_the_database_needs_deep_checks() {
    check(design(4, ""), Incident::Split, Reason::CutOffServer, ["Some servers", "有些服务器"], Choice::Checks);
}

#[test]
fn an_incident_has_a_remark_just_if_it_finds_nothing_to_crash() {
    let remarked = |design: Choices| {
        Vec::from_iter(Incident::ALL.into_iter().filter(|incident| incident.remark(design, Lang::En).is_some()))
    };
    assert_eq!(remarked(design(0, "caches=0")), [Incident::Cache, Incident::Monitor]);
    assert!(remarked(design(8, "")).is_empty());
}
