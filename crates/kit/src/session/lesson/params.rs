//! The parameters of a lesson: the settings chosen before a run starts.

use super::rule::{Built, RULE, Rule};
use engine::i18n::{Lang, Text, say};
use engine::protocols::Edition;
use engine::sim::Micros;
use serde::{Deserialize, Serialize};

/// The parameter that switches variants, by the convention of [`Param`].
pub const VARIANT: &str = "variant";

/// The parameter of a lesson whose protocol was corrected after links to it were shared: see [`crate::param!`].
pub const EDITION: &str = "edition";

/// The edition that links of version 1 select, by lacking the parameter.
const FIRST_EDITION: i64 = 1;

/// The settings under which a parameter, a choice or a rule means something. `None` stands for all.
pub type Condition = Option<fn(&Params) -> bool>;

/// One value that a parameter can take.
#[derive(Debug)]
pub struct Choice {
    /// The value in links.
    pub value: i64,
    /// Its name on the command line.
    pub name: &'static str,
    /// Its name on the page.
    pub label: Text,
    /// When it is offered.
    pub when: Condition,
}

/// The values that a parameter accepts.
#[derive(Debug)]
pub enum ParamKind {
    /// One of these.
    Choice(&'static [Choice]),
    /// A whole number between two bounds, in this unit.
    Range(i64, i64, &'static str),
    /// Off (0) or on (1).
    Flag,
    /// A span `low-high` of whole numbers between two bounds, in this unit, such as `150-155`;
    /// its value is [`span`] of the two.
    Span(i64, i64, &'static str),
    /// Lines of one of these rules, as a learner built it; 0 is the protocol as it is.
    Rule(&'static [Rule]),
}

/// The base used to pack a span; greater than either end.
const SPAN_BASE: i64 = 1 << 24;

/// The value of a [`ParamKind::Span`].
pub const fn span(low: i64, high: i64) -> i64 {
    low * SPAN_BASE + high
}

/// The ends of a [`ParamKind::Span`]'s value.
pub const fn span_ends(value: i64) -> (i64, i64) {
    (value / SPAN_BASE, value % SPAN_BASE)
}

/// A parameter of a lesson. By convention `nodes` is the number of servers, and `variant` the
/// broken variant, of which 0 is the correct protocol.
#[derive(Debug)]
pub struct Param {
    /// Its name in code and on the command line.
    pub key: &'static str,
    /// Its name on the page.
    pub label: Text,
    /// Its effect, in one sentence.
    pub help: Text,
    /// The values that it accepts.
    pub kind: ParamKind,
    /// Its value unless chosen otherwise.
    pub default: i64,
    /// When it is offered.
    pub when: Condition,
}

impl ParamKind {
    /// The available choices; empty for a numeric parameter.
    pub const fn choices(&self) -> &'static [Choice] {
        match self {
            Self::Choice(choices) => choices,
            Self::Flag | Self::Range(..) | Self::Span(..) | Self::Rule(..) => &[],
        }
    }
}

impl Param {
    /// Its value in a link that lacks it.
    fn when_absent(&self) -> i64 {
        match self.key {
            EDITION => FIRST_EDITION,
            _ => self.default,
        }
    }

    /// True when the parameter can take this value.
    pub fn allows(&self, value: i64) -> bool {
        match &self.kind {
            ParamKind::Choice(choices) => choices.iter().any(|choice| choice.value == value),
            ParamKind::Range(low, high, _) => (*low..=*high).contains(&value),
            ParamKind::Flag => value == 0 || value == 1,
            ParamKind::Span(low, high, _) => {
                let (from, to) = span_ends(value);
                from <= to && (*low..=*high).contains(&from) && (*low..=*high).contains(&to)
            }
            ParamKind::Rule(rules) => value == 0 || Built::of(rules, value).is_some(),
        }
    }

    /// Parses a value from a command-line word.
    pub fn parse(&self, word: &str) -> Option<i64> {
        let number = || word.parse().ok();
        let value = match &self.kind {
            ParamKind::Choice(choices) => {
                choices.iter().find(|choice| choice.name == word).map(|choice| choice.value).or_else(number)
            }
            ParamKind::Flag => match word {
                "on" | "true" => Some(1),
                "off" | "false" => Some(0),
                _ => number(),
            },
            // Its packed number means nothing to people.
            ParamKind::Span(..) => word.split_once('-').and_then(|(from, to)| {
                let (from, to): (u32, u32) = (from.parse().ok()?, to.parse().ok()?);
                Some(span(from.into(), to.into()))
            }),
            ParamKind::Rule(rules) => match word {
                "none" => Some(0),
                _ => Built::parse(rules, word).map(|built| built.value(rules)),
            },
            ParamKind::Range(..) => number(),
        };
        value.filter(|value| self.allows(*value))
    }

    /// The command-line word for a value: the inverse of [`Param::parse`].
    pub fn word(&self, value: i64) -> String {
        match &self.kind {
            ParamKind::Choice(choices) => {
                let named = choices.iter().find(|choice| choice.value == value);
                named.map_or_else(|| value.to_string(), |choice| choice.name.to_owned())
            }
            ParamKind::Range(..) => value.to_string(),
            ParamKind::Flag => if value == 0 { "off" } else { "on" }.to_owned(),
            ParamKind::Span(..) => {
                let (low, high) = span_ends(value);
                format!("{low}-{high}")
            }
            ParamKind::Rule(rules) => {
                let built = Built::of(rules, value);
                built.map_or_else(|| "none".to_owned(), |built| built.word())
            }
        }
    }
}

/// Why parameters were refused.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ParamError {
    /// The lesson has no parameter of that name.
    NoSuchParam(String),
    /// The parameter does not take that value.
    BadValue(&'static str),
    /// There are more values than parameters.
    TooMany,
}

/// The values of a lesson's parameters.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Params {
    pub(crate) values: Vec<i64>,
    /// Whether the run needs [old timers](engine::sim::World::keep_old_timers). Only reading a stored run sets this, and
    /// [`Params::checked`] clears it, so no new run has them.
    #[serde(skip)]
    pub(crate) has_old_timers: bool,
}

impl Params {
    const fn from_values(values: Vec<i64>) -> Self {
        Self { values, has_old_timers: false }
    }

    /// Every parameter at its default.
    pub fn defaults(specs: &[Param]) -> Self {
        Self::from_values(specs.iter().map(|spec| spec.default).collect())
    }

    /// The broken variant that these parameters choose; `None` for the correct protocol.
    pub fn broken_variant<'a>(&self, specs: &'a [Param]) -> Option<&'a Choice> {
        let spec = specs.iter().find(|spec| spec.key == VARIANT)?;
        let ParamKind::Choice(choices) = &spec.kind else {
            return None;
        };
        let value = self.get(specs, VARIANT);
        let mut others = choices.iter().filter(|choice| choice.value != spec.default);
        others.find(|choice| choice.value == value)
    }

