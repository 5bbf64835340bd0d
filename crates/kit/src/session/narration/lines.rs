//! Writes the sentence for each line of an account. A line covers a `Fold`: one event, or several similar ones.

use super::act::Gesture;
use super::folding::{Event, Fold, Kind, Repeats};
use super::observed::{invocation, without_digits};
use super::sentences::{Narrator, fix_spacing};
use crate::session::world::trace::AnyEvent;
use engine::i18n::say;
use engine::sim::{Input, LossReason, Micros, NodeId, RecordId};

/// Parts of the names of the notes in which a node turns a message down. Those names are part of the exports, and stay.
const REFUSALS: [&str; 6] = ["Refuse", "Reject", "Declined", "TurnedAway", "Shed", "Fenced"];
/// A line on a request's lost messages lists at most so many.
const LISTED_LOSSES_MAX: usize = 3;

/// What a line is to the request that it belongs to.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub(super) enum Role {
    Request,
    Loss,
    Refusal,
    End,
    Other,
}

/// One event, or several that one sentence covers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Line {
    /// What happened.
    pub sentence: String,
    /// Whether it is a turning point or an outcome.
    pub is_major: bool,
    /// Whether it tells of a violation or a loss of data, which the reader must not miss.
    pub is_essential: bool,
    /// Whether it is a request of the script.
    pub is_own_request: bool,
    /// The step of the latest such request that one of its events belongs to.
    pub(super) request: Option<u32>,
    pub(super) role: Role,
    /// See `Repeats::goes_on`.
    pub(super) goes_on: bool,
    /// Its events, in order.
    pub records: Vec<RecordId>,
    /// The time of its first event.
    pub at: Micros,
    /// The step of its last event. For lost messages it is that of the first, since losses continue during later lines.
    pub step: u32,
    /// The nodes at which they happened, or between which.
    pub nodes: Vec<NodeId>,
}

impl Line {
    pub(super) fn has(&self, record: RecordId) -> bool {
        self.records.binary_search(&record).is_ok()
    }
}

