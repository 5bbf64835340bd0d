//! A second judge of a run, which sees only the clients' requests and answers. A monitor that reads the nodes' state can
//! share a protocol's wrong belief, and this cannot.

use super::traits::Claims;
use core::hash::{Hash, Hasher};
use engine::checks::linearizable::Verdict;
use engine::checks::{Monitor, Signal, Watch};
use engine::i18n::Text;
use engine::sim::{Protocol, Record, What, World};

/// The judge's name where a search reports a violation.
pub const ID: &str = "history";
/// How many configurations the checker of linearizability may explore for a key.
const CONFIGURATIONS_MAX: u64 = 10_000;

/// Reads the records of requests and answers, of which the last is an answer. Returns what that answer breaks.
type Judge<P> = fn(&[Record<P>]) -> Option<Text>;

/// What a lesson promises of its clients' history: see [`Claims::history_judge`].
#[derive(Clone)]
pub struct HistoryJudge<P: Protocol> {
    judge: Judge<P>,
    ends_promise: fn(&World<P>, &[Record<P>]) -> bool,
    /// `None` once the promise has ended.
    history: Option<Vec<Record<P>>>,
}

impl<P: Protocol> HistoryJudge<P> {
    /// A promise that holds until a disk loses data.
    pub fn new(judge: Judge<P>) -> Self {
        Self { judge, ends_promise: |world, _| world.last_data_loss().is_some(), history: Some(Vec::new()) }
    }

    /// The promise that the history is linearizable, by [`Claims::linearizable`].
    pub fn linearizable<L: Claims<P = P>>() -> Self {
        Self::new(|history| {
            let judged = L::linearizable(&mut history.iter(), CONFIGURATIONS_MAX)?;
            matches!(judged.report.verdict, Verdict::Not(_))
                .then(|| Text::new("The clients' history is not linearizable.", "客户端的历史不满足线性一致性。"))
        })
    }

    /// Lets the promise end with the first step for which `ends_promise` is true, and not with a loss of data.
    pub fn until(self, ends_promise: fn(&World<P>, &[Record<P>]) -> bool) -> Self {
        Self { ends_promise, ..self }
    }

    /// The first thing that it objects to in a whole run, even if the promise had ended by then.
    pub fn objection<'a>(&self, records: impl Iterator<Item = &'a Record<P>>) -> Option<Text> {
        read(self.judge, &mut Vec::new(), records)
    }

    /// The judge as a property.
    pub fn into_watch(self) -> Watch<P> {
        let claim = Text::new("Clients are told what the lesson promises.", "客户端得到的答复符合本课的保证。");
        Watch::always(ID, Text::new("History", "历史"), claim, self)
    }
}

/// Only exhaustive searches hash a monitor, and they have no such judge.
impl<P: Protocol> Hash for HistoryJudge<P> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.history.as_ref().map(Vec::len).hash(hasher);
    }
}

impl<P: Protocol> Monitor<P> for HistoryJudge<P> {
    fn observe(&mut self, world: &World<P>, records: &[Record<P>]) -> Signal {
        if (self.ends_promise)(world, records) {
            self.history = None;
        }
        let Some(history) = &mut self.history else {
            return Signal::Quiet;
        };
        read(self.judge, history, records.iter()).map_or(Signal::Quiet, Signal::Hit)
    }
}

/// Adds the requests and answers among the records to the history, until the judge objects to an answer.
fn read<'a, P: Protocol>(
    judge: Judge<P>,
    history: &mut Vec<Record<P>>,
    records: impl Iterator<Item = &'a Record<P>>,
) -> Option<Text> {
    for record in records {
        if matches!(record.what, What::Invoked { .. } | What::Replied { .. }) {
            history.push(record.clone());
        }
        if matches!(record.what, What::Replied { reply: Some(_), .. })
            && let Some(why) = judge(history)
        {
            return Some(why);
        }
    }
    None
}
