//! The faults of editions 1 and 2, each with its cure in the next edition.

use kit::Setting;
use kit::session::EACH_REQUEST;
use kit::session::Search;
use lesson_raft::RaftLesson as This;
use lesson_raft::protocol::{Note, Reply};
use testkit::suites::searches::assert_finds;
use testkit::{Played, failures, played};

const READ_INDEX: Setting = ("reads", 1);
const LEASE: Setting = ("reads", 2);
const OLD_ROUND_COUNTED: Setting = ("variant", 17);
/// Its election timeouts allow a round trip that is longer than the client's wait.
const PATIENT_READ_INDEX: [Setting; 4] =
    [("nodes", 3), READ_INDEX, ("election_min_ms", 3_000), ("election_spread_ms", 3_000)];

fn in_both_editions<T>(settings: &[Setting], result: impl Fn(&[Setting]) -> T) -> [T; 2] {
    [1, 2].map(|edition| result(&[settings, &[("edition", edition)]].concat()))
}

#[test]
fn the_refusal_of_an_earlier_terms_heartbeat_confirms_no_read() {
    let script = "0s latency all fixed 5ms; 10ms fire S1 election timeout; 50ms request C1 put x 1 at S1; 996ms hold 62; \
        1010ms crash S1; 1011ms restart S1; 1012ms fire S1 election timeout; 1050ms deliver 62; 1051ms hold 74; \
        1060ms cut 1-3; 1060ms cut 1>2; 1060ms latency 2>1 fixed 1s; 1061ms fire S2 election timeout; \
        1100ms request C2 put x 2 at S2; 1150ms request C1 get x at S1; 1170ms deliver 74; 1200ms end";
    let settings = [("nodes", 3), ("clients", 2), READ_INDEX];
    let stale_read = vec!["fresh-reads", "rounds-answered", "history"];
    assert_eq!(in_both_editions(&settings, |it| failures::<This>(it, 1, script)), [stale_read.clone(), vec![]]);
    assert_eq!(failures::<This>(&[&settings[..], &[OLD_ROUND_COUNTED]].concat(), 1, script), stale_read);
}

#[test]
fn the_refusal_of_an_earlier_terms_heartbeat_does_not_count_for_check_quorum() {
    // S1 leads term 2 from 347 ms, and checks its quorum at 497 and 647 ms. Between those, it gets only the refusal.
    let script = "0s latency all fixed 5ms; 10ms fire S1 election timeout; 321ms hold 20; 335ms crash S1; \
        336ms restart S1; 337ms fire S1 election timeout; 490ms crash S3; 490ms latency 1>2 fixed 10s; \
        510ms deliver 20; 650ms end";
    let steps_down = |settings: &[Setting]| {
        played::<This>(settings, 1, script).notes().any(|(_, note)| *note == Note::SteppedDown { term: 2 })
    };
    assert_eq!(
        in_both_editions(&[("nodes", 3), ("check_quorum", 1), ("election_spread_ms", 5_000), READ_INDEX], steps_down),
        [false, true]
    );
}

#[test]
fn a_lease_is_safe_when_a_slow_servers_clock_begins_to_drift() {
    let script = "old timers; 0s latency all fixed 5ms; 400ms request C1 put x 1; 500ms cut 1-3; 645ms cut 2-3; 645ms slow S2 3s; \
        645ms drift S2 +10%; 645ms slow S2 0s; 660ms request C2 put x 2; 700ms request C1 get x; 750ms end";
    let found = in_both_editions(&[("nodes", 3), ("clients", 2), LEASE], |it| failures::<This>(it, 1, script));
    assert_eq!(found, [vec!["fresh-reads", "history"], vec![]]);
}

fn has_spare_joined(played: &Played<This>) -> bool {
    played.world.protocol().members(&played.world.slots()[0].disk.log).len() == 5
}

#[test]
fn a_distant_spare_joins_while_clients_write_and_a_crashed_one_does_not() {
    let settings = [("membership", 1), ("clients", 2), ("write_every_ms", 20)];
    let joins = |script| in_both_editions(&settings, |it| has_spare_joined(&played::<This>(it, 1, script)));
    assert_eq!(joins("0s latency 3-5 fixed 50ms; 2s request C1 join S5; 4s end"), [false, true]);
    assert_eq!(joins("1800ms crash S5; 2s request C1 join S5; 4s end"), [false, false]);
}

#[test]
fn the_only_member_answers_reads_also_after_its_restart() {
    let script = "400ms request C1 leave S2; 1s crash S2; 1s crash S3; 2s request C1 put x 1; 3s request C1 get x; \
        4s crash S1; 4s restart S1; 5s request C1 get x; 7s end";
    let reads = |settings: &[Setting]| {
        played::<This>(settings, 1, script).replies().filter(|(_, reply)| **reply == Reply::Value(Some(1))).count()
    };
    for way in [READ_INDEX, LEASE] {
        assert_eq!(in_both_editions(&[("nodes", 3), ("membership", 1), way], reads), [0, 2]);
    }
}

/// A round of heartbeats takes 600 ms, and the client repeats its request after 500 ms.
#[test]
fn a_read_is_answered_although_its_client_repeats_it_within_each_round() {
    let script = "0s latency S1-S2 fixed 300ms; 0s latency S1-S3 fixed 300ms; 0s latency S2-S3 fixed 300ms; \
        8s request C1 put x 1; 12s request C1 get x; 13s end";
    let is_read = |edition| {
        let settings = [&PATIENT_READ_INDEX[..], &[("edition", edition)]].concat();
        played::<This>(&settings, 1, script).replies().any(|(_, reply)| *reply == Reply::Value(Some(1)))
    };
    assert_eq!([2, 3].map(is_read), [false, true]);
}

#[test]
fn the_search_with_lasting_faults_finds_the_read_that_is_never_answered() {
    let settings = [&PATIENT_READ_INDEX[..], &[("edition", 2)]].concat();
    assert_finds(&lesson_raft::ENTRY, &Search::Lasting, &settings, EACH_REQUEST);
}
