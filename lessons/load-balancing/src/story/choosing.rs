//! Four policies choose a server for each request, and differ in the queues that they leave.
//!
//! The card of a policy waits until that policy has routed some requests, and the queues show its typical effect.
//! Chance may withhold the effect, so some cards stop waiting after enough `picks`: the choices since the last
//! instruction to the balancer. In a card's pins, `seen` holds the world and the events since the previous card.

use super::{
    Card, REPLAY_SPAN, S1, S2, SAMPLE, Script, b1, failures_text, injects, instruct, picks, server_facts, share_answer,
    share_options,
};
use crate::BalancingLesson as This;
use crate::parts::{LONGEST_QUEUE, S3, Site, Step, backend, balancer, chosen, next_pair, totals};
use crate::protocol::{self, Ask, Balancing, ERRORS_MAX, Message, Node, Note, Policy, QUICK_ERROR, RECENT};
use core::cmp::Reverse;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, NodeId, What};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{Question, given, runs_at_full_speed, track};

pub const SCRIPT: Script =
    Script::new("choosing", track!("Choosing a server", "选择服务器", ["mode" = "spread"]), CARDS, questions)
        .playground(playground);

const CARDS: &[Card] = &[
    Card::new("first", |_, records| chosen(records).is_some()).pins(|seen| {
        vec![
            seen.message(|it| it.to == b1(seen) && it.arrived),
            seen.message(|it| it.from == b1(seen)),
            seen.fact(balancer(seen.world).and_then(|it| it.recent.last().copied()).unwrap_or(S1), "open"),
        ]
    }),
    Card::new("turns", |world, _| has_routed(world, Policy::RoundRobin, 48) && totals(world)[LONGEST_QUEUE] >= 2)
        .act(|world| switch(world, Policy::RoundRobin))
        .fast_forward()
        .pins(|seen| {
            let longest = seen.fact(busiest(seen.world), "queue");
            vec![Some(Subject::fact(b1(seen), "chose")), server_facts(seen, "share"), longest]
        }),
    Card::new("random", shows_random)
        .act(|world| switch(world, Policy::Random))
        .fast_forward()
        .pins(|seen| vec![rule(seen), seen.fact(busiest(seen.world), "queue"), seen.fact(idlest(seen.world), "queue")]),
    Card::new("two", shows_two_choices).act(|world| switch(world, Policy::TwoChoices)).fast_forward().pins(|seen| {
        let pair = next_pair(seen.world).map_or(seen.node(b1(seen)), |pair| seen.facts(&pair, "open"));
        vec![seen.fact(b1(seen), "drawn"), pair, seen.fact(b1(seen), "rule")]
    }),
    Card::new("least", |world, _| has_routed(world, Policy::Least, SAMPLE) && !runs_at_full_speed(world, S3))
        .act(slow_down)
        .fast_forward()
        .pins(|seen| vec![server_facts(seen, "open"), seen.node(S3), seen.fact(S3, "share")])
        .offer_replay(given!["variant" = "stale-load"], failures_text)
        .compare_outcomes_after(REPLAY_SPAN),
    Card::new("weights", shows_weights)
        .act(|world| switch(world, Policy::RoundRobin).or_else(|| instruct(world, Ask::Weight(S1, 5))))
        .fast_forward()
        .pins(|seen| vec![seen.fact(b1(seen), "rule"), server_facts(seen, "share")]),
];

/// A queue that shows how uneven random choices are.
const LONG_QUEUE: u32 = 5;
/// The longest queue that still looks balanced.
const SHORT_QUEUE: u32 = 2;
/// The question on a share is asked only before so many picks, while most of its sample is still to come.
const EARLY_PICKS: usize = 20;
const SLOW: NodeFault = NodeFault::Slow(Micros::from_ms(500));

