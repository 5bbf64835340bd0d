//! `raft/electable` and `raft/kept`: what five logs mean for the next election.
//!
//! A log is the list of its entries' terms, and a server is an index into the logs. A *winner* is any server that could
//! win: its log is at least as up to date as those of a majority. `electable` asks for the winners, and `kept` for the
//! number of entries that they all share.

use super::{entry_value, terms};
use crate::electable::{kept, winners};
use crate::protocol::{Log, Raft, Term};
use engine::i18n::{Lang, Text, say};
use engine::sim::World;
use kit::joined;
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, View, WrongRule};
use serde::{Serialize, Serializer};

const SERVERS: usize = 5;
const MAJORITY: usize = 3;
/// The highest option of `kept`.
const KEPT_MAX: usize = 4;

#[derive(Serialize)]
struct Logs {
    #[serde(serialize_with = "by_name")]
    logs: Vec<Vec<Term>>,
    /// The indexes of the servers that can win, for the reasons.
    #[serde(skip)]
    winners: Vec<usize>,
}

fn name(server: usize) -> String {
    format!("S{}", server + 1)
}

fn by_name<S: Serializer>(logs: &[Vec<Term>], to: S) -> Result<S::Ok, S::Error> {
    to.collect_map((0..).map(name).zip(logs))
}

fn real_logs(world: &World<Raft>) -> Vec<&Log> {
    world.protocol().server_ids().map(|id| &world.slots()[id.index()].disk.log).collect()
}

impl Logs {
    /// The logs of a world, if it makes a good question: all five servers run and are connected, and have at least
    /// three different logs.
    fn of(view: &View<'_, Raft>) -> Option<Self> {
        let (world, _) = view.everything()?;
        if world.network().cuts().next().is_some() || world.ids().any(|id| world.node(id).is_none()) {
            return None;
        }
        let real = real_logs(world);
        let logs: Vec<_> = real.iter().map(|log| terms(log)).collect::<Option<_>>()?;
        let distinct_logs = (0..logs.len()).filter(|server| !logs[..*server].contains(&logs[*server])).count();
        (logs.len() == SERVERS && distinct_logs >= 3).then(|| Self { logs, winners: winners(&real) })
    }

    fn prompt(&self, question: &str, lang: Lang) -> Prompt {
        let question = say!(
            lang,
            "All five servers run and can reach each other. No more entries are copied before the election. {question}",
            "五台服务器都在运行且彼此连通，选举之前不再复制任何条目。{question}"
        );
        // The legend takes any term in the logs as its example.
        let term = self.logs.iter().flatten().next().copied().unwrap_or(1);
        let longest = self.logs.iter().map(Vec::len).max().unwrap_or(0);
        let mut prompt = Prompt::new(lang.pick("A new election is due.", "即将开始新一轮选举。"), question)
            .headings([say!(lang, "index", "索引")].into_iter().chain((1..=longest).map(|index| index.to_string())))
            .event(Field::words(
                "key",
                &format!("t{term}"),
                say!(lang, "means an entry of term {term}", "表示任期 {term} 的条目"),
            ));
        for (server, log) in self.logs.iter().enumerate() {
            let row = Field::new(&name(server), &name(server), log.iter().copied().map(entry_value));
            prompt = prompt.state(row.or(lang.pick("empty", "空")));
        }
        prompt
    }

    fn winner_names(&self, lang: Lang) -> String {
        joined(self.winners.iter().copied().map(name), lang.pick(", ", "、"))
    }

    /// The servers from the most up-to-date log down: "S1 > S2 = S5 > S3 > S4".
    fn ranking(&self) -> String {
        let recency = |server: usize| (self.logs[server].last(), self.logs[server].len());
        // A server's rank is the number of logs that are more up to date, so ties leave some ranks empty.
        let rank_of = |server| (0..SERVERS).filter(|other| recency(*other) > recency(server)).count();
        let names_at = |rank: usize| Vec::from_iter((0..SERVERS).filter(|server| rank_of(*server) == rank).map(name));
        let ranks = (0..SERVERS).map(names_at);
        joined(ranks.filter(|names| !names.is_empty()).map(|names| joined(names, " = ")), " > ")
    }
}

#[derive(Serialize)]
pub struct Electable(Logs);

