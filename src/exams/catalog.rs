//! The questions that an exam can choose from, grouped by lesson and kind. The page adds lessons as it fetches them.

use super::item::Item;
use super::{Exam, GUIDE, Row};
use crate::i18n::{Lang, Text, say};
use crate::lessons::Section;
use crate::questions::Question;
use crate::session::About;
use practice::{Moment, Practice};
use std::cell::OnceCell;

static FIXED: Text = Text::new("Fixed questions from the teacher guide", "教师指南中的固定题目");
const IS_CHECKED: &str = "the catalog has checked the exam";

#[derive(Default)]
pub struct Catalog {
    pub pools: Vec<Pool>,
}

/// A lesson's questions of one kind. There is at least one.
pub struct Pool {
    pub about: &'static About,
    pub kind: &'static str,
    /// The kind's title.
    pub title: &'static Text,
    pub entries: Vec<Entry>,
}

/// One question of a pool.
pub struct Entry {
    /// See [`Row::names`].
    pub name: String,
    /// The index of its case: a group of interchangeable questions. Each fixed question is a case of its own.
    pub case: usize,
    source: Source,
    /// The rendered question in each of [`Lang::ALL`]. It is cached, because rendering replays a run.
    items: [OnceCell<Item>; 2],
}

enum Source {
    /// A practice question about a step of a recorded run.
    Moment(&'static Practice, Moment),
    /// A fixed question: a section `quiz.ID` of the lesson's prose, in both languages.
    Guide([&'static Section; 2]),
}

impl Entry {
    fn new(name: String, case: usize, source: Source) -> Self {
        Self { name, case, source, items: Default::default() }
    }

    pub fn item(&self, lang: Lang) -> &Item {
        let index = usize::from(lang != Lang::ALL[0]);
        self.items[index].get_or_init(|| match self.source {
            Source::Moment(practice, moment) => Item::of_question(&Question::new(practice, moment, lang)),
            Source::Guide(sections) => Item::of_guide(sections[index]).expect("a test reads every fixed question"),
        })
    }
}

impl Pool {
    pub fn has(&self, row: &Row) -> bool {
        self.about.id == row.lesson && self.kind == row.kind
    }

    fn find(&self, name: &str) -> Option<&Entry> {
        self.entries.iter().find(|it| it.name == name)
    }

    pub fn entry(&self, name: &str) -> &Entry {
        self.find(name).expect(IS_CHECKED)
    }

    /// Such as `raft/vote/17`.
    pub fn id(&self, entry: &Entry) -> String {
        format!("{}/{}/{}", self.about.id, self.kind, entry.name)
    }
}

impl Catalog {
    /// The catalog of all lessons.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn whole() -> Self {
        use crate::lessons;
        let mut catalog = Self::default();
        for about in lessons::abouts() {
            catalog.add(about, lessons::practice::find(about.id), Lang::ALL.map(|lang| lessons::prose(about.id, lang)));
        }
        catalog
    }

    /// Adds a lesson's pools. `prose` is in the order of [`Lang::ALL`].
    pub fn add(&mut self, about: &'static About, practice: Option<&'static Practice>, prose: [&'static [Section]; 2]) {
        if let Some(practice) = practice {
            let moments = practice.moments();
            let entry = |it: &Moment| Entry::new(it.number.to_string(), it.case, Source::Moment(practice, *it));
            for (index, kind) in practice.kinds.iter().enumerate() {
                let entries = moments.iter().filter(|it| it.kind == index).map(entry).collect();
                self.pools.push(Pool { about, kind: kind.id, title: kind.title, entries });
            }
        }
        // On the page, a section may also be there as a title without its text.
        let [english, chinese] = prose.map(|sections| sections.iter().filter(|(.., html)| !html.is_empty()));
        // Pair each section `quiz.ID` with its translation.
        let fixed = english
            .filter_map(|it| Some((it.0.strip_prefix("quiz.")?, [it, chinese.clone().find(|other| other.0 == it.0)?])));
        let entries =
            fixed.enumerate().map(|(case, (name, both))| Entry::new(name.to_owned(), case, Source::Guide(both)));
        self.pools.push(Pool { about, kind: GUIDE, title: &FIXED, entries: entries.collect() });
        self.pools.retain(|pool| !pool.entries.is_empty());
    }

    pub fn find(&self, lesson: &str, kind: &str) -> Option<&Pool> {
        self.pools.iter().find(|pool| pool.about.id == lesson && pool.kind == kind)
    }

    pub fn pool(&self, row: &Row) -> &Pool {
        self.find(&row.lesson, &row.kind).expect(IS_CHECKED)
    }

    /// An exam that was read from a link must pass this before it is changed or written. The error is a sentence in `lang`.
    pub fn check(&self, exam: &Exam, lang: Lang) -> Result<(), String> {
        for (index, row) in exam.rows.iter().enumerate() {
            for (version, name) in row.names.iter().enumerate() {
                let id = row.id(version);
                let Some(pool) = self.find(&row.lesson, &row.kind).filter(|pool| pool.find(name).is_some()) else {
                    return Err(say!(
                        lang,
                        "This version of Netsplit has no question {id}.",
                        "这个版本的 Netsplit 没有题目 {id}。"
                    ));
                };
                if pool.entry(name).case != pool.entry(&row.names[0]).case {
                    return Err(say!(
                        lang,
                        "The exam’s link is damaged: {id} is not of the same case as in version A.",
                        "试卷的链接已损坏：{id} 与 A 卷中对应的题目不属于同一情形。"
                    ));
                }
                if exam.rows[..index].iter().any(|other| pool.has(other) && other.names.get(version) == Some(name)) {
                    return Err(say!(
                        lang,
                        "The exam’s link is damaged: one version has {id} twice.",
                        "试卷的链接已损坏：{id} 在同一套试卷中出现了两次。"
                    ));
                }
            }
        }
        Ok(())
    }
}
