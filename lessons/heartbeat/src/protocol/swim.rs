//! SWIM: failure detection without a monitor (Das, Gupta and Motivala 2002).
//!
//! # What it solves
//! Every member of a group keeps a list of the live members. The number of messages that a member sends does not
//! grow with the group.
//!
//! # What it assumes
//! The members know each other from the start, and none of them lies. A restart erases all state. Messages can be
//! lost, duplicated, delayed and reordered. The lists become correct once a round trip fits into a period.
//!
//! # How it works
//! In each period, a member pings one target. If the acknowledgement is late, the member asks a few helpers to ping
//! the target too. A target that has not answered by the end of the period is *suspect*. After a timeout, it is
//! *faulty*. Both are *accusations*. An accused member refutes them by raising its *incarnation* number. Changes to a
//! list travel on the messages of later probes (`gossip`).
//!
//! # Why it is right
//! 1. A member replaces an entry only with a greater one in a total order. Duplicates and late messages therefore
//!    undo nothing.
//! 2. Only a member itself raises its incarnation. Its refutation therefore outranks the accusation everywhere.
//! 3. *Completeness*: every member probes a crashed member sooner or later, and the crashed member refutes nothing.
//! 4. *Accuracy*: every member keeps pinging the members that it accuses. The ping carries the accusation, and the
//!    acknowledgement carries the refutation. Gossip only makes this faster.
//!
//! # What ties a reply to its request
//! An acknowledgement repeats its probe: the origin, the target and the number of the period. It counts only while that
//! probe is open. The numbers begin anew after a restart, so an acknowledgement from before can match a new probe. A
//! crashed member then passes that one probe, and is found by a later one. A late copy of a ping is answered again, and
//! a late request for help causes another ping. The entries that these carry replace only lesser ones.
//!
//! # What is decided here
//! - In the paper, a faulty member is removed for good. Here, as in memberlist, a higher incarnation revives it.
//! - Faulty members are not probed, but they get an occasional ping. Without it, the two sides of a long partition
//!   would never talk again.
//! - Every message names its probe, so a helper keeps no state.
//!
//! [Das, Gupta and Motivala 2002]: https://www.cs.cornell.edu/~asdas/research/dsn02-SWIM.pdf

mod gossip;
#[cfg(test)]
mod tests;

pub use gossip::{Entry, Status, Update};

use super::{Heartbeat, Note, Timer, Variant, Variants};
use engine::sim::{Cx, Micros, NodeId};
use serde::Serialize;

/// A member pings one faulty member once in this many periods.
const RECONNECT_PERIODS: u32 = 4;

/// The settings of a group.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Swim {
    /// The size of the group.
    pub members: u16,
    /// The time between two probes of a member: T' in the paper.
    pub period: Micros,
    /// How long a member waits before it asks helpers.
    pub ack_timeout: Micros,
    /// How many helpers it asks: k in the paper.
    pub helpers: u16,
    /// The factor of [`Swim::sends_max`]: λ in the paper.
    pub retransmit: u16,
    /// The factor of [`Swim::suspicion_timeout`].
    pub suspicion: u16,
    /// Whether targets come in shuffled rounds. Otherwise each target is drawn independently.
    pub shuffles: bool,
    /// Whether a member's first period begins at its start, and not at a random moment.
    pub in_step: bool,
    /// The rules that are left out or put in.
    pub variants: Variants<Variant>,
}

/// One attempt to reach a member.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Probe {
    /// The member that wants the answer.
    pub origin: NodeId,
    /// The member that has to answer.
    pub target: NodeId,
    /// The number of the origin's period.
    pub seq: u32,
}

/// The purpose of a message.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Kind {
    /// The origin or a helper asks the target to answer.
    Ping,
    /// The origin asks a helper to ping the target.
    PingReq,
    /// The target answers, or a helper relays the answer.
    Ack,
}

/// A message between members.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Packet {
    /// Its purpose.
    pub kind: Kind,
    /// The probe that it belongs to.
    pub probe: Probe,
    /// The entries that travel with it.
    pub updates: Vec<Update>,
}

/// A member of the group.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Member {
    /// Its entry for each member. Its own entry holds its incarnation.
    pub list: Vec<Entry>,
    /// How many more messages will carry each entry.
    pub sends_left: Vec<u32>,
    /// The targets that remain in this round.
    pub round: Vec<NodeId>,
    /// How many periods it has begun.
    pub seq: u32,
    /// The probe of this period, until it is acknowledged.
    pub probe: Option<Probe>,
}

