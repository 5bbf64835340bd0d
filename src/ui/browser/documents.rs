//! The page's store of documents, over the browser's storage.

use super::storage::{ask_to_persist, full_key, storage};
use crate::ui::model::documents::{Documents, Storage};

struct LocalStorage;

impl Storage for LocalStorage {
    fn get(&self, key: &str) -> Option<String> {
        storage()?.get_item(&full_key(key)).ok()?
    }

    fn set(&self, key: &str, text: &str) -> bool {
        let is_new = self.get(key).is_none();
        let is_saved = storage().is_some_and(|storage| storage.set_item(&full_key(key), text).is_ok());
        if is_new && is_saved {
            ask_to_persist();
        }
        is_saved
    }

    fn remove(&self, key: &str) {
        // Removing is refused only where nothing could be stored.
        let _ = storage().map(|storage| storage.remove_item(&full_key(key)));
    }

    fn keys(&self) -> Vec<String> {
        let (Some(storage), prefix) = (storage(), full_key("")) else { return Vec::new() };
        let keys = (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok()?);
        keys.filter_map(|key| key.strip_prefix(&prefix).map(str::to_owned)).collect()
    }

    fn now_ms(&self) -> u64 {
        js_sys::Date::now() as u64
    }
}

thread_local! {
    static DOCUMENTS: &'static Documents = Box::leak(Box::new(Documents::new(LocalStorage)));
}

/// Each call first retries the writes that the browser has refused.
pub fn documents() -> &'static Documents {
    let documents = DOCUMENTS.with(|documents| *documents);
    documents.retry();
    documents
}
