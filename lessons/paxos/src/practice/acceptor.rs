//! `paxos/acceptor`: an acceptor answers a prepare request or an accept request.

use super::{GivenVote, NUMBER_MAX, as_pair, ballot_chip, ballot_order, value_chip, vote_field};
use crate::protocol::{Ballot, Decree, FIRST_INSTANCE, Message, Paxos, Value};
use engine::i18n::{Lang, Text, say};
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, View, WrongRule};
use serde::Serialize;

const PROMISE: &str = "promise";
const PROMISE_AND_REPORT: &str = "promise-and-report";
const ACCEPT: &str = "accept";
const REFUSE: &str = "refuse";

#[derive(Serialize)]
pub struct Acceptor {
    #[serde(serialize_with = "as_pair")]
    promised: Ballot,
    vote: Option<GivenVote>,
    request: Request,
}

#[derive(Serialize)]
struct Request {
    from: String,
    #[serde(serialize_with = "as_pair")]
    ballot: Ballot,
    /// `None` in a prepare request.
    value: Option<Value>,
}

fn state(promised: Ballot, vote: Option<GivenVote>, lang: Lang) -> [Field; 2] {
    [
        Field::new("promised", lang.pick("promised", "已承诺"), [ballot_chip(promised, lang)]),
        vote_field("vote", lang.pick("accepted", "已接受"), vote, lang),
    ]
}

