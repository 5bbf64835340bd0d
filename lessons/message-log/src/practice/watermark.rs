//! `message-log/watermark`: the leader of three brokers learns from a fetch how far a follower has come.
//!
//! The learner plays the leader, and works out the new *watermark*: the offset up to which every member of the in-sync
//! set has the log.

use super::{RECORDS_MAX, epochs, log_field, watermark_field};
use crate::protocol::{Message, MessageLog, Node};
use crate::words::broker;
use engine::i18n::{Lang, Text, say};
use engine::sim::NodeId;
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View, WrongRule};
use serde::Serialize;

/// The index of the other follower in the field "copied", which lists the sender first.
const OTHER_FOLLOWER: usize = 1;

#[derive(Serialize)]
pub struct Watermark {
    /// The epoch of each record.
    log: Vec<u32>,
    watermark: u32,
    in_sync: Vec<String>,
    min_in_sync: usize,
    sender: Follower,
    other: Follower,
    /// The end of the sender's log, according to this fetch.
    fetch_after: u32,
}

#[derive(Serialize)]
struct Follower {
    name: String,
    /// The end of its log, as far as the leader knew before this fetch.
    copied: u32,
}

impl Watermark {
    fn ends_field(&self, senders_end: u32, lang: Lang) -> Field {
        let ends = [(senders_end, &self.sender), (self.other.copied, &self.other)];
        Field::new(
            "copied",
            lang.pick("known log ends", "已知的日志末尾"),
            ends.map(|(end, of)| Value::words(end).captioned(&of.name)),
        )
    }
}

