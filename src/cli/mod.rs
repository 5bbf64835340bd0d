//! The command line: the same runs without a browser.
//!
//! Exit status: 0 if the command finished and all properties held, 1 if a property was violated, 2 for bad usage or
//! input (one line on standard error suggests a fix), 3 if a bound was reached before the result was known, so that
//! neither 0 nor 1 would be true.
//!
//! It speaks the languages of the page: see `words`.

mod address_space;
mod args;
mod check;
mod compare;
mod design;
mod exam;
mod explain;
mod explore;
mod export;
mod fuzz;
mod grade;
mod hash;
mod help;
mod input;
mod interpreter;
mod interrupt;
mod json;
mod lessons;
mod lin;
mod linear;
mod marks;
mod measure;
mod offers;
mod output;
mod programs;
mod questions;
mod run;
mod script;
mod select;
mod serve;
mod steps;
mod untaken;
mod usage;
mod value;
mod variants;
mod what_if;
mod words;

use args::{Args, Command};
use output::Output;
use std::ffi::OsString;
use std::io::Write;
use std::process::ExitCode;
use words::say;

/// The outcome of a command.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
enum Outcome {
    Held,
    Violated,
    /// A limit was reached before the result was known.
    Undecided,
    /// Some of the input was unusable, which has already been reported.
    Incomplete,
}

/// Why a command could not be carried out.
enum Failure {
    /// One line that describes the error and how to fix it.
    Input(String),
    /// Writing to standard output failed.
    Output(std::io::Error),
}

impl From<std::io::Error> for Failure {
    fn from(error: std::io::Error) -> Self {
        Self::Output(error)
    }
}

/// Runs the command line with these arguments, the first of which is the program's name.
pub fn main(arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
    execute(arguments.into_iter().collect(), None)
}

/// Like [`main`], for an executable that carries the site: `netsplit serve` serves this ZIP of it, and
/// `check` and `grade` take Python from it.
pub fn main_with_site(arguments: impl IntoIterator<Item = OsString>, zip: &[u8]) -> ExitCode {
    execute(arguments.into_iter().collect(), Some(zip))
}

fn execute(arguments: Vec<OsString>, site: Option<&[u8]>) -> ExitCode {
    let arguments = match words::choose(arguments) {
        Ok(arguments) => arguments,
        Err(message) => return bad_input(&message),
    };
    let args = match Args::read(arguments) {
        Ok(args) => args,
        // Help and the version are no errors.
        Err(error) if !error.use_stderr() => {
            let printed = help::print(&error).map_err(Failure::Output);
            return status(printed.map(|()| Outcome::Held));
        }
        Err(error) => return bad_input(&usage::words(&error)),
    };
    let mut output = Output::stdout();
    if matches!(
        args.command,
        Command::Fuzz(_)
            | Command::Explore(_)
            | Command::Measure(_)
            | Command::Check(_)
            | Command::Grade(_)
            | Command::Lin(_)
    ) {
        interrupt::watch();
    }
    if matches!(args.command, Command::Check(_) | Command::Grade(_)) {
        address_space::fit_threads();
    }
    let result = match &args.command {
        Command::Lessons(args) => lessons::list(args, &mut output),
        Command::Run(args) => run::run(args, &mut output),
        Command::Fuzz(args) => fuzz::fuzz(args, &mut output),
        Command::Explore(args) => explore::explore(args, &mut output),
        Command::Compare(args) => compare::compare(args, &mut output),
        Command::WhatIf(args) => what_if::what_if(args, &mut output),
        Command::Design(args) => design::design(args, &mut output),
        Command::Measure(args) => measure::measure(args, &mut output),
        Command::Check(args) => check::check(args, site, &mut output),
        Command::Grade(args) => grade::grade(args, site, &mut output),
        Command::Questions(args) => questions::questions(args, &mut output),
        Command::Hash(args) => hash::hash(args, &mut output),
        Command::Lin(args) => lin::lin(args, &mut output),
        Command::Serve(args) => serve::serve(args, site, &mut output),
        Command::Script => script::describe(&mut output),
    };
    status(result.and_then(|outcome| Ok(output.flush().map(|()| outcome)?)))
}

/// The exit status of a command. A failure is also reported on standard error.
fn status(result: Result<Outcome, Failure>) -> ExitCode {
    match result {
        Ok(_) if interrupt::is_asked() => ExitCode::from(interrupt::STATUS),
        Ok(Outcome::Held) => ExitCode::SUCCESS,
        Ok(Outcome::Violated) => ExitCode::from(1),
        Ok(Outcome::Undecided) => ExitCode::from(3),
        Ok(Outcome::Incomplete) => ExitCode::from(2),
        Err(Failure::Input(message)) => bad_input(&message),
        // A closed pipe means the reader has seen enough.
        Err(Failure::Output(error)) if error.kind() == std::io::ErrorKind::BrokenPipe => ExitCode::SUCCESS,
        Err(Failure::Output(error)) => bad_input(&unwritable(&error)),
    }
}

fn unwritable(error: &std::io::Error) -> String {
    let error = words::io_words(error);
    say!(
        "the result cannot be written: {error}; free some space, or write it elsewhere",
        "无法写出结果：{error}；请腾出空间，或写到别处"
    )
}

fn bad_input(message: &str) -> ExitCode {
    warn(message);
    ExitCode::from(2)
}

/// Diagnostics are kept short and free of terminal control characters, whatever they quote.
fn warn(message: &str) {
    const CHARS_MAX: usize = 2_000;
    /// The end of a long message is kept too, because it holds the advice.
    const TAIL: usize = 500;
    let mut message = input::one_line(message);
    let char_offsets = || message.char_indices().map(|(at, _)| at);
    if let (Some(from), Some(to)) = (char_offsets().nth(CHARS_MAX - TAIL), char_offsets().nth_back(TAIL))
        && from < to
    {
        message.replace_range(from..to, " ... ");
    }
    // A failure of standard error cannot be reported anywhere.
    let _ = writeln!(std::io::stderr(), "netsplit: {message}");
}