    /// The value of a parameter.
    ///
    /// # Panics
    /// When the lesson has no parameter of that name, which is a bug of the lesson.
    pub fn get(&self, specs: &[Param], key: &str) -> i64 {
        let index = specs.iter().position(|spec| spec.key == key);
        index
            .and_then(|index| self.values.get(index).copied())
            .unwrap_or_else(|| panic!("a lesson asked for its parameter {key}, which it lacks"))
    }

    /// The value of a parameter whose range begins at zero or more.
    pub fn number(&self, specs: &[Param], key: &str) -> u64 {
        self.get(specs, key).unsigned_abs()
    }

    /// The value of a parameter that counts nodes or the like.
    ///
    /// # Panics
    /// When the parameter can be larger than a node's number, which is a bug of the lesson.
    pub fn count(&self, specs: &[Param], key: &str) -> u16 {
        u16::try_from(self.get(specs, key)).expect("a count has the range of a node's number")
    }

    /// The value of a parameter in milliseconds, as a span of time.
    pub fn ms(&self, specs: &[Param], key: &str) -> Micros {
        Micros::from_ms(self.number(specs, key))
    }

    /// The edition of the protocol, counted from 1. A lesson that was never corrected has only the first.
    pub fn edition(&self, specs: &[Param]) -> Edition {
        if specs.iter().any(|spec| spec.key == EDITION) {
            Edition(self.get(specs, EDITION) as u8)
        } else {
            Edition::FIRST
        }
    }

