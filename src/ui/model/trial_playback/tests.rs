use super::*;
use crate::lessons::find;
use crate::scene::{Area, Point, SceneMessage, Zone};
use crate::what_if::{Place, QUESTIONS, Table, Trial, question};
use kit::board::{Board, Layout, Showing, joined};
use std::collections::BTreeMap;

const FRAME_MS: f64 = 20.0;
/// The dialog's stage on a laptop, on the smallest laptop, and on a phone.
const STAGES: [Point; 3] = [Point { x: 982.0, y: 400.0 }, Point { x: 950.0, y: 352.0 }, Point { x: 390.0, y: 496.0 }];

fn opening(id: &str) -> Option<&'static Opening> {
    find(id).map(|entry| entry.opening)
}

/// The first trial of a table's last incident, loaded a step at a time.
fn loaded(table: &Table, row: usize) -> (Trial, Playback) {
    let place = Place { row, incident: table.question.incidents.len() - 1 };
    let trial = table.run(place, 0, &opening).unwrap();
    let mut playback = Playback::new(opening(&trial.lesson).unwrap(), &trial.link, table.plan(place, 0).into());
    let mut slices = 0;
    while !playback.is_loaded() {
        playback.load(&|| true);
        slices += 1;
    }
    assert!(slices >= trial.steps, "loading stops whenever its time is up");
    (trial, playback)
}

#[test]
fn every_question_plays_the_very_run_that_was_counted() {
    for question in QUESTIONS {
        let (trial, mut playback) = loaded(&Table::new(question), 1);
        assert_eq!(playback.now(), playback.plan.watch_from);
        let mut real_ms = 0.0;
        while !playback.is_over() {
            playback.play(FRAME_MS);
            real_ms += FRAME_MS;
            assert!(real_ms < 300_000.0, "{} is still at {}", question.listed.id, playback.now());
        }
        let counted = (opening(&trial.lesson).unwrap().open_link)(&trial.link).unwrap();
        assert_eq!(playback.run.digest(), counted.digest(), "{}", question.listed.id);
    }
}

#[test]
fn a_message_within_a_site_is_seen_although_it_takes_a_millisecond() {
    let (_, mut playback) = loaded(&Table::new(question("raft-sites").unwrap()), 3);
    // The real time for which each of the client's messages was on the stage, and its virtual time on the way.
    let mut seen = BTreeMap::new();
    while playback.now() < playback.plan.until {
        playback.play(FRAME_MS);
        let staging = playback.staging(Lang::En);
        let is_request = |message: &&SceneMessage| message.lost.is_none() && !staging.servers.contains(&message.from);
        for message in staging.scene.messages.iter().filter(is_request) {
            seen.entry(message.id).or_insert((0.0, message.leg.whole())).0 += FRAME_MS;
        }
    }
    assert!(seen.values().any(|(_, way)| *way < Micros::from_ms(2)), "{seen:?}");
    assert!(seen.len() >= 20 && seen.values().all(|(real_ms, _)| *real_ms >= 400.0), "{seen:?}");
}

fn sites_of(staging: &Staging) -> impl Iterator<Item = &Zone> {
    staging.zones.iter().filter(|zone| !zone.caption.is_empty())
}

fn captions_and_sizes(staging: &Staging) -> Vec<(&'static str, usize)> {
    sites_of(staging).map(|site| (site.caption, site.nodes.len())).collect()
}

#[test]
fn a_site_is_down_once_all_its_servers_are() {
    let (_, mut playback) = loaded(&Table::new(question("raft-sites").unwrap()), 1);
    assert_eq!(captions_and_sizes(&playback.staging(Lang::En)), [("Site 1", 3), ("Site 2", 2)]);
    playback.seek(playback.plan.until);
    assert_eq!(captions_and_sizes(&playback.staging(Lang::En)), [("Site 1 is down", 3), ("Site 2", 2)]);
}

/// The stage after the crash of the largest site, with so many servers in each.
fn staging_of(row: &str) -> Staging {
    let table = Table::read(question("raft-sites").unwrap(), &format!("row={row}")).table;
    let (_, mut playback) = loaded(&table, 0);
    playback.seek(playback.plan.until);
    playback.staging(Lang::En)
}

/// What keeps a reader from telling which server is in which site.
fn flaws(staging: &Staging, size: Point) -> Vec<String> {
    let mut layout = Layout::default();
    layout.update(staging, size);
    let showing = Showing { now: Micros::ZERO, resting: false, lang: Lang::En, name_of: &|_| None };
    let board = Board::moving(staging, &layout, showing);
    let mut flaws = board.flaws();
    for site in sites_of(staging) {
        let plates = site.nodes.iter().map(|id| board.figures[id.index()].area).reduce(joined).unwrap();
        // The padding of this site's box and of its neighbour's, and the height of a caption.
        let room = Area { size: Point { x: plates.size.x + 2.0 * 16.0, y: plates.size.y + 2.0 * 40.0 }, ..plates };
        for (node, figure) in board.scene.nodes.iter().zip(&board.figures) {
            if figure.is_dot || !site.nodes.contains(&node.id) && room.meets(&figure.area) {
                flaws.push(format!("{} has no room beside {}", node.name, site.caption));
            }
        }
    }
    flaws
}

#[test]
fn every_site_has_a_box_of_its_own_on_every_screen() {
    let mut all = Vec::new();
    for row in ["3", "5", "9", "3,2", "1,4", "1,1,1", "2,2,1", "4,3", "1,3,3", "5,1,1", "3,3,3", "4,4,1"] {
        let staging = staging_of(row);
        for size in STAGES {
            all.extend(flaws(&staging, size).iter().map(|flaw| format!("{row} at {} px: {flaw}", size.x)));
        }
    }
    assert!(all.is_empty(), "{all:#?}");
}

#[test]
fn the_site_beside_the_client_comes_first_and_keeps_its_name() {
    assert_eq!(captions_and_sizes(&staging_of("1,1,3")), [("Site 3 is down", 3), ("Site 1", 1), ("Site 2", 1)]);
}

#[test]
fn sites_that_overlap_are_noticed() {
    let mut staging = staging_of("3,2");
    let stranger = staging.zones[0].nodes.remove(0);
    staging.zones[1].nodes.push(stranger);
    assert!(flaws(&staging, STAGES[0]).contains(&"S2 has no room beside Site 2".to_owned()));
}
