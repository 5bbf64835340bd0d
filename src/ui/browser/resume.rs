//! A run's position when the reader left its page, restored by Back, Forward and Reload. It is saved per browser
//! history entry, so a newly opened lesson starts from the beginning.
//!
//! An `entry` is the id of such a history entry. The browser tab's session storage holds, for each entry, the run, the
//! task that was begun, the scroll position in *Reading*, and the home page's search. It also names the one entry that is in presenter mode.

use crate::ui::model::modes::SavedOwner;
use crate::ui::model::run::RunCell;
use gloo_events::{EventListener, EventListenerOptions};
use std::cell::Cell;
use std::rc::Rc;
use web_sys::{History, Storage};

const PRESENTED_KEY: &str = "netsplit.presented";

/// The state saved for a history entry.
pub struct Kept {
    /// The run and its moment, as the value of `run=`.
    pub link: String,
    /// True when the reader had made the run their own.
    pub own: bool,
}

/// A guard that saves a run's position when the page is left or hidden, and when the guard is dropped.
pub struct Keeper {
    saver: Rc<Saver>,
    _listeners: [EventListener; 2],
}

/// What a [`Keeper`] shares with its event listeners.
struct Saver {
    entry: String,
    run: RunCell,
    owner: Cell<SavedOwner>,
}

fn history() -> Option<History> {
    web_sys::window()?.history().ok()
}

/// The storage of this browser tab.
pub(in crate::ui) fn storage() -> Option<Storage> {
    web_sys::window()?.session_storage().ok().flatten()
}

/// The storage key of a history entry's run. Its value is the owner, a space, and the run's link.
fn run_key(entry: &str) -> String {
    format!("netsplit.moment.{entry}")
}

/// The id of the current history entry. If it has none, a random one is stored in `history.state`.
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
    let stored = storage()?.get_item(&run_key(entry)).ok()??;
    let (owner, link) = stored.split_once(' ')?;
    Some(Kept { link: link.to_owned(), own: SavedOwner::decode(owner) != SavedOwner::Shared })
}

/// Who acted in the run that is saved for an entry.
pub(in crate::ui) fn saved_owner(entry: &str) -> Option<SavedOwner> {
    let stored = storage()?.get_item(&run_key(entry)).ok()??;
    let (owner, _link) = stored.split_once(' ')?;
    Some(SavedOwner::decode(owner))
}

/// Saves whether a history entry is in presenter mode, since a presenter's remote may send F5 and reload the page.
pub(in crate::ui) fn set_presented(entry: Option<&str>, is_presented: bool) {
    if let Some(storage) = storage() {
        // If storage fails, a reload just ends presenter mode.
        let _ = match entry.filter(|_| is_presented) {
            Some(entry) => storage.set_item(PRESENTED_KEY, entry),
            None => storage.remove_item(PRESENTED_KEY),
        };
    }
}

/// Whether a history entry was in presenter mode when the page was left.
pub(in crate::ui) fn was_presented(entry: Option<&str>) -> bool {
    let presented = storage().and_then(|storage| storage.get_item(PRESENTED_KEY).ok()?);
    presented.is_some() && presented.as_deref() == entry
}

fn reading_key(entry: &str) -> String {
    format!("netsplit.reading.{entry}")
}

/// Saves the scroll position of the tab *Reading*, in pixels. `None` means that another tab is shown.
pub(in crate::ui) fn set_reading_scroll(entry: &str, top: Option<i32>) {
    // If storage fails, Back just leads to the story.
    let _ = storage().map(|storage| match top {
        Some(top) => storage.set_item(&reading_key(entry), &top.to_string()),
        None => storage.remove_item(&reading_key(entry)),
    });
}

/// The saved scroll position of the tab *Reading*, if the entry was left in that tab.
pub(in crate::ui) fn reading_scroll(entry: &str) -> Option<i32> {
    storage()?.get_item(&reading_key(entry)).ok()??.parse().ok()
}

fn task_key(entry: &str) -> String {
    format!("netsplit.task.{entry}")
}

/// Notes the task that the reader has begun in an entry.
pub(in crate::ui) fn set_task(entry: &str, task: Option<&str>) {
    // If storage fails, a reload loses the task, as it loses the run.
    let _ = storage().map(|storage| match task {
        Some(task) => storage.set_item(&task_key(entry), task),
        None => storage.remove_item(&task_key(entry)),
    });
}

pub(in crate::ui) fn task(entry: &str) -> Option<String> {
    storage()?.get_item(&task_key(entry)).ok()?
}

fn search_key(entry: &str) -> String {
    format!("netsplit.search.{entry}")
}

/// A search of the home page, one of whose results was opened.
#[derive(Clone, PartialEq)]
pub(in crate::ui) struct OpenedResult {
    pub query: String,
    pub address: String,
}

/// Notes the result by which the reader leaves the current entry.
pub(in crate::ui) fn set_opened_result(result: &OpenedResult) {
    if let Some((entry, storage)) = entry().zip(storage()) {
        // If storage fails, Back just leads to the top of the page.
        let _ = storage.set_item(&search_key(&entry), &format!("{} {}", result.address, result.query));
    }
}

/// The result by which the reader last left the current entry. It is returned once.
pub(in crate::ui) fn take_opened_result() -> Option<OpenedResult> {
    let (key, storage) = (search_key(&entry()?), storage()?);
    let stored = storage.get_item(&key).ok()??;
    storage.remove_item(&key).ok()?;
    let (address, query) = stored.split_once(' ')?;
    Some(OpenedResult { query: query.to_owned(), address: address.to_owned() })
}

/// Whether a run was kept for this entry of the history.
pub fn is_kept() -> bool {
    entry().is_some_and(|entry| kept(&entry).is_some())
}

impl Keeper {
    /// Starts guarding the run of this history entry.
    pub fn new(entry: &str, run: RunCell) -> Option<Self> {
        let saver = Rc::new(Saver { entry: entry.to_owned(), run, owner: Cell::default() });
        let window = web_sys::window()?;
        // A phone discards a hidden tab without `pagehide`.
        let listeners = ["pagehide", "visibilitychange"].map(|kind| {
            let (saver, options) = (saver.clone(), EventListenerOptions::run_in_capture_phase());
            EventListener::new_with_options(&window, kind, options, move |_| saver.save())
        });
        Some(Self { saver, _listeners: listeners })
    }

    pub(in crate::ui) fn set_owner(&self, owner: SavedOwner) {
        self.saver.owner.set(owner);
    }
}

impl Drop for Keeper {
    fn drop(&mut self) {
        self.saver.save();
    }
}

impl Saver {
    /// Saves the moment. If the browser has no storage or the run is too long for a link, the lesson simply restarts,
    /// as it would without this feature.
    fn save(&self) {
        let (Some(storage), Ok(run)) = (storage(), self.run.try_borrow()) else {
            return;
        };
        if let Ok(link) = run.link() {
            let owner = self.owner.get().encode();
            let _ = storage.set_item(&run_key(&self.entry), &format!("{owner} {link}"));
        }
    }
}
