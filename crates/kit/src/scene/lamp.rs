//! A verdict that the stage shows above the nodes.

/// Whether something is true of the run so far: see [`crate::session::Picture::lamps`].
#[derive(Copy, Clone, PartialEq, Debug)]
pub struct Lamp {
    /// What is true while it is lit, in a word or two of the reader's language.
    pub label: &'static str,
    /// `None` where that is not known.
    pub is_lit: Option<bool>,
}

impl Lamp {
    /// A lamp in this state.
    pub fn new(label: &'static str, is_lit: Option<bool>) -> Self {
        Self { label, is_lit }
    }
}
