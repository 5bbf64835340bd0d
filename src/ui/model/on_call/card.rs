//! The evidence in words: the card of a node, and a sentence for each finding.

use super::evidence::{Arrivals, Evidence, Testimony, Topic, Way};
use super::inquiry::Inquiry;
use super::{Case, Name};
use crate::i18n::{Lang, say};
use crate::scene::decimal;
use crate::ui::model::challenge::in_lang;

/// What a node that answers has seen.
#[derive(PartialEq, Debug)]
pub struct Card {
    /// Its log, and where the case needs them its last start and its clock.
    pub lines: Vec<String>,
    pub rows: Vec<Row>,
    /// Names the peers with which it has no messages, on this night or a quiet one.
    pub idle: Option<String>,
}

#[derive(PartialEq, Debug)]
pub struct Row {
    pub peer: Name,
    pub sent: Cell,
    pub heard: Cell,
}

#[derive(PartialEq, Debug)]
pub struct Cell {
    pub count: usize,
    /// The count on a quiet night.
    pub usual: usize,
    pub quote: Option<String>,
    /// What the other end knows of them, once it has been asked.
    pub arrivals: Option<String>,
}

impl Card {
    /// `None` if the node does not answer.
    pub fn of(inquiry: &Inquiry, quiet: &Evidence, node: Name, lang: Lang) -> Option<Self> {
        let (case, night) = (inquiry.case, &inquiry.evidence);
        let (own, usual) = (night.testimony(node)?, quiet.testimony(node)?);
        let mut lines = Vec::new();
        if case.faults.iter().any(|fault| fault.restarts()) {
            lines.push(restart(own, lang));
        }
        if case.faults.iter().any(|fault| fault.changes_clock()) {
            lines.push(clock(own, lang));
        }
        for (index, line) in case.log.iter().enumerate().filter(|(_, line)| node.starts_with(line.nodes)) {
            let (words, times, usual) = (in_lang(line.words, lang), times(own.log[index], lang), usual.log[index]);
            lines.push(say!(
                lang,
                "Its log says “{words}” {times} (usually {usual}).",
                "日志里“{words}”出现了 {times}（平时 {usual} 次）。"
            ));
        }
        let cell = |way, peer| {
            let messages = night.messages(node, way, peer)?;
            let (from, to) = if way == Way::Sent { (node, peer) } else { (peer, node) };
            Some(Cell {
                count: messages.count,
                usual: quiet.messages(node, way, peer)?.count,
                quote: messages.last_answer.as_ref().map(|it| say!(lang, "last: “{}”", "最近：“{}”", it.get(lang))),
                arrivals: inquiry.arrivals(from, to).map(|it| arrivals(it, lang)),
            })
        };
        let row = |peer| Some(Row { peer, sent: cell(Way::Sent, peer)?, heard: cell(Way::Heard, peer)? });
        let mut rows = Vec::from_iter(own.exchanges.iter().filter_map(|it| row(it.peer)));
        let is_idle =
            |row: &mut Row| [&row.sent, &row.heard].iter().all(|it| it.count + it.usual == 0 && it.arrivals.is_none());
        let idle = Vec::from_iter(rows.extract_if(.., is_idle).map(|row| row.peer)).join(lang.pick(", ", "、"));
        let idle = (!idle.is_empty())
            .then(|| say!(lang, "No messages to or from {idle}, as usual.", "和平时一样，与 {idle} 没有消息往来。"));
        Some(Self { lines, rows, idle })
    }

    /// All of it as sentences, for a screen reader.
    pub fn spoken(&self, lang: Lang) -> String {
        let cell = |Cell { count, usual, quote, arrivals }: &Cell| {
            let figures = say!(lang, "{count}, usually {usual}", "{count} 条，平时 {usual} 条");
            Vec::from_iter([&figures].into_iter().chain(quote).chain(arrivals).map(String::as_str))
                .join(lang.pick(", ", "，"))
        };
        let row = |row: &Row| {
            let (peer, sent, heard) = (row.peer, cell(&row.sent), cell(&row.heard));
            say!(
                lang,
                "Sent to {peer}: {sent}. Heard from {peer}: {heard}.",
                "发给 {peer}：{sent}。来自 {peer}：{heard}。"
            )
        };
        let sentences = self.lines.iter().cloned().chain(self.rows.iter().map(row)).chain(self.idle.clone());
        Vec::from_iter(sentences).join(lang.pick(" ", ""))
    }
}

