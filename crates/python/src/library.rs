//! The Python that makes MicroPython's types and modules behave as CPython's. A node has little memory, so a program
//! gets only the definitions that it names, and those that these name.
//!
//! The selection works on plain words, without parsing. Each library file is split into top-level statements, and one
//! is kept if its name occurs in the program. Kept code is then scanned in turn, until nothing is added.

use std::collections::BTreeSet;

macro_rules! files {
    ($($stem:literal,)*) => {
        &[$(($stem, include_str!(concat!("library/", $stem, ".py"))),)*]
    };
}

/// Each file by its stem. Those in `builtins/` extend built-in types, in this order. The others are modules, and
/// `collections_abc` is `collections.abc`.
pub const FILES: &[(&str, &str)] = files![
    "builtins/syntax",
    "builtins/views",
    "builtins/binary",
    "builtins/characters",
    "builtins/containers",
    "builtins/exceptions",
    "builtins/formatting",
    "builtins/functions",
    "builtins/numbers",
    "builtins/objects",
    "builtins/sorting",
    "builtins/text",
    "__future__",
    "_mappings",
    "_tracer",
    "_twister",
    "abc",
    "bisect",
    "collections",
    "collections_abc",
    "contextlib",
    "copy",
    "dataclasses",
    "enum",
    "functools",
    "hashlib",
    "heapq",
    "itertools",
    "json",
    "logging",
    "math",
    "operator",
    "random",
    "re",
    "statistics",
    "string",
    "types",
    "typing",
    "uuid",
];

/// A top-level statement.
struct Block<'a> {
    text: &'a str,
    /// The names that it defines. It is kept if the program or other kept code mentions one, or if there are none.
    names: Vec<&'a str>,
    is_kept: bool,
}

struct File<'a> {
    module: String,
    blocks: Vec<Block<'a>>,
    is_used: bool,
}

/// The name and the source of each module that a program needs, after those that it imports.
pub fn needed(program: &str) -> Vec<(String, String)> {
    let file = |&(stem, text)| File { module: module(stem), blocks: blocks(text), is_used: false };
    let mut files: Vec<File> = FILES.iter().map(file).collect();
    let (mut mentioned, mut imports) = (BTreeSet::new(), Vec::new());
    let mut unscanned = vec![program];
    while !unscanned.is_empty() {
        for line in unscanned.drain(..).flat_map(code_lines) {
            mentioned.extend(words(line));
            imports.extend(line.contains("import").then_some(line));
        }
        for file in &mut files {
            let is_named = |block: &Block| block.names.iter().any(|name| mentioned.contains(name));
            // A file in `builtins/` is never imported. It is used if something that it adds to a built-in is mentioned.
            file.is_used = match file.module.contains('/') {
                true => file.blocks.iter().any(|it| it.text.contains("extend(") && is_named(it)),
                false => imports.iter().any(|line| is_imported(&file.module, line)),
            };
            for block in file.blocks.iter_mut().filter(|it| file.is_used && !it.is_kept) {
                block.is_kept = block.names.is_empty() || is_named(block);
                unscanned.extend(block.is_kept.then_some(block.text));
            }
        }
    }
    files.retain(|file| file.is_used);
    let mut ordered = Vec::new();
    while !files.is_empty() {
        move_in_import_order(&mut files, 0, &mut ordered);
    }
    ordered
}

/// Moves a file to `ordered`, after its parent package and the files that it imports.
fn move_in_import_order(files: &mut Vec<File>, index: usize, ordered: &mut Vec<(String, String)>) {
    let file = files.remove(index);
    let kept = file.blocks.iter().filter(|block| block.is_kept);
    let source: String = kept.map(|block| block.text).collect();
    let parent = file.module.split_once('.').map(|it| it.0);
    for line in source.lines().filter(|it| it.starts_with("import ") || it.starts_with("from ")).chain(parent) {
        while let Some(index) = files.iter().position(|it| is_imported(&it.module, line)) {
            move_in_import_order(files, index, ordered);
        }
    }
    ordered.push((file.module, source));
}

fn module(stem: &str) -> String {
    match stem.starts_with('_') || stem.contains('/') {
        true => stem.to_owned(),
        false => stem.replace('_', "."),
    }
}

fn is_imported(module: &str, line: &str) -> bool {
    module.split('.').all(|part| words(line).any(|word| word == part))
}

fn words(line: &str) -> impl Iterator<Item = &str> {
    line.split(|it: char| !it.is_alphanumeric() && it != '_').filter(|word| !word.is_empty())
}

/// The lines that are no comments, and no docstrings of one line.
fn code_lines(text: &str) -> impl Iterator<Item = &str> {
    let is_docstring = |it: &str| it.starts_with("\"\"\"") && it.ends_with(".\"\"\"");
    text.lines().map(str::trim).filter(move |it| !it.starts_with('#') && !is_docstring(it))
}

/// The top-level statements of a formatted file, without its docstring and what only a type checker reads.
fn blocks(text: &str) -> Vec<Block<'_>> {
    let after_docstring = text.strip_prefix("\"\"\"").and_then(|it| it.split_once("\"\"\""));
    let text = after_docstring.map_or(text, |it| it.1);
    let (mut starts, mut at, mut is_decorated) = (Vec::new(), 0, false);
    for line in text.split_inclusive('\n') {
        let continues_statement = ["else:", "elif ", "except", "finally:"].iter().any(|it| line.starts_with(it));
        if line.starts_with(|it: char| it.is_alphabetic() || it == '_' || it == '@') && !continues_statement {
            starts.extend((!is_decorated).then_some(at));
            is_decorated = line.starts_with('@');
        }
        at += line.len();
    }
    starts.push(text.len());
    let all = starts.windows(2).map(|it| &text[it[0]..it[1]]);
    let is_for_types = |it: &str| it.starts_with("if TYPE_CHECKING:") && !it.contains("\nelse:");
    let block = |text| Block { text, names: names(text), is_kept: false };
    all.filter(|it| !is_for_types(it)).map(block).collect()
}

/// The name that a statement defines, and those under which `@extend` adds it.
fn names(block: &str) -> Vec<&str> {
    let mut names = Vec::new();
    for line in block.lines() {
        if line.starts_with("@extend(bytearray,") {
            // Its methods have the names of those of list, which nearly every program uses.
            names.push("bytearray");
        } else if line.starts_with("@extend(") {
            names.extend(line.split('"').nth(1));
        } else if !line.starts_with(['@', ' ', ')']) {
            let mut words = words(line);
            let first = words.next().unwrap_or_default();
            let is_assignment = [" = ", ": "].iter().any(|it| line[first.len()..].starts_with(it));
            match first {
                "def" | "class" => names.extend(words.next()),
                _ if is_assignment && !first.starts_with("__") => names.push(first),
                _ => {}
            }
            break;
        }
    }
    names
}
