//! The page's handle on one Web Worker.
//!
//! The worker first posts `null`, to say that it is listening. The page then sends an *order*: an encoded request. The
//! worker answers with encoded [`Word`]s, and ends with `DONE`. It posts `FAILED` if it cannot fetch a chunk.

use super::background::{DONE, FAILED, Said};
use crate::session::{Cleared, Scouted};
use crate::ui::browser::site_url;
use gloo_timers::callback::Timeout;
use js_sys::Uint8Array;
use serde::{Deserialize, Serialize};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{MessageEvent, Worker};

/// How much of its task a thread does. An order is a task and this.
#[derive(Copy, Clone, Serialize, Deserialize)]
pub enum Part {
    Whole,
    /// One worker's share of a parallel failure search: every `stride`th random run, from the run `first` on.
    Scout {
        first: u32,
        stride: u32,
    },
    /// The rest of a failure search that began at `began_ms`, after the random runs that found nothing (`cleared`).
    Rest {
        cleared: Cleared,
        began_ms: f64,
    },
}

/// A message from a thread.
#[derive(Serialize, Deserialize)]
pub enum Word {
    Said(Said),
    /// Results of [`Part::Scout`]. Only the last batch has the time at which the worker began.
    Scouted(Vec<Scouted>, Option<f64>),
    /// A reply to an order from another page, which decodes it itself.
    Bytes(Vec<u8>),
}

/// The first byte of an order from another page: the designer, class grading or the workshop. No encoded `Task` starts
/// with one of these bytes.
pub const OF_DESIGNER: u8 = 125;
pub const OF_CLASS: u8 = 126;
pub const OF_WORKSHOP: u8 = 127;

/// The name of a thread of *What if*, which loads that chunk in place of the lab. Other threads have no name.
pub const WHAT_IF: &str = "what-if";

/// A thread that is silent for this long counts as dead: a browser reports nothing when it ends one.
const SILENCE_MS_MAX: u32 = 60_000;

/// How many workers can run at once.
pub fn cores() -> u32 {
    let reported = web_sys::window().map_or(1.0, |window| window.navigator().hardware_concurrency());
    (reported as u32).max(1)
}

/// A running worker. Dropping this terminates it.
pub struct Thread {
    worker: Worker,
    /// Adds its argument to the number of unfinished orders, and restarts the silence timer if any remain.
    update_watchdog: Rc<dyn Fn(i32)>,
    _on_message: Closure<dyn FnMut(MessageEvent)>,
    _on_error: Closure<dyn FnMut()>,
}

impl Thread {
    /// Starts a thread with this order. `None` where the browser gives none.
    pub fn start(order: &[u8], on_reply: Box<dyn Fn(Word)>, on_error: Rc<dyn Fn()>) -> Option<Self> {
        Self::start_named("", order, on_reply, on_error)
    }

    /// The same for a thread with a name, such as [`WHAT_IF`].
    pub fn start_named(name: &str, order: &[u8], on_reply: Box<dyn Fn(Word)>, on_error: Rc<dyn Fn()>) -> Option<Self> {
        let failed = on_error.clone();
        let worker = worker(name)?;
        let order = Uint8Array::from(order);
        let recipient = worker.clone();
        let update_watchdog: Rc<dyn Fn(i32)> = {
            let (on_error, unfinished, watchdog) = (on_error.clone(), Cell::new(0), Cell::new(None));
            Rc::new(move |change| {
                unfinished.set(unfinished.get() + change);
                let on_error = on_error.clone();
                let start_timer = || Timeout::new(SILENCE_MS_MAX, move || on_error());
                watchdog.set((unfinished.get() > 0).then(start_timer));
            })
        };
        update_watchdog(1);
        let on_activity = Rc::clone(&update_watchdog);
        let on_message = Closure::new(move |event: MessageEvent| {
            let ends_order = event.data().as_bool().is_some();
            on_activity(-i32::from(ends_order));
            match event.data().dyn_into::<Uint8Array>() {
                Ok(bytes) => {
                    if let Ok(reply) = postcard::from_bytes(&bytes.to_vec()) {
                        on_reply(reply);
                    }
                }
                // A chunk that it needs could not be fetched.
                Err(reply) if reply == FAILED => failed(),
                Err(reply) if reply == DONE => {}
                // Its first message signals that it is listening.
                Err(_) => {
                    // Posting a byte array cannot fail.
                    let _ = recipient.post_message(&order);
                }
            }
        });
        let on_error = Closure::new(move || on_error());
        worker.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
        Some(Self { worker, update_watchdog, _on_message: on_message, _on_error: on_error })
    }

    /// Gives a further order to a thread that has carried out its first.
    pub fn order(&self, order: &[u8]) {
        (self.update_watchdog)(1);
        // Posting a byte array cannot fail.
        let _ = self.worker.post_message(&Uint8Array::from(order));
    }
}

impl Drop for Thread {
    fn drop(&mut self) {
        // Ignore any messages that it has already posted.
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

/// A thread of the lab: the page starts its own script again there.
fn worker(name: &str) -> Option<Worker> {
    let document = web_sys::window()?.document()?;
    let script = document.query_selector("link[rel=modulepreload][href*=netsplit-web]").ok()??;
    let href = script.get_attribute("href")?;
    let (folder, file) = match href.rsplit_once('/') {
        Some((folder, file)) => (format!("{folder}/"), file),
        None => (String::new(), &*href),
    };
    let folder = site_url::root().unwrap_or(folder);
    let stem = file.strip_suffix(".js")?;
    let options = web_sys::WorkerOptions::new();
    options.set_type(web_sys::WorkerType::Module);
    options.set_name(name);
    let start = format!("{folder}lab.js#{stem}");
    Worker::new_with_options(&start, &options).ok()
}
