//! Suggests the change of a design that fixes a failed run. The scorecard's hint and its link to a lesson both come
//! from that change, so they cannot disagree.
//!
//! A design is a value for each `Choice`, and a `Cell` is the result of one run. Each reason for failure has a list of
//! [`Remedy`]s, and the first that the design lacks becomes the [`Cure`]. A *level* of the game uses these lists as
//! they are. A *brief* is an exercise with its own targets, for which they are adapted.

use super::choices::value;
use super::trouble::Symptom;
use super::{Cause, Cell, Choice, Choices, Incident, RAFT, Reason};

/// About how long an order takes if its first attempt times out. A stricter target rules out retries.
const RETRY_MS: u32 = 1_800;
/// About how long an order takes if it needs three attempts with backoff. A stricter target rules out backoff.
const BACKOFF_MS: u32 = 8_000;

/// One change of a design.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cure {
    pub choice: Choice,
    pub value: u8,
}

/// A choice that helps.
#[derive(Clone, Copy, PartialEq)]
struct Remedy {
    choice: Choice,
    /// The values of the choice that help. The first is the one to suggest.
    values: &'static [u8],
}

const SECOND_SERVER: Remedy = Remedy { choice: Choice::Servers, values: &[2, 3, 4] };
const THIRD_SERVER: Remedy = Remedy { choice: Choice::Servers, values: &[3, 4] };
const FOURTH_SERVER: Remedy = Remedy { choice: Choice::Servers, values: &[4] };
const NO_DEEP_CHECKS: Remedy = Remedy { choice: Choice::Checks, values: &[value::SHALLOW, value::OFF] };
const ANY_CHECKS: Remedy = Remedy { choice: Choice::Checks, values: &[value::SHALLOW, value::DEEP] };
const DEEP_CHECKS: Remedy = Remedy { choice: Choice::Checks, values: &[value::DEEP] };
const BACKOFF: Remedy = Remedy { choice: Choice::Retries, values: &[value::BACKOFF] };
const ANY_RETRIES: Remedy = Remedy { choice: Choice::Retries, values: &[value::AT_ONCE, value::BACKOFF] };
const NO_BACKOFF: Remedy = Remedy { choice: Choice::Retries, values: &[value::AT_ONCE, value::OFF] };
const NO_RETRIES: Remedy = Remedy { choice: Choice::Retries, values: &[value::OFF] };
const KEY: Remedy = Remedy { choice: Choice::Key, values: &[value::ON] };
const BREAKER_OR_TIMEOUT: Remedy = Remedy { choice: Choice::Payment, values: &[value::BREAKER, value::TIMEOUT] };
const BREAKER: Remedy = Remedy { choice: Choice::Payment, values: &[value::BREAKER] };
const FALLBACK: Remedy = Remedy { choice: Choice::Fallback, values: &[value::ON] };
const NO_FALLBACK: Remedy = Remedy { choice: Choice::Fallback, values: &[value::OFF] };
const BOUNDED_QUEUE: Remedy = Remedy { choice: Choice::Queue, values: &[value::BOUNDED] };
const ENDLESS_QUEUE: Remedy = Remedy { choice: Choice::Queue, values: &[value::ENDLESS] };
const LARGE_DATABASE: Remedy = Remedy { choice: Choice::Database, values: &[value::LARGE] };
const ANY_CACHE: Remedy = Remedy { choice: Choice::Caches, values: &[1, 2] };
const SECOND_CACHE: Remedy = Remedy { choice: Choice::Caches, values: &[2] };
const ANY_STANDBY: Remedy = Remedy { choice: Choice::Standby, values: &[value::SEMI, value::SYNC, value::ASYNC, RAFT] };
const SEMI_OR_SYNC: Remedy = Remedy { choice: Choice::Standby, values: &[value::SEMI, value::SYNC] };
const SEMI: Remedy = Remedy { choice: Choice::Standby, values: &[value::SEMI] };
const SYNC: Remedy = Remedy { choice: Choice::Standby, values: &[value::SYNC, RAFT] };
const ASYNC: Remedy = Remedy { choice: Choice::Standby, values: &[value::ASYNC, value::OFF] };
const THREE_COPIES: Remedy = Remedy { choice: Choice::Standby, values: &[RAFT] };
const FAILOVER: Remedy = Remedy { choice: Choice::Failover, values: &[value::ON] };
const BACKUP_OF_LOG: Remedy = Remedy { choice: Choice::Backup, values: &[value::LOG] };
const SECOND_ZONE: Remedy = Remedy { choice: Choice::Zones, values: &[2, 3] };
const THIRD_ZONE: Remedy = Remedy { choice: Choice::Zones, values: &[3] };
const FENCING: Remedy = Remedy { choice: Choice::Fencing, values: &[value::ON] };
const NO_FENCING: Remedy = Remedy { choice: Choice::Fencing, values: &[value::OFF] };

