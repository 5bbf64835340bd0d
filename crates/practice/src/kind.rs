//! How a lesson declares one kind of question.
//!
//! A *claim* is a question of the form [`Form::Know`]: a statement about the system, which the learner judges from one
//! node's point of view.

use crate::{Field, Outcome, Prompt, View};
use engine::i18n::{Lang, Text};
use engine::sim::{Protocol, Slot};
use serde::Serialize;

/// The option "Yes" of a claim.
pub const YES: &str = "yes";
/// The option "No".
pub const NO: &str = "no";
/// The option "I cannot tell".
pub const CANNOT_TELL: &str = "cannot-tell";

/// One kind of question. A value of the type is what the learner is **given**, and `netsplit questions` prints it as JSON.
/// The question and its reason are worded from that value alone, so they cannot reveal anything else.
pub trait Kind: Serialize + Sized + 'static {
    /// The lesson's protocol.
    type P: Protocol;

    /// Its name in ids and addresses, such as `vote`.
    const ID: &'static str;
    /// What a teacher chooses it by, such as "Granting a vote".
    const TITLE: &'static Text = &Text::new(Self::ID, Self::ID);
    /// What it asks for.
    const FORM: Form;
    /// The situations that it distinguishes, the plainest first.
    const CASES: &'static [Case];
    /// The part of the tab *Reading* that teaches its rule: `rules`, `explain.NAME`, or a card as `STORY.CARD`.
    const SECTION: &'static str = "rules";
    /// What a notation in its values means, for an export, which has no colours or stage to show that.
    const LEGEND: Option<&'static Text> = None;
    /// How many questions one step can give, such as different claims: see [`View::variation`].
    const VARIATIONS: u8 = 1;

    /// The rule, in a few sentences.
    fn rule(lang: Lang) -> &'static str;
    /// What is given at a step, or `None` if the step does not qualify.
    fn given(view: &View<'_, Self::P>) -> Option<Self>;
    /// The question. It must show all that decides the answer.
    fn prompt(&self, lang: Lang) -> Prompt;
    /// Reads the answer from what the step did; for a claim, whether it is true in this run. `None` leaves the step out.
    fn answer(&self, outcome: &Outcome<'_, Self::P>) -> Option<Answer>;
    /// The case and the reason. For a claim, `answer` is empty: the case decides what the node can know.
    fn explain(&self, answer: &Answer, lang: Lang) -> Explanation;
    /// The same rules for every question, each with its answer to this one. For a claim, `right` is what the node can
    /// know. Tests hold each rule below 70 % of the pool, and recording adds the moments that this takes.
    fn wrong_rules(&self, right: &Answer) -> Vec<WrongRule> {
        let _ = right;
        Vec::new()
    }
    /// Fields of [`Prompt::state`] as they are after the step. An answered question shows those that have changed.
    fn state_after(&self, outcome: &Outcome<'_, Self::P>, lang: Lang) -> Vec<Field> {
        let _ = (outcome, lang);
        Vec::new()
    }
    /// What another node shows after the answer, if its plate on the stage does not suit the question.
    fn reveal(node: &Slot<Self::P>, lang: Lang) -> Option<Field> {
        let _ = (node, lang);
        None
    }
    /// For a claim, one short sentence on how things really stand in this run.
    fn truth(&self, outcome: &Outcome<'_, Self::P>, lang: Lang) -> String {
        let _ = (outcome, lang);
        String::new()
    }
}

/// What a question asks for.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Form {
    /// What a node does with a message, a timer or a restart.
    Do,
    /// Whether a node can know that a claim is true, once it has handled that event.
    Know,
    /// A result that follows from the whole state or history.
    WorkOut,
}

/// A situation with a reason of its own, such as "longer log, older last term".
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Case {
    /// Its name in JSON.
    pub id: &'static str,
    /// The option that is always right in it, if there is one. Tests compare this with the real answers.
    pub answer: Option<&'static str>,
    en: &'static str,
    zh: &'static str,
}

impl Case {
    /// A case, with the title under which a round's summary lists it.
    pub const fn new(id: &'static str, en: &'static str, zh: &'static str) -> Self {
        Self { id, answer: None, en, zh }
    }

    /// Sets the option that is always right in this case. For a claim, it is [`YES`], [`NO`] or [`CANNOT_TELL`].
    pub const fn answered(self, option: &'static str) -> Self {
        Self { answer: Some(option), ..self }
    }

    /// Its title.
    pub fn title(&self, lang: Lang) -> &'static str {
        lang.pick(self.en, self.zh)
    }
}

/// The right options.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[allow(missing_docs)]
pub struct Answer {
    pub ids: Vec<String>,
}