    /// Whether they are those of a stored run with [old timers](engine::sim::World::keep_old_timers).
    pub const fn has_old_timers(&self) -> bool {
        self.has_old_timers
    }

    /// Whether the lesson has been corrected since the edition of these parameters.
    fn is_old_edition(&self, specs: &[Param]) -> bool {
        specs.iter().any(|spec| spec.key == EDITION && self.get(specs, EDITION) != spec.default)
    }

    /// Says that the edition is an old one, and what was wrong in it. `None` for the newest.
    pub fn old_edition_warning(&self, specs: &[Param], lang: Lang) -> Option<String> {
        let spec = specs.iter().find(|spec| spec.key == EDITION && self.is_old_edition(specs))?;
        let (edition, faults) = (self.get(specs, EDITION), spec.help.get(lang));
        Some(say!(
            lang,
            "This run follows edition {edition} of the lesson, which has since been corrected. {faults}",
            "这次运行采用的是这一课的第 {edition} 版，该版本后来已经修正。{faults}"
        ))
    }

    /// The same settings with every correction: the newest edition, and right timers.
    pub fn corrected(&self, specs: &[Param]) -> Self {
        let value = |(spec, value): (&Param, &i64)| if spec.key == EDITION { spec.default } else { *value };
        Self::from_values(specs.iter().zip(&self.values).map(value).collect())
    }

    /// Whether the conditions in the rows of this parameter and of this value hold.
    pub fn offers(&self, specs: &[Param], key: &str, value: i64) -> bool {
        let Some(spec) = specs.iter().find(|spec| spec.key == key) else { return true };
        let of_value = match spec.kind {
            ParamKind::Rule(rules) => Built::of(rules, value).and_then(|built| built.rule.when),
            _ => spec.kind.choices().iter().find(|choice| choice.value == value).and_then(|choice| choice.when),
        };
        spec.when.is_none_or(|holds| holds(self)) && of_value.is_none_or(|holds| holds(self))
    }

    /// Whether a flag is on.
    pub fn is_on(&self, specs: &[Param], key: &str) -> bool {
        self.get(specs, key) == 1
    }

    /// The element selected by a zero-based choice.
    ///
    /// # Panics
    /// When there are fewer of these than choices, which is a bug of the lesson.
    pub fn place<T: Copy>(&self, specs: &[Param], key: &str, of: &[T]) -> T {
        let place = usize::try_from(self.get(specs, key)).ok();
        *place.and_then(|place| of.get(place)).expect("every choice stands for something")
    }

    /// These parameters with one changed.
    pub fn with(&self, specs: &[Param], key: &str, value: i64) -> Result<Self, ParamError> {
        let index =
            specs.iter().position(|spec| spec.key == key).ok_or_else(|| ParamError::NoSuchParam(key.to_owned()))?;
        if !specs[index].allows(value) {
            return Err(ParamError::BadValue(specs[index].key));
        }
        let mut changed = self.clone();
        changed.values[index] = value;
        Ok(changed)
    }

    /// These parameters with each of these changed, given as (key, value).
    pub fn with_each(&self, specs: &[Param], pairs: &[(&str, i64)]) -> Result<Self, ParamError> {
        let mut pairs = pairs.iter();
        pairs.try_fold(self.clone(), |params, (key, value)| params.with(specs, key, *value))
    }

