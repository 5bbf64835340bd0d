//! Translates `match`, which MicroPython lacks, into a chain of `if` and `elif`.
//!
//! The subject is stored in `_ns_0`, and each pattern becomes a condition on it: `case 1 | 2` gives roughly `if _ns_0
//! == 1 or _ns_0 == 2`. A helper function unpacks a sequence, mapping or object into a list, or returns `None` if the
//! shape differs. Those lists are stored in the temporaries `_ns_1`, `_ns_2` and so on.

use super::{Writer, listed, quoted};
use ruff_python_ast::{Pattern, StmtMatch};
use ruff_text_size::Ranged;

/// The tests of a pattern, and the names that it binds once all of them have passed.
#[derive(Default)]
struct Condition {
    tests: Vec<String>,
    bindings: Vec<String>,
}

impl Condition {
    /// Assigns `value` to `name`, by an expression that is always true.
    fn bind(&mut self, name: Option<&str>, value: &str) {
        self.bindings.extend(name.map(|name| format!("({name} := {value}) is {name}")));
    }

    fn text(self) -> String {
        match [self.tests, self.bindings].concat() {
            all if all.is_empty() => "True".to_owned(),
            all => all.join(" and "),
        }
    }
}

impl<'a> Writer<'a> {
    pub(super) fn cases(&mut self, statement: &'a StmtMatch) {
        // A body runs after the last use of its temporaries, so a `match` within it may take the same.
        let subject = self.operand(&statement.subject);
        self.write(statement, &format!("_ns_0 = {subject}"));
        for (index, case) in statement.cases.iter().enumerate() {
            self.temporaries = 0;
            let mut condition = Condition::default();
            self.pattern(&case.pattern, "_ns_0", &mut condition);
            let guard = case.guard.as_ref().map(|guard| self.operand(guard));
            condition.bindings.extend(guard);
            let keyword = if index == 0 { "if" } else { "elif" };
            self.block(case, &format!("{keyword} {}", condition.text()), &case.body);
        }
    }

    fn pattern(&mut self, pattern: &'a Pattern, subject: &str, condition: &mut Condition) {
        match pattern {
            Pattern::MatchValue(it) => {
                condition.tests.push(format!("{subject} == {}", self.operand(&it.value)));
            }
            Pattern::MatchSingleton(it) => {
                condition.tests.push(format!("{subject} is {}", &self.source[it.range()]));
            }
            Pattern::MatchStar(it) => condition.bind(it.name.as_deref(), subject),
            Pattern::MatchAs(it) => {
                if let Some(inner) = &it.pattern {
                    self.pattern(inner, subject, condition);
                }
                condition.bind(it.name.as_deref(), subject);
            }
            Pattern::MatchOr(it) => {
                let alternative = |pattern| {
                    let mut own = Condition::default();
                    self.pattern(pattern, subject, &mut own);
                    own.text()
                };
                let all: Vec<_> = it.patterns.iter().map(alternative).collect();
                condition.tests.push(format!("({})", all.join(" or ")));
            }
            Pattern::MatchSequence(it) => {
                let star = it.patterns.iter().position(Pattern::is_match_star);
                let (count, star) = (it.patterns.len(), star.map_or(-1, |it| it as i64));
                let call = format!("_ns_sequence({subject}, {count}, {star})");
                self.parts(&call, &mut it.patterns.iter(), condition);
            }
            Pattern::MatchMapping(it) => {
                let keys = listed(it.keys.iter().map(|key| self.operand(key)));
                let call = format!("_ns_mapping({subject}, ({keys}), {})", u8::from(it.rest.is_some()));
                let parts = self.parts(&call, &mut it.patterns.iter(), condition);
                condition.bind(it.rest.as_deref(), &format!("{parts}[-1]"));
            }
            Pattern::MatchClass(it) => {
                let (positional, keywords) = (&it.arguments.patterns, &it.arguments.keywords);
                let (class, count) = (self.operand(&it.cls), positional.len());
                let names = listed(keywords.iter().map(|it| quoted(&it.attr)));
                let call = format!("_ns_instance({subject}, {class}, {count}, ({names}))");
                let mut patterns = positional.iter().chain(keywords.iter().map(|it| &it.pattern));
                self.parts(&call, &mut patterns, condition);
            }
        }
    }

    /// Adds tests that `call` returns a list, and that its items match `patterns`. Returns the temporary for that list.
    fn parts(
        &mut self,
        call: &str,
        patterns: &mut dyn Iterator<Item = &'a Pattern>,
        condition: &mut Condition,
    ) -> String {
        self.temporaries += 1;
        let parts = format!("_ns_{}", self.temporaries);
        condition.tests.push(format!("({parts} := {call}) is not None"));
        for (index, pattern) in patterns.enumerate() {
            self.pattern(pattern, &format!("{parts}[{index}]"), condition);
        }
        parts
    }
}
