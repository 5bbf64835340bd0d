//! The URL of a design, such as `#/design?level=4&servers=2&checks=shallow&cell=cache&watch=1`, and the request that
//! submits the design for grading.

use super::{Brief, Choice, Choices, Incident, Level};
use crate::protocol::Request;
use engine::sim::Input;

/// What an address holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Address {
    pub level: Level,
    pub choices: Choices,
    /// The incident whose result is open on the scorecard.
    pub cell: Option<Incident>,
    /// Whether that cell's run is shown.
    pub is_watched: bool,
}

impl Address {
    pub fn of(level: Level, choices: Choices) -> Self {
        Self { level, choices, cell: None, is_watched: false }
    }

    /// The request that hands its design in.
    pub(crate) fn submission(self) -> Request {
        let choices = self.choices.values();
        match self.level.own_brief() {
            Some(brief) => Request::SubmitOwn { terms: brief.terms(), choices },
            None => Request::Submit { level: self.level.number(), choices },
        }
    }

    /// The inverse of [`Self::submission`].
    pub(crate) fn submitted(request: Request) -> Option<Self> {
        let (level, choices) = match request {
            Request::Submit { level, choices } => {
                (Level::all().chain(Level::briefs()).find(|it| it.number() == level)?, choices)
            }
            Request::SubmitOwn { terms, choices } => (Level::own(Brief::of_terms(terms).ok()?), choices),
            _ => return None,
        };
        Some(Self::of(level, Choices::from_values(choices)?))
    }

    /// The design that an input submits, if it submits one.
    pub fn handed_in(input: &Input) -> Option<Self> {
        let Input::Request(_, request) = input else { return None };
        Self::submitted(request.read()?)
    }

    /// The query string. It always has `servers`, since a URL without any choice stands for the reader's own design.
    pub fn query(&self) -> String {
        let servers = Choice::Servers;
        let others = self.choices.with(servers, Choices::default().get(servers)).words("&");
        let mut parts = vec![format!("{}&servers={}", self.level.query(), self.choices.get(servers)), others];
        parts.extend(self.cell.map(|cell| format!("cell={}", cell.id())));
        parts.extend(self.is_watched.then(|| "watch=1".to_owned()));
        parts.retain(|part| !part.is_empty());
        parts.join("&")
    }

    /// The URL's fragment. The course comes last, as in a lesson's URL.
    pub fn hash(&self, course: Option<&str>) -> String {
        format!("#/design?{}{}", self.query(), course.map_or_else(String::new, |course| format!("&course={course}")))
    }
}
