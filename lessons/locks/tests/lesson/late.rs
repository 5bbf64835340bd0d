//! Messages that arrive after a wipe, or after their sender's next job.

use engine::checks::Verdict;
use kit::{Setting, given};
use lesson_locks::LocksLesson as This;
use lesson_locks::protocol::Note;
use testkit::played;

#[test]
fn one_wake_up_is_not_claimed_after_the_service_loses_its_disk() {
    // The old entry 35 asks to watch 33. That request arrives when K has issued 33, 34 and 35 again.
    let acts = "0s latency all fixed 20ms
        10ms request W1 long; 100ms request W2 work; 200ms request W3 work; 500ms crash W2
        4170ms latency W3>K fixed 1s; 4200ms crash W3; 4200ms crash W1; 4200ms crash K
        4200ms wipe K; 4200ms restart W1; 4200ms restart W2
        4800ms request W1 work; 4850ms request W2 work; 4900ms request W4 work";
    let verdict_at = |end: &str| {
        let settings = given!["mode" = "queue", "workers" = 4, "ttl_ms" = 4_000];
        let run = played::<This>(settings, 1, &format!("{acts}; {end} end")).run;
        run.properties().into_iter().find(|view| view.id == "wakes-one").unwrap().verdict
    };
    assert!(matches!(verdict_at("5s"), Verdict::Unclaimed(..)));
    assert!(matches!(verdict_at("6s"), Verdict::Violated(_, why) if why.en.contains("broke an assumption")));
}

#[test]
fn only_a_fence_stops_a_retry_that_comes_after_the_next_job() {
    // Message 13 confirms the first write, and 14 is that write's first retry.
    let script = "0s latency all fixed 20ms; 10ms request W1 work; 620ms drop 13; 800ms hold 14
        1.5s request W1 work; 3s deliver 14; 4s end";
    let writes = |settings: &[Setting]| {
        let run = played::<This>(settings, 1, script);
        run.notes().filter(|(_, note)| matches!(note, Note::Wrote(..))).count()
    };
    assert_eq!(writes(given!["mode" = "redlock", "fence" = "stamp"]), 2);
    assert_eq!(writes(given!["mode" = "redlock"]), 3);
}
