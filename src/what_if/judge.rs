//! Reads from a run's history what each request got.

use super::plan::{Clients, Due, Kind, Plan};
use super::trial::{Counted, Unmeasured};
use crate::i18n::{Lang, text};
use crate::session::{Operation, Returned, Session};
use crate::sim::{Micros, NodeId};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// A request that was due.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Request {
    /// What it does.
    pub kind: Kind,
    /// Whether it was due in the last quarter of the window.
    pub is_late_in_run: bool,
    /// From when it was due to its answer. `None` if it failed.
    pub took: Option<Micros>,
    /// What it got.
    pub fate: Fate,
}

/// What a request got.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Fate {
    /// A good answer, in time.
    Served,
    /// An error, a late answer, or none; or it never began.
    Failed,
    /// A value older than a confirmed save.
    Old,
    /// The same, where it shows that the save is gone.
    Lost,
}

/// The letters on Raft's request for a vote. Pre-votes have others.
const VOTE_REQUEST: &str = "V?";

pub(super) fn requests(run: &Session, plan: &Plan, counts_elections: bool) -> Result<Counted, Unmeasured> {
    let history = run.history(usize::MAX, Lang::En);
    let (each, service) = match &plan.clients {
        Clients::None => (Vec::new(), None),
        Clients::Automatic { service, open_max, .. } => (automatic(&history, *open_max, plan)?, Some(*service)),
        Clients::Scripted { dues, open_max, is_missing_lost } => {
            let missing = if *is_missing_lost { Fate::Lost } else { Fate::Old };
            (scripted(&history, dues, *open_max, missing, plan), None)
        }
    };
    if each.is_empty() {
        return Err(Unmeasured(text!("No request was due in this run.", "这次运行中没有任何请求。")));
    }
    let mut sent = run.space_time(plan.from, plan.until, usize::MAX).arrows;
    sent.retain(|arrow| is_counted(arrow.sent_at, plan));
    let calls = service.map(|service| sent.iter().filter(|arrow| arrow.to == service).count() as u32);
    let candidacies =
        sent.iter().filter(|arrow| arrow.letters == VOTE_REQUEST).map(|arrow| (arrow.from, arrow.sent_at));
    let elections = counts_elections.then(|| BTreeSet::from_iter(candidacies).len() as u32);
    Ok(Counted::Requests { each, messages: sent.len() as u32, calls, elections })
}

fn is_counted(at: Micros, plan: &Plan) -> bool {
    (plan.from..plan.until).contains(&at)
}

fn ended_at(operation: &Operation) -> Option<Micros> {
    operation.ended.map(|end| end.at)
}

/// Judges by the reply and its time alone. `operation` is `None` if the request never began.
fn judged(operation: Option<&Operation>, kind: Kind, due: Micros, plan: &Plan) -> Request {
    let answered_at = operation.filter(|operation| operation.is_served).and_then(ended_at);
    let took = answered_at.map(|at| at - due).filter(|took| *took <= plan.patience);
    let last_quarter = Micros(plan.until.0 - (plan.until.0 - plan.from.0) / 4);
    let fate = if took.is_some() { Fate::Served } else { Fate::Failed };
    Request { kind, is_late_in_run: due >= last_quarter, took, fate }
}

fn automatic(history: &[Operation], open_max: usize, plan: &Plan) -> Result<Vec<Request>, Unmeasured> {
    // For each client, when its open requests end.
    let mut open: BTreeMap<NodeId, Vec<Micros>> = BTreeMap::new();
    for operation in history {
        let ends = open.entry(operation.client).or_default();
        ends.retain(|end| *end >= operation.invoked.at);
        ends.push(ended_at(operation).unwrap_or(Micros::MAX));
        if ends.len() >= open_max {
            return Err(Unmeasured(text!(
                "A client had {open_max} requests open. It drops further ones, which would then not be counted. \
                 Try a shorter timeout, or fewer attempts.",
                "某个客户端同时有 {open_max} 个请求未完成。它会丢弃后来的请求，这些请求就统计不到了。请缩短超时，或减少尝试次数。"
            )));
        }
    }
    let counted = history.iter().filter(|operation| is_counted(operation.invoked.at, plan));
    Ok(counted.map(|operation| judged(Some(operation), Kind::Other, operation.invoked.at, plan)).collect())
}

/// The greatest value that a reload found, or zero.
fn newest_value(reload: &Operation) -> u64 {
    match reload.returned {
        Some(Returned::Value(value)) => value.unwrap_or(0),
        Some(Returned::Conflict(greatest)) => greatest,
        other => panic!("a lesson that is asked to reload says what it found, and not {other:?}"),
    }
}

fn scripted(history: &[Operation], dues: &[Due], open_max: usize, missing: Fate, plan: &Plan) -> Vec<Request> {
    let mut operations = history.iter();
    // When each request that the client accepted ended, if it did.
    let mut ends: Vec<Option<Micros>> = Vec::new();
    let mut previous_at = None;
    let mut confirmed = 0;
    let mut requests = Vec::new();
    for due in dues {
        let follows_previous = previous_at.replace(due.at) == Some(due.at);
        let previous_end = ends.last().copied().flatten();
        let due_at = if follows_previous { previous_end.unwrap_or(due.at).max(due.at) } else { due.at };
        let mut operation = None;
        if ends.iter().filter(|end| end.is_none_or(|end| end > due.at)).count() < open_max {
            operation = operations.next();
            ends.push(operation.and_then(ended_at));
        }
        let mut request = judged(operation, due.kind, due_at, plan);
        // A save that is confirmed late is still confirmed, and a late reload still shows that it is missing.
        if let Some(operation) = operation.filter(|operation| operation.is_served) {
            match due.kind {
                Kind::Save(value) => confirmed = value,
                Kind::Reload if newest_value(operation) < confirmed => request.fate = missing,
                _ => {}
            }
        }
        if is_counted(due.at, plan) {
            requests.push(request);
        }
    }
    debug_assert!(operations.next().is_none(), "a plan states how many requests its client accepts");
    requests
}
