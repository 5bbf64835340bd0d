//! `transactions/coordinator`: the coordinator handles a vote or a timeout.

use super::{ABORT, COMMIT, FIRST, banks_field, listed, log_field, names, record_value};
use crate::protocol::{Banks, Body, Node, Phase, State, Transactions};
use engine::i18n::{Lang, Text, say};
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View, WrongRule};
use serde::Serialize;

const WAIT: &str = "wait";

#[derive(Serialize)]
pub struct Coordinator {
    banks: Vec<String>,
    record: Option<State>,
    /// The banks that have voted yes; after the commit record, those that have acknowledged it.
    replied: Vec<String>,
    event: Event,
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum Event {
    Yes(String),
    No(String),
    Timeout,
}

impl Kind for Coordinator {
    type P = Transactions;
    const ID: &str = "coordinator";
    const TITLE: &Text = &Text::new("The coordinator's decision", "协调者的决定");
    const FORM: Form = Form::Do;
    const SECTION: &str = "2pc.decide";
    const CASES: &[Case] = &[
        Case::new("all-yes", "The last yes vote", "最后一张同意票").answered(COMMIT),
        Case::new("one-no", "One bank votes no", "一家银行拒绝").answered(ABORT),
        Case::new("vote-missing", "A majority is not enough", "过半同意还不够").answered(WAIT),
        Case::new("vote-overdue", "A timeout before the decision", "决定之前超时").answered(ABORT),
        Case::new("vote-repeated", "The same vote arrives twice", "同一张票到达两次").answered(WAIT),
        Case::new("ack-overdue", "A timeout after the decision", "决定之后超时").answered(COMMIT),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "Commit once every bank has voted yes. Abort if a bank votes no, or if a vote does not arrive in time. A commit in your log is final: repeat it until every bank has acknowledged it.",
            "所有银行都同意才提交。只要有银行拒绝，或有投票未按时到达，就中止。提交一旦写入日志就不可更改：不断重发，直到每家银行都确认。",
        )
    }

    fn given(view: &View<'_, Transactions>) -> Option<Self> {
        let Node::Coordinator(rounds) = view.node? else { return None };
        let round = rounds.first().filter(|it| view.disk.last == FIRST && !it.job.is_audit())?;
        let banks = round.job.banks;
        // All banks except the missing ones.
        let replied = round.missing.ids().fold(banks, Banks::without);
        // A yes vote makes a question only if, counted as new, it gives a majority: that tempts a learner to commit.
        let seems_majority = 2 * (replied.count() + 1) > banks.count();
        let event = match view.message() {
            Some((from, message)) => match (round.job.phase, message.body) {
                (Phase::Voting, Body::Yes(_)) if seems_majority => Event::Yes(view.name(from)),
                (Phase::Voting, Body::No(_)) if !replied.has(from) => Event::No(view.name(from)),
                _ => return None,
            },
            None => view.timer().map(|_| Event::Timeout)?,
        };
        Some(Self { banks: names(view, banks), record: view.disk.state(FIRST), replied: names(view, replied), event })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let situation = match &self.event {
            Event::Yes(from) => say!(lang, "A yes vote arrives from {from}.", "{from} 的同意票到了。"),
            Event::No(from) => say!(lang, "A no vote arrives from {from}.", "{from} 的拒绝票到了。"),
            Event::Timeout => say!(lang, "The time for the banks' replies is up.", "等待银行答复已超时。"),
        };
        let question = lang.pick(
            "You run two-phase commit. You ask for the votes only once, decide as early as you can, and make sure that every bank hears of a commit. An abort goes to all banks too. What do you do now?",
            "你执行两阶段提交：只征集一次投票，尽早做出决定，并确保每家银行都得知提交。中止也会发给所有银行。现在你怎么做？",
        );
        let label = match self.record {
            Some(_) => lang.pick("acknowledged by", "已确认"),
            None => lang.pick("yes so far", "此前已同意"),
        };
        let replied = (!self.replied.is_empty()).then(|| Value::words(listed(&self.replied, lang)));
        Prompt::new(situation, question)
            .role(lang.pick("coordinator", "协调者"))
            .state(banks_field(&self.banks, lang))
            .state(log_field(self.record.map(|it| record_value(it, lang)), lang))
            .state(Field::new("replied", label, replied).or(lang.pick("nobody", "无")))
            .option(COMMIT, lang.pick("Send “commit”", "发送“提交”"))
            .option(ABORT, lang.pick("Send “abort”", "发送“中止”"))
            .option(WAIT, lang.pick("Send nothing, and wait", "不发消息，继续等待"))
    }

