//! Plays a story by pressing only *Continue*. Checks that it reaches its end, and that messages move slowly enough for
//! a reader to follow.

use crate::seeds::share;
use engine::sim::Micros;
use kit::entry::Entry;
use kit::session::{Drive, Driven, MESSAGE_US_MIN, Params, Session};

/// A frame of a screen, in microseconds.
pub const FRAME_US: u64 = 16_667;

/// The longest real time that one press of *Continue* takes.
pub const CONTINUE_US_MAX: u64 = 30_000_000;

/// The seeds with which stories are played. A default test run takes only the last, which a visitor begins with.
pub(super) const SEEDS: [u64; 3] = [5, 2, 1];

use super::story::tracks;

pub fn open(entry: &Entry, params: &Params, seed: u64) -> Box<Session> {
    (entry.open)(params.clone(), seed).expect("a track can be opened")
}

/// The result of one press of *Continue*.
#[derive(Debug)]
pub struct Pressed {
    pub driven: Driven,
    /// The name of the step that it went to.
    pub id: &'static str,
    /// Whether that step is about metrics over time, so that its messages need not be readable.
    pub skims: bool,
    /// The virtual time before the first frame, and after each frame.
    pub times: Vec<Micros>,
}

impl Pressed {
    pub fn real_us(&self) -> u64 {
        FRAME_US * (self.times.len() as u64 - 1)
    }

    /// How many frames lie between two virtual times.
    fn frames(&self, from: Micros, until: Micros) -> usize {
        let before = |at: Micros| self.times.partition_point(|time| *time < at);
        before(until) - before(from)
    }
}

/// Presses *Continue*, and passes over the questions on the way.
pub fn press(run: &mut Session) -> Option<Pressed> {
    let mut drive = Drive::begin_unwatched(run)?;
    let story = run.story();
    let next = story.iter().rposition(|step| step.reached.is_some()).map_or(0, |last| last + 1);
    let mut pressed =
        Pressed { driven: Driven::Going, id: story[next].id, skims: story[next].skims, times: vec![run.status().now] };
    while pressed.real_us() < 2 * CONTINUE_US_MAX {
        pressed.driven = drive.frame(run, FRAME_US);
        pressed.times.push(run.status().now);
        match pressed.driven {
            Driven::Going => {}
            Driven::Question => run.pass_question(),
            _ => break,
        }
    }
    Some(pressed)
}

/// Calls `check` with a new run for each story and seed.
pub fn every(entry: &Entry, mut check: impl FnMut(&Entry, &mut Session)) {
    for params in tracks(entry) {
        for seed in share(SEEDS.into()) {
            check(entry, &mut open(entry, &params, seed));
        }
    }
}

/// Presses *Continue* to the end of the story, and calls `visit` before the first press and after each. Every press
/// must arrive in time, and its messages must be slow enough to follow. Returns how many presses did not skim.
pub(super) fn walk(id: &str, run: &mut Session, mut visit: impl FnMut(&Session)) -> usize {
    let (mut presses, mut unskimmed) = (0, 0);
    visit(run);
    while let Some(pressed) = press(run) {
        let at = format!("{id}: {} after {} ms", pressed.id, pressed.real_us() / 1_000);
        assert_eq!(pressed.driven, Driven::Arrived, "{at}");
        assert!(pressed.real_us() <= CONTINUE_US_MAX, "{at}");
        if !pressed.skims {
            let mut found = hurried(run, &pressed);
            found.retain(|words| is_followed(words));
            assert!(found.is_empty(), "{at}: {found:?}");
            unskimmed += 1;
        }
        presses += 1;
        visit(run);
    }
    let story = run.story();
    let missed = story.iter().filter(|step| step.reached.is_none());
    assert_eq!(missed.count(), 0, "{id}");
    let steps = story.len();
    assert!(presses >= steps - 1, "{id}: {presses} presses for {steps} steps");
    unskimmed
}

/// The messages that went by too quickly to be followed while a press of *Continue* went on, in words.
pub fn hurried(run: &Session, pressed: &Pressed) -> Vec<String> {
    let (Some(from), Some(until)) = (pressed.times.first(), pressed.times.last()) else {
        return Vec::new();
    };
    let diagram = run.space_time(*from, *until, usize::MAX);
    // Allow 10 % less, since a flight's first and last frames may not be counted.
    let frames_min = (MESSAGE_US_MIN * 9 / 10 / FRAME_US) as usize;
    let mut found = Vec::new();
    for arrow in diagram.arrows {
        let within = arrow.sent_at >= *from && arrow.ended.is_some() && !arrow.lost;
        let frames = pressed.frames(arrow.sent_at, arrow.end_at);
        if within && arrow.sent_at < arrow.end_at && frames < frames_min {
            found.push(format!("{} in {frames} frames", arrow.letters));
        }
    }
    found
}

/// Whether a reader should be able to follow a message that [`hurried`] lists. Background traffic, such as heartbeats,
/// is exempt, and is recognised by its letters.
pub fn is_followed(words: &str) -> bool {
    !["H ", "ok ", "P ", "= ", "Va ", "Da "].iter().any(|letters| words.starts_with(letters))
}
