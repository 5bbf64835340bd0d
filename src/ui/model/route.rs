//! Routes: the meaning of the part of a URL after `#`. Pure, so that it can be tested without a browser.
//!
//! Routes in the hash work on any static host below any path, and there are too few kinds of them to load a router for.
//!
//! Chat apps often include the punctuation after a link in it. `unstuck` strips that from a value.

use crate::homework::query::{unstuck, value};
use crate::i18n::Lang;
use crate::what_if::listing;

/// The destination that a URL specifies.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Route {
    /// The lesson map.
    Home,
    /// A lesson.
    Lesson(LessonRoute),
    /// A non-lesson page and the rest of its URL: the part after its name, or the query.
    Page(Page, String),
    /// *Design a system*: `#/design`, or the task of a level, or its solution. It is in the same courses as its lesson.
    Designer(LessonRoute),
    /// *My story*.
    MyStory,
    /// The list of challenges, or one of them.
    Challenges,
    /// *What if*, with any of its questions.
    WhatIf,
    /// An unknown URL.
    NotFound,
}

/// A page other than a lesson. Its code is not in the first download.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Page {
    /// The reader's solved tasks: `#/tasks`.
    Tasks,
    /// The page for teachers (`#/teach`), one of its views (`#/teach/grade`), or a course in its editor (`#/teach?...`).
    Teach,
    /// A course: `#/course?...`; see [`crate::homework::course`].
    Course,
    /// A lesson's guide for teachers, to be printed: `#/guide/raft`; `#/guide` lists them.
    Guide,
    /// All broken variants (`#/broken`), those of one lesson (`#/broken/raft`), or a single one
    /// (`#/broken/raft/vote-not-persisted`).
    Broken,
    /// Runs side by side: `#/compare/pre-vote`, or runs given as links: `#/compare?raft=...&paxos=...`.
    Compare,
    /// A recorded history is checked: `#/history`.
    History,
    /// Who made the site, and under which licences: `#/about`.
    About,
}

impl Page {
    /// Every page, in the order in which the bar has them.
    pub const ALL: [Self; 8] =
        [Self::Broken, Self::Compare, Self::History, Self::Tasks, Self::Course, Self::Teach, Self::Guide, Self::About];

    /// Its name in addresses.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Tasks => "tasks",
            Self::Teach => "teach",
            Self::Course => "course",
            Self::Guide => "guide",
            Self::Broken => "broken",
            Self::Compare => "compare",
            Self::History => "history",
            Self::About => "about",
        }
    }

    /// The page at an address.
    fn at(path: &str, query: &str) -> Option<Route> {
        let (name, rest) = path.split_once('/').unwrap_or((path, ""));
        let page = Self::ALL.into_iter().find(|page| page.name() == name)?;
        let detail = match page {
            Self::Guide | Self::Broken => rest,
            Self::Compare | Self::Teach if !rest.is_empty() => rest,
            _ if rest.is_empty() => query,
            _ => return None,
        };
        Some(Route::Page(page, detail.to_owned()))
    }
}

/// How an address asks for a lesson.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LessonRoute {
    /// The name of the lesson, known or not.
    pub id: String,
    /// A run to open; see [`crate::session::Session::link`].
    pub run: Option<String>,
    /// The sharer's note on the run, as returned by [`super::sharer_note::encoded`].
    pub said: Option<String>,
    /// A stored run to open, by its name. `run` takes precedence.
    pub show: Option<String>,
    /// The task to open. The run begins with that task's parameters.
    pub task: Option<String>,
    /// An *eventually* property that the search waited for in vain, until the end of this run.
    pub overdue: Option<String>,
    /// True to show only the stage and the playback controls, as in an iframe.
    pub embed: bool,
    /// A language that overrides the reader's setting.
    pub lang: Option<Lang>,
    /// The course that the lesson is taken in; see [`crate::homework::course`]. It is all that follows
    /// `course=`, which comes last.
    pub course: Option<String>,
}

