//! Checks that a lesson's autoplay shows messages in flight at once, and often enough afterwards.

use crate::Tested;
use engine::i18n::Lang;
use engine::sim::Micros;
use kit::entry::Entry;

/// The fewest frames, of the first 600, that must show a message.
const MOVING_MIN: usize = 90;

/// How many frames show a message in the first ten seconds, at 60 frames a second and the lesson's usual speed.
fn moving(entry: &Entry) -> usize {
    let mut run = kit::entry::living_run(entry.opening, true).expect("its defaults can be opened");
    let frame = Micros(u64::from(run.speed_milli()) * 1_000 / 60);
    let frames = (0..600).filter(|_| {
        let now = run.status().now;
        run.advance(now + frame, 1_000);
        !run.scene(Micros::ZERO, Lang::En).messages.is_empty()
    });
    frames.count()
}

pub fn every_lesson_opens_alive(entry: &Tested) {
    let run = kit::entry::living_run(entry.opening, false).expect("its defaults can be opened");
    let moves = !run.scene(Micros::ZERO, Lang::En).messages.is_empty();
    assert!(moves, "{}: something is on its way at once", entry.about.id);
    let moving = moving(entry);
    println!("{}: {moving} of 600 frames", entry.about.id);
    assert!(moving >= MOVING_MIN, "{}: {moving}", entry.about.id);
}
