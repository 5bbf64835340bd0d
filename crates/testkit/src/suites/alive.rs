//! Checks that a lesson's autoplay shows messages in flight at once, and often enough afterwards.

use crate::Tested;
use engine::i18n::Lang;
use engine::sim::Micros;
use kit::entry::Entry;

const FRAMES_PER_S: u64 = 60;
const FRAMES: u64 = 10 * FRAMES_PER_S;
const STEPS_PER_FRAME_MAX: u32 = 1_000;
/// The fewest of those frames that must show a message.
const MOVING_MIN: usize = 90;

/// How many frames show a message in the first ten seconds, at 60 frames a second and the lesson's usual speed.
fn moving(entry: &Entry) -> usize {
    let from_first_request = true;
    let mut run = kit::entry::living_run(entry.opening, entry.opening.first_params(), 1, from_first_request)
        .expect("its defaults can be opened");
    let frame = Micros(u64::from(run.speed_milli()) * 1_000 / FRAMES_PER_S);
    let frames = (0..FRAMES).filter(|_| {
        let now = run.status().now;
        run.advance(now + frame, STEPS_PER_FRAME_MAX);
        !run.scene(Micros::ZERO, Lang::En).messages.is_empty()
    });
    frames.count()
}

pub fn every_lesson_opens_alive(entry: &Tested) {
    // A first visit starts later, at the lesson's still picture.
    let from_first_request = false;
    let run = kit::entry::living_run(entry.opening, entry.opening.first_params(), 1, from_first_request)
        .expect("its defaults can be opened");
    let moves = !run.scene(Micros::ZERO, Lang::En).messages.is_empty();
    assert!(moves, "{}: something is on its way at once", entry.about.id);
    let moving = moving(entry);
    println!("{}: {moving} of 600 frames", entry.about.id);
    assert!(moving >= MOVING_MIN, "{}: {moving}", entry.about.id);
}
