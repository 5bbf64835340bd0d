//! A runtime with its application process, and a parent's record of that process.
//!
//! The runtime is the part of a node that starts and kills the process on its parent's command. Each start is a new
//! incarnation, with a higher number. A bug in the process is injected as a `Lie`.
//!
//! The parent is a supervisor or the kubelet. It sends `Start` and `Kill`, and the runtime reports `Started` and
//! `Exit`. Either can be lost. So the parent repeats a command until it is answered, and a supervised runtime repeats
//! `Exit` until a command acknowledges it.

use super::{Cause, Disk, Healing, Message, Mode, Note, Timer, Variant, old};
use engine::sim::{Cx, Lie, Micros, NodeId};

/// The process crashes, and crashes again at every start.
pub const CRASHES: Lie = Lie(1);
/// The process hangs until it is killed.
pub const HANGS: Lie = Lie(2);
/// The process needs extra time to start.
pub const STARTS_SLOWLY: Lie = Lie(3);

const SLOW_START: Micros = Micros::from_ms(3_500);
/// The interval of a supervised worker's calls, and of repeated commands and reports.
pub(super) const TICK: Micros = Micros::from_s(1);
/// The `peer` in the start command of a process that calls no other.
pub(super) const NO_PEER: u32 = 0;
// In a supervision tree, the second worker keeps calling the first.
const CALLEE: NodeId = NodeId(0);
const CALLER: NodeId = NodeId(1);
// Whether a timer repeats a report, which then asks for an acknowledgement.
const REPEATED: bool = true;
pub(super) const NOT_REPEATED: bool = false;

/// The true state of a process.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum Phase {
    /// No process exists.
    #[default]
    Stopped,
    /// It is loading data or starting its children.
    Starting,
    /// It works.
    Running,
    /// It exists, but answers nothing.
    Hung,
    /// It is stopping its children and will then exit.
    Stopping,
}

/// A worker or a supervisor.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Process {
    /// Its state.
    pub phase: Phase,
    /// The incarnation that it calls.
    pub peer: u32,
    /// Whether that incarnation has refused a call.
    pub refused: bool,
    /// Whether its last ping to the database is unanswered.
    pub pinging: bool,
    /// The times of a supervisor's recent restarts.
    pub restarts: Vec<Micros>,
    last_probe: Option<Answered>,
}

/// What a process has answered to the probe of a round.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
struct Answered {
    round: Micros,
    ready: bool,
}

/// The state of a process as its parent knows it.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum Status {
    /// It waits to be started.
    #[default]
    Stopped,
    /// The start command is unanswered.
    Starting,
    /// It has reported its start.
    Running,
    /// It waits to be killed.
    Doomed,
    /// The kill command is unanswered.
    Stopping,
}

/// A parent's record of a child. Only the kubelet uses the last three fields.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Child {
    /// The latest incarnation.
    pub incarnation: u32,
    /// Its known state.
    pub status: Status,
    /// The parent's clock reading when the child was last started, came up or ended.
    pub since: Micros,
    /// The number of failures in a row.
    pub failures: u32,
    /// The pause between its last exit and its next start.
    pub pause: Micros,
}

impl Child {
    pub(super) fn deployed() -> Self {
        Self { incarnation: 1, status: Status::Running, ..Self::default() }
    }

    pub(super) fn start(&mut self, id: NodeId, peer: u32, cx: &mut Cx<Healing>) {
        self.incarnation += 1;
        self.status = Status::Starting;
        cx.note(Note::Starts(id));
        self.command(id, peer, cx);
    }

    pub(super) fn kill(&mut self, id: NodeId, cause: Cause, cx: &mut Cx<Healing>) {
        self.status = Status::Stopping;
        cx.note(Note::Kills(id, cause));
        cx.send(id, Message::Kill(self.incarnation));
    }

    /// Sends the unanswered command, if there is one.
    pub(super) fn command(&self, id: NodeId, peer: u32, cx: &mut Cx<Healing>) {
        let incarnation = self.incarnation;
        match self.status {
            Status::Starting => cx.send(id, Message::Start { incarnation, peer }),
            Status::Stopping => cx.send(id, Message::Kill(incarnation)),
            _ => {}
        }
    }

