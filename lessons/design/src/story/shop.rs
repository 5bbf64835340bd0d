//! One order goes through the shop, and then retries turn a short outage into a long one.

use super::{Card, Script, cache, is_storm, pages};
use crate::DesignLesson as This;
use crate::books::{self, ShopWorld, TARGET_PERCENT};
use crate::properties::confirms;
use crate::protocol::{BALANCER, Message, Note, PRIMARY, PROVIDER, Request, Shop, USERS, is_order};
use crate::setup::{BOUNDED, RETRYING};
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

/// About so many requests wait after two seconds without the cache.
const BACKLOG: usize = 55;

const CARDS: &[Card] = &[
    Card::new("shop", everybody_runs).pins(|seen| {
        vec![seen.node(BALANCER), seen.facts(&books::servers(seen.world), "workers"), seen.node(cache_or_primary(seen))]
    }),
    Card::new("order", |_, records| confirms(records).is_some()).act(order).pins(|seen| {
        vec![
            seen.carrying(|it| matches!(it, Message::Query(_))),
            seen.message(|it| it.to == PROVIDER),
            seen.all_carrying(|it| matches!(it, Message::Answer(_, true))),
        ]
    }),
    Card::new("crowd", |world, _| books::users(world).is_some_and(|users| users.ended >= 100))
        .act(open)
        .fast_forward()
        .pins(|seen| {
            let request = seen.message(|it| it.arrived && it.from == USERS);
            let to_cache = seen.links(&books::servers(seen.world), &[cache_or_primary(seen)]);
            vec![request.and_then(|it| seen.once_card_reached(it)), to_cache, seen.fact(PRIMARY, "load")]
        }),
    Card::new("no-cache", |world, _| books::waiting(world) >= BACKLOG)
        .act(crash_cache)
        .fast_forward()
        .pins(|seen| vec![page_read(seen).or(seen.node(PRIMARY)), seen.fact(PRIMARY, "load"), queues(seen)]),
    Card::new("retries", |world, _| pages(world) >= Some(30))
        .act(restart_cache)
        .fast_forward()
        .pins(|seen| vec![cached(seen), queues(seen), retry(seen).or(seen.node(USERS))]),
    Card::new("storm", |world, _| is_storm(world) && books::waiting(world) >= 600)
        .fast_forward()
        .pins(|seen| vec![seen.chart(SENT), queues(seen), seen.chart(SERVED)])
        .offer_replay(given!["retries" = "off"], served_or_none)
        .compare_outcomes_after(Micros::from_s(3)),
];

fn cache_or_primary(seen: &Seen<'_, Shop>) -> NodeId {
    cache(seen.world).unwrap_or(PRIMARY)
}

fn cached(seen: &Seen<'_, Shop>) -> Option<Subject> {
    seen.fact(cache_or_primary(seen), "pages")
}

fn queues(seen: &Seen<'_, Shop>) -> Option<Subject> {
    seen.facts(&books::servers(seen.world), "queue")
}

fn page_read(seen: &Seen<'_, Shop>) -> Option<Subject> {
    let server = *books::servers(seen.world).first()?;
    let is_read = |message: &Message| matches!(message, Message::Query(call) if !is_order(call.request));
    seen.once_card_reached(seen.message(|it| it.arrived && it.from == server && is_read(it.payload))?)
}

fn retry(seen: &Seen<'_, Shop>) -> Option<Subject> {
    let is_retry = |message: &Message| matches!(message, Message::Ask(call, _) if call.attempt > 1);
    seen.once_card_reached(seen.message(|it| it.arrived && it.from == USERS && is_retry(it.payload))?)
}

fn served_or_none(world: &ShopWorld, lang: Lang) -> String {
    served(world, lang).unwrap_or_else(|| say!(lang, "no request has ended", "还没有请求结束"))
}

fn order(world: &ShopWorld) -> Option<Input> {
    books::users(world).filter(|users| users.open.is_empty()).map(|_| ask(USERS, &Request::Order))
}

fn open(world: &ShopWorld) -> Option<Input> {
    (books::disk(world, USERS).is_open != Some(true)).then(|| ask(USERS, &Request::Open))
}

fn crash_cache(world: &ShopWorld) -> Option<Input> {
    kit::crash(world, cache(world)?)
}

fn restart_cache(world: &ShopWorld) -> Option<Input> {
    cache(world).filter(|id| is_down(world, *id)).map(|id| Input::node(id, NodeFault::Restart))
}

