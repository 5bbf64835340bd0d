//! Answers that follow from the protocol by hand.

use engine::sim::{Micros, What};
use kit::given;
use kit::session::playground::{PLAYGROUND_SEED, Player};
use lesson_shards::protocol::{Account, Group, Message, Note, Op, Reply};
use lesson_shards::{ENTRY, ShardsLesson as This};
use testkit::{Played, played};

fn play(script: &str) -> Played<This> {
    played::<This>(&[], 1, &format!("0s latency all fixed 20ms; {script}"))
}

fn replies(run: &Played<This>) -> Vec<Reply> {
    run.replies().map(|(_, reply)| *reply).collect()
}

/// The messages that one group sent to the other.
fn between_groups(run: &Played<This>) -> Vec<Op> {
    let of_group = |message: &Message| match message {
        Message::Entry(entry) if !matches!(entry.op, Op::Request { .. }) => Some(entry.op),
        _ => None,
    };
    run.sent().filter_map(of_group).collect()
}

#[test]
fn a_transfer_takes_four_messages_and_five_entries_and_is_paid_after_ten_delays() {
    let run = play("1s request C1 transfer Ann Zoe 30; 3s end");
    assert!(matches!(
        between_groups(&run)[..],
        [Op::Prepare { .. }, Op::Vote { is_yes: true, .. }, Op::Outcome { commits: true, .. }, Op::Done { .. }]
    ));
    assert_eq!(run.notes().filter(|(_, note)| matches!(note, Note::Applies { .. })).count(), 5);
    let reply = run.records.iter().find(|it| matches!(it.what, What::Replied { .. })).unwrap();
    assert_eq!(reply.at, Micros::from_ms(1_000 + 10 * 20));
}

#[test]
fn a_transfer_within_a_group_sends_the_other_nothing() {
    let run = play("1s request C1 transfer Ann Max 30; 2s request C1 balance Max; 3s end");
    assert_eq!((between_groups(&run), replies(&run)), (vec![], vec![Reply::Paid, Reply::Balance(130)]));
}

#[test]
fn opposite_transfers_abort_and_do_not_wait_for_each_other() {
    let run = play("1s request C1 transfer Ann Zoe 30; 1s request Admin transfer Zoe Ann 10; 3s end");
    assert_eq!((replies(&run), run.failed()), (vec![Reply::Conflict; 2], vec![]));
}

#[test]
fn a_transfer_finishes_although_its_locked_payee_moves() {
    let script = include_str!("../../scripts/variant.lock-stays.txt").replace("3s end", "3s request C1 balance Zoe");
    let run = played::<This>(&[], 1, &format!("{script}4s end"));
    assert_eq!(replies(&run).last(), Some(&Reply::Balance(130)));
    let zoe = run.world.slots()[0].disk.shard(Group::A, Account::Zoe);
    assert_eq!((zoe.balance, zoe.lock, run.failed()), (130, None, vec![]));
}

#[test]
fn a_client_finds_a_shard_whose_old_group_is_dead() {
    let run =
        play("1s request Admin move Max B; 2s crash A1; 2s crash A2; 2s crash A3; 2s request C1 balance Max; 5s end");
    assert_eq!(replies(&run), [Reply::Accepted, Reply::Balance(100)]);
}

#[test]
fn a_deposed_leader_answers_no_read() {
    let cut_off = "1s partition A1,C1 | A2,A3,B1,B2,B3,Admin";
    let run = play(&format!("{cut_off}; 1s request C1 balance Max; 2s request Admin deposit Max 5; 6s end"));
    assert_eq!(replies(&run), [Reply::Deposited]);
}

#[test]
fn a_blocked_transfer_finishes_once_the_majority_is_back() {
    let script =
        include_str!("../../scripts/block.txt").replace("11s end", "11s restart A2; 14s request C1 balance Zoe");
    let run = played::<This>(&[], 1, &format!("{script}15s end"));
    assert_eq!(replies(&run), [Reply::Paid, Reply::Balance(130)]);
}

#[test]
fn the_variants_that_use_a_leaders_memory_are_right_while_no_leader_fails() {
    let script = "1s request C1 transfer Ann Zoe 30; 1100ms request Admin move Zoe A; 1100ms request Admin move Zoe B; \
                  5s request C1 balance Zoe; 7s end";
    for settings in [given!["variant" = "freeze-in-memory"], given!["variant" = "prepare-in-memory"]] {
        let run = played::<This>(settings, 1, script);
        assert_eq!((replies(&run).last(), run.failed()), (Some(&Reply::Balance(130)), vec![]));
    }
}

/// The playgrounds' descriptions say so, and fixed waits lead there.
#[test]
fn each_playground_starts_as_described_on_both_sides() {
    let starts =
        [(given!["story" = "move"], "Max 100, frozen", "I"), (given!["story" = "transfer"], "Zoe 100, locked", "V")];
    for (story, copy, letters) in starts {
        let params = ENTRY.first_params().with_each(ENTRY.params, story).unwrap();
        let (mut player, mut run) = Player::start(&(ENTRY.open)(params, 1).unwrap(), ENTRY.open).unwrap();
        for side in ["with", "without"] {
            assert_eq!(run.seed(), PLAYGROUND_SEED);
            let views = run.views(engine::i18n::Lang::En);
            assert!(views.iter().flat_map(|view| &view.rows).any(|row| row.value == copy), "{side}: {views:?}");
            let arrows = run.space_time(Micros::ZERO, run.status().now, usize::MAX).arrows;
            let sent = arrows.iter().find(|arrow| arrow.letters == letters).expect("it was sent");
            assert!(letters == "I" || sent.ended.is_none(), "{side}: the vote is on its way");
            assert!(arrows.iter().all(|arrow| arrow.letters != "I!" || arrow.ended.is_none()), "{side}");
            player.switch(&mut run);
        }
    }
}

#[test]
fn why_has_the_step_at_which_each_missing_rule_mattered() {
    let expected: [(&str, &[&str]); 6] = [
        ("freeze-in-memory", &["only in its memory"]),
        ("prepare-in-memory", &["only in its memory"]),
        ("answers-stay", &["books 5 for Max, who has 105", "freezes Max", "has stayed behind", "who has 110"]),
        ("lock-stays", &["locks Zoe", "freezes Zoe", "The lock has stayed behind"]),
        ("old-install", &["deletes its frozen copy", "from an earlier move"]),
        ("late-prepare", &["and has 130", "already had its outcome", "and has 160"]),
    ];
    for (variant, parts) in expected {
        let stored = crate::TESTED.stored_runs().iter().find(|it| it.name == format!("variant.{variant}")).unwrap();
        let run = (ENTRY.open_link)(&stored.link).unwrap();
        let violation = run.properties().into_iter().find_map(|it| match it.verdict {
            engine::checks::Verdict::Violated(mark, _) => Some(mark.record),
            _ => None,
        });
        let rows = Vec::from_iter(run.why(violation.unwrap(), engine::i18n::Lang::En).into_iter().map(|row| row.words));
        let mut rest = rows.iter();
        assert!(parts.iter().all(|part| rest.any(|row| row.contains(part))), "{variant}: {rows:#?}");
    }
}
