//! Tables with random numbers and rows. None panics, each cell's link gives its figures, and both are the same natively
//! and in a browser. After a question has changed, `NETSPLIT_WRITE=1 cargo test --test it what_if::random` records them.

use netsplit::i18n::Lang;
use netsplit::lessons::{self, Opening};
use netsplit::session::{Param, ParamKind};
use netsplit::sim::Random;
use netsplit::what_if::{QUESTIONS, Results, Table, Values};
use xxhash_rust::xxh64::Xxh64;

/// For each table, a checksum of its links and figures, how many of its cells were measured, and its address.
const RECORDED: &str = include_str!("random.txt");
const TABLES: usize = 200;

fn find(lesson: &str) -> Option<&'static Opening> {
    lessons::find(lesson).map(|entry| entry.opening)
}

fn value(spec: &Param, random: &mut Random) -> i64 {
    match spec.kind {
        ParamKind::Range(low, high, _) => match random.below(8) {
            0 => low,
            1 => high,
            2 | 3 => spec.default,
            // Every order of magnitude is about equally likely.
            _ => {
                let span = high.abs_diff(low);
                let most = span >> random.below(u64::from((high / low.max(1)).max(2).ilog2()));
                low + random.between(0, most) as i64
            }
        },
        ParamKind::Choice(choices) => choices[random.below(choices.len() as u64) as usize].value,
        ParamKind::Flag => random.below(2) as i64,
        _ => panic!("no question has had such a parameter: {}", spec.key),
    }
}

pub fn values(specs: &'static [Param], random: &mut Random) -> Values {
    let mut values = Values::defaults(specs);
    specs.iter().for_each(|spec| values.set(spec.key, value(spec, random)));
    values
}

/// The questions take turns. Settings that contradict each other are mostly drawn again, since they run nothing.
fn random_table(index: usize, random: &mut Random) -> Table {
    let question = QUESTIONS[index % QUESTIONS.len()];
    loop {
        let numbers = values(question.numbers, random);
        let rows = vec![values(question.options, random), values(question.options, random)];
        if rows.iter().all(|row| (question.objection)(&numbers, row).is_none()) || random.below(200) == 0 {
            return Table { question, numbers, rows, seed: random.below(1 << 32) };
        }
    }
}

/// Runs one trial of each cell, and gives the table's line of [`RECORDED`].
fn checked(index: usize) -> String {
    let mut random = Random::stream(0, index as u64);
    let table = random_table(index, &mut random);
    let address = table.hash(None);
    let reading = Table::read(table.question, address.split_once('?').unwrap().1);
    assert_eq!((&reading.table, reading.complaints), (&table, Vec::new()));

    let (mut results, mut checksum, mut measured) = (Results::new(table.clone()), Xxh64::new(0), 0);
    for place in table.places() {
        let number = random.below(table.question.trials.into()) as u8;
        let outcome = table.run(place, number, &find);
        results.take(place, 0, outcome.clone());
        for lang in Lang::ALL {
            assert!(!results.face(place, lang).unwrap().large.is_empty());
            assert!(!table.name(place.row, lang).title.is_empty());
            assert!(results.theory_sentence(place, lang).is_none_or(|theory| !theory.contains("NaN")));
        }
        match outcome {
            Ok(trial) => {
                let run = (find(&trial.lesson).unwrap().open_link)(&trial.link).unwrap();
                assert_eq!(table.count(place, number, &run).as_ref(), Ok(&trial.counted), "{address}");
                assert!(!results.details(place, &trial, Lang::En).is_empty());
                checksum.update(&postcard::to_vec(&trial).unwrap());
                measured += 1;
            }
            Err(why) => {
                println!("{} {}", table.hash(Some(place)), why.0.en);
                assert!(!why.0.en.contains("script"), "{address}: {}", why.0.en);
            }
        }
    }
    format!("{:016x} {measured}/{} {address}", checksum.digest(), table.places().count())
}

fn assert_as_recorded(tables: usize) {
    let recorded: Vec<&str> = RECORDED.lines().collect();
    for index in 0..tables {
        assert_eq!(Some(&*checked(index)), recorded.get(index).copied(), "see the head of this file");
    }
}

#[cfg(not(target_arch = "wasm32"))]
#[test]
fn random_tables_are_as_recorded() {
    if std::env::var_os("NETSPLIT_WRITE").is_some() {
        let lines: String = (0..TABLES).map(|index| checked(index) + "\n").collect();
        return std::fs::write("tests/it/what_if/random.txt", lines).unwrap();
    }
    assert_as_recorded(if std::env::var_os("NETSPLIT_SWEEP").is_some() { TABLES } else { QUESTIONS.len() });
}

/// A browser has no environment, so this reads the variable when it is compiled.
#[cfg(target_arch = "wasm32")]
#[wasm_bindgen_test::wasm_bindgen_test]
fn random_tables_are_as_recorded() {
    assert_as_recorded(if option_env!("NETSPLIT_SWEEP").is_some() { TABLES } else { QUESTIONS.len() });
}
