//! What the users got: the good answers in each bar of time.

use super::WINDOW_BARS;
use super::run::Run;
use crate::i18n::{Lang, say};
use crate::session::{Operation, RunReader};
use crate::sim::Micros;
use kit::session::export::note_values;

/// Shares of the good answers that the same run gives without a fault.
const ALERT_BELOW_PERCENT: u32 = 80;
const RECOVERED_FROM_PERCENT: u32 = 90;

/// What counts as a good answer.
#[derive(Copy, Clone)]
pub enum Good {
    /// A reply that serves the client, comes in time, and passes the test.
    Reply { patience_ms: u64, is_right: fn(&Operation) -> bool },
    /// A note with this name, whose values in JSON have this part.
    Note { name: &'static str, values: &'static str },
}

impl Good {
    pub const fn within(patience_ms: u64) -> Self {
        Self::Reply { patience_ms, is_right: |_| true }
    }

    fn times(self, run: &Run) -> Vec<Micros> {
        let run = &*run.session;
        match self {
            Self::Reply { patience_ms, is_right } => {
                let right = run.history(usize::MAX, Lang::En).into_iter().filter(|it| it.is_served && is_right(it));
                let is_in_time = |asked: Micros, at: Micros| at <= asked + Micros::from_ms(patience_ms);
                right.filter_map(|it| Some(it.ended?.at).filter(|at| is_in_time(it.invoked.at, *at))).collect()
            }
            Self::Note { name, values } => {
                let is_good = |id| note_values(run, id).is_some_and(|note| note.0 == name && note.1.contains(values));
                RunReader::of(run).records().filter(|it| is_good(it.id)).map(|it| it.at).collect()
            }
        }
    }
}

/// The good answers in each whole bar of a run.
pub fn bars(run: &Run) -> Vec<u32> {
    let (from_ms, bar_ms) = (run.case.bars_from_ms(), run.case.bar_ms);
    let mut bars = vec![0; ((run.now_ms() - from_ms) / bar_ms) as usize];
    for since_ms in run.case.good.times(run).into_iter().filter_map(|at| at.as_ms().checked_sub(from_ms)) {
        if let Some(bar) = bars.get_mut((since_ms / bar_ms) as usize) {
            *bar += 1;
        }
    }
    bars
}

/// The bars of a run, and those of the same run without a fault.
#[derive(Clone, PartialEq, Debug)]
pub struct Users {
    pub good: Vec<u32>,
    pub usual: Vec<u32>,
}

fn in_window(bars: &[u32]) -> u32 {
    bars.iter().rev().take(WINDOW_BARS as usize).sum()
}

impl Users {
    fn reach(&self, percent: u32) -> bool {
        100 * self.good_count() >= percent * self.usual_count()
    }

    pub fn raise_alert(&self) -> bool {
        !self.reach(ALERT_BELOW_PERCENT)
    }

    pub fn have_recovered(&self) -> bool {
        self.reach(RECOVERED_FROM_PERCENT)
    }

    /// The good answers of the last bars.
    pub fn figure(&self, lang: Lang) -> String {
        match self.good_count() {
            1 => say!(lang, "1 good answer", "1 个正常答复"),
            count => say!(lang, "{count} good answers", "{count} 个正常答复"),
        }
    }

    pub fn good_count(&self) -> u32 {
        in_window(&self.good)
    }

    pub fn usual_count(&self) -> u32 {
        in_window(&self.usual)
    }
}
