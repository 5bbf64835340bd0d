//! Homework that is a program. One good run shows nothing, so only the source counts, and it is checked on the
//! teacher's seeds. The caller has the interpreter and makes the runs, in threads or between frames.

pub use crate::intake::programs::{signed_source, source};
pub use crate::syntax::carries_code;

use super::check::Checked;
use super::grade::{Grade, play};
use crate::hand_in::HandIn;
use core::ops::Range;
use engine::i18n::{Lang, say};
use kit::session::words::link_value;
use python::Python;
use std::collections::{BTreeMap, BTreeSet};
use workshop::{Assignment, CodeLink, ID, Program, Report, Scenario};
use xxhash_rust::xxh64::Xxh64;

/// The version of the language, as reports name it.
pub fn language() -> String {
    format!("{:08x}", python::language())
}

/// All that a verdict depends on, besides the program.
pub fn conditions(seeds: &Range<u64>, lang: Lang) -> String {
    let language = language();
    say!(lang, "seeds {seeds:?}, language version {language}", "种子 {seeds:?}，语言版本 {language}")
}

/// Why there is no verdict when the host fails.
pub fn unavailable(lang: Lang) -> String {
    say!(
        lang,
        "the program was not checked: Python ran out of memory or stack on this machine; try again, or elsewhere",
        "程序未能检查：Python 在这台机器上耗尽了内存或栈；请重试，或换一台机器"
    )
}

/// Whose programs were not checked: a line for each reason.
pub fn losses(checked: &[Checked], lang: Lang) -> Vec<String> {
    let mut names = BTreeMap::<&str, BTreeSet<&str>>::new();
    for one in checked.iter().filter(|one| one.is_unchecked) {
        let names = names.entry(&one.grade.why).or_default();
        names.insert(&one.grade.name);
    }
    let line = |(why, names): (&str, BTreeSet<&str>)| {
        let names = Vec::from_iter(names).join(lang.pick(", ", "、"));
        say!(lang, "{names}: {why}", "{names}：{why}")
    };
    names.into_iter().map(line).collect()
}

/// A program that was handed in.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs)]
pub struct Code {
    /// What it is handed in for.
    pub assignment: &'static Assignment,
    pub source: String,
    /// Why it is not to be run.
    refusal: Option<String>,
    /// Whether it came in a link of release 0.1.1, and so was written for that release's Python.
    is_released: bool,
}

impl Code {
    /// The program of a hand-in; `None` if that is a run, for [`crate::check::Checker`].
    pub fn of(hand_in: &HandIn, lang: Lang) -> Option<Self> {
        let [_, task, link] = &hand_in.row.cells;
        let named = task.strip_prefix(ID).and_then(|id| id.strip_prefix('/'));
        let named = named.and_then(Assignment::named);
        if let Some(file) = &hand_in.program {
            return Some(Self {
                assignment: named?,
                source: file.clone().unwrap_or_default(),
                refusal: file.clone().err(),
                is_released: false,
            });
        }
        let link = Some(link_value(link)).filter(|link| carries_code(link))?;
        let link = CodeLink::read(link).ok()?;
        let own = link.assignment.id;
        let refusal = (named.is_none() && !task.is_empty()).then(|| {
            say!(
                lang,
                "the link carries a program for `{ID}/{own}`, but the task is `{task}`",
                "链接带的是 `{ID}/{own}` 的程序，任务却是 `{task}`"
            )
        });
        // Under release 0.1.1's Python, a program could fake the answer of `can_commit`. One that has this name in a
        // string is therefore run with the current Python.
        let quotes_can_commit = ["can_commit\"", "can_commit'"].iter().any(|it| link.source.contains(it));
        Some(Self {
            assignment: named.unwrap_or(link.assignment),
            is_released: link.is_released && !quotes_can_commit,
            source: link.source,
            refusal,
        })
    }

    /// Its program, in the language that it was written for. `None` if the host cannot run it.
    pub fn compile(&self, python: &Python) -> Option<Program> {
        let program = Program::new(python, &self.source).ok()?;
        if self.is_released { program.released() } else { Some(program) }
    }

    fn key(&self) -> (&'static str, String, bool) {
        (self.assignment.id, self.source.clone(), self.is_released)
    }

    fn unchecked(&self, hand_in: &HandIn, why: String) -> Checked {
        Checked {
            is_unchecked: true,
            // In the marks, a note on copying would take the place of the reason.
            print: None,
            ..self.unsolved(hand_in, why)
        }
    }

    /// Its row before there is a verdict.
    fn unsolved(&self, hand_in: &HandIn, why: String) -> Checked {
        let task = format!("{ID}/{}", self.assignment.id);
        let own = self.refusal.is_none().then(|| fingerprint(&self.source));
        let grade = Grade { name: hand_in.row.cells[0].clone(), task: task.clone(), solved: false, why, run: None };
        Checked {
            task: Some(task),
            // Those who hand in the starter, or nothing, have not copied from each other.
            print: own.filter(|own| ![fingerprint(self.assignment.starter), fingerprint("")].contains(own)),
            is_program: true,
            ..Checked::unplayed(hand_in, grade)
        }
    }
}

