//! A browser's storage for native tests, with a quota.

use super::{Documents, Storage};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Its clones share their values, as tabs do.
#[derive(Clone, Default)]
pub struct Browser {
    values: Rc<RefCell<BTreeMap<String, String>>>,
    quota_bytes: Rc<Cell<Option<usize>>>,
    pub now_ms: Rc<Cell<u64>>,
}

impl Browser {
    /// With the keys and values of a release's `storage-*.json`.
    pub fn with(json: &str) -> Self {
        let values = serde_json::from_str(&json.replace("\"netsplit.", "\"")).unwrap();
        Self { values: Rc::new(RefCell::new(values)), ..Self::default() }
    }

    /// A newly loaded page.
    pub fn open(&self) -> Documents {
        Documents::new(self.clone())
    }

    /// Another browser with the same values, and no quota.
    pub fn copy(&self) -> Self {
        Self { values: Rc::new((*self.values).clone()), ..Self::default() }
    }

    fn used_bytes(&self) -> usize {
        self.values.borrow().iter().map(|(key, text)| key.len() + text.len()).sum()
    }

    /// Leaves room for so many more bytes, or for any number.
    pub fn set_room(&self, bytes: Option<usize>) {
        self.quota_bytes.set(bytes.map(|bytes| self.used_bytes() + bytes));
    }
}

impl Storage for Browser {
    fn get(&self, key: &str) -> Option<String> {
        self.values.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, text: &str) -> bool {
        let freed = self.get(key).map_or(0, |old| key.len() + old.len());
        let fits =
            self.quota_bytes.get().is_none_or(|quota| self.used_bytes() - freed + key.len() + text.len() <= quota);
        if fits {
            self.values.borrow_mut().insert(key.to_owned(), text.to_owned());
        }
        fits
    }

    fn remove(&self, key: &str) {
        self.values.borrow_mut().remove(key);
    }

    fn keys(&self) -> Vec<String> {
        self.values.borrow().keys().cloned().collect()
    }

    fn now_ms(&self) -> u64 {
        self.now_ms.get()
    }
}
