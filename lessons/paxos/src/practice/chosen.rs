//! `paxos/chosen`: what an acceptor or a learner can conclude from the votes that it knows.
//!
//! The learner judges the claim that a value is chosen. If the known votes include a majority in one ballot, the
//! answer is yes for that value, and no for any other. Otherwise the node cannot tell. One step can give a question
//! for each of `VALUES`.
//!
//! `given` takes the question from a step of a recorded run, `answer` reads the solution from what that step did,
//! and `explain` names the case and outlines the fields that decide it.

use super::{GivenVote, NUMBER_MAX, VALUES, ballot_chip, report_field, vote_field};
use crate::protocol::{Decree, FIRST_INSTANCE, Message, Note, Paxos, Value, Vote};
use engine::i18n::{Lang, Text, say};
use engine::sim::{NodeId, What};
use practice::{Answer, CANNOT_TELL, Case, Explanation, Field, Form, Kind, NO, Outcome, Prompt, View, WrongRule, YES};
use serde::Serialize;

#[derive(Serialize)]
pub struct Chosen {
    acceptors: usize,
    /// An acceptor casts the new vote itself, and a learner is told of it.
    is_acceptor: bool,
    /// The latest vote of each acceptor, as far as the node knew.
    earlier: Vec<Cast>,
    new: Cast,
    /// The claim is that this value is chosen.
    value: Value,
}

/// A vote, with the name of the acceptor that cast it.
#[derive(Serialize)]
struct Cast {
    acceptor: String,
    vote: GivenVote,
}

