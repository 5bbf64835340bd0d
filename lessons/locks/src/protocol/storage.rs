//! The storage and its fence (Kleppmann 2016). It has no clock, and never asks the lock service.

use super::{Access, Claim, Context, Fence, Locks, Message, Note, Store, Variant, Visitor};
use core::cmp::Ordering;

impl Locks {
    /// A read shuts out older holders, by its token (Kleppmann 2016) or by its stamp (Sanfilippo 2016).
    pub(super) fn on_read(&self, store: &mut Store, access: Access, cx: &mut Context) {
        let claim = access.claim;
        // Each attempt stamps only once. Otherwise a late duplicate would restore the stamp of an outdated read.
        if self.fence == Fence::Stamp && claim.attempt > visitor(store, claim).stamped {
            visitor(store, claim).stamped = claim.attempt;
            store.stamp = Some(claim);
        }
        if self.variants.has(Variant::WritesOnly) || self.admit(store, access, false, cx) {
            cx.note(Note::Read(access.token));
            cx.send(claim.worker, Message::Value(claim.attempt, store.value));
        }
    }

    /// A repeated write is confirmed again, even after a newer holder. A refusal would deny that it took effect.
    pub(super) fn on_write(&self, store: &mut Store, access: Access, value: u64, cx: &mut Context) {
        let claim = access.claim;
        if visitor(store, claim).written != claim.attempt {
            if !self.admit(store, access, true, cx) {
                return;
            }
            cx.note(Note::Wrote(access.token, store.value, value));
            store.value = value;
            visitor(store, claim).written = claim.attempt;
        }
        cx.send(claim.worker, Message::Written(claim.attempt));
    }

    /// Accepts any token that is at least the highest, and remembers it. Any other access gets a refusal.
    fn admit(&self, store: &mut Store, Access { claim, token }: Access, write: bool, cx: &mut Context) -> bool {
        let has = |variant| self.variants.has(variant);
        let refuses = match (self.fence, token.cmp(&store.highest)) {
            (Fence::Token, Ordering::Less) => !has(Variant::NoToken),
            (Fence::Token, Ordering::Equal) => has(Variant::RefusesEqual),
            (Fence::Token, Ordering::Greater) => {
                (has(Variant::RefusesHigher) && store.highest > 0) || (has(Variant::ReadRequired) && write)
            }
            (Fence::Stamp, _) => store.stamp != Some(claim),
            (Fence::None, _) => false,
        };
        if refuses {
            cx.note(Note::Refused(claim.worker, write));
            cx.send(claim.worker, Message::Refused(claim.attempt, write));
        } else {
            store.highest = store.highest.max(token);
        }
        !refuses
    }
}

/// The storage's record of the worker behind an attempt, by which it recognises repeated messages.
fn visitor(store: &mut Store, claim: Claim) -> &mut Visitor {
    let index = claim.worker.index();
    if store.visitors.len() <= index {
        store.visitors.resize(index + 1, Visitor::default());
    }
    &mut store.visitors[index]
}
