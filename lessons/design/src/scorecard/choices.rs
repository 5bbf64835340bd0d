//! The choices of a design: their prices, the levels that offer them, and what they need of each other.

use crate::DesignLesson as This;
use crate::setup::PARAMS;
use engine::i18n::{Text, text};
use kit::choice;
use kit::session::{Param, Params};
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    Servers,
    Checks,
    Retries,
    Key,
    Payment,
    Fallback,
    Queue,
    Database,
    Caches,
    Standby,
    Failover,
    Backup,
    Zones,
    Fencing,
}

use Choice::*;

#[derive(Clone, Copy)]
struct Offer {
    choice: Choice,
    first_level: u8,
    lowest: u8,
    /// The price in coins of each value, from `lowest` up.
    prices: &'static [u8],
}

/// The price of a standby is not here: each further copy costs as much as the database.
#[rustfmt::skip]
const TABLE: [Offer; 14] = [
    Offer { choice: Servers,  first_level: 1, lowest: 1, prices: &[3, 6, 9, 12] },
    Offer { choice: Checks,   first_level: 1, lowest: 0, prices: &[0, 1, 2] },
    Offer { choice: Retries,  first_level: 2, lowest: 0, prices: &[0, 0, 0] },
    Offer { choice: Key,      first_level: 2, lowest: 0, prices: &[0, 1] },
    Offer { choice: Payment,  first_level: 3, lowest: 0, prices: &[0, 0, 2] },
    Offer { choice: Fallback, first_level: 3, lowest: 0, prices: &[0, 1] },
    Offer { choice: Queue,    first_level: 4, lowest: 0, prices: &[0, 0] },
    Offer { choice: Database, first_level: 4, lowest: 0, prices: &[3, 6] },
    Offer { choice: Caches,   first_level: 4, lowest: 0, prices: &[0, 2, 4] },
    Offer { choice: Standby,  first_level: 5, lowest: 0, prices: &[0, 0, 0, 0, 0] },
    Offer { choice: Failover, first_level: 5, lowest: 0, prices: &[0, 1] },
    Offer { choice: Backup,   first_level: 6, lowest: 0, prices: &[0, 1, 2] },
    Offer { choice: Zones,    first_level: 7, lowest: 1, prices: &[0, 2, 4] },
    Offer { choice: Fencing,  first_level: 8, lowest: 0, prices: &[0, 1] },
];

/// The value of [`Standby`] for three copies.
pub const RAFT: u8 = choice!("standby" = "raft") as u8;

/// The other values of the choices that are not counts.
pub(super) mod value {
    use super::{This, choice};

    pub const OFF: u8 = 0;
    pub const ON: u8 = 1;

    pub const SHALLOW: u8 = choice!("checks" = "shallow") as u8;
    pub const DEEP: u8 = choice!("checks" = "deep") as u8;
    pub const AT_ONCE: u8 = choice!("retries" = "at-once") as u8;
    pub const BACKOFF: u8 = choice!("retries" = "backoff") as u8;
    pub const TIMEOUT: u8 = choice!("payment" = "timeout") as u8;
    pub const BREAKER: u8 = choice!("payment" = "breaker") as u8;
    pub const ENDLESS: u8 = choice!("queue" = "endless") as u8;
    pub const BOUNDED: u8 = choice!("queue" = "bounded") as u8;
    pub const SMALL: u8 = choice!("database" = "small") as u8;
    pub const LARGE: u8 = choice!("database" = "large") as u8;
    pub const ASYNC: u8 = choice!("standby" = "async") as u8;
    pub const SYNC: u8 = choice!("standby" = "sync") as u8;
    pub const SEMI: u8 = choice!("standby" = "semi") as u8;
    pub const LOG: u8 = choice!("backup" = "log") as u8;
}

impl Choice {
    pub fn all() -> impl Iterator<Item = Self> {
        TABLE.iter().map(|row| row.choice)
    }

    pub fn param(self) -> &'static Param {
        &PARAMS[self as usize]
    }

    /// The first level that offers it.
    pub fn level(self) -> u8 {
        TABLE[self as usize].first_level
    }

    pub fn values(self) -> core::ops::Range<u8> {
        let Offer { lowest, prices, .. } = TABLE[self as usize];
        lowest..lowest + prices.len() as u8
    }
}

/// A dependency: `choice` may exceed `without` only if `other` is in `least..=most`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Need {
    pub choice: Choice,
    pub other: Choice,
    /// The highest value of the choice that needs nothing.
    without: u8,
    least: u8,
    most: u8,
}

/// In an order in which dropping one choice can only break the later needs.
const NEEDS: [Need; 5] = [
    Need { choice: Fallback, without: value::OFF, other: Payment, least: value::TIMEOUT, most: value::BREAKER },
    Need { choice: Caches, without: 1, other: Servers, least: 2, most: 4 },
    Need { choice: Failover, without: value::OFF, other: Standby, least: value::ASYNC, most: value::SEMI },
    Need { choice: Zones, without: 2, other: Standby, least: RAFT, most: RAFT },
    Need { choice: Fencing, without: value::OFF, other: Failover, least: value::ON, most: value::ON },
];

