//! The coordinator of a request: it asks the homes, counts their answers, and answers the client (DeCandia et al. 2007,
//! section 4.5).
//!
//! A *home* is one of the N servers that keep a copy. A *dot* is the unique id of a write. `numbered` counts a server's
//! writes in memory, and only a broken variant uses it.
//!
//! A write is stored locally, sent to the other homes, and answered at W confirmations. A read merges R copies, and
//! repairs the stale ones, before or after it answers. A *spare* is a server that stands in for a silent home. An
//! *epoch* is the set of replaced disks that a server knows of. With epochs on, all W confirmations must name the
//! same one.

use super::{
    Actor, Command, Disk, Dot, Epoch, Message, Note, Op, Quorums, Register, Repair, Sibling, Timer, Variant,
    VersionVector,
};
use engine::sim::{Cx, NodeId};

/// What a coordinator waits for.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub enum Phase {
    /// For R copies.
    Reads,
    /// For W servers to have a copy.
    Writes,
}

/// A request that a server coordinates.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub struct Running {
    /// The client, and its number for the request.
    pub op: Op,
    pub key: u8,
    /// The write, if it is one.
    pub wrote: Option<Dot>,
    /// Its current phase.
    pub phase: Phase,
    /// The data being written, or the data read so far.
    pub register: Register,
    /// The servers that count towards the quorum, each with its copy's version vector.
    pub heard: Vec<(NodeId, VersionVector)>,
    /// The epoch in which confirmations count.
    pub epoch: Epoch,
    /// Whether the client has its answer. Copies that come later are still repaired.
    pub is_answered: bool,
}

impl Running {
    /// Counts a server towards the quorum. Returns false if it was counted already.
    fn hears(&mut self, from: NodeId, vector: VersionVector) -> bool {
        let is_new = self.heard.iter().all(|(id, _)| *id != from);
        if is_new {
            self.heard.push((from, vector));
        }
        is_new
    }
}

impl Quorums {
    /// Handles messages that concern a request rather than just the server's own copy.
    pub(super) fn on_request_message(
        &self,
        (running, numbered): (&mut Vec<Running>, &mut u32),
        disk: &mut Disk,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<Self>,
    ) {
        match message {
            Message::Ask { number, command, context } => {
                let op = Op { client: from, number: *number };
                // Ignore a duplicated or outdated request. A new disk has no such record, and carries it out again.
                if disk.asked.get(&from).is_some_and(|last| last >= number) {
                    return;
                }
                disk.asked.insert(from, *number);
                let begun = match command {
                    Command::Put(value) => self.put((op, Some(*value), context), numbered, disk, cx),
                    Command::Delete => self.put((op, None, context), numbered, disk, cx),
                    Command::Get => self.get(op, disk, cx),
                };
                cx.arm(Timer::Deadline(op), self.deadline);
                if self.sloppy || self.variants.has(Variant::HintsCount) {
                    cx.arm(Timer::StandIns(op), self.stand_ins_after);
                }
                running.push(begun);
                self.count(running, op, disk, cx);
            }
            Message::Written { op } => {
                if let Some(request) = find(running, *op) {
                    let vector = request.register.vector.clone();
                    if request.phase == Phase::Writes && request.hears(from, vector) {
                        self.count(running, *op, disk, cx);
                    }
                }
            }
            Message::WrittenIn(op, epoch) => {
                if let Some(request) = find(running, *op)
                    && request.phase == Phase::Writes
                    && self.check_epoch(request, disk, (from, epoch), cx)
                    && request.hears(from, request.register.vector.clone())
                {
                    self.count(running, *op, disk, cx);
                }
            }
            Message::Have { op, register } => {
                if let Some(request) = find(running, *op) {
                    self.on_have(request, from, register, cx);
                    self.count(running, *op, disk, cx);
                }
            }
            _ => {}
        }
    }

    /// Accepts a write: gives it a dot, and stores it on disk before sending it to the other homes.
    fn put(
        &self,
        (op, value, context): (Op, Option<u32>, &VersionVector),
        numbered: &mut u32,
        disk: &mut Disk,
        cx: &mut Cx<Self>,
    ) -> Running {
        let actor = Actor { server: cx.me(), life: disk.life.unwrap_or_default() };
        *numbered += 1;
        let number = if self.variants.has(Variant::CountForgotten) {
            *numbered
        } else if self.variants.has(Variant::ContextChecked) {
            disk.register.vector.last_of(actor).max(context.last_of(actor)) + 1
        } else {
            disk.register.vector.last_of(actor) + 1
        };
        let dot = Dot { actor, number };
        let write = Sibling { dot, value, at_us: cx.now_us() };
        let register = self.written(&disk.register, write, context);
        if !self.variants.has(Variant::OwnCopySkipped) {
            disk.register.clone_from(&register);
        }
        self.keep_for_all(disk, cx);
        self.forget_later(disk, cx);
        cx.note(Note::Took { dot, value, context: context.clone() });
        let message = Message::Write { op, register: register.clone() };
        let [_, writes_to_few] = self.asks_few;
        self.send_to_homes(self.w, writes_to_few, &message, cx);
        Running {
            op,
            key: disk.key,
            wrote: Some(dot),
            phase: Phase::Writes,
            epoch: disk.epoch.clone(),
            heard: vec![(cx.me(), register.vector.clone())],
            register,
            is_answered: false,
        }
    }

