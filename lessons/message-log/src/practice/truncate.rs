//! `message-log/truncate`: what a follower keeps of a log that goes beyond its watermark.
//!
//! The *watermark* is the offset up to which the follower knows its records to be replicated. An *epoch* is one
//! leader's term. The learner plays the follower at one of three events, and only the first of them deletes anything.

use super::{RECORDS_MAX, epoch_value, epochs, log_field, watermark_field};
use crate::protocol::{LogEnd, Message, MessageLog};
use crate::words::broker;
use engine::i18n::{Lang, Text, say};
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View, WrongRule};
use serde::Serialize;

#[derive(Serialize)]
pub struct Truncate {
    /// The epoch of each record.
    log: Vec<u32>,
    watermark: u32,
    leader: String,
    event: Event,
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum Event {
    /// The leader says that the logs differ, and names its last record of the follower's last epoch or earlier.
    Diverged(LogEnd),
    NewLeader {
        epoch: u32,
    },
    Restart,
}

impl Kind for Truncate {
    type P = MessageLog;
    const ID: &str = "truncate";
    const TITLE: &Text = &Text::new("Truncating a follower's log", "截断跟随者的日志");
    const FORM: Form = Form::Do;
    const LEGEND: Option<&Text> = Some(&super::LEGEND);
    const CASES: &[Case] = &[
        Case::new("by-offset", "Records that the leader lacks", "领导者没有的记录"),
        Case::new("beyond-watermark", "A cut that keeps records beyond the watermark", "截断后仍保留水位线之后的记录"),
        Case::new("restart", "A follower restarts", "跟随者重启"),
        Case::new("new-leader", "A broker hears of a new leader", "代理得知有了新的领导者"),
        Case::new("by-epoch", "Records of an epoch that the leader lacks", "记录属于领导者没有的纪元"),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "Delete records only when the leader answers that your logs have diverged. Then delete those beyond the offset that it names, and those of a later epoch than it names. Your own watermark may lag, so it never says what to delete.",
            "只有领导者答复说日志出现分歧时才删除记录：超出它给出的偏移量的要删，晚于它给出的纪元的也要删。自己的水位线可能滞后，不能据此删除。",
        )
    }

    fn given(view: &View<'_, MessageLog>) -> Option<Self> {
        let disk = Some(view.disk).filter(|disk| disk.end().offset > disk.watermark)?;
        let (leader, event) = match view.message() {
            Some((from, &Message::Diverged { epoch, asked, limit }))
                if (epoch, asked) == (disk.view.epoch, disk.end()) =>
            {
                (from, Event::Diverged(limit))
            }
            Some((_, Message::View { view: new, .. })) if new.epoch > disk.view.epoch => {
                (new.leader?, Event::NewLeader { epoch: new.epoch })
            }
            // A node that has no memory before its step is starting up.
            None if view.node.is_none() => (disk.view.leader?, Event::Restart),
            _ => return None,
        };
        let log = epochs(&disk.log)?;
        // If the log lacks the named epoch but has an earlier one, safe followers differ in how much they cut at once.
        let is_disputed =
            matches!(event, Event::Diverged(limit) if !log.contains(&limit.epoch) && log[0] < limit.epoch);
        (leader != view.me && !is_disputed).then(|| Self {
            log,
            watermark: disk.watermark,
            leader: broker(leader),
            event,
        })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let (leader, last) = (&self.leader, self.last_epoch());
        let question = lang.pick(
            "How many records does your log have right after this, before any further message arrives?",
            "处理完这件事、还没收到下一条消息时，你的日志有多少条记录？",
        );
        let before_fetch = say!(
            lang,
            "Brokers compare logs by their epochs, and your next fetch is still to come. {question}",
            "代理之间按纪元比对日志，而你的下一次拉取还没有发出。{question}"
        );
        let prompt = match self.event {
            Event::Diverged(LogEnd { offset, epoch }) => {
                let situation = say!(
                    lang,
                    "The leader {leader} says that your logs have diverged.",
                    "领导者 {leader} 答复说你们的日志出现了分歧。"
                );
                let question = say!(
                    lang,
                    "It names its last record of epoch {last} or earlier, so you must cut at least what follows that offset. Keep all that may still match. {question}",
                    "它给出了自己在纪元 {last} 或更早的最后一条记录，因此至少要截掉该偏移量之后的部分。仍可能一致的记录都要保留。{question}"
                );
                let record = match offset {
                    0 => vec![Value::words(lang.pick("none (offset 0)", "没有（偏移量 0）"))],
                    _ => vec![Value::words(say!(lang, "offset {offset}", "偏移量 {offset}")), epoch_value(epoch)],
                };
                Prompt::new(situation, question).event(Field::new(
                    "limit",
                    lang.pick("leader's record", "领导者的记录"),
                    record,
                ))
            }
            Event::NewLeader { epoch } => Prompt::new(
                say!(lang, "You learn that {leader} leads a new epoch.", "你得知 {leader} 是新纪元的领导者。"),
                before_fetch,
            )
            .event(Field::words("leader", lang.pick("leader", "领导者"), leader))
            .event(Field::new("epoch", lang.pick("epoch", "纪元"), [epoch_value(epoch)])),
            Event::Restart => Prompt::new(
                say!(
                    lang,
                    "You restart as {leader}'s follower, with your disk intact.",
                    "你作为 {leader} 的跟随者重启，磁盘完好。"
                ),
                before_fetch,
            ),
        };
        prompt.state(log_field(&self.log, lang)).state(watermark_field(self.watermark, lang)).listed(0..=RECORDS_MAX)
    }