impl Need {
    /// A sentence for the page.
    pub fn words(self) -> Text {
        match self.choice {
            Fallback => Text::new("A fallback needs a timeout or a breaker.", "降级需要先有超时或熔断。"),
            Caches => Text::new("A second cache needs a second server.", "第二个缓存需要先有第二台服务器。"),
            Failover => Text::new("Failover needs a standby.", "故障切换需要先有备库。"),
            Zones => {
                Text::new("A third zone needs a third copy of the database.", "第三个可用区需要先有第三份数据库副本。")
            }
            _ => Text::new("Fencing needs failover.", "隔离旧主库需要先有故障切换。"),
        }
    }

    /// The error message, in the syntax of settings, such as "`fencing=on` needs `failover=on`".
    pub(super) fn refusal(self) -> Text {
        let (choice, other) = (self.choice.param(), self.other.param());
        let values = (self.least..=self.most).map(|value| other.word(value.into()));
        let (values, chosen) = (values.collect::<Vec<_>>().join("|"), choice.word(i64::from(self.without) + 1));
        let (choice, other) = (choice.key, other.key);
        text!("`{choice}={chosen}` needs `{other}={values}`", "`{choice}={chosen}` 需要 `{other}={values}`")
    }
}

/// A design, as the value of each choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Choices([u8; TABLE.len()]);

impl Default for Choices {
    /// The starting design.
    fn default() -> Self {
        Self::of(&Params::defaults(&PARAMS))
    }
}

impl Choices {
    /// The design of a run with these parameters.
    pub fn of(params: &Params) -> Self {
        Self(TABLE.map(|row| params.get(&PARAMS, row.choice.param().key) as u8))
    }

    /// `None` if a value is out of its range.
    pub(crate) fn from_values(values: [u8; TABLE.len()]) -> Option<Self> {
        Choice::all().all(|choice| choice.values().contains(&values[choice as usize])).then_some(Self(values))
    }

    pub(crate) fn values(self) -> [u8; TABLE.len()] {
        self.0
    }

    /// The parameters of a run of it.
    pub fn params(self) -> Params {
        let settings = TABLE.map(|row| (row.choice.param().key, i64::from(self.get(row.choice))));
        Params::defaults(&PARAMS).with_each(&PARAMS, &settings).expect("a design has values of its choices")
    }

    pub fn get(self, choice: Choice) -> u8 {
        self.0[choice as usize]
    }

    pub fn has_raft(self) -> bool {
        self.get(Standby) == RAFT
    }

    /// The same design with one of [`Choice::values`].
    pub fn with(mut self, choice: Choice, value: u8) -> Self {
        self.0[choice as usize] = value.clamp(choice.values().start, choice.values().end - 1);
        self
    }

    /// The same design without the choices whose needs are not met.
    pub fn pruned(self) -> Self {
        NEEDS.iter().fold(self, |design, need| match design.lacks(need) {
            true => design.with(need.choice, need.without),
            false => design,
        })
    }

    fn lacks(self, need: &Need) -> bool {
        self.get(need.choice) > need.without && !(need.least..=need.most).contains(&self.get(need.other))
    }

    pub fn unmet(self) -> impl Iterator<Item = Need> {
        NEEDS.into_iter().filter(move |need| self.lacks(need))
    }

    /// What a choice costs in this design.
    pub fn price(self, choice: Choice) -> u8 {
        match (choice, self.get(choice) - choice.values().start) {
            (Standby, RAFT) => 2 * self.price(Database),
            (Standby, 1..) => self.price(Database),
            (_, index) => TABLE[choice as usize].prices[usize::from(index)],
        }
    }

    pub fn coins(self) -> u8 {
        Choice::all().map(|choice| self.price(choice)).sum()
    }

    /// The choices in which two designs differ.
    pub fn differences(self, other: Self) -> impl Iterator<Item = Choice> {
        Choice::all().filter(move |choice| self.get(*choice) != other.get(*choice))
    }

    /// How it differs from the starting design, such as `servers=2 checks=deep`.
    pub fn words(self, between: &str) -> String {
        let word = |choice: Choice| format!("{}={}", choice.param().key, choice.param().word(self.get(choice).into()));
        self.differences(Self::default()).map(word).collect::<Vec<_>>().join(between)
    }

    /// Reads [`Choices::words`] with spaces between them.
    pub fn parse(words: &str) -> Result<Self, Text> {
        let (mut design, mut given) = (Self::default(), Vec::new());
        for word in words.split_whitespace() {
            let (key, value) = word.split_once('=').unwrap_or((word, ""));
            let choice = Choice::all().find(|choice| choice.param().key == key);
            let choice = choice.ok_or_else(|| text!("there is no choice `{key}`", "没有 `{key}` 这个选项"))?;
            let value = choice.param().parse(value).ok_or_else(|| {
                let values = Vec::from_iter(choice.values().map(|value| choice.param().word(value.into()))).join(", ");
                text!("`{key}` cannot be `{value}`; it is one of {values}", "`{key}` 不能是 `{value}`；可取 {values}")
            })?;
            if given.contains(&choice) && design.get(choice) != value as u8 {
                return Err(text!("`{key}` has two different values", "`{key}` 有两个不同的值"));
            }
            given.push(choice);
            design = design.with(choice, value as u8);
        }
        Ok(design)
    }
}
