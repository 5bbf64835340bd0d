//! After a learner's own faults, a question is asked only if its text is true, and its right option is true too.

use crate::free_play::{act, open};
use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::session::{Advance, Session};
use netsplit::sim::Micros;

const NOT_ASKED: &str = "-";
pub const UNDECIDED: &str = "?";

/// Each row has a lesson and its settings, acts and waits in milliseconds, a question, and how its right option begins.
const CASES: &str = "\
tracing mode=clocks / 10; skew S -100ms; request U order / where-is-s / further left
tracing mode=clocks / 10; skew S +100ms; request U order / where-is-s / -
tracing mode=clocks / 10; skew F -1s / how-long-f / -
tracing mode=clocks / 10; request U order; 30; skew F -1s / how-long-f / unaffected
tracing mode=clocks variant=wall-durations / 10; crash O; request U order; 30; skew F -1s / how-long-f / wrong
tracing mode=follow / 10; latency F>O fixed 60ms; request U order / whose-span / -
tracing mode=follow / 10; latency O>D fixed 60ms; request U order / whose-span / only
clock-sync / 10; latency T>S1 fixed 3s; request S1 sync; 100 / error / it will accept no reply within 2 s
broadcast / 10; crash P3; request P1 ask; 2000 / early / not get it within 5 s
logs-and-clocks story=skew / 10; skew B2 -1s; request B1 pay B2 / first-line / the receipt
logs-and-clocks story=skew / 10; skew B2 -1s; loss B1>B2 100%; request B1 pay B2 / first-line / -
logs-and-clocks story=skew / 10; skew B2 -1s; latency B1>B2 fixed 2s; request B1 pay B2 / first-line / the payment
logs-and-clocks story=skew / 10; skew B2 -1s; latency B2>L fixed 8s; request B1 pay B2 / first-line / ?
logs-and-clocks story=rules / 10; crash B2; request B1 check; request B1 pay B2 / next-number / -
logs-and-clocks mode=hybrid / 10; skew B1 +300ms; cut B1>B2; request B1 pay B2 / which-time / -
hdfs story=write / 500; request C1 put / racks / two racks
hdfs story=write / 500; cut C1>NN; request C1 put / racks / ?
load-balancing policy=round-robin / 1; request U1 page; request U1 page; request U1 page; request U1 page; request U1 page; request U1 page; request U1 page; request U1 page; 100 / next / S3
load-balancing policy=round-robin / 1; request U1 page; request U1 page; request U1 page; request U1 page; request U1 page; request U1 page; request U1 page; request U1 page; crash U1; crash U2; 100 / next / ?
load-balancing mode=health policy=round-robin check=off / 10; crash S3 / lost / 12 or more
checkpoint-rollback mode=wal / 10; request C1 move 10 1>3; 240; crash D; slow D 60s; restart D / in-or-out / recovery
retry / 10; cut C1>S; request C1 pay 5; 200 / after-lost-request / the client gives up
retry / 10; cut C1>S; request C1 quote; 200 / after-lost-request / -
retry / 10; cut S>C1; request C1 quote; 200 / after-lost-reply / -
retry clients=2 / 10; cut S>C1; request C1 pay 5; 60; request C2 pay 7; 200 / after-lost-reply / the customer is not charged
retry variant=no-key / 10; cut S>C1; request C1 pay 5; 200 / after-lost-reply / the customer is charged again
monitoring mode=budget / 500; partition U | S1,S2,S3 / how-soon / after one to four
monitoring mode=budget / 500; partition U | S1,S2,S3,M / how-soon / later, or never
monitoring mode=budget / 500; partition S1 | S2 / how-soon / -
monitoring mode=disk / 500; request S1 dump 30 / next-warning / -
monitoring mode=disk / 500; crash M; request O clean up / next-warning / later, or never
monitoring mode=signals / 1000; cut U>S2; cut M>S1; 4000; heal M>S1; cut M>U / no-data / It goes on
monitoring mode=signals / 1000; cut U>M / who-notices / -
self-healing / 2000; request W1 exit; 1000; pause S1; request W1 exit / gives-up / S1 does not give up
self-healing / 2000; request S1 rest_for_one; pause S1; request W1 exit / who-restarts / W1 at most";

fn open_with_settings(words: &str) -> Box<Session> {
    let mut words = words.split(' ');
    let id = words.next().expect("a row begins with a lesson");
    let params = lessons::find(id).expect("the lesson is on the map").params;
    let setting = |word: &str| {
        let (key, value) = word.split_once('=')?;
        let param = params.iter().find(|param| param.key == key)?;
        Some((param.key, param.parse(value)?))
    };
    open(id, &Vec::from_iter(words.map(|word| setting(word).expect(word))))
}

/// Plays a script until this question is asked, and returns its right option.
fn right_option(run: &mut Session, script: &str, id: &str) -> Option<String> {
    run.set_questions(true);
    for line in script.split("; ") {
        let wait_ms = line.parse::<u64>().ok();
        if wait_ms.is_none() {
            act(run, line);
        }
        let until = run.status().now + Micros::from_ms(wait_ms.unwrap_or(0));
        loop {
            while let Some(question) = run.prediction() {
                if question.id == id {
                    return Some(
                        run.answer(0)?
                            .right
                            .map_or(UNDECIDED, |right| question.options[right].get(Lang::En))
                            .to_owned(),
                    );
                }
                run.pass_question();
            }
            if run.advance(until, u32::MAX) != Advance::Question {
                break;
            }
        }
    }
    None
}

#[test]
fn the_right_option_is_true_after_faults() {
    let mut wrong = Vec::new();
    for case in CASES.lines() {
        let columns = Vec::from_iter(case.split(" / "));
        let [lesson, script, id, expected] = columns[..] else { panic!("{case} needs four columns") };
        let found = right_option(&mut open_with_settings(lesson), script, id);
        if !found.as_deref().unwrap_or(NOT_ASKED).starts_with(expected) {
            wrong.push(format!("{case}: found {found:?}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
