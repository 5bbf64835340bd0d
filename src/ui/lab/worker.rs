//! The code that runs inside a Web Worker. See [`super::background`] for the page's side.
//!
//! An *order* is an encoded request from the page, and a *hunt* is a failure search. A `Slot` holds a function from
//! another chunk, once that chunk has loaded.
//!
//! Several workers can share a hunt. Each first *scouts*: it makes its share of the random runs. One of them then does
//! the rest of the search, skipping the runs that were *cleared*, which are those that found nothing.

use super::background::{DONE, End, Explored, FAILED, Hunt, Said, Task, Trials, Way};
use super::thread::{OF_CLASS, OF_DESIGNER, OF_WORKSHOP, Part, Word};
use crate::checks::Kind;
use crate::explore::{Bounds, Stopped};
use crate::i18n::Lang;
use crate::lessons::fetch_whole;
use crate::session::measurement::Measurement;
use crate::session::{Cleared, ExploreAsk, ExploreFind, HuntAsk, HuntProgress, Hunter, Unjudged};
use crate::ui::browser::chunks::{self, Chunk, Slot};
use js_sys::{Date, Function, Reflect, Uint8Array, global};
use std::pin::Pin;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::MessageEvent;

/// The interval between progress reports, in milliseconds.
const REPORT_INTERVAL_MS: f64 = 200.0;
/// How many bytes the states of a search take at most.
const BYTES_MAX: u64 = 256 << 20;
/// The most runs spent on shrinking a failure.
const SHRINK_MAX: u32 = 2_000;

/// A job that completes after posting its last reply. It yields false if a lesson could not be fetched.
pub type Working = Pin<Box<dyn Future<Output = bool>>>;

/// Sends an encoded reply to the page.
pub type Post = fn(Vec<u8>);

/// Carries out an order that only another chunk can read.
type Work = fn(Vec<u8>, Post) -> Working;

/// Filled by the chunk `class`.
pub static GRADING_SLOT: Slot<Work> = Slot::new();
/// Filled by the chunk `workshop`.
pub static CHECKING_SLOT: Slot<Work> = Slot::new();
/// Filled by the chunk `designer`.
pub static DESIGNING_SLOT: Slot<Work> = Slot::new();
/// Filled by the chunk `what_if`, whose threads [`serve`] only its orders.
pub static TRIALS_SLOT: Slot<fn()> = Slot::new();
/// Filled by the chunk `pages`. It checks a history, given its text, its model and its initial value.
pub static HISTORY_SLOT: Slot<fn(&str, &str, &str, Post)> = Slot::new();

/// Listens for the lab's tasks, and for the orders of other pages.
pub fn listen() {
    serve(|order, post| Box::pin(dispatch(order, post)));
}

/// Gives every order to `work`, and signals that the thread is ready.
pub fn serve(work: Work) {
    let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
        let bytes = event.data().dyn_into::<Uint8Array>().ok();
        let order = bytes.map(|bytes| bytes.to_vec()).unwrap_or_default();
        spawn_local(async move {
            if !work(order, |bytes| send(&Word::Bytes(bytes))).await {
                fail();
            }
            post(&DONE.into());
        });
    });
    // Setting a property of the global object cannot fail.
    let _ = Reflect::set(&global(), &"onmessage".into(), &on_message.into_js_value());
    post(&JsValue::NULL);
}

/// Reports that a chunk the thread needs could not be fetched.
pub fn fail() {
    post(&FAILED.into());
}

async fn dispatch(order: Vec<u8>, post: Post) -> bool {
    if let [owner @ (OF_CLASS | OF_DESIGNER | OF_WORKSHOP), order @ ..] = &order[..] {
        return delegate(*owner, order, post).await;
    }
    if let Ok((task, part)) = postcard::from_bytes(&order) {
        carry_out(task, part).await;
    }
    true
}

/// Hands an order to the chunk that knows it.
async fn delegate(owner: u8, order: &[u8], post: Post) -> bool {
    let (chunk, slot) = match owner {
        OF_CLASS => (Chunk::Class, &GRADING_SLOT),
        OF_DESIGNER => (Chunk::Designer, &DESIGNING_SLOT),
        _ => (Chunk::Workshop, &CHECKING_SLOT),
    };
    match chunk.fetch().await.ok().and_then(|()| slot.get()) {
        Some(work) => work(order.to_vec(), post).await,
        None => false,
    }
}

