//! The ten assignments: their servers, requests, properties and cost limits. Links hold an index into `ASSIGNMENTS`, so
//! its order must not change.

use crate::cost::{Cost, Measure};
use crate::listed::{LISTED, Listed};
use crate::protocol::{Ask, Op};
use crate::rules::{self, Rule};
use crate::text::Sheet;
use crate::trial::{Ending, Trial, climate};
use engine::i18n::{Lang, Text};
use engine::sim::Random;

/// What a client does when no answer comes.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub(crate) enum Retry {
    /// It asks the same server again.
    Same,
    /// It asks the next server.
    Next,
    /// It asks the next server, and begins each new request at the server that answered last.
    Leader,
    /// It gives up. A server is given each request at most once.
    Never,
}

/// An assignment.
#[derive(Debug)]
pub struct Assignment {
    /// Its name in addresses and on the command line.
    pub id: &'static str,
    /// A program that runs, and fails.
    pub starter: &'static str,
    /// What is measured without faults.
    pub costs: &'static [Cost],
    /// The task as Markdown, in English and Chinese.
    pub(crate) texts: [&'static str; 2],
    pub(crate) servers: u16,
    pub(crate) clients: u16,
    /// The types of requests, which clients cycle through. If it is empty, the only client just observes.
    pub(crate) ops: &'static [Op],
    pub(crate) retry: Retry,
    pub(crate) rules: &'static [&'static Rule],
    /// The faults and the load under which a program is checked.
    pub(crate) trial: Trial,
}

impl PartialEq for Assignment {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Assignment {
    /// The assignment of this name.
    pub fn named(id: &str) -> Option<&'static Self> {
        ASSIGNMENTS.iter().find(|assignment| assignment.id == id)
    }

    /// Its title and its lesson.
    pub fn listed(&self) -> &'static Listed {
        &LISTED[self.place()]
    }

    /// Its text and its hints.
    pub fn sheet(&self, lang: Lang) -> Sheet {
        Sheet::read(lang.pick(self.texts[0], self.texts[1]))
    }

    /// Its properties: the id, the name and the claim of each.
    pub fn properties(&self) -> impl Iterator<Item = (&'static str, &'static Text, &'static Text)> {
        self.all_rules().map(|rule| (rule.id, &rule.name, &rule.claim))
    }

    /// Says in a few words that the property with this id is violated.
    pub fn headline(&self, property: &str) -> &'static Text {
        static TOO_COSTLY: Text = Text::new("It costs too much", "开销太大");
        let rule = self.all_rules().find(|rule| rule.id == property);
        rule.map_or(&TOO_COSTLY, |rule| &rule.headline)
    }

    pub(crate) fn all_rules(&self) -> impl Iterator<Item = &'static Rule> + use<> {
        [&rules::RUNS].into_iter().chain(self.rules.iter().copied())
    }

    /// The most servers that one of its runs has.
    pub fn servers_max(&self) -> u16 {
        self.on(5).unwrap_or(self).servers
    }

    /// The version of this assignment with a larger cluster, if it has one of this size.
    pub(crate) fn on(&self, servers: u16) -> Option<&'static Self> {
        ON_FIVE.iter().find(|it| *it == self && it.servers == servers)
    }

    pub(crate) fn has_leader(&self) -> bool {
        self.rules.iter().any(|rule| rule.id == rules::ONE_LEADER.id)
    }

    /// Its index in `ASSIGNMENTS`.
    pub(crate) fn place(&self) -> usize {
        ASSIGNMENTS.iter().position(|it| it == self).unwrap_or_default()
    }

    /// Draws the run's request number `count`, from zero.
    pub(crate) fn ask(&self, count: u32, random: &mut Random) -> Ask {
        let op = self.ops[count as usize % self.ops.len()];
        let server = random.below(self.servers.into()) as u16;
        let amount = random.between(1, 9) as i16;
        // Only the counter, whose runs end with reads, also gets negative amounts: two in five.
        let is_decrement = self.trial.ending == Ending::Reads && random.below(5) < 2;
        Ask {
            op,
            server: if op == Op::Commit { 0 } else { server },
            value: match op {
                Op::Read | Op::Id => 0,
                Op::Add if is_decrement => -amount,
                Op::Add => amount,
                // The first proposal must not be one that a program can guess.
                Op::Propose => (count % 3_000) as i16 * 10 + amount,
                _ => (count % 30_000 + 1) as i16,
            },
        }
    }
}

/// An assignment with the default settings, and the files for this id.
macro_rules! usual {
    ($id:literal) => {
        Assignment {
            id: $id,
            starter: include_str!(concat!("../starters/", $id, ".py")),
            texts: [
                include_str!(concat!("../texts/", $id, ".en.md")),
                include_str!(concat!("../texts/", $id, ".zh-CN.md")),
            ],
            costs: &[],
            servers: 3,
            clients: 2,
            ops: &[],
            retry: Retry::Same,
            rules: &[],
            trial: Trial::USUAL,
        }
    };
}

const BROADCAST_RULES: &[&Rule] = &[&rules::ANSWERS, &rules::NOT_INVENTED, &rules::REACHES_ALL, &rules::FALLS_SILENT];