/// Points at the balancer's rule from the start, before the run has reached the card and shows the rule's effects.
fn rule(seen: &Seen<'_, Balancing>) -> Option<Subject> {
    Some(Subject::fact(b1(seen), "rule"))
}

fn queued(world: &Site, id: NodeId) -> usize {
    match world.node(id) {
        Some(Node::Server(server)) => server.queue.len(),
        _ => 0,
    }
}

fn busiest(world: &Site) -> NodeId {
    world.protocol().server_ids().max_by_key(|id| queued(world, *id)).unwrap_or(S1)
}

/// The server with the shortest queue. A tie goes to the one farthest from the busiest, so that their pins stand apart.
fn idlest(world: &Site) -> NodeId {
    let (servers, busiest) = (world.protocol().server_ids(), busiest(world));
    servers.min_by_key(|id| (queued(world, *id), Reverse(id.0.abs_diff(busiest.0)))).unwrap_or(S1)
}

/// Whether the balancer has routed at least this many requests under `policy`.
fn has_routed(world: &Site, policy: Policy, requests: usize) -> bool {
    balancer(world).is_some_and(|it| it.settings.policy == policy && it.recent.len() >= requests)
}

fn shows_random(world: &Site, _: &Step) -> bool {
    has_routed(world, Policy::Random, 60) && (totals(world)[LONGEST_QUEUE] >= LONG_QUEUE || picks(world) >= SAMPLE)
}

fn shows_two_choices(world: &Site, _: &Step) -> bool {
    has_routed(world, Policy::TwoChoices, 100)
        && (totals(world)[LONGEST_QUEUE] <= SHORT_QUEUE || picks(world) >= SAMPLE)
        && (has_clear_winner(world) || picks(world) == RECENT)
}

fn shows_weights(world: &Site, _: &Step) -> bool {
    has_routed(world, Policy::RoundRobin, 20) && backend(world, S1).is_some_and(|it| it.weight == 5)
}

/// Whether the two servers that are compared next differ in their open requests.
fn has_clear_winner(world: &Site) -> bool {
    let open = |id| backend(world, id).map(|it| it.open);
    next_pair(world).is_some_and(|[winner, loser]| open(winner) < open(loser))
}

fn switch(world: &Site, policy: Policy) -> Option<Input> {
    instruct(world, Ask::Policy(policy))
}

fn slow_down(world: &Site) -> Option<Input> {
    switch(world, Policy::Least).or_else(|| runs_at_full_speed(world, S3).then(|| Input::node(S3, SLOW)))
}

fn questions(_: &Params) -> Vec<Prediction<Balancing>> {
    vec![
        Question::<Balancing>::new("next")
            .asked_when(|world, _| has_routed(world, Policy::RoundRobin, 8))
            .options(|world| world.protocol().server_ids().map(|id| Text::same(format!("S{id}"))).collect())
            .answer(|_, records| chosen(records).map(NodeId::index))
            .within(Micros::from_s(20))
            .or_undecided(),
        Question::<Balancing>::new("slow")
            .asked_when(|world, records| injects(records, S3, SLOW) && picks(world) < EARLY_PICKS)
            .options(share_options)
            .answer(|world, _| share_answer(world, S3))
            .within(Micros::from_s(200))
            .or_undecided(),
    ]
}

/// The playground reports S2's share after this many requests per server.
const FAIR_SHARE: u16 = 10;

/// A server that fails at once looks idle, and attracts requests until its answers are checked.
fn playground() -> Playground<Balancing> {
    let check = Safeguard::new(
        (Text::new("Probes and answers", "探测加答复检查"), given!["mode" = "health"]),
        (Text::new("Probes only", "仅有探测"), given!["variant" = "black-hole"]),
    );
    let scene = Text::new(
        "The balancer picks the least busy server. Its probes ask “are you alive?”. It can also check real answers for errors.",
        "均衡器总是选最空闲的服务器。探测只问“还活着吗”；它还可以检查真实答复是否出错。",
    );
    let fail = Do(|_| Some(Input::node(S2, NodeFault::Lie(QUICK_ERROR))));
    // The start ends shortly before a probe of S2, so that it passes one before it is ejected.
    // The wait outlasts the timeouts of requests, so that those lost in a crash count too.
    Playground::new(check, Micros::from_ms(3_800), outcome, explain)
        .start(scene, &[WaitMs(400)])
        .suggest(Text::new("Make S2 fail requests instantly", "让 S2 一收到请求就报错"), &[fail, WaitMs(3_800)])
}

