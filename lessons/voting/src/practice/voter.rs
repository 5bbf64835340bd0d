//! `voting/voter`: a voter handles a module's answer, or its deadline.

use crate::Mode;
use crate::protocol::Voting;
use crate::protocol::majority::{Majority, Message, Node, Note};
use engine::i18n::{Lang, Text, say};
use kit::scene::Tint;
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View, WrongRule};
use serde::Serialize;

const OUTPUT: &str = "output";
const WAIT: &str = "wait";
const GIVE_UP: &str = "give-up";
/// A colour for each different value. The stage gives all wrong values the same one.
const TINTS: [Tint; 5] = [Tint(2), Tint(1), Tint(3), Tint(7), Tint::NEUTRAL];

#[derive(Serialize)]
pub struct Voter {
    modules: u16,
    input: u64,
    counted: Vec<Vote>,
    /// `None` at the deadline.
    arriving: Option<Vote>,
}

#[derive(Serialize)]
struct Vote {
    from: String,
    input: u64,
    value: u32,
}

impl Kind for Voter {
    type P = Voting;
    const ID: &str = "voter";
    const TITLE: &Text = &Text::new("Counting a majority", "多数表决");
    const FORM: Form = Form::Do;
    const CASES: &[Case] = &[
        Case::new("majority", "An answer completes a majority", "新答案凑成了多数").answered(OUTPUT),
        Case::new("still-open", "A majority is still possible", "仍有可能形成多数").answered(WAIT),
        Case::new("split", "All have answered, and too few agree", "答案到齐，但一致的太少").answered(GIVE_UP),
        Case::new("deadline", "Answers are missing at the deadline", "截止时答案仍未到齐").answered(GIVE_UP),
        Case::new("repeated", "One module's answer arrives twice", "同一模块的答案到达两次").answered(WAIT),
        Case::new("earlier-input", "An answer to an earlier input", "针对较早输入的答案").answered(WAIT),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "Count only answers to the latest input, one per module. Output a value as soon as more than half of all modules have given it. If there is none after all answers, or by the deadline, report that there is no majority.",
            "只统计针对最新输入的答案，每个模块只计一次。全部模块中一旦有过半给出同一个值，就输出它。答案到齐或截止时间已到，仍没有这样的值，就报告没有多数。",
        )
    }

    fn given(view: &View<'_, Voting>) -> Option<Self> {
        let Voting::Majority(protocol) = view.protocol else { return None };
        let Node::Voter(voter) = Majority::node_of(view.node?)? else { return None };
        if voter.output.is_some() || voter.answers.is_empty() {
            return None;
        }
        let vote = |from, input, value| Vote { from: view.name(from), input, value };
        let arriving = match view.timer() {
            Some(_) => None,
            None => {
                let (from, message) = view.message()?;
                let Message::Answer { round, value } = *Majority::message_of(message)? else { return None };
                Some(vote(from, round, value))
            }
        };
        let counted = voter.answers.iter().map(|(from, value)| vote(*from, voter.round, *value)).collect();
        let before = Self { modules: protocol.modules, input: voter.round, counted, arriving: None };
        let was_open = before.is_majority_possible();
        Some(Self { arriving, ..before }).filter(|it| was_open && it.is_worth_asking())
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let chip = |vote: &Vote| Value::chip(vote.value, self.tint(vote.value));
        let question = lang.pick(
            "A value needs the votes of more than half of all modules. You decide as early as you can. What do you do now?",
            "一个值须在全部模块中得票过半，而你要尽早得出结果。现在你怎么做？",
        );
        let prompt = match &self.arriving {
            Some(vote) => Prompt::new(say!(lang, "An answer from {} arrives.", "{} 的答案到了。", vote.from), question)
                .event(Field::words("for", lang.pick("for input", "所属输入"), format!("#{}", vote.input)))
                .event(Field::new("answer", lang.pick("answer", "答案"), [chip(vote)])),
            None => Prompt::new(lang.pick("The voting deadline has come.", "表决的截止时间到了。"), question),
        };
        prompt
            .role(lang.pick("voter", "表决器"))
            .state(Field::words("modules", lang.pick("modules", "模块数"), self.modules))
            .state(Field::words("input", lang.pick("latest input", "最新输入"), format!("#{}", self.input)))
            .state(self.votes_field(self.counted.iter(), lang))
            .option(OUTPUT, lang.pick("Output a value", "输出一个值"))
            .option(WAIT, lang.pick("Wait for more answers", "等待更多答案"))
            .option(GIVE_UP, lang.pick("Report that there is no majority", "报告没有多数"))
    }

    fn answer(&self, outcome: &Outcome<'_, Voting>) -> Option<Answer> {
        Some(Answer::one(match outcome.notes.first().and_then(Majority::note_of) {
            Some(Note::Voted { .. }) => OUTPUT,
            Some(Note::NoMajority { .. }) => GIVE_UP,
            _ => WAIT,
        }))
    }

    fn state_after(&self, _: &Outcome<'_, Voting>, lang: Lang) -> Vec<Field> {
        vec![self.votes_field(self.votes(), lang)]
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let does_not_count = self.arriving.as_ref().is_some_and(|vote| !self.is_new(vote));
        vec![WrongRule::new("count every answer that arrives", OUTPUT).only_if(does_not_count)]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let (modules, needed, most, missing) = (self.modules, self.needed(), self.most_alike(), self.missing());
        let because = |case, reason| Explanation::new(case, reason).outline(&["modules", "counted"]);
        let Some(Vote { from, input, value }) = &self.arriving else {
            let reason = say!(
                lang,
                "A value needs {needed} votes: more than half of all {modules} modules, not just of those that have answered. No value has more than {most}, and the deadline ends your wait.",
                "一个值需要 {needed} 票：要在全部 {modules} 个模块中过半，而不只是在已作答的模块中过半。目前最多只有 {most} 票，而截止时间已到，不能再等。"
            );
            return because("deadline", reason);
        };
        if *input < self.input {
            let reason = say!(
                lang,
                "This answer is for the earlier input #{input}, so it does not count, although its value matches. The value {value} still has {most} of the {needed} votes that it needs, and more answers can come.",
                "这个答案针对较早的输入 #{input}，即使值相同也不能计入。{value} 需要 {needed} 票，现在仍只有 {most} 票，而后面还可能有答案到来。"
            );
            return Explanation::new("earlier-input", reason).outline(&["input", "for"]);
        }
        if let Some(index) = self.counted.iter().position(|it| it.from == *from) {
            let reason = say!(
                lang,
                "You have already counted {from}, and each module has one vote. The value {value} still has {most} of the {needed} votes that it needs, and more answers can come.",
                "{from} 的答案已经计入，每个模块只有一票。{value} 需要 {needed} 票，现在仍只有 {most} 票，而后面还可能有答案到来。"
            );
            return Explanation::new("repeated", reason).outline_value("counted", index).outline(&["answer"]);
        }
        let explanation = match missing {
            _ if most >= needed => because(
                "majority",
                say!(
                    lang,
                    "With {from}, {most} of the {modules} modules say {value}. That is more than half, so no other value can win, and you output {value} at once.",
                    "算上 {from}，{modules} 个模块中有 {most} 个给出 {value}，已经过半。别的值不可能再胜出，所以立即输出 {value}。"
                ),
            ),
            0 => because(
                "split",
                say!(
                    lang,
                    "All {modules} modules have now answered, so there is nothing to wait for. A majority takes {needed} equal answers, and no value has more than {most}.",
                    "{modules} 个模块都已作答，不必再等。多数需要 {needed} 个相同的答案，而任何一个值最多只有 {most} 票。"
                ),
            ),
            _ => because(
                "still-open",
                say!(
                    lang,
                    "A majority of all {modules} modules takes {needed} equal answers. Even with {from}'s, no value has more than {most}. With {missing} still to answer, a majority remains possible.",
                    "全部 {modules} 个模块的多数需要 {needed} 个相同的答案。算上 {from}，最多也只有 {most} 票。还有 {missing} 个模块的答案未到，仍有可能形成多数。"
                ),
            ),
        };
        explanation.outline(&["answer"])
    }
}

