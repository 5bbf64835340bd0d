//! Snapshots, and followers that need one. A log is written as the terms of its entries, as in `append(term,
//! (prev_index, prev_term), entry_terms, leader_commit)`.

use super::*;

/// S1 with three entries of term 1, of which two are applied. It takes a snapshot at its next commit.
fn compacting(variant: Variant) -> TestNode {
    let raft = Raft { snapshot_after: 2, variants: variant.into(), ..Raft::new(3, 1) };
    let mut tested = TestNode::start(raft, S1, Disk::default());
    tested.receives(S2, append(1, (0, 0), &[1, 1, 1], 2));
    tested
}

fn snapshot() -> Message {
    let mut leader = compacting(Variant::None);
    leader.receives(S2, append(1, (3, 1), &[], 3));
    let snapshot = leader.disk.log.snapshot().expect("it has one").clone();
    Message::InstallSnapshot(InstallSnapshot { term: 3, snapshot, round: 0 })
}

#[test]
fn a_snapshot_stands_for_what_was_applied_before() {
    let mut tested = compacting(Variant::None);
    assert_eq!(tested.disk.log.covered(), 0);
    let before = tested.as_server().register.clone();
    tested.receives(S2, append(1, (3, 1), &[], 3));
    assert_eq!((tested.disk.log.covered(), tested.disk.log.last_index()), (2, 3));
    assert_eq!(tested.disk.log.term_at(2), Some(1));
    assert_eq!(tested.disk.log.term_at(1), None);
    assert_eq!(tested.disk.log.snapshot().map(|it| &it.register), Some(&before));
    // An old message tells nothing new.
    tested.receives(S2, append(1, (0, 0), &[1, 1, 1], 3));
    assert_eq!(tested.result(), AppendResult::Success { match_index: 3 });
    assert_eq!(tested.terms(), [1]);
    let tested = tested.restart();
    assert_eq!(tested.as_server().last_applied, 2);
    assert_eq!(tested.as_server().register, before);
}

#[test]
fn a_leader_sends_its_snapshot_to_whoever_lacks_what_it_covers() {
    let mut tested = compacting(Variant::None);
    tested.receives(S2, append(1, (3, 1), &[], 3));
    tested.elect();
    tested.receives(S3, answered(2, AppendResult::Conflict { term: None, index: 1 }, 0));
    assert!(matches!(tested.only_sent(), Message::InstallSnapshot(_)));
    tested.receives(S3, success(2, 2));
    let Message::AppendEntries(append) = tested.only_sent() else {
        panic!("the rest of the log was expected: {:?}", tested.only_sent());
    };
    assert_eq!((append.prev_log_index, append.entries.len()), (2, 1));
}

#[test]
fn a_follower_keeps_what_follows_a_snapshot_only_if_its_log_agrees() {
    let check = |variant: Variant, terms: &[Term], expect: &[Term]| {
        let disk = Disk { current_term: 3, log: log_of_terms(terms, CLIENT), ..Disk::default() };
        let raft = Raft { variants: variant.into(), ..Raft::new(3, 1) };
        let mut tested = TestNode::start(raft, S1, disk);
        tested.receives(S2, snapshot());
        assert_eq!(tested.result(), AppendResult::Success { match_index: 2 });
        assert_eq!(tested.terms(), expect, "{variant:?}, {terms:?}");
        assert_eq!(tested.as_server().commit_index, 2);
        assert_eq!(tested.as_server().register.sessions.len(), 1);
        // The same again changes nothing.
        tested.receives(S2, snapshot());
        assert_eq!(tested.terms(), expect);
    };
    check(Variant::None, &[], &[]);
    check(Variant::None, &[1], &[]);
    check(Variant::None, &[1, 1, 1], &[1]);
    check(Variant::None, &[1, 2, 2], &[]);
    check(Variant::LogKept, &[1, 2, 2], &[2]);
}

#[test]
fn a_snapshot_says_who_belonged_then() {
    let check = |variant: Variant, expect: &[NodeId]| {
        let raft = Raft { membership: true, ..compacting(variant).raft };
        let leaves = Change { server: S1, joins: false };
        let entry = |command| Entry { command, ..Entry::no_op(1, S1) };
        let get = Command::Get { key: Key(0) };
        let entries = [leaves.command(), get, get].map(entry);
        let mut tested = TestNode::start(raft, S1, Disk::default());
        let tell = |prev: Index, entries: &[Entry], leader_commit| {
            Message::AppendEntries(AppendEntries {
                term: 1,
                prev_log_index: prev,
                prev_log_term: prev.min(1),
                entries: entries.to_vec(),
                leader_commit,
                round: 0,
            })
        };
        tested.receives(S2, tell(0, &entries, 2));
        tested.receives(S2, tell(3, &[], 3));
        assert_eq!(tested.disk.log.covered(), 2);
        assert_eq!(tested.raft.members(&tested.disk.log), expect);
    };
    check(Variant::None, &[S2]);
    check(Variant::MembersForgotten, &[S1, S2]);
}
