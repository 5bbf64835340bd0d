//! Reads the address of a design.

use crate::homework::query::unstuck;
use crate::i18n::{Text, say, text};
use crate::lessons::design::scorecard::{Choices, Incident, Level};

/// No word of an address that is right is longer, and a message quotes no more.
const WORD_MAX: usize = 24;

/// What an address asks for. The reader's drafts fill in the rest.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Asked {
    pub level: Option<Level>,
    pub choices: Option<Choices>,
    pub cell: Option<Incident>,
    pub is_watched: bool,
}

impl Asked {
    /// Reads the part of an address after `?`, or says what is wrong with it.
    pub fn read(query: &str) -> Result<Self, Text> {
        let query = query.split_once("course=").map_or(query, |(own, _)| own).replace("&amp;", "&");
        let (mut asked, mut words) = (Self::default(), String::new());
        for pair in query.split('&').filter(|pair| !pair.is_empty()) {
            let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
            let [key, value] = [key, unstuck(value)].map(|word| String::from_iter(word.chars().take(WORD_MAX)));
            match &*key {
                "level" => asked.set_level(Level::parse(&value)?)?,
                "brief" => asked.set_level(Level::parse_brief(&value)?)?,
                "task" | "show" => {
                    let level = Level::parse(value.trim_start_matches("task.").trim_start_matches("level-"))?;
                    (asked.level, asked.choices) = (Some(level), (key == "show").then(|| level.solution()));
                }
                "cell" => {
                    let cell = Incident::parse(&value);
                    asked.cell =
                        Some(cell.ok_or_else(|| text!("there is no incident `{value}`", "没有 `{value}` 这种事故"))?);
                }
                "watch" => asked.is_watched = value != "0",
                "lang" | "embed" => {}
                _ => words += &format!("{key}={value} "),
            }
        }
        if !words.is_empty() {
            asked.choices = Some(Choices::parse(&words)?);
        }
        asked.checked()
    }

    fn set_level(&mut self, level: Level) -> Result<(), Text> {
        match self.level.replace(level) {
            Some(other) if other != level && other.max(level).brief().is_some() => Err(Text::new(
                "a brief is named together with a level or another brief",
                "委托与关卡或另一份委托同时出现",
            )),
            _ => Ok(()),
        }
    }

    /// A design or a cell without a level is in the first level that has all of it.
    fn checked(self) -> Result<Self, Text> {
        let problem = |level: Level| {
            let (cell, name) = (self.cell.filter(|cell| !level.incidents().contains(cell)), level.mention());
            let absent = cell.map(|it| {
                kit::both(|lang| say!(lang, "{} has no incident `{}`", "{}没有 `{}` 这种事故", name.get(lang), it.id()))
            });
            self.choices.and_then(|choices| level.refusal(choices)).or(absent)
        };
        let is_named = self.choices.is_some() || self.cell.is_some();
        let first =
            || Level::all().chain(Level::briefs()).find(|level| problem(*level).is_none()).unwrap_or(Level::OPEN);
        let level = self.level.or_else(|| is_named.then(first));
        level.and_then(problem).map_or(Ok(Self { level, ..self }), Err)
    }
}
