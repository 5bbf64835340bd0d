//! The teaching, and what the three stories share.

mod cap;
mod levels;
mod sessions;

use crate::protocol::Request::{Move, Read, Write};
use crate::protocol::{KEYS, Note, Request, Store};
use crate::store::{R1, R2, Step, X, is_idle, read, replica_of, requests, session, slow, stored};
use crate::words::content;
use crate::{ConsistencyLesson as This, experiment, outlook, tasks};
use engine::i18n::{Lang, Text, say};
use engine::protocols::register::Command;
use engine::sim::{Input, Micros, NodeId, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Prediction, Seen, Teaching};
use kit::{Question, ask, noted};

type Script = kit::session::story::Script<Store>;
type Card = kit::session::story::Card<Store>;

/// Requests in order, each with the number of its client. A card makes those of its story as far as its own.
type Requests = [(u16, Request)];

/// How long a copy takes in the stories: longer than five requests, and short enough to be confirmed before a resend.
const COPY_MS: u64 = 900;

const LINEARIZABLE: Subject = Subject::Lamp(0);
const SEQUENTIAL: Subject = Subject::Lamp(1);
const CAUSAL: Subject = Subject::Lamp(2);
const AGREE: Subject = Subject::Lamp(3);

impl Teaching for This {
    kit::teaching!([levels, cap, sessions], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiment::EXPERIMENTS;

    fn outlook(world: &World<Store>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn requests(world: &World<Store>) -> Vec<(NodeId, Request)> {
        let (store, mut all) = (world.protocol(), Vec::new());
        for id in store.client_ids() {
            let accesses = KEYS.into_iter().flat_map(|key| [Write(key, None), Read(key)]);
            all.extend(accesses.chain(store.replica_ids().map(Move)).map(|request| (id, request)));
        }
        all
    }
}

fn c1(seen: &Seen<'_, Store>) -> NodeId {
    seen.world.protocol().client(1)
}

fn c2(seen: &Seen<'_, Store>) -> NodeId {
    seen.world.protocol().client(2)
}

fn values(seen: &Seen<'_, Store>) -> Option<Subject> {
    seen.once_card_reached(Subject::Facts(seen.world.protocol().replica_ids().collect(), "values"))
}

/// What has become of the read of the client with this number.
fn read_of(world: &World<Store>, number: u16, lang: Lang) -> String {
    let session = session(world, world.protocol().client(number));
    match session.last.filter(|_| session.open.is_none()) {
        Some(it) => say!(lang, "C{number} reads {}", "C{number} 读到 {}", content(it.command.key(), it.value)),
        None => say!(lang, "C{number} gets no answer", "C{number} 得不到答复"),
    }
}

/// The first of these requests that has not been made, once all earlier ones are answered.
fn next(world: &World<Store>, all: &Requests) -> Option<Input> {
    let (number, request) = all.get(requests(world) as usize).filter(|_| is_idle(world))?;
    Some(ask(world.protocol().client(*number), request))
}

fn with_slow_copies(world: &World<Store>, all: &Requests) -> Option<Input> {
    let slowed = slow(world, R1, R2, COPY_MS).or(slow(world, R2, R1, COPY_MS));
    slowed.or(next(world, all))
}

fn is_done(world: &World<Store>, count: u64) -> bool {
    requests(world) == count && is_idle(world)
}

fn finds_nothing(world: &World<Store>, step: Step, count: u64) -> bool {
    requests(world) == count && read(step) == Some(None)
}

const FOUND: &[Text] = &[
    Text::new("nothing", "空值"),
    Text::new("the value that R1 has", "R1 上的值"),
    Text::new("no answer within five seconds", "五秒内没有答复"),
];

/// A question on what a read finds.
fn found(id: &'static str, when: fn(&World<Store>, Step) -> bool) -> Prediction<Store> {
    Question::<Store>::new(id)
        .asked_when(when)
        .options(|_| FOUND.to_vec())
        .answer(|_, step| Some(read(step)?.is_some().into()))
        .within(Micros::from_s(5))
        .otherwise(2)
}

/// Whether the client with this number begins to read x at R2, which lacks the value that R1 has.
fn reads_x_at_r2(world: &World<Store>, step: Step, number: u16) -> bool {
    let (client, has_x) = (world.protocol().client(number), |id| stored(world, id).latest[0].is_some());
    noted(step, |id, note| id == client && *note == Note::Began(Command::Get { key: X }))
        && replica_of(world, client) == R2
        && has_x(R1)
        && !has_x(R2)
}
