//! The trace of a branch, without the protocol's types.

use super::trace_store::Records;
use super::value::Group;
use crate::scene::{Capsule, Glyph};
use crate::session::api::views::EventKind;
use crate::session::lesson::declarations::Returned;
use crate::session::lesson::rows::{Exchange, MessageKind, MessageRow, Wanted};
use crate::session::lesson::spans::Spans;
use crate::session::lesson::traits::{MessageOf, Taught};
use core::any::Any;
use core::hash::{Hash, Hasher};
use engine::i18n::Lang;
use engine::sim::{
    Input, LossReason, MessageId, Micros, NodeId, Payload, Protocol, Record, RecordId, What, extend_digest,
};
use xxhash_rust::xxh64::Xxh64;

/// What a client got in the end: see [`crate::session::Wording::serves`].
#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum RequestEnd {
    Served,
    Fallback,
    /// An error, or no reply before it gave up.
    Failed,
}

/// What a message is in its protocol, whatever it carries and however it is drawn.
#[derive(PartialEq)]
pub(crate) struct MessageType {
    pub variant: u64,
    /// One variant can serve several purposes, as Raft's AppendEntries does.
    purpose: Option<(MessageKind, Exchange, &'static str)>,
}

impl MessageType {
    #[inline(never)]
    fn new(variant: u64, row: Option<MessageRow>) -> Self {
        Self { variant, purpose: row.map(|row| (row.kind, row.exchange, row.handler)) }
    }

    pub fn is_answer(&self) -> bool {
        self.purpose.is_some_and(|(_, exchange, _)| exchange != Exchange::Asks)
    }
}

/// Extracts the number of an enum's variant. `Discriminant` reveals it only to a hasher.
struct DiscriminantReader(u64);

impl Hasher for DiscriminantReader {
    fn write(&mut self, bytes: &[u8]) {
        self.0 += bytes.iter().copied().map(u64::from).sum::<u64>();
    }

    fn finish(&self) -> u64 {
        self.0
    }
}

/// A record without its protocol's data.
#[derive(Copy, Clone)]
pub(crate) struct AnyRecord<'a> {
    pub id: RecordId,
    pub step: u32,
    pub at: Micros,
    pub cause: Option<RecordId>,
    /// The fault that made it happen, if any.
    pub blame: Option<RecordId>,
    pub node: Option<NodeId>,
    /// Which filter of the events table it falls under.
    pub kind: EventKind,
    pub what: AnyEvent<'a>,
}

/// What happened, without the protocol's types.
#[derive(Copy, Clone)]
pub(crate) enum AnyEvent<'a> {
    Input(&'a Input),
    /// A node crashed in the middle of a write.
    TornWrite,
    Sent,
    /// A message arrived or was lost. `lost` has how far it got, in parts per million, and why.
    MessageEnd {
        message: MessageId,
        from: NodeId,
        to: NodeId,
        lost: Option<(u32, LossReason)>,
    },
    Invoked {
        client: NodeId,
        op: u64,
    },
    Replied {
        client: NodeId,
        op: u64,
        is_answered: bool,
    },
    Other,
}

/// The records of a branch. A method about a message, note, request or reply returns `None` for other records.
pub(crate) trait Trace: Any {
    /// How many records there are; the number of the next.
    fn len(&self) -> u32;
    fn head(&self, id: RecordId) -> Option<AnyRecord<'_>>;
    /// The first `len` records, as the trace of a new branch.
    fn prefix(&self, len: u32) -> Box<dyn Trace>;
    fn extend_digest(&self, hasher: &mut Xxh64, from: u32, until: u32);
    /// The number and the receiver of the message that this record sent.
    fn sent(&self, id: RecordId) -> Option<(MessageId, NodeId)>;
    /// The type of the message of this record.
    fn message_type(&self, id: RecordId) -> Option<MessageType>;
    /// How the message of this record looks.
    fn glyph(&self, id: RecordId) -> Option<Glyph>;
    /// What it says on the stage.
    fn capsule(&self, id: RecordId, lang: Lang) -> Option<Capsule>;
    /// Whether the message is periodic by its row.
    fn is_periodic(&self, id: RecordId) -> bool;
    /// A note's short label for the history strip.
    fn moment(&self, id: RecordId, lang: Lang) -> Option<&'static str>;
    /// A note as data.
    fn note(&self, id: RecordId) -> Option<Group>;
    /// See [`crate::session::Lesson::NOTE_FIELDS`].
    fn note_fields(&self) -> &'static [(&'static str, &'static str)];
    /// The message in words.
    fn says(&self, id: RecordId, lang: Lang) -> Option<String>;
    /// The size of the message in a compact binary encoding.
    fn bytes(&self, id: RecordId) -> Option<usize>;
    /// A request in words, and as exports have it.
    fn request(&self, id: RecordId, lang: Lang) -> Option<(String, String)>;
    /// A request as an input has it.
    fn payload(&self, id: RecordId) -> Option<Payload>;
    /// A reply in words, and what it means in exports.
    fn reply(&self, id: RecordId, lang: Lang) -> Option<(String, Option<Returned>)>;
    /// What the client got from the record that ends its request.
    fn request_end(&self, id: RecordId) -> RequestEnd;
    /// Lets the lesson read which spans the record begins and ends.
    fn read_spans(&self, id: RecordId, lang: Lang, spans: &mut Spans);
}