impl Voter {
    fn votes_field<'a>(&self, votes: impl Iterator<Item = &'a Vote>, lang: Lang) -> Field {
        let chips = votes.map(|vote| Value::chip(vote.value, self.tint(vote.value)).captioned(&vote.from));
        Field::new("counted", lang.pick("its votes so far", "它已有的票"), chips)
    }

    fn tint(&self, value: u32) -> Tint {
        let place = self.counted.iter().take_while(|it| it.value != value).count();
        TINTS[place % TINTS.len()]
    }

    fn needed(&self) -> usize {
        usize::from(self.modules / 2 + 1)
    }

    fn is_new(&self, vote: &Vote) -> bool {
        vote.input == self.input && self.counted.iter().all(|it| it.from != vote.from)
    }

    /// The votes that count after this step.
    fn votes(&self) -> impl Iterator<Item = &Vote> {
        self.counted.iter().chain(self.arriving.as_ref().filter(|it| self.is_new(it)))
    }

    fn votes_for(&self, value: u32) -> usize {
        self.votes().filter(|it| it.value == value).count()
    }

    fn most_alike(&self) -> usize {
        self.votes().map(|it| self.votes_for(it.value)).max().unwrap_or(0)
    }

    fn missing(&self) -> usize {
        usize::from(self.modules) - self.votes().count()
    }

    fn is_majority_possible(&self) -> bool {
        self.most_alike() + self.missing() >= self.needed()
    }

    fn is_worth_asking(&self) -> bool {
        match &self.arriving {
            // An answer that does not count is tempting only if it would complete a majority.
            Some(vote) if !self.is_new(vote) => {
                vote.input <= self.input && self.votes_for(vote.value) + 1 == self.needed()
            }
            // This voter waits even when a majority is out of reach, but giving up would be just as right.
            _ => self.missing() == 0 || self.is_majority_possible(),
        }
    }
}
