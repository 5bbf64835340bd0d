//! `transactions/committed`: what a bank can know about the decision, and about another bank.
//!
//! The learner plays a bank that has just had an `Event`, and judges a `Claim`: true, false, or impossible to tell. T
//! is the coordinator. A bank's *promise* is its recorded yes vote, and to *book* is to change its balance.

use super::{FIRST, banks_field, log_field, names, record_value};
use crate::protocol::{Body, Note, State, Transactions};
use engine::i18n::{Lang, Text, say};
use engine::sim::{NodeId, What};
use practice::{Answer, CANNOT_TELL, Case, Explanation, Form, Kind, NO, Outcome, Prompt, View, WrongRule, YES};
use serde::Serialize;

#[derive(Serialize)]
pub struct Committed {
    banks: Vec<String>,
    record: Option<State>,
    event: Event,
    claim: Claim,
    /// The bank that the claim is about, or else the coordinator.
    subject: String,
    #[serde(skip)]
    subject_id: NodeId,
}

/// What has just happened at the bank. A decision has its sender's name. `Timeout` means that the decision is overdue.
#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum Event {
    Prepare,
    Commit(String),
    Abort(String),
    Timeout,
}

#[derive(Copy, Clone, Serialize)]
#[serde(rename_all = "snake_case")]
enum Claim {
    Committed,
    VotedYes,
    Booked,
}

