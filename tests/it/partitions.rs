//! How cuts of several links are named and drawn.
//!
//! The *wall* (CSS class `rift`) is the line between the sides of a partition. Where no wall can be drawn, the sides
//! are tinted instead (`halos`).

use crate::free_play::{LAPTOP, act, board, open, raft_with_leader, title, wait};
use kit::board::{Board, Layout, Showing, intersection};
use kit::session::TableView;
use netsplit::i18n::Lang;
use netsplit::scene::{Point, SceneLink, Way};
use netsplit::sim::{Input, Micros, NodeId};

#[test]
fn cuts_between_two_groups_are_named_by_the_groups() {
    for (cuts, expected) in [
        ("S1-S3; cut S1-S4; cut S2-S3; cut S2-S4", "You cut S1 and S2 off from S3 and S4"),
        ("S3-S1; cut S1-S4", "You cut S1 off from S3 and S4"),
        ("S1-S3; cut S1-S4; cut S2-S3", "You cut S1–S3, S1–S4, S2–S3"),
        ("S1-S2; cut S2-S3; cut S1-S3; cut S4-S5", "You cut 4 links"),
    ] {
        let mut run = raft_with_leader();
        act(&mut run, &format!("cut {cuts}"));
        assert_eq!(title(&run), expected);
    }
}

#[test]
fn a_few_links_end_at_the_rift_and_many_are_left_out() {
    for (nodes, groups, stubs) in [(5, "S1,S2 | S3,S4,S5", 6), (9, "S1,S2,S3,S4 | S5,S6,S7,S8,S9", 0)] {
        let mut run = open("raft", &[("nodes", nodes)]);
        wait(&mut run, 1);
        act(&mut run, &format!("partition {groups}"));
        let links = board(&run, LAPTOP, true).links;
        let drawn = links.iter().filter(|(_, svg)| svg.contains("link__end"));
        assert_eq!(drawn.count(), stubs, "{groups}");
        assert!(links.iter().all(|(_, svg)| svg.contains("link__hit")));
    }
}

#[test]
fn two_modules_without_a_link_between_them_are_one_side() {
    for (groups, sides) in [("M1,M2 | M3,V", 2), ("M1 | M2 | M3,V", 3)] {
        let mut run = open("voting", &[]);
        wait(&mut run, 1);
        act(&mut run, &format!("partition {groups}"));
        let partition = run.staging(Micros::ZERO, None, Lang::En).partition.expect("the servers are parted");
        assert_eq!(partition.sides.len(), sides, "{groups}");
    }
}

/// The straight pieces of a board's wall.
fn wall(board: &Board) -> Option<Vec<(Point, Point)>> {
    let data = board.ground.split("class=\"rift\" d=\"").nth(1)?.split('"').next()?;
    let numbers: Vec<f64> = data.split(['M', 'L', ' ', ',']).filter_map(|it| it.parse().ok()).collect();
    Some(numbers.chunks(4).map(|it| (Point { x: it[0], y: it[1] }, Point { x: it[2], y: it[3] })).collect())
}

/// Whether a link's path, taken as 20 straight pieces, crosses the wall.
fn crosses(way: Way, wall: &[(Point, Point)]) -> bool {
    let at = |k: u8| way.at(f64::from(k) / 20.0);
    (0..20).any(|k| wall.iter().any(|line| intersection(*line, (at(k), at(k + 1))).is_some()))
}

#[test]
fn the_wall_has_gaps_for_a_client_that_reaches_both_sides() {
    for (lesson, groups) in [("raft", "S1,S2 | S3,S4,S5"), ("voting", "M1,M2 | M3,V")] {
        let mut run = open(lesson, &[]);
        wait(&mut run, 1);
        act(&mut run, &format!("partition {groups}"));
        for size in [LAPTOP, Point { x: 390.0, y: 392.0 }] {
            let board = board(&run, size, true);
            let wall = wall(&board).unwrap_or_else(|| panic!("{groups} at {size:?} has no wall"));
            let crossed =
                Vec::from_iter(board.scene.links.iter().filter(|it| crosses(it.way, &wall)).map(|it| it.cut_ab));
            assert!(crossed.contains(&true) && !crossed.contains(&false), "{groups} at {size:?}: {crossed:?}");
        }
    }
}

