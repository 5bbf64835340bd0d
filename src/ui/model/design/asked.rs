//! Parses the URL query of *Design a system*, such as `level=2&servers=2&key=on`.
//!
//! A query can name a level, a design (`Choices`) and a scorecard cell. Instead of a level it can define a *brief*: a
//! teacher's own budget, incidents and targets, with a title and a story (its `Wording`).
//!
//! Chat apps often include the punctuation after a link in it. `unstuck` strips that from a value.

use crate::homework::briefs::{STORY_CHARS_MAX, TITLE_CHARS_MAX, Wording};
use crate::homework::query::{decoded, encoded, plain_or_packed, unstuck, value};
use crate::i18n::{Text, say, text};
use crate::lessons::design::scorecard::{Address, Brief, Choices, Incident, Level};
use crate::session::script_of;

/// Keys and values are cut to this many characters, to keep error messages short. No valid one is longer.
const WORD_CHARS_MAX: usize = 48;

/// A parsed query. What it leaves out is taken from the reader's saved designs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Asked {
    pub level: Option<Level>,
    pub choices: Option<Choices>,
    /// The incident whose scorecard cell is open.
    pub cell: Option<Incident>,
    /// Whether that incident's run is shown.
    pub is_watched: bool,
    /// Whether the form for a brief of one's own is open.
    pub is_writing: bool,
}

/// The part of a query before `course=`, with HTML-escaped ampersands restored.
pub fn own_part(query: &str) -> String {
    query.split_once("course=").map_or(query, |(own, _)| own).replace("&amp;", "&")
}

/// A brief's title and story, from `title=` and `story=`, or from their packed form `words=`.
pub fn wording(query: &str) -> Result<Wording, Text> {
    let query = own_part(query);
    let [title, story] = ["title", "story"].map(|key| value(&query, key).unwrap_or_default());
    value(&query, "words").map_or_else(|| Wording::decoded(title, story), Wording::unpack).ok_or_else(|| {
        text!(
            "the title or the story is damaged, or longer than {TITLE_CHARS_MAX} or {STORY_CHARS_MAX} characters",
            "标题或说明已损坏，或者分别超过了 {TITLE_CHARS_MAX} 和 {STORY_CHARS_MAX} 个字符"
        )
    })
}

/// Inserts a brief's title and story at the start of a hash's query.
pub fn with_wording(hash: &str, wording: &Wording) -> String {
    let given = [("title", &wording.title), ("story", &wording.story)].into_iter().filter(|(_, text)| !text.is_empty());
    let pairs = String::from_iter(given.map(|(key, text)| format!("{key}={}&", encoded(text))));
    let with = |pairs: String| hash.replacen('?', &format!("?{pairs}"), 1);
    plain_or_packed(with(pairs), || with(format!("words={}&", wording.packed())))
}

/// The query of a brief's link. It has no design, so each student begins with their own.
pub fn brief_query(level: Level, wording: &Wording) -> String {
    with_wording(&format!("#/design?{}", level.query()), wording).replacen("#/design?", "", 1)
}

/// The first design that is submitted in the run with this link.
pub fn handed_in(link: &str) -> Result<Address, Text> {
    let script = script_of(link).map_err(|_| Text::new("the run is damaged", "这次运行已损坏"))?;
    let first = script.0.iter().find_map(|act| Address::handed_in(&act.input));
    first.ok_or(Text::new("the run hands in no design", "这次运行没有提交设计"))
}

impl Asked {
    /// Reads the part of an address after `?`, or says what is wrong with it.
    pub fn read(query: &str) -> Result<Self, Text> {
        let query = own_part(query);
        let has_wording = wording(&query)? != Wording::default();
        let mut brief_fields = Vec::new();
        let (mut asked, mut choices_text) = (Self::default(), String::new());
        for pair in query.split('&').filter(|pair| !pair.is_empty()) {
            let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
            if Brief::has_key(key) {
                let plain = decoded(value).unwrap_or_else(|| value.to_owned());
                // A chat app may have included the punctuation after the link.
                brief_fields.push((key, plain.trim_end_matches(|it: char| !it.is_ascii_alphanumeric()).to_owned()));
                continue;
            }
            // A handed-in run has its own level and design, which override the rest of the query.
            if key == "run" {
                let Address { level, choices, .. } = handed_in(unstuck(value))?;
                return Self { level: Some(level), choices: Some(choices), ..Self::default() }.validated();
            }
            let [key, value] = [key, unstuck(value)].map(|word| String::from_iter(word.chars().take(WORD_CHARS_MAX)));
            match &*key {
                "level" => asked.set_level(Level::parse(&value)?)?,
                "brief" => asked.set_level(Level::parse_brief(&value)?)?,
                "task" | "show" => {
                    let level = Level::of_task(value.trim_start_matches("task."))?;
                    asked.level = Some(level);
                    // `show=` opens the task's solution.
                    asked.choices = (key == "show").then(|| level.solution());
                }
                "cell" => {
                    let cell = Incident::parse(&value);
                    asked.cell =
                        Some(cell.ok_or_else(|| text!("there is no incident `{value}`", "没有 `{value}` 这种事故"))?);
                }
                "watch" => asked.is_watched = value != "0",
                "write" => asked.is_writing = value != "0",
                "lang" | "embed" | "title" | "story" | "words" => {}
                // Any other key is one of the choices of the design.
                _ => choices_text += &format!("{key}={value} "),
            }
        }
        let defines_brief = !brief_fields.is_empty() || (has_wording && asked.level.is_none());
        if defines_brief {
            asked.set_level(Level::own(Brief::read(&brief_fields)?))?;
        }
        if !choices_text.is_empty() {
            asked.choices = Some(Choices::parse(&choices_text)?);
        }
        asked.validated()
    }

    /// A second level overrides the first, unless either is a brief.
    fn set_level(&mut self, level: Level) -> Result<(), Text> {
        match self.level.replace(level) {
            // Briefs sort after all other levels, so the greater is a brief if either is.
            Some(other) if other != level && other.max(level).brief().is_some() => Err(Text::new(
                "a brief is named together with a level or another brief",
                "委托与关卡或另一份委托同时出现",
            )),
            _ => Ok(()),
        }
    }

    /// Checks that the level allows the design and has the cell's incident. If either is given without a level, picks
    /// the first level that does.
    fn validated(self) -> Result<Self, Text> {
        let problem = |level: Level| {
            let (cell, name) = (self.cell.filter(|cell| !level.incidents().contains(cell)), level.mention());
            let incident_error = cell.map(|it| {
                kit::bilingual(|lang| {
                    say!(lang, "{} has no incident `{}`", "{}没有 `{}` 这种事故", name.get(lang), it.id())
                })
            });
            self.choices.and_then(|choices| level.refusal(choices)).or(incident_error)
        };
        let needs_level = self.choices.is_some() || self.cell.is_some();
        let first_fitting =
            || Level::all().chain(Level::briefs()).find(|level| problem(*level).is_none()).unwrap_or(Level::OPEN);
        let level = self.level.or_else(|| needs_level.then(first_fitting));
        match level.and_then(problem) {
            Some(error) => Err(error),
            None => Ok(Self { level, ..self }),
        }
    }
}
