//! What a lost disk or a full node breaks, and that the verdict then names the cause.

use engine::checks::Verdict;
use kit::{Setting, given};
use lesson_hdfs::HdfsLesson as This;

fn verdict(settings: &[Setting], seed: u64, script: &str, id: &str) -> Verdict {
    let views = testkit::played::<This>(settings, seed, script).run.properties();
    views.into_iter().find(|view| view.id == id).unwrap().verdict
}

fn blames_a_disk(verdict: Verdict) -> bool {
    matches!(verdict, Verdict::Violated(_, why) if why.en.contains("broke an assumption"))
}

#[test]
fn an_order_deletes_the_last_replica_if_the_other_is_wiped() {
    let script = "400ms request C1 setrep a 1; 476ms crash D1; 476ms wipe D1; 700ms end";
    assert!(blames_a_disk(verdict(given!["replication" = 2, "files" = 1], 1, script, "never-delete-last")));
}

#[test]
fn a_recovery_loses_the_packets_of_a_wiped_pipeline() {
    let script = "400ms request C1 put; 412ms crash C1; 420ms crash D8; 420ms wipe D8; 1.3s end";
    assert!(blames_a_disk(verdict(given!["replication" = 1], 1, script, "acked-kept")));
}

#[test]
fn a_name_node_without_its_journal_overlooks_replicas() {
    let script = "400ms crash NN; 410ms wipe NN; 800ms request C1 put; 1s request C1 setrep a 4; 1.2s end";
    assert!(blames_a_disk(verdict(&[], 4, script, "no-needless-copy")));
}

#[test]
fn healing_is_not_claimed_while_all_nodes_are_full() {
    let script = "400ms request C1 setrep a 4; 1s end";
    assert!(matches!(verdict(given!["capacity" = 1], 1, script, "healed"), Verdict::Unclaimed(..)));
    assert!(matches!(verdict(&[], 1, script, "healed"), Verdict::Witnessed(..)));
}