fn questions(_: &Params) -> Vec<Prediction<Shop>> {
    let question = |id, when, decided, seconds| {
        Question::<Shop>::new(id)
            .asked_when(when)
            .options(|_| vec![Text::new("yes", "会"), Text::new("no", "不会")])
            .answer(decided)
            .within(Micros::from_s(seconds))
            .otherwise(1)
    };
    vec![
        question(
            "pile-up",
            |world, _| cache(world).is_some_and(|id| is_down(world, id)),
            |world, _| (books::waiting(world) >= 30).then_some(0),
            3,
        ),
        question(
            "recovers",
            |world, _| pages(world).is_some_and(|pages| (30..100).contains(&pages)),
            |world, _| has_recovered(world).then_some(0),
            10,
        ),
    ]
}

fn has_recovered(world: &ShopWorld) -> bool {
    books::waiting(world) == 0 && books::served_percent(world) >= Some(TARGET_PERCENT)
}

/// With bounded queues, the last retry has ended by then.
const SETTLES: Micros = Micros::from_s(15);
/// At about this length, a request waits longer than its user does.
const LONG_QUEUE: u32 = 25;

fn playground() -> Playground<Shop> {
    let queue = Safeguard::new(
        (Text::new("Bounded queues", "有界队列"), BOUNDED),
        (Text::new("Endless queues", "无限队列"), given!["queue" = "endless"]),
    );
    let scene = Text::new(
        "Users send 50 requests a second, and retry those that fail. A bounded queue holds five requests, and refuses the rest.",
        "用户每秒发出 50 个请求，失败了就重试。有界队列只容纳五个请求，其余的直接拒绝。",
    );
    Playground::new(queue, SETTLES, outcome, explain).start(scene, &[WaitMs(2_000)]).suggest(
        Text::new("Take the cache away for 2 s", "让缓存宕机 2 秒"),
        &[Do(crash_cache), WaitMs(2_000), Do(restart_cache), WaitMs(500)],
    )
}

fn served(world: &ShopWorld, lang: Lang) -> Option<String> {
    let percent = books::served_percent(world)?;
    Some(say!(lang, "{percent} % of the latest requests served", "最近的请求有 {percent}% 得到服务"))
}

fn outcome(played: &Played<Shop>, lang: Lang) -> Outcome {
    match served(played.world, lang) {
        Some(words) => Outcome::new(books::served_percent(played.world) >= Some(TARGET_PERCENT), words),
        None => Outcome::neutral(say!(lang, "no users are there", "没有用户")),
    }
}

/// Each sentence tells of the first note of its kind after that of the sentence before.
fn explain(played: &Played<Shop>, lang: Lang) -> Vec<Sentence> {
    let is_bounded = played.world.protocol().design.is_queue_bounded;
    let mut sentences = Vec::new();
    for (record, node, note) in played.notes() {
        let words = match (sentences.len(), *note) {
            (0, Note::Refuses { .. }) => lang.pick(
                "Without the cache, the database cannot keep up. Full queues refuse requests at once.",
                "没有缓存，数据库忙不过来。队列一满，请求就立刻被拒绝。",
            ),
            (0, Note::Queues { ahead: LONG_QUEUE.., .. }) => lang.pick(
                "Without the cache, the database cannot keep up. The queues grow.",
                "没有缓存，数据库忙不过来。队列越来越长。",
            ),
            (1, Note::Ended { call, is_served: true }) if is_bounded && call.attempt > 1 => lang.pick(
                "A request that is let in waits only briefly, so its user is still there for the answer.",
                "被接纳的请求只等一小会儿，答复到达时用户还在。",
            ),
            (1, Note::TimedOut { .. }) if !is_bounded => lang.pick(
                "Users give up after 1.5 s and retry, but their old requests stay in the queues.",
                "用户等 1.5 秒就放弃并重试，旧请求却还留在队列里。",
            ),
            (2, Note::Ended { call, is_served: true }) if is_bounded && call.attempt > 2 => lang.pick(
                "The cache fills again, and refused requests succeed on a later try.",
                "缓存重新填上，被拒绝的请求在之后的重试中成功。",
            ),
            (2, Note::Ended { is_served: false, .. }) if !is_bounded => lang.pick(
                "The cache is back, but the servers work for users who have gone. Each request is sent three times.",
                "缓存回来了，服务器却在为已经离开的用户干活。每个请求都要发三次。",
            ),
            _ => continue,
        };
        sentences.push(Sentence::new(record, node, words.to_owned()));
    }
    sentences
}