const EXPECT_OWN_LESSON: &str = "a run has the traces of its own lesson";

impl dyn Trace {
    /// The records numbered `from..until`, in order; either way round.
    pub fn range(&self, from: u32, until: u32) -> impl DoubleEndedIterator<Item = AnyRecord<'_>> + Clone {
        (from..until.min(self.len())).filter_map(|id| self.head(RecordId(id)))
    }

    /// The number of the first record later than `at`.
    pub(crate) fn first_after(&self, at: Micros) -> u32 {
        let (mut low, mut high) = (0, self.len());
        while low < high {
            let middle = low + (high - low) / 2;
            match self.head(RecordId(middle)).is_none_or(|head| head.at > at) {
                true => high = middle,
                false => low = middle + 1,
            }
        }
        low
    }

    pub fn typed<L: Taught>(&self) -> &Typed<L> {
        (self as &dyn Any).downcast_ref().expect(EXPECT_OWN_LESSON)
    }

    pub(crate) fn typed_mut<L: Taught>(&mut self) -> &mut Typed<L> {
        (self as &mut dyn Any).downcast_mut().expect(EXPECT_OWN_LESSON)
    }
}

pub(crate) struct Typed<L: Taught>(pub Records<L::P>);

impl<L: Taught> Typed<L> {
    /// The message that a record sent, delivered or lost.
    pub fn payload(&self, id: RecordId) -> Option<&MessageOf<L>> {
        let record = self.0.get(id)?;
        match &record.what {
            What::Sent { payload, .. } => Some(payload),
            What::Delivered { .. } | What::Lost { .. } => self.payload(record.cause?),
            _ => None,
        }
    }
}

impl<L: Taught> Trace for Typed<L> {
    fn len(&self) -> u32 {
        self.0.len()
    }

