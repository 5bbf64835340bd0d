//! What the tests of the explorer on lessons share.

use netsplit::checks::Verdict;
use netsplit::explore::{Bounds, Budgets, Expanded};
use netsplit::lessons::{self, Entry};
use netsplit::session::{ExploreAsk, ExploreOutcome, Params, PropertyView, Session};
use rayon::prelude::*;

/// Budgets that allow only the delivery of messages and restarts.
pub const ZERO_BUDGETS: Budgets =
    Budgets { drops: 0, duplicates: 0, crashes: 0, timers: 0, requests: 0, lies: 0, disks: 0 };

/// Runs the explorer's jobs on Rayon's threads.
pub fn in_parallel(jobs: usize, job: &(dyn Fn(usize) -> Expanded + Sync)) -> Vec<Expanded> {
    (0..jobs).into_par_iter().map(job).collect()
}

/// A lesson and its parameters. `settings` are pairs such as `("nodes", "3")`.
pub fn lesson_with(id: &str, settings: &[(&str, &str)]) -> (&'static Entry, Params) {
    let entry = lessons::find(id).expect("there is such a lesson");
    let mut params = Params::defaults(entry.params);
    for (key, word) in settings {
        let spec = entry.params.iter().find(|spec| spec.key == *key);
        let value = spec.and_then(|spec| spec.parse(word)).expect("a value");
        params = params.with(entry.params, key, value).expect("it is allowed");
    }
    (entry, params)
}

/// Explores at most `states_max` states of a lesson.
pub fn explored(id: &str, settings: &[(&str, &str)], budgets: Budgets, states_max: u64) -> ExploreOutcome {
    let bounds = Bounds { states_max, ..Bounds::default() };
    explored_within(id, settings, budgets, bounds)
}

/// Explores a lesson's states within `bounds`.
pub fn explored_within(id: &str, settings: &[(&str, &str)], budgets: Budgets, bounds: Bounds) -> ExploreOutcome {
    let (entry, params) = lesson_with(id, settings);
    let options = ExploreAsk { seed: 1, budgets, bounds, property: None };
    (entry.explore)(&params, &options, &mut |_| None, &in_parallel).expect("these parameters are allowed")
}

/// A property and its verdict at the current step of a run.
pub fn view(session: &Session, property: &str) -> PropertyView {
    let views = session.properties().into_iter();
    let mut views = views.filter(|view| view.id == property);
    views.next().expect("the lesson claims it")
}

/// Whether the property is violated.
pub fn is_violated(view: &PropertyView) -> bool {
    matches!(view.verdict, Verdict::Violated(..))
}
