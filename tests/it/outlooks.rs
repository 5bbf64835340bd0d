//! An outlook that promises progress must be kept, and one that denies it must hold. Each lesson gets random lasting
//! faults. Then its clients send requests, and the history is judged without regard to the outlook.
//!
//! The outlook has already been held against the kit's trial. This test shares nothing with that: it has its own judges,
//! sends other requests at other times, plays for longer, and draws the optional settings too.
//!
//! A protocol that stalls would only make the trial withdraw the promise. So that must not happen under crashes that the
//! lesson tolerates, and the share of withdrawn promises must not rise above the recorded one.

use crate::free_play::{self, act, assert_contains_in_order, raft_with_leader, report_after, wait};
use kit::session::{Narration, Operation, Outcome, ParamKind, Params, Progress, Returned, mean_latency};
use netsplit::i18n::Lang;
use netsplit::lessons::{self, Entry};
use netsplit::session::Session;
use netsplit::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeFault, NodeId, Random, Target};
use std::cell::Cell;
use std::{env, fs};
use testkit::seeds::seeds;

const RUNS: u64 = 600;
const RUNS_MIN: u64 = 40;
/// A promise must be kept within this many rounds of requests, and a denial must hold for half of them. The
/// kit's trial lasts at most 24.
const ROUNDS: u64 = 72;
const STEPS_MAX: u32 = 20_000;
/// One run in so many gets only crashes that its lesson tolerates.
const CRASHES_EVERY: u64 = 5;
/// For each lesson, how many promises the trial withdrew in the first `RUNS_MIN` runs, and how many were made.
const SHARES: &str = "tests/it/withdrawn-promises.txt";

/// What counts as progress in a lesson.
struct Judge {
    /// A request is sent if its words begin with one of these.
    requests: &'static [&'static str],
    /// A reply with one of these words is a failure.
    failures: &'static [&'static str],
    /// For a lesson that records no replies: whether the words of an event show progress.
    event: Option<fn(&str) -> bool>,
}

/// `None` for a lesson whose outlooks state nothing about requests.
fn judge(run: &Session) -> Option<Judge> {
    let by_event = |requests, event| Some(Judge { requests, failures: &[], event: Some(event) });
    let (requests, failures): (&[&str], &[&str]) = match run.about().id {
        "clock-sync" | "foundations" | "heartbeat" | "monitoring" | "self-healing" => return None,
        "load-balancing" => return by_event(&["page", "order"], |it| it.starts_with('U') && it.ends_with(": success")),
        "logs-and-clocks" => return by_event(&["pay"], |it| it.starts_with('B') && it.contains(" receives from B")),
        "mapreduce" => return by_event(&[""], |it| it.starts_with('W') && it.contains(" receives from C")),
        "redundancy" => return by_event(&["work"], |it| it.ends_with("receives from F: served")),
        // A general that hears too little retreats, so an attack shows that the order got through.
        "voting" if run.nodes()[0].1 == "G1" => return by_event(&["attack"], |it| it.contains("decides to attack")),
        "checkpoint-rollback" | "transactions" => (&["move", "share"], &[]),
        "consistency" => (&["write", "read"], &[]),
        "consistent-hashing" | "quorum-replication" | "raft" => (&["put", "get"], &[]),
        "design" => (&["order"], &[]),
        "dns-failover" => (&["get www"], &["no "]),
        "hdfs" => (&["put", "get"], &["no replica", "failed", "refused", "busy"]),
        "locks" => (&["work"], &[]),
        "retry" => (&[""], &["accepted", "last known", ";"]),
        "tracing" => (&["order"], &["error"]),
        "voting" => (&[""], &["no majority"]),
        _ => (&[""], &[]),
    };
    Some(Judge { requests, failures, event: None })
}

impl Judge {
    /// Has a random client send a request, and plays for `span`.
    fn send(&self, run: &mut Session, span: Micros, random: &mut Random) {
        let mut choices = run.requests();
        choices.retain(|it| {
            let words = run.request_words(&it.request).unwrap_or_default();
            self.requests.iter().any(|start| words.starts_with(start))
        });
        choices.retain(|it| run.check(&Input::Request(it.node, it.request.clone())).is_ok());
        if let Some(choice) = choices.get(random.below(choices.len() as u64) as usize) {
            run.inject(Input::Request(choice.node, choice.request.clone())).unwrap();
        }
        run.advance(run.status().now + span, STEPS_MAX);
    }

