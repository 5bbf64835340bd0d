//! Lists the two stories on shared memory and the requests that a learner can send, and holds the stories' helpers.
//!
//! A card's `act` is called repeatedly, so a helper that needs several inputs returns the next one that is still
//! missing.

mod one_writer;
mod several_writers;

use super::memory::{READ, X, client, operation, read, version};
use super::{SharedMemoryLesson as This, experiments, outlook, tasks};
use crate::protocol::{Abd, Message};
use engine::i18n::{Lang, say};
use engine::protocols::register::Command;
use engine::sim::{Input, NodeId, Record, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Seen, Teaching, TrialRequest};
use kit::{add_once, ask};

type Script = kit::session::story::Script<Abd>;
type Card = kit::session::story::Card<Abd>;

const S1: NodeId = NodeId(0);
const SECOND_WRITE: Command = Command::Put { key: X, value: 2 };

impl Teaching for This {
    kit::teaching!([one_writer, several_writers], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(TrialRequest::<Self::P>::new(("operation", "操作"), |_| true))
    }
    fn outlook(world: &World<Abd>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    /// A writer can write a fresh value, or add one to its last result.
    fn requests(world: &World<Abd>) -> Vec<(NodeId, Command)> {
        let abd = world.protocol();
        let mut all = Vec::new();
        for (id, slot) in world.ids().zip(world.slots()).skip(abd.servers.into()) {
            for key in abd.registers() {
                let value = abd.fresh_value(id, &slot.disk);
                all.extend(abd.may_write(id).then_some((id, Command::Put { key, value })));
                all.push((id, Command::Get { key }));
            }
            let result = client(world, id).and_then(|client| client.result);
            if let Some((key, last)) = result.filter(|_| abd.may_write(id)) {
                let value = last.value.unwrap_or(0).saturating_add(1);
                add_once(&mut all, (id, Command::Put { key, value }));
            }
        }
        all
    }
}

fn has_read(_: &World<Abd>, records: &[Record<Abd>]) -> bool {
    read(records).is_some()
}

fn writer(world: &World<Abd>) -> NodeId {
    world.protocol().client(1)
}

fn second_client(world: &World<Abd>) -> NodeId {
    world.protocol().client(2)
}

fn last_client(world: &World<Abd>) -> NodeId {
    world.protocol().client(world.protocol().clients)
}

fn is_quiet(world: &World<Abd>) -> bool {
    world.ids().all(|id| operation(world, id).is_none())
}

/// Gives a request to the client with this number, if it is idle.
fn request_by_client(world: &World<Abd>, number: u16, command: Command) -> Option<Input> {
    let id = world.protocol().client(number);
    client(world, id)?.running.is_none().then(|| ask(id, &command))
}

fn request_when_quiet(world: &World<Abd>, number: u16, command: Command) -> Option<Input> {
    request_by_client(world, number, command).filter(|_| is_quiet(world))
}

fn last_client_reads(world: &World<Abd>) -> Option<Input> {
    request_when_quiet(world, world.protocol().clients, READ)
}

fn server_facts(seen: &Seen<'_, Abd>, name: &'static str) -> Option<Subject> {
    seen.once_card_reached(Subject::Facts(seen.world.protocol().server_ids().collect(), name))
}

fn answers(seen: &Seen<'_, Abd>, to: NodeId) -> Option<Subject> {
    seen.messages(|it| it.to == to && it.arrived && matches!(it.payload, Message::Have { .. }))
}

/// The outcome that the replays of both stories compare: how many servers hold x=2.
fn copies_of_second_write(world: &World<Abd>, lang: Lang) -> String {
    let (abd, holds) = (world.protocol(), |id: &NodeId| version(world, *id, X).value == Some(2));
    let (count, all) = (abd.server_ids().filter(holds).count(), abd.servers);
    say!(lang, "x=2 is on {count} of {all} servers", "{all} 台服务器中有 {count} 台保存着 x=2")
}
