//! An open question, as plain data.

use crate::{CANNOT_TELL, NO, YES};
use engine::i18n::Lang;
use engine::sim::Random;
use kit::scene::Tint;

/// All that a kind shows before the answer.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Prompt {
    /// The heading, which the page puts after "You are S3.": "S4 asks for your vote."
    pub situation: String,
    /// The question, after any assumptions that it needs.
    pub question: String,
    /// From two to six options.
    pub options: Vec<Choice>,
    /// Whether the learner chooses all options that are right.
    pub is_choose_all: bool,
    /// Whether the options keep their order, as numbers and names do.
    pub is_ordered: bool,
    /// The node's role, such as "follower".
    pub role: String,
    /// The node's state before the step. In [`crate::Form::WorkOut`], the rows of a table with a column for each value.
    pub state: Vec<Field>,
    /// The content of the message, timer or request that it must handle. Below a table, further facts.
    pub event: Vec<Field>,
    /// The headings of that table, beginning with the one above the labels.
    pub headings: Vec<String>,
    /// What the page also draws on a ring. It repeats values of the fields, which are all that an export has.
    pub ring: Vec<RingMark>,
}

/// A value at its place on a ring.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct RingMark {
    /// In hundredths of a turn, clockwise from the top.
    pub position: u8,
    /// Its caption, if any, stands beside its position.
    pub value: Value,
    /// Whether it is labelled inside the ring, as keys are.
    pub is_inside: bool,
}

/// An option of a question.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Choice {
    /// The same in every language.
    pub id: String,
    /// What the learner reads.
    pub text: String,
}

impl Prompt {
    /// A question without options.
    pub fn new(situation: impl Into<String>, question: impl Into<String>) -> Self {
        Self { situation: situation.into(), question: question.into(), ..Self::default() }
    }

    /// Adds an option.
    pub fn option(mut self, id: impl ToString, text: impl Into<String>) -> Self {
        self.options.push(Choice { id: id.to_string(), text: text.into() });
        self
    }

    /// Adds options that keep their order and are their own ids: numbers or names.
    pub fn listed(mut self, ids: impl IntoIterator<Item = impl ToString>) -> Self {
        self.options.extend(ids.into_iter().map(|id| Choice { id: id.to_string(), text: id.to_string() }));
        self.ordered()
    }

    /// Adds the three options of a claim.
    pub fn claim(self, lang: Lang) -> Self {
        self.option(YES, lang.pick("Yes", "是"))
            .option(NO, lang.pick("No", "否"))
            .option(CANNOT_TELL, lang.pick("I cannot tell", "我无法判断"))
            .ordered()
    }

    /// Keeps the options in their order.
    pub fn ordered(self) -> Self {
        Self { is_ordered: true, ..self }
    }

    /// Asks for all right options, of which there is at least one.
    pub fn choose_all(self) -> Self {
        Self { is_choose_all: true, ..self }
    }

    /// Sets the role.
    pub fn role(self, role: &str) -> Self {
        Self { role: role.to_owned(), ..self }
    }

    /// Adds a field of the state.
    pub fn state(mut self, field: Field) -> Self {
        self.state.push(field);
        self
    }

    /// Adds a field of the event.
    pub fn event(mut self, field: Field) -> Self {
        self.event.push(field);
        self
    }

    /// Sets the table's headings.
    pub fn headings(self, headings: impl IntoIterator<Item = String>) -> Self {
        Self { headings: headings.into_iter().collect(), ..self }
    }

    /// Adds marks to the ring, each a position from 0 to 99 and a value.
    pub fn ring(
        mut self,
        outside: impl IntoIterator<Item = (u8, Value)>,
        inside: impl IntoIterator<Item = (u8, Value)>,
    ) -> Self {
        let mark = |is_inside| move |(position, value)| RingMark { position, value, is_inside };
        self.ring.extend(outside.into_iter().map(mark(false)).chain(inside.into_iter().map(mark(true))));
        self
    }

    /// Puts the options in the order of the question with this number, so that a whole class sees the same order.
    pub fn shuffled(mut self, number: u32) -> Self {
        let mut random = Random::stream(number.into(), 0);
        for last in (1..self.options.len()).rev().filter(|_| !self.is_ordered) {
            self.options.swap(last, random.between(0, last as u64) as usize);
        }
        self
    }
}

/// A labelled row of values.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Field {
    /// Its name for [`crate::Explanation::outline`], unique in its prompt.
    pub id: String,
    /// A word or two.
    pub label: String,
    /// From left to right.
    pub values: Vec<Value>,
}

impl Field {
    /// A field with these values.
    pub fn new(id: &str, label: &str, values: impl IntoIterator<Item = Value>) -> Self {
        Self { id: id.to_owned(), label: label.to_owned(), values: values.into_iter().collect() }
    }

    /// A field with one plain value.
    pub fn words(id: &str, label: &str, words: impl ToString) -> Self {
        Self::new(id, label, [Value::words(words)])
    }

    /// Shows `words` as a placeholder if the field has no values.
    pub fn or(mut self, words: &str) -> Self {
        if self.values.is_empty() {
            self.values.push(Value::words(words));
        }
        self
    }
}

/// A value of a field.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Value {
    /// Empty for a gap in a table.
    pub words: String,
    /// The colour of its chip, if it is one.
    pub tint: Option<Tint>,
    /// Small text above it, such as its index in a log.
    pub caption: String,
    /// How many columns of a table it fills.
    pub columns: u16,
}

impl Value {
    /// Plain words.
    pub fn words(words: impl ToString) -> Self {
        Self { words: words.to_string(), tint: None, caption: String::new(), columns: 1 }
    }

    /// Words in a coloured box. Use the colour that the value has on the stage.
    pub fn chip(words: impl ToString, tint: Tint) -> Self {
        Self { tint: Some(tint), ..Self::words(words) }
    }

    /// Adds a caption above the value.
    pub fn captioned(self, caption: impl ToString) -> Self {
        Self { caption: caption.to_string(), ..self }
    }

    /// Makes the value span several columns of a table, as for an operation that takes time.
    pub fn spanning(self, columns: u16) -> Self {
        Self { columns, ..self }
    }
}