/// What lets a shop bear more load, whatever brings it.
const CAPACITY: [Remedy; 5] = [ANY_CACHE, SECOND_SERVER, LARGE_DATABASE, THIRD_SERVER, FOURTH_SERVER];

impl Reason {
    /// The remedies for this reason, in the order in which to try them. Each comes after any that it depends on.
    fn remedies(self) -> &'static [Remedy] {
        match self {
            Self::SplitBrain | Self::OldPrimary => &[FENCING],
            Self::Deleted => &[BACKUP_OF_LOG],
            Self::NotCopied => &[SEMI_OR_SYNC],
            Self::ChargedTwice => &[KEY],
            Self::NotCharged => &[NO_FALLBACK],
            Self::Storm => &[BOUNDED_QUEUE],
            Self::Late => &[ANY_CACHE, LARGE_DATABASE],
            Self::DeadServer => &[SECOND_SERVER, ANY_CHECKS, BACKOFF],
            Self::NoHealthyServer | Self::WaitsForCache | Self::ServersBusy => &[SECOND_SERVER],
            Self::ZoneOffline => &[SECOND_ZONE, SECOND_SERVER],
            Self::LostMessage => &[BACKOFF],
            Self::SlowProvider => &[BREAKER_OR_TIMEOUT, FALLBACK, BREAKER],
            Self::Overloaded => &[ANY_CACHE],
            Self::DatabaseSmall => &[ANY_CACHE, LARGE_DATABASE],
            Self::NoCache => &[SECOND_SERVER, SECOND_CACHE],
            Self::DatabaseBusy => &[BOUNDED_QUEUE, BACKOFF, LARGE_DATABASE],
            Self::NoDatabase | Self::Gone => &[ANY_STANDBY, FAILOVER],
            Self::CutOffServer => &[DEEP_CHECKS, BACKOFF],
            Self::SlowFailover => &[BACKOFF, BOUNDED_QUEUE],
            Self::NoMajority => &[THIRD_ZONE],
            Self::NoLease => &[NO_FENCING],
            Self::WaitsForStandby => &[SEMI, BACKOFF],
            Self::TooFewWorkers | Self::TooSlow => &[BOUNDED_QUEUE, BACKOFF, SECOND_SERVER],
        }
    }
}

impl Cell {
    /// What to change next in `choices`, the design of this run. `None` if it passed, or if no change is known to help.
    pub fn cure(&self, choices: Choices) -> Option<Cure> {
        self.causes.iter().find_map(|cause| self.cure_of(*cause, choices))
    }

    /// The first remedy that the design lacks and can take.
    pub(super) fn cure_of(&self, cause: Cause, choices: Choices) -> Option<Cure> {
        // Only the targets of a brief set this flag.
        let is_brief = self.targets.needs_reachable_orders;
        let remedies = if is_brief { self.remedies_in_brief(cause) } else { cause.reason.remedies().to_vec() };
        let lacking = remedies.into_iter().filter(|it| !it.values.contains(&choices.get(it.choice)));
        // A change whose prerequisite is missing is pruned again, and leaves the design as it was.
        lacking.map(|it| Cure { choice: it.choice, value: it.values[0] }).find(|cure| cure.applied(choices) != choices)
    }