impl Kind for Watermark {
    type P = MessageLog;
    const ID: &str = "watermark";
    const TITLE: &Text = &Text::new("Raising the watermark", "提高水位线");
    const FORM: Form = Form::Do;
    const LEGEND: Option<&Text> = Some(&super::LEGEND);
    const CASES: &[Case] = &[
        Case::new("slowest-fetches", "The slowest member of the set fetches", "集合中最慢的成员来拉取"),
        Case::new("majority-only", "A majority is not enough", "只有多数派还不够"),
        Case::new("overtakes", "One follower overtakes the other", "一个跟随者超过了另一个"),
        Case::new("outsider", "A broker outside the set lags", "集合之外的代理落后"),
        Case::new("never-back", "The watermark never goes back", "水位线从不后退"),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "A fetch tells you where the follower's log ends. While the in-sync set is large enough, raise the watermark to the lowest end among all its members. Never lower it.",
            "拉取请求表明跟随者的日志末尾在哪里。同步集合足够大时，把水位线提高到全体成员中最小的日志末尾。水位线从不降低。",
        )
    }

    fn given(view: &View<'_, MessageLog>) -> Option<Self> {
        let (from, Message::Fetch { end, .. }) = view.message()? else { return None };
        let Node::Broker(Some(leader)) = view.node? else { return None };
        let (in_sync, min_in_sync) = (view.disk.view.in_sync, view.protocol.min_in_sync);
        // A question needs a set that is stable and large enough, and a member whose fetch reports progress.
        let is_settled = view.disk.proposal.is_none() && in_sync.has(from) && in_sync.count() >= min_in_sync;
        if !is_settled || end.offset <= leader.ends[from.index()].max(view.disk.watermark) {
            return None;
        }
        let follower = |id: NodeId| Follower { name: broker(id), copied: leader.ends[id.index()] };
        Some(Self {
            log: epochs(&view.disk.log)?,
            watermark: view.disk.watermark,
            in_sync: in_sync.ids().map(broker).collect(),
            min_in_sync,
            sender: follower(from),
            other: follower(view.protocol.broker_ids().find(|id| ![view.me, from].contains(id))?),
            fetch_after: end.offset,
        })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let question = lang.pick(
            "The brokers replicate as in Kafka. The sender's log agrees with yours as far as it goes. Offsets count from 1, and the watermark is the last one that consumers may read; what they could read stays readable. What is your watermark after this fetch?",
            "各代理按 Kafka 的方式复制。这次拉取方已有的记录都与你的一致。偏移量从 1 开始，水位线是消费者可以读取的最后一个偏移量，可读的记录不会再变成不可读。处理这次拉取之后，你的水位线是多少？",
        );
        let has_unknown_end = self.watermark > 0 && self.sender.copied.min(self.other.copied) == 0;
        let question = match has_unknown_end {
            true => say!(
                lang,
                "A new or restarted leader counts a follower's end as 0 until it fetches. {question}",
                "领导者刚上任或重启后，在跟随者来拉取之前把它的日志末尾记作 0。{question}"
            ),
            false => question.to_owned(),
        };
        Prompt::new(say!(lang, "{} fetches from you.", "{} 向你拉取记录。", self.sender.name), question)
            .role(lang.pick("leader", "领导者"))
            .state(log_field(&self.log, lang))
            .state(watermark_field(self.watermark, lang))
            .state(Field::words("in-sync", lang.pick("in-sync set", "同步集合"), self.in_sync.join(" ")))
            .state(Field::words("minimum", lang.pick("minimum set size", "集合大小下限"), self.min_in_sync))
            .state(self.ends_field(self.sender.copied, lang))
            .event(Field::words("end", lang.pick("its last offset", "它的末尾偏移量"), self.fetch_after))
            .listed(0..=RECORDS_MAX)
    }

    fn answer(&self, outcome: &Outcome<'_, MessageLog>) -> Option<Answer> {
        let logs_agree = matches!(outcome.sends.last()?, (_, Message::Records { .. }));
        logs_agree.then(|| Answer::one(outcome.disk.watermark))
    }

    fn state_after(&self, outcome: &Outcome<'_, MessageLog>, lang: Lang) -> Vec<Field> {
        vec![watermark_field(outcome.disk.watermark, lang), self.ends_field(self.fetch_after, lang)]
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        vec![WrongRule::new("a majority is enough", self.fetch_after.max(self.other.copied))]
    }

    fn explain(&self, answer: &Answer, lang: Lang) -> Explanation {
        let (sender, end, after) = (&self.sender.name, self.fetch_after, answer.number());
        let (other, copied) = (&self.other.name, self.other.copied);
        let is_member = self.in_sync.contains(other);
        if is_member && copied < self.watermark {
            let reason = say!(
                lang,
                "The lowest end that you know in the in-sync set is {other}'s, {copied}, so the watermark cannot rise. It does not fall either: the whole set had the records up to offset {after}, and consumers may have read them.",
                "同步集合中已知的最小日志末尾是 {other} 的 {copied}，所以水位线不能提高。它也不会降低：到偏移量 {after} 为止的记录早已复制到整个集合，消费者可能已经读过。"
            );
            return Explanation::new("never-back", reason).outline(&["watermark"]);
        }
        if copied >= end {
            let reason = say!(
                lang,
                "{sender} now has the log up to offset {end}, and {other} up to {copied}. The watermark is the lowest end in the in-sync set, which is {after}. A copy counts only once a fetch has reported it.",
                "{sender} 现在复制到了偏移量 {end}，{other} 复制到了 {copied}。水位线取同步集合中最小的日志末尾，即 {after}。副本要经拉取请求报告之后才算数。"
            );
            return Explanation::new("slowest-fetches", reason)
                .outline(&["end"])
                .outline_value("copied", OTHER_FOLLOWER);
        }
        if !is_member {
            let reason = say!(
                lang,
                "{other} is not in the in-sync set, so you do not wait for it. The set is large enough with you and {sender}, whose log now ends at offset {end}. So the watermark is {after}.",
                "{other} 不在同步集合中，所以不必等它。集合里有你和 {sender}，已经足够大，而 {sender} 的日志末尾现在是 {end}，所以水位线是 {after}。"
            );
            return Explanation::new("outsider", reason).outline(&["in-sync", "end"]);
        }
        let (case, change) = match copied > self.watermark {
            true => ("overtakes", lang.pick("rises only to", "只提高到")),
            false => ("majority-only", lang.pick("stays at", "仍是")),
        };
        let reason = say!(
            lang,
            "{sender} has reached offset {end}, but {other} is in the in-sync set too, and its known end is {copied}. The watermark waits for the whole set, not just for a majority or the minimum size. So it {change} {after}.",
            "{sender} 已复制到偏移量 {end}，但 {other} 也在同步集合中，它已知的日志末尾是 {copied}。水位线要等整个集合，仅达到多数或下限还不够，所以它{change} {after}。"
        );
        Explanation::new(case, reason).outline(&["in-sync"]).outline_value("copied", OTHER_FOLLOWER)
    }
}
