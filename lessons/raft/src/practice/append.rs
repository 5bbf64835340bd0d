//! `raft/append`: what an AppendEntries does to a follower's log.

use super::{ENTRIES_MAX, GivenRole, TERM_MAX, entry_value, log_field, term_field, term_value, terms};
use crate::protocol::{AppendResult, Message, Raft, Role, Term};
use engine::i18n::{Lang, Text, say};
use engine::sim::Slot;
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View, WrongRule};
use serde::Serialize;

const REFUSE: &str = "refuse";
const KEEP: &str = "keep";
const ADD: &str = "add";
const DELETE: &str = "delete";

#[derive(Serialize)]
pub struct Append {
    term: Term,
    log: Vec<Term>,
    request: Request,
}

#[derive(Serialize)]
struct Request {
    from: String,
    term: Term,
    previous_index: usize,
    previous_term: Term,
    entries: Vec<Term>,
}

impl Kind for Append {
    type P = Raft;
    const ID: &str = "append";
    const TITLE: &Text = &Text::new("Handling AppendEntries", "处理 AppendEntries");
    const FORM: Form = Form::Do;
    const LEGEND: Option<&Text> = Some(&super::LEGEND);
    const CASES: &[Case] = &[
        Case::new("new-entries", "New entries that fit", "新条目接得上").answered(ADD),
        Case::new("old-term", "A leader from an earlier term", "领导者的任期已过").answered(REFUSE),
        Case::new("previous-missing", "The previous entry is missing", "缺少前一条目").answered(REFUSE),
        Case::new("conflict", "A new entry conflicts with yours", "新条目与已有条目冲突").answered(DELETE),
        Case::new("previous-differs", "The previous entry has another term", "前一条目的任期不同").answered(REFUSE),
        Case::new("nothing-new", "Your log goes further than the message", "日志比消息涵盖的更长").answered(KEEP),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "Refuse a lower term. Also refuse unless you have the previous entry, with the same index and term. If a new entry has another term than yours at its index, delete your log from there on. Then add the entries that you lack.",
            "任期比自己低就拒绝；没有索引和任期都相同的前一条目，也拒绝。新条目与同一索引处的已有条目任期不同时，从那里起删除日志。最后追加自己缺少的条目。",
        )
    }

    fn given(view: &View<'_, Raft>) -> Option<Self> {
        let (from, Message::AppendEntries(append)) = view.message()? else { return None };
        let term = view.node?.server().filter(|it| it.role == Role::Follower)?.current_term;
        let (previous_index, previous_term) = (append.prev_log_index as usize, append.prev_log_term);
        let entries = Vec::from_iter(append.entries.iter().map(|entry| entry.term));
        let log = terms(&view.disk.log)?;
        let last_index = previous_index + entries.len();
        // Most messages are heartbeats or repetitions that end where the log does.
        let is_routine = log.last()? == entries.last().unwrap_or(&previous_term) && last_index == log.len();
        let is_small = last_index <= ENTRIES_MAX && term.max(append.term) <= TERM_MAX;
        (previous_index > 0 && is_small && !is_routine).then(|| Self {
            term,
            log,
            request: Request { from: view.name(from), term: append.term, previous_index, previous_term, entries },
        })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let Request { from, term, previous_index, previous_term, entries } = &self.request;
        let index = Value::words(say!(lang, "index {previous_index}", "索引 {previous_index}"));
        let entries = entries.iter().zip(previous_index + 1..).map(|(term, index)| entry_value(*term).captioned(index));
        let situation = say!(lang, "{from} sends you AppendEntries.", "{from} 发来 AppendEntries。");
        Prompt::new(situation, lang.pick("What do you do?", "你怎么做？"))
            .role(GivenRole::Follower.name(lang))
            .state(term_field("term", self.term, lang))
            .state(log_field(&self.log, lang))
            .event(term_field("asked-term", *term, lang))
            .event(Field::new(
                "previous",
                lang.pick("previous entry", "前一条目"),
                [index, term_value(*previous_term, lang)],
            ))
            .event(Field::new("entries", lang.pick("entries", "条目"), entries).or(lang.pick("none", "无")))
            .option(REFUSE, lang.pick("Refuse, and leave your log as it is", "拒绝，日志不变"))
            .option(KEEP, lang.pick("Accept, and leave your log as it is", "接受，日志不变"))
            .option(ADD, lang.pick("Accept, and only add to your log", "接受，只追加条目"))
            .option(DELETE, lang.pick("Accept, and delete or replace entries", "接受，删除或替换条目"))
    }

    fn answer(&self, outcome: &Outcome<'_, Raft>) -> Option<Answer> {
        let (_, Message::AppendEntriesReply(reply)) = outcome.sends.first()? else { return None };
        let log = terms(&outcome.disk.log)?;
        Some(Answer::one(match reply.result {
            AppendResult::Success { .. } if log == self.log => KEEP,
            AppendResult::Success { .. } if log.starts_with(&self.log) => ADD,
            AppendResult::Success { .. } => DELETE,
            _ => REFUSE,
        }))
    }

    fn reveal(node: &Slot<Raft>, lang: Lang) -> Option<Field> {
        super::revealed_log(node, lang)
    }

    fn state_after(&self, outcome: &Outcome<'_, Raft>, lang: Lang) -> Vec<Field> {
        let log = terms(&outcome.disk.log).map(|log| log_field(&log, lang));
        [term_field("term", outcome.disk.current_term, lang)].into_iter().chain(log).collect()
    }

    fn wrong_rules(&self, right: &Answer) -> Vec<WrongRule> {
        vec![WrongRule::new("delete whatever follows the message's entries", DELETE).only_if(right.has(KEEP))]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let Request { from, term, previous_index, previous_term, .. } = &self.request;
        if *term < self.term {
            let reason = say!(
                lang,
                "{from} sent this in term {term}, but you are already in term {}. You refuse without looking at your log, and your reply tells {from} of the newer term.",
                "这是 {from} 在任期 {term} 发出的，而你已在任期 {}。不必查看日志，直接拒绝；你的答复会把新任期告诉 {from}。",
                self.term
            );
            return Explanation::new("old-term", reason).outline(&["term", "asked-term"]);
        }
        match self.log.get(previous_index - 1) {
            None => {
                let reason = say!(
                    lang,
                    "Your log ends at index {}, so you lack the previous entry, at index {previous_index}. Every AppendEntries needs that match, even an empty one. You refuse, so that {from} can try from further back.",
                    "你的日志到索引 {} 为止，缺少索引 {previous_index} 处的前一条目。即使 AppendEntries 不带条目，也要做这项检查。你拒绝，让 {from} 退回去重试。",
                    self.log.len()
                );
                Explanation::new("previous-missing", reason)
                    .outline_value("log", self.log.len() - 1)
                    .outline_value("previous", 0)
            }
            Some(own) if own != previous_term => {
                let reason = say!(
                    lang,
                    "At index {previous_index} your entry is of term {own}, but {from}'s is of term {previous_term}. So you refuse. Your log is repaired only when {from} has gone back to a point where the logs match.",
                    "在索引 {previous_index} 处，你的条目属于任期 {own}，{from} 的却属于任期 {previous_term}，所以拒绝。等 {from} 退回到双方一致的位置，你的日志才会得到修复。"
                );
                Explanation::new("previous-differs", reason)
                    .outline_value("log", previous_index - 1)
                    .outline(&["previous"])
            }
            Some(_) => self.compare_entries(lang),
        }
    }
}