impl Member {
    /// The other members that are listed as faulty if `faulty` is true, and otherwise those that are not.
    fn others(&self, me: NodeId, faulty: bool) -> Vec<NodeId> {
        let entries = (0..).map(NodeId).zip(&self.list);
        entries
            .filter(|(id, entry)| *id != me && (entry.status == Status::Faulty) == faulty)
            .map(|(id, _)| id)
            .collect()
    }
}

/// Removes a random member from a list.
fn draw(ids: &mut Vec<NodeId>, cx: &mut Cx<Heartbeat>) -> Option<NodeId> {
    let index = usize::try_from(cx.random().below(ids.len() as u64)).ok()?;
    (index < ids.len()).then(|| ids.swap_remove(index))
}

impl Swim {
    /// A group with a period of 500 ms and three helpers.
    pub fn new(members: u16) -> Self {
        Self {
            members,
            period: Micros::from_ms(500),
            ack_timeout: Micros::from_ms(150),
            helpers: 3,
            retransmit: 3,
            suspicion: 3,
            shuffles: true,
            in_step: false,
            variants: Variants::NONE,
        }
    }

    /// A member starts with everybody alive in incarnation zero.
    pub(super) fn boot_member(&self, cx: &mut Cx<Heartbeat>) -> Member {
        let latest = if self.in_step { Micros(1) } else { self.period };
        let first = cx.random().span(Micros(1), latest);
        cx.arm(Timer::Period, first);
        Member {
            list: vec![Entry::default(); self.members.into()],
            sends_left: vec![0; self.members.into()],
            round: Vec::new(),
            seq: 0,
            probe: None,
        }
    }

    /// Judges the last probe and begins the next one (Das, Gupta and Motivala 2002, section 3.1).
    pub(super) fn on_period(&self, member: &mut Member, cx: &mut Cx<Heartbeat>) {
        cx.arm(Timer::Period, self.period);
        if let Some(Probe { target: node, .. }) = member.probe {
            cx.note(Note::Unanswered { node });
            self.accuse(member, node, Status::Suspect, cx);
        }
        member.seq += 1;
        let (origin, seq) = (cx.me(), member.seq);
        let probe_of = |target| Probe { origin, target, seq };
        member.probe = self.next_target(member, cx).map(probe_of);
        if let Some(probe) = member.probe {
            cx.arm(Timer::Ack, self.ack_timeout);
            self.send(member, probe.target, Kind::Ping, probe, cx);
        }
        if seq.is_multiple_of(RECONNECT_PERIODS)
            && let Some(faulty) = draw(&mut member.others(origin, /* faulty */ true), cx)
        {
            self.send(member, faulty, Kind::Ping, probe_of(faulty), cx);
        }
    }

    /// Drawing without replacement visits every member once a round (Das, Gupta and Motivala 2002, section 4.3).
    fn next_target(&self, member: &mut Member, cx: &mut Cx<Heartbeat>) -> Option<NodeId> {
        member.round.retain(|id| member.list[id.index()].status != Status::Faulty);
        if member.round.is_empty() || !self.shuffles {
            member.round = member.others(cx.me(), /* faulty */ false);
        }
        draw(&mut member.round, cx)
    }

    /// The direct path may be at fault, so helpers try other paths (Das, Gupta and Motivala 2002, section 3.1).
    pub(super) fn ask_helpers(&self, member: &mut Member, cx: &mut Cx<Heartbeat>) {
        let Some(probe) = member.probe else { return };
        let mut others = member.others(cx.me(), /* faulty */ false);
        others.retain(|id| *id != probe.target);
        for _ in 0..self.helpers {
            if let Some(helper) = draw(&mut others, cx) {
                self.send(member, helper, Kind::PingReq, probe, cx);
            }
        }
    }

    /// Merges the updates first, so that the answer carries any refutation (Das, Gupta and Motivala 2002, section 3.1).
    pub(super) fn on_packet(&self, member: &mut Member, from: NodeId, packet: &Packet, cx: &mut Cx<Heartbeat>) {
        for update in &packet.updates {
            self.merge(member, *update, cx);
        }
        let probe = packet.probe;
        match packet.kind {
            Kind::Ping => self.send(member, from, Kind::Ack, probe, cx),
            Kind::PingReq => self.send(member, probe.target, Kind::Ping, probe, cx),
            Kind::Ack if probe.origin != cx.me() => {
                self.send(member, probe.origin, Kind::Ack, probe, cx);
            }
            Kind::Ack if member.probe == Some(probe) => {
                member.probe = None;
                cx.disarm(Timer::Ack);
            }
            Kind::Ack => {}
        }
    }
}
