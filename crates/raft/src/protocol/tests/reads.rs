//! Reads that do not go through the log, and the no-op that they need.

use super::*;

/// S1 as a leader that has committed its no-op, and the time on its clock.
struct Reader {
    one: One,
    now_us: u64,
}

impl Reader {
    fn new(reads: Reads, variant: Variant) -> Self {
        let raft = Raft { reads, variants: variant.into(), ..Raft::new(3, 1) };
        let mut one = One::start(raft, S1, Disk::default());
        one.elect();
        let mut reader = Self { one, now_us: 0 };
        reader.answers(1);
        reader
    }

    /// S2 answers a round.
    fn answers(&mut self, round: u64) {
        let match_index = self.one.disk.log.last_index();
        let message = answered(1, AppendResult::Success { match_index }, round);
        self.at_its_time(S2, &message);
    }

    fn reads(&mut self) {
        let message = Message::ClientRequest { sequence: 7, command: Command::Get { key: Key(0) } };
        self.at_its_time(CLIENT, &message);
    }

    fn at_its_time(&mut self, from: NodeId, message: &Message) {
        let one = &mut self.one;
        one.did = Effects::new();
        let cx = Cx::new(one.me, 0, Lie(0), &mut one.random, &mut one.did);
        let mut cx = cx.with_monotonic_us(self.now_us);
        one.raft.on_message(&mut one.node, &mut one.disk, from, message, &mut cx);
    }

    fn has_answered(&self) -> bool {
        let mut sent = self.one.did.sends.iter();
        sent.any(|(to, message)| *to == CLIENT && matches!(message, Message::ClientReply { sequence: 7, .. }))
    }
}

#[test]
fn a_read_waits_for_a_round_that_began_after_it() {
    let mut leader = Reader::new(Reads::Index, Variant::None);
    leader.reads();
    assert!(!leader.has_answered());
    assert_eq!(leader.one.did.sends.len(), 2, "a round of heartbeats");
    leader.answers(1);
    assert!(!leader.has_answered(), "that was about an earlier time");
    leader.answers(2);
    assert!(leader.has_answered());
    assert_eq!(leader.one.terms(), [1], "the no-op alone is in the log");
}

#[test]
fn a_new_leader_commits_its_no_op_before_it_answers() {
    let raft = Raft { reads: Reads::Index, ..Raft::new(3, 1) };
    let mut one = One::start(raft, S1, Disk::default());
    one.elect();
    assert!(one.disk.log.get(1).is_some_and(Entry::is_no_op));
    let mut leader = Reader { one, now_us: 0 };
    leader.reads();
    let conflict = AppendResult::Conflict { term: None, index: 1 };
    leader.at_its_time(S2, &answered(1, conflict, 2));
    assert!(!leader.has_answered(), "a majority follows, but what is committed?");
    leader.answers(2);
    assert!(leader.has_answered());
}

#[test]
fn a_lease_answers_at_once_until_it_is_over() {
    let check = |reads, after_us, expect| {
        let mut leader = Reader::new(reads, Variant::None);
        leader.now_us = after_us;
        leader.reads();
        assert_eq!(leader.has_answered(), expect, "{reads:?} after {after_us} us");
    };
    let lease_us = Raft::new(3, 1).lease().0;
    assert_eq!(lease_us, 120_000);
    check(Reads::Lease, lease_us - 1, true);
    check(Reads::Lease, lease_us, false);
    check(Reads::Index, 1, false);
}

#[test]
fn whoever_hears_a_leader_votes_for_nobody_where_there_are_leases() {
    let check = |reads, expect: bool| {
        let raft = Raft { reads, ..Raft::new(3, 1) };
        let mut voter = One::start(raft, S1, Disk::default());
        voter.fires(Timer::Silence);
        voter.hears(S2, append(1, (0, 0), &[], 0));
        voter.hears(S3, request_vote(2, (0, 0)));
        let votes = |voter: &One| voter.disk.voted_for == Some(S3);
        assert_eq!(votes(&voter), expect);
        let mut voter = voter.again();
        voter.hears(S3, request_vote(3, (0, 0)));
        assert_eq!(votes(&voter), expect, "a restart changes nothing");
        voter.fires(Timer::Silence);
        voter.hears(S3, request_vote(3, (0, 0)));
        assert!(votes(&voter));
    };
    check(Reads::Log, true);
    check(Reads::Lease, false);
}

#[test]
fn the_variant_asks_nobody() {
    let mut leader = Reader::new(Reads::Log, Variant::ReadsUnconfirmed);
    leader.reads();
    assert!(leader.has_answered());
}