impl Append {
    fn compare_entries(&self, lang: Lang) -> Explanation {
        let (previous, entries) = (self.request.previous_index, &self.request.entries);
        let own = &self.log[previous..];
        let shared = own.iter().zip(entries).take_while(|(old, new)| old == new).count();
        let index = previous + shared + 1;
        let fits = say!(
            lang,
            "The message's term is not below yours, and the previous entry matches, so you accept.",
            "消息的任期不比你的低，前一条目也对得上，所以接受。"
        );
        match (own.get(shared), entries.get(shared)) {
            (Some(old), Some(new)) => {
                let reason = say!(
                    lang,
                    "{fits} At index {index} you have an entry of term {old}, but the leader's is of term {new}. You delete your log from there on, and store what the leader sent.",
                    "{fits}在索引 {index} 处，你的条目属于任期 {old}，领导者的却属于任期 {new}。你从那里起删除日志，存入领导者发来的条目。"
                );
                Explanation::new("conflict", reason).outline_value("log", index - 1).outline_value("entries", shared)
            }
            (None, Some(_)) => {
                let reason = say!(
                    lang,
                    "{fits} Nothing conflicts with your log. You add what you lack, from index {index} on.",
                    "{fits}没有条目与你的日志冲突，只需从索引 {index} 起追加缺少的条目。"
                );
                Explanation::new("new-entries", reason).outline_value("log", previous - 1).outline(&["previous"])
            }
            (_, None) => {
                let reason = say!(
                    lang,
                    "{fits} It brings nothing new, and says nothing about index {index} or later. Only a conflict deletes entries: otherwise a late message could erase what you have acknowledged.",
                    "{fits}它没有带来新条目，也没有涉及索引 {index} 及其后的内容。只有冲突才会导致删除，否则迟到的消息就可能抹掉你已确认的条目。"
                );
                Explanation::new("nothing-new", reason)
                    .outline_value("log", previous - 1)
                    .outline_value("log", index - 1)
                    .outline(&["previous", "entries"])
            }
        }
    }
}
