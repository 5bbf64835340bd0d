//! What can be found, and where each result leads.

use crate::i18n::Lang;
use crate::lessons::{abouts, position, stories, story_title};
use crate::session::About;
use crate::ui::model::challenge::{in_lang, list};
use crate::ui::model::on_call::listing as on_call;
use crate::ui::model::route::{LessonRoute, READ, WATCH, asked, challenge_hash, passage_anchor};
use crate::what_if::listing::LISTED;

/// What a topic is.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Kind {
    /// Its keywords are its line in the lesson's `index.txt`.
    Story,
    /// What goes wrong in users' own words. Its text is the answer.
    Symptom,
    Challenge,
    /// A case of *On call*. Its text is the alert.
    Case,
    WhatIf,
    /// A section of a lesson's prose.
    Passage,
    /// A passage whose title is false on purpose.
    Mistake,
    /// A passage that names topics, but does not explain them.
    Sources,
}

pub struct Topic {
    pub about: &'static About,
    pub kind: Kind,
    pub address: String,
    pub title: String,
    pub text: String,
    /// Other names for it, in both languages, since Chinese readers often type the English one.
    pub keywords: Vec<String>,
}

impl Topic {
    /// The topic of a record in the file that the site's build wrote. `None` if the page lacks its lesson or story.
    pub(super) fn of_record([lesson, section, title, text]: [&str; 4], lang: Lang) -> Option<Self> {
        let about = abouts()[position(lesson)?];
        let kind = match section.split_once('.').unwrap_or((section, "")) {
            ("terms", story) => return Self::of_story(about, story, text, lang),
            ("symptom", address) => return Self::of_symptom(about, address, title, text),
            ("mistake", _) => Kind::Mistake,
            ("sources", _) => Kind::Sources,
            _ => Kind::Passage,
        };
        let address = LessonRoute::start(about.id).hash_with(&format!("{READ}={}", passage_anchor(section)));
        Some(Self { about, kind, address, title: title.to_owned(), text: text.to_owned(), keywords: Vec::new() })
    }

    fn of_story(about: &'static About, name: &str, terms: &str, lang: Lang) -> Option<Self> {
        let index = stories(about.id).iter().position(|story| story.name == name)?;
        let mut keywords = keywords(terms);
        keywords.extend(Lang::ALL.map(|lang| story_title(about, index, lang).to_owned()));
        let lesson = LessonRoute::start(about.id);
        let mut address = lesson.story_hash(name);
        if index == 0 {
            keywords.extend(Lang::ALL.map(|lang| about.title.get(lang).to_owned()));
            address = lesson.hash();
        }
        let title = story_title(about, index, lang).to_owned();
        Some(Self { about, kind: Kind::Story, address, title, text: String::new(), keywords })
    }

    fn of_symptom(about: &'static About, address: &str, symptom: &str, text: &str) -> Option<Self> {
        let (answer, other_words) = text.split_once('\n')?;
        let is_stored_run = asked(address, "show").is_some();
        let address = if is_stored_run { format!("{address}&{WATCH}=1") } else { address.to_owned() };
        let (title, text) = (symptom.to_owned(), answer.to_owned());
        Some(Self { about, kind: Kind::Symptom, address, title, text, keywords: keywords(other_words) })
    }

    /// The challenges, the cases of *On call*, and the questions of *What if*.
    pub(super) fn of_page(lang: Lang) -> Vec<Self> {
        let about = |lesson| abouts()[position(lesson).expect("the page lists its own lessons")];
        let challenges = list::all().map(|challenge| Self {
            about: about(challenge.lesson),
            kind: Kind::Challenge,
            address: challenge_hash(&challenge.id(), None),
            title: in_lang(challenge.title, lang).to_owned(),
            // Its flaw and its remedy would give the solution away.
            text: in_lang(challenge.first.goal, lang).to_owned(),
            keywords: Vec::from(Lang::ALL.map(|lang| in_lang(challenge.known_as, lang).to_owned())),
        });
        let cases = on_call::LISTED.iter().map(|case| Self {
            about: about(case.lesson),
            kind: Kind::Case,
            address: case.hash(),
            title: in_lang(case.title, lang).to_owned(),
            text: in_lang(case.alert(), lang).to_owned(),
            keywords: keywords("on call|troubleshooting|值班|故障排查"),
        });
        let questions = LISTED.iter().map(|question| Self {
            about: about(question.lessons[0]),
            kind: Kind::WhatIf,
            address: question.hash(),
            title: question.title.get(lang).to_owned(),
            text: String::new(),
            keywords: keywords(question.keywords),
        });
        challenges.chain(cases).chain(questions).collect()
    }
}

fn keywords(list: &str) -> Vec<String> {
    list.split(['|', ',']).map(|keyword| keyword.trim().to_owned()).collect()
}
