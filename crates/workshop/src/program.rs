//! A student's program: its source, and the interpreter that has compiled it.

use crate::error::Error;
use engine::i18n::{Lang, say};
use kit::session::words::nearest;
use python::{Call, Op, Python, Runtime};
use std::rc::Rc;

/// The longest source.
pub const SOURCE_BYTES_MAX: usize = 40_000;
/// Fuel is the interpreter's budget of work for one call.
const COMPILE_FUEL: u32 = 20_000_000;
const HANDLER_FUEL: u32 = 2_000_000;
/// A traced handler also compares all variables after each of its lines.
const TRACED_FUEL: u32 = 40_000_000;
const HANDLERS: [&str; 5] = ["on_first_start", "on_start", "on_message", "on_request", "on_timer"];

/// Why a text is no program.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum SourceError {
    /// It has this many bytes.
    TooLong(usize),
    /// It has a zero byte.
    NotText,
}

impl SourceError {
    /// The cause, in a sentence.
    pub fn words(self, lang: Lang) -> String {
        match self {
            Self::TooLong(bytes) => say!(
                lang,
                "The program has {bytes} bytes. The limit is {SOURCE_BYTES_MAX}.",
                "程序有 {bytes} 字节，上限是 {SOURCE_BYTES_MAX} 字节。"
            ),
            Self::NotText => say!(lang, "The program is not plain text.", "程序不是纯文本。"),
        }
    }
}

/// A source without what editors and web pages add: a byte order mark, other line ends, no-break spaces.
pub fn clean_source(text: &str) -> Result<String, SourceError> {
    let text = text.trim_start_matches('\u{feff}');
    let text = text.replace("\r\n", "\n").replace('\r', "\n").replace('\u{a0}', " ");
    match text.len() {
        _ if text.contains('\0') => Err(SourceError::NotText),
        bytes if bytes > SOURCE_BYTES_MAX => Err(SourceError::TooLong(bytes)),
        _ => Ok(text),
    }
}

/// Finds a function that is never called, and whose name is close to that of a missing handler. Otherwise a misspelt
/// `on_start` would only show as a wrong algorithm.
fn misspelt(source: &str) -> Option<Error> {
    // Such a program may call its functions by names that it computes.
    if ["globals(", "getattr(", "eval("].iter().any(|it| source.contains(it)) {
        return None;
    }
    let missing = HANDLERS.into_iter().filter(|it| !source.contains(&format!("{it}(")));
    let missing: Vec<_> = missing.collect();
    (1..).zip(source.lines()).find_map(|(line, code)| {
        let name =
            code.strip_prefix("def ")?.split('(').next().filter(|name| name.len() < 20 && name.starts_with("on"))?;
        let handler = nearest(name, missing.iter().copied()).filter(|it| *it != name.trim())?;
        (source.matches(name).count() == 1).then_some(Error::Misspelt(line, handler))
    })
}

/// A program. One that does not compile fails when its first node starts.
#[derive(Clone)]
pub struct Program {
    source: Rc<str>,
    pub(crate) compiled: Rc<Result<Python, Error>>,
    /// The interpreter before it compiled the source.
    started: Option<Rc<Python>>,
    /// The fuel for one call of a handler.
    pub(crate) fuel: u32,
}

impl Program {
    /// Compiles a source in a copy of an interpreter that has only just started.
    pub fn new(python: &Python, source: &str) -> Result<Self, SourceError> {
        Ok(Self::compile(python, clean_source(source)?.into(), Op::Compile))
    }

    fn compile(started: &Python, source: Rc<str>, op: Op) -> Self {
        let mut python = started.clone();
        let done = python.call(Call::new(op, &source), COMPILE_FUEL);
        let compiled = Error::of(&done).or_else(|| misspelt(&source));
        Self {
            source,
            compiled: Rc::new(compiled.map_or_else(|| Ok(python.resting()), Err)),
            started: Some(Rc::new(started.clone())),
            fuel: if op == Op::Trace { TRACED_FUEL } else { HANDLER_FUEL },
        }
    }

    /// The program compiled so that handlers also report their changes, with lines. `None` in release 0.1.1's Python.
    pub(crate) fn traced(&self) -> Option<Self> {
        let started = self.started.as_ref().filter(|it| !it.is_released())?;
        Some(Self::compile(started, self.source.clone(), Op::Trace))
    }

    /// The same source in the language of release 0.1.1. `None` if the host cannot run it.
    pub fn released(&self) -> Option<Self> {
        let python = Python::start_released(&self.runtime()?)?;
        Some(Self::compile(&python, self.source.clone(), Op::Compile))
    }

    /// The line that makes a handler a coroutine or a generator.
    pub(crate) fn suspending_line(&self) -> Option<u32> {
        self.compiled.is_ok().then(|| python::suspending_line(&self.source, &HANDLERS))?
    }

    pub(crate) fn is_released(&self) -> bool {
        self.started.as_ref().is_some_and(|it| it.is_released())
    }

    pub(crate) fn runtime(&self) -> Option<Rc<Runtime>> {
        Some(self.started.as_ref()?.runtime())
    }

    /// A placeholder, which fails when it is run.
    pub(crate) fn missing() -> Self {
        Self { source: "".into(), compiled: Rc::new(Err(Error::Broken)), started: None, fuel: 0 }
    }

    /// Its source, as [`clean_source`] gives it.
    pub fn source(&self) -> &str {
        &self.source
    }
}

impl core::fmt::Debug for Program {
    fn fmt(&self, out: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        out.write_str("Program")
    }
}
