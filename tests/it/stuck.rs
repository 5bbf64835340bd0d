//! *Now:* promises no progress while something is stuck: a request that fails again, or a promise that is overdue.

use crate::free_play::{self, act, assert_contains_in_order, report_after, wait};
use crate::outlooks::{lasting_fault, round_span};
use kit::session::{Outcome, Progress};
use netsplit::checks::{Kind, Verdict};
use netsplit::i18n::Lang;
use netsplit::lessons::{self, Entry};
use netsplit::session::Session;
use netsplit::sim::{Input, LinkChange, Micros, Random};
use testkit::seeds::seeds;

const RUNS: u64 = 60;
const RUNS_MIN: u64 = 12;
/// Most clients have given up after so many paces.
const WAIT_PACES: u64 = 48;
const STEPS_MAX: u32 = 20_000;
const OUTBOX: (&str, i64) = ("story", 4);
const LONE_COORDINATOR: (&str, i64) = ("variant", 7);

fn play_paces(run: &mut Session, paces: u64) {
    run.advance(run.status().now + Micros(run.pace().0 * paces), STEPS_MAX);
}

fn send_any(run: &mut Session, random: &mut Random) -> Option<Input> {
    let choices = run.requests();
    let choice = choices.get(random.below(choices.len().max(1) as u64) as usize)?;
    let input = Input::Request(choice.node, choice.request.clone());
    run.inject(input.clone()).ok().map(|()| input)
}

fn pending(run: &Session) -> Vec<&'static str> {
    let views = run.properties().into_iter();
    views.filter(|it| it.kind == Kind::Eventually && it.verdict == Verdict::Pending).map(|it| it.id).collect()
}

fn promise(run: &Session) -> Option<String> {
    Some(kit::session::outlook(run, Lang::En).filter(|it| it.progress == Progress::Promised)?.sentence)
}

#[test]
fn the_failing_run_of_each_variant_says_what_is_stuck() {
    let (mut checked, mut cheerful) = (0, Vec::new());
    for entry in lessons::all() {
        let runs = std::fs::read_to_string(format!("lessons/{}/recorded/runs.txt", entry.about.id)).unwrap();
        for breakage in (entry.breakages)() {
            let start = format!("variant.{} ", breakage.variant);
            let link = runs.lines().find_map(|line| line.strip_prefix(&start)).unwrap();
            let mut run = (entry.open_link)(link).unwrap();
            let broken = run.properties().into_iter().find(|it| it.id == breakage.property).unwrap();
            // After a violation of a safety property, *Now:* says nothing.
            if broken.kind == Kind::Eventually {
                let now = report_after(&mut run, 0).conclusion.unwrap_or_default();
                if promise(&run).is_some()
                    || ![&*broken.name.en, "no new", "gets no answer"].iter().any(|it| now.contains(it))
                {
                    cheerful.push(format!("{} {}: “{now}”", entry.about.id, breakage.variant));
                }
                checked += 1;
            }
        }
    }
    assert!(checked >= 10 && cheerful.is_empty(), "of {checked} runs:\n{}", cheerful.join("\n"));
}

/// A run with lasting faults, and the one request that was sent after them. Random loss is left out, since a repeat
/// may then fail by chance.
fn after_faults(entry: &Entry, seed: u64, random: &mut Random) -> (Box<Session>, Option<Input>) {
    let algorithms = entry.algorithms();
    let mut run = (entry.open)(algorithms[seed as usize % algorithms.len()].clone(), seed).unwrap();
    run.set_questions(false);
    run.set_violation_stops(false);
    play_paces(&mut run, 2);
    for _ in 0..=random.below(3) {
        let mut faults = lasting_fault(&run, random);
        faults.retain(|it| !matches!(it, Input::Link(_, LinkChange::Loss(_))));
        faults.into_iter().for_each(|input| _ = run.inject(input));
    }
    let request = send_any(&mut run, random);
    play_paces(&mut run, WAIT_PACES);
    // Slow links make a promise overdue only later.
    run.advance(run.status().now + Micros(round_span(&run).0 * 8), STEPS_MAX);
    (run, request)
}

