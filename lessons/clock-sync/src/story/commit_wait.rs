//! A server waits out its uncertainty, so that a later write gets a larger stamp.
//!
//! The client writes at S1, whose interval around true time is wide, and then at S2, whose interval is narrow. S1
//! stamps its write with the end of its interval. Without S1's wait, S2's stamp would be the smaller one.

use super::{Card, Script, chart_pin, set_delay_ms, synchronise};
use crate::ClockSyncLesson as This;
use crate::chart::Chart;
use crate::clocks::{Step, client, interval, ms, server};
use crate::protocol::{CLIENT, ClockSync, Note, Request, S1, S2, TIME};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, World};
use kit::session::{Params, Prediction};
use kit::{Question, answers, ask, everybody_runs, find_in_notes, given, noted, on_note, track};

pub const SCRIPT: Script =
    Script::new("commit-wait", track!("Commit wait", "提交等待", ["mode" = "commit"]), CARDS, questions);

const SLOW_QUESTION_MS: u64 = 70;

const CARDS: &[Card] = &[
    Card::new("stamps", everybody_runs).pins(|seen| vec![seen.node(CLIENT), seen.nodes(&[S1, S2]), seen.node(TIME)]),
    Card::new("unequal", |world, _| interval(world, S1).and(interval(world, S2)).is_some()).act(synchronise_both).pins(
        |seen| vec![seen.timed(seen.between(S1, TIME)), chart_pin(seen, Chart::latest, S1), seen.fact(S2, "bound")],
    ),
    Card::new("stamped", |world, _| has_stamped_first(world))
        .act(write_twice)
        .pins(|seen| vec![seen.between(CLIENT, S1), seen.fact(S1, "stamp"), chart_pin(seen, Chart::latest, S1)]),
    Card::new("waited", on_note!(Note::Committed { .. }))
        .pins(|seen| vec![seen.fact(S1, "wait"), chart_pin(seen, Chart::earliest, S1), seen.between(S1, CLIENT)]),
    Card::new("next", |_, step| noted(step, |id, note| id == S2 && matches!(note, Note::Stamped { .. })))
        .pins(|seen| vec![seen.between(CLIENT, S2), seen.fact(S2, "stamp")]),
    Card::new("ordered", |_, step| answers(step).next().is_some())
        .pins(|seen| vec![seen.fact(CLIENT, "later"), seen.facts(&[S1, S2], "bound"), seen.facts(&[S2, S1], "wait")])
        .offer_replay(given!["variant" = "no-wait"], stamps),
];

/// S1's question is slow, which leaves its clock ahead and its interval wide.
fn synchronise_both(world: &World<ClockSync>) -> Option<Input> {
    let sync_once = |id| synchronise(world, id).filter(|_| interval(world, id).is_none());
    set_delay_ms(world, S1, TIME, SLOW_QUESTION_MS).or_else(|| sync_once(S1)).or_else(|| sync_once(S2))
}

/// Queues one write per call: at S1, and then at S2. The client begins the second as soon as the first is answered,
/// which is sooner in a replay without the wait.
fn write_twice(world: &World<ClockSync>) -> Option<Input> {
    let at = [S1, S2].get(client(world)?.queue.len()).copied()?;
    Some(ask(CLIENT, &Request::Write(at)))
}

fn has_stamped_first(world: &World<ClockSync>) -> bool {
    let is_stamped = server(world, S1).and_then(|it| it.write).is_some_and(|it| it.stamped.is_some());
    is_stamped && client(world).is_some_and(|it| it.queue.len() >= 2)
}

fn stamps(world: &World<ClockSync>, lang: Lang) -> String {
    let Some([Some((_, first)), Some((_, then))]) = client(world).map(|it| it.stamps) else {
        return say!(lang, "fewer than two writes are answered", "得到答复的写入不足两次");
    };
    let order =
        if first < then { lang.pick("in order", "顺序正确") } else { lang.pick("out of order", "顺序颠倒") };
    say!(lang, "first stamp {}, then {}: {order}", "时间戳先是 {}，后是 {}：{order}", ms(first), ms(then))
}

const WAITS: &[Text] = &[
    Text::new("at once", "立即"),
    Text::new("after up to 50 ms", "至多 50 ms 之后"),
    Text::new("after more than 50 ms, if at all", "50 ms 以上，甚至不答复"),
];
const NO_WAIT: usize = 0;
const SHORT_WAIT: usize = 1;
const LONG_WAIT: usize = 2;

const ORDERS: &[Text] = &[
    Text::new("a larger one", "更大"),
    Text::new("a smaller one, or the same", "更小或相同"),
    Text::new("none within five seconds", "五秒内得不到时间戳"),
];
const LARGER: usize = 0;
const NOT_LARGER: usize = 1;
const NO_STAMP: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<ClockSync>> {
    vec![
        Question::<ClockSync>::new("wait")
            .asked_when(begins_first_write)
            .options(|_| WAITS.to_vec())
            .answer(wait_option)
            .within(Micros::from_s(5))
            .otherwise(LONG_WAIT),
        Question::<ClockSync>::new("order")
            .asked_when(writes_again)
            .options(|_| ORDERS.to_vec())
            .answer(order_option)
            .within(Micros::from_s(5))
            .otherwise(NO_STAMP),
    ]
}

fn begins_first_write(world: &World<ClockSync>, _: Step) -> bool {
    // `stamps` holds the last two answers, the latest at index 1.
    let has_first_write = client(world).is_some_and(|it| !it.queue.is_empty() && it.stamps[1].is_none());
    has_first_write && interval(world, S1).and(interval(world, S2)).is_some()
}

fn wait_option(_: &World<ClockSync>, step: Step) -> Option<usize> {
    find_in_notes(step, |_, note| match note {
        Note::Committed { waited_us, .. } => Some(match *waited_us {
            ..=0 => NO_WAIT,
            1..=50_000 => SHORT_WAIT,
            _ => LONG_WAIT,
        }),
        _ => None,
    })
}

fn writes_again(world: &World<ClockSync>, step: Step) -> bool {
    answers(step).next().is_some() && client(world).is_some_and(|it| !it.queue.is_empty())
}

fn order_option(world: &World<ClockSync>, step: Step) -> Option<usize> {
    // The question is decided in the step in which the client gets its next answer.
    answers(step).next()?;
    let [earlier, later] = client(world)?.stamps;
    let ((_, later_us), (_, earlier_us)) = (later?, earlier?);
    Some(if later_us <= earlier_us { NOT_LARGER } else { LARGER })
}
