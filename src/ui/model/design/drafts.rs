//! The reader's latest design (`Choices`) in each level of *Design a system*, as the browser stores them.

use super::asked::Asked;
use crate::lessons::design::scorecard::{Address, Choices, Level};
use crate::ui::model::documents::{Documents, Id};

/// Designs as URL queries, separated by spaces, the latest first: `level=1&servers=2 level=3&servers=3`. A query that
/// this release cannot parse is preserved.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Drafts(pub String);

fn read(query: &str) -> Option<(Level, Choices)> {
    let asked = Asked::read(query).ok()?;
    asked.level.zip(asked.choices)
}

impl Drafts {
    fn all(&self) -> impl Iterator<Item = (Level, Choices)> {
        self.0.split_whitespace().filter_map(read)
    }

    /// Replaces a level's design, and makes it the latest.
    pub fn keep(&mut self, level: Level, choices: Choices) {
        let own = Address::of(level, choices).query();
        let others = self.0.split_whitespace().filter(|query| read(query).is_none_or(|(other, _)| other != level));
        self.0 = Vec::from_iter([&*own].into_iter().chain(others)).join(" ");
    }

    /// Adds a design after all others, unless it is among them.
    fn push(&mut self, level: Level, choices: Choices) {
        if self.all_of(level).all(|it| it != choices) {
            self.0 = format!("{} {}", self.0, Address::of(level, choices).query());
        }
    }

    pub fn all_of(&self, level: Level) -> impl Iterator<Item = Choices> {
        self.all().filter(move |(other, _)| *other == level).map(|(_, choices)| choices)
    }

    /// Gives each won level that has no draft the design that won it, or a solution if that design is unknown. An LMS
    /// and a file of homework keep only the wins.
    pub fn with_won(mut self, won: &[Level], winner: impl Fn(Level) -> Option<Choices>) -> Self {
        for &level in won.iter().rev() {
            if self.all_of(level).next().is_none() {
                self.push(level, winner(level).unwrap_or_else(|| level.solution()));
            }
        }
        self
    }

    /// The design to show on advancing to a level: its own, unless an earlier level's design was changed more recently.
    pub fn onward(&self, level: Level) -> Choices {
        let is_own_newer = self.all().find(|(other, _)| *other <= level).is_some_and(|(other, _)| other == level);
        if is_own_newer || level.brief().is_some() { self.of(level) } else { self.carried_into(level) }
    }

    /// The design that a level begins with: that of the nearest level before it. A brief begins with the bare shop.
    pub fn carried_into(&self, level: Level) -> Choices {
        self.all()
            .filter(|(other, _)| *other < level && level.brief().is_none())
            .max_by_key(|(other, _)| *other)
            .map(|(_, choices)| choices)
            .unwrap_or_default()
    }

    /// A level's saved design, or else the one that it begins with.
    pub fn of(&self, level: Level) -> Choices {
        self.all().find(|(other, _)| *other == level).map_or_else(|| self.carried_into(level), |(_, choices)| choices)
    }

    /// The level and the design to show. Without either, the reader goes on where they left off.
    pub fn open(&self, asked: Asked) -> Address {
        let level = asked.level.or_else(|| Some(self.all().next()?.0)).unwrap_or(Level::FIRST);
        let choices = asked.choices.unwrap_or_else(|| self.of(level));
        Address { level, choices, cell: asked.cell, is_watched: asked.is_watched }
    }
}

/// One reader's designs in the store.
pub struct SavedDesigns<'a> {
    documents: &'a Documents,
    id: Id,
}

impl<'a> SavedDesigns<'a> {
    pub fn new(documents: &'a Documents, scope: String) -> Self {
        Self { documents, id: Id::Designs { scope } }
    }

    pub fn drafts(&self) -> Drafts {
        Drafts(self.documents.get(&self.id).unwrap_or_default())
    }

    /// The latest design in a level, and those that a design from elsewhere has replaced.
    pub fn all_of(&self, level: Level) -> Vec<Choices> {
        let mut all = Vec::from_iter(self.drafts().all_of(level));
        let replaced = Drafts(self.documents.bin_entries(&self.id).join(" "));
        replaced.all_of(level).for_each(|it| kit::add_once(&mut all, it));
        all
    }

    /// Adds `changed`, an edit of `base`, to `drafts`, and saves them. If the level's saved design is neither of the
    /// two, as after opening a link or in a second tab, that design goes to the bin first.
    pub fn keep(&self, mut drafts: Drafts, level: Level, base: Choices, changed: Choices) {
        if let Some(replaced) = self.drafts().all_of(level).find(|it| ![base, changed].contains(it)) {
            self.documents.put_in_bin(&self.id, &Address::of(level, replaced).query());
        }
        drafts.keep(level, changed);
        self.documents.write(&self.id, self.documents.get(&self.id).as_deref(), &drafts.0);
    }

    pub fn is_unsaved(&self) -> bool {
        self.documents.is_unsaved(&self.id)
    }
}
