//! The two phases of reads and writes.
//!
//! In the *query* phase, a client collects versions (`Have`) from a quorum. In the *store* phase, it sends one version,
//! and collects confirmations (`Stored`). A *stamp* is the number that orders versions.

use super::{Abd, Client, Disk, Message, Note, Operation, Phase, Stamp, Timer, Variant, Version, Writers};
use engine::protocols::client::ATTEMPTS_MAX;
use engine::protocols::register::{Command, Key, Reply, Value};
use engine::sim::{Cx, NodeId};

impl Abd {
    /// Begins an operation. A sole writer needs no query, because it has chosen every stamp itself.
    pub(super) fn begin(&self, client: &mut Client, disk: &mut Disk, command: Command, cx: &mut Cx<Self>) {
        disk.sequence += 1;
        cx.invoke(disk.sequence, command);
        let skips_query = self.writers == Writers::One || self.variants.has(Variant::OwnClock);
        let phase = match command {
            Command::Put { key, value } if skips_query => {
                let own = disk.version(key).stamp;
                Phase::Store(self.stamp(disk, (key, value), own, cx))
            }
            _ => Phase::Query,
        };
        client.quorum.clear();
        client.running = Some(self.enter(disk, command, phase, cx));
    }

    /// Chooses a stamp above the largest known one (Lynch and Shvartsman 1997). The stamp reaches the disk before any
    /// server sees it, so the writer never uses it again.
    fn stamp(&self, disk: &mut Disk, (key, value): (Key, Value), largest: Stamp, cx: &mut Cx<Self>) -> Version {
        let mut counter = largest.counter + 1;
        if self.variants.has(Variant::OwnClock) {
            counter = u64::try_from(cx.now_us() / 1_000).unwrap_or(0);
        }
        if !self.variants.has(Variant::OwnCounterIgnored) {
            counter = counter.max(disk.version(key).stamp.counter + 1);
        }
        let names_writer = self.writers == Writers::Several && !self.variants.has(Variant::SameStamp);
        let writer = if names_writer { self.number(cx.me()) } else { 0 };
        let version = Version { stamp: Stamp { counter, writer }, value: Some(value) };
        disk.versions.insert(key, version);
        cx.note(Note::Stamped(key, version));
        version
    }

    /// Collects versions. With a quorum of them, a writer stores its new value and a reader writes the newest one back.
    pub(super) fn on_have(&self, client: &mut Client, disk: &mut Disk, answer: (NodeId, Version), cx: &mut Cx<Self>) {
        let Some(running) = client.running.as_mut().filter(|it| it.phase == Phase::Query) else {
            return;
        };
        let takes_first_answer = self.variants.has(Variant::FirstAnswer) && running.is_read();
        if !self.count(running, answer) && !takes_first_answer {
            return;
        }
        client.quorum = servers(running);
        let (command, newest) = (running.command, self.choose(running));
        if let Command::Put { key, value } = command {
            let version = self.stamp(disk, (key, value), newest.stamp, cx);
            *running = self.enter(disk, command, Phase::Store(version), cx);
            return;
        }
        cx.note(Note::Found(command.key(), newest));
        let all_agree = running.heard.iter().all(|(_, it)| it.stamp == newest.stamp);
        let skips_write_back = (self.fast && all_agree) || self.variants.has(Variant::NoWriteBack);
        if !skips_write_back {
            *running = self.enter(disk, command, Phase::Store(newest), cx);
        }
        if skips_write_back || self.variants.has(Variant::ReturnsEarly) {
            self.finish(client, disk, (command, newest), cx);
        }
    }

    /// The answer with the largest stamp, even if only one server gave it.
    fn choose(&self, running: &Operation) -> Version {
        let versions = || running.heard.iter().map(|(_, version)| *version);
        let chosen = if self.variants.has(Variant::MostFrequent) {
            versions().max_by_key(|one| versions().filter(|other| other == one).count())
        } else if self.variants.has(Variant::FirstOfEqual) {
            versions().rev().max_by_key(|version| version.stamp)
        } else {
            versions().max_by_key(|version| version.stamp)
        };
        chosen.unwrap_or_default()
    }

    /// Collects confirmations. With a quorum of them, the operation returns.
    pub(super) fn on_stored(&self, client: &mut Client, disk: &mut Disk, from: NodeId, cx: &mut Cx<Self>) {
        if let Some(running) = &mut client.running
            && let Phase::Store(version) = running.phase
            && self.count(running, (from, version))
        {
            client.quorum = servers(running);
            let command = running.command;
            self.finish(client, disk, (command, version), cx);
        }
    }

    /// Counts each server once. Returns true when the quorum is complete.
    fn count(&self, running: &mut Operation, (from, version): (NodeId, Version)) -> bool {
        if !running.has_heard(from) || self.variants.has(Variant::CountsAnswers) {
            let index = running.heard.partition_point(|(id, _)| *id < from);
            running.heard.insert(index, (from, version));
        }
        running.heard.len() >= usize::from(self.quorum)
    }

    fn finish(&self, client: &mut Client, disk: &mut Disk, (command, version): (Command, Version), cx: &mut Cx<Self>) {
        let reply = match command {
            Command::Get { .. } => Reply::Value(version.value),
            _ => Reply::Written,
        };
        cx.reply(disk.sequence, reply);
        cx.note(Note::Returned(command, version));
        client.result = Some((command.key(), version));
        self.dequeue(client, disk, cx);
    }

    fn enter(&self, disk: &Disk, command: Command, phase: Phase, cx: &mut Cx<Self>) -> Operation {
        let mut running = Operation { command, phase, heard: Vec::new(), attempts: 0 };
        self.send(&mut running, disk.sequence, cx);
        running
    }

    /// Sends the message of the current phase to the servers that have not answered.
    fn send(&self, running: &mut Operation, op: u64, cx: &mut Cx<Self>) {
        let key = running.command.key();
        let message = match running.phase {
            Phase::Query => Message::Query { op, key },
            Phase::Store(version) => Message::Store { op, key, version },
        };
        let mut silent: Vec<NodeId> = self.server_ids().filter(|id| !running.has_heard(*id)).collect();
        let asks_few = self.asks_few && running.phase == Phase::Query && running.attempts == 0;
        // Drops random servers until only a quorum is left to ask.
        while asks_few && silent.len() > usize::from(self.quorum) {
            let spared = cx.random().below(silent.len() as u64);
            silent.remove(usize::try_from(spared).unwrap_or(0));
        }
        for id in silent {
            cx.send(id, message);
        }
        running.attempts += 1;
        cx.arm(Timer::Resend, self.resend);
    }

    /// Makes up for lost messages. Safety does not depend on this timer.
    pub(super) fn on_resend(&self, client: &mut Client, disk: &mut Disk, cx: &mut Cx<Self>) {
        match &mut client.running {
            Some(running) if running.attempts < ATTEMPTS_MAX => self.send(running, disk.sequence, cx),
            Some(_) => {
                cx.give_up(disk.sequence);
                cx.note(Note::GaveUp(disk.sequence));
                self.dequeue(client, disk, cx);
            }
            None => {}
        }
    }
}

fn servers(running: &Operation) -> Vec<NodeId> {
    running.heard.iter().map(|(id, _)| *id).collect()
}