/// A fingerprint for detecting copies. It ignores blank lines and comment lines.
fn fingerprint(source: &str) -> u64 {
    let mut hash = Xxh64::new(0);
    for line in source.lines().map(str::trim_end) {
        if !line.is_empty() && !line.trim_start().starts_with('#') {
            hash.update(line.as_bytes());
            hash.update(b"\n");
        }
    }
    hash.digest()
}

/// Turns checks into rows, and remembers them, so that each distinct program is run once.
pub struct Judge {
    seeds: Range<u64>,
    lang: Lang,
    /// Cached results. The key has the whole source, since a student could forge a passing program's hash.
    known: BTreeMap<(&'static str, String, bool), Checked>,
}

impl Judge {
    /// A judge of programs that are checked on these seeds.
    pub const fn new(seeds: Range<u64>, lang: Lang) -> Self {
        let known = BTreeMap::new();
        Self { seeds, lang, known }
    }

    /// The result for a refused or already checked program; `None` if it has to be run.
    pub fn known(&self, hand_in: &HandIn, code: &Code) -> Option<Checked> {
        if let Some(why) = &code.refusal {
            return Some(code.unsolved(hand_in, why.clone()));
        }
        let mut checked = self.known.get(&code.key())?.clone();
        (checked.student, checked.file, checked.source) = (hand_in.student, hand_in.file, hand_in.source);
        checked.grade.name.clone_from(&hand_in.row.cells[0]);
        checked.label.clone_from(&hand_in.label);
        Some(checked)
    }

    /// The result of a hand-in whose program was checked. Its link leads to the shrunk failure, or else to the program.
    pub fn enter(&mut self, hand_in: &HandIn, code: &Code, program: &Program, report: &Report) -> Checked {
        let (lang, conditions) = (self.lang, conditions(&self.seeds, self.lang));
        let verdict = report.verdict(lang);
        let why = say!(lang, "{verdict} ({conditions})", "{verdict}（{conditions}）");
        let mut checked = code.unsolved(hand_in, why.clone());
        if let Some(failure) = &report.failure {
            let mut run = failure.scenario.play(code.assignment, program);
            let (property, what) = (&failure.property, failure.why.get(lang));
            checked.grade.why = say!(lang, "{why}: {property}: {what}", "{why}：{property}：{what}");
            checked.link = run.link().ok();
            checked.grade.run = Some(play(run.as_mut()));
            checked.property = Some(property.clone());
        } else {
            let run = Scenario::fresh(self.seeds.start).play(code.assignment, program);
            checked.link = run.link().ok();
            checked.grade.solved = true;
        }
        self.known.insert(code.key(), checked.clone());
        checked
    }

    /// The row of a hand-in that the host failed to check.
    pub fn unchecked(&self, hand_in: &HandIn, code: &Code) -> Checked {
        code.unchecked(hand_in, unavailable(self.lang))
    }

    /// The row of a hand-in for which there is no interpreter. `why` says what to do about that.
    pub fn without_python(&self, hand_in: &HandIn, code: &Code, why: &str) -> Checked {
        let why = say!(self.lang, "the program was not checked: {why}", "程序未能检查：{why}");
        code.unchecked(hand_in, why)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::intake::Intake;

    #[test]
    fn a_known_program_keeps_nothing_of_its_first_hand_in() {
        let mut intake = Intake::new(&[], Lang::En);
        for path in ["ada/raft.py", "bo/raft.py"] {
            intake.add(path, b"pass").unwrap();
        }
        let mut hand_ins = intake.finish().hand_ins;
        hand_ins[0].label.words.push_str("model answer");
        let code = Code::of(&hand_ins[0], Lang::En).unwrap();
        let mut judge = Judge::new(0..1, Lang::En);
        judge.known.insert(code.key(), code.unsolved(&hand_ins[0], String::new()));
        assert_eq!(judge.known(&hand_ins[1], &code), Some(code.unsolved(&hand_ins[1], String::new())));
    }

    #[test]
    fn what_the_host_failed_to_check_is_a_loss_and_a_refused_file_is_none() {
        let mut intake = Intake::new(&[], Lang::En);
        for (name, text) in [("ada", "pass"), ("bo", "pass"), ("cy", "\0")] {
            let path = format!("{name}/raft.py");
            intake.add(&path, text.as_bytes()).unwrap();
        }
        let judge = Judge::new(0..1, Lang::En);
        let row = |hand_in: &HandIn| {
            let code = Code::of(hand_in, Lang::En).unwrap();
            let known = judge.known(hand_in, &code);
            known.unwrap_or_else(|| judge.unchecked(hand_in, &code))
        };
        let rows: Vec<Checked> = intake.finish().hand_ins.iter().map(row).collect();
        let expect = format!("ada, bo: {}", unavailable(Lang::En));
        assert_eq!(losses(&rows, Lang::En), [expect]);
    }
}
