//! `netsplit_homework`, as released.

use engine::i18n::Lang;
use homework::{Grade, Row, Solved, code, course, file, gradebook, intake, query, scorm, seat};
use homework::check::{Checked, Checker};
use homework::code::{Code, Judge};
use homework::course::{Chosen, Course, Part, Trouble};
use homework::file::{Homework, Refusal};
use homework::gradebook::Gradebook;
use homework::intake::{HandIn, Intake, Note, Pile, Student, TaskName};
use homework::marks::{Copied, Finding, Mark, Marks, Rules};
use homework::scorm::Package;
use homework::seat::Seat;
use homework::syllabus::Syllabus;
use kit::entry::Entry;
use std::ops::Range;
use workshop::{Assignment, Program, Report, SourceError};

const _: () = { use homework::{check, marks, syllabus}; };
items!([] homework {
    const COLUMNS: [&str]; fn grade(&Row, fn(&str) -> Option<&'static Entry>, Lang) -> Grade; fn is_name(&str) -> bool;
    fn known(&str, &str) -> Option<&str>; fn merge(&mut Vec<Solved>, &[Solved]) -> usize;
    fn read(&str, &[u8], Lang) -> Result<Vec<Row>, String>; fn read_kept(&str) -> Vec<Solved>;
    fn submission(&str, &str, &str, &str) -> String; fn warning(&[Row], Lang) -> Option<String>;
    fn write_kept(&[Solved]) -> String;
});
items!([A1: IntoIterator<Item = &'static str>] [where A1: 'static] homework { fn csv(A1) -> String; });
fields!([] Grade { name: String, task: String, solved: bool, why: String, run: Option<_> });
members!([] Grade { fn cells(&Grade) -> [String; 7]; });
fields!([] Row { cells: [String; 3], is_damaged: bool });
fields!([] Solved { id: String, link: Option<String> });
fields!([] Checked { student: usize, file: usize, grade: Grade, task: Option<String>, link: Option<String> });
members!([] Checked {
    fn is_program(&Checked) -> bool; fn is_unchecked(&Checked) -> bool; fn property(&Checked) -> Option<&str>;
    fn program_address(&Checked) -> Option<String>;
});
members!([] Checker {
    fn new(fn(&str) -> Option<&'static Entry>, &[&str], Lang) -> Checker; fn check(&Checker, &HandIn) -> Vec<Checked>;
});
items!([] code {
    fn carries_code(&str) -> bool; fn conditions(&Range<u64>, Lang) -> String; fn language() -> String;
    fn losses(&[Checked], Lang) -> Vec<String>; fn source(&[u8]) -> Result<String, SourceError>;
    fn unavailable(Lang) -> String;
});
fields!([] Code { assignment: &'static Assignment, source: String });
members!([] Code { fn of(&HandIn, Lang) -> Option<Code>; });
members!([] Judge {
    fn new(Range<u64>, Lang) -> Judge; fn known(&Judge, &HandIn, &Code) -> Option<Checked>;
    fn enter(&mut Judge, &HandIn, &Code, &Program, &Report) -> Checked; fn unchecked(&Judge, &HandIn, &Code) -> Checked;
    fn without_python(&Judge, &HandIn, &Code, &str) -> Checked;
});
items!([] course { const TITLE_CHARS_MAX: usize; });
fields!([] Chosen { lesson: String, tasks: Option<Vec<String>>, variants: Option<Vec<String>> });
members!([] Chosen {
    fn all(&str) -> Chosen; fn has_task(&Chosen, &str) -> bool; fn has_variant(&Chosen, &str) -> bool;
});
fields!([] Course { title: String, lang: Option<Lang>, lessons: Vec<Chosen> });
members!([] Course { fn read(&str) -> Result<Course, Trouble>; fn query(&Course) -> String; });
members!([] Part {
    fn of(&str, &str) -> Option<Part>; fn query(&Part) -> &str; fn title(&Part) -> Option<&str>;
    fn has_task(&Part, &str) -> bool; fn has_variant(&Part, &str) -> bool; fn has_story(&Part, &str) -> bool;
    fn hides_solutions(&Part) -> bool;
});
variants!([] Trouble { Damaged, Newer });
items!([] file {
    const BYTES_MAX: usize; fn read(&str) -> Result<Homework, Refusal>;
    fn submissions(&str) -> Result<Vec<[String; 3]>, Refusal>; fn write(&Homework) -> String;
});
fields!([] Homework { name: String, lessons: Vec<(String, Vec<Solved>)> });
variants!([] Refusal { Oversized, Foreign, Newer, Damaged });
items!([] gradebook { const BYTES_MAX: usize; });
members!([] Gradebook {
    fn read(&[u8], Lang) -> Result<Gradebook, String>; fn columns(&Gradebook) -> &[String];
    fn column(&Gradebook, Option<&str>, Lang) -> Result<usize, String>; fn filled(&Gradebook, usize, &Marks) -> String;
});
items!([] intake {
    const DEPTH_MAX: usize; const FILES_MAX: usize; const FILE_BYTES_MAX: u64; const UNPACKED_BYTES_MAX: u64;
    fn is_systems_own(&str) -> bool;
});
fields!([] HandIn { student: usize, file: usize, row: Row, names_task: bool });
members!([] Intake<'_> {
    fn new(&[TaskName], Lang) -> Intake<'_>; fn with_assignments(Intake<'_>, &[String]) -> Intake<'_>;
    fn add(&mut Intake<'_>, &str, &[u8]) -> Result<(), String>; fn finish(Intake<'_>) -> Pile;
});
fields!([] Note { words: String, is_loss: bool });
fields!([] Pile { students: Vec<Student>, files: Vec<String>, hand_ins: Vec<HandIn>, notes: Vec<Note> });
fields!([] Student { name: String, ids: Vec<String> });
fields!([] TaskName { lesson: String, id: String, titles: Vec<String> });
members!([] TaskName { fn new(&str, &str, Vec<String>) -> TaskName; });
variants!([] Copied { Site, Class });
fields!([] Finding { is_solved: bool, counts: bool, copied: Option<Copied>, remark: Option<String> });
members!([] Finding {
    fn grade(&Finding, &Checked, Lang) -> Grade; fn cells(&Finding, &Checked, Lang) -> [String; 7];
});
fields!([] Mark {
    name: String, id: String, hand_ins: Vec<Option<usize>>, total: u32, notes: Vec<String>, is_absent: bool,
    row: Option<usize>,
});
fields!([] Marks { tasks: Vec<String>, findings: Vec<Finding>, marks: Vec<Mark> });
members!([] Marks {
    fn of(&[Student], &[Checked], &Rules, Option<&Gradebook>, Lang) -> Marks; fn csv(&Marks) -> String;
    fn unfilled(&Marks, Lang) -> Vec<String>; fn copies(&Marks, Lang) -> Option<String>;
});
fields!([] Rules { tasks: Vec<String>, key: Option<String>, counts_sites: bool });
items!([] query {
    fn decoded(&str) -> Option<String>; fn encoded(&str) -> String; fn value(&str, &str) -> Option<&str>;
});
items!([] scorm { const LAUNCH: &str; });
members!([] Package { fn add(&mut Package, &str, &[u8]) -> Option<()>; fn finish(Package, &str) -> Option<Vec<u8>>; });
items!([] seat { fn signed(&str, &str) -> String; fn unsigned(&str) -> (&str, Option<&str>); });
members!([] Seat { fn of(&str, &str) -> Seat; fn seed(Seat, u64) -> u64; fn has(Seat, u64) -> bool; });
fields!([] Syllabus {
    course: Course, stories: Vec<(String, Vec<String>)>, key: Option<String>, hides_solutions: bool,
    assignments: Vec<String>,
});
members!([] Syllabus {
    fn read(&str) -> Result<Syllabus, Trouble>; fn is_empty(&Syllabus) -> bool;
    fn of_link(&str) -> Result<Syllabus, Trouble>; fn query(&Syllabus) -> String;
    fn rules(&Syllabus, fn(&str) -> Option<&'static Entry>, &[Checked]) -> Rules;
    fn lacking(&Syllabus, fn(&str) -> Option<&'static Entry>, fn(&str) -> Vec<&'static str>) -> Vec<String>;
    fn has_story(&Syllabus, &str, &str) -> bool;
});
