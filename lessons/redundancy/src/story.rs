//! Lists the three stories on redundancy and the requests that a learner can send, and holds the stories' helpers.
//! Those that take a `Seen`, the run as a card shows it, find what a pin points at. `Plant` is this lesson's `World`,
//! and `plant` its configuration. A module is *sound* if it runs and can deliver results.

mod repair;
mod spare;
mod two_of_three;

use super::parts::{M1, Plant, Step, can_serve, count, is_sound, is_up, module, runs, stopped};
use super::{RedundancyLesson as This, experiments, outlook, tasks};
use crate::protocol::{Ask, Message, Module, Node, Note, Redundancy, Timer};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeId, Payload};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Seen, Teaching, TrialRequest};
use kit::{find_in_notes, node_option_index, node_options, noted};

type Script = kit::session::story::Script<Redundancy>;
type Card = kit::session::story::Card<Redundancy>;

/// Long enough for a power cut or a request to reach every module.
const PROPAGATION_TIME: Micros = Micros::from_ms(300);

impl Teaching for This {
    kit::teaching!([two_of_three, spare, repair], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn timeout(_: &Self::P) -> Option<Micros> {
        Some(crate::protocol::DEADLINE)
    }
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("the deadline of a job", "任务的时限")
    }
    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(
            TrialRequest::<Self::P>::new(("request", "请求"), |it| *it == Ask::Work)
                .sent_by(|world, id| world.protocol().clients().contains(&id))
                .shown_by(crate::outlook::is_client_served),
        )
    }
    fn outlook(world: &Plant, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    /// Searches repeat these requests without end, so all harmful ones aim at the version and the room of M1.
    fn requests(world: &Plant) -> Vec<(NodeId, Ask)> {
        let plant = world.protocol();
        let (client, front) = (plant.clients()[0], plant.front());
        let mut all =
            vec![(client, Ask::Work), (client, Ask::Poison(0)), (front, Ask::Trip(0)), (front, Ask::Restore(0))];
        all.extend(plant.is_standby.then_some((M1, Ask::Retire)));
        all
    }
}

fn is_served(step: &Step) -> bool {
    noted(step, |_, note| matches!(note, Note::Served(_)))
}

fn serves_again(world: &Plant, step: &Step) -> bool {
    can_serve(world) && is_served(step)
}

/// Whether a request is served although a module has stopped.
pub fn is_masked(world: &Plant, step: &Step) -> bool {
    is_served(step) && stopped(world) > 0
}

/// Whether the last answer to a client was a failure.
pub fn has_failed(world: &Plant) -> bool {
    let clients = world.protocol().clients();
    clients.iter().any(|id| matches!(world.node(*id), Some(Node::Client(Some(false)))))
}

/// The last running module, as long as the service works.
fn victim(world: &Plant) -> Option<NodeId> {
    let mut ids = (0..world.protocol().modules).map(NodeId);
    ids.rfind(|id| runs(world, *id)).filter(|_| can_serve(world))
}

fn fire(world: &Plant, id: NodeId, timer: Timer) -> Option<Input> {
    world.slot(id)?.timers.get(&timer)?;
    is_up(world, id).then(|| Input::FireTimer(id, Payload::of(&timer)))
}

/// The modules that meet a condition, if any does.
fn modules_where(seen: &Seen<'_, Redundancy>, condition: fn(&Plant, NodeId) -> bool) -> Option<Vec<NodeId>> {
    let found: Vec<NodeId> = seen.world.protocol().module_ids().filter(|id| condition(seen.world, *id)).collect();
    (!found.is_empty()).then_some(found)
}

fn is_stopped(world: &Plant, id: NodeId) -> bool {
    !runs(world, id)
}

/// Hides a pin until its card is reached. Requests flow all the time, so it could otherwise point at an earlier one.
fn once_reached(seen: &Seen<'_, Redundancy>, subject: Option<Subject>) -> Option<Subject> {
    seen.once_card_reached(subject?)
}

fn front_fact(seen: &Seen<'_, Redundancy>, name: &'static str) -> Option<Subject> {
    seen.fact(seen.world.protocol().front(), name)
}

fn running(seen: &Seen<'_, Redundancy>) -> Option<Subject> {
    seen.nodes(&modules_where(seen, runs)?)
}

fn halted(seen: &Seen<'_, Redundancy>) -> Option<Subject> {
    let found = modules_where(seen, |world, id| module(world, id).is_some_and(Module::is_halted))?;
    Some(Subject::Facts(found, "state"))
}

fn outage(seen: &Seen<'_, Redundancy>) -> Option<Subject> {
    Some(Subject::Nodes([modules_where(seen, is_stopped)?, vec![seen.world.protocol().front()]].concat()))
}

fn results(seen: &Seen<'_, Redundancy>) -> Option<Subject> {
    seen.messages(|it| it.arrived && runs(seen.world, it.from) && matches!(it.payload, Message::Result(_)))
}

fn failure(seen: &Seen<'_, Redundancy>) -> Option<Subject> {
    once_reached(seen, seen.carrying(|it| *it == Message::Answer(false)))
}

fn availability(world: &Plant, lang: Lang) -> String {
    let sound = count(world, is_sound);
    match can_serve(world) {
        true => say!(lang, "available; sound modules: {sound}", "服务可用，完好的模块 {sound} 个"),
        false => say!(lang, "outage; sound modules: {sound}", "服务中断，完好的模块 {sound} 个"),
    }
}

// The options of `yes_or_no`.
const WILL: usize = 0;
const WILL_NOT: usize = 1;

fn yes_or_no(_: &Plant) -> Vec<Text> {
    vec![Text::new("yes", "会"), Text::new("no", "不会")]
}

/// The first option of `modules`. The modules that are up follow.
const NO_MODULE: usize = 0;

fn modules(world: &Plant) -> Vec<Text> {
    node_options::<This>(world, Text::new("none", "都不会"), world.protocol().module_ids())
}

/// The option of the module that makes this note.
fn module_option(world: &Plant, step: &Step, wanted: Note) -> Option<usize> {
    let id = find_in_notes(step, |id, note| (*note == wanted).then_some(id))?;
    node_option_index(world, world.protocol().module_ids(), id)
}
