//! Known answers, crash points, faulty disks, the refinement of TwoPhase, and the numbers of the experiments.

use super::TransactionsLesson as This;
use super::experiments::{self, EXPERIMENTS};
use super::queries::{Record, World, banks, disk, locks};
use crate::protocol::{Body, Note, Reply, State};
use engine::checks::{Verdict, Watch, linearizable};
use engine::explore::models::tcommit::TCommit;
use engine::explore::models::two_phase::{Action, TwoPhase};
use engine::explore::{Bounds, Model, Search, drive};
use engine::i18n::Lang;
use engine::sim::{DiskFault, Input, Micros, NodeFault, NodeId, Random, What};
use kit::session::experiment::{Sample, Summary};
use kit::session::words::{Act, NamesOf, parse};
use kit::session::{Claims, Drive, Driven, Lesson, Params, Session};
use kit::{Setting, given, notes, sent};
use testkit::{ids, requests_read_back};

const TWO_PHASE: &[Setting] = given!["mode" = "2pc"];
const THREE_PHASE: &[Setting] = given!["mode" = "3pc"];
const SAGA: &[Setting] = given!["mode" = "saga"];
const UNCHANGED: [i32; 3] = [100, 100, 100];
/// The balances after B1 has paid 6 to each other bank.
const SHARED: [i32; 3] = [88, 106, 106];

struct Played {
    world: World,
    records: Vec<Record>,
    violated: Vec<&'static str>,
    /// The *sometimes* and *eventually* properties that came true.
    observed: Vec<&'static str>,
    /// Each property whose assumption was broken, with the time in milliseconds and the reason.
    unclaimed: Vec<(&'static str, u64, String)>,
}

impl Played {
    fn is_serializable(&self) -> bool {
        let judged = This::linearizable(&mut self.records.iter(), 100_000).expect("there is a history");
        matches!(judged.report.verdict, linearizable::Verdict::Linearizable(_))
    }
}

/// Plays a script whose acts are separated by semicolons. Impossible acts are ignored.
fn play(settings: &[Setting], script: &str, seed: u64) -> Played {
    let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings).unwrap();
    let run = Session::new::<This>(params.clone(), seed).unwrap();
    let mut acts = Vec::new();
    for act in parse(&script.replace(';', "\n"), &NamesOf(&run)).unwrap().acts {
        if let Act::Input(input) = act.act {
            acts.push((act.at, input));
        }
    }
    let mut world = World::new(This::protocol(&params), This::config(&params, seed));
    let (mut watches, mut records) = (This::properties(&params), Vec::new());
    drive(&mut world, &mut watches, &acts, Micros::from_s(20), &mut records);
    let violated = ids(&watches, |it| matches!(it, Verdict::Violated(..)));
    let observed = ids(&watches, |it| matches!(it, Verdict::Witnessed(..)));
    let broken_assumption = |watch: &Watch<_>| match &watch.verdict {
        Verdict::Unclaimed(mark, why) => Some((watch.id, mark.at.as_ms(), why.get(Lang::En).to_owned())),
        _ => None,
    };
    Played { unclaimed: watches.iter().filter_map(broken_assumption).collect(), world, records, violated, observed }
}

/// A transfer with these faults. Each hop takes 20 ms, so the banks vote at 40 ms and T has the votes at 60 ms.
fn transfer(settings: &[Setting], faults: &str) -> Played {
    play(settings, &format!("0ms latency all fixed 20ms; 0ms request C1 share 12 1; {faults}"), 1)
}

/// Plays a transfer with these faults. It must end with these balances, no lock and no violation.
#[track_caller]
fn assert_balances(settings: &[Setting], faults: &str, expect: [i32; 3]) -> Played {
    let played = transfer(settings, faults);
    let world = &played.world;
    let balances: Vec<i32> = banks(world).map(|id| disk(world, id).balance()).collect();
    assert_eq!((&*balances, locks(world), &*played.violated), (&expect[..], 0, &[][..]));
    played
}

#[test]
fn the_commit_record_decides() {
    let before = assert_balances(TWO_PHASE, "59ms crash T; 1s restart T", UNCHANGED);
    assert_eq!(before.observed, ["blocked", "unlocked"]);
    assert_balances(TWO_PHASE, "61ms partition T | B1,B2,B3; 61ms crash T; 1s heal all; 1s restart T", SHARED);
    assert_eq!(transfer(TWO_PHASE, "59ms crash T").observed, ["blocked"]);
}

