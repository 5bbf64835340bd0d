//! The fault profiles ("climates") under which a program is checked, and which of them each assignment uses.
//!
//! A climate combines the quality of the links, faults at random times (`Blow`), and optionally an adversary that times
//! its faults by what the servers do (`Aim`, which describes each). The lessons' random faults are too mild for
//! grading: most wrong programs fail only after several faults within a few messages.

use super::DELAY_MAX_MS;
use super::hunter::{Aim, Meanwhile, Odds, Prey, Reach, reigns};
use Blow::*;

/// A fault at a random moment.
#[derive(Copy, Clone, Debug)]
pub enum Blow {
    Crash,
    CrashLeader,
    Pause,
    /// One server is cut off from the other servers.
    Isolate,
    /// The servers are partitioned into halves.
    Split,
    /// The servers are split in halves, and one of them reaches both.
    Bridge,
    /// No client reaches one server, so it only answers the others.
    Hide,
    /// One direction of one link is cut, which may be a client's.
    Cut,
    /// One direction between two servers is slow.
    Lag,
}

/// A change of the assignment's assumptions. Some correct programs are exempt from it.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Twist {
    FiveServers,
    /// Every handler draws the same random numbers.
    Unlucky,
}

#[derive(Debug)]
pub struct Climate {
    /// The longest delay; zero for the usual ones.
    pub delay_ms: u64,
    pub loss_percent: u32,
    pub duplication_percent: u32,
    /// Faults that hit one server at the start, when all servers still race for the first term or ballot.
    pub opening: &'static [Blow],
    pub blows: &'static [Blow],
    /// The longest time between two blows, and the longest that one lasts.
    pub gap_ms: u64,
    pub lasting_ms: u64,
    pub aim: Option<Aim>,
    pub twist: Option<Twist>,
}

const MILD: Climate = Climate {
    delay_ms: 0,
    loss_percent: 0,
    duplication_percent: 0,
    opening: &[],
    blows: &[],
    gap_ms: 500,
    lasting_ms: 900,
    aim: None,
    twist: None,
};

/// Short crashes, after which a node receives messages from before its crash.
const SHORT_CRASHES: Climate =
    Climate { delay_ms: 120, duplication_percent: 20, blows: &[Crash], gap_ms: 120, lasting_ms: 20, ..MILD };

/// A fast network with frequent partitions.
const PARTITIONS: Climate = Climate { blows: &[Isolate, Isolate, Split, Cut, Pause, Crash], ..MILD };

const LOSSY: Climate = Climate {
    delay_ms: 60,
    loss_percent: 30,
    duplication_percent: 20,
    blows: &[Crash],
    gap_ms: 600,
    lasting_ms: 50,
    ..MILD
};

/// Old messages and old copies.
const STALE: Climate = Climate {
    delay_ms: DELAY_MAX_MS,
    duplication_percent: 60,
    blows: &[Crash, Cut],
    gap_ms: 900,
    lasting_ms: 200,
    ..MILD
};

/// Leaders crash often.
const LEADER_CRASHES: Climate = Climate {
    loss_percent: 20,
    blows: &[CrashLeader, CrashLeader, Isolate, Cut],
    gap_ms: 250,
    lasting_ms: 400,
    ..MILD
};

/// Delays, loss, duplicates, crashes and partitions together.
const STORM: Climate = Climate {
    delay_ms: 200,
    loss_percent: 10,
    duplication_percent: 30,
    blows: &[Crash, Crash, CrashLeader, Isolate, Cut],
    gap_ms: 250,
    lasting_ms: 150,
    ..MILD
};

/// Two candidates or proposers cannot reach each other, and the server between them restarts after it has replied.
const FORGETFUL: Climate = Climate {
    duplication_percent: 20,
    opening: &[Bridge, Hide],
    blows: &[Bridge],
    gap_ms: 1_500,
    aim: Some(Aim::Blow(Prey::Answerer)),
    ..MILD
};

/// Some answers come after their question was asked again, while other links are fast.
const LOPSIDED: Climate = Climate {
    duplication_percent: 30,
    opening: &[Bridge, Hide, Lag],
    blows: &[Lag, Lag, Lag, Cut],
    gap_ms: 300,
    ..MILD
};

/// A partition into halves, with many duplicates on each side.
const SPLIT_DUPLICATES: Climate =
    Climate { delay_ms: 100, duplication_percent: 70, opening: &[Split], blows: &[Split, CrashLeader], ..MILD };

/// Answers take about as long as a timeout, so they arrive in the next round.
const SLUGGISH: Climate = Climate { delay_ms: 250, loss_percent: 10, duplication_percent: 50, ..MILD };

