//! Per-lesson lab state, kept for the lifetime of the page.

use std::cell::RefCell;

/// One value per lesson, created on first use.
pub struct PerLesson<T>(RefCell<Vec<(&'static str, T)>>);

impl<T: Clone + Default> PerLesson<T> {
    pub const fn new() -> Self {
        Self(RefCell::new(Vec::new()))
    }

    /// The state for a lesson.
    pub fn of(&self, lesson: &'static str) -> T {
        let mut all = self.0.borrow_mut();
        if let Some((_, value)) = all.iter().find(|(id, _)| *id == lesson) {
            return value.clone();
        }
        let new = T::default();
        all.push((lesson, new.clone()));
        new
    }
}
