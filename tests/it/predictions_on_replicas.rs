//! In a learner's own run, a question is asked only if its text is true, and its right option is what then happens.

use crate::common::explored::lesson_with;
use crate::free_play::act;
use crate::predictions_on_faults::UNDECIDED;
use netsplit::i18n::Lang;
use netsplit::session::{Advance, Session};
use netsplit::sim::Micros;

/// The lesson with its settings, the acts with their times in milliseconds, the question, and its right option. That is
/// `None` if the question must not be asked.
#[rustfmt::skip]
const CASES: &[(&str, &str, &str, Option<&str>)] = &[
    ("quorum-replication story=overlap w=1", "10 cut S1>S3; 20 request C1 put 1", "one-missing", Some("yes")),
    ("quorum-replication mode=sloppy w=1", "10 partition S1 | S2,S3; 20 request C1 put 1",
        "only-one-home", Some("yes")),
    ("quorum-replication story=conflicts", "10 request C1 put 1; 200 partition S2 | S1,S3; 210 request C2 put 2",
        "how-many", Some("2")),
    ("quorum-replication mode=disk", "10 request S2 replace", "when-ready", None),
    ("quorum-replication mode=disk", "10 request C1 put 1; 200 request S2 replace; 201 request C2 get S3",
        "empty-answers", None),
    ("quorum-replication mode=disk", "10 request C1 put 1; 200 crash S1; 300 request S2 replace",
        "when-ready", Some("only when S1 is back as well")),
    ("quorum-replication mode=disk", "10 request C1 put 1; 200 crash S1; 250 cut S3>S2; 300 request S2 replace",
        "when-ready", Some("?")),
    ("raft story=reads clients=2 reads=log",
        "1 fire S1 election timeout; 100 request C1 put x 1; 390 cut C1>S1; 400 request C1 get x",
        "first-read", Some("?")),
    ("primary-backup wait=none", "500 request C1 put x 1", "when-answered", None),
    ("primary-backup variant=ack-early", "500 request C1 put x 1", "when-answered", None),
    ("primary-backup", "500 crash C1; 600 restart C1", "returns-as", None),
    ("primary-backup", "500 crash S2; 600 crash L; 610 restart S2", "returns-as", None),
    ("primary-backup", "1000 crash S1; 2000 restart S1",
        "returns-as", Some("a place behind the server in charge, if any")),
    ("isolation level=serializable",
        "10 request C2 audit; 1000 request C1 audit; 1080 pause C1; 1100 request C2 move 20 y>x",
        "deposit-waits", Some("yes")),
    ("isolation story=read-skew",
        "10 request C1 deposit x 20; 1000 request C1 audit; 1080 pause C1; 1100 request C2 move 20 y>x; 2000 resume C1",
        "audit-sum", Some("120")),
    ("locks", "10 request W1 work; 530 pause W1; 600 request W2 work; 650 cut W1>S; 700 resume W1",
        "whose-write", None),
    ("locks mode=queue", "10 request W1 long; 200 request W2 work; 400 request W3 work; 1000 crash W2; 10000 pause W3",
        "who-next", None),
    ("locks mode=redlock work_every_ms=1000", "10 cut W1>M5; 20 request W1 work", "enough", None),
    ("raft story=reads clients=2 reads=log", "1 fire S1 election timeout; 100 request C1 put x 1; 400 request C1 get x",
        "first-read", Some("it answers only after asking the others")),
    ("raft story=reads clients=2 reads=index variant=reads-unconfirmed",
        "1 fire S1 election timeout; 100 request C1 put x 1; 400 request C1 get x",
        "first-read", Some("it answers without asking the others")),
    ("voting mode=quorum",
        "10 crash S1; 20 request C1 add 10; 500 restart S1; 510 partition C1 | S2,S3,S4; 520 request C1 read",
        "stale-copy", Some("an older version, or nothing")),
    ("pbft liars=both", "1 lie R1 two-proposals; 2 lie R2 two-proposals; 10 request C send; 1000 lie R1 0",
        "proposes", Some("both, or neither within five seconds")),
];

/// Runs on to a time, and returns the right option of the question `id` if that comes up.
fn run_to(run: &mut Session, until: Micros, id: &str) -> Option<String> {
    loop {
        while let Some(question) = run.prediction() {
            if question.id == id {
                let right = run.answer(0).expect("the question can be answered").right;
                return Some(right.map_or(UNDECIDED, |right| question.options[right].get(Lang::En)).to_owned());
            }
            run.pass_question();
        }
        if run.advance(until, u32::MAX) != Advance::Question {
            return None;
        }
    }
}

fn right_option(lesson: &str, acts: &str, id: &str) -> Option<String> {
    let mut words = lesson.split(' ');
    let lesson = words.next().expect("the lesson comes first");
    let settings: Vec<_> = words.filter_map(|word| word.split_once('=')).collect();
    let (entry, params) = lesson_with(lesson, &settings);
    let mut run = (entry.open)(params, 1).expect("the settings were checked");
    for line in acts.split("; ") {
        let (ms, words) = line.split_once(' ').expect("an act follows its time");
        if let Some(right) = run_to(&mut run, Micros::from_ms(ms.parse().expect("a time is a number")), id) {
            return Some(right);
        }
        act(&mut run, words);
    }
    let end = run.status().now + Micros::from_s(1);
    run_to(&mut run, end, id)
}

#[test]
fn the_right_option_is_true_of_the_run() {
    for &(lesson, acts, id, expect) in CASES {
        assert_eq!(right_option(lesson, acts, id).as_deref(), expect, "{id} in {lesson}: {acts}");
    }
}