    /// Applies a runtime's report, and returns the note of what has changed: none for a duplicate or an older
    /// incarnation.
    pub(super) fn learn(&mut self, id: NodeId, report: &Message, cx: &mut Cx<Healing>) -> Option<Note> {
        let (incarnation, runs) = match *report {
            Message::Started(incarnation) => (incarnation, true),
            Message::Exit { incarnation, repeated } => {
                // This acknowledges the report, so that the runtime stops repeating it.
                if repeated {
                    cx.send(id, Message::Kill(incarnation));
                }
                (incarnation, false)
            }
            _ => return None,
        };
        if incarnation < self.incarnation {
            return None;
        }
        self.incarnation = incarnation;
        let news = match (self.status, runs) {
            (Status::Starting, true) => Note::Up(id),
            (Status::Starting | Status::Running, false) => Note::Exited(id),
            (Status::Doomed | Status::Stopping, false) => Note::Gone(id),
            _ => return None,
        };
        self.status = if runs { Status::Running } else { Status::Stopped };
        cx.note(news);
        Some(news)
    }
}

impl Healing {
    /// The node that starts and kills this node's process.
    pub fn parent(&self, id: NodeId) -> Option<NodeId> {
        match self.mode {
            Mode::Supervisor => self.tree.parents.get(id.index()).copied(),
            Mode::Probes if id.0 < self.workers => Some(self.kubelet()),
            _ => None,
        }
    }

