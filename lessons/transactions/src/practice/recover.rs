//! `transactions/recover`: after a restart, a bank or the coordinator has only its log to go by.
//!
//! A question is asked either at the restart itself, about an unfinished transaction on the disk, or when the first
//! message after it asks for an outcome. A *promise* is a bank's recorded yes vote.

use super::{ABORT, COMMIT, log_field, record_value};
use crate::protocol::{Body, State, Transactions, Tx};
use engine::i18n::{Lang, Text, say};
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, View, WrongRule};
use serde::Serialize;

const ASK: &str = "ask";
/// The longest log in a question.
const RECORDS_MAX: usize = 3;

#[derive(Serialize)]
pub struct Recover {
    is_coordinator: bool,
    log: Vec<(Tx, State)>,
    transaction: Tx,
    /// The bank whose inquiry is the first message since the restart; `None` at the restart itself.
    asker: Option<String>,
}

impl Kind for Recover {
    type P = Transactions;
    const ID: &str = "recover";
    const TITLE: &Text = &Text::new("Recovering after a restart", "重启后的恢复");
    const FORM: Form = Form::Do;
    const SECTION: &str = "explain.crashes";
    const CASES: &[Case] = &[
        Case::new("commit-record", "The coordinator finds a commit", "协调者找到提交记录").answered(COMMIT),
        Case::new("promise", "A bank finds only its promise", "银行只找到承诺记录").answered(ASK),
        Case::new("no-record", "The coordinator finds no record", "协调者找不到记录").answered(ABORT),
        Case::new("booked", "A bank finds a commit", "银行找到提交记录").answered(COMMIT),
        Case::new("no-promise", "A bank finds no record", "银行找不到记录").answered(ABORT),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "After a restart, go by your log. A recorded outcome is final. A bank with only a promise keeps its lock, and asks for the outcome. If you have no record, the transaction cannot have committed, and you abort it.",
            "重启之后以日志为准。已记录的结果不可更改。只有承诺记录的银行保持加锁，并询问结果。如果没有任何记录，事务就不可能已提交，按中止处理。",
        )
    }

    fn given(view: &View<'_, Transactions>) -> Option<Self> {
        let (disk, is_coordinator) = (view.disk, view.me == view.protocol.coordinator());
        let (transaction, asker) = match view.node {
            // A node without memory is booting in this step.
            None if is_coordinator => (disk.open.first()?.tx, None),
            None => (disk.promise?.tx, None),
            Some(_) => {
                let (from, inquiry) = view.message().filter(|(_, it)| matches!(it.body, Body::Inquire | Body::Help))?;
                // A node that has written to its disk, but remembers no message, has restarted.
                let has_restarted = (disk.last > 0 || !disk.log.is_empty()) && view.received().next().is_none();
                let is_among_cases = matches!(disk.state(inquiry.number), None | Some(State::Committed));
                (has_restarted && is_among_cases).then(|| (inquiry.number, Some(view.name(from))))?
            }
        };
        let log = Vec::from_iter(disk.log.iter().map(|(tx, record)| (*tx, *record)));
        (log.len() <= RECORDS_MAX).then_some(Self { is_coordinator, log, transaction, asker })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let tx = self.transaction;
        let situation = match &self.asker {
            Some(bank) => {
                say!(lang, "You have restarted, and {bank} asks for an outcome.", "你重启之后，{bank} 来询问结果。")
            }
            None => say!(lang, "You restart after a crash.", "你在崩溃后重启。"),
        };
        let question = say!(
            lang,
            "This is two-phase commit with presumed abort. Your log keeps the latest record of each transaction; a promise means prepared. What do you do about transaction #{tx}?",
            "协议是采用假定中止的两阶段提交，日志保留每个事务的最新记录，“承诺”即已准备。你如何处理事务 #{tx}？"
        );
        let records = self.log.iter().map(|(tx, record)| record_value(*record, lang).captioned(format!("#{tx}")));
        let mut prompt = Prompt::new(situation, question)
            .role(if self.is_coordinator { lang.pick("coordinator", "协调者") } else { lang.pick("bank", "银行") })
            .state(log_field(records, lang))
            .state(Field::words(
                "memory",
                lang.pick("memory", "内存"),
                lang.pick("lost in the crash", "已在崩溃中丢失"),
            ))
            .option(COMMIT, lang.pick("Treat it as committed", "按已提交处理"))
            .option(ABORT, lang.pick("Treat it as aborted", "按已中止处理"))
            .option(ASK, lang.pick("Ask the others first", "先问其他节点"));
        if self.asker.is_some() {
            prompt = prompt.event(Field::words("transaction", lang.pick("transaction", "事务"), format!("#{tx}")));
        }
        prompt
    }

    fn answer(&self, outcome: &Outcome<'_, Transactions>) -> Option<Answer> {
        let sent = outcome.sends.iter().find(|(_, message)| message.number == self.transaction);
        Some(Answer::one(match sent.map(|(_, message)| message.body) {
            Some(Body::Commit) => COMMIT,
            Some(Body::Inquire) => ASK,
            // Broken variants drop the transaction without a message.
            Some(Body::Abort) | None => ABORT,
            Some(_) => return None,
        }))
    }

    fn wrong_rules(&self, right: &Answer) -> Vec<WrongRule> {
        vec![WrongRule::new("abort whatever is not committed", ABORT).only_if(right.has(ASK))]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let tx = self.transaction;
        let index = self.log.iter().position(|(it, _)| *it == tx);
        let (case, reason) = match index.map(|it| self.log[it].1) {
            Some(State::Prepared) => (
                "promise",
                say!(
                    lang,
                    "Your promise for #{tx} survives the crash. T may have committed with your yes, or it may have aborted, so either guess could be wrong. You keep the account locked, and ask for the outcome.",
                    "你对 #{tx} 的承诺在崩溃后依然有效。T 可能已凭你的同意票提交，也可能已中止，猜哪一种都可能出错。所以你保持加锁，并询问结果。"
                ),
            ),
            Some(_) if self.is_coordinator => (
                "commit-record",
                say!(
                    lang,
                    "Your commit record made #{tx} final, and a bank may already have booked its part. The lost votes no longer matter, so you ask nobody, and send “commit” again.",
                    "提交记录写下后，#{tx} 的结果就不可更改，可能已有银行记了账。丢失的投票已无关紧要，你不必询问，直接重发“提交”。"
                ),
            ),
            Some(_) => (
                "booked",
                say!(
                    lang,
                    "You recorded the commit of #{tx} only after T had decided it, and that decision never changes. So you answer “commit” without asking anyone.",
                    "T 作出决定之后，你才会记下 #{tx} 的提交，而这个决定永不改变。所以你不必询问，直接答复“提交”。"
                ),
            ),
            None if self.is_coordinator => (
                "no-record",
                say!(
                    lang,
                    "You record a commit before you tell anyone, and your log has none for #{tx}. So no bank has booked it, and there is no need to ask. You answer “abort”, even if every bank voted yes.",
                    "你总是先记录提交再通知别人，而日志里没有 #{tx} 的记录，可见没有银行为它记过账，无需询问。即使所有银行都曾同意，你也答复“中止”。"
                ),
            ),
            None => (
                "no-promise",
                say!(
                    lang,
                    "You record a promise before you vote yes, and your log has none for #{tx}. So T cannot have committed it, and you may decide alone. You record an abort, which rules out a later yes, and answer “abort”.",
                    "你总是先记录承诺再投同意票，而日志里没有 #{tx} 的记录，可见 T 不可能已提交，你可以自行决定。你记下中止，保证以后不再同意，然后答复“中止”。"
                ),
            ),
        };
        let explanation = Explanation::new(case, reason);
        match index {
            Some(index) => explanation.outline_value("log", index),
            None if self.log.is_empty() => explanation.outline(&["log", "transaction"]),
            None => explanation.outline(&["transaction"]),
        }
    }
}
