//! Checkpoints: states of a run to go back to, thinned as the run grows.

use std::rc::Rc;

/// The distance between checkpoints in a short run, in steps.
const INTERVAL_MIN: u32 = 128;
/// The number of checkpoints at which every other one is dropped.
const COUNT_MAX: usize = 128;
/// The total memory at which every other checkpoint is dropped, in units of about 200 bytes.
const WEIGHT_MAX: usize = 400_000;

/// States by the number of steps that led to them.
#[derive(Clone)]
pub(super) struct Checkpoints<S> {
    /// In order of steps.
    kept: Vec<(u32, Rc<S>)>,
    /// The steps of those that are never dropped.
    pinned: Vec<u32>,
    interval: u32,
    /// An estimate of the memory of all checkpoints, in the units of `WEIGHT_MAX`.
    weight: usize,
}

impl<S: Clone> Checkpoints<S> {
    pub fn new(start: S) -> Self {
        Self { kept: vec![(0, Rc::new(start))], pinned: Vec::new(), interval: INTERVAL_MIN, weight: 0 }
    }

    /// Saves `state` if a checkpoint is due. `weight` estimates its memory.
    pub fn offer(&mut self, steps: u32, state: &S, weight: fn(&S) -> usize) {
        if !steps.is_multiple_of(self.interval) {
            return;
        }
        let index = self.kept.partition_point(|(kept, _)| *kept < steps);
        let known = self.kept.get(index).is_some_and(|(kept, _)| *kept == steps);
        if known {
            return;
        }
        self.kept.insert(index, (steps, Rc::new(state.clone())));
        self.weight += weight(state);
        if self.kept.len() > COUNT_MAX || self.weight > WEIGHT_MAX {
            self.weight /= 2;
            self.interval *= 2;
            let interval = self.interval;
            self.kept.retain(|(steps, _)| steps.is_multiple_of(interval) || self.pinned.contains(steps));
        }
    }

    /// Saves the newest state and never drops it, because the steps before it are costly to repeat.
    pub fn pin(&mut self, steps: u32, state: &S) {
        self.pinned.push(steps);
        self.kept.push((steps, Rc::new(state.clone())));
    }

    /// The latest state at or before `steps`. There is always the start.
    pub fn before(&self, steps: u32) -> Option<(u32, Rc<S>)> {
        let count = self.kept.partition_point(|(kept, _)| *kept <= steps);
        let (steps, state) = self.kept.get(count.checked_sub(1)?)?;
        Some((*steps, Rc::clone(state)))
    }

    /// Those at or before `steps`, for a branch that grows from there.
    pub fn prefix(&self, steps: u32) -> Self {
        let count = self.kept.partition_point(|(kept, _)| *kept <= steps);
        Self {
            kept: self.kept[..count].to_vec(),
            pinned: self.pinned.clone(),
            interval: self.interval,
            weight: self.weight,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pinned_state_outlives_thinning() {
        let mut checkpoints = Checkpoints::new(0);
        checkpoints.pin(7, &7);
        for steps in 8..100_000 {
            checkpoints.offer(steps, &steps, |_| 1);
        }
        assert_eq!(checkpoints.before(200), Some((7, Rc::new(7))));
    }

    #[test]
    fn stay_few_and_near() {
        let mut checkpoints = Checkpoints::new(0_u32);
        for steps in 1..=100_000 {
            checkpoints.offer(steps, &steps, |_| 1);
        }
        assert!(checkpoints.kept.len() <= COUNT_MAX);
        let mut heavy = Checkpoints::new(0_u32);
        for steps in 1..=100_000 {
            heavy.offer(steps, &steps, |_| 20_000);
        }
        assert!((5..=40).contains(&heavy.kept.len()), "{}", heavy.kept.len());
        for steps in (0..100_000).step_by(777) {
            let (at, state) = checkpoints.before(steps).expect("there is always the start");
            assert_eq!(at, *state);
            assert!(at <= steps && steps - at <= 1024, "{at} for {steps}");
        }
    }
}
