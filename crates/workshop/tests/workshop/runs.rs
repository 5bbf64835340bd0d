//! Runs are the same every time: rewound, shared by link, or played from a failure.

use crate::common::*;
use engine::i18n::Lang;
use engine::sim::{Input, MessageFault, MessageId, Micros, NodeFault, NodeId};
use kit::session::{LinkError, STEPS_MAX, Session, lesson_of, seal_link, split_link};
use netsplit_workshop::{ASSIGNMENTS, CodeLink, Scenario, check};

/// One second with a crash of S1, past any violation.
fn second_with_a_crash(id: &str, source: &str) -> Box<Session> {
    let mut run = play(id, source, &[], 0);
    run.set_violation_stops(false);
    for (ms, fault) in [(400, NodeFault::Crash), (600, NodeFault::Restart)] {
        run.advance(Micros::from_ms(ms), STEPS_MAX);
        run.inject(Input::node(NodeId(0), fault)).unwrap();
    }
    run.advance(Micros::from_s(1), STEPS_MAX);
    run
}

fn counter() -> Box<Session> {
    second_with_a_crash("counter", &solution("counter", "second.py"))
}

fn open(link: &str) -> Result<Box<Session>, LinkError> {
    let link = CodeLink::read(link)?;
    let mut run = link.load(&program(&link.source))?;
    while run.replay().is_some() {}
    Ok(run)
}

/// Browser tests open these links, so that all hosts are held to the same digests.
#[test]
fn digests_are_as_recorded() {
    let mut lines = String::new();
    for assignment in &ASSIGNMENTS {
        let run = match assignment.id {
            id @ "election" => second_with_a_crash(id, &solution(id, "reference.py")),
            id => second_with_a_crash(id, assignment.starter),
        };
        let (id, digest, link) = (assignment.id, run.digest(), run.link().unwrap());
        lines += &format!("{id} {digest:016x} {link}\n");
    }
    let file = path("tests/digests.txt");
    if is_set("NETSPLIT_WRITE") {
        std::fs::write(&file, &lines).unwrap();
    }
    let recorded = std::fs::read_to_string(file).unwrap();
    assert_eq!(lines, recorded, "NETSPLIT_WRITE=1 records them");
}

#[test]
fn rewinding_and_looking_change_no_digest() {
    let mut run = counter();
    let (end, digest, shown) = (run.status(), run.digest(), look_at(&run));
    for step in [end.step / 2, 0, end.step - 1, 7] {
        run.seek(step);
        assert_ne!(run.digest(), digest);
        look_at(&run);
        run.advance(end.now, STEPS_MAX);
        assert_eq!(run.digest(), digest, "from step {step}");
    }
    assert_eq!(look_at(&run), shown);
}

#[test]
fn a_link_carries_the_code_and_the_run() {
    let run = counter();
    let link = run.link().unwrap();
    let read = CodeLink::read(&link).unwrap();
    assert_eq!(read.assignment.id, "counter");
    assert_eq!(read.source, solution("counter", "second.py"));
    assert!(read.is_same_language);
    let opened = open(&link).unwrap();
    assert_eq!(opened.digest(), run.digest());
    assert_eq!(opened.link().unwrap(), link);
}

#[test]
fn damaged_links_and_those_of_lessons_are_refused() {
    let link = counter().link().unwrap();
    for at in (0..link.len() - 1).step_by(7) {
        assert!(CodeLink::read(&link[..at]).is_err(), "cut at {at}");
        let other = if link[at..].starts_with('A') { "g" } else { "A" };
        let changed = [&link[..at], other, &link[at + 1..]].concat();
        assert!(CodeLink::read(&changed).is_err(), "changed at {at}");
    }
    let (without_code, _) = split_link(&link).unwrap();
    // The name of a lesson, and a run in which all is zero or empty.
    let read = CodeLink::read(&seal_link(b"\x04raft\0\0\0\0\0\0\0"));
    assert_eq!(read, Err(LinkError::OtherLesson("raft".to_owned())));
    assert_eq!(CodeLink::read(&without_code), Err(LinkError::Refused));
    assert!(lesson_of(&link).is_err(), "what reads lessons takes no code");
}

#[test]
fn a_shrunk_failure_plays_to_the_same_violation_and_a_mended_program_survives_it() {
    let id = "unique-ids";
    let mut passed = Vec::new();
    let checker = checker(id, assignment(id).starter);
    let report = check(&checker, 0..9, &mut |runs| passed.push(runs)).unwrap();
    assert_eq!(passed, Vec::from_iter(1..=report.runs));
    let verdict = format!("fails in run {}", report.runs);
    assert_eq!(report.verdict(Lang::En), verdict);
    let failure = report.failure.unwrap();
    assert!(failure.scenario.acts.len() <= 8, "{failure:?}");
    let again = |source: &str| failure.scenario.play(assignment(id), &program(source));
    let run = again(assignment(id).starter);
    assert_eq!(violation(&run), Some(("unique", failure.why.clone())));
    let shared = open(&run.link().unwrap()).unwrap();
    assert_eq!(violation(&shared), violation(&run));
    assert_eq!(violation(&again(&solution(id, "reference.py"))), None);
}

#[test]
fn a_failure_that_needed_aimed_faults_plays_as_well() {
    let mut all = wrong_ones("paxos").into_iter();
    let wrong = all.find(|it| it.name == "promise-in-memory").unwrap();
    let failure = checker("paxos", &wrong.source).failure(wrong.seed.unwrap());
    let failure = failure.unwrap().unwrap();
    let run = (failure.scenario).play(assignment("paxos"), &program(&wrong.source));
    assert_eq!(violation(&run), Some(("agreement", failure.why)));
}

#[test]
fn a_check_that_finds_nothing_does_not_say_correct() {
    let checker = checker("exactly-once", &solution("exactly-once", "reference.py"));
    let report = check(&checker, 7..9, &mut |_| ()).unwrap();
    assert_eq!(report.verdict(Lang::En), "no failure in 2 runs");
}

#[test]
fn a_scenario_keeps_all_acts_but_those_on_messages() {
    let source = assignment("exactly-once").starter;
    let pause = Input::node(NodeId(0), NodeFault::Pause);
    let mut run = play("exactly-once", source, &[(11, pause.clone())], 12);
    let (whole, is_partial) = Scenario::of(&run);
    assert_eq!(whole.acts, [(Micros::from_ms(11), pause)]);
    assert!(!is_partial && whole.is_busy);
    let again = whole.play(assignment("exactly-once"), &program(source));
    assert_eq!(again.digest(), run.digest());
    let drop = Input::Message(MessageId(0), MessageFault::Drop);
    run.inject(drop).unwrap();
    assert_eq!(Scenario::of(&run), (whole, true));
}

#[test]
fn a_failure_names_what_led_to_it() {
    let why = |id: &str, source: &str| {
        let report = netsplit_workshop::check(&checker(id, source), 0..50, &mut |_| ()).unwrap();
        report.failure.unwrap().why.en
    };
    for (id, words) in [
        ("exactly-once", "would have fitted. One request got two different answers"),
        ("unique-ids", "with nothing but its disk"),
        ("broadcast", "was lost at"),
    ] {
        let why = why(id, assignment(id).starter);
        assert!(why.contains(words), "{why}");
    }
    let wrong = why("exactly-once", "def on_request(req): reply(req, -1)");
    let amount = wrong.split(['“', '”', ' ']).nth(6).unwrap();
    assert!(wrong.ends_with(&format!("add {amount}”. {amount} would have fitted.")), "{wrong}");
}