impl Route {
    /// The route of an address's hash, such as `#/lesson/raft?run=...&embed=1&lang=zh-CN`.
    pub fn parse(hash: &str) -> Self {
        let path = hash.trim_start_matches('#');
        let (path, query) = path.split_once('?').unwrap_or((path, ""));
        let path = path.trim_matches('/');
        let has_design_path = unstuck(path) == DESIGN && !path.contains('/');
        let parts = if has_design_path { Some(("lesson", DESIGN)) } else { path.split_once('/') };
        match parts {
            None if path.is_empty() => Self::Home,
            Some(("lesson", id)) if !unstuck(id).is_empty() && !id.contains('/') => {
                let (query, course) = match query.split_once("course=") {
                    Some((query, course)) => (query, Some(course)),
                    None => (query, None),
                };
                let route = LessonRoute {
                    id: unstuck(id).to_owned(),
                    run: value(query, "run").map(str::to_owned),
                    said: value(query, "say").map(str::to_owned),
                    show: name(query, "show").map(str::to_owned),
                    overdue: name(query, "overdue").map(str::to_owned),
                    task: name(query, "task").map(str::to_owned),
                    embed: name(query, "embed").is_some_and(|on| on != "0"),
                    lang: only_lang(query).or_else(|| only_lang(course?)),
                    course: course.map(str::to_owned),
                };
                if has_design_path || route.opens_level() { Self::Designer(route) } else { Self::Lesson(route) }
            }
            _ if hash.split('?').next() == Some(MY_STORY) => Self::MyStory,
            _ if hash.starts_with(CHALLENGES) => Self::Challenges,
            _ if hash.starts_with(listing::ADDRESS) => Self::WhatIf,
            _ => Page::at(path, query).unwrap_or(Self::NotFound),
        }
    }
}

/// The lesson whose levels have a page of their own.
pub(in crate::ui) const DESIGN: &str = "design";

/// The address of *My story*.
pub(in crate::ui) const MY_STORY: &str = "#/story";

/// The address of the list of challenges. That of each challenge begins with it.
pub(in crate::ui) const CHALLENGES: &str = "#/challenges";

/// In the place of a challenge's id, the first that is not solved.
#[cfg(any(test, target_arch = "wasm32"))]
pub(in crate::ui) const NEXT_CHALLENGE: &str = "next";

/// The hash of a challenge, with the link of a run of it.
#[cfg(any(test, target_arch = "wasm32"))]
pub(in crate::ui) fn challenge_hash(id: &str, link: Option<&str>) -> String {
    format!("{CHALLENGES}/{id}{}", link.map(|link| format!("?run={link}")).unwrap_or_default())
}

/// The lessons that have a challenge. The challenges themselves are not in the first download.
#[cfg(any(test, target_arch = "wasm32"))]
const CHALLENGED: &str = "cache consistent-hashing counters heartbeat isolation load-balancing locks message-log paxos \
    primary-backup quorum-replication raft retry transactions voting";

/// The hash that opens a lesson's first unsolved challenge. `None` if the lesson has no challenge.
#[cfg(any(test, target_arch = "wasm32"))]
pub(in crate::ui) fn lessons_challenge_hash(lesson: &str) -> Option<String> {
    CHALLENGED.split(' ').any(|it| it == lesson).then(|| challenge_hash(lesson, None))
}

/// Whether a task is a level or a brief.
pub(in crate::ui) fn is_level(task: &str) -> bool {
    task.starts_with("level-") || task.starts_with("brief-")
}

/// The value of a query parameter that is an identifier, without any text that got stuck to the end of the link.
fn name<'a>(query: &'a str, key: &str) -> Option<&'a str> {
    value(query, key).map(unstuck)
}

/// The one language that a query asks for.
pub fn only_lang(query: &str) -> Option<Lang> {
    name(query, "lang").and_then(Lang::from_tag)
}

/// The story that a lesson's address asks for: `#/lesson/locks?story=redlock`.
pub fn asked_story(hash: &str) -> Option<&str> {
    asked(hash, "story")
}

/// The key of the card at which a story opens: `#/lesson/retry?story=lost&card=lost-reply`.
#[cfg(any(test, target_arch = "wasm32"))]
pub(in crate::ui) const CARD: &str = "card";

/// The key of the part at which the tab *Reading* opens: `#/lesson/retry?read=lost.lost-reply`.
pub(in crate::ui) const READ: &str = "read";

/// Before a card's id, this names the card in the first story that has it: `#/lesson/retry?read=card.lost-reply`.
#[cfg(any(test, target_arch = "wasm32"))]
pub(in crate::ui) const ANY_STORY: &str = "card.";

/// The part of the tab *Reading* that shows a section of a lesson's prose.
#[cfg(any(test, target_arch = "wasm32"))]
pub(in crate::ui) fn passage_anchor(section: &str) -> String {
    match section.split_once('.') {
        Some(("story", card)) => [ANY_STORY, card].concat(),
        Some(("rules", _)) => "rules".to_owned(),
        _ => section.to_owned(),
    }
}

/// The key that plays a stored run as soon as it opens.
pub(in crate::ui) const WATCH: &str = "watch";

/// The key of a run that the reader's own search has found.
pub(in crate::ui) const FOUND: &str = "found";

/// The key of the question at which the tab *Practice* opens: `#/lesson/raft?practice=vote.17`.
pub(in crate::ui) const PRACTICE: &str = "practice";

