//! Twenty clients are turned away together, and with jitter they come back one by one.
//!
//! All clients call at the same instant (a *burst*), but the service has *room* for only three calls: two at its
//! workers and one in its queue. Without jitter, the refused clients wait equally long and collide again. The story's
//! cards come first, then its questions, then its playground.

use super::{Card, Script, all_clients, is_answer, somebody_asks};
use crate::RetryLesson as This;
use crate::outlook::runs;
use crate::protocol::{Answer, Client, Message, Node, Note, Op, Reply, Request, Retry, SERVICE, Stage};
use crate::setup::PARAMS;
use crate::view::{burst::room, measured};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeId, Record, World};
use kit::session::playground::Move::{self, Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::story::Pins;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, Setting, ask, given, noted, track};

pub const SCRIPT: Script =
    Script::new("jitter", track!("Everybody retries at once", "大家同时重试", [JITTER;]), CARDS, questions)
        .chosen_if(is_named)
        .playground(playground)
        .demonstration_only()
        .recommends_tasks(&["stampede"]);

/// Twenty clients that ask in step, of a fast service with room for three calls. A retry budget would be spent
/// after a few bursts, and never refill.
const JITTER: &[Setting] = given![
    "story" = "jitter",
    "clients" = 20,
    "ask_every_ms" = 5_000,
    "in_step" = "on",
    "attempts" = 4,
    "base_ms" = 200,
    "service_ms" = 10,
    "workers" = 2,
    "queue" = 1,
    "budget" = "none",
    "breaker" = "none",
    "backup" = "off",
];

const CARDS: &[Card] = &[
    Card::new("burst", all_requesting)
        .act(fix_latency)
        .pins(|seen| vec![seen.once_card_reached(all_clients(seen)), seen.fact(SERVICE, "room")]),
    Card::new("no-room", all_arrived).pins(|seen| vec![seen.fact(SERVICE, "room"), seen.carrying(is_refusal)]),
    Card::new("own-wait", all_refusals_heard).pins(|seen| short_and_long_wait(seen, |op| op.stage == Stage::Waiting)),
    Card::new("spread-out", half_charged).pins(|seen| {
        let mut pins = short_and_long_wait(seen, |op| op.stage == Stage::Calling && op.attempts == 2);
        pins.push(seen.fact(SERVICE, "charges"));
        pins
    }),
    Card::new("all-paid", all_done)
        .pins(|seen| vec![seen.once_card_reached(all_clients(seen)), seen.fact(SERVICE, "charges")])
        .offer_replay(given!["jitter" = "none"], totals)
        .compare_outcomes_after(Micros::from_s(2)),
];

/// Whether the parameter `story` names this story.
pub fn is_named(params: &Params) -> bool {
    // `place` takes one result for each choice of the parameter.
    let (if_usual, if_jitter) = (false, true);
    params.place(&PARAMS, "story", &[if_usual, if_jitter])
}

/// Pins two clients with a request that satisfies `is`: the one with the shortest backoff, and one with a long backoff.
fn short_and_long_wait(seen: &Seen<'_, Retry>, is: fn(&Op) -> bool) -> Pins {
    // The fact "errand" stands beside a client's dot, and shows its backoff.
    let pin_client = |id| seen.fact(id, "errand");
    let waits = || {
        clients(seen.world).filter_map(|(id, client)| {
            let op = client.ops.iter().find(|op| is(op))?;
            Some((op.wait, id))
        })
    };
    let shortest = waits().min().map(|(_, id)| id);
    // Clients whose ids differ by this much are two rows of dots apart, so their labels do not overlap.
    const IDS_APART: u16 = 8;
    let far_from_shortest =
        waits().filter(|(_, id)| shortest.is_some_and(|shortest| shortest.0.abs_diff(id.0) >= IDS_APART));
    let longest = far_from_shortest.max().or_else(|| waits().max());
    vec![shortest.and_then(pin_client), longest.and_then(|(_, id)| pin_client(id))]
}

fn totals(world: &World<Retry>, lang: Lang) -> String {
    let total = measured::total(world);
    let (good, failed, calls) = (total.answered, total.failed, total.attempts);
    say!(lang, "{good} succeeded, {failed} failed, {calls} calls", "{good} 个成功，{failed} 个失败，调用 {calls} 次")
}

