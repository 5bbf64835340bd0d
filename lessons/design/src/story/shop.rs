//! The story of a retry storm: its cards, its two questions and its playground.
//!
//! One order goes through the shop, and then a crowd arrives. The cache crashes for about two seconds, and the servers'
//! queues grow until users time out and retry. Those retries keep the shop overloaded long after the cache is back.

use super::{Card, Script, cache, cached_pages, is_storm};
use crate::DesignLesson as This;
use crate::properties::confirmed_order;
use crate::protocol::{BALANCER, Message, Note, PAGES, PRIMARY, PROVIDER, Request, Shop, USERS, is_order};
use crate::setup::{BOUNDED, RETRYING};
use crate::state::{self, ShopWorld, TARGET_PERCENT};
use crate::view::{SENT, SERVED};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, NodeId};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{Question, ask, everybody_runs, given, is_down, track};

pub const SCRIPT: Script = Script::new(
    "shop",
    track!("A cure that backfires", "适得其反的对策", [RETRYING; "crowd" = "off"]),
    CARDS,
    questions,
)
.playground(playground);

/// The shop has settled into its normal load once this many requests have finished.
const WARM_UP_REQUESTS: u32 = 100;
/// Requests are clearly piling up once this many are queued.
const QUEUED_IN_PILE_UP: usize = 30;
/// About this many requests are queued after two seconds without the cache.
const QUEUED_AFTER_OUTAGE: usize = 55;
const QUEUED_IN_STORM: usize = 600;
/// The restarted cache is visibly refilling once it holds this many pages.
const REFILLING_PAGES: usize = 30;

/// A card appears when its condition holds. `act` is the input that leads there, and `pins` lists what each of the
/// card's sentences points at on the stage.
const CARDS: &[Card] = &[
    Card::new("shop", everybody_runs).pins(|stage| {
        let workers = stage.facts(&state::servers(stage.world), "workers");
        vec![stage.node(BALANCER), workers, stage.node(cache_or_primary(stage))]
    }),
    Card::new("order", |_, records| confirmed_order(records).is_some()).act(place_order).pins(|stage| {
        let query = stage.carrying(|message| matches!(message, Message::Query(_)));
        let charge = stage.message(|message| message.to == PROVIDER);
        let confirmations = stage.all_carrying(|message| matches!(message, Message::Answer(_, true)));
        vec![query, charge, confirmations]
    }),
    Card::new("crowd", |world, _| state::users(world).is_some_and(|users| users.ended >= WARM_UP_REQUESTS))
        .act(open_shop)
        .fast_forward()
        .pins(|stage| {
            let request = stage.message(|message| message.arrived && message.from == USERS);
            let to_cache = stage.links(&state::servers(stage.world), &[cache_or_primary(stage)]);
            vec![request.and_then(|pin| stage.once_card_reached(pin)), to_cache, stage.fact(PRIMARY, "load")]
        }),
    Card::new("no-cache", |world, _| state::waiting(world) >= QUEUED_AFTER_OUTAGE)
        .act(crash_cache)
        .fast_forward()
        .pins(|stage| {
            vec![pin_page_query(stage).or(stage.node(PRIMARY)), stage.fact(PRIMARY, "load"), pin_queues(stage)]
        }),
    Card::new("retries", |world, _| cached_pages(world) >= Some(REFILLING_PAGES))
        .act(restart_cache)
        .fast_forward()
        .pins(|stage| vec![pin_cached_pages(stage), pin_queues(stage), pin_retry(stage).or(stage.node(USERS))]),
    Card::new("storm", |world, _| is_storm(world) && state::waiting(world) >= QUEUED_IN_STORM)
        .fast_forward()
        .pins(|stage| vec![stage.chart(SENT), pin_queues(stage), stage.chart(SERVED)])
        .offer_replay(given!["retries" = "off"], replay_outcome)
        .compare_outcomes_after(Micros::from_s(3)),
];

/// The node that pages are read from. The learner may have chosen a design without a cache.
fn cache_or_primary(stage: &Seen<'_, Shop>) -> NodeId {
    cache(stage.world).unwrap_or(PRIMARY)
}

fn pin_cached_pages(stage: &Seen<'_, Shop>) -> Option<Subject> {
    stage.fact(cache_or_primary(stage), "pages")
}

fn pin_queues(stage: &Seen<'_, Shop>) -> Option<Subject> {
    stage.facts(&state::servers(stage.world), "queue")
}

/// Points at a query with which the first server read a page from the database.
fn pin_page_query(stage: &Seen<'_, Shop>) -> Option<Subject> {
    let server = *state::servers(stage.world).first()?;
    let is_read = |message: &Message| matches!(message, Message::Query(call) if !is_order(call.request));
    let query = stage.message(|message| message.arrived && message.from == server && is_read(message.payload))?;
    stage.once_card_reached(query)
}

/// Points at a request that a user has sent again.
fn pin_retry(stage: &Seen<'_, Shop>) -> Option<Subject> {
    let is_retry = |message: &Message| matches!(message, Message::Ask(call, _) if call.attempt > 1);
    let retry = stage.message(|message| message.arrived && message.from == USERS && is_retry(message.payload))?;
    stage.once_card_reached(retry)
}

fn replay_outcome(world: &ShopWorld, lang: Lang) -> String {
    describe_served(world, lang).unwrap_or_else(|| say!(lang, "no request has ended", "还没有请求结束"))
}

fn place_order(world: &ShopWorld) -> Option<Input> {
    state::users(world).filter(|users| users.open.is_empty()).map(|_| ask(USERS, &Request::Order))
}

fn open_shop(world: &ShopWorld) -> Option<Input> {
    (state::disk(world, USERS).is_open != Some(true)).then(|| ask(USERS, &Request::Open))
}

