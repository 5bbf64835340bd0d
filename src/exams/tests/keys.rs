//! A printed exam is marked with the key that its link gives later, so every question keeps its options in their order,
//! and its right letters. `tests/it/released/questions.txt` records them, and only grows.
//!
//! A row is `ID LETTERS GROUP OPTION…`, with tabs between. For a moment, the group is its case, and the options are their
//! ids. A fixed question has a row for each language, and its options have no ids, so they are hashes of their texts. It
//! gets a further row when one is reworded.

use crate::exams::arrangement::Place;
use crate::exams::item::Item;
use crate::exams::{Catalog, GUIDE};
use crate::i18n::Lang;
use crate::lessons::practice;
use crate::questions::Question;
use std::collections::{BTreeMap, BTreeSet};
use std::{env, fs};
use xxhash_rust::xxh64::xxh64;

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/released/questions.txt");
/// For each release, how many rows the file had, and their hash.
const RELEASED: [(usize, u64); 4] = [
    (1_508, 0xb55a_3ae2_280e_5f0f),
    (1_682, 0x3005_502a_db2a_7eae),
    (1_724, 0x2146_3929_464f_9bc5),
    (1_730, 0x9a0c_8562_5d54_76f0),
];

#[derive(Clone, PartialEq, Debug)]
struct Row {
    id: String,
    letters: String,
    group: String,
    options: Vec<String>,
}

impl Row {
    fn read(line: &str) -> Self {
        let mut cells = line.split('\t').map(str::to_owned);
        let mut next = || cells.next().expect(line);
        Self { id: next(), letters: next(), group: next(), options: cells.collect() }
    }

    fn write(&self) -> String {
        format!("{}\t{}\t{}\t{}\n", self.id, self.letters, self.group, self.options.join("\t"))
    }

    fn lesson(&self) -> &str {
        self.id.split('/').next().expect("there is always a first part")
    }

    /// The question that it describes, and for a fixed one the language.
    fn subject(&self) -> (&str, Option<&str>) {
        (&self.id, self.id.contains(&format!("/{GUIDE}/")).then_some(&self.group))
    }

    /// Whether a paper that was printed with `earlier` is still marked rightly with this.
    fn keeps(&self, earlier: &Self) -> bool {
        let has_moved = |(now, before): (&String, &String)| now != before && earlier.options.contains(now);
        let is_only_reworded = self.subject().1.is_some()
            && (&self.letters, self.options.len()) == (&earlier.letters, earlier.options.len())
            && !self.options.iter().zip(&earlier.options).any(has_moved);
        self == earlier || is_only_reworded
    }
}

/// The row of a question as an exam prints it.
fn row_of(lesson: &str, id: String, item: &Item, lang: Lang) -> Row {
    let (group, options) = match item.origin.as_ref().zip(practice::find(lesson)) {
        Some((origin, practice)) => {
            let question = Question::new(practice, origin.moment, lang);
            let printed = question.prompt.options.iter().map(|it| html_escape::encode_text(&it.text));
            assert!(printed.eq(item.options.iter().map(|(text, _)| text.as_str())), "{id}");
            (
                question.kind().cases[origin.moment.case].id,
                question.prompt.options.into_iter().map(|it| it.id).collect(),
            )
        }
        None => {
            let hash = |(text, _): &(String, bool)| format!("{:08x}", xxh64(text.as_bytes(), 0) >> 32);
            (lang.tag(), item.options.iter().map(hash).collect())
        }
    };
    Row { id, letters: Place::new(0, item).right_letters(), group: group.to_owned(), options }
}

fn present_rows() -> Vec<Row> {
    let mut rows = Vec::new();
    for pool in &Catalog::whole().pools {
        for entry in &pool.entries {
            let [english, chinese] =
                Lang::ALL.map(|lang| row_of(pool.about.id, pool.id(entry), entry.item(lang), lang));
            assert!(pool.kind == GUIDE || english == chinese, "{english:?} is {chinese:?} in Chinese");
            rows.push(english);
            rows.extend((pool.kind == GUIDE).then_some(chinese));
        }
    }
    rows
}

/// A sentence for each recorded row that is no longer kept.
fn changes(recorded: &[Row], present: &[Row]) -> Vec<String> {
    let present = BTreeMap::from_iter(present.iter().map(|row| (row.subject(), row)));
    let change = |earlier: &Row| match present.get(&earlier.subject()) {
        Some(row) => (!row.keeps(earlier)).then(|| format!("{earlier:?} has become {row:?}")),
        None => Some(format!("{} is gone", earlier.id)),
    };
    recorded.iter().filter_map(change).collect()
}

#[test]
fn every_question_keeps_its_options_in_their_order_and_its_right_letters() {
    let text = fs::read_to_string(FILE).unwrap().replace("\r\n", "\n");
    for (count, hash) in RELEASED {
        let released = String::from_iter(text.split_inclusive('\n').take(count));
        assert_eq!(xxh64(released.as_bytes(), 0), hash, "the first {count} rows must stay as they were released");
    }
    let (recorded, present) = (Vec::from_iter(text.lines().map(Row::read)), present_rows());
    assert_eq!(changes(&recorded, &present), [""; 0], "printed exams would get another key");

    let new = Vec::from_iter(present.iter().filter(|row| !recorded.contains(row)));
    if env::var_os("NETSPLIT_WRITE").is_some() {
        return fs::write(FILE, text + &String::from_iter(new.iter().map(|row| row.write()))).unwrap();
    }
    // A lesson without any row is still being written. Its release records it.
    let lessons = BTreeSet::from_iter(recorded.iter().map(Row::lesson));
    let missing = Vec::from_iter(new.iter().filter(|row| lessons.contains(row.lesson())).map(|row| &row.id));
    assert!(missing.is_empty(), "`NETSPLIT_WRITE=1 cargo test -p netsplit --lib exams::` appends {missing:?}");
}

#[test]
fn a_swap_another_answer_or_a_lost_question_is_caught_and_a_rewording_is_not() {
    let is_caught = |before: &str, now: &str| {
        let [before, now] = [before, now].map(|line| [Row::read(&line.replace(' ', "\t"))]);
        !changes(&before, &now).is_empty()
    };
    let (moment, fixed) = ("raft/vote/1 a old x y z", "raft/guide/one a en 11 22 33");
    for (before, from, to) in [
        (moment, "y z", "z y"),
        (moment, " a ", " b "),
        (moment, "z", "w"),
        (moment, "old", "new"),
        (moment, "/1", "/2"),
        (fixed, "22 33", "33 22"),
        (fixed, "22 33", "33 44"),
        (fixed, " a ", " b "),
        (fixed, " 33", ""),
    ] {
        assert!(is_caught(before, &before.replace(from, to)), "{before}: {from} becomes {to}");
    }
    assert!(!is_caught(moment, moment) && !is_caught(fixed, &fixed.replace("22", "44")));
}
