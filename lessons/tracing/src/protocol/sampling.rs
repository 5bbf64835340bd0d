//! Chooses which traces to record when there are too many to keep (OpenTelemetry sampling). Every
//! node that knows the trace id reaches the same decision.
//!
//! A trace is in the sampled *share* if the random bits of its id reach a threshold. Services decide by that alone
//! (head sampling). The collector waits for a trace's spans, and also keeps failed and slow traces (tail sampling).

use super::{DATABASE, Disk, Note, STOCK, Span, Timer, Tracing, Variant, spans_of};
use engine::sim::{Cx, Micros, NodeId};

/// How long the collector waits for the spans of a trace before it decides about it.
pub const WAIT: Micros = Micros::from_ms(200);
/// The number of decisions remembered for late spans.
const DECISIONS_MAX: usize = 64;
/// The number of bits in a trace id that are guaranteed to be random.
const RANDOM_BITS: u32 = 56;

/// The lowest value of the random bits that is sampled at the given percentage.
pub fn threshold(percent: u8) -> u64 {
    let rest = 100_u64.saturating_sub(percent.into());
    (rest << RANDOM_BITS) / 100
}

/// Whether a trace belongs to the share that is recorded.
pub fn is_in_share(trace: u128, percent: u8) -> bool {
    let random = trace as u64 & ((1 << RANDOM_BITS) - 1);
    random >= threshold(percent)
}

/// How many requests one sampled trace represents.
pub fn adjusted_count(percent: u8) -> f64 {
    let all = 1_u64 << RANDOM_BITS;
    all as f64 / (all - threshold(percent)) as f64
}

/// A threshold in the notation of `tracestate`: rounded to four digits after any leading `f`, without trailing zeros.
pub fn trace_state(threshold: u64) -> String {
    const DIGIT_BITS: u32 = 4;
    const SIGNIFICANT_DIGITS: u32 = 4;
    let leading_fs = (threshold << (u64::BITS - RANDOM_BITS)).leading_ones() / DIGIT_BITS;
    let digits = (SIGNIFICANT_DIGITS + leading_fs).min(RANDOM_BITS / DIGIT_BITS);
    let last_digit_unit = 1_u64 << (RANDOM_BITS - DIGIT_BITS * digits);
    let rounded = (threshold + last_digit_unit / 2) / last_digit_unit * last_digit_unit;
    let mut hex = format!("{rounded:014x}");
    while hex.len() > 1 && hex.ends_with('0') {
        hex.pop();
    }
    format!("ot=th:{hex}")
}

impl Tracing {
    /// A service's sampling rate in percent. All services compare the same trace id with their thresholds, so a trace
    /// sampled at a low rate is also sampled at every higher rate.
    pub fn rate(&self, service: NodeId) -> u8 {
        let percent = self.percent.unwrap_or(100);
        // With rates of their own, services deeper in the tree sample less: a half, and a fifth.
        match service {
            STOCK if self.own_rates => percent.div_ceil(2),
            DATABASE if self.own_rates => percent.div_ceil(5),
            _ => percent,
        }
    }

    /// The collector receives spans. It defers the decision on a new trace. Once made, a decision
    /// also applies to late spans.
    pub(super) fn collect(&self, disk: &mut Disk, spans: &[Span], cx: &mut Cx<Self>) {
        for span in spans {
            let mut decisions = disk.decisions.iter();
            let decision = decisions.find(|(trace, _)| *trace == span.trace);
            let keep = match decision {
                None => {
                    self.wait_for(disk, span.trace, cx);
                    true
                }
                Some(_) if self.variants.has(Variant::LateAlone) => {
                    let (keep, _) = self.judge(span.trace, &[span], cx);
                    keep
                }
                Some((_, keep)) => *keep,
            };
            if keep {
                disk.store(span);
            }
        }
    }

    /// The collector starts. It may have stopped before it had decided about a trace.
    pub(super) fn boot_collector(&self, disk: &Disk, cx: &mut Cx<Self>) {
        for span in &disk.spans {
            let mut decisions = disk.decisions.iter();
            if self.percent.is_some() && decisions.all(|(trace, _)| *trace != span.trace) {
                cx.arm(Timer::Decide(span.trace), WAIT);
            }
        }
    }

    /// Starts the timer for the decision when a trace's first span arrives. Without sampling, nothing is decided.
    fn wait_for(&self, disk: &Disk, trace: u128, cx: &mut Cx<Self>) {
        let is_first = disk.spans.iter().all(|known| known.trace != trace);
        if is_first && self.percent.is_some() {
            cx.arm(Timer::Decide(trace), WAIT);
        }
    }

    /// Whether a trace is kept: always if it failed or was slow, and otherwise if it belongs to the share. Also
    /// returns whether it failed.
    fn judge(&self, trace: u128, spans: &[&Span], cx: &mut Cx<Self>) -> (bool, bool) {
        let failed = spans.iter().any(|span| span.failed);
        let is_slow = self.slow.is_some_and(|slow| spans.iter().any(|span| span.took > slow));
        let keep = failed || is_slow || is_in_share(trace, self.percent.unwrap_or(100));
        cx.note(Note::Decided { trace, keep, failed });
        (keep, failed)
    }

    /// Keeps or deletes a trace, when the wait for its spans is over.
    pub(super) fn decide(&self, disk: &mut Disk, trace: u128, cx: &mut Cx<Self>) {
        let (keep, failed) = self.judge(trace, &spans_of(&disk.spans, trace), cx);
        if disk.decisions.len() == DECISIONS_MAX {
            disk.decisions.remove(0);
        }
        disk.decisions.push((trace, keep));
        if keep {
            disk.kept.add(failed);
        } else {
            disk.spans.retain(|span| span.trace != trace);
        }
    }
}
