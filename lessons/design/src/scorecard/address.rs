//! The address of a design: `#/design?level=4&servers=2&checks=shallow&cell=cache&watch=1`.

use super::{Choice, Choices, Incident, Level};

/// What an address holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Address {
    pub level: Level,
    pub choices: Choices,
    /// The cell that is open.
    pub cell: Option<Incident>,
    /// Whether that cell's run is shown.
    pub is_watched: bool,
}

impl Address {
    pub fn of(level: Level, choices: Choices) -> Self {
        Self { level, choices, cell: None, is_watched: false }
    }

    /// It always names the servers, since an address without any choice stands for the reader's own design.
    pub fn query(&self) -> String {
        let servers = Choice::Servers;
        let others = self.choices.with(servers, Choices::default().get(servers)).words("&");
        let kind = if self.level.brief().is_some() { "brief" } else { "level" };
        let mut parts = vec![format!("{kind}={}&servers={}", self.level.name(), self.choices.get(servers)), others];
        parts.extend(self.cell.map(|cell| format!("cell={}", cell.id())));
        parts.extend(self.is_watched.then(|| "watch=1".to_owned()));
        parts.retain(|part| !part.is_empty());
        parts.join("&")
    }

    /// The query of a course comes last, as in a lesson's address.
    pub fn hash(&self, course: Option<&str>) -> String {
        format!("#/design?{}{}", self.query(), course.map_or_else(String::new, |course| format!("&course={course}")))
    }
}