    fn head(&self, id: RecordId) -> Option<AnyRecord<'_>> {
        self.0.get(id).map(head)
    }

    fn prefix(&self, len: u32) -> Box<dyn Trace> {
        Box::new(Self(self.0.prefix(len)))
    }

    fn extend_digest(&self, hasher: &mut Xxh64, from: u32, until: u32) {
        extend_digest(hasher, self.0.range(from, until));
    }

    fn sent(&self, id: RecordId) -> Option<(MessageId, NodeId)> {
        match self.0.get(id)?.what {
            What::Sent { message, to, .. } => Some((message, to)),
            _ => None,
        }
    }

    fn message_type(&self, id: RecordId) -> Option<MessageType> {
        let message = self.payload(id)?;
        let mut variant = DiscriminantReader(0);
        core::mem::discriminant(message).hash(&mut variant);
        Some(MessageType::new(variant.0, L::ROWS.map(|rows| (rows.message)(message, Wanted::Style))))
    }

    fn glyph(&self, id: RecordId) -> Option<Glyph> {
        self.payload(id).map(L::glyph)
    }

    fn capsule(&self, id: RecordId, lang: Lang) -> Option<Capsule> {
        L::capsule(self.payload(id)?, lang)
    }

    fn is_periodic(&self, mut id: RecordId) -> bool {
        while let Some((rows, message)) = L::ROWS.zip(self.payload(id)) {
            let row = (rows.message)(message, Wanted::Style);
            // An ack is periodic if the message that it answers is, so follow its causes back to that message.
            match self.0.get(id).and_then(|record| record.cause) {
                Some(cause) if row.exchange == Exchange::Acks && row.kind != MessageKind::Periodic => id = cause,
                _ => return row.kind == MessageKind::Periodic,
            }
        }
        false
    }

    fn moment(&self, id: RecordId, lang: Lang) -> Option<&'static str> {
        match &self.0.get(id)?.what {
            What::Noted { note, .. } => L::moment(note, lang),
            _ => None,
        }
    }

    fn note(&self, id: RecordId) -> Option<Group> {
        match &self.0.get(id)?.what {
            What::Noted { note, .. } => Group::of_note(note),
            What::Booted { .. } => Some(Group::of_variant("Note", "Booted")),
            _ => None,
        }
    }

    fn note_fields(&self) -> &'static [(&'static str, &'static str)] {
        L::NOTE_FIELDS
    }

    fn says(&self, id: RecordId, lang: Lang) -> Option<String> {
        Some(L::message(self.payload(id)?, lang))
    }

    fn bytes(&self, id: RecordId) -> Option<usize> {
        let bytes = postcard::serialized_size(self.payload(id)?);
        Some(bytes.expect("protocol data always serialises"))
    }

    fn request(&self, id: RecordId, lang: Lang) -> Option<(String, String)> {
        match &self.0.get(id)?.what {
            What::Invoked { request, .. } => Some((L::request(request, lang), L::export_request(request))),
            _ => None,
        }
    }

    fn payload(&self, id: RecordId) -> Option<Payload> {
        match &self.0.get(id)?.what {
            What::Invoked { request, .. } => Some(Payload::of(request)),
            _ => None,
        }
    }

    fn reply(&self, id: RecordId, lang: Lang) -> Option<(String, Option<Returned>)> {
        match &self.0.get(id)?.what {
            What::Replied { reply: Some(reply), .. } => Some((L::reply(reply, lang), L::export_reply(reply))),
            _ => None,
        }
    }

    fn request_end(&self, id: RecordId) -> RequestEnd {
        match self.0.get(id).map(|record| &record.what) {
            Some(What::Replied { reply: Some(reply), .. }) if L::serves(reply) => RequestEnd::Served,
            Some(What::Replied { reply: Some(reply), .. }) if L::is_fallback(reply) => RequestEnd::Fallback,
            _ => RequestEnd::Failed,
        }
    }

    fn read_spans(&self, id: RecordId, lang: Lang, spans: &mut Spans) {
        if let (Some(read), Some(record)) = (L::spans(), self.0.get(id)) {
            read(record, self.payload(id), lang, spans);
        }
    }
}

pub(crate) fn kind_of(input: &Input) -> EventKind {
    match input {
        Input::Request(..) => EventKind::Client,
        _ => EventKind::Fault,
    }
}

fn head<P: Protocol>(record: &Record<P>) -> AnyRecord<'_> {
    use EventKind::{Client, Fault, Message, Note, Timer};
    let (kind, what) = match record.what {
        What::Input { ref input, .. } => (kind_of(input), AnyEvent::Input(input)),
        What::Ignored { ref input, .. } => (kind_of(input), AnyEvent::Other),
        What::Booted { .. } | What::Noted { .. } => (Note, AnyEvent::Other),
        What::Sent { .. } => (Message, AnyEvent::Sent),
        What::Delivered { message, from, to } => (Message, AnyEvent::MessageEnd { message, from, to, lost: None }),
        What::Lost { message, from, to, at_ppm, reason } => {
            let lost = Some((at_ppm, reason));
            (Message, AnyEvent::MessageEnd { message, from, to, lost })
        }
        What::Fired { .. } => (Timer, AnyEvent::Other),
        What::Spoiled { torn: true, .. } => (Fault, AnyEvent::TornWrite),
        What::Spoiled { torn: false, .. } => (Fault, AnyEvent::Other),
        What::Invoked { node: client, op, .. } => (Client, AnyEvent::Invoked { client, op }),
        What::Replied { node: client, op, ref reply } => {
            let is_answered = reply.is_some();
            (Client, AnyEvent::Replied { client, op, is_answered })
        }
    };
    AnyRecord {
        id: record.id,
        step: record.step,
        at: record.at,
        cause: record.cause,
        blame: record.blame,
        node: record.node(),
        kind,
        what,
    }
}