    /// A brief has more choices than a level, and its targets rule out some of the usual remedies.
    fn remedies_in_brief(&self, cause: Cause) -> Vec<Remedy> {
        use Reason::*;
        let mut all = Vec::new();
        // Orders that are late because of retries need quicker retries, or none.
        if cause.reason == Late && self.delay.is_retried {
            all.push(if self.targets.allows_slow(RETRY_MS) { NO_BACKOFF } else { NO_RETRIES });
        }
        // For late orders, cure what held them up, if that is known.
        let reason = self.delay.reason.filter(|_| cause.reason == Late).unwrap_or(cause.reason);
        let must_serve_orders = self.targets.orders_percent > 0;
        // Deep health checks take a server out of use when its database fails, even for pages.
        if cause.symptom == Symptom::FailedChecks && !must_serve_orders {
            all.push(NO_DEEP_CHECKS);
        }
        all.extend(match reason {
            Gone | NoMajority if self.is_zone_gone => &[SECOND_ZONE, ANY_STANDBY, FAILOVER, THIRD_ZONE][..],
            NoMajority | WaitsForStandby if self.incident == Some(Incident::Spares) => &[ASYNC],
            ServersBusy => &[SECOND_SERVER, ENDLESS_QUEUE],
            _ => reason.remedies(),
        });
        let can_capacity_help =
            !matches!(reason, SplitBrain | Deleted | NotCopied | ChargedTwice | NotCharged | Gone | Late | LostMessage);
        if can_capacity_help {
            all.push(BOUNDED_QUEUE);
            all.extend(CAPACITY);
        }
        all.into_iter().filter_map(|remedy| self.within_targets(remedy)).collect()
    }

    /// The remedy itself, unless it would miss another target. In that case a substitute, if there is one.
    fn within_targets(&self, remedy: Remedy) -> Option<Remedy> {
        let targets = self.targets;
        match (remedy, self.incident) {
            (BACKOFF, _) if !targets.allows_slow(BACKOFF_MS) => targets.allows_slow(RETRY_MS).then_some(ANY_RETRIES),
            (FALLBACK, _) if targets.orders_percent == 0 => None,
            // The fallback confirms an order before it is charged, so a declined card leaves it unpaid.
            (FALLBACK, Some(Incident::Cards)) if targets.unpaid_max.is_some() => None,
            // A bounded queue would turn the extra users away.
            (BOUNDED_QUEUE, Some(Incident::Rush)) => None,
            // Two zones fail in turn, which loses what a semi-synchronous primary has committed alone.
            (SEMI | SEMI_OR_SYNC | ANY_STANDBY, Some(Incident::Encore)) if targets.lost_max.is_some() => {
                Some(if targets.orders_percent > 0 { THREE_COPIES } else { SYNC })
            }
            _ => Some(remedy),
        }
    }
}

impl Cure {
    /// The design with this change, and without any choice whose prerequisite is then missing.
    pub fn applied(self, choices: Choices) -> Choices {
        choices.with(self.choice, self.value).pruned()
    }

    /// The ids of the lesson and the story that teach this change to a learner whose design is `choices`.
    pub fn story(self, choices: Choices) -> (&'static str, &'static str) {
        match self.choice {
            Choice::Servers => ("redundancy", "spare"),
            Choice::Standby if self.value == RAFT => ("raft", "election"),
            Choice::Zones if self.value > 2 => ("raft", "election"),
            Choice::Zones => ("redundancy", "two-of-three"),
            Choice::Checks => ("load-balancing", "health"),
            // These users retry already. The cure changes how long they wait.
            Choice::Retries if choices.get(Choice::Retries) > value::OFF => ("retry", "jitter"),
            Choice::Retries | Choice::Key | Choice::Payment | Choice::Fallback => ("retry", "lost"),
            Choice::Queue => ("retry", "storm"),
            Choice::Database | Choice::Caches => ("cache", "herd"),
            Choice::Standby | Choice::Failover | Choice::Fencing => ("primary-backup", "takeover"),
            Choice::Backup => ("checkpoint-rollback", "wal"),
        }
    }
}