/// A broadcast reaches only some servers.
const PARTIAL_BROADCAST: Climate = Climate { aim: Some(Aim::Blow(Prey::Spreader)), ..MILD };

/// Leaders come and go, and leave logs that differ.
const SUCCESSION: Climate = Climate { aim: Some(Aim::Blow(Prey::Leader)), ..MILD };

/// Replies return in a later round, when those of that round are lost or late.
const OLD_REPLIES: Climate =
    Climate { blows: &[Isolate, Split, Lag, Cut, CrashLeader], gap_ms: 300, aim: Some(Aim::Echo), ..MILD };

/// After a restart, a server sees the same clock times and random numbers as before.
const REPEATED_CLOCK: Climate = Climate { aim: Some(Aim::Clock), twist: Some(Twist::Unlucky), ..MILD };

const SWARM: Climate = Climate { aim: Some(Aim::Swarm), ..MILD };
const DELAYS: Climate = Climate { aim: Some(Aim::Delays), ..MILD };
const TAKEOVER: Climate = Climate { aim: Some(Aim::Takeover), ..MILD };
const SECOND_VOTE: Climate = Climate { aim: Some(Aim::SecondVote), ..MILD };
const OLD_VOTES: Climate = Climate { aim: Some(Aim::OldVotes), ..MILD };
const TIED_WRITES: Climate = Climate { aim: Some(Aim::TiedWrites), ..MILD };
const REBORN: Climate = Climate { aim: Some(Aim::Lives(Meanwhile::Nothing)), ..MILD };
const REBORN_OUTBID: Climate = Climate { aim: Some(Aim::Lives(Meanwhile::Outbid)), ..MILD };
const REBORN_BEHIND: Climate = Climate { aim: Some(Aim::Lives(Meanwhile::Decision)), ..MILD };

const fn on_five(climate: Climate) -> Climate {
    Climate { twist: Some(Twist::FiveServers), ..climate }
}

const fn ballots(odds: Odds) -> Climate {
    Climate { aim: Some(Aim::Ballots(odds)), ..MILD }
}

const fn story(story: &'static reigns::Story) -> Climate {
    Climate { aim: Some(Aim::Reigns(story)), ..MILD }
}

/// The base of the Paxos climates below: no message is held or duplicated.
const IN_ORDER: Odds = Odds {
    reach: Reach::BareMajority,
    overtaken_promise: 0,
    stale_promise: 0,
    overtaken_accept: 0,
    stale_accepted: 0,
    doubled: 0,
};
const LATE_ACCEPT: Climate = ballots(Odds { overtaken_promise: 75, overtaken_accept: 70, ..IN_ORDER });
const LATE_ACCEPTED: Climate = ballots(Odds { overtaken_promise: 100, stale_accepted: 100, ..IN_ORDER });
const LATE_PROMISE: Climate = ballots(Odds { reach: Reach::All, stale_promise: 100, overtaken_accept: 50, ..IN_ORDER });
const DOUBLED: Climate = ballots(Odds { overtaken_promise: 75, doubled: 100, ..IN_ORDER });
const DOUBLED_PROMISE: Climate = ballots(Odds { reach: Reach::TooFew, overtaken_accept: 50, ..IN_ORDER });
const JUMBLED: Climate = ballots(Odds {
    reach: Reach::BareMajority,
    overtaken_promise: 20,
    stale_promise: 20,
    overtaken_accept: 50,
    stale_accepted: 20,
    doubled: 80,
});

/// Seeds cycle through such a list. A climate is listed several times if it finds a mistake that few others do.
pub type Climates = &'static [Climate];

