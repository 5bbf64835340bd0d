//! The parts of the shop in *Design a system*: each one's settings, and what buying or removing it does.
//!
//! A design (`Choices`) has a number for each `Choice`, and its parts follow from those. For example, `Server(3)`
//! exists if `Choice::Servers` is at least 3.
//!
//! Levels unlock the choices one by one: `choice.level()` is the number of the first level that offers it, and
//! `Level::OPEN` offers all. A *zone* here is an availability zone.

use crate::lessons::design::scorecard::{Choice, Choices, Cure, Incident, Level, Need, RAFT, ShopPart};
use serde::{Deserialize, Serialize};

/// Servers and caches are counted from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    Users,
    Balancer,
    Provider,
    Server(u8),
    Cache(u8),
    Database,
    Standby,
    Monitor,
    Backup,
    ZoneB,
    /// The third database replica, which exists when the design uses Raft.
    ThirdCopy,
    ZoneC,
}

impl From<ShopPart> for Part {
    fn from(part: ShopPart) -> Self {
        match part {
            ShopPart::Users => Self::Users,
            ShopPart::Balancer => Self::Balancer,
            ShopPart::Provider => Self::Provider,
            ShopPart::Database(0) => Self::Database,
            ShopPart::Database(1) => Self::Standby,
            ShopPart::Database(_) => Self::ThirdCopy,
            ShopPart::Server(index) => Self::Server(index as u8 + 1),
            ShopPart::Cache(index) => Self::Cache(index as u8 + 1),
            ShopPart::Monitor => Self::Monitor,
            ShopPart::Backup => Self::Backup,
        }
    }
}

impl Part {
    /// The choice that adds this part, and the lowest value that does. `None` for a part that every design has.
    fn enabling_choice(self) -> Option<(Choice, u8)> {
        match self {
            Self::Users | Self::Balancer | Self::Provider | Self::Database => None,
            Self::Server(nth) => Some((Choice::Servers, nth)),
            Self::Cache(nth) => Some((Choice::Caches, nth)),
            Self::Standby => Some((Choice::Standby, 1)),
            Self::Monitor => Some((Choice::Failover, 1)),
            Self::Backup => Some((Choice::Backup, 1)),
            Self::ZoneB => Some((Choice::Zones, 2)),
            Self::ThirdCopy => Some((Choice::Standby, RAFT)),
            Self::ZoneC => Some((Choice::Zones, 3)),
        }
    }

    pub fn is_in(self, choices: Choices) -> bool {
        self.enabling_choice().is_none_or(|(choice, least)| choices.get(choice) >= least)
    }

    /// Whether it is the next of its kind that this level sells.
    pub fn is_for_sale(self, level: Level, choices: Choices) -> bool {
        let suits_design = match self {
            // It comes with setting the standby to Raft.
            Self::ThirdCopy => false,
            Self::Monitor => !choices.has_raft(),
            Self::ZoneC => choices.has_raft(),
            _ => true,
        };
        suits_design
            && self.enabling_choice().is_some_and(|(choice, least)| {
                let is_unlocked = choice.level() <= level.number();
                is_unlocked && choices.get(choice) + 1 == least
            })
    }

    /// Whether this level is the first in which it can be bought.
    pub fn is_new(self, level: Level) -> bool {
        self.enabling_choice().is_some_and(|(choice, _)| choice.level() == level.number() && level != Level::FIRST)
    }

    /// Its choices in this level.
    pub fn settings(self, level: Level) -> Vec<Choice> {
        let all: &[Choice] = match self {
            Self::Users => &[Choice::Retries],
            Self::Balancer => &[Choice::Checks],
            Self::Provider => &[Choice::Key],
            Self::Server(_) => &[Choice::Queue, Choice::Payment, Choice::Fallback],
            Self::Database => &[Choice::Database],
            Self::Standby => &[Choice::Standby],
            Self::Monitor => &[Choice::Fencing],
            Self::Backup => &[Choice::Backup],
            Self::Cache(_) | Self::ZoneB | Self::ThirdCopy | Self::ZoneC => &[],
        };
        all.iter().copied().filter(|choice| choice.level() <= level.number()).collect()
    }

