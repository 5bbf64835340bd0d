//! A night as the learner plays it: her presses, what they open, and her score.
//!
//! A press waits in a queue until the judge is ready, and [`Shift::work`] does a small piece of work at a time. So the
//! page never blocks, and a reload repeats the presses of the address in the same way.

use super::cause::Cause;
use super::inquiry::{Inquiry, Verdict};
use super::judge::Judge;
use super::listing::TICKS;
use super::night::Night;
use super::recovery::Recovery;
use super::{Case, Name};
use std::collections::VecDeque;

#[derive(Copy, Clone, PartialEq)]
pub enum Press {
    Ask(Name),
    Guess(Cause),
    /// *Nothing can tell them apart*.
    Alike,
    /// With its index among the case's remedies.
    Remedy(usize),
    /// Takes back all remedies, after one has failed.
    Undo,
}

impl Press {
    /// Its name in addresses.
    pub fn id(self) -> String {
        match self {
            Self::Ask(node) => node.to_owned(),
            Self::Guess(cause) => cause.id(),
            Self::Alike => "alike".to_owned(),
            Self::Remedy(index) => format!("remedy-{}", index + 1),
            Self::Undo => "undo".to_owned(),
        }
    }

    pub fn all(case: &Case) -> Vec<Self> {
        let asks = case.nodes().into_iter().map(Self::Ask);
        let remedies = (0..case.remedies.len()).map(Self::Remedy);
        asks.chain(case.causes().into_iter().map(Self::Guess))
            .chain(remedies)
            .chain([Self::Alike, Self::Undo])
            .collect()
    }
}

/// What the text beside the map is about, until the cause is proved.
#[derive(Clone, PartialEq)]
pub enum Panel {
    Alert,
    Card(Name),
    Naming,
    Verdict(Verdict),
}

pub struct Score {
    pub looks: usize,
    pub looks_max: usize,
    pub mistakes: usize,
    pub has_failed_remedy: bool,
}

impl Score {
    /// Few looks, no wrong guess, and a first remedy that worked.
    pub fn ticks(&self) -> [bool; TICKS] {
        [self.looks <= self.looks_max, self.mistakes == 0, !self.has_failed_remedy]
    }

    pub fn ticks_missed(&self) -> usize {
        self.ticks().into_iter().filter(|is_won| !is_won).count()
    }
}

pub struct Shift {
    pub night: Night,
    pub inquiry: Inquiry,
    /// `None` until the cause is proved.
    pub recovery: Option<Recovery>,
    pub panel: Panel,
    /// The presses that matter for the state and the score.
    done: Vec<Press>,
    waiting: VecDeque<Press>,
    mistakes: usize,
}

impl Shift {
    pub fn begin(night: Night) -> Self {
        let judge = Judge::new(&night.quiet.onset, night.quiet.usual());
        let inquiry = Inquiry::new(night.run.case, night.evidence(), judge);
        Self {
            night,
            inquiry,
            recovery: None,
            panel: Panel::Alert,
            done: Vec::new(),
            waiting: VecDeque::new(),
            mistakes: 0,
        }
    }

    pub fn case(&self) -> &'static Case {
        self.inquiry.case
    }

    pub fn press(&mut self, press: Press) {
        if matches!(press, Press::Ask(_)) && self.waiting.is_empty() {
            self.carry_out(press);
        } else {
            self.waiting.push_back(press);
        }
    }

    /// The presses from which a reload makes the same shift.
    pub fn presses(&self) -> &[Press] {
        &self.done
    }

    /// Whether the result of a press is still to come.
    pub fn is_busy(&self) -> bool {
        !self.waiting.is_empty() || self.is_testing_remedy()
    }

    pub fn is_testing_remedy(&self) -> bool {
        self.recovery.as_ref().is_some_and(Recovery::is_waiting)
    }

    pub fn has_work(&self) -> bool {
        !self.inquiry.judge.is_ready() || self.is_busy()
    }

    pub fn work(&mut self) {
        if !self.inquiry.judge.is_ready() {
            self.inquiry.judge.rehearse();
        } else if let Some(recovery) = self.recovery.as_mut().filter(|it| it.is_waiting()) {
            recovery.wait();
        } else if let Some(press) = self.waiting.pop_front() {
            self.carry_out(press);
        }
    }

    /// A press that does not fit the moment does nothing.
    fn carry_out(&mut self, press: Press) {
        match (press, &mut self.recovery) {
            (Press::Ask(node), None) => {
                self.inquiry.ask(node);
                self.panel = Panel::Card(node);
                kit::add_once(&mut self.done, press);
            }
            (Press::Guess(cause), None) => self.hear(self.inquiry.guess(cause), press),
            (Press::Alike, None) => self.hear(self.inquiry.claim_alike(), press),
            (Press::Remedy(index), Some(recovery)) if recovery.can_apply(index) => {
                recovery.apply(index);
                self.done.push(press);
            }
            (Press::Undo, Some(recovery)) if !recovery.is_cured() => {
                *recovery = Recovery::new(&self.night, &recovery.causes());
                self.done.retain(|it| !matches!(it, Press::Remedy(_) | Press::Undo));
                self.done.push(press);
            }
            _ => {}
        }
    }

    fn hear(&mut self, verdict: Verdict, press: Press) {
        if let Verdict::Proved(causes) = &verdict {
            self.recovery = Some(Recovery::new(&self.night, causes));
            self.done.push(press);
        } else if verdict.is_mistake() && !self.done.contains(&press) {
            self.mistakes += 1;
            self.done.push(press);
        }
        self.panel = Panel::Verdict(verdict);
    }

    /// `None` until the users are served again.
    pub fn score(&self) -> Option<Score> {
        let recovery = self.recovery.as_ref().filter(|it| it.is_cured())?;
        Some(Score {
            looks: self.inquiry.asked.len(),
            looks_max: self.case().looks_max,
            mistakes: self.mistakes,
            has_failed_remedy: recovery.applied.len() > 1 || self.done.contains(&Press::Undo),
        })
    }
}
