//! What the tests of the command line share.

use std::io::Write;
use std::process::{Command, Output, Stdio};

/// A command for the built `netsplit`, with English output whatever the locale.
pub fn program() -> Command {
    // Provides the Python interpreter, which `check` and `grade` look for in the checkout.
    testkit::interpreter();
    let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    command.env("LC_ALL", "C");
    command
}

/// Runs the program to its end, with `input` as its standard input.
pub fn run_with_stdin(program: &mut Command, input: &[u8]) -> Output {
    let mut child = program
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    // A program that refuses its arguments exits without reading, so a closed pipe is no failure.
    let _ = child.stdin.take().expect("it is piped").write_all(input);
    child.wait_with_output().expect("the program ends")
}

/// The program's output as text.
pub fn text(bytes: &[u8]) -> &str {
    std::str::from_utf8(bytes).expect("the program writes UTF-8")
}

/// Checks that arguments were refused with status 2, nothing on standard output, and one line on
/// standard error that holds `expect`.
#[track_caller]
pub fn assert_refused(output: &Output, args: &[&str], expect: &str) {
    let message = text(&output.stderr);
    assert_eq!(output.status.code(), Some(2), "{args:?}: {message}");
    assert_eq!(text(&output.stdout), "", "{args:?}");
    assert_eq!(message.lines().count(), 1, "{args:?}: {message}");
    assert!(message.starts_with("netsplit: ") && message.contains(expect), "{args:?}: {message}");
}