    /// The values of one of its choices, without the one that would remove it.
    pub fn values(self, level: Level, choice: Choice) -> impl Iterator<Item = u8> {
        level.values(choice).filter(move |value| {
            self.enabling_choice().is_none_or(|(enabling, least)| enabling != choice || *value >= least)
        })
    }

    /// The part's cost in coins. Settings that all servers share are billed separately, so each server costs the same.
    pub fn price(self, choices: Choices) -> u8 {
        let price_of = |choice| choices.price(choice);
        match self {
            Self::Server(_) => price_of(Choice::Servers) / choices.get(Choice::Servers),
            Self::Cache(_) => price_of(Choice::Caches) / choices.get(Choice::Caches).max(1),
            Self::Monitor => price_of(Choice::Failover) + price_of(Choice::Fencing),
            // Zone A is free, so the other zones share the price.
            Self::ZoneB | Self::ZoneC => price_of(Choice::Zones) / (choices.get(Choice::Zones) - 1).max(1),
            // A replica costs as much as the database that it copies.
            Self::Standby | Self::ThirdCopy => price_of(Choice::Database),
            _ => self.settings(Level::OPEN).into_iter().map(price_of).sum(),
        }
    }

    /// The design with this part added, or the prerequisite that is missing.
    pub fn bought(self, choices: Choices) -> Result<Choices, Need> {
        self.enabling_choice().map_or(Ok(choices), |(choice, least)| chosen(choices, choice, least))
    }

    /// The design without one of its kind, and without what needed that. `None` if the level cannot remove it.
    pub fn removed(self, level: Level, choices: Choices) -> Option<Choices> {
        let (choice, least) = self.enabling_choice().filter(|(choice, _)| choice.level() <= level.number())?;
        let is_counted = matches!(self, Self::Server(_) | Self::Cache(_));
        let value = if is_counted { choices.get(choice).checked_sub(1)? } else { least - 1 };
        choice.values().contains(&value).then(|| choices.with(choice, value).pruned())
    }

    /// The part's half of the diagram: 0 for zone A, 1 for zone B.
    pub fn side(self) -> Option<u8> {
        match self {
            Self::Server(2 | 3) | Self::Cache(1) | Self::Database => Some(0),
            Self::Server(_) | Self::Cache(_) | Self::Standby => Some(1),
            _ => None,
        }
    }

    /// Whether an incident hits this part directly. A zone's outage and a network split are drawn as regions instead.
    pub fn is_struck_by(self, incident: Incident) -> bool {
        match incident {
            Incident::Server => self == Self::Server(1),
            Incident::Loss | Incident::Rush => self == Self::Users,
            Incident::Provider | Incident::Cards => self == Self::Provider,
            Incident::Cache => matches!(self, Self::Cache(_)),
            Incident::Database | Incident::Deletion => self == Self::Database,
            Incident::Monitor => matches!(self, Self::Monitor | Self::ThirdCopy),
            Incident::Spares => matches!(self, Self::Standby | Self::Monitor | Self::ThirdCopy),
            Incident::Calm | Incident::Zone | Incident::Split | Incident::Encore => false,
        }
    }

    /// The part that a hint points at, given the change of design (`Cure`) that it suggests.
    pub fn hinted(cure: Cure) -> Self {
        match cure.choice {
            Choice::Servers => Self::Server(cure.value),
            Choice::Checks => Self::Balancer,
            Choice::Retries => Self::Users,
            Choice::Key => Self::Provider,
            Choice::Payment | Choice::Fallback | Choice::Queue => Self::Server(1),
            Choice::Database => Self::Database,
            Choice::Caches => Self::Cache(cure.value),
            Choice::Standby => Self::Standby,
            Choice::Failover | Choice::Fencing => Self::Monitor,
            Choice::Backup => Self::Backup,
            Choice::Zones if cure.value > 2 => Self::ZoneC,
            Choice::Zones => Self::ZoneB,
        }
    }
}

/// Sets a choice, and removes whatever depended on its old value. Fails with the new value's missing prerequisite.
pub fn chosen(choices: Choices, choice: Choice, value: u8) -> Result<Choices, Need> {
    let changed = choices.with(choice, value);
    match changed.unmet().find(|need| need.choice == choice) {
        Some(need) => Err(need),
        None => Ok(changed.pruned()),
    }
}
