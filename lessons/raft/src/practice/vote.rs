//! `raft/vote`: a server answers a RequestVote.
//!
//! A log is given as the terms of its entries.
//!
//! `given` takes the question from a step of a recorded run, `answer` reads the solution from what that step did,
//! and `explain` names the case and outlines the fields that decide it.

use super::{ENTRIES_MAX, GivenRole, TERM_MAX, log_field, term_field, term_value, terms, vote_field};
use crate::protocol::{Message, Raft, Term};
use core::cmp::Ordering::{Equal, Greater, Less};
use engine::i18n::{Lang, Text, say};
use engine::sim::Slot;
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View, WrongRule};
use serde::Serialize;

const GRANT: &str = "grant";
const REFUSE_AND_CHANGE: &str = "refuse-and-change-term";
const REFUSE_AND_KEEP: &str = "refuse-and-keep-term";

#[derive(Serialize)]
pub struct Vote {
    role: GivenRole,
    term: Term,
    voted_for: Option<String>,
    log: Vec<Term>,
    request: Request,
}

#[derive(Serialize)]
struct Request {
    from: String,
    term: Term,
    last_index: u64,
    last_term: Term,
}

impl Kind for Vote {
    type P = Raft;
    const ID: &str = "vote";
    const TITLE: &Text = &Text::new("Granting a vote", "是否投票");
    const FORM: Form = Form::Do;
    const LEGEND: Option<&Text> = Some(&super::LEGEND);
    const CASES: &[Case] = &[
        Case::new("up-to-date", "A candidate whose log is up to date", "候选人的日志足够新").answered(GRANT),
        Case::new("old-term", "A candidate from an earlier term", "候选人的任期已过").answered(REFUSE_AND_KEEP),
        Case::new("already-voted", "A second candidate in one term", "同一任期的第二个候选人")
            .answered(REFUSE_AND_KEEP),
        Case::new("log-behind", "A candidate whose log is behind", "候选人的日志落后"),
        Case::new("asked-again", "The same candidate asks again", "同一候选人再次请求").answered(GRANT),
        Case::new("longer-but-older", "A longer log with an older last term", "日志更长，但末条任期更旧"),
        Case::new("shorter-but-newer", "A shorter log with a newer last term", "日志更短，但末条任期更新")
            .answered(GRANT),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "Refuse a lower term. Adopt a higher term, in which you have not voted yet. Vote for at most one candidate in a term, and only if its log is at least as up to date as yours. To compare logs, look at their last entries: first the terms, then the indexes.",
            "任期比自己低就拒绝；比自己高就先采用该任期，在新任期里你还没有投过票。每个任期最多投给一个候选人，而且它的日志至少要和你的一样新。比较日志时看最后一个条目：先比任期，再比索引。",
        )
    }

    fn given(view: &View<'_, Raft>) -> Option<Self> {
        let (from, Message::RequestVote(ask)) = view.message()? else { return None };
        let server = view.node?.server()?;
        let log = terms(&view.disk.log).filter(|log| !log.is_empty())?;
        let (last_index, last_term) = (ask.last_log_index, ask.last_log_term);
        let is_small = ask.term.max(server.current_term) <= TERM_MAX && (1..=ENTRIES_MAX as u64).contains(&last_index);
        is_small.then(|| Self {
            role: GivenRole::of(server.role),
            term: server.current_term,
            voted_for: server.voted_for.map(|id| view.name(id)),
            log,
            request: Request { from: view.name(from), term: ask.term, last_index, last_term },
        })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let Request { from, term, last_index, last_term } = &self.request;
        let last = [Value::words(say!(lang, "index {last_index}", "索引 {last_index}")), term_value(*last_term, lang)];
        Prompt::new(
            say!(lang, "{from} asks for your vote.", "{from} 请求你投票。"),
            lang.pick(
                "This is basic Raft (the paper's Figure 2), without pre-vote or leader stickiness. What do you do?",
                "这是基本的 Raft（论文图 2），没有预投票，也不因领导者仍在而拒绝投票。你怎么做？",
            ),
        )
        .role(self.role.name(lang))
        .state(term_field("term", self.term, lang))
        .state(vote_field(self.voted_for.as_deref(), self.term, lang))
        .state(log_field(&self.log, lang))
        .event(term_field("asked-term", *term, lang))
        .event(Field::new("last", lang.pick("last entry", "最后条目"), last))
        .option(GRANT, say!(lang, "Vote for {from}", "投票给 {from}"))
        .option(REFUSE_AND_CHANGE, lang.pick("Refuse, and change your term", "拒绝，并改变自己的任期"))
        .option(REFUSE_AND_KEEP, lang.pick("Refuse, and keep your term", "拒绝，自己的任期不变"))
    }

    fn answer(&self, outcome: &Outcome<'_, Raft>) -> Option<Answer> {
        let (_, Message::RequestVoteReply(reply)) = outcome.sends.first()? else { return None };
        let refusal = if reply.term == self.term { REFUSE_AND_KEEP } else { REFUSE_AND_CHANGE };
        Some(Answer::one(if reply.vote_granted { GRANT } else { refusal }))
    }

    fn reveal(node: &Slot<Raft>, lang: Lang) -> Option<Field> {
        super::revealed_log(node, lang)
    }

    fn state_after(&self, outcome: &Outcome<'_, Raft>, lang: Lang) -> Vec<Field> {
        let term = outcome.disk.current_term;
        let earlier_vote = self.voted_for.as_deref().filter(|_| term == self.term);
        let vote = outcome.disk.voted_for.map(|_| earlier_vote.unwrap_or(&self.request.from));
        let role = outcome.node.server().map(|it| GivenRole::of(it.role)).filter(|role| *role != self.role);
        let role = role.map(|role| Field::words("role", lang.pick("role", "角色"), role.name(lang)));
        role.into_iter().chain([term_field("term", term, lang), vote_field(vote, term, lang)]).collect()
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let Request { from, term, last_index, .. } = &self.request;
        let may_vote = *term > self.term || *term == self.term && self.voted_for.as_ref().is_none_or(|it| it == from);
        let refusal = if *term > self.term { REFUSE_AND_CHANGE } else { REFUSE_AND_KEEP };
        let by_length = if may_vote && *last_index >= self.log.len() as u64 { GRANT } else { refusal };
        vec![WrongRule::new("the longer log is more up to date", by_length)]
    }

    fn explain(&self, answer: &Answer, lang: Lang) -> Explanation {
        let (Request { from, term, .. }, own) = (&self.request, self.term);
        let about_terms = |case, reason| Explanation::new(case, reason).outline(&["term", "asked-term"]);
        // The first three cases are complete without comparing logs. The others add a sentence to that comparison.
        let term_reason = match (term.cmp(&own), &self.voted_for) {
            (Less, _) => {
                let reason = say!(
                    lang,
                    "{from} asks in term {term}, but you are already in term {own}. You refuse, whatever its log holds, and your term never goes back.",
                    "{from} 在任期 {term} 请求投票，而你已进入任期 {own}。无论它的日志如何都要拒绝，你的任期也不会倒退。"
                );
                return about_terms("old-term", reason);
            }
            (Equal, Some(other)) if other != from => {
                let reason = say!(
                    lang,
                    "Your one vote in term {term} has gone to {other}. A second vote could give that term two leaders. The terms are equal, so yours stays.",
                    "你在任期 {term} 唯一的一票已投给 {other}，再投一票可能让这个任期出现两个领导者。双方任期相同，所以你的任期不变。"
                );
                return about_terms("already-voted", reason).outline(&["vote"]);
            }
            (Equal, Some(_)) if answer.has(GRANT) => {
                let reason = say!(
                    lang,
                    "Your vote in term {term} already belongs to {from}, and its log is not behind yours. Your first reply may have been lost, so you repeat it. It still counts as one vote.",
                    "你在任期 {term} 的票本来就投给了 {from}，它的日志也不比你的旧。第一次答复可能丢了，所以再答复一次，这仍然只算一票。"
                );
                return about_terms("asked-again", reason).outline(&["vote"]);
            }
            (Equal, _) if answer.has(GRANT) => {
                say!(lang, "You have not yet voted in term {term}.", "你在任期 {term} 还没有投过票。")
            }
            (Equal, _) => {
                say!(lang, "You are in term {term} already, and stay there.", "你本来就在任期 {term}，任期不变。")
            }
            (Greater, _) if answer.has(GRANT) => say!(
                lang,
                "You move to the higher term {term}, in which you have not yet voted.",
                "你进入更高的任期 {term}，在这个任期里你还没有投过票。"
            ),
            (Greater, _) => say!(
                lang,
                "You still move to term {term}: a higher term is adopted even when you refuse.",
                "你仍要进入任期 {term}：即使拒绝投票，也要采用更高的任期。"
            ),
        };
        let mut explanation = self.compare_logs(lang);
        explanation.reason += &say!(lang, " {term_reason}", "{term_reason}");
        explanation
    }
}

