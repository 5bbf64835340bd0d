//! The teaching, and what the two stories share.

mod healing;
mod writing;

use crate::cluster::{Cluster, holders, name_node};
use crate::plates::followed;
use crate::protocol::{Hdfs, Message, Nodes, Order, Request};
use crate::{HdfsLesson as This, experiments, outlook, tasks};
use engine::i18n::Lang;
use engine::sim::NodeId;
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Seen, Teaching};

type Script = kit::session::story::Script<Hdfs>;
type Card = kit::session::story::Card<Hdfs>;

impl Teaching for This {
    kit::teaching!([writing, healing], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn outlook(world: &Cluster, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn requests(world: &Cluster) -> Vec<(NodeId, Request)> {
        let (first, hdfs) = (first_client(world), world.protocol());
        let last = NodeId(hdfs.name_node().0 + hdfs.clients);
        vec![
            (first, Request::Put),
            (last, Request::SetRep(0, 2)),
            (first, Request::SetRep(0, 1)),
            (last, Request::Get(None)),
            (last, Request::SetRep(1, 1)),
            (last, Request::Put),
            (first, Request::SetRep(0, 3)),
            (first, Request::Get(Some(0))),
        ]
    }
}

fn first_client(world: &Cluster) -> NodeId {
    NodeId(world.protocol().name_node().0 + 1)
}

fn is_ready(world: &Cluster) -> bool {
    name_node(world).is_some_and(|name| !name.safe_mode && name.reported.size() > 0)
}

/// The holders of the block that the stage follows.
fn held(seen: &Seen<'_, Hdfs>) -> Nodes {
    holders(seen.world, followed(seen.world))
}

/// These nodes, as soon as there are any.
fn once_any(nodes: Nodes) -> Option<Subject> {
    (nodes.size() > 0).then(|| Subject::Nodes(nodes.collect()))
}

fn at_end(seen: &Seen<'_, Hdfs>, nodes: Nodes) -> Option<Subject> {
    seen.once_card_reached(Subject::Nodes(nodes.collect()))
}

/// A fact of the name node. The data nodes that it is about stay bright.
fn known(seen: &Seen<'_, Hdfs>, fact: &'static str, about: Nodes) -> Option<Subject> {
    let name = seen.world.protocol().name_node();
    seen.once_card_reached(Subject::Facts([name].into_iter().chain(about).collect(), fact))
}

fn count(seen: &Seen<'_, Hdfs>) -> Option<Subject> {
    known(seen, "count", held(seen))
}

fn reports(seen: &Seen<'_, Hdfs>) -> Option<Subject> {
    let held = held(seen);
    seen.messages(|it| held.has(it.from) && matches!(it.payload, Message::Report(_, None, _)))
}

fn copy_order(seen: &Seen<'_, Hdfs>) -> Option<Subject> {
    let block = followed(seen.world);
    seen.message(|it| match it.payload {
        Message::Orders(_, orders) => matches!(orders[..], [Order::Copy(of, _), ..] if of == block),
        _ => false,
    })
}

fn is_copy(world: &Cluster, message: &Message) -> bool {
    matches!(message, Message::Data(of, ..) if *of == followed(world))
}

fn copy(seen: &Seen<'_, Hdfs>) -> Option<Subject> {
    seen.message(|it| is_copy(seen.world, it.payload))
}
