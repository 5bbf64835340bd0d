//! What the stories on writing and healing share: the requests on offer, and the subjects that their pins point at.

mod healing;
mod writing;

use crate::cluster::{Cluster, holders, name_node};
use crate::plates::followed_block;
use crate::protocol::{Hdfs, Message, Nodes, Order, Reply, Request};
use crate::{HdfsLesson as This, experiments, outlook, tasks};
use engine::i18n::Lang;
use engine::sim::NodeId;
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Seen, Teaching, TrialRequest};

type Script = kit::session::story::Script<Hdfs>;
type Card = kit::session::story::Card<Hdfs>;

impl Teaching for This {
    kit::teaching!([writing, healing], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn timeout(protocol: &Self::P) -> Option<engine::sim::Micros> {
        Some(protocol.seconds(crate::protocol::HOP_S))
    }
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("the timeout of a pipeline's hop", "流水线每一跳的超时时间")
    }
    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(
            TrialRequest::<Self::P>::new(("read", "读取"), |it| matches!(it, Request::Get(_)))
                .sent_by(|world, id| id > world.protocol().name_node() && crate::outlook::has_closed_file(world))
                .answered_with(|it| matches!(it, Reply::Read(..))),
        )
    }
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
fn file_holders(seen: &Seen<'_, Hdfs>) -> Nodes {
    holders(seen.world, followed_block(seen.world))
}

/// These nodes, as soon as there are any.
fn pin_if_any(nodes: Nodes) -> Option<Subject> {
    (nodes.size() > 0).then(|| Subject::Nodes(nodes.collect()))
}

/// Pins these nodes once the event that the card waits for has happened.
fn pin_nodes(seen: &Seen<'_, Hdfs>, nodes: Nodes) -> Option<Subject> {
    seen.once_card_reached(Subject::Nodes(nodes.collect()))
}

/// Pins a fact of the name node. The data nodes in `about` are included, so that the stage does not dim them.
fn name_node_fact(seen: &Seen<'_, Hdfs>, fact: &'static str, about: Nodes) -> Option<Subject> {
    let name = seen.world.protocol().name_node();
    seen.once_card_reached(Subject::Facts([name].into_iter().chain(about).collect(), fact))
}

fn replica_count(seen: &Seen<'_, Hdfs>) -> Option<Subject> {
    name_node_fact(seen, "count", file_holders(seen))
}

fn reports(seen: &Seen<'_, Hdfs>) -> Option<Subject> {
    let file_holders = file_holders(seen);
    seen.messages(|it| file_holders.has(it.from) && matches!(it.payload, Message::Report(_, None, _)))
}

fn copy_order(seen: &Seen<'_, Hdfs>) -> Option<Subject> {
    let block = followed_block(seen.world);
    seen.message(|it| match it.payload {
        Message::Orders(_, orders) => matches!(orders[..], [Order::Copy(of, _), ..] if of == block),
        _ => false,
    })
}

fn is_copy(world: &Cluster, message: &Message) -> bool {
    matches!(message, Message::Data(of, ..) if *of == followed_block(world))
}

fn copy(seen: &Seen<'_, Hdfs>) -> Option<Subject> {
    seen.message(|it| is_copy(seen.world, it.payload))
}