    /// A node loses its process in a crash, and reports the exit when it boots.
    pub(super) fn boot_runtime(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Process {
        let mut process = Process::default();
        let is_root = self.parent(cx.me()).is_none();
        let had_process = disk.incarnation > 0;
        if is_root {
            self.start_root(&mut process, disk, cx);
        } else if had_process {
            self.shut_down(&mut process, disk, cx);
        } else if self.mode == Mode::Probes && cx.monotonic() == Micros::ZERO {
            // The kubelet's workers are already running when a run begins.
            (disk.incarnation, process.phase) = (1, Phase::Running);
        }
        process
    }

    /// Launches a new incarnation. A repeated command only repeats the report (Supervisor Behaviour).
    pub(super) fn on_start(
        &self,
        process: &mut Process,
        disk: &mut Disk,
        incarnation: u32,
        peer: u32,
        cx: &mut Cx<Self>,
    ) {
        if incarnation <= disk.incarnation {
            return self.report(process, disk, NOT_REPEATED, cx);
        }
        disk.incarnation = incarnation;
        *process = Process { phase: Phase::Starting, peer, ..Process::default() };
        cx.note(Note::Launched(incarnation));
        cx.disarm(Timer::Repeat);
        cx.disarm(Timer::Loaded);
        let is_supervisor = cx.me().0 >= self.workers;
        if is_supervisor {
            // All children of its earlier incarnation are stopped first.
            disk.doom_from(0);
            self.advance(process, disk, cx);
        } else if cx.lie() == CRASHES {
            self.crash(process, disk, cx);
        } else if self.mode == Mode::Probes {
            cx.send(self.database(), Message::Job(incarnation));
        } else {
            cx.arm(Timer::Work, TICK);
            self.come_up(process, disk, cx);
        }
    }

    /// Ends a process, unless it is newer than the command (Supervisor Behaviour).
    pub(super) fn on_kill(&self, process: &mut Process, disk: &mut Disk, incarnation: u32, cx: &mut Cx<Self>) {
        if incarnation < disk.incarnation {
            return self.report(process, disk, NOT_REPEATED, cx);
        }
        // A start command that this kill has overtaken must not take effect later.
        disk.incarnation = incarnation;
        // Beginning again would put off a supervisor's own repetitions, for as long as its parent repeats the kill.
        if process.phase == Phase::Stopping && !self.edition.has(old::REPEATED_KILL_DELAYS) {
            return;
        }
        self.shut_down(process, disk, cx);
        if process.phase == Phase::Stopped {
            cx.disarm(Timer::Repeat);
        }
    }

    /// Liveness concerns only the process. Readiness also needs the database (Pod Lifecycle).
    pub(super) fn on_probe(&self, process: &mut Process, disk: &mut Disk, round: Micros, cx: &mut Cx<Self>) {
        match (process.phase, cx.lie()) {
            (Phase::Stopped, _) => self.report(process, disk, NOT_REPEATED, cx),
            (Phase::Running, CRASHES) => self.crash(process, disk, cx),
            (Phase::Running, HANGS) => process.phase = Phase::Hung,
            (Phase::Running, _) => {
                // The database is reachable if it has answered the ping of the previous probe. A copy of that probe
                // comes too soon to tell, and gets the same answer.
                let repeated = process
                    .last_probe
                    .filter(|last| last.round == round && !self.edition.has(old::COPIED_PROBE_COUNTS));
                let ready = repeated.map_or(!process.pinging, |last| last.ready);
                let live = ready || !self.variants.has(Variant::DependencyInLiveness);
                cx.send(self.kubelet(), Message::Health { round, live, ready });
                if repeated.is_none() {
                    process.last_probe = Some(Answered { round, ready });
                    process.pinging = true;
                    cx.send(self.database(), Message::Ping);
                }
            }
            _ => {}
        }
    }

    /// The application: it loads its data, serves requests and calls its peer. It may leave a failed call to its
    /// supervisor by crashing (Supervisor Behaviour).
    pub(super) fn work(
        &self,
        process: &mut Process,
        disk: &mut Disk,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<Self>,
    ) {
        let runs = process.phase == Phase::Running;
        match *message {
            Message::Done(job) if job != disk.incarnation => {}
            Message::Done(_) if cx.lie() == STARTS_SLOWLY => cx.arm(Timer::Loaded, SLOW_START),
            Message::Done(_) => self.come_up(process, disk, cx),
            Message::Pong => process.pinging = false,
            Message::Ask(op) if runs => cx.send(from, Message::Answer(op)),
            Message::Call(peer) => cx.send(from, Message::Return(peer, runs && peer == disk.incarnation)),
            Message::Return(peer, was_served) if !was_served && runs && peer == process.peer => {
                process.refused = true;
                if self.tree.let_it_crash {
                    self.crash(process, disk, cx);
                }
            }
            _ => {}
        }
    }

    /// Handles a runtime's timers. Repetition stands in for the signals of linked processes (Supervisor Behaviour).
    pub(super) fn wake(&self, process: &mut Process, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (timer, process.phase) {
            (Timer::Loaded, _) => self.come_up(process, disk, cx),
            (Timer::Work, Phase::Running) if cx.lie() == CRASHES => self.crash(process, disk, cx),
            (Timer::Work, Phase::Running) => {
                cx.arm(Timer::Work, TICK);
                if cx.me() == CALLER {
                    cx.send(CALLEE, Message::Call(process.peer));
                }
            }
            (Timer::Repeat, Phase::Stopped) => self.report(process, disk, REPEATED, cx),
            (Timer::Repeat, _) => {
                cx.arm(Timer::Repeat, TICK);
                for (id, child) in (0..).zip(&disk.children) {
                    child.command(NodeId(id), disk.peer(), cx);
                }
            }
            _ => {}
        }
    }

    pub(super) fn crash(&self, process: &mut Process, disk: &mut Disk, cx: &mut Cx<Self>) {
        let is_worker = cx.me().0 < self.workers;
        if is_worker && process.phase != Phase::Stopped {
            cx.note(Note::Crashed);
            self.shut_down(process, disk, cx);
        }
    }

    pub(super) fn come_up(&self, process: &mut Process, disk: &Disk, cx: &mut Cx<Self>) {
        if process.phase == Phase::Starting {
            process.phase = Phase::Running;
            self.report(process, disk, NOT_REPEATED, cx);
        }
    }

    /// Tells the parent that the process runs or has ended.
    pub(super) fn report(&self, process: &Process, disk: &Disk, repeated: bool, cx: &mut Cx<Self>) {
        let Some(parent) = self.parent(cx.me()) else {
            return;
        };
        let incarnation = disk.incarnation;
        match process.phase {
            Phase::Running | Phase::Hung => cx.send(parent, Message::Started(incarnation)),
            Phase::Stopped => {
                cx.send(parent, Message::Exit { incarnation, repeated });
                // The kubelet needs no repetition, because its next probe or command finds the exit.
                if self.mode == Mode::Supervisor {
                    cx.arm(Timer::Repeat, TICK);
                }
            }
            Phase::Starting | Phase::Stopping => {}
        }
    }
}

impl Disk {
    /// The first worker's incarnation, as its supervisor knows it.
    pub(super) fn peer(&self) -> u32 {
        self.children.get(CALLEE.index()).map_or(0, |child| child.incarnation)
    }
}
