//! Turns a program into one that means to MicroPython what it means to CPython. The result calls the functions of
//! `library/builtins/syntax.py`, whose names begin with `_ns_`.
//!
//! A change of what it writes needs a new [`VERSION`].

mod expressions;
mod patterns;
mod reports;
mod statements;

use ruff_python_ast::Mod;
use ruff_python_parser::{Mode, ParseOptions, parse_unchecked};
use ruff_text_size::{Ranged, TextSize};

pub const VERSION: u64 = 1;
/// The deepest nesting of statements and brackets. A chain such as `a + b + c` may be twice as long.
const DEPTH_MAX: u16 = 100;
const TOO_DEEP: &str = "RuntimeError: maximum recursion depth exceeded";

pub struct Translation {
    pub text: String,
    /// The line of the program from which each line of the text comes.
    pub lines: Vec<u32>,
}

/// An exception that a program raises before it runs.
pub struct Refusal {
    pub line: u32,
    pub message: String,
}

/// With `is_traced`, the result reports each line that may have changed or sent something.
pub fn translate(source: &str, is_traced: bool) -> Result<Translation, Refusal> {
    let options = ParseOptions::from(Mode::Module).with_max_recursion_depth(DEPTH_MAX);
    let parsed = parse_unchecked(source, options);
    let line_ends = source.match_indices('\n').map(|(at, _)| at);
    let mut writer = Writer {
        source,
        line_ends: line_ends.collect(),
        is_traced,
        has_precision: source.contains("%."),
        has_special_attributes: ["property", "__get__", "\"__", "'__"].iter().any(|it| source.contains(it)),
        ..Writer::default()
    };
    if let Some(error) = parsed.errors().first() {
        let message = error.error.to_string();
        let message = match message.to_lowercase() {
            lower if lower.contains("nested") || lower.contains("recursion") => TOO_DEEP.into(),
            lower if lower.contains("indent") => format!("IndentationError: {message}"),
            _ => format!("SyntaxError: {message}"),
        };
        writer.refuse(&error.location, &message);
    } else if let Mod::Module(module) = parsed.syntax() {
        writer.statements(&module.body);
    }
    let (text, lines) = (writer.text, writer.lines);
    let Some(refusal) = writer.refusal else {
        return Ok(Translation { text, lines });
    };
    // Dropping the syntax tree recurses, and the parser does not bound a chain of operators. So a tree that may be deep
    // enough to overflow the stack is leaked.
    let operators = |line: &str| line.bytes().filter(u8::is_ascii_punctuation).count();
    if refusal.message == TOO_DEEP || operators(source) > 5_000 {
        core::mem::forget(parsed);
    }
    Err(refusal)
}

/// Walks the syntax tree, and writes the translated program.
#[derive(Default)]
struct Writer<'a> {
    source: &'a str,
    line_ends: Vec<usize>,
    is_traced: bool,
    text: String,
    lines: Vec<u32>,
    refusal: Option<Refusal>,
    indent: usize,
    depth: u16,
    /// Set by `from __future__ import annotations`.
    are_annotations_text: bool,
    /// The name of the innermost enclosing class.
    class: Option<&'a str>,
    /// Whether the code is directly in a class, and not within one of its methods.
    is_in_class_body: bool,
    /// Whether the innermost function is a `__hash__`.
    is_in_hash: bool,
    /// Whether the program may define a descriptor, or ask by name for a special method.
    has_special_attributes: bool,
    /// Whether the program may have a format string such as `%.2f`.
    has_precision: bool,
    /// How many temporary variables the current `case` of a `match` has used.
    temporaries: u32,
}

impl Writer<'_> {
    fn line_at(&self, at: TextSize) -> u32 {
        self.line_ends.partition_point(|end| *end < at.to_usize()) as u32 + 1
    }

    /// Writes one statement, or the head of one, and maps its lines to those of `from` in the source.
    fn write(&mut self, from: &impl Ranged, code: &str) {
        let first = self.line_at(from.start());
        self.lines.extend((first..).take(code.split('\n').count()));
        self.text += &format!("{}{code}\n", " ".repeat(self.indent));
    }

    /// Records an error, unless there is an earlier one. Returns an empty placeholder for the translation.
    fn refuse(&mut self, at: &impl Ranged, message: &str) -> String {
        let (line, message) = (self.line_at(at.start()), message.to_owned());
        self.refusal.get_or_insert(Refusal { line, message });
        String::new()
    }

    fn lacks(&mut self, at: &impl Ranged, what: &str) -> String {
        let message = format!("NotImplementedError: unlike CPython, this Python lacks {what}");
        self.refuse(at, &message)
    }

    /// Python's name mangling: within `class A`, `__x` becomes `_A__x`.
    fn mangled(&self, name: &str) -> String {
        match self.class.map(|class| class.trim_start_matches('_')) {
            Some(class) if name.starts_with("__") && !name.ends_with("__") => {
                format!("_{class}{name}")
            }
            _ => name.to_owned(),
        }
    }

    /// A variable's name, mangled if it stands directly in a class body.
    fn local(&self, name: &str) -> String {
        match self.is_in_class_body {
            true => self.mangled(name),
            false => name.to_owned(),
        }
    }
}

/// A string literal of one line.
fn quoted(text: &str) -> String {
    let mut literal = String::from('"');
    for letter in text.chars() {
        match letter {
            '"' | '\\' | '\0'..' ' => literal += &format!("\\x{:02x}", u32::from(letter)),
            _ => literal.push(letter),
        }
    }
    literal + "\""
}

/// Puts a comma after each item, so that even one item makes a tuple.
fn listed(items: impl IntoIterator<Item = String>) -> String {
    items.into_iter().map(|item| item + ",").collect()
}
