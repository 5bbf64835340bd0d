//! A clock that has just been synchronised is still wrong, and only an interval is an honest answer.
//!
//! S1 asks the time server T, and assumes that the reply took half of the round trip. The story slows only the reply,
//! so S1 ends up behind. A second measurement has the same error, and therefore finds nothing to correct.

use super::{Card, Script, chart_pin, set_delay_ms, synchronise};
use crate::ClockSyncLesson as This;
use crate::chart::Chart;
use crate::clocks::{Step, bound_ms, error_us, interval, is_outside, ms, server, wall_us};
use crate::protocol::{ClockSync, Note, Request, S1, TIME, Variant};
use crate::words::error;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, What, World};
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction};
use kit::{Question, ask, everybody_runs, find_in_notes, given, noted, on_note, track};

pub const SCRIPT: Script =
    Script::new("wrong", track!("Synchronised, and wrong", "同步了，却不准", ["mode" = "sync"]), CARDS, questions)
        .playground(playground);

const CARDS: &[Card] = &[
    Card::new("clocks", everybody_runs)
        .pins(|seen| vec![seen.fact(TIME, "clock"), seen.fact(S1, "clock"), chart_pin(seen, Chart::estimate, S1)]),
    Card::new("behind", |world, _| is_set_back(world))
        .act(|world| (!is_set_back(world)).then(|| Input::node(S1, NodeFault::Skew(-BEHIND_US))))
        .pins(|seen| vec![chart_pin(seen, Chart::estimate, S1), seen.fact(S1, "bound")]),
    Card::new("asked", on_note!(Note::Answered { .. }))
        .act(|world| set_delay_ms(world, TIME, S1, SLOW_REPLY_MS).or_else(|| synchronise(world, S1)))
        .pins(|seen| vec![seen.timed(seen.between(S1, TIME)), seen.timed(seen.between(TIME, S1))]),
    Card::new("corrected", on_note!(Note::Synchronised { .. }))
        .pins(|seen| vec![seen.fact(S1, "trip"), seen.fact(S1, "clock"), seen.timed(seen.between(TIME, S1))]),
    Card::new("zero", on_note!(Note::Synchronised { .. })).act(|world| synchronise(world, S1)).pins(|seen| {
        vec![seen.timed(seen.messages(|_| true)), seen.fact(S1, "offset"), chart_pin(seen, Chart::estimate, S1)]
    }),
    Card::new("interval", on_note!(Note::Read { .. }))
        .act(|_| Some(ask(S1, &Request::Read)))
        .pins(|seen| {
            vec![chart_pin(seen, Chart::earliest, S1), chart_pin(seen, Chart::latest, S1), seen.fact(S1, "bound")]
        })
        .offer_replay(given!["variant" = "trusts-estimate"], error_and_bound),
    Card::new("drifts", |_, step| step.iter().any(|it| matches!(it.what, What::Lost { .. })))
        .act(cut_and_drift)
        .fast_forward()
        .pins(|seen| vec![seen.links(&[S1], &[TIME]), chart_pin(seen, Chart::estimate, S1), seen.fact(S1, "bound")]),
];

const SLOW_REPLY_MS: u64 = 70;
const BEHIND_US: i64 = 500_000;
const DRIFT_PPM: i32 = -8_000;

fn is_set_back(world: &World<ClockSync>) -> bool {
    wall_us(world, S1) <= world.now().0 as i64 - BEHIND_US
}

/// Two acts, one per call: slows S1's clock, and then cuts S1 off from T.
fn cut_and_drift(world: &World<ClockSync>) -> Option<Input> {
    match world.network().cut(S1, TIME) {
        None if world.slot(S1)?.clock.drift_ppm() == 0 => Some(Input::node(S1, NodeFault::Drift(DRIFT_PPM))),
        None => Some(Input::Cut(S1, TIME)),
        Some(_) => None,
    }
}

/// S1's true error, and the uncertainty that it admits.
fn error_and_bound(world: &World<ClockSync>, lang: Lang) -> String {
    let error = error(ms(error_us(world, S1)), lang);
    match interval(world, S1).map(bound_ms) {
        None => say!(lang, "S1 states no time", "S1 不报时"),
        Some(0) => say!(lang, "{error}; claims to be exact", "{error}，自称分毫不差"),
        Some(bound) => say!(lang, "{error}; admits ±{bound} ms", "{error}，承认有 ±{bound} ms"),
    }
}

const ERRORS: &[Text] = &[
    Text::new("right, to within 5 ms", "准确，相差不超过 5 ms"),
    Text::new("more than 5 ms behind", "慢 5 ms 以上"),
    Text::new("more than 5 ms ahead", "快 5 ms 以上"),
    Text::new("it will accept no reply within 2 s", "它在 2 秒内不会采纳任何回复"),
];
const ACCURATE: usize = 0;
const BEHIND: usize = 1;
const AHEAD: usize = 2;
const NO_REPLY: usize = 3;