    fn first_success(&self, run: &mut Session, first_record: u32, rounds: u64, random: &mut Random) -> Option<String> {
        let span = round_span(run);
        (0..rounds).find_map(|_| {
            self.send(run, span, random);
            self.success(run, first_record)
        })
    }

    /// A success of a request that began with this record or later.
    fn success(&self, run: &Session, first_record: u32) -> Option<String> {
        if let Some(shows_progress) = self.event {
            let rows = run.events(None, (run.record_count() - first_record) as usize, None, &[], Lang::En);
            return rows.into_iter().map(|row| row.words).find(|words| shows_progress(words));
        }
        let succeeded = |it: Operation| match it.outcome {
            Outcome::Answered(reply)
                if it.invoked.record.0 >= first_record && it.returned != Some(Returned::Failed) =>
            {
                self.failures.iter().all(|word| !reply.contains(word)).then(|| format!("{}: {reply}", it.request))
            }
            _ => None,
        };
        run.history(usize::MAX, Lang::En).into_iter().find_map(succeeded)
    }
}

/// A crash, a pause, cuts, a slow node, or slow or lossy links. Delays range from a twentieth of `pace` to three times it.
pub fn lasting_fault(run: &Session, random: &mut Random) -> Vec<Input> {
    let nodes = Vec::from_iter(run.nodes().into_iter().map(|(id, ..)| id));
    let [one, other] = [(); 2].map(|()| nodes[random.below(nodes.len() as u64) as usize]);
    let delay = Micros(run.pace().0 * [1, 3, 6, 12, 24, 60][random.below(6) as usize] / 20);
    let loss = LinkChange::Loss([100_000, 300_000, 600_000, 900_000, 1_000_000][random.below(5) as usize]);
    let latency = LinkChange::Latency(Latency::Fixed(delay));
    let both_ways =
        |change| [(one, other), (other, one)].map(|(from, to)| Input::Link(LinkTo::OneWay(from, to), change)).into();
    match random.below(12) {
        0 | 1 => vec![Input::node(one, NodeFault::Crash)],
        2 => vec![Input::node(one, NodeFault::Pause)],
        3 => vec![Input::Cut(one, other)],
        4 => vec![Input::Cut(one, other), Input::Cut(other, one)],
        5 => {
            let keeps_clients = random.below(2) == 0;
            let divided = run.nodes().into_iter().filter(|(.., is_server)| *is_server || !keeps_clients);
            let (some, others) = divided.map(|(id, ..)| id).partition(|_| random.below(2) == 0);
            vec![Input::Partition(vec![some, others])]
        }
        6 | 7 => vec![Input::node(one, NodeFault::Slow(delay))],
        8 => vec![Input::Link(LinkTo::All, latency)],
        9 => vec![Input::Link(LinkTo::All, loss)],
        10 => both_ways(latency),
        _ => both_ways(loss),
    }
}

/// The nodes that have crashed, if the run has had no other kind of fault.
fn only_crashes(run: &Session) -> Option<Vec<NodeId>> {
    let mut crashed = Vec::new();
    for act in run.script().0 {
        match act.input {
            Input::Node(Target::Node(id), NodeFault::Crash) => crashed.push(id),
            Input::Request(..) => {}
            _ => return None,
        }
    }
    Some(crashed)
}

/// The crash of one more node, if the lesson tolerates any.
fn tolerated_crash(run: &Session, random: &mut Random) -> Vec<Input> {
    let crashed = only_crashes(run).expect("the run gets no other fault");
    let search = lessons::find(run.about().id).unwrap().searches.lasting;
    let mut choices = Vec::from_iter(run.nodes().into_iter().map(|(id, ..)| id));
    choices
        .retain(|id| !crashed.contains(id) && search.tolerates_crashes(run.params(), &[&crashed[..], &[*id]].concat()));
    let chosen = choices.get(random.below(choices.len() as u64) as usize);
    Vec::from_iter(chosen.map(|id| Input::node(*id, NodeFault::Crash)))
}

fn has_only_tolerated_crashes(run: &Session) -> bool {
    let Some(crashed) = only_crashes(run) else { return false };
    lessons::find(run.about().id).unwrap().searches.lasting.tolerates_crashes(run.params(), &crashed)
}

