//! `netsplit_workshop`, as released.

use engine::i18n::{Lang, Text};
use engine::sim::{Input, Micros};
use kit::session::{LinkError, Session};
use python::Python;
use std::ops::Range;
use workshop::{
    Assignment, Block, Calm, Checker, CodeLink, Cost, Failure, Listed, Program, Report, Scenario, Sheet, SourceError,
    Unavailable,
};

items!([] workshop {
    const ASSIGNMENTS: [Assignment]; const ID: &str; const LISTED: [Listed]; const PRINTED: &str;
    const RUNS_DEFAULT: u64; const SOURCE_BYTES_MAX: usize;
    fn check(&Checker, Range<u64>, &mut dyn FnMut(u64)) -> Result<Report, Unavailable>;
    fn clean_source(&str) -> Result<String, SourceError>; fn line_of(&Text) -> Option<u32>;
});
fields!([] Assignment { id: &'static str, starter: &'static str, costs: &'static [Cost] });
members!([] Assignment {
    fn named(&str) -> Option<&'static Assignment>; fn listed(&Assignment) -> &'static Listed;
    fn sheet(&Assignment, Lang) -> Sheet; fn properties(&Assignment) -> _;
    fn headline(&Assignment, &str) -> &'static Text;
});
fields!([] Block { is_item: bool, text: &'static str });
fields!([] Calm { costs: Vec<u32>, failure: Option<Failure> });
members!([] Checker {
    fn new(&'static Assignment, Program) -> Checker; fn calm(&Checker) -> Result<Calm, Unavailable>;
    fn fails(&Checker, u64) -> Result<bool, Unavailable>;
    fn violated(&Checker, u64) -> Result<Option<&'static str>, Unavailable>;
    fn failure(&Checker, u64) -> Result<Option<Failure>, Unavailable>;
});
fields!([] CodeLink { assignment: &'static Assignment, source: String, is_same_language: bool });
members!([] CodeLink {
    fn read(&str) -> Result<CodeLink, LinkError>; fn load(&CodeLink, &Program) -> Result<Box<dyn Session>, LinkError>;
});
fields!([] Cost { reference: u32, limit: u32 });
members!([] Cost { fn id(&Cost) -> &'static str; fn label(&Cost, &Assignment) -> Text; });
fields!([] Failure { property: String, name: Text, why: Text, scenario: Scenario });
fields!([] Listed { id: &'static str, lesson: &'static str, title: Text });
members!([] Listed { fn hash(&Listed) -> String; });
members!([] Program { fn new(&Python, &str) -> Result<Program, SourceError>; fn source(&Program) -> &str; });
fields!([] Report { runs: u64, costs: Vec<u32>, failure: Option<Failure> });
members!([] Report { fn new(u64, Vec<u32>, Option<Failure>) -> Report; fn verdict(&Report, Lang) -> String; });
fields!([] Scenario { seed: u64, is_busy: bool, acts: Vec<(Micros, Input)>, until: Micros });
members!([] Scenario {
    fn fresh(u64) -> Scenario; fn of(&dyn Session) -> (Scenario, bool);
    fn play(&Scenario, &'static Assignment, &Program) -> Box<dyn Session>;
});
fields!([] Sheet { blocks: Vec<Block>, hints: Vec<&'static str> });
variants!([] SourceError { TooLong(usize), NotText });
members!([] SourceError { fn words(SourceError, Lang) -> String; });
