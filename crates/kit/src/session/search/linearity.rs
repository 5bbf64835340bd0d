//! Describes whether a run's client history is linearizable.

use crate::session::api::history::{Operation, Outcome};
use crate::session::lesson::traits::Taught;
use crate::session::run::session::Session;
use engine::checks::linearizable::{Counterexample, Judged, Verdict};
use engine::i18n::Lang;
use engine::sim::Micros;
use serde::{Deserialize, Serialize};

/// The result of checking a run's history.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Linearity {
    /// Up to when the run was looked at.
    pub until: Micros,
    /// How many operations there were.
    pub operations: u32,
    /// How many of them have no known end.
    pub unknown: u32,
    /// How many configurations were explored.
    pub explored: u64,
    pub verdict: LinearVerdict,
}

/// Whether a history is linearizable, with the evidence.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LinearVerdict {
    /// Linearizable in this order, omitting operations that need not have taken effect.
    Yes(Vec<LinearCall>),
    /// It is not.
    No(Box<LinearFailure>),
    /// As many configurations were explored as were allowed, without an end.
    GaveUp,
}

/// Why a history is not linearizable.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct LinearFailure {
    /// The operation whose answer no order explains.
    pub stuck: LinearCall,
    /// A valid order of the operations before that answer.
    pub before: Vec<LinearCall>,
    /// A subset of the operations that is not linearizable, whichever of the others are left out.
    pub core: Vec<LinearCall>,
    /// Whether `stuck` is known to be the first answer that fails.
    pub is_longest: bool,
    /// Whether `core` is known to be minimal.
    pub is_smallest: bool,
}

/// One operation.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct LinearCall {
    /// The requesting client.
    pub client: String,
    pub request: String,
    /// The reply, if there was one.
    pub reply: Option<String>,
    /// When it was asked.
    pub called: Micros,
    /// The step to seek to in order to land just after the request.
    pub step: u32,
    /// When it was answered.
    pub returned: Option<Micros>,
}

/// Why there is nothing to judge.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Unjudged {
    /// Clients read and write nothing here: there is no single copy to compare with.
    NoModel,
    /// No requests have been made yet.
    NoCalls,
    /// The run could not be read.
    Unread,
}

/// Checks the client history up to the moment at which a run was shared.
pub fn linearity<L: Taught>(link: &str, limit: u64, lang: Lang) -> Result<Linearity, Unjudged> {
    let run = Session::open::<L>(link).map_err(|_| Unjudged::Unread)?;
    let run = &run;
    let trace = run.branch().trace.typed::<L>();
    let judged = L::linearizable(&mut trace.0.range(0, run.state.at.records), limit);
    describe(run, &judged.ok_or(Unjudged::NoModel)?, lang)
}

fn describe(run: &Session, judged: &Judged, lang: Lang) -> Result<Linearity, Unjudged> {
    if judged.calls.is_empty() {
        // Client requests in this mode might not be reads and writes.
        let has_requests = !run.history_now(1, lang).is_empty();
        return Err(if has_requests { Unjudged::NoModel } else { Unjudged::NoCalls });
    }
    let history = run.history_now(usize::MAX, lang);
    let call = |index: &usize| {
        let record = judged.calls[*index];
        let found = history.iter().find(|one| u64::from(one.invoked.record.0) == record);
        found.map(call_of)
    };
    let calls = |indexes: &[usize]| indexes.iter().filter_map(call).collect::<Vec<_>>();
    let verdict = match &judged.report.verdict {
        Verdict::Linearizable(order) => LinearVerdict::Yes(calls(order)),
        Verdict::Not(found) => {
            let Counterexample { stuck, order, core, .. } = &**found;
            LinearVerdict::No(Box::new(LinearFailure {
                stuck: call(stuck).ok_or(Unjudged::Unread)?,
                before: calls(order),
                core: calls(core),
                is_longest: found.is_longest,
                is_smallest: found.is_smallest,
            }))
        }
        Verdict::GaveUp(_) => LinearVerdict::GaveUp,
    };
    Ok(Linearity {
        until: run.now,
        operations: count(judged.calls.len()),
        unknown: count(judged.unknown),
        explored: judged.report.explored,
        verdict,
    })
}

fn call_of(operation: &Operation) -> LinearCall {
    LinearCall {
        client: operation.name.clone(),
        request: operation.request.clone(),
        reply: match &operation.outcome {
            Outcome::Answered(words) => Some(words.clone()),
            Outcome::Unknown | Outcome::Pending => None,
        },
        called: operation.invoked.at,
        step: operation.invoked.step + 1,
        returned: operation.ended.map(|end| end.at),
    }
}

fn count(of: usize) -> u32 {
    u32::try_from(of).unwrap_or(u32::MAX)
}