/// Fetches the lesson of a task, and does it.
async fn carry_out(task: Task, part: Part) {
    let lesson = match &task {
        // No lesson is called "", so none is fetched here. A history needs none.
        Task::History(..) => "",
        Task::Trials(trials) => &*trials.lesson,
        Task::Hunt(hunt) => &hunt.lesson,
        Task::Linear(lesson, ..) => lesson,
    };
    if let Some(lesson) = chunks::known_id(lesson)
        && Chunk::Whole(lesson).fetch().await.is_err()
    {
        return fail();
    }
    match task {
        Task::Trials(trials) => run_trials(&trials),
        Task::Hunt(hunt) if hunt.is_every => reply(Said::Explored(search_exhaustively(&hunt))),
        Task::Hunt(hunt) => search_for_failure(&hunt, part).await,
        Task::History(text, model, initial) => check_history(&text, &model, &initial).await,
        Task::Linear(lesson, link, limit, lang) => reply(check_linearizability(&lesson, &link, limit, &lang)),
    }
}

fn post(what: &JsValue) {
    let post = Reflect::get(&global(), &"postMessage".into());
    if let Some(post) = post.ok().and_then(|post| post.dyn_into::<Function>().ok()) {
        // Posting bytes or a primitive value cannot fail.
        let _ = post.call1(&JsValue::NULL, what);
    }
}

fn reply(message: Said) {
    send(&Word::Said(message));
}

fn send(word: &Word) {
    if let Ok(bytes) = postcard::to_vec(word) {
        post(&Uint8Array::from(&bytes[..]));
    }
}

/// Paces periodic reports.
struct ReportTimer {
    began_ms: f64,
    reported_at_ms: f64,
}

impl ReportTimer {
    fn new() -> Self {
        let now_ms = Date::now();
        Self { began_ms: now_ms, reported_at_ms: now_ms }
    }

    fn is_due(&mut self) -> bool {
        let now_ms = Date::now();
        let is_due = now_ms - self.reported_at_ms >= REPORT_INTERVAL_MS;
        if is_due {
            self.reported_at_ms = now_ms;
        }
        is_due
    }

    fn has_lasted(&self, seconds: u32) -> bool {
        Date::now() - self.began_ms >= f64::from(seconds) * 1_000.0
    }
}

/// Runs the trials that are not done yet, in their order.
fn run_trials(task: &Trials) {
    let lesson = chunks::entry(&task.lesson);
    let mut all = lesson.into_iter().flat_map(|entry| (entry.experiments)());
    let Some(experiment) = all.find(|experiment| experiment.id == task.experiment) else {
        return;
    };
    let mut run = Measurement::new(experiment, task.params.clone(), task.seed, task.trials);
    for _ in 0..task.done {
        run.next_trial();
    }
    let (mut values, mut timer) = (Vec::new(), ReportTimer::new());
    while let Some(trial) = run.next_trial() {
        values.push(run.run(&trial));
        if timer.is_due() {
            reply(Said::Values(core::mem::take(&mut values)));
        }
    }
    reply(Said::Values(values));
}

fn explore_request(hunt: &Hunt) -> ExploreAsk {
    ExploreAsk {
        seed: 0,
        budgets: hunt.budgets,
        bounds: Bounds { states_max: hunt.states_max, bytes_max: BYTES_MAX, symmetry: true, ..Bounds::default() },
        property: hunt.property.clone(),
    }
}

