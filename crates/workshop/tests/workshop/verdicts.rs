//! Tests that verdicts are fair and well explained. The special runs (five servers, repeating random numbers, long
//! outages) must fail wrong programs and spare right ones, and a failure's message must name its cause.

use crate::common::*;
use engine::sim::{Input, Micros, NodeFault, NodeId};
use netsplit_workshop::{CodeLink, Failure, Scenario};

/// The first seed at which `paxos` runs on five partitioned servers, and the interval between such seeds.
const SPLIT_FIVE_SEED: u64 = 28;
const SPLIT_FIVE_EVERY: usize = 31;
/// The seed of the first run of `unique-ids` in which random numbers and times repeat.
const UNLUCKY_SEED: u64 = 6;

fn edited(id: &str, old: &str, new: &str) -> String {
    let source = solution(id, "reference.py");
    assert!(source.contains(old), "{old}");
    source.replace(old, new)
}

/// The failure of a mistake in `wrong.txt`. Asserts that replaying it gives the same violation, also from its link.
fn shared_failure(id: &str, name: &str) -> Failure {
    let wrong = wrong_ones(id).into_iter().find(|it| it.name == name).unwrap();
    let failure = checker(id, &wrong.source).failure(wrong.seed.unwrap());
    let (failure, program) = (failure.unwrap().unwrap(), program(&wrong.source));
    let run = failure.scenario.play(assignment(id), &program);
    assert_eq!(violation(&run).unwrap().1, failure.why);
    let link = CodeLink::read(&run.link().unwrap()).unwrap();
    let mut opened = link.load(&program).unwrap();
    while opened.replay().is_some() {}
    assert_eq!((opened.digest(), violation(&opened)), (run.digest(), violation(&run)));
    let (again, _) = Scenario::of(&opened);
    let world = |it: &Scenario| (it.servers, it.is_unlucky);
    assert_eq!(world(&again), world(&failure.scenario));
    failure
}

fn failure_without_faults(id: &str, source: &str) -> String {
    let failure = checker(id, source).calm().unwrap().failure;
    failure.unwrap().why.en.into_owned()
}

#[test]
fn a_failure_with_a_held_message_is_shrunk_and_shared() {
    let acts = shared_failure("paxos", "accepted-counted-twice").scenario.acts;
    assert!(acts.iter().any(|it| matches!(it.1, Input::Message(..))), "{acts:?}");
}

#[test]
fn a_failure_on_five_servers_is_shared_and_drawn() {
    let scenario = shared_failure("paxos", "promises-counted-twice").scenario;
    assert_eq!(scenario.servers, Some(5));
    let run = scenario.play(assignment("paxos"), &program(&solution("paxos", "reference.py")));
    let shown = look_at(&run);
    assert!(shown.contains("S5") && shown.contains("C3") && !shown.contains("C4"));
}

#[test]
fn a_failure_on_a_very_fast_network_is_shrunk_and_shared() {
    let stale = shared_failure("raft", "lease-that-followers-ignore");
    assert!(stale.why.en.contains("for “read”"), "{}", stale.why.en);
    let acts = shared_failure("paxos", "round-in-memory").scenario.acts;
    assert!(acts.iter().any(|it| matches!(it.1, Input::Node(_, NodeFault::Restart))), "{acts:?}");
}

#[test]
fn a_lease_is_safe_if_no_follower_votes_until_it_has_ended() {
    let wrong = wrong_ones("raft").into_iter().find(|it| it.name == "lease-that-followers-ignore").unwrap();
    let remembers = "def follow():\n    node.led_at = now()";
    let refuses = "def on_message(src, msg):\n    if msg['type'] == 'ask' and now() - node.led_at < 120: return";
    let source = wrong.source.replace("def follow():", remembers).replace("def on_message(src, msg):", refuses);
    assert_eq!(checker("raft", &source).violated(wrong.seed.unwrap()), Ok(None));
}

#[test]
fn a_program_for_three_servers_does_not_fail_on_five() {
    let majority = "<= len(nodes) // 2";
    let sources = [
        edited("paxos", majority, "< 2"),
        edited("paxos", majority, "<= (1 if kind == 'promise' else len(nodes) // 2)"),
        edited("paxos", majority, "<= (1 if kind == 'accepted' else len(nodes) // 2)"),
        edited("paxos", "* 10", "* 3").replace("// 10", "// 3"),
    ];
    for source in sources {
        let checker = checker("paxos", &source);
        for seed in (SPLIT_FIVE_SEED..).step_by(SPLIT_FIVE_EVERY).take(6) {
            assert_eq!(checker.violated(seed), Ok(None), "seed {seed}: {source}");
        }
    }
}

#[test]
fn an_id_may_rest_on_64_random_bits_but_not_on_48() {
    let violated = |parts: u32| {
        let id = format!("[randint(0, 65535) for _ in range({parts})]");
        let source = format!("def on_request(req): reply(req, {id})");
        checker("unique-ids", &source).violated(UNLUCKY_SEED).unwrap()
    };
    assert_eq!([3, 4].map(violated), [Some("unique"), None]);
    let failure = shared_failure("unique-ids", "random-31-bits");
    assert!(failure.scenario.is_unlucky && failure.why.en.contains("64 random bits"));
}