impl Kind for Electable {
    type P = Raft;
    const ID: &str = "electable";
    const TITLE: &Text = &Text::new("Who can win an election", "谁可能当选");
    const FORM: Form = Form::WorkOut;
    const SECTION: &str = "explain.up-to-date";
    const CASES: &[Case] = &[
        Case::new("three-newest", "Three logs that are ahead of the other two", "三份日志比另外两份新"),
        Case::new("equal-logs", "Servers with equal logs", "几台服务器的日志相同"),
        Case::new("longer-loses", "A long log whose last term is too old", "日志虽长，末条任期却太旧"),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "A server can win if its log is at least as up to date as the logs of a majority, counting its own. Compare the last entries: first their terms, then their indexes.",
            "一台服务器的日志只要不比某个多数派（含它自己）中的任何日志旧，它就可能当选。比较最后一个条目：先比任期，再比索引。",
        )
    }

    fn given(view: &View<'_, Raft>) -> Option<Self> {
        Logs::of(view).map(Self)
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        self.0
            .prompt(lang.pick("Which servers could win it?", "哪些服务器可能当选？"), lang)
            .listed((0..SERVERS).map(name))
            .choose_all()
    }

    fn answer(&self, _: &Outcome<'_, Raft>) -> Option<Answer> {
        Some(Answer::all(self.0.winners.iter().copied().map(name)))
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let logs = &self.0.logs;
        let is_long = |server: &usize| logs.iter().filter(|log| log.len() <= logs[*server].len()).count() >= MAJORITY;
        vec![WrongRule::all("the longest logs win", (0..SERVERS).filter(is_long).map(name))]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let Logs { logs, winners } = &self.0;
        let is_longer_than_a_winner =
            |server: usize| winners.iter().any(|winner| logs[*winner].len() < logs[server].len());
        let (case, remark) =
            match (0..SERVERS).find(|server| !winners.contains(server) && is_longer_than_a_winner(*server)).map(name) {
                Some(loser) => (
                    "longer-loses",
                    say!(
                        lang,
                        "Length does not help {loser}, because its last term is too old.",
                        "{loser} 的末条任期太旧，日志长也没有用。"
                    ),
                ),
                None if winners.len() > MAJORITY => {
                    ("equal-logs", say!(lang, "An equal log is enough for a vote.", "日志一样新就足以得票。"))
                }
                None => (
                    "three-newest",
                    say!(lang, "Each of the other two is refused by these three.", "另外两台都会被这三台拒绝。"),
                ),
            };
        let reason = say!(
            lang,
            "By last term and then by length, the logs rank {}. A candidate needs three votes: its own, and two from servers that are not ahead of it. That is possible for {}. {remark}",
            "先比末条任期、再比长度，日志从新到旧是 {}。候选人需要三票：自己一票，另两票来自日志不比它新的服务器。能凑够的是 {}。{remark}",
            self.0.ranking(),
            self.0.winner_names(lang)
        );
        let outline = |so_far: Explanation, server: &usize| {
            so_far.outline_value(&name(*server), logs[*server].len().saturating_sub(1))
        };
        winners.iter().fold(Explanation::new(case, reason), outline)
    }
}

#[derive(Serialize)]
pub struct Kept(Logs);

impl Kind for Kept {
    type P = Raft;
    const ID: &str = "kept";
    const TITLE: &Text = &Text::new("Which entries are safe", "哪些条目是安全的");
    const FORM: Form = Form::WorkOut;
    const SECTION: &str = "explain.old-entries";
    const CASES: &[Case] = &[
        Case::new("on-a-minority", "An unsafe entry on a minority", "少数派上不安全的条目"),
        Case::new("on-a-majority", "An entry that is on a majority, and yet unsafe", "已在多数派上却仍不安全的条目"),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "First find every server that could win. An entry is safe only if all of them have it, at the same index and with the same term. Counting its copies is not enough.",
            "先找出所有可能当选的服务器。只有它们全都拥有（索引和任期都相同）的条目才是安全的，只数副本是不够的。",
        )
    }

    fn given(view: &View<'_, Raft>) -> Option<Self> {
        Logs::of(view).map(Self)
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let question = lang.pick(
            "How many entries are safe, because the next leader will have them whoever wins?",
            "有多少个条目是安全的，即无论谁当选，新领导者都一定拥有它们？",
        );
        self.0.prompt(question, lang).listed(0..=KEPT_MAX)
    }

    fn answer(&self, outcome: &Outcome<'_, Raft>) -> Option<Answer> {
        Some(kept(&real_logs(outcome.world))).filter(|count| *count <= KEPT_MAX).map(Answer::one)
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let logs = &self.0.logs;
        let on_majority = |log: &Vec<Term>| {
            let has_majority =
                |count: &usize| logs.iter().filter(|it| it.starts_with(&log[..*count])).count() >= MAJORITY;
            (0..=log.len()).rfind(has_majority)
        };
        vec![WrongRule::new("an entry on a majority is safe", logs.iter().filter_map(on_majority).max().unwrap_or(0))]
    }

    fn explain(&self, answer: &Answer, lang: Lang) -> Explanation {
        let (Logs { logs, winners }, count) = (&self.0, answer.number() as usize);
        // The first `count` entries are safe. The example of an unsafe entry is the most common one right after them.
        let copies = |term: &Term| logs.iter().filter(|log| log.get(count) == Some(term)).count();
        let unsafe_term = logs.iter().filter_map(|log| log.get(count)).max_by_key(|term| copies(term));
        let winner_without_it =
            winners.iter().find(|server| logs[**server].get(count) != unsafe_term).map(|server| name(*server));
        let shared = match count {
            0 => say!(lang, "They have no entry in common.", "它们没有共同的条目。"),
            _ => say!(lang, "Their logs agree up to index {count}.", "它们的日志到索引 {count} 为止都相同。"),
        };
        let risk = unsafe_term.zip(winner_without_it).map(|(term, winner)| {
            say!(
                lang,
                " The entry t{term} at index {} is on {} of the five servers, and {winner} could win without it. So no entry from there on is safe.",
                "索引 {} 处的条目 t{term} 存在于五台中的 {} 台上，而没有它的 {winner} 也可能当选，所以从这里起的条目都不安全。",
                count + 1,
                copies(term)
            )
        });
        let reason = say!(
            lang,
            "By last term and then by length, the logs rank {}. So any of {} could win. {shared}{}",
            "先比末条任期、再比长度，日志从新到旧是 {}，所以 {} 都可能当选。{shared}{}",
            self.0.ranking(),
            self.0.winner_names(lang),
            risk.unwrap_or_default()
        );
        let case = if unsafe_term.map_or(0, copies) >= MAJORITY { "on-a-majority" } else { "on-a-minority" };
        let outline =
            |so_far: Explanation, server: &usize| so_far.outline_value(&name(*server), count.saturating_sub(1));
        winners.iter().fold(Explanation::new(case, reason), outline)
    }
}
