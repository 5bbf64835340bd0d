//! The strongest consistency level that a history meets, if it is not linearizable.
//!
//! From strongest to weakest, the levels are linearizability, sequential consistency and causal consistency. The last
//! two are the [`Weaker`] ones. A [`Finding`] is the result as the page shows it, in one language.

use super::worker::{Finding, Problem, paragraphs, problem};
use crate::checks::consistency::Verdict;
use crate::checks::linearizable::{self, Limits};
use crate::histories::{Recording, Weaker, Wrong};
use crate::i18n::{Lang, fill};
use crate::strings::HistoryStrings;

/// The checks from the strongest level down, as far as the first that holds.
pub struct Levels<'a> {
    history: &'a Recording,
    verdicts: Vec<(Weaker, Verdict)>,
    /// Why the next level cannot be checked.
    refusal: Option<Wrong>,
}

impl<'a> Levels<'a> {
    /// Runs the checks. `linearizability` is `None` for a history without times, where it cannot be decided.
    pub fn of(history: &'a Recording, linearizability: Option<&linearizable::Verdict>, limits: &Limits<'_>) -> Self {
        let (mut verdicts, mut refusal) = (Vec::new(), None);
        let needs_weaker_check = !matches!(linearizability, Some(linearizable::Verdict::Linearizable(_)));
        for level in [Weaker::Sequential, Weaker::Causal] {
            let stronger_level_holds = matches!(verdicts.last(), Some((_, Verdict::Holds(_))));
            if needs_weaker_check && history.has_weaker_levels() && refusal.is_none() && !stronger_level_holds {
                match history.check_weaker(level, limits) {
                    Ok(report) => verdicts.push((level, report.verdict)),
                    Err(error) => refusal = Some(error),
                }
            }
        }
        Self { history, verdicts, refusal }
    }

    /// Adds the strongest level that holds, and the explanation of each verdict, to `finding`.
    pub fn added_to(&self, mut finding: Finding, lang: Lang) -> Finding {
        let strings = HistoryStrings::of(lang);
        // So far, `finding` has only the heading of the verdict on linearizability.
        let mut stronger_levels_fail = finding.verdict.as_deref() == Some(strings.fails);
        for (index, (level, verdict)) in self.verdicts.iter().enumerate() {
            let name = match level {
                Weaker::Sequential => lang.pick("sequential consistency", "顺序一致性"),
                Weaker::Causal => lang.pick("causal consistency", "因果一致性"),
            };
            // Each level overwrites this line, so the last one checked decides it.
            finding.level = match verdict {
                Verdict::Holds(_) if stronger_levels_fail => fill(strings.strongest, &[name]),
                Verdict::Holds(_) => fill(strings.strongest_known, &[name]),
                Verdict::Violated(..) if *level == Weaker::Causal => strings.no_level.to_owned(),
                Verdict::Violated(..) => String::new(),
                Verdict::GaveUp(_) => fill(strings.level_undecided, &[name]),
            };
            // What fails one level fails all stronger ones.
            stronger_levels_fail = matches!(verdict, Verdict::Violated(..));
            // If both levels fail for the same reason, it is explained once, at the weaker level.
            let is_repeated = self.verdicts.get(index + 1).is_some_and(|(_, next)| next == verdict);
            if let Some(heading) = level.verdict_name(verdict, lang).filter(|_| !is_repeated) {
                let advice = |value: &str| fill(strings.set_initial, &[value]);
                let passages = self.history.explain_weaker((*level, verdict), &advice, lang);
                let proof = paragraphs(self.history, passages, lang);
                finding.weaker.push((heading.to_owned(), proof));
            }
        }
        if let Some(error) = &self.refusal {
            let why = problem(&Problem::History(error.clone().into()), lang);
            finding.level = fill(strings.level_refused, &[&why]);
        }
        finding
    }
}
