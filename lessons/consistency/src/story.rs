//! What the stories on levels, CAP and sessions share: scripted requests, pins, and the question of what a read finds.

mod cap;
mod levels;
mod sessions;

use crate::protocol::Request::{Move, Read, Write};
use crate::protocol::{KEYS, Note, Request, Store};
use crate::store::{R1, R2, Step, X, is_idle, read, replica_of, requests, session, slow, stored};
use crate::words::content;
use crate::{ConsistencyLesson as This, experiment, lamps, outlook, tasks};
use engine::i18n::{Lang, Text, say};
use engine::protocols::register::Command;
use engine::sim::{Input, Micros, NodeId, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Prediction, Seen, Teaching, TrialRequest};
use kit::{Question, ask, noted};

type Script = kit::session::story::Script<Store>;
type Card = kit::session::story::Card<Store>;

/// A story's requests in order, each with the number of its client. Each card plays a longer prefix of them.
type Requests = [(u16, Request)];

/// How long a copy takes in the stories: longer than five requests, and short enough to be confirmed before a resend.
const COPY_MS: u64 = 900;

const LINEARIZABLE: Subject = Subject::Lamp(lamps::LINEARIZABLE);
const SEQUENTIAL: Subject = Subject::Lamp(lamps::SEQUENTIAL);
const CAUSAL: Subject = Subject::Lamp(lamps::CAUSAL);
const AGREE: Subject = Subject::Lamp(lamps::COPIES_AGREE);

impl Teaching for This {
    kit::teaching!([levels, cap, sessions], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiment::EXPERIMENTS;

    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(TrialRequest::<Self::P>::new(
            ("request", "请求"),
            |it| matches!(it, Write(key, _) | Read(key) if *key == KEYS[0]),
        ))
    }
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

fn replica_values(seen: &Seen<'_, Store>) -> Option<Subject> {
    seen.once_card_reached(Subject::Facts(seen.world.protocol().replica_ids().collect(), "values"))
}

/// What has become of the read of the client with this number.
fn describe_read(world: &World<Store>, number: u16, lang: Lang) -> String {
    let session = session(world, world.protocol().client(number));
    match session.last.filter(|_| session.open.is_none()) {
        Some(it) => say!(lang, "C{number} reads {}", "C{number} 读到 {}", content(it.command.key(), it.value)),
        None => say!(lang, "C{number} gets no answer", "C{number} 得不到答复"),
    }
}

/// The first of these requests that has not been made, once all earlier ones are answered.
fn next_request(world: &World<Store>, all: &Requests) -> Option<Input> {
    let (number, request) = all.get(requests(world) as usize).filter(|_| is_idle(world))?;
    Some(ask(world.protocol().client(*number), request))
}

/// Slows the link between R1 and R2 in both directions, and then makes the next request.
fn with_slow_copies(world: &World<Store>, all: &Requests) -> Option<Input> {
    let slowed = slow(world, R1, R2, COPY_MS).or(slow(world, R2, R1, COPY_MS));
    slowed.or(next_request(world, all))
}

/// Whether exactly `count` requests have been made, and all are answered.
fn is_done(world: &World<Store>, count: u64) -> bool {
    requests(world) == count && is_idle(world)
}

/// Whether request number `count` is a read that ends in this step with an empty key.
fn finds_nothing(world: &World<Store>, step: Step, count: u64) -> bool {
    requests(world) == count && read(step) == Some(None)
}

// The indexes of the options below.
const NOTHING: usize = 0;
const VALUE_OF_R1: usize = 1;
const NO_ANSWER: usize = 2;

const READ_OPTIONS: &[Text] = &[
    Text::new("nothing", "空值"),
    Text::new("the value that R1 has", "R1 上的值"),
    Text::new("no answer within five seconds", "五秒内没有答复"),
];

/// A question on what a read finds.
fn read_question(id: &'static str, when: fn(&World<Store>, Step) -> bool) -> Prediction<Store> {
    Question::<Store>::new(id)
        .asked_when(when)
        .options(|_| READ_OPTIONS.to_vec())
        .answer(|_, step| Some(if read(step)?.is_some() { VALUE_OF_R1 } else { NOTHING }))
        .within(Micros::from_s(5))
        .otherwise(NO_ANSWER)
}

/// Whether the client with this number begins to read x at R2, which lacks the value that R1 has.
fn reads_x_at_r2(world: &World<Store>, step: Step, number: u16) -> bool {
    let (client, has_x) = (world.protocol().client(number), |id| stored(world, id).latest[usize::from(X.0)].is_some());
    noted(step, |id, note| id == client && *note == Note::Began(Command::Get { key: X }))
        && replica_of(world, client) == R2
        && has_x(R1)
        && !has_x(R2)
}
