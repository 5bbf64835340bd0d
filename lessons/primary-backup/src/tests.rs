//! Which settings keep the clients' history linearizable under faults. `failures` lists the violated properties of
//! a run, and "history" if it is not linearizable.

use super::PrimaryBackupLesson as This;
use kit::session::{Lesson, Params, Search, Searches};
use kit::{given, script};
use testkit::failures;
use testkit::seeds::{all_hold, first_caught};

#[test]
fn only_synchronous_replication_is_linearizable_across_a_failover() {
    let run = |settings| failures::<This>(settings, 1, script!("degraded.txt"));
    assert_eq!(run(given!["wait" = "none"]), ["history"]);
    assert_eq!(run(given!["wait" = "at-most"]), ["history"]);
    assert_eq!(run(given!["wait" = "all"]), [""; 0]);
}

#[test]
fn a_lease_is_safe_only_while_clocks_keep_their_bounds() {
    let run = |percent| {
        let script = format!(
            "500ms drift S1 -{percent}%\n500ms cut S1-L\n500ms drift L +100%\n\
            850ms request C2 put x 1\n900ms request C1 get x\n2s end"
        );
        failures::<This>(given!["reads" = "lease", "ping_ms" = 25, "dead_pings" = 20], 1, &script)
    };
    assert_eq!(run(50), [""; 0]);
    assert_eq!(run(90), ["fresh-read", "history"]);
}

#[test]
fn synchronous_histories_under_faults_are_linearizable() {
    let script = "0s loss all 10%\n0s duplication all 20%\n0s reordering all 50%\n\
        0s every 2s undo 900ms: crash primary\n0s every 2700ms undo 800ms: cut S3>L\n9s end";
    for seed in 0..16 {
        // The seed's three lowest bits go through all combinations of three settings with two options each.
        let settings = [
            ("mode", seed % 2),
            ("reads", seed / 2 % 2),
            ("catch_up", seed / 4 % 2),
            ("servers", 3),
            ("write_every_ms", 100),
        ];
        assert_eq!(failures::<This>(&settings, seed.unsigned_abs(), script), [""; 0], "seed {seed}");
    }
}

#[test]
fn the_newest_view_must_survive_a_restart() {
    let run = |settings| failures::<This>(settings, 1, script!("view-in-memory.txt"));
    assert_eq!(run(given!["servers" = 3, "view_in" = "memory"]), ["nothing-lost"]);
    assert_eq!(run(given!["servers" = 3]), [""; 0]);
}

/// S2 takes over and answers a write. Then it loses its disk, and the old primary returns with an older log.
#[test]
fn an_old_primary_cannot_fill_a_new_disk() {
    for (spares, restart_s, first_edition_failures) in
        [(1, 6, &["nothing-lost", "prefix", "history"][..]), (0, 8, &["nothing-lost", "one-history", "history"])]
    {
        let script = format!(
            "1s crash S1\n3s request C1 put x 1\n6s crash S2\n6s wipe S2\n\
            {restart_s}s restart S1\n{}s request C2 get x\n12s end",
            restart_s + 1
        );
        for seed in 0..20 {
            let run = |edition| failures::<This>(&[("spares", spares), ("edition", edition)], seed, &script);
            assert_eq!(run(1), first_edition_failures, "{spares} spares, seed {seed}");
            assert_eq!(run(2), [""; 0], "{spares} spares, seed {seed}");
        }
    }
}

#[test]
fn random_plans_wipe_a_disk_and_so_catch_the_first_edition() {
    let run = |settings: &[_], seed| {
        let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings);
        Searches::of::<This>().run(&Search::USUAL, &params.unwrap(), seed).unwrap()
    };
    first_caught("edition 1", 500, |seed| {
        let violation = run(&[("edition", 1)], seed).violation;
        violation.is_some_and(|it| it.property == "nothing-lost")
    });
    for settings in [
        &given!["spares" = 1][..],
        given!["log_keeps" = "restores"],
        given!["log_keeps" = "restores", "reads" = "lease", "spares" = 1],
        given!["mode" = "chain", "servers" = 3, "reads" = "lease", "catch_up" = "suffix"],
    ] {
        all_hold("a wiped disk", 100, |seed| {
            let outcome = run(settings, seed);
            assert_eq!(outcome.violation, None, "{settings:?}, seed {seed}");
            outcome.steps
        });
    }
}
