//! The practice question `consistency/model`: which is the strongest model that allows a given history?
//!
//! The engine's checkers give the answer. A history is asked about only if it also has `Evidence`: a few operations
//! that show the learner why.

use super::history::{Operation, cells, operations, row};
use crate::lamps::History;
use crate::protocol::{KEYS, Level, Message, Store};
use crate::store::CLIENTS_MAX;
use engine::checks::consistency::{Anomaly, Verdict, causal, sequential};
use engine::checks::linearizable::Limits;
use engine::i18n::{Lang, Text, say};
use engine::protocols::register::Command;
use kit::joined;
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, View, WrongRule};
use serde::Serialize;

const LINEARIZABLE: &str = "linearizable";
const SEQUENTIAL: &str = "sequential";
const CAUSAL: &str = "causal";
const EVENTUAL: &str = "eventual";
const OPERATIONS_MAX: usize = 6;
const COLUMNS_MAX: u16 = 5;
const LIMITS: Limits<'static> = Limits { effort: 100_000, ..Limits::of(100_000) };

#[derive(Serialize)]
pub struct Model {
    history: Vec<Operation>,
    #[serde(skip)]
    evidence: Evidence,
}

/// Why a history meets one model and no stronger one. The numbers are indexes into the history.
enum Evidence {
    /// Linearizable: every read returns the latest write.
    Fresh,
    /// Linearizable: a read overlaps a write, so either may come first.
    Overlap { read: usize, write: usize },
    /// Sequential: a read misses the value of an operation that had ended, but `order` explains every read.
    Stale { read: usize, newer: usize, order: Vec<usize> },
    /// Causal: no single order fits two reads. Each is paired with the write that it misses.
    Crossed([(usize, usize); 2]),
    /// Eventual: a causal chain ends in a read that misses a write.
    Chain { chain: Vec<usize>, missed: usize },
}

/// The pairs of operations on one key.
fn pairs(history: &[Operation]) -> impl Iterator<Item = (usize, usize)> {
    let count = history.len();
    let all = (0..count).flat_map(move |one| (0..count).map(move |other| (one, other)));
    all.filter(move |&(one, other)| one != other && history[one].key == history[other].key)
}

impl Evidence {
    /// `None` if the history has no short explanation.
    fn find(history: &[Operation]) -> Option<Self> {
        let writes_overlap = |one: &Operation, other: &Operation| one.is_write && other.is_write && one.overlaps(other);
        // The explanation could not order two overlapping writes, or tell two equal reads of one client apart.
        let is_unclear =
            |one: &Operation, other: &Operation| writes_overlap(one, other) || one.access() == other.access();
        if pairs(history).any(|(one, other)| is_unclear(&history[one], &history[other])) {
            return None;
        }
        let accesses = Vec::from_iter(history.iter().map(Operation::access));
        if let Verdict::Violated(anomaly, chain) = causal(&accesses, &LIMITS).ok()?.verdict {
            // Unless the read found an overwritten value, the chain begins with the write that it missed.
            let missed = if let Anomaly::Overwritten(write) = anomaly { write } else { chain[0] };
            return Some(Self::Chain { chain, missed });
        }
        let mut with_writes = pairs(history).filter(|&(_, write)| history[write].is_write);
        match sequential(&accesses, &LIMITS).verdict {
            Verdict::Holds(order) => {
                // The index of the write whose value an operation has. Writes to one key do not overlap here, so a
                // larger index is a newer value, and `None`, the empty key, is the oldest.
                let source = |of: usize| history.iter().position(|it| it.is_write && it.value == history[of].value);
                let stale = pairs(history)
                    .find(|&(read, newer)| history[newer].end < history[read].start && source(newer) > source(read));
                let overlap = with_writes.find(|&(read, write)| history[read].overlaps(&history[write]));
                Some(match (stale, overlap) {
                    (Some((read, newer)), _) => Self::Stale { read, newer, order },
                    (None, Some((read, write))) => Self::Overlap { read, write },
                    (None, None) => Self::Fresh,
                })
            }
            Verdict::Violated(_, proof) => {
                // Among the operations that fit no order, pair each read of an empty key with a write to that key.
                let misses = with_writes.filter(|(read, write)| {
                    history[*read].value.is_none() && proof.contains(read) && proof.contains(write)
                });
                let exactly_two: [(usize, usize); 2] = Vec::from_iter(misses).try_into().ok()?;
                Some(Self::Crossed(exactly_two))
            }
            Verdict::GaveUp(_) => None,
        }
    }
}