    fn answer(&self, outcome: &Outcome<'_, MessageLog>) -> Option<Answer> {
        Some(Answer::one(outcome.disk.log.len()))
    }

    fn state_after(&self, outcome: &Outcome<'_, MessageLog>, lang: Lang) -> Vec<Field> {
        vec![log_field(&epochs(&outcome.disk.log).unwrap_or_default(), lang).or(lang.pick("empty", "空"))]
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let by_offset = match self.event {
            Event::Diverged(limit) => self.log.len().min(limit.offset as usize),
            Event::NewLeader { .. } | Event::Restart => self.log.len(),
        };
        vec![WrongRule::new("epochs do not matter", by_offset), WrongRule::new("cut at the watermark", self.watermark)]
    }

    fn explain(&self, answer: &Answer, lang: Lang) -> Explanation {
        let Self { leader, watermark, .. } = self;
        let (kept, last) = (answer.number() as u32, self.last_epoch());
        let Event::Diverged(LogEnd { offset, epoch }) = self.event else {
            let reason = say!(
                lang,
                "You keep your whole log. Your watermark, {watermark}, may lag: a record beyond it may have been confirmed without your knowing. Only the leader's answer to a fetch can tell you what to delete.",
                "保留整份日志。你的水位线 {watermark} 可能滞后：它之后的记录也许已经得到确认，只是你还不知道。只有领导者对拉取的答复才能告诉你该删什么。"
            );
            let case = if matches!(self.event, Event::Restart) { "restart" } else { "new-leader" };
            return Explanation::new(case, reason).outline(&["log"]);
        };
        let first_cut = kept + 1;
        let explanation = if kept < offset {
            let reason = say!(
                lang,
                "Asked about epoch {last}, {leader} names a record of epoch {epoch}. From offset {first_cut} on, your records are of a later epoch than {epoch}, so {leader} lacks them. You keep {kept}: a cut after offset {offset} would leave the logs different.",
                "你问的是纪元 {last}，{leader} 给出的却是纪元 {epoch} 的记录。你从偏移量 {first_cut} 起的记录都晚于纪元 {epoch}，可见 {leader} 没有它们。所以保留 {kept} 条；只截到偏移量 {offset}，两份日志仍不一致。"
            );
            Explanation::new("by-epoch", reason)
        } else {
            let reason = say!(
                lang,
                "From offset {first_cut} on, {leader} has no record of epoch {last} or earlier, so you delete yours from there. Its answer rules out nothing else, so you keep {kept}. Your watermark plays no part, since it may lag.",
                "从偏移量 {first_cut} 起，{leader} 没有纪元 {last} 或更早的记录，所以你从这里开始删除。它的答复没有否定别的记录，因此保留 {kept} 条。你的水位线可能滞后，不能作为依据。"
            );
            Explanation::new(if kept > *watermark { "beyond-watermark" } else { "by-offset" }, reason)
        };
        explanation.outline(&["limit"]).outline_value("log", kept as usize)
    }
}

impl Truncate {
    fn last_epoch(&self) -> u32 {
        self.log[self.log.len() - 1]
    }
}