    fn answer(&self, outcome: &Outcome<'_, Transactions>) -> Option<Answer> {
        let decision = outcome.sends.iter().find_map(|(_, message)| match message.body {
            Body::Commit => Some(COMMIT),
            Body::Abort => Some(ABORT),
            _ => None,
        });
        Some(Answer::one(decision.unwrap_or(WAIT)))
    }

    fn state_after(&self, outcome: &Outcome<'_, Transactions>, lang: Lang) -> Vec<Field> {
        vec![log_field(outcome.disk.state(FIRST).map(|it| record_value(it, lang)), lang)]
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        vec![WrongRule::new("a majority of yes votes is enough", COMMIT).only_if(matches!(self.event, Event::Yes(_)))]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let mut missing = self.banks.clone();
        missing.retain(|it| !self.replied.contains(it) && !matches!(&self.event, Event::Yes(from) if from == it));
        let (is_complete, missing) = (missing.is_empty(), listed(&missing, lang));
        let (case, reason) = match &self.event {
            Event::Yes(from) if is_complete => (
                "all-yes",
                say!(
                    lang,
                    "With {from}, every bank has voted yes, so there is nothing left to wait for, and no reason to abort. You write the commit to your log, and then send it.",
                    "加上 {from}，所有银行都已同意，无需再等，也没有理由中止。你先把提交写入日志，再发给各银行。"
                ),
            ),
            Event::Yes(from) if self.replied.contains(from) => (
                "vote-repeated",
                say!(
                    lang,
                    "You have already counted {from}, so this copy changes nothing. You still need a yes from {missing}. No refusal has arrived and the time is not up, so you wait.",
                    "{from} 的票已经计入，重复的消息不改变什么。你还缺 {missing} 的同意票。既没有收到拒绝，也没有超时，所以继续等待。"
                ),
            ),
            Event::Yes(_) => (
                "vote-missing",
                say!(
                    lang,
                    "A majority is not enough: every bank must book its part, and {missing} may still refuse. No refusal has arrived and the time is not up, so you wait.",
                    "过半同意还不够：每家银行都得记账，而 {missing} 仍可能拒绝。既没有收到拒绝，也没有超时，所以继续等待。"
                ),
            ),
            Event::No(from) => (
                "one-no",
                say!(
                    lang,
                    "A commit needs a yes from every bank, and {from} has voted no. No other vote can change that. You abort at once, so that no account stays locked.",
                    "提交需要每家银行都同意，而 {from} 已经拒绝，其他的票改变不了结果。你立即中止，免得账户一直被锁住。"
                ),
            ),
            Event::Timeout if self.record.is_none() => (
                "vote-overdue",
                say!(
                    lang,
                    "You have no vote from {missing}, so you cannot commit, and more waiting could keep accounts locked for ever. Your log holds no commit, so no bank has booked, and you can still abort.",
                    "你没有收到 {missing} 的票，不能提交；再等下去，账户可能永远被锁住。日志里没有提交记录，也就没有银行记过账，所以你仍可以中止。"
                ),
            ),
            Event::Timeout => (
                "ack-overdue",
                say!(
                    lang,
                    "The commit in your log is final, so a timeout can no longer abort the transfer. You send it again to {missing}, which may never have received it: just waiting could leave accounts locked.",
                    "日志里的提交不可更改，超时也不能再中止这笔转账。{missing} 可能没有收到决定，只是等待可能让账户一直锁着，所以你重发提交。"
                ),
            ),
        };
        let deciding = if matches!(self.event, Event::Timeout) { "log" } else { "banks" };
        Explanation::new(case, reason).outline(&[deciding, "replied"])
    }
}
