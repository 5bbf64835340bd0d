//! Tests that a property is guaranteed only by designs with the mechanism for it; otherwise its verdict is "unclaimed".
//! Also tests the two corrections to the backup in edition 2, and that to the monitor in edition 4.

use engine::checks::Verdict;
use kit::session::Search;
use kit::{Setting, given};
use lesson_design::{DesignLesson as This, ENTRY};
use testkit::suites::searches::assert_finds;

/// The verdict in a word.
fn verdict(settings: &[Setting], script: &str, property: &str) -> &'static str {
    let properties = testkit::played::<This>(settings, 1, script).run.properties();
    match &properties.iter().find(|it| it.id == property).unwrap().verdict {
        Verdict::Holding => "holds",
        Verdict::Violated(..) => "violated",
        Verdict::Unclaimed(_, why) if why.en.contains("in fact broken") => "unclaimed, and broken",
        Verdict::Unclaimed(..) => "unclaimed",
        other => panic!("{other:?}"),
    }
}

#[test]
fn only_a_key_promises_one_charge() {
    let copies = "0s duplication all 100%; 1s end";
    assert_eq!(verdict(given!["key" = "on"], copies, "once"), "holds");
    assert_eq!(verdict(&[], "1s end", "once"), "unclaimed");
    assert_eq!(verdict(&[], copies, "once"), "unclaimed, and broken");
    assert_eq!(verdict(given!["strict" = "on"], copies, "once"), "violated");
}

#[test]
fn only_a_primary_that_always_waits_promises_to_keep_orders_through_a_failover() {
    const FAILOVER: &[Setting] = given!["failover" = "on", "servers" = 2];
    let (crash, alone) = ("1.5s crash D1; 3s end", "0s cut D1-D2; 3s crash D1; 5s end");
    assert_eq!(verdict(given![FAILOVER; "standby" = "sync"], alone, "kept"), "holds");
    assert_eq!(verdict(given![FAILOVER; "standby" = "semi"], crash, "kept"), "holds");
    assert_eq!(verdict(given![FAILOVER; "standby" = "semi"], alone, "kept"), "unclaimed, and broken");
    assert_eq!(verdict(given![FAILOVER; "standby" = "semi", "strict" = "on"], alone, "kept"), "violated");
    assert_eq!(verdict(given![FAILOVER; "standby" = "async"], crash, "kept"), "unclaimed, and broken");
    assert_eq!(verdict(&[], "1s request D1 delete; 2s end", "kept"), "unclaimed, and broken");
}

#[test]
fn fencing_assumes_good_clocks_but_not_a_patient_timer() {
    const FENCED: &[Setting] = given!["standby" = "semi", "failover" = "on", "fencing" = "on", "crowd" = "off"];
    let after = |act: &str| verdict(FENCED, &format!("{act}; 500ms cut D1-M; 3s end"), "one-primary");
    assert_eq!(after("0s drift D1 -5%; 0s drift M +5%"), "holds");
    assert_eq!(after("490ms fire M periodic timer"), "holds");
    assert_eq!(after("0s drift M +90%"), "unclaimed, and broken");
}

#[test]
fn an_order_is_not_paid_by_an_earlier_one_with_its_number() {
    const FALLBACK: &[Setting] = given!["crowd" = "off", "payment" = "timeout", "fallback" = "on"];
    let script = "0s request U order; 1s crash U; 1s wipe U; 1s request U order; 5s end";
    assert_eq!(testkit::played::<This>(given![FALLBACK; "key" = "on"], 1, script).failed(), ["charged"]);
    assert!(testkit::played::<This>(FALLBACK, 1, script).failed().is_empty());
}

/// The notes on restores in a script, in the first edition and in the second.
fn restores(settings: &[Setting], script: &str) -> [Vec<String>; 2] {
    [1, 2].map(|edition| {
        let played = testkit::played::<This>(&[settings, &[("edition", edition)]].concat(), 1, script);
        let notes = played.notes().map(|(_, note)| format!("{note:?}"));
        notes.filter(|note| note.starts_with("Restores")).collect()
    })
}

const BACKED_UP: &[Setting] = given!["failover" = "on", "backup" = "log", "key" = "on"];

#[test]
fn a_late_answer_of_the_old_primary_makes_the_backup_miss_no_order() {
    let script = "0s latency D1>BK fixed 1500ms; 1200ms cut D1>D2; 2100ms crash D1; 6s request U close; \
        14s request D2 delete; 15s request BK restore; 16s end";
    let restored = restores(given![BACKED_UP; "standby" = "semi", "fencing" = "on", "servers" = 2], script);
    assert_eq!(restored, [["Restores { orders: 44 }"], ["Restores { orders: 52 }"]]);
}

#[test]
fn a_standby_takes_no_restore_before_it_knows_of_its_promotion() {
    let script =
        "0s request U order; 1500ms request D1 delete; 3s cut M-D1; 3s cut M>D2; 4500ms request BK restore; 5s end";
    let restored = restores(given![BACKED_UP; "standby" = "sync", "crowd" = "off"], script);
    assert_eq!(restored.map(|notes| notes.len()), [1, 0]);
}

const LEASED: &[Setting] = given!["standby" = "sync", "failover" = "on", "fencing" = "on", "crowd" = "off"];

#[test]
fn a_primary_that_gets_no_lease_in_time_is_replaced() {
    for fault in ["cut M>D1", "latency M>D1 fixed 1s"] {
        let confirmed = [3, 4].map(|edition| {
            let script = format!("1s {fault}; 6s request U order; 8s end");
            let played = testkit::played::<This>(&[LEASED, &[("edition", edition)]].concat(), 1, &script);
            assert!(played.failed().is_empty());
            played.replies().count()
        });
        assert_eq!(confirmed, [0, 1], "{fault}");
    }
}

#[test]
fn a_primary_that_is_briefly_without_a_lease_stays() {
    for acts in ["1s crash D1; 1700ms restart D1", "1s crash M; 5s restart M", "1s cut M>D1; 3s heal all"] {
        let played = testkit::played::<This>(LEASED, 1, &format!("{acts}; 10s end"));
        assert!(played.notes().all(|(_, note)| format!("{note:?}") != "Promotes"), "{acts}");
    }
}

#[test]
fn the_search_with_lasting_faults_finds_the_primary_that_edition_3_never_replaces() {
    let settings = given![LEASED; "queue" = "bounded", "payment" = "timeout", "retries" = "backoff", "edition" = 3];
    assert_finds(&ENTRY, &Search::Lasting, settings, "each-request");
}
