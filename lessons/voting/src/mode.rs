//! Access to one mode's protocol. A run uses `Voting`, whose nodes, messages and notes are enums with a variant for
//! each mode. `Mode` unwraps them, and `each!` dispatches on them.

use super::{Record, World};
use crate::protocol::byzantine::Byzantine;
use crate::protocol::majority::Majority;
use crate::protocol::quorum::Quorum;
use crate::protocol::{Message, Node, Note, Reply, Request, Voting};
use engine::sim::{NodeId, Protocol, What};
use kit::notes;

/// Runs the same code for each mode: `each!(Reply, reply => |M, inner| M::reply(inner, lang))` binds the
/// protocol to `M` and the variant's contents to `inner`.
macro_rules! each {
    ($wrapper:ident, $value:expr => |$mode:ident, $inner:ident| $body:expr) => {
        match $value {
            $wrapper::Majority($inner) => {
                type $mode = $crate::protocol::majority::Majority;
                $body
            }
            $wrapper::Quorum($inner) => {
                type $mode = $crate::protocol::quorum::Quorum;
                $body
            }
            $wrapper::Byzantine($inner) => {
                type $mode = $crate::protocol::byzantine::Byzantine;
                $body
            }
        }
    };
}
pub(super) use each;

/// One of the three protocols. Its functions find nothing in a run of another protocol.
pub trait Mode: Protocol {
    /// The protocol of a run.
    fn of(world: &World) -> Option<&Self>;
    /// Unwraps a node of this protocol.
    fn node_of(node: &Node) -> Option<&Self::Node>;
    /// Unwraps a message of this protocol.
    fn message_of(message: &Message) -> Option<&Self::Message>;
    /// Unwraps a request of this protocol.
    fn request_of(request: &Request) -> Option<&Self::Request>;
    /// Unwraps a reply of this protocol.
    fn reply_of(reply: &Reply) -> Option<&Self::Reply>;
    /// Unwraps a note of this protocol.
    fn note_of(note: &Note) -> Option<&Self::Note>;

    /// A node's state, unless it is down.
    fn node(world: &World, id: NodeId) -> Option<&Self::Node> {
        Self::node_of(world.node(id)?)
    }
    /// The notes of a step, with the nodes that made them.
    fn notes(records: &[Record]) -> impl Iterator<Item = (NodeId, &Self::Note)> {
        notes(records).filter_map(|(id, note)| Some((id, Self::note_of(note)?)))
    }
    /// Whether a note of a step is of this kind.
    fn noted(records: &[Record], is: impl Fn(&Self::Note) -> bool) -> bool {
        Self::notes(records).any(|(_, note)| is(note))
    }
    /// The requests that clients make in a step.
    fn requests(records: &[Record]) -> impl Iterator<Item = &Self::Request> {
        records.iter().filter_map(|record| match &record.what {
            What::Invoked { request, .. } => Self::request_of(request),
            _ => None,
        })
    }
    /// The replies that clients get in a step.
    fn replies(records: &[Record]) -> impl Iterator<Item = &Self::Reply> {
        records.iter().filter_map(|record| match &record.what {
            What::Replied { reply, .. } => Self::reply_of(reply.as_ref()?),
            _ => None,
        })
    }
}

/// Implements [`Mode`] for protocols whose variants in the wrapping enums have their names.
macro_rules! mode {
    ($name:ident: $($method:ident $wrapper:ident),+) => {
        impl Mode for $name {
            fn of(world: &World) -> Option<&Self> {
                match world.protocol() {
                    Voting::$name(protocol) => Some(protocol),
                    _ => None,
                }
            }
            $(fn $method(wrapped: &$wrapper) -> Option<&Self::$wrapper> {
                match wrapped {
                    $wrapper::$name(inner) => Some(inner),
                    _ => None,
                }
            })+
        }
    };
    ($($name:ident),+) => {
        $(mode! {
            $name: node_of Node, message_of Message, request_of Request, reply_of Reply,
            note_of Note
        })+
    };
}

mode!(Majority, Quorum, Byzantine);
