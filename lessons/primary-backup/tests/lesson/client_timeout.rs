//! The setting `client_timeout_ms`.

use engine::protocols::served::Note;
use engine::sim::What;
use kit::session::Params;
use kit::session::Search;
use kit::{Setting, given};
use lesson_primary_backup::{ENTRY, PrimaryBackupLesson as This};
use testkit::played;
use testkit::suites::correct::holds_in;

/// How long the client waits for the crashed S1 before it asks the next server, in milliseconds.
fn wait_ms(settings: &[Setting]) -> Option<u64> {
    let records = played::<This>(settings, 1, "1s crash S1; 2s request C1 put x 1; 6s end").records;
    let retried = records.iter().find(|it| matches!(it.what, What::Noted { note: Note::Retried(..), .. }))?;
    Some(retried.at.as_ms() - 2_000)
}

#[test]
fn a_client_waits_as_long_as_it_is_told() {
    assert_eq!(wait_ms(&[]), Some(500));
    assert_eq!(wait_ms(given!["client_timeout_ms" = 120]), Some(120));
    assert_eq!(wait_ms(given!["client_timeout_ms" = 3_000]), Some(3_000));
}

#[test]
fn the_properties_hold_for_hasty_and_for_patient_clients() {
    holds_in(&ENTRY, given!["client_timeout_ms" = 20], 10);
    holds_in(&ENTRY, given!["client_timeout_ms" = 2_000], 10);
}

/// Such a client gives up after 300 ms, which is less than the usual lasting delays.
#[test]
fn a_hasty_client_is_promised_service_only_under_short_delays() {
    let params = Params::defaults(ENTRY.params).with_each(ENTRY.params, given!["client_timeout_ms" = 10]).unwrap();
    for seed in 0..60 {
        assert_eq!(ENTRY.searches.run(&Search::Lasting, &params, seed).unwrap().violation, None, "seed {seed}");
    }
}
