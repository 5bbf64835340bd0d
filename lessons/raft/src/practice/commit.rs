//! `raft/commit`: how far a leader commits when a follower has stored more.
//!
//! The learner is the leader, and gets a successful AppendEntries reply. A log is given as the terms of its
//! entries, so the entry at index i has the term `log[i - 1]`.
//!
//! `given` takes the question from a step of a recorded run, `answer` reads the solution from what that step did,
//! and `explain` names the case and outlines the fields that decide it.

use super::{GivenRole, TERM_MAX, log_field, term_field, terms};
use crate::protocol::{AppendResult, Message, Raft, Role, Term};
use engine::i18n::{Lang, Text, say};
use engine::sim::NodeId;
use engine::sim::Slot;
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View, WrongRule};
use serde::Serialize;

/// The highest option.
const INDEX_MAX: usize = 5;

#[derive(Serialize)]
pub struct Commit {
    term: Term,
    log: Vec<Term>,
    commit_index: usize,
    /// What the leader knew before the reply.
    followers: Vec<Progress>,
    reply: Progress,
}

#[derive(Serialize)]
struct Progress {
    server: String,
    match_index: usize,
}

static MATCH_INDEX: Text = Text::new("match index", "已匹配到");

fn commit_field(index: u64, lang: Lang) -> Field {
    Field::words("commit", lang.pick("commit index", "已提交到"), index)
}

fn followers_field<'a>(followers: impl Iterator<Item = &'a Progress>, lang: Lang) -> Field {
    Field::new(
        "followers",
        MATCH_INDEX.get(lang),
        followers.map(|it| Value::words(it.match_index).captioned(&it.server)),
    )
}

