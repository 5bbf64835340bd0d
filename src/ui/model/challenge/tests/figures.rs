//! Lines of promise and fact whose figures were worked out from the presses alone.

use super::{harm_line, named, played, replay};

fn line(round: &str, presses: &str) -> String {
    let attempt = played(named(round), presses);
    harm_line(attempt.system, attempt.run())
}

#[test]
fn a_value_is_chosen_by_its_votes_before_any_proposer_hears_of_them() {
    let attempt = played(named("break-quorums"), "request P1 propose 1, go, step");
    assert!(attempt.run().history(1, crate::i18n::Lang::En)[0].ended.is_none(), "P1 has not heard yet");
    assert_eq!(harm_line(attempt.system, attempt.run()), "[values allowed one | chosen 1]");
}

#[test]
fn a_write_that_is_answered_again_counts_once() {
    let line = line("lose-one", "request C1 put x 1, go, crash S1, restart S1, go");
    assert!(line.starts_with("[writes answered 1 "), "{line}");
}

#[test]
fn an_addition_on_a_crashed_replica_is_lost_only_without_the_fix() {
    let attempt = played(named("lww"), "request C2 add 3, step, crash R2, request C1 add 1, go");
    assert_eq!(harm_line(attempt.system, attempt.run()), "[added in all 9 !R1,R2! both disks, if merged 6]");
    let fixed = replay(&attempt, attempt.system.challenge.fix().unwrap());
    assert_eq!(harm_line(fixed.system, &fixed.run), "[added in all 9 | both disks, if merged 9]");
}

#[test]
fn a_fair_share_is_that_of_the_servers_that_the_balancer_trusts() {
    let line = line("captured", "crash S1, go");
    assert!(line.starts_with("[5 trusted, fair share 20 % | "), "{line}");
}

#[test]
fn every_further_payment_is_told_apart_from_a_second_charge() {
    let pay = "request C1 pay 5, go 3";
    for count in 1..=3 {
        let attempt = played(named("charged-twice"), &vec![pay; count].join(", "));
        assert_eq!(
            harm_line(attempt.system, attempt.run()),
            format!("[payments taken {count} | times charged {count}]")
        );
        assert_eq!(attempt.near_miss().is_some(), count > 1, "{count} payments");
    }
}
