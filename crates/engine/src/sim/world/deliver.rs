//! The life of a message: sending, scheduling, and delivery or loss.
//!
//! The network decides a message's `Fate` when it is sent. The one event that ends its flight, arrival or loss, is then
//! queued. A message that the network loses travels half way, so that the page can draw it. `blame` is the record of
//! the fault responsible.

use super::super::network::Fate;
use super::{
    End, Event, EventKey, IN_FLIGHT_MAX, InFlight, Leg, LossReason, MessageId, Micros, NodeId, Power, Protocol, Rc,
    RecordId, Sink, What, World,
};

/// The whole way, in parts per million.
pub(super) const WHOLE_WAY_PPM: u32 = 1_000_000;
const HALF_WAY_PPM: u32 = WHOLE_WAY_PPM / 2;

/// An invariant of every message that the engine refers to: an input that names any other message is rejected.
const IS_IN_FLIGHT: &str = "a message that is named is in flight";

impl<P: Protocol> World<P> {
    pub(super) fn flight(&self, message: MessageId) -> &InFlight<P> {
        self.in_flight.get(&message).expect(IS_IN_FLIGHT)
    }

    pub(super) fn flight_mut(&mut self, message: MessageId) -> &mut InFlight<P> {
        self.in_flight.get_mut(&message).expect(IS_IN_FLIGHT)
    }

    pub(super) fn send(
        &mut self,
        from: NodeId,
        to: NodeId,
        payload: Rc<P::Message>,
        cause: RecordId,
        sink: &mut dyn Sink<P>,
    ) {
        if to.index() >= self.slots.len() {
            debug_assert!(false, "{from:?} sent to {to:?}, which is nobody");
            return;
        }
        if from == to {
            // A node reaches itself without the network.
            let fate = Fate::Arrive(self.now, None);
            self.launch(from, to, payload, fate, (cause, None), sink);
            return;
        }
        let (first, second) = self.network.fates(from, to, self.now);
        let why = (cause, None);
        match second {
            None => self.launch(from, to, payload, first, why, sink),
            Some(second) => {
                self.launch(from, to, Rc::clone(&payload), first, why, sink);
                self.launch(from, to, payload, second, why, sink);
            }
        }
    }

    /// Puts one copy of a message in flight. `copied_by` is the input that duplicated it, if any.
    pub(super) fn launch(
        &mut self,
        from: NodeId,
        to: NodeId,
        payload: Rc<P::Message>,
        fate: Fate,
        (cause, copied_by): (RecordId, Option<RecordId>),
        sink: &mut dyn Sink<P>,
    ) {
        let message = MessageId(self.next_message);
        self.next_message += 1;
        let full = self.in_flight.len() >= IN_FLIGHT_MAX;
        let (until_at, until_ppm, end) = match fate {
            _ if full => (self.now, 0, End::Lose(LossReason::Overflow, None)),
            Fate::Arrive(at, _) => (at, WHOLE_WAY_PPM, End::Arrive),
            Fate::Cut(at, blame) => (at, HALF_WAY_PPM, End::Lose(LossReason::Cut, Some(blame))),
            Fate::Lost(at, blame) => (at, HALF_WAY_PPM, End::Lose(LossReason::Chance, blame)),
        };
        let made_by = match fate {
            Fate::Arrive(_, fault) => copied_by.or(fault),
            Fate::Cut(..) | Fate::Lost(..) => copied_by,
        };
        let what = What::Sent { message, from, to, due_at: until_at, payload: Rc::clone(&payload) };
        let sent = self.record(Some(cause), made_by, what, sink);
        let leg = Leg { from_at: self.now, from_ppm: 0, until_at, until_ppm };
        let flight = InFlight {
            from,
            to,
            payload,
            sent,
            leg,
            held: false,
            end,
            queued: self.queue_end(message, to, end, until_at),
        };
        self.in_flight.push(message, flight);
    }

    /// Queues the end of a message's way, unless it waits: held, or for a paused receiver.
    pub(super) fn queue_message(&mut self, message: MessageId) {
        let flight = self.flight(message);
        if !flight.held {
            let queued = self.queue_end(message, flight.to, flight.end, flight.leg.until_at);
            self.flight_mut(message).queued = queued;
        }
    }

    #[inline]
    fn queue_end(&mut self, message: MessageId, to: NodeId, end: End, due_at: Micros) -> Option<EventKey> {
        let receiver = &self.slots[to.index()];
        let late = match (end, receiver.power) {
            (End::Arrive, Power::Paused(_)) => return None,
            (End::Arrive, _) => receiver.slow,
            (End::Lose(..), _) => Micros::ZERO,
        };
        let at = Micros((due_at + late).0.max(self.now.0));
        Some(self.enqueue(at, Event::Message(message)))
    }

    /// Takes the end of a message's way out of the queue.
    pub(super) fn unqueue_message(&mut self, message: MessageId) {
        if let Some(key) = self.flight_mut(message).queued.take() {
            self.queue.remove(&key);
        }
    }

    /// Handles the event that ends a message's flight: delivers it, or records its loss.
    pub(super) fn end_flight(&mut self, message: MessageId, sink: &mut dyn Sink<P>) {
        let flight = self.in_flight.remove(&message).expect(IS_IN_FLIGHT);
        match flight.end {
            End::Arrive => self.arrive(message, &flight, None, sink),
            End::Lose(reason, blame) => self.record_loss(message, &flight, reason, blame, sink),
        }
    }

    /// Removes a message from flight, and cancels its queued event.
    pub(super) fn take(&mut self, message: MessageId) -> InFlight<P> {
        self.unqueue_message(message);
        self.in_flight.remove(&message).expect(IS_IN_FLIGHT)
    }

    pub(super) fn arrive(
        &mut self,
        message: MessageId,
        flight: &InFlight<P>,
        blame: Option<RecordId>,
        sink: &mut dyn Sink<P>,
    ) {
        let (from, to) = (flight.from, flight.to);
        let blame_for_loss = match self.slots[to.index()].power {
            Power::Down(crash) => Some(crash),
            // Only an act of the learner hurries a message to a node that has yet to start.
            Power::Off => blame,
            Power::Up | Power::Paused(_) => {
                let what = What::Delivered { message, from, to };
                let record = self.record(Some(flight.sent), blame, what, sink);
                return self.handle(to, record, sink, |protocol, node, disk, cx| {
                    protocol.on_message(node, disk, from, &flight.payload, cx);
                });
            }
        };
        self.record_loss(message, flight, LossReason::ReceiverDown, blame_for_loss, sink);
    }

    pub(super) fn lose(
        &mut self,
        message: MessageId,
        reason: LossReason,
        blame: Option<RecordId>,
        sink: &mut dyn Sink<P>,
    ) {
        let flight = self.take(message);
        self.record_loss(message, &flight, reason, blame, sink);
    }

    fn record_loss(
        &mut self,
        message: MessageId,
        flight: &InFlight<P>,
        reason: LossReason,
        blame: Option<RecordId>,
        sink: &mut dyn Sink<P>,
    ) {
        let what = What::Lost { message, from: flight.from, to: flight.to, at_ppm: flight.at_ppm(self.now), reason };
        self.record(Some(flight.sent), blame, what, sink);
    }
}