impl Answer {
    /// One option.
    pub fn one(id: impl ToString) -> Self {
        Self { ids: vec![id.to_string()] }
    }

    /// The options of a question that says "choose all", in their declared order.
    pub fn all(ids: impl IntoIterator<Item = String>) -> Self {
        Self { ids: ids.into_iter().collect() }
    }

    /// Whether a claim is true in a run.
    pub fn truth(is_true: bool) -> Self {
        Self::one(if is_true { YES } else { NO })
    }

    /// Whether this option is right.
    pub fn has(&self, id: &str) -> bool {
        self.ids.iter().any(|it| it == id)
    }

    /// The right option's id as a number; zero if it is none.
    pub fn number(&self) -> u64 {
        self.ids.first().and_then(|id| id.parse().ok()).unwrap_or(0)
    }
}

/// A tempting rule that is wrong, as applied to one question.
#[derive(Clone, PartialEq, Debug)]
pub struct WrongRule {
    /// The rule in a few words, for a test's message.
    pub name: &'static str,
    /// `None` where it says the same as the right rule.
    pub answer: Option<Answer>,
}

impl WrongRule {
    /// A rule that chooses this option.
    pub fn new(name: &'static str, option: impl ToString) -> Self {
        Self::all(name, [option.to_string()])
    }

    /// A rule that chooses these options, in their declared order.
    pub fn all(name: &'static str, options: impl IntoIterator<Item = String>) -> Self {
        Self { name, answer: Some(Answer::all(options)) }
    }

    /// Makes it differ from the right rule only in the questions where this holds.
    pub fn only_if(self, applies: bool) -> Self {
        Self { answer: self.answer.filter(|_| applies), ..self }
    }
}

/// Why an answer is right.
#[derive(Clone, PartialEq, Debug)]
pub struct Explanation {
    /// The id of one of [`Kind::CASES`].
    pub case: &'static str,
    /// The reason, with the moment's values. It also tells whoever chose a wrong option what they missed.
    pub reason: String,
    /// The values to outline: a field's id, and the index of one value or `None` for all.
    pub deciding: Vec<(String, Option<usize>)>,
}

impl Explanation {
    /// An explanation that outlines nothing.
    pub fn new(case: &'static str, reason: String) -> Self {
        Self { case, reason, deciding: Vec::new() }
    }

    /// Outlines these fields.
    pub fn outline(mut self, fields: &[&str]) -> Self {
        self.deciding.extend(fields.iter().map(|id| ((*id).to_owned(), None)));
        self
    }

    /// Outlines one value of a field, counted from zero.
    pub fn outline_value(mut self, field: &str, index: usize) -> Self {
        self.deciding.push((field.to_owned(), Some(index)));
        self
    }
}

/// The constants of a [`Kind`].
#[allow(missing_docs)]
pub struct KindInfo {
    pub id: &'static str,
    pub title: &'static Text,
    pub form: Form,
    pub cases: &'static [Case],
    pub section: &'static str,
    pub legend: Option<&'static Text>,
    pub variations: u8,
    pub rule: fn(Lang) -> &'static str,
}

impl KindInfo {
    /// The constants of `K`.
    pub const fn of<K: Kind>() -> Self {
        Self {
            id: K::ID,
            title: K::TITLE,
            form: K::FORM,
            cases: K::CASES,
            section: K::SECTION,
            legend: K::LEGEND,
            variations: K::VARIATIONS,
            rule: K::rule,
        }
    }
}

/// A [`Kind`]'s value as a trait object.
#[allow(missing_docs)]
pub trait Given {
    fn ask(&self, lang: Lang) -> Prompt;
    fn explanation(&self, answer: &Answer, lang: Lang) -> Explanation;
    #[cfg(not(target_arch = "wasm32"))]
    fn json(&self) -> String;
    /// The name of each of [`Kind::wrong_rules`], and whether it gives the `right` answer.
    #[cfg(not(target_arch = "wasm32"))]
    fn wrong_rule_results(&self, right: &Answer) -> Vec<(&'static str, bool)>;
}

impl<K: Kind> Given for K {
    fn ask(&self, lang: Lang) -> Prompt {
        self.prompt(lang)
    }

    fn explanation(&self, answer: &Answer, lang: Lang) -> Explanation {
        let hidden = Answer::default();
        self.explain(if K::FORM == Form::Know { &hidden } else { answer }, lang)
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn json(&self) -> String {
        serde_json_wasm::to_string(self).expect("the keys of a given's maps are strings")
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn wrong_rule_results(&self, right: &Answer) -> Vec<(&'static str, bool)> {
        self.wrong_rules(right).into_iter().map(|rule| (rule.name, rule.answer.is_none_or(|it| it == *right))).collect()
    }
}
