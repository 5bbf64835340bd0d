//! Snapshots, and followers that need one.

use super::*;

/// S1 with a log of these terms, of which it has applied all but the last.
fn compacting(variant: Variant) -> One {
    let raft = Raft { snapshot_after: 2, variants: variant.into(), ..Raft::new(3, 1) };
    let mut one = One::start(raft, S1, Disk::default());
    one.hears(S2, append(1, (0, 0), &[1, 1, 1], 2));
    one
}

fn snapshot() -> Message {
    let mut leader = compacting(Variant::None);
    leader.hears(S2, append(1, (3, 1), &[], 3));
    let snapshot = leader.disk.log.snapshot().expect("it has one").clone();
    Message::InstallSnapshot(InstallSnapshot { term: 3, snapshot, round: 0 })
}

#[test]
fn a_snapshot_stands_for_what_was_applied_before() {
    let mut one = compacting(Variant::None);
    assert_eq!(one.disk.log.covered(), 0);
    let before = one.as_server().register.clone();
    one.hears(S2, append(1, (3, 1), &[], 3));
    assert_eq!((one.disk.log.covered(), one.disk.log.last_index()), (2, 3));
    assert_eq!(one.disk.log.term_at(2), Some(1));
    assert_eq!(one.disk.log.term_at(1), None);
    assert_eq!(one.disk.log.snapshot().map(|it| &it.register), Some(&before));
    // An old message tells nothing new.
    one.hears(S2, append(1, (0, 0), &[1, 1, 1], 3));
    assert_eq!(one.result(), AppendResult::Success { match_index: 3 });
    assert_eq!(one.terms(), [1]);
    let one = one.again();
    assert_eq!(one.as_server().last_applied, 2);
    assert_eq!(one.as_server().register, before);
}

#[test]
fn a_leader_sends_its_snapshot_to_whoever_lacks_what_it_covers() {
    let mut one = compacting(Variant::None);
    one.hears(S2, append(1, (3, 1), &[], 3));
    one.elect();
    one.hears(S3, answered(2, AppendResult::Conflict { term: None, index: 1 }, 0));
    assert!(matches!(one.said(), Message::InstallSnapshot(_)));
    one.hears(S3, success(2, 2));
    let Message::AppendEntries(append) = one.said() else {
        panic!("the rest of the log was expected: {:?}", one.said());
    };
    assert_eq!((append.prev_log_index, append.entries.len()), (2, 1));
}

#[test]
fn a_follower_keeps_what_follows_a_snapshot_only_if_its_log_agrees() {
    let check = |variant: Variant, terms: &[Term], expect: &[Term]| {
        let disk = Disk { current_term: 3, log: log_of_terms(terms, CLIENT), ..Disk::default() };
        let raft = Raft { variants: variant.into(), ..Raft::new(3, 1) };
        let mut one = One::start(raft, S1, disk);
        one.hears(S2, snapshot());
        assert_eq!(one.result(), AppendResult::Success { match_index: 2 });
        assert_eq!(one.terms(), expect, "{variant:?}, {terms:?}");
        assert_eq!(one.as_server().commit_index, 2);
        assert_eq!(one.as_server().register.sessions.len(), 1);
        // The same again changes nothing.
        one.hears(S2, snapshot());
        assert_eq!(one.terms(), expect);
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
        let mut one = One::start(raft, S1, Disk::default());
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
        one.hears(S2, tell(0, &entries, 2));
        one.hears(S2, tell(3, &[], 3));
        assert_eq!(one.disk.log.covered(), 2);
        assert_eq!(one.raft.members(&one.disk.log), expect);
    };
    check(Variant::None, &[S2]);
    check(Variant::MembersForgotten, &[S1, S2]);
}
