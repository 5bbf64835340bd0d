//! The search for the cause. It holds evidence, but neither the run nor the true cause, so it cannot give them away.

use super::cause::Cause;
use super::evidence::{Arrivals, Evidence, Topic};
use super::judge::{Findings, Judge};
use super::{Case, Name};
use kit::add_once;

pub struct Inquiry {
    pub case: &'static Case,
    pub evidence: Evidence,
    findings: Findings,
    pub judge: Judge,
    /// In the order of asking.
    pub asked: Vec<Name>,
}

/// The judge's reply to a guess.
#[derive(Clone, PartialEq)]
pub enum Verdict {
    /// She has seen these topics, in which the guess would differ.
    Differs { guess: Cause, topics: Vec<Topic> },
    /// The guess fits, and so do these.
    CouldBe { guess: Cause, rivals: Vec<Cause> },
    /// She has claimed that nothing can tell the fitting causes apart, but a node that she has not asked can.
    Distinguishable,
    /// These causes fit, and no node can tell them apart.
    Proved(Vec<Cause>),
}

impl Verdict {
    pub fn is_mistake(&self) -> bool {
        matches!(self, Self::Differs { .. } | Self::Distinguishable)
    }
}

impl Inquiry {
    pub fn new(case: &'static Case, evidence: Evidence, judge: Judge) -> Self {
        Self { case, findings: judge.findings(&evidence), evidence, judge, asked: Vec::new() }
    }

    pub fn ask(&mut self, node: Name) {
        add_once(&mut self.asked, node);
    }

    /// `None` until both ends have been asked.
    pub fn arrivals(&self, from: Name, to: Name) -> Option<Arrivals> {
        self.evidence.arrivals(from, to).filter(|_| Topic::Arrivals { from, to }.is_seen(&self.asked))
    }

    pub fn fitting(&self) -> Vec<Cause> {
        self.judge.fitting(&self.findings, &self.asked)
    }

    pub fn guess(&self, guess: Cause) -> Verdict {
        let mut topics = self.judge.contradictions(guess, &self.findings);
        topics.retain(|topic| topic.is_seen(&self.asked));
        if !topics.is_empty() {
            return Verdict::Differs { guess, topics };
        }
        let mut rivals = self.fitting();
        rivals.retain(|cause| *cause != guess);
        if rivals.is_empty() { Verdict::Proved(vec![guess]) } else { Verdict::CouldBe { guess, rivals } }
    }

    /// Judges the claim that asking everyone would leave the same causes.
    pub fn claim_alike(&self) -> Verdict {
        let fitting = self.fitting();
        if fitting == self.judge.fitting(&self.findings, &self.case.nodes()) {
            Verdict::Proved(fitting)
        } else {
            Verdict::Distinguishable
        }
    }

    /// `None` if she has seen all that matters.
    pub fn best_to_ask(&self) -> Option<Name> {
        self.judge.best_to_ask(&self.findings, &self.asked)
    }
}
