//! Comparisons worth seeing side by side: lessons and settings put through the same scenario.

use super::Opening;
use crate::i18n::Text;
use crate::session::{LinkError, Param, Params, Session, SideBySide, Tally, script_of};
use crate::sim::{Input, Micros, NodeFault, NodeId, Schedule, Target};

/// Runs to be seen side by side.
#[derive(Debug)]
pub struct Comparison {
    /// Its name in addresses and on the command line.
    pub id: &'static str,
    /// Its title.
    pub title: Text,
    /// The scenario they all go through.
    pub happens: Text,
    /// What to look for, and the reason for the result.
    pub words: Text,
    /// Each run.
    pub sides: &'static [Side],
    /// The fault that strikes all of them, over and over.
    pub fault: Fault,
}

/// One of the runs.
#[derive(Debug)]
pub struct Side {
    /// Its name in the comparison.
    pub name: Text,
    /// Its lesson.
    pub lesson: &'static str,
    /// Its settings beside the defaults, as the command line takes them: `KEY=VALUE`, parted by spaces.
    pub settings: &'static str,
}

/// A fault that strikes over and over, and is mended each time.
#[derive(Copy, Clone, Debug)]
pub struct Fault {
    /// The time from one to the next, and before the first.
    pub every: Micros,
    /// How long it lasts.
    pub lasts: Micros,
    /// The kind of fault.
    pub what: Strikes,
}

/// The effect of such a fault.
#[derive(Copy, Clone, Debug)]
pub enum Strikes {
    /// The current leader crashes.
    Leader,
    /// This node crashes.
    Node(NodeId),
    /// This server is cut off from the others. The number is how many servers there are in all.
    CutOff(NodeId, u16),
}

impl Fault {
    /// The fault as an act upon a run.
    pub fn input(self) -> Input {
        let input = match self.what {
            Strikes::Leader => Input::Node(Target::Role(0), NodeFault::Crash),
            Strikes::Node(node) => Input::Node(Target::Node(node), NodeFault::Crash),
            Strikes::CutOff(node, servers) => {
                let others = (0..servers).map(NodeId).filter(|other| *other != node);
                Input::Partition(vec![vec![node], others.collect()])
            }
        };
        // `times: 0` repeats forever.
        Input::Every(Box::new(Schedule { every: self.every, times: 0, input, undo_after: Some(self.lasts) }))
    }
}

impl Side {
    /// Its settings; `None` when the lesson does not take them.
    pub fn params(&self, specs: &[Param]) -> Option<Params> {
        read_settings(specs, self.settings).ok()
    }
}

/// Reads `KEY=VALUE` pairs that are parted by spaces. The error is the first pair that the lesson does not take.
pub(crate) fn read_settings<'a>(specs: &[Param], settings: &'a str) -> Result<Params, &'a str> {
    let with = |params: Params, pair: &str| {
        let (key, word) = pair.split_once('=')?;
        let spec = specs.iter().find(|spec| spec.key == key)?;
        params.with(specs, key, spec.parse(word)?).ok()
    };
    settings.split_whitespace().try_fold(Params::defaults(specs), |params, pair| with(params, pair).ok_or(pair))
}

/// Runs that can be begun side by side.
pub struct Compared {
    /// The lesson of each, and its settings.
    pub sides: Vec<(&'static Opening, Params)>,
    /// The seed that they begin with, unless another is asked for.
    pub seed: u64,
    /// The inputs applied to all of them, with their times.
    acts: Vec<(Micros, Input)>,
}

/// Looks up a lesson's entry point.
pub type Find<'a> = &'a dyn Fn(&str) -> Option<&'static Opening>;

impl Compared {
    /// The runs of a comparison; `None` when a lesson is not here, or does not take the settings.
    pub fn known(comparison: &Comparison, find: Find) -> Option<Self> {
        let side = |side: &Side| {
            let opening = find(side.lesson)?;
            Some((opening, side.params(opening.params)?))
        };
        Some(Self {
            sides: comparison.sides.iter().map(side).collect::<Option<_>>()?,
            seed: 1,
            acts: vec![(Micros::ZERO, comparison.fault.input())],
        })
    }

    /// Runs with the settings of these links. They all use the seed and inputs of the first.
    pub fn of_links<'a>(links: impl IntoIterator<Item = (&'static Opening, &'a str)>) -> Result<Self, LinkError> {
        let mut compared = Self { sides: Vec::new(), seed: 1, acts: Vec::new() };
        for (opening, link) in links {
            let run = (opening.load_link)(link)?;
            if compared.sides.is_empty() {
                let acts = script_of(link)?.0.into_iter();
                compared.acts = acts.map(|entry| (entry.at, entry.input)).collect();
                compared.seed = run.seed();
            }
            compared.sides.push((opening, run.params().clone()));
        }
        Ok(compared)
    }

    /// The runs at their beginning.
    pub fn begin(&self, seed: u64) -> SideBySide {
        let open = |(opening, params): &(&Opening, Params)| {
            let mut run = (opening.open)(params.clone(), seed).expect("these settings were checked");
            // Only the run of an old link itself keeps its timers.
            if seed == self.seed && params.has_old_timers() {
                run.keep_old_timers();
            }
            run
        };
        let runs = self.sides.iter().map(open);
        SideBySide::new(runs.collect(), self.acts.clone())
    }
}

/// The longest time in which a run served no request; `None` if nobody has made one, as in a lesson without clients.
pub fn longest_unserved(run: &Session, tally: &Tally) -> Option<Micros> {
    let requests = tally.served + tally.fallbacks + tally.failed + tally.pending;
    (requests > 0).then(|| tally.longest_unserved(run.status().now))
}
