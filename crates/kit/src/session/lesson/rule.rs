//! The exercise in which a learner builds a rule of a protocol, such as when to grant a vote, from a list of lines.
//!
//! Omitting a needed line, or choosing any other, turns on one variant of the protocol's own code. The failure search
//! can so judge every selection without a second implementation. A run stores the selection in its parameter `rule`.

use super::params::{Condition, Param, ParamError, ParamKind, Params};

/// The parameter whose value is a rule that a learner built, by the convention of [`Param`].
pub const RULE: &str = "rule";

/// The number of runs under random faults that a rule must survive.
pub const BUILT_RUNS: u32 = 500;

/// The name prefix of tasks that ask for a rule.
const TASK: &str = "build-";

/// The name of the task that asks for a rule. Its text describes the rule's subject.
pub fn built_task(rule: &str) -> String {
    format!("{TASK}{rule}")
}

/// The rule that a task asks for; `None` for a task that asks for something else.
pub fn asked_rule(task: &str) -> Option<&str> {
    task.strip_prefix(TASK)
}

/// A rule, cut into lines. Its words are in the prose under `task.build-<id>`.
#[derive(Debug)]
pub struct Rule {
    /// Its name.
    pub id: &'static str,
    /// Settings that expose each mistake quickly, applied on top of the task's own.
    pub tried_in: &'static [(&'static str, &'static str)],
    /// When it is offered.
    pub when: Condition,
    /// The lines to choose from, at most 16.
    pub lines: &'static [Line],
}

/// A line of a rule. Its words are in the prose under `build.<rule>.<id>`.
#[derive(Debug)]
pub struct Line {
    /// Its name.
    pub id: &'static str,
    /// Its role in the rule.
    pub part: Part,
    /// The variant of the protocol that it switches, as the source writes it.
    pub variant: &'static str,
    /// The number of that variant.
    pub number: u32,
}

impl Line {
    /// The name of its variant, as the source has it after `Variant::`.
    pub fn variant_name(&self) -> &'static str {
        let path = self.variant.rsplit(':').next();
        path.map_or(self.variant, str::trim)
    }
}

/// The role of a line in its rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The protocol breaks without it: the variant leaves it out.
    Needed,
    /// The protocol breaks with it: the variant puts it in.
    Wrong,
    /// A line without effect: the variant puts it in.
    Idle,
}

/// The bit shift of the rule number within the parameter value; the lower bits hold one flag per line.
const LINES_MAX: u32 = 16;

/// A rule selection: the lines that a learner chose of a rule.
#[derive(Clone, Copy, Debug)]
#[allow(missing_docs)]
pub struct Built {
    pub rule: &'static Rule,
    /// A bit for each line that was chosen.
    pub chosen: u32,
}

impl PartialEq for Built {
    fn eq(&self, other: &Self) -> bool {
        core::ptr::eq(self.rule, other.rule) && self.chosen == other.chosen
    }
}

impl Rule {
    /// A bit mask of the needed lines.
    pub const fn needed(&self) -> u32 {
        let (mut bits, mut index) = (0, 0);
        while index < self.lines.len() {
            if matches!(self.lines[index].part, Part::Needed) {
                bits |= 1 << index;
            }
            index += 1;
        }
        bits
    }

    /// The value of the parameter for some lines of the rule at `index` in its list.
    pub const fn value(index: usize, chosen: u32) -> i64 {
        ((index as i64 + 1) << LINES_MAX) | chosen as i64
    }
}

impl Built {
    /// Decodes a parameter value; `None` for the unmodified protocol and for invalid values.
    pub fn of(rules: &'static [Rule], value: i64) -> Option<Self> {
        let index = usize::try_from(value >> LINES_MAX).ok()?.checked_sub(1)?;
        let chosen = u32::try_from(value & ((1 << LINES_MAX) - 1)).ok()?;
        let rule = rules.get(index)?;
        (chosen >> rule.lines.len() == 0).then_some(Self { rule, chosen })
    }

    /// The value of the parameter.
    pub fn value(&self, rules: &[Rule]) -> i64 {
        let index = rules.iter().position(|rule| rule.id == self.rule.id);
        index.map_or(0, |index| Rule::value(index, self.chosen))
    }

    /// Whether a line was chosen, by its index.
    pub const fn has(&self, index: usize) -> bool {
        self.chosen >> index & 1 == 1
    }

    /// A bit mask of the variants that this selection turns on, by their numbers.
    pub fn variants(&self) -> u64 {
        let lines = self.rule.lines.iter().enumerate();
        let differs = lines.filter(|(index, line)| self.has(*index) != (line.part == Part::Needed));
        differs.fold(0, |bits, (_, line)| bits | 1 << line.number)
    }

