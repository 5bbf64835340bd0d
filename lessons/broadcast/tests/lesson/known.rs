//! Answers that are known from the literature, or from working the cases out by hand.

use engine::sim::{Micros, NodeId, What};
use kit::session::Teaching;
use kit::{Setting, given};
use lesson_broadcast::BroadcastLesson as This;
use lesson_broadcast::protocol::{Kind, Message, Note};
use std::collections::BTreeSet;
use testkit::{Played, played};

/// A member's chat, as the author and the number of each post. Members count from 1 here.
fn chat(played: &Played<This>, member: usize) -> Vec<(u16, u32)> {
    let chat = played.world.slots()[member - 1].disk.chat.iter();
    chat.map(|entry| (entry.author.0 + 1, entry.nth)).collect()
}

#[test]
fn one_post_takes_n_minus_one_messages_or_n_times_as_many_with_relay() {
    let posts_and_all_messages = |settings: &[Setting]| {
        let played = played::<This>(settings, 1, "0s request P1 post; 5s end");
        let posts = played.sent().filter(|it| matches!(it, Message::Post(_)));
        (posts.count(), played.sent().count())
    };
    assert_eq!(posts_and_all_messages(given!["spread" = "once"]), (2, 2));
    assert_eq!(posts_and_all_messages(given!["spread" = "retry", "nodes" = 4]), (3, 6));
    assert_eq!(posts_and_all_messages(given!["spread" = "relay"]), (6, 12));
    assert_eq!(posts_and_all_messages(given!["spread" = "relay", "nodes" = 4]), (12, 24));
}

/// P1 posts m1 and m3. P2 posts m2 after showing m1. Their copies for P3 have the message ids 1 (m1), 3 (m2) and 5
/// (m3). The script holds these three, and releases them in every order.
#[test]
fn three_posts_have_six_orders_three_in_fifo_order_and_two_in_causal_order() {
    let orders = |order: &[Setting]| -> Vec<String> {
        let settings = [order, given!["spread" = "once"]].concat();
        let shown = |[first, second, third]: [u32; 3]| {
            let script = format!(
                "0s latency all fixed 50ms; 0s request P1 post; 0s hold 1; 60ms request P2 post; 60ms hold 3; \
                 70ms request P1 post; 70ms hold 5; 1s release {first}; 2s release {second}; 3s release {third}; 4s end"
            );
            let name = |author_and_number: (u16, u32)| match author_and_number {
                (1, 1) => "1",
                (2, 1) => "2",
                (1, 2) => "3",
                other => panic!("nobody posted {other:?}"),
            };
            chat(&played::<This>(&settings, 1, &script), 3).into_iter().map(name).collect()
        };
        let arrivals = [[1, 3, 5], [1, 5, 3], [3, 1, 5], [3, 5, 1], [5, 1, 3], [5, 3, 1]];
        BTreeSet::from(arrivals.map(shown)).into_iter().collect()
    };
    assert_eq!(orders(given!["order" = "none"]).len(), 6);
    assert_eq!(orders(given!["order" = "fifo"]), ["123", "132", "213"]);
    assert_eq!(orders(given!["order" = "causal"]), ["123", "132"]);
}

#[test]
fn in_total_order_an_author_waits_two_delays_and_for_ever_without_the_sequencer() {
    // Returns the number of messages, and the time at which P2's request is answered.
    let post = |order: &[Setting], fault: &str| {
        let script = format!("0s latency all fixed 50ms; {fault}0s request P2 post; 9s end");
        let played = played::<This>(&[order, given!["spread" = "once", "nodes" = 4]].concat(), 1, &script);
        let reply = played.records.iter().find(|it| matches!(it.what, What::Replied { .. }));
        (played.sent().count(), reply.map(|it| it.at))
    };
    let total = given!["order" = "total"];
    assert_eq!(post(total, ""), (4, Some(Micros::from_ms(100))));
    assert_eq!(post(given!["order" = "causal"], ""), (3, Some(Micros::ZERO)));
    assert_eq!(post(total, "0s crash P1; "), (1, None));
}

#[test]
fn relay_on_ordered_links_keeps_an_answer_behind_its_question() {
    let overtakes = |spread: &[Setting], fault: &str| {
        let settings = [spread, given!["order" = "none"]].concat();
        let script = format!("0s latency all exponential 0ms 50ms; {fault}0s request P1 ask; 2s end");
        (0..100).any(|seed| {
            let played = played::<This>(&settings, seed, &script);
            let first = played.notes().find_map(|(id, note)| match note {
                Note::Shown(entry) if id == NodeId(2) => Some(entry.kind),
                _ => None,
            });
            first.expect("P3 shows something") != Kind::Question
        })
    };
    assert!(!overtakes(given!["spread" = "relay"], ""));
    assert!(overtakes(given!["spread" = "relay"], "0s reordering all 100%; "));
    assert!(overtakes(given!["spread" = "retry"], ""));
}

#[test]
fn the_answer_overtakes_as_often_as_the_formula_says() {
    let (fifo_order, causal_order) = (0, 1);
    // Pairs of the time to answer in ms, and the share of answers that are shown first.
    let known = [(0.0, 0.2047), (50.0, 0.0753)];
    testkit::measures(&This::EXPERIMENTS[0], &[], fifo_order, &known);
    testkit::measures(&This::EXPERIMENTS[0], &[], causal_order, &[(0.0, 0.0)]);
}

#[test]
fn a_sequencer_that_loses_its_disk_breaks_total_order() {
    let script = "0s request P2 post; 1s crash P1; 1s wipe P1; 1.1s request P1 post; 1.2s request P1 post; 2s end";
    let failed = played::<This>(given!["order" = "total"], 1, script).failed();
    assert!(failed.contains(&"total"), "{failed:?}");
}

#[test]
fn a_member_that_crashes_before_its_answer_never_gives_it() {
    let chat_after = |fault: &str| {
        let script = format!("0s request P1 ask; {fault}20s end");
        chat(&played::<This>(given!["spread" = "relay", "answer_ms" = 1_000], 1, &script), 2)
    };
    assert_eq!(chat_after(""), [(1, 1), (2, 1)]);
    assert_eq!(chat_after("500ms crash P2; 600ms restart P2; "), [(1, 1)]);
}

#[test]
fn requests_are_read_as_they_are_written() {
    testkit::requests_read_back::<This>(&["ask", "post"], &["", "answer", "post 1"]);
}
