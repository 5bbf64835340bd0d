//! The same histories, checked by porcupine-rs with plain sequential models.

use super::{Timed, repeated};
use netsplit::checks::linearizable::Verdict;
use porcupine_rs::{Model, Operation, check_operations};
use std::collections::BTreeMap;
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

const SECONDS_MAX: u64 = 10;
const MB_MAX: u64 = 2_000;

#[derive(Clone, Debug)]
enum Op {
    Read(u32),
    Write(u32),
    /// The expected value, the new value, and whether the swap is known to have succeeded.
    Cas(u32, u32, bool),
    Add(u32),
    Enqueue(u32),
    Dequeue(u32),
    Get(String),
    Put(String),
    Append(String),
}

/// A number, a queue or a text; each history uses one of them.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum Object {
    Empty,
    Number(u32),
    Queue(Vec<u32>),
    Text(String),
}

/// What nil is read as.
const NIL: u32 = u32::MAX;

impl Model for Object {
    type State = Self;
    /// The index of the key, and the operation on it.
    type Op = (usize, Op);
    type Metadata = ();

    fn partition_operations(history: &[Operation<Self>]) -> Vec<Vec<Operation<Self>>> {
        let mut by_key: BTreeMap<usize, Vec<_>> = BTreeMap::new();
        for one in history {
            by_key.entry(one.op.0).or_default().push(one.clone());
        }
        by_key.into_values().collect()
    }

    fn init() -> Self {
        Self::Empty
    }

    fn step(state: &Self, (_, op): &Self::Op) -> (bool, Self) {
        let (number, queue, text) = match state {
            Self::Empty => (None, &[][..], ""),
            Self::Number(number) => (Some(*number), &[][..], ""),
            Self::Queue(queue) => (None, &queue[..], ""),
            Self::Text(text) => (None, &[][..], &text[..]),
        };
        let after = match op {
            Op::Read(value) if *value == number.unwrap_or(NIL) => state.clone(),
            Op::Write(value) => Self::Number(*value),
            Op::Cas(from, to, _) if number == Some(*from) => Self::Number(*to),
            Op::Cas(.., false) => state.clone(),
            Op::Add(value) => Self::Number(number.unwrap_or(0) + value),
            Op::Enqueue(value) => Self::Queue([queue, &[*value]].concat()),
            Op::Dequeue(value) if queue.first() == Some(value) => Self::Queue(queue[1..].to_vec()),
            Op::Get(value) if value == text => state.clone(),
            Op::Put(value) => Self::Text(value.clone()),
            Op::Append(value) => Self::Text([text, value].concat()),
            _ => return (false, Self::Empty),
        };
        (true, after)
    }
}

/// Parses a log line or an EDN map into process, type, operation name (Jepsen's `f`), key and value.
fn parse_event(line: &str) -> Option<[&str; 5]> {
    if let Some(map) = line.strip_prefix('{') {
        let mut values = map.trim_end_matches('}').split(", ");
        return Some([(); 5].map(|()| {
            let pair = values.next().and_then(|pair| pair.split_once(' '));
            pair.map_or("", |(_, value)| value)
        }));
    }
    let line = line.rsplit(" - ").next()?;
    let mut words = line.split_whitespace();
    let (process, kind, f) = (words.next()?, words.next()?, words.next()?);
    let value = line.split_once(f)?.1.trim();
    let pair = value.trim_matches(['[', ']']).split_once(' ');
    let (key, value) = pair.unwrap_or(("", value));
    Some([process, kind, f, key, value])
}

/// Reads a history. A change with an unknown outcome returns last, and such a read is left out.
fn operations(log: &str) -> Vec<Operation<Object>> {
    let (mut all, mut open, mut keys) = (Vec::new(), BTreeMap::new(), BTreeMap::new());
    let mut add = |call_time, return_time, op| {
        all.push(Operation { client_id: None, call_time, return_time, op, metadata: None })
    };
    for (now, [process, kind, f, key, value]) in (0..).zip(log.lines().filter_map(parse_event)) {
        let (number, text) = (value.parse().unwrap_or(NIL), value.trim_matches('"'));
        let (key, op) = match f {
            ":read" => (key, Op::Read(number)),
            ":write" => (key, Op::Write(number)),
            ":cas" => ("", Op::Cas(key.parse().unwrap_or(NIL), number, kind == ":ok")),
            ":add" => (key, Op::Add(number)),
            ":enqueue" => (key, Op::Enqueue(number)),
            ":dequeue" => (key, Op::Dequeue(number)),
            ":get" => (key, Op::Get(text.to_owned())),
            ":put" => (key, Op::Put(text.to_owned())),
            _ => (key, Op::Append(text.to_owned())),
        };
        let count = keys.len();
        let op = (*keys.entry(key).or_insert(count), op);
        match kind {
            ":invoke" => drop(open.insert(process, (now, op))),
            ":ok" => add(open.remove(process).expect("it was invoked").0, now, op),
            ":fail" => drop(open.remove(process)),
            _ => {}
        }
    }
    for (called, op) in open.into_values() {
        if !matches!(op.1, Op::Read(_)) {
            add(called, i64::MAX, op);
        }
    }
    all
}

/// The time of the verdicts and how many came before Netsplit's, or the bound that was reached.
pub fn measure(logs: &[String], ours: &[Timed], time_budget: Duration) -> String {
    let (mut total, mut sooner) = (Duration::ZERO, 0);
    for (log, ours) in logs.iter().zip(ours) {
        let (holds, took) = match verdict(operations(log), time_budget) {
            Ok(found) => found,
            Err(bound) => return bound,
        };
        match ours.report.verdict {
            Verdict::Linearizable(_) => assert!(holds, "the verdicts differ"),
            Verdict::Not(_) => assert!(!holds, "the verdicts differ"),
            Verdict::GaveUp(_) => {}
        }
        total += took;
        sooner += u32::from(took < ours.decided);
    }
    format!("{total:.1?}, sooner on {sooner}")
}

/// The verdict and its best time. An unfinished search ends with the process.
fn verdict(operations: Vec<Operation<Object>>, time_budget: Duration) -> Result<(bool, Duration), String> {
    let (sender, receiver) = mpsc::channel();
    let began = Instant::now();
    thread::spawn(move || {
        let runs = repeated(time_budget, || {
            let began = Instant::now();
            (check_operations(&operations), began.elapsed())
        });
        sender.send(runs.into_iter().min().expect("it ran"))
    });
    loop {
        match receiver.recv_timeout(Duration::from_millis(20)) {
            Ok(found) => return Ok(found),
            Err(mpsc::RecvTimeoutError::Disconnected) => return Err("crashed".to_owned()),
            Err(_) if super::made::peak_bytes() > Some(MB_MAX * 1_000_000) => {
                return Err(format!("none within {MB_MAX} MB ({:.1?})", began.elapsed()));
            }
            Err(_) if began.elapsed().as_secs() >= SECONDS_MAX => {
                return Err(format!("none within {SECONDS_MAX} s"));
            }
            Err(_) => {}
        }
    }
}