    /// For a correct selection, the number of its lines that have no effect. `None` for a wrong selection.
    pub fn idle(&self) -> Option<usize> {
        let lines = self.rule.lines.iter().enumerate();
        let mut idle = 0;
        for (index, line) in lines {
            match line.part {
                Part::Idle => idle += usize::from(self.has(index)),
                part if self.has(index) != (part == Part::Needed) => return None,
                _ => {}
            }
        }
        Some(idle)
    }

    /// The parameters in which these lines are tried: those that the rule's task is set in, and those that let
    /// mistakes show.
    pub fn tried_in(&self, specs: &'static [Param], task: &[(&str, i64)]) -> Result<Params, ParamError> {
        let mut settings = Params::defaults(specs).with_each(specs, task)?;
        for (key, word) in self.rule.tried_in {
            let spec = specs.iter().find(|spec| spec.key == *key);
            if let Some(value) = spec.and_then(|spec| spec.parse(word)) {
                settings = settings.with(specs, key, value)?;
            }
        }
        settings.with(specs, RULE, self.value(rules(specs)))
    }

    /// The word on the command line: `vote:once+disk`.
    pub fn word(&self) -> String {
        let lines = self.rule.lines.iter().enumerate();
        let chosen = lines.filter(|(index, _)| self.has(*index));
        let names: Vec<&str> = chosen.map(|(_, line)| line.id).collect();
        format!("{}:{}", self.rule.id, names.join("+"))
    }

    /// Parses the output of [`Self::word`]. A bare rule name selects the required lines.
    pub fn parse(rules: &'static [Rule], word: &str) -> Option<Self> {
        let (id, names) = match word.split_once(':') {
            Some((id, names)) => (id, Some(names)),
            None => (word, None),
        };
        let rule = rules.iter().find(|rule| rule.id == id)?;
        let Some(names) = names else {
            let chosen = rule.needed();
            return Some(Self { rule, chosen });
        };
        let mut chosen = 0;
        for name in names.split('+').filter(|name| !name.is_empty()) {
            chosen |= 1 << rule.lines.iter().position(|line| line.id == name)?;
        }
        Some(Self { rule, chosen })
    }
}

/// The rules that a lesson has cut into lines.
pub fn rules(specs: &'static [Param]) -> &'static [Rule] {
    let spec = specs.iter().find(|spec| spec.key == RULE);
    match spec.map(|spec| &spec.kind) {
        Some(ParamKind::Rule(rules)) => rules,
        _ => &[],
    }
}

impl Params {
    /// The selection in the parameter `rule`, if there is one.
    pub fn built(&self, specs: &'static [Param]) -> Option<Built> {
        let rules = rules(specs);
        (!rules.is_empty()).then(|| Built::of(rules, self.get(specs, RULE)))?
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn line(id: &'static str, part: Part, number: u32) -> Line {
        Line { id, part, variant: "", number }
    }

    static RULES: [Rule; 2] = [
        Rule { id: "first", tried_in: &[], when: None, lines: &[line("a", Part::Needed, 1)] },
        Rule {
            id: "second",
            tried_in: &[],
            when: None,
            lines: &[line("a", Part::Wrong, 2), line("b", Part::Needed, 3), line("c", Part::Idle, 5)],
        },
    ];

    fn built(word: &str) -> Built {
        Built::parse(&RULES, word).expect("it has such lines")
    }

    #[test]
    fn lines_are_told_by_value_and_by_word() {
        for word in ["first:", "first:a", "second:a+c", "second:a+b+c"] {
            let built = built(word);
            assert_eq!(built.word(), word);
            assert_eq!(Built::of(&RULES, built.value(&RULES)), Some(built));
        }
        assert_eq!(built("second").word(), "second:b");
        for nonsense in [0, 1, -1, 3 << LINES_MAX, (1 << LINES_MAX) | 2, i64::MAX] {
            assert_eq!(Built::of(&RULES, nonsense), None, "{nonsense}");
        }
        for nonsense in ["", "third", "first:b", ":a", "first:a,b"] {
            assert_eq!(Built::parse(&RULES, nonsense), None, "{nonsense}");
        }
    }

    #[test]
    fn lines_amount_to_variants() {
        let check = |word, variants: &[u32], idle| {
            let bits = variants.iter().fold(0, |bits, number| bits | 1 << number);
            assert_eq!((built(word).variants(), built(word).idle()), (bits, idle), "{word}");
        };
        check("second", &[], Some(0));
        check("second:b+c", &[5], Some(1));
        check("second:", &[3], None);
        check("second:a+b", &[2], None);
        check("second:a+c", &[2, 3, 5], None);
    }
}