#[test]
fn duplicates_are_booked_once() {
    for mode in [TWO_PHASE, THREE_PHASE, SAGA] {
        assert_balances(mode, "0ms duplication all 100%; 1ms duplicate 0", SHARED);
    }
}

#[test]
fn a_late_prepare_locks_until_the_bank_asks() {
    let played = assert_balances(given!["help" = "off"], "30ms hold 1; 1s release 1", UNCHANGED);
    let bodies: Vec<Body> = sent(&played.records).map(|(_, it)| it.body).collect();
    assert!(bodies.ends_with(&[Body::Yes(100), Body::Inquire, Body::Abort]));
}

#[test]
fn a_payer_with_five_cannot_share_twelve() {
    for mode in [TWO_PHASE, THREE_PHASE, SAGA] {
        assert_balances(mode, "1s request C1 move 83 1>2; 2s request C1 share 12 1", [5, 189, 106]);
    }
}

#[test]
fn invalid_requests_change_nothing() {
    for request in ["C1 move 5 1>1", "C1 move 5 1>65536", "C1 share 5 1", "C1 share 12 9", "C1 freeze", "T audit"] {
        assert_balances(TWO_PHASE, &format!("1s request {request}"), SHARED);
    }
    requests_read_back::<This>(
        &["move 10 1>2", "share 12 1", "audit", "freeze", "unfreeze"],
        &["move 1 0>1", "share -1 1", ""],
    );
}

#[test]
fn a_tombstone_refuses_a_late_step_and_a_compensation_counts_once() {
    let late = "30ms hold 1; 30ms crash B1; 450ms restart B1; 1s release 1";
    let twice = "1ms request B2 freeze; 110ms cut B1>T; 200ms heal all";
    for (variant, faults) in
        [(given![SAGA; "variant" = "no-tombstone"], late), (given![SAGA; "variant" = "undo-twice"], twice)]
    {
        assert_balances(SAGA, faults, UNCHANGED);
        assert_eq!(transfer(variant, faults).violated, ["money", "settled"]);
    }
    assert!(!transfer(SAGA, "30ms crash B2").observed.contains(&"ended"));
}

#[test]
fn three_phase_commit_survives_the_crash_of_all_banks() {
    let all = |at, act| format!("{at}ms {act} B1; {at}ms {act} B2; {at}ms {act} B3;");
    for (at, expect) in [(70, UNCHANGED), (90, SHARED)] {
        assert_balances(THREE_PHASE, &(all(at, "crash") + "200ms crash T;" + &all(300, "restart")), expect);
    }
}

#[test]
fn one_pre_committed_survivor_makes_all_commit() {
    assert_balances(THREE_PHASE, "70ms partition T | B1,B2; 70ms crash T", SHARED);
    assert_balances(THREE_PHASE, "50ms crash T", UNCHANGED);
}

#[test]
fn three_phase_commit_claims_nothing_after_a_fault_that_is_no_crash() {
    for (faults, at, why) in [
        ("70ms partition T,B1,B2 | B3", 70, "a message between servers was lost."),
        ("70ms pause B3", 70, "a server was paused or slow."),
        ("70ms drift B3 +1%", 70, "a server's clock drifted."),
        ("30ms hold 1", 30, "a message was delayed."),
        ("50ms latency T>B1 fixed 1s", 60, "a message was delayed."),
    ] {
        let expect = ["atomic", "money", "audit-adds-up"].map(|id| (id, at, why.to_owned()));
        assert_eq!(transfer(THREE_PHASE, faults).unclaimed, expect, "{faults}");
        for mode in [TWO_PHASE, SAGA] {
            assert_eq!(transfer(mode, faults).unclaimed, [], "{faults}");
        }
    }
    for faults in ["70ms crash B3", "70ms cut T>C1", "1ms pause B1; 10ms resume B1"] {
        assert_eq!(transfer(THREE_PHASE, faults).unclaimed, [], "{faults}");
    }
}

#[test]
fn an_old_partition_does_not_excuse_a_later_transaction() {
    let faults = "1ms cut T>B1; 500ms heal all; 1s request C1 share 12 1; 1070ms crash B3; 1200ms restart B3";
    let played = transfer(given![THREE_PHASE; "variant" = "timeout-decides"], faults);
    assert_eq!(played.violated, ["atomic", "money"]);
}

