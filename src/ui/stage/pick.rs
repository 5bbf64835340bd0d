//! How things on the stage are named in its markup.

pub use crate::ui::model::act::Thing as Pick;

use crate::scene::{Scene, Vital};
use crate::sim::{Input, MessageFault, MessageId, NodeFault, NodeId};

/// The name of a thing in the attribute `data-pick`.
pub fn tag(pick: Pick) -> String {
    match pick {
        Pick::Node(id) => format!("node-{}", id.0),
        Pick::Link(a, b) => format!("link-{}-{}", a.0, b.0),
        Pick::Message(id) => format!("message-{}", id.0),
    }
}

/// The thing of that name.
pub fn from_tag(tag: &str) -> Option<Pick> {
    let mut parts = tag.split('-');
    let kind = parts.next()?;
    let mut number = || parts.next()?.parse::<u32>().ok();
    let node = |n: u32| u16::try_from(n).ok().map(NodeId);
    match kind {
        "node" => Some(Pick::Node(node(number()?)?)),
        "link" => Some(Pick::Link(node(number()?)?, node(number()?)?)),
        "message" => Some(Pick::Message(MessageId(number()?))),
        _ => None,
    }
}

/// The inputs that break an item, or repair it if it is broken: crash or restart a node, cut or heal a link, or drop
/// a message.
pub fn toggled(scene: &Scene, pick: Pick) -> Vec<Input> {
    match pick {
        Pick::Node(id) => {
            let mut nodes = scene.nodes.iter();
            let fault = match nodes.any(|node| node.id == id && node.vital == Vital::Down) {
                true => NodeFault::Restart,
                false => NodeFault::Crash,
            };
            vec![Input::node(id, fault)]
        }
        Pick::Link(a, b) => {
            let mut links = scene.links.iter();
            match links.any(|link| (link.a, link.b) == (a, b) && link.cut_ab) {
                true => vec![Input::Heal(a, b), Input::Heal(b, a)],
                false => vec![Input::Cut(a, b), Input::Cut(b, a)],
            }
        }
        Pick::Message(id) => vec![Input::Message(id, MessageFault::Drop)],
    }
}