/// One topic of a run as a sentence. `None` if the run does not decide it.
pub fn sentence(case: &Case, evidence: &Evidence, topic: Topic, lang: Lang) -> Option<String> {
    Some(match topic {
        Topic::Alert if evidence.users.raise_alert() => say!(lang, "Your phone rings.", "你的电话响了。"),
        Topic::Alert => say!(lang, "There is no alert.", "没有告警。"),
        Topic::Answers(node) if evidence.testimony(node).is_some() => {
            say!(lang, "{node} answers you.", "{node} 回答了你。")
        }
        Topic::Answers(node) => say!(lang, "{node} does not answer you.", "{node} 不回答你。"),
        Topic::Restart(node) => restart(evidence.testimony(node)?, lang),
        Topic::Clock(node) => clock(evidence.testimony(node)?, lang),
        Topic::Log(node, line) => {
            let (words, times) =
                (in_lang(case.log[line].words, lang), times(evidence.testimony(node)?.log[line], lang));
            say!(lang, "{node} logs “{words}” {times}.", "{node} 的日志里“{words}”出现了 {times}。")
        }
        Topic::Count { node, way, peer } => match (way, evidence.messages(node, way, peer)?.count) {
            (Way::Sent, 0) => say!(lang, "{node} sends nothing to {peer}.", "{node} 没有给 {peer} 发消息。"),
            (Way::Sent, count) => {
                say!(lang, "{node} sends {count} messages to {peer}.", "{node} 给 {peer} 发了 {count} 条消息。")
            }
            (Way::Heard, 0) => say!(lang, "{node} hears nothing from {peer}.", "{node} 没有收到 {peer} 的消息。"),
            (Way::Heard, count) => {
                say!(lang, "{node} hears {count} messages from {peer}.", "{node} 收到 {peer} 的 {count} 条消息。")
            }
        },
        Topic::Quote { node, way, peer } => {
            let quote = evidence.messages(node, way, peer)?.last_answer.as_ref()?.get(lang);
            match way {
                Way::Sent => say!(lang, "{node} tells {peer} “{quote}”.", "{node} 对 {peer} 说“{quote}”。"),
                Way::Heard => say!(lang, "{node} hears “{quote}” from {peer}.", "{node} 从 {peer} 收到“{quote}”。"),
            }
        }
        Topic::Arrivals { from, to } => {
            let arrivals = arrivals(evidence.arrivals(from, to)?, lang);
            say!(lang, "From {from} to {to}, {arrivals}.", "从 {from} 到 {to}：{arrivals}。")
        }
    })
}

pub fn arrivals(Arrivals { sent, arrived, late_ms }: Arrivals, lang: Lang) -> String {
    let count = if arrived == sent {
        say!(lang, "all arrived", "全部到达")
    } else {
        say!(lang, "{arrived} of {sent} arrived", "{sent} 条中到达 {arrived} 条")
    };
    match late_ms {
        Some(ms) => say!(lang, "{count}, but took {ms}\u{a0}ms", "{count}，但用了 {ms}\u{a0}ms"),
        None => count,
    }
}

pub fn seconds(ms: u64) -> String {
    format!("{}\u{a0}s", decimal(ms as f64 / 1000.0, 1))
}

fn times(count: usize, lang: Lang) -> String {
    if count == 1 { say!(lang, "once", "1 次") } else { say!(lang, "{count} times", "{count} 次") }
}

fn restart(Testimony { node, restarted_ms_ago, .. }: &Testimony, lang: Lang) -> String {
    match restarted_ms_ago.map(seconds) {
        Some(ago) => say!(lang, "{node} restarted {ago} ago.", "{node} 在 {ago} 前重启过。"),
        None => say!(lang, "{node} has not restarted.", "{node} 没有重启过。"),
    }
}

fn clock(Testimony { node, clock_percent, .. }: &Testimony, lang: Lang) -> String {
    let counted = seconds(100 * u64::from(clock_percent.unsigned_abs()));
    say!(
        lang,
        "In 10\u{a0}s on your watch, {node}'s clock counts {counted}.",
        "你的表走 10\u{a0}s，{node} 的时钟走 {counted}。"
    )
}