/// Makes all messages equally slow, since random delays would add jitter of their own.
fn fix_latency(world: &World<Retry>) -> Option<Input> {
    let fixed = Latency::Fixed(Micros::from_ms(50));
    (world.network().default_settings().latency != fixed)
        .then_some(Input::Link(LinkTo::All, LinkChange::Latency(fixed)))
}

/// The clients that are not down.
fn clients(world: &World<Retry>) -> impl Iterator<Item = (NodeId, &Client)> {
    let ids = world.protocol().client_ids();
    ids.filter_map(|id| Some((id, world.node(id)?.client()?)))
}

fn is_in_flight(world: &World<Retry>, is: fn(&Message) -> bool) -> bool {
    world.in_flight().values().any(|it| is(&it.payload))
}

fn is_refusal(message: &Message) -> bool {
    match message {
        Message::Answer { answer, .. } => matches!(answer, Answer::Busy { .. }),
        _ => false,
    }
}

fn all_requesting(world: &World<Retry>, records: &[Record<Retry>]) -> bool {
    somebody_asks(world, records) && clients(world).all(|(_, it)| !it.ops.is_empty())
}

fn all_arrived(world: &World<Retry>, records: &[Record<Retry>]) -> bool {
    noted(records, |_, note| matches!(note, Note::Shed { .. }))
        && !is_in_flight(world, |it| matches!(it, Message::Call(_)))
}

fn all_refusals_heard(world: &World<Retry>, records: &[Record<Retry>]) -> bool {
    noted(records, |_, note| matches!(note, Note::WillRetry { .. })) && !is_in_flight(world, is_refusal)
}

fn half_charged(world: &World<Retry>, records: &[Record<Retry>]) -> bool {
    let half = u64::from(world.protocol().clients / 2);
    noted(records, |_, note| matches!(note, Note::Charged { .. }))
        && world.slot(SERVICE).is_some_and(|it| it.disk.charges >= half)
}

fn all_done(world: &World<Retry>, records: &[Record<Retry>]) -> bool {
    is_answer(records) && clients(world).all(|(_, it)| it.ops.is_empty())
}

const ONLY_A_FEW: usize = 0;
const MOST: usize = 1;
const ALL: usize = 2;

/// The options of a question on how many of the clients succeed.
fn how_many(_: &World<Retry>) -> Vec<Text> {
    vec![
        Text::new("only a few", "只有少数"),
        Text::new("most, but not all", "大多数，但不是全部"),
        Text::new("all of them", "全部"),
    ]
}

/// The option that is right if `failed` of `all` have failed.
fn option_for_failures(failed: u64, all: u64) -> usize {
    let most_succeed = failed * 2 < all;
    match failed {
        0 if most_succeed => ALL,
        1.. if !most_succeed => ONLY_A_FEW,
        _ => MOST,
    }
}

fn questions(_: &Params) -> Vec<Prediction<Retry>> {
    vec![
        Question::<Retry>::new("first-attempts")
            .asked_when(all_requesting)
            .options(how_many)
            .answer(|world, _| {
                let service = world.node(SERVICE).and_then(Node::service)?;
                (!is_in_flight(world, |it| matches!(it, Message::Call(_))))
                    .then(|| option_for_failures(service.shed, measured::total(world).attempts))
            })
            .within(Micros::from_s(4))
            .or_undecided(),
        Question::<Retry>::new("in-the-end")
            .asked_when(all_refusals_heard)
            .options(how_many)
            .answer(|world, records| {
                let total = all_done(world, records).then(|| measured::total(world))?;
                Some(option_for_failures(total.failed, total.requests))
            })
            .within(Micros::from_s(4))
            .or_undecided(),
    ]
}

/// Four attempts with the longest waits are over by then, even if each times out.
const SETTLES_MS: u64 = 2_420;

/// Twenty clients pay at once, and retry after random waits or equal ones.
fn playground() -> Playground<Retry> {
    let jitter = Safeguard::new(
        (Text::new("With jitter", "有抖动"), JITTER),
        (Text::new("Without jitter", "没有抖动"), given!["jitter" = "none"]),
    );
    let scene = Text::new(
        "A client that is turned away waits and tries again, four attempts in all. Jitter makes each wait random.",
        "客户端被拒绝后，等一会儿再试，最多尝试四次。抖动就是随机选取每次等待的时间。",
    );
    let all_pay: Vec<Move<Retry>> = (0..20).map(|_| Do(next_pays)).chain([WaitMs(SETTLES_MS)]).collect();
    Playground::new(jitter, Micros::from_ms(SETTLES_MS), outcome, explain)
        .asks(Text::new("Why wait a random time before retrying?", "重试之前，为什么要随机等待？"))
        .start(scene, &[Do(fix_latency), WaitMs(100)])
        .suggest(Text::new("Make everyone pay at once", "让大家同时付款"), &all_pay)
}

