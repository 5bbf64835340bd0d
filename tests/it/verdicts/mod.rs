//! The verdicts of `netsplit run` on scripts that leave a property unmet or broken. Each script says how.
//!
//! A safety property is `holding` or `violated`, or `unclaimed` once the run breaks an assumption that it rests on. A
//! liveness property is `witnessed` while its goal is reached, and otherwise `pending`. A lesson is written with its
//! settings, as in `"raft nodes=3"`.

mod corrected;

use crate::common::cli::{program, run_with_stdin, text};
use serde_json::Value;

/// The verdict of a property at the end of a script, and its explanation. No property may be violated.
fn verdict(lesson: &str, script: &str, property: &str) -> (String, String) {
    verdict_with_status(lesson, script, property, 0)
}

fn verdict_with_status(lesson: &str, script: &str, property: &str, status: i32) -> (String, String) {
    let mut words = lesson.split(' ');
    let mut command = program();
    command.arg("run").args(words.next()).args(words.flat_map(|setting| ["--param", setting]));
    let output = run_with_stdin(command.args(["--script", "-", "--json"]), script.as_bytes());
    assert_eq!(output.status.code(), Some(status), "{}{}", text(&output.stdout), text(&output.stderr));
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let found = report["properties"].as_array().unwrap().iter().find(|it| it["id"] == property).expect(property);
    let field = |name: &str| found[name].as_str().unwrap_or_default().to_owned();
    (field("verdict"), field("why") + &field("exception"))
}

/// (lesson, script, property) of runs at whose end the property's goal does not hold.
#[rustfmt::skip]
const UNMET: [(&str, &str, &str); 11] = [
    ("transactions mode=saga", include_str!("saga-never-ends.txt"), "ended"),
    ("heartbeat scheme=swim", include_str!("lists-wrong.txt"), "views-agree"),
    ("dns-failover", include_str!("secondary-stale.txt"), "one-serial"),
    ("retry", include_str!("payment-never-charged.txt"), "settles"),
    ("logs-and-clocks", include_str!("entry-never-collected.txt"), "complete"),
    ("checkpoint-rollback", include_str!("torn-write-stays-down.txt"), "resumed"),
    ("redundancy restart_s=120", include_str!("power-cut.txt"), "all-back"),
    ("load-balancing nodes=3 rate=6", include_str!("every-request-fails.txt"), "errors-rare"),
    ("load-balancing nodes=3 rate=6", include_str!("every-request-fails.txt"), "all-used"),
    ("consistency", include_str!("never-agree.txt"), "converges"),
    ("consistency mode=linearizable", include_str!("never-answered.txt"), "answered"),
];

#[test]
fn a_state_that_has_ended_is_not_witnessed() {
    for (lesson, script, property) in UNMET {
        assert_eq!(verdict(lesson, script, property).0, "pending", "{lesson}: {property}");
    }
}

#[test]
fn it_is_witnessed_again_when_the_state_returns() {
    let script = "0s cut R1-R2\n100ms request C1 write x\n5s heal all\n20s end";
    assert_eq!(verdict("consistency", script, "converges").0, "witnessed");
}

const SHOP: &str = "design servers=2 checks=deep retries=backoff key=on payment=breaker fallback=on queue=bounded \
    caches=2 standby=semi failover=on backup=log zones=2 fencing=on";

