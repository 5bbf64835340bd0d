//! Who acted in a run. A link does not say so, and therefore this is stored beside the link for a reload.

/// Whose run the page showed when it was left.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Default)]
pub enum SavedOwner {
    /// Somebody else played the run.
    #[default]
    Shared,
    /// The reader followed the story.
    Story,
    /// The reader interrupted the story, and all acts from `first_step` on are theirs.
    InterruptedStory { first_step: u32 },
    /// The reader played freely, and all acts from `first_step` on are theirs.
    FreePlay { first_step: u32 },
}

impl SavedOwner {
    /// The word that the browser stores.
    pub fn encode(self) -> String {
        match self {
            Self::Shared => "shared".to_owned(),
            Self::Story => "own".to_owned(),
            Self::InterruptedStory { first_step } => format!("own@{first_step}"),
            Self::FreePlay { first_step } => format!("own:{first_step}"),
        }
    }

    /// Reads a word of [`Self::encode`].
    pub fn decode(word: &str) -> Self {
        let step_after = |prefix| word.strip_prefix(prefix)?.parse().ok();
        match (step_after("own@"), step_after("own:")) {
            (Some(first_step), _) => Self::InterruptedStory { first_step },
            (_, Some(first_step)) => Self::FreePlay { first_step },
            _ if word.starts_with("own") => Self::Story,
            _ => Self::Shared,
        }
    }
}