fn next_pays(world: &World<Retry>) -> Option<Input> {
    let (id, _) = clients(world).find(|(id, it)| it.ops.is_empty() && runs(world, *id))?;
    Some(ask(id, &Request::Pay { amount: 5 }))
}

/// How many requests have failed, and how many have ended.
fn failed_and_ended(played: &Played<Retry>) -> (usize, usize) {
    let failed = played.replies().filter(|(.., reply)| matches!(reply, None | Some(Reply::Failed { .. })));
    (failed.count(), played.replies().count())
}

fn outcome(played: &Played<Retry>, lang: Lang) -> Outcome {
    let (failed, ended) = failed_and_ended(played);
    if ended == 0 {
        return Outcome::neutral(say!(lang, "no request has ended", "还没有请求结束"));
    }
    let good = ended - failed;
    let words = say!(lang, "{good} succeeded, {failed} failed", "{good} 个成功，{failed} 个失败");
    Outcome::new(failed == 0, words).keyed("counts")
}

fn explain(played: &Played<Retry>, lang: Lang) -> Vec<Sentence> {
    let mut sentences = Vec::new();
    explain_first_burst(played, lang, &mut sentences);
    sentences
}

/// Adds sentences on the first burst: the refusals, the waits and the result. Stops at the first that is yet to happen.
fn explain_first_burst(played: &Played<Retry>, lang: Lang, sentences: &mut Vec<Sentence>) -> Option<()> {
    let retry = played.world.protocol();
    let (all, room) = (usize::from(retry.clients), room(retry) as usize);
    let refused = all.checked_sub(room)?;
    let mut shed = played.notes().filter(|(.., note)| matches!(note, Note::Shed { .. }));
    let (last_refusal, ..) = shed.nth(refused.checked_sub(1)?)?;
    let words = say!(
        lang,
        "The service has room for {room} calls at once, and turns {refused} away.",
        "服务同时只容得下 {room} 次调用，拒绝了 {refused} 次。"
    );
    sentences.push(Sentence::new(last_refusal, SERVICE, words));

    // The first backoff of each refused client.
    let waits = || {
        let backoffs = played.notes().filter_map(|(record, node, note)| match note {
            Note::WillRetry { wait, .. } => Some((record, node, wait.as_ms())),
            _ => None,
        });
        backoffs.take(refused)
    };
    let (last_backoff, node, _) = waits().nth(refused - 1)?;
    let (shortest_ms, longest_ms) =
        (waits().map(|(.., wait_ms)| wait_ms).min()?, waits().map(|(.., wait_ms)| wait_ms).max()?);
    let are_waits_equal = shortest_ms == longest_ms;
    let words = match are_waits_equal {
        true => say!(
            lang,
            "Those clients all wait exactly {longest_ms} ms, so they come back together.",
            "这些客户端都恰好等待 {longest_ms} 毫秒，所以又一起回来。"
        ),
        false => say!(
            lang,
            "Those clients wait between {shortest_ms} and {longest_ms} ms, so they come back one by one.",
            "这些客户端等待 {shortest_ms} 到 {longest_ms} 毫秒不等，所以陆续回来。"
        ),
    };
    sentences.push(Sentence::new(last_backoff, node, words));

    let (last_reply, ..) = played.replies().nth(all - 1)?;
    let ended = played.replies().take(all);
    let failed = ended.filter(|(.., reply)| matches!(reply, Some(Reply::Failed { .. }))).count();
    let words = match (are_waits_equal, failed) {
        (true, _) => say!(
            lang,
            "Only {room} of each wave fit, so {failed} clients run out of attempts.",
            "每一波只进得去 {room} 个，{failed} 个客户端用完了尝试次数。"
        ),
        (false, 0) => say!(
            lang,
            "Places become free between the retries, so all {all} payments get through.",
            "重试的间隙里不断有位置空出，{all} 笔付款全部成功。"
        ),
        _ => return None,
    };
    sentences.push(Sentence::new(last_reply, SERVICE, words));
    Some(())
}
