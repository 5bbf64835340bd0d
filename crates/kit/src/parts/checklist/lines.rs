//! Evaluates the lines of a task's checklist once: either to grade a step, or to display them.
//!
//! For each line, the macro calls `needs`, evaluates the line's test if so, and passes the result to `check`. It goes
//! from the last line to the first. The last is usually a rare event, so grading can skip most tests.

use engine::checks::TaskCondition;
use engine::i18n::Lang;
use engine::sim::Micros;

/// When a line holds: see [`checklist`](crate::checklist!).
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum LineKind {
    /// It holds while its test is true.
    Now,
    /// It holds from the first step at which its test is true.
    Once,
    /// It holds until the first step at which its test is true, and is then lost for good.
    Never,
    /// Like `Now`, but only a hint: it also holds whenever the line below it does.
    Milestone,
    /// Like `Once`, but only a hint in the same way.
    MilestoneOnce,
}

/// The state that a checklist keeps between steps.
#[derive(Copy, Clone, Hash, Default)]
pub(super) struct History {
    /// A bit for each line that asks whether something has ever been true.
    happened: u32,
    /// Since when all lines have held, if they have to last.
    since: Option<Micros>,
}

/// One pass over the lines of a checklist.
#[doc(hidden)]
pub struct Lines {
    history: History,
    now: Micros,
    /// The language in which the lines are displayed; `None` if this pass grades a step instead.
    lang: Option<Lang>,
    /// The present line's bit in the history.
    bit: u32,
    all_hold: bool,
    /// Whether the line below the current one holds. That line was checked just before.
    next_holds: bool,
    /// How long all lines must hold together, if the checklist requires that.
    span: Option<Micros>,
    shown: Vec<TaskCondition>,
}

impl Lines {
    pub(super) fn new(history: History, now: Micros, lang: Option<Lang>) -> Self {
        Self { history, now, lang, bit: 1, all_hold: true, next_holds: false, span: None, shown: Vec::new() }
    }

    /// Whether the present line's test has to be evaluated.
    pub fn needs(&self, kind: LineKind) -> bool {
        let is_shown = self.lang.is_some();
        match kind {
            LineKind::Now => is_shown || self.all_hold,
            // It holds whenever the next line does, so it never decides.
            LineKind::Milestone => is_shown,
            // The other kinds are read from the history, so grading tests them only until they first come true.
            _ => !is_shown && self.history.happened & self.bit == 0,
        }
    }

    /// Records the result of the current line's test. Returns the language if the line is being displayed.
    pub fn check(&mut self, kind: LineKind, mut is_true: bool) -> Option<Lang> {
        let is_remembered = !matches!(kind, LineKind::Now | LineKind::Milestone);
        if is_remembered {
            self.history.happened |= if is_true { self.bit } else { 0 };
            is_true = self.history.happened & self.bit != 0;
            self.bit <<= 1;
        }
        // From here on, `next_holds` is this line's result, ready for the line above.
        if matches!(kind, LineKind::Milestone | LineKind::MilestoneOnce) {
            self.next_holds |= is_true;
        } else {
            self.next_holds = if kind == LineKind::Never { !is_true } else { is_true };
            self.all_hold &= self.next_holds;
        }
        let lang = self.lang?;
        self.shown.push(TaskCondition::new(self.next_holds, String::new()));
        self.set_lost(kind == LineKind::Never);
        Some(lang)
    }

    /// Like `check`, for a line that holds once `span` has passed after `since`.
    pub fn wait(&mut self, since: Option<Micros>, span: Micros) -> Option<Lang> {
        let lang = self.check(LineKind::Now, since.is_some_and(|since| self.now >= since + span))?;
        self.shown.last_mut()?.wait = Some((span, since));
        Some(lang)
    }

    /// Requires all other lines to hold together for `span`.
    pub fn lasts(&mut self, span: Micros) {
        self.span = Some(span);
        if self.lang.is_some() {
            self.wait(self.history.since, span);
        }
    }

