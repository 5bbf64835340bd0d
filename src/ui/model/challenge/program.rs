//! The few lines of program that a challenge shows, and what a patch changes in them.

use super::events::{self, Pattern};
use super::picture::Picture;
use super::{Challenge, Patch, System, Words, in_lang};
use crate::i18n::Lang;
use crate::scene::{Fact, Piece, Tint};
use crate::session::Session;
use crate::sim::NodeId;
use kit::session::RunReader;

pub struct Line {
    /// How the names begin of the nodes whose cards show it. Empty if it stands in the text.
    node: &'static str,
    pub words: Words,
    cue: Option<Cue>,
}

/// When a line is marked on its card.
#[derive(Copy, Clone)]
enum Cue {
    /// While the node is at this step: see `kit::session::Picture::program_step`.
    Step(&'static str),
    /// After this event, until another line runs or a request ends.
    Event(Pattern),
}

impl Line {
    pub const fn in_text(words: Words) -> Self {
        Self { node: "", words, cue: None }
    }

    pub const fn step(node: &'static str, words: Words, id: &'static str) -> Self {
        Self { node, words, cue: Some(Cue::Step(id)) }
    }

    pub const fn event(node: &'static str, words: Words, event: Pattern) -> Self {
        Self { node, words, cue: Some(Cue::Event(event)) }
    }

    fn is_among(&self, lines: &[Line]) -> bool {
        lines.iter().any(|other| other.words == self.words)
    }

    fn is_step(&self, id: Option<&str>) -> bool {
        matches!(self.cue, Some(Cue::Step(own)) if Some(own) == id)
    }
}

#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Change {
    Removed,
    Kept,
    Added,
}

pub type Lines = Vec<(&'static Line, Change)>;

/// The lines that a patch removes, and then those that it adds.
pub fn diff(challenge: &Challenge, patch: &Patch) -> Lines {
    let removed =
        challenge.program.iter().filter(|line| is_replaced(line, patch.program) && !line.is_among(patch.program));
    let added = patch.program.iter().filter(|line| !line.is_among(challenge.program));
    removed.map(|line| (line, Change::Removed)).chain(added.map(|line| (line, Change::Added))).collect()
}

fn is_replaced(line: &Line, patched: &[Line]) -> bool {
    patched.iter().any(|other| other.node == line.node)
}

/// The lines that a system shows.
pub struct Program {
    picture: &'static Picture,
    lines: Lines,
}

impl Program {
    /// The other nodes' lines make room for a patch that adds some. Their steps stay, since the learner aims between them.
    pub fn of(system: System) -> Self {
        let (own, patched) = (system.challenge.program, system.patch.map_or(&[][..], |patch| patch.program));
        let needs_room = patched.len() > own.iter().filter(|line| is_replaced(line, patched)).count();
        let stays =
            |line: &&Line| !is_replaced(line, patched) && (!needs_room || matches!(line.cue, Some(Cue::Step(_))));
        let change = |line: &Line| if line.is_among(own) { Change::Kept } else { Change::Added };
        let lines = own.iter().filter(stays).chain(patched).map(|line| (line, change(line))).collect();
        Self { picture: &system.round.picture, lines }
    }

    /// For a picture without lines.
    pub fn none(picture: &'static Picture) -> Self {
        Self { picture, lines: Vec::new() }
    }

    pub fn in_text(&self) -> Lines {
        self.lines.iter().copied().filter(|(line, _)| line.node.is_empty()).collect()
    }

    pub fn on_card(&self, name: &str) -> Lines {
        self.lines.iter().copied().filter(|(line, _)| !line.node.is_empty() && name.starts_with(line.node)).collect()
    }

    /// The name and the present step of each node that is at one.
    pub fn present_steps(&self, run: &Session) -> Vec<(String, Words)> {
        let present = |(id, name, _): (NodeId, String, bool)| {
            let step = RunReader::of(run).program_step(id);
            let (line, _) = self.on_card(&name).into_iter().find(|(line, _)| line.is_step(step))?;
            Some((name, line.words))
        };
        run.nodes().into_iter().filter_map(present).collect()
    }

    /// Whether a line is among those that ran last.
    fn has_just_run(&self, run: &Session, line: &Line) -> bool {
        let Some(Cue::Event(own)) = line.cue else { return false };
        let events = events::since(run, 0, self.picture);
        let step_of = |pattern| Some(events::find(run, &events, pattern)?.step);
        let cues = self.lines.iter().filter_map(|(line, _)| match line.cue? {
            Cue::Event(pattern) => Some(pattern),
            Cue::Step(_) => None,
        });
        step_of(own).is_some() && step_of(own) == cues.chain([Pattern::ANSWER]).filter_map(step_of).max()
    }

    /// The rows of a node's card. They mark the steps that are done, the present lines, and those that a patch has added.
    pub fn rows(&self, run: &Session, (id, name): (NodeId, &str), lang: Lang) -> Vec<Fact> {
        let (lines, step) = (self.on_card(name), RunReader::of(run).program_step(id));
        let present = lines.iter().position(|(line, _)| line.is_step(step));
        let row = |(index, (line, change)): (usize, &(&Line, Change))| {
            let words = in_lang(line.words, lang);
            if present == Some(index) || self.has_just_run(run, line) {
                Fact::new("step", "", vec![Piece::Chip(format!("▸ {}", words.trim_start()), Tint(5))])
            } else if present.is_some_and(|at| index < at) {
                Fact::words("step", words, "✓")
            } else if *change == Change::Added {
                Fact::new("step", "", vec![Piece::Good(words.to_owned())])
            } else {
                Fact::new("step", words, Vec::new())
            }
        };
        lines.iter().enumerate().map(row).collect()
    }
}