/// The key that opens a lesson at its measurements: `#/lesson/voting?measure=1`.
pub(in crate::ui) const MEASURE: &str = "measure";

/// The value of an identifier parameter in a hash: `asked("#/lesson/raft?card=leader", "card")` is `leader`.
pub(in crate::ui) fn asked<'a>(hash: &'a str, key: &str) -> Option<&'a str> {
    name(hash.split_once('?')?.1, key)
}

/// Whether a lesson's address asks for its playground: `#/lesson/raft?play=1`.
pub(in crate::ui) fn asks_playground(hash: &str) -> bool {
    asked(hash, "play").is_some_and(|on| on != "0")
}

/// Whether it asks for the playground's side without the safeguard: `#/lesson/retry?play=unprotected`.
pub(in crate::ui) fn asks_unprotected(hash: &str) -> bool {
    asked(hash, "play") == Some("unprotected")
}

impl LessonRoute {
    /// The start of a lesson.
    pub fn start(id: &str) -> Self {
        Self { id: id.to_owned(), ..Self::default() }
    }

    /// A stored run of a lesson.
    pub fn stored(id: &str, name: &str) -> Self {
        Self { show: Some(name.to_owned()), ..Self::start(id) }
    }

    /// Whether it asks for a level of *Design a system*, or for its solution.
    fn opens_level(&self) -> bool {
        let task = self.show.as_deref().and_then(|name| name.strip_prefix("task.")).or(self.task.as_deref());
        self.id == DESIGN && self.run.is_none() && task.is_some_and(is_level)
    }

    /// True when the run has been played already, by someone else.
    pub fn brings_run(&self) -> bool {
        self.run.is_some() || self.show.is_some()
    }

    /// The hash of this route.
    pub fn hash(&self) -> String {
        let mut query = Vec::new();
        query.extend(self.run.as_ref().map(|run| format!("run={run}")));
        query.extend(self.said.as_ref().map(|said| format!("say={said}")));
        query.extend(self.show.as_ref().map(|name| format!("show={name}")));
        query.extend(self.task.as_ref().map(|name| format!("task={name}")));
        query.extend(self.overdue.as_ref().map(|name| format!("overdue={name}")));
        query.extend(self.embed.then(|| "embed=1".to_owned()));
        query.extend(self.lang.map(|lang| format!("lang={}", lang.tag())));
        query.extend(self.course.as_ref().map(|course| format!("course={course}")));
        let separator = if query.is_empty() { "" } else { "?" };
        format!("#/lesson/{}{separator}{}", self.id, query.join("&"))
    }

    /// The hash of this route at one of the lesson's stories.
    pub fn story_hash(&self, story: &str) -> String {
        self.hash_with(&format!("story={story}"))
    }

