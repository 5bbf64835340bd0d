//! Runs child processes, and prints what they do: the command, its output, and the elapsed time while it is silent.

use std::env;
use std::io::{self, BufReader, IsTerminal, Read, Write};
use std::panic::resume_unwind;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::thread;
use std::time::{Duration, Instant};

use crate::progress;

/// How long a child may be silent before the elapsed time is shown. A download or a linker can print nothing for
/// minutes, and this is then the only way to tell slow from stuck.
const HEARTBEAT: Duration = Duration::from_secs(15);

/// Durations shorter than this are not worth reporting.
const REPORTED_DURATION_MIN: Duration = Duration::from_secs(2);

/// Prints a line, and carries on if the pipe has been closed, as in `cargo xtask setup | head`.
pub fn tell(line: &str) {
    if cfg!(test) {
        // The test harness captures only `println!`.
        return println!("{line}");
    }
    let _ = writeln!(io::stdout(), "{line}");
}

/// Reports in one line that something is done or was already in place.
pub fn say(line: &str) {
    tell(&format!("  {line}"));
}

/// Announces the next step and the reason for it.
pub fn announce(what: &str, why: &str) {
    tell(&format!("\n==> {what}\n    {why}"));
}

/// Runs a command and shows its output; the error describes the failure.
pub fn stream(command: &mut Command) -> Result<(), String> {
    let command_line = command_line(command);
    let started = Instant::now();
    let succeeded = if is_cargo(command) {
        // Its output passes through a pipe, where it would have no colours.
        if io::stdout().is_terminal() && ["NO_COLOR", "CARGO_TERM_COLOR"].iter().all(|it| env::var_os(it).is_none()) {
            command.env("CARGO_TERM_COLOR", "always");
        }
        watch(command, tell)?
    } else {
        tell(&format!("    $ {command_line}"));
        let _heartbeat = Heartbeat::start(&command_line);
        command.status().map_err(|error| format!("`{command_line}` could not start: {error}"))?.success()
    };
    if !succeeded {
        return Err(format!("`{command_line}` failed; its own words are above"));
    }
    if started.elapsed() >= REPORTED_DURATION_MIN {
        tell(&format!("    done in {} s", started.elapsed().as_secs()));
    }
    Ok(())
}

fn is_cargo(command: &Command) -> bool {
    command.get_program() == "cargo"
}

/// Runs a command. The command line and its output are shown only if it fails.
pub fn quietly(command: &mut Command) -> Result<(), String> {
    let mut output = String::new();
    match lines(command, &mut |line| output.extend(["\n", line])) {
        Ok(true) => Ok(()),
        Ok(false) => Err(format!("`{}` failed:{output}", command_line(command))),
        Err(error) => Err(format!("`{}` could not start: {error}", command_line(command))),
    }
}

/// Like [`in_parallel`], and says how many of the `things` are done, at most ten times.
pub fn with_progress<T: Sync>(
    things: &str,
    items: &[T],
    threads: usize,
    work: impl Fn(&T) -> Result<(), String> + Sync,
) -> Result<(), String> {
    let (done, all) = (AtomicUsize::new(0), items.len());
    let _heartbeat = Heartbeat::start(things);
    in_parallel(items, threads, |item| {
        work(item)?;
        let done = done.fetch_add(1, Ordering::Relaxed) + 1;
        if done * 10 / all > (done - 1) * 10 / all {
            tell(&format!("    {done} of {all} {things}"));
        }
        Ok(())
    })
}

/// Starts a command that goes on until it is stopped, with its output on the screen.
pub fn start(command: &mut Command) -> Result<Child, String> {
    let command_line = command_line(command);
    tell(&format!("    $ {command_line}"));
    command.spawn().map_err(|error| format!("`{command_line}` could not start: {error}"))
}

/// Runs a command, hands each line of both its outputs to `on_line` as it comes, and returns whether it succeeded.
pub fn watch(command: &mut Command, mut on_line: impl FnMut(&str)) -> Result<bool, String> {
    let command_line = command_line(command);
    tell(&format!("    $ {command_line}"));
    if is_cargo(command) {
        progress::ask_for_bar(command);
    }
    let heartbeat = Heartbeat::start(&command_line);
    let watched = output(command, &mut |text, is_line| {
        if is_line {
            on_line(text);
        }
        if !is_line || text.contains("Finished") {
            heartbeat.set_progress(progress::parse_bar(text));
        }
    });
    watched.map_err(|error| format!("`{command_line}` could not run: {error}"))
}

