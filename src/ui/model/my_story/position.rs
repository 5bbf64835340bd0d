//! The position in the presentation of a teacher's story, and how it moves forward and back. A *moment* is one of its
//! slides.

use super::Story;

/// What is shown of a moment.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Phase {
    Text,
    Question,
    Answer,
}

#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Position {
    Opening,
    Moment(usize, Phase),
    Closing,
}

impl Position {
    /// The position with this number: 0 is the opening slide, moments count from 1, and the closing slide follows them.
    pub fn numbered(number: usize, story: &Story) -> Self {
        match number {
            0 => Self::Opening,
            _ if number > story.moments.len() => Self::Closing,
            _ => Self::Moment(number - 1, Phase::Text),
        }
    }

    pub fn number(self, story: &Story) -> usize {
        match self {
            Self::Opening => 0,
            Self::Moment(index, _) => index + 1,
            Self::Closing => story.moments.len() + 1,
        }
    }

    pub fn next(self, story: &Story) -> Self {
        match self {
            Self::Moment(index, Phase::Text) if !story.moments[index].question.is_empty() => {
                Self::Moment(index, Phase::Question)
            }
            Self::Moment(index, Phase::Question) => Self::Moment(index, Phase::Answer),
            _ => Self::numbered(self.number(story) + 1, story),
        }
    }

    /// Going back skips questions, as it does in a lesson's story.
    pub fn previous(self, story: &Story) -> Self {
        match self {
            Self::Moment(index, Phase::Question | Phase::Answer) => Self::Moment(index, Phase::Text),
            _ => Self::numbered(self.number(story).saturating_sub(1), story),
        }
    }
}