// The positions of the two values in the field "last".
const LAST_INDEX_VALUE: usize = 0;
const LAST_TERM_VALUE: usize = 1;

impl Vote {
    fn compare_logs(&self, lang: Lang) -> Explanation {
        let Request { from, last_index, last_term, .. } = &self.request;
        let (own_index, own_term) = (self.log.len() as u64, self.log[self.log.len() - 1]);
        let (by_term, by_length) = (last_term.cmp(&own_term), last_index.cmp(&own_index));
        let case = match (by_term, by_length) {
            (Less, Greater) => "longer-but-older",
            (Greater, Less) => "shorter-but-newer",
            (Less, _) | (Equal, Less) => "log-behind",
            _ => "up-to-date",
        };
        let verdict = match by_term.then(by_length) {
            Less => say!(lang, "{from}'s log is behind yours", "{from} 的日志比你的旧"),
            Equal => say!(
                lang,
                "{from}'s log is as up to date as yours, which is enough",
                "{from} 的日志和你的一样新，这就够了"
            ),
            Greater => say!(lang, "{from}'s log is ahead of yours", "{from} 的日志比你的新"),
        };
        let reason = match by_term {
            Equal => say!(
                lang,
                "Both logs end in term {own_term}, so the last index decides: {from}'s is {last_index}, and yours is {own_index}. {verdict}.",
                "两份日志的最后条目都属于任期 {own_term}，于是比较索引：{from} 是 {last_index}，你是 {own_index}。{verdict}。"
            ),
            _ => say!(
                lang,
                "{from}'s log ends in term {last_term}, and yours in term {own_term}. The last entry's term counts before the length, so {verdict}.",
                "{from} 的最后条目属于任期 {last_term}，你的属于任期 {own_term}。先比任期，后比长度，所以 {verdict}。"
            ),
        };
        Explanation::new(case, reason)
            .outline_value("log", self.log.len() - 1)
            .outline_value("last", if by_term == Equal { LAST_INDEX_VALUE } else { LAST_TERM_VALUE })
    }
}