/// (lesson, script, property) of runs that end with work still waiting.
#[rustfmt::skip]
const UNSERVED: [(&str, &str, &str); 13] = [
    (SHOP, include_str!("shop-without-database.txt"), "served"),
    (SHOP, include_str!("shop-without-monitor.txt"), "served"),
    (SHOP, include_str!("orders-unpaid.txt"), "charged"),
    ("locks", include_str!("waiter-cut-off.txt"), "served"),
    ("locks", include_str!("waiter-cut-off.txt"), "freed"),
    ("clock-sync mode=commit", include_str!("write-lost-in-a-crash.txt"), "answered"),
    ("cache", "0s cut A1-C\n1s request A1 read\n2s crash A1\n3s restart A1\n9s end", "answered"),
    ("redundancy restart_s=5", include_str!("front-unreachable.txt"), "served"),
    ("redundancy restart_s=5", "0s cut C2-F\n1s request C2 work\n9s request C1 work\n10s end", "served"),
    ("dns-failover", include_str!("name-servers-gone.txt"), "comes-over"),
    ("tracing", include_str!("spans-never-collected.txt"), "whole"),
    ("voting mode=byzantine", include_str!("command-unheard.txt"), "decide-again"),
    ("self-healing mode=probes", "30s crash D\n40s request B ask\n90s end", "all-ready"),
];

#[test]
fn a_promise_of_service_is_not_witnessed_while_clients_go_without() {
    for (lesson, script, property) in UNSERVED {
        assert_eq!(verdict(lesson, script, property).0, "pending", "{lesson}: {property}");
    }
}

#[test]
fn it_is_witnessed_once_they_are_served_and_while_a_new_request_is_young() {
    for (lesson, script, property) in [
        (SHOP, "2s crash D1\n12s end", "served"),
        ("locks", "0s request W1 work\n200ms cut W2-K\n2s request W2 work\n30s heal all\n60s end", "served"),
        (
            "clock-sync mode=commit",
            "1s request C write S1\n1s crash C\n3s restart C\n4s request C write S1\n9s end",
            "answered",
        ),
        ("raft", "1s request C1 put x 1\n3s request C1 put x 2\n3001ms end", "progress"),
        ("tracing", "1s request U order\n4s request U order\n20s end", "whole"),
        ("voting mode=byzantine", "1s request G1 attack\n3s request G2 retreat\n20s end", "decide-again"),
        ("self-healing mode=probes", "30s crash D\n40s restart D\n90s end", "all-ready"),
    ] {
        assert_eq!(verdict(lesson, script, property).0, "witnessed", "{lesson}: {property}");
    }
}

#[test]
fn a_saga_that_its_coordinator_forgot_has_not_ended() {
    let script = include_str!("saga-forgotten.txt");
    assert_eq!(verdict_with_status("transactions mode=saga", script, "ended", 1).0, "pending");
}

#[test]
fn a_replica_is_honest_until_it_has_lied() {
    let script = include_str!("no-lie-sent.txt");
    for script in [script.to_owned(), script.replace("0s lie R3 honest\n", "")] {
        let (verdict, why) = verdict_with_status("pbft variant=no-commit liars=any", &script, "agreement", 1);
        assert!(verdict == "violated" && why.contains("neither has lied"), "{verdict}: {why}");
    }
    let (verdict, why) = verdict("pbft liars=both", include_str!("liars-without-a-lie.txt"), "agreement");
    assert!(verdict == "unclaimed" && why.starts_with("2 of 4 replicas were set to lie"), "{verdict}: {why}");
}

#[test]
fn a_violation_after_a_lost_disk_is_one_and_names_the_assumption() {
    let (verdict, why) = verdict_with_status("clock-sync mode=commit", include_str!("client-wiped.txt"), "order", 1);
    assert!(verdict == "violated" && why.contains("broke an assumption"), "{verdict}: {why}");
}

/// (lesson, script, property, part of the explanation) of runs in which lost data breaks the property.
#[rustfmt::skip]
const BROKEN: [(&str, &str, &str, &str); 4] = [
    ("raft nodes=3", include_str!("committed-write-lost.txt"), "leader-completeness", "No server has the entry"),
    ("primary-backup", include_str!("answered-write-lost.txt"), "nothing-lost", "is on no disk"),
    ("logs-and-clocks", include_str!("lamport-time-falls.txt"), "causes-first", "The next one came later, but has 1"),
    ("broadcast order=total", include_str!("sequencer-wiped.txt"), "total", "different posts at place 1"),
];

