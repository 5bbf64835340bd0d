//! A verdict and its explanation in words.

use super::datum::Datum;
use super::pair::Call;
use super::{LinModel, Object, Recording};
use crate::checks::linearizable::{Counterexample, Report, Verdict};
use crate::i18n::{Lang, say};
use crate::strings::HistoryStrings;

/// The most operations in a list for people.
pub const LISTED_MAX: usize = 40;
const LABEL_CHARS_MAX: usize = 48;
const KEY_CHARS_MAX: usize = 16;
const NAME_CHARS_MAX: usize = 40;

/// A paragraph of an explanation.
pub struct Passage<'a> {
    /// Its text.
    pub words: String,
    /// The indices of the operations to list below it.
    pub places: &'a [usize],
}

/// An operation for display. Its texts have no control characters.
pub struct Row {
    /// The client's number. A named client gets one from 2⁶³ on.
    pub process: u64,
    /// The client's name, if the history gives one.
    pub client_name: Option<String>,
    /// The key, as EDN.
    pub key: Option<String>,
    /// The request, and the answer if that adds anything.
    pub words: String,
    /// The line of the call.
    pub called_line: u64,
    /// The line of the answer; `None` when the outcome is unknown.
    pub returned_line: Option<u64>,
}

impl Row {
    /// The lines from its call to its answer.
    pub fn span(&self, lang: Lang) -> String {
        let from = self.called_line;
        match self.returned_line {
            Some(to) if to == from => say!(lang, "line {from}", "第 {from} 行"),
            Some(to) => say!(lang, "lines {from}-{to}", "第 {from}-{to} 行"),
            None => say!(lang, "lines {from}-", "第 {from} 行起"),
        }
    }

    /// The name of its client.
    pub fn client(&self, lang: Lang) -> String {
        let client = match &self.client_name {
            Some(name) => clipped(name, NAME_CHARS_MAX),
            None => self.process.to_string(),
        };
        say!(lang, "process {client}", "进程 {client}")
    }

    /// Its key and its words, short enough for a bar or a button.
    pub fn label(&self) -> String {
        let words = clipped(&self.words, LABEL_CHARS_MAX);
        match &self.key {
            Some(key) => format!("{}: {words}", clipped(key, KEY_CHARS_MAX)),
            None => words,
        }
    }

    /// Its name within a sentence.
    pub(super) fn name(&self, lang: Lang) -> String {
        let (label, client, span) = (self.label(), self.client(lang), self.span(lang));
        say!(lang, "“{label}” ({client}, {span})", "“{label}”（{client}，{span}）")
    }
}

/// Escapes the characters that a terminal would obey or that XML forbids.
pub fn legible(text: &str) -> String {
    let mut shown = String::new();
    for letter in text.chars() {
        match letter.is_control() || matches!(letter, '\u{fffe}' | '\u{ffff}') {
            true => shown.extend(letter.escape_unicode()),
            false => shown.push(letter),
        }
    }
    shown
}

/// Cuts a text after so many characters, and marks the cut.
pub fn clipped(text: &str, letters_max: usize) -> String {
    match text.char_indices().nth(letters_max) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// A verdict as a heading.
pub fn verdict_name(verdict: &Verdict, lang: Lang) -> &'static str {
    let strings = HistoryStrings::of(lang);
    match verdict {
        Verdict::Linearizable(_) => strings.holds,
        Verdict::Not(_) => strings.fails,
        Verdict::GaveUp(_) => strings.undecided,
    }
}

impl Recording {
    /// The operation with this index, for display.
    pub fn row(&self, index: usize, lang: Lang) -> Row {
        let call = &self.calls[index];
        Row {
            process: call.process,
            client_name: self.names.name(call.process).map(legible),
            key: call.key.as_ref().map(|key| legible(&key.to_string())),
            words: legible(&words(call, lang)),
            called_line: call.called.line,
            returned_line: call.end.as_ref().map(|(point, _)| point.line),
        }
    }

    /// The size of the history and the cost of its check.
    pub fn summary(&self, report: &Report, seconds: f64, lang: Lang) -> String {
        self.cost(report.explored, seconds, lang)
    }

