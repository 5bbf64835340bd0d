//! Writes the sentence for a single event, or for a change in one of the lesson's metrics (gauges).

use super::observed::invocation;
use crate::scene::Pictogram;
use crate::session::lesson::declarations::Gauge;
use crate::session::run::session::Session;
use crate::session::view::fault_labels::short;
use crate::session::world::trace::AnyEvent;
use engine::i18n::{Lang, say};
use engine::sim::{Input, LossReason, Micros, NodeId, RecordId};

/// Says what happened in one run.
#[derive(Copy, Clone)]
pub(super) struct Narrator<'a> {
    pub run: &'a Session,
    pub lang: Lang,
}

impl Narrator<'_> {
    pub fn name(self, id: NodeId) -> String {
        self.run.state.world.name(id)
    }

    /// A node as its plate names it: `Acceptor A2`, but `S1` for a plain server.
    pub fn full_name(self, id: NodeId) -> String {
        let kind = self.run.state.world.kind(id, self.lang);
        match kind.pictogram == Pictogram::Server && kind.noun == self.lang.pick("Server", "服务器") {
            true => self.name(id),
            false => format!("{} {}", kind.noun, self.name(id)),
        }
    }

    /// The label of the message that a record sent, delivered or lost.
    pub fn label(self, id: RecordId) -> Option<String> {
        let trace = self.run.trace();
        trace.capsule(id, self.lang).map(|capsule| capsule.line()).or_else(|| trace.says(id, self.lang))
    }

    /// The sentence for a note, a delivery or loss, a torn write, or the start or end of a request.
    pub fn event(self, id: RecordId) -> Option<String> {
        let (lang, record) = (self.lang, self.run.trace().head(id)?);
        let who = self.full_name(record.node?);
        Some(match record.what {
            AnyEvent::MessageEnd { from, to, lost, .. } => {
                // The sending of a duplicate is caused by the sending of the original.
                let is_copy = || {
                    let sending = self.run.trace().head(record.cause?)?;
                    Some(matches!(self.run.trace().head(sending.cause?)?.what, AnyEvent::Sent))
                };
                let end = match lost {
                    Some(_) => say!(lang, "is {}", "{}", self.loss(id, &[to])?),
                    None if is_copy() == Some(true) => say!(lang, "arrives as a copy", "的副本送达"),
                    None => say!(lang, "arrives", "送达"),
                };
                let (label, from, to) = (self.label(id)?, self.name(from), self.name(to));
                say!(
                    lang,
                    "The message “{label}” from {from} to {to} {end}.",
                    "{from} 发给 {to} 的消息“{label}”{end}。"
                )
            }
            AnyEvent::TornWrite => say!(lang, "{who} crashes in the middle of a write.", "{who} 在写盘中途崩溃。"),
            AnyEvent::Invoked { .. } => {
                say!(lang, "{who} begins the request “{}”.", "{who} 发起请求“{}”。", self.request(id)?)
            }
            AnyEvent::Replied { .. } => {
                let request = self.request(invocation(self.run.trace(), id)?)?;
                match self.reply(id) {
                    Some(reply) => say!(
                        lang,
                        "{who}'s request “{request}” ends with “{reply}”.",
                        "{who} 的请求“{request}”以“{reply}”结束。"
                    ),
                    None => say!(
                        lang,
                        "{who} gives up on “{request}”, and does not know its outcome.",
                        "{who} 放弃了“{request}”，不知道它的结果。"
                    ),
                }
            }
            _ => {
                let words = self.run.state.world.note_row(self.run.trace(), id, lang)?.words;
                // Only a lesson with `ROWS` phrases its notes as predicates that can follow a name.
                match self.run.has_rows() {
                    true => say!(lang, "{who} {words}.", "{who} {words}。"),
                    false => say!(lang, "{who}: {words}.", "{who}：{words}。"),
                }
            }
        })
    }

    /// A phrase to follow "is" or "are", such as "lost at the cut". `receivers` are those of all messages that the
    /// sentence covers, and the record `id` is the loss of one of them.
    pub fn loss(self, id: RecordId, receivers: &[NodeId]) -> Option<String> {
        let (lang, record, script) = (self.lang, self.run.trace().head(id)?, &self.run.branch().script);
        let AnyEvent::MessageEnd { from, to, lost: Some((_, reason)), .. } = record.what else { return None };
        let sent = self.run.trace().head(record.cause?)?;
        let meanwhile = &script.0[script.count_before(sent.step)..script.count_before(record.step)];
        // Whether the cut that is to `blame` was healed while the message was still in flight.
        let is_healed = meanwhile.iter().any(|entry| {
            (entry.input == Input::HealAll || entry.input == Input::Heal(from, to))
                && record.blame.and_then(|cut| self.run.trace().head(cut)).is_some_and(|cut| cut.step < entry.step)
        });
        Some(match (reason, receivers) {
            (LossReason::Cut, _) if is_healed => {
                say!(lang, "lost, having set out before the cut was healed", "在链路恢复前就已发出，仍然丢失")
            }
            (LossReason::Cut, _) => say!(lang, "lost at the cut", "在断开处丢失"),
            (LossReason::ReceiverDown, [to]) => {
                say!(lang, "lost, because {} is down", "丢失，因为 {} 已宕机", self.name(*to))
            }
            (LossReason::ReceiverDown, _) => {
                say!(lang, "lost, because their receivers are down", "丢失，因为接收方已宕机")
            }
            _ => say!(lang, "lost", "丢失"),
        })
    }

    /// Describes the gauge with this index, given its values before the act, and with and without the act some time
    /// `after` it. It "rose" or "fell" only if it changed noticeably over time, in the direction in which the act pushed
    /// it. The sentence always has the gauge's present value.
    pub fn moved(self, index: usize, [before, with, without]: [u32; 3], after: Micros) -> Option<String> {
        let (lang, past) = (self.lang, self.run.past(self.run.now, None));
        let Gauge { name, unit, noticeable, value: now, .. } =
            self.run.state.world.gauges(&past, lang).into_iter().nth(index)?;
        let act_raised_it = with > without;
        let moved_that_way = |to: u32| to.abs_diff(before) >= noticeable.max(1) && (to > before) == act_raised_it;
        let to = if moved_that_way(now) { now } else { with };
        let change = match (moved_that_way(with), act_raised_it) {
            (true, true) => {
                say!(lang, "{name} rose from {before} to {to}{unit}", "{name}从 {before} 升到了 {to}{unit}")
            }
            (true, false) => {
                say!(lang, "{name} fell from {before} to {to}{unit}", "{name}从 {before} 降到了 {to}{unit}")
            }
            (false, _) => {
                let after = short(after);
                say!(
                    lang,
                    "{name} after {after}: {with}{unit}, against {without}{unit} without this act",
                    "{after} 后，{name}为 {with}{unit}，没有这个操作则是 {without}{unit}"
                )
            }
        };
        Some(match now == if moved_that_way(with) { to } else { with } {
            true => say!(lang, "{change}.", "{change}。"),
            false => say!(lang, "{change}; now {now}{unit}.", "{change}；现在是 {now}{unit}。"),
        })
    }

    pub fn request(self, invoked: RecordId) -> Option<String> {
        Some(self.run.trace().request(invoked, self.lang)?.0)
    }

    pub fn reply(self, id: RecordId) -> Option<String> {
        Some(self.run.trace().reply(id, self.lang)?.0)
    }
}

/// Removes the spaces between Chinese characters that templates leave. Spaces beside Latin text stay.
pub(super) fn fix_spacing(words: &str) -> String {
    let is_han = |letter: Option<char>| letter.is_some_and(|letter| ('\u{3000}'..='\u{ffef}').contains(&letter));
    let mut text = String::new();
    for word in words.split(' ') {
        let is_joined = text.is_empty() || is_han(text.chars().next_back()) && is_han(word.chars().next());
        text = text + if is_joined { "" } else { " " } + word;
    }
    text
}

/// The account's sentence for a note, a delivery or loss, or the start or end of a request.
pub fn event_sentence(run: &Session, record: RecordId, lang: Lang) -> Option<String> {
    Some(fix_spacing(&Narrator { run, lang }.event(record)?))
}