const CORRECTIONS: &[Text] = &[
    Text::new("by 5 ms at most", "至多 5 ms"),
    Text::new("by more than 5 ms", "超过 5 ms"),
    Text::new("it will accept no reply within 2 s", "它在 2 秒内不会采纳任何回复"),
];
const SMALL_CORRECTION: usize = 0;
const LARGE_CORRECTION: usize = 1;
const NO_SECOND_REPLY: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<ClockSync>> {
    vec![
        Question::<ClockSync>::new("error")
            .asked_when(on_note!(Note::Answered { .. }))
            .options(|_| ERRORS.to_vec())
            .answer(error_left)
            .within(Micros::from_s(2))
            .otherwise(NO_REPLY),
        Question::<ClockSync>::new("again")
            .asked_when(asks_again_while_wrong)
            .options(|_| CORRECTIONS.to_vec())
            .answer(correction)
            .within(Micros::from_s(2))
            .otherwise(NO_SECOND_REPLY),
    ]
}

fn error_left(world: &World<ClockSync>, step: Step) -> Option<usize> {
    let option = match ms(error_us(world, S1)) {
        -5..=5 => ACCURATE,
        ..-5 => BEHIND,
        _ => AHEAD,
    };
    noted(step, |_, note| matches!(note, Note::Synchronised { .. })).then_some(option)
}

fn asks_again_while_wrong(world: &World<ClockSync>, step: Step) -> bool {
    let has_synchronised = server(world, S1).is_some_and(|it| it.sample.is_some());
    has_synchronised && ms(error_us(world, S1)).abs() > 5 && noted(step, |_, note| *note == Note::Asked)
}

fn correction(_: &World<ClockSync>, step: Step) -> Option<usize> {
    find_in_notes(step, |_, note| match note {
        Note::Synchronised { offset_us, .. } => {
            Some(if ms(*offset_us).abs() > 5 { LARGE_CORRECTION } else { SMALL_CORRECTION })
        }
        _ => None,
    })
}

/// The delay of a slowed link in the playground.
const SLOW_MS: u64 = 190;
/// Long enough for a round trip that is slow in both directions.
const SYNCED_MS: u64 = 2 * SLOW_MS + 20;
const SENTENCES_MAX: usize = 3;

fn playground() -> Playground<ClockSync> {
    let bound = Safeguard::new(
        (Text::new("With an interval", "给出区间"), &[]),
        (Text::new("With an estimate only", "只给估计值"), given!["variant" = "trusts-estimate"]),
    );
    let scene = Text::new(
        "S1 has just asked the time server T, and its clock is right. Messages take 10 ms each way. S1 can state one time, its estimate, or an interval in which true time must lie.",
        "S1 刚问过时间服务器 T，它的时钟是准的。消息每个方向用时 10 ms。S1 可以只报一个时间，即估计值；也可以报一个必定包含真实时间的区间。",
    );
    let sync = || Do(|_| Some(ask(S1, &Request::Sync)));
    Playground::new(bound, Micros::from_ms(SYNCED_MS), outcome, explain)
        .start(scene, &[WaitMs(10), sync(), WaitMs(40)])
        .suggest(
            Text::new("Slow T's replies", "让 T 的回复变慢"),
            &[Do(|world| set_delay_ms(world, TIME, S1, SLOW_MS)), WaitMs(10)],
        )
        .suggest(Text::new("Synchronise again", "再同步一次"), &[sync(), WaitMs(SYNCED_MS)])
        .offer(
            Text::new("Slow the question too", "让询问也变慢"),
            &[Do(|world| set_delay_ms(world, S1, TIME, SLOW_MS)), sync(), WaitMs(SYNCED_MS)],
        )
}

fn outcome(played: &Played<ClockSync>, lang: Lang) -> Outcome {
    match interval(played.world, S1) {
        Some(stated) => Outcome::new(!is_outside(played.world, S1), error_and_bound(played.world, lang))
            .keyed((ms(error_us(played.world, S1)).signum(), bound_ms(stated) == 0)),
        None => Outcome::neutral(error_and_bound(played.world, lang)),
    }
}

fn explain(played: &Played<ClockSync>, lang: Lang) -> Vec<Sentence> {
    let mut sentences = Vec::new();
    for (record, node, note) in played.notes() {
        let Note::Synchronised { trip_us, estimate_us, .. } = *note else { continue };
        let error_us = estimate_us - record.at.0 as i64;
        // The estimate is behind by as much as the reply took longer than half of the trip.
        let (trip, half, reply) = (ms(trip_us), ms(trip_us / 2), ms(trip_us / 2 - error_us));
        let error = error(ms(error_us), lang);
        let words = say!(
            lang,
            "S1 measures a round trip of {trip} ms, and assumes that the reply took {half}. It took {reply}, so S1 is {error}.",
            "S1 测得往返 {trip} ms，便假定回复用了 {half} ms。实际用了 {reply} ms，所以 S1 的时钟{error}。"
        );
        sentences.push(Sentence::new(record, node, words));
        let is_first_measurement = sentences.len() == 1;
        if is_first_measurement {
            let words = match played.world.protocol().variants.has(Variant::TrustsEstimate) {
                true => say!(
                    lang,
                    "S1 cannot see how the trip was divided, yet it states its estimate as exact.",
                    "S1 看不出往返时间是怎么分配的，却把估计值当成准确的时间。"
                ),
                false => say!(
                    lang,
                    "S1 cannot see how the trip was divided, so its interval allows for any division.",
                    "S1 看不出往返时间是怎么分配的，所以它的区间涵盖了所有可能的分配。"
                ),
            };
            sentences.push(Sentence::new(record, node, words));
        }
    }
    sentences.truncate(SENTENCES_MAX);
    sentences
}
