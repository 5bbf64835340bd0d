//! The text of an assignment: paragraphs and `- ` items of one line each, and items below `## ` as hints.

/// A paragraph or an item of a list. Code stands between backticks.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs)]
pub struct Block {
    /// Whether it is an item.
    pub is_item: bool,
    pub text: &'static str,
}

/// An assignment in one language.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sheet {
    /// The task. Its first paragraph can stand alone.
    pub blocks: Vec<Block>,
    /// Each gives away more than the one before.
    pub hints: Vec<&'static str>,
}

impl Sheet {
    pub(crate) fn read(text: &'static str) -> Self {
        let (task, hints) = text.split_once("\n## ").unwrap_or((text, ""));
        let lines = task.lines().filter(|line| !line.is_empty());
        let block = |line: &'static str| Block { is_item: line.starts_with("- "), text: line.trim_start_matches("- ") };
        Self {
            blocks: lines.map(block).collect(),
            hints: hints.lines().filter_map(|line| line.strip_prefix("- ")).collect(),
        }
    }
}
