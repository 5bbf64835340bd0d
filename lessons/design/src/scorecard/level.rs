//! The levels of the design game. Each of the first eight adds an incident, some choices and some coins. After them
//! come an open level without a budget, and the briefs, in which a client sets the budget, the incidents and the
//! targets.
//!
//! A level's number says which kind it is: 1 to 8 are in `LEVELS`, 9 is the open level, the built-in briefs of `STOCK`
//! follow from 10, and every teacher's own brief has 255.

use super::stock::{STOCK, Stock};
use super::{Brief, Choice, Choices, Incident, SEED, Targets, Trial};
use engine::i18n::{Text, text};
use serde::{Deserialize, Serialize};

const FIRST_BRIEF: u8 = Level::OPEN.number + 1;
const TEACHERS_BRIEF: u8 = u8::MAX;

struct Row {
    budget: u8,
    /// The price of the cheapest solution.
    cheapest: u8,
    /// How one solution differs from the solution of the previous level.
    changes: &'static str,
}

/// Levels 1 to 8. A changed budget or price would change students' marks.
#[rustfmt::skip]
const LEVELS: [Row; 8] = [
    Row { budget: 14, cheapest: 12, changes: "servers=2 checks=shallow" },
    Row { budget: 15, cheapest: 13, changes: "retries=backoff key=on" },
    Row { budget: 16, cheapest: 16, changes: "payment=breaker fallback=on" },
    Row { budget: 17, cheapest: 16, changes: "queue=bounded" },
    Row { budget: 20, cheapest: 20, changes: "standby=semi failover=on" },
    Row { budget: 22, cheapest: 22, changes: "backup=log" },
    Row { budget: 28, cheapest: 26, changes: "zones=2 caches=2" },
    Row { budget: 30, cheapest: 28, changes: "fencing=on checks=deep" },
];

/// One of the eight levels, the open level after them, or one of the briefs after that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Level {
    number: u8,
    /// The brief, if a teacher wrote it.
    own: Option<Brief>,
}

impl Level {
    pub const FIRST: Self = Self::at(1);
    /// It has every part of the levels, no budget, and two more incidents. No known design passes them all.
    pub const OPEN: Self = Self::at(9);

    const fn at(number: u8) -> Self {
        Self { number, own: None }
    }

    /// Levels 1 to 8, and the open level.
    pub fn all() -> impl Iterator<Item = Self> {
        (1..=Self::OPEN.number).map(Self::at)
    }

    /// The built-in briefs.
    pub fn briefs() -> impl Iterator<Item = Self> {
        (FIRST_BRIEF..).take(STOCK.len()).map(Self::at)
    }

    /// The level for a brief that a teacher wrote.
    pub fn own(brief: Brief) -> Self {
        Self { number: TEACHERS_BRIEF, own: Some(brief) }
    }

    pub fn own_brief(self) -> Option<Brief> {
        self.own
    }