/// Every assignment, the easiest first.
#[rustfmt::skip]
pub static ASSIGNMENTS: [Assignment; 10] = [
    Assignment {
        servers: 1,
        ops: &[Op::Add],
        rules: &[&rules::ANSWERS, &rules::LINEARIZABLE],
        // Room for long names and whole requests, but not for a table that grows.
        costs: &[Cost::new(Measure::DiskBytes, 52, 200)],
        trial: Trial { calm_requests: 40, ..Trial::USUAL },
        ..usual!("exactly-once")
    },
    Assignment {
        ops: &[Op::Id],
        rules: &[&rules::ANSWERS_ALONE, &rules::UNIQUE],
        costs: &[Cost::new(Measure::DiskWrites, 14, 30)],
        trial: Trial { climates: climate::FOR_IDS, requests: 30, calm_requests: 100, clocks_jump: true, ..Trial::USUAL },
        ..usual!("unique-ids")
    },
    Assignment {
        servers: 5,
        ops: &[Op::Broadcast, Op::Broadcast, Op::Broadcast, Op::Read],
        rules: BROADCAST_RULES,
        // Every server may pass a value on to all, as textbooks do. Thrift is the next assignment.
        costs: &[Cost::new(Measure::Messages, 120, 1_500)],
        trial: Trial { requests: 8, ending: Ending::Reads, ..Trial::USUAL },
        ..usual!("broadcast")
    },
    Assignment {
        servers: 25,
        ops: &[Op::Broadcast, Op::Broadcast, Op::Broadcast, Op::Read],
        rules: BROADCAST_RULES,
        costs: &[Cost::new(Measure::Messages, 778, 1_600), Cost::new(Measure::Bytes, 32_579, 70_000), Cost::new(Measure::SpreadMs, 550, 1_100)],
        trial: Trial { requests: 6, calm_requests: 80, ending: Ending::Reads, ..Trial::USUAL },
        ..usual!("cheap-broadcast")
    },
    Assignment {
        ops: &[Op::Add, Op::Add, Op::Add, Op::Add, Op::Read],
        retry: Retry::Never,
        rules: &[&rules::ANSWERS_ALONE, &rules::CONVERGES],
        // Room for gossip of all parts every 100 ms, but not of all adds, however seldom.
        costs: &[Cost::new(Measure::Bytes, 2_234, 45_000), Cost::new(Measure::IdleBytes, 34, 300)],
        trial: Trial { requests: 10, calm_requests: 60, ending: Ending::Reads, ..Trial::USUAL },
        ..usual!("counter")
    },
    Assignment {
        servers: 5,
        clients: 1,
        rules: &[&rules::ONE_LEADER, &rules::LEADER_STAYS],
        costs: &[Cost::new(Measure::LeaderlessMs, 214, 500)],
        trial: Trial { climates: climate::FOR_ELECTION, short_climates: climate::SHORT_FOR_ELECTION,
            faults_ms: 3_000, minority_fails: true, ending: Ending::Wait, ..Trial::USUAL },
        ..usual!("election")
    },
    Assignment {
        clients: 3,
        ops: &[Op::Write, Op::Read, Op::Read, Op::Write, Op::Read],
        retry: Retry::Never,
        rules: &[&rules::ANSWERS_WITH_MAJORITY, &rules::LINEARIZABLE],
        costs: &[Cost::new(Measure::RequestMs, 111, 250)],
        trial: Trial { climates: climate::FOR_REGISTER, short_climates: climate::SHORT_FOR_REGISTER,
            requests: 30, clocks_jump: true, minority_fails: true, ..Trial::USUAL },
        ..usual!("register")
    },
    Assignment {
        servers: 4,
        clients: 1,
        ops: &[Op::Commit],
        rules: &[&rules::ANSWERS, &rules::DECIDE_ALIKE, &rules::EVERY_YES, &rules::ALL_DECIDE],
        costs: &[Cost::new(Measure::Messages, 193, 400)],
        trial: Trial { short_climates: climate::SHORT_FOR_COMMIT, requests: 6, ending: Ending::LateRequest, ..Trial::USUAL },
        ..usual!("commit")
    },
    PAXOS,
    RAFT,
];

#[rustfmt::skip]
const PAXOS: Assignment = Assignment {
    clients: 3,
    ops: &[Op::Propose],
    retry: Retry::Next,
    rules: &[&rules::ANSWERS_WITH_MAJORITY, &rules::AGREEMENT, &rules::PROPOSED],
    costs: &[Cost::new(Measure::RequestMs, 114, 250)],
    trial: Trial { climates: climate::FOR_PAXOS, second_climates: climate::SECOND_FOR_PAXOS,
        short_climates: climate::SHORT_FOR_PAXOS,
        faults_ms: 1_000, requests: 6, calm_requests: 1, minority_fails: true, ..Trial::USUAL },
    ..usual!("paxos")
};

#[rustfmt::skip]
const RAFT: Assignment = Assignment {
    clients: 3,
    ops: &[Op::Add, Op::Read, Op::Add, Op::Add, Op::Read],
    retry: Retry::Leader,
    rules: &[&rules::ANSWERS_WITH_MAJORITY, &rules::ONE_LEADER, &rules::ONE_REQUEST, &rules::LINEARIZABLE, &rules::LEADER_ANNOUNCED],
    costs: &[Cost::new(Measure::Messages, 122, 250)],
    trial: Trial { climates: climate::FOR_RAFT, second_climates: climate::SECOND_FOR_RAFT,
        short_climates: climate::SHORT_FOR_RAFT,
        faults_ms: 3_000, requests: 20, minority_fails: true, ..Trial::USUAL },
    ..usual!("raft")
};

/// The five-server versions of Paxos and Raft, which some runs use.
#[rustfmt::skip]
static ON_FIVE: [Assignment; 2] = [Assignment { servers: 5, ..PAXOS }, Assignment { servers: 5, ..RAFT }];
