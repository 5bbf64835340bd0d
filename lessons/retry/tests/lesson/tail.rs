//! Calls that take longer: the settings `tail_percent`, `tail_ms` and `refuse_percent`.

use engine::sim::{Micros, What};
use kit::{Setting, given};
use lesson_retry::protocol::Timer;
use lesson_retry::{ENTRY, RetryLesson as This};
use testkit::played;
use testkit::suites::correct::holds_in;

/// The clients send 50 requests a second to one worker, which can finish at most 25.
const NEVER_IDLE: &[Setting] = given![
    "clients" = 5,
    "ask_every_ms" = 100,
    "attempts" = 1,
    "breaker" = "none",
    "backup" = "off",
    "workers" = 1,
    "service_ms" = 40,
];

#[test]
fn a_slow_call_keeps_its_worker_busy() {
    let played = played::<This>(given![NEVER_IDLE; "tail_percent" = 20, "tail_ms" = 100], 1, "60s end");
    let finished = played.records.iter().filter(|it| matches!(it.what, What::Fired { timer: Timer::Work(_), .. }));
    let ends = Vec::from_iter(finished.map(|record| record.at));
    let times_ms = Vec::from_iter(ends.windows(2).map(|pair| (pair[1] - pair[0]).as_ms()));
    let slow_ms = Vec::from_iter(times_ms.iter().copied().filter(|time| *time != 40));
    assert!(slow_ms.iter().all(|time| (90..=190).contains(time)), "{slow_ms:?}");
    assert!(slow_ms.iter().any(|time| *time < 100) && slow_ms.iter().any(|time| *time > 180));
    // There are about 1,000 calls. Both ranges reach three standard errors each way.
    let slow_percent = 100 * slow_ms.len() / times_ms.len();
    assert!((16..24).contains(&slow_percent), "{slow_percent} %");
    let mean_ms = times_ms.iter().sum::<u64>() / times_ms.len() as u64;
    assert!((56..64).contains(&mean_ms), "{mean_ms} ms");
    assert_eq!(played.world.protocol().mean_service_time(), Micros::from_ms(60));
}

#[test]
fn a_tail_of_no_calls_changes_nothing() {
    let digest = |settings: &[Setting]| played::<This>(settings, 1, "3s end").run.digest();
    assert_eq!(digest(given![NEVER_IDLE; "tail_ms" = 100]), digest(NEVER_IDLE));
    assert_ne!(digest(given![NEVER_IDLE; "tail_ms" = 100, "tail_percent" = 20]), digest(NEVER_IDLE));
}

#[test]
fn the_properties_hold_when_some_calls_outlast_their_timeout() {
    holds_in(&ENTRY, given!["clients" = 3, "ask_every_ms" = 300, "tail_percent" = 5, "tail_ms" = 400], 20);
    holds_in(&ENTRY, given!["tail_percent" = 100, "tail_ms" = 150], 20);
}

/// With 50 calls a second, of which s are served: 40 s + 8 (50 − s) = 1,000 ms, so s is 18.75.
#[test]
fn refusing_calls_takes_time_from_serving_them() {
    let served = |settings: &[Setting]| {
        let played = played::<This>(settings, 1, "60s end");
        played.records.iter().filter(|it| matches!(it.what, What::Fired { timer: Timer::Work(_), .. })).count()
    };
    assert!((1_480..=1_500).contains(&served(given![NEVER_IDLE; "queue" = 2])));
    let costly = served(given![NEVER_IDLE; "queue" = 2, "refuse_percent" = 20]);
    assert!((1_075..=1_175).contains(&costly), "{costly}");
    holds_in(&ENTRY, given![NEVER_IDLE; "queue" = 2, "refuse_percent" = 20], 5);
}
