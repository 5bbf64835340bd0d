//! The web worker that does one job of a program's check at a time. `worker_pool` hands the jobs out.

use crate::ui::browser::python;
use crate::ui::lab::worker::Post;
use ::python::Python;
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::ops::Range;
use workshop::{Assignment, Calm, Checker, Failure, Program};

#[derive(Serialize, Deserialize)]
pub struct Order {
    pub assignment: String,
    pub source: String,
    pub job: Job,
}

#[derive(Serialize, Deserialize)]
pub enum Job {
    /// Only starts the interpreter.
    Start,
    /// Runs the program without faults, and measures its costs.
    Calm,
    /// Runs it with the faults of each seed, until a run fails.
    Search(Range<u64>),
    /// Shrinks the failing run of this seed.
    Shrink(u64),
}

#[derive(Serialize, Deserialize)]
pub enum Done {
    Started,
    Calm(Calm),
    /// The seeds that passed, and whether the one after them failed.
    Searched(Range<u64>, bool),
    Shrunk(Failure),
}

thread_local! {
    /// The interpreter, which is started once and reused for later orders.
    static INTERPRETER: RefCell<Option<Python>> = const { RefCell::new(None) };
    /// The source of the last order, compiled.
    static COMPILED: RefCell<Option<Program>> = const { RefCell::new(None) };
}

/// The instances of the interpreter that a thread keeps: one for each server, and a spare one.
pub fn instances(assignment: &Assignment) -> u16 {
    assignment.servers_max() + 1
}

/// False if the order cannot be carried out.
pub async fn in_thread(order: Vec<u8>, post: Post) -> bool {
    let order = postcard::from_bytes::<Order>(&order).ok();
    let assignment = order.as_ref().and_then(|it| Assignment::named(&it.assignment));
    let Some((order, assignment)) = order.zip(assignment) else {
        return false;
    };
    if INTERPRETER.with_borrow(Option::is_none) {
        INTERPRETER.set(python::start(instances(assignment)).await);
    }
    let done = INTERPRETER.with_borrow(|python| carry_out(python.as_ref()?, assignment, order));
    done.and_then(|done| postcard::to_vec(&done).ok()).map(post).is_some()
}

fn compiled(python: &Python, source: &str) -> Option<Program> {
    COMPILED.with_borrow_mut(|last| {
        if last.as_ref().is_none_or(|it| it.source() != source) {
            *last = Program::new(python, source).ok();
        }
        last.clone()
    })
}

fn carry_out(python: &Python, assignment: &'static Assignment, order: Order) -> Option<Done> {
    let checker = Checker::new(assignment, compiled(python, &order.source)?);
    Some(match order.job {
        Job::Start => Done::Started,
        Job::Calm => Done::Calm(checker.calm().ok()?),
        Job::Shrink(seed) => Done::Shrunk(checker.failure(seed).ok()??),
        Job::Search(seeds) => {
            for seed in seeds.clone() {
                if checker.fails(seed).ok()? {
                    return Some(Done::Searched(seeds.start..seed, true));
                }
            }
            Done::Searched(seeds, false)
        }
    })
}
