//! `netsplit_press`, as released.

use netsplit_press::{code, formula, glossary, looks, prose, rust};
use netsplit_press::code::{Cite, Function, Papers, Source};
use netsplit_press::glossary::{Form, Glossary, Kind, Term};
use netsplit_press::looks::Look;
use netsplit_press::marks::Forms;
use netsplit_press::prose::{Heading, Section, Text};
use netsplit_press::rust::Function as RustFunction;
use std::ops::Range;
use std::path::{Path, PathBuf};

const _: () = { use netsplit_press::marks; };
items!([] netsplit_press {
    const KIT: &str; fn glossaries(&Path) -> Result<Vec<(String, Glossary)>, String>;
    fn records(&Path) -> Result<String, String>; fn runs(&Path) -> Result<Vec<(String, String)>, String>;
    fn sources(&Path) -> Result<Vec<PathBuf>, String>; fn stored_runs(&Path) -> Result<String, String>;
    fn text(&str, &Glossary, usize, (&str, &str)) -> Result<Text, String>; fn texts(&Path) -> Result<Vec<Text>, String>;
});
items!([] code {
    fn of_lesson(&Path) -> Result<Source, String>; fn source(&Path, &str) -> Result<Option<Source>, String>;
});
fields!([] Cite { label: String, url: String });
fields!([] Function { file: String, name: String, cites: Vec<Cite> });
members!([] Papers { fn of(&str) -> Papers; fn cites(&Papers, &str) -> Vec<Cite>; });
fields!([] Source { html: String, functions: Vec<Function> });
members!([] Source { fn file(&Source) -> String; fn function(&Source, &str) -> Option<&Function>; });
items!([] formula { const INLINE_MAX: usize; fn html(&str, bool) -> Result<String, String>; });
items!([] glossary { const ON_STAGE: [&str]; });
fields!([] Form { words: String, on_request: bool });
fields!([] Glossary { file: String, terms: Vec<Term>, kinds: Vec<Kind>, plain: [Vec<String>; 2] });
members!([] Glossary {
    fn parse(&str, &str) -> Result<Glossary, String>; fn on_stage(&Glossary, usize) -> [(&'static str, String); 2];
    fn is_used(&Glossary, &str, &[Section]) -> Result<(), String>;
});
fields!([] Kind { letters: String, shape: String, term: String, names: [String; 2] });
fields!([] Term { name: String, look: Look, forms: [Vec<Form>; 2], on_stage: &'static str, line: usize });
items!([] looks {
    const COLOURS: [(&str, &str)]; const SHAPES: [(&str, &str)];
    fn sheet(&[(String, Glossary)]) -> Result<String, String>;
});
fields!([] Look { colour: &'static str, shape: &'static str });
members!([] Look { fn named(&str, &str) -> Result<Look, String>; });
members!([] Forms<'_> {
    fn new(&Glossary, usize) -> Forms<'_>;
    fn mark(&Forms<'_>, &[(_, Range<usize>)], bool) -> Result<(Vec<(_, Range<usize>)>, Vec<String>), (usize, String)>;
});
items!([] prose {
    const FILES: [(&str, &str)]; fn lesson_name(&Path) -> Result<String, String>;
    fn sections(&str, &str, &Forms<'_>) -> Result<Vec<Section>, String>; fn tables(&[Text]) -> String;
});
fields!([] Heading { level: u8, id: String });
fields!([] Section { id: String, title: String, html: String, headings: Vec<Heading>, terms: Vec<String> });
members!([] Section { fn plain((&str, String)) -> Section; });
fields!([] Text { lesson: String, lang: &'static str, tag: &'static str, sections: Vec<Section> });
members!([] Text { fn files(&Text) -> [String; 2]; });
items!([] rust {
    fn escaped(&str) -> String; fn file_doc(&str) -> _; fn functions(&str) -> Vec<RustFunction>;
    fn highlighted(&str) -> String; fn without_tests(&str) -> String;
});
fields!([] RustFunction { name: String, doc: String, at: Range<usize> });
