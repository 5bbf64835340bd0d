//! After disks have been wiped, the verdicts are held against what clients are told, in both directions.

use engine::checks::Verdict;
use engine::checks::linearizable;
use engine::sim::{Random, What};
use kit::session::Claims;
use lesson_shards::ShardsLesson as This;
use lesson_shards::protocol::{Account, Action, Group, Reply, Status};
use testkit::seeds::seeds;
use testkit::{Played, played};

const NODES: [&str; 8] = ["A1", "A2", "A3", "B1", "B2", "B3", "C1", "Admin"];
const ACCOUNTS: [&str; 3] = ["Ann", "Max", "Zoe"];

fn violated(run: &Played<This>) -> Vec<&'static str> {
    let views = run.run.properties().into_iter();
    views.filter(|it| matches!(it.verdict, Verdict::Violated(..))).map(|it| it.id).collect()
}

/// Requests, each followed by wipes at about the time of its commit. At the end, C1 reads every account.
/// Once a group has lost two disks, no move or wipe follows: it could undo real harm before the audit sees it.
fn script(seed: u64) -> String {
    let mut random = Random::stream(seed, 0);
    let mut below = |count: usize| random.below(count as u64) as usize;
    let (mut lines, mut has_lost_majority) = (Vec::new(), false);
    for second in 1..=4 {
        let (account, at_ms) = (below(3), 3_000 * second);
        let request = match below(4) {
            0 => format!("C1 transfer {} {} 30", ACCOUNTS[account], ACCOUNTS[(account + 1 + below(2)) % 3]),
            1 if !has_lost_majority => format!("Admin move {} {}", ACCOUNTS[account], ["A", "B"][below(2)]),
            _ => format!("C1 deposit {} {}", ACCOUNTS[account], 1 << second),
        };
        lines.push(format!("{at_ms}ms request {request}"));
        let (first, wiped_ms) = (3 * below(2), at_ms + 100 + below(400));
        let wiped = match below(8) {
            _ if has_lost_majority => &[],
            0 | 1 => &NODES[first..=first],
            2 => &NODES[below(8)..][..1],
            3 => &NODES[6..],
            4 => &NODES[first..first + 2 + below(2)],
            _ => &[],
        };
        has_lost_majority |= wiped.len() > 1 && wiped[0] != "C1";
        lines.extend(wiped.iter().map(|node| format!("{wiped_ms}ms crash {node}; {wiped_ms}ms wipe {node}")));
    }
    // A client that has lost its counter must first get past the numbers that the shards remember.
    lines.extend(
        ACCOUNTS.iter().cycle().take(9).zip(0..).map(|(it, nth)| format!("{}s request C1 balance {it}", 16 + nth)),
    );
    lines.join("; ") + "; 28s end"
}

/// Whether the sum of the last three reads lies between the deposits that were confirmed and those that were sent.
/// `None` unless each account was read.
fn is_total_right(run: &Played<This>) -> Option<bool> {
    let (mut balances, mut open, mut confirmed, mut sent) = ([None; 3], None, 0, 0);
    for record in &run.records {
        match record.what {
            What::Invoked { request, .. } if !matches!(request.action, Action::Move(_)) => {
                open = Some(request);
                if let Action::Deposit(amount) = request.action {
                    sent += u32::from(amount);
                }
            }
            What::Replied { reply: Some(reply), .. } => match (open.map(|it| (it.account, it.action)), reply) {
                (Some((account, Action::Read)), Reply::Balance(balance)) => balances[account as usize] = Some(balance),
                (Some((_, Action::Deposit(amount))), Reply::Deposited) => confirmed += u32::from(amount),
                _ => {}
            },
            _ => {}
        }
    }
    let total: u32 = balances.into_iter().sum::<Option<u32>>()?;
    Some((300 + confirmed..=300 + sent).contains(&total))
}

/// Whether the replies could have come from one bank, and in the end one group serves each account.
fn passes_audit(run: &Played<This>) -> bool {
    let judged = This::linearizable(&mut run.records.iter(), 100_000).unwrap();
    let has_one_owner = |account: Account| {
        let serves = |group: &Group| {
            run.world.slots()[group.first().index()].disk.shard(*group, account).status == Status::Serving
        };
        Group::ALL.into_iter().filter(serves).count() == 1
    };
    matches!(judged.report.verdict, linearizable::Verdict::Linearizable(_))
        && is_total_right(run) == Some(true)
        && Account::ALL.into_iter().all(has_one_owner)
}

#[test]
fn a_property_is_violated_if_and_only_if_the_audit_finds_harm() {
    let (mut harmless, mut harmful, mut untrue) = (0, 0, Vec::new());
    for seed in 0..seeds(600).max(60) {
        let script = script(seed);
        let run = played::<This>(&[], seed, &script);
        let judged = This::linearizable(&mut run.records.iter(), 100_000).unwrap();
        if matches!(judged.report.verdict, linearizable::Verdict::Not(_)) {
            harmful += 1;
            untrue.extend(violated(&run).is_empty().then(|| format!("seed {seed} has no violation: {script}")));
        } else if passes_audit(&run) {
            harmless += u32::from(run.world.last_data_loss().is_some());
            untrue.extend(violated(&run).first().map(|id| format!("seed {seed} violates {id}: {script}")));
        }
    }
    assert!(untrue.is_empty(), "{}", untrue.join("\n"));
    assert!(harmless >= 10 && harmful >= 10, "{harmless} runs with a wipe were harmless, and {harmful} harmful");
}

#[test]
fn a_lost_disk_violates_only_what_it_has_harmed() {
    let check =
        |script: &str, expected: &[&str]| assert_eq!(violated(&played::<This>(&[], 1, script)), expected, "{script}");
    check(
        "900ms cut A1-A3; 1s request C1 transfer Ann Max 30; 2s crash A1; 2s crash A2; 2s wipe A2; 4s request C1 balance Max; 7s end",
        &["kept"],
    );
    check("1s request C1 deposit Max 5; 1190ms crash A1; 1190ms wipe A1; 3s request C1 balance Max; 5s end", &[]);
    let wiped_client = "1s request C1 deposit Max 5; 2s crash C1; 2s wipe C1";
    check(&format!("{wiped_client}; 3s request C1 deposit Zoe 7; 4s request C1 balance Zoe; 5s end"), &[]);
    check(
        &format!("{wiped_client}; 3s request C1 deposit Max 7; 4s request C1 balance Max; 5s end"),
        &["total", "kept"],
    );
}
