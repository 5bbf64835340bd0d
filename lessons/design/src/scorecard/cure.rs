//! The change that cures a reason. A cell's hint and its story both follow from it, so they cannot disagree.

use super::{Choice, Choices, Reason};

/// One change of a design.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cure {
    pub choice: Choice,
    pub value: u8,
}

/// A choice that helps.
struct Remedy {
    choice: Choice,
    /// The values with which it does. The first is the one to suggest.
    values: &'static [u8],
}

const SECOND_SERVER: Remedy = Remedy { choice: Choice::Servers, values: &[2, 3, 4] };
const ANY_CHECKS: Remedy = Remedy { choice: Choice::Checks, values: &[1, 2] };
const DEEP_CHECKS: Remedy = Remedy { choice: Choice::Checks, values: &[2] };
const BACKOFF: Remedy = Remedy { choice: Choice::Retries, values: &[2] };
const KEY: Remedy = Remedy { choice: Choice::Key, values: &[1] };
const BREAKER_OR_TIMEOUT: Remedy = Remedy { choice: Choice::Payment, values: &[2, 1] };
const BREAKER: Remedy = Remedy { choice: Choice::Payment, values: &[2] };
const FALLBACK: Remedy = Remedy { choice: Choice::Fallback, values: &[1] };
const NO_FALLBACK: Remedy = Remedy { choice: Choice::Fallback, values: &[0] };
const BOUNDED_QUEUE: Remedy = Remedy { choice: Choice::Queue, values: &[1] };
const LARGE_DATABASE: Remedy = Remedy { choice: Choice::Database, values: &[1] };
const ANY_CACHE: Remedy = Remedy { choice: Choice::Caches, values: &[1, 2] };
const SECOND_CACHE: Remedy = Remedy { choice: Choice::Caches, values: &[2] };
const ANY_STANDBY: Remedy = Remedy { choice: Choice::Standby, values: &[3, 2, 1] };
const SEMI_OR_SYNC: Remedy = Remedy { choice: Choice::Standby, values: &[3, 2] };
const SEMI: Remedy = Remedy { choice: Choice::Standby, values: &[3] };
const FAILOVER: Remedy = Remedy { choice: Choice::Failover, values: &[1] };
const BACKUP_OF_LOG: Remedy = Remedy { choice: Choice::Backup, values: &[2] };
const SECOND_ZONE: Remedy = Remedy { choice: Choice::Zones, values: &[2, 3] };
const THIRD_ZONE: Remedy = Remedy { choice: Choice::Zones, values: &[3] };
const FENCING: Remedy = Remedy { choice: Choice::Fencing, values: &[1] };
const NO_FENCING: Remedy = Remedy { choice: Choice::Fencing, values: &[0] };

impl Reason {
    /// At least one, in the order in which to try them. Each comes after any that it needs.
    fn remedies(self) -> &'static [Remedy] {
        match self {
            Self::SplitBrain | Self::OldPrimary => &[FENCING],
            Self::Deleted => &[BACKUP_OF_LOG],
            Self::NotCopied => &[SEMI_OR_SYNC],
            Self::ChargedTwice => &[KEY],
            Self::NotCharged => &[NO_FALLBACK],
            Self::Storm | Self::Late => &[BOUNDED_QUEUE],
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

    /// What to change next in a design that has failed for this reason: the first remedy that it lacks. If it has them
    /// all, as in the incident that no design passes, the first one shows where to look.
    pub fn cure(self, choices: Choices) -> Cure {
        let remedies = self.remedies();
        let lacking = remedies.iter().find(|remedy| !remedy.values.contains(&choices.get(remedy.choice)));
        let remedy = lacking.unwrap_or(&remedies[0]);
        Cure { choice: remedy.choice, value: remedy.values[0] }
    }
}

impl Cure {
    /// The lesson and the story that teach it to somebody with this design.
    pub fn story(self, choices: Choices) -> (&'static str, &'static str) {
        match self.choice {
            Choice::Servers => ("redundancy", "spare"),
            Choice::Zones if self.value > 2 => ("raft", "election"),
            Choice::Zones => ("redundancy", "two-of-three"),
            Choice::Checks => ("load-balancing", "health"),
            // These users retry already. What they lack is the wait.
            Choice::Retries if choices.get(Choice::Retries) > 0 => ("retry", "jitter"),
            Choice::Retries | Choice::Key | Choice::Payment | Choice::Fallback => ("retry", "lost"),
            Choice::Queue => ("retry", "storm"),
            Choice::Database | Choice::Caches => ("cache", "herd"),
            Choice::Standby | Choice::Failover | Choice::Fencing => ("primary-backup", "takeover"),
            Choice::Backup => ("checkpoint-rollback", "wal"),
        }
    }
}
