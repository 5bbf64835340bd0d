//! A lease lasts its full time on a clock that drifts within the allowance.

use lesson_locks::LocksLesson as This;

#[test]
fn a_lease_does_not_end_early_when_the_slow_services_clock_begins_to_drift() {
    let script = "0s latency all fixed 20ms; 10ms request W1 long; 100ms cut W1>K; 100ms slow K 60s; \
        100ms drift K +0.5%; 100ms slow K 0s; 9750ms request W2 work; 10s end";
    let is_violated = |edition, script: &str| {
        testkit::played::<This>(&[("edition", edition)], 1, script).failed().contains(&"exclusion")
    };
    assert_eq!([2, 3].map(|edition| is_violated(edition, script)), [false, false]);
    assert_eq!([2, 3].map(|edition| is_violated(edition, &format!("old timers; {script}"))), [true, false]);
}
