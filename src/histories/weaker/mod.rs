//! The consistency models below linearizability, for histories of reads and writes.

mod accesses;
mod explain;

use super::{LinModel, Object, Recording, Wrong};
use crate::checks::consistency::{self, Anomaly, Repeated, Report, Verdict};
use crate::checks::linearizable::Limits;
use crate::i18n::{Lang, text};

/// A model that ignores time, and keeps only each client's own order.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub(crate) enum Weaker {
    Sequential,
    Causal,
}

impl Weaker {
    /// The verdict as a heading; `None` if there is none.
    pub(crate) fn verdict_name(self, verdict: &Verdict, lang: Lang) -> Option<&'static str> {
        Some(match (self, verdict) {
            (_, Verdict::GaveUp(_)) => return None,
            (Self::Sequential, Verdict::Holds(_)) => lang.pick("Sequentially consistent", "满足顺序一致性"),
            (Self::Sequential, _) => lang.pick("Not sequentially consistent", "不满足顺序一致性"),
            (Self::Causal, Verdict::Holds(_)) => lang.pick("Causally consistent", "满足因果一致性"),
            (Self::Causal, _) => lang.pick("Not causally consistent", "不满足因果一致性"),
        })
    }
}

impl Object {
    /// Whether it is a model of reads and writes.
    pub(crate) fn has_weaker_levels(self) -> bool {
        use LinModel::{CasRegister, Kv, Register};
        matches!(self, Self::Of(Register | CasRegister | Kv))
    }
}

impl Recording {
    /// Whether its model is one of reads and writes.
    pub(crate) fn has_weaker_levels(&self) -> bool {
        self.model.has_weaker_levels()
    }

    /// Checks a weaker model. The report names operations by their indices in the history.
    pub(crate) fn check_weaker(&self, model: Weaker, limits: &Limits<'_>) -> Result<Report, Wrong> {
        let (accesses, call_indices): (Vec<_>, Vec<_>) = self.accesses()?.into_iter().unzip();
        let mut report = match (model, consistency::causal(&accesses, limits)) {
            (Weaker::Causal, Err(repeated)) => return Err(self.repeated(repeated, &call_indices)),
            (Weaker::Causal, Ok(report)) => report,
            // What is not causal is not sequential either, and that needs no search.
            (_, Ok(report)) if matches!(report.verdict, Verdict::Violated(..)) => report,
            _ => consistency::sequential(&accesses, limits),
        };
        // The checker numbers only the accesses that it was given. Map those numbers back to calls.
        if let Verdict::Violated(Anomaly::Overwritten(write), _) = &mut report.verdict {
            *write = call_indices[*write];
        }
        if let Verdict::Holds(all) | Verdict::Violated(_, all) = &mut report.verdict {
            all.iter_mut().for_each(|it| *it = call_indices[*it]);
        }
        Ok(report)
    }

    /// The error for a read whose value has several possible sources, which the causal check cannot handle.
    fn repeated(&self, repeated: Repeated, call_indices: &[usize]) -> Wrong {
        let line = |index: usize| self.calls[call_indices[index]].called.line;
        let write = line(repeated.write);
        let sources = match repeated.other.map(line) {
            Some(other) => text!(
                "which was written at line {write} and again at line {other}",
                "它在第 {write} 行和第 {other} 行各写入了一次"
            ),
            None => text!(
                "which is the initial value and was also written at line {write}",
                "它既是初始值，又在第 {write} 行写入过"
            ),
        };
        let [en, zh] = Lang::ALL.map(|lang| sources.get(lang));
        let why = crate::i18n::Text::made(
            format!(
                "this read returns a value {en}, so it is not known which of them it follows; for causal consistency, give each write to a key a value of its own"
            ),
            format!("无法确定这次读取的值来自哪里：{zh}；检查因果一致性时，对同一个键的每次写入须使用不同的值"),
        );
        let line = line(repeated.read);
        Wrong { line, why }
    }

    /// Draws the history with the proof of a verdict.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn svg_weaker(&self, model: Weaker, verdict: &Verdict, lang: Lang) -> String {
        use super::drawing::Marked;
        let undecided = crate::strings::HistoryStrings::of(lang).undecided;
        let mut marked = Marked { title: model.verdict_name(verdict, lang).unwrap_or(undecided), ..Marked::default() };
        match verdict {
            Verdict::Holds(order) => (marked.order, marked.is_witness) = (order, true),
            Verdict::Violated(_, core) => (marked.core, marked.stuck) = (core, core.last().copied()),
            Verdict::GaveUp(_) => {}
        }
        self.render_svg(&marked, lang)
    }
}
