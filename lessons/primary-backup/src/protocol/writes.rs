//! Client requests are logged, forwarded, acknowledged, applied and answered, in that order (van
//! Renesse and Schneider 2004, section 3.1, for a chain; a pair is a chain whose first server sends
//! to all others).
//!
//! A *view* is a numbered list of servers, the primary first, which the *log node* (`keeper`) decides. A server's
//! `seen` is the newest view that it has heard of, and its `sync` is the number of the view whose log it holds.
//! Records flow downstream: a server gets them from the one `above` it, and passes them to those `below`. `held`
//! says how far each of those has acknowledged the log.
//!
//! A record is committed once all members hold it. A backup that cannot see this itself relies on `told`, the
//! commit index that the primary sends along as `safe`. If the wait for backups is limited, the primary also
//! commits up to `waived`, the last record whose wait has run out.

use super::message::{Index, Message, Note, Record, Timer, ViewNumber};
use super::state::{Disk, Replica};
use super::{Context, Mode, PrimaryBackup, Variant, Wait, old};
use engine::protocols::register::{Applied, Command, Reply};
use engine::protocols::served::Asked;
use engine::sim::{NodeId, sort_few};

impl PrimaryBackup {
    /// Handles a client request. Only the first member of a view logs requests; the others redirect
    /// to it (van Renesse and Schneider 2004, section 3.1).
    pub(super) fn on_ask(&self, node: &mut Replica, disk: &mut Disk, asked: Asked, cx: &mut Context) {
        let Asked { client, sequence, .. } = asked;
        let first = disk.seen.first();
        if first != Some(cx.me()) {
            return self.redirect(node, &asked, first, cx);
        }
        let Some(view) = node.serves else {
            return; // It is still copying its log. The client asks again.
        };
        if self.variants.has(Variant::VisibleEarly)
            && let Command::Get { key } = asked.command
        {
            let mut all = node.register.clone();
            for record in disk.after(node.committed) {
                let Asked { client, sequence, .. } = record.asked;
                all.apply(client, sequence, record.asked.command);
            }
            let value = all.values.get(&key).copied();
            self.answer(&asked, Reply::Value(value), disk.last(), cx);
            return;
        }
        // A retried request must not be logged twice. It may be applied already, or still await its commit.
        let session = node.register.sessions.get(&client);
        let already_applied = session.filter(|session| session.sequence >= sequence);
        let uncommitted = disk.after(node.committed).iter();
        let is_same_or_later = |record: &Record| record.asked.client == client && record.asked.sequence >= sequence;
        if let Some(session) = already_applied {
            cx.note(Note::Duplicate { client, sequence });
            if session.sequence == sequence {
                self.answer(&asked, session.reply, node.committed, cx);
            }
            return;
        }
        if uncommitted.copied().any(|record| is_same_or_later(&record)) {
            cx.note(Note::Duplicate { client, sequence });
            return;
        }
        disk.log.push(Record { view, asked });
        cx.note(Note::Appended(disk.last()));
        let forwards_now = self.wait != Wait::None;
        self.supply(node, disk, forwards_now, cx);
        if let Wait::AtMost(time) = self.wait {
            cx.arm(Timer::WaitMax(disk.last()), time);
        }
        self.commit(node, disk, cx);
    }

    /// Names the server to ask, once for each request. A client that comes back got no answer there, and this server's
    /// view may be outdated. Silence makes the client try the next server, instead of going round in a circle.
    pub(super) fn redirect(&self, node: &mut Replica, asked: &Asked, to: Option<NodeId>, cx: &mut Context) {
        let advice = (asked.sequence, to);
        if self.edition.has(old::REDIRECTS_FOR_EVER) || node.redirected.insert(asked.client, advice) != Some(advice) {
            cx.redirect(asked, to);
        }
    }

    /// Records arrive from the server above. They are written down where they continue the log, and confirmed; a server
    /// that has heard of a newer view refuses them.
    pub(super) fn on_forward(
        &self,
        node: &mut Replica,
        disk: &mut Disk,
        from: NodeId,
        (view, after, records, safe): (ViewNumber, Index, &[Record], Index),
        cx: &mut Context,
    ) {
        if self.variants.has(Variant::FencesLate) && disk.sync == view && disk.seen.first() == Some(cx.me()) {
            disk.append(after, records);
            let upto = disk.last();
            return cx.send(from, Message::Ack { view, upto });
        }
        let takes_all = self.variants.has(Variant::NoFencing);
        if view < disk.seen.number && !takes_all {
            cx.send(from, Message::Refuse(disk.seen.clone()));
            return;
        }
        if self.variants.has(Variant::SenderChecked) && self.above(&disk.seen, cx.me()) != Some(from) {
            return;
        }
        if disk.sync != view && !takes_all {
            return; // Its log is not yet the one of the view. The log comes first.
        }
        self.listen(disk, cx);
        let has_grown = disk.append(after, records);
        node.told = node.told.max(safe);
        if has_grown {
            cx.note(Note::Appended(disk.last()));
            let forwards_now = true;
            self.supply(node, disk, forwards_now, cx);
        }
        self.commit(node, disk, cx);
        // The middle of a chain acknowledges new records only later, in `commit`. A repetition is answered at once.
        if !has_grown || self.below(&disk.seen, cx.me()).is_empty() {
            let upto = self.reach(node, disk, cx.me());
            cx.send(from, Message::Ack { view, upto });
        }
    }