#[test]
fn money_stays_under_test_after_a_split() {
    let split = "70ms partition T,B1,B2 | B3; 1s heal all";
    let later = "2s request C1 share 12 1; 3s request C2 audit";
    let played = assert_balances(THREE_PHASE, &format!("{split}; {later}"), [76, 112, 106]);
    assert!(played.observed.contains(&"both"));
    assert!(notes(&played.records).any(|(_, note)| matches!(note, Note::Told(_, Reply::Sum(294)))));
    let lost = "1500ms disk B2 lies; 2s request C1 share 12 1; 2500ms crash B2; 2600ms restart B2";
    assert_eq!(transfer(THREE_PHASE, &format!("{split}; {lost}")).violated, ["money"]);
}

/// Gray and Lamport (section 3.2) count no acknowledgements, and the bank that begins needs no prepare.
#[test]
fn a_commit_costs_what_gray_and_lamport_count() {
    for n in 2..=5 {
        let played = transfer(&[("nodes", n)], "");
        let mut links = Vec::new();
        for record in &played.records {
            if let What::Sent { from, to, payload, .. } = &record.what
                && matches!(payload.body, Body::Prepare(..) | Body::Yes(_) | Body::Commit)
            {
                links.push([*from, *to]);
            }
        }
        assert_eq!(links.len() as i64 - 1, 3 * n - 1);
        // If the coordinator shares a machine with B1, their messages are free.
        let remote = links.iter().filter(|link| !link.contains(&NodeId(0)));
        assert_eq!(remote.count() as i64, 3 * n - 3);
        let last_ms = |is: fn(&Note) -> bool| {
            let mut records = played.records.iter().rev();
            let found = records.find(|it| matches!(&it.what, What::Noted { note, .. } if is(note)));
            found.unwrap().at.as_ms()
        };
        let began = last_ms(|note| matches!(note, Note::Began(..)));
        let booked = last_ms(|note| matches!(note, Note::Booked(..)));
        // Four delays from the initiator's request, and three from the coordinator.
        assert_eq!([booked, booked - began], [4 * 20, 3 * 20]);
    }
}

#[test]
fn the_specification_of_commit_has_its_known_size_for_any_number_of_banks() {
    for n in 1..=5 {
        let model = TCommit::new(n).unwrap();
        let mut search = Search::new(&model, Bounds::default());
        search.run(|_| None);
        let expect = 3_u64.pow(n.into()) + 2_u64.pow(n.into()) - 1;
        assert_eq!(search.progress().distinct, expect);
    }
}

#[test]
fn disks_must_keep_confirmed_writes() {
    for faults in ["1ms disk B2 loses", "1ms disk B2 lies; 500ms crash B2; 600ms restart B2"] {
        let played = transfer(TWO_PHASE, &format!("{faults}; 1s request C2 audit"));
        assert_eq!(played.violated, ["money", "audit-adds-up"]);
        assert!(!played.is_serializable());
        assert!(transfer(SAGA, faults).violated.contains(&"money"));
    }
}

#[test]
fn only_a_saga_shows_half_a_transfer() {
    for (mode, expect) in [(TWO_PHASE, true), (THREE_PHASE, true), (SAGA, false)] {
        assert_eq!(assert_balances(mode, "10ms request C2 audit", SHARED).is_serializable(), expect);
    }
}

#[test]
fn the_question_on_recovery_comes_while_the_coordinator_is_down() {
    let frame_us = 16_667;
    let (coordinator, all_abort) = (3, 1);
    for seed in 1..30 {
        let params = Params::defaults(This::PARAMS);
        let run: &mut Session = &mut Session::new::<This>(params, seed).unwrap();
        let mut answers = Vec::new();
        while let Some(mut drive) = Drive::begin_unwatched(run) {
            let mut frames = (0..2_000).map(|_| drive.frame(run, frame_us));
            match frames.find(|it| *it != Driven::Going).unwrap() {
                Driven::Question if run.prediction().unwrap().id == "recovery" => {
                    let scene = run.scene(Micros::ZERO, Lang::En);
                    assert_eq!(scene.nodes[coordinator].vital, kit::scene::Vital::Down);
                    answers.push(run.answer(0).unwrap().right.unwrap());
                }
                Driven::Question => run.pass_question(),
                driven => assert_eq!(driven, Driven::Arrived),
            }
        }
        assert_eq!(answers, [all_abort], "seed {seed}: all banks abort");
    }
}

