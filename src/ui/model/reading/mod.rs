//! A story as the tab *Reading* has it: its cards and questions in order, each taken from the story's own run.

mod figure;
pub mod normal_run;
#[cfg(all(test, not(feature = "split")))]
mod tests;

pub use figure::{Column, Figure};

use super::focus::unpinned;
use super::walk::{Stop, Walk};
use crate::lessons::Opening;
use crate::session::{Params, PredictionView, Session};
use crate::sim::{Input, Micros};
use kit::board;
use std::rc::Rc;

/// A card or a question.
#[derive(Clone, PartialEq)]
pub enum Passage {
    Card(Rc<Card>),
    Question(Rc<Question>),
}

#[derive(Clone, PartialEq)]
pub struct Question {
    /// The question, with the right answer filled in.
    pub view: PredictionView,
    /// The moment at which it is asked, if the story has acted since the last card's figure.
    pub figure: Option<Figure>,
}

#[derive(Clone, PartialEq)]
pub struct Card {
    pub id: &'static str,
    pub figure: Figure,
    pub replay: Option<Replay>,
}

/// The end of the replay without a safeguard that a card offers.
#[derive(Clone, PartialEq)]
pub struct Replay {
    pub figure: Figure,
    /// What comes of the story, and of the replay.
    pub outcomes: [String; 2],
}

/// Reads one story, a passage at a time.
pub struct StoryReader {
    lesson: &'static Opening,
    run: Box<Session>,
    walk: Walk,
    /// The length of the run's script at the previous passage.
    act_count: usize,
}

impl StoryReader {
    /// Starts reading the lesson's story with this index.
    pub fn new(lesson: &'static Opening, index: usize, seed: u64) -> Option<Self> {
        let settings = (lesson.tracks)().get(index).map_or(&[][..], |track| track.params);
        let params = Params::defaults(lesson.params).with_each(lesson.params, settings).ok()?;
        Some(Self { lesson, run: (lesson.open)(params, seed).ok()?, walk: Walk::default(), act_count: 0 })
    }

    pub fn next(&mut self, column: Column) -> Option<Passage> {
        let stop = self.walk.next(&mut self.run)?;
        let act_count = self.run.script().0.len();
        let has_acted = core::mem::replace(&mut self.act_count, act_count) != act_count;
        let Stop::Card(index) = stop else {
            let figure = has_acted.then(|| column.figure(&self.run, involved(&self.run), ""));
            // Any option will do: answering makes the run compute the right one.
            self.run.answer(0);
            return Some(Passage::Question(Rc::new(Question { view: self.run.prediction()?, figure })));
        };
        let (id, card) = (self.run.story()[index].id, self.run.card(index, column.lang));
        Some(Passage::Card(Rc::new(Card {
            id,
            figure: column.figure(&self.run, card, &format!("story.{id}")),
            replay: self.replay(id, column),
        })))
    }

    /// Whether the run has come to the story's last card. With some seeds it cannot.
    pub fn is_at_end(&self) -> bool {
        self.run.story().last().is_none_or(|card| card.reached.is_some())
    }

    fn replay(&self, card: &str, column: Column) -> Option<Replay> {
        let without = self.run.without().iter().find(|it| it.card == card)?;
        let both = without.both(&self.run, self.lesson.open).ok()?;
        let outcomes = both.each_ref().map(|run| run.outcome(card, column.lang));
        let [_, replay] = &both;
        Some(Replay { figure: column.figure(replay, involved(replay), ""), outcomes })
    }
}

/// A card that highlights every node that has had a request, or has sent or been sent a message.
fn involved(run: &Session) -> board::Card {
    let messages = run.space_time(Micros::ZERO, run.status().now, usize::MAX).arrows;
    let requested = run.script().0.into_iter().filter_map(|act| match act.input {
        Input::Request(node, _) => Some(node),
        _ => None,
    });
    let nodes = messages.iter().flat_map(|message| [message.from, message.to]).chain(requested);
    unpinned(nodes.collect())
}
