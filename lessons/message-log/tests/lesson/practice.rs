//! The runs from which the practice questions are taken. Random acts rarely make logs differ by several records, so
//! scripts prepare that.

use testkit::practice::Act::{Crash, Delay, Drop, Request, Restart};
use testkit::practice::Search;

/// Sends records 60 ms apart. The producer restarts before each, so that it does not wait for a confirmation.
fn burst(start_ms: usize, records: usize) -> String {
    let send = |at_ms| format!("{at_ms}ms crash P\n{at_ms}ms restart P\n{at_ms}ms request P send\n");
    (start_ms..).step_by(60).take(records).map(send).collect()
}

/// B1 returns as B2's follower, with records that B2 has copied and further ones that it has not.
fn old_leader(copied: usize, uncopied: usize) -> String {
    let (copied, uncopied) = (burst(1000, copied), burst(1350, uncopied));
    format!(
        "1000ms cut B1-B3
        {copied}1350ms cut B1-B2
        {uncopied}1500ms crash B1
        2600ms heal all
        2600ms restart B1"
    )
}

/// B2 misses records of epoch 1, and appends its own in epoch 2. It then follows B3, which has only those of epoch 1.
fn lost_epoch(missed: usize, own: usize) -> String {
    // The first of its own is the producer's repeat.
    let (missed, own) = (burst(1000, missed), burst(2400, own - 1));
    format!(
        "1000ms cut B1-B2
        {missed}1350ms crash B1
        1350ms cut B2-B3
        {own}2500ms crash B2
        3600ms heal all
        3600ms restart B2"
    )
}

fn searches() -> &'static [Search] {
    let mut all = Vec::new();
    for confirmed in 0..=3 {
        let start = "50ms request P send\n".repeat(confirmed);
        let search = |kinds: &'static [&'static str], script: String| {
            let search = Search::of(kinds).settings("latency_ms=5").opening(format!("{start}{script}").leak());
            search.acts(&[Request, Request, Crash, Restart, Restart, Drop, Delay]).acts_max(8)
        };
        all.extend([
            search(&["watermark", "truncate"], burst(1000, 5 - confirmed)),
            search(&["watermark"], format!("1000ms crash B3\n{}", burst(2300, 2))),
            search(&["watermark"], format!("1000ms crash B1\n1010ms restart B1\n{}", burst(1010, 2))),
            search(&["truncate"], old_leader(0, 1)),
            search(&["truncate"], old_leader(0, 2)),
            search(&["truncate"], old_leader(1, 1)),
            search(&["truncate"], old_leader(2, 2)),
            search(&["truncate"], lost_epoch(1, 2)),
            search(&["truncate"], lost_epoch(2, 1)),
            search(&["truncate"], lost_epoch(1, 1)),
            search(&["truncate"], lost_epoch(2, 2)),
            search(&["truncate"], lost_epoch(3, 1)),
        ]);
    }
    all.leak()
}

testkit::practice_tests!(lesson_message_log::PRACTICE, searches());