fn crash_cache(world: &ShopWorld) -> Option<Input> {
    kit::crash(world, cache(world)?)
}

fn restart_cache(world: &ShopWorld) -> Option<Input> {
    cache(world).filter(|id| is_down(world, *id)).map(|id| Input::node(id, NodeFault::Restart))
}

const HAPPENS: usize = 0;
const DOES_NOT_HAPPEN: usize = 1;

fn yes_or_no(_: &ShopWorld) -> Vec<Text> {
    vec![Text::new("yes", "会"), Text::new("no", "不会")]
}

fn questions(_: &Params) -> Vec<Prediction<Shop>> {
    vec![
        Question::<Shop>::new("pile-up")
            .asked_when(|world, _| cache(world).is_some_and(|id| is_down(world, id)))
            .options(yes_or_no)
            .answer(|world, _| (state::waiting(world) >= QUEUED_IN_PILE_UP).then_some(HAPPENS))
            .within(Micros::from_s(3))
            .otherwise(DOES_NOT_HAPPEN),
        Question::<Shop>::new("recovers")
            .asked_when(|world, _| is_cache_refilling(world))
            .options(yes_or_no)
            .answer(|world, _| has_recovered(world).then_some(HAPPENS))
            .within(Micros::from_s(10))
            .otherwise(DOES_NOT_HAPPEN),
    ]
}

fn is_cache_refilling(world: &ShopWorld) -> bool {
    cached_pages(world).is_some_and(|pages| (REFILLING_PAGES..usize::from(PAGES)).contains(&pages))
}

fn has_recovered(world: &ShopWorld) -> bool {
    state::waiting(world) == 0 && state::served_percent(world) >= Some(TARGET_PERCENT)
}

/// With bounded queues, the last retry ends within this time after the outage.
const SETTLING_TIME: Micros = Micros::from_s(15);
/// In a queue of about this length, a request waits longer than its user's timeout.
const LONG_QUEUE: u32 = 25;

/// The learner crashes the cache, and compares bounded queues with endless ones.
fn playground() -> Playground<Shop> {
    let queue = Safeguard::new(
        (Text::new("Bounded queues", "有界队列"), BOUNDED),
        (Text::new("Endless queues", "无限队列"), given!["queue" = "endless"]),
    );
    let scene = Text::new(
        "Users send 50 requests a second, and retry those that fail. A bounded queue holds five requests, and refuses the rest.",
        "用户每秒发出 50 个请求，失败了就重试。有界队列只容纳五个请求，其余的直接拒绝。",
    );
    Playground::new(queue, SETTLING_TIME, outcome, explain).start(scene, &[WaitMs(2_000)]).suggest(
        Text::new("Take the cache away for 2 s", "让缓存宕机 2 秒"),
        &[Do(crash_cache), WaitMs(2_000), Do(restart_cache), WaitMs(500)],
    )
}

fn describe_served(world: &ShopWorld, lang: Lang) -> Option<String> {
    let percent = state::served_percent(world)?;
    Some(say!(lang, "{percent} % of the latest requests served", "最近的请求有 {percent}% 得到服务"))
}

fn outcome(played: &Played<Shop>, lang: Lang) -> Outcome {
    match describe_served(played.world, lang) {
        Some(text) => Outcome::new(state::served_percent(played.world) >= Some(TARGET_PERCENT), text).keyed("share"),
        None => Outcome::neutral(say!(lang, "no users are there", "没有用户")),
    }
}

/// Explains the playground's run in three sentences, in order. Each is tied to the first note that shows it.
fn explain(played: &Played<Shop>, lang: Lang) -> Vec<Sentence> {
    const OVERLOAD: usize = 0;
    const EFFECT_ON_USERS: usize = 1;
    const ENDING: usize = 2;
    let is_bounded = played.world.protocol().design.is_queue_bounded;
    let mut sentences = Vec::new();
    for (record, node, note) in played.notes() {
        let text = match (sentences.len(), *note) {
            (OVERLOAD, Note::Refuses { .. }) => lang.pick(
                "Without the cache, the database cannot keep up. Full queues refuse requests at once.",
                "没有缓存，数据库忙不过来。队列一满，请求就立刻被拒绝。",
            ),
            (OVERLOAD, Note::Queues { ahead: LONG_QUEUE.., .. }) => lang.pick(
                "Without the cache, the database cannot keep up. The queues grow.",
                "没有缓存，数据库忙不过来。队列越来越长。",
            ),
            (EFFECT_ON_USERS, Note::Ended { call, is_served: true }) if is_bounded && call.attempt > 1 => lang.pick(
                "A request that is let in waits only briefly, so its user is still there for the answer.",
                "被接纳的请求只等一小会儿，答复到达时用户还在。",
            ),
            (EFFECT_ON_USERS, Note::TimedOut { .. }) if !is_bounded => lang.pick(
                "Users give up after 1.5 s and retry, but their old requests stay in the queues.",
                "用户等 1.5 秒就放弃并重试，旧请求却还留在队列里。",
            ),
            (ENDING, Note::Ended { call, is_served: true }) if is_bounded && call.attempt > 2 => lang.pick(
                "The cache fills again, and refused requests succeed on a later try.",
                "缓存重新填上，被拒绝的请求在之后的重试中成功。",
            ),
            (ENDING, Note::Ended { is_served: false, .. }) if !is_bounded => lang.pick(
                "The cache is back, but the servers work for users who have gone. Each request is sent three times.",
                "缓存回来了，服务器却在为已经离开的用户干活。每个请求都要发三次。",
            ),
            _ => continue,
        };
        sentences.push(Sentence::new(record, node, text.to_owned()));
    }
    sentences
}