/// Like [`watch`], but prints neither the command nor the elapsed time.
pub fn lines(command: &mut Command, on_line: &mut dyn FnMut(&str)) -> io::Result<bool> {
    output(command, &mut |text, is_line| {
        if is_line {
            on_line(text);
        }
    })
}

/// Hands on each piece of a command's output, and whether it is a line. The other pieces are progress bars, which end
/// with a carriage return so that the next piece is drawn over them.
fn output(command: &mut Command, on_piece: &mut dyn FnMut(&str, bool)) -> io::Result<bool> {
    let (reader, writer) = io::pipe()?;
    let child = command.stdout(writer.try_clone()?).stderr(writer).spawn();
    // `command` still holds the pipe's write end. It must drop it, or reading would never end.
    command.stdout(Stdio::null()).stderr(Stdio::null());
    let mut child = child?;
    split_output(reader, on_piece)?;
    Ok(child.wait()?.success())
}

fn split_output(reader: impl Read, on_piece: &mut dyn FnMut(&str, bool)) -> io::Result<()> {
    const ERASE_LINE: &str = "\x1b[K";
    let mut emit =
        |piece: &[u8], is_line| on_piece(String::from_utf8_lossy(piece).trim_start_matches(ERASE_LINE), is_line);
    let mut piece = Vec::new();
    let mut follows_carriage_return = false;
    for byte in BufReader::new(reader).bytes() {
        let byte = byte?;
        match byte {
            b'\n' => emit(&std::mem::take(&mut piece), true),
            // The piece stays, since a line may end with both characters.
            b'\r' => emit(&piece, false),
            _ if follows_carriage_return => piece = vec![byte],
            _ => piece.push(byte),
        }
        follows_carriage_return = byte == b'\r';
    }
    if !piece.is_empty() {
        emit(&piece, !follows_carriage_return);
    }
    Ok(())
}

/// Like [`stream`], for cargo. Returns whether the compiler has warnings.
pub fn compile(cargo: &mut Command) -> Result<bool, String> {
    let mut has_warned = false;
    let succeeded = watch(cargo, |line| {
        has_warned |= is_warning_summary(line);
        tell(line);
    })?;
    match succeeded {
        true => Ok(has_warned),
        false => Err(format!("`{}` failed; its own words are above", command_line(cargo))),
    }
}

/// Whether this is cargo's line that sums up the warnings of a crate, and not one about its network, say.
fn is_warning_summary(line: &str) -> bool {
    line.contains("warning") && line.contains(") generated ")
}

/// Runs a quick query and returns its standard output, or `None` if the program is missing or fails.
pub fn ask(command: &mut Command) -> Option<String> {
    // A question must not make rustup install the toolchain that it is asked about.
    let command = command.env("RUSTUP_AUTO_INSTALL", "0").stdin(Stdio::null());
    let output = command.stderr(Stdio::null()).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then_some(text)
}

/// Does the work for each item, in order, on so many threads. The error is one of those that occurred.
fn in_parallel<T: Sync>(
    items: &[T],
    threads: usize,
    work: impl Fn(&T) -> Result<(), String> + Sync,
) -> Result<(), String> {
    let next = AtomicUsize::new(0);
    let worker = || {
        while let Some(item) = items.get(next.fetch_add(1, Ordering::Relaxed)) {
            work(item)?;
        }
        Ok(())
    };
    thread::scope(|scope| {
        let threads: Vec<_> = (0..threads).map(|_| scope.spawn(worker)).collect();
        let mut ended = threads.into_iter().map(|thread| thread.join());
        ended.try_for_each(|end| end.unwrap_or_else(|panic| resume_unwind(panic)))
    })
}

/// The command as one would type it, without the middle of a long list of files.
fn command_line(command: &Command) -> String {
    let words = [command.get_program()].into_iter().chain(command.get_args());
    let mut words: Vec<_> = words.map(|word| word.to_string_lossy()).collect();
    if words.len() > 40 {
        words.splice(12..words.len() - 3, ["...".into()]);
    }
    words.join(" ")
}

