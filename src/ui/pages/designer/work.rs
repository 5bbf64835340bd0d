//! The web worker of *Design a system*. The page sends it a job (`Order`), and it answers with `News`.

use super::words;
use crate::i18n::Text;
use crate::lessons::design::scorecard::{Cell, Choices, Fault, Incident, Level, SEED, Trial};
use crate::session::{HuntAsk, HuntEnd, HuntProgress};
use crate::sim::{DiskFault, Micros};
use crate::ui::browser::chunks::{self, Chunk};
use crate::ui::lab::thread::{OF_DESIGNER, Thread, Word};
use crate::ui::lab::worker::Post;
use crate::ui::model::design::part::Part;
use crate::ui::model::route::DESIGN;
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use yew::Callback;

/// The random runs of each half of a search: with sound disks, and then with disks that lie.
pub const SEARCH_RUNS: u32 = 100;
/// The most runs that are spent on shrinking a failure.
const SHRINK_RUNS: u32 = 300;

#[derive(Serialize, Deserialize)]
pub enum Order {
    /// Tests a design in a single incident, so that the test of a newer design never waits long.
    Test(Level, Choices, Incident),
    /// Makes the link that hands a design in, with this seed.
    Submit(Level, Choices, u64),
    Search(Choices),
    /// Whether a design is known that wins this brief.
    Prove(Level),
}

/// A [`Fault`] whose affected parts are given as parts of the drawing.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct FoundFault {
    pub at: Micros,
    pub until: Option<Micros>,
    pub parts: Vec<Part>,
    pub words: Text,
}

/// A run that loses an order.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Find {
    pub link: String,
    pub faults: Vec<FoundFault>,
    /// Whether no run with sound disks was found.
    pub needs_bad_disk: bool,
}

#[derive(Serialize, Deserialize)]
pub enum News {
    Tested(Level, Choices, Incident, Cell),
    Submitted(Level, Option<String>),
    /// The number of finished runs, or `None` once a run that loses an order is being shrunk.
    Searching(Option<u32>),
    Searched(Option<Find>),
    Proven(bool),
}

impl Order {
    pub fn bytes(&self) -> Vec<u8> {
        postcard::to_vec(&(OF_DESIGNER, self)).expect("an order is plain data")
    }

    /// Starts a worker with this order. `on_news` gets `None` if the worker fails.
    pub fn start(&self, on_news: Callback<Option<News>>) -> Option<Thread> {
        let on_error = on_news.clone();
        let on_message = move |message| {
            if let Word::Bytes(bytes) = message {
                on_news.emit(postcard::from_bytes(&bytes).ok());
            }
        };
        Thread::start(&self.bytes(), Box::new(on_message), Rc::new(move || on_error.emit(None)))
    }
}

/// Carries out an encoded order. Returns false if it cannot be decoded, or the lesson cannot be fetched.
pub async fn in_thread(order: Vec<u8>, post: Post) -> bool {
    let send = |news: News| postcard::to_vec(&news).map_or((), post);
    let Ok(order) = postcard::from_bytes(&order) else { return false };
    let needed = if matches!(order, Order::Search(_)) { Chunk::Whole(DESIGN) } else { Chunk::Lesson(DESIGN) };
    let Some(lesson) = needed.fetch().await.ok().and_then(|()| chunks::opening(DESIGN)) else { return false };
    send(match order {
        Order::Test(level, choices, incident) => {
            News::Tested(level, choices, incident, level.trial(choices, incident, SEED).cell())
        }
        Order::Submit(level, choices, seed) => News::Submitted(level, level.submission(choices, lesson, seed)),
        Order::Prove(level) => News::Proven(level.has_known_winner()),
        Order::Search(choices) => {
            News::Searched([false, true].into_iter().find_map(|bad_disk| search(choices, bad_disk, &send)))
        }
    });
    true
}

fn search(choices: Choices, needs_bad_disk: bool, send: &dyn Fn(News)) -> Option<Find> {
    let lesson = chunks::entry(DESIGN)?;
    let request = HuntAsk {
        property: Some("kept".to_owned()),
        runs_max: SEARCH_RUNS,
        disk_faults: needs_bad_disk.then_some(DiskFault::Lies).into_iter().collect(),
        explore: None,
        shrink_max: SHRINK_RUNS,
    };
    let mut report_progress = |progress| {
        send(News::Searching(match progress {
            HuntProgress::Random(runs, _) => Some(runs + SEARCH_RUNS * u32::from(needs_bad_disk)),
            _ => None,
        }));
        true
    };
    let report = (lesson.hunt)(&choices.strict_run(lesson)?.link().ok()?, &request, &mut report_progress).ok()?;
    let HuntEnd::Found(find) = report.end else { return None };
    let link = find.link?;
    let run = (lesson.open_link)(&link).ok()?;
    let to_found_fault = |Fault { at, until, parts, words }| FoundFault {
        at,
        until,
        words,
        parts: parts.into_iter().map(Part::from).collect(),
    };
    let faults = Trial::of_run(&run).faults(&|part, lang| words::in_sentence(part.into(), choices, lang));
    let faults = faults.into_iter().map(to_found_fault).collect();
    Some(Find { link, faults, needs_bad_disk })
}