    fn stock(self) -> Option<&'static Stock> {
        STOCK.get(usize::from(self.number.checked_sub(FIRST_BRIEF)?))
    }

    pub fn brief(self) -> Option<Brief> {
        self.stock().map(|stock| stock.brief).or(self.own)
    }

    /// Reads the [`Level::name`] of a brief.
    pub fn parse_brief(word: &str) -> Result<Self, Text> {
        if let Some(brief) = Brief::of_code(word) {
            return brief.map(Self::own);
        }
        Self::briefs().find(|it| it.name() == word).ok_or_else(|| {
            let all = Vec::from_iter(Self::briefs().map(Self::name)).join(", ");
            text!("there is no brief `{word}`; the briefs are {all}", "没有 `{word}` 这份委托；委托有 {all}")
        })
    }

    /// Reads its [`Level::task`].
    pub fn of_task(task: &str) -> Result<Self, Text> {
        task.strip_prefix("brief-").map_or_else(|| Self::parse(task.trim_start_matches("level-")), Self::parse_brief)
    }

    /// The part of a URL's query that names this level.
    pub fn query(self) -> String {
        match self.own {
            Some(brief) => Vec::from_iter(brief.pairs().iter().map(|(key, word)| format!("{key}={word}"))).join("&"),
            None => format!("{}={}", self.kind(), self.name()),
        }
    }

    fn kind(self) -> &'static str {
        if self > Self::OPEN { "brief" } else { "level" }
    }

    /// How an error message refers to this level.
    pub fn mention(self) -> Text {
        let name = self.name();
        if self.brief().is_some() {
            text!("the brief `{name}`", "委托 `{name}` ")
        } else {
            text!("level {name}", "第 {name} 关")
        }
    }

    pub fn numbered(number: u8) -> Option<Self> {
        Self::all().find(|level| level.number == number)
    }

    /// Reads its [`Level::name`], or 9 for the open level.
    pub fn parse(word: &str) -> Result<Self, Text> {
        let level = if word == "open" { Some(Self::OPEN) } else { word.parse().ok().and_then(Self::numbered) };
        level.ok_or_else(|| {
            text!(
                "there is no level `{word}`; the levels are 1 to 8, and `open`",
                "没有 `{word}` 这一关；关卡是 1 到 8，以及 `open`"
            )
        })
    }

    pub fn name(self) -> String {
        match self.brief() {
            Some(brief) => self.stock().map_or_else(|| brief.code(), |stock| stock.id.to_owned()),
            None if self == Self::OPEN => "open".to_owned(),
            None => self.number.to_string(),
        }
    }

    pub fn number(self) -> u8 {
        self.number
    }

    pub fn next(self) -> Option<Self> {
        Self::all().chain(Self::briefs()).find(|level| *level > self)
    }

    fn row(self) -> Option<&'static Row> {
        LEVELS.get(usize::from(self.number) - 1)
    }

    pub fn budget(self) -> Option<u8> {
        self.row().map(|row| row.budget).or(self.brief().map(|brief| brief.budget))
    }

    /// The price of the cheapest winning design, which the tests confirm by a search.
    pub fn cheapest(self) -> Option<u8> {
        self.row().map(|row| row.cheapest).or_else(|| self.stock().map(|_| self.solution().coins()))
    }

    /// One design that wins it. Where none is known, it is the last level's.
    pub fn solution(self) -> Choices {
        if let Some(stock) = self.stock() {
            return Choices::parse(stock.cheapest).expect("they are choices");
        }
        let mut design = Choices::default();
        for row in LEVELS.iter().take(self.number.into()) {
            let changed = Choices::parse(row.changes).expect("they are choices");
            for choice in changed.differences(Choices::default()) {
                design = design.with(choice, changed.get(choice));
            }
        }
        design
    }

    /// Its task, which the open level lacks.
    pub fn task(self) -> Option<String> {
        (self != Self::OPEN).then(|| format!("{}-{}", self.kind(), self.name()))
    }

    pub fn incidents(self) -> Vec<Incident> {
        match self.brief() {
            Some(brief) => brief.incidents(),
            None if self == Self::OPEN => Incident::ALL.into(),
            None => Incident::ALL[..self.number.into()].into(),
        }
    }

    /// Whether the solution of any level or of any of the game's briefs wins it.
    pub fn has_known_winner(self) -> bool {
        let solutions = Self::briefs().chain(Self::all()).map(Self::solution);
        solutions.chain([Choices::default()]).any(|design| self.is_won_by(design))
    }

    /// The run of a design against one incident, judged by this level's targets.
    pub fn trial(self, choices: Choices, incident: Incident, seed: u64) -> Trial {
        let targets = self.brief().map_or_else(Targets::default, |brief| brief.targets);
        let targets = if incident == Incident::Calm { targets.of_calm_day() } else { targets };
        Trial::of(choices, incident, seed).judged_by(targets)
    }

    /// The values that it offers for a choice. Only briefs have a third copy and a third zone.
    pub fn values(self, choice: Choice) -> core::ops::Range<u8> {
        let all = choice.values();
        let lacks_last = self.brief().is_none() && matches!(choice, Choice::Standby | Choice::Zones);
        all.start..all.end - u8::from(lacks_last)
    }

    /// The same design without the choices of later levels.
    pub fn restricted(self, choices: Choices) -> Choices {
        let start = Choices::default();
        let highest_offered = |choice| self.values(choice).end - 1;
        let capped = Choice::all().fold(choices, |design, it| design.with(it, design.get(it).min(highest_offered(it))));
        let not_yet_offered = capped.differences(start).filter(|choice| choice.level() > self.number);
        not_yet_offered.fold(capped, |design, choice| design.with(choice, start.get(choice))).pruned()
    }

    /// Why a design cannot be built in this level, at any price.
    pub fn refusal(self, choices: Choices) -> Option<Text> {
        let mut changed = choices.differences(Choices::default());
        if let Some(choice) = changed.find(|choice| choice.level() > self.number) {
            let (key, first, this) = (choice.param().key, choice.level(), self.number);
            return Some(text!(
                "`{key}` can be chosen from level {first} on, and this is level {this}",
                "`{key}` 从第 {first} 关起才能选，而这是第 {this} 关"
            ));
        }
        if let Some(choice) = Choice::all().find(|it| !self.values(*it).contains(&choices.get(*it))) {
            let chosen = format!("{}={}", choice.param().key, choice.param().word(choices.get(choice).into()));
            return Some(text!("`{chosen}` can be chosen only in a brief", "`{chosen}` 只能在委托中选用"));
        }
        choices.unmet().next().map(|need| need.refusal())
    }

    pub fn affords(self, choices: Choices) -> bool {
        self.budget().is_none_or(|budget| choices.coins() <= budget)
    }

    /// Whether the design is allowed, affordable, and passes every incident. The last incident is run first, since it
    /// is the likeliest to fail.
    pub fn is_won_by(self, choices: Choices) -> bool {
        let passes = |incident: &Incident| self.trial(choices, *incident, SEED).passes();
        self.refusal(choices).is_none() && self.affords(choices) && self.incidents().iter().rev().all(passes)
    }
}