impl Kind for Acceptor {
    type P = Paxos;
    const ID: &str = "acceptor";
    const TITLE: &Text = &Text::new("An acceptor's reply", "接受者的答复");
    const FORM: Form = Form::Do;
    const CASES: &[Case] = &[
        Case::new("nothing-to-report", "A higher ballot before any vote", "投票之前收到更高的编号").answered(PROMISE),
        Case::new("not-below", "An accept request that breaks no promise", "不违背承诺的接受请求").answered(ACCEPT),
        Case::new("low-prepare", "A prepare request below the promise", "低于承诺的准备请求").answered(REFUSE),
        Case::new("vote-to-report", "A higher ballot after a vote", "投票之后收到更高的编号")
            .answered(PROMISE_AND_REPORT),
        Case::new("low-accept", "An accept request below the promise", "低于承诺的接受请求").answered(REFUSE),
        Case::new("other-value", "Another value after a vote", "投票之后收到另一个值").answered(ACCEPT),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "Refuse any request whose ballot is below your promise. Otherwise, answer a prepare request with a promise that reports your latest vote, if you have one. Accept an accept request, whatever you have accepted before.",
            "请求的编号低于你的承诺，就拒绝。否则，对准备请求作出承诺，投过票就附上最近的一票；对接受请求则予以接受，不论以前接受过什么。",
        )
    }

    fn given(view: &View<'_, Paxos>) -> Option<Self> {
        let (from, message) = view.message()?;
        let (promised, vote) = (view.disk.promised, view.disk.votes.get(&FIRST_INSTANCE).and_then(GivenVote::of));
        // Repeated requests are left out, because textbooks differ on whether to answer them.
        let (ballot, value) = match *message {
            Message::Prepare { ballot, .. } if ballot != promised => (ballot, None),
            Message::Accept { ballot, decree: Decree::Value(value), .. } => (ballot, Some(value)),
            _ => return None,
        };
        let is_new = vote.is_none_or(|it| it.ballot != ballot);
        let is_small = (1..=NUMBER_MAX).contains(&promised.number) && ballot.number <= NUMBER_MAX;
        (is_new && is_small).then(|| Self { promised, vote, request: Request { from: view.name(from), ballot, value } })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let Request { from, ballot, value } = &self.request;
        let situation = match value {
            None => say!(lang, "{from} sends you a prepare request.", "{from} 发来准备请求。"),
            Some(_) => say!(lang, "{from} sends you an accept request.", "{from} 发来接受请求。"),
        };
        let request = [Some(ballot_chip(*ballot, lang)), value.map(|it| value_chip(it, lang))];
        let [promised, vote] = state(self.promised, self.vote, lang);
        Prompt::new(situation, say!(lang, "{} What do you do?", "{}你怎么做？", ballot_order(lang)))
            .role(lang.pick("acceptor", "接受者"))
            .state(promised)
            .state(vote)
            .event(Field::new("request", lang.pick("request", "请求"), request.into_iter().flatten()))
            .option(PROMISE, lang.pick("Promise, and report no value", "承诺，不报告任何值"))
            .option(PROMISE_AND_REPORT, lang.pick("Promise, and report a value", "承诺，并报告一个值"))
            .option(ACCEPT, lang.pick("Accept a value", "接受一个值"))
            .option(REFUSE, lang.pick("Refuse the request", "拒绝这个请求"))
    }

    fn answer(&self, outcome: &Outcome<'_, Paxos>) -> Option<Answer> {
        Some(Answer::one(match &outcome.sends.first()?.1 {
            Message::Promise { votes, .. } if votes.is_empty() => PROMISE,
            Message::Promise { .. } => PROMISE_AND_REPORT,
            Message::Accepted { .. } => ACCEPT,
            Message::Reject { .. } => REFUSE,
            _ => return None,
        }))
    }

    fn state_after(&self, outcome: &Outcome<'_, Paxos>, lang: Lang) -> Vec<Field> {
        state(outcome.disk.promised, outcome.disk.votes.get(&FIRST_INSTANCE).and_then(GivenVote::of), lang).into()
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let Request { ballot, value, .. } = self.request;
        vec![
            WrongRule::new("accept only the very ballot promised", REFUSE)
                .only_if(value.is_some() && ballot != self.promised),
        ]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let (promised, ballot) = (self.promised, self.request.ballot);
        let because = |case, reason| Explanation::new(case, reason).outline(&["promised"]).outline_value("request", 0);
        match (self.request.value, self.vote) {
            (None, _) if ballot < promised => because("low-prepare", say!(lang,
                "Ballot {ballot} is below {promised}, which you have promised. You can no longer accept anything in it, so you refuse to promise it. Only an accept request has a value to accept.",
                "编号 {ballot} 低于你已承诺的 {promised}。你不可能再接受这个编号的提案，所以拒绝承诺。只有接受请求才带有可接受的值。")),
            (Some(_), _) if ballot < promised => because("low-accept", say!(lang,
                "You have promised to accept nothing below ballot {promised}, and {ballot} is below it. So you refuse, whatever the value is. A promise answers only a prepare request.",
                "你已承诺不再接受编号低于 {promised} 的提案，而 {ballot} 比它低。所以不论值是什么，你都拒绝。承诺只用来答复准备请求。")),
            (None, None) => because("nothing-to-report", say!(lang,
                "A prepare request asks for a promise, and has no value to accept. You give it, because your promise of {promised} rules out only lower ballots, and {ballot} is higher. You have accepted nothing, so there is no value to report.",
                "准备请求没有可接受的值，只要求承诺。你对 {promised} 的承诺只排除更低的编号，而 {ballot} 更高，所以作出承诺。你还没有接受过任何值，无需报告。")).outline(&["vote"]),
            (None, Some(vote)) => because("vote-to-report", say!(lang,
                "A prepare request has no value to accept. It asks for a promise, which you give because {ballot} is above {promised}. You must report that you accepted value {} in ballot {}, since that value may already be chosen.",
                "准备请求没有可接受的值，只要求承诺，{ballot} 高于 {promised}，所以作出承诺。你必须报告自己接受过值 {}（编号 {}），因为它可能已被选定。",
                vote.value, vote.ballot)).outline(&["vote"]),
            (Some(value), Some(vote)) if vote.value != value => because("other-value", say!(lang,
                "Ballot {ballot} is not below your promise of {promised}, so you accept value {value}. Your vote for value {} does not bind you. If a lower ballot had chosen that value, this proposer would have had to adopt it. A promise answers only a prepare request.",
                "编号 {ballot} 不低于你承诺的 {promised}，所以接受值 {value}。先前投给值 {} 的票并不约束你：假如更低的编号选定了那个值，这位提议者就只能沿用它。承诺只用来答复准备请求。",
                vote.value)),
            (Some(value), _) if ballot == promised => because("not-below", say!(lang,
                "Ballot {ballot} is the very one that you promised, and a promise rules out only lower ballots. This is its second phase, so you accept value {value}. A promise answers only a prepare request.",
                "{ballot} 正是你承诺的编号，而承诺只排除更低的编号。现在是它的第二阶段，所以你接受值 {value}。承诺只用来答复准备请求。")),
            (Some(value), _) => because("not-below", say!(lang,
                "Ballot {ballot} is above your promise of {promised}, so you accept value {value}. You need not have seen its prepare request: the proposer got a majority of promises from others. A promise answers only a prepare request.",
                "编号 {ballot} 高于你承诺的 {promised}，所以接受值 {value}。没收到它的准备请求也无妨：提议者已从其他接受者那里得到过半的承诺。承诺只用来答复准备请求。")),
        }
    }
}