/// Whether some requests fail without any fault, while others still succeed. Under repair, modules fail by themselves.
/// A saga is cancelled once the trial's transfers have emptied an account. In quorum replication, a request names the one
/// server that it is sent to, so the outlook's `sentence` rightly calls it stuck if that server has crashed.
fn is_unsteady_by_design(run: &mut Session, sentence: &str, random: &mut Random) -> bool {
    const REPAIR: i64 = 2;
    const SAGA: i64 = 2;
    let has_mode = |mode| run.params().get(run.param_specs(), "mode") == mode;
    let crashed = only_crashes(run).unwrap_or_default();
    let is_by_design = match run.about().id {
        "redundancy" => has_mode(REPAIR),
        "transactions" => has_mode(SAGA),
        "quorum-replication" => run.nodes().iter().any(|(id, name, _)| {
            crashed.contains(id) && sentence.contains(&format!(" at {name}”, even if it asks again"))
        }),
        _ => return false,
    };
    let (judge, first_record) = (judge(run).expect("each has a judge"), run.record_count());
    is_by_design && judge.first_success(run, first_record, ROUNDS, random).is_some()
}

/// The time for one round of requests: a pace, and some round trips over the slowest link.
pub fn round_span(run: &Session) -> Micros {
    let delays = run.script().0.into_iter().filter_map(|entry| match entry.input {
        Input::Link(_, LinkChange::Latency(latency)) => Some(mean_latency(latency)),
        Input::Node(_, NodeFault::Slow(late)) => Some(late),
        _ => None,
    });
    run.pace() + Micros(4 * delays.max().unwrap_or_default().0)
}

fn open(entry: &Entry, params: &Params, seed: u64) -> Box<Session> {
    let mut run = (entry.open)(params.clone(), seed).unwrap();
    run.set_questions(false);
    run.set_violation_stops(false);
    run
}

/// For every second round of the algorithms, gives each switch and each choice of a rule a random value.
fn with_options(entry: &Entry, algorithm: &Params, seed: u64) -> Params {
    let (mut params, random) = (algorithm.clone(), &mut Random::stream(seed, 1));
    let is_optional = |key: &str| !["mode", "story", "variant", "rule", "edition"].contains(&key);
    for spec in entry.params.iter().filter(|it| is_optional(it.key) && seed / entry.algorithms().len() as u64 % 2 == 1)
    {
        let values = match &spec.kind {
            ParamKind::Flag => vec![0, 1],
            ParamKind::Choice(choices) => Vec::from_iter(0..choices.len() as i64),
            _ => continue,
        };
        let value = values[random.below(values.len() as u64) as usize];
        let changed = params.clone().with_each(entry.params, &[(spec.key, value)]);
        params = changed.ok().filter(|it| (entry.open)(it.clone(), seed).is_ok()).unwrap_or(params);
    }
    params
}

/// What one run has shown.
struct Played {
    /// What the outlook stated after the trial.
    progress: Progress,
    is_withdrawn: bool,
    /// A description of the run, if the statement was untrue, or a promise was withdrawn that the lesson must keep.
    failure: Option<String>,
}

fn play(entry: &Entry, seed: u64) -> Played {
    let (algorithms, random) = (entry.algorithms(), &mut Random::stream(seed, 0));
    let mut run = open(entry, &with_options(entry, &algorithms[seed as usize % algorithms.len()], seed), seed);
    let (judge, pace) = (judge(&run), run.pace());
    let fault = if Random::stream(seed, 2).below(CRASHES_EVERY) == 0 { tolerated_crash } else { lasting_fault };
    run.advance(pace + pace, STEPS_MAX);
    for _ in 0..=random.below(3) {
        judge
            .iter()
            .filter(|_| !seed.is_multiple_of(4))
            .for_each(|judge| judge.send(&mut run, random.span(Micros(1), pace), random));
        // Some are refused, such as a second crash of one node.
        fault(&run, random).into_iter().for_each(|input| _ = run.inject(input));
    }
    run.advance(run.status().now + Micros(pace.0 * random.below(3)), STEPS_MAX);
    check_outlook(&mut run, random)
}

