//! Lists the three stories, and holds the acts that they share.

mod network;
mod silence;
mod wait_or_guess;

use crate::decisions::disk;
use crate::protocol::{Consensus, Mode, Request, Tie};
use crate::{FoundationsLesson as This, experiment, outlook, tasks};
use engine::i18n::Lang;
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeId, Record, World};
use kit::ask;
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Seen, Teaching};

type Script = kit::session::story::Script<Consensus>;
type Card = kit::session::story::Card<Consensus>;
type Step<'a> = &'a [Record<Consensus>];

/// How long a message takes on a link that a story has slowed down.
const SLOW: Latency = Latency::Fixed(Micros::from_ms(900));

impl Teaching for This {
    kit::teaching!([silence, wait_or_guess, network], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiment::EXPERIMENTS;

    fn outlook(world: &World<Consensus>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn requests(world: &World<Consensus>) -> Vec<(NodeId, Request)> {
        let consensus = world.protocol();
        let lacks_coin =
            |id: &NodeId| consensus.mode == Mode::Rounds && consensus.tie_of(disk(world, *id)) != Tie::Coin;
        let beginnings = world.ids().filter(|id| !disk(world, *id).has_begun).map(|id| (id, Request::Begin));
        beginnings.chain(world.ids().filter(lacks_coin).map(|id| (id, Request::UseCoin))).collect()
    }
    fn is_setting(request: &Request) -> bool {
        *request == Request::UseCoin
    }
}

fn all_nodes(seen: &Seen<'_, Consensus>) -> Option<Subject> {
    seen.nodes(&crate::protocol::NODES)
}

fn begin(world: &World<Consensus>, id: NodeId) -> Option<Input> {
    (!disk(world, id).has_begun).then(|| ask(id, &Request::Begin))
}

fn is_slow(world: &World<Consensus>, from: NodeId, to: NodeId) -> bool {
    world.network().settings(from, to).latency == SLOW
}

fn slow_down(world: &World<Consensus>, from: NodeId, to: NodeId) -> Option<Input> {
    (!is_slow(world, from, to)).then_some(Input::Link(LinkTo::OneWay(from, to), LinkChange::Latency(SLOW)))
}

pub fn is_on_its_way(world: &World<Consensus>, from: NodeId, to: NodeId) -> bool {
    world.in_flight().values().any(|flight| (flight.from, flight.to) == (from, to))
}
