//! A bank that stays down holds up only the transactions that need it, and one that comes back leaves no false verdict.

use kit::session::EACH_REQUEST;
use kit::session::Search;
use kit::{Setting, given};
use lesson_transactions::protocol::{Reason, Reply};
use lesson_transactions::{ENTRY, TransactionsLesson as This};
use testkit::suites::searches::assert_finds;

/// The replies to a transfer between two healthy banks and to one that needs B3, after four transfers to the dead B3.
fn replies_after_backlog(settings: &[Setting], edition: i64) -> Vec<Reply> {
    let backlog = String::from_iter((0..4).map(|nth| format!("{}s request C1 move 10 1>3; ", 5 * nth)));
    let script = format!("0s crash B3; {backlog}20s request C2 move 10 1>2; 25s request C2 move 10 2>3; 30s end");
    let played = testkit::played::<This>(&[settings, &[("edition", edition)]].concat(), 1, &script);
    let second_client = played.world.protocol().client(1);
    played.replies().filter(|(id, _)| *id == second_client).map(|(_, reply)| *reply).collect()
}

#[test]
fn a_dead_bank_does_not_stop_transfers_between_other_banks() {
    let repeating: [&[Setting]; 3] =
        [given!["mode" = "saga"], given!["presume" = "off"], given!["mode" = "3pc", "presume" = "off"]];
    for settings in repeating {
        assert_eq!(replies_after_backlog(settings, 1), [Reply::Aborted(Reason::Busy); 2], "{settings:?}");
        let expected = [Reply::Committed, Reply::Aborted(Reason::Backlog)];
        assert_eq!(replies_after_backlog(settings, 2), expected, "{settings:?}");
    }
}

#[test]
fn the_search_with_lasting_faults_finds_that_it_did_in_the_first_edition() {
    let settings = given!["mode" = "3pc", "presume" = "off", "nodes" = 5, "edition" = 1];
    assert_finds(&ENTRY, &Search::Lasting, settings, EACH_REQUEST);
}

#[test]
fn nothing_is_pending_after_an_idle_bank_has_restarted() {
    let script = "100ms request C1 move 10 1>2; 1s crash B1; 2s restart B1; 60s end";
    for settings in [given!["mode" = "2pc"], given!["mode" = "saga"]] {
        assert_eq!(testkit::played::<This>(settings, 1, script).failed(), [""; 0]);
    }
}