/// What is stuck in a run, found by playing it on.
fn stuck(run: &mut Session, request: Option<Input>, random: &mut Random) -> Option<String> {
    let given_up = |run: &Session| run.history(1, Lang::En).pop().filter(|it| it.outcome == Outcome::Unknown);
    let mut overdue = pending(run);
    if let Some((first, request)) = given_up(run).zip(request) {
        run.inject(request).ok()?;
        play_paces(run, WAIT_PACES);
        if given_up(run).is_some_and(|it| it.invoked != first.invoked && it.request == first.request) {
            return Some(format!("“{}” is given up again", first.request));
        }
    }
    for _ in 0..WAIT_PACES / 2 {
        let still = pending(run);
        overdue.retain(|id| still.contains(id));
        if overdue.is_empty() {
            return None;
        }
        send_any(run, random);
        play_paces(run, 4);
    }
    Some(format!("{overdue:?} stays overdue"))
}

#[test]
fn under_lasting_faults_no_progress_is_promised_while_something_is_stuck() {
    let (mut promises, mut cheerful) = (0, Vec::new());
    for entry in lessons::all() {
        for seed in 0..seeds(RUNS).max(RUNS_MIN) {
            let random = &mut Random::stream(seed, 0);
            let (mut run, request) = after_faults(entry, seed, random);
            if let Some(promise) = promise(&run) {
                let link = run.link().unwrap();
                let stuck = stuck(&mut run, request, random);
                cheerful.extend(stuck.map(|it| format!("{}: {it}, but “{promise}”: {link}", entry.about.id)));
                promises += 1;
            }
        }
    }
    assert!(promises >= 50 && cheerful.is_empty(), "of {promises} promises:\n{}", cheerful.join("\n"));
}

fn now_after(lesson: &str, settings: &[(&'static str, i64)], acts: &[(&str, u64)]) -> String {
    let mut run = free_play::open(lesson, settings);
    wait(&mut run, 500);
    for (script, ms) in acts {
        act(&mut run, script);
        wait(&mut run, *ms);
    }
    report_after(&mut run, 0).conclusion.unwrap()
}

#[test]
fn the_ring_says_that_the_key_which_was_asked_for_gets_no_answer() {
    let acts = [("request C1 put k5 1", 500), ("crash S3", 100), ("request C1 get k5", 100)];
    assert_contains_in_order(&now_after("consistent-hashing", &[], &acts), &["gets no answer", "k5"]);
}

#[test]
fn the_sharded_database_names_a_leader_that_clients_miss_and_a_transfer_that_nobody_decides() {
    let now = now_after("shards", &[], &[("cut A1>C1; cut A1>Admin", 100)]);
    assert_contains_in_order(&now, &["A1", "Ann or Max"]);
    let acts = [("latency all fixed 20ms; request C1 transfer Ann Zoe 30", 130), ("crash A1", 2_000)];
    assert_contains_in_order(&now_after("shards", &[LONE_COORDINATOR], &acts), &["Ann stays locked", "began"]);
}

#[test]
fn the_shop_says_why_no_e_mail_is_sent() {
    for (fault, obstacle) in [("crash M", "M"), ("crash C1", "M"), ("crash B1", "log")] {
        assert_contains_in_order(&now_after("message-log", &[OUTBOX], &[(fault, 0)]), &["e-mail", obstacle]);
    }
}

#[test]
fn skip_goes_on_to_the_end_of_a_request_that_is_given_up() {
    let mut run = free_play::open("consistent-hashing", &[]);
    act(&mut run, "request C1 put k5 1");
    wait(&mut run, 500);
    act(&mut run, "crash S3; request C1 get k5");
    while run.next_interesting(20_000) {}
    assert_eq!(run.history(1, Lang::En)[0].outcome, Outcome::Unknown);
}

#[test]
fn long_after_a_fault_that_was_repaired_nothing_is_called_stuck() {
    let mut alarms = Vec::new();
    for entry in lessons::all() {
        for params in entry.algorithms() {
            let mut run = (entry.open)(params, 1).unwrap();
            run.set_questions(false);
            play_paces(&mut run, 2);
            let name = run.nodes().remove(0).1;
            act(&mut run, &format!("pause {name}; resume {name}"));
            play_paces(&mut run, WAIT_PACES);
            let now = report_after(&mut run, 0).conclusion.unwrap_or_default();
            if now.contains("still not kept") || now.contains("even if it asks again") {
                alarms.push(format!("{}: {now}", entry.about.id));
            }
        }
    }
    assert!(alarms.is_empty(), "{}", alarms.join("\n"));
}