    /// The short form that links store: trailing values are dropped if a link without them means the same. Only values
    /// from the parameter `rule` or `edition` on are dropped, so that links made before those existed stay the same.
    pub fn brief(&self, specs: &[Param]) -> Self {
        let was_added_later = |spec: &Param| spec.key == RULE || spec.key == EDITION;
        let first = specs.iter().position(was_added_later).unwrap_or(specs.len());
        let mut brief = self.clone();
        while brief.values.len() > first
            && brief.values.last().copied() == specs.get(brief.values.len() - 1).map(Param::when_absent)
        {
            brief.values.pop();
        }
        brief
    }

    /// Validates parameters from outside, and fills in the missing ones. A link made before a parameter existed gets
    /// its default, and the first edition of the protocol.
    pub fn checked(self, specs: &[Param]) -> Result<Self, ParamError> {
        if self.values.len() > specs.len() {
            return Err(ParamError::TooMany);
        }
        let mut whole = Self::from_values(specs.iter().map(Param::when_absent).collect());
        for (index, value) in self.values.into_iter().enumerate() {
            if !specs[index].allows(value) {
                return Err(ParamError::BadValue(specs[index].key));
            }
            whole.values[index] = value;
        }
        Ok(whole)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOTHING: Text = Text::new("nothing", "无");

    #[test]
    fn a_value_reads_back_from_its_word() {
        static CHOICES: [Choice; 1] = [Choice { value: 7, name: "seven", label: NOTHING, when: None }];
        let check = |kind, value, word: &str| {
            let param = Param { key: "key", label: NOTHING, help: NOTHING, kind, default: value, when: None };
            assert_eq!((param.word(value), param.parse(word)), (word.to_owned(), Some(value)));
            assert_eq!(param.parse("what"), None);
        };
        check(ParamKind::Choice(&CHOICES), 7, "seven");
        check(ParamKind::Range(-5, 5, "ms"), -3, "-3");
        check(ParamKind::Flag, 1, "on");
        check(ParamKind::Span(0, 500, "ms"), span(150, 155), "150-155");
    }

    #[test]
    fn parameters_without_an_edition_select_the_first_and_are_written_so_again() {
        static SPECS: [Param; 3] = [
            crate::param!("nodes", 1..=9, default: 3,
                label: ("", ""),
                help: ("", "")),
            crate::param!(edition, newest: 2,
                help: ("", "")),
            crate::param!("later", flag, default: 0,
                label: ("", ""),
                help: ("", "")),
        ];
        let old = Params::from_values(vec![5]).checked(&SPECS).unwrap();
        assert_eq!(old, Params::from_values(vec![5, FIRST_EDITION, 0]));
        assert_eq!(old.brief(&SPECS), Params::from_values(vec![5]));
        let new = Params::defaults(&SPECS);
        assert_eq!(new.brief(&SPECS), Params::from_values(vec![3, 2]));
        assert_eq!(new.brief(&SPECS).checked(&SPECS), Ok(new));
    }

    #[test]
    fn a_third_edition_is_the_default_and_leaves_links_of_the_second_as_they_are() {
        static SPECS: [Param; 1] = [crate::param!(edition, newest: 3, help: ("", ""))];
        let edition = |values: &[i64]| {
            Params::from_values(values.to_vec()).checked(&SPECS).map(|params| params.edition(&SPECS).0)
        };
        assert_eq!([edition(&[]), edition(&[2]), edition(&[4])], [Ok(1), Ok(2), Err(ParamError::BadValue(EDITION))]);
        assert_eq!(Params::defaults(&SPECS).edition(&SPECS), Edition(3));
        assert_eq!(Params::defaults(&[]).edition(&[]), Edition::FIRST);
    }

    #[test]
    fn a_span_is_two_numbers_in_order_and_in_bounds() {
        let param = Param {
            when: None,
            key: "key",
            label: NOTHING,
            help: NOTHING,
            kind: ParamKind::Span(10, 500, "ms"),
            default: span(10, 10),
        };
        for refused in ["150", "155-150", "9-20", "20-501", "-20-30", "20-", "1-2-3"] {
            assert_eq!(param.parse(refused), None, "{refused}");
        }
        assert_eq!(param.parse("20-20").map(span_ends), Some((20, 20)));
    }
}
