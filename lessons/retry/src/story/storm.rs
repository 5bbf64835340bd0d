//! The service freezes, and a retry budget keeps its clients from overloading it for good.
//!
//! During the freeze, calls queue up and time out. Without a budget, their retries then exceed the service's capacity,
//! so the queue never drains. *Goodput* is the number of requests a second that are answered in time.

use super::jitter::is_named as names_jitter_story;
use super::{Card, Script, all_clients, done_to_service, goodput_percent, is_answer, percent_of_load};
use crate::RetryLesson as This;
use crate::outlook::runs;
use crate::protocol::{Node, Note, Reply, Retry, SERVICE, Variant, Why};
use crate::setup::{PARAMS, STORM};
use crate::view::chart::{CAPACITY, GOODPUT, OFFERED, QUEUE, capacity};
use crate::view::{goodput, measured};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, Power, Record, What, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{Question, find_in_notes, given, noted, on_note, track};

pub const SCRIPT: Script =
    Script::new("storm", track!("The retry storm", "重试风暴", [STORM; "story" = "usual"]), CARDS, questions)
        .chosen_if(is_storm)
        .playground(playground);

const CARDS: &[Card] = &[
    Card::new("load", is_warm)
        .fast_forward()
        .pins(|seen| vec![seen.chart(OFFERED), seen.chart(CAPACITY), seen.chart(GOODPUT)]),
    Card::new("pause", service_paused)
        .act(|_| Some(Input::node(SERVICE, NodeFault::Pause)))
        .pins(|seen| vec![seen.node(SERVICE), budget_of_a_caller(seen)]),
    Card::new("many-retries", on_note!(Note::WillRetry { .. })).fast_forward().pins(|seen| {
        vec![Some(Subject::fact(SERVICE, "queue")), budget_of(seen, |note| matches!(note, Note::WillRetry { .. }))]
    }),
    Card::new("budget", on_note!(Note::StoppedTrying { why: Why::Budget, .. })).fast_forward().pins(|seen| {
        let spent = budget_of(seen, |note| matches!(note, Note::StoppedTrying { why: Why::Budget, .. }));
        vec![spent, seen.fact(SERVICE, "queue")]
    }),
    Card::new("resume", service_runs_again)
        .act(|_| Some(Input::node(SERVICE, NodeFault::Resume)))
        .pins(|seen| vec![seen.fact(SERVICE, "goodput"), seen.fact(SERVICE, "stale")]),
    Card::new("well-again", has_recovered)
        .fast_forward()
        .pins(|seen| vec![seen.chart(OFFERED), seen.chart(QUEUE), seen.fact(SERVICE, "goodput")])
        .offer_replay(given!["variant" = "no-budget"], answers_and_queue),
];

/// This story is shown for ten or more clients with automatic requests, unless the settings name the jitter story.
fn is_storm(params: &Params) -> bool {
    let chosen = params.of(&PARAMS);
    !names_jitter_story(params) && chosen.get("clients") >= 10 && chosen.get("ask_every_ms") > 0
}

/// The budget of the client that made the latest such note.
fn budget_of(seen: &Seen<'_, Retry>, is: fn(&Note) -> bool) -> Option<Subject> {
    seen.noted(is).map(|id| Subject::fact(id, "budget"))
}

fn budget_of_a_caller(seen: &Seen<'_, Retry>) -> Option<Subject> {
    let is_calling = |id: &_| seen.world.node(*id).and_then(Node::client).is_some_and(|it| !it.ops.is_empty());
    let caller = seen.world.protocol().client_ids().find(is_calling);
    seen.once_card_reached(caller.map_or(all_clients(seen), |id| Subject::fact(id, "budget")))
}

fn answers_and_queue(world: &World<Retry>, lang: Lang) -> String {
    let waiting = world.node(SERVICE).and_then(Node::service).map_or(0, |service| service.queue.len());
    let good = goodput(world);
    say!(lang, "{good} answers a second, {waiting} calls queued", "每秒答复 {good} 个，{waiting} 次调用在排队")
}

/// This many replies show that the service is working.
const WARM_UP_REPLIES: u64 = 60;

fn is_warm(world: &World<Retry>, records: &[Record<Retry>]) -> bool {
    is_answer(records) && measured::each(world).map(|stats| stats.answered).sum::<u64>() >= WARM_UP_REPLIES
}

/// The goodput, as a share of all requests, at which the story counts the service as recovered.
const RECOVERED_PERCENT: u64 = 90;

