//! Histories from the traces of runs: what clients of Raft are told is linearizable under any faults,
//! and what those of a broken variant are told is not.

use engine::checks::linearizable::{
    Operation, Register, Verdict, check_by_key, recorded, register, register_input, register_output,
};
use engine::explore::drive;
use engine::explore::random::{Setting, plan};
use engine::sim::{Input, Latency, LinkSettings, Micros, NodeId, Payload, Record, World, WorldConfig};
use lesson_raft::protocol::{Change, Command, Key, Raft, Variant};

const LINK: LinkSettings = LinkSettings::with_latency(Latency::Uniform(Micros::from_ms(5), Micros::from_ms(15)));
const CHECKER_WORK_MAX: u64 = 100_000;

const LEADER_ROLE: u8 = 0;
const S4: NodeId = NodeId(3);
const S5: NodeId = NodeId(4);

/// Five servers and two clients.
fn raft(variant: Variant) -> Raft {
    Raft { variants: variant.into(), ..Raft::new(5, 2) }
}

/// The records of a run under the random faults of a seed. The clients take turns: both write a unique value, then both
/// read. If membership can change, every fifth request adds or removes S4 or S5 instead.
fn trace(seed: u64, raft: Raft) -> Vec<Record<Raft>> {
    let setting = Setting {
        servers: raft.server_ids().collect(),
        clients: raft.client_ids().collect(),
        roles: vec![LEADER_ROLE],
        pace: raft.election_timeout_max,
        faults_for: Micros::from_s(4),
        quiet_for: Micros::from_s(3),
        link: LINK,
        requests: Vec::new(),
    };
    let plan = plan(seed, &setting);
    let mut acts: Vec<(Micros, Input)> = Vec::new();
    // Each planned fault becomes one input, and its repair another.
    for act in plan.acts {
        let undo = act.undo_after.zip(act.input.undo());
        acts.extend(undo.map(|(after, undo)| (act.at + after, undo)));
        acts.push((act.at, act.input));
    }
    let clients: Vec<NodeId> = raft.client_ids().collect();
    for (nth, &client) in (0..40).zip(clients.iter().cycle()) {
        let key = Key(0);
        let is_writing_round = nth % 4 < 2;
        let command = if raft.membership && nth % 5 == 4 {
            // In turn: S5 joins, S4 joins, S5 leaves, S4 leaves.
            let server = if nth % 2 > 0 { S4 } else { S5 };
            Change { server, joins: is_writing_round }.command()
        } else if is_writing_round {
            Command::Put { key, value: nth }
        } else {
            Command::Get { key }
        };
        let at = Micros::from_ms(500 + u64::from(nth) * 150);
        acts.push((at, Input::Request(client, Payload::of(&command))));
    }
    acts.sort_by_key(|(at, _)| *at);
    let mut world = World::new(raft, WorldConfig { seed, link: LINK });
    let mut trace = Vec::new();
    drive(&mut world, &mut [], &acts, plan.until, &mut trace);
    trace
}

fn history(trace: &[Record<Raft>]) -> (Vec<Operation<Register>>, Vec<Key>) {
    let asked = |command: &Command| Some(register_input(command));
    recorded(trace, asked, register_output)
}

fn verdict(seed: u64, raft: Raft) -> Verdict {
    let (history, keys) = history(&trace(seed, raft));
    check_by_key(&Register::default(), &history, &keys, CHECKER_WORK_MAX).verdict
}

#[test]
fn a_history_has_what_clients_asked_and_were_told() {
    let trace = trace(1, raft(Variant::None));
    let (history, keys) = history(&trace);
    assert_eq!(keys, vec![Key(0); history.len()]);
    assert!(history.len() > 20, "{}", history.len());
    assert!(history.iter().all(|operation| operation.client == 5 || operation.client == 6));
    let answered: Vec<_> = history.iter().filter_map(|operation| operation.answer.as_ref()).collect();
    assert!(answered.len() > 10, "{}", answered.len());
    let holds = |output: &register::Output| matches!(output, register::Output::Holds(Some(_)));
    assert!(answered.iter().any(|answer| holds(&answer.output)));
    for operation in &history {
        assert!(operation.answer.as_ref().is_none_or(|answer| answer.at > operation.called));
    }
}

#[test]
fn raft_is_linearizable() {
    let changing = Raft { membership: true, snapshot_after: 3, ..raft(Variant::None) };
    for raft in [raft(Variant::None), changing] {
        for seed in 0..60 {
            let verdict = verdict(seed, raft.clone());
            assert!(matches!(verdict, Verdict::Linearizable(_)), "{raft:?}, seed {seed}: {verdict:?}");
        }
    }
}

#[test]
fn a_broken_raft_is_not() {
    let is_caught = |seed: &u64| matches!(verdict(*seed, raft(Variant::UpToDateSkipped)), Verdict::Not(_));
    let seed = (0..60).find(is_caught);
    assert!(seed.is_some(), "no seed shows that committed entries get lost");
}
