//! Membership changes, one server at a time. S1 to S4 are members at first. `success(term, match_index)` is a
//! follower's acknowledgement.

use super::*;

const S4: NodeId = NodeId(3);
const S5: NodeId = NodeId(4);

fn with_membership(variant: Variant) -> Raft {
    Raft { membership: true, variants: variant.into(), ..Raft::new(5, 1) }
}

/// S1 as the leader of term 1, its no-op not yet committed.
fn leader(variant: Variant) -> TestNode {
    let mut tested = TestNode::start(with_membership(variant), S1, Disk::default());
    tested.elect();
    tested
}

fn request_change(tested: &mut TestNode, sequence: u64, server: NodeId, joins: bool) {
    let command = Change { server, joins }.command();
    tested.receives(CLIENT, Message::ClientRequest { sequence, command });
}

fn members(tested: &TestNode) -> Vec<u16> {
    let members = tested.raft.members(&tested.disk.log);
    members.into_iter().map(|id| id.0 + 1).collect()
}

#[test]
fn a_change_is_read_off_its_command() {
    let check = |server, joins| {
        let change = Change { server, joins };
        assert_eq!(Change::of(change.command()), Some(change));
    };
    check(S1, true);
    check(S5, false);
    let put = Command::Put { key: Key(0), value: 1 };
    assert_eq!(Change::of(put), None);
}

#[test]
fn a_change_takes_effect_in_the_log_and_is_undone_with_its_entry() {
    let mut tested = leader(Variant::None);
    tested.receives(S2, success(1, 1));
    tested.receives(S3, success(1, 1));
    tested.receives(S5, success(1, 1));
    assert_eq!(members(&tested), [1, 2, 3, 4]);
    request_change(&mut tested, 1, S5, true);
    assert_eq!(members(&tested), [1, 2, 3, 4, 5]);
    tested.receives(S4, append(2, (1, 1), &[2], 0));
    assert_eq!(tested.terms(), [1, 2]);
    assert_eq!(members(&tested), [1, 2, 3, 4], "the entry was replaced");
}

#[test]
fn a_leader_changes_nothing_before_it_has_committed_an_entry_of_its_own_term() {
    let check = |variant, expect: &[u16]| {
        let mut tested = leader(variant);
        request_change(&mut tested, 1, S4, false);
        assert_eq!(members(&tested), expect);
    };
    check(Variant::None, &[1, 2, 3, 4]);
    check(Variant::EarlyChange, &[1, 2, 3]);
}

#[test]
fn changes_come_one_after_the_other_and_only_servers_that_caught_up_join() {
    let mut tested = leader(Variant::None);
    tested.receives(S2, success(1, 1));
    tested.receives(S3, success(1, 1));
    request_change(&mut tested, 1, S5, true);
    assert_eq!(tested.terms(), [1], "S5 has nothing yet");
    tested.receives(S5, success(1, 1));
    request_change(&mut tested, 1, S5, true);
    request_change(&mut tested, 2, S4, false);
    assert_eq!(tested.terms(), [1, 1], "the first is not committed");
    tested.receives(S2, success(1, 2));
    assert_eq!(tested.as_server().commit_index, 1, "two of five have it");
    tested.receives(S5, success(1, 2));
    assert_eq!(tested.as_server().commit_index, 2);
    request_change(&mut tested, 2, S4, false);
    assert_eq!(members(&tested), [1, 2, 3, 5]);
}

#[test]
fn a_leader_that_leaves_does_not_count_itself_and_steps_down() {
    let mut tested = leader(Variant::None);
    tested.receives(S2, success(1, 1));
    tested.receives(S3, success(1, 1));
    request_change(&mut tested, 1, S1, false);
    assert_eq!(members(&tested), [2, 3, 4]);
    tested.receives(S2, success(1, 2));
    assert_eq!(tested.as_server().role, Role::Leader);
    tested.receives(S3, success(1, 2));
    tested.fires(Timer::Heartbeat);
    assert_eq!(tested.effects.sends.len(), 4, "all hear that it is committed");
    assert_eq!(tested.as_server().role, Role::Follower);
    tested.fires(Timer::Election);
    assert_eq!(tested.as_server().role, Role::Follower, "it has left");
    assert!(tested.armed(Timer::Election));
    // After a restart it does not know that this was committed: it may be needed.
    let mut tested = tested.restart();
    tested.fires(Timer::Election);
    assert_eq!(tested.as_server().role, Role::Candidate);
    assert!(!tested.effects.sends.iter().any(|(to, _)| *to == S5));
}

#[test]
fn the_last_member_can_not_leave() {
    let log = |changes: &[(NodeId, bool)]| {
        let entry = |&(server, joins): &(NodeId, bool)| Entry {
            command: Change { server, joins }.command(),
            ..Entry::no_op(1, S1)
        };
        Log::new(changes.iter().map(entry).collect())
    };
    let raft = Raft { servers: 3, ..with_membership(Variant::None) };
    let check = |changes: &[(NodeId, bool)], expect: &[NodeId]| {
        assert_eq!(raft.members(&log(changes)), expect);
    };
    check(&[], &[S1, S2]);
    check(&[(S1, false), (S2, false)], &[S2]);
    check(&[(S1, false), (S2, false), (S3, true)], &[S2, S3]);
    check(&[(S4, true), (S1, true)], &[S2, S1]);
}