pub(crate) const FOR_ANY: Climates = &[SHORT_CRASHES, PARTITIONS, LOSSY, STALE, LEADER_CRASHES, STORM];
pub(crate) const FOR_IDS: Climates = &[SHORT_CRASHES, PARTITIONS, LOSSY, STALE, LEADER_CRASHES, STORM, REPEATED_CLOCK];
#[rustfmt::skip]
pub(crate) const FOR_ELECTION: Climates = &[
    FORGETFUL, SPLIT_DUPLICATES, SLUGGISH, SLUGGISH, LOPSIDED, SHORT_CRASHES, PARTITIONS, LOSSY, STALE, LEADER_CRASHES,
    STORM, OLD_REPLIES,
];
#[rustfmt::skip]
pub(crate) const FOR_REGISTER: Climates = &[
    PARTIAL_BROADCAST, LOPSIDED, FORGETFUL, SHORT_CRASHES, PARTITIONS, LOSSY, STALE, LEADER_CRASHES, STORM, OLD_REPLIES,
];
// For Paxos and Raft, the climates with few acts come first, since their failures are easier to read.
#[rustfmt::skip]
pub(crate) const FOR_PAXOS: Climates = &[
    FORGETFUL, LOPSIDED, LOPSIDED, PARTIAL_BROADCAST, SHORT_CRASHES, PARTITIONS, LOSSY, STALE, LEADER_CRASHES, STORM,
    FORGETFUL,
    DOUBLED, DOUBLED, LATE_PROMISE, LATE_ACCEPTED, LATE_ACCEPTED, LATE_ACCEPTED, LATE_ACCEPTED, LATE_ACCEPTED,
    LATE_ACCEPT, LATE_ACCEPT, LATE_ACCEPT, LATE_ACCEPT, LATE_ACCEPT, LATE_ACCEPT, LATE_ACCEPT, LATE_ACCEPT,
    on_five(JUMBLED), on_five(SPLIT_DUPLICATES), on_five(DOUBLED_PROMISE), on_five(DOUBLED_PROMISE),
];
#[rustfmt::skip]
pub(crate) const FOR_RAFT: Climates = &[
    SUCCESSION, FORGETFUL, LOPSIDED, SHORT_CRASHES, PARTITIONS, LOSSY, STALE, LEADER_CRASHES, STORM,
    SUCCESSION, FORGETFUL, LOPSIDED, SHORT_CRASHES, PARTITIONS, LOSSY, STALE, LEADER_CRASHES, STORM,
    story(&reigns::LATE_APPEND), story(&reigns::LATE_VOTE), story(&reigns::LEFTOVERS), story(&reigns::LONG_LOG),
    story(&reigns::FIGURE_8), story(&reigns::FIGURE_8), story(&reigns::LONG_LOG), story(&reigns::ANY),
    on_five(SPLIT_DUPLICATES), on_five(story(&reigns::MINORITY)), on_five(story(&reigns::OVERWRITTEN)),
    on_five(story(&reigns::ANY)),
];

/// The climates of each seed's second run, in which only safety is judged. `None` skips that run, to save time.
pub type SecondClimates = &'static [Option<Climate>];

pub(crate) const SECOND_FOR_PAXOS: SecondClimates = &[None, Some(SWARM)];
#[rustfmt::skip]
pub(crate) const SECOND_FOR_RAFT: SecondClimates = &[
    None, Some(DELAYS), Some(SWARM), Some(story(&reigns::LONG_TAIL)), Some(DELAYS), Some(SWARM), None, Some(DELAYS), None,
    Some(SWARM), Some(on_five(DELAYS)),
];

/// The climates of each seed's short run, which provokes one particular mistake, mostly on a very fast network. Only
/// safety is judged, and `None` skips the run.
pub type ShortClimates = &'static [Option<Climate>];

#[rustfmt::skip]
pub(crate) const SHORT_FOR_ELECTION: ShortClimates = &[
    None, Some(SECOND_VOTE), None, None, Some(REBORN_BEHIND), None, None, None, None, Some(REBORN_BEHIND),
];
pub(crate) const SHORT_FOR_COMMIT: ShortClimates = &[None, None, None, None, Some(REBORN)];
#[rustfmt::skip]
pub(crate) const SHORT_FOR_REGISTER: ShortClimates = &[
    None, Some(TAKEOVER), Some(TIED_WRITES), Some(REBORN_BEHIND), None, Some(REBORN), None,
];
#[rustfmt::skip]
pub(crate) const SHORT_FOR_PAXOS: ShortClimates = &[
    None, Some(on_five(OLD_VOTES)), Some(REBORN_OUTBID), None, None, Some(REBORN_OUTBID), None, None, Some(REBORN_BEHIND),
    None, Some(OLD_VOTES), Some(REBORN_OUTBID), None, None, Some(REBORN_OUTBID), None, None, Some(REBORN_BEHIND),
];
#[rustfmt::skip]
pub(crate) const SHORT_FOR_RAFT: ShortClimates = &[
    Some(TAKEOVER), Some(SECOND_VOTE), Some(TAKEOVER), Some(REBORN_BEHIND), Some(TAKEOVER), None, Some(TAKEOVER), None,
    Some(on_five(TAKEOVER)),
    Some(TAKEOVER), Some(on_five(story(&reigns::SHORTENED))), Some(TAKEOVER), Some(REBORN_BEHIND), Some(TAKEOVER), None,
    Some(TAKEOVER), None, Some(on_five(TAKEOVER)),
];
