//! The shop under one crash at every moment of an order's way, and with wiped disks.

use engine::sim::{Random, What};
use kit::{Setting, given};
use lesson_message_log::MessageLogLesson as This;
use lesson_message_log::protocol::{Message, Note};
use std::collections::BTreeSet;

/// The numbers of e-mails that the first order gets, over all moments at which this node can crash. A second order follows.
fn mails_after_crash(settings: &[Setting], node: &str) -> Vec<usize> {
    let mut counts = BTreeSet::new();
    for at_ms in (500..1_500).step_by(10) {
        let script =
            format!("500ms request P send; {at_ms}ms crash {node}; 2s restart {node}; 2100ms request P send; 8s end");
        let run = testkit::played::<This>(settings, at_ms, &script);
        let count = |wanted: Note| run.notes().filter(|(_, note)| **note == wanted).count();
        assert_eq!([Note::OrderSaved { number: 1 }, Note::Mailed { number: 2 }].map(count), [1, 1], "{script}");
        let mails = count(Note::Mailed { number: 1 });
        let broken = match mails {
            0 => &["mailed"][..],
            1 => &[],
            _ => &["mailed-once"],
        };
        assert_eq!(run.failed(), broken, "{script}");
        counts.insert(mails);
    }
    Vec::from_iter(counts)
}

#[test]
fn with_outbox_and_key_no_crash_changes_the_number_of_e_mails() {
    for node in ["P", "DB", "B1", "K", "C1", "M"] {
        assert_eq!(mails_after_crash(given!["story" = "outbox"], node), [1], "{node}");
    }
}

#[test]
fn the_outbox_prevents_only_the_loss_and_the_key_only_the_repeat() {
    let of_app_and_consumer = |settings| ["P", "C1"].map(|node| mails_after_crash(settings, node));
    assert_eq!(of_app_and_consumer(given!["story" = "outbox", "variant" = "no-outbox"]), [vec![0, 1], vec![1]]);
    assert_eq!(of_app_and_consumer(given!["story" = "outbox", "variant" = "no-mail-key"]), [vec![1], vec![1, 2]]);
    assert_eq!(
        of_app_and_consumer(given!["story" = "outbox", "variant" = "no-outbox-no-key"]),
        [vec![0, 1], vec![1, 2]]
    );
}

#[test]
fn an_event_stays_in_the_outbox_until_the_broker_has_it() {
    let script = "400ms crash B1; 500ms request P send; 2s crash P; 3s restart P; 3s restart B1; 8s end";
    let run = testkit::played::<This>(given!["story" = "outbox"], 1, script);
    let place = |wanted: Note| run.notes().position(|(_, note)| *note == wanted).unwrap();
    assert!(place(Note::Appended { offset: 1, number: 1 }) < place(Note::LeftOutbox { number: 1 }));
    assert_eq!(run.failed(), [""; 0]);
}

#[test]
fn a_restarted_app_gives_up_an_event_that_a_late_answer_names() {
    let play = |script: &str| testkit::played::<This>(given!["story" = "outbox"], 1, script);
    let first = play("500ms request P send; 2s end");
    let sent = first.records.iter().find_map(|record| match &record.what {
        What::Sent { message, payload, .. } if **payload == Message::Unpublished { number: 1 } => {
            Some((record.at, *message))
        }
        _ => None,
    });
    let (at_ms, late) = sent.map(|(at, message)| (at.0 / 1_000 + 1, message.0)).unwrap();
    let run = play(&format!(
        "500ms request P send; {at_ms}ms hold {late}; 2s request P send; 4s crash P; 4s restart P; 5s deliver {late}; 9s end"
    ));
    assert_eq!(
        run.sent().filter(|it| matches!(it, Message::Produce { .. })).last(),
        Some(&Message::Produce { number: 1 })
    );
    assert_eq!(run.failed(), [""; 0]);
}

/// Three orders, each perhaps followed by a wipe.
fn script_with_wipes(seed: u64) -> String {
    let (mut random, mut lines) = (Random::stream(seed, 0), Vec::new());
    for at_ms in [500, 3_500, 6_500] {
        lines.push(format!("{at_ms}ms request P send"));
        let wiped_ms = at_ms + random.below(1_000);
        let nodes = ["P", "P", "DB", "M", "C1", "K", "B1", "M C1", "M C1"].get(random.below(16) as usize);
        for node in nodes.iter().flat_map(|it| it.split(' ')) {
            lines.push(format!("{wiped_ms}ms crash {node}; {wiped_ms}ms wipe {node}"));
        }
    }
    lines.join("; ") + "; 20s end"
}

/// The audit counts, for each number, the orders that customers made, those that were confirmed, and the e-mails.
#[test]
fn after_wipes_the_verdicts_agree_with_what_customers_were_told_and_sent() {
    let (mut missed, mut repeated, mut harmless) = (0, 0, 0);
    for seed in 0..testkit::seeds::seeds(1_000).max(150) {
        let script = script_with_wipes(seed);
        let run = testkit::played::<This>(given!["story" = "outbox"], seed, &script);
        let count = |number: u32| {
            let is_made = |what: &What<_>| matches!(*what, What::Invoked { op, .. } if op == u64::from(number));
            let made = run.records.iter().filter(|it| is_made(&it.what)).count();
            let confirmed = run.replies().filter(|(_, reply)| **reply == number).count();
            (made, confirmed, run.notes().filter(|(_, note)| **note == Note::Mailed { number }).count())
        };
        let (counts, failed) = ([1, 2, 3].map(count), run.failed());
        let is_missed = counts.iter().any(|(_, confirmed, mails)| mails < confirmed);
        let is_repeated = counts.iter().any(|(made, _, mails)| mails > made);
        let is_harmless =
            counts.iter().all(|(made, confirmed, mails)| made == confirmed && made == mails && *made <= 1);
        assert!(!is_missed || failed.contains(&"mailed"), "seed {seed}: {script}");
        assert!(!is_repeated || failed.contains(&"mailed-once"), "seed {seed}: {script}");
        assert!(!is_harmless || failed.iter().all(|id| !id.starts_with("mailed")), "seed {seed}: {script}");
        missed += u32::from(is_missed);
        repeated += u32::from(is_repeated);
        harmless += u32::from(is_harmless && run.world.last_data_loss().is_some());
    }
    assert!(missed > 0 && repeated > 0 && harmless > 0, "{missed} missed, {repeated} repeated, {harmless} harmless");
}

#[test]
fn a_confirmation_that_comes_after_the_timeout_empties_the_outbox() {
    let script = "0s slow P 400ms; 0s latency B1>P fixed 1160ms; 500ms request P send; 3s request P send; 30s end";
    let editions = [given!["story" = "outbox", "edition" = 2], given!["story" = "outbox", "edition" = 3]];
    assert_eq!(editions.map(|it| testkit::played::<This>(it, 1, script).failed()), [vec!["mailed"], vec![]]);
    testkit::suites::searches::assert_finds(
        &lesson_message_log::ENTRY,
        &kit::session::Search::Lasting,
        editions[0],
        "mailed",
    );
}