fn has_recovered(world: &World<Retry>, records: &[Record<Retry>]) -> bool {
    is_answer(records) && goodput_percent(world) >= RECOVERED_PERCENT
}

fn service_paused(world: &World<Retry>, records: &[Record<Retry>]) -> bool {
    done_to_service(world, records, |power| matches!(power, Power::Paused(_)))
}

fn service_runs_again(world: &World<Retry>, records: &[Record<Retry>]) -> bool {
    done_to_service(world, records, |power| *power == Power::Up)
}

fn questions(_: &Params) -> Vec<Prediction<Retry>> {
    vec![who_stops_first(), does_it_recover()]
}

fn who_stops_first() -> Prediction<Retry> {
    const ATTEMPTS_RUN_OUT: usize = 0;
    const BUDGET_SPENT: usize = 1;
    const DEADLINE_NEAR: usize = 2;
    const BREAKER_OPENS: usize = 3;
    Question::<Retry>::new("who-stops-first")
        .asked_when(|world, records| {
            let retries = noted(records, |_, note| matches!(note, Note::WillRetry { .. }));
            let slot = world.slot(SERVICE);
            retries && slot.is_some_and(|slot| matches!(slot.power, Power::Paused(_)))
        })
        .options(|_| {
            vec![
                Text::new("the attempts run out", "尝试次数先用完"),
                Text::new("the retry budget is spent", "重试预算先用完"),
                Text::new("the deadline is too near", "离截止时间太近"),
                Text::new("the breaker opens", "断路器先断开"),
            ]
        })
        .answer(|_, records| {
            find_in_notes(records, |_, note| match note {
                Note::StoppedTrying { why, .. } => Some(match why {
                    Why::Attempts => ATTEMPTS_RUN_OUT,
                    Why::Budget => BUDGET_SPENT,
                    Why::Deadline => DEADLINE_NEAR,
                    Why::Breaker => BREAKER_OPENS,
                }),
                _ => None,
            })
        })
        .within(Micros::from_s(10))
        .or_undecided()
}

fn does_it_recover() -> Prediction<Retry> {
    const RECOVERS: usize = 0;
    const STAYS_OVERLOADED: usize = 1;
    Question::<Retry>::new("does-it-recover")
        .asked_when(service_runs_again)
        .options(|_| {
            vec![
                Text::new("yes", "会"),
                Text::new("no, the fault is over, but it never catches up", "不会，故障虽已消除，它却始终赶不上"),
            ]
        })
        .answer(|world, records| has_recovered(world, records).then_some(RECOVERS))
        // A full queue of 300 shrinks by ten calls a second.
        .within(Micros::from_s(40))
        .otherwise(STAYS_OVERLOADED)
}

/// With a budget, this is long enough to drain the queue that builds up in a freeze of two seconds.
const SETTLES: Micros = Micros::from_s(18);
/// The load is measured over so many seconds.
const MEASURED_S: u64 = 4;
/// The share of the usual requests that a healthy service answers in any second, although their number varies.
const HEALTHY_PERCENT: u64 = 70;

/// The service freezes for a second, and its clients have a retry budget or none.
fn playground() -> Playground<Retry> {
    let budget = Safeguard::new(
        (Text::new("With a budget", "有重试预算"), STORM),
        (Text::new("Without a budget", "没有重试预算"), given!["variant" = "no-budget"]),
    );
    let scene = Text::new(
        "Twenty clients keep the service busy, and retry when a reply is late. A budget stops a client's retries after several failures.",
        "二十个客户端不断调用服务，回复迟了就重试。重试预算让客户端在多次失败后停止重试。",
    );
    Playground::new(budget, SETTLES, outcome, explain)
        .asks(Text::new("Can retries keep a healthy service down?", "重试会让正常的服务一直瘫痪吗？"))
        .start(scene, &[WaitMs(2_000)])
        .suggest(
            Text::new("Freeze the service for 1 s", "让服务停顿 1 秒"),
            &[Do(freeze), WaitMs(1_000), Do(resume), WaitMs(1_000)],
        )
}

fn freeze(world: &World<Retry>) -> Option<Input> {
    runs(world, SERVICE).then(|| Input::node(SERVICE, NodeFault::Pause))
}

fn resume(world: &World<Retry>) -> Option<Input> {
    matches!(world.slot(SERVICE)?.power, Power::Paused(_)).then(|| Input::node(SERVICE, NodeFault::Resume))
}