impl Kind for Committed {
    type P = Transactions;
    const ID: &str = "committed";
    const TITLE: &Text = &Text::new("What a bank can know", "银行能知道什么");
    const FORM: Form = Form::Know;
    const SECTION: &str = "2pc.blocked";
    const VARIATIONS: u8 = 3;
    const CASES: &[Case] = &[
        Case::new("commit-heard", "What a commit proves", "提交消息能证明什么").answered(YES),
        Case::new("abort-heard", "What an abort rules out", "中止消息能排除什么").answered(NO),
        Case::new("in-doubt", "Silence after a yes vote", "同意之后没有回音").answered(CANNOT_TELL),
        Case::new("before-the-vote", "No commit without your vote", "没有你的票就不能提交").answered(NO),
        Case::new("booking-unseen", "The banks book one by one", "各银行先后记账").answered(CANNOT_TELL),
        Case::new("vote-unseen", "An abort that leaves a vote unknown", "中止之后仍不知道某一票").answered(CANNOT_TELL),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "A transfer commits in a fixed order: every bank votes yes, T records the commit, and each bank books when it hears of it. A message proves the steps before it. An abort rules out a commit. Silence proves nothing.",
            "转账的提交有固定顺序：所有银行同意，T 记录提交，各银行得知后分别记账。一条消息能证明在它之前的步骤；中止则排除了提交；没有回音什么也证明不了。",
        )
    }

    fn given(view: &View<'_, Transactions>) -> Option<Self> {
        let claim = [Claim::Committed, Claim::VotedYes, Claim::Booked][usize::from(view.variation)];
        let (record, promise) = (view.disk.state(FIRST), view.disk.promise.filter(|it| it.tx == FIRST));
        let (banks, event) = match view.message().map(|(from, it)| (from, it.number, it.body)) {
            Some((_, FIRST, Body::Prepare(_, banks))) if record.is_none() => (banks, Event::Prepare),
            Some((from, FIRST, Body::Commit)) => (promise?.banks, Event::Commit(view.name(from))),
            Some((from, FIRST, Body::Abort)) => (promise?.banks, Event::Abort(view.name(from))),
            _ if view.timer().is_some() => (promise?.banks, Event::Timeout),
            _ => return None,
        };
        let coordinator = view.protocol.coordinator();
        let subject_id = match (claim, &event) {
            // The coordinator's own word on its decision leaves nothing to infer.
            (Claim::Committed, Event::Commit(_) | Event::Abort(_)) if view.message()?.0 == coordinator => return None,
            (Claim::Committed, _) => coordinator,
            (Claim::VotedYes, Event::Prepare) => return None,
            // The other claims are about the first other bank.
            _ => banks.without(view.me).ids().next()?,
        };
        // Any other message, such as a bank's inquiry, would tell more than the question shows.
        let is_all_shown = view.received().all(|(.., it)| record.is_some() && matches!(it.body, Body::Prepare(..)));
        is_all_shown.then(|| Self {
            banks: names(view, banks),
            record,
            event,
            claim,
            subject: view.name(subject_id),
            subject_id,
        })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let subject = &self.subject;
        let situation = match &self.event {
            Event::Prepare => {
                say!(lang, "T asks you to prepare, and your vote is just leaving.", "T 请你准备，你的投票正要发出。")
            }
            Event::Commit(from) => {
                say!(
                    lang,
                    "You voted yes. {from} reports the outcome: “commit”.",
                    "你投了同意票，现在 {from} 告知结果：“提交”。"
                )
            }
            Event::Abort(from) => {
                say!(
                    lang,
                    "You voted yes. {from} reports the outcome: “abort”.",
                    "你投了同意票，现在 {from} 告知结果：“中止”。"
                )
            }
            Event::Timeout => {
                say!(lang, "You voted yes, and the decision is overdue.", "你投了同意票，却迟迟没有收到决定。")
            }
        };
        let claim = match self.claim {
            Claim::Committed => say!(lang, "Has T decided to commit?", "T 已经决定提交了吗？"),
            Claim::VotedYes => say!(lang, "Has {subject} voted yes?", "{subject} 投过同意票吗？"),
            Claim::Booked => say!(lang, "Has {subject} booked its part by now?", "{subject} 此刻已经记账了吗？"),
        };
        let source = match &self.event {
            Event::Commit(from) | Event::Abort(from) if self.banks.contains(from) => say!(
                lang,
                " {from}'s message answers your query, and is not its vote.",
                "{from} 的消息是在答复你的询问，不是它的投票。"
            ),
            _ => String::new(),
        };
        let question = say!(
            lang,
            "T coordinates this transfer with two-phase commit. A bank books its part as soon as it learns of a commit.{source} {claim}",
            "T 用两阶段提交协调这笔转账，银行一得知提交就记账。{source}{claim}"
        );
        Prompt::new(situation, question)
            .role(lang.pick("bank", "银行"))
            .state(banks_field(&self.banks, lang))
            .state(log_field(self.record.map(|it| record_value(it, lang)), lang))
            .claim(lang)
    }

    fn answer(&self, outcome: &Outcome<'_, Transactions>) -> Option<Answer> {
        Some(Answer::truth(self.is_true(outcome)))
    }

    fn wrong_rules(&self, right: &Answer) -> Vec<WrongRule> {
        vec![WrongRule::new("what you have not heard of has not happened", NO).only_if(right.has(CANNOT_TELL))]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let subject = &self.subject;
        let (case, reason) = match (&self.event, self.claim) {
            (Event::Prepare, _) => (
                "before-the-vote",
                say!(
                    lang,
                    "T commits only with a yes from every bank, and your vote has not reached it yet. So it has not decided to commit, and no bank can have booked.",
                    "T 要收到每家银行的同意票才会提交，而你的票还没有送到。所以它尚未决定提交，也不可能有银行已经记账。"
                ),
            ),
            (Event::Commit(from), Claim::Committed) => (
                "commit-heard",
                say!(
                    lang,
                    "Nobody says “commit” before T has recorded that decision, and the record survives any crash. So the message from {from} proves it.",
                    "T 记录提交决定之前，谁也不会发出“提交”，而这条记录不会因崩溃丢失。所以 {from} 的消息就是证明。"
                ),
            ),
            (Event::Commit(_), Claim::VotedYes) => (
                "commit-heard",
                say!(
                    lang,
                    "You never saw {subject}'s vote, but T commits only with a yes from every bank. So the commit proves that {subject} voted yes.",
                    "你没有见过 {subject} 的票，但 T 只在所有银行都同意时才提交。所以提交本身就证明 {subject} 投了同意票。"
                ),
            ),
            (Event::Commit(from), Claim::Booked) if from == subject => (
                "commit-heard",
                say!(
                    lang,
                    "The message comes from {subject} itself. A bank books its part as soon as it learns of the commit, so it did that before it told you.",
                    "这条消息正是 {subject} 发来的。银行一得知提交就记账，所以它在告诉你之前已经记了账。"
                ),
            ),
            (Event::Commit(_), Claim::Booked) => (
                "booking-unseen",
                say!(
                    lang,
                    "The commit is final, so {subject} must book sooner or later. But it books only when the decision reaches it, and your message does not say whether that has happened.",
                    "提交不可更改，{subject} 迟早要记账。但它要收到决定才会记账，而从你收到的消息看不出它是否已经收到。"
                ),
            ),
            (Event::Abort(_), Claim::VotedYes) => (
                "vote-unseen",
                say!(
                    lang,
                    "An abort does not say how {subject} voted. It may have refused, or never voted. But a transfer also aborts if a yes does not reach T in time.",
                    "从中止看不出 {subject} 如何投票。它可能拒绝了，也可能没有投票；但即使它同意了，只要票没有按时送到 T，转账同样会中止。"
                ),
            ),
            (Event::Abort(from), _) => (
                "abort-heard",
                say!(
                    lang,
                    "{from} says “abort” only when the transfer can never commit. So T has not decided to commit, and no bank has booked: a yes vote only locks the account.",
                    "只有转账再也不可能提交时，{from} 才会发出“中止”。所以 T 没有决定提交，也没有银行记账：投同意票只是锁住账户。"
                ),
            ),
            (Event::Timeout, _) => (
                "in-doubt",
                say!(
                    lang,
                    "Since your yes, all other banks may have voted yes and booked, while T's commit failed to reach you. Or a vote is missing, and nothing has committed. The silence is the same, which is why you must not decide alone.",
                    "你同意之后，其他银行可能都已同意并记账，只是 T 的提交没有送到你这里；也可能还缺一张票，根本没有提交。两种情况下你都收不到回音，所以不能自行决定。"
                ),
            ),
        };
        Explanation::new(case, reason)
    }

    fn truth(&self, outcome: &Outcome<'_, Transactions>, lang: Lang) -> String {
        let subject = &self.subject;
        let has = if self.is_true(outcome) { lang.pick("has", "已经") } else { lang.pick("has not", "没有") };
        match self.claim {
            Claim::Committed => say!(lang, "{subject} {has} decided to commit.", "{subject} {has}决定提交。"),
            Claim::VotedYes => say!(lang, "{subject} {has} voted yes.", "{subject} {has}投同意票。"),
            Claim::Booked => say!(lang, "{subject} {has} booked its part.", "{subject} {has}记账。"),
        }
    }
}

impl Committed {
    /// Reads the trace, because a log keeps only the latest record.
    fn is_true(&self, outcome: &Outcome<'_, Transactions>) -> bool {
        let record = match self.claim {
            Claim::VotedYes => State::Prepared,
            Claim::Committed | Claim::Booked => State::Committed,
        };
        let mut own = outcome.trace.iter().filter(|it| it.node() == Some(self.subject_id));
        own.any(|it| matches!(it.what, What::Noted { note, .. } if note == Note::Wrote(FIRST, record)))
    }
}
