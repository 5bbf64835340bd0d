//! Answers that are known from the literature, or from working the cases out by hand.
//!
//! T is the time server, S1 and S2 synchronise with it, and C is the client. By default, a message takes 10 ms, a
//! server polls T every 10 s, and its interval allows for a drift of 1 %.

use engine::checks::Verdict;
use kit::{Setting, given};
use lesson_clock_sync::ClockSyncLesson as This;
use lesson_clock_sync::protocol::Note;
use testkit::played;

fn ms(us: i64) -> i64 {
    (us + 500).div_euclid(1_000)
}

/// The numbers in a run's notes of one kind.
fn numbers<const N: usize>(settings: &[Setting], script: &str, of: fn(Note) -> Option<[i64; N]>) -> Vec<[i64; N]> {
    played::<This>(settings, 1, script).notes().filter_map(|(_, note)| of(*note)).collect()
}

fn interval(note: Note) -> Option<[i64; 2]> {
    match note {
        Note::Read { earliest_us, latest_us } => Some([earliest_us, latest_us]),
        _ => None,
    }
}

fn commit(note: Note) -> Option<[i64; 2]> {
    match note {
        Note::Committed { stamp_us, waited_us } => Some([stamp_us, waited_us]),
        _ => None,
    }
}

#[test]
fn unequal_delays_leave_half_their_difference_and_no_second_measurement_shows_it() {
    let script = "0s skew S1 -500ms; 0s latency T>S1 fixed 70ms; 0s request S1 sync; 100ms request S1 sync; 200ms end";
    let measured = numbers(&[], script, |note| match note {
        Note::Synchronised { offset_us, trip_us, estimate_us } => Some([offset_us, trip_us, estimate_us].map(ms)),
        _ => None,
    });
    // The replies arrive at 80 and 180 ms. Both leave S1 behind by (70 − 10) / 2 = 30 ms.
    assert_eq!(measured, [[470, 80, 80 - 30], [0, 80, 180 - 30]]);
}

#[test]
fn a_clock_that_is_slow_by_the_whole_allowance_stays_inside() {
    let script =
        "0s latency all fixed 0ms; 0s request S1 sync; 1us cut S1-T; 1us drift S1 -1%; 10s request S1 time; 10s end";
    let [earliest, latest] = numbers(&[], script, interval).pop().unwrap();
    // Its clock shows 9.9 s. One per cent more than that would be 1 ms too little.
    assert!((10_000_000..10_000_010).contains(&latest), "{latest}");
    // The clock might instead have been fast: 9.9 s / 1.01.
    assert_eq!(ms(earliest), 9_802);
    assert!(played::<This>(&[], 1, script).failed().is_empty());
}

#[test]
fn with_spanners_figures_the_uncertainty_runs_from_one_to_seven_milliseconds() {
    let spanner = given!["allowance_ppm" = 200, "poll_ms" = 30_000, "latency_ms" = 1];
    let script = "0s request S1 sync; 2001us request S1 time; 29999ms request S1 time; 30s end";
    let mut bounds: Vec<i64> =
        numbers(spanner, script, interval).iter().map(|[earliest, latest]| (latest - earliest) / 2).collect();
    bounds.sort_unstable();
    let mean = bounds.iter().sum::<i64>() / bounds.len() as i64;
    assert_eq!([bounds[0], mean, bounds[bounds.len() - 1]].map(ms), [1, 4, 7]);
}

#[test]
fn the_wait_puts_two_stamps_in_order() {
    // Around true time, S1 has [-10, +70] and S2 [-5, +5]. The first write reaches S1 at 1 s.
    let script = "0s latency S1>T fixed 70ms; 0s latency S2-T fixed 5ms; 990ms request C write S1; 990ms request C write S2; 2s end";
    let stamps = |settings| Vec::from_iter(numbers(settings, script, commit).iter().map(|it| it.map(ms)));
    assert_eq!(stamps(given!["mode" = "commit", "allowance_ppm" = 0]), [[1_070, 80], [1_105, 10]]);
    assert_eq!(stamps(given!["mode" = "commit", "allowance_ppm" = 0, "variant" = "no-wait"]), [[1_070, 0], [1_025, 0]]);
}

#[test]
fn halfway_between_two_polls_a_commit_waits_the_mean() {
    let script = "0s request S1 sync; 5010ms request C write S1; 6s end";
    let [_, waited_us] = numbers(given!["mode" = "commit"], script, commit)[0];
    // The interval's width is a round trip of 20 ms plus about 2 % of 5 s, and the wait is 1 % longer.
    assert!((waited_us - 121_410).abs() < 20, "{waited_us}");
}

#[test]
fn a_timer_that_fires_early_does_not_end_the_wait() {
    let script = "0s request S1 sync; 5010ms request C write S1; 5030ms fire S1 commit wait timer; 6s end";
    let [_, waited_us] = numbers(given!["mode" = "commit"], script, commit)[0];
    assert_eq!(ms(waited_us), 121);
}

#[test]
fn only_a_broken_assumption_ends_the_claim() {
    for (fault, is_claimed) in [
        ("skew S1 +5s", true),
        ("drift S1 +1%", true),
        ("drift S1 +1.1%", false),
        ("skew T +1ms", false),
        ("drift T -1%", false),
    ] {
        let run = played::<This>(&[], 1, &format!("1s {fault}; 25s end")).run;
        let contains_true_time = &run.properties()[0];
        assert_eq!(contains_true_time.verdict == Verdict::Holding, is_claimed, "{fault}");
    }
}

#[test]
fn a_server_that_restarts_behind_a_partition_stamps_nothing() {
    let script = "1s crash S1; 1s cut S1-T; 2s wipe S1; 3s request C write S1; 30s end";
    let run = played::<This>(given!["mode" = "commit"], 1, script);
    assert_eq!(run.replies().count(), 0);
    assert_eq!(run.failed(), ["synchronised", "answered"]);
}

#[test]
fn a_commit_wait_ends_on_the_fastest_clock() {
    let run = played::<This>(given!["mode" = "commit"], 1, "1s drift S1 +900%; 2s request C write S1; 3s end");
    assert_eq!(run.replies().count(), 1);
}
