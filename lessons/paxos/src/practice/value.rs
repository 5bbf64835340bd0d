//! `paxos/value`: a proposer gets the promise that completes its majority.
//!
//! The learner says which value it must propose.
//!
//! `given` takes the question from a step of a recorded run, `answer` reads the solution from what that step did,
//! and `explain` names the case and outlines the fields that decide it.

use super::{GivenVote, NUMBER_MAX, VALUES, ballot_order, report_field, value_chip};
use crate::protocol::{Decree, Message, Paxos, Phase, Value};
use crate::view::value_words;
use engine::i18n::{Lang, Text, say};
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, View, WrongRule};
use serde::Serialize;

#[derive(Serialize)]
pub struct Proposal {
    own: Value,
    /// The vote that each promise reports. The last promise is the one that arrives.
    promises: Vec<Option<GivenVote>>,
    /// Who sent each. The names only label the fields.
    #[serde(skip)]
    senders: Vec<String>,
}

impl Kind for Proposal {
    type P = Paxos;
    const ID: &str = "value";
    const TITLE: &Text = &Text::new("The value to propose", "该提出哪个值");
    const FORM: Form = Form::Do;
    const SECTION: &str = "explain.highest";
    const CASES: &[Case] = &[
        Case::new("no-value", "No promise reports a value", "没有承诺报告任何值"),
        Case::new("one-value", "The promises report one value", "承诺只报告了一个值"),
        Case::new("different-values", "The promises report different values", "承诺报告了不同的值"),
        Case::new("outnumbered", "The highest ballot against the most votes", "编号最高的值不是票数最多的值"),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "Once a majority has promised, propose the value of the reported vote with the highest ballot. Use your own value only if no vote was reported. Never propose any other value.",
            "承诺过半后，在所报告的投票中找出编号最高的一票，沿用它的值。没有报告任何投票，才用自己的值。除此之外的值都不能提出。",
        )
    }

    fn given(view: &View<'_, Paxos>) -> Option<Self> {
        let (from, arriving @ Message::Promise { .. }) = view.message()? else { return None };
        let proposer = &view.node?.machine()?.proposer;
        if proposer.phase != Phase::One || proposer.ballot.number > NUMBER_MAX {
            return None;
        }
        // `None` for anything but a promise of this ballot, and `Some(None)` for a promise that reports no vote.
        let report = |message: &Message| match message {
            Message::Promise { ballot, votes } if *ballot == proposer.ballot => {
                Some(votes.first().and_then(|(_, vote)| GivenVote::of(vote)))
            }
            _ => None,
        };
        let (own, mut promises) = (proposer.value?, Vec::new());
        // The proposer keeps only the highest vote, so the earlier promises are looked up among its messages.
        for acceptor in &proposer.promises {
            let mut messages = view.received().filter(|(_, sender, _)| sender == acceptor);
            promises.push(messages.find_map(|(.., message)| report(message))?);
        }
        promises.push(report(arriving)?);
        // If only its own value is reported, every way of reasoning gives the right answer.
        let tests_the_rule =
            promises.iter().all(Option::is_none) || promises.iter().flatten().any(|it| it.value != own);
        let senders = proposer.promises.iter().copied().chain([from]).map(|id| view.name(id));
        tests_the_rule.then(|| Self { own, promises, senders: senders.collect() })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let last = self.senders.len() - 1;
        let situation =
            say!(lang, "{}'s promise completes your majority.", "收到 {} 的承诺后，承诺已经过半。", self.senders[last]);
        let question = say!(
            lang,
            "Each promise says what its sender last accepted. {} Which value do you propose?",
            "每个承诺都报告了发送者最近接受的提案。{}你提出哪个值？",
            ballot_order(lang)
        );
        let mut prompt = Prompt::new(situation, question).role(lang.pick("proposer", "提议者")).state(Field::new(
            "own",
            lang.pick("you want", "想提出"),
            [value_chip(self.own, lang)],
        ));
        for (index, sender) in self.senders.iter().enumerate() {
            let field = report_field(sender, sender, self.promises[index], lang);
            prompt = if index == last { prompt.event(field) } else { prompt.state(field) };
        }
        VALUES.into_iter().fold(prompt.ordered(), |so_far, it| so_far.option(it, value_words(Decree::Value(it), lang)))
    }

    fn answer(&self, outcome: &Outcome<'_, Paxos>) -> Option<Answer> {
        let (_, Message::Accept { decree: Decree::Value(value), .. }) = outcome.sends.first()? else { return None };
        Some(Answer::one(value))
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let reported = Vec::from_iter(self.promises.iter().flatten().map(|vote| vote.value));
        let commonest = reported.iter().max_by_key(|value| reported.iter().filter(|it| it == value).count());
        vec![
            WrongRule::new("the most frequent value", commonest.unwrap_or(&self.own)),
            WrongRule::new("the value reported last", reported.last().unwrap_or(&self.own)),
        ]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let own = self.own;
        let reports = self.promises.iter().zip(&self.senders).filter_map(|(vote, sender)| Some(((*vote)?, sender)));
        let Some((GivenVote { ballot, value }, sender)) = reports.max_by_key(|(vote, _)| vote.ballot) else {
            let reason = say!(
                lang,
                "Nobody in this majority had accepted anything, so no lower ballot has chosen a value, or ever will. With no other value to adopt, you propose your own value {own}.",
                "这个多数派中谁都没有接受过值，所以更低的编号没有选定任何值，今后也不会。没有别的值需要沿用，你就提出自己的值 {own}。"
            );
            return Explanation::new("no-value", reason).outline(&["own"]);
        };
        let values = || self.promises.iter().flatten().map(|vote| vote.value);
        let count = |wanted: Value| values().filter(|it| *it == wanted).count();
        let (case, reason) = match values().find(|it| *it != value) {
            None => (
                "one-value",
                say!(
                    lang,
                    "{sender} accepted value {value} in ballot {ballot}, and no other value is reported. Even one report means that it may already be chosen. So you propose it instead of your own value {own}.",
                    "{sender} 接受过值 {value}（编号 {ballot}），此外没有报告别的值。哪怕只有一个报告，这个值也可能已被选定。所以你沿用它，放弃自己的值 {own}。"
                ),
            ),
            Some(rival) if count(rival) > count(value) => (
                "outnumbered",
                say!(
                    lang,
                    "Value {rival} is reported more often, but the highest ballot decides: {ballot}, with value {value}. If an earlier ballot had chosen value {rival}, then {ballot} would have carried it too. Your own wish counts only if nothing is reported.",
                    "值 {rival} 的报告更多，但起决定作用的是最高的编号 {ballot}，它的值是 {value}。假如更早的编号选定了值 {rival}，{ballot} 也会沿用它。只有无人报告时，才轮到你自己的值。"
                ),
            ),
            Some(rival) => (
                "different-values",
                say!(
                    lang,
                    "The highest reported ballot is {ballot}, so you propose its value {value}. Value {rival} comes from a lower ballot, and the order of arrival does not matter. Your own wish counts only if nothing is reported.",
                    "报告中最高的编号是 {ballot}，所以沿用它的值 {value}。值 {rival} 的编号更低，而承诺到达的先后无关紧要。只有无人报告时，才轮到你自己的值。"
                ),
            ),
        };
        Explanation::new(case, reason).outline(&[sender.as_str()])
    }
}