impl Kind for Commit {
    type P = Raft;
    const ID: &str = "commit";
    const TITLE: &Text = &Text::new("Advancing the commit index", "推进提交位置");
    const FORM: Form = Form::Do;
    const LEGEND: Option<&Text> = Some(&super::LEGEND);
    const SECTION: &str = "explain.old-entries";
    const CASES: &[Case] = &[
        Case::new("majority", "An entry of your term on a majority", "本任期的条目已在多数派上"),
        Case::new("minority", "Too few copies", "副本还不够"),
        Case::new("old-term", "An older term's entry on a majority", "旧任期的条目已在多数派上"),
        Case::new("old-with-new", "A new entry commits the older ones", "旧条目随新条目一并提交"),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "Find the highest index that a majority has stored, counting yourself. If its entry is of your current term, commit the log up to there. An entry of an older term is never committed by counting its copies.",
            "算上自己，找出多数派已存下的最高索引。若该条目属于当前任期，就把日志提交到那里。旧任期的条目绝不能靠数副本来提交。",
        )
    }

    fn given(view: &View<'_, Raft>) -> Option<Self> {
        let (from, Message::AppendEntriesReply(reply)) = view.message()? else { return None };
        let AppendResult::Success { match_index } = reply.result else { return None };
        let leader = view.node?.server().filter(|it| it.role == Role::Leader && it.current_term == reply.term)?;
        if match_index <= leader.commit_index.max(leader.match_index[from.index()]) || reply.term > TERM_MAX {
            return None;
        }
        let progress = |id: NodeId, index: u64| Progress { server: view.name(id), match_index: index as usize };
        let followers = view.protocol.server_ids().filter(|id| *id != view.me);
        let given = Self {
            term: reply.term,
            log: terms(&view.disk.log).filter(|log| (2..=INDEX_MAX).contains(&log.len()))?,
            commit_index: leader.commit_index as usize,
            followers: followers.map(|id| progress(id, leader.match_index[id.index()])).collect(),
            reply: progress(from, match_index),
        };
        // No question is asked if the next entry is on every server: even an older term's entry could then be committed
        // (section 5.4.2).
        let first_uncommitted = given.commit_index + 1;
        let is_missing_somewhere = given.copies(first_uncommitted) <= given.followers.len();
        is_missing_somewhere.then_some(given)
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let Progress { server, match_index } = &self.reply;
        let question = say!(
            lang,
            "There are {} servers. What is your commit index after this reply?",
            "共有 {} 台服务器。处理完这个答复，你的日志提交到哪个索引？",
            self.followers.len() + 1
        );
        Prompt::new(
            say!(lang, "{server} has accepted your AppendEntries.", "{server} 接受了你的 AppendEntries。"),
            question,
        )
        .role(GivenRole::Leader.name(lang))
        .state(term_field("term", self.term, lang))
        .state(log_field(&self.log, lang))
        .state(commit_field(self.commit_index as u64, lang))
        .state(followers_field(self.followers.iter(), lang))
        .event(term_field("reply-term", self.term, lang))
        .event(Field::words("match", MATCH_INDEX.get(lang), match_index))
        .listed(0..=INDEX_MAX)
    }

    fn answer(&self, outcome: &Outcome<'_, Raft>) -> Option<Answer> {
        Some(Answer::one(outcome.node.server()?.commit_index))
    }

    fn reveal(node: &Slot<Raft>, lang: Lang) -> Option<Field> {
        super::revealed_log(node, lang)
    }

    fn state_after(&self, outcome: &Outcome<'_, Raft>, lang: Lang) -> Vec<Field> {
        let followers = self.followers.iter().map(|it| if it.server == self.reply.server { &self.reply } else { it });
        let commit = outcome.node.server().map(|it| commit_field(it.commit_index, lang));
        commit.into_iter().chain([followers_field(followers, lang)]).collect()
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let is_on_majority = |index: &usize| self.copies(*index) * 2 > self.followers.len() + 1;
        let counted = (self.commit_index + 1..=self.log.len()).rfind(is_on_majority);
        vec![WrongRule::new("commit whatever a majority has", counted.unwrap_or(self.commit_index))]
    }

    fn explain(&self, answer: &Answer, lang: Lang) -> Explanation {
        let (term, before, servers) = (self.term, self.commit_index, self.followers.len() + 1);
        let on_majority = (before + 1..=self.log.len()).rfind(|index| self.copies(*index) * 2 > servers);
        // The entry to talk about: the last uncommitted one that a majority has, or else the first uncommitted one.
        let index = on_majority.unwrap_or(before + 1);
        let count = say!(
            lang,
            "Counting yourself and this reply, entry {index} is known to be on {} of the {servers} servers",
            "算上你自己和这个答复，已知第 {index} 个条目在 {servers} 台中的 {} 台上",
            self.copies(index)
        );
        let rest = if index < self.log.len() {
            lang.pick(" What follows it has no majority yet.", "其后的条目尚未过半。")
        } else {
            ""
        };
        let (case, reason) = match on_majority {
            None => (
                "minority",
                say!(
                    lang,
                    "{count}. That is no majority, and no later entry has more copies. So your commit index stays at {before}.",
                    "{count}，没有过半，其后条目的副本也不会更多，所以提交位置仍是 {before}。"
                ),
            ),
            Some(_) if answer.number() as usize == before => (
                "old-term",
                say!(
                    lang,
                    "{count}. But it is of term {}, and only an entry of your own term {term} is committed by counting copies. Until one is on a majority, your commit index stays at {before}.",
                    "{count}。但它属于任期 {}，而只有当前任期 {term} 的条目才能靠数副本提交。在这样的条目过半之前，提交位置仍是 {before}。",
                    self.log[index - 1]
                ),
            ),
            // The first of the newly committed entries is of an older term.
            Some(_) if self.log[before] < term => (
                "old-with-new",
                say!(
                    lang,
                    "{count}, a majority. It is of your term {term}, so you commit it. That also commits everything before it, even from older terms.{rest}",
                    "{count}，已经过半。它属于当前任期 {term}，所以提交。它之前的条目即使属于旧任期，也随之一并提交。{rest}"
                ),
            ),
            Some(_) => (
                "majority",
                say!(
                    lang,
                    "{count}, a majority. It is of your term {term}, so you commit the log up to there.{rest}",
                    "{count}，已经过半。它属于当前任期 {term}，所以把日志提交到这里。{rest}"
                ),
            ),
        };
        let deciding: &[&str] = if case == "old-term" { &["term"] } else { &["followers", "match"] };
        Explanation::new(case, reason).outline_value("log", index - 1).outline(deciding)
    }
}

impl Commit {
    /// How many servers are known to have an entry, after the reply.
    fn copies(&self, index: usize) -> usize {
        let others = self.followers.iter().filter(|it| it.server != self.reply.server);
        1 + others.chain([&self.reply]).filter(|it| it.match_index >= index).count()
    }
}
