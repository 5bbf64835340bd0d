//! The run of one trial: ordinary settings and an ordinary script, and which of its requests count.

use crate::i18n::Text;
use crate::session::words::print_span;
use crate::sim::{Micros, NodeId};

/// What a question makes of a case.
#[derive(Clone, PartialEq, Debug)]
pub struct Plan {
    /// The lesson that is run.
    pub lesson: &'static str,
    /// Its settings beside the defaults, as the command line takes them: `KEY=VALUE`, parted by spaces.
    pub settings: String,
    /// The acts, apart from the requests of [`Clients::Scripted`].
    pub script: Script,
    /// Where the requests come from.
    pub clients: Clients,
    /// A request counts if it is due at this time or later. The incident begins about then.
    pub from: Micros,
    /// A request counts if it is due before this time. The run goes on for the `patience`.
    pub until: Micros,
    /// A request that takes longer has failed.
    pub patience: Micros,
    /// The time from which the page plays the run: just before the incident.
    pub watch_from: Micros,
    /// What happens in this very run, in a sentence or two.
    pub caption: Text,
    /// The names of the nodes in each site; empty if the question has no sites.
    pub sites: Vec<Vec<String>>,
}

/// Requests come by the clock, since a client that waits for its answer would hide an outage.
#[derive(Clone, PartialEq, Debug)]
pub enum Clients {
    /// No requests are counted.
    None,
    /// The lesson's clients send requests by themselves, without waiting for earlier ones.
    Automatic {
        /// The node whose load is counted.
        service: NodeId,
        /// A client with so many open requests drops the next, so such a trial is refused.
        open_max: usize,
        /// Whether all attempts together could need more than the service has. If not, no overload lasts.
        can_overload: bool,
    },
    /// The script gives the requests to `C1`, which works through them one at a time.
    Scripted {
        /// The requests, in order of time.
        dues: Vec<Due>,
        /// With so many unfinished requests, the one under way included, the client drops the next.
        open_max: usize,
        /// Whether a reload that misses a confirmed save shows that save to be lost, and not only late.
        is_missing_lost: bool,
    },
}

/// A scripted request.
#[derive(Clone, PartialEq, Debug)]
pub struct Due {
    /// When the user wants it. If the request before it has the same time, it is due when that one ends.
    pub at: Micros,
    /// What it does.
    pub kind: Kind,
    /// The request in the lesson's words, such as `put x 7`.
    pub words: String,
}

/// What a request does.
#[derive(Copy, Clone, PartialEq, Eq, Debug, serde::Serialize, serde::Deserialize)]
pub enum Kind {
    /// Writes a value that is greater than all earlier ones.
    Save(u64),
    /// Reads that value.
    Reload,
    /// Anything else.
    Other,
}

/// Acts in the syntax of scripts, each with its time, in any order.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Script(Vec<(Micros, String)>);

impl Script {
    /// Adds an act. Acts of one moment keep their order.
    pub fn add(&mut self, at: Micros, act: impl Into<String>) {
        self.0.push((at, act.into()));
    }
}

impl Plan {
    /// When the run ends: the last request that counts has had its time by then.
    pub fn end(&self) -> Micros {
        self.until + self.patience
    }

    /// The whole script, as `netsplit run --script` reads it.
    pub fn script_text(&self) -> String {
        let mut acts = self.script.0.clone();
        if let Clients::Scripted { dues, .. } = &self.clients {
            acts.extend(dues.iter().map(|due| (due.at, format!("request C1 {}", due.words))));
        }
        acts.retain(|(at, _)| *at <= self.end());
        acts.sort_by_key(|(at, _)| *at);
        acts.push((self.end(), "end".to_owned()));
        acts.iter().map(|(at, act)| format!("{} {act}\n", print_span(*at))).collect()
    }
}