fn outcome(played: &Played<Retry>, lang: Lang) -> Outcome {
    if !runs(played.world, SERVICE) {
        return Outcome::neutral(say!(lang, "the service is not running", "服务没有在运行"));
    }
    let good = goodput(played.world);
    let words = match good {
        0 => say!(lang, "no answer comes in time", "没有一个答复按时到达"),
        _ => say!(lang, "answers in time: {good} a second", "每秒按时答复 {good} 个"),
    };
    let percent = percent_of_load(played.world.protocol(), good.into());
    Outcome::new(percent >= HEALTHY_PERCENT, words).keyed(good == 0)
}

fn explain(played: &Played<Retry>, lang: Lang) -> Vec<Sentence> {
    let mut sentences = Vec::from_iter(explain_backlog(played, lang));
    explain_after_resume(played, lang, &mut sentences);
    sentences
}

/// The sentence on the freeze. It is tied to the first spent budget, or without budgets to the first client that
/// retries twice.
fn explain_backlog(played: &Played<Retry>, lang: Lang) -> Option<Sentence> {
    let has_budget = !played.world.protocol().variants.has(Variant::NoBudget);
    played.notes().find_map(|(record, node, note)| {
        let words = match note {
            Note::StoppedTrying { why: Why::Budget, .. } => say!(
                lang,
                "Calls pile up and time out. Clients spend their budgets, and stop retrying.",
                "调用积压并超时。客户端陆续用完预算，停止重试。"
            ),
            Note::WillRetry { attempt: 3, .. } if !has_budget => say!(
                lang,
                "Calls pile up and time out. Clients retry again and again.",
                "调用积压并超时。客户端一再重试。"
            ),
            _ => return None,
        };
        Some(Sentence::new(record, node, words))
    })
}

/// Adds two sentences on the time after the service resumes: its load against its capacity, and whether it recovers.
fn explain_after_resume(played: &Played<Retry>, lang: Lang, sentences: &mut Vec<Sentence>) -> Option<()> {
    let records_since = |at: Micros| played.records.iter().copied().skip_while(move |it| it.at < at);
    let resumed = played.records.iter().find(|it| match &it.what {
        What::Input { input, .. } => matches!(**input, Input::Node(_, NodeFault::Resume)),
        _ => false,
    })?;
    // The load is measured from a second later, when the last budgets are spent.
    let window_start = resumed.at + Micros::from_s(1);
    let window_end = records_since(window_start + Micros::from_s(MEASURED_S)).next()?;
    let window = records_since(window_start).take_while(|it| it.at < window_end.at);
    let calls = window.filter(|it| matches!(it.what, What::Sent { to: SERVICE, .. }));
    let load = calls.count() as u64 / MEASURED_S;
    let load_max = u64::from(capacity(played.world.protocol())?);
    let keeps_up = load < load_max;
    let words = match keeps_up {
        true => say!(
            lang,
            "The service gets {load} calls a second and handles {load_max}, so its queue shrinks.",
            "服务每秒收到 {load} 次调用，能处理 {load_max} 次，所以队列在缩短。"
        ),
        false => say!(
            lang,
            "The service gets {load} calls a second but handles only {load_max}, so its queue fills.",
            "服务每秒收到 {load} 次调用，却只能处理 {load_max} 次，队列被塞满。"
        ),
    };
    sentences.push(Sentence::new(window_end, SERVICE, words));
    // The evidence is the next success, or a timeout that still occurs a whole window later.
    let (record, words) = match keeps_up {
        true => (
            records_since(window_end.at).find(|it| is_success(it))?,
            say!(
                lang,
                "The queue is short again, so replies begin to come in time.",
                "队列又变短了，回复开始按时到达。"
            ),
        ),
        false => (
            records_since(window_end.at + Micros::from_s(MEASURED_S)).find(|it| is_timeout(it))?,
            say!(
                lang,
                "The long queue makes replies late, and late replies cause more retries.",
                "队列长，回复就迟；回复迟，又引起更多重试。"
            ),
        ),
    };
    sentences.push(Sentence::new(record, SERVICE, words));
    Some(())
}

fn is_success(record: &Record<Retry>) -> bool {
    match record.what {
        What::Replied { reply, .. } => {
            matches!(reply, Some(Reply::Paid { .. } | Reply::Price { .. }))
        }
        _ => false,
    }
}

fn is_timeout(record: &Record<Retry>) -> bool {
    match record.what {
        What::Noted { note, .. } => matches!(note, Note::TimedOut { .. }),
        _ => false,
    }
}
