//! Clients.

use super::*;

fn client() -> TestNode {
    TestNode::start(Raft::new(5, 1), CLIENT, Disk::default())
}

fn get() -> Command {
    Command::Get { key: Key(1) }
}

#[test]
fn a_client_asks_one_thing_at_a_time_and_follows_redirects() {
    let mut tested = client();
    for _ in 0..2 {
        tested.runs(|raft, node, disk, cx| raft.on_request(node, disk, get(), cx));
    }
    assert_eq!(tested.effects.sends, [], "the second waits");
    let leader = Some(S3);
    tested.receives(S1, Message::Redirect { sequence: 1, leader });
    let ask = |sequence| Message::ClientRequest { sequence, command: get() };
    assert_eq!(tested.effects.sends, [(S3, ask(1))]);
    let reply = Reply::Value(None);
    tested.receives(S3, Message::ClientReply { sequence: 1, reply });
    assert_eq!(tested.effects.replies, [(1, Some(reply))]);
    assert_eq!(tested.effects.sends, [(S3, ask(2))]);
}

#[test]
fn a_client_tries_the_next_server_and_in_the_end_gives_up() {
    let mut tested = client();
    tested.runs(|raft, node, disk, cx| raft.on_request(node, disk, get(), cx));
    for attempt in 1..ATTEMPTS_MAX {
        tested.fires(Timer::ClientRetry);
        let next = NodeId(u16::try_from(attempt % 5).expect("small"));
        assert_eq!(tested.effects.sends.first().map(|(to, _)| *to), Some(next));
    }
    tested.fires(Timer::ClientRetry);
    assert_eq!((&tested.effects.sends[..], &tested.effects.replies[..]), (&[][..], &[(1, None)][..]));
}

#[test]
fn a_restarted_client_uses_no_number_again() {
    let mut tested = client();
    tested.runs(|raft, node, disk, cx| raft.on_request(node, disk, get(), cx));
    let mut tested = tested.restart();
    tested.runs(|raft, node, disk, cx| raft.on_request(node, disk, get(), cx));
    assert_eq!(tested.effects.invokes, [(2, get())]);
}

#[test]
fn a_request_that_names_a_server_goes_there_when_its_turn_comes() {
    let mut tested = client();
    for server in [S3, S1] {
        let request = addressed::to(server, get()).expect("a read can be addressed");
        tested.runs(|raft, node, disk, cx| raft.on_request(node, disk, request, cx));
    }
    tested.receives(S3, Message::ClientReply { sequence: 1, reply: Reply::Value(None) });
    assert_eq!(tested.effects.sends, [(S1, Message::ClientRequest { sequence: 2, command: get() })]);
    assert_eq!(tested.effects.invokes, [(2, get())]);
}