impl Kind for Model {
    type P = Store;
    const ID: &str = "model";
    const TITLE: &Text = &Text::new("The strongest model of a history", "一段历史满足的最强模型");
    const FORM: Form = Form::WorkOut;
    const SECTION: &str = "explain.models";
    const CASES: &[Case] = &[
        Case::new("fresh", "Every read finds the latest write", "每次读取都读到最新的写入").answered(LINEARIZABLE),
        Case::new("stale", "An old read that still fits one order", "读到旧值，但仍能排成一个顺序")
            .answered(SEQUENTIAL),
        Case::new("own-write", "A client misses its own write", "客户端漏掉自己的写入").answered(EVENTUAL),
        Case::new("overlap", "A read overlaps a write", "读取与写入在时间上重叠").answered(LINEARIZABLE),
        Case::new("no-order", "Two old reads that fit no single order", "两次旧的读取排不进同一个顺序")
            .answered(CAUSAL),
        Case::new("chain", "A client misses a write that it has learned of", "客户端漏掉已经得知的写入")
            .answered(EVENTUAL),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "A history is sequential if one order of all operations keeps each client's order and lets every read return the latest write. It is linearizable if such an order also respects real time. It is causal if no read misses a write that it follows, through its own client or a chain of reads and writes. Eventual consistency allows any old answer.",
            "若能把所有操作排成一个顺序，既保持各客户端自己的顺序，又让每次读取都返回最近的写入，历史就是顺序一致的；若这个顺序还能符合真实时间，就是可线性化的。因果一致要求读取不漏掉因果上在它之前的写入，无论那是自己的写入，还是经一连串读写传来的。最终一致允许任何旧答案。",
        )
    }

    /// Takes the history up to the answer of a read, if it is small and a client reads a key that another writes.
    fn given(view: &View<'_, Store>) -> Option<Self> {
        let (_, Message::Answer(answer)) = view.message()? else { return None };
        if answer.client != view.me || !matches!(answer.command, Command::Get { .. }) {
            return None;
        }
        let (_, trace) = view.everything()?;
        let history = operations(view.protocol, trace)?;
        let writes = history.iter().filter(|it| it.is_write).count();
        let is_small = history.len() <= OPERATIONS_MAX && history.iter().all(|it| it.end <= COLUMNS_MAX);
        let is_shared = pairs(&history).any(|(read, write)| {
            !history[read].is_write && history[write].is_write && history[read].client != history[write].client
        });
        if !is_small || !is_shared || writes < 2 || history.len() - writes < 2 {
            return None;
        }
        Some(Self { evidence: Evidence::find(&history)?, history })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let question = lang.pick(
            "Every key is empty (∅) at first. Which is the strongest model that allows this history?",
            "每个键起初都是空的（∅）。允许这段历史的最强模型是哪一个？",
        );
        let columns = self.history.iter().map(|it| it.end).max().unwrap_or(0);
        let prompt = Prompt::new(
            lang.pick("Clients have used a replicated store.", "几个客户端读写了一个多副本存储。"),
            question,
        )
        .headings([say!(lang, "time", "时间")].into_iter().chain((1..=columns).map(|it| it.to_string())))
        .event(Field::words(
            "key",
            lang.pick("W, R", "写、读"),
            lang.pick("the value written, or read", "后面是写入或读到的值"),
        ))
        .event(Field::words(
            "overlap",
            lang.pick("same column", "同一列"),
            lang.pick("they overlap in time", "操作在时间上重叠"),
        ))
        .option(LINEARIZABLE, lang.pick("Linearizable", "可线性化"))
        .option(SEQUENTIAL, lang.pick("Sequential", "顺序一致"))
        .option(CAUSAL, lang.pick("Causal", "因果一致"))
        .option(EVENTUAL, lang.pick("Eventual", "最终一致"))
        .ordered();
        (1..=CLIENTS_MAX as u16).filter_map(|client| row(&self.history, client, lang)).fold(prompt, Prompt::state)
    }

    fn answer(&self, outcome: &Outcome<'_, Store>) -> Option<Answer> {
        let mut history = History::default();
        history.record(outcome.trace);
        let models = [(Level::Linearizable, LINEARIZABLE), (Level::Sequential, SEQUENTIAL), (Level::Causal, CAUSAL)];
        let model = models.into_iter().find(|it| !history.fails(it.0, &KEYS)).map_or(EVENTUAL, |it| it.1);
        // The definitions of causal consistency differ where one key alone has no order.
        let is_disputed = model == CAUSAL && KEYS.into_iter().any(|key| history.fails(Level::Sequential, &[key]));
        (!is_disputed).then(|| Answer::one(model))
    }

    fn wrong_rules(&self, right: &Answer) -> Vec<WrongRule> {
        vec![
            WrongRule::new("any old read leaves only eventual consistency", EVENTUAL).only_if(!right.has(LINEARIZABLE)),
        ]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let history = &self.history;
        let name = |it: usize| say!(lang, "{}'s {}", "{} 的“{}”", history[it].client_name(), history[it].label(lang));
        let path = |all: &[usize]| joined(all.iter().map(|it| history[*it].label(lang)), " → ");
        let (case, deciding, reason) = match self.evidence {
            Evidence::Fresh => (
                "fresh",
                Vec::from_iter((0..history.len()).filter(|it| !history[*it].is_write)),
                say!(
                    lang,
                    "From left to right, each read returns the latest write to its key, or ∅ if there is none yet. So the order of real time explains every read, and the history is linearizable. The other models allow it too, but they are weaker.",
                    "从左往右看，每次读取都返回该键最近一次写入的值，还没有写入时返回 ∅。真实时间的顺序就能解释每次读取，所以这段历史可线性化。其他模型也允许它，但都更弱。"
                ),
            ),
            Evidence::Overlap { read, write } => (
                "overlap",
                vec![read, write],
                say!(
                    lang,
                    "{} overlaps {}, so either may take effect first. No read returns an older value than one that was written or read before it began. So the history is linearizable, which is the strongest model.",
                    "{}与 {}在时间上重叠，谁先生效都可以。没有哪次读取返回的值，比它开始之前已写入或读到的更旧。所以这段历史可线性化，而这是最强的模型。",
                    name(read),
                    name(write)
                ),
            ),
            Evidence::Stale { read, newer, ref order } => (
                "stale",
                vec![read, newer],
                say!(
                    lang,
                    "{} misses the value of {}, which ended before it began. That is not linearizable. But it is sequential, since this order keeps each client's order and explains every read: {}. Causal and eventual are weaker.",
                    "{}开始时，{}已经结束，它却漏掉了那个值，所以不可线性化。但这段历史是顺序一致的，因为下面的顺序既保持各客户端自己的顺序，又能解释每次读取：{}。因果一致和最终一致都更弱。",
                    name(read),
                    name(newer),
                    path(order)
                ),
            ),
            Evidence::Crossed([(read, write), (other_read, other_write)]) => (
                "no-order",
                vec![read, write, other_read, other_write],
                say!(
                    lang,
                    "A single order would need {} before {}, and {} before {}. With each client's own order and reads, that makes a cycle, so the history is neither sequential nor linearizable. It is causal, not just eventual: no client misses a write that it made or had learned of.",
                    "要排成一个顺序，{}须在 {}之前，{}须在 {}之前。再加上各客户端自己的顺序和读到的值，就形成了环，所以不满足顺序一致性，更不可线性化。但没有客户端漏掉自己写过或已经得知的写入，比最终一致更强的因果一致仍然成立。",
                    name(read),
                    name(write),
                    name(other_read),
                    name(other_write)
                ),
            ),
            Evidence::Chain { ref chain, missed } => {
                let read = chain[chain.len() - 1];
                let case = if history[missed].client == history[read].client { "own-write" } else { "chain" };
                (
                    case,
                    chain.clone(),
                    say!(
                        lang,
                        "{} misses {}, although it causally follows that write: {}. So the history is not causal, and the two stronger models fail too. Only eventual consistency allows it.",
                        "{}漏掉了 {}，而那次写入在因果上先于它：{}。所以这段历史不满足因果一致性，更强的两个模型也就都不满足，只有最终一致允许它。",
                        name(read),
                        name(missed),
                        path(chain)
                    ),
                )
            }
        };
        deciding.into_iter().map(|it| &history[it]).fold(Explanation::new(case, reason), |so_far, it| {
            let cell_index = cells(history, it.client).iter().take_while(|cell| **cell != Some(it)).count();
            so_far.outline_value(&it.client_name(), cell_index)
        })
    }
}
