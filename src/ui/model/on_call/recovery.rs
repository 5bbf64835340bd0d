//! Applies remedies to the run. If several causes fit the evidence, each has a run, and a remedy must cure them all.

use super::WINDOW_BARS;
use super::cause::Cause;
use super::night::Night;
use super::run::Run;
use super::users::{self, Users};

/// From a remedy to the bars that judge it.
const SETTLING_BARS: u64 = 4;

pub struct Recovery {
    /// One for each cause that fits.
    pub branches: Vec<Branch>,
    quiet: Run,
    pub applied: Vec<Applied>,
    /// How many bars are still to be played before the last remedy is judged.
    bars_left: u64,
}

pub struct Branch {
    pub cause: Cause,
    pub run: Run,
    pub users: Users,
}

pub struct Applied {
    /// Its index among the case's remedies.
    pub remedy: usize,
    /// How many bars there were before it.
    pub at_bar: usize,
    /// The causes that it cured. `None` until that is known.
    pub cured: Option<Vec<Cause>>,
}

impl Recovery {
    pub fn new(night: &Night, causes: &[Cause]) -> Self {
        let branch = |&cause: &Cause| {
            let run = night.quiet.onset.unmonitored_fork().with(cause, night.draw.take());
            Branch { cause, users: Users { good: users::bars(&run), usual: night.quiet.usual().to_vec() }, run }
        };
        Self {
            branches: causes.iter().map(branch).collect(),
            quiet: night.quiet.run.fork(),
            applied: Vec::new(),
            bars_left: 0,
        }
    }

    pub fn causes(&self) -> Vec<Cause> {
        self.branches.iter().map(|branch| branch.cause).collect()
    }

    /// Whether a remedy has yet to be judged.
    pub fn is_waiting(&self) -> bool {
        self.bars_left > 0
    }

    pub fn is_cured(&self) -> bool {
        self.applied.last().and_then(|it| it.cured.as_ref()).is_some_and(|cured| cured.len() == self.branches.len())
    }

    pub fn can_apply(&self, remedy: usize) -> bool {
        let is_new = remedy < self.quiet.case.remedies.len() && self.applied.iter().all(|it| it.remedy != remedy);
        is_new && !self.is_waiting() && !self.is_cured()
    }

    pub fn apply(&mut self, remedy: usize) {
        let case = self.quiet.case;
        for branch in &mut self.branches {
            branch.run.act(&case.remedies[remedy].acts(case, branch.cause));
        }
        self.applied.push(Applied { remedy, at_bar: self.branches[0].users.good.len(), cured: None });
        self.bars_left = SETTLING_BARS + WINDOW_BARS;
    }

    /// Plays one more bar of the wait.
    pub fn wait(&mut self) {
        let until_ms = self.quiet.now_ms() + self.quiet.case.bar_ms;
        self.quiet.play_until(until_ms);
        let usual = users::bars(&self.quiet);
        for branch in &mut self.branches {
            branch.run.play_until(until_ms);
            branch.users = Users { good: users::bars(&branch.run), usual: usual.clone() };
        }
        self.bars_left -= 1;
        if let Some(last) = self.applied.last_mut().filter(|_| self.bars_left == 0) {
            last.cured = Some(self.branches.iter().filter(|it| it.users.have_recovered()).map(|it| it.cause).collect());
        }
    }
}