#[test]
fn no_split_of_the_five_algorithms_has_an_open_link_through_its_wall() {
    for lesson in ["retry", "voting", "paxos", "raft", "consistent-hashing"] {
        let start = testkit::suites::playground::Trial::new(netsplit::lessons::find(lesson).unwrap().opening, 0).run;
        let (nodes, mut walls, mut tinted) = (start.nodes().len() as u16, [0; 2], [0; 2]);
        // Every division into two groups: bit n of `split` is the side of node n.
        for split in 1..1 << (nodes - 1) {
            let (some, others): (Vec<_>, Vec<_>) = (0..nodes).map(NodeId).partition(|id| split >> id.0 & 1 == 1);
            let mut run = Box::new(start.fork());
            run.inject(Input::Partition(vec![some.clone(), others.clone()])).unwrap();
            let mut staging = run.staging(Micros::ZERO, None, Lang::En);
            staging.has_list = true;
            let phone = Point {
                x: 390.0,
                y: if TableView::read(&run, &mut staging, Lang::En).is_some() { 219.0 } else { 392.0 },
            };
            for (screen, size) in [Point { x: 922.0, y: 450.0 }, phone].into_iter().enumerate() {
                let mut layout = Layout::default();
                layout.update(&staging, size);
                let showing = Showing { now: run.status().now, resting: true, lang: Lang::En, name_of: &|_| None };
                let board = Board::new(staging.clone(), &layout, showing);
                let name = format!("{lesson}, {some:?}, {size:?}");
                let Some(wall) = wall(&board) else {
                    assert_eq!(board.ground.contains("halos"), staging.partition.is_some(), "{name}");
                    tinted[screen] += usize::from(staging.partition.is_some());
                    continue;
                };
                walls[screen] += 1;
                // An open link must not pass through a gap either. Cutting all links gives the wall without gaps.
                let mut closed = staging.clone();
                closed.scene.links.iter_mut().for_each(|link| (link.cut_ab, link.cut_ba) = (true, true));
                let whole = self::wall(&Board::new(closed, &layout, showing)).unwrap();
                let is_open =
                    |link: &&SceneLink| !link.cut_ab && [link.a, link.b].iter().any(|id| staging.servers.contains(id));
                let crossing = board
                    .scene
                    .links
                    .iter()
                    .filter(is_open)
                    .find(|it| crosses(it.way, &whole) || crosses(it.way, &wall));
                assert_eq!(crossing, None, "{name}");
            }
        }

        assert!(walls.iter().all(|count| *count > 0), "{lesson}");
        assert!(tinted == [0; 2] || !["raft", "voting"].contains(&lesson), "{lesson} has no wall in {tinted:?} splits");
    }
}

#[test]
fn two_proposers_do_not_swap_places() {
    let mut run = open("paxos", &[]);
    wait(&mut run, 1);
    let is_left = |board: Board| board.figures[0].area.at.x < board.figures[1].area.at.x;
    let before = is_left(board(&run, LAPTOP, true));
    act(&mut run, "partition P1,A1,A2 | P2,A3,A4,A5,L1");
    assert_eq!(is_left(board(&run, LAPTOP, true)), before);
}

#[test]
fn a_server_that_is_cut_off_alone_keeps_its_place() {
    let places = |board: Board| Vec::from_iter(board.figures.iter().map(|figure| figure.area.at));
    for size in [LAPTOP, Point { x: 922.0, y: 450.0 }] {
        for alone in 1..=5 {
            let mut run = raft_with_leader();
            let before = places(board(&run, size, true));
            let others = Vec::from_iter((1..=5).filter(|it| *it != alone).map(|it| format!("S{it}")));
            act(&mut run, &format!("partition S{alone} | {}", others.join(",")));
            assert!(wall(&board(&run, size, true)).is_some(), "S{alone} at {size:?}");
            assert_eq!(places(board(&run, size, true)), before, "S{alone} at {size:?}");
        }
    }
}
