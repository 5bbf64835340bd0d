//! What can happen in a column.

/// The kind of an incident. Each question has some of these.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs)]
pub enum Trouble {
    Normal,
    Loss,
    Freeze,
    TwoDown,
    SmallestSite,
    LargestSite,
    LeaderCrash,
    Slow,
    FollowerAway,
    Lag,
    OneDown,
    CrashAfterSave,
    SecondCrash,
    Join,
    NodesFail,
    LeaderStall,
}

impl Trouble {
    /// Its name in CSV and JSON.
    pub fn id(self) -> &'static str {
        match self {
            Self::Normal => "normal",
            Self::Loss => "loss",
            Self::Freeze => "freeze",
            Self::TwoDown => "two",
            Self::SmallestSite => "smallest",
            Self::LargestSite => "largest",
            Self::LeaderCrash => "leader",
            Self::Slow => "slow",
            Self::FollowerAway => "follower",
            Self::Lag => "lag",
            Self::OneDown => "one",
            Self::CrashAfterSave => "crash",
            Self::SecondCrash => "second",
            Self::Join => "join",
            Self::NodesFail => "failure",
            Self::LeaderStall => "stall",
        }
    }

    /// Whether at most one server, or one site, fails.
    pub(super) fn is_single_failure(self) -> bool {
        !matches!(self, Self::TwoDown | Self::SecondCrash | Self::NodesFail)
    }
}