fn check_outlook(run: &mut Session, random: &mut Random) -> Played {
    let outlook = kit::session::outlook(run, Lang::En).expect("every lesson has an outlook");
    let (mut first_record, link, span) = (run.record_count(), run.link().unwrap(), round_span(run));
    let (id, progress) = (run.about().id, outlook.progress);
    let rounds = match progress {
        Progress::Promised => ROUNDS,
        Progress::Denied => ROUNDS / 2,
        _ => {
            let is_withdrawn = kit::session::is_promise_withdrawn(run);
            let has_stalled = is_withdrawn
                && has_only_tolerated_crashes(run)
                && !is_unsteady_by_design(run, &outlook.sentence, random);
            let failure =
                has_stalled.then(|| format!("{id} tolerates these crashes, but “{}”: {link}", outlook.sentence));
            return Played { progress, is_withdrawn, failure };
        }
    };
    let judge = judge(run).expect("a lesson that states progress needs a judge");
    if judge.event.is_some() {
        // An event does not say which request it serves, so the earlier ones get time to end.
        run.advance(run.status().now + span, STEPS_MAX);
        first_record = run.record_count();
    }
    let success = judge.first_success(run, first_record, rounds, random);
    let is_true = success.is_some() == (progress == Progress::Promised);
    let failure = (!is_true).then(|| format!("{id}: “{}”, but {success:?}: {link}", outlook.sentence));
    Played { progress, is_withdrawn: false, failure }
}

/// How many of a lesson's promises the trial has withdrawn.
#[derive(Copy, Clone)]
struct Share {
    withdrawn: usize,
    made: usize,
}

impl Share {
    fn of(runs: &[Played]) -> Self {
        let withdrawn = runs.iter().filter(|it| it.is_withdrawn).count();
        Self { withdrawn, made: withdrawn + runs.iter().filter(|it| it.progress == Progress::Promised).count() }
    }

    /// Reads the lesson's line, such as `raft 3 of 31`.
    fn recorded(lines: &str, lesson: &str) -> Option<Self> {
        let numbers = lines.lines().find_map(|line| line.strip_prefix(&format!("{lesson} ")))?;
        let (withdrawn, made) = numbers.split_once(" of ").expect("a line has two numbers");
        Some(Self { withdrawn: withdrawn.parse().unwrap(), made: made.parse().unwrap() })
    }

    fn exceeds(self, other: Self) -> bool {
        self.withdrawn * other.made > other.withdrawn * self.made
    }
}

/// Describes each share that exceeds the recorded one. With `NETSPLIT_WRITE`, records them instead.
fn risen_shares(shares: &[(&str, Share)]) -> Vec<String> {
    let line = |(lesson, share): &(&str, Share)| format!("{lesson} {} of {}", share.withdrawn, share.made);
    if env::var_os("NETSPLIT_WRITE").is_some() {
        let lines = shares.iter().filter(|(_, share)| share.made > 0).map(|it| line(it) + "\n");
        fs::write(SHARES, String::from_iter(lines)).unwrap();
    }
    let lines = fs::read_to_string(SHARES).unwrap();
    let has_risen =
        |(lesson, share): &&(&str, Share)| Share::recorded(&lines, lesson).is_some_and(|it| share.exceeds(it));
    let advice = "if that is meant, `NETSPLIT_WRITE=1 cargo test --test it outlooks::` records it";
    let risen = shares.iter().filter(has_risen);
    risen.map(|it| format!("{} promises were withdrawn, more than in {SHARES}; {advice}", line(it))).collect()
}

/// With so slow a network, Raft elects nobody, although its outlook promises that.
#[test]
fn a_withdrawn_promise_is_a_failure_only_under_tolerated_crashes() {
    let check = |latency_ms: i64, fault: &str| {
        let mut run = free_play::open("raft", &[("latency_ms", latency_ms)]);
        act(&mut run, fault);
        let played = check_outlook(&mut run, &mut Random::stream(1, 0));
        (played.is_withdrawn, played.failure.is_some())
    };
    assert_eq!(check(12, "crash S1"), (false, false));
    assert_eq!(check(1_000, "crash S1"), (true, true));
    assert_eq!(check(1_000, "pause S1"), (true, false));
}