#[test]
fn the_saga_story_omits_only_the_steps_that_cannot_happen() {
    let frame_us = 16_667;
    let cases: [(&[Setting], usize); 9] = [
        (given![SAGA; "step_ms" = 80], 8),
        (given![SAGA; "order" = "credits-first"], 8),
        (given![SAGA; "clients" = 1], 7),
        (given![SAGA; "step_ms" = 79], 8),
        (given![SAGA; "step_ms" = 10], 8),
        (given![SAGA; "latency_ms" = 1_000], 8),
        (given![SAGA; "step_ms" = 10, "latency_ms" = 1_000, "nodes" = 5], 8),
        (given![SAGA; "step_ms" = 5_000, "latency_ms" = 1], 8),
        (given![SAGA; "order" = "credits-first", "nodes" = 2], 7),
    ];
    for (settings, steps) in cases {
        let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings);
        let run: &mut Session = &mut Session::new::<This>(params.unwrap(), 1).unwrap();
        run.set_questions(false);
        while let Some(mut drive) = Drive::begin_unwatched(run) {
            let end = (0..2_000).map(|_| drive.frame(run, frame_us)).find(|it| *it != Driven::Going);
            assert_eq!(end, Some(Driven::Arrived), "{settings:?}: {drive:?}");
        }
        assert_eq!(run.story().len(), steps, "{settings:?}");
    }
}

/// Crashes, torn writes and restarts, much denser than in the random plans of the search.
fn play_random_crashes(settings: &[Setting], seed: u64) -> Played {
    const SERVERS: [&str; 4] = ["B1", "B2", "B3", "T"];
    let mut random = Random::stream(seed, 1 << 40);
    let mut script = String::new();
    for start in (0..10_000).step_by(1_000) {
        script += &format!("{start}ms request C1 share 12 {};", random.between(1, 3));
        let (mut at, gap) = (start + random.between(30, 90), random.between(5, 100));
        for _ in 0..8 {
            let node = SERVERS[random.below(4) as usize];
            script += &match random.below(8) {
                0..3 => format!("{at}ms crash {node};"),
                3 => format!("{at}ms disk {node} tears;"),
                4 => format!("{at}ms request C2 audit;"),
                _ => format!("{at}ms restart {node};"),
            };
            at += random.below(gap);
        }
        for node in SERVERS {
            script += &format!("{at}ms disk {node} sound; {at}ms restart {node}; {at}ms disk {node} sound;");
        }
    }
    play(settings, &script, seed)
}

#[test]
fn all_protocols_survive_crashes_and_torn_writes() {
    for (mode, seeds) in [(TWO_PHASE, 50), (THREE_PHASE, 300), (SAGA, 50)] {
        for seed in 0..seeds {
            let played = play_random_crashes(mode, seed);
            assert_eq!(played.violated, [""; 0], "{mode:?}, seed {seed}");
            assert!(!played.observed.contains(&"both"), "seed {seed}");
            assert_eq!(played.world.next_at(), None, "{mode:?}, seed {seed}");
            assert!(mode == SAGA || played.is_serializable(), "seed {seed}");
        }
    }
}

/// Whether every transaction is a behaviour of Gray and Lamport's TwoPhase. Each note is mapped to actions of that
/// model, which must be enabled. Its TM is the coordinator, and an RM is a bank.
fn refines(records: &[Record]) -> bool {
    const COORDINATOR: u8 = 3;
    let model = TwoPhase::new(3).unwrap();
    let mut states = [model.initial()[0]; 100];
    // Applies an action to a transaction's own copy of the model, and returns whether it was enabled.
    let mut take = |tx: u32, action| {
        let (state, mut enabled) = (&mut states[tx as usize], Vec::new());
        model.actions(state, &mut enabled);
        let next = model.next(state, &action).filter(|_| enabled.contains(&action));
        *state = next.unwrap_or(*state);
        next.is_some()
    };
    notes(records).all(|(id, note)| match (id.0 as u8, *note) {
        (COORDINATOR, Note::Wrote(tx, State::Committed)) => {
            (0..3).all(|rm| take(tx, Action::TmRcvPrepared(rm))) && take(tx, Action::TmCommit)
        }
        (rm, Note::Wrote(tx, State::Prepared)) => take(tx, Action::RmPrepare(rm)),
        (rm, Note::Wrote(tx, State::Committed)) => take(tx, Action::RmRcvCommitMsg(rm)),
        // A presumed abort has no step of its own, so the model aborts when the first node relies on it.
        (rm, Note::Wrote(tx, _)) => {
            take(tx, Action::TmAbort);
            take(tx, Action::RmRcvAbortMsg(rm))
        }
        (_, Note::Told(tx, Reply::Aborted(_))) => {
            take(tx, Action::TmAbort);
            true
        }
        _ => true,
    })
}

