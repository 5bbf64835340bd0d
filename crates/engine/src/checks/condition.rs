//! A line of a task's checklist, as the learner sees it.

use crate::sim::Micros;

/// One thing that a task asks for.
#[derive(Clone, PartialEq, Debug)]
pub struct TaskCondition {
    /// Whether it holds now.
    pub is_met: bool,
    /// What is asked, in a few words, and how things stand: "no server leads (S5 still does)".
    pub words: String,
    /// By when it will be met, if that takes nothing but time.
    pub met_at: Option<Micros>,
    /// Whether it can never hold again in this run.
    pub is_lost: bool,
    /// For a wait: its span, and when it began.
    pub wait: Option<(Micros, Option<Micros>)>,
}

impl TaskCondition {
    /// A condition that holds now, or does not.
    pub fn new(is_met: bool, words: impl Into<String>) -> Self {
        Self { is_met, words: words.into(), met_at: None, is_lost: false, wait: None }
    }
}