    /// A downstream server has logged records, as have all servers downstream of it.
    pub(super) fn on_ack(
        &self,
        node: &mut Replica,
        disk: &Disk,
        (from, view, upto): (NodeId, ViewNumber, Index),
        cx: &mut Context,
    ) {
        if view != disk.seen.number {
            return;
        }
        if let Some(held) = node.held.get_mut(&from) {
            *held = upto.max(*held);
        }
        if self.reach(node, disk, cx.me()) >= disk.last() {
            cx.disarm(Timer::Resend);
        }
        self.commit(node, disk, cx);
    }

    /// The index up to which all downstream servers hold the log; the end of the log if there are
    /// none.
    pub(super) fn reach(&self, node: &Replica, disk: &Disk, me: NodeId) -> Index {
        let below = self.below(&disk.seen, me).into_iter();
        let held = below.map(|id| node.held.get(&id).copied().unwrap_or(0));
        held.min().unwrap_or(disk.last())
    }

    /// The commit index, as far as this server knows: the index up to which *all* members hold the
    /// log.
    fn counts(&self, node: &Replica, disk: &Disk, me: NodeId) -> Index {
        let (view, last) = (&disk.seen, disk.last());
        let is_first = view.first() == Some(me);
        if disk.sync != view.number || (is_first && node.serves.is_none()) {
            return node.committed;
        }
        if !is_first {
            // Upstream servers log a record before they forward it. So a member of a chain, or a sole backup, can tell
            // what all members hold. One of several backups knows nothing of the others.
            let is_last = view.members.last() == Some(&me);
            let sees_all_copies = self.mode == Mode::Chain || (is_last && view.members.len() == 2);
            return match sees_all_copies {
                true => self.reach(node, disk, me),
                false => node.told.min(last),
            };
        }
        if self.wait == Wait::None || self.variants.has(Variant::AckEarly) {
            return last;
        }
        if self.variants.has(Variant::MajorityEnough) {
            return self.majority(node, disk, me);
        }
        let upto = self.reach(node, disk, me).max(node.waived);
        match self.variants.has(Variant::OwnDiskChecked) {
            true => upto.min(last),
            false => upto,
        }
    }

    /// How far more than half of the members hold the log.
    fn majority(&self, node: &Replica, disk: &Disk, me: NodeId) -> Index {
        let below = self.below(&disk.seen, me).into_iter();
        let held = below.map(|id| node.held.get(&id).copied().unwrap_or(0));
        let mut held: Vec<Index> = held.chain([disk.last()]).collect();
        sort_few(&mut held);
        held[(held.len() - 1) / 2]
    }

    /// Applies the newly committed records in order. The primary, or the last server of a chain,
    /// replies to the clients.
    pub(super) fn commit(&self, node: &mut Replica, disk: &Disk, cx: &mut Context) {
        let (me, before) = (cx.me(), node.committed);
        let upto = self.counts(node, disk, me);
        if upto <= before {
            return;
        }
        node.committed = upto;
        cx.note(Note::Committed(upto));
        for (index, record) in (before + 1..=upto).zip(disk.after(before)) {
            let asked = record.asked;
            let applied = node.register.apply(asked.client, asked.sequence, asked.command);
            let (Applied::Now(reply) | Applied::Before(Some(reply))) = applied else {
                continue;
            };
            // A client that has asked something since then has its answer.
            let mut later = disk.after(index).iter();
            let client_still_waits = !later.any(|later| later.asked.client == asked.client);
            if client_still_waits && self.answers(disk, me) {
                self.answer(&asked, reply, index, cx);
            }
        }
        // The middle of a chain passes the acknowledgement upstream.
        let above = self.above(&disk.seen, me);
        if let Some(above) = above.filter(|_| !self.below(&disk.seen, me).is_empty()) {
            let view = disk.seen.number;
            cx.send(above, Message::Ack { view, upto });
        }
    }

    /// Whether a server answers clients.
    fn answers(&self, disk: &Disk, me: NodeId) -> bool {
        let members = &disk.seen.members;
        let who = match self.mode {
            Mode::Chain if !self.variants.has(Variant::AckEarly) => members.last(),
            Mode::Pair | Mode::Chain => members.first(),
        };
        who == Some(&me)
    }

    /// Answers a client, from the log up to this index.
    pub(super) fn answer(&self, asked: &Asked, reply: Reply, index: Index, cx: &mut Context) {
        cx.note(Note::Answered { client: asked.client, sequence: asked.sequence, index });
        cx.answer(asked, reply);
    }

    /// A client has waited for the backups as long as it should, and is answered without them.
    pub(super) fn on_wait_max(&self, node: &mut Replica, disk: &Disk, index: Index, cx: &mut Context) {
        // The timer may stem from an earlier view, whose record has been discarded.
        if node.serves.is_some() && index > node.committed && index <= disk.last() {
            node.waived = index;
            cx.note(Note::Degraded(index));
            self.commit(node, disk, cx);
        }
    }
}