#[test]
fn a_small_random_number_is_still_small_when_it_is_hashed_or_a_seed() {
    let violated = |id: &str| {
        let source = format!(
            "import hashlib, random\n\
             def digest(it): return hashlib.sha256(str(it).encode()).hexdigest()\n\
             def on_request(req): reply(req, {id})"
        );
        checker("unique-ids", &source).violated(UNLUCKY_SEED).unwrap()
    };
    for id in [
        "digest(randint(1, 1000000))",
        "digest(int(random.random() * 1000000))",
        "digest([randint(0, 999), randint(0, 999)])",
        "digest([random.choice('0123456789') for _ in range(6)])",
        "str(random.Random(randint(1, 1000000)).getrandbits(128))",
    ] {
        assert_eq!(violated(id), Some("unique"), "{id}");
    }
    for id in [
        "digest(random.getrandbits(64))",
        "digest([randint(0, 65535) for _ in range(4)])",
        "''.join([random.choice('0123456789abcdef') for _ in range(16)])",
    ] {
        assert_eq!(violated(id), None, "{id}");
    }
}

#[test]
fn a_program_is_told_which_announcement_it_omits() {
    for (id, kind, words) in [
        ("election", "leader", "has not called announce(\"leader\""),
        ("raft", "leader", "has not called announce(\"leader\""),
        ("raft", "applied", "no server has announced “applied”"),
        ("commit", "decided", "has not announced “decided”"),
    ] {
        let source = edited(id, &format!("announce(\"{kind}\", "), "dict(");
        let why = failure_without_faults(id, &source);
        assert!(why.contains(words), "{why}");
    }
}

#[test]
fn the_role_of_leader_may_have_capitals() {
    let source = edited("election", "= \"leader\"", "= \"Leader\"");
    assert_eq!(violation(&play("election", &source, &[], 6_600)), None);
}

#[test]
fn a_leader_that_missed_a_later_term_is_named() {
    let source = "if me < 3:\n node.role = 'leader'\n announce('leader', term=me)";
    let mut scenario = Scenario::fresh(1);
    scenario.acts = vec![(Micros::from_ms(1), Input::node(NodeId(1), NodeFault::Crash))];
    scenario.until = Micros::from_s(7);
    let run = scenario.play(assignment("election"), &program(source));
    let why = violation(&run).unwrap().1.en;
    assert!(why.contains("S1 still takes itself for the leader of term 1. S2 won"), "{why}");
}

#[test]
fn a_restart_is_named_only_if_the_failure_needs_it() {
    // After a crash the client asks again, and the server, which has no table, adds twice.
    let checker = checker("exactly-once", assignment("exactly-once").starter);
    for seed in 0..3 {
        let why = checker.failure(seed).unwrap().unwrap().why.en;
        assert!(!why.contains("restarted"), "{why}");
    }
    assert!(shared_failure("unique-ids", "counter-in-memory").why.en.contains("restarted"));
}

#[test]
fn gossip_of_both_vectors_is_cheap_enough_and_gossip_of_all_adds_is_not() {
    let to_one = "send(peers[node.turn % len(peers)], \"state\", ups=disk.ups, downs=disk.downs)";
    let to_all = "for peer in peers: send(peer, 'gossip', increments=dict(zip(nodes, disk.ups)), \
        decrements=dict(zip(nodes, disk.downs)))";
    let textbook = solution("counter", "second.py")
        .replace(to_one, to_all)
        .replace("150", "100")
        .replace("msg[\"ups\"]", "msg['increments'].values()")
        .replace("msg[\"downs\"]", "msg['decrements'].values()");
    let calm = checker("counter", &textbook).calm().unwrap();
    assert!(calm.failure.is_none() && calm.costs[0] > 30_000, "{calm:?}");
    let history = "
def on_start():
    disk.adds = getattr(disk, 'adds', {})
    set_timer('gossip', 1000)
def on_timer(name):
    for peer in peers: send(peer, 'adds', adds=disk.adds)
    on_start()
def on_request(req):
    disk.adds[f'{me}.{len(disk.adds)}'] = req.get('amount', 0)
    reply(req, sum(disk.adds.values()))
def on_message(src, msg):
    disk.adds.update(msg['adds'])
";
    assert!(failure_without_faults("counter", history).starts_with("Bytes in one message"));
}

/// The seeds that also have a run with a long outage.
fn long_outages() -> impl Iterator<Item = u64> {
    (12..netsplit_workshop::RUNS_DEFAULT).step_by(13)
}

#[test]
fn no_constant_is_large_enough_for_a_program_that_forgets_by_a_timer() {
    let source = include_str!("../cases/commit--verdict-expires.py").replace("8000", "80_000_000");
    let checker = checker("commit", &source);
    assert_eq!(long_outages().find_map(|seed| checker.violated(seed).unwrap()), Some("decide-alike"));
}

#[test]
fn the_solutions_survive_long_outages() {
    for id in netsplit_workshop::ASSIGNMENTS.iter().map(|it| it.id) {
        let checker = checker(id, &solution(id, "second.py"));
        for seed in long_outages().take(if is_sweep() { usize::MAX } else { 2 }) {
            assert_eq!(checker.violated(seed), Ok(None), "{id}, seed {seed}");
        }
    }
}
