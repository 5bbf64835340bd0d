//! How slow and lossy links are drawn, and the labels of the many messages that crowd on them.

use crate::free_play::{LAPTOP, act, board, raft_with_leader, wait};
use kit::board::{Board, Sprite};
use netsplit::scene::Point;

fn count(board: &Board, class: &str) -> usize {
    board.links.iter().filter(|(classes, _)| classes.contains(class)).count()
}

#[test]
fn a_poor_link_says_how_poor_and_like_ones_share_a_label() {
    let check = |script: &str, (poor, lossy): (usize, usize), labels: &[&str]| {
        let mut run = raft_with_leader();
        act(&mut run, script);
        for size in [LAPTOP, Point { x: 390.0, y: 392.0 }] {
            let board = board(&run, size, true);
            assert_eq!((count(&board, "link--poor"), count(&board, "link--lossy")), (poor, lossy), "{script}");
            let found = board.words().filter(|words| words.contains("takes") || words.contains("loses"));
            assert_eq!(Vec::from_iter(found), labels, "{script}");
        }
    };
    check("latency 1-3 fixed 200ms", (1, 0), &["takes 200 ms"]);
    check("loss 3>1 40%", (1, 1), &["S3 → S1 loses 40 %"]);
    check("loss all 5%; latency all uniform 100ms 300ms", (15, 15), &["every link takes about 200 ms, loses 5 %"]);
    check("latency 1-3 fixed 1ms", (0, 0), &[]);
    check("loss 1-3 40%; cut S1-S3", (0, 0), &[]);
    check("loss 1-3 40%; loss 1-3 0%", (0, 0), &[]);
}

#[test]
fn in_heavy_traffic_few_messages_have_labels_and_none_shows_on_a_third_plate() {
    let mut run = raft_with_leader();
    act(&mut run, "latency all fixed 200ms");
    let mut most_messages = 0;
    for _ in 0..100 {
        wait(&mut run, 20);
        let (board, now) = (board(&run, LAPTOP, false), run.status().now);
        let places = board.places(now);
        let is_labelled = |(_, sprite): &(usize, &Sprite)| sprite.look.has_words();
        let labelled = Vec::from_iter(board.sprites.iter().enumerate().filter(is_labelled).map(|(index, _)| index));
        most_messages = most_messages.max(board.sprites.len());
        assert!(board.sprites.len() < 20 || labelled.len() <= 5, "{} labels at {now}", labelled.len());
        for index in labelled.into_iter().filter(|index| !board.is_under_words(*index, &places)) {
            let (message, place) = (&board.scene.messages[index], places[index]);
            for (node, figure) in board.scene.nodes.iter().zip(&board.figures) {
                let (middle, size) = (figure.area.at, figure.area.size);
                let is_inside = (place.x - middle.x).abs() < size.x / 2.0 && (place.y - middle.y).abs() < size.y / 2.0;
                assert!(!is_inside || [message.from, message.to].contains(&node.id), "on {} at {now}", node.name);
            }
        }
    }
    assert!(most_messages >= 20, "the traffic is heavy: {most_messages}");
}