impl Kind for Chosen {
    type P = Paxos;
    const ID: &str = "chosen";
    const TITLE: &Text = &Text::new("Knowing whether a value is chosen", "判断值是否已被选定");
    const FORM: Form = Form::Know;
    const VARIATIONS: u8 = VALUES.len() as u8;
    const CASES: &[Case] = &[
        Case::new("majority", "A majority in one ballot", "同一编号得到多数票").answered(YES),
        Case::new("own-vote", "An acceptor knows only its own vote", "接受者只知道自己的票").answered(CANNOT_TELL),
        Case::new("other-value", "A majority for another value", "另一个值得到多数票").answered(NO),
        Case::new("minority", "Too few votes have arrived", "收到的票还不够").answered(CANNOT_TELL),
        Case::new("mixed-ballots", "A majority, but in different ballots", "票数过半，但编号不同")
            .answered(CANNOT_TELL),
        Case::new("late-vote", "A late vote for another value", "迟到的一票投给了另一个值").answered(CANNOT_TELL),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "A value is chosen as soon as a majority has accepted it in the same ballot, even if nobody knows. No other value is ever chosen. A vote that has not reached you may still have been cast.",
            "过半的接受者以同一编号接受了一个值，它就被选定了，即使还无人知晓。别的值绝不会被选定。你没收到的票，也可能已经投出。",
        )
    }

    fn given(view: &View<'_, Paxos>) -> Option<Self> {
        let ((from, message), machine) = (view.message()?, view.node?.machine()?);
        // An acceptor knows only its own earlier vote. A learner that has not learned a value yet knows its tally.
        let (voter, vote, known) = match *message {
            Message::Accept { ballot, decree, .. } if ballot == machine.promised => (
                view.me,
                Vote { ballot, decree },
                Vec::from_iter(view.disk.votes.get(&FIRST_INSTANCE).map(|it| (view.me, *it))),
            ),
            Message::Accepted { vote, .. } if machine.roles.learner && view.disk.ledger.is_empty() => {
                (from, vote, machine.tally.get(&FIRST_INSTANCE).cloned().unwrap_or_default())
            }
            _ => return None,
        };
        let is_outdated_vote = known.iter().any(|(id, it)| *id == voter && it.ballot >= vote.ballot);
        let cast = |id: NodeId, vote: &Vote| {
            let vote = GivenVote::of(vote).filter(|it| it.ballot.number <= NUMBER_MAX)?;
            Some(Cast { acceptor: view.name(id), vote })
        };
        let in_acceptor_order =
            view.protocol.acceptors().filter_map(|acceptor| known.iter().find(|(id, _)| *id == acceptor));
        let given = Self {
            acceptors: view.protocol.acceptors().count(),
            is_acceptor: voter == view.me,
            earlier: in_acceptor_order.map(|(id, it)| cast(*id, it)).collect::<Option<_>>()?,
            new: cast(voter, &vote)?,
            value: VALUES[usize::from(view.variation)],
        };
        // A claim about an earlier vote's value needs a visible majority, or the highest ballot. Any other is too hard.
        let is_about_settled_value =
            given.has_majority() && given.earlier.iter().any(|it| it.vote.value == given.value);
        let is_about_new_value = given.new.vote.value == given.value;
        (!is_outdated_vote && (is_about_new_value || is_about_settled_value || given.higher_vote().is_some()))
            .then_some(given)
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let Cast { acceptor, vote } = &self.new;
        let question = say!(
            lang,
            "There are {} acceptors, and a quorum is any majority. Is value {} chosen by now, whether or not anyone has learned it?",
            "共有 {} 个接受者，过半即达到法定人数。不论是否有人得知，值 {} 此刻已被选定了吗？",
            self.acceptors,
            self.value
        );
        if self.is_acceptor {
            return Prompt::new(say!(lang, "You accept value {}.", "你接受了值 {}。", vote.value), question)
                .role(lang.pick("acceptor", "接受者"))
                .state(Field::new("promised", lang.pick("promised", "已承诺"), [ballot_chip(vote.ballot, lang)]))
                .state(vote_field(
                    acceptor,
                    lang.pick("accepted before", "此前已接受"),
                    self.earlier.first().map(|it| it.vote),
                    lang,
                ))
                .event(vote_field("new", lang.pick("request", "请求"), Some(*vote), lang))
                .claim(lang);
        }
        let prompt =
            Prompt::new(say!(lang, "{acceptor} tells you of its vote.", "{acceptor} 把它的投票告诉了你。"), question)
                .role(lang.pick("learner", "学习者"))
                .event(report_field("new", acceptor, Some(*vote), lang))
                .claim(lang);
        if self.earlier.is_empty() {
            return prompt.state(vote_field("earlier", lang.pick("heard before", "此前收到"), None, lang));
        }
        self.earlier
            .iter()
            .map(|it| report_field(&it.acceptor, &it.acceptor, Some(it.vote), lang))
            .fold(prompt, Prompt::state)
    }

    fn answer(&self, outcome: &Outcome<'_, Paxos>) -> Option<Answer> {
        Some(Answer::truth(self.choosing_vote(outcome).is_some()))
    }

    fn truth(&self, outcome: &Outcome<'_, Paxos>, lang: Lang) -> String {
        let value = self.value;
        match self.choosing_vote(outcome) {
            Some(vote) => {
                say!(lang, "Value {value} is chosen, in ballot {}.", "值 {value} 已以编号 {} 选定。", vote.ballot)
            }
            None => say!(lang, "Value {value} is not chosen.", "值 {value} 未被选定。"),
        }
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        vec![
            WrongRule::new("no value but the arriving vote's is chosen", NO).only_if(self.value != self.new.vote.value),
        ]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let (GivenVote { ballot, value }, all, majority) = (self.new.vote, self.acceptors, self.majority());
        let has_majority = self.has_majority();
        if let Some(Cast { acceptor, vote }) = self.higher_vote().filter(|_| !has_majority) {
            let reason = say!(
                lang,
                "The arriving vote for value {value} is from the lower ballot {ballot}, and rules nothing out. {acceptor} accepted value {} in ballot {}, and it takes {majority} votes in one ballot. The missing ones may have been cast without reaching you, or not cast at all.",
                "刚到的这一票投给值 {value}，但编号 {ballot} 更低，什么也排除不了。{acceptor} 接受过值 {}（编号 {}），而同一编号要有 {majority} 票才行。缺的票可能已经投出而没有送到，也可能根本没有投。",
                vote.value,
                vote.ballot
            );
            return Explanation::new("late-vote", reason).outline(&[acceptor, "new"]);
        }
        // The votes to count and outline: those of the majority, or else all for the new vote's value, in any ballot.
        let agrees = |vote: GivenVote| if has_majority { vote == self.new.vote } else { vote.value == value };
        let others = self.earlier.iter().filter(|it| it.acceptor != self.new.acceptor && agrees(it.vote));
        let fields = Vec::from_iter(others.map(|it| it.acceptor.as_str()).chain(["new"]));
        let count = fields.len();
        let (case, reason) = match has_majority {
            true if value == self.value => (
                "majority",
                say!(
                    lang,
                    "With this vote, {count} of the {all} acceptors have accepted value {value} in the same ballot, {ballot}. That is a majority, so the value is chosen, whatever the rest have done.",
                    "算上这一票，{all} 个接受者中已有 {count} 个以同一编号 {ballot} 接受了值 {value}。票数过半，不论其余的接受者如何，它都已被选定。"
                ),
            ),
            true => (
                "other-value",
                say!(
                    lang,
                    "With this vote, {count} of the {all} acceptors have accepted value {value} in ballot {ballot}, so that value is chosen. Paxos never chooses two values. So value {} was accepted, but never chosen.",
                    "算上这一票，{all} 个接受者中已有 {count} 个以编号 {ballot} 接受了值 {value}，它已被选定。Paxos 绝不会选定两个值，所以值 {} 虽被接受过，却从未被选定。",
                    self.value
                ),
            ),
            false if self.is_acceptor => (
                "own-vote",
                say!(
                    lang,
                    "Value {value} needs {majority} votes in one ballot, and you know only your own. The request shows that a majority promised, not that it accepted. The others may or may not have accepted by now.",
                    "值 {value} 需要同一编号的 {majority} 票，而你只知道自己的票。这个请求只说明多数派作了承诺，不说明它们已接受。其他接受者此刻可能接受了，也可能没有。"
                ),
            ),
            false if count >= majority => (
                "mixed-ballots",
                say!(
                    lang,
                    "You see {count} acceptors with value {value}, but votes of different ballots do not add up. It takes {majority} in one ballot. The missing votes may have been cast without reaching you, or not cast at all.",
                    "你看到 {count} 个接受者接受了值 {value}，但不同编号的票不能相加，同一编号要有 {majority} 票才行。缺的票可能已经投出而没有送到，也可能根本没有投。"
                ),
            ),
            false => (
                "minority",
                say!(
                    lang,
                    "You see value {value} at only {count} of the {all} acceptors, and it takes {majority} in one ballot. The missing votes may have been cast without reaching you, or not cast at all.",
                    "你只看到 {all} 个接受者中的 {count} 个接受了值 {value}，而同一编号要有 {majority} 票才行。缺的票可能已经投出而没有送到，也可能根本没有投。"
                ),
            ),
        };
        Explanation::new(case, reason).outline(&fields)
    }
}