#[test]
fn two_phase_commit_refines_the_model_and_its_variants_do_not() {
    let holds = |settings: &[Setting]| (0..40).all(|seed| refines(&play_random_crashes(settings, seed).records));
    assert!(holds(TWO_PHASE));
    assert!(!holds(given!["variant" = "doubt-aborts"]));
    assert!(!holds(given!["variant" = "majority-commits"]));
}

/// The formula gives these values, and the trials of `netsplit measure` agree within three standard errors.
#[track_caller]
fn assert_measures(id: &str, settings: &[Setting], series: usize, points: &[(f64, f64)]) {
    let trials = testkit::Trials::named(&EXPERIMENTS, id, settings);
    let testkit::Trials { experiment, params } = &trials;
    let mut is_refuted = false;
    let mistaken_formula = experiment.theory.iter().find(|it| it.about.is_none());
    for &(x, expect) in points {
        let formula = (experiment.theory[series].value)(params, x).unwrap();
        assert!((formula - expect).abs() <= 0.001 * expect, "{id} at {x}: {formula}");
        let values: Vec<f64> = trials.results(series, x, experiment.trials).flatten().collect();
        let Sample { mean, high, .. } = Sample::of(Summary::Mean, &values).unwrap();
        let error = match experiment.summary {
            Summary::Share => (expect * (1.0 - expect) / values.len() as f64).sqrt(),
            // A 95 % confidence interval reaches 1.96 standard errors above the mean.
            _ => (high - mean) / 1.96,
        };
        assert!((mean - expect).abs() <= 3.0 * error, "{id} at {x}: {mean}");
        is_refuted |= mistaken_formula
            .is_some_and(|mistaken_formula| (mean - (mistaken_formula.value)(params, x).unwrap()).abs() > 3.0 * error);
    }
    assert!(is_refuted, "{id}");
}

#[test]
fn the_experiments_agree_with_their_formulas() {
    let costs = [[12.0, 20.0, 7.0, 11.0], [8.0, 14.0, 2.0, 4.0], [10.0, 18.0, 6.0, 10.0], [18.0, 30.0, 11.0, 17.0]];
    for (series, [messages_3, messages_5, records_3, records_5]) in costs.into_iter().enumerate() {
        assert_measures("tx-cost", &[], series, &[(3.0, messages_3), (5.0, messages_5)]);
        assert_measures("tx-records", &[], series, &[(3.0, records_3), (5.0, records_5)]);
    }
    assert_measures(
        "tx-in-doubt",
        &[],
        experiments::TIME_IN_DOUBT,
        &[(1.0, 40.0), (2.0, 55.0), (3.0, 64.26), (5.0, 76.16)],
    );
    assert_measures("tx-blocked", &[], experiments::NO_HELP, &[(0.1, 0.271), (0.3, 0.657), (0.5, 0.875), (0.7, 0.973)]);
    assert_measures("tx-blocked", &[], experiments::HELP, &[(0.1, 0.001), (0.3, 0.027), (0.5, 0.125), (0.7, 0.343)]);
    assert_measures("tx-blocked", &[], experiments::EARLY_CRASH_HELP, &[(0.1, 1.0)]);
    assert_measures("tx-blocked", &[], experiments::EARLY_CRASH_NO_HELP, &[(0.1, 1.0)]);
    assert_measures("tx-3pc-split", &[("nodes", 2)], experiments::SPLIT_3PC, &[(0.5, 0.25)]);
    assert_measures(
        "tx-3pc-split",
        &[],
        experiments::SPLIT_3PC,
        &[(0.1, 0.081), (0.3, 0.252), (0.5, 0.375), (0.7, 0.378), (0.9, 0.189)],
    );
    assert_measures("tx-3pc-split", &[], experiments::SPLIT_2PC, &[(0.5, 0.0)]);
    assert_measures("tx-3pc-split", &[], experiments::BLOCKED_2PC, &[(0.1, 1.0)]);
    assert_measures(
        "tx-saga-undo",
        &[],
        experiments::COMPENSATIONS,
        &[(0.05, 0.4293), (0.1, 0.7331), (0.2, 1.0509), (0.5, 0.8125)],
    );
    assert_measures("tx-saga-undo", &[], experiments::COMPLETED, &[(0.2, 0.32768)]);
}

#[test]
fn random_plans_tear_the_writes_of_servers_and_clients() {
    let faults = testkit::usual_faults::<This>(&[NodeId(0)], &[NodeId(1)]);
    let is_torn = |id| faults.contains(&Input::node(NodeId(id), NodeFault::Disk(DiskFault::Tears)));
    assert_eq!([0, 1].map(is_torn), [true, true]);
}
