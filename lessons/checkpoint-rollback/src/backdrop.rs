//! Draws the saved state beside the nodes: lanes of checkpoints, or the memory and the disk of the database.

mod lanes;
mod storage;

use super::bank::Sim;
use crate::protocol::Mode;
use engine::i18n::Lang;
use kit::key_of;
use kit::scene::{Align, Area, Bar, Mark, Point, Subject, Tint};

const PLAIN: Tint = Tint::NEUTRAL;
/// The distance from the middle of a text to its baseline.
const BASELINE: i32 = 6;

/// The radius of a landmark that is only a point.
const NO_RADIUS: f64 = 0.0;
// The styles of a rectangle.
const FILLED: bool = true;
const OUTLINED: bool = false;

/// Something that a card can point at. Processes and pages are numbered from zero.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Landmark {
    Headline,
    /// The latest checkpoint of a process.
    Checkpoint(usize),
    /// The latest payments from one process to another.
    Arrow(usize, usize),
    /// The work that a process loses or keeps.
    Work(usize),
    /// The recovery line.
    Line,
    /// A page in memory.
    InMemory(usize),
    /// A page on disk.
    OnDisk(usize),
    /// The latest record in the log tail.
    Tail,
    /// The latest record on disk that has this status.
    Record(Status),
}

/// What a log record means for recovery.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Status {
    Committed,
    Uncommitted,
    Redo,
    Commit,
    /// A compensation log record, which undoes an update.
    Clr,
    Other,
}

/// A drawing in progress.
#[derive(Default)]
pub struct Sketch {
    pub marks: Vec<Mark>,
    /// A hash of the marks, by which the page notices that the drawing has changed.
    pub key: u64,
    /// Where each part that a card can point at was drawn.
    landmarks: Vec<(Landmark, Subject)>,
}

fn point(x: i32, y: i32) -> Point {
    Point { x: x.into(), y: y.into() }
}

/// The part that is drawn on. A unit is about one pixel of a phone.
pub fn area(mode: Mode) -> Area {
    let width = 400;
    let height = if mode == Mode::Wal { 310 } else { 226 };
    Area { at: point(width / 2, height / 2), size: point(width, height) }
}

impl Sketch {
    /// Adds a mark, and mixes its geometry (x, y, width, height), text and tint into `key`.
    fn add(&mut self, mark: Mark, geometry: [i32; 4], text: &str, tint: Tint) {
        self.key = key_of(&(self.key, geometry, text, tint));
        self.marks.push(mark);
    }

    /// A text whose middle is at the height `y`.
    fn text(&mut self, x: i32, y: i32, align: Align, text: &str, tint: Tint) {
        let at = (x.into(), (y + BASELINE).into());
        let label = Mark::label(at, align, text.to_owned(), tint);
        self.add(label, [x, y, 0, 0], text, tint);
    }

    /// A rectangle around a centre.
    fn rect(&mut self, [x, y, width, height]: [i32; 4], tint: Tint, filled: bool) {
        let bar = Bar { at: point(x - width / 2, y), size: point(width, height), tint, filled };
        self.add(Mark::Bar(bar), [x, y, width, height], "", tint);
    }

    fn landmark(&mut self, landmark: Landmark, x: i32, y: i32, radius: f64) {
        self.landmarks.push((landmark, Subject::Circle(point(x, y), radius)));
    }

    /// Where a landmark was drawn last.
    pub fn find(&self, landmark: Landmark) -> Option<Subject> {
        let found = self.landmarks.iter().rfind(|it| it.0 == landmark);
        found.map(|it| it.1.clone())
    }
}

pub fn sketch(world: &Sim, lang: Lang) -> Sketch {
    let mut sketch = Sketch::default();
    match world.protocol().mode {
        Mode::Checkpoints => lanes::draw(&mut sketch, world, lang),
        Mode::Snapshots => {}
        Mode::Wal => storage::draw(&mut sketch, world, lang),
    }
    sketch
}
