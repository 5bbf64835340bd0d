//! A run's position when the reader left its page, restored by Back, Forward and Reload. It is saved per browser
//! history entry, so a newly opened lesson starts from the beginning.

use crate::ui::model::run::RunCell;
use gloo_events::{EventListener, EventListenerOptions};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::{History, Storage};

const PRESENTED: &str = "netsplit.presented";

/// The state saved for a history entry.
pub struct Kept {
    /// The run and its moment, as the value of `run=`.
    pub link: String,
    /// True when the reader had made the run their own.
    pub own: bool,
}

/// Keeps the moment of a run when its page is left or hidden, for as long as this is held.
pub struct Keeper {
    keep: Rc<Keep>,
    _leaving: [EventListener; 2],
}

struct Keep {
    entry: String,
    run: RunCell,
    /// `shared`, `own`, or in free play `own` and a step, as in `own:41`.
    owner: RefCell<String>,
}

fn history() -> Option<History> {
    web_sys::window()?.history().ok()
}

/// The storage of this browser tab.
pub(in crate::ui) fn storage() -> Option<Storage> {
    web_sys::window()?.session_storage().ok().flatten()
}

/// The name under which an entry's moment is kept.
fn key(entry: &str) -> String {
    format!("netsplit.moment.{entry}")
}

/// The name of this entry of the history; it gets one if it has none.
pub fn entry() -> Option<String> {
    let history = history()?;
    if let Some(entry) = history.state().ok().and_then(|state| state.as_string()) {
        return Some(entry);
    }
    let entry = ((js_sys::Math::random() * 1e15) as u64).to_string();
    let named = history.replace_state_with_url(&entry.as_str().into(), "", None);
    named.is_ok().then_some(entry)
}

/// Returns the state saved for an entry.
pub fn kept(entry: &str) -> Option<Kept> {
    let kept = storage()?.get_item(&key(entry)).ok()??;
    let (own, link) = kept.split_once(' ')?;
    Some(Kept { link: link.to_owned(), own: own.starts_with("own") })
}

/// If the run of an entry was in free play, the step from which on its acts are the reader's.
pub(in crate::ui) fn played_from(entry: &str) -> Option<u32> {
    let kept = storage()?.get_item(&key(entry)).ok()??;
    kept.strip_prefix("own:")?.split_once(' ')?.0.parse().ok()
}

/// Notes whether this entry of the history is being presented. A clicker's F5 reloads the page.
pub(in crate::ui) fn set_presented(entry: Option<&str>, is_presented: bool) {
    if let Some(storage) = storage() {
        // Where nothing is kept, a reload ends presenter mode.
        let _ = match entry.filter(|_| is_presented) {
            Some(entry) => storage.set_item(PRESENTED, entry),
            None => storage.remove_item(PRESENTED),
        };
    }
}

/// Whether it was when the page was left.
pub(in crate::ui) fn was_presented(entry: Option<&str>) -> bool {
    let presented = storage().and_then(|storage| storage.get_item(PRESENTED).ok()?);
    presented.is_some() && presented.as_deref() == entry
}

fn reading_key(entry: &str) -> String {
    format!("netsplit.reading.{entry}")
}

/// Notes that an entry shows the tab *Reading*, scrolled down by so many pixels, or that it does so no more.
pub(in crate::ui) fn set_read_at(entry: &str, top: Option<i32>) {
    // Where nothing is kept, Back leads to the story.
    let _ = storage().map(|storage| match top {
        Some(top) => storage.set_item(&reading_key(entry), &top.to_string()),
        None => storage.remove_item(&reading_key(entry)),
    });
}

/// How far it was scrolled, if the entry was left in that tab.
pub(in crate::ui) fn read_at(entry: &str) -> Option<i32> {
    storage()?.get_item(&reading_key(entry)).ok()??.parse().ok()
}

fn task_key(entry: &str) -> String {
    format!("netsplit.task.{entry}")
}

/// Notes the task that the reader has begun in an entry.
pub(in crate::ui) fn set_task(entry: &str, task: Option<&str>) {
    // Where nothing is kept, a reload forgets it with its run.
    let _ = storage().map(|storage| match task {
        Some(task) => storage.set_item(&task_key(entry), task),
        None => storage.remove_item(&task_key(entry)),
    });
}

pub(in crate::ui) fn task(entry: &str) -> Option<String> {
    storage()?.get_item(&task_key(entry)).ok()?
}

/// Whether a run was kept for this entry of the history.
pub fn is_kept() -> bool {
    entry().is_some_and(|entry| kept(&entry).is_some())
}

impl Keeper {
    /// Keeps the moments of a run from now on.
    pub fn new(entry: &str, run: RunCell) -> Option<Self> {
        let keep = Rc::new(Keep { entry: entry.to_owned(), run, owner: RefCell::new("shared".to_owned()) });
        let window = web_sys::window()?;
        // A phone discards a hidden tab without `pagehide`.
        let leaving = ["pagehide", "visibilitychange"].map(|kind| {
            let (keep, first) = (keep.clone(), EventListenerOptions::run_in_capture_phase());
            EventListener::new_with_options(&window, kind, first, move |_| keep.now())
        });
        Some(Self { keep, _leaving: leaving })
    }

    /// Records whether the reader has made the run their own.
    pub fn set_own(&self, own: bool) {
        self.set_owner(own, None);
    }

    /// The same, and from which step on they play it freely.
    pub(in crate::ui) fn set_owner(&self, own: bool, played_from: Option<u32>) {
        self.keep.owner.replace(match (own, played_from) {
            (false, _) => "shared".to_owned(),
            (true, None) => "own".to_owned(),
            (true, Some(step)) => format!("own:{step}"),
        });
    }
}

impl Drop for Keeper {
    fn drop(&mut self) {
        self.keep.now();
    }
}

impl Keep {
    /// Saves the moment. If the browser has no storage or the run is too long for a link, the lesson simply restarts,
    /// as it would without this feature.
    fn now(&self) {
        let (Some(storage), Ok(run)) = (storage(), self.run.try_borrow()) else {
            return;
        };
        if let Ok(link) = run.link() {
            let own = self.owner.borrow();
            let _ = storage.set_item(&key(&self.entry), &format!("{own} {link}"));
        }
    }
}