/// Counts the requests that have ended at their users.
fn outcome(played: &Played<Balancing>, lang: Lang) -> Outcome {
    let (mut ended, mut failed) = (0_u32, 0_u32);
    for (_, _, note) in played.notes() {
        if let Note::Ended(_, how) = note {
            ended += 1;
            failed += u32::from(*how != protocol::Outcome::Served);
        }
    }
    if ended == 0 {
        return Outcome::neutral(say!(lang, "no request was answered", "没有请求得到答复"));
    }
    let words = say!(lang, "{failed} of {ended} requests failed", "{ended} 个请求中 {failed} 个失败");
    // An ejection takes some failures, and more requests may be on their way by then.
    let is_contained = failed < 2 * ERRORS_MAX;
    let is_under_a_fifth = failed * 5 < ended;
    Outcome::new(is_contained && is_under_a_fifth, words).keyed("counts")
}

fn explain(played: &Played<Balancing>, lang: Lang) -> Vec<Sentence> {
    let mut notes = played.notes();
    let error = Note::Closed(S2, protocol::Outcome::Error);
    let Some((first_error, balancer, _)) = notes.find(|(_, _, note)| **note == error) else {
        return Vec::new();
    };
    let words = say!(
        lang,
        "An error takes no time, so S2 looks least busy and attracts more requests.",
        "报错不花时间，所以 S2 显得最空闲，引来更多请求。"
    );
    let mut sentences = vec![Sentence::new(first_error, S2, words)];
    // The messages since S2's first error, each as (record, sender, receiver, message).
    let sent = || {
        played.records.iter().filter_map(|record| match &record.what {
            What::Sent { from, to, payload, .. } if record.id > first_error.id => {
                Some((*record, *from, *to, **payload))
            }
            _ => None,
        })
    };
    let ejection = notes.find(|(_, _, note)| matches!(note, Note::Ejected(S2, _)));
    if let Some((record, ..)) = sent().find(|it| matches!(it, (_, S2, _, Message::Health(_, /* passed */ true)))) {
        let words = say!(lang, "S2 is still alive, so it passes the probe.", "S2 仍然活着，所以能通过探测。");
        sentences.push(Sentence::new(record, S2, words));
    }
    let sample = usize::from(FAIR_SHARE * played.world.protocol().servers);
    let forwards = || sent().filter(|(.., message)| matches!(message, Message::Forward(..)));
    if let Some((record, ..)) = ejection {
        let words = say!(
            lang,
            "The balancer sees {ERRORS_MAX} errors in a row and ejects S2. Requests now go to the others.",
            "均衡器发现 S2 连续 {ERRORS_MAX} 次报错，将它摘除，请求改发给其他服务器。"
        );
        sentences.push(Sentence::new(record, balancer, words));
    } else if let Some((record, ..)) = forwards().nth(sample - 1) {
        let got = forwards().take(sample).filter(|(_, _, to, _)| *to == S2).count();
        let (percent, servers) = (100 * got / sample, played.world.protocol().servers);
        let words = say!(
            lang,
            "Its errors are ignored: S2, just one of {servers} servers, gets about {percent}% of the requests.",
            "均衡器不理会报错：S2 只是 {servers} 台服务器之一，却分到约 {percent}% 的请求。"
        );
        sentences.push(Sentence::new(record, balancer, words));
    }
    sentences
}
