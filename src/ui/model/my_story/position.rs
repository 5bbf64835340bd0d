//! Where the presentation of a story is, and where a clicker takes it.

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
    /// The moment with this number, counted from 1. The slides lie before and after those.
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
            Self::Moment(place, _) => place + 1,
            Self::Closing => story.moments.len() + 1,
        }
    }

    pub fn next(self, story: &Story) -> Self {
        match self {
            Self::Moment(place, Phase::Text) if !story.moments[place].question.is_empty() => {
                Self::Moment(place, Phase::Question)
            }
            Self::Moment(place, Phase::Question) => Self::Moment(place, Phase::Answer),
            _ => Self::numbered(self.number(story) + 1, story),
        }
    }

    /// Going back skips questions, as it does in a lesson's story.
    pub fn previous(self, story: &Story) -> Self {
        match self {
            Self::Moment(place, Phase::Question | Phase::Answer) => Self::Moment(place, Phase::Text),
            _ => Self::numbered(self.number(story).saturating_sub(1), story),
        }
    }
}