    /// Begins to read. A home that is still looking for its own copy does not count itself, and neither does a spare that
    /// keeps nothing.
    fn get(&self, op: Op, disk: &Disk, cx: &mut Cx<Self>) -> Running {
        let has_copy = self.is_home(cx.me()) || !disk.kept_for.is_empty();
        let is_refilling_disk = !disk.missing.is_empty();
        let counts_itself = !is_refilling_disk && has_copy;
        let own = (cx.me(), disk.register.vector.clone());
        let [reads_from_few, _] = self.asks_few;
        self.send_to_homes(self.r, reads_from_few, &Message::Read { op }, cx);
        Running {
            op,
            key: disk.key,
            wrote: None,
            phase: Phase::Reads,
            epoch: disk.epoch.clone(),
            register: disk.register.clone(),
            heard: [own].into_iter().filter(|_| counts_itself).collect(),
            is_answered: false,
        }
    }

    /// Sends something to all other homes, or to as few as are needed besides the coordinator, chosen at random.
    fn send_to_homes(&self, needed: u16, asks_only_needed: bool, message: &Message, cx: &mut Cx<Self>) {
        let me = cx.me();
        let mut others: Vec<NodeId> = self.home_ids().filter(|id| *id != me).collect();
        while asks_only_needed && others.len() >= usize::from(needed.max(1)) {
            let dropped = cx.random().below(others.len() as u64);
            others.remove(usize::try_from(dropped).unwrap_or(0));
        }
        for id in others {
            cx.send(id, message.clone());
        }
    }

    /// A copy arrives. Even a late one shows whether its home is stale.
    fn on_have(&self, request: &mut Running, from: NodeId, register: &Register, cx: &mut Cx<Self>) {
        if request.phase != Phase::Reads || !request.hears(from, register.vector.clone()) {
            return;
        }
        if !request.is_answered {
            request.register = self.merged(&request.register, register);
        } else if !register.vector.descends_from(&request.register.vector) {
            self.repair(request, from, cx);
        }
    }

    fn repair(&self, request: &Running, to: NodeId, cx: &mut Cx<Self>) {
        if self.repair == Repair::Off || !self.is_home(to) {
            return;
        }
        cx.note(Note::Repairs(to));
        let (op, register) = (request.op, request.register.clone());
        cx.send(to, Message::Write { op, register });
    }

    /// Answers the client once enough servers count.
    fn count(&self, running: &mut [Running], op: Op, disk: &mut Disk, cx: &mut Cx<Self>) {
        let Some(request) = find(running, op).filter(|request| !request.is_answered) else {
            return;
        };
        let needed = match request.phase {
            Phase::Reads => self.r,
            Phase::Writes if self.variants.has(Variant::AnswersAtOnce) => 1,
            Phase::Writes => self.w,
        };
        if request.heard.len() < usize::from(needed) {
            return;
        }
        if request.phase == Phase::Reads && self.repair == Repair::Before {
            self.write_back(request, disk, cx);
            if request.heard.len() < usize::from(self.w) {
                return;
            }
        }
        self.answer(request, disk, cx);
    }

    /// The result of a read must be on W homes before it is returned.
    fn write_back(&self, request: &mut Running, disk: &mut Disk, cx: &mut Cx<Self>) {
        self.take(disk, &request.register, cx);
        let me = cx.me();
        let vector = request.register.vector.clone();
        // The read becomes a write. Servers whose copies already include the result count as having confirmed it.
        // That is wrong if one of them has lost its disk since, and only epochs guard against it.
        request.heard.retain(|(id, known)| *id != me && known.descends_from(&vector));
        if self.is_home(me) {
            request.heard.push((me, vector));
        }
        request.phase = Phase::Writes;
        for id in self.home_ids() {
            if request.heard.iter().all(|(heard, _)| *heard != id) {
                self.repair(request, id, cx);
            }
        }
        // The answers to a read name no epoch, so they cannot serve as confirmations.
        if self.epochs {
            self.recount(request, disk, cx);
        }
    }

    fn answer(&self, request: &mut Running, disk: &mut Disk, cx: &mut Cx<Self>) {
        request.is_answered = true;
        cx.disarm(Timer::StandIns(request.op));
        cx.note(match request.wrote {
            Some(_) => Note::PutDone,
            None => Note::GetDone,
        });
        let answer =
            Message::Answer { number: request.op.number, wrote: request.wrote, register: request.register.clone() };
        cx.send(request.op.client, answer);
        if request.phase == Phase::Writes || self.repair == Repair::Off {
            return;
        }
        // Read repair after the answer: each server that showed an older copy gets the merged one.
        let me = cx.me();
        let vector = &request.register.vector;
        let behind = request.heard.iter().filter(|(_, known)| known != vector);
        let behind: Vec<NodeId> = behind.map(|(id, _)| *id).collect();
        for id in behind {
            if id == me {
                self.take(disk, &request.register, cx);
            } else {
                self.repair(request, id, cx);
            }
        }
    }

    /// The deadline has passed. Writes already made are not undone.
    pub(super) fn on_deadline(&self, running: &mut Vec<Running>, op: Op, cx: &mut Cx<Self>) {
        if find(running, op).is_some_and(|request| !request.is_answered) {
            cx.note(Note::TimedOut);
            cx.send(op.client, Message::Unknown { number: op.number });
        }
        running.retain(|request| request.op != op);
    }
}

/// A request among those that a server coordinates.
pub(super) fn find(running: &mut [Running], op: Op) -> Option<&mut Running> {
    running.iter_mut().find(|request| request.op == op)
}
