//! A client never says that it assumes no charge for a payment that is then charged.

use kit::{Setting, given};
use lesson_retry::RetryLesson as This;
use lesson_retry::protocol::{Note, Reply};

/// Whether a payment is both charged and reported as certainly failed.
fn is_misreported(settings: &[Setting], edition: i64, script: &str) -> bool {
    let settings = [settings, &[("edition", edition)]].concat();
    let played = testkit::played::<This>(&settings, 1, script);
    let is_charged = |op| played.notes().any(|(_, note)| matches!(note, Note::Charged { id, .. } if id.sequence == op));
    let mut answers = kit::answers(&played.records);
    answers.any(|(_, op, reply)| matches!(reply, Some(Reply::Failed { unknown: false, .. })) && is_charged(op))
}

#[track_caller]
fn check(settings: &[Setting], script: &str) {
    let by_edition = [1, 2, 3].map(|edition| is_misreported(settings, edition, script));
    assert_eq!(by_edition, [true, true, false]);
}

#[test]
fn a_silent_backup_may_have_the_payment() {
    let five = "100ms request C1 pay 5; ".repeat(5);
    check(&[], &format!("0s crash S; 0s cut B>C1; {five}400ms request C1 pay 5; 1s restart S; 4s end"));
}

#[test]
fn a_copy_of_the_services_refusal_is_not_the_backups() {
    let settings = given!["workers" = 1, "queue" = 0, "attempts" = 1];
    let script = "0s latency all fixed 10ms; 0s duplication S>C1 100%; 0s latency B>C1 fixed 100ms; \
                  0s request C1 pay 5; 1ms request C1 pay 5; 3s end";
    check(settings, script);
    let played = testkit::played::<This>(settings, 1, script);
    assert!(played.replies().any(|(_, reply)| *reply == Reply::Accepted));
}

#[test]
fn a_copy_of_a_refused_call_may_be_charged() {
    let script = "0s latency all fixed 10ms; 0s request C1 pay 5; 1ms request C1 pay 5; 2ms duplicate 1; \
                  2ms hold 2; 100ms deliver 2; 1s end";
    check(given!["workers" = 1, "queue" = 0, "attempts" = 1, "backup" = "off"], script);
}

#[test]
fn a_copy_of_a_refusal_says_nothing_of_the_hedge() {
    let script = "0s latency all fixed 30ms; 0s duplication S>C1 100%; 0s request C1 quote; \
                  35ms latency C1>S fixed 25ms; 35ms latency S>C1 fixed 40ms; 35ms request C1 pay 5; \
                  80ms latency C1>S fixed 40ms; 1s end";
    check(given!["workers" = 1, "queue" = 0, "attempts" = 2, "backup" = "off", "hedge_ms" = 50], script);
}