impl Narrator<'_> {
    /// The line for a fold. Acts from the step `own_from` on are attributed to "You".
    pub(super) fn line(self, fold: &Fold, repeats: Repeats, own_from: u32) -> Line {
        let last = fold.last();
        // Fall back to the text of the events table, as when the start of a request is too far back to be found.
        let as_event = || self.run.why(last.record, self.lang).pop().map(|row| row.words);
        Line {
            sentence: fix_spacing(&self.sentence(fold, repeats, own_from).or_else(as_event).unwrap_or_default()),
            is_major: fold.topic.is_major,
            is_essential: matches!(fold.topic.kind, Kind::Violation(_) | Kind::LostWrite | Kind::ReusedNumber),
            is_own_request: fold.topic.kind == Kind::OwnRequest,
            request: fold.events.iter().filter_map(|event| event.request).max(),
            role: match fold.topic.kind {
                Kind::OwnRequest => Role::Request,
                Kind::OwnEnd => Role::End,
                Kind::Loss => Role::Loss,
                Kind::Note { .. } if REFUSALS.iter().any(|name| fold.topic.name.contains(name)) => Role::Refusal,
                _ => Role::Other,
            },
            goes_on: repeats.goes_on,
            records: fold.events.iter().map(|event| event.record).collect(),
            at: fold.events[0].at,
            step: if fold.topic.kind == Kind::Loss { fold.events[0].step } else { last.step },
            nodes: [&fold.nodes[..], &fold.receivers].concat(),
        }
    }

    fn sentence(self, fold: &Fold, repeats: Repeats, own_from: u32) -> Option<String> {
        let (lang, last, count) = (self.lang, fold.last(), fold.events.len());
        // A line stands at its first event, so that one is the example of a request or a loss.
        let (who, first) = (self.list(&fold.nodes), fold.events[0]);
        Some(match fold.topic.kind {
            Kind::OwnRequest => {
                let act = Gesture(core::slice::from_ref(self.run.branch().script.at_step(last.step)?));
                say!(lang, "{}{}.", "{}{}。", act.author(own_from, lang), self.title(act, last.node))
            }
            Kind::Violation(index) => {
                let property = self.run.properties().into_iter().nth(index)?;
                say!(lang, "The property “{}” is broken.", "性质“{}”被违反。", property.name.get(lang))
            }
            Kind::ReusedNumber if count > 1 => say!(
                lang,
                "After a loss of data, {count} requests of {who} get the numbers of earlier requests, and may be taken for those.",
                "丢失数据之后，{who} 的 {count} 个请求用了更早的请求的编号，可能被当成那些请求。"
            ),
            Kind::ReusedNumber => say!(
                lang,
                "After a loss of data, {who} gives “{}” the number of an earlier request, and it may be taken for that one.",
                "丢失数据之后，{who} 给“{}”用了更早的一个请求的编号，它可能被当成那个请求。",
                self.request(first.record)?
            ),
            Kind::LostWrite => self.lost_write(last)?,
            Kind::Request if count > 1 => {
                let request = self.request(first.record)?;
                say!(
                    lang,
                    "{count} requests begin at {who}, such as “{request}”.",
                    "{who} 发起 {count} 个请求，例如“{request}”。"
                )
            }
            Kind::End if count > 1 => match self.reply(first.record) {
                None => say!(lang, "{count} requests of {who} are given up.", "{who} 放弃了 {count} 个请求。"),
                Some(reply) if fold.is_uniform => {
                    say!(
                        lang,
                        "{count} requests of {who} end with “{reply}”.",
                        "{who} 的 {count} 个请求以“{reply}”结束。"
                    )
                }
                Some(reply) => say!(
                    lang,
                    "{count} requests of {who} end, the first with “{reply}”.",
                    "{who} 的 {count} 个请求结束，其中第一个的答复是“{reply}”。"
                ),
            },
            Kind::End | Kind::OwnEnd if self.is_overtaken(last) == Some(true) => {
                say!(lang, "{} That request was an earlier one.", "{}这是更早的一个请求。", self.event(last.record)?)
            }
            Kind::Loss if count > 1 => self.losses(fold)?,
            Kind::Note { .. } if repeats.goes_on => {
                say!(lang, "{} More such events follow.", "{}此后还有同类事件。", self.event(first.record)?)
            }
            Kind::Note { .. } if count > 1 => self.notes(fold, repeats)?,
            _ => self.event(last.record)?,
        })
    }

    /// Whether the learner gave the client another request while the one that ends here was open.
    fn is_overtaken(self, end: Event) -> Option<bool> {
        let (trace, script) = (self.run.trace(), &self.run.branch().script);
        let begun = trace.head(invocation(trace, end.record)?)?.step;
        let meanwhile = &script.0[script.count_before(begun + 1)..script.count_before(end.step.max(begun + 1))];
        Some(meanwhile.iter().any(|it| matches!(it.input, Input::Request(client, _) if Some(client) == end.node)))
    }

    fn lost_write(self, loss: Event) -> Option<String> {
        let (lang, trace, name) = (self.lang, self.run.trace(), self.full_name(loss.node?));
        if !matches!(trace.head(loss.record)?.what, AnyEvent::Other) {
            return Some(say!(
                lang,
                "{name} loses the writes that were only in its disk's cache.",
                "{name} 丢失了只留在磁盘缓存中的写入。"
            ));
        }
        // The handler's notes follow the loss, and say what the write was for.
        let mut effects = trace.range(loss.record.0, self.run.state.at.records).take_while(|it| it.step == loss.step);
        let note =
            effects.find_map(|it| self.run.state.world.note_row(trace, it.id, lang)).filter(|_| self.run.has_rows());
        Some(match note {
            Some(note) => say!(
                lang,
                "{name} {}, but its disk loses that write.",
                "{name} {}，但它的磁盘丢失了这次写入。",
                note.words
            ),
            None => say!(lang, "The disk of {name} loses a write.", "{name} 的磁盘丢失了一次写入。"),
        })
    }

    fn losses(self, fold: &Fold) -> Option<String> {
        let (lang, trace, first) = (self.lang, self.run.trace(), fold.events[0].record);
        let AnyEvent::MessageEnd { lost: Some((_, reason)), .. } = trace.head(first)?.what else { return None };
        let (label, from, to) = (self.label(first)?, self.list(&fold.nodes), self.list(&fold.receivers));
        let like = if fold.is_uniform { "" } else { lang.pick("like ", "之类的") };
        let (count, lost) = (fold.events.len(), self.loss(first, &fold.receivers)?);
        if let Some(sentence) = self.losses_of_request(fold, reason, &lost) {
            return Some(sentence);
        }
        // Both lists together would suggest a cut between each sender and each receiver.
        if reason == LossReason::Cut && fold.nodes.len() > 1 && fold.receivers.len() > 1 {
            return Some(say!(
                lang,
                "{count} messages {like}“{label}” from {from} are {lost}.",
                "{from} 发出的 {count} 条“{label}”{like}消息{lost}。"
            ));
        }
        Some(say!(
            lang,
            "{count} messages {like}“{label}” from {from} to {to} are {lost}.",
            "{from} 发给 {to} 的 {count} 条“{label}”{like}消息{lost}。"
        ))
    }

    /// Tells types of message apart. One variant can wrap several, which then differ in their letters.
    pub(super) fn message_type(self, id: RecordId) -> Option<String> {
        let trace = self.run.trace();
        Some(format!("{} {}", trace.message_type(id)?.variant, without_digits(trace.glyph(id)?.letters)))
    }

    /// The sentence on the messages of several types that a request by the learner has lost. It says whose they are, since
    /// other lines count other losses. A few that were lost by chance are listed.
    fn losses_of_request(self, fold: &Fold, reason: LossReason, lost: &str) -> Option<String> {
        let (lang, count, first) = (self.lang, fold.events.len(), fold.events[0]);
        let Input::Request(client, _) = self.run.branch().script.at_step(first.request?)?.input else { return None };
        fold.events.iter().find(|it| self.message_type(it.record) != self.message_type(first.record))?;
        let client = self.name(client);
        if count > LISTED_LOSSES_MAX || matches!(reason, LossReason::Cut | LossReason::ReceiverDown) {
            return Some(say!(
                lang,
                "For {client}'s request, {count} messages are {lost}.",
                "{client} 的请求有 {count} 条消息{lost}。"
            ));
        }
        let message = |it: &Event| {
            let (label, from, to) = (self.label(it.record)?, self.name(it.node?), self.name(it.receiver?));
            Some(say!(lang, "“{label}” from {from} to {to}", "{from} 发给 {to} 的“{label}”"))
        };
        let list = Vec::from_iter(fold.events.iter().filter_map(message)).join(lang.pick(", ", "，"));
        Some(say!(lang, "{client}'s request loses {list}.", "{client} 的请求丢失了{list}。"))
    }

    fn notes(self, fold: &Fold, repeats: Repeats) -> Option<String> {
        let (lang, last, count) = (self.lang, fold.last(), fold.events.len());
        let row = self.run.state.world.note_row(self.run.trace(), last.record, lang)?;
        let (words, name, all) = (row.words, self.full_name(last.node?), self.list(&fold.nodes));
        let has_common_predicate = fold.is_uniform && self.run.has_rows();
        Some(match (fold.nodes.len(), row.repeated) {
            (1, Some(words)) if count == 2 && words.contains("# times") => {
                format!("{name} {}.", words.replace("# times", "twice"))
            }
            (1, Some(words)) => say!(lang, "{name} {}.", "{name} {}。", words.replace('#', &count.to_string())),
            (1, None) if has_common_predicate && repeats.has_earlier => {
                say!(lang, "{name} {words} ({count} more times).", "{name} {words}（又有 {count} 次）。")
            }
            (1, None) if has_common_predicate => {
                say!(lang, "{name} {words} ({count} times).", "{name} {words}（共 {count} 次）。")
            }
            (nodes, _) if has_common_predicate && nodes == count => {
                say!(lang, "Each of {all} {words}.", "{all} 各自 {words}。")
            }
            _ if has_common_predicate => {
                say!(lang, "Each of {all} {words} ({count} times in all).", "{all} 各自 {words}（共 {count} 次）。")
            }
            _ => say!(
                lang,
                "{} It is the latest of {count} such events at {all}.",
                "{}这是 {all} 的 {count} 次同类事件中最近的一次。",
                self.event(last.record)?
            ),
        })
    }
}
