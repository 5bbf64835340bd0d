//! A lesson's prose and source, rendered as the site's build does it.

use crate::Tested;
use engine::i18n::Lang;
use netsplit_press::code::{self, Source};
use netsplit_press::glossary::Glossary;
use netsplit_press::prose::{FILES, Text};

/// A section of prose: its name, its title, and its body as HTML.
pub type Told = (&'static str, &'static str, &'static str);

/// A lesson's rendered prose. Both arrays have English first, and then Chinese.
pub(crate) struct Prose {
    texts: &'static [Text; 2],
    sections_by_lang: [Vec<Told>; 2],
}

impl Tested {
    /// Its terms.
    pub fn glossary(&self) -> Glossary {
        let glossary = Glossary::parse("glossary.txt", &self.read("glossary.txt"));
        glossary.unwrap_or_else(|problem| panic!("{problem}"))
    }

    fn rendered(&self) -> &Prose {
        self.prose.get_or_init(|| {
            let text = |index: usize| {
                let file = format!("{}.md", FILES[index].1);
                let text = netsplit_press::text(self.about.id, &self.glossary(), index, (&file, &self.read(&file)));
                text.unwrap_or_else(|problem| panic!("{problem}"))
            };
            // It lasts as long as the test program.
            let texts: &'static [Text; 2] = Box::leak(Box::new([0, 1].map(text)));
            let sections_by_lang = texts.each_ref().map(|text| {
                let sections = text.sections.iter();
                sections.map(|section| (&*section.id, &*section.title, &*section.html)).collect()
            });
            Prose { texts, sections_by_lang }
        })
    }

    /// Its prose in English and in Chinese.
    pub fn texts(&self) -> &[Text; 2] {
        self.rendered().texts
    }

    /// The sections of its prose, in order.
    pub fn prose(&self, lang: Lang) -> &[Told] {
        &self.rendered().sections_by_lang[lang.pick(0, 1)]
    }

    /// The source of its protocol, as the Code tab shows it.
    pub fn source(&self) -> Source {
        code::of_lesson(self.folder()).unwrap_or_else(|problem| panic!("{problem}"))
    }
}