impl Chosen {
    fn majority(&self) -> usize {
        self.acceptors / 2 + 1
    }

    /// The known vote with the highest ballot, if it is for the claimed value, and the new vote is for another.
    fn higher_vote(&self) -> Option<&Cast> {
        let highest = self.earlier.iter().max_by_key(|it| it.vote.ballot)?;
        let is_rival = highest.vote.value == self.value && self.value != self.new.vote.value;
        (is_rival && highest.vote.ballot > self.new.vote.ballot).then_some(highest)
    }

    /// Whether the new vote completes a majority that the node can see.
    fn has_majority(&self) -> bool {
        self.earlier.iter().filter(|it| it.vote == self.new.vote).count() + 1 >= self.majority()
    }

    /// The vote that really chose the claimed value. Disks cannot tell, because a later vote replaces an earlier one.
    fn choosing_vote(&self, outcome: &Outcome<'_, Paxos>) -> Option<Vote> {
        let votes = Vec::from_iter(outcome.trace.iter().filter_map(|record| match record.what {
            What::Noted { note: Note::Accepted { vote, .. }, .. } if vote.decree == Decree::Value(self.value) => {
                Some(vote)
            }
            _ => None,
        }));
        votes.iter().copied().find(|vote| votes.iter().filter(|it| *it == vote).count() >= self.majority())
    }
}
