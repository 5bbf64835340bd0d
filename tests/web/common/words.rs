//! What the lessons say, rendered as the site's build renders it.

use netsplit::i18n::Lang;
use netsplit::lessons::Section;
use netsplit_press::glossary::Glossary;
use netsplit_press::prose::FILES;
use std::collections::BTreeMap;
use std::sync::Mutex;

/// The prose of a lesson.
pub fn of(lesson: &str, lang: Lang) -> &'static [Section] {
    static RENDERED: Mutex<BTreeMap<(String, &str), &[Section]>> = Mutex::new(BTreeMap::new());
    let mut all = RENDERED.lock().expect("a page has one thread");
    let entry = all.entry((lesson.to_owned(), lang.tag()));
    entry.or_insert_with(|| rendered(lesson, lang.tag()))
}

fn rendered(lesson: &str, tag: &str) -> &'static [Section] {
    let glossary = Glossary::parse(lesson, &read(lesson, "glossary.txt")).expect("it is sound");
    let index = FILES.iter().position(|file| file.1 == tag);
    let source = read(lesson, &format!("{tag}.md"));
    let text = netsplit_press::text(lesson, &glossary, index.expect("a language"), (tag, &source));
    let sections = text.expect("it is sound").sections.leak().iter();
    let sections = sections.map(|section| (&*section.id, &*section.title, &*section.html));
    sections.collect::<Vec<_>>().leak()
}

/// (lesson, file, content) of the prose and the records, as they were when the tests were compiled.
pub const INCLUDED: &[(&str, &str, &str)] = include!(concat!(env!("OUT_DIR"), "/files.rs"));

fn read(lesson: &str, file: &str) -> String {
    let entry = netsplit::lessons::find(lesson).expect("the lesson is there");
    testkit::Tested::included(entry, INCLUDED).read(file)
}
