//! The line below a challenge's stage: what was promised or believed, beside the fact.

pub use super::playground::{Call, Played};
use engine::i18n::Lang;
use engine::sim::NodeId;

/// A task's id, and the function that reads its line from the whole run. That function must not ask the task's monitor:
/// the challenges' tests compare the two.
pub type TaskHarm<P> = (&'static str, fn(&Played<'_, P>, Lang) -> Harm);

/// A label and its value.
#[derive(Clone, PartialEq, Debug, Default)]
#[allow(missing_docs)]
pub struct Figure {
    pub label: String,
    pub value: String,
}

impl Figure {
    /// A figure with one value.
    pub fn new(label: impl Into<String>, value: impl ToString) -> Self {
        Self { label: label.into(), value: value.to_string() }
    }

    /// A figure whose value is a list, or a dash for an empty one.
    pub fn list(label: impl Into<String>, values: impl IntoIterator<Item = String>, lang: Lang) -> Self {
        let list = crate::join_with(values, lang.pick(", ", "、"));
        Self::new(label, if list.is_empty() { "–" } else { &list })
    }
}

/// A promise beside the fact.
#[derive(Clone, PartialEq, Debug, Default)]
#[allow(missing_docs)]
pub struct Harm {
    pub promise: Figure,
    pub fact: Figure,
    /// If the two have parted, the nodes that show it. Figures that differ only while a message is on its way have not
    /// parted.
    pub harmed: Vec<NodeId>,
}

impl Harm {
    /// Two figures that have not parted.
    pub fn new(promise: Figure, fact: Figure) -> Self {
        Self { promise, fact, harmed: Vec::new() }
    }

    /// Marks these nodes, if the figures have parted.
    pub fn parted_if(self, has_parted: bool, nodes: impl IntoIterator<Item = NodeId>) -> Self {
        if has_parted { Self { harmed: nodes.into_iter().collect(), ..self } } else { self }
    }

    /// Whether the fact contradicts the promise.
    pub fn has_parted(&self) -> bool {
        !self.harmed.is_empty()
    }
}