    /// Sets the text of the line that was checked last.
    pub fn set_words(&mut self, words: String) {
        if let Some(line) = self.shown.last_mut() {
            line.words = words;
        }
    }

    /// Like `set_words`, from a fixed English and Chinese text.
    pub fn set_text(&mut self, lang: Lang, [en, zh]: &[&str; 2]) {
        self.set_words(lang.pick(*en, *zh).to_owned());
    }

    /// Sets whether the line that was checked last can no longer be met.
    pub fn set_lost(&mut self, is_lost: bool) {
        if let Some(line) = self.shown.last_mut() {
            line.is_lost = is_lost && !line.is_met;
        }
    }

    /// Sets the time at which the line that was checked last will be met just by waiting.
    pub fn set_due(&mut self, at: Option<Micros>) {
        if let Some(line) = self.shown.last_mut() {
            line.met_at = at.filter(|at| !line.is_met && *at > self.now);
        }
    }

    /// Ends the grading of a step: updates the history, and tells whether the goal is met.
    pub(super) fn conclude(self, history: &mut History) -> bool {
        *history = self.history;
        let Some(span) = self.span else { return self.all_hold };
        history.since = self.all_hold.then(|| history.since.unwrap_or(self.now));
        history.since.is_some_and(|since| self.now - since >= span)
    }

    pub(super) fn into_shown(mut self) -> Vec<TaskCondition> {
        self.shown.reverse();
        self.shown
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checklist_lines;

    /// Grades one step a second. Returns a character for each line after each step: `+` met, `-` not met, `x`
    /// impossible. A final `!` means solved.
    fn checkboxes(steps: &[&str], list: fn(&str, &mut Lines)) -> Vec<String> {
        let mut history = History::default();
        let after = |(second, step): (u64, &&str)| {
            let [mut graded, mut shown] =
                [None, Some(Lang::En)].map(|lang| Lines::new(history, Micros::from_s(second), lang));
            list(step, &mut graded);
            let is_solved = graded.conclude(&mut history);
            shown.history = history;
            list(step, &mut shown);
            let symbol = |line: TaskCondition| match (line.is_met, line.is_lost) {
                (true, _) => '+',
                (false, true) => 'x',
                (false, false) => '-',
            };
            shown.into_shown().into_iter().map(symbol).chain(is_solved.then_some('!')).collect()
        };
        (0..).zip(steps).map(after).collect()
    }

    #[test]
    fn once_and_never_see_steps_in_which_later_lines_fail() {
        let list = |step: &str, lines: &mut Lines| {
            checklist_lines! { lines;
                never step.contains('a') => ("", "");
                once step.contains('b') => ("", "");
                step.contains('c') => ("", "");
            }
        };
        assert_eq!(checkboxes(&["c", "b", "c"], list), ["+-+", "++-", "+++!"]);
        assert_eq!(checkboxes(&["a", "bc"], list), ["x--", "x++"]);
    }

    #[test]
    fn a_milestone_holds_with_the_next_line() {
        let list = |step: &str, lines: &mut Lines| {
            checklist_lines! { lines;
                milestone once step.contains('a') => ("", "");
                milestone step.contains('b') => ("", "");
                step.contains('c'), impossible_if step.contains('d') => ("", "");
            }
        };
        assert_eq!(checkboxes(&["b", "", "a", "d"], list), ["++-", "---", "+--", "+-x"]);
        assert_eq!(checkboxes(&["c"], list), ["+++!"]);
    }

    #[test]
    fn lines_that_must_last_begin_again_after_a_break() {
        let list = |step: &str, lines: &mut Lines| {
            checklist_lines! { lines;
                step.contains('a') => ("", "");
                lasts Micros::from_s(2);
            }
        };
        assert_eq!(checkboxes(&["a", "a", "", "a", "a", "a"], list), ["+-", "+-", "--", "+-", "+-", "++!"]);
    }
}