    /// The hash of this route at one card of a story.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(in crate::ui) fn card_hash(&self, story: &str, card: &str) -> String {
        self.hash_with(&format!("story={story}&{CARD}={card}"))
    }

    /// The hash of this route with extra parameters. They come first, since `course=` takes all that follows it.
    pub(in crate::ui) fn hash_with(&self, more: &str) -> String {
        let hash = self.hash();
        match hash.split_once('?') {
            Some((path, query)) => format!("{path}?{more}&{query}"),
            None => format!("{hash}?{more}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn home_is_where_nothing_is_asked_for() {
        for hash in ["", "#", "#/", "/", "#/?lang=zh"] {
            assert_eq!(Route::parse(hash), Route::Home, "{hash}");
        }
    }

    #[test]
    fn a_lesson_is_found_with_what_it_is_asked_with() {
        let check = |hash: &str, expect| assert_eq!(Route::parse(hash), Route::Lesson(expect), "{hash}");
        let raft = LessonRoute::start("raft");
        check("#/lesson/raft", raft.clone());
        check("#/lesson/raft/", raft.clone());
        check("#/lesson/raft?run=&embed=0&lang=tlh", raft.clone());
        let all = LessonRoute { run: Some("AbC-_9".to_owned()), embed: true, lang: Some(Lang::Zh), ..raft };
        check("#/lesson/raft?run=AbC-_9&embed=1&lang=zh", all.clone());
        check("#/lesson/raft?lang=zh-CN&unknown=1&embed=1&run=AbC-_9", all.clone());
        check(&all.hash(), all.clone());
        let said = LessonRoute { said: Some("x%3D2%20is%20lost.".to_owned()), ..all };
        check(&said.hash(), said.clone());
        let stored = LessonRoute::stored("raft", "task.two-terms");
        check("#/lesson/raft?show=task.two-terms", stored.clone());
        check(&stored.hash(), stored.clone());
        let asked = LessonRoute {
            task: Some("two-terms".to_owned()),
            course: Some("l=raft&v=1".to_owned()),
            ..LessonRoute::start("raft")
        };
        check("#/lesson/raft?task=two-terms&course=l=raft&v=1", asked.clone());
        check(&asked.hash(), asked.clone());
        assert!(!asked.brings_run(), "it is the reader's own");
    }

    #[test]
    fn a_lesson_is_taken_in_a_course_and_in_its_language() {
        let course = "l=raft:two-terms;retry&lang=zh-CN&v=1";
        let hash = format!("#/lesson/raft?embed=1&course={course}");
        let expect = LessonRoute {
            embed: true,
            lang: Some(Lang::Zh),
            course: Some(course.to_owned()),
            ..LessonRoute::start("raft")
        };
        assert_eq!(Route::parse(&hash), Route::Lesson(expect.clone()));
        assert_eq!(Route::parse(&expect.hash()), Route::Lesson(expect.clone()));
        let Route::Lesson(asked) = Route::parse(&format!("#/lesson/raft?lang=en&course={course}")) else {
            panic!("a lesson");
        };
        assert_eq!(asked.lang, Some(Lang::En), "the address goes first");
    }

    #[test]
    fn text_that_is_stuck_to_the_end_is_left_out() {
        for end in ["", "?task=two-terms", "?show=task.two-terms", "?run=2.x&lang=zh-CN"] {
            let hash = format!("#/lesson/raft{end}");
            for stuck in ["%E3%80%82", ").", "."] {
                assert_eq!(Route::parse(&format!("{hash}{stuck}")), Route::parse(&hash));
            }
        }
    }

    #[test]
    fn a_story_has_an_address_also_in_a_course() {
        let mut route = LessonRoute::start("locks");
        assert_eq!(route.story_hash("redlock"), "#/lesson/locks?story=redlock");
        route.course = Some("s=locks:redlock&l=locks&v=1".to_owned());
        let hash = route.story_hash("redlock");
        assert_eq!(asked_story(&hash), Some("redlock"));
        assert_eq!(asked_story(&route.hash()), None);
        let at_card = route.card_hash("redlock", "jump");
        assert_eq!((asked_story(&at_card), asked(&at_card, CARD)), (Some("redlock"), Some("jump")));
        assert_eq!(Route::parse(&at_card), Route::parse(&hash));
        assert_eq!(Route::parse(&hash), Route::Lesson(route));
    }

    #[test]
    fn pages_beside_the_lessons_are_found_with_what_they_are_asked() {
        let check = |hash: &str, page, detail: &str| {
            let expect = Route::Page(page, detail.to_owned());
            assert_eq!(Route::parse(hash), expect, "{hash}");
        };
        check("#/tasks", Page::Tasks, "");
        check("#/tasks/", Page::Tasks, "");
        check("#/teach?l=raft&v=1", Page::Teach, "l=raft&v=1");
        check("#/course?l=raft&v=1", Page::Course, "l=raft&v=1");
        check("#/course", Page::Course, "");
        check("#/guide/raft", Page::Guide, "raft");
        check("#/broken", Page::Broken, "");
        check("#/broken/raft/a-b", Page::Broken, "raft/a-b");
        check("#/compare/pre-vote", Page::Compare, "pre-vote");
        check("#/compare?raft=1.a&paxos=1.b", Page::Compare, "raft=1.a&paxos=1.b");
        for page in Page::ALL {
            check(&format!("#/{}", page.name()), page, "");
        }
        assert_eq!(only_lang("l=raft&lang=zh&v=1"), Some(Lang::Zh));
        assert_eq!(only_lang("lang=en,zh-CN"), None);
    }

    #[test]
    fn my_story_the_challenges_and_what_if_have_routes_of_their_own() {
        for hash in ["#/story", "#/story?s=2"] {
            assert_eq!(Route::parse(hash), Route::MyStory, "{hash}");
        }
        for hash in ["#/challenges", "#/challenges).", "#/challenges/retry/storm?run=2.x"] {
            assert_eq!(Route::parse(hash), Route::Challenges, "{hash}");
        }
        for hash in ["#/what-if", "#/what-if).", "#/what-if/retry?queue=20&row=300,3&cell=1.2"] {
            assert_eq!(Route::parse(hash), Route::WhatIf, "{hash}");
        }
    }

    #[test]
    fn anything_else_is_not_found() {
        for hash in [
            "#/lesson",
            "#/lesson/",
            "#/lesson/raft/more",
            "#/tasks/raft",
            "#/course/raft",
            "#/taskss",
            "#/about/us",
            "#/a/b",
        ] {
            assert_eq!(Route::parse(hash), Route::NotFound, "{hash}");
        }
    }
}
