//! Damaged histories are refused or judged, and never cause a panic. For a long run:
//!
//!     NETSPLIT_TRIES=1000000 cargo test --release --test it cli_lin::fuzz -- --nocapture

use super::made::peak_bytes;
use netsplit::checks::linearizable::{Limits, Verdict};
use netsplit::histories::{LinModel, Marks, Recording, Refusal};
use netsplit::i18n::Lang;
use oorandom::Rand32;
use std::time::{Duration, Instant};

/// Fragments to insert, separated by `|`.
const DAMAGE: &str = "[|]|{|}|(|#{|#_|#|\"|\\|\\u|:|;|,|-|\r|\n|\0|\u{1b}|\u{feff}|\u{ffff}|值|<b>|nil| false |\
    1e999|.50|9223372036854775807|-9223372036854775808|jepsen.util| :key 1 | :index 0 |:nemesis";

fn pick<T: Copy>(random: &mut Rand32, all: &[T]) -> T {
    all[random.rand_range(0..all.len() as u32) as usize]
}

/// The name, argument and answer of a model's operations. `A` and `B` stand for numbers.
fn operations(model: LinModel) -> &'static [[&'static str; 3]] {
    use LinModel::*;
    match model {
        Register => &[["write", "A", "A"], ["read", "nil", "A"]],
        CasRegister => &[["write", "A", "A"], ["cas", "[A,B]", "true"]],
        Kv => &[["append", "[A,\"B\"]", "[A,\"B\"]"], ["get", "[A,nil]", "[A,\"B\"]"]],
        Lock | ReentrantLock | Semaphore => &[["acquire", "nil", "nil"], ["release", "nil", "nil"]],
        FencedLock => &[["acquire", "nil", "A"], ["release", "nil", "nil"]],
        Queue | UnorderedQueue => &[["enqueue", "A", "A"], ["dequeue", "nil", "A"], ["drain", "nil", "[A,B]"]],
        Set => &[["add", "A", "A"], ["remove", "A", "A"], ["read", "nil", "[A]"]],
        Counter => &[["add", "A", "A"], ["decrement", "A", "A"], ["read", "nil", "A"]],
        Bank => &[["transfer", "{:from A :to B :amount 1}", "nil"], ["read", "nil", "{0 A 1 B}"]],
    }
}

/// A random history of up to nine operations, in one of four formats.
fn history(random: &mut Rand32, model: LinModel) -> String {
    let form = random.rand_range(0..4);
    let mut lines = Vec::new();
    for nth in 0..random.rand_range(1..10) {
        let [f, argument, answer] = pick(random, operations(model));
        let [a, b] = [(); 2].map(|()| pick(random, &["0", "1"]));
        let end = pick(random, &["ok", "ok", "ok", "ok", "fail", "info"]);
        let ended = nth + random.rand_range(0..4);
        for (at, kind, value) in [(nth, "invoke", argument), (ended, end, answer)] {
            let value = value.replace('A', a).replace('B', b);
            let line = match form {
                0 => format!("INFO jepsen.util - {nth} :{kind} :{f} {value}"),
                1 => format!("[{nth} :{kind} :{f} {value}]"),
                2 => format!("{{:process {nth} :type :{kind} :f :{f} :value {value}}}"),
                _ => format!(r#"{{"process":{nth},"type":"{kind}","f":"{f}","value":{value}}}"#).replace("nil", "null"),
            };
            lines.push((at, line + "\n"));
        }
    }
    lines.sort_by_key(|(at, _)| *at);
    lines.into_iter().map(|(_, line)| line).collect()
}

fn damaged(random: &mut Rand32, text: &str) -> String {
    let fragments: Vec<&str> = DAMAGE.split('|').collect();
    let mut letters: Vec<char> = text.chars().collect();
    for _ in 0..random.rand_range(0..4) {
        let from = random.rand_range(0..letters.len() as u32 + 1) as usize;
        let to = letters.len().min(from + pick(random, &[0, 0, 1, 3, 40]));
        let fragment = pick(random, &fragments).repeat(pick(random, &[0, 1, 1, 1, 300]));
        letters.splice(from..to, fragment.chars());
    }
    letters.into_iter().collect()
}

/// Whether the text parses as a history. If so, asserts that the explanation and the drawing are escaped, and that each
/// step of an order that the search finds is valid.
fn parse_and_check(text: &str, model: LinModel, lang: Lang) -> bool {
    let initial = (model == LinModel::Bank).then_some("{0 1, 1 1}");
    let history = match Recording::read(text, model, initial, &mut drop) {
        Ok(history) => history,
        Err(Refusal::History(wrong)) => {
            assert!((1..=text.split(['\n', '\r']).count() as u64).contains(&wrong.line));
            return false;
        }
        Err(_) => return false,
    };
    let verdict = history.check(&Limits::of(10_000)).verdict;
    for passage in history.explain(&verdict, &str::to_owned, lang) {
        assert!(!passage.words.contains(char::is_control));
    }
    let svg = history.svg(Marks::Verdict(&verdict), lang).replace('\n', "");
    assert!(svg.len() < 200_000 && !svg.contains("<b>") && !svg.contains(char::is_control));
    if let Verdict::Linearizable(order) = verdict {
        for (nth, next) in order.iter().enumerate() {
            assert_eq!(history.objection(&order[..nth], *next, lang), None);
        }
        assert!(history.is_complete(&order));
    }
    true
}

#[test]
fn damaged_histories_are_refused_or_judged() {
    let tries = std::env::var("NETSPLIT_TRIES");
    let tries: u64 = tries.map_or(3_000, |it| it.parse().expect("NETSPLIT_TRIES is a number"));
    let (mut read, mut worst) = (0, Duration::ZERO);
    for seed in 0..tries {
        let random = &mut Rand32::new(seed);
        let (model, lang) = (pick(random, &LinModel::ALL), pick(random, &Lang::ALL));
        let whole = history(random, model);
        let text = damaged(random, &whole);
        let began = Instant::now();
        let outcome = std::panic::catch_unwind(|| parse_and_check(&text, model, lang));
        read += u64::from(outcome.unwrap_or_else(|_| panic!("seed {seed}, {model:?}: {text:?}")));
        worst = worst.max(began.elapsed());
    }
    let refused = tries - read;
    let peak = peak_bytes().map_or("unknown".into(), |it| format!("{} MB", it / 1_000_000));
    println!("histories: {tries} tried, {refused} refused, {read} read; worst time {worst:.1?}; peak memory {peak}");
    assert!(read >= tries / 10 && refused >= tries / 10);
}
