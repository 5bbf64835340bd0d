//! The web worker of *What if*. The page sends it the trials that it lacks, and gets the first few of them back.

use super::address;
use crate::ui::browser::chunks::{self, Chunk, fetch_all};
use crate::ui::browser::deferred::Slice;
use crate::ui::lab::thread::{Thread, WHAT_IF, Word};
use crate::ui::lab::worker::Post;
use crate::what_if::{Place, Question, Trial, Unmeasured};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use yew::Callback;

#[derive(Serialize, Deserialize)]
pub struct Order {
    /// The table, as its address.
    pub hash: String,
    /// Cells, each with the number of a trial, the most urgent first.
    pub wanted: Vec<(Place, u8)>,
}

/// The answer to an order.
pub type Batch = Vec<(Place, u8, Result<Trial, Unmeasured>)>;

/// The chunks of a question's lessons.
pub fn lessons(question: &Question) -> Vec<Chunk> {
    question.listed.lessons.iter().copied().map(Chunk::Lesson).collect()
}

impl Order {
    pub fn bytes(&self) -> Vec<u8> {
        postcard::to_vec(self).expect("an order is plain data")
    }

    /// Starts a worker with this order. `on_batch` gets `None` if the worker fails.
    pub fn start(&self, on_batch: Callback<Option<Batch>>) -> Option<Thread> {
        let on_error = on_batch.clone();
        let on_message = move |message| {
            if let Word::Bytes(bytes) = message {
                on_batch.emit(postcard::from_bytes(&bytes).ok());
            }
        };
        Thread::start_named(WHAT_IF, &self.bytes(), Box::new(on_message), Rc::new(move || on_error.emit(None)))
    }
}

/// Runs trials for a moment only, so that a newer table never waits long. Returns false if the order cannot be
/// decoded, or a lesson cannot be fetched.
pub async fn in_thread(order: Vec<u8>, post: Post) -> bool {
    let Ok(Order { hash, wanted }) = postcard::from_bytes(&order) else { return false };
    let table = address::read(&hash).table;
    if fetch_all(&lessons(table.question)).await.is_err() {
        return false;
    }
    let slice = Slice::begin();
    let mut batch = Batch::new();
    for (place, trial) in wanted {
        batch.push((place, trial, table.run(place, trial, &chunks::opening)));
        if slice.is_over() {
            break;
        }
    }
    postcard::to_vec(&batch).map(post).is_ok()
}
