//! The history strip, in cases whose answers are known.
//!
//! A lane is the row of one node, or of all others. An arrow is a message: its `lanes` are (sender, receiver), and its
//! `times` are (sent, ended).

use crate::free_play::{act, open, raft_with_leader, wait};
use kit::board::{BandKind, Ending, Lanes, Strip};
use netsplit::i18n::Lang;
use netsplit::scene::{Point, Stretch};
use netsplit::session::Session;
use netsplit::sim::{Input, MessageFault, Micros, NodeId};

fn lanes(run: &Session, from: Micros, count: usize) -> Lanes {
    run.lanes(Stretch { from, span: run.status().now - from }, &[], count, Lang::En)
}

/// How many messages from servers have reached `lane` up to and including the first deciding one, such as the reply
/// that completes a majority.
fn answers_by_decision(lanes: &Lanes, lane: usize) -> usize {
    let arrived = lanes.arrows.iter().filter(|it| it.lanes.1 == lane && it.ending == Ending::Arrived);
    let decided = arrived.clone().filter(|it| it.is_deciding).map(|it| it.times.1).min().expect("an answer decides");
    arrived.filter(|it| it.times.1 <= decided && lanes.names[it.lanes.0] != "Client").count()
}

#[test]
fn a_majority_is_drawn_whole_however_few_lanes_there_are() {
    let mut run = open("paxos", &[]);
    wait(&mut run, 1);
    act(&mut run, "request P1 propose 1");
    wait(&mut run, 100);
    for count in [2, 4, 8] {
        assert_eq!(answers_by_decision(&lanes(&run, Micros::ZERO, count), 0), 3, "{count} lanes");
    }
    assert_eq!(lanes(&run, Micros::ZERO, 4).names, ["P1", "A1", "A2", "Others"]);
}

#[test]
fn a_commit_that_rests_on_the_replies_to_heartbeats_shows_them() {
    let mut run = raft_with_leader();
    let since = run.status().now;
    wait(&mut run, 200);
    assert_eq!(lanes(&run, since, 6).arrows, [], "heartbeats alone");
    act(&mut run, "request C1 put x 1");
    let (mut dropped, mut since) = (0, since);
    while dropped < 4 && run.step() {
        let staging = run.staging(Micros::ZERO, None, Lang::En);
        let replies = staging.scene.messages.iter().filter(|it| it.to == NodeId(4) && it.from < it.to);
        for reply in replies.filter(|it| it.lost.is_none() && !staging.periodic.contains(&it.id)) {
            run.inject(Input::Message(reply.id, MessageFault::Drop)).unwrap();
            (dropped, since) = (dropped + 1, run.status().now);
        }
    }
    wait(&mut run, 200);
    assert_eq!(answers_by_decision(&lanes(&run, since, 6), 4), 2);
}

#[test]
fn a_message_has_an_arrowhead_only_once_it_has_arrived() {
    let mut run = open("paxos", &[]);
    wait(&mut run, 1);
    act(&mut run, "request P1 propose 1");
    let heads = [1, 100].map(|ms| {
        wait(&mut run, ms);
        let (now, size) = (run.status().now, Point { x: 900.0, y: 137.0 });
        let strip = Strip { stretch: Stretch { from: Micros::ZERO, span: now }, now, size, flags: &[], lang: Lang::En };
        let markup = lanes(&run, Micros::ZERO, 8).markup(strip);
        (markup.matches("lane__arrow--flying").count(), markup.contains("Z\""))
    });
    assert_eq!(heads, [(5, false), (0, true)]);
}

#[test]
fn only_the_node_that_is_cut_off_is_called_so() {
    let mut run = open("retry", &[]);
    wait(&mut run, 1);
    run.inject(Input::Partition(vec![vec![NodeId(0)], (1..4).map(NodeId).collect()])).unwrap();
    wait(&mut run, 10);
    let lanes = lanes(&run, Micros::ZERO, 6);
    let cut_off = lanes.bands.iter().filter(|band| band.kind == BandKind::CutOff);
    assert_eq!(cut_off.map(|band| &*lanes.names[band.lane]).collect::<Vec<_>>(), ["Service"]);
}