/// Shows the elapsed time, and how far a build is, every [`HEARTBEAT`] until dropped.
pub struct Heartbeat {
    updates: Option<Sender<Option<String>>>,
    thread: Option<thread::JoinHandle<()>>,
}

impl Heartbeat {
    /// Starts to count. The first three words of `command_line` name the work.
    pub fn start(command_line: &str) -> Self {
        let (updates, received) = channel();
        let name = command_line.split(' ').take(3).collect::<Vec<_>>().join(" ");
        let thread = thread::spawn(move || beat(&name, &received));
        Self { updates: Some(updates), thread: Some(thread) }
    }

    fn set_progress(&self, progress: Option<String>) {
        // Its thread ends only when this is dropped.
        let _ = self.updates.as_ref().map(|sender| sender.send(progress));
    }
}

impl Drop for Heartbeat {
    fn drop(&mut self) {
        self.updates = None;
        if let Some(thread) = self.thread.take() {
            // It only prints; if it panicked there is nothing to be saved.
            let _ = thread.join();
        }
    }
}

fn beat(name: &str, updates: &Receiver<Option<String>>) {
    let started = Instant::now();
    let mut due = HEARTBEAT;
    let mut progress = String::new();
    loop {
        match updates.recv_timeout(due.saturating_sub(started.elapsed())) {
            Ok(update) => progress = update.map(|it| it + ", ").unwrap_or_default(),
            Err(RecvTimeoutError::Timeout) => {
                eprintln!("    ... {name}: {progress}{} s", started.elapsed().as_secs());
                due = started.elapsed() + HEARTBEAT;
            }
            Err(RecvTimeoutError::Disconnected) => return,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_progress_bar_is_no_line_and_hides_none() {
        let mut lines = Vec::new();
        let output = &b"a\r\nbar 1\rbar 2\r\x1b[Kb\n\nc"[..];
        split_output(output, &mut |text, is_line| lines.extend(is_line.then(|| text.to_owned()))).unwrap();
        assert_eq!(lines, ["a", "b", "", "c"]);
    }

    #[test]
    fn only_a_long_command_is_shown_without_its_middle() {
        let of = |count: u32| command_line(Command::new("join").args((1..=count).map(|n| n.to_string())));
        assert_eq!(of(3), "join 1 2 3");
        assert_eq!(of(400), "join 1 2 3 4 5 6 7 8 9 10 11 ... 398 399 400");
    }

    /// The one program that is surely there: cargo is running this test.
    fn cargo(argument: &str) -> Command {
        let mut command = Command::new(env!("CARGO"));
        command.arg(argument);
        command
    }

    #[test]
    fn a_program_that_fails_is_named_in_the_error() {
        let mut command = cargo("--no-such-option");
        command.stderr(Stdio::null());
        let problem = stream(&mut command).expect_err("cargo takes no such option");
        assert!(problem.contains("--no-such-option"), "{problem}");
    }

    #[test]
    fn a_program_that_is_not_there_is_an_error_and_no_answer() {
        let missing = || Command::new("netsplit-no-such-program");
        assert!(stream(&mut missing()).is_err());
        assert_eq!(ask(&mut missing()), None);
    }

    #[test]
    fn a_quiet_command_shows_its_output_if_it_fails() {
        assert_eq!(quietly(&mut cargo("--version")), Ok(()));
        let problem = quietly(&mut cargo("--no-such-option")).expect_err("it fails");
        assert!(problem.contains("failed:\n"), "{problem}");
    }

    #[test]
    fn only_warnings_about_the_code_count() {
        assert!(is_warning_summary("warning: `netsplit` (lib test) generated 1 warning"));
        assert!(is_warning_summary("warning: `xtask` (bin \"xtask\") generated 2 warnings (1 duplicate)"));
        assert!(!is_warning_summary("warning: spurious network error (2 tries remaining)"));
    }

    #[test]
    fn output_is_kept_for_counting() {
        let mut seen = String::new();
        assert_eq!(watch(&mut cargo("--version"), |line| seen += line), Ok(true));
        assert_eq!(watch(&mut cargo("--no-such-option"), |line| seen += line), Ok(false));
        assert!(seen.starts_with("cargo ") && seen.contains("--no-such-option"), "{seen}");
    }
}
