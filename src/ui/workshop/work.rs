//! A thread's share of a check.

use crate::ui::class::Post;
use crate::ui::python;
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
    Calm,
    Search(Range<u64>),
    Shrink(u64),
}

#[derive(Serialize, Deserialize)]
pub enum Done {
    Calm(Calm),
    /// How many runs passed, and the seed of the one that then failed.
    Searched(u64, Option<u64>),
    Shrunk(Failure),
}

thread_local! {
    /// A thread gets many orders, one after the other.
    static STARTED: RefCell<Option<Python>> = const { RefCell::new(None) };
}

/// False if the order cannot be carried out.
pub async fn in_thread(order: Vec<u8>, post: Post) -> bool {
    if STARTED.with_borrow(Option::is_none) {
        STARTED.set(python::start().await);
    }
    let done = STARTED
        .with_borrow(|python| carry_out(python.as_ref()?, postcard::from_bytes(&order).ok()?));
    done.and_then(|done| postcard::to_allocvec(&done).ok())
        .map(post)
        .is_some()
}

fn carry_out(python: &Python, order: Order) -> Option<Done> {
    let program = Program::new(python, &order.source).ok()?;
    let checker = Checker::new(Assignment::named(&order.assignment)?, program);
    Some(match order.job {
        Job::Calm => Done::Calm(checker.calm().ok()?),
        Job::Shrink(seed) => Done::Shrunk(checker.failure(seed).ok()??),
        Job::Search(seeds) => {
            for seed in seeds.clone() {
                if checker.fails(seed).ok()? {
                    return Some(Done::Searched(seed - seeds.start, Some(seed)));
                }
            }
            Done::Searched(seeds.end - seeds.start, None)
        }
    })
}
