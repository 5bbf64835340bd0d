//! The workshop as a lesson without a story, so that its runs are drawn, rewound and shared like any other.

mod view;
mod words;

use crate::assignment::{ASSIGNMENTS, Assignment};
use crate::program::Program;
use crate::protocol::{Ask, UNLUCKY_SEED, Workshop};
use crate::scenario::Scenario;
use crate::trial::LATENCY;
use engine::checks::Watch;
use engine::i18n::Text;
use engine::sim::{DiskFault, Input, InputError, LinkSettings, NodeFault, NodeId, Random, World, WorldConfig, Writes};
use kit::param;
use kit::session::{
    About, Breakage, Claims, Lesson, Param, Params, Prediction, Refutation, Role, Session, Stage, StoryStep, Supplied,
    Task, Teaching,
};

/// The workshop's implementation of `Lesson`.
pub struct Bench;

/// The settings that a link stores. No form shows them, so they have no labels. With `busy`, clients generate their own
/// requests. With `unlucky`, every handler draws the same random numbers.
pub static PARAMS: [Param; 4] = [
    param!("assignment", 0..=9, default: 0,
        label: ("", ""),
        help: ("", "")),
    param!("busy", flag, default: 0,
        label: ("", ""),
        help: ("", "")),
    // Zero stands for the assignment's own number.
    param!("servers", 0..=5, default: 0,
        label: ("", ""),
        help: ("", "")),
    param!("unlucky", flag, default: 0,
        label: ("", ""),
        help: ("", "")),
];

static ROLES: [Role; 1] = [Role::new(0, "leader", Text::new("the leader", "领导者"))];

/// The assignment with its usual number of servers.
pub fn listed(params: &Params) -> &'static Assignment {
    &ASSIGNMENTS[params.number(&PARAMS, "assignment") as usize]
}

/// The number of servers, if it is not the assignment's own.
pub fn servers(params: &Params) -> Option<u16> {
    Some(params.count(&PARAMS, "servers")).filter(|count| *count > 0)
}

/// The assignment with the run's number of servers.
pub fn assignment(params: &Params) -> &'static Assignment {
    let listed = listed(params);
    servers(params).and_then(|count| listed.on(count)).unwrap_or(listed)
}

pub fn is_unlucky(params: &Params) -> bool {
    params.is_on(&PARAMS, "unlucky")
}

pub fn is_busy(params: &Params) -> bool {
    params.is_on(&PARAMS, "busy")
}

pub const fn config(seed: u64) -> WorldConfig {
    WorldConfig { seed, link: LinkSettings::with_latency(LATENCY) }
}

/// The parameters of a scenario's run.
pub fn params(assignment: &'static Assignment, scenario: &Scenario) -> Params {
    let servers = scenario.servers.filter(|count| assignment.on(*count).is_some());
    let settings = [
        ("assignment", assignment.place() as i64),
        ("busy", scenario.is_busy.into()),
        ("servers", servers.unwrap_or(0).into()),
        ("unlucky", scenario.is_unlucky.into()),
    ];
    let params = Params::defaults(&PARAMS).with_each(&PARAMS, &settings);
    params.expect("every assignment and its servers are values of the parameters")
}

/// A run in which nothing has happened yet. Its parameters have been checked.
pub fn begin(params: Params, program: &Program, seed: u64) -> Session {
    let own = Supplied {
        protocol: Workshop { program: program.clone(), ..Bench::protocol(&params) },
        appendix: crate::link::appendix(program),
        // Losing one write would also undo the handler's changes in memory, since the disk holds the whole interpreter.
        refuses: |input| {
            matches!(input, Input::Node(_, NodeFault::Disk(DiskFault::Loses))).then_some(InputError::OutOfRange)
        },
    };
    Session::supplied::<Bench>(own, params, seed)
}

impl Lesson for Bench {
    type P = Workshop;
    const ABOUT: &'static About =
        &About {
            id: crate::ID, stage: Stage::Agree, title: Text::new("Workshop", "编程工坊"), minutes: 0, after: &[]
        };
    const SUMMARY: Text = Text::new("Write the node in Python.", "用 Python 编写节点。");
    const PARAMS: &'static [Param] = &PARAMS;
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] =
        &[("Printed", "text"), ("Announced", "kind fields"), ("Role", "role"), ("Failed", "error")];
    const ROLES: &'static [Role] = &ROLES;
    const SPEED_MILLI: u32 = 40;

    fn protocol(params: &Params) -> Workshop {
        Workshop {
            assignment: assignment(params),
            program: Program::missing(),
            is_busy: is_busy(params),
            fixed_seed: is_unlucky(params).then_some(UNLUCKY_SEED),
            observer: None,
        }
    }
    fn config(_: &Params, seed: u64) -> WorldConfig {
        config(seed)
    }
    fn roles(params: &Params) -> &'static [Role] {
        &ROLES[..usize::from(assignment(params).has_leader())]
    }
}

impl Claims for Bench {
    const BREAKAGES: &'static [Breakage] = &[];

    fn properties(params: &Params) -> Vec<Watch<Workshop>> {
        assignment(params).all_rules().map(|rule| rule.watch()).collect()
    }
    /// Estimates the size of a snapshot. It shares most of each server's 1 MiB with the snapshot before it.
    fn weight(world: &World<Workshop>) -> usize {
        usize::from(world.protocol().assignment.servers) * 2_500
    }
    /// A disk that is set to tear is copied and read at every step of its node.
    fn step_work(world: &World<Workshop>) -> u64 {
        let slots = world.slots().iter();
        let at_risk = slots.filter(|slot| matches!(slot.writes, Writes::TearsNext(_)));
        at_risk.map(|slot| slot.disk.stored.reading().work).sum()
    }
}

impl Teaching for Bench {
    fn story(_: &Params) -> Vec<StoryStep<Workshop>> {
        Vec::new()
    }
    fn predictions(_: &Params) -> Vec<Prediction<Workshop>> {
        Vec::new()
    }
    fn tasks() -> Vec<Task<Workshop>> {
        Vec::new()
    }
    fn refutations() -> Vec<Refutation<Workshop>> {
        Vec::new()
    }
    /// The requests that the page offers: one of each type for each client.
    fn requests(world: &World<Workshop>) -> Vec<(NodeId, Ask)> {
        let assignment = world.protocol().assignment;
        let made: u32 = world.slots().iter().map(|slot| slot.disk.requests).sum();
        let mut all = Vec::new();
        for client in world.ids().skip(assignment.servers.into()) {
            let mut random = Random::stream(made.into(), client.0.into());
            // Above the values of the requests that clients make of their own accord.
            for count in (100 + made..).take(assignment.ops.len()) {
                let ask = assignment.ask(count, &mut random);
                if !all.iter().any(|(id, known): &(NodeId, Ask)| *id == client && known.op == ask.op) {
                    all.push((client, ask));
                }
            }
        }
        all.sort_by_key(|(client, ask)| (*client, ask.op != assignment.ops[0]));
        all
    }
}