#[test]
fn raft_tells_when_redirects_keep_its_client_from_the_new_leader() {
    let mut loops = 0;
    for (follower, others) in [("S1", "S2,S3,S4"), ("S2", "S1,S3,S4"), ("S3", "S1,S2,S4"), ("S4", "S1,S2,S3")] {
        let mut run = raft_with_leader();
        act(&mut run, "request C1 put x 1");
        wait(&mut run, 200);
        act(&mut run, &format!("partition S5,{follower} | {others}"));
        let now = report_after(&mut run, 1_000).conclusion.unwrap();
        act(&mut run, "request C1 put x 2");
        wait(&mut run, 10_000);
        let is_answered = matches!(run.history(1, Lang::En)[0].outcome, Outcome::Answered(_));
        let detour = format!("C1 tries {follower}, which sends it back.");
        assert_eq!(now.contains(&detour), !is_answered, "{now}");
        loops += usize::from(!is_answered);
    }
    assert_eq!(loops, 1);
}

/// A row has a lesson, its settings, acts with the milliseconds that pass after each, and what *Now:* then says.
#[test]
fn a_promise_that_the_trial_refutes_gives_way_to_what_was_seen() {
    let check = |lesson, settings: &[(&'static str, i64)], acts: &[(&str, u64)], expected: &[&str]| {
        let mut run = free_play::open(lesson, settings);
        wait(&mut run, 400);
        for (script, ms) in acts {
            act(&mut run, script);
            wait(&mut run, *ms);
        }
        let outlook = kit::session::outlook(&run, Lang::En).unwrap();
        assert_contains_in_order(&outlook.sentence, expected);
        assert!(outlook.progress == Progress::Unstated && !outlook.sentence.contains("enough to"), "{outlook:?}");
        assert!(report_after(&mut run, 0).conclusion.unwrap().contains(expected[expected.len() - 1]));
    };
    let (multi_paxos, stuck) = (&[("mode", 1)], "no new write is answered.");
    let old_log = [("crash S1; request C1 put x 1 at S5", 200), ("crash S5; crash S4; cut S2-S3; restart S1", 2_000)];
    check("raft", &[], &old_log, &["No running server leads.", stuck, "S1 reaches a majority, but its log is behind"]);
    let bridge = [("crash S4; cut S5-S1; cut S5-S3", 2_000)];
    check("raft", &[("pre_vote", 1)], &bridge, &["S5 leads and reaches 2 of 5", stuck, "S2 still hears S5"]);
    let deaf = [("cut S1>S5; cut S2>S5; cut S3>S5; cut S4>S5", 2_000)];
    check("paxos", multi_paxos, &deaf, &[stuck, "the others still hear it"]);
    let split = [("request C1 get x", 300), ("partition S5,S1 | S2,S3,S4", 1_000)];
    check("paxos", multi_paxos, &split, &[stuck, "C1 tries S1, which sends it back", "fixed order"]);
    let slow = [("latency all fixed 120ms; request P1 propose 1", 1_000)];
    check(
        "paxos",
        &[],
        &slow,
        &["no new proposal is answered", "about 120 ms, longer than the ballot timeout (100 ms)"],
    );
    let slow = [("latency all fixed 250ms", 0)];
    check("transactions", &[], &slow, &["3 of 3 banks", "no new transfer", "longer than the coordinator's timeout"]);
    check("voting", &[], &[("loss all 90%", 0)], &["gets the right result rarely, if at all."]);
    check("voting", &[("mode", 2)], &[("drift G2 +900%", 0)], &["is obeyed by all loyal lieutenants only at times"]);
}

/// A trial request that cannot succeed would withdraw every promise, and the test of promises would not notice.
#[test]
fn without_a_fault_the_trial_bears_out_every_lesson() {
    for entry in lessons::all() {
        for params in entry.algorithms() {
            let mut run = open(entry, &params, 1);
            run.advance(Micros(4 * run.pace().0), STEPS_MAX);
            let sentence = kit::session::outlook(&run, Lang::En).expect("the promise is not withdrawn").sentence;
            let has_failure = ["no new", "only at times", "but not for"].iter().any(|it| sentence.contains(it));
            assert!(!has_failure, "{}: {sentence}", entry.about.id);
        }
    }
}

#[test]
fn each_side_of_a_partition_is_tried() {
    let mut run = free_play::open("paxos", &[]);
    act(&mut run, "partition P1,A1,A2 | P2,A3,A4,A5,L1");
    let now = report_after(&mut run, 1).conclusion.unwrap();
    assert_contains_in_order(&now, &["P2 can reach at least 3", "a new proposal is answered for P2, but not for P1."]);
}

#[test]
fn a_trial_in_slices_promises_nothing_before_its_end_and_then_says_the_same() {
    let mut run = raft_with_leader();
    act(&mut run, "crash S5");
    let (mut narration, calls) = (Narration::of(&run, 0, None).unwrap(), Cell::new(0));
    let now = |narration: &Narration| narration.report(&run, 0, 0, Lang::En).conclusion.unwrap();
    let after_50_steps = || calls.replace(calls.get() + 1) % 51 == 50;
    assert!(!narration.work(&run, &after_50_steps));
    assert_eq!(now(&narration), "No running server leads.");
    while !narration.work(&run, &after_50_steps) {}
    assert_eq!(now(&narration), kit::session::outlook(&run, Lang::En).unwrap().sentence);
    assert_contains_in_order(&now(&narration), &["enough to win"]);
}

#[test]
fn every_promise_of_progress_is_kept_and_every_denial_holds() {
    let (mut untrue, mut shares) = (Vec::new(), Vec::new());
    for entry in lessons::all() {
        let results = Vec::from_iter((0..seeds(RUNS).max(RUNS_MIN)).map(|seed| play(entry, seed)));
        let has_statement = results.iter().any(|it| it.progress != Progress::Unstated);
        // A judge that never sees success would accept every denial.
        let sees_success = |params: &Params| {
            let (mut run, random) = (open(entry, params, 1), &mut Random::stream(1, 0));
            judge(&run).is_some_and(|judge| judge.first_success(&mut run, 0, ROUNDS, random).is_some())
        };
        if has_statement != entry.algorithms().iter().any(sees_success) {
            untrue.push(format!("{} has a judge without statements, or the reverse", entry.about.id));
        }
        shares.push((entry.about.id, Share::of(&results[..RUNS_MIN as usize])));
        untrue.extend(results.into_iter().filter_map(|it| it.failure));
    }
    untrue.extend(risen_shares(&shares));
    assert!(untrue.is_empty(), "{}", untrue.join("\n"));
}

/// Tries every set of the faults, each of which is given with the node that only it affects. Wherever the outlook
/// blames a slow link and admits no other fault, the request must fail in a run that has only the faults that it names.
/// Returns the number of those sets.
fn check_named_obstacles(lesson: &str, request: &str, faults: &[(&str, &str)]) -> usize {
    let with_faults = |chosen: &[(&str, &str)]| {
        let mut run = free_play::open(lesson, &[]);
        wait(&mut run, 1);
        chosen.iter().for_each(|(fault, _)| act(&mut run, fault));
        run
    };
    let mut checked = 0;
    for set in 1..1_u32 << faults.len() {
        let mut chosen = Vec::from_iter((0..faults.len()).filter(|nth| set >> nth & 1 == 1).map(|nth| faults[nth]));
        let now = kit::session::outlook(&with_faults(&chosen), Lang::En).unwrap().sentence;
        let Some((_, failure)) = now.split_once("In the next") else { continue };
        if !failure.contains("takes about") || failure.contains("Other faults may play a part") {
            continue;
        }
        chosen.retain(|(_, node)| failure.contains(node));
        let mut run = with_faults(&chosen);
        act(&mut run, request);
        wait(&mut run, 10_000);
        let outcome = run.history(1, Lang::En).remove(0).outcome;
        let has_succeeded = matches!(outcome, Outcome::Answered(reply) if !reply.contains("no majority"));
        assert!(!has_succeeded, "“{now}”, but the request succeeds in spite of {chosen:?}");
        checked += 1;
    }
    checked
}

#[test]
fn the_obstacles_that_are_named_suffice_unless_others_are_admitted() {
    let paxos = [
        ("latency P1-A1 fixed 400ms", "A1"),
        ("latency P1-A2 fixed 400ms", "A2"),
        ("latency P1-A3 fixed 400ms", "A3"),
        ("pause A4", "A4"),
        ("cut P1-A5", "A5"),
    ];
    // All three links, with or without the pause, or two of them with it.
    assert_eq!(check_named_obstacles("paxos", "request P1 propose 1", &paxos), 5);
    let voting = [("latency M1-V fixed 500ms", "M1"), ("latency M2-V fixed 900ms", "M2"), ("pause M3", "M3")];
    // One of the links with the pause.
    assert_eq!(check_named_obstacles("voting", "request C compute 7", &voting), 2);
}
