//! How the stories end.

use engine::i18n::Lang;
use engine::sim::Micros;
use kit::scene::Mark;
use kit::session::{Driven, Session};
use lesson_consistent_hashing::ENTRY;
use testkit::suites::drive::{open, press};
use testkit::suites::story::tracks;

// The stories, by index.
const IDEA: usize = 0;
const VIRTUAL_NODES: usize = 2;
const RANGES: usize = 3;

fn played_to(track: usize, card: &str) -> Box<Session> {
    let mut run = open(&ENTRY, &tracks(&ENTRY)[track], 1);
    loop {
        let pressed = press(&mut run).expect("the story has that card");
        assert_eq!(pressed.driven, Driven::Arrived);
        if pressed.id == card {
            return run;
        }
    }
}

#[test]
fn virtual_nodes_spread_the_keys_of_nodes_that_leave() {
    let card = "three-left";
    let run = played_to(VIRTUAL_NODES, card);
    let without = run.without().iter().find(|it| it.card == card).unwrap();
    let both = without.both(&run, ENTRY.open).unwrap();
    for (run, most) in both.iter().zip([10, 19]) {
        let expected = format!("fullest node owns {most} of 24 keys");
        assert_eq!(run.outcome(card, Lang::En), expected);
        assert!(run.tasks().iter().all(|task| !task.fits));
    }
}

#[test]
fn the_replay_on_a_ring_names_the_keys_that_it_is_about() {
    let card = "neighbours";
    let run = played_to(RANGES, card);
    let without = run.without().iter().find(|it| it.card == card).unwrap();
    let [_, replay] = without.both(&run, ENTRY.open).unwrap();
    let scene = replay.scene(Micros::ZERO, Lang::En);
    for key in ["k5", "k6", "k7"] {
        assert!(scene.backdrop.iter().any(|mark| matches!(mark, Mark::Label { text, .. } if text == key)), "{key}");
    }
}

#[test]
fn the_keys_that_moved_are_circled() {
    for (track, card, moved) in [(IDEA, "places", 0), (IDEA, "newcomer", 1), (VIRTUAL_NODES, "even-again", 12)] {
        let scene = played_to(track, card).scene(Micros::ZERO, Lang::En);
        // The circle round a key is drawn as two small arcs.
        let is_half = |mark: &&Mark| matches!(mark, Mark::Arc { radius, .. } if *radius < 20.0);
        assert_eq!(scene.backdrop.iter().filter(is_half).count(), 2 * moved, "{card}");
    }
}

#[test]
fn neighbouring_keys_are_on_one_node_by_range_and_on_three_on_a_ring() {
    let card = "neighbours";
    let run = played_to(RANGES, card);
    let without = run.without().iter().find(|it| it.card == card).unwrap();
    let outcomes = without.both(&run, ENTRY.open).unwrap().map(|run| run.outcome(card, Lang::En));
    assert_eq!(outcomes, ["k5 to k7 are on S2 alone", "k5 to k7 are on 3 nodes"]);
}

#[test]
fn the_row_of_the_ring_names_the_owners_that_the_cards_count() {
    // The owners of k1 to k24, as `netsplit hash ring --vnodes 64` prints them for S1 to S3, and for S1 to S4.
    for (card, owners) in [("rising", "232113231223213131323122"), ("hot-again", "444114444223214141424142")] {
        let scene = played_to(RANGES, card).scene(Micros::ZERO, Lang::En);
        let digits = scene.backdrop.iter().filter_map(|mark| match mark {
            Mark::Label { text, .. } if text.len() == 1 => Some(text.as_str()),
            _ => None,
        });
        assert_eq!(digits.collect::<String>(), owners, "{card}");
    }
}
