//! Checks the Python programs that a class handed in, one run at a time, so that progress is reported between runs.

use crate::homework::check::Checked;
use crate::homework::code::{Code, Judge};
use crate::homework::intake::HandIn;
use crate::i18n::Lang;
use python::Python;
use std::ops::Range;
use workshop::{Checker, Report};

/// Why a hand-in has no result.
pub enum Halt {
    /// The interpreter could not be loaded. The value is the result to show if the caller does not try again.
    NoPython(Box<Checked>),
    /// `on_run` asked to stop.
    Cancelled,
}

/// Checks programs. It fetches the interpreter when the first program has to be run.
pub struct Programs {
    seeds: Range<u64>,
    python: Option<Python>,
    is_fetched: bool,
    judge: Judge,
    lang: Lang,
}

impl Programs {
    pub fn new(seeds: Range<u64>, lang: Lang) -> Self {
        Self { judge: Judge::new(seeds.clone(), lang), seeds, lang, python: None, is_fetched: false }
    }

    /// The result of a hand-in. `on_run` is told how many runs have passed, and says whether to go on.
    pub async fn check(
        &mut self,
        hand_in: &HandIn,
        code: &Code,
        mut on_run: impl AsyncFnMut(u64) -> bool,
    ) -> Result<Checked, Halt> {
        if let Some(checked) = self.judge.known(hand_in, code) {
            return Ok(checked);
        }
        if !std::mem::replace(&mut self.is_fetched, true) {
            self.python = crate::ui::browser::python::start(crate::ui::browser::python::PAGE_INSTANCES).await;
        }
        let Some(python) = &self.python else {
            let why = self.lang.pick(
                "Python could not be loaded; reload the page, and try again",
                "未能加载 Python；请刷新页面后重试",
            );
            let row = self.judge.without_python(hand_in, code, why);
            return Err(Halt::NoPython(Box::new(row)));
        };
        let Some(program) = code.compile(python) else {
            return Ok(self.judge.unchecked(hand_in, code));
        };
        let checker = Checker::new(code.assignment, program.clone());
        let Ok(fault_free) = checker.calm() else {
            return Ok(self.judge.unchecked(hand_in, code));
        };
        let mut report = Report::new(0, fault_free.costs, fault_free.failure);
        for seed in self.seeds.clone() {
            if report.failure.is_some() {
                break;
            }
            if !on_run(report.runs).await {
                return Err(Halt::Cancelled);
            }
            report.runs += 1;
            // `failure` shrinks only a run that fails, so calling it for every seed costs nothing extra.
            let Ok(failure) = checker.failure(seed) else {
                return Ok(self.judge.unchecked(hand_in, code));
            };
            report.failure = failure;
        }
        Ok(self.judge.enter(hand_in, code, &program, &report))
    }
}