/// Looks for a failure: at random first, then among every schedule.
async fn search_for_failure(hunt: &Hunt, part: Part) {
    if let Part::Rest { cleared, .. } = part {
        // Report at once, so that the page knows that this worker has resumed.
        reply(Said::Hunting(HuntProgress::Random(cleared.runs, cleared.steps)));
    }
    let request = HuntAsk {
        property: hunt.property.clone(),
        runs_max: hunt.runs_max,
        disk_faults: hunt.disk_faults.clone(),
        explore: (hunt.states_max > 0).then(|| explore_request(hunt)),
        shrink_max: SHRINK_MAX,
    };
    let lesson = match fetch_whole(&hunt.lesson) {
        Some(lesson) => lesson.await.ok(),
        None => None,
    };
    let hunter = lesson.and_then(|(entry, begin)| {
        let mut hunter = begin(&hunt.link, &request).ok()?;
        if hunt.is_guided {
            hunter = hunter.guided();
        }
        Some(match hunt.variant {
            Some(variant) => hunter.in_settings_of((entry.breakages)().get(variant)?),
            None => hunter,
        })
    });
    let Some(hunter) = hunter else {
        return reply(Said::Hunted(None));
    };
    let mut timer = ReportTimer::new();
    let cleared = match part {
        Part::Whole => Cleared::default(),
        Part::Scout { first, stride } => return scout(&hunter, hunt, first, stride),
        Part::Rest { cleared, began_ms } => {
            timer.began_ms = began_ms;
            cleared
        }
    };
    let report = hunter.hunt(cleared, &mut |progress| {
        if timer.is_due() {
            reply(Said::Hunting(progress));
        }
        // Returns whether to continue. The first run after the cleared ones is made even past the time limit, because a
        // worker may already have found a failure in it.
        let is_first_run = progress == HuntProgress::Random(cleared.runs, cleared.steps);
        is_first_run || !timer.has_lasted(hunt.seconds_max)
    });
    reply(Said::Hunted(Some(report)));
}

/// Makes this worker's share of the random runs, and stops at the first violation or at the time limit.
fn scout(hunter: &Hunter, hunt: &Hunt, first: u32, stride: u32) {
    let (mut reports, mut timer) = (Vec::new(), ReportTimer::new());
    for run in (first..hunt.runs_max).step_by(stride as usize) {
        if timer.is_due() {
            send(&Word::Scouted(core::mem::take(&mut reports), None));
        }
        let report = hunter.scout(run);
        reports.push(report);
        if !report.is_clear() || timer.has_lasted(hunt.seconds_max) {
            break;
        }
    }
    send(&Word::Scouted(reports, Some(timer.began_ms)));
}

/// Tries every schedule and returns the result for each property.
fn search_exhaustively(hunt: &Hunt) -> Option<Explored> {
    let entry = chunks::entry(&hunt.lesson)?;
    let mut timer = ReportTimer::new();
    let outcome = (entry.explore_link)(&hunt.link, &explore_request(hunt), &mut |progress| {
        if timer.is_due() {
            let (states, depth) = (progress.distinct, progress.depth);
            reply(Said::Hunting(HuntProgress::Every(states, depth)));
        }
        timer.has_lasted(hunt.seconds_max).then_some(Stopped::Time)
    });
    let outcome = outcome.ok()?;
    let property = |(id, kind, find): (&'static str, Kind, Option<ExploreFind>)| {
        (id.to_owned(), kind == Kind::Always, find.map(way))
    };
    Some(Explored {
        states: outcome.progress.distinct,
        depth: outcome.progress.depth,
        end: match outcome.stopped {
            Stopped::Complete => End::Complete,
            Stopped::Violated => End::Violated,
            Stopped::States => End::States,
            Stopped::Bytes => End::Memory,
            Stopped::Time => End::Time,
        },
        properties: outcome.properties.into_iter().map(property).collect(),
        unclaimed: outcome.unclaimed.into_iter().map(str::to_owned).collect(),
    })
}

fn way(find: ExploreFind) -> Way {
    Way { actions: find.actions, why: find.why, link: find.link.ok() }
}

/// Checks a recorded history. The readers and models come with the chunk of the pages.
async fn check_history(text: &str, model: &str, initial: &str) {
    let fetched = Chunk::Pages.fetch().await;
    match fetched.ok().and_then(|()| HISTORY_SLOT.get()) {
        Some(check) => check(text, model, initial, |bytes| reply(Said::History(bytes))),
        None => fail(),
    }
}

fn check_linearizability(lesson: &str, link: &str, limit: u64, lang: &str) -> Said {
    let lang = Lang::from_tag(lang).unwrap_or_default();
    let entry = chunks::entry(lesson).ok_or(Unjudged::Unread);
    Said::Linear(entry.and_then(|entry| (entry.linearity)(link, limit, lang)))
}
