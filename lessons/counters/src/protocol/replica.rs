//! A replica serves its clients and gossips with its peers (Shapiro et al. 2011).

use super::{
    Buffer, Count, Counters, Disk, Gossip, Message, Mode, Note, Reply, Request, Sealed, Ticket, Timer, Variant,
};
use engine::sim::{Cx, NodeId};

impl Counters {
    /// Handles a message from a client or a peer (Shapiro et al. 2011).
    pub(super) fn receive(
        &self,
        buffer: &mut Buffer,
        disk: &mut Disk,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<Self>,
    ) {
        match message {
            Message::Ask(ticket, request) => {
                let reply = self.serve(buffer, disk, *ticket, *request, cx);
                cx.send(from, Message::Answer(*ticket, reply));
            }
            Message::State(sealed) | Message::Delta(_, sealed) if sealed.is_corrupt() => cx.note(Note::Corrupt),
            Message::State(sealed) => self.learn(buffer, disk, sealed, cx),
            Message::Pull => self.send_state(disk, from, cx),
            Message::Delta(interval, sealed) => {
                self.learn(buffer, disk, sealed, cx);
                cx.send(from, Message::DeltaAck(*interval, disk.life));
            }
            Message::DeltaAck(interval, life) => buffer.on_delta_ack(from, *interval, *life),
            Message::Op(first, amounts) => self.on_operations(disk, *first, amounts, cx),
            Message::OpAck(last) => self.on_operation_ack(disk, from, *last),
            Message::Latest(total, stamp) if *stamp > disk.stamp => {
                (disk.total, disk.stamp) = (*total, *stamp);
                cx.note(Note::Learned(total.value()));
            }
            Message::Latest(..) | Message::Answer(..) => {}
        }
    }

    /// Answers from local state alone. An update changes only the replica's own slot (Shapiro et al. 2011).
    fn serve(
        &self,
        buffer: &mut Buffer,
        disk: &mut Disk,
        ticket: Ticket,
        request: Request,
        cx: &mut Cx<Self>,
    ) -> Reply {
        let Some(amount) = request.amount() else {
            return Reply::Value(self.total(disk).value());
        };
        let is_retry = disk.sessions.get(&ticket.issuer) >= Some(&ticket.sequence);
        if is_retry && !self.variants.has(Variant::RetriesCounted) {
            cx.note(Note::Duplicate);
            return Reply::Counted(amount);
        }
        if amount == 0 && self.variants.has(Variant::ZeroSkipped) {
            return Reply::Counted(amount);
        }
        disk.sessions.insert(ticket.issuer, ticket.sequence);
        let change = if self.variants.has(Variant::OneMap) { Count { p: amount, n: 0 } } else { Count::of(amount) };
        let me = disk.identity(cx.me());
        disk.counter.set(me, disk.counter.get(me).plus(change));
        cx.note(Note::Counted(amount));
        match self.mode {
            Mode::State if self.is_lww() => {
                disk.total = disk.total.plus(change);
                disk.stamp = (cx.now_us().max(disk.stamp.0.saturating_add(1)), me.node.0);
            }
            Mode::State => {}
            Mode::Delta => buffer.record(me),
            Mode::Op => self.broadcast(disk, amount, cx),
        }
        Reply::Counted(amount)
    }

    /// Merges a state or a delta. The slots that a delta has changed are buffered, so that they spread further.
    fn learn(&self, buffer: &mut Buffer, disk: &mut Disk, sealed: &Sealed, cx: &mut Cx<Self>) {
        let changed = disk.counter.merge(&sealed.counter, self.variants);
        if !changed.is_empty() {
            cx.note(Note::Learned(self.total(disk).value()));
        }
        if self.mode == Mode::Delta {
            changed.into_iter().for_each(|owner| buffer.record(owner));
        }
    }

    /// Runs one round. Rounds never stop, so a lost message only delays convergence (Shapiro et al. 2011).
    pub(super) fn gossip(&self, buffer: &Buffer, disk: &Disk, cx: &mut Cx<Self>) {
        cx.arm(Timer::Gossip, self.gossip_every);
        let picks_one = !self.to_all && self.mode != Mode::Op;
        let picked = picks_one.then(|| cx.random().below(u64::from(self.replicas) - 1));
        for (index, peer) in (0..).zip(self.peers(cx.me())) {
            if picked.is_some_and(|picked| picked != index) {
                continue;
            }
            match self.mode {
                Mode::State => {
                    if self.gossip != Gossip::Push {
                        cx.send(peer, Message::Pull);
                    }
                    if self.gossip != Gossip::Pull {
                        self.send_state(disk, peer, cx);
                    }
                }
                Mode::Delta => {
                    let (interval, delta) = buffer.delta_for(peer, &disk.counter);
                    cx.send(peer, Message::Delta(interval, Sealed::new(self, delta, cx)));
                }
                Mode::Op => self.resend(disk, peer, cx),
            }
        }
    }

    /// Sends every known slot, so that updates also travel indirectly (Shapiro et al. 2011).
    fn send_state(&self, disk: &Disk, peer: NodeId, cx: &mut Cx<Self>) {
        let message = if self.is_lww() {
            Message::Latest(disk.total, disk.stamp)
        } else {
            Message::State(Sealed::new(self, disk.counter.clone(), cx))
        };
        cx.send(peer, message);
    }
}
