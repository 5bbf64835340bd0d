//! Messages, timers, requests and notes.

use super::{Plan, Snapshot, Strategy};
use engine::sim::{Micros, NodeId};
use serde::{Deserialize, Serialize};

/// A message between two nodes.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Message {
    /// Tells a runtime to start a process.
    Start {
        /// The number of the new process.
        incarnation: u32,
        /// The first worker's incarnation, which the second worker calls.
        peer: u32,
    },
    /// Tells a runtime to end this incarnation. It also acknowledges a repeated exit report.
    Kill(u32),
    /// This incarnation has finished starting.
    Started(u32),
    /// A process has ended.
    Exit {
        /// The number of the process.
        incarnation: u32,
        /// Whether the report is a repetition, which asks for an acknowledgement.
        repeated: bool,
    },
    /// Calls this incarnation of the first worker.
    Call(u32),
    /// The incarnation that was called, and whether it was running.
    Return(u32, bool),
    /// A health check. The kubelet's clock reading identifies the round.
    Probe(Micros),
    /// The answer to a probe.
    Health {
        /// The round of the probe.
        round: Micros,
        /// Whether the process works.
        live: bool,
        /// Whether the process can serve requests.
        ready: bool,
    },
    /// Checks the connection to the database.
    Ping,
    /// The database is reachable.
    Pong,
    /// Asks the database for the startup data of this incarnation.
    Job(u32),
    /// The startup data of this incarnation.
    Done(u32),
    /// A round of probes, and a bit for each worker that was ready in it.
    Endpoints(Micros, u32),
    /// A user's request, by number.
    Ask(u32),
    /// The answer to that request.
    Answer(u32),
    /// Subscribes a host to a cache.
    Watch,
    /// The contents of the store.
    State(Snapshot),
    /// A plan that a controller computed from the version before it.
    Propose(Plan),
    /// The store has rejected a plan.
    Conflict,
    /// A host has stopped the instance with this name and uid for good.
    Stopped(u8, u32),
    /// A host's heartbeat before edition 3, which does not say how old it is.
    Alive,
    /// A host's heartbeat, with the revision of the snapshot that it answers.
    AliveAt(u32),
}

/// A timer of a node.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// A supervised worker does its periodic work.
    Work,
    /// An unanswered command or report is sent again.
    Repeat,
    /// A slow start ends.
    Loaded,
    /// The kubelet begins a round of probes.
    Probe,
    /// The wait for an answer ends.
    Timeout,
    /// The earliest pause or startup deadline ends.
    Deadline,
    /// The database finishes the job in this lane.
    Job(u8),
    /// The store publishes its contents again, or a host subscribes again.
    Resync,
}

/// A request from a user or an operator.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Makes a worker's process crash once.
    Exit,
    /// Starts a root that has given up.
    Start,
    /// Changes a supervisor's strategy.
    Strategy(Strategy),
    /// Sends a request through the balancer.
    Ask,
    /// Restarts this many workers.
    Redeploy(u8),
    /// Changes the number of missed probes that leads to a kill.
    Threshold(u8),
    /// Changes the limit on concurrent starts; zero removes it.
    Limit(u8),
    /// Changes the desired number of replicas.
    Scale(u8),
    /// Changes the desired image.
    Image(u8),
    /// Declares a host lost. Hosts are numbered from one.
    Forget(u8),
}

/// The reason for a kill.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Cause {
    /// A strategy, a shutdown or a redeployment requires it.
    Planned,
    /// Too many liveness checks have failed.
    Liveness,
    /// The startup deadline has passed.
    Startup,
}

/// A noteworthy event.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// A runtime launches this incarnation.
    Launched(u32),
    /// A worker's process crashes.
    Crashed,
    /// A parent starts this child.
    Starts(NodeId),
    /// A parent learns that this child is running.
    Up(NodeId),
    /// A parent kills this child.
    Kills(NodeId, Cause),
    /// A parent learns that this child has stopped as intended.
    Gone(NodeId),
    /// A parent learns that this child has exited unexpectedly.
    Exited(NodeId),
    /// A supervisor has exceeded its restart intensity.
    GivesUp,
    /// The kubelet declines a redeployment, because some workers are not running.
    Busy,
    /// The store accepts the plan of this controller.
    Accepted(NodeId),
    /// The store rejects the plan of this controller.
    Rejected(NodeId),
    /// The operator declares this host lost.
    Forgotten(NodeId),
    /// A host ignores this outdated plan version.
    Ignored(u32),
}
