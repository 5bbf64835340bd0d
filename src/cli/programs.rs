//! `netsplit grade`: the hand-ins that are programs.

use super::interpreter::Interpreter;
use super::words::{lang, say};
use super::{Failure, interrupt};
use crate::homework::check::Checked;
use crate::homework::code::{Code, Judge};
use crate::homework::intake::HandIn;
use indicatif::ProgressBar;
use std::ops::Range;

/// Checks programs. The interpreter is loaded for the first that has to be run.
pub(super) struct Programs<'a> {
    site: Option<&'a [u8]>,
    seeds: Range<u64>,
    interpreter: Option<Interpreter>,
    judge: Judge,
    /// Whose programs the host failed to check.
    pub unchecked: Vec<String>,
}

impl<'a> Programs<'a> {
    pub fn new(site: Option<&'a [u8]>, seeds: Range<u64>) -> Self {
        Self {
            site,
            judge: Judge::new(seeds.clone(), lang()),
            seeds,
            interpreter: None,
            unchecked: Vec::new(),
        }
    }

    /// The result of a hand-in; `None` after a Ctrl-C, since fewer runs are no verdict.
    pub fn check(
        &mut self,
        hand_in: &HandIn,
        code: &Code,
        bar: &ProgressBar,
    ) -> Result<Option<Checked>, Failure> {
        if let Some(checked) = self.judge.known(hand_in, code) {
            return Ok(Some(checked));
        }
        let interpreter = match &mut self.interpreter {
            Some(interpreter) => interpreter,
            none => none.insert(bar.suspend(|| Interpreter::load(self.site))?),
        };
        let (id, count) = (code.assignment.id, self.seeds.end - self.seeds.start);
        let on_run = |runs| {
            bar.set_message(say!(
                "{id}, run {runs} of {count}",
                "{id}，第 {runs} 次运行，共 {count} 次"
            ));
        };
        let before = bar.message();
        let done = interpreter.check(code.assignment, &code.source, &self.seeds, &on_run);
        bar.set_message(before);
        Ok(match done {
            _ if interrupt::is_asked() => None,
            Some((program, report)) => Some(self.judge.enter(hand_in, code, &program, &report)),
            None => {
                self.unchecked.push(hand_in.row.cells[0].clone());
                Some(self.judge.unchecked(hand_in, code))
            }
        })
    }
}
