//! Faults that never end: the store serves, or says why it cannot.

use engine::checks::Verdict;
use kit::session::{EACH_REQUEST, Search};
use kit::{Setting, given};
use lesson_primary_backup::{ENTRY, PrimaryBackupLesson as This};
use testkit::played;

/// How many of ten writes are answered while S2 is slow.
fn answered(edition: i64, mode: i64, servers: i64, slow_ms: u32) -> usize {
    let writes = (1..=10).map(|count| format!("{}s request C1 put x {count}; ", 1 + 2 * count));
    let script = format!("1s slow S2 {slow_ms}ms; {}30s end", String::from_iter(writes));
    played::<This>(&[("edition", edition), ("mode", mode), ("servers", servers)], 1, &script).replies().count()
}

#[test]
fn a_slow_server_blocks_no_write_from_the_third_edition_on() {
    assert!(answered(2, 0, 2, 500) <= 5 && answered(2, 0, 3, 425) <= 5);
    // The server's pings begin to miss the dead time at about 400 ms.
    for slow_ms in [300, 390, 400, 410, 425, 500, 2_000] {
        for (mode, servers) in [(0, 2), (0, 3), (1, 3)] {
            let counts = [3, 4].map(|edition| answered(edition, mode, servers, slow_ms));
            assert_eq!(counts, [10, 10], "{slow_ms} ms, mode {mode}, {servers} servers");
        }
    }
}

#[test]
fn a_copy_of_a_ping_does_not_make_a_slow_server_steady() {
    let script = "1s slow S2 500ms; 1s duplication S2>L 100%; 5s request C1 put x 1; 22s request C1 put x 2; \
        40s request C1 put x 3; 60s end";
    assert_eq!([3, 4].map(|edition| played::<This>(&[("edition", edition)], 1, script).replies().count()), [1, 3]);
}

/// It is rare, since a client must also miss every moment at which a view serves.
#[test]
fn the_search_with_lasting_faults_finds_that_by_itself() {
    let broken = |edition| {
        let params = ENTRY.first_params().with(ENTRY.params, "edition", edition).unwrap();
        ENTRY.searches.run(&Search::Lasting, &params, 2_699).unwrap().violation.map(|it| it.property)
    };
    assert_eq!([3, 4].map(broken), [Some(EACH_REQUEST), None]);
}

#[test]
fn a_removed_server_traps_no_client_from_the_third_edition_on() {
    let script = "1s cut S2>L; 3s crash S1; 5s request C1 put x 1; 25s end";
    for (edition, answered) in [(2, 0), (3, 1)] {
        assert_eq!(played::<This>(&[("servers", 3), ("edition", edition)], 1, script).replies().count(), answered);
    }
}

#[test]
fn progress_is_not_claimed_while_nobody_can_serve_and_returns_with_the_repair() {
    let cases: [(&[Setting], &str, &str, &str); 5] = [
        (&[], "1s cut S1>S2", "heal S1>S2", "hears both"),
        (&[], "1s crash S2; 2s crash S1", "restart S1", "S1 is not running"),
        (&[], "1s cut L>S2; 1s crash S1", "heal L>S2", "S2 cannot learn"),
        (&[], "1s crash L; 1s crash S2", "restart L", "view service is needed"),
        (given!["log_keeps" = "writes"], "1s crash S2; 2s cut S1>L", "heal S1>L", "view service is needed"),
    ];
    for (settings, faults, repair, reason) in cases {
        let progress = |rest: &str| {
            let run = played::<This>(settings, 1, &format!("{faults}; 3s request C1 put x 1; {rest}")).run;
            run.properties().into_iter().find(|view| view.id == "progress").unwrap().verdict
        };
        let stuck = progress("10s end");
        assert!(matches!(&stuck, Verdict::Unclaimed(_, why) if why.en.contains(reason)), "{faults}: {stuck:?}");
        assert!(matches!(progress(&format!("10s {repair}; 15s end")), Verdict::Witnessed(..)), "{faults}");
    }
}
