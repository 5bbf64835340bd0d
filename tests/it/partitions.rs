//! How cuts of several links are named and drawn.

use crate::free_play::{LAPTOP, act, board, led, open, told_after, wait};
use kit::board::intersection;
use netsplit::i18n::Lang;
use netsplit::scene::{Point, SceneLink};
use netsplit::sim::Micros;

#[test]
fn cuts_between_two_groups_are_named_by_the_groups() {
    for (cuts, title) in [
        ("S1-S3; cut S1-S4; cut S2-S3; cut S2-S4", "You cut S1 and S2 off from S3 and S4"),
        ("S3-S1; cut S1-S4", "You cut S1 off from S3 and S4"),
        ("S1-S3; cut S1-S4; cut S2-S3", "You cut 3 links"),
        ("S1-S2; cut S2-S3; cut S1-S3; cut S4-S5", "You cut 4 links"),
    ] {
        let mut run = led();
        act(&mut *run, &format!("cut {cuts}"));
        assert_eq!(told_after(&mut *run, 0).title, title);
    }
}

#[test]
fn a_few_links_end_at_the_rift_and_many_are_left_out() {
    for (nodes, groups, stubs) in [(5, "S1,S2 | S3,S4,S5", 6), (9, "S1,S2,S3,S4 | S5,S6,S7,S8,S9", 0)] {
        let mut run = open("raft", &[("nodes", nodes)]);
        wait(&mut *run, 1);
        act(&mut *run, &format!("partition {groups}"));
        let links = board(&*run, LAPTOP, true).links;
        let drawn = links.iter().filter(|(_, svg)| svg.contains("link__end"));
        assert_eq!(drawn.count(), stubs, "{groups}");
        assert!(links.iter().all(|(_, svg)| svg.contains("link__hit")));
    }
}

#[test]
fn two_modules_without_a_link_between_them_are_one_side() {
    for (groups, sides) in [("M1,M2 | M3,V", 2), ("M1 | M2 | M3,V", 3)] {
        let mut run = open("voting", &[]);
        wait(&mut *run, 1);
        act(&mut *run, &format!("partition {groups}"));
        let partition = run.staging(Micros::ZERO, None, Lang::En).partition.expect("the servers are parted");
        assert_eq!(partition.sides.len(), sides, "{groups}");
    }
}

#[test]
fn the_rift_crosses_cut_links_and_no_open_one() {
    for (lesson, groups) in [("raft", "S1,S2 | S3,S4,S5"), ("raft", "S1,S3,C1 | S2,S4,S5"), ("voting", "M1,M2 | M3,V")]
    {
        let mut run = open(lesson, &[]);
        wait(&mut *run, 1);
        act(&mut *run, &format!("partition {groups}"));
        for size in [LAPTOP, Point { x: 390.0, y: 392.0 }] {
            let board = board(&*run, size, true);
            let data =
                board.ground.split("class=\"rift\" d=\"").nth(1).and_then(|rest| rest.split('"').next()).unwrap();
            let numbers: Vec<f64> = data.split(['M', 'L', ' ', ',']).filter_map(|it| it.parse().ok()).collect();
            let rift = || numbers.chunks(4).map(|it| (Point { x: it[0], y: it[1] }, Point { x: it[2], y: it[3] }));
            let is_crossed = |link: &&SceneLink| {
                let at = |k: u8| link.way.at(f64::from(k) / 20.0);
                (0..20).any(|k| rift().any(|line| intersection(line, (at(k), at(k + 1))).is_some()))
            };
            let crossed: Vec<_> = board.scene.links.iter().filter(is_crossed).map(|link| link.cut_ab).collect();
            assert!(crossed.contains(&true) && !crossed.contains(&false), "{groups} at {size:?}: {crossed:?}");
        }
    }
}