    /// The size of the history and the time of a check that needed no search.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn size(&self, seconds: f64, lang: Lang) -> String {
        let (all, unknown, ms) = (self.operations(), self.pending(), (seconds * 1_000.0) as u64);
        let size = say!(
            lang,
            "Operations: {all} ({unknown} with an unknown outcome). Checked in {ms} ms.",
            "共 {all} 个操作，其中 {unknown} 个结果未知；用时 {ms} ms。"
        );
        self.with_left_out(size, lang)
    }

    /// The size of the history, and the configurations and time that its search took.
    pub(crate) fn cost(&self, explored: u64, seconds: f64, lang: Lang) -> String {
        let (all, unknown) = (self.operations(), self.pending());
        let ms = (seconds * 1_000.0) as u64;
        let size = say!(
            lang,
            "Operations: {all} ({unknown} with an unknown outcome). Configurations explored: {explored}, in {ms} ms.",
            "共 {all} 个操作，其中 {unknown} 个结果未知；检查了 {explored} 个中间状态，用时 {ms} ms。"
        );
        self.with_left_out(size, lang)
    }

    /// Adds to a summary what its count of operations leaves out.
    fn with_left_out(&self, mut summary: String, lang: Lang) -> String {
        let (failed, ignored) = (self.failed(), self.ignored());
        if failed > 0 {
            summary.push_str(&say!(
                lang,
                " Failed, and so left out: {failed}.",
                "另有 {failed} 个操作失败，没有计入。"
            ));
        }
        if ignored > 0 {
            summary.push_str(&say!(
                lang,
                " Other entries left out, such as faults: {ignored}.",
                "略过了 {ignored} 条其他记录（如故障）。"
            ));
        }
        summary
    }

    /// The number of events before the answer that no order explains, and the line of that answer.
    pub fn prefix(&self, found: &Counterexample) -> (u64, u64) {
        let end = self.calls[found.stuck].end.as_ref();
        end.map_or((0, 0), |(point, _)| (point.nth, point.line))
    }

    /// Explains a verdict. `advice` tells the reader how to set a given initial value.
    pub fn explain<'a>(&self, verdict: &'a Verdict, advice: &dyn Fn(&str) -> String, lang: Lang) -> Vec<Passage<'a>> {
        let strings = HistoryStrings::of(lang);
        let mut all = Vec::new();
        let mut add = |words: &str, places: &'a [usize]| {
            let words = words.to_owned();
            all.push(Passage { words, places });
        };
        match verdict {
            Verdict::Linearizable(order) if !order.is_empty() => add(strings.witness, order),
            Verdict::Linearizable(_) | Verdict::GaveUp(_) => {}
            Verdict::Not(found) => {
                add(&self.first_failure(found, lang), &[]);
                // The core is a small set of operations that cannot be ordered.
                match found.core.len() {
                    1 => add(strings.core_one, &found.core),
                    _ => add(strings.core, &found.core),
                }
                if !found.is_smallest {
                    add(strings.not_smallest, &[]);
                }
                if let Some(note) = self.initial_value_hint(found, advice, lang) {
                    add(&note, &[]);
                }
                let reads_nil = |index: &usize| self.value_read(*index) == Some(&Datum::Nil);
                if found.core.iter().any(reads_nil) {
                    add(strings.nil_note, &[]);
                }
                if self.is_foreign_release(found.stuck) {
                    add(strings.release_note, &[]);
                }
                // Otherwise the order may stop well before the line that was named.
                if found.is_longest && !found.order.is_empty() {
                    add(strings.before, &found.order);
                }
            }
        }
        all
    }

    fn first_failure(&self, found: &Counterexample, lang: Lang) -> String {
        let (before, line) = self.prefix(found);
        let (events, stuck) = (self.events, self.row(found.stuck, lang).name(lang));
        match found.is_longest {
            true => say!(
                lang,
                "The first {before} of {events} events can be ordered. No order explains line {line}, the end of {stuck}.",
                "{events} 个事件中，前 {before} 个排得出顺序；加上第 {line} 行，即{stuck}的答复，就排不出来了。"
            ),
            false => say!(
                lang,
                "The events up to line {line} cannot be ordered. The history may fail earlier: the search for the first failing line gave up.",
                "到第 {line} 行为止的事件排不出顺序。也许更少的事件就已排不出：对第一个出错之处的搜索已放弃。"
            ),
        }
    }

    /// The answer to a read, if the model holds a single value for each key.
    fn value_read(&self, index: usize) -> Option<&Datum> {
        use LinModel::{CasRegister, Kv, Register};
        let call = &self.calls[index];
        let (_, answer) = call.end.as_ref()?;
        let is_read = matches!(&*call.f, "read" | "get");
        (is_read && matches!(self.model, Object::Of(Register | CasRegister | Kv))).then_some(answer)
    }

    /// Suggests an initial value when a single read is to blame.
    fn initial_value_hint(
        &self,
        found: &Counterexample,
        advice: &dyn Fn(&str) -> String,
        lang: Lang,
    ) -> Option<String> {
        let [only] = found.core[..] else {
            return None;
        };
        let read = self.value_read(only).filter(|read| **read != Datum::Nil)?;
        let read = legible(&read.to_string());
        let advice = advice(&read);
        Some(say!(
            lang,
            "No operation wrote {read} before this read ended. If the value was there from the start, {advice}.",
            "这次读取结束之前，没有任何操作写入过 {read}。如果它在历史开始之前就在那里，{advice}。"
        ))
    }

    /// Whether the operation releases a lock that only another process can be holding.
    fn is_foreign_release(&self, index: usize) -> bool {
        let release = &self.calls[index];
        let ("release", Some((end, _))) = (&*release.f, &release.end) else {
            return false;
        };
        // Acquires minus releases so far, by this process or by all others.
        let held = |is_own: bool| -> i64 {
            let before = self.calls.iter().take_while(|call| call.called < *end);
            before
                .filter(|call| call.key == release.key && call.called != release.called)
                .filter(|call| (call.process == release.process) == is_own)
                .map(|call| if call.f == "acquire" { 1 } else { -1 })
                .sum()
        };
        held(true) <= 0 && held(false) > 0
    }
}

fn words(call: &Call, lang: Lang) -> String {
    if call.f == "drain" {
        return say!(lang, "drain, which lacks {}", "drain，缺少 {}", call.argument);
    }
    let mut words = call.f.clone();
    if call.argument != Datum::Nil {
        words = format!("{words} {}", call.argument);
    }
    let is_query = super::event::is_query(&call.f);
    match &call.end {
        None => words.push_str(lang.pick(" (outcome unknown)", "（结果未知）")),
        Some((_, answer)) if is_query || (*answer != Datum::Nil && *answer != call.argument) => {
            words = format!("{words} -> {answer}");
        }
        Some(_) => {}
    }
    words
}