#[test]
fn a_promise_that_lost_data_has_broken_is_not_claimed_and_says_how() {
    for (lesson, script, property, how) in BROKEN {
        let (verdict, why) = verdict(lesson, script, property);
        assert_eq!(verdict, "unclaimed", "{lesson}");
        assert!(why.contains("disk") && why.contains("in fact broken") && why.contains(how), "{why}");
    }
}

#[test]
fn one_wiped_disk_ends_rafts_claim_though_nothing_is_lost_and_not_that_of_primary_backup() {
    let script = "1s request C1 put x 1\n3s crash S1\n3.1s wipe S1\n9s end";
    let (raft_verdict, why) = verdict("raft", script, "leader-completeness");
    assert_eq!(raft_verdict, "unclaimed");
    assert!(
        why.starts_with("the disk of S1 lost data.") && why.ends_with("No violation has been found so far."),
        "{why}"
    );
    assert_eq!(verdict("primary-backup", script, "nothing-lost").0, "holding");
}

#[test]
fn a_disk_that_could_lose_data_and_does_not_ends_no_claim() {
    for faults in ["1ms crash S1\n2ms wipe S1", "1ms disk S1 lies", "1ms disk S1 tears"] {
        let script = format!("{faults}\n1s request C1 put x 1\n3s end");
        assert_eq!(verdict("raft", &script, "leader-completeness").0, "holding", "{faults}");
    }
}

#[test]
fn generals_who_do_not_lie_are_judged_although_they_count_as_faulty() {
    let unheard = "0s cut G1-G2\n0s cut G1-G3\n10ms request G1 attack\n2s end";
    for (script, property, expected, phrases) in [
        (
            include_str!("generals-cut.txt"),
            "ic1",
            "unclaimed",
            ["in fact broken", "G4 decides to retreat", "G4 (not heard"],
        ),
        (include_str!("traitor-and-cut.txt"), "ic2", "unclaimed", ["in fact broken", "G1 (not heard", "G4 (lying)"]),
        (unheard, "ic2", "holding", ["does not cover", "decides to retreat", "faulty: G1 (not heard"]),
    ] {
        let (found, why) = verdict("voting mode=byzantine", script, property);
        assert!(found == expected && phrases.iter().all(|it| why.contains(it)), "{found}: {why}");
    }
    assert_eq!(verdict("voting mode=byzantine", unheard, "ic1"), ("holding".to_owned(), String::new()));
}

#[test]
fn a_wiped_leader_loses_an_order_only_if_the_next_leader_or_every_copy_lacks_it() {
    let shop = "design standby=raft key=on";
    let (found, why) = verdict(shop, include_str!("leader-wiped.txt"), "kept");
    assert!(found == "unclaimed" && why.contains("No violation"), "{found}: {why}");
    let two_wiped = "2s crash D1\n2s crash D2\n2s crash D3\n2s wipe D1\n2s wipe D2\n";
    assert_eq!(verdict(shop, &format!("{two_wiped}2s end"), "kept").0, "unclaimed");
    for ending in ["6s end", "2s wipe D3\n2s end"] {
        assert_eq!(verdict_with_status(shop, &format!("{two_wiped}{ending}"), "kept", 1).0, "violated");
    }
}

/// A row has a lesson with its settings, a script, a property, words of its explanation, and the exit status.
#[test]
fn a_promise_that_is_not_claimed_says_what_became_of_it_and_who_is_faulty() {
    for row in include_str!("unclaimed.txt").lines() {
        let [lesson, script, property, words, status] = row.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("{row}")
        };
        let (found, why) = verdict_with_status(lesson, &script.replace("; ", "\n"), property, status.parse().unwrap());
        assert!(found == "unclaimed" && why.contains(words), "{row}\n{found}: {why}");
    }
}
